//! Applies a node's effects to the simulation. Messages enter the network, and timers and disk writes enter the
//! event queue.

use super::World;
use crate::model::{
    CausalContext, Entry, Fact, Index, Message, NodeId, NodeSet, Outcome, Protocol, RequestId, SpanRange,
    TimerKind,
};
use crate::sim::core::SimCore;
use crate::sim::{Executor, Record, RecordDetail, Recorder, Writes, carry_out, finish_write};
use std::sync::Arc;

/// Applies the effects of one node's latest step to the simulation.
struct NodeExecutor<'a, P: Protocol> {
    world: &'a mut World<P>,
    node: NodeId,
    recorder: Option<&'a mut Recorder>,
    has_disk_latency: bool,
}

impl<P: Protocol> Executor<P> for NodeExecutor<'_, P> {
    #[inline]
    fn send(&mut self, to: NodeId, message: P::Message) {
        let recorder = self.recorder.as_deref_mut();
        if self.world.core.plan.rule.twins().next().is_none() {
            self.world.send(self.node, to, message, recorder);
        } else {
            self.world.send_to_instances(self.node, to, message, recorder);
        }
    }

    fn set_timer(&mut self, timer: P::Timer, range: SpanRange) {
        self.world.core.set_timer(self.node, timer.code(), range);
    }

    fn cancel_timer(&mut self, timer: P::Timer) {
        self.world.core.hosts[self.node.index()].timers[usize::from(timer.code())].armed = false;
    }

    fn disk(&mut self) -> &mut P::Durable {
        &mut self.world.replicas[self.node.index()].disk
    }

    fn reply(&mut self, request: RequestId, outcome: Outcome, context: Option<Arc<CausalContext>>) {
        let mut outcome = outcome;
        if let Outcome::Redirect(Some(to)) = &mut outcome {
            *to = self.world.instances_seen_by(NodeSet::only(*to), self.node).iter().next().unwrap_or(*to);
        }
        self.world.lie_to_client(self.node, &mut outcome, self.recorder.as_deref_mut());
        self.world.core.send_response(self.node, request, outcome, context);
    }

    fn decide(&mut self, slot: Index, entry: Entry) {
        if let Some(recorder) = &mut self.recorder {
            recorder.record_decision(self.world.core.now, self.node, slot, &entry);
        }
    }

    fn because(&mut self, rule: Fact) {
        if let Some(recorder) = &mut self.recorder {
            recorder.record_protocol_rule(self.world.core.now, self.node, &rule);
        }
    }

    fn writes(&mut self) -> Option<&mut Writes<P>> {
        self.has_disk_latency.then(|| &mut self.world.replicas[self.node.index()].pending_writes)
    }

    fn sends_after_writes(&self, message: &P::Message) -> bool {
        P::sends_after_writes(&self.world.config, message)
    }

    fn write_begun(&mut self) {
        self.world.core.begin_disk_write(self.node);
    }

    fn between_writes(&mut self) {
        self.world.after_step(self.node, false, self.recorder.as_deref_mut());
    }
}

impl<P: Protocol> World<P> {
    /// Applies the effects of the step that a node has just taken.
    pub(super) fn apply_effects(&mut self, node: NodeId, mut recorder: Option<&mut Recorder>) {
        let mut effects = std::mem::take(&mut self.effects);
        if let Some(recorder) = recorder.as_deref_mut().filter(|_| !effects.signatures.is_empty()) {
            recorder.record_signatures(node, &effects.signatures);
        }
        carry_out(&mut self.executor_for(node, recorder), &mut effects);
        self.effects = effects;
    }

    /// Completes a node's in-progress disk write.
    pub(super) fn complete_disk_write(&mut self, node: NodeId, mut recorder: Option<&mut Recorder>) {
        if let Some(recorder) = recorder.as_deref_mut() {
            recorder.push(Record::new(self.core.now, node, RecordDetail::Written));
        }
        if self.core.plan.disk.is_none() {
            // A disk without latency clears the whole backlog of a stall at once.
            self.replicas[node.index()].pending_writes.sync();
        }
        finish_write(&mut self.executor_for(node, recorder.as_deref_mut()));
        self.after_step(node, false, recorder);
    }

    fn executor_for<'a>(
        &'a mut self,
        node: NodeId,
        recorder: Option<&'a mut Recorder>,
    ) -> NodeExecutor<'a, P> {
        // Just after a stall, new writes must not overtake those that are still queued.
        let has_disk_latency = !self.core.plan.disk.is_none()
            || self.core.active_faults.stalled_disks().contains(node)
            || self.replicas[node.index()].pending_writes.is_writing();
        NodeExecutor { has_disk_latency, world: self, node, recorder }
    }

    /// Sends a message in a cluster with twins. A message from a node to itself stays within the sending instance.
    /// Any other message reaches both instances of its recipient.
    #[cold]
    fn send_to_instances(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: P::Message,
        mut recorder: Option<&mut Recorder>,
    ) {
        let pair = self.core.plan.rule.twins().find(|(node, twin)| [*node, *twin].contains(&to));
        match pair {
            None => self.send(from, to, message, recorder),
            Some((_, twin)) if twin == to => {}
            Some((node, twin)) if [node, twin].contains(&from) => self.send(from, from, message, recorder),
            Some((node, twin)) => {
                self.send(from, node, message.clone(), recorder.as_deref_mut());
                self.send(from, twin, message, recorder);
            }
        }
    }

    fn send(
        &mut self,
        from: NodeId,
        to: NodeId,
        mut message: P::Message,
        mut recorder: Option<&mut Recorder>,
    ) {
        if to.index() >= self.core.hosts.len() {
            return;
        }
        if !self.core.plan.lies.is_empty() {
            self.apply_forgeries((from, to), &mut message, recorder.as_deref_mut());
        }
        let SimCore { plan, message_actions, active_faults, network, now, .. } = &mut self.core;
        let numbering =
            P::numbering(&self.config, plan.rule.identity(from), plan.rule.identity(to), &message);
        let (slot, copy) = network.send(
            plan,
            active_faults,
            message_actions,
            (from, to),
            *now,
            (&message.brief(), numbering),
        );
        let bulk = message.bulk();
        self.core.schedule_delivery(slot, bulk, recorder.as_deref_mut());
        if let Some(copy) = copy {
            self.core.schedule_delivery(copy, bulk, recorder);
            *self.message_slot_mut(copy) = Some(message.clone());
        }
        *self.message_slot_mut(slot) = Some(message);
    }

    /// Returns the storage for the message whose envelope is in the given network slot.
    fn message_slot_mut(&mut self, slot: u32) -> &mut Option<P::Message> {
        let slot = slot as usize;
        if slot >= self.in_flight_messages.len() {
            self.in_flight_messages.resize_with(slot + 1, || None);
        }
        &mut self.in_flight_messages[slot]
    }
}
