//! Analyses quorum expressions, as opposed to weighted votes, using their decision diagrams.

use super::diagram::{ALWAYS, Diagram, Root, Table};
use super::meet::lean;
use super::{Phase, Rule, System, Unanswered};
use crate::model::late::{Functions, Late};
use crate::model::{Expr, NODES_MAX, NodeId, NodeSet};
use std::cell::RefCell;
use std::rc::Rc;

/// The maximum [number of lookups](BddTable::lookup_count) for a rule to count as [`answerable`]. It is low because
/// the analysis blocks the page.
const EFFORT_MAX: u64 = 100_000;

const KEPT_MAX: usize = 4;

/// The functions that a run needs for quorum expressions. They are loaded lazily, because the playground's initial
/// download supports only weighted votes.
struct Answers {
    apart: fn((&Rule, Phase), (&Rule, Phase)) -> Apart,
    meeting: fn(&Rule, Phase, Phase) -> Apart,
    answerable: fn(&Rule) -> Result<(), Unanswered>,
    rules: fn(&System) -> [Expr; 3],
}

/// Two quorums that share no node, if there are any.
type Apart = Option<(NodeSet, NodeSet)>;

impl Functions for Answers {
    const TABLE: &'static Self =
        &Self { apart: find_apart, meeting: find_meeting, answerable: try_all, rules: all_rules };
}

static ANSWERS: Late<Answers> = Late::empty();

/// Enables quorum expressions. This is needed when the playground's wasm is split into parts.
pub fn fill() {
    ANSWERS.fill();
}

fn all_rules(system: &System) -> [Expr; 3] {
    let [reads, writes] = system.rules();
    [reads, writes, system.coterie()]
}

/// Returns the quorum expressions of a well-known system for reads, for writes, and for quorums that overlap each
/// other and both kinds. Returns `None` until [`register_expr_analysis`] has been called.
#[must_use]
pub fn rules(system: &System) -> Option<[Expr; 3]> {
    ANSWERS.get().map(|answers| (answers.rules)(system))
}

/// Whether two phases, possibly of different rules, use the same expression or the same weights and threshold.
fn same((one, a): (&Rule, Phase), (other, b): (&Rule, Phase)) -> bool {
    let same_votes = || one.weights() == other.weights() && one.threshold(a) == other.threshold(b);
    one.nodes() == other.nodes() && one.other(a) == other.other(b) && (one.other(a).is_some() || same_votes())
}

/// Builds a BDD for each pair of a rule and a phase, in one shared table.
pub(super) fn diagrams(of: &[(&Rule, Phase)]) -> Result<(Table, Vec<Root>), Unanswered> {
    diagrams_within(of, u64::MAX)
}

fn diagrams_within(of: &[(&Rule, Phase)], effort_max: u64) -> Result<(Table, Vec<Root>), Unanswered> {
    let mut order = Vec::new();
    of.iter().filter_map(|(rule, phase)| rule.other(*phase)).for_each(|rule| rule.name_nodes(&mut order));
    let nodes = of.iter().map(|(rule, _)| rule.nodes()).max().unwrap_or(0);
    let mut table = Table::new(nodes, order, effort_max);
    let mut roots = Vec::new();
    for &(rule, phase) in of {
        let earlier = of.iter().zip(&roots).find(|(earlier, _)| same(**earlier, (rule, phase)));
        let root = match (earlier, rule.other(phase)) {
            (Some((_, root)), _) => *root,
            (None, Some(other)) => table.rule(other)?,
            (None, None) => table.votes(rule.weights(), rule.threshold(phase).0)?,
        };
        roots.push(root);
    }
    Ok((table, roots))
}

