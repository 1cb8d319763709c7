//! Uses the results of reads to prune the search for a register that supports string appends.
//!
//! Problem: each order of overlapping appends produces a different string, so the search never revisits a state and
//! memoisation does not help.
//!
//! Idea: a string that is not a prefix of any read result is never observed before it is overwritten, so all such
//! strings are merged into one state, [`UNOBSERVED_STATE`]. A state is also pruned if neither appends nor a
//! remaining write can turn it into the results of the next reads.

use super::part::Happened;
use super::{Answer, Call, Datum, Doing, Object, State};
use std::collections::BTreeMap;
use std::ops::Bound;

/// The state that represents every string that is not a prefix of any read result.
pub(super) const UNREAD: State = State(u32::MAX - 2);

/// The number of string bytes whose comparison costs one unit of the linearizability search's budget. One unit is
/// the cost of examining one operation.
const BYTES: usize = 64;

/// A read with a known result.
struct Read {
    /// The read's index among the completed operations.
    number: u32,
    returned: u64,
    text: String,
}

/// A write that replaces the whole string.
struct Write {
    /// The write's index among the completed operations, or `None` if it never returned.
    number: Option<u32>,
    called: u64,
    text: String,
}

/// The reads and writes of one key, used to prune search states.
pub(super) struct Growth {
    /// The reads, in the order in which they returned.
    reads: Vec<Read>,
    writes: Vec<Write>,
    /// The texts that were read, each with its index in `reads`.
    texts: BTreeMap<Box<str>, u32>,
    /// A cache that maps an appended value to 1 if some read result contains it, and to 0 otherwise.
    seen: BTreeMap<Datum, u32>,
    /// The work that has not yet been charged to the search's budget, in operations examined.
    pub(super) looks: u64,
}

fn text(object: &Object, value: Datum) -> String {
    if value == Datum::NIL { String::new() } else { object.text(value) }
}

impl Growth {
    /// Creates a pruner, or returns `None` unless the operations include an append and are all appends, reads or
    /// writes. For each completed operation, in order of return, `returned` yields its index among the completed
    /// operations and its index in `calls`.
    pub(super) fn new(
        object: &Object,
        calls: &[Call],
        places: &[u32],
        returned: &mut dyn Iterator<Item = (u32, u32)>,
    ) -> Option<Self> {
        let all = || places.iter().map(|place| &calls[*place as usize]);
        let is_plain = |call: &Call| matches!(call.doing, Doing::Read | Doing::Write(_) | Doing::Append(_));
        let grows = |call: &Call| matches!(call.doing, Doing::Append(_)) && object.model().takes(call.doing);
        if !all().any(grows) || !all().all(is_plain) {
            return None;
        }
        let (mut reads, mut writes, mut texts) = (Vec::new(), Vec::new(), BTreeMap::new());
        let returned = returned.map(|(number, place)| (Some(number), &calls[place as usize]));
        let pending = all().filter(|call| call.returned.is_none()).map(|call| (None, call));
        for (number, call) in returned.chain(pending) {
            if let Doing::Write(value) = call.doing {
                writes.push(Write { number, called: call.called, text: text(object, value) });
            } else if let (Doing::Read, Some(number), Some((returned, Answer::Value(value)))) =
                (call.doing, number, call.returned)
            {
                let text = text(object, value);
                texts.insert(text.as_str().into(), reads.len() as u32);
                reads.push(Read { number, returned, text });
            }
        }
        Some(Self { reads, writes, texts, seen: BTreeMap::new(), looks: 0 })
    }

    /// Returns the state from which the search should continue after an operation produces `state`, or `None` if
    /// `state` makes the result of an upcoming read impossible. All operations that return before `now` must
    /// already be linearized.
    pub(super) fn after(
        &mut self,
        object: &Object,
        state: State,
        now: u64,
        happened: &Happened,
    ) -> Option<State> {
        /// The number of upcoming reads whose results a search state is checked against.
        const AHEAD: usize = 8;
        let held = (state != UNREAD).then(|| text(object, Datum(state.0))).filter(|held| self.is_begun(held));
        self.looks += held.as_ref().map_or(0, |held| held.len() / BYTES) as u64;
        let next = &self.reads[self.reads.partition_point(|read| read.returned < now)..];
        for read in next.iter().filter(|read| !happened.has(read.number)).take(AHEAD) {
            if held.as_ref().is_some_and(|held| read.text.starts_with(held)) {
                continue;
            }
            let may_begin = |write: &Write| {
                write.called <= read.returned
                    && write.number.is_none_or(|number| !happened.has(number))
                    && read.text.starts_with(&write.text)
            };
            let found = self.writes.iter().position(may_begin);
            self.looks += found.unwrap_or(self.writes.len()) as u64 / 32;
            found?;
        }
        Some(if held.is_some() { state } else { UNREAD })
    }

    /// Returns whether `text` is a prefix of some read result.
    fn is_begun(&self, text: &str) -> bool {
        let mut later = self.texts.range::<str, _>((Bound::Included(text), Bound::Unbounded));
        later.next().is_some_and(|(read, _)| read.starts_with(text))
    }

    /// Returns whether no read result contains `value`. If so, appending it can safely be linearized while the
    /// state is [`UNOBSERVED_STATE`].
    pub(super) fn is_unseen(&mut self, object: &Object, value: Datum) -> bool {
        if let Some(seen) = self.seen.get(&value) {
            return *seen == 0;
        }
        let part = text(object, value);
        let is_seen = self.reads.iter().any(|read| {
            self.looks += (read.text.len() / BYTES) as u64;
            read.text.contains(&part)
        });
        self.seen.insert(value, is_seen.into());
        !is_seen
    }
}
