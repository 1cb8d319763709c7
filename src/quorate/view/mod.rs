//! Protocol-independent view models. These pure functions convert a frame or a run into shapes with class names, so
//! that a renderer (SVG, canvas or file) only has to add colours.
//!
//! | what | where |
//! |---|---|
//! | colour of a term or ballot | [`hue`] |
//! | progress of a quorum | [`TallyRing`] |
//! | nodes, logs, quorums and messages at a moment | `scene`, which [`crate::draw::Stage`] draws |
//! | rounds and messages in order | `sequence`, which it also draws |
//! | role and health of each node over time | [`History`] |
//! | effect of a change on the run | [`Gist`] |
//! | leaders over time, on one line | [`reigns`] |
//! | positions of times and lanes on the timeline | [`Lanes`] |
//! | messages drawn between lanes | [`arrows`] |
//! | windows of faults | [`windows`] |
//! | what is happening, in a sentence | [`caption`] |
//! | status of the properties | [`Check`] |
//! | the verdict on the run, as seen from a moment | `Badge` |
//! | operations of the clients over time | [`operation_lanes`] |
//! | an order in which the operations took effect | [`Ordering`] |
//! | what nodes hold apart from their logs | [`held`] |
//! | numbers of the nodes over time | [`Levels`] |
//! | events that a person looks for | [`Sought`] |
//! | names of things | [`names`] |
//! | explanations of technical terms | [`explained`] |

crate::model::translations!(crate::view);

mod arrows;
mod badge;
mod caption;
mod checks;
pub(crate) mod commands;
#[cfg_attr(not(test), deprecated = "use `draw::Stage`")]
mod compat;
mod flights;
mod gist;
mod held;
mod history;
mod hue;
mod known;
mod lanes;
mod levels;
mod memory;
pub mod names;
mod operations;
mod reigns;
pub(crate) mod scene;
#[doc(hidden)]
pub mod sequence;
mod sought;
mod tally;
mod terms;
#[cfg(test)]
mod testing;
mod windows;

pub use arrows::{ARROWS_MAX, Arrow, PART, Traffic, arrows, traffic};
#[doc(hidden)]
pub use badge::Badge;
pub use caption::{Caption, Mood, Told, caption, of_record, of_stuck, of_violation, speaks};
pub(crate) use caption::{has_sentence, of_missed, sides};
pub use checks::{Check, Face, behind, turning_point};
#[allow(deprecated, reason = "they keep their paths")]
pub use compat::*;
pub(crate) use flights::message_hue;
pub use flights::{Curve, FLIGHT_S, Ink, answer, ink, share};
pub use gist::Gist;
pub use held::{Held, HeldCell, HeldGroup, HeldRow, held};
pub use history::{Doing, History, Mark, Stretch};
pub use hue::{HUES, hue};
pub use known::{Known, Ordering};
pub use lanes::{Lanes, Tick};
pub use levels::{LevelLine, Levels};
pub use memory::{Explained, MemoryCell, MemoryOp, memory, memory_with};
pub use operations::{
    BARS_MAX, ClientLane, OperationBar, OperationLanes, OperationState, Order, operation_lanes,
    operation_lanes_with, operations_window,
};
pub use reigns::{Reign, drawn_reigns, reigns};
#[doc(hidden)]
pub use scene::count::{Count, weights_matter};
pub use sought::Sought;
pub use tally::{Answer, Share, TallyRing};
pub use terms::explained;
pub use windows::{Pane, WindowMark, fault_windows, windows};
