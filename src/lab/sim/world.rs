//! The simulated cluster: takes the next event, lets a node react, and carries out the effects.
//!
//! Only this file and its submodules are generic over the protocol; everything independent
//! of it is in `core.rs`.

mod continuation;
mod effects;
mod faults;
mod head;
mod liars;
mod nodes;
mod quorums;

pub use continuation::Continuation;
pub(super) use continuation::Continued;
pub use head::Head;

use super::core::{Core, Event};
use super::faults::Intervention;
use super::host::{Health, Timer};
use super::network::Envelope;
use super::observe::{Nodes, Step};
use super::plan::Plan;
use super::record::{Detail, Loss, Record, Vain};
use super::recorder::{PathState, Recorder};
use super::writes::Writes;
use crate::model::picture::Card;
use crate::model::{
    Command, Durable, Effect, Effects, Gathering, Input, Inspection, Key, NodeId, NodeSet, Op, Protocol,
    RequestId, Span, Time, TimerKind, Tone, Turn, WritePath,
};
use crate::sim::FaultSpec;
use std::sync::Arc;

/// The approximate limit on the bytes of node state that are cloned in one frame to test whether in-flight replies
/// count towards a quorum.
const COPIES_BYTES_MAX: usize = 512 << 10;

/// A node and its disk.
#[derive(Clone, Debug)]
struct Replica<P: Protocol> {
    state: P,
    disk: P::Durable,
    writes: Writes<P>,
    /// The node's last recorded role, epoch and leadership.
    seen: (u8, u32, bool),
    /// The node's last recorded numeric value ([`Inspection::level`]), in protocols whose nodes converge on a number.
    level: Option<i64>,
}

/// A simulated cluster at one moment. A clone produces exactly the same future events, which seeking and branching
/// rely on.
pub struct World<P: Protocol> {
    core: Core,
    config: Arc<P::Config>,
    first: Arc<P::Config>,
    /// The protocol's configuration after each planned change of the quorum rule. It is used only if the change is
    /// made manually.
    later: Arc<[Arc<P::Config>]>,
    replicas: Vec<Replica<P>>,
    /// The contents of the in-flight messages, indexed by their envelopes' slots.
    messages: Vec<Option<P::Message>>,
    out: Effects<P>,
}

impl<P: Protocol> Clone for World<P> {
    fn clone(&self) -> Self {
        Self {
            core: self.core.clone(),
            config: Arc::clone(&self.config),
            first: Arc::clone(&self.first),
            later: Arc::clone(&self.later),
            replicas: self.replicas.clone(),
            messages: self.messages.clone(),
            out: Effects::default(),
        }
    }
}

impl<P: Protocol> World<P> {
    /// A cluster in which all nodes have just started, before any other event.
    #[must_use]
    pub fn new(plan: Arc<Plan>, config: Arc<P::Config>, recorder: Option<&mut Recorder>) -> Self {
        let core = Core::new(plan, P::spec_in(&config), P::RETRIES, P::AGENT.is_some());
        let mut out = Effects::default();
        let latest = core.plan.logs.iter().flatten().copied().max();
        let identity = |node| core.plan.rule.identity(node);
        let initial = core.plan.rule.topology().initial.clone();
        let with_log = |node: NodeId| {
            let term = initial.get(identity(node).index()).map(|own| own.term).or(latest);
            match (P::Durable::WITH_LOG, term) {
                (Some(with_log), Some(term)) => {
                    with_log(core.plan.logs.get(identity(node).index()).map_or(&[], Vec::as_slice), term)
                }
                (None, _) | (_, None) => P::Durable::default(),
            }
        };
        // A node receives the rest of its initial state after booting. Otherwise, it would mistake its first start
        // for a restart.
        let disk = |node: NodeId| {
            let mut disk = with_log(node);
            if !initial.is_empty() {
                disk.set_initial(&initial, identity(node));
            }
            disk
        };
        let boot = |node: NodeId, out: &mut Effects<P>| Replica {
            state: P::boot(
                with_log(node),
                &mut Turn { me: identity(node), config: &*config, now: core.local_now(node), out },
            ),
            disk: disk(node),
            writes: Writes::default(),
            seen: (u8::MAX, 0, false),
            level: None,
        };
        // Nodes start one after another. Their effects are carried out when all of them exist.
        let mut first = Vec::new();
        let replicas = NodeId::all(core.hosts.len())
            .map(|node| {
                let replica = boot(node, &mut out);
                first.push(std::mem::take(&mut out));
                replica
            })
            .collect();
        let later = Arc::new([]);
        let mut world =
            Self { core, first: Arc::clone(&config), config, later, replicas, messages: Vec::new(), out };
        let mut recorder = recorder;
        for (node, effects) in NodeId::all(first.len()).zip(first) {
            world.core.events += 1;
            if let Some(recorder) = recorder.as_deref_mut() {
                recorder.begin_event(world.core.events);
                recorder.push(Record::new(Time(0), node, Detail::Boot));
            }
            world.out = effects;
            world.carry_out(node, recorder.as_deref_mut());
            world.stepped(node, true, recorder.as_deref_mut());
            world.tell_twin(node, recorder.as_deref_mut());
            if !initial.is_empty() {
                world.prompt(node, |state, turn| state.set_initial(&initial, turn), recorder.as_deref_mut());
            }
            if world.core.plan.rule.topology().leader == Some(world.identity(node)) {
                world.prompt(node, P::lead, recorder.as_deref_mut());
            }
        }
        world
    }

