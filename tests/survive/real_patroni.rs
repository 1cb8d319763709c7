//! Outcomes observed on Patroni 4.1.6 with PostgreSQL 18.6 and etcd 3.4.16.
//!
//! Each host was a separate loopback address, and each sequence ran on a new cluster. Losing a server killed every
//! process on its host with SIGKILL. An `INSERT` was tried on every server 50 s and 65 s after each step (`ttl` was 20 s).
//! The fixtures are the programs' output before the failures, and the last server's `patroni.yml` without paths,
//! credentials and unrelated settings.

use quorate::survive::Answer::{self, Depends, No, Yes};
use quorate::survive::{FailureStep, import};

/// Checks whether writes are accepted. Commas separate simultaneous losses, and spaces separate steps.
///
/// The three commands together must give the observed answer. Any other subset may also give "depends".
fn check(fixture: &str, rows: &[(&str, Answer)]) {
    let outputs: Vec<_> = fixture.split("$ ").filter_map(|part| Some(part.split_once('\n')?.1)).collect();
    // Only the member list and `patroni.yml` describe servers.
    for subset in (1..16).filter(|subset| subset & 0b1001 != 0) {
        let text: String =
            (0..4).filter(|index| subset >> index & 1 == 1).map(|index| outputs[index]).collect();
        let imported = import(&text).expect(&text);
        assert_eq!(imported.notes, [], "{text}");
        for (losses, observed) in rows {
            let step = |step: &str| {
                step.split(',')
                    .map(|name| imported.cluster.loss(name).ok())
                    .collect::<Option<_>>()
                    .map(FailureStep::lose)
            };
            // A partial input may not mention every node.
            let steps: Option<Vec<_>> = losses.split(' ').map(step).collect();
            let answer = steps.map_or(Depends, |steps| imported.cluster.after(&steps).writes);
            let is_complete = subset & 0b111 == 0b111;
            assert!(answer == *observed || answer == Depends && !is_complete, "{losses}: {answer:?}\n{text}");
        }
    }
}

#[test]
fn shared_hosts() {
    check(
        include_str!("real_patroni/shared-hosts.txt"),
        &[("pg1", Yes), ("pg1 pg3", No), ("pg2,pg3", No), ("etcd2,etcd3", No)],
    );
}

#[test]
fn failsafe() {
    check(
        include_str!("real_patroni/failsafe.txt"),
        &[
            ("etcd2,etcd3", Yes),
            ("etcd2,etcd3 pg3", No),
            ("pg2,pg3", No),
            ("pg1", Yes),
            ("pg1 pg3", No),
            ("pg2", Yes),
            ("pg2 pg3", No),
        ],
    );
}

#[test]
fn strict_nosync() {
    check(
        include_str!("real_patroni/strict-nosync.txt"),
        &[
            ("pg1", Yes),
            ("pg2", Yes),
            ("pg3", Yes),
            ("pg3 etcd4", No),
            ("pg1,pg2", No),
            ("pg2 pg1", No),
            ("pg1 pg3", No),
        ],
    );
}

#[test]
fn standby_names() {
    check(
        include_str!("real_patroni/standby-names.txt"),
        &[("pg1", No), ("pg2", No), ("etcd3", Yes), ("etcd3 etcd2", No)],
    );
}

#[test]
fn paused() {
    check(include_str!("real_patroni/paused.txt"), &[("pg1", No), ("pg2,pg3", Yes), ("etcd2,etcd3", Yes)]);
}

#[test]
fn two_synchronous() {
    check(
        include_str!("real_patroni/two-synchronous.txt"),
        &[("pg1,pg2", Yes), ("pg2,pg3", Yes), ("pg2,pg3 etcd4,etcd5", No), ("pg1", Yes), ("pg1 pg3", Yes)],
    );
}
