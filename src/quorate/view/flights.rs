//! Protocol-independent colours and paths for in-flight messages.

use super::hue;
use crate::model::{ArgKind, Fact, Lang, MessageTone, Outcome, Spec, Time, Value, said};
use crate::sim::InFlightMessage;

/// The colour of a message in the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageColour {
    /// The colour of an epoch, from 1 to [`super::HUES`], or 0 before the first epoch.
    Hue(u8),
    /// Routine messages such as heartbeats.
    Grey,
    /// Rejections.
    Red,
}

impl MessageColour {
    /// The number of colours.
    pub(crate) const COUNT: usize = 9;

    /// Index in a table of [`Self::COUNT`] colours: the hues from 0, then grey, then red.
    #[must_use]
    pub(crate) const fn index(self) -> usize {
        match self {
            Self::Hue(hue) => (hue % 7) as usize,
            Self::Grey => 7,
            Self::Red => 8,
        }
    }
}

/// Returns the colour of a message: grey for a heartbeat, red for a rejection, and otherwise the colour of its epoch.
#[must_use]
pub(crate) fn message_colour(spec: &Spec, brief: &Fact) -> MessageColour {
    match spec.messages.get(usize::from(brief.code)).map(|word| word.tone) {
        Some(MessageTone::Plain | MessageTone::Yes) => MessageColour::Hue(message_hue(spec, brief)),
        Some(MessageTone::No) => MessageColour::Red,
        Some(MessageTone::Routine) | None => MessageColour::Grey,
    }
}

/// Returns the hue of a message, which depends on its value in Byzantine protocols and on its epoch otherwise.
pub(crate) fn message_hue(spec: &Spec, brief: &Fact) -> u8 {
    let facts = spec.messages.get(usize::from(brief.code)).map_or(&[][..], |word| word.args);
    let value =
        || facts.iter().position(|(_, kind)| *kind == ArgKind::Value).map(|place| Value(brief.args[place]));
    let epoch = if spec.byzantine.is_some() { value().map_or(0, Value::colour) } else { brief.args[0] };
    hue(spec.epoch.kind, epoch)
}

/// The path of a message: a quadratic Bézier curve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Curve {
    /// The start point.
    pub start: (f64, f64),
    /// The control point.
    pub control: (f64, f64),
    /// The end point.
    pub end: (f64, f64),
}

impl Curve {
    /// Returns the point at the curve parameter `u`, which ranges from 0 to 1.
    #[must_use]
    pub(crate) fn at(&self, u: f64) -> (f64, f64) {
        let v = 1.0 - u;
        let mix = |a: f64, b: f64, c: f64| v * v * a + 2.0 * v * u * b + u * u * c;
        (mix(self.start.0, self.control.0, self.end.0), mix(self.start.1, self.control.1, self.end.1))
    }

    /// Returns the segment of the curve between two parameter values.
    #[must_use]
    pub(crate) fn part(&self, from: f64, until: f64) -> Self {
        let lerp = |a: (f64, f64), b: (f64, f64), u: f64| (a.0 + (b.0 - a.0) * u, a.1 + (b.1 - a.1) * u);
        let control = lerp(lerp(self.start, self.control, from), lerp(self.control, self.end, from), until);
        Self { start: self.at(from), control, end: self.at(until) }
    }
}

/// The wall-clock time that a typical message takes to arrive at the default playback speed, in seconds.
pub(crate) const DEFAULT_FLIGHT_SECONDS: f64 = 0.9;

/// Returns the fraction of its path that a message has travelled. With reduced motion, the message stays at a fixed
/// position.
#[must_use]
pub(crate) fn flight_progress(flight: &InFlightMessage, at: Time, reduced_motion: bool) -> f64 {
    match (reduced_motion, flight.lost.is_some()) {
        (false, _) => f64::from(flight.progress(at)),
        (true, true) => 0.42,
        (true, false) => 0.5,
    }
}

/// Returns a short label for the reply that a client receives.
#[must_use]
pub(crate) fn reply_label(outcome: Outcome, lang: Lang) -> String {
    match outcome {
        Outcome::Done => said!(lang, "done"),
        Outcome::Refused => said!(lang, "rejected"),
        Outcome::Unknown => said!(lang, "unknown"),
        Outcome::Differs => said!(lang, "differs"),
        Outcome::Redirect(Some(node)) => said!(lang, "ask {node}", node),
        Outcome::Redirect(None) => said!(lang, "no leader known"),
        Outcome::Held => said!(lang, "held"),
        Outcome::Value(_)
        | Outcome::Granted(_)
        | Outcome::Siblings { .. }
        | Outcome::Names(_)
        | Outcome::Level(_) => outcome.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::view::testing::SPEC;

    #[test]
    fn tone_and_epoch_give_the_colour() {
        let of = |code| message_colour(&SPEC, &Fact { code, args: [3, 0, 0, 0] });
        assert_eq!(
            [of(0), of(1), of(2), of(3)],
            [MessageColour::Hue(3), MessageColour::Hue(3), MessageColour::Red, MessageColour::Grey]
        );
        assert_eq!(of(200), MessageColour::Grey, "an unknown code is drawn, not a panic");
    }
}
