//! An edit keeps what the user wrote, and marks what does not fit the edited scenario.

use crate::support::session::Apply;
use quorate::catalogue;
use quorate::model::{Lang, NodeId, Span, Time};
use quorate::scenario::{
    LocalizedText, Parameter, Scenario, find, from_json, from_link, original_from_link, original_link_param,
    replay, schema, to_json, to_json_pretty, to_link,
};
use quorate::session::{
    Command, Edit, FaultEdit, History, Lesson, Open, Sandbox, Session, SessionLoader, SetupEdit, TextEdit,
    TopologyEdit, with_variant_title,
};
use quorate::sim::{FaultKind, Shutdown};
use quorate::tell::NarrationSubject;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The fields that hold the author's words. No edit of the run may change them.
const WORDS: [&str; 7] = ["id", "title", "text", "start", "next", "handout", "words"];

/// A lesson with every field that can appear together with Raft and `weights`.
fn lesson() -> Value {
    serde_json::from_str(include_str!("every_field.json")).expect("JSON")
}

/// The lesson, and documents for the fields that only other protocols have.
fn documents() -> [Value; 3] {
    let other = |mut document: Value| {
        let own = ["version", "title", "text"].map(|field| (field.to_owned(), lesson()[field].clone()));
        document.as_object_mut().expect("an object").extend(own);
        document["story"] = json!([{"say": "Look.", "show": ["S4"]}]);
        document
    };
    [
        lesson(),
        other(json!({"protocol": "kafka", "live": 400, "write_settings": {"b": {"acks": "1"}}})),
        other(json!({"protocol": "script", "script": "// Mine."})),
    ]
}

fn read(document: &Value) -> Scenario {
    from_json(&document.to_string()).unwrap_or_else(|why| panic!("{why}"))
}

/// Returns a scenario's JSON with node IDs, so that a removed node's name makes no difference.
fn written(scenario: &Scenario) -> Value {
    serde_json::from_str(&to_json(&Scenario { names: Vec::new(), ..scenario.clone() })).expect("JSON")
}

fn saved(session: &Session) -> Scenario {
    from_json(&to_json_pretty(&session.document()))
        .unwrap_or_else(|why| panic!("the saved file opens: {why}"))
}

fn one_more_vote() -> Edit {
    Edit::Set(Parameter::Weight(NodeId(0)), 4)
}

fn perform(session: &mut Session, command: impl Into<Command>) {
    session.perform(command.into()).expect("a valid edit");
    session.compute_to_completion();
}

/// Returns a document's words, story, claims, captions, sweep and cluster, whether they fit or not.
fn authored(document: &Value) -> BTreeSet<String> {
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    let fields = |value: Value| value.as_object().cloned().unwrap_or_default();
    let mut parts: Vec<(String, Value)> = list(&document["unfit"]).into_iter().flat_map(fields).collect();
    parts.extend(
        WORDS.iter().chain(&["sweep", "cluster"]).map(|&field| (field.into(), document[field].clone())),
    );
    for (field, items) in [
        ("claims", &document["claims"]),
        ("beside", &document["beside"]["claims"]),
        ("captions", &document["captions"]),
    ] {
        parts.extend(list(items).into_iter().map(|item| (field.to_owned(), item)));
    }
    for (index, step) in list(&document["story"]).into_iter().enumerate() {
        let unfit = list(&step["unfit"]).into_iter().flat_map(fields);
        let mut step = fields(step);
        step.remove("unfit");
        step.extend(unfit);
        parts.push((format!("story[{index}]"), step.into()));
    }
    parts
        .iter()
        .filter(|(_, value)| !value.is_null())
        .map(|(field, value)| format!("{field}: {value}"))
        .collect()
}

#[test]
fn the_documents_use_every_field() {
    let schema: Value = serde_json::from_str(&schema()).expect("JSON");
    let names = |object: &Value| object.as_object().expect("an object").keys().cloned().collect::<Vec<_>>();
    // These are not kept in a scenario, or are other ways to write `weights`.
    let mut used = BTreeSet::from(["$schema", "nodes", "learners"].map(String::from));
    used.extend(
        documents().iter().flat_map(|own| names(&serde_json::from_str(&to_json(&read(own))).expect("JSON"))),
    );
    assert_eq!(used, names(&schema["properties"]).into_iter().collect());
    // A step's `unfit` is the result of the edits below.
    let mut used = BTreeSet::from(["unfit".to_owned()]);
    used.extend(lesson()["story"].as_array().expect("steps").iter().flat_map(names));
    assert_eq!(used, names(&schema["$defs"]["beat"]["properties"]).into_iter().collect());
}

