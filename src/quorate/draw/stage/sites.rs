//! Draws the boxes of sites, and the links between them.

use super::primitives::{cross_path, polyline_path, rect, text};
use super::{DrawingBuilder, InteractiveItem, TapTarget};
use crate::draw::Shape;
use crate::model::said;
use crate::view::scene::geometry::{FONT_SIZE_MIN, Rect, direction, estimate_text_width, lerp_point};

impl DrawingBuilder<'_> {
    /// Draws the sites' boxes and links. Also returns the interactive items, which are the links and the boxes' titles.
    pub(super) fn draw_sites(&mut self) -> (Vec<Shape>, Vec<InteractiveItem>) {
        let (font, lang) = (self.positions.sizes.font + 1.0, self.formatter.lang);
        let (mut shapes, mut items) = (Vec::new(), Vec::new());
        for trunk in &self.scene.site_links {
            let boxes =
                trunk.site_indices.map(|end| self.positions.sites.iter().find(|(site, _)| *site == end));
            let [Some((_, one)), Some((_, other))] = boxes else { continue };
            let (x, y) = direction(one.centre(), other.centre());
            let (from, to) = (one.edge_point((x, y), false), other.edge_point((-x, -y), false));
            // A figure shows the scenario's one-way delay, which its control may vary.
            let (ways, kind) = if self.scene.is_figure { (1.0, None) } else { (2.0, Some("RTT")) };
            let latency =
                trunk.latency.map(|range| match [range.least, range.most].map(|end| ways * end.as_ms()) {
                    [_, most] if range.least == range.most => format!("{most} ms"),
                    [least, most] => format!("{least}–{most} ms"),
                });
            let mut others =
                self.positions.sites.iter().filter(|(site, _)| !trunk.site_indices.contains(site));
            if (!trunk.is_cut || trunk.has_partition_line)
                && others.any(|(_, area)| area.intersects_segment([from, to]))
            {
                if self.scene.is_figure
                    && self.positions.sites.len() == 3
                    && one.y == other.y
                    && let Some(latency) = &latency
                {
                    shapes.extend(self.draw_bypass_link([one, other], latency));
                }
                continue;
            }
            let [first, second] = trunk.site_indices.map(|end| &self.scene.sites[end].site.name);
            let (middle, mut name) =
                (lerp_point(from, to, 0.5), said!(lang, "Link {ends}", ends = format!("{first} ↔ {second}")));
            shapes.push(Shape::path(
                if trunk.is_cut { "sc-trunk cut" } else { "sc-trunk" },
                polyline_path([from, to]),
            ));
            if trunk.is_cut {
                shapes.push(Shape::path("sc-cross", cross_path(middle, 8.0)));
                self.label_placer.reserve(Rect::from_centre(middle, (20.0, 20.0)));
                name = said!(lang, "Link {ends}, cut", ends = format!("{first} ↔ {second}"));
            } else if let Some(latency) = &latency {
                let lines: Vec<&str> = kind.into_iter().chain([latency.as_str()]).collect();
                let size = (
                    estimate_text_width(latency, (font - 3.0).max(FONT_SIZE_MIN)),
                    font * lines.len() as f64,
                );
                let away = 4.0 + (size.0 * y.abs() + size.1 * x.abs()) / 2.0;
                let sideways = (middle.0 + size.0 / 2.0 + 9.0, middle.1);
                let spots = [(middle.0 + y * away, middle.1 - x * away), sideways]
                    .map(|at| Rect::from_centre(at, size));
                let is_outside =
                    |spot: &&Rect| self.positions.sites.iter().all(|(_, area)| !area.intersects(spot));
                if let Some(spot) = spots.iter().find(is_outside) {
                    self.label_placer.reserve_label(*spot);
                    for (line, row) in lines.iter().zip(0_u8..) {
                        let at = (spot.x, spot.y + f64::from(row) * font - (size.1 - font) / 2.0);
                        shapes.push(text("dim rimmed", at, font - 3.0, *line));
                    }
                }
                name = format!("{name}{}{}", lang.marks().comma, lines.join(" "));
            }
            let shape = Shape::group("", vec![Shape::path("sc-reach", polyline_path([from, to]))]);
            items.push(InteractiveItem {
                target: TapTarget::Trunk(trunk.site_indices[0], trunk.site_indices[1]),
                name,
                shape,
            });
        }
        for (place, area) in &self.positions.sites {
            let own = &self.scene.sites[*place];
            let (name, class) = (&own.site.name, if own.is_down { "bad bold" } else { "dim bold" });
            let y = area.top() + self.positions.sizes.title_height * 0.55;
            let title = Rect::from_centre(
                (area.left() + self.positions.sizes.box_padding + estimate_text_width(name, font) / 2.0, y),
                (estimate_text_width(name, font) + 14.0, self.positions.sizes.title_height.min(26.0)),
            );
            shapes.push(rect(if own.is_down { "sc-site down" } else { "sc-site" }, area, 16.0));
            shapes.push(text(class, title.centre(), font, name));
            self.label_placer.reserve_label(title);
            self.label_placer.add_box(area);
            let mut spoken = said!(lang, "Site {name}", name);
            if own.is_down {
                let down = said!(lang, "down");
                let note = Rect::from_centre(
                    (
                        area.right()
                            - self.positions.sizes.box_padding
                            - estimate_text_width(&down, font - 2.0) / 2.0,
                        y,
                    ),
                    (estimate_text_width(&down, font), 22.0),
                );
                spoken = format!("{spoken}{}{down}", lang.marks().comma);
                if self.label_placer.is_free(&note) {
                    shapes.push(text(class, note.centre(), font - 2.0, down));
                    self.label_placer.reserve_label(note);
                }
            }
            // In a figure, the box's whole header is the button.
            let head =
                Rect::from_corners((area.left(), area.top() - 4.0), (area.right(), title.bottom() + 2.0));
            let shape = Shape::group(
                "",
                vec![rect("node-focus", if self.scene.is_figure { &head } else { &title }, 8.0)],
            );
            items.push(InteractiveItem { target: TapTarget::Site(*place), name: spoken, shape });
        }
        (shapes, items)
    }

    /// Draws the link between the outer two sites in a row of three, routed below the middle site.
    fn draw_bypass_link(&mut self, [one, other]: [&Rect; 2], latency: &str) -> [Shape; 2] {
        let (font, y) = (self.positions.sizes.font, one.bottom() + 12.0);
        let label = Rect::from_centre(
            (one.x.midpoint(other.x), y + font * 0.7),
            (estimate_text_width(latency, font), font),
        );
        self.label_placer.reserve_label(label);
        let line =
            polyline_path([(one.x, one.bottom()), (one.x, y), (other.x, y), (other.x, other.bottom())]);
        [Shape::path("sc-trunk", line), text("dim rimmed", label.centre(), font - 2.0, latency)]
    }
}
