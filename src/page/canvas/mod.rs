//! Drawing helpers for the diagram and the timeline. Nodes, labels and fault bars are SVG and HTML, which Yew
//! renders when something changes. Moving elements are painted on canvases once per animation frame.

quorate::model::translations!(crate::canvas);

pub(crate) mod brush;
pub(crate) mod palette;
pub(crate) mod shapes;
pub(crate) mod surface;
pub(crate) mod words;
