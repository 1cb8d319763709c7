//! Live runs in Present mode, which pause after each action and then advance step by step.
//!
//! An action in a presented lesson starts a *detour*, in which a live session replaces the lesson's session. The
//! lesson's session is kept intact, so returning restores its step, answers and undo stack.

use super::STEP_LOOKAHEAD_MAX;
use crate::model::Time;
use crate::scenario::Scenario;
use crate::session::compute::FROZEN_CLOCK;
use crate::session::displayed_run::event_time;
use crate::session::{DirtyFlags, Playback, Selection, Session};
use crate::sim::{RecordKind, RunPosition};
use crate::status::{LiveStep, steps};
use std::rc::Rc;

/// The number of events in each batch when searching backwards for the previous step.
const BACKWARD_SEARCH_BATCH_SIZE: u32 = 256;

/// The lesson that a live run has interrupted.
pub(in crate::session) struct InterruptedLesson {
    session: Box<Session>,
    /// The time of the earliest live action.
    pub(super) interrupted_at: Time,
}

impl Session {
    /// Sets whether the session is shown to an audience.
    pub fn set_presented(&mut self, is_presented: bool) {
        self.is_in_present_mode = is_presented;
        // Return to the lesson, because the lesson editor needs the story and an edited lesson is not stored
        // anywhere else.
        if !is_presented
            && self.interrupted_lesson().is_some_and(|lesson| lesson.is_authoring() || lesson.is_edited())
        {
            self.return_to_lesson();
        }
    }

    /// Whether the session is shown to an audience.
    #[must_use]
    pub const fn is_presented(&self) -> bool {
        self.is_in_present_mode
    }

    /// The session of the lesson that this live run has interrupted. [`History::Revert`](crate::session::History::Revert) returns to it.
    #[must_use]
    pub fn interrupted_lesson(&self) -> Option<&Self> {
        self.interrupted_lesson.as_ref().map(|detour| &*detour.session)
    }

    /// Returns the step at which a live run is paused in Present mode, as of the last tick.
    #[must_use]
    pub fn live_step(&self) -> Option<&LiveStep> {
        self.live.as_ref()?.presented_step.as_ref()
    }

    /// Returns whether an action at the playhead is treated as a live action. It is not during a goal or for a real
    /// cluster, because those concern whole runs.
    #[must_use]
    pub fn are_actions_live(&self) -> bool {
        self.is_live()
            || self.is_in_present_mode
                && self.active_goal.is_none()
                && self.scenario.cluster.is_none()
                && !self.is_large()
    }

