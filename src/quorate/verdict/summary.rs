//! The facts about a run, which are computed once and shared by everything that reports on it.

use super::outages::{self, Outage};
use super::requests::{self, RequestSummary};
use super::role_periods::{self, RolePeriod};
use super::{Finding, Impairment, QuorumConfiguration, RunVerdict, SummaryWindow, lost};
use crate::check::{CoveragePoint, ServiceStatus, Sometimes, shards, writes_end_time};
use crate::model::late::{FunctionTable, LazyTable};
use crate::model::{
    CompactSort, NodeId, NodeSet, PropertyKind, PropertySpec, PropertyStatus, Span, Time, Value, Witness,
};
use crate::sim::{RecordDetail, RecordKind, SimulatedRun};
use std::sync::Arc;

/// The analysis of a run, including its verdict, requests, outages and leaders.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RunSummary {
    /// The violations, lost writes and skipped checks.
    pub verdict: RunVerdict,
    /// The evidence for the first violation.
    pub witness: Option<Witness>,
    /// The faults that begin within the run.
    pub impairments: Vec<Impairment>,
    /// The nodes of each shard.
    pub shards: Vec<NodeSet>,
    /// Whether the cluster is serving or stuck at the end.
    pub service: ServiceStatus,
    /// If an outage lasts until the end of the run, the additional time until a write succeeds again.
    pub recovery_time: Option<Span>,
    /// All requests, in the order of the history.
    pub requests: Vec<RequestSummary>,
    /// Whether lost writes can be detected, which requires the protocol to expose where it stores writes.
    pub can_detect_lost_writes: bool,
    /// The outages of all shards, sorted by start time.
    pub outages: Vec<Outage>,
    /// The periods in which a node leads its shard, sorted by start time.
    pub leaders: Vec<RolePeriod>,
    /// The periods in which a node holds a lock whose lease has not expired on its own clock, sorted by start time.
    pub lock_holders: Vec<RolePeriod>,
    /// The periods in which a participant is in doubt until it reaches a coordinator again, sorted by start time.
    pub in_doubt: Vec<RolePeriod>,
    /// The protocol's result and the time at which it was reached. `None` for log and register protocols, or if
    /// nothing was decided.
    pub result: Option<(RunResult, Time)>,
    /// The protocol-specific situations whose occurrence is tracked, such as a conflict between two writes, each
    /// with the time at which it occurred, if it did.
    pub coverage_points: Vec<(&'static PropertySpec, Option<Time>)>,
    /// The quorum rules with which the run starts.
    pub configuration: QuorumConfiguration,
    /// The quorum rules after each change of weights during the run.
    pub later_configurations: Vec<QuorumConfiguration>,
    /// The time up to which the run is computed.
    pub end: Time,
}

impl Eq for RunSummary {}

/// The result of a protocol that does not maintain a log or a register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunResult {
    /// The value that is chosen first.
    Chosen(Value),
    /// Every transaction that is decided commits.
    Committed,
    /// Every transaction that is decided aborts.
    Aborted,
    /// Some transactions commit, and some abort.
    CommittedAndAborted,
    /// Some transactions are decided, but one that has timed out still has no reply at the end.
    Unanswered,
    /// The successive holders of a lock.
    LockHolders(Vec<NodeId>),
    /// The minimum and maximum of the nodes' final values in an averaging protocol, in hundredths.
    Mean(i64, i64),
}

struct LazySummaryFn(fn(&dyn SimulatedRun) -> Arc<RunSummary>);

impl FunctionTable for LazySummaryFn {
    const TABLE: &'static Self = &Self(RunSummary::of);
}

static LAZY_SUMMARY_FN: LazyTable<LazySummaryFn> = LazyTable::empty();

impl RunSummary {
    /// Returns the summary of a run. The result is cached once the run has finished.
    #[must_use]
    pub fn of(run: &dyn SimulatedRun) -> Arc<Self> {
        let whole = || Arc::new(Self::new(run, ServiceStatus::of(run), lost::find_lost_writes(run)));
        run.memo().map_or_else(whole, |memo| Arc::clone(&*memo.get_or_insert_with(whole)))
    }

