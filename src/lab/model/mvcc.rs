//! The checkers' view of multi-version concurrency control (MVCC): timestamped versions and snapshot reads.

use super::{Command, Key, RequestId, Value};

/// A committed version of a register.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct CommittedVersion {
    /// The version's position among the register's versions, counting from 1.
    pub number: u32,
    /// The commit timestamp, in ms.
    pub commit_timestamp_ms: u32,
    /// The register's value in this version.
    pub value: Value,
    /// The transaction that wrote it.
    pub written_by: Command,
}

/// The registers of a read-only transaction, each with the version that it has read; `None` if it found none.
pub type SnapshotReads = [(Key, Option<CommittedVersion>); 2];

/// An MVCC action that a node performed in its last step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MvccEvent {
    /// The node applied a new version of a register.
    Written(Key, CommittedVersion),
    /// The node told a client that its transaction committed.
    Acknowledged(RequestId),
    /// The node began a read-only transaction at this timestamp.
    SnapshotReadStarted(RequestId, u32),
    /// The node finished the read-only transaction with this timestamp.
    SnapshotReadFinished(RequestId, u32, SnapshotReads),
}