/// The BDDs and disjoint quorums that a rule's [`verdict`](super::verdict()) needs, computed in one table.
struct Analysis {
    /// The quorums of each phase, or `None` for a phase that uses weights.
    each: Vec<Option<Rc<Diagram>>>,
    /// The sets that are quorums of every phase.
    all: Rc<Diagram>,
    /// The disjoint quorums for each pair of phases. They are not computed if both phases use weights.
    apart: Vec<Vec<Apart>>,
    effort: u64,
}

/// The analysis of a quorum rule's expressions, or the limit on BDD lookups that the analysis exceeded.
type Outcome = Result<Rc<Analysis>, u64>;

thread_local! {
    /// The most recently analysed rules, newest first. A rule cannot cache its own analysis, because a scenario
    /// rebuilds its rule for each query.
    static KEPT: RefCell<Vec<(Rule, Outcome)>> = const { RefCell::new(Vec::new()) };
}

impl Analysis {
    fn new(rule: &Rule, effort_max: u64) -> Result<Self, Unanswered> {
        let phases: Vec<(&Rule, Phase)> = (0..rule.phases()).map(|phase| (rule, phase)).collect();
        let (mut table, roots) = diagrams_within(&phases, effort_max)?;
        let is_other = |phase| rule.other(phase).is_some();
        let all = roots.iter().try_fold(ALWAYS, |all, root| table.both(all, *root))?;
        let mut apart = vec![vec![UNKNOWN; roots.len()]; roots.len()];
        for (a, row) in apart.iter_mut().enumerate() {
            for b in (0..roots.len()).filter(|b| is_other(a) || is_other(*b)) {
                row[b] = table.disjoint(roots[a], roots[b])?;
            }
        }
        let diagram = |root| Rc::new(table.diagram(root));
        let each = roots.iter().enumerate().map(|(phase, root)| is_other(phase).then(|| diagram(*root)));
        Ok(Self { each: each.collect(), all: diagram(all), apart, effort: table.effort() })
    }

    /// Returns a rule's analysis, or `None` if it needs more than `effort_max` lookups. The result does not depend
    /// on the contents of the cache.
    fn of(rule: &Rule, effort_max: u64) -> Option<Rc<Self>> {
        let alike = |known: &Rule| {
            known.phases() == rule.phases() && (0..rule.phases()).all(|own| same((known, own), (rule, own)))
        };
        KEPT.with_borrow_mut(|kept| {
            let known = kept.iter().position(|(known, _)| alike(known)).map(|place| kept.remove(place).1);
            let outcome = match known {
                Some(Ok(analysis)) => Ok(analysis),
                Some(Err(tried)) if tried >= effort_max => Err(tried),
                Some(Err(_)) | None => Self::new(rule, effort_max).map(Rc::new).map_err(|_| effort_max),
            };
            kept.insert(0, (rule.clone(), outcome.clone()));
            kept.truncate(KEPT_MAX);
            outcome.ok().filter(|analysis| analysis.effort <= effort_max)
        })
    }

    /// Analyses only a rule's expressions, so that the result is the same for all weights. Weighted phases are
    /// treated as having no quorum.
    fn of_expressions(rule: &Rule) -> Option<Rc<Self>> {
        let weightless = Rule::new(&vec![0; rule.nodes()], &vec![1; rule.phases()]);
        Self::of(&weightless.with(rule.others().to_vec()), u64::MAX)
    }

    fn apart(&self, a: Phase, b: Phase) -> Option<Apart> {
        self.apart.get(a)?.get(b).copied()
    }
}

/// Checks that a rule's [`verdict`](super::verdict()) can be computed quickly enough for the playground. The other
/// functions in this module try for much longer, and then treat an oversized system as having no quorums.
///
/// # Errors
///
/// Fails if the rule's decision diagrams take too much work to build.
pub fn answerable(rule: &Rule) -> Result<(), Unanswered> {
    ANSWERS.get().filter(|_| !rule.others().is_empty()).map_or(Ok(()), |answers| (answers.answerable)(rule))
}

