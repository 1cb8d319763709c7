//! The problems that protocols solve, at a glance.

use crate::model::Text;

/// A problem that protocols solve.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Problem {
    /// All agree on one value, once and for all.
    Value,
    /// All agree on a log, and so on any state machine.
    Log,
    /// A register that behaves as if there were one copy.
    Register,
    /// A store that answers on every side of a partition.
    Available,
    /// A mutual exclusion that failures do not undo.
    Lock,
    /// All take part in a transaction, or none.
    Commit,
    /// A weighted vote decides one motion.
    Vote,
    /// Everybody comes to know a mean.
    Average,
    /// A second copy is kept.
    Backup,
}

/// Every problem, in the order of the columns.
pub const PROBLEMS: [Problem; 9] = [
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
    /// In two or three words.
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
