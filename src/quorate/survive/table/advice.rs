//! Finds the single change that most improves fault tolerance, by applying candidate changes and evaluating the
//! resulting clusters.

use super::rows::{Kind, Unit, noun};
use super::weakness::{KINDS, Weakness};
use super::{availability, rows};
use crate::quorum::Stake;
use crate::scenario::{Words, words};
use crate::survive::model::profile::{Arbiters, Service};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Attribute, Cluster, Loss, Member, SITES_MAX};
use serde_json::Value;
use std::cmp::Reverse;

/// The maximum number of nodes to try for each kind of change, such as a move or a new weight. The heaviest nodes
/// are tried first, and equivalent nodes are skipped.
const TRIED_MAX: usize = 16;

/// A recommended change that improves a cluster's fault tolerance.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Advice {
    /// A description of the change, its benefit and its drawbacks.
    pub text: Words,
    /// The cluster with the change applied.
    pub cluster: Cluster,
}

/// A change to one option or node that might improve fault tolerance. Nodes and sites are given by index, and the
/// next unused site index creates a new site.
#[derive(Clone)]
enum Change {
    Set(&'static str, Value),
    Start(usize),
    /// Makes an arbiter or a learner an ordinary node.
    Promote(usize),
    Move(usize, usize),
    Rerack(usize, String),
    AddDevice(Option<usize>),
    Add(Option<usize>),
    AddToRack(Option<usize>, String),
    Reweigh(usize, u128),
}

/// A cluster's weaknesses in order of importance, where lower is better. The elements are whether it is
/// unavailable; how many nodes, racks and sites are single points of failure; whether it relies on fencing; and
/// `usize::MAX` minus the fewest crashes that stop writes.
type Score = [usize; 6];

fn score(weak: &Weakness) -> Score {
    let [nodes, racks, sites] = weak.fatal.each_ref().map(Vec::len);
    let is_down = weak.tolerance().is_none();
    [is_down.into(), nodes, racks, sites, weak.rests_on_fencing.into(), usize::MAX - weak.fewest_fatal.len()]
}

pub(super) fn best(
    cluster: &Cluster,
    rule: &dyn Rule,
    units: &[Unit],
    weak: &Weakness,
    unavailable: Option<f64>,
) -> Option<Advice> {
    let before = score(weak);
    let helps = |change: Change| {
        let changed = change.apply(cluster);
        let after = score(&Weakness::of(changed.rule().ok()?.as_ref(), &rows::parts(&changed)));
        // If the cluster is already unavailable, every failure counts as fatal, so the other counts are meaningless.
        let is_no_worse =
            after[0] < before[0] || after.iter().zip(&before).all(|(after, before)| after <= before);
        (is_no_worse && after < before && after[0] == 0).then_some((after, change))
    };
    let mut helpful: Vec<(Score, Change)> =
        changes(cluster, rule, units, weak).into_iter().filter_map(helps).collect();
    helpful.sort_by_key(|(score, _)| *score);
    let survived: Vec<&Unit> =
        units.iter().filter(|unit| rule.judge(&[unit.lost()]).verdict.writes()).collect();
    helpful.into_iter().find_map(|(after, change)| {
        let changed = change.apply(cluster);
        let rule = changed.checked_rule().ok()?;
        // Skip racks, because the change may have altered their node lists and the score already covers them.
        let keeps = |unit: &&Unit| unit.kind == Kind::Rack || rule.judge(&[unit.lost()]).verdict.writes();
        let is_as_available = || {
            availability::unavailable(&changed, rule.as_ref())
                <= unavailable.map(|share| share * (1.0 + 1e-9))
        };
        // `two_node` gains availability only by letting both sides of a partition continue, so removing it may
        // reduce availability. The advice states that cost.
        let is_safer = weak.rests_on_fencing && !rule.rests_on_fencing();
        (survived.iter().all(keeps) && (is_safer || is_as_available())).then(|| {
            let (step, gain) = (change.words(cluster, &changed), gain(before, after));
            Advice { text: words!("{step}, so that {gain}.", step, gain), cluster: changed }
        })
    })
}

/// Returns the cluster changes that might improve fault tolerance. Cheaper changes come first, because the first of
/// several equally good changes is recommended.
fn changes(cluster: &Cluster, rule: &dyn Rule, units: &[Unit], weak: &Weakness) -> Vec<Change> {
    let (system, likeness) = (cluster.system, cluster.likeness(rule));
    let mut nodes: Vec<usize> = (0..cluster.nodes.len()).collect();
    let kind = |node: usize| (likeness[node], cluster.nodes[node].site);
    nodes.sort_by_key(|&node| (Reverse(cluster.nodes[node].weight()), kind(node), Reverse(node)));
    nodes.retain(|node| !cluster.is_guest(*node) || !cluster.nodes[*node].started);
    nodes.dedup_by_key(|node| kind(*node));
    let such = |test: &dyn Fn(usize) -> bool| {
        nodes.iter().copied().filter(|node| test(*node)).take(TRIED_MAX).collect::<Vec<_>>()
    };
    let [_, racks, sites] = &weak.fatal;
    let is_in = |fatal: &[usize], loss| fatal.iter().any(|unit| units[*unit].losses.contains(&loss));

    let mut changes: Vec<Change> =
        such(&|node| !cluster.nodes[node].started).into_iter().map(Change::Start).collect();
    changes.extend(rule.tunings().into_iter().map(|(name, value)| Change::Set(name, value)));
    let is_partial =
        |node: usize| cluster.nodes[node].learner || cluster.nodes[node].arbiter && !system.fails_over();
    changes.extend(such(&is_partial).into_iter().map(Change::Promote));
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
            || !matches!(system.profile().arbiters, Arbiters::Monitors(_))
            || cluster.nodes.iter().all(|node| node.arbiter || node.site != *site)
    };
    if !system.has_token_ring() {
        for node in such(&|node| cluster.nodes[node].site.is_some_and(|site| is_in(sites, Loss::Site(site))))
        {
            let free = places.iter().filter(|site| cluster.nodes[node].arbiter || has_room(site));
            changes.extend(free.flatten().map(|site| Change::Move(node, *site)));
        }
    }
    let new_rack = cluster.fresh_name("rack-");
    for node in such(&|node| is_in(racks, Loss::Node(node))) {
        changes.push(Change::Rerack(node, new_rack.clone()));
    }
    if matches!(system.profile().arbiters, Arbiters::Device(_)) {
        changes.extend(places.iter().copied().map(Change::AddDevice));
    }
    changes.extend(places.iter().copied().filter(has_room).map(Change::Add));
    if !racks.is_empty() {
        changes.extend(places.iter().map(|site| Change::AddToRack(*site, new_rack.clone())));
    }
    let total: u128 = cluster.nodes.iter().map(Member::weight).sum();
    let has_weights = |node: usize| {
        system.has(Attribute::Votes) && (!system.has(Attribute::Group) || cluster.nodes[node].group.is_some())
    };
    for node in such(&has_weights) {
        let own = cluster.nodes[node].weight();
        // The largest weight that this node can have while the other nodes still form a quorum without it.
        let dispensable =
            (total - own).saturating_sub(1) / if system.service() == Service::Blocks { 2 } else { 1 };
        let next = cluster.nodes.iter().map(Member::weight).filter(|other| *other < own).max();
        let votes = [next.unwrap_or(own), dispensable, own.saturating_sub(1), own + 1];
        let others = votes.into_iter().filter(|votes| ![0, own].contains(votes));
        changes.extend(others.map(|votes| Change::Reweigh(node, votes)));
    }
    changes
}