fn try_all(rule: &Rule) -> Result<(), Unanswered> {
    Analysis::of(rule, EFFORT_MAX).map(drop).ok_or(Unanswered::TooLarge)
}

/// Returns the sets that are quorums of all the given phases, or `None` if all of them use weights.
pub(super) fn quorums(rule: &Rule, phases: &[Phase]) -> Option<Rc<Diagram>> {
    phases.iter().find(|phase| rule.other(**phase).is_some())?;
    let known = Analysis::of(rule, u64::MAX).and_then(|analysis| match phases {
        [only] => analysis.each.get(*only)?.clone(),
        _ => phases.iter().copied().eq(0..rule.phases()).then(|| Rc::clone(&analysis.all)),
    });
    let of: Vec<(&Rule, Phase)> = phases.iter().map(|phase| (rule, *phase)).collect();
    let all = || {
        let (mut table, roots) = diagrams(&of)?;
        let all = roots.iter().try_fold(ALWAYS, |all, root| table.both(all, *root))?;
        Ok::<_, Unanswered>(table.diagram(all))
    };
    Some(known.unwrap_or_else(|| Rc::new(all().unwrap_or_else(|_| Diagram::never(rule.nodes())))))
}

/// Returns a phase's minimal quorums, or `None` if the phase uses weights.
pub(super) fn minimal(rule: &Rule, phase: Phase) -> Option<Diagram> {
    rule.other(phase)?;
    let family = || {
        let (mut table, roots) = diagrams(&[(rule, phase)])?;
        let minimal = table.minimal(roots[0])?;
        Ok::<_, Unanswered>(table.diagram(minimal))
    };
    Some(family().unwrap_or_else(|_| Diagram::never(rule.nodes())))
}

/// Finds disjoint quorums of two phases, if there are any. If the analysis fails, it returns two empty sets, so
/// that the quorums are not assumed to overlap. The outer `None` means that both phases use weights.
pub(super) fn apart(one: (&Rule, Phase), other: (&Rule, Phase)) -> Option<Apart> {
    one.0.other(one.1).or_else(|| other.0.other(other.1))?;
    Some(ANSWERS.get().map_or(UNKNOWN, |answers| (answers.apart)(one, other)))
}

/// Like [`disjoint_across_rules`], but for two phases of one rule. If the rule is [`answerable`], it returns the
/// smallest quorums, with ties broken by lowest node IDs.
pub(super) fn meeting(rule: &Rule, a: Phase, b: Phase) -> Option<Apart> {
    rule.other(a).or_else(|| rule.other(b))?;
    Some(ANSWERS.get().map_or(UNKNOWN, |answers| (answers.meeting)(rule, a, b)))
}

const UNKNOWN: Apart = Some((NodeSet::EMPTY, NodeSet::EMPTY));

fn find_meeting(rule: &Rule, a: Phase, b: Phase) -> Apart {
    let has_votes = rule.other(a).is_none() || rule.other(b).is_none();
    let known = has_votes.then(|| Analysis::of(rule, EFFORT_MAX)?.apart(a, b)).flatten();
    known.unwrap_or_else(|| find_apart((rule, a), (rule, b)))
}

/// Finds disjoint quorums without building a BDD for a weighted phase, whose size would grow with the number of
/// nodes times their total weight.
fn find_apart(one: (&Rule, Phase), other: (&Rule, Phase)) -> Apart {
    if other.0.other(other.1).is_none() {
        return apart_from_votes(one, other);
    }
    if one.0.other(one.1).is_none() {
        return apart_from_votes(other, one).map(|(second, first)| (first, second));
    }
    // Changing the weights leaves the expressions unchanged, so the first rule's cached analysis often covers both
    // phases.
    if same((one.0, other.1), other)
        && let Some(known) =
            Analysis::of_expressions(one.0).and_then(|analysis| analysis.apart(one.1, other.1))
    {
        return known;
    }
    let found = diagrams(&[one, other]).and_then(|(mut table, roots)| table.disjoint(roots[0], roots[1]));
    found.unwrap_or(UNKNOWN)
}

