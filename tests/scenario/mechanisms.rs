//! An answer says only what is true of the two runs, and its reason or its bars show the mechanism.

use super::answers::{cost_reason, more, time_bars, votes_bars};
use super::causes::{assert_has, narration, scenario};
use super::parameters::{headline, reply};
use crate::support::session::Apply;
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

fn with_fault(id: &str, fault: Value) -> Session {
    let mut faults = story(id)["faults"].as_array().cloned().unwrap_or_default();
    faults.push(fault);
    edited(story(id), json!({"faults": faults}))
}

fn edits(session: &Session) -> &str {
    &session.what_changed().expect("an answer").cause.edits.en
}

/// The closing caption of a run.
fn ending(document: Value) -> String {
    narration(document).lines().last().expect("an ending").to_owned()
}

/// A motion whose coordinator S1 crashes before the votes arrive. S4 and S5 vote no.
fn interrupted_vote(crash: Value) -> Value {
    json!({"protocol": "vote", "weights": [3, 2, 1, 1, 1], "duration": 2000, "network": {"delay": 10},
        "clients": [{"start": 10, "limit": 1, "target": "S1", "retry": 3000}], "faults": [crash]})
}

#[test]
fn two_crashes_are_answered_with_the_election_that_really_follows() {
    let crashes = json!([{"crash": "S4", "from": 400}, {"crash": "S1", "from": 450}]);
    let session =
        edited(json!({"protocol": "raft", "seed": 7, "duration": 1500}), json!({"faults": crashes}));
    assert_eq!(edits(&session), "You added “Crash of S4” and “Crash of S1”.");
    assert_eq!(more(&session), "S4 is down, so there is no working leader.");
    assert_has(&time_bars(&session)[1], "S2’s election timeout");
}

#[test]
fn no_sentence_describes_a_run_that_is_not_displayed() {
    let earlier = json!({"faults": [{"crash": "S1", "from": 24, "until": 614}]});
    assert_eq!(more(&edited(story("raft/leader-crash"), earlier)), "");

    let cut = |from: u64| {
        json!({"protocol": "caspaxos", "nodes": 3, "duration": 300, "network": {"delay": 10},
        "clients": [{"start": 10, "limit": 1, "target": "S1", "retry": 1000}],
        "faults": [{"cut": {"from": ["S1"]}, "from": from, "until": 45}]})
    };
    let session = edited(cut(30), cut(35));
    assert_eq!((headline(&session), more(&session)), ("The outcome is the same.", String::new()));

    let session =
        edited(story("pbft/ignores-prepared"), json!({"settings": {"timeout": 200}, "duration": 600}));
    assert_eq!(headline(&session), "“No fork” holds in this run.");
    assert!(more(&session).starts_with("In the original run, the log has forked"), "{}", more(&session));
    assert_has(&time_bars(&session)[1], "view timeout 200 ms");
}

#[test]
fn what_also_happens_in_the_original_is_not_presented_as_new() {
    let original = json!({"protocol": "raft", "seed": 3, "duration": 2000, "network": {"delay": 10},
        "clients": [{"start": 100, "every": 150, "target": "S1", "retry": 900}, {"start": 850, "limit": 4, "think": 60, "target": "S4"}],
        "faults": [{"partition": [["S1", "S2"]], "from": 500, "until": 1300}],
        "by_hand": [{"timeout": "S1", "timer": "Election", "at": 50}]});
    let session = edited(original, json!({"settings": {"checkquorum": true}}));
    assert_has(headline(&session), "There are 2 outages");
    assert_has(&more(&session), "S4 steps down as the leader of term 2 because S1 is already in term 4");

    let session = edited(story("raft/leader-crash"), json!({"settings": {"prevote": true}}));
    assert!(!reply(&session).contains("times out"), "{}", reply(&session));

    // The same crash stops writes in both runs, only for longer.
    let crash = |until: u64| {
        json!({"protocol": "raft", "weights": [3, 1, 1], "leader": "S1",
        "faults": [{"crash": "S1", "from": 500, "until": until}]})
    };
    let session = edited(crash(900), crash(1900));
    assert_eq!(more(&session), "");
    assert_has(&time_bars(&session)[1], "no quorum until S1 restarts 1400 ms");
}

#[test]
fn crash_tolerance_is_not_compared_if_writes_need_a_coordinator() {
    let original = interrupted_vote(json!({"crash": "S1", "from": 25, "until": 1500}));
    let session = edited(original, json!({"weights": [6, 2, 1, 1, 1]}));
    assert_eq!(reply(&session), "The slowest request takes 2 ms instead of 1511 ms.");
    assert_has(&votes_bars(&session)[1], "6 of 11 ✓");
}

