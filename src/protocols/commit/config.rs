//! The configuration of a run, including which nodes are the coordinator, resource managers and acceptors.

use super::spec::{
    ABORTS_AFTER_YES, ASKS_ANOTHER, CONFLICT, Conflict, DECIDES_BEFORE_LOG, DOUBT, LAYOUT, Layout, NO_VOTERS,
    RETRY, TOUCHED_ONLY, VARIANT, Variant,
};
use super::{ACCEPT, PaxosCommit, ThreePhase, TransactionInfo, TwoPhase};
use crate::model::declare::setting_value;
use crate::model::{Command, Key, NodeId, NodeSet, Protocol, Setup, Span, SpanRange};
use crate::quorum::Rule;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CommitProtocolKind {
    TwoPhase,
    ThreePhase,
    Paxos,
}

/// The configuration of a run.
#[derive(Clone, Debug)]
pub struct Config {
    pub(super) kind: CommitProtocolKind,
    /// The quorum rule. In 2PC and 3PC, every node with a non-zero weight must agree, regardless of the threshold.
    pub(super) rule: Rule,
    /// The resource managers.
    pub(super) managers: NodeSet,
    /// The acceptors, used only by Paxos Commit.
    pub(super) acceptors: NodeSet,
    /// Whether a transaction involves only the resource managers that own a key that it writes, rather than all of
    /// them.
    pub(super) only_key_owners_participate: bool,
    /// Whether a transaction aborts instead of waiting when a lock is taken.
    pub(super) aborts_on_lock_conflict: bool,
    /// Whether acceptors report accepted votes directly to the resource managers, bypassing the leader (Faster
    /// Paxos Commit).
    pub(super) acceptors_notify_managers: bool,
    /// The resource managers that are configured to vote no on every transaction.
    pub(super) managers_voting_no: NodeSet,
    pub(super) retry_interval: SpanRange,
    pub(super) in_doubt_timeout: SpanRange,
    pub(super) aborts_after_yes_flaw: bool,
    pub(super) decides_before_log_flaw: bool,
    pub(super) asks_another: bool,
}

impl Config {
    pub(super) fn new(kind: CommitProtocolKind, setup: &Setup<'_>) -> Self {
        let settings = setup.settings;
        // The managers were fixed when the run began: a change of weights moves no data.
        let initial_weights = setup.placement_weights();
        let total = initial_weights.iter().copied().map(u32::from).sum();
        let rule = match kind {
            CommitProtocolKind::Paxos => setup.rule.clone(),
            CommitProtocolKind::TwoPhase | CommitProtocolKind::ThreePhase => {
                Rule::new(initial_weights, &[total])
            }
        };
        let apart = setting_value::<Layout>(settings, LAYOUT.id) == Layout::Apart;
        let everyone = NodeSet::full(rule.nodes());
        let voters = Rule::new(initial_weights, &[]).voters();
        let wanted = match kind {
            CommitProtocolKind::Paxos if apart => everyone.minus(voters),
            CommitProtocolKind::Paxos => everyone,
            CommitProtocolKind::TwoPhase | CommitProtocolKind::ThreePhase if apart => {
                voters.minus(NodeSet::only(DEFAULT_COORDINATOR))
            }
            CommitProtocolKind::TwoPhase | CommitProtocolKind::ThreePhase => voters,
        };
        // If no manager would be left, every possible node is a manager.
        let managers = match kind {
            CommitProtocolKind::TwoPhase | CommitProtocolKind::ThreePhase | CommitProtocolKind::Paxos
                if !wanted.is_empty() =>
            {
                wanted
            }
            CommitProtocolKind::Paxos => everyone,
            CommitProtocolKind::TwoPhase | CommitProtocolKind::ThreePhase => voters,
        };
        let willing = managers.len().saturating_sub(setting_value::<u32>(settings, NO_VOTERS.id) as usize);
        Self {
            kind,
            managers,
            acceptors: rule.voters(),
            only_key_owners_participate: setting_value(settings, TOUCHED_ONLY.id),
            aborts_on_lock_conflict: setting_value::<Conflict>(settings, CONFLICT.id) == Conflict::Abort,
            acceptors_notify_managers: kind == CommitProtocolKind::Paxos
                && setting_value::<Variant>(settings, VARIANT.id) == Variant::Managers,
            managers_voting_no: managers.iter().skip(willing).collect(),
            retry_interval: setting_value(settings, RETRY.id),
            in_doubt_timeout: setting_value(settings, DOUBT.id),
            aborts_after_yes_flaw: settings.flaw(ABORTS_AFTER_YES),
            decides_before_log_flaw: settings.flaw(DECIDES_BEFORE_LOG),
            asks_another: settings.flaw(ASKS_ANOTHER),
            rule,
        }
    }

