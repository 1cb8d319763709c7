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
//! | the key below the diagram | `legend` |
//! | what can be tapped or dragged | `controls` |
//! | the diagram of a figure; the writer's notes in it | `figure`; `notes` |

mod controls;
mod figure;
mod frame;
mod layout;
mod legend;
mod marks;
mod notes;
mod paint;

pub use controls::CrashPosition;
pub use figure::SequenceFigure;

use super::{Clocks, DiagramInput, Drawing};
use crate::draw::Shape;
use crate::model::{Time, said};
use crate::rounds::Rounds;
use crate::view::scene::wording::SceneFormatter;
use crate::view::sequence::{Diagram, SequenceScope, window};
use frame::SequenceGeometry;
use layout::SequenceLayout;
use legend::SequenceLegend;
use std::ops::Range;

/// Below this width the diagram is vertical, provided that the image is tall enough.
const VERTICAL_WIDTH_MAX: f64 = 560.0;
/// The maximum number of rows in an exported sequence diagram, as (with an automatic start time, with a specified
/// start time).
const ROWS_MAX: (usize, usize) = (4, 40);
/// The height that counts as one row in a vertical diagram.
const VERTICAL_ROW_LENGTH: f64 = 420.0;
/// The width reserved next to the legend for the playground's buttons.
const BUTTONS_WIDTH: f64 = 70.0;
/// The maximum amount of the trace to include in an exported diagram with a specified start time, measured in pages
/// of request messages.
const PAGES_MAX: f64 = 4.0;

/// How a diagram handles a message exchange that does not fit in the image.
#[derive(Clone, Copy, PartialEq, Eq)]
enum OverflowMode {
    Scrolls,
    /// The diagram wraps onto as many rows as it needs.
    Grows,
    /// The diagram wraps onto as many rows as fit, and says what it omits.
    Truncates,
}

/// A sequence diagram that has been laid out and is ready to draw.
pub struct SequenceDrawing {
    diagram: Diagram,
    geometry: SequenceGeometry,
    layout: SequenceLayout,
    legend: SequenceLegend,
    zoom: f64,
    /// The range of indices of the trace records that the diagram shows.
    records: Range<usize>,
    /// The range of records that may be drawn, which ends at the displayed time.
    drawable_records: Range<usize>,
    /// The playback time while a figure is playing. Later steps are not drawn yet.
    playback_time: Option<Time>,
}

/// Draws the message exchange that leads to the displayed time, for a file.
pub(super) fn draw(words: &SceneFormatter, sight: &DiagramInput) -> Drawing {
    SequenceDrawing::new_wrapped(words, sight).draw_complete(sight)
}

/// Places the lanes and steps in an image of the given size, excluding the legend.
fn arrange(
    diagram: &Diagram,
    is_vertical: bool,
    size: (f64, f64),
    overflow: OverflowMode,
) -> (SequenceGeometry, SequenceLayout) {
    let mut geometry = SequenceGeometry::new(diagram, is_vertical, size, overflow, 1);
    let mut layout = SequenceLayout::compute(diagram, &geometry);
    if overflow == OverflowMode::Truncates && layout.row_count > 1 {
        let rows = layout.row_count.min(SequenceGeometry::rows_max(diagram, size.1));
        geometry = SequenceGeometry::new(diagram, is_vertical, size, overflow, rows);
        layout = SequenceLayout::compute(diagram, &geometry);
    }
    (geometry, layout)
}

/// Returns the range of records from the start of the excerpt to the displayed time.
fn drawable_record_range(sight: &DiagramInput) -> Range<usize> {
    let trace = sight.run.trace();
    let now = trace.records_until(sight.frame.event);
    let before = sight.excerpt.since.and_then(|since| since.0.checked_sub(1));
    before.map_or(0, |before| trace.after(Time(before))).min(now)..now
}

