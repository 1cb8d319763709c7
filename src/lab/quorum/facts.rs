//! Computes the overlap, fault tolerance and minimal quorums of a read/write quorum system, from either weights or
//! quorum expressions.

use super::bdd::{BDD_TRUE, Bdd, BddId, BddTable};
use super::expr_analysis::build_bdds;
use super::spec::{READ, WRITE};
use super::{
    MINIMAL_LISTED_MAX, MinimalQuorumStats, Phase, QuorumAnalysisError, Rule, availability,
    check_intersection, live_sets_by_size, minimal_profile, minimal_quorums, power, survival,
};
use crate::model::{NodeId, NodeSet};

/// The node failure probabilities for which availability is reported, each with its JSON key.
pub(super) const FAILURE_PROBABILITIES: [(&str, f64); 4] =
    [("0.01", 0.01), ("0.1", 0.1), ("0.3", 0.3), ("0.5", 0.5)];

/// Two quorums that share no node, if there are any.
type DisjointPair = Option<(NodeSet, NodeSet)>;

/// The analysis of the read and write phases, separately and together.
pub(super) struct ReadWriteQuorumAnalysis {
    /// A read quorum and a write quorum that are disjoint, if there are any.
    pub disjoint_read_write: DisjointPair,
    pub disjoint_reads: DisjointPair,
    pub disjoint_writes: DisjointPair,
    pub combined_tolerance: PhaseFaultTolerance,
    pub phases: [PhaseQuorumMetrics; 2],
}

/// The failures that a phase, or both together, can survive.
pub(super) struct PhaseFaultTolerance {
    /// How many arbitrary node failures are tolerated, or `None` if there is no quorum.
    pub resilience: Option<u32>,
    /// The nodes whose individual failure is tolerated.
    pub tolerated_single_failures: NodeSet,
    /// The probability that a quorum is up, for each entry in [`FAILURE_PROBABILITIES`].
    pub availability: [f64; FAILURE_PROBABILITIES.len()],
}

pub(super) struct PhaseQuorumMetrics {
    pub tolerance: PhaseFaultTolerance,
    /// The minimal quorums, sorted by size and then by nodes; `None` if there are too many.
    pub minimal_quorums: Option<Vec<NodeSet>>,
    pub minimal_quorum_stats: MinimalQuorumStats,
    pub quorum_counts_by_size: Vec<u128>,
    pub voting_power: Vec<f64>,
}

impl ReadWriteQuorumAnalysis {
    /// # Errors
    ///
    /// Analyses the read and write quorums of `rule`. Fails if the rule uses quorum expressions whose decision
    /// diagrams become too large.
    pub(crate) fn from_rule(rule: &Rule) -> Result<Self, QuorumAnalysisError> {
        if rule.phase_exprs().is_empty() { Ok(Self::from_weights(rule)) } else { Self::from_bdds(rule) }
    }

    fn from_weights(rule: &Rule) -> Self {
        let survived = |phases: &[Phase]| {
            let seen = survival(rule, phases);
            PhaseFaultTolerance {
                resilience: seen.available.then_some(seen.any),
                tolerated_single_failures: seen.single,
                availability: FAILURE_PROBABILITIES.map(|(_, down)| availability(rule, phases, 1.0 - down)),
            }
        };
        let of_phase = |phase| PhaseQuorumMetrics {
            tolerance: survived(&[phase]),
            minimal_quorums: minimal_quorums(rule, phase),
            minimal_quorum_stats: minimal_profile(rule, phase),
            quorum_counts_by_size: live_sets_by_size(rule, phase),
            voting_power: power(rule, phase),
        };
        Self {
            disjoint_read_write: check_intersection(rule, READ, WRITE).disjoint,
            disjoint_reads: check_intersection(rule, READ, READ).disjoint,
            disjoint_writes: check_intersection(rule, WRITE, WRITE).disjoint,
            combined_tolerance: survived(&[READ, WRITE]),
            phases: [READ, WRITE].map(of_phase),
        }
    }

