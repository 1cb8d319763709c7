//! Key placement. Nodes form a ring, and each key is stored on the first few nodes from its position on the ring.

use super::Rule;
use crate::model::{Key, NodeId, NodeSet};
use std::sync::Arc;

/// The nodes that are responsible for a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PreferenceList {
    /// The key's replicas, in order of preference.
    pub keepers: Vec<NodeId>,
    /// All other nodes, in ring order. They are fallbacks for replicas that do not respond.
    pub others: Vec<NodeId>,
    /// The key's quorum rule, which applies the cluster's thresholds and quorum expressions to the replicas'
    /// weights. If a threshold exceeds their total weight, its phase has no quorum.
    pub rule: Rule,
}

impl PreferenceList {
    /// Returns the quorum rule for the same replicas after the cluster's weights or thresholds have changed.
    #[must_use]
    pub(crate) fn under(&self, rule: &Rule) -> Rule {
        restrict_rule_to_replicas(&self.keepers, rule)
    }
}

fn restrict_rule_to_replicas(keepers: &[NodeId], rule: &Rule) -> Rule {
    let mut weights = vec![0; rule.nodes()];
    for node in keepers {
        weights[node.index()] = rule.weights()[node.index()];
    }
    Rule::new(&weights, &rule.thresholds()).with(rule.phase_exprs().to_vec())
}

/// A ring that maps each key to its preference list.
///
/// ```
/// use quorate_lab::model::{Key, NodeId};
/// use quorate_lab::quorum::{Ring, Rule};
/// let rule = Rule::new(&[1, 1, 0, 1, 1], &[2]);
/// let ring = Ring::new(&rule, rule.weights(), 3);
/// let of_y = ring.of(Key(1));
/// assert_eq!(of_y.keepers, [1, 3, 4].map(NodeId), "S3 has no weight, and keeps no copy");
/// assert_eq!(of_y.others, [2, 0].map(NodeId));
/// assert_eq!(of_y.rule.total().0, 3);
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ring {
    preference_lists: Arc<[PreferenceList]>,
}

impl Ring {
    /// A ring with `copies` copies of each key. Only nodes that had a weight when data was distributed
    /// (`dealt`) keep copies.
    #[must_use]
    pub fn new(rule: &Rule, dealt: &[u8], copies: u32) -> Self {
        let nodes = rule.nodes();
        let lists = NodeId::all(nodes.max(1)).map(|first| {
            let places = (0..nodes).map(|step| NodeId::at((first.index() + step) % nodes));
            let (mut keepers, mut others) = (Vec::new(), Vec::new());
            for node in places {
                let has_weight = dealt.get(node.index()).is_some_and(|weight| *weight > 0);
                let keeps = has_weight && (keepers.len() as u64) < u64::from(copies);
                if keeps { keepers.push(node) } else { others.push(node) }
            }
            let rule = restrict_rule_to_replicas(&keepers, rule);
            PreferenceList { keepers, others, rule }
        });
        Self { preference_lists: lists.collect() }
    }

    /// Returns a copy of the ring in which the nodes in `more` also store every key, even if they have no weight.
    #[must_use]
    pub fn and(&self, rule: &Rule, more: NodeSet) -> Self {
        let lists = self.preference_lists.iter().map(|list| {
            let PreferenceList { mut keepers, mut others, .. } = list.clone();
            keepers.extend(others.extract_if(.., |node| more.contains(*node)));
            PreferenceList { rule: restrict_rule_to_replicas(&keepers, rule), keepers, others }
        });
        Self { preference_lists: lists.collect() }
    }

    /// The nodes that are responsible for a key.
    #[must_use]
    pub fn of(&self, key: Key) -> &PreferenceList {
        &self.preference_lists[usize::from(key.0) % self.preference_lists.len()]
    }
}
