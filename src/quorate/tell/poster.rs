//! Chooses the moment of a run to show in its preview image (poster) and in the gallery.

use super::{Said, Stop, Tale};
use crate::scenario::{Scenario, Task};
use crate::sim::Cluster;

/// Returns the narration step to use for the preview image of a computed run. This is the story step marked as the
/// poster, falling back to the first question and then to the last step. Without a story, it is the first violation
/// or the last narrated event. Returns `None` if nothing happens, or if the author has set a start time and marked
/// no step.
#[must_use]
pub fn poster(scenario: &Scenario, run: &dyn Cluster) -> Option<Stop> {
    let tale = Tale::of(scenario, &scenario.story, true, run);
    let beats = || tale.stops().iter().filter_map(|stop| Some((stop.said.beat()?, *stop)));
    let marked = beats().find(|(beat, _)| scenario.staging(*beat).is_some_and(|staging| staging.is_poster));
    if marked.is_none() && scenario.start.0 > 0 {
        return None;
    }
    let asks = || beats().find(|(beat, _)| matches!(scenario.story[*beat].task, Task::Answer(_)));
    let last = || beats().rfind(|(beat, _)| scenario.story[*beat].task == Task::Listen);
    let told = marked.or_else(asks).or_else(last).map(|(_, stop)| stop);
    let broken = || tale.stops().iter().find(|stop| matches!(stop.said, Said::Broken(_))).copied();
    told.or_else(broken)
        .or_else(|| tale.stops().iter().rfind(|stop| !matches!(stop.said, Said::Title | Said::End)).copied())
}
