//! Draws the boxes of sites, and the links between them.

use super::parts::{cross, rect, text, way};
use super::{Sheet, Target, Thing};
use crate::draw::Shape;
use crate::model::said;
use crate::view::scene::geometry::{LEGIBLE, Rect, along, direction, width};

impl Sheet<'_> {
    /// Draws the sites' boxes and links. Also returns the interactive items, which are the links and the boxes' titles.
    pub(super) fn sites(&mut self) -> (Vec<Shape>, Vec<Thing>) {
        let (font, lang) = (self.places.sizes.font + 1.0, self.words.lang);
        let (mut shapes, mut things) = (Vec::new(), Vec::new());
        for trunk in &self.scene.trunks {
            let boxes = trunk.ends.map(|end| self.places.sites.iter().find(|(site, _)| *site == end));
            let [Some((_, one)), Some((_, other))] = boxes else { continue };
            let (x, y) = direction(one.centre(), other.centre());
            let (from, to) = (one.edge((x, y), false), other.edge((-x, -y), false));
            let mut others = self.places.sites.iter().filter(|(site, _)| !trunk.ends.contains(site));
            if (!trunk.is_cut || trunk.is_walled) && others.any(|(_, area)| area.is_crossed([from, to])) {
                if self.scene.is_figure
                    && self.places.sites.len() == 3
                    && one.y == other.y
                    && let Some(latency) = &trunk.latency
                {
                    shapes.extend(self.bypass([one, other], latency));
                }
                continue;
            }
            let [first, second] = trunk.ends.map(|end| &self.scene.sites[end].site.name);
            let (middle, mut name) =
                (along(from, to, 0.5), said!(lang, "Link {ends}", ends = format!("{first} ↔ {second}")));
            shapes.push(Shape::path(if trunk.is_cut { "sc-trunk cut" } else { "sc-trunk" }, way([from, to])));
            if trunk.is_cut {
                shapes.push(Shape::path("sc-cross", cross(middle, 8.0)));
                self.room.take(Rect::at(middle, (20.0, 20.0)));
                name = said!(lang, "Link {ends}, cut", ends = format!("{first} ↔ {second}"));
            } else if let Some(latency) = &trunk.latency {
                let size = (width(latency, (font - 3.0).max(LEGIBLE)), font);
                let away = 4.0 + (size.0 * y.abs() + size.1 * x.abs()) / 2.0;
                let sideways = (middle.0 + size.0 / 2.0 + 9.0, middle.1);
                let spots =
                    [(middle.0 + y * away, middle.1 - x * away), sideways].map(|at| Rect::at(at, size));
                let is_outside = |spot: &&Rect| self.places.sites.iter().all(|(_, area)| !area.meets(spot));
                if let Some(spot) = spots.iter().find(is_outside) {
                    self.room.take_label(*spot);
                    shapes.push(text("dim rimmed", spot.centre(), font - 3.0, latency));
                }
                name = format!("{name}{}{latency}", lang.marks().comma);
            }
            let shape = Shape::group("", vec![Shape::path("sc-reach", way([from, to]))]);
            things.push(Thing { target: Target::Trunk(trunk.ends[0], trunk.ends[1]), name, shape });
        }
        for (place, area) in &self.places.sites {
            let own = &self.scene.sites[*place];
            let (name, class) = (&own.site.name, if own.is_down { "bad bold" } else { "dim bold" });
            let y = area.top() + self.places.sizes.title * 0.55;
            let title = Rect::at(
                (area.left() + self.places.sizes.inset + width(name, font) / 2.0, y),
                (width(name, font) + 14.0, self.places.sizes.title.min(26.0)),
            );
            shapes.push(rect(if own.is_down { "sc-site down" } else { "sc-site" }, area, 16.0));
            shapes.push(text(class, title.centre(), font, name));
            self.room.take_label(title);
            self.room.add_box(area);
            let mut spoken = said!(lang, "Site {name}", name);
            if own.is_down {
                let down = said!(lang, "down");
                let note = Rect::at(
                    (area.right() - self.places.sizes.inset - width(&down, font - 2.0) / 2.0, y),
                    (width(&down, font), 22.0),
                );
                spoken = format!("{spoken}{}{down}", lang.marks().comma);
                if self.room.is_free(&note) {
                    shapes.push(text(class, note.centre(), font - 2.0, down));
                    self.room.take_label(note);
                }
            }
            // In a figure, the box's whole header is the button.
            let head = Rect::between((area.left(), area.top() - 4.0), (area.right(), title.bottom() + 2.0));
            let shape = Shape::group(
                "",
                vec![rect("node-focus", if self.scene.is_figure { &head } else { &title }, 8.0)],
            );
            things.push(Thing { target: Target::Site(*place), name: spoken, shape });
        }
        (shapes, things)
    }

    /// Draws the link between the outer two sites in a row of three, routed below the middle site.
    fn bypass(&mut self, [one, other]: [&Rect; 2], latency: &str) -> [Shape; 2] {
        let (font, y) = (self.places.sizes.font, one.bottom() + 12.0);
        let label = Rect::at((one.x.midpoint(other.x), y + font * 0.7), (width(latency, font), font));
        self.room.take_label(label);
        let line = way([(one.x, one.bottom()), (one.x, y), (other.x, y), (other.x, other.bottom())]);
        [Shape::path("sc-trunk", line), text("dim rimmed", label.centre(), font - 2.0, latency)]
    }
}
