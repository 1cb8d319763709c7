//! Determines which servers can win the next Raft election, and which log entries survive it.

use super::super::{Answers, COMMIT, Cell, ELECT, Election, State, cells, listed};
use super::rivals;
use crate::catalogue::Voters;
use crate::model::{NodeSet, Setup};
use crate::scenario::words;

pub(in super::super) fn answers(state: &State<'_>, voters: Voters) -> Answers {
    let setup = Setup::new(&state.rule, &state.scenario.settings);
    let elect = |candidate, term| {
        let voters = voters(&setup, &state.logs, &state.nodes, candidate, term);
        let (votes, needed) = state.rule.count(ELECT, voters);
        Election {
            candidate,
            voters,
            tally: (votes.0, needed.0),
            is_won: state.rule.is_quorum(ELECT, voters),
        }
    };
    let new_term = state.nodes.iter().map(|node| node.term).max().unwrap_or_default().next();
    let candidates = state.select(|node| state.scenario.can_lead(node));
    let elections = Vec::from_iter(candidates.iter().map(|node| elect(node, new_term)));
    let winners: NodeSet = elections.iter().filter(|own| own.is_won).map(|own| own.candidate).collect();
    let headline = match winners.len() {
        0 => words!("No server can win an election."),
        count if count == state.nodes.len() => words!("Every server can win an election."),
        _ => words!("Only {nodes} can win an election.", nodes = listed(winners)),
    };
    let mut answers = Answers { headline, elections, ..Answers::default() };
    if state.logs.iter().any(|log| !log.is_empty()) {
        describe_entries(state, winners, &mut answers);
        describe_risks(state, winners, &mut answers);
    }
    let delayed =
        state.select(|node| winners.contains(node) && !elect(node, state.node(node).term.next()).is_won);
    if !delayed.is_empty() {
        answers.details.push(words!(
            "{nodes} would lose the first attempt, because too many servers have voted in that term or passed it.",
            nodes = listed(delayed)
        ));
    }
    answers
}

/// Adds to the analysis which log entries every possible leader has, and which of them no later election can remove.
fn describe_entries(state: &State<'_>, winners: NodeSet, answers: &mut Answers) {
    let Some(log) = winners.iter().next().map(|winner| state.log(winner)) else { return };
    let lacking = |position: usize| state.select(|_| true).minus(state.holders(position, log[position]));
    let common = (0..log.len()).take_while(|position| lacking(*position).and(winners).is_empty()).count();
    // The next leader may shorten other logs and so make more servers electable. An entry survives that too if every
    // election needs a server that has it, and no log without it can be more up to date.
    let is_safe = |position: &usize| {
        rivals(state, *position, log[*position]).is_empty()
            && !state.rule.is_quorum(ELECT, lacking(*position))
    };
    let safe = (0..common).rfind(is_safe).filter(|_| !state.is_flawed()).map_or(0, |position| position + 1);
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
        answers.settled.extend(cells(state.holders(position, *term), Cell::Entry(position)));
    }
}

/// Marks the entries that are stored on a quorum but missing from a possible leader, as in Figure 8 of the Raft
/// paper, and describes the first such entry.
fn describe_risks(state: &State<'_>, winners: NodeSet, answers: &mut Answers) {
    for node in state.scenario.nodes() {
        for (position, term) in state.log(node).iter().enumerate() {
            let holders = state.holders(position, *term);
            let lacking = winners.minus(holders);
            if lacking.is_empty() || !state.rule.is_quorum(COMMIT, holders) {
                continue;
            }
            if answers.at_risk.is_empty() {
                answers.details.push(words!(
                    "Entry {index} from term {term} is on a quorum, but is not safe: {nodes} can win and overwrite it.",
                    index = position + 1, term, nodes = listed(lacking)
                ));
            }
            answers.at_risk.push((node, Cell::Entry(position)));
        }
    }
}
