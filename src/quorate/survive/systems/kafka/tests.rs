//! Pasted Kafka clusters, and documents with partitions.

use super::rule::{MIN_ISR, UNCLEAN_ELECTION};
use crate::survive::import;
use crate::survive::import::tests::{TOPIC, notes, refusal, summary};
use crate::survive::model::Answer::{self, Depends, No, Yes};
use crate::survive::model::{Cluster, FailedComponent, FailureStep, System};
use serde_json::json;

const TWO: &str = "min.insync.replicas=2";
const COMBINED: &str = "controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093\n";
const DEDICATED: &str = "controller.quorum.voters=7@a:9093,8@b:9093,9@c:9093\n";

/// Describes a topic. Each partition is `replicas` or `replicas/isr`, and the first member of its ISR leads.
fn topic(name: &str, configs: &str, partitions: &[&str]) -> String {
    let mut lines = vec![format!(
        "Topic: {name}\tTopicId: x\tPartitionCount: {}\tConfigs: {configs}\n",
        partitions.len()
    )];
    for (number, text) in partitions.iter().enumerate() {
        let (replicas, isr) = text.split_once('/').unwrap_or((text, text));
        let leader = isr.get(..1).unwrap_or("none");
        lines.push(format!(
            "\tTopic: {name}\tPartition: {number}\tLeader: {leader}\tReplicas: {replicas}\tIsr: {isr}\n"
        ));
    }
    lines.concat()
}

fn read(text: &str) -> Cluster {
    let cluster = import(text).expect(text).cluster;
    assert_eq!(Cluster::from_value(&cluster.to_value()).as_ref(), Ok(&cluster));
    cluster
}

fn lose(cluster: &Cluster, names: &str) -> [FailureStep; 1] {
    [FailureStep::lose(names.split(',').map(|name| cluster.loss(name).expect(name)).collect())]
}

fn writes(text: &str, names: &str) -> Answer {
    let cluster = read(text);
    cluster.after(&lose(&cluster, names)).writes
}

#[test]
fn every_partition_counts_and_equal_assignments_are_merged() {
    let text = topic("t", TWO, &["1,2,3", "2,3,4", "1,2,3"]) + COMBINED;
    assert_eq!([writes(&text, "broker-3,broker-4"), writes(&text, "broker-1,broker-4")], [No, Yes]);
    let cluster = read(&text);
    let context =
        cluster.build_rule().unwrap().explanation_prefix(&cluster, &lose(&cluster, "broker-3,broker-4"));
    assert!(context.en.ends_with("partition 1 of “t”."));
    assert_eq!(cluster.partitions.len(), 2);
    assert_eq!(
        summary(TOPIC),
        "broker-1 1, broker-2 1, broker-3 1 unstarted, broker-4 1, controller 1 arbiter"
    );
}

#[test]
fn a_partition_without_a_leader_is_offline() {
    for partitions in [&["1,2/1", "2,3/"][..], &["1,2/"]] {
        let row = &read(&topic("t", "", partitions)).survey().rows[0];
        assert!(row.steps.is_empty() && row.outcome.writes == No && row.why.en.contains("no leader"));
    }
}

#[test]
fn writes_and_data_can_be_decided_by_different_topics() {
    let cluster =
        read(&(topic("a", TWO, &["1,2"]) + &topic("b", &format!("{UNCLEAN_ELECTION}=true"), &["1,2/1"])));
    let (rule, steps) = (cluster.build_rule().unwrap(), lose(&cluster, "broker-1"));
    assert!(
        !rule.evaluate(&steps).verdict.accepts_writes()
            && rule.explanation_prefix(&cluster, &steps).en.contains("“a”")
    );
    assert!(rule.describe_loss_window(&steps).unwrap().en.contains("“b”"));
    assert_eq!(cluster.survey().data_advice.unwrap().cluster.options[UNCLEAN_ELECTION], false);
}

