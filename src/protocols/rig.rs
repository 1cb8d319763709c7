//! A manually driven test cluster with no clock, event queue or randomness. Messages stay in flight until the test
//! delivers, drops or duplicates them, and timers wait until the test fires them.
//!
//! Disk writes complete within the step, unless [`Rig::slow_disks`] makes them wait until the test completes them.
//! Only the disk survives a crash. As in the simulator, a node's messages to itself are delivered immediately. A
//! [`Monitor`] checks every step, and `after_each` can add protocol-specific invariants.

use crate::catalogue;
use crate::check::{Monitor, Property};
use crate::model::{
    ActiveConfiguration, Ballot, Command, Durable, Effects, Fact, Index, Input, Inspection, LocalTime,
    NodeId, NodeSet, Op, Outcome, Protocol, RegisterVersion, RequestId, Settings, Setup, SpanRange,
    StepContext, TimerKind, Topology, Violation,
};
use crate::model::{CausalContext, ClientId, Key, Message, Value};
use crate::quorum::Rule;
use crate::sim::{Nodes, Observer, Plan, Writes};
use std::collections::{BTreeMap, VecDeque};

mod effects;
mod fault_injection;
pub mod invariants;

pub(crate) use fault_injection::FaultInjectionTest;
use fault_injection::FaultInjector;

/// Returns the ID of node `S1`, `S2` and so on, numbered from 1 as in the papers.
pub(crate) fn s(number: u8) -> NodeId {
    NodeId(number - 1)
}

/// Returns an operation that writes `value` to the key `x`.
pub fn write(value: u32) -> Op {
    Op::Write { key: Key(0), value: Value(value) }
}

/// Returns the properties that the catalogue lists for the protocol.
pub(crate) fn properties<P: Protocol>() -> Vec<Box<dyn Property>> {
    (catalogue_entry::<P>().properties)()
}

/// The protocol's entry in the catalogue.
pub(crate) fn catalogue_entry<P: Protocol>() -> &'static catalogue::Entry {
    catalogue::find(P::SPEC.id).expect("registered")
}

/// A message that has been sent and not yet delivered.
pub(crate) struct RigMessage<P: Protocol> {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The message itself.
    pub message: P::Message,
}

struct RigNode<P: Protocol> {
    node: P,
    disk: P::Durable,
    pending_writes: Writes<P>,
    up: bool,
    timers: BTreeMap<u8, (P::Timer, SpanRange)>,
}

/// A test cluster whose messages, timers and crashes are controlled manually.
pub(crate) struct Rig<P: Protocol> {
    config: P::Config,
    settings: Settings,
    initial_weights: Vec<u8>,
    cluster: RigCluster<P>,
    in_flight: VecDeque<RigMessage<P>>,
    requested_commands: Vec<Command>,
    decisions: Vec<(NodeId, Index, Command)>,
    replies: Vec<(NodeId, RequestId, Outcome)>,
    /// The causal context that each client has received for each key.
    client_contexts: BTreeMap<(ClientId, Key), CausalContext>,
    /// The causal context sent with each request, which retries reuse.
    request_contexts: BTreeMap<RequestId, Option<CausalContext>>,
    fired_rule_log: Vec<(NodeId, Fact)>,
    monitor: Monitor,
    invariant_check: Option<fn(&P, &P::Config)>,
    fault_injector: FaultInjector<P>,
    slow_disks: bool,
    event_count: u32,
    last_request_seq: u32,
    effects_buffer: Effects<P>,
}

/// The part of the rig that property checks can inspect.
struct RigCluster<P: Protocol> {
    nodes: Vec<RigNode<P>>,
    rule: Rule,
    /// The quorum rules of the planned configuration changes.
    planned_rules: Vec<Rule>,
}

