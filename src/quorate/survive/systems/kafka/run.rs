//! Simulates the worst-affected Kafka partition, with timeouts short enough to expire between two failure steps.

use super::rule::Kafka;
use super::topic::weakest_partition;
use crate::model::SettingValue::{Number, Switch};
use crate::model::{NodeId, Time};
use crate::scenario::{Scenario, Words, words};
use crate::sim::{FaultSpec, FaultType};
use crate::survive::model::damage::Damage;
use crate::survive::model::{Cluster, Step};
use crate::survive::simulation::{Cast, reason};
use crate::survive::systems::failover::run::{choice, ms};
use crate::survive::systems::failover::{Controller, Failover, run};

pub(super) fn of(
    cluster: &Cluster,
    cast: &Cast,
    steps: &[Step],
    holders: &[usize],
) -> Result<Scenario, Words> {
    let kafka = weakest_partition(cluster, steps).map_err(reason)?;
    if kafka.leader.is_none() {
        return Err(words!("This cluster cannot be simulated, because one of its partitions has no leader."));
    }
    let (rule, mut state) = (Failover::new(cluster, Kafka::new).map_err(reason)?, kafka.start());
    let mut primaries = vec![state.primary.index()];
    for count in 1..=steps.len() {
        let mut net = rule.net(&Damage::of(&steps[..count]));
        net.registered = net.registrations(kafka.forwards())[0];
        state = kafka.settle(&net, &state);
        primaries.push(state.primary.index());
    }
    if !holders.is_empty() && state.lost_with.is_none() {
        return Err(words!(
            "No simulation shows this row, because the data loss requires a different partition or active controller than the simulated one."
        ));
    }
    let mut run = run::of(cluster, cast, steps, &primaries)?;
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

/// Selects the nodes to simulate, which are the brokers of the worst-affected partition and one controller.
pub(super) fn cast(cluster: &Cluster, steps: &[Step], _: Option<usize>) -> Cast {
    let mut cast = run::servers_first(cluster, steps, None);
    if let Ok(kafka) = weakest_partition(cluster, steps)
        && !cluster.partitions.is_empty()
    {
        let nodes = kafka.brokers();
        cast.nodes.retain(|node| cluster.nodes[*node].arbiter);
        cast.nodes = [&nodes[..], &cast.nodes].concat();
        let in_sync = cast.such(&|node| kafka.isr.contains(NodeId::at(node)));
        let lagging = cast.such(&|node| nodes.contains(&node) && cluster.nodes[node].started).minus(in_sync);
        if !lagging.is_empty() {
            // Drop the lagging replicas' fetch requests, so that they leave the ISR before the first failure step.
            cast.setup.push(FaultSpec::new(FaultType::Cut { from: lagging, to: in_sync }, Time(0), None));
            cast.gaps.push("lagging");
        }
    }
    if let Ok(rule) = Failover::new(cluster, Kafka::new) {
        run::merge_arbiters(&mut cast, cluster, steps, &rule, false);
    }
    cast
}

pub(super) fn caveat(cluster: &Cluster, _: &Scenario, _: &[Step]) -> Option<Words> {
    (cluster.partitions.len() > 1).then(|| words!("Only the worst-affected partition is simulated."))
}
