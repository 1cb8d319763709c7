//! Analyses quorum expressions, as opposed to weighted votes, using their decision diagrams.

use super::bdd::{BDD_TRUE, Bdd, BddId, BddTable};
use super::intersection::shrink_to_minimal;
use super::{Phase, QuorumAnalysisError, Rule, WellKnownSystem};
use crate::model::late::{FunctionTable, LazyTable};
use crate::model::{Expr, NODES_MAX, NodeId, NodeSet};
use std::cell::RefCell;
use std::rc::Rc;

/// The maximum [number of lookups](BddTable::lookup_count) for a rule to count as [`answerable`]. It is low because
/// the analysis blocks the page.
const BDD_LOOKUPS_MAX: u64 = 100_000;

const CACHED_ANALYSES_MAX: usize = 4;

/// The functions that a run needs for quorum expressions. They are loaded lazily, because the playground's initial
/// download supports only weighted votes.
struct ExprAnalysisFunctions {
    disjoint_across_rules: fn((&Rule, Phase), (&Rule, Phase)) -> DisjointQuorumPair,
    disjoint_within_rule: fn(&Rule, Phase, Phase) -> DisjointQuorumPair,
    check_complexity: fn(&Rule) -> Result<(), QuorumAnalysisError>,
    build_well_known_exprs: fn(&WellKnownSystem) -> [Expr; 3],
}

/// Two quorums that share no node, if there are any.
type DisjointQuorumPair = Option<(NodeSet, NodeSet)>;

impl FunctionTable for ExprAnalysisFunctions {
    const TABLE: &'static Self = &Self {
        disjoint_across_rules: find_disjoint_across_rules,
        disjoint_within_rule: find_disjoint_within_rule,
        check_complexity,
        build_well_known_exprs: build_system_exprs,
    };
}

static EXPR_ANALYSIS_FUNCTIONS: LazyTable<ExprAnalysisFunctions> = LazyTable::empty();

/// Enables quorum expressions. This is needed when the playground's wasm is split into parts.
pub fn register_expr_analysis() {
    EXPR_ANALYSIS_FUNCTIONS.register();
}

fn build_system_exprs(system: &WellKnownSystem) -> [Expr; 3] {
    let [reads, writes] = system.rules();
    [reads, writes, system.coterie()]
}

/// Returns the quorum expressions of a well-known system for reads, for writes, and for quorums that overlap each
/// other and both kinds. Returns `None` until [`register_expr_analysis`] has been called.
#[must_use]
pub fn rules(system: &WellKnownSystem) -> Option<[Expr; 3]> {
    EXPR_ANALYSIS_FUNCTIONS.get().map(|answers| (answers.build_well_known_exprs)(system))
}

/// Whether two phases, possibly of different rules, use the same expression or the same weights and threshold.
fn is_same_phase_rule((one, a): (&Rule, Phase), (other, b): (&Rule, Phase)) -> bool {
    let same_votes = || one.weights() == other.weights() && one.threshold(a) == other.threshold(b);
    one.nodes() == other.nodes()
        && one.phase_expr(a) == other.phase_expr(b)
        && (one.phase_expr(a).is_some() || same_votes())
}

/// Builds a BDD for each pair of a rule and a phase, in one shared table.
pub(super) fn build_bdds(of: &[(&Rule, Phase)]) -> Result<(BddTable, Vec<BddId>), QuorumAnalysisError> {
    build_bdds_with_limit(of, u64::MAX)
}

fn build_bdds_with_limit(
    of: &[(&Rule, Phase)],
    effort_max: u64,
) -> Result<(BddTable, Vec<BddId>), QuorumAnalysisError> {
    let mut order = Vec::new();
    of.iter()
        .filter_map(|(rule, phase)| rule.phase_expr(*phase))
        .for_each(|rule| rule.collect_nodes(&mut order));
    let nodes = of.iter().map(|(rule, _)| rule.nodes()).max().unwrap_or(0);
    let mut table = BddTable::new(nodes, order, effort_max);
    let mut roots = Vec::new();
    for &(rule, phase) in of {
        let earlier = of.iter().zip(&roots).find(|(earlier, _)| is_same_phase_rule(**earlier, (rule, phase)));
        let root = match (earlier, rule.phase_expr(phase)) {
            (Some((_, root)), _) => *root,
            (None, Some(other)) => table.build_from_expr(other)?,
            (None, None) => table.build_from_weights(rule.weights(), rule.threshold(phase).0)?,
        };
        roots.push(root);
    }
    Ok((table, roots))
}

