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

pub(super) use history::FailoverRule;
pub(super) use net::NodeConnectivity;

use crate::model::{NodeId, NodeSet};
use crate::scenario::{LocalizedText, words};
use crate::survive::model::durability::DurabilityFix;
use crate::survive::model::facts::{AffectedResults, AssumptionKind};
use crate::survive::model::finding::{AvailabilityVerdict, ClauseFormatter, QuorumCount};
use crate::survive::model::{Member, phrases};
use serde_json::Value;

/// The system-specific part of the failover rule.
pub(super) trait FailoverPolicy {
    /// Returns the stable state that the cluster reaches from `before` with the given connectivity.
    fn settle(&self, net: &NodeConnectivity, before: &FailoverState) -> FailoverState;
    /// Summarises for the user what the system needs to accept writes.
    fn sentence(&self) -> LocalizedText;
    /// Returns explanatory notes about the results.
    fn notes(&self) -> Vec<LocalizedText> {
        Vec::new()
    }
    /// Returns warnings about the configuration.
    fn warnings(&self) -> Vec<LocalizedText> {
        Vec::new()
    }
    /// Describes how service is degraded, if at all, in a state that still accepts writes.
    fn impairment(&self, _net: &NodeConnectivity, _state: &FailoverState) -> Option<LocalizedText> {
        None
    }
    /// Describes which writes can be lost under this verdict when the primary crashes, or is cut off but keeps running.
    fn window(&self, is_cut_off: bool, verdict: AvailabilityVerdict) -> Option<LocalizedText>;
    /// Returns the settings that would prevent lost writes, if there are any.
    fn remedy(&self) -> Option<DurabilityFix>;
    /// Returns a caveat about durability, if one applies.
    fn data_caveat(&self) -> Option<LocalizedText> {
        None
    }
    /// Returns the assumptions on which the results depend.
    fn assumptions(&self) -> Vec<LocalizedText> {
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
    fn drain_condition(&self) -> Option<LocalizedText> {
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
pub(super) struct FailoverState {
    /// The latest primary, which may be down.
    pub primary: NodeId,
    /// The replicas that the system considers in sync with the primary.
    pub in_sync_replicas: NodeSet,
    /// The servers that were registered in the configuration store when the primary last used it.
    pub registered_servers: NodeSet,
    /// Whether a promotion has turned semi-synchronous replication off.
    pub is_async_after_promotion: bool,
    /// The replicas that may hold a write from the previous primary that the current primary lacks, or `None` if no
    /// write can be lost.
    pub replicas_with_lost_write: Option<NodeSet>,
    pub verdict: AvailabilityVerdict,
    pub tally: QuorumCount,
    pub explanation: ClauseFormatter,
}

impl FailoverState {
    /// The state before any failure.
    pub(crate) fn new(primary: NodeId, in_sync_replicas: NodeSet) -> Self {
        Self {
            primary,
            in_sync_replicas,
            registered_servers: in_sync_replicas.or(NodeSet::only(primary)),
            is_async_after_promotion: false,
            replicas_with_lost_write: None,
            verdict: AvailabilityVerdict::Available,
            tally: QuorumCount::default(),
            explanation: describe_unchanged_primary,
        }
    }

    /// Returns whether two failover states are equal, ignoring the counts and text that only explain them.
    pub(crate) fn is_equivalent_to(&self, other: &Self) -> bool {
        let key = |own: &Self| {
            (
                own.primary,
                own.in_sync_replicas,
                own.registered_servers,
                own.is_async_after_promotion,
                own.replicas_with_lost_write,
                own.verdict,
            )
        };
        key(self) == key(other)
    }

    /// Returns the nodes that reach the primary. In a split brain, the `old` primary still serves its own side.
    pub(crate) fn served_nodes(&self, net: &NodeConnectivity, old: NodeId) -> NodeSet {
        let served = net.reachable_from(self.primary);
        if self.verdict == AvailabilityVerdict::SplitBrain {
            served.or(net.reachable_from(old))
        } else {
            served
        }
    }

    pub(crate) const fn with_verdict(
        &self,
        verdict: AvailabilityVerdict,
        tally: QuorumCount,
        explanation: ClauseFormatter,
    ) -> Self {
        Self { verdict, tally, explanation, replicas_with_lost_write: None, ..*self }
    }

    /// Returns the next state with the same primary, which accepts writes if the tally meets its threshold.
    pub(crate) const fn keep_primary(&self, tally: QuorumCount, clause: ClauseFormatter) -> Self {
        self.with_verdict(
            if tally.is_met() { AvailabilityVerdict::Available } else { AvailabilityVerdict::WritesBlocked },
            tally,
            clause,
        )
    }

    /// Returns the next state with a new primary, which accepts writes if the tally meets its threshold.
    pub(crate) const fn fail_over_to(
        &self,
        primary: NodeId,
        tally: QuorumCount,
        clause: ClauseFormatter,
    ) -> Self {
        let verdict =
            if tally.is_met() { AvailabilityVerdict::FailsOver } else { AvailabilityVerdict::WritesBlocked };
        Self { primary, ..self.with_verdict(verdict, tally, clause) }
    }
}

pub(super) const fn tally_from_counts(have: usize, all: usize, need: usize) -> QuorumCount {
    QuorumCount { available: have as u128, total: all as u128, required: need as u128 }
}

/// Returns the set of nodes that satisfy the predicate.
pub(super) fn nodes_where(nodes: &[Member], test: impl Fn(&Member) -> bool) -> NodeSet {
    NodeId::all(nodes.len()).filter(|id| test(&nodes[id.index()])).collect()
}

/// Returns the first `count` nodes, or `None` if there are too few.
pub(super) fn take_nodes(count: u32, nodes: NodeSet) -> Option<NodeSet> {
    (nodes.len() >= count as usize).then(|| nodes.iter().take(count as usize).collect())
}

pub(super) fn describe_unchanged_primary(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    if tally.required == 0 {
        return words!("The primary does not change, and it can accept writes without replicas");
    }
    tally.fill_template(who, text!("The primary stays. It reaches {have} of {all} replicas and needs {need}"))
}

pub(super) fn describe_no_successor(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("No reachable replica can be promoted")
}

pub(super) fn describe_undetermined_primary(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("Some nodes cannot reach each other, so timing decides whether a stable primary is elected")
}

/// An ID that only saved cluster files contain. The analysis considers every node without a site by itself.
pub(super) const CONTROLLER_SITES: AssumptionKind =
    AssumptionKind::named("controller-sites", phrases::untranslated).unresolved_while(|_, _| false);

/// The assumption that the last value applies when the input has several values for a setting. The subject is the
/// setting's name.
pub(super) const CONFLICTING_SETTING: AssumptionKind =
    AssumptionKind::named("conflict", phrases::untranslated)
        .with_assumption_text(|name| {
            words!("`{name}` has several values in the input, and the last one is used.", name)
        })
        .with_affected_results(AffectedResults::Everything);
