//! Determines which servers can win the next Raft election, and which log entries survive it.

use super::super::{
    COMMIT_PHASE, ELECTION_PHASE, Election, StartingState, StartingStateCell, StateAnalysis,
    cell_of_each_node, format_node_list,
};
use super::newer_nodes_without_entry;
use crate::catalogue::CandidateVotersFn;
use crate::model::{NodeSet, Setup};
use crate::scenario::words;

pub(in super::super) fn analyse(state: &StartingState<'_>, voters: CandidateVotersFn) -> StateAnalysis {
    let topology = state.scenario.topology();
    let setup = Setup::new(&state.rule, &topology, &state.scenario.settings);
    let down = state.scenario.initially_down();
    let elect = |candidate, term| {
        let voters = voters(&setup, &state.logs, &state.nodes, candidate, term).minus(down);
        let (votes, needed) = state.rule.count(ELECTION_PHASE, voters);
        Election {
            candidate,
            voters,
            votes_received_and_needed: (votes.0, needed.0),
            is_won: state.rule.is_quorum(ELECTION_PHASE, voters),
        }
    };
    let new_term = state.nodes.iter().map(|node| node.term).max().unwrap_or_default().next();
    let candidates = state.nodes_where(|node| state.scenario.can_lead(node)).minus(down);
    let elections = Vec::from_iter(candidates.iter().map(|node| elect(node, new_term)));
    let winners: NodeSet = elections.iter().filter(|own| own.is_won).map(|own| own.candidate).collect();
    let headline = match winners.len() {
        0 => words!("No server can win an election."),
        count if count == state.nodes.len() => words!("Every server can win an election."),
        _ => words!("Only {nodes} can win an election.", nodes = format_node_list(winners)),
    };
    let mut answers = StateAnalysis { headline, elections, ..StateAnalysis::default() };
    if !down.is_empty() {
        answers.details.push(words!(
            "The election is held without {nodes}, because a server that is down neither votes nor stands.",
            nodes = format_node_list(down)
        ));
    }
    if state.logs.iter().any(|log| !log.is_empty()) {
        describe_entries(state, winners, &mut answers);
        describe_entries_at_risk(state, winners, &mut answers);
    }
    let delayed =
        state.nodes_where(|node| winners.contains(node) && !elect(node, state.node(node).term.next()).is_won);
    if !delayed.is_empty() {
        answers.details.push(words!(
            "{nodes} would lose the first attempt, because too many servers have voted in that term or passed it.",
            nodes = format_node_list(delayed)
        ));
    }
    answers
}

/// Adds to the analysis which log entries every possible leader has, and which of them no later election can remove.
fn describe_entries(state: &StartingState<'_>, winners: NodeSet, answers: &mut StateAnalysis) {
    let Some(log) = winners.iter().next().map(|winner| state.log(winner)) else { return };
    let lacking =
        |position: usize| state.nodes_where(|_| true).minus(state.nodes_with_entry(position, log[position]));
    let common = (0..log.len()).take_while(|position| lacking(*position).and(winners).is_empty()).count();
    // The next leader may shorten other logs and so make more servers electable. An entry survives that too if every
    // election needs a server that has it, and no log without it can be more up to date.
    let is_safe = |position: &usize| {
        newer_nodes_without_entry(state, *position, log[*position]).is_empty()
            && !state.rule.is_quorum(ELECTION_PHASE, lacking(*position))
    };
    let safe =
        (0..common).rfind(is_safe).filter(|_| !state.has_enabled_flaw()).map_or(0, |position| position + 1);
    let entries = |count| if count == 1 { words!("entry 1") } else { words!("entries 1 to {count}", count) };
    let (all, some) = (entries(common), entries(safe));
    answers.details.push(match (common, safe) {
        (0, _) => words!("No entry is in the log of every possible leader, so none is safe."),
        (_, 0) => words!("Every possible leader has {all}. This covers only the next election.", all),
        _ if safe == common => {
            words!("Every possible leader has {all}, so only that part of the log is safe.", all)
        }
        _ => words!(
            "Every possible leader has {all}. Further elections cannot remove {some}, but the rest is not known to be safe.",
            all,
            some
        ),
    });
    for (position, term) in log[..safe].iter().enumerate() {
        answers.safe_cells.extend(cell_of_each_node(
            state.nodes_with_entry(position, *term),
            StartingStateCell::Entry(position),
        ));
    }
}

/// Marks the entries that are stored on a quorum but missing from a possible leader, as in Figure 8 of the Raft
/// paper, and describes the first such entry.
fn describe_entries_at_risk(state: &StartingState<'_>, winners: NodeSet, answers: &mut StateAnalysis) {
    for node in state.scenario.nodes() {
        for (position, term) in state.log(node).iter().enumerate() {
            let holders = state.nodes_with_entry(position, *term);
            let lacking = winners.minus(holders);
            if lacking.is_empty() || !state.rule.is_quorum(COMMIT_PHASE, holders) {
                continue;
            }
            if answers.overwritable_entries.is_empty() {
                answers.details.push(words!(
                    "Entry {index} from term {term} is on a quorum, but is not safe: {nodes} can win and overwrite it.",
                    index = position + 1, term, nodes = format_node_list(lacking)
                ));
            }
            answers.overwritable_entries.push((node, StartingStateCell::Entry(position)));
        }
    }
}
