//! The invariants of logs that are appended in order, as in every protocol except Multi-Paxos.

use super::{InvariantResult, LOG_HOLE, StartingState, StartingStateCell, violation};
use crate::catalogue::StartingStateKind;
use crate::model::{NodeId, Term};
use crate::scenario::{FoundInput, InputError, words};

pub(super) fn check(state: &StartingState<'_>) -> InvariantResult {
    if matches!(state.scenario.entry.starting_state_kind, Some(StartingStateKind::MultiPaxos)) {
        return Ok(());
    }
    state.scenario.nodes().try_for_each(|node| check_term_order(node, state.log(node)))?;
    for node in state.scenario.nodes() {
        NodeId::all(node.index()).try_for_each(|other| check_log_matching(state, other, node))?;
    }
    Ok(())
}

fn check_term_order(node: NodeId, log: &[Term]) -> InvariantResult {
    if let Some(position) = log.iter().position(|term| *term == LOG_HOLE) {
        return Err(violation(
            text!("A log has no holes."),
            words!("{node} has no entry at index {index}, but has a later one.", node, index = position + 1),
            vec![(node, StartingStateCell::Entry(position))],
        ));
    }
    let Some(position) = log.windows(2).position(|pair| pair[0] > pair[1]) else { return Ok(()) };
    let (first, next) = (log[position], log[position + 1]);
    let mut found = violation(
        text!("Terms never decrease along a log."),
        words!(
            "{node} has term {next} after term {first}. The leader of term {next} could not have had an entry from a later term.",
            node,
            next,
            first
        ),
        vec![(node, StartingStateCell::Entry(position)), (node, StartingStateCell::Entry(position + 1))],
    );
    found.input_error = InputError {
        path: format!("logs.{node}"),
        expected: words!("a list of non-decreasing terms"),
        found: FoundInput::Value(words!("{next} after {first}", next, first)),
    };
    Err(found)
}

/// Checks the Log Matching property for two nodes. All entries of a term come from its leader's log, so no term can
/// appear in both logs after the point where they diverge.
fn check_log_matching(state: &StartingState<'_>, other: NodeId, node: NodeId) -> InvariantResult {
    let (one, two) = (state.log(other), state.log(node));
    let fork = one.iter().zip(two).take_while(|(one, two)| one == two).count();
    let Some(term) = two[fork..].iter().find(|term| one[fork..].binary_search(term).is_ok()) else {
        return Ok(());
    };
    let marked = |node| {
        let start = state.log(node).partition_point(|own| own < term);
        [(node, StartingStateCell::Entry(fork)), (node, StartingStateCell::Entry(start))]
    };
    let mut found = violation(
        text!("Log Matching: logs that share a term are identical before it."),
        words!(
            "{other} and {node} both have entries from the leader of term {term}, but differ at index {index}.",
            other,
            node,
            term,
            index = fork + 1
        ),
        [marked(other), marked(node)].concat(),
    );
    found.input_error.expected =
        words!("consistent (if two logs contain the same term, all entries before that term must match)");
    found.input_error.found = FoundInput::Value(words!(
        "logs for {other} and {node} that differ before term {term}",
        other,
        node,
        term
    ));
    Err(found)
}
