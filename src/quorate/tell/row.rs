//! Tells the run of a row of a cluster's table. Its title has the answer, so it stops only for the last loss.

use super::{Said, Stop, breaks};
use crate::model::{FOLLOW, Lang, PROMOTE, said};
use crate::scenario::Scenario;
use crate::sim::{Cluster, Intervention, Kind, Record, Sieve};
use crate::view::{self, Caption};

/// The longest time from the start of a row's playback to its first fault, as a percentage of the start time. It is
/// relative because all times are scaled up for a cluster with slow links.
const LEAD_IN_PERCENT_MAX: u64 = 7;

/// Returns whether a scenario simulates a row of its cluster's failure table. The table itself is not consulted,
/// because embeds do not load the code that computes it.
pub(super) fn is_row(scenario: &Scenario) -> bool {
    let start = scenario.start.0;
    let lead_in = start + 1..=start + start * LEAD_IN_PERCENT_MAX / 100;
    let opens_on_fault = scenario.fault_specs().iter().any(|fault| lead_in.contains(&fault.from.0));
    // Editing a row's faults clears its text.
    let is_answered = scenario.cluster.is_some() && !scenario.text.en.is_empty();
    // MySQL fails over by an operator's commands.
    let commands = [PROMOTE, FOLLOW].map(|name| scenario.spec().timer(name));
    let is_command = |hand: &Intervention| matches!(hand, Intervention::Timeout { timer, .. } if commands.contains(&Some(*timer)));
    opens_on_fault && is_answered && scenario.interventions.iter().all(is_command)
}

/// The stops after the event `first`; `None` if the scenario is no such run, or no longer.
///
/// The first violation is told at the end, unless two nodes lead there: the row's answer is then the split brain.
/// A write that a failover has lost is the only thing told.
pub(super) fn stops(scenario: &Scenario, run: &dyn Cluster, first: u32) -> Option<Vec<Stop>> {
    if !is_row(scenario) {
        return None;
    }
    let trace = run.trace();
    let shown = trace.records_until(first)..trace.records().len();
    let last = |kind| trace.last(shown.clone(), &Sieve::of(&[kind]), &mut |_, record| view::speaks(record));
    let place = last(Kind::Crash).or_else(|| last(Kind::Fault))?;
    let mut stops = vec![Stop {
        at: trace.records()[place].at(),
        event: trace.event_of(place),
        said: Said::Record(place),
    }];
    let (at, event) = (run.end(), trace.events_until(run.end()));
    if let Some(place) = run.violations().iter().position(|broken| broken.property.id == "writes-kept") {
        return Some(vec![Stop { at, event, said: Said::Broken(place) }]);
    }
    let leaders = scenario.nodes().filter(|node| run.inspect_last(*node).is_some_and(|seen| seen.leads));
    if leaders.count() < 2 {
        let broken = breaks(run).find(|stop| matches!(stop.said, Said::Broken(_)));
        stops.extend(broken.map(|Stop { said, .. }| Stop { at, event, said }));
    }
    Some(stops)
}

/// Replaces the sentence for a crash in the run of a row, if other nodes go down with it.
pub(super) fn count_crashes(caption: &mut Caption, record: &Record, run: &dyn Cluster, lang: Lang) {
    let records = run.trace().records();
    let since = &records[records.partition_point(|other| other.at() < record.at())..];
    let at_once = since.iter().take_while(|other| other.at() == record.at());
    let count = at_once.filter(|other| other.kind == Kind::Crash).count();
    if record.kind == Kind::Crash && count > 1 {
        caption.text = said!(lang, "{count} nodes go down at the same time.", count);
    }
}
