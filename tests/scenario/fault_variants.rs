//! A clean shutdown, a power failure and an agent pause stay what they are, whatever is done to them.

use crate::support::session::Apply;
use quorate::ask::Run;
use quorate::catalogue::find;
use quorate::model::{NodeId, Time};
use quorate::scenario::{Scenario, from_json, from_link, to_json, to_link};
use quorate::search::{FailingSchedule, Schedules, Shrinker};
use quorate::session::{FaultEdit, Playback, Session, SetupEdit, Side};
use quorate::sim::{Fault, FaultKind, RecordKind, Shutdown};
use quorate::sweep::{Axis, Sweep};
use serde_json::json;

use Variant::{Agent, Clean, Plain, PowerCut};

#[derive(Clone, Copy, Debug, PartialEq)]
enum Variant {
    Plain,
    Clean,
    PowerCut,
    Agent,
}

fn variant_of(kind: &FaultKind) -> Variant {
    match kind.shutdown() {
        Some(Shutdown::Clean) => Clean,
        Some(Shutdown::PowerLoss) => PowerCut,
        None if matches!(kind, FaultKind::AgentPause { .. }) => Agent,
        Some(Shutdown::Killed) | None => Plain,
    }
}

/// S1 is stopped cleanly, and S2 crashes.
fn stop_and_crash() -> Scenario {
    let faults =
        json!([{"crash": "S1", "from": 500, "until": 800, "clean": true}, {"crash": "S2", "from": 900}]);
    from_json(&json!({"version": 1, "protocol": "raft", "faults": faults}).to_string()).expect("a scenario")
}

/// The start in ms and the variant of each fault, as the run has them. Asserts that a document keeps just these.
fn variants(scenario: &Scenario) -> Vec<(u64, Variant)> {
    assert_eq!(from_json(&to_json(scenario)).as_ref(), Ok(scenario));
    scenario.run().faults().iter().map(|fault| (fault.from.0 / 1_000, variant_of(&fault.kind))).collect()
}

fn drag(session: &mut Session, place: usize, ms: u64) {
    let fault = session.scenario().faults[place].moved_to(Time::ms(ms));
    session.apply(FaultEdit::Set(place, fault));
}

#[test]
fn a_clean_stop_survives_dragging() {
    let mut session = Session::new(stop_and_crash(), None);
    drag(&mut session, 0, 900);
    drag(&mut session, 1, 500);
    assert_eq!(variants(session.scenario()), [(900, Clean), (500, Plain)]);
    let varied = quorate::scenario::Parameter::Fault(0).with(session.scenario(), 20_000).expect("a fault");
    assert_eq!(variants(&varied), [(20, Clean), (500, Plain)]);
}

#[test]
fn a_pause_in_the_place_of_a_clean_stop_is_plain() {
    let mut session = Session::new(stop_and_crash(), None);
    let pause = Fault::new(FaultKind::Pause { node: NodeId(0) }, Time::ms(500), None);
    session.apply(FaultEdit::Set(0, pause));
    assert_eq!(variants(session.scenario()), [(500, Plain), (900, Plain)]);
}

#[test]
fn a_clean_stop_survives_forking_and_each_run_has_its_own() {
    let mut session = Session::new(stop_and_crash(), None);
    session.apply(SetupEdit::Fork);
    session.apply(Playback::Look(Side::Second));
    drag(&mut session, 0, 100);
    session.apply(Playback::Seek(Time(0)));
    session.apply(FaultEdit::permanent(FaultKind::Crash {
        node: NodeId(2),
        amnesia: false,
        shutdown: Shutdown::Clean,
    }));
    session.apply(Playback::Look(Side::First));
    session.apply(SetupEdit::Protocol(find("zab").expect("a protocol")));
    assert_eq!(variants(session.scenario()), [(500, Clean), (900, Plain)]);
    let second = session.scenario().swapped().expect("two runs");
    assert_eq!(variants(&second), [(100, Clean), (900, Plain), (0, Clean)]);
}

#[test]
fn a_clean_stop_survives_sweeping() {
    let axis = Axis::parse("faults[0]=0..200/3").expect("an axis");
    let sweep = Sweep::new(&stop_and_crash(), vec![axis], 1, None).expect("a sweep");
    let all = (0..sweep.run_count()).map(|point| variants(&sweep.scenario(point).expect("a point").1));
    assert_eq!(Vec::from_iter(all), [0, 100, 200].map(|ms| [(ms, Clean), (900, Plain)]));
}

#[test]
fn the_faults_of_a_schedule_survive_its_document() {
    let schedules = Schedules::new(&stop_and_crash(), 0);
    for schedule in (0..100).map(|number| schedules.nth(number)) {
        assert_eq!(from_json(&to_json(&schedule)).expect("a scenario").faults, schedule.faults);
    }
}

#[test]
fn a_clean_stop_survives_shrinking() {
    // S1 has the only vote, and comes back without its disk. The first stop is needless.
    let faults = json!([
        {"crash": "S3", "from": 13, "until": 17, "clean": true},
        {"crash": "S1", "from": 613, "until": 677, "clean": true, "amnesia": true},
    ]);
    let document =
        json!({"version": 1, "protocol": "raft", "weights": [1, 0, 0], "leader": "S1", "faults": faults});
    let scenario = from_json(&document.to_string()).expect("a scenario");
    let violation = Run::of(&scenario).cluster.violations().first().cloned().expect("a violation");
    let mut shrinker = Shrinker::new(&FailingSchedule { schedule: 0, scenario, violation });
    while !shrinker.advance(100_000) {}
    let shrunk = variants(&shrinker.shrunk().expect("a failure").scenario);
    assert!(matches!(shrunk[..], [(..613, Clean)]), "{shrunk:?}");
}

