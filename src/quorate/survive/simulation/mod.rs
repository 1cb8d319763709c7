//! Shared code with which each system builds the scenario that simulates it.

crate::model::translations!(crate::survive::simulation);

mod node_mapping;

pub(super) use node_mapping::{MergedController, NodeMapping};

use crate::catalogue;
use crate::model::{Rule, Span};
use crate::quorum::{Expr, Stake, small_weights};
use crate::scenario::{LocalizedText, Scenario, words};
use crate::sim::Shutdown;
use crate::survive::model::finding::AvailabilityVerdict;
use crate::survive::model::{Cluster, ClusterCapabilities, FailedComponent, FailureStep, Member};

/// The time between two failure steps, during which the cluster stabilises.
pub(super) const FAILURE_STEP_INTERVAL: Span = Span::ms(1_000);
/// The longest latency for which the protocols' default timeouts are sufficient.
pub(super) const UNSCALED_LATENCY_MAX: Span = Span::ms(20);
/// How long replication lags before the failure, in a run that demonstrates a lost write.
pub(super) const REPLICATION_LAG: Span = Span::ms(200);

/// Builds a scenario without names, sites and faults. The nodes in the last argument can acknowledge a write alone.
type BuildScenarioFn =
    fn(&Cluster, &NodeMapping, &[FailureStep], &[usize]) -> Result<Scenario, LocalizedText>;

/// How a system is simulated.
pub(super) struct SimulationModel {
    pub build_scenario: BuildScenarioFn,
    /// Chooses which of the cluster's nodes to simulate, given the failure steps and the index of the initial leader.
    pub map_nodes: fn(&Cluster, &[FailureStep], Option<usize>) -> NodeMapping,
    /// Describes how the simulation of the given failure steps differs from the real system, if it does.
    pub caveat: fn(&Cluster, &Scenario, &[FailureStep]) -> Option<LocalizedText>,
    /// Whether the real system relays messages around a failed link, which no model does.
    pub relays_messages: bool,
    /// The kind of fault that represents a clean shutdown.
    pub clean_shutdown_fault: Shutdown,
    /// The name of the cluster option, if any, relative to which the simulation's timeouts are scaled.
    pub time_scale_option: Option<&'static str>,
}

impl SimulationModel {
    pub(crate) const fn new(build_scenario: BuildScenarioFn) -> Self {
        Self {
            build_scenario,
            map_nodes: |cluster, _, _| NodeMapping::from_nodes((0..cluster.nodes.len()).collect()),
            caveat: |_, _, _| None,
            relays_messages: false,
            clean_shutdown_fault: Shutdown::Clean,
            time_scale_option: None,
        }
    }
}

impl Cluster {
    /// Returns what the cluster can still do after the failure steps if all assumptions about it hold, which is the
    /// case that a simulation shows.
    pub(super) fn assumed_outcome(&self, steps: &[FailureStep]) -> ClusterCapabilities {
        self.validate_and_build_rule()
            .map_or(AvailabilityVerdict::Unavailable, |rule| rule.evaluate(steps).verdict)
            .capabilities(self.system)
    }

    /// Returns the nodes that go down when this component fails.
    pub(super) fn nodes_failed_by(&self, loss: FailedComponent) -> Vec<usize> {
        match loss {
            FailedComponent::Node(node) => self.nodes_failing_with(node),
            FailedComponent::Site(site) => self.nodes_at_site(Some(site)).collect(),
            FailedComponent::Link(..) | FailedComponent::Isolation(_) => Vec::new(),
        }
    }

    /// Returns the nodes that go down during `steps`, in order.
    pub(super) fn failed_nodes(&self, steps: &[FailureStep]) -> Vec<usize> {
        steps.iter().flat_map(|step| &step.losses).flat_map(|loss| self.nodes_failed_by(*loss)).collect()
    }

    /// Returns the factor by which the simulation lengthens the default timeouts, as operators do for distant sites.
    pub(super) fn timeout_scale_factor(&self) -> u64 {
        self.latencies
            .iter()
            .map(|latency| latency.delay.0.div_ceil(UNSCALED_LATENCY_MAX.0))
            .fold(1, u64::max)
    }
}

/// Returns each node's votes, or 0 for a node that does not count towards the quorum.
pub(super) fn effective_stakes(cluster: &Cluster) -> Vec<Stake> {
    let counts = |node: &Member| cluster.system.counts_towards_quorum(node);
    cluster
        .nodes
        .iter()
        .map(|node| Stake::new(if counts(node) { node.effective_votes() } else { 0 }))
        .collect()
}

pub(super) fn has_network_failure(steps: &[FailureStep]) -> bool {
    steps.iter().flat_map(|step| &step.losses).any(|loss| loss.is_network_failure())
}

pub(super) fn default_scenario(protocol: &str, nodes: usize) -> Result<Scenario, LocalizedText> {
    let entry = catalogue::find(protocol).filter(|entry| entry.details().is_some());
    Ok(Scenario::plain(entry.ok_or_else(|| words!("The protocols are not loaded."))?, nodes))
}

/// Returns a quorum rule with small weights that has the same majorities as `stakes`.
pub(super) fn majority_rule(stakes: &[Stake]) -> Result<Rule, LocalizedText> {
    rule_above_fraction((1, 2), stakes)
}

/// Returns a rule with small weights whose quorums are the sets with more than `parts / whole` of the total stake.
pub(super) fn rule_above_fraction(
    (parts, whole): (u128, u128),
    stakes: &[Stake],
) -> Result<Rule, LocalizedText> {
    let needed = Stake::new(stakes.iter().copied().sum::<Stake>().get() * parts / whole + 1);
    small_weights(stakes, &[needed]).ok_or_else(no_equivalent_weights_error)
}

/// Returns the rule that requires a quorum in every group. Nested products are flattened, as they are in a saved run.
pub(super) fn in_every_group(groups: Vec<Expr>) -> Expr {
    let factors = |group: Expr| match group {
        Expr::Choose(least, parts) if least == parts.len() => parts,
        Expr::Choose(..) | Expr::Node(_) => vec![group],
    };
    Expr::all(groups.into_iter().flat_map(factors).collect())
}

pub(super) fn no_equivalent_weights_error() -> LocalizedText {
    words!(
        "This cluster cannot be simulated, because Quorate found no weights up to 255 that produce the same quorums."
    )
}

/// Builds a scenario for `protocol` in which every phase requires the quorum of `rule`.
pub(super) fn scenario_with_quorum_rule(protocol: &str, rule: &Rule) -> Result<Scenario, LocalizedText> {
    let run = default_scenario(protocol, rule.nodes())?;
    let thresholds = vec![rule.threshold(0).0; run.thresholds.len()];
    Ok(Scenario { weights: rule.weights().to_vec(), thresholds, ..run })
}

pub(super) fn majority_scenario(protocol: &str, cluster: &Cluster) -> Result<Scenario, LocalizedText> {
    scenario_with_quorum_rule(protocol, &majority_rule(&effective_stakes(cluster))?)
}

/// Returns the nodes' election priorities, or their ranks if any priority is fractional.
pub(super) fn integer_priorities(cluster: &Cluster) -> Vec<u16> {
    let all = || cluster.nodes.iter().map(|node| if node.arbiter { 1.0 } else { node.priority });
    if all().all(|priority| priority.fract() == 0.0) {
        return all().map(|priority| priority as u16).collect();
    }
    let rank =
        |own: f64| all().filter(|other| *other > 0.0 && *other < own).count() as u16 + u16::from(own > 0.0);
    all().map(rank).collect()
}