impl<P: Protocol> Nodes for RigCluster<P> {
    fn count(&self) -> usize {
        self.nodes.len()
    }
    fn inspect(&self, node: NodeId) -> Inspection<'_> {
        self.nodes[node.index()].node.inspect()
    }
    fn accepted(&self, node: NodeId) -> Option<(Ballot, Command)> {
        self.nodes[node.index()].disk.accepted()
    }
    fn held(&self, node: NodeId) -> Option<RegisterVersion> {
        self.nodes[node.index()].disk.held()
    }
    fn up(&self) -> NodeSet {
        NodeId::all(self.nodes.len()).filter(|node| self.nodes[node.index()].up).collect()
    }
    fn rule(&self) -> &Rule {
        &self.rule
    }
    fn rule_of(&self, node: NodeId) -> Rule {
        let at = |index: u8| {
            index.checked_sub(1).map_or(&self.rule, |index| &self.planned_rules[usize::from(index)])
        };
        let ActiveConfiguration { now, next } = self.nodes[node.index()].node.in_force();
        next.map_or_else(|| at(now).clone(), |next| Rule::joint(at(now), at(next)))
    }
    fn rules(&self) -> Vec<Rule> {
        [&self.rule].into_iter().chain(&self.planned_rules).cloned().collect()
    }
}

impl<P: Protocol> Rig<P> {
    /// Starts a cluster with equal weights, majority quorums and default settings.
    pub(crate) fn majority(nodes: usize) -> Self {
        Self::with_settings(nodes, |_| {})
    }

    /// Starts a cluster with equal weights and majority quorums, letting `tune` change settings or enable flaws.
    pub(crate) fn with_settings(nodes: usize, tune: impl FnOnce(&mut Settings)) -> Self {
        let thresholds = vec![nodes as u32 / 2 + 1; P::SPEC.phases.len()];
        Self::new(&vec![1; nodes], &thresholds, tune)
    }

    /// Starts a cluster with the given weights and quorum thresholds.
    pub(crate) fn new(weights: &[u8], thresholds: &[u32], tune: impl FnOnce(&mut Settings)) -> Self {
        Self::with_planned_configs(weights, thresholds, &[], tune)
    }

    /// Starts a cluster that can switch to any of the quorum rules in `later` through a membership change.
    pub(crate) fn with_planned_configs(
        weights: &[u8],
        thresholds: &[u32],
        later: &[Rule],
        tune: impl FnOnce(&mut Settings),
    ) -> Self {
        let mut settings = Settings::defaults(P::SPEC.settings);
        tune(&mut settings);
        let mut config =
            P::configure(&Setup::new(&Rule::new(weights, thresholds), &Topology::default(), &settings));
        P::plan(&mut config, later);
        let mut effects_buffer = Effects::default();
        // Boot placeholder nodes and discard their effects. The restart below is the real start.
        let nodes = NodeId::all(weights.len())
            .map(|me| {
                let ctx =
                    &mut StepContext { me, config: &config, now: LocalTime(0), out: &mut effects_buffer };
                let node = P::boot(P::Durable::default(), ctx);
                let (disk, pending_writes) = (P::Durable::default(), Writes::default());
                RigNode { node, disk, pending_writes, up: false, timers: BTreeMap::new() }
            })
            .collect();
        effects_buffer = Effects::default();
        let mut rig = Self {
            config,
            settings,
            initial_weights: weights.to_vec(),
            cluster: RigCluster {
                nodes,
                rule: Rule::new(weights, thresholds),
                planned_rules: later.to_vec(),
            },
            in_flight: VecDeque::new(),
            requested_commands: Vec::new(),
            decisions: Vec::new(),
            replies: Vec::new(),
            client_contexts: BTreeMap::new(),
            request_contexts: BTreeMap::new(),
            fired_rule_log: Vec::new(),
            monitor: Monitor::new(Vec::new()),
            invariant_check: None,
            fault_injector: FaultInjector::default(),
            slow_disks: false,
            event_count: 0,
            last_request_seq: 0,
            effects_buffer,
        };
        rig.ids().for_each(|node| rig.restart(node));
        rig
    }

    /// Makes the test cluster check `properties` whenever a node has handled an input.
    pub(crate) fn with_property_checks(mut self, properties: Vec<Box<dyn Property>>) -> Self {
        self.monitor = Monitor::new(properties);
        self
    }

    /// Checks all properties that the catalogue lists for the protocol.
    pub(crate) fn watch_all(self) -> Self {
        self.with_property_checks(properties::<P>())
    }

