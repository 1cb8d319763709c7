//! Completes the scenario that models a real system, and checks that its simulation agrees with the failure table.

use super::figures::{finished, keeps_writing, lost_writes};
use crate::model::SettingValue;
use crate::quorum::{Stake, apart};
use crate::scenario::{Scenario, Words, words};
use crate::survive::model::{Answer, Cluster, Step, phrases};
use crate::survive::simulation::{Cast, has_cut, stakes};

/// The number of seeds among which the run with the fewest leaders is chosen.
const SEEDS: u64 = 8;

/// Builds a cluster's scenario without names, sites or faults. It allows the `holders` to acknowledge a write
/// without other nodes.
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
    let text = words!("The simulation uses a model of {system} with Quorate's own timeouts.", system);
    run.text = with_differences(text, cluster, cast, &run, &[]);
    Ok(run)
}

/// Appends to `text` the ways in which the simulation differs from the real cluster.
pub(super) fn with_differences(
    text: Words,
    cluster: &Cluster,
    cast: &Cast,
    run: &Scenario,
    steps: &[Step],
) -> Words {
    let caveat = (cluster.system.descriptor().model.caveat)(cluster, run, steps);
    let matters = || steps.is_empty() || cluster.after(steps).writes == Answer::No;
    let merged = cast.controller.as_ref().filter(|_| matters()).map(|_| {
        let members = cluster.nodes.iter().filter(|node| node.arbiter).map(|node| phrases::name(&node.name));
        words!(
            "One simulated node represents {members}, and it is down if they lose their quorum.",
            members = phrases::all_of(members.collect())
        )
    });
    let gaps = gaps(cast).map(|gaps| words!("The simulation does not fully model {gaps}.", gaps));
    let text = [caveat, merged, gaps].into_iter().flatten().fold(text, phrases::then);
    let weights = run.weights.iter().take(cast.nodes.len()).map(|weight| Stake::new((*weight).into()));
    if !cluster.system.has_token_ring() && !weights.eq(cast.ordered(&stakes(cluster))) {
        words!("{text} The simulation uses different weights that produce the same quorums.", text)
    } else {
        text
    }
}

/// Lists the cluster's settings that the simulated protocol lacks or only approximates.
fn gaps(Cast { gaps, .. }: &Cast) -> Option<Words> {
    (!gaps.is_empty())
        .then(|| phrases::all_of(gaps.iter().map(|gap| phrases::name(&format!("`{gap}`"))).collect()))
}

/// Finds a seed with which connected nodes do not elect themselves at the same time. This can happen in the
/// simulation if quorums need not overlap, whereas corosync agrees on the membership first.
pub(super) fn seed_without_rivals(run: &Scenario) -> u64 {
    let rule = run.rule();
    if run.entry.id != "raft" || apart(&rule, 0, &rule, 0).is_none() {
        return run.seed;
    }
    let troubles = |seed: &u64| {
        let played = finished(&Scenario { seed: *seed, ..run.clone() });
        let leaders = run.nodes().filter(|node| played.inspect_last(*node).is_some_and(|seen| seen.leads));
        (leaders.count(), played.violations().len())
    };
    (run.seed..run.seed + SEEDS).min_by_key(troubles).unwrap_or(run.seed)
}

/// Explains why a simulation's outcome differs from its failure table row, if it does. That can happen after a link
/// failure, or if the simulated protocol lacks a setting, so those simulations are run to the end.
pub(super) fn contradiction(cluster: &Cluster, cast: &Cast, run: &Scenario, steps: &[Step]) -> Option<Words> {
    let (writes, system) = (cluster.assumed_outcome(steps).writes, cluster.system.name());
    let gaps = gaps(cast).filter(|_| !steps.is_empty() || writes == Answer::No);
    if gaps.is_none() && (!has_cut(steps) || writes == Answer::Depends) {
        return None;
    }
    let played = finished(run);
    let relays = cluster.system.descriptor().model.relays;
    let rule = cluster.checked_rule().ok()?;
    let loses = (0..=steps.len()).any(|count| rule.sole_holders(&steps[..count]).is_some());
    let (has_lost, is_writing) = (lost_writes(&*played) > 0, keeps_writing(&*played));
    let misses_loss = steps.len() == 1 && loses && !has_lost;
    let differs = writes == if is_writing { Answer::No } else { Answer::Yes };
    let why = match gaps {
        Some(gaps) if differs || misses_loss || has_lost && !loses => {
            words!("the simulator does not fully model {gaps}", gaps)
        }
        None if differs && relays && !is_writing => {
            words!("{system} relays messages around a failed link and the model does not", system)
        }
        None if differs => words!("the model handles this link failure differently from {system}", system),
        None if misses_loss => words!("the data loss depends on timing and does not occur in this run"),
        _ => return None,
    };
    Some(words!("No simulation shows this row, because {why}.", why))
}
