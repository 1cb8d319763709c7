//! The recovery check, which simulates past the end of a run to determine whether the cluster is stuck.
//!
//! A copy of the run goes through the following steps. The cluster is stuck if any step misses the protocol's deadline.
//!
//! 1. Pending requests finish. No new requests are sent meanwhile, because they could break a livelock between
//!    competing proposers.
//! 2. Any fault that is still active is given time to take effect, unless all faults end sooner. For example, a primary
//!    keeps serving until its lease expires.
//! 3. Overdue liveness properties are satisfied.
//! 4. One write to each shard succeeds, retried across nodes. If there is nothing to write, as after a single decision,
//!    each client that has requests left makes its next one instead.
//!
//! A client located at a node that cannot reach a quorum is ignored, as long as another client is served.

use super::lagging::{is_cut_off, nodes_with_stranded_clients, succeeded_at};
use super::reach::{is_up, reaches_quorum};
use super::service::{RecoveryCheckResult, RecoveryCheckState, ServiceStatus, shards, writes_end_time};
use crate::model::sliced::{SlicedComputation, pause};
use crate::model::{
    Key, MissedDeadline, NodeId, NodeSet, Op, Outcome, Path, PropertyKind, PropertySpec, PropertyStatus,
    RoleSpec, Span, Time, TreeOp, Value,
};
use crate::sim::{
    ClientPlan, FAILURES_MAX, Fault, FaultKind, Operation, Plan, Recorder, RunContinuation, SimulatedRun,
    WorkloadKind,
};

/// The number of simulation steps per node that the recovery check may use, with the node count clamped to between
/// 5 and 25. The total is never less than the number of events in the run.
const STEPS_PER_NODE: u32 = 40_000;
/// The number of steps to simulate before yielding.
const STEPS_PER_SLICE: u32 = 1_024;
/// The longest time that a cluster is given to recover, regardless of its timeouts. No run is long enough to show a
/// later recovery.
const RECOVERY_DEADLINE_MAX: Span = Span::ms(600_000);
/// The time that a cluster is given to recover if its protocol declares no liveness deadline, as with a script.
const DEFAULT_RECOVERY_DEADLINE: Span = Span::ms(3_000);
/// The maximum number of a client's keys that receive a test write.
const TEST_KEYS_MAX: u8 = 32;
/// The lowest value used for test writes. It is higher than any value that a client writes.
const FIRST_TEST_VALUE: u32 = 1 << 30;

