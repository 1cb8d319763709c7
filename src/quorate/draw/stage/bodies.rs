//! Draws the groups, nodes and clients of a scene.

use super::parts::{abridged, chips, chips_width, fitted, has_room, rect, squeezed, text, tie, way};
use super::{PAINTERS, Sheet, Target, Thing, moved};
use crate::draw::{Shape, round};
use crate::model::picture::{Body, Frame, Places as Pattern};
use crate::model::{NodeId, NodeSet, said};
use crate::sim::Health;
use crate::view::scene::actors::{Actor, Line};
use crate::view::scene::geometry::{LEGIBLE, Point, Rect, shortened, width};

impl Sheet<'_> {
    /// Draws the groups' titles, boxes and footers, and the connecting lines of grids and trees.
    pub(super) fn groups(&mut self) -> Shape {
        let (sizes, mut shapes) = (self.places.sizes, Vec::new());
        let versioned =
            PAINTERS.get().filter(|_| self.words.layout.snapshot_rule.is_some() && !self.places.is_plain);
        for (crew, area) in self.scene.groups.iter().zip(&self.places.groups) {
            // When nodes are arranged by site, only a group's footer has an area.
            if area.w == 0.0 {
                shapes.extend(self.structure(&crew.group.places, crew.group.nodes));
                continue;
            }
            let is_boxed = crew.group.frame != Frame::None;
            if is_boxed {
                shapes.push(rect("sc-box", area, 16.0));
                self.room.add_box(area);
            }
            if let Some(title) = &crew.title {
                let wide = width(title, sizes.font + 1.0);
                let x = if is_boxed { area.left() + sizes.inset + wide / 2.0 } else { area.x };
                let at = (x, area.top() + sizes.title * if is_boxed { 0.6 } else { 0.3 });
                let label = Rect::at(at, (wide + 6.0, sizes.font * 1.3)).within(&self.places.whole());
                self.room.take_label(label);
                shapes.push(text("dim bold", label.centre(), sizes.font + 1.0, title));
            }
            shapes.extend(self.structure(&crew.group.places, crew.group.nodes));
            if self.places.is_plain || versioned.is_some() {
                continue;
            }
            let high = sizes.row + 3.0;
            let mut row = Rect::at(
                (area.x, area.bottom() - sizes.inset / 2.0 - high / 2.0),
                (area.w - 2.0 * sizes.inset, high),
            );
            let lines: Vec<&Line> =
                kept(&crew.lines, self.places.rows - usize::from(crew.log.is_some())).collect();
            for line in lines.into_iter().rev() {
                shapes.extend(self.line(line, &row));
                self.room.take_label(row);
                self.drawing.spoken.extend(
                    line.spoken().zip(crew.title.as_ref()).map(|(line, title)| format!("{title}: {line}")),
                );
                row.y -= high;
            }
            if let Some(table) = &crew.log {
                shapes.extend(self.short_log(table, &row));
                self.room.take_label(row);
            }
        }
        shapes.extend(versioned.map(|late| (late.versions)(self)).unwrap_or_default());
        Shape::group("sc-groups", shapes)
    }

    /// Draws the lines that show the structure of a grid, tree or wheel quorum system. Returns `None` for other
    /// arrangements.
    fn structure(&self, pattern: &Pattern, nodes: NodeSet) -> Option<Shape> {
        let centres: Vec<Point> = nodes.iter().map(|node| self.places.body(node).centre()).collect();
        let joined = |place: usize| match pattern {
            Pattern::Tree => Some((place - 1) / 2),
            Pattern::Wheel => Some(0),
            Pattern::Rows(_) => Some(place - 1).filter(|left| centres[*left].1 == centres[place].1),
            Pattern::Line | Pattern::Ring | _ => None,
        };
        let lines: String = (1..centres.len())
            .filter_map(|place| Some(way([centres[joined(place)?], centres[place]])))
            .collect();
        (!lines.is_empty()).then(|| Shape::path("sc-structure", lines))
    }

    pub(super) fn nodes(&mut self, shown: NodeSet, accused: NodeSet, has_steppers: bool) {
        for (actor, (area, body)) in self.scene.actors.iter().zip(&self.places.bodies) {
            let own = Rect::at((0.0, 0.0), (area.w, area.h));
            let corner = if *body == Body::Server { area.h } else { 14.0 };
            let mut shapes = vec![rect("node-focus", &own.grown(5.0), corner + 5.0)];
            if *body == Body::Server {
                shapes.extend(self.server(actor, &own));
                if actor.is_crowned {
                    let scale = area.h / 72.0;
                    self.room
                        .take(Rect::at((area.x, area.top() - 14.0 * scale), (28.0 * scale, 22.0 * scale)));
                }
            } else {
                shapes.extend(self.card(actor, &own, *body));
            }
            shapes.extend(self.pips(actor, &own, *body));
            let health = match actor.health {
                Health::Up => "up",
                Health::Paused => "paused",
                Health::Crashed => "crashed",
            };
            let marks = [
                (actor.leads, " leads"),
                (actor.lies, " lies"),
                (shown.contains(actor.id), " shown"),
                (accused.contains(actor.id), " accused"),
            ];
            let marks: String =
                marks.into_iter().filter_map(|(is_so, class)| is_so.then_some(class)).collect();
            let kind = if *body == Body::Server { "round" } else { "square" };
            let class = format!("node {kind} {health} rank-{} hue-{}{marks}", actor.rank, actor.hue);
            let shape = tie(moved(Shape::group(class, shapes), area.centre()), &actor.id.to_string());
            let outer = area.grown(2.0);
            if *body == Body::Server && !self.places.is_plain {
                // The corners around a circle stay free.
                self.room.take(Rect { w: outer.w - outer.h * 0.28, ..outer });
                self.room.take(Rect { h: outer.h * 0.72, ..outer });
            } else {
                self.room.take(outer);
            }
            self.drawing.things.push(Thing {
                target: Target::Node(actor.id),
                name: actor.spoken.clone(),
                shape,
            });
        }
        for actor in
            self.scene.actors.iter().filter(|actor| has_steppers && !self.places.is_plain && !actor.is_twin)
        {
            self.steppers(actor);
        }
    }

    /// Draws one dot per vote on the edge of a node.
    fn pips(&self, actor: &Actor, own: &Rect, body: Body) -> impl Iterator<Item = Shape> {
        let (is_shown, scale) = (actor.has_pips && !self.places.is_plain, self.places.sizes.scale.max(0.75));
        // Rotate the dots upwards so that they do not cover the epoch.
        let turn = if self.scene.has_voters { 0.5 } else { 0.0 };
        (0..if is_shown { actor.weight } else { 0 }).map(move |pip| {
            let along = (f64::from(pip) - f64::from(actor.weight - 1) / 2.0) * 10.0 * scale;
            let (sin, cos) = libm::sincos(along / (own.h / 2.0) - turn);
            let at = match body == Body::Server {
                true => (own.right() - own.h / 2.0 * (1.0 - cos), own.h / 2.0 * sin),
                false => (along, own.top()),
            };
            Shape::circle("node-pip", at, 4.2 * scale)
        })
    }

    fn server(&self, actor: &Actor, own: &Rect) -> Vec<Shape> {
        let font = self.places.sizes.font;
        let mut shapes = vec![rect("node-body", own, own.h)];
        // If the vote count does not fit, the node's size and dots still show its weight.
        let (votes, class, size) = match self.scene.has_voters {
            true => (&actor.epoch, "node-epoch bold", font),
            false => (&actor.votes, "node-votes", font - 2.5),
        };
        let votes = votes.as_ref().filter(|_| !self.places.is_plain);
        let votes = votes.map(|votes| {
            let duty = votes.split([',', '，']).next().unwrap_or(votes);
            let number = votes.rsplit(' ').next().filter(|_| self.scene.has_voters);
            [votes, number.unwrap_or(duty)]
                .into_iter()
                .find(|votes| has_room(votes, own.w * 0.95))
                .unwrap_or_default()
        });
        let votes = votes.filter(|votes| !votes.is_empty());
        let lift = if self.scene.has_voters { 2.0 } else { 0.0 };
        let at = (0.0, if votes.is_some() { -(own.h * 0.12).max(6.0) - lift } else { 0.0 });
        if self.places.is_plain {
            let number = actor.name.trim_start_matches(|letter: char| !letter.is_ascii_digit());
            let name = [&actor.name, number].into_iter().find(|name| has_room(name, own.w - 3.0));
            shapes.extend(name.map(|name| squeezed("node-name bold", at, 12.0, own.w - 3.0, name)));
        } else {
            shapes.push(squeezed("node-name bold", at, font + 3.0, own.w - 5.0, &actor.name));
        }
        let at = (0.0, (own.h * 0.19).max(7.0) - lift);
        shapes.extend(votes.map(|votes| text(class, at, fitted(votes, size, own.w * 0.88), votes)));
        if actor.is_crowned {
            let scale = own.h / 72.0;
            let points = [
                (-14.0, 0.0),
                (-14.0, -17.0),
                (-7.0, -10.0),
                (0.0, -21.0),
                (7.0, -10.0),
                (14.0, -17.0),
                (14.0, 0.0),
            ];
            shapes.push(Shape::path(
                "node-crown",
                way(points.map(|(x, y)| (x * scale, own.top() + (y - 4.0) * scale))) + "z",
            ));
        }
        shapes
    }

    /// Adds the buttons that increase and decrease a node's votes.
    fn steppers(&mut self, actor: &Actor) {
        let (area, lang, node) = (self.places.body(actor.id), self.words.lang, &actor.name);
        for (more, sign, x) in [(false, "−", -19.0), (true, "+", 19.0)] {
            let button = Rect::at((area.x + x, area.bottom() + 18.0), (34.0, 27.0));
            let name = match more {
                true => said!(lang, "Add a vote to {node}", node),
                false => said!(lang, "Remove a vote from {node}", node),
            };
            let shape = Shape::group(
                "sc-button",
                vec![rect("", &button, 8.0), text("bold", button.centre(), 17.0, sign)],
            );
            self.room.take(button);
            self.drawing.things.push(Thing { target: Target::Votes(actor.id, more), name, shape });
        }
    }

    fn card(&self, actor: &Actor, own: &Rect, body: Body) -> Vec<Shape> {
        let (sizes, is_tight) = (self.places.sizes, self.places.is_tight);
        let inner = own.grown(if is_tight { -8.0 } else { -14.0 } * sizes.scale);
        let mut shapes = Vec::new();
        let mut y = own.top();
        if body == Body::Storage {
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
        let role = actor.role.as_ref().filter(|_| actor.step.is_none() || is_tight);
        let (font, figure) = (sizes.font + 2.0 * sizes.scale * sizes.scale, sizes.font * 1.5);
        let taken = width(&actor.name, font) + 8.0 + if body == Body::Client { figure } else { 0.0 };
        let is_stacked = is_tight || role.is_some_and(|role| !has_room(role, inner.w - taken));
        let (mut x, line) = (inner.left(), y + sizes.head * if is_stacked { 0.35 } else { 0.55 });
        if body == Body::Client {
            shapes.push(person((x + sizes.font * 0.55, line), sizes.font * 0.03));
            x += figure;
        }
        let name = shortened(&actor.name, LEGIBLE, inner.right() - x + 4.0);
        let size = fitted(&name, font, inner.right() - x);
        let used = x + width(&name, size) + 8.0;
        shapes.push(text("node-name bold start", (x, line), size, name));
        let class = match actor.health {
            Health::Up if actor.rank > 0 => "hued bold",
            Health::Up => "dim",
            Health::Paused | Health::Crashed => "bad bold",
        };
        let (at, room, end) = match is_stacked {
            true => ((inner.left(), y + sizes.head * 0.77), inner.w, "start"),
            false => ((inner.right(), line), inner.right() - used, "end"),
        };
        let whole = actor.votes.iter().chain(role).map(String::as_str).collect::<Vec<_>>().join(" · ");
        // The vote count can be omitted because the dots also show it.
        let note = role.filter(|_| !has_room(&whole, room)).unwrap_or(&whole);
        if !note.is_empty() && has_room(note, room) {
            shapes.push(squeezed(&format!("{class} {end}"), at, sizes.font - 1.5, room, note));
        }
        y += sizes.head;
        if let Some((step, count)) = actor.step {
            let y = y + sizes.row / 2.0 - 2.0;
            let pitch =
                if is_tight { (inner.w - 14.0) / (count.max(2) - 1) as f64 } else { 20.0 * sizes.scale };
            let dot = |place: usize| (inner.left() + 7.0 + pitch * place as f64, y);
            shapes.push(Shape::path("sc-steps", way([dot(0), dot(count - 1)])));
            shapes.extend((0..count).map(|place| {
                Shape::circle(
                    if place <= step { "sc-step on" } else { "sc-step" },
                    dot(place),
                    if place == step { 7.0 } else { 4.5 },
                )
            }));
            let room = inner.right() - dot(count - 1).0 - 12.0;
            let role = actor.role.as_ref().filter(|role| !is_tight && has_room(role, room));
            shapes.extend(role.map(|role| {
                squeezed(&format!("{class} end"), (inner.right(), y), sizes.font - 1.0, room, role)
            }));
        }
        y += if actor.step.is_some() { sizes.row } else { 0.0 };
        for line in kept(&actor.lines, self.places.rows.saturating_sub(actor.step.is_some().into())) {
            shapes.extend(
                self.line(line, &Rect::at((1.5, y + sizes.row / 2.0 - 2.0), (inner.w + 3.0, sizes.row))),
            );
            y += sizes.row;
            if let Some(share) = line.bar {
                let bar = |share: f64| {
                    Rect::between((inner.left(), y), (inner.left() + inner.w * share, y + sizes.bar * 0.58))
                };
                let hue = line.tags.first().map_or(0, |tag| tag.hue);
                shapes.extend([
                    rect("sc-track", &bar(1.0), 3.0),
                    rect(format!("sc-bar hue-{hue}"), &bar(share), 3.0),
                ]);
                y += sizes.bar;
            }
        }
        shapes
    }

    /// Draws a card row with its label on the left and its chips on the right. If they would overlap, both shrink,
    /// and then the label is truncated or, in a figure, omitted.
    pub(super) fn line(&self, line: &Line, row: &Rect) -> Vec<Shape> {
        let font = self.places.sizes.font - 0.5;
        let mut line = line.clone();
        line.tags.iter_mut().for_each(|tag| tag.text = abridged(&tag.text, LEGIBLE, row.w - 1.5));
        let room = row.w - chips_width(&line.tags, LEGIBLE).max(10.0);
        let first = line.label.split(' ').next().unwrap_or_default();
        let cut = first
            .char_indices()
            .filter(|(end, _)| *end >= 3 && end + 1 < first.len() && !self.scene.is_figure)
            .map(|(end, _)| format!("{}.", &first[..end]));
        let mut labels =
            cut.chain([first, line.label.as_str()].map(str::to_owned)).filter(|label| has_room(label, room));
        let Some(label) = &labels.next_back().filter(|label| !label.is_empty()) else {
            return chips(&line.tags, row, f64::from(u8::from(!line.label.is_empty())), font);
        };
        let wanted = width(label, font) * 0.9 + 5.0 + chips_width(&line.tags, font).max(12.0);
        let size = (font * (row.w / wanted).min(1.0)).max(LEGIBLE);
        let mut shapes = vec![text("dim start", (row.left(), row.y), size, label)];
        if line.tags.is_empty() {
            shapes.push(text("dim end", (row.right() - 4.0, row.y), size, "–"));
        }
        shapes.extend(chips(&line.tags, row, 1.0, size));
        shapes
    }

    pub(super) fn clients(&mut self) {
        let font = self.places.sizes.font;
        for (client, area) in self.scene.clients.iter().zip(&self.places.clients) {
            let own = Rect::at((0.0, 0.0), (area.w, area.h));
            let lines = own.bottom() - font * 0.6;
            let figure = (own.h - font * 2.5) / 46.0;
            // The status text may be wider than the person icon if there is room.
            let wider = Rect::at((area.x, area.y + lines), (own.w + 22.0, font));
            let is_roomy = self.room.is_free(&wider) && wider.within(&self.places.whole()) == wider;
            let room = if is_roomy { wider.w } else { own.w };
            // A longer text may reach further still, and moves away from the edge of the picture.
            let line = |class: &str, words: &str, y: f64, size: f64| {
                let whole = Rect::at((area.x, area.y + y), (width(words, LEGIBLE), font * 1.15));
                let moved = whole.within(&self.places.whole().grown(-2.0));
                if !has_room(words, room) && self.room.is_clear(&moved) {
                    return (text(class, (moved.x - area.x, y), LEGIBLE, words), moved);
                }
                // Before truncating the status, drop its leading request or verb.
                let mut marks = [": ", "：", ", ", "，", " "].into_iter().filter(|_| words == client.state);
                let outcome = marks.find_map(|mark| words.split_once(mark)).map_or(words, |(_, rest)| rest);
                let words = if has_room(words, room) { words } else { outcome };
                (
                    squeezed(class, (0.0, y), size, room, words),
                    Rect { w: width(words, font).min(room), ..whole },
                )
            };
            let (name, of_name) = line("dim rimmed", &client.name, lines - font * 1.15, font - 1.5);
            let (state, of_state) = line("hued bold rimmed", &client.state, lines, font);
            let shapes = vec![
                rect("node-focus", &own, 12.0),
                person((0.0, own.top() + 24.0 * figure), figure),
                name,
                state,
            ];
            let mood = match client.is_done {
                Some(true) => "served",
                Some(false) => "failed",
                None => "hue-0",
            };
            let shape =
                tie(moved(Shape::group(format!("sc-client {mood}"), shapes), area.centre()), &client.ties);
            let name = [&client.name, &client.state]
                .into_iter()
                .filter(|part| !part.is_empty())
                .cloned()
                .collect::<Vec<_>>();
            self.room.take(Rect { w: 42.0 * figure, ..*area });
            self.room.take_label(of_name);
            self.room.take_label(of_state);
            self.drawing.things.push(Thing {
                target: Target::Client(client.id),
                name: name.join(self.words.lang.marks().comma),
                shape,
            });
        }
    }

    pub(super) fn name(&self, node: NodeId) -> &str {
        &self.scene.actors[node.index()].name
    }
}

/// Selects up to `limit` rows to show on a node's card. Empty rows are dropped first, then rows from the end.
fn kept(lines: &[Line], most: usize) -> impl Iterator<Item = &Line> {
    let mut surplus = lines.len().saturating_sub(most);
    let stays = move |line: &&Line| {
        let goes = surplus > 0 && line.tags.is_empty();
        surplus -= usize::from(goes);
        !goes
    };
    lines.iter().filter(stays).take(most)
}

/// Draws a head-and-shoulders icon, 42 units high at scale 1.
fn person((x, y): Point, scale: f64) -> Shape {
    let [left, bottom, wide, high, whole] =
        [x - 19.0 * scale, y + 20.0 * scale, 19.0 * scale, 18.0 * scale, 38.0 * scale].map(round);
    let shoulders = Shape::path("", format!("M{left} {bottom}a{wide} {high} 0 0 1 {whole} 0z"));
    Shape::group("sc-person", vec![Shape::circle("", (x, y - 11.0 * scale), 10.5 * scale), shoulders])
}
