//! The cells of the state table, which shows what each node stores apart from its log.

use super::{Arg, Text};

/// An item that a node holds: a register, a version, a lock or a transaction. The table has a row for each
/// group and name, and a column for each node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StateCell {
    /// The kind of item: *Registers*, *Locks*.
    pub group: Text,
    /// The name of the item. Several cells with the same name are versions of one item.
    pub name: Arg,
    /// The value or state of the item.
    pub value: Arg,
    /// The version of the value: a tag, a ballot, a version vector or a fencing token.
    pub version: Option<Arg>,
    /// Whether the item is settled, pending or refused.
    pub state: CellState,
}

/// Whether an item in a node's state table, such as a register or lock, is settled, pending or refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum CellState {
    /// Stays as it is until a new request changes it.
    #[default]
    Settled,
    /// In progress: prepared, in doubt, or not yet known by a quorum.
    Pending,
    /// Rejected: aborted, refused or expired.
    Refused,
}