    /// Checks only the properties that the protocol guarantees without further assumptions.
    pub(crate) fn watch_guaranteed(self) -> Self {
        let mut promised = properties::<P>();
        // A rig can fire timers at any time.
        let plan = Plan { timers_by_hand: true, ..Plan::calm(self.cluster.rule.clone(), 0) };
        let entry = catalogue_entry::<P>();
        let holds =
            |id| entry.unpromised(id).is_none() && entry.unmet_condition(id, &plan, &self.settings).is_none();
        promised.retain(|property| holds(property.word().id));
        self.with_property_checks(promised)
    }

    /// Checks all properties except integrity and validity. Use it with
    /// [`restart_with_disk`](Self::restart_with_disk), whose disk contents were never requested or broadcast.
    pub(crate) fn watch_with_preloaded_disks(self) -> Self {
        let mut properties = properties::<P>();
        properties.retain(|property| !["integrity", "validity"].contains(&property.word().id));
        self.with_property_checks(properties)
    }

    /// Calls a protocol's own invariants after each step of a node.
    pub(crate) fn after_each(mut self, check: fn(&P, &P::Config)) -> Self {
        self.invariant_check = Some(check);
        self
    }

    /// Makes subsequent disk writes wait for [`Rig::complete_write`].
    pub(crate) fn slow_disks(mut self) -> Self {
        self.slow_disks = true;
        self
    }

    // Actions on the rig.

    /// Delivers the oldest message from `from` to `to`. Panics if there is none.
    pub(crate) fn deliver(&mut self, from: NodeId, to: NodeId) {
        assert!(self.try_deliver(from, to), "nothing is on its way from {from} to {to}");
    }

    /// Delivers the oldest message from one node to another, if there is one.
    pub(crate) fn try_deliver(&mut self, from: NodeId, to: NodeId) -> bool {
        let index = self.in_flight.iter().position(|pending| pending.from == from && pending.to == to);
        index.inspect(|index| self.deliver_at(*index)).is_some()
    }

    /// Delivers the in-flight message at `index`, where 0 is the oldest. The message is lost if its receiver is down.
    pub(crate) fn deliver_at(&mut self, index: usize) {
        let Some(RigMessage { from, to, message }) = self.in_flight.remove(index) else { return };
        self.inject(from, to, message);
    }

    /// Hands a message to a node, whether or not anybody sent it.
    pub(crate) fn inject(&mut self, from: NodeId, to: NodeId, message: impl Into<P::Message>) {
        self.input(to, Input::Message { from, message: message.into() });
    }

    /// Delivers all messages in flight, and the messages that they cause, until none is left.
    pub(crate) fn deliver_all(&mut self) {
        self.deliver_where(|_| true);
    }

    /// Delivers matching messages, oldest first, until none are left. This includes messages sent in response.
    pub(crate) fn deliver_where(&mut self, fits: impl Fn(&RigMessage<P>) -> bool) {
        for _ in 0..100_000 {
            let Some(index) = self.in_flight.iter().position(&fits) else { return };
            self.deliver_at(index);
        }
        panic!("the messages never end");
    }

    /// Delivers the messages in flight between some nodes, until none is left.
    pub(crate) fn deliver_among(&mut self, nodes: &[NodeId]) {
        self.deliver_where(|pending| nodes.contains(&pending.from) && nodes.contains(&pending.to));
    }

    /// Drops all messages in flight.
    pub(crate) fn drop_all(&mut self) {
        self.in_flight.clear();
    }

    /// Drops all messages that a node has sent.
    pub(crate) fn drop_from(&mut self, node: NodeId) {
        self.in_flight.retain(|pending| pending.from != node);
    }

    /// Drops all messages in flight to a node.
    pub(crate) fn drop_to(&mut self, node: NodeId) {
        self.in_flight.retain(|pending| pending.to != node);
    }

    /// Drops all messages in flight between two nodes, either way.
    pub(crate) fn drop_between(&mut self, a: NodeId, b: NodeId) {
        self.in_flight.retain(|pending| ![(a, b), (b, a)].contains(&(pending.from, pending.to)));
    }

