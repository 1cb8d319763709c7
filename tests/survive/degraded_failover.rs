//! Redis, MySQL, Patroni and Kafka: members that are down, host names, and settings that weaken a guarantee.

use quorate::survive::{answer, import};
use serde_json::{Value, json};

fn lose(text: &str, names: &str) -> Value {
    let steps = json!({"steps": [{"lose": names.split(',').collect::<Vec<_>>()}]});
    answer(text, &steps.to_string()).expect(text)
}

fn writes(text: &str, names: &str) -> Value {
    lose(text, names)["writes"].take()
}

fn says(text: &str, names: &str, phrase: &str) -> bool {
    lose(text, names).to_string().contains(phrase)
}

fn names(text: &str) -> Vec<String> {
    import(text).expect(text).cluster.nodes.into_iter().map(|node| node.name).collect()
}

#[track_caller]
fn assert_refused(text: &str, reason: &str) {
    let refusal = import(text).expect_err(text).to_string();
    assert!(refusal.contains(reason), "{refusal}");
}

/// Three healthy hosts, each with a server and a sentinel.
const REDIS: &str = include_str!("real_redis/layout-1.txt");

#[test]
fn sentinels_in_a_file_may_be_retired() {
    let parts: Vec<_> = REDIS.split("\n\n").filter(|part| !part.contains("flags sentinel")).collect();
    let text = parts.join("\n");
    assert_eq!(lose(&text, "host-1")["depends_on"], json!(["running"]));
    assert_eq!(writes(&format!("{text}OK 3 usable Sentinels."), "host-1"), "yes");
}

#[test]
fn a_count_that_shows_a_failure_needs_the_member_list() {
    let down = REDIS.replace("flags sentinel", "flags s_down,sentinel").replace("status ok", "status err");
    for reply in [
        "OK 2 usable Sentinels. Quorum and failover authorization can be reached",
        "(error) NOQUORUM 1 usable Sentinels. Not enough available Sentinels.",
        "min_slaves_good_slaves:1",
        "role:slave\nmaster_link_status:down",
    ] {
        assert_refused(&format!("{REDIS}{reply}"), "unidentified member");
        assert_eq!(writes(&format!("{down}{reply}"), "host-1"), "no");
    }
}

#[test]
fn a_primary_that_needs_replicas_is_not_assumed_to_have_them() {
    let file = REDIS.split("\n\n").next().expect("sentinel.conf");
    assert_eq!(writes(&format!("{file}\nmin-replicas-to-write 1"), "redis-2"), "depends");
    assert_eq!(writes("role:master\nconnected_slaves:1\nmin_slaves_good_slaves:1", "redis-2"), "no");
}

#[test]
fn silent_redis_members_count_as_down() {
    for (old, new) in [("lag=1,", "lag=40,"), ("voted-leader ?", "last-ok-ping-reply 20000")] {
        assert_eq!(writes(&REDIS.replace(old, new), "host-1"), "no", "{new}");
    }
}

#[test]
fn redis_needs_one_working_primary() {
    let info = |id| format!("role:master\nconnected_slaves:0\nmaster_replid:{id}\n");
    assert!(import(&(info(1) + &info(1))).is_ok());
    assert_refused(&(info(1) + &info(2)), "a second primary");
    assert_refused(&REDIS.replace("flags slave", "flags slave\nrole-reported master"), "a second primary");
    assert_refused(&REDIS.replace("flags master", "flags s_down,master"), "already failed");
    assert_refused(&REDIS.replace("status=ok", "status=odown"), "already failed");
    let promoted = REDIS.replace("role:master", "$ redis-cli -h 127.75.1.2 info\nrole:master");
    assert_eq!(writes(&promoted, "host-3"), "depends");
}

#[test]
fn a_redis_host_name_stands_for_that_machine() {
    let text = REDIS.replace("127.75.1.1", "redis-2.shop").replace("127.75.1.2", "redis-0.shop");
    let text = text.replace("127.75.1.3", "redis-1.shop");
    assert_eq!(lose(&text, "redis-2")["verdict"], "fails over");
    assert_eq!(lose(&text, "redis-1")["verdict"], "keeps writing");
    assert_eq!([writes(&text, "redis-2,redis-1"), writes(REDIS, "127.75.1.1,127.75.1.3")], ["no"; 2]);
}