#[test]
fn a_written_rule_has_no_threshold_that_crashes_could_raise() {
    let original = json!({"protocol": "zab", "nodes": 9, "quorums": {"hierarchy": {"branches": [3, 3]}},
        "sites": {"A": ["S1", "S2", "S3"], "B": ["S4", "S5", "S6"], "C": ["S7", "S8", "S9"]}});
    let session =
        edited(original, json!({"faults": [{"crash": "A", "from": 1000}, {"crash": "B", "from": 1000}]}));
    assert_eq!(edits(&session), "You added “Crash of A” and “Crash of B”.");
    assert_eq!(
        more(&session),
        "S1, S2, S3, S4, S5 and S6 are down, so the nodes that can reach each other do not form a quorum."
    );
}

#[test]
fn a_live_change_of_weights_is_judged_like_the_starting_weights() {
    let original = json!({"protocol": "raft", "nodes": 5, "leader": "S1"});
    let change = |change: Value| edited(original.clone(), json!({"changes": [change]}));
    let small =
        change(json!({"at": 1000, "weights": [1, 1, 1, 1, 1], "thresholds": {"elect": 2, "commit": 2}}));
    assert_eq!(headline(&small), "Quorums no longer overlap, so this configuration is unsafe.");
    let heavy = change(json!({"at": 1000, "weights": [5, 1, 1, 1, 1]}));
    assert_has(&reply(&heavy), "a single crash can now stop the cluster.");
    let by_hand = change(json!({"at": 1000, "weights": [5, 1, 1, 1, 1], "by": "hand"}));
    assert_has(&more(&by_hand), "and the new quorum (S1) do not overlap");

    let crash =
        json!({"protocol": "raft", "nodes": 3, "leader": "S1", "faults": [{"crash": "S3", "from": 2000}]});
    let session = edited(crash, json!({"changes": [{"at": 1000, "weights": [1, 1, 4]}]}));
    assert_eq!(edits(&session), "You changed the weights or thresholds during the run.");
    assert_has(&votes_bars(&session)[1], "down: S3 (4)");
}

#[test]
fn a_headline_counts_every_outage_and_the_answer_names_the_edit() {
    let faults =
        Vec::from_iter((0..5).map(
            |turn| json!({"partition": [["S1"]], "from": 1000 + 1200 * turn, "until": 1600 + 1200 * turn}),
        ));
    let flapping = json!({"protocol": "raft", "nodes": 5, "leader": "S1", "duration": 8000,
        "settings": {"prevote": true, "checkquorum": true}, "faults": faults});
    let session = edited(flapping, json!({"priorities": {"S1": 5}}));
    assert_eq!(headline(&session), "There are 10 outages of 1049 ms in total, instead of one of 189 ms.");
    assert_eq!(edits(&session), "You changed the priorities.");

    let calm = json!({"protocol": "raft", "nodes": 3, "leader": "S1", "duration": 8000});
    let session = edited(calm, json!({"faults": [{"loss": 0.5, "from": 1000}]}));
    assert_has(headline(&session), "There are now 6 outages");
    assert_eq!(edits(&session), "You added “50% loss”.");
}

#[test]
fn each_shard_has_its_own_succession_of_leaders() {
    let timeouts = |first: &str, second: &str| json!([{"timeout": first, "timer": "Election", "at": 20}, {"timeout": second, "timer": "Election", "at": 20}]);
    let original = json!({"protocol": "replicated-commit", "nodes": 6, "duration": 600, "network": {"delay": 10},
        "clients": [], "by_hand": timeouts("S1", "S4")});
    let session = edited(original, json!({"by_hand": timeouts("S1", "S5")}));
    assert_eq!(headline(&session), "Leadership goes to S5 instead of S4.");
}

#[test]
fn a_round_that_is_only_late_is_shown_as_won() {
    let session = edited(story("paxos/answers-latecomers"), json!({"weights": [3, 1, 1]}));
    let [original, edited] = votes_bars(&session);
    assert_has(&original, "2 of 3 ✓ after 20 ms");
    assert_has(&edited, "5 of 5 ✓ after 120 ms");
}

#[test]
fn a_refusal_is_not_blamed_on_a_crash() {
    let session = edited(story("paxos-commit/decides-before-log"), json!({"thresholds": {"accept": 3}}));
    assert_eq!(cost_reason(&session), "S1 is down, so there is no quorum (votes reachable: 2, needed: 3).");
    assert_has(&votes_bars(&session)[0], "says no: S2; down: S1");
}

