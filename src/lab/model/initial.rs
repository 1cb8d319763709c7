//! The state in which a node begins a run, besides its log.

use super::{Command, Index, Key, NodeId, Op, Term, Value};

/// The starting state of one node. A protocol uses the fields that it has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct InitialNode {
    /// Its term, or the round of the ballot that it has promised.
    pub term: Term,
    /// Its vote in that term.
    pub voted_for: Option<NodeId>,
    /// Whether it leads that term.
    pub leads: bool,
    /// The last index that it knows to be committed.
    pub commit: Index,
    /// The round and the value of the proposal that it accepted last.
    pub accepted: Option<(Term, Value)>,
}

impl InitialNode {
    /// The command that it has accepted. No client of the run requested it, so it has the request ID of a no-op.
    #[must_use]
    pub fn accepted_command(&self) -> Option<Command> {
        self.accepted.map(|(_, value)| Command { op: Op::Write { key: Key(0), value }, ..Command::NOOP })
    }
}
