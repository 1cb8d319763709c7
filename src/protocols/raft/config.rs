//! The static configuration of a Raft server: its quorum rules, settings and enabled flaws.

use super::reads::LeaderReadMode;
use super::spec::{COMMIT, ChangesBy, ELECT, Flaws, ReadsBy, Set};
use crate::machines::MachineSetup;
use crate::model::{ActiveConfiguration, NodeId, NodeSet, Setup, Span, SpanRange, Topology};
use crate::quorum::{Rule, find_disjoint_quorums};
use std::sync::{Arc, OnceLock};

/// The configuration of a server.
#[derive(Clone, Debug)]
pub struct Config {
    /// The initial quorum rule for elections and commits. A configuration entry in the log overrides it.
    pub rule: Rule,
    /// The members of this Raft group. Other groups may replicate their own logs.
    pub servers: NodeSet,
    /// The election priorities, and the arbiters, which vote but receive no log entries.
    pub(super) topology: Topology,
    /// The number of additional cluster configurations (weights and quorum thresholds) that the scenario may switch to.
    pub changes: u8,
    /// The joint quorum rule for each pair of configurations, which requires a quorum of both. A configuration
    /// paired with itself has its ordinary rule.
    joint_rules: Arc<[Rule]>,
    /// Whether the quorums of each pair of configurations overlap, computed lazily.
    quorum_overlap_cache: Arc<[OnceLock<bool>]>,
    /// Whether single-step configuration changes are enabled.
    allows_single_step: bool,
    /// The user-adjustable Raft settings, such as timeouts and PreVote.
    pub set: Set,
    /// How the leader serves reads.
    pub reads: LeaderReadMode,
    /// The duration of the leader's lease after a round of heartbeats.
    pub lease: Span,
    /// The state machine to which the log is applied.
    pub machine: MachineSetup,
    /// The protocol bugs that are deliberately enabled.
    pub flaws: Flaws,
}

/// The factor by which the `lease-drifts` flaw slows the leader's clock, which lengthens its lease.
const FLAWED_LEASE_FACTOR: u64 = 20;

impl Config {
    /// Creates the configuration from a validated set-up.
    #[must_use]
    pub(crate) fn new(setup: &Setup<'_>) -> Self {
        let (set, flaws) = (Set::of(setup.settings), Flaws::of(setup.settings));
        let reads = match set.reads {
            _ if flaws.local_reads => LeaderReadMode::Local,
            _ if flaws.forgets_promise || flaws.lease_drifts => LeaderReadMode::Lease,
            ReadsBy::Log => LeaderReadMode::Log,
            ReadsBy::ReadIndex => LeaderReadMode::ReadIndex,
            ReadsBy::Lease => LeaderReadMode::Lease,
        };
        let least = set.election.least;
        let within = Span(least.0 * (100 - u64::from(set.drift)) / 100);
        Self {
            rule: setup.rule.clone(),
            servers: NodeSet::full(setup.rule.nodes()),
            topology: setup.topology.clone(),
            changes: 0,
            joint_rules: Arc::new([]),
            quorum_overlap_cache: Arc::new([]),
            allows_single_step: set.change == ChangesBy::Single || flaws.single_step || flaws.early_change,
            reads,
            lease: if flaws.lease_drifts { Span(least.0 * FLAWED_LEASE_FACTOR) } else { within },
            machine: MachineSetup::of(setup.settings),
            set,
            flaws,
        }
    }

    /// Returns all servers except `me`, in ID order.
    pub(super) fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.servers.minus(NodeSet::only(me)).iter()
    }

    /// Registers the quorum rules that membership changes may switch to, and precomputes the joint-consensus rule
    /// for each pair.
    pub(crate) fn plan_config_changes(&mut self, changes: &[Rule]) {
        let all: Vec<Rule> = [&self.rule].into_iter().chain(changes).cloned().collect();
        let pairs = || all.iter().flat_map(|now| all.iter().map(move |next| (now, next)));
        let joint =
            |(now, next): (&Rule, &Rule)| if now == next { now.clone() } else { Rule::joint(now, next) };
        self.changes = changes.len() as u8;
        self.quorum_overlap_cache = pairs().map(|_| OnceLock::new()).collect();
        self.joint_rules = pairs().map(joint).collect();
    }

    /// Returns the index of a pair of configurations in `joint_rules` and `quorum_overlap_cache`.
    fn config_pair_index(&self, now: u8, next: u8) -> usize {
        usize::from(now) * (usize::from(self.changes) + 1) + usize::from(next)
    }

    /// Returns the quorum rule of the active configuration, which may be joint.
    #[must_use]
    pub(crate) fn in_force(&self, in_force: ActiveConfiguration) -> &Rule {
        let index = self.config_pair_index(in_force.now, in_force.next.unwrap_or(in_force.now));
        self.joint_rules.get(index).unwrap_or(&self.rule)
    }

    /// Returns whether the change from configuration `now` to `next` skips joint consensus. This requires that
    /// their quorums overlap and that the settings allow it.
    #[must_use]
    pub(crate) fn is_single_step_change(&self, now: u8, next: u8) -> bool {
        let index = self.config_pair_index(now, next);
        let (Some(now), Some(overlaps)) = (self.joint_rules.get(index), self.quorum_overlap_cache.get(index))
        else {
            return false;
        };
        let next = now.next().unwrap_or(now);
        // Each election quorum of one configuration must overlap the election and commit quorums of the other. For
        // a joint rule, `find_disjoint_quorums` considers only the old configuration.
        let meet = |phase| {
            find_disjoint_quorums(now, ELECT, next, phase).is_none()
                && find_disjoint_quorums(next, ELECT, now, phase).is_none()
        };
        self.allows_single_step
            && (self.flaws.single_step || *overlaps.get_or_init(|| meet(ELECT) && meet(COMMIT)))
    }

    /// Returns whether servers ignore candidates while they are in contact with a leader.
    #[must_use]
    pub(crate) fn has_sticky_leader(&self) -> bool {
        self.set.checkquorum || self.uses_leases()
    }

    /// Returns whether leader leases are enabled. If so, a server that hears from the leader does not help elect
    /// another server for the minimum election timeout.
    #[must_use]
    pub(crate) fn uses_leases(&self) -> bool {
        self.reads == LeaderReadMode::Lease
    }

    /// Returns the minimum election timeout.
    #[must_use]
    pub(crate) fn min_election_timeout(&self) -> SpanRange {
        SpanRange::exactly(self.set.election.least)
    }

    /// Returns whether servers use a timer to track recent contact with the leader. Leases use the clock instead.
    #[must_use]
    pub(crate) fn tracks_leader_contact(&self) -> bool {
        self.set.prevote || self.set.checkquorum
    }
}
