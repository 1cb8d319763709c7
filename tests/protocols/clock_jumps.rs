//! Clocks that jump: only properties that depend on clocks break.

use crate::support::runs::finished;
use crate::support::systems;
use quorate::catalogue::PROTOCOLS;
use quorate::model::{NodeId, NodeSet, Span, Time};
use quorate::scenario::Scenario;
use quorate::sim::{ClientPlan, Fault, FaultKind, RandomSource, RandomStream};

fn jump(nodes: NodeSet, by_ms: i32, from: u64, until: Option<u64>) -> Fault {
    let kind = FaultKind::Jump { nodes, by_ms };
    Fault::new(kind, Time::ms(from), until.map(Time::ms))
}

/// Adds clock jumps of up to some seconds in both directions, most of which are undone later.
fn jumpy(scenario: &mut Scenario, seed: u64) {
    let mut stream = RandomStream::of(seed, RandomSource::Storm, 1 << 22, 0);
    let nodes = scenario.weights.len();
    scenario.seed = seed;
    scenario.duration = Span::ms(3_000);
    scenario.faults = (0..6)
        .map(|_| {
            let whose: NodeSet = NodeId::all(nodes).filter(|_| stream.chance(400_000)).collect();
            let by = stream.below(3_000) as i32 - 1_500;
            let from = stream.below(2_400);
            let until = stream.chance(700_000).then(|| from + 1 + stream.below(500));
            jump(whose, by, from, until)
        })
        .collect();
}

#[test]
fn only_what_rests_on_clocks_breaks() {
    let mut broken = std::collections::BTreeSet::new();
    for entry in PROTOCOLS.iter().filter(|entry| crate::support::folders::is_chosen(entry.id)) {
        for seed in 0..30 {
            let mut scenario = systems::plain(entry, if entry.spec.id.ends_with("lock") { 8 } else { 5 });
            scenario.clients = vec![ClientPlan { reads: 30, keys: 2, ..ClientPlan::default() }; 2];
            jumpy(&mut scenario, seed);
            let run = finished(&scenario);
            assert!(run.history().operations().len() > 2, "{} seed {seed}", entry.spec.id);
            for violation in run.violations() {
                let id = violation.property.id;
                if entry.unpromised(id).is_none()
                    && entry.unmet_condition(id, run.plan(), &scenario.settings).is_none()
                {
                    broken.insert((entry.spec.id, id));
                }
            }
        }
    }
    let rests = [
        ("lock-service", "lease-exclusion"),
        ("lock-service", "tokens-rise"),
        ("majority-lock", "lease-exclusion"),
    ];
    assert!(broken.iter().all(|one| rests.contains(one)), "{broken:?}");
}

/// The time of the first election, in ms.
fn first_election(fault: Option<Fault>) -> u64 {
    let mut scenario = Scenario::plain(quorate::catalogue::find("raft").expect("it is there"), 3);
    (scenario.seed, scenario.duration) = (4, Span::ms(1_500));
    scenario.clients.clear();
    scenario.faults = fault.into_iter().collect();
    let run = finished(&scenario);
    let mut records = run.trace().records().iter();
    let role = records.find(|record| record.kind == quorate::sim::RecordKind::Role && record.at() > Time(0));
    role.expect("an election").at().0 / 1_000
}

#[test]
fn smoke_timers_run_out_by_the_clock_that_jumps() {
    let calm = first_election(None);
    assert!(calm > 60, "{calm}");
    let everyone = NodeSet::full(3);
    assert_eq!(first_election(Some(jump(everyone, 20, 10, None))), calm - 20);
    assert_eq!(first_election(Some(jump(everyone, 10_000, 30, None))), 30);
    assert_eq!(first_election(Some(jump(everyone, -300, 10, None))), calm + 300);
    assert_eq!(first_election(Some(jump(everyone, -300, 10, Some(50)))), calm, "and are right again");
    assert_eq!(first_election(Some(jump(NodeSet::EMPTY, 500, 10, None))), calm, "nobody's clock");
}

/// The same clock jump breaks a majority lock, but not a lock with fencing tokens.
#[test]
fn a_fence_holds_where_a_majority_does_not() {
    let run = |id: &str, change: fn(&mut Scenario)| {
        let mut scenario = quorate::scenario::find(id).expect("a scenario").clone();
        change(&mut scenario);
        let run = finished(&scenario);
        let done = run.history().operations().iter().filter(|one| one.returned.is_some());
        assert_eq!(done.count(), 2, "{id}: both writes end");
        run.violations().iter().map(|violation| violation.property.id).collect::<Vec<_>>()
    };
    let off = |scenario: &mut Scenario| {
        let jumps = scenario.faults.iter_mut();
        jumps.filter(|one| matches!(one.kind, FaultKind::Jump { .. })).for_each(|one| one.enabled = false);
    };
    assert_eq!(run("majority-lock/clock-jump", |_| ()), ["lease-exclusion", "mutual-exclusion"]);
    assert_eq!(run("lock-service/clock-jump", |_| ()), ["lease-exclusion"]);
    assert_eq!(run("majority-lock/clock-jump", off), [""; 0]);
    assert_eq!(run("lock-service/clock-jump", off), [""; 0]);
    // The safety margin covers such a small jump.
    let less = |scenario: &mut Scenario| {
        scenario.faults.iter_mut().for_each(|one| {
            if let FaultKind::Jump { by_ms, .. } = &mut one.kind {
                *by_ms = 10;
            }
        });
    };
    assert_eq!(run("majority-lock/clock-jump", less), [""; 0]);
}
