//! Checks the operations on one element of a set in log-linear time, however often the element is added and removed.
//!
//! Problem: every operation on a value shows whether the set contained it, and overlapping operations may
//! have happened in many orders.
//!
//! Idea: the values do not influence each other, so each one is an object of its own, which is present or
//! absent (locality, Herlihy and Wing 1990, §3.2). The events are processed in the order of time.
//!
//! - An operation that only observes the value as present or absent takes effect as soon as its observation is
//!   true, because it changes nothing.
//! - An operation that adds or removes the value is deferred until a returning operation needs the change. This
//!   rules out no valid order, because no deferred operation has returned, so anything that could have happened
//!   earlier can still happen then.
//! - If several operations could make the change, the one that returns first is chosen. In any order that uses
//!   another one, the two can be swapped, because both have been invoked and the other one returns later.
//!
//! The algorithm therefore never backtracks. If a change is needed and no operation can make it, the history is not
//! linearizable.

use super::violation_hint::ViolationHint;
use super::{Call, ObjectOperation, ObjectResponse};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// How an operation affects or observes a set element.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MembershipEffect {
    /// The operation adds an absent element (true) or removes a present one (false).
    ChangesTo(bool),
    /// The operation observes that the element is present (true) or absent (false).
    Observes(bool),
    /// The operation never returned and changes nothing.
    NoEffect,
}

impl MembershipEffect {
    /// Classifies a call, or returns `None` if its response is impossible for a set.
    const fn from_call(call: &Call) -> Option<Self> {
        let succeeded = match call.returned {
            None => None,
            Some((_, ObjectResponse::Done)) => Some(true),
            Some((_, ObjectResponse::Differs)) => Some(false),
            Some(_) => return None,
        };
        Some(match (call.doing, succeeded) {
            (ObjectOperation::Add(_), Some(false)) | (ObjectOperation::Has(_), Some(true)) => {
                Self::Observes(true)
            }
            (ObjectOperation::Remove(_) | ObjectOperation::Has(_), Some(false)) => Self::Observes(false),
            (ObjectOperation::Add(_), _) => Self::ChangesTo(true),
            (ObjectOperation::Remove(_), _) => Self::ChangesTo(false),
            _ => Self::NoEffect,
        })
    }
}

/// The current state of one set element. In each array, index 0 is for absence and index 1 is for presence.
#[derive(Default)]
struct SetElementState {
    is_present: bool,
    /// The time at which the element was last added or removed.
    last_change_at: u64,
    /// The pending removes (index 0) and adds (index 1) of the element, as (return time, operation index), earliest
    /// return first.
    pending_updates: [BinaryHeap<Reverse<(u64, u32)>>; 2],
    /// The indices of the operations that are waiting to observe the element as absent (index 0) or present (index 1).
    pending_observers: [Vec<u32>; 2],
    linearization: Vec<u32>,
}

impl SetElementState {
    fn on_invoke(&mut self, op_index: u32, effect: MembershipEffect, returns: u64) {
        match effect {
            MembershipEffect::ChangesTo(present) => {
                self.pending_updates[usize::from(present)].push(Reverse((returns, op_index)))
            }
            MembershipEffect::Observes(present) if present == self.is_present => {
                self.linearization.push(op_index)
            }
            MembershipEffect::Observes(present) => {
                self.pending_observers[usize::from(present)].push(op_index)
            }
            MembershipEffect::NoEffect => {}
        }
    }

    /// Adds the element if it is absent, and removes it otherwise. Returns `None` if no pending operation can do so.
    fn toggle_presence(&mut self, now: u64) -> Option<()> {
        let present = !self.is_present;
        let Reverse((_, op_index)) = self.pending_updates[usize::from(present)].pop()?;
        (self.is_present, self.last_change_at) = (present, now);
        self.linearization.push(op_index);
        self.linearization.append(&mut self.pending_observers[usize::from(present)]);
        Some(())
    }

    /// Handles the return of an operation, which takes effect now at the latest.
    fn on_return(&mut self, op_index: u32, effect: MembershipEffect, called: u64, now: u64) -> Option<()> {
        match effect {
            MembershipEffect::ChangesTo(present) => {
                // The waiting operations are sorted by their returns. If this one is not the first of them,
                // it has taken effect already.
                let next = self.pending_updates[usize::from(present)].peek();
                if next.is_none_or(|Reverse((_, next))| *next != op_index) {
                    return Some(());
                }
                if present == self.is_present {
                    self.toggle_presence(now)?;
                }
                self.toggle_presence(now)
            }
            MembershipEffect::Observes(present)
                if present != self.is_present && self.last_change_at <= called =>
            {
                self.toggle_presence(now)
            }
            MembershipEffect::Observes(_) | MembershipEffect::NoEffect => Some(()),
        }
    }
}

/// Returns a linearization of the operations on one set element, or the reason why none exists. All of their events
/// must have distinct times.
pub(super) fn linearize(calls: &[Call], op_indices: &[u32]) -> Result<Vec<u32>, ViolationHint> {
    let mut events = Vec::with_capacity(2 * op_indices.len());
    for op_index in op_indices {
        let call = &calls[*op_index as usize];
        let effect =
            MembershipEffect::from_call(call).ok_or_else(|| ViolationHint::from_conflict(*op_index, None))?;
        events.push((call.called, false, *op_index, effect));
        events.extend(call.returned.map(|(at, _)| (at, true, *op_index, effect)));
    }
    events.sort_unstable_by_key(|(at, ..)| *at);
    let mut element = SetElementState::default();
    let mut returned = 0;
    for (now, is_return, op_index, effect) in events {
        let call = &calls[op_index as usize];
        if !is_return {
            element.on_invoke(op_index, effect, call.returned.map_or(u64::MAX, |(at, _)| at));
        } else {
            let happens = element.on_return(op_index, effect, call.called, now);
            happens.ok_or(ViolationHint { valid_prefix_len: returned, ..ViolationHint::default() })?;
            returned += 1;
        }
    }
    Ok(element.linearization)
}
