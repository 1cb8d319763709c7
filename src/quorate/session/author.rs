//! Supports the author of a lesson: adds a step for the moment on show, and records a goal's solution by changing
//! the scenario.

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
    /// A sentence to read.
    Say,
    /// A question about what happens next.
    Ask,
    /// A goal to reach.
    Reach,
}

/// The mistakes in a story, each with the index of its step; `None`: the story as a whole.
pub type Troubles = Vec<(Option<usize>, Trouble)>;

/// The undo and redo lists.
pub(super) type Ways = (Vec<State>, Vec<State>);

const LOOK: Text = text!("Look here.");
const TRY: Text = text!("Your turn.");
const NEXT: Text = text!("What happens next?");
const NOTHING: Text = text!("Nothing");
const ON: Text = text!("The run continues as before");

impl Session {
    /// A new step of the story for the moment on show, and its index in the story. In one language, it starts
    /// out with what the narrator says there, for the author to change. A new goal has no claims: the author
    /// has to choose them. A run that is too long to be told is not searched: the step gets no moment.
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

    /// The index in `story` of a new step that is told at the moment on show.
    fn place_now(&self, story: &[Beat]) -> usize {
        let run = &*self.first.run;
        let is_later = |place: &Option<Told>| place.is_some_and(|place| place.at > run.moment().0);
        // Goals at the end of the story stay at the end.
        let last = || story.iter().rposition(|beat| !matches!(beat.task, Task::Reach(_)));
        let later = self.moments_of(story).iter().position(is_later);
        later.unwrap_or_else(|| last().map_or(0, |last| last + 1))
    }

    /// The moment at which each step of a story is told in the first run. None is told if the run is too long.
    #[must_use]
    pub fn moments_of(&self, story: &[Beat]) -> Vec<Option<Told>> {
        let run = &*self.first.run;
        if is_short(run) { told(story, self.scenario.start, run) } else { vec![None; story.len()] }
    }

    /// The story with one of its steps moved to the moment on show, and the new index of that step. `None` if the
    /// run is too long to be told.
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

    /// Begins to check the story against its run, as `quorate verify` does; `None` while the run is being computed.
    /// Each call of the result does a slice of the work, and the last one returns the mistakes. The steps are not
    /// checked if the run is too long to be told.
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

    /// The beat of the goal whose solution is being recorded.
    #[must_use]
    pub fn recorded(&self) -> Option<usize> {
        self.recorded_task().map(|task| task.beat)
    }

    fn recorded_task(&self) -> Option<&Lesson> {
        self.task.as_ref().filter(|task| task.aside.is_some())
    }

    /// Starts to record the solution of a goal. Meanwhile the recording has undo and redo lists of its own.
    pub(super) fn record(&mut self, beat: usize) {
        self.playback.playing = false;
        self.leave_goal();
        self.begin_goal(beat);
        self.set_aside();
    }

    /// Continues to record the solution of a goal of the lesson that the open scenario was made from.
    pub(super) fn record_on(&mut self, beat: usize) {
        let lesson = Lesson::new(Rc::clone(&self.opened), beat);
        if lesson.goal().is_some() && lesson.scenario.fixed_for_all(&self.scenario).is_none() {
            self.task = Some(lesson);
            self.set_aside();
            self.tell_anew();
        }
    }

    /// Sets the undo and redo lists aside until the solution is kept or dropped.
    fn set_aside(&mut self) {
        if let Some(task) = &mut self.task {
            task.aside = Some((std::mem::take(&mut self.undo), std::mem::take(&mut self.redo)));
        }
    }

    /// Stores the recorded changes as the goal's solution and restores the scenario. Readers may change what
    /// it touches, and what the author has allowed beyond a solution.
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

    /// Ends a recording: restores the scenario and the undo and redo lists from before it.
    pub(super) fn stop_recording(&mut self) -> Option<Lesson> {
        let mut task = self.task.take_if(|task| task.aside.is_some())?;
        (self.undo, self.redo) = task.aside.take().unwrap_or_default();
        self.gesture = None;
        self.show(Rc::clone(&task.scenario));
        Some(task)
    }

    /// Goes back to the first sentence and forgets all answers.
    pub(super) fn tell_afresh(&mut self) {
        self.playback.playing = false;
        self.leave_goal();
        self.narrator.forget();
        self.seek(self.scenario.start);
        self.land();
    }
}

/// A sentence about the most notable record of an event; `None` if there is nothing to say.
fn sentence(scenario: &Scenario, run: &dyn Cluster, event: u32, lang: Lang) -> Option<String> {
    let spoken = run.trace().event(event).iter().filter(|record| speaks(record));
    let said = spoken.max_by_key(|record| run.trace().notice(record, run.spec()))?;
    Some(scenario.names(lang).apply(&of_record(said, run, lang).text)).filter(|text| !text.is_empty())
}
