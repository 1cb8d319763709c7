//! Carries out the effects of a node: in their order, and behind the barrier of its disk.
//!
//! The simulator, the explorer and the tests of protocols differ in their networks and clocks. They share the
//! rules in this file, so that a protocol means the same in all of them.

use super::writes::Writes;
use crate::model::{
    Context, Durable, Effect, Effects, Entry, Fact, Index, NodeId, Outcome, Protocol, RequestId, SpanRange,
};
use std::sync::Arc;

/// The network, timers, disk and clients of a single node. [`carry_out`] and [`finish_write`] call a method for
/// each [`Effect`] when it is due.
pub trait Executor<P: Protocol> {
    /// Sends a message, possibly to the node itself.
    fn send(&mut self, to: NodeId, message: P::Message);
    /// Starts or restarts a timer.
    fn set_timer(&mut self, timer: P::Timer, range: SpanRange);
    /// Stops a timer.
    fn cancel_timer(&mut self, timer: P::Timer);
    /// The contents of the disk. A write is applied to them when it becomes durable.
    fn disk(&mut self) -> &mut P::Durable;
    /// Answers a client.
    fn reply(&mut self, request: RequestId, outcome: Outcome, context: Option<Arc<Context>>);
    /// Notes that a slot is decided.
    fn decide(&mut self, slot: Index, entry: Entry);
    /// Notes the rule that fired.
    fn because(&mut self, _rule: Fact) {}

    /// The queue in front of a disk that takes time; `None` if writes are durable at once.
    fn writes(&mut self) -> Option<&mut Writes<P>> {
        None
    }
    /// Called when the disk begins a write, which lasts until [`finish_write`] is called.
    fn write_begun(&mut self) {}
    /// Called between two changes that reach the disk together. Properties must see the state in between,
    /// because other nodes may have been told of it.
    fn between_writes(&mut self) {}
    /// Asked before each effect. Returns true if the node crashes here, which loses the remaining effects.
    fn crashes(&mut self) -> bool {
        false
    }
}

/// Carries out the effects of a step in order, and leaves the list empty. With a disk that takes time, writes
/// and the effects that [wait](Effect::waits) for them are kept until [`finish_write`].
pub fn carry_out<P: Protocol>(executor: &mut impl Executor<P>, effects: &mut Effects<P>) {
    for effect in effects.drain() {
        if let Some(writes) = executor.writes().filter(|writes| writes.holds(&effect)) {
            writes.push(effect);
        } else if executor.crashes() {
            return;
        } else {
            perform(executor, effect);
        }
    }
    begin_write(executor);
}

/// Makes the write under way durable, carries out the effects that waited for it, and begins the next write.
pub fn finish_write<P: Protocol>(executor: &mut impl Executor<P>) {
    let Some(writes) = executor.writes() else { return };
    for (place, effect) in writes.written().enumerate() {
        if place > 0 && matches!(effect, Effect::Persist(_)) {
            executor.between_writes();
        }
        if executor.crashes() {
            return;
        }
        perform(executor, effect);
    }
    begin_write(executor);
}

fn begin_write<P: Protocol>(executor: &mut impl Executor<P>) {
    if executor.writes().is_some_and(Writes::begin) {
        executor.write_begun();
    }
}

#[inline(always)]
fn perform<P: Protocol>(executor: &mut impl Executor<P>, effect: Effect<P>) {
    match effect {
        Effect::Send { to, message } => executor.send(to, message),
        Effect::SetTimer { timer, range } => executor.set_timer(timer, range),
        Effect::CancelTimer(timer) => executor.cancel_timer(timer),
        Effect::Persist(write) => executor.disk().apply(&write),
        Effect::Reply { request, outcome, context } => executor.reply(request, outcome, context),
        Effect::Decide { slot, entry } => executor.decide(slot, entry),
        Effect::Because(rule) => executor.because(rule),
    }
}
