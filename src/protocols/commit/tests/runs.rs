//! The costs of commit protocols: messages, delays and disk writes of real runs, against the table of Gray
//! and Lamport (Consensus on Transaction Commit, §3.2, §4.3 and Figure 5) for N managers and F faults. Also
//! the promises of three-phase commit under its assumptions, and the histories of clients that use single
//! registers.

use quorate::catalogue;
use quorate::check::linear::{ClientHistoryChecker, Model, OnlineVerdict};
use quorate::model::{Arg, NodeId, SettingValue, Span, SpanRange, Time};
use quorate::scenario::Scenario;
use quorate::sim::{
    ClientPlan, Delay, Fault, FaultKind, Network, Pace, Progress, RandomSource, RandomStream, Record,
    RunPosition, WorkloadKind, random_faults,
};

const APART: u8 = 0;
const TOGETHER: u8 = 1;

/// Delays, messages and disk writes of a transaction begun by the first manager. Every message takes 10 ms
/// and every write 1 ms.
fn measured(protocol: &str, weights: Vec<u8>, first: u8, layout: u8, faster: bool) -> [u32; 3] {
    let entry = catalogue::find(protocol).expect("a protocol");
    let mut scenario = Scenario::plain(entry, weights.len());
    let majority = weights.iter().map(|weight| u32::from(*weight)).sum::<u32>() / 2 + 1;
    scenario.thresholds = vec![majority; scenario.thresholds.len()];
    scenario.weights = weights;
    scenario.settings.set("layout", SettingValue::Choice(layout));
    if faster {
        scenario.settings.set("variant", SettingValue::Choice(1));
    }
    scenario.network = Network { delay: Delay::Constant(10_000), ..Network::default() };
    scenario.disk = Delay::Constant(1_000);
    scenario.duration = Span::ms(400);
    scenario.clients = vec![ClientPlan {
        start: Time::ms(50),
        limit: Some(1),
        target: Some(NodeId(first)),
        ..ClientPlan::default()
    }];
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    assert_eq!(run.violations(), []);
    run.seek(RunPosition::Time(run.end()));
    let figures = scenario.figures(&*run);
    let number = |arg: Option<Arg>| match arg {
        Some(Arg::Packed(_, number)) => number,
        other => panic!("{other:?} is no number"),
    };
    for figure in &figures {
        assert_eq!(figure.agrees, Some(true), "{protocol} {figure:?}");
    }
    // The same messages counted in the trace: all between different nodes, except acknowledgements.
    let spec = run.spec();
    let counted = run.trace().records().iter().filter(|record| {
        let name = record.sends().map(|message| spec.messages[usize::from(message.code)].name);
        record.peer != record.node && name.is_some_and(|name| !["Done", "Outcome"].contains(&name))
    });
    let [delays, messages, writes] = [0, 1, 2].map(|place: usize| number(figures[place].measured));
    assert_eq!(counted.count() as u32, messages, "{protocol}");
    [delays, messages, writes]
}

/// The weights for N managers and 2F + 1 acceptors. The acceptors are the first nodes, either separate ones
/// or the first managers.
fn weights(n: u32, f: u32, layout: u8) -> Vec<u8> {
    let acceptors = 2 * f + 1;
    let nodes = if layout == APART { acceptors + n } else { n };
    (0..nodes).map(|node| u8::from(node < acceptors)).collect()
}

#[test]
fn two_phases_cost_what_the_table_says() {
    for n in 2..=6 {
        let ones = |nodes: u32| vec![1; nodes as usize];
        let apart = measured("two-phase-commit", ones(n + 1), 1, APART, false);
        assert_eq!(apart, [4, 3 * n - 1, n + 1], "N = {n}");
        let together = measured("two-phase-commit", ones(n), 0, TOGETHER, false);
        assert_eq!(together, [3, 3 * n - 3, n + 1], "N = {n}, co-located");
    }
}

#[test]
fn paxos_commit_costs_what_the_table_says_for_every_number_of_managers_and_faults() {
    for n in 2..=6 {
        for f in 0..=2 {
            let run = |layout, faster| {
                let first = if layout == APART { 2 * f + 1 } else { 0 };
                measured("paxos-commit", weights(n, f, layout), first as u8, layout, faster)
            };
            let id = format!("N = {n}, F = {f}");
            // With a single acceptor on the leader's node it equals two-phase commit, with one delay less.
            let delays = 4 + u32::from(f > 0);
            assert_eq!(run(APART, false), [delays, (n + 1) * (f + 3) - 4, n + f + 1], "{id}");
            assert_eq!(run(APART, true), [4, n * (2 * f + 3) - 1, n + f + 1], "{id}, faster");
            // Each acceptor shares a node with a manager, so there must be enough managers.
            if 2 * f < n {
                assert_eq!(
                    run(TOGETHER, false),
                    [delays - 1, n * (f + 3) - 3, n + f + 1],
                    "{id}, co-located"
                );
                let faster = run(TOGETHER, true);
                assert_eq!(faster, [3, (n - 1) * (2 * f + 3), n + f + 1], "{id}, co-located, faster");
            }
        }
    }
}

