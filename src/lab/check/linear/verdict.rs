//! The verdict on a history, and the limits of the search for it.

/// The limits of a check. When one of them is reached, it gives up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    /// The number of operations examined, over all keys.
    pub looks: u64,
    /// The memory for the search on one key, in words of 8 bytes.
    pub words: u64,
}

impl Default for Budget {
    /// Enough for a second or two, and 256 MiB.
    fn default() -> Self {
        Self { looks: 8_000_000, words: 1 << 25 }
    }
}

/// The resource that ran out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// [`Budget::looks`].
    Looks,
    /// [`Budget::words`].
    Memory,
}

/// The verdict on a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// There is an order that explains every answer.
    Linearizable {
        /// The operations in this order, by their indices in the list. Operations that never returned and
        /// need not have happened are left out.
        order: Vec<u32>,
        /// For each operation of the list, the earliest moment at which it can take effect in this order;
        /// `None` if it is not in the order.
        points: Vec<Option<u64>>,
    },
    /// There is no such order.
    Not(Failure),
    /// The budget was used up before a decision was reached.
    Undecided,
}

/// The reason why a history is not linearizable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The key whose operations have no order.
    pub key: u32,
    /// The operation whose return makes an order impossible: all answers on this key
    /// before it can be explained.
    pub stuck: u32,
    /// An order of the operations on this key just before that return. For a set, only of those on the same
    /// value as the operation.
    pub prefix: Vec<u32>,
    /// Operations that contradict each other, the earliest call first: no order explains their answers,
    /// whenever and however often the others took effect. The set is as small as could be found, and
    /// contains [`Failure::stuck`]. After a stretch that could not be decided, operations that ended before it
    /// count as over.
    pub unordered: Vec<u32>,
    /// Whether the place is certain. If not, finding it would have taken too long. Then no order of the whole
    /// history was found that goes past [`Failure::stuck`], and [`Failure::unordered`] are just the
    /// operations that overlap it.
    pub is_exact: bool,
}