    /// Duplicates the oldest message from `from` to `to`, and queues the copy last.
    pub(crate) fn duplicate(&mut self, from: NodeId, to: NodeId) {
        let found = self.in_flight.iter().find(|pending| pending.from == from && pending.to == to);
        let message = found.map(|pending| pending.message.clone()).expect("nothing is on its way");
        self.in_flight.push_back(RigMessage { from, to, message });
    }

    /// Removes and returns the oldest message from `from` to `to`, so that it can be injected later.
    pub(crate) fn take_message(&mut self, from: NodeId, to: NodeId) -> P::Message {
        let index = self.in_flight.iter().position(|pending| pending.from == from && pending.to == to);
        index.and_then(|index| self.in_flight.remove(index)).expect("nothing is on its way").message
    }

    /// Fires a timer. Panics if the timer is not set.
    pub(crate) fn timeout(&mut self, node: NodeId, timer: P::Timer) {
        let set = self.timer(node, timer);
        assert!(set.is_some(), "{timer:?} of {node} is not set");
        self.fire(node, timer);
    }

    /// Fires a timer even if it is not set.
    pub(crate) fn fire(&mut self, node: NodeId, timer: P::Timer) {
        self.cluster.nodes[node.index()].timers.remove(&timer.code());
        self.input(node, Input::Timer(timer));
    }

    /// Sends a client request to a node and returns the request's ID.
    pub(crate) fn request(&mut self, node: NodeId, op: Op) -> RequestId {
        self.last_request_seq += 1;
        let id = RequestId { client: ClientId(0), seq: self.last_request_seq };
        self.request_as(node, id, op);
        id
    }

    /// Sends a client request with a given ID, for example to retry it.
    pub(crate) fn request_as(&mut self, node: NodeId, id: RequestId, op: Op) {
        let command = Command { request: id, op };
        if !self.requested_commands.contains(&command) {
            self.requested_commands.push(command);
        }
        let known = op.key().and_then(|key| self.client_contexts.get(&(id.client, key)));
        let context = self.request_contexts.entry(id).or_insert_with(|| known.cloned()).clone();
        self.step_node(node, |state, turn| state.asked(id, op, context.as_ref(), turn));
    }

    /// Stops a node; its messages stay in flight.
    pub(crate) fn crash(&mut self, node: NodeId) {
        let site = &mut self.cluster.nodes[node.index()];
        site.up = false;
        site.pending_writes = Writes::default();
        site.timers.clear();
    }

    /// Starts a node from its disk.
    pub(crate) fn restart(&mut self, node: NodeId) {
        let mut out = std::mem::take(&mut self.effects_buffer);
        let now = self.now();
        let site = &mut self.cluster.nodes[node.index()];
        site.up = true;
        site.node = P::boot(
            site.disk.clone(),
            &mut StepContext { me: node, config: &self.config, now, out: &mut out },
        );
        self.finish_step(node, out, true);
    }

    /// Replaces the weights and thresholds on all nodes at once, as if an operator had edited their configuration
    /// files.
    pub(crate) fn set_weights(&mut self, weights: &[u8], thresholds: &[u32]) {
        self.cluster.rule = Rule::new(weights, thresholds);
        let topology = Topology::default();
        let setup = Setup::new(&self.cluster.rule, &topology, &self.settings);
        self.config = P::configure(&Setup { began: Some(&self.initial_weights), ..setup });
    }

    /// Crashes a node, replaces the contents of its disk, and starts it again.
    pub(crate) fn restart_with_disk(&mut self, node: NodeId, disk: P::Durable) {
        self.crash(node);
        self.cluster.nodes[node.index()].disk = disk;
        self.restart(node);
    }

    // Views of the rig.

    /// Returns a node's protocol state.
    pub(crate) fn node(&self, node: NodeId) -> &P {
        &self.cluster.nodes[node.index()].node
    }

    /// The contents of a node's disk.
    pub(crate) fn disk(&self, node: NodeId) -> &P::Durable {
        &self.cluster.nodes[node.index()].disk
    }

