//! Checks of a run's properties, one property per file. Each is checked after every step, at a cost that does
//! not grow with the run.
//!
//! There are three kinds: safety properties, which must always hold ([`Property`]), liveness properties, which must
//! be satisfied once conditions stop changing ([`Eventually`]), and coverage points, which a run may reach
//! ([`Sometimes`]).
//!
//! This module contains the properties that several protocols share, and the Raft and Paxos properties, which other
//! implementations can reuse. A protocol-specific property is in that protocol's `properties` module.

crate::model::translations!(crate::check);

mod acceptances;
mod agreement;
mod all_prepared;
mod blameless;
mod chosen_stable;
mod commit_agreement;
mod coverage;
mod election_safety;
mod goals;
pub mod guarantees;
mod honest;
mod lagging;
mod leader_append_only;
mod leader_completeness;
mod leases;
pub mod linear;
mod lock_granted;
mod log_matching;
mod lost;
mod monitor;
mod mutual_exclusion;
mod no_fork;
mod no_gap;
mod no_needless_abort;
mod no_reversal;
mod no_starvation;
mod p2c;
mod participants_decide;
mod preparations;
mod reach;
mod recovery_check;
mod serializable;
mod service;
pub mod stage;
mod stale_read;
mod stall_cause;
mod timely_decision;
mod timely_election;
mod timely_propagation;
mod timely_replies;
mod validity;
mod versions;
mod well_behaved;

pub use agreement::{AGREEMENT, Agreement, STATE_MACHINE_SAFETY};
pub use all_prepared::AllPrepared;
pub use blameless::NoConflictingVotes;
pub use chosen_stable::ChosenStable;
pub use commit_agreement::{COMMIT_AGREEMENT, CommitAgreement};
pub use coverage::{ClientAnswered, CompetingBallots, CoveragePoint, KnownToAll, LeaderReplaced};
pub use election_safety::ElectionSafety;
pub use goals::{Eventually, Goals, RecoveryPhase, Sometimes, TooShortTimeout, WaitState};
pub use lagging::{all_lagging_nodes, cut_off_at_end, is_stuck, lagging_nodes, stranded_client};
pub use leader_append_only::LeaderAppendOnly;
pub use leader_completeness::LeaderCompleteness;
pub use leases::{LeaseExclusion, NoLateWrites};
pub use lock_granted::LockGranted;
pub use log_matching::LogMatching;
pub use lost::{WRITES_KEPT, find_lost_writes};
pub use monitor::resume;
pub use monitor::{LINEARIZABLE, Monitor};
pub use mutual_exclusion::{MUTUAL_EXCLUSION, MutualExclusion};
pub use no_fork::NoFork;
pub use no_gap::NoGap;
pub use no_needless_abort::NoNeedlessAbort;
pub use no_reversal::NoReversal;
pub use no_starvation::NoStarvation;
pub use p2c::P2c;
pub use participants_decide::AllParticipantsDecide;
pub use serializable::Serializable;
pub use service::{ServiceStatus, shards, writes_end_time};
pub use stale_read::StaleRead;
pub use stall_cause::{ProgressRequirements, actual_disjoint_quorums};
pub use timely_decision::TimelyDecision;
pub use timely_election::TimelyElection;
pub use timely_propagation::TimelyPropagation;
pub use timely_replies::TimelyReplies;
pub use validity::Validity;
pub use versions::{RegisterWriteTracker, Versions};
pub use well_behaved::WellBehaved;

use crate::model::{ForkEvidence, Inspection, PropertySpec, Witness};
use crate::sim::{Nodes, ObservedStep};
use std::hash::{Hash, Hasher};

/// A safety property, which must hold at all times.
///
/// A property keeps any history that it needs in its own fields, and only examines what each step changed. It
/// receives all steps in order, and reports at most one violation per step.
pub trait Property: PropertyState {
    /// Returns the property's name and description.
    fn word(&self) -> &'static PropertySpec;
    /// Examines the nodes after a step. Returns a witness if the property is violated.
    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness>;
    /// Like [`Self::observe`], but also receives `now`, the state of the node that took the step. The monitor
    /// inspects that node once for all properties, so implementing this method saves time if the property needs
    /// that state after every step.
    fn observe_inspected(
        &mut self,
        nodes: &dyn Nodes,
        _now: &Inspection<'_>,
        step: &ObservedStep<'_>,
    ) -> Option<Box<Witness>> {
        self.observe(nodes, step).map(Box::new)
    }
    /// Returns whether the property can be checked on the honest nodes alone. If so, it receives no steps from
    /// Byzantine nodes and sees their state as empty. Otherwise, it is reported as inconclusive in runs with
    /// Byzantine nodes.
    fn is_of_honest_nodes(&self) -> bool {
        false
    }
    /// Returns the evidence from signed votes for the violation that the property has just reported, if any.
    fn evidence(&self) -> Option<ForkEvidence> {
        None
    }
}

/// Lets the model checker clone and hash a property's internal state. Two runs are only in the same state if all of
/// their properties are too.
///
/// Every property that is `Clone` and `Hash` implements it. The hash must cover all fields that
/// influence later results.
pub trait PropertyState {
    /// A copy of the property.
    fn boxed(&self) -> Box<dyn Property>;
    /// Hashes the property's internal state.
    fn remember(&self, into: &mut dyn Hasher);
}

impl<T: Property + Clone + Hash + 'static> PropertyState for T {
    fn boxed(&self) -> Box<dyn Property> {
        Box::new(self.clone())
    }

    fn remember(&self, mut into: &mut dyn Hasher) {
        self.hash(&mut into);
    }
}
