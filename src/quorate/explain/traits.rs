//! The one table of how each kind of fact is ranked, compared and coloured.

use super::{LISTED_MAX, RunFact};
use crate::model::Span;
use crate::verdict::RunResult;

/// What a fact is about, most important first. A headline mentions each topic once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Topic {
    Safety,
    Liveness,
    Overlap,
    Staleness,
    Result,
    Sides,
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

/// The colour of an outcome, from the least to the most severe. Each colour has one meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tone {
    /// Nothing goes wrong.
    Good,
    /// The cluster is impaired, but no client is affected.
    Plain,
    /// The outcome is not known.
    Unknown,
    /// A client is affected, but every guarantee holds.
    Warn,
    /// A guarantee fails, or the quorum rules allow it to fail.
    Bad,
}

const TONE_CLASSES: [&str; 5] = ["tone-good", "tone-plain", "tone-unknown", "tone-warn", "tone-bad"];

impl Tone {
    /// Returns the CSS class that colours an outcome of this severity.
    pub(crate) const fn class(self) -> &'static str {
        TONE_CLASSES[self as usize]
    }
}

/// Ranks the CSS class of an outcome. A bar paints its ranges in this order, so that a narrow, bad range is not covered.
#[must_use]
pub fn severity(class: &str) -> u64 {
    TONE_CLASSES.iter().position(|known| *known == class).unwrap_or(0) as u64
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
}

impl RunFact {
    /// Returns the rank, topic, colour and tolerance for this kind of fact.
    #[rustfmt::skip]
    pub(crate) fn traits(&self) -> FactTraits {
        use {Rank as R, Tone::{Bad, Good, Plain, Unknown, Warn}, Topic as T};
        let (rank, topic, tone, tolerance) = match self {
            Self::Lost(_) => (R::LostWrite, T::Safety, Bad, EXACT),
            Self::Violation(_) => (R::Violation, T::Safety, Bad, EXACT),
            Self::Stuck(_) => (R::Stuck, T::Liveness, Bad, EXACT),
            Self::Undecided(_) => (R::Undecided, T::Liveness, Unknown, EXACT),
            Self::DisjointQuorums(_) => (R::DisjointQuorums, T::Overlap, Bad, EXACT),
            Self::LoneForker(_) => (R::LoneForker, T::Overlap, Bad, EXACT),
            Self::Stale(_) => (R::StaleRead, T::Staleness, Warn, EXACT),
            Self::InDoubt(_) => (R::InDoubt, T::Outages, Warn, EXACT),
            Self::Result(Some(RunResult::LockHolders(nodes))) if nodes.len() > LISTED_MAX => (R::Leaders, T::Leaders, Good, EXACT),
            Self::Result(Some(RunResult::LockHolders(_))) => (R::Leaders, T::Result, Good, EXACT),
            Self::Result(_) => (R::Result, T::Result, Good, EXACT),
            Self::Point(..) => (R::Milestone, T::Result, Good, EXACT),
            Self::CutOffSide(..) => (R::Availability, T::Sides, Good, EXACT),
            Self::AvailableSites(_) => (R::Availability, T::Outages, Good, EXACT),
            Self::EndsInOutage(_) => (R::Availability, T::Outages, Warn, EXACT),
            Self::Unconfirmed(_) => (R::UnconfirmedWrite, T::Requests, Warn, EXACT),
            Self::Refused(_) => (R::Rejection, T::Requests, Warn, EXACT),
            Self::TimedOut(_) => (R::Timeout, T::Requests, Warn, EXACT),
            Self::Outage(_) => (R::OutageOrReply, T::Outages, Plain, NEAR),
            Self::Downtime(_) => (R::OutageOrReply, T::Outages, Good, NEAR),
            Self::StartUp(_) => (R::OutageOrReply, T::Outages, Good, START_UP),
            Self::Read(_) => (R::OutageOrReply, T::Replies, Good, EXACT),
            Self::Conditional(..) => (R::OutageOrReply, T::Replies, Good, EXACT),
            Self::CrashesTolerated(0) => (R::CrashTolerance, T::Tolerance, Plain, EXACT),
            Self::CrashesTolerated(_) => (R::CrashTolerance, T::Tolerance, Good, EXACT),
            Self::SmallestQuorum(_) => (R::QuorumSize, T::QuorumSize, Good, EXACT),
            Self::ByzantineWeightTolerated(_) => (R::ByzantineTolerance, T::QuorumSize, Good, EXACT),
            Self::Leaders(..) => (R::Leaders, T::Leaders, Good, EXACT),
            Self::FirstTry(_) => (R::FirstTry, T::Requests, Good, EXACT),
            Self::Latency(_) => (R::Latency, T::Latency, Good, NEAR),
            Self::Convergence(_) => (R::Latency, T::Latency, Good, NEAR),
        };
        FactTraits { rank, topic, tone, tolerance }
    }
}
