//! The starting states that protocols accept.

use crate::model::{InitialNode, NodeId, NodeSet, Setup, Term};

/// What a protocol's starting state consists of. In each of these protocols, the first phase elects or prepares, and the
/// second commits or accepts.
#[derive(Clone, Copy, Debug)]
pub enum StateKind {
    /// Logs, terms, votes, leaders and commit indices.
    Raft(Voters),
    /// A promise and an accepted proposal for each acceptor.
    Paxos,
    /// Only logs, with any ballot in any slot. Term 0 stands for an empty slot.
    MultiPaxos,
}

/// Given the logs and states of all nodes, returns those that would vote for a candidate in a term.
pub type Voters = fn(&Setup<'_>, &[Vec<Term>], &[InitialNode], NodeId, Term) -> NodeSet;
