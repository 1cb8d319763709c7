//! Shared code for simulating Redis, MySQL, Patroni and Kafka. Each uses its own protocol, with timeouts short
//! enough to expire between two failure steps.

use super::FailoverRule;
use crate::model::{DEFAULT_PRIORITY, NodeId, SettingKind, SettingValue, Span, Time};
use crate::scenario::{LocalizedText, Scenario};
use crate::sim::ClientPlan;
use crate::survive::model::{Cluster, FailureStep};
use crate::survive::simulation::{
    FAILURE_STEP_INTERVAL, MergedController, NodeMapping, default_scenario, has_network_failure,
};

/// The delay after the last failure before a new client connects.
const CLIENT_RECONNECT_DELAY: Span = Span::ms(900);

/// Lists the servers first and the arbiters last, as the protocols expect.
pub(in crate::survive) fn order_servers_first(
    cluster: &Cluster,
    _: &[FailureStep],
    _: Option<usize>,
) -> NodeMapping {
    let (arbiters, servers): (Vec<_>, Vec<_>) =
        (0..cluster.nodes.len()).partition(|node| cluster.nodes[*node].arbiter);
    NodeMapping::from_nodes([servers, arbiters].concat())
}

/// Replaces the members of a configuration store or controller quorum with one simulated node. If several members
/// could lead the quorum, the first is assumed to.
pub(in crate::survive) fn merge_arbiters(
    cast: &mut NodeMapping,
    cluster: &Cluster,
    steps: &[FailureStep],
    rule: &FailoverRule,
) {
    if cast.arbiters(cluster).len() < 2 {
        return;
    }
    cast.nodes.retain(|node| !cluster.nodes[*node].arbiter);
    let cut_off = (0..=steps.len()).map_while(|count| {
        let net = rule.connectivity_after(&steps[..count]);
        let unregistered =
            net.running.minus(net.possible_registered_servers(rule.failover_policy.forwards())[0]);
        let has_quorum = net.arbiters.iter().any(|arbiter| net.arbiter_votes(arbiter).is_met());
        has_quorum.then(|| cast.ids_where(&|node| unregistered.contains(NodeId::at(node))))
    });
    cast.controller = Some(MergedController { cut_off_servers_by_step: cut_off.collect() });
}

/// Copies the nodes' priorities to the scenario. The initial primary gets a priority of at least 1, so that it can
/// lead.
pub(in crate::survive) fn set_priorities(run: &mut Scenario, cast: &NodeMapping, priorities: &[u16]) {
    run.priorities = cast.select_simulated(priorities);
    run.priorities.resize(cast.node_count(), DEFAULT_PRIORITY);
    if let Some(leader) = run.leader {
        run.priorities[leader.index()] = run.priorities[leader.index()].max(1);
    }
}

/// Builds a scenario with its initial primary and clients. `primaries` lists the primary at the start and after
/// each failure step.
pub(in crate::survive) fn build_base_scenario(
    cluster: &Cluster,
    cast: &NodeMapping,
    steps: &[FailureStep],
    primaries: &[usize],
) -> Result<Scenario, LocalizedText> {
    let mut run = default_scenario(cluster.system.id(), cast.node_count())?;
    let (first, last) = (primaries[0], primaries[steps.len()]);
    run.leader = cast.simulated_id(first);
    // A client stays with a node as long as the node responds, so a second client connects once the cluster is stable.
    let client =
        |node: usize, start| ClientPlan { target: cast.simulated_id(node), start, ..ClientPlan::default() };
    let settled = Time(
        (steps.len() as u64 * FAILURE_STEP_INTERVAL.0 + CLIENT_RECONNECT_DELAY.0)
            * cluster.timeout_scale_factor(),
    );
    run.clients = vec![client(first, Time(0))];
    run.clients.extend((first != last || has_network_failure(steps)).then(|| client(last, settled)));
    Ok(run)
}

pub(in crate::survive) const fn millis_setting(ms: u64) -> SettingValue {
    SettingValue::Span(Span::ms(ms))
}

/// Returns the ID and value that select the option named `word` for the multiple-choice setting `id`.
pub(in crate::survive) fn choice_setting(
    run: &Scenario,
    id: &'static str,
    word: &str,
) -> (&'static str, SettingValue) {
    let kind = run.spec().settings.iter().find(|setting| setting.id == id).map(|setting| setting.kind);
    let options = if let Some(SettingKind::Choice { options, .. }) = kind { options } else { &[] };
    (id, SettingValue::Choice(options.iter().position(|option| option.id == word).unwrap_or(0) as u8))
}
