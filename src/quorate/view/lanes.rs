//! Converts between times, lanes and positions on the timeline, and chooses the times on its axis.

use crate::model::{NodeId, Time};

/// The geometry of the timeline, which maps a time window to pixels and has a lane for each node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Lanes {
    /// The whole width, with both margins.
    pub width: f64,
    /// The left margin, which contains the node names.
    pub left: f64,
    /// Right margin.
    pub right: f64,
    /// Vertical centre of the first lane.
    pub first: f64,
    /// Distance between the centres of two lanes.
    pub pitch: f64,
    /// The height of the bars that show a node's role in its lane, in pixels.
    pub bar: f64,
    /// Start of the window, in µs.
    pub from: f64,
    /// End of the window, in µs.
    pub until: f64,
    /// The number of lanes.
    pub nodes: usize,
    /// The text scale, which is 1 on a desktop screen.
    pub scale: f64,
}

/// The shortest time range to which the timeline can be zoomed, in µs.
const WINDOW_US_MIN: f64 = 1_000.0;

/// A labelled tick on the time axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Tick {
    /// Horizontal position.
    pub x: f64,
    /// The formatted time.
    pub label: String,
}

impl Lanes {
    /// Lays out a lane for each of `nodes` nodes. The lanes share `height` equally, subject to a minimum height
    /// that keeps them readable.
    #[must_use]
    pub fn new(width: f64, height: f64, nodes: usize, window: (f64, f64), scale: f64) -> Self {
        let narrow = width < 560.0;
        let count = nodes.max(1) as f64;
        let pitch = (height / (count + 0.35)).clamp(if narrow { 15.0 } else { 16.0 * scale }, 40.0 * scale);
        let bar = (pitch * 0.5).clamp(7.0, 18.0 * scale);
        let scale = if narrow { 1.0 } else { scale };
        let (left, right) = if narrow { (40.0, 10.0) } else { (64.0 * scale, 22.0 * scale) };
        let (from, until) = window;
        Self {
            width: width.max(left + right + 20.0),
            left,
            right,
            first: pitch * 0.7,
            pitch,
            bar,
            from,
            until: until.max(from + 1.0),
            nodes,
            scale,
        }
    }

    /// The height of all lanes together.
    #[must_use]
    pub fn height(&self) -> f64 {
        self.first + self.pitch * (self.nodes.max(1) as f64 - 1.0) + self.pitch * 0.65
    }

    /// Returns the width of the timeline's drawing area in pixels, excluding the margins.
    #[must_use]
    pub fn span(&self) -> f64 {
        self.width - self.left - self.right
    }

    /// Pixels per µs.
    #[must_use]
    pub fn pixels_per_us(&self) -> f64 {
        self.span() / (self.until - self.from)
    }

    /// The horizontal position of a time.
    #[must_use]
    pub fn x(&self, at: Time) -> f64 {
        self.left + (at.0 as f64 - self.from) * self.pixels_per_us()
    }

    /// Returns the time at a horizontal position, clamped to the start of the run.
    #[must_use]
    pub fn time(&self, x: f64) -> Time {
        Time(((x - self.left) / self.pixels_per_us() + self.from).round().max(0.0) as u64)
    }

    /// Returns the start of the window, clamped to the start of the run.
    #[must_use]
    pub fn begin(&self) -> Time {
        Time(self.from.max(0.0) as u64)
    }

    /// End of the window.
    #[must_use]
    pub fn end(&self) -> Time {
        Time(self.until.max(0.0) as u64)
    }

    /// The vertical centre of a node's lane.
    #[must_use]
    pub fn y(&self, node: NodeId) -> f64 {
        self.first + self.pitch * node.index() as f64
    }

    /// The node whose lane is at this height; `None` if there is no lane.
    #[must_use]
    pub fn node(&self, y: f64) -> Option<NodeId> {
        let place = ((y - self.first) / self.pitch + 0.5).floor();
        (place >= 0.0 && place < self.nodes as f64).then(|| NodeId::at(place as usize))
    }

