//! Random deliveries, losses, repetitions, crashes and time-outs.

use super::*;
use crate::rig::{RandomEventMix, TestRng};

/// Weights and thresholds with which prepare quorums intersect accept quorums; no other intersection is
/// ensured.
fn flexible(chance: &mut TestRng) -> (Vec<u8>, [u32; 2]) {
    let nodes = 1 + chance.below(5);
    let mut weights: Vec<u8> = (0..nodes).map(|_| chance.below(4) as u8).collect();
    weights[0] += 1;
    let total: usize = weights.iter().map(|weight| usize::from(*weight)).sum();
    let prepare = 1 + chance.below(total);
    (weights, [prepare as u32, (total - prepare + 1) as u32])
}

fn storm(seed: u64, steps: u32, flaw: Option<&'static str>, mix: RandomEventMix) -> Rig<MultiPaxos> {
    let mut chance = TestRng(seed);
    let (weights, thresholds) = match flaw {
        None => flexible(&mut chance),
        Some(_) => (vec![1; 3], [2, 2]),
    };
    let mut rig = Rig::<MultiPaxos>::new(&weights, &thresholds, |settings| {
        // Time does not pass evenly here, so leases are off.
        settings.set("window", SettingValue::Number(1 + chance.below(6) as u32));
        settings.set("snapshot", SettingValue::Number([0, 0, 1, 5][chance.below(4)]));
        if let Some(id) = flaw {
            settings.set_flaw(id, true);
        }
    })
    .watch_all()
    .after_each(MultiPaxos::invariants);
    rig.run_random_steps(seed, steps, mix);
    rig
}

#[test]
fn no_storm_breaks_anything() {
    let mut decided = 0;
    for seed in 0..300 {
        let mix = if seed % 2 == 0 {
            RandomEventMix::default()
        } else {
            RandomEventMix { timeout: 20, request: 80, ..RandomEventMix::default() }
        };
        let rig = storm(seed, 2_000, None, mix);
        let found = rig.violations().first();
        let found = found.map(|violation| violation.witness.sentence(crate::model::Lang::En));
        assert_eq!(found, None, "seed {seed}");
        for node in rig.ids() {
            assert_eq!(rig.disk(node), &rig.node(node).node.durable, "seed {seed}: {node}'s disk");
        }
        decided += rig.decisions().len();
    }
    assert!(decided > 20_000, "storms in which little happens prove little: {decided}");
}

/// The condition |Q1| + |Q2| > N is sufficient and necessary: quorums of the same phase need not intersect.
#[test]
fn flexible_quorums_are_safe_and_smaller_ones_are_not() {
    for (nodes, prepare, accept) in [(10, 8, 3), (4, 3, 2), (4, 2, 3)] {
        for seed in 0..20 {
            let mut rig = Rig::<MultiPaxos>::new(&vec![1; nodes], &[prepare, accept], |_| {}).watch_all();
            rig.run_random_steps(seed, 1_500, RandomEventMix::default());
            assert_eq!(rig.violations(), [], "seed {seed}: {nodes} {prepare} {accept}");
        }
    }
    let broken = (0..2_000).any(|seed| {
        let mut rig = Rig::<MultiPaxos>::new(&[1; 5], &[3, 2], |_| {}).watch_all();
        rig.run_random_steps(seed, 1_500, RandomEventMix::default());
        rig.violated_properties().contains(&"state-machine-safety")
    });
    assert!(broken, "three to prepare and two to accept of five");
}

#[test]
fn after_the_storm_everything_is_the_same_everywhere() {
    for seed in 0..60 {
        let mut rig = storm(seed, 1_500, None, RandomEventMix::default());
        for node in rig.ids() {
            if !rig.is_up(node) {
                rig.restart(node);
            }
        }
        rig.drop_all();
        let mut leader = s(1);
        for _ in 0..40 {
            for node in rig.ids() {
                if rig.timer(node, Timer::Heartbeat).is_some() {
                    beat(&mut rig, node);
                }
            }
            match rig.ids().find(|node| rig.inspect(*node).leads) {
                Some(node) => leader = node,
                None => {
                    rig.timeout(leader, Timer::Election);
                    rig.deliver_all();
                }
            }
        }
        let id = rig.request(leader, write(99));
        rig.deliver_all();
        for _ in 0..12 {
            beat(&mut rig, leader);
        }
        assert_eq!(rig.reply(id), Some(Outcome::Done), "seed {seed}");
        for node in rig.ids() {
            assert_eq!(chosen(&rig, node), chosen(&rig, leader), "seed {seed}: {node}");
            assert_eq!(rig.node(node).node.machine, rig.node(leader).node.machine, "seed {seed}: {node}");
            assert!(rig.node(node).node.durable.beyond.is_empty(), "seed {seed}: {node}");
        }
        assert_eq!(rig.violated_properties(), [] as [&str; 0]);
    }
}

#[test]
fn flaws_of_order_are_caught() {
    for (id, breaks) in [("skips-gaps", "no-gap"), ("fresh-first", "state-machine-safety")] {
        let caught = (0..2_000).any(|seed| {
            storm(seed, 1_500, Some(id), RandomEventMix::default()).violated_properties().contains(&breaks)
        });
        assert!(caught, "{id}");
    }
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let (one, two) =
        (storm(7, 2_000, None, RandomEventMix::default()), storm(7, 2_000, None, RandomEventMix::default()));
    assert_eq!(one.decisions(), two.decisions());
    one.ids().for_each(|node| assert_eq!(one.node(node), two.node(node)));
}
