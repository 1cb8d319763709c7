//! A run is called stuck, unsafe or lost only if it is, for the reason that is given, and as its document is written.

use quorate::ask::Run;
use quorate::check::all_lagging_nodes;
use quorate::compare::RunMetrics;
use quorate::model::Lang;
use quorate::scenario::{Scenario, from_json, replay};
use quorate::sweep::{Axis, RunOutcome, Sweep};
use quorate::tell::Narration;
use serde_json::{Value, json};

fn read(mut document: Value) -> Scenario {
    document["version"] = json!(1);
    from_json(&document.to_string()).expect("a scenario")
}

/// The outcome, and the number of nodes that are left behind.
fn verdict(document: Value) -> (RunOutcome, usize) {
    let run = Run::of(&read(document)).cluster;
    (RunOutcome::of(&*run), all_lagging_nodes(&*run).len())
}

fn told(document: Value) -> String {
    let scenario = read(document);
    let run = Run::of(&scenario).cluster;
    let tale = Narration::of(&scenario, &[], true, &*run);
    tale.steps().iter().map(|stop| stop.caption(&scenario, &*run, Lang::En).text + "\n").collect()
}

fn claims_hold(document: Value) {
    let kept = replay(&read(document));
    assert!(!kept.is_empty() && kept.iter().all(|kept| kept.ok), "{kept:?}");
}

fn severed(one: &str, other: &str, from: u32) -> [Value; 2] {
    [(one, other), (other, one)].map(|(a, b)| json!({"cut": {"from": [a], "to": [b]}, "from": from}))
}

#[test]
fn a_node_that_is_cut_off_is_behind_and_the_cluster_is_not_stuck() {
    let faults = json!([{"partition": [["S5"]], "from": 1000}]);
    for protocol in ["raft", "multi-paxos", "zab"] {
        let document = json!({"protocol": protocol, "duration": 6000, "faults": faults});
        assert_eq!(verdict(document), (RunOutcome::Fine, 1), "{protocol}");
    }
    let bound = |clients: Value| {
        verdict(json!({"protocol": "abd", "duration": 6000, "faults": faults, "clients": clients}))
    };
    assert_eq!(bound(json!([{"target": "S5", "local": true}, {"target": "S1"}])), (RunOutcome::Fine, 1));
    assert_eq!(bound(json!([{"target": "S5", "local": true}])).0, RunOutcome::Stuck, "no client is answered");
}

#[test]
fn a_client_that_reaches_a_quorum_and_gets_no_answer_is_stuck() {
    let document = json!({"protocol": "raft", "nodes": 3, "duration": 6000, "settings": {"prevote": true},
        "by_hand": [{"timeout": "S1", "timer": "Election", "at": 30}], "faults": severed("S1", "S2", 400),
        "clients": [{"target": "S2", "local": true}, {"target": "S1"}]});
    assert_eq!(verdict(document).0, RunOutcome::Stuck);
}

#[test]
fn a_client_that_is_cut_off_hides_no_other_that_waits() {
    let mut faults = severed("S1", "S2", 400).to_vec();
    faults.push(json!({"partition": [["S5"]], "from": 400}));
    let at = |node: &str, start: u32| json!({"target": node, "local": true, "start": start});
    let document = json!({"protocol": "raft", "duration": 15_000, "settings": {"prevote": true}, "faults": faults,
        "by_hand": [{"timeout": "S1", "timer": "Election", "at": 30}], "clients": [at("S1", 0), at("S2", 5000), at("S5", 0)]});
    assert_eq!(verdict(document).0, RunOutcome::Stuck);
}

#[test]
fn a_voter_in_doubt_is_behind_while_the_others_are_served() {
    let document = json!({"protocol": "vote", "nodes": 5, "duration": 8000, "faults": [{"partition": [["S5"]], "from": 0}],
        "clients": [{"target": "S5"}, {"target": "S1"}]});
    assert_eq!(verdict(document), (RunOutcome::Fine, 1));
}

