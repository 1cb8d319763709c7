//! The starting states that protocols accept.

use crate::model::{InitialNode, NodeId, NodeSet, Setup, Term};

/// The kind of starting state that a protocol accepts. In each of these protocols, the first phase elects or
/// prepares, and the second commits or accepts.
#[derive(Clone, Copy, Debug)]
pub enum StartingStateKind {
    /// A Raft starting state: logs, terms, votes, leaders and commit indices. The function computes which nodes
    /// would vote for a candidate.
    Raft(CandidateVotersFn),
    /// A promise and an accepted proposal for each acceptor.
    Paxos,
    /// A Multi-Paxos starting state, which consists of the ballot accepted in each log slot. Ballot 0 stands for an
    /// empty slot.
    MultiPaxos,
}

/// Given the logs and states of all nodes, returns those that would vote for a candidate in a term.
pub type CandidateVotersFn = fn(&Setup<'_>, &[Vec<Term>], &[InitialNode], NodeId, Term) -> NodeSet;
