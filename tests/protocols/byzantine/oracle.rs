//! Thresholds, proposers, message counts and known attacks, from `tests/oracles/byzantine.jsonl`.

use super::{BOTH, convicts_rightly, finished, found, read};
use crate::support::oracles;
use quorate::model::{NodeId, Protocol, Setup};
use quorate::protocols::tendermint::Tendermint;
use quorate::scenario::Scenario;
use quorate::search::Schedules;
use quorate::sim::SimulatedRun;
use serde_json::{Value, json};

#[test]
fn every_row_comes_out_right() {
    for row in oracles::rows("byzantine.jsonl") {
        let (id, given, expect) = (row["id"].as_str().expect("an id"), &row["given"], &row["expect"]);
        let answers = match id {
            _ if given["total"].is_number() => vec![thresholds(given)],
            _ if id.starts_with("proposer") => vec![rotation(given, expect)],
            _ if id.contains("messages") => vec![messages(row["system"].as_str().expect("a system"), given)],
            _ if id.starts_with("twins") => BOTH.map(|protocol| twins(protocol, given)).into(),
            _ if id.contains("apalache") => vec![searched(given)],
            "tendermint-equivocation" => vec![equivocation(given)],
            "tendermint-amnesia" => vec![amnesia()],
            "tendermint-hidden-lock" => vec![hidden_lock()],
            _ => vec![bounds(given)],
        };
        // Another folder's rows may describe the run in prose under these two names. Its function asserts that.
        let expected = expect
            .as_object()
            .expect("an object")
            .iter()
            .filter(|(name, _)| !["shape", "needs"].contains(&name.as_str()));
        for (name, expected) in expected {
            for answer in &answers {
                let own = match expected {
                    Value::Object(some) => {
                        some.keys().map(|key| (key.clone(), answer[name][key].clone())).collect()
                    }
                    Value::Bool(_) if name == "commits" => answer["any_commit"].clone(),
                    Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Array(_) => {
                        answer[name].clone()
                    }
                };
                assert_eq!(&own, expected, "{id}: {name}");
            }
        }
    }
}

fn number(value: &Value) -> u32 {
    value.as_u64().expect("a number") as u32
}

fn numbers(value: &Value) -> Vec<u32> {
    value.as_array().map_or_else(|| vec![number(value)], |all| all.iter().map(number).collect())
}

fn deciders(run: &dyn SimulatedRun) -> Vec<NodeId> {
    run.trace()
        .records()
        .iter()
        .filter(|record| record.decides().is_some())
        .map(|record| record.node)
        .collect()
}

fn lines(run: &dyn SimulatedRun) -> Vec<String> {
    run.trace().records().iter().map(|record| run.trace().line(record, run.spec())).collect()
}

/// With `votes`, one validator has that stake, and the other is down.
fn thresholds(given: &Value) -> Value {
    let (total, votes) = (number(&given["total"]), given.get("votes").map(number));
    let spread = || (0..total).step_by(255).map(|sum| (total - sum).min(255)).collect();
    let weights: Vec<u32> = votes.map_or_else(spread, |votes| vec![votes, total - votes]);
    let scenario = read(
        "tendermint",
        json!({"weights": weights, "faults": [{"crash": "S2", "from": 0}], "duration": 600}),
    );
    let validity = Tendermint::vouchers(&Tendermint::configure(&Setup::new(
        &scenario.rule(),
        &scenario.topology(),
        &scenario.settings,
    )))
    .0;
    match votes {
        Some(votes) => {
            json!({"quorum": !deciders(&*finished(&scenario)).is_empty(), "more_than_a_third": votes >= validity})
        }
        None => json!({"quorum": scenario.thresholds[0], "validity": validity}),
    }
}

