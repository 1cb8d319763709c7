//! Scripts with liars, edits, goals, comparisons and pictures.

use super::node::{lines, scenario};
use crate::support::runs::finished;
use crate::support::session::Apply;
use quorate::ask;
use quorate::model::Time;
use quorate::scenario::{Scenario, from_json, grade_goals, to_json};
use quorate::session::{Applied, Edit, History, Rejected, Session};
use serde_json::json;

const GREETS: &str = "export function start(node) { node.broadcast({type: 'hello', term: 1, value: 'a'}); }
export function message(node, from, body) { node.show({decided: body.value}); }";

fn with_a_drop(more: serde_json::Value) -> Scenario {
    let by_hand = json!([{"drop": {"from": "S1", "to": "S2", "kind": "hello", "nth": 1}, "at": 1}]);
    scenario(GREETS, json!({"by_hand": by_hand, "story": more}))
}

#[test]
fn a_twin_runs_the_script_and_a_lie_changes_its_body() {
    let liars = json!([{"twin": "S1"}]);
    assert!(finished(&scenario(GREETS, json!({"liars": liars}))).violations().is_empty());
    let lie = json!({"from": "S1'", "to": "S2", "kind": "hello", "change": "value"});
    let run = finished(&scenario(GREETS, json!({"liars": liars, "lies": [lie]})));
    assert_eq!(lines(&*run).iter().filter(|line| line.contains(r#""value":"X""#)).count(), 1);
    assert_eq!(run.violations()[0].property.id, "agreement");
    let story = json!([{"say": "Agree.", "goal": ["clean"], "solution": {"script": null}}]);
    let lesson = scenario(GREETS, json!({"liars": liars, "lies": [lie], "story": story}));
    assert_eq!(
        grade_goals(&lesson, &Scenario { lies: Vec::new(), ..lesson.without_annotations() }),
        [false],
        "the lie must stay"
    );
}

#[test]
fn an_edit_keeps_the_moment_and_the_interventions_that_still_have_a_message() {
    let original = with_a_drop(json!([]));
    let mut session = Session::new(original.clone(), Some(Time::ms(7)));
    let script = |source: String| Edit::Script(source).into();
    session.perform(script(format!("const other = {{type: 'first'}};\n{GREETS}"))).expect("a short source");
    assert!(lines(&*finished(session.scenario())).iter().any(|line| line.ends_with("hello #1 dropped")));
    let result = session.perform(script(GREETS.replace("hello", "hi")));
    assert_eq!((session.scenario().manual_actions.len(), result), (0, Ok(Applied::RemovedActions(1))));
    session.perform(script(format!("{GREETS};"))).expect("a short source");
    assert_eq!(session.scenario().manual_actions, original.manual_actions, "they come back with the name");
    let result = session.perform(script(" ".repeat(70_000)));
    assert!(matches!(&result, Err(Rejected::Invalid(error)) if error.path == "script"), "{result:?}");
    assert_eq!(session.playhead_target(), Time::ms(7));
    session.apply(History::Undo);
    assert_eq!(**session.scenario(), original);
}

#[test]
fn a_goal_is_graded_by_the_students_code() {
    let leads =
        "export const start = (node) => node.show({type: 'first', role: 'leader', term: +node.me[1]})";
    let goal =
        |solution| json!({"say": "Lead.", "goal": [{"role": "leader"}, "clean"], "solution": solution});
    let lesson = with_a_drop(json!([goal(json!({"script": leads})), goal(json!({"seed": 2}))]));
    assert_eq!(lesson.invalid_solution(), None);
    let grade = |source: &str| {
        grade_goals(&lesson, &lesson.without_annotations().with_script(source).expect("a short source"))
    };
    assert_eq!(grade(GREETS), [false, false]);
    assert_eq!(grade(leads), [true, false]);
    assert_eq!(grade(&format!("{leads} // type: 'hello'")), [true, false]);
    assert_eq!(grade(&leads.replace("+node.me[1]", "1")), [false, false]);
}

#[test]
fn a_script_stands_beside_others() {
    let both = scenario(GREETS, json!({"beside": "raft"}));
    for run in [both.swapped().expect("two"), both.without_second_run().forked()] {
        assert!(run.has_script());
        assert_eq!(from_json(&to_json(&run)).as_ref(), Ok(&run));
        let rows = ask::compare(&run, r#"{"protocols": ["script", "paxos"]}"#).expect("a comparison");
        assert_eq!((&rows[0]["protocol"], &rows[0]["messages"]), (&json!("script"), &json!(6)));
    }
}

#[test]
fn a_source_belongs_to_the_protocol_script_alone() {
    for (fields, path) in [
        (r#""protocol": "script""#, "script"),
        (r#""protocol": "script", "script": ["", 7]"#, "script"),
        (r#""protocol": "raft", "script": """#, "script"),
        (r#""protocol": "script", "script": "", "beside": "script""#, "beside"),
    ] {
        assert_eq!(from_json(&format!(r#"{{"version": 1, {fields}}}"#)).expect_err(fields).path, path);
    }
    assert_eq!(
        Scenario::of_script(&format!("\u{feff}{}", GREETS.replace('\n', "\r\n"))),
        Scenario::of_script(GREETS)
    );
}

#[test]
fn a_goal_knows_a_role_by_its_name() {
    let becomes = |role: &str| {
        format!(
            "const roles = ['idle', 'boss']; export const start = (node) => node.show({{role: '{role}'}})"
        )
    };
    let story =
        json!([{"say": "Rule.", "goal": [{"role": "boss"}], "solution": {"script": becomes("boss")}}]);
    let lesson = scenario(&becomes("idle"), json!({"story": story}));
    for (source, is_reached) in
        [(becomes("boss"), true), (format!("// role: 'new'\n{}", becomes("idle")), false)]
    {
        assert_eq!(
            grade_goals(&lesson, &lesson.without_annotations().with_script(&source).expect("a short source")),
            [is_reached]
        );
    }
}

#[test]
fn an_election_that_never_reached_the_disk_has_not_happened() {
    let solution =
        quorate::scenario::find("script/election-solved").and_then(Scenario::script).expect("a script");
    let stands = |node, at| json!({"timeout": node, "timer": "election", "at": at});
    let run = finished(&scenario(
        solution,
        json!({
            "weights": [3, 1, 1], "disk": 20, "faults": [{"crash": "S1", "from": 35, "until": 40}],
            "by_hand": [stands("S1", 30), stands("S2", 45)],
        }),
    ));
    assert_eq!(lines(&*run).iter().filter(|line| line.ends_with("⇨ leader 1")).count(), 2);
    assert_eq!(run.violations(), []);
}
