//! The invariants of Raft's terms, votes, leaders and commit indices. These checks assume that the logs are valid.

use super::super::{
    COMMIT_PHASE, ELECTION_PHASE, InvariantResult, StartingState, StartingStateCell, cell_of_each_node,
    format_node_list, violation,
};
use super::{
    is_committable, is_voter_log_ahead, last_term_and_index, latest_term_with_leader, leaders, missing_entry,
    newer_nodes_without_entry, possible_voters, possible_winner, terms_with_leader,
};
use crate::model::{NodeId, Term, Text};
use crate::scenario::words;

const LEADER_QUORUM_INVARIANT: Text = text!("A leader needs the votes of a quorum.");

pub(in super::super) fn check(state: &StartingState<'_>) -> InvariantResult {
    let nodes = || state.scenario.nodes();
    nodes().try_for_each(|node| check_term(state, node))?;
    nodes().filter(|node| state.node(*node).is_leader).try_for_each(|node| check_leader(state, node))?;
    nodes().try_for_each(|node| check_vote(state, node))?;
    terms_with_leader(state).into_iter().try_for_each(|term| check_election(state, term))?;
    nodes().try_for_each(|node| check_commit(state, node))
}

fn check_term(state: &StartingState<'_>, node: NodeId) -> InvariantResult {
    let (own, (last, length)) = (state.node(node), last_term_and_index(state.log(node)));
    if last > own.term {
        return Err(violation(
            text!("A server has no entry from a term after its own."),
            words!(
                "{node} is in term {term}, but has an entry from term {last}.",
                node,
                term = own.term,
                last
            ),
            vec![(node, StartingStateCell::Term), (node, StartingStateCell::Entry(length - 1))],
        ));
    }
    if own.term == Term(0) && (own.is_leader || state.scenario.state_of(node).voted_for.is_some()) {
        return Err(violation(
            text!("The first election is for term 1."),
            words!("{node} is still in term 0, so it can neither lead nor have voted.", node),
            vec![
                (node, StartingStateCell::Term),
                (node, if own.is_leader { StartingStateCell::Leader } else { StartingStateCell::Vote }),
            ],
        ));
    }
    Ok(())
}

fn check_leader(state: &StartingState<'_>, node: NodeId) -> InvariantResult {
    let term = state.node(node).term;
    let all = leaders(state, term);
    if all.len() > 1 {
        return Err(violation(
            text!("Election Safety: a term has at most one leader."),
            words!("{nodes} lead term {term}.", nodes = format_node_list(all), term),
            cell_of_each_node(all, StartingStateCell::Leader),
        ));
    }
    if !state.scenario.can_lead(node) {
        return Err(violation(
            text!("Learners, arbiters and servers with priority 0 never lead."),
            words!("{node} leads term {term}, but could not have been a candidate.", node, term),
            vec![(node, StartingStateCell::Leader)],
        ));
    }
    let Some((holder, position)) = missing_entry(state, node, term) else { return Ok(()) };
    Err(violation(
        text!("Leader Append-Only: a leader keeps every entry that it has created."),
        words!(
            "{holder} has entry {index} from term {term}, but {node}, the leader of that term, does not.",
            holder,
            index = position + 1,
            term,
            node
        ),
        vec![
            (holder, StartingStateCell::Entry(position)),
            (node, StartingStateCell::Entry(position)),
            (node, StartingStateCell::Leader),
        ],
    ))
}

fn check_vote(state: &StartingState<'_>, node: NodeId) -> InvariantResult {
    let Some(candidate) = state.scenario.state_of(node).voted_for else { return Ok(()) };
    let term = state.node(node).term;
    let Some(other) = state.nodes.get(candidate.index()) else { return Ok(()) };
    let (detail, cell) = if state.node(node).is_leader && candidate != node {
        (
            words!("{node} leads term {term}, but voted for {candidate}.", node, term, candidate),
            (node, StartingStateCell::Leader),
        )
    } else if other.term < term {
        let detail = words!(
            "{node} voted for {candidate} in term {term}, which {candidate} has not reached.",
            node,
            candidate,
            term
        );
        (detail, (candidate, StartingStateCell::Term))
    } else if other.term == term && other.voted_for != Some(candidate) {
        let detail = words!(
            "{node} voted for {candidate} in term {term}, but {candidate} voted for another server.",
            node,
            candidate,
            term
        );
        (detail, (candidate, StartingStateCell::Vote))
    } else {
        return check_election_restriction(state, node, candidate, term);
    };
    Err(violation(
        text!("A candidate enters its term and votes for itself."),
        detail,
        vec![(node, StartingStateCell::Vote), cell],
    ))
}

