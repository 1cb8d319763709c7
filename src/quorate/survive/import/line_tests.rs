//! Tests of unread lines, prefixes, wrapped lines, multiple files and deployment files.

use super::tests::{
    CONSUL, COROSYNC, ETCD, KRAFT, MONGO, PATRONI, PVECM, SENTINEL, TOPIC, ZOO, assumed, cluster, notes,
    refusal, samples, summary,
};
use super::{import, import_files, is_cluster};
use crate::model::Lang;
use crate::survive::model::{Answer, FailureStep};

const ENSEMBLE: &str = "server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n";

#[test]
fn complete_files_have_no_unread_lines() {
    for text in samples() {
        assert!(!notes(text).contains("was not used"), "{text}{}", notes(text));
    }
}

#[test]
fn unread_configuration_makes_results_uncertain_but_prose_does_not() {
    for (line, writes) in [
        ("We have run these 3 nodes since May.", Answer::Yes),
        ("here is the file", Answer::Yes),
        ("这是我们的配置", Answer::Yes),
        ("quorum secret", Answer::Depends),
        ("db4 | 10.1.0.4 | secret", Answer::Depends),
        ("> db4 | 10.1.0.4 | secret", Answer::Depends),
        ("...", Answer::Depends),
    ] {
        let text = format!("{ENSEMBLE}{line}");
        assert!(notes(&text).starts_with("Line 4: ") && !notes(&text).contains("secret"), "{line}");
        let saved = cluster(&cluster(&text).to_pretty_json());
        assert_eq!(
            saved.after(&[FailureStep::lose(vec![saved.loss("a").expect("a node")])]).writes,
            writes,
            "{line}"
        );
    }
}

#[test]
fn a_change_after_a_list_becomes_an_assumption() {
    for (list, line) in [
        (ETCD[0], "$ etcdctl member remove 1a"),
        (ETCD[1], "ETCD_PRE_VOTE=false"),
        (ETCD[3], "Member 1a removed from cluster 2b"),
        (CONSUL, "$ consul operator autopilot set-config -cleanup-dead-servers=false"),
        (ETCD[0], "$ etcd --force-new-cluster"),
        (ETCD[0], "$ etcdutl snapshot restore backup.db"),
        (CONSUL, "min_quorum = 3"),
        (CONSUL, "redundancy_zone_tag = \"az\""),
        (CONSUL, "RedundancyZoneTag = \"az\""),
        (CONSUL, "\"UpgradeVersionTag\": \"build\","),
        (CONSUL, "$ consul operator autopilot set-config -upgrade-version-tag=build"),
        (CONSUL, "$ cp new.json raft/peers.json"),
        (CONSUL, "{\"CleanupDeadServers\":false}"),
        (KRAFT, "$ kafka-metadata-quorum.sh remove-controller -i 3"),
        (KRAFT, "4  5012  0  1700000000000  1700000000000  Follower"),
        (PVECM, "root@pve:~# pvecm expected 1"),
        (COROSYNC, "[root@a ~]# pcs quorum update auto_tie_breaker=1"),
        (COROSYNC, "two_node=1"),
        (MONGO[0], "{ defaultWriteConcern: { w: 1 }, ok: 1 }"),
        (ZOO, "java -Dreadonlymode.enabled=true"),
    ] {
        let (text, number) = (format!("{list}{line}"), list.lines().count() + 1);
        assert_eq!(summary(&text), summary(list), "{line}");
        assert!(notes(&text).contains(&format!("Line {number}: ")), "{line}: {}", notes(&text));
        assert_ne!(assumed(&text), assumed(list), "{line}");
    }
    assert_eq!(refusal(&format!("{ENSEMBLE}/etc/zoo.cfg:oraclePath=/x")).path, "line 4");
}

#[test]
fn prefixes_change_neither_the_cluster_nor_the_line_numbers() {
    for prefix in [
        "N:",
        "/etc/db-1/a.conf:",
        "a.conf:N:",
        "     N\t",
        "> ",
        "> > N:",
        "db-1  | ",
        "[pod/db-0/db] ",
        "db-1  | 2025-06-02T08:30:11.5Z ",
        "[2025-06-02 08:30:11] ",
        "Jun  2 08:30:11 db-1 cat[7]: ",
    ] {
        for text in samples() {
            let prefixed =
                |(line, number): (&str, u32)| prefix.replace('N', &number.to_string()) + line + "\n";
            let copy: String = text.lines().zip(1..).map(prefixed).collect();
            assert!(is_cluster(&copy), "{copy}");
            assert_eq!(import(&copy), import(text), "{copy}");
        }
    }
}

