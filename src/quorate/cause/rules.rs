//! Says what the quorum rules allow, using only the weights and thresholds.

use crate::explain::{ChangeEffect, RunFact, configuration_facts};
use crate::model::NodeSet;
use crate::scenario::{LocalizedText, words};
use crate::verdict::RunSummary;
use crate::wording::{listed_with_and, votes};

/// Returns the reason for a fact about a run's quorum rules. `effect` says whether an edit made that fact better or worse.
pub(super) fn quorum_reason(fact: &RunFact, effect: ChangeEffect, run: &RunSummary) -> Option<LocalizedText> {
    let rules = run.configurations().find(|rules| configuration_facts(rules).contains(fact))?;
    let listed = |nodes: NodeSet| LocalizedText::each(|lang| listed_with_and(nodes, lang));
    if let RunFact::LoneForker(Some(node)) = *fact {
        Some(words!("two quorums may have only {node} in common, and it could cast conflicting votes", node))
    } else if let RunFact::DisjointQuorums(Some(_)) = fact {
        let gap = rules.disjoint_quorums()?;
        let describe = if gap.is_across_change { votes::disjoint_across_change } else { votes::disjoint };
        let cause = LocalizedText::each(|lang| describe(gap.quorums, lang));
        Some(words!("{cause}, so {effect}", cause, effect = gap.consequence))
    } else if let RunFact::SmallestQuorum(_) = fact {
        let (mut heaviest, needed) = rules.smallest_weighted_quorum()?;
        // A larger quorum is explained by the group that is no longer enough.
        heaviest.truncate(heaviest.len() - usize::from(effect == ChangeEffect::Worse && heaviest.len() > 1));
        let nodes = listed(heaviest.iter().map(|(node, _)| *node).collect());
        let votes: u32 = heaviest.iter().map(|(_, votes)| votes).sum();
        Some(match votes < needed {
            true => words!(
                "a quorum needs {needed} votes, and even the heaviest smaller group ({nodes}) has only {votes}",
                needed,
                nodes,
                votes
            ),
            false => words!(
                "{nodes} can form a quorum alone, with {votes} votes ({needed} needed)",
                nodes,
                votes,
                needed
            ),
        })
    } else if let RunFact::ByzantineWeightTolerated(weight) = fact {
        Some(words!(
            "any two quorums now share at least {shared} votes, and one of those must be honest",
            shared = weight + 1
        ))
    } else if let RunFact::CrashesTolerated(_) = fact {
        let (nodes, left, needed) =
            rules.smallest_fatal_crash_set().filter(|(nodes, ..)| !nodes.is_empty())?;
        Some(words!(
            "a quorum needs {needed} votes, but losing {nodes} would leave {left}",
            needed,
            nodes = listed(nodes),
            left
        ))
    } else {
        None
    }
}
