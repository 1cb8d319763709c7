//! Shared code with which each system builds the scenario that simulates it.

crate::model::translations!(crate::survive::simulation);

mod cast;

pub(super) use cast::{Cast, MergedController};

use crate::catalogue;
use crate::model::{Rule, Span};
use crate::quorum::{Expr, Stake, small_weights};
use crate::scenario::{Refusal, Scenario, Words, words};
use crate::sim::Shutdown;
use crate::survive::model::finding::Verdict;
use crate::survive::model::{Cluster, Loss, Member, Outcome, Step};

/// The time between two failure steps, during which the cluster stabilises.
pub(super) const SETTLE: Span = Span::ms(1_000);
/// The longest latency for which the protocols' default timeouts are sufficient.
pub(super) const NEAR: Span = Span::ms(20);
/// How long replication lags before the failure, in a run that demonstrates a lost write.
pub(super) const LAG: Span = Span::ms(200);

/// Builds a scenario without names, sites and faults. The nodes in the last argument can acknowledge a write alone.
type Build = fn(&Cluster, &Cast, &[Step], &[usize]) -> Result<Scenario, Words>;

/// How a system is simulated.
pub(super) struct Model {
    pub build: Build,
    /// Chooses which of the cluster's nodes to simulate, given the failure steps and the index of the initial leader.
    pub cast: fn(&Cluster, &[Step], Option<usize>) -> Cast,
    /// Describes how the simulation of the given failure steps differs from the real system, if it does.
    pub caveat: fn(&Cluster, &Scenario, &[Step]) -> Option<Words>,
    /// Whether the real system relays messages around a failed link, which no model does.
    pub relays: bool,
    /// The kind of fault that represents a clean shutdown.
    pub shutdown: Shutdown,
    /// The name of the cluster option, if any, relative to which the simulation's timeouts are scaled.
    pub time_scale: Option<&'static str>,
}

impl Model {
    pub const fn new(build: Build) -> Self {
        Self {
            build,
            cast: |cluster, _, _| Cast::of((0..cluster.nodes.len()).collect()),
            caveat: |_, _, _| None,
            relays: false,
            shutdown: Shutdown::Clean,
            time_scale: None,
        }
    }
}

impl Cluster {
    /// Returns what the cluster can still do after the failure steps if all assumptions about it hold, which is the
    /// case that a simulation shows.
    pub(super) fn assumed_outcome(&self, steps: &[Step]) -> Outcome {
        self.checked_rule().map_or(Verdict::Stops, |rule| rule.judge(steps).verdict).outcome(self.system)
    }

    /// Returns the nodes that go down when this component fails.
    pub(super) fn hit(&self, loss: Loss) -> Vec<usize> {
        match loss {
            Loss::Node(node) => self.lost_with(node),
            Loss::Site(site) => self.at(Some(site)).collect(),
            Loss::Link(..) | Loss::Isolation(_) => Vec::new(),
        }
    }

    /// Returns the nodes that go down during `steps`, in order.
    pub(super) fn lost(&self, steps: &[Step]) -> Vec<usize> {
        steps.iter().flat_map(|step| &step.losses).flat_map(|loss| self.hit(*loss)).collect()
    }

    /// Returns the factor by which the simulation lengthens the default timeouts, as operators do for distant sites.
    pub(super) fn pace(&self) -> u64 {
        self.latencies.iter().map(|latency| latency.delay.0.div_ceil(NEAR.0)).fold(1, u64::max)
    }
}

/// Returns each node's votes, or 0 for a node that does not count towards the quorum.
pub(super) fn stakes(cluster: &Cluster) -> Vec<Stake> {
    let counts = |node: &Member| cluster.system.counts(node);
    cluster.nodes.iter().map(|node| Stake::new(if counts(node) { node.weight() } else { 0 })).collect()
}

pub(super) fn has_cut(steps: &[Step]) -> bool {
    steps.iter().flat_map(|step| &step.losses).any(|loss| loss.is_cut())
}

pub(super) fn plain(protocol: &str, nodes: usize) -> Result<Scenario, Words> {
    let entry = catalogue::find(protocol).filter(|entry| entry.details().is_some());
    Ok(Scenario::plain(entry.ok_or_else(|| words!("The protocols are not loaded."))?, nodes))
}

/// Returns a quorum rule with small weights that has the same majorities as `stakes`.
pub(super) fn majority(stakes: &[Stake]) -> Result<Rule, Words> {
    more_than((1, 2), stakes)
}

/// Returns a rule with small weights whose quorums are the sets with more than `parts / whole` of the total stake.
pub(super) fn more_than((parts, whole): (u128, u128), stakes: &[Stake]) -> Result<Rule, Words> {
    let needed = Stake::new(stakes.iter().copied().sum::<Stake>().get() * parts / whole + 1);
    small_weights(stakes, &[needed]).ok_or_else(no_weights)
}

/// Returns the rule that requires a quorum in every group. Nested products are flattened, as they are in a saved run.
pub(super) fn in_every_group(groups: Vec<Expr>) -> Expr {
    let factors = |group: Expr| match group {
        Expr::Choose(least, parts) if least == parts.len() => parts,
        Expr::Choose(..) | Expr::Node(_) => vec![group],
    };
    Expr::all(groups.into_iter().flat_map(factors).collect())
}

pub(super) fn no_weights() -> Words {
    words!(
        "This cluster cannot be simulated, because Quorate found no weights up to 255 that produce the same quorums."
    )
}

/// Builds a scenario for `protocol` in which every phase requires the quorum of `rule`.
pub(super) fn ruled(protocol: &str, rule: &Rule) -> Result<Scenario, Words> {
    let run = plain(protocol, rule.nodes())?;
    let thresholds = vec![rule.threshold(0).0; run.thresholds.len()];
    Ok(Scenario { weights: rule.weights().to_vec(), thresholds, ..run })
}

pub(super) fn voting(protocol: &str, stakes: &[Stake]) -> Result<Scenario, Words> {
    ruled(protocol, &majority(stakes)?)
}

/// Returns the nodes' election priorities, or their ranks if any priority is fractional.
pub(super) fn priorities(cluster: &Cluster) -> Vec<u16> {
    let all = || cluster.nodes.iter().map(|node| if node.arbiter { 1.0 } else { node.priority });
    if all().all(|priority| priority.fract() == 0.0) {
        return all().map(|priority| priority as u16).collect();
    }
    let rank =
        |own: f64| all().filter(|other| *other > 0.0 && *other < own).count() as u16 + u16::from(own > 0.0);
    all().map(rank).collect()
}

/// Converts a validation error to a message in every language.
pub(super) fn reason(refusal: Refusal) -> Words {
    Words::each(|lang| refusal.sentence(lang))
}
