//! Declares how a protocol's messages and rules form *rounds*. In a round, a node sends requests, collects replies
//! and acts on the votes.
//!
//! Rounds are reconstructed from the trace, so a protocol declares them using the names of its
//! [messages](super::MessageSpec), its [rules](super::RuleSpec) and their arguments. A vote is counted, or a round
//! is won, only when the requester reports a rule that says so.

use super::{Phase, Text};

/// A list of message, rule or argument names.
pub type NameList = &'static [&'static str];

/// Declares how a protocol's messages group into request and reply rounds, such as elections. Several protocols can
/// share a table.
#[derive(Debug)]
pub struct RoundTable {
    /// The kinds of round. A broadcast of any other message forms a round without a tally.
    pub kinds: &'static [RoundKind],
    /// The notes that sequence diagrams show, each with the names of the protocol rules that it annotates. See
    /// [`RoundKind::heading`] for the placeholders. In addition, `{#fact}` expands to that number of versions of a `key`, which
    /// the node reports in its reply, or to the value if there is only one.
    pub rule_notes: &'static [(NameList, Text)],
}

/// A kind of round, such as Raft's election.
#[derive(Debug)]
pub struct RoundKind {
    /// The heading's template. `{fact}` expands to an argument of the request or the opening rule, `{@fact}` to the
    /// requester's log entry at that index, `{~fact}` to the entry that a node loses at that index, and `{entry}`
    /// to the entry that the round replicates.
    pub heading: Text,
    /// The request messages. The round is named after the first one.
    pub requests: NameList,
    /// The reply messages that grant the request.
    pub granting_replies: NameList,
    /// The reply messages that reject the request, and the rules by which a voter rejects it even without replying.
    pub rejections: NameList,
    /// The names of up to three message arguments, such as the term, that distinguish one requester's rounds. If a
    /// message or protocol rule lacks one of them, any value matches.
    pub identifying_args: NameList,
    /// The arguments that locate the round's log entry, if it replicates one.
    pub log_args: Option<LogIndexArgs>,
    /// The replies that the requester waits for.
    pub required_replies: RequiredReplies,
    /// Whether all nodes' requests with the same `identifying_args` form one round, in which each receiver has its
    /// own tally. If `granting_replies` is empty, the requests themselves are the votes.
    pub is_all_to_all: bool,
    /// Whether a node counts its own vote without sending itself a message.
    pub counts_own_vote: bool,
    /// The names of the protocol rules whose firing starts a round. If there are none, the first request starts it.
    pub round_start_rules: NameList,
    /// The names of the protocol rules that fire when the requester counts an incoming reply as a vote.
    pub vote_counting_rules: NameList,
    /// The names of the protocol rules that fire when the requester has a quorum. They also count the incoming
    /// reply as a vote.
    pub quorum_reached_rules: NameList,
    /// The rule argument that reports the vote count, for rounds in which votes can also arrive inside other messages.
    pub vote_count_arg: Option<&'static str>,
    /// The names of the protocol rules that fire when the requester concludes from the replies that the round has
    /// failed.
    pub round_failed_rules: NameList,
    /// The names of the protocol rules that fire when the requester stops waiting for replies. Only the first of
    /// the `identifying_args` has to match.
    pub round_abandoned_rules: NameList,
    /// The change in the requester's state that ends the round even if no rule fires.
    pub end_condition: RoundEndCondition,
}

/// The names of the message and rule arguments that hold log indices. Acknowledging an index also acknowledges all
/// earlier ones.
#[derive(Clone, Copy, Debug)]
pub struct LogIndexArgs {
    /// The request argument that holds an index, and the offset from that index to the request's first entry.
    pub first_entry_arg: (&'static str, u32),
    /// The argument that holds the number of entries. A request without this argument carries one entry.
    pub entry_count_arg: &'static str,
    /// The names of the arguments that hold the acknowledged log index in replies and protocol rules. The first one
    /// present is used.
    pub reply_index_args: NameList,
    /// Whether reaching a quorum for a log index also completes the replication rounds for all earlier indices.
    pub completes_earlier_indices: bool,
}

/// The replies that a requester waits for in a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequiredReplies {
    /// No replies are counted, so the round has no tally.
    Nothing,
    /// The requester waits for a quorum of the given protocol phase.
    Quorum(Phase),
    /// A quorum of this phase among the key's owners, which the requests name in their `for` argument. A fallback
    /// node votes on behalf of an owner.
    KeyOwnerQuorum(Phase),
    /// The requester waits for a reply from every node in the round.
    Everyone,
    /// The requester waits for every node in the round, to form a primary component. The protocol rule that ends
    /// the round reports `votes` out of a `total`, and a majority is required.
    PrimaryComponent,
    /// The participants or replicas in the requester's [`WritePath`](super::WritePath). If there are none,
    /// replication is asynchronous.
    WritePath,
}

/// The change in a requester's state that ends its open rounds. A crash always ends them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoundEndCondition {
    /// Only a crash ends the round.
    CrashOnly,
    /// The requester changes epoch or stops being leader.
    EpochChange,
    /// The requester changes epoch or role.
    EpochOrRoleChange,
}

impl RoundKind {
    /// Creates a kind of round without a tally. To declare other kinds, set the fields that you need and end with
    /// `..RoundKind::new(heading, requests)`.
    #[must_use]
    pub const fn new(heading: Text, requests: NameList) -> Self {
        Self {
            heading,
            requests,
            granting_replies: &[],
            rejections: &[],
            identifying_args: &[],
            log_args: None,
            required_replies: RequiredReplies::Nothing,
            is_all_to_all: false,
            counts_own_vote: false,
            round_start_rules: &[],
            vote_counting_rules: &[],
            quorum_reached_rules: &[],
            vote_count_arg: None,
            round_failed_rules: &[],
            round_abandoned_rules: &[],
            end_condition: RoundEndCondition::CrashOnly,
        }
    }
}
