//! Draws the static parts of the timeline's lanes: the grid, role bars, message arrows and decision markers.

use super::pen::{Colour, Pen, StrokeStyle, TextStyle};
use crate::model::{Lang, Names, NodeId, Spec};
use crate::sim::Trace;
use crate::view::{
    Arrow, DecisionMarker, LaneHistory, LaneSegment, LaneState, Lanes, MessageColour, TRAFFIC_BUCKET_PX,
    Traffic, arrows, hue, names, traffic,
};
use std::ops::Range;

/// The maximum number of role bar segments, over all timeline lanes, that are drawn individually instead of in batches.
const UNBATCHED_SEGMENTS_MAX: usize = 800;
/// The maximum number of bar segments in one shape. Without a GPU, drawing time is quadratic in the number of parts
/// that a shape has in a row.
const SEGMENTS_PER_SHAPE_MAX: usize = 32;
/// The maximum number of role bar segments drawn across all lanes of the timeline.
const TOTAL_SEGMENTS_MAX: usize = 4_000;
/// The maximum number of bar segments drawn in one lane.
const SEGMENTS_PER_LANE_MAX: usize = 500;
/// Arrowheads are omitted if there are more arrows than this.
const ARROWHEADS_MAX: usize = 260;
/// Arrow labels are omitted if there are more arrows than this.
const LABELLED_ARROWS_MAX: usize = 36;
/// Decision markers that are closer together than this are drawn as one.
const MARKER_SPACING_PX: f64 = 6.0;

/// Draws the timeline's lanes from a run's history and trace.
pub struct LaneRenderer<'a> {
    /// The position and size of the lanes.
    pub lanes: &'a Lanes,
    /// The vertical range to draw. Lanes outside it are skipped.
    pub band: Range<f64>,
    /// The state of each node over time.
    pub history: &'a LaneHistory,
    /// The run's trace, from which the message arrows are drawn.
    pub trace: &'a Trace,
    /// The protocol's description, which provides the names of its roles and messages.
    pub spec: &'a Spec,
    /// The language of the texts.
    pub lang: Lang,
}

