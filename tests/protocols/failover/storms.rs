//! Random faults against each system, with time-outs of a fraction of a second.

use super::trial::{Trial, primaries};
use crate::support::systems::short_time_outs;
use quorate::model::{Lang, NodeId, Outcome, Span, SpanRange, Time};
use quorate::sim::{
    ClientPlan, Delay, FaultKind, Pace, RandomSource, RandomStream, RecordKind, Shutdown, SimulatedRun,
    random_faults,
};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::ops::Range;

const CALM: Time = Time::ms(2_500);
const END: Time = Time::ms(6_000);

/// The number of nodes of a system's cluster, and its time-outs.
pub fn scaled(system: &str) -> (usize, Value) {
    let mut settings = short_time_outs(system);
    let nodes = match system {
        "redis-sentinel" => {
            settings["appendonly"] = true.into();
            6
        }
        "mysql-semisync" => 3,
        "postgresql-patroni" => 5,
        _ => 4,
    };
    (nodes, settings)
}

/// A storm with clean stops and pauses of agents, over links and disks of several kinds. `more` has settings, flaws, and
/// whether there are `power_cuts` and `promotions` by hand.
fn stormy(system: &str, more: &Value, seed: u64) -> Box<dyn SimulatedRun> {
    let ((nodes, times), mut random) =
        (scaled(system), RandomStream::of(seed, RandomSource::Storm, 1 << 20, 0));
    let mut trial = Trial::new(system, nodes);
    for (id, value) in [&times, more].into_iter().flat_map(|all| all.as_object().expect("settings")) {
        match id.as_str() {
            "power_cuts" => {}
            "promotions" => {
                let node = NodeId::at(1 + random.below(2) as usize);
                trial.fire(node, "Promote", Time(random.below(CALM.0)));
                if system == "mysql-semisync" {
                    NodeId::all(nodes)
                        .filter(|other| *other != node)
                        .for_each(|other| trial.fire(other, "Follow", CALM));
                }
            }
            "truncates-to-watermark" => trial.scenario.settings.set_flaw("truncates-to-watermark", true),
            _ => trial.set(id, value),
        }
    }
    for mut fault in random_faults(seed, nodes, 4 + random.below(14) as usize, Time::ms(100), CALM) {
        match (&mut fault.kind, random.below(3)) {
            (FaultKind::Crash { shutdown, .. }, 0) => *shutdown = Shutdown::Clean,
            (FaultKind::Crash { shutdown, .. }, 1) if more["power_cuts"] == true => {
                *shutdown = Shutdown::PowerLoss
            }
            (&mut FaultKind::Pause { node }, 0 | 1) => fault.kind = FaultKind::AgentPause { node },
            _ => {}
        }
        trial.add(fault);
    }
    trial.scenario.seed = seed;
    // The promises hold without ordered links too.
    if random.chance(400_000) {
        let network = &mut trial.scenario.network;
        (network.fifo, network.duplicate_ppm) = (false, 30_000);
        network.delay = Delay::Exponential { mean: 6_000.0 };
    }
    if random.chance(300_000) {
        trial.scenario.disk = Delay::Uniform { least: 500, most: 5_000 };
    }
    let pace = Pace::Open { every: SpanRange { least: Span::ms(20), most: Span::ms(120) } };
    trial.scenario.clients = vec![ClientPlan { pace, reads: 20, ..ClientPlan::default() }; 2];
    trial.run(END)
}

/// Set-ups that lose no acknowledged write, whatever fails.
fn safe() -> Vec<(&'static str, Value)> {
    let patroni = ["on", "quorum"].into_iter().flat_map(|mode| {
        [(false, false), (true, false), (false, true)].map(|(strict, failsafe)| {
            json!({"synchronous_mode": mode, "synchronous_mode_strict": strict, "failsafe_mode": failsafe, "power_cuts": true})
        })
    });
    let kafka = [(1, false), (2, false), (2, true), (3, true)].map(|(least, eligible)| {
        ("kafka", json!({"min.insync.replicas": least, "eligible.leader.replicas": eligible}))
    });
    let mysql = ("mysql-semisync", json!({"rpl_semi_sync_source_enabled": true, "power_cuts": true}));
    patroni.map(|more| ("postgresql-patroni", more)).chain(kafka).chain([mysql]).collect()
}