    /// Returns the summary of a finished simulation. Returns `None` for any other run, or if the playground has not
    /// loaded the summary code yet.
    #[must_use]
    pub fn if_finished(run: &dyn SimulatedRun) -> Option<Arc<Self>> {
        run.memo()
            .and(LAZY_SUMMARY_FN.get())
            .filter(|_| !ServiceStatus::is_pending(run))
            .map(|later| later.0(run))
    }

    /// Summarises a run without executing any more node code, which skips the recovery check and the search for
    /// lost writes.
    #[must_use]
    pub fn without_recovery_check(run: &dyn SimulatedRun) -> Self {
        Self::new(run, ServiceStatus::Untested, None)
    }

    /// Registers the summary code for [`Self::if_finished`] when its wasm part is loaded.
    pub(crate) fn register_lazy_fn() {
        LAZY_SUMMARY_FN.register();
    }

    fn new(run: &dyn SimulatedRun, service: ServiceStatus, lost: Option<Vec<u32>>) -> Self {
        let (standings, window) = (run.standings(), &SummaryWindow::default());
        let coverage_points = standings.iter().filter(|standing| standing.kind == PropertyKind::Sometimes);
        let mut coverage_points: Vec<_> = coverage_points
            .map(|point| {
                (point.word, if let PropertyStatus::True { at, .. } = point.fate { Some(at) } else { None })
            })
            .collect();
        let lock_holders = role_periods::lock_holder_periods(run, window);
        let requests = requests::summarise_requests(run, window, lost.as_deref().unwrap_or_default());
        let result = protocol_result(run, &coverage_points, &lock_holders, &requests);
        coverage_points.retain(|(point, _)| !CoveragePoint::is_common(point));
        let leaders = role_periods::leader_periods(run, window);
        let verdict = compute_verdict(run, service, lost.as_ref().is_some_and(|lost| !lost.is_empty()));
        let is_stuck = verdict.findings.iter().any(|finding| finding.outcome() == super::RunOutcome::Stuck);
        let outages = outages::find_outages(
            run,
            window,
            &requests,
            &lock_holders,
            !leaders.is_empty(),
            service,
            is_stuck,
        );
        let is_serving = service == ServiceStatus::Serving && !is_stuck;
        let ends_in_outage = outages.iter().any(|outage| outage.end_event.is_none());
        let configuration = QuorumConfiguration::from_run(run);
        Self {
            recovery_time: (is_serving && ends_in_outage)
                .then(|| ServiceStatus::recovery_time(run))
                .flatten(),
            in_doubt: role_periods::in_doubt_periods(run, window, &outages),
            witness: run.violations().first().map(|violation| violation.witness.clone()),
            impairments: Impairment::all_in_run(run),
            shards: shards(run),
            verdict,
            service,
            outages,
            requests,
            can_detect_lost_writes: lost.is_some(),
            leaders,
            lock_holders,
            result,
            coverage_points,
            later_configurations: configuration.after_changes(run),
            configuration,
            end: run.computed(),
        }
    }

    /// The values of the acknowledged writes that are lost.
    #[must_use]
    pub fn lost_values(&self) -> Vec<Value> {
        self.requests
            .iter()
            .filter(|one| one.is_lost)
            .filter_map(|one| one.operation.command.op.value())
            .collect()
    }

    /// Returns the quorum rules with which the run starts, and those after each change.
    pub(crate) fn configurations(&self) -> impl Iterator<Item = &QuorumConfiguration> {
        [&self.configuration].into_iter().chain(&self.later_configurations)
    }

    /// Whether the verdict has a finding that the cluster is stuck.
    #[must_use]
    pub fn is_stuck(&self) -> bool {
        self.verdict.findings.iter().any(|finding| finding.outcome() == super::RunOutcome::Stuck)
    }

    /// Whether an outage lasts to the end of the run.
    #[must_use]
    pub fn ends_in_outage(&self) -> bool {
        self.outages.iter().any(|outage| outage.end_event.is_none())
    }

    /// Returns the total time during which at least one shard has an outage.
    #[must_use]
    pub fn downtime(&self) -> Span {
        let add = |(total, counted): (u64, Time), outage: &Outage| {
            let until = outage.until.max(counted);
            (total + (until - outage.start_time().max(counted)).0, until)
        };
        Span(self.outages.iter().fold((0, Time(0)), add).0)
    }

