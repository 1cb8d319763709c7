//! Finds the single change that most improves fault tolerance, by applying candidate changes and evaluating the
//! resulting clusters.

use super::rows::{FailureDomain, FailureDomainKind, domain_kind_name};
use super::weakness::{ClusterWeaknesses, SINGLE_FAILURE_KINDS};
use super::{availability, rows};
use crate::quorum::Stake;
use crate::scenario::{LocalizedText, words};
use crate::survive::model::profile::{ArbiterRole, ServiceKind};
use crate::survive::model::rule::AvailabilityRule;
use crate::survive::model::{Attribute, Cluster, FailedComponent, Member, SITES_MAX};
use serde_json::Value;
use std::cmp::Reverse;

/// The maximum number of nodes to try for each kind of change, such as a move or a new weight. The heaviest nodes
/// are tried first, and equivalent nodes are skipped.
const TRIED_MAX: usize = 16;

/// A recommended change that improves a cluster's fault tolerance.
#[derive(Clone, Debug, PartialEq)]
pub struct Advice {
    /// A description of the change, its benefit and its drawbacks.
    pub text: LocalizedText,
    /// The cluster with the change applied.
    pub cluster: Cluster,
}

/// A change to one option or node that might improve fault tolerance. Nodes and sites are given by index, and the
/// next unused site index creates a new site.
#[derive(Clone)]
enum CandidateChange {
    SetOption(&'static str, Value),
    StartNode(usize),
    /// Makes an arbiter or a learner an ordinary node.
    PromoteToFullMember(usize),
    MoveToSite(usize, usize),
    MoveToRack(usize, String),
    AddQuorumDevice(Option<usize>),
    AddNode(Option<usize>),
    AddNodeOnRack(Option<usize>, String),
    SetVotes(usize, u128),
}

/// A cluster's weaknesses in order of importance, where lower is better. The elements are whether it is
/// unavailable; how many nodes, racks and sites are single points of failure; whether it relies on fencing; and
/// `usize::MAX` minus the fewest crashes that stop writes.
type WeaknessScore = [usize; 6];

fn weakness_score(weakness: &ClusterWeaknesses) -> WeaknessScore {
    let [nodes, racks, sites] = weakness.single_points_of_failure.each_ref().map(Vec::len);
    let is_down = weakness.crashes_tolerated().is_none();
    [
        is_down.into(),
        nodes,
        racks,
        sites,
        weakness.relies_on_fencing.into(),
        usize::MAX - weakness.smallest_fatal_node_set.len(),
    ]
}

pub(super) fn find_best_advice(
    cluster: &Cluster,
    rule: &dyn AvailabilityRule,
    units: &[FailureDomain],
    weakness: &ClusterWeaknesses,
    unavailable: Option<f64>,
) -> Option<Advice> {
    let before = weakness_score(weakness);
    let helps = |change: CandidateChange| {
        let changed = change.apply(cluster);
        let after = weakness_score(&ClusterWeaknesses::analyze(
            changed.build_rule().ok()?.as_ref(),
            &rows::domains_without_links(&changed),
        ));
        // If the cluster is already unavailable, every failure counts as fatal, so the other counts are meaningless.
        let is_no_worse =
            after[0] < before[0] || after.iter().zip(&before).all(|(after, before)| after <= before);
        (is_no_worse && after < before && after[0] == 0).then_some((after, change))
    };
    let mut helpful: Vec<(WeaknessScore, CandidateChange)> =
        candidate_changes(cluster, rule, units, weakness).into_iter().filter_map(helps).collect();
    helpful.sort_by_key(|(score, _)| *score);
    let survived: Vec<&FailureDomain> =
        units.iter().filter(|unit| rule.evaluate(&[unit.failure_step()]).verdict.accepts_writes()).collect();
    helpful.into_iter().find_map(|(after, change)| {
        let changed = change.apply(cluster);
        let rule = changed.validate_and_build_rule().ok()?;
        // Skip racks, because the change may have altered their node lists and the score already covers them.
        let keeps = |unit: &&FailureDomain| {
            unit.kind == FailureDomainKind::Rack
                || rule.evaluate(&[unit.failure_step()]).verdict.accepts_writes()
        };
        let is_as_available = || {
            availability::downtime_fraction(&changed, rule.as_ref())
                <= unavailable.map(|share| share * (1.0 + 1e-9))
        };
        // `two_node` gains availability only by letting both sides of a partition continue, so removing it may
        // reduce availability. The advice states that cost.
        let is_safer = weakness.relies_on_fencing && !rule.relies_on_fencing();
        (survived.iter().all(keeps) && (is_safer || is_as_available())).then(|| {
            let (step, gain) = (change.describe(cluster, &changed), describe_improvement(before, after));
            Advice { text: words!("{step}, so that {gain}.", step, gain), cluster: changed }
        })
    })
}

/// Returns the cluster changes that might improve fault tolerance. Cheaper changes come first, because the first of
/// several equally good changes is recommended.
fn candidate_changes(
    cluster: &Cluster,
    rule: &dyn AvailabilityRule,
    units: &[FailureDomain],
    weakness: &ClusterWeaknesses,
) -> Vec<CandidateChange> {
    let (system, equivalence_classes) = (cluster.system, cluster.node_equivalence_classes(rule));
    let mut nodes: Vec<usize> = (0..cluster.nodes.len()).collect();
    let kind = |node: usize| (equivalence_classes[node], cluster.nodes[node].site);
    nodes.sort_by_key(|&node| (Reverse(cluster.nodes[node].effective_votes()), kind(node), Reverse(node)));
    nodes.retain(|node| !cluster.is_colocated_arbiter(*node) || !cluster.nodes[*node].started);
    nodes.dedup_by_key(|node| kind(*node));
    let nodes_matching = |test: &dyn Fn(usize) -> bool| {
        nodes.iter().copied().filter(|node| test(*node)).take(TRIED_MAX).collect::<Vec<_>>()
    };
    let [_, racks, sites] = &weakness.single_points_of_failure;
    let is_in =
        |fatal: &[usize], loss| fatal.iter().any(|unit| units[*unit].failed_components.contains(&loss));

    let mut changes: Vec<CandidateChange> = nodes_matching(&|node| !cluster.nodes[node].started)
        .into_iter()
        .map(CandidateChange::StartNode)
        .collect();
    changes.extend(
        rule.candidate_option_values()
            .into_iter()
            .map(|(name, value)| CandidateChange::SetOption(name, value)),
    );
    let is_partial = |node: usize| {
        cluster.nodes[node].learner || cluster.nodes[node].arbiter && !system.has_external_failover()
    };
    changes.extend(nodes_matching(&is_partial).into_iter().map(CandidateChange::PromoteToFullMember));
    let has_sites = cluster.nodes.iter().any(|node| node.site.is_some());
    // A new Cassandra data centre needs its own replicas, which is more than a single change.
    let may_grow = !system.has_token_ring() && cluster.sites.len() < SITES_MAX;
    let places: Vec<Option<usize>> = match has_sites {
        true => (0..cluster.sites.len() + usize::from(may_grow)).map(Some).collect(),
        false => vec![None],
    };
    // The sites of a cluster with sentinels may be machines, and a second server on one machine protects nothing.
    let has_room = |site: &Option<usize>| {
        site.is_none()
            || !matches!(system.profile().arbiters, ArbiterRole::Monitors(_))
            || cluster.nodes.iter().all(|node| node.arbiter || node.site != *site)
    };
    if !system.has_token_ring() {
        for node in nodes_matching(&|node| {
            cluster.nodes[node].site.is_some_and(|site| is_in(sites, FailedComponent::Site(site)))
        }) {
            let free = places.iter().filter(|site| cluster.nodes[node].arbiter || has_room(site));
            changes.extend(free.flatten().map(|site| CandidateChange::MoveToSite(node, *site)));
        }
    }
    let new_rack = cluster.fresh_name("rack-");
    for node in nodes_matching(&|node| is_in(racks, FailedComponent::Node(node))) {
        changes.push(CandidateChange::MoveToRack(node, new_rack.clone()));
    }
    if matches!(system.profile().arbiters, ArbiterRole::QuorumDevice(_)) {
        changes.extend(places.iter().copied().map(CandidateChange::AddQuorumDevice));
    }
    changes.extend(places.iter().copied().filter(has_room).map(CandidateChange::AddNode));
    if !racks.is_empty() {
        changes.extend(places.iter().map(|site| CandidateChange::AddNodeOnRack(*site, new_rack.clone())));
    }
    let total: u128 = cluster.nodes.iter().map(Member::effective_votes).sum();
    let has_weights = |node: usize| {
        system.has(Attribute::Votes) && (!system.has(Attribute::Group) || cluster.nodes[node].group.is_some())
    };
    for node in nodes_matching(&has_weights) {
        let own = cluster.nodes[node].effective_votes();
        // The largest weight that this node can have while the other nodes still form a quorum without it.
        let dispensable = (total - own).saturating_sub(1)
            / if system.service_kind() == ServiceKind::Blocks { 2 } else { 1 };
        let next = cluster.nodes.iter().map(Member::effective_votes).filter(|other| *other < own).max();
        let votes = [next.unwrap_or(own), dispensable, own.saturating_sub(1), own + 1];
        let others = votes.into_iter().filter(|votes| ![0, own].contains(votes));
        changes.extend(others.map(|votes| CandidateChange::SetVotes(node, votes)));
    }
    changes
}

impl CandidateChange {
    fn target_site(&self) -> Option<usize> {
        match self {
            Self::MoveToSite(_, site) => Some(*site),
            Self::AddQuorumDevice(site) | Self::AddNode(site) | Self::AddNodeOnRack(site, _) => *site,
            Self::SetOption(..)
            | Self::StartNode(_)
            | Self::PromoteToFullMember(_)
            | Self::MoveToRack(..)
            | Self::SetVotes(..) => None,
        }
    }

