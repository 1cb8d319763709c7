//! The categories of problem that protocols solve.

/// A problem that protocols solve.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Problem {
    /// All nodes irrevocably agree on one value.
    Value,
    /// All nodes agree on a log, which can drive any state machine.
    Log,
    /// A register that behaves as if there were one copy.
    Register,
    /// A store that answers on every side of a partition.
    Available,
    /// Fault-tolerant mutual exclusion.
    Lock,
    /// Either all participants commit a transaction, or none do.
    Commit,
    /// A weighted vote decides one motion.
    Vote,
    /// Every node learns the mean of the nodes' values.
    Average,
    /// The data is replicated to a backup.
    Backup,
}

#[cfg(test)]
mod tests {
    use crate::catalogue::PROTOCOLS;

    #[test]
    fn every_protocol_solves_something() {
        for entry in PROTOCOLS {
            assert!(!entry.about.solves.is_empty(), "{} solves nothing", entry.spec.id);
        }
    }
}
