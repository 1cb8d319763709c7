//! Draws the side panel next to the nodes, which shows their logs, the chosen value or a chart of their values.

use super::parts::{
    chip, chip_class, chip_size, chips, chips_width, fitted, has_room, rect, squeezed, text, tie, way,
};
use super::room::Room;
use super::{PAINTERS, Sheet};
use crate::draw::Shape;
use crate::model::picture::Logs;
use crate::model::{NodeId, said};
use crate::view::HUES;
use crate::view::scene::aside::{Aside, LogRow, Slot, Table};
use crate::view::scene::geometry::{LEGIBLE, Rect, shortened, width};
use crate::view::scene::places::NAME_MAX;
use crate::view::scene::wording::{CHANGES, Fill, Tag};

impl Sheet<'_> {
    pub(super) fn aside(&mut self) -> Shape {
        let Some(area) = self.places.aside else {
            return Shape::group("", PAINTERS.get().map(|late| (late.tails)(self)).unwrap_or_default());
        };
        self.room.take_label(Rect { w: area.w + 6.0, ..area });
        Shape::group(
            "sc-aside",
            match &self.scene.aside {
                Aside::Nothing => Vec::new(),
                Aside::Logs(table) => self.logs(table, &area),
                Aside::Chosen(value) => self.chosen(value.as_ref(), &area),
                Aside::Levels(lines, changes) => super::PAINTERS
                    .get()
                    .map(|late| (late.levels)(self, lines, *changes, &area))
                    .unwrap_or_default(),
                Aside::Stakes(stakes) => {
                    PAINTERS.get().map(|late| (late.stakes)(self, stakes, &area)).unwrap_or_default()
                }
            },
        )
    }

    /// Adds screen-reader text for the log entries shown next to each node. In an embedded figure, also returns the
    /// shapes of their legend if there is room.
    pub(super) fn tails(&mut self) -> Vec<Shape> {
        let (scene, (wide, high)) = (self.scene, self.places.size);
        let has_chips = !self.places.is_plain && scene.tails.iter().any(|(_, tail)| !tail.is_empty());
        let (Aside::Logs(table), true) = (&scene.aside, has_chips) else { return Vec::new() };
        table.rows.iter().for_each(|row| self.speak_of(row, 0));
        if !scene.is_figure || scene.sites.is_empty() || table.keys.is_empty() {
            return Vec::new();
        }
        let mut table = table.clone();
        table.keys.retain(|(_, sample)| sample.is_some());
        let needed: f64 = table.keys.iter().map(|(words, _)| width(words, LEGIBLE) + 22.0).sum();
        let area = Rect::at((wide / 2.0, high - 9.0), (needed, 14.0));
        self.room.take_label(area);
        self.legend(&table, &area)
    }

    /// Draws the logs as a table, with one column for each recent index.
    fn logs(&mut self, table: &Table, area: &Rect) -> Vec<Shape> {
        let (sizes, lang) = (self.places.sizes, self.words.lang);
        let font = sizes.font;
        let longest = table.rows.iter().map(|row| width(self.name(row.node), 1.0)).fold(0.0, f64::max);
        let names =
            (longest * (font + 1.0)).max(font * 2.1).min(96.0).max(longest.min(NAME_MAX) * LEGIBLE * 0.95);
        let left = area.left() + names + font * 0.9;
        let slots = || table.rows.iter().flat_map(|row| row.slots.iter().zip(table.first..));
        let has_changes =
            slots().any(|(slot, _)| matches!(slot, Slot::Entry(tag, _) if tag.text.contains(CHANGES)));
        let wide = sizes.slot.0 * if has_changes { 1.45 } else { 1.0 };
        let weights = self.words.weights_entry();
        // Widen the columns so that values and weight changes are not truncated. An entry with a value has two
        // space-separated `ties`, for the value and the epoch.
        let wide = slots().fold(wide, |wide, (slot, _)| match slot {
            Slot::Entry(tag, _) if tag.ties.contains(' ') || tag.text == weights => {
                wide.max(width(&tag.text, 1.0).min(NAME_MAX) * LEGIBLE + 8.0)
            }
            Slot::Empty | Slot::Hole | Slot::Missing | Slot::Compacted | Slot::Entry(..) => wide,
        });
        let columns = (((area.right() - left) / wide) as u32).clamp(1, table.last + 6 - table.first);
        let columns = if table.is_given { columns.max(table.last) } else { columns };
        let columns = columns.min(crate::view::scene::aside::COLUMNS_MAX);
        // Once the first entry no longer fits, reserve the last column for the next entry.
        let end = table.last + u32::from(columns > 2 && !self.scene.is_figure);
        let first = if table.last <= columns { 1 } else { end + 1 - columns }.max(table.first);
        let pitch = ((area.right() - left) / f64::from(columns)).min(wide * 1.25);
        let x = |index: u32| left + (f64::from(index - first) + 0.5) * pitch;
        let [head, foot] = [font * if self.places.is_tight { 1.6 } else { 1.85 }; 2];
        let high = (area.h - head - foot) / table.rows.len() as f64;
        let top = area.top() + head / 2.0 - 2.0;
        let mut shapes = vec![text("dim bold start", (area.left(), top), font, said!(lang, "log"))];
        shapes.extend(
            (first..first + columns)
                .filter(|_| table.has_indices)
                .map(|index| text("dim", (x(index), top), font - 2.5, index.to_string())),
        );
        for (row, place) in table.rows.iter().zip(0_u8..) {
            let y = area.top() + head + (f64::from(place) + 0.5) * high;
            let name = squeezed("bold start", (area.left(), y), font + 1.0, names, self.name(row.node));
            let mut inside = vec![tie(name, &row.node.to_string())];
            for index in first..first + columns {
                let cell =
                    Rect::at((x(index), y), (pitch - 5.0 * sizes.scale, high - (high * 0.16).max(3.0)));
                let slot = row.slots.get((index - table.first) as usize).unwrap_or(&Slot::Empty);
                inside.push(match slot {
                    // If a log ends before the first visible column, show its last index.
                    Slot::Empty if index == first && row.last + 1 < first => {
                        text("dim", cell.centre(), font - 3.0, format!("‹ {}", row.last))
                    }
                    Slot::Empty | Slot::Hole | Slot::Missing | Slot::Compacted | Slot::Entry(..) => {
                        self.slot(slot, &cell)
                    }
                });
            }
            shapes.push(Shape::group(if row.is_down { "sc-log down" } else { "sc-log" }, inside));
            self.speak_of(row, first - table.first);
        }
        let stored = self.scene.quorums.shown.iter().filter_map(|quorum| quorum.slot);
        // A hole blocks all later entries, so outline its column instead.
        let hole =
            slots().find(|(slot, index)| **slot == Slot::Hole && *index >= first).map(|(_, index)| index);
        let framed = stored.filter(|_| hole.is_none()).chain(hole);
        for index in framed.filter(|index| (first..first + columns).contains(index)) {
            let column =
                Rect::at((x(index), area.y + (head - foot) / 2.0), (pitch + 1.0, area.h - head - foot + 3.0));
            shapes.push(rect("sc-column", &column, 10.0));
        }
        if table.last > 0 {
            shapes.extend(
                self.legend(table, &Rect::at((area.x, area.bottom() - foot / 2.0 + 3.0), (area.w, foot))),
            );
        }
        shapes
    }

    fn slot(&self, slot: &Slot, cell: &Rect) -> Shape {
        let (font, corner) = (self.places.sizes.font, (cell.h * 0.22).min(9.0));
        let marked = |class: &str, mark: String| {
            Shape::group(
                class,
                vec![
                    rect("", cell, corner),
                    text("", cell.centre(), fitted(&mark, font - 2.0, cell.w - 5.0), mark),
                ],
            )
        };
        match slot {
            Slot::Empty => rect("sc-track", cell, corner),
            Slot::Hole => marked("sc-chip void", said!(self.words.lang, "hole")),
            Slot::Missing => marked("sc-chip dashed failed", "✕".to_owned()),
            Slot::Compacted => marked("sc-chip hollow hue-0", "…".to_owned()),
            Slot::Entry(tag, stamp) => {
                let is_low = cell.h < 30.0 || stamp.is_empty();
                let beside = if is_low { width(&tag.text, LEGIBLE) } else { 0.0 };
                let stamp = if has_room(stamp, cell.w - 2.0 - beside) { stamp.as_str() } else { "" };
                let taken = if is_low { width(stamp, LEGIBLE) + 1.0 } else { 0.0 };
                let room = cell.w - 3.0 - taken;
                let size = fitted(&tag.text, font + 1.0, room);
                let (value, epoch) = match is_low {
                    true => (
                        (cell.x - taken / 2.0, cell.y - 1.0),
                        (cell.x + (width(&tag.text, size) + 1.0) / 2.0, cell.y + cell.h * 0.16),
                    ),
                    false => ((cell.x, cell.y - cell.h * 0.18), (cell.x, cell.y + cell.h * 0.27)),
                };
                let inside = vec![
                    rect("", cell, corner),
                    squeezed("", value, size, room.max(cell.w - 3.0), &tag.text),
                    text(
                        "stamp",
                        epoch,
                        if self.scene.has_voters && !is_low { font } else { LEGIBLE },
                        stamp,
                    ),
                ];
                tie(Shape::group(chip_class(tag), inside), &tag.ties)
            }
        }
    }

    /// Draws the legend that explains filled and dashed entries and their subscripts.
    fn legend(&self, table: &Table, area: &Rect) -> Vec<Shape> {
        let lang = self.words.lang;
        let epoch = if self.words.layout.logs == Logs::Counters {
            "zxid"
        } else {
            self.words.spec.epoch.name.get(lang)
        };
        let number = match table.is_given {
            true => said!(lang, "number: {epoch}", epoch),
            false => said!(lang, "subscript: {epoch}", epoch),
        };
        let is_pale = |slot: &Slot| matches!(slot, Slot::Entry(tag, _) if tag.fill == Fill::Pale);
        let solid = (said!(lang, "committed"), Some("solid"));
        let dashed = (said!(lang, "uncommitted"), Some("dashed"));
        // Keys that do not fit are omitted. Pale entries are harder to guess than dashed ones, so they come first.
        let usual = match table.rows.iter().flat_map(|row| &row.slots).any(is_pale) {
            true => vec![solid, (said!(lang, "committed elsewhere"), Some("pale")), dashed],
            false => vec![solid, dashed, (number, None)],
        };
        let keys = if table.keys.is_empty() { usual } else { table.keys.clone() };
        let all: String = keys.iter().map(|(words, _)| words.as_str()).collect();
        let font = fitted(&all, self.places.sizes.font - 2.0, (area.w - 76.0) / 0.92);
        let (mut shapes, mut x) = (Vec::new(), area.left());
        for (words, class) in keys {
            if !has_room(&words, self.places.size.0 - x - if class.is_some() { 20.0 } else { 0.0 }) {
                continue;
            }
            if let Some(class) = class {
                shapes.push(Shape::group(
                    format!("sc-chip hue-0 {class}"),
                    vec![rect("", &Rect::at((x + 8.0, area.y), (15.0, 12.0)), 3.0)],
                ));
                x += 20.0;
            }
            let wide = width(&words, font) * 0.92;
            shapes.push(text("dim start", (x, area.y), font, words));
            x += wide + 7.0;
        }
        shapes
    }

    fn speak_of(&mut self, row: &LogRow, skipped: u32) {
        let (lang, node) = (self.words.lang, self.name(row.node));
        let entry = |slot: &Slot| match slot {
            Slot::Empty | Slot::Missing | Slot::Compacted => None,
            Slot::Hole => Some(said!(lang, "hole")),
            Slot::Entry(tag, _) if tag.fill != Fill::Dashed => Some(tag.text.clone()),
            Slot::Entry(tag, _) => Some(said!(lang, "{entry} (not committed)", entry = tag.text)),
        };
        let entries: Vec<String> = row.slots.iter().skip(skipped as usize).filter_map(entry).collect();
        if !entries.is_empty() {
            let (entries, last) = (entries.join(lang.marks().list), row.last);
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
    pub(super) fn short_log(&mut self, table: &Table, row: &Rect) -> Vec<Shape> {
        let (font, label) = (self.places.sizes.font - 0.5, said!(self.words.lang, "log"));
        let rest =
            Rect::between((row.left() + width(&label, font) + 10.0, row.top()), (row.right(), row.bottom()));
        let slots = table.rows.iter().flat_map(|row| &row.slots);
        let mut tags: Vec<Tag> = slots
            .filter_map(|slot| if let Slot::Entry(tag, _) = slot { Some(tag.clone()) } else { None })
            .collect();
        while tags.len() > 1 && chips_width(&tags, font) > rest.w * 1.1 {
            tags.remove(0);
        }
        table.rows.iter().for_each(|row| self.speak_of(row, 0));
        std::iter::once(text("dim start", (row.left(), row.y), font, label))
            .chain(chips(&tags, &rest, 1.0, font))
            .collect()
    }

    fn chosen(&mut self, value: Option<&Tag>, area: &Rect) -> Vec<Shape> {
        let (font, lang) = (self.places.sizes.font + 1.0, self.words.lang);
        let (title, nothing) = (said!(lang, "chosen"), Tag::new(said!(lang, "nothing yet"), 0, Fill::Dashed));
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
        vec![text("dim bold", one, font, title), chip(tag, other, size)]
    }

    /// Draws a line chart of each node's value by round.
    pub(super) fn levels(&mut self, lines: &[(NodeId, Vec<f64>)], changes: usize, area: &Rect) -> Vec<Shape> {
        let font = (self.places.sizes.font - 1.5).max(LEGIBLE);
        let all = || lines.iter().flat_map(|(_, levels)| levels.iter().copied());
        let (least, most) = (all().fold(f64::INFINITY, f64::min), all().fold(f64::NEG_INFINITY, f64::max));
        let plot = Rect::between(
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
        let title = said!(self.words.lang, "values by round");
        let mut shapes =
            vec![Shape::path("sc-axis", way(axis)), text("dim", (area.x, area.bottom() - 8.0), font, title)];
        let mean = lines.iter().filter_map(|(_, levels)| levels.first()).sum::<f64>() / lines.len() as f64;
        if least < most {
            let ((_, y), mean) = (point((0, &mean)), (mean * 100.0).round() / 100.0);
            shapes.push(Shape::path("sc-axis mean", way([(plot.left(), y), (plot.right(), y)])));
            shapes.push(text(
                "dim end rimmed",
                (plot.right(), y - 16.0),
                font,
                said!(self.words.lang, "mean {mean}", mean),
            ));
        }
        let mut names = Room::new(self.places.whole());
        for (node, levels) in lines {
            let points: Vec<_> = levels.iter().enumerate().map(point).collect();
            let (Some(first), Some(last)) = (points.first(), points.last()) else { continue };
            let name =
                format!("{} {}", shortened(self.name(*node), font, 40.0), (levels[0] * 10.0).round() / 10.0);
            let mut inside = vec![
                Shape::path("sc-level", way(points.iter().copied())),
                Shape::circle("sc-step on", *last, 4.0),
            ];
            // Names that would overlap move aside, and are left out where that does not help.
            let heights = [0.0, 0.5, -0.5, 1.0, -1.0].map(|by| (first.0 - 36.0, first.1 + by * font));
            let free = names.first((58.0, font * 0.9), heights);
            inside.extend(free.map(|at| squeezed("hued bold end", (first.0 - 7.0, at.y), font, 62.0, &name)));
            shapes.push(tie(Shape::group(format!("hue-{}", node.0 % HUES + 1), inside), &node.to_string()));
        }
        shapes
    }
}