/// Returns the number of pages of requests by which the scrolling window advances. It is larger with logical
/// clocks, because they are counted from the start of the run.
fn pages_per_scroll(sight: &DiagramInput) -> f64 {
    if sight.clocks == Clocks::None { 1.0 } else { PAGES_MAX }
}

impl SequenceDrawing {
    /// Creates a scrollable diagram. It begins at record `start`, or shows the last records before the displayed
    /// time if `start` is `None`.
    #[must_use]
    pub fn new_scrolling(sight: &DiagramInput, start: Option<usize>) -> Self {
        let (words, limits, run) = (
            SceneFormatter::new(sight.run, sight.layout, sight.lang),
            drawable_record_range(sight),
            sight.run,
        );
        let start = start.filter(|start| *start < limits.end).map(|start| window::event_start(run, start));
        let start = start
            .unwrap_or_else(|| window::page_backward(run, limits.end, pages_per_scroll(sight)))
            .max(limits.start);
        let records = start
            ..window::page_forward(run, start, 2.0 * pages_per_scroll(sight), limits.end)
                .unwrap_or(limits.end);
        let rounds = window::rounds_to_draw(run, &records, sight.clocks != Clocks::None);
        Self::new(&words, sight, &rounds, records, OverflowMode::Scrolls)
    }

    /// Creates a diagram for an embed, which grows to fit its content as it does in a file.
    #[must_use]
    pub fn new_auto_height(sight: &DiagramInput) -> Self {
        Self::new_wrapped(
            &SceneFormatter::new(sight.run, sight.layout, sight.lang),
            &DiagramInput { has_auto_height: true, ..*sight },
        )
    }

    /// Creates a diagram of the exchange that leads to the displayed time, preceded by as much earlier context as
    /// fits in one row.
    fn new_wrapped(words: &SceneFormatter, sight: &DiagramInput) -> Self {
        let (limits, is_given) =
            (drawable_record_range(sight), sight.excerpt.since.is_some() || sight.clocks != Clocks::None);
        let start = window::page_backward(sight.run, limits.end, if is_given { PAGES_MAX } else { 1.0 })
            .max(limits.start);
        let rounds = window::rounds_to_draw(sight.run, &(start..limits.end), sight.clocks != Clocks::None);
        let overflow = if sight.has_auto_height { OverflowMode::Grows } else { OverflowMode::Truncates };
        let mut sequence = Self::new(words, sight, &rounds, start..limits.end, overflow);
        if !is_given {
            let exchange = sequence.diagram.last_exchange_start();
            let fits = |step: &usize| {
                sequence.diagram.steps[*step].is_quiescent
                    && sequence.length_from_step(*step) <= sequence.row_length()
            };
            let first = (0..exchange).find(fits).unwrap_or(exchange);
            if sequence.diagram.steps[..first].iter().any(|step| step.is_send_or_receive()) {
                sequence = sequence.starting_at_step(words, sight, &rounds, first, overflow);
            }
        }
        loop {
            let rows = match overflow {
                OverflowMode::Grows if is_given => ROWS_MAX.1,
                OverflowMode::Grows => ROWS_MAX.0,
                OverflowMode::Truncates | OverflowMode::Scrolls => sequence.geometry.rows_max,
            };
            let room = rows as f64 * sequence.row_length();
            let steps = &sequence.diagram.steps;
            let is_later = |step: &usize| {
                steps[*step].event > steps[0].event && sequence.length_from_step(*step) <= room - 30.0
            };
            let is_start = |step: &usize| steps[*step].can_start_row();
            let first =
                (0..steps.len()).filter(is_later).find(is_start).or_else(|| (0..steps.len()).find(is_later));
            match first.filter(|_| sequence.layout.end - sequence.geometry.lane_start > room) {
                Some(first) => sequence = sequence.starting_at_step(words, sight, &rounds, first, overflow),
                None => return sequence,
            }
        }
    }

