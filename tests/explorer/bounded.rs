//! Protocols within a bounded environment. Every result of the explorer is confirmed by running it in the
//! simulator.

use crate::support::folders;
use quorate::catalogue;
use quorate::check::LINEARIZABLE;
use quorate::explore::{Bounds, ExplorationStatus, ExploredEvent, Explorer, Limits};
use quorate::model::{Arg, Lang, Violation};
use quorate::scenario::{self, Scenario, from_json, to_json};
use quorate::search;
use quorate::sim;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeSet;

const NOTHING: Bounds = Bounds { timeouts: 0, requests: 0, ..Bounds::USUAL };

/// A small cluster in a protocol's `tests/explored.json`. Its `about` is a comment.
#[derive(Deserialize)]
struct Cluster {
    /// A scenario without its `version`.
    scenario: Value,
    within: Vec<Exploration>,
}

/// The [`Bounds`] of an exploration, and its expected result.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Exploration {
    losses: u8,
    duplicates: u8,
    crashes: u8,
    timeouts: u8,
    requests: u8,
    reads: u8,
    in_flight: Option<u8>,
    /// The properties of which one breaks first; empty if the cluster is safe.
    breaks: Vec<String>,
    /// The number of states of a cluster that is safe.
    states: u64,
}

impl Exploration {
    fn bounds(&self) -> Bounds {
        let Self { losses, duplicates, crashes, timeouts, requests, reads, .. } = *self;
        let in_flight = self.in_flight.unwrap_or(Bounds::USUAL.in_flight);
        Bounds { losses, duplicates, crashes, timeouts, requests, reads, in_flight }
    }
}

/// The explorations of all protocols, each with a name for failures and with its scenario.
fn explorations() -> impl Iterator<Item = (String, Scenario, Exploration)> {
    let clusters = folders::documents::<Vec<Cluster>>("explored.json").flatten();
    let all = clusters.flat_map(|Cluster { mut scenario, within }| {
        scenario["version"] = 1.into();
        let text = scenario.to_string();
        let read = from_json(&text).unwrap_or_else(|refusal| panic!("{text}: {refusal}"));
        within.into_iter().map(move |one| (format!("{text} {:?}", one.bounds()), read.clone(), one))
    });
    all.filter(|(_, scenario, _)| folders::is_chosen(scenario.entry.id))
}

fn explore(scenario: &Scenario, bounds: Bounds) -> Explorer {
    let mut explorer = search::explorer(scenario, bounds, Limits::default());
    while explorer.advance(100_000) == ExplorationStatus::Running {}
    explorer
}

#[test]
fn what_is_found_opens_in_the_player() {
    for (id, base, broken) in explorations().filter(|(.., one)| !one.breaks.is_empty()) {
        let mut explorer = explore(&base, broken.bounds());
        assert_eq!(explorer.progress(), ExplorationStatus::Violated, "{id}: {:?}", explorer.counts());
        let found = explorer.violation().expect("a violation");
        let property = explorer.properties()[found.property].word;
        assert!(broken.breaks.iter().any(|known| known == property.id), "{id} breaks {}", property.id);
        let path = explorer.path(found.state);
        let made = search::shortest_counterexample(&mut explorer, &base).expect("a violation");
        let made = made.unwrap_or_else(|odd| panic!("{id}: {}", odd.sentence(Lang::En)));
        // The scenario can be written and read like any other.
        let read = from_json(&to_json(&made)).unwrap_or_else(|e| panic!("{id}: {}", e.sentence(Lang::En)));
        assert_eq!(read, made, "{id}");
        let mut run = read.run();
        while run.advance(10_000) == sim::Progress::Running {}
        // Only the last step breaks the properties. Clients notice a violation 1 ms later.
        let last = |id| 10_000 * (path.len() as u64 - 1) + if id == LINEARIZABLE.id { 1_000 } else { 0 };
        // The explorer checks linearizability only if there are reads.
        let explored = |violation: &&Violation| {
            explorer.properties().iter().any(|property| property.word.id == violation.property.id)
        };
        let broken: Vec<&Violation> = run.violations().iter().filter(explored).collect();
        assert!(broken.iter().all(|violation| violation.at.0 == last(violation.property.id)), "{id}");
        let ids = |list: &mut dyn Iterator<Item = &'static str>| list.collect::<BTreeSet<_>>();
        let seen = ids(&mut broken.iter().map(|violation| violation.property.id));
        let found = explorer.found().iter().map(|found| explorer.properties()[found.property].word.id);
        assert_eq!(seen, ids(&mut { found }), "{id}");
        assert!(scenario::replay(&read).iter().all(|kept| kept.ok), "{id}: its claim holds");
    }
}

