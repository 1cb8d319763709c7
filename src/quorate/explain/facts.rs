//! The facts by which runs are compared, most important first.

use super::Tone;
use crate::model::{NodeId, NodeSet, Op, OutageCause, PropertySpec, Span, Text, Time, Value};
use crate::verdict::{
    Finding, ImpairmentKind, QuorumConfiguration, RequestStatus, RequestSummary, RunOutcome, RunResult,
    RunSummary, ServiceStatus,
};

/// Averaging nodes have converged if their values differ by at most this many hundredths, which allows for rounding.
const CONVERGED_SPREAD: i64 = 1;

/// A summary of the requests that share an outcome, such as a timeout.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Requests {
    /// The number of requests.
    pub count: usize,
    /// The operation of the earliest request.
    pub first: Op,
}

/// An observation about a run or its quorum rules that can be compared between runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunFact {
    /// The values of the acknowledged writes that are lost.
    Lost(Vec<Value>),
    /// The first safety property that is violated.
    Violation(Option<&'static PropertySpec>),
    /// Whether the cluster is stuck at the end; `None` if that is not known.
    Stuck(Option<bool>),
    /// Whether a check has given up.
    Undecided(bool),
    /// What can go wrong because two quorums do not overlap.
    DisjointQuorums(Option<Text>),
    /// A node that could fork the log alone if it were Byzantine.
    LoneForker(Option<NodeId>),
    /// The reads that return an outdated value.
    Stale(Requests),
    /// The participants that are in doubt until their coordinator is back or replaced.
    InDoubt(NodeSet),
    /// Whether an outage lasts to the end of the run.
    EndsInOutage(bool),
    /// The writes that reach a node but time out, so that the client does not know whether they took effect.
    Unconfirmed(Requests),
    /// What the protocol has decided.
    Result(Option<RunResult>),
    /// Whether the run reaches a milestone that the protocol defines.
    Point(&'static PropertySpec, bool),
    /// The values that a read returns. Runs are compared by the first read that differs.
    Read(Vec<Value>),
    /// The value of a conditional write, and whether its condition holds. Runs are compared by the first that differs.
    Conditional(Value, bool),
    /// The requests that are refused.
    Refused(Requests),
    /// The requests of which any attempt times out.
    TimedOut(Requests),
    /// The length and the main cause of the longest outage.
    Outage(Option<(Span, OutageCause)>),
    /// The length of all outages together.
    Downtime(Span),
    /// The time until the first node leads, which is not counted as an outage.
    StartUp(Span),
    /// The number of nodes that may crash with a quorum left.
    CrashesTolerated(u32),
    /// The number of nodes in the smallest quorum.
    SmallestQuorum(u32),
    /// The largest total weight that Byzantine nodes can have without being able to fork the log.
    ByzantineWeightTolerated(u32),
    /// A shard, and the nodes that lead it one after another.
    Leaders(NodeSet, Vec<NodeId>),
    /// The number of requests that succeed without a timeout.
    FirstTry(usize),
    /// The longest time that a successful request takes.
    Latency(Span),
    /// The time until nodes that average their numbers agree.
    Convergence(Span),
    /// The smaller side of a partition, and whether it completes a write that it is sent while it is cut off.
    CutOffSide(NodeSet, bool),
    /// The sites at which writes are accepted during every fault. There is at least one.
    AvailableSites(Vec<String>),
}

/// Returns the facts about a run, each with the time at which it can be observed. Ignores requests and outages that
/// ended before `since`.
#[must_use]
pub fn facts(run: &RunSummary, since: Time) -> Vec<(RunFact, Option<Time>)> {
    let requests = || run.requests.iter().filter(|one| one.ended_at().is_none_or(|at| at >= since));
    let some = |fact: fn(Requests) -> RunFact, moment: &dyn Fn(&RequestSummary) -> Option<Time>| {
        let found = || requests().filter_map(|one| Some((one.operation.command.op, moment(one)?)));
        let (first, at) = found().next().unzip();
        (fact(Requests { count: found().count(), first: first.unwrap_or_default() }), at)
    };
    let timed_out = |one: &RequestSummary| one.first_timeout_at.filter(|at| *at >= since);
    let found =
        |outcome: RunOutcome| run.verdict.findings.iter().find(|finding| finding.outcome() == outcome);
    let (violation, stuck) = (found(RunOutcome::Unsafe).copied(), found(RunOutcome::Stuck));
    let is_stuck = stuck.map(|_| true).or((run.service == ServiceStatus::Serving).then_some(false));
    let (lost, violated) = (run.lost_values(), violation.and_then(Finding::at));
    let outage = run
        .outages
        .iter()
        .filter(|outage| outage.until >= since && !outage.is_placeholder())
        .max_by_key(|outage| outage.length());
    let leaders_of = |shard: &NodeSet| {
        let tenures = run.leaders.iter().filter(|tenure| shard.contains(tenure.node));
        let mut nodes = Vec::from_iter(tenures.clone().map(|tenure| tenure.node));
        nodes.dedup();
        (RunFact::Leaders(*shard, nodes), tenures.map(|tenure| tenure.from.0).next_back())
    };
    let latency = requests()
        .filter_map(|one| Some((one.succeeded_at()? - one.operation.called, one.succeeded_at())))
        .max();
    let in_doubt = run.in_doubt.iter().filter(|doubt| doubt.until.is_none_or(|(at, _)| at >= since));
    let mut facts = vec![
        (RunFact::Lost(lost.clone()), (!lost.is_empty()).then(|| violated.unwrap_or(run.end))),
        (RunFact::Violation(violation.and_then(Finding::property)), violated),
        (RunFact::Stuck(is_stuck), stuck.map(|stuck| stuck.at().unwrap_or(run.end))),
        (RunFact::Undecided(found(RunOutcome::Undecided).is_some()), None),
        some(RunFact::Stale, &|one| one.ended_at().filter(|_| one.is_stale)),
        (
            RunFact::InDoubt(in_doubt.clone().map(|doubt| doubt.node).collect()),
            in_doubt.map(|doubt| doubt.from.0).max(),
        ),
        some(RunFact::Unconfirmed, &|one| {
            timed_out(one).filter(|_| one.is_write() && !one.is_undelivered).map(|_| one.operation.called)
        }),
        (
            RunFact::Result(run.result.clone().map(|(result, _)| result)),
            run.result
                .as_ref()
                .map(|(result, at)| if matches!(result, RunResult::Mean(..)) { run.end } else { *at }),
        ),
    ];
    facts.extend(run.coverage_points.iter().map(|(point, at)| (RunFact::Point(point, at.is_some()), *at)));
    facts.extend([
        (RunFact::EndsInOutage(run.ends_in_outage()), run.ends_in_outage().then_some(run.end)),
        some(RunFact::Refused, &|one| one.ended_at().filter(|_| one.outcome == RequestStatus::Refused)),
        some(RunFact::TimedOut, &timed_out),
        (
            RunFact::Outage(outage.map(|outage| (outage.length(), outage.cause()))),
            outage.map(|outage| outage.start_time()),
        ),
        (RunFact::Downtime(run.downtime()), None),
        (RunFact::FirstTry(requests().filter(|one| one.outcome == RequestStatus::Succeeded).count()), None),
    ]);
    facts.extend(run.shards.iter().map(leaders_of));
    facts.extend(
        run.leaders.first().map(|first| (RunFact::StartUp(Span(first.from.0.0)), Some(first.from.0))),
    );
    if let Some((RunResult::Mean(least, most), at)) = run.result
        && most - least <= CONVERGED_SPREAD
    {
        facts.push((RunFact::Convergence(Span(at.0)), Some(at)));
    }
    facts.extend(run.cut_off_side().map(|(nodes, write)| {
        (RunFact::CutOffSide(nodes, write.is_some()), write.and_then(RequestSummary::succeeded_at))
    }));
    facts.extend(latency.map(|(latency, at)| (RunFact::Latency(latency), at)));
    facts
}

impl RunSummary {
    /// Returns the smaller side of the first partition, and the first write that it both receives and acknowledges while it
    /// is cut off. Writes that are lost do not count.
    pub(super) fn cut_off_side(&self) -> Option<(NodeSet, Option<&RequestSummary>)> {
        let mut faults = self.impairments.iter();
        let (nodes, fault) = faults.find_map(|fault| {
            if let ImpairmentKind::CutOff(nodes) = fault.kind { Some((nodes, fault)) } else { None }
        })?;
        let is_committed_there = |one: &&RequestSummary| {
            one.is_write()
                && !one.is_lost
                && one.operation.called >= fault.from
                && one.succeeded_at().is_some_and(|at| fault.overlaps(at, at))
                && one.operation.returned.is_some_and(|(_, node, _)| nodes.contains(node))
        };
        Some((nodes, self.requests.iter().find(is_committed_there)))
    }
}

/// Returns the facts about the quorum rules, which hold for every run.
#[must_use]
pub(crate) fn configuration_facts(configuration: &QuorumConfiguration) -> Vec<RunFact> {
    let mut facts = vec![
        RunFact::DisjointQuorums(configuration.disjoint_quorums().map(|gap| gap.consequence)),
        RunFact::LoneForker(configuration.node_able_to_fork_alone()),
    ];
    if let Some((crashes, nodes)) = configuration.crash_tolerance_and_min_quorum_size() {
        facts.extend([RunFact::CrashesTolerated(crashes), RunFact::SmallestQuorum(nodes)]);
    }
    facts.extend(configuration.byzantine_weight_tolerated().map(RunFact::ByzantineWeightTolerated));
    facts
}

impl RunFact {
    /// Returns a score for comparing two facts of the same variant, where higher is worse. Quantities that are better
    /// when larger are negated. Returns `None` for neutral facts, such as which node leads.
    pub(crate) fn cost(&self) -> Option<i64> {
        match self {
            Self::Lost(values) => Some(values.len() as i64),
            Self::Violation(property) => Some(property.is_some().into()),
            Self::Stuck(is_stuck) => is_stuck.map(i64::from),
            Self::Undecided(is_so) | Self::EndsInOutage(is_so) => Some((*is_so).into()),
            Self::DisjointQuorums(harm) => Some(harm.is_some().into()),
            Self::LoneForker(node) => Some(node.is_some().into()),
            Self::InDoubt(nodes) => Some((!nodes.is_empty()).into()),
            Self::Stale(some) | Self::Unconfirmed(some) | Self::Refused(some) | Self::TimedOut(some) => {
                Some(some.count as i64)
            }
            Self::Outage(outage) => Some(outage.map_or(0, |(length, _)| length.0 as i64)),
            Self::Downtime(time) | Self::StartUp(time) | Self::Latency(time) | Self::Convergence(time) => {
                Some(time.0 as i64)
            }
            Self::CrashesTolerated(count) => Some(-i64::from(*count)),
            Self::SmallestQuorum(count) => Some((*count).into()),
            Self::FirstTry(count) => Some(-(*count as i64)),
            Self::Result(_)
            | Self::Point(..)
            | Self::Leaders(..)
            | Self::AvailableSites(_)
            | Self::CutOffSide(..)
            | Self::Read(_)
            | Self::Conditional(..)
            | Self::ByzantineWeightTolerated(_) => None,
        }
    }

    /// Returns whether the fact reports a failed run or unsafe quorum rules.
    #[must_use]
    pub(crate) fn is_alarming(&self) -> bool {
        self.traits().tone == Tone::Bad && self.cost() > Some(0)
    }

    /// Replaces the fact's details with placeholders, so that runs with the same kind of outcome compare equal.
    /// Returns `None` if the fact reports an absence, or a detail such as latency.
    #[must_use]
    pub fn kind(&self) -> Option<Self> {
        if self.cost() == Some(0) && !matches!(self, Self::CrashesTolerated(_)) {
            return None;
        }
        let any = Requests::default();
        Some(match self {
            Self::Lost(_) => Self::Lost(vec![Value(0)]),
            Self::InDoubt(_) => Self::InDoubt(NodeSet::only(NodeId(0))),
            Self::Stale(_) => Self::Stale(any),
            Self::Unconfirmed(_) => Self::Unconfirmed(any),
            Self::Refused(_) => Self::Refused(any),
            Self::TimedOut(_) => Self::TimedOut(any),
            Self::Outage(_) => Self::Outage(None),
            Self::Result(None | Some(RunResult::LockHolders(_) | RunResult::Mean(..)))
            | Self::Stuck(None)
            | Self::Point(_, false)
            | Self::CutOffSide(_, false)
            | Self::ByzantineWeightTolerated(_)
            | Self::Read(_)
            | Self::Conditional(..)
            | Self::Downtime(_)
            | Self::StartUp(_)
            | Self::Leaders(..)
            | Self::FirstTry(_)
            | Self::Convergence(_)
            | Self::Latency(_) => return None,
            Self::Violation(_)
            | Self::Stuck(_)
            | Self::Undecided(_)
            | Self::EndsInOutage(_)
            | Self::DisjointQuorums(_)
            | Self::LoneForker(_)
            | Self::Result(_)
            | Self::Point(..)
            | Self::CutOffSide(..)
            | Self::AvailableSites(_)
            | Self::CrashesTolerated(_)
            | Self::SmallestQuorum(_) => self.clone(),
        })
    }
}
