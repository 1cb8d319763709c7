//! Draws server labels and captions, which [`LabelPlacer`](super::room::LabelPlacer) positions.

use super::primitives::{chips_width, draw_chips, fitting_font_size, polyline_path, rect, text};
use super::room::{LabelPlacement, PlacementRequest};
use super::{DrawingBuilder, translated};
use crate::draw::Shape;
use crate::sim::Health;
use crate::view::scene::actors::{FormattedCardRow, SceneNode};
use crate::view::scene::geometry::{FONT_SIZE_MIN, Point, Rect, estimate_text_width};
use crate::view::scene::positions::NARROW_WIDTH_PX;
use crate::view::scene::site_layout::SERVER_WIDTH_EM_MIN;

/// The heights of a line of text and of a row of chips, as multiples of the font size.
const LINE_HEIGHT_EM: f64 = 1.15;
const CHIP_ROW_HEIGHT_EM: f64 = 1.9;

impl DrawingBuilder<'_> {
    pub(super) fn draw_server_labels(&mut self, has_steppers: bool) -> Shape {
        let places = self.positions;
        let servers = self.scene.nodes.iter().filter(|actor| places.is_round(actor.id));
        let note = |actor: &SceneNode| {
            let shapes = self.draw_server_label(actor, has_steppers).unwrap_or_default();
            translated(
                Shape::group(format!("words hue-{}", actor.hue), shapes),
                places.node_bounds(actor.id).centre(),
            )
        };
        Shape::group("node-words", servers.map(note).collect())
    }

    /// Draws a server's chips, role and epoch, relative to its centre. They go below the server unless something is
    /// in the way.
    fn draw_server_label(&mut self, actor: &SceneNode, has_steppers: bool) -> Option<Vec<Shape>> {
        let (body, is_voter) = (self.positions.node_bounds(actor.id), self.scene.shows_epochs_and_votes);
        let font = (self.positions.sizes.font - if is_voter { 0.0 } else { 1.0 }).max(FONT_SIZE_MIN);
        let mut tags: Vec<_> = actor.card_rows.iter().flat_map(|line| line.tags.clone()).take(3).collect();
        let tail = self
            .scene
            .log_tails
            .iter()
            .find(|(node, _)| *node == actor.id && self.positions.side_panel.is_none());
        if let Some((_, tail)) = tail.filter(|(_, tail)| !tail.is_empty()) {
            tags.clone_from(tail);
        }
        let is_narrow = tail.is_some() || !self.positions.sites.is_empty();
        while is_narrow
            && tags.len() > 1
            && chips_width(&tags, font) > body.w.max(SERVER_WIDTH_EM_MIN * self.positions.sizes.font)
        {
            tags.remove(0);
        }
        let class = match actor.health == Health::Up && !actor.has_stalled_disk {
            true if actor.role_rank > 0 => "rimmed hued bold",
            true => "rimmed dim",
            false => "rimmed bad bold",
        };
        // When a card is reduced to a circle, a figure has no other way to show its contents, so keep its last rows
        // as text.
        let keeps_rows =
            self.positions.uses_plain_circles && self.scene.is_figure && !actor.card_rows.is_empty();
        let rows: Vec<String> = actor
            .card_rows
            .iter()
            .filter(|_| keeps_rows)
            .filter_map(FormattedCardRow::accessible_text)
            .collect();
        tags.retain(|_| !keeps_rows);
        let epoch =
            actor.epoch.as_ref().filter(|_| !self.positions.is_compact && !self.has_epoch_inside(actor));
        let lines = [
            (actor.role.as_ref(), class),
            (epoch, "rimmed dim"),
            (rows.iter().nth_back(1), "rimmed"),
            (rows.last(), "rimmed"),
        ];
        let lines = || lines.iter().filter_map(|(words, class)| Some(((*words)?, *class)));
        let is_fixed = self.scene.is_live && !is_voter;
        let size_of =
            |words: &str| fitting_font_size(words, font, body.w + if is_fixed { 30.0 } else { 80.0 });
        let bare = lines().fold((0.0, 0.0), |(wide, high), (words, _)| {
            (estimate_text_width(words, size_of(words)).max(wide), high + font * LINE_HEIGHT_EM)
        });
        let row = (
            chips_width(&tags, font).min(body.w + 100.0),
            if tags.is_empty() { 0.0 } else { font * CHIP_ROW_HEIGHT_EM },
        );
        // In a live run, roles and chips come and go, so each has a line of its own.
        let bare = if is_fixed && !tags.is_empty() { (bare.0, font * LINE_HEIGHT_EM) } else { bare };
        let full = (bare.0.max(row.0), bare.1 + row.1);
        if self.positions.uses_plain_circles && !keeps_rows || full.1 == 0.0 {
            return None;
        }
        let top = body.bottom() + if has_steppers { 32.0 } else { 4.0 };
        // These rows go on the outer side, because the arrows run vertically.
        let outwards = ((body.w + full.0) / 2.0 + 4.0).copysign(body.x + 1.0 - self.positions.size.0 / 2.0);
        let centre = if keeps_rows { (body.x + outwards, body.y) } else { (body.x, top + full.1 / 2.0) };
        let area = Rect::from_centre(centre, full).clamped_to(&self.positions.bounds());
        // A vote label or a live run's label stays next to its server, even if it covers part of a partition line.
        let stays = is_fixed || is_voter && self.label_placer.is_free(&area.expanded(-1.0));
        let (form, LabelPlacement { area, callout }) =
            if stays || self.label_placer.is_free_of_shapes_and_borders(&area.expanded(-1.0)) {
                self.label_placer.reserve_label(area);
                (0, LabelPlacement { area, callout: None })
            } else {
                let sizes = &[full, bare][..1 + usize::from(bare.1 > 0.0 && !is_voter)];
                self.label_placer.place(sizes, &PlacementRequest::near(&[(body.expanded(5.0), true)]))?
            };
        let (x, mut y, mut shapes) = (area.x - body.x, area.top() - body.y, Vec::new());
        shapes.extend(callout.map(|ends| callout_line(ends.map(|(x, y)| (x - body.x, y - body.y)))));
        if form == 0 {
            let offset = if is_fixed { bare.1 } else { 0.0 };
            shapes.extend(draw_chips(
                &tags,
                &Rect::from_centre((x, y + offset + row.1 / 2.0), row),
                0.5,
                font,
            ));
            y += if is_fixed { 0.0 } else { row.1 };
        }
        for (words, class) in lines() {
            shapes.push(text(class, (x, y + font * LINE_HEIGHT_EM / 2.0), size_of(words), words));
            y += font * LINE_HEIGHT_EM;
        }
        Some(shapes)
    }

    /// Draws a title and a detail line in a box. If space is short, the caption shrinks, then drops the detail,
    /// then wraps. Returns `None` if it still does not fit, leaving it to screen readers.
    pub(super) fn draw_caption(
        &mut self,
        class: &str,
        title: &str,
        detail: &str,
        request: &PlacementRequest,
    ) -> Option<Shape> {
        let font = self.positions.sizes.font;
        let [start, end] = split_in_half(title);
        let [second, third] = split_in_half(end);
        let forms = [
            (font, [title, "", "", detail]),
            ((font * 0.85).max(FONT_SIZE_MIN), [title, "", "", detail]),
            (FONT_SIZE_MIN, [title, "", "", ""]),
            (FONT_SIZE_MIN, [start, end, "", ""]),
            (FONT_SIZE_MIN, [start, second, third, ""]),
        ];
        let small = |font: f64| (font - 1.5).max(FONT_SIZE_MIN);
        let sizes = forms.map(|(font, lines)| {
            // Regular-weight Latin text is narrower than the estimate.
            let lean = if detail.is_ascii() { 0.9 } else { 1.0 };
            let wide =
                lines[..3].iter().fold(estimate_text_width(lines[3], small(font)) * lean, |wide, line| {
                    wide.max(estimate_text_width(line, font))
                });
            (
                wide + font * 0.7,
                font * (0.45 + LINE_HEIGHT_EM * lines.iter().filter(|line| !line.is_empty()).count() as f64),
            )
        });
        // A wide picture has room for a callout, which is better than a wrapped title.
        let usual = if self.positions.size.0 < NARROW_WIDTH_PX { 4 } else { 3 };
        let (form, LabelPlacement { area, callout }) =
            self.label_placer.place(&sizes[..usual], request).or_else(|| {
                self.label_placer.place(&sizes[usual..], request).map(|(form, placed)| (usual + form, placed))
            })?;
        let ((font, lines), mut shapes) = (forms[form], Vec::new());
        shapes.extend(callout.map(callout_line));
        shapes.push(rect("", &area, 5.0));
        let mut y = area.top() + font * 0.78;
        for (place, line) in lines.into_iter().enumerate().filter(|(_, line)| !line.is_empty()) {
            let (class, size) = if place < 3 { ("hued bold", font) } else { ("hued", small(font)) };
            shapes.push(text(class, (area.x, y), size, line));
            y += font * LINE_HEIGHT_EM;
        }
        Some(Shape::group(format!("sc-caption {class}"), shapes))
    }
}

/// Splits text into two lines, as close to the middle as possible.
fn split_in_half(text: &str) -> [&str; 2] {
    let breaks = text.char_indices().filter(|(_, letter)| matches!(letter, ' ' | '：' | '，'));
    let middle = breaks
        .map(|(place, letter)| place + letter.len_utf8())
        .min_by_key(|place| place.abs_diff(text.len() / 2));
    let (start, end) = text.split_at(middle.unwrap_or(text.len()));
    [start.strip_suffix("· ").unwrap_or(start).trim(), end.strip_prefix("· ").unwrap_or(end)]
}

fn callout_line(ends: [Point; 2]) -> Shape {
    Shape::path("sc-callout", polyline_path(ends))
}
