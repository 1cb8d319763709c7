//! Applies edits to the session's scenario, and implements undo and redo.

use super::edit::Now;
use super::live::Live;
use super::narrator::Lesson;
use super::{Edit, Lab, Selection, Session, Side, fork};
use crate::model::{COPIES, Time};
use crate::scenario::Scenario;
use std::rc::Rc;

/// The maximum number of entries on the undo stack.
pub(super) const UNDO_MAX: usize = 200;

/// The maximum number of slices to simulate when resolving a scenario's message numbers to message names.
const NAMING_SLICES: u32 = 1_024;

/// An entry on the undo or redo stack. It holds a scenario and the original from which it was derived.
#[derive(Clone)]
pub(super) struct State {
    pub(super) scenario: Rc<Scenario>,
    pub(super) opened: Rc<Scenario>,
    /// The story step index of the goal whose solution the author was recording, if any, and the scenario with the
    /// edits recorded so far.
    pub(super) tried: Option<(usize, Rc<Scenario>)>,
    /// Which of a forked scenario's two runs the edit changes, or `None` if it changes both or there is no fork.
    pub(super) side: Option<Side>,
    /// The position of the playhead, if the session was live.
    pub(super) live_at: Option<Time>,
}

/// The part of the scenario that an edit affects. It determines how the session reacts to the edit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Scope {
    /// Only the text, story or claims change, and the run stays the same.
    Words,
    /// Any part of the run may change.
    Run,
    /// One parameter changes. The playhead moves to a time that shows the effect.
    Parameter,
    /// The run changes from the playhead on.
    Now,
    /// The nodes or their code change, which may invalidate manual actions.
    Actors,
}

impl Scope {
    const fn of(edit: &Edit) -> Self {
        if edit.is_of_words() {
            Self::Words
        } else if edit.is_done_now() {
            Self::Now
        } else if matches!(edit, Edit::Nodes(_) | Edit::Protocol(_)) {
            Self::Actors
        } else {
            Self::Run
        }
    }
}

impl Session {
    pub(super) fn edit(&mut self, edit: &Edit, gesture: Option<u32>) {
        let focus = self.focus;
        let copies = if let Edit::Quorums(None) = edit { self.copies_with_votes() } else { None };
        let is_past =
            |name| self.acts_live() && self.frame().flights.iter().all(|flight| flight.name() != name);
        let scope =
            if matches!(edit, Edit::Touch(name, _) if is_past(*name)) { Scope::Run } else { Scope::of(edit) };
        let is_made = self.edit_by(scope, gesture, |before, now| {
            let scenario = edit.made(before, focus, now)?;
            copies.and_then(|copies| copies.made(&scenario, focus, now)).or(Some(scenario))
        });
        if is_made && matches!(edit, Edit::AddFault(_) | Edit::Break(..)) {
            self.select_last_fault();
        }
    }

    pub(super) fn select_last_fault(&mut self) {
        self.selection = Selection::Fault(fork::faults(&self.scenario, self.focus).len().saturating_sub(1));
    }

