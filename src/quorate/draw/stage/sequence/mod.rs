//! Draws a [sequence diagram](crate::view::sequence). Time runs to the right, or downwards in a narrow picture.
//!
//! The diagram is first laid out unwrapped, as one long row. The playground scrolls along it, while files and
//! figures wrap it onto several rows.
//!
//! Each text is placed beyond all earlier texts at its height, so texts cannot overlap.
//!
//! | what | file |
//! |---|---|
//! | the positions of lanes, and the room that each step takes | `frame` |
//! | the positions of steps | `layout` |
//! | shapes | `paint`, `marks` |
//! | the key below the diagram | `key` |
//! | what can be tapped or dragged | `controls` |
//! | the diagram of a figure; the writer's notes in it | `figure`; `notes` |

mod controls;
mod figure;
mod frame;
mod key;
mod layout;
mod marks;
mod notes;
mod paint;

pub use controls::CrashPosition;
pub use figure::SequenceFigure;

use super::{Clocks, Drawing, Sight};
use crate::draw::Shape;
use crate::model::{Time, said};
use crate::rounds::Rounds;
use crate::view::scene::wording::Wording;
use crate::view::sequence::{Diagram, Scope, window};
use frame::Frame;
use key::Key;
use layout::Layout;
use std::ops::Range;

/// Below this width the diagram is vertical, provided that the image is tall enough.
const NARROW: f64 = 560.0;
/// The maximum number of rows in an exported sequence diagram, as (with an automatic start time, with a specified
/// start time).
const ROWS_MAX: (usize, usize) = (4, 40);
/// The height that counts as one row in a vertical diagram.
const UPRIGHT_ROW: f64 = 420.0;
/// The width reserved next to the legend for the playground's buttons.
const BUTTONS: f64 = 70.0;
/// The maximum amount of the trace to include in an exported diagram with a specified start time, measured in pages
/// of request messages.
const PAGES_MAX: f64 = 4.0;

/// How a diagram handles a message exchange that does not fit in the image.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Overflow {
    Scrolls,
    /// The diagram wraps onto as many rows as it needs.
    Grows,
    /// The diagram wraps onto as many rows as fit, and says what it omits.
    Fits,
}

/// A sequence diagram that has been laid out and is ready to draw.
pub struct Sequence {
    diagram: Diagram,
    frame: Frame,
    layout: Layout,
    key: Key,
    zoom: f64,
    /// The range of indices of the trace records that the diagram shows.
    records: Range<usize>,
    /// The range of records that may be drawn, which ends at the displayed time.
    limits: Range<usize>,
    /// The playback time while a figure is playing. Later steps are not drawn yet.
    now: Option<Time>,
}

/// Draws the message exchange that leads to the displayed time, for a file.
pub(super) fn draw(words: &Wording, sight: &Sight) -> Drawing {
    Sequence::wrapped(words, sight).complete(sight)
}

/// Places the lanes and steps in an image of the given size, excluding the legend.
fn arranged(diagram: &Diagram, is_upright: bool, size: (f64, f64), overflow: Overflow) -> (Frame, Layout) {
    let mut frame = Frame::new(diagram, is_upright, size, overflow, 1);
    let mut layout = Layout::of(diagram, &frame);
    if overflow == Overflow::Fits && layout.rows > 1 {
        let rows = layout.rows.min(Frame::rows_max(diagram, size.1));
        frame = Frame::new(diagram, is_upright, size, overflow, rows);
        layout = Layout::of(diagram, &frame);
    }
    (frame, layout)
}

/// Returns the range of records from the start of the excerpt to the displayed time.
fn limits(sight: &Sight) -> Range<usize> {
    let trace = sight.run.trace();
    let now = trace.records_until(sight.frame.event);
    let before = sight.excerpt.since.and_then(|since| since.0.checked_sub(1));
    before.map_or(0, |before| trace.after(Time(before))).min(now)..now
}

/// Returns the number of pages of requests by which the scrolling window advances. It is larger with logical
/// clocks, because they are counted from the start of the run.
fn pages(sight: &Sight) -> f64 {
    if sight.clocks == Clocks::None { 1.0 } else { PAGES_MAX }
}

impl Sequence {
    /// Creates a scrollable diagram. It begins at record `start`, or shows the last records before the displayed
    /// time if `start` is `None`.
    #[must_use]
    pub fn scrolling(sight: &Sight, start: Option<usize>) -> Self {
        let (words, limits, run) =
            (Wording::new(sight.run, sight.layout, sight.lang), limits(sight), sight.run);
        let start = start.filter(|start| *start < limits.end).map(|start| window::event_start(run, start));
        let start = start.unwrap_or_else(|| window::back(run, limits.end, pages(sight))).max(limits.start);
        let records =
            start..window::forward(run, start, 2.0 * pages(sight), limits.end).unwrap_or(limits.end);
        let rounds = window::drawn(run, &records, sight.clocks != Clocks::None);
        Self::new(&words, sight, &rounds, records, Overflow::Scrolls)
    }

