//! The machine that a node runs on: its health, clock, timers and waiting input.

use super::clock::Clock;
use crate::model::{LocalTime, Span, Time};

/// Whether a node is running.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Health {
    /// The node is running.
    #[default]
    Up,
    /// The node is frozen, and its input is queued until it resumes.
    Paused,
    /// The node is down, and its input is lost.
    Crashed,
}

/// A timer of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct Timer {
    /// Whether the timer is running.
    pub armed: bool,
    /// The time at which the timer was started.
    pub set_at: Time,
    /// The time at which the timer fires.
    pub fires_at: Time,
    /// The time of the timer's earliest entry in the event queue. Postponing a timer keeps that entry and
    /// reschedules it when it is popped, which makes resetting a timer cheap.
    pub(super) queued_event_at: Option<Time>,
    /// The number of times that the timer has been set, which selects the random stream for its next duration.
    pub(super) times_set: u32,
    /// The event that started the timer.
    pub(super) set_by: u32,
}

/// The machine that a node runs on.
#[derive(Clone, Debug)]
pub(super) struct SimulatedHost<E> {
    pub(super) health: Health,
    pub(super) clock: Clock,
    /// The sum of all jumps of the clock, in µs; positive if it is ahead.
    pub(super) total_clock_jump_us: i64,
    /// The number of times the node has started.
    pub(super) incarnation: u32,
    pub(super) timers: Vec<Timer>,
    /// The number of active faults that pause only the node's failover agent.
    pub(super) active_agent_pauses: u16,
    /// The input that arrived while the node or its failover agent was paused, or that waits for a stalled disk.
    pub(super) paused_inputs: Vec<E>,
    pub(super) disk_writes_started: u32,
    /// The event that started the latest disk write.
    pub(super) disk_write_started_by: u32,
}

impl<E> SimulatedHost<E> {
    pub(super) fn new(clock: Clock, timers: usize) -> Self {
        Self {
            health: Health::Up,
            clock,
            total_clock_jump_us: 0,
            incarnation: 0,
            timers: vec![Timer::default(); timers],
            active_agent_pauses: 0,
            paused_inputs: Vec::new(),
            disk_writes_started: 0,
            disk_write_started_by: 0,
        }
    }

    /// Returns the host's local time at the true time `at`.
    pub(super) fn read_clock(&self, at: Time) -> LocalTime {
        LocalTime(self.clock.read(at).0.saturating_add_signed(self.total_clock_jump_us))
    }

    /// Makes the clock jump by `by` µs. Running timers fire earlier or later by the same
    /// length, but not before `now`.
    pub(super) fn jump_clock(&mut self, by: i64, now: Time) {
        self.total_clock_jump_us = self.total_clock_jump_us.saturating_add(by);
        let shift = self.clock.true_span(Span(by.unsigned_abs())).0;
        for timer in self.timers.iter_mut().filter(|timer| timer.armed) {
            timer.fires_at = match by {
                0.. => Time(timer.fires_at.0.saturating_sub(shift)).max(now),
                _ => Time(timer.fires_at.0.saturating_add(shift)),
            };
        }
    }

    /// Loses all volatile state.
    pub(super) fn crash(&mut self) {
        self.health = Health::Crashed;
        self.paused_inputs.clear();
        self.timers.iter_mut().for_each(|timer| timer.armed = false);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A timer is due at 100 ms, and the clock jumps by `by_ms` at 30 ms. Returns the timer's new due time
    /// and the time that the clock shows after the jump, both in ms.
    fn jumps(by_ms: i64, drift_ppm: i32) -> (u64, u64) {
        let mut host = SimulatedHost::<()>::new(Clock { offset: 0, drift_ppm }, 2);
        let due = Timer { armed: true, fires_at: Time::ms(100), ..Timer::default() };
        host.timers[1] = due;
        host.jump_clock(by_ms * 1_000, Time::ms(30));
        assert_eq!(host.timers[0], Timer::default(), "one that does not run stays as it is");
        (host.timers[1].fires_at.0 / 1_000, host.read_clock(Time::ms(30)).0 / 1_000)
    }

    #[test]
    fn timers_go_by_the_clock_that_jumps() {
        assert_eq!(jumps(50, 0), (50, 80));
        assert_eq!(jumps(500, 0), (30, 530), "what is overdue runs out now");
        assert_eq!(jumps(-20, 0), (120, 10));
        assert_eq!(jumps(-50, 0), (150, 0), "no clock shows less than nothing");
        assert_eq!(jumps(30, 500_000), (80, 75), "a fast clock is through with 30 ms in 20");
    }

    #[test]
    fn a_clock_that_jumps_back_and_forth_is_right_again() {
        let mut host = SimulatedHost::<()>::new(Clock::default(), 0);
        for by in [700, -900, 900, -700] {
            host.jump_clock(by, Time(0));
        }
        assert_eq!(host.read_clock(Time::ms(7)), LocalTime(7_000));
    }
}
