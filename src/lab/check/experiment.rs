//! The recovery check, which simulates past the end of a run to determine whether the cluster is stuck.
//!
//! A copy of the run goes through the following steps. The cluster is stuck if any step misses the protocol's deadline.
//!
//! 1. Pending requests finish. No new requests are sent meanwhile, because they could break a livelock between
//!    competing proposers.
//! 2. Any fault that is still active is given time to take effect. For example, a primary keeps serving until its
//!    lease expires.
//! 3. Overdue liveness properties are satisfied.
//! 4. One write to each shard succeeds, retried across nodes. If there is nothing to write, as after a single decision,
//!    each client that has requests left makes its next one instead.
//!
//! A client located at a node that cannot reach a quorum is ignored, as long as another client is served.

use super::behind::{asked_in_vain, is_cut_off, served};
use super::reach::{is_up, reaches_quorum};
use super::service::{Check, Recovery, Service, shards, writes_end};
use crate::model::sliced::{Sliced, pause};
use crate::model::{
    Fate, Key, NodeId, NodeSet, Op, Outcome, Path, PropertyKind, PropertyWord, RoleWord, Span, Stuck, Time,
    TreeOp, Value,
};
use crate::sim::{
    Asks, ClientPlan, Cluster, Continuation, FAILURES_MAX, FaultSpec, FaultType, Operation, Plan, Recorder,
};

/// The number of simulation steps per node that the recovery check may use, with the node count clamped to between
/// 5 and 25. The total is never less than the number of events in the run.
const STEPS_PER_NODE: u32 = 40_000;
/// The number of steps to simulate before yielding.
const SLICE: u32 = 1_024;
/// The longest time that a cluster is given to recover, regardless of its timeouts. No run is long enough to show a
/// later recovery.
const DEADLINE_MAX: Span = Span::ms(600_000);
/// The time that a cluster is given to recover if its protocol declares no liveness deadline, as with a script.
const DEADLINE_DEFAULT: Span = Span::ms(3_000);
/// The maximum number of a client's keys that receive a test write.
const KEYS_MAX: u8 = 32;
/// The lowest value used for test writes. It is higher than any value that a client writes.
const FIRST_VALUE: u32 = 1 << 30;

/// Starts the recovery check, or returns its result immediately if no further simulation is needed.
pub(super) fn begin(run: &dyn Cluster) -> Check {
    let (plan, end) = (run.plan(), run.end());
    let known = |service| Check::Done(Recovery { service, first_write: None });
    if plan.timers_by_hand || run.computed() < end {
        return known(Service::Untested);
    }
    let begun = || run.faults().iter().filter(|fault| fault.from <= end);
    let is_faulty = begun().any(|fault| fault.lasts_at(end));
    let calm = begun().map(|fault| fault.from).fold(plan.calm_from(end), Time::max);
    let is_undisturbed = !is_faulty && plan.rule.liars().is_empty() && run.overdue().is_empty();
    let is_healthy = move |operations: &[Operation]| {
        is_undisturbed
            && operations.last().is_some_and(|last| last.called >= calm && served(last).is_some())
            && operations.iter().all(|one| one.returned.is_some())
    };
    if is_healthy(run.history().operations()) {
        return known(Service::Serving);
    }
    let repaired = begun().filter_map(repair_time).fold(end, Time::max);
    let outside = NodeId::all(plan.rule.nodes()).filter(|node| !reaches_quorum(run, *node, repaired)).count();
    let has_quorum = outside < plan.rule.nodes();
    let Some(mut experiment) = Experiment::new(run, repaired, if has_quorum { outside } else { 0 }) else {
        return known(Service::Untested);
    };
    // A deadline allows for several consecutive timeouts, and a fault's effect is visible after the first one.
    let grace = run.write_paths().iter().map(|change| change.path.grace_period).max().unwrap_or_default();
    let settled = if is_faulty { calm + Span(run.patience().0 / 4) + grace } else { end };
    // A script without clients has no requests to test and no liveness property to wait for, and it might not use
    // quorums.
    if run.patience() == Span(0) && !experiment.takes_writes && writes_end(run).is_none() {
        return known(match has_quorum {
            true => Service::Untested,
            false if NodeId::all(plan.rule.nodes()).any(|node| is_up(run, node, repaired)) => {
                Service::Undecided
            }
            false => Service::Stuck,
        });
    }
    let attempt = async move |experiment: &mut Experiment| {
        if !experiment.finish_requests(|experiment, one| !experiment.is_excused(one)).await {
            return false;
        }
        // A very long wait for a fault's effects must not become extra time for the recovery.
        let (now, is_far) = (experiment.now, settled > experiment.now + Span(DEADLINE_MAX.0 / 10));
        is_healthy(experiment.operations())
            || (!is_far || experiment.serves_from(now).await) && experiment.serves_from(settled).await
    };
    Check::Running(Sliced::new(async move {
        // Only wait for faults that end after the run if the cluster cannot recover while they are active.
        let is_serving = attempt(&mut experiment).await
            || repaired > end && {
                experiment.advance(repaired).await;
                let left = (repaired + DEADLINE_MAX).0.saturating_sub(experiment.now.0);
                experiment.deadline = experiment.deadline.min(Span(left));
                attempt(&mut experiment).await
            };
        let service = match is_serving {
            true => Service::Serving,
            false if experiment.steps_left == 0 && has_quorum => Service::Undecided,
            false => Service::Stuck,
        };
        let writes = experiment.operations().iter().filter(|one| one.command.op.value().is_some());
        let first_write = writes.filter_map(served).filter(|at| *at > end).min().map(|at| at - end);
        Recovery { service, first_write }
    }))
}

