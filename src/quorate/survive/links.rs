//! Accepts a real cluster wherever a scenario file, link or name is expected. The result is a scenario that
//! contains the cluster and simulates the most informative row of its failure table.

use super::import::{import, is_cluster};
use super::model::Cluster;
use super::ready::READY;
use super::runs::best_moment;
use crate::model::Time;
use crate::scenario::{self, Refusal, Scenario};

/// The prefix of the built-in clusters' names, as in `cluster/two-sites`.
pub(crate) const FAMILY: &str = "cluster/";

/// The result of parsing a link: a scenario, and the playhead time if the link has one.
type Opened = Result<Option<(Scenario, Option<Time>)>, Refusal>;

/// Like [`scenario::from_json`], but also accepts every format that [`import`] does.
///
/// # Errors
/// If the text is neither a valid scenario nor a valid cluster.
pub fn from_json(text: &str) -> Result<Scenario, Refusal> {
    scenario::from_json(text).or_else(|refusal| match is_cluster(text) {
        true => Ok(import(text)?.cluster.opening(None)),
        false => Err(refusal),
    })
}

/// Like [`scenario::from_address`], but also accepts a cluster file after `json=`, and the name of a built-in
/// cluster after `scenario=`.
///
/// # Errors
/// If the fragment asks for something that is neither a valid scenario nor a valid cluster.
pub fn from_address(fragment: &str) -> Opened {
    scenario::from_address(fragment).or_else(|refusal| linked(fragment, refusal)).map(at_answer)
}

/// Like [`scenario::from_link`], but also accepts clusters.
pub(crate) fn from_link(fragment: &str) -> Opened {
    scenario::from_link(fragment).or_else(|refusal| linked(fragment, refusal)).map(at_answer)
}

/// Returns the scenario for the built-in cluster with this name.
pub(crate) fn named(name: &str) -> Option<Scenario> {
    let ready = READY.iter().find(|ready| name.strip_prefix(FAMILY) == Some(ready.id))?;
    Some(Cluster::from_json(ready.document).ok()?.opening(None))
}

fn linked(fragment: &str, refusal: Refusal) -> Opened {
    let field = |name| scenario::link_field(fragment, name);
    let run = match field("json").filter(|text| is_cluster(text)) {
        Some(text) => Cluster::from_json(&text)?.opening(None),
        None => field("scenario").and_then(|name| named(&name)).ok_or(refusal)?,
    };
    let at = field("t").map(|text| scenario::link_moment(&text, &run)).transpose()?;
    Ok(Some((run, at)))
}

/// Sets a cluster scenario's start time to the point that shows its result, unless the link gives a time or the
/// scenario has a story.
fn at_answer(opened: Option<(Scenario, Option<Time>)>) -> Option<(Scenario, Option<Time>)> {
    let (run, at) = opened?;
    let at = at.or_else(|| (run.cluster.is_some() && run.story.is_empty()).then(|| best_moment(&run)));
    Some((run, at))
}