#[test]
fn a_run_that_ends_without_service_is_stuck_before_its_deadline() {
    let crashes = ["S1", "S2", "S3"].map(|node| json!({"crash": node, "from": 2000}));
    let dead =
        |duration: u32| json!({"protocol": "raft", "nodes": 3, "duration": duration, "faults": crashes});
    assert_eq!(verdict(dead(2400)).0, RunOutcome::Stuck);
    let split = json!([{"partition": [["S1"], ["S2"], ["S3"]], "from": 500}]);
    assert_eq!(
        verdict(json!({"protocol": "caspaxos", "nodes": 3, "duration": 3000, "faults": split})).0,
        RunOutcome::Stuck
    );
    let busy = json!({"protocol": "raft", "duration": 3000, "faults": [{"crash": "S1", "from": 2990}],
        "clients": [{"window": 40}]});
    assert_eq!(verdict(busy).0, RunOutcome::Fine, "requests in flight have not failed");
    assert!(told(dead(10_000)).contains("no node is up"));
}

#[test]
fn only_a_client_that_is_tied_to_the_minority_gets_no_reply() {
    let split = |side: Value, client: Value| {
        told(json!({"protocol": "raft", "duration": 6000, "faults": [{"partition": [side], "from": 500}],
            "by_hand": [{"timeout": "S1", "timer": "Election", "at": 30}], "clients": [client]}))
    };
    let said = split(json!(["S5"]), json!({"target": "S5", "local": true}));
    assert!(said.contains("c1 gets no reply because its node, S5,"), "{said}");
    let said = split(json!(["S1", "S2"]), json!({}));
    assert!(said.contains("S1 and S2 are cut off") && said.contains("The cluster is not stuck."), "{said}");
}

#[test]
fn each_crash_that_ends_a_quorum_is_told() {
    let faults = ["S3", "S4", "S5"].map(|node| json!({"crash": node, "from": 500}));
    let document = json!({"protocol": "raft", "duration": 4000, "faults": faults});
    assert_eq!(verdict(document.clone()).0, RunOutcome::Stuck);
    let said = told(document);
    assert!(["S3 crashes", "S4 crashes", "S5 crashes"].iter().all(|crash| said.contains(crash)), "{said}");
}

#[test]
fn a_hub_whose_log_is_behind_is_named_with_or_without_check_quorum() {
    let mut faults = severed("S2", "S5", 350).to_vec();
    let links = [("S1", "S2"), ("S1", "S3"), ("S1", "S4"), ("S2", "S3"), ("S2", "S4"), ("S3", "S4")];
    faults.extend(links.into_iter().flat_map(|(one, other)| severed(one, other, 480)));
    for checks in [false, true] {
        let said = told(
            json!({"protocol": "raft", "duration": 4000, "faults": faults, "settings": {"checkquorum": checks},
            "by_hand": [{"timeout": "S2", "timer": "Election", "at": 30}]}),
        );
        assert!(said.contains("Only S5 can reach a quorum") && !said.contains("CheckQuorum"), "{said}");
    }
}

#[test]
fn wherever_the_lack_of_check_quorum_is_blamed_more_is_answered_with_it() {
    let mut blamed = 0;
    // Each way to cut the six one-way links of three servers.
    for cuts in 0..64_u32 {
        let links = [(1, 2), (1, 3), (2, 1), (2, 3), (3, 1), (3, 2)].into_iter().zip(0..);
        let cut = |((from, to), _)| json!({"cut": {"from": [format!("S{from}")], "to": [format!("S{to}")]}, "from": 500});
        let faults: Vec<Value> = links.filter(|(_, bit)| cuts >> bit & 1 == 1).map(cut).collect();
        let run = |checks: bool| {
            Run::of(&read(
                json!({"protocol": "raft", "nodes": 3, "duration": 4000, "settings": {"checkquorum": checks},
                "by_hand": [{"timeout": "S1", "timer": "Election", "at": 20}], "faults": faults}),
            ))
            .cluster
        };
        let without = run(false);
        if without.stuck().iter().any(|missed| missed.witness.sentence(Lang::En).contains("CheckQuorum")) {
            blamed += 1;
            assert!(RunMetrics::of(&*run(true)).answered > RunMetrics::of(&*without).answered, "{faults:?}");
        }
    }
    assert!(blamed > 0);
}