    /// Returns the ticks of the time axis, at round intervals that leave room for their labels.
    #[must_use]
    pub fn ticks(&self) -> Vec<Tick> {
        let room = if self.width < 560.0 { 64.0 } else { 90.0 * self.scale };
        let step = round_up_tick_step(room / self.pixels_per_us());
        let mut out = Vec::new();
        let mut at = (self.from / step).ceil() * step;
        while at <= self.until && out.len() < 200 {
            let x = self.left + (at - self.from) * self.pixels_per_us();
            out.push(Tick { x, label: format_tick_label(at, step) });
            at += step;
        }
        out
    }

    /// Returns a window of the same length that starts at `from`, shifted if necessary to fit in a run of length
    /// `run_length`.
    #[must_use]
    pub fn panned_to(&self, from: f64, run_length: f64) -> (f64, f64) {
        let length = (self.until - self.from).min(run_length);
        let from = from.clamp(0.0, run_length - length);
        (from, from + length)
    }

    /// Returns the time that stays fixed when a zoom button is pressed. This is the playhead if it is visible, and
    /// otherwise the middle of the window.
    #[must_use]
    pub fn zoom_anchor(&self, playhead: f64) -> f64 {
        if self.shows(playhead) { playhead } else { f64::midpoint(self.from, self.until) }
    }

    /// Whether a time, in µs, is within the window.
    #[must_use]
    pub fn shows(&self, at: f64) -> bool {
        (self.from..=self.until).contains(&at)
    }

    /// Returns the window after a pinch gesture, keeping the touched times `one` and `other` under the two fingers.
    /// If the run is too short for that, `one` takes priority.
    #[must_use]
    pub fn pinched(
        &self,
        (one, other): (f64, f64),
        (at_one, at_other): (f64, f64),
        run_length: f64,
    ) -> (f64, f64) {
        let apart = |a: f64, b: f64, min: f64| if (b - a).abs() < min { min } else { (b - a).abs() };
        let pixels = apart(at_one, at_other, 12.0) / apart(one, other, 1.0);
        let length = (self.span() / pixels).clamp(WINDOW_US_MIN.min(run_length), run_length);
        let from = one - (at_one - self.left) * length / self.span();
        Self { from: 0.0, until: length, ..*self }.panned_to(from, run_length)
    }

    /// Returns the window scaled by `factor` around the time `anchor` and clamped to the run.
    #[must_use]
    pub fn zoomed(&self, factor: f64, anchor: f64, run_length: f64) -> (f64, f64) {
        let length = ((self.until - self.from) * factor).clamp(WINDOW_US_MIN.min(run_length), run_length);
        let part = ((anchor - self.from) / (self.until - self.from)).clamp(0.0, 1.0);
        let from = (anchor - part * length).clamp(0.0, run_length - length);
        (from, from + length)
    }
}

/// Rounds a length in µs up to 1, 2 or 5 times a power of ten.
fn round_up_tick_step(min: f64) -> f64 {
    let powers = std::iter::successors(Some(1.0), |power| Some(power * 10.0)).take(20);
    powers.flat_map(|power| [power, 2.0 * power, 5.0 * power]).find(|step| *step >= min).unwrap_or(min)
}

