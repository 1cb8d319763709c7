//! Names, addresses and the commands around pasted output.

use quorate::survive::{answer, import};
use serde_json::{Value, json};

const ETCD: &str = "1a, started, 10.1.0.1, https://root:secret@10.1.0.1:2380, https://10.1.0.1:2379, false
2b, started, 10.1.0.2, https://10.1.0.2:2380, https://10.1.0.2:2379, false
3c, started, 10.1.0.3, https://10.1.0.3:2380, https://10.1.0.3:2379, false
";
const ZOO: &str = "server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n";

fn replica_set(hosts: &[&str]) -> String {
    let members: Vec<_> = hosts.iter().zip(0..).map(|(host, id)| json!({"_id": id, "host": host})).collect();
    json!({"_id": "rs0", "members": members}).to_string()
}

fn after(text: &str, name: &str) -> Option<Value> {
    answer(text, &json!({"steps": [{"lose": [name]}]}).to_string()).ok()
}

#[test]
fn a_step_accepts_an_address_unless_it_is_ambiguous() {
    let text = replica_set(&["10.1.0.1:1", "10.1.0.1:2", "db.east:1", "db.west:1", "[fd00::5]:1"]);
    for (address, names) in [
        ("10.1.0.1:2", json!(["mongo-2"])),
        ("mongodb://root:secret@10.1.0.1:1/admin", json!(["mongo-1"])),
        ("10.1.0.1", json!(["mongo-1", "mongo-2"])),
        ("DB.west.", json!(["mongo-4"])),
        ("fd00::0:5", json!(["mongo-5"])),
        ("[fd00::5]:1", json!(["mongo-5"])),
    ] {
        assert_eq!(after(&text, address).expect(address)["steps"][0]["lose"], names);
    }
    for wrong in ["db", "db:1", "10.1.0.1:3", "10.1.0", "10.1.0.10", "db.east..db.west", "10.1.0.1..", ""] {
        assert_eq!(after(&text, wrong), None, "{wrong}");
    }
}

#[test]
fn an_address_without_a_port_loses_the_sentinels_on_that_machine() {
    let text = "port 26379\nsentinel announce-ip 10.1.0.2\nsentinel monitor m 10.1.0.1 6379 2
sentinel known-replica m 10.1.0.2 6379
sentinel known-sentinel m 10.1.0.1 26379 aa\nsentinel known-sentinel m 10.1.0.1 26380 bb";
    assert_eq!(after(text, "10.1.0.1").expect("a machine")["writes"], "no");
    let names = import(text).expect("a cluster").names_by_address();
    assert_eq!(json!(names[0]), json!(["10.1.0.1", ["host-1", "redis-1"]]));
    assert!(names.iter().any(|(address, _)| address == "10.1.0.1:26380"));
    assert_ne!(after(text, "10.1.0.1:26380").expect("a sentinel")["writes"], "no");
    assert_eq!(after(text, "10.1.0.1:6379..").expect("a server")["steps"][0]["lose"], json!(["redis-1.."]));
}

#[test]
fn addresses_are_shown_without_credentials_and_only_where_needed() {
    let shown = answer(ETCD, "").expect("a table");
    assert!(shown["addresses"]["etcd-1"].to_string().contains("10.1.0.1:2380"));
    assert!(["secret", "root"].iter().all(|private| !shown.to_string().contains(private)));
    let imported = import(&replica_set(&["oak.corp:1", "10.1.0.2:1"])).expect("a cluster");
    assert_eq!(json!(imported.names_by_address()), json!([["10.1.0.2", ["mongo-2"]]]));
}

#[test]
fn an_invented_name_is_never_a_word_of_the_input() {
    for (text, name) in [
        (replica_set(&["mongo-2.east:1", "mongo-2.west:1"]), "mongo-b"),
        (replica_set(&["Mongo-2:1", "10.1.0.2:1"]), "mongo-b"),
        (format!("root@etcd-2:~# etcdctl member list\n{ETCD}"), "etcd-b"),
    ] {
        assert_eq!(import(&text).expect("a cluster").cluster.nodes[1].name, name);
    }
}

const SENTINEL: &str = "sentinel monitor cache oak.example 6379 2
sentinel known-replica cache elm.example 6379
sentinel known-replica cache fir.example 6379
sentinel known-sentinel cache elm.example 26379 aa
sentinel known-sentinel cache fir.example 26379 bb
";
const REPLICAS: &str = "Server_Id Host Port Source_Id\n2 elm 3306 1\n3 fir 3306 1\n";

