//! Draws the groups, nodes and clients of a scene.

use super::primitives::{
    chips_width, draw_chips, fitted_text, fitting_font_size, polyline_path, rect, shorten_chip_text, text,
    text_fits, with_highlight_keys,
};
use super::{DrawingBuilder, InteractiveItem, LAZY_PAINTERS, TapTarget, translated};
use crate::draw::{Shape, round};
use crate::model::picture::{GroupArrangement as Pattern, GroupFrame, NodeShape};
use crate::model::{NodeId, NodeSet, said};
use crate::sim::Health;
use crate::view::scene::actors::{FormattedCardRow, SceneNode};
use crate::view::scene::geometry::{FONT_SIZE_MIN, Point, Rect, estimate_text_width, shorten_name};

impl DrawingBuilder<'_> {
    /// Draws the groups' titles, boxes and footers, and the connecting lines of grids and trees.
    pub(super) fn draw_groups(&mut self) -> Shape {
        let (sizes, mut shapes) = (self.positions.sizes, Vec::new());
        let versioned = LAZY_PAINTERS.get().filter(|_| {
            self.formatter.layout.snapshot_read_rule.is_some() && !self.positions.uses_plain_circles
        });
        for (group, area) in self.scene.groups.iter().zip(&self.positions.groups) {
            // When nodes are arranged by site, only a group's footer has an area.
            if area.w == 0.0 {
                shapes.extend(self.draw_quorum_structure(&group.group.places, group.group.nodes));
                continue;
            }
            let is_boxed = group.group.frame != GroupFrame::None;
            if is_boxed {
                shapes.push(rect("sc-box", area, 16.0));
                self.label_placer.add_box(area);
            }
            if let Some(title) = &group.title {
                let wide = estimate_text_width(title, sizes.font + 1.0);
                let x = if is_boxed { area.left() + sizes.box_padding + wide / 2.0 } else { area.x };
                let at = (x, area.top() + sizes.title_height * if is_boxed { 0.6 } else { 0.3 });
                let label = Rect::from_centre(at, (wide + 6.0, sizes.font * 1.3))
                    .clamped_to(&self.positions.bounds());
                self.label_placer.reserve_label(label);
                shapes.push(text("dim bold", label.centre(), sizes.font + 1.0, title));
            }
            shapes.extend(self.draw_quorum_structure(&group.group.places, group.group.nodes));
            if self.positions.uses_plain_circles || versioned.is_some() {
                continue;
            }
            let high = sizes.row_height + 3.0;
            let mut row = Rect::from_centre(
                (area.x, area.bottom() - sizes.box_padding / 2.0 - high / 2.0),
                (area.w - 2.0 * sizes.box_padding, high),
            );
            let lines: Vec<&FormattedCardRow> = self
                .visible_rows(
                    &group.footer_rows,
                    self.positions.card_rows_max - usize::from(group.log.is_some()),
                )
                .collect();
            for line in lines.into_iter().rev() {
                shapes.extend(self.draw_card_row(line, &row));
                self.label_placer.reserve_label(row);
                self.drawing.spoken.extend(
                    line.accessible_text()
                        .zip(group.title.as_ref())
                        .map(|(line, title)| format!("{title}: {line}")),
                );
                row.y -= high;
            }
            if let Some(table) = &group.log {
                shapes.extend(self.draw_log_tail(table, &row));
                self.label_placer.reserve_label(row);
            }
        }
        shapes.extend(versioned.map(|late| (late.draw_versions)(self)).unwrap_or_default());
        Shape::group("sc-groups", shapes)
    }

    /// Draws the lines that show the structure of a grid, tree or wheel quorum system. Returns `None` for other
    /// arrangements.
    fn draw_quorum_structure(&self, pattern: &Pattern, nodes: NodeSet) -> Option<Shape> {
        let centres: Vec<Point> =
            nodes.iter().map(|node| self.positions.node_bounds(node).centre()).collect();
        let joined = |place: usize| match pattern {
            Pattern::Tree => Some((place - 1) / 2),
            Pattern::Wheel => Some(0),
            Pattern::Rows(_) => Some(place - 1).filter(|left| centres[*left].1 == centres[place].1),
            Pattern::Line | Pattern::Ring | _ => None,
        };
        let lines: String = (1..centres.len())
            .filter_map(|place| Some(polyline_path([centres[joined(place)?], centres[place]])))
            .collect();
        (!lines.is_empty()).then(|| Shape::path("sc-structure", lines))
    }

    pub(super) fn draw_nodes(&mut self, shown: NodeSet, accused: NodeSet, has_steppers: bool) {
        for (actor, (area, body)) in self.scene.nodes.iter().zip(&self.positions.node_shapes) {
            let own = Rect::from_centre((0.0, 0.0), (area.w, area.h));
            let corner = if *body == NodeShape::Server { area.h } else { 14.0 };
            let mut shapes = vec![rect("node-focus", &own.expanded(5.0), corner + 5.0)];
            if *body == NodeShape::Server {
                shapes.extend(self.draw_server(actor, &own));
                if actor.has_leader_crown {
                    let scale = area.h / 72.0;
                    self.label_placer.reserve(Rect::from_centre(
                        (area.x, area.top() - 14.0 * scale),
                        (28.0 * scale, 22.0 * scale),
                    ));
                }
            } else {
                shapes.extend(self.draw_card(actor, &own, *body));
            }
            shapes.extend(self.draw_vote_dots(actor, &own, *body));
            let health = match actor.health {
                Health::Up => "up",
                Health::Paused => "paused",
                Health::Crashed => "crashed",
            };
            let marks = [
                (actor.is_leader, " leads"),
                (actor.is_byzantine, " lies"),
                (shown.contains(actor.id), " shown"),
                (accused.contains(actor.id), " accused"),
            ];
            let marks: String =
                marks.into_iter().filter_map(|(is_so, class)| is_so.then_some(class)).collect();
            let kind = if *body == NodeShape::Server { "round" } else { "square" };
            let class = format!("node {kind} {health} rank-{} hue-{}{marks}", actor.role_rank, actor.hue);
            let shape = with_highlight_keys(
                translated(Shape::group(class, shapes), area.centre()),
                &actor.id.to_string(),
            );
            let outer = area.expanded(2.0);
            if *body == NodeShape::Server && !self.positions.uses_plain_circles {
                // The corners around a circle stay free.
                self.label_placer.reserve(Rect { w: outer.w - outer.h * 0.28, ..outer });
                self.label_placer.reserve(Rect { h: outer.h * 0.72, ..outer });
            } else {
                self.label_placer.reserve(outer);
            }
            self.drawing.things.push(InteractiveItem {
                target: TapTarget::Node(actor.id),
                name: actor.accessible_name.clone(),
                shape,
            });
        }
        for actor in self
            .scene
            .nodes
            .iter()
            .filter(|actor| has_steppers && !self.positions.uses_plain_circles && !actor.is_twin)
        {
            self.draw_vote_buttons(actor);
        }
    }

    /// Draws one dot per vote on the edge of a node.
    fn draw_vote_dots(&self, actor: &SceneNode, own: &Rect, body: NodeShape) -> impl Iterator<Item = Shape> {
        let (is_shown, scale) =
            (actor.has_vote_dots && !self.positions.uses_plain_circles, self.positions.sizes.scale.max(0.75));
        // Rotate the dots upwards so that they do not cover the epoch.
        let turn = if self.has_epoch_inside(actor) { 0.5 } else { 0.0 };
        (0..if is_shown { actor.weight } else { 0 }).map(move |pip| {
            let along = (f64::from(pip) - f64::from(actor.weight - 1) / 2.0) * 10.0 * scale;
            let (sin, cos) = libm::sincos(along / (own.h / 2.0) - turn);
            let at = match body == NodeShape::Server {
                true => (own.right() - own.h / 2.0 * (1.0 - cos), own.h / 2.0 * sin),
                false => (along, own.top()),
            };
            Shape::circle("node-pip", at, 4.2 * scale)
        })
    }

    pub(super) fn has_epoch_inside(&self, actor: &SceneNode) -> bool {
        (self.scene.is_live || self.scene.shows_epochs_and_votes) && actor.epoch.is_some()
    }

    fn draw_server(&self, actor: &SceneNode, own: &Rect) -> Vec<Shape> {
        let font = self.positions.sizes.font;
        let mut shapes = vec![rect("node-body", own, own.h)];
        // If the vote count does not fit, the node's size and dots still show its weight.
        let has_epoch = self.has_epoch_inside(actor);
        let (votes, class, size) = match has_epoch {
            true if self.scene.shows_epochs_and_votes => (&actor.epoch, "node-epoch bold", font),
            true => (&actor.epoch, "node-votes", font - 1.5),
            false => (&actor.config_label, "node-votes", font - 2.5),
        };
        let votes = votes.as_ref().filter(|_| !self.positions.uses_plain_circles);
        let votes = votes.map(|votes| {
            let duty = votes.split([',', '，']).next().unwrap_or(votes);
            let number = votes.rsplit(' ').next().filter(|_| has_epoch);
            [votes, number.unwrap_or(duty)]
                .into_iter()
                .find(|votes| text_fits(votes, own.w * 0.95))
                .unwrap_or_default()
        });
        let votes = votes.filter(|votes| !votes.is_empty());
        let lift = if has_epoch { 2.0 } else { 0.0 };
        let at = (0.0, if votes.is_some() { -(own.h * 0.12).max(6.0) - lift } else { 0.0 });
        if self.positions.uses_plain_circles {
            let number = actor.name.trim_start_matches(|letter: char| !letter.is_ascii_digit());
            let name = [&actor.name, number].into_iter().find(|name| text_fits(name, own.w - 3.0));
            shapes.extend(name.map(|name| fitted_text("node-name bold", at, 12.0, own.w - 3.0, name)));
        } else {
            shapes.push(fitted_text(
                "node-name bold",
                at,
                font + 3.0,
                own.w - 5.0,
                &self.short_name(actor.id, own.w - 5.0),
            ));
        }
        let at = (0.0, (own.h * 0.19).max(7.0) - lift);
        shapes
            .extend(votes.map(|votes| text(class, at, fitting_font_size(votes, size, own.w * 0.88), votes)));
        shapes.extend(actor.has_leader_crown.then(|| crown((0.0, own.top()), own.h / 72.0)));
        shapes
    }

    /// Adds the buttons that increase and decrease a node's votes.
    fn draw_vote_buttons(&mut self, actor: &SceneNode) {
        let (area, lang, node) = (self.positions.node_bounds(actor.id), self.formatter.lang, &actor.name);
        for (more, sign, x) in [(false, "−", -19.0), (true, "+", 19.0)] {
            let button = Rect::from_centre((area.x + x, area.bottom() + 18.0), (34.0, 27.0));
            let name = match more {
                true => said!(lang, "Add a vote to {node}", node),
                false => said!(lang, "Remove a vote from {node}", node),
            };
            let shape = Shape::group(
                "sc-button",
                vec![rect("", &button, 8.0), text("bold", button.centre(), 17.0, sign)],
            );
            self.label_placer.reserve(button);
            self.drawing.things.push(InteractiveItem {
                target: TapTarget::Votes(actor.id, more),
                name,
                shape,
            });
        }
    }

    fn draw_card(&self, actor: &SceneNode, own: &Rect, body: NodeShape) -> Vec<Shape> {
        let (sizes, is_tight) = (self.positions.sizes, self.positions.is_compact);
        let inner = own.expanded(if is_tight { -8.0 } else { -14.0 } * sizes.scale);
        let mut shapes = Vec::new();
        let mut y = own.top();
        if body == NodeShape::Storage {
            let deep = 12.0 * sizes.scale;
            let [left, top, wide, high, half, deep] =
                [own.left(), own.top() + deep, own.w, own.h - 2.0 * deep, own.w / 2.0, deep].map(round);
            let rim = |sweep: u8, sign: &str| format!("a{half} {deep} 0 0 {sweep} {sign}{wide} 0");
            shapes.push(Shape::path(
                "node-body",
                format!("M{left} {top}v{high}{}v-{high}{}z", rim(0, ""), rim(0, "-")),
            ));
            shapes.push(Shape::path("node-rim", format!("M{left} {top}{}", rim(0, ""))));
            y += 19.0 * sizes.scale;
        } else {
            shapes.push(rect("node-body", own, 14.0 * sizes.scale));
        }
        // The role appears next to the step indicator if there is one, and otherwise beside or below the name in
        // the header.
        let role = actor.role.as_ref().filter(|_| actor.step_progress.is_none() || is_tight);
        let (font, figure) = (sizes.font + 2.0 * sizes.scale * sizes.scale, sizes.font * 1.5);
        let taken = estimate_text_width(&actor.name, font)
            + 8.0
            + if body == NodeShape::Client { figure } else { 0.0 };
        let is_stacked = is_tight || role.is_some_and(|role| !text_fits(role, inner.w - taken));
        let (mut x, line) = (inner.left(), y + sizes.header_height * if is_stacked { 0.35 } else { 0.55 });
        if body == NodeShape::Client {
            shapes.push(person_icon((x + sizes.font * 0.55, line), sizes.font * 0.03));
            x += figure;
        }
        if actor.has_leader_crown && self.scene.is_live {
            shapes.push(crown((0.0, own.top()), sizes.font / 18.0));
        }
        let name = self.short_name(actor.id, (inner.right() - x + 4.0) * 0.9);
        let size = fitting_font_size(&name, font, inner.right() - x);
        let used = x + estimate_text_width(&name, size) + 8.0;
        shapes.push(text("node-name bold start", (x, line), size, name));
        let class = match actor.health == Health::Up && !actor.has_stalled_disk {
            true if actor.role_rank > 0 => "hued bold",
            true => "dim",
            false => "bad bold",
        };
        let (at, room, end) = match is_stacked {
            true => ((inner.left(), y + sizes.header_height * 0.77), inner.w, "start"),
            false => ((inner.right(), line), inner.right() - used, "end"),
        };
        let whole = actor.config_label.iter().chain(role).map(String::as_str).collect::<Vec<_>>().join(" · ");
        // The vote count can be omitted because the dots also show it.
        let note = role.filter(|_| !text_fits(&whole, room)).unwrap_or(&whole);
        if !note.is_empty() && text_fits(note, room) {
            shapes.push(fitted_text(&format!("{class} {end}"), at, sizes.font - 1.5, room, note));
        }
        y += sizes.header_height;
        if let Some((step, count)) = actor.step_progress {
            let y = y + sizes.row_height / 2.0 - 2.0;
            let pitch =
                if is_tight { (inner.w - 14.0) / (count.max(2) - 1) as f64 } else { 20.0 * sizes.scale };
            let dot = |place: usize| (inner.left() + 7.0 + pitch * place as f64, y);
            shapes.push(Shape::path("sc-steps", polyline_path([dot(0), dot(count - 1)])));
            shapes.extend((0..count).map(|place| {
                Shape::circle(
                    if place <= step { "sc-step on" } else { "sc-step" },
                    dot(place),
                    if place == step { 7.0 } else { 4.5 },
                )
            }));
            let room = inner.right() - dot(count - 1).0 - 12.0;
            let role = actor.role.as_ref().filter(|role| !is_tight && text_fits(role, room));
            shapes.extend(role.map(|role| {
                fitted_text(&format!("{class} end"), (inner.right(), y), sizes.font - 1.0, room, role)
            }));
        }
        y += if actor.step_progress.is_some() { sizes.row_height } else { 0.0 };
        self.draw_card_rows(actor, &inner, y, &mut shapes);
        shapes
    }

    /// Adds a card's rows and their progress bars to `shapes`, from `y` downwards. `inner` is the card's content area.
    fn draw_card_rows(&self, actor: &SceneNode, inner: &Rect, mut y: f64, shapes: &mut Vec<Shape>) {
        let sizes = self.positions.sizes;
        for line in self.visible_rows(
            &actor.card_rows,
            self.positions.card_rows_max.saturating_sub(actor.step_progress.is_some().into()),
        ) {
            shapes.extend(self.draw_card_row(
                line,
                &Rect::from_centre(
                    (1.5, y + sizes.row_height / 2.0 - 2.0),
                    (inner.w + 3.0, sizes.row_height),
                ),
            ));
            y += sizes.row_height;
            if let Some(share) = line.progress_bar {
                let bar = |share: f64| {
                    Rect::from_corners(
                        (inner.left(), y),
                        (inner.left() + inner.w * share, y + sizes.progress_bar_height * 0.58),
                    )
                };
                let hue = line.tags.first().map_or(0, |tag| tag.hue);
                shapes.extend([
                    rect("sc-track", &bar(1.0), 3.0),
                    rect(format!("sc-bar hue-{hue}"), &bar(share), 3.0),
                ]);
                y += sizes.progress_bar_height;
            }
        }
    }

    /// Draws a card row with its label on the left and its chips on the right. If they would overlap, both shrink,
    /// and then the label is truncated or, in a figure, omitted.
    pub(super) fn draw_card_row(&self, line: &FormattedCardRow, row: &Rect) -> Vec<Shape> {
        let font = self.positions.sizes.font - 0.5;
        let mut line = line.clone();
        line.tags
            .iter_mut()
            .for_each(|tag| tag.text = shorten_chip_text(&tag.text, FONT_SIZE_MIN, row.w - 1.5));
        let room = row.w - chips_width(&line.tags, FONT_SIZE_MIN).max(10.0);
        let first = line.label.split(' ').next().unwrap_or_default();
        let cut = first
            .char_indices()
            .filter(|(end, _)| *end >= 3 && end + 1 < first.len() && !self.scene.is_figure)
            .map(|(end, _)| format!("{}.", &first[..end]));
        let mut labels =
            cut.chain([first, line.label.as_str()].map(str::to_owned)).filter(|label| text_fits(label, room));
        let Some(label) = &labels.next_back().filter(|label| !label.is_empty()) else {
            return draw_chips(&line.tags, row, f64::from(u8::from(!line.label.is_empty())), font);
        };
        let wanted = estimate_text_width(label, font) * 0.9 + 5.0 + chips_width(&line.tags, font).max(12.0);
        // In a live run, a label keeps its size whatever the values beside it are.
        let shrinking = if self.scene.is_live { 0.85 } else { (row.w / wanted).min(1.0) };
        let size = (font * shrinking).max(FONT_SIZE_MIN);
        let taken = if self.scene.is_live { estimate_text_width(label, size) * 0.9 } else { 0.0 };
        let mut shapes = vec![text("dim start", (row.left(), row.y), size, label)];
        if line.tags.is_empty() {
            shapes.push(text("dim end", (row.right() - 4.0, row.y), size, "–"));
        }
        shapes.extend(draw_chips(
            &line.tags,
            &Rect { x: row.x + taken / 2.0, w: row.w - taken, ..*row },
            1.0,
            size,
        ));
        shapes
    }

    pub(super) fn draw_clients(&mut self) {
        let font = self.positions.sizes.font;
        for (client, area) in self.scene.clients.iter().zip(&self.positions.clients) {
            let own = Rect::from_centre((0.0, 0.0), (area.w, area.h));
            let lines = own.bottom() - font * 0.6;
            let figure = (own.h - font * 2.5) / 46.0;
            // The status text may be wider than the person icon if there is room.
            let wider = Rect::from_centre((area.x, area.y + lines), (own.w + 22.0, font));
            let is_roomy =
                self.label_placer.is_free(&wider) && wider.clamped_to(&self.positions.bounds()) == wider;
            let room = if is_roomy { wider.w } else { own.w };
            // A longer text may reach further still, and moves away from the edge of the picture.
            let line = |class: &str, words: &str, y: f64, size: f64| {
                let whole = Rect::from_centre(
                    (area.x, area.y + y),
                    (estimate_text_width(words, FONT_SIZE_MIN), font * 1.15),
                );
                let moved = whole.clamped_to(&self.positions.bounds().expanded(-2.0));
                if !text_fits(words, room) && self.label_placer.is_free_of_shapes_and_borders(&moved) {
                    return (text(class, (moved.x - area.x, y), FONT_SIZE_MIN, words), moved);
                }
                // Before truncating the status, drop its leading request or verb.
                let mut marks =
                    [": ", "：", ", ", "，", " "].into_iter().filter(|_| words == client.status_text);
                let outcome = marks.find_map(|mark| words.split_once(mark)).map_or(words, |(_, rest)| rest);
                let words = if text_fits(words, room) { words } else { outcome };
                (
                    fitted_text(class, (0.0, y), size, room, words),
                    Rect { w: estimate_text_width(words, font).min(room), ..whole },
                )
            };
            let (name, name_area) = line("dim rimmed", &client.name, lines - font * 1.15, font - 1.5);
            let (state, state_area) = line("hued bold rimmed", &client.status_text, lines, font);
            let shapes = vec![
                rect("node-focus", &own, 12.0),
                person_icon((0.0, own.top() + 24.0 * figure), figure),
                name,
                state,
            ];
            let mood = match client.has_succeeded {
                Some(true) => "served",
                Some(false) => "failed",
                None => "hue-0",
            };
            let shape = with_highlight_keys(
                translated(Shape::group(format!("sc-client {mood}"), shapes), area.centre()),
                &client.highlight_keys,
            );
            let name = [&client.name, &client.status_text]
                .into_iter()
                .filter(|part| !part.is_empty())
                .cloned()
                .collect::<Vec<_>>();
            self.label_placer.reserve(Rect { w: 42.0 * figure, ..*area });
            self.label_placer.reserve_label(name_area);
            self.label_placer.reserve_label(state_area);
            self.drawing.things.push(InteractiveItem {
                target: TapTarget::Client(client.id),
                name: name.join(self.formatter.lang.marks().comma),
                shape,
            });
        }
    }

    pub(super) fn node_name(&self, node: NodeId) -> &str {
        &self.scene.nodes[node.index()].name
    }

    pub(super) fn short_name(&self, node: NodeId, width_max: f64) -> String {
        let mut all = self.scene.nodes.iter().map(|own| &*own.name);
        shorten_name(self.node_name(node), node.index() + 1, &mut all, width_max)
    }

    /// Selects up to `limit` rows to show on a node's card. Empty rows are dropped first, unless the run is live and its
    /// rows must not move. Then rows are dropped from the end.
    fn visible_rows<'a>(
        &self,
        lines: &'a [FormattedCardRow],
        limit: usize,
    ) -> impl Iterator<Item = &'a FormattedCardRow> + use<'a> {
        let mut surplus = if self.scene.is_live { 0 } else { lines.len().saturating_sub(limit) };
        let stays = move |line: &&FormattedCardRow| {
            let goes = surplus > 0 && line.tags.is_empty();
            surplus -= usize::from(goes);
            !goes
        };
        lines.iter().filter(stays).take(limit)
    }
}

/// Draws a leader's crown just above a point. It is 21 units high at scale 1.
fn crown((x, y): Point, scale: f64) -> Shape {
    let points =
        [(-14.0, 0.0), (-14.0, -17.0), (-7.0, -10.0), (0.0, -21.0), (7.0, -10.0), (14.0, -17.0), (14.0, 0.0)];
    Shape::path(
        "node-crown",
        polyline_path(points.map(|(dx, dy)| (x + dx * scale, y + (dy - 4.0) * scale))) + "z",
    )
}

/// Draws a head-and-shoulders icon, 42 units high at scale 1.
fn person_icon((x, y): Point, scale: f64) -> Shape {
    let [left, bottom, wide, high, whole] =
        [x - 19.0 * scale, y + 20.0 * scale, 19.0 * scale, 18.0 * scale, 38.0 * scale].map(round);
    let shoulders = Shape::path("", format!("M{left} {bottom}a{wide} {high} 0 0 1 {whole} 0z"));
    Shape::group("sc-person", vec![Shape::circle("", (x, y - 11.0 * scale), 10.5 * scale), shoulders])
}
