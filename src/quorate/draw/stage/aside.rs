//! Draws the side panel next to the nodes, which shows their logs, the chosen value or a chart of their values.

use super::primitives::{
    chip_class, chip_size, chips_width, draw_chip, draw_chips, fitted_text, fitting_font_size, polyline_path,
    rect, text, text_fits, with_highlight_keys,
};
use super::room::LabelPlacer;
use super::{DrawingBuilder, LAZY_PAINTERS};
use crate::draw::Shape;
use crate::model::picture::LogDisplay;
use crate::model::{NodeId, said};
use crate::view::HUES;
use crate::view::scene::aside::{LogRow, SceneLogCell, SceneLogTable, SceneSidePanel};
use crate::view::scene::geometry::{FONT_SIZE_MIN, Rect, estimate_text_width};
use crate::view::scene::positions::NAME_MAX;
use crate::view::scene::wording::{CAS_ARROW, ChipFill, FormattedChip};

const LEGEND_LINE_HEIGHT_EM: f64 = 1.45;

impl DrawingBuilder<'_> {
    pub(super) fn draw_side_panel(&mut self) -> Shape {
        let Some(area) = self.positions.side_panel else {
            return Shape::group(
                "",
                LAZY_PAINTERS.get().map(|late| (late.annotate_log_tails)(self)).unwrap_or_default(),
            );
        };
        let shape = Shape::group(
            "sc-aside",
            match &self.scene.side_panel {
                SceneSidePanel::Nothing => Vec::new(),
                SceneSidePanel::Logs(table) => self.draw_logs(table, &area),
                SceneSidePanel::ChosenValue(value) => self.draw_chosen_value(value.as_ref(), &area),
                SceneSidePanel::ValueChart(lines, changes) => super::LAZY_PAINTERS
                    .get()
                    .map(|late| (late.draw_value_chart)(self, lines, *changes, &area))
                    .unwrap_or_default(),
                SceneSidePanel::SignedVotes(stakes) => LAZY_PAINTERS
                    .get()
                    .map(|late| (late.draw_stakes)(self, stakes, &area))
                    .unwrap_or_default(),
            },
        );
        self.label_placer.reserve_label(Rect { w: area.w + 6.0, ..area });
        shape
    }

    /// Adds screen-reader text for the log entries shown next to each node. In an embedded figure, also returns the
    /// shapes of their legend if there is room.
    pub(super) fn annotate_log_tails(&mut self) -> Vec<Shape> {
        let (scene, (wide, high)) = (self.scene, self.positions.size);
        let has_chips =
            !self.positions.uses_plain_circles && scene.log_tails.iter().any(|(_, tail)| !tail.is_empty());
        let (SceneSidePanel::Logs(table), true) = (&scene.side_panel, has_chips) else { return Vec::new() };
        table.rows.iter().for_each(|row| self.describe_log(row, 0));
        if !scene.is_figure || scene.sites.is_empty() || table.legend_items.is_empty() {
            return Vec::new();
        }
        let mut table = table.clone();
        table.legend_items.retain(|(_, sample)| sample.is_some());
        let needed: f64 = table
            .legend_items
            .iter()
            .map(|(words, _)| estimate_text_width(words, FONT_SIZE_MIN) + 22.0)
            .sum();
        let area = Rect::from_centre((wide / 2.0, high - 9.0), (needed, 14.0));
        self.label_placer.reserve_label(area);
        self.draw_legend(&table, &area)
    }

    /// Draws the logs as a table, with one column for each recent index.
    fn draw_logs(&mut self, table: &SceneLogTable, area: &Rect) -> Vec<Shape> {
        let (sizes, lang) = (self.positions.sizes, self.formatter.lang);
        let font = sizes.font;
        let longest = table
            .rows
            .iter()
            .map(|row| estimate_text_width(self.node_name(row.node), 1.0))
            .fold(0.0, f64::max);
        let names = (longest * (font + 1.0))
            .max(font * 2.1)
            .min(96.0)
            .max(longest.min(NAME_MAX) * FONT_SIZE_MIN * 0.95);
        let left = area.left() + names + font * 0.9;
        let slots = || table.rows.iter().flat_map(|row| row.slots.iter().zip(table.indices()));
        let has_changes = slots()
            .any(|(slot, _)| matches!(slot, SceneLogCell::Entry(tag, _) if tag.text.contains(CAS_ARROW)));
        let wide = sizes.log_slot.0 * if has_changes { 1.45 } else { 1.0 };
        let weights = self.formatter.weight_change_label();
        // Widen the columns so that values and weight changes are not truncated. An entry with a value has two
        // space-separated `highlight_keys`, for the value and the epoch.
        let chips = slots().filter_map(|(slot, _)| slot.chip());
        let wide = chips
            .filter(|tag| tag.highlight_keys.contains(' ') || tag.text == weights)
            .fold(wide, |wide, tag| {
                wide.max(estimate_text_width(&tag.text, 1.0).min(NAME_MAX) * FONT_SIZE_MIN + 8.0)
            });
        let columns =
            (((area.right() - left) / wide) as u32).clamp(1, table.last_index + 6 - table.first_index);
        let columns = if table.has_initial_logs { columns.max(table.last_index) } else { columns };
        let columns = columns.min(crate::view::scene::aside::LOG_COLUMNS_MAX);
        // Once the first entry no longer fits, reserve the last column for the next entry.
        let end = table.last_index + u32::from(columns > 2 && !self.scene.is_figure);
        let first = if table.last_index <= columns { 1 } else { end + 1 - columns }.max(table.first_index);
        let pitch = ((area.right() - left) / f64::from(columns)).min(wide * 1.25);
        // A conflict that would scroll out of view stays in the first column.
        let pinned = table.conflict_index.filter(|index| *index < first && columns > 2);
        let shown = || pinned.into_iter().chain(first + u32::from(pinned.is_some())..first + columns);
        let x = |index: u32| left + (f64::from(index.saturating_sub(first)) + 0.5) * pitch;
        let [head, foot] = [font * if self.positions.is_compact { 1.6 } else { 1.85 }; 2];
        let is_at_bottom = self.scene.is_live && area.bottom() + 2.0 * font > self.positions.size.1;
        let area = &if is_at_bottom {
            Rect { y: area.y - 0.6 * font, h: area.h - 1.2 * font, ..*area }
        } else {
            *area
        };
        let high = (area.h - head - foot) / table.rows.len() as f64;
        let top = area.top() + head / 2.0 - 2.0;
        let mut shapes = vec![text("dim bold start", (area.left(), top), font, said!(lang, "log"))];
        shapes.extend(
            shown()
                .filter(|_| table.is_aligned_by_index)
                .map(|index| text("dim", (x(index), top), font - 2.5, index.to_string())),
        );
        let gap = [area.top(), area.bottom() - foot].map(|y| (left + pitch, y));
        shapes.extend(pinned.map(|_| Shape::path("sc-axis mean", polyline_path(gap))));
        for (row, place) in table.rows.iter().zip(0_u8..) {
            let y = area.top() + head + (f64::from(place) + 0.5) * high;
            let name = fitted_text(
                "bold start",
                (area.left(), y),
                font + 1.0,
                names,
                &self.short_name(row.node, names),
            );
            let mut inside = vec![with_highlight_keys(name, &row.node.to_string())];
            for index in shown() {
                let cell = Rect::from_centre(
                    (x(index), y),
                    (pitch - 5.0 * sizes.scale, high - (high * 0.16).max(3.0)),
                );
                let slot = table
                    .indices()
                    .position(|own| own == index)
                    .and_then(|slot| row.slots.get(slot))
                    .unwrap_or(&SceneLogCell::Empty);
                inside.push(match slot {
                    // If a log ends before the first visible column, show its last index.
                    SceneLogCell::Empty if index == first && row.last_index + 1 < first => {
                        text("dim", cell.centre(), font - 3.0, format!("‹ {}", row.last_index))
                    }
                    // Likewise if it goes on beyond the table.
                    SceneLogCell::Empty
                        if table.is_aligned_by_index
                            && (table.last_index + 1..=row.last_index).contains(&index) =>
                    {
                        text(
                            "dim",
                            cell.centre(),
                            font - 3.0,
                            if index == table.last_index + 1 {
                                format!("{} ›", row.last_index)
                            } else {
                                String::new()
                            },
                        )
                    }
                    SceneLogCell::Empty
                    | SceneLogCell::Hole
                    | SceneLogCell::LostWrite
                    | SceneLogCell::Compacted
                    | SceneLogCell::Entry(..) => self.draw_log_slot(slot, &cell),
                });
            }
            // Images support only class selectors.
            for shape in inside.iter_mut().filter(|_| row.is_down) {
                shape.class += " faded";
            }
            shapes.push(Shape::group(if row.is_down { "sc-log down" } else { "sc-log" }, inside));
            self.describe_log(
                row,
                if pinned.is_some() { 0 } else { table.indices().take_while(|index| *index < first).count() },
            );
        }
        let stored = self.scene.quorums.shown.iter().filter_map(|quorum| quorum.slot);
        // A hole blocks all later entries, so outline its column instead.
        let hole = slots()
            .find(|(slot, index)| **slot == SceneLogCell::Hole && *index >= first)
            .map(|(_, index)| index);
        let framed = stored.filter(|_| hole.is_none()).chain(hole);
        for index in framed.filter(|index| shown().any(|own| own == *index)) {
            let column = Rect::from_centre(
                (x(index), area.y + (head - foot) / 2.0),
                (pitch + 1.0, area.h - head - foot + 3.0),
            );
            shapes.push(rect("sc-column", &column, 10.0));
        }
        shapes.extend(self.draw_legend(
            table,
            &Rect::from_centre((area.x, area.bottom() - foot / 2.0 + 3.0), (area.w, foot)),
        ));
        shapes
    }

    fn draw_log_slot(&self, slot: &SceneLogCell, cell: &Rect) -> Shape {
        let (font, corner) = (self.positions.sizes.font, (cell.h * 0.22).min(9.0));
        let marked = |class: &str, mark: String| {
            Shape::group(
                class,
                vec![
                    rect("", cell, corner),
                    text("", cell.centre(), fitting_font_size(&mark, font - 2.0, cell.w - 5.0), mark),
                ],
            )
        };
        match slot {
            SceneLogCell::Empty => rect("sc-track", cell, corner),
            SceneLogCell::Hole => marked("sc-chip void", said!(self.formatter.lang, "hole")),
            SceneLogCell::LostWrite => marked("sc-chip dashed failed", "✕".to_owned()),
            SceneLogCell::Compacted => marked("sc-chip hollow hue-0", "…".to_owned()),
            SceneLogCell::Entry(tag, stamp) => {
                let is_low = cell.h < 30.0 || stamp.is_empty();
                let beside = if is_low { estimate_text_width(&tag.text, FONT_SIZE_MIN) } else { 0.0 };
                let stamp = if text_fits(stamp, cell.w - 2.0 - beside) { stamp.as_str() } else { "" };
                let taken = if is_low { estimate_text_width(stamp, FONT_SIZE_MIN) + 1.0 } else { 0.0 };
                let room = cell.w - 3.0 - taken;
                let size = fitting_font_size(&tag.text, font + 1.0, room);
                let (value, epoch) = match is_low {
                    true => (
                        (cell.x - taken / 2.0, cell.y - 1.0),
                        (cell.x + (estimate_text_width(&tag.text, size) + 1.0) / 2.0, cell.y + cell.h * 0.16),
                    ),
                    false => ((cell.x, cell.y - cell.h * 0.18), (cell.x, cell.y + cell.h * 0.27)),
                };
                let inside = vec![
                    rect("", cell, corner),
                    fitted_text("", value, size, room.max(cell.w - 3.0), &tag.text),
                    text(
                        "stamp",
                        epoch,
                        if self.scene.shows_epochs_and_votes && !is_low { font } else { FONT_SIZE_MIN },
                        stamp,
                    ),
                ];
                with_highlight_keys(Shape::group(chip_class(tag), inside), &tag.highlight_keys)
            }
        }
    }

    /// Draws the legend that explains the entries. It does not depend on them, so that it never changes. Keys that do
    /// not fit go on further lines if there is room, and are otherwise omitted.
    fn draw_legend(&mut self, table: &SceneLogTable, area: &Rect) -> Vec<Shape> {
        let lang = self.formatter.lang;
        let epoch = if self.formatter.layout.logs == LogDisplay::Counters {
            "zxid"
        } else {
            self.formatter.spec.epoch.name.get(lang)
        };
        let epoch = self.formatter.names.apply(epoch);
        let number = match table.has_initial_logs {
            true => said!(lang, "number: {epoch}", epoch),
            false => said!(lang, "subscript: {epoch}", epoch),
        };
        let usual = [
            Some((said!(lang, "committed"), Some("solid"))),
            Some((said!(lang, "uncommitted"), Some("dashed"))),
            Some((said!(lang, "committed elsewhere"), Some("pale"))),
            (self.formatter.layout.has_empty_entries && !table.has_initial_logs)
                .then(|| (said!(lang, "∅ a new leader’s empty entry"), None)),
            Some((number, None)),
        ];
        let keys = match table.legend_items.is_empty() {
            true => usual.into_iter().flatten().collect(),
            false => table.legend_items.clone(),
        };
        let font = (self.positions.sizes.font - 3.0).max(FONT_SIZE_MIN);
        let (mut shapes, mut x, mut y) = (Vec::new(), area.left(), area.y);
        for (words, class) in keys {
            // Latin text of regular weight is narrower than the estimate, but Chinese characters are not.
            let narrowing = if words.chars().any(|letter| letter >= '\u{2e80}') { 1.0 } else { 0.92 };
            let swatch = if class.is_some() { 20.0 } else { 0.0 };
            let wide = swatch + estimate_text_width(&words, font) * narrowing;
            let next = Rect { y: y + font * LEGEND_LINE_HEIGHT_EM, h: font, ..*area };
            if x + wide > area.right() + 8.0
                && x > area.left()
                && next.bottom() < self.positions.size.1
                && self.label_placer.is_free(&next)
            {
                self.label_placer.reserve_label(next);
                (x, y) = (area.left(), next.y);
            }
            if x + wide <= self.positions.size.0 {
                let sample = rect("", &Rect::from_centre((x + 8.0, y), (15.0, 12.0)), 3.0);
                shapes
                    .extend(class.map(|class| Shape::group(format!("sc-chip hue-0 {class}"), vec![sample])));
                shapes.push(text("dim start", (x + swatch, y), font, words));
                x += wide + 10.0;
            }
        }
        shapes
    }

    fn describe_log(&mut self, row: &LogRow, skipped: usize) {
        let (lang, node) = (self.formatter.lang, self.node_name(row.node));
        let entry = |slot: &SceneLogCell| match slot {
            SceneLogCell::Empty | SceneLogCell::LostWrite | SceneLogCell::Compacted => None,
            SceneLogCell::Hole => Some(said!(lang, "hole")),
            SceneLogCell::Entry(tag, _) if tag.fill != ChipFill::Dashed => Some(tag.text.clone()),
            SceneLogCell::Entry(tag, _) => Some(said!(lang, "{entry} (not committed)", entry = tag.text)),
        };
        let entries: Vec<String> = row.slots.iter().skip(skipped).filter_map(entry).collect();
        if !entries.is_empty() {
            let (entries, last) = (entries.join(lang.marks().list), row.last_index);
            self.drawing.spoken.push(said!(
                lang,
                "Log of {node} up to index {last}: {entries}",
                node,
                last,
                entries
            ));
        }
    }

    /// Draws the last entries of one log as a row of chips.
    pub(super) fn draw_log_tail(&mut self, table: &SceneLogTable, row: &Rect) -> Vec<Shape> {
        let (font, label) = (self.positions.sizes.font - 0.5, said!(self.formatter.lang, "log"));
        let rest = Rect::from_corners(
            (row.left() + estimate_text_width(&label, font) + 10.0, row.top()),
            (row.right(), row.bottom()),
        );
        let slots = table.rows.iter().flat_map(|row| &row.slots);
        let mut tags: Vec<FormattedChip> = slots.filter_map(SceneLogCell::chip).cloned().collect();
        while tags.len() > 1 && chips_width(&tags, font) > rest.w * 1.1 {
            tags.remove(0);
        }
        table.rows.iter().for_each(|row| self.describe_log(row, 0));
        vec![
            text("dim start", (row.left(), row.y), font, label),
            Shape::group("sc-tail", draw_chips(&tags, &rest, 1.0, font)),
        ]
    }

    fn draw_chosen_value(&mut self, value: Option<&FormattedChip>, area: &Rect) -> Vec<Shape> {
        let (font, lang) = (self.positions.sizes.font + 1.0, self.formatter.lang);
        let (title, nothing) =
            (said!(lang, "chosen"), FormattedChip::new(said!(lang, "nothing yet"), 0, ChipFill::Dashed));
        let tag = value.unwrap_or(&nothing);
        self.drawing.spoken.push(format!("{title}{}{}", lang.marks().colon, tag.text));
        let is_low = area.h < 60.0;
        let size = if value.is_some() && !is_low { 32.0 } else { font };
        let size = size * (area.w / chip_size(&tag.text, size).0).min(1.0);
        let [one, other] = match is_low {
            true => [
                (area.x - 66.0, area.y),
                (area.x + (chip_size(&tag.text, size).0 / 2.0 - 30.0).max(40.0), area.y),
            ],
            false => [(area.x, area.top() + 8.0), (area.x, area.y + 10.0)],
        };
        vec![text("dim bold", one, font, title), draw_chip(tag, other, size)]
    }

    /// Draws a line chart of each node's value by round.
    pub(super) fn draw_value_chart(
        &mut self,
        lines: &[(NodeId, Vec<f64>)],
        changes: usize,
        area: &Rect,
    ) -> Vec<Shape> {
        let font = (self.positions.sizes.font - 1.5).max(FONT_SIZE_MIN);
        let all = || lines.iter().flat_map(|(_, levels)| levels.iter().copied());
        let (least, most) = (all().fold(f64::INFINITY, f64::min), all().fold(f64::NEG_INFINITY, f64::max));
        let plot = Rect::from_corners(
            (area.left() + 70.0, area.top() + 10.0),
            (area.right() - 8.0, area.bottom() - 30.0),
        );
        let point = |(change, level): (usize, &f64)| {
            (
                plot.left() + plot.w * change as f64 / changes as f64,
                plot.bottom() - plot.h * (level - least) / (most - least).max(1e-9),
            )
        };
        let axis = [
            (plot.left(), plot.top()),
            (plot.left(), plot.bottom() + 8.0),
            (plot.right(), plot.bottom() + 8.0),
        ];
        let title = said!(self.formatter.lang, "values by round");
        let mut shapes = vec![
            Shape::path("sc-axis", polyline_path(axis)),
            text("dim", (area.x, area.bottom() - 8.0), font, title),
        ];
        let mean = lines.iter().filter_map(|(_, levels)| levels.first()).sum::<f64>() / lines.len() as f64;
        if least < most {
            let ((_, y), mean) = (point((0, &mean)), (mean * 100.0).round() / 100.0);
            shapes.push(Shape::path("sc-axis mean", polyline_path([(plot.left(), y), (plot.right(), y)])));
            shapes.push(text(
                "dim end rimmed",
                (plot.right(), y - 16.0),
                font,
                said!(self.formatter.lang, "mean {mean}", mean),
            ));
        }
        let mut names = LabelPlacer::new(self.positions.bounds());
        for (node, levels) in lines {
            let points: Vec<_> = levels.iter().enumerate().map(point).collect();
            let (Some(first), Some(last)) = (points.first(), points.last()) else { continue };
            let name = format!("{} {}", self.short_name(*node, 34.0), (levels[0] * 10.0).round() / 10.0);
            let mut inside = vec![
                Shape::path("sc-level", polyline_path(points.iter().copied())),
                Shape::circle("sc-step on", *last, 4.0),
            ];
            // Names that would overlap move aside, and are left out where that does not help.
            let heights = [0.0, 0.5, -0.5, 1.0, -1.0].map(|by| (first.0 - 36.0, first.1 + by * font));
            let free = names.reserve_first_free((58.0, font * 0.9), heights);
            inside.extend(
                free.map(|at| fitted_text("hued bold end", (first.0 - 7.0, at.y), font, 62.0, &name)),
            );
            shapes.push(with_highlight_keys(
                Shape::group(format!("hue-{}", node.0 % HUES + 1), inside),
                &node.to_string(),
            ));
        }
        shapes
    }
}
