//! Reproductions of published experiments. Each is a scenario with a `sweep` and the results that the authors reported.

/// Includes a scenario file from `examples/published`.
macro_rules! document {
    ($name:literal) => {
        include_str!(concat!("../../../examples/published/", $name, ".json"))
    };
}

/// The JSON text of each published experiment, grouped by subject.
pub const PUBLISHED_EXPERIMENTS: [&str; 15] = [
    document!("raft-elections"),
    document!("raft-same-time-outs"),
    document!("raft-wide-area"),
    document!("staleness-versions"),
    document!("staleness-ssd"),
    document!("staleness-disk"),
    document!("staleness-yammer"),
    document!("staleness-wide-area"),
    document!("commit-two-phase"),
    document!("commit-two-phase-together"),
    document!("commit-paxos"),
    document!("commit-paxos-together"),
    document!("wide-area-caspaxos"),
    document!("wide-area-leader"),
    document!("weighted-voting"),
];
