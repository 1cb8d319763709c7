//! The invariants of Paxos acceptors, and what their state says about the chosen value.

use super::{
    COMMIT_PHASE, ELECTION_PHASE, InvariantResult, LOG_HOLE, NodeState, StartingState, StartingStateCell,
    StateAnalysis, cell_of_each_node, format_node_list, violation,
};
use crate::model::{NodeId, NodeSet, Term, Value};
use crate::scenario::{LocalizedText, words};

/// Each acceptor that has accepted a proposal, with its ballot and value.
fn accepted_proposals<'a>(state: &'a StartingState<'_>) -> impl Iterator<Item = (NodeId, Term, Value)> + 'a {
    state
        .scenario
        .nodes()
        .filter_map(|node| state.node(node).accepted.map(|(ballot, value)| (node, ballot, value)))
}

/// Returns the acceptors whose accepted ballot satisfies `test`. The ballot is 0 if an acceptor has accepted nothing.
fn acceptors_with_ballot(state: &StartingState<'_>, test: impl Fn(Term) -> bool) -> NodeSet {
    state.nodes_where(|node| test(state.node(node).accepted.unwrap_or_default().0)).and(state.rule.voters())
}

/// Returns the name that the scenario gives to an acceptor's accepted value.
fn accepted_value_name(state: &StartingState<'_>, node: NodeId) -> String {
    state.scenario.state_of(node).accepted.unwrap_or_default().1
}

pub(super) fn check(state: &StartingState<'_>) -> InvariantResult {
    let given = state.nodes_where(|node| state.scenario.state_of(node) != NodeState::default());
    if let Some(node) = given.minus(state.rule.voters()).iter().next() {
        return Err(violation(
            text!("Only acceptors promise and accept."),
            words!("{node} has no votes, so it is not an acceptor.", node),
            vec![
                (node, StartingStateCell::Term),
                (node, StartingStateCell::Ballot),
                (node, StartingStateCell::Value),
            ],
        ));
    }
    accepted_proposals(state).try_for_each(|(node, ballot, _)| check_promises(state, node, ballot))?;
    accepted_proposals(state)
        .try_for_each(|(node, ballot, value)| check_conflicting_values(state, node, ballot, value))?;
    accepted_proposals(state).try_for_each(|(_, ballot, value)| check_adoption(state, ballot, value))
}

fn check_promises(state: &StartingState<'_>, node: NodeId, ballot: Term) -> InvariantResult {
    let promised = state.nodes_where(|other| state.node(other).term >= ballot);
    if !promised.contains(node) {
        return Err(violation(
            text!("Accepting a ballot also promises it."),
            words!(
                "{node} accepted ballot {ballot}, but has promised only {promise}.",
                node,
                ballot,
                promise = state.node(node).term
            ),
            vec![(node, StartingStateCell::Term), (node, StartingStateCell::Ballot)],
        ));
    }
    if state.rule.is_quorum(ELECTION_PHASE, promised) {
        return Ok(());
    }
    let others = state.rule.voters().minus(promised);
    Err(violation(
        text!("A proposal needs the promises of a quorum."),
        words!(
            "{node} accepted ballot {ballot}, but {nodes} never promised it.",
            node,
            ballot,
            nodes = format_node_list(others)
        ),
        [vec![(node, StartingStateCell::Ballot)], cell_of_each_node(others, StartingStateCell::Term)]
            .concat(),
    ))
}

fn proposal_cells(nodes: NodeSet) -> Vec<(NodeId, StartingStateCell)> {
    [cell_of_each_node(nodes, StartingStateCell::Ballot), cell_of_each_node(nodes, StartingStateCell::Value)]
        .concat()
}

/// Checks that no other value was accepted in the same ballot, and that two different values are not both chosen.
fn check_conflicting_values(
    state: &StartingState<'_>,
    node: NodeId,
    ballot: Term,
    value: Value,
) -> InvariantResult {
    for (other, theirs, _) in accepted_proposals(state).filter(|(.., rival)| *rival != value) {
        let holders = [ballot, theirs].map(|ballot| acceptors_with_ballot(state, |own| own == ballot));
        let (value, rival) = (accepted_value_name(state, node), accepted_value_name(state, other));
        let (invariant, detail) = if theirs == ballot {
            let detail = words!(
                "{node} accepted “{value}” and {other} accepted “{rival}” in ballot {ballot}.",
                node,
                value,
                other,
                rival,
                ballot
            );
            (text!("A ballot proposes only one value."), detail)
        } else if holders.iter().all(|nodes| state.rule.is_quorum(COMMIT_PHASE, *nodes)) {
            let detail =
                words!("One quorum accepted “{value}”, and another accepted “{rival}”.", value, rival);
            (text!("At most one value is chosen."), detail)
        } else {
            continue;
        };
        return Err(violation(invariant, detail, proposal_cells(holders[0].or(holders[1]))));
    }
    Ok(())
}

/// Checks invariant P2c for `value` in every ballot up to `last`, including ballots that no acceptor still holds. A
/// ballot can propose the value only if some quorum accepted nothing after the previous ballot that could have
/// proposed it.
fn check_adoption(state: &StartingState<'_>, last: Term, value: Value) -> InvariantResult {
    let mut previous = LOG_HOLE;
    for ballot in (1..=last.0).map(Term) {
        let held = accepted_proposals(state).find(|(_, own, _)| *own == ballot);
        if held.is_some_and(|(.., other)| other != value) {
            continue;
        }
        let against = acceptors_with_ballot(state, |own| previous < own && own < ballot);
        if state.rule.is_quorum(
            ELECTION_PHASE,
            state.nodes_where(|node| state.node(node).term >= ballot).minus(against),
        ) {
            previous = ballot;
        } else if let Some((node, ..)) = held {
            return Err(violation(
                text!("P2c: a proposer adopts the value of the highest ballot that its quorum reports."),
                words!(
                    "{node} accepted “{value}” in ballot {ballot}. However, there is no quorum of promises without {nodes}, which would have reported another value.",
                    node,
                    value = accepted_value_name(state, node),
                    ballot,
                    nodes = format_node_list(against)
                ),
                proposal_cells(against.or(NodeSet::only(node))),
            ));
        }
    }
    Ok(())
}