    /// Returns whether the selected node, or the selected message's receiver, has a delivery that is not yet
    /// displayed at the current timestamp. With equal delays, several steps share a timestamp, so an action
    /// scheduled after it would be too late to prevent steps that the audience has not seen.
    pub(in crate::session) fn selection_has_pending_delivery(&self) -> bool {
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
            self.selection == Selection::Node(record.node)
                || matches!(record.kind, RecordKind::Fault | RecordKind::Hand)
        });
        let mut due = later.iter().take_while(|record| record.at() == frame.at);
        self.is_in_present_mode
            && self.are_actions_live()
            && !is_final
            && due.any(|record| record.kind == RecordKind::Arrive && record.node == node)
    }

    /// Moves the playhead back to the fault, repair or change of weights that was just added. Other events may share its timestamp,
    /// because a resumed node handles all its queued messages at once.
    pub(in crate::session) fn seek_to_latest_action(&mut self) {
        let (trace, frame) = (self.run().trace(), self.frame());
        let shown = trace.records()[..trace.records_until(frame.event)].iter().enumerate().rev();
        let mut instant = shown.take_while(|(_, record)| record.at() == frame.at);
        if let Some((fault, _)) =
            instant.find(|(_, record)| matches!(record.kind, RecordKind::Fault | RecordKind::Change))
        {
            self.move_playhead(RunPosition::Event(trace.event_of(fault)));
        }
    }

    /// Replaces the lesson's session with a live session for an accepted action, and returns `edited` as a live
    /// scenario. Its clients send no new requests, so that the steps follow the action.
    pub(in crate::session) fn interrupt_lesson(&mut self, mut edited: Scenario) -> Scenario {
        let interrupted_at = self.playback.target_time;
        let sent = self.run().history().operations().iter().take_while(|one| one.called <= self.frame().at);
        for (client, id) in edited.clients.iter_mut().zip(0..) {
            client.limit = Some(sent.clone().filter(|one| one.command.request.client.0 == id).count() as u32);
        }
        let mut live = Self::new_uncomputed(
            Scenario::clone(&self.scenario).into_live(),
            Some(interrupted_at),
            FROZEN_CLOCK,
            true,
        );
        live.compute_to_completion();
        (live.opened_scenario, live.editable_fields) =
            (Rc::clone(&self.opened_scenario), self.editable_fields.clone());
        (live.clock, live.narrator.reader, live.is_in_present_mode) =
            (self.clock, self.narrator.reader, true);
        (live.selection, self.selection) = (self.selection, Selection::Nothing);
        (self.playback.target_time, self.playback.playing) = (self.frame().at, false);
        let session = Box::new(std::mem::replace(self, live));
        self.interrupted_lesson = Some(InterruptedLesson { session, interrupted_at });
        edited.into_live()
    }

    /// Returns to the interrupted lesson, if there is one.
    pub(in crate::session) fn return_to_lesson(&mut self) {
        let Some(InterruptedLesson { session, .. }) = self.interrupted_lesson.take() else { return };
        let live = std::mem::replace(self, *session);
        self.is_in_present_mode = live.is_in_present_mode;
        self.changed = DirtyFlags { moment: true, run: true, progress: true };
        self.perform_playback(Playback::Read(live.narrator.reader));
    }

    /// Moves a live run to its next or previous presentation step. This ends any comparison with the run before an
    /// edit.
    pub(in crate::session) fn step_live(&mut self, is_forward: bool) {
        self.set_playing(false);
        self.selection = Selection::Nothing;
        self.end_what_if();
        self.compute_to_completion();
        match if is_forward { Some(self.next_step()) } else { self.previous_step() } {
            // Seeking to the current event would not rewind the time that has passed since then.
            Some(RunPosition::Event(event)) if event == self.frame().event => {
                self.move_playhead(RunPosition::Time(event_time(self.run().trace(), event)));
            }
            Some(moment) => self.move_playhead(moment),
            None if self.interrupted_lesson.is_some() => self.return_to_lesson(),
            None => self.maybe_open_state_editor(),
        }
    }

    /// Extends the run to its next step and returns that position. If no step comes soon, returns the end of the
    /// searched period.
    fn next_step(&mut self) -> RunPosition {
        let (mut at, mut searched) = (self.frame().at, self.frame().event);
        let last = at + STEP_LOOKAHEAD_MAX;
        loop {
            let events = self.run().trace().events_until(at);
            if let Some(step) = steps::steps_in_range(self.run(), searched + 1..=events).first() {
                let countdown =
                    steps::countdown_pause_time(self.run(), *step).filter(|at| *at > self.frame().at);
                return countdown
                    .map_or(RunPosition::Event(steps::last_event(self.run(), *step)), RunPosition::Time);
            }
            self.extend_runs_past(at);
            self.compute_to_completion();
            if at >= last.min(self.computed_until()) {
                return RunPosition::Time(at);
            }
            (at, searched) = (super::horizon_after(at).min(self.computed_until()), events);
        }
    }

    /// Returns the position of the previous step, or `None` at the start of the live run.
    fn previous_step(&self) -> Option<RunPosition> {
        let (run, frame) = (self.run(), self.frame());
        let since = self.interrupted_lesson.as_ref().map_or(Time(0), |detour| detour.interrupted_at);
        let current = steps::step_at_playhead(run, frame);
        let countdown = current.and_then(|step| steps::countdown_pause_time(run, step));
        let since = countdown.map_or(since, |at| at.max(since));
        let first = run.trace().events_until(since) + 1;
        let mut last = current.map_or(frame.event, |step| step - 1);
        while last >= first {
            let from = last.saturating_sub(BACKWARD_SEARCH_BATCH_SIZE).max(first);
            if let Some(step) = steps::steps_in_range(run, from..=last).last() {
                return Some(RunPosition::Event(steps::last_event(run, *step)));
            }
            last = from - 1;
        }
        (frame.at > since).then_some(RunPosition::Time(since))
    }
}
