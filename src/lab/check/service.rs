//! Decides by experiment whether a cluster is stuck at the end of its run.
//!
//! A copy of the run continues through these steps, and is stuck if one of them misses the protocol's deadline:
//!
//! 1. Open requests finish. Nothing new is sent meanwhile, because a new request could end a duel of proposers.
//! 2. If a fault lasts, its effects unfold. For example, a primary serves until its lease has expired.
//! 3. Overdue goals come true.
//! 4. One write to each shard succeeds, retried across nodes. If there is nothing to write, as after a single decision,
//!    each client that has requests left makes its next one instead.
//!
//! A client at a node that reaches no quorum is left out, as long as another client is served.

use super::behind::{asked_in_vain, is_cut_off, served};
use super::lack::groups;
use super::reach::{is_up, reaches_quorum};
use super::{Point, Sometimes};
use crate::model::late::{Functions, Late};
use crate::model::{
    Fate, Index, Key, NodeId, NodeSet, Op, Outcome, Path, PropertyKind, PropertyWord, RoleWord, Span, Stuck,
    Time, TreeOp, Value,
};
use crate::sim::{Asks, ClientPlan, Cluster, Continuation, Fault, FaultKind, Kind, Operation, Recorder};

/// The most steps of an experiment for each node, counting from 5 to 25 nodes, unless the run itself has more events. It takes place in one
/// piece, also in the page.
const STEPS_PER_NODE: u32 = 40_000;
/// The deadline for a protocol that declares none, such as a script.
const DEADLINE_DEFAULT: Span = Span::ms(3_000);
/// The most keys of one client that are written.
const KEYS_MAX: u8 = 32;
/// The first value that the experiment writes. No client gets that far.
const FIRST_VALUE: u32 = 1 << 30;

/// The state of a cluster at the end of its run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Service {
    /// It serves its clients, or recovers within the protocol's deadline.
    Serving,
    /// It does not.
    Stuck,
    /// The experiment reached its limit of steps, or has nothing to try in a cluster without a quorum.
    Undecided,
    /// The run cannot be continued: it is unfinished or a recording, its timers only run out manually, or there is nothing to try.
    #[default]
    Untested,
}

struct Later(fn(&dyn Cluster) -> Service);

impl Functions for Later {
    const TABLE: &'static Self =
        &Self(|run| run.memo().map_or(Service::Untested, |memo| *memo.get_or(|| test(run))));
}

static LATER: Late<Later> = Late::empty();

impl Service {
    /// Returns the state of a run's cluster. The experiment takes place at most once for each run.
    #[must_use]
    pub fn of(run: &dyn Cluster) -> Self {
        LATER.get().map_or(Self::Untested, |later| later.0(run))
    }

    /// Makes the experiment available in a page that is split into parts.
    pub fn fill() {
        LATER.fill();
    }
}

/// The nodes of each shard, or all nodes if the protocol replicates no shards.
#[must_use]
pub fn shards(run: &dyn Cluster) -> Vec<NodeSet> {
    groups(run.rule().nodes(), &|node| run.inspect(node).group)
}

/// The time from which a run has nothing to write: 0 in averaging, or the first decision of a protocol that decides once.
#[must_use]
pub fn writes_end(run: &dyn Cluster) -> Option<Time> {
    if run.inspect(NodeId(0)).level.is_some() {
        return Some(Time(0));
    }
    run.standings().iter().find(|standing| standing.word == Point::decided(false).word())?;
    let mut decisions = run.trace().of_kind(Kind::Decide).map(|(_, record)| record).peekable();
    let first = decisions.peek()?.at();
    decisions.all(|record| record.decides().is_some_and(|(slot, _)| slot == Index(0))).then_some(first)
}

