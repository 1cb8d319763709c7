//! The answer to an edit gives its mechanism, also where no round fails.

use super::answers::more;
use super::causes::{assert_has, bars, scenario};
use super::parameters::{S1, set};
use crate::support::session::Apply;
use quorate::explain::ChangeEffect;
use quorate::model::Lang;
use quorate::scenario::{find, to_json};
use quorate::session::{Open, Session};
use serde_json::{Value, json};

/// A session in which a document has got other fields. Settings are merged.
fn edited(original: Value, patch: Value) -> Session {
    let mut document = original.clone();
    for (field, value) in patch.as_object().expect("fields") {
        match value.as_object() {
            Some(settings) => settings.iter().for_each(|(key, value)| document[field][key] = value.clone()),
            None => document[field] = value.clone(),
        }
    }
    let mut session = Session::new(scenario(document), None);
    session.apply(Open::MadeFrom(Box::new(scenario(original))));
    session.compute_to_completion();
    session
}

fn story(id: &str) -> Value {
    serde_json::from_str(&to_json(&find(id).expect("a scenario").without_annotations())).expect("JSON")
}

fn with_settings(id: &str, settings: Value) -> String {
    more(&edited(story(id), json!({"settings": settings})))
}

fn with_fault(id: &str, fault: Value) -> String {
    let mut faults = story(id)["faults"].as_array().cloned().unwrap_or_default();
    faults.push(fault);
    more(&edited(story(id), json!({"faults": faults})))
}

#[test]
fn a_lock_is_explained_by_the_lease_that_a_pause_meets() {
    assert_has(
        &with_settings("lock-service/fencing", json!({"lease": 800})),
        "but the lease outlasts the fault",
    );
    let early = edited(
        story("lock-service/fencing"),
        json!({"faults": [{"pause": "S4", "from": 410, "until": 960}]}),
    );
    assert_has(&more(&early), "S4 pauses at a time when it does not hold the lock");
    assert_has(
        &with_fault("majority-lock/two-clients", json!({"pause": "S6", "from": 55, "until": 600})),
        "the lease expires at 321 ms",
    );
}

#[test]
fn a_round_after_which_the_asker_commits_does_not_explain_an_outage() {
    let text = with_fault("three-phase-commit/nobody-waits", json!({"crash": "S2", "from": 150}));
    assert_eq!(text, "S2 is down, so a write would wait for an acknowledgement from S2.");
}

#[test]
fn a_fault_that_acts_indirectly_is_connected_with_the_finding() {
    assert_has(
        &with_fault("pbft/lying-primary", json!({"crash": "S2", "from": 200, "until": 900})),
        "times out waiting for S2 to start view 1",
    );
    assert_has(
        &with_fault("primary-backup/split-brain", json!({"partition": [["S1"]], "from": 960})),
        "S1 is cut off, so S2 becomes the primary",
    );
    let slow = json!({"slow": {"from": ["S3"], "by": 100}, "from": 30, "until": 60});
    assert_has(
        &with_fault("three-phase-commit/nobody-waits", slow),
        "Links from S3 are slow, so S1 crashes before the votes",
    );
}

#[test]
fn a_setting_is_explained_by_the_step_in_which_it_acts() {
    assert_has(
        &with_settings("raft/in-both", json!({"election": [37, 75]})),
        "times out at 327 ms instead of 498 ms",
    );

    assert_has(
        &with_settings("average/five-numbers", json!({"round": 8})),
        "did not hear from 3 of its neighbours",
    );
    assert_has(
        &with_settings("zab/primary-order", json!({"timeout": [600, 700]})),
        "At 890 ms instead of 568 ms, S2 starts election round 2",
    );
}

#[test]
fn a_read_quorum_is_not_blamed_if_the_replicas_have_other_values() {
    let text = more(&edited(story("version-store/siblings"), json!({"thresholds": {"read": 1, "write": 1}})));
    assert_has(&text, "“Write milk” needs 1 of 3 votes");
    assert!(!text.contains("Read x"), "{text}");
}

#[test]
fn the_deciding_round_shows_the_crash_of_its_asker() {
    let mut faults = story("raft/in-both")["faults"].clone();
    faults[1]["from"] = json!(305);
    assert_eq!(bars(&edited(story("raft/in-both"), json!({"faults": faults})))[1].summary.en, "1 of 5 ✗");
}