/// Returns edits, each with the fields of the run that it may change or remove.
fn edits() -> Vec<(Edit, &'static str)> {
    let paxos = catalogue::find("multi-paxos").expect("a protocol");
    let of_nodes = "weights nodes thresholds quorums names liars lies sites arbiters changes beside";
    let of_protocol = "protocol thresholds quorums settings write_settings flaws script timers changes state lies \
                       logs arbiters priorities leader network beside";
    vec![
        (one_more_vote(), "weights thresholds beside"),
        (Edit::Set(Parameter::Weight(NodeId(1)), 2), "weights thresholds beside"),
        (Edit::Set(Parameter::Threshold(Some(0)), 2), "thresholds"),
        (SetupEdit::Quorums(None).into(), "quorums"),
        (SetupEdit::Seed(8).into(), "seed"),
        (SetupEdit::Duration(Span::ms(700)).into(), "duration"),
        (SetupEdit::Flaw("local-reads", false).into(), "flaws"),
        (SetupEdit::Clients(Vec::new()).into(), "clients"),
        (FaultEdit::Remove(0).into(), "faults beside"),
        (
            FaultEdit::permanent(FaultKind::Crash {
                node: NodeId(0),
                amnesia: false,
                shutdown: Shutdown::Clean,
            })
            .into(),
            "faults beside",
        ),
        (SetupEdit::RemoveChange(0).into(), "changes"),
        (SetupEdit::Nodes(3).into(), of_nodes),
        (SetupEdit::Nodes(7).into(), of_nodes),
        (SetupEdit::Protocol(paxos).into(), of_protocol),
        (SetupEdit::Beside(Some(paxos)).into(), "beside"),
        (SetupEdit::Beside(None).into(), "beside"),
        (Edit::Rename(NodeId(4), "last".into()), "names"),
        (TopologyEdit::Honest.into(), "liars lies"),
        (TopologyEdit::Remove("west".into()).into(), "sites latencies"),
        (Edit::Script("// Other.".into()), of_protocol),
    ]
}

#[test]
fn a_document_with_every_field_is_opened_edited_and_saved_whole() {
    for (document, (edit, changed)) in
        documents().iter().flat_map(|own| edits().into_iter().map(move |edit| (own, edit)))
    {
        // An edit of the sites of a real cluster opens another scenario.
        let mut opened = read(document);
        opened.cluster = opened.cluster.filter(|_| !matches!(edit, Edit::Topology(_)));
        for is_authoring in [false, true] {
            let about = format!("{} {edit:?} {is_authoring}", document["protocol"]);
            let mut session = Session::new(opened.clone(), None);
            session.apply(Lesson::Write(is_authoring));
            session.perform(edit.clone().into()).expect("a valid edit");
            let file = saved(&session);
            let (before, after) = (written(&opened), written(&file));
            assert_eq!(authored(&after), authored(&before), "{about}");
            let annotations = "claims story captions sweep cluster unfit";
            for (field, value) in before.as_object().expect("an object") {
                let is_kept =
                    !changed.split_whitespace().chain(annotations.split(' ')).any(|own| own == field);
                assert!(!is_kept || after[field] == *value, "{about}: {field} is {}", after[field]);
            }
            assert!(changed.contains("names") || file.names == opened.names, "{about}");
            let link = to_link(&with_variant_title(session.scenario(), session.origin()), None);
            assert_eq!(from_link(&link), Ok(Some((file.clone(), None))), "{about}");
            session.apply(History::Undo);
            assert_eq!(saved(&session), opened, "{about}");
            session.apply(History::Redo);
            assert_eq!(saved(&session), file, "{about}");
        }
    }
}

/// A lesson that is true of its run.
fn short_lesson() -> Scenario {
    read(&json!({
        "version": 1, "title": "Mine", "protocol": "raft", "duration": 900, "leader": "S1",
        "claims": [{"role": "leader", "node": "S5", "at_most": 0}, "clean"],
        "story": [
            {"say": "Five equal nodes."},
            {"when": {"role": "leader", "node": "S1"}, "say": "S5 follows.", "show": ["S1", "S5"]},
            {"say": "Stop it.", "goal": [{"role": "leader", "node": "S1", "at_most": 0}],
             "solution": {"faults": [{"crash": "S1", "from": 0}], "weights": null}},
        ],
    }))
}

fn failures(scenario: &Scenario) -> Vec<String> {
    replay(scenario).into_iter().filter(|result| !result.ok).map(|result| result.text.en).collect()
}

#[test]
fn what_does_not_fit_is_reported_and_returns_when_it_fits_again() {
    let mut session = Session::new(short_lesson(), None);
    assert_eq!(failures(session.scenario()), [""; 0]);
    perform(&mut session, SetupEdit::Nodes(3));
    let file = saved(&session);
    assert_eq!(
        failures(&file),
        [
            r#"`unfit`: "claims": {"at_most":0,"node":"S5","role":"leader"} must fit the scenario."#,
            r#"`story[1].unfit`: "show": ["S1","S5"] must fit the scenario."#,
        ]
    );
    let mut reopened = Session::new(file, None);
    reopened.compute_to_completion();
    let told: Vec<bool> =
        reopened.moments_of(&reopened.scenario().story).iter().map(Option::is_some).collect();
    assert_eq!(told, [true, false, false]);
    perform(&mut reopened, SetupEdit::Nodes(5));
    assert_eq!(
        (&reopened.scenario().story, failures(reopened.scenario())),
        (&short_lesson().story, Vec::new())
    );
    perform(&mut session, SetupEdit::Nodes(5));
    assert!(!session.is_edited());
}

