//! Moves the playhead by seeking, stepping and jumping to notable events.

use super::displayed_run::event_time;
use super::{DirtyFlags, Session, Side, Speed};
use crate::model::{NoticeLevel, Time};
use crate::scenario::DURATION_MAX;
use crate::sim::{Progress, RunPosition};

/// The maximum number of events that one action can step over.
const STEPS_MAX: u32 = 1_000;

/// A seek whose target is too far away to reach in one call.
#[derive(Clone, Copy, Debug)]
pub(super) struct PendingSeek {
    target: RunPosition,
    /// The action to run when the target is reached.
    pub(super) on_arrival: Option<fn(&mut Session)>,
}

impl Session {
    pub(super) fn play(&mut self) {
        self.playback.play_to_goal = None;
        if self.is_live() {
            self.end_what_if();
            self.selection = self.selection.for_new_run();
        } else if self.is_at_end() {
            self.narrator.clear_answers();
            self.seek(Time(0));
            self.finish_user_seek();
        }
        if self.playback.speed == Speed::Auto && self.is_asked() {
            return;
        }
        self.set_playing(!self.has_reached_live_limit());
        self.changed.moment = true;
    }

    /// Seeks to `at`. If that time is not computed yet, the latest computed time is displayed until it is.
    pub(super) fn seek(&mut self, at: Time) {
        self.move_playhead(RunPosition::Time(at));
        if self.computing().is_some() {
            self.playback.target_time = self.clamp_to_run(at);
        }
    }

    /// Moves the focused run to `target`, and the other run to the same time. If the target is far away, later ticks
    /// finish the seek.
    pub(super) fn move_playhead(&mut self, target: RunPosition) {
        let at = match target {
            RunPosition::Time(at) => at,
            RunPosition::Event(event) => event_time(self.run().trace(), event),
        };
        // The other run follows only as far as the focused run is computed.
        let reached = RunPosition::Time(at.min(self.run().computed()));
        let (first, second) =
            if self.focused_side == Side::First { (target, reached) } else { (reached, target) };
        let is_there = self.first_run.seek_towards(first)
            & self.second_run.as_mut().is_none_or(|displayed| displayed.seek_towards(second));
        self.pending_seek = (!is_there).then_some(PendingSeek { target, on_arrival: None });
        self.playback.position_us = self.frame().at.0 as f64;
        self.playback.target_time = if is_there { self.frame().at } else { self.clamp_to_run(at) };
        let limit = if self.computing().is_none() { self.computed_until() } else { Time(u64::MAX) };
        if let Some(live) = self.live.as_mut().filter(|live| live.scenario_before_edit.is_none()) {
            live.played_until = live.played_until.max(self.playback.target_time).min(limit);
        }
        self.changed.moment = true;
    }

    pub(super) fn continue_seek(&mut self, PendingSeek { target: to, on_arrival: then }: PendingSeek) {
        match to {
            RunPosition::Time(at) => self.seek(at),
            RunPosition::Event(_) => self.move_playhead(to),
        }
        if let Some(then) = then {
            then(self);
        }
    }

    /// Defers `action` until the pending seek finishes. Returns `false` if no seek is pending.
    pub(super) fn defer_if_seeking(&mut self, action: fn(&mut Self)) -> bool {
        self.pending_seek.as_mut().map(|heading| heading.on_arrival = Some(action)).is_some()
    }

    /// Clamps a time to the duration of the run.
    pub(super) fn clamp_to_run(&self, at: Time) -> Time {
        at.min(Time(if self.is_live() { DURATION_MAX } else { self.scenario.duration }.0))
    }

    /// Whether the run is at its end, with nothing more being computed that could be played.
    pub(super) fn is_at_end(&self) -> bool {
        let at = self.frame().at;
        let last = self.displayed_runs().all(|displayed| displayed.progress != Progress::Running)
            && at >= self.computed_until();
        let coming = self.displayed_runs().any(|displayed| displayed.pending_run.is_some());
        last && (!coming || self.clamp_to_run(at) == Time(self.scenario.duration.0))
    }