/// The example of the paper. Paxos Commit that tolerates no faults equals two-phase commit.
#[test]
fn five_managers_and_one_fault() {
    let two = measured("two-phase-commit", vec![1; 5], 0, TOGETHER, false);
    let paxos = |f, faster| measured("paxos-commit", weights(5, f, TOGETHER), 0, TOGETHER, faster);
    assert_eq!([two[1], paxos(1, false)[1], paxos(1, true)[1]], [12, 17, 20]);
    assert_eq!((paxos(0, false)[1], paxos(0, false)[2]), (two[1], two[2]));
}

#[test]
fn three_phases_cost_a_round_trip_more() {
    for n in 2..=6 {
        let apart = measured("three-phase-commit", vec![1; n as usize + 1], 1, APART, false);
        assert_eq!(apart, [6, 5 * n - 1, 2 * n + 1], "N = {n}");
    }
}

/// Clients that write and read two registers without pausing.
fn busy(protocol: &str, seed: u64) -> Scenario {
    let entry = catalogue::find(protocol).expect("a protocol");
    let mut scenario = Scenario::plain(entry, 5);
    scenario.seed = seed;
    scenario.duration = Span::ms(4_000);
    scenario.network = Network { delay: Delay::Uniform { least: 1_000, most: 20_000 }, ..Network::default() };
    let think = SpanRange { least: Span::ms(5), most: Span::ms(60) };
    let client =
        ClientPlan { pace: Pace::Closed { window: 2, think }, reads: 40, keys: 2, ..ClientPlan::default() };
    scenario.clients = vec![client.clone(), client];
    scenario
}

/// If crashed nodes never return and messages arrive in time, three-phase commit keeps all its promises,
/// including agreement, and no live node stays in doubt.
#[test]
fn three_phases_agree_where_crashes_are_for_good_and_messages_come_in_time() {
    let (mut stood_in, mut pre_committed) = (0, 0);
    for seed in 0..250 {
        let mut scenario = busy("three-phase-commit", seed);
        let mut chance = RandomStream::of(seed, RandomSource::Storm, 0, 0);
        // The first to crash is often the coordinator. At most two of five nodes crash.
        for first in [true, false] {
            let node = NodeId(if first && chance.below(3) > 0 { 0 } else { chance.below(5) as u8 });
            let from = Time(200_000 + chance.below(1_200_000));
            let kind = FaultKind::crash(node);
            scenario.faults.push(Fault::new(kind, from, None));
        }
        let mut run = scenario.run();
        while run.advance(10_000) == Progress::Running {}
        assert_eq!(run.violations(), [], "seed {seed}");
        let late = run.stuck().iter().filter(|late| late.property.id == "decided-by-all");
        assert_eq!(late.count(), 0, "seed {seed}: somebody stays in doubt");
        let fired = |name: &str| {
            let place = run.spec().rules.iter().position(|rule| rule.name == name).expect("a rule");
            let records = run.trace().records().iter();
            records.filter_map(Record::rule).filter(|rule| usize::from(rule.code) == place).count()
        };
        stood_in += fired("EndByAbort") + fired("EndByCommit") + fired("EndAsOne");
        pre_committed += fired("EndByCommit");
    }
    assert!(stood_in > 200 && pre_committed > 5, "{stood_in} {pre_committed}");
}

/// Reads and writes of single registers are linearizable, even in storms, as reads wait for locks.
#[test]
fn clients_of_single_registers_see_one_copy() {
    for protocol in ["two-phase-commit", "paxos-commit"] {
        for seed in 0..60 {
            let mut scenario = busy(protocol, seed);
            scenario.faults = random_faults(seed, 5, 8, Time(0), Time::ms(2_500));
            let mut run = scenario.run();
            while run.advance(10_000) == Progress::Running {}
            let clients = ClientHistoryChecker::of(Model::Kv, run.history(), run.end());
            assert_eq!(clients.run().so_far(), OnlineVerdict::Linearizable, "{protocol} seed {seed}");
        }
    }
}

