//! Narrates a run during playback. It tracks the current step, the remaining display time of its caption, and the
//! reader's answers and goal.

use super::attack::{AttackReport, AttackRound};
use super::author::UndoRedoStacks;
use super::displayed_run::DisplayedRun;
use super::playback::clamp_tick_ms;
use crate::model::{Lang, NodeSet, Text, Time};
use crate::scenario::{Goal, LocalizedText, OccurrenceIndex, Question, ReaderTask, Scenario, fingerprint};
use crate::sim::{Record, RunPosition, SimulatedRun};
use crate::tell::{Narration, NarrationStep, NarrationSubject, Reader, reading_ms};
use crate::view::Caption;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The approximate playback time between two narration steps, in ms.
const AVERAGE_STEP_GAP_MS: f64 = 1_500.0;
/// The approximate time needed to read an automatically generated plain-language caption, in ms.
const PLAIN_CAPTION_READING_MS: f64 = 2_500.0;

const GOAL_REACHED: Text = text!("You have reached the goal.");
const GOAL_NOT_REACHED: Text = text!("You have not reached the goal yet.");
const GOAL_FORBIDS_EVENT: Text = text!("To reach the goal, you must prevent this.");

/// The narration of the focused run, and the current position in it.
#[derive(Default)]
pub(super) struct Narrator {
    pub(super) reader: Reader,
    narration: Narration,
    /// The index of the current narration step.
    pub(super) step_index: usize,
    /// The remaining display time of the current caption, in ms.
    pub(super) caption_remaining_ms: f64,
    /// The progress towards the reader's goal.
    pub(super) goal_status: Option<GoalStatus>,
    /// The answers to the story's questions, by story step index.
    answers: BTreeMap<usize, QuestionResponse>,
}

/// The result of checking a run against a goal.
pub(super) struct GoalStatus {
    is_reached: bool,
    /// The events that happened although the goal forbids them.
    forbidden_events: Vec<u32>,
}

/// How a story's question was answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuestionResponse {
    /// The reader chose the answer at this index.
    Given(usize),
    /// The narrator revealed the answer, because the reader skipped the question.
    Shown,
}

impl Narrator {
    /// Rebuilds the narration for a new or extended run, from the story if `use_story` is set, and otherwise
    /// automatically. The current step is kept if it still exists. Manual actions that are not in `origin` are
    /// attributed to the reader.
    pub(super) fn rebuild(&mut self, displayed: &mut DisplayedRun, use_story: bool, origin: &Scenario) {
        let (last, scenario, run) = (self.current_step().copied(), &*displayed.scenario, &mut *displayed.run);
        let narration = if use_story {
            Narration::of(scenario, &scenario.story, self.reader.answers, run)
        } else {
            Narration::plain(scenario, run)
        };
        let mut own = scenario.manual_actions.clone();
        own.retain(|act| !origin.manual_actions.contains(act));
        self.narration = narration.with_manual_actions(&own, run).with_opening(scenario.start, run);
        let event = run.moment().1;
        match self.narration.steps().iter().position(|stop| Some(*stop) == last) {
            Some(index) if event == self.narration.steps()[index].event => self.step_index = index,
            Some(_) | None => self.sync_to_playhead(displayed),
        }
    }

    /// Returns whether the run has been computed well beyond the end of the narration.
    pub(super) fn lags_behind_run(&self, run: &dyn SimulatedRun) -> bool {
        let (known, computed) = (self.narration.until(), run.computed());
        computed > known && (computed >= run.end() || computed.0 / 2 > known.0)
    }

    /// Updates the current step after the playhead has moved.
    pub(super) fn sync_to_playhead(&mut self, displayed: &mut DisplayedRun) {
        let ((now, event), stops) = (displayed.run.moment(), self.narration.steps());
        // If nothing happens after the last step, the end of the run has the same event number.
        let end = stops
            .iter()
            .position(|stop| stop.said == NarrationSubject::End && stop.at <= now && stop.event <= event);
        self.step_index = end.or(self.narration.step_index_at((now, event))).unwrap_or(0);
        self.caption_remaining_ms = 0.0;
    }