/// The BDDs and disjoint quorums that a rule's [`verdict`](super::verdict()) needs, computed in one table.
struct ExprAnalysis {
    /// The quorums of each phase, or `None` for a phase that uses weights.
    bdd_by_phase: Vec<Option<Rc<Bdd>>>,
    /// The sets that are quorums of every phase.
    all_phases_bdd: Rc<Bdd>,
    /// The disjoint quorums for each pair of phases. They are not computed if both phases use weights.
    disjoint_by_phases: Vec<Vec<DisjointQuorumPair>>,
    lookup_count: u64,
}

/// The analysis of a quorum rule's expressions, or the limit on BDD lookups that the analysis exceeded.
type CachedAnalysis = Result<Rc<ExprAnalysis>, u64>;

thread_local! {
    /// The most recently analysed rules, newest first. A rule cannot cache its own analysis, because a scenario
    /// rebuilds its rule for each query.
    static ANALYSIS_CACHE: RefCell<Vec<(Rule, CachedAnalysis)>> = const { RefCell::new(Vec::new()) };
}

impl ExprAnalysis {
    fn new(rule: &Rule, effort_max: u64) -> Result<Self, QuorumAnalysisError> {
        let phases: Vec<(&Rule, Phase)> = (0..rule.phases()).map(|phase| (rule, phase)).collect();
        let (mut table, roots) = build_bdds_with_limit(&phases, effort_max)?;
        let uses_expr = |phase| rule.phase_expr(phase).is_some();
        let all = roots.iter().try_fold(BDD_TRUE, |all, root| table.conjunction(all, *root))?;
        let mut disjoint_by_phases = vec![vec![OVERLAP_UNKNOWN; roots.len()]; roots.len()];
        for (a, row) in disjoint_by_phases.iter_mut().enumerate() {
            for b in (0..roots.len()).filter(|b| uses_expr(a) || uses_expr(*b)) {
                row[b] = table.find_disjoint_quorums(roots[a], roots[b])?;
            }
        }
        let diagram = |root| Rc::new(table.extract_bdd(root));
        let each = roots.iter().enumerate().map(|(phase, root)| uses_expr(phase).then(|| diagram(*root)));
        Ok(Self {
            bdd_by_phase: each.collect(),
            all_phases_bdd: diagram(all),
            disjoint_by_phases,
            lookup_count: table.lookup_count(),
        })
    }

    /// Returns a rule's analysis, or `None` if it needs more than `effort_max` lookups. The result does not depend
    /// on the contents of the cache.
    fn get_or_compute(rule: &Rule, effort_max: u64) -> Option<Rc<Self>> {
        let alike = |known: &Rule| {
            known.phases() == rule.phases()
                && (0..rule.phases()).all(|own| is_same_phase_rule((known, own), (rule, own)))
        };
        ANALYSIS_CACHE.with_borrow_mut(|cache| {
            let known = cache.iter().position(|(known, _)| alike(known)).map(|place| cache.remove(place).1);
            let outcome = match known {
                Some(Ok(analysis)) => Ok(analysis),
                Some(Err(tried)) if tried >= effort_max => Err(tried),
                Some(Err(_)) | None => Self::new(rule, effort_max).map(Rc::new).map_err(|_| effort_max),
            };
            cache.insert(0, (rule.clone(), outcome.clone()));
            cache.truncate(CACHED_ANALYSES_MAX);
            outcome.ok().filter(|analysis| analysis.lookup_count <= effort_max)
        })
    }