/// The proposers of a calm run. A stake is at most 255, so the powers are divided by their greatest common divisor.
fn rotation(given: &Value, expect: &Value) -> Value {
    let powers = numbers(&given["powers"]);
    let divisor =
        (1..=powers[0]).rfind(|divisor| powers.iter().all(|power| power % divisor == 0)).expect("1");
    let weights: Vec<u32> = powers.iter().map(|power| power / divisor).collect();
    let count = expect["proposers"].as_array().map_or_else(|| number(&given["rounds"]) as usize, Vec::len);
    let document = json!({"weights": weights, "clients": [], "settings": {"idle": 20}, "network": {"delay": 1}, "duration": 30 * count});
    let run = finished(&read("tendermint", document));
    let proposals = run.trace().records().iter().filter(|record| {
        record.rule().is_some_and(|rule| run.spec().rules[usize::from(rule.code)].name == "ProposeEmpty")
    });
    let proposers: Vec<usize> = proposals.map(|record| record.node.index()).take(count).collect();
    let turns = |node, until: usize| proposers[..until].iter().filter(|own| **own == node).count() as i64;
    let total = i64::from(powers.iter().sum::<u32>());
    let priorities = |until: usize| -> Vec<i64> {
        powers
            .iter()
            .enumerate()
            .map(|(node, power)| until as i64 * i64::from(*power) - total * turns(node, until))
            .collect()
    };
    json!({
        "proposers": proposers,
        "turns": (0..powers.len()).map(|node| turns(node, count)).collect::<Vec<_>>(),
        "priorities": (1..=count).map(priorities).collect::<Vec<_>>(),
    })
}

/// The messages for one request at S1.
fn messages(protocol: &str, given: &Value) -> Value {
    let run = |nodes| {
        let clients = json!([{"target": "S1", "limit": 1}]);
        finished(&read(
            protocol,
            json!({"nodes": nodes, "clients": clients, "network": {"delay": 10}, "duration": 100}),
        ))
    };
    let sent = |run: &dyn SimulatedRun, names: &[&str]| {
        let facts = run.trace().records().iter().filter_map(|record| record.sends());
        facts.filter(|fact| names.contains(&run.spec().messages[usize::from(fact.code)].name)).count()
    };
    let runs: Vec<_> = numbers(&given["n"]).into_iter().map(run).collect();
    let each = |names: &[&str]| runs.iter().map(|run| sent(&**run, names)).collect::<Vec<_>>();
    json!({
        "pre_prepare": each(&["PrePrepare"])[0], "prepare": each(&["Prepare"])[0], "commit": each(&["Commit"])[0],
        "replies": deciders(&*runs[0]).len(),
        "between_replicas": each(&["PrePrepare", "Prepare", "Commit"]),
        "per_height": each(&["Proposal", "Prevote", "Precommit"]),
    })
}

/// A run in which every instance gets a request of its own. The oracle counts nodes from 0.
fn twins(protocol: &str, given: &Value) -> Value {
    let names = |list: &Value| -> Vec<String> {
        let name = |name: &str| format!("S{}{}", name[..1].parse::<u8>().expect("a digit") + 1, &name[1..]);
        list.as_array().into_iter().flatten().map(|own| name(own.as_str().expect("a name"))).collect()
    };
    let (liars, nodes) = (names(&given["twins"]), number(&given["n"]) as usize);
    let sides: Vec<_> = given["partition"].as_array().into_iter().flatten().map(names).collect();
    let run = finished(&split(protocol, &json!(vec![1; nodes]), &liars, &sides));
    let deciders = deciders(&*run);
    let commits = (0..nodes).map(|node| (node.to_string(), deciders.contains(&NodeId::at(node))));
    json!({"commits": commits.collect::<Value>(), "any_commit": !deciders.is_empty(), "agreement": run.violations().is_empty()})
}

/// Sides that stay apart, each with a client.
fn split(protocol: &str, weights: &Value, liars: &[String], sides: &[Vec<String>]) -> Scenario {
    let targets =
        if sides.is_empty() { vec!["S1"] } else { sides.iter().map(|side| side[0].as_str()).collect() };
    let document = json!({
        "weights": weights, "duration": 1_000, "network": {"delay": 10},
        "liars": liars.iter().map(|liar| json!({"twin": liar})).collect::<Value>(),
        "by_hand": targets.iter().zip(["a", "b"]).map(|(node, value)| json!({"at": 1, "propose": node, "write": {"value": value}})).collect::<Value>(),
        "faults": if sides.is_empty() { json!([]) } else { json!([{"partition": sides, "from": 0}]) },
        "clients": [],
    });
    read(protocol, document)
}

