//! The rules that all edits to the session's scenario share, and undo and redo.

use super::live::LiveState;
use super::narrator::ActiveGoal;
use super::reconcile::apply_and_reconcile;
use super::{Applied, DisplayedRun, GestureId, Rejected, Selection, Session, Side, fork};
use crate::model::Time;
use crate::scenario::Scenario;
use crate::sim::InFlightMessage;
use std::rc::Rc;

/// The maximum number of entries on the undo stack.
pub(super) const UNDO_MAX: usize = 200;

/// The maximum number of slices to simulate when resolving a scenario's message numbers to message names.
const MESSAGE_NAMING_SLICES_MAX: u32 = 1_024;

/// An entry on the undo or redo stack. It holds a scenario and the original from which it was derived.
#[derive(Clone)]
pub(super) struct UndoEntry {
    pub(super) scenario: Rc<Scenario>,
    pub(super) original: Rc<Scenario>,
    /// The story step index of the goal whose solution the author was recording, if any, and the scenario with the
    /// edits recorded so far.
    pub(super) solution_in_progress: Option<(usize, Rc<Scenario>)>,
    /// Which of a forked scenario's two runs the edit changes, or `None` if it changes both or there is no fork.
    pub(super) side: Option<Side>,
    /// The position of the playhead, if the session was live.
    pub(super) live_playhead: Option<Time>,
}

/// The part of the scenario that an edit affects. It determines how the session reacts to the edit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EditScope {
    /// Only the text, story or claims change, and the run stays the same.
    TextOnly,
    /// Any part of the run may change.
    WholeRun,
    /// One parameter changes. The playhead moves to a time that shows the effect.
    Parameter,
    /// The run changes from the playhead on.
    FromPlayhead,
    /// The nodes or their code change, which may invalidate manual actions.
    NodesOrProtocol,
}

/// The state at the playhead, where an edit takes effect.
#[derive(Clone, Copy, Debug)]
pub(super) struct PlayheadContext<'a> {
    /// The time at which the edit takes effect, which is after all displayed events.
    pub(super) at: Time,
    pub(super) messages_in_flight: &'a [InFlightMessage],
}