/// Finds disjoint quorums of an expression and a weighted phase. Only the expression's lightest quorum needs
/// checking, because it leaves the most votes to the other nodes.
fn apart_from_votes((written, a): (&Rule, Phase), (votes, b): (&Rule, Phase)) -> Apart {
    let Some(quorums) = Analysis::of_expressions(written).and_then(|analysis| analysis.each.get(a)?.clone())
    else {
        return UNKNOWN;
    };
    // Break ties in weight by size, so that the cheapest quorum is minimal.
    let price = |node| f64::from(votes.weight_of(node).0) * (NODES_MAX + 1) as f64 + 1.0;
    let (_, lightest) = quorums.cheapest(&NodeId::all(written.nodes()).map(price).collect::<Vec<_>>())?;
    let rest = NodeSet::full(votes.nodes()).minus(lightest);
    (votes.weight(rest) >= votes.threshold(b)).then(|| (lightest, lean(votes, b, rest)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::quorum::{availability, meeting, swings, verdict};

    fn written(weights: &[u8], threshold: u32, text: &str) -> Rule {
        Rule::new(weights, &[threshold; 2]).with(vec![Expr::parse(text, weights.len()).ok(), None])
    }

    /// The nodes are named from the last to the first, so the diagram's order is not that of the witnesses.
    #[test]
    fn an_expression_has_the_answers_of_equal_votes() {
        for (least, threshold) in (1..=5).flat_map(|least| (1..=5).map(move |other| (least, other))) {
            let rule = written(&[1; 5], threshold, &format!("choose({least}, S5, S4, S3, S2, S1)"));
            let votes = Rule::new(&[1; 5], &[least, threshold]);
            for (a, b) in [(0, 0), (0, 1), (1, 0)] {
                assert_eq!(meeting(&rule, a, b).disjoint, meeting(&votes, a, b).disjoint);
            }
            assert_eq!(swings(&rule, 0), swings(&votes, 0));
            assert!((availability(&rule, &[0, 1], 0.7) - availability(&votes, &[0, 1], 0.7)).abs() < 1e-12);
        }
    }

    #[test]
    fn a_change_to_large_weights_builds_no_diagram_of_votes() {
        let weights: Vec<u8> = (0..101).map(|node| 1 + node % 100).collect();
        let now = written(&[1; 101], 100, "S1*S2");
        for (threshold, are_apart) in [(5_048, true), (5_049, false), (2_526, true)] {
            let next = written(&weights, threshold, "S1*S2");
            assert_eq!(crate::quorum::apart(&now, 0, &next, 1).is_some(), are_apart);
            assert_eq!(crate::quorum::apart(&next, 0, &now, 0), None);
        }
        let effort =
            |(_, outcome): &(Rule, Outcome)| outcome.as_ref().map_or(u64::MAX, |analysis| analysis.effort);
        assert!(KEPT.with_borrow(|kept| kept.iter().all(|kept| effort(kept) < 100)));
    }

    #[test]
    fn a_majority_of_the_largest_cluster_is_answerable() {
        let names: Vec<String> = NodeId::all(101).map(|node| node.to_string()).collect();
        assert_eq!(
            answerable(&written(&[100; 101], 5_051, &format!("majority({})", names.join(",")))),
            Ok(())
        );
    }

    #[test]
    fn a_rule_that_is_too_slow_for_a_page_is_still_answered() {
        let weights: Vec<u8> = (0..101).map(|node| 1 + node % 100).collect();
        let rule = written(&weights, 2_526, "S1*S2");
        assert_eq!(answerable(&rule), Err(Unanswered::TooLarge));
        assert_eq!(verdict(&rule, &[]).survival.single.len(), 99);
        assert_eq!(answerable(&rule), Err(Unanswered::TooLarge), "whatever is kept");
    }
}
