//! Computes the overlap, fault tolerance and minimal quorums of a read/write quorum system, from either weights or
//! quorum expressions.

use super::diagram::{ALWAYS, Diagram, Root, Table};
use super::minimal::sort_quorums;
use super::others::diagrams;
use super::spec::{READ, WRITE};
use super::{
    MINIMAL_LISTED_MAX, MinimalProfile, Phase, Rule, Unanswered, availability, live_sets_by_size, meeting,
    minimal_profile, minimal_quorums, power, survival,
};
use crate::model::{NodeId, NodeSet};

/// The node failure probabilities for which availability is reported, each with its JSON key.
pub(super) const DOWN: [(&str, f64); 4] = [("0.01", 0.01), ("0.1", 0.1), ("0.3", 0.3), ("0.5", 0.5)];

/// Two quorums that share no node, if there are any.
type Apart = Option<(NodeSet, NodeSet)>;

/// The analysis of the read and write phases, separately and together.
pub(super) struct Facts {
    /// A read quorum and a write quorum that are disjoint, if there are any.
    pub across: Apart,
    pub reads: Apart,
    pub writes: Apart,
    pub both: Survived,
    pub phases: [PhaseFacts; 2],
}

/// The failures that a phase, or both together, can survive.
pub(super) struct Survived {
    /// How many arbitrary node failures are tolerated, or `None` if there is no quorum.
    pub resilience: Option<u32>,
    /// The nodes whose individual failure is tolerated.
    pub single: NodeSet,
    /// The probability that a quorum is up, for each entry in [`FAILURE_PROBABILITIES`].
    pub availability: [f64; DOWN.len()],
}

pub(super) struct PhaseFacts {
    pub survived: Survived,
    /// The minimal quorums, sorted by size and then by nodes; `None` if there are too many.
    pub minimal: Option<Vec<NodeSet>>,
    pub profile: MinimalProfile,
    pub live_by_size: Vec<u128>,
    pub power: Vec<f64>,
}

impl Facts {
    /// # Errors
    ///
    /// Analyses the read and write quorums of `rule`. Fails if the rule uses quorum expressions whose decision
    /// diagrams become too large.
    pub fn of(rule: &Rule) -> Result<Self, Unanswered> {
        if rule.others().is_empty() { Ok(Self::of_votes(rule)) } else { Self::of_diagrams(rule) }
    }

    fn of_votes(rule: &Rule) -> Self {
        let survived = |phases: &[Phase]| {
            let seen = survival(rule, phases);
            Survived {
                resilience: seen.available.then_some(seen.any),
                single: seen.single,
                availability: DOWN.map(|(_, down)| availability(rule, phases, 1.0 - down)),
            }
        };
        let of_phase = |phase| PhaseFacts {
            survived: survived(&[phase]),
            minimal: minimal_quorums(rule, phase),
            profile: minimal_profile(rule, phase),
            live_by_size: live_sets_by_size(rule, phase),
            power: power(rule, phase),
        };
        Self {
            across: meeting(rule, READ, WRITE).disjoint,
            reads: meeting(rule, READ, READ).disjoint,
            writes: meeting(rule, WRITE, WRITE).disjoint,
            both: survived(&[READ, WRITE]),
            phases: [READ, WRITE].map(of_phase),
        }
    }

    /// Analyses any rule using decision diagrams that share one table.
    fn of_diagrams(rule: &Rule) -> Result<Self, Unanswered> {
        let nodes = rule.nodes();
        let (mut table, phases) = diagrams(&[(rule, READ), (rule, WRITE)])?;
        let (read, write) = (phases[0], phases[1]);
        let both = table.both(read, write)?;
        Ok(Self {
            across: table.disjoint(read, write)?,
            reads: table.disjoint(read, read)?,
            writes: table.disjoint(write, write)?,
            both: survived(&table.diagram(both), nodes),
            phases: [phase_facts(&mut table, read, nodes)?, phase_facts(&mut table, write, nodes)?],
        })
    }
}

fn survived(quorums: &Diagram, nodes: usize) -> Survived {
    let without = |node: &NodeId| NodeSet::full(nodes).minus(NodeSet::only(*node));
    Survived {
        resilience: quorums.resilience(),
        single: NodeId::all(nodes).filter(|node| quorums.has(without(node))).collect(),
        availability: DOWN.map(|(_, down)| quorums.availability(1.0 - down)),
    }
}

fn phase_facts(table: &mut Table, phase: Root, nodes: usize) -> Result<PhaseFacts, Unanswered> {
    debug_assert!(phase != ALWAYS, "the empty set decides nothing");
    let quorums = table.diagram(phase);
    let minimal = table.minimal(phase)?;
    let minimal = table.diagram(minimal);
    let profile = minimal.profile();
    let listed = (profile.count <= MINIMAL_LISTED_MAX as u128).then(|| {
        let mut sets = minimal.sets();
        sort_quorums(&mut sets);
        sets
    });
    let swings = quorums.swings();
    let all: u128 = swings.iter().sum();
    Ok(PhaseFacts {
        survived: survived(&quorums, nodes),
        minimal: listed,
        profile,
        live_by_size: quorums.by_size(),
        power: swings.iter().map(|own| *own as f64 / all.max(1) as f64).collect(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::quorum::Expr;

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
            let (one, other) = (Facts::of_votes(&rule), Facts::of_diagrams(&rule));
            let other = other.expect("small");
            assert_eq!(
                (one.across, one.reads, one.writes),
                (other.across, other.reads, other.writes),
                "{rule:?}"
            );
            let same_survived = |one: &Survived, other: &Survived| {
                assert_eq!((one.resilience, one.single), (other.resilience, other.single), "{rule:?}");
                assert!(close(&one.availability, &other.availability), "{rule:?}");
            };
            same_survived(&one.both, &other.both);
            for (one, other) in one.phases.iter().zip(&other.phases) {
                same_survived(&one.survived, &other.survived);
                assert_eq!((&one.minimal, one.profile), (&other.minimal, other.profile), "{rule:?}");
                assert_eq!(one.live_by_size, other.live_by_size, "{rule:?}");
                assert!(close(&one.power, &other.power), "{rule:?}");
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
            let facts = Facts::of(&two(6, &rules)).expect("small");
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
                assert_eq!(seen.minimal.as_ref(), Some(&minimal[phase]), "{rule:?}");
                let stopped = |set: &&NodeSet| !rule.is_quorum(NodeSet::full(6).minus(**set));
                let fewest = sets.iter().find(stopped).map(|set| set.len() as u32 - 1);
                assert_eq!(seen.survived.resilience, fewest, "{rule:?}");
                let live = (0..=6).map(|size| {
                    sets.iter().filter(|set| set.len() == size && rule.is_quorum(**set)).count() as u128
                });
                assert_eq!(seen.live_by_size, live.collect::<Vec<_>>(), "{rule:?}");
            }
            let [reads, writes] = &minimal;
            let apart = reads.iter().find_map(|read| {
                writes.iter().find(|write| read.and(**write).is_empty()).map(|write| (*read, *write))
            });
            assert_eq!(facts.across, apart, "{rules:?}");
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
        assert_eq!(Facts::of(&two(90, &[rule.clone(), rule])).err(), Some(Unanswered::TooLarge));
    }
}