    /// Returns up to `count` of the longest outages, sorted by start time.
    #[must_use]
    pub fn longest_outages(&self, count: usize) -> Vec<&Outage> {
        let mut order: Vec<usize> = (0..self.outages.len()).collect();
        order.sort_by_cached_key(|index| u64::MAX - self.outages[*index].length().0);
        order.truncate(count);
        order.sort_by_cached_key(|index| *index as u64);
        order.into_iter().map(|index| &self.outages[index]).collect()
    }
}

/// Combines the results of the property checks with the findings about the run's final state.
fn compute_verdict(run: &dyn SimulatedRun, service: ServiceStatus, has_loss: bool) -> RunVerdict {
    let mut verdict = RunVerdict::from_property_checks(run);
    let has_missed = verdict.findings.iter().any(|finding| matches!(finding, Finding::MissedDeadline(..)));
    let final_findings = [
        has_loss.then_some(Finding::LostWrite),
        (service == ServiceStatus::Stuck && !has_missed).then_some(Finding::NoService),
        (run.computed() < run.end()).then(|| Finding::CutShort(run.computed())),
        (service == ServiceStatus::Undecided && !has_missed).then_some(Finding::ServiceUndecided),
    ];
    verdict.findings.splice(..0, final_findings.into_iter().flatten());
    verdict.findings.compact_sort_by_key(|finding| finding.outcome());
    verdict
}

fn protocol_result(
    run: &dyn SimulatedRun,
    points: &[(&'static PropertySpec, Option<Time>)],
    lock_holders: &[RolePeriod],
    requests: &[RequestSummary],
) -> Option<(RunResult, Time)> {
    let levels = NodeId::all(run.rule().nodes()).filter_map(|node| run.inspect_last(node)?.level);
    let hundredths = levels.map(|level| (level as f64 / 1e7).round() as i64);
    if let Some((min, max)) = hundredths.clone().min().zip(hundredths.max()) {
        return Some((RunResult::Mean(min, max), convergence_time(run, min, max)));
    }
    if let Some(last) = lock_holders.last() {
        let mut holders: Vec<NodeId> = lock_holders.iter().map(|tenure| tenure.node).collect();
        holders.dedup();
        return Some((RunResult::LockHolders(holders), last.from.0));
    }
    let reached = |point: CoveragePoint| points.iter().find(|(word, _)| *word == point.word())?.1;
    let last_reply = run.history().operations().iter().filter_map(|one| Some(one.returned?.0)).max();
    let is_blocked = requests
        .iter()
        .any(|one| one.is_write() && one.ended_at().is_none() && one.first_timeout_at.is_some());
    match (reached(CoveragePoint::transaction_committed()), reached(CoveragePoint::transaction_aborted())) {
        (Some(_), _) | (_, Some(_)) if is_blocked => Some((RunResult::Unanswered, run.computed())),
        (Some(_), Some(at)) => Some((RunResult::CommittedAndAborted, at)),
        (Some(at), None) => Some((RunResult::Committed, last_reply.unwrap_or(at))),
        (None, Some(at)) => Some((RunResult::Aborted, last_reply.unwrap_or(at))),
        (None, None) => first_chosen_value(run),
    }
}

/// Returns the first chosen value if the protocol makes a single decision.
pub(super) fn first_chosen_value(run: &dyn SimulatedRun) -> Option<(RunResult, Time)> {
    let at = writes_end_time(run)?;
    let (_, command) = run.trace().of_kind(RecordKind::Decide).next()?.1.decides()?;
    Some((RunResult::Chosen(command.op.value()?), at))
}

/// Returns the time after which all nodes' values stay within a hundredth of their common final value, or the end
/// of the run if they do not converge.
fn convergence_time(run: &dyn SimulatedRun, min: i64, max: i64) -> Time {
    let (mut is_near, mut since) = (vec![false; run.rule().nodes()], run.computed());
    for (_, record) in run.trace().of_kind(RecordKind::Level).filter(|_| max - min <= 1) {
        let RecordDetail::Level { level } = record.detail() else { continue };
        let is_now = (level as f64 / 1e7 - min as f64).abs() <= 1.5;
        if std::mem::replace(&mut is_near[record.node.index()], is_now) != is_now {
            since = record.at();
        }
    }
    since
}
