//! The assumptions that the corosync importer may make when its input is incomplete.

use crate::scenario::words;
use crate::survive::model::Cluster;
use crate::survive::model::facts::{AffectedResults, AssumptionKind};

pub(super) const ALL: &[AssumptionKind] =
    &[PROVIDER_IS_VOTEQUORUM, NODE_IDS_IN_LIST_ORDER, DEFAULT_TIE_BREAKER, ONE_VOTE_EACH];

pub(super) const PROVIDER_IS_VOTEQUORUM: AssumptionKind =
    AssumptionKind::named("votequorum", |_| words!("the quorum provider"))
        .with_assumption_text(|_| {
            words!("The provider is assumed to be votequorum. Without one, every side is quorate.")
        })
        .resolved_by_command("cat /etc/corosync/corosync.conf")
        .with_affected_results(AffectedResults::Everything);

pub(super) const NODE_IDS_IN_LIST_ORDER: AssumptionKind = AssumptionKind::named("node-ids", |_| words!("the node IDs"))
    .with_assumption_text(|_| {
            words!(
                "Node IDs, which break ties, are assumed to follow the order of the nodes. Paste a `corosync.conf` with a `nodeid` for every node."
            )
        })
    .with_alternatives(with_each_tie_breaker);

pub(super) const DEFAULT_TIE_BREAKER: AssumptionKind =
    AssumptionKind::named("tie-breaker", |_| words!("the tie-breaker setting"))
        .with_assumption_text(|_| {
            words!("The side with the lowest node ID is assumed to win a tie, which is the default.")
        })
        .resolved_by_command("cat /etc/corosync/corosync.conf")
        .unresolved_while(|cluster, _| !cluster.options.contains_key(tie_breaker_option_name(cluster)))
        .with_alternatives(with_each_tie_breaker);

pub(super) const ONE_VOTE_EACH: AssumptionKind = AssumptionKind::named("one-vote-each", |_| words!("the node list"))
    .with_assumption_text(|_| {
        words!(
            "The input has no `nodelist`, so each expected vote is assumed to be one node. To confirm this, paste the output of `corosync-quorumtool -s` instead."
        )
    });

fn tie_breaker_option_name(cluster: &Cluster) -> &'static str {
    if cluster.nodes.iter().any(|node| node.arbiter) { "tie_breaker" } else { "auto_tie_breaker_node" }
}

fn with_each_tie_breaker(cluster: &Cluster, _: &str) -> Vec<Cluster> {
    let ring = super::settings::ring_nodes_by_id(cluster);
    ring.into_iter()
        .map(|node| cluster.with_option(tie_breaker_option_name(cluster), cluster.corosync_node_id(node)))
        .collect()
}
