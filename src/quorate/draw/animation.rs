//! Renders part of a run as an animated SVG, in which messages move and nodes change state.
//!
//! The file is a still image with CSS animations added. The animations are disabled for viewers who prefer reduced
//! motion.

use super::stage::MessageArrow;
use super::svg::SvgPen;
use super::{Shape, round};
use crate::model::Time;
use crate::sim::{InFlightMessage, Record, Trace};
use crate::view::DEFAULT_FLIGHT_SECONDS;
use std::fmt::Write as _;

/// The minimum and maximum duration of an animation, in seconds.
const DURATION_RANGE_S: (f64, f64) = (3.0, 40.0);
/// How long the last frame is shown before the animation loops, in seconds.
const END_PAUSE_S: f64 = 1.5;
/// The approximate maximum number of frames drawn from a run.
const FRAMES_MAX: usize = 2_000;
/// The number of straight segments that approximate a message's path.
const PATH_SEGMENTS: u32 = 6;
/// A placeholder for the image's unique CSS name, which is known only once the image is complete.
pub(super) const NAME_PLACEHOLDER: char = '\u{e000}';

/// An animation's time range, its CSS rules, and the time shown to viewers who prefer reduced motion.
pub(super) struct SvgAnimation {
    pub(super) from: Time,
    pub(super) until: Time,
    pub(super) still_frame_at: Time,
    duration_s: f64,
    keyframe_rules: String,
    animated_shape_count: usize,
}

impl SvgAnimation {
    pub(super) fn new(from: Time, until: Time, still_frame_at: Time) -> Self {
        Self {
            from,
            until,
            still_frame_at,
            duration_s: DURATION_RANGE_S.0,
            keyframe_rules: String::new(),
            animated_shape_count: 0,
        }
    }

    /// Creates an animation whose times are playback times instead of simulated times.
    pub(super) fn in_real_time(until: Time, still: Time) -> Self {
        Self { duration_s: until.as_ms() / 1_000.0, ..Self::new(Time(0), until, still) }
    }

    /// Sets the animation's duration so that an average message takes [`DEFAULT_FLIGHT_SECONDS`].
    pub(super) fn fit_duration(&mut self, flights: &[InFlightMessage]) {
        let total_delay = flights.iter().map(|flight| (flight.arrives - flight.sent).0).sum::<u64>();
        let mean_delay = total_delay as f64 / flights.len().max(1) as f64;
        let seconds = (self.until - self.from).0 as f64 / mean_delay.max(1.0) * DEFAULT_FLIGHT_SECONDS;
        self.duration_s = if flights.is_empty() {
            DURATION_RANGE_S.0
        } else {
            seconds.clamp(DURATION_RANGE_S.0, DURATION_RANGE_S.1)
        };
    }

    /// Returns the start time and the time of each event in the animation's range. If there are too many events,
    /// they are sampled.
    pub(super) fn frame_times(&self, trace: &Trace) -> Vec<Time> {
        let records = &trace.records()[trace.after(self.from)..trace.after(self.until)];
        let mut times: Vec<Time> = std::iter::once(self.from).chain(records.iter().map(Record::at)).collect();
        times.dedup();
        times.into_iter().step_by(1 + records.len() / FRAMES_MAX).collect()
    }

    /// Converts a time to a CSS keyframe percentage.
    fn keyframe_percent(&self, at: Time) -> f64 {
        let part = (at.max(self.from).min(self.until) - self.from).0 as f64
            / (self.until - self.from).0.max(1) as f64;
        part * 100.0 * self.duration_s / (self.duration_s + END_PAUSE_S)
    }

    /// Animates a shape with the given keyframes.
    fn animate(&mut self, shape: Shape, frames: &str, steps: bool) -> Shape {
        self.animated_shape_count += 1;
        let name = format!("{NAME_PLACEHOLDER}-{}", self.animated_shape_count);
        let _ = write!(self.keyframe_rules, "@keyframes {name}{{{frames}}}");
        let timing = if steps { ";animation-timing-function:step-end" } else { "" };
        shape.with("style", format!("animation-name:{name}{timing}"))
    }

