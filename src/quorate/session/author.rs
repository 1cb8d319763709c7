//! Lesson authoring: adding a story step at the playhead, and recording a goal's solution from the author's edits.

use super::changes::State;
use super::narrator::{Lesson, Trial};
use super::{Edit, Session};
use crate::model::{Lang, Notice, Text};
use crate::scenario::{
    Beat, Goal, Question, Review, SAY_MAX, Scenario, Solution, Task, Told, Trouble, Words, is_short, told,
};
use crate::sim::Cluster;
use crate::view::{of_record, speaks};
use std::rc::Rc;

#[cfg(test)]
mod tests;

/// The kinds of steps that an author can add.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// A caption to read.
    Say,
    /// A question about what happens next.
    Ask,
    /// A goal to reach.
    Reach,
}

/// The problems found in a story, each with the index of its step, or `None` if it concerns the whole story.
pub type Troubles = Vec<(Option<usize>, Trouble)>;

pub(super) type Ways = (Vec<State>, Vec<State>);

const LOOK: Text = text!("Look here.");
const TRY: Text = text!("Your turn.");
const NEXT: Text = text!("What happens next?");
const NOTHING: Text = text!("Nothing");
const ON: Text = text!("The run continues as before");

impl Session {
    /// Creates a story step at the playhead, and returns it with the index at which to insert it. Its text in
    /// `lang` is prefilled from the narrator, for the author to edit. A new goal has no claims until the author
    /// adds them. If the run is too long to narrate, the step gets no trigger.
    #[must_use]
    pub fn new_step(&self, step: Step, lang: Lang) -> (usize, Beat) {
        let (scenario, run) = (&self.first.scenario, &*self.first.run);
        let story = &scenario.story;
        let words = |text: &str| Words::only(lang, text.chars().take(SAY_MAX).collect::<String>());
        let place = self.place_now(story);
        let beat = if is_short(run) { Beat::at(scenario, run) } else { Beat::default() };
        match step {
            Step::Say => {
                let mut before = story[..place].to_vec();
                before.push(beat.clone());
                let own = beat.cue.and_then(|_| told(&before, scenario.start, run).pop().flatten());
                let said = own.and_then(|own| sentence(scenario, run, own.event, lang));
                (place, Beat { say: words(&said.unwrap_or_else(|| LOOK.get(lang).to_owned())), ..beat })
            }
            Step::Ask => {
                let is_news = |event: u32| {
                    let records = run.trace().event(event).iter();
                    records.map(|record| run.trace().notice(record, run.spec())).max()
                        == Some(Notice::Notable)
                };
                let end = if is_short(run) { run.trace().events_until(run.end()) } else { 0 };
                let mut news = (run.moment().1 + 1..=end).filter(|event| is_news(*event));
                let right = news.find_map(|event| sentence(scenario, run, event, lang));
                let right = right.unwrap_or_else(|| ON.get(lang).to_owned());
                let answers = vec![(words(&right), true), (words(NOTHING.get(lang)), false)];
                let task = Task::Answer(Question { answers, then: Words::default() });
                (place, Beat { say: words(NEXT.get(lang)), task, ..beat })
            }
            Step::Reach => {
                let goal = Goal {
                    claims: Vec::new(),
                    grade: 1,
                    hint: Words::default(),
                    secret: false,
                    solution: Solution::unrecorded(),
                };
                let say = words(TRY.get(lang));
                (story.len(), Beat { cue: None, say, task: Task::Reach(goal), ..beat })
            }
        }
    }

    /// Returns the index in `story` at which to insert a step for the playhead's time.
    fn place_now(&self, story: &[Beat]) -> usize {
        let run = &*self.first.run;
        let is_later = |place: &Option<Told>| place.is_some_and(|place| place.at > run.moment().0);
        // Goals at the end of the story stay at the end.
        let last = || story.iter().rposition(|beat| !matches!(beat.task, Task::Reach(_)));
        let later = self.moments_of(story).iter().position(is_later);
        later.unwrap_or_else(|| last().map_or(0, |last| last + 1))
    }

    /// Returns the position of each story step in the first run. All positions are `None` if the run is too long to
    /// narrate.
    #[must_use]
    pub fn moments_of(&self, story: &[Beat]) -> Vec<Option<Told>> {
        let run = &*self.first.run;
        if is_short(run) { told(story, self.scenario.start, run) } else { vec![None; story.len()] }
    }

    /// Returns the story with the step at `index` moved to the playhead, and that step's new index. Returns `None`
    /// if the run is too long to narrate.
    #[must_use]
    pub fn told_now(&self, place: usize) -> Option<(usize, Vec<Beat>)> {
        let mut scenario = (*self.first.scenario).clone();
        let is_movable = place < scenario.story.len() && is_short(&*self.first.run);
        let beat = is_movable.then(|| scenario.story.remove(place))?;
        let Beat { cue, heard, .. } = Beat::at(&scenario, &*self.first.run);
        let place = self.place_now(&scenario.story);
        scenario.story.insert(place, Beat { cue, heard, ..beat });
        Some((place, scenario.story))
    }

