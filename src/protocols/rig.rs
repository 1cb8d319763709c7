//! A manually driven test cluster with no clock, event queue or randomness. Messages stay in flight until the test
//! delivers, drops or duplicates them, and timers wait until the test fires them.
//!
//! Disk writes complete within the step, unless [`Rig::slow_disks`] makes them wait until the test completes them.
//! Only the disk survives a crash. As in the simulator, a node's messages to itself are delivered immediately. A
//! [`Monitor`] checks every step, and `after_each` can add protocol-specific invariants.

use crate::catalogue;
use crate::check::{Monitor, Property};
use crate::model::{
    Ballot, Command, Durable, Effects, Fact, Held, InForce, Index, Input, Inspection, LocalTime, NodeId,
    NodeSet, Op, Outcome, Protocol, RequestId, Settings, Setup, SpanRange, TimerKind, Turn, Violation,
};
use crate::model::{ClientId, Context, Key, Message, Value};
use crate::quorum::Rule;
use crate::sim::{Nodes, Observer, Plan, Writes};
use std::collections::{BTreeMap, VecDeque};

mod effects;
pub mod invariants;
mod slips;

pub use slips::Play;
use slips::Slips;

/// Returns the ID of node `S1`, `S2` and so on, numbered from 1 as in the papers.
pub fn s(number: u8) -> NodeId {
    NodeId(number - 1)
}

/// Returns an operation that writes `value` to the key `x`.
pub fn write(value: u32) -> Op {
    Op::Write { key: Key(0), value: Value(value) }
}

/// Returns the properties that the catalogue lists for the protocol.
pub fn properties<P: Protocol>() -> Vec<Box<dyn Property>> {
    (registered::<P>().properties)()
}

/// The protocol's entry in the catalogue.
pub fn registered<P: Protocol>() -> &'static catalogue::Entry {
    catalogue::find(P::SPEC.id).expect("registered")
}

/// A message that has been sent and not yet delivered.
pub struct Parcel<P: Protocol> {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The message itself.
    pub message: P::Message,
}

struct Site<P: Protocol> {
    node: P,
    disk: P::Durable,
    writes: Writes<P>,
    up: bool,
    timers: BTreeMap<u8, (P::Timer, SpanRange)>,
}

/// A test cluster whose messages, timers and crashes are controlled manually.
pub struct Rig<P: Protocol> {
    config: P::Config,
    settings: Settings,
    began: Vec<u8>,
    cluster: Cluster<P>,
    pool: VecDeque<Parcel<P>>,
    requested: Vec<Command>,
    decides: Vec<(NodeId, Index, Command)>,
    replies: Vec<(NodeId, RequestId, Outcome)>,
    /// The causal context that each client has received for each key.
    given: BTreeMap<(ClientId, Key), Context>,
    /// The causal context sent with each request, which retries reuse.
    handed: BTreeMap<RequestId, Option<Context>>,
    reasons: Vec<(NodeId, Fact)>,
    monitor: Monitor,
    after_each: Option<fn(&P, &P::Config)>,
    slips: Slips<P>,
    slow_disks: bool,
    event: u32,
    seq: u32,
    out: Effects<P>,
}

/// The part of the rig that property checks can inspect.
struct Cluster<P: Protocol> {
    sites: Vec<Site<P>>,
    rule: Rule,
    /// The quorum rules of the planned configuration changes.
    later: Vec<Rule>,
}

impl<P: Protocol> Nodes for Cluster<P> {
    fn count(&self) -> usize {
        self.sites.len()
    }
    fn inspect(&self, node: NodeId) -> Inspection<'_> {
        self.sites[node.index()].node.inspect()
    }
    fn accepted(&self, node: NodeId) -> Option<(Ballot, Command)> {
        self.sites[node.index()].disk.accepted()
    }
    fn held(&self, node: NodeId) -> Option<Held> {
        self.sites[node.index()].disk.held()
    }
    fn up(&self) -> NodeSet {
        NodeId::all(self.sites.len()).filter(|node| self.sites[node.index()].up).collect()
    }
    fn rule(&self) -> &Rule {
        &self.rule
    }
    fn rule_of(&self, node: NodeId) -> Rule {
        let at = |place: u8| place.checked_sub(1).map_or(&self.rule, |place| &self.later[usize::from(place)]);
        let InForce { now, next } = self.sites[node.index()].node.in_force();
        next.map_or_else(|| at(now).clone(), |next| Rule::joint(at(now), at(next)))
    }
    fn rules(&self) -> Vec<Rule> {
        [&self.rule].into_iter().chain(&self.later).cloned().collect()
    }
}

