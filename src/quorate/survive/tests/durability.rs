//! Whether acknowledged writes are lost, in the cases that each system is known for.

use super::ready;
use crate::survive::answer;
use crate::survive::model::{Answer, Cluster, System};
use serde_json::{Value, json};

/// A ready-made cluster with further options.
fn with(id: &str, options: &Value) -> Cluster {
    let mut cluster = Cluster::from_json(ready(id)).expect("a cluster");
    cluster.options.extend(options.as_object().cloned().expect("options"));
    cluster
}

#[test]
fn an_answer_says_whether_writes_go_on_and_whether_any_is_lost() {
    let (sync, never) =
        (json!({"synchronous_mode": "on"}), json!({"rpl_semi_sync_source_timeout": u32::MAX}));
    for (id, options, steps, expected) in [
        ("three-sites", json!({}), "fra-1", ["yes", "no"]),
        ("three-sites", json!({}), "fra-1,ams-1", ["no", "depends"]),
        ("primary-secondary-arbiter", json!({"w": "1"}), "mongo-1", ["yes", "yes"]),
        ("primary-secondary-arbiter", json!({"w": "1"}), "mongo-2", ["yes", "no"]),
        ("three-racks", json!({"consistency": "ONE"}), "cass-1", ["yes", "yes"]),
        ("three-racks", json!({"consistency": "TWO"}), "a", ["yes", "no"]),
        ("three-sentinels", json!({}), "redis-2", ["yes", "no"]),
        ("three-sentinels", json!({}), "redis-1..", ["yes", "yes"]),
        ("three-sentinels", json!({}), "redis-1 redis-3", ["yes", "yes"]),
        ("three-sentinels", json!({"quorum": 1}), "redis-1,sentinel-1,sentinel-2", ["no", "depends"]),
        ("three-sentinels", json!({"wait": 1}), "redis-1", ["yes", "no"]),
        ("three-sentinels", json!({"wait": 1}), "redis-1,redis-2", ["no", "yes"]),
        ("three-sentinels", json!({"min-replicas-to-write": 1}), "redis-2,redis-3", ["no", "no"]),
        ("semi-synchronous", json!({}), "db-1", ["yes", "no"]),
        ("semi-synchronous", json!({}), "db-1..", ["yes", "yes"]),
        ("semi-synchronous", json!({}), "db-1,db-3..", ["yes", "yes"]),
        ("semi-synchronous", never, "db-1..", ["yes", "no"]),
        ("two-standbys", json!({}), "pg-1", ["yes", "yes"]),
        ("two-standbys", json!({}), "etcd", ["no", "no"]),
        ("two-standbys", json!({"synchronous_mode": "quorum"}), "pg-1..,pg-2", ["no", "depends"]),
        ("two-standbys", json!({"failsafe_mode": true}), "etcd", ["yes", "no"]),
        ("two-standbys", sync.clone(), "pg-1,pg-2", ["depends", "depends"]),
        ("two-standbys", sync, "pg-2 pg-1", ["yes", "no"]),
        ("three-brokers", json!({}), "broker-1", ["yes", "no"]),
        ("three-brokers", json!({"acks": "1"}), "broker-1", ["yes", "yes"]),
        ("three-brokers", json!({}), "controller,broker-3", ["no", "no"]),
    ] {
        let step = |lost: &str| json!({"lose": lost.split(',').collect::<Vec<_>>()});
        let question = json!({"steps": steps.split(' ').map(step).collect::<Vec<_>>()});
        let said = answer(&with(id, &options).to_pretty_json(), &question.to_string()).expect("an answer");
        assert_eq!([&said["writes"], &said["loses_writes"]], expected, "{id} {options} {steps}");
    }
}

#[test]
fn after_the_advice_no_row_loses_a_write() {
    for (id, options) in [
        ("primary-secondary-arbiter", json!({"w": "1"})),
        ("three-racks", json!({"consistency": "ONE"})),
        ("two-standbys", json!({"synchronous_commit": "local"})),
        ("three-brokers", json!({"acks": "1"})),
    ] {
        let survey = with(id, &options).survey().data_advice.expect("advice").cluster.survey();
        assert!(
            survey.data.en.starts_with("No failure in the table loses") && survey.data_advice.is_none(),
            "{id}"
        );
    }
}