    pub(super) fn current_step(&self) -> Option<&NarrationStep> {
        self.narration.steps().get(self.step_index)
    }

    /// Returns the next step at or after `now`, and its offset from the current step. Steps that the user has
    /// already passed are skipped.
    pub(super) fn upcoming_step(&self, now: Time) -> Option<(i32, NarrationStep)> {
        let later = (1..).zip(self.narration.steps().iter().skip(self.step_index + 1));
        later.map(|(by, stop)| (by, *stop)).find(|(_, stop)| stop.at >= now)
    }

    /// Subtracts `wall_ms` from the caption's remaining display time, and returns whether it had any left.
    pub(super) fn tick_caption(&mut self, wall_ms: f64) -> bool {
        let had_time_left = self.caption_remaining_ms > 0.0;
        self.caption_remaining_ms -= clamp_tick_ms(wall_ms);
        had_time_left
    }

    /// Makes the given story step the current narration step.
    pub(super) fn return_to_story_step(&mut self, story_step: usize) {
        let found = self
            .narration
            .steps()
            .iter()
            .position(|stop| stop.said == NarrationSubject::StoryStep(story_step));
        self.step_index = found.unwrap_or(self.step_index);
    }

    /// Moves `by` steps forward, or back if negative. Returns the position to display, or `None` if there is no
    /// such step.
    pub(super) fn move_by(&mut self, by: i32, displayed: &mut DisplayedRun) -> Option<RunPosition> {
        let index = self.step_index.checked_add_signed(by as isize)?;
        let stop = *self.narration.steps().get(index)?;
        self.step_index = index;
        self.caption_remaining_ms = self.reading_time_ms(&self.caption(
            &stop,
            &displayed.scenario,
            displayed.run(),
            self.reader.lang,
        ));
        Some(stop.moment(displayed.run()))
    }

    /// Keeps the current caption displayed for as long as it takes to read.
    pub(super) fn restart_caption_timer(&mut self, scenario: &Scenario, run: &dyn SimulatedRun) {
        let caption = self.current_step().map(|stop| self.caption(stop, scenario, run, self.reader.lang));
        self.caption_remaining_ms = caption.map_or(0.0, |caption| self.reading_time_ms(&caption));
    }

    /// Returns a step's caption, with a note on what the step means for the reader's goal.
    fn caption(
        &self,
        stop: &NarrationStep,
        scenario: &Scenario,
        run: &dyn SimulatedRun,
        lang: Lang,
    ) -> Caption {
        let mut caption = stop.caption(scenario, run, lang);
        let Some(outcome) = &self.goal_status else { return caption };
        let verdict = match (stop.said, outcome.is_reached) {
            (NarrationSubject::End, true) => GOAL_REACHED,
            (NarrationSubject::End, false) => GOAL_NOT_REACHED,
            _ if outcome.forbidden_events.contains(&stop.event) => GOAL_FORBIDS_EVENT,
            _ => return caption,
        };
        if lang == Lang::En && !caption.small.is_empty() {
            caption.small.push(' ');
        }
        caption.small.push_str(verdict.get(lang));
        caption
    }

    fn reading_time_ms(&self, caption: &Caption) -> f64 {
        reading_ms(&format!("{} {}", caption.text, caption.small)) * self.reader.pace
    }

    /// Estimates the time to watch the narration without its goals, rounded to 10 seconds.
    pub(super) fn estimated_seconds(&self, scenario: &Scenario, run: &dyn SimulatedRun, lang: Lang) -> u32 {
        // Use an average, because automatic narration may have hundreds of captions of similar length.
        let reading = |stop: &NarrationStep| {
            if matches!(stop.said, NarrationSubject::Plain(_)) {
                PLAIN_CAPTION_READING_MS * self.reader.pace
            } else {
                self.reading_time_ms(&stop.caption(scenario, run, lang))
            }
        };
        let told = self
            .narration
            .steps()
            .iter()
            .filter(|stop| goal_index(stop, scenario).is_none())
            .map(|stop| reading(stop) + AVERAGE_STEP_GAP_MS);
        ((told.sum::<f64>() / 1e4).round() as u32 * 10).max(10)
    }

