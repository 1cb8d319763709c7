//! Promises that hold under assumptions: as long as the catalogue's assumptions hold in a scenario, nothing
//! breaks; and if something breaks, the catalogue names the violated assumption.

use crate::support::any_scenario::Dice;
use quorate::catalogue::{Entry, PROTOCOLS};
use quorate::model::{Key, Lang, NodeId, Op, SettingKind, SettingValue, Span, SpanRange, Time, Value};
use quorate::scenario::{Scenario, find, from_json, to_json};
use quorate::sim::{Clock, Delay, Fault, FaultKind, ManualAction, Progress};

/// The number of scenarios tried per protocol; `QUORATE_CONDITIONS` overrides it.
const CONDITIONS: u64 = 200;

/// The properties promised under assumptions that break, each with whether it is promised in this scenario.
fn broken(scenario: &Scenario) -> Vec<(String, bool)> {
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    let Scenario { entry, settings, .. } = scenario;
    let known = run.violations().iter().filter(|violation| {
        entry.unpromised(violation.property.id).is_some_and(|known| !known.assumes.is_empty())
    });
    let told = known.map(|violation| {
        (violation.witness.sentence(Lang::En), entry.promises(violation.property.id, run.plan(), settings))
    });
    told.collect()
}

/// A random time; the possible values are of very different sizes.
fn span(dice: &mut Dice) -> u64 {
    (1 + dice.below(16)) * [1_000, 4_000, 16_000, 40_000][dice.below(4) as usize]
}

/// A random scenario close to the point where the assumptions stop holding.
fn conditions(entry: &'static Entry, seed: u64) -> Scenario {
    let dice = &mut Dice::new(seed);
    let mut made = find(entry.scenarios[0].0).expect("the default scenario").clone();
    made.seed = dice.below(1 << 20);
    made.duration = Span(2_000_000);
    for setting in entry.spec.settings {
        if dice.below(3) > 0 {
            continue;
        }
        let (one, other) = (span(dice), span(dice));
        let value = match setting.kind {
            SettingKind::Span { .. } => SettingValue::Span(Span(one)),
            SettingKind::Range { .. } => {
                SettingValue::Range(SpanRange { least: Span(one.min(other)), most: Span(one.max(other)) })
            }
            SettingKind::Switch { .. } => SettingValue::Switch(dice.below(2) == 0),
            SettingKind::Choice { options, .. } => {
                SettingValue::Choice(dice.below(options.len() as u64) as u8)
            }
            SettingKind::Links | SettingKind::Number { .. } => continue,
        };
        made.settings.set(setting.id, value);
    }
    let nodes = made.weights.len();
    if dice.below(2) == 0 {
        let (one, other) = (span(dice) / 2, span(dice) / 2);
        made.network.delay = Delay::Uniform { least: one.min(other), most: one.max(other) };
    }
    if dice.below(4) == 0 {
        made.network.duplicate_ppm = 200_000;
    }
    if dice.below(3) == 0 {
        made.disk = Delay::Uniform { least: 0, most: span(dice) / 2 };
    }
    if dice.below(2) == 0 {
        let drift = |dice: &mut Dice| [0, 0, 10_000, 100_000, 500_000][dice.below(5) as usize];
        made.clocks = (0..nodes).map(|_| Clock { offset: 0, drift_ppm: drift(dice) - drift(dice) }).collect();
    }
    made.faults.clear();
    for _ in 0..dice.below(3) {
        let node = NodeId::at(dice.below(nodes as u64) as usize);
        let from = Time(dice.below(made.duration.0));
        let kind = FaultKind::crash(node);
        made.faults.push(Fault::new(kind, from, None));
    }
    // Requests that overlap.
    for number in 0..dice.below(30) {
        let (node, key) = (NodeId::at(dice.below(nodes as u64) as usize), dice.below(3) as u8);
        let op = Op::Write { key: Key(key), value: Value(700 + number as u32) };
        let at = Time(dice.below(made.duration.0 / 2));
        made.manual_actions.push(ManualAction::Propose { node, op, at });
    }
    made
}

#[test]
fn what_is_promised_under_assumptions_holds_where_they_do() {
    let count =
        std::env::var("QUORATE_CONDITIONS").map_or(CONDITIONS, |count| count.parse().expect("a number"));
    for entry in PROTOCOLS {
        let id = entry.spec.id;
        let assumes = entry.unpromised.iter().any(|known| !known.assumes.is_empty());
        if !assumes || !crate::support::folders::is_chosen(id) {
            continue;
        }
        let (mut held, mut failed) = (0, 0);
        for seed in 0..count {
            let made = conditions(entry, seed);
            let known = entry.unpromised.iter().filter(|known| !known.assumes.is_empty());
            held += known.filter(|known| made.promises(known.property)).count();
            let broken = broken(&made);
            failed += usize::from(!broken.is_empty());
            if let Some((told, _)) = broken.iter().find(|(_, promised)| *promised) {
                panic!("{id}, {seed}: {told}\n{}", to_json(&made));
            }
        }
        println!(
            "{id}: of {count} conditions what is taken for granted holds in {held}; {failed} break something"
        );
        assert!(held > 0 && failed > 0, "{id}: {held} {failed}");
    }
}

/// There are two primaries although nothing fails: the settings, links, disks, clocks or manual actions
/// violate an assumption, which is named.
#[test]
fn what_breaks_an_assumption_without_a_fault_is_named() {
    let late = "network and disk latency may exceed the timeout";
    for (conditions, named) in [
        (r#""settings": {"heartbeat": 400}"#, "the heartbeat interval is longer than the timeout"),
        (r#""network": {"delay": 400}"#, late),
        (r#""disk": 200"#, late),
        (
            r#""settings": {"failover": [60, 100]}, "network": {"delay": 5}, "clocks": {"S2": {"drift_ppm": 500000}}"#,
            "clock rates differ too much",
        ),
        (
            r#""by_hand": [{"put_off": "S1", "timer": "Heartbeat", "by": 500, "at": 60}]"#,
            "timers are postponed manually",
        ),
    ] {
        let text = format!(
            r#"{{"version": 1, "protocol": "primary-backup", "nodes": 3, "duration": 2000, "clients": [], {conditions}}}"#
        );
        let scenario = from_json(&text).unwrap_or_else(|refusal| panic!("{text}: {refusal}"));
        assert!(broken(&scenario).iter().any(|(_, promised)| !promised), "{conditions} breaks nothing");
        let known = scenario.entry.unpromised("one-primary").expect("it is not promised without more");
        let plan = scenario.plan();
        let broken = known.assumes.iter().filter_map(|one| one.broken_by(&plan, &scenario.settings));
        assert_eq!(broken.map(|broken| broken.en).collect::<Vec<_>>(), [named]);
    }
}