fn check_election_restriction(
    state: &StartingState<'_>,
    node: NodeId,
    candidate: NodeId,
    term: Term,
) -> InvariantResult {
    // Another leader may have changed either log since the vote.
    let may_have_led = |other| {
        other != candidate && state.rule.is_quorum(ELECTION_PHASE, possible_voters(state, other, term))
    };
    let may_have_changed = state.node(candidate).term > term || state.scenario.nodes().any(may_have_led);
    if may_have_changed || !is_voter_log_ahead(state, node, candidate, term) {
        return Ok(());
    }
    Err(violation(
        text!("A server votes only for a candidate whose log is at least as up to date."),
        words!(
            "{node} voted for {candidate} in term {term}, although its own log is more up to date.",
            node,
            candidate,
            term
        ),
        vec![(node, StartingStateCell::Vote), (node, StartingStateCell::Entry(state.log(node).len() - 1))],
    ))
}

fn check_election(state: &StartingState<'_>, term: Term) -> InvariantResult {
    if possible_winner(state, term).is_some() {
        return Ok(());
    }
    let objection = |node: NodeId| match state.node(node) {
        own if own.term < term => Some((node, StartingStateCell::Term)),
        own => (own.term == term && own.voted_for.is_some()).then_some((node, StartingStateCell::Vote)),
    };
    let Some(leader) = leaders(state, term).iter().next() else {
        return Err(violation(
            LEADER_QUORUM_INVARIANT,
            words!(
                "Term {term} has entries, but with these terms and votes no server can have won it and created them.",
                term
            ),
            state.scenario.nodes().filter_map(objection).collect(),
        ));
    };
    let against = state.rule.voters().minus(possible_voters(state, leader, term));
    let cause = |node| {
        objection(node).unwrap_or((node, StartingStateCell::Entry(state.log(node).len().saturating_sub(1))))
    };
    Err(violation(
        LEADER_QUORUM_INVARIANT,
        words!(
            "{leader} cannot have won term {term}. An earlier term, another vote or a more up-to-date log rules out a vote from {nodes}.",
            leader,
            term,
            nodes = format_node_list(against)
        ),
        against.iter().map(cause).chain([(leader, StartingStateCell::Leader)]).collect(),
    ))
}

fn check_commit(state: &StartingState<'_>, node: NodeId) -> InvariantResult {
    let (own, log) = (state.node(node), state.log(node));
    let index = own.commit.0 as usize;
    let Some(position) = index.checked_sub(1) else { return Ok(()) };
    let marked = |others| {
        [vec![(node, StartingStateCell::Commit), (node, StartingStateCell::Entry(position))], others].concat()
    };
    let Some(&term) = log.get(position) else {
        return Err(violation(
            text!("A server commits only entries that it has."),
            words!("The commit index of {node} is {index}, but it has no such entry.", node, index),
            marked(Vec::new()),
        ));
    };
    // An entry is committed either directly, or indirectly through a later entry (§5.4.2).
    let holders = state.nodes_with_entry(position, term);
    let mut later = holders.iter().flat_map(|holder| state.log(holder).iter().enumerate().skip(position));
    if later.any(|(position, term)| *term <= own.term && is_committable(state, position, *term)) {
        return Ok(());
    }
    let is_stored = state.rule.is_quorum(COMMIT_PHASE, holders);
    Err(match newer_nodes_without_entry(state, position, term).iter().next().filter(|_| is_stored) {
        None => violation(
            text!("A committed entry is stored on a quorum."),
            words!(
                "{node} has committed entry {index}, which is only on {nodes}.",
                node,
                index,
                nodes = format_node_list(holders)
            ),
            marked(cell_of_each_node(holders, StartingStateCell::Entry(position))),
        ),
        Some(rival) => violation(
            text!("Leader Completeness: a committed entry is in the log of every later leader."),
            words!(
                "{node} has committed entry {index}, but {rival} shows that the leader of term {later} lacked it. No entry from a later term can have committed it since.",
                node,
                index,
                rival,
                later = latest_term_with_leader(state, rival)
            ),
            marked(vec![(rival, StartingStateCell::Entry(position))]),
        ),
    })
}