#[test]
fn a_longer_pause_of_the_leader_is_a_cost_and_another_seed_is_luck() {
    let verdict = |session: Session, label: &str| {
        let rows = session.what_changed().expect("a comparison").comparison.rows(Lang::En);
        rows.iter().find(|row| row.label == label).map(|row| (row.effect, row.is_luck))
    };
    let paused = |until: u32| json!({"protocol": "raft", "nodes": 5, "faults": [{"pause": "S2", "from": 800, "until": until}]});
    assert_eq!(
        verdict(edited(paused(820), paused(920)), "Longest outage"),
        Some((ChangeEffect::Worse, false))
    );
    let mut faults = story("raft/in-both")["faults"].clone();
    faults[1]["from"] = json!(310);
    assert_eq!(
        verdict(edited(story("raft/in-both"), json!({"faults": faults})), "Longest outage"),
        Some((ChangeEffect::Worse, false))
    );
    let crashed = json!({"protocol": "raft", "nodes": 3, "faults": [{"crash": "S1", "from": 800}]});
    assert_eq!(
        verdict(edited(crashed, json!({"seed": 2})), "Succeeded on first try"),
        Some((ChangeEffect::Neither, true))
    );
}

#[test]
fn no_fault_is_blamed_if_the_cluster_gets_stuck_without_it() {
    let text = with_settings("three-phase-commit/nobody-waits", json!({"retry": [10, 15]}));
    assert_has(&text, "did not vote in time");
    assert!(!text.contains("is down"), "{text}");
    assert!(!with_settings("redis-sentinel/wait", json!({"wait": 3})).contains("partition"));
    assert_has(&with_settings("lock-service/fencing", json!({"lease": 90})), "has expired");
}

#[test]
fn an_outage_is_not_blamed_on_a_fault_that_ends_as_it_begins() {
    let text = with_fault("raft/in-both", json!({"partition": [["S2", "S3"]], "from": 325, "until": 1000}));
    assert_has(&text, "so there is no quorum");
    assert!(!text.contains("295"), "{text}");
}

#[test]
fn a_message_that_its_receiver_would_ignore_is_no_cause() {
    let text = with_fault(
        "replicated-commit/coordinator-crash",
        json!({"partition": [["S5", "S6"]], "from": 105, "until": 700}),
    );
    assert_has(&text, "S5 and S6 are cut off");
    assert!(!text.contains("from S1 to S5"), "{text}");
}

#[test]
fn a_rejected_request_that_now_gets_no_reply_is_no_gain() {
    let session =
        edited(story("paxos/adopts"), json!({"faults": [{"partition": [["S2"]], "from": 95, "until": 180}]}));
    assert_eq!(
        session.what_changed().expect("an answer").headline.en,
        "Write “b” gets no reply before the run ends."
    );
    assert_has(&more(&session), "so S2 has 0 of the 2 votes");
}

#[test]
fn other_participants_in_doubt_are_no_luck() {
    let crash = json!({"faults": [{"crash": "S1", "from": 152, "until": 527}]});
    let text = more(&edited(story("two-phase-commit/both-or-neither"), crash));
    assert!(text.starts_with("S1 is down, and S2 voted yes"), "{text}");
}

#[test]
fn a_shorter_run_is_not_a_mechanism() {
    let session =
        edited(story("raft/in-both"), json!({"duration": 300, "faults": story("raft/in-both")["faults"]}));
    assert_has(&more(&session), "Both runs are the same until 300 ms");
}

#[test]
fn a_removed_fault_is_named_as_removed() {
    let faults = json!([{"partition": [["S4"]], "from": 500, "until": 960}]);
    let session = edited(story("lock-service/fencing"), json!({"faults": faults}));
    let scope = session.what_changed().and_then(|changed| changed.cause.scope.clone()).expect("a scope");
    assert_has(&scope.en, "the removal of the pause");
}

#[test]
fn a_slow_link_is_named_by_the_end_that_the_fault_names() {
    let mut session = super::answers::story("paxos/answers-latecomers");
    set(&mut session, S1, 3);
    assert_has(&more(&session), "Links to S1 are slow");
}

#[test]
fn a_tie_is_answered_with_its_outage_at_the_election_that_fails() {
    let mut session = super::answers::story("raft/partitioned-leader");
    set(&mut session, S1, 2);
    let changed = session.what_changed().expect("a comparison");
    assert_has(&changed.headline.en, "Writes now stop while S1 and S2 are cut off");
    assert_has(&changed.cause.sentence.en, "Election, term 2");
    assert_eq!(session.run().inspect(quorate::model::NodeId(3)).epoch, 2);
}