    /// Rebuilds the diagram so that it starts at a later step.
    fn starting_at_step(
        &self,
        words: &SceneFormatter,
        sight: &DiagramInput,
        rounds: &Rounds,
        first: usize,
        overflow: OverflowMode,
    ) -> Self {
        let start =
            window::event_start(sight.run, self.diagram.steps[first].record).max(self.records.start + 1);
        Self::new(words, sight, rounds, start..self.records.end, overflow)
    }

    /// Returns the length of the unwrapped diagram from `step` to the end.
    fn length_from_step(&self, step: usize) -> f64 {
        self.layout.end - self.layout.steps[step].start
    }

    /// Returns the length of one row along the time axis.
    fn row_length(&self) -> f64 {
        if self.geometry.is_vertical && self.geometry.row_length.is_infinite() {
            VERTICAL_ROW_LENGTH
        } else {
            self.geometry.row_length
        }
    }

    fn new(
        words: &SceneFormatter,
        sight: &DiagramInput,
        rounds: &Rounds,
        records: Range<usize>,
        overflow: OverflowMode,
    ) -> Self {
        let (width, height) = sight.size;
        let is_vertical =
            width < VERTICAL_WIDTH_MAX && (overflow != OverflowMode::Truncates || height > width);
        let has_earlier = window::has_earlier_request(sight.run, records.start);
        let wants_clocks = sight.clocks != Clocks::None && !has_earlier;
        let scope = SequenceScope {
            records: records.clone(),
            hidden_messages: sight.excerpt.hidden_messages,
            lanes_max: SequenceGeometry::lanes_max(
                is_vertical,
                width,
                if overflow == OverflowMode::Grows { f64::MAX } else { height },
            ),
            omits_idle_nodes: overflow != OverflowMode::Scrolls && sight.clocks == Clocks::None,
            required_nodes: sight.shown,
            shows_every_event: wants_clocks,
            omits_resent_requests: false,
            outline: None,
            notes: Vec::new(),
        };
        let mut diagram = Diagram::build(words, rounds, &scope);
        let has_clocks = wants_clocks && diagram.lanes.iter().all(|lane| lane.nodes.len() <= 1);
        if has_clocks {
            diagram.add_clocks(sight.clocks == Clocks::Vector);
        }
        let drawable_records = drawable_record_range(sight);
        // The page loads earlier messages as the reader scrolls back to them.
        let is_cut =
            has_earlier && (overflow != OverflowMode::Scrolls || records.start <= drawable_records.start);
        let omitted = diagram.steps.first().filter(|_| is_cut).map(|first| {
            said!(
                sight.lang,
                "Earlier messages (before {ms} ms) are not shown.",
                ms = first.at.as_ms().floor()
            )
        });
        let buttons = if overflow == OverflowMode::Scrolls { BUTTONS_WIDTH } else { 0.0 };
        let legend =
            |width: f64| SequenceLegend::new(&diagram, sight, omitted.clone(), has_clocks, width - buttons);
        let zoom = match overflow {
            OverflowMode::Grows => sight.zoom,
            OverflowMode::Truncates | OverflowMode::Scrolls => {
                SequenceGeometry::zoom_to_fit(&diagram, is_vertical, sight, legend(width).height())
            }
        };
        let legend = legend(width / zoom);
        let size = (width / zoom, height / zoom - legend.height());
        let (geometry, layout) = arrange(&diagram, is_vertical, size, overflow);
        Self { diagram, geometry, layout, legend, zoom, records, drawable_records, playback_time: None }
    }

    /// Draws the whole diagram, including the lane names and the legend.
    fn draw_complete(&self, sight: &DiagramInput) -> Drawing {
        let mut drawing = self.draw(sight, f64::MIN..f64::MAX);
        drawing.over.extend((!self.wraps()).then(|| self.draw_lane_names()));
        drawing.over.push(super::translated(self.draw_legend(), (0.0, self.legend_top())));
        drawing.height = sight
            .has_auto_height
            .then(|| ((self.legend_top() + self.legend.height() + 4.0) * self.zoom).ceil());
        drawing
    }

