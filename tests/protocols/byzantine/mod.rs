//! Whole runs of the protocols that tolerate liars.

mod oracle;

use crate::support::runs::finished;
use quorate::model::{NodeId, NodeSet};
use quorate::scenario::{Scenario, from_json, replay};
use quorate::search::{FailingSchedule, Finder, FinderStatus, Options, Schedules, Shrinker};
use serde_json::{Value, json};

const BOTH: [&str; 2] = ["tendermint", "pbft"];

fn read(protocol: &str, mut document: Value) -> Scenario {
    (document["version"], document["protocol"]) = (json!(1), json!(protocol));
    from_json(&document.to_string()).unwrap_or_else(|refusal| panic!("{document}: {refusal}"))
}

fn found(around: &Scenario, schedules: u64, property: Option<&'static str>) -> Option<FailingSchedule> {
    let mut finder =
        Finder::new(around, Options { schedules: Some(schedules), property, ..Options::default() });
    while finder.advance(100_000) == FinderStatus::Running {}
    finder.found().cloned()
}

/// Asserts that the evidence of a run, if it forks, convicts only liars, and more than a third of the stake. Returns
/// whether it forks.
fn convicts_rightly(scenario: &Scenario) -> bool {
    let (run, rule) = (finished(scenario), scenario.rule());
    let Some(evidence) = run.evidence() else { return false };
    let guilty: NodeSet = evidence.convicted.iter().map(|(node, _)| *node).collect();
    let name = quorate::scenario::to_json(scenario);
    assert!(guilty.iter().all(|node| scenario.twins.contains(&node)), "{guilty} in {name}");
    assert!(3 * rule.weight(guilty).0 > rule.total().0, "only {guilty} in {name}");
    assert!(evidence.convicted.iter().all(|(_, [one, other])| one.contradicts(other)), "{name}");
    true
}

#[test]
fn a_fork_is_found_and_made_small_wherever_the_stakes_allow_one() {
    let stakes: [&[u8]; 8] = [
        &[1, 1, 5],
        &[1, 1, 1, 1],
        &[40, 30, 18, 12],
        &[25, 25, 25, 76],
        &[3, 2, 1, 1, 1],
        &[1, 0, 255, 255, 1, 9],
        &[1; 7],
        &[2, 3, 5, 8, 13, 21, 34],
    ];
    for (protocol, weights) in BOTH.into_iter().flat_map(|protocol| stakes.map(|weights| (protocol, weights)))
    {
        let honest = read(protocol, json!({"weights": weights}));
        let sets = (1..1 << weights.len()).map(NodeSet::from_bits);
        let able: Vec<NodeSet> = sets.filter(|liars| honest.fork_sides(*liars).is_some()).collect();
        assert!(!able.is_empty(), "{weights:?}");
        for (place, liars) in able.into_iter().enumerate() {
            let name = format!("{protocol}, {weights:?}, {liars}");
            let fork = found(&honest.with_liars(liars), 3_000, Some("no-fork")).expect(&name);
            assert!(
                fork.scenario.weights == weights && fork.scenario.twins.iter().copied().eq(liars.iter()),
                "{name}"
            );
            assert!(protocol == "pbft" || convicts_rightly(&fork.scenario), "{name}");
            if place == 0 {
                let mut shrinker = Shrinker::new(&fork);
                while !shrinker.advance(100_000) {}
                let small = shrinker.shrunk().expect(&name).scenario;
                assert!(small.faults.len() + small.manual_actions.len() + small.lies.len() <= 3, "{name}");
            }
        }
    }
}

#[test]
fn evidence_never_accuses_an_honest_validator() {
    for weights in [json!([1, 1, 1, 1]), json!([20, 30, 18, 12, 5])] {
        let liars = json!([{"twin": "S2"}, {"twin": "S4"}]);
        let around = read("tendermint", json!({"weights": weights, "liars": liars, "duration": 800}));
        let schedules = Schedules::new(&around, 5);
        let forks = (0..300).filter(|number| convicts_rightly(&schedules.nth(*number))).count();
        assert!(forks >= 10, "{weights}: {forks} forks");
    }
}

