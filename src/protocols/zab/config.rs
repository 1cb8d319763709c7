//! The static configuration of a Zab server: its quorum rule, settings and enabled flaws.

use super::{Flaws, Reads, Set};
use crate::machines::MachineSetup;
use crate::model::{NodeId, NodeSet, Setup};
use crate::quorum::Rule;

/// The configuration of a server.
#[derive(Clone, Debug)]
pub struct Config {
    /// The weights and thresholds of each phase.
    pub rule: Rule,
    /// The servers with a non-zero weight. All other servers are observers.
    pub voters: NodeSet,
    /// The user-adjustable Zab settings, such as timeouts and the read mode.
    pub set: Set,
    /// The state machine to which transactions are applied.
    pub machine: MachineSetup,
    /// The protocol bugs that are deliberately enabled.
    pub flaws: Flaws,
}

impl Config {
    /// Creates the configuration from a validated set-up.
    #[must_use]
    pub(crate) fn new(setup: &Setup<'_>) -> Self {
        let rule = setup.rule.clone();
        let voters = rule.voters();
        Self {
            rule,
            voters,
            machine: MachineSetup::of(setup.settings),
            set: Set::of(setup.settings),
            flaws: Flaws::of(setup.settings),
        }
    }

    /// Returns whether servers serve reads from their local state.
    #[must_use]
    pub(crate) fn local_reads(&self) -> bool {
        self.set.reads == Reads::Local
    }

    /// Whether a server is an observer.
    #[must_use]
    pub(crate) fn is_observer(&self, node: NodeId) -> bool {
        !self.voters.contains(node)
    }
}