fn format_tick_label(at: f64, step: f64) -> String {
    if at >= 10e6 && step >= 1e6 {
        return format!("{} s", at / 1e6);
    }
    let ms = at / 1e3;
    let digits = if step >= 1e3 {
        0
    } else if step >= 100.0 {
        1
    } else {
        3
    };
    format!("{ms:.digits$} ms")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lanes() -> Lanes {
        Lanes::new(1440.0, 200.0, 5, (0.0, 2e6), 1.0)
    }

    #[test]
    fn a_place_and_a_time_are_each_others_inverse() {
        let lanes = lanes();
        for ms in [0, 200, 1_010, 1_999] {
            assert_eq!(lanes.time(lanes.x(Time::ms(ms))), Time::ms(ms));
        }
        assert_eq!(lanes.x(Time(0)), lanes.left);
        assert_eq!(lanes.time(-50.0), Time(0));
        assert_eq!(lanes.node(lanes.y(NodeId(3)) + 4.0), Some(NodeId(3)));
        assert_eq!((lanes.node(-9.0), lanes.node(5_000.0)), (None, None));
    }

    #[test]
    fn ticks_are_round_and_have_room() {
        let labels: Vec<_> = lanes().ticks().into_iter().map(|tick| tick.label).collect();
        assert_eq!(labels[..3], ["0 ms", "200 ms", "400 ms"]);
        for until in [50.0, 3e3, 7.7e4, 3e6, 6e7, 6e8] {
            for width in [360.0, 1440.0, 2560.0] {
                let lanes = Lanes::new(width, 200.0, 5, (1.0, 1.0 + until), 1.0);
                let ticks = lanes.ticks();
                assert!(ticks.windows(2).all(|two| two[1].x - two[0].x >= 60.0), "{until} {width}");
                assert!(ticks.len() >= 2, "{until} {width}");
            }
        }
    }

    #[test]
    fn a_zoom_holds_its_point_and_stays_in_the_run() {
        let lanes = lanes();
        let (from, until) = lanes.zoomed(0.5, 1e6, 2e6);
        assert_eq!((from, until), (0.5e6, 1.5e6));
        assert_eq!(lanes.zoomed(0.5, 0.0, 2e6), (0.0, 1e6));
        assert_eq!(lanes.zoomed(8.0, 1e6, 2e6), (0.0, 2e6));
        let near = Lanes { from: 0.0, until: 1_500.0, ..lanes };
        assert_eq!(near.zoomed(0.01, 0.0, 2e6), (0.0, 1_000.0));
    }

    #[test]
    fn a_window_goes_anywhere_and_no_further() {
        let lanes = Lanes { from: 1e6, until: 1.5e6, ..lanes() };
        assert_eq!(lanes.panned_to(58e6, 60e6), (58e6, 58.5e6));
        assert_eq!(
            (lanes.panned_to(-3.0, 60e6), lanes.panned_to(61e6, 60e6)),
            ((0.0, 0.5e6), (59.5e6, 60e6))
        );
        assert_eq!((lanes.zoom_anchor(1.2e6), lanes.zoom_anchor(7e6)), (1.2e6, 1.25e6));
    }

    #[test]
    fn two_fingers_keep_their_times() {
        let lanes = Lanes { from: 10e6, until: 20e6, ..lanes() };
        let at = |time: f64| lanes.x(Time(time as u64));
        let (one, other) = (12e6, 16e6);
        let (from, until) = lanes.pinched((one, other), (at(one), at(other)), 60e6);
        assert!((from - 10e6).abs() < 1.0 && (until - 20e6).abs() < 1.0, "they rest: {from} {until}");
        let (from, until) = lanes.pinched((one, other), (at(one), at(other) + at(other) - at(one)), 60e6);
        assert!(
            (until - from - 5e6).abs() < 1.0 && (from - 11e6).abs() < 1.0,
            "twice as far apart: {from} {until}"
        );
        let (from, until) = lanes.pinched((one, other), (at(one) - 100.0, at(other) - 100.0), 60e6);
        assert!(from > 10e6 && (until - from - 10e6).abs() < 1.0, "both to the left: {from} {until}");
        assert!(lanes.pinched((one, one), (5.0, 5.0), 20e6).1 <= 20e6);
    }

    #[test]
    fn a_hundred_lanes_are_higher_than_the_room() {
        let lanes = Lanes::new(1440.0, 200.0, 101, (0.0, 2e6), 1.0);
        assert!(lanes.pitch >= 15.0 && lanes.height() > 1_500.0);
        assert!(Lanes::new(1440.0, 200.0, 5, (0.0, 2e6), 1.0).height() <= 200.0);
    }
}
