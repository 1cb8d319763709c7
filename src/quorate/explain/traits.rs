//! The one table of how each kind of fact is ranked, compared, labelled and coloured.

use super::RunFact;
use super::describe::LISTED_MAX;
use crate::model::{Lang, Span, Text, said};
use crate::verdict::RunResult;

/// What a fact is about, most important first. A headline mentions each topic once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Topic {
    Safety,
    Liveness,
    Overlap,
    Staleness,
    Result,
    Requests,
    Outages,
    Replies,
    Tolerance,
    Latency,
    QuorumSize,
    Leaders,
}

/// The order in which facts are listed, most important first. Facts of equal rank keep their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Rank {
    // Failures of this run come first, starting with the most concrete one.
    LostWrite,
    Violation,
    Stuck,
    Undecided,
    // Unsafe quorum rules matter even if this run happens to pass.
    DisjointQuorums,
    LoneForker,
    // What the clients and the protocol experience in a run that has not failed.
    StaleRead,
    InDoubt,
    Result,
    Milestone,
    Availability,
    UnconfirmedWrite,
    Rejection,
    Timeout,
    OutageOrReply,
    // Properties of the quorum rules, which are the same in every run.
    CrashTolerance,
    QuorumSize,
    ByzantineTolerance,
    // Details that almost any edit changes.
    Leaders,
    FirstTry,
    Latency,
}

/// How much attention a fact deserves if it occurs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tone {
    Good,
    Plain,
    Mild,
    Warn,
    /// The run has failed, or the quorum rules are unsafe.
    Bad,
}

impl Tone {
    /// Returns the CSS class that colours an outcome of this severity.
    pub(crate) const fn class(self) -> &'static str {
        ["tone-good", "tone-plain", "tone-mild", "tone-warn", "tone-bad"][self as usize]
    }
}

/// Ranks the CSS class of an outcome. A bar paints its ranges in this order, so that a narrow, bad range is not covered.
#[must_use]
pub fn severity(class: &str) -> u64 {
    let classes = ["tone-good", "tone-plain", "tone-unknown", "tone-mild", "tone-warn", "tone-bad"];
    classes.iter().position(|known| *known == class).unwrap_or(0) as u64
}

/// How far two durations may differ and still count as equal. The larger of the two limits applies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Tolerance {
    pub absolute: Span,
    /// A percentage of the shorter duration.
    pub percent: u64,
}

pub(super) const EXACT: Tolerance = Tolerance { absolute: Span(0), percent: 0 };
/// Allows for random message delays, which shift most durations slightly after any edit.
const NEAR: Tolerance = Tolerance { absolute: Span::ms(5), percent: 10 };
/// Allows for the random timeouts that decide when the first election happens.
const START_UP: Tolerance = Tolerance { absolute: Span::ms(50), percent: 0 };

/// How one kind of fact is ranked, compared and displayed.
pub(crate) struct FactTraits {
    /// The position in a list of facts, such as the labels of the outcome bar. The lowest comes first.
    pub rank: Rank,
    pub topic: Topic,
    pub tone: Tone,
    pub tolerance: Tolerance,
    /// The name of its row in **What changed**, if it can have one.
    pub row: Option<Text>,
    /// A label without counts or names. If it is `None`, the fact's full description is used.
    pub label: Option<Text>,
}