impl Change {
    fn site(&self) -> Option<usize> {
        match self {
            Self::Move(_, site) => Some(*site),
            Self::AddDevice(site) | Self::Add(site) | Self::AddToRack(site, _) => *site,
            Self::Set(..) | Self::Start(_) | Self::Promote(_) | Self::Rerack(..) | Self::Reweigh(..) => None,
        }
    }

    fn apply(&self, cluster: &Cluster) -> Cluster {
        let (mut changed, last) = (cluster.clone(), cluster.nodes.len());
        if self.site() == Some(cluster.sites.len()) {
            let mut names = (cluster.sites.len() + 1..usize::MAX).map(|number| format!("site-{number}"));
            changed.sites.extend(names.find(|name| cluster.loss(name).is_err()));
        }
        if matches!(self, Self::AddDevice(_) | Self::Add(_) | Self::AddToRack(..)) {
            changed = changed.add(self.site());
            // Both options depend on the old number of nodes.
            changed.options.remove("two_node");
            changed.options.remove("expected_votes");
        }
        match self {
            Self::Set(name, value) => changed = changed.with_option(name, value.clone()),
            Self::Start(node) => changed.nodes[*node].started = true,
            Self::Promote(node) => {
                let node = &mut changed.nodes[*node];
                (node.arbiter, node.learner) = (false, false);
            }
            Self::Move(node, site) => changed.move_machine(*node, Some(*site)),
            Self::Rerack(node, rack) => changed.nodes[*node].rack.clone_from(rack),
            Self::AddDevice(_) => {
                changed.nodes[last].arbiter = true;
                changed.nodes[last].name = cluster.fresh_name("qdevice-");
            }
            Self::Add(_) => {}
            Self::AddToRack(_, rack) => changed.nodes[last].rack.clone_from(rack),
            Self::Reweigh(node, votes) => changed.nodes[*node].votes = Stake::new(*votes),
        }
        changed
    }