#[test]
fn wherever_a_short_time_out_is_blamed_more_is_answered_with_a_long_one() {
    let mut blamed = 0;
    // Each way to split five servers in two, with none or three of them down.
    for (side, down) in (0..16_u32).flat_map(|side| [(side, 0), (side, 3)]) {
        let apart: Vec<String> =
            (0..4).filter(|bit| side >> bit & 1 == 1).map(|bit| format!("S{}", bit + 2)).collect();
        let mut faults: Vec<Value> =
            (1..=down).map(|node| json!({"crash": format!("S{node}"), "from": 0})).collect();
        faults.extend((side > 0).then(|| json!({"partition": [apart], "from": 0})));
        let run = |election: [u32; 2]| {
            Run::of(&read(
                json!({"protocol": "raft", "duration": 20_000, "network": {"delay": 100}, "faults": faults,
                "settings": {"election": election}}),
            ))
            .cluster
        };
        let short = run([100, 110]);
        if short.stuck().iter().any(|missed| missed.witness.sentence(Lang::En).contains("can be as short as"))
        {
            blamed += 1;
            assert!(
                RunMetrics::of(&*run([1000, 2000])).answered > RunMetrics::of(&*short).answered,
                "{faults:?}"
            );
        }
    }
    assert!(blamed > 0);
}

#[test]
fn a_veto_is_told_without_weights() {
    let said = told(
        json!({"protocol": "vote", "weights": [1, 1, 1, 5, 0], "quorums": {"decide": "S5*(S1+S2+S3+S4)"},
        "settings": {"no_voters": 1}, "duration": 300, "clients": [{"limit": 1, "target": "S1"}]}),
    );
    assert!(said.contains("S5 casts 1 vote against") && said.contains("it cannot reach a quorum"), "{said}");
    assert!(!said.contains(" 0 votes") && !said.contains(" 5 votes"), "{said}");
}

#[test]
fn a_written_rule_is_not_told_as_votes() {
    let faults = ["S1", "S2", "S4", "S5"].map(|node| json!({"crash": node, "from": 700}));
    let said = told(json!({"protocol": "raft", "nodes": 9, "duration": 3500, "faults": faults,
        "quorums": {"hierarchy": {"branches": [3, 3]}}}));
    assert!(
        said.contains("(S3, S6, S7, S8, S9) do not form a quorum") && !said.contains("votes needed"),
        "{said}"
    );
}

#[test]
fn a_write_in_doubt_is_not_lost() {
    let document = json!({"protocol": "two-phase-commit", "nodes": 3, "settings": {"layout": "together"}, "duration": 4000,
        "network": {"delay": 10}, "clients": [], "faults": [{"partition": [["S2"]], "from": 315}],
        "by_hand": [{"propose": "S2", "at": 302, "write": {"key": "y", "value": "b"}}]});
    let figures = RunMetrics::of(&*Run::of(&read(document)).cluster);
    assert_eq!((figures.answered, figures.lost), (1, Some(0)));
}

#[test]
fn a_long_repair_is_not_stuck() {
    let terms = |first: u32| (0..40).map(|entry| first + 2 * entry).collect::<Vec<_>>();
    for protocol in ["zab", "raft"] {
        claims_hold(
            json!({"protocol": protocol, "nodes": 3, "duration": 6000, "claims": [{"stuck": "anything", "at_most": 0}],
            "logs": {"S1": terms(1), "S2": terms(2), "S3": terms(2)}}),
        );
    }
}

