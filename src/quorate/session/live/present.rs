//! Live runs in Present mode, which pause after each action and then advance step by step.
//!
//! An action in a presented lesson starts a *detour*, in which a live session replaces the lesson's session. The
//! lesson's session is kept intact, so returning restores its step, answers and undo stack.

use super::STEP_MAX;
use crate::model::Time;
use crate::scenario::{Scenario, Words};
use crate::session::compute::STOPPED;
use crate::session::lab::time_of;
use crate::session::{Action, Changed, Selection, Session};
use crate::sim::{Kind, Moment};
use crate::status::{LiveStep, steps};
use std::rc::Rc;

/// The number of events in each batch when searching backwards for the previous step.
const EVENTS_BACK: u32 = 256;

/// The lesson that a live run has interrupted.
pub(in crate::session) struct Detour {
    lesson: Box<Session>,
    /// The time of the earliest live action.
    pub(super) since: Time,
}

/// Converts a lesson to a live scenario without its text. The title is removed too, because it may state an outcome
/// that no longer holds.
fn untold(lesson: Scenario) -> Scenario {
    Scenario { title: Words::default(), ..lesson }.into_live()
}

impl Session {
    /// Sets whether the session is shown to an audience.
    #[doc(hidden)]
    pub fn set_presented(&mut self, is_presented: bool) {
        self.is_presented = is_presented;
        // Return to the lesson, because the lesson editor needs the story and an edited lesson is not stored
        // anywhere else.
        if !is_presented && self.interrupted().is_some_and(|lesson| lesson.is_written() || lesson.is_edited())
        {
            self.end_detour();
        }
    }

    /// Whether the session is shown to an audience.
    #[doc(hidden)]
    #[must_use]
    pub const fn is_presented(&self) -> bool {
        self.is_presented
    }

    /// The session of the lesson that this live run has interrupted. [`Action::Revert`] returns to it.
    #[doc(hidden)]
    #[must_use]
    pub fn interrupted(&self) -> Option<&Self> {
        self.detour.as_ref().map(|detour| &*detour.lesson)
    }

    /// Returns the step at which a live run is paused in Present mode, as of the last tick.
    #[doc(hidden)]
    #[must_use]
    pub fn live_step(&self) -> Option<&LiveStep> {
        self.live.as_ref()?.step.as_ref()
    }

    /// Returns whether an action at the playhead is treated as a live action. It is not during a goal or for a real
    /// cluster, because those concern whole runs.
    #[doc(hidden)]
    #[must_use]
    pub fn acts_live(&self) -> bool {
        self.is_live()
            || self.is_presented && self.task.is_none() && self.scenario.cluster.is_none() && !self.is_large()
    }

    /// Returns whether the selected node, or the selected message's receiver, has a delivery that is not yet
    /// displayed at the current timestamp. With equal delays, several steps share a timestamp, so an action
    /// scheduled after it would be too late to prevent steps that the audience has not seen.
    pub(in crate::session) fn is_selection_due(&self) -> bool {
        let node = match self.selection {
            Selection::Node(node) => node,
            Selection::Message(name) => name.to,
            Selection::Nothing | Selection::Fault(_) | Selection::Violation(_) | Selection::Stuck(_) => {
                return false;
            }
        };
        let (trace, frame) = (self.run().trace(), self.frame());
        let (shown, later) = trace.records().split_at(trace.records_until(frame.event));
        // Moving the action before this timestamp must not undo a displayed step of the node or replace another action.
        let is_final = shown.iter().rev().take_while(|record| record.at() == frame.at).any(|record| {
            self.selection == Selection::Node(record.node) || matches!(record.kind, Kind::Fault | Kind::Hand)
        });
        let mut due = later.iter().take_while(|record| record.at() == frame.at);
        self.is_presented
            && self.acts_live()
            && !is_final
            && due.any(|record| record.kind == Kind::Arrive && record.node == node)
    }

