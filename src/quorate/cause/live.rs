//! Finds a failed round that shows why a live run is not making progress.

use super::run::RunExplainer;
use crate::explain::ms;
use crate::model::Time;
use crate::rounds::RoundResult;
use crate::scenario::{LocalizedText, Scenario, words};
use crate::sim::SimulatedRun;
use crate::view::sequence::window;

/// The maximum number of trace records to read, so that the cost does not depend on the length of an outage.
const RECORDS_MAX: usize = 1_000;

/// Describes the failed voting round that came closest to a quorum between `from` and `until`. Only the start of a
/// long period is examined.
pub(crate) fn closest_failed_round(
    scenario: &Scenario,
    cluster: &dyn SimulatedRun,
    (from, until): (Time, Time),
) -> Option<LocalizedText> {
    let (first, last) = (cluster.trace().after(from), cluster.trace().after(until));
    let last =
        if last > first + RECORDS_MAX { window::event_start(cluster, first + RECORDS_MAX) } else { last };
    let run = RunExplainer::with_summary(scenario, cluster, Default::default());
    let reading = run.read_records(first..last);
    let failed = reading.rounds_and_messages.rounds.iter().filter_map(|round| {
        let tally = round
            .tally()
            .filter(|tally| tally.result != RoundResult::Won && tally.count.votes < tally.count.needed)?;
        Some((tally.end_record?, round, tally))
    });
    let (end, round, tally) =
        failed.min_by_key(|(end, _, tally)| (tally.count.needed - tally.count.votes, *end))?;
    Some(words!(
        "{node} ended “{title}” after {ms} ms, with {votes} of the {needed} votes that it needed",
        ms = ms(run.record_time(end) - run.record_time(round.start_record)),
        node = tally.node,
        title = reading.round_title(round),
        votes = tally.count.votes,
        needed = tally.count.needed
    ))
}
