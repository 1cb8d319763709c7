//! Documents, links and names that open a cluster where a scenario is expected. What opens is the run of its most
//! telling row, which carries the cluster.

use super::import::{import, is_cluster};
use super::model::Cluster;
use super::ready::READY;
use super::runs::best_moment;
use crate::model::Time;
use crate::scenario::{self, Refusal, Scenario};

/// The first part of the names of the ready-made clusters: `cluster/two-sites`.
pub(crate) const FAMILY: &str = "cluster/";

/// A scenario, and the moment that its link names.
type Opened = Result<Option<(Scenario, Option<Time>)>, Refusal>;

/// As [`scenario::from_json`], but also takes all that [`import`] does.
///
/// # Errors
/// If the text is neither a valid scenario nor a valid cluster.
pub fn from_json(text: &str) -> Result<Scenario, Refusal> {
    scenario::from_json(text).or_else(|refusal| match is_cluster(text) {
        true => Ok(import(text)?.cluster.opening(None)),
        false => Err(refusal),
    })
}

/// As [`scenario::from_address`], but also takes a cluster's document after `json=`, and the name of a ready-made one
/// after `scenario=`.
///
/// # Errors
/// If the fragment asks for something that is neither a valid scenario nor a valid cluster.
pub fn from_address(fragment: &str) -> Opened {
    scenario::from_address(fragment).or_else(|refusal| linked(fragment, refusal)).map(at_answer)
}

/// The same for [`scenario::from_link`].
pub(crate) fn from_link(fragment: &str) -> Opened {
    scenario::from_link(fragment).or_else(|refusal| linked(fragment, refusal)).map(at_answer)
}

/// The run of the ready-made cluster with a name.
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

/// The run of a cluster opens at its answer, unless a moment is named or a story tells it.
fn at_answer(opened: Option<(Scenario, Option<Time>)>) -> Option<(Scenario, Option<Time>)> {
    let (run, at) = opened?;
    let at = at.or_else(|| (run.cluster.is_some() && run.story.is_empty()).then(|| best_moment(&run)));
    Some((run, at))
}
