//! A scenario runs as it reads. A file with two readings keeps its meaning and its students' work, names the cause and
//! offers the other reading, and nothing that Quorate writes has two readings.

use crate::support::any_scenario::{self, Dice};
use crate::support::session::Apply;
use quorate::catalogue::{PROTOCOLS, find};
use quorate::class::StudentWork;
use quorate::model::{NodeId, SettingValue, Span};
use quorate::scenario::{
    Ambiguity, Parameter, Scenario, from_json, from_link, gallery, replay, to_json, to_json_pretty, to_link,
};
use quorate::session::{Command, Edit, History, Lesson, Open, Session, SetupEdit};
use quorate::sim::ReconfigurationMethod;
use quorate::survive::CLUSTER_PRESETS;
use serde_json::{Value, json};

/// Reads a scenario with these fields. The protocol defaults to Raft.
fn read(parts: &[&Value]) -> Scenario {
    let mut document = json!({"version": 1, "protocol": "raft"});
    for (name, value) in parts.iter().flat_map(|part| part.as_object().expect("fields")) {
        document[name] = value.clone();
    }
    from_json(&document.to_string()).unwrap_or_else(|error| panic!("{document}: {error}"))
}

/// Checks that a scenario's file and link mean the same as the scenario, and have only that reading.
fn assert_written_plainly(scenario: &Scenario) {
    let file = to_json_pretty(scenario);
    let linked = from_link(&to_link(scenario, None)).expect("a link").expect("a scenario").0;
    for again in [from_json(&file).expect("a file"), linked] {
        assert!(again.ambiguities().is_empty(), "{:?}\n{file}", again.warnings());
        assert_eq!((again.plan(), &again.settings), (scenario.plan(), &scenario.settings), "{file}");
        assert_eq!(to_json_pretty(&again), file);
    }
}

#[test]
fn each_reading_of_an_ambiguous_file_can_be_spelt_out() {
    let patroni = |settings| json!({"protocol": "postgresql-patroni", "nodes": 4, "settings": settings});
    let redis =
        |lag| json!({"beside": {"protocol": "redis-sentinel", "settings": {"min-replicas-max-lag": lag}}});
    let titled = json!({"nodes": 3, "names": ["a", "b", "c"], "title": "Amazon S3"});
    for (file, cause, as_read, other) in [
        (
            json!({"names": ["a", "b", "c"]}),
            "includes S4 and S5. Set `nodes`",
            json!({"nodes": 5}),
            json!({"nodes": 3}),
        ),
        (
            json!({"names": ["a", "b", "c"], "learners": ["c"]}),
            "`names` lists 3",
            json!({"nodes": 5}),
            json!({"nodes": 3}),
        ),
        (
            json!({"protocol": "redis-sentinel", "names": ["a", "b", "c", "d"]}),
            "includes S5.",
            json!({"weights": [1, 1, 1, 1, 1]}),
            json!({"nodes": 4}),
        ),
        (
            json!({"sites": {"west": ["S3"], "east": ["S1", "S2"]}}),
            "`sites` lists 3",
            json!({"nodes": 5}),
            json!({"nodes": 3}),
        ),
        (
            patroni(json!({"ttl": 30, "loop_wait": "10"})),
            "`settings.ttl` and `settings.loop_wait`",
            patroni(json!({"ttl": "30ms", "loop_wait": "10ms"})),
            patroni(json!({"ttl": "30s", "loop_wait": "10s"})),
        ),
        (redis(json!(5)), "`beside.settings.min-replicas-max-lag`", redis(json!("5ms")), redis(json!("5s"))),
        (
            titled,
            "“S3” in `title` is read as the node “c”",
            json!({"words": {"ids": ["S3"]}}),
            json!({"words": {"keep": ["S3"]}}),
        ),
    ] {
        let (scenario, as_read, other) = (read(&[&file]), read(&[&file, &as_read]), read(&[&file, &other]));
        let warnings = scenario.warnings();
        assert!(warnings.len() == 1 && warnings[0].en.contains(cause), "{warnings:?}");
        let Ambiguity { notice, readings, .. } = scenario.ambiguities().remove(0);
        let [(_, kept), (_, offered)] = &readings[..] else { panic!("two readings: {cause}") };
        assert!(!notice.en.contains('`') && !notice.zh.contains('`'), "{notice:?}");
        assert_eq!([&scenario, kept, offered], [&as_read, &as_read, &other], "{cause}");
        assert!([&as_read, &other, kept, offered].iter().all(|one| one.warnings().is_empty()), "{cause}");
        assert_written_plainly(&scenario);
    }
}