    /// Adds the protocol's configuration after each planned change, in the order of the plan.
    #[must_use]
    pub fn with_changes(mut self, later: Arc<[Arc<P::Config>]>) -> Self {
        self.later = later;
        self
    }

    /// The time of the last event.
    #[must_use]
    pub const fn now(&self) -> Time {
        self.core.now
    }

    /// The number of events so far, including the first start of each node.
    #[must_use]
    pub const fn events(&self) -> u32 {
        self.core.events
    }

    /// Lets each disk share the memory of its node's log, because both hold the same entries.
    pub(super) fn share_logs(&mut self) {
        for Replica { state, disk, .. } in &mut self.replicas {
            if let Some(log) = state.inspect().log {
                disk.share(log);
            }
        }
    }

    /// The earliest time at which the next event can happen.
    #[must_use]
    pub fn next_at(&self) -> Option<Time> {
        self.core.queue.next_at()
    }

    /// The number of scheduled events.
    #[must_use]
    pub fn scheduled(&self) -> usize {
        self.core.queue.len()
    }

    /// Returns the total number of queued events, inputs waiting at paused nodes, effects waiting for disk writes,
    /// and unanswered client requests.
    #[must_use]
    pub fn pending(&self) -> usize {
        let effects: usize = self.replicas.iter().map(|replica| replica.writes.waiting()).sum();
        self.core.pending() + effects
    }

    /// The approximate size of a clone in bytes.
    pub(super) fn weight(&self) -> usize {
        let replica = |replica: &Replica<P>| {
            // The node's own state is about as large as its copy on disk.
            let state = size_of::<P>() + 2 * replica.disk.weight();
            state + replica.writes.waiting() * size_of::<Effect<P>>()
        };
        let messages = self.messages.len() * size_of::<Option<P::Message>>();
        self.core.weight() + messages + self.replicas.iter().map(replica).sum::<usize>()
    }

    /// Returns the simulator's input for this run.
    #[must_use]
    pub fn plan(&self) -> &Arc<Plan> {
        &self.core.plan
    }

    pub(super) fn faults(&self) -> &[FaultSpec] {
        &self.core.faults
    }

    /// The protocol's configuration.
    #[must_use]
    pub fn config(&self) -> &P::Config {
        &self.config
    }

    /// The state of a node; for a crashed node, its state when it went down.
    #[must_use]
    pub fn node(&self, node: NodeId) -> &P {
        &self.replicas[node.index()].state
    }

    /// Maps a twin (a Byzantine node's second instance) to its original node, and any other node to itself.
    /// Protocols never see the IDs of twins.
    fn identity(&self, node: NodeId) -> NodeId {
        self.core.plan.rule.identity(node)
    }

    /// Returns `nodes`, with each Byzantine node replaced by whichever of its two instances (the original or its
    /// twin) `observer` sees.
    fn instances(&self, nodes: NodeSet, observer: NodeId) -> NodeSet {
        self.core.plan.rule.instances(nodes, observer, &|node| self.core.weather.cuts(node, observer))
    }

    /// Whether a node is up, paused or crashed.
    #[must_use]
    pub fn health(&self, node: NodeId) -> Health {
        self.core.hosts[node.index()].health
    }

    /// Builds the summary of a node's state that the diagram shows beside the node at time `at`.
    pub(super) fn card(&self, node: NodeId, at: Time) -> Card {
        let ahead = self.core.plan.clocks.get(node.index()).copied().unwrap_or_default();
        let passed = ahead.read(at).0.saturating_sub(ahead.read(self.now()).0);
        let mut card = Card::default();
        self.node(node).card(&self.config, self.core.local_now(node) + Span(passed), &mut card);
        card
    }

