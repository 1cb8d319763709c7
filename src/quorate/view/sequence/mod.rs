//! Converts a run into a sequence diagram of [rounds](crate::rounds). This module determines the contents and their
//! order, but not their positions.
//!
//! Each round is labelled once, by a heading with its tally. Each response is a mark in the voter's lane, and only
//! messages outside any round have labels.
//!
//! | what | file |
//! |---|---|
//! | the part of the trace that is read | `window` |
//! | the messages that are drawn | `selection` |
//! | rounds that repeat | `fold` |
//! | the lanes and their order | `lanes` |
//! | the items to draw, in the order of the trace | `items` |
//! | steps, arrows and bands | `steps`, `messages`, `clients`, `bands` |
//! | headings and their colours | `headings` |
//! | texts; the contents of menus | `words`; `details` |
//! | logical clocks and causes | `clocks` |
//! | the times in a still diagram; the main events of a long one | `times`; `outline` |

mod bands;
mod clients;
mod clocks;
mod details;

mod fold;
mod headings;
mod items;
mod lanes;
mod messages;
mod outline;
mod selection;
mod steps;
mod times;
pub(crate) mod window;
mod words;

pub use details::{MessageDetails, describe_event_rules};
pub(crate) use lanes::has_client_nodes;
pub(crate) use outline::Outline;
pub(crate) use selection::split_names;
pub use selection::unknown_message_error;
pub(crate) use words::SequenceFormatter;

use crate::model::{NodeSet, RequestId, Text, Time};
use crate::rounds::{RoundResult, Rounds};
use crate::sim::Trace;
use std::ops::Range;

/// The options that select what a sequence diagram shows.
#[derive(Clone)]
pub(crate) struct SequenceScope<'a> {
    /// The range of trace record indices that the diagram covers.
    pub records: Range<usize>,
    /// The names of the messages that are left out, separated by commas.
    pub hidden_messages: &'a str,
    /// The number of lanes that there is room for.
    pub lanes_max: usize,
    /// Whether nodes that do nothing have no lane.
    pub omits_idle_nodes: bool,
    /// The nodes that a caption mentions, which always get a lane.
    pub required_nodes: NodeSet,
    /// Whether every event must be drawn, as logical clocks require.
    pub shows_every_event: bool,
    /// Whether to omit requests that were resent only because the reply was slow.
    pub omits_resent_requests: bool,
    /// What is left out of a long diagram.
    pub outline: &'a Outline,
    /// The writes that were acknowledged and later lost.
    pub lost_writes: &'a [RequestId],
    /// The story author's notes and their positions.
    pub notes: Vec<(NoteAnchor, String)>,
}

/// The time or message to which an author's note is attached.
#[derive(Clone, Copy)]
pub(crate) struct NoteAnchor {
    /// The time of the note, or the arrival time of its message.
    pub at: Time,
    /// The index of the record in which the note's message is sent.
    pub send_record: Option<usize>,
}

impl NoteAnchor {
    /// Returns the send time of the note's message, or the note's own time if it has no message.
    pub(crate) fn start_time(self, trace: &Trace) -> Time {
        self.send_record.map_or(self.at, |sent| trace.records()[sent].at())
    }

    /// Returns the index of the record after which the note is drawn.
    pub(crate) fn preceding_record(self, trace: &Trace) -> usize {
        trace.after(self.at).saturating_sub(1)
    }
}

/// A story author's note in a sequence diagram.
#[derive(Debug)]
pub(crate) struct StoryNote {
    pub text: String,
    /// The time at which the note's message is sent, or the note's own time.
    pub time: Time,
    /// The text, wrapped to the width of the note's box.
    pub lines: Vec<String>,
    /// The index of the divider step that reserves space for the note.
    pub divider_step: usize,
    pub target_arrow: Option<usize>,
}