/// The state of each node and the number of messages in flight, as the simulator shows them.
fn shown(scenario: &Scenario) -> String {
    let mut run = scenario.run();
    while run.advance(10_000) == sim::Progress::Running {}
    run.seek(sim::RunPosition::Time(run.end()));
    let mut frame = sim::Frame::default();
    run.frame(&mut frame);
    let spec = scenario.spec();
    let mut text = String::new();
    for (place, node) in scenario.nodes().enumerate() {
        let seen = run.inspect(node);
        let down = frame.nodes[place].health == sim::Health::Crashed;
        let role = if down { "down" } else { spec.roles[usize::from(seen.role)].name.en };
        text += &format!("{}{node} {role} ", if place == 0 { "" } else { ", " });
        quorate::model::write_arg(&mut text, Arg::Packed(spec.epoch.kind, seen.epoch), Lang::En);
    }
    text + &format!("; {} in flight", frame.flights.len())
}

fn kind(choice: &ExploredEvent) -> &'static str {
    match choice {
        ExploredEvent::Deliver { .. } => "deliver",
        ExploredEvent::Lose { .. } => "lose",
        ExploredEvent::Duplicate { .. } => "duplicate",
        ExploredEvent::Timeout { .. } => "timeout",
        ExploredEvent::Crash { .. } => "crash",
        ExploredEvent::Restart { .. } => "restart",
        ExploredEvent::Request { .. } => "request",
    }
}

/// Every state that the explorer reaches is reached by the simulator with the same steps, including losses,
/// duplicates, crashes and restarts.
#[test]
fn the_simulator_comes_to_the_same_states() {
    let bounds =
        Bounds { losses: 1, duplicates: 1, crashes: 1, timeouts: 2, requests: 2, reads: 0, in_flight: 32 };
    for entry in catalogue::PROTOCOLS.iter().filter(|entry| crate::support::folders::is_chosen(entry.id)) {
        let base = Scenario::plain(entry, 3);
        // Properties that are not promised break soon, so the exploration continues after violations.
        let go_on = !entry.unpromised.is_empty() || entry.conditions.is_some();
        let mut explorer = search::explorer(&base, bounds, Limits { go_on, ..Limits::default() });
        explorer.advance(60_000);
        assert_eq!(explorer.progress(), ExplorationStatus::Running, "{}", entry.spec.id);
        let broken = explorer.violation().map(|found| explorer.properties()[found.property].word.id);
        let by_hand = Scenario { timers_by_hand: true, ..base.clone() }.plan();
        let may_break = |id| {
            entry.unpromised(id).is_some() || entry.unmet_condition(id, &by_hand, &base.settings).is_some()
        };
        assert!(broken.is_none_or(may_break), "{}: {broken:?}", entry.spec.id);
        let mut kinds = BTreeSet::new();
        let count = explorer.counts().distinct as u32;
        for state in (0..count).step_by(97) {
            let path = explorer.path(state);
            kinds.extend(explorer.walk(&path).expect("choices").iter().map(kind));
            let last = path.last().expect("a state");
            let expected = explorer.show(&last.state, Lang::En);
            let made = search::scenario_reaching_state(&mut explorer, state, &base)
                .expect("a way")
                .expect("a scenario");
            assert_eq!(shown(&made), expected, "{} {state}", entry.spec.id);
        }
        assert_eq!(kinds.len(), 7, "{}: {kinds:?}", entry.spec.id);
    }
}

