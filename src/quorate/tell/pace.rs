//! The pace of a tale: the time that a sentence stays, and the speed of virtual time between two sentences.

use super::{Stop, arrival};
use crate::model::{Lang, Time, Tone};
use crate::sim::{Cluster, Detail};

/// Time to notice a sentence and begin to read, in ms.
const BEGIN_MS: f64 = 1_200.0;
/// Time to read a word, in ms.
const WORD_MS: f64 = 250.0;
/// Time to read a Chinese character, in ms.
const CHARACTER_MS: f64 = 120.0;
/// The number of records that are searched for messages in flight.
const BACK_MAX: usize = 400;

/// The reader's language, pace and part in the story.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Reader {
    /// The language.
    pub lang: Lang,
    /// The time that they take to read, relative to the usual: 2 for twice as long.
    pub pace: f64,
    /// Whether they can answer questions and try goals.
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
    if wide + words == 0.0 { 0.0 } else { BEGIN_MS + wide * CHARACTER_MS + words * WORD_MS }
}

/// The time at which playing slows down before a stop: the sending of the message that arrives at the stop, or that
/// is in flight then.
#[must_use]
pub fn approach(run: &dyn Cluster, stop: &Stop) -> Time {
    let (trace, spec) = (run.trace(), run.spec());
    // A step that is placed at a time may come long after the last arrival.
    if let Some((arrived, sent)) = arrival(trace, stop.event)
        && stop.at <= arrived.at() + (arrived.at() - sent.at())
    {
        return sent.at();
    }
    let until = trace.after(stop.at);
    let of_note =
        |code: u8| spec.messages.get(usize::from(code)).is_some_and(|word| word.tone != Tone::Routine);
    let in_the_air = trace.records()[until.saturating_sub(BACK_MAX)..until].iter().find(|record| {
        matches!(record.detail(), Detail::Send { message, takes }
            if record.node != record.peer && record.at() + takes >= stop.at && of_note(message.code))
    });
    in_the_air.map_or(stop.at, |record| record.at())
}

/// The most wall time for a stretch without news, in seconds.
const HURRY_S: f64 = 2.2;

/// The ratio of virtual to wall time that passes a stretch without news in `HURRY_S` seconds.
#[must_use]
pub fn hurry(from: Time, until: Time) -> f64 {
    until.0.saturating_sub(from.0) as f64 / (HURRY_S * 1e6)
}
