//! Redis, MySQL, PostgreSQL and Kafka: against the real programs, and in storms.

mod documents;
mod recovery;
mod rows;
mod search;
mod settings;
mod storms;
mod trial;

use crate::support::oracles;

/// Each row of `tests/oracles/failover.jsonl` for the four systems has all of its outcome in our run.
#[test]
fn oracle() {
    let all: Vec<_> = oracles::rows("failover.jsonl").into_iter().filter(rows::is_modelled).collect();
    let wrong: Vec<String> = all.iter().flat_map(rows::differences).collect();
    assert!(wrong.is_empty(), "of {} rows:\n{}", all.len(), wrong.join("\n"));
    assert!(!all.is_empty());
}
