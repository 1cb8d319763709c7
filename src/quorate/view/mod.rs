//! Protocol-independent view models. These pure functions convert a frame or a run into shapes with class names, so
//! that a renderer (SVG, canvas or file) only has to add colours.
//!
//! | what | where |
//! |---|---|
//! | colour of a term or ballot | [`hue`] |
//! | progress of a quorum | `QuorumTally` |
//! | nodes, logs, quorums and messages at a moment | `scene`, which [`crate::draw::ClusterDiagram`] draws |
//! | the round at a moment, in a line | `CurrentRound` |
//! | the vote that completes a quorum | `deciding_vote` |
//! | rounds and messages in order | `sequence`, which it also draws |
//! | role and health of each node over time | [`LaneHistory`] |
//! | effect of a change on the run | [`ComparableSummary`] |
//! | positions of times and lanes on the timeline | [`Lanes`] |
//! | messages drawn between lanes | `arrows` |
//! | windows of faults | [`fault_windows`] |
//! | what is happening, in a sentence | [`caption`] |
//! | status of the properties | [`CheckStatus`] |
//! | the verdict on the run, as seen from a moment | `VerdictBadge` |
//! | operations of the clients over time | [`operation_lanes`] |
//! | an order in which the operations took effect | [`LinearizationFinder`] |
//! | what nodes hold apart from their logs | [`stored_data_table`] |
//! | numbers of the nodes over time | [`LevelChart`] |
//! | events that a person looks for | [`TraceQuery`] |
//! | names of things | [`names`] |
//! | explanations of technical terms | [`annotate_terms`] |

crate::model::translations!(crate::view);

mod arrows;
mod badge;
mod caption;
mod checks;
pub(crate) mod commands;
mod current_round;
mod deciding_vote;
mod fault_bars;
mod flights;
mod gist;
mod history;
mod hue;
mod lanes;
mod levels;
mod linearization;
mod memory;
pub mod names;
mod operations;
pub(crate) mod scene;
pub mod sequence;
mod stored_data;
mod tally;
mod terms;
#[cfg(test)]
mod testing;
mod trace_query;

pub use arrows::Arrow;
pub(crate) use arrows::{TRAFFIC_BUCKET_PX, Traffic, arrows, traffic};
pub use badge::VerdictBadge;
pub use caption::{Caption, CaptionKind, CaptionMode, caption, record_caption, stuck_caption};
pub(crate) use caption::{has_caption, missed_deadline_caption};
pub(crate) use caption::{is_describable, violation_caption};
pub use checks::{CheckStatus, StatusStyle, lagging_nodes, property_result_time};
pub use current_round::CurrentRound;
pub(crate) use current_round::register_round_describer;
pub(crate) use deciding_vote::deciding_vote;
pub use fault_bars::{FaultBarRect, TimelineFaultBar, fault_windows};
pub use flights::MessageColour;
pub(crate) use flights::message_hue;
pub(crate) use flights::{Curve, DEFAULT_FLIGHT_SECONDS, flight_progress, message_colour, reply_label};
pub use gist::ComparableSummary;
pub use history::{DecisionMarker, LaneHistory, LaneSegment, LaneState};
pub use hue::{HUES, hue};
pub use lanes::{Lanes, Tick};
pub use levels::{LevelChart, LevelLine};
pub use linearization::{LinearizationFinder, PartialLinearization};
pub use memory::{LinearizationRef, MemoryCell, MemoryOp, memory_cells};
pub use operations::{
    ClientLane, LinearizationPoints, OperationBar, OperationLanes, OperationState, operation_lanes,
    operations_window,
};
pub use scene::actors::node_details;
pub use scene::count::{VotesBarState, weights_matter};
pub use stored_data::{StoredItem, StoredItemGroup, StoredItemRow, StoredVersion, stored_data_table};
pub(crate) use tally::QuorumTally;
pub use terms::annotate_terms;
pub use trace_query::TraceQuery;
