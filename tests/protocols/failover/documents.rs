//! What documents of the four systems may say, and what is said of set-ups that cannot work.

use quorate::model::Lang;
use quorate::scenario::{Scenario, from_json, to_json};
use serde_json::{Value, json};

pub fn document(system: &str, mut fields: Value) -> String {
    (fields["version"], fields["protocol"]) = (1.into(), system.into());
    fields.to_string()
}

pub fn read(system: &str, fields: Value) -> Scenario {
    from_json(&document(system, fields)).unwrap_or_else(|refusal| panic!("{system}: {refusal}"))
}

#[test]
fn a_set_up_that_cannot_work_gets_one_sentence() {
    let set = |nodes: usize, settings: Value| json!({"nodes": nodes, "settings": settings});
    let semisync = |on: bool| json!({"rpl_semi_sync_source_enabled": on, "rpl_semi_sync_source_wait_for_replica_count": 3});
    for (system, fields, said) in [
        ("redis-sentinel", set(3, json!({})), "`sentinels` is 3, but this cluster allows at most 2"),
        ("redis-sentinel", set(6, json!({"quorum": 4})), "at most 3, so a failover can never start"),
        (
            "redis-sentinel",
            set(6, json!({"min-replicas-to-write": 3})),
            "at most 2, so every write is rejected",
        ),
        ("redis-sentinel", json!({"nodes": 6, "write_settings": {"b": {"wait": 3}}}), "WAIT never succeeds"),
        ("mysql-semisync", set(3, semisync(true)), "at most 2, so waiting for replicas always times out"),
        ("mysql-semisync", json!({"weights": [2, 1, 1]}), "the weights have no effect"),
        ("postgresql-patroni", set(1, json!({})), "needs at least two nodes"),
        ("postgresql-patroni", set(4, json!({"ttl": 20_000})), "reduces them to 1000 and 9500 ms"),
        ("kafka", set(1, json!({})), "needs at least two nodes"),
        ("kafka", set(3, json!({"min.insync.replicas": 3})), "at most 2, so Kafka uses that limit"),
    ] {
        let scenario = read(system, fields);
        let objection = scenario
            .ignored_setup()
            .or_else(|| scenario.settings_warning())
            .unwrap_or_else(|| panic!("nothing says: {said}"));
        let [en, zh] = [Lang::En, Lang::Zh].map(|lang| objection.sentence(lang));
        assert!(en.contains(said) && zh != en && !zh.contains('{'), "{en} {zh}");
    }
    assert!(read("mysql-semisync", set(3, semisync(false))).settings_warning().is_none());
    for system in super::trial::SYSTEMS {
        assert!(read(system, json!({"nodes": 6})).settings_warning().is_none(), "{system}");
    }
}

#[test]
fn fault_variants_and_settings_of_a_write_are_refused_where_they_mean_nothing() {
    let fault = |fault: Value| json!({"faults": [fault]});
    let own = |settings: Value| json!({"write_settings": settings});
    for (system, fields, said) in [
        (
            "kafka",
            fault(json!({"pause": "S1", "from": 1, "power_cut": true})),
            ["power_cut", "only applies to a `crash`"],
        ),
        (
            "kafka",
            fault(json!({"crash": "S1", "from": 1, "agent": true})),
            ["agent", "only applies to a `pause`"],
        ),
        (
            "kafka",
            fault(json!({"crash": "S1", "from": 1, "power_cut": true, "clean": true})),
            ["power_cut", "this is a `clean` shutdown"],
        ),
        ("kafka", json!({"thresholds": {"commit": 2}}), ["thresholds.commit", "does not support any fields"]),
        (
            "kafka",
            json!({"quorums": {"grid": {"rows": 2, "columns": 2}}, "nodes": 4}),
            ["quorums", "omitted"],
        ),
        ("raft", own(json!({"a": {}})), ["write_settings", "no per-write settings"]),
        ("kafka", own(json!([])), ["write_settings", "maps written values"]),
        ("kafka", own(json!({"A1": {"acks": "1"}})), ["write_settings", "maps written values"]),
        ("kafka", own(json!({"a": {"writeback": 50}})), ["write_settings.a", "writeback"]),
        ("redis-sentinel", own(json!({"a": {"wait": 101}})), ["write_settings.a.wait", "100"]),
    ] {
        let refusal = from_json(&document(system, fields)).expect_err(said[1]).to_string();
        assert!(said.iter().all(|part| refusal.contains(part)), "{refusal}");
    }
}

#[test]
fn the_settings_of_a_write_are_kept_and_decide_what_is_promised() {
    let lax = read("kafka", json!({"write_settings": {"b": {"acks": "1"}}}));
    assert_eq!(from_json(&to_json(&lax)).as_ref(), Ok(&lax));
    assert!(!lax.promises("writes-kept") && read("kafka", json!({})).promises("writes-kept"));
}

#[test]
fn times_can_have_units() {
    let with = |[duration, ttl, from, delay]: [Value; 4]| {
        let fields = json!({"duration": duration, "settings": {"ttl": ttl}, "faults": [{"crash": "S1", "from": from}],
            "network": {"delay": delay}, "clients": [{"every": [delay, from]}, {"every": from}]});
        read("postgresql-patroni", fields)
    };
    let plain = with([120_000, 30_000, 1_100, 5].map(Value::from));
    for times in [
        ["2m", "30s", "1.1s", "5ms"],
        ["2min", "0.5 m", "1100 ms", "0.005s"],
        ["1m60s", "0h0m30s", "1s 100ms", "0min5ms"],
    ] {
        assert_eq!(with(times.map(Value::from)), plain);
    }
    for wrong in ["s", "-1s", "1.s", ".5s", "1e1s", "", "1m30", "1m-3s", "30S", "30秒", "1h"] {
        let refusal = from_json(&document("kafka", json!({"duration": wrong}))).expect_err(wrong);
        let expected = if wrong == "1h" {
            "must be a time from 10 to 600000 ms"
        } else {
            "a time with units (ms, s, m, h)"
        };
        assert!(refusal.to_string().contains(expected), "{refusal}");
    }
    let axis = |text| quorate::sweep::Axis::parse(text).expect("an axis");
    assert_eq!(axis("duration=500ms..2s/4"), axis("duration=500..2000/4"));
}
