//! Simulates Cassandra with the version store protocol. The simulation covers only the token range that the
//! failures affect most.

use super::rule::factors;
use crate::model::{COPIES, Expr, Key, NodeId, SettingValue, Time};
use crate::scenario::{Quorums, Scenario, Words, words};
use crate::sim::ClientPlan;
use crate::survive::model::{Cluster, Step};
use crate::survive::simulation::{Cast, LAG, SETTLE, in_every_group, plain, reason};

/// Builds a version store scenario in which only the replicas that count towards the consistency level have a vote.
/// To show a lost write, the nodes in `holders` become replicas too, and a second client writes through the first
/// of them.
pub(super) fn of(cluster: &Cluster, _: &Cast, steps: &[Step], holders: &[usize]) -> Result<Scenario, Words> {
    let finding = cluster.checked_rule().map_err(reason)?.judge(steps);
    let factors = factors(cluster).map_err(reason)?;
    let level = cluster.options.get("consistency").and_then(|level| level.as_str()).unwrap_or("QUORUM");
    let lost = cluster.lost(steps);
    let is_up = |node: &usize| cluster.nodes[*node].started && !lost.contains(node);
    let place = |node: &usize| cluster.nodes[*node].place();
    let nodes = || 0..cluster.nodes.len();
    // The client connects to a node that stays up, in the data centre that the table row describes.
    let fitness = |node: &usize| {
        let is_served = finding.serving >> place(node) & 1 == 1;
        (is_up(node), finding.from == Some(place(node)), is_served, factors[place(node)] > 0)
    };
    let home = nodes().rev().max_by_key(fitness).unwrap_or(0);
    let is_local = level.starts_with("LOCAL_");
    let is_counted = |centre| !is_local || !holders.is_empty() || centre == place(&home);
    let mut centres = Vec::new();
    for centre in (0..factors.len()).filter(|centre| factors[*centre] > 0 && is_counted(*centre)) {
        let has_tokens = |node: &usize| place(node) == centre && cluster.nodes[*node].started;
        let mut own: Vec<_> = nodes().filter(has_tokens).collect();
        own.sort_by_key(|node| (is_up(node), !holders.contains(node)));
        centres.push((factors[centre] as usize, replicas(cluster, own, factors[centre] as usize)));
    }

    let mut run = plain("version-store", cluster.nodes.len())?;
    run.weights = nodes().map(|node| centres.iter().any(|(_, own)| own.contains(&node)).into()).collect();
    let needed = if level == "LOCAL_QUORUM" { factors[place(&home)] / 2 + 1 } else { finding.tally.need };
    run.thresholds = vec![(needed as u32).max(1); 2];
    let mut copies = centres.iter().map(|(_, own)| own.len()).sum::<usize>().max(1);
    if level == "EACH_QUORUM" {
        let quorum = |(factor, own): &(usize, Vec<usize>)| {
            let own: Vec<Expr> = own.iter().map(|node| Expr::Node(NodeId::at(*node))).collect();
            (own.len() > factor / 2).then(|| Expr::choose(factor / 2 + 1, own))
        };
        let each = centres.iter().map(quorum).collect::<Option<_>>();
        let rule = in_every_group(each.ok_or_else(|| {
            words!(
                "This cluster cannot be simulated, because a data centre has too few nodes for its quorum."
            )
        })?);
        run.quorums =
            Some(Quorums::Rules(run.spec().phases.iter().map(|phase| (phase.id, rule.clone())).collect()));
        // An explicit quorum expression requires a replica on every node.
        (copies, run.weights) = (cluster.nodes.len(), vec![1; cluster.nodes.len()]);
    }
    run.settings.set(COPIES, SettingValue::Number(copies as u32));
    run.settings.set("sloppy", SettingValue::Switch(false));
    run.settings.set("anti_entropy", SettingValue::Switch(false));
    (run.clients[0].target, run.clients[0].local) = (Some(NodeId::at(home)), is_local);
    if let Some(holder) = holders.first() {
        let (start, target) = (Time((SETTLE.0 - LAG.0) * cluster.pace()), Some(NodeId::at(*holder)));
        run.clients.push(ClientPlan { start, target, limit: Some(1), key: Key(1), ..run.clients[0] });
    }
    let (protocol, system) = (run.entry.name, cluster.system.name());
    run.title = words!("{protocol} with {system}'s {level}", protocol, system, level);
    run.text = words!("The simulation shows the worst-affected token range.");
    Ok(run)
}

/// Chooses `factor` replicas from `nodes`, preferring earlier nodes. A rack gets more than one replica only if
/// there are too few racks.
fn replicas(cluster: &Cluster, nodes: Vec<usize>, factor: usize) -> Vec<usize> {
    let mut racks = std::collections::BTreeSet::new();
    let (first, again): (Vec<_>, _) =
        nodes.into_iter().partition(|node| racks.insert(&cluster.nodes[*node].rack));
    first.into_iter().chain(again).take(factor).collect()
}
