//! What a Raft state implies about past elections and about the entries that can no longer be lost.

mod answers;
mod invariants;

pub(super) use answers::answers;
pub(super) use invariants::check;

use super::{COMMIT, ELECT, State};
use crate::model::{NodeId, NodeSet, Term};

/// The term and the index of a log's last entry. A greater pair is more up to date.
pub(super) fn end(log: &[Term]) -> (Term, usize) {
    (log.last().copied().unwrap_or_default(), log.len())
}

/// Returns the term that a node leads, or else the term of its last log entry.
fn latest_led(state: &State<'_>, node: NodeId) -> Term {
    if state.node(node).leads { state.node(node).term } else { end(state.log(node)).0 }
}

/// Returns the distinct terms that are known to have had a leader.
fn led_terms(state: &State<'_>) -> Vec<Term> {
    let led = state.nodes.iter().filter(|node| node.leads).map(|node| &node.term);
    let mut terms = Vec::new();
    for term in state.logs.iter().flatten().chain(led) {
        if !terms.contains(term) {
            terms.push(*term);
        }
    }
    terms
}

fn leaders(state: &State<'_>, term: Term) -> NodeSet {
    state.select(|node| state.node(node).leads && state.node(node).term == term)
}

/// Finds an entry from `term` that `node` lacks. Returns a node that has the entry, and its position.
fn missing_entry(state: &State<'_>, node: NodeId, term: Term) -> Option<(NodeId, usize)> {
    state.scenario.nodes().find_map(|holder| {
        let position = state.log(holder).iter().rposition(|own| *own == term)?;
        (state.log(node).get(position) != Some(&term)).then_some((holder, position))
    })
}

/// Whether a voter's log ends before a term, and is more up to date than the candidate's was when that term began.
fn is_ahead_of(state: &State<'_>, voter: NodeId, candidate: NodeId, term: Term) -> bool {
    let (log, last) = (state.log(candidate), end(state.log(voter)));
    last.0 < term && last > end(&log[..log.partition_point(|own| *own < term)])
}

/// Returns the servers that may have voted for a candidate in a term. This includes all servers in later terms,
/// whose votes are unknown.
fn past_voters(state: &State<'_>, candidate: NodeId, term: Term) -> NodeSet {
    state.select(|voter| {
        let own = state.node(voter);
        // Without a given leader the terms are mostly defaults, and a later leader may have copied the entries.
        let is_ahead = leaders(state, term).contains(candidate) && is_ahead_of(state, voter, candidate, term);
        own.term > term || own.term == term && own.voted_for.is_none_or(|vote| vote == candidate) && !is_ahead
    })
}

/// A server that may have won a term, with its voters.
fn past_winner(state: &State<'_>, term: Term) -> Option<(NodeId, NodeSet)> {
    let mut candidates = leaders(state, term);
    if candidates.is_empty() {
        candidates =
            state.select(|node| state.node(node).term > term || missing_entry(state, node, term).is_none());
    }
    let mut elections = candidates.iter().map(|node| (node, past_voters(state, node, term)));
    elections.find(|(node, voters)| voters.contains(*node) && state.rule.is_quorum(ELECT, *voters))
}

/// Fills in the votes that the leader of each term needed. Otherwise a server in an earlier term could win it again.
pub(super) fn infer_votes(state: &mut State<'_>) {
    // Whoever got a vote was a candidate, and voted for itself.
    for voter in state.nodes.clone() {
        let candidate = voter.voted_for.and_then(|candidate| state.nodes.get_mut(candidate.index()));
        if let Some(candidate) = candidate.filter(|candidate| candidate.term == voter.term) {
            candidate.voted_for = candidate.voted_for.or(voter.voted_for);
        }
    }
    for term in led_terms(state) {
        let is_current = state.nodes.iter().any(|node| node.term == term);
        let matters = state.nodes.iter().any(|node| node.term < term || node.leads);
        if is_current
            && matters
            && let Some((winner, voters)) = past_winner(state, term)
        {
            for voter in voters.and(state.select(|node| state.node(node).term == term)).iter() {
                state.nodes[voter.index()].voted_for = Some(winner);
            }
        }
    }
}

/// Returns the servers that lack an entry, but have an entry from a later term or lead a later term.
fn rivals(state: &State<'_>, position: usize, term: Term) -> NodeSet {
    state.select(|node| latest_led(state, node) > term).minus(state.holders(position, term))
}

/// Returns whether an entry could have been committed in its own term, meaning that a quorum and every later leader
/// have it.
fn is_committable(state: &State<'_>, position: usize, term: Term) -> bool {
    state.rule.is_quorum(COMMIT, state.holders(position, term)) && rivals(state, position, term).is_empty()
}
