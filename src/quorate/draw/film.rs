//! Renders part of a run as an animated SVG, in which messages move and nodes change state.
//!
//! The file is a still image with CSS animations added. The animations are disabled for viewers who prefer reduced
//! motion.

use super::stage::Arrow;
use super::svg::Strokes;
use super::{Shape, round};
use crate::model::Time;
use crate::sim::{Flight, Record, Trace};
use crate::view::FLIGHT_S;
use std::fmt::Write as _;

/// The minimum and maximum duration of an animation, in seconds.
const SECONDS: (f64, f64) = (3.0, 40.0);
/// How long the last frame is shown before the animation loops, in seconds.
const REST_S: f64 = 1.5;
/// The approximate maximum number of frames drawn from a run.
const MOMENTS_MAX: usize = 2_000;
/// The number of straight segments that approximate a message's path.
const PARTS: u32 = 6;
/// A placeholder for the image's unique CSS name, which is known only once the image is complete.
pub(super) const NAME: char = '\u{e000}';

/// An animation's time range, its CSS rules, and the time shown to viewers who prefer reduced motion.
pub(super) struct Film {
    pub(super) from: Time,
    pub(super) until: Time,
    pub(super) still: Time,
    seconds: f64,
    rules: String,
    count: usize,
}

impl Film {
    pub(super) fn new(from: Time, until: Time, still: Time) -> Self {
        Self { from, until, still, seconds: SECONDS.0, rules: String::new(), count: 0 }
    }

    /// Creates an animation whose times are playback times instead of simulated times.
    pub(super) fn in_real_time(until: Time, still: Time) -> Self {
        Self { seconds: until.as_ms() / 1_000.0, ..Self::new(Time(0), until, still) }
    }

    /// Sets the animation's duration so that an average message takes [`FLIGHT_S`].
    pub(super) fn pace(&mut self, flights: &[Flight]) {
        let ways = flights.iter().map(|flight| (flight.arrives - flight.sent).0).sum::<u64>();
        let usual = ways as f64 / flights.len().max(1) as f64;
        let seconds = (self.until - self.from).0 as f64 / usual.max(1.0) * FLIGHT_S;
        self.seconds = if flights.is_empty() { SECONDS.0 } else { seconds.clamp(SECONDS.0, SECONDS.1) };
    }

    /// Returns the start time and the time of each event in the animation's range. If there are too many events,
    /// they are sampled.
    pub(super) fn moments(&self, trace: &Trace) -> Vec<Time> {
        let records = &trace.records()[trace.after(self.from)..trace.after(self.until)];
        let mut times: Vec<Time> = std::iter::once(self.from).chain(records.iter().map(Record::at)).collect();
        times.dedup();
        times.into_iter().step_by(1 + records.len() / MOMENTS_MAX).collect()
    }

    /// Converts a time to a CSS keyframe percentage.
    fn percent(&self, at: Time) -> f64 {
        let part = (at.max(self.from).min(self.until) - self.from).0 as f64
            / (self.until - self.from).0.max(1) as f64;
        part * 100.0 * self.seconds / (self.seconds + REST_S)
    }

    /// Animates a shape with the given keyframes.
    fn moved(&mut self, shape: Shape, frames: &str, steps: bool) -> Shape {
        self.count += 1;
        let name = format!("{NAME}-{}", self.count);
        let _ = write!(self.rules, "@keyframes {name}{{{frames}}}");
        let timing = if steps { ";animation-timing-function:step-end" } else { "" };
        shape.with("style", format!("animation-name:{name}{timing}"))
    }

    /// Shows each shape in `states` from its start time until the next shape's start time. Identical shapes share
    /// an SVG element.
    pub(super) fn sequence(&mut self, states: Vec<(Time, Shape)>) -> Vec<Shape> {
        let mut shapes: Vec<(Shape, Vec<(Time, bool)>)> = Vec::new();
        let mut last = None;
        for (at, state) in states {
            let place = shapes.iter().position(|(shape, _)| *shape == state).unwrap_or_else(|| {
                shapes.push((state, Vec::new()));
                shapes.len() - 1
            });
            if last == Some(place) {
                continue;
            }
            if let Some((_, turns)) = last.and_then(|last: usize| shapes.get_mut(last)) {
                turns.push((at, false));
            }
            shapes[place].1.push((at, true));
            last = Some(place);
        }
        if shapes.len() < 2 {
            return shapes.into_iter().map(|(shape, _)| shape).collect();
        }
        shapes.retain(|(shape, _)| shape.tag != "g" || !shape.inside.is_empty());
        let one = |(shape, turns): (Shape, Vec<(Time, bool)>)| {
            let word = |seen: bool| if seen { "visible" } else { "hidden" };
            let begins = turns.first().is_some_and(|(at, _)| *at <= self.from);
            let mut frames = format!("0%{{visibility:{}}}", word(begins));
            for (at, seen) in turns.iter().filter(|(at, _)| *at > self.from) {
                let _ = write!(frames, "{:.2}%{{visibility:{}}}", self.percent(*at), word(*seen));
            }
            let is_seen = turns.iter().rfind(|(at, _)| *at <= self.still).is_some_and(|(_, seen)| *seen);
            let group = Shape::group("", vec![shape]).with("visibility", word(is_seen));
            self.moved(group, &frames, true)
        };
        shapes.into_iter().map(one).collect()
    }

