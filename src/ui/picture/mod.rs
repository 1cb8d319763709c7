//! The picture: the stage, and the timeline below it. Nodes, labels and windows are SVG and HTML, which Yew
//! renders when something changes. Moving things are painted on canvases once per animation frame.

quorate::model::translations!(crate::picture);

mod brush;
mod deeds;
mod faults;
mod glance;
mod labs;
mod legend;
mod links;
mod live;
mod nodes;
mod outcomes;
mod overview;
mod palette;
mod popover;
mod scrub;
mod shapes;
mod sprites;
mod stage;
mod strip;
mod surface;
mod timeline;
mod transport;
mod words;

pub(crate) use glance::Glance;
pub(crate) use labs::Labs;
pub(crate) use popover::{Place, answer};
pub(crate) use stage::Stage;
pub(crate) use surface::is_resized_since;
pub(crate) use timeline::Timeline;
