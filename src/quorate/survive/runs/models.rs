//! The protocol that stands for each system, with the cluster's votes.

use super::figures::{keeps_writing, lost_writes};
use super::{Cast, failover, range};
use crate::catalogue;
use crate::model::{Expr, NodeSet, PRIORITY_USUAL, Rule, SettingValue};
use crate::quorum::{Stake, apart, small_weights};
use crate::scenario::{Quorums, Scenario, Words, each_vote, words};
use crate::sim::Progress;
use crate::survive::durability::Durability;
use crate::survive::finding::Verdict;
use crate::survive::rules::corosync::Settings;
use crate::survive::{Answer, Cluster, Member, Step, System};
use std::collections::BTreeSet;

/// The most nodes whose sets are all tried, to find the votes that corosync's options amount to.
const TRIED_MAX: usize = 10;
/// The number of seeds among which the run with the fewest leaders is chosen.
const SEEDS: u64 = 8;

/// The model of a cluster, without names, sites and faults. It lets the `holders` acknowledge a write alone.
pub(super) fn of(
    cluster: &Cluster,
    cast: &Cast,
    steps: &[Step],
    holders: &[usize],
) -> Result<Scenario, Words> {
    let corosync = (cluster.system == System::Corosync).then(|| Settings::of(cluster).ok()).flatten();
    let dynamic = corosync.filter(|settings| is_dynamic(cluster, settings));
    let stakes = stakes(cluster);
    let arbiters = cluster.nodes.iter().zip(&cast.ids).filter(|(node, _)| node.arbiter).map(|(_, id)| *id);
    let arbiters: NodeSet = arbiters.collect();
    let mut run = match cluster.system {
        System::Cassandra | System::ScyllaDb => return range::of(cluster, steps, holders),
        System::Redis | System::MySql | System::Patroni | System::Kafka => {
            failover::of(cluster, cast, steps)?
        }
        System::ZooKeeper => grouped(cluster, cast)?,
        System::Galera => Scenario { arbiters, ..voting("dynamic-voting", &stakes)? },
        System::Corosync if dynamic.is_some() => {
            let mut run = voting("dynamic-voting", &stakes)?;
            let breaks_ties = dynamic.is_some_and(|settings| settings.tie_breakers.is_some());
            run.settings.set("tie-breaker", SettingValue::Switch(breaks_ties));
            run
        }
        System::Corosync => votequorum(cluster, &stakes)?,
        System::MongoDb => {
            let mut run = Scenario { arbiters, priorities: priorities(cluster), ..voting("raft", &stakes)? };
            // Without arbiters, a leader of the model stays as long as it can commit, and a primary only with a majority.
            let keeps_majority = !has_cut(steps) && cluster.after(steps).writes == Answer::Yes;
            if writes_alone(cluster) && (keeps_majority || !arbiters.is_empty() || !holders.is_empty()) {
                run.thresholds[1] = 1;
            }
            run
        }
        System::Consul if needs_order(cluster, steps) => {
            return Err(words!(
                "No run shows this row: the model has no autopilot that removes dead servers."
            ));
        }
        System::Etcd | System::Consul | System::KRaft => voting("raft", &stakes)?,
        System::CometBft => ruled("tendermint", &more_than((2, 3), &stakes)?)?,
    };
    for switch in ["prevote", "checkquorum"].into_iter().filter(|_| run.entry.id == "raft") {
        run.settings.set(switch, SettingValue::Switch(true));
    }
    let (protocol, system) = (run.entry.name, cluster.system.name());
    run.title = match cluster.system.fails_over() {
        true => protocol.into(),
        false => words!("{protocol} with {system}'s votes", protocol, system),
    };
    let text = words!("The run is a model of {system}, with the playground's time-outs.", system);
    run.text = with_differences(text, cluster, cast, &run);
    Ok(run)
}

