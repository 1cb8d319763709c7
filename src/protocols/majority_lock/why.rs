//! The rules that explain how a client decides whether it has enough grants to hold the lock.

use crate::model::declare::reasons;
use crate::model::{NodeId, Weight};

reasons! {
    /// Why a client takes what it has been granted for the lock, or not.
    pub enum Why {
        /// {me} receives a lease from {from} and now has {weight} of the {threshold} votes needed.
        CountGrant { from: NodeId, weight: Weight, threshold: Weight } Step "Redlock, step 2",
        /// {me} acquires the lock on attempt {token}. It has {weight} votes ({threshold} needed), and its
        /// lease has not expired.
        WinMajority { token: u32, weight: Weight, threshold: Weight } Step "Redlock, step 3",
        /// {me} can no longer reach a quorum on attempt {token}, so it releases any leases that it has
        /// received.
        LoseMajority { token: u32 } Step "Redlock, step 5",
        /// {me} times out on attempt {token}. It releases any leases that it has received and will retry.
        GiveUpAttempt { token: u32 } Step "Redlock, step 5",
        /// {me} learns from {from} that the lock is already held (attempt {token}).
        CountHeld { from: NodeId, token: u32 } Step "Redlock, step 2",
    }
}