    /// Returns a node's timers, in the order in which the protocol declares them.
    #[must_use]
    pub fn timers(&self, node: NodeId) -> &[Timer] {
        &self.core.hosts[node.index()].timers
    }

    /// The nodes that do not receive this node's messages now because a link is cut.
    #[must_use]
    pub fn unreachable(&self, node: NodeId) -> NodeSet {
        self.core.weather.unreachable(node)
    }

    /// Returns all in-flight messages in no particular order, each with whether it would change its recipient's
    /// vote tally if it arrived now. A late reply to an earlier request would not.
    ///
    /// Each reply is tested on a clone of its recipient. If cloning would be too expensive, [`Protocol::awaits`] is
    /// used instead.
    pub fn in_flight(&self) -> impl Iterator<Item = (&Envelope, bool)> {
        let gathering = |node| self.node(node).gathering(&self.config);
        let gatherings: Vec<_> = NodeId::all(self.replicas.len()).map(gathering).collect();
        let open = move |envelope: &Envelope| {
            gatherings[envelope.to.index()].filter(|gathering| self.may_count(envelope, gathering))
        };
        // A node's state may grow with each pending request.
        let (mut room, besides) = (COPIES_BYTES_MAX, 2_048 + 32 * self.core.pending());
        let crowded = self.core.network.in_flight().any(|(_, envelope)| {
            if open(envelope).is_some() {
                room = room.saturating_sub(besides + self.replicas[envelope.to.index()].disk.weight());
            }
            room == 0
        });
        self.core.network.in_flight().map(move |(slot, envelope)| {
            (
                envelope,
                open(envelope).is_some_and(|gathering| self.counts(slot, envelope, gathering, crowded)),
            )
        })
    }

    /// Whether a message is a vote for the tally's epoch, from a node that has not been counted yet.
    fn may_count(&self, envelope: &Envelope, gathering: &Gathering) -> bool {
        let Envelope { from, to, brief, .. } = envelope;
        let tone = P::spec_in(&self.config).messages.get(usize::from(brief.code)).map(|word| word.tone);
        matches!(tone, Some(Tone::Yes | Tone::No))
            && self.health(*to) != Health::Crashed
            && gathering.epoch == brief.args[0]
            && !gathering.yes.or(gathering.no).contains(self.identity(*from))
    }

    fn counts(&self, slot: usize, envelope: &Envelope, gathering: Gathering, crowded: bool) -> bool {
        let Envelope { from, to, .. } = *envelope;
        let (node, now) = (self.node(to), self.core.local_now(to));
        let Some(message) = &self.messages[slot] else { return false };
        if (crowded || P::STEP_COST > 1)
            && let Some(awaited) = node.awaits(message)
        {
            return awaited;
        }
        let mut later = node.clone();
        let (me, from) = (self.identity(to), self.identity(from));
        let turn = &mut Turn { me, config: &*self.config, now, out: &mut Effects::default() };
        later.step(Input::Message { from, message: message.clone() }, turn);
        later.gathering(&self.config) != Some(gathering)
    }

    /// Carries out the next event. Returns false if none is left at or before `until`.
    pub fn step(&mut self, until: Time, mut recorder: Option<&mut Recorder>) -> bool {
        let Some(event) = self.next_event(until) else { return false };
        self.core.events += 1;
        if let Some(recorder) = recorder.as_deref_mut() {
            recorder.begin_event(self.core.events);
        }
        self.happen(event, recorder);
        true
    }

    /// Pops the next event at or before `until`, and advances the time to it.
    #[inline(always)]
    fn next_event(&mut self, until: Time) -> Option<Event> {
        // Skip stale queue entries, such as those of postponed timers.
        loop {
            let (at, &event) = self.core.queue.pop_until(until)?;
            self.core.now = at;
            if self.core.is_due(&event) {
                return Some(event);
            }
        }
    }