    fn apply(&self, cluster: &Cluster) -> Cluster {
        let (mut changed, last) = (cluster.clone(), cluster.nodes.len());
        if self.target_site() == Some(cluster.sites.len()) {
            let mut names = (cluster.sites.len() + 1..usize::MAX).map(|number| format!("site-{number}"));
            changed.sites.extend(names.find(|name| cluster.loss(name).is_err()));
        }
        if matches!(self, Self::AddQuorumDevice(_) | Self::AddNode(_) | Self::AddNodeOnRack(..)) {
            changed = changed.add(self.target_site());
            // Both options depend on the old number of nodes.
            changed.options.remove("two_node");
            changed.options.remove("expected_votes");
        }
        match self {
            Self::SetOption(name, value) => changed = changed.with_option(name, value.clone()),
            Self::StartNode(node) => changed.nodes[*node].started = true,
            Self::PromoteToFullMember(node) => {
                let node = &mut changed.nodes[*node];
                (node.arbiter, node.learner) = (false, false);
            }
            Self::MoveToSite(node, site) => changed.move_machine(*node, Some(*site)),
            Self::MoveToRack(node, rack) => changed.nodes[*node].rack.clone_from(rack),
            Self::AddQuorumDevice(_) => {
                changed.nodes[last].arbiter = true;
                changed.nodes[last].name = cluster.fresh_name("qdevice-");
            }
            Self::AddNode(_) => {}
            Self::AddNodeOnRack(_, rack) => changed.nodes[last].rack.clone_from(rack),
            Self::SetVotes(node, votes) => changed.nodes[*node].votes = Stake::new(*votes),
        }
        changed
    }