    fn has_happened(&self, step: usize) -> bool {
        self.playback_time.is_none_or(|now| self.diagram.steps[step].at <= now)
    }

    /// Whether time runs downwards.
    #[must_use]
    pub const fn is_vertical(&self) -> bool {
        self.geometry.is_vertical
    }

    /// Returns whether the diagram wraps onto rows, each of which repeats the lane names.
    #[must_use]
    pub const fn wraps(&self) -> bool {
        self.geometry.wraps
    }

    /// Returns the number of pixels per drawing unit.
    #[must_use]
    pub const fn zoom(&self) -> f64 {
        self.zoom
    }

    /// Returns the diagram's width and height in pixels, excluding the legend.
    #[must_use]
    pub fn size(&self) -> (f64, f64) {
        let (width, height) = match self.geometry.wraps {
            true => (self.geometry.viewport_end, self.legend_top()),
            false => self.geometry.xy_from_axes(
                self.layout.end.max(self.geometry.viewport_end),
                self.geometry.row_size_across_lanes,
            ),
        };
        (width * self.zoom, height * self.zoom)
    }

    /// Returns the space that the lane names occupy along the time axis, in pixels.
    #[must_use]
    pub fn lane_name_margin(&self) -> f64 {
        self.geometry.lane_start * self.zoom
    }

    /// Draws the legend, which is as wide as the image.
    #[must_use]
    pub fn draw_legend(&self) -> Shape {
        self.legend.draw()
    }

    /// Returns the height of the legend in pixels.
    #[must_use]
    pub fn legend_height(&self) -> f64 {
        self.legend.height() * self.zoom
    }

    fn legend_top(&self) -> f64 {
        match self.geometry.is_vertical {
            true if self.geometry.row_length.is_finite() => self.geometry.viewport_end,
            true => self.layout.end,
            false => {
                self.geometry.row_size_across_lanes * self.layout.row_count.max(self.geometry.rows_max) as f64
            }
        }
    }

    /// Returns the index of the first trace record in the diagram.
    #[must_use]
    pub const fn first_record(&self) -> usize {
        self.records.start
    }

    /// Returns whether the diagram ends before the displayed time.
    #[must_use]
    pub const fn has_later_records(&self) -> bool {
        self.records.end < self.drawable_records.end
    }

    /// Returns the first record of the previous scrolling window, if there is one. Consecutive windows overlap.
    #[must_use]
    pub fn previous_window_start(&self, sight: &DiagramInput) -> Option<usize> {
        let start = self.records.start;
        let exists = !self.wraps()
            && start > self.drawable_records.start
            && window::has_earlier_request(sight.run, start);
        exists.then(|| window::page_backward(sight.run, start, pages_per_scroll(sight)))
    }

    /// Returns the first record of the next scrolling window, if there is one.
    #[must_use]
    pub fn next_window_start(&self, sight: &DiagramInput) -> Option<usize> {
        window::page_forward(
            sight.run,
            self.records.start,
            pages_per_scroll(sight),
            self.drawable_records.end,
        )
        .filter(|_| self.has_later_records())
    }

    /// Returns the record and position of the first step at or after `position`. Positions are in pixels along the
    /// unwrapped diagram.
    #[must_use]
    pub fn record_at(&self, position: f64) -> Option<(usize, f64)> {
        let mut steps = self.diagram.steps.iter().zip(&self.layout.steps);
        let (step, place) =
            steps.find(|(step, place)| step.divider.is_none() && place.arrival * self.zoom >= position)?;
        Some((step.record, place.arrival * self.zoom))
    }

    /// Returns the position along the time axis, in pixels, of the first diagram step at or after the trace record
    /// with this index.
    #[must_use]
    pub fn position_of_record(&self, record: usize) -> Option<f64> {
        let step =
            self.diagram.steps.iter().position(|step| step.divider.is_none() && step.record >= record)?;
        Some(self.layout.steps[step].arrival * self.zoom)
    }
}