    /// Returns the view of a node that property checks use.
    pub(crate) fn inspect(&self, node: NodeId) -> Inspection<'_> {
        self.cluster.inspect(node)
    }

    /// Every node of the cluster.
    pub(crate) fn ids(&self) -> impl Iterator<Item = NodeId> + use<P> {
        NodeId::all(self.cluster.nodes.len())
    }

    /// Returns whether a node is running.
    pub(crate) fn is_up(&self, node: NodeId) -> bool {
        self.cluster.nodes[node.index()].up
    }

    /// The configuration of the run.
    pub(crate) fn config(&self) -> &P::Config {
        &self.config
    }

    /// The messages in flight, oldest first.
    pub(crate) fn in_flight(&self) -> &VecDeque<RigMessage<P>> {
        &self.in_flight
    }

    /// Returns the timeout range of a node's timer, or `None` if the timer is not set.
    pub(crate) fn timer(&self, node: NodeId, timer: P::Timer) -> Option<SpanRange> {
        self.cluster.nodes[node.index()].timers.get(&timer.code()).map(|(_, range)| *range)
    }

    /// Returns every decision so far as the deciding node, the log index and the decided command.
    pub(crate) fn decisions(&self) -> &[(NodeId, Index, Command)] {
        &self.decisions
    }

    /// Returns every reply to a client so far as the replying node, the request's ID and the outcome.
    pub(crate) fn replies(&self) -> &[(NodeId, RequestId, Outcome)] {
        &self.replies
    }

    /// The last answer to a request.
    pub(crate) fn reply(&self, id: RequestId) -> Option<Outcome> {
        self.replies.iter().rfind(|(_, request, _)| *request == id).map(|(_, _, outcome)| *outcome)
    }

    /// Returns the names of the protocol rules that a node has reported as reasons for its actions, oldest first.
    pub(crate) fn fired_rules(&self, node: NodeId) -> Vec<&'static str> {
        let fired = self.fired_rule_log.iter().filter(|(at, _)| *at == node);
        fired.map(|(_, fact)| P::SPEC.rules[usize::from(fact.code)].name).collect()
    }

    /// Returns how often a node has reported the named protocol rule as the reason for an action.
    pub(crate) fn times_fired(&self, node: NodeId, rule: &str) -> usize {
        self.fired_rules(node).into_iter().filter(|name| *name == rule).count()
    }

    /// The names of the messages on their way from one node to another, oldest first.
    pub(crate) fn in_flight_names(&self, from: NodeId, to: NodeId) -> Vec<&'static str> {
        let parcels = self.in_flight.iter().filter(|pending| pending.from == from && pending.to == to);
        parcels.map(|pending| P::SPEC.messages[usize::from(pending.message.brief().code)].name).collect()
    }

    /// The violations found so far.
    pub(crate) fn violations(&self) -> &[Violation] {
        self.monitor.violations()
    }

    /// Returns the IDs of the violated properties, in order of detection.
    pub(crate) fn violated_properties(&self) -> Vec<&'static str> {
        self.violations().iter().map(|violation| violation.property.id).collect()
    }

    fn now(&self) -> LocalTime {
        LocalTime(u64::from(self.event_count) * 1_000)
    }

    fn input(&mut self, node: NodeId, input: Input<P>) {
        self.step_node(node, |state, turn| state.step(input, turn));
    }

    fn step_node(&mut self, node: NodeId, act: impl FnOnce(&mut P, &mut StepContext<'_, P>)) {
        let now = self.now();
        let site = &mut self.cluster.nodes[node.index()];
        if !site.up {
            return;
        }
        let mut out = std::mem::take(&mut self.effects_buffer);
        act(&mut site.node, &mut StepContext { me: node, config: &self.config, now, out: &mut out });
        self.finish_step(node, out, false);
    }
}

