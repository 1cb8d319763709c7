//! Finds the vote on a critical path that completes a quorum.

use super::sequence::window;
use crate::rounds::{RoundResult, Rounds};
use crate::sim::SimulatedRun;

/// Returns the last of the events `path`, which are in order, in which a node wins a round.
pub(crate) fn deciding_vote(run: &dyn SimulatedRun, path: &[u32]) -> Option<u32> {
    let end = run.trace().records_until(*path.last()?);
    let rounds = Rounds::from_records(run, window::page_backward(run, end, 1.0)..end);
    let tallies = rounds.rounds.iter().flat_map(|round| &round.tallies);
    let wins = tallies.filter(|tally| tally.result == RoundResult::Won).filter_map(|tally| tally.end_record);
    wins.map(|record| run.trace().event_of(record)).filter(|event| path.contains(event)).max()
}