    /// Shows each shape in `states` from its start time until the next shape's start time. Identical shapes share
    /// an SVG element.
    pub(super) fn animate_states(&mut self, states: Vec<(Time, Shape)>) -> Vec<Shape> {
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
            if let Some((_, visibility_changes)) = last.and_then(|last: usize| shapes.get_mut(last)) {
                visibility_changes.push((at, false));
            }
            shapes[place].1.push((at, true));
            last = Some(place);
        }
        if shapes.len() < 2 {
            return shapes.into_iter().map(|(shape, _)| shape).collect();
        }
        shapes.retain(|(shape, _)| shape.tag != "g" || !shape.inside.is_empty());
        let one = |(shape, visibility_changes): (Shape, Vec<(Time, bool)>)| {
            let word = |seen: bool| if seen { "visible" } else { "hidden" };
            let begins = visibility_changes.first().is_some_and(|(at, _)| *at <= self.from);
            let mut frames = format!("0%{{visibility:{}}}", word(begins));
            for (at, seen) in visibility_changes.iter().filter(|(at, _)| *at > self.from) {
                let _ = write!(frames, "{:.2}%{{visibility:{}}}", self.keyframe_percent(*at), word(*seen));
            }
            let is_seen = visibility_changes
                .iter()
                .rfind(|(at, _)| *at <= self.still_frame_at)
                .is_some_and(|(_, seen)| *seen);
            let group = Shape::group("", vec![shape]).with("visibility", word(is_seen));
            self.animate(group, &frames, true)
        };
        shapes.into_iter().map(one).collect()
    }

    /// Animates a message's dot. During the period `played` of the animation, the dot moves as far as the message
    /// does during the period `flown` of the run.
    fn animate_dot(&mut self, arrow: &MessageArrow, flown: (Time, Time), played: (Time, Time)) -> Shape {
        let mut dot = SvgPen::default();
        arrow.draw_dot(&mut dot, (0.0, 0.0));
        let place = |at: Time| {
            let (x, y) = arrow.curve.at(arrow.dot_progress(at, false).unwrap_or(1.0));
            (round(x), round(y))
        };
        let mut frames = String::new();
        for part in 0..=PATH_SEGMENTS {
            let [flown, played] = [flown, played].map(|(begin, end)| {
                Time(begin.0 + end.0.saturating_sub(begin.0) * u64::from(part) / u64::from(PATH_SEGMENTS))
            });
            let ((x, y), last) = (place(flown), if part == PATH_SEGMENTS { ",100%" } else { "" });
            let _ = write!(
                frames,
                "{:.2}%{last}{{transform:translate({x}px,{y}px)}}",
                self.keyframe_percent(played)
            );
        }
        let (x, y) = place(self.still_frame_at);
        let dot = Shape::group("", dot.shapes).with("transform", format!("translate({x} {y})"));
        self.animate(dot, &frames, false)
    }

    /// Draws the messages that are in flight when the period `flown` begins, with moving [dots](Self::animate_dot).
    pub(super) fn animate_in_flight(
        &mut self,
        arrows: &[MessageArrow],
        flown: (Time, Time),
        played: (Time, Time),
    ) -> Vec<Shape> {
        let (mut lines, mut labels) = (SvgPen::default(), SvgPen::default());
        for arrow in arrows.iter().filter(|arrow| arrow.is_visible(flown.0)) {
            arrow.draw_line(&mut lines);
            lines
                .shapes
                .extend(arrow.dot_progress(flown.0, false).map(|_| self.animate_dot(arrow, flown, played)));
            arrow.draw_label(&mut labels, false);
        }
        [lines.shapes, labels.shapes].concat()
    }

    /// Draws a message's arrow and moving dot, which are visible only while the message is shown.
    pub(super) fn animate_message(&mut self, arrow: &MessageArrow) -> Vec<Shape> {
        let (begin, end) = (arrow.visible_during.0.max(self.from), arrow.visible_during.1.min(self.until));
        let (mut line, mut label) = (SvgPen::default(), SvgPen::default());
        arrow.draw_line(&mut line);
        arrow.draw_label(&mut label, false);
        let dot = self.animate_dot(arrow, (begin, end), (begin, end));
        let shapes = line.shapes.into_iter().chain([dot]).chain(label.shapes);
        let nothing = || Shape::group("", Vec::new());
        let before = (begin > self.from).then(|| (self.from, nothing()));
        // A message that is in flight at the end stays visible until the animation loops.
        let after = (end < self.until).then(|| (end, nothing()));
        self.animate_states(
            before.into_iter().chain([(begin, Shape::group("", shapes.collect()))]).chain(after).collect(),
        )
    }

    /// Moves a shape from `left` to `right` as time passes.
    pub(super) fn slide_with_time(&mut self, shape: Shape, (left, right): (f64, f64)) -> Shape {
        let still = left
            + (right - left) * (self.still_frame_at - self.from).0 as f64
                / (self.until - self.from).0.max(1) as f64;
        let end = self.keyframe_percent(self.until);
        let frames = format!(
            "0%{{transform:translate({}px,0)}}{end:.2}%,100%{{transform:translate({}px,0)}}",
            round(left),
            round(right),
        );
        self.animate(shape.with("transform", format!("translate({} 0)", round(still))), &frames, false)
    }

    /// The CSS rules for all animations, which apply unless a viewer prefers reduced motion.
    pub(super) fn css_rules(&self) -> String {
        let whole = self.duration_s + END_PAUSE_S;
        format!(
            "@media (prefers-reduced-motion:no-preference){{.{NAME_PLACEHOLDER} [style]{{animation:{whole:.1}s linear infinite}}}}{}",
            self.keyframe_rules
        )
    }
}
