//! What the Consul importer may have to assume.

use crate::scenario::words;
use crate::survive::model::facts::{Fact, UNHEALTHY};

const PEERS: &str = "consul operator raft list-peers";

pub(super) const ALL: &[Fact] = &[AUTOPILOT, NON_VOTERS, LAGGING];

pub(super) const AUTOPILOT: Fact = Fact {
    command: "consul operator autopilot get-config",
    is_open: |cluster, _| !cluster.options.contains_key("cleanup_dead_servers"),
    alternatives: |cluster, _| vec![cluster.with_option("cleanup_dead_servers", "false")],
    ..Fact::new(
        "autopilot",
        |_| words!("the autopilot settings"),
        |_| words!("Autopilot is assumed to remove dead servers, which is the default."),
    )
};

pub(super) const NON_VOTERS: Fact = Fact {
    is_open: |cluster, _| cluster.nodes.iter().any(|node| node.learner),
    ..Fact::new(
        "non-voters",
        |_| words!("whether non-voters are promoted"),
        |_| words!("Non-voters are assumed to remain so, although autopilot promotes stable new servers."),
    )
};

pub(super) const LAGGING: Fact = Fact { id: "lagging-voter", command: PEERS, ..UNHEALTHY };
