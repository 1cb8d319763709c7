//! What the reads of a text that is appended to say about the states of a search.
//!
//! Problem: every order of overlapping appends gives another text, so a search never meets a state again.
//!
//! Idea: a text that no read begins with cannot be seen before it is overwritten, so all such texts are one
//! state, [`UNREAD`]. And a text must be able to become what the next reads found: by growing, or by a write
//! that is still to come.

use super::part::Happened;
use super::{Answer, Call, Datum, Doing, Object, State};
use std::collections::BTreeMap;
use std::ops::Bound;

/// Stands for every text that no read begins with.
pub(super) const UNREAD: State = State(u32::MAX - 2);

/// The number of bytes that are compared in the time in which a search examines an operation.
const BYTES: usize = 64;

/// A read with a known answer.
struct Read {
    /// Its number among the returned operations.
    number: u32,
    returned: u64,
    text: String,
}

/// A write of a whole text.
struct Write {
    /// Its number among the returned operations; `None` if it never returned.
    number: Option<u32>,
    called: u64,
    text: String,
}

/// The reads and writes of one key.
pub(super) struct Growth {
    /// In the order of their returns.
    reads: Vec<Read>,
    writes: Vec<Write>,
    /// The texts that were read, each with its index in `reads`.
    texts: BTreeMap<Box<str>, u32>,
    /// For the appended values that were asked about, 1 if some read contains them and 0 if none does.
    seen: BTreeMap<Datum, u32>,
    /// The work since it was last taken, in operations examined.
    pub(super) looks: u64,
}

fn text(object: &Object, value: Datum) -> String {
    if value == Datum::NIL { String::new() } else { object.text(value) }
}

impl Growth {
    /// `None` unless the operations are appends, reads and writes. `returned` has the number and the index in
    /// `calls` of each operation that returned, in the order of the returns.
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

    /// The state that a search continues with after an operation has left `state`; `None` if one of the next
    /// reads can then not get its answer. All operations that return before `now` have happened.
    pub(super) fn after(
        &mut self,
        object: &Object,
        state: State,
        now: u64,
        happened: &Happened,
    ) -> Option<State> {
        /// The number of reads to look ahead.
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

    /// Whether some read begins with a text.
    fn is_begun(&self, text: &str) -> bool {
        let mut later = self.texts.range::<str, _>((Bound::Included(text), Bound::Unbounded));
        later.next().is_some_and(|(read, _)| read.starts_with(text))
    }

    /// Whether no read contains a value. An append of it can then as well happen while the text is [`UNREAD`].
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
