//! Keeps the narrator and the reader's goals in sync with the run.

use super::narrator::{ActiveGoal, GoalProgress, GoalStatus, Narrator, QuestionResponse};
use super::{DisplayedRun, Selection, Session, Side, WORK_PER_SLICE};
use crate::model::late::{FunctionTable, LazyTable};
use crate::model::{Span, Time};
use crate::scenario::{OccurrenceIndex, Scenario, is_short};
use crate::sim::{Progress, Record, RunPosition};
use std::rc::Rc;

#[cfg(test)]
mod tests;

/// How long before the first difference between two runs a replay starts.
pub(super) const REPLAY_LEAD_IN: Span = Span::ms(15);
/// The wall-clock time taken to play up to the point where a goal is reached, in µs.
pub(super) const PLAY_TO_GOAL_WALL_US: f64 = 4e6;

/// Rebuilds the narration and evaluates the goal. The sandbox of a first visit has neither.
struct RebuildNarration(fn(&mut Session));

impl FunctionTable for RebuildNarration {
    const TABLE: &'static Self = &Self(Session::rebuild_narration_and_goal);
}

static REBUILD_NARRATION: LazyTable<RebuildNarration> = LazyTable::empty();

/// Makes sessions narrate their runs in a build with the `separate-first` feature.
pub fn register_narration() {
    REBUILD_NARRATION.register();
}

impl Session {
    /// Borrows the narrator and the focused run together.
    pub(super) fn narrator_and_run_mut(&mut self) -> (&mut Narrator, &mut DisplayedRun) {
        let displayed = match (self.focused_side, &mut self.second_run) {
            (Side::Second, Some(second)) => second,
            (Side::First | Side::Second, _) => &mut self.first_run,
        };
        (&mut self.narrator, displayed)
    }

    /// Rebuilds the narration after the focused run has changed.
    pub(super) fn rebuild_narration(&mut self) {
        self.is_narration_stale = false;
        let rebuild = if cfg!(feature = "separate-first") {
            REBUILD_NARRATION.get()
        } else {
            Some(RebuildNarration::TABLE)
        };
        if let Some(RebuildNarration(rebuild)) = rebuild {
            rebuild(self);
        }
    }

    fn rebuild_narration_and_goal(&mut self) {
        if self.is_live() {
            self.narrator.clear();
            return self.evaluate_goal();
        }
        // The story does not describe a run that was changed for a goal.
        let use_story = self.active_goal.is_none();
        let origin = std::rc::Rc::clone(self.origin());
        let (narrator, displayed) = self.narrator_and_run_mut();
        narrator.rebuild(displayed, use_story, &origin);
        if let Some(heading) = &mut self.pending_seek {
            heading.on_arrival.get_or_insert(Self::sync_narrator);
        }
        self.evaluate_goal();
    }

