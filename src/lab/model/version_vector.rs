//! Version vectors: the events of each node that a replica or client has seen.

use super::{Ballot, Command, Key, NodeId, RequestId, Value};
use std::cmp::Ordering;
use std::fmt;

/// A set of events. A node's n-th event is represented by a [`Ballot`] with round n.
///
/// For each node the vector counts the events seen without a gap, from the first on, as in the papers. Events
/// seen out of order are kept beside these counts until the gap closes, so that a vector never claims more
/// than was seen.
///
/// ```
/// use quorate_lab::model::{Ballot, NodeId, VersionVector};
/// let (x, y) = (NodeId(0), NodeId(1));
/// let mut seen = VersionVector::default();
/// seen.insert(Ballot::new(1, x));
/// seen.insert(Ballot::new(3, x));
/// assert_eq!((seen.count(x), seen.includes(Ballot::new(2, x))), (1, false));
/// seen.insert(Ballot::new(2, x));
/// assert_eq!(seen.count(x), 3);
/// let mut more = seen.clone();
/// more.insert(Ballot::new(1, y));
/// assert!(seen < more && more.covers(&seen));
/// assert_eq!(more.to_string(), "S1:3 S2:1");
/// ```
#[derive(Clone, PartialEq, Eq, Hash, Default)]
pub struct VersionVector {
    /// The number of contiguous events seen from each node, sorted by node. Zero counts are omitted.
    contiguous_counts: Vec<(NodeId, u32)>,
    /// The events seen after a gap, sorted.
    out_of_order: Vec<Ballot>,
}

impl VersionVector {
    /// The empty set.
    #[must_use]
    pub const fn new() -> Self {
        Self { contiguous_counts: Vec::new(), out_of_order: Vec::new() }
    }

    /// Returns the number of contiguous events seen from `node`, starting with its first.
    #[must_use]
    pub fn count(&self, node: NodeId) -> u32 {
        self.contiguous_counts
            .binary_search_by_key(&node, |(known, _)| *known)
            .map_or(0, |index| self.contiguous_counts[index].1)
    }

    /// Returns each node's number of contiguous events, sorted by node.
    #[must_use]
    pub fn counts(&self) -> &[(NodeId, u32)] {
        &self.contiguous_counts
    }

    /// The events that were seen out of order.
    #[must_use]
    pub fn beyond(&self) -> &[Ballot] {
        &self.out_of_order
    }

    /// Whether no event has been seen.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.contiguous_counts.is_empty() && self.out_of_order.is_empty()
    }

    /// Whether the event has been seen.
    #[must_use]
    pub fn includes(&self, event: Ballot) -> bool {
        event.round() <= self.count(event.node()) || self.out_of_order.binary_search(&event).is_ok()
    }

    /// Adds an event. Returns whether it was new.
    pub fn insert(&mut self, event: Ballot) -> bool {
        if event.round() == 0 || self.includes(event) {
            return false;
        }
        self.out_of_order.insert(self.out_of_order.partition_point(|other| *other < event), event);
        self.close_gaps();
        true
    }

    /// Adds all events of another vector. Returns whether any of them was new.
    pub fn join(&mut self, other: &Self) -> bool {
        if self.covers(other) {
            return false;
        }
        for (node, count) in &other.contiguous_counts {
            self.raise_count(*node, *count);
        }
        let mut own = std::mem::take(&mut self.out_of_order).into_iter().peekable();
        for event in &other.out_of_order {
            self.out_of_order.extend(std::iter::from_fn(|| own.next_if(|own| own < event)));
            self.out_of_order.push(own.next_if_eq(event).unwrap_or(*event));
        }
        self.out_of_order.extend(own);
        self.close_gaps();
        true
    }

    /// Whether this vector has all events of the other.
    #[must_use]
    pub fn covers(&self, other: &Self) -> bool {
        other.contiguous_counts.iter().all(|(node, count)| self.count(*node) >= *count)
            && other.out_of_order.iter().all(|event| self.includes(*event))
    }

    fn raise_count(&mut self, node: NodeId, to: u32) {
        match self.contiguous_counts.binary_search_by_key(&node, |(known, _)| *known) {
            Ok(index) => self.contiguous_counts[index].1 = self.contiguous_counts[index].1.max(to),
            Err(index) => self.contiguous_counts.insert(index, (node, to)),
        }
    }

    /// Merges events into their node's count once the gap before them has closed. `out_of_order` is sorted, so one
    /// pass is enough.
    fn close_gaps(&mut self) {
        let mut beyond = std::mem::take(&mut self.out_of_order);
        beyond.retain(|event| {
            let next = self.count(event.node()) + 1;
            if event.round() == next {
                self.raise_count(event.node(), next);
            }
            event.round() > next
        });
        self.out_of_order = beyond;
    }
}

