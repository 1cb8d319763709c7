//! The assumptions that the Consul importer may make when its input is incomplete.

use crate::scenario::words;
use crate::survive::model::facts::{Fact, UNHEALTHY};

const PEERS: &str = "consul operator raft list-peers";

pub(super) const ALL: &[Fact] = &[AUTOPILOT, NON_VOTERS, LAGGING];

pub(super) const AUTOPILOT: Fact = Fact::named("autopilot", |_| words!("the autopilot settings"))
    .assuming(|_| words!("Autopilot is assumed to remove dead servers, which is the default."))
    .settled_by("consul operator autopilot get-config")
    .open_while(|cluster, _| !cluster.options.contains_key("cleanup_dead_servers"))
    .otherwise(|cluster, _| vec![cluster.with_option("cleanup_dead_servers", "false")]);

pub(super) const NON_VOTERS: Fact = Fact::named("non-voters", |_| words!("whether non-voters are promoted"))
    .assuming(|_| {
        words!("Non-voters are assumed to remain so, although autopilot promotes stable new servers.")
    })
    .open_while(|cluster, _| cluster.nodes.iter().any(|node| node.learner));

pub(super) const LAGGING: Fact = Fact { id: "lagging-voter", command: PEERS, ..UNHEALTHY };
