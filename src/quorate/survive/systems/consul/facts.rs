//! The assumptions that the Consul importer may make when its input is incomplete.

use crate::scenario::words;
use crate::survive::model::facts::{AssumptionKind, UNIDENTIFIED_UNHEALTHY_VOTER};

const LIST_PEERS_COMMAND: &str = "consul operator raft list-peers";

pub(super) const ALL: &[AssumptionKind] = &[AUTOPILOT_DEFAULTS, NON_VOTERS_NOT_PROMOTED, LAGGING_VOTER];

pub(super) const AUTOPILOT_DEFAULTS: AssumptionKind =
    AssumptionKind::named("autopilot", |_| words!("the autopilot settings"))
        .with_assumption_text(|_| {
            words!("Autopilot is assumed to remove dead servers, which is the default.")
        })
        .resolved_by_command("consul operator autopilot get-config")
        .unresolved_while(|cluster, _| !cluster.options.contains_key("cleanup_dead_servers"))
        .with_alternatives(|cluster, _| vec![cluster.with_option("cleanup_dead_servers", "false")]);

pub(super) const NON_VOTERS_NOT_PROMOTED: AssumptionKind =
    AssumptionKind::named("non-voters", |_| words!("whether non-voters are promoted"))
        .with_assumption_text(|_| {
            words!("Non-voters are assumed to remain so, although autopilot promotes stable new servers.")
        })
        .unresolved_while(|cluster, _| cluster.nodes.iter().any(|node| node.learner))
        .with_alternatives(|cluster, _| {
            let all = Vec::from_iter(0..cluster.nodes.len());
            vec![cluster.with_modified_nodes(&all, |node| node.learner = false)]
        });

pub(super) const LAGGING_VOTER: AssumptionKind = AssumptionKind {
    id: "lagging-voter",
    resolving_command: LIST_PEERS_COMMAND,
    ..UNIDENTIFIED_UNHEALTHY_VOTER
};