pub(super) fn analyse_single_decree(state: &StartingState<'_>) -> StateAnalysis {
    let mut answers = analyse_chosen_value(state);
    // A proposer adopts a proposal if an acceptor in its quorum has accepted it, and none has accepted a higher ballot.
    let mut described = Vec::new();
    for (node, ballot, value) in accepted_proposals(state) {
        let Some(quorum) = find_prepare_quorum(state, ballot, NodeSet::only(node)) else { continue };
        if !described.contains(&value) {
            described.push(value);
            answers.details.push(words!(
                "A new ballot proposes “{value}” if it hears from {nodes}, for example.",
                value = accepted_value_name(state, node),
                nodes = format_node_list(quorum)
            ));
        }
    }
    answers.details.push(match find_prepare_quorum(state, LOG_HOLE, NodeSet::EMPTY) {
        Some(quorum) => words!(
            "A new ballot can propose any value if it hears only from {nodes}.",
            nodes = format_node_list(quorum)
        ),
        None => words!("It cannot propose any other value, because every quorum reports an accepted one."),
    });
    answers
}

/// Extends `quorum` to a small phase 1 quorum by adding acceptors that have accepted nothing above `ballot`.
/// Returns `None` if there are too few of them.
fn find_prepare_quorum(state: &StartingState<'_>, ballot: Term, mut quorum: NodeSet) -> Option<NodeSet> {
    let mut others = acceptors_with_ballot(state, |own| own <= ballot).iter();
    while !state.rule.is_quorum(ELECTION_PHASE, quorum) {
        quorum.insert(others.next()?);
    }
    Some(quorum)
}

fn analyse_chosen_value(state: &StartingState<'_>) -> StateAnalysis {
    let answer = |headline, detail, nodes| StateAnalysis {
        headline,
        details: vec![detail],
        safe_cells: proposal_cells(nodes),
        ..StateAnalysis::default()
    };
    for (node, ballot, _) in accepted_proposals(state) {
        let holders = acceptors_with_ballot(state, |own| own == ballot);
        if state.rule.is_quorum(COMMIT_PHASE, holders) {
            let detail = words!(
                "A quorum accepted it in ballot {ballot}: {nodes}.",
                ballot,
                nodes = format_node_list(holders)
            );
            return answer(
                words!("“{value}” is chosen.", value = accepted_value_name(state, node)),
                detail,
                holders,
            );
        }
    }
    // Acceptors keep only their last proposal, so a later ballot can hide the quorum of an earlier one.
    for (node, ballot, value) in accepted_proposals(state) {
        let since = acceptors_with_ballot(state, |own| own >= ballot);
        let is_contradicted = accepted_proposals(state).any(|(_, own, other)| own > ballot && other != value);
        let may_be_missed =
            crate::quorum::find_disjoint_quorums(&state.rule, ELECTION_PHASE, &state.rule, COMMIT_PHASE)
                .is_some();
        if state.rule.is_quorum(COMMIT_PHASE, since) && (!is_contradicted || may_be_missed) {
            return answer(
                words!(
                    "This state does not show whether “{value}” is chosen.",
                    value = accepted_value_name(state, node)
                ),
                words!(
                    "No quorum holds the same ballot now. However, a quorum may have accepted ballot {ballot} before some acceptors replaced it.",
                    ballot
                ),
                NodeSet::EMPTY,
            );
        }
    }
    let detail = words!("A value is chosen only when a quorum accepts it in the same ballot.");
    answer(words!("No value is chosen."), detail, NodeSet::EMPTY)
}

/// Determines which slots of a Multi-Paxos state are chosen. Each slot is an instance of Paxos.
pub(super) fn analyse_slots(state: &StartingState<'_>) -> StateAnalysis {
    let (mut slots, mut safe_cells) = (Vec::new(), Vec::new());
    for position in 0..state.logs.iter().map(Vec::len).max().unwrap_or(0) {
        let ballots =
            state.logs.iter().filter_map(|log| log.get(position)).filter(|ballot| **ballot != LOG_HOLE);
        let mut holders = ballots.map(|ballot| state.nodes_with_entry(position, *ballot));
        if let Some(quorum) = holders.find(|holders| state.rule.is_quorum(COMMIT_PHASE, *holders)) {
            slots.push((position + 1).to_string());
            safe_cells.extend(cell_of_each_node(quorum, StartingStateCell::Entry(position)));
        }
    }
    let chosen = match slots.is_empty() {
        true => words!("No slot is known to be chosen, because no quorum holds the same ballot in one."),
        false => words!(
            "These slots are chosen, because a quorum holds the same ballot in them: {slots}.",
            slots = LocalizedText::each(|lang| slots.join(lang.marks().list))
        ),
    };
    StateAnalysis {
        headline: words!("Multi-Paxos allows these logs."),
        details: vec![
            words!(
                "Each slot is decided separately, so ballots may decrease along a log, and slots may be empty."
            ),
            chosen,
            words!(
                "A server's log does not prevent it from leading, because phase 1 tells it what it lacks."
            ),
        ],
        safe_cells,
        ..StateAnalysis::default()
    }
}