    /// Animates a message's dot. During the period `played` of the animation, the dot moves as far as the message
    /// does during the period `flown` of the run.
    fn dot(&mut self, arrow: &Arrow, flown: (Time, Time), played: (Time, Time)) -> Shape {
        let mut dot = Strokes::default();
        arrow.dot(&mut dot, (0.0, 0.0));
        let place = |at: Time| {
            let (x, y) = arrow.curve.at(arrow.share(at, false).unwrap_or(1.0));
            (round(x), round(y))
        };
        let mut frames = String::new();
        for part in 0..=PARTS {
            let [flown, played] = [flown, played].map(|(begin, end)| {
                Time(begin.0 + end.0.saturating_sub(begin.0) * u64::from(part) / u64::from(PARTS))
            });
            let ((x, y), last) = (place(flown), if part == PARTS { ",100%" } else { "" });
            let _ = write!(frames, "{:.2}%{last}{{transform:translate({x}px,{y}px)}}", self.percent(played));
        }
        let (x, y) = place(self.still);
        let dot = Shape::group("", dot.shapes).with("transform", format!("translate({x} {y})"));
        self.moved(dot, &frames, false)
    }

    /// Draws the messages that are in flight when the period `flown` begins, with moving [dots](Self::animate_dot).
    pub(super) fn hop(&mut self, arrows: &[Arrow], flown: (Time, Time), played: (Time, Time)) -> Vec<Shape> {
        let (mut lines, mut labels) = (Strokes::default(), Strokes::default());
        for arrow in arrows.iter().filter(|arrow| arrow.is_seen(flown.0)) {
            arrow.line(&mut lines);
            lines.shapes.extend(arrow.share(flown.0, false).map(|_| self.dot(arrow, flown, played)));
            arrow.label(&mut labels, false);
        }
        [lines.shapes, labels.shapes].concat()
    }

    /// Draws a message's arrow and moving dot, which are visible only while the message is shown.
    pub(super) fn message(&mut self, arrow: &Arrow) -> Vec<Shape> {
        let (begin, end) = (arrow.seen.0.max(self.from), arrow.seen.1.min(self.until));
        let (mut line, mut label) = (Strokes::default(), Strokes::default());
        arrow.line(&mut line);
        arrow.label(&mut label, false);
        let dot = self.dot(arrow, (begin, end), (begin, end));
        let shapes = line.shapes.into_iter().chain([dot]).chain(label.shapes);
        let nothing = || Shape::group("", Vec::new());
        let before = (begin > self.from).then(|| (self.from, nothing()));
        // A message that is in flight at the end stays visible until the animation loops.
        let after = (end < self.until).then(|| (end, nothing()));
        self.sequence(
            before.into_iter().chain([(begin, Shape::group("", shapes.collect()))]).chain(after).collect(),
        )
    }

    /// Moves a shape from `left` to `right` as time passes.
    pub(super) fn passing(&mut self, shape: Shape, (left, right): (f64, f64)) -> Shape {
        let still = left
            + (right - left) * (self.still - self.from).0 as f64 / (self.until - self.from).0.max(1) as f64;
        let end = self.percent(self.until);
        let frames = format!(
            "0%{{transform:translate({}px,0)}}{end:.2}%,100%{{transform:translate({}px,0)}}",
            round(left),
            round(right),
        );
        self.moved(shape.with("transform", format!("translate({} 0)", round(still))), &frames, false)
    }

    /// The CSS rules for all animations, which apply unless a viewer prefers reduced motion.
    pub(super) fn rules(&self) -> String {
        let whole = self.seconds + REST_S;
        format!(
            "@media (prefers-reduced-motion:no-preference){{.{NAME} [style]{{animation:{whole:.1}s linear infinite}}}}{}",
            self.rules
        )
    }
}
