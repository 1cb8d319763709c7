//! The published experiments that can be run again: scenarios with a `sweep` and the figures of others.

/// A document of `examples/published`.
macro_rules! document {
    ($name:literal) => {
        include_str!(concat!("../../../examples/published/", $name, ".json"))
    };
}

/// The documents, those on the same subject together.
pub const PUBLISHED: [&str; 15] = [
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
