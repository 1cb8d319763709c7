use super::*;
use crate::model::{SettingValue, link_bit};
use crate::rig::Rig;
use std::f64::consts::FRAC_1_SQRT_2;

/// A graph with its known factors.
struct Known {
    nodes: usize,
    shape: Shape,
    /// The factors for: greatest degree, greatest degree + 1, Metropolis, Metropolis + 1, best constant.
    factors: [f64; 5],
}

const SCHEMES: [Scheme; 5] = [
    Scheme::MaxDegree,
    Scheme::MaxDegreeLazy,
    Scheme::Metropolis,
    Scheme::MetropolisLazy,
    Scheme::BestConstant,
];

/// The small example of Xiao and Boyd, 8 nodes and 13 links.
fn small_example() -> Shape {
    let links = [
        (0, 1),
        (1, 2),
        (2, 3),
        (0, 4),
        (1, 7),
        (1, 3),
        (4, 5),
        (4, 6),
        (2, 6),
        (3, 7),
        (5, 6),
        (6, 7),
        (1, 6),
    ];
    Shape::Drawn(links.into_iter().map(|(a, b)| link_bit(a, b)).sum())
}

#[test]
fn factors_are_those_of_the_literature() {
    let known = [
        // Published with the example: max. degree 0.7793, Metropolis 0.7743, best constant 0.7119.
        Known {
            nodes: 8,
            shape: small_example(),
            factors: [0.779_254, 0.816_045, 0.774_303, 0.812_555, 0.711_858],
        },
        Known {
            nodes: 4,
            shape: Shape::Path,
            factors: [FRAC_1_SQRT_2, 0.804_738, FRAC_1_SQRT_2, 0.804_738, FRAC_1_SQRT_2],
        },
        Known {
            nodes: 5,
            shape: Shape::Ring,
            factors: [0.809_017, 0.539_345, 0.809_017, 0.539_345, 0.447_214],
        },
        Known { nodes: 6, shape: Shape::Ring, factors: [1.0, 0.666_667, 1.0, 0.666_667, 0.6] },
        Known { nodes: 5, shape: Shape::Star, factors: [0.75, 0.8, 0.75, 0.8, 0.666_667] },
        Known { nodes: 4, shape: Shape::Complete, factors: [0.333_333, 0.0, 0.333_333, 0.0, 0.0] },
        Known { nodes: 9, shape: Shape::Grid, factors: [0.75, 0.8, 0.702_036, 0.767_423, 0.714_286] },
    ];
    for Known { nodes, shape, factors } in known {
        let graph = Graph::new(nodes, shape);
        for (scheme, factor) in SCHEMES.into_iter().zip(factors) {
            let found = graph.factor(scheme);
            assert!((found - factor).abs() < 1e-6, "{shape:?}, {scheme:?}: {found}, not {factor}");
        }
    }
    let best = Graph::new(8, small_example()).best_constant();
    assert!((best - 261_062_000).abs() < 1_000, "{best}");
}

#[test]
fn every_shape_is_in_one_piece() {
    for nodes in 1..=40 {
        for shape in [Shape::Ring, Shape::Path, Shape::Star, Shape::Complete, Shape::Grid, Shape::Random(7)] {
            let graph = Graph::new(nodes, shape);
            let (mut reached, mut edge) = (NodeSet::only(NodeId(0)), vec![0]);
            while let Some(node) = edge.pop() {
                for next in graph.neighbours(node).iter() {
                    assert!(graph.neighbours(next.index()).contains(NodeId::at(node)), "both ways");
                    if reached.insert(next) {
                        edge.push(next.index());
                    }
                }
            }
            assert_eq!(reached, NodeSet::full(nodes), "{shape:?} of {nodes}");
            assert!(graph.factor(Scheme::MetropolisLazy) < 1.0 || nodes < 2);
        }
    }
}