    /// Starts checking the story against its run, like `quorate verify`, or returns `None` while the run is being
    /// computed. Each call of the returned closure does a slice of the work, and the last call returns the
    /// problems. The steps are not checked if the run is too long to narrate.
    #[must_use]
    pub fn review(&self) -> Option<impl FnMut(&Self) -> Option<Troubles> + use<>> {
        if self.computing().is_some() {
            return None;
        }
        let mut scenario = Rc::clone(&self.scenario);
        let is_long = !scenario.story.is_empty() && !is_short(&*self.first.run);
        if is_long {
            scenario = Rc::new(Scenario { story: Vec::new(), ..(*scenario).clone() });
        }
        let mut review = Review::new(&scenario, &*self.first.run);
        Some(move |session: &Self| {
            let run = &*session.first.run;
            review.advance(&scenario, run).then(|| {
                let checked = review.checked(&scenario, run).into_iter();
                let troubles = checked.filter_map(|checked| Some((checked.beat, checked.trouble?)));
                is_long.then_some((None, Trouble::TooLong)).into_iter().chain(troubles).collect()
            })
        })
    }

    /// The goal whose solution is being recorded, and how close the run is to it.
    #[must_use]
    pub fn recording(&self) -> Option<(&Goal, Option<&Trial>)> {
        let task = self.recorded_task()?;
        Some((task.goal()?, self.trial.as_ref()))
    }

    /// Returns the story step index of the goal whose solution is being recorded.
    #[must_use]
    pub fn recorded(&self) -> Option<usize> {
        self.recorded_task().map(|task| task.beat)
    }

    fn recorded_task(&self) -> Option<&Lesson> {
        self.task.as_ref().filter(|task| task.aside.is_some())
    }

    /// Starts recording a goal's solution, with separate undo and redo stacks.
    pub(super) fn record(&mut self, beat: usize) {
        self.playback.playing = false;
        self.leave_goal();
        self.begin_goal(beat);
        self.set_aside();
    }

    /// Resumes recording the solution of a goal in the lesson from which the open scenario was derived.
    pub(super) fn record_on(&mut self, beat: usize) {
        let lesson = Lesson::new(Rc::clone(&self.opened), beat);
        if lesson.goal().is_some() && lesson.scenario.fixed_for_all(&self.scenario).is_none() {
            self.task = Some(lesson);
            self.set_aside();
            self.tell_anew();
        }
    }

    /// Stashes the undo and redo stacks until the solution is saved or discarded.
    fn set_aside(&mut self) {
        if let Some(task) = &mut self.task {
            task.aside = Some((std::mem::take(&mut self.undo), std::mem::take(&mut self.redo)));
        }
    }

    /// Saves the recorded edits as the goal's solution and restores the scenario. Readers may then edit the fields
    /// that the solution changes, and any others that the author has allowed.
    pub(super) fn keep_solution(&mut self) {
        let copy = Rc::clone(&self.scenario);
        let Some(Lesson { scenario, beat, .. }) = self.stop_recording() else { return };
        let mut story = scenario.story.clone();
        if let Some(Task::Reach(goal)) = story.get_mut(beat).map(|beat| &mut beat.task)
            && let Some(solution) = Solution::between(&scenario, &copy)
        {
            goal.solution = solution.allowing_all_of(&goal.solution.extras());
            self.edit(&Edit::Story(story), None);
        }
    }

    /// Stops recording a goal's solution, and restores the scenario and the undo and redo stacks from before the
    /// recording.
    pub(super) fn stop_recording(&mut self) -> Option<Lesson> {
        let mut task = self.task.take_if(|task| task.aside.is_some())?;
        (self.undo, self.redo) = task.aside.take().unwrap_or_default();
        self.gesture = None;
        self.show(Rc::clone(&task.scenario));
        Some(task)
    }

    /// Returns to the first caption and clears all answers.
    pub(super) fn tell_afresh(&mut self) {
        self.playback.playing = false;
        self.leave_goal();
        self.narrator.forget();
        self.seek(self.scenario.start);
        self.land();
    }
}

/// Describes the most notable record of an event, or returns `None` if no record has a description.
fn sentence(scenario: &Scenario, run: &dyn Cluster, event: u32, lang: Lang) -> Option<String> {
    let spoken = run.trace().event(event).iter().filter(|record| speaks(record));
    let said = spoken.max_by_key(|record| run.trace().notice(record, run.spec()))?;
    Some(scenario.names(lang).apply(&of_record(said, run, lang).text)).filter(|text| !text.is_empty())
}
