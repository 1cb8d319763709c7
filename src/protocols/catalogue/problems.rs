//! The categories of problem that protocols solve.

use crate::model::Text;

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

/// All problems, in the column order of the comparison table.
pub(crate) const PROBLEMS: [Problem; 9] = [
    Problem::Value,
    Problem::Log,
    Problem::Register,
    Problem::Available,
    Problem::Lock,
    Problem::Commit,
    Problem::Vote,
    Problem::Average,
    Problem::Backup,
];

impl Problem {
    /// Returns the problem's short display name.
    #[must_use]
    pub const fn name(self) -> Text {
        match self {
            Self::Value => text!("a single value"),
            Self::Log => text!("a log"),
            Self::Register => text!("a register"),
            Self::Available => text!("always writable"),
            Self::Lock => text!("a lock"),
            Self::Commit => text!("atomic commit"),
            Self::Vote => text!("a vote"),
            Self::Average => text!("an average"),
            Self::Backup => text!("a backup"),
        }
    }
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
