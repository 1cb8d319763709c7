//! The configuration of a run, including each shard's replicas and quorum thresholds.

use super::mvcc::MvccOptions;
use super::{Flaws, Set};
use crate::machines::{MachineKind, MachineSetup, SHARDS_MAX, ShardPlacement};
use crate::model::{NodeId, NodeSet, Protocol, SettingValue, Settings, Setup};
use crate::quorum::Rule;
use crate::raft::{self, Raft};

/// The static configuration of two-phase commit over Raft: the shards, settings and enabled flaws.
#[derive(Clone, Debug)]
pub struct Config {
    /// The configuration of each shard's log.
    shards: Vec<raft::Config>,
    pub(super) node_count: usize,
    pub(super) settings: Set,
    pub(super) flaws: Flaws,
    /// The MVCC options, or `None` if MVCC is disabled.
    pub(super) mvcc: Option<MvccOptions>,
}

impl Config {
    pub(super) fn new(setup: &Setup<'_>) -> Self {
        let settings = Set::of(setup.settings);
        let rule = setup.rule.clone();
        // Shard membership is fixed at the start of the run, because changing weights does not move data.
        let groups = split_into_groups(&Rule::new(setup.placement_weights(), &[]), settings.shards as usize);
        let mut heads = [NodeId(0); SHARDS_MAX];
        for (head, group) in heads.iter_mut().zip(&groups) {
            *head = group.iter().next().unwrap_or(NodeId(0));
        }
        let mut inner = Settings::defaults(Raft::SPEC.settings);
        inner.set("election", SettingValue::Range(settings.election));
        inner.set("heartbeat", SettingValue::Span(settings.heartbeat));
        // With CheckQuorum, a leader that hears from no quorum steps down.
        inner.set("checkquorum", SettingValue::Switch(true));
        let count = groups.len() as u8;
        let shard = |(place, nodes): (u8, &NodeSet)| {
            let part = rule.restricted_to(*nodes);
            let partition = ShardPlacement { place, count, nodes: *nodes, heads };
            let mut raft = Raft::configure(&Setup::new(&part, setup.topology, &inner));
            raft.servers = *nodes;
            raft.machine = MachineSetup { kind: MachineKind::Shard, partition, ..raft.machine };
            raft
        };
        Self {
            shards: (0..).zip(&groups).map(shard).collect(),
            node_count: rule.nodes(),
            flaws: Flaws::of(setup.settings),
            mvcc: None,
            settings,
        }
    }

    /// Returns the Raft configuration of the node's shard.
    pub(super) fn raft_config_of(&self, node: NodeId) -> &raft::Config {
        let own = self.shards.iter().find(|shard| shard.servers.contains(node));
        // Every node of the cluster is in a group. A node outside of the cluster is in none.
        own.unwrap_or(&self.shards[0])
    }

    pub(super) fn shard_replicas(&self, place: u8) -> NodeSet {
        self.shards.get(usize::from(place)).map_or(NodeSet::EMPTY, |shard| shard.servers)
    }

    /// Returns the index of the shard that the node replicates.
    pub(super) fn shard_of(&self, node: NodeId) -> Option<usize> {
        self.shards.iter().position(|shard| shard.servers.contains(node))
    }
}

/// Divides the voters into consecutive groups of roughly equal size. A node with zero weight joins the preceding
/// node's group.
fn split_into_groups(rule: &Rule, wanted: usize) -> Vec<NodeSet> {
    let voters = rule.voters();
    let count = wanted.clamp(1, SHARDS_MAX).min(voters.len().max(1));
    let mut groups = vec![NodeSet::EMPTY; count];
    let mut before = 0;
    for node in NodeId::all(rule.nodes()) {
        let at = before.min(voters.len().saturating_sub(1)) * count / voters.len().max(1);
        if voters.contains(node) {
            groups[at].insert(node);
            before += 1;
        } else {
            let last = before.saturating_sub(1) * count / voters.len().max(1);
            groups[last].insert(node);
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    fn dealt(weights: &[u8], wanted: usize) -> Vec<String> {
        split_into_groups(&Rule::new(weights, &[1]), wanted).iter().map(ToString::to_string).collect()
    }

    #[test]
    fn every_node_is_in_one_group_and_every_group_weighs_something() {
        assert_eq!(dealt(&[1; 6], 2), ["{S1, S2, S3}", "{S4, S5, S6}"]);
        assert_eq!(dealt(&[1; 5], 2), ["{S1, S2, S3}", "{S4, S5}"]);
        assert_eq!(dealt(&[0, 2, 0, 1, 0], 2), ["{S1, S2, S3}", "{S4, S5}"]);
        assert_eq!(dealt(&[0, 0, 3], 2), ["{S1, S2, S3}"]);
        assert_eq!(dealt(&[0, 0], 2), ["{S1, S2}"]);
        assert_eq!(dealt(&[1; 9], 3), ["{S1, S2, S3}", "{S4, S5, S6}", "{S7, S8, S9}"]);
    }
}