#[test]
fn a_holder_may_ask_for_its_lock_again() {
    let asks = |at: u32| json!({"propose": "S1", "acquire": {}, "at": at});
    claims_hold(
        json!({"protocol": "raft", "nodes": 3, "settings": {"machine": "lock"}, "duration": 900, "clients": [],
        "by_hand": [{"timeout": "S1", "timer": "Election", "at": 1}, asks(200), asks(400)],
        "claims": ["clean", {"answered": "anyone", "at_least": 2}]}),
    );
}

#[test]
fn the_version_store_keeps_a_written_rule() {
    claims_hold(
        json!({"protocol": "version-store", "weights": [1, 1, 0], "quorums": {"read": "S3", "write": "S1*S2*S3"},
        "settings": {"sloppy": false}, "faults": [{"crash": "S3", "from": 0}], "clients": [{"target": "S1"}],
        "claims": [{"answered": "c1", "at_most": 0}]}),
    );
    let rule =
        read(json!({"protocol": "version-store", "nodes": 4, "quorums": {"grid": {"rows": 2, "columns": 2}},
        "settings": {"copies": 4}}))
        .rule();
    assert_eq!(quorate::quorum::find_disjoint_quorums(&rule, 0, &rule, 1), None);
}

#[test]
fn another_protocol_gets_no_quorums_that_miss_each_other() {
    let written =
        json!({"protocol": "raft", "quorums": {"elect": "S1*S2*S3*S4 + S2*S3*S4*S5", "commit": "dual"}});
    for document in [written, json!({"protocol": "raft", "thresholds": {"elect": 4, "commit": 2}})] {
        for entry in quorate::catalogue::PROTOCOLS.iter() {
            let rule = read(document.clone()).with_protocol(entry).rule();
            let miss = entry
                .spec
                .must_meet
                .iter()
                .find_map(|pair| quorate::quorum::find_disjoint_quorums(&rule, pair.a, &rule, pair.b));
            assert_eq!(miss, None, "{}", entry.spec.id);
        }
    }
}

#[test]
fn a_varied_document_is_the_one_that_is_edited_by_hand() {
    let ways = [
        json!({}),
        json!({"thresholds": {"read": 3}}),
        json!({"thresholds": {"read": 3, "write": 3}}),
        json!({"thresholds": {"read": 2, "write": 3}}),
        json!({"quorums": {"read": "S1*S2 + S3*S4", "write": "dual"}}),
        json!({"quorums": {"read": "S1*S2"}, "thresholds": {"write": 3}}),
    ];
    let edits = [
        ("nodes", json!(6)),
        ("nodes", json!(4)),
        ("thresholds.write", json!(4)),
        ("quorums.read", json!("S1*S3 + S2*S4")),
    ];
    for mut document in ways {
        (document["protocol"], document["nodes"]) = (json!("abd"), json!(5));
        for (path, value) in &edits {
            let mut by_hand = document.clone();
            *path.split('.').fold(&mut by_hand, |place, field| &mut place[field]) = value.clone();
            let axis = Axis::parse(&format!("{path}={value}")).expect("an axis");
            let sweep = Sweep::new(&read(document.clone()), vec![axis], 1, None).expect("a sweep");
            assert_eq!(sweep.scenario(0).expect("a run").1, read(by_hand), "{document}, {path}");
        }
    }
}

#[test]
fn the_weights_in_force_at_the_end_decide_who_is_left_behind() {
    let at = |node: &str| json!({"target": node, "local": true});
    let document = json!({"protocol": "raft", "duration": 5000, "leader": "S2", "changes": [{"at": 200, "weights": [7, 1, 1, 1, 1]}],
        "faults": [{"partition": [["S1"]], "from": 900}], "clients": [at("S1"), at("S4")]});
    assert_eq!(verdict(document), (RunOutcome::Fine, 4));
}

