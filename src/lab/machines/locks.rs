//! A lock service with leases and fencing tokens. Leases expire according to timestamps in the replicated log.
//!
//! A replica must not use its own clock to decide anything, because replicas apply the same command at
//! different times. Instead, a leader puts the time into the log ([`Op::Clock`]) before a command that needs
//! it, and all replicas use the latest time in the log (Gray and Cheriton 1989; Burrows 2006, §2.4 and §2.8).

use super::Sessions;
use crate::model::{ClientId, Command, Key, Op, Outcome, RequestId, Span};
use std::collections::BTreeMap;

/// A lock service. Each time a lock is granted, its fencing token increases by one.
///
/// A client that already holds the lock also gets a new token, because it may have restarted, and its messages from
/// before the restart must be distinguishable. To renew a lease, the client must present its token.
///
/// ```
/// use quorate_lab::machines::Locks;
/// use quorate_lab::model::{ClientId, Command, Key, Op, Outcome, RequestId, Span};
/// let acquire = |client, seq| Command {
///     request: RequestId { client: ClientId(client), seq },
///     op: Op::Acquire { key: Key(0) },
/// };
/// let clock = |at| Command { op: Op::Clock { at }, ..Command::NOOP };
/// let mut locks = Locks::new(Span::ms(500), 1);
/// locks.apply(&clock(1_000));
/// assert_eq!(locks.apply(&acquire(0, 1)), Outcome::Granted(1));
/// assert_eq!(locks.apply(&acquire(1, 1)), Outcome::Held);
/// locks.apply(&clock(1_500));
/// assert_eq!(locks.apply(&acquire(1, 2)), Outcome::Granted(2), "the lease is over");
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Locks {
    lease_ms: u32,
    first_token: u32,
    anyone_can_release: bool,
    reuses_token: bool,
    /// The latest leader timestamp applied from the replicated log, in ms. Leases expire by this clock.
    clock_ms: u32,
    locks: BTreeMap<Key, Lock>,
    pub(super) applied_requests: Sessions,
    /// The requests that were rejected because the lock was taken, or because the client was not its holder.
    rejected_requests: Sessions,
    /// The token granted to each request, so that even a very late retry gets the same response.
    granted_tokens: BTreeMap<RequestId, u32>,
}

/// The state of a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Lock {
    /// The most recently granted fencing token.
    pub token: u32,
    /// The client that holds the lock, unless the lease has expired.
    pub holder: Option<ClientId>,
    /// The lease's expiry time in ms, measured by the timestamps in the log.
    pub until_ms: u32,
    /// The latest request for this lock from its most recent holder. If an older request from that client arrives
    /// afterwards, it is rejected.
    last_request: RequestId,
}

impl Lock {
    /// Whether the client got the last grant, with this token, and has not released the lock.
    fn is_granted_to(&self, client: ClientId, token: u32) -> bool {
        self.holder == Some(client) && self.token == token
    }
}

impl Locks {
    /// The approximate size of the locks in a message, in bytes.
    pub(super) fn approx_bytes(&self) -> u32 {
        12 * self.locks.len() as u32 + 10 * self.granted_tokens.len() as u32 + self.rejected_requests.bytes()
    }

    /// Creates a lock service with the given lease duration. Each lock's tokens start at `first`.
    #[must_use]
    pub fn new(lease: Span, first: u32) -> Self {
        Self {
            lease_ms: u32::try_from(lease.0 / 1_000).unwrap_or(u32::MAX),
            first_token: first.max(1),
            anyone_can_release: false,
            reuses_token: false,
            clock_ms: 0,
            locks: BTreeMap::new(),
            applied_requests: Sessions::default(),
            rejected_requests: Sessions::default(),
            granted_tokens: BTreeMap::new(),
        }
    }

    /// Enables deliberate bugs. With `careless`, any client can release a lock. With `same_token`, a holder that
    /// acquires its lock again gets the same token.
    #[must_use]
    pub(crate) const fn with_flaws(mut self, careless: bool, same_token: bool) -> Self {
        (self.anyone_can_release, self.reuses_token) = (careless, same_token);
        self
    }

    /// Applies a command and returns its outcome. A request that was applied before changes nothing.
    pub fn apply(&mut self, command: &Command) -> Outcome {
        let Command { request, op } = *command;
        match op {
            Op::Clock { at } => {
                self.clock_ms = self.clock_ms.max(at);
                Outcome::Done
            }
            Op::Noop => Outcome::Done,
            Op::Acquire { .. } | Op::Prolong { .. } | Op::Release { .. }
                if !self.applied_requests.insert(request) =>
            {
                self.previous_outcome(request, op)
            }
            Op::Acquire { key } => self.acquire(request, key),
            Op::Prolong { key, token } => self.renew_lease(request, key, token),
            Op::Release { key, token } => self.release(request, key, token),
            Op::Read { .. }
            | Op::Write { .. }
            | Op::Cas { .. }
            | Op::ReadAt { .. }
            | Op::Pair { .. }
            | Op::Reweigh { .. }
            | Op::End { .. }
            | Op::Tree(_) => Outcome::Refused,
        }
    }

