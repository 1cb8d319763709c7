//! The state in which a node begins a run, besides its log.

use super::{Command, Index, Key, NodeId, Op, Term, Value};

/// The starting state of one node. A protocol ignores the fields that do not apply to it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct InitialNode {
    /// The node's term, or the round of the ballot that it has promised.
    pub term: Term,
    /// The candidate that the node voted for in `term`.
    pub voted_for: Option<NodeId>,
    /// Whether the node is the leader of `term`.
    pub is_leader: bool,
    /// The highest index that the node knows to be committed.
    pub commit: Index,
    /// The round and value of the last proposal that the node accepted.
    pub accepted: Option<(Term, Value)>,
}

impl InitialNode {
    /// Returns the accepted value as a write command. It has the request ID of a no-op, because no client in the
    /// run requested it.
    #[must_use]
    pub fn accepted_command(&self) -> Option<Command> {
        self.accepted.map(|(_, value)| Command { op: Op::Write { key: Key(0), value }, ..Command::NOOP })
    }
}
