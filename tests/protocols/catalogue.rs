//! Tests that must hold for every protocol, run for each entry of the catalogue.

use crate::support::systems;
use quorate::catalogue::{Entry, PROTOCOLS};
use quorate::check::find_lost_writes;
use quorate::model::{
    ClientId, Command, Index, Lang, NodeId, Op, Outcome, PropertyKind, RequestId, SettingKind, SettingValue,
    Span, SpanRange, Text, Time,
};
use quorate::quorum::{Rule, verdict};
use quorate::scenario::Scenario;
use quorate::sim::{
    ClientPlan, Delay, Network, Pace, PlannedReconfiguration, Progress, RandomSource, RandomStream,
    ReconfigurationMethod, RecordKind, RunPosition, SimulatedRun, WorkloadKind, random_faults,
};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::atomic::{AtomicUsize, Ordering};

/// The number of storms for each protocol up to the end of each tier: the smoke tests, `--ci` and `--full`.
const STORM_SEEDS: [u64; 3] = [10, 100, 1_000];
const CALM: Time = Time::ms(1_500);
/// From this time on, protocols must work normally again: lost messages have been resent, and there is a
/// leader.
const SETTLED: Time = Time::ms(2_000);
/// Requests and decisions up to this time must be completed by the end.
const LATE: Time = Time::ms(5_000);
/// The same for requests for locks, which may have to wait for others.
const TURNS: Time = Time::ms(3_500);
const END: Span = Span::ms(6_000);

/// All protocols, or only the one named by `QUORATE_ONLY`, for working on a single one.
fn protocols() -> impl Iterator<Item = &'static Entry> {
    PROTOCOLS.iter().filter(|entry| crate::support::folders::is_chosen(entry.id))
}

fn finish(run: &mut dyn SimulatedRun) {
    while run.advance(10_000) == Progress::Running {}
}