    /// Analyses any rule using decision diagrams that share one table.
    fn from_bdds(rule: &Rule) -> Result<Self, QuorumAnalysisError> {
        let nodes = rule.nodes();
        let (mut table, phases) = build_bdds(&[(rule, READ), (rule, WRITE)])?;
        let (read, write) = (phases[0], phases[1]);
        let both = table.conjunction(read, write)?;
        Ok(Self {
            disjoint_read_write: table.find_disjoint_quorums(read, write)?,
            disjoint_reads: table.find_disjoint_quorums(read, read)?,
            disjoint_writes: table.find_disjoint_quorums(write, write)?,
            combined_tolerance: compute_fault_tolerance(&table.extract_bdd(both), nodes),
            phases: [analyze_phase(&mut table, read, nodes)?, analyze_phase(&mut table, write, nodes)?],
        })
    }
}

fn compute_fault_tolerance(quorums: &Bdd, nodes: usize) -> PhaseFaultTolerance {
    let without = |node: &NodeId| NodeSet::full(nodes).minus(NodeSet::only(*node));
    PhaseFaultTolerance {
        resilience: quorums.resilience(),
        tolerated_single_failures: NodeId::all(nodes)
            .filter(|node| quorums.is_quorum(without(node)))
            .collect(),
        availability: FAILURE_PROBABILITIES.map(|(_, down)| quorums.availability(1.0 - down)),
    }
}

