//! Converts wall-clock time to simulated time during playback.

use super::DisplayedRun;
use crate::model::{MessageTone, NoticeLevel, Spec, Time};
use crate::sim::{Frame, InFlightMessage, Record, RecordFilter, RecordKind, SimulatedRun};
use crate::tell::{NarrationStep, fast_forward_speed, slowdown_start};
use crate::view::DEFAULT_FLIGHT_SECONDS;

/// The playback speed, in simulated time per wall-clock time.
#[derive(Clone, Copy, Debug, PartialEq, Default)]
pub enum Speed {
    /// The narrator controls the speed. It pauses for each caption, and slows down while a notable message is in
    /// flight.
    #[default]
    Auto,
    /// A fixed ratio: 0.05 plays 50 ms per second.
    Ratio(f64),
    /// A multiple of a live run's [normal speed](super::Session::normal_live_ratio), which follows its timeouts.
    Times(f64),
}

impl Speed {
    /// The slowest playback speed, as a ratio of simulated time to wall-clock time.
    pub const LEAST: f64 = 0.001;
    /// The fastest playback speed, as a ratio of simulated time to wall-clock time.
    pub const MOST: f64 = 10.0;
    /// The normal ratio for a live run with short timeouts. A live run has no narrator to choose the speed.
    pub(super) const LIVE_RATIO: f64 = 0.07;

    /// Returns the ratio of simulated time to wall-clock time, if `Auto` means `normal`.
    #[must_use]
    pub fn ratio(self, normal: f64) -> f64 {
        match self {
            Self::Auto => normal,
            Self::Ratio(ratio) => ratio,
            Self::Times(factor) => (factor * normal).clamp(Self::LEAST, Self::MOST),
        }
    }
}

/// Whether the run is playing, how fast, and the exact position between two events.
#[derive(Clone, Debug)]
pub struct PlaybackState {
    /// Whether the run is playing.
    pub playing: bool,
    /// The chosen speed.
    pub speed: Speed,
    /// The current ratio of simulated time to wall-clock time.
    pub ratio: f64,
    /// The playhead in fractional µs. It is finer than [`Time`], so that slow playback still advances.
    pub(super) position_us: f64,
    /// The time to display, which may not be computed yet.
    pub(super) target_time: Time,
    /// The end time and speed ratio, while the run plays up to the point where the reader's goal is reached.
    pub(super) play_to_goal: Option<(Time, f64)>,
}

impl Default for PlaybackState {
    fn default() -> Self {
        Self {
            playing: false,
            speed: Speed::Auto,
            ratio: 0.05,
            position_us: 0.0,
            target_time: Time(0),
            play_to_goal: None,
        }
    }
}

/// The wall-clock time in which `Auto` speed plays a period without events, in seconds.
const IDLE_GAP_SECONDS: f64 = 0.7;
/// The maximum wall-clock time that counts for one tick, in ms, so that playback does not jump ahead after the tab
/// was hidden.
const TICK_MS_MAX: f64 = 100.0;

impl PlaybackState {
    /// Sets the speed, within its limits; NaN is ignored.
    pub(super) fn set_speed(&mut self, speed: Speed) {
        match speed {
            Speed::Ratio(ratio) | Speed::Times(ratio) if ratio.is_nan() => {}
            Speed::Ratio(ratio) => self.speed = Speed::Ratio(ratio.clamp(Speed::LEAST, Speed::MOST)),
            Speed::Auto | Speed::Times(_) => self.speed = speed,
        }
    }

    /// Advances the playhead by `wall_ms` at the given speed ratio, and returns the new time.
    pub(super) fn advance(&mut self, wall_ms: f64, ratio: f64) -> Time {
        self.ratio = ratio;
        self.position_us += clamp_tick_ms(wall_ms) * 1e3 * ratio;
        Time(self.position_us as u64)
    }

    /// Advances towards the next narration step. Playback is fast until the message that causes the step is in
    /// flight, and then slows down.
    pub(super) fn advance_towards_step(
        &mut self,
        wall_ms: f64,
        displayed: &DisplayedRun,
        last: Option<&NarrationStep>,
        next: Option<&NarrationStep>,
    ) -> Time {
        let (now, run, frame) = (Time(self.position_us as u64), displayed.run(), displayed.frame());
        let slow = next.map_or(run.end(), |stop| slowdown_start(run, stop));
        let auto = auto_ratio(frame, run);
        if now >= slow {
            return self.advance(wall_ms, auto);
        }
        self.ratio = auto.max(fast_forward_speed(last.map_or(Time(0), |stop| stop.at), slow));
        self.position_us = (self.position_us + clamp_tick_ms(wall_ms) * 1e3 * self.ratio).min(slow.0 as f64);
        Time(self.position_us as u64)
    }
}

/// Clamps a tick's wall-clock time to [`TICK_MS_MAX`].
pub(super) fn clamp_tick_ms(wall_ms: f64) -> f64 {
    if wall_ms.is_finite() { wall_ms.clamp(0.0, TICK_MS_MAX) } else { 0.0 }
}

/// Returns the speed ratio for `Auto`, at which the average displayed message takes [`DEFAULT_FLIGHT_SECONDS`] and a period
/// without events takes [`IDLE_GAP_SECONDS`].
fn auto_ratio(frame: &Frame, run: &dyn SimulatedRun) -> f64 {
    let spec = run.spec();
    let span = |us: u64, wall_s: f64| (us as f64 / (wall_s * 1e6)).clamp(0.002, 1.0);
    let is_notable = |flight: &&InFlightMessage| {
        spec.messages
            .get(usize::from(flight.brief.code))
            .is_some_and(|word| word.tone != MessageTone::Routine)
    };
    let (mut flights, mut sum) = (0, 0);
    for flight in frame.flights.iter().filter(is_notable) {
        flights += 1;
        sum += (flight.arrives - flight.sent).0;
    }
    if let Some(mean) = sum.checked_div(flights) {
        return span(mean, DEFAULT_FLIGHT_SECONDS);
    }
    let (trace, filter) = (run.trace(), activity_filter(spec));
    let now = trace.after(frame.at);
    let is_notable = &mut |_, record: &Record| trace.notice(record, spec) > NoticeLevel::Routine;
    let at = |place: usize| trace.records()[place].at();
    let Some(next) = trace.first(now..usize::MAX, &filter, is_notable) else { return 0.5 };
    // Use the length of the whole gap. Using the remainder would keep lowering the speed, and the gap would never end.
    let since = trace.last(0..now, &filter, is_notable).map_or(Time(0), at);
    span((at(next) - since).0.max(2_000), IDLE_GAP_SECONDS)
}

/// Returns a filter for the records that end an idle period. It excludes lost messages, because a quiet run may
/// lose millions of routine messages, and other messages are matched when they are sent.
fn activity_filter(spec: &Spec) -> RecordFilter {
    use RecordKind::{Boot, Call, Change, Crash, Decide, Fault, Hand, Pause, Resume, Return, Unheard};
    let kinds = [Call, Return, Unheard, Hand, Decide, Boot, Crash, Pause, Resume, Fault, Change];
    let messages =
        spec.messages.iter().zip(0..=u8::MAX).filter(|(word, _)| word.tone != MessageTone::Routine);
    let filter = RecordFilter::of(&kinds).and_rules(spec, NoticeLevel::Step);
    messages
        .fold(filter, |filter, (_, code)| filter.and(RecordKind::Send, code).and(RecordKind::Arrive, code))
}
