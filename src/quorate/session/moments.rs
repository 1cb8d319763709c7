//! Moves the playhead by seeking, stepping and jumping to notable events.

use super::lab::time_of;
use super::{Changed, Session, Side, Speed};
use crate::model::{Notice, Time};
use crate::scenario::DURATION_MAX;
use crate::sim::{Moment, Progress};

/// The maximum number of events that one action can step over.
const STEPS_MAX: u32 = 1_000;

/// A seek whose target is too far away to reach in one call.
#[derive(Clone, Copy, Debug)]
pub(super) struct Heading {
    to: Moment,
    /// The action to run when the target is reached.
    pub(super) then: Option<fn(&mut Session)>,
}

impl Session {
    pub(super) fn play(&mut self) {
        self.playback.proof = None;
        if self.is_live() {
            self.grow_past(self.end());
            self.selection = self.selection.of_scenario();
        } else if self.is_at_end() {
            self.narrator.forget();
            self.seek(Time(0));
            self.land();
        }
        if self.playback.speed == Speed::Auto && self.is_asked() {
            return;
        }
        self.set_playing(!self.is_full());
        self.changed.moment = true;
    }

    /// Seeks to `at`. If that time is not computed yet, the latest computed time is displayed until it is.
    pub(super) fn seek(&mut self, at: Time) {
        self.go(Moment::Time(at));
        if self.computing().is_some() {
            self.playback.wanted = self.within(at);
        }
    }

    /// Moves the focused run to `to`, and the other run to the same time. If the target is far away, later ticks
    /// finish the seek.
    pub(super) fn go(&mut self, to: Moment) {
        let at = match to {
            Moment::Time(at) => at,
            Moment::Event(event) => time_of(self.run().trace(), event),
        };
        // The other run follows only as far as the focused run is computed.
        let reached = Moment::Time(at.min(self.run().computed()));
        let (first, second) = if self.focus == Side::First { (to, reached) } else { (reached, to) };
        let is_there = self.first.go(first) & self.second.as_mut().is_none_or(|lab| lab.go(second));
        self.heading = (!is_there).then_some(Heading { to, then: None });
        self.playback.at = self.frame().at.0 as f64;
        self.playback.wanted = if is_there { self.frame().at } else { self.within(at) };
        let limit = if self.computing().is_none() { self.limit() } else { Time(u64::MAX) };
        if let Some(live) = &mut self.live {
            live.reached = live.reached.max(self.playback.wanted).min(limit);
        }
        self.changed.moment = true;
    }

    pub(super) fn go_on(&mut self, Heading { to, then }: Heading) {
        match to {
            Moment::Time(at) => self.seek(at),
            Moment::Event(_) => self.go(to),
        }
        if let Some(then) = then {
            then(self);
        }
    }

    /// Defers `action` until the pending seek finishes. Returns `false` if no seek is pending.
    pub(super) fn puts_off(&mut self, action: fn(&mut Self)) -> bool {
        self.heading.as_mut().map(|heading| heading.then = Some(action)).is_some()
    }

    /// Clamps a time to the duration of the run.
    pub(super) fn within(&self, at: Time) -> Time {
        at.min(Time(if self.is_live() { DURATION_MAX } else { self.scenario.duration }.0))
    }

    /// Whether the run is at its end, with nothing more being computed that could be played.
    pub(super) fn is_at_end(&self) -> bool {
        let at = self.frame().at;
        let last = self.labs().all(|lab| lab.progress != Progress::Running) && at >= self.limit();
        let coming = self.labs().any(|lab| lab.coming.is_some());
        last && (!coming || self.within(at) == Time(self.scenario.duration.0))
    }

    /// Moves the focus to the run on `side`.
    pub(super) fn look(&mut self, side: Side) {
        if side == self.focus || self.lab(side).is_none() {
            return;
        }
        self.focus = side;
        self.live.iter_mut().for_each(|live| live.tracker.invalidate());
        // Event numbers differ between the two runs, so seek by time instead.
        self.heading =
            self.heading.map(|heading| Heading { to: Moment::Time(self.playback.wanted), ..heading });
        (self.why, self.question) = (None, None);
        // The sides of a fork may have different faults.
        self.select(self.selection.of_scenario());
        self.changed = Changed { moment: true, run: true, progress: true };
        self.tell_anew();
    }

    pub(super) fn step(&mut self, by: i32) {
        self.set_playing(false);
        self.seek_event(by, Notice::Step);
    }

    pub(super) fn jump(&mut self, by: i32) {
        self.set_playing(false);
        if self.heading.is_some() {
            return;
        }
        let (before, event) = (self.frame().at, self.run().moment().1);
        self.seek_event(by, Notice::Notable);
        // A missed liveness deadline is not an event. It can fall between two events or after the last one.
        let on = by > 0;
        let after = self.playback.wanted;
        let moved = self.run().moment().1 != event || after != before;
        let passed = |at: &Time| match (on, moved) {
            (true, true) => before < *at && *at < after,
            (true, false) => before < *at,
            (false, _) => after < *at && *at < before,
        };
        let mut stuck = self.run().stuck().iter().map(|stuck| stuck.at).filter(passed);
        if let Some(at) = if on { stuck.next() } else { stuck.next_back() } {
            self.go(Moment::Time(at));
        }
    }

    /// Moves by up to `by` events that are at least as important as `least`. It does nothing while a seek is
    /// pending, because it would count from the wrong event.
    fn seek_event(&mut self, by: i32, least: Notice) {
        let on = by > 0;
        if on {
            self.grow_to_event(least);
        }
        if self.second.is_some() || self.heading.is_some() {
            for _ in 0..by.unsigned_abs().min(STEPS_MAX) {
                if self.heading.is_none() {
                    self.seek_either(on, least);
                }
            }
            return;
        }
        let start = self.run().moment().1;
        let mut here = start;
        for _ in 0..by.unsigned_abs().min(STEPS_MAX) {
            match self.first.event_from(here, on, least) {
                Some(event) => here = event,
                None => break,
            }
        }
        if !on || here > start {
            self.go(Moment::Event(here));
        } else {
            // There is no later event, so keep the playhead where it is.
            self.playback.wanted = self.frame().at;
        }
    }

    /// Moves to the adjacent event in either run that is at least as important as `least`.
    fn seek_either(&mut self, on: bool, least: Notice) {
        let lab = self.focused();
        let (at, here) = (lab.frame.at, lab.run.moment().1);
        let own = lab.event_from(here, on, least);
        let own_at = own.map(|event| time_of(lab.run.trace(), event));
        let beside = match self.focus {
            Side::First => self.second.as_ref(),
            Side::Second => Some(&self.first),
        };
        let other = beside.and_then(|lab| lab.time_from(at, on, least));
        match (own, own_at, other) {
            (_, Some(own_at), Some(other)) if (on && other < own_at) || (!on && other > own_at) => {
                self.go(Moment::Time(other));
            }
            (Some(event), _, _) => self.go(Moment::Event(event)),
            (None, _, Some(other)) => self.go(Moment::Time(other)),
            (None, _, None) => self.playback.wanted = at,
        }
    }
}