/// Whether the answer after any of these steps would differ if the losses had come at once.
fn needs_order(cluster: &Cluster, steps: &[Step]) -> bool {
    (2..=steps.len()).map(|count| &steps[..count]).any(|steps| {
        let at_once = Step::lose(steps.iter().flat_map(|step| step.losses.clone()).collect());
        cluster.after(steps) != cluster.after(&[at_once])
    })
}

/// The votes that count.
fn stakes(cluster: &Cluster) -> Vec<Stake> {
    let counts = |node: &Member| cluster.system.counts(node);
    cluster.nodes.iter().map(|node| Stake::new(if counts(node) { node.weight() } else { 0 })).collect()
}

/// Whether MongoDB's writes need only the primary.
fn writes_alone(cluster: &Cluster) -> bool {
    cluster.options.get("w").is_some_and(|w| *w == 1 || w == "1")
}

pub(super) fn has_cut(steps: &[Step]) -> bool {
    steps.iter().flat_map(|step| &step.losses).any(|loss| loss.is_cut())
}

/// A run's text, followed by what the run counts differently from its cluster.
pub(super) fn with_differences(text: Words, cluster: &Cluster, cast: &Cast, run: &Scenario) -> Words {
    let weights = run.weights.iter().map(|weight| Stake::new((*weight).into()));
    if !cluster.system.has_token_ring() && !weights.eq(cast.ordered(stakes(cluster))) {
        words!("{text} The run has other weights, with the same quorums.", text)
    } else if writes_alone(cluster) && run.thresholds[1] > 1 {
        words!(
            "{text} In the run, writes wait for a majority, so that a primary without one steps down.",
            text
        )
    } else {
        text
    }
}

/// A row's answer, followed by a warning if its nodes stay together only because Galera relays around a cut link.
pub(super) fn with_relays(text: Words, cluster: &Cluster, steps: &[Step]) -> Words {
    let stays_whole =
        || cluster.checked_rule().is_ok_and(|rule| rule.judge(steps).verdict == Verdict::Writes);
    if cluster.system == System::Galera && has_cut(steps) && stays_whole() {
        words!("{text} The model relays nothing, so the run may drop a node that Galera keeps.", text)
    } else {
        text
    }
}

/// A seed with which nodes that reach each other do not elect themselves at the same moment. They can in the model if
/// two quorums need not meet, whereas corosync agrees on the members first.
pub(super) fn seed_without_rivals(run: &Scenario) -> u64 {
    let rule = run.rule();
    if run.entry.id != "raft" || apart(&rule, 0, &rule, 0).is_none() {
        return run.seed;
    }
    let troubles = |seed: &u64| {
        let mut played = Scenario { seed: *seed, ..run.clone() }.run();
        while played.advance(u32::MAX) == Progress::Running {}
        let leaders = run.nodes().filter(|node| played.inspect_last(*node).is_some_and(|seen| seen.leads));
        (leaders.count(), played.violations().len())
    };
    (run.seed..run.seed + SEEDS).min_by_key(troubles).unwrap_or(run.seed)
}

/// Why a run ends otherwise than its row says; `None` if it does not. Over a cut link, more than the quorum rule decides,
/// so the run is played.
pub(super) fn contradiction(cluster: &Cluster, run: &Scenario, steps: &[Step]) -> Option<Words> {
    let (writes, system) = (cluster.after(steps).writes, cluster.system.name());
    if !has_cut(steps) || writes == Answer::Depends {
        return None;
    }
    let mut played = run.run();
    while played.advance(u32::MAX) == Progress::Running {}
    let relays = [System::Galera, System::MongoDb, System::CometBft].contains(&cluster.system);
    let rule = cluster.checked_rule().ok().filter(|_| steps.len() == 1);
    let can_lose =
        rule.is_some_and(|rule| Durability::after(cluster, rule.as_ref(), steps).loses == Answer::Yes);
    match (writes == Answer::Yes, keeps_writing(&*played)) {
        (true, true) | (false, false) if can_lose && lost_writes(&*played) == 0 => Some(words!(
            "No run shows this row: its loss depends on timing, and the model's run loses no write."
        )),
        (true, true) | (false, false) => None,
        (true, false) if relays => Some(words!(
            "No run shows this row: {system} relays what a cut link does not carry, and the model cannot.",
            system
        )),
        (true, false) => Some(words!(
            "No run shows this row: with this link cut, the model finds no quorum, unlike {system}.",
            system
        )),
        (false, true) => Some(words!(
            "No run shows this row: with this link cut, the model still finds a quorum, unlike {system}.",
            system
        )),
    }
}

