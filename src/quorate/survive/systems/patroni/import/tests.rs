use crate::survive::import::tests::{PATRONI, notes, refusal, summary};
use crate::survive::model::analysis::ClusterAnalysis;
use crate::survive::{Answer, Cluster, FailureStep, import};

/// A member list with the leader `a`, and the standbys `b` and `c`, each given as `role | lag | tags`.
fn list(b: &str, c: &str) -> String {
    format!(
        "| Member | Host | State | Role | Lag in MB | Tags |\n| a | 10.0.0.1 | running | Leader | | |\n\
             | b | 10.0.0.2 | streaming | {b} |\n| c | 10.0.0.3 | streaming | {c} |\n"
    )
}

const PLAIN: &str = "Replica | 0 |";
const SYNC: &str = "Sync Standby | 0 |";
const QUORUM: &str = "Quorum Standby | 0 |";
const NOFAILOVER: &str = "Replica | 0 | nofailover: true";

fn etcd(stem: &str) -> String {
    [1, 2, 3]
        .map(|n| format!("{n}a, started, e{n}, http://{stem}{n}:2380, http://{stem}{n}:2379, false\n"))
        .concat()
}

/// A complete paste, with etcd on separate hosts.
fn paste(b: &str, c: &str, settings: &str) -> String {
    format!("{}ttl: 30\nloop_wait: 10\n{settings}\n{}", list(b, c), etcd("10.0.1."))
}

fn names(value: &str) -> String {
    format!("postgresql:\n  parameters:\n    synchronous_standby_names: {value}")
}

fn cluster(text: &str) -> Cluster {
    import(text).expect(text).cluster
}

/// The verdict, and whether writes are lost. Commas separate simultaneous losses, and spaces separate steps.
fn after(cluster: &Cluster, losses: &str) -> (String, Answer) {
    let step =
        |step: &str| FailureStep::lose(step.split(',').map(|name| cluster.loss(name).expect(name)).collect());
    let (steps, analysis): (Vec<_>, _) =
        (losses.split(' ').map(step).collect(), ClusterAnalysis::from_cluster(cluster).expect("valid"));
    (analysis.assess(&steps).verdict.en.to_string(), analysis.durability(&steps).loses_writes)
}

#[track_caller]
fn check(text: &str, rows: &[(&str, &str)]) {
    for (losses, verdict) in rows {
        let found = after(&cluster(text), losses).0;
        assert!(found.contains(verdict), "{losses}: {found}\n{text}");
    }
}

#[test]
fn the_leader_comes_first_and_the_settings_are_used() {
    assert_eq!(summary(PATRONI), "pg-b 1, pg-a 1, pg-3 1 unstarted, store 1 arbiter");
    let options = cluster(PATRONI).options;
    assert!(options["synchronous_mode"] == "on" && options["failsafe_mode"] == true && options["ttl"] == 20);
    assert_eq!(notes(PATRONI), "");
    assert!(notes(&(list(PLAIN, PLAIN) + PATRONI)).contains("replaces the list on line 1"));
    assert!(
        format!("{:?}", refusal(&PATRONI.replace("Leader", "Standby Leader"))).contains("standby cluster")
    );
    for (old, new, path) in [
        ("Leader", "Standby Leader", "line 5"),
        ("Leader", "Replica", "line 2"),
        ("Sync Standby", "Leader", "line 5"),
    ] {
        assert_eq!(refusal(&PATRONI.replace(old, new)).path, path, "{new}");
    }
}