/// Returns the time by which a fault has ended and the messages that it delayed have arrived, or `None` if the
/// fault is permanent.
fn repair_time(fault: &FaultSpec) -> Option<Time> {
    let FaultType::Slow { extra, .. } = &fault.kind else { return fault.until };
    Some(fault.until? + extra.seldom_exceeded(true))
}

/// Returns whether a missed deadline is enough to consider the cluster stuck. Deadlines about lagging nodes are
/// not, and deadlines about clients are verified with test requests instead.
fn blocks(missed: &Stuck) -> bool {
    missed.witness.lagging().is_empty() && !missed.witness.is_about_clients()
}

/// The state of a recovery check. It outlives the call that starts it, so it owns copies of the data that it needs
/// from the run.
struct Experiment {
    plan: Plan,
    copy: Box<dyn Continuation>,
    recorder: Recorder,
    now: Time,
    deadline: Span,
    steps_left: u32,
    /// Whether the cluster is expected to take further writes.
    takes_writes: bool,
    /// The nodes whose local clients are not expected to be served.
    cut_off: NodeSet,
    /// Whether a request was served after the last fault had begun.
    has_served: bool,
    asks: Asks,
    shards: u8,
    has_leader: bool,
    may_vote_no: bool,
}

impl Experiment {
    /// Creates the simulation, or returns `None` if the run cannot be continued. `outside` is the number of nodes
    /// that a client may try unsuccessfully before it finds one with a quorum.
    fn new(run: &dyn Cluster, repaired: Time, outside: usize) -> Option<Self> {
        let (plan, copy) = (run.plan(), run.continuation()?);
        let has_clients = !plan.clients.is_empty() || !run.history().operations().is_empty();
        let takes_writes = writes_end(run).is_none()
            && (has_clients
                || run.standings().iter().any(|one| one.of_clients && one.kind == PropertyKind::Eventually));
        // If clients are being served, an overdue property only concerns lagging nodes.
        let is_overdue = |goal: &PropertyWord| {
            run.overdue().iter().any(|missed| missed.property == goal && blocks(missed))
        };
        let is_awaited =
            |goal: &PropertyWord| !takes_writes || is_overdue(goal) && asked_in_vain(run).is_none();
        let mut recorder = Recorder::default();
        recorder.history = run.history().clone();
        recorder.observer = run.take_goals(&is_awaited, repaired);
        let own = if run.patience() == Span(0) { DEADLINE_DEFAULT } else { run.patience() };
        // A request may have to try every node. The verdict is about the cluster, so allow enough time for that
        // worst case.
        let usual = ClientPlan::default().retry.0;
        let retry = plan.clients.iter().map(|client| client.retry.0).fold(usual, u64::max);
        let in_vain = if outside > 0 { outside as u64 + u64::from(FAILURES_MAX) + 1 } else { 0 };
        let search = (usual * run.rule().nodes().min(8) as u64).max(retry * in_vain);
        let deadline = Span(own.0 + plan.asking(false).0 + search).min(DEADLINE_MAX);
        // Use a smaller budget if the deadline is more than 1,000 times as long as the run.
        let share = if deadline.0 / 1_000 > run.end().0 { 20 } else { 1 };
        let steps = STEPS_PER_NODE * run.rule().nodes().clamp(5, 25) as u32 / share;
        let cut_off = NodeId::all(run.rule().nodes()).filter(|node| {
            let is_home = |client: &ClientPlan| client.stands() == Some(*node);
            let is_asked = |one: &Operation| one.node == *node && one.returned.is_none();
            (plan.clients.iter().any(is_home) || run.history().operations().iter().any(is_asked))
                && is_cut_off(run, *node, repaired)
        });
        let (calm, operations) = (plan.calm_from(run.end()), run.history().operations());
        Some(Self {
            plan: plan.clone(),
            copy,
            recorder,
            now: run.end(),
            deadline,
            steps_left: steps.max(run.trace().events()),
            takes_writes,
            cut_off: cut_off.collect(),
            has_served: operations.iter().any(|one| one.called >= calm && served(one).is_some()),
            asks: run.asks(),
            shards: shards(run).len() as u8,
            has_leader: run.spec().roles.iter().any(RoleWord::is_office),
            may_vote_no: run.write_paths().iter().any(|change| change.path.may_vote_no),
        })
    }