#[test]
fn wrapped_lines_are_rejoined() {
    let topic = TOPIC.replace('\t', " ");
    for text in [CONSUL, KRAFT, PATRONI, &topic, ETCD[0], ETCD[1], ETCD[3], MONGO[2]] {
        for width in [72, 80, 100] {
            let rows: Vec<_> = text
                .lines()
                .flat_map(|line| line.as_bytes().chunks(width))
                .map(String::from_utf8_lossy)
                .collect();
            let copy = rows.join("\n");
            assert_eq!(cluster(&copy), cluster(text), "{copy}");
        }
    }
}

#[test]
fn a_long_line_does_not_absorb_the_next_line() {
    let start = format!("{ENSEMBLE}dataDir=/{}\n", "x".repeat(71));
    assert_eq!(refusal(&format!("{start}oraclePath=/x")).path, "line 5");
    assert_eq!(assumed(&format!("{start}quorum 3")), "unread-lines");
}

#[test]
fn messages_about_several_files_name_the_file_and_its_line() {
    let both = |first: &str, second: &str| {
        import_files(&[("a.conf".into(), first.into()), ("b.conf".into(), second.into())])
    };
    let redis = both(SENTINEL.trim_end(), "min-replicas-to-write 2").expect("a cluster");
    assert_eq!(redis.cluster.options["min-replicas-to-write"], 2);
    let noted = both(ENSEMBLE, "\nquorum 3").expect("a cluster");
    assert!(noted.notes[0].get(Lang::En).starts_with("Line 2 of b.conf: "));
    assert!(noted.notes[0].get(Lang::Zh).starts_with("b.conf 第 2 行"));
    let range = both(ENSEMBLE, "quorum 3\nquorum 4").expect("a cluster");
    assert!(range.notes[0].get(Lang::En).starts_with("Line 1 to line 2 of b.conf: "));
    assert!(range.notes[0].get(Lang::Zh).starts_with("b.conf 第 1 行至第 2 行"));
    assert_eq!(both(ENSEMBLE, "oraclePath=/x").unwrap_err().path, "line 1 of b.conf");
    assert_eq!(both(ENSEMBLE, "server.4=d:1:2").expect("a cluster").cluster.assumptions, ["last-list"]);
    assert_eq!(both(ENSEMBLE, &cluster(ZOO).to_pretty_json()).unwrap_err().path, "b.conf");
    assert!(is_cluster("appendonly yes\nmin-replicas-to-write 1"));
}

#[test]
fn deployment_files_are_named_with_the_command_to_run() {
    for (text, kind, advice) in [
        ("apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka", "manifest", "kafka-topics --describe"),
        ("apiVersion: acid.zalan.do/v1\nkind: postgresql", "manifest", "patronictl list"),
        ("apiVersion: psmdb.percona.com/v1\nkind: PerconaServerMongoDB", "manifest", "rs.conf()"),
        ("apiVersion: pxc.percona.com/v1\nkind: PerconaXtraDBCluster", "manifest", "`galera`"),
        ("apiVersion: postgresql.cnpg.io/v1\nkind: Cluster", "CloudNativePG", "does not model"),
        ("architecture: replication\nsentinel:\n  enabled: true", "Helm", "SENTINEL masters"),
        ("apiVersion: acid.zalan.do/v1\nkind: postgresql", "manifest", "confirm the assumption"),
        ("replicaCount: 1\nconfig: |\n  [mysqld]\n  rpl_semi_sync_source_enabled=1", "Helm", "SHOW REPLICAS"),
        ("replicaCount: 3\ntickTime: 2000", "Helm", "zkCli.sh config"),
        ("services:\n  a:\n    image: etcd", "Compose", "etcdctl member list"),
    ] {
        let message = refusal(text).to_string();
        assert!(message.contains(kind) && message.contains(advice), "{message}");
    }
    assert_eq!(summary(&format!("replicaCount: 3\n{SENTINEL}")), summary(SENTINEL));
    let manifest =
        format!("apiVersion: v1\nkind: ConfigMap\ndata:\n  a: |\n    {}", SENTINEL.replace('\n', "\n    "));
    assert_eq!(summary(&manifest), summary(SENTINEL));
    let compose = "services:\n  a:\n    image: kafka\n    environment:\n      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@a:9093,2@b:9093";
    assert!(notes(compose).contains("a Compose file") && notes(compose).contains("describe --status"));
    assert_eq!((summary(compose), assumed(compose)), ("a 1, b 1".into(), String::new()));
}

