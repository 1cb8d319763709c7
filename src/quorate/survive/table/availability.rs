//! Computes write availability, assuming that sites fail independently.
//!
//! The calculation sums over every set of failed sites. For equivalent sites, only the number of failures matters.
//! A branch is pruned as soon as the remaining sites cannot change its result.

use crate::scenario::{LocalizedText, words};
use crate::survive::model::finding::AvailabilityVerdict;
use crate::survive::model::rule::AvailabilityRule;
use crate::survive::model::{Cluster, FailedComponent, FailureStep};
use std::collections::BTreeMap;

/// The fraction of time for which each site is assumed to be down.
pub(super) const SITE_DOWNTIME_FRACTION: f64 = 0.01;
const MINUTES_PER_YEAR: f64 = 365.0 * 24.0 * 60.0;

/// Returns the fraction of time during which no site accepts writes, or `None` if the cluster has no sites.
pub(super) fn downtime_fraction(cluster: &Cluster, rule: &dyn AvailabilityRule) -> Option<f64> {
    let likeness = cluster.node_equivalence_classes(rule);
    let mut equivalent_sites: BTreeMap<Vec<usize>, Vec<FailedComponent>> = BTreeMap::new();
    for site in 0..cluster.sites.len() {
        let mut nodes: Vec<usize> = cluster.nodes_at_site(Some(site)).map(|node| likeness[node]).collect();
        nodes.sort_unstable();
        if !nodes.is_empty() {
            equivalent_sites.entry(nodes).or_default().push(FailedComponent::Site(site));
        }
    }
    let classes: Vec<Vec<FailedComponent>> = equivalent_sites.into_values().collect();
    let stops = |step: &FailureStep| {
        let verdict = rule.evaluate(std::slice::from_ref(step)).verdict;
        // An uncertain result counts as downtime, unless some data centre is certain to accept writes.
        !verdict.accepts_writes() && verdict != AvailabilityVerdict::DependsOnClientSite
    };
    // With `two_node`, a side that is too small for a quorum becomes quorate again when it shrinks further.
    let is_monotone = !rule.relies_on_fencing();
    (!classes.is_empty())
        .then(|| outage_probability(&stops, is_monotone, &classes, &mut FailureStep::lose(Vec::new())))
}

/// Returns the probability that writes stop, given that the sites in `down` have failed and each site in `classes`
/// may fail.
fn outage_probability(
    stops: &dyn Fn(&FailureStep) -> bool,
    is_monotone: bool,
    classes: &[Vec<FailedComponent>],
    down: &mut FailureStep,
) -> f64 {
    if (is_monotone || classes.is_empty()) && stops(down) {
        return 1.0;
    }
    let Some((class, rest)) = classes.split_first() else { return 0.0 };
    let before = down.losses.len();
    down.losses.extend(classes.iter().flatten());
    let mut sum = 0.0;
    if !is_monotone || stops(down) {
        // The binomial distribution, term by term.
        let mut exactly = class.iter().fold(1.0, |all_up, _| all_up * (1.0 - SITE_DOWNTIME_FRACTION));
        for count in 0..=class.len() {
            down.losses.truncate(before);
            down.losses.extend(&class[..count]);
            sum += exactly * outage_probability(stops, is_monotone, rest, down);
            exactly *= (class.len() - count) as f64 / (count + 1) as f64 * SITE_DOWNTIME_FRACTION
                / (1.0 - SITE_DOWNTIME_FRACTION);
        }
    }
    down.losses.truncate(before);
    sum
}

pub(super) fn describe_availability(unavailable: f64) -> LocalizedText {
    // Show three digits after the nines, and round down so that rounding never produces 100%.
    let (mut scale, lost) = (1.0, unavailable * 100.0);
    while lost * scale < 100.0 && scale < 1e10 {
        scale *= 10.0;
    }
    let percent = (100.0 * scale - (lost * scale * (1.0 - 1e-9)).ceil()) / scale;
    let minutes = unavailable * MINUTES_PER_YEAR;
    let time = match minutes.round() as u64 {
        0..2 => words!("a minute or less"),
        count @ 2..180 => words!("{count} minutes", count),
        count => words!("{count} hours", count = (count + 30) / 60),
    };
    words!(
        "With each site down independently {down}% of the time, the cluster accepts writes {percent}% of the time. The downtime is {time} per year.",
        down = SITE_DOWNTIME_FRACTION * 100.0,
        percent,
        time
    )
}
