//! Describes Consul for the fault-tolerance analysis: its options, input formats, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::consul);

mod facts;
mod import;
mod run;

use super::Descriptor;
use super::raft::{self, Dialect};
use crate::scenario::{Refusal, Words, words};
use crate::survive::input::{Format, Sign};
use crate::survive::model::options::{Options, option};
use crate::survive::model::profile::{Design, Profile};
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
        ..Profile::new("consul", "Consul", Design::Election, |cluster| {
            Ok(raft::rule(cluster, Dialect::new(notes), autopilot(cluster)?))
        })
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

/// Returns autopilot's `min_quorum` setting, or `None` if autopilot does not remove dead servers.
fn autopilot(cluster: &Cluster) -> Result<Option<u128>, Refusal> {
    let options = Options(cluster);
    let removes = match cluster.options.get("cleanup_dead_servers") {
        Some(value) if value.is_boolean() => *value == true,
        _ => options.choice("cleanup_dead_servers")? == "true",
    };
    Ok(removes.then_some(options.number("min_quorum", 0, 0, u32::MAX)?.into()))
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
