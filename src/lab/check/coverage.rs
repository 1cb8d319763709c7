//! Coverage points, which are situations that a run may reach, such as a leader being elected.

use super::goals::Sometimes;
use crate::model::{Command, Entry, Index, Inspection, NodeId, NodeSet, Outcome, PropertySpec};
use crate::sim::{Nodes, ObservedClientEvent, ObservedStep};

/// A situation that a run may reach, such as a leader election, and that can be detected from a single step of one
/// node.
#[derive(Clone, Copy, Debug)]
pub struct CoveragePoint {
    description: &'static PropertySpec,
    is_reached: fn(&Inspection<'_>, &ObservedStep<'_>) -> bool,
}

impl CoveragePoint {
    /// Creates a coverage point that is reached when `is_reached` returns true for a node's step and its resulting
    /// state.
    #[must_use]
    pub const fn new(
        description: &'static PropertySpec,
        is_reached: fn(&Inspection<'_>, &ObservedStep<'_>) -> bool,
    ) -> Self {
        Self { description, is_reached }
    }

    /// Returns whether the step decides a client's command. This is a predicate for [`CoveragePoint::new`].
    #[must_use]
    pub fn decides_command(_now: &Inspection<'_>, step: &ObservedStep<'_>) -> bool {
        step.decided.iter().any(|(_, entry)| entry.command != Command::NOOP)
    }

    /// Returns whether the step decides a no-op. This is a predicate for [`CoveragePoint::new`].
    #[must_use]
    pub fn decides_noop(_now: &Inspection<'_>, step: &ObservedStep<'_>) -> bool {
        step.decided.iter().any(|(_, entry)| entry.command == Command::NOOP)
    }

    /// Returns a coverage point that is reached when a node becomes leader.
    #[must_use]
    pub fn leader_elected() -> Self {
        Self { description: &LEADER_ELECTED, is_reached: |now, _| now.leads }
    }

    /// Returns a coverage point that is reached when a client's command is decided. `log` is whether the protocol
    /// commits commands to a log.
    #[must_use]
    pub fn decided(log: bool) -> Self {
        let word = if log { &COMMITTED } else { &CHOSEN };
        Self::new(word, Self::decides_command)
    }

    /// Returns a coverage point that is reached when a node acquires a lock.
    #[must_use]
    pub fn lock_granted() -> Self {
        Self { description: &LOCK_GRANTED, is_reached: |now, _| now.lease.is_some() }
    }

    /// Returns a coverage point that is reached when a lock holder writes to the protected resource.
    #[must_use]
    pub fn written() -> Self {
        Self { description: &WRITTEN, is_reached: |now, _| now.access.is_some_and(|access| access.writes) }
    }

    /// Returns a coverage point that is reached when a transaction commits.
    #[must_use]
    pub fn transaction_committed() -> Self {
        Self { description: &TRANSACTION_COMMITTED, ..Self::decided(false) }
    }

    /// Returns a coverage point that is reached when a transaction aborts, which decides a no-op in its slot.
    #[must_use]
    pub fn transaction_aborted() -> Self {
        Self::new(&TRANSACTION_ABORTED, Self::decides_noop)
    }
}

impl Sometimes for CoveragePoint {
    fn word(&self) -> &'static PropertySpec {
        self.description
    }

    fn observe(&mut self, _nodes: &dyn Nodes, now: &Inspection<'_>, step: &ObservedStep<'_>) -> bool {
        (self.is_reached)(now, step)
    }

    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        Some(Box::new(*self))
    }
}

/// A coverage point that is reached when a node other than the first leader becomes leader in a later epoch.
#[derive(Clone, Copy, Debug, Default)]
pub struct LeaderReplaced {
    first_leader: Option<(u32, NodeId)>,
}

impl Sometimes for LeaderReplaced {
    fn word(&self) -> &'static PropertySpec {
        &LEADER_REPLACED
    }

    fn observe(&mut self, _nodes: &dyn Nodes, now: &Inspection<'_>, step: &ObservedStep<'_>) -> bool {
        if !now.leads {
            return false;
        }
        let (epoch, node) = *self.first_leader.get_or_insert((now.epoch, step.node));
        epoch < now.epoch && node != step.node
    }

    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        Some(Box::new(*self))
    }
}

