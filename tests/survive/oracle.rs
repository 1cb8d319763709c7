//! Cases from the documentation and the source of each system, from `tests/oracles/clusters.jsonl`.

use crate::support::oracles;
use quorate::survive::answer;
use serde_json::{Value, json};

#[test]
fn smoke_answers_are_those_of_the_sources() {
    for row in oracles::rows("clusters.jsonl") {
        let (system, given) = (row["system"].as_str().expect("a system"), &row["given"]);
        let found = match system {
            "galera" => galera(given),
            "corosync" => corosync(given),
            "zookeeper" => zookeeper(given),
            "mongodb" => mongodb(given),
            "etcd" => etcd(given),
            _ => cassandra(system, given),
        };
        for (name, expected) in row["expect"].as_object().expect("what is expected") {
            // A case that counts down has a quorum for each step.
            let listed = found.get(format!("each_{name}")).filter(|_| expected.is_array());
            assert_eq!(listed.unwrap_or(&found[name]), expected, "{}: {name}", row["id"]);
        }
    }
}

/// A cluster document whose nodes are named by their numbers, from 1.
struct Asked(Value);

impl Asked {
    fn new(system: &str, mut nodes: Vec<Value>, options: Value) -> Self {
        for (index, node) in nodes.iter_mut().enumerate() {
            node["name"] = json!((index + 1).to_string());
        }
        Self(json!({"system": system, "nodes": nodes, "options": options}))
    }

    fn survey(&self) -> Value {
        answer(&self.0.to_string(), "").expect("a survey")
    }

    fn after(&self, steps: Value) -> Value {
        answer(&self.0.to_string(), &json!({"steps": steps}).to_string()).expect("an answer")
    }

    fn without(&self, nodes: impl IntoIterator<Item = usize>) -> Value {
        let names = names(nodes);
        self.after(if names.is_empty() { json!([]) } else { json!([{"lose": names}]) })
    }

    fn notes_have(&self, part: &str) -> bool {
        self.survey()["notes"].to_string().contains(part)
    }
}

