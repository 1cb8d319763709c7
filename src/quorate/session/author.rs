//! Lesson authoring: adding a story step at the playhead, and recording a goal's solution from the author's edits.

use super::changes::UndoEntry;
use super::narrator::{ActiveGoal, GoalProgress};
use super::{Applied, Rejected, Session, TextEdit, without_borrowed_annotations};
use crate::model::{Lang, NoticeLevel, Text};
use crate::scenario::{
    CAPTION_CHARS_MAX, Goal, LocalizedText, Question, ReaderTask, Scenario, Solution, StoryChecker,
    StoryPosition, StoryProblem, StoryStep, is_short, locate_story_steps,
};
use crate::sim::SimulatedRun;
use crate::view::{is_describable, record_caption};
use std::rc::Rc;

#[cfg(test)]
mod tests;

/// The kinds of steps that an author can add.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoryStepKind {
    /// A caption to read.
    Say,
    /// A question about what happens next.
    Ask,
    /// A goal to reach.
    Reach,
}

/// The problems found in a story, each with the index of its step, or `None` if it concerns the whole story.
pub type StoryProblems = Vec<(Option<usize>, StoryProblem)>;

pub(super) type UndoRedoStacks = (Vec<UndoEntry>, Vec<UndoEntry>);

const DEFAULT_CAPTION: Text = text!("Look here.");
const DEFAULT_GOAL_PROMPT: Text = text!("Your turn.");
const DEFAULT_QUESTION: Text = text!("What happens next?");
const DEFAULT_WRONG_ANSWER: Text = text!("Nothing");
const DEFAULT_CORRECT_ANSWER: Text = text!("The run continues as before");

impl Session {
    /// Creates a story step at the playhead, and returns it with the index at which to insert it. Its text in
    /// `lang` is prefilled from the narrator, for the author to edit. A new goal has no claims until the author
    /// adds them. If the run is too long to narrate, the step gets no trigger.
    #[must_use]
    pub fn new_step(&self, step: StoryStepKind, lang: Lang) -> (usize, StoryStep) {
        let (scenario, run) = (&self.first_run.scenario, &*self.first_run.run);
        let story = &scenario.story;
        let words =
            |text: &str| LocalizedText::only(lang, text.chars().take(CAPTION_CHARS_MAX).collect::<String>());
        let index = self.step_index_at_playhead(story);
        let story_step = if is_short(run) { StoryStep::at(scenario, run) } else { StoryStep::default() };
        match step {
            StoryStepKind::Say => {
                let mut before = story[..index].to_vec();
                before.push(story_step.clone());
                let own = story_step
                    .trigger
                    .and_then(|_| locate_story_steps(&before, scenario.start, run).pop().flatten());
                let said = own.and_then(|own| describe_event(scenario, run, own.event, lang));
                (
                    index,
                    StoryStep {
                        say: words(&said.unwrap_or_else(|| DEFAULT_CAPTION.get(lang).to_owned())),
                        ..story_step
                    },
                )
            }
            StoryStepKind::Ask => {
                let is_notable = |event: u32| {
                    let records = run.trace().event(event).iter();
                    records.map(|record| run.trace().notice(record, run.spec())).max()
                        == Some(NoticeLevel::Notable)
                };
                let end = if is_short(run) { run.trace().events_until(run.end()) } else { 0 };
                let mut news = (run.moment().1 + 1..=end).filter(|event| is_notable(*event));
                let right = news.find_map(|event| describe_event(scenario, run, event, lang));
                let right = right.unwrap_or_else(|| DEFAULT_CORRECT_ANSWER.get(lang).to_owned());
                let answers = vec![(words(&right), true), (words(DEFAULT_WRONG_ANSWER.get(lang)), false)];
                let task = ReaderTask::Answer(Question { answers, then: LocalizedText::default() });
                (index, StoryStep { say: words(DEFAULT_QUESTION.get(lang)), task, ..story_step })
            }
            StoryStepKind::Reach => {
                let goal = Goal { grade: 1, solution: Solution::placeholder(), ..Goal::default() };
                let say = words(DEFAULT_GOAL_PROMPT.get(lang));
                (story.len(), StoryStep { trigger: None, say, task: ReaderTask::Reach(goal), ..story_step })
            }
        }
    }

    /// Returns the index in `story` at which to insert a step for the playhead's time.
    fn step_index_at_playhead(&self, story: &[StoryStep]) -> usize {
        let run = &*self.first_run.run;
        let is_later = |index: &Option<StoryPosition>| index.is_some_and(|index| index.at > run.moment().0);
        // Goals at the end of the story stay at the end.
        let last = || story.iter().rposition(|story_step| !matches!(story_step.task, ReaderTask::Reach(_)));
        let later = self.moments_of(story).iter().position(is_later);
        later.unwrap_or_else(|| last().map_or(0, |last| last + 1))
    }

    /// Returns the position of each story step in the first run. All positions are `None` if the run is too long to
    /// narrate.
    #[must_use]
    pub fn moments_of(&self, story: &[StoryStep]) -> Vec<Option<StoryPosition>> {
        let run = &*self.first_run.run;
        if is_short(run) {
            locate_story_steps(story, self.scenario.start, run)
        } else {
            vec![None; story.len()]
        }
    }