impl RunFact {
    /// Returns the rank, topic, tolerance and labels for this kind of fact.
    #[rustfmt::skip]
    pub(crate) fn traits(&self) -> FactTraits {
        use {Rank as R, Tone::{Bad, Good, Mild, Plain, Warn}, Topic as T};
        const RESULT: Option<Text> = Some(text!("Result"));
        const CRASHES: Option<Text> = Some(text!("Crashes tolerated"));
        let (rank, topic, tone, tolerance, row, label) = match self {
            Self::Lost(_) => (R::LostWrite, T::Safety, Bad, EXACT, Some(text!("Acknowledged writes lost")), Some(text!("a write is lost"))),
            Self::Violation(_) => (R::Violation, T::Safety, Bad, EXACT, Some(text!("Safety in this run")), None),
            Self::Stuck(_) => (R::Stuck, T::Liveness, Bad, EXACT, Some(text!("Stuck at the end")), None),
            Self::Undecided(_) => (R::Undecided, T::Liveness, Warn, EXACT, None, None),
            Self::DisjointQuorums(_) => (R::DisjointQuorums, T::Overlap, Bad, EXACT, Some(text!("Quorums overlap")), Some(text!("quorums can be disjoint"))),
            Self::LoneForker(_) => (R::LoneForker, T::Overlap, Bad, EXACT, Some(text!("Node that could fork the log")), None),
            Self::Stale(_) => (R::StaleRead, T::Staleness, Warn, EXACT, Some(text!("Stale reads")), Some(text!("a read is stale"))),
            Self::InDoubt(_) => (R::InDoubt, T::Outages, Warn, EXACT, Some(text!("Blocked in doubt")), Some(text!("participants are blocked in doubt"))),
            Self::Result(Some(RunResult::LockHolders(nodes))) if nodes.len() > LISTED_MAX => (R::Leaders, T::Leaders, Good, EXACT, RESULT, None),
            Self::Result(Some(RunResult::LockHolders(_))) => (R::Leaders, T::Result, Good, EXACT, RESULT, None),
            Self::Result(_) => (R::Result, T::Result, Good, EXACT, RESULT, None),
            Self::Point(point, occurs) => (R::Milestone, T::Result, Good, EXACT, Some(point.name), occurs.then_some(point.name)),
            Self::AvailableSites(_) => (R::Availability, T::Outages, Good, EXACT, None, None),
            Self::EndsInOutage(_) => (R::Availability, T::Outages, Warn, EXACT, Some(text!("Outage at the end")), None),
            Self::Unconfirmed(_) => (R::UnconfirmedWrite, T::Requests, Warn, EXACT, None, Some(text!("a write arrives but times out"))),
            Self::Refused(_) => (R::Rejection, T::Requests, Mild, EXACT, None, Some(text!("a request is rejected"))),
            Self::TimedOut(_) => (R::Timeout, T::Requests, Mild, EXACT, None, Some(text!("a request times out"))),
            Self::Outage(_) => (R::OutageOrReply, T::Outages, Plain, NEAR, Some(text!("Longest outage")), Some(text!("there is an outage"))),
            Self::Downtime(_) => (R::OutageOrReply, T::Outages, Good, NEAR, Some(text!("Total outage time")), None),
            Self::StartUp(_) => (R::OutageOrReply, T::Outages, Good, START_UP, Some(text!("Time to first leader")), None),
            Self::Read(_) => (R::OutageOrReply, T::Replies, Good, EXACT, Some(text!("First read that differs")), None),
            Self::Conditional(..) => (R::OutageOrReply, T::Replies, Good, EXACT, Some(text!("Conditional write takes effect")), None),
            Self::CrashesTolerated(0) => (R::CrashTolerance, T::Tolerance, Mild, EXACT, CRASHES, None),
            Self::CrashesTolerated(_) => (R::CrashTolerance, T::Tolerance, Good, EXACT, CRASHES, None),
            Self::SmallestQuorum(_) => (R::QuorumSize, T::QuorumSize, Good, EXACT, Some(text!("Nodes in smallest quorum")), None),
            Self::ByzantineWeightTolerated(_) => (R::ByzantineTolerance, T::QuorumSize, Good, EXACT, Some(text!("Byzantine weight tolerated")), None),
            Self::Leaders(_) => (R::Leaders, T::Leaders, Good, EXACT, Some(text!("Leaders")), None),
            Self::FirstTry(_) => (R::FirstTry, T::Requests, Good, EXACT, Some(text!("Succeeded on first try")), None),
            Self::Latency(_) => (R::Latency, T::Latency, Good, NEAR, Some(text!("Slowest successful request")), None),
            Self::Convergence(_) => (R::Latency, T::Latency, Good, NEAR, Some(text!("Time to converge")), None),
        };
        FactTraits { rank, topic, tone, tolerance, row, label }
    }

    /// The label of this [kind](Self::kind) of fact in a word or two, if it can be shortened.
    pub(crate) fn short_label(&self, lang: Lang) -> Option<String> {
        Some(match *self {
            Self::Lost(_) => said!(lang, "lost write"),
            Self::Violation(_) | Self::DisjointQuorums(_) | Self::LoneForker(_) => said!(lang, "unsafe"),
            Self::Stuck(_) => said!(lang, "stuck"),
            Self::Undecided(_) => said!(lang, "unknown"),
            Self::Stale(_) => said!(lang, "stale read"),
            Self::InDoubt(_) => said!(lang, "in doubt"),
            Self::EndsInOutage(_) | Self::Outage(_) => said!(lang, "outage"),
            Self::Unconfirmed(_) | Self::TimedOut(_) => said!(lang, "timeout"),
            Self::Refused(_) => said!(lang, "rejected"),
            Self::Result(Some(RunResult::Committed)) => said!(lang, "commits"),
            Self::Result(Some(RunResult::Aborted)) => said!(lang, "aborts"),
            Self::Result(Some(RunResult::CommittedAndAborted)) => said!(lang, "some abort"),
            Self::Result(Some(RunResult::Unanswered)) => said!(lang, "no reply"),
            Self::CrashesTolerated(count) => said!(lang, "tolerates {count}", count),
            Self::SmallestQuorum(count) => said!(lang, "needs {count}", count),
            Self::Result(_)
            | Self::Point(..)
            | Self::Read(_)
            | Self::Conditional(..)
            | Self::Downtime(_)
            | Self::StartUp(_)
            | Self::ByzantineWeightTolerated(_)
            | Self::Leaders(_)
            | Self::FirstTry(_)
            | Self::Latency(_)
            | Self::Convergence(_)
            | Self::AvailableSites(_) => return None,
        })
    }
}
