//! Tracks the client requests that a node has redirected. If the same request comes back, the redirect target did
//! not reply.

use crate::model::{LocalTime, NodeId, NodeSet, RequestId, Span};
use std::collections::{BTreeMap, BTreeSet};

/// How long a request is remembered after its latest retry.
const RETENTION_PERIOD: Span = Span::ms(60_000);

/// Expired requests are removed whenever the number of tracked requests reaches a multiple of this value.
const REQUESTS_PER_CLEANUP: usize = 256;

/// The requests that were redirected to another node, each with caller-defined data.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct RedirectTracker<T> {
    /// The time of each request's latest attempt, and its data.
    requests: BTreeMap<RequestId, (LocalTime, T)>,
    /// The tracked requests, ordered by the time of their latest attempt.
    by_age: BTreeSet<(LocalTime, RequestId)>,
}

impl<T: Default> RedirectTracker<T> {
    /// Records an attempt at a request. Returns the request's data if this is a retry, or `None` on the first attempt.
    pub(crate) fn record_attempt(&mut self, request: RequestId, now: LocalTime) -> Option<&mut T> {
        if !self.requests.contains_key(&request) {
            if self.requests.len() % REQUESTS_PER_CLEANUP == REQUESTS_PER_CLEANUP - 1 {
                while let Some(&(last, old)) = self.by_age.first()
                    && now >= last + RETENTION_PERIOD
                {
                    self.forget(old);
                }
            }
            self.by_age.insert((now, request));
            self.requests.insert(request, (now, T::default()));
            return None;
        }
        let (last, note) = self.requests.get_mut(&request)?;
        self.by_age.remove(&(*last, request));
        self.by_age.insert((now, request));
        *last = now;
        Some(note)
    }

    /// Forgets a request, for example because the other node has received it. The next attempt counts as the first.
    pub(crate) fn forget(&mut self, request: RequestId) {
        if let Some((last, _)) = self.requests.remove(&request) {
            self.by_age.remove(&(last, request));
        }
    }
}

impl RedirectTracker<u32> {
    /// Returns the node to redirect a client to. The first attempt gets `preferred`, and each retry gets the next
    /// candidate.
    pub(crate) fn redirect_target(
        &mut self,
        request: RequestId,
        now: LocalTime,
        candidates: NodeSet,
        preferred: Option<NodeId>,
    ) -> Option<NodeId> {
        let tries = self.record_attempt(request, now).map_or(0, |tries| {
            *tries += 1;
            *tries as usize
        });
        let place = candidates.iter().position(|node| Some(node) == preferred).unwrap_or(0);
        candidates.iter().nth((place + tries) % candidates.len().max(1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::ClientId;

    #[test]
    fn what_is_asked_for_stays_and_the_rest_is_forgotten() {
        let mut sent_on = RedirectTracker::<u8>::default();
        let request = |seq| RequestId { client: ClientId(0), seq };
        for seq in 1..=300 {
            assert_eq!(sent_on.record_attempt(request(seq), LocalTime(0)), None);
        }
        for seq in 1..=300 {
            assert_eq!(
                sent_on.record_attempt(request(seq), LocalTime(1)).copied(),
                Some(0),
                "however many there are"
            );
        }
        let late = LocalTime(0) + RETENTION_PERIOD + RETENTION_PERIOD;
        assert!(sent_on.record_attempt(request(7), late).is_some());
        for seq in 301..=600 {
            sent_on.record_attempt(request(seq), late);
        }
        assert_eq!(sent_on.requests.len(), 301);
        assert_eq!(sent_on.by_age.len(), 301);
        sent_on.forget(request(7));
        assert_eq!(sent_on.record_attempt(request(7), late), None);
    }

    #[test]
    fn who_comes_again_is_sent_to_each_in_turn() {
        let mut sent_on = RedirectTracker::<u32>::default();
        let candidates: NodeSet = [1, 3, 4].map(NodeId).into_iter().collect();
        let mut name = |seq, preferred: Option<u8>| {
            let request = RequestId { client: ClientId(0), seq };
            sent_on
                .redirect_target(request, LocalTime(0), candidates, preferred.map(NodeId))
                .map(|node| node.0)
        };
        assert_eq!([(); 4].map(|()| name(1, Some(3))), [3, 4, 1, 3].map(Some));
        assert_eq!([name(2, Some(3)), name(3, None)], [3, 1].map(Some), "each request for itself");
        assert_eq!(sent_on.redirect_target(RequestId::default(), LocalTime(0), NodeSet::EMPTY, None), None);
    }
}
