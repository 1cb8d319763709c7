//! The rules that explain the actions of clients, lock servers and the storage server, each with a citation of its
//! source.

use crate::model::declare::reasons;
use crate::model::{NodeId, Value};

reasons! {
    /// Why clients, lock servers and the storage act.
    pub enum Why {
        /// {me} starts. The highest token that it has seen is {token}.
        Start { token: u32 } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} does not handle application requests, so it redirects this one to {to}.
        NameClient { to: Option<NodeId> } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} rejects the request because it supports only register operations.
        RefuseRequest {} Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} drops the request because its queue is full ({waiting} requests). The client must retry.
        PassOver { waiting: u32 } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} already has this request in its queue ({waiting} requests in total).
        Awaited { waiting: u32 } Routine "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} adds the request to its queue at position {waiting}.
        Queue { waiting: u32 } Routine "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} requests the lock.
        Ask { seq: u32 } Step "Burrows 2006 §2.4",
        /// {me} learns that the lock is already held and will retry later.
        FindHeld { seq: u32 } Routine "Burrows 2006 §2.4",
        /// {me} receives a redirect from {from} and follows its leader hint ({to}), if there is one.
        FollowRedirect { from: NodeId, to: Option<NodeId> } Step "Raft §8",
        /// {me} acquires the lock with token {token}. According to its own clock, the lease expires in {left}
        /// ms.
        Hold { token: u32, left: u32 } Notable "Gray and Cheriton 1989 §2",
        /// {me} is granted the lock with token {token}, but according to its own clock the lease has already
        /// expired.
        TooLate { token: u32 } Step "Gray and Cheriton 1989 §2",
        /// {me} has renewed its lease (token {token}). According to its own clock, the lease expires in
        /// {left} ms.
        Prolong { token: u32, left: u32 } Routine "Burrows 2006 §2.8",
        /// {me} is still working, so it asks to renew its lease (token {token}).
        KeepAlive { token: u32 } Routine "Burrows 2006 §2.8",
        /// {me} has read the current value ({value}) with token {token} and starts working on its update.
        Work { token: u32, value: Option<Value> } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} finishes its work and sends its write with token {token}.
        Write { token: u32 } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} finishes its work and sends its write with token {token}, unaware that its lease has expired.
        WriteLate { token: u32 } Notable "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} receives an acknowledgement for its write and releases the lock (token {token}).
        Finish { token: u32 } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} finds that its write has already been stored, so it releases the lock (token {token}).
        DoneBefore { token: u32 } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} no longer needs the lock because another client has already completed this request.
        DoneMeanwhile {} Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} keeps the lock (token {token}) for the next request in its queue.
        CarryOn { token: u32 } Step "Burrows 2006 §2.4",
        /// {me} has read the current value ({value}) with token {token}. It is not the expected value, so the
        /// compare-and-set fails.
        FindOther { token: u32, value: Option<Value> } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} has read the current value ({value}). Reads do not need the lock.
        ReadBack { value: Option<Value> } Routine "Kleppmann 2016, Protecting a resource with a lock",
        /// The storage server rejected token {token} because it has already seen token {highest}. {me} has
        /// lost the lock and starts over.
        Fenced { token: u32, highest: u32 } Notable "Kleppmann 2016, Making the lock safe with fencing",
        /// {me} notices that its lease (token {token}) has expired, so it abandons its work and starts over.
        LoseLease { token: u32 } Notable "Gray and Cheriton 1989 §2",
        /// {me} notices that its lease (token {token}) has expired, but its write is already in flight and
        /// cannot be cancelled.
        LeaseOver { token: u32 } Step "Gray and Cheriton 1989 §2",
        /// {me} has received no reply from the storage server, so it retries.
        AskStorage {} Routine "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} accepts {from}'s request.
        Let { from: NodeId, token: u32 } Step "Kleppmann 2016, Making the lock safe with fencing",
        /// Because the flaw is enabled, {me} accepts {from}'s request with the stale token {token}, although
        /// it has already seen token {highest}.
        LetOld { from: NodeId, token: u32, highest: u32 }
            Notable "against Kleppmann 2016, Making the lock safe with fencing",
        /// {me} rejects {from}'s request with token {token} because it has already seen the higher token
        /// {highest}.
        RefuseToken { from: NodeId, token: u32, highest: u32 }
            Notable "Kleppmann 2016, Making the lock safe with fencing",
        /// {me} has already stored this write from {from}, so it repeats its acknowledgement.
        StoredBefore { from: NodeId, token: u32 } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} returns the current value to {from}.
        ReadOnly { from: NodeId } Routine "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} grants the lock to {to} with token {token}.
        Grant { to: NodeId, token: u32 } Step "Burrows 2006 §2.4",
        /// {me} replies to {to} that the lock is already held.
        SayHeld { to: NodeId } Step "Burrows 2006 §2.4",
        /// {me} releases the lock at {from}'s request.
        TakeBack { from: NodeId } Step "Burrows 2006 §2.4",
        /// {me} ignores {from}'s release request because that client does not hold the lock.
        NotOwner { from: NodeId } Step "Burrows 2006 §2.4",
        /// Because the flaw is enabled, {me} releases the lock at {from}'s request without checking who holds
        /// it.
        TakeUnchecked { from: NodeId } Notable "against Burrows 2006 §2.4",
        /// {me} ignores an outdated message from {from}.
        Ignore { from: NodeId } Routine "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} has just released this lock. It waits before requesting it again, to give other clients a
        /// chance.
        LetOthers {} Step "Redlock, Retry on failure",
        /// {me} is granted the lock with token {token} but no longer needs it, so it releases it.
        Unneeded { token: u32 } Step "Burrows 2006 §2.4",
        /// Because the flaw is enabled, {me} resends its unacknowledged write, although it knows that lease
        /// {token} has expired.
        WriteAgainLate { token: u32 } Notable "against Gray and Cheriton 1989 §2",
        /// A timer fires on {me}, but there is nothing to do.
        IgnoreTimer {} Routine "Gray and Cheriton 1989 §2",
    }
}