#[test]
fn a_value_that_the_author_sets_replaces_the_unfit_one() {
    let mut session = Session::new(short_lesson(), None);
    session.apply(Lesson::Write(true));
    perform(&mut session, SetupEdit::Nodes(3));
    let mut story = session.scenario().story.clone();
    story[1].show = [NodeId(0)].into_iter().collect();
    perform(&mut session, TextEdit::Story(story));
    perform(&mut session, TextEdit::Unfit(Vec::new()));
    assert_eq!(failures(&saved(&session)), [""; 0]);
}

#[test]
fn a_story_is_not_narrated_as_true_of_a_changed_run() {
    let caption = |session: &Session| session.telling(Lang::En).expect("a caption");
    let mut session = Session::new(short_lesson(), None);
    perform(&mut session, one_more_vote());
    assert!(
        session.what_changed().is_some()
            && !matches!(caption(&session).stop.said, NarrationSubject::StoryStep(_))
    );
    let mut reopened = Session::new(saved(&session), None);
    reopened.compute_to_completion();
    assert!(caption(&reopened).caption.text.contains("Five equal nodes."));
    assert!(caption(&reopened).caption.text.contains("Before the run was changed: "));
    perform(&mut reopened, TextEdit::Story(short_lesson().story));
    assert!(!caption(&reopened).caption.text.contains("changed"), "the author has checked the story");
}

#[test]
fn going_back_to_the_story_keeps_the_authors_edits() {
    let mut session = Session::new(short_lesson(), None);
    session.apply(Lesson::Write(true));
    perform(&mut session, SetupEdit::Seed(5));
    perform(&mut session, TextEdit::Title(LocalizedText::new("Better", "")));
    session.apply(Lesson::Write(false));
    let authored = saved(&session);
    perform(&mut session, one_more_vote());
    assert!(session.is_what_if());
    session.apply(History::Revert);
    assert_eq!((saved(&session), session.is_what_if()), (authored, false));
}

#[test]
fn an_attempt_at_a_goal_is_saved_with_its_lesson() {
    let mut session = Session::new(short_lesson(), None);
    session.apply(Lesson::Try(2));
    perform(&mut session, one_more_vote());
    assert_eq!((session.goal(), saved(&session).weights[0]), (Some(2), 4));
    assert_eq!(authored(&written(&saved(&session))), authored(&written(&short_lesson())));
}

#[test]
fn a_live_run_keeps_the_users_words() {
    let paxos = catalogue::find("multi-paxos").expect("a protocol");
    let commands: [Command; 6] = [
        FaultEdit::crash(NodeId(0)).into(),
        Edit::Set(Parameter::Weight(NodeId(0)), 3).into(),
        Sandbox::SetNodeCount(3).into(),
        Sandbox::SetRegions(true).into(),
        Sandbox::SwitchProtocol(paxos).into(),
        Sandbox::StartAgain.into(),
    ];
    for command in commands {
        let mut session = SessionLoader::live(short_lesson(), Some(Time::ms(300)), || 0.0).finish();
        perform(&mut session, command.clone());
        assert_eq!(authored(&written(&saved(&session))), authored(&written(&short_lesson())), "{command:?}");
    }
}

#[test]
fn a_link_has_the_words_once_and_those_of_the_gallery_by_name() {
    let gallery = find("raft/leader-crash").expect("a scenario");
    let reworded = Scenario { text: LocalizedText::new("My text", ""), ..gallery.clone() };
    for (original, is_short) in [(gallery.clone(), true), (reworded, false), (short_lesson(), false)] {
        let mut session = Session::new(original.clone(), None);
        perform(&mut session, one_more_vote());
        let link = to_link(&with_variant_title(session.scenario(), &original), None)
            + &original_link_param(&original);
        let (linked, _) = from_link(&link).expect("a link").expect("a scenario");
        assert_eq!((linked.story.is_empty(), is_short && link.len() < 500), (is_short, is_short), "{link}");
        let mut other = Session::new(linked, None);
        other.apply(Open::MadeFrom(Box::new(original_from_link(&link).expect("one").expect("valid"))));
        other.compute_to_completion();
        assert_eq!((saved(&other), other.what_changed().is_some()), (saved(&session), true));
        other.apply(History::Revert);
        assert_eq!(
            (&other.scenario().story, &other.scenario().weights),
            (&original.story, &original.weights)
        );
    }
}

#[test]
fn claims_written_for_an_edited_gallery_scenario_are_displayed() {
    let mut session = Session::new(find("raft/leader-crash").expect("a scenario").clone(), None);
    perform(&mut session, one_more_vote());
    assert_eq!(session.first().scenario().claims, []);
    perform(&mut session, TextEdit::Claims(short_lesson().claims));
    assert_eq!(session.first().scenario().claims, short_lesson().claims);
}
