//! The facts about a run, which are computed once and shared by everything that reports on it.

use super::outages::{self, Outage};
use super::requests::{self, Request};
use super::tenures::{self, Tenure};
use super::{Configuration, Connectivity, Finding, Impairment, Verdict, Window, lost};
use crate::check::{Point, Service, Sometimes, shards, writes_end};
use crate::model::late::{Functions, Late};
use crate::model::{Fate, NodeId, NodeSet, PropertyKind, PropertyWord, Span, Time, Value, Witness};
use crate::sim::{Cluster, Detail, FaultType, Kind};
use std::sync::Arc;

/// The analysis of a run, including its verdict, requests, outages and leaders.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct RunSummary {
    /// The violations, lost writes and skipped checks.
    pub verdict: Verdict,
    /// The evidence for the first violation.
    pub witness: Option<Witness>,
    /// The faults that begin within the run.
    pub impairments: Vec<Impairment>,
    /// The nodes of each shard.
    pub shards: Vec<NodeSet>,
    /// Whether the cluster is serving or stuck at the end.
    pub service: Service,
    /// If an outage lasts until the end of the run, the additional time until a write succeeds again.
    pub recovery_time: Option<Span>,
    /// The servers that are available at the end of the run, and those excluded by a fault that is still active.
    /// `None` unless both sets are non-empty.
    pub survivors: Option<[NodeSet; 2]>,
    /// All requests, in the order of the history.
    pub requests: Vec<Request>,
    /// Whether lost writes can be detected, which requires the protocol to expose where it stores writes.
    pub detects_loss: bool,
    /// The outages of all shards, sorted by start time.
    pub outages: Vec<Outage>,
    /// The periods in which a node leads its shard, sorted by start time.
    pub leaders: Vec<Tenure>,
    /// The periods in which a node holds a lock whose lease has not expired on its own clock, sorted by start time.
    pub lock_holders: Vec<Tenure>,
    /// The periods in which a participant is in doubt until it reaches a coordinator again, sorted by start time.
    pub in_doubt: Vec<Tenure>,
    /// The protocol's result and the time at which it was reached. `None` for log and register protocols, or if
    /// nothing was decided.
    pub result: Option<(RunResult, Time)>,
    /// The protocol-specific situations whose occurrence is tracked, such as a conflict between two writes, each
    /// with the time at which it occurred, if it did.
    pub points: Vec<(&'static PropertyWord, Option<Time>)>,
    /// The quorum rules with which the run starts.
    pub configuration: Configuration,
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
    Holders(Vec<NodeId>),
    /// The minimum and maximum of the nodes' final values in an averaging protocol, in hundredths.
    Mean(i64, i64),
}

struct Later(fn(&dyn Cluster) -> Arc<RunSummary>);

impl Functions for Later {
    const TABLE: &'static Self = &Self(RunSummary::of);
}

static LATER: Late<Later> = Late::empty();

impl RunSummary {
    /// Returns the summary of a run. The result is cached once the run has finished.
    #[must_use]
    pub fn of(run: &dyn Cluster) -> Arc<Self> {
        let whole = || Arc::new(Self::new(run, Service::of(run), lost::find(run)));
        run.memo().map_or_else(whole, |memo| Arc::clone(&*memo.get_or(whole)))
    }

    /// Returns the summary of a finished simulation. Returns `None` for any other run, or if the playground has not
    /// loaded the summary code yet.
    #[must_use]
    pub fn finished(run: &dyn Cluster) -> Option<Arc<Self>> {
        run.memo().and(LATER.get()).filter(|_| !Service::is_pending(run)).map(|later| later.0(run))
    }

    /// Summarises a run without executing any more node code, which skips the recovery check and the search for
    /// lost writes.
    #[must_use]
    pub fn observed(run: &dyn Cluster) -> Self {
        Self::new(run, Service::Untested, None)
    }

    /// Registers the summary code for [`Self::if_finished`] when its wasm part is loaded.
    pub(crate) fn fill() {
        LATER.fill();
    }