/// Five nodes with random weights whose quorums meet as required. In half of the cases the protocol's
/// switches are varied. Faults come at random and end before the run does.
pub(super) fn stormy(entry: &'static Entry, seed: u64) -> Scenario {
    let mut scenario = systems::plain(entry, 5);
    let mut stream = RandomStream::of(seed, RandomSource::Storm, 1 << 20, 0);
    let pairs: Vec<(usize, usize)> = entry.spec.must_meet.iter().map(|rule| (rule.a, rule.b)).collect();
    loop {
        scenario.weights = (0..5).map(|_| stream.below(6) as u8).collect();
        let total: u32 = scenario.weights.iter().map(|weight| u32::from(*weight)).sum();
        if total == 0 {
            continue;
        }
        scenario.thresholds =
            entry.spec.phases.iter().map(|_| 1 + stream.below(u64::from(total)) as u32).collect();
        if verdict(&scenario.rule(), &pairs).is_safe() {
            break;
        }
    }
    if let Some(SettingValue::Number(copies)) = scenario.settings.get(quorate::model::COPIES) {
        // The copies of every key must be able to reach the thresholds.
        let mut votes: Vec<u32> =
            scenario.weights.iter().copied().map(u32::from).filter(|own| *own > 0).collect();
        votes.sort_unstable();
        let least: u32 = votes.iter().take(copies as usize).sum();
        scenario.thresholds.iter_mut().for_each(|threshold| *threshold = least.min(*threshold));
    }
    let crippled = stream.chance(500_000);
    for setting in entry.spec.settings {
        if let SettingKind::Switch { default } = setting.kind {
            // Without this, a client of a failover system stays with a replica that refuses its writes.
            let is_needed = systems::is_system(entry) && setting.id == "redirect";
            let on = stream.chance(500_000) || default && !crippled || is_needed;
            scenario.settings.set(setting.id, SettingValue::Switch(on));
        }
    }
    vary(&mut scenario, &pairs, &mut RandomStream::of(seed, RandomSource::Storm, 1 << 21, 0));
    scenario.seed = seed;
    scenario.duration = END;
    let (law, loss, duplicates) = (stream.below(3), stream.below(3) as u32, stream.below(3) as u32);
    let fifo = stream.chance(250_000) || entry.fifo;
    scenario.network = Network {
        delay: match law {
            0 => Delay::Uniform { least: 1_000, most: 20_000 },
            1 => Delay::Exponential { mean: 8_000.0 },
            // On an ordered link, a message that takes seconds would delay all others; a real connection
            // would be replaced by a new one.
            _ => Delay::Pareto { least: 2_000.0, alpha: if fifo { 3.0 } else { 1.8 } },
        },
        loss_ppm: loss * 10_000,
        duplicate_ppm: duplicates * 30_000,
        fifo,
        ..Network::default()
    };
    if stream.chance(300_000) {
        scenario.disk = Delay::Uniform { least: 500, most: 5_000 };
    }
    scenario.clocks = (0..5)
        .map(|_| quorate::sim::Clock {
            offset: stream.below(1_000_000),
            drift_ppm: stream.below(2_000) as i32 - 1_000,
        })
        .collect();
    if let (Some(SettingValue::Switch(true)), Some(SettingValue::Number(bound))) =
        (scenario.settings.get("versions"), scenario.settings.get("clock-error"))
    {
        // Timestamps need clocks within the bound.
        for clock in &mut scenario.clocks {
            (clock.offset, clock.drift_ppm) = (clock.offset % Span::ms(bound.into()).0, 0);
        }
    }
    let think = SpanRange { least: Span::ms(5), most: Span::ms(60) };
    let client = ClientPlan {
        pace: Pace::Closed { window: 2, think },
        reads: 30,
        cas: 20,
        keys: 2,
        ..ClientPlan::default()
    };
    // Serialisable transactions are only tested if they use more than one register. Protocols with logs below
    // the transactions do not accept requests for a single register.
    let known: Vec<&str> = entry.property_specs().into_iter().map(|(_, word)| word.id).collect();
    let over_logs = known.contains(&"commit-agreement") && known.contains(&"log-matching");
    let transacts = over_logs || known.contains(&"serializable");
    let other =
        if transacts { ClientPlan { asks: WorkloadKind::Pairs, ..client.clone() } } else { client.clone() };
    scenario.clients = vec![client, other];
    scenario.faults = random_faults(seed, 5, 14, Time(0), CALM);
    scenario
}

/// In half of the cases uses another choice for each setting, snapshots, and weights that change through the
/// log. The replicated machine stays the same, as the clients here use registers.
fn vary(scenario: &mut Scenario, pairs: &[(usize, usize)], stream: &mut RandomStream) {
    for setting in scenario.entry.spec.settings {
        let other = stream.chance(500_000);
        let value = if let SettingKind::Choice { options, .. } = setting.kind
            && setting.id != "machine"
        {
            SettingValue::Choice(stream.below(options.len() as u64) as u8)
        } else if ["snapshot-every", "snapshot"].contains(&setting.id) {
            SettingValue::Number(1 + stream.below(30) as u32)
        } else {
            continue;
        };
        if other {
            scenario.settings.set(setting.id, value);
        }
    }
    if stream.chance(500_000) && scenario.run().reconfigures() {
        while scenario.changes.len() < 2 {
            let weights: Vec<u8> = (0..5).map(|_| stream.below(4) as u8).collect();
            let total: u32 = weights.iter().map(|weight| u32::from(*weight)).sum();
            let thresholds: Vec<u32> = scenario
                .thresholds
                .iter()
                .map(|_| 1 + stream.below(u64::from(total).max(1)) as u32)
                .collect();
            let rule = Rule::new(&weights, &thresholds);
            if total > 0 && verdict(&rule, pairs).is_safe() {
                let at = Time(stream.below(CALM.0));
                scenario.changes.push(PlannedReconfiguration { at, by: ReconfigurationMethod::Log, rule });
            }
        }
    }
}

