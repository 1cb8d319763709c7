//! The assumptions that the corosync importer may make when its input is incomplete.

use crate::scenario::words;
use crate::survive::model::Cluster;
use crate::survive::model::facts::{Fact, Scope};

pub(super) const ALL: &[Fact] = &[VOTEQUORUM, NODE_IDS, TIE_BREAKER, ONE_VOTE_EACH];

pub(super) const VOTEQUORUM: Fact = Fact::named("votequorum", |_| words!("the quorum provider"))
    .assuming(|_| words!("The provider is assumed to be votequorum. Without one, every side is quorate."))
    .settled_by("cat /etc/corosync/corosync.conf")
    .affecting(Scope::Everything);

pub(super) const NODE_IDS: Fact = Fact::named("node-ids", |_| words!("the node IDs"))
    .assuming(|_| {
            words!(
                "Node IDs, which break ties, are assumed to follow the order of the nodes. Paste a `corosync.conf` with a `nodeid` for every node."
            )
        })
    .otherwise(other_tie_breakers);

pub(super) const TIE_BREAKER: Fact = Fact::named("tie-breaker", |_| words!("the tie-breaker setting"))
    .assuming(|_| words!("The side with the lowest node ID is assumed to win a tie, which is the default."))
    .settled_by("cat /etc/corosync/corosync.conf")
    .open_while(|cluster, _| !cluster.options.contains_key(tie_option(cluster)))
    .otherwise(other_tie_breakers);

pub(super) const ONE_VOTE_EACH: Fact = Fact::named("one-vote-each", |_| words!("the node list"))
    .assuming(|_| {
        words!(
            "The input has no `nodelist`, so each expected vote is assumed to be one node. To confirm this, paste the output of `corosync-quorumtool -s` instead."
        )
    });

fn tie_option(cluster: &Cluster) -> &'static str {
    if cluster.nodes.iter().any(|node| node.arbiter) { "tie_breaker" } else { "auto_tie_breaker_node" }
}

fn other_tie_breakers(cluster: &Cluster, _: &str) -> Vec<Cluster> {
    let ring = super::settings::by_id(cluster);
    ring.into_iter().map(|node| cluster.with_option(tie_option(cluster), cluster.id_of(node))).collect()
}
