//! Answers about quorum rules other than weighted votes, computed from their decision diagrams.

use super::diagram::{ALWAYS, Diagram, Root, Table};
use super::meet::lean;
use super::{Phase, Rule, System, Unanswered};
use crate::model::late::{Functions, Late};
use crate::model::{Expr, NODES_MAX, NodeId, NodeSet};
use std::cell::RefCell;
use std::rc::Rc;

/// The largest [effort](Table::effort) for a rule that is [`answerable`]. The page waits for it.
const EFFORT_MAX: u64 = 100_000;

/// The number of rules whose answers are kept.
const KEPT_MAX: usize = 4;

/// The functions that a run needs for such rules. The first download of the page handles only weighted votes;
/// this code comes with a later part.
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

/// Enables rules other than weighted votes, in a page that is loaded in parts.
pub fn fill() {
    ANSWERS.fill();
}

fn all_rules(system: &System) -> [Expr; 3] {
    let [reads, writes] = system.rules();
    [reads, writes, system.coterie()]
}

/// The rules of a system for reads and for writes, and one whose quorums meet all others; `None` before [`fill`].
#[must_use]
pub fn rules(system: &System) -> Option<[Expr; 3]> {
    ANSWERS.get().map(|answers| (answers.rules)(system))
}

/// Whether two phases, each of its own rule, are decided by the same expression or by the same votes.
fn same((one, a): (&Rule, Phase), (other, b): (&Rule, Phase)) -> bool {
    let same_votes = || one.weights() == other.weights() && one.threshold(a) == other.threshold(b);
    one.nodes() == other.nodes() && one.other(a) == other.other(b) && (one.other(a).is_some() || same_votes())
}

/// The diagrams of some phases, each of its own rule, in one table.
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

/// The diagrams and answers that a [`verdict`](super::verdict()) on a rule needs, worked out in one table.
struct Analysis {
    /// The quorums of each phase; `None` if votes decide it.
    each: Vec<Option<Rc<Diagram>>>,
    /// The sets that are quorums of every phase.
    all: Rc<Diagram>,
    /// The disjoint quorums for each pair of phases. Pairs that votes decide are not worked out.
    apart: Vec<Vec<Apart>>,
    effort: u64,
}

/// The analysis of a rule, or the limit of effort with which it failed.
type Outcome = Result<Rc<Analysis>, u64>;

thread_local! {
    /// The rules that were analysed last, the latest first. A scenario builds its rule anew for each question, so
    /// the rule itself cannot keep the analysis.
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

    /// The analysis of a rule; `None` if it takes more effort. The result does not depend on what is kept.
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

    /// The analysis of a rule's expressions alone, which is the same for all weights. Its other phases have no quorum.
    fn of_expressions(rule: &Rule) -> Option<Rc<Self>> {
        let weightless = Rule::new(&vec![0; rule.nodes()], &vec![1; rule.phases()]);
        Self::of(&weightless.with(rule.others().to_vec()), u64::MAX)
    }

    fn apart(&self, a: Phase, b: Phase) -> Option<Apart> {
        self.apart.get(a)?.get(b).copied()
    }
}

/// Whether the [`verdict`](super::verdict()) on a rule is found quickly enough for a page. The other functions here
/// go on for much longer, and then treat a system that is too large as if it had no quorums.
///
/// # Errors
///
/// If the diagrams of the rule take too much work.
pub fn answerable(rule: &Rule) -> Result<(), Unanswered> {
    ANSWERS.get().filter(|_| !rule.others().is_empty()).map_or(Ok(()), |answers| (answers.answerable)(rule))
}

fn try_all(rule: &Rule) -> Result<(), Unanswered> {
    Analysis::of(rule, EFFORT_MAX).map(drop).ok_or(Unanswered::TooLarge)
}

/// The sets that are quorums of every phase; `None` if votes decide all phases.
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

/// The minimal quorums of a phase; `None` if votes decide it.
pub(super) fn minimal(rule: &Rule, phase: Phase) -> Option<Diagram> {
    rule.other(phase)?;
    let family = || {
        let (mut table, roots) = diagrams(&[(rule, phase)])?;
        let minimal = table.minimal(roots[0])?;
        Ok::<_, Unanswered>(table.diagram(minimal))
    };
    Some(family().unwrap_or_else(|_| Diagram::never(rule.nodes())))
}

/// Quorums of two phases that share no node, if there are any. If this cannot be worked out, both sets are
/// empty: the quorums must not be assumed to meet. The outer `None` means that votes decide both phases.
pub(super) fn apart(one: (&Rule, Phase), other: (&Rule, Phase)) -> Option<Apart> {
    one.0.other(one.1).or_else(|| other.0.other(other.1))?;
    Some(ANSWERS.get().map_or(UNKNOWN, |answers| (answers.apart)(one, other)))
}

/// Like [`apart`], for two phases of one rule. If the rule is [`answerable`], the quorums are the smallest and earliest.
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

/// Builds no diagram of votes, which would grow with the number of nodes times their total weight.
fn find_apart(one: (&Rule, Phase), other: (&Rule, Phase)) -> Apart {
    if other.0.other(other.1).is_none() {
        return apart_from_votes(one, other);
    }
    if one.0.other(one.1).is_none() {
        return apart_from_votes(other, one).map(|(second, first)| (first, second));
    }
    // A change of weights keeps the expressions, so the first rule often has both phases.
    if same((one.0, other.1), other)
        && let Some(known) =
            Analysis::of_expressions(one.0).and_then(|analysis| analysis.apart(one.1, other.1))
    {
        return known;
    }
    let found = diagrams(&[one, other]).and_then(|(mut table, roots)| table.disjoint(roots[0], roots[1]));
    found.unwrap_or(UNKNOWN)
}

/// A quorum of an expression leaves enough votes to the other nodes exactly if the lightest one does.
fn apart_from_votes((written, a): (&Rule, Phase), (votes, b): (&Rule, Phase)) -> Apart {
    let Some(quorums) = Analysis::of_expressions(written).and_then(|analysis| analysis.each.get(a)?.clone())
    else {
        return UNKNOWN;
    };
    // Of equally light quorums the smallest is the cheapest, so it is minimal.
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