impl Session {
    /// Edits the focused run in place. `apply` returns whether it has changed anything.
    pub(super) fn edit_focused_side(
        &mut self,
        scope: EditScope,
        gesture: Option<GestureId>,
        apply: &dyn Fn(&mut Scenario, &PlayheadContext<'_>) -> bool,
    ) -> Result<Applied, Rejected> {
        let side = Some(self.focused_side);
        self.try_edit_with(scope, gesture, |before, now| {
            apply_and_reconcile(before, side, false, |scenario| apply(scenario, now))
        })
    }

    /// Replaces the scenario with the result of `make`, unless a recording, a goal or the session's restrictions
    /// forbid the edit.
    pub(super) fn try_edit_with(
        &mut self,
        scope: EditScope,
        gesture: Option<GestureId>,
        make: impl FnOnce(&Scenario, &PlayheadContext<'_>) -> Option<Scenario>,
    ) -> Result<Applied, Rejected> {
        if self.plays_recording() {
            return Err(Rejected::Locked("recording"));
        }
        if scope == EditScope::TextOnly {
            // A text edit applies to the lesson, not to the reader's attempt at a goal.
            self.leave_goal();
        }
        self.update_duration();
        // A text edit does not change the run, so message numbers stay valid.
        let named = if scope == EditScope::TextOnly { None } else { self.scenario_with_message_names() };
        let before = named.as_ref().unwrap_or(&self.scenario);
        let until_now = self.live.as_ref().map(|live| live.with_played_duration(before));
        let before = until_now.as_ref().unwrap_or(before);
        let now = PlayheadContext { at: self.next_action_time(), messages_in_flight: &self.frame().flights };
        let Some(scenario) = make(before, &now) else { return Ok(Applied::Unchanged) };
        if scope == EditScope::FromPlayhead {
            // The playhead moves on so that the effect is visible.
            self.playback.target_time = now.at;
        }
        if let Some(field) = self.allowed_fields().and_then(|may| before.changed_beside(&may, &scenario)) {
            return Err(Rejected::Locked(field));
        }
        if let Some(task) = &mut self.active_goal {
            task.has_unseen_edit = scope == EditScope::FromPlayhead;
            if let Some(field) = task.changed_locked_field(&scenario) {
                return Err(Rejected::Locked(field));
            }
        }
        let applied = match self.scenario.manual_actions.len().saturating_sub(scenario.manual_actions.len()) {
            removed @ 1.. if scope == EditScope::NodesOrProtocol => Applied::RemovedActions(removed),
            _ => Applied::Done,
        };
        let scenario = self.finalize_live_edit(scope, scenario);
        let scenario = self.mark_edited(scope, scenario);
        if scope == EditScope::Parameter {
            self.restore_playhead_if_original(&scenario);
        }
        self.commit_scoped_change(scope, scenario, gesture);
        if scope == EditScope::FromPlayhead && self.is_in_present_mode && self.is_live() {
            self.when_computed(Self::seek_to_latest_action);
        }
        if let Some(last) = self.undo.last_mut() {
            last.side =
                fork::changed_side(&last.scenario, &self.scenario).filter(|_| scope != EditScope::TextOnly);
        }
        Ok(applied)
    }

    /// Returns the time at which an action made now takes effect, which is after all displayed events. Faults are
    /// ordered first within a microsecond, so the next microsecond is used if any event has already happened in
    /// this one.
    fn next_action_time(&self) -> Time {
        let at = self.frame().at;
        if self.has_fault_limit() && at >= self.run().end() {
            // The reader has watched one attempt to its end, and is making the next.
            return self.scenario.start;
        }
        if self.selection_has_pending_delivery() {
            return Time(at.0.saturating_sub(1));
        }
        let next = if self.displayed_runs().any(|lab| lab.has_events_at(at)) { Time(at.0 + 1) } else { at };
        self.clamp_to_run(next)
    }

    /// Returns the scenario with message numbers replaced by message names, or `None` if it uses no numbers. After
    /// an edit, a number could refer to a different message.
    pub(super) fn scenario_with_message_names(&mut self) -> Option<Scenario> {
        if self.displayed_runs().any(DisplayedRun::has_numbered_messages) {
            self.compute_synchronously(MESSAGE_NAMING_SLICES_MAX);
        }
        let first = self.first_run.scenario_with_message_names();
        let second = self.second_run.as_ref().and_then(DisplayedRun::scenario_with_message_names);
        if first.is_none() && second.is_none() {
            return None;
        }
        let mut scenario = (*self.scenario).clone();
        if let Some(first) = first {
            scenario.manual_actions = first.manual_actions;
        }
        if let (Some(beside), Some(second)) = (&mut scenario.beside, second) {
            beside.manual_actions = second.manual_actions;
        }
        Some(scenario)
    }

    pub(super) fn commit_change(&mut self, scenario: Rc<Scenario>, gesture: Option<GestureId>) {
        self.restore_playhead_if_original(&scenario);
        self.commit_scoped_change(EditScope::WholeRun, scenario, gesture);
    }

    /// Restores a scenario without preparing a comparison, so that the initial wasm download does not need the
    /// comparison code.
    pub(super) fn restore(&mut self, scenario: Rc<Scenario>) {
        self.restore_playhead_if_original(&scenario);
        self.last_gesture_id = None;
        self.push_undo_entry();
        self.show_edited_scenario(scenario);
    }

    /// Moves the playhead back to its position before the edits, if `scenario` is the original.
    fn restore_playhead_if_original(&mut self, scenario: &Rc<Scenario>) {
        if let Some(at) = self.playhead_before_edit.take_if(|_| Rc::ptr_eq(scenario, &self.opened_scenario)) {
            self.playback.target_time = at;
        }
    }

    fn commit_scoped_change(&mut self, scope: EditScope, scenario: Rc<Scenario>, gesture: Option<GestureId>) {
        let same_gesture = gesture.is_some() && gesture == self.last_gesture_id;
        self.last_gesture_id = gesture;
        self.prepare_comparison(scope == EditScope::Parameter);
        if same_gesture {
            self.redo.clear();
        } else {
            self.push_undo_entry();
        }
        self.show_edited_scenario(scenario);
    }

    /// The edits to the opened scenario that can be undone, latest first. Each is the scenario before and after it.
    pub fn recent_edits(&self) -> impl Iterator<Item = (&Scenario, &Scenario)> {
        let states =
            self.undo.iter().rev().take_while(|state| Rc::ptr_eq(&state.original, &self.opened_scenario));
        let before = states.map(|state| &*state.scenario);
        before.clone().zip(std::iter::once(&*self.scenario).chain(before))
    }

    /// Clears the undo and redo lists.
    pub fn clear_history(&mut self) {
        self.undo.clear();
        self.redo.clear();
    }

    /// Pushes the current scenario onto the undo stack and clears the redo stack.
    pub(super) fn push_undo_entry(&mut self) {
        self.redo.clear();
        self.undo.push(self.current_undo_entry());
        if self.undo.len() > UNDO_MAX {
            self.undo.remove(0);
        }
    }

    fn current_undo_entry(&self) -> UndoEntry {
        UndoEntry {
            scenario: Rc::clone(&self.scenario),
            original: Rc::clone(&self.opened_scenario),
            solution_in_progress: None,
            side: None,
            live_playhead: self.is_live().then_some(self.playback.target_time),
        }
    }

    pub(super) fn undo_or_redo(&mut self, is_undo: bool) {
        let next = if is_undo { self.pop_undo_entry() } else { self.redo.pop() };
        let Some(UndoEntry { scenario, original, solution_in_progress, side, live_playhead }) = next else {
            return;
        };
        let now = UndoEntry { side, ..self.current_undo_entry() };
        if is_undo { &mut self.redo } else { &mut self.undo }.push(now);
        self.last_gesture_id = None;
        if let Some(task) = &mut self.active_goal {
            task.has_unseen_edit = false;
        }
        let belongs_to_goal = |task: &ActiveGoal| {
            let is_try = scenario.story.is_empty() && task.changed_locked_field(&scenario).is_none();
            is_try || Rc::ptr_eq(&task.scenario, &scenario)
        };
        if self.active_goal.as_ref().is_some_and(|task| !belongs_to_goal(task)) {
            // The restored scenario is not an attempt at the goal.
            self.active_goal = None;
        }
        let is_compared = self.what_changed().is_some();
        if let Some(live) = &mut self.live {
            // A what-if that moved the changes of weights to the start ends when they are back.
            live.scenario_before_edit
                .take_if(|before| !is_compared || before.changes.len() < scenario.changes.len());
        }
        self.prepare_comparison(
            self.playhead_before_edit.is_some() && self.headline_moment() == Some(self.playback.target_time),
        );
        if Rc::ptr_eq(&original, &self.opened_scenario) {
            if let Some((live, at)) =
                self.live.as_mut().filter(|live| live.scenario_before_edit.is_none()).zip(live_playhead)
            {
                // Undoing a restart of a live run moves the playhead past the restored actions.
                live.played_until = if is_undo { at.max(self.playback.target_time) } else { at };
                self.playback.target_time = live.played_until;
            }
            self.restore_playhead_if_original(&scenario);
            self.show_edited_scenario(scenario);
        } else {
            self.switch_scenario(
                (scenario, original),
                live_playhead.unwrap_or(self.playback.target_time),
                live_playhead.is_some(),
            );
        }
        if let Some((story_step, solution_in_progress)) = solution_in_progress {
            self.start_recording_solution(story_step);
            self.commit_change(solution_in_progress, None);
        }
    }

    /// Replaces the scenario with an edited version, and keeps the playhead where it is.
    pub(super) fn show_edited_scenario(&mut self, scenario: Rc<Scenario>) {
        self.selection = self.selection.after_edit(&self.scenario, &scenario, self.focused_side);
        self.scenario = scenario;
        self.playback.target_time = self.clamp_to_run(self.playback.target_time);
        self.recompute(true);
    }

    /// Switches to an unrelated scenario and stops displaying the old run.
    fn switch_scenario(&mut self, (scenario, opened): (Rc<Scenario>, Rc<Scenario>), at: Time, is_live: bool) {
        if is_live != self.is_live() {
            self.playback.speed = super::Speed::Auto;
        }
        self.live = is_live.then(|| LiveState::new(&scenario, at));
        self.playback.playing = false;
        self.selection = Selection::Nothing;
        self.focused_side = Side::First;
        (self.playhead_before_edit, self.comparisons.moves_playhead) = (None, false);
        self.narrator.clear_answers();
        (self.scenario, self.opened_scenario) = (scenario, opened);
        self.playback.target_time = self.clamp_to_run(at);
        self.begin_level();
        self.recompute(false);
    }

    pub(super) fn open(&mut self, scenario: Scenario, at: Option<Time>) {
        self.open_scenario(scenario, at, false);
    }

    pub(super) fn open_scenario(&mut self, scenario: Scenario, at: Option<Time>, is_live: bool) {
        self.return_to_lesson();
        let was_level = self.origin().level_index().is_some();
        let tried = self.recording_goal_index().map(|story_step| (story_step, Rc::clone(&self.scenario)));
        self.stop_recording();
        self.push_undo_entry();
        if let Some(left) = self.undo.last_mut() {
            left.solution_in_progress = tried;
        }
        self.last_gesture_id = None;
        let at = at.unwrap_or(scenario.start);
        let scenario = Rc::new(scenario);
        self.switch_scenario((Rc::clone(&scenario), scenario), at, is_live);
        self.maybe_open_state_editor();
        if was_level && self.active_goal.is_some() {
            // Undo would restore an attempt at the other level, but not its goal.
            self.clear_history();
        }
    }
}
