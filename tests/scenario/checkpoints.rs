//! Runs that start from a checkpoint, compared with runs that start at time zero.

use quorate::check::resume;
use quorate::model::Time;
use quorate::scenario::{Parameter, Scenario, find, gallery};
use quorate::sim::{Progress, SimulatedRun};
use quorate::verdict::RunSummary;

/// Simulates a scenario up to its first event at or after a time.
fn paused(scenario: &Scenario, at: Time) -> Box<dyn SimulatedRun> {
    let mut run = scenario.run();
    while run.computed() < at && run.advance(1) == Progress::Running {}
    run
}

fn assert_same(mut resumed: Box<dyn SimulatedRun>, scenario: &Scenario) {
    let mut fresh = scenario.run();
    let [one, other] = [&mut resumed, &mut fresh].map(|run| {
        while run.advance(10_000) == Progress::Running {}
        let checks = format!(
            "{:?}",
            (
                run.standings(),
                run.violations(),
                run.stuck(),
                run.overdue(),
                run.undecided(),
                run.write_paths()
            )
        );
        (run.trace().digest(), checks, RunSummary::of(&**run))
    });
    assert_eq!(one, other, "{} with {:?}", scenario.id, scenario.faults);
}

/// Moves a fault in each of three ways, and returns how many runs were compared.
fn compare(scenario: &Scenario, fault: usize, fifths: &[u64]) -> usize {
    let mut count = 0;
    for parameter in [Parameter::Fault(fault), Parameter::Start(fault), Parameter::End(fault)] {
        let Some((least, most)) = parameter.range(scenario).map(|range| range.into_inner()) else { continue };
        let Some(latest) = parameter.with(scenario, most) else { continue };
        for moved in
            fifths.iter().filter_map(|fifths| parameter.with(scenario, least + (most - least) * fifths / 5))
        {
            let start = moved.faults[fault].from;
            let (mut checkpoint, mut run) = (paused(&latest, Time(start.0 * 3 / 4)), moved.run());
            // The outcome bar resumes from copies that were themselves resumed.
            let mut copy = latest.run();
            run.thin_checkpoints();
            if resume(&mut *copy, &mut *checkpoint) && resume(&mut *run, &mut *copy) {
                assert_eq!(run.trace().events(), checkpoint.trace().events());
                assert_same(run, &moved);
                count += 1;
            } else {
                let is_ahead =
                    moved.faults[fault].enabled && checkpoint.computed() < start && start < run.end();
                assert!(!is_ahead, "{} {parameter:?} is refused", scenario.id);
            }
        }
    }
    count
}

#[test]
fn a_resumed_run_of_a_first_story_equals_a_fresh_one() {
    let count: usize = super::first_stories().into_iter().map(|story| compare(story, 0, &[1, 3])).sum();
    assert!(count > 60, "only {count} runs were compared");
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn a_resumed_run_equals_a_fresh_one_for_every_fault_in_the_gallery() {
    let scenarios = gallery().iter().map(|(_, scenario)| scenario).filter(|scenario| !scenario.has_script());
    let faults =
        scenarios.flat_map(|scenario| (0..scenario.faults.len()).map(move |fault| (scenario, fault)));
    let count: usize = faults.map(|(scenario, fault)| compare(scenario, fault, &[1, 2, 4])).sum();
    assert!(count > 500, "only {count} runs were compared");
}

#[test]
fn a_checkpoint_after_the_start_of_the_fault_is_refused() {
    let scenario = find("raft/in-both").expect("a scenario");
    let [early, late] =
        [100_000, 2_000_000].map(|at| Parameter::Fault(0).with(scenario, at).expect("a valid time"));
    let mut run = early.run();
    assert!(!resume(&mut *run, &mut *paused(&late, Time::ms(100))));
    assert_same(run, &early);
}

#[test]
fn a_run_resumes_during_a_fault_whose_end_is_moved() {
    let mut count = 0;
    for story in super::first_stories() {
        for (index, fault) in story.faults.iter().enumerate() {
            let Some(until) = fault.until else { continue };
            let Some(later) = Parameter::End(index).with(story, until.0 + 50_000) else { continue };
            assert!(!resume(&mut *story.run(), &mut *paused(&later, until)), "{}", story.id);
            let mut run = story.run();
            if resume(&mut *run, &mut *paused(&later, Time(fault.from.0.midpoint(until.0)))) {
                assert_same(run, story);
                count += 1;
            }
        }
    }
    assert!(count > 10, "only {count} runs were compared");
}

#[test]
fn a_run_resumes_before_a_power_failure() {
    assert_eq!(compare(find("kafka/last-replica").expect("a scenario"), 2, &[1, 3]), 6);
}

#[test]
fn a_resumed_run_keeps_a_fault_that_begins_at_the_time_of_its_checkpoint() {
    let scenario = find("raft/one-liar").expect("a scenario");
    let earlier = Parameter::End(0).with(scenario, 80_000).expect("a valid time");
    let later = Parameter::End(0).with(scenario, 200_000).expect("a valid time");
    let mut run = earlier.run();
    assert_eq!(earlier.faults[0].from, Time(0));
    assert!(resume(&mut *run, &mut *later.run()));
    assert_same(run, &earlier);
}
