//! The verdict and the budget of a linearizability check.

/// The resource limits of a linearizability check. The check gives up when either limit is reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    /// The maximum number of operations that the search may examine, across all keys.
    pub looks: u64,
    /// The maximum memory for the search on one key, in 8-byte words.
    pub words: u64,
}

impl Default for Budget {
    /// Allows a second or two of searching and 256 MiB of memory.
    fn default() -> Self {
        Self { looks: 8_000_000, words: 1 << 25 }
    }
}

/// The resource limit that stopped a linearizability check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// The limit on the number of operations examined, [`Budget::looks`].
    Looks,
    /// The memory limit, [`Budget::words`].
    Memory,
}

/// Whether a history is linearizable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinearizabilityVerdict {
    /// Some order of the operations explains every response.
    Linearizable {
        /// The indices of the operations, in linearization order. Operations that never returned and need not have
        /// happened are omitted.
        order: Vec<u32>,
        /// For each operation, the earliest time at which it can take effect in this order, or `None` if it is omitted.
        points: Vec<Option<u64>>,
    },
    /// The history is not linearizable.
    Not(LinearizabilityViolation),
    /// The budget was used up before a decision was reached.
    Undecided,
}

/// The reason why a history is not linearizable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinearizabilityViolation {
    /// The key whose history is not linearizable.
    pub key: u32,
    /// The index of the first operation whose response cannot be explained. The key's history is linearizable until
    /// this operation returns.
    pub stuck: u32,
    /// A linearization of the key's operations just before the failing operation returns. For a set, it only
    /// includes the operations on the same element.
    pub prefix: Vec<u32>,
    /// Operations that contradict each other, in invocation order. No order explains their responses, no matter
    /// when or how often the other operations took effect. The set is the smallest that was found, and includes
    /// [`LinearizabilityViolation::stuck`]. If the violation follows an inconclusive range, operations that ended before the check
    /// restarted are not considered.
    pub unordered: Vec<u32>,
    /// Whether the violation was located exactly. If this is false, the budget ran out first. In that case,
    /// [`LinearizabilityViolation::stuck`] is the furthest point that the search reached, and [`LinearizabilityViolation::unordered`] lists the
    /// operations that overlap it.
    pub is_exact: bool,
}