    /// Analyses only a rule's expressions, so that the result is the same for all weights. Weighted phases are
    /// treated as having no quorum.
    fn ignoring_weights(rule: &Rule) -> Option<Rc<Self>> {
        let weightless = Rule::new(&vec![0; rule.nodes()], &vec![1; rule.phases()]);
        Self::get_or_compute(&weightless.with(rule.phase_exprs().to_vec()), u64::MAX)
    }

    fn disjoint_quorums(&self, a: Phase, b: Phase) -> Option<DisjointQuorumPair> {
        self.disjoint_by_phases.get(a)?.get(b).copied()
    }
}

/// Checks that a rule's [`verdict`](super::verdict()) can be computed quickly enough for the playground. The other
/// functions in this module try for much longer, and then treat an oversized system as having no quorums.
///
/// # Errors
///
/// Fails if the rule's decision diagrams take too much work to build.
pub fn answerable(rule: &Rule) -> Result<(), QuorumAnalysisError> {
    EXPR_ANALYSIS_FUNCTIONS
        .get()
        .filter(|_| !rule.phase_exprs().is_empty())
        .map_or(Ok(()), |answers| (answers.check_complexity)(rule))
}

fn check_complexity(rule: &Rule) -> Result<(), QuorumAnalysisError> {
    ExprAnalysis::get_or_compute(rule, BDD_LOOKUPS_MAX).map(drop).ok_or(QuorumAnalysisError::TooLarge)
}

/// Returns the sets that are quorums of all the given phases, or `None` if all of them use weights.
pub(super) fn quorums_bdd(rule: &Rule, phases: &[Phase]) -> Option<Rc<Bdd>> {
    phases.iter().find(|phase| rule.phase_expr(**phase).is_some())?;
    let known = ExprAnalysis::get_or_compute(rule, u64::MAX).and_then(|analysis| match phases {
        [only] => analysis.bdd_by_phase.get(*only)?.clone(),
        _ => phases.iter().copied().eq(0..rule.phases()).then(|| Rc::clone(&analysis.all_phases_bdd)),
    });
    let of: Vec<(&Rule, Phase)> = phases.iter().map(|phase| (rule, *phase)).collect();
    let all = || {
        let (mut table, roots) = build_bdds(&of)?;
        let all = roots.iter().try_fold(BDD_TRUE, |all, root| table.conjunction(all, *root))?;
        Ok::<_, QuorumAnalysisError>(table.extract_bdd(all))
    };
    Some(known.unwrap_or_else(|| Rc::new(all().unwrap_or_else(|_| Bdd::without_quorums(rule.nodes())))))
}

/// Returns a phase's minimal quorums, or `None` if the phase uses weights.
pub(super) fn minimal_quorums_bdd(rule: &Rule, phase: Phase) -> Option<Bdd> {
    rule.phase_expr(phase)?;
    let family = || {
        let (mut table, roots) = build_bdds(&[(rule, phase)])?;
        let minimal = table.minimal_quorums(roots[0])?;
        Ok::<_, QuorumAnalysisError>(table.extract_bdd(minimal))
    };
    Some(family().unwrap_or_else(|_| Bdd::without_quorums(rule.nodes())))
}

/// Finds disjoint quorums of two phases, if there are any. If the analysis fails, it returns two empty sets, so
/// that the quorums are not assumed to overlap. The outer `None` means that both phases use weights.
pub(super) fn disjoint_across_rules(
    one: (&Rule, Phase),
    other: (&Rule, Phase),
) -> Option<DisjointQuorumPair> {
    one.0.phase_expr(one.1).or_else(|| other.0.phase_expr(other.1))?;
    Some(
        EXPR_ANALYSIS_FUNCTIONS
            .get()
            .map_or(OVERLAP_UNKNOWN, |answers| (answers.disjoint_across_rules)(one, other)),
    )
}

/// Like [`disjoint_across_rules`], but for two phases of one rule. If the rule is [`answerable`], it returns the
/// smallest quorums, with ties broken by lowest node IDs.
pub(super) fn disjoint_within_rule(rule: &Rule, a: Phase, b: Phase) -> Option<DisjointQuorumPair> {
    rule.phase_expr(a).or_else(|| rule.phase_expr(b))?;
    Some(
        EXPR_ANALYSIS_FUNCTIONS
            .get()
            .map_or(OVERLAP_UNKNOWN, |answers| (answers.disjoint_within_rule)(rule, a, b)),
    )
}

