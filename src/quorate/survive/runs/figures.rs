//! Measures how the failures in a simulated run affect its clients.

use crate::model::{Span, Time};
use crate::scenario::{Scenario, Words, words};
use crate::sim::{Cluster, Progress};
use crate::survive::model::phrases;
use crate::verdict::RunSummary;

pub(super) fn finished(scenario: &Scenario) -> Box<dyn Cluster> {
    let mut run = scenario.run();
    while run.advance(u32::MAX) == Progress::Running {}
    run
}

/// Returns the reply time and latency of each successful write in a finished run.
pub(super) fn writes(run: &dyn Cluster) -> Vec<(Time, Span)> {
    let summary = RunSummary::of(run);
    let writes = summary.requests.iter().filter(|request| request.is_write());
    writes.filter_map(|write| write.succeeded().map(|at| (at, at - write.operation.called))).collect()
}

/// Returns whether the cluster accepts writes at the end of a finished run, even if a client is stuck on a failed
/// primary.
pub(super) fn keeps_writing(run: &dyn Cluster) -> bool {
    let calm = run.plan().calm_from(run.end());
    writes(run).iter().any(|(at, _)| *at > calm) && !RunSummary::of(run).ends_in_outage()
}

/// The number of acknowledged writes that a finished run has lost.
pub(super) fn lost_writes(run: &dyn Cluster) -> usize {
    RunSummary::of(run).lost_values().len()
}

/// Describes the write outage, write latency and number of lost writes in a finished run. Returns `None` if the run
/// has no clients.
#[must_use]
pub fn figures(run: &dyn Cluster) -> Option<Words> {
    run.plan().clients.first()?;
    let lost = Some(lost_writes(run)).filter(|count| *count > 0);
    let lost = lost.map(|count| words!("Acknowledged writes lost: {count}.", count));
    Some(phrases::then(pauses(run), lost.unwrap_or_default()))
}

fn pauses(run: &dyn Cluster) -> Words {
    let (summary, ms) = (RunSummary::of(run), |span: Span| span.as_ms().round());
    let Some((_, takes)) = writes(run).pop().filter(|_| keeps_writing(run)) else {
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
