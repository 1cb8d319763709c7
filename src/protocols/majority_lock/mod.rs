//! A lock that a majority grants, without a log (Redlock).
//!
//! # Problem
//!
//! The same as for the lock service, with servers that know nothing of each other.
//!
//! # Idea
//!
//! A client asks every server for a lease. With a quorum of leases it holds the lock. It may use the lock for
//! the time of the lease, less the time that it took to get the quorum, and less a margin for clocks with
//! different speeds. If it gets no quorum, or gets it too late, it gives all its leases back and tries again
//! after a random time. A client that has just had the lock waits as long, so that others have their turn. A
//! server gives a lease to one client at a time, and takes it back only from that client.
//!
//! The guarantees depend on clocks, and on clients that do not pause: between a client's last look at its
//! clock and the moment at which its write takes effect, any amount of time may pass. The storage cannot
//! refuse late writes by a number, because the grants have no order.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Acquire` | client → every server | asks for a lease, under a number of the client's own |
//! | `Granted`, `Held` | server → client | the client has the lease; another client has it |
//! | `Release` | client → every server | the lease is given back, or no longer wanted |
//! | `Open`, `Opened`, `Write`, `Stored` | client ↔ storage | as with the lock service, but never refused |
//!
//! # Invariants
//!
//! - No two clients that are awake hold a lease at the same time, each by its own clock. This requires that
//!   any two quorums intersect, and that clocks differ by no more than the margin during a lease.
//! - A lock that clients wait for is granted before long, and each waiting client gets it in the end.
//! - *Not* mutual exclusion at the storage: this property is checked, and fails if a client pauses.
//!
//! # What keeps its promises
//!
//! - *The servers that grant locks* are fixed when a run begins. If a user gives a weight to a client or to
//!   the storage by hand, this weight does not count, and does not raise the usual threshold.
//! - *A server's grant* is on its disk before the client is told, and names the client's attempt. An older
//!   attempt that arrives late is refused, and its release frees no other grant. If an attempt arrives after
//!   its own release, it blocks other clients at that server for one lease, but it does not give its client
//!   the lock.
//! - *An attempt's number* is on the client's disk before any server hears of it. So after a restart the
//!   client ignores grants to old attempts. A server that answers twice counts once.
//! - *A lease* is counted from the moment at which the client asked. Once the client has seen by its clock
//!   that the lease is over, it sends no more writes, except the one that it was sending at that moment. If a
//!   write was not answered, the client learns under its next lease whether the write was stored.
//! - *A late write* is not refused: that is the lesson of this protocol.
//!
//! # What is left out
//!
//! Prolonging a lease. Servers keep their leases on disk: otherwise a restarted server would have to wait for
//! the time of a whole lease.
//!
//! # References
//!
//! - S. Sanfilippo, *Distributed Locks with Redis* (the Redlock algorithm), Redis documentation, 2014.
//! - M. Kleppmann, *How to do distributed locking*, 2016.
//! - C. Gray, D. Cheriton, *Leases*, SOSP 1989.

crate::model::translations!(crate::majority_lock);

pub(crate) mod entry;
mod node;
mod rounds;
mod spec;
#[cfg(test)]
mod tests;
mod why;

pub(crate) use node::MajorityLock;
pub(crate) use spec::SPEC;
pub use spec::{ACQUIRE, Flaws, Granting, Set};
pub use why::Why;

use crate::model;

/// The context through which a node emits effects during one step.
type StepContext<'a> = model::StepContext<'a, MajorityLock>;
