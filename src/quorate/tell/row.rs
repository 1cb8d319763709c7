//! Narrates a run that illustrates one row of a real cluster's fault-tolerance table. The title already gives the
//! result, so playback pauses only for the last failure.

use super::{NarrationStep, NarrationSubject, violation_steps};
use crate::model::{FOLLOW_TIMER_NAME, Lang, PROMOTE_TIMER_NAME, said};
use crate::scenario::Scenario;
use crate::sim::{ManualAction, Record, RecordFilter, RecordKind, SimulatedRun};
use crate::survive::has_row_schedule;
use crate::view::{self, Caption};

/// Returns whether a scenario simulates a row of its cluster's failure table.
pub(super) fn is_table_row_scenario(scenario: &Scenario) -> bool {
    // The text states the row's result. It is cleared when the faults are edited, and a lesson has its author's text.
    let is_answered = scenario.cluster.is_some() && !scenario.text.en.is_empty() && scenario.story.is_empty();
    // MySQL failover is driven by operator commands.
    let commands = [PROMOTE_TIMER_NAME, FOLLOW_TIMER_NAME].map(|name| scenario.spec().timer_code(name));
    let is_command = |action: &ManualAction| matches!(action, ManualAction::Timeout { timer, .. } if commands.contains(&Some(*timer)));
    is_answered && has_row_schedule(scenario) && scenario.manual_actions.iter().all(is_command)
}

/// Returns the narration steps after the event `first`, or `None` if the scenario does not illustrate a table row,
/// for example because it was edited.
///
/// The first violation is narrated at the end, unless the run ends with two leaders, in which case the row's result
/// is the split brain. If a failover loses a write, only that loss is narrated.
pub(super) fn table_row_steps(
    scenario: &Scenario,
    run: &dyn SimulatedRun,
    first: u32,
) -> Option<Vec<NarrationStep>> {
    if !is_table_row_scenario(scenario) {
        return None;
    }
    let trace = run.trace();
    let shown = trace.records_until(first)..trace.records().len();
    let last = |kind| {
        trace.last(shown.clone(), &RecordFilter::of(&[kind]), &mut |_, record| view::is_describable(record))
    };
    let place = last(RecordKind::Crash).or_else(|| last(RecordKind::Fault))?;
    let mut stops = vec![NarrationStep::at_record(trace, place, NarrationSubject::Record)];
    let (at, event) = (run.end(), trace.events_until(run.end()));
    if let Some(place) = run.violations().iter().position(|broken| broken.property.id == "writes-kept") {
        return Some(vec![NarrationStep { at, event, said: NarrationSubject::Broken(place) }]);
    }
    let leaders = scenario.nodes().filter(|node| run.inspect_last(*node).is_some_and(|seen| seen.leads));
    if leaders.count() < 2 {
        let broken = violation_steps(run).find(|stop| matches!(stop.said, NarrationSubject::Broken(_)));
        stops.extend(broken.map(|NarrationStep { said, .. }| NarrationStep { at, event, said }));
    }
    Some(stops)
}

/// Replaces the caption of a crash with the number of crashed nodes if several crash at the same time.
pub(super) fn describe_simultaneous_crashes(
    caption: &mut Caption,
    record: &Record,
    run: &dyn SimulatedRun,
    lang: Lang,
) {
    let records = run.trace().records();
    let since = &records[records.partition_point(|other| other.at() < record.at())..];
    let at_once = since.iter().take_while(|other| other.at() == record.at());
    let count = at_once.filter(|other| other.kind == RecordKind::Crash).count();
    if record.kind == RecordKind::Crash && count > 1 {
        caption.text = said!(lang, "{count} nodes go down at the same time.", count);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::LocalizedText;
    use crate::survive::{CLUSTER_PRESETS, Cluster, FailedComponent, FailureStep};

    #[test]
    fn only_a_run_with_the_answer_of_a_row_is_a_row() {
        for ready in CLUSTER_PRESETS.iter() {
            let cluster = Cluster::from_json(ready.document).expect("a cluster");
            let row = cluster.initial_scenario(None);
            for row in cluster.survey().rows.iter().filter(|row| !row.steps.is_empty()) {
                let Ok(run) = cluster.run(&row.steps, row.leader) else { continue };
                assert!(is_table_row_scenario(&run), "{}: {}", ready.id, row.lost.en);
            }
            assert!(is_table_row_scenario(&row), "{}", row.text.en);
            let mut without_losses = cluster.run(&[], None).expect("a run");
            assert!(!is_table_row_scenario(&without_losses));
            without_losses.faults.clone_from(&row.faults);
            assert!(!is_table_row_scenario(&without_losses));
            assert!(!is_table_row_scenario(&Scenario { text: LocalizedText::default(), ..row.clone() }));
            assert!(!is_table_row_scenario(&Scenario { cluster: None, ..row }));
        }
    }

    #[test]
    fn a_clean_shutdown_is_a_row_in_any_wording() {
        let document = r#"{"system": "etcd", "nodes": [{"name": "a"}, {"name": "b"}, {"name": "c"}]}"#;
        let cluster = Cluster::from_json(document).expect("a cluster");
        let mut run = cluster
            .run(&[FailureStep { clean: true, ..FailureStep::lose(vec![FailedComponent::Node(0)]) }], None)
            .expect("a run");
        assert!(is_table_row_scenario(&run));
        run.text.en = "Node a stops.".into();
        assert!(is_table_row_scenario(&run));
    }
}
