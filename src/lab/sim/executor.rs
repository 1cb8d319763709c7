//! Executes a node's effects in order, holding back those that must wait for disk writes.
//!
//! The simulator, the model checker and the protocol tests have different networks and clocks. They share this code
//! so that a protocol behaves the same in all of them.

use super::writes::Writes;
use crate::model::{
    CausalContext, Durable, Effect, Effects, Entry, Fact, Index, NodeId, Outcome, Protocol, RequestId,
    SpanRange,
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
    fn reply(&mut self, request: RequestId, outcome: Outcome, context: Option<Arc<CausalContext>>);
    /// Records that a slot is decided.
    fn decide(&mut self, slot: Index, entry: Entry);
    /// Records which protocol rule the node applied, to explain its actions.
    fn because(&mut self, _rule: Fact) {}

    /// Returns the queue of pending disk writes, or `None` if writes are durable immediately.
    fn writes(&mut self) -> Option<&mut Writes<P>> {
        None
    }
    /// Returns [`Protocol::sends_after_writes`] for the node's configuration.
    fn sends_after_writes(&self, _message: &P::Message) -> bool {
        false
    }
    /// Called when the disk begins a write, which lasts until [`finish_write`] is called.
    fn write_begun(&mut self) {}
    /// Called between two writes that reach the disk in one batch. Property checks must see the intermediate state,
    /// because other nodes may have been told about it.
    fn between_writes(&mut self) {}
    /// Called before each effect. Returns true if the node crashes at this point, which discards the remaining effects.
    fn crashes(&mut self) -> bool {
        false
    }
}

/// Executes a node's effects in order, draining the list. If the disk has latency, writes and the effects that
/// [wait](Effect::waits) for them are queued until [`finish_write`].
pub fn carry_out<P: Protocol>(executor: &mut impl Executor<P>, effects: &mut Effects<P>) {
    for effect in effects.drain() {
        if must_queue(executor, &effect)
            && let Some(writes) = executor.writes()
        {
            writes.push(effect);
        } else if executor.crashes() {
            return;
        } else {
            execute_effect(executor, effect);
        }
    }
    begin_write(executor);
}

/// Makes the current write durable, executes the effects that were waiting for it, and starts the next write.
pub fn finish_write<P: Protocol>(executor: &mut impl Executor<P>) {
    let Some(writes) = executor.writes() else { return };
    for (place, effect) in writes.complete_write().enumerate() {
        if place > 0 && matches!(effect, Effect::Persist(_)) {
            executor.between_writes();
        }
        if executor.crashes() {
            return;
        }
        execute_effect(executor, effect);
    }
    begin_write(executor);
}

/// Returns whether an effect is a write to a disk with latency, or has to wait for earlier writes.
#[inline(always)]
fn must_queue<P: Protocol>(executor: &mut impl Executor<P>, effect: &Effect<P>) -> bool {
    let Some(writes) = executor.writes() else { return false };
    matches!(effect, Effect::Persist(_))
        || writes.waiting() > 0
            && (effect.waits()
                || matches!(effect, Effect::Send { message, .. } if executor.sends_after_writes(message)))
}

fn begin_write<P: Protocol>(executor: &mut impl Executor<P>) {
    if executor.writes().is_some_and(Writes::maybe_start_write) {
        executor.write_begun();
    }
}

#[inline(always)]
fn execute_effect<P: Protocol>(executor: &mut impl Executor<P>, effect: Effect<P>) {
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
