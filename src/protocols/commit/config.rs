//! The configuration of a run, including which nodes are the coordinator, resource managers and acceptors.

use super::spec::{
    ABORTS_AFTER_YES, ASKS_ANOTHER, CONFLICT, Conflict, DECIDES_BEFORE_LOG, DOUBT, LAYOUT, Layout, NO_VOTERS,
    RETRY, TOUCHED_ONLY, VARIANT, Variant,
};
use super::{ACCEPT, Deal, PaxosCommit, ThreePhase, TwoPhase};
use crate::model::declare::set;
use crate::model::{Command, Key, NodeId, NodeSet, Protocol, Setup, Span, SpanRange};
use crate::quorum::Rule;

/// The commit protocols.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    TwoPhase,
    ThreePhase,
    Paxos,
}

/// The configuration of a run.
#[derive(Clone, Debug)]
pub struct Config {
    pub(super) kind: Kind,
    /// The quorum rule. In 2PC and 3PC, every node with a non-zero weight must agree, regardless of the threshold.
    pub(super) rule: Rule,
    /// The resource managers.
    pub(super) managers: NodeSet,
    /// The acceptors, used only by Paxos Commit.
    pub(super) acceptors: NodeSet,
    /// Whether a transaction involves only the resource managers that own a key that it writes, rather than all of
    /// them.
    pub(super) touched_only: bool,
    /// Whether a transaction aborts instead of waiting when a lock is taken.
    pub(super) never_waits: bool,
    /// Whether acceptors report accepted votes directly to the resource managers, bypassing the leader (Faster
    /// Paxos Commit).
    pub(super) faster: bool,
    /// The resource managers that are configured to vote no on every transaction.
    pub(super) objectors: NodeSet,
    pub(super) retry: SpanRange,
    pub(super) doubt: SpanRange,
    pub(super) aborts_after_yes: bool,
    pub(super) decides_before_log: bool,
    pub(super) asks_another: bool,
}

impl Config {
    pub(super) fn new(kind: Kind, setup: &Setup<'_>) -> Self {
        let settings = setup.settings;
        // The managers were fixed when the run began: a change of weights moves no data.
        let dealt = setup.dealt();
        let total = dealt.iter().copied().map(u32::from).sum();
        let rule = match kind {
            Kind::Paxos => setup.rule.clone(),
            Kind::TwoPhase | Kind::ThreePhase => Rule::new(dealt, &[total]),
        };
        let apart = set::<Layout>(settings, LAYOUT.id) == Layout::Apart;
        let everyone = NodeSet::full(rule.nodes());
        let weighty = Rule::new(dealt, &[]).voters();
        let wanted = match kind {
            Kind::Paxos if apart => everyone.minus(weighty),
            Kind::Paxos => everyone,
            Kind::TwoPhase | Kind::ThreePhase if apart => weighty.minus(NodeSet::only(FIRST)),
            Kind::TwoPhase | Kind::ThreePhase => weighty,
        };
        // If no manager would be left, every possible node is a manager.
        let managers = match kind {
            Kind::TwoPhase | Kind::ThreePhase | Kind::Paxos if !wanted.is_empty() => wanted,
            Kind::Paxos => everyone,
            Kind::TwoPhase | Kind::ThreePhase => weighty,
        };
        let willing = managers.len().saturating_sub(set::<u32>(settings, NO_VOTERS.id) as usize);
        Self {
            kind,
            managers,
            acceptors: rule.voters(),
            touched_only: set(settings, TOUCHED_ONLY.id),
            never_waits: set::<Conflict>(settings, CONFLICT.id) == Conflict::Abort,
            faster: kind == Kind::Paxos && set::<Variant>(settings, VARIANT.id) == Variant::Managers,
            objectors: managers.iter().skip(willing).collect(),
            retry: set(settings, RETRY.id),
            doubt: set(settings, DOUBT.id),
            aborts_after_yes: settings.flaw(ABORTS_AFTER_YES),
            decides_before_log: settings.flaw(DECIDES_BEFORE_LOG),
            asks_another: settings.flaw(ASKS_ANOTHER),
            rule,
        }
    }

    /// Returns the rule by which 2PC and 3PC count votes, which ignores later weight changes, or `None` for Paxos
    /// Commit.
    pub(super) fn counts_by(&self) -> Option<&Rule> {
        match self.kind {
            Kind::TwoPhase | Kind::ThreePhase => Some(&self.rule),
            Kind::Paxos => None,
        }
    }

    /// Returns the node that is the coordinator or leader until another node takes over.
    pub(super) fn first(&self) -> NodeId {
        match self.kind {
            Kind::TwoPhase | Kind::ThreePhase => FIRST,
            Kind::Paxos => self.acceptors.iter().next().unwrap_or(FIRST),
        }
    }

