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

use super::why::Why;
use super::{Answer, Call, Doing};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// How an operation affects or observes a set element.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    /// The operation adds an absent element (true) or removes a present one (false).
    Makes(bool),
    /// The operation observes that the element is present (true) or absent (false).
    Finds(bool),
    /// The operation never returned and changes nothing.
    Nothing,
}

impl Role {
    /// Classifies a call, or returns `None` if its response is impossible for a set.
    const fn of(call: &Call) -> Option<Self> {
        let told = match call.returned {
            None => None,
            Some((_, Answer::Done)) => Some(true),
            Some((_, Answer::Differs)) => Some(false),
            Some(_) => return None,
        };
        Some(match (call.doing, told) {
            (Doing::Add(_), Some(false)) | (Doing::Has(_), Some(true)) => Self::Finds(true),
            (Doing::Remove(_) | Doing::Has(_), Some(false)) => Self::Finds(false),
            (Doing::Add(_), _) => Self::Makes(true),
            (Doing::Remove(_), _) => Self::Makes(false),
            _ => Self::Nothing,
        })
    }
}

/// The current state of one set element. In each array, index 0 is for absence and index 1 is for presence.
struct Element {
    is_there: bool,
    /// The time at which the element was last added or removed.
    since: u64,
    /// The pending removes (index 0) and adds (index 1) of the element, as (return time, operation index), earliest
    /// return first.
    makers: [BinaryHeap<Reverse<(u64, u32)>>; 2],
    /// The indices of the operations that are waiting to observe the element as absent (index 0) or present (index 1).
    finders: [Vec<u32>; 2],
    order: Vec<u32>,
}

impl Element {
    fn called(&mut self, place: u32, role: Role, returns: u64) {
        match role {
            Role::Makes(there) => self.makers[usize::from(there)].push(Reverse((returns, place))),
            Role::Finds(there) if there == self.is_there => self.order.push(place),
            Role::Finds(there) => self.finders[usize::from(there)].push(place),
            Role::Nothing => {}
        }
    }

    /// Adds the element if it is absent, and removes it otherwise. Returns `None` if no pending operation can do so.
    fn turn(&mut self, now: u64) -> Option<()> {
        let there = !self.is_there;
        let Reverse((_, place)) = self.makers[usize::from(there)].pop()?;
        (self.is_there, self.since) = (there, now);
        self.order.push(place);
        self.order.append(&mut self.finders[usize::from(there)]);
        Some(())
    }

    /// Handles the return of an operation, which takes effect now at the latest.
    fn returned(&mut self, place: u32, role: Role, called: u64, now: u64) -> Option<()> {
        match role {
            Role::Makes(there) => {
                // The waiting operations are sorted by their returns. If this one is not the first of them,
                // it has taken effect already.
                let next = self.makers[usize::from(there)].peek();
                if next.is_none_or(|Reverse((_, next))| *next != place) {
                    return Some(());
                }
                if there == self.is_there {
                    self.turn(now)?;
                }
                self.turn(now)
            }
            Role::Finds(there) if there != self.is_there && self.since <= called => self.turn(now),
            Role::Finds(_) | Role::Nothing => Some(()),
        }
    }
}

/// Returns a linearization of the operations on one set element, or the reason why none exists. All of their events
/// must have distinct times.
pub(super) fn order(calls: &[Call], places: &[u32]) -> Result<Vec<u32>, Why> {
    let mut events = Vec::with_capacity(2 * places.len());
    for place in places {
        let call = &calls[*place as usize];
        let role = Role::of(call).ok_or_else(|| Why::clash(*place, None))?;
        events.push((call.called, false, *place, role));
        events.extend(call.returned.map(|(at, _)| (at, true, *place, role)));
    }
    events.sort_unstable_by_key(|(at, ..)| *at);
    let (makers, finders) = Default::default();
    let mut element = Element { is_there: false, since: 0, makers, finders, order: Vec::new() };
    let mut returned = 0;
    for (now, is_return, place, role) in events {
        let call = &calls[place as usize];
        if !is_return {
            element.called(place, role, call.returned.map_or(u64::MAX, |(at, _)| at));
        } else {
            let happens = element.returned(place, role, call.called, now);
            happens.ok_or(Why { deepest: returned, ..Why::default() })?;
            returned += 1;
        }
    }
    Ok(element.order)
}
