//! Executes a node's effects in the test rig. Messages and timers wait for the test, and other effects are recorded
//! for assertions.

use super::{Rig, Site};
use crate::model::{
    Context, Effect, Effects, Entry, Fact, Index, NodeId, Outcome, Protocol, RequestId, SpanRange, Time,
    TimerKind,
};
use crate::sim::{Executor, Observer, Step, Writes, carry_out, finish_write};
use std::sync::Arc;

impl<P: Protocol> Rig<P> {
    /// Finishes the write under way at a node, and carries out the effects that waited for it.
    pub fn written(&mut self, node: NodeId) {
        let mut around = Around::new(self, node);
        finish_write(&mut around);
        around.end(false);
    }

    /// Carries out the effects of a step, except those that wait for a slow disk.
    pub(super) fn finish(&mut self, me: NodeId, mut out: Effects<P>, booted: bool) {
        let mut effects = out.as_slice().iter();
        assert!(effects.any(|effect| matches!(effect, Effect::Because(_))), "a step of {me} has no reason");
        let mut around = Around::new(self, me);
        carry_out(&mut around, &mut out);
        around.rig.out = out;
        around.end(booted);
        while self.slips.written_soon && self.cluster.sites[me.index()].writes.is_writing() {
            self.written(me);
        }
    }
}

/// Applies the effects of one node's step to the rig.
struct Around<'a, P: Protocol> {
    rig: &'a mut Rig<P>,
    me: NodeId,
    /// The decisions that the monitor has not seen yet.
    decided: Vec<(Index, Entry)>,
    to_self: Vec<P::Message>,
    crashed: bool,
}

impl<'a, P: Protocol> Around<'a, P> {
    fn new(rig: &'a mut Rig<P>, me: NodeId) -> Self {
        Self { rig, me, decided: Vec::new(), to_self: Vec::new(), crashed: false }
    }

    fn site(&mut self) -> &mut Site<P> {
        &mut self.rig.cluster.sites[self.me.index()]
    }

    /// Checks the node's own invariants and the properties.
    fn observe(&mut self, booted: bool) {
        let Self { rig, me, decided, .. } = self;
        rig.event += 1;
        if let Some(check) = rig.after_each {
            check(rig.node(*me), &rig.config);
        }
        let at = Time(rig.now().0);
        let step = Step { at, event: rig.event, node: *me, decided, requested: &rig.requested, booted };
        rig.monitor.observe(&rig.cluster, &step);
        decided.clear();
    }

    /// Ends the step: the node restarts if it has crashed, and otherwise gets the messages that it sent to itself.
    fn end(mut self, booted: bool) {
        self.observe(booted);
        let Self { rig, me, to_self, crashed, .. } = self;
        if crashed {
            rig.crash(me);
            rig.restart(me);
        } else {
            to_self.into_iter().for_each(|message| rig.inject(me, me, message));
        }
    }
}

impl<P: Protocol> Executor<P> for Around<'_, P> {
    fn send(&mut self, to: NodeId, message: P::Message) {
        if to == self.me {
            self.to_self.push(message);
        } else {
            self.rig.pool.extend(self.rig.slips.send(self.me, to, message));
        }
    }

    fn set_timer(&mut self, timer: P::Timer, range: SpanRange) {
        self.site().timers.insert(timer.code(), (timer, range));
    }

    fn cancel_timer(&mut self, timer: P::Timer) {
        self.site().timers.remove(&timer.code());
    }

    fn disk(&mut self) -> &mut P::Durable {
        &mut self.site().disk
    }

    fn reply(&mut self, request: RequestId, outcome: Outcome, context: Option<Arc<Context>>) {
        let Rig { replies, requested, given, .. } = &mut *self.rig;
        // The client takes the first answer, which reaches it at once.
        let late = replies.iter().any(|(_, known, _)| *known == request);
        let asked = requested.iter().find(|command| command.request == request);
        let key = asked.and_then(|command| command.op.key());
        if let (Some(context), Some(key), false) = (context, key, late) {
            given.entry((request.client, key)).or_default().join(&context);
        }
        replies.push((self.me, request, outcome));
    }

    fn decide(&mut self, slot: Index, entry: Entry) {
        self.decided.push((slot, entry));
        self.rig.decides.push((self.me, slot, entry.command));
    }

    fn because(&mut self, rule: Fact) {
        let word = P::SPEC.rules.get(usize::from(rule.code)).expect("a rule without words");
        assert!(word.args.len() <= rule.args.len());
        self.rig.reasons.push((self.me, rule));
    }

    fn writes(&mut self) -> Option<&mut Writes<P>> {
        self.rig.slow_disks.then(|| &mut self.site().writes)
    }

    fn between_writes(&mut self) {
        self.observe(false);
    }

    fn crashes(&mut self) -> bool {
        self.crashed = self.rig.slips.cuts();
        self.crashed
    }
}