/// S1 loses power, the agent of S2 pauses, and S3 crashes.
fn cut_and_frozen() -> Scenario {
    let faults = json!([
        {"crash": "S1", "from": 500, "until": 800, "power_cut": true},
        {"pause": "S2", "from": 600, "agent": true},
        {"crash": "S3", "from": 900},
    ]);
    let document = json!({"version": 1, "protocol": "postgresql-patroni", "faults": faults});
    from_json(&document.to_string()).expect("a scenario")
}

#[test]
fn a_power_cut_and_a_pause_of_an_agent_survive_dragging_forking_and_a_link() {
    let mut session = Session::new(cut_and_frozen(), None);
    drag(&mut session, 0, 900);
    drag(&mut session, 2, 500);
    session.apply(SetupEdit::Fork);
    session.apply(Playback::Look(Side::Second));
    drag(&mut session, 1, 100);
    let (linked, _) = from_link(&to_link(session.scenario(), None)).expect("a link").expect("a scenario");
    assert_eq!(variants(&linked), [(900, PowerCut), (600, Agent), (500, Plain)]);
    assert_eq!(variants(&linked.swapped().expect("two runs")), [(900, PowerCut), (100, Agent), (500, Plain)]);
}

#[test]
fn a_node_without_an_agent_pauses_whole_and_the_document_keeps_the_variant() {
    let raft = cut_and_frozen().with_protocol(find("raft").expect("a protocol"));
    assert_eq!(variants(&raft), [(500, PowerCut), (600, Plain), (900, Plain)]);
    assert_eq!(variants(&raft.with_protocol(cut_and_frozen().entry)), variants(&cut_and_frozen()));
}

fn patroni(faults: serde_json::Value) -> Scenario {
    let document = json!({"version": 1, "protocol": "postgresql-patroni", "faults": faults});
    from_json(&document.to_string()).expect("a scenario")
}

/// Returns the times in ms of a run's records of one kind.
fn times_of(kind: RecordKind, scenario: &Scenario) -> Vec<u64> {
    Run::of(scenario).cluster.trace().of_kind(kind).map(|(_, record)| record.at().0 / 1_000).collect()
}

#[test]
fn an_agent_pause_and_a_full_pause_that_start_together_both_take_effect() {
    let agent = json!({"pause": "S1", "from": 500, "until": 900, "agent": true});
    for until in [700, 900] {
        let full = json!({"pause": "S1", "from": 500, "until": until});
        for (faults, expected) in [([&agent, &full], [Agent, Plain]), ([&full, &agent], [Plain, Agent])] {
            let scenario = patroni(json!(faults));
            assert_eq!(variants(&scenario), expected.map(|variant| (500, variant)));
            assert_eq!(
                [RecordKind::Pause, RecordKind::Resume].map(|kind| times_of(kind, &scenario)),
                [[500], [until]]
            );
            for edit in [FaultEdit::Remove(0), FaultEdit::Enable(0, false)] {
                let mut session = Session::new(scenario.clone(), None);
                session.apply(edit);
                assert_eq!(variants(session.scenario()), [(500, expected[1])]);
            }
        }
    }
}

#[test]
fn smoke_a_crash_and_a_power_failure_that_start_together_stay_distinct() {
    let power = json!({"crash": "S1", "from": 500, "until": 600, "power_cut": true});
    let scenario = patroni(json!([{"crash": "S1", "from": 500, "until": 900}, power]));
    assert_eq!(variants(&scenario), [(500, Plain), (500, PowerCut)]);
    assert_eq!(times_of(RecordKind::Boot, &scenario).last(), Some(&900));
}

#[test]
fn a_power_failure_overrides_a_simultaneous_crash_in_either_order() {
    let crash = json!({"crash": "S1", "from": 300, "until": 900});
    let power = json!({"crash": "S1", "from": 300, "until": 1200, "power_cut": true});
    let sends = |faults| times_of(RecordKind::Send, &patroni(faults));
    let expected = sends(json!([power]));
    assert_eq!(sends(json!([crash, power])), expected);
    assert_eq!(sends(json!([power, crash])), expected);
}

#[test]
fn a_crash_overrides_a_simultaneous_clean_shutdown_in_either_order() {
    let crash = json!({"crash": "S1", "from": 300, "until": 900});
    let clean = json!({"crash": "S1", "from": 300, "until": 900, "clean": true});
    let sends = |faults| times_of(RecordKind::Send, &patroni(faults));
    let expected = sends(json!([crash]));
    assert_ne!(sends(json!([clean])), expected);
    assert_eq!(sends(json!([crash, clean])), expected);
    assert_eq!(sends(json!([clean, crash])), expected);
}

#[test]
fn a_paused_node_cannot_shut_down_cleanly() {
    let stop = json!({"crash": "S1", "from": 200, "clean": true});
    let pause = |node: &str, from: u64, until: u64| json!({"pause": node, "from": from, "until": until});
    for (faults, expected) in [
        (json!([stop, pause("S1", 100, 500)]), Plain),
        (json!([pause("S1", 200, 500), stop]), Plain),
        (json!([stop, pause("S1", 200, 500)]), Clean),
        (json!([stop, pause("S1", 100, 200)]), Plain),
        (json!([pause("S1", 100, 200), stop]), Clean),
        (json!([stop, pause("S1", 100, 150)]), Clean),
        (json!([stop, pause("S2", 100, 500)]), Clean),
    ] {
        let scenario = from_json(&json!({"version": 1, "protocol": "raft", "faults": faults}).to_string())
            .expect("a scenario");
        let run = scenario.run();
        let crash = run.faults().iter().find(|fault| fault.kind.shutdown().is_some()).expect("the crash");
        assert_eq!(variant_of(&crash.kind), expected, "{faults}");
    }
}
