//! Assumptions stay with a cluster, and make the results that they could change uncertain.

use crate::model::Lang;
use crate::scenario::{from_json, to_json};
use crate::survive::{Answer, Cluster, answer, import};
use serde_json::json;

fn assuming(id: &str) -> Cluster {
    let mut cluster = Cluster::from_json(super::ready("two-standbys")).expect("a cluster");
    cluster.assumptions.push(id.into());
    cluster
}

#[test]
fn only_the_results_that_a_fact_could_change_depend_on_it() {
    for (id, lost, expected) in [
        ("unused:knob", "pg-2", ["depends", "depends"]),
        ("unused-for-failover:knob", "pg-2", ["yes", "no"]),
        ("unused-for-failover:knob", "pg-1", ["depends", "yes"]),
        ("unused-for-data:knob", "pg-2", ["yes", "depends"]),
    ] {
        let said = answer(&assuming(id).to_pretty_json(), &json!({"steps": [{"lose": [lost]}]}).to_string())
            .expect("an answer");
        assert_eq!([&said["writes"], &said["loses_writes"]], expected, "{id} {lost}");
        assert_eq!(said["verdict"] == "depends on knob", expected[0] == "depends");
        assert_eq!(said["depends_on"] == json!([id]), expected.contains(&"depends"));
        assert_eq!(said["assumptions"][0]["id"], id);
    }
}

#[test]
fn the_summary_does_not_reassure() {
    let cluster = assuming("unused:knob").with_option("failsafe_mode", true);
    let survey = cluster.survey();
    assert!(survey.rows.iter().all(|row| row.outcome.writes != Answer::Yes));
    assert!(survey.weakness.en.starts_with("If the assumptions hold"));
    assert!(survey.assumptions_footnote.as_ref().is_some_and(|unless| unless.en.contains("about knob")));
    assert_eq!(survey.to_json(&cluster, Lang::En)["survives_any"], 0);
}

#[test]
fn a_run_carries_the_assumptions() {
    let cluster = assuming("unused:knob");
    let saved = to_json(&cluster.initial_scenario(None));
    assert!(from_json(&saved).expect("a scenario").text.en.contains("if the assumptions hold"));
    assert_eq!(import(&saved).expect("a cluster").cluster, cluster);
}

#[test]
fn an_unknown_assumption_is_rejected() {
    for id in ["luck", "unused:\u{1b}[2J"] {
        assert_eq!(assuming(id).check().expect_err(id).path, "assumptions[0]");
    }
}

#[test]
fn edits_keep_the_assumptions() {
    let mut cluster = assuming("lag:pg-2");
    cluster.rename_node(1, "other");
    assert_eq!(cluster.assumptions, ["lag:other"]);
    assert_eq!(
        assuming("unread-lines").with_system(crate::survive::System::Etcd).assumptions,
        ["unread-lines"]
    );
}

#[test]
fn advice_mentions_a_row_that_becomes_uncertain() {
    let mut cluster = assuming("setting:synchronous_mode_strict");
    cluster.remove_node(2);
    let text = cluster.survey().data_advice.expect("advice").text.en;
    assert!(
        text.contains("a single failure can then stop writes") && text.contains("relies on the assumptions"),
        "{text}"
    );
}