    /// Moves the focus to the run on `side`.
    pub(super) fn set_focus(&mut self, side: Side) {
        if side == self.focused_side || self.lab(side).is_none() {
            return;
        }
        self.focused_side = side;
        self.live.iter_mut().for_each(|live| live.status_tracker.invalidate());
        // Event numbers differ between the two runs, so seek by time instead.
        self.pending_seek = self
            .pending_seek
            .map(|heading| PendingSeek { target: RunPosition::Time(self.playback.target_time), ..heading });
        (self.explanation, self.pending_explanation) = (None, None);
        // The sides of a fork may have different faults.
        self.select(self.selection.for_new_run());
        self.changed = DirtyFlags { moment: true, run: true, progress: true };
        self.rebuild_narration();
    }

    pub(super) fn step(&mut self, by: i32) {
        self.set_playing(false);
        self.seek_event(by, NoticeLevel::Step);
    }

    pub(super) fn jump_to_notable_event(&mut self, by: i32) {
        self.set_playing(false);
        if self.pending_seek.is_some() {
            return;
        }
        let (before, event) = (self.frame().at, self.run().moment().1);
        self.seek_event(by, NoticeLevel::Notable);
        // A missed liveness deadline is not an event. It can fall between two events or after the last one.
        let forward = by > 0;
        let after = self.playback.target_time;
        let moved = self.run().moment().1 != event || after != before;
        let passed = |at: &Time| match (forward, moved) {
            (true, true) => before < *at && *at < after,
            (true, false) => before < *at,
            (false, _) => after < *at && *at < before,
        };
        let mut stuck = self.run().stuck().iter().map(|stuck| stuck.at).filter(passed);
        if let Some(at) = if forward { stuck.next() } else { stuck.next_back() } {
            self.move_playhead(RunPosition::Time(at));
        }
    }

    /// Moves by up to `by` events that are at least as important as `least`. It does nothing while a seek is
    /// pending, because it would count from the wrong event.
    fn seek_event(&mut self, by: i32, least: NoticeLevel) {
        let forward = by > 0;
        if forward {
            self.extend_to_next_event(least);
        }
        if self.second_run.is_some() || self.pending_seek.is_some() {
            for _ in 0..by.unsigned_abs().min(STEPS_MAX) {
                if self.pending_seek.is_none() {
                    self.seek_event_in_either_run(forward, least);
                }
            }
            return;
        }
        let start = self.run().moment().1;
        let mut here = start;
        for _ in 0..by.unsigned_abs().min(STEPS_MAX) {
            match self.first_run.find_adjacent_event(here, forward, least) {
                Some(event) => here = event,
                None => break,
            }
        }
        if !forward || here > start {
            self.move_playhead(RunPosition::Event(here));
        } else {
            // There is no later event, so keep the playhead where it is.
            self.playback.target_time = self.frame().at;
        }
    }

    /// Moves to the adjacent event in either run that is at least as important as `least`.
    fn seek_event_in_either_run(&mut self, forward: bool, least: NoticeLevel) {
        let displayed = self.focused();
        let (at, here) = (displayed.frame.at, displayed.run.moment().1);
        let own = displayed.find_adjacent_event(here, forward, least);
        let own_at = own.map(|event| event_time(displayed.run.trace(), event));
        let beside = match self.focused_side {
            Side::First => self.second_run.as_ref(),
            Side::Second => Some(&self.first_run),
        };
        let other = beside.and_then(|displayed| displayed.find_adjacent_event_time(at, forward, least));
        match (own, own_at, other) {
            (_, Some(own_at), Some(other)) if (forward && other < own_at) || (!forward && other > own_at) => {
                self.move_playhead(RunPosition::Time(other));
            }
            (Some(event), _, _) => self.move_playhead(RunPosition::Event(event)),
            (None, _, Some(other)) => self.move_playhead(RunPosition::Time(other)),
            (None, _, None) => self.playback.target_time = at,
        }
    }
}