fn replicas(rows: &str) -> String {
    format!("Server_Id Host Port Source_Id\n{rows}\n")
}

fn mysql(timeout: u32) -> String {
    format!("[mysqld]\nrpl_semi_sync_source_enabled=1\nrpl_semi_sync_source_timeout={timeout}\n")
        + "Rpl_semi_sync_source_clients 2\n"
        + &replicas("2 db-2 3306 1\n3 db-3 3306 1")
}

#[test]
fn commits_wait_for_the_timeout() {
    assert!(says(&mysql(1_800_000), "db-2,db-3", "Commits wait 30 min"));
    assert!(says(&mysql(10_000), "db-2,db-3", "Commits wait 10 s"));
    assert!(says(&mysql(7_200_000), "db-2", "blocks commits for 120 min"));
    assert!(!says(&mysql(1_800_000), "db-2", "Commits wait"));
    assert!(!says(&(mysql(1_800_000) + "rpl_semi_sync_source_wait_no_replica=0"), "db-2,db-3", "30 min"));
}

#[test]
fn the_suggested_commands_can_be_pasted_with_their_output() {
    let redis = r"printf 'SENTINEL %s mymaster\n' master replicas sentinels | redis-cli -p 26379";
    assert_eq!(writes(&format!("{redis}\n{REDIS}"), "host-1"), "yes");
    let mysql = "SHOW REPLICAS; SHOW VARIABLES LIKE 'rpl_semi%'; SHOW STATUS LIKE 'rpl_semi%';";
    let without_plugin = format!("{mysql}\n{}1 row in set\nEmpty set\nEmpty set", replicas("2 b 3306 1"));
    assert_eq!(writes(&without_plugin, "b"), "yes");
}

#[test]
fn mysql_keeps_host_names() {
    let text = replicas("1 db-1.corp 3306 2\n3 10.0.0.3 3306 2");
    assert_eq!(names(&text), ["db-a", "db-1", "db-3"]);
    assert_eq!(names(&(text + "hostname db-2")), ["db-2", "db-1", "db-3"]);
}

#[test]
fn degraded_mysql_output_is_used_or_refused() {
    let text = mysql(u32::MAX);
    assert_eq!(writes(&text, "db-2"), "yes");
    assert_eq!(writes(&(text.clone() + &replicas("2 db-2 3306 1")), "db-2"), "no");
    assert_refused(&format!("{text}Rpl_semi_sync_source_status OFF"), "fallen back");
    assert_refused(&format!("{text}Slave_IO_Running: Connecting"), "stopped replicating");
    assert_refused(&(text + &replicas("3 db-3 3306 2")), "several sources");
}

fn topic(name: &str, minimum: u32) -> String {
    format!(
        "Topic: {name} TopicId: x PartitionCount: 1 Configs: min.insync.replicas={minimum}\n\
         Topic: {name} Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n"
    )
}

fn kafka(minimum: u32) -> String {
    let broker = |id| format!("kafka-{id}:9092 (id: {id} rack: null) -> (\n\tUNKNOWN(68): 0,\n)\n");
    topic("t", minimum) + "controller.quorum.voters=7@a:1,8@b:1,9@c:1\n" + &[1, 2, 3].map(broker).concat()
}

#[test]
fn unknown_apis_change_no_answer() {
    assert_eq!(writes(&kafka(2), "broker-3"), "yes");
}

#[test]
fn internal_topics_ignore_the_producers_acks() {
    for (name, expected) in [("__consumer_offsets", "no"), ("__transaction_state", "no"), ("__mine", "yes")] {
        // The other topic has the same replicas and settings.
        assert_eq!(writes(&(kafka(2) + &topic(name, 2) + "acks=1"), "broker-2,broker-3"), expected, "{name}");
    }
}