    /// Creates a diagram for an embed, which grows to fit its content as it does in a file.
    #[must_use]
    pub fn growing(sight: &Sight) -> Self {
        Self::wrapped(&Wording::new(sight.run, sight.layout, sight.lang), &Sight { grows: true, ..*sight })
    }

    /// Creates a diagram of the exchange that leads to the displayed time, preceded by as much earlier context as
    /// fits in one row.
    fn wrapped(words: &Wording, sight: &Sight) -> Self {
        let (limits, is_given) =
            (limits(sight), sight.excerpt.since.is_some() || sight.clocks != Clocks::None);
        let start =
            window::back(sight.run, limits.end, if is_given { PAGES_MAX } else { 1.0 }).max(limits.start);
        let rounds = window::drawn(sight.run, &(start..limits.end), sight.clocks != Clocks::None);
        let overflow = if sight.grows { Overflow::Grows } else { Overflow::Fits };
        let mut own = Self::new(words, sight, &rounds, start..limits.end, overflow);
        if !is_given {
            let exchange = own.diagram.exchange();
            let fits = |step: &usize| {
                own.diagram.steps[*step].is_quiet && own.length_from(*step) <= own.row_length()
            };
            let first = (0..exchange).find(fits).unwrap_or(exchange);
            if own.diagram.steps[..first].iter().any(|step| step.is_event()) {
                own = own.shortened(words, sight, &rounds, first, overflow);
            }
        }
        loop {
            let rows = match overflow {
                Overflow::Grows if is_given => ROWS_MAX.1,
                Overflow::Grows => ROWS_MAX.0,
                Overflow::Fits | Overflow::Scrolls => own.frame.rows_max,
            };
            let room = rows as f64 * own.row_length();
            let steps = &own.diagram.steps;
            let is_later =
                |step: &usize| steps[*step].event > steps[0].event && own.length_from(*step) <= room - 30.0;
            let is_start = |step: &usize| steps[*step].begins_something();
            let first =
                (0..steps.len()).filter(is_later).find(is_start).or_else(|| (0..steps.len()).find(is_later));
            match first.filter(|_| own.layout.end - own.frame.start > room) {
                Some(first) => own = own.shortened(words, sight, &rounds, first, overflow),
                None => return own,
            }
        }
    }

    /// Rebuilds the diagram so that it starts at a later step.
    fn shortened(
        &self,
        words: &Wording,
        sight: &Sight,
        rounds: &Rounds,
        first: usize,
        overflow: Overflow,
    ) -> Self {
        let start =
            window::event_start(sight.run, self.diagram.steps[first].record).max(self.records.start + 1);
        Self::new(words, sight, rounds, start..self.records.end, overflow)
    }

    /// Returns the length of the unwrapped diagram from `step` to the end.
    fn length_from(&self, step: usize) -> f64 {
        self.layout.end - self.layout.places[step].start
    }

    /// Returns the length of one row along the time axis.
    fn row_length(&self) -> f64 {
        if self.frame.is_upright && self.frame.row.is_infinite() { UPRIGHT_ROW } else { self.frame.row }
    }

    fn new(
        words: &Wording,
        sight: &Sight,
        rounds: &Rounds,
        records: Range<usize>,
        overflow: Overflow,
    ) -> Self {
        let (width, height) = sight.size;
        let is_upright = width < NARROW && (overflow != Overflow::Fits || height > width);
        let has_earlier = window::has_earlier(sight.run, records.start);
        let wants_clocks = sight.clocks != Clocks::None && !has_earlier;
        let scope = Scope {
            records: records.clone(),
            hide: sight.excerpt.hide,
            lanes_max: Frame::lanes_max(
                is_upright,
                width,
                if overflow == Overflow::Grows { f64::MAX } else { height },
            ),
            omits_idle: overflow != Overflow::Scrolls && sight.clocks == Clocks::None,
            shown: sight.shown,
            is_exact: wants_clocks,
            omits_resent: false,
            outline: None,
            notes: Vec::new(),
        };
        let mut diagram = Diagram::of(words, rounds, &scope);
        let has_clocks = wants_clocks && diagram.lanes.iter().all(|lane| lane.nodes.len() <= 1);
        if has_clocks {
            diagram.add_clocks(sight.clocks == Clocks::Vector);
        }
        let limits = limits(sight);
        // The page loads earlier messages as the reader scrolls back to them.
        let is_cut = has_earlier && (overflow != Overflow::Scrolls || records.start <= limits.start);
        let omitted = diagram.steps.first().filter(|_| is_cut).map(|first| {
            said!(
                sight.lang,
                "Earlier messages (before {ms} ms) are not shown.",
                ms = first.at.as_ms().floor()
            )
        });
        let buttons = if overflow == Overflow::Scrolls { BUTTONS } else { 0.0 };
        let key = |width: f64| Key::new(&diagram, sight, omitted.clone(), has_clocks, width - buttons);
        let zoom = match overflow {
            Overflow::Grows => sight.zoom,
            Overflow::Fits | Overflow::Scrolls => {
                Frame::zoom(&diagram, is_upright, sight, key(width).height())
            }
        };
        let key = key(width / zoom);
        let size = (width / zoom, height / zoom - key.height());
        let (frame, layout) = arranged(&diagram, is_upright, size, overflow);
        Self { diagram, frame, layout, key, zoom, records, limits, now: None }
    }

