//! Everything fixed for a run.

use super::reads::Reads;
use super::spec::{COMMIT, ChangesBy, ELECT, Flaws, NewerFlaws, ReadsBy, Set};
use crate::machines::MachineSetup;
use crate::model::{InForce, NodeId, NodeSet, Setup, Span, SpanRange};
use crate::quorum::{Rule, apart};
use std::sync::{Arc, OnceLock};

/// The configuration of a server.
#[derive(Clone, Debug)]
pub struct Config {
    /// The rule for electing and committing that the servers were given. A configuration in the log replaces
    /// it.
    pub rule: Rule,
    /// The nodes that keep this log. Other groups of nodes may keep logs of their own.
    pub servers: NodeSet,
    /// The servers that get no entries.
    pub(super) arbiters: NodeSet,
    /// Whether any server has a priority of its own.
    pub(super) has_priorities: bool,
    /// The number of planned configurations, to which the servers may change.
    pub changes: u8,
    /// The rule during a change, for each pair of configurations: quorums of both are needed. A configuration
    /// paired with itself has its own rule.
    rules: Arc<[Rule]>,
    /// Whether the quorums intersect, for each pair of configurations. A pair is worked out when it is first needed.
    near: Arc<[OnceLock<bool>]>,
    /// Whether any change may be made in one step.
    single: bool,
    /// The settings.
    pub set: Set,
    /// The way in which reads are answered.
    pub reads: Reads,
    /// The time for which a leader may rely on a round of heartbeats.
    pub lease: Span,
    /// The state machine to which the log is applied.
    pub machine: MachineSetup,
    /// The flaws that are switched on.
    pub flaws: Flaws,
    pub(super) newer_flaws: NewerFlaws,
}

/// With the flaw, the leader's clock runs slower by this factor, so that its lease lasts longer.
const DRIFT: u64 = 20;

impl Config {
    /// Creates the configuration from a validated set-up.
    #[must_use]
    pub fn new(setup: &Setup<'_>) -> Self {
        let (set, flaws) = (Set::of(setup.settings), Flaws::of(setup.settings));
        let reads = match set.reads {
            _ if flaws.local_reads => Reads::Local,
            _ if flaws.forgets_promise || flaws.lease_drifts => Reads::Lease,
            ReadsBy::Log => Reads::Log,
            ReadsBy::ReadIndex => Reads::ReadIndex,
            ReadsBy::Lease => Reads::Lease,
        };
        let least = set.election.least;
        let within = Span(least.0 * (100 - u64::from(set.drift)) / 100);
        Self {
            rule: setup.rule.clone(),
            servers: NodeSet::full(setup.rule.nodes()),
            arbiters: setup.rule.topology().arbiters,
            has_priorities: !setup.rule.topology().priorities.is_empty(),
            changes: 0,
            rules: Arc::new([]),
            near: Arc::new([]),
            single: set.change == ChangesBy::Single || flaws.single_step || flaws.early_change,
            reads,
            lease: if flaws.lease_drifts { Span(least.0 * DRIFT) } else { within },
            machine: MachineSetup::of(setup.settings),
            set,
            flaws,
            newer_flaws: NewerFlaws::of(setup.settings),
        }
    }

    /// All servers but one, in order.
    pub(super) fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.servers.minus(NodeSet::only(me)).iter()
    }

    /// Takes the planned configurations, and prepares the rule for each pair.
    pub fn plan(&mut self, changes: &[Rule]) {
        let all: Vec<Rule> = [&self.rule].into_iter().chain(changes).cloned().collect();
        let pairs = || all.iter().flat_map(|now| all.iter().map(move |next| (now, next)));
        let joint =
            |(now, next): (&Rule, &Rule)| if now == next { now.clone() } else { Rule::joint(now, next) };
        self.changes = changes.len() as u8;
        self.near = pairs().map(|_| OnceLock::new()).collect();
        self.rules = pairs().map(joint).collect();
    }

    /// The place of a pair of configurations in the lists.
    fn place(&self, now: u8, next: u8) -> usize {
        usize::from(now) * (usize::from(self.changes) + 1) + usize::from(next)
    }

    /// The rule in force.
    #[must_use]
    pub fn in_force(&self, in_force: InForce) -> &Rule {
        let place = self.place(in_force.now, in_force.next.unwrap_or(in_force.now));
        self.rules.get(place).unwrap_or(&self.rule)
    }

    /// Whether a change is made in one step. This requires that all quorums of the two configurations
    /// intersect, and that the settings allow it.
    #[must_use]
    pub fn at_once(&self, now: u8, next: u8) -> bool {
        let place = self.place(now, next);
        let (Some(now), Some(near)) = (self.rules.get(place), self.near.get(place)) else { return false };
        let next = now.next().unwrap_or(now);
        // Each quorum that elects under one configuration has to intersect the quorums of both phases under
        // the other one. Of a joint rule, `apart` reads only the old one.
        let meet =
            |phase| apart(now, ELECT, next, phase).is_none() && apart(next, ELECT, now, phase).is_none();
        self.single && (self.flaws.single_step || *near.get_or_init(|| meet(ELECT) && meet(COMMIT)))
    }

    /// Whether servers that hear a leader ignore candidates.
    #[must_use]
    pub fn holds_to_leader(&self) -> bool {
        self.set.checkquorum || self.leases()
    }

    /// Whether a leader relies on the servers that have heard it. Each of these helps no other server to be
    /// elected for the shortest election time-out.
    #[must_use]
    pub fn leases(&self) -> bool {
        self.reads == Reads::Lease
    }

    /// The shortest election time-out.
    #[must_use]
    pub fn election_least(&self) -> SpanRange {
        SpanRange::exactly(self.set.election.least)
    }

    /// Whether servers measure with a timer how long ago they heard the leader. Leases do not need it: they
    /// use the clock.
    #[must_use]
    pub fn minds_contact(&self) -> bool {
        self.set.prevote || self.set.checkquorum
    }
}
