//! Snapshot reads in whole runs, with clocks: what they find, and their promises in storms.

use quorate::model::{Key, Lang, NodeId, NodeSet, Op, Outcome, SettingValue, Span, SpanRange, Time, Value};
use quorate::scenario::{Scenario, find};
use quorate::sim::{
    ClientPlan, Clock, Delay, Fault, FaultKind, Pace, Progress, RandomSource, RandomStream, SimulatedRun,
    WorkloadKind, random_faults,
};
use quorate::verdict::{self, RunSummary};

fn story() -> Scenario {
    find("replicated-commit/snapshot-read").expect("a scenario").without_annotations()
}

fn finished(scenario: &Scenario) -> Box<dyn SimulatedRun> {
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    run
}

fn broken(run: &dyn SimulatedRun) -> Vec<&'static str> {
    run.violations().iter().map(|violation| violation.property.id).collect()
}

/// The answers to reads.
fn found(run: &dyn SimulatedRun) -> Vec<Outcome> {
    let reads = run.history().operations().iter().filter(|one| matches!(one.command.op, Op::Read { .. }));
    reads.filter_map(|read| Some(read.returned?.2)).collect()
}

#[test]
fn a_read_at_any_moment_finds_one_snapshot_and_later_reads_find_later_ones() {
    for (key, target) in [(0, 0), (1, 3)] {
        let mut seen = Vec::new();
        for start in (60..500).step_by(7) {
            let mut scenario = story();
            let reader = &mut scenario.clients[2];
            (reader.start, reader.key, reader.target) = (Time::ms(start), Key(key), Some(NodeId(target)));
            let run = finished(&scenario);
            assert_eq!((broken(&*run).len(), found(&*run).len()), (0, 1), "at {start} ms");
            seen.extend(found(&*run));
        }
        seen.dedup();
        assert_eq!(seen, [None, Some(Value(0)), Some(Value(1))].map(Outcome::Value));
    }
}

#[test]
fn a_reader_delays_no_writer() {
    let answered = |scenario: &Scenario| {
        let run = finished(scenario);
        let writes = run.history().operations().iter().filter(|one| one.command.op.value().is_some());
        writes.map(|write| write.returned.expect("an answer").0).collect::<Vec<_>>()
    };
    let (mut alone, mut read) = (story(), story());
    alone.clients.pop();
    read.clients[2].start = Time::ms(295);
    assert_eq!(answered(&alone), answered(&read));
}

/// Writers and readers on both shards, under faults, late and doubled messages, and clocks that are off by up to
/// `offset` ms where 40 are allowed.
fn stormy(seed: u64, offset: u64) -> Scenario {
    let (mut scenario, mut stream) = (story(), RandomStream::of(seed, RandomSource::Storm, 1 << 20, 0));
    (scenario.seed, scenario.duration) = (seed, Span::ms(4_000));
    scenario.settings.set("shards", SettingValue::Number([2, 2, 2, 1, 3][stream.below(5) as usize]));
    scenario.network.delay = Delay::Pareto { least: 1_000.0, alpha: 1.3 };
    (scenario.network.loss_ppm, scenario.network.duplicate_ppm) = (10_000, 50_000);
    if stream.chance(300_000) {
        scenario.disk = Delay::Uniform { least: 500, most: 5_000 };
    }
    scenario.clocks =
        (0..6).map(|_| Clock { offset: stream.below(3) * offset * 500, drift_ppm: 0 }).collect();
    let pace = Pace::Closed { window: 1, think: SpanRange { least: Span(0), most: Span::ms(30) } };
    let client = |asks, reads, cas| ClientPlan { pace, asks, reads, cas, keys: 2, ..ClientPlan::default() };
    let reader = client(WorkloadKind::Registers, 100, 0);
    scenario.clients = vec![
        client(WorkloadKind::Pairs, 0, 0),
        client(WorkloadKind::Pairs, 30, 30),
        client(WorkloadKind::Registers, 50, 0),
    ];
    scenario.clients.extend([reader.clone(), reader]);
    scenario.faults = random_faults(seed, 6, 8, Time(0), Time::ms(3_000));
    scenario
}

