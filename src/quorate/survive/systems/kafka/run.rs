//! Simulates Kafka with timeouts that fit between two steps.

use super::rule::Kafka;
use crate::model::SettingValue::{Number, Switch};
use crate::scenario::{Scenario, Words};
use crate::survive::model::{Cluster, Step};
use crate::survive::simulation::{Cast, reason};
use crate::survive::systems::failover::run::{choice, ms};
use crate::survive::systems::failover::{Failover, run};

pub(super) fn of(cluster: &Cluster, cast: &Cast, steps: &[Step], _: &[usize]) -> Result<Scenario, Words> {
    let primaries = Failover::new(cluster, Kafka::new).map_err(reason)?.primaries(steps);
    let mut run = run::of(cluster, cast, steps, &primaries)?;
    let kafka = Kafka::new(cluster).map_err(reason)?;
    let settings = [
        choice(&run, "acks", kafka.acks),
        ("min.insync.replicas", Number(kafka.min_isr)),
        ("unclean.leader.election.enable", Switch(kafka.is_unclean)),
        ("replica.lag.time.max.ms", ms(450)),
        ("broker.session.timeout.ms", ms(270)),
        ("delivery.timeout.ms", ms(1_200)),
        ("writeback", ms(3_000)),
    ];
    settings.into_iter().for_each(|(id, value)| run.settings.set(id, value));
    Ok(run)
}
