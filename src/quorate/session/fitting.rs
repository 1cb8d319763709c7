//! Applies an edit to one of a scenario's two side-by-side runs, and updates the rest of the scenario to stay
//! consistent.

use super::Side;
use crate::model::late::{Functions, Late};
use crate::scenario::{DOCUMENT_MAX, Scenario, Words, to_json};
use crate::survive::Cluster;

/// Lazily loaded functions for real clusters, which an embedded story does not need.
struct Clusters {
    is_answered_in: fn(&serde_json::Value, &Scenario) -> bool,
}

impl Functions for Clusters {
    const TABLE: &'static Self = &Self {
        is_answered_in: |cluster, run| {
            Cluster::from_value(cluster).is_ok_and(|cluster| cluster.is_answered_in(run))
        },
    };
}

static CLUSTERS: Late<Clusters> = Late::empty();

fn clusters() -> Option<&'static Clusters> {
    if cfg!(feature = "story") { CLUSTERS.get() } else { Some(Clusters::TABLE) }
}

/// Registers the functions for editing runs of real clusters, in a build whose wasm is split into parts.
pub fn fill() {
    CLUSTERS.fill();
}

/// Calls `apply` on one side of the scenario, or on all of it if `side` is `None`, and returns the reconciled
/// result. Returns `None` if `apply` reports no change or the scenario file would become too large.
pub(super) fn changed(
    before: &Scenario,
    side: Option<Side>,
    is_of_words: bool,
    apply: impl FnOnce(&mut Scenario) -> bool,
) -> Option<Scenario> {
    let swapped = if side == Some(Side::Second) { before.swapped() } else { None };
    let is_second = swapped.is_some();
    let mut scenario = swapped.unwrap_or_else(|| before.clone());
    if !apply(&mut scenario) {
        return None;
    }
    scenario.fit_topology();
    if !is_second && !scenario.models_as(before) {
        scenario.cluster = None;
    }
    // A description generated for a row of the cluster's table does not apply to the edited run.
    if let Some(cluster) = before.cluster.as_deref().filter(|_| !is_second && !scenario.text.en.is_empty())
        && (scenario.cluster.is_none() || scenario.fault_specs() != before.fault_specs())
        && clusters().is_some_and(|late| (late.is_answered_in)(cluster, before))
    {
        scenario.text = Words::default();
    }
    // The second protocol shares the weights, and may also have a quorum system.
    let has_quorums = scenario.beside.as_ref().is_some_and(|beside| beside.quorums.is_some());
    let other = if has_quorums { scenario.swapped() } else { None };
    // Fall back to weighted votes if the quorum system is no longer valid.
    let differs = || scenario.settings != before.settings || scenario.rule() != before.rule();
    if scenario.quorums.is_some() && differs() && scenario.no_quorums().is_some() {
        scenario.quorums = None;
    }
    if let Some(beside) = &mut scenario.beside
        && other.is_some_and(|other| other.weights != before.weights && other.no_quorums().is_some())
    {
        beside.quorums = None;
    }
    if is_second {
        scenario = scenario.swapped()?;
        let Scenario { id, title, text, start, story, stagings, sweep, .. } = before.clone();
        let (nodes, clients) = (scenario.instances(), scenario.clients.len());
        let sweep = sweep.filter(|sweep| sweep.fits(nodes, clients));
        scenario = Scenario { id, title, text, start, story, stagings, sweep, ..scenario };
    }
    if !scenario.story.is_empty() && !is_of_words {
        // A story step that no longer fits would make the scenario file invalid.
        scenario.story = scenario.fitting(&scenario.story);
    }
    let length = |scenario: &Scenario| to_json(scenario).len();
    let after = length(&scenario);
    // Allow an edit that shrinks a scenario that is already too large.
    (after <= DOCUMENT_MAX || after < length(before)).then_some(scenario)
}
