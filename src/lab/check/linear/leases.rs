//! Locks with leases and fencing tokens.
//!
//! A lease's expiry is not visible in a history, except that the next client to request the lock may get it. The
//! following rules always hold. A grant to another client, or after a release, has the next token. A holder that
//! requests the lock again gets the same token or the next one. A request for a free lock is never rejected. Only
//! the holder can release the lock, using its token. In [`Model::Fenced`](super::Model::Fenced), leases never
//! expire.

use super::shapes::{Shape, held};
use super::{Answer, Datum, Doing};

/// A lock: the last token granted, its owner, and whether the lock is still held.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Lease {
    token: u32,
    owner: Option<u32>,
    is_held: bool,
}

const TOKEN: u32 = 0;
const OWNER: u32 = 1;
const HELD: u32 = 2;

impl Lease {
    /// Returns the state of a lock that has just been granted to `owner`.
    pub(super) const fn granted(token: u32, owner: u32) -> Self {
        Self { token, owner: Some(owner), is_held: true }
    }

    /// Decodes a lock from key-value pairs. An empty list represents a lock that was never granted.
    pub(super) fn of(shape: &[(u32, u64)]) -> Self {
        Self {
            token: held(shape, TOKEN).unwrap_or_default() as u32,
            owner: held(shape, OWNER).map(|owner| owner as u32),
            is_held: held(shape, HELD).is_some_and(|held| held != 0),
        }
    }

    /// Encodes the lock as key-value pairs.
    pub(super) fn shape(self) -> Shape {
        let owner = self.owner.map(|owner| (OWNER, owner.into()));
        let ends = [(TOKEN, self.token.into()), (HELD, self.is_held.into())];
        [Some(ends[0]), owner, Some(ends[1])].into_iter().flatten().collect()
    }

    fn is_of(self, process: u32) -> bool {
        self.is_held && self.owner == Some(process)
    }

    /// Applies an operation and returns the new state and the response. The lock is granted whenever possible.
    /// `expires` is whether the current holder's lease may have expired.
    pub(super) fn apply(self, process: u32, doing: Doing, expires: bool) -> (Self, Answer) {
        if doing == Doing::Acquire && (expires || !self.is_held || self.is_of(process)) {
            let token = self.token.saturating_add(1);
            return (Self { token, owner: Some(process), is_held: true }, Answer::Value(Datum(token)));
        }
        if doing == Doing::Return(self.token) && self.is_of(process) {
            return (Self { is_held: false, ..self }, Answer::Done);
        }
        (self, Answer::Differs)
    }

    /// Returns the responses that an operation could receive without changing the lock. If a client has two pending
    /// requests, they may be handled in either order, and the late one is rejected.
    pub(super) fn seen(self, process: u32, doing: Doing) -> [Option<Answer>; 2] {
        let is_own = self.is_of(process);
        if doing == Doing::Acquire {
            return match (self.is_held, self.owner) {
                (true, _) if is_own => [Some(Answer::Value(Datum(self.token))), Some(Answer::Late)],
                (true, _) => [Some(Answer::Differs), None],
                (false, Some(owner)) if owner == process => [Some(Answer::Late), None],
                (false, _) => [None; 2],
            };
        }
        let fits = is_own && doing == Doing::Return(self.token);
        [Some(if fits { Answer::Late } else { Answer::Differs }), None]
    }
}
