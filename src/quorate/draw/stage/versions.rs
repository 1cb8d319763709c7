//! Draws the footers of shards that store multiple versions, and the line that marks a snapshot across them.

use super::DrawingBuilder;
use super::primitives::{chip_size, chips_width, draw_chip, draw_chips, polyline_path, text};
use crate::draw::Shape;
use crate::model::said;
use crate::view::scene::actors::FormattedCardRow;
use crate::view::scene::geometry::{FONT_SIZE_MIN, Point, Rect, estimate_text_width};
use crate::view::scene::wording::{ChipFill, FormattedChip};

/// The fraction of a shard's width that lies to the left of the snapshot line.
const SNAPSHOT_X_FRACTION: f64 = 0.6;
/// The gap between the snapshot line and a version.
const SNAPSHOT_LINE_GAP: f64 = 7.0;

impl DrawingBuilder<'_> {
    /// Draws each shard's versions. Rows are stacked from the bottom up, so that the snapshot line can leave the
    /// box and the log is dropped first if space is short.
    pub(super) fn draw_versions(&mut self) -> Vec<Shape> {
        let (sizes, mut shapes) = (self.positions.sizes, Vec::new());
        let (high, font) = (sizes.row_height + 3.0, (sizes.font - 2.0).max(FONT_SIZE_MIN));
        // The previous shard's snapshot tag, the point where the line left that shard, and the shard's right edge.
        let mut last: Option<(&FormattedChip, Point, f64)> = None;
        let mut leftmost = f64::MAX;
        for (group, area) in
            self.scene.groups.iter().zip(&self.positions.groups).filter(|(_, area)| area.w > 0.0)
        {
            let row = |place: usize| {
                let y = area.bottom() - sizes.box_padding / 2.0 - high * (place as f64 + 0.5);
                Rect::from_centre((area.x, y), (area.w - 2.0 * sizes.box_padding, high))
            };
            let end = (area.left() + area.w * SNAPSHOT_X_FRACTION, area.bottom() + 2.0);
            let flag = group.footer_rows.first().and_then(|line| line.tags.get(line.snapshot_cut_index?));
            for (place, line) in group.footer_rows.iter().take(self.positions.card_rows_max).enumerate() {
                let cut = line.snapshot_cut_index.filter(|cut| line.tags.get(*cut) == flag);
                shapes.extend(self.draw_version_row(line, cut, &row(place), end));
                self.label_placer.reserve_label(row(place));
                let said = line.accessible_text().zip(group.title.as_ref());
                self.drawing.spoken.extend(said.map(|(line, title)| format!("{title}: {line}")));
            }
            if let Some(table) =
                group.log.as_ref().filter(|_| group.footer_rows.len() < self.positions.card_rows_max)
            {
                shapes.extend(self.draw_log_tail(table, &row(group.footer_rows.len())));
                self.label_placer.reserve_label(row(group.footer_rows.len()));
            }
            let Some(flag) = flag else { continue };
            let size = chip_size(&flag.text, font);
            let rightmost = area.right() - size.0 / 2.0;
            let x = if flag.fill == ChipFill::Refused {
                rightmost
            } else {
                rightmost.min(end.0 + size.0 / 2.0 - 2.0)
            };
            let label = Rect::from_centre((x, end.1), size);
            if let Some((_, from, edge)) = last.filter(|last| last.0.text == flag.text) {
                shapes.insert(0, draw_snapshot_line(flag, [from, (edge, from.1), (edge, end.1), end]));
            }
            last = (flag.fill != ChipFill::Refused).then_some((flag, end, area.right() + 5.0));
            leftmost = leftmost.min(label.left());
            self.label_placer.reserve_label(label);
            shapes.push(draw_chip(flag, label.centre(), font));
        }
        if let Some(area) = self.positions.groups.iter().find(|area| area.w > 0.0) {
            let legend = said!(self.formatter.lang, "value @ commit timestamp");
            // Regular-weight text is narrower than the estimate.
            let wide = estimate_text_width(&legend, FONT_SIZE_MIN) * 0.92;
            let at =
                ((area.left() + sizes.box_padding).min(leftmost - wide - 3.0).max(0.0), area.bottom() + 6.5);
            self.label_placer
                .reserve_label(Rect::from_centre((at.0 + wide / 2.0, at.1), (wide, FONT_SIZE_MIN)));
            shapes.push(text("dim start", at, FONT_SIZE_MIN, legend));
        }
        shapes
    }

    /// Draws a row of versions. The tag at index `cut` is replaced by the snapshot line, which runs up from `end`.
    fn draw_version_row(
        &self,
        line: &FormattedCardRow,
        cut: Option<usize>,
        row: &Rect,
        end: Point,
    ) -> Vec<Shape> {
        let Some(cut) = cut else { return self.draw_card_row(line, row) };
        let (mut before, flag, after) = (line.tags[..cut].to_vec(), &line.tags[cut], &line.tags[cut + 1..]);
        if flag.fill == ChipFill::Refused {
            return self
                .draw_card_row(&FormattedCardRow { tags: [&before, after].concat(), ..line.clone() }, row);
        }
        let left = Rect::from_corners((row.left(), row.top()), (end.0 - SNAPSHOT_LINE_GAP, row.bottom()));
        let right = Rect::from_corners((end.0 + SNAPSHOT_LINE_GAP, row.top()), (row.right(), row.bottom()));
        while before.len() > 1 && chips_width(&before, FONT_SIZE_MIN) > left.w {
            before.remove(0);
        }
        let mut shapes = self.draw_card_row(&FormattedCardRow { tags: before, ..line.clone() }, &left);
        shapes.extend(draw_chips(after, &right, 0.0, self.positions.sizes.font - 0.5));
        shapes.push(draw_snapshot_line(flag, [(end.0, row.top() - 1.0), end]));
        shapes
    }
}

/// Draws part of a snapshot line, which is dashed while the read is waiting.
fn draw_snapshot_line<const N: usize>(flag: &FormattedChip, points: [Point; N]) -> Shape {
    let dashed = if flag.fill == ChipFill::Dashed { " dashed" } else { "" };
    Shape::path(format!("sc-snapshot hue-{}{dashed}", flag.hue), polyline_path(points))
}