    /// Draws the whole diagram, including the lane names and the legend.
    fn complete(&self, sight: &Sight) -> Drawing {
        let mut drawing = self.draw(sight, f64::MIN..f64::MAX);
        drawing.over.extend((!self.wraps()).then(|| self.names()));
        drawing.over.push(super::moved(self.key(), (0.0, self.key_top())));
        drawing.height = sight.grows.then(|| ((self.key_top() + self.key.height() + 4.0) * self.zoom).ceil());
        drawing
    }

    fn has_happened(&self, step: usize) -> bool {
        self.now.is_none_or(|now| self.diagram.steps[step].at <= now)
    }

    /// Whether time runs downwards.
    #[must_use]
    pub const fn is_upright(&self) -> bool {
        self.frame.is_upright
    }

    /// Returns whether the diagram wraps onto rows, each of which repeats the lane names.
    #[must_use]
    pub const fn wraps(&self) -> bool {
        self.frame.wraps
    }

    /// Returns the number of pixels per drawing unit.
    #[must_use]
    pub const fn zoom(&self) -> f64 {
        self.zoom
    }

    /// Returns the diagram's width and height in pixels, excluding the legend.
    #[must_use]
    pub fn size(&self) -> (f64, f64) {
        let (width, height) = match self.frame.wraps {
            true => (self.frame.view, self.key_top()),
            false => self.frame.oriented(self.layout.end.max(self.frame.view), self.frame.across),
        };
        (width * self.zoom, height * self.zoom)
    }

    /// Returns the space that the lane names occupy along the time axis, in pixels.
    #[must_use]
    pub fn margin(&self) -> f64 {
        self.frame.start * self.zoom
    }

    /// Draws the legend, which is as wide as the image.
    #[must_use]
    pub fn key(&self) -> Shape {
        self.key.shape()
    }

    /// Returns the height of the legend in pixels.
    #[must_use]
    pub fn key_height(&self) -> f64 {
        self.key.height() * self.zoom
    }

    fn key_top(&self) -> f64 {
        match self.frame.is_upright {
            true if self.frame.row.is_finite() => self.frame.view,
            true => self.layout.end,
            false => self.frame.across * self.layout.rows.max(self.frame.rows_max) as f64,
        }
    }

    /// Returns the index of the first trace record in the diagram.
    #[must_use]
    pub const fn first_record(&self) -> usize {
        self.records.start
    }

    /// Returns whether the diagram ends before the displayed time.
    #[must_use]
    pub const fn has_later(&self) -> bool {
        self.records.end < self.limits.end
    }

    /// Returns the first record of the previous scrolling window, if there is one. Consecutive windows overlap.
    #[must_use]
    pub fn earlier(&self, sight: &Sight) -> Option<usize> {
        let start = self.records.start;
        let exists = !self.wraps() && start > self.limits.start && window::has_earlier(sight.run, start);
        exists.then(|| window::back(sight.run, start, pages(sight)))
    }

    /// Returns the first record of the next scrolling window, if there is one.
    #[must_use]
    pub fn later(&self, sight: &Sight) -> Option<usize> {
        window::forward(sight.run, self.records.start, pages(sight), self.limits.end)
            .filter(|_| self.has_later())
    }

    /// Returns the record and position of the first step at or after `position`. Positions are in pixels along the
    /// unwrapped diagram.
    #[must_use]
    pub fn record_at(&self, position: f64) -> Option<(usize, f64)> {
        let mut steps = self.diagram.steps.iter().zip(&self.layout.places);
        let (step, place) =
            steps.find(|(step, place)| step.divider.is_none() && place.arrive * self.zoom >= position)?;
        Some((step.record, place.arrive * self.zoom))
    }

    /// Returns the position along the time axis, in pixels, of the first diagram step at or after the trace record
    /// with this index.
    #[must_use]
    pub fn position_of(&self, record: usize) -> Option<f64> {
        let step =
            self.diagram.steps.iter().position(|step| step.divider.is_none() && step.record >= record)?;
        Some(self.layout.places[step].arrive * self.zoom)
    }
}