/// The contents of a sequence diagram, before layout.
#[derive(Debug, Default)]
pub(crate) struct Diagram {
    pub lanes: Vec<SequenceLane>,
    /// The events in the lanes and the dividers across them, in trace order.
    pub steps: Vec<SequenceStep>,
    pub arrows: Vec<SequenceArrow>,
    pub headings: Vec<RoundHeading>,
    pub bands: Vec<NodeStateBand>,
    pub notes: Vec<StoryNote>,
    /// The names of the kinds of message that occur in the diagram's range, but are not drawn.
    pub omissions: Vec<Text>,
}

/// The lane of a client, a node, or several nodes that respond in the same way.
#[derive(Debug)]
pub(crate) struct SequenceLane {
    /// The nodes in the lane. Empty for a client lane.
    pub nodes: NodeSet,
    pub name: String,
    /// A label with the lane's votes. Empty if votes are not weighted.
    pub votes_label: String,
    /// Whether this proposer's or client's lane is drawn after the voters' lanes, so that competing requesters are
    /// on opposite sides.
    pub is_on_far_side: bool,
}

/// An event in one lane, or a divider across all lanes.
#[derive(Debug, Default)]
pub(crate) struct SequenceStep {
    pub lane: usize,
    /// The index of the step's first trace record.
    pub record: usize,
    pub event: u32,
    pub at: Time,
    pub order: StepOrdering,
    /// Whether the node is blocked at this step, or the client gets a reply that is stale, wrong or later undone.
    pub is_failure: bool,
    /// The indices in the diagram's `arrows` of the messages that end at this step.
    pub incoming_arrows: Vec<usize>,
    /// Whether an arrow begins here.
    pub has_outgoing_arrow: bool,
    /// The symbol, such as a vote or a refusal, that is drawn in the lane where incoming arrows end. Outgoing
    /// arrows start at `own_vote`.
    pub mark: Option<LaneMark>,
    pub own_vote: Option<LaneMark>,
    /// A short note beside the lane.
    pub note: Option<ColouredText>,
    /// The label of a message that this step sends outside any round, and the receiver's lane.
    pub label: Option<(ColouredText, usize)>,
    /// The index in the diagram's `headings` of the voting round that begins at this step, if any.
    pub heading: Option<usize>,
    pub divider: Option<Divider>,
    /// The formatted logical clock.
    pub clock: String,
}

/// Which earlier steps a step must be drawn after, in addition to the senders of its incoming messages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum StepOrdering {
    /// The step is drawn after all earlier steps in every lane and before all later steps, so that timeouts,
    /// requests and faults keep their real order.
    #[default]
    Global,
    /// After the earlier steps in the same lane.
    WithinLane,
    /// No constraint. Used for what is not on a lane, such as the end of a lost message.
    Unconstrained,
}

/// A line across all lanes. Its text is stored in the step's note.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Divider {
    /// Idle time or repeated rounds are cut out.
    Omission,
    /// The network or the weights change.
    Fault,
    /// A property is violated.
    Violation,
    /// Space for an author's note, given by its index in the diagram's `notes`.
    Note(usize),
}

/// A text with its colour.
#[derive(Clone, Debug)]
pub(crate) struct ColouredText {
    pub text: String,
    pub colour: SequenceColour,
}

/// The colour of a text, mark or arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SequenceColour {
    Hue(u8),
    Good,
    Bad,
}

/// A marker with a short label in a lane.
#[derive(Clone, Debug)]
pub(crate) struct LaneMark {
    pub kind: MarkKind,
    pub note: ColouredText,
    /// The number of the simulation event whose protocol rules explain this response, or 0 if there is none.
    pub event: u32,
}

/// The meaning of a lane mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MarkKind {
    /// A yes vote that was counted.
    CountedVote,
    /// A yes vote that was not counted, because it was late, lost or for an earlier entry, or is still in flight.
    UncountedVote,
    Refusal,
    /// A response that is not a vote.
    OtherResponse,
    /// A message whose receiver had crashed.
    ReceiverDown,
    /// A lost message, whose arrow stops before the lane. The flag is set if it comes from an earlier lane.
    MessageLost(bool),
    /// The start of a crash or pause, with the index of a crash in the plan.
    Fault(Option<usize>),
}

