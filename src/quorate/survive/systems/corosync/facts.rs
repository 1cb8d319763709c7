//! What the corosync importer may have to assume.

use crate::scenario::words;
use crate::survive::model::Cluster;
use crate::survive::model::facts::{Fact, UNUSED};

pub(super) const ALL: &[Fact] = &[VOTEQUORUM, NODE_IDS, TIE_BREAKER, ONE_VOTE_EACH];

pub(super) const VOTEQUORUM: Fact = Fact {
    id: "votequorum",
    name: |_| words!("the quorum provider"),
    assumption: |_| words!("The provider is assumed to be votequorum. Without one, every side is quorate."),
    command: "cat /etc/corosync/corosync.conf",
    ..UNUSED
};

pub(super) const NODE_IDS: Fact = Fact {
    alternatives: other_tie_breakers,
    ..Fact::new(
        "node-ids",
        |_| words!("the node IDs"),
        |_| {
            words!(
                "Node IDs, which break ties, are assumed to follow the order of the nodes. Paste a `corosync.conf` with a `nodeid` for every node."
            )
        },
    )
};

pub(super) const TIE_BREAKER: Fact = Fact {
    command: "cat /etc/corosync/corosync.conf",
    is_open: |cluster, _| !cluster.options.contains_key(tie_option(cluster)),
    alternatives: other_tie_breakers,
    ..Fact::new(
        "tie-breaker",
        |_| words!("the tie-breaker setting"),
        |_| words!("The side with the lowest node ID is assumed to win a tie, which is the default."),
    )
};

pub(super) const ONE_VOTE_EACH: Fact = Fact::new(
    "one-vote-each",
    |_| words!("the node list"),
    |_| {
        words!(
            "The input has no `nodelist`, so each expected vote is assumed to be one node. To confirm this, paste the output of `corosync-quorumtool -s` instead."
        )
    },
);

fn tie_option(cluster: &Cluster) -> &'static str {
    if cluster.nodes.iter().any(|node| node.arbiter) { "tie_breaker" } else { "auto_tie_breaker_node" }
}

fn other_tie_breakers(cluster: &Cluster, _: &str) -> Vec<Cluster> {
    let ring = super::settings::by_id(cluster);
    ring.into_iter().map(|node| cluster.with_option(tie_option(cluster), cluster.id_of(node))).collect()
}
