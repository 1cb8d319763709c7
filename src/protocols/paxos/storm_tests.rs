//! Random schedules: without flaws no property fails, and flaws are found.

use super::{ACCEPT, PREPARE, Paxos, Timer};
use crate::check::LINEARIZABLE;
use crate::model::Protocol;
use crate::quorum::{Rule, check_intersection};
use crate::rig::{RandomEventMix, Rig, TestRng};

/// Restarts all nodes and delivers all messages, with enough time-outs for all nodes to learn.
fn calm(rig: &mut Rig<Paxos>) {
    let nodes: Vec<_> = rig.ids().collect();
    for node in &nodes {
        if !rig.is_up(*node) {
            rig.restart(*node);
        }
    }
    for _ in 0..30 {
        for node in &nodes {
            rig.deliver_all();
            for timer in [Timer::Retry, Timer::Learn] {
                if rig.timer(*node, timer).is_some() {
                    rig.timeout(*node, timer);
                    rig.deliver_all();
                }
            }
        }
    }
    let accepted = nodes.iter().any(|node| rig.inspect(*node).accepted.is_some());
    let learned = nodes.iter().filter(|node| rig.inspect(**node).decided.is_some()).count();
    assert_eq!(learned, if accepted { nodes.len() } else { 0 }, "what was accepted, all learn");
}

#[test]
fn storms_with_safe_weights_break_nothing_and_calm_brings_progress() {
    for seed in 0..1_500 {
        let mut chance = TestRng(seed);
        let nodes = 2 + chance.below(5);
        let weights: Vec<u8> = (0..nodes).map(|_| chance.below(4) as u8 + u8::from(nodes < 4)).collect();
        let total = Rule::new(&weights, &[]).total().0.max(1) as usize;
        let prepare = 1 + chance.below(total);
        let accept = total - prepare + 1;
        let thresholds = [prepare as u32, accept as u32];
        assert!(check_intersection(&Rule::new(&weights, &thresholds), PREPARE, ACCEPT).meets);
        let mut rig: Rig<Paxos> = Rig::new(&weights, &thresholds, |_| {}).watch_all();
        rig.run_random_steps(seed, 500, RandomEventMix::default());
        if weights.iter().any(|weight| *weight > 0) {
            calm(&mut rig);
        }
        assert_eq!(rig.violations(), [], "seed {seed}: {weights:?} {thresholds:?}");
    }
}

/// The condition |Q1| + |Q2| > N is sufficient.
#[test]
fn flexible_quorums_are_safe() {
    for (nodes, prepare, accept) in [(10, 8, 3), (4, 3, 2), (4, 2, 3), (5, 5, 1), (5, 1, 5)] {
        let weights = vec![1; nodes];
        for seed in 0..60 {
            let mut rig: Rig<Paxos> = Rig::new(&weights, &[prepare, accept], |_| {}).watch_all();
            rig.run_random_steps(seed, 600, RandomEventMix::default());
            calm(&mut rig);
            assert_eq!(rig.violations(), [], "seed {seed}: {nodes} {prepare} {accept}");
        }
    }
}

/// The condition is also necessary.
#[test]
fn three_to_prepare_and_two_to_accept_of_five_are_not() {
    let broken = (0..400).any(|seed| {
        let mut rig: Rig<Paxos> = Rig::new(&[1; 5], &[3, 2], |_| {}).watch_all();
        rig.run_random_steps(seed, 300, RandomEventMix::default());
        rig.violated_properties().contains(&"chosen-stable")
    });
    assert!(broken);
}

#[test]
fn every_flaw_breaks_what_it_names() {
    let mix =
        RandomEventMix { crash: 25, restart: 60, duplicate: 80, request: 60, ..RandomEventMix::default() };
    // These storms do not check the clients' history.
    for flaw in Paxos::SPEC.flaws.iter().filter(|flaw| flaw.breaks != LINEARIZABLE.id) {
        let mut found = Vec::new();
        let caught = (0..3_000).find(|seed| {
            let mut rig: Rig<Paxos> =
                Rig::with_settings(3, |settings| settings.set_flaw(flaw.id, true)).watch_all();
            rig.run_random_steps(*seed, 300, mix);
            found.extend(rig.violated_properties());
            rig.violated_properties().contains(&flaw.breaks)
        });
        found.sort_unstable();
        found.dedup();
        assert!(caught.is_some(), "{} does not break {}, only {found:?}", flaw.id, flaw.breaks);
    }
}

#[test]
fn the_same_storms_without_flaws_break_nothing() {
    let mix =
        RandomEventMix { crash: 25, restart: 60, duplicate: 80, request: 60, ..RandomEventMix::default() };
    for seed in 0..1_500 {
        let mut rig: Rig<Paxos> = Rig::majority(3).watch_all();
        rig.run_random_steps(seed, 300, mix);
        assert_eq!(rig.violations(), [], "seed {seed}");
    }
}
