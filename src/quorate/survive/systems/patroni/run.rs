//! Simulates Patroni with timeouts that fit between two steps.

use super::rule::Patroni;
use crate::model::SettingValue::Switch;
use crate::scenario::{Scenario, Words};
use crate::survive::model::{Cluster, Step};
use crate::survive::simulation::{Cast, reason};
use crate::survive::systems::failover::run::{choice, ms};
use crate::survive::systems::failover::{Failover, run};

pub(super) fn of(cluster: &Cluster, cast: &Cast, steps: &[Step], _: &[usize]) -> Result<Scenario, Words> {
    let primaries = Failover::new(cluster, Patroni::new).map_err(reason)?.primaries(steps);
    let mut run = run::of(cluster, cast, steps, &primaries)?;
    let patroni = Patroni::new(cluster).map_err(reason)?;
    let settings = [
        choice(&run, "synchronous_mode", patroni.mode),
        choice(&run, "synchronous_commit", patroni.commit),
        ("synchronous_mode_strict", Switch(patroni.is_strict)),
        ("failsafe_mode", Switch(patroni.is_failsafe)),
        ("ttl", ms(400)),
        ("loop_wait", ms(80)),
        ("retry_timeout", ms(160)),
        ("wal_sender_timeout", ms(300)),
    ];
    settings.into_iter().for_each(|(id, value)| run.settings.set(id, value));
    Ok(run)
}