    /// Moves the playhead back to the fault or repair that was just added. Other events may share its timestamp,
    /// because a resumed node handles all its queued messages at once.
    pub(in crate::session) fn wait_at_fault(&mut self) {
        let (trace, frame) = (self.run().trace(), self.frame());
        let shown = trace.records()[..trace.records_until(frame.event)].iter().enumerate().rev();
        let mut instant = shown.take_while(|(_, record)| record.at() == frame.at);
        if let Some((fault, _)) = instant.find(|(_, record)| record.kind == Kind::Fault) {
            self.go(Moment::Event(trace.event_of(fault)));
        }
    }

    /// Replaces the lesson's session with a live session for an accepted action, and returns `edited` as a live
    /// scenario.
    pub(in crate::session) fn begin_detour(&mut self, edited: Scenario) -> Scenario {
        let since = self.playback.wanted;
        let mut live = Self::blank(untold(Scenario::clone(&self.scenario)), Some(since), STOPPED, true);
        live.settle();
        (live.opened, live.allowed) = (Rc::clone(&self.opened), self.allowed.clone());
        (live.clock, live.narrator.reader, live.is_presented) = (self.clock, self.narrator.reader, true);
        (live.selection, self.selection) = (self.selection, Selection::Nothing);
        (self.playback.wanted, self.playback.playing) = (self.frame().at, false);
        let lesson = Box::new(std::mem::replace(self, live));
        self.detour = Some(Detour { lesson, since });
        untold(edited)
    }

    /// Returns to the interrupted lesson, if there is one.
    pub(in crate::session) fn end_detour(&mut self) {
        let Some(Detour { lesson, .. }) = self.detour.take() else { return };
        let live = std::mem::replace(self, *lesson);
        self.is_presented = live.is_presented;
        self.changed = Changed { moment: true, run: true, progress: true };
        self.steer(Action::Read(live.narrator.reader));
    }

    /// Moves a live run to its next or previous presentation step. This ends any comparison with the run before an
    /// edit.
    pub(super) fn step_live(&mut self, is_forward: bool) {
        self.set_playing(false);
        self.selection = Selection::Nothing;
        self.grow_past(self.end());
        self.settle();
        match if is_forward { Some(self.next_step()) } else { self.previous_step() } {
            // Seeking to the current event would not rewind the time that has passed since then.
            Some(Moment::Event(event)) if event == self.frame().event => {
                self.go(Moment::Time(time_of(self.run().trace(), event)));
            }
            Some(moment) => self.go(moment),
            None if self.detour.is_some() => self.end_detour(),
            None => self.open_state_editor_if_question(),
        }
    }

    /// Extends the run to its next step and returns that position. If no step comes soon, returns the end of the
    /// searched period.
    fn next_step(&mut self) -> Moment {
        let (mut at, mut searched) = (self.frame().at, self.frame().event);
        let last = at + STEP_MAX;
        loop {
            let events = self.run().trace().events_until(at);
            if let Some(step) = steps::among(self.run(), searched + 1..=events).first() {
                let countdown = steps::countdown_to(self.run(), *step).filter(|at| *at > self.frame().at);
                return countdown.map_or(Moment::Event(steps::last_event(self.run(), *step)), Moment::Time);
            }
            self.grow_past(at);
            self.settle();
            if at >= last.min(self.limit()) {
                return Moment::Time(at);
            }
            (at, searched) = (super::horizon(at).min(self.limit()), events);
        }
    }

    /// Returns the position of the previous step, or `None` at the start of the live run.
    fn previous_step(&self) -> Option<Moment> {
        let (run, frame) = (self.run(), self.frame());
        let since = self.detour.as_ref().map_or(Time(0), |detour| detour.since);
        let current = steps::current(run, frame);
        let countdown = current.and_then(|step| steps::countdown_to(run, step));
        let since = countdown.map_or(since, |at| at.max(since));
        let first = run.trace().events_until(since) + 1;
        let mut last = current.map_or(frame.event, |step| step - 1);
        while last >= first {
            let from = last.saturating_sub(EVENTS_BACK).max(first);
            if let Some(step) = steps::among(run, from..=last).last() {
                return Some(Moment::Event(steps::last_event(run, *step)));
            }
            last = from - 1;
        }
        (frame.at > since).then_some(Moment::Time(since))
    }
}