impl<P: Protocol> Rig<P> {
    /// Starts a cluster with equal weights, majority quorums and default settings.
    pub fn majority(nodes: usize) -> Self {
        Self::tuned(nodes, |_| {})
    }

    /// Starts a cluster with equal weights and majority quorums, letting `tune` change settings or enable flaws.
    pub fn tuned(nodes: usize, tune: impl FnOnce(&mut Settings)) -> Self {
        let thresholds = vec![nodes as u32 / 2 + 1; P::SPEC.phases.len()];
        Self::new(&vec![1; nodes], &thresholds, tune)
    }

    /// Starts a cluster with the given weights and quorum thresholds.
    pub fn new(weights: &[u8], thresholds: &[u32], tune: impl FnOnce(&mut Settings)) -> Self {
        Self::planned(weights, thresholds, &[], tune)
    }

    /// Starts a cluster that can switch to any of the quorum rules in `later` through a membership change.
    pub fn planned(
        weights: &[u8],
        thresholds: &[u32],
        later: &[Rule],
        tune: impl FnOnce(&mut Settings),
    ) -> Self {
        let mut settings = Settings::defaults(P::SPEC.settings);
        tune(&mut settings);
        let mut config = P::configure(&Setup::new(&Rule::new(weights, thresholds), &settings));
        P::plan(&mut config, later);
        let mut out = Effects::default();
        // Boot placeholder nodes and discard their effects. The restart below is the real start.
        let sites = NodeId::all(weights.len())
            .map(|me| {
                let turn = &mut Turn { me, config: &config, now: LocalTime(0), out: &mut out };
                let node = P::boot(P::Durable::default(), turn);
                let (disk, writes) = (P::Durable::default(), Writes::default());
                Site { node, disk, writes, up: false, timers: BTreeMap::new() }
            })
            .collect();
        out = Effects::default();
        let mut rig = Self {
            config,
            settings,
            began: weights.to_vec(),
            cluster: Cluster { sites, rule: Rule::new(weights, thresholds), later: later.to_vec() },
            pool: VecDeque::new(),
            requested: Vec::new(),
            decides: Vec::new(),
            replies: Vec::new(),
            given: BTreeMap::new(),
            handed: BTreeMap::new(),
            reasons: Vec::new(),
            monitor: Monitor::new(Vec::new()),
            after_each: None,
            slips: Slips::default(),
            slow_disks: false,
            event: 0,
            seq: 0,
            out,
        };
        rig.ids().for_each(|node| rig.restart(node));
        rig
    }

    /// Makes the test cluster check `properties` whenever a node has handled an input.
    pub fn watch(mut self, properties: Vec<Box<dyn Property>>) -> Self {
        self.monitor = Monitor::new(properties);
        self
    }

    /// Checks all properties that the catalogue lists for the protocol.
    pub fn watch_all(self) -> Self {
        self.watch(properties::<P>())
    }

    /// Checks only the properties that the protocol guarantees without further assumptions.
    pub fn watch_promised(self) -> Self {
        let mut promised = properties::<P>();
        // A rig can fire timers at any time.
        let plan = Plan { timers_by_hand: true, ..Plan::calm(self.cluster.rule.clone(), 0) };
        let entry = registered::<P>();
        let holds = |id| entry.unpromised(id).is_none() && entry.unmet(id, &plan, &self.settings).is_none();
        promised.retain(|property| holds(property.word().id));
        self.watch(promised)
    }

    /// Checks all properties except integrity and validity. Use it with
    /// [`restart_with_disk`](Self::restart_with_disk), whose disk contents were never requested or broadcast.
    pub fn watch_reseeded(self) -> Self {
        let mut properties = properties::<P>();
        properties.retain(|property| !["integrity", "validity"].contains(&property.word().id));
        self.watch(properties)
    }

    /// Calls a protocol's own invariants after each step of a node.
    pub fn after_each(mut self, check: fn(&P, &P::Config)) -> Self {
        self.after_each = Some(check);
        self
    }

    /// Makes subsequent disk writes wait for [`Rig::complete_write`].
    pub fn slow_disks(mut self) -> Self {
        self.slow_disks = true;
        self
    }

    // Actions on the rig.

    /// Delivers the oldest message from `from` to `to`. Panics if there is none.
    pub fn deliver(&mut self, from: NodeId, to: NodeId) {
        assert!(self.try_deliver(from, to), "nothing is on its way from {from} to {to}");
    }