    /// Replaces the scenario with the result of `make`, unless a recording, a goal or the session's restrictions
    /// forbid the edit. Returns whether the scenario changed.
    pub(super) fn edit_by(
        &mut self,
        scope: Scope,
        gesture: Option<u32>,
        make: impl FnOnce(&Scenario, &Now<'_>) -> Option<Scenario>,
    ) -> bool {
        if self.plays_recording() {
            self.fixed = Some("recording");
            return false;
        }
        if scope == Scope::Words {
            // A text edit applies to the lesson, not to the reader's attempt at a goal.
            self.leave_goal();
        }
        self.update_duration();
        // A text edit does not change the run, so message numbers stay valid.
        let named = if scope == Scope::Words { None } else { self.with_names() };
        let before = named.as_ref().unwrap_or(&self.scenario);
        let until_now = self.live.as_ref().map(|live| live.until_now(before));
        let before = until_now.as_ref().unwrap_or(before);
        let now = Now { at: self.present(), flights: &self.frame().flights };
        let Some(mut scenario) = make(before, &now) else { return false };
        if scope == Scope::Now {
            // The playhead moves on so that the effect is visible.
            self.playback.wanted = now.at;
        }
        self.fixed = self.allowed.as_ref().and_then(|may| before.changed_beside(may, &scenario));
        if self.fixed.is_some() {
            return false;
        }
        if let Some(task) = &mut self.task {
            task.is_unseen = scope == Scope::Now;
            self.fixed = task.fixed(&scenario);
            if self.fixed.is_some() {
                return false;
            }
            // The story belongs to the lesson and does not describe this modified run.
            scenario.story.clear();
        }
        if scope == Scope::Actors {
            self.left_out = self.scenario.interventions.len().saturating_sub(scenario.interventions.len());
        }
        self.is_cut = self.is_written
            && self.task.is_none()
            && scope != Scope::Words
            && scenario.story.len() < self.scenario.story.len();
        let scenario = self.live_edit(scope, scenario);
        let scenario = if self.is_written {
            scenario.named_after(&self.opened)
        } else {
            scenario.said_anew(&self.scenario, &self.opened)
        };
        let is_opened = scenario == *self.opened && scenario.has_pins_of(&self.opened);
        let scenario = if is_opened { Rc::clone(&self.opened) } else { Rc::new(scenario) };
        if scope == Scope::Parameter {
            self.return_if_opened(&scenario);
        }
        self.change_by(scope, scenario, gesture);
        if scope == Scope::Now && self.is_presented && self.is_live() {
            self.when_computed(Self::wait_at_fault);
        }
        if let Some(last) = self.undo.last_mut() {
            last.side = fork::changed_side(&last.scenario, &self.scenario).filter(|_| scope != Scope::Words);
        }
        true
    }

    /// Returns the edit that restores the number of copies from before a quorum system raised it to one per node.
    /// Returns `None` if the protocol has no such setting, or the scenario has always had a quorum system.
    fn copies_with_votes(&self) -> Option<Edit> {
        let earlier = self.undo.iter().rev().take_while(|state| Rc::ptr_eq(&state.opened, &self.opened));
        let mut sides = earlier.map(|state| &state.scenario).chain([&self.opened]).map(|scenario| {
            let second = scenario.beside.as_ref().filter(|_| self.focus == Side::Second);
            second
                .map_or((&scenario.quorums, &scenario.settings), |second| (&second.quorums, &second.settings))
        });
        let (_, settings) = sides.find(|(quorums, _)| quorums.is_none())?;
        Some(Edit::Setting(COPIES, settings.get(COPIES)?))
    }

    /// Returns the time at which an action made now takes effect, which is after all displayed events. Faults are
    /// ordered first within a microsecond, so the next microsecond is used if any event has already happened in
    /// this one.
    fn present(&self) -> Time {
        let at = self.frame().at;
        if self.is_selection_due() {
            return Time(at.0.saturating_sub(1));
        }
        let next = if self.labs().any(|lab| lab.has_events_at(at)) { Time(at.0 + 1) } else { at };
        self.within(next)
    }

    /// Returns the scenario with message numbers replaced by message names, or `None` if it uses no numbers. After
    /// an edit, a number could refer to a different message.
    pub(super) fn with_names(&mut self) -> Option<Scenario> {
        if self.labs().any(Lab::has_numbers) {
            self.compute_at_once(NAMING_SLICES);
        }
        let first = self.first.with_names();
        let second = self.second.as_ref().and_then(Lab::with_names);
        if first.is_none() && second.is_none() {
            return None;
        }
        let mut scenario = (*self.scenario).clone();
        if let Some(first) = first {
            scenario.interventions = first.interventions;
        }
        if let (Some(beside), Some(second)) = (&mut scenario.beside, second) {
            beside.interventions = second.interventions;
        }
        Some(scenario)
    }

    pub(super) fn change(&mut self, scenario: Rc<Scenario>, gesture: Option<u32>) {
        self.return_if_opened(&scenario);
        self.change_by(Scope::Run, scenario, gesture);
    }

    /// Restores a scenario without preparing a comparison, so that the initial wasm download does not need the
    /// comparison code.
    pub(super) fn restore(&mut self, scenario: Rc<Scenario>) {
        self.return_if_opened(&scenario);
        self.gesture = None;
        self.remember();
        self.show(scenario);
    }

    /// Moves the playhead back to its position before the edits, if `scenario` is the original.
    fn return_if_opened(&mut self, scenario: &Rc<Scenario>) {
        if let Some(at) = self.left_at.take_if(|_| Rc::ptr_eq(scenario, &self.opened)) {
            self.playback.wanted = at;
        }
    }

    fn change_by(&mut self, scope: Scope, scenario: Rc<Scenario>, gesture: Option<u32>) {
        let same_gesture = gesture.is_some() && gesture == self.gesture;
        self.gesture = gesture;
        self.expect_edit(scope == Scope::Parameter);
        if same_gesture {
            self.redo.clear();
        } else {
            self.remember();
        }
        self.show(scenario);
    }

    /// The edits to the opened scenario that can be undone, latest first. Each is the scenario before and after it.
    #[doc(hidden)]
    pub fn recent_edits(&self) -> impl Iterator<Item = (&Scenario, &Scenario)> {
        let states = self.undo.iter().rev().take_while(|state| Rc::ptr_eq(&state.opened, &self.opened));
        let before = states.map(|state| &*state.scenario);
        before.clone().zip(std::iter::once(&*self.scenario).chain(before))
    }

    /// Clears the undo and redo lists.
    #[doc(hidden)]
    pub fn clear_history(&mut self) {
        self.undo.clear();
        self.redo.clear();
    }

    /// Pushes the current scenario onto the undo stack and clears the redo stack.
    pub(super) fn remember(&mut self) {
        self.redo.clear();
        self.undo.push(self.state());
        if self.undo.len() > UNDO_MAX {
            self.undo.remove(0);
        }
    }

    fn state(&self) -> State {
        State {
            scenario: Rc::clone(&self.scenario),
            opened: Rc::clone(&self.opened),
            tried: None,
            side: None,
            live_at: self.is_live().then_some(self.playback.wanted),
        }
    }

    pub(super) fn turn_back(&mut self, back: bool) {
        let next = if back { self.take_undoable() } else { self.redo.pop() };
        let Some(State { scenario, opened, tried, side, live_at }) = next else { return };
        let now = State { side, ..self.state() };
        if back { &mut self.redo } else { &mut self.undo }.push(now);
        self.gesture = None;
        if let Some(task) = &mut self.task {
            task.is_unseen = false;
        }
        let is_way = |task: &Lesson| {
            let is_try = scenario.story.is_empty() && task.fixed(&scenario).is_none();
            is_try || Rc::ptr_eq(&task.scenario, &scenario)
        };
        if self.task.as_ref().is_some_and(|task| !is_way(task)) {
            // The restored scenario is not an attempt at the goal.
            self.task = None;
        }
        if self.what_changed().is_none() {
            self.live.iter_mut().for_each(|live| live.baseline = None);
        }
        self.expect_edit(self.left_at.is_some() && self.headline_moment() == Some(self.playback.wanted));
        if Rc::ptr_eq(&opened, &self.opened) {
            if let Some((live, at)) = self.live.as_mut().filter(|live| live.baseline.is_none()).zip(live_at) {
                // Undoing a restart of a live run moves the playhead past the restored actions.
                live.reached = if back { at.max(self.playback.wanted) } else { at };
                self.playback.wanted = live.reached;
            }
            self.return_if_opened(&scenario);
            self.show(scenario);
        } else {
            self.take((scenario, opened), live_at.unwrap_or(self.playback.wanted), live_at.is_some());
        }
        if let Some((beat, tried)) = tried {
            self.record(beat);
            self.change(tried, None);
        }
    }

    /// Replaces the scenario with an edited version, and keeps the playhead where it is.
    pub(super) fn show(&mut self, scenario: Rc<Scenario>) {
        self.selection = self.selection.carried(&self.scenario, &scenario, self.focus);
        self.scenario = scenario;
        self.playback.wanted = self.within(self.playback.wanted);
        self.recompute(true);
    }

    /// Switches to an unrelated scenario and stops displaying the old run.
    fn take(&mut self, (scenario, opened): (Rc<Scenario>, Rc<Scenario>), at: Time, is_live: bool) {
        if is_live != self.is_live() {
            self.playback.speed = super::Speed::Auto;
        }
        self.live = is_live.then(|| Live::new(&scenario, at));
        self.playback.playing = false;
        self.selection = Selection::Nothing;
        self.focus = Side::First;
        (self.task, self.left_at, self.comparisons.moves_playhead) = (None, None, false);
        self.narrator.forget();
        (self.scenario, self.opened) = (scenario, opened);
        self.playback.wanted = self.within(at);
        self.recompute(false);
    }

    /// Performs [`Action::Open`](super::Action::Open) without linking the code for the other actions.
    #[doc(hidden)]
    pub fn open(&mut self, scenario: Scenario, at: Option<Time>) {
        self.open_as(scenario, at, false);
    }

    pub(super) fn open_as(&mut self, scenario: Scenario, at: Option<Time>, is_live: bool) {
        self.end_detour();
        let tried = self.recorded().map(|beat| (beat, Rc::clone(&self.scenario)));
        self.stop_recording();
        self.remember();
        if let Some(left) = self.undo.last_mut() {
            left.tried = tried;
        }
        self.gesture = None;
        let at = at.unwrap_or(scenario.start);
        let scenario = Rc::new(scenario);
        self.take((Rc::clone(&scenario), scenario), at, is_live);
        self.open_state_editor_if_question();
    }
}
