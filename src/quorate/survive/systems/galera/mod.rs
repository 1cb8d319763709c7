//! Describes Galera for the fault-tolerance analysis: its limits, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::galera);

mod rule;
mod run;

use super::Descriptor;
use crate::quorum::Stake;
use crate::survive::model::Attribute;
use crate::survive::model::profile::{Design, Profile};
use crate::survive::simulation::Model;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        attributes: &[Attribute::Votes, Attribute::Arbiter],
        votes_max: Stake::new(255),
        counts: |node| node.started,
        health: "SHOW STATUS LIKE 'wsrep_cluster%'",
        guide: "https://mariadb.com/docs/galera-cluster/high-availability/resetting-the-quorum-cluster-bootstrap",
        ..Profile::new("galera", "Galera", Design::Peers, rule::new)
    },
    formats: &[],
    changes: &[],
    deployment: super::Deployment { keywords: &["galera", "xtradb", "pxc"], commands: &[] },
    model: Model { caveat: run::caveat, relays: true, ..Model::new(run::of) },
};