    /// Checks the run against the reader's goal, and compares it with the original.
    pub(super) fn evaluate_goal(&mut self) {
        let is_complete = self.first_run.progress == Progress::Done && self.first_run.pending_run.is_none();
        self.refresh_comparisons(&mut || false);
        let story_step = self.active_goal.as_ref().map(|task| task.step_index);
        if self.first_run.pending_run.is_some()
            && story_step == self.goal_progress.as_ref().map(|trial| trial.step)
        {
            // The old run is still displayed, so keep its result.
            return;
        }
        let was_proving = self.is_playing_to_goal();
        self.playback.play_to_goal = None;
        self.playback.playing &= !was_proving;
        let is_open =
            |trial: GoalProgress| Some(trial.step) == story_step && (was_proving || !trial.is_reached());
        let was_open = self.goal_progress.take().is_some_and(is_open);
        self.narrator.goal_status = None;
        let run = &*self.first_run.run;
        let Some(task) = self.active_goal.as_mut().filter(|_| is_complete && is_short(run)) else { return };
        if task.original_records.is_empty() && Rc::ptr_eq(&task.scenario, &self.scenario) {
            task.original_records = run.trace().records().to_vec();
        }
        let Some(goal) = task.goal_for(run) else { return };
        let census = OccurrenceIndex::of(&goal.claims, run);
        self.goal_progress = GoalProgress::evaluate(task, &self.scenario, &census, run);
        self.narrator.goal_status =
            self.goal_progress.as_ref().and_then(|trial| GoalStatus::evaluate(task, trial, &census, run));
        // Show the point at which the goal is reached.
        let is_newly_reached = was_open
            && goal.attacks.is_none()
            && task.stashed_history.is_none()
            && self.goal_progress.as_ref().is_some_and(GoalProgress::is_reached);
        let wanted = goal.claims.iter().filter(|claim| is_newly_reached && claim.at_least > 0);
        let proof =
            wanted.filter_map(|claim| claim.satisfying_occurrence(&census, run, 0)).map(|(at, ..)| at).max();
        let now = self.playback.target_time;
        if let Some(at) = proof.filter(|at| task.has_unseen_edit && *at > now && self.narrator.reader.answers)
        {
            self.playback.play_to_goal = Some((at, (at - now).0 as f64 / PLAY_TO_GOAL_WALL_US));
            (self.playback.playing, self.selection) = (true, Selection::Nothing);
        } else if let Some(at) = proof.filter(|_| !self.playback.playing) {
            self.when_computed(move |session| {
                session.seek(at);
                session.sync_narrator();
            });
        }
    }

    /// Returns whether the run is playing up to the point where the reader's goal is met. The goal only counts as
    /// reached once playback gets there.
    #[must_use]
    pub const fn is_playing_to_goal(&self) -> bool {
        self.playback.playing && self.playback.play_to_goal.is_some()
    }

    /// Advances playback towards the point where the goal is reached.
    pub(super) fn advance_to_goal(&mut self, wall_ms: f64, (until, ratio): (Time, f64)) {
        let at = self.playback.advance(wall_ms, ratio).min(until);
        self.move_playhead(RunPosition::Time(at));
        if at == until {
            (self.playback.playing, self.playback.play_to_goal) = (false, None);
            self.sync_narrator();
        }
    }

    /// Discards deferred actions and updates the narrator after a seek. If the seek skipped an unanswered question,
    /// playback returns to that question and pauses.
    pub(super) fn finish_user_seek(&mut self) {
        self.deferred_actions.clear();
        self.stop_at_unanswered_question();
    }

    fn stop_at_unanswered_question(&mut self) {
        if self.defer_if_seeking(Self::stop_at_unanswered_question) {
            return;
        }
        let displayed = self.focused();
        if let Some(moment) = self.narrator.skipped_question_position(&displayed.scenario, &*displayed.run) {
            self.move_playhead(moment);
        }
        self.sync_narrator();
    }

    /// Moves the narrator to the playhead, even past an unanswered question.
    pub(super) fn sync_narrator(&mut self) {
        if self.defer_if_seeking(Self::sync_narrator) {
            return;
        }
        let (narrator, displayed) = self.narrator_and_run_mut();
        narrator.sync_to_playhead(displayed);
        self.playback.playing &= !self.is_asked();
    }

    /// Returns whether playback is waiting for the reader to answer a question.
    #[must_use]
    pub fn is_asked(&self) -> bool {
        self.narrator.pending_question(&self.focused().scenario).is_some()
    }

