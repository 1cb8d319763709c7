//! Transactions and the registers that they write, as seen by the checkers and the diagram.

use super::{Ballot, Command, Index, Key, NodeId, NodeSet, RequestId, Value};

/// A register of a node's shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct StoredRegister {
    /// The register's name.
    pub key: Key,
    /// The value it holds.
    pub value: Value,
    /// The number of times it has been written.
    pub version: u32,
    /// The request that wrote it last.
    pub by: RequestId,
}

/// A transaction in doubt: the node is prepared for it and does not know its outcome yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Transaction {
    /// The transaction's ID, which consists of a round and the node that started it.
    pub id: Ballot,
    /// The request and its operation.
    pub command: Command,
    /// The participants, which must all agree to commit.
    pub parties: NodeSet,
    /// The node that coordinates it.
    pub coordinator: NodeId,
    /// Whether the transaction is prepared or pre-committed at this node.
    pub stage: TransactionStage,
    /// The registers on this node that the transaction writes. They are locked until the outcome is known.
    pub keys: [Option<Key>; 2],
    /// Whether this node started the transaction and must therefore reply to the client.
    pub mine: bool,
}

/// The stage that a transaction in doubt has reached at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum TransactionStage {
    /// The node has voted yes.
    Prepared,
    /// The node knows that all parties have voted yes.
    PreCommitted,
}

impl Ballot {
    /// Maps the ballot to a dense zero-based index, ordered by round and then by node, in a cluster of `nodes` nodes.
    #[must_use]
    pub fn slot(self, nodes: usize) -> Index {
        Index(
            self.round().saturating_sub(1).saturating_mul(nodes as u32).saturating_add(self.node().0.into()),
        )
    }

    /// Converts a dense zero-based index back to a ballot, in a cluster of `nodes` nodes. This is the inverse of
    /// [`Self::slot`].
    #[must_use]
    pub fn of_slot(Index(slot): Index, nodes: usize) -> Self {
        let nodes = nodes.max(1) as u32;
        Self::new(slot / nodes + 1, super::NodeId::at((slot % nodes) as usize))
    }
}
