//! The search for failures, over the catalogue: every flaw is found and simplified, a correct protocol is not
//! broken, and unsafe thresholds are shown with two quorums that miss each other.

use quorate::catalogue::{Entry, PROTOCOLS};
use quorate::model::{Lang, SettingValue};
use quorate::quorum::verdict;
use quorate::scenario::{Scenario, find, from_json, from_link, gallery, replay, to_json, to_link};
use quorate::search::{FailingSchedule, Finder, FinderStatus, Options, Shard, ShrinkResult, Shrinker};
use quorate::sim::{FaultKind, Progress, ReconfigurationMethod};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

/// The most schedules for finding a flaw.
const BUDGET: u64 = 20_000;
/// The most notable events that a person can follow.
const INTERESTING_MAX: u32 = 25;

/// All protocols, or only the one named by `QUORATE_ONLY`, for working on a single one.
fn protocols() -> impl Iterator<Item = &'static Entry> {
    PROTOCOLS.iter().filter(|entry| crate::support::folders::is_chosen(entry.id))
}

fn default_scenario(entry: &Entry) -> Scenario {
    find(entry.scenarios[0].0).expect("the default scenario").clone()
}

fn searched(around: &Scenario, options: Options) -> Finder {
    let mut finder = Finder::new(around, options);
    while finder.advance(100_000) == FinderStatus::Running {}
    finder
}

fn shrunk(found: &FailingSchedule) -> ShrinkResult {
    let mut shrinker = Shrinker::new(found);
    while !shrinker.advance(100_000) {}
    shrinker.shrunk().expect("what was found breaks what it is said to break")
}

/// The violated properties that the protocol promises in this scenario, and `also` if it is violated.
fn broken(scenario: &Scenario, also: &str) -> Vec<&'static str> {
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    let all = run.violations().iter().map(|violation| violation.property.id);
    all.filter(|id| *id == also || scenario.promises(id)).collect()
}

fn is_safe(scenario: &Scenario) -> bool {
    let pairs: Vec<(usize, usize)> = scenario.spec().must_meet.iter().map(|rule| (rule.a, rule.b)).collect();
    // Nothing is promised if weights are edited by hand, or if clocks differ by more than the setting allows.
    let by_hand = scenario.changes.iter().any(|change| change.by == ReconfigurationMethod::Hand);
    let allowed = match scenario.settings.get("drift") {
        Some(SettingValue::Number(percent)) => percent * 10_000,
        _ => u32::MAX,
    };
    let drifts = scenario.clocks.iter().any(|clock| clock.drift_ppm.unsigned_abs() > allowed);
    let jumps = scenario.faults.iter().any(|fault| matches!(fault.kind, FaultKind::Jump { .. }));
    verdict(&scenario.rule(), &pairs).is_safe() && !by_hand && !drifts && !jumps
}

/// Checks that must hold for every simplified failure.
fn is_a_lesson(small: &ShrinkResult, around: &Scenario, name: &str) {
    let ShrinkResult { scenario, violation, interesting, .. } = small;
    assert!(*interesting <= INTERESTING_MAX, "{name}: {interesting} events to follow");
    assert_eq!(scenario.settings, around.settings, "{name}: the settings and flaws are the user's");
    let run = quorate::ask::Run::of(scenario);
    assert_eq!(scenario.claims.len(), run.cluster.violations().len(), "{name}: one claim for each violation");
    assert!(replay(scenario).iter().all(|kept| kept.ok), "{name}: does not claim what it shows");
    assert_eq!(from_json(&to_json(scenario)).as_ref(), Ok(scenario), "{name}");
    let opened = from_link(&to_link(scenario, None)).expect("a link").expect("a scenario");
    assert_eq!(&opened.0, scenario, "{name}");
    let why = violation.witness.sentence(Lang::En);
    assert!(!why.is_empty() && scenario.text.en.starts_with(&why), "{name}: {why}");
    assert!(scenario.text.zh.starts_with(&violation.witness.sentence(Lang::Zh)), "{name}");
    assert!(violation.at.0 <= scenario.duration.0);
}