#[test]
fn every_list_format_gives_the_same_nodes() {
    let table = "| Member | Host | Role | State | Lag | Tags |\n| a | h:1 | Leader | running | | |\n\
                 | b | h:2 | Replica | running | 9 | nosync: true |\n| | | | | | nofailover: true |\n";
    let nodes = cluster(table).nodes;
    assert!(nodes[1].nosync && nodes[1].priority == 0.0 && nodes[1].lag == 9 << 20 && nodes[1].host == "a");
    for text in [
        &table.replace("| b", "| + b"),
        &table.replace("| b", "b"),
        "Member\tHost\tRole\tState\tLag\tTags\na\th:1\tLeader\trunning\t\t\n\
         b\th:2\tReplica\trunning\t9\t{'nosync': True, 'nofailover': True}",
        r#"[{"Member": "a", "Host": "h:1", "Role": "Leader", "State": "running"},
            {"Member": "b", "Host": "h:2", "Role": "Replica", "State": "streaming", "Receive Lag": 9, "Replay Lag": 50,
             "Tags": {"sync_priority": 0, "failover_priority": 0}}]"#,
        "- Cluster: x\n  Host: h:1\n  Member: a\n  Role: Leader\n  State: running\n- Cluster: x\n  Host: h:2\n  \
         Lag in MB: 9\n  Member: b\n  Role: Replica\n  State: running\n  Tags:\n    nosync: true\n    nofailover: true",
    ] {
        assert_eq!(cluster(text).nodes, nodes, "{text}");
    }
}

#[test]
fn tags_lag_and_maintenance_mode_prevent_a_failover() {
    for (standby, settings, verdict) in [
        (PLAIN, "", "fails over"),
        (NOFAILOVER, "", "stops"),
        ("Replica | 64 |", "", "stops"),
        ("Replica | 64 |", "maximum_lag_on_failover: 99000000", "fails over"),
        ("Replica | 1 |", "", "depends on the lag of b"),
        ("Replica | unknown |", "", "depends on the lag of b"),
        ("Replica | 0 | nostream: true", "", "depends on whether b is streaming"),
        (PLAIN, "check_timeline: true", "depends on check_timeline"),
        (PLAIN, "pause: true", "stops"),
    ] {
        check(&paste(standby, NOFAILOVER, settings), &[("a", verdict), ("b", "keeps writing")]);
    }
    check(&(list(PLAIN, PLAIN) + " Maintenance mode: on"), &[("a", "stops"), ("store", "keeps writing")]);
}

#[test]
fn only_a_standby_with_every_commit_is_promoted() {
    let text = paste(SYNC, PLAIN, "synchronous_mode: true");
    check(&text, &[("a,c", "fails over"), ("b a", "fails over")]);
    assert_eq!(after(&cluster(&text), "a,b"), ("stops".into(), Answer::Depends));
    check(&paste(PLAIN, PLAIN, "synchronous_mode: true"), &[("a", "depends on the synchronous standbys")]);
    check(&paste(SYNC, PLAIN, ""), &[("a", "depends on the synchronous standbys")]);
    check(&paste(QUORUM, QUORUM, "synchronous_mode: quorum"), &[("a", "fails over"), ("a,b", "stops")]);
    check(
        &paste(QUORUM, QUORUM, "synchronous_mode: quorum\nsynchronous_node_count: 2"),
        &[("a,b", "fails over")],
    );
    check(
        &paste(SYNC, PLAIN, "synchronous_mode: true\npause: true"),
        &[("e1,e2 b", "no writes"), ("b e1,e2", "keeps writing")],
    );
}

#[test]
fn commits_wait_for_manually_named_standbys() {
    check(
        &paste(PLAIN, PLAIN, &names("'*'")),
        &[("b", "keeps writing"), ("b,c", "no writes"), ("a", "fails over")],
    );
    check(
        &paste(PLAIN, PLAIN, &names("B")),
        &[("c", "keeps writing"), ("b", "no writes"), ("a", "may stop")],
    );
    check(&paste(PLAIN, PLAIN, &names("ANY 2 (a, b,\n      \"c\")")), &[("c", "no writes")]);
    for (value, loses) in [("FIRST 1 (b, c)", Answer::No), ("ANY 1 (b, c)", Answer::Yes)] {
        assert_eq!(after(&cluster(&paste(PLAIN, NOFAILOVER, &names(value))), "a").1, loses, "{value}");
    }
    let private = paste(PLAIN, PLAIN, &names("'\"b.corp.io\"'"));
    check(&private, &[("c", "depends on synchronous_standby_names")]);
    assert!(!format!("{:?}", import(&private)).contains("corp"));
    assert_eq!(cluster(&private.replace("| b ", "| b.corp.io ")).options["synchronous_standby_names"], "b");
}

