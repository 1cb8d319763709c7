//! Reconstructs the rounds of a run from its trace: the requester, the outcome of each request and reply, the votes
//! and the result.
//!
//! Each protocol [declares](crate::model::rounds) which of its messages and rules form a round. This layer contains
//! no protocol logic. It counts a vote or marks a round as won only when the trace shows that the requester did so.
//!
//! Rounds are computed on demand from a window of the trace, and from the write paths and signatures that are stored
//! beside it. A flawed protocol shows the tally that its node really acted on. `tests/scenario/rounds.rs` checks the
//! `invariant`, and compares the results with the quorum rule and with the quorums that the simulator finds in the
//! nodes' state.
//!
//! | what | file |
//! |---|---|
//! | the declarations, by the codes of the trace | `declarations` |
//! | the pass over the trace | `reader` |
//! | the round of each message | `messages` |
//! | the rules that open, count and end rounds | `tallies` |
//! | the votes that an asker has and needs | `count` |
//! | the votes that Byzantine protocols sign and relay | `signatures` |
//! | what became of each voter's answer | `answers` |
//! | the messages on critical paths | `paths` |
//! | how a tally agrees with its answers | `invariant` |

mod answers;
mod count;
mod declarations;
mod invariant;
mod messages;
mod paths;
mod reader;
mod signatures;
mod tallies;

pub use answers::VoterResponse;
pub(crate) use answers::acknowledges;
pub use count::VoteCount;
pub(crate) use declarations::{message_arg, rule_arg};

use crate::model::rounds::RoundKind;
use crate::model::{Fact, MessageTone, NodeId, NodeSet, Spec};
use crate::sim::{LossReason, RecordDetail, SimulatedRun, Trace};
use std::ops::Range;

/// The rounds and messages of a part of a run. Both refer to records by their index in the trace.
#[derive(Debug, Default)]
pub struct Rounds {
    /// The rounds, in the order in which they were found.
    pub rounds: Vec<Round>,
    /// The messages. Heartbeats and their replies are included only if they decide something.
    pub messages: Vec<RoundMessage>,
    /// For each node, its crashes and starts, as (trace record index, whether it is a crash).
    crashes: Vec<Vec<(usize, bool)>>,
    /// The range of trace records that was analysed.
    pub records: Range<usize>,
    /// The parts of `records` that were skipped, in order.
    pub(crate) unread: Vec<Range<usize>>,
}

/// A request that a node sends to other nodes, together with their replies.
#[derive(Debug)]
pub struct Round {
    /// The protocol's declaration of this kind of round, or `None` for an undeclared broadcast.
    pub kind: Option<&'static RoundKind>,
    /// The nodes that send requests. Only an all-to-all round has several.
    pub requesters: NodeSet,
    /// The index of the trace record at which the round begins.
    pub start_record: usize,
    /// The protocol rule that the requester applied to start the round.
    pub opening_rule: Option<Fact>,
    /// The round's first request.
    pub request: Option<Fact>,
    /// The index of the log entry that the round replicates.
    pub log_index: Option<u32>,
    /// The round's messages, as indices into [`Rounds::messages`].
    pub messages: Vec<usize>,
    /// The requester's tally or, in an all-to-all round, one tally per receiver.
    pub tallies: Vec<Tally>,
    key: RoundKeyValues,
    /// The number of the last event in which this round's requests were sent, and the nodes that they were sent to.
    last_broadcast: (u32, NodeSet),
}

/// The values of [`RoundKind::identifying_args`], such as the term, that identify a round. Unknown values are `None`.
type RoundKeyValues = [Option<u32>; 3];

/// The votes that one node has counted in a round.
#[derive(Clone, Debug)]
pub struct Tally {
    /// The node that counts the votes.
    pub node: NodeId,
    /// How the round ended for this node.
    pub result: RoundResult,
    /// The index of the trace record that decided the result, or `None` while the round is open.
    pub end_record: Option<usize>,
    /// The votes at the end of the round, or so far.
    pub count: VoteCount,
    /// The nodes whose votes the trace shows so far, for any value.
    voters: NodeSet,
    /// If nodes can vote on behalf of a key's owners, each counted voter with its owner.
    owners: Vec<(NodeId, NodeId)>,
    /// The index of the entry in [`SimulatedRun::write_paths`] whose quorum rule the node last used to count.
    write_path_index: Option<usize>,
}

/// How a round has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoundResult {
    /// The requester reached a quorum and acted on it.
    Won,
    /// Rejections prevented the requester from winning the round.
    Refused,
    /// The requester timed out, crashed or moved on.
    Abandoned,
    /// The requester is still waiting for votes.
    Open,
}