/// A message between two lanes.
#[derive(Debug)]
pub(crate) struct SequenceArrow {
    /// The index of the diagram step at which the message is sent.
    pub from_step: usize,
    /// The receiver's lane. `to_step` is `None` while the message is in flight.
    pub to_lane: usize,
    pub to_step: Option<usize>,
    pub colour: SequenceColour,
    pub style: ArrowStyle,
    /// Whether the message is on the critical path of a reply to a client, a new leader or a won round.
    pub is_critical: bool,
    /// The index of the send record, or `None` for a client request or reply.
    pub send_record: Option<usize>,
    /// The index of the heading of the message's round.
    pub heading: Option<usize>,
}

/// How an arrow is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ArrowStyle {
    Request,
    /// A refusal, or a reply or broadcast vote that has an effect.
    Reply,
    /// A message that was lost or not counted.
    Faint,
    Client,
}

#[derive(Debug)]
pub(crate) struct RoundHeading {
    /// The record with which the round begins.
    pub start_record: usize,
    pub title: String,
    /// The request's name, with the fields that the title lacks. It is empty in a routine repeat.
    pub request: String,
    /// A description of the round's tally, or of why it has none.
    pub summary: String,
    pub tally: Option<HeadingTally>,
    pub hue: u8,
    /// The indices of the round's first and last steps.
    pub step_range: (usize, usize),
    /// The time at which the round's tally ends.
    pub until: Option<Time>,
    /// The first and last lanes involved in the round.
    pub lane_range: (usize, usize),
    /// Whether the heading is drawn after the last lane instead of before the first, to keep it apart from a
    /// competing round's heading.
    pub is_on_far_side: bool,
    /// Whether the round's requests get replies, which take a second hop.
    pub has_replies: bool,
    /// Whether every node sends its vote to every other.
    pub is_all_to_all: bool,
    /// A full description of the round for screen readers.
    pub accessible_text: String,
}

/// The vote count that is drawn as a bar in the heading of a voting round.
#[derive(Debug)]
pub(crate) struct HeadingTally {
    pub result: RoundResult,
    pub yes: NodeSet,
    /// The weight of each voter, starting with those whose yes votes were counted.
    pub voter_weights: Vec<u32>,
    pub votes: u32,
    pub needed: u32,
}

/// A band along a lane that shows when a node is the leader, down or paused.
#[derive(Debug)]
pub(crate) struct NodeStateBand {
    pub lane: usize,
    /// The step at which the band starts. Either end is `None` if it lies outside the diagram.
    pub from: Option<usize>,
    pub until: Option<usize>,
    /// The hue of the leader's epoch, or `None` if the node is down or paused.
    pub hue: Option<u8>,
}

impl SequenceStep {
    /// Returns the text beside the lane, which consists of the step's note and clock.
    pub(crate) fn text(&self) -> Option<String> {
        let note = self.note.as_ref().map_or("", |note| &note.text);
        self.has_text().then(|| format!("{note} {}", self.clock).trim().to_owned())
    }

    pub(crate) fn has_text(&self) -> bool {
        self.note.is_some() || !self.clock.is_empty()
    }

    /// Returns whether an exchange of messages begins here, because of a client or a timer.
    pub(crate) fn begins_exchange(&self) -> bool {
        self.order == StepOrdering::Global
            && self.incoming_arrows.is_empty()
            && (self.has_outgoing_arrow || self.heading.is_some())
    }
}

impl Diagram {
    /// Builds the diagram for part of a run. `rounds` must have been read from a somewhat earlier starting point.
    pub(crate) fn build(
        words: &super::scene::wording::SceneFormatter,
        rounds: &Rounds,
        scope: &SequenceScope,
    ) -> Self {
        steps::SequenceBuilder::new(words, rounds, scope).build()
    }
}