/// A coverage point that is reached when two nodes propose concurrently in different ballots.
#[derive(Clone, Copy, Debug, Default)]
pub struct CompetingBallots;

impl Sometimes for CompetingBallots {
    fn word(&self) -> &'static PropertySpec {
        &CONTENDED
    }

    fn observe(&mut self, nodes: &dyn Nodes, now: &Inspection<'_>, step: &ObservedStep<'_>) -> bool {
        let Some((ballot, _)) = now.proposed else { return false };
        let up = nodes.up();
        let others = up.iter().filter(|node| *node != step.node);
        let mut theirs = others.filter_map(|node| nodes.inspect(node).proposed);
        theirs.any(|(other, _)| other != ballot)
    }

    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        Some(Box::new(*self))
    }
}

/// A coverage point that is reached when all nodes have decided the first slot that holds a client's command.
#[derive(Clone, Debug, Default)]
pub struct KnownToAll {
    /// The first slot that holds a client's command, and the nodes that have decided it.
    first_command_slot: Option<(Index, NodeSet)>,
}

impl Sometimes for KnownToAll {
    fn word(&self) -> &'static PropertySpec {
        &KNOWN_TO_ALL
    }

    fn observe(&mut self, nodes: &dyn Nodes, _now: &Inspection<'_>, step: &ObservedStep<'_>) -> bool {
        for (slot, Entry { command, .. }) in step.decided {
            if self.first_command_slot.is_none() && *command != Command::NOOP {
                self.first_command_slot = Some((*slot, NodeSet::EMPTY));
            }
        }
        let Some((slot, who)) = &mut self.first_command_slot else { return false };
        if step.decided.iter().any(|(other, _)| other == slot) {
            who.insert(step.node);
        }
        who.len() == nodes.count()
    }

    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        Some(Box::new(self.clone()))
    }
}

/// A coverage point that is reached when a client receives a reply.
#[derive(Clone, Copy, Debug, Default)]
pub struct ClientAnswered;

impl Sometimes for ClientAnswered {
    fn word(&self) -> &'static PropertySpec {
        &ANSWERED
    }

    fn observe(&mut self, _nodes: &dyn Nodes, _now: &Inspection<'_>, _step: &ObservedStep<'_>) -> bool {
        false
    }

    fn heard(&mut self, heard: &ObservedClientEvent<'_>) -> Option<NodeId> {
        let answer = heard.operation.returned.filter(|(.., outcome)| *outcome != Outcome::Unknown);
        answer.map(|(_, node, _)| node)
    }

    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        Some(Box::new(*self))
    }
}

macro_rules! points {
    ($($point:ident $id:literal $name:literal $statement:literal;)*) => {
        $(static $point: PropertySpec = PropertySpec {
            id: $id,
            name: text!($name),
            statement: text!($statement),
        };)*

        impl CoveragePoint {
            /// Returns whether a coverage point is shared by many protocols, such as an election, rather than
            /// specific to one.
            #[doc(hidden)]
            #[must_use]
            pub fn is_common(point: &PropertySpec) -> bool {
                [$($id),*].contains(&point.id)
            }
        }
    };
}

points! {
    LEADER_ELECTED "leader-elected" "A leader is elected"
        "a node becomes leader";
    LEADER_REPLACED "leader-replaced" "The leader changes"
        "a different node becomes leader in a later term";
    COMMITTED "command-committed" "A command is committed"
        "a client's command is committed and applied on some node";
    CHOSEN "value-learned" "A value is learned"
        "a node learns the value that was chosen";
    CONTENDED "ballots-contend" "Two ballots compete"
        "two nodes propose concurrently in different ballots";
    LOCK_GRANTED "lock-granted" "A lock is granted"
        "a node acquires a lock that it was waiting for";
    WRITTEN "written-under-lock" "A lock holder writes"
        "a lock holder writes to the data that the lock protects";
    TRANSACTION_COMMITTED "transaction-committed" "A transaction is committed"
        "a node has committed a transaction";
    TRANSACTION_ABORTED "transaction-aborted" "A transaction is aborted"
        "a node has aborted a transaction";
    KNOWN_TO_ALL "known-to-all" "All nodes learn the decision"
        "every node has learned the first decided value";
    ANSWERED "client-answered" "A client receives a reply"
        "at least one client request receives a reply";
}
