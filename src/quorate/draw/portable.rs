//! Writes a still picture with a fixed theme in the subset of SVG that PDF converters agree on.
//!
//! | Converter | Does not support | The file has instead |
//! |---|---|---|
//! | MuPDF | style sheets, inherited fonts, `rgba()` | attributes on every shape |
//! | MuPDF | dashes, exact round corners, patterns, nested `svg`, the opacity of a whole group | plain paths |
//! | CairoSVG, MuPDF | `paint-order` | a second text for the halo |
//! | CairoSVG | fallback fonts | a first font that suits each text |

use super::outline::{clockwise, dashed, flattened, hatched, numbers, rounded, widened};
use super::sheet::Values;
use super::svg::escaped;
use crate::view::scene::geometry::Rect;
use std::fmt::Write as _;

const LATIN_FONTS: &str = "system-ui,Segoe UI,DejaVu Sans,sans-serif";
const CHINESE_FONTS: &str = "Noto Sans CJK SC,PingFang SC,Microsoft YaHei,sans-serif";
/// The name prefixes of the CSS properties that SVG elements inherit from their parents.
const INHERITED: [&str; 5] = ["fill", "stroke", "font", "text", "paint"];

/// An element whose attributes include its computed styles.
#[derive(Clone)]
pub(super) struct Styled {
    pub tag: &'static str,
    pub values: Values,
    pub text: String,
    pub inside: Vec<Self>,
}

impl Styled {
    fn get(&self, name: &str) -> &str {
        self.values.get(name).map_or("", String::as_str)
    }

    fn number(&self, name: &str) -> f64 {
        numbers(self.get(name)).first().copied().unwrap_or(0.0)
    }

    fn with(mut self, name: &str, value: impl Into<String>) -> Self {
        self.values.insert(name.to_owned(), value.into());
        self
    }

    /// Removes the attributes whose names start with `prefix`.
    fn without(mut self, prefix: &str) -> Self {
        self.values.retain(|name, _| !name.starts_with(prefix));
        self
    }

    /// Returns the element's `fill` or `stroke` colour, or `None` if it is invisible.
    fn paint(&self, name: &str) -> Option<&str> {
        Some(self.get(name)).filter(|colour| !matches!(*colour, "" | "none" | "transparent"))
    }

    /// Returns the bounds of a `rect` element.
    fn area(&self) -> Rect {
        let [x, y, width, height] = ["x", "y", "width", "height"].map(|name| self.number(name));
        Rect::between((x, y), (x + width, y + height))
    }

    fn outline(&self) -> String {
        let [x, y, r] = ["cx", "cy", "r"].map(|name| self.number(name));
        match self.tag {
            "rect" => rounded(&self.area(), self.number("rx")),
            "circle" => rounded(&Rect::at((x, y), (2.0 * r, 2.0 * r)), r),
            _ => self.get("d").to_owned(),
        }
    }

    /// Creates an unfilled path with this element's stroke style.
    fn stroked(&self, path: String) -> Self {
        let mut values = self.values.clone();
        values.retain(|name, _| name.starts_with("stroke") || name == "opacity" || name == "transform");
        Self { tag: "path", values, ..self.clone() }.with("fill", "none").with("d", path)
    }

    /// Moves the element's inheritable properties to its children.
    fn hand_down(&mut self) {
        self.values.retain(|name, value| {
            let is_inherited = INHERITED.iter().any(|prefix| name.starts_with(prefix));
            for inner in self.inside.iter_mut().filter(|_| is_inherited) {
                inner.values.entry(name.clone()).or_insert_with(|| value.clone());
            }
            !is_inherited
        });
    }

    /// Merges a translucent group of one colour into a single path, so that it is not darker where its parts overlap.
    fn united(&self) -> Option<Self> {
        self.values.get("opacity")?;
        let (colour, mut path) = (self.inside.first()?.paint("fill")?, String::new());
        for part in &self.inside {
            let (fill, stroke) = (part.paint("fill"), part.paint("stroke"));
            if fill.into_iter().chain(stroke).any(|own| own != colour) {
                return None;
            }
            match (part.tag, stroke) {
                ("rect" | "circle", None) => path += &part.outline(),
                ("path", Some(_)) if part.get("stroke-linecap") == "round" => {
                    for line in flattened(part.get("d"))? {
                        path += &widened(&line, part.number("stroke-width"));
                        path.extend(fill.map(|_| clockwise(line)));
                    }
                }
                _ => return None,
            }
        }
        let own = Self { tag: "path", values: self.values.clone(), text: String::new(), inside: Vec::new() };
        Some(own.with("fill", colour).with("d", path))
    }

