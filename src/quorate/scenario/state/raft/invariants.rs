//! The invariants of Raft's terms, votes, leaders and commit indices. These checks assume that the logs are valid.

use super::super::{COMMIT, Cell, Checked, ELECT, State, cells, listed, violation};
use super::{
    end, is_ahead_of, is_committable, latest_led, leaders, led_terms, missing_entry, past_voters,
    past_winner, rivals,
};
use crate::model::{NodeId, Term, Text};
use crate::scenario::words;

const NEEDS_QUORUM: Text = text!("A leader needs the votes of a quorum.");

pub(in super::super) fn check(state: &State<'_>) -> Checked {
    let nodes = || state.scenario.nodes();
    nodes().try_for_each(|node| check_term(state, node))?;
    nodes().filter(|node| state.node(*node).leads).try_for_each(|node| check_leader(state, node))?;
    nodes().try_for_each(|node| check_vote(state, node))?;
    led_terms(state).into_iter().try_for_each(|term| check_election(state, term))?;
    nodes().try_for_each(|node| check_commit(state, node))
}

fn check_term(state: &State<'_>, node: NodeId) -> Checked {
    let (own, (last, length)) = (state.node(node), end(state.log(node)));
    if last > own.term {
        return Err(violation(
            text!("A server has no entry from a term after its own."),
            words!(
                "{node} is in term {term}, but has an entry from term {last}.",
                node,
                term = own.term,
                last
            ),
            vec![(node, Cell::Term), (node, Cell::Entry(length - 1))],
        ));
    }
    if own.term == Term(0) && (own.leads || state.scenario.state_of(node).voted_for.is_some()) {
        return Err(violation(
            text!("The first election is for term 1."),
            words!("{node} is still in term 0, so it can neither lead nor have voted.", node),
            vec![(node, Cell::Term), (node, if own.leads { Cell::Leader } else { Cell::Vote })],
        ));
    }
    Ok(())
}

fn check_leader(state: &State<'_>, node: NodeId) -> Checked {
    let term = state.node(node).term;
    let all = leaders(state, term);
    if all.len() > 1 {
        return Err(violation(
            text!("Election Safety: a term has at most one leader."),
            words!("{nodes} lead term {term}.", nodes = listed(all), term),
            cells(all, Cell::Leader),
        ));
    }
    if !state.scenario.can_lead(node) {
        return Err(violation(
            text!("Learners, arbiters and servers with priority 0 never lead."),
            words!("{node} leads term {term}, but could not have been a candidate.", node, term),
            vec![(node, Cell::Leader)],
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
        vec![(holder, Cell::Entry(position)), (node, Cell::Entry(position)), (node, Cell::Leader)],
    ))
}

fn check_vote(state: &State<'_>, node: NodeId) -> Checked {
    let Some(candidate) = state.scenario.state_of(node).voted_for else { return Ok(()) };
    let term = state.node(node).term;
    let Some(other) = state.nodes.get(candidate.index()) else { return Ok(()) };
    let (detail, cell) = if state.node(node).leads && candidate != node {
        (
            words!("{node} leads term {term}, but voted for {candidate}.", node, term, candidate),
            (node, Cell::Leader),
        )
    } else if other.term < term {
        let detail = words!(
            "{node} voted for {candidate} in term {term}, which {candidate} has not reached.",
            node,
            candidate,
            term
        );
        (detail, (candidate, Cell::Term))
    } else if other.term == term && other.voted_for != Some(candidate) {
        let detail = words!(
            "{node} voted for {candidate} in term {term}, but {candidate} voted for another server.",
            node,
            candidate,
            term
        );
        (detail, (candidate, Cell::Vote))
    } else {
        return check_restriction(state, node, candidate, term);
    };
    Err(violation(
        text!("A candidate enters its term and votes for itself."),
        detail,
        vec![(node, Cell::Vote), cell],
    ))
}

fn check_restriction(state: &State<'_>, node: NodeId, candidate: NodeId, term: Term) -> Checked {
    // Another leader may have changed either log since the vote.
    let may_have_led =
        |other| other != candidate && state.rule.is_quorum(ELECT, past_voters(state, other, term));
    let may_have_changed = state.node(candidate).term > term || state.scenario.nodes().any(may_have_led);
    if may_have_changed || !is_ahead_of(state, node, candidate, term) {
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
        vec![(node, Cell::Vote), (node, Cell::Entry(state.log(node).len() - 1))],
    ))
}

fn check_election(state: &State<'_>, term: Term) -> Checked {
    if past_winner(state, term).is_some() {
        return Ok(());
    }
    let objection = |node: NodeId| match state.node(node) {
        own if own.term < term => Some((node, Cell::Term)),
        own => (own.term == term && own.voted_for.is_some()).then_some((node, Cell::Vote)),
    };
    let Some(leader) = leaders(state, term).iter().next() else {
        return Err(violation(
            NEEDS_QUORUM,
            words!(
                "Term {term} has entries, but with these terms and votes no server can have won it and created them.",
                term
            ),
            state.scenario.nodes().filter_map(objection).collect(),
        ));
    };
    let against = state.rule.voters().minus(past_voters(state, leader, term));
    let cause =
        |node| objection(node).unwrap_or((node, Cell::Entry(state.log(node).len().saturating_sub(1))));
    Err(violation(
        NEEDS_QUORUM,
        words!(
            "{leader} cannot have won term {term}. An earlier term, another vote or a more up-to-date log rules out a vote from {nodes}.",
            leader,
            term,
            nodes = listed(against)
        ),
        against.iter().map(cause).chain([(leader, Cell::Leader)]).collect(),
    ))
}

fn check_commit(state: &State<'_>, node: NodeId) -> Checked {
    let (own, log) = (state.node(node), state.log(node));
    let index = own.commit.0 as usize;
    let Some(position) = index.checked_sub(1) else { return Ok(()) };
    let marked = |others| [vec![(node, Cell::Commit), (node, Cell::Entry(position))], others].concat();
    let Some(&term) = log.get(position) else {
        return Err(violation(
            text!("A server commits only entries that it has."),
            words!("The commit index of {node} is {index}, but it has no such entry.", node, index),
            marked(Vec::new()),
        ));
    };
    // An entry is committed either directly, or indirectly through a later entry (§5.4.2).
    let holders = state.holders(position, term);
    let mut later = holders.iter().flat_map(|holder| state.log(holder).iter().enumerate().skip(position));
    if later.any(|(position, term)| *term <= own.term && is_committable(state, position, *term)) {
        return Ok(());
    }
    let is_stored = state.rule.is_quorum(COMMIT, holders);
    Err(match rivals(state, position, term).iter().next().filter(|_| is_stored) {
        None => violation(
            text!("A committed entry is stored on a quorum."),
            words!(
                "{node} has committed entry {index}, which is only on {nodes}.",
                node,
                index,
                nodes = listed(holders)
            ),
            marked(cells(holders, Cell::Entry(position))),
        ),
        Some(rival) => violation(
            text!("Leader Completeness: a committed entry is in the log of every later leader."),
            words!(
                "{node} has committed entry {index}, but {rival} shows that the leader of term {later} lacked it. No entry from a later term can have committed it since.",
                node,
                index,
                rival,
                later = latest_led(state, rival)
            ),
            marked(vec![(rival, Cell::Entry(position))]),
        ),
    })
}
