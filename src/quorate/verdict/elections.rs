//! Counts the elections of a run, and finds the timer that led to each.
//!
//! An *election* is counted when a node becomes the stable leader of its shard, or when it has failed, because a candidate
//! stands in a later epoch. A node that starts as the leader, or that is promoted manually, is not elected.
//!
//! An election is *needless* if the leader that it deposes was running and could reach a quorum for the whole time that
//! the others waited for it. Only a timeout, automatic or manual, can begin one. So a handover or a change of members is
//! not needless, and neither is the removal of a Byzantine leader.

use super::Connectivity;
use crate::check::shards;
use crate::model::{ArgKind, Ballot, NodeId, NodeSet, PolledDeadline, Span, Time};
use crate::sim::{InputKind, Link, Record, RecordDetail, RecordFilter, RecordKind, SimulatedRun};

/// The number of elections in a run, or in its beginning.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ElectionCount {
    /// All elections, including the first one and those that failed.
    pub total: u32,
    /// The elections that deposed a leader which was running and could reach a quorum.
    pub needless: u32,
}

impl ElectionCount {
    /// Counts the elections of a run. Returns `None` if the protocol has no stable leader.
    #[must_use]
    pub fn of(run: &dyn SimulatedRun) -> Option<Self> {
        run.spec().roles.iter().any(|role| role.is_stable_leader()).then(|| {
            let mut elections = Elections::default();
            elections.update(run);
            elections.count_until(u32::MAX)
        })
    }
}

/// The timeout that began an election.
#[derive(Clone, Copy)]
pub(crate) struct Expiry {
    pub(crate) node: NodeId,
    pub(crate) timer: u8,
    /// The deadline that passed, if the timer only polls it.
    pub(crate) deadline: Option<PolledDeadline>,
    pub(crate) waiting_since: Time,
    pub(crate) wait: Span,
    /// The previous leader, if the wait began with its last message to `node`.
    pub(crate) silent_leader: Option<NodeId>,
}

/// An election that a node has won.
#[derive(Clone, Copy)]
pub(crate) struct Election {
    pub(crate) winner: NodeId,
    pub(crate) event: u32,
    /// The number of needless elections up to and including this one.
    needless: u32,
    /// `None` for a shard's first election, and if no timeout is on the causal path to the win.
    pub(crate) expiry: Option<Expiry>,
}

/// The time in office of a shard's latest leader, in event numbers.
#[derive(Clone, Copy)]
struct Tenure {
    leader: NodeId,
    epoch: u32,
    from: u32,
    until: Option<u32>,
    /// The first event in which a node of the shard stood as a candidate in a later epoch.
    challenged: Option<u32>,
}

/// The elections of a run that may still grow.
#[derive(Default)]
pub(crate) struct Elections {
    all: Vec<Election>,
    /// The event in which each election was counted, because it was won or overtaken by the next one.
    counted: Vec<u32>,
    /// The round of the election that was last overtaken. It can still be won.
    overtaken: Option<u32>,
    records_read: usize,
    leading: NodeSet,
    /// Each shard, its latest leader, and the round of its election in progress.
    shards: Vec<(NodeSet, Option<Tenure>, Option<u32>)>,
}

impl Elections {
    /// Returns the last election up to and including an event.
    pub(crate) fn last_until(&self, event: u32) -> Option<&Election> {
        self.all[..self.all.partition_point(|election| election.event <= event)].last()
    }

    /// Counts the elections up to and including an event.
    pub(crate) fn count_until(&self, event: u32) -> ElectionCount {
        let total = self.counted.partition_point(|own| *own <= event);
        ElectionCount {
            total: total as u32,
            needless: self.last_until(event).map_or(0, |last| last.needless),
        }
    }

    /// Reads the records that the run has added since the last call.
    pub(crate) fn update(&mut self, run: &dyn SimulatedRun) {
        if self.shards.is_empty() {
            self.shards = shards(run).into_iter().map(|shard| (shard, None, None)).collect();
        }
        let (trace, end) = (run.trace(), run.trace().records().len());
        for index in trace.select(self.records_read..end, &[RecordKind::Role, RecordKind::Crash], &[]) {
            self.apply(run, &trace.records()[index], trace.event_of(index));
        }
        self.records_read = end;
    }

    fn apply(&mut self, run: &dyn SimulatedRun, record: &Record, event: u32) {
        let (node, was_leading) = (record.node, self.leading.contains(record.node));
        let Some((_, latest, standing)) = self.shards.iter_mut().find(|(shard, ..)| shard.contains(node))
        else {
            return;
        };
        // The ballots of one round differ only in their proposers, and belong to one election.
        let has_ballots = run.spec().epoch.kind == ArgKind::Ballot;
        let round = |epoch| if has_ballots { Ballot::from_bits(epoch).round() } else { epoch };
        if let RecordDetail::Role { role, epoch, .. } = record.detail()
            && epoch > latest.map_or(0, |tenure| tenure.epoch)
            && Some(round(epoch)) > *standing
            && run.spec().roles.get(usize::from(role)).is_some_and(|role| role.rank == 1)
        {
            if let Some(failed) = standing.replace(round(epoch)) {
                self.counted.push(event);
                self.overtaken = Some(failed);
            }
            latest.iter_mut().for_each(|tenure| _ = tenure.challenged.get_or_insert(event));
        }
        let is_stable =
            |role| run.spec().roles.get(usize::from(role)).is_some_and(|own| own.is_stable_leader());
        let epoch = if let RecordDetail::Role { role, epoch, leads: true } = record.detail()
            && is_stable(role)
        {
            epoch
        } else {
            self.leading.remove(node);
            latest
                .iter_mut()
                .filter(|own| own.leader == node)
                .for_each(|own| _ = own.until.get_or_insert(event));
            return;
        };
        self.leading.insert(node);
        let previous = *latest;
        if previous.is_none_or(|old| old.epoch < epoch || old.until.is_some()) {
            *latest = Some(Tenure { leader: node, epoch, from: event, until: None, challenged: None });
        }
        let resumes = previous.is_some_and(|old| (old.leader, old.epoch) == (node, epoch));
        if was_leading || resumes || run.trace().link(event).is_none() {
            return;
        }
        standing.take_if(|own| *own <= round(epoch));
        self.counted.extend((self.overtaken.take() != Some(round(epoch))).then_some(event));
        let deposed = previous.filter(|old| old.epoch < epoch);
        let is_needless = deposed.is_some_and(|old| old.ends_needlessly(run, node, event));
        let expiry = deposed.and_then(|old| old.first_expiry(run, &old.path_to(run, event)));
        let needless = self.all.last().map_or(0, |last| last.needless) + u32::from(is_needless);
        self.all.push(Election { winner: node, event, needless, expiry });
    }
}