#[test]
fn taking_one_offer_leaves_the_others_and_an_invalid_reading_is_not_offered() {
    let both = read(&[&json!({"names": ["a", "b", "c"], "title": "Amazon S3"})]).ambiguities();
    let left = |index: usize| both[index].readings[1].1.warnings();
    assert_eq!([left(0), left(1)], [[both[1].cause.clone()], [both[0].cause.clone()]]);
    for file in [
        json!({"names": ["a", "b", "c"], "faults": [{"crash": "S5", "from": 1}]}),
        json!({"sites": {"east": ["S1", "S5"]}}),
    ] {
        assert_eq!(read(&[&file]).ambiguities()[0].readings.len(), 1, "{file}");
    }
}

#[test]
fn a_change_uses_the_method_that_the_protocol_has() {
    let file = json!({
        "nodes": 3, "changes": [{"at": 300, "weights": [5, 1, 1]}],
        "faults": [{"crash": "S1", "from": 800}], "claims": [{"answered": "anyone", "from": 1500}],
    });
    let (raft, paxos) = (read(&[&file]), read(&[&file, &json!({"protocol": "multi-paxos"})]));
    assert_eq!(
        [raft.changes[0].by, paxos.changes[0].by],
        [ReconfigurationMethod::Log, ReconfigurationMethod::Hand]
    );
    assert!(!replay(&paxos)[0].ok && paxos.warnings().is_empty(), "every quorum needs S1 after the change");
    assert_eq!(raft.with_protocol(paxos.entry).changes, paxos.changes);

    let by_log =
        json!({"protocol": "multi-paxos", "changes": [{"at": 300, "by": "log", "weights": [5, 1, 1]}]});
    let stored = read(&[&file, &by_log]);
    assert!(stored.warnings()[0].en.starts_with("`changes[0]` has no effect"));
    assert_eq!(from_json(&to_json(&stored)).as_ref(), Ok(&stored));
    let readings = stored.ambiguities().remove(0).readings;
    assert_eq!((&readings[0].1.changes[..], &readings[1].1), (&[][..], &paxos));
    assert_eq!(paxos.with_protocol(raft.entry).changes, raft.changes);
}

fn edit(session: &mut Session, edit: impl Into<Command>) {
    session.apply(edit);
}

fn switch_to(protocol: &str) -> SetupEdit {
    SetupEdit::Protocol(find(protocol).expect("a protocol"))
}

/// Presses the button with this label, and returns the notice that it belongs to.
fn answer(session: &mut Session, label: &str) -> String {
    let Ambiguity { notice, readings, .. } = session.ambiguity().expect("a question");
    let (_, reading) = readings.into_iter().find(|(own, _)| own.en == label).expect(label);
    session.apply(Open::Scenario(Box::new(reading), None));
    notice.en
}

fn reloaded(session: &Session) -> Session {
    Session::new(from_json(&to_json(&session.document())).expect("a file"), None)
}

#[test]
fn questions_come_one_at_a_time_and_stay_through_edits_until_they_are_answered() {
    let file = json!({"names": ["a", "b", "c"], "title": "Amazon S3", "story": [{"say": "S1 leads."}]});
    let mut session = Session::new(read(&[&file]), None);
    edit(&mut session, Edit::Set(Parameter::Weight(NodeId(0)), 2));
    assert_written_plainly(&session.document());
    assert_eq!(answer(&mut session, "Keep 5 nodes"), "This scenario lists only 3 of its 5 nodes.");
    edit(&mut session, switch_to("zab"));
    assert_eq!(answer(&mut session, "Keep “S3”"), "“S3” in the text is read as the node “c”.");
    answer(&mut session, "Use “a”");
    assert!(session.ambiguity().is_none());
    let saved: Value = serde_json::from_str(&to_json(&session.document())).expect("JSON");
    assert_eq!(saved["words"], json!({"keep": ["S3"], "ids": ["S1"]}));
    assert_eq!((&saved["weights"], &saved["protocol"]), (&json!([2, 1, 1, 1, 1]), &json!("zab")));
    session.apply(History::Undo);
    assert!(session.ambiguity().is_some());
}

