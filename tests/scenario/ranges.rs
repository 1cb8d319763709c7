//! The ranges of a parameter, held against runs with every value.

use quorate::model::{NodeId, Op, Time};
use quorate::scenario::{Parameter, Scenario, find, from_json};
use quorate::sim::{Progress, RecordKind, SimulatedRun};
use quorate::sweep::{OutcomeRange, RangeSearch, RunOutcome};
use std::ops::RangeInclusive;

fn ranges(
    scenario: &Scenario,
    parameter: Parameter,
    range: RangeInclusive<u64>,
    tries: usize,
) -> Vec<OutcomeRange> {
    let mut search = RangeSearch::new(scenario, parameter, range.clone(), tries).expect("a valid range");
    while search.advance() {}
    let found = search.ranges();
    let ends =
        found.first().zip(found.last()).map(|(first, last)| *first.values.start()..=*last.values.end());
    assert_eq!(ends, Some(range), "{}", scenario.id);
    assert!(found.windows(2).all(|pair| pair[0].values.end() + 1 == *pair[1].values.start()), "{found:?}");
    let has_words = |words: &quorate::scenario::LocalizedText| {
        [&words.en, &words.zh].iter().all(|text| !text.is_empty() && !text.contains('{'))
    };
    assert!(found.iter().all(|range| has_words(&range.label) && has_words(&range.description)), "{found:?}");
    found
}

fn run(scenario: &Scenario, parameter: Parameter, value: u64) -> Box<dyn SimulatedRun> {
    let mut run = parameter.with(scenario, value).expect("a valid value").run();
    while run.advance(10_000) == Progress::Running {}
    run
}

fn told(found: &[OutcomeRange]) -> Vec<(u64, u64, &str)> {
    found.iter().map(|own| (*own.values.start(), *own.values.end(), own.label.en.as_str())).collect()
}

#[test]
fn a_crash_of_the_leader_leaves_the_client_in_doubt_between_request_and_answer() {
    let scenario = find("raft/in-both").expect("a scenario");
    let found = ranges(scenario, Parameter::Start(1), 280_000..=340_000, 400);
    assert_eq!(
        told(&found),
        [
            (280_000, 301_000, "a request times out"),
            (301_001, 321_000, "a write arrives but times out"),
            (321_001, 340_000, "there is an outage"),
        ]
    );
    // The same, read from the history and the trace.
    for (value, is_unheard, tries_again) in
        [(301_000, true, true), (301_001, false, true), (321_000, false, true), (321_001, false, false)]
    {
        let run = run(scenario, Parameter::Start(1), value);
        let write = run
            .history()
            .operations()
            .iter()
            .find(|one| one.called == Time::ms(300))
            .expect("the write of c");
        assert!(matches!(write.command.op, Op::Write { .. }));
        assert_eq!(
            run.trace().of_kind(RecordKind::Unheard).any(|(_, record)| record.at() == Time::ms(301)),
            is_unheard
        );
        assert_eq!(write.tries > 1, tries_again, "at {value} µs");
    }
}

/// The page's few tries must find what a run with each millisecond near the fault shows.
#[test]
fn the_ranges_of_every_first_story_hold_at_every_millisecond_near_its_faults() {
    for scenario in super::first_stories() {
        for parameter in
            (0..scenario.faults.len()).flat_map(|place| [Parameter::Start(place), Parameter::End(place)])
        {
            let (range, present) = parameter.range(scenario).zip(parameter.value(scenario)).expect("a fault");
            let found = ranges(scenario, parameter, range.clone(), 400);
            let near = (present.saturating_sub(20_000)..=present + 20_000).step_by(1_000);
            let borders = found.iter().flat_map(|own| [*own.values.start(), *own.values.end()]);
            for value in near.chain(borders).filter(|value| range.contains(value)) {
                let own = found.iter().find(|own| own.values.contains(&value)).expect("a range");
                let context = format!("{} {parameter:?} at {value} µs: {:?}", scenario.id, told(&found));
                let outcome = RunOutcome::of(&*run(scenario, parameter, value));
                assert!(outcome == own.outcome || !own.is_examined, "{context}");
                // The description of a single value lists all that is true of its run.
                let alone = ranges(scenario, parameter, value..=value, 1).remove(0);
                let is_true = match own.label.en.as_str() {
                    "no later request fails" => ["times out", "is rejected"]
                        .iter()
                        .all(|failure| !alone.description.en.contains(failure)),
                    label => alone.description.en.contains(label),
                };
                assert!(is_true || !own.is_examined, "{alone:?} in {context}");
            }
        }
    }
}