    /// Returns the current step's unanswered question, with its story step index.
    pub(super) fn pending_question<'a>(&self, scenario: &'a Scenario) -> Option<(usize, &'a Question)> {
        self.open_question(self.current_step()?, scenario)
    }

    fn open_question<'a>(
        &self,
        stop: &NarrationStep,
        scenario: &'a Scenario,
    ) -> Option<(usize, &'a Question)> {
        question_of(stop, scenario).filter(|(story_step, _)| !self.answers.contains_key(story_step))
    }

    /// Returns the story step index of the current step, if that step is a goal.
    pub(super) fn current_goal_index(&self, scenario: &Scenario) -> Option<usize> {
        goal_index(self.current_step()?, scenario)
    }

    /// Records the answer to the question at which the run waits, and leaves time to read the explanation.
    /// Returns false if there is no such question or answer.
    pub(super) fn record_answer(&mut self, scenario: &Scenario, answer: QuestionResponse) -> bool {
        let Some((story_step, question)) = self.pending_question(scenario) else { return false };
        if matches!(answer, QuestionResponse::Given(index) if index >= question.answers.len()) {
            return false;
        }
        let lang = self.reader.lang;
        let said = format!("{} {}", question.right().get(lang), question.then.get(lang));
        self.caption_remaining_ms = reading_ms(&said) * self.reader.pace;
        self.answers.insert(story_step, answer);
        true
    }

    /// Clears the reading delay if the reader pauses on an answer's explanation, because they read it during the pause.
    pub(super) fn pause(&mut self) {
        if self
            .current_step()
            .and_then(|stop| stop.said.story_step_index())
            .is_some_and(|story_step| self.answers.contains_key(&story_step))
        {
            self.caption_remaining_ms = 0.0;
        }
    }

    /// Returns the position of the first unanswered question between the current step and the playhead. The reader
    /// must not see past it.
    pub(super) fn skipped_question_position(
        &self,
        scenario: &Scenario,
        run: &dyn SimulatedRun,
    ) -> Option<RunPosition> {
        self.next_question(scenario)
            .filter(|stop| self.narration.is_past(stop, run.moment()))
            .map(|stop| stop.moment(run))
    }

    /// Returns the first unanswered question at or after the current step.
    pub(super) fn next_question(&self, scenario: &Scenario) -> Option<&NarrationStep> {
        let is_open = |stop: &&NarrationStep| self.open_question(stop, scenario).is_some();
        // Ignore earlier questions, because the reader has already passed them.
        self.narration.steps().iter().skip(self.step_index).find(is_open)
    }

    /// Drops the narration, which a live run does not have.
    pub(super) fn clear(&mut self) {
        *self = Self { reader: self.reader, ..Self::default() };
    }

    pub(super) fn clear_answers(&mut self) {
        self.answers.clear();
    }

    /// Returns everything that is displayed for the current step.
    pub(super) fn current_view(
        &self,
        scenario: &Scenario,
        run: &dyn SimulatedRun,
        lang: Lang,
    ) -> Option<NarrationView> {
        let stop = *self.current_step()?;
        let mut caption = self.caption(&stop, scenario, run, lang);
        let (mut answer, mut ask) = (None, None);
        if let Some((story_step, question)) = question_of(&stop, scenario) {
            answer = self.answers.get(&story_step).copied();
            ask = Some(question.clone());
            if answer.is_some() && !question.then.get(lang).is_empty() {
                caption.text = scenario.mark_as_authored(question.then.get(lang));
                caption.small.clear();
            }
        }
        let show = stop.highlighted_nodes(scenario, run);
        let stops = self.narration.steps().len();
        let (place, is_goal) = (self.step_index, self.current_goal_index(scenario).is_some());
        Some(NarrationView { stop, caption, ask, answer, show, place, stops, is_goal })
    }
}