#[test]
fn a_cluster_that_has_stopped_links_to_the_guide_of_its_system() {
    let three = Cluster::from_json(ready("three-sites")).expect("a cluster");
    for (system, guide) in [
        (System::Etcd, "etcd.io"),
        (System::Consul, "hashicorp.com"),
        (System::MongoDb, "mongodb.com"),
        (System::Galera, "mariadb.com"),
    ] {
        let rows = three.with_system(system).survey().rows;
        let stopped = rows.iter().find(|row| row.verdict.en == "stops").expect("a row");
        assert!(stopped.loses_writes == Answer::Depends && stopped.data_why.en.contains(guide), "{guide}");
    }
    for (id, lost, guide) in [
        ("three-sentinels", "redis-1,sentinel-1,sentinel-2", "redis.io"),
        ("semi-synchronous", "db-1,db-2,db-3", "mysql.com"),
        ("two-standbys", "pg-1,etcd", "patroni.readthedocs.io"),
        ("three-brokers", "broker-1,controller", "apache.org"),
    ] {
        let question = json!({"steps": [{"lose": lost.split(',').collect::<Vec<_>>()}]});
        let said = answer(ready(id), &question.to_string()).expect("an answer");
        assert!(said["loses_writes"] == "depends" && said.to_string().contains(guide), "{said}");
    }
}

#[test]
fn a_safe_answer_says_what_it_rests_on() {
    let data = |id: &str, options: Value| with(id, &options).survey().data.en;
    assert!(data("primary-secondary-arbiter", json!({})).contains("can roll back a write with w: 1"));
    assert!(
        data("three-brokers", json!({"unclean.leader.election.enable": true}))
            .to_lowercase()
            .contains("unclean election")
    );
    let ask = |id: &str, options: Value, step: Value| {
        answer(&with(id, &options).to_pretty_json(), &json!({"steps": [step]}).to_string())
            .expect("an answer")
    };
    assert_eq!(
        ask("three-brokers", json!({"acks": "1"}), json!({"stop": ["broker-1"]}))["loses_writes"],
        "yes"
    );
    for (stopped, loses) in [(json!(["pg-1"]), "no"), (json!(["pg-1", "pg-1.."]), "yes")] {
        assert_eq!(ask("two-standbys", json!({}), json!({"stop": stopped}))["loses_writes"], loses);
    }
    let none_left =
        ask("three-sentinels", json!({}), json!({"lose": ["redis-1", "redis-2", "redis-3"]})).to_string();
    assert!(
        none_left.contains("unless a disk is recovered") && !none_left.contains("SENTINEL FAILOVER"),
        "{none_left}"
    );
}

#[test]
fn a_reason_that_is_not_true_of_a_whole_row_names_its_case() {
    let rows = with("three-brokers", &json!({"min.insync.replicas": 2})).survey().rows;
    let why = |verdict: &str| &rows.iter().find(|row| row.verdict.en == verdict).expect(verdict).why.en;
    assert!(
        why("accepts no writes").starts_with("Example: losing broker-1 and broker-2. The controller elects")
    );
    assert!(why("fails over").starts_with("The controller elects"));
}

#[test]
fn kraft_is_never_said_to_be_forced() {
    let survey = with("three-sites", &json!({})).with_system(System::KRaft).survey();
    let said = survey.to_text(crate::model::Lang::En);
    assert!(
        said.contains("stops; can lose metadata if disks are replaced") && !said.contains("forced"),
        "{said}"
    );
}

#[test]
fn the_headline_names_a_quorum_beyond_the_sentinels_and_a_standby_that_is_not_waited_for() {
    let said = |id, options| with(id, &options).survey().to_text(crate::model::Lang::En);
    let never = said("three-sentinels", json!({"quorum": 5}));
    assert!(
        never.contains("Redis never fails over, because `quorum` is too high.") && !never.contains("5 of 3"),
        "{never}"
    );
    assert!(said("two-standbys", json!({"synchronous_mode": "on"})).contains("commits have a single copy"));
}