/// The relative frequencies of the events in a random test run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RandomEventMix {
    /// The relative frequency of delivering a random message.
    pub deliver: u32,
    /// The relative frequency of dropping a random message.
    pub lose: u32,
    /// The relative frequency of duplicating a random message.
    pub duplicate: u32,
    /// The relative frequency of firing a random running timer.
    pub timeout: u32,
    /// The relative frequency of crashing a random node.
    pub crash: u32,
    /// The relative frequency of restarting a random node, if it is down.
    pub restart: u32,
    /// The relative frequency of client writes to a random node.
    pub request: u32,
    /// The relative frequency of asking a random node to switch to one of the planned cluster configurations.
    pub change_config: u32,
    /// The relative frequency of client transactions that write two registers, following a redirect if necessary.
    pub write_pair: u32,
    /// The relative frequency of completing a random node's pending disk write.
    pub complete_write: u32,
}

impl Default for RandomEventMix {
    fn default() -> Self {
        Self {
            deliver: 800,
            lose: 60,
            duplicate: 40,
            timeout: 60,
            crash: 6,
            restart: 12,
            request: 30,
            change_config: 0,
            write_pair: 0,
            complete_write: 0,
        }
    }
}

impl RandomEventMix {
    /// Returns a mix with slow disks and more crashes, so that crashes often fall between a message and a disk write.
    pub(crate) fn over_slow_disks() -> Self {
        Self { complete_write: 800, crash: 30, restart: 90, ..Self::default() }
    }
}

/// A small random number generator for tests (splitmix64).
#[derive(Clone, Copy, Debug)]
pub(crate) struct TestRng(pub u64);

impl TestRng {
    /// Returns a random number below `bound`.
    pub(crate) fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ z >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ z >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((z ^ z >> 31) % bound.max(1) as u64) as usize
    }
}

impl<P: Protocol> Rig<P> {
    /// Takes `steps` random steps; the same seed gives the same run. Stops at the first violation.
    pub(crate) fn run_random_steps(&mut self, seed: u64, steps: u32, mix: RandomEventMix) {
        self.slow_disks |= mix.complete_write > 0;
        let mut rng = TestRng(seed);
        let frequencies =
            [mix.deliver, mix.lose, mix.duplicate, mix.timeout, mix.crash, mix.restart, mix.request];
        let total = frequencies.iter().sum::<u32>() + mix.change_config + mix.write_pair + mix.complete_write;
        for _ in 0..steps {
            if !self.violations().is_empty() {
                return;
            }
            let node = NodeId::at(rng.below(self.cluster.nodes.len()));
            let pending = rng.below(self.in_flight.len());
            let mut roll = rng.below(total as usize) as u32;
            let mut falls_in = |share: u32| {
                let hit = roll < share;
                roll = if hit { u32::MAX } else { roll - share };
                hit
            };
            if falls_in(mix.deliver) {
                self.deliver_at(pending);
            } else if falls_in(mix.lose) {
                self.in_flight.remove(pending);
            } else if falls_in(mix.duplicate) {
                if let Some(RigMessage { from, to, message }) = self.in_flight.get(pending) {
                    let copy = RigMessage { from: *from, to: *to, message: message.clone() };
                    self.in_flight.push_back(copy);
                }
            } else if falls_in(mix.timeout) {
                let set: Vec<P::Timer> =
                    self.cluster.nodes[node.index()].timers.values().map(|(timer, _)| *timer).collect();
                if !set.is_empty() {
                    self.timeout(node, set[rng.below(set.len())]);
                }
            } else if falls_in(mix.crash) {
                self.crash(node);
            } else if falls_in(mix.restart) {
                if !self.is_up(node) {
                    self.restart(node);
                }
            } else if falls_in(mix.request) {
                self.request(node, write(self.last_request_seq));
            } else if falls_in(mix.complete_write) {
                self.complete_write(node);
            } else if falls_in(mix.write_pair) {
                let (a, b) = (rng.below(3) as u8, rng.below(2) as u8);
                let op = Op::Pair { a: Key(a), b: Key((a + 1 + b) % 3), value: Value(self.last_request_seq) };
                let id = self.request(node, op);
                if let Some(Outcome::Redirect(Some(to))) = self.reply(id) {
                    self.request_as(to, id, op);
                }
            } else {
                let to = rng.below(self.cluster.planned_rules.len()) as u8;
                self.request(node, Op::Reweigh { to });
            }
        }
    }
}
