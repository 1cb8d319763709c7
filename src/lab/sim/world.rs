//! The simulated cluster: takes the next event, lets a node react, and carries out the effects.
//!
//! Only this file and its submodules are generic over the protocol; everything independent
//! of it is in `core.rs`.

mod byzantine;
mod continuation;
mod effects;
mod faults;
mod head;
mod nodes;
mod quorums;

pub(super) use continuation::ContinuedWorld;
pub use continuation::RunContinuation;
pub use head::LatestRunState;

use super::core::{SimCore, SimEvent};
use super::host::{Health, Timer};
use super::manual_action::ManualAction;
use super::network::Envelope;
use super::observe::{Nodes, ObservedStep};
use super::plan::Plan;
use super::record::{LossReason, Record, RecordDetail, TimerNoEffectReason};
use super::recorder::{Recorder, WritePathState};
use super::writes::Writes;
use crate::model::picture::Card;
use crate::model::{
    Command, Durable, Effect, Effects, Input, Inspection, Key, MessageTone, NodeId, NodeSet, Op, Protocol,
    QuorumProgress, RequestId, Span, StepContext, Time, TimerKind, WritePath,
};
use crate::sim::Fault;
use std::sync::Arc;

/// The approximate limit on the bytes of node state that are cloned in one frame to test whether in-flight replies
/// count towards a quorum.
const CLONED_BYTES_PER_FRAME_MAX: usize = 512 << 10;

/// A node and its disk.
#[derive(Clone, Debug)]
struct Replica<P: Protocol> {
    state: P,
    disk: P::Durable,
    pending_writes: Writes<P>,
    /// The node's last recorded role, epoch and leadership.
    last_recorded_role: (u8, u32, bool),
    /// The node's last recorded numeric value ([`Inspection::level`]), in protocols whose nodes converge on a number.
    last_recorded_numeric_value: Option<i64>,
}

/// A simulated cluster at one moment. A clone produces exactly the same future events, which seeking and branching
/// rely on.
pub struct World<P: Protocol> {
    core: SimCore,
    config: Arc<P::Config>,
    initial_config: Arc<P::Config>,
    /// The protocol's configuration after each planned change, in the order of `Plan::change_times`. It is not used if
    /// the change is made through the log.
    planned_configs: Arc<[Arc<P::Config>]>,
    replicas: Vec<Replica<P>>,
    /// The contents of the in-flight messages, indexed by their envelopes' slots.
    in_flight_messages: Vec<Option<P::Message>>,
    effects: Effects<P>,
}

impl<P: Protocol> Clone for World<P> {
    fn clone(&self) -> Self {
        Self {
            core: self.core.clone(),
            config: Arc::clone(&self.config),
            initial_config: Arc::clone(&self.initial_config),
            planned_configs: Arc::clone(&self.planned_configs),
            replicas: self.replicas.clone(),
            in_flight_messages: self.in_flight_messages.clone(),
            effects: Effects::default(),
        }
    }
}