fn count(value: &Value) -> usize {
    value.as_u64().unwrap_or(0) as usize
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn names(nodes: impl IntoIterator<Item = usize>) -> Vec<String> {
    nodes.into_iter().map(|node| node.to_string()).collect()
}

fn writes(answer: &Value) -> bool {
    answer["writes"] == "yes"
}

fn serves(answer: &Value, site: &str) -> bool {
    list(&answer["sites"]).contains(&json!(site))
}

fn galera(given: &Value) -> Value {
    let nodes = list(&given["weights"]).iter().map(|votes| json!({"votes": votes})).collect();
    let step = |step: &Value| match step.get("left") {
        Some(left) => json!({"stop": names(list(left).iter().map(count))}),
        None => json!({"lose": names(list(&step["lost"]).iter().map(count))}),
    };
    let after =
        Asked::new("galera", nodes, json!({})).after(list(&given["steps"]).iter().map(step).collect());
    json!({"rest_is_primary_after_each_step": list(&after["steps"]).iter().map(writes).collect::<Vec<_>>()})
}

fn corosync(given: &Value) -> Value {
    let size = count(&given["nodes"]);
    let is_east =
        |node: usize| given.get("split").map_or(node == 1, |split| list(&split[0]).contains(&json!(node)));
    let mut nodes: Vec<Value> =
        (1..=size).map(|node| json!({"site": if is_east(node) { "east" } else { "west" }})).collect();
    if let Some(votes) = given.get("qdevice_votes") {
        nodes.push(
            json!({"site": "third", "arbiter": true, "votes": votes, "started": given["qdevice"] != "down"}),
        );
    }
    let options = ["two_node", "wait_for_all", "last_man_standing", "auto_tie_breaker", "algorithm"];
    let options = options.iter().filter_map(|name| Some((*name, given.get(name)?.clone()))).collect();
    let cluster = Asked::new("corosync", nodes, options);
    let (survey, split) = (cluster.survey(), cluster.after(json!([{"lose": ["east..west"]}])));
    let mut rest = (1..=size).rev();
    let losses = list(&given["losses_each_after_a_window"]).iter().map(count).chain([1]);
    let after = cluster.after(losses.map(|lost| json!({"lose": names(rest.by_ref().take(lost))})).collect());
    let each = |name: &str| list(&after["steps"]).iter().map(|step| step[name].clone()).collect::<Value>();
    json!({
        "quorum": survey["need"],
        "survives_at_once": survey["survives_any"],
        "wait_for_all_implied": cluster.notes_have("implies wait_for_all"),
        "both_sides_quorate_in_a_split": serves(&split, "east") && serves(&split, "west"),
        "quorate": [serves(&split, "east"), serves(&split, "west")],
        "expected_votes": each("of"),
        "each_quorum": each("need"),
        "next_loss_quorate": writes(&after),
        "tie_breaker": cluster.notes_have("disables auto_tie_breaker at startup").then_some("switched off at start"),
    })
}

fn zookeeper(given: &Value) -> Value {
    let size = given["weights"].as_object().expect("weights").len();
    let node = |node: usize| {
        let group = list(&given["groups"]).iter().position(|group| list(group).contains(&json!(node)));
        json!({"group": group, "votes": given["weights"][node.to_string()]})
    };
    let cluster = Asked::new("zookeeper", (1..=size).map(node).collect(), json!({}));
    if let Some(up) = given.get("up") {
        return json!({"quorum": writes(&cluster.without((1..=size).filter(|node| !list(up).contains(&json!(node)))))});
    }
    let is_quorum = |up: usize| writes(&cluster.without((1..=size).filter(|node| up >> (node - 1) & 1 == 0)));
    let quorums: Vec<usize> = (0..1 << size).filter(|up| is_quorum(*up)).collect();
    let minimal =
        quorums.iter().filter(|up| quorums.iter().all(|other| other == *up || other & *up != *other));
    json!({"quorums": quorums.len(), "minimal_quorums": minimal.count(), "survives_any": cluster.survey()["survives_any"]})
}

fn mongodb(given: &Value) -> Value {
    let data = count(&given["data_voters"]);
    let nodes = [vec![json!({}); data], vec![json!({"arbiter": true}); count(&given["arbiters"])]].concat();
    let cluster = Asked::new("mongodb", nodes, json!({}));
    let survey = cluster.survey();
    let rule = survey["rule"].as_str().expect("a rule");
    json!({
        "election_majority": survey["need"],
        "write_majority": (1..=data).find(|need| rule.contains(&format!("write needs {need} of"))),
        "default_w": if cluster.notes_have("concern is w: 1") { json!(1) } else { json!("majority") },
    })
}

fn etcd(given: &Value) -> Value {
    if let Some(sites) = given.get("sites").map(list) {
        let nodes = sites
            .iter()
            .enumerate()
            .flat_map(|(site, size)| vec![json!({"site": format!("s{site}")}); count(size)]);
        let cluster = Asked::new("etcd", nodes.collect(), json!({}));
        let survives = |site| writes(&cluster.after(json!([{"lose": [format!("s{site}")]}])));
        return json!({"survives_loss_of_site": (0..sites.len()).map(survives).collect::<Vec<_>>()});
    }
    let mut nodes = vec![json!({}); count(&given["voters"])];
    nodes.extend(given["then"].as_str().map(|then| match then {
        "add a learner" => json!({"learner": true}),
        _ => json!({"started": false}),
    }));
    let after = Asked::new("etcd", nodes, json!({})).without(1..=count(&given["down"]));
    json!({"quorum": after["need"], "up": after["have"], "quorate": writes(&after)})
}

fn cassandra(system: &str, given: &Value) -> Value {
    let at = |nodes: Vec<Value>, level: &Value| {
        Asked::new(system, nodes, json!({"rf": given["rf"], "level": level}))
    };
    if let Some(zones) = given.get("zones").map(count) {
        let nodes = (0..count(&given["nodes"])).map(|node| json!({"rack": format!("z{}", node % zones)}));
        let cluster = at(nodes.collect(), &given["level"]);
        let survives = |zone| writes(&cluster.after(json!([{"lose": [format!("z{zone}")]}])));
        return json!({"survives_whole_zone": (0..zones).all(survives)});
    }
    let sizes = given.get("nodes").unwrap_or(&given["rf"]).as_object().expect("data centres");
    let nodes = || sizes.iter().flat_map(|(site, size)| vec![json!({"site": site}); count(size)]).collect();
    if let Some(lost) = given.get("lost") {
        let after = |level| at(nodes(), &json!(level)).after(json!([{"lose": [lost]}]));
        return json!({
            "QUORUM": writes(&after("QUORUM")),
            "LOCAL_QUORUM_in_dc1": writes(&after("LOCAL_QUORUM")) && serves(&after("LOCAL_QUORUM"), "dc1"),
            "EACH_QUORUM": writes(&after("EACH_QUORUM")),
        });
    }
    let cluster = at(nodes(), &given["level"]);
    let alone = |site| {
        let others: Vec<_> = sizes.keys().filter(|other| *other != site).collect();
        cluster.after(json!([{"lose": others}]))
    };
    json!({
        "needed": sizes.keys().map(|site| (site, alone(site)["need"].clone())).collect::<Value>(),
        "works": sizes.keys().map(|site| (site, serves(&cluster.without([]), site))).collect::<Value>(),
    })
}
