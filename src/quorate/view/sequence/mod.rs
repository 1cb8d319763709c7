//! A run as a sequence diagram of [rounds](crate::rounds): what it shows and in which order, but not where.
//!
//! A round is labelled once, in a heading with its tally. Each answer is a mark on its voter's lane, and only messages
//! outside any round carry labels.
//!
//! | what | file |
//! |---|---|
//! | the part of the trace that is read | `window` |
//! | the messages that are drawn | `selection` |
//! | rounds that repeat | `fold` |
//! | the lanes and their order | `lanes` |
//! | steps, arrows and bands | `steps`, `messages`, `clients`, `bands` |
//! | headings and their colours | `headings` |
//! | texts; the contents of menus | `words`; `details` |
//! | logical clocks and causes | `clocks` |
//! | the times in a figure; the part that it shows | `times`; `excerpts`, `outline` |

mod bands;
mod clients;
mod clocks;
mod details;
pub(crate) mod excerpts;
mod fold;
mod headings;
mod lanes;
mod messages;
mod outline;
mod selection;
mod steps;
mod times;
pub(crate) mod window;
mod words;

pub use details::{MessageDetails, rules_of};
pub(crate) use outline::Outline;
pub use selection::unknown_kind;
pub(crate) use words::Texts;

use crate::model::{NodeSet, Time};
use crate::rounds::{RoundResult, Rounds};
use crate::sim::Trace;
use std::ops::Range;

/// What a diagram is to show.
#[derive(Clone)]
pub(crate) struct Scope<'a> {
    /// The records that are drawn.
    pub records: Range<usize>,
    /// The names of the messages that are left out, separated by commas.
    pub hide: &'a str,
    /// The number of lanes that there is room for.
    pub lanes_max: usize,
    /// Whether nodes that do nothing have no lane.
    pub omits_idle: bool,
    /// The nodes that a caption is about, which keep their lanes.
    pub shown: NodeSet,
    /// Whether every event must be drawn, as logical clocks require.
    pub is_exact: bool,
    /// Whether to leave out a request that is sent again only because its answer is slow.
    pub omits_resent: bool,
    /// The main events, if only those are drawn.
    pub outline: Option<&'a Outline>,
    /// The writer's notes.
    pub notes: Vec<(NotePlace, String)>,
}

/// The place of a writer's note in a run.
#[derive(Clone, Copy)]
pub(crate) struct NotePlace {
    /// Its time, or that at which its message is due.
    pub at: Time,
    /// The record in which its message is sent.
    pub sent: Option<usize>,
}

impl NotePlace {
    /// Its time, or that at which its message is sent.
    pub(crate) fn time_of_start(self, trace: &Trace) -> Time {
        self.sent.map_or(self.at, |sent| trace.records()[sent].at())
    }

    /// The record after which it is drawn.
    pub(crate) fn record(self, trace: &Trace) -> usize {
        trace.after(self.at).saturating_sub(1)
    }
}

/// A writer's note in a diagram.
#[derive(Debug)]
pub(crate) struct StoryNote {
    pub lines: Vec<String>,
    /// The divider that keeps its place, and the message that it points at.
    pub step: usize,
    pub arrow: Option<usize>,
}

/// A sequence diagram.
#[derive(Debug, Default)]
pub(crate) struct Diagram {
    pub lanes: Vec<Lane>,
    /// The steps, in the order of the trace.
    pub steps: Vec<Step>,
    pub arrows: Vec<Arrow>,
    pub headings: Vec<Heading>,
    pub bands: Vec<Band>,
    pub notes: Vec<StoryNote>,
    /// Whether it leaves out repeated requests that led to nothing.
    pub omits_retries: bool,
    /// Whether it is a [brief](Outline::is_brief) outline.
    pub is_brief: bool,
}

/// The lane of a client, of a node, or of several nodes that answer alike.
#[derive(Debug)]
pub(crate) struct Lane {
    /// Its nodes; empty for a client.
    pub nodes: NodeSet,
    pub name: String,
    /// Its votes, unless all voters have one.
    pub votes: String,
    /// Whether it is the lane of an asker that competes with one on the other side of the voters.
    pub is_opposite: bool,
}

/// Something that happens on a lane, or a divider across all lanes.
#[derive(Debug, Default)]
pub(crate) struct Step {
    pub lane: usize,
    /// Its first record, its event and its time.
    pub record: usize,
    pub event: u32,
    pub at: Time,
    pub order: Order,
    /// Whether everything before it is settled, so that an exchange can begin here.
    pub is_quiet: bool,
    /// Whether its node finds that it cannot go on without an outcome that it does not know.
    pub is_blocked: bool,
    /// The arrows that end here.
    pub inbound: Vec<usize>,
    /// Whether an arrow begins here.
    pub sends: bool,
    /// The mark where arrows end, and the mark of the node's own vote where they begin.
    pub mark: Option<Mark>,
    pub own_vote: Option<Mark>,
    /// A few words beside the lane.
    pub note: Option<Note>,
    /// The label of the message that it sends outside any round, and the receiver's lane.
    pub label: Option<(Note, usize)>,
    /// The heading of the round that begins here.
    pub heading: Option<usize>,
    pub divider: Option<Divider>,
    /// Its logical clock.
    pub clock: String,
}