    fn operations(&self) -> &[Operation] {
        self.recorder.history.operations()
    }

    async fn advance(&mut self, until: Time) {
        self.now = self.now.max(until);
        while self.steps_left > 0 {
            let slice = self.steps_left / SLICE;
            match self.copy.step(until, &mut self.recorder) {
                0 => return,
                cost => self.steps_left = self.steps_left.saturating_sub(cost),
            }
            if self.steps_left / SLICE != slice {
                pause().await;
            }
        }
    }

    /// Simulates until `time`, or until only `reserve` steps are left in the budget.
    async fn wait_for(&mut self, time: Time, reserve: u32) {
        while self.now < time && self.steps_left > reserve {
            self.advance(time.min(self.now + Span::ms(10).max(Span((time - self.now).0 / 256)))).await;
        }
    }

    /// Simulates until `is_done` holds. Returns false if the deadline, measured from `start`, passes first or the
    /// step budget runs out.
    async fn wait(&mut self, start: Time, is_done: impl Fn(&Self) -> bool) -> bool {
        while !is_done(self) {
            if self.now - start >= self.deadline || self.steps_left == 0 {
                return false;
            }
            // Poll less often as the wait gets longer.
            let interval = ((self.now - start).0 / 8).min(self.deadline.0 / 64).max(1_000);
            self.advance(self.now + Span(interval)).await;
        }
        true
    }

    /// Returns whether a request may go unanswered because it was made at a node that is cut off. A manual request
    /// is only exempt if other requests were served.
    fn is_excused(&self, one: &Operation) -> bool {
        match self.plan.clients.get(usize::from(one.command.request.client.0)) {
            Some(client) => self.is_outside(client),
            None => self.cut_off.contains(one.node) && self.has_served,
        }
    }

    fn is_outside(&self, client: &ClientPlan) -> bool {
        client.stands().is_some_and(|node| self.cut_off.contains(node))
    }

    /// Waits for the pending requests selected by `is_awaited`, and returns whether they finish. Each completion
    /// restarts the deadline, because requests may be served sequentially.
    async fn finish_requests(&mut self, is_awaited: impl Fn(&Self, &Operation) -> bool) -> bool {
        let is_open = |this: &Self, index: &usize| this.operations()[*index].returned.is_none();
        let all = (0..self.operations().len()).filter(|index| is_open(self, index));
        let mut open: Vec<usize> = all.filter(|index| is_awaited(self, &self.operations()[*index])).collect();
        while !open.is_empty() {
            if !self.wait(self.now, |this| !open.iter().all(|index| is_open(this, index))).await {
                return false;
            }
            open.retain(|index| is_open(self, index));
        }
        true
    }

    /// Waits for the liveness properties carried over from the run. Returns false if they show that the cluster is
    /// stuck or the step budget runs out.
    async fn reach_goals(&mut self) -> bool {
        let is_due = |this: &Self| {
            let goals = this.recorder.observer.iter().flat_map(|monitor| monitor.standings());
            goals.filter(|goal| goal.fate == Fate::Open).filter_map(|goal| goal.due).max()
        };
        while let Some(due) = is_due(self).filter(|_| self.steps_left > 0) {
            self.wait(self.now, |this| is_due(this) != Some(due) || this.now > due).await;
            self.recorder.observer.iter_mut().for_each(|monitor| monitor.pass(self.copy.nodes(), self.now));
        }
        let mut missed = self.recorder.observer.iter().flat_map(|monitor| monitor.stuck());
        self.steps_left > 0 && !missed.any(blocks)
    }

