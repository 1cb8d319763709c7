//! Completes the scenario that a system provides, and checks it against the table.

use super::figures::{keeps_writing, lost_writes};
use crate::model::SettingValue;
use crate::quorum::{Stake, apart};
use crate::scenario::{Scenario, Words, words};
use crate::sim::Progress;
use crate::survive::model::durability::Durability;
use crate::survive::model::{Answer, Cluster, Step, phrases};
use crate::survive::simulation::{Cast, has_cut, stakes};

/// The number of seeds among which the run with the fewest leaders is chosen.
const SEEDS: u64 = 8;

/// The model of a cluster, without names, sites and faults. It lets the `holders` acknowledge a write alone.
pub(super) fn of(
    cluster: &Cluster,
    cast: &Cast,
    steps: &[Step],
    holders: &[usize],
) -> Result<Scenario, Words> {
    let mut run = (cluster.system.descriptor().model.build)(cluster, cast, steps, holders)?;
    // A run of one token range has its own title and text.
    if cluster.system.has_token_ring() {
        return Ok(run);
    }
    for switch in ["prevote", "checkquorum"].into_iter().filter(|_| run.entry.id == "raft") {
        run.settings.set(switch, SettingValue::Switch(true));
    }
    let (protocol, system) = (run.entry.name, cluster.system.name());
    run.title = match cluster.system.fails_over() {
        true => protocol.into(),
        false => words!("{protocol} with {system}'s votes", protocol, system),
    };
    let text = words!("The run is a model of {system}, with the playground's time-outs.", system);
    run.text = with_differences(text, cluster, cast, &run, &[]);
    Ok(run)
}

/// A run's text, followed by how the run differs from its cluster.
pub(super) fn with_differences(
    text: Words,
    cluster: &Cluster,
    cast: &Cast,
    run: &Scenario,
    steps: &[Step],
) -> Words {
    let caveat = (cluster.system.descriptor().model.caveat)(cluster, run, steps);
    let text = phrases::then(text, caveat.unwrap_or_default());
    let weights = run.weights.iter().map(|weight| Stake::new((*weight).into()));
    if !cluster.system.has_token_ring() && !weights.eq(cast.ordered(stakes(cluster))) {
        words!("{text} The run has other weights, with the same quorums.", text)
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
    let relays = cluster.system.descriptor().model.relays;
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
