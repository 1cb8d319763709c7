//! Chooses the moment of a run to show in its preview image (poster) and in the gallery.

use super::{Narration, NarrationStep, NarrationSubject};
use crate::scenario::{ReaderTask, Scenario};
use crate::sim::SimulatedRun;

/// Returns the narration step to use for the preview image of a computed run. This is the story step marked as the
/// poster, falling back to the first question and then to the last step. Without a story, it is the first violation
/// or the last narrated event. Returns `None` if nothing happens, or if the author has set a start time and marked
/// no step.
#[must_use]
pub fn poster(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<NarrationStep> {
    let narration = Narration::of(scenario, &scenario.story, true, run);
    let story_steps =
        || narration.steps().iter().filter_map(|stop| Some((stop.said.story_step_index()?, *stop)));
    let marked = story_steps().find(|(story_step, _)| scenario.story[*story_step].is_poster);
    if marked.is_none() && scenario.start.0 > 0 {
        return None;
    }
    let first_question = || {
        story_steps()
            .find(|(story_step, _)| matches!(scenario.story[*story_step].task, ReaderTask::Answer(_)))
    };
    let last =
        || story_steps().rfind(|(story_step, _)| scenario.story[*story_step].task == ReaderTask::Listen);
    let from_story = marked.or_else(first_question).or_else(last).map(|(_, stop)| stop);
    let broken =
        || narration.steps().iter().find(|stop| matches!(stop.said, NarrationSubject::Broken(_))).copied();
    from_story.or_else(broken).or_else(|| {
        narration
            .steps()
            .iter()
            .rfind(|stop| !matches!(stop.said, NarrationSubject::Title | NarrationSubject::End))
            .copied()
    })
}
