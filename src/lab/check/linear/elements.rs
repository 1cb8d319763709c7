//! A single value of a set, decided in log-linear time, however often it is added and removed.
//!
//! Problem: every operation on a value shows whether the set contained it, and overlapping operations may
//! have happened in many orders.
//!
//! Idea: the values do not influence each other, so each one is an object of its own, which is present or
//! absent (locality, Herlihy and Wing 1990, §3.2). The events are processed in the order of time.
//!
//! - An operation that only finds the value present, or absent, takes effect as soon as this is so,
//!   because it changes nothing.
//! - An operation that adds or removes the value waits until some operation returns that needs the change.
//!   This excludes no order: all that could have happened earlier can still happen then, because no waiting
//!   operation has returned.
//! - If several operations could make the change, the one that returns first makes it. In an order where
//!   another one does, the two can be exchanged: both were called, and the other one returns later.
//!
//! So there is never a choice. If a change is needed and no operation can make it, there is no order.

use super::why::Why;
use super::{Answer, Call, Doing};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The role of an operation for the value.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    /// It makes the value present (true) or absent (false), and the value was not so before.
    Makes(bool),
    /// It finds the value present (true) or absent (false).
    Finds(bool),
    /// It never returned, and changes nothing.
    Nothing,
}

impl Role {
    /// The role of a call; `None` if no set gives such an answer.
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

/// The state of the value at a moment. In each pair of lists, the first is about its absence, the
/// second about its presence.
struct Element {
    is_there: bool,
    /// The time of the last change.
    since: u64,
    /// The operations that could make the change, the first return first.
    makers: [BinaryHeap<Reverse<(u64, u32)>>; 2],
    /// The operations that wait to find the value absent or present.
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

    /// Adds or removes the value; `None` if no operation can do it.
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

/// An order of the operations on a single value, or the reason why there is none. No two of their events
/// may be at the same time.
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
