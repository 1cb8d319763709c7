//! Redis, MySQL, Patroni and Kafka have the real programs' time-outs, which are longer than the runs of most tests.

use quorate::catalogue::Entry;
use quorate::model::PROMOTE_TIMER_NAME;
use quorate::scenario::{Scenario, from_json};
use serde_json::{Value, json};

/// Whether a protocol is one of them.
pub fn is_system(entry: &Entry) -> bool {
    entry.spec.timer_code(PROMOTE_TIMER_NAME).is_some()
}

/// The settings that make its time-outs a fraction of a second. Other protocols need none.
pub fn short_time_outs(id: &str) -> Value {
    match id {
        "redis-sentinel" => {
            json!({"down-after-milliseconds": 180, "failover-timeout": 300, "repl-timeout": 400,
            "repl-ping-replica-period": 100, "min-replicas-max-lag": 100})
        }
        "mysql-semisync" => json!({"rpl_semi_sync_source_timeout": 300}),
        "postgresql-patroni" => {
            json!({"ttl": 400, "loop_wait": 80, "retry_timeout": 160, "wal_sender_timeout": 250})
        }
        "kafka" => json!({"replica.lag.time.max.ms": 300, "broker.session.timeout.ms": 270}),
        _ => json!({}),
    }
}

/// [`Scenario::plain`] with these.
pub fn plain(entry: &'static Entry, nodes: usize) -> Scenario {
    let mut scenario = Scenario::plain(entry, nodes);
    if is_system(entry) {
        let document = json!({"version": 1, "protocol": entry.id, "settings": short_time_outs(entry.id)});
        scenario.settings = from_json(&document.to_string()).expect("a scenario").settings;
    }
    scenario
}
