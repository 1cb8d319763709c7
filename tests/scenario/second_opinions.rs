//! What is said about random runs is held against other runs: much longer ones, and those with the cure that is offered.

use crate::support::fuzz::{Random, fuzz};
use crate::support::runs::{CALM, any_configured_run, any_run, fault, node};
use crate::support::systems;
use quorate::ask::Run;
use quorate::catalogue::PROTOCOLS;
use quorate::compare::RunMetrics;
use quorate::model::{self, Lang, NodeId, Span, Time};
use quorate::scenario::{Scenario, from_json};
use quorate::sim::{ClientPlan, Operation, SimulatedRun};
use quorate::verdict::RunOutcome;
use serde_json::{Value, json};
use std::cell::Cell;

fn run_for(scenario: &Scenario, duration: u64) -> Box<dyn SimulatedRun> {
    Run::of(&Scenario { duration: Span(duration), ..scenario.clone() }).cluster
}

/// For each client that asks anything, whether it gets nothing done from a time on, although it wants to.
fn starving(run: &dyn SimulatedRun, from: Time) -> Vec<bool> {
    let told = |one: &Operation| one.returned.map(|(.., told)| told);
    let is_done = |one: &&Operation| {
        told(one).is_some_and(|told| !matches!(told, model::Outcome::Unknown | model::Outcome::Refused))
    };
    // A motion may be rejected, and nothing can be written to an average: there, refusals tell nothing.
    let may_refuse = ["vote", "average"].contains(&run.spec().id);
    let is_refused = |one: &&Operation| may_refuse && told(one) == Some(model::Outcome::Refused);
    let of_client = |client: usize| {
        let operations = run.history().operations().iter();
        let own: Vec<&Operation> =
            operations.filter(|one| usize::from(one.command.request.client.0) == client).collect();
        let is_late = |one: &&Operation| one.returned.is_none_or(|(at, ..)| at >= from);
        let late: Vec<&Operation> = own.iter().copied().filter(is_late).collect();
        let is_starving = !late.is_empty() && !late.iter().any(is_done);
        let tells_nothing = own.is_empty() || is_starving && late.iter().any(is_refused);
        (!tells_nothing).then_some(is_starving)
    };
    (0..run.plan().clients.len()).filter_map(of_client).collect()
}

/// Adds a client of each further shard from a time on, because every shard must serve, also one that nobody has used yet.
fn with_a_client_of_each_shard(scenario: &Scenario, start: Time) -> Scenario {
    let (mut scenario, shards) = (scenario.clone(), quorate::check::shards(&*scenario.run()).len() as u8);
    let clients = scenario.clients.clone();
    for (shard, client) in (1..shards).flat_map(|shard| clients.iter().map(move |client| (shard, client))) {
        scenario.clients.push(ClientPlan { start, key: model::Key(shard), ..client.clone() });
    }
    scenario
}

/// Compares the verdict on runs with much longer ones. A short run ends before any deadline can have passed.
fn stuck_runs_serve_nobody_later(inputs: u64, any_run: fn(&mut Random) -> String, is_short: bool) {
    let stuck_protocols = std::cell::RefCell::new(std::collections::BTreeSet::new());
    let (counts, wrong) = (Cell::new([0; 2]), std::cell::RefCell::new(Vec::new()));
    fuzz(inputs, any_run, |text, random| {
        let scenario = from_json(text).expect("a scenario");
        let deadline = scenario.run().patience().0;
        // A client may ask a while after the last change, and its wait begins only then.
        let end = Time::ms(CALM as u64 + 500).0 + deadline + random.below(deadline as usize / 2) as u64;
        let short = Time::ms(CALM as u64 + 1 + random.below(200) as u64).0;
        let verdict_at = if is_short { short } else { end };
        let outcome = RunOutcome::of(&*run_for(&scenario, verdict_at));
        let more = (4 * deadline).max(Span::ms(10_000).0);
        let longer = run_for(&with_a_client_of_each_shard(&scenario, Time(end)), end + more);
        let starving = starving(&*longer, Time(end + more / 4));
        let is_bound = scenario.clients.iter().any(|client| client.local);
        // Whether one of two bound clients may starve depends on its place, which a longer run does not tell.
        let is_clear = !is_bound || starving.iter().all(|one| *one == starving[0]);
        if starving.is_empty() || !is_clear || outcome < RunOutcome::Stuck || longer.computed() < longer.end()
        {
            return;
        }
        let (is_stuck, mut seen) = (starving.contains(&true), counts.get());
        seen[usize::from(is_stuck)] += 1;
        counts.set(seen);
        stuck_protocols.borrow_mut().extend(is_stuck.then_some(scenario.entry.id));
        if outcome != if is_stuck { RunOutcome::Stuck } else { RunOutcome::Fine } {
            wrong.borrow_mut().push(format!("{outcome:?} at {} ms: {text}", verdict_at / 1_000));
        }
    });
    let wrong = wrong.into_inner();
    assert!(wrong.is_empty(), "{} of {:?}:\n{}", wrong.len(), counts.get(), wrong.join("\n"));
    assert!(counts.get().iter().all(|count| *count > inputs / 10), "{:?}", counts.get());
    let mut systems = PROTOCOLS.iter().filter(|entry| systems::is_system(entry));
    assert!(
        !is_short || systems.all(|entry| stuck_protocols.borrow().contains(entry.id)),
        "{stuck_protocols:?}"
    );
}

