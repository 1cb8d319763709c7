//! Hand-typed JSON may have comments, trailing commas and quoted numbers, and a refusal gives the size that is too large.

use crate::support::any_scenario;
use quorate::ask;
use quorate::scenario::{from_json, gallery, to_json};
use quorate::survive::import;
use serde_json::{Map, Value, json};

/// Writes a value with quoted numbers, a comma after every item and a comment wherever one may be. The values that a
/// scenario stores without reading them keep their numbers.
fn typed(value: &Value) -> String {
    let field = |(name, own): (&String, &Value)| {
        let is_stored = ["solution", "cluster", "vary", "cases", "draw"].contains(&name.as_str());
        format!(
            "{} /* \"é\" */ : {}, // a [b] \"\n",
            json!(name),
            if is_stored { own.to_string() } else { typed(own) }
        )
    };
    match value {
        Value::Number(number) => format!("\"{number}\""),
        Value::Array(items) => {
            format!("[{}]", items.iter().map(|item| typed(item) + ",").collect::<String>())
        }
        Value::Object(fields) => format!("# {{\n{{{} }}", fields.iter().map(field).collect::<String>()),
        Value::Null | Value::Bool(_) | Value::String(_) => value.to_string(),
    }
}

#[test]
fn every_field_of_a_scenario_can_be_typed_loosely() {
    let lessons = gallery().iter().map(|(_, lesson)| lesson.clone());
    for scenario in lessons.chain((0..500).map(any_scenario::scenario)) {
        let document: Value = serde_json::from_str(&to_json(&scenario)).expect("JSON");
        let text = typed(&document);
        if text.len() <= quorate::scenario::DOCUMENT_MAX {
            let read = from_json(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
            assert_eq!(Ok(read), from_json(&document.to_string()), "{text}");
        }
    }
}

#[test]
fn a_cluster_file_and_the_text_for_the_npm_package_can_be_typed_loosely() {
    let nodes = json!([{"name": "a", "site": "east", "votes": 1}, {"name": "b", "site": "west"}, {"name": "c", "site": "west"}]);
    let latencies = json!([{"between": ["east", "west"], "delay": 12.5}]);
    for (system, options) in [
        ("mongodb", json!({})),
        ("cassandra", json!({"replication": {"east": 1, "west": 2}})),
        ("mysql-semisync", json!({"rpl_semi_sync_source_wait_for_replica_count": 2})),
    ] {
        let file = json!({"system": system, "nodes": nodes, "latencies": latencies, "options": options});
        let cluster = import(&file.to_string()).expect("a cluster").cluster;
        for text in [typed(&file), format!("/* mine */ {}\nuser@host:~$ ", typed(&file))] {
            assert_eq!(import(&text).unwrap_or_else(|error| panic!("{error}\n{text}")).cluster, cluster);
        }
    }
    let scenario = ask::scenario("#mine\n{\"version\": 1, \"protocol\": \"raft\", \"nodes\": \"3\",}");
    assert_eq!(scenario.expect("a scenario").weights, [1; 3]);
    let [quoted, plain] = [r#"{"majority": {"n": "3"}}"#, r#"{"majority": {"n": 3}}"#].map(ask::quorum);
    assert_eq!(quoted.expect("a report")["resilience"], plain.expect("a report")["resilience"]);
}

#[test]
fn strings_stay_whole_and_errors_keep_their_place() {
    let text = r#"{"version": 1, "protocol": "raft", "title": "a\" // b /* c */ # d,]\\",}"#;
    assert_eq!(from_json(text).expect("a scenario").title.en, r#"a" // b /* c */ # d,]\"#);
    for (text, said) in [
        ("{ /* one\ntwo */ \"a\": 1, // three\n  \"b\" ?}", "a syntax error at line 3, column 7"),
        ("{\"a\": [,]}", "a syntax error at line 1, column 8"),
        ("{\"a\": [1,,]}", "a syntax error at line 1, column 10"),
        ("{\"a\": 1} /* end", "an unclosed comment at line 1, column 10"),
        (r#"{"version": 1, "protocol": "raft", "nodes": "3 or 5"}"#, "1 to 101, but got \"3 or 5\""),
        (r#"{"version": 1, "protocol": "raft", "disk": "NaN"}"#, "but got \"NaN\""),
    ] {
        let error = from_json(text).expect_err(said).to_string();
        assert!(error.contains(said), "{error}");
    }
}

#[test]
fn nodes_may_stand_beside_as_many_weights() {
    let read = |nodes| {
        from_json(
            &json!({"version": 1, "protocol": "raft", "nodes": nodes, "weights": [2, 1, 1]}).to_string(),
        )
    };
    assert_eq!(read(3).expect("a scenario").weights, [2, 1, 1]);
    assert_eq!(
        read(5).expect_err("a conflict").to_string(),
        "`nodes` must be 3, the number of `weights`, but got 5."
    );
}

#[test]
fn a_refusal_for_a_limit_gives_the_count() {
    let object = |count: usize, value: Value| {
        (1..=count).map(|n| (format!("q{n}"), value.clone())).collect::<Map<_, _>>()
    };
    let goal = json!({"say": "Break it.", "goal": [{"violated": "anything"}], "solution": {"seed": 2}});
    let east = json!({"east": ["S1", "S2", "S3"]});
    for (mut document, said) in [
        (json!({"sites": object(17, json!([]))}), "but got 17 sites."),
        (json!({"nodes": 100, "liars": [{"twin": "S1"}, {"twin": "S2"}]}), "but got 102 nodes in total."),
        (
            json!({"sites": east, "faults": vec![json!({"pause": "east", "from": 1}); 70]}),
            "but got 210 faults.",
        ),
        (json!({"sweep": {"vary": object(129, json!([1]))}}), "but got 129 paths."),
        (json!({"sweep": {"published": [object(99, json!(1))]}}), "but got 99 numbers."),
        (json!({"story": vec![goal; 12]}), "but got 12 goals."),
        (json!({"title": "x".repeat(121)}), "(121 characters)."),
        (json!({"protocol": "script", "script": " ".repeat(200 * 1024)}), "but got 200 KB."),
    ] {
        document["version"] = 1.into();
        document.as_object_mut().expect("fields").entry("protocol").or_insert("raft".into());
        let error = from_json(&document.to_string()).expect_err(said).to_string();
        assert!(error.ends_with(said), "{error}");
    }
}