const OVERLAP_UNKNOWN: DisjointQuorumPair = Some((NodeSet::EMPTY, NodeSet::EMPTY));

fn find_disjoint_within_rule(rule: &Rule, a: Phase, b: Phase) -> DisjointQuorumPair {
    let has_votes = rule.phase_expr(a).is_none() || rule.phase_expr(b).is_none();
    let known = has_votes
        .then(|| ExprAnalysis::get_or_compute(rule, BDD_LOOKUPS_MAX)?.disjoint_quorums(a, b))
        .flatten();
    known.unwrap_or_else(|| find_disjoint_across_rules((rule, a), (rule, b)))
}

/// Finds disjoint quorums without building a BDD for a weighted phase, whose size would grow with the number of
/// nodes times their total weight.
fn find_disjoint_across_rules(one: (&Rule, Phase), other: (&Rule, Phase)) -> DisjointQuorumPair {
    if other.0.phase_expr(other.1).is_none() {
        return find_disjoint_expr_and_weighted(one, other);
    }
    if one.0.phase_expr(one.1).is_none() {
        return find_disjoint_expr_and_weighted(other, one).map(|(second, first)| (first, second));
    }
    // Changing the weights leaves the expressions unchanged, so the first rule's cached analysis often covers both
    // phases.
    if is_same_phase_rule((one.0, other.1), other)
        && let Some(known) = ExprAnalysis::ignoring_weights(one.0)
            .and_then(|analysis| analysis.disjoint_quorums(one.1, other.1))
    {
        return known;
    }
    let found = build_bdds(&[one, other])
        .and_then(|(mut table, roots)| table.find_disjoint_quorums(roots[0], roots[1]));
    found.unwrap_or(OVERLAP_UNKNOWN)
}

/// Finds disjoint quorums of an expression and a weighted phase. Only the expression's lightest quorum needs
/// checking, because it leaves the most votes to the other nodes.
fn find_disjoint_expr_and_weighted(
    (expr_rule, a): (&Rule, Phase),
    (votes, b): (&Rule, Phase),
) -> DisjointQuorumPair {
    let Some(quorums) =
        ExprAnalysis::ignoring_weights(expr_rule).and_then(|analysis| analysis.bdd_by_phase.get(a)?.clone())
    else {
        return OVERLAP_UNKNOWN;
    };
    // Break ties in weight by size, so that the cheapest quorum is minimal.
    let price = |node| f64::from(votes.weight_of(node).0) * (NODES_MAX + 1) as f64 + 1.0;
    let (_, lightest) =
        quorums.cheapest_quorum(&NodeId::all(expr_rule.nodes()).map(price).collect::<Vec<_>>())?;
    let rest = NodeSet::full(votes.nodes()).minus(lightest);
    (votes.weight(rest) >= votes.threshold(b)).then(|| (lightest, shrink_to_minimal(votes, b, rest)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::quorum::{availability, check_intersection, swings, verdict};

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
                assert_eq!(
                    check_intersection(&rule, a, b).disjoint,
                    check_intersection(&votes, a, b).disjoint
                );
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
            assert_eq!(crate::quorum::find_disjoint_quorums(&now, 0, &next, 1).is_some(), are_apart);
            assert_eq!(crate::quorum::find_disjoint_quorums(&next, 0, &now, 0), None);
        }
        let effort = |(_, outcome): &(Rule, CachedAnalysis)| {
            outcome.as_ref().map_or(u64::MAX, |analysis| analysis.lookup_count)
        };
        assert!(ANALYSIS_CACHE.with_borrow(|cache| cache.iter().all(|cache| effort(cache) < 100)));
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
        assert_eq!(answerable(&rule), Err(QuorumAnalysisError::TooLarge));
        assert_eq!(verdict(&rule, &[]).survival.single.len(), 99);
        assert_eq!(answerable(&rule), Err(QuorumAnalysisError::TooLarge), "whatever is kept");
    }
}