    /// Delivers the oldest message from one node to another, if there is one.
    pub fn try_deliver(&mut self, from: NodeId, to: NodeId) -> bool {
        let place = self.pool.iter().position(|parcel| parcel.from == from && parcel.to == to);
        place.inspect(|place| self.deliver_at(*place)).is_some()
    }

    /// Delivers the in-flight message at `index`, where 0 is the oldest. The message is lost if its receiver is down.
    pub fn deliver_at(&mut self, place: usize) {
        let Some(Parcel { from, to, message }) = self.pool.remove(place) else { return };
        self.inject(from, to, message);
    }

    /// Hands a message to a node, whether or not anybody sent it.
    pub fn inject(&mut self, from: NodeId, to: NodeId, message: impl Into<P::Message>) {
        self.input(to, Input::Message { from, message: message.into() });
    }

    /// Delivers all messages in flight, and the messages that they cause, until none is left.
    pub fn deliver_all(&mut self) {
        self.deliver_where(|_| true);
    }

    /// Delivers matching messages, oldest first, until none are left. This includes messages sent in response.
    pub fn deliver_where(&mut self, fits: impl Fn(&Parcel<P>) -> bool) {
        for _ in 0..100_000 {
            let Some(place) = self.pool.iter().position(&fits) else { return };
            self.deliver_at(place);
        }
        panic!("the messages never end");
    }

    /// Delivers the messages in flight between some nodes, until none is left.
    pub fn deliver_among(&mut self, nodes: &[NodeId]) {
        self.deliver_where(|parcel| nodes.contains(&parcel.from) && nodes.contains(&parcel.to));
    }

    /// Drops all messages in flight.
    pub fn drop_all(&mut self) {
        self.pool.clear();
    }

    /// Drops all messages that a node has sent.
    pub fn drop_from(&mut self, node: NodeId) {
        self.pool.retain(|parcel| parcel.from != node);
    }

    /// Drops all messages in flight to a node.
    pub fn drop_to(&mut self, node: NodeId) {
        self.pool.retain(|parcel| parcel.to != node);
    }

    /// Drops all messages in flight between two nodes, either way.
    pub fn drop_between(&mut self, a: NodeId, b: NodeId) {
        self.pool.retain(|parcel| ![(a, b), (b, a)].contains(&(parcel.from, parcel.to)));
    }

    /// Duplicates the oldest message from `from` to `to`, and queues the copy last.
    pub fn double(&mut self, from: NodeId, to: NodeId) {
        let found = self.pool.iter().find(|parcel| parcel.from == from && parcel.to == to);
        let message = found.map(|parcel| parcel.message.clone()).expect("nothing is on its way");
        self.pool.push_back(Parcel { from, to, message });
    }

    /// Removes and returns the oldest message from `from` to `to`, so that it can be injected later.
    pub fn take(&mut self, from: NodeId, to: NodeId) -> P::Message {
        let place = self.pool.iter().position(|parcel| parcel.from == from && parcel.to == to);
        place.and_then(|place| self.pool.remove(place)).expect("nothing is on its way").message
    }

    /// Fires a timer. Panics if the timer is not set.
    pub fn timeout(&mut self, node: NodeId, timer: P::Timer) {
        let set = self.timer(node, timer);
        assert!(set.is_some(), "{timer:?} of {node} is not set");
        self.fire(node, timer);
    }

    /// Fires a timer even if it is not set.
    pub fn fire(&mut self, node: NodeId, timer: P::Timer) {
        self.cluster.sites[node.index()].timers.remove(&timer.code());
        self.input(node, Input::Timer(timer));
    }

    /// Sends a client request to a node and returns the request's ID.
    pub fn request(&mut self, node: NodeId, op: Op) -> RequestId {
        self.seq += 1;
        let id = RequestId { client: ClientId(0), seq: self.seq };
        self.request_as(node, id, op);
        id
    }

    /// Sends a client request with a given ID, for example to retry it.
    pub fn request_as(&mut self, node: NodeId, id: RequestId, op: Op) {
        let command = Command { request: id, op };
        if !self.requested.contains(&command) {
            self.requested.push(command);
        }
        let known = op.key().and_then(|key| self.given.get(&(id.client, key)));
        let context = self.handed.entry(id).or_insert_with(|| known.cloned()).clone();
        self.react(node, |state, turn| state.asked(id, op, context.as_ref(), turn));
    }

    /// Stops a node; its messages stay in flight.
    pub fn crash(&mut self, node: NodeId) {
        let site = &mut self.cluster.sites[node.index()];
        site.up = false;
        site.writes = Writes::default();
        site.timers.clear();
    }