/// Transactions on the same two registers, in storms as well: each is carried out on both or on neither, in
/// the same order, so both registers are equal whenever no node is in doubt.
#[test]
fn transactions_of_two_registers_leave_both_the_same() {
    let (mut waited, mut died, mut ended) = (0, 0, 0);
    for protocol in ["two-phase-commit", "paxos-commit"] {
        for seed in 0..60 {
            let mut scenario = busy(protocol, seed);
            scenario.duration = Span::ms(8_000);
            for client in &mut scenario.clients {
                (client.asks, client.limit) = (WorkloadKind::Pairs, Some(40));
            }
            scenario.faults = random_faults(seed, 5, 8, Time(0), Time::ms(2_500));
            scenario.settings.set("touched_only", SettingValue::Switch(seed % 2 == 0));
            let mut run = scenario.run();
            while run.advance(10_000) == Progress::Running {}
            assert_eq!(run.violations(), [], "{protocol} seed {seed}");
            run.seek(RunPosition::Time(run.end()));
            let fired = |name: &str| {
                let place = run.spec().rules.iter().position(|rule| rule.name == name).expect("a rule");
                let records = run.trace().records().iter();
                records.filter_map(Record::rule).filter(|rule| usize::from(rule.code) == place).count()
            };
            (waited, died) = (waited + fired("LockWaits"), died + fired("LockDies"));
            let seen: Vec<_> = scenario.nodes().map(|node| run.inspect(node)).collect();
            if seen.iter().all(|node| node.transactions.is_empty()) {
                let mut held =
                    seen.iter().flat_map(|node| node.stored).map(|stored| (stored.value, stored.version));
                let first = held.next();
                assert!(held.all(|other| Some(other) == first), "{protocol} seed {seed}");
                ended += 1;
            }
        }
    }
    assert!(waited > 200 && died > 200 && ended > 110, "{waited} {died} {ended}");
}

/// Runs a modified gallery scenario to its end, and returns the decisions and the violated properties.
fn tried(id: &str, change: impl FnOnce(&mut Scenario)) -> (Vec<String>, Vec<&'static str>) {
    let mut scenario = quorate::scenario::find(id).expect("a scenario").clone();
    change(&mut scenario);
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    let records = run.trace().records().iter();
    let decided =
        records.filter_map(|record| Some(format!("{} {}", record.node, record.decides()?.1.op))).collect();
    (decided, run.violations().iter().map(|violation| violation.property.id).collect())
}

/// The experiments that the texts of the scenarios suggest.
#[test]
fn what_the_texts_tell_readers_to_try() {
    let (decided, broken) = tried("two-phase-commit/both-or-neither", |s| s.faults[0].from = Time::ms(335));
    assert_eq!(decided.iter().filter(|line| line.ends_with("=b")).count(), 3, "its log says commit");
    assert!(broken.is_empty());
    let (decided, _) = tried("two-phase-commit/one-says-no", |s| {
        s.settings.set("no_voters", SettingValue::Number(0));
    });
    assert_eq!(decided.len(), 3);
    assert!(decided.iter().all(|line| line.ends_with("=a")), "{decided:?}");
    let (decided, broken) =
        tried("replicated-commit/coordinator-crash", |s| s.faults[0].from = Time::ms(150));
    assert_eq!(decided.iter().filter(|line| line.ends_with("=a")).count(), 5, "its group's log says commit");
    assert!(broken.is_empty());
    for (flaw, committed) in [("votes-unreplicated", 6), ("decides-unreplicated", 0)] {
        let (decided, broken) =
            tried(&format!("replicated-commit/{flaw}"), |s| s.settings.set_flaw(flaw, false));
        assert_eq!(decided.iter().filter(|line| line.ends_with("=b")).count(), committed, "{flaw}");
        assert!(broken.is_empty(), "{flaw}: {broken:?}");
    }
    let (_, broken) = tried("three-phase-commit/partition", |s| {
        s.faults[0].until = Some(Time::ms(110));
    });
    assert_eq!(broken, [] as [&str; 0], "healed in time");
    let (decided, broken) = tried("three-phase-commit/last-one-knows", |s| {
        let kind = FaultKind::crash(NodeId(2));
        let fault = Fault::new(kind, Time::ms(55), None);
        s.faults.push(fault);
    });
    assert!(decided.iter().all(|line| line.ends_with('∅')) && !decided.is_empty(), "{decided:?}");
    assert!(broken.is_empty());
    let (decided, _) = tried("paxos-commit/any-acceptor-ends-it", |s| {
        for node in [1, 2] {
            let kind = FaultKind::crash(NodeId(node));
            let fault = Fault::new(kind, Time::ms(56), None);
            s.faults.push(fault);
        }
    });
    assert!(decided.is_empty(), "nobody can end it: {decided:?}");
}