#[test]
fn a_run_that_loses_writes_has_no_gain() {
    let session = edited(story("raft/partitioned-leader"), json!({"thresholds": {"elect": 2, "commit": 2}}));
    assert_has(&reply(&session), "lost");
    let rows = session.what_changed().expect("an answer").comparison.rows(quorate::model::Lang::En);
    assert!(
        !reply(&session).contains("gain")
            && rows.iter().all(|row| row.effect != quorate::explain::ChangeEffect::Better)
    );
    assert_has(&more(&session), "is acknowledged but reaches only S1 and S2");
}

#[test]
fn a_lost_quorum_names_all_that_it_lacks() {
    let crashes =
        json!([{"crash": "S1", "from": 500}, {"crash": "S4", "from": 1000}, {"crash": "S5", "from": 1000}]);
    let weighted =
        ending(json!({"protocol": "raft", "weights": [3, 1, 1, 1, 1], "leader": "S2", "faults": crashes}));
    assert_has(&weighted, "S1, S4 and S5 are down, so there is no quorum (votes reachable: 2, needed: 4).");

    let faults = json!([{"partition": [["S1", "S2"]], "from": 500}, {"pause": "S5", "from": 500}]);
    let mixed = ending(json!({"protocol": "raft", "leader": "S1", "faults": faults}));
    assert_has(&mixed, "S5 is paused, and S3 and S4 are cut off from S1, so there is no quorum");

    let vote = narration(interrupted_vote(json!({"crash": "S1", "from": 25})));
    assert_has(&vote, "S1 is down, S4 and S5 vote no, and writes need acknowledgements that S1 cannot give.");
    assert!(!vote.contains("no quorum"), "{vote}");

    let arbiter = json!({"protocol": "raft", "nodes": 3, "arbiters": ["S3"], "leader": "S1", "faults": [{"crash": "S2", "from": 1000}]});
    assert_has(
        &ending(arbiter),
        "S2 is down, and S3 votes but stores no data, so no write can be committed.",
    );
}

#[test]
fn stuck_gives_what_lasts_in_the_continued_run() {
    let slow = ending(json!({"protocol": "raft", "nodes": 3, "leader": "S1", "network": {"delay": 80},
        "settings": {"election": [60, 120], "heartbeat": 15},
        "faults": [{"crash": "S1", "from": 2900, "until": 3010}, {"crash": "S2", "from": 2900, "until": 3010}]}));
    assert_has(&slow, "take at least 160 ms, but S1 gives up after");
    assert!(!slow.contains("down"), "{slow}");

    let ineligible =
        ending(json!({"protocol": "raft", "nodes": 3, "leader": "S1", "priorities": {"S2": 0, "S3": 0},
        "changes": [{"at": 500, "weights": [0, 1, 1]}]}));
    assert_has(&ineligible, "S2 and S3 have priority 0, so they cannot lead.");

    let stale = ending(json!({"protocol": "raft", "nodes": 3, "priorities": {"S3": 0}, "leader": "S1",
        "faults": [{"partition": [["S2"]], "from": 500, "until": 1000}, {"crash": "S1", "from": 1000}]}));
    assert_has(&stale, "S1 is down, and S3 refuses, so S2 has 1 of the 2 votes");
    assert_has(&stale, "S3 has priority 0");

    let distant = narration(
        json!({"protocol": "paxos-commit", "nodes": 3, "sites": {"East": ["S1", "S2"], "West": ["S3"]},
        "latencies": [{"between": ["East", "West"], "delay": 45}]}),
    );
    assert_has(
        &distant,
        "The votes for “Accept the votes on T1” take at least 90 ms, but S1 gives up after 76 ms.",
    );
}

#[test]
fn no_node_is_cut_off_from_itself() {
    let text = narration(
        json!({"protocol": "raft", "leader": "S1", "faults": [{"cut": {"to": ["S1"]}, "from": 1000, "until": 2000}]}),
    );
    assert_has(&text, "Messages from S2, S3, S4 and S5 no longer reach S1.");
}

#[test]
fn a_round_after_which_the_asker_commits_does_not_explain_an_outage() {
    let session = with_fault("three-phase-commit/nobody-waits", json!({"crash": "S2", "from": 150}));
    assert_eq!(more(&session), "S2 is down, and writes need acknowledgements that S2 cannot give.");
}

#[test]
fn a_crash_that_the_original_survives_is_not_the_reason() {
    let text =
        more(&edited(story("three-phase-commit/nobody-waits"), json!({"settings": {"retry": [10, 15]}})));
    assert!(!text.contains("is down"), "{text}");
}

#[test]
fn a_rejected_request_that_now_gets_no_reply_is_no_gain() {
    let session =
        edited(story("paxos/adopts"), json!({"faults": [{"partition": [["S2"]], "from": 95, "until": 180}]}));
    assert_eq!(headline(&session), "Write “b” gets no reply before the run ends.");
}