fn test(run: &dyn Cluster) -> Service {
    let (plan, end) = (run.plan(), run.end());
    if plan.timers_by_hand || run.computed() < end {
        return Service::Untested;
    }
    let begun = || plan.faults.iter().filter(|fault| fault.from <= end);
    let is_faulty = begun().any(|fault| fault.lasts_at(end));
    let calm = begun().map(|fault| fault.from).fold(plan.calm_from(end), Time::max);
    let is_healthy = |operations: &[Operation]| {
        !is_faulty
            && plan.rule.liars().is_empty()
            && run.overdue().is_empty()
            && operations.last().is_some_and(|last| last.called >= calm && served(last).is_some())
            && operations.iter().all(|one| one.returned.is_some())
    };
    if is_healthy(run.history().operations()) {
        return Service::Serving;
    }
    let repaired = begun().filter_map(repair_time).fold(end, Time::max);
    let Some(mut experiment) = Experiment::new(run, repaired) else { return Service::Untested };
    // A deadline has room for several timeouts in a row, and the first of them shows what a fault does.
    let grace = run.write_paths().iter().map(|change| change.path.grace_period).max().unwrap_or_default();
    let settled = if is_faulty { calm + Span(run.patience().0 / 4) + grace } else { end };
    let has_quorum = || NodeId::all(plan.rule.nodes()).any(|node| reaches_quorum(run, node, repaired));
    // A script without clients has no request to try and no goal to wait for, and it need not use quorums.
    if run.patience() == Span(0) && !experiment.takes_writes && writes_end(run).is_none() {
        return match has_quorum() {
            true => Service::Untested,
            false if NodeId::all(plan.rule.nodes()).any(|node| is_up(run, node, repaired)) => {
                Service::Undecided
            }
            false => Service::Stuck,
        };
    }
    let attempt = |experiment: &mut Experiment<'_>| {
        experiment.finish_requests(|experiment, one| !experiment.is_excused(one))
            && (is_healthy(experiment.operations()) || experiment.serves_from(settled))
    };
    // A distant repair is only awaited if the cluster needs it.
    let is_serving = attempt(&mut experiment)
        || repaired > end && {
            experiment.advance(repaired);
            attempt(&mut experiment)
        };
    match is_serving {
        true => Service::Serving,
        false if experiment.steps_left == 0 && has_quorum() => Service::Undecided,
        false => Service::Stuck,
    }
}

/// The time at which a fault has ended, and the messages that it has delayed have arrived; `None` if it is permanent.
fn repair_time(fault: &Fault) -> Option<Time> {
    let FaultKind::Slow { extra, .. } = &fault.kind else { return fault.until };
    Some(fault.until? + extra.seldom_exceeded(true))
}

/// Whether a missed deadline makes a run stuck by itself. Lagging nodes do not, and requests show whether clients are served.
fn blocks(missed: &Stuck) -> bool {
    missed.witness.lagging().is_empty() && !missed.witness.is_about_clients()
}

struct Experiment<'a> {
    run: &'a dyn Cluster,
    copy: Box<dyn Continuation>,
    recorder: Recorder,
    now: Time,
    deadline: Span,
    steps_left: u32,
    /// Whether the cluster is expected to take further writes.
    takes_writes: bool,
    /// The nodes at which a client need not be served.
    cut_off: NodeSet,
}

impl<'a> Experiment<'a> {
    fn new(run: &'a dyn Cluster, repaired: Time) -> Option<Self> {
        let (plan, copy) = (run.plan(), run.continuation()?);
        let has_clients = !plan.clients.is_empty() || !run.history().operations().is_empty();
        let takes_writes = writes_end(run).is_none()
            && (has_clients
                || run.standings().iter().any(|one| one.of_clients && one.kind == PropertyKind::Eventually));
        // While clients are served, an overdue goal is about nodes that are left behind.
        let is_overdue = |goal: &PropertyWord| {
            run.overdue().iter().any(|missed| missed.property == goal && blocks(missed))
        };
        let is_awaited =
            |goal: &PropertyWord| !takes_writes || is_overdue(goal) && asked_in_vain(run).is_none();
        let mut recorder = Recorder::default();
        recorder.history = run.history().clone();
        recorder.observer = run.take_goals(&is_awaited, repaired);
        let own = if run.patience() == Span(0) { DEADLINE_DEFAULT } else { run.patience() };
        // A request may have to try every node.
        let deadline = Span(
            own.0 + plan.asking(false).0 + ClientPlan::default().retry.0 * run.rule().nodes().min(8) as u64,
        );
        // A deadline out of all proportion to the run is not worth the full effort.
        let share = if deadline.0 / 1_000 > run.end().0 { 20 } else { 1 };
        let steps = STEPS_PER_NODE * run.rule().nodes().clamp(5, 25) as u32 / share;
        let cut_off = NodeId::all(run.rule().nodes()).filter(|node| {
            let is_home = |client: &ClientPlan| client.stands() == Some(*node);
            let is_asked = |one: &Operation| one.node == *node && one.returned.is_none();
            (plan.clients.iter().any(is_home) || run.history().operations().iter().any(is_asked))
                && is_cut_off(run, *node, repaired)
        });
        Some(Self {
            run,
            copy,
            recorder,
            now: run.end(),
            deadline,
            steps_left: steps.max(run.trace().events()),
            takes_writes,
            cut_off: cut_off.collect(),
        })
    }