impl RoundResult {
    /// Returns the name used in JSON.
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

/// A message from the trace, with its role in a round.
#[derive(Clone, Copy, Debug)]
pub struct RoundMessage {
    /// The index of the trace record in which the message was sent.
    pub send_record: usize,
    /// The index of the trace record in which the message arrived or was lost, or `None` while it is in flight.
    pub end_record: Option<usize>,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The message's kind and arguments.
    pub contents: Fact,
    /// The message's role in its round.
    pub role: MessageRole,
    /// The message's round, as an index into [`Rounds::rounds`].
    pub round: Option<usize>,
    /// The index of the request that this message replies to.
    pub request: Option<usize>,
    /// Whether its receiver counted it as a vote.
    pub is_counted: bool,
    /// Whether it is on a critical path. This is only set for sequence diagrams.
    pub(crate) is_critical: bool,
}

/// The role of a message in a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageRole {
    /// A request or notification, as opposed to a reply.
    Request,
    /// A reply that does not reject the request.
    Grant,
    /// A reply that rejects the request.
    Refusal,
    /// A copy of a reply for a node other than the requester, such as a learner.
    Copy,
}

impl RoundMessage {
    /// Returns whether the message arrives within the records from which it was read.
    pub(crate) fn has_arrived(&self, trace: &Trace) -> bool {
        self.end_record.is_some() && self.loss_reason(trace).is_none()
    }

    /// Returns whether the protocol declares the message as a refusal or a vote for nil.
    pub(crate) fn says_no(&self, spec: &Spec) -> bool {
        spec.messages.get(usize::from(self.contents.code)).is_some_and(|word| word.tone == MessageTone::No)
    }

    /// Returns why the message was lost, or `None` if it arrived or is in flight.
    #[must_use]
    pub(crate) fn loss_reason(&self, trace: &Trace) -> Option<LossReason> {
        if let RecordDetail::Vanish { why, .. } = trace.records()[self.end_record?].detail() {
            Some(why)
        } else {
            None
        }
    }
}

impl Round {
    /// Returns the requester, or `None` unless there is exactly one.
    #[must_use]
    pub(crate) fn requester(&self) -> Option<NodeId> {
        self.requesters.iter().next().filter(|_| self.requesters.len() == 1)
    }

    /// Returns the known values, such as the term, that distinguish this round from the requester's other rounds.
    pub(crate) const fn key(&self) -> RoundKeyValues {
        self.key
    }

    /// Returns whether this is an all-to-all round, in which each receiver counts the votes itself.
    #[must_use]
    pub fn is_all_to_all(&self) -> bool {
        self.kind.is_some_and(|kind| kind.is_all_to_all)
    }

    /// Whether every node sends its vote to every other, and nobody replies.
    #[must_use]
    pub fn has_broadcast_votes(&self) -> bool {
        self.kind.is_some_and(|kind| kind.is_all_to_all && kind.granting_replies.is_empty())
    }

    /// Returns whether any node has reached a quorum in this round and acted on it.
    pub(crate) fn is_won(&self) -> bool {
        self.tallies.iter().any(|tally| tally.result == RoundResult::Won)
    }

    /// Returns the tally that represents the round: the first one to be won, or else the one with the most votes.
    #[must_use]
    pub fn tally(&self) -> Option<&Tally> {
        let won = self.tallies.iter().filter(|tally| tally.result == RoundResult::Won);
        let closeness = |tally: &&Tally| (tally.count.votes, tally.end_record.is_some());
        won.min_by_key(|tally| tally.end_record).or_else(|| self.tallies.iter().rev().max_by_key(closeness))
    }
}

impl Rounds {
    /// Finds the rounds that begin within a range of trace records. The range must begin and end between events.
    #[must_use]
    pub fn from_records(run: &dyn SimulatedRun, records: Range<usize>) -> Self {
        Self::read(run, records, &[], false)
    }

    /// Like `from_records`, but skips each `skippable` range once all that began before it has ended. With
    /// `includes_heartbeats`, heartbeats are ordinary messages.
    pub(crate) fn read(
        run: &dyn SimulatedRun,
        records: Range<usize>,
        skippable: &[Range<usize>],
        includes_heartbeats: bool,
    ) -> Self {
        let mut reader = reader::RoundReader::new(run);
        reader.declarations.includes_heartbeats = includes_heartbeats;
        reader.read(records, skippable)
    }

    pub(crate) fn messages_of<'a>(
        &'a self,
        round: &'a Round,
    ) -> impl DoubleEndedIterator<Item = &'a RoundMessage> + Clone {
        round.messages.iter().map(|message| &self.messages[*message])
    }

    /// Returns the index of a round's last trace record, which is its result or, if it has no tally, its last message.
    #[must_use]
    pub fn last_record(&self, round: &Round) -> usize {
        if let Some(tally) = round.tally() {
            return tally.end_record.unwrap_or(self.records.end - 1);
        }
        self.messages_of(round)
            .map(|message| message.end_record.unwrap_or(message.send_record))
            .fold(round.start_record, usize::max)
    }
}
