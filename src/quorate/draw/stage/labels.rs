//! Draws server labels and captions, which [`LabelPlacer`](super::room::LabelPlacer) positions.

use super::parts::{chips, chips_width, fitted, rect, text, way};
use super::room::{Placement, Request};
use super::{Sheet, moved};
use crate::draw::Shape;
use crate::sim::Health;
use crate::view::scene::actors::{Actor, Line};
use crate::view::scene::geometry::{LEGIBLE, Point, Rect, width};
use crate::view::scene::places::NARROW;
use crate::view::scene::plots::SEAT;

/// The heights of a line of text and of a row of chips, as multiples of the font size.
const LEADING: f64 = 1.15;
const CHIPS: f64 = 1.9;

impl Sheet<'_> {
    pub(super) fn notes(&mut self, has_steppers: bool) -> Shape {
        let places = self.places;
        let servers = self.scene.actors.iter().filter(|actor| places.is_round(actor.id));
        let note = |actor: &Actor| {
            let shapes = self.note(actor, has_steppers).unwrap_or_default();
            moved(Shape::group(format!("words hue-{}", actor.hue), shapes), places.body(actor.id).centre())
        };
        Shape::group("node-words", servers.map(note).collect())
    }

    /// Draws a server's chips, role and epoch, relative to its centre. They go below the server unless something is
    /// in the way.
    fn note(&mut self, actor: &Actor, has_steppers: bool) -> Option<Vec<Shape>> {
        let (body, is_voter) = (self.places.body(actor.id), self.scene.has_voters);
        let font = (self.places.sizes.font - if is_voter { 0.0 } else { 1.0 }).max(LEGIBLE);
        let mut tags: Vec<_> = actor.lines.iter().flat_map(|line| line.tags.clone()).take(3).collect();
        let tail = self.scene.tails.iter().find(|(node, _)| *node == actor.id && self.places.aside.is_none());
        if let Some((_, tail)) = tail.filter(|(_, tail)| !tail.is_empty()) {
            tags.clone_from(tail);
        }
        let is_narrow = tail.is_some() || !self.places.sites.is_empty();
        while is_narrow
            && tags.len() > 1
            && chips_width(&tags, font) > body.w.max(SEAT * self.places.sizes.font)
        {
            tags.remove(0);
        }
        let class = match actor.health {
            Health::Up if actor.rank > 0 => "rimmed hued bold",
            Health::Up => "rimmed dim",
            Health::Paused | Health::Crashed => "rimmed bad bold",
        };
        // When a card is reduced to a circle, a figure has no other way to show its contents, so keep its last rows
        // as text.
        let keeps_rows = self.places.is_plain && self.scene.is_figure && !actor.lines.is_empty();
        let rows: Vec<String> = actor.lines.iter().filter(|_| keeps_rows).filter_map(Line::spoken).collect();
        tags.retain(|_| !keeps_rows);
        let epoch = actor.epoch.as_ref().filter(|_| !self.places.is_tight);
        let lines = [
            (actor.role.as_ref(), class),
            (epoch, "rimmed dim"),
            (rows.iter().nth_back(1), "rimmed"),
            (rows.last(), "rimmed"),
        ];
        let lines = || lines.iter().filter_map(|(words, class)| Some(((*words)?, *class)));
        let size_of = |words: &str| fitted(words, font, body.w + 80.0);
        let bare = lines().fold((0.0, 0.0), |(wide, high), (words, _)| {
            (width(words, size_of(words)).max(wide), high + font * LEADING)
        });
        let row =
            (chips_width(&tags, font).min(body.w + 100.0), if tags.is_empty() { 0.0 } else { font * CHIPS });
        let full = (bare.0.max(row.0), bare.1 + row.1);
        if self.places.is_plain && !keeps_rows || full.1 == 0.0 {
            return None;
        }
        let top = body.bottom() + if has_steppers { 32.0 } else { 4.0 };
        // These rows go on the outer side, because the arrows run vertically.
        let outwards = ((body.w + full.0) / 2.0 + 4.0).copysign(body.x + 1.0 - self.places.size.0 / 2.0);
        let centre = if keeps_rows { (body.x + outwards, body.y) } else { (body.x, top + full.1 / 2.0) };
        let area = Rect::at(centre, full).within(&self.places.whole());
        // A vote label stays next to its server, even if it covers part of a partition line.
        let stays = is_voter && self.room.is_free(&area.grown(-1.0));
        let (form, Placement { area, callout }) = if stays || self.room.is_clear(&area.grown(-1.0)) {
            self.room.take_label(area);
            (0, Placement { area, callout: None })
        } else {
            let sizes = &[full, bare][..1 + usize::from(bare.1 > 0.0 && !is_voter)];
            self.room.place(sizes, &Request::near(&[(body.grown(5.0), true)]))?
        };
        let (x, mut y, mut shapes) = (area.x - body.x, area.top() - body.y, Vec::new());
        shapes.extend(callout.map(|ends| callout_line(ends.map(|(x, y)| (x - body.x, y - body.y)))));
        if form == 0 {
            shapes.extend(chips(&tags, &Rect::at((x, y + row.1 / 2.0), row), 0.5, font));
            y += row.1;
        }
        for (words, class) in lines() {
            shapes.push(text(class, (x, y + font * LEADING / 2.0), size_of(words), words));
            y += font * LEADING;
        }
        Some(shapes)
    }

    /// Draws a title and a detail line in a box. If space is short, the caption shrinks, then drops the detail,
    /// then wraps. Returns `None` if it still does not fit, leaving it to screen readers.
    pub(super) fn caption(
        &mut self,
        class: &str,
        title: &str,
        detail: &str,
        request: &Request,
    ) -> Option<Shape> {
        let font = self.places.sizes.font;
        let [start, end] = halves(title);
        let [second, third] = halves(end);
        let forms = [
            (font, [title, "", "", detail]),
            ((font * 0.85).max(LEGIBLE), [title, "", "", detail]),
            (LEGIBLE, [title, "", "", ""]),
            (LEGIBLE, [start, end, "", ""]),
            (LEGIBLE, [start, second, third, ""]),
        ];
        let small = |font: f64| (font - 1.5).max(LEGIBLE);
        let sizes = forms.map(|(font, lines)| {
            // Regular-weight Latin text is narrower than the estimate.
            let lean = if detail.is_ascii() { 0.9 } else { 1.0 };
            let wide = lines[..3]
                .iter()
                .fold(width(lines[3], small(font)) * lean, |wide, line| wide.max(width(line, font)));
            (
                wide + font * 0.7,
                font * (0.45 + LEADING * lines.iter().filter(|line| !line.is_empty()).count() as f64),
            )
        });
        // A wide picture has room for a callout, which is better than a wrapped title.
        let usual = if self.places.size.0 < NARROW { 4 } else { 3 };
        let (form, Placement { area, callout }) =
            self.room.place(&sizes[..usual], request).or_else(|| {
                self.room.place(&sizes[usual..], request).map(|(form, placed)| (usual + form, placed))
            })?;
        let ((font, lines), mut shapes) = (forms[form], Vec::new());
        shapes.extend(callout.map(callout_line));
        shapes.push(rect("", &area, 5.0));
        let mut y = area.top() + font * 0.78;
        for (place, line) in lines.into_iter().enumerate().filter(|(_, line)| !line.is_empty()) {
            let (class, size) = if place < 3 { ("hued bold", font) } else { ("hued", small(font)) };
            shapes.push(text(class, (area.x, y), size, line));
            y += font * LEADING;
        }
        Some(Shape::group(format!("sc-caption {class}"), shapes))
    }
}

/// Splits text into two lines, as close to the middle as possible.
fn halves(text: &str) -> [&str; 2] {
    let breaks = text.char_indices().filter(|(_, letter)| matches!(letter, ' ' | '：' | '，'));
    let middle = breaks
        .map(|(place, letter)| place + letter.len_utf8())
        .min_by_key(|place| place.abs_diff(text.len() / 2));
    let (start, end) = text.split_at(middle.unwrap_or(text.len()));
    [start.strip_suffix("· ").unwrap_or(start).trim(), end.strip_prefix("· ").unwrap_or(end)]
}

fn callout_line(ends: [Point; 2]) -> Shape {
    Shape::path("sc-callout", way(ends))
}
