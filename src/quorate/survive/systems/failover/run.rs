//! Shared code for simulating Redis, MySQL, Patroni and Kafka. Each uses its own protocol, with timeouts short
//! enough to expire between two failure steps.

use super::Failover;
use crate::model::{NodeId, PRIORITY_USUAL, SettingKind, SettingValue, Span, Time};
use crate::scenario::{Scenario, Words};
use crate::sim::ClientPlan;
use crate::survive::model::damage::Damage;
use crate::survive::model::{Cluster, Step};
use crate::survive::simulation::{Cast, MergedController, SETTLE, has_cut, plain};

/// The delay after the last failure before a new client connects.
const RECONNECT: Span = Span::ms(900);

/// Lists the servers first and the arbiters last, as the protocols expect.
pub(in crate::survive) fn servers_first(cluster: &Cluster, _: &[Step], _: Option<usize>) -> Cast {
    let (arbiters, servers): (Vec<_>, Vec<_>) =
        (0..cluster.nodes.len()).partition(|node| cluster.nodes[*node].arbiter);
    Cast::of([servers, arbiters].concat())
}

/// Replaces the members of a configuration store or controller quorum with one simulated node. If several members
/// could lead the quorum, the first is assumed to.
pub(in crate::survive) fn merge_arbiters(
    cast: &mut Cast,
    cluster: &Cluster,
    steps: &[Step],
    rule: &Failover,
    forwards: bool,
) {
    if cast.arbiters(cluster).len() < 2 {
        return;
    }
    cast.nodes.retain(|node| !cluster.nodes[*node].arbiter);
    let cut_off = (0..=steps.len()).map_while(|count| {
        let net = rule.net(&Damage::of(&steps[..count]));
        let unregistered = net.up.minus(net.registrations(forwards)[0]);
        let has_quorum = net.arbiters.iter().any(|arbiter| net.votes(arbiter).is_met());
        has_quorum.then(|| cast.such(&|node| unregistered.contains(NodeId::at(node))))
    });
    cast.controller = Some(MergedController { cut_off: cut_off.collect() });
}

/// Copies the nodes' priorities to the scenario. The initial primary gets a priority of at least 1, so that it can
/// lead.
pub(in crate::survive) fn set_priorities(run: &mut Scenario, cast: &Cast, priorities: &[u16]) {
    run.priorities = cast.ordered(priorities);
    run.priorities.resize(cast.size(), PRIORITY_USUAL);
    if let Some(leader) = run.leader {
        run.priorities[leader.index()] = run.priorities[leader.index()].max(1);
    }
}

/// Builds a scenario with its initial primary and clients. `primaries` lists the primary at the start and after
/// each failure step.
pub(in crate::survive) fn of(
    cluster: &Cluster,
    cast: &Cast,
    steps: &[Step],
    primaries: &[usize],
) -> Result<Scenario, Words> {
    let mut run = plain(cluster.system.id(), cast.size())?;
    let (first, last) = (primaries[0], primaries[steps.len()]);
    run.leader = cast.id(first);
    // A client stays with a node as long as the node responds, so a second client connects once the cluster is stable.
    let client = |node: usize, start| ClientPlan { target: cast.id(node), start, ..ClientPlan::default() };
    let settled = Time((steps.len() as u64 * SETTLE.0 + RECONNECT.0) * cluster.pace());
    run.clients = vec![client(first, Time(0))];
    run.clients.extend((first != last || has_cut(steps)).then(|| client(last, settled)));
    Ok(run)
}

pub(in crate::survive) const fn ms(ms: u64) -> SettingValue {
    SettingValue::Span(Span::ms(ms))
}

/// Returns the ID and value that select the option named `word` for the multiple-choice setting `id`.
pub(in crate::survive) fn choice(
    run: &Scenario,
    id: &'static str,
    word: &str,
) -> (&'static str, SettingValue) {
    let kind = run.spec().settings.iter().find(|setting| setting.id == id).map(|setting| setting.kind);
    let options = if let Some(SettingKind::Choice { options, .. }) = kind { options } else { &[] };
    (id, SettingValue::Choice(options.iter().position(|option| option.id == word).unwrap_or(0) as u8))
}