fn rig(weights: &[u8], settings: &[(&'static str, u8)], flaw: bool) -> Rig<Average> {
    Rig::new(weights, &[], |to| {
        for (id, choice) in settings {
            to.set(id, SettingValue::Choice(*choice));
        }
        to.set_flaw("own-degree", flaw);
    })
}

fn sum(rig: &Rig<Average>) -> i64 {
    rig.ids().map(|node| rig.node(node).conserved_mass().held).sum()
}

/// Runs rounds in step: all messages arrive, and then every node ends its round.
fn rounds(rig: &mut Rig<Average>, count: u32) {
    for _ in 0..count {
        rig.deliver_all();
        let nodes: Vec<NodeId> = rig.ids().collect();
        nodes.into_iter().for_each(|node| rig.timeout(node, Timer::Round));
    }
}

#[test]
fn the_sum_stays_to_the_last_digit() {
    for graph in 0..6 {
        for scheme in 0..7 {
            let weights = [9, 1, 4, 6, 2, 255, 0];
            let mut rig = rig(&weights, &[("graph", graph), ("shares", scheme)], false);
            let whole = sum(&rig);
            for _ in 0..60 {
                rounds(&mut rig, 1);
                assert_eq!(sum(&rig), whole, "graph {graph}, scheme {scheme}");
            }
        }
    }
}

#[test]
fn with_shares_of_ones_own_the_sum_moves() {
    let mut rig = rig(&[9, 1, 1, 1, 1], &[("graph", 2)], true);
    let whole = sum(&rig);
    rounds(&mut rig, 2);
    assert_ne!(sum(&rig), whole);
}

#[test]
fn push_sum_loses_nothing_with_a_message() {
    let mut rig = rig(&[9, 1, 4, 6, 2], &[("shares", 6)], false);
    let whole = sum(&rig);
    for round in 0..300 {
        // In every third round no message arrives.
        if round % 3 == 1 {
            rig.drop_all();
        }
        rounds(&mut rig, 1);
    }
    assert_eq!(sum(&rig), whole);
    for node in rig.ids() {
        let off = rig.node(node).current_value() - 4_400_000_000;
        assert!(off.abs() < 1_000, "{node} is off by {off}");
    }
}

#[test]
fn what_is_late_or_strange_is_said_and_changes_nothing() {
    let mut rig = rig(&[9, 1, 4, 6, 2], &[], false);
    rounds(&mut rig, 3);
    let before = rig.node(NodeId(0)).current_value();
    rig.inject(NodeId(1), NodeId(0), Value { round: 1, level: 5 });
    rig.inject(NodeId(2), NodeId(0), Value { round: 4, level: 5 });
    assert_eq!(rig.node(NodeId(0)).current_value(), before);
    assert_eq!(rig.times_fired(NodeId(0), "IgnoredLate"), 1);
    assert_eq!(rig.times_fired(NodeId(0), "IgnoredStranger"), 1);
}

#[test]
fn a_crash_leaves_the_number() {
    let mut rig = rig(&[9, 1, 4, 6, 2], &[], false);
    rounds(&mut rig, 4);
    let (whole, before) = (sum(&rig), rig.node(NodeId(3)).current_value());
    rig.crash(NodeId(3));
    rig.restart(NodeId(3));
    assert_eq!((sum(&rig), rig.node(NodeId(3)).current_value()), (whole, before));
}

/// The smallest and the greatest ratio in the system: among those that nodes hold, and those of shares that
/// were given to a neighbour but not taken yet.
fn hull(rig: &Rig<Average>) -> (i64, i64) {
    let mut said: Vec<i64> = rig.ids().map(|node| rig.node(node).current_value()).collect();
    for giver in rig.ids() {
        let Durable { total_sent, .. } = rig.node(giver).disk;
        for to in rig.config().graph.neighbours(giver.index()).iter() {
            let taken = rig.node(to).disk.total_received.get(&giver).copied().unwrap_or_default();
            // The ratio of a smaller part is not exact, as its weight is less than a thousandth.
            if total_sent.1 - taken.1 >= SHARE_WEIGHT_MIN {
                said.push(sum_over_weight(total_sent.0 - taken.0, total_sent.1 - taken.1));
            }
        }
    }
    (said.iter().min().copied().unwrap_or(0), said.iter().max().copied().unwrap_or(0))
}

#[test]
fn push_sum_stays_exact_beside_neighbours_that_are_silent_for_as_long_as_they_like() {
    for (graph, silent) in [(0, vec![0]), (2, vec![0]), (3, vec![1, 2, 5]), (4, vec![4]), (1, vec![6])] {
        let mut rig = rig(&[9, 1, 4, 6, 2, 255, 0], &[("graph", graph), ("shares", 6)], false);
        let weight =
            |rig: &Rig<Average>| rig.ids().map(|node| rig.node(node).conserved_mass().weight).sum::<i64>();
        let (whole, before) = (sum(&rig), weight(&rig));
        rounds(&mut rig, 7);
        let (mut least, mut most) = hull(&rig);
        for round in 0..600 {
            for node in &silent {
                rig.drop_from(NodeId(*node));
                rig.drop_to(NodeId(*node));
            }
            rounds(&mut rig, 1);
            let (low, high) = hull(&rig);
            let off = (least - low).max(high - most);
            assert!(off < 2_000, "graph {graph}, round {round}: {off} outside of what was held");
            (least, most) = (least.max(low), most.min(high));
        }
        assert!(
            rig.ids().any(|node| rig.times_fired(node, "KeepAll") > 0),
            "graph {graph}: nothing was held back"
        );
        rounds(&mut rig, 400);
        assert_eq!((sum(&rig), weight(&rig)), (whole, before), "graph {graph}");
        for node in rig.ids() {
            let off = rig.node(node).current_value() - whole / 7;
            assert!(off.abs() < 10_000, "graph {graph}: {node} is off by {off} in the end");
        }
    }
}

/// A node that is cut off from all others keeps its number.
#[test]
fn who_is_alone_keeps_its_number() {
    let mut rig = rig(&[9, 1, 4, 6, 2], &[("shares", 6)], false);
    rounds(&mut rig, 60);
    for _ in 0..200 {
        rig.drop_all();
        let nodes: Vec<NodeId> = rig.ids().collect();
        nodes.into_iter().for_each(|node| rig.timeout(node, Timer::Round));
    }
    for node in rig.ids() {
        let off = rig.node(node).current_value() - 4_400_000_000;
        assert!(off.abs() < 10_000, "{node} is off by {off}");
    }
}

#[test]
fn nothing_is_held_back_while_nothing_is_lost() {
    for nodes in [2, 5, 30, 101] {
        for graph in 0..5 {
            let mut rig = rig(&vec![3; nodes], &[("graph", graph), ("shares", 6), ("start", 2)], false);
            rounds(&mut rig, 40);
            assert!(
                rig.ids().all(|node| rig.times_fired(node, "KeepAll") == 0),
                "{nodes} nodes, graph {graph}"
            );
        }
    }
}

/// A node reports this flaw only where it has an effect: where two ends differ, and not with push-sum.
#[test]
fn who_weighs_by_its_own_degree_says_so_where_it_matters() {
    for (graph, shares, wrong) in [(2, 3, 5), (0, 3, 0), (1, 3, 4), (2, 6, 0)] {
        let mut rig = rig(&[9, 1, 1, 1, 1], &[("graph", graph), ("shares", shares)], true);
        let whole = sum(&rig);
        rounds(&mut rig, 3);
        let named = rig.ids().filter(|node| rig.times_fired(*node, "OwnDegree") > 0).count();
        assert_eq!(named, wrong, "graph {graph}, shares {shares}");
        assert_eq!(sum(&rig) == whole, wrong == 0, "graph {graph}, shares {shares}");
    }
}
