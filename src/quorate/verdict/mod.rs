//! Summarises a run and determines its verdict. [`RunSummary`] computes the facts, which the verdict badge, sweeps,
//! comparisons and the narrator only present.
//!
//! | Information | Source |
//! |---|---|
//! | Violations and missed deadlines | The monitor |
//! | The outcome of each request | The client history, including timeouts |
//! | Lost writes | The final state of the nodes. Crashed nodes are restarted from their disks in a copy of the run |
//! | Outages and their causes | Roles, faults and each node's `Protocol::write_path`. A suspected outage is ruled out if a write is sent and acknowledged during it. Repeated timeouts and long gaps count as an outage too, with slow or lossy links as the cause if there are any |
//! | Leaders, lock holders and the protocol's result | The trace and the state of the nodes |
//! | Elections | The trace and its links. See [`ElectionCount`] |
//! | Quorum overlap and the number of crashes tolerated | The initial quorum rules |
//! | Whether the cluster is stuck | `check::ServiceStatus` |

crate::model::translations!(crate::verdict);

mod abandoned_locks;
mod configuration;
mod connectivity;
mod elections;
mod impairments;
mod judgement;
mod lost;
mod outages;
mod recent;
mod requests;
mod role_periods;
mod summary;
mod waiting_requests;
mod window;
mod worst_moment;

pub use crate::check::ServiceStatus;
pub(crate) use configuration::find_missing_overlap;
pub use configuration::{MissingQuorumOverlap, QuorumConfiguration};
pub(crate) use connectivity::Connectivity;
pub use elections::ElectionCount;
pub(crate) use elections::{Elections, Expiry};
pub(crate) use impairments::link_ends;
pub use impairments::{Impairment, ImpairmentKind};
pub use judgement::Judgement;
pub use outages::{Outage, OutagePhase};
pub(crate) use recent::RecentSummary;
pub use requests::{RequestStatus, RequestSummary};
pub use role_periods::RolePeriod;
pub use summary::{RunResult, RunSummary};
pub(crate) use window::SummaryWindow;
pub(crate) use worst_moment::WorstMoment;

use crate::check::{all_lagging_nodes, is_stuck};
use crate::model::{InconclusivePeriod, Lang, NodeSet, PropertyResult, PropertySpec, Text, Time};
use crate::sim::SimulatedRun;
use serde::{Deserialize, Serialize};

/// Returns whether the reply to `operation` caused `violation`.
#[must_use]
pub fn is_violating_reply(operation: &crate::sim::Operation, violation: &crate::model::Violation) -> bool {
    let is_own = |arg| matches!(arg, crate::model::Arg::Deed(deed) if deed.command == operation.command);
    operation.returned.is_some_and(|(at, ..)| at == violation.at)
        && violation.witness.args.iter().any(|(_, arg)| is_own(*arg))
}

/// The overall outcome of a run. Variants are ordered from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RunOutcome {
    /// An acknowledged write is on no disk, or the cluster continued without it. Usually a property is violated too.
    Lost,
    /// A safety property was violated.
    Unsafe,
    /// The cluster does not serve its clients, and does not recover if the run continues.
    Stuck,
    /// No failure was found, but the run reached the event limit or a check gave up.
    Undecided,
    /// No problem was found.
    Fine,
}

impl RunOutcome {
    /// All outcomes, from worst to best.
    pub const ALL: [Self; 5] = [Self::Lost, Self::Unsafe, Self::Stuck, Self::Undecided, Self::Fine];

    /// The outcome of a finished run.
    #[must_use]
    pub fn of(run: &dyn SimulatedRun) -> Self {
        RunSummary::of(run).verdict.outcome()
    }
}

