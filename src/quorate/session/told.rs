//! Keeps the narrator and the reader's goals in sync with the run.

use super::narrator::{Answer, Lesson, Narrator, Standing, Trial};
use super::{Lab, SLICE, Selection, Session, Side};
use crate::model::{Span, Time};
use crate::scenario::{Census, is_short};
use crate::sim::{Moment, Progress, Record};
use std::rc::Rc;

#[cfg(test)]
mod tests;

/// How long before the first difference between two runs a replay starts.
const LEAD_IN: Span = Span::ms(15);
/// The wall-clock time taken to play up to the point where a goal is reached, in µs.
const PROOF_US: f64 = 4e6;

impl Session {
    /// Borrows the narrator and the focused run together.
    pub(super) fn narration(&mut self) -> (&mut Narrator, &mut Lab) {
        let lab = match (self.focus, &mut self.second) {
            (Side::Second, Some(second)) => second,
            (Side::First | Side::Second, _) => &mut self.first,
        };
        (&mut self.narrator, lab)
    }

    /// Rebuilds the narration after the focused run has changed.
    pub(super) fn tell_anew(&mut self) {
        self.untold = false;
        if self.is_live() {
            self.narrator.clear();
            return self.judge();
        }
        // The story does not describe a run that was changed for a goal.
        let is_told = self.task.is_none();
        let origin = std::rc::Rc::clone(self.origin());
        let (narrator, lab) = self.narration();
        narrator.take(lab, is_told, &origin);
        if let Some(heading) = &mut self.heading {
            heading.then.get_or_insert(Self::arrive);
        }
        self.judge();
    }

    /// Checks the run against the reader's goal, and compares it with the original.
    fn judge(&mut self) {
        let is_whole = self.first.progress == Progress::Done && self.first.coming.is_none();
        self.compare(&mut || false);
        let beat = self.task.as_ref().map(|task| task.beat);
        if self.first.coming.is_some() && beat == self.trial.as_ref().map(|trial| trial.beat) {
            // The old run is still displayed, so keep its result.
            return;
        }
        let was_proving = self.is_proving();
        self.playback.proof = None;
        self.playback.playing &= !was_proving;
        let is_open = |trial: Trial| Some(trial.beat) == beat && (was_proving || !trial.is_reached());
        let was_open = self.trial.take().is_some_and(is_open);
        self.narrator.outcome = None;
        let run = &*self.first.run;
        let Some(task) = self.task.as_mut().filter(|_| is_whole && is_short(run)) else { return };
        if task.records.is_empty() && Rc::ptr_eq(&task.scenario, &self.scenario) {
            task.records = run.trace().records().to_vec();
        }
        let Some(goal) = task.goal_for(run) else { return };
        let census = Census::of(&goal.claims, run);
        self.trial = Trial::of(task, &self.scenario, &census, run);
        self.narrator.outcome = self.trial.as_ref().and_then(|trial| Standing::of(task, trial, &census, run));
        // Show the point at which the goal is reached.
        let is_news = was_open && task.aside.is_none() && self.trial.as_ref().is_some_and(Trial::is_reached);
        let wanted = goal.claims.iter().filter(|claim| is_news && claim.at_least > 0);
        let proof = wanted.filter_map(|claim| claim.comes_true(&census, run, 0)).map(|(at, ..)| at).max();
        let now = self.playback.wanted;
        if let Some(at) = proof.filter(|at| task.is_unseen && *at > now && self.narrator.reader.answers) {
            self.playback.proof = Some((at, (at - now).0 as f64 / PROOF_US));
            (self.playback.playing, self.selection) = (true, Selection::Nothing);
        } else if let Some(at) = proof.filter(|_| !self.playback.playing) {
            self.when_computed(move |session| {
                session.seek(at);
                session.arrive();
            });
        }
    }

    /// Returns whether the run is playing up to the point where the reader's goal is met. The goal only counts as
    /// reached once playback gets there.
    #[doc(hidden)]
    #[must_use]
    pub const fn is_proving(&self) -> bool {
        self.playback.playing && self.playback.proof.is_some()
    }

    /// Advances playback towards the point where the goal is reached.
    pub(super) fn prove(&mut self, wall_ms: f64, (until, ratio): (Time, f64)) {
        let at = self.playback.advance(wall_ms, ratio).min(until);
        self.go(Moment::Time(at));
        if at == until {
            (self.playback.playing, self.playback.proof) = (false, None);
            self.arrive();
        }
    }