impl LaneRenderer<'_> {
    /// Draws the lanes and stores the drawn message arrows in `found`.
    pub fn draw(&self, pen: &mut impl Pen, found: &mut Vec<Arrow>, names: &Names) {
        self.draw_grid(pen);
        for node in self.visible_nodes() {
            self.draw_lane(pen, node);
        }
        arrows(self.trace.records(), self.spec, self.lanes, found);
        if found.is_empty() {
            self.draw_traffic(pen);
        }
        self.draw_arrows(pen, found);
        for node in self.visible_nodes() {
            for segment in self.visible_segments(node) {
                self.draw_role_label(pen, node, &segment, names);
            }
        }
        self.draw_decision_markers(pen);
    }

    /// Returns the nodes whose timeline lanes overlap the vertical range being drawn.
    fn visible_nodes(&self) -> impl Iterator<Item = NodeId> {
        let near = self.band.start - self.lanes.pitch..self.band.end + self.lanes.pitch;
        NodeId::all(self.lanes.nodes).filter(move |node| near.contains(&self.lanes.y(*node)))
    }

    /// Returns a node's bar segments in the visible time range. If there are too many to distinguish, short
    /// segments are merged into the preceding one.
    fn visible_segments(&self, node: NodeId) -> impl Iterator<Item = LaneSegment> {
        let mut rest = self.history.lane(node, self.lanes.begin(), self.lanes.end());
        let room = (TOTAL_SEGMENTS_MAX / self.visible_nodes().count().max(1))
            .min(self.lanes.span() as usize)
            .clamp(1, SEGMENTS_PER_LANE_MAX);
        let gap = if rest.len() > room { (self.lanes.end() - self.lanes.begin()).0 / room as u64 } else { 0 };
        std::iter::from_fn(move || {
            let (first, later) = rest.split_first()?;
            rest = &later[later.partition_point(|next| next.until.0 < first.until.0 + gap)..];
            Some(LaneSegment {
                until: rest.first().or(later.last()).map_or(first.until, |next| next.from),
                ..*first
            })
        })
    }

    fn draw_grid(&self, pen: &mut impl Pen) {
        pen.begin();
        for tick in self.lanes.ticks() {
            let x = tick.x.round() + 0.5;
            pen.move_to((x, 0.0));
            pen.line_to((x, self.lanes.height()));
        }
        pen.stroke(StrokeStyle(Colour::LINE_2, 1.0, 1.0, false));
    }

    /// Returns the left and right edges of a bar segment, in pixels.
    fn segment_edges(&self, segment: &LaneSegment) -> (f64, f64) {
        let left = self.lanes.x(segment.from).max(self.lanes.left - 8.0);
        let right = self.lanes.x(segment.until).min(self.lanes.width + 8.0);
        (left, right.max(left + 1.5))
    }

    /// Draws a node's bar segments. If there are many, segments with the same style are batched into shared shapes.
    fn draw_lane(&self, pen: &mut impl Pen, node: NodeId) {
        let mut segments: Vec<LaneSegment> = self.visible_segments(node).collect();
        let is_crowded = segments.len() > UNBATCHED_SEGMENTS_MAX / self.lanes.nodes;
        let look = |segment: &LaneSegment| match (segment.doing, u64::from(segment.doing.rank(self.spec))) {
            (LaneState::Role { .. }, 0) => 0,
            (LaneState::Paused, _) => 1,
            (LaneState::Crashed, _) => 2,
            (LaneState::Role { epoch, .. }, rank) => rank << 8 | u64::from(hue(self.spec.epoch.kind, epoch)),
        };
        if is_crowded {
            segments.sort_by_cached_key(look);
        }
        for alike in segments.chunk_by(|one, other| is_crowded && look(one) == look(other)) {
            alike.chunks(SEGMENTS_PER_SHAPE_MAX).for_each(|some| self.draw_segment_batch(pen, node, some));
        }
    }

    fn draw_segment_batch(&self, pen: &mut impl Pen, node: NodeId, segments: &[LaneSegment]) {
        let Some(segment) = segments.first() else { return };
        let (y, bar) = (self.lanes.y(node), self.lanes.bar);
        let rank = segment.doing.rank(self.spec);
        let mut tile = |height: f64, colour: Colour, opacity: f64| {
            pen.begin();
            let corner = if segments.len() > 1 { 0.0 } else { (height / 4.5).min(4.0) };
            for (left, right) in segments.iter().map(|segment| self.segment_edges(segment)) {
                pen.tile((left, y - height / 2.0), (right - left, height), corner);
            }
            pen.fill(colour, opacity);
        };
        match segment.doing {
            LaneState::Role { epoch, .. } if rank > 0 => {
                let ink = MessageColour::Hue(hue(self.spec.epoch.kind, epoch));
                tile(bar, Colour::PANEL, 1.0);
                tile(bar, ink.into(), if rank > 1 { 0.92 } else { 0.5 });
            }
            LaneState::Role { .. } => tile(bar, Colour::LINE_2, 1.0),
            LaneState::Paused => tile((bar * 0.5).max(3.0), Colour::DOWN, 1.0),
            LaneState::Crashed => tile((bar * 0.16).max(2.0), Colour::DOWN, 1.0),
        }
    }

    fn draw_role_label(&self, pen: &mut impl Pen, node: NodeId, segment: &LaneSegment, names: &Names) {
        let LaneState::Role { role, epoch, .. } = segment.doing else { return };
        let rank = segment.doing.rank(self.spec);
        if rank == 0 || self.lanes.bar < 11.0 {
            return;
        }
        let (left, right) = self.segment_edges(segment);
        let left = left.max(self.lanes.left);
        let right = right.min(self.lanes.width - self.lanes.right);
        // A bar this short has no room for any label.
        if right - left < 34.0 {
            return;
        }
        let word = self.spec.roles.get(usize::from(role)).map_or("", |word| word.name.get(self.lang));
        // Before the first epoch there is nothing to name.
        let long = if epoch == 0 {
            word.to_owned()
        } else {
            format!("{word} · {}", names::epoch(self.spec, epoch, self.lang))
        };
        let size = 11.0 * self.lanes.scale;
        let colour = if rank > 1 { Colour::PANEL } else { Colour::INK_2 };
        for text in &[names.apply(&long), names.apply(word)] {
            if pen.width(text, size) + 14.0 <= right - left {
                let style = TextStyle { size, colour, centred: false, rimmed: false };
                return pen.write(text, (left + 8.0, self.lanes.y(node) + 0.5), style);
            }
        }
    }

    /// Draws a histogram below each lane of how much its node sends.
    fn draw_traffic(&self, pen: &mut impl Pen) {
        let room = self.lanes.pitch * 0.62 - self.lanes.bar / 2.0 - 2.0;
        pen.begin();
        for Traffic { node, x, share } in traffic(self.trace.records(), self.lanes) {
            let ground = self.lanes.y(node) + self.lanes.bar / 2.0 + 2.0 + room;
            pen.move_to((x, ground));
            pen.line_to((x, ground - room * share));
        }
        pen.stroke(StrokeStyle(Colour::INK_3, TRAFFIC_BUCKET_PX - 1.0, 0.5, false));
    }

    fn draw_arrows(&self, pen: &mut impl Pen, found: &[Arrow]) {
        let many = found.len() > ARROWHEADS_MAX * 3;
        for index in 0..MessageColour::COUNT {
            for lost in [false, true] {
                let mut last = None;
                for arrow in found.iter().filter(|arrow| arrow.ink.index() == index && arrow.lost == lost) {
                    if last.is_none() {
                        pen.begin();
                    }
                    last = Some(arrow.ink);
                    self.add_arrow_path(pen, arrow, found.len() <= ARROWHEADS_MAX);
                }
                let Some(ink) = last else { continue };
                let width = match (many, ink) {
                    (true, _) => 0.8,
                    (false, MessageColour::Grey) => 1.0,
                    (false, MessageColour::Hue(_) | MessageColour::Red) => 1.3,
                };
                let opacity = if lost || ink == MessageColour::Grey { 0.55 } else { 0.8 };
                pen.stroke(StrokeStyle(ink.into(), width, opacity, false));
            }
        }
        self.draw_loss_crosses(pen, found);
        if found.len() <= LABELLED_ARROWS_MAX && self.lanes.pitch >= 26.0 {
            self.draw_arrow_labels(pen, found);
        }
    }

    fn arrow_endpoints(&self, arrow: &Arrow) -> ((f64, f64), (f64, f64)) {
        let down = if arrow.to > arrow.from { 1.0 } else { -1.0 };
        let half = self.lanes.bar / 2.0 * down;
        let start = (self.lanes.x(arrow.sent), self.lanes.y(arrow.from) + half);
        let end = (self.lanes.x(arrow.ended), self.lanes.y(arrow.to) - half);
        if !arrow.lost {
            return (start, end);
        }
        // The arrow of a lost message ends half-way.
        (start, (end.0, start.1 + (end.1 - start.1) * 0.62))
    }

    fn add_arrow_path(&self, pen: &mut impl Pen, arrow: &Arrow, head: bool) {
        let (start, end) = self.arrow_endpoints(arrow);
        pen.move_to(start);
        pen.line_to(end);
        if head && !arrow.lost {
            let (dx, dy) = (end.0 - start.0, end.1 - start.1);
            let length = dx.hypot(dy).max(1.0);
            let (ux, uy) = (dx / length * 4.5, dy / length * 4.5);
            pen.move_to((end.0 - ux - uy * 0.5, end.1 - uy + ux * 0.5));
            pen.line_to(end);
            pen.line_to((end.0 - ux + uy * 0.5, end.1 - uy - ux * 0.5));
        }
    }

    fn draw_loss_crosses(&self, pen: &mut impl Pen, found: &[Arrow]) {
        if !found.iter().any(|arrow| arrow.lost) {
            return;
        }
        pen.begin();
        for arrow in found.iter().filter(|arrow| arrow.lost) {
            let (_, (x, y)) = self.arrow_endpoints(arrow);
            pen.move_to((x - 2.5, y - 2.5));
            pen.line_to((x + 2.5, y + 2.5));
            pen.move_to((x + 2.5, y - 2.5));
            pen.line_to((x - 2.5, y + 2.5));
        }
        pen.stroke(StrokeStyle(Colour::BAD, 1.3, 0.8, false));
    }

    /// Writes the names of messages on their arrows where they do not overlap.
    fn draw_arrow_labels(&self, pen: &mut impl Pen, found: &[Arrow]) {
        let size = 11.0 * self.lanes.scale;
        // The left edge, right edge and y coordinate of each label drawn so far.
        let mut taken: Vec<(f64, f64, f64)> = Vec::new();
        let high = 13.0 * self.lanes.scale;
        for arrow in found.iter().filter(|arrow| arrow.ink != MessageColour::Grey) {
            let (start, end) = self.arrow_endpoints(arrow);
            if (end.0 - start.0).abs() < 34.0 {
                continue;
            }
            let text =
                self.spec.messages.get(usize::from(arrow.code)).map_or("", |word| word.label.get(self.lang));
            let (x, y) = (start.0 + (end.0 - start.0) * 0.28 + 5.0, start.1 + (end.1 - start.1) * 0.28);
            let until = x + pen.width(text, size);
            let covered =
                taken.iter().any(|(from, to, at)| x < *to && *from < until && (y - at).abs() < high);
            if covered || self.overlaps_role_label(x, until, y) {
                continue;
            }
            taken.push((x, until, y));
            let style = TextStyle { size, colour: arrow.ink.into(), centred: false, rimmed: true };
            pen.write(text, (x, y), style);
        }
    }

    /// Whether a text at height `y` between `from` and `until` could overlap a bar with a role's name.
    fn overlaps_role_label(&self, from: f64, until: f64, y: f64) -> bool {
        let near = (self.lanes.bar + 10.0 * self.lanes.scale) / 2.0;
        let node = self.lanes.node(y).filter(|node| (y - self.lanes.y(*node)).abs() < near);
        let segments =
            node.map(|node| self.history.lane(node, self.lanes.time(from), self.lanes.time(until)));
        segments.is_some_and(|segments| segments.iter().any(|segment| segment.doing.rank(self.spec) > 0))
    }

    /// Draws a green triangle where a slot is first decided.
    fn draw_decision_markers(&self, pen: &mut impl Pen) {
        pen.begin();
        let mut last = vec![f64::MIN; self.lanes.nodes];
        for mark in self.history.decided(self.lanes.begin(), self.lanes.end()) {
            let (x, y) = decision_marker_position(self.lanes, mark);
            let Some(last) = last.get_mut(mark.node.index()) else { continue };
            if x - *last < MARKER_SPACING_PX {
                continue;
            }
            *last = x;
            let size = (self.lanes.pitch / 8.0).clamp(2.5, 4.5);
            pen.move_to((x, y));
            pen.line_to((x + size, y - size * 1.5));
            pen.line_to((x - size, y - size * 1.5));
        }
        pen.fill(Colour::GOOD, 1.0);
    }
}

/// Returns the position of the lower tip of a decision marker.
#[must_use]
pub fn decision_marker_position(lanes: &Lanes, mark: &DecisionMarker) -> (f64, f64) {
    (lanes.x(mark.at), lanes.y(mark.node) - lanes.bar / 2.0 - 0.5)
}