/// Set-ups that can, each with a property that some storm breaks.
fn unsafe_() -> Vec<(&'static str, Value, &'static str)> {
    let semisync = json!({"rpl_semi_sync_source_enabled": true, "promotions": true});
    vec![
        ("redis-sentinel", json!({}), "one-acknowledges"),
        ("redis-sentinel", json!({"wait": 1, "wait-timeout": 100}), "writes-kept"),
        ("redis-sentinel", json!({"min-replicas-to-write": 1, "appendonly": false}), "writes-kept"),
        ("mysql-semisync", semisync.clone(), "writes-kept"),
        ("mysql-semisync", semisync, "logs-agree"),
        ("postgresql-patroni", json!({}), "one-acknowledges"),
        ("postgresql-patroni", json!({"synchronous_mode": "on", "promotions": true}), "writes-kept"),
        ("postgresql-patroni", json!({"synchronous_mode": "on", "cancel-after": 30}), "writes-kept"),
        ("kafka", json!({"acks": 1, "min.insync.replicas": 2}), "writes-kept"),
        ("kafka", json!({"unclean.leader.election.enable": true}), "writes-kept"),
        ("kafka", json!({"min.insync.replicas": 2, "power_cuts": true}), "writes-kept"),
        ("kafka", json!({"truncates-to-watermark": true}), "writes-kept"),
    ]
}

/// What is wrong long after a storm, if anything: the cluster has one primary again, which acknowledges, and is copied.
fn lasting_harm(run: &dyn SimulatedRun) -> Option<&'static str> {
    let [primary] = primaries(run)[..] else { return Some("there is not one primary") };
    let is_late_write =
        |one: &&quorate::sim::Operation| one.called > Time::ms(5_000) && one.command.op.value().is_some();
    let mut late = run.history().operations().iter().filter(is_late_write);
    if !late.any(|one| one.returned.is_some_and(|(.., outcome)| outcome == Outcome::Done)) {
        return Some("no write is acknowledged");
    }
    let log = |node| run.inspect_last(node).and_then(|seen| seen.log);
    let whole = log(primary).expect("a log");
    let lags = |own: &quorate::model::Log| {
        whole.last_index().since(own.last_index()) > 8
            || whole.chain(own.last_index()) != own.chain(own.last_index())
    };
    let is_blind = run.violations().iter().any(|violation| violation.property.id == "logs-agree");
    (!is_blind && NodeId::all(run.rule().nodes()).filter_map(log).any(lags))
        .then_some("a replica does not copy")
}

fn safe_set_ups_keep_their_writes(seeds: Range<u64>) {
    let (mut wrong, mut failovers) = (Vec::new(), 0);
    for (seed, (system, more)) in seeds.clone().zip(safe().iter().cycle()) {
        let run = stormy(system, more, seed);
        failovers += u64::from(primaries(&*run) != [NodeId(0)]);
        let broken = run.violations().iter().map(|violation| violation.witness.sentence(Lang::En));
        let all = broken.chain(lasting_harm(&*run).map(str::to_owned));
        wrong.extend(all.map(|what| format!("{system} {more}, seed {seed}: {what}")));
    }
    assert!(wrong.is_empty(), "{} times:\n{}", wrong.len(), wrong[..wrong.len().min(20)].join("\n"));
    assert!(5 * failovers > seeds.end - seeds.start, "only {failovers} storms end with another primary");
}

#[test]
fn safe_settings_lose_nothing_in_a_storm_and_recover() {
    safe_set_ups_keep_their_writes(0..330);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn safe_settings_lose_nothing_in_20_000_storms() {
    safe_set_ups_keep_their_writes(330..20_330);
}

#[test]
fn other_settings_lose_writes_and_recover_all_the_same() {
    let mut wrong = Vec::new();
    for (system, more, property) in unsafe_() {
        let breaks = |run: &dyn SimulatedRun| {
            run.violations().iter().any(|violation| violation.property.id == property)
        };
        if !(0..400).any(|seed| breaks(&*stormy(system, &more, seed))) {
            wrong.push(format!("{system} {more}: `{property}` never breaks"));
        }
        let harms = (0..20).filter_map(|seed| Some((seed, lasting_harm(&*stormy(system, &more, seed))?)));
        wrong.extend(harms.map(|(seed, harm)| format!("{system} {more}, seed {seed}: {harm}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_step_has_a_reason_that_can_be_said() {
    for (system, more, _) in unsafe_() {
        let run = stormy(system, &more, 3);
        let (trace, mut rules) = (run.trace(), BTreeSet::new());
        for records in (1..=trace.events()).map(|event| trace.event(event)) {
            let is_step = records.iter().any(|record| {
                matches!(record.kind, RecordKind::Arrive | RecordKind::Timer | RecordKind::Boot)
            });
            let reasons = records.iter().filter_map(|record| record.rule());
            assert!(
                !is_step || reasons.clone().count() > 0,
                "{system}: {}",
                trace.line(&records[0], run.spec())
            );
            rules.extend(reasons.map(|fact| fact.code));
        }
        assert!(
            rules.len() > 8 && rules.iter().all(|code| usize::from(*code) < run.spec().rules.len()),
            "{system}"
        );
        for (rule, lang) in
            run.spec().rules.iter().flat_map(|rule| Lang::ALL.iter().map(move |lang| (rule, *lang)))
        {
            let sentence = rule.sentence(NodeId(0), &quorate::model::Fact { code: 0, args: [1; 4] }, lang);
            assert!(!sentence.contains(['{', '}']), "{sentence}");
        }
    }
}
