//! The text that `quorate survive` prints.

use super::commands::{code, fed, out};
use quorate::survive::CLUSTER_PRESETS;

const SENTINEL: &str = "sentinel monitor shop 192.0.2.1 6379 2\n";
const ENSEMBLE: &str = "server.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888\n";

fn survive(input: &str, options: &[&str]) -> (i32, String) {
    let output = fed(&[&["survive", "-"], options].concat(), input.as_bytes());
    (code(&output), out(&output))
}

#[test]
fn smoke_the_summary_fits_a_screen_and_states_its_premise() {
    for input in CLUSTER_PRESETS.iter().map(|ready| ready.document).chain([SENTINEL, ENSEMBLE]) {
        let (_, text) = survive(input, &[]);
        let height: usize = text.lines().map(|line| line.chars().count().div_ceil(80).max(1)).sum();
        assert!(height <= 24 && text.contains("\nAssumes ") && !text.contains("per year"), "{text}");
        assert!(!text.contains("``"), "{text}");
    }
}

#[test]
fn the_weakest_row_comes_first_and_keeps_its_number() {
    let sites = ["--site", "east=zk1,zk2", "--site", "west=zk3", "--all"];
    let (summary, full) = (survive(ENSEMBLE, &sites[..4]).1, survive(ENSEMBLE, &sites).1);
    assert!(summary.contains("If you lose\n  3  east "), "{summary}");
    assert!(full.contains("any 1 node") && full.contains("per year"), "{full}");
}

#[test]
fn a_likely_verdict_has_one_footnote_and_a_cautious_exit_code() {
    let (exit, answer) = survive(SENTINEL, &["--lose", "redis-1"]);
    assert!(exit == 1 && answer.contains("redis-1: fails over*"), "{answer}");
    for text in [answer, survive(SENTINEL, &[]).1] {
        assert_eq!(text.matches("Likely, unless").count(), 1, "{text}");
        assert!(text.contains("add the output of `") && !text.contains("depends on"), "{text}");
    }
}

#[test]
fn options_accept_a_node_that_is_named_after_its_host() {
    let replicas = "Server_Id Host Port Source_Id\n2 elm 3306 1\n3 fir 3306 1\n";
    let (_, answer) = survive(replicas, &["--site", "east=db-1,elm", "--site", "west=fir", "--stop", "elm"]);
    assert!(answer.starts_with("After a clean stop of elm: "), "{answer}");
}

#[test]
fn a_lost_quorum_gets_a_risk_and_a_link_but_no_procedure() {
    let set = |second: &str| {
        format!(
            r#"{{"system": "mongodb", "nodes": [{{"name": "a"}}, {{"name": "b", {second}}}, {{"name": "c"}}]}}"#
        )
    };
    for (input, lost) in
        [(ENSEMBLE.into(), "zk2,zk3"), (set(r#""priority": 0"#), "a,c"), (set(r#""arbiter": true"#), "a,b")]
    {
        let (exit, text) = survive(&input, &["--lose", lost, "--all"]);
        assert!(
            exit == 1
                && text.contains("Recovering without the lost nodes can lose")
                && text.contains("See https://"),
            "{text}"
        );
        assert!(text.contains("Assumes 3 of 3 members running"), "{text}");
        assert!(!["snapshot", "restore", "rs.reconfig"].iter().any(|step| text.contains(step)), "{text}");
    }
}

#[test]
fn a_new_replica_gets_its_own_machine() {
    let known = (2..=5).map(|host| format!("sentinel known-sentinel shop 192.0.2.{host} 26379 a{host}\n"));
    let input = format!(
        "bind 192.0.2.1\n{SENTINEL}sentinel known-replica shop 192.0.2.2 6379\n{}",
        known.collect::<String>()
    );
    let advice =
        quorate::survive::import(&input).expect("a cluster").cluster.survey().advice.expect("advice");
    let (added, others) = advice.cluster.nodes.split_last().expect("nodes");
    assert!(
        !added.arbiter && others.iter().all(|node| node.arbiter || node.site != added.site),
        "{advice:?}"
    );
}

#[test]
fn the_exit_code_is_the_judgement() {
    let unread = format!("{ENSEMBLE}The fourth server is down.\n");
    for (input, lost, exit) in [(ENSEMBLE, "zk1", 0), (ENSEMBLE, "zk1,zk2", 1), (&unread, "zk1,zk2", 2)] {
        let (code, text) = survive(input, &["--lose", lost]);
        assert_eq!((code, text.contains("There is no verdict")), (exit, exit == 2), "{text}");
    }
}

#[test]
fn typed_addresses_name_a_failure_but_are_not_saved() {
    let input = r#"{"system": "etcd", "nodes": [{"name": "10.1.2.3"}, {"name": "10.1.2.4"}, {"name": "c"}]}"#;
    let (exit, text) = survive(input, &["--lose", "10.1.2.3"]);
    assert!(exit == 0 && text.contains("10.1.2.3: keeps writing"), "{text}");
    for print in [&["--cluster"][..], &["--advised"], &["--run", "--lose", "10.1.2.3"]] {
        let (exit, text) = survive(input, &[print, &["--site", "10.1.2.0/24=c"]].concat());
        assert!(exit == 0 && text.contains("node-2") && !text.contains("10.1."), "{text}");
    }
}
