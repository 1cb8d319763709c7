//! Locks with leases and fencing tokens.
//!
//! A lease's expiry is not visible in a history, except that the next client to request the lock may get it. The
//! following rules always hold. A grant to another client, or after a release, has the next token. A holder that
//! requests the lock again gets the same token or the next one. A request for a free lock is never rejected. Only
//! the holder can release the lock, using its token. In [`Model::Fenced`](super::Model::Fenced), leases never
//! expire.

use super::map_states::{MapState, map_get};
use super::{Datum, ObjectOperation, ObjectResponse};

/// A lock: the last token granted, its owner, and whether the lock is still held.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct LeasedLockState {
    token: u32,
    owner: Option<u32>,
    is_held: bool,
}

const TOKEN_FIELD: u32 = 0;
const OWNER_FIELD: u32 = 1;
const IS_HELD_FIELD: u32 = 2;

impl LeasedLockState {
    /// Returns the state of a lock that has just been granted to `owner`.
    pub(super) const fn granted(token: u32, owner: u32) -> Self {
        Self { token, owner: Some(owner), is_held: true }
    }

    /// Decodes a lock from key-value pairs. An empty list represents a lock that was never granted.
    pub(super) fn decode(shape: &[(u32, u64)]) -> Self {
        Self {
            token: map_get(shape, TOKEN_FIELD).unwrap_or_default() as u32,
            owner: map_get(shape, OWNER_FIELD).map(|owner| owner as u32),
            is_held: map_get(shape, IS_HELD_FIELD).is_some_and(|held| held != 0),
        }
    }

    /// Encodes the lock as key-value pairs.
    pub(super) fn encode(self) -> MapState {
        let owner = self.owner.map(|owner| (OWNER_FIELD, owner.into()));
        let ends = [(TOKEN_FIELD, self.token.into()), (IS_HELD_FIELD, self.is_held.into())];
        [Some(ends[0]), owner, Some(ends[1])].into_iter().flatten().collect()
    }

    fn is_held_by(self, process: u32) -> bool {
        self.is_held && self.owner == Some(process)
    }

    /// Applies an operation and returns the new state and the response. The lock is granted whenever possible.
    /// `expires` is whether the current holder's lease may have expired.
    pub(super) fn apply(
        self,
        process: u32,
        operation: ObjectOperation,
        expires: bool,
    ) -> (Self, ObjectResponse) {
        if operation == ObjectOperation::Acquire && (expires || !self.is_held || self.is_held_by(process)) {
            let token = self.token.saturating_add(1);
            return (
                Self { token, owner: Some(process), is_held: true },
                ObjectResponse::Value(Datum(token)),
            );
        }
        if operation == ObjectOperation::Return(self.token) && self.is_held_by(process) {
            return (Self { is_held: false, ..self }, ObjectResponse::Done);
        }
        (self, ObjectResponse::Differs)
    }

    /// Returns the responses that an operation could receive without changing the lock. If a client has two pending
    /// requests, they may be handled in either order, and the late one is rejected.
    pub(super) fn read_only_responses(
        self,
        process: u32,
        operation: ObjectOperation,
    ) -> [Option<ObjectResponse>; 2] {
        let is_own = self.is_held_by(process);
        if operation == ObjectOperation::Acquire {
            return match (self.is_held, self.owner) {
                (true, _) if is_own => {
                    [Some(ObjectResponse::Value(Datum(self.token))), Some(ObjectResponse::Late)]
                }
                (true, _) => [Some(ObjectResponse::Differs), None],
                (false, Some(owner)) if owner == process => [Some(ObjectResponse::Late), None],
                (false, _) => [None; 2],
            };
        }
        let fits = is_own && operation == ObjectOperation::Return(self.token);
        [Some(if fits { ObjectResponse::Late } else { ObjectResponse::Differs }), None]
    }
}