/// Starts the recovery check, or returns its result immediately if no further simulation is needed.
pub(super) fn start_recovery_check(run: &dyn SimulatedRun) -> RecoveryCheckState {
    let (plan, end) = (run.plan(), run.end());
    let known = |status| RecoveryCheckState::Done(RecoveryCheckResult { status, first_write_delay: None });
    if plan.timers_by_hand || run.computed() < end {
        return known(ServiceStatus::Untested);
    }
    let begun = || run.faults().iter().filter(|fault| fault.from <= end);
    let is_faulty = begun().any(|fault| fault.lasts_at(end));
    let recovery_start = begun().map(|fault| fault.from).fold(plan.calm_from(end), Time::max);
    let is_undisturbed = !is_faulty && plan.rule.liars().is_empty() && run.overdue().is_empty();
    let is_healthy = move |operations: &[Operation]| {
        is_undisturbed
            && operations
                .last()
                .is_some_and(|last| last.called >= recovery_start && succeeded_at(last).is_some())
            && operations.iter().all(|one| one.returned.is_some())
    };
    if is_healthy(run.history().operations()) {
        return known(ServiceStatus::Serving);
    }
    let repaired = begun().filter_map(repair_time).fold(end, Time::max);
    let outside = NodeId::all(plan.rule.nodes()).filter(|node| !reaches_quorum(run, *node, repaired)).count();
    let has_quorum = outside < plan.rule.nodes();
    let Some(mut simulation) = RecoverySimulation::new(run, repaired, if has_quorum { outside } else { 0 })
    else {
        return known(ServiceStatus::Untested);
    };
    // A deadline allows for several consecutive timeouts, and a fault's effect is visible after the first one.
    let grace = run.write_paths().iter().map(|change| change.path.grace_period).max().unwrap_or_default();
    let effective = if is_faulty { recovery_start + Span(run.patience().0 / 4) + grace } else { end };
    // Once all faults have ended, the cluster is tested at once, as it is after a fault that ends within the run.
    let has_permanent_fault = begun().any(|fault| fault.until.is_none());
    let settled = if has_permanent_fault { effective } else { effective.min(repaired) };
    // A script without clients has no requests to test and no liveness property to wait for, and it might not use
    // quorums.
    if run.patience() == Span(0) && !simulation.accepts_writes && writes_end_time(run).is_none() {
        return known(match has_quorum {
            true => ServiceStatus::Untested,
            false if NodeId::all(plan.rule.nodes()).any(|node| is_up(run, node, repaired)) => {
                ServiceStatus::Undecided
            }
            false => ServiceStatus::Stuck,
        });
    }
    let attempt = async move |simulation: &mut RecoverySimulation| {
        if !simulation.finish_requests(|simulation, one| !simulation.may_go_unanswered(one)).await {
            return false;
        }
        // A very long wait for a fault's effects must not become extra time for the recovery.
        let (now, is_far) = (simulation.now, settled > simulation.now + Span(RECOVERY_DEADLINE_MAX.0 / 10));
        is_healthy(simulation.operations())
            || (!is_far || simulation.serves_clients_after(now).await)
                && simulation.serves_clients_after(settled).await
    };
    RecoveryCheckState::Running(SlicedComputation::new(async move {
        // Only wait for faults that end after the run if the cluster cannot recover while they are active.
        let is_serving = attempt(&mut simulation).await
            || repaired > end && {
                simulation.advance(repaired).await;
                let left = (repaired + RECOVERY_DEADLINE_MAX).0.saturating_sub(simulation.now.0);
                simulation.deadline = simulation.deadline.min(Span(left));
                attempt(&mut simulation).await
            };
        let status = match is_serving {
            true => ServiceStatus::Serving,
            false if simulation.steps_left == 0 && has_quorum => ServiceStatus::Undecided,
            false => ServiceStatus::Stuck,
        };
        let writes = simulation.operations().iter().filter(|one| one.command.op.value().is_some());
        let first_write_delay =
            writes.filter_map(succeeded_at).filter(|at| *at > end).min().map(|at| at - end);
        RecoveryCheckResult { status, first_write_delay }
    }))
}

/// Returns the time by which a fault has ended and the messages that it delayed have arrived, or `None` if the
/// fault is permanent.
fn repair_time(fault: &Fault) -> Option<Time> {
    let FaultKind::Slow { extra, .. } = &fault.kind else { return fault.until };
    Some(fault.until? + extra.seldom_exceeded(true))
}

/// Returns whether a missed deadline is enough to consider the cluster stuck. Deadlines about lagging nodes are
/// not, and deadlines about clients are verified with test requests instead.
fn implies_stuck(missed: &MissedDeadline) -> bool {
    missed.witness.lagging_nodes().is_empty() && !missed.witness.is_about_clients()
}

/// The state of a recovery check. It outlives the call that starts it, so it owns copies of the data that it needs
/// from the run.
struct RecoverySimulation {
    plan: Plan,
    continuation: Box<dyn RunContinuation>,
    recorder: Recorder,
    now: Time,
    deadline: Span,
    steps_left: u32,
    /// Whether the cluster is expected to take further writes.
    accepts_writes: bool,
    /// The nodes whose local clients are not expected to be served.
    cut_off_nodes: NodeSet,
    /// Whether a request was served after the last fault had begun.
    has_served_since_fault: bool,
    request_kind: WorkloadKind,
    shard_count: u8,
    is_leader_based: bool,
    may_vote_no: bool,
}