/// The steps that a step is drawn after, besides the senders of its messages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Order {
    /// All earlier ones. All later ones are drawn after it, so timeouts, requests and faults keep their real order.
    #[default]
    All,
    /// The earlier ones on its lane.
    Lane,
    /// None: it is the end of a message that changes nothing.
    Free,
}

/// A line across all lanes. Its step has the text as a note.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Divider {
    /// Idle time or repeated rounds are cut out.
    Cut,
    /// The network or the weights change.
    Fault,
    /// A property is violated.
    Violation,
    /// The writer's note with this index, which has the text.
    Note(usize),
}

/// A text with its colour.
#[derive(Clone, Debug)]
pub(crate) struct Note {
    pub text: String,
    pub colour: Colour,
}

/// The colour of a text, mark or arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Colour {
    Hue(u8),
    Good,
    Bad,
}

/// A mark on a lane, with a few words in it.
#[derive(Clone, Debug)]
pub(crate) struct Mark {
    pub kind: MarkKind,
    pub note: Note,
    /// The event whose rules explain it.
    pub event: u32,
}

/// What a mark stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MarkKind {
    /// A yes that was counted.
    Counted,
    /// A yes that was not counted: it was late, lost or for an earlier entry, or it is still in flight.
    Uncounted,
    Refusal,
    /// A reaction that is not a vote.
    Plain,
    /// A message that met a crashed node.
    Down,
    /// A message that stops short of the lane. It comes from an earlier lane if the flag is set.
    Stopped(bool),
    /// The start of a crash or pause, with the index of a crash in the plan.
    Fault(Option<usize>),
}

/// A message between two lanes.
#[derive(Debug)]
pub(crate) struct Arrow {
    /// The step that sends it.
    pub from: usize,
    /// The receiver's lane, and the step there unless the message is in flight.
    pub lane: usize,
    pub to: Option<usize>,
    pub colour: Colour,
    pub style: ArrowStyle,
    /// The record of its sending; `None` for a client's request or reply.
    pub sent: Option<usize>,
    /// The heading of its round.
    pub heading: Option<usize>,
}

/// How an arrow is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ArrowStyle {
    Request,
    /// A reply, or a vote among all nodes, that matters.
    Reply,
    /// A message that was lost or not counted.
    Faint,
    Refusal,
    Client,
}

/// The heading of a round.
#[derive(Debug)]
pub(crate) struct Heading {
    /// The record with which the round begins.
    pub start: usize,
    pub title: String,
    /// Its tally in words, or why it has none.
    pub summary: String,
    pub tally: Option<HeadingTally>,
    pub hue: u8,
    /// Its first and its last step.
    pub steps: (usize, usize),
    /// The time at which its tally ends.
    pub until: Option<Time>,
    /// The first and the last lane that it involves.
    pub lanes: (usize, usize),
    /// Whether it stands on the far side of the lanes.
    pub is_opposite: bool,
    /// Whether its requests get replies, which take a second hop.
    pub has_replies: bool,
    /// The whole round in sentences.
    pub spoken: String,
}

/// The votes bar of a heading.
#[derive(Debug)]
pub(crate) struct HeadingTally {
    pub result: RoundResult,
    pub yes: NodeSet,
    /// The votes of each voter, those that were counted first.
    pub shares: Vec<u32>,
    pub votes: u32,
    pub needed: u32,
}

/// A time in which a node leads, is down or is paused.
#[derive(Debug)]
pub(crate) struct Band {
    pub lane: usize,
    /// The steps at its ends; `None` beyond the diagram.
    pub from: Option<usize>,
    pub until: Option<usize>,
    /// The hue of the epoch that it leads; `None` if it is down or paused.
    pub hue: Option<u8>,
}

impl Step {
    /// The words beside its lane: its note and its clock.
    pub(crate) fn text(&self) -> Option<String> {
        let note = self.note.as_ref().map_or("", |note| &note.text);
        self.has_text().then(|| format!("{note} {}", self.clock).trim().to_owned())
    }

    pub(crate) fn has_text(&self) -> bool {
        self.note.is_some() || !self.clock.is_empty()
    }

    /// Whether a row can begin here without splitting an exchange of messages.
    pub(crate) fn begins_something(&self) -> bool {
        self.heading.is_some() || self.order == Order::All
    }
}

impl Diagram {
    /// The diagram of a part of a run, whose rounds were read from somewhat earlier on.
    pub(crate) fn of(words: &super::scene::wording::Wording, rounds: &Rounds, scope: &Scope) -> Self {
        steps::Builder::new(words, rounds, scope).build()
    }

    /// The step at which the exchange begins that leads to the end of the diagram.
    pub(crate) fn exchange(&self) -> usize {
        let last_round =
            self.headings.iter().rev().find(|heading| heading.tally.is_some()).or(self.headings.last());
        let last = last_round.map(|heading| heading.steps.0).or(self.arrows.last().map(|arrow| arrow.from));
        self.steps[..last.map_or(0, |last| last + 1)].iter().rposition(|step| step.is_quiet).unwrap_or(0)
    }
}