/// Returns a story whose steps refer to this node.
fn story_about(node: &str) -> Value {
    json!({"story": [
        {"say": "Look.", "show": [node]},
        {"say": "Stop it.", "goal": [{"role": "leader", "at_most": 0}], "solution": {"faults": [{"crash": node, "from": 0}]}},
    ]})
}

#[test]
fn a_story_about_a_removed_node_is_kept_and_fits_again_when_the_node_is_back() {
    let mut answered = Session::new(read(&[&json!({"names": ["a", "b", "c"]}), &story_about("S5")]), None);
    answer(&mut answered, "Remove S4 and S5");
    let mut edited =
        Session::new(read(&[&json!({"names": ["a", "b", "c", "d", "e"]}), &story_about("e")]), None);
    edit(&mut edited, SetupEdit::Nodes(3));
    for mut session in [reloaded(&answered), reloaded(&edited)] {
        let fits =
            |lesson: &Scenario| [lesson.story[0].unfit.is_empty(), lesson.invalid_solution().is_none()];
        assert_eq!((session.scenario().weights.len(), fits(session.scenario())), (3, [false; 2]));
        edit(&mut session, SetupEdit::Nodes(5));
        assert_eq!(fits(session.scenario()), [true; 2]);
    }
}

#[test]
fn a_change_returns_to_the_log_with_the_protocol_unless_it_is_known_to_be_by_hand() {
    use ReconfigurationMethod::{Hand, Log};
    for (by, expected) in [("log", Log), ("hand", Hand)] {
        let file = json!({"nodes": 3, "changes": [{"at": 300, "by": by, "weights": [2, 1, 1]}]});
        let mut session = Session::new(read(&[&file]), None);
        edit(&mut session, switch_to("kafka"));
        edit(&mut session, switch_to("zab"));
        assert_eq!(session.scenario().changes[0].by, Hand);
        for (mut session, expected) in [(reloaded(&session), Log), (session, expected)] {
            edit(&mut session, switch_to("raft"));
            assert_eq!(session.scenario().changes[0].by, expected, "{by}");
        }
    }
}

#[test]
fn input_that_the_run_does_not_use_is_a_warning_but_a_documented_default_is_not() {
    for (file, cause) in [
        (json!({"protocol": "kafka", "weights": [2, 1, 1]}), "the weights have no effect"),
        (json!({"weights": [2, 1, 1], "beside": "kafka"}), "`beside`: This system does not use weighted"),
        (json!({"protocol": "redis-sentinel", "nodes": 3}), "`sentinels` is 3"),
        (json!({"words": {"holder": "owner"}}), "`words.holder` has no effect"),
        (json!({"clients": [{"values": ["tea", "rice"], "limit": 1}]}), "before it writes “rice”"),
    ] {
        let warnings = read(&[&file]).warnings();
        assert!(warnings.len() == 1 && warnings[0].en.contains(cause), "{warnings:?}");
    }
    for file in [
        json!({"clients": [{"values": ["tea"]}]}),
        json!({"by_hand": [{"propose": "S1", "write": {"value": "tea"}, "at": 1}]}),
        json!({"protocol": "redis-sentinel", "nodes": 6, "settings": {"quorum": 4}}),
        json!({"protocol": "postgresql-patroni", "settings": {"ttl": 20_000}}),
    ] {
        assert_eq!(read(&[&file]).warnings(), [], "{file}");
    }
}

/// The keys are those that release 93f41aef computes.
#[test]
fn the_key_of_a_students_work_survives_spelling_a_handout_out() {
    let change = json!({"at": 100, "weights": [3, 1, 1]});
    let patroni = |settings| json!({"protocol": "postgresql-patroni", "nodes": 4, "settings": settings});
    for (file, key) in [
        (json!({"names": ["a", "b", "c"]}), "76acfc4cc6051012"),
        (json!({"sites": {"east": ["S1", "S2", "S3"]}}), "7bc37dc92718980c"),
        (patroni(json!({"ttl": 30, "loop_wait": 10})), "41d2007702c6762d"),
        (patroni(json!({"ttl": "30ms"})), "b27bf93cd08e395a"),
        (json!({"nodes": 3, "names": ["a", "b", "c"], "title": "Amazon S3"}), "982e68821b97e8f8"),
        (
            json!({"protocol": "zab", "nodes": 3, "changes": [change, {"at": 200, "by": "hand", "weights": [1, 1, 1]}]}),
            "10f29061f5b3127b",
        ),
        (
            json!({"nodes": 3, "changes": [change], "beside": {"protocol": "zab", "changes": [change]}}),
            "c3930ea931453b7f",
        ),
        (
            json!({"beside": {"protocol": "redis-sentinel", "settings": {"repl-timeout": 60}}}),
            "91a9c25dee3a1ec0",
        ),
    ] {
        let handout = read(&[&file, &json!({"handout": {"student": "Ann"}})]);
        let saved = from_json(&to_json(&handout)).expect("a handout");
        assert_eq!([&handout, &saved].map(StudentWork::key), [key; 2], "{file}");
        assert_written_plainly(&handout);
    }
}

