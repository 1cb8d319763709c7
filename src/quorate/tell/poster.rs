//! Chooses the one moment that stands for a run, on a poster or in the gallery.

use super::{Said, Stop, Tale};
use crate::scenario::{Scenario, Task};
use crate::sim::Cluster;

/// The telling moment of a computed run: the step that its story marks as the poster, or else its first question or its
/// last step. Without a story it is the first violation, or else the last thing that the narrator tells. `None` if the
/// author has chosen a start, or nothing happens.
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