impl<P: Protocol> World<P> {
    /// A cluster in which all nodes have just started, before any other event.
    #[must_use]
    pub fn new(plan: Arc<Plan>, config: Arc<P::Config>, mut recorder: Option<&mut Recorder>) -> Self {
        let core = SimCore::new(
            plan,
            P::spec_in(&config),
            P::RETRIES,
            P::AGENT.is_some(),
            P::diskless_nodes(&config),
        );
        let mut out = Effects::default();
        let latest = core.plan.logs.iter().flatten().copied().max();
        let identity = |node| core.plan.rule.identity(node);
        let initial = core.plan.initial_states.clone();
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
                &mut StepContext { me: identity(node), config: &*config, now: core.local_now(node), out },
            ),
            disk: disk(node),
            pending_writes: Writes::default(),
            last_recorded_role: (u8::MAX, 0, false),
            last_recorded_numeric_value: None,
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
        let planned_configs = Arc::new([]);
        let mut world = Self {
            core,
            initial_config: Arc::clone(&config),
            config,
            planned_configs,
            replicas,
            in_flight_messages: Vec::new(),
            effects: out,
        };
        for (node, effects) in NodeId::all(first.len()).zip(first) {
            world.core.event_count += 1;
            if let Some(recorder) = recorder.as_deref_mut() {
                recorder.begin_event(world.core.event_count);
                recorder.push(Record::new(Time(0), node, RecordDetail::Boot));
            }
            world.effects = effects;
            world.apply_effects(node, recorder.as_deref_mut());
            world.after_step(node, true, recorder.as_deref_mut());
            world.notify_if_twin(node, recorder.as_deref_mut());
            if !initial.is_empty() {
                world.step_without_input(
                    node,
                    |state, ctx| state.set_initial(&initial, ctx),
                    recorder.as_deref_mut(),
                );
            }
            if world.core.plan.topology.leader == Some(world.original_node_id(node)) {
                world.step_without_input(node, P::lead, recorder.as_deref_mut());
            }
        }
        world
    }

    /// Adds the protocol's configuration after each planned change, in the order of the plan.
    #[must_use]
    pub(crate) fn with_changes(mut self, later: Arc<[Arc<P::Config>]>) -> Self {
        self.planned_configs = later;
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
        self.core.event_count
    }

    /// Lets each disk share the memory of its node's log, because both hold the same entries.
    pub(super) fn share_log_memory(&mut self) {
        for Replica { state, disk, .. } in &mut self.replicas {
            if let Some(log) = state.inspect().log {
                disk.share(log);
            }
        }
    }

    /// The earliest time at which the next event can happen.
    #[must_use]
    pub(crate) fn next_at(&self) -> Option<Time> {
        self.core.queue.next_at()
    }

    /// The number of scheduled events.
    #[must_use]
    pub(crate) fn scheduled(&self) -> usize {
        self.core.queue.len()
    }

    /// Returns the total number of queued events, inputs waiting at paused nodes, effects waiting for disk writes,
    /// and unanswered client requests.
    #[must_use]
    pub(crate) fn pending(&self) -> usize {
        let effects: usize = self.replicas.iter().map(|replica| replica.pending_writes.waiting()).sum();
        self.core.pending_count() + effects
    }

    /// The approximate size of a clone in bytes.
    pub(super) fn approx_bytes(&self) -> usize {
        let replica = |replica: &Replica<P>| {
            // The node's own state is about as large as its copy on disk.
            let state = size_of::<P>() + 2 * replica.disk.weight();
            state + replica.pending_writes.waiting() * size_of::<Effect<P>>()
        };
        let messages = self.in_flight_messages.len() * size_of::<Option<P::Message>>();
        self.core.approx_bytes() + messages + self.replicas.iter().map(replica).sum::<usize>()
    }

    /// Returns the simulator's input for this run.
    #[must_use]
    pub(crate) fn plan(&self) -> &Arc<Plan> {
        &self.core.plan
    }

    pub(super) fn faults(&self) -> &[Fault] {
        &self.core.faults
    }

    /// Returns the nodes on which a disk stall has no effect.
    pub(super) const fn diskless_nodes(&self) -> NodeSet {
        self.core.active_faults.diskless_nodes
    }

    /// The protocol's configuration.
    #[must_use]
    pub(crate) fn config(&self) -> &P::Config {
        &self.config
    }

    /// The state of a node; for a crashed node, its state when it went down.
    #[must_use]
    pub(crate) fn node(&self, node: NodeId) -> &P {
        &self.replicas[node.index()].state
    }

    /// Maps a twin (a Byzantine node's second instance) to its original node, and any other node to itself.
    /// Protocols never see the IDs of twins.
    fn original_node_id(&self, node: NodeId) -> NodeId {
        self.core.plan.rule.identity(node)
    }

    /// Returns `nodes`, with each Byzantine node replaced by whichever of its two instances (the original or its
    /// twin) `observer` sees.
    fn instances_seen_by(&self, nodes: NodeSet, observer: NodeId) -> NodeSet {
        self.core.plan.rule.instances(nodes, observer, &|node| self.core.active_faults.cuts(node, observer))
    }

    /// Whether a node is up, paused or crashed.
    #[must_use]
    pub(crate) fn health(&self, node: NodeId) -> Health {
        self.core.hosts[node.index()].health
    }

    /// Builds the summary of a node's state that the diagram shows beside the node at time `at`.
    pub(super) fn node_card(&self, node: NodeId, at: Time) -> Card {
        let clock = self.core.plan.clocks.get(node.index()).copied().unwrap_or_default();
        let passed = clock.read(at).0.saturating_sub(clock.read(self.now()).0);
        let mut card = Card::default();
        self.node(node).card(&self.config, self.core.local_now(node) + Span(passed), &mut card);
        card
    }

    /// Returns a node's timers, in the order in which the protocol declares them.
    #[must_use]
    pub(crate) fn timers(&self, node: NodeId) -> &[Timer] {
        &self.core.hosts[node.index()].timers
    }

    /// The nodes that do not receive this node's messages now because a link is cut.
    #[must_use]
    pub(crate) fn unreachable(&self, node: NodeId) -> NodeSet {
        self.core.active_faults.unreachable(node)
    }

    /// Returns all in-flight messages in no particular order, each with whether it would change its recipient's
    /// vote tally if it arrived now. A late reply to an earlier request would not.
    ///
    /// Each reply is tested on a clone of its recipient. If cloning would be too expensive, [`Protocol::awaits`] is
    /// used instead.
    pub(crate) fn in_flight(&self) -> impl Iterator<Item = (&Envelope, bool)> {
        let gathering = |node| self.node(node).gathering(&self.config);
        let gatherings: Vec<_> = NodeId::all(self.replicas.len()).map(gathering).collect();
        let open = move |envelope: &Envelope| {
            gatherings[envelope.to.index()].filter(|gathering| self.may_change_tally(envelope, gathering))
        };
        // A node's state may grow with each pending request.
        let (mut budget, overhead_bytes) =
            (CLONED_BYTES_PER_FRAME_MAX, 2_048 + 32 * self.core.pending_count());
        let is_over_budget = self.core.network.in_flight().any(|(_, envelope)| {
            if open(envelope).is_some() {
                budget =
                    budget.saturating_sub(overhead_bytes + self.replicas[envelope.to.index()].disk.weight());
            }
            budget == 0
        });
        self.core.network.in_flight().map(move |(slot, envelope)| {
            (
                envelope,
                open(envelope).is_some_and(|gathering| {
                    self.would_change_tally(slot, envelope, gathering, is_over_budget)
                }),
            )
        })
    }

    /// Whether a message is a vote for the tally's epoch, from a node that has not been counted yet.
    fn may_change_tally(&self, envelope: &Envelope, gathering: &QuorumProgress) -> bool {
        let Envelope { from, to, brief, .. } = envelope;
        let tone = P::spec_in(&self.config).messages.get(usize::from(brief.code)).map(|word| word.tone);
        matches!(tone, Some(MessageTone::Yes | MessageTone::No))
            && self.health(*to) != Health::Crashed
            && gathering.epoch == brief.args[0]
            && !gathering.yes.or(gathering.no).contains(self.original_node_id(*from))
    }

    fn would_change_tally(
        &self,
        slot: usize,
        envelope: &Envelope,
        gathering: QuorumProgress,
        is_over_budget: bool,
    ) -> bool {
        let Envelope { from, to, .. } = *envelope;
        let (node, now) = (self.node(to), self.core.local_now(to));
        let Some(message) = &self.in_flight_messages[slot] else { return false };
        if (is_over_budget || P::STEP_COST > 1)
            && let Some(awaited) = node.awaits(message)
        {
            return awaited;
        }
        let mut later = node.clone();
        let (me, from) = (self.original_node_id(to), self.original_node_id(from));
        let ctx = &mut StepContext { me, config: &*self.config, now, out: &mut Effects::default() };
        later.step(Input::Message { from, message: message.clone() }, ctx);
        later.gathering(&self.config) != Some(gathering)
    }

    /// Carries out the next event. Returns false if none is left at or before `until`.
    pub fn step(&mut self, until: Time, mut recorder: Option<&mut Recorder>) -> bool {
        let Some(event) = self.next_event(until) else { return false };
        self.core.event_count += 1;
        if let Some(recorder) = recorder.as_deref_mut() {
            recorder.begin_event(self.core.event_count);
        }
        self.handle_event(event, recorder);
        true
    }

    /// Pops the next event at or before `until`, and advances the time to it.
    #[inline(always)]
    fn next_event(&mut self, until: Time) -> Option<SimEvent> {
        // Skip stale queue entries, such as those of postponed timers.
        loop {
            let (at, &event) = self.core.queue.pop_until(until)?;
            self.core.now = at;
            if self.core.is_due(&event) {
                return Some(event);
            }
        }
    }

    fn handle_event(&mut self, event: SimEvent, mut recorder: Option<&mut Recorder>) {
        if let Some(node) = self.target_node(&event)
            && (self.health(node) == Health::Paused
                || self.is_for_paused_failover_agent(node, event)
                || self.waits_for_stalled_disk(node, event))
        {
            self.core.hosts[node.index()].paused_inputs.push(event);
            return;
        }
        if let Some(recorder) = recorder.as_deref_mut() {
            self.core.record_cause(&event, recorder);
        }
        match event {
            SimEvent::MessageArrives { slot } => self.deliver_message(slot, recorder),
            SimEvent::MessageLost { slot } => {
                let lost = self.core.network.get(slot).and_then(|envelope| envelope.lost);
                self.drop_message(slot, lost.unwrap_or(LossReason::Chance), recorder);
            }
            SimEvent::Timer { node, code } => self.fire_timer(node, code, recorder),
            SimEvent::DiskWriteDone { node, .. } => self.complete_disk_write(node, recorder),
            SimEvent::Fault { index, is_start } => self.start_or_end_fault(index, is_start, recorder),
            SimEvent::IssueRequest { client } => self.core.issue_request(client, recorder),
            SimEvent::ClientTimeout { client } => self.core.on_client_timeout(client, recorder),
            SimEvent::Request { id, op, node, hop, .. } => {
                let cut = self.core.is_client_link_cut(id, node, true, hop);
                if self.health(node) == Health::Up && !cut {
                    self.deliver_request(node, id, op, recorder);
                } else {
                    let lost = RecordDetail::LostRequest { command: Command { request: id, op }, cut };
                    self.record_event(node, lost, recorder);
                }
            }
            SimEvent::Response { id, outcome, node, message_number, hop, .. } => {
                let context = self.core.in_flight_contexts.remove(&message_number);
                if self.core.is_client_link_cut(id, node, false, hop) {
                    self.record_event(node, RecordDetail::LostAnswer { request: id, outcome }, recorder);
                    return;
                }
                let needed = P::vouchers(&self.config);
                if needed.0 > 0 && self.core.record_matching_reply(id, outcome, node) < needed {
                    return;
                }
                if let Some(recorder) = recorder.as_deref_mut() {
                    recorder.notify_time_passed(self, self.core.now);
                }
                self.core.on_response(id, outcome, (node, hop), context, recorder);
            }
            SimEvent::Reconfigure { index } => self.apply_change(index, recorder),
            SimEvent::ManualAction { index } => {
                let plan = Arc::clone(&self.core.plan);
                match plan.manual_actions[usize::from(index)] {
                    ManualAction::Timeout { node, timer, .. } => {
                        let health = self.health(node);
                        let in_vain = TimerNoEffectReason::from_health(health);
                        let detail = RecordDetail::Hand { timer, put_off: Span(0), in_vain };
                        self.record_event(node, detail, recorder.as_deref_mut());
                        if health == Health::Up {
                            self.fire_timer(node, timer, recorder);
                        }
                    }
                    ManualAction::PutOff { node, timer, by, .. } => {
                        let health = self.health(node);
                        let runs = health == Health::Up && self.core.postpone_timer(node, timer, by);
                        let in_vain = TimerNoEffectReason::from_health(health)
                            .or((!runs).then_some(TimerNoEffectReason::Idle));
                        self.record_event(node, RecordDetail::Hand { timer, put_off: by, in_vain }, recorder);
                    }
                    ManualAction::Propose { node, op, .. } => {
                        self.core.send_manual_request(op, node, recorder.take());
                    }
                    ManualAction::Drop { .. }
                    | ManualAction::Deliver { .. }
                    | ManualAction::Hold { .. }
                    | ManualAction::Delay { .. }
                    | ManualAction::Duplicate { .. } => {}
                }
            }
        }
    }

    /// Returns the node that handles an event, and whose pause would delay it, or `None` if no node does.
    fn target_node(&self, event: &SimEvent) -> Option<NodeId> {
        match *event {
            SimEvent::MessageArrives { slot } => self.core.network.get(slot).map(|envelope| envelope.to),
            SimEvent::Timer { node, .. }
            | SimEvent::DiskWriteDone { node, .. }
            | SimEvent::Request { node, .. } => Some(node),
            SimEvent::MessageLost { .. }
            | SimEvent::Fault { .. }
            | SimEvent::IssueRequest { .. }
            | SimEvent::ClientTimeout { .. }
            | SimEvent::Response { .. }
            | SimEvent::ManualAction { .. }
            | SimEvent::Reconfigure { .. } => None,
        }
    }

    fn deliver_message(&mut self, slot: u32, mut recorder: Option<&mut Recorder>) {
        let Some(envelope) = self.core.network.get(slot) else { return };
        let Envelope { from, to, is_manually_delivered, .. } = *envelope;
        let broken = self.core.plan.network.fifo && self.core.network.is_connection_broken(envelope);
        if self.health(to) == Health::Crashed {
            return self.drop_message(slot, LossReason::Down, recorder);
        }
        if broken && !is_manually_delivered {
            return self.drop_message(slot, LossReason::Broken, recorder);
        }
        if self.core.active_faults.cuts(from, to) && !is_manually_delivered {
            return self.drop_message(slot, LossReason::Cut, recorder);
        }
        if let Some(recorder) = recorder.as_deref_mut() {
            recorder.record_arrival(self.core.now, envelope);
        }
        self.core.network.is_handling_duplicate = envelope.copy;
        self.core.network.take(slot);
        let from = self.original_node_id(from);
        let Some(message) = self.in_flight_messages[slot as usize].take() else { return };
        self.step_with_input(to, Input::Message { from, message }, recorder);
        self.core.network.is_handling_duplicate = false;
    }

    fn drop_message(&mut self, slot: u32, why: LossReason, recorder: Option<&mut Recorder>) {
        let Some(envelope) = self.core.network.take(slot) else { return };
        self.in_flight_messages[slot as usize] = None;
        if self.core.plan.network.fifo {
            self.core.network.reset_connection_after_loss(&envelope);
        }
        if let Some(recorder) = recorder {
            let lost = RecordDetail::Vanish { sent: envelope.send_record_index as usize, why };
            recorder.push(Record::new(self.core.now, envelope.to, lost).about(envelope.name()));
        }
    }

    fn fire_timer(&mut self, node: NodeId, code: u8, mut recorder: Option<&mut Recorder>) {
        let Some(timer) = P::Timer::from_code(code) else { return };
        self.core.hosts[node.index()].timers[usize::from(code)].armed = false;
        if let Some(recorder) = recorder.as_deref_mut() {
            recorder.push(Record::new(self.core.now, node, RecordDetail::Timer { timer: code }));
        }
        self.step_with_input(node, Input::Timer(timer), recorder);
    }

    /// Returns a node and the context for its next step.
    #[inline]
    fn replica_and_context(&mut self, node: NodeId) -> (&mut Replica<P>, StepContext<'_, P>) {
        let (me, now) = (self.original_node_id(node), self.core.local_now(node));
        (
            &mut self.replicas[node.index()],
            StepContext { me, config: &*self.config, now, out: &mut self.effects },
        )
    }

    fn step_with_input(&mut self, node: NodeId, input: Input<P>, mut recorder: Option<&mut Recorder>) {
        let (replica, mut turn) = self.replica_and_context(node);
        replica.state.step(input, &mut turn);
        self.apply_effects(node, recorder.as_deref_mut());
        self.after_step(node, false, recorder);
    }

    /// Runs a step of a node that is not triggered by an input.
    fn step_without_input(
        &mut self,
        node: NodeId,
        step: impl FnOnce(&mut P, &mut StepContext<'_, P>),
        mut recorder: Option<&mut Recorder>,
    ) {
        let (replica, mut ctx) = self.replica_and_context(node);
        step(&mut replica.state, &mut ctx);
        self.apply_effects(node, recorder.as_deref_mut());
        self.after_step(node, false, recorder);
    }

    fn deliver_request(&mut self, node: NodeId, id: RequestId, op: Op, mut recorder: Option<&mut Recorder>) {
        let context = self.core.request_context(id);
        let (replica, mut turn) = self.replica_and_context(node);
        replica.state.asked(id, op, context.as_deref(), &mut turn);
        self.apply_effects(node, recorder.as_deref_mut());
        self.after_step(node, false, recorder);
    }

    /// Records the node's write path, quorum rule and lock, if any of them has changed.
    #[inline]
    fn maybe_record_write_path(&self, node: NodeId, inspection: &Inspection<'_>, recorder: &mut Recorder) {
        if recorder.trace.is_none() {
            return;
        }
        let (state, core) = (self.node(node), &self.core);
        let key = core.plan.clients.first().map_or(Key(0), |client| client.key);
        let path = state.write_path(&self.config, self.original_node_id(node), key, core.local_now(node));
        let lock_token_and_expiry = inspection.lease.filter(|lease| !lease.over).map(|lease| {
            let left = crate::model::Span(lease.until.0.saturating_sub(core.local_now(node).0));
            (lease.token, core.now + core.hosts[node.index()].clock.true_span(left))
        });
        let path = (path != WritePath::QUORUM).then_some(path);
        let now = WritePathState {
            path,
            lock_token_and_expiry,
            active_configuration: state.in_force(),
            configured_rule_index: core.configured_rule_index,
        };
        if recorder.current_write_paths.get(node.index()) != Some(&now) {
            recorder.record_write_path_change(core.now, node, &now, self.rule_of(node));
        }
    }

    /// Records any change to the node's role or numeric value, and notifies the observer.
    fn after_step(&mut self, node: NodeId, booted: bool, recorder: Option<&mut Recorder>) {
        let Some(recorder) = recorder else { return };
        let at = self.core.now;
        let replica = &self.replicas[node.index()];
        let inspection = replica.state.inspect();
        let Inspection { role, epoch, leads, level, .. } = inspection;
        if replica.last_recorded_role != (role, epoch, leads) || booted {
            recorder.push(Record::new(at, node, RecordDetail::Role { role, epoch, leads }));
        }
        if let Some(level) = level.filter(|_| replica.last_recorded_numeric_value != level) {
            recorder.push(Record::new(at, node, RecordDetail::Level { level }));
        }
        self.maybe_record_write_path(node, &inspection, recorder);
        if let Some(observer) = &mut recorder.observer {
            let step = ObservedStep {
                at,
                event: recorder.current_event,
                node,
                decided: &recorder.decided_in_step,
                requested: recorder.history.requested(),
                booted,
            };
            observer.observe(self, &inspection, &step);
        }
        let replica = &mut self.replicas[node.index()];
        (replica.last_recorded_role, replica.last_recorded_numeric_value) =
            ((role, epoch, leads), level.or(replica.last_recorded_numeric_value));
        recorder.decided_in_step.clear();
    }
}
