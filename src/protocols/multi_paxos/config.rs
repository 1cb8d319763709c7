//! The configuration of a Multi-Paxos run.

use super::{Flaws, Set};
use crate::machines::MachineSetup;
use crate::model::{NodeId, NodeSet, Setup, Span};
use crate::quorum::Rule;

/// The configuration of a node.
#[derive(Clone, Debug)]
pub struct Config {
    /// The weights and thresholds of both phases.
    pub rule: Rule,
    /// The user-adjustable protocol settings, such as timeouts and the pipelining window.
    pub set: Set,
    /// The state machine that executes the log.
    pub machine: MachineSetup,
    /// The duration of a lease, if leaders have one.
    pub lease: Option<Span>,
    /// The deliberate protocol bugs that are enabled.
    pub flaws: Flaws,
}

impl Config {
    /// Creates the configuration from a validated set-up.
    #[must_use]
    pub(crate) fn new(setup: &Setup<'_>) -> Self {
        let (set, flaws) = (Set::of(setup.settings), Flaws::of(setup.settings));
        let election = set.election;
        // A lease is one eighth shorter than the time that its grantors wait, because clocks drift.
        let sound = set.leases.then(|| Span(election.least.0 - election.least.0 / 8));
        let long = flaws.long_lease.then(|| Span(election.most.0.saturating_mul(4)));
        Self {
            rule: setup.rule.clone(),
            set,
            machine: MachineSetup::of(setup.settings),
            lease: long.or(sound),
            flaws,
        }
    }
    /// Returns all nodes except `me`.
    pub(super) fn others(&self, me: NodeId) -> NodeSet {
        NodeSet::full(self.rule.nodes()).minus(NodeSet::only(me))
    }
}