#[test]
fn the_store_shares_the_hosts_whose_addresses_match() {
    let text = list(PLAIN, PLAIN) + "ttl: 30\nloop_wait: 10\n";
    let json = r#"{"members":[{"name":"e","peerURLs":["http://10.9.0.2:2380"],"clientURLs":["http://10.0.0.2:2379"]}]}"#;
    for (store, verdict) in [
        (etcd("10.0.0."), "stops"),
        (json.into(), "stops"),
        (etcd("10.0.1."), "keeps writing"),
        (etcd("host"), "depends on the store's hosts"),
        (String::new(), "depends on the store's hosts"),
        (
            "name: a\netcd3:\n  hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379".into(),
            "depends on the store's members",
        ),
    ] {
        let first = if store.is_empty() { verdict } else { "fails over" };
        check(&format!("{store}\n{text}"), &[("a", first), ("b,c", verdict)]);
    }
    check(
        &format!("{text}name: a\netcd: {{host: '10.0.0.1:2379'}}"),
        &[("a", "depends on the store's hosts")],
    );
    check(
        &paste(PLAIN, NOFAILOVER, "").replace("10.0.0.2", "db.corp.io"),
        &[("a", "depends on the host of b")],
    );
}

#[test]
fn patroni_yml_has_only_the_initial_settings() {
    let file =
        "scope: x\nname: b\nbootstrap:\n  dcs:\n    failsafe_mode: true\ntags: {nofailover: true} # DR\n";
    let table = list(PLAIN, NOFAILOVER);
    check(file, &[("b", "depends on the member list")]);
    check(&format!("{table}{file}"), &[("store", "depends on failsafe_mode"), ("a", "stops")]);
    check(&format!("{table}{file}ttl: 30\nloop_wait: 10"), &[("store", "stops")]);
    assert!(notes(&format!("{table}{file}synchronous_mode: true")).contains("Patroni ignores it"));
    assert!(notes(&file.replace("  ", "")).contains("Line 4: this key belongs below"));
    assert_eq!(refusal(&format!("{file}scope: y")).path, "line 7");
}

#[test]
fn failsafe_mode_is_offered_and_needs_every_member() {
    let mut cluster = cluster(&paste(PLAIN, PLAIN, ""));
    assert!(
        ClusterAnalysis::from_cluster(&cluster)
            .expect("valid")
            .notes()
            .iter()
            .any(|note| note.en.contains("failsafe_mode"))
    );
    for site in ["x=a", "y=b"] {
        cluster.assign_site(site).expect("a site");
    }
    cluster.sites.push("z".into());
    cluster.nodes.iter_mut().for_each(|node| node.site = node.site.or(Some(2)));
    let cluster = cluster.with_option("failsafe_mode", true);
    // A standby that has stopped replicating is still a member, and falls further and further behind.
    for (losses, verdict) in [("b e1,e2", "keeps writing"), ("x..y e1,e2", "stops"), ("x..y a,c", "may stop")]
    {
        assert_eq!(after(&cluster, losses).0, verdict, "{losses}");
    }
}

const STRICT: &str = "synchronous_mode: true\nsynchronous_mode_strict: true";

