//! The invariants of Paxos acceptors, and what their state says about the chosen value.

use super::{Answers, COMMIT, Cell, Checked, ELECT, HOLE, NodeState, State, cells, listed, violation};
use crate::model::{NodeId, NodeSet, Term, Value};
use crate::scenario::{Words, words};

/// Each acceptor that has accepted a proposal, with its ballot and value.
fn proposals<'a>(state: &'a State<'_>) -> impl Iterator<Item = (NodeId, Term, Value)> + 'a {
    state
        .scenario
        .nodes()
        .filter_map(|node| state.node(node).accepted.map(|(ballot, value)| (node, ballot, value)))
}

/// Returns the acceptors whose accepted ballot satisfies `test`. The ballot is 0 if an acceptor has accepted nothing.
fn accepting(state: &State<'_>, test: impl Fn(Term) -> bool) -> NodeSet {
    state.select(|node| test(state.node(node).accepted.unwrap_or_default().0)).and(state.rule.voters())
}

/// Returns the name that the scenario gives to an acceptor's accepted value.
fn name(state: &State<'_>, node: NodeId) -> String {
    state.scenario.state_of(node).accepted.unwrap_or_default().1
}

pub(super) fn check(state: &State<'_>) -> Checked {
    let given = state.select(|node| state.scenario.state_of(node) != NodeState::default());
    if let Some(node) = given.minus(state.rule.voters()).iter().next() {
        return Err(violation(
            text!("Only acceptors promise and accept."),
            words!("{node} has no votes, so it is not an acceptor.", node),
            vec![(node, Cell::Term), (node, Cell::Ballot), (node, Cell::Value)],
        ));
    }
    proposals(state).try_for_each(|(node, ballot, _)| check_promises(state, node, ballot))?;
    proposals(state).try_for_each(|(node, ballot, value)| check_rivals(state, node, ballot, value))?;
    proposals(state).try_for_each(|(_, ballot, value)| check_adoption(state, ballot, value))
}

fn check_promises(state: &State<'_>, node: NodeId, ballot: Term) -> Checked {
    let promised = state.select(|other| state.node(other).term >= ballot);
    if !promised.contains(node) {
        return Err(violation(
            text!("Accepting a ballot also promises it."),
            words!(
                "{node} accepted ballot {ballot}, but has promised only {promise}.",
                node,
                ballot,
                promise = state.node(node).term
            ),
            vec![(node, Cell::Term), (node, Cell::Ballot)],
        ));
    }
    if state.rule.is_quorum(ELECT, promised) {
        return Ok(());
    }
    let others = state.rule.voters().minus(promised);
    Err(violation(
        text!("A proposal needs the promises of a quorum."),
        words!(
            "{node} accepted ballot {ballot}, but {nodes} never promised it.",
            node,
            ballot,
            nodes = listed(others)
        ),
        [vec![(node, Cell::Ballot)], cells(others, Cell::Term)].concat(),
    ))
}

fn proposal_cells(nodes: NodeSet) -> Vec<(NodeId, Cell)> {
    [cells(nodes, Cell::Ballot), cells(nodes, Cell::Value)].concat()
}

