//! Explains the fault tolerance of the quorum rules, using only the weights and thresholds.

use super::run::format_nodes;
use crate::explain::{ChangeEffect, RunFact, listed};
use crate::scenario::{LocalizedText, words};
use crate::verdict::QuorumConfiguration;

/// Explains a property of the quorum configuration, such as the number of crashes that it tolerates. `effect` says
/// whether the edit made that property better or worse.
pub(super) fn explain_quorum_fact(
    fact: &RunFact,
    effect: ChangeEffect,
    rules: &QuorumConfiguration,
) -> Option<LocalizedText> {
    if let RunFact::LoneForker(Some(node)) = *fact {
        Some(words!("two quorums may have only {node} in common, and it could cast conflicting votes", node))
    } else if let RunFact::DisjointQuorums(_) = fact {
        let gap = rules.disjoint_quorums()?;
        let [one, other] = gap.quorums.map(|quorum| LocalizedText::each(|lang| listed(quorum, lang)));
        Some(words!(
            "the quorums ({one}) and ({other}) do not overlap, so {harm}",
            one,
            other,
            harm = gap.consequence
        ))
    } else if let RunFact::SmallestQuorum(_) = fact {
        let (mut heaviest, needed) = rules.smallest_weighted_quorum()?;
        let is_larger = effect == ChangeEffect::Worse && heaviest.len() > 1;
        heaviest.truncate(heaviest.len() - usize::from(is_larger));
        let votes: u32 = heaviest.iter().map(|(_, votes)| votes).sum();
        let nodes = format_nodes(heaviest.iter().map(|(node, _)| *node).collect());
        Some(match is_larger {
            true => words!(
                "a quorum needs {needed} votes, and even the heaviest smaller group ({nodes}) has only {votes}",
                needed,
                nodes,
                votes
            ),
            false => words!(
                "{nodes} can form a quorum alone, with {votes} votes ({needed} needed)",
                needed,
                nodes,
                votes
            ),
        })
    } else if let RunFact::ByzantineWeightTolerated(weight) = fact {
        let shared = weight + 1;
        Some(match rules.threshold_and_total() {
            Some((needed, total)) => words!(
                "a quorum needs {needed} of {total} votes, so any two share at least {shared}, and one of those must be honest",
                needed,
                total,
                shared
            ),
            None => words!(
                "any two quorums now share at least {shared} votes, and one of those must be honest",
                shared
            ),
        })
    } else if let RunFact::CrashesTolerated(_) = fact {
        let (lost, left, needed) = rules.smallest_fatal_crash_set().filter(|(lost, ..)| !lost.is_empty())?;
        Some(words!(
            "a quorum needs {needed} votes, but losing {nodes} would leave {left}",
            needed,
            nodes = format_nodes(lost),
            left
        ))
    } else {
        None
    }
}
