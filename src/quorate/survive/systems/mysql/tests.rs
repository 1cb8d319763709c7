//! Tests for pasted MySQL clusters and their rule.

use crate::survive::{Cluster, answer, import};
use serde_json::json;

const CONFIG: &str = "[mysqld]\nserver-id=1\nloose-rpl-semi-sync-master-enabled\nrpl_semi_sync_master_timeout = 1000000000000 # never\n";
const REPLICAS: &str =
    "Server_id\tHost\tPort\tMaster_id\tSlave_UUID\n2\t\t3306\t1\ta\n3\t10.1.0.3\t3306\t1\tb\n";

/// Whether writes continue, and whether any is lost.
fn ask(text: &str, kind: &str, nodes: &str) -> String {
    let question = json!({"steps": [{kind: nodes.split(',').collect::<Vec<_>>()}]});
    let result = answer(&import(text).expect("a cluster").cluster.to_pretty_json(), &question.to_string())
        .expect("an answer");
    format!("{} {}", result["writes"], result["loses_writes"]).replace('"', "")
}

#[test]
fn all_output_formats_give_the_same_cluster() {
    let batch = import(&format!("Variable_name\tValue\nrpl_semi_sync_master_enabled\tON\n{REPLICAS}"));
    assert!(batch.as_ref().is_ok_and(|own| own.notes.is_empty() && own.cluster.nodes.len() == 3));
    assert!(!format!("{batch:?}").contains("10.1"));
    for text in [
        "| Variable_name | Value |\n+---+---+\n| rpl_semi_sync_source_enabled | ON |\n1 row in set (0.00 sec)\n\
         mysql> SHOW REPLICAS;\n| Server_Id | Host | Port | Source_Id |\n| 2 | | 3306 | 1 |\n| 3 | 10.1.0.3 | 3306 | 1 |\n\
         2 rows in set (0.00 sec)",
        "*** 1. row ***\nVariable_name: rpl_semi_sync_source_enabled\n Value: ON\n*** 1. row ***\nServer_Id: 2\n\
         Host:\nPort: 3306\n*** 2. row ***\nServer_Id: 3\nHost: 10.1.0.3\nPort: 3306",
    ] {
        assert_eq!(import(text), batch, "{text}");
    }
}

#[test]
fn only_semi_synchronous_replicas_protect_commits() {
    for (clients, more, lost, expected) in [
        (2, "", "db-2", "yes no"),
        (2, "", "db-1..", "yes no"),
        (1, "", "db-1", "depends no"),
        (2, "", "db-1,db-2", "depends yes"),
        (1, "", "db-3", "depends no"),
        (0, "SET GLOBAL rpl_semi_sync_master_timeout = 1000;", "db-1", "yes yes"),
        (2, "rpl_semi_sync_master_wait_no_slave OFF", "db-1..", "yes yes"),
        (
            2,
            "Rpl_semi_sync_master_status ON\nmysql> SET GLOBAL rpl_semi_sync_master_enabled=0;",
            "db-1",
            "yes yes",
        ),
        (2, "Server version: 8.0.35 MySQL Community Server - GPL", "db-1", "yes no"),
        (2, "group_replication_group_name NULL\nread_only OFF", "db-1", "yes no"),
        (2, "[client]\n$ cat more.cnf\nbinlog_ignore_db=shop", "db-1", "yes depends"),
        (2, "binlog-do-db = shop", "db-1", "yes depends"),
    ] {
        let text = format!("{CONFIG}{REPLICAS}Rpl_semi_sync_master_clients\t{clients}\n{more}");
        assert_eq!(ask(&text, "lose", lost), expected, "{text}");
    }
}

#[test]
fn missing_output_leaves_the_result_open() {
    assert!(ask(CONFIG, "lose", "db-2").starts_with("depends"));
    assert_eq!(ask(&format!("rpl_semi_sync_source_enabled ON\n{REPLICAS}"), "lose", "db-1"), "yes depends");
}

#[test]
fn a_clean_shutdown_does_not_wait_for_replicas() {
    assert_eq!(ask(&format!("[mysqld]\n{REPLICAS}"), "stop", "db-1"), "yes yes");
}

#[test]
fn a_cluster_file_may_use_the_old_spellings() {
    let document = json!({"system": "mysql-semisync", "nodes": [{"name": "a"}], "options": {"rpl_semi_sync_master_wait_for_slave_count": 2}});
    assert_eq!(Cluster::from_value(&document).expect("a cluster").options[super::WAIT_FOR_REPLICA_COUNT], 2);
}

#[test]
fn settings_that_matter_become_assumptions() {
    for (more, expected) in [
        ("super_read_only=ON", "unused:super_read_only"),
        ("sync_binlog=0", "delayed-flush:sync_binlog"),
        ("skip_rpl_semi_sync_source_enabled", "conflict:enabled"),
        ("[xtrabackup]\nrpl_semi_sync_source_enabled=1", "unread-lines"),
        ("SET GLOBAL rpl_semi_sync_slave_enabled=0;", "change:set global"),
    ] {
        let cluster = import(&format!("{CONFIG}{more}")).expect("a cluster").cluster;
        assert!(cluster.assumptions.contains(&expected.into()), "{more}");
    }
}