    /// Starts a node from its disk.
    pub fn restart(&mut self, node: NodeId) {
        let mut out = std::mem::take(&mut self.out);
        let now = self.now();
        let site = &mut self.cluster.sites[node.index()];
        site.up = true;
        site.node =
            P::boot(site.disk.clone(), &mut Turn { me: node, config: &self.config, now, out: &mut out });
        self.finish(node, out, true);
    }

    /// Replaces the weights and thresholds on all nodes at once, as if an operator had edited their configuration
    /// files.
    pub fn edit(&mut self, weights: &[u8], thresholds: &[u32]) {
        self.cluster.rule = Rule::new(weights, thresholds);
        let setup = Setup::new(&self.cluster.rule, &self.settings);
        self.config = P::configure(&Setup { began: Some(&self.began), ..setup });
    }

    /// Crashes a node, replaces the contents of its disk, and starts it again.
    pub fn reseed(&mut self, node: NodeId, disk: P::Durable) {
        self.crash(node);
        self.cluster.sites[node.index()].disk = disk;
        self.restart(node);
    }

    // Views of the rig.

    /// Returns a node's protocol state.
    pub fn node(&self, node: NodeId) -> &P {
        &self.cluster.sites[node.index()].node
    }

    /// The contents of a node's disk.
    pub fn disk(&self, node: NodeId) -> &P::Durable {
        &self.cluster.sites[node.index()].disk
    }

    /// Returns the view of a node that property checks use.
    pub fn inspect(&self, node: NodeId) -> Inspection<'_> {
        self.cluster.inspect(node)
    }

    /// Every node of the cluster.
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + use<P> {
        NodeId::all(self.cluster.sites.len())
    }

    /// Returns whether a node is running.
    pub fn is_up(&self, node: NodeId) -> bool {
        self.cluster.sites[node.index()].up
    }

    /// The configuration of the run.
    pub fn config(&self) -> &P::Config {
        &self.config
    }

    /// The messages in flight, oldest first.
    pub fn pool(&self) -> &VecDeque<Parcel<P>> {
        &self.pool
    }

    /// Returns the timeout range of a node's timer, or `None` if the timer is not set.
    pub fn timer(&self, node: NodeId, timer: P::Timer) -> Option<SpanRange> {
        self.cluster.sites[node.index()].timers.get(&timer.code()).map(|(_, range)| *range)
    }

    /// Returns every decision so far as the deciding node, the log index and the decided command.
    pub fn decides(&self) -> &[(NodeId, Index, Command)] {
        &self.decides
    }

    /// Returns every reply to a client so far as the replying node, the request's ID and the outcome.
    pub fn replies(&self) -> &[(NodeId, RequestId, Outcome)] {
        &self.replies
    }

    /// The last answer to a request.
    pub fn reply(&self, id: RequestId) -> Option<Outcome> {
        self.replies.iter().rfind(|(_, request, _)| *request == id).map(|(_, _, outcome)| *outcome)
    }

    /// Returns the names of the protocol rules that a node has reported as reasons for its actions, oldest first.
    pub fn rules(&self, node: NodeId) -> Vec<&'static str> {
        let fired = self.reasons.iter().filter(|(at, _)| *at == node);
        fired.map(|(_, fact)| P::SPEC.rules[usize::from(fact.code)].name).collect()
    }

    /// Returns how often a node has reported the named protocol rule as the reason for an action.
    pub fn fired(&self, node: NodeId, rule: &str) -> usize {
        self.rules(node).into_iter().filter(|name| *name == rule).count()
    }

    /// The names of the messages on their way from one node to another, oldest first.
    pub fn on_way(&self, from: NodeId, to: NodeId) -> Vec<&'static str> {
        let parcels = self.pool.iter().filter(|parcel| parcel.from == from && parcel.to == to);
        parcels.map(|parcel| P::SPEC.messages[usize::from(parcel.message.brief().code)].name).collect()
    }

    /// The violations found so far.
    pub fn violations(&self) -> &[Violation] {
        self.monitor.violations()
    }

    /// Returns the IDs of the violated properties, in order of detection.
    pub fn broken(&self) -> Vec<&'static str> {
        self.violations().iter().map(|violation| violation.property.id).collect()
    }

    fn now(&self) -> LocalTime {
        LocalTime(u64::from(self.event) * 1_000)
    }

    fn input(&mut self, node: NodeId, input: Input<P>) {
        self.react(node, |state, turn| state.step(input, turn));
    }

    fn react(&mut self, node: NodeId, act: impl FnOnce(&mut P, &mut Turn<'_, P>)) {
        let now = self.now();
        let site = &mut self.cluster.sites[node.index()];
        if !site.up {
            return;
        }
        let mut out = std::mem::take(&mut self.out);
        act(&mut site.node, &mut Turn { me: node, config: &self.config, now, out: &mut out });
        self.finish(node, out, false);
    }
}