    /// Moves `by` narration steps at the user's request. The current goal is only left if it is reached or has not
    /// been attempted.
    pub(super) fn navigate_narration(&mut self, by: i32) {
        if !self.deferred_actions.is_empty()
            || self.active_goal.is_some() && self.first_run.pending_run.is_some()
        {
            // The narration or the goal's result is not known yet.
            return self.when_computed(move |session| session.navigate_narration(by));
        }
        if self.recording().is_some() {
            // While a solution is being recorded, the narration is only used to navigate the run.
            self.move_narration_by(by);
            return;
        }
        if let Some(task) = &self.active_goal {
            let is_reached = self.goal_progress.as_ref().is_some_and(GoalProgress::is_reached);
            if let Some((until, _)) = self.playback.play_to_goal.filter(|_| self.playback.playing) {
                self.playback.playing = false;
                self.seek(until);
                return self.sync_narrator();
            } else if self.playback.playing {
                // Skip a caption of the replay without leaving the goal.
                self.move_narration_by(by);
                return;
            }
            let is_tried = !Rc::ptr_eq(&task.scenario, &self.scenario);
            let next = task.next_step_index();
            if (is_tried && !is_reached) || (by > 0 && next.is_none()) {
                return;
            }
            self.leave_goal();
            return self.when_computed(move |session| session.navigate_from_goal(by, next));
        }
        self.navigate_story(by);
    }

    /// Continues after leaving a goal. `next` is the index of the following story step.
    fn navigate_from_goal(&mut self, by: i32, next: Option<usize>) {
        // The narration in the Details view omits goals, but a reader who was at a goal still continues with the
        // next one.
        let goal = next.filter(|next| self.scenario.goals().any(|(story_step, _)| story_step == *next));
        match goal.filter(|_| by > 0 && !self.narrator.reader.answers) {
            Some(goal) => {
                self.playback.playing = false;
                self.begin_goal(goal);
            }
            None => self.navigate_story(by),
        }
    }

    fn navigate_story(&mut self, by: i32) {
        if by > 0 && self.is_asked() {
            // Stepping forward reveals the answer, which is what a presenter needs.
            let (narrator, displayed) = self.narrator_and_run_mut();
            narrator.record_answer(&displayed.scenario, QuestionResponse::Shown);
            return;
        }
        self.move_narration_by(by);
    }

    /// Ends the reader's attempt at a story goal, or the author's recording of its solution, and restores the
    /// lesson's run.
    pub(super) fn leave_goal(&mut self) {
        self.stop_recording();
        self.revert_goal_edits();
        if let Some(ActiveGoal { step_index, .. }) = self.active_goal.take() {
            self.rebuild_narration();
            // Wait for the restored run, because the attempt's run has different narration steps.
            self.when_computed(move |session| session.narrator.return_to_story_step(step_index));
        }
    }

    /// Returns a time shortly before the run first diverges from the lesson's original run.
    pub(super) fn time_before_divergence(&self) -> Time {
        let start = self.scenario.start;
        let Some(task) = &self.active_goal else { return start };
        let now = self.first_run.run.trace().records();
        let differs = |before: &[Record], from: usize| {
            let mut both = before.iter().zip(now).skip(from);
            both.find(|(one, other)| one != other).map(|(_, other)| other.at())
        };
        let mut diverges_at = differs(&task.original_records, 0);
        if task.original_records.is_empty() {
            // The attempt was opened from a link, so simulate the original lesson up to the first difference.
            let (mut before, mut is_running) = (task.scenario.run(), true);
            while is_running && diverges_at.is_none() {
                let compared = before.trace().records().len();
                is_running = before.advance(WORK_PER_SLICE) == Progress::Running && is_short(&*before);
                diverges_at = differs(before.trace().records(), compared);
            }
        }
        let diverges_at = diverges_at.unwrap_or(start);
        Time(diverges_at.0.saturating_sub(REPLAY_LEAD_IN.0)).max(start)
    }

    /// Undoes all changes that were made for a goal.
    pub(super) fn revert_goal_edits(&mut self) {
        let lesson = self.active_goal.as_ref().map(|task| Rc::clone(&task.scenario));
        if let Some(lesson) = lesson.filter(|lesson| !Rc::ptr_eq(lesson, &self.scenario)) {
            self.restore(lesson);
        }
    }

    /// Moves `by` narration steps forward, or back if negative.
    fn move_narration_by(&mut self, by: i32) {
        let (narrator, displayed) = self.narrator_and_run_mut();
        let Some(to) = narrator.move_by(by, displayed) else {
            if by > 0 {
                // After the last step, seek to the end of the run.
                self.playback.playing = false;
                self.seek(self.run().end());
            }
            return;
        };
        self.move_playhead(to);
        let goal = self.narrator.current_goal_index(&self.focused().scenario);
        // The run waits for the reader.
        self.playback.playing &= goal.is_none() && !self.is_asked();
        if let Some(story_step) = goal {
            self.begin_goal(story_step);
        }
    }