impl RecoverySimulation {
    /// Creates the simulation, or returns `None` if the run cannot be continued. `outside` is the number of nodes
    /// that a client may try unsuccessfully before it finds one with a quorum.
    fn new(run: &dyn SimulatedRun, repaired: Time, outside: usize) -> Option<Self> {
        let (plan, continuation) = (run.plan(), run.continuation()?);
        let has_clients = !plan.clients.is_empty() || !run.history().operations().is_empty();
        let accepts_writes = writes_end_time(run).is_none()
            && (has_clients
                || run.standings().iter().any(|one| one.of_clients && one.kind == PropertyKind::Eventually));
        // If clients are being served, an overdue property only concerns lagging nodes.
        let is_overdue = |goal: &PropertySpec| {
            run.overdue().iter().any(|missed| missed.property == goal && implies_stuck(missed))
        };
        let is_awaited = |goal: &PropertySpec| {
            !accepts_writes || is_overdue(goal) && nodes_with_stranded_clients(run).is_none()
        };
        let mut recorder = Recorder::default();
        recorder.history = run.history().clone();
        recorder.observer = run.take_goals(&is_awaited, repaired);
        let own = if run.patience() == Span(0) { DEFAULT_RECOVERY_DEADLINE } else { run.patience() };
        // A request may have to try every node. The verdict is about the cluster, so allow enough time for that
        // worst case.
        let usual = ClientPlan::default().retry.0;
        let retry = plan.clients.iter().map(|client| client.retry.0).fold(usual, u64::max);
        let failed_attempts = if outside > 0 { outside as u64 + u64::from(FAILURES_MAX) + 1 } else { 0 };
        let search = (usual * run.rule().nodes().min(8) as u64).max(retry * failed_attempts);
        let deadline = Span(own.0 + plan.client_failover_time(false).0 + search).min(RECOVERY_DEADLINE_MAX);
        // Use a smaller budget if the deadline is more than 1,000 times as long as the run.
        let share = if deadline.0 / 1_000 > run.end().0 { 20 } else { 1 };
        let steps = STEPS_PER_NODE * run.rule().nodes().clamp(5, 25) as u32 / share;
        let cut_off = NodeId::all(run.rule().nodes()).filter(|node| {
            let is_home = |client: &ClientPlan| client.colocated_node() == Some(*node);
            let is_asked = |one: &Operation| one.node == *node && one.returned.is_none();
            (plan.clients.iter().any(is_home) || run.history().operations().iter().any(is_asked))
                && is_cut_off(run, *node, repaired)
        });
        let (recovery_start, operations) = (plan.calm_from(run.end()), run.history().operations());
        Some(Self {
            plan: plan.clone(),
            continuation,
            recorder,
            now: run.end(),
            deadline,
            steps_left: steps.max(run.trace().events()),
            accepts_writes,
            cut_off_nodes: cut_off.collect(),
            has_served_since_fault: operations
                .iter()
                .any(|one| one.called >= recovery_start && succeeded_at(one).is_some()),
            request_kind: run.asks(),
            shard_count: shards(run).len() as u8,
            is_leader_based: run.spec().roles.iter().any(RoleSpec::is_stable_leader),
            may_vote_no: run.write_paths().iter().any(|change| change.path.may_vote_no),
        })
    }

    fn operations(&self) -> &[Operation] {
        self.recorder.history.operations()
    }

    async fn advance(&mut self, until: Time) {
        self.now = self.now.max(until);
        while self.steps_left > 0 {
            let slice = self.steps_left / STEPS_PER_SLICE;
            match self.continuation.step(until, &mut self.recorder) {
                0 => return,
                cost => self.steps_left = self.steps_left.saturating_sub(cost),
            }
            if self.steps_left / STEPS_PER_SLICE != slice {
                pause().await;
            }
        }
    }

