//! What must hold for every protocol of the catalogue, and whole runs of single ones.

mod assumptions;
mod byzantine;
mod cap;
mod catalogue;
mod clock_jumps;
mod digests;
mod failover;
mod first_logs;
mod golden_traces;
mod published;
mod schedules;
mod sentences;

// The tests that run whole scenarios of a single protocol lie in its folder.
#[path = "../../src/protocols/average/tests/runs.rs"]
mod average;
#[path = "../../src/protocols/caspaxos/tests/runs.rs"]
mod caspaxos;
#[path = "../../src/protocols/commit/tests/runs.rs"]
mod commit;
#[path = "../../src/protocols/dynamic_voting/tests/runs.rs"]
mod dynamic_voting;
#[path = "../../src/protocols/locking/tests/runs.rs"]
mod locking;
#[path = "../../src/protocols/raft/tests/runs.rs"]
mod raft;
#[path = "../../src/protocols/replicated_commit/tests/runs.rs"]
mod replicated_commit;
#[path = "../../src/protocols/versions/tests/runs.rs"]
mod versions;
#[path = "../../src/protocols/zab/tests/runs.rs"]
mod zab;