    fn describe(&self, cluster: &Cluster, changed: &Cluster) -> LocalizedText {
        let name = |node: &usize| &cluster.nodes[*node].name;
        let site = self.target_site().map(|site| cluster.sites.get(site));
        let add = |what: LocalizedText| {
            let step = match site {
                Some(Some(site)) => words!("Add {what} in {site}", what, site),
                Some(None) => words!("Add {what} at a new site", what),
                None => words!("Add {what}", what),
            };
            match cluster.options.keys().find(|option| !changed.options.contains_key(*option)) {
                Some(option) => words!("{step}, and remove {option}", step, option),
                None => step,
            }
        };
        match self {
            Self::SetOption(name, value) => {
                words!("Set {setting}", setting = super::data::format_setting(name, value))
            }
            Self::StartNode(node) => words!("Start {name}", name = name(node)),
            Self::PromoteToFullMember(node) => {
                words!("Make {name} a voting node with data", name = name(node))
            }
            Self::MoveToSite(node, _) => match site.flatten() {
                Some(site) => words!("Move {name} to {site}", name = name(node), site),
                None => words!("Move {name} to a new site", name = name(node)),
            },
            Self::MoveToRack(node, _) => words!("Move {name} to a new rack", name = name(node)),
            Self::AddQuorumDevice(_) => add(words!("a quorum device")),
            Self::AddNode(_) => add(match changed.nodes[cluster.nodes.len()].votes {
                power if power.get() != 1 => words!("a validator with a power of {power}", power),
                _ if cluster.system.has_external_failover() => words!("a replica"),
                _ => words!("a node"),
            }),
            Self::AddNodeOnRack(..) => add(words!("a node on a new rack")),
            Self::SetVotes(node, power) if cluster.system.service_kind() == ServiceKind::Blocks => {
                words!("Set the power of {name} to {power}", name = name(node), power)
            }
            Self::SetVotes(node, votes) => {
                words!("Set the votes of {name} to {votes}", name = name(node), votes)
            }
        }
    }
}

/// Describes the most important improvement in fault tolerance from `before` to `after`.
fn describe_improvement(before: WeaknessScore, after: WeaknessScore) -> LocalizedText {
    match (0..before.len()).find(|index| after[*index] < before[*index]) {
        Some(0) => words!("the cluster accepts writes"),
        Some(index @ 1..=3) => match (after[index], domain_kind_name(SINGLE_FAILURE_KINDS[index - 1])) {
            (0, what) => words!("the cluster survives the loss of any one {what}", what),
            (_, what) => words!("fewer {what}s are single points of failure", what),
        },
        Some(4) => words!("only one side of a partition has a quorum"),
        Some(_) | None => {
            words!("the cluster survives the loss of any {count} nodes", count = usize::MAX - after[5] - 1)
        }
    }
}
