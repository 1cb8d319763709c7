//! Converts wall-clock time to simulated time during playback.

use super::Lab;
use crate::model::{Notice, Spec, Time, Tone};
use crate::sim::{Cluster, Flight, Frame, Kind, Record, Sieve};
use crate::tell::{Stop, approach, hurry};
use crate::view::FLIGHT_S;

/// The playback speed, in simulated time per wall-clock time.
#[derive(Clone, Copy, Debug, PartialEq, Default)]
pub enum Speed {
    /// The narrator controls the speed. It pauses for each caption, and slows down while a notable message is in
    /// flight.
    #[default]
    Auto,
    /// A fixed ratio: 0.05 plays 50 ms per second.
    Ratio(f64),
}

impl Speed {
    /// The slowest playback speed, as a ratio of simulated time to wall-clock time.
    pub const LEAST: f64 = 0.001;
    /// The fastest playback speed, as a ratio of simulated time to wall-clock time.
    pub const MOST: f64 = 10.0;
    /// The default ratio for a live run, which has no narrator to choose the speed.
    #[doc(hidden)]
    pub const LIVE: f64 = 0.07;
}

/// Whether the run is playing, how fast, and the exact position between two events.
#[derive(Clone, Debug)]
pub struct Playback {
    /// Whether the run is playing.
    pub playing: bool,
    /// The chosen speed.
    pub speed: Speed,
    /// The current ratio of simulated time to wall-clock time.
    pub ratio: f64,
    /// The playhead in fractional µs. It is finer than [`Time`], so that slow playback still advances.
    pub(super) at: f64,
    /// The time to display, which may not be computed yet.
    pub(super) wanted: Time,
    /// The end time and speed ratio, while the run plays up to the point where the reader's goal is reached.
    pub(super) proof: Option<(Time, f64)>,
}

impl Default for Playback {
    fn default() -> Self {
        Self { playing: false, speed: Speed::Auto, ratio: 0.05, at: 0.0, wanted: Time(0), proof: None }
    }
}

/// The wall-clock time in which `Auto` speed plays a period without events, in seconds.
const IDLE_S: f64 = 0.7;
/// The maximum wall-clock time that counts for one tick, in ms, so that playback does not jump ahead after the tab
/// was hidden.
const TICK_MS_MAX: f64 = 100.0;

impl Playback {
    /// Sets the speed, within its limits; NaN is ignored.
    pub(super) fn set_speed(&mut self, speed: Speed) {
        match speed {
            Speed::Ratio(ratio) if ratio.is_nan() => {}
            Speed::Ratio(ratio) => self.speed = Speed::Ratio(ratio.clamp(Speed::LEAST, Speed::MOST)),
            Speed::Auto => self.speed = Speed::Auto,
        }
    }

    /// Advances the playhead by `wall_ms` at the given speed ratio, and returns the new time.
    pub(super) fn advance(&mut self, wall_ms: f64, ratio: f64) -> Time {
        self.ratio = ratio;
        self.at += passed(wall_ms) * 1e3 * ratio;
        Time(self.at as u64)
    }

    /// Advances towards the next narration step. Playback is fast until the message that causes the step is in
    /// flight, and then slows down.
    pub(super) fn advance_to(
        &mut self,
        wall_ms: f64,
        lab: &Lab,
        last: Option<&Stop>,
        next: Option<&Stop>,
    ) -> Time {
        let (now, run, frame) = (Time(self.at as u64), lab.run(), lab.frame());
        let slow = next.map_or(run.end(), |stop| approach(run, stop));
        let auto = auto_ratio(frame, run);
        if now >= slow {
            self.ratio = auto;
            self.at += passed(wall_ms) * 1e3 * auto;
            return Time(self.at as u64);
        }
        self.ratio = auto.max(hurry(last.map_or(Time(0), |stop| stop.at), slow));
        self.at = (self.at + passed(wall_ms) * 1e3 * self.ratio).min(slow.0 as f64);
        Time(self.at as u64)
    }
}

/// Clamps a tick's wall-clock time to [`TICK_MS_MAX`].
pub(super) fn passed(wall_ms: f64) -> f64 {
    if wall_ms.is_finite() { wall_ms.clamp(0.0, TICK_MS_MAX) } else { 0.0 }
}

/// Returns the speed ratio for `Auto`, at which the average displayed message takes [`FLIGHT_S`] and a period
/// without events takes [`IDLE_GAP_SECONDS`].
fn auto_ratio(frame: &Frame, run: &dyn Cluster) -> f64 {
    let spec = run.spec();
    let span = |us: u64, wall_s: f64| (us as f64 / (wall_s * 1e6)).clamp(0.002, 1.0);
    let of_note = |flight: &&Flight| {
        spec.messages.get(usize::from(flight.brief.code)).is_some_and(|word| word.tone != Tone::Routine)
    };
    let (mut flights, mut sum) = (0, 0);
    for flight in frame.flights.iter().filter(of_note) {
        flights += 1;
        sum += (flight.arrives - flight.sent).0;
    }
    if let Some(mean) = sum.checked_div(flights) {
        return span(mean, FLIGHT_S);
    }
    let (trace, sieve) = (run.trace(), news(spec));
    let now = trace.after(frame.at);
    let of_note = &mut |_, record: &Record| trace.notice(record, spec) > Notice::Routine;
    let at = |place: usize| trace.records()[place].at();
    let Some(next) = trace.first(now..usize::MAX, &sieve, of_note) else { return 0.5 };
    // Use the length of the whole gap. Using the remainder would keep lowering the speed, and the gap would never end.
    let since = trace.last(0..now, &sieve, of_note).map_or(Time(0), at);
    span((at(next) - since).0.max(2_000), IDLE_S)
}

/// Returns a filter for the records that end an idle period. It excludes lost messages, because a quiet run may
/// lose millions of routine messages, and other messages are matched when they are sent.
fn news(spec: &Spec) -> Sieve {
    use Kind::{Boot, Call, Change, Crash, Decide, Fault, Hand, Pause, Resume, Return, Unheard};
    let kinds = [Call, Return, Unheard, Hand, Decide, Boot, Crash, Pause, Resume, Fault, Change];
    let messages = spec.messages.iter().zip(0..=u8::MAX).filter(|(word, _)| word.tone != Tone::Routine);
    let sieve = Sieve::of(&kinds).and_rules(spec, Notice::Step);
    messages.fold(sieve, |sieve, (_, code)| sieve.and(Kind::Send, code).and(Kind::Arrive, code))
}