#[test]
fn controllers_share_machines_by_id_or_address() {
    let each = |line: &dyn Fn(usize, char) -> String, hosts: &str| -> String {
        hosts.chars().zip(1..).map(|(host, id)| line(id, host)).collect()
    };
    let listener = |id, host| format!("node.id={id}\nlisteners=PLAINTEXT://{host}.example:9092\n");
    let registered = |id, host| format!("{host}:9092 (id: {id} rack: null) -> (\n");
    let zoo = |id, host| format!("server.{id}={host}:2888:3888\n");
    let roles = |id, _| format!("process.roles=broker,controller\nnode.id={id}\n");
    for (rest, expected) in [
        (String::new(), [Depends, Depends]),
        ("zookeeper.connect=a:2181,b:2181,c:2181".into(), [Yes, Depends]),
        (each(&listener, "abc") + "zookeeper.connect=a:2181,b:2181,c:2181/kafka", [Yes, No]),
        (each(&listener, "xyz") + "zookeeper.connect=a:2181,b:2181,c:2181", [Yes, Yes]),
        (each(&listener, "abc") + "zookeeper.connect=a:2181/kafka", [Depends, Depends]),
        (each(&listener, "abc") + "zookeeper.connect=localhost:2181", [Depends, Depends]),
        (
            each(&listener, "abc") + "zookeeper.connect=a:2181\ntickTime=2000\n" + &each(&zoo, "abc"),
            [Yes, No],
        ),
        (each(&listener, "abc") + &each(&zoo, "ax") + "server.3=y:2888:3888:observer", [No, No]),
        (COMBINED.into(), [Yes, No]),
        ("LeaderId: 1\nCurrentVoters: [1]".into(), [No, No]),
        (DEDICATED.into(), [Yes, Depends]),
        (each(&listener, "abc") + DEDICATED, [Yes, No]),
        (each(&listener, "xyz") + DEDICATED, [Yes, Yes]),
        (each(&registered, "abc") + DEDICATED, [Yes, No]),
        (each(&roles, "abc"), [Depends, No]),
    ] {
        let text = topic("t", "", &["1,2,3"]) + &rest;
        assert_eq!(["broker-1", "broker-1,broker-2"].map(|lost| writes(&text, lost)), expected, "{rest}");
        assert_eq!(notes(&text), "", "{rest}");
    }
}

#[test]
fn racks_become_sites_if_all_are_known() {
    let some = topic("t", TWO, &["1,2,3"]) + "node.id=1\nbroker.rack=east\nnode.id=2\nbroker.rack=east\n";
    assert!(read(&some).sites.is_empty() && read(&some).assumptions.contains(&"racks".into()));
    let all = some + "node.id=3\nbroker.rack=west\n";
    assert_eq!(
        [writes(&all, "east"), writes(&all, "west"), writes(&(all + COMBINED), "west")],
        [No, Depends, Yes]
    );
}

#[test]
fn a_minimum_above_the_replication_factor_depends_on_the_version() {
    let text = topic("t", TWO, &["1"]);
    assert!(read(&text).survey().notes.iter().any(|note| note.en.contains("capped at 1, as in Kafka 3.7")));
    assert_eq!(writes(&text, "controller"), Depends);
    assert_eq!(writes(&text.replace("Isr: 1", "Isr: 1\tElr: \tLastKnownElr: "), "controller"), Yes);
}

#[test]
fn unknown_facts_make_a_result_depend() {
    let text = topic("t", "", &["1,2,3"]);
    for (changed, id) in [
        (text.replace("TopicId: x", ""), MIN_ISR),
        (text.replace("Count: 1", "Count: 2"), "other-partitions"),
        (text.replace("Isr: 1,2,3", "Isr: 1,2,3\tAdding Replicas: 3\tRemoving Replicas: 2"), "reassignment"),
        (format!("{text}acks=1\nacks=-1"), "conflict:acks"),
        (format!("{text}acks=all\nrequest.required.acks=1"), "conflict:acks"),
        (format!("{text}request.required.acks=0"), "unused:acks"),
        (format!("{text}server.1=a:2888:3888\nweight.1=2"), "unread-lines"),
        (format!("{text}NodeId LogEndOffset\n7 0 900 1 1 Follower"), "lagging-controller:7"),
        (topic("t", &format!("{UNCLEAN_ELECTION}=true"), &["1,2,3/1"]), "stopped-brokers"),
    ] {
        assert!(read(&changed).assumptions.contains(&id.into()), "{id}");
        assert_eq!(writes(&changed, "broker-1"), Depends, "{id}");
    }
}

#[test]
fn a_topic_overrides_the_brokers_settings() {
    let text = format!(
        "min.insync.replicas=1\nacks = 1\nKAFKA_UNCLEAN_LEADER_ELECTION_ENABLE=true\n{}",
        TOPIC.replace(": ", ":")
    );
    assert_eq!(json!(read(&text).options), json!({"acks": "1", MIN_ISR: 2, UNCLEAN_ELECTION: true}));
}

#[test]
fn advice_raises_the_minimum_only_with_a_spare_replica() {
    for (replicas, minimum) in [("1,2,3", 2), ("1,2", 1)] {
        let advice = read(&(topic("t", "", &[replicas]) + "acks=1")).survey().data_advice.unwrap();
        assert_eq!(
            json!(advice.cluster.options),
            json!({"acks": "all", MIN_ISR: minimum, UNCLEAN_ELECTION: false})
        );
    }
}

#[test]
fn spaces_in_lists_and_wrapped_configs_change_nothing() {
    let text = topic("t", &format!("{TWO},{UNCLEAN_ELECTION}=true"), &["4,5,6"]);
    assert_eq!(read(&text.replace(',', ", ")), read(&text));
    assert_eq!(read(&text.replace("uncle", "uncle\n")), read(&text));
}