    pub(super) fn seek_to_last_step(&mut self) {
        if let Some(telling) = self.telling(self.narrator.reader.lang) {
            self.move_narration_by((telling.stops - 1 - telling.place) as i32);
        }
    }

    /// Begins a goal of the open scenario's story.
    pub(super) fn begin_goal(&mut self, story_step: usize) {
        // Replace message numbers with names, because an edit could change which message a number refers to.
        let scenario = self.scenario_with_message_names().map_or_else(|| Rc::clone(&self.scenario), Rc::new);
        if scenario.goals().any(|(known, _)| known == story_step) {
            (self.scenario, self.last_gesture_id) = (Rc::clone(&scenario), None);
            self.active_goal = Some(ActiveGoal::new(scenario, story_step));
            self.rebuild_narration();
        }
    }

    /// Resumes a goal of the original scenario's story, if the current scenario is a valid attempt at it.
    pub(super) fn resume_goal(&mut self, story_step: usize, is_own: bool) {
        let mut lesson = ActiveGoal::new(Rc::clone(&self.opened_scenario), story_step);
        if lesson.goal().is_some() && lesson.changed_locked_field(&self.scenario).is_none() {
            let is_solved = !is_own && lesson.is_public_solution(&self.scenario);
            if self.scenario.is_outdated && self.is_edited() {
                // The goal holds the lesson.
                self.scenario = Rc::new(self.scenario.undescribed());
            }
            lesson.revealed_solution = is_solved.then(|| Rc::clone(&self.scenario));
            self.active_goal = Some(lesson);
            self.rebuild_narration();
        }
    }

    /// Returns whether the reader has found the very solution that the goal would show.
    #[must_use]
    pub fn has_found_solution(&self) -> bool {
        self.active_goal.as_ref().is_some_and(|task| {
            !task.revealed_solution.as_ref().is_some_and(|shown| Rc::ptr_eq(shown, &self.scenario))
                && task.is_public_solution(&self.scenario)
        })
    }

    /// Applies the solution of the current goal.
    pub(super) fn apply_goal_solution(&mut self) {
        let solved = self.active_goal.as_ref().and_then(|task| task.scenario.solved(task.goal()?));
        if let (Some(solved), Some(task)) = (solved, &mut self.active_goal) {
            let solved = Rc::new(Scenario { start: task.scenario.start, ..solved });
            (task.revealed_solution, task.has_unseen_edit) = (Some(Rc::clone(&solved)), false);
            self.commit_change(solved, None);
        }
    }

    /// Advances narrated playback by `wall_ms`. It waits while a caption is being read, and then plays towards the
    /// next step.
    pub(super) fn tick_narration(&mut self, wall_ms: f64) {
        if self.narrator.tick_caption(wall_ms) {
            return;
        }
        if self.narrator.lags_behind_run(self.run()) {
            self.rebuild_narration();
        }
        let limit = self.computed_until();
        let (last, next) =
            (self.narrator.current_step().copied(), self.narrator.upcoming_step(self.run().moment().0));
        let (playback, displayed) = match (self.focused_side, &self.second_run) {
            (Side::Second, Some(second)) => (&mut self.playback, second),
            (Side::First | Side::Second, _) => (&mut self.playback, &self.first_run),
        };
        let at = playback.advance_towards_step(
            wall_ms,
            displayed,
            last.as_ref(),
            next.as_ref().map(|(_, stop)| stop),
        );
        if let Some((by, _)) = next.filter(|(_, stop)| stop.at <= at.min(limit)) {
            self.move_narration_by(by);
        } else {
            self.move_playhead(RunPosition::Time(at.min(limit)));
            self.playback.playing &= !self.is_at_end();
        }
    }
}
