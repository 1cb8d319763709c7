//! Tracks the client requests that a node has redirected. If the same request comes back, the redirect target did
//! not reply.

use crate::model::{LocalTime, NodeId, NodeSet, RequestId, Span};
use std::collections::{BTreeMap, BTreeSet};

/// How long a request is remembered after its latest retry.
const KEPT: Span = Span::ms(60_000);

/// Expired requests are removed whenever the number of tracked requests reaches a multiple of this value.
const SWEEP: usize = 256;

/// The requests that were redirected to another node, each with caller-defined data.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct SentOn<T> {
    /// The time of each request's latest attempt, and its data.
    known: BTreeMap<RequestId, (LocalTime, T)>,
    /// The tracked requests, ordered by the time of their latest attempt.
    by_age: BTreeSet<(LocalTime, RequestId)>,
}

impl<T: Default> SentOn<T> {
    /// Records an attempt at a request. Returns the request's data if this is a retry, or `None` on the first attempt.
    pub fn again(&mut self, request: RequestId, now: LocalTime) -> Option<&mut T> {
        if !self.known.contains_key(&request) {
            if self.known.len() % SWEEP == SWEEP - 1 {
                while let Some(&(last, old)) = self.by_age.first()
                    && now >= last + KEPT
                {
                    self.forget(old);
                }
            }
            self.by_age.insert((now, request));
            self.known.insert(request, (now, T::default()));
            return None;
        }
        let (last, note) = self.known.get_mut(&request)?;
        self.by_age.remove(&(*last, request));
        self.by_age.insert((now, request));
        *last = now;
        Some(note)
    }

    /// Forgets a request, for example because the other node has received it. The next attempt counts as the first.
    pub fn forget(&mut self, request: RequestId) {
        if let Some((last, _)) = self.known.remove(&request) {
            self.by_age.remove(&(last, request));
        }
    }
}

impl SentOn<u32> {
    /// Returns the node to redirect a client to. The first attempt gets `preferred`, and each retry gets the next
    /// candidate.
    pub fn name(
        &mut self,
        request: RequestId,
        now: LocalTime,
        could: NodeSet,
        first: Option<NodeId>,
    ) -> Option<NodeId> {
        let tries = self.again(request, now).map_or(0, |tries| {
            *tries += 1;
            *tries as usize
        });
        let place = could.iter().position(|node| Some(node) == first).unwrap_or(0);
        could.iter().nth((place + tries) % could.len().max(1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::ClientId;

    #[test]
    fn what_is_asked_for_stays_and_the_rest_is_forgotten() {
        let mut sent_on = SentOn::<u8>::default();
        let request = |seq| RequestId { client: ClientId(0), seq };
        for seq in 1..=300 {
            assert_eq!(sent_on.again(request(seq), LocalTime(0)), None);
        }
        for seq in 1..=300 {
            assert_eq!(sent_on.again(request(seq), LocalTime(1)).copied(), Some(0), "however many there are");
        }
        let late = LocalTime(0) + KEPT + KEPT;
        assert!(sent_on.again(request(7), late).is_some());
        for seq in 301..=600 {
            sent_on.again(request(seq), late);
        }
        assert_eq!(sent_on.known.len(), 301);
        assert_eq!(sent_on.by_age.len(), 301);
        sent_on.forget(request(7));
        assert_eq!(sent_on.again(request(7), late), None);
    }

    #[test]
    fn who_comes_again_is_sent_to_each_in_turn() {
        let mut sent_on = SentOn::<u32>::default();
        let could: NodeSet = [1, 3, 4].map(NodeId).into_iter().collect();
        let mut name = |seq, first: Option<u8>| {
            let request = RequestId { client: ClientId(0), seq };
            sent_on.name(request, LocalTime(0), could, first.map(NodeId)).map(|node| node.0)
        };
        assert_eq!([(); 4].map(|()| name(1, Some(3))), [3, 4, 1, 3].map(Some));
        assert_eq!([name(2, Some(3)), name(3, None)], [3, 1].map(Some), "each request for itself");
        assert_eq!(sent_on.name(RequestId::default(), LocalTime(0), NodeSet::EMPTY, None), None);
    }
}