    fn operations(&self) -> &[Operation] {
        self.recorder.history.operations()
    }

    fn advance(&mut self, until: Time) {
        self.now = self.now.max(until);
        while self.steps_left > 0 {
            match self.copy.step(until, &mut self.recorder) {
                0 => return,
                cost => self.steps_left = self.steps_left.saturating_sub(cost),
            }
        }
    }

    /// Continues until a time, or until only a `reserve` of steps is left.
    fn wait_for(&mut self, time: Time, reserve: u32) {
        while self.now < time && self.steps_left > reserve {
            self.advance(time.min(self.now + Span::ms(10).max(Span((time - self.now).0 / 256))));
        }
    }

    /// Continues until `is_done`, and returns false if that takes longer than the deadline from `start`.
    fn wait(&mut self, start: Time, is_done: impl Fn(&Self) -> bool) -> bool {
        while !is_done(self) {
            if self.now - start >= self.deadline || self.steps_left == 0 {
                return false;
            }
            // Checks become rarer as the wait gets longer.
            let pause = ((self.now - start).0 / 8).min(self.deadline.0 / 64).max(1_000);
            self.advance(self.now + Span(pause));
        }
        true
    }

    /// Whether a request is made from a node that is cut off. A manual one is excused only if others were served.
    fn is_excused(&self, one: &Operation) -> bool {
        let plan = self.run.plan();
        match plan.clients.get(usize::from(one.command.request.client.0)) {
            Some(client) => self.is_outside(client),
            None if !self.cut_off.contains(one.node) => false,
            None => {
                let (calm, operations) = (plan.calm_from(self.run.end()), self.run.history().operations());
                operations.iter().any(|other| other.called >= calm && served(other).is_some())
            }
        }
    }

    fn is_outside(&self, client: &ClientPlan) -> bool {
        client.stands().is_some_and(|node| self.cut_off.contains(node))
    }

    /// Waits for some of the open requests. Each that finishes renews the deadline, since they may be served in turn.
    fn finish_requests(&mut self, is_awaited: impl Fn(&Self, &Operation) -> bool) -> bool {
        let is_open = |this: &Self, index: &usize| this.operations()[*index].returned.is_none();
        let all = (0..self.operations().len()).filter(|index| is_open(self, index));
        let mut open: Vec<usize> = all.filter(|index| is_awaited(self, &self.operations()[*index])).collect();
        while !open.is_empty() {
            if !self.wait(self.now, |this| !open.iter().all(|index| is_open(this, index))) {
                return false;
            }
            open.retain(|index| is_open(self, index));
        }
        true
    }

    /// Waits for the goals that the copy has taken over.
    fn reach_goals(&mut self) -> bool {
        let is_due = |this: &Self| {
            let goals = this.recorder.observer.iter().flat_map(|monitor| monitor.standings());
            goals.filter(|goal| goal.fate == Fate::Open).filter_map(|goal| goal.due).max()
        };
        while let Some(due) = is_due(self).filter(|_| self.steps_left > 0) {
            self.wait(self.now, |this| is_due(this) != Some(due) || this.now > due);
            self.recorder.observer.iter_mut().for_each(|monitor| monitor.pass(self.copy.nodes(), self.now));
        }
        let mut missed = self.recorder.observer.iter().flat_map(|monitor| monitor.stuck());
        self.steps_left > 0 && !missed.any(blocks)
    }