/// A failure or inconclusive result found in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// An acknowledged write is lost.
    LostWrite,
    /// A safety property was violated at this time.
    Violated(&'static PropertySpec, Time),
    /// A liveness property missed its deadline at this time and is still overdue at the end, for a reason other
    /// than lagging nodes.
    MissedDeadline(&'static PropertySpec, Time),
    /// The cluster cannot serve clients at the end of the run and does not recover, although no liveness deadline
    /// has passed yet.
    NoService,
    /// Extending the run did not establish whether the cluster is stuck.
    ServiceUndecided,
    /// The run reached a size limit at this time.
    CutShort(Time),
    /// A property check became inconclusive at this time.
    Undecided(&'static PropertySpec, Time),
}

impl Finding {
    /// Returns the outcome of a run in which this is the worst finding.
    #[must_use]
    pub const fn outcome(self) -> RunOutcome {
        match self {
            Self::LostWrite => RunOutcome::Lost,
            Self::Violated(..) => RunOutcome::Unsafe,
            Self::MissedDeadline(..) | Self::NoService => RunOutcome::Stuck,
            Self::CutShort(_) | Self::Undecided(..) | Self::ServiceUndecided => RunOutcome::Undecided,
        }
    }

    /// Returns the affected property, or `None` if the finding concerns the end of the run.
    #[must_use]
    pub const fn property(self) -> Option<&'static PropertySpec> {
        match self {
            Self::Violated(property, _)
            | Self::MissedDeadline(property, _)
            | Self::Undecided(property, _) => Some(property),
            Self::LostWrite | Self::NoService | Self::ServiceUndecided | Self::CutShort(_) => None,
        }
    }

    /// Returns the time of the finding, or `None` if it concerns the final state of the run.
    #[must_use]
    pub const fn at(self) -> Option<Time> {
        match self {
            Self::Violated(_, at)
            | Self::MissedDeadline(_, at)
            | Self::CutShort(at)
            | Self::Undecided(_, at) => Some(at),
            Self::LostWrite | Self::NoService | Self::ServiceUndecided => None,
        }
    }

    /// Returns the sort key that breaks ties between equally severe findings. The first finding is the one reported.
    pub(crate) fn tie_break_rank(self, standings: &[PropertyResult]) -> Option<usize> {
        standings.iter().position(|of| Some(of.word) == self.property())
    }
}

/// The combined results of all checks on a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RunVerdict {
    /// The findings, most severe first. Findings of the same kind are in chronological order.
    pub findings: Vec<Finding>,
    /// The nodes that missed a liveness deadline while the rest of the cluster was working. This does not count as
    /// a failure.
    pub lagging_nodes: NodeSet,
    /// The checks that do not apply to this run, each with the reason. They produce no findings.
    pub skipped_checks: Vec<InconclusivePeriod>,
}

impl RunVerdict {
    /// Computes a verdict from the property checks alone, without the final state. Use it for a run that is still
    /// being computed, or for a recording, which does not expose the full state of its nodes.
    #[must_use]
    pub(crate) fn from_property_checks(run: &dyn SimulatedRun) -> Self {
        let broken = run.violations().iter().map(|broken| Finding::Violated(broken.property, broken.at));
        let missed = run.stuck().iter().filter(|missed| is_stuck(run, missed));
        let missed = missed.map(|missed| Finding::MissedDeadline(missed.property, missed.at));
        let mut findings: Vec<Finding> = broken.chain(missed).collect();
        for undecided in run.undecided().iter().filter(|undecided| !undecided.is_skipped()) {
            if findings.iter().all(|known| known.property() != Some(undecided.property)) {
                findings.push(Finding::Undecided(undecided.property, undecided.from.0));
            }
        }
        Self { findings, lagging_nodes: all_lagging_nodes(run), skipped_checks: skipped_checks(run) }
    }

    /// The outcome of the worst finding.
    #[must_use]
    pub fn outcome(&self) -> RunOutcome {
        self.findings.first().map_or(RunOutcome::Fine, |finding| finding.outcome())
    }

    /// The worst finding, if it shows that the run has failed.
    #[must_use]
    pub fn failure(&self) -> Option<Finding> {
        self.findings.first().copied().filter(|finding| finding.outcome() < RunOutcome::Undecided)
    }
}

/// Returns the checks that do not apply to a run, either because it has a Byzantine node or because a deadline was
/// missed while timers only fire manually.
#[must_use]
pub(crate) fn skipped_checks(run: &dyn SimulatedRun) -> Vec<InconclusivePeriod> {
    let missed =
        run.stuck().iter().filter(|missed| run.plan().timers_by_hand && !crate::check::is_stuck(run, missed));
    let skipped = run.undecided().iter().copied().filter(InconclusivePeriod::is_skipped);
    skipped
        .chain(missed.map(|missed| InconclusivePeriod::skipped_for_manual_timers(missed.property)))
        .collect()
}

/// Describes which properties were not checked and why, or returns `None` if `checks` is empty. Each item is a
/// property name and the reason in English.
#[must_use]
pub fn describe_skipped_checks<'a>(
    checks: impl IntoIterator<Item = (&'a str, &'a str)>,
    lang: Lang,
) -> Option<String> {
    let checks = std::collections::BTreeSet::from_iter(checks);
    let (manual, byzantine): (Vec<_>, Vec<_>) =
        checks.into_iter().partition(|(_, why)| *why == InconclusivePeriod::MANUAL_TIMERS_REASON.en);
    let sentence = |(checks, text): (Vec<(&str, &str)>, Text)| {
        let names =
            Vec::from_iter(checks.iter().map(|(name, _)| format!("“{name}”"))).join(lang.marks().list);
        (!checks.is_empty()).then(|| text.with(lang, &[("names", &names)]))
    };
    let groups = [
        (
            byzantine,
            text!(
                "Not checked: {names}. Checking requires the true state of every node, but this run has a Byzantine node."
            ),
        ),
        (
            manual,
            text!(
                "Not checked: {names}. Timers only fire manually in this run, so a missed deadline says nothing about the protocol."
            ),
        ),
    ];
    groups.into_iter().filter_map(sentence).reduce(|one, other| one + lang.marks().space + &other)
}