#[test]
fn a_weight_can_break_only_a_pinned_threshold() {
    let free = find("raft/in-both").expect("a scenario");
    let weight = Parameter::Weight(NodeId(0));
    assert!(ranges(free, weight, 1..=5, 400).iter().all(|own| own.color_class != "tone-bad"));
    let pinned =
        from_json(r#"{"version": 1, "protocol": "raft", "duration": 600, "thresholds": {"elect": 3}}"#);
    let found = ranges(&pinned.expect("a scenario"), weight, 1..=5, 400);
    assert_eq!(
        found.last().map(|own| (own.values.clone(), own.label.en.as_str())),
        Some((2..=5, "quorums can be disjoint"))
    );
}

#[test]
fn values_far_from_the_fault_are_not_examined_if_there_are_too_few_tries() {
    let scenario = find("raft/leader-crash").expect("a scenario");
    let found = ranges(scenario, Parameter::Fault(0), 0..=2_000_000, 96);
    let [first, examined @ .., last] = &found[..] else { panic!("{found:?}") };
    assert!(
        [first, last].iter().all(|own| !own.is_examined && own.outcome == RunOutcome::Undecided),
        "{found:?}"
    );
    assert!(examined.len() > 6 && examined.iter().all(|own| own.is_examined), "{:?}", told(&found));
    assert!(examined.iter().any(|own| own.values.contains(&1_010_000)));
}

#[test]
fn a_stake_that_can_fork_alone_is_a_range_of_its_own() {
    let scenario = find("tendermint/stakes").expect("a scenario");
    let found = ranges(scenario, Parameter::Weight(NodeId(0)), 0..=61, 400);
    let last = found.last().expect("a range");
    assert_eq!(
        (last.label.en.as_str(), last.color_class),
        ("Mallory alone has enough votes to fork the log by lying", "tone-bad")
    );
    let forks = |votes| {
        let other = Parameter::Weight(NodeId(0)).with(scenario, votes).expect("a valid value");
        other.fork_sides(quorate::model::NodeSet::only(NodeId(0))).is_some()
    };
    assert!(last.values.clone().all(forks) && !forks(last.values.start() - 1), "{found:?}");
}

#[test]
fn a_point_that_only_some_runs_reach_tells_ranges_apart() {
    let document = r#"{"version": 1, "protocol": "average", "duration": 600, "clients": [], "weights": [9, 1, 4, 6, 2],
        "faults": [{"cut": {"from": ["S1"], "to": ["S2"]}, "from": 30, "until": 40}]}"#;
    let found = ranges(&from_json(document).expect("a document"), Parameter::End(0), 40_000..=200_000, 400);
    let said: Vec<&str> = found.iter().map(|own| own.label.en.as_str()).collect();
    assert_eq!(said, ["no failure was found", "the mean has changed"]);
}

#[test]
fn a_pause_that_is_fenced_off_is_told_from_one_that_is_harmless() {
    let (scenario, pause) = (find("lock-service/fencing").expect("a scenario"), Parameter::Fault(0));
    let found = ranges(scenario, pause, 300_000..=700_000, 400);
    let refused =
        from_json(r#"{"version": 1, "protocol": "lock-service", "claims": [{"rule": "RefuseToken"}]}"#);
    let claims = refused.expect("a document").claims;
    let is_refused = |value| {
        let moved = Scenario {
            claims: claims.clone(),
            ..pause.with(&scenario.without_annotations(), value).expect("a time")
        };
        quorate::scenario::replay(&moved).iter().all(|kept| kept.ok)
    };
    let stale = found.iter().find(|own| own.values.contains(&500_000)).expect("a range");
    assert_eq!(stale.label.en, "a holder’s token goes stale", "{found:?}");
    assert!(is_refused(500_000) && !is_refused(700_000) && !stale.values.contains(&700_000), "{found:?}");
}

#[test]
fn where_runs_have_the_same_outcome_a_weight_is_labelled_with_the_crashes_tolerated() {
    let found = ranges(
        find("majority-lock/two-clients").expect("a scenario"),
        Parameter::Weight(NodeId(0)),
        0..=5,
        96,
    );
    assert_eq!(
        told(&found),
        [
            (0, 0, "the cluster tolerates 1 crash"),
            (1, 1, "the cluster tolerates 2 crashes"),
            (2, 3, "the cluster tolerates 1 crash"),
            (4, 5, "a single crash can stop the cluster"),
        ]
    );
}

#[test]
fn the_value_that_is_chosen_tells_ranges_apart() {
    let found = ranges(find("paxos/adopts").expect("a scenario"), Parameter::Weight(NodeId(2)), 0..=3, 400);
    assert_eq!(told(&found), [(0, 0, "“b” is chosen"), (1, 3, "“a” is chosen")]);
}

#[test]
fn a_partition_loses_a_write_from_some_length_on() {
    let scenario = find("redis-sentinel/wait").expect("a story");
    let found = ranges(scenario, Parameter::End(0), 410_000..=scenario.duration.0, 400);
    let (first, last) = (&found[0], &found[found.len() - 1]);
    assert_eq!(
        (first.outcome, last.label.en.as_str()),
        (RunOutcome::Fine, "a write is lost"),
        "{:?}",
        told(&found)
    );
    assert_eq!(first.label.en, "no later request fails");
    assert!(last.values.contains(&1_400_000), "{:?}", told(&found));
    for range in &found {
        let run = run(scenario, Parameter::End(0), *range.values.start());
        let is_lost = run.violations().iter().any(|broken| broken.property.id == "writes-kept");
        assert_eq!(is_lost, range.label.en == "a write is lost", "{:?}", told(&found));
    }
}

#[test]
fn the_ranges_say_what_happens_in_the_run() {
    let labels = |scenario: &Scenario, parameter, range| {
        let mut search = RangeSearch::new(scenario, parameter, range, 400).expect("a search");
        while search.advance() {}
        Vec::from_iter(search.ranges().into_iter().map(|range| range.label.en))
    };
    let split =
        labels(find("raft/partitioned-leader").expect("a scenario"), Parameter::Weight(NodeId(0)), 1..=3);
    assert_eq!(split[1..], ["the quorum is lost", "the cut-off side continues"]);
    let commit = super::causes::scenario(
        serde_json::json!({"protocol": "two-phase-commit", "nodes": 3, "duration": 300,
        "network": {"delay": 10}, "clients": [{"start": 10, "limit": 1, "target": "S2", "asks": "pair", "retry": 3000}],
        "faults": [{"crash": "S1", "from": 35}]}),
    );
    assert_eq!(
        labels(&commit, Parameter::Start(0), 35_000..=100_000),
        ["participants are blocked in doubt", "transactions commit, then the cluster is stuck"]
    );
    let vote = labels(find("vote/blocked").expect("a scenario"), Parameter::Start(0), 0..=100_000);
    assert_eq!(vote, ["the cluster is stuck", "a motion passes"]);
}