fn analyze_phase(
    table: &mut BddTable,
    phase: BddId,
    nodes: usize,
) -> Result<PhaseQuorumMetrics, QuorumAnalysisError> {
    debug_assert!(phase != BDD_TRUE, "the empty set decides nothing");
    let quorums = table.extract_bdd(phase);
    let minimal = table.minimal_quorums(phase)?;
    let minimal = table.extract_bdd(minimal);
    let minimal_quorum_stats = minimal.count_and_size_range();
    let listed = (minimal_quorum_stats.count <= MINIMAL_LISTED_MAX as u128).then(|| minimal.enumerate_sets());
    let swings = quorums.banzhaf_swings();
    let all: u128 = swings.iter().sum();
    Ok(PhaseQuorumMetrics {
        tolerance: compute_fault_tolerance(&quorums, nodes),
        minimal_quorums: listed,
        minimal_quorum_stats,
        quorum_counts_by_size: quorums.quorum_counts_by_size(),
        voting_power: swings.iter().map(|own| *own as f64 / all.max(1) as f64).collect(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::quorum::Expr;
    use crate::quorum::minimal::sort_quorums;

    fn drawing(mut state: u32) -> impl FnMut(usize) -> usize {
        move |below| {
            state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            (state >> 16) as usize % below
        }
    }

    fn close(one: &[f64], other: &[f64]) -> bool {
        one.len() == other.len() && one.iter().zip(other).all(|(one, other)| (one - other).abs() < 1e-12)
    }

    /// Compares the two independent computations: tables by weight, and decision diagrams.
    #[test]
    fn votes_two_ways() {
        let mut draw = drawing(7);
        for _ in 0..300 {
            let nodes = 1 + draw(9);
            let weights: Vec<u8> = (0..nodes).map(|_| draw(5) as u8).collect();
            let total: u32 = weights.iter().copied().map(u32::from).sum();
            let rule = Rule::new(&weights, &[0; 2].map(|_| 1 + draw(total as usize + 1) as u32));
            let (one, other) =
                (ReadWriteQuorumAnalysis::from_weights(&rule), ReadWriteQuorumAnalysis::from_bdds(&rule));
            let other = other.expect("small");
            assert_eq!(
                (one.disjoint_read_write, one.disjoint_reads, one.disjoint_writes),
                (other.disjoint_read_write, other.disjoint_reads, other.disjoint_writes),
                "{rule:?}"
            );
            let same_survived = |one: &PhaseFaultTolerance, other: &PhaseFaultTolerance| {
                assert_eq!(
                    (one.resilience, one.tolerated_single_failures),
                    (other.resilience, other.tolerated_single_failures),
                    "{rule:?}"
                );
                assert!(close(&one.availability, &other.availability), "{rule:?}");
            };
            same_survived(&one.combined_tolerance, &other.combined_tolerance);
            for (one, other) in one.phases.iter().zip(&other.phases) {
                same_survived(&one.tolerance, &other.tolerance);
                assert_eq!(
                    (&one.minimal_quorums, one.minimal_quorum_stats),
                    (&other.minimal_quorums, other.minimal_quorum_stats),
                    "{rule:?}"
                );
                assert_eq!(one.quorum_counts_by_size, other.quorum_counts_by_size, "{rule:?}");
                assert!(close(&one.voting_power, &other.voting_power), "{rule:?}");
            }
        }
    }

    fn two(nodes: usize, rules: &[Expr; 2]) -> Rule {
        Rule::majority(nodes, 2).with(rules.each_ref().map(|rule| Some(rule.clone())).into())
    }

    /// Compares random rules, in which nodes may occur more than once, with an enumeration of all sets.
    #[test]
    fn rules_as_their_sets_have_it() {
        fn rule(draw: &mut impl FnMut(usize) -> usize, depth: usize) -> Expr {
            if depth == 0 || draw(4) == 0 {
                return Expr::Node(NodeId::at(draw(6)));
            }
            let of: Vec<Expr> = (0..1 + draw(4)).map(|_| rule(draw, depth - 1)).collect();
            Expr::choose(1 + draw(of.len()), of)
        }
        let mut draw = drawing(11);
        for _ in 0..300 {
            let rules = [rule(&mut draw, 3), rule(&mut draw, 2)];
            let facts = ReadWriteQuorumAnalysis::from_rule(&two(6, &rules)).expect("small");
            let mut sets: Vec<NodeSet> = (0..64).map(NodeSet::from_bits).collect();
            sort_quorums(&mut sets);
            let needs_all = |rule: &Expr, set: NodeSet| {
                rule.is_quorum(set) && set.iter().all(|node| !rule.is_quorum(set.minus(NodeSet::only(node))))
            };
            let minimal = rules
                .each_ref()
                .map(|rule| sets.iter().copied().filter(|set| needs_all(rule, *set)).collect::<Vec<_>>());
            for (phase, rule) in rules.iter().enumerate() {
                let seen = &facts.phases[phase];
                assert_eq!(seen.minimal_quorums.as_ref(), Some(&minimal[phase]), "{rule:?}");
                let stopped = |set: &&NodeSet| !rule.is_quorum(NodeSet::full(6).minus(**set));
                let fewest = sets.iter().find(stopped).map(|set| set.len() as u32 - 1);
                assert_eq!(seen.tolerance.resilience, fewest, "{rule:?}");
                let live = (0..=6).map(|size| {
                    sets.iter().filter(|set| set.len() == size && rule.is_quorum(**set)).count() as u128
                });
                assert_eq!(seen.quorum_counts_by_size, live.collect::<Vec<_>>(), "{rule:?}");
            }
            let [reads, writes] = &minimal;
            let apart = reads.iter().find_map(|read| {
                writes.iter().find(|write| read.and(**write).is_empty()).map(|write| (*read, *write))
            });
            assert_eq!(facts.disjoint_read_write, apart, "{rules:?}");
        }
    }

    #[test]
    fn what_is_too_large_says_so() {
        // Each of the 90 sums has three nodes that are far apart in the order, so the diagram cannot be
        // simplified on the way.
        let node = |place: usize| Expr::Node(NodeId::at(place % 90));
        let rule = Expr::all(
            (0..90).map(|i| Expr::any(vec![node(i), node(i * 7 + 3), node(i * 31 + 11)])).collect(),
        );
        assert_eq!(
            ReadWriteQuorumAnalysis::from_rule(&two(90, &[rule.clone(), rule])).err(),
            Some(QuorumAnalysisError::TooLarge)
        );
    }
}
