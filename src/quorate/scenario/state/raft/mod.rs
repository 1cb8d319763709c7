//! What a Raft state implies about past elections and about the entries that can no longer be lost.

mod analysis;
mod invariants;

pub(super) use analysis::analyse;
pub(super) use invariants::check;

use super::{COMMIT_PHASE, ELECTION_PHASE, StartingState};
use crate::model::{NodeId, NodeSet, Term};

/// The term and the index of a log's last entry. A greater pair is more up to date.
pub(super) fn last_term_and_index(log: &[Term]) -> (Term, usize) {
    (log.last().copied().unwrap_or_default(), log.len())
}

/// Returns the term that a node leads, or else the term of its last log entry.
fn latest_term_with_leader(state: &StartingState<'_>, node: NodeId) -> Term {
    if state.node(node).is_leader { state.node(node).term } else { last_term_and_index(state.log(node)).0 }
}

/// Returns the distinct terms that are known to have had a leader.
fn terms_with_leader(state: &StartingState<'_>) -> Vec<Term> {
    let led = state.nodes.iter().filter(|node| node.is_leader).map(|node| &node.term);
    let mut terms = Vec::new();
    for term in state.logs.iter().flatten().chain(led) {
        if !terms.contains(term) {
            terms.push(*term);
        }
    }
    terms
}

fn leaders(state: &StartingState<'_>, term: Term) -> NodeSet {
    state.nodes_where(|node| state.node(node).is_leader && state.node(node).term == term)
}

/// Finds an entry from `term` that `node` lacks. Returns a node that has the entry, and its position.
fn missing_entry(state: &StartingState<'_>, node: NodeId, term: Term) -> Option<(NodeId, usize)> {
    state.scenario.nodes().find_map(|holder| {
        let position = state.log(holder).iter().rposition(|own| *own == term)?;
        (state.log(node).get(position) != Some(&term)).then_some((holder, position))
    })
}

/// Whether a voter's log ends before a term, and is more up to date than the candidate's was when that term began.
fn is_voter_log_ahead(state: &StartingState<'_>, voter: NodeId, candidate: NodeId, term: Term) -> bool {
    let (log, last) = (state.log(candidate), last_term_and_index(state.log(voter)));
    last.0 < term && last > last_term_and_index(&log[..log.partition_point(|own| *own < term)])
}

/// Returns the servers that may have voted for a candidate in a term. This includes all servers in later terms,
/// whose votes are unknown.
fn possible_voters(state: &StartingState<'_>, candidate: NodeId, term: Term) -> NodeSet {
    state.nodes_where(|voter| {
        let own = state.node(voter);
        // Without a given leader the terms are mostly defaults, and a later leader may have copied the entries.
        let is_ahead =
            leaders(state, term).contains(candidate) && is_voter_log_ahead(state, voter, candidate, term);
        own.term > term || own.term == term && own.voted_for.is_none_or(|vote| vote == candidate) && !is_ahead
    })
}

/// A server that may have won a term, with its voters.
fn possible_winner(state: &StartingState<'_>, term: Term) -> Option<(NodeId, NodeSet)> {
    let mut candidates = leaders(state, term);
    if candidates.is_empty() {
        candidates = state
            .nodes_where(|node| state.node(node).term > term || missing_entry(state, node, term).is_none());
    }
    let mut elections = candidates.iter().map(|node| (node, possible_voters(state, node, term)));
    elections.find(|(node, voters)| voters.contains(*node) && state.rule.is_quorum(ELECTION_PHASE, *voters))
}

/// Fills in the votes that the leader of each term needed. Otherwise a server in an earlier term could win it again.
pub(super) fn infer_votes(state: &mut StartingState<'_>) {
    // Whoever got a vote was a candidate, and voted for itself.
    for voter in state.nodes.clone() {
        let candidate = voter.voted_for.and_then(|candidate| state.nodes.get_mut(candidate.index()));
        if let Some(candidate) = candidate.filter(|candidate| candidate.term == voter.term) {
            candidate.voted_for = candidate.voted_for.or(voter.voted_for);
        }
    }
    for term in terms_with_leader(state) {
        let is_current = state.nodes.iter().any(|node| node.term == term);
        let matters = state.nodes.iter().any(|node| node.term < term || node.is_leader);
        if is_current
            && matters
            && let Some((winner, voters)) = possible_winner(state, term)
        {
            for voter in voters.and(state.nodes_where(|node| state.node(node).term == term)).iter() {
                state.nodes[voter.index()].voted_for = Some(winner);
            }
        }
    }
}

/// Returns the servers that lack an entry, but have an entry from a later term or lead a later term.
fn newer_nodes_without_entry(state: &StartingState<'_>, position: usize, term: Term) -> NodeSet {
    state
        .nodes_where(|node| latest_term_with_leader(state, node) > term)
        .minus(state.nodes_with_entry(position, term))
}

/// Returns whether an entry could have been committed in its own term, meaning that a quorum and every later leader
/// have it.
fn is_committable(state: &StartingState<'_>, position: usize, term: Term) -> bool {
    state.rule.is_quorum(COMMIT_PHASE, state.nodes_with_entry(position, term))
        && newer_nodes_without_entry(state, position, term).is_empty()
}