    /// Returns how long a transaction may take to finish while one node is unresponsive. This covers a retry by the
    /// leader, a takeover by another acceptor, and a query by an in-doubt manager.
    pub(super) fn patience(&self) -> Span {
        Span(self.doubt.most.0 + 3 * self.retry.most.0)
    }

    /// Returns the resource manager whose shard contains `key`.
    pub(super) fn owner(&self, key: Key) -> Option<NodeId> {
        let place = usize::from(key.0).checked_rem(self.managers.len())?;
        self.managers.iter().nth(place)
    }

    /// The transaction for a command, with the nodes that take part.
    pub(super) fn deal(&self, command: Command, coordinator: NodeId) -> Deal {
        let written = command.op.writes();
        let touched = written.into_iter().flatten().filter_map(|key| self.owner(key)).collect();
        Deal { command, parties: if self.touched_only { touched } else { self.managers }, coordinator }
    }

    /// Returns the keys that `command` writes and `node` owns.
    pub(super) fn local(&self, node: NodeId, command: Command) -> [Option<Key>; 2] {
        command.op.writes().map(|key| key.filter(|key| self.owner(*key) == Some(node)))
    }

    /// Returns just enough acceptors for a quorum, in ID order starting at `leader`. Paxos Commit needs the other
    /// acceptors only if one of these fails.
    pub(super) fn active(&self, leader: NodeId) -> NodeSet {
        let (before, from): (Vec<NodeId>, Vec<NodeId>) =
            self.acceptors.iter().partition(|node| *node < leader);
        let mut active = NodeSet::EMPTY;
        for node in from.into_iter().chain(before) {
            if self.rule.is_quorum(ACCEPT, active) {
                break;
            }
            active.insert(node);
        }
        active
    }

    /// The nodes that take part in the transaction for a command.
    #[must_use]
    pub fn parties(&self, command: Command) -> NodeSet {
        self.deal(command, self.first()).parties
    }

    /// Returns whether the cost predicted by [`Self::cost`] applies to a transaction that this resource manager
    /// starts. It applies only to the first manager.
    #[must_use]
    pub fn begins_as_foretold(&self, manager: NodeId) -> bool {
        self.managers.iter().next() == Some(manager)
    }

    /// What a transaction costs (Gray and Lamport §3.2 and §4.3), if nothing fails and the first manager
    /// begins it.
    #[must_use]
    pub fn cost(&self) -> Cost {
        let managers = if self.touched_only { self.managers.len().min(2) } else { self.managers.len() };
        let n = managers as u32;
        // Messages between roles on the same node are not counted.
        let here = u32::from(self.managers.iter().next() == Some(self.first()));
        let (others, told) = (n.saturating_sub(1), n.saturating_sub(here));
        match self.kind {
            Kind::TwoPhase => {
                Cost { delays: 4 - here, messages: 1 - here + 2 * others + told, writes: n + 1 }
            }
            Kind::ThreePhase => {
                Cost { delays: 6 - here, messages: 1 - here + 2 * others + 3 * told, writes: 2 * n + 1 }
            }
            Kind::Paxos => {
                let active = self.active(self.first());
                let accepting = active.len() as u32;
                let votes = n * accepting - active.and(self.managers).len() as u32;
                // The first manager's vote tells the leader to begin.
                // The only acceptor tells the leader on its own node: that is two-phase commit.
                let (delays, told) = if self.faster {
                    (4, votes)
                } else {
                    (4 + u32::from(accepting > 1), accepting.saturating_sub(1) + told)
                };
                Cost { delays: delays - here, messages: others + votes + told, writes: n + accepting }
            }
        }
    }
}

/// The cost of a transaction in message delays, messages and disk writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cost {
    /// Consecutive message delays until every manager knows the outcome.
    pub delays: u32,
    /// Messages between different nodes.
    pub messages: u32,
    /// Writes to disk that have to finish before a message can leave.
    pub writes: u32,
}

/// The configuration of the protocol with this name; `None` if it is not a commit protocol.
#[must_use]
pub fn config(id: &str, setup: &Setup<'_>) -> Option<Config> {
    let kinds = [
        (TwoPhase::SPEC, Kind::TwoPhase),
        (ThreePhase::SPEC, Kind::ThreePhase),
        (PaxosCommit::SPEC, Kind::Paxos),
    ];
    let (_, kind) = kinds.into_iter().find(|(spec, _)| spec.id == id)?;
    Some(Config::new(kind, setup))
}

/// The coordinator in 2PC and 3PC.
const FIRST: NodeId = NodeId(0);
