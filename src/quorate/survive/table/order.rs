//! Builds the table rows whose outcome depends on the order of the failures, or on whether nodes shut down cleanly.

use super::rows::{Kind, Unit};
use super::{Group, Row};
use crate::scenario::{Words, words};
use crate::survive::model::analysis::Analysis;
use crate::survive::model::rule::Rule;
use crate::survive::model::{Loss, Step, phrases};

/// The maximum number of rows about the clean shutdown of a single node or site.
const CLEAN_ROWS_MAX: usize = 2;

pub(super) fn rows(analysis: &Analysis<'_>, units: &[Unit]) -> Vec<Row> {
    let (cluster, rule) = (analysis.cluster, analysis.rule.as_ref());
    if !rule.has_memory() || !rule.judge(&[]).verdict.writes() {
        return Vec::new();
    }
    let of = |kind| units.iter().filter(|unit| unit.kind == kind).collect::<Vec<_>>();
    let (mut nodes, sites) = (of(Kind::Node), of(Kind::Site));
    // Fail the lightest nodes first, and arbiters before data nodes, so that the cluster stays available for as
    // long as possible.
    nodes.reverse();
    nodes.sort_by_key(|unit| match unit.losses[0] {
        Loss::Node(node) => (cluster.nodes[node].weight(), !cluster.nodes[node].arbiter),
        Loss::Site(_) | Loss::Link(..) | Loss::Isolation(_) => (0, false),
    });
    let mut cases = one_by_one(rule, &nodes);
    cases.extend(both_ways(rule, &nodes, true));
    if sites.len() < nodes.len() {
        cases.extend(both_ways(rule, &sites, false));
    }
    let is_shared = |site: &&Unit| nodes.iter().filter(|node| site.covers(node)).count() > 1;
    cases.extend(clean(rule, &nodes, &sites.iter().copied().filter(is_shared).collect::<Vec<_>>()));
    let mut rows: Vec<Row> = Vec::new();
    for (lost, steps) in cases {
        if rows.iter().all(|row| row.steps != steps) {
            rows.push(Row::new(analysis, Group::Order, lost, steps));
        }
    }
    rows
}

type Case = (Words, Vec<Step>);

fn in_turn(units: &[&Unit]) -> Case {
    let names = units.iter().map(|unit| unit.words()).collect();
    (phrases::in_turn(names), units.iter().map(|unit| unit.lost()).collect())
}

fn together(units: &[&Unit]) -> Vec<Loss> {
    units.iter().flat_map(|unit| unit.losses.iter().copied()).collect()
}

fn writes(rule: &dyn Rule, steps: &[Step]) -> bool {
    rule.judge(steps).verdict.writes()
}

/// Returns cases for a long sequence of crashes that the cluster survives, the same crashes all at once, and the
/// sequence with one more, fatal crash.
fn one_by_one(rule: &dyn Rule, nodes: &[&Unit]) -> Vec<Case> {
    let (mut chain, mut steps, mut rest) = (Vec::new(), Vec::new(), nodes.to_vec());
    let goes_on = |steps: &mut Vec<Step>, node: &Unit| {
        steps.push(node.lost());
        let goes_on = writes(rule, steps);
        steps.truncate(steps.len() - usize::from(!goes_on));
        goes_on
    };
    while let Some(next) = rest.iter().position(|node| goes_on(&mut steps, node)) {
        chain.push(rest.remove(next));
    }
    let (at_once, count) = (vec![Step::lose(together(&chain))], chain.len());
    if writes(rule, &at_once) {
        return Vec::new();
    }
    let mut cases = vec![in_turn(&chain), (words!("the same {count} at once", count), at_once)];
    if let [next, _, ..] = rest.as_slice() {
        chain.push(next);
        cases.push(in_turn(&chain));
    }
    cases
}

/// Finds two failures that the cluster survives in sequence but not simultaneously. Also returns the reverse order
/// if that order is fatal.
fn both_ways(rule: &dyn Rule, units: &[&Unit], must_differ: bool) -> Vec<Case> {
    let survives = |a: &Unit, b: &Unit| writes(rule, &[a.lost(), b.lost()]);
    let pairs = units.iter().flat_map(|a| units.iter().map(move |b| [*a, *b]));
    let mut helped = pairs.filter(|[a, b]| !writes(rule, &[Step::lose(together(&[a, b]))]) && survives(a, b));
    match helped.clone().find(|[a, b]| !survives(b, a)) {
        Some([a, b]) => vec![in_turn(&[a, b]), in_turn(&[b, a])],
        None => helped.next().filter(|_| !must_differ).map(|pair| in_turn(&pair)).into_iter().collect(),
    }
}

/// Returns cases for nodes or sites whose clean shutdown the cluster survives, but whose crash it does not.
fn clean(rule: &dyn Rule, nodes: &[&Unit], sites: &[&Unit]) -> Vec<Case> {
    let case = |units: &[&Unit]| {
        let steps = vec![Step::stop(together(units))];
        (writes(rule, &steps) && !writes(rule, &[Step::lose(together(units))])).then(|| {
            let names = phrases::all_of(units.iter().map(|unit| unit.words()).collect());
            (words!("{names}, stopped cleanly", names), steps)
        })
    };
    let singles = sites.iter().chain(nodes).filter_map(|unit| case(&[unit]));
    let cases: Vec<Case> = singles.take(CLEAN_ROWS_MAX).collect();
    if cases.is_empty() {
        (2..nodes.len()).rev().find_map(|count| case(&nodes[..count])).into_iter().collect()
    } else {
        cases
    }
}
