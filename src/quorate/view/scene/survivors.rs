//! Determines which nodes in a Quorums figure are up and can reach each other. The figure's diagram and caption
//! both use the result.

use super::figure::is_quorum_rule_unused;
use super::quorum_view::rules_with_nodes_down;
use super::wording::SceneFormatter;
use crate::model::{NodeId, NodeSet, Rule, Spec};
use crate::quorum::find_disjoint_quorums;
use crate::sim::{Frame, Health};

/// The voters of one quorum rule that remain available despite the faults.
pub(crate) struct AvailableVoters {
    pub rule: Rule,
    pub up: NodeSet,
    /// The running voters that the best-connected node can reach, ranked by the phases for which they form a quorum
    /// and then by weight.
    pub connected: NodeSet,
    /// Another group of voters that is disjoint from `connected` but also forms a quorum, which allows a split brain.
    pub rival_group: Option<NodeSet>,
}

/// The nodes that are crashed or paused, after the reader has `toggled` some.
pub(crate) fn down_nodes(frame: &Frame, toggled: NodeSet) -> NodeSet {
    let down = frame.nodes.iter().filter(|node| (node.health != Health::Up) != toggled.contains(node.id));
    down.map(|node| node.id).collect()
}

/// Whether any node is down, or any link cut.
pub(crate) fn has_faults(frame: &Frame, down: NodeSet) -> bool {
    !down.is_empty() || frame.nodes.iter().any(|node| !node.unreachable.is_empty())
}

impl AvailableVoters {
    /// Returns the available voters for each quorum rule, or an empty list if the run does not depend on quorums of
    /// fixed voters.
    pub(crate) fn for_each_rule(words: &SceneFormatter, frame: &Frame, down: NodeSet) -> Vec<Self> {
        if is_quorum_rule_unused(words, frame) || words.layout.is_unanimous || uses_sloppy_quorum(words) {
            return Vec::new();
        }
        let all = NodeSet::full(frame.nodes.len());
        let up = all.minus(down);
        let is_open = |from: NodeId, to| !frame.nodes[from.index()].unreachable.contains(to);
        let peers = |node| up.iter().filter(|peer| is_open(node, *peer) && is_open(*peer, node)).collect();
        let mut groups: Vec<NodeSet> = up.iter().map(peers).chain([NodeSet::EMPTY]).collect();
        groups.dedup();
        // With a tie-breaker, the threshold depends on the group.
        let rules: Vec<_> =
            groups.iter().map(|group| rules_with_nodes_down(words, frame, all.minus(*group)).0).collect();
        let count = |index: usize| {
            let each = || {
                groups
                    .iter()
                    .zip(&rules)
                    .map(|(group, rules)| (group.and(rules[index].voters()), &rules[index]))
            };
            let (connected, rule) = each().rev().max_by_key(|(group, rule)| {
                (phases_with_quorum(rule, *group).count(), rule.weight(*group))
            })?;
            let must_overlap = |a, b| {
                words.spec.phases.is_empty()
                    || words.spec.must_meet.iter().any(|pair| [(a, b), (b, a)].contains(&(pair.a, pair.b)))
            };
            let rivals = each().find(|(group, own)| {
                group.and(connected).is_empty()
                    && phases_with_quorum(rule, connected)
                        .any(|a| phases_with_quorum(own, *group).any(|b| must_overlap(a, b)))
            });
            Some(Self {
                rule: rule.clone(),
                up: up.and(rule.voters()),
                connected,
                rival_group: rivals.map(|(group, _)| group),
            })
        };
        (0..rules[0].len()).filter_map(count).collect()
    }

    /// Whether the rule allows disjoint quorums of phases that must overlap.
    pub(crate) fn allows_disjoint_quorums(&self, spec: &Spec) -> bool {
        let mut pairs = spec.must_meet.iter().filter(|pair| pair.a.max(pair.b) < self.rule.phases());
        pairs.any(|pair| find_disjoint_quorums(&self.rule, pair.a, &self.rule, pair.b).is_some())
    }

    /// The phases for which the connected nodes are a quorum.
    pub(crate) fn phases_with_quorum(&self) -> impl Iterator<Item = usize> {
        phases_with_quorum(&self.rule, self.connected)
    }
}

/// Returns whether a read quorum can miss a write quorum in a store that does not guarantee their overlap.
pub(crate) fn can_reads_miss_writes(words: &SceneFormatter, frame: &Frame) -> bool {
    let is_disjoint = |rule: &Rule| find_disjoint_quorums(rule, 0, rule, rule.phases() - 1).is_some();
    words.layout.copies.is_some()
        && rules_with_nodes_down(words, frame, NodeSet::EMPTY).0.iter().any(is_disjoint)
}

fn phases_with_quorum(rule: &Rule, nodes: NodeSet) -> impl Iterator<Item = usize> {
    (0..rule.phases()).filter(move |phase| rule.is_quorum(*phase, nodes))
}

/// Whether other nodes stand in for the replicas of a key, as in a sloppy quorum.
fn uses_sloppy_quorum(words: &SceneFormatter) -> bool {
    let replicas = words.layout.groups.first().filter(|_| words.layout.copies.is_some());
    replicas.is_some_and(|replicas| {
        words.run.write_paths().iter().any(|change| !change.path.voters.minus(replicas.nodes).is_empty())
    })
}
