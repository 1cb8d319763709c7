//! Systems with a primary, replicas, and a separate mechanism that chooses the next primary.
//!
//! The first running server is the primary. An arbiter is a Redis sentinel, a member of Patroni's configuration
//! store or a Kafka controller. These clusters are small, so the analysis tracks every node through each failure
//! step.

crate::model::translations!(crate::survive::systems::failover);

mod history;
mod net;
mod rule;
pub(super) mod run;

pub(super) use history::Failover;
pub(super) use net::Net;

use crate::model::{NodeId, NodeSet};
use crate::scenario::{Words, words};
use crate::survive::model::durability::Remedy;
use crate::survive::model::facts::{Fact, Scope};
use crate::survive::model::finding::{Clause, Tally, Verdict};
use crate::survive::model::{Loss, Member, phrases};
use serde_json::Value;

/// The system-specific part of the failover rule.
pub(super) trait Controller {
    /// Returns the stable state that the cluster reaches from `before` with the given connectivity.
    fn settle(&self, net: &Net, before: &State) -> State;
    /// Summarises for the user what the system needs to accept writes.
    fn sentence(&self) -> Words;
    /// Returns explanatory notes about the results.
    fn notes(&self) -> Vec<Words> {
        Vec::new()
    }
    /// Returns warnings about the configuration.
    fn warnings(&self) -> Vec<Words> {
        Vec::new()
    }
    /// Describes how service is degraded, if at all, in a state that still accepts writes.
    fn impairment(&self, _net: &Net, _state: &State) -> Option<Words> {
        None
    }
    /// Describes which writes can be lost under this verdict when the primary crashes, or is cut off but keeps running.
    fn window(&self, is_cut_off: bool, verdict: Verdict) -> Option<Words>;
    /// Returns the settings that would prevent lost writes, if there are any.
    fn remedy(&self) -> Option<Remedy>;
    /// Returns a caveat about durability, if one applies.
    fn data_caveat(&self) -> Option<Words> {
        None
    }
    /// Returns the assumptions on which the results depend.
    fn assumptions(&self) -> Vec<Words> {
        Vec::new()
    }
    /// Returns (option name, value) pairs that may improve availability, to be evaluated as recommendations.
    fn tunings(&self) -> Vec<(&'static str, Value)> {
        Vec::new()
    }
    /// The replicas that the settings refer to by name.
    fn named(&self) -> NodeSet {
        NodeSet::EMPTY
    }
    /// Describes the conditions under which a clean shutdown of the primary loses no writes.
    fn drain_condition(&self) -> Option<Words> {
        None
    }
    /// Returns whether any arbiter in the quorum forwards requests to the arbiters' leader. Otherwise, a server
    /// must reach that leader directly.
    fn forwards(&self) -> bool {
        true
    }
    /// Returns whether a primary sends its remaining writes to the reachable replicas before a clean shutdown.
    fn drains(&self) -> bool {
        true
    }
}

/// The stable state of a cluster, after any failover has finished.
#[derive(Clone, Copy)]
pub(super) struct State {
    /// The latest primary, which may be down.
    pub primary: NodeId,
    /// The replicas that the system considers in sync with the primary.
    pub in_sync: NodeSet,
    /// The servers that were registered in the configuration store when the primary last used it.
    pub registered: NodeSet,
    /// Whether a promotion has turned semi-synchronous replication off.
    pub is_promoted: bool,
    /// The replicas that may hold a write from the previous primary that the current primary lacks, or `None` if no
    /// write can be lost.
    pub lost_with: Option<NodeSet>,
    pub verdict: Verdict,
    pub tally: Tally,
    pub clause: Clause,
}

impl State {
    /// The state before any failure.
    pub fn new(primary: NodeId, in_sync: NodeSet) -> Self {
        Self {
            primary,
            in_sync,
            registered: in_sync.or(NodeSet::only(primary)),
            is_promoted: false,
            lost_with: None,
            verdict: Verdict::Writes,
            tally: Tally::default(),
            clause: primary_stays,
        }
    }

    /// Returns whether two failover states are equal, ignoring the counts and text that only explain them.
    pub fn is_like(&self, other: &Self) -> bool {
        let key = |own: &Self| {
            (own.primary, own.in_sync, own.registered, own.is_promoted, own.lost_with, own.verdict)
        };
        key(self) == key(other)
    }

    pub const fn with(&self, verdict: Verdict, tally: Tally, clause: Clause) -> Self {
        Self { verdict, tally, clause, lost_with: None, ..*self }
    }

    /// Returns the next state with the same primary, which accepts writes if the tally meets its threshold.
    pub const fn stays(&self, tally: Tally, clause: Clause) -> Self {
        self.with(if tally.is_met() { Verdict::Writes } else { Verdict::Blocks }, tally, clause)
    }

    /// Returns the next state with a new primary, which accepts writes if the tally meets its threshold.
    pub const fn passes_to(&self, primary: NodeId, tally: Tally, clause: Clause) -> Self {
        let verdict = if tally.is_met() { Verdict::FailsOver } else { Verdict::Blocks };
        Self { primary, ..self.with(verdict, tally, clause) }
    }
}

pub(super) const fn tally(have: usize, all: usize, need: usize) -> Tally {
    Tally { have: have as u128, all: all as u128, need: need as u128 }
}

/// Returns the set of nodes that satisfy the predicate.
pub(super) fn select(nodes: &[Member], test: impl Fn(&Member) -> bool) -> NodeSet {
    NodeId::all(nodes.len()).filter(|id| test(&nodes[id.index()])).collect()
}

/// Returns the first `count` nodes, or `None` if there are too few.
pub(super) fn first(count: u32, nodes: NodeSet) -> Option<NodeSet> {
    (nodes.len() >= count as usize).then(|| nodes.iter().take(count as usize).collect())
}

pub(super) fn primary_stays(_: Words, Tally { have, all, need }: Tally) -> Words {
    if need == 0 {
        return words!("The primary does not change, and it can accept writes without replicas");
    }
    words!("The primary stays. It reaches {have} of {all} replicas and needs {need}", have, all, need)
}

pub(super) fn no_successor(_: Words, _: Tally) -> Words {
    words!("No reachable replica can be promoted")
}

pub(super) fn undetermined(_: Words, _: Tally) -> Words {
    words!("Some nodes cannot reach each other, so timing decides whether a stable primary is elected")
}

pub(super) const CONTROLLER_SITES: Fact =
    Fact::named("controller-sites", |_| words!("the sites of the quorum members"))
        .assuming(|_| words!("Quorum members without a site are assumed to be outside the servers' sites."))
        .open_while(|cluster, _| {
            !cluster.sites.is_empty() && cluster.at(None).any(|node| cluster.nodes[node].arbiter)
        })
        .affecting(Scope::When(|_, steps| {
            steps
                .iter()
                .flat_map(|step| &step.losses)
                .any(|loss| matches!(loss, Loss::Site(_) | Loss::Link(..)))
        }));

/// The assumption that the last value applies when the input has several values for a setting. The subject is the
/// setting's name.
pub(super) const CONFLICT: Fact = Fact::named("conflict", phrases::name)
    .assuming(|name| words!("`{name}` has several values in the input, and the last one is used.", name))
    .affecting(Scope::Everything);
