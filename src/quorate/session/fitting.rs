//! Makes a change in one side of a scenario, and fits the rest of the scenario to it.

use super::Side;
use crate::model::late::{Functions, Late};
use crate::scenario::{DOCUMENT_MAX, Scenario, Words, to_json};
use crate::survive::Cluster;

/// The code for real clusters, which an embedded story does without.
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

/// Lets the runs of real clusters be edited in a page that is split into parts.
pub fn fill() {
    CLUSTERS.fill();
}

/// The scenario after `apply` has changed the protocol on a side, or the whole. `None` if `apply` returns that nothing
/// has changed, or if the document would become too large.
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
    // The answer for a row of a cluster's table is not true of another run.
    if let Some(cluster) = before.cluster.as_deref().filter(|_| !is_second && !scenario.text.en.is_empty())
        && (scenario.cluster.is_none() || scenario.fault_specs() != before.fault_specs())
        && clusters().is_some_and(|late| (late.is_answered_in)(cluster, before))
    {
        scenario.text = Words::default();
    }
    // The protocol beside it has the same weights, and may have quorums too.
    let has_quorums = scenario.beside.as_ref().is_some_and(|beside| beside.quorums.is_some());
    let other = if has_quorums { scenario.swapped() } else { None };
    // Votes decide again where the quorums no longer can.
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
        // A beat that no longer fits would make the document unreadable.
        scenario.story = scenario.fitting(&scenario.story);
    }
    let length = |scenario: &Scenario| to_json(scenario).len();
    let after = length(&scenario);
    // A document that is too large already may still become smaller.
    (after <= DOCUMENT_MAX || after < length(before)).then_some(scenario)
}