    /// Returns the stroke's dashes as an explicit path, or `None` if the stroke is not dashed.
    fn dashes(&self) -> Option<String> {
        let [dash, gap] = numbers(self.get("stroke-dasharray"))[..] else { return None };
        let lines = flattened(&self.outline()).filter(|_| dash > 0.0 && gap > 0.0)?;
        Some(lines.iter().map(|line| dashed(line, dash, gap)).collect())
    }
}

/// Writes the elements of a portable SVG file.
#[derive(Default)]
pub(super) struct Portable {
    patterns: Vec<Styled>,
    pub out: String,
}

impl Portable {
    pub(super) fn put(&mut self, mut element: Styled) {
        match element.tag {
            "defs" => self.patterns.append(&mut element.inside),
            // The nested `svg` clips the lanes to part of the run. A still image shows the whole run, so it needs
            // no clipping.
            "svg" => {
                self.group(["x", "width", "height", "viewBox"].into_iter().fold(element, Styled::without))
            }
            "g" => self.group(element),
            "text" => self.text(element),
            _ => self.shape(element.without("font").without("text")),
        }
    }

    fn group(&mut self, mut group: Styled) {
        group.hand_down();
        if let Some(path) = group.united() {
            return self.leaf(path);
        }
        let has_tag = !group.values.is_empty() && !group.inside.is_empty();
        if has_tag {
            let _ = write!(self.out, "<g{}>", attributes(&group.values));
        }
        group.inside.into_iter().for_each(|inner| self.put(inner));
        self.out += if has_tag { "</g>" } else { "" };
    }

    fn text(&mut self, mut text: Styled) {
        let fonts = if text.text.contains(|letter| letter >= '\u{2e80}') {
            // Chinese fonts lack these crosses.
            text.text = text.text.replace(['✗', '✕'], "×");
            CHINESE_FONTS
        } else if text.get("font-family").ends_with("monospace") {
            "monospace"
        } else {
            LATIN_FONTS
        };
        let text = text.with("font-family", fonts).without("paint-order");
        if !text.text.is_empty() {
            self.leaf(text.clone().with("fill", "none"));
            self.leaf(text.without("stroke"));
        }
    }

    fn shape(&mut self, mut shape: Styled) {
        let is_used = |pattern: &&Styled| shape.get("fill") == format!("url(#{})", pattern.get("id"));
        if let Some(pattern) = self.patterns.iter().find(is_used).cloned()
            && let [ground, line] = &pattern.inside[..]
        {
            self.leaf(shape.clone().without("stroke").with("fill", ground.get("fill")));
            let lines = line.stroked(hatched(&shape.area().grown(-1.0), pattern.number("width")));
            // The pattern's line lies on the edge of its tile, which cuts off half of it.
            self.leaf(lines.with("stroke-width", (line.number("stroke-width") / 2.0).to_string()));
            shape = shape.with("fill", "none");
        }
        match shape.dashes() {
            Some(dashes) => {
                self.leaf(shape.clone().without("stroke"));
                self.leaf(shape.stroked(dashes).without("stroke-dasharray"));
            }
            None => self.leaf(shape),
        }
    }

    /// Writes a shape or a text, unless it is invisible.
    fn leaf(&mut self, mut leaf: Styled) {
        if leaf.number("rx") > 0.0 && leaf.number("width") > 0.0 && leaf.number("height") > 0.0 {
            let path = leaf.outline();
            leaf = ["x", "y", "width", "height", "rx"]
                .into_iter()
                .fold(Styled { tag: "path", ..leaf }, Styled::without)
                .with("d", path);
        }
        for name in ["fill", "stroke"] {
            let Some(colour) = leaf.paint(name) else {
                leaf = leaf.without(name);
                continue;
            };
            let parts = numbers(&colour.replace(['(', ')', '%'], " "));
            if let [red, green, blue, alpha] = parts[..] {
                let alpha = if colour.contains('%') { alpha / 100.0 } else { alpha };
                leaf = leaf.with(name, format!("#{:02x}{:02x}{:02x}", red as u8, green as u8, blue as u8));
                leaf = leaf.with(&format!("{name}-opacity"), alpha.to_string());
            }
        }
        if leaf.paint("fill").or(leaf.paint("stroke")).is_some() {
            leaf.values.entry("fill".to_owned()).or_insert_with(|| "none".to_owned());
            let _ = write!(
                self.out,
                "<{0}{1}>{2}</{0}>",
                leaf.tag,
                attributes(&leaf.values),
                escaped(&leaf.text)
            );
        }
    }
}

fn attributes(values: &Values) -> String {
    values.iter().map(|(name, value)| format!(" {name}=\"{}\"", escaped(value))).collect()
}