#[test]
fn a_run_is_stuck_exactly_if_a_much_longer_one_leaves_a_client_unserved() {
    stuck_runs_serve_nobody_later(100, any_run, false);
}

#[test]
fn so_is_a_short_run_with_any_settings_and_with_every_node_down() {
    stuck_runs_serve_nobody_later(400, any_configured_run, true);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn two_thousand_verdicts_on_short_runs_agree_with_longer_runs() {
    stuck_runs_serve_nobody_later(2_000, any_configured_run, true);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn two_thousand_verdicts_agree_with_longer_runs() {
    stuck_runs_serve_nobody_later(2_000, any_run, false);
}

/// Raft with cut links, in which CheckQuorum, PreVote, an arbiter and short time-outs may have a part.
fn any_torn_raft(random: &mut Random) -> String {
    let nodes = 3 + random.below(3);
    let mut document = json!({"version": 1, "protocol": "raft", "nodes": nodes, "seed": random.below(1000), "duration": 4000,
        "leader": "S1", "settings": {"checkquorum": random.below(3) == 0, "prevote": random.below(2) == 0}});
    let cut = |random: &mut Random| {
        let to = if random.below(3) == 0 { node(random, nodes) } else { "S1".to_owned() };
        let from: Vec<String> = (1..=nodes)
            .map(|node| format!("S{node}"))
            .filter(|from| *from != to && random.below(3) > 0)
            .collect();
        (!from.is_empty()).then(|| json!({"cut": {"from": from, "to": [to]}, "from": 500}))
    };
    document["faults"] = (0..=random.below(2)).filter_map(|_| cut(random)).collect();
    match random.below(5) {
        0 => document["arbiters"] = json!([format!("S{nodes}")]),
        1 => {
            (document["network"], document["duration"]) = (json!({"delay": 100}), json!(9000));
            document["settings"]["election"] = json!([100, 110]);
            document["faults"] = (0..random.below(3)).map(|_| fault(random, nodes)).collect();
        }
        _ => {}
    }
    document.to_string()
}

fn cures_work(inputs: u64) {
    let counts = Cell::new([0; 2]);
    fuzz(inputs, any_torn_raft, |text, _| {
        let document: Value = serde_json::from_str(text).expect("JSON");
        let with = |setting: &str, value: Value| {
            let mut document = document.clone();
            document["settings"][setting] = value;
            Run::of(&from_json(&document.to_string()).expect("a scenario")).cluster
        };
        let run = Run::of(&from_json(text).expect("a scenario")).cluster;
        let said: Vec<String> = run.stuck().iter().map(|missed| missed.witness.sentence(Lang::En)).collect();
        let mut seen = counts.get();
        if let Some(blame) =
            said.iter().find(|sentence| sentence.contains("With CheckQuorum enabled, it would step down"))
        {
            seen[0] += 1;
            assert_eq!(document["settings"]["checkquorum"], false);
            let is_blamed =
                |node: &NodeId| blame.contains(&format!("{node} no longer receives replies from a quorum"));
            let leader = NodeId::all(run.rule().nodes()).find(is_blamed).expect("a node");
            assert!(with("checkquorum", json!(true)).inspect_last(leader).is_some_and(|seen| !seen.leads));
        }
        let is_failure = RunOutcome::of(&*run) == RunOutcome::Stuck;
        if is_failure && said.iter().any(|sentence| sentence.contains("can be as short as")) {
            seen[1] += 1;
            assert!(
                RunMetrics::of(&*with("election", json!([1000, 2000]))).answered
                    > RunMetrics::of(&*run).answered
            );
        }
        counts.set(seen);
    });
    assert!(counts.get().iter().all(|count| *count > 0), "{:?}", counts.get());
}

#[test]
fn a_cure_that_a_sentence_offers_works() {
    cures_work(150);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn two_thousand_runs_offer_only_cures_that_work() {
    cures_work(2_000);
}
