//! The descriptor of Consul.

crate::model::translations!(crate::survive::systems::consul);

mod facts;
mod import;
mod run;

use super::Descriptor;
use super::raft::{Dialect, Raft};
use crate::scenario::{Place, Refusal, Words, words};
use crate::survive::input::{Format, Sign};
use crate::survive::model::document::whole;
use crate::survive::model::options::option;
use crate::survive::model::profile::{Design, Profile};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Attribute, Cluster, OptionKind};
use crate::survive::simulation::Model;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        attributes: &[Attribute::Learner],
        options: &[
            option("cleanup_dead_servers", OptionKind::Choice(&["true", "false"])),
            option("min_quorum", OptionKind::Number),
        ],
        counts: |node| node.started || node.down,
        facts: facts::ALL,
        health: "consul members",
        guide: "https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage",
        ..Profile::new("consul", "Consul", Design::Election, new_rule)
    },
    formats: &[Format::new(11, Sign::Line(import::is_list), import::read)],
    changes: &[
        "cleanup dead servers",
        "min quorum",
        "remove peer",
        "consul leave",
        "force leave",
        "prevote disabled true",
        "redundancy zone tag",
        "upgrade version tag",
        "peers json",
    ],
    deployment: super::Deployment { keywords: &["consul"], commands: &["consul operator raft list-peers"] },
    model: Model::new(run::of),
};

fn new_rule(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    Ok(Box::new(Raft::new(cluster, Dialect::new(notes), autopilot(cluster)?)))
}

/// The setting `min_quorum` of Consul's autopilot, unless that removes no servers.
fn autopilot(cluster: &Cluster) -> Result<Option<u128>, Refusal> {
    let removes = match cluster.options.get("cleanup_dead_servers") {
        Some(value) if value.is_boolean() => *value == true,
        Some(value) => Place::named("options.cleanup_dead_servers", value).choice(&["true", "false"])? == 0,
        None => true,
    };
    let least = cluster.options.get("min_quorum").map(|value| Place::named("options.min_quorum", value));
    let least = least.map_or(Ok(0), |place| whole(&place, u32::MAX.into()))?;
    Ok(removes.then_some(least))
}

fn notes(cluster: &Cluster) -> Vec<Words> {
    let mut notes = vec![
        words!(
            "The results apply to reads in the default mode. Any running server still serves `stale` reads, which may return outdated data."
        ),
        words!(
            "A stopped server is treated as crashed. In contrast, `consul leave` first removes the server from the voters."
        ),
    ];
    if matches!(autopilot(cluster), Ok(Some(_))) {
        notes.push(words!(
            "While the cluster has a leader, autopilot removes dead servers as long as at least min_quorum voters remain. The results for successive failures assume that this happens between failures."
        ));
    }
    notes
}
