//! Turns wall time into virtual time while a run plays.

use super::Lab;
use crate::model::{Notice, Spec, Time, Tone};
use crate::sim::{Cluster, Flight, Frame, Kind, Record, Sieve};
use crate::tell::{Stop, approach, hurry};
use crate::view::FLIGHT_S;

/// The speed of playing: virtual time per wall time.
#[derive(Clone, Copy, Debug, PartialEq, Default)]
pub enum Speed {
    /// Chosen by the narrator: stops for each sentence, and slows down while something interesting is in
    /// flight.
    #[default]
    Auto,
    /// A fixed ratio: 0.05 plays 50 ms per second.
    Ratio(f64),
}

impl Speed {
    /// The slowest ratio.
    pub const LEAST: f64 = 0.001;
    /// The fastest ratio.
    pub const MOST: f64 = 10.0;
    /// The ratio of a live run, which has no narrator to choose one.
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
    /// The ratio in use now.
    pub ratio: f64,
    /// The position, in µs: finer than [`Time`], so that slow playing does not stand still.
    pub(super) at: f64,
    /// The moment to be shown, even if it is not computed yet.
    pub(super) wanted: Time,
    /// While the run plays up to the moment that proves a goal: that moment, and the ratio.
    pub(super) proof: Option<(Time, f64)>,
}

impl Default for Playback {
    fn default() -> Self {
        Self { playing: false, speed: Speed::Auto, ratio: 0.05, at: 0.0, wanted: Time(0), proof: None }
    }
}

/// Wall time for a stretch without events in `Auto`, in seconds.
const IDLE_S: f64 = 0.7;
/// The most wall time that counts at once, in ms, so that a tab that was hidden does not jump ahead.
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

    /// Moves on by some wall time at a ratio, and returns the new moment.
    pub(super) fn advance(&mut self, wall_ms: f64, ratio: f64) -> Time {
        self.ratio = ratio;
        self.at += passed(wall_ms) * 1e3 * ratio;
        Time(self.at as u64)
    }

    /// Moves on towards the next stop of a tale: quickly at first, then at the speed of messages once the one
    /// that leads to the stop is on its way.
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

/// The wall time that counts, at most [`TICK_MS_MAX`].
pub(super) fn passed(wall_ms: f64) -> f64 {
    if wall_ms.is_finite() { wall_ms.clamp(0.0, TICK_MS_MAX) } else { 0.0 }
}

/// The ratio for `Auto`: the average flight on show takes [`FLIGHT_S`], and a stretch without events
/// [`IDLE_S`].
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
    // Uses the length of the whole stretch: with the rest of it, the speed would drop and the end never come.
    let since = trace.last(0..now, &sieve, of_note).map_or(Time(0), at);
    span((at(next) - since).0.max(2_000), IDLE_S)
}

/// A sieve for the records that end a stretch without events. Lost messages are left out: a quiet run may lose
/// millions of routine ones, and the others count when they are sent.
fn news(spec: &Spec) -> Sieve {
    use Kind::{Boot, Call, Change, Crash, Decide, Fault, Hand, Pause, Resume, Return, Unheard};
    let kinds = [Call, Return, Unheard, Hand, Decide, Boot, Crash, Pause, Resume, Fault, Change];
    let messages = spec.messages.iter().zip(0..=u8::MAX).filter(|(word, _)| word.tone != Tone::Routine);
    let sieve = Sieve::of(&kinds).and_rules(spec, Notice::Step);
    messages.fold(sieve, |sieve, (_, code)| sieve.and(Kind::Send, code).and(Kind::Arrive, code))
}
