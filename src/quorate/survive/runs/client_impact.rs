//! Measures how the failures in a simulated run affect its clients.

use crate::model::{Span, Time};
use crate::scenario::{LocalizedText, Scenario, words};
use crate::sim::{Progress, SimulatedRun};
use crate::survive::model::phrases;
use crate::verdict::RunSummary;

pub(super) fn run_to_end(scenario: &Scenario) -> Box<dyn SimulatedRun> {
    let mut run = scenario.run();
    while run.advance(u32::MAX) == Progress::Running {}
    run
}

/// Returns the reply time and latency of each successful write in a finished run.
pub(super) fn successful_writes(run: &dyn SimulatedRun) -> Vec<(Time, Span)> {
    let summary = RunSummary::of(run);
    let writes = summary.requests.iter().filter(|request| request.is_write());
    writes.filter_map(|write| write.succeeded_at().map(|at| (at, at - write.operation.called))).collect()
}

/// Returns whether the cluster accepts writes at the end of a finished run, even if a client is stuck on a failed
/// primary.
pub(super) fn keeps_writing(run: &dyn SimulatedRun) -> bool {
    let recovery_start = run.plan().calm_from(run.end());
    // A run may end in a passing outage, such as the turn of a dead proposer.
    let summary = RunSummary::of(run);
    successful_writes(run).iter().any(|(at, _)| *at > recovery_start)
        && (!summary.ends_in_outage() || summary.recovery_time.is_some())
}

/// The number of acknowledged writes that a finished run has lost.
pub(super) fn lost_write_count(run: &dyn SimulatedRun) -> usize {
    RunSummary::of(run).lost_values().len()
}

/// Describes the write outage, write latency and number of lost writes in a finished run. Returns `None` if the run
/// has no clients.
#[must_use]
pub fn describe_client_impact(run: &dyn SimulatedRun) -> Option<LocalizedText> {
    run.plan().clients.first()?;
    let lost = Some(lost_write_count(run)).filter(|count| *count > 0);
    let lost = lost.map(|count| words!("Acknowledged writes lost: {count}.", count));
    Some(phrases::join_sentences(describe_write_outage(run), lost.unwrap_or_default()))
}

fn describe_write_outage(run: &dyn SimulatedRun) -> LocalizedText {
    let (summary, ms) = (RunSummary::of(run), |span: Span| span.as_ms().round());
    let Some((_, takes)) = successful_writes(run).pop().filter(|_| keeps_writing(run)) else {
        return words!("In the simulation, writes stop.");
    };
    match summary.longest_outages(1).first() {
        Some(outage) => words!(
            "In the simulation, writes pause for {pause} ms. After that, a write takes {takes} ms.",
            pause = ms(outage.length()),
            takes = ms(takes)
        ),
        None => {
            words!("In the simulation, writes continue, and a write takes {takes} ms.", takes = ms(takes))
        }
    }
}
