//! Wall time. The events of some runs take a hundred times as long as those of others, so a count of events does not
//! say how much work fits into a task.

/// Reads the wall clock, in ms.
pub type Clock = fn() -> f64;

/// A clock that sets no limit.
pub(super) const STOPPED: Clock = || 0.0;

/// The time for computing runs during an action, in ms.
const AT_ONCE_MS: f64 = 24.0;
/// The time for one replay, in ms. An action may need several.
const REPLAY_MS: f64 = 12.0;
/// The time over which the cost of events is averaged, in ms.
const STRETCH_MS: f64 = 100.0;
/// The most time that counts for one piece of work, in ms: the machine may have slept meanwhile.
const PIECE_MS_MAX: f64 = 50.0;
/// The fewest events that are replayed at once.
const EVENTS_MIN: u32 = 8;

/// A function that says whether the computation that begins now may go on.
pub(super) fn at_once(clock: Clock) -> impl Fn() -> bool {
    within(clock, AT_ONCE_MS)
}

/// The same for a replay.
pub(super) fn replay(clock: Clock) -> impl Fn() -> bool {
    within(clock, REPLAY_MS)
}

fn within(clock: Clock, ms: f64) -> impl Fn() -> bool {
    let start = clock();
    move || clock() - start < ms
}

/// The time that the events of a run took when they were computed. Replaying them takes less.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Cost {
    /// The time of the present stretch so far, in ms.
    spent_ms: f64,
    /// The number of events before the present stretch.
    before: u32,
    /// The time of an event in the slowest stretch, in ms.
    event_ms: f64,
}

impl Cost {
    /// Adds a piece of work, after which the run has this number of events.
    pub(super) fn add(&mut self, ms: f64, events: u32) {
        self.spent_ms += ms.min(PIECE_MS_MAX);
        if self.spent_ms >= STRETCH_MS {
            let event_ms = self.spent_ms / f64::from((events - self.before).max(1));
            // The first stretch does not count, as code is slow when it first runs.
            let event_ms = if self.before == 0 { 0.0 } else { event_ms };
            *self = Self { spent_ms: 0.0, before: events, event_ms: event_ms.max(self.event_ms) };
        }
    }

    /// The number of events that can be replayed at once.
    pub(super) fn events_at_once(self) -> u32 {
        ((REPLAY_MS / self.event_ms) as u32).max(EVENTS_MIN)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_slowest_stretch_after_the_first_limits_a_replay() {
        let mut cost = Cost::default();
        for events in [10, 100, 110] {
            cost.add(60_000.0, events);
        }
        assert_eq!(cost.events_at_once(), u32::MAX);
        cost.add(50.0, 12_900);
        assert_eq!(cost.events_at_once(), 1_536);
        for events in [13_000, 13_100, 50_000, 90_000] {
            cost.add(50.0, events);
        }
        assert_eq!(cost.events_at_once(), 24);
    }
}