    fn new(run: &dyn Cluster, service: Service, lost: Option<Vec<u32>>) -> Self {
        let (standings, window) = (run.standings(), &Window::default());
        let points = standings.iter().filter(|standing| standing.kind == PropertyKind::Sometimes);
        let mut points: Vec<_> = points
            .map(|point| (point.word, if let Fate::True { at, .. } = point.fate { Some(at) } else { None }))
            .collect();
        let lock_holders = tenures::lock_holders(run, window);
        let requests = requests::find(run, window, lost.as_deref().unwrap_or_default());
        let result = result(run, &points, &lock_holders, &requests);
        points.retain(|(point, _)| !Point::is_common(point));
        let leaders = tenures::leaders(run, window);
        let verdict = verdict(run, service, lost.as_ref().is_some_and(|lost| !lost.is_empty()));
        let is_stuck = verdict.findings.iter().any(|finding| finding.outcome() == super::Outcome::Stuck);
        let outages = outages::find(run, window, &requests, !leaders.is_empty(), service, is_stuck);
        let is_serving = service == Service::Serving && !is_stuck;
        let is_out = outages.iter().any(|outage| outage.end_event.is_none());
        Self {
            recovery_time: (is_serving && is_out).then(|| Service::recovery_time(run)).flatten(),
            survivors: (is_serving && !is_out).then(|| survivors(run, !leaders.is_empty())).flatten(),
            in_doubt: tenures::in_doubt(run, window, &outages),
            witness: run.violations().first().map(|violation| violation.witness.clone()),
            impairments: Impairment::all(run),
            shards: shards(run),
            verdict,
            service,
            outages,
            requests,
            detects_loss: lost.is_some(),
            leaders,
            lock_holders,
            result,
            points,
            configuration: Configuration::of(run),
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

    /// Whether the verdict has a finding that the cluster is stuck.
    #[must_use]
    pub fn is_stuck(&self) -> bool {
        self.verdict.findings.iter().any(|finding| finding.outcome() == super::Outcome::Stuck)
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
            (total + (until - outage.from().max(counted)).0, until)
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

/// Splits the servers into those that are available at the end of a run and those that are not. Returns `None` if
/// there is nothing left to write, or if slow links or a split brain make the division ambiguous.
fn survivors(run: &dyn Cluster, has_leader: bool) -> Option<[NodeSet; 2]> {
    let mut lasting = run.faults().iter().filter(|fault| fault.lasts_at(run.computed())).peekable();
    lasting.peek().filter(|_| writes_end(run).is_none())?;
    let is_slow = lasting.any(|fault| matches!(fault.kind, FaultType::Slow { .. }));
    Connectivity::at(run, has_leader, run.computed()).sides(&shards(run)).filter(|_| !is_slow)
}

/// Combines the results of the property checks with the findings about the run's final state.
fn verdict(run: &dyn Cluster, service: Service, has_loss: bool) -> Verdict {
    let mut verdict = Verdict::of_properties(run);
    let has_missed = verdict.findings.iter().any(|finding| matches!(finding, Finding::Missed(..)));
    let of_end = [
        has_loss.then_some(Finding::LostWrite),
        (service == Service::Stuck && !has_missed).then_some(Finding::NoService),
        (run.computed() < run.end()).then(|| Finding::CutShort(run.computed())),
        (service == Service::Undecided && !has_missed).then_some(Finding::ServiceUndecided),
    ];
    verdict.findings.splice(..0, of_end.into_iter().flatten());
    verdict.findings.sort_by_key(|finding| finding.outcome());
    verdict
}

fn result(
    run: &dyn Cluster,
    points: &[(&'static PropertyWord, Option<Time>)],
    lock_holders: &[Tenure],
    requests: &[Request],
) -> Option<(RunResult, Time)> {
    let levels = NodeId::all(run.rule().nodes()).filter_map(|node| run.inspect_last(node)?.level);
    let hundredths = levels.map(|level| (level as f64 / 1e7).round() as i64);
    if let Some((least, most)) = hundredths.clone().min().zip(hundredths.max()) {
        return Some((RunResult::Mean(least, most), converged(run, least, most)));
    }
    if let Some(last) = lock_holders.last() {
        let mut holders: Vec<NodeId> = lock_holders.iter().map(|tenure| tenure.node).collect();
        holders.dedup();
        return Some((RunResult::Holders(holders), last.from.0));
    }
    let reached = |point: Point| points.iter().find(|(word, _)| *word == point.word())?.1;
    let last_reply = run.history().operations().iter().filter_map(|one| Some(one.returned?.0)).max();
    let is_blocked =
        requests.iter().any(|one| one.is_write() && one.ended().is_none() && one.timed_out.is_some());
    match (reached(Point::transaction_committed()), reached(Point::transaction_aborted())) {
        (Some(_), _) | (_, Some(_)) if is_blocked => Some((RunResult::Unanswered, run.computed())),
        (Some(_), Some(at)) => Some((RunResult::CommittedAndAborted, at)),
        (Some(at), None) => Some((RunResult::Committed, last_reply.unwrap_or(at))),
        (None, Some(at)) => Some((RunResult::Aborted, last_reply.unwrap_or(at))),
        (None, None) => chosen(run),
    }
}

/// Returns the first chosen value if the protocol makes a single decision.
pub(super) fn chosen(run: &dyn Cluster) -> Option<(RunResult, Time)> {
    let at = writes_end(run)?;
    let (_, command) = run.trace().of_kind(Kind::Decide).next()?.1.decides()?;
    Some((RunResult::Chosen(command.op.value()?), at))
}

/// Returns the time after which all nodes' values stay within a hundredth of their common final value, or the end
/// of the run if they do not converge.
fn converged(run: &dyn Cluster, least: i64, most: i64) -> Time {
    let (mut is_near, mut since) = (vec![false; run.rule().nodes()], run.computed());
    for (_, record) in run.trace().of_kind(Kind::Level).filter(|_| most - least <= 1) {
        let Detail::Level { level } = record.detail() else { continue };
        let is_now = (level as f64 / 1e7 - least as f64).abs() <= 1.5;
        if std::mem::replace(&mut is_near[record.node.index()], is_now) != is_now {
            since = record.at();
        }
    }
    since
}