/// A vector is less than another that has all its events and more. Two vectors that each have an event the
/// other lacks are concurrent, and not ordered.
impl PartialOrd for VersionVector {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        match (self.covers(other), other.covers(self)) {
            (true, true) => Some(Ordering::Equal),
            (true, false) => Some(Ordering::Greater),
            (false, true) => Some(Ordering::Less),
            (false, false) => None,
        }
    }
}

/// Formats as `S1:2 S2:1`, followed by any out-of-order events, such as `+4.S3`.
impl fmt::Display for VersionVector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, (node, count)) in self.contiguous_counts.iter().enumerate() {
            write!(f, "{}{node}:{count}", if index == 0 { "" } else { " " })?;
        }
        self.out_of_order.iter().try_for_each(|event| write!(f, " +{event}"))
    }
}

impl fmt::Debug for VersionVector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// A version of a key: a write, together with the earlier writes that its writer had seen.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Version {
    /// The key that was written.
    pub key: Key,
    /// The write's event ID at the node that accepted it. Events are counted per key.
    pub event: Ballot,
    /// The events of this key that the writer had seen.
    pub past: VersionVector,
    /// The value written.
    pub value: Value,
    /// The client's request.
    pub request: RequestId,
    /// The time of the write in µs, according to the clock of the node that accepted it.
    pub at: u64,
}

impl Version {
    /// The approximate size of the version in a message, in bytes.
    #[must_use]
    pub fn bytes(&self) -> u32 {
        Command::BYTES
            + 12
            + 5 * self.past.contiguous_counts.len() as u32
            + 4 * self.past.out_of_order.len() as u32
    }

    /// The events that a reader of this version has seen: its past and the write itself.
    #[must_use]
    pub fn clock(&self) -> VersionVector {
        let mut clock = self.past.clone();
        clock.insert(self.event);
        clock
    }

    /// Whether the writer of the other version had seen this one.
    #[must_use]
    pub fn is_covered_by(&self, other: &Self) -> bool {
        self.key == other.key && other.past.includes(self.event)
    }
}

/// The writes to a key that a client has seen. A node returns this opaque context with its reply, and the client
/// sends it back with its next request for the key.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct CausalContext {
    /// The writes that the client has seen.
    pub seen: VersionVector,
    /// The timestamp of the latest write that the client has seen, in µs.
    pub at: u64,
}

impl CausalContext {
    /// Merges another context into this one.
    pub fn join(&mut self, other: &Self) {
        self.seen.join(&other.seen);
        self.at = self.at.max(other.at);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const X: NodeId = NodeId(0);
    const Y: NodeId = NodeId(1);
    const Z: NodeId = NodeId(2);

    fn vector(counts: &[(NodeId, u32)]) -> VersionVector {
        let mut vector = VersionVector::new();
        for (node, count) in counts {
            for round in 1..=*count {
                vector.insert(Ballot::new(round, *node));
            }
        }
        vector
    }

    /// The example of Dynamo, Figure 3.
    #[test]
    fn the_versions_of_the_paper_are_ordered_as_it_says() {
        let [d1, d2] = [vector(&[(X, 1)]), vector(&[(X, 2)])];
        let (d3, d4) = (vector(&[(X, 2), (Y, 1)]), vector(&[(X, 2), (Z, 1)]));
        assert!(d1 < d2 && d2 < d3 && d2 < d4);
        assert_eq!(d3.partial_cmp(&d4), None, "in conflict");
        let mut context = d3.clone();
        assert!(context.join(&d4));
        assert_eq!(context.counts(), [(X, 2), (Y, 1), (Z, 1)]);
        let mut d5 = context.clone();
        d5.insert(Ballot::new(3, X));
        assert_eq!(d5.to_string(), "S1:3 S2:1 S3:1");
        assert!([d1, d2, d3, d4].iter().all(|older| *older < d5));
    }

    /// Compares random operations on vectors with the same operations on plain sets of events.
    #[test]
    fn vectors_are_sets_of_events() {
        use std::collections::BTreeSet;
        let mut state = 7u64;
        let mut chance = |bound: u64| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (state >> 33) % bound
        };
        let mut pool: Vec<(VersionVector, BTreeSet<Ballot>)> = vec![Default::default(); 4];
        for _ in 0..4_000 {
            let (to, from) = (chance(4) as usize, chance(4) as usize);
            let event = Ballot::new(1 + chance(6) as u32, NodeId(chance(3) as u8));
            if chance(3) == 0 {
                let (vector, set) = pool[from].clone();
                let grew = !set.is_subset(&pool[to].1);
                assert_eq!(pool[to].0.join(&vector), grew);
                pool[to].1.extend(set);
            } else {
                assert_eq!(pool[to].0.insert(event), pool[to].1.insert(event));
            }
            for ((a, one), (b, other)) in pool.iter().zip(pool.iter().skip(1)) {
                assert_eq!(a.covers(b), one.is_superset(other));
                assert_eq!(a == b, one == other, "one set has one form");
                assert_eq!(a.includes(event), one.contains(&event));
            }
            if pool[to].1.len() == 18 {
                pool[to] = Default::default();
            }
        }
    }
}