/// Whether corosync counts as dynamic voting does, whose tie-breaker is the first node.
fn is_dynamic(cluster: &Cluster, settings: &Settings) -> bool {
    let count = cluster.nodes.len();
    let is_plain =
        settings.device.is_none() && !settings.two_node && settings.expected_votes == count as u128;
    let is_in_order = settings.tie_breakers.as_ref().is_none_or(|nodes| nodes.iter().copied().eq(0..count));
    settings.last_man_standing && is_plain && is_in_order && cluster.nodes.iter().all(|node| node.started)
}

/// Whether a run with fixed votes counts the nodes that are left as corosync does, which remembers who was there.
pub(super) fn can_show(cluster: &Cluster, run: &Scenario, steps: &[Step]) -> bool {
    if cluster.system != System::Corosync || run.thresholds.is_empty() {
        return true;
    }
    let crashes = |step: &Step| Step::of_nodes(&cluster.lost(std::slice::from_ref(step)));
    let (lost, writes) =
        (cluster.lost(steps), cluster.after(&steps.iter().map(crashes).collect::<Vec<_>>()).writes);
    let up: NodeSet =
        run.nodes().filter(|id| cluster.nodes[id.index()].started && !lost.contains(&id.index())).collect();
    let can_elect = run.rule().is_quorum(0, up) && up.iter().any(|node| run.can_lead(node));
    can_elect == (writes == Answer::Yes)
}

pub(super) fn plain(protocol: &str, nodes: usize) -> Result<Scenario, Words> {
    let entry = catalogue::find(protocol).filter(|entry| entry.details().is_some());
    Ok(Scenario::plain(entry.ok_or_else(|| words!("The protocols are not loaded."))?, nodes))
}

/// Small weights with the same majorities.
fn majority(stakes: &[Stake]) -> Result<Rule, Words> {
    more_than((1, 2), stakes)
}

/// Small weights with the same quorums as "more than this share of the stakes".
fn more_than((parts, whole): (u128, u128), stakes: &[Stake]) -> Result<Rule, Words> {
    let needed = Stake::new(stakes.iter().copied().sum::<Stake>().get() * parts / whole + 1);
    small_weights(stakes, &[needed]).ok_or_else(no_weights)
}

fn no_weights() -> Words {
    words!("These rows open no runs: no weights of up to 255 were found that have the same quorums.")
}

/// A protocol in which every phase needs what a rule does.
fn ruled(protocol: &str, rule: &Rule) -> Result<Scenario, Words> {
    let run = plain(protocol, rule.nodes())?;
    let thresholds = vec![rule.threshold(0).0; run.thresholds.len()];
    Ok(Scenario { weights: rule.weights().to_vec(), thresholds, ..run })
}

fn voting(protocol: &str, stakes: &[Stake]) -> Result<Scenario, Words> {
    ruled(protocol, &majority(stakes)?)
}

