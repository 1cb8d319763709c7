//! Simulates the worst-affected Kafka partition, with timeouts short enough to expire between two failure steps.

use super::rule::KafkaPartition;
use super::topic::weakest_partition;
use crate::model::SettingValue::{Number, Switch};
use crate::model::{NodeId, Time};
use crate::scenario::{LocalizedText, Scenario, words};
use crate::sim::{Fault, FaultKind};
use crate::survive::model::{Cluster, FailureStep};
use crate::survive::simulation::NodeMapping;
use crate::survive::systems::failover::run::{choice_setting, millis_setting};
use crate::survive::systems::failover::{FailoverPolicy, FailoverRule, run};

pub(super) fn build_scenario(
    cluster: &Cluster,
    cast: &NodeMapping,
    steps: &[FailureStep],
    holders: &[usize],
) -> Result<Scenario, LocalizedText> {
    let kafka = weakest_partition(cluster, steps)?;
    if kafka.leader.is_none() {
        return Err(words!("This cluster cannot be simulated, because one of its partitions has no leader."));
    }
    let (rule, mut state) = (FailoverRule::new(cluster, KafkaPartition::new)?, kafka.initial_state());
    let mut primaries = vec![state.primary.index()];
    for count in 1..=steps.len() {
        let mut net = rule.connectivity_after(&steps[..count]);
        net.registered_servers = net.possible_registered_servers(kafka.forwards())[0];
        state = kafka.settle(&net, &state);
        primaries.push(state.primary.index());
    }
    if !holders.is_empty() && state.replicas_with_lost_write.is_none() {
        return Err(words!(
            "No simulation shows this row, because the data loss requires a different partition or active controller than the simulated one."
        ));
    }
    let mut run = run::build_base_scenario(cluster, cast, steps, &primaries)?;
    let settings = [
        choice_setting(&run, "acks", kafka.acks),
        ("min.insync.replicas", Number(kafka.min_isr)),
        ("unclean.leader.election.enable", Switch(kafka.allows_unclean_election)),
        ("replica.lag.time.max.ms", millis_setting(450)),
        ("broker.session.timeout.ms", millis_setting(270)),
        ("delivery.timeout.ms", millis_setting(1_200)),
        ("writeback", millis_setting(3_000)),
    ];
    settings.into_iter().for_each(|(id, value)| run.settings.set(id, value));
    Ok(run)
}

/// Selects the nodes to simulate, which are the brokers of the worst-affected partition and one controller.
pub(super) fn select_simulated_nodes(
    cluster: &Cluster,
    steps: &[FailureStep],
    _: Option<usize>,
) -> NodeMapping {
    let mut cast = run::order_servers_first(cluster, steps, None);
    if let Ok(kafka) = weakest_partition(cluster, steps)
        && !cluster.partitions.is_empty()
    {
        let nodes = kafka.brokers();
        cast.nodes.retain(|node| cluster.nodes[*node].arbiter);
        cast.nodes = [&nodes[..], &cast.nodes].concat();
        let in_sync = cast.ids_where(&|node| kafka.isr.contains(NodeId::at(node)));
        let lagging =
            cast.ids_where(&|node| nodes.contains(&node) && cluster.nodes[node].started).minus(in_sync);
        if !lagging.is_empty() {
            // Drop the lagging replicas' fetch requests, so that they leave the ISR before the first failure step.
            cast.setup_faults.push(Fault::new(FaultKind::Cut { from: lagging, to: in_sync }, Time(0), None));
            cast.unmodelled_settings.push("lagging");
        }
    }
    if let Ok(rule) = FailoverRule::new(cluster, KafkaPartition::new) {
        run::merge_arbiters(&mut cast, cluster, steps, &rule);
    }
    cast
}

pub(super) fn simulation_caveat(cluster: &Cluster, _: &Scenario, _: &[FailureStep]) -> Option<LocalizedText> {
    (cluster.partitions.len() > 1).then(|| words!("Only the worst-affected partition is simulated."))
}