/// Successors and duplicates beyond the limit of messages in flight are left out, and the exploration is then
/// not called complete.
#[test]
fn what_is_left_out_is_counted() {
    let raft = Scenario::plain(catalogue::find("raft").expect("a protocol"), 3);
    let one = explore(&raft, Bounds { timeouts: 1, in_flight: 1, ..NOTHING });
    // Each node may time out, and then sends requests to two others.
    assert_eq!(
        (one.progress(), one.counts().distinct, one.counts().outside),
        (ExplorationStatus::Bounded, 1, 3)
    );
    let sentences = [Lang::En, Lang::Zh].map(|lang| one.sentence(lang));
    assert!(sentences[0].contains("outside the bounds (3 in total)."), "{}", sentences[0]);
    assert!(sentences[1].contains("3 个"), "{}", sentences[1]);
    // The first node that times out has two messages in flight, either of which may be duplicated; there are
    // three such nodes.
    for (duplicates, outside) in [(0, 0), (1, 6)] {
        let bounds = Bounds { timeouts: 1, in_flight: 2, duplicates, ..NOTHING };
        let mut explorer = search::explorer(&raft, bounds, Limits::default());
        for _state in 0..4 {
            explorer.advance(1);
        }
        assert_eq!(explorer.counts().outside, outside);
    }
    let roomy = explore(&raft, Bounds { timeouts: 1, duplicates: 1, ..NOTHING });
    assert_eq!((roomy.progress(), roomy.counts().outside), (ExplorationStatus::Complete, 0));
}

/// Each property of a protocol has a bit of its own in the explorer.
#[test]
fn no_property_is_left_out() {
    for entry in catalogue::PROTOCOLS {
        let explorer = search::explorer(&Scenario::plain(entry, 3), NOTHING, Limits::default());
        assert_eq!(explorer.properties().len(), (entry.properties)().len(), "{}", entry.spec.id);
    }
}

/// The memory of a protocol's nodes counts at once: no state is kept beyond the limit.
#[test]
fn memory_is_looked_at_with_every_state() {
    let raft = Scenario::plain(catalogue::find("raft").expect("a protocol"), 3);
    for megabytes in 1..=4 {
        let limits = Limits { memory: megabytes << 20, ..Limits::default() };
        let bounds = Bounds { timeouts: 2, requests: 1, ..Bounds::USUAL };
        let mut explorer = search::explorer(&raft, bounds, limits);
        let mut distinct = u64::MAX;
        while explorer.advance(1) == ExplorationStatus::Running {
            let counts = explorer.counts();
            assert!(counts.distinct <= distinct, "{megabytes} MB: a state was kept beyond the limit");
            if explorer.bytes() > limits.memory {
                distinct = counts.distinct;
            }
        }
        assert_eq!(explorer.progress(), ExplorationStatus::OutOfMemory);
        assert!(explorer.counts().distinct <= distinct);
    }
}

/// Without flaws nothing breaks in any order of events. The numbers of states are pinned.
#[test]
fn small_clusters_are_safe_in_every_order() {
    let mut other = Vec::new();
    for (id, scenario, safe) in explorations().filter(|(.., one)| one.breaks.is_empty()) {
        let explorer = explore(&scenario, safe.bounds());
        assert_eq!(explorer.progress(), ExplorationStatus::Complete, "{id}");
        assert_eq!((explorer.violation(), explorer.counts().outside), (None, 0), "{id}");
        let states = explorer.counts().distinct;
        if states != safe.states {
            other.push(format!("{id}: {states} states, not {}", safe.states));
        }
    }
    assert_eq!(other, [""; 0]);
}