    fn acquire(&mut self, request: RequestId, key: Key) -> Outcome {
        let first = self.first_token;
        let unused_lock =
            Lock { token: first - 1, holder: None, until_ms: 0, last_request: RequestId::default() };
        let lock = self.locks.entry(key).or_insert(unused_lock);
        // A later request of the same client about this lock was handled before this one.
        let is_late = request.client == lock.last_request.client && request.seq < lock.last_request.seq;
        let holder = lock.holder.filter(|_| self.clock_ms < lock.until_ms);
        if is_late || holder.is_some_and(|holder| holder != request.client) {
            self.rejected_requests.insert(request);
            return Outcome::Held;
        }
        if holder.is_none() || !self.reuses_token {
            lock.token = lock.token.saturating_add(1);
        }
        (lock.holder, lock.last_request) = (Some(request.client), request);
        lock.until_ms = self.clock_ms.saturating_add(self.lease_ms);
        self.granted_tokens.insert(request, lock.token);
        Outcome::Granted(lock.token)
    }

    /// Renews a lease, unless it has expired or the client is not its holder.
    fn renew_lease(&mut self, request: RequestId, key: Key, token: u32) -> Outcome {
        match self.locks.get_mut(&key) {
            Some(lock) if lock.is_granted_to(request.client, token) && self.clock_ms < lock.until_ms => {
                lock.until_ms = self.clock_ms.saturating_add(self.lease_ms);
                Outcome::Granted(token)
            }
            Some(_) | None => {
                self.rejected_requests.insert(request);
                Outcome::Held
            }
        }
    }

    /// Releases a lock. Only the holder of the last grant can do this.
    fn release(&mut self, request: RequestId, key: Key, token: u32) -> Outcome {
        match self.locks.get_mut(&key) {
            Some(lock) if self.anyone_can_release || lock.is_granted_to(request.client, token) => {
                (lock.holder, lock.last_request) = (None, request);
                Outcome::Done
            }
            Some(_) | None => {
                self.rejected_requests.insert(request);
                Outcome::Differs
            }
        }
    }

    /// The outcome of a request that was applied before.
    fn previous_outcome(&self, request: RequestId, op: Op) -> Outcome {
        match (op, self.rejected_requests.contains(request)) {
            (Op::Acquire { .. } | Op::Prolong { .. }, true) => Outcome::Held,
            (Op::Acquire { .. }, false) => {
                self.granted_tokens.get(&request).copied().map_or(Outcome::Unknown, Outcome::Granted)
            }
            (Op::Prolong { token, .. }, false) => Outcome::Granted(token),
            (_, true) => Outcome::Differs,
            (_, false) => Outcome::Done,
        }
    }

    /// Returns the response to a retried request, or `None` if the request has not been applied.
    #[must_use]
    pub fn answer(&self, request: RequestId, op: Op) -> Option<Outcome> {
        let changes = matches!(op, Op::Acquire { .. } | Op::Prolong { .. } | Op::Release { .. });
        (changes && self.applied_requests.contains(request)).then(|| self.previous_outcome(request, op))
    }

    /// Returns the latest leader timestamp applied from the replicated log, in ms. Leases expire by this clock.
    #[must_use]
    pub(crate) const fn clock_ms(&self) -> u32 {
        self.clock_ms
    }

