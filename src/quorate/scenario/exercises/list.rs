//! The programming exercises, with their tasks, code templates and initial scenarios.

use super::Exercise;

/// The exercises of the course, in their order.
pub static EXERCISES: &[Exercise] = &[
    Exercise {
        id: "register",
        title: text!("A register that survives a crash"),
        task: text!(
            "Implement a key-value store on one node. Reply immediately to every read, write and \
             compare-and-set. The node can crash at any time and must never lose an acknowledged write."
        ),
        template: include_str!("register.js"),
        scenario_json: r#"{"nodes": 1, "duration": 600, "faults": [{"crash": "S1", "from": 120, "until": 140}],
            "clients": [{"limit": 2}, {"reads": 100, "start": 80, "think": 100}]}"#,
    },
    Exercise {
        id: "weighted-vote",
        title: text!("A weighted vote"),
        task: text!(
            "Each write proposes a value. If a quorum (over half the weight) can vote for it, decide it \
             within 500 ms and notify all nodes. Votes may split, but never decide two values. Never \
             acknowledge a losing write or reject the winning one."
        ),
        template: include_str!("weighted-vote.js"),
        scenario_json: r#"{"weights": [3, 2, 1, 1, 1], "duration": 500, "clients": [{"limit": 1, "target": "S3", "start": 10}],
            "claims": ["clean"]}"#,
    },
    Exercise {
        id: "election",
        title: text!("A leader election"),
        task: text!(
            "Elect a leader within one second if, and only if, a weighted quorum is connected. Keep the \
             same leader while there are no faults, and replace it if it fails. A term must never have two \
             leaders."
        ),
        template: include_str!("election.js"),
        scenario_json: r#"{"nodes": 3, "duration": 1500, "clients": []}"#,
    },
    Exercise {
        id: "log",
        title: text!("A replicated log"),
        task: text!(
            "Leader election is provided. Replicate and commit the leader’s log on all nodes. Reply to a \
             request once it is committed, and never apply it twice. Committed entries must never change. \
             Any quorum must resume service within one second."
        ),
        template: include_str!("log.js"),
        scenario_json: r#"{"nodes": 3, "duration": 1500, "clients": [{"start": 300, "think": 100}]}"#,
    },
    Exercise {
        id: "reads",
        title: text!("Reads that are never stale"),
        task: text!(
            "Log replication is provided. Serve reads without appending entries. A read must see every \
             write acknowledged before it began, even on a deposed leader. Do not rely on clocks or \
             timers."
        ),
        template: include_str!("reads.js"),
        scenario_json: r#"{"nodes": 3, "duration": 1500,
            "clients": [{"start": 300, "think": 200}, {"start": 400, "think": 100, "reads": 100}]}"#,
    },
];

/// A complete example script that users can adapt to write their own protocol.
pub(crate) static EXAMPLE_SCRIPT: Exercise = Exercise {
    id: "example",
    title: text!("Your own node"),
    task: text!("Every node runs the same code. Edit it to see how the run changes."),
    template: include_str!("example.js"),
    scenario_json: r#"{"nodes": 3, "duration": 1000, "clients": [{"reads": 40, "think": 100}]}"#,
};