/// Returns the name under which the answer reports the loss of `given`, or `None` if that name is rejected.
fn resolved(text: &str, given: &str) -> Option<String> {
    after(text, given)?["steps"][0]["lose"][0].as_str().map(str::to_owned)
}

#[test]
fn a_node_that_is_named_after_its_host_has_no_numbered_name() {
    assert_eq!(resolved(SENTINEL, "server-on-oak").as_deref(), Some("server-on-oak"));
    for (text, given) in [(SENTINEL, "redis-1"), (SENTINEL, "host-1"), (REPLICAS, "db-2")] {
        assert_eq!(resolved(text, given), None, "{given}");
    }
}

#[test]
fn a_numbered_name_in_the_input_keeps_its_meaning() {
    assert_eq!(resolved(&SENTINEL.replace("elm", "redis-1"), "redis-1").as_deref(), Some("redis-1"));
    assert_eq!(resolved(&REPLICAS.replace("fir", "db-2"), "db-2").as_deref(), Some("db-2"));
    // The input does not show which node runs on the machine in the prompt.
    assert_eq!(resolved(&format!("root@redis-1:~# cat sentinel.conf\n{SENTINEL}"), "redis-1"), None);
}

#[test]
fn a_query_without_a_prompt_changes_nothing() {
    macro_rules! sample {
        ($name:literal) => {
            include_str!(concat!("../../src/quorate/survive/import/samples/", $name))
        };
    }
    for (command, output) in [
        ("pvecm status", sample!("pvecm.out")),
        ("pve1# corosync-quorumtool -s", sample!("pvecm.out")),
        ("sudo cat /etc/corosync/corosync.conf", sample!("corosync.conf")),
        ("ETCDCTL_API=3 etcdctl --endpoints=https://10.1.0.1:2379 member list", ETCD),
        ("bin/zkCli.sh -server a:2181 config", ZOO),
        ("consul operator raft list-peers -http-addr=10.1.0.1:8500", sample!("consul.out")),
        ("mongosh --quiet --eval 'rs.conf()'", sample!("mongo.json")),
        ("curl -s localhost:26657/genesis", sample!("genesis.json")),
        ("etcdctl --endpoints=https://a:2379 \\\n --cacert=ca.crt \\\n member list", ETCD),
        ("$ etcdctl member list \\\n --cacert=ca.crt", ETCD),
        ("redis-cli -p 26379\nSENTINEL masters", sample!("sentinel.conf")),
        ("cfg = rs.conf()", sample!("mongosh.out")),
        ("cat sentinel.conf", sample!("sentinel.conf")),
        ("patronictl -c /etc/patroni.yml list", sample!("patronictl.out")),
        (
            "kafka-topics.sh --bootstrap-server k:9092 --describe --topic dead-letter",
            sample!("kafka-topics.out"),
        ),
    ] {
        assert_eq!(import(&format!("{command}\n{output}")), import(output), "{command}");
    }
}

#[test]
fn other_lines_are_reported_and_only_some_make_the_answer_uncertain() {
    for (line, writes) in [
        ("Connection to 10.1.0.1 closed.", "yes"),
        ("What if one is down?", "yes"),
        ("The second server is down.", "depends"),
        ("zkServer.sh status failed", "depends"),
        ("zkServer.sh stop; zkServer.sh status", "depends"),
        ("$ docker stop b", "depends"),
        ("ssh master-3 sudo poweroff", "depends"),
        ("kubectl drain master-3", "depends"),
        ("docker pause master-3", "depends"),
        ("ssh master shutdown -h now", "depends"),
        ("The third one is down, what if I lose another?", "depends"),
        ("We have not set up backups yet.", "yes"),
        ("The third server is not running.", "depends"),
        ("第三台服务器已经宕机。", "depends"),
    ] {
        let result = after(&format!("{ZOO}{line}"), "a").expect(line);
        assert_eq!(result["writes"], writes, "{line}");
        assert!(result["notes"].to_string().contains("Line 4: "), "{line}");
    }
}

#[test]
fn a_hidden_member_name_is_accepted() {
    let text = ETCD.replace("started, 10.1.0.", "started, ip-10-1-0-");
    assert_eq!(after(&text, "ip-10-1-0-2").expect("a member")["steps"][0]["lose"], json!(["etcd-2"]));
}

#[test]
fn zero_turns_a_switch_off() {
    for (value, count) in [(0, 0), (1, 1)] {
        let imported = import(&format!("{ETCD}ETCD_UNSAFE_NO_FSYNC={value}")).expect("a cluster");
        assert_eq!(imported.cluster.survey().warnings.len(), count);
    }
}
