//! No field of a scenario gets lost. A new one does not compile here until it is named, and fails until it has a sample.

use crate::support::session::Apply;
use quorate::catalogue::find;
use quorate::scenario::{Goal, Scenario, from_json, from_link, schema, to_link};
use quorate::session::{Session, SetupEdit};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The members that are said about a run.
const SAID: [&str; 13] = [
    "id",
    "title",
    "text",
    "start",
    "claims",
    "story",
    "captions",
    "sweep",
    "next",
    "handout",
    "is_outdated",
    "live_playhead",
    "unfit",
];
/// The members that change only what is shown.
const SHOWN: [&str; 4] = ["names", "vocabulary", "cluster", "as_written"];

/// Each member of a scenario by its name, as text.
fn members(scenario: &Scenario) -> Vec<(&'static str, String)> {
    macro_rules! all {
        ($($member:ident)+) => {{
            let Scenario { entry, $($member),+ } = scenario;
            vec![("entry", entry.id.to_owned()), $((stringify!($member), format!("{:?}", $member))),+]
        }};
    }
    all!(
        id title text weights names vocabulary twins lies sites latencies arbiters priorities leader cluster
        thresholds quorums as_written settings seed duration start network disk clocks logs state timers_by_hand clients
        consecutive_values faults changes settings_changes manual_actions claims beside story captions sweep next handout is_outdated live_playhead unfit recording
    )
}

/// The members in which two scenarios differ.
fn differing(one: &Scenario, other: &Scenario) -> BTreeSet<&'static str> {
    members(one)
        .into_iter()
        .zip(members(other))
        .filter(|(one, other)| one != other)
        .map(|(own, _)| own.0)
        .collect()
}

/// A sample of one field of a document.
struct Sample {
    field: &'static str,
    without: Scenario,
    with: Scenario,
}

fn samples() -> Vec<Sample> {
    let (liars, sites) = (json!([{"twin": "S5"}]), json!({"east": ["S1", "S2"], "west": ["S5"]}));
    let stop = json!([{"crash": "S5", "from": 100, "clean": true}, {"crash": "S2", "from": 200}, {"crash": "S2", "from": 200, "power_cut": true}]);
    let alone = [
        ("id", json!("raft/sample")),
        ("title", json!("A title")),
        ("text", json!({"en": "A text", "zh": "一段话"})),
        ("protocol", json!("multi-paxos")),
        ("nodes", json!(4)),
        ("weights", json!([2, 1, 1, 1, 1])),
        ("names", json!(["a", "b", "c", "d", "e"])),
        ("words", json!({"leader": "primary"})),
        ("liars", liars.clone()),
        ("sites", sites.clone()),
        ("learners", json!(["S5"])),
        ("arbiters", json!(["S5"])),
        ("priorities", json!({"S5": 3})),
        ("leader", json!("S5")),
        ("thresholds", json!({"elect": 4})),
        ("quorums", json!({"elect": "S1 * S5", "commit": "S1 + S5"})),
        ("settings", json!({"reads": "lease"})),
        ("flaws", json!(["local-reads"])),
        ("seed", json!(7)),
        ("duration", json!(900)),
        ("start", json!(50)),
        ("network", json!({"delay": 3})),
        ("disk", json!(2)),
        ("clocks", json!({"S5": {"drift_ppm": 100}})),
        ("logs", json!({"S5": [1, 1]})),
        ("state", json!({"S5": {"term": 2}})),
        ("timers", json!("by-hand")),
        ("clients", json!([{"target": "S5"}])),
        ("consecutive_values", json!(true)),
        ("faults", stop.clone()),
        (
            "changes",
            json!([{"at": 200, "weights": [1, 1, 1, 1, 3], "settings": {"heartbeat": 9}, "priorities": {"S5": 2}}]),
        ),
        ("by_hand", json!([{"propose": "S5", "write": {"value": "a"}, "at": 100}])),
        ("claims", json!(["clean"])),
        ("beside", json!({"protocol": "raft", "fork": {"faults": stop}})),
        ("story", json!([{"say": "Look.", "poster": true}])),
        ("outdated", json!(true)),
        ("live", json!(400)),
        ("unfit", json!([{"claims": {"role": "leader", "node": "S9"}}])),
        ("captions", json!([{"values": ["1..2", 4], "label": "safe", "say": "", "claims": ["clean"]}])),
        ("sweep", json!({"seeds": 3})),
        ("cluster", json!({"system": "etcd"})),
        ("next", json!("raft/leader-crash")),
        ("handout", json!({"varies": true})),
    ];
    let with_others = [
        ("lies", json!([{"answers": "S5"}]), json!({"liars": liars})),
        ("latencies", json!([{"between": ["east", "west"], "delay": 40}]), json!({"sites": sites})),
        ("write_settings", json!({"b": {"acks": "1"}}), json!({"protocol": "kafka"})),
        ("script", json!("// Another."), json!({"protocol": "script", "script": "// One."})),
    ];
    let sample = |(field, value, mut document): (&'static str, Value, Value)| {
        document["version"] = 1.into();
        document.as_object_mut().expect("an object").entry("protocol").or_insert("raft".into());
        let read = |document: &Value| from_json(&document.to_string()).unwrap_or_else(|why| panic!("{why}"));
        let without = read(&document);
        document[field] = value;
        Sample { field, without, with: read(&document) }
    };
    alone.into_iter().map(|(field, value)| (field, value, json!({}))).chain(with_others).map(sample).collect()
}

