//! The models of Redis, MySQL, Patroni and Kafka: their own protocols, with time-outs that fit between two steps.

use crate::model::{NodeId, SettingKind, SettingValue, Span, Time};
use crate::scenario::{Scenario, Words};
use crate::sim::ClientPlan;
use crate::survive::model::{Cluster, Step};
use crate::survive::simulation::{Cast, SETTLE, has_cut, plain};

/// The time after the last loss at which a new client connects.
const RECONNECT: Span = Span::ms(900);

/// The ids of the nodes: the servers come first.
pub(in crate::survive) fn ids(cluster: &Cluster, _: Option<usize>) -> Vec<NodeId> {
    let key = |node: usize| (cluster.nodes[node].arbiter, node);
    let nodes = || 0..cluster.nodes.len();
    nodes().map(|node| NodeId::at(nodes().filter(|other| key(*other) < key(node)).count())).collect()
}

/// The model with its first primary and its clients. `primaries` lists the primary at the start and after each step.
pub(in crate::survive) fn of(
    cluster: &Cluster,
    cast: &Cast,
    steps: &[Step],
    primaries: &[usize],
) -> Result<Scenario, Words> {
    let mut run = plain(cluster.system.id(), cluster.nodes.len())?;
    let (first, last) = (primaries[0], primaries[steps.len()]);
    run.leader = Some(cast.ids[first]);
    // A client stays with a node for as long as that answers, so a second one connects when the cluster has settled.
    let client =
        |node: usize, start| ClientPlan { target: Some(cast.ids[node]), start, ..ClientPlan::default() };
    let settled = Time((steps.len() as u64 * SETTLE.0 + RECONNECT.0) * cluster.pace());
    run.clients = vec![client(first, Time(0))];
    run.clients.extend((first != last || has_cut(steps)).then(|| client(last, settled)));
    Ok(run)
}

pub(in crate::survive) const fn ms(ms: u64) -> SettingValue {
    SettingValue::Span(Span::ms(ms))
}

/// A setting of the run, with the choice that has this name.
pub(in crate::survive) fn choice(
    run: &Scenario,
    id: &'static str,
    word: &str,
) -> (&'static str, SettingValue) {
    let kind = run.spec().settings.iter().find(|setting| setting.id == id).map(|setting| setting.kind);
    let options = if let Some(SettingKind::Choice { options, .. }) = kind { options } else { &[] };
    (id, SettingValue::Choice(options.iter().position(|option| option.id == word).unwrap_or(0) as u8))
}
