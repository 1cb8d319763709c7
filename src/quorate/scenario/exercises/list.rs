//! The exercises: their tasks, their code, and the runs in which they open.

use super::Exercise;

/// The exercises of the course, in their order.
pub static EXERCISES: &[Exercise] = &[
    Exercise {
        id: "register",
        title: text!("A register that survives a crash"),
        task: text!(
            "One node stores values under keys. Answer every read, write and compare-and-set at once. The \
             node can crash at any moment, and must never forget a write that it has answered."
        ),
        template: include_str!("register.js"),
        conditions: r#"{"nodes": 1, "duration": 600, "faults": [{"crash": "S1", "from": 120, "until": 140}],
            "clients": [{"limit": 2}, {"reads": 100, "start": 80, "think": 100}]}"#,
    },
    Exercise {
        id: "weighted-vote",
        title: text!("A weighted vote"),
        task: text!(
            "A client’s write proposes a value. Decide it within 500 ms if a quorum can vote for it: nodes \
             with over half of all weight. Tell all nodes. A split vote may decide nothing, but two values must never be decided."
        ),
        template: include_str!("weighted-vote.js"),
        conditions: r#"{"weights": [3, 2, 1, 1, 1], "duration": 500, "clients": [{"limit": 1, "target": "S3", "start": 10}],
            "claims": ["clean"]}"#,
    },
    Exercise {
        id: "election",
        title: text!("A leader election"),
        task: text!(
            "Elect a leader within a second wherever a quorum by weight is connected, and nowhere else. Keep \
             it while nothing fails, and replace it when it is gone. No term may ever have two leaders."
        ),
        template: include_str!("election.js"),
        conditions: r#"{"nodes": 3, "duration": 1500, "clients": []}"#,
    },
    Exercise {
        id: "log",
        title: text!("A replicated log"),
        task: text!(
            "The election is given. Copy the leader’s log to all nodes, and answer a request once its entry \
             is committed by a quorum. A committed entry must never change. After a fault, serve clients \
             again within a second."
        ),
        template: include_str!("log.js"),
        conditions: r#"{"nodes": 3, "duration": 1500, "clients": [{"start": 300, "think": 100}]}"#,
    },
    Exercise {
        id: "reads",
        title: text!("Reads that are never stale"),
        task: text!(
            "The log is given. Answer reads without adding entries to it. A read must see every write that \
             was answered before it began, even at a leader that has been replaced. Do not trust clocks or \
             timers."
        ),
        template: include_str!("reads.js"),
        conditions: r#"{"nodes": 3, "duration": 1500,
            "clients": [{"start": 300, "think": 200}, {"start": 400, "think": 100, "reads": 100}]}"#,
    },
];

/// A script for free play. Nothing in it is left to do.
pub(crate) static EXAMPLE: Exercise = Exercise {
    id: "example",
    title: text!("Your own node"),
    task: text!("Every node runs the same code. Change it, and the run changes."),
    template: include_str!("example.js"),
    conditions: r#"{"nodes": 3, "duration": 1000, "clients": [{"reads": 40, "think": 100}]}"#,
};