    async fn serves_from(&mut self, settled: Time) -> bool {
        // In a large cluster, this wait could use up all steps.
        self.wait_for(settled, self.steps_left / 2).await;
        if !self.reach_goals().await {
            return false;
        }
        let clients = self.plan.clients.clone();
        let (mut outside, mut inside): (Vec<_>, Vec<_>) =
            clients.iter().zip(0..).partition(|(client, _)| self.is_outside(client));
        outside.retain(|(client, id)| {
            let own = self.operations().iter().filter(|one| one.command.request.client.0 == *id);
            client.limit.is_none_or(|limit| own.filter(|one| one.returned.is_some()).count() < limit as usize)
        });
        // Clients with the same location and kinds of requests are equivalent, so testing one is enough.
        inside.dedup_by_key(|(client, _)| {
            (client.stands(), client.asks, client.key, client.keys, client.reads > 0)
        });
        if inside.is_empty() && outside.is_empty() {
            let manual = ClientPlan { limit: Some(0), ..ClientPlan::default() };
            return self.serves((&manual, clients.len() as u16)).await;
        }
        // Every client on the quorum's side must be served. If there are no such clients, it is enough to serve any
        // one client.
        let is_one_enough = inside.is_empty();
        for client in if is_one_enough { outside } else { inside } {
            if self.serves(client).await == is_one_enough {
                return is_one_enough;
            }
        }
        !is_one_enough
    }

    /// Returns whether a client's pending requests finish and its new requests succeed.
    async fn serves(&mut self, (client, id): (&ClientPlan, u16)) -> bool {
        let is_own =
            |this: &Self, one: &Operation| one.command.request.client.0 == id && this.is_outside(client);
        if !self.finish_requests(is_own).await {
            return false;
        }
        if !self.takes_writes {
            return self.succeeds(id, &|_| None).await;
        }
        let (asks, shards) = (self.asks, self.shards);
        let write = |key: Key, value: Value| match asks {
            Asks::Locks => Op::Acquire { key },
            Asks::Tree => Op::Tree(TreeOp::Put(Path::ROOT.child(0).unwrap_or_default(), value)),
            Asks::Registers | Asks::Versions | Asks::Pairs if client.asks == Asks::Pairs => {
                Op::Pair { a: key, b: Key(key.0.wrapping_add(1)), value }
            }
            Asks::Registers | Asks::Versions | Asks::Pairs => Op::Write { key, value },
        };
        // Without a leader, each key may have replicas of its own.
        let count = if self.has_leader { shards } else { shards.max(client.keys.min(KEYS_MAX)) };
        for key in (0..count).map(|offset| Key(client.key.0.wrapping_add(offset))) {
            if !self.succeeds(id, &|value| Some(write(key, value))).await {
                return false;
            }
        }
        let reads = client.reads > 0 && asks == Asks::Registers;
        !reads || self.succeeds(id, &|_| Some(Op::Read { key: client.key })).await
    }

    /// Repeats a request at one node after another, and returns whether any attempt succeeds within the deadline.
    async fn succeeds(&mut self, client: u16, op: &dyn Fn(Value) -> Option<Op>) -> bool {
        let (start, first, nodes) = (self.now, self.operations().len(), self.copy.nodes().count());
        let may_refuse = !self.takes_writes || self.may_vote_no;
        let is_served = |this: &Self| {
            let is_vote =
                |one: &Operation| may_refuse && matches!(one.returned, Some((.., Outcome::Refused)));
            this.operations()[first..].iter().any(|one| served(one).is_some() || is_vote(one))
        };
        let answer = |this: &Self| this.operations().last().and_then(|last| last.returned);
        // A manual request has no client to choose its target, so send it to the leader.
        let leaders = self.copy.nodes().up().iter().map(|node| (node, self.copy.nodes().inspect(node)));
        let leader = leaders.max_by_key(|(_, seen)| (seen.leads, seen.epoch)).map(|(node, _)| node);
        let mut node = leader.filter(|_| usize::from(client) == self.plan.clients.len());
        loop {
            let value = Value(FIRST_VALUE + self.operations().len() as u32);
            self.copy.request(client, op(value), node, self.now, &mut self.recorder);
            if self.operations().len() == first {
                return true;
            }
            if !self.wait(start, |this| is_served(this) || answer(this).is_some()).await || is_served(self) {
                return is_served(self);
            }
            let refusal = answer(self).filter(|(.., outcome)| *outcome == Outcome::Refused);
            node = refusal.map(|(_, node, _)| NodeId::at((node.index() + 1) % nodes));
        }
    }
}