/// Returns the question that a narration step asks, with its story step index.
fn question_of<'a>(stop: &NarrationStep, scenario: &'a Scenario) -> Option<(usize, &'a Question)> {
    let index = stop.said.story_step_index()?;
    let ReaderTask::Answer(question) = &scenario.story.get(index)?.task else { return None };
    Some((index, question))
}

fn goal_index(stop: &NarrationStep, scenario: &Scenario) -> Option<usize> {
    let index = stop.said.story_step_index()?;
    matches!(scenario.story.get(index)?.task, ReaderTask::Reach(_)).then_some(index)
}

/// The caption of the current narration step, with everything that is displayed alongside it.
#[derive(Clone, Debug, PartialEq)]
pub struct NarrationView {
    /// The current narration step.
    pub stop: NarrationStep,
    /// The narration step's caption, with its main sentence and the smaller text below it.
    pub caption: Caption,
    /// The question, if the step asks one.
    pub ask: Option<Question>,
    /// The response to this narration step's question, if it has been answered.
    pub answer: Option<QuestionResponse>,
    /// The nodes to highlight, because the caption is about them.
    pub show: NodeSet,
    /// The index of the step in the narration.
    pub place: usize,
    /// The number of steps in the narration.
    pub stops: usize,
    /// Whether the narration step sets a goal that the reader must reach by editing the scenario.
    pub is_goal: bool,
}

/// A goal that is being attempted or recorded, and the scenario whose story defines it.
pub(super) struct ActiveGoal {
    pub(super) scenario: Rc<Scenario>,
    /// The index of the goal's story step.
    pub(super) step_index: usize,
    /// The solution, if the reader was shown it.
    pub(super) revealed_solution: Option<Rc<Scenario>>,
    /// The lesson's undo and redo stacks, which are stashed while the author records a solution.
    pub(super) stashed_history: Option<UndoRedoStacks>,
    /// The trace of the unedited lesson. It is empty until that run has been displayed.
    pub(super) original_records: Vec<Record>,
    /// Whether the last edit was made at the playhead (for example, by a swipe), so that the reader has not seen
    /// its effect yet.
    pub(super) has_unseen_edit: bool,
    /// The latest attacks of the goal's opponent.
    pub(super) attack_round: Option<AttackRound>,
}

impl ActiveGoal {
    /// Returns whether an attempt equals the goal's solution. A secret solution cannot have been shown to the reader.
    pub(super) fn is_public_solution(&self, attempt: &Scenario) -> bool {
        let solved = self.goal().filter(|goal| !goal.secret).and_then(|goal| self.scenario.solved(goal));
        solved.is_some_and(|solved| solved.without_annotations() == attempt.without_annotations())
    }

    pub(super) const fn new(scenario: Rc<Scenario>, step_index: usize) -> Self {
        Self {
            scenario,
            step_index,
            revealed_solution: None,
            stashed_history: None,
            original_records: Vec::new(),
            has_unseen_edit: false,
            attack_round: None,
        }
    }

    pub(super) fn goal(&self) -> Option<&Goal> {
        self.scenario.goals().find(|(story_step, _)| *story_step == self.step_index).map(|(_, goal)| goal)
    }

    /// Returns the first locked field in which `scenario` differs from the lesson. A reader may change the fields
    /// that the goal allows. The author may change any field that a solution can contain.
    pub(super) fn changed_locked_field(&self, scenario: &Scenario) -> Option<&'static str> {
        if self.stashed_history.is_some() {
            return self.scenario.fixed_for_all(scenario);
        }
        self.scenario.first_forbidden_change(self.goal()?, scenario)
    }

    /// Returns the goal with the codes in its claims translated to those of `run`.
    pub(super) fn goal_for(&self, run: &dyn SimulatedRun) -> Option<Goal> {
        Some(self.goal()?.remap_codes(&self.scenario, run))
    }

    /// Returns the index of the first story step after the goal that is not a draft.
    pub(super) fn next_step_index(&self) -> Option<usize> {
        let mut later = self.scenario.story.iter().enumerate().skip(self.step_index + 1);
        later.find(|(_, story_step)| !story_step.is_draft()).map(|(index, _)| index)
    }
}