#[test]
fn a_message_that_is_dropped_after_the_violation_is_still_withheld_in_the_small_run() {
    let mut around = find("paxos/adopts").expect("a scenario").clone();
    around.settings.set_flaw("accepts-below-promise", true);
    let finder = searched(&around, Options { property: Some("chosen-stable"), ..Options::default() });
    is_a_lesson(&shrunk(finder.found().expect("a failure")), &around, "paxos");
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn every_flaw_is_found_from_the_default_scenario_and_made_small() {
    for entry in protocols() {
        for flaw in entry.spec.flaws {
            let name = format!("{}, {}", entry.spec.id, flaw.id);
            let mut around = default_scenario(entry);
            if entry.id == "raft" {
                // Several of its flaws need clients that keep asking, or an even sum of weights. Its first story has neither.
                around = find("raft/leader-crash").expect("a scenario").clone();
            }
            if (entry.id, flaw.id) == ("raft", "acks-before-durable") {
                // This flaw rarely shows without a stalled disk, which the search only adds if the scenario has one.
                around = find("raft/stalled-disk").expect("a scenario").clone();
            }
            if ["reads-latest", "no-commit-wait"].contains(&flaw.id) {
                // A search changes no clock, and these need a reader beside the writers.
                around = find("replicated-commit/snapshot-read").expect("a scenario").clone();
                around.clients[2].start = quorate::model::Time::ms(20);
                around.clients[2].limit = None;
            }
            assert!(is_safe(&around), "{name}: the flaw is not alone to blame");
            if flaw.id == "trusts-own-tag" {
                // In this protocol, the writer only changes by intervention.
                around = find("abd/new-writer").expect("a scenario").clone();
                around.manual_actions.clear();
            }
            around.settings.set_flaw(flaw.id, true);
            if flaw.id == "early-change" {
                // With thresholds that are just high enough, no two changes that are each safe in one step
                // can miss each other. With majorities of an even weight they can.
                let majority = around.rule().total().0 / 2 + 1;
                around.thresholds.fill(majority);
            }
            let options = Options {
                schedules: Some(BUDGET),
                property: Some(flaw.breaks),
                guaranteed_only: true,
                ..Options::default()
            };
            let finder = searched(&around, options);
            let others = finder.broken();
            let found = finder
                .found()
                .unwrap_or_else(|| panic!("{name}: {} holds in {BUDGET} schedules; {others:?}", flaw.breaks));
            let small = shrunk(found);
            println!(
                "{name}: {} after {} schedules (broken by then: {others:?}), {} events, {} tries to shrink",
                flaw.breaks,
                finder.tried(),
                small.interesting,
                small.tries,
            );
            assert_eq!(small.violation.property.id, flaw.breaks);
            is_a_lesson(&small, &around, &name);
            let mut sound = small.scenario.clone();
            sound.settings.set_flaw(flaw.id, false);
            assert_eq!(
                broken(&sound, flaw.breaks),
                [] as [&str; 0],
                "{name}: it breaks without the flaw too"
            );
        }
    }
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn nothing_is_found_where_nothing_is_wrong() {
    // The default scenario gets as many schedules as all others together, so that themes are included.
    const SCHEDULES: u64 = 1_000;
    for entry in protocols() {
        let sound: Vec<Scenario> = gallery()
            .iter()
            .map(|(_, scenario)| scenario)
            .filter(|scenario| scenario.entry == entry && is_safe(scenario))
            .map(|scenario| {
                let mut sound = scenario.clone();
                entry.spec.flaws.iter().for_each(|flaw| sound.settings.set_flaw(flaw.id, false));
                sound
            })
            .collect();
        let others = SCHEDULES.div_ceil(sound.len().max(2) as u64 - 1);
        for around in &sound {
            let each = if around.id == entry.scenarios[0].0 { SCHEDULES } else { others };
            let options = Options { schedules: Some(each), guaranteed_only: true, ..Options::default() };
            let finder = searched(around, options);
            let found =
                finder.found().map(|found| (found.schedule, found.violation.witness.sentence(Lang::En)));
            assert_eq!((found, finder.tried()), (None, each), "{}", around.id);
        }
    }
}

/// `QUORATE_SCHEDULES` sets the schedules per protocol. Without it, this takes many minutes on every core:
/// `cargo test --profile long-test --test all find::a_long -- --ignored --nocapture`.
#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn a_long_search_finds_nothing_where_nothing_is_wrong() {
    let schedules =
        std::env::var("QUORATE_SCHEDULES").map_or(BUDGET, |count| count.parse().expect("a number"));
    let (next, found) = (AtomicUsize::new(0), Mutex::new(Vec::new()));
    let entries: Vec<&Entry> = protocols().collect();
    println!("| protocol | schedules | not decided | rules that fired | found |\n|---|--:|--:|--:|---|");
    let work = || {
        while let Some(entry) = entries.get(next.fetch_add(1, Ordering::Relaxed)) {
            let options = Options { schedules: Some(schedules), guaranteed_only: true, ..Options::default() };
            let finder = searched(&default_scenario(entry), options);
            let (id, tried, coverage) = (entry.spec.id, finder.tried(), finder.coverage());
            let failure = finder.found().map(|found| {
                let small = shrunk(found);
                format!("{} {}", small.violation.witness.sentence(Lang::En), to_json(&small.scenario))
            });
            let told = failure.as_deref().unwrap_or("nothing");
            let (undecided, fired, rules) = (finder.undecided(), coverage.fired(), coverage.rules());
            println!("| `{id}` | {tried} | {undecided} | {fired} of {rules} | {told} |");
            found.lock().expect("no search panics").extend(failure);
        }
    };
    std::thread::scope(|scope| {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        (0..cores).for_each(|_| drop(scope.spawn(work)));
    });
    assert_eq!(*found.lock().expect("no search panics"), [] as [String; 0]);
}

#[test]
fn what_is_not_promised_is_found_broken_from_the_default_scenario_and_made_small() {
    for entry in protocols() {
        for unpromised in entry.unpromised {
            let name = format!("{}, {}", entry.spec.id, unpromised.property);
            let around = default_scenario(entry);
            let options = Options {
                schedules: Some(BUDGET),
                property: Some(unpromised.property),
                ..Options::default()
            };
            let finder = searched(&around, options);
            let found = finder.found().unwrap_or_else(|| panic!("{name} holds in {BUDGET} schedules"));
            let small = shrunk(found);
            println!("{name} after {} schedules, {} events", finder.tried(), small.interesting);
            assert_eq!(small.violation.property.id, unpromised.property);
            is_a_lesson(&small, &around, &name);
        }
    }
}

/// A search around a scenario with thresholds for which quorums can miss each other.
fn unsafe_search(id: &str, thresholds: &[u32], property: &'static str) -> ShrinkResult {
    let mut around = find(id).expect("a scenario").clone();
    around.thresholds = thresholds.to_vec();
    assert!(!is_safe(&around) && around.settings.flaws().next().is_none());
    let finder = searched(
        &around,
        Options { schedules: Some(BUDGET), property: Some(property), ..Options::default() },
    );
    let small = shrunk(finder.found().expect("a failure"));
    println!("{id} with {thresholds:?}: {property} after {} schedules", finder.tried());
    is_a_lesson(&small, &around, id);
    let (one, other) = small.violation.witness.quorums.expect("two quorums");
    assert!(one.and(other).is_empty(), "{one} meets {other}");
    let sentence = small.violation.witness.sentence(Lang::En);
    for node in one.iter().chain(other.iter()) {
        assert!(sentence.contains(&node.to_string()), "{sentence} does not name {node}");
    }
    // The two sets are quorums of the present rule.
    let rule = small.scenario.rule();
    let is_quorum = |set| (0..rule.phases()).any(|phase| rule.is_quorum(phase, set));
    assert!(is_quorum(one) && is_quorum(other), "{one} and {other} are no quorums");
    small
}

#[test]
fn unsafe_weights_elect_two_leaders_and_the_two_quorums_are_named() {
    let small = unsafe_search("raft/leader-crash", &[4, 5], "election-safety");
    assert_eq!(small.violation.witness.nodes.len(), 2);
}

#[test]
fn unsafe_weights_choose_two_values_and_the_two_quorums_are_named() {
    unsafe_search("paxos/two-proposers", &[3, 2], "chosen-stable");
}

#[test]
fn shards_find_what_the_whole_finds() {
    let entry = &PROTOCOLS[0];
    let flaw = entry.spec.flaws[1];
    let mut around = default_scenario(entry);
    around.settings.set_flaw(flaw.id, true);
    let whole = searched(&around, Options { seed: 5, ..Options::default() });
    let found = whole.found().expect("a failure");
    let of = 3;
    for index in 0..of {
        let shard = Shard::new(index, of).expect("a shard");
        // The number of schedules of this shard up to and including the one that was found.
        let upto = (0..).take_while(|place| shard.schedule(*place) <= found.schedule).count() as u64;
        let options = Options { seed: 5, shard, schedules: Some(upto), ..Options::default() };
        let part = searched(&around, options);
        if index == found.schedule % of {
            assert_eq!(part.found(), Some(found));
        } else {
            assert_eq!((part.found(), part.tried()), (None, upto));
        }
    }
}

#[test]
fn shrinking_in_slices_of_any_size_gives_the_same() {
    let mut around = find("paxos/two-proposers").expect("a scenario").clone();
    around.settings.set_flaw("forgets-promise", true);
    let finder = searched(&around, Options::default());
    let found = finder.found().expect("a failure");
    let whole = shrunk(found);
    let mut sliced = Shrinker::new(found);
    while !sliced.advance(1) {}
    assert_eq!(sliced.shrunk(), Some(whole.clone()));
    // A failure that was simplified cannot get larger by doing it again.
    let again =
        FailingSchedule { schedule: found.schedule, scenario: whole.scenario, violation: whole.violation };
    assert!(shrunk(&again).interesting <= whole.interesting);
}

#[test]
fn what_breaks_nothing_is_not_shrunk() {
    let mut around = find("vote/weights-decide").expect("a scenario").clone();
    around.settings.set_flaw("counts-heads", true);
    let finder = searched(&around, Options::default());
    let mut found = finder.found().expect("a failure").clone();
    found.scenario.settings.set_flaw("counts-heads", false);
    let mut shrinker = Shrinker::new(&found);
    while !shrinker.advance(1_000) {}
    assert_eq!(shrinker.shrunk(), None);
}
