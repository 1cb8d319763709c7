//! Tests for pasted Redis clusters. Captures from real ones are in `tests/survive/real_redis.rs`.

use crate::survive::import::tests::{SENTINEL, notes, refusal, summary};
use crate::survive::model::Answer::{self, Depends, No, Yes};
use crate::survive::model::Cluster;
use serde_json::json;

const MONITOR: &str = "sentinel monitor shop 10.1.0.1 6379 2\n";
const PAIR: &str = "sentinel monitor shop 10.1.0.1 6379 2\nsentinel known-replica shop 10.1.0.2 6379\n\
    sentinel known-sentinel shop 10.1.0.1 26380 b\nsentinel known-sentinel shop 10.1.0.2 26379 c\n\
    replicaof 10.1.0.1 6379\nreplica-priority 100\nmin-replicas-to-write 0\n";

fn cluster(text: &str) -> Cluster {
    crate::survive::import(text).expect("a cluster").cluster
}

/// The answer once the user has confirmed that the listed members are running.
fn writes(text: &str, lost: &str) -> Answer {
    let mut cluster = cluster(text);
    cluster.assumptions.retain(|id| !id.starts_with(super::facts::ALL_MEMBERS_RUNNING.id));
    cluster.after(&[cluster.parse_failure_step(lost, false).expect("a step")]).writes
}

#[test]
fn hosts_become_sites() {
    assert_eq!(
        summary(SENTINEL),
        "redis-1 1 at host-1, redis-2 1 at host-2, redis-3 1 at host-3, sentinel-1 1 arbiter at host-1, \
         sentinel-2 1 arbiter at host-3, sentinel-3 1 arbiter at host-2"
    );
    assert_eq!(cluster(&PAIR.replace("0.2 6379", "0.1 6380").replace("0.2 ", "0.1 ")).sites, ["host-1"]);
}

#[test]
fn old_spellings_are_read() {
    let old =
        cluster(&format!("min-slaves-to-write 1\n{}", SENTINEL.replace("known-replica", "known-slave")));
    assert_eq!(old.nodes.len(), 6);
    assert_eq!(
        json!(old.options),
        json!({"quorum": 2, "down-after-milliseconds": 5000, "min-replicas-to-write": 1, "appendonly": true})
    );
}

#[test]
fn a_sentinel_is_placed_by_its_own_address() {
    for (start, expected) in [
        ("bind 10.1.0.1", No),
        ("bind 127.0.0.1 10.1.0.3", Yes),
        ("bind 0.0.0.0", Depends),
        ("bind 0.0.0.0\nsentinel announce-ip 10.1.0.1", No),
        ("bind 10.1.0.3\nappendonly yes", Depends),
        ("sentinel myid c\nsentinel known-sentinel shop 10.1.0.1 26379 a", No),
    ] {
        let text = format!("{start}\n{PAIR}");
        assert_eq!((writes(&text, "host-1"), cluster(&text).nodes.len()), (expected, 5), "{start}");
    }
}

#[test]
fn a_priority_applies_only_to_its_own_server() {
    let file = |host, priority| {
        format!("bind 10.1.0.{host}\nreplicaof 10.1.0.1 6379\nreplica-priority {priority}\n")
    };
    for (files, expected) in [
        (String::new(), Depends),
        ("replica-priority 0".into(), Depends),
        (file(2, 0), Depends),
        (file(2, 10), Yes),
        (file(2, 0) + &file(3, 0), No),
        (file(2, 10) + "CONFIG SET replica-priority 0", Depends),
    ] {
        assert_eq!(writes(&format!("{SENTINEL}{files}"), "redis-1"), expected, "{files}");
    }
    for (low, high) in [(1, 2), (10, 100), (100, 200), (200, 300)] {
        let nodes = cluster(&format!("{SENTINEL}{}{}", file(3, low), file(2, high))).nodes;
        assert!(nodes[2].priority > nodes[1].priority && nodes[1].priority > 0.0);
    }
}