/// The reader's progress towards a goal of the story.
#[derive(Clone, Debug, PartialEq)]
pub struct GoalProgress {
    /// The lesson's key, under which reached goals are stored.
    pub id: String,
    /// The sentence of the goal, and the smaller text below it.
    pub say: (LocalizedText, LocalizedText),
    /// The index of the goal's story step.
    pub step: usize,
    /// For each claim of the goal, whether it is true.
    pub claims: Vec<bool>,
    /// If the goal has an opponent, the results of its attacks, which then decide whether it is reached.
    pub attacks: Option<AttackReport>,
    /// The index of the choice that the reader has picked.
    pub choice: Option<usize>,
    /// Why the first unmet claim is false, if there is a simple explanation.
    pub obstacle: Option<LocalizedText>,
    /// Whether the scenario is the solution that the reader was shown.
    pub is_shown: bool,
    /// Whether the story ends with this goal.
    pub is_last: bool,
    /// The goal's zero-based index among the story's goals, and the total number of goals.
    pub number: (usize, usize),
}

/// Returns the lesson's gallery ID or, if it has none, an FNV-1a hash of its story's text.
fn lesson_storage_key(lesson: &Scenario) -> String {
    if !lesson.id.is_empty() {
        return lesson.id.clone();
    }
    let words = lesson
        .story
        .iter()
        .flat_map(|story_step| Lang::ALL.iter().map(|lang| story_step.say.own(*lang).as_str()));
    format!("{:x}", fingerprint(&words.collect::<String>()))
}

impl GoalStatus {
    pub(super) fn evaluate(
        lesson: &ActiveGoal,
        trial: &GoalProgress,
        census: &OccurrenceIndex,
        run: &dyn SimulatedRun,
    ) -> Option<Self> {
        let forbidden_events = lesson
            .goal_for(run)
            .filter(|goal| goal.attacks.is_none())?
            .claims
            .iter()
            .filter_map(|claim| claim.exceeded(census, run))
            .collect();
        Some(Self { is_reached: trial.is_reached(), forbidden_events })
    }
}

impl GoalProgress {
    /// Checks a scenario's run against a goal.
    pub(super) fn evaluate(
        lesson: &ActiveGoal,
        scenario: &Rc<Scenario>,
        census: &OccurrenceIndex,
        run: &dyn SimulatedRun,
    ) -> Option<Self> {
        let (story, step) = (&lesson.scenario.story, lesson.step_index);
        let goal = lesson.goal_for(run)?;
        // Only an attack counts against an opponent, and the displayed run need not be one.
        let claims = if goal.attacks.is_some() { &[] } else { goal.claims.as_slice() };
        let report = || lesson.attack_round.as_ref().and_then(|round| round.report(scenario));
        let claim_results: Vec<bool> = claims.iter().map(|claim| claim.is_true(census, run)).collect();
        let missed = claims.iter().zip(&claim_results).find(|(_, ok)| !**ok);
        let (said, goals) = (story.get(step)?, || lesson.scenario.goals());
        Some(Self {
            id: lesson_storage_key(&lesson.scenario),
            say: (said.say.clone(), said.more.clone()),
            step,
            obstacle: missed.and_then(|(claim, _)| claim.explain_failure(census, run)),
            claims: claim_results,
            attacks: goal.attacks.as_ref().map(|_| report().unwrap_or_default()),
            choice: lesson.scenario.find_choice(&goal, scenario).map(|(index, _)| index),
            is_shown: lesson.revealed_solution.as_ref().is_some_and(|shown| Rc::ptr_eq(shown, scenario)),
            is_last: lesson.next_step_index().is_none(),
            number: (goals().take_while(|(other, _)| *other < step).count(), goals().count()),
        })
    }

    /// Whether all claims of the goal are true, in every attack if it has an opponent.
    #[must_use]
    pub fn is_reached(&self) -> bool {
        let is_survived =
            |own: &AttackReport| !own.marks.is_empty() && own.marks.iter().all(|mark| *mark == Some(true));
        self.claims.iter().all(|ok| *ok) && self.attacks.as_ref().is_none_or(is_survived)
    }
}