#[test]
fn consumers_stall_below_the_minimum_isr() {
    for (minimum, lost, stalls) in [
        (2, "broker-2,broker-3", true),
        (2, "broker-2", false),
        (1, "broker-2,broker-3", false),
        (1, "broker-2,controller-7,controller-8", true),
    ] {
        assert_eq!(says(&(kafka(minimum) + "acks=1"), lost, "consumers cannot read"), stalls, "{lost}");
    }
}

#[test]
fn kafka_servers_that_are_down_do_not_help() {
    for id in [1, 2] {
        let fenced =
            kafka(2).replace(&format!("{id} rack: null"), &format!("{id} rack: null isFenced: true"));
        assert_eq!(writes(&fenced, "broker-3"), "no");
    }
    assert_eq!(writes(&kafka(2).replace("id: 2", "id: 4"), "broker-3"), "no");
    let lag = "NodeId LogEndOffset\n7 900 0 1 1 Leader\n8 900 0 1 1 Follower\n9 0 900 1 1 Follower";
    assert_eq!(writes(&(kafka(2) + lag), "controller-7,broker-1"), "no");
}

#[test]
fn a_broker_id_does_not_take_another_hosts_name() {
    assert_eq!(lose(&kafka(2), "kafka-1")["verdict"], "fails over");
    assert_eq!(names(&kafka(2).replace("kafka-1", "broker-2"))[..3], ["broker-2", "kafka-2", "kafka-3"]);
    assert_eq!(lose(&kafka(2).replace("kafka-1", "broker-2"), "broker-2")["steps"][0]["lose"][0], "broker-2");
}

const PATRONI: &str = "| Member | Host | Role | State | Lag in MB |\n| a | db1 | Leader | running | |\n\
    | b | db2 | Replica | streaming | 0 |\n| c | db3 | Replica | in archive recovery | 0 |\nttl: 30\nloop_wait: 10\n";

#[test]
fn a_standby_that_does_not_stream_counts_as_down() {
    let nodes = import(PATRONI).expect("a cluster").cluster.nodes;
    assert!(nodes[1].started && !nodes[2].started);
}

#[test]
fn a_store_member_does_not_take_the_name_of_a_database_host() {
    let member = |id| format!("{id}a, started, db{id}, http://db{id}:2380, http://db{id}:2379, false\n");
    assert_eq!(lose(&(PATRONI.to_owned() + &[1, 2, 3].map(member).concat()), "db1")["verdict"], "fails over");
}

#[test]
fn a_stale_member_does_not_hide_a_loss_of_writes() {
    for (text, primary) in [
        (REDIS.replace("lag=1,", "lag=40,"), "redis-1.."),
        (REDIS.replace("voted-leader ?", "last-ok-ping-reply 6000"), "redis-1.."),
        (PATRONI.replace("streaming", "in archive recovery"), "a"),
    ] {
        assert_eq!(lose(&text, primary)["loses_writes"], "yes", "{text}");
        assert_ne!(lose(&text, primary)["verdict"], "keeps writing", "{text}");
    }
}

#[test]
fn a_refused_connection_needs_the_member_list() {
    let error = "Could not connect to Redis at 127.75.1.3:26379: Connection refused";
    assert_refused(&format!("{REDIS}{error}"), "unidentified member");
}

#[test]
fn a_replicas_file_does_not_name_the_source() {
    let file = |id| mysql(u32::MAX) + &format!("2 rows in set\n[mysqld]\nreport_host=oak\nserver_id={id}");
    assert_eq!([&names(&file(1))[0], &names(&file(2))[0]], ["oak", "db-1"]);
}

#[test]
fn any_replica_may_be_the_only_semi_synchronous_one() {
    let text = mysql(1_800_000).replace("clients 2", "clients 1");
    assert!(lose(&text, "db-3")["warnings"].to_string().contains("may stall commits"));
}

#[test]
fn an_unknown_port_does_not_choose_among_the_nodes_of_a_host() {
    let text = kafka(2).replace("7@a:1", "7@kafka-1:1");
    assert!(answer(&text, r#"{"steps": [{"lose": ["kafka-1:9094"]}]}"#).is_err());
}