/// The relative frequencies of the events in a random test run.
#[derive(Clone, Copy, Debug)]
pub struct Storm {
    /// The relative frequency of delivering a random message.
    pub deliver: u32,
    /// The relative frequency of dropping a random message.
    pub lose: u32,
    /// The relative frequency of duplicating a random message.
    pub double: u32,
    /// The relative frequency of firing a random running timer.
    pub timeout: u32,
    /// The relative frequency of crashing a random node.
    pub crash: u32,
    /// The relative frequency of restarting a random node, if it is down.
    pub restart: u32,
    /// The relative frequency of client writes to a random node.
    pub request: u32,
    /// The relative frequency of asking a random node to switch to one of the planned cluster configurations.
    pub reweigh: u32,
    /// The relative frequency of client transactions that write two registers, following a redirect if necessary.
    pub pair: u32,
    /// The relative frequency of completing a random node's pending disk write.
    pub written: u32,
}

impl Default for Storm {
    fn default() -> Self {
        Self {
            deliver: 800,
            lose: 60,
            double: 40,
            timeout: 60,
            crash: 6,
            restart: 12,
            request: 30,
            reweigh: 0,
            pair: 0,
            written: 0,
        }
    }
}

impl Storm {
    /// Returns a mix with slow disks and more crashes, so that crashes often fall between a message and a disk write.
    pub fn over_slow_disks() -> Self {
        Self { written: 800, crash: 30, restart: 90, ..Self::default() }
    }
}

/// A small random number generator for tests (splitmix64).
#[derive(Clone, Copy, Debug)]
pub struct Chance(pub u64);

impl Chance {
    /// Returns a random number below `bound`.
    pub fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ z >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ z >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((z ^ z >> 31) % bound.max(1) as u64) as usize
    }
}

impl<P: Protocol> Rig<P> {
    /// Takes `steps` random steps; the same seed gives the same run. Stops at the first violation.
    pub fn storm(&mut self, seed: u64, steps: u32, mix: Storm) {
        self.slow_disks |= mix.written > 0;
        let mut chance = Chance(seed);
        let often = [mix.deliver, mix.lose, mix.double, mix.timeout, mix.crash, mix.restart, mix.request];
        let total = often.iter().sum::<u32>() + mix.reweigh + mix.pair + mix.written;
        for _ in 0..steps {
            if !self.violations().is_empty() {
                return;
            }
            let node = NodeId::at(chance.below(self.cluster.sites.len()));
            let parcel = chance.below(self.pool.len());
            let mut roll = chance.below(total as usize) as u32;
            let mut falls_in = |share: u32| {
                let hit = roll < share;
                roll = if hit { u32::MAX } else { roll - share };
                hit
            };
            if falls_in(mix.deliver) {
                self.deliver_at(parcel);
            } else if falls_in(mix.lose) {
                self.pool.remove(parcel);
            } else if falls_in(mix.double) {
                if let Some(Parcel { from, to, message }) = self.pool.get(parcel) {
                    let copy = Parcel { from: *from, to: *to, message: message.clone() };
                    self.pool.push_back(copy);
                }
            } else if falls_in(mix.timeout) {
                let set: Vec<P::Timer> =
                    self.cluster.sites[node.index()].timers.values().map(|(timer, _)| *timer).collect();
                if !set.is_empty() {
                    self.timeout(node, set[chance.below(set.len())]);
                }
            } else if falls_in(mix.crash) {
                self.crash(node);
            } else if falls_in(mix.restart) {
                if !self.is_up(node) {
                    self.restart(node);
                }
            } else if falls_in(mix.request) {
                self.request(node, write(self.seq));
            } else if falls_in(mix.written) {
                self.written(node);
            } else if falls_in(mix.pair) {
                let (a, b) = (chance.below(3) as u8, chance.below(2) as u8);
                let op = Op::Pair { a: Key(a), b: Key((a + 1 + b) % 3), value: Value(self.seq) };
                let id = self.request(node, op);
                if let Some(Outcome::Redirect(Some(to))) = self.reply(id) {
                    self.request_as(to, id, op);
                }
            } else {
                let to = chance.below(self.cluster.later.len()) as u8;
                self.request(node, Op::Reweigh { to });
            }
        }
    }
}