#[test]
fn changed_votes_convict_too_and_both_quorums_are_shown() {
    let lies = |from, kinds: &[&str], change| -> Value {
        let pairs = kinds.iter().flat_map(|kind| ["S2", "S3", "S4"].map(|to| (kind, to)));
        pairs.map(|(kind, to)| json!({"from": from, "to": to, "kind": kind, "change": change})).collect()
    };
    let drop = |to| json!({"drop": {"from": "S1", "to": to, "kind": "Proposal", "nth": 1}, "at": 201});
    // A precommit for nil becomes one for a block.
    let nil = json!({
        "lies": lies("S1", &["Proposal", "Prevote", "Precommit"], "value"), "settings": {"gossip": 60_000},
        "faults": [{"crash": "S1'", "from": 0}, {"cut": {"from": ["S2"], "to": ["S1", "S3", "S4"]}, "from": 0}],
        "by_hand": [drop("S3"), drop("S4")], "network": {"delay": 5},
    });
    // The true precommit arrives only by gossip.
    let gossiped = json!({"lies": lies("S1'", &["Precommit"], "later"), "faults": [{"partition": [["S1", "S2"]], "from": 0}]});
    for mut document in [nil, gossiped] {
        (document["weights"], document["liars"]) = (json!([40, 30, 18, 12]), json!([{"twin": "S1"}]));
        (document["clients"], document["duration"]) = (json!([]), json!(1_500));
        let scenario = read("tendermint", document);
        assert!(convicts_rightly(&scenario));
        let certificates = finished(&scenario).evidence().expect("a fork").certificates.clone();
        assert!(
            certificates.iter().all(|(_, signers)| scenario.rule().is_quorum(1, *signers)),
            "{certificates:?}"
        );
    }
}

#[test]
fn within_the_bound_nothing_breaks_and_a_calm_network_decides_again() {
    for (protocol, seed, liar) in
        BOTH.into_iter().flat_map(|protocol| (0..24).map(move |seed| (protocol, seed, NodeId(seed % 4))))
    {
        let honest: Vec<String> =
            NodeId::all(4).filter(|node| *node != liar).map(|node| node.to_string()).collect();
        let (node, twin, calm) = (liar.to_string(), format!("{liar}'"), 500 + 20 * u32::from(seed));
        let scenario = read(
            protocol,
            json!({
                "weights": [30, 25, 25, 20], "liars": [{"twin": node}], "lies": [{"answers": node}],
                "seed": seed, "duration": 6_000,
                "clients": [{"start": 0, "limit": 3}, {"start": 100, "limit": 3, "target": honest[2]}],
                "faults": [
                    {"partition": [[node, honest[0]]], "from": 5 * u32::from(seed), "until": 200},
                    {"partition": [[twin, honest[1], honest[0]]], "from": 200, "until": calm},
                    {"crash": honest[usize::from(seed) % 3], "from": 150, "until": 330},
                ],
                "by_hand": [{"at": calm + 100, "propose": honest[0], "write": {"value": "zz"}}],
                "claims": ["clean", {"decided": honest[1], "value": "zz"}, {"stuck": "anything", "at_most": 0}],
            }),
        );
        for kept in replay(&scenario) {
            assert!(kept.ok, "{protocol}, seed {seed}: {} {}", kept.text.en, kept.reason.en);
        }
    }
}

#[test]
fn within_the_bound_a_short_search_finds_nothing() {
    for protocol in BOTH {
        let around =
            read(protocol, json!({"weights": [30, 25, 25, 20], "liars": [{"twin": "S1"}], "duration": 800}));
        assert_eq!(found(&around, 240, None).map(|found| found.schedule), None, "{protocol}");
    }
}