    fn serves_from(&mut self, settled: Time) -> bool {
        // In a large cluster, this wait could use up all steps.
        self.wait_for(settled, self.steps_left / 2);
        if !self.reach_goals() {
            return false;
        }
        let plan = self.run.plan();
        let (mut outside, mut inside): (Vec<_>, Vec<_>) =
            plan.clients.iter().zip(0..).partition(|(client, _)| self.is_outside(client));
        outside.retain(|(client, id)| {
            let own = self.operations().iter().filter(|one| one.command.request.client.0 == *id);
            client.limit.is_none_or(|limit| own.filter(|one| one.returned.is_some()).count() < limit as usize)
        });
        // Clients with the same location and kinds of requests stand for each other.
        inside.dedup_by_key(|(client, _)| {
            (client.stands(), client.asks, client.key, client.keys, client.reads > 0)
        });
        let manual = (&ClientPlan { limit: Some(0), ..ClientPlan::default() }, plan.clients.len() as u16);
        match (inside.is_empty(), outside.is_empty()) {
            (false, _) => inside.into_iter().all(|client| self.serves(client)),
            (true, false) => outside.into_iter().any(|client| self.serves(client)),
            (true, true) => self.serves(manual),
        }
    }

    /// Whether a client's open requests finish, and new ones succeed.
    fn serves(&mut self, (client, id): (&ClientPlan, u16)) -> bool {
        let is_own =
            |this: &Self, one: &Operation| one.command.request.client.0 == id && this.is_outside(client);
        if !self.finish_requests(is_own) {
            return false;
        }
        if !self.takes_writes {
            return self.succeeds(id, &|_| None);
        }
        let (asks, shards) = (self.run.asks(), shards(self.run).len() as u8);
        let write = |key: Key, value: Value| match asks {
            Asks::Locks => Op::Acquire { key },
            Asks::Tree => Op::Tree(TreeOp::Put(Path::ROOT.child(0).unwrap_or_default(), value)),
            Asks::Registers | Asks::Versions | Asks::Pairs if client.asks == Asks::Pairs => {
                Op::Pair { a: key, b: Key(key.0.wrapping_add(1)), value }
            }
            Asks::Registers | Asks::Versions | Asks::Pairs => Op::Write { key, value },
        };
        // Without a leader, each key may have replicas of its own.
        let has_leader = self.run.spec().roles.iter().any(RoleWord::is_office);
        let count = if has_leader { shards } else { shards.max(client.keys.min(KEYS_MAX)) };
        let mut keys = (0..count).map(|offset| Key(client.key.0.wrapping_add(offset)));
        let reads = client.reads > 0 && asks == Asks::Registers;
        keys.all(|key| self.succeeds(id, &|value| Some(write(key, value))))
            && (!reads || self.succeeds(id, &|_| Some(Op::Read { key: client.key })))
    }

    /// Repeats a request at one node after another, and returns whether any attempt succeeds within the deadline.
    fn succeeds(&mut self, client: u16, op: &dyn Fn(Value) -> Option<Op>) -> bool {
        let (start, first, nodes) = (self.now, self.operations().len(), self.copy.nodes().count());
        let may_refuse =
            !self.takes_writes || self.run.write_paths().iter().any(|change| change.path.may_vote_no);
        let is_served = |this: &Self| {
            let is_vote =
                |one: &Operation| may_refuse && matches!(one.returned, Some((.., Outcome::Refused)));
            this.operations()[first..].iter().any(|one| served(one).is_some() || is_vote(one))
        };
        let answer = |this: &Self| this.operations().last().and_then(|last| last.returned);
        // A manual request has no node that it would ask next.
        let leaders = self.copy.nodes().up().iter().map(|node| (node, self.copy.nodes().inspect(node)));
        let leader = leaders.max_by_key(|(_, seen)| (seen.leads, seen.epoch)).map(|(node, _)| node);
        let mut node = leader.filter(|_| usize::from(client) == self.run.plan().clients.len());
        loop {
            let value = Value(FIRST_VALUE + self.operations().len() as u32);
            self.copy.request(client, op(value), node, self.now, &mut self.recorder);
            if self.operations().len() == first {
                return true;
            }
            if !self.wait(start, |this| is_served(this) || answer(this).is_some()) || is_served(self) {
                return is_served(self);
            }
            let refusal = answer(self).filter(|(.., outcome)| *outcome == Outcome::Refused);
            node = refusal.map(|(_, node, _)| NodeId::at((node.index() + 1) % nodes));
        }
    }
}
