//! Interns the states of a queue, so that equal contents have the same ID.
//!
//! Problem: a search visits as many queue states as there are operations, and each state may hold just as many
//! values. Idea: all values ever enqueued form a linked list, and a state is a suffix of that list, so a step does
//! not copy the queue. Equal states on different lists are found with a rolling hash of the values, and then
//! compared.

use super::Datum;
use std::collections::BTreeMap;

/// An enqueued value, linked to the values that were enqueued before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct QueueListNode {
    prev: u32,
    /// A jump pointer to an earlier item, which makes any item reachable in a logarithmic number of steps.
    jump_pointer: u32,
    /// The number of items that precede this one in the list.
    depth: u32,
    value: Datum,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct QueueContents {
    /// The index of the list node that holds the queue's last value.
    tail_item: u32,
    /// The number of items in the queue.
    len: u32,
    /// A polynomial hash of the values, in which the first value has the lowest exponent.
    rolling_hash: u64,
    /// The ID of the next queue state with the same length and hash.
    next_collision: Option<u32>,
}

/// All queue states seen so far. ID 0 is the empty queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct QueueInterner {
    items: Vec<QueueListNode>,
    contents: Vec<QueueContents>,
    id_by_len_and_hash: BTreeMap<(u32, u64), u32>,
}

/// The base of the rolling hash. It is odd, so it has a multiplicative inverse.
const HASH_BASE: u64 = 0x9e37_79b9_7f4a_7c15;
const HASH_BASE_INVERSE: u64 = modular_inverse(HASH_BASE);

/// Computes the multiplicative inverse modulo 2^64 by Newton's method. Each iteration doubles the number of correct
/// bits.
const fn modular_inverse(odd: u64) -> u64 {
    let (mut found, mut step) = (odd, 0);
    while step < 6 {
        found = found.wrapping_mul(2u64.wrapping_sub(odd.wrapping_mul(found)));
        step += 1;
    }
    found
}

const fn hash_value(value: Datum) -> u64 {
    let mixed = (value.0 as u64 + 1).wrapping_mul(0xff51_afd7_ed55_8ccd);
    mixed ^ (mixed >> 31)
}

impl Default for QueueInterner {
    /// Creates an interner that contains only the empty queue.
    fn default() -> Self {
        // A sentinel that precedes the first item of every list.
        let items = vec![QueueListNode { prev: 0, jump_pointer: 0, depth: 0, value: Datum::NIL }];
        let contents = vec![QueueContents { tail_item: 0, len: 0, rolling_hash: 0, next_collision: None }];
        Self { items, contents, id_by_len_and_hash: BTreeMap::from([((0, 0), 0)]) }
    }
}

impl QueueInterner {
    /// Returns the number of distinct queue states.
    pub(super) fn len(&self) -> usize {
        self.contents.len()
    }

    /// Returns the ID of the state after adding `value` to the end of `queue`.
    pub(super) fn enqueue(&mut self, queue: u32, value: Datum) -> u32 {
        let QueueContents { tail_item, len, rolling_hash: old, .. } = self.get(queue);
        let new = old.wrapping_add(hash_value(value).wrapping_mul(HASH_BASE.wrapping_pow(len)));
        let find = |known: &QueueContents| {
            let end = self.items[known.tail_item as usize];
            end.value == value && self.suffixes_equal(end.prev, tail_item, len)
        };
        if let Some(known) = self.find(len + 1, new, find) {
            return known;
        }
        let QueueListNode { jump_pointer, depth, .. } = self.items[tail_item as usize];
        let further = self.items[jump_pointer as usize];
        // Two jumps of equal length are merged into one (Myers, *An Applicative Random-Access Stack*, 1983).
        let is_twice =
            depth - further.depth == further.depth - self.items[further.jump_pointer as usize].depth;
        let jump_pointer = if is_twice { further.jump_pointer } else { tail_item };
        let item = self.items.len() as u32;
        self.items.push(QueueListNode { prev: tail_item, jump_pointer, depth: depth + 1, value });
        self.insert_state(item, len + 1, new)
    }

