//! Drawing for the stage and the timeline. Nodes, labels and windows are SVG and HTML, which Yew renders when
//! something changes. Moving things are painted on canvases once per animation frame.

quorate::model::translations!(crate::canvas);

pub(crate) mod brush;
pub(crate) mod palette;
pub(crate) mod shapes;
pub(crate) mod surface;
pub(crate) mod words;
