//! The building blocks from which each system makes the scenario that simulates it.

crate::model::translations!(crate::survive::simulation);

use crate::catalogue;
use crate::model::{Manner, NodeId, NodeSet, Rule, Span};
use crate::quorum::{Stake, small_weights};
use crate::scenario::{Refusal, Scenario, Words, words};
use crate::survive::model::{Cluster, Loss, Member, Step};

/// The time between two steps, in which the cluster settles.
pub(super) const SETTLE: Span = Span::ms(1_000);
/// The longest latency for which the protocols' usual time-outs do.
pub(super) const NEAR: Span = Span::ms(20);
/// The time before a loss for which replication lags, in the run of a row that loses a write.
pub(super) const LAG: Span = Span::ms(200);

/// Builds a scenario without names, sites and faults. The nodes in the last argument can acknowledge a write alone.
type Build = fn(&Cluster, &Cast, &[Step], &[usize]) -> Result<Scenario, Words>;

/// How a system is simulated.
pub(super) struct Model {
    pub build: Build,
    /// The ID of each node in a run with this initial leader.
    pub ids: fn(&Cluster, Option<usize>) -> Vec<NodeId>,
    /// How the run of these steps differs from the real system.
    pub caveat: fn(&Cluster, &Scenario, &[Step]) -> Option<Words>,
    /// Whether the real system relays messages around a failed link, which no model does.
    pub relays: bool,
    /// The kind of fault that represents a clean shutdown.
    pub shutdown: Manner,
    /// The option relative to which the run's timeouts are scaled.
    pub time_scale: Option<&'static str>,
}

impl Model {
    pub const fn new(build: Build) -> Self {
        Self {
            build,
            ids: |cluster, _| NodeId::all(cluster.nodes.len()).collect(),
            caveat: |_, _, _| None,
            relays: false,
            shutdown: Manner::Clean,
            time_scale: None,
        }
    }
}

/// The cluster's nodes and sites as a run has them.
pub(super) struct Cast {
    /// The names that a scenario can have: of the nodes, and then of the boxes.
    pub names: Vec<String>,
    /// The id of each node.
    pub ids: Vec<NodeId>,
}

impl Cast {
    /// A value for each node of the cluster, in the order of the ids.
    pub fn ordered<T: Clone>(&self, values: Vec<T>) -> Vec<T> {
        let mut ordered = values.clone();
        self.ids.iter().zip(values).for_each(|(id, value)| ordered[id.index()] = value);
        ordered
    }

    pub fn arbiters(&self, cluster: &Cluster) -> NodeSet {
        cluster.nodes.iter().zip(&self.ids).filter(|(node, _)| node.arbiter).map(|(_, id)| *id).collect()
    }
}

impl Cluster {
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

    /// The factor by which a run's time-outs are longer than usual, as operators set them between distant sites.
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

pub(super) fn no_weights() -> Words {
    words!("These rows open no runs: no weights of up to 255 were found that have the same quorums.")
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