#[test]
fn the_longest_lines_of_several_files_are_not_taken_for_wrapped_lines() {
    let file = |host, last| format!("bind 10.1.0.{host}\nlogfile /{}\n{last}\n", "x".repeat(71));
    let texts = [
        SENTINEL.into(),
        file(2, "replica-priority 0"),
        file(3, "replica-priority 0"),
        file(1, "new-option 1"),
    ];
    for result in [import(&texts.concat()), import_files(&texts.map(|text| ("a".into(), text)))] {
        let cluster = result.expect("a cluster").cluster;
        assert_eq!(cluster.nodes.iter().filter(|node| node.priority == 0.0).count(), 2);
        assert!(cluster.assumptions.contains(&"unread-lines".into()));
    }
}

#[test]
fn a_file_name_that_could_be_data_is_removed_only_if_it_repeats() {
    let text = super::CombinedInput::new(&[("", "list:1:a\nlist:2:b\npostgresql.conf:\ndb:2888:3888")]).text;
    assert_eq!(text, "a\nb\npostgresql.conf:\ndb:2888:3888\n");
}

#[test]
fn banners_and_passed_health_checks_are_ignored() {
    let text = format!(
        "Last login: Mon Jun 2 08:30:11 2025 from 10.1.0.9\n{}a:2379 is healthy: took = 2ms",
        ETCD[0]
    );
    assert_eq!(cluster(&text), cluster(ETCD[0]));
    assert!(refusal(&text.replace("healthy", "unhealthy")).to_string().contains("already failed"));
}

#[test]
fn a_wrapped_line_may_end_at_the_last_column() {
    let (name, configs) = ("t".repeat(58), "min.insync.replicas=2,segment.bytes=1073741824");
    let head = format!("Topic: {name} PartitionCount: 1 ReplicationFactor: 3 Configs: {configs}");
    let row = format!(" Topic: {name} Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3");
    assert_eq!(head.len(), 160);
    let wrapped = [&head[..80], &head[80..], &row[..80], &row[80..]].join("\n");
    assert_eq!(cluster(&wrapped), cluster(&format!("{head}\n{row}")));
}

#[test]
fn voters_that_share_an_address_are_an_assumption() {
    for (start, row, separator, end) in [
        ("", "Na, started, eN, http://HOST:238N, http://HOST:237N, false", "\n", ""),
        ("", "cN aN HOST:830N follower true", "\n", "\nCleanupDeadServers = true"),
        ("{members: [", "{_id: N, host: 'HOST:2701N'}", ",", "]}"),
        ("", "server.N=HOST:288N:388N", "\n", ""),
        ("controller.quorum.voters=", "N@HOST:909N", ",", ""),
    ] {
        for (hosts, expected) in [("abc", ""), ("aac", "shared-address"), ("aaa", "one-address")] {
            let fill = |(host, id): (char, u8)| {
                row.replace("HOST", &format!("[fd00::{host}]")).replace('N', &id.to_string())
            };
            let rows: Vec<_> = hosts.chars().zip(1..).map(fill).collect();
            let text = format!("{start}{}{end}", rows.join(separator)).replacen("follower", "leader", 1);
            assert_eq!(assumed(&text), expected, "{row}");
        }
    }
}

#[test]
fn a_consul_voter_that_is_far_behind_counts_as_down() {
    for (lag, is_down) in [("250 commits", false), ("251 commits", true)] {
        assert_eq!(cluster(&CONSUL.replace("22 commits", lag)).nodes[2].is_down_after_joining, is_down);
    }
}
