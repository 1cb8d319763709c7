//! Describes MySQL for the fault-tolerance analysis: its options, input formats, failover rule and simulation model.

crate::model::translations!(crate::survive::systems::mysql);

mod facts;
mod import;
mod rule;
mod run;
#[cfg(test)]
mod tests;

use super::Descriptor;
use super::failover::Failover;
use crate::survive::input::{Format, Sign};
use crate::survive::model::options::option;
use crate::survive::model::profile::{Design, Profile};
use crate::survive::model::{Attribute, OptionKind};
use crate::survive::simulation::Model;

const PREFIX: &str = "rpl_semi_sync_source_";
const ENABLED: &str = "rpl_semi_sync_source_enabled";
const TIMEOUT: &str = "rpl_semi_sync_source_timeout";
const COUNT: &str = "rpl_semi_sync_source_wait_for_replica_count";
const WAIT_NO_REPLICA: &str = "rpl_semi_sync_source_wait_no_replica";
const WAIT_POINT: &str = "rpl_semi_sync_source_wait_point";
const WAIT_POINTS: &[&str] = &["AFTER_SYNC", "AFTER_COMMIT"];

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        attributes: &[Attribute::Host, Attribute::NoSync],
        options: &[
            option(ENABLED, OptionKind::Flag),
            option(TIMEOUT, OptionKind::Number),
            option(COUNT, OptionKind::Number),
            option(WAIT_NO_REPLICA, OptionKind::Choice(&["ON", "OFF"])),
            option(WAIT_POINT, OptionKind::Choice(WAIT_POINTS)),
        ],
        nodes_max: 16,
        facts: facts::ALL,
        option_aliases: &[
            ("rpl_semi_sync_master_enabled", ENABLED),
            ("rpl_semi_sync_master_timeout", TIMEOUT),
            ("rpl_semi_sync_master_wait_for_slave_count", COUNT),
            ("rpl_semi_sync_master_wait_no_slave", WAIT_NO_REPLICA),
            ("rpl_semi_sync_master_wait_point", WAIT_POINT),
        ],
        health: "SHOW REPLICAS",
        guide: "https://dev.mysql.com/doc/refman/8.4/en/replication-solutions-switch.html",
        ..Profile::new("mysql-semisync", "MySQL", Design::Failover, |cluster| {
            Ok(Box::new(Failover::new(cluster, rule::MySql::new)?))
        })
    },
    formats: &[Format {
        is_part: import::is_part,
        ..Format::new(7, Sign::Line(import::is_config), import::read)
    }],
    changes: &["set global", "set persist", "stop replica", "stop slave", "uninstall plugin"],
    deployment: super::Deployment { keywords: &["mysql"], commands: &["SHOW VARIABLES", "SHOW REPLICAS"] },
    model: Model { cast: run::cast, ..Model::new(run::of) },
};
