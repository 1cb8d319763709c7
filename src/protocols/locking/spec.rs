//! The roles, timers and settings of clients and the storage.

use crate::model::declare::{range, roles, settings, timers};

roles! {
    /// The roles of a node that is no lock server.
    pub enum Role {
        Client = "client" "client" 0,
        Waiting = "waiting" "waiting" 1,
        Holder = "holder" "holder" 2,
        Storage = "storage" "storage" 0,
    }
}

/// The first role code for lock servers, which follows the codes for clients and the storage server.
pub(crate) const SERVER_ROLE_OFFSET: u8 = Role::WORDS.len() as u8;

timers! {
    /// A client's timers.
    pub enum Timer {
        /// The client retries because a request timed out or the lock was already held.
        Retry "retry timer" Hidden by "retry" polls "FindHeld" | "CountHeld" as "wait for release or lease expiry" by "lease",
        /// The client has finished its work in the critical section.
        Work "critical section" Shown by "work",
        /// The lease has expired according to the client's own clock.
        Lease "lease" Shown by "lease",
        /// The lease is due for renewal.
        KeepAlive "keep-alive timer" Hidden by "lease",
    }
}

settings! {
    /// How long a client works between reading a value and writing its update.
    pub const WORK = ("work", "Critical section length", Timing, range(0..=60_000, 30..=50));
    /// How long a client waits before retrying when the lock is held or no reply arrives.
    pub const RETRY = ("retry", "Retry interval", Timing, range(1..=60_000, 50..=90));
}