fn linked(scenario: &Scenario) -> Scenario {
    from_link(&to_link(scenario, None)).expect("a valid link").expect("a scenario").0
}

#[test]
fn every_field_and_every_member_has_a_sample() {
    let (samples, schema): (_, Value) = (samples(), serde_json::from_str(&schema()).expect("JSON"));
    let fields = schema["properties"].as_object().expect("the fields").keys().map(String::as_str);
    let sampled = samples.iter().map(|sample| sample.field).chain(["$schema", "version"]);
    assert_eq!(BTreeSet::from_iter(sampled), fields.collect());
    let changed = samples.iter().flat_map(|sample| differing(&sample.without, &sample.with));
    let all = members(&samples[0].with).into_iter().map(|(name, _)| name);
    // No document has a recording.
    assert_eq!(BTreeSet::from_iter(changed.chain(["recording"])), all.collect());
}

#[test]
fn smoke_a_link_keeps_every_field() {
    for Sample { field, with, .. } in samples() {
        assert_eq!(differing(&with, &linked(&with)), [].into(), "{field}");
    }
}

#[test]
fn another_protocol_gets_all_but_what_is_said_and_what_is_the_first_ones_own() {
    let own = ["entry", "settings", "settings_changes", "timers_by_hand", "as_written", "cluster", "beside"];
    let other = find("multi-paxos").expect("a protocol");
    for Sample { field, without, with } in samples() {
        let mut kept = differing(&without, &with);
        kept.retain(|member| !SAID.contains(member) && !own.contains(member));
        let mut lost = differing(&with, &with.with_protocol(with.entry));
        lost.retain(|member| kept.contains(member));
        assert_eq!(lost, [].into(), "{field}");
        // These are given by phase, and the other protocol has other phases.
        if !["thresholds", "quorums"].contains(&field) {
            assert_eq!(differing(&without.with_protocol(other), &with.with_protocol(other)), kept, "{field}");
        }
    }
}

#[test]
fn both_runs_of_a_fork_have_every_field() {
    for Sample { field, with, .. } in samples() {
        let (alone, forked) = (with.without_second_run(), with.forked());
        assert_eq!(linked(&forked), forked, "{field}");
        assert_eq!(differing(&alone, &forked.without_second_run()), [].into(), "{field}");
        let second = forked.swapped().expect("two runs").without_second_run();
        // Claims are about one run.
        assert_eq!(second, Scenario { claims: Vec::new(), ..alone }, "{field}");
    }
}

#[test]
fn smoke_a_field_is_only_words_or_else_changes_the_run_and_is_noticed_by_a_goal() {
    let goal = Goal::default();
    for Sample { field, without, with } in samples() {
        let changed = differing(&without, &with);
        let is_said = changed.iter().all(|member| SAID.contains(member));
        let is_words = is_said || changed.iter().all(|member| SHOWN.contains(member));
        let run =
            |own: &Scenario| (own.entry, own.plan(), own.settings.clone(), own.duration, own.beside.clone());
        assert_eq!(with.without_annotations() == without, is_said, "{field}");
        assert_eq!(run(&with) == run(&without), is_words, "{field}");
        assert_eq!(without.first_forbidden_change(&goal, &with).is_none(), is_words, "{field}");
    }
}

#[test]
fn every_field_is_still_valid_with_fewer_nodes() {
    for Sample { field, with, .. } in samples() {
        let mut session = Session::new(with, None);
        session.apply(SetupEdit::Nodes(3));
        assert_eq!(
            (session.scenario().weights.len(), &linked(session.scenario())),
            (3, &**session.scenario()),
            "{field}"
        );
    }
}