#[test]
fn a_replaced_fault_is_named_as_removed() {
    let faults = json!([{"partition": [["S4"]], "from": 500, "until": 960}]);
    let session = edited(story("lock-service/fencing"), json!({"faults": faults}));
    assert_eq!(edits(&session), "You added “Partition isolating S4”. You removed “Pause of S4”.");
}

#[test]
fn a_tie_is_answered_with_its_outage_at_the_election_that_fails() {
    let session = edited(story("raft/partitioned-leader"), json!({"weights": [2, 1, 1, 1, 1]}));
    assert_has(&more(&session), "so there is no quorum (votes reachable: 3, needed: 4).");
    assert!(votes_bars(&session)[1].contains("3 of 6 ✗"), "{:?}", votes_bars(&session));
}

#[test]
fn a_finding_that_an_edit_removes_is_cited_from_the_original_run() {
    let session = edited(story("primary-backup/split-brain"), json!({"faults": []}));
    assert_eq!(headline(&session), "No write is lost in this run.");
    assert_has(&more(&session), "In the original run, S1 and S2 are cut off, so write “b” is acknowledged");
}

#[test]
fn the_check_tells_a_permanent_fault_from_a_temporary_one_but_ignores_their_order() {
    let crashes = |faults: Value| json!({"protocol": "raft", "nodes": 3, "leader": "S1", "faults": faults});
    let permanent = |at: u64| crashes(json!([{"crash": "S1", "from": 1000}, {"crash": "S2", "from": at}]));
    let temporary = crashes(
        json!([{"crash": "S1", "from": 1000, "until": 1500}, {"crash": "S2", "from": 1000, "until": 1500}]),
    );
    assert_has(&more(&edited(temporary, permanent(1000))), "S1 and S2 are down");
    assert_eq!(more(&edited(permanent(1500), permanent(500))), "");
}

#[test]
fn a_stuck_ending_names_the_shard_and_the_nodes_that_stay_blocked() {
    let faults = json!([{"crash": "S1", "from": 500, "until": 3010}, {"crash": "S2", "from": 500, "until": 3010},
        {"crash": "S4", "from": 600}, {"crash": "S5", "from": 600}]);
    let shards = ending(json!({"protocol": "replicated-commit", "nodes": 6, "faults": faults}));
    assert_has(&shards, "Once the temporary faults end, S4 and S5 are down, so there is no quorum");

    let faults =
        json!([{"crash": "S1", "from": 1000}, {"crash": "S3", "from": 1000}, {"crash": "S4", "from": 1200}]);
    assert_has(
        &ending(
            json!({"protocol": "dynamic-voting", "nodes": 4, "network": {"delay": 40}, "faults": faults}),
        ),
        "S1, S3 and S4 are down",
    );

    let faults = json!([{"crash": "S2", "from": 1000}, {"disk_stall": "S3", "from": 1000}]);
    assert_has(
        &ending(json!({"protocol": "raft", "nodes": 3, "leader": "S1", "faults": faults})),
        "S2 is down, and S3 has a stalled disk, so",
    );
}

#[test]
fn outages_that_wait_for_random_timeouts_are_not_put_down_to_the_edit() {
    let session = edited(story("raft/leader-crash"), json!({"settings": {"election": [150, 600]}}));
    let caveat = session.what_changed().and_then(|changed| changed.cause.caveat.clone()).expect("a caveat");
    assert_eq!(caveat.en, "“Election timeout” is random, so an outage’s length can also differ by chance.");
}

#[test]
fn a_slightly_shorter_failover_and_a_shorter_stall_are_not_misreported() {
    let session = edited(story("raft/leader-crash"), json!({"weights": [4, 2, 1, 1, 1]}));
    assert!(!reply(&session).contains("outage"), "{}", reply(&session));
    let session = edited(story("tendermint/hidden-lock"), json!({"network": {"delay": 20}, "duration": 800}));
    assert_eq!(headline(&session), "The slowest request takes 232 ms instead of 292 ms.");
}

#[test]
fn a_write_that_a_flaw_loses_is_not_said_to_have_too_few_copies() {
    let text = more(&edited(story("raft/figure-8"), json!({"flaws": []})));
    assert!(text.contains("is missing entry") && !text.contains("reaches only"), "{text}");
}

#[test]
fn a_takeover_that_no_longer_happens_is_named_beside_a_saved_write() {
    let session =
        edited(story("redis-sentinel/wait"), json!({"settings": {"down-after-milliseconds": 1200}}));
    assert_eq!(reply(&session), "No write is lost in this run. Also: S3 no longer takes over as leader.");
}