/// Zab, with a majority in a majority of the groups.
fn grouped(cluster: &Cluster, cast: &Cast) -> Result<Scenario, Words> {
    let of_group = |group| {
        let stake = |node: &Member| Stake::new(if node.group == group { node.weight() } else { 0 });
        cast.ordered(cluster.nodes.iter().map(stake).collect())
    };
    let groups: BTreeSet<_> =
        cluster.nodes.iter().filter(|node| node.weight() > 0).map(|node| node.group).collect();
    let rules = groups.into_iter().map(|group| majority(&of_group(group))).collect::<Result<Vec<_>, _>>()?;
    if let [only] = rules.as_slice() {
        return ruled("zab", only);
    }
    let mut run = plain("zab", cluster.nodes.len())?;
    run.weights =
        run.nodes().map(|node| rules.iter().map(|rule| rule.weights()[node.index()]).sum()).collect();
    run.thresholds = run.spec().usual(&run.weights);
    let rule = Expr::majority(rules.iter().map(as_expr).collect());
    run.quorums =
        Some(Quorums::Rules(run.spec().phases.iter().map(|phase| (phase.id, rule.clone())).collect()));
    Ok(run)
}

/// Votes as an expression, in which a node stands once for each of its votes.
fn as_expr(rule: &Rule) -> Expr {
    Expr::choose(rule.threshold(0).0 as usize, each_vote(rule, NodeSet::full(rule.nodes())))
}

/// Raft with the votes that corosync's options amount to: another threshold, or half a vote more for a tie-breaker. The
/// quorum device counts in every phase, so it is no arbiter here, but a voter that never leads.
fn votequorum(cluster: &Cluster, stakes: &[Stake]) -> Result<Scenario, Words> {
    let count = stakes.len();
    let mut run = if cluster.options.is_empty() && cluster.nodes.iter().all(|node| !node.arbiter) {
        voting("raft", stakes)?
    } else if count > TRIED_MAX {
        return Err(words!(
            "These rows open no runs: with corosync's options, a run has at most {TRIED_MAX} nodes.",
            TRIED_MAX
        ));
    } else {
        let mut started = cluster.clone();
        started.nodes.iter_mut().for_each(|node| node.started = true);
        let rule = started.checked_rule().map_err(|_| no_weights())?;
        let members = |set: usize| (0..count).filter(move |node| set >> node & 1 == 1);
        // The device alone is no partition.
        let sets = (0..1 << count).filter(|set| members(*set).any(|node| !cluster.nodes[node].arbiter));
        let is_quorate = |set: usize| {
            let lost = Step::of_nodes(&members(!set).collect::<Vec<_>>());
            rule.judge(&[lost]).verdict.outcome(cluster.system).writes == Answer::Yes
        };
        let (quorate, others): (Vec<usize>, Vec<usize>) = sets.partition(|set| is_quorate(*set));
        let separated = |stakes: Vec<Stake>| {
            let sum = |set: &usize| members(*set).map(|node| stakes[node]).sum::<Stake>();
            let needed = quorate.iter().map(sum).min().unwrap_or(sum(&usize::MAX) + Stake::new(1));
            others.iter().all(|set| sum(set) < needed).then(|| small_weights(&stakes, &[needed]))?
        };
        let favouring = |favoured: usize| {
            let stake = |(node, own): (usize, &Stake)| *own + *own + Stake::new((node == favoured).into());
            stakes.iter().enumerate().map(stake).collect()
        };
        let found = std::iter::once(stakes.to_vec()).chain((0..count).map(favouring)).find_map(separated);
        ruled("raft", &found.ok_or_else(no_weights)?)?
    };
    run.priorities = cluster.nodes.iter().map(|node| if node.arbiter { 0 } else { PRIORITY_USUAL }).collect();
    Ok(run)
}

/// The priorities, or their ranks if they are not whole.
pub(super) fn priorities(cluster: &Cluster) -> Vec<u16> {
    let all = || cluster.nodes.iter().map(|node| if node.arbiter { 1.0 } else { node.priority });
    if all().all(|priority| priority.fract() == 0.0) {
        return all().map(|priority| priority as u16).collect();
    }
    let rank =
        |own: f64| all().filter(|other| *other > 0.0 && *other < own).count() as u16 + u16::from(own > 0.0);
    all().map(rank).collect()
}