    fn happen(&mut self, event: Event, mut recorder: Option<&mut Recorder>) {
        if let Some(node) = self.receiver(&event)
            && (self.health(node) == Health::Paused || self.waits_for_agent(node, event))
        {
            self.core.hosts[node.index()].backlog.push(event);
            return;
        }
        match event {
            Event::Arrive { slot } => self.arrive(slot, recorder),
            Event::Vanish { slot } => {
                let lost = self.core.network.get(slot).and_then(|envelope| envelope.lost);
                self.vanish(slot, lost.unwrap_or(Loss::Chance), recorder);
            }
            Event::Timer { node, code } => self.fire(node, code, recorder),
            Event::Written { node, .. } => self.written(node, recorder),
            Event::Fault { which, opens } => self.turn(which, opens, recorder),
            Event::Issue { client } => self.core.issue(client, recorder),
            Event::Retry { client } => self.core.overdue(client, recorder),
            Event::Request { id, op, node, leg } => {
                let cut = self.core.is_cut_off(id, node, true, leg);
                if self.health(node) == Health::Up && !cut {
                    self.asked(node, id, op, recorder);
                } else if let Some(recorder) = recorder {
                    let lost = Detail::LostRequest { command: Command { request: id, op }, cut };
                    recorder.push(Record::new(self.core.now, node, lost));
                }
            }
            Event::Response { id, outcome, node, number, leg } => {
                let context = self.core.contexts.remove(&number);
                if self.core.is_cut_off(id, node, false, leg) {
                    if let Some(recorder) = recorder {
                        let lost = Detail::LostAnswer { request: id, outcome };
                        recorder.push(Record::new(self.core.now, node, lost));
                    }
                    return;
                }
                let needed = P::vouchers(&self.config);
                if needed.0 > 0 && self.core.vouch(id, outcome, node) < needed {
                    return;
                }
                if let Some(recorder) = recorder.as_deref_mut() {
                    recorder.pass(self, self.core.now);
                }
                self.core.answer(id, outcome, (node, leg), context, recorder);
            }
            Event::Change { which } => self.change(which, recorder),
            Event::Hand { which } => {
                let plan = Arc::clone(&self.core.plan);
                match plan.interventions[usize::from(which)] {
                    Intervention::Timeout { node, timer, .. } => {
                        let health = self.health(node);
                        if let Some(recorder) = recorder.as_deref_mut() {
                            let hand = Detail::Hand { timer, put_off: Span(0), in_vain: Vain::of(health) };
                            recorder.push(Record::new(self.core.now, node, hand));
                        }
                        if health == Health::Up {
                            self.fire(node, timer, recorder);
                        }
                    }
                    Intervention::PutOff { node, timer, by, .. } => {
                        let health = self.health(node);
                        let runs = health == Health::Up && self.core.put_off(node, timer, by);
                        if let Some(recorder) = recorder {
                            let in_vain = Vain::of(health).or((!runs).then_some(Vain::Idle));
                            let hand = Detail::Hand { timer, put_off: by, in_vain };
                            recorder.push(Record::new(self.core.now, node, hand));
                        }
                    }
                    Intervention::Propose { node, op, .. } => {
                        let visitor = self.core.clients.len() - 1;
                        let now = self.core.now;
                        let pending = self.core.clients[visitor].ask(op, node, now);
                        self.core.ask(visitor as u16, pending, recorder.take());
                    }
                    Intervention::Drop { .. }
                    | Intervention::Deliver { .. }
                    | Intervention::Hold { .. }
                    | Intervention::Delay { .. }
                    | Intervention::Duplicate { .. } => {}
                }
            }
        }
    }

    /// Returns the node that handles an event, and whose pause would delay it, or `None` if no node does.
    fn receiver(&self, event: &Event) -> Option<NodeId> {
        match *event {
            Event::Arrive { slot } => self.core.network.get(slot).map(|envelope| envelope.to),
            Event::Timer { node, .. } | Event::Written { node, .. } | Event::Request { node, .. } => {
                Some(node)
            }
            Event::Vanish { .. }
            | Event::Fault { .. }
            | Event::Issue { .. }
            | Event::Retry { .. }
            | Event::Response { .. }
            | Event::Hand { .. }
            | Event::Change { .. } => None,
        }
    }

    fn arrive(&mut self, slot: u32, mut recorder: Option<&mut Recorder>) {
        let Some(envelope) = self.core.network.get(slot) else { return };
        let Envelope { from, to, by_hand, .. } = *envelope;
        let broken = self.core.plan.network.fifo && self.core.network.is_broken(envelope);
        if self.health(to) == Health::Crashed {
            return self.vanish(slot, Loss::Down, recorder);
        }
        if broken && !by_hand {
            return self.vanish(slot, Loss::Broken, recorder);
        }
        if self.core.weather.cuts(from, to) && !by_hand {
            return self.vanish(slot, Loss::Cut, recorder);
        }
        if let Some(recorder) = recorder.as_deref_mut() {
            recorder.arrived(self.core.now, envelope);
        }
        self.core.network.echoes = envelope.copy;
        self.core.network.take(slot);
        let from = self.identity(from);
        let Some(message) = self.messages[slot as usize].take() else { return };
        self.input(to, Input::Message { from, message }, recorder);
        self.core.network.echoes = false;
    }