#[test]
fn a_cluster_that_misses_a_deadline_and_goes_on_is_not_stuck() {
    // Nodes that time out together split the vote until their terms drift apart.
    let late = (0..40).map(|seed| {
        Run::of(&read(json!({"protocol": "raft", "seed": seed, "duration": 30_000, "network": {"delay": 10},
            "settings": {"election": [150, 153]}})))
        .cluster
    });
    let late: Vec<_> =
        late.filter(|run| !run.stuck().is_empty() && RunMetrics::of(&**run).answered > 20).take(2).collect();
    assert!(!late.is_empty() && late.iter().all(|run| RunOutcome::of(&**run) == RunOutcome::Fine));
}

#[test]
fn pbft_may_take_a_view_for_each_light_primary_that_is_down() {
    let faults: Vec<Value> = (1..=6).map(|node| json!({"crash": format!("S{node}"), "from": 300})).collect();
    let document =
        json!({"protocol": "pbft", "weights": [1, 1, 1, 1, 1, 1, 30], "duration": 5000, "faults": faults});
    assert_eq!(verdict(document).0, RunOutcome::Fine);
}

#[test]
fn dynamic_voting_is_stuck_without_half_of_its_last_component_and_a_twin_has_its_votes() {
    let crashes = |nodes: &[&str], from: u32| {
        nodes.iter().map(|node| json!({"crash": node, "from": from})).collect::<Value>()
    };
    let dead = json!({"protocol": "dynamic-voting", "nodes": 3, "duration": 2000, "faults": crashes(&["S1", "S3"], 1500)});
    assert_eq!(verdict(dead).0, RunOutcome::Stuck);
    let twin = json!({"protocol": "dynamic-voting", "nodes": 3, "liars": [{"twin": "S2"}], "faults": crashes(&["S2", "S3"], 0)});
    assert!(
        Run::of(&read(twin)).cluster.stuck().iter().all(|missed| missed.property.id != "primary-in-time")
    );
}

#[test]
fn a_client_that_waits_is_explained_by_the_weights_in_force() {
    let run = Run::of(&read(json!({"protocol": "raft", "nodes": 3, "duration": 4000, "leader": "S1",
        "changes": [{"at": 300, "weights": [1, 1, 5]}], "faults": [{"partition": [["S3"]], "from": 1000}],
        "clients": [{"target": "S3", "local": true}, {"target": "S1", "local": true}]})));
    let missed = run.cluster.stuck().iter().find(|missed| missed.property.id == "answered-in-time");
    let said = missed.expect("a client waits").witness.sentence(Lang::En);
    assert!(said.ends_with("S1 is cut off from S3."), "{said}");
}

#[test]
fn a_check_that_does_not_apply_is_named_and_leaves_the_outcome_to_the_others() {
    let run =
        Run::of(&read(json!({"protocol": "paxos", "duration": 600, "liars": [{"twin": "S2"}]}))).cluster;
    let verdict = &quorate::verdict::RunSummary::of(&*run).verdict;
    assert_eq!(verdict.outcome(), RunOutcome::Fine);
    assert!(
        !verdict.skipped_checks.is_empty()
            && verdict.skipped_checks.iter().all(|check| check.why.en.contains("Byzantine"))
    );
}

#[test]
fn pbft_answers_a_request_that_its_primary_never_heard_of_while_it_serves_others() {
    claims_hold(json!({"protocol": "pbft", "nodes": 4, "duration": 2500, "network": {"delay": 5},
        "clients": [{"target": "S1", "every": 20}, {"target": "S3", "start": 200, "limit": 1, "retry": 50_000, "key": "y"}],
        "by_hand": [{"drop": {"from": "S3", "to": "S1", "kind": "Request"}, "at": 203}], "claims": [{"answered": "c2"}]}));
}