#[test]
fn invalid_lines_are_rejected() {
    assert_eq!(refusal(&format!("acks=0\n{TOPIC}")).path, "line 1");
    for rest in ["1,2", "1,2 Isr: 1,", "1,2 Isr: 2", "1,1 Isr: 1", "1 2 Isr: 1", "1 Isr: 1,2"] {
        assert_eq!(
            refusal(&format!("Topic: t Partition: 0 Leader: 1 Replicas: {rest}")).path,
            "line 1",
            "{rest}"
        );
    }
}

#[test]
fn invalid_partitions_are_rejected() {
    for (field, value) in [
        ("replicas", json!(["controller"])),
        ("leader", json!("broker-3")),
        ("lagging", json!(["x"])),
        ("options", json!({MIN_ISR: 0})),
        ("options", json!({"acks": "1"})),
    ] {
        let mut document = read(TOPIC).to_value();
        document["partitions"][0][field] = value;
        assert!(
            Cluster::from_value(&document).unwrap_err().path.starts_with(&format!("partitions[0].{field}"))
        );
    }
}

#[test]
fn edits_keep_partitions_and_hosts_consistent() {
    let mut cluster = read(&(topic("t", "", &["1,2,3"]) + COMBINED));
    cluster.rename_node(0, "first");
    assert_eq!((cluster.check(), cluster.nodes[3].host.as_str()), (Ok(()), "first"));
    cluster.remove_node(0);
    assert_eq!((cluster.check(), cluster.partitions[0].leader.as_deref()), (Ok(()), Some("broker-2")));
    assert_eq!(cluster.with_system(System::Etcd).check(), Ok(()));
}

#[test]
fn one_listed_partition_behaves_like_a_document_without_partitions() {
    for rest in ["", TWO, "acks=1", "unclean.leader.election.enable=true"] {
        let mut listed = read(&(topic("t", "", &["1,2,3"]) + COMBINED + rest));
        (0..3).for_each(|node| listed.move_to_site(node, &format!("site-{node}")));
        let rules = [
            listed.build_rule().unwrap(),
            Cluster { partitions: Vec::new(), ..listed }.build_rule().unwrap(),
        ];
        let losses = || {
            (0..3).flat_map(|at| {
                [
                    FailedComponent::Node(at),
                    FailedComponent::Node(at + 3),
                    FailedComponent::Isolation(at),
                    FailedComponent::Link(at, (at + 1) % 3),
                ]
            })
        };
        for (a, b) in losses().flat_map(|a| losses().map(move |b| (a, b))) {
            for steps in [
                vec![FailureStep::lose(vec![a, b])],
                vec![FailureStep::lose(vec![a]), FailureStep::lose(vec![b])],
            ] {
                let [own, other] = rules
                    .each_ref()
                    .map(|rule| (rule.evaluate(&steps).verdict, rule.lost_write_holders(&steps)));
                assert_eq!(own, other, "{rest} {steps:?}");
            }
        }
    }
}

#[test]
fn the_tolerance_matches_an_exhaustive_search() {
    for voters in ["1", "7", "1,2,3", "5,7,8", "1,2,3,4,5"] {
        for rest in ["", TWO, "acks=1", "unclean.leader.election.enable=true"] {
            let cluster = read(&format!(
                "{}CurrentVoters: [{voters}]\n{rest}",
                topic("t", "", &["1,2,3,4", "2,3,4,5/3,5"])
            ));
            let (rule, count) = (cluster.build_rule().unwrap(), cluster.nodes.len());
            let sets = (0..1 << count)
                .map(|bits| (0..count).filter(|node| bits >> node & 1 == 1).collect::<Vec<_>>());
            let fatal =
                sets.filter(|set| !rule.evaluate(&[FailureStep::crash_nodes(set)]).verdict.accepts_writes());
            assert_eq!(
                rule.worst_failure_orders().iter().map(Vec::len).min(),
                fatal.map(|set| set.len()).min(),
                "{voters} {rest}"
            );
        }
    }
}

#[test]
fn an_undescribed_internal_topic_with_few_replicas_is_an_assumption() {
    for (name, is_assumed) in [("t", true), ("__consumer_offsets", false)] {
        let cluster = read(&(topic(name, "", &["1"]) + "offsets.topic.replication.factor=1"));
        assert_eq!(cluster.assumptions.contains(&"internal-topics".into()), is_assumed);
    }
}

#[test]
fn an_oversized_cluster_keeps_its_weakest_partitions() {
    for count in [70, 2_100] {
        let replicas = |n| {
            if count == 70 {
                format!("1,{}", n + 3)
            } else {
                format!("1,{},{},{}", 3 + n % 13, 20 + n % 14, 40 + n % 15)
            }
        };
        let all: Vec<_> = (0..count).map(replicas).chain(["2".into()]).collect();
        let text = topic("t", "", &all.iter().map(String::as_str).collect::<Vec<_>>());
        assert!(notes(&text).contains("`--topic`"));
        assert_eq!([writes(&text, "broker-2"), writes(&text, "broker-3")], [No, Depends]);
    }
}
