//! Applies an edit to one of a scenario's two side-by-side runs, and updates the rest of the scenario to stay
//! consistent.

use super::Side;
use crate::model::late::{FunctionTable, LazyTable};
use crate::scenario::{DOCUMENT_MAX, LocalizedText, Scenario, to_json};
use crate::survive::Cluster;

/// Lazily loaded functions for real clusters, which an embedded story does not need.
struct RealClusterFunctions {
    has_generated_description: fn(&serde_json::Value, &Scenario) -> bool,
}

impl FunctionTable for RealClusterFunctions {
    const TABLE: &'static Self = &Self {
        has_generated_description: |cluster, run| {
            Cluster::from_value(cluster).is_ok_and(|cluster| cluster.has_generated_description(run))
        },
    };
}

static REAL_CLUSTER_FUNCTIONS: LazyTable<RealClusterFunctions> = LazyTable::empty();

fn real_cluster_functions() -> Option<&'static RealClusterFunctions> {
    if cfg!(feature = "story") { REAL_CLUSTER_FUNCTIONS.get() } else { Some(RealClusterFunctions::TABLE) }
}

/// Registers the functions for editing runs of real clusters, in a build whose wasm is split into parts.
pub fn fill() {
    REAL_CLUSTER_FUNCTIONS.register();
}

/// Calls `apply` on one side of the scenario, or on all of it if `side` is `None`, and returns the reconciled
/// result. Returns `None` if `apply` reports no change or the scenario file would become too large.
pub(super) fn apply_and_reconcile(
    before: &Scenario,
    side: Option<Side>,
    is_text_only: bool,
    apply: impl FnOnce(&mut Scenario) -> bool,
) -> Option<Scenario> {
    let swapped = if side == Some(Side::Second) { before.swapped() } else { None };
    let is_second = swapped.is_some();
    let mut scenario = swapped.unwrap_or_else(|| before.clone());
    if !apply(&mut scenario) {
        return None;
    }
    scenario.normalize_topology();
    if !is_second && !scenario.models_same_cluster(before) {
        scenario.cluster = None;
    }
    // The second protocol shares the weights, and may also have a quorum system.
    let has_quorums = scenario.beside.as_ref().is_some_and(|beside| beside.quorums.is_some());
    let other = if has_quorums { scenario.swapped() } else { None };
    // Fall back to weighted votes if the quorum system is no longer valid.
    let differs = || {
        scenario.settings != before.settings
            || scenario.rule() != before.rule()
            || scenario.topology() != before.topology()
    };
    if scenario.quorums.is_some() && differs() && scenario.quorum_system_error().is_some() {
        scenario.quorums = None;
    }
    if let Some(beside) = &mut scenario.beside
        && other.is_some_and(|other| other.weights != before.weights && other.quorum_system_error().is_some())
    {
        beside.quorums = None;
    }
    if is_second {
        scenario = scenario.swapped()?;
    }
    scenario = scenario.clone().with_annotations_of(if is_text_only { &scenario } else { before });
    // A description generated for a row of the cluster's table does not apply to the edited run.
    if let Some(cluster) = before.cluster.as_deref().filter(|_| !is_second && !scenario.text.en.is_empty())
        && (scenario.cluster.is_none() || scenario.faults != before.faults)
        && real_cluster_functions().is_some_and(|late| (late.has_generated_description)(cluster, before))
    {
        scenario.text = LocalizedText::default();
    }
    let length = |scenario: &Scenario| to_json(scenario).len();
    let after = length(&scenario);
    // Allow an edit that shrinks a scenario that is already too large.
    (after <= DOCUMENT_MAX || after < length(before)).then_some(scenario)
}