#[test]
fn a_standby_that_may_not_stream_matters_only_when_it_is_needed() {
    let doubt = "depends on whether c is streaming";
    let in_state = |state| paste(SYNC, PLAIN, STRICT).replace("streaming | Replica", state);
    for text in [
        in_state("running | Replica"),
        in_state("in archive recovery | Replica"),
        paste(SYNC, "Replica | 0 | replicatefrom: b", STRICT),
    ] {
        check(&text, &[("b", doubt), ("c", "keeps writing")]);
    }
    for (timeline, verdict) in [(5, "fails over"), (3, "depends on whether b is streaming")] {
        let standby = format!("Replica | 0 | {timeline}");
        let text = paste(&standby, &standby, "check_timeline: true").replace("streaming", "running");
        check(&text.replace("Tags", "TL").replace("Leader | |", "Leader | | 5"), &[("a", verdict)]);
    }
}

#[test]
fn a_fragment_settles_only_its_own_settings() {
    let text = list(SYNC, PLAIN) + &etcd("10.0.1.");
    check(&format!("{text}synchronous_mode: true"), &[("b,c", "depends on synchronous_mode_strict")]);
    let text = format!("{text}ttl: 30\nloop_wait: 10\nscope: x\nname: b\n");
    check(&format!("{text}$ patronictl show-config | grep sync\n{STRICT}"), &[("b,c", "no writes")]);
    check(
        &format!("{text}{STRICT}"),
        &[("b,c", "depends on the synchronous standbys and unrecognised lines")],
    );
}

#[test]
fn unused_lines_that_could_decide_a_result_are_assumptions() {
    for (rest, verdict) in [
        ("$ patronictl -c p.yml pause", "depends on the effect of “pause”"),
        ("# patronictl edit-config", "depends on the effect of “edit config”"),
        ("$ curl -XPATCH -d @new.json a:8008/config", "depends on the effect of"),
        ("$ yes | patronictl reinit x b", "depends on the effect of “reinit”"),
        ("$ sudo systemctl stop etcd", "depends on the effect of “systemctl stop”"),
        ("Error: context deadline exceeded", "depends on unrecognised lines"),
        ("me@pg-failover-1:~$", "fails over"),
        ("$ patronictl show-config | grep failover", "fails over"),
        ("# failover settings", "fails over"),
        ("tags:\n  nofailover: true", "depends on unrecognised lines"),
        ("tags:\n  nofailover: false", "fails over"),
        (&format!("slots:\n  {}_: 1", "x".repeat(64)), "depends on unrecognised lines"),
    ] {
        check(&paste(PLAIN, PLAIN, rest), &[("a", verdict)]);
    }
    let two = format!("+ Cluster: x +\n{}+ Cluster: y +\n{}", list(PLAIN, PLAIN), paste(PLAIN, PLAIN, ""));
    check(&two, &[("a", "depends on unrecognised lines")]);
}

#[test]
fn parameter_names_ignore_case() {
    check(&paste(PLAIN, PLAIN, &names("b").replace("sync", "Sync")), &[("b", "no writes")]);
}

#[test]
fn a_json_member_list_completes_an_older_format() {
    let json = r#"{"members":[{"name":"e","peerURLs":["http://10.0.1.1:2380"]}]}"#;
    for (host, verdict) in [("10.0.1.1", "fails over"), ("10.0.1.2", "depends")] {
        let old = format!("1a: name=e peerURLs=http://{host}:2380 clientURLs=http://{host}:2379");
        check(&format!("{}ttl: 30\nloop_wait: 10\n{old}\n{json}", list(PLAIN, PLAIN)), &[("a", verdict)]);
    }
}

#[test]
fn a_filtered_configuration_is_incomplete() {
    let doubt = "depends on synchronous_mode_strict";
    for (start, verdict) in [
        ("$ patronictl show-config", "keeps writing"),
        ("ttl: 30\nloop_wait: 10", "keeps writing"),
        ("ttl: 30", doubt),
        ("# patronictl show-config | head -3\nttl: 30\nloop_wait: 10", doubt),
        ("$ patronictl show-config | grep -v x | cat\nttl: 30\nloop_wait: 10", doubt),
    ] {
        let text = format!("{}{start}\nsynchronous_mode: true\n{}", list(SYNC, PLAIN), etcd("10.0.1."));
        check(&text, &[("b,c", verdict)]);
    }
}
