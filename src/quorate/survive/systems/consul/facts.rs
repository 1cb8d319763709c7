//! What the Consul importer may have to assume.

use crate::scenario::words;
use crate::survive::model::facts::{Fact, Scope};

pub(super) const ALL: &[Fact] = &[AUTOPILOT, NON_VOTERS, LAGGING];

pub(super) const AUTOPILOT: Fact = Fact {
    is_open: |cluster, _| !cluster.options.contains_key("cleanup_dead_servers"),
    alternatives: |cluster, _| vec![cluster.with_option("cleanup_dead_servers", "false")],
    ..Fact::new(
        "autopilot",
        |_| words!("the autopilot settings"),
        |_| {
            words!(
                "Autopilot is assumed to remove dead servers, which is the default. To confirm this, add the output of `consul operator autopilot get-config`."
            )
        },
    )
};

pub(super) const NON_VOTERS: Fact = Fact {
    is_open: |cluster, _| cluster.nodes.iter().any(|node| node.learner),
    ..Fact::new(
        "non-voters",
        |_| words!("whether non-voters are promoted"),
        |_| {
            words!(
                "Non-voters are assumed to remain non-voters. Autopilot promotes a new server once it is stable, so list the peers again after that."
            )
        },
    )
};

pub(super) const LAGGING: Fact = Fact {
    scope: Scope::Everything,
    ..Fact::new(
        "lagging-voter",
        |_| words!("whether all voters are running"),
        |_| {
            words!(
                "A voter is far behind the leader, but is assumed to be running. List the peers again once it has caught up."
            )
        },
    )
};
