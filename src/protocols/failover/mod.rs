//! A primary and its replicas, with something outside them that picks the successor: Redis with Sentinel, MySQL with
//! semi-synchronous replication, PostgreSQL with Patroni, and a partition of Kafka.
//!
//! # Problem
//!
//! One primary orders the writes, and replicas copy its log. They do not elect. When the primary falls silent, a
//! controller or a person promotes a replica, and whoever returns drops what that replica lacks.
//!
//! # Idea
//!
//! Two sets decide whether a write can be lost: the nodes that *must hold* it before it is acknowledged, and those that
//! *may be promoted*. Kafka and Patroni's synchronous modes record the second set in the controller, and change the
//! record before they rely on fewer copies. Redis and MySQL record nothing, so their sets need not meet.
//!
//! `replica`, `primary` and `follower` are the mechanism that all share. Each system's folder has its controller.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Fetch(last)` | replica → primary | I hold the log up to here; send what follows |
//! | `Ship(prev, entries, watermark)` | primary → replica | these entries follow `prev` |
//! | `Diverged(end)` | primary → replica | I lack your last entry; its epoch ends here in my log |
//! | `Reset` | a killed process → its peers | the connection is closed |
//!
//! # Invariants
//!
//! - A replica appends only where its log has the fingerprint that the primary's has.
//! - Within one connection, a replica's log only grows. No connection number is reused, even with a new disk.
//!
//! Builds with debug assertions check each node's `invariants` after every step.
//!
//! # What keeps its promises
//!
//! - *A `Fetch`* leaves when the entries are written. It names them by their fingerprint, so it counts only at a primary
//!   that has the same ones. Its sender may have truncated since, so Kafka and Patroni count it only in its own epoch.
//! - *A waiting write* is given up when its primary leads again after another: that one's clients may have missed it.
//! - *A truncation* obeys only an answer on the present connection. A replica opens a new one when it starts, follows
//!   another primary or truncates, and has its number on disk first. So no late or doubled answer truncates.
//!
//! # What is left out
//!
//! Replicas of replicas; compaction; transactions and compare-and-set. A full copy is a truncation and a fetch, so a
//! Redis replica is briefly empty, whereas the real one keeps its old data until the copy has arrived. Patroni's store
//! and Kafka's controller are one node each, and Raft groups in real life.
//!
//! # References
//!
//! Each system's folder names its sources.

// Each system has its own translations, so its module is declared before this folder's `translations!`.
mod kafka;
mod mysql;
mod patroni;
mod redis;

crate::model::translations!(crate::failover);

mod config;
mod disk;
mod entry;
mod follower;
mod picture;
mod primary;
mod properties;
mod replica;
mod rounds;
mod shipping;
#[cfg(test)]
mod tests;
mod words;

pub(crate) use kafka::Kafka;
pub(crate) use mysql::MySql;
pub use patroni::Patroni;
pub(crate) use redis::Redis;

use crate::model::{NodeId, Protocol, StepContext};

/// A database or broker that is modelled on top of the shared log shipping code.
trait FailoverSystem:
    Protocol<
        Durable = disk::Disk<<Self as FailoverSystem>::Record>,
        Config = config::Config<<Self as FailoverSystem>::Set>,
        Message: From<shipping::Message>,
        Timer: From<shipping::Timer>,
    >
{
    /// The durable state that the system's nodes store in addition to the log.
    type Record: disk::SystemRecord;
    /// The system's settings.
    type Set;

    /// Panics if the node's state is inconsistent, which is a bug in this module. No fault or flaw may cause that.
    fn invariants(&self, me: NodeId, config: &Self::Config);

    /// Checks the invariants in builds with debug assertions.
    fn debug_check(&self, ctx: &StepContext<'_, Self>) {
        if cfg!(debug_assertions) {
            self.invariants(ctx.me, ctx.config);
        }
    }
}