    /// Returns the story with the step at `index` moved to the playhead, and that step's new index. Returns `None`
    /// if the run is too long to narrate.
    #[must_use]
    pub fn story_with_step_at_playhead(&self, index: usize) -> Option<(usize, Vec<StoryStep>)> {
        let mut scenario = (*self.first_run.scenario).clone();
        let is_movable = index < scenario.story.len() && is_short(&*self.first_run.run);
        let story_step = is_movable.then(|| scenario.story.remove(index))?;
        let StoryStep { trigger, heard, .. } = StoryStep::at(&scenario, &*self.first_run.run);
        let index = self.step_index_at_playhead(&scenario.story);
        scenario.story.insert(index, StoryStep { trigger, heard, ..story_step });
        Some((index, scenario.story))
    }

    /// Starts checking the story against its run, like `quorate verify`, or returns `None` while the run is being
    /// computed. Each call of the returned closure does a slice of the work, and the last call returns the
    /// problems. The steps are not checked if the run is too long to narrate.
    #[must_use]
    pub fn review(&self) -> Option<impl FnMut(&Self) -> Option<StoryProblems> + use<>> {
        if self.computing().is_some() {
            return None;
        }
        let mut scenario = Rc::clone(&self.scenario);
        if self.is_what_if() {
            // A reader is not told about a story that somebody else has written.
            scenario = Rc::new(without_borrowed_annotations(&scenario, &self.opened_scenario));
        }
        let is_long = !scenario.story.is_empty() && !is_short(&*self.first_run.run);
        if is_long {
            scenario = Rc::new(Scenario { story: Vec::new(), ..(*scenario).clone() });
        }
        let mut review = StoryChecker::new(&scenario, &*self.first_run.run);
        Some(move |session: &Self| {
            let run = &*session.first_run.run;
            review.advance(&scenario, run).then(|| {
                let checked = review.results(&scenario, run).into_iter();
                let troubles = checked.filter_map(|checked| Some((checked.step, checked.trouble?)));
                is_long.then_some((None, StoryProblem::TooLong)).into_iter().chain(troubles).collect()
            })
        })
    }

    /// The goal whose solution is being recorded, and how close the run is to it.
    #[must_use]
    pub fn recording(&self) -> Option<(&Goal, Option<&GoalProgress>)> {
        let task = self.solution_recording()?;
        Some((task.goal()?, self.goal_progress.as_ref()))
    }

    /// Returns the story step index of the goal whose solution is being recorded.
    #[must_use]
    pub fn recording_goal_index(&self) -> Option<usize> {
        self.solution_recording().map(|task| task.step_index)
    }

    fn solution_recording(&self) -> Option<&ActiveGoal> {
        self.active_goal.as_ref().filter(|task| task.stashed_history.is_some())
    }

    /// Starts recording a goal's solution, with separate undo and redo stacks.
    pub(super) fn start_recording_solution(&mut self, story_step: usize) {
        self.playback.playing = false;
        self.leave_goal();
        self.begin_goal(story_step);
        self.stash_undo_history();
    }

    /// Resumes recording the solution of a goal in the lesson from which the open scenario was derived.
    pub(super) fn resume_recording_solution(&mut self, story_step: usize) {
        let lesson = ActiveGoal::new(Rc::clone(&self.opened_scenario), story_step);
        if lesson.goal().is_some() && lesson.scenario.fixed_for_all(&self.scenario).is_none() {
            self.active_goal = Some(lesson);
            self.stash_undo_history();
            self.rebuild_narration();
        }
    }

    /// Stashes the undo and redo stacks until the solution is saved or discarded.
    fn stash_undo_history(&mut self) {
        if let Some(task) = &mut self.active_goal {
            task.stashed_history = Some((std::mem::take(&mut self.undo), std::mem::take(&mut self.redo)));
        }
    }

    /// Saves the recorded edits as the goal's solution and restores the scenario. Readers may then edit the fields
    /// that the solution changes, and any others that the author has allowed.
    pub(super) fn save_solution(&mut self) -> Result<Applied, Rejected> {
        let copy = Rc::clone(&self.scenario);
        let Some(ActiveGoal { scenario, step_index, .. }) = self.stop_recording() else {
            return Ok(Applied::Unchanged);
        };
        let mut story = scenario.story.clone();
        if let Some(ReaderTask::Reach(goal)) =
            story.get_mut(step_index).map(|step_index| &mut step_index.task)
            && let Some(solution) = Solution::between(&scenario, &copy)
        {
            goal.solution = solution.allowing_all_of(&goal.solution.extra_allowed_fields());
            return self.edit_text(&TextEdit::Story(story), None);
        }
        Ok(Applied::Done)
    }

    /// Stops recording a goal's solution, and restores the scenario and the undo and redo stacks from before the
    /// recording.
    pub(super) fn stop_recording(&mut self) -> Option<ActiveGoal> {
        let mut task = self.active_goal.take_if(|task| task.stashed_history.is_some())?;
        (self.undo, self.redo) = task.stashed_history.take().unwrap_or_default();
        self.last_gesture_id = None;
        self.show_edited_scenario(Rc::clone(&task.scenario));
        Some(task)
    }

    /// Returns to the first caption and clears all answers.
    pub(super) fn restart_story(&mut self) {
        self.playback.playing = false;
        self.leave_goal();
        self.narrator.clear_answers();
        self.seek(self.scenario.start);
        self.finish_user_seek();
    }
}

/// Describes the most notable record of an event, or returns `None` if no record has a description.
fn describe_event(scenario: &Scenario, run: &dyn SimulatedRun, event: u32, lang: Lang) -> Option<String> {
    let spoken = run.trace().event(event).iter().filter(|record| is_describable(record));
    let said = spoken.max_by_key(|record| run.trace().notice(record, run.spec()))?;
    Some(scenario.names(lang).apply(&record_caption(said, run, lang).text)).filter(|text| !text.is_empty())
}
