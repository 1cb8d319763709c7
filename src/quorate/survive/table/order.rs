//! Builds the table rows whose outcome depends on the order of the failures, or on whether nodes shut down cleanly.

use super::rows::{FailureDomain, FailureDomainKind};
use super::{FailureCategory, FailureTableRow};
use crate::scenario::{LocalizedText, words};
use crate::survive::model::analysis::ClusterAnalysis;
use crate::survive::model::rule::AvailabilityRule;
use crate::survive::model::{FailedComponent, FailureStep, phrases};

/// The maximum number of rows about the clean shutdown of a single node or site.
const CLEAN_SHUTDOWN_ROWS_MAX: usize = 2;

pub(super) fn order_dependent_rows(
    analysis: &ClusterAnalysis<'_>,
    units: &[FailureDomain],
) -> Vec<FailureTableRow> {
    let (cluster, rule) = (analysis.cluster, analysis.rule.as_ref());
    if !rule.depends_on_failure_order() || !rule.evaluate(&[]).verdict.accepts_writes() {
        return Vec::new();
    }
    let of_kind = |kind| units.iter().filter(|unit| unit.kind == kind).collect::<Vec<_>>();
    let (mut nodes, sites) = (of_kind(FailureDomainKind::Node), of_kind(FailureDomainKind::Site));
    // Fail the lightest nodes first, and arbiters before data nodes, so that the cluster stays available for as
    // long as possible.
    nodes.reverse();
    nodes.sort_by_key(|unit| match unit.failed_components[0] {
        FailedComponent::Node(node) => (cluster.nodes[node].effective_votes(), !cluster.nodes[node].arbiter),
        FailedComponent::Site(_) | FailedComponent::Link(..) | FailedComponent::Isolation(_) => (0, false),
    });
    let mut cases = successive_crash_cases(rule, &nodes);
    cases.extend(ordered_pair_cases(rule, &nodes, true));
    if sites.len() < nodes.len() {
        cases.extend(ordered_pair_cases(rule, &sites, false));
    }
    let is_shared =
        |site: &&FailureDomain| nodes.iter().filter(|node| site.implies_failure_of(node)).count() > 1;
    cases.extend(clean_shutdown_cases(
        rule,
        &nodes,
        &sites.iter().copied().filter(is_shared).collect::<Vec<_>>(),
    ));
    let mut rows: Vec<FailureTableRow> = Vec::new();
    for (lost, steps) in cases {
        if rows.iter().all(|row| row.steps != steps) {
            rows.push(FailureTableRow::new(analysis, FailureCategory::Order, lost, steps));
        }
    }
    rows
}

type LabelledFailureSteps = (LocalizedText, Vec<FailureStep>);

fn sequential_failure_case(units: &[&FailureDomain]) -> LabelledFailureSteps {
    let names = units.iter().map(|unit| unit.display_name()).collect();
    (phrases::join_with_then(names), units.iter().map(|unit| unit.failure_step()).collect())
}

fn combined_failures(units: &[&FailureDomain]) -> Vec<FailedComponent> {
    units.iter().flat_map(|unit| unit.failed_components.iter().copied()).collect()
}

fn accepts_writes(rule: &dyn AvailabilityRule, steps: &[FailureStep]) -> bool {
    rule.evaluate(steps).verdict.accepts_writes()
}

/// Returns cases for a long sequence of crashes that the cluster survives, the same crashes all at once, and the
/// sequence with one more, fatal crash.
fn successive_crash_cases(
    rule: &dyn AvailabilityRule,
    nodes: &[&FailureDomain],
) -> Vec<LabelledFailureSteps> {
    let (mut chain, mut steps, mut rest) = (Vec::new(), Vec::new(), nodes.to_vec());
    let stays_available = |steps: &mut Vec<FailureStep>, node: &FailureDomain| {
        steps.push(node.failure_step());
        let stays_available = accepts_writes(rule, steps);
        steps.truncate(steps.len() - usize::from(!stays_available));
        stays_available
    };
    while let Some(next) = rest.iter().position(|node| stays_available(&mut steps, node)) {
        chain.push(rest.remove(next));
    }
    let (at_once, count) = (vec![FailureStep::lose(combined_failures(&chain))], chain.len());
    if accepts_writes(rule, &at_once) {
        return Vec::new();
    }
    let mut cases =
        vec![sequential_failure_case(&chain), (words!("the same {count} at once", count), at_once)];
    if let [next, _, ..] = rest.as_slice() {
        chain.push(next);
        cases.push(sequential_failure_case(&chain));
    }
    cases
}

/// Finds two failures that the cluster survives in sequence but not simultaneously. Also returns the reverse order
/// if that order is fatal.
fn ordered_pair_cases(
    rule: &dyn AvailabilityRule,
    units: &[&FailureDomain],
    must_differ: bool,
) -> Vec<LabelledFailureSteps> {
    let survives =
        |a: &FailureDomain, b: &FailureDomain| accepts_writes(rule, &[a.failure_step(), b.failure_step()]);
    let pairs = units.iter().flat_map(|a| units.iter().map(move |b| [*a, *b]));
    let mut helped = pairs.filter(|[a, b]| {
        !accepts_writes(rule, &[FailureStep::lose(combined_failures(&[a, b]))]) && survives(a, b)
    });
    match helped.clone().find(|[a, b]| !survives(b, a)) {
        Some([a, b]) => vec![sequential_failure_case(&[a, b]), sequential_failure_case(&[b, a])],
        None => helped
            .next()
            .filter(|_| !must_differ)
            .map(|pair| sequential_failure_case(&pair))
            .into_iter()
            .collect(),
    }
}

/// Returns cases for nodes or sites whose clean shutdown the cluster survives, but whose crash it does not.
fn clean_shutdown_cases(
    rule: &dyn AvailabilityRule,
    nodes: &[&FailureDomain],
    sites: &[&FailureDomain],
) -> Vec<LabelledFailureSteps> {
    let case = |units: &[&FailureDomain]| {
        let steps = vec![FailureStep::stop(combined_failures(units))];
        (accepts_writes(rule, &steps)
            && !accepts_writes(rule, &[FailureStep::lose(combined_failures(units))]))
        .then(|| {
            let names = phrases::join_with_and(units.iter().map(|unit| unit.display_name()).collect());
            (words!("{names}, stopped cleanly", names), steps)
        })
    };
    let singles = sites.iter().chain(nodes).filter_map(|unit| case(&[unit]));
    let cases: Vec<LabelledFailureSteps> = singles.take(CLEAN_SHUTDOWN_ROWS_MAX).collect();
    if cases.is_empty() {
        (2..nodes.len()).rev().find_map(|count| case(&nodes[..count])).into_iter().collect()
    } else {
        cases
    }
}
