//! The building blocks from which each system makes the scenario that simulates it.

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

/// The time between two steps, in which the cluster settles.
pub(super) const SETTLE: Span = Span::ms(1_000);
/// The longest latency for which the protocols' default timeouts are sufficient.
pub(super) const NEAR: Span = Span::ms(20);
/// The time before a loss for which replication lags, in the run of a row that loses a write.
pub(super) const LAG: Span = Span::ms(200);

/// Builds a scenario without names, sites and faults. The nodes in the last argument can acknowledge a write alone.
type Build = fn(&Cluster, &Cast, &[Step], &[usize]) -> Result<Scenario, Words>;

/// How a system is simulated.
pub(super) struct Model {
    pub build: Build,
    /// Chooses the nodes that take part in the run of these steps, with this initial leader.
    pub cast: fn(&Cluster, &[Step], Option<usize>) -> Cast,
    /// How the run of these steps differs from the real system.
    pub caveat: fn(&Cluster, &Scenario, &[Step]) -> Option<Words>,
    /// Whether the real system relays messages around a failed link, which no model does.
    pub relays: bool,
    /// The kind of fault that represents a clean shutdown.
    pub shutdown: Shutdown,
    /// The option relative to which the run's timeouts are scaled.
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
    /// The outcome of some steps if all assumptions hold, which is what a run shows.
    pub(super) fn assumed_outcome(&self, steps: &[Step]) -> Outcome {
        self.checked_rule().map_or(Verdict::Stops, |rule| rule.judge(steps).verdict).outcome(self.system)
    }

    /// The nodes that a loss takes down.
    pub(super) fn hit(&self, loss: Loss) -> Vec<usize> {
        match loss {
            Loss::Node(node) => self.lost_with(node),
            Loss::Site(site) => self.at(Some(site)).collect(),
            Loss::Link(..) | Loss::Isolation(_) => Vec::new(),
        }
    }

    /// The nodes that steps take down, in order.
    pub(super) fn lost(&self, steps: &[Step]) -> Vec<usize> {
        steps.iter().flat_map(|step| &step.losses).flat_map(|loss| self.hit(*loss)).collect()
    }

    /// The factor by which a run's timeouts are longer than usual, as operators set them between distant sites.
    pub(super) fn pace(&self) -> u64 {
        self.latencies.iter().map(|latency| latency.delay.0.div_ceil(NEAR.0)).fold(1, u64::max)
    }
}

/// The votes that count.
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

/// Small weights with the same majorities.
pub(super) fn majority(stakes: &[Stake]) -> Result<Rule, Words> {
    more_than((1, 2), stakes)
}

/// Small weights with the same quorums as "more than this share of the stakes".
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

/// A protocol in which every phase needs what a rule does.
pub(super) fn ruled(protocol: &str, rule: &Rule) -> Result<Scenario, Words> {
    let run = plain(protocol, rule.nodes())?;
    let thresholds = vec![rule.threshold(0).0; run.thresholds.len()];
    Ok(Scenario { weights: rule.weights().to_vec(), thresholds, ..run })
}

pub(super) fn voting(protocol: &str, stakes: &[Stake]) -> Result<Scenario, Words> {
    ruled(protocol, &majority(stakes)?)
}

/// The priorities, or their ranks if they are not whole.
pub(super) fn priorities(cluster: &Cluster) -> Vec<u16> {
    let all = || cluster.nodes.iter().map(|node| if node.arbiter { 1.0 } else { node.priority });
    if all().all(|priority| priority.fract() == 0.0) {
        return all().map(|priority| priority as u16).collect();
    }
    let rank =
        |own: f64| all().filter(|other| *other > 0.0 && *other < own).count() as u16 + u16::from(own > 0.0);
    all().map(rank).collect()
}

/// The reason why a rejected cluster has no run.
pub(super) fn reason(refusal: Refusal) -> Words {
    Words::each(|lang| refusal.sentence(lang))
}
