//! Narration pacing: how long each caption is displayed, and how fast virtual time advances between captions.

use super::{NarrationStep, arrival_and_send_records};
use crate::model::{Lang, MessageTone, Time};
use crate::sim::{RecordDetail, RunPosition, SimulatedRun};

/// Time to notice a sentence and begin to read, in ms.
const READING_START_MS: f64 = 1_200.0;
/// Time to read a word, in ms.
const READING_MS_PER_WORD: f64 = 250.0;
/// Time to read a Chinese character, in ms.
const READING_MS_PER_CHARACTER: f64 = 120.0;
/// The maximum number of earlier trace records to search for in-flight messages.
const LOOKBACK_RECORDS_MAX: usize = 400;

/// The reader's language, reading speed and ability to interact with a story.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Reader {
    /// The language of the narration.
    pub lang: Lang,
    /// A multiplier for the reading time. A value of 2 displays each caption for twice as long.
    pub pace: f64,
    /// Whether the reader can answer questions and attempt goals.
    pub answers: bool,
}

impl Default for Reader {
    fn default() -> Self {
        Self { lang: Lang::En, pace: 1.0, answers: true }
    }
}

/// The time it takes to read a text, in ms.
///
/// ```
/// use quorate::tell::reading_ms;
/// assert_eq!(reading_ms("S1 leads."), 1_700.0);
/// assert_eq!(reading_ms("S1 领导。"), 1_690.0);
/// assert_eq!(reading_ms(""), 0.0);
/// ```
#[must_use]
pub fn reading_ms(text: &str) -> f64 {
    let is_wide = |c: &char| *c >= '\u{3400}' && c.is_alphabetic();
    let wide = text.chars().filter(is_wide).count() as f64;
    let words = text.split(|c: char| c.is_whitespace() || is_wide(&c));
    let words = words.filter(|word| word.chars().any(char::is_alphanumeric)).count() as f64;
    if wide + words == 0.0 {
        0.0
    } else {
        READING_START_MS + wide * READING_MS_PER_CHARACTER + words * READING_MS_PER_WORD
    }
}

/// Returns the time at which playback slows down before a narration step. This is the send time of the message that
/// arrives at the step, or that is in flight at that time.
#[must_use]
pub(crate) fn slowdown_start(run: &dyn SimulatedRun, stop: &NarrationStep) -> Time {
    let (trace, spec) = (run.trace(), run.spec());
    // A step that is placed at a time may come long after the last arrival.
    if let Some((arrived, sent)) = arrival_and_send_records(trace, stop.event)
        && stop.at <= arrived.at() + (arrived.at() - sent.at())
    {
        return sent.at();
    }
    let until = trace.after(stop.at);
    let is_notable =
        |code: u8| spec.messages.get(usize::from(code)).is_some_and(|word| word.tone != MessageTone::Routine);
    let in_flight =
        trace.records()[until.saturating_sub(LOOKBACK_RECORDS_MAX)..until].iter().find(|record| {
            matches!(record.detail(), RecordDetail::Send { message, takes }
            if record.node != record.peer && record.at() + takes >= stop.at && is_notable(message.code))
        });
    in_flight.map_or(stop.at, |record| record.at())
}

/// The maximum wall-clock time spent playing an uneventful period, in seconds.
const FAST_FORWARD_SECONDS: f64 = 2.2;
/// The maximum number of events that one seek replays in a small cluster.
const REPLAYED_EVENTS_MAX: u32 = 32_768;
/// Scales the replay limit to the cluster size. Replaying an event is assumed to cost
/// `1 + nodes / NODES_PER_REPLAY_COST_UNIT` times as much as in a small cluster.
const NODES_PER_REPLAY_COST_UNIT: u32 = 32;

/// Returns the playback speed (virtual time per unit of wall-clock time) that plays an uneventful period in
/// `FAST_FORWARD_SECONDS`.
#[must_use]
pub(crate) fn fast_forward_speed(from: Time, until: Time) -> f64 {
    until.0.saturating_sub(from.0) as f64 / (FAST_FORWARD_SECONDS * 1e6)
}

/// Returns the maximum number of events that one seek may replay without stalling playback. The limit is lower for
/// larger clusters.
pub(crate) fn replayed_events_max(run: &dyn SimulatedRun) -> u32 {
    REPLAYED_EVENTS_MAX / (1 + run.rule().nodes() as u32 / NODES_PER_REPLAY_COST_UNIT)
}

/// Returns the run's current position, precise enough to seek back to the same event.
pub(crate) fn current_position(run: &dyn SimulatedRun) -> RunPosition {
    let (at, event) = run.moment();
    let is_later = run.trace().event(event).first().is_none_or(|record| record.at() < at);
    if is_later { RunPosition::Time(at) } else { RunPosition::Event(event) }
}
