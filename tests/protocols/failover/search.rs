//! The search around set-ups of the four systems: it finds the losses that are there, and no others.

use super::documents::read;
use quorate::model::{Lang, NodeId, PROMOTE_TIMER_NAME};
use quorate::scenario::{Scenario, find, from_json, replay, to_json};
use quorate::search::{FailingSchedule, Finder, FinderStatus, Options, Schedules, Shrinker};
use quorate::sim::{ClientPlan, FaultKind, ManualAction, Shutdown};
use serde_json::{Value, json};

const WRITES_KEPT: &str = "writes-kept";

fn search(around: &Scenario, options: Options) -> Option<FailingSchedule> {
    let mut finder = Finder::new(around, options);
    while finder.advance(100_000) == FinderStatus::Running {}
    assert_eq!(finder.cut_short(), 0, "{}", to_json(around));
    finder.found().cloned()
}

fn shrunk(found: &FailingSchedule) -> Scenario {
    let mut shrinker = Shrinker::new(found);
    while !shrinker.advance(100_000) {}
    let small = shrinker.shrunk().expect("what was found breaks again").scenario;
    assert_eq!(from_json(&to_json(&small)).as_ref(), Ok(&small));
    assert!(replay(&small).iter().all(|kept| kept.ok));
    small
}

fn loss(around: &Scenario) -> FailingSchedule {
    let options = Options { schedules: Some(3_000), property: Some(WRITES_KEPT), ..Options::default() };
    let found = search(around, options).unwrap_or_else(|| panic!("no loss around {}", to_json(around)));
    println!("{} {}: schedule {}", around.entry.id, around.id, found.schedule);
    found
}

fn promotes(scenario: &Scenario) -> bool {
    let promote = scenario.spec().timer_code(PROMOTE_TIMER_NAME);
    scenario
        .manual_actions
        .iter()
        .any(|hand| matches!(hand, ManualAction::Timeout { timer, .. } if Some(*timer) == promote))
}

fn variants(scenario: &Scenario) -> Vec<FaultKind> {
    scenario.faults.iter().map(|fault| fault.kind.clone()).filter(FaultKind::is_variant).collect()
}

/// The settings and nodes of a story, and nothing that happens in it.
fn set_up(id: &str) -> Scenario {
    let story = find(id).expect("a scenario");
    Scenario {
        id: id.into(),
        settings: story.settings.clone(),
        ..Scenario::plain(story.entry, story.weights.len())
    }
}

#[test]
fn the_set_up_of_each_story_loses_a_write_and_by_an_operator_only_if_nothing_else_does() {
    for (id, needs_operator) in [
        ("redis-sentinel/wait", false),
        ("redis-sentinel/quick-restart", false),
        ("mysql-semisync/timeout", true),
        ("postgresql-patroni/alone", true),
        ("postgresql-patroni/fence", false),
        ("kafka/last-replica", false),
        ("kafka/watermark", false),
    ] {
        for clients in [Vec::new(), vec![ClientPlan::default()]] {
            let found = loss(&Scenario { clients, ..set_up(id) });
            assert_eq!(promotes(&found.scenario), needs_operator, "{id}");
        }
    }
}

#[test]
fn around_a_promotion_by_hand_an_operator_is_tried_at_once() {
    let story = find("postgresql-patroni/alone").expect("a story");
    let schedules = Schedules::new(story, 0);
    assert!((0..40).any(|number| promotes(&schedules.nth(number))));
    let schedules = Schedules::new(&set_up("postgresql-patroni/alone"), 0);
    assert!(!(0..40).any(|number| promotes(&schedules.nth(number))));
}

#[test]
fn a_loss_is_found_with_the_real_time_outs() {
    for (system, nodes) in
        [("redis-sentinel", 6), ("mysql-semisync", 3), ("postgresql-patroni", 4), ("kafka", 4)]
    {
        let small = shrunk(&loss(&read(system, json!({"nodes": nodes}))));
        assert_eq!(promotes(&small), system == "mysql-semisync", "{}", to_json(&small));
        assert!(small.settings_warning().is_none() && small.faults.len() <= 3, "{}", to_json(&small));
    }
    // There are two primaries only when a schedule has waited for the sentinels.
    let durable = read("redis-sentinel", json!({"nodes": 6, "settings": {"appendonly": true}}));
    let options = Options { schedules: Some(500), property: Some("one-acknowledges"), ..Options::default() };
    assert!(search(&durable, options).is_some_and(|found| found.violation.at.0 > 30_000_000));
}

