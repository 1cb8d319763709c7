//! Reads the rounds of a run from its trace: who asked, what became of each request and reply, the votes and the result.
//!
//! Each protocol [declares](crate::model::rounds) which of its messages and rules form a round. This layer implements no
//! protocol's logic. A vote counts, and a round is won, where the asker's own rule in the trace says so.
//!
//! Rounds are computed on demand from a window of the trace, so the simulator does no work for them. A flawed protocol
//! shows the tally that its node really acted on. `tests/scenario/rounds.rs` compares the results with the quorum rule
//! and with the quorums that the simulator finds in the nodes' state.
//!
//! | what | file |
//! |---|---|
//! | the declarations, by the codes of the trace | `vocabulary` |
//! | the pass over the trace | `reader` |
//! | the round of each message | `messages` |
//! | the rules that open, count and end rounds | `tallies` |
//! | the votes that an asker has and needs | `count` |
//! | what became of each voter's answer | `answers` |

mod answers;
mod count;
mod messages;
mod reader;
mod tallies;
mod vocabulary;

pub use answers::Answer;
pub(crate) use answers::acknowledges;
pub use count::Count;
pub(crate) use vocabulary::{message_fact, rule_fact};

use crate::model::rounds::RoundKind;
use crate::model::{Fact, NodeId, NodeSet};
use crate::sim::{Cluster, Detail, Loss, Trace};
use std::ops::Range;

/// The rounds and messages of a part of a run. Both refer to records by their index in the trace.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Rounds {
    /// The rounds, in the order in which they were found.
    pub rounds: Vec<Round>,
    /// The messages. Heartbeats and their replies are included only if they decide something.
    pub messages: Vec<Message>,
    /// For each node, the records at which it crashes (`true`) or starts.
    crashes: Vec<Vec<(usize, bool)>>,
    /// The records that were read.
    pub records: Range<usize>,
}

/// A node's question to others, with their answers.
#[derive(Debug)]
#[non_exhaustive]
pub struct Round {
    /// Its declaration; `None` for a broadcast that the protocol does not declare.
    pub kind: Option<&'static RoundKind>,
    /// The nodes that ask. Only an all-to-all round has several.
    pub askers: NodeSet,
    /// The record with which it begins.
    pub start: usize,
    /// The rule with which the asker began it.
    pub opening: Option<Fact>,
    /// Its first request.
    pub request: Option<Fact>,
    /// The index of the log entry that it replicates.
    pub index: Option<u32>,
    /// Its messages, as indices into [`Rounds::messages`].
    pub messages: Vec<usize>,
    /// The asker's tally, or that of each receiver in an all-to-all round.
    pub tallies: Vec<Tally>,
    subject: Subject,
    /// The last event in which a request was sent, and the receivers in that event.
    asked: (u32, NodeSet),
}

/// The values of [`RoundKind::subject`], as far as they are known.
type Subject = [Option<u32>; 3];

/// The votes that one node has counted in a round.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Tally {
    /// The node that counts.
    pub node: NodeId,
    /// The result.
    pub result: RoundResult,
    /// The record of the result; `None` while the round is open.
    pub end: Option<usize>,
    /// The votes at the end of the round, or so far.
    pub count: Count,
    /// The voters for each value. Only Byzantine nodes cause more than one.
    by_value: Vec<(u32, NodeSet)>,
    /// The entry in [`Cluster::write_paths`] with the rule by which the node last counted.
    path: Option<usize>,
}

/// How a round has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RoundResult {
    /// The asker acted on a quorum.
    Won,
    /// The answers ruled that out.
    Refused,
    /// The asker timed out, crashed or moved on.
    Abandoned,
    /// The asker still waits.
    Open,
}

impl RoundResult {
    /// Its name in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Won => "won",
            Self::Refused => "refused",
            Self::Abandoned => "abandoned",
            Self::Open => "open",
        }
    }
}

/// A message, and its place in a round.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Message {
    /// The record of its sending.
    pub sent: usize,
    /// The record of its arrival or loss; `None` while it is in flight.
    pub end: Option<usize>,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Its kind and facts.
    pub fact: Fact,
    /// What it does.
    pub part: Part,
    /// Its round, as an index into [`Rounds::rounds`].
    pub round: Option<usize>,
    /// The message that it replies to.
    pub request: Option<usize>,
    /// Whether its receiver counted it as a vote.
    pub is_counted: bool,
}

/// What a message does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Part {
    /// It asks or tells, and is not a reply.
    Request,
    /// It replies, and does not refuse.
    Grant,
    /// It refuses.
    Refusal,
    /// It passes a reply on to a node that did not ask, such as a learner.
    Copy,
}

impl Message {
    /// Why it did not arrive.
    #[must_use]
    pub fn loss(&self, trace: &Trace) -> Option<Loss> {
        if let Detail::Vanish { why, .. } = trace.records()[self.end?].detail() { Some(why) } else { None }
    }
}

impl Round {
    /// The asker; `None` if there are several.
    #[must_use]
    pub fn asker(&self) -> Option<NodeId> {
        self.askers.iter().next().filter(|_| self.askers.len() == 1)
    }

    /// The values of the facts that tell the rounds of one asker apart, as far as they are known.
    pub(crate) const fn subject(&self) -> Subject {
        self.subject
    }

    /// Whether each receiver has its own tally.
    #[must_use]
    pub fn is_all_to_all(&self) -> bool {
        self.kind.is_some_and(|kind| kind.is_all_to_all)
    }

    /// Whether every node sends its vote to every other, and nobody replies.
    #[must_use]
    pub fn has_broadcast_votes(&self) -> bool {
        self.kind.is_some_and(|kind| kind.is_all_to_all && kind.grants.is_empty())
    }

    /// Whether a node has acted on a quorum.
    pub(crate) fn is_won(&self) -> bool {
        self.tallies.iter().any(|tally| tally.result == RoundResult::Won)
    }

    /// The tally that describes the round: the first to be won, or else the one that came closest.
    #[must_use]
    pub fn tally(&self) -> Option<&Tally> {
        let won = self.tallies.iter().filter(|tally| tally.result == RoundResult::Won);
        let closeness = |tally: &&Tally| (tally.count.votes, tally.end.is_some());
        won.min_by_key(|tally| tally.end).or_else(|| self.tallies.iter().rev().max_by_key(closeness))
    }
}

impl Rounds {
    /// The rounds that begin within a range of records. The range must begin and end between events.
    #[must_use]
    pub fn of(run: &dyn Cluster, records: Range<usize>) -> Self {
        reader::Reader::new(run, records.start).read(records)
    }

    /// The same, with heartbeats read like any other message.
    pub(crate) fn with_heartbeats(run: &dyn Cluster, records: Range<usize>) -> Self {
        let mut reader = reader::Reader::new(run, records.start);
        reader.vocabulary.reads_heartbeats = true;
        reader.read(records)
    }

    /// The last record of a round: that of its result, or else the last one of its messages.
    #[must_use]
    pub fn last_record(&self, round: &Round) -> usize {
        if let Some(tally) = round.tally() {
            return tally.end.unwrap_or(self.records.end - 1);
        }
        let messages = round.messages.iter().map(|message| &self.messages[*message]);
        messages.map(|message| message.end.unwrap_or(message.sent)).fold(round.start, usize::max)
    }
}
