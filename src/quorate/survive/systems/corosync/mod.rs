//! Describes corosync for the fault-tolerance analysis: its options, input formats, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::corosync);

mod facts;
mod import;
mod quorumtool;
mod rule;
mod run;
mod settings;

use super::Descriptor;
use crate::quorum::Stake;
use crate::sim::Shutdown;
use crate::survive::input::{Format, Sign};
use crate::survive::model::options::option;
use crate::survive::model::profile::{Arbiters, Design, Profile, Service};
use crate::survive::model::{Attribute, OptionKind};
use crate::survive::simulation::Model;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        service: Service::Quorum,
        arbiters: Arbiters::Device(&["algorithm", "tie_breaker"]),
        attributes: &[Attribute::Votes, Attribute::Arbiter],
        options: &[
            option("two_node", OptionKind::Flag),
            option("wait_for_all", OptionKind::Flag),
            option("last_man_standing", OptionKind::Flag),
            option("last_man_standing_window", OptionKind::Number),
            option("auto_tie_breaker", OptionKind::Flag),
            option("auto_tie_breaker_node", ENDS),
            option("expected_votes", OptionKind::Number),
            option("algorithm", OptionKind::Choice(&["ffsplit", "lms"])),
            option("tie_breaker", ENDS),
        ],
        votes_max: Stake::new(u32::MAX as u128),
        facts: facts::ALL,
        health: "corosync-quorumtool -s",
        guide: "https://github.com/corosync/corosync/blob/main/man/corosync-quorumtool.8",
        ..Profile::new("corosync", "corosync", Design::Peers, rule::new)
    },
    formats: &[
        Format::new(8, Sign::Line(import::is_config), import::read),
        Format::new(10, Sign::Line(quorumtool::is_status), quorumtool::read),
    ],
    changes: &[
        "pvecm expected",
        "pvecm add",
        "pvecm delnode",
        "pvecm qdevice",
        "quorumtool e",
        "quorumtool v",
        "pcs quorum update",
        "pcs quorum expected votes",
        "quorum device add",
        "quorum device remove",
        "cluster node add",
        "cluster node remove",
    ],
    deployment: super::Deployment { keywords: &["corosync"], commands: &["corosync-quorumtool -s"] },
    model: Model {
        // corosync does not lower its expected votes for a node that leaves.
        shutdown: Shutdown::Killed,
        ..Model::new(run::of)
    },
};

const ENDS: OptionKind = OptionKind::Choice(&["lowest", "highest"]);