#[test]
fn sentences_fit_a_total_loss_a_fault_at_zero_an_arbiter_and_a_single_node() {
    for (protocol, reason) in
        [("raft", "every message is lost"), ("zab", "a round trip between nodes takes up to")]
    {
        let said =
            told(json!({"protocol": protocol, "duration": 8000, "faults": [{"loss": 1, "from": 600}]}));
        assert!(said.contains(reason) && !said.contains("a quorum is reachable"), "{said}");
    }
    let faults = json!([{"crash": "S4", "from": 0}, {"partition": [["S1"]], "from": 0, "until": 700}]);
    let said = told(json!({"protocol": "raft", "faults": faults}));
    assert!(
        ["S4 crashes", "The network is partitioned", "The network heals"]
            .iter()
            .all(|part| said.contains(part)),
        "{said}"
    );
    let mut faults = severed("S1", "S2", 800).to_vec();
    faults.extend(severed("S4", "S2", 800));
    let said =
        told(json!({"protocol": "raft", "nodes": 4, "arbiters": ["S4"], "leader": "S1", "faults": faults,
        "settings": {"prevote": true, "checkquorum": true}}));
    assert!(said.contains("not enough data-bearing servers") && !said.contains("CheckQuorum"), "{said}");
    let said = told(
        json!({"protocol": "raft", "nodes": 1, "faults": [{"slow": {"from": ["S1"], "by": 5}, "from": 100}]}),
    );
    assert!(said.contains("(at least 1 vote) has") && !said.contains("delayed"), "{said}");
}

#[test]
fn a_cluster_that_aborts_every_transaction_is_stuck() {
    let document =
        json!({"protocol": "paxos-commit", "duration": 6000, "faults": [{"crash": "S1", "from": 5}]});
    assert_eq!(verdict(document).0, RunOutcome::Stuck);
}

#[test]
fn answered_reads_do_not_make_up_for_writes_that_wait_for_good() {
    let document = json!({"protocol": "version-store", "nodes": 4, "duration": 6000, "thresholds": {"read": 1, "write": 4},
        "clients": [{"target": "S1", "reads": 70, "every": 100, "retry": 200}]});
    assert_eq!(verdict(document).0, RunOutcome::Stuck);
}

#[test]
fn a_client_that_seldom_asks_or_is_rightly_refused_makes_no_run_stuck() {
    for duration in [7000, 9000, 11_000] {
        let document = json!({"protocol": "raft", "nodes": 3, "leader": "S1", "duration": duration,
            "faults": [{"partition": [["S2"]], "from": 400}], "clients": [{"target": "S2", "local": true}, {"target": "S1", "every": 4000}]});
        assert_eq!(verdict(document), (RunOutcome::Fine, 1), "{duration}");
    }
    let asks = |at: u32| json!({"propose": "S1", "acquire": {}, "at": at});
    let document = json!({"protocol": "raft", "nodes": 3, "leader": "S1", "duration": 5000, "clients": [],
        "faults": [{"crash": "S2", "from": 400}], "by_hand": [{"propose": "S1", "write": {"value": "a"}, "at": 200}, asks(700), asks(3000)]});
    assert_eq!(verdict(document).0, RunOutcome::Fine);
}

#[test]
fn a_liar_is_not_left_behind() {
    assert_eq!(
        verdict(json!({"protocol": "raft", "nodes": 3, "duration": 3000, "liars": [{"twin": "S2"}]})).1,
        0
    );
}

#[test]
fn a_single_copy_is_a_quorum_unless_a_document_asks_for_more() {
    let store = |thresholds: Value| json!({"protocol": "version-store", "settings": {"copies": 1}, "thresholds": thresholds});
    assert_eq!(verdict(store(json!({}))).0, RunOutcome::Fine);
    let asked = read(store(json!({"write": 2})));
    assert_eq!(asked.thresholds, [1, 2]);
    let unwritten = Scenario { thresholds: vec![2, 2], ..read(store(json!({}))) };
    assert_eq!(from_json(&quorate::scenario::to_json(&unwritten)).expect("a scenario").thresholds, [2, 2]);
}