    fn words(&self, cluster: &Cluster, changed: &Cluster) -> Words {
        let name = |node: &usize| &cluster.nodes[*node].name;
        let site = self.site().map(|site| cluster.sites.get(site));
        let add = |what: Words| {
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
            Self::Set(name, value) => words!("Set {setting}", setting = super::data::setting(name, value)),
            Self::Start(node) => words!("Start {name}", name = name(node)),
            Self::Promote(node) => words!("Make {name} a voting node with data", name = name(node)),
            Self::Move(node, _) => match site.flatten() {
                Some(site) => words!("Move {name} to {site}", name = name(node), site),
                None => words!("Move {name} to a new site", name = name(node)),
            },
            Self::Rerack(node, _) => words!("Move {name} to a new rack", name = name(node)),
            Self::AddDevice(_) => add(words!("a quorum device")),
            Self::Add(_) => add(match changed.nodes[cluster.nodes.len()].votes {
                power if power.get() != 1 => words!("a validator with a power of {power}", power),
                _ if cluster.system.fails_over() => words!("a replica"),
                _ => words!("a node"),
            }),
            Self::AddToRack(..) => add(words!("a node on a new rack")),
            Self::Reweigh(node, power) if cluster.system.service() == Service::Blocks => {
                words!("Set the power of {name} to {power}", name = name(node), power)
            }
            Self::Reweigh(node, votes) => {
                words!("Set the votes of {name} to {votes}", name = name(node), votes)
            }
        }
    }
}

/// Describes the most important improvement in fault tolerance from `before` to `after`.
fn gain(before: Score, after: Score) -> Words {
    match (0..before.len()).find(|index| after[*index] < before[*index]) {
        Some(0) => words!("the cluster accepts writes"),
        Some(index @ 1..=3) => match (after[index], noun(KINDS[index - 1])) {
            (0, what) => words!("the cluster survives the loss of any one {what}", what),
            (_, what) => words!("fewer {what}s are single points of failure", what),
        },
        Some(4) => words!("only one side of a partition has a quorum"),
        Some(_) | None => {
            words!("the cluster survives the loss of any {count} nodes", count = usize::MAX - after[5] - 1)
        }
    }
}
