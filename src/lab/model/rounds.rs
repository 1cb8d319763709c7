//! How a protocol's messages and rules form *rounds*: a node asks others, some answer, and it acts on their votes.
//!
//! Rounds are read from the trace, so a protocol declares them in the trace's vocabulary: the names of its
//! [messages](super::MessageWord), its [rules](super::RuleWord) and their facts. A vote counts, and a round is won, only
//! if a rule of the asker says so.

use super::{Phase, Text};

/// Names of messages, rules or facts.
pub type NameList = &'static [&'static str];

/// The rounds of a protocol, or of a part that several protocols share.
#[derive(Debug)]
pub struct RoundTable {
    /// The kinds of round. A broadcast of any other message forms a round without a tally.
    pub kinds: &'static [RoundKind],
    /// The rules that a sequence diagram mentions, each with a few words. See [`RoundKind::heading`] for placeholders.
    pub notes: &'static [(NameList, Text)],
}

/// A kind of round, such as Raft's election.
#[derive(Debug)]
pub struct RoundKind {
    /// The heading. `{fact}` stands for a fact of the request or the opening rule, `{@fact}` for the asker's log entry at
    /// that index, `{~fact}` for the entry that a node loses there, and `{entry}` for the entry that the round replicates.
    pub heading: Text,
    /// The messages that ask. The first one names the round.
    pub requests: NameList,
    /// The replies that say yes.
    pub grants: NameList,
    /// The replies that say no, and the rules with which a voter refuses even if it sends no reply.
    pub refusals: NameList,
    /// Up to three facts that tell the rounds of one asker apart. A message or rule that lacks one matches any value.
    pub subject: NameList,
    /// How the round refers to its entry, if it replicates one.
    pub log: Option<LogFacts>,
    /// What the asker waits for.
    pub needs: Needs,
    /// Whether the requests of all nodes with the same subject form one round, in which each receiver has its own tally.
    /// Without `grants`, the requests themselves are the votes.
    pub is_all_to_all: bool,
    /// Whether a node counts its own vote without sending itself a message.
    pub counts_itself: bool,
    /// The rules with which the asker begins a round. If there are none, its first request begins it.
    pub opens: NameList,
    /// The rules with which it counts the message that has just arrived.
    pub counts: NameList,
    /// The rules with which it acts on a quorum. They also count the message that has just arrived.
    pub wins: NameList,
    /// The fact in which these rules report their votes, if votes can also arrive inside other messages.
    pub reports: Option<&'static str>,
    /// The rules with which it concludes from the answers that the round has failed.
    pub loses: NameList,
    /// The rules with which it stops waiting. Only the first fact of the subject has to match.
    pub gives_up: NameList,
    /// The change of the asker that ends the round without a rule.
    pub ends_with: Ending,
}

/// The facts that hold log indices. An acknowledgement of an index also counts for all earlier ones.
#[derive(Clone, Copy, Debug)]
pub struct LogFacts {
    /// The fact of a request that locates its entries, and the distance from it to the first entry.
    pub first: (&'static str, u32),
    /// The fact with the number of entries. A request without it carries one.
    pub count: &'static str,
    /// The facts with the index in replies and rules. The first that is present applies.
    pub index: NameList,
    /// Whether winning the round of an index also wins those of all earlier ones.
    pub wins_earlier: bool,
}

/// What an asker waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Needs {
    /// Nothing that is counted, so the round has no tally.
    Nothing,
    /// A quorum of this phase.
    Quorum(Phase),
    /// A quorum of this phase among the nodes that the fact `for` of its requests names. A fallback votes for such a node.
    Owners(Phase),
    /// Every node that takes part.
    Everyone,
    /// The same, after which the rule that ends the round reports `votes` of a `total`, of which a majority is needed.
    Component,
    /// The participants or replicas of its [`WritePath`](super::WritePath). Without any, replication is asynchronous.
    WritePath,
}

/// A change of the asker that ends its rounds. A crash always does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// No other change.
    Crash,
    /// It enters another epoch, or stops leading.
    Epoch,
    /// It enters another epoch or role.
    Role,
}

impl RoundKind {
    /// A kind without a tally. Others set the fields that they need, and end with `..RoundKind::new(heading, requests)`.
    #[must_use]
    pub const fn new(heading: Text, requests: NameList) -> Self {
        Self {
            heading,
            requests,
            grants: &[],
            refusals: &[],
            subject: &[],
            log: None,
            needs: Needs::Nothing,
            is_all_to_all: false,
            counts_itself: false,
            opens: &[],
            counts: &[],
            wins: &[],
            reports: None,
            loses: &[],
            gives_up: &[],
            ends_with: Ending::Crash,
        }
    }
}