#[test]
fn the_gallery_its_handouts_the_sandboxes_and_the_real_clusters_have_no_warnings() {
    let lessons = gallery().iter().map(|(_, lesson)| lesson.clone());
    let handouts = lessons.clone().filter(Scenario::has_tasks).map(|lesson| lesson.handed_out(true));
    let signed = handouts.clone().map(|handout| handout.signed("Ann"));
    let sandboxes = PROTOCOLS.iter().map(Scenario::sandbox);
    let clusters =
        CLUSTER_PRESETS.iter().map(|preset| quorate::survive::from_json(preset.document).expect("a cluster"));
    for scenario in lessons.chain(handouts).chain(signed).chain(sandboxes).chain(clusters) {
        let file = to_json(&scenario);
        assert_eq!(from_json(&file).expect("a file").warnings(), [], "{file}");
    }
}

#[test]
fn the_runs_of_the_book_have_no_warnings() {
    let files = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/docs/book/runs")).expect("a folder");
    let paths: Vec<_> = files.map(|file| file.expect("a file").path()).collect();
    assert!(paths.len() > 10);
    for path in paths.iter().filter(|path| path.extension().is_some_and(|ending| ending == "json")) {
        let scenario = quorate::survive::from_json(&std::fs::read_to_string(path).expect("a text"));
        assert_eq!(scenario.expect("a scenario").warnings(), [], "{path:?}");
    }
}

#[test]
fn no_edit_makes_an_ambiguous_file() {
    let file = json!({
        "names": ["a", "b"], "sites": {"east": ["S1"]}, "title": "S1, S2, S3 and S4", "duration": 50,
        "changes": [{"at": 20, "weights": [1, 1, 1, 1, 1]}],
    });
    let systems =
        ["raft", "zab", "postgresql-patroni", "redis-sentinel"].map(|id| find(id).expect("a protocol"));
    for seed in 0..40 {
        let (mut session, mut dice) = (Session::new(read(&[&file]), None), Dice::new(seed));
        session.apply(Lesson::Write(seed % 2 == 0));
        for step in 0..12 {
            let mut below = |count: usize| dice.below(count as u64) as usize;
            let scenario = session.scenario().clone();
            let node = NodeId::at(below(scenario.weights.len()));
            let edit: Edit = match (below(6), scenario.entry.settings_in_seconds) {
                (0, _) => SetupEdit::Protocol(systems[below(4)]).into(),
                (1, _) => SetupEdit::Beside(Some(systems[below(4)])).into(),
                (2, _) => SetupEdit::Nodes(4 + below(3)).into(),
                (3 | 4, ids @ [_, ..]) => {
                    SetupEdit::Setting(ids[below(ids.len())], SettingValue::Span(Span::ms(30))).into()
                }
                _ => {
                    session.perform(Edit::Rename(node, format!("n{step}")).into()).expect("a free name");
                    Edit::Set(Parameter::Weight(node), 1 + below(2) as u64)
                }
            };
            session.apply(edit);
            assert_written_plainly(session.scenario());
            assert_written_plainly(&session.scenario().handed_out(true).signed("Ann"));
        }
    }
}

#[test]
fn no_scenario_is_written_ambiguously() {
    for seed in 0..1_000 {
        let mut scenario = any_scenario::scenario(seed);
        // A change through a log that the protocol lacks is stored as it is.
        scenario.changes.clear();
        scenario.beside.iter_mut().for_each(|second| second.changes.clear());
        assert_written_plainly(&scenario);
    }
}
