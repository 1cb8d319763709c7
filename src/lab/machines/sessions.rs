//! The exact set of requests that were seen, so that a request can be retried any number of times and
//! is applied at most once.

use crate::model::{ClientId, Index, Log, RequestId};
use std::collections::BTreeMap;

/// A set of request IDs, stored as ranges of sequence numbers. Clients number their requests consecutively, so even
/// a long-running client usually needs only one range.
///
/// ```
/// use quorate_lab::machines::Sessions;
/// use quorate_lab::model::{ClientId, RequestId};
/// let request = |seq| RequestId { client: ClientId(0), seq };
/// let mut seen = Sessions::default();
/// assert!(seen.insert(request(1)) && seen.insert(request(3)) && !seen.insert(request(1)));
/// assert!(!seen.contains(request(2)));
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Sessions {
    ranges_by_client: BTreeMap<ClientId, Vec<SeqRange>>,
}

/// An inclusive range of sequence numbers. A client's ranges are sorted, and never overlap or touch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct SeqRange {
    first: u32,
    last: u32,
}

impl Sessions {
    /// Returns a copy of this set that also contains the requests in `log` from index `first` onwards.
    #[must_use]
    pub fn and_logged(&self, log: &Log, first: Index) -> Self {
        let mut all = self.clone();
        let requests = log.iter_from(first).map(|entry| entry.command.request);
        for request in requests.filter(|request| request.seq != 0) {
            all.insert(request);
        }
        all
    }

    /// Adds a request. Returns whether it was new.
    #[inline]
    pub fn insert(&mut self, request: RequestId) -> bool {
        // Fast path: the request nearly always has the client's next sequence number.
        if let Some(range) =
            self.ranges_by_client.get_mut(&request.client).and_then(|ranges| ranges.last_mut())
            && range.last.checked_add(1) == Some(request.seq)
        {
            range.last = request.seq;
            return true;
        }
        self.insert_slow_path(request)
    }

    #[cold]
    fn insert_slow_path(&mut self, RequestId { client, seq }: RequestId) -> bool {
        let runs = self.ranges_by_client.entry(client).or_default();
        let place = runs.partition_point(|run| run.first <= seq);
        let before = place.checked_sub(1);
        if before.is_some_and(|before| runs[before].last >= seq) {
            return false;
        }
        let joins_before = before.filter(|before| runs[*before].last + 1 == seq);
        let joins_after = runs.get(place).is_some_and(|run| run.first == seq + 1);
        match (joins_before, joins_after) {
            (Some(before), true) => {
                runs[before].last = runs[place].last;
                runs.remove(place);
            }
            (Some(before), false) => runs[before].last = seq,
            (None, true) => runs[place].first = seq,
            (None, false) => runs.insert(place, SeqRange { first: seq, last: seq }),
        }
        true
    }

    /// The approximate size of the set in a message, in bytes.
    #[must_use]
    pub fn bytes(&self) -> u32 {
        self.ranges_by_client.values().map(|ranges| 2 + 8 * ranges.len() as u32).sum()
    }

    /// Whether the set contains a request.
    #[must_use]
    pub fn contains(&self, request: RequestId) -> bool {
        let Some(ranges) = self.ranges_by_client.get(&request.client) else { return false };
        let index = ranges.partition_point(|range| range.first <= request.seq);
        index.checked_sub(1).is_some_and(|before| ranges[before].last >= request.seq)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn the_same_as_a_plain_set() {
        let (mut seen, mut plain, mut state) = (Sessions::default(), BTreeSet::new(), 7u32);
        for _ in 0..4_000 {
            state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            let request = RequestId { client: ClientId((state >> 30) as u16), seq: (state >> 16) % 300 };
            assert_eq!(seen.contains(request), plain.contains(&request));
            assert_eq!(seen.insert(request), plain.insert(request), "{request}");
        }
        for ranges in seen.ranges_by_client.values() {
            assert!(ranges.windows(2).all(|pair| pair[0].last + 1 < pair[1].first));
        }
    }
}