#[test]
fn storms_break_nothing_while_clocks_are_within_the_bound() {
    let mut reads = 0;
    for seed in 0..100 {
        let scenario = stormy(seed, 40);
        assert!(scenario.promises("external-consistency"));
        let run = finished(&scenario);
        let said: Vec<String> = run.violations().iter().map(|one| one.witness.sentence(Lang::En)).collect();
        assert_eq!(said, [] as [&str; 0], "seed {seed}");
        reads += found(&*run).len();
    }
    assert!(reads > 3_000, "{reads} reads");
}

#[test]
fn beyond_the_bound_snapshots_are_stale_but_whole() {
    let mut all: Vec<_> = (0..20).flat_map(|seed| broken(&*finished(&stormy(seed, 400)))).collect();
    all.sort_unstable();
    all.dedup();
    assert_eq!(all, ["external-consistency", "linearizable"]);
}

#[test]
fn the_same_storms_show_each_flaw() {
    for (flaw, breaks) in
        [("reads-latest", "consistent-snapshot"), ("no-commit-wait", "external-consistency")]
    {
        let shows = |seed| {
            let mut scenario = stormy(seed, 40);
            scenario.settings.set_flaw(flaw, true);
            broken(&*finished(&scenario)).contains(&breaks)
        };
        assert!((0..20).any(shows), "{flaw}");
    }
}

#[test]
fn fresh_reads_are_promised_only_while_clocks_stay_within_the_bound() {
    let promised = |change: &dyn Fn(&mut Scenario)| {
        let mut scenario = story();
        change(&mut scenario);
        assert!(scenario.promises("consistent-snapshot"));
        assert_eq!(scenario.promises("linearizable"), scenario.promises("external-consistency"));
        scenario.promises("linearizable")
    };
    assert!(promised(&|_| {}));
    assert!(!promised(&|scenario| scenario.clocks[0].offset += 1));
    assert!(!promised(&|scenario| scenario.clocks[0].drift_ppm = 100));
    assert!(promised(&|scenario| {
        scenario.clocks[0].offset += 1;
        scenario.settings.set("versions", SettingValue::Switch(false));
    }));
    // The clock of S1 is 40 ms ahead.
    for (by_ms, is_within) in [(1, false), (-80, true), (-81, false)] {
        let kind = FaultKind::Jump { nodes: NodeSet::only(NodeId(0)), by_ms };
        let jump = Fault::new(kind, Time::ms(200), None);
        assert_eq!(promised(&|scenario| scenario.faults.push(jump.clone())), is_within, "{by_ms}");
    }
}

#[test]
fn a_long_commit_wait_is_not_stuck_and_a_shard_without_a_quorum_is() {
    let is_stuck = |scenario: &Scenario, ms| {
        let run = finished(&Scenario { duration: Span::ms(ms), ..scenario.clone() });
        let findings = &RunSummary::of(&*run).verdict.findings;
        let waits = run.history().operations().iter().any(|one| one.returned.is_none());
        (findings.iter().any(|finding| finding.outcome() == verdict::RunOutcome::Stuck), waits)
    };
    let lasting = |kind| Fault::new(kind, Time::ms(50), None);
    let jump = |nodes, by_ms| lasting(FaultKind::Jump { nodes, by_ms });
    let [mut ahead, mut jumped, mut behind, mut drifting] = [(); 4].map(|()| story());
    ahead.clocks.resize(6, Clock::default());
    ahead.clocks[3].offset = Span::ms(9_000).0;
    jumped.faults.push(jump(NodeSet::only(NodeId(3)), 9_000));
    behind.clocks = vec![Clock { offset: Span::ms(9_000).0, drift_ppm: 0 }; 6];
    behind.faults.push(jump(NodeSet::full(3), -9_000));
    drifting.clocks.clone_from(&ahead.clocks);
    drifting.clocks[0].drift_ppm = -300_000;
    for (place, scenario) in [&ahead, &jumped, &behind, &drifting].into_iter().enumerate() {
        assert_eq!(is_stuck(scenario, 8_000), (false, true), "{place}");
        assert_eq!(is_stuck(scenario, 40_000), (false, false), "{place}");
    }
    ahead.faults.extend([1, 2].map(|node| lasting(FaultKind::Pause { node: NodeId(node) })));
    assert_eq!([8_000, 40_000].map(|ms| is_stuck(&ahead, ms)), [(true, true); 2]);
}