    /// Returns the first value and the ID of the state without it, or `None` if the queue is empty.
    pub(super) fn dequeue(&mut self, queue: u32) -> Option<(Datum, u32)> {
        let QueueContents { tail_item, len, rolling_hash: old, .. } = self.get(queue);
        let len = len.checked_sub(1)?;
        let depth = self.items[tail_item as usize].depth - len;
        let mut first = tail_item;
        while self.items[first as usize].depth > depth {
            let QueueListNode { prev, jump_pointer, .. } = self.items[first as usize];
            first = if self.items[jump_pointer as usize].depth >= depth { jump_pointer } else { prev };
        }
        let value = self.items[first as usize].value;
        let new = old.wrapping_sub(hash_value(value)).wrapping_mul(HASH_BASE_INVERSE);
        let find = |known: &QueueContents| self.suffixes_equal(known.tail_item, tail_item, len);
        Some((value, self.find(len, new, find).unwrap_or_else(|| self.insert_state(tail_item, len, new))))
    }

    fn get(&self, queue: u32) -> QueueContents {
        let empty = QueueContents { tail_item: 0, len: 0, rolling_hash: 0, next_collision: None };
        self.contents.get(queue as usize).copied().unwrap_or(empty)
    }

    fn find(&self, len: u32, hash: u64, is_match: impl Fn(&QueueContents) -> bool) -> Option<u32> {
        let mut next = self.id_by_len_and_hash.get(&(len, hash)).copied();
        while let Some(number) = next {
            let contents = self.get(number);
            if is_match(&contents) {
                return next;
            }
            next = contents.next_collision;
        }
        None
    }

    fn insert_state(&mut self, tail_item: u32, len: u32, rolling_hash: u64) -> u32 {
        let number = self.contents.len() as u32;
        let next_collision = self.id_by_len_and_hash.insert((len, rolling_hash), number);
        self.contents.push(QueueContents { tail_item, len, rolling_hash, next_collision });
        number
    }

    /// Returns whether the lists that end at items `a` and `b` have the same last `len` values.
    fn suffixes_equal(&self, mut a: u32, mut b: u32, len: u32) -> bool {
        for _ in 0..len {
            if a == b {
                return true;
            }
            let (one, other) = (self.items[a as usize], self.items[b as usize]);
            if one.value != other.value {
                return false;
            }
            (a, b) = (one.prev, other.prev);
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::VecDeque;

    #[test]
    fn equal_contents_have_one_number() {
        let (mut queues, mut known) = (QueueInterner::default(), BTreeMap::from([(Vec::new(), 0)]));
        let mut random = 1u64;
        for _ in 0..200 {
            let (mut queue, mut plain) = (0, VecDeque::new());
            for _ in 0..40 {
                random =
                    random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
                let what = random >> 60;
                if what < 6 {
                    let taken = queues.dequeue(queue);
                    assert_eq!(taken.map(|(value, _)| value), plain.pop_front());
                    queue = taken.map_or(queue, |(_, rest)| rest);
                } else {
                    let value = Datum((what % 3) as u32);
                    queue = queues.enqueue(queue, value);
                    plain.push_back(value);
                }
                let contents: Vec<Datum> = plain.iter().copied().collect();
                let number = *known.entry(contents.clone()).or_insert(queue);
                assert_eq!(number, queue, "{contents:?}");
            }
        }
        assert_eq!(queues.len(), known.len(), "and different contents different ones");
    }

    #[test]
    fn fingerprints_that_are_the_same_are_no_harm() {
        let mut queues = QueueInterner::default();
        let one = queues.enqueue(0, Datum(1));
        // Gives the contents a wrong fingerprint, that of `2`.
        let hash = hash_value(Datum(2));
        queues.contents[one as usize].rolling_hash = hash;
        queues.id_by_len_and_hash.insert((1, hash), one);
        let two = queues.enqueue(0, Datum(2));
        assert_ne!(one, two);
        assert_eq!(queues.enqueue(0, Datum(2)), two);
        assert_eq!(queues.dequeue(two).map(|(value, _)| value), Some(Datum(2)));
    }
}
