//! The badge and the sweep say the same of a run.

use crate::support::session::Apply;
use crate::support::systems;
use quorate::catalogue::PROTOCOLS;
use quorate::history::recording;
use quorate::model::{NodeId, Span, Time};
use quorate::scenario::{Scenario, find, from_json};
use quorate::session::{FaultEdit, Playback, Session, SessionLoader};
use quorate::sim::{Fault, FaultKind, random_faults};
use quorate::sweep::{RunOutcome, Sweep};
use quorate::verdict::Finding;
use quorate::view::{StatusStyle, VerdictBadge};
use serde_json::json;
use std::collections::BTreeSet;

fn settled(scenario: &Scenario) -> Session {
    let mut session = Session::new(scenario.clone(), None);
    session.compute_to_completion();
    session
}

fn badge_at(session: &mut Session, at: Time) -> VerdictBadge {
    session.apply(Playback::SeekPast(at));
    session.compute_to_completion();
    session.focused().badge()
}

/// The outcome in a sweep, after checking that the badge states it at the start, in the middle and at the end.
fn agreed(scenario: &Scenario) -> RunOutcome {
    let outcome =
        Sweep::new(scenario, Vec::new(), 1, None).and_then(|sweep| sweep.run(0)).expect("a run").outcome;
    let (mut session, end) = (settled(scenario), scenario.duration.0);
    let (before, at_end): (&[StatusStyle], _) = match outcome {
        RunOutcome::Fine => (&[StatusStyle::Good], StatusStyle::Good),
        RunOutcome::Undecided => (&[StatusStyle::Unknown], StatusStyle::Unknown),
        RunOutcome::Lost | RunOutcome::Unsafe | RunOutcome::Stuck => {
            (&[StatusStyle::Later, StatusStyle::Bad], StatusStyle::Bad)
        }
    };
    for (at, faces) in [(0, before), (end / 2, before), (end, &[at_end])] {
        let badge = badge_at(&mut session, Time(at));
        assert!(
            badge.outcome() == outcome && faces.contains(&badge.style),
            "{outcome:?}, {badge:?} at {at}: {scenario:?}"
        );
    }
    outcome
}

/// Two of three Raft nodes crash for good, and the run ends before a deadline has passed.
fn without_quorum(duration: u32) -> Scenario {
    let faults = ["S1", "S2"].map(|node| json!({"crash": node, "from": duration - 600}));
    let document =
        json!({"version": 1, "protocol": "raft", "nodes": 3, "duration": duration, "faults": faults});
    from_json(&document.to_string()).expect("a scenario")
}

#[test]
fn a_run_that_ends_without_a_quorum_is_stuck_though_no_property_fails() {
    let scenario = without_quorum(1_600);
    assert_eq!(agreed(&scenario), RunOutcome::Stuck);
    let mut session = settled(&scenario);
    assert!(session.run().violations().is_empty() && session.run().stuck().is_empty());
    let seen =
        [500, 1_600].map(|ms| badge_at(&mut session, Time::ms(ms))).map(|badge| (badge.finding, badge.style));
    assert_eq!(seen, [StatusStyle::Later, StatusStyle::Bad].map(|face| (Some(Finding::NoService), face)));
    session.apply(FaultEdit::Remove(0));
    assert_eq!(
        badge_at(&mut session, Time::ms(1_600)).style,
        StatusStyle::Good,
        "the verdict is that of the new run"
    );
}

#[test]
fn they_agree_on_random_runs_of_every_protocol() {
    let mut seen = BTreeSet::new();
    for (entry, first) in PROTOCOLS.iter().zip((0..).step_by(4)) {
        for seed in first..first + 4 {
            let mut scenario = Scenario { seed, duration: Span::ms(1_200), ..systems::plain(entry, 4) };
            let mut faults = random_faults(seed, 4, 3, Time::ms(100), Time::ms(900));
            // Some faults last for good, and up to three nodes stay down.
            faults.iter_mut().step_by(2).filter(|_| seed % 3 == 0).for_each(|fault| fault.until = None);
            let crash = |node| FaultKind::crash(node);
            let down = NodeId::all((seed % 4) as usize);
            faults.extend(down.map(|node| Fault::new(crash(node), Time::ms(700), None)));
            scenario.faults = faults;
            seen.insert(agreed(&scenario));
        }
    }
    assert!(seen.contains(&RunOutcome::Fine) && seen.contains(&RunOutcome::Stuck), "{seen:?}");
}

#[test]
fn they_agree_on_each_outcome() {
    let story = |id| agreed(find(id).expect("a story"));
    assert_eq!(story("raft/leader-crash"), RunOutcome::Fine);
    assert_eq!(story("vote/blocked"), RunOutcome::Stuck);
    assert_eq!(story("paxos/unsafe-thresholds"), RunOutcome::Unsafe);
    assert_eq!(story("raft/figure-8"), RunOutcome::Lost);
    let twin = json!({"version": 1, "protocol": "paxos", "duration": 100, "liars": [{"twin": "S1"}]});
    assert_eq!(agreed(&from_json(&twin.to_string()).expect("a scenario")), RunOutcome::Fine);
    let flooded = json!({"version": 1, "protocol": "pbft", "duration": 20, "clients": vec![json!({"window": 1000}); 5]});
    assert_eq!(agreed(&from_json(&flooded.to_string()).expect("a scenario")), RunOutcome::Undecided);
}

#[test]
fn a_property_is_named_before_it_breaks_and_with_the_write_that_it_loses() {
    let mut session = settled(find("raft/figure-8").expect("a story"));
    for (at, face) in [(Time(0), StatusStyle::Later), (session.run().end(), StatusStyle::Bad)] {
        let badge = badge_at(&mut session, at);
        let named = badge.finding.and_then(Finding::property).map(|property| property.id);
        assert_eq!((named, badge.style, badge.also_lost_write), (Some("leader-completeness"), face, true));
    }
}

#[test]
fn the_end_of_a_run_is_not_judged_before_it_is_computed() {
    // This clock leaves no time to compute at once.
    thread_local!(static NOW: std::cell::Cell<f64> = const { std::cell::Cell::new(0.0) });
    let mut session =
        SessionLoader::new(without_quorum(1_600), None, || NOW.replace(NOW.get() + 100.0)).finish();
    let mut slices = 0;
    while session.computing().is_some() {
        assert_eq!(session.focused().badge().style, StatusStyle::Good);
        session.tick(0.0, || false);
        slices += 1;
    }
    assert!(slices > 1);
    assert_eq!(session.focused().badge().finding, Some(Finding::NoService));
}

#[test]
fn a_follower_that_reaches_only_its_leader_is_not_left_behind() {
    let faults = json!([{"cut": {"from": ["S5"], "to": ["S2", "S3", "S4"]}, "from": 0}]);
    let document = json!({"version": 1, "protocol": "raft", "nodes": 5, "leader": "S1", "faults": faults});
    let badge = settled(&from_json(&document.to_string()).expect("a scenario")).focused().badge();
    assert_eq!((badge.finding, badge.lagging_node_count), (None, 0));
}

#[test]
fn a_recording_is_judged_by_its_properties() {
    let etcd =
        recording::read(include_bytes!("../../examples/etcd/leader-killed.jsonl")).expect("a recording");
    assert_eq!(settled(&etcd).focused().badge().style, StatusStyle::Good);
}
