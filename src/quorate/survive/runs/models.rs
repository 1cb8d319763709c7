//! Completes the scenario that models a real system, and checks that its simulation agrees with the failure table.

use super::client_impact::{keeps_writing, lost_write_count, run_to_end};
use crate::model::SettingValue;
use crate::quorum::{Stake, find_disjoint_quorums};
use crate::scenario::{LocalizedText, Scenario, words};
use crate::survive::model::{Answer, Cluster, FailureStep, phrases};
use crate::survive::simulation::{NodeMapping, effective_stakes, has_network_failure};

/// The number of seeds among which the run with the fewest leaders is chosen.
const CANDIDATE_SEED_COUNT: u64 = 8;

/// Builds a cluster's scenario without names, sites or faults. It allows the `holders` to acknowledge a write
/// without other nodes.
pub(super) fn build_scenario(
    cluster: &Cluster,
    mapping: &NodeMapping,
    steps: &[FailureStep],
    holders: &[usize],
) -> Result<Scenario, LocalizedText> {
    let mut run =
        (cluster.system.descriptor().simulation_model.build_scenario)(cluster, mapping, steps, holders)?;
    // A run of one token range has its own title and text.
    if cluster.system.has_token_ring() {
        return Ok(run);
    }
    for switch in ["prevote", "checkquorum"].into_iter().filter(|_| run.entry.id == "raft") {
        run.settings.set(switch, SettingValue::Switch(true));
    }
    let (protocol, system) = (run.entry.name, cluster.system.name());
    run.title = match cluster.system.has_external_failover() {
        true => protocol.into(),
        false => words!("{protocol} with {system}'s votes", protocol, system),
    };
    let text = words!("The simulation uses a model of {system} with Quorate's own timeouts.", system);
    run.text = append_caveats(text, cluster, mapping, &run, &[]);
    Ok(run)
}

/// Appends to `text` the ways in which the simulation differs from the real cluster.
pub(super) fn append_caveats(
    text: LocalizedText,
    cluster: &Cluster,
    mapping: &NodeMapping,
    run: &Scenario,
    steps: &[FailureStep],
) -> LocalizedText {
    let caveat = (cluster.system.descriptor().simulation_model.caveat)(cluster, run, steps);
    let matters = || steps.is_empty() || cluster.after(steps).writes == Answer::No;
    let merged = mapping.controller.as_ref().filter(|_| matters()).map(|_| {
        let members = cluster.nodes.iter().filter(|node| node.arbiter).map(|node| &node.name);
        words!(
            "One simulated node represents {members}, and it is down if they lose their quorum.",
            members = phrases::join_names(members)
        )
    });
    let gaps = format_unmodelled_settings(mapping)
        .map(|gaps| words!("The simulation does not fully model {gaps}.", gaps));
    let text = [caveat, merged, gaps].into_iter().flatten().fold(text, phrases::join_sentences);
    let weights = run.weights.iter().take(mapping.nodes.len()).map(|weight| Stake::new((*weight).into()));
    if !cluster.system.has_token_ring() && !weights.eq(mapping.select_simulated(&effective_stakes(cluster))) {
        words!("{text} The simulation uses different weights that produce the same quorums.", text)
    } else {
        text
    }
}

/// Lists the cluster's settings that the simulated protocol lacks or only approximates.
fn format_unmodelled_settings(
    NodeMapping { unmodelled_settings: gaps, .. }: &NodeMapping,
) -> Option<LocalizedText> {
    (!gaps.is_empty()).then(|| phrases::join_names(gaps.iter().map(|gap| format!("`{gap}`"))))
}

/// Finds a seed with which connected nodes do not elect themselves at the same time. This can happen in the
/// simulation if quorums need not overlap, whereas corosync agrees on the membership first.
pub(super) fn seed_without_competing_leaders(run: &Scenario) -> u64 {
    let rule = run.rule();
    if run.entry.id != "raft" || find_disjoint_quorums(&rule, 0, &rule, 0).is_none() {
        return run.seed;
    }
    let troubles = |seed: &u64| {
        let played = run_to_end(&Scenario { seed: *seed, ..run.clone() });
        let leaders = run.nodes().filter(|node| played.inspect_last(*node).is_some_and(|seen| seen.leads));
        (leaders.count(), played.violations().len())
    };
    (run.seed..run.seed + CANDIDATE_SEED_COUNT).min_by_key(troubles).unwrap_or(run.seed)
}

/// Explains why a simulation's outcome differs from its failure table row, if it does. That can happen after a link
/// failure, or if the simulated protocol lacks a setting, so those simulations are run to the end.
pub(super) fn explain_mismatch(
    cluster: &Cluster,
    mapping: &NodeMapping,
    run: &Scenario,
    steps: &[FailureStep],
) -> Option<LocalizedText> {
    let (writes, system) = (cluster.assumed_outcome(steps).writes, cluster.system.name());
    let gaps = format_unmodelled_settings(mapping).filter(|_| !steps.is_empty() || writes == Answer::No);
    if gaps.is_none() && (!has_network_failure(steps) || writes == Answer::Depends) {
        return None;
    }
    let played = run_to_end(run);
    let relays = cluster.system.descriptor().simulation_model.relays_messages;
    let rule = cluster.validate_and_build_rule().ok()?;
    let loses = (0..=steps.len()).any(|count| rule.lost_write_holders(&steps[..count]).is_some());
    let (has_lost, is_writing) = (lost_write_count(&*played) > 0, keeps_writing(&*played));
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