#[test]
fn smoke_every_protocol_survives_a_few_storms() {
    storms_of_all(0..STORM_SEEDS[0]);
}

#[test]
fn in_a_storm_nothing_breaks_and_after_it_there_is_progress() {
    storms_of_all(STORM_SEEDS[0]..STORM_SEEDS[1]);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn in_a_storm_of_many_more_nothing_breaks_either() {
    storms_of_all(STORM_SEEDS[1]..STORM_SEEDS[2]);
}

fn storms_of_all(seeds: Range<u64>) {
    let (all, next): (Vec<_>, _) = (protocols().collect(), AtomicUsize::new(0));
    let workers = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    std::thread::scope(|scope| {
        for _ in 0..workers {
            scope.spawn(|| {
                while let Some(entry) = all.get(next.fetch_add(1, Ordering::Relaxed)) {
                    storms(entry, seeds.clone());
                }
            });
        }
    });
}

fn storms(entry: &'static Entry, seeds: Range<u64>) {
    let mut stuck = Vec::new();
    for seed in seeds {
        let scenario = stormy(entry, seed);
        let mut run = scenario.run();
        finish(&mut *run);
        let broken: Vec<String> = run
            .violations()
            .iter()
            .filter(|v| entry.unpromised(v.property.id).is_none())
            .filter(|v| entry.unmet_condition(v.property.id, run.plan(), &scenario.settings).is_none())
            .map(|v| format!("{}: {}", v.property.id, v.witness.sentence(Lang::En)))
            .collect();
        assert!(
            broken.is_empty(),
            "{} seed {seed}, weights {:?}, thresholds {:?}: {broken:?}",
            entry.spec.id,
            scenario.weights,
            scenario.thresholds
        );
        run.seek(RunPosition::Time(LATE));
        let by_then = known_to_groups(&scenario, &*run);
        run.seek(RunPosition::Time(Time(END.0)));
        let gone = gone(&scenario, &*run);
        assert!(gone.is_empty(), "{} seed {seed}: acknowledged and gone: {gone:?}", entry.spec.id);
        for (node, known) in scenario.nodes().zip(by_then) {
            if run.inspect(node).commit < known {
                let why = format!("{node} does not know all that its group had committed");
                stuck.push((seed, why, scenario.weights.clone(), scenario.thresholds.clone()));
            }
        }
        if let Some(why) = stuck_by(&scenario, &*run) {
            stuck.push((seed, why.to_owned(), scenario.weights.clone(), scenario.thresholds.clone()));
        }
        // Eventual properties must come true in time once the cluster is calm, unless the setting that
        // ensures them is off.
        for late in run.stuck().iter().filter(|_| !is_crippled(&scenario)) {
            let why = format!("{}: {}", late.property.id, late.witness.sentence(Lang::En));
            stuck.push((seed, why, scenario.weights.clone(), scenario.thresholds.clone()));
        }
    }
    assert!(
        stuck.is_empty(),
        "{}: no progress after the calm for {} seeds: {stuck:?}",
        entry.spec.id,
        stuck.len()
    );
}

/// Acknowledged writes that were lost according to the clients, in protocols that keep versions and do not
/// resolve conflicts by clocks.
fn gone(scenario: &Scenario, run: &dyn SimulatedRun) -> Vec<Command> {
    let kept = scenario.entry.property_specs().iter().any(|(_, word)| word.id == "acknowledged-kept");
    if !kept || scenario.settings.choice("conflicts") != 0 {
        return Vec::new();
    }
    let mut there = BTreeSet::new();
    for node in scenario.nodes() {
        let now = run.inspect(node);
        let held = now.hints.iter().map(|(_, version)| version);
        there.extend(now.versions.iter().chain(held).map(|version| (version.key, version.value)));
    }
    let operations = run.history().operations();
    let gone = find_lost_writes(operations, Time(END.0), &there);
    gone.into_iter().map(|place| operations[place as usize].command).collect()
}

/// For each node of a group with a log of its own, the greatest commit index that any member of the group
/// knows.
fn known_to_groups(scenario: &Scenario, run: &dyn SimulatedRun) -> Vec<Index> {
    let known = |node: NodeId| {
        run.inspect(node).group.iter().map(|other| run.inspect(other).commit).max().unwrap_or(Index(0))
    };
    scenario.nodes().map(known).collect()
}

/// Whether a setting that helps the protocol make progress is off.
fn is_crippled(scenario: &Scenario) -> bool {
    scenario.spec().settings.iter().any(|setting| {
        setting.kind == SettingKind::Switch { default: true } && !scenario.settings.switch(setting.id)
    })
}

/// Whether these requests are answered if the run lasts twice as long, with outcomes that satisfy `accepts`.
fn are_answered_later(scenario: &Scenario, open: &[RequestId], accepts: fn(Outcome) -> bool) -> bool {
    let mut run = Scenario { duration: Span(2 * END.0), ..scenario.clone() }.run();
    finish(&mut *run);
    let operations = run.history().operations();
    let is_answered = |open: &RequestId| {
        let asked = operations.iter().find(|asked| asked.command.request == *open);
        asked.and_then(|asked| asked.returned).is_some_and(|(.., outcome)| accepts(outcome))
    };
    open.iter().all(is_answered)
}

/// Whether a request was carried out, rather than refused or given up.
fn is_granted(outcome: Outcome) -> bool {
    outcome.is_yes() || outcome == Outcome::Differs
}

/// Whether every client is waiting for an answer at `SETTLED`, and all those requests are granted later.
///
/// Waiting clients may send no new request before `LATE`. For example, the lock in seed 846 of `majority-lock` needs
/// every vote, and its clients wait for 3 s.
fn are_all_waiting_and_served(scenario: &Scenario, run: &dyn SimulatedRun) -> bool {
    let all = run.history().operations().iter();
    let waiting: Vec<RequestId> = all
        .filter(|one| one.called < SETTLED && one.returned.is_none_or(|(at, ..)| at >= SETTLED))
        .map(|one| one.command.request)
        .collect();
    let clients: BTreeSet<ClientId> = waiting.iter().map(|request| request.client).collect();
    clients.len() == scenario.clients.len() && are_answered_later(scenario, &waiting, is_granted)
}

/// The progress that is still missing long after a storm; `None` if all is well.
fn stuck_by(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<&'static str> {
    // Requests must be answered, and not all of them refused.
    let asked = run.history().operations().iter();
    let asked: Vec<_> = asked.filter(|asked| (SETTLED..LATE).contains(&asked.called)).collect();
    // A request for a lock may have to wait until several other clients have had it.
    let of_locks = scenario.entry.property_specs().iter().any(|(_, word)| word.id == "lock-for-each");
    let due = if of_locks { TURNS } else { LATE };
    let due = asked.iter().filter(|operation| operation.called < due && operation.returned.is_none());
    let open: Vec<RequestId> = due.map(|operation| operation.command.request).collect();
    // If a lock needs every vote and clients wait for random times, a client may be unlucky for long.
    let is_served = open.is_empty() || of_locks && are_answered_later(scenario, &open, |_| true);
    if !is_served {
        return Some("a request is not answered");
    }
    // A client that gave up waiting was not answered. With competing proposers this may happen to some
    // requests, but not to all of a client.
    let mut changes: BTreeMap<ClientId, (u32, u32)> = BTreeMap::new();
    for asked in asked.iter().filter(|asked| !matches!(asked.command.op, Op::Read { .. })) {
        let (all, given_up) = changes.entry(asked.command.request.client).or_default();
        *all += 1;
        *given_up += u32::from(asked.returned.is_some_and(|(.., outcome)| outcome == Outcome::Unknown));
    }
    if changes.values().any(|(all, given_up)| all == given_up) {
        return Some("all changes of a client are given up");
    }
    let granted =
        asked.iter().filter_map(|operation| operation.returned).any(|(.., outcome)| is_granted(outcome));
    let is_waiting = || of_locks && asked.is_empty() && are_all_waiting_and_served(scenario, run);
    if !granted && !is_waiting() {
        return Some("no request is granted: clients must get something, if only an answer to a read");
    }
    let mut decided: BTreeMap<NodeId, BTreeMap<Index, Command>> = BTreeMap::new();
    let mut slots: BTreeSet<Index> = BTreeSet::new();
    for record in run.trace().records() {
        let Some((slot, command)) = record.decides() else { continue };
        decided.entry(record.node).or_default().insert(slot, command);
        if record.at() < LATE {
            slots.insert(slot);
        }
    }
    if slots.is_empty() {
        // Some protocols answer requests without deciding slots.
        let decides = ["command-committed", "value-learned", "motion-carried"];
        let decides = scenario.entry.property_specs().iter().any(|(_, word)| decides.contains(&word.id));
        return decides.then_some("nothing is decided");
    }
    // If groups keep logs of their own, the decisions are about transactions, in which not all nodes take
    // part. Their logs are checked elsewhere.
    if scenario.nodes().any(|node| !run.inspect(node).group.is_empty()) {
        return None;
    }
    // Only a primary decides, when it acknowledges. That its replicas copy it is tested in `failover::storms`.
    if systems::is_system(scenario.entry) {
        return None;
    }
    // Every node must learn the single decision, or each decision of a log, unless the setting that ensures
    // it may be off.
    let logs: Vec<NodeId> = scenario.nodes().filter(|node| run.log(*node).is_some()).collect();
    if is_crippled(scenario) || logs.is_empty() && slots.len() > 1 {
        return None;
    }
    // If only some nodes keep a log, the others need not learn its decisions.
    let concerned: Vec<NodeId> = if logs.is_empty() { scenario.nodes().collect() } else { logs };
    // Slots that a node received in a snapshot have no decision of their own.
    let base = |node: &NodeId| run.log(*node).map_or(Index(0), |log| log.base().index);
    let floor = concerned.iter().map(base).max().unwrap_or(Index(0));
    // The latest decisions may still be on their way.
    let known_by_now = floor.min(slots.last().copied().unwrap_or(Index(0)));
    if floor > Index(0) && concerned.iter().any(|node| run.inspect(*node).commit < known_by_now) {
        return Some("a node does not know all that is decided");
    }
    slots.retain(|slot| *slot > floor);
    let known = |node| slots.iter().map(|slot| decided.get(&node)?.get(slot)).collect::<Option<Vec<_>>>();
    let first = known(concerned[0]);
    let all_know = first.is_some() && concerned.into_iter().all(|node| known(node) == first);
    (!all_know).then_some("a node does not know all that is decided")
}

#[test]
fn smoke_the_same_seed_gives_the_same_run_and_another_seed_another() {
    for entry in protocols() {
        let digest = |seed| {
            let mut run = stormy(entry, seed).run();
            finish(&mut *run);
            run.trace().digest()
        };
        assert_eq!(digest(3), digest(3), "{}", entry.spec.id);
        assert_ne!(digest(3), digest(4), "{}", entry.spec.id);
    }
}

#[test]
fn smoke_seeking_shows_what_playing_shows() {
    for entry in protocols() {
        let mut run = stormy(entry, 5).run();
        finish(&mut *run);
        let look = |run: &mut dyn SimulatedRun, to: RunPosition| {
            run.seek(to);
            let mut frame = quorate::sim::Frame::default();
            run.frame(&mut frame);
            format!("{frame:?}")
        };
        let times: Vec<Time> = (0..40).map(|i| Time::ms(i * 130)).collect();
        let forward: Vec<String> = times.iter().map(|at| look(&mut *run, RunPosition::Time(*at))).collect();
        let backward: Vec<String> =
            times.iter().rev().map(|at| look(&mut *run, RunPosition::Time(*at))).collect();
        assert!(forward.iter().eq(backward.iter().rev()), "{}", entry.spec.id);
        for event in [1, 7, 300, 299, 1_000, 17] {
            let there = look(&mut *run, RunPosition::Event(event));
            run.seek(RunPosition::Event(event + 40));
            assert_eq!(there, look(&mut *run, RunPosition::Event(event)), "{}", entry.spec.id);
        }
    }
}

#[test]
fn smoke_every_transition_has_a_reason() {
    for entry in protocols() {
        let mut run = stormy(entry, 11).run();
        finish(&mut *run);
        let trace = run.trace();
        for event in 1..=trace.events() {
            let records = trace.event(event);
            let stimulus = records
                .iter()
                .any(|r| matches!(r.kind, RecordKind::Arrive | RecordKind::Timer | RecordKind::Boot));
            let reason = records.iter().any(|r| r.kind == RecordKind::Because);
            let lines: Vec<String> = records.iter().map(|r| trace.line(r, entry.spec)).collect();
            assert!(!stimulus || reason, "{}: no reason in {lines:#?}", entry.spec.id);
        }
    }
}

fn both(text: Text, what: &str) {
    assert!(!text.en.trim().is_empty() && !text.zh.trim().is_empty(), "{what}: {text:?}");
    assert!(
        text.en.is_ascii() || !text.en.chars().any(|c| ('\u{4e00}'..='\u{9fff}').contains(&c)),
        "{what}: {text:?}"
    );
}

#[test]
fn every_description_is_whole() {
    for entry in protocols() {
        let spec = entry.spec;
        both(spec.name, spec.id);
        both(spec.summary, spec.id);
        both(spec.epoch.name, spec.id);
        // A protocol without quorums has no phases.
        assert!(!spec.sources.is_empty() && !spec.roles.is_empty(), "{}", spec.id);
        for rule in spec.must_meet {
            assert!(rule.a < spec.phases.len() && rule.b < spec.phases.len(), "{}", spec.id);
            both(rule.why, spec.id);
            // The reason is used within a sentence.
            assert!(!rule.why.en.ends_with('.') && !rule.why.zh.ends_with('。'), "{}", rule.why.en);
        }
        for word in spec.messages {
            both(word.label, word.name);
            assert!(word.args.len() <= 4, "{}", word.name);
        }
        for rule in spec.rules {
            both(rule.text, rule.name);
            assert!(!rule.cite.is_empty() && rule.args.len() <= 4, "{}", rule.name);
            let fact = quorate::model::Fact { code: 0, args: [1, 1, 1, 1] };
            for lang in [Lang::En, Lang::Zh] {
                let sentence = rule.sentence(NodeId(0), &fact, lang);
                assert!(!sentence.contains(['{', '}']), "{}: {sentence}", rule.name);
            }
        }
        let properties = (entry.properties)();
        for property in &properties {
            both(property.word().name, property.word().id);
            both(property.word().statement, property.word().id);
        }
        for flaw in spec.flaws {
            both(flaw.name, flaw.id);
            let mut words = entry.property_specs().into_iter();
            let known = words.any(|(kind, word)| kind == PropertyKind::Always && word.id == flaw.breaks);
            assert!(known, "{}: {}", flaw.id, flaw.breaks);
        }
        for unpromised in entry.unpromised {
            both(unpromised.why, unpromised.property);
            let always = entry.property_specs().into_iter().filter(|(kind, _)| *kind == PropertyKind::Always);
            let known: Vec<&str> = always.map(|(_, word)| word.id).collect();
            assert!(known.contains(&unpromised.property), "{}: {}", spec.id, unpromised.property);
            // A flaw may break an unpromised property only if that is promised under assumptions.
            let flaws = spec.flaws.iter().filter(|flaw| flaw.breaks == unpromised.property).count();
            let never = unpromised.assumes.is_empty();
            assert!(flaws == 0 || !never, "{}: a flaw cannot break what is not promised", spec.id);
        }
        for setting in spec.settings {
            both(setting.name, setting.id);
            both(setting.help, setting.id);
        }
    }
}
