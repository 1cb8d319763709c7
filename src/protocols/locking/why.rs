//! Why clients, lock servers and the storage act: every rule, and where the papers have it.

use crate::model::declare::reasons;
use crate::model::{NodeId, Value};

reasons! {
    /// Why clients, lock servers and the storage act.
    pub enum Why {
        /// {me} starts; the highest token that it has seen is {token}.
        Start { token: u32 } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} takes no requests: {to} does.
        NameClient { to: Option<NodeId> } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} refuses: it reads and writes registers, and does nothing else.
        RefuseRequest {} Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} has {waiting} requests waiting and no room for more: the client has to ask again.
        PassOver { waiting: u32 } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} has this request waiting already ({waiting} in all).
        Awaited { waiting: u32 } Routine "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} puts the request in line, at place {waiting}.
        Queue { waiting: u32 } Routine "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} asks for the lock.
        Ask { seq: u32 } Step "Burrows 2006 §2.4",
        /// {me} is told that the lock is held: it asks again later.
        FindHeld { seq: u32 } Routine "Burrows 2006 §2.4",
        /// {me} is told by {from} that the leader is {to}.
        FollowRedirect { from: NodeId, to: Option<NodeId> } Step "Raft §8",
        /// {me} holds the lock with token {token}, for another {left} ms by its own clock.
        Hold { token: u32, left: u32 } Notable "Gray and Cheriton 1989 §2",
        /// {me} is granted the lock with token {token}, but by its own clock the lease is over already.
        TooLate { token: u32 } Step "Gray and Cheriton 1989 §2",
        /// {me} may keep the lock with token {token} for another {left} ms by its own clock.
        Prolong { token: u32, left: u32 } Routine "Burrows 2006 §2.8",
        /// {me} still works and asks to keep the lock with token {token}.
        KeepAlive { token: u32 } Routine "Burrows 2006 §2.8",
        /// {me} has read {value} under token {token}, and works.
        Work { token: u32, value: Option<Value> } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} has done its work and writes under token {token}.
        Write { token: u32 } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} has done its work and writes under token {token}. Its lease is over, and it has not
        /// noticed.
        WriteLate { token: u32 } Notable "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} is told that its write is stored, and releases the lock with token {token}.
        Finish { token: u32 } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} finds its write stored already, and releases the lock with token {token}.
        DoneBefore { token: u32 } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} finds that another client has done this request meanwhile: it needs no lock any more.
        DoneMeanwhile {} Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} keeps the lock with token {token} for the next in its line.
        CarryOn { token: u32 } Step "Burrows 2006 §2.4",
        /// {me} has read {value} under token {token}, which is not what it was to replace.
        FindOther { token: u32, value: Option<Value> } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} has read {value}; reading needs no lock.
        ReadBack { value: Option<Value> } Routine "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} is turned away: the storage has seen token {highest}, and {token} is older. It has lost the
        /// lock and starts over.
        Fenced { token: u32, highest: u32 } Notable "Kleppmann 2016, Making the lock safe with fencing",
        /// {me} notices that its lease with token {token} is over: it stops and starts over.
        LoseLease { token: u32 } Notable "Gray and Cheriton 1989 §2",
        /// {me} notices that its lease with token {token} is over, but its write is on its way and cannot
        /// be called back.
        LeaseOver { token: u32 } Step "Gray and Cheriton 1989 §2",
        /// {me} has heard nothing from the storage and asks again.
        AskStorage {} Routine "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} accepts {from} with token {token}.
        Let { from: NodeId, token: u32 } Step "Kleppmann 2016, Making the lock safe with fencing",
        /// {me} accepts {from} with token {token}, although it has seen {highest} (the flaw).
        LetOld { from: NodeId, token: u32, highest: u32 }
            Notable "against Kleppmann 2016, Making the lock safe with fencing",
        /// {me} turns {from} away: it has seen token {highest}, and {token} is older.
        RefuseToken { from: NodeId, token: u32, highest: u32 }
            Notable "Kleppmann 2016, Making the lock safe with fencing",
        /// {me} has stored this write of {from} before, and says so again.
        StoredBefore { from: NodeId, token: u32 } Step "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} tells {from} what is there.
        ReadOnly { from: NodeId } Routine "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} grants the lock to {to} with token {token}.
        Grant { to: NodeId, token: u32 } Step "Burrows 2006 §2.4",
        /// {me} tells {to} that the lock is held.
        SayHeld { to: NodeId } Step "Burrows 2006 §2.4",
        /// {me} takes the lock back from {from}.
        TakeBack { from: NodeId } Step "Burrows 2006 §2.4",
        /// {me} leaves the lock as it is: {from} does not hold it.
        NotOwner { from: NodeId } Step "Burrows 2006 §2.4",
        /// {me} frees the lock because {from} gives it back, whoever holds it by now (the flaw).
        TakeUnchecked { from: NodeId } Notable "against Burrows 2006 §2.4",
        /// {me} ignores {from}: what it answers is over.
        Ignore { from: NodeId } Routine "Kleppmann 2016, Protecting a resource with a lock",
        /// {me} has just given this lock back. It waits before it asks again, so that others have their
        /// turn.
        LetOthers {} Step "Redlock, Retry on failure",
        /// {me} is granted the lock with token {token}, which it does not need any more: it gives it back.
        Unneeded { token: u32 } Step "Burrows 2006 §2.4",
        /// {me} has heard nothing from the storage and writes again under grant {token}, although it knows
        /// that its lease is over (the flaw).
        WriteAgainLate { token: u32 } Notable "against Gray and Cheriton 1989 §2",
        /// {me} has nothing to do when this timer runs out.
        IgnoreTimer {} Routine "Gray and Cheriton 1989 §2",
    }
}