    fn vanish(&mut self, slot: u32, why: Loss, recorder: Option<&mut Recorder>) {
        let Some(envelope) = self.core.network.take(slot) else { return };
        self.messages[slot as usize] = None;
        if self.core.plan.network.fifo {
            self.core.network.break_behind(&envelope);
        }
        if let Some(recorder) = recorder {
            let lost = Detail::Vanish { sent: envelope.record as usize, why };
            recorder.push(Record::new(self.core.now, envelope.to, lost).about(envelope.name()));
        }
    }

    fn fire(&mut self, node: NodeId, code: u8, mut recorder: Option<&mut Recorder>) {
        let Some(timer) = P::Timer::from_code(code) else { return };
        self.core.hosts[node.index()].timers[usize::from(code)].armed = false;
        if let Some(recorder) = recorder.as_deref_mut() {
            recorder.push(Record::new(self.core.now, node, Detail::Timer { timer: code }));
        }
        self.input(node, Input::Timer(timer), recorder);
    }

    /// Returns a node and the context for its next step.
    #[inline]
    fn turn_of(&mut self, node: NodeId) -> (&mut Replica<P>, Turn<'_, P>) {
        let (me, now) = (self.identity(node), self.core.local_now(node));
        (&mut self.replicas[node.index()], Turn { me, config: &*self.config, now, out: &mut self.out })
    }

    fn input(&mut self, node: NodeId, input: Input<P>, mut recorder: Option<&mut Recorder>) {
        let (replica, mut turn) = self.turn_of(node);
        replica.state.step(input, &mut turn);
        self.carry_out(node, recorder.as_deref_mut());
        self.stepped(node, false, recorder);
    }

    /// Runs a step of a node that is not triggered by an input.
    fn prompt(
        &mut self,
        node: NodeId,
        step: impl FnOnce(&mut P, &mut Turn<'_, P>),
        mut recorder: Option<&mut Recorder>,
    ) {
        let (replica, mut turn) = self.turn_of(node);
        step(&mut replica.state, &mut turn);
        self.carry_out(node, recorder.as_deref_mut());
        self.stepped(node, false, recorder);
    }

    fn asked(&mut self, node: NodeId, id: RequestId, op: Op, mut recorder: Option<&mut Recorder>) {
        let context = self.core.hands_in(id);
        let (replica, mut turn) = self.turn_of(node);
        replica.state.asked(id, op, context.as_deref(), &mut turn);
        self.carry_out(node, recorder.as_deref_mut());
        self.stepped(node, false, recorder);
    }

    /// Records the node's write path, quorum rule and lock, if any of them has changed.
    #[inline]
    fn note_path(&self, node: NodeId, inspection: &Inspection<'_>, recorder: &mut Recorder) {
        if recorder.trace.is_none() {
            return;
        }
        let (state, core) = (self.node(node), &self.core);
        let key = core.plan.clients.first().map_or(Key(0), |client| client.key);
        let path = state.write_path(&self.config, self.identity(node), key, core.local_now(node));
        let lock = inspection.lease.filter(|lease| !lease.over).map(|lease| {
            let left = crate::model::Span(lease.until.0.saturating_sub(core.local_now(node).0));
            (lease.token, core.now + core.hosts[node.index()].clock.true_span(left))
        });
        let path = (path != WritePath::QUORUM).then_some(path);
        let now = PathState { path, lock, in_force: state.in_force(), file: core.file };
        if recorder.paths_now.get(node.index()) != Some(&now) {
            recorder.change_path(core.now, node, &now, self.rule_of(node));
        }
    }

    /// Records any change to the node's role or numeric value, and notifies the observer.
    fn stepped(&mut self, node: NodeId, booted: bool, recorder: Option<&mut Recorder>) {
        let Some(recorder) = recorder else { return };
        let at = self.core.now;
        let replica = &self.replicas[node.index()];
        let inspection = replica.state.inspect();
        let Inspection { role, epoch, leads, level, .. } = inspection;
        if replica.seen != (role, epoch, leads) || booted {
            recorder.push(Record::new(at, node, Detail::Role { role, epoch, leads }));
        }
        if let Some(level) = level.filter(|_| replica.level != level) {
            recorder.push(Record::new(at, node, Detail::Level { level }));
        }
        self.note_path(node, &inspection, recorder);
        if let Some(observer) = &mut recorder.observer {
            let step = Step {
                at,
                event: recorder.event,
                node,
                decided: &recorder.decided,
                requested: recorder.history.requested(),
                booted,
            };
            observer.observe_inspected(self, &inspection, &step);
        }
        let replica = &mut self.replicas[node.index()];
        (replica.seen, replica.level) = ((role, epoch, leads), level.or(replica.level));
        recorder.decided.clear();
    }
}