    /// Simulates until `time`, or until only `reserve` steps are left in the budget.
    async fn advance_with_reserve(&mut self, time: Time, reserve: u32) {
        while self.now < time && self.steps_left > reserve {
            self.advance(time.min(self.now + Span::ms(10).max(Span((time - self.now).0 / 256)))).await;
        }
    }

    /// Simulates until `is_done` holds. Returns false if the deadline, measured from `start`, passes first or the
    /// step budget runs out.
    async fn wait_until(&mut self, start: Time, is_done: impl Fn(&Self) -> bool) -> bool {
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
    fn may_go_unanswered(&self, one: &Operation) -> bool {
        match self.plan.clients.get(usize::from(one.command.request.client.0)) {
            Some(client) => self.is_client_cut_off(client),
            None => self.cut_off_nodes.contains(one.node) && self.has_served_since_fault,
        }
    }

    fn is_client_cut_off(&self, client: &ClientPlan) -> bool {
        client.colocated_node().is_some_and(|node| self.cut_off_nodes.contains(node))
    }

    /// Waits for the pending requests selected by `is_awaited`, and returns whether they finish. Each completion
    /// restarts the deadline, because requests may be served sequentially.
    async fn finish_requests(&mut self, is_awaited: impl Fn(&Self, &Operation) -> bool) -> bool {
        let is_open = |this: &Self, index: &usize| this.operations()[*index].returned.is_none();
        let all = (0..self.operations().len()).filter(|index| is_open(self, index));
        let mut open: Vec<usize> = all.filter(|index| is_awaited(self, &self.operations()[*index])).collect();
        while !open.is_empty() {
            if !self.wait_until(self.now, |this| !open.iter().all(|index| is_open(this, index))).await {
                return false;
            }
            open.retain(|index| is_open(self, index));
        }
        true
    }

    /// Waits for the liveness properties carried over from the run. Returns false if they show that the cluster is
    /// stuck or the step budget runs out.
    async fn await_liveness(&mut self) -> bool {
        let is_due = |this: &Self| {
            let goals = this.recorder.observer.iter().flat_map(|monitor| monitor.standings());
            goals.filter(|goal| goal.fate == PropertyStatus::Open).filter_map(|goal| goal.due).max()
        };
        while let Some(due) = is_due(self).filter(|_| self.steps_left > 0) {
            self.wait_until(self.now, |this| is_due(this) != Some(due) || this.now > due).await;
            self.recorder
                .observer
                .iter_mut()
                .for_each(|monitor| monitor.pass(self.continuation.nodes(), self.now));
        }
        let mut missed = self.recorder.observer.iter().flat_map(|monitor| monitor.stuck());
        self.steps_left > 0 && !missed.any(implies_stuck)
    }

    async fn serves_clients_after(&mut self, settled: Time) -> bool {
        // In a large cluster, this wait could use up all steps.
        self.advance_with_reserve(settled, self.steps_left / 2).await;
        if !self.await_liveness().await {
            return false;
        }
        let clients = self.plan.clients.clone();
        let (mut outside, mut inside): (Vec<_>, Vec<_>) =
            clients.iter().zip(0..).partition(|(client, _)| self.is_client_cut_off(client));
        outside.retain(|(client, id)| {
            let own = self.operations().iter().filter(|one| one.command.request.client.0 == *id);
            client.limit.is_none_or(|limit| own.filter(|one| one.returned.is_some()).count() < limit as usize)
        });
        // Clients with the same location and kinds of requests are equivalent, so testing one is enough.
        inside.dedup_by_key(|(client, _)| {
            (client.colocated_node(), client.asks, client.key, client.keys, client.reads > 0)
        });
        if inside.is_empty() && outside.is_empty() {
            let manual = ClientPlan { limit: Some(0), ..ClientPlan::default() };
            return self.serves_client((&manual, clients.len() as u16)).await;
        }
        // Every client on the quorum's side must be served. If there are no such clients, it is enough to serve any
        // one client.
        let is_one_enough = inside.is_empty();
        for client in if is_one_enough { outside } else { inside } {
            if self.serves_client(client).await == is_one_enough {
                return is_one_enough;
            }
        }
        !is_one_enough
    }

    /// Returns whether a client's pending requests finish and its new requests succeed.
    async fn serves_client(&mut self, (client, id): (&ClientPlan, u16)) -> bool {
        let is_own = |this: &Self, one: &Operation| {
            one.command.request.client.0 == id && this.is_client_cut_off(client)
        };
        if !self.finish_requests(is_own).await {
            return false;
        }
        if !self.accepts_writes {
            return self.retry_until_served(id, &|_| None).await;
        }
        let (asks, shards) = (self.request_kind, self.shard_count);
        let write = |key: Key, value: Value| match asks {
            WorkloadKind::Locks => Op::Acquire { key },
            WorkloadKind::Tree => Op::Tree(TreeOp::Put(Path::ROOT.child(0).unwrap_or_default(), value)),
            WorkloadKind::Registers | WorkloadKind::Versions | WorkloadKind::Pairs
                if client.asks == WorkloadKind::Pairs =>
            {
                Op::Pair { a: key, b: Key(key.0.wrapping_add(1)), value }
            }
            WorkloadKind::Registers | WorkloadKind::Versions | WorkloadKind::Pairs => {
                Op::Write { key, value }
            }
        };
        // Without a leader, each key may have replicas of its own.
        let count = if self.is_leader_based { shards } else { shards.max(client.keys.min(TEST_KEYS_MAX)) };
        for key in (0..count).map(|offset| Key(client.key.0.wrapping_add(offset))) {
            if !self.retry_until_served(id, &|value| Some(write(key, value))).await {
                return false;
            }
        }
        let reads = client.reads > 0 && asks == WorkloadKind::Registers;
        !reads || self.retry_until_served(id, &|_| Some(Op::Read { key: client.key })).await
    }

    /// Repeats a request at one node after another, and returns whether any attempt succeeds within the deadline.
    async fn retry_until_served(&mut self, client: u16, op: &dyn Fn(Value) -> Option<Op>) -> bool {
        let (start, first, nodes) = (self.now, self.operations().len(), self.continuation.nodes().count());
        let may_refuse = !self.accepts_writes || self.may_vote_no;
        let is_served = |this: &Self| {
            let is_vote =
                |one: &Operation| may_refuse && matches!(one.returned, Some((.., Outcome::Refused)));
            this.operations()[first..].iter().any(|one| succeeded_at(one).is_some() || is_vote(one))
        };
        let answer = |this: &Self| this.operations().last().and_then(|last| last.returned);
        // A manual request has no client to choose its target, so send it to the leader.
        let leaders =
            self.continuation.nodes().up().iter().map(|node| (node, self.continuation.nodes().inspect(node)));
        let leader = leaders.max_by_key(|(_, seen)| (seen.leads, seen.epoch)).map(|(node, _)| node);
        let mut node = leader.filter(|_| usize::from(client) == self.plan.clients.len());
        loop {
            let value = Value(FIRST_TEST_VALUE + self.operations().len() as u32);
            self.continuation.request(client, op(value), node, self.now, &mut self.recorder);
            if self.operations().len() == first {
                return true;
            }
            if !self.wait_until(start, |this| is_served(this) || answer(this).is_some()).await
                || is_served(self)
            {
                return is_served(self);
            }
            let refusal = answer(self).filter(|(.., outcome)| *outcome == Outcome::Refused);
            node = refusal.map(|(_, node, _)| NodeId::at((node.index() + 1) % nodes));
        }
    }
}
