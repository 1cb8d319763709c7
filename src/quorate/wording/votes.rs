//! The wording of votes: how many a node has, how many it needs, and how many remain after a fault.

use super::{join_clauses, listed, ms};
use crate::model::{Lang, NodeId, NodeSet, Span, said};

/// Says that a node has too few votes for the round with this title.
pub(crate) fn shortfall(node: NodeId, votes: u32, needed: u32, title: &str, lang: Lang) -> String {
    said!(
        lang,
        "{node} has {votes} of the {needed} votes that it needs for “{title}”",
        node,
        votes,
        needed,
        title
    )
}

/// Says that a node has ended the round with this title after `waited`, with too few votes.
pub(crate) fn given_up(
    node: NodeId,
    votes: u32,
    needed: u32,
    title: &str,
    waited: Span,
    lang: Lang,
) -> String {
    said!(
        lang,
        "{node} ended “{title}” after {ms} ms, with {votes} of the {needed} votes that it needed",
        node,
        title,
        ms = ms(waited),
        votes,
        needed
    )
}

/// Says that a vote is split, with the votes of each candidate.
pub(crate) fn split(shares: &[(NodeId, u32)], needed: u32, lang: Lang) -> String {
    let shares =
        Vec::from_iter(shares.iter().map(|(node, votes)| said!(lang, "{node} gets {votes}", node, votes)));
    said!(lang, "of the {needed} votes needed, {shares}", needed, shares = join_clauses(&shares, lang))
}

/// Says that two quorums have no node in common.
pub(crate) fn disjoint([one, other]: [NodeSet; 2], lang: Lang) -> String {
    said!(
        lang,
        "the quorums ({one}) and ({other}) do not overlap",
        one = listed(one, lang),
        other = listed(other, lang)
    )
}

/// Says that a quorum from before a change and one from after it have no node in common.
pub(crate) fn disjoint_across_change([one, other]: [NodeSet; 2], lang: Lang) -> String {
    said!(
        lang,
        "the old quorum ({one}) and the new quorum ({other}) do not overlap",
        one = listed(one, lang),
        other = listed(other, lang)
    )
}

/// Says how many votes a fault leaves.
pub(crate) fn margin(votes: u32, needed: u32, total: u32, lang: Lang) -> String {
    said!(lang, "{votes} of {total} votes remain, and a write needs {needed}", votes, total, needed)
}

/// Says how long a node waits for the voter that completes its quorum. `count` holds the needed and the total votes,
/// if a threshold defines the quorum.
pub(crate) fn wait(node: NodeId, voter: NodeId, ms: u64, count: Option<(u32, u32)>, lang: Lang) -> String {
    match count {
        Some((needed, total)) => said!(
            lang,
            "{node} needs {needed} of {total} votes, and waits {ms} ms for {voter}",
            node,
            needed,
            total,
            ms,
            voter
        ),
        None => said!(lang, "{node} waits {ms} ms for {voter} to complete a quorum", node, ms, voter),
    }
}