    /// Discards deferred actions and updates the narrator after a seek. If the seek skipped an unanswered question,
    /// playback returns to that question and pauses.
    pub(super) fn land(&mut self) {
        self.later.clear();
        self.land_at_barrier();
    }

    fn land_at_barrier(&mut self) {
        if self.puts_off(Self::land_at_barrier) {
            return;
        }
        let lab = self.focused();
        if let Some(moment) = self.narrator.barrier(&lab.scenario, &*lab.run) {
            self.go(moment);
        }
        self.arrive();
    }

    /// Moves the narrator to the playhead, even past an unanswered question.
    pub(super) fn arrive(&mut self) {
        if self.puts_off(Self::arrive) {
            return;
        }
        let (narrator, lab) = self.narration();
        narrator.land(lab);
        self.playback.playing &= !self.is_asked();
    }

    /// Returns whether playback is waiting for the reader to answer a question.
    #[must_use]
    pub fn is_asked(&self) -> bool {
        self.narrator.question(&self.focused().scenario).is_some()
    }

    /// Moves `by` narration steps at the user's request. The current goal is only left if it is reached or has not
    /// been attempted.
    pub(super) fn turn(&mut self, by: i32) {
        if !self.later.is_empty() || self.task.is_some() && self.first.coming.is_some() {
            // The narration or the goal's result is not known yet.
            return self.when_computed(move |session| session.turn(by));
        }
        if self.recording().is_some() {
            // While a solution is being recorded, the narration is only used to navigate the run.
            self.tell(by);
            return;
        }
        if let Some(task) = &self.task {
            let is_reached = self.trial.as_ref().is_some_and(Trial::is_reached);
            if let Some((until, _)) = self.playback.proof.filter(|_| self.playback.playing) {
                self.playback.playing = false;
                self.seek(until);
                return self.arrive();
            } else if self.playback.playing {
                // Skip a caption of the replay without leaving the goal.
                self.tell(by);
                return;
            }
            let is_tried = !Rc::ptr_eq(&task.scenario, &self.scenario);
            let next = task.next();
            if (is_tried && !is_reached) || (by > 0 && next.is_none()) {
                return;
            }
            self.leave_goal();
            return self.when_computed(move |session| session.turn_from_goal(by, next));
        }
        self.turn_in_story(by);
    }

    /// Continues after leaving a goal. `next` is the index of the following story step.
    fn turn_from_goal(&mut self, by: i32, next: Option<usize>) {
        // The narration in the Details view omits goals, but a reader who was at a goal still continues with the
        // next one.
        let goal = next.filter(|next| self.scenario.goals().any(|(beat, _)| beat == *next));
        match goal.filter(|_| by > 0 && !self.narrator.reader.answers) {
            Some(goal) => {
                self.playback.playing = false;
                self.begin_goal(goal);
            }
            None => self.turn_in_story(by),
        }
    }

    fn turn_in_story(&mut self, by: i32) {
        if by > 0 && self.is_asked() {
            // Stepping forward reveals the answer, which is what a presenter needs.
            let (narrator, lab) = self.narration();
            narrator.answer(&lab.scenario, Answer::Shown);
            return;
        }
        self.tell(by);
    }

    /// Ends the reader's attempt at a story goal, or the author's recording of its solution, and restores the
    /// lesson's run.
    pub(super) fn leave_goal(&mut self) {
        self.stop_recording();
        self.forget_changes();
        if let Some(Lesson { beat, .. }) = self.task.take() {
            self.tell_anew();
            // Wait for the restored run, because the attempt's run has different narration steps.
            self.when_computed(move |session| session.narrator.return_to(beat));
        }
    }

    /// Returns a time shortly before the run first diverges from the lesson's original run.
    pub(super) fn parting(&self) -> Time {
        let start = self.scenario.start;
        let Some(task) = &self.task else { return start };
        let now = self.first.run.trace().records();
        let differs = |before: &[Record], from: usize| {
            let mut both = before.iter().zip(now).skip(from);
            both.find(|(one, other)| one != other).map(|(_, other)| other.at())
        };
        let mut parts = differs(&task.records, 0);
        if task.records.is_empty() {
            // The attempt was opened from a link, so simulate the original lesson up to the first difference.
            let (mut before, mut goes_on) = (task.scenario.run(), true);
            while goes_on && parts.is_none() {
                let compared = before.trace().records().len();
                goes_on = before.advance(SLICE) == Progress::Running && is_short(&*before);
                parts = differs(before.trace().records(), compared);
            }
        }
        let parts = parts.unwrap_or(start);
        Time(parts.0.saturating_sub(LEAD_IN.0)).max(start)
    }

