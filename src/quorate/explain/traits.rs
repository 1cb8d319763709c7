//! The one table of how each kind of fact is ranked, compared, labelled and coloured.

use super::Fact;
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
    /// Its CSS class.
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

/// The difference within which two lengths of time count as equal: a fixed part, or a percentage of the shorter one.
pub(super) type Tolerance = (Span, u64);

const EXACT: Tolerance = (Span(0), 0);
const NEAR: Tolerance = (Span::ms(5), 10);
/// The first election depends on random timeouts alone.
const START_UP: Tolerance = (Span::ms(50), 0);

/// A row of the table.
pub(crate) struct Traits {
    /// The position in a list of facts, such as the labels of the outcome bar. The lowest comes first.
    pub rank: u8,
    pub topic: Topic,
    pub tone: Tone,
    pub tolerance: Tolerance,
    /// The name of its row in **What changed**, if it can have one.
    pub row: Option<Text>,
    /// The fact without its details, if its clause has any.
    pub label: Option<Text>,
}

impl Fact {
    /// How this kind of fact is treated.
    #[rustfmt::skip]
    pub(crate) fn traits(&self) -> Traits {
        use {Tone::{Bad, Good, Mild, Plain, Warn}, Topic as T};
        const RESULT: Option<Text> = Some(text!("Result"));
        const CRASHES: Option<Text> = Some(text!("Crashes tolerated"));
        let (rank, topic, tone, tolerance, row, label) = match self {
            Self::Lost(_) => (0, T::Safety, Bad, EXACT, Some(text!("Acknowledged writes lost")), Some(text!("a write is lost"))),
            Self::Violation(_) => (1, T::Safety, Bad, EXACT, Some(text!("Safety in this run")), None),
            Self::Stuck(_) => (2, T::Liveness, Bad, EXACT, Some(text!("Stuck at the end")), None),
            Self::Undecided(_) => (3, T::Liveness, Warn, EXACT, None, None),
            Self::DisjointQuorums(_) => (4, T::Overlap, Bad, EXACT, Some(text!("Quorums overlap")), Some(text!("quorums can be disjoint"))),
            Self::LoneForker(_) => (5, T::Overlap, Bad, EXACT, Some(text!("Node that could fork the log")), None),
            Self::Stale(_) => (6, T::Staleness, Warn, EXACT, Some(text!("Stale reads")), Some(text!("a read is stale"))),
            Self::InDoubt(_) => (7, T::Outages, Warn, EXACT, Some(text!("Blocked in doubt")), Some(text!("participants are blocked in doubt"))),
            Self::Result(Some(RunResult::Holders(nodes))) if nodes.len() > LISTED_MAX => (18, T::Leaders, Good, EXACT, RESULT, None),
            Self::Result(Some(RunResult::Holders(_))) => (18, T::Result, Good, EXACT, RESULT, None),
            Self::Result(_) => (8, T::Result, Good, EXACT, RESULT, None),
            Self::Point(point, occurs) => (9, T::Result, Good, EXACT, Some(point.name), occurs.then_some(point.name)),
            Self::AvailableSites(_) => (10, T::Outages, Good, EXACT, None, None),
            Self::EndsInOutage(_) => (10, T::Outages, Warn, EXACT, Some(text!("Outage at the end")), None),
            Self::Unconfirmed(_) => (11, T::Requests, Warn, EXACT, None, Some(text!("a write arrives but times out"))),
            Self::Refused(_) => (12, T::Requests, Mild, EXACT, None, Some(text!("a request is rejected"))),
            Self::TimedOut(_) => (13, T::Requests, Mild, EXACT, None, Some(text!("a request times out"))),
            Self::Outage(_) => (14, T::Outages, Plain, NEAR, Some(text!("Longest outage")), Some(text!("there is an outage"))),
            Self::Downtime(_) => (14, T::Outages, Good, NEAR, Some(text!("Total outage time")), None),
            Self::StartUp(_) => (14, T::Outages, Good, START_UP, Some(text!("Time to first leader")), None),
            Self::Read(_) => (14, T::Replies, Good, EXACT, Some(text!("First read that differs")), None),
            Self::Conditional(..) => (14, T::Replies, Good, EXACT, Some(text!("Conditional write takes effect")), None),
            Self::CrashesTolerated(0) => (15, T::Tolerance, Mild, EXACT, CRASHES, None),
            Self::CrashesTolerated(_) => (15, T::Tolerance, Good, EXACT, CRASHES, None),
            Self::SmallestQuorum(_) => (16, T::QuorumSize, Good, EXACT, Some(text!("Nodes in smallest quorum")), None),
            Self::ByzantineWeightTolerated(_) => (17, T::QuorumSize, Good, EXACT, Some(text!("Byzantine weight tolerated")), None),
            Self::Leaders(_) => (18, T::Leaders, Good, EXACT, Some(text!("Leaders")), None),
            Self::FirstTry(_) => (19, T::Requests, Good, EXACT, Some(text!("Succeeded on first try")), None),
            Self::Latency(_) => (20, T::Latency, Good, NEAR, Some(text!("Slowest successful request")), None),
            Self::Convergence(_) => (20, T::Latency, Good, NEAR, Some(text!("Time to converge")), None),
        };
        Traits { rank, topic, tone, tolerance, row, label }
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