/// The rounds of the two quorums of a fork, in which each side has one instance of each liar.
fn fork(weights: &Value, liars: &[u32], honest: [Vec<u32>; 2]) -> Vec<u32> {
    let named =
        |nodes: &[u32], mark: &str| nodes.iter().map(|node| format!("S{node}{mark}")).collect::<Vec<_>>();
    let sides = [
        [named(&honest[0], ""), named(liars, "")].concat(),
        [named(&honest[1], ""), named(liars, "'")].concat(),
    ];
    let scenario = split("tendermint", weights, &named(liars, ""), &sides);
    convicts_rightly(&scenario);
    finished(&scenario)
        .evidence()
        .iter()
        .flat_map(|evidence| &evidence.certificates)
        .map(|(vote, _)| vote.round)
        .collect()
}

fn equivocation(given: &Value) -> Value {
    let rounds = fork(
        &given["powers"],
        &numbers(&given["faulty"]),
        [0, 1].map(|side| numbers(&given["groups"][side])),
    );
    assert!(rounds.iter().all(|round| *round < number(&given["rounds"])));
    json!({"agreement": rounds.is_empty()})
}

/// The liars precommit with S1 in round 0, and forget that with S2 in round 1.
fn amnesia() -> Value {
    let rounds = fork(&json!([1, 1, 1, 1]), &[3, 4], [vec![1], vec![2]]);
    assert_eq!(rounds, [0, 1]);
    json!({"agreement": rounds.is_empty()})
}

/// S2 and S3 lock in round 0, and S4 misses it until the first gossip.
fn hidden_lock() -> Value {
    let ask = |node, value| json!({"at": 1, "propose": node, "write": {"value": value}});
    let document = json!({
        "nodes": 4, "liars": [{"twin": "S1"}], "duration": 360, "network": {"delay": 10}, "settings": {"gossip": 260},
        "clients": [], "by_hand": [ask("S1", "a"), ask("S1'", "b")],
        "faults": [
            {"cut": {"from": ["S1"], "to": ["S4"]}, "from": 0},
            {"cut": {"from": ["S1'"], "to": ["S2", "S3"]}, "from": 0},
            {"partition": [["S1", "S1'"]], "from": 15},
        ],
    });
    let lines = lines(&*finished(&read("tendermint", document)));
    let place = |part: &str| lines.iter().position(|line| line.contains(part));
    let prevotes = |node, round, what| place(&format!("{node} → S1 Prevote height=1 round={round} {what}"));
    let all = (0..5)
        .find(|round| ["S2", "S3", "S4"].iter().all(|node| prevotes(*node, *round, "block=a").is_some()));
    assert!(
        place("S4 : LearnVotes")
            .is_some_and(|learnt| Some(learnt) < prevotes("S4", all.unwrap_or(0), "block=a"))
    );
    json!({
        "that_node_prevotes_nil_in_round": (0..5).find(|round| prevotes("S4", *round, "nil").is_some()),
        "all_correct_prevote_in_round": all,
    })
}

/// The source has a proof, and this is only a search.
fn searched(given: &Value) -> Value {
    let liars: Value =
        (1..=number(&given["faulty"])).map(|node| json!({"twin": format!("S{node}")})).collect();
    let around = read("tendermint", json!({"nodes": given["n"], "liars": liars, "duration": 800}));
    assert_eq!(around.thresholds[0], number(&given["threshold"]));
    if found(&around, 300, None).is_none() {
        return json!({"holds": "Agreement"});
    }
    let schedules = Schedules::new(&around, 0);
    let forks = (0..300).filter(|number| convicts_rightly(&schedules.nth(*number))).count();
    json!({"holds": (forks > 0).then_some("Accountability")})
}

fn bounds(given: &Value) -> Value {
    let clusters = given["powers"].as_array().expect("clusters").iter();
    let clusters: Vec<Scenario> =
        clusters.map(|weights| read("tendermint", json!({"weights": weights}))).collect();
    let halting = |scenario: &Scenario| {
        let (rule, needed) = (scenario.rule(), scenario.thresholds[0]);
        assert!(rule.weight(scenario.halting_and_forking_nodes().halt).0 > rule.total().0 - needed);
        rule.total().0 - needed + 1
    };
    json!({
        "threshold": clusters.iter().map(|scenario| scenario.thresholds[0]).collect::<Value>(),
        "liar_weight_needed_at_least": clusters.iter().map(|scenario| scenario.halting_and_forking_nodes().shared.0).collect::<Value>(),
        "absent_weight_that_halts": clusters.iter().map(halting).collect::<Value>(),
    })
}