    /// Returns the rule by which 2PC and 3PC count votes, which ignores later weight changes, or `None` for Paxos
    /// Commit.
    pub(super) fn fixed_quorum_rule(&self) -> Option<&Rule> {
        match self.kind {
            CommitProtocolKind::TwoPhase | CommitProtocolKind::ThreePhase => Some(&self.rule),
            CommitProtocolKind::Paxos => None,
        }
    }

    /// Returns the node that is the coordinator or leader until another node takes over.
    pub(super) fn initial_coordinator(&self) -> NodeId {
        match self.kind {
            CommitProtocolKind::TwoPhase | CommitProtocolKind::ThreePhase => DEFAULT_COORDINATOR,
            CommitProtocolKind::Paxos => self.acceptors.iter().next().unwrap_or(DEFAULT_COORDINATOR),
        }
    }

    /// Returns how long a transaction may take to finish while one node is unresponsive. This covers a retry by the
    /// leader, a takeover by another acceptor, and a query by an in-doubt manager.
    pub(super) fn completion_deadline(&self) -> Span {
        Span(self.in_doubt_timeout.most.0 + 3 * self.retry_interval.most.0)
    }

    /// Returns the resource manager whose shard contains `key`.
    pub(super) fn owner(&self, key: Key) -> Option<NodeId> {
        let place = usize::from(key.0).checked_rem(self.managers.len())?;
        self.managers.iter().nth(place)
    }

    /// The transaction for a command, with the nodes that take part.
    pub(super) fn transaction_info(&self, command: Command, coordinator: NodeId) -> TransactionInfo {
        let written = command.op.writes();
        let touched = written.into_iter().flatten().filter_map(|key| self.owner(key)).collect();
        TransactionInfo {
            command,
            parties: if self.only_key_owners_participate { touched } else { self.managers },
            coordinator,
        }
    }

    /// Returns the keys that `command` writes and `node` owns.
    pub(super) fn local_write_keys(&self, node: NodeId, command: Command) -> [Option<Key>; 2] {
        command.op.writes().map(|key| key.filter(|key| self.owner(*key) == Some(node)))
    }

    /// Returns just enough acceptors for a quorum, in ID order starting at `leader`. Paxos Commit needs the other
    /// acceptors only if one of these fails.
    pub(super) fn active_acceptors(&self, leader: NodeId) -> NodeSet {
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
    pub(crate) fn parties(&self, command: Command) -> NodeSet {
        self.transaction_info(command, self.initial_coordinator()).parties
    }

    /// Returns whether the cost predicted by [`Self::cost`] applies to a transaction that this resource manager
    /// starts. It applies only to the first manager.
    #[must_use]
    pub(crate) fn has_predicted_cost(&self, manager: NodeId) -> bool {
        self.managers.iter().next() == Some(manager)
    }

    /// What a transaction costs (Gray and Lamport §3.2 and §4.3), if nothing fails and the first manager
    /// begins it.
    #[must_use]
    pub(crate) fn cost(&self) -> Cost {
        let managers =
            if self.only_key_owners_participate { self.managers.len().min(2) } else { self.managers.len() };
        let n = managers as u32;
        // Messages between roles on the same node are not counted.
        let here = u32::from(self.managers.iter().next() == Some(self.initial_coordinator()));
        let (others, told) = (n.saturating_sub(1), n.saturating_sub(here));
        match self.kind {
            CommitProtocolKind::TwoPhase => {
                Cost { delays: 4 - here, messages: 1 - here + 2 * others + told, writes: n + 1 }
            }
            CommitProtocolKind::ThreePhase => {
                Cost { delays: 6 - here, messages: 1 - here + 2 * others + 3 * told, writes: 2 * n + 1 }
            }
            CommitProtocolKind::Paxos => {
                let active = self.active_acceptors(self.initial_coordinator());
                let accepting = active.len() as u32;
                let votes = n * accepting - active.and(self.managers).len() as u32;
                // The first manager's vote tells the leader to begin.
                // The only acceptor tells the leader on its own node: that is two-phase commit.
                let (delays, told) = if self.acceptors_notify_managers {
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
pub(crate) struct Cost {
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
        (TwoPhase::SPEC, CommitProtocolKind::TwoPhase),
        (ThreePhase::SPEC, CommitProtocolKind::ThreePhase),
        (PaxosCommit::SPEC, CommitProtocolKind::Paxos),
    ];
    let (_, kind) = kinds.into_iter().find(|(spec, _)| spec.id == id)?;
    Some(Config::new(kind, setup))
}

/// The coordinator in 2PC and 3PC.
const DEFAULT_COORDINATOR: NodeId = NodeId(0);