    /// All locks that were ever requested.
    pub(crate) fn locks(&self) -> impl Iterator<Item = (Key, Lock)> + '_ {
        self.locks.iter().map(|(key, lock)| (*key, *lock))
    }

    /// The state of a lock; `None` if it was never requested.
    #[must_use]
    pub fn get(&self, key: Key) -> Option<Lock> {
        self.locks.get(&key).copied()
    }

    /// Whether the lock has a holder whose lease has not expired as of the latest timestamp in the log.
    #[must_use]
    pub(crate) const fn is_held(&self, lock: &Lock) -> bool {
        lock.holder.is_some() && self.clock_ms < lock.until_ms
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: Key = Key(0);

    fn ask(locks: &mut Locks, client: u16, seq: u32, op: Op) -> Outcome {
        locks.apply(&Command { request: RequestId { client: ClientId(client), seq }, op })
    }

    fn at(locks: &mut Locks, at: u32) {
        locks.apply(&Command { op: Op::Clock { at }, ..Command::NOOP });
    }

    #[test]
    fn only_who_holds_a_lock_gives_it_back() {
        let mut locks = Locks::new(Span::ms(100), 33);
        let acquire = Op::Acquire { key: KEY };
        let release = |token| Op::Release { key: KEY, token };
        assert_eq!(ask(&mut locks, 0, 1, acquire), Outcome::Granted(33));
        assert_eq!(ask(&mut locks, 1, 1, release(33)), Outcome::Differs, "not its own");
        at(&mut locks, 100);
        assert_eq!(ask(&mut locks, 1, 2, acquire), Outcome::Granted(34));
        assert_eq!(ask(&mut locks, 0, 2, release(33)), Outcome::Differs, "no longer its own");
        assert_eq!(ask(&mut locks, 1, 3, release(34)), Outcome::Done);
        assert_eq!(ask(&mut locks, 0, 3, acquire), Outcome::Granted(35));
    }

    #[test]
    fn a_grant_is_prolonged_while_it_lasts_and_time_never_goes_back() {
        let mut locks = Locks::new(Span::ms(100), 1);
        let (acquire, prolong) = (Op::Acquire { key: KEY }, |token| Op::Prolong { key: KEY, token });
        at(&mut locks, 50);
        assert_eq!(ask(&mut locks, 0, 1, acquire), Outcome::Granted(1));
        at(&mut locks, 120);
        assert_eq!(ask(&mut locks, 0, 2, prolong(1)), Outcome::Granted(1));
        assert_eq!(ask(&mut locks, 1, 1, prolong(1)), Outcome::Held, "not its own");
        at(&mut locks, 60);
        assert_eq!(locks.clock_ms(), 120, "a clock that is behind turns nothing back");
        at(&mut locks, 219);
        assert_eq!(ask(&mut locks, 1, 2, acquire), Outcome::Held);
        at(&mut locks, 220);
        assert_eq!(ask(&mut locks, 0, 3, prolong(1)), Outcome::Held, "over, although nobody else has it");
        assert_eq!(ask(&mut locks, 1, 3, acquire), Outcome::Granted(2));
        assert_eq!(ask(&mut locks, 0, 4, acquire), Outcome::Held);
        assert_eq!(ask(&mut locks, 0, 2, prolong(1)), Outcome::Granted(1), "told the same");
        assert_eq!(locks.get(KEY).map(|lock| (lock.token, lock.until_ms)), Some((2, 320)));
    }

    #[test]
    fn whoever_has_a_lock_and_asks_for_it_anew_has_a_new_token() {
        let acquire = Op::Acquire { key: KEY };
        for (same_token, second) in [(false, 2), (true, 1)] {
            let mut locks = Locks::new(Span::ms(100), 1).with_flaws(false, same_token);
            assert_eq!(ask(&mut locks, 0, 1, acquire), Outcome::Granted(1));
            // The client has restarted.
            assert_eq!(ask(&mut locks, 0, 2, acquire), Outcome::Granted(second));
            assert_eq!(ask(&mut locks, 0, 1, acquire), Outcome::Granted(1), "a retry of the first");
        }
    }

    #[test]
    fn what_was_sent_before_and_comes_after_is_not_obeyed() {
        let mut locks = Locks::new(Span::ms(100), 1);
        let (acquire, release) = (Op::Acquire { key: KEY }, |token| Op::Release { key: KEY, token });
        assert_eq!(ask(&mut locks, 0, 1, acquire), Outcome::Granted(1));
        assert_eq!(ask(&mut locks, 0, 3, acquire), Outcome::Granted(2));
        assert_eq!(ask(&mut locks, 0, 2, release(1)), Outcome::Differs, "it has been asked for again since");
        assert_eq!(ask(&mut locks, 0, 5, release(2)), Outcome::Done);
        assert_eq!(ask(&mut locks, 0, 4, acquire), Outcome::Held, "it has been given back since");
        assert_eq!(ask(&mut locks, 1, 1, acquire), Outcome::Granted(3));
    }

    /// This holds however many grants there were since, and although the lock was released.
    #[test]
    fn a_retry_is_told_the_same_and_takes_nothing_twice() {
        let mut locks = Locks::new(Span::ms(100), 1);
        let (acquire, release) = (Op::Acquire { key: KEY }, Op::Release { key: KEY, token: 1 });
        assert_eq!(ask(&mut locks, 0, 1, acquire), Outcome::Granted(1));
        assert_eq!(ask(&mut locks, 1, 1, acquire), Outcome::Held);
        assert_eq!(ask(&mut locks, 0, 2, release), Outcome::Done);
        assert_eq!(ask(&mut locks, 1, 1, acquire), Outcome::Held, "although it is free by now");
        for seq in 2..=400 {
            assert_eq!(ask(&mut locks, 1, seq, acquire), Outcome::Granted(seq));
        }
        assert_eq!(ask(&mut locks, 0, 1, acquire), Outcome::Granted(1), "told so, and no more");
        let request = RequestId { client: ClientId(0), seq: 2 };
        assert_eq!(locks.answer(request, release), Some(Outcome::Done));
        assert_eq!(locks.get(KEY).map(|lock| lock.token), Some(400));
    }
}