impl Tenure {
    /// Returns whether the election that `winner` wins in `event` is needless.
    fn ends_needlessly(self, run: &dyn SimulatedRun, winner: NodeId, event: u32) -> bool {
        let end = self.until.unwrap_or(event);
        let is_byzantine = run.rule().liars().contains(self.leader)
            || run.plan().lies.iter().any(|lie| lie.teller() == self.leader);
        // The first challenger may have lost, and then need not be among the causes of the win.
        let [won, challenged] =
            [event, self.challenged.unwrap_or(event)].map(|own| self.waiting_since(run, own));
        !is_byzantine
            && run.trace().event(end).iter().all(|record| record.kind != RecordKind::Crash)
            && won
                .min(challenged)
                .is_some_and(|since| Connectivity::could_keep_leading(run, self.leader, winner, since, end))
    }

    /// Returns the causes of an event, latest first, back to the last thing that the leader did in office.
    fn path_to(self, run: &dyn SimulatedRun, event: u32) -> Vec<Link> {
        let end = self.until.unwrap_or(u32::MAX).min(event);
        // A timeout from just before the leader was elected can still depose it.
        let mut has_timer = false;
        let is_later = |link: &Link| {
            let is_recent = link.event > self.from || !has_timer;
            has_timer |= matches!(link.input, InputKind::Timer(_));
            is_recent && (link.node != self.leader || link.event >= end)
        };
        run.trace().links(event).take_while(is_later).collect()
    }

    /// Returns when the wait that led to an event began, or `None` if no timeout led to it.
    fn waiting_since(self, run: &dyn SimulatedRun, event: u32) -> Option<Time> {
        let (trace, path) = (run.trace(), self.path_to(run, event));
        self.first_expiry(run, &path).map(|expiry| expiry.waiting_since).or_else(|| {
            let root = path.last().map_or(event, |link| link.cause);
            let is_manual =
                trace.event(root).iter().any(|own| own.kind == RecordKind::Hand && own.node != self.leader);
            // A lease also ends when a node that is not on the path asks for it.
            let deadlines = || run.spec().timers.iter().flat_map(|timer| timer.polls);
            let records = &trace.records()[trace.records_until(root)..trace.records_until(event)];
            let has_lapsed =
                records.iter().any(|record| deadlines().any(|own| self.misses(run, own, record)));
            trace.time_of(root).filter(|_| is_manual || has_lapsed)
        })
    }

    /// Returns whether a record says that the leader has missed a deadline.
    fn misses(self, run: &dyn SimulatedRun, deadline: &PolledDeadline, record: &Record) -> bool {
        record.rule().is_some_and(|fact| {
            let rule = &run.spec().rules[usize::from(fact.code)];
            let mut args = rule.args.iter().map(|(_, kind)| *kind).zip(fact.args);
            deadline.rules.contains(&rule.name)
                && args.any(|arg| arg == (ArgKind::Node, self.leader.0.into()))
        })
    }

    /// Returns the timeout with which a path begins. A timer that polls is on the path long before its deadline passes.
    fn first_expiry(self, run: &dyn SimulatedRun, path: &[Link]) -> Option<Expiry> {
        let mut timers = path.iter().filter(|link| matches!(link.input, InputKind::Timer(_)));
        let polled = timers.clone().find_map(|link| self.expiry(run, link, true));
        polled.or_else(|| self.expiry(run, timers.next_back()?, false))
    }

    /// Describes a timer that finds that the leader has missed a deadline, or else one that is a timeout itself.
    fn expiry(self, run: &dyn SimulatedRun, link: &Link, is_polled: bool) -> Option<Expiry> {
        let &Link { event, cause, input: InputKind::Timer(timer), node, .. } = link else { return None };
        let (trace, spec) = (run.trace(), run.spec().timers.get(usize::from(timer))?);
        let deadline = spec.polls.first().copied();
        let is_timeout = match &deadline {
            Some(deadline) => trace.event(event).iter().any(|record| self.misses(run, deadline, record)),
            None => spec.shown && !is_polled,
        };
        let records = is_timeout.then(|| trace.records_until(self.from)..trace.records_until(event))?;
        let heard = trace.last(records, &RecordFilter::of(&[RecordKind::Arrive]), &mut |_, record| {
            record.node == node && record.peer == self.leader && node != self.leader
        });
        let heard = heard.map(|index| trace.event_of(index));
        let start = if deadline.is_some() { heard? } else { cause };
        let (waiting_since, silent_leader) =
            (trace.time_of(start)?, (heard == Some(start)).then_some(self.leader));
        Some(Expiry {
            node,
            timer,
            deadline,
            waiting_since,
            wait: trace.time_of(event)? - waiting_since,
            silent_leader,
        })
    }
}
