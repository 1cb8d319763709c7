//! Draws the footers of shards that store multiple versions, and the line that marks a snapshot across them.

use super::Sheet;
use super::parts::{chip, chip_size, chips, chips_width, text, way};
use crate::draw::Shape;
use crate::model::said;
use crate::view::scene::actors::Line;
use crate::view::scene::geometry::{LEGIBLE, Point, Rect, width};
use crate::view::scene::wording::{Fill, Tag};

/// The fraction of a shard's width that lies to the left of the snapshot line.
const BEFORE: f64 = 0.6;
/// The gap between the snapshot line and a version.
const GAP: f64 = 7.0;

impl Sheet<'_> {
    /// Draws each shard's versions. Rows are stacked from the bottom up, so that the snapshot line can leave the
    /// box and the log is dropped first if space is short.
    pub(super) fn versions(&mut self) -> Vec<Shape> {
        let (sizes, mut shapes) = (self.places.sizes, Vec::new());
        let (high, font) = (sizes.row + 3.0, (sizes.font - 2.0).max(LEGIBLE));
        // The previous shard's snapshot tag, the point where the line left that shard, and the shard's right edge.
        let mut last: Option<(&Tag, Point, f64)> = None;
        let mut leftmost = f64::MAX;
        for (crew, area) in self.scene.groups.iter().zip(&self.places.groups).filter(|(_, area)| area.w > 0.0)
        {
            let row = |place: usize| {
                let y = area.bottom() - sizes.inset / 2.0 - high * (place as f64 + 0.5);
                Rect::at((area.x, y), (area.w - 2.0 * sizes.inset, high))
            };
            let end = (area.left() + area.w * BEFORE, area.bottom() + 2.0);
            let flag = crew.lines.first().and_then(|line| line.tags.get(line.cut?));
            for (place, line) in crew.lines.iter().take(self.places.rows).enumerate() {
                let cut = line.cut.filter(|cut| line.tags.get(*cut) == flag);
                shapes.extend(self.cut_line(line, cut, &row(place), end));
                self.room.take_label(row(place));
                let said = line.spoken().zip(crew.title.as_ref());
                self.drawing.spoken.extend(said.map(|(line, title)| format!("{title}: {line}")));
            }
            if let Some(table) = crew.log.as_ref().filter(|_| crew.lines.len() < self.places.rows) {
                shapes.extend(self.short_log(table, &row(crew.lines.len())));
                self.room.take_label(row(crew.lines.len()));
            }
            let Some(flag) = flag else { continue };
            let size = chip_size(&flag.text, font);
            let rightmost = area.right() - size.0 / 2.0;
            let x = if flag.fill == Fill::Refused {
                rightmost
            } else {
                rightmost.min(end.0 + size.0 / 2.0 - 2.0)
            };
            let label = Rect::at((x, end.1), size);
            if let Some((_, from, edge)) = last.filter(|last| last.0.text == flag.text) {
                shapes.insert(0, stroke(flag, [from, (edge, from.1), (edge, end.1), end]));
            }
            last = (flag.fill != Fill::Refused).then_some((flag, end, area.right() + 5.0));
            leftmost = leftmost.min(label.left());
            self.room.take_label(label);
            shapes.push(chip(flag, label.centre(), font));
        }
        if let Some(area) = self.places.groups.iter().find(|area| area.w > 0.0) {
            let legend = said!(self.words.lang, "value @ commit timestamp");
            // Regular-weight text is narrower than the estimate.
            let wide = width(&legend, LEGIBLE) * 0.92;
            let at = ((area.left() + sizes.inset).min(leftmost - wide - 3.0).max(0.0), area.bottom() + 6.5);
            self.room.take_label(Rect::at((at.0 + wide / 2.0, at.1), (wide, LEGIBLE)));
            shapes.push(text("dim start", at, LEGIBLE, legend));
        }
        shapes
    }

    /// Draws a row of versions. The tag at index `cut` is replaced by the snapshot line, which runs up from `end`.
    fn cut_line(&self, line: &Line, cut: Option<usize>, row: &Rect, end: Point) -> Vec<Shape> {
        let Some(cut) = cut else { return self.line(line, row) };
        let (mut before, flag, after) = (line.tags[..cut].to_vec(), &line.tags[cut], &line.tags[cut + 1..]);
        if flag.fill == Fill::Refused {
            return self.line(&Line { tags: [&before, after].concat(), ..line.clone() }, row);
        }
        let left = Rect::between((row.left(), row.top()), (end.0 - GAP, row.bottom()));
        let right = Rect::between((end.0 + GAP, row.top()), (row.right(), row.bottom()));
        while before.len() > 1 && chips_width(&before, LEGIBLE) > left.w {
            before.remove(0);
        }
        let mut shapes = self.line(&Line { tags: before, ..line.clone() }, &left);
        shapes.extend(chips(after, &right, 0.0, self.places.sizes.font - 0.5));
        shapes.push(stroke(flag, [(end.0, row.top() - 1.0), end]));
        shapes
    }
}

/// Draws part of a snapshot line, which is dashed while the read is waiting.
fn stroke<const N: usize>(flag: &Tag, points: [Point; N]) -> Shape {
    let dashed = if flag.fill == Fill::Dashed { " dashed" } else { "" };
    Shape::path(format!("sc-snapshot hue-{}{dashed}", flag.hue), way(points))
}