#[test]
fn a_process_that_is_down_does_not_help() {
    assert_eq!(writes(PAIR, "redis-1,sentinel-1"), Yes);
    for output in [
        "name c\nip 10.1.0.2\nport 26379\nflags s_down,sentinel",
        "name\nr\nip\n10.1.0.2\nport\n6379\nrunid\n\nflags\ns_down,slave\nslave-priority\n100",
        "role:master\nconnected_slaves:0",
    ] {
        assert_eq!(writes(&format!("{PAIR}{output}"), "redis-1,sentinel-1"), No, "{output}");
    }
}

#[test]
fn a_command_changes_a_setting_on_one_node() {
    for prompt in ["", "10.1.0.1:26379> ", "$ redis-cli -a secret "] {
        let changed = cluster(&format!("{PAIR}{prompt}SENTINEL SET shop quorum 3"));
        assert_eq!(changed.options["quorum"], 3);
        assert!(changed.assumptions.contains(&"other-value:quorum=2".into()));
    }
}

#[test]
fn unused_and_invalid_lines_are_reported() {
    for (line, expected) in [
        ("sentinel monitor other 10.1.0.9 6379 1", "Line 2 refers to another primary"),
        ("sentinel down-after-milliseconds other 2500", "Line 2 refers to another primary"),
        ("min-replica-to-write 1", "ine 2"),
        ("save \"\"", "comes back empty"),
    ] {
        assert!(notes(&format!("{MONITOR}{line}")).contains(expected), "{line}");
    }
    assert_eq!(refusal(&format!("{MONITOR}min-replicas-to-write one")).path, "line 2");
    assert_eq!(refusal("sentinel monitor shop 10.1.0.1 6379").path, "line 1");
}

#[test]
fn advice_states_its_risks() {
    let advice = cluster(PAIR).survey().data_advice.expect("advice");
    assert!(advice.text.en.contains("a single failure can then stop writes: redis-1, redis-2"), "{advice:?}");
}

#[test]
fn settings_that_block_access_make_a_failover_uncertain() {
    let (auth, both) = ("sentinel auth-pass shop a", "requirepass a\nmasterauth a");
    for (sentinel, server, expected) in [
        (auth, both, Yes),
        ("", both, Depends),
        ("sentinel auth-pass shop b", both, Depends),
        (auth, "requirepass a", Depends),
        ("bind 127.0.0.1 -::1", "", Depends),
        ("", "user default on #c0ffee ~* +@all -@dangerous", Depends),
        ("", "user app on ~* +@all -@dangerous", Yes),
        ("", "$ redis-cli -p 26379 shutdown", Depends),
        ("", "# shutdown-timeout 10", Yes),
        ("", "OK 3 usable Sentinels. Quorum and failover authorization can be reached", Yes),
    ] {
        let text = format!("{sentinel}\n{PAIR}port 6379\n{server}");
        assert_eq!(writes(&text, "redis-1"), expected, "{text}");
    }
}

#[test]
fn repeated_or_conflicting_reports_do_not_settle_priorities() {
    let info = |host| format!("$ redis-cli -h {host} info\nrole:slave\nslave_priority:100\n");
    for (second, expected) in [("a", Depends), ("b", Yes)] {
        assert_eq!(writes(&format!("{SENTINEL}{}{}", info("a"), info(second)), "redis-1"), expected);
    }
    let record = "name r\nip 10.1.0.2\nport 6379\nflags slave\nslave-priority 100\nmaster-link-status";
    assert_eq!(
        writes(&format!("{PAIR}{record} ok\n$ cat redis.conf\nbind 10.1.0.2\nreplica-priority 0"), "redis-1"),
        Depends
    );
    assert!(cluster(&format!("{PAIR}{record} err")).assumptions.contains(&"disconnected:redis-2".into()));
}

#[test]
fn a_short_host_name_matches_its_full_name() {
    let text =
        PAIR.replace("10.1.0.1 26380", "a.corp 26380").replace("10.1.0.1", "a").replace("10.1.0.2", "b");
    assert_eq!(writes(&format!("bind a\n{text}"), "a"), No);
}
