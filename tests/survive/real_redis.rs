//! Outcomes observed on Redis 8.8.0 with Sentinel.
//!
//! Each host had its own loopback address. After processes were killed, the cluster had 45 s to settle, and each
//! remaining server was sent a `SET`. A fixture has seven trimmed captures, separated by blank lines: one
//! `sentinel.conf`, `SENTINEL masters`, `replicas` and `sentinels`, `INFO sentinel`, the primary's `INFO replication`,
//! and every `redis.conf`.

use quorate::survive::Answer::{self, Depends, No, Yes};
use quorate::survive::{Cluster, FailedComponent, FailureStep, import};

/// Each layout, with sequences of failures and whether writes were accepted afterwards. Spaces separate the steps.
const LAYOUTS: [(&str, [(&str, Answer); 3]); 6] = [
    // Three hosts, each with a server and a sentinel. In the last row, the real cluster stopped after losing the
    // promoted replica. Either replica can be promoted, so the loss of a named one has no definite result.
    (
        include_str!("real_redis/layout-1.txt"),
        [("@redis-1", Yes), ("@redis-1,@redis-2", No), ("@redis-1 @preferred", Depends)],
    ),
    // Two hosts, with two sentinels on the primary's host.
    (include_str!("real_redis/layout-2.txt"), [("@redis-1", No), ("redis-1", Yes), ("@redis-2 redis-1", No)]),
    // Both replicas have priority 0.
    (
        include_str!("real_redis/layout-3.txt"),
        [("@redis-1", No), ("redis-1", No), ("@redis-2,@redis-3", Yes)],
    ),
    // Two servers with `min-replicas-to-write 1`, and a third host with only a sentinel.
    (include_str!("real_redis/layout-4.txt"), [("@redis-1", No), ("@redis-2", No), ("lone redis-1", No)]),
    // The quorum is 3 of 3.
    (
        include_str!("real_redis/layout-5.txt"),
        [("@redis-1", No), ("redis-1 preferred", Yes), ("@redis-3 redis-1", No)],
    ),
    // The priorities are 0 and 10, and the sentinels have their own hosts.
    (
        include_str!("real_redis/layout-6.txt"),
        [("@redis-1,sentinel-1", Yes), ("@redis-1 @preferred", No), ("sentinel-1,sentinel-2 @redis-1", No)],
    ),
];

/// A process, or with `@` its host. `preferred` is the best replica, and `lone` is a sentinel on a host without a server.
fn loss(cluster: &Cluster, name: &str) -> FailedComponent {
    let (nodes, mut all) = (&cluster.nodes, 0..cluster.nodes.len());
    let node = match name.trim_start_matches('@') {
        "preferred" => all
            .filter(|own| !nodes[*own].arbiter)
            .max_by(|a, b| nodes[*a].priority.total_cmp(&nodes[*b].priority)),
        "lone" => {
            all.max_by_key(|own| nodes.iter().all(|other| other.arbiter || other.site != nodes[*own].site))
        }
        name => all.find(|own| nodes[*own].name == name),
    };
    let node = node.expect("a node");
    nodes[node]
        .site
        .filter(|_| name.starts_with('@'))
        .map_or(FailedComponent::Node(node), FailedComponent::Site)
}

fn writes(cluster: &Cluster, steps: &str) -> Answer {
    let step = |names: &str| FailureStep::lose(names.split(',').map(|name| loss(cluster, name)).collect());
    cluster.after(&steps.split(' ').map(step).collect::<Vec<_>>()).writes
}

#[test]
fn a_complete_paste_gets_the_real_answer_in_any_order() {
    for (text, rows) in LAYOUTS {
        let mut parts: Vec<&str> = text.split("\n\n").collect();
        for _ in 0..parts.len() {
            parts.rotate_left(1);
            let imported = import(&parts.join("\n")).expect("a cluster");
            assert!(imported.notes.is_empty(), "{imported:?}");
            for (steps, real) in rows {
                assert_eq!(writes(&imported.cluster, steps), real, "{steps}: {parts:?}");
            }
        }
    }
}

#[test]
fn a_partial_paste_gets_the_real_answer_or_depends() {
    const ONLY_REDIS_CONF: u32 = 1 << 6;
    for (text, rows) in LAYOUTS {
        for set in (1..1 << 7).filter(|set| *set != ONLY_REDIS_CONF) {
            let parts = text.split("\n\n").enumerate().filter(|(index, _)| set >> index & 1 == 1);
            let paste = parts.map(|(_, part)| part).collect::<Vec<_>>().join("\n");
            let cluster = import(&paste).expect("a cluster").cluster;
            for (steps, real) in rows {
                assert!([real, Depends].contains(&writes(&cluster, steps)), "{steps}: {paste}");
            }
        }
    }
}