    /// Undoes all changes that were made for a goal.
    pub(super) fn forget_changes(&mut self) {
        let lesson = self.task.as_ref().map(|task| Rc::clone(&task.scenario));
        if let Some(lesson) = lesson.filter(|lesson| !Rc::ptr_eq(lesson, &self.scenario)) {
            self.restore(lesson);
        }
    }

    /// Moves `by` narration steps forward, or back if negative.
    fn tell(&mut self, by: i32) {
        let (narrator, lab) = self.narration();
        let Some(to) = narrator.go(by, lab) else {
            if by > 0 {
                // After the last step, seek to the end of the run.
                self.playback.playing = false;
                self.seek(self.run().end());
            }
            return;
        };
        self.go(to);
        let goal = self.narrator.goal(&self.focused().scenario);
        // The run waits for the reader.
        self.playback.playing &= goal.is_none() && !self.is_asked();
        if let Some(beat) = goal {
            self.begin_goal(beat);
        }
    }

    pub(super) fn tell_last(&mut self) {
        if let Some(telling) = self.telling(self.narrator.reader.lang) {
            self.tell((telling.stops - 1 - telling.place) as i32);
        }
    }

    /// Begins a goal of the open scenario's story.
    pub(super) fn begin_goal(&mut self, beat: usize) {
        // Replace message numbers with names, because an edit could change which message a number refers to.
        let scenario = self.with_names().map_or_else(|| Rc::clone(&self.scenario), Rc::new);
        if scenario.goals().any(|(known, _)| known == beat) {
            (self.scenario, self.gesture) = (Rc::clone(&scenario), None);
            self.task = Some(Lesson::new(scenario, beat));
            self.tell_anew();
        }
    }

    /// Resumes a goal of the original scenario's story, if the current scenario is a valid attempt at it.
    pub(super) fn try_goal(&mut self, beat: usize) {
        let mut lesson = Lesson::new(Rc::clone(&self.opened), beat);
        if lesson.goal().is_some() && lesson.fixed(&self.scenario).is_none() {
            // A secret solution that was opened by URL does not count as revealed to the reader.
            let shown = lesson.goal().filter(|goal| !goal.secret);
            let solved = shown.and_then(|goal| lesson.scenario.solved(goal));
            let is_solved = solved.is_some_and(|solved| solved.unsaid() == self.scenario.unsaid());
            lesson.shown = is_solved.then(|| Rc::clone(&self.scenario));
            self.task = Some(lesson);
            self.tell_anew();
        }
    }

    /// Applies the solution of the current goal.
    pub(super) fn solve(&mut self) {
        let solved = self.task.as_ref().and_then(|task| task.scenario.solved(task.goal()?));
        if let (Some(solved), Some(task)) = (solved, &mut self.task) {
            let solved = Rc::new(solved);
            (task.shown, task.is_unseen) = (Some(Rc::clone(&solved)), false);
            self.change(solved, None);
        }
    }

    /// Advances narrated playback by `wall_ms`. It waits while a caption is being read, and then plays towards the
    /// next step.
    pub(super) fn tell_on(&mut self, wall_ms: f64) {
        if self.narrator.stands(wall_ms) {
            return;
        }
        if self.narrator.is_behind(self.run()) {
            self.tell_anew();
        }
        let limit = self.limit();
        let (last, next) = (self.narrator.stop().copied(), self.narrator.next(self.run().moment().0));
        let (playback, lab) = match (self.focus, &self.second) {
            (Side::Second, Some(second)) => (&mut self.playback, second),
            (Side::First | Side::Second, _) => (&mut self.playback, &self.first),
        };
        let at = playback.advance_to(wall_ms, lab, last.as_ref(), next.as_ref().map(|(_, stop)| stop));
        if let Some((by, _)) = next.filter(|(_, stop)| stop.at <= at.min(limit)) {
            self.tell(by);
        } else {
            self.go(Moment::Time(at.min(limit)));
            self.playback.playing &= !self.is_at_end();
        }
    }
}
