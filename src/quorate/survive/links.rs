//! Accepts a real cluster wherever a scenario file, link or name is expected. The result is a scenario that
//! contains the cluster and simulates the most informative row of its failure table. A cluster that is already in a
//! scenario is redacted here, because the scenario reader cannot interpret it.

use super::import::{import, is_cluster};
use super::model::Cluster;
use super::model::redaction::redact_invalid;
use super::presets::CLUSTER_PRESETS;
use super::runs::initial_playhead_time;
use crate::model::Time;
use crate::scenario::{self, InputError, Scenario};

/// The prefix of the built-in clusters' names, as in `cluster/two-sites`.
pub(crate) const PRESET_NAME_PREFIX: &str = "cluster/";

/// The result of parsing a link: a scenario, and the playhead time if the link has one.
type ParsedLink = Result<Option<(Scenario, Option<Time>)>, InputError>;

/// Like [`scenario::from_json`], but also accepts every format that [`import`] does.
///
/// # Errors
/// If the text is neither a valid scenario nor a valid cluster.
pub fn from_json(text: &str) -> Result<Scenario, InputError> {
    scenario::from_json(text).map(with_redacted_cluster).or_else(|error| match is_cluster(text) {
        true => Ok(import(text)?.cluster.initial_scenario(None)),
        false => Err(error),
    })
}

/// Like [`scenario::from_address`], but also accepts a cluster file after `json=`, and the name of a built-in
/// cluster after `scenario=`.
///
/// # Errors
/// If the fragment asks for something that is neither a valid scenario nor a valid cluster.
pub fn from_address(fragment: &str) -> ParsedLink {
    scenario::from_address(fragment)
        .or_else(|error| parse_cluster_link(fragment, error))
        .map(|opened| opened.map(|(run, at)| with_default_start_time(with_redacted_cluster(run), at)))
}

/// Like [`scenario::from_link`], but also accepts clusters.
pub(crate) fn from_link(fragment: &str) -> ParsedLink {
    scenario::from_link(fragment)
        .or_else(|error| parse_cluster_link(fragment, error))
        .map(|opened| opened.map(|(run, at)| with_default_start_time(with_redacted_cluster(run), at)))
}

/// Returns the scenario for the built-in cluster with this name.
pub(crate) fn preset_scenario(name: &str) -> Option<Scenario> {
    let ready =
        CLUSTER_PRESETS.iter().find(|ready| name.strip_prefix(PRESET_NAME_PREFIX) == Some(ready.id))?;
    Some(Cluster::from_json(ready.document).ok()?.initial_scenario(None))
}

fn parse_cluster_link(fragment: &str, error: InputError) -> ParsedLink {
    let field = |name| scenario::link_param(fragment, name);
    let run = match field("json").filter(|text| is_cluster(text)) {
        Some(text) => Cluster::from_json(&text)?.initial_scenario(None),
        None => field("scenario").and_then(|name| preset_scenario(&name)).ok_or(error)?,
    };
    let at = field("t").map(|text| scenario::parse_time(&text, &run)).transpose()?;
    Ok(Some((run, at)))
}

/// Sets a cluster scenario's start time to the point that shows its result, unless the link gives a time or the
/// scenario has a story.
fn with_default_start_time(run: Scenario, at: Option<Time>) -> (Scenario, Option<Time>) {
    let at =
        at.or_else(|| (run.cluster.is_some() && run.story.is_empty()).then(|| initial_playhead_time(&run)));
    (run, at)
}

/// Redacts the clusters in a scenario. A cluster without addresses stays as it was written. So does a valid one in a
/// handout, because students' work is stored under a fingerprint of the handout.
pub(crate) fn with_redacted_cluster(run: Scenario) -> Scenario {
    let is_handout = run.handout.is_some();
    let modelled =
        run.cluster.as_deref().filter(|_| !is_handout).and_then(|file| Cluster::from_value(file).ok());
    let mut run = modelled.and_then(|cluster| cluster.with_redacted_names(&run)).unwrap_or(run);
    for file in run.cluster_files_mut() {
        match Cluster::from_value(file) {
            Ok(cluster) if is_handout || cluster.redacted().0 == cluster => {}
            Ok(cluster) => *file = cluster.to_value(),
            Err(_) => redact_invalid(file),
        }
    }
    run
}