#[test]
fn shrinking_keeps_the_variants_that_are_needed_and_no_others() {
    let cut = variants(&shrunk(&loss(&set_up("kafka/last-replica"))));
    assert!(
        !cut.is_empty() && cut.iter().all(|kind| kind.shutdown() == Some(Shutdown::PowerLoss)),
        "{cut:?}"
    );
    let options =
        Options { schedules: Some(3_000), property: Some("one-acknowledges"), ..Options::default() };
    let found = search(&patroni(json!({})), options).expect("two primaries");
    println!("two primaries: schedule {}", found.schedule);
    let small = shrunk(&found);
    assert!(matches!(variants(&small)[..], [FaultKind::AgentPause { .. }]), "{}", to_json(&small));
    // Redis without a file forgets in any crash.
    let faults = json!([{"crash": "S1", "from": 400, "until": 500, "power_cut": true}]);
    let scenario = read("redis-sentinel", json!({"nodes": 6, "faults": faults}));
    let violation = quorate::ask::Run::of(&scenario).cluster.violations().first().cloned().expect("a loss");
    assert_eq!(variants(&shrunk(&FailingSchedule { schedule: 0, scenario, violation })), []);
}

/// A system with the time-outs of the storms, and further settings.
fn scaled(system: &str, more: &Value) -> Scenario {
    let (nodes, mut settings) = super::storms::scaled(system);
    settings.as_object_mut().expect("settings").extend(more.as_object().expect("settings").clone());
    read(system, json!({"nodes": nodes, "settings": settings}))
}

fn patroni(more: Value) -> Scenario {
    scaled("postgresql-patroni", &more)
}

/// Set-ups, each with a property that it promises under conditions.
fn safe() -> Vec<(Scenario, &'static str)> {
    let kafka = [(1, false), (2, false), (2, true), (3, true)].map(|(least, eligible)| {
        scaled("kafka", &json!({"min.insync.replicas": least, "eligible.leader.replicas": eligible}))
    });
    let others = [
        patroni(json!({"synchronous_mode": "on"})),
        patroni(json!({"synchronous_mode": "on", "synchronous_mode_strict": true, "failsafe_mode": true})),
        patroni(json!({"synchronous_mode": "quorum"})),
        patroni(json!({"synchronous_mode": "quorum", "synchronous_mode_strict": true})),
        scaled("mysql-semisync", &json!({"rpl_semi_sync_source_enabled": true})),
    ];
    let keeping = kafka.into_iter().chain(others).map(|scenario| (scenario, WRITES_KEPT));
    keeping.chain([(patroni(json!({})), "one-acknowledges")]).collect()
}

#[test]
fn most_schedules_keep_the_conditions_of_a_promise_and_all_are_documents() {
    for (around, property) in safe() {
        let schedules = Schedules::new(&around, 0);
        let drawn: Vec<Scenario> = (1_000..1_060).map(|number| schedules.nth(number)).collect();
        let kept = drawn.iter().filter(|one| one.promises(property));
        assert!(kept.clone().count() > 36, "{}", to_json(&around));
        let takes_power_cuts =
            around.entry.id != "kafka" || around.settings.switch("eligible.leader.replicas");
        let cuts_the_primary =
            |one: &Scenario| one.faults.iter().any(|fault| fault.kind.cuts_power_of(NodeId(0)));
        assert_eq!(kept.clone().any(cuts_the_primary), takes_power_cuts, "{}", to_json(&around));
        drawn.iter().for_each(|one| assert_eq!(from_json(&to_json(one)).as_ref(), Ok(one)));
    }
}

fn nothing_promised_breaks(seed: u64, schedules: u64) {
    let options = Options {
        seed,
        schedules: Some(schedules / safe().len() as u64),
        guaranteed_only: true,
        ..Options::default()
    };
    let found = safe().into_iter().filter_map(|(around, _)| search(&around, options.clone()));
    let told = found
        .map(|found| format!("{} {}", found.violation.witness.sentence(Lang::En), to_json(&shrunk(&found))));
    assert_eq!(told.collect::<Vec<_>>().join("\n"), "");
}

#[test]
fn nothing_that_is_promised_breaks() {
    nothing_promised_breaks(1, 500);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn nothing_that_is_promised_breaks_in_20_000_schedules() {
    nothing_promised_breaks(0, 20_000);
}

/// KIP-966: a broker that was killed is not eligible either, and then the last leader is elected.
#[test]
fn one_power_cut_loses_a_write_in_kafka_if_the_other_eligible_broker_is_killed() {
    for is_clean in [false, true] {
        let faults = json!([
            {"crash": "S2", "from": 500, "until": 1200, "clean": is_clean},
            {"crash": "S1", "from": 1000, "until": 1600, "power_cut": true},
        ]);
        let settings = json!({"min.insync.replicas": 2, "eligible.leader.replicas": true, "broker.session.timeout.ms": 270});
        let scenario = read("kafka", json!({"nodes": 3, "settings": settings, "faults": faults}));
        let run = quorate::ask::Run::of(&scenario).cluster;
        let is_kept = run.violations().iter().all(|violation| violation.property.id != WRITES_KEPT);
        assert_eq!((is_kept, scenario.promises(WRITES_KEPT)), (is_clean, is_clean));
    }
}