/// Checks that no other value was accepted in the same ballot, and that two different values are not both chosen.
fn check_rivals(state: &State<'_>, node: NodeId, ballot: Term, value: Value) -> Checked {
    for (other, theirs, _) in proposals(state).filter(|(.., rival)| *rival != value) {
        let holders = [ballot, theirs].map(|ballot| accepting(state, |own| own == ballot));
        let (value, rival) = (name(state, node), name(state, other));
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
        } else if holders.iter().all(|nodes| state.rule.is_quorum(COMMIT, *nodes)) {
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
fn check_adoption(state: &State<'_>, last: Term, value: Value) -> Checked {
    let mut previous = HOLE;
    for ballot in (1..=last.0).map(Term) {
        let held = proposals(state).find(|(_, own, _)| *own == ballot);
        if held.is_some_and(|(.., other)| other != value) {
            continue;
        }
        let against = accepting(state, |own| previous < own && own < ballot);
        if state.rule.is_quorum(ELECT, state.select(|node| state.node(node).term >= ballot).minus(against)) {
            previous = ballot;
        } else if let Some((node, ..)) = held {
            return Err(violation(
                text!("P2c: a proposer adopts the value of the highest ballot that its quorum reports."),
                words!(
                    "{node} accepted “{value}” in ballot {ballot}. However, there is no quorum of promises without {nodes}, which would have reported another value.",
                    node,
                    value = name(state, node),
                    ballot,
                    nodes = listed(against)
                ),
                proposal_cells(against.or(NodeSet::only(node))),
            ));
        }
    }
    Ok(())
}

pub(super) fn answers(state: &State<'_>) -> Answers {
    let mut answers = chosen(state);
    // A proposer adopts a proposal if an acceptor in its quorum has accepted it, and none has accepted a higher ballot.
    let mut described = Vec::new();
    for (node, ballot, value) in proposals(state) {
        let Some(quorum) = prepare_quorum(state, ballot, NodeSet::only(node)) else { continue };
        if !described.contains(&value) {
            described.push(value);
            answers.details.push(words!(
                "A new ballot proposes “{value}” if it hears from {nodes}, for example.",
                value = name(state, node),
                nodes = listed(quorum)
            ));
        }
    }
    answers.details.push(match prepare_quorum(state, HOLE, NodeSet::EMPTY) {
        Some(quorum) => words!(
            "A new ballot can propose any value if it hears only from {nodes}.",
            nodes = listed(quorum)
        ),
        None => words!("It cannot propose any other value, because every quorum reports an accepted one."),
    });
    answers
}

/// Extends `quorum` to a small phase 1 quorum by adding acceptors that have accepted nothing above `ballot`.
/// Returns `None` if there are too few of them.
fn prepare_quorum(state: &State<'_>, ballot: Term, mut quorum: NodeSet) -> Option<NodeSet> {
    let mut others = accepting(state, |own| own <= ballot).iter();
    while !state.rule.is_quorum(ELECT, quorum) {
        quorum.insert(others.next()?);
    }
    Some(quorum)
}

fn chosen(state: &State<'_>) -> Answers {
    let answer = |headline, detail, nodes| Answers {
        headline,
        details: vec![detail],
        settled: proposal_cells(nodes),
        ..Answers::default()
    };
    for (node, ballot, _) in proposals(state) {
        let holders = accepting(state, |own| own == ballot);
        if state.rule.is_quorum(COMMIT, holders) {
            let detail =
                words!("A quorum accepted it in ballot {ballot}: {nodes}.", ballot, nodes = listed(holders));
            return answer(words!("“{value}” is chosen.", value = name(state, node)), detail, holders);
        }
    }
    // Acceptors keep only their last proposal, so a later ballot can hide the quorum of an earlier one.
    for (node, ballot, value) in proposals(state) {
        let since = accepting(state, |own| own >= ballot);
        let is_contradicted = proposals(state).any(|(_, own, other)| own > ballot && other != value);
        let may_be_missed = crate::quorum::apart(&state.rule, ELECT, &state.rule, COMMIT).is_some();
        if state.rule.is_quorum(COMMIT, since) && (!is_contradicted || may_be_missed) {
            return answer(
                words!("This state does not show whether “{value}” is chosen.", value = name(state, node)),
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
pub(super) fn slot_answers(state: &State<'_>) -> Answers {
    let (mut slots, mut settled) = (Vec::new(), Vec::new());
    for position in 0..state.logs.iter().map(Vec::len).max().unwrap_or(0) {
        let ballots = state.logs.iter().filter_map(|log| log.get(position)).filter(|ballot| **ballot != HOLE);
        let mut holders = ballots.map(|ballot| state.holders(position, *ballot));
        if let Some(quorum) = holders.find(|holders| state.rule.is_quorum(COMMIT, *holders)) {
            slots.push((position + 1).to_string());
            settled.extend(cells(quorum, Cell::Entry(position)));
        }
    }
    let chosen = match slots.is_empty() {
        true => words!("No slot is known to be chosen, because no quorum holds the same ballot in one."),
        false => words!(
            "These slots are chosen, because a quorum holds the same ballot in them: {slots}.",
            slots = Words::each(|lang| slots.join(lang.marks().list))
        ),
    };
    Answers {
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
        settled,
        ..Answers::default()
    }
}
