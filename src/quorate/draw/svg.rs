//! Writes shapes and pen strokes as an SVG file, in the playground's colours.

use super::pen::{Colour, Pen, StrokeStyle, TextStyle};
use super::portable::{PortableWriter, StyledElement};
use super::shape::{Shape, round};
use super::stylesheet::{StyleMap, Stylesheet, TagAndClasses};
use std::collections::BTreeMap;
use std::f64::consts::TAU;
use std::fmt::Write as _;
use std::rc::Rc;

/// The colour scheme of an image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "cli", derive(clap::ValueEnum))]
pub enum Theme {
    /// Dark on light.
    #[cfg_attr(feature = "cli", value(help = None))]
    Light,
    /// Light on dark.
    #[cfg_attr(feature = "cli", value(help = None))]
    Dark,
    /// Light or dark, following the viewer's system setting.
    Auto,
}

const DEFAULT_FONT_FAMILY: &str = "var(--sans)";
/// The size of a CSS rem in pixels, as on a desktop.
const REM_PX: f64 = 13.0;

/// A [`Pen`] that collects SVG shapes.
#[derive(Default)]
pub(super) struct SvgPen {
    pub(super) shapes: Vec<Shape>,
    current_path: String,
}

fn format_hundredths(value: f64) -> String {
    ((value * 100.0).round() / 100.0).to_string()
}

/// Returns the `var(…)` expression for a colour. It is resolved later, along with the stylesheet's variables.
fn css_variable(colour: Colour) -> String {
    format!("var({})", Colour::NAMES[colour.index()])
}

impl Pen for SvgPen {
    fn begin(&mut self) {
        self.current_path.clear();
    }

    fn move_to(&mut self, (x, y): (f64, f64)) {
        let _ = write!(self.current_path, "M{} {}", round(x), round(y));
    }

    fn line_to(&mut self, (x, y): (f64, f64)) {
        let _ = write!(self.current_path, "L{} {}", round(x), round(y));
    }

    fn bend_to(&mut self, control: (f64, f64), to: (f64, f64)) {
        let [a, b, x, y] = [control.0, control.1, to.0, to.1].map(round);
        let _ = write!(self.current_path, "Q{a} {b} {x} {y}");
    }

    fn arc(&mut self, middle: (f64, f64), radius: f64, turn: f64) {
        if turn > 0.0 {
            self.current_path.push_str(&arc_path(middle, radius, turn));
        }
    }

    fn tile(&mut self, (x, y): (f64, f64), (width, height): (f64, f64), corner: f64) {
        let r = corner.min(width / 2.0).min(height / 2.0).max(0.0);
        let (w, h) = (round(width - 2.0 * r), round(height - 2.0 * r));
        let _ = write!(self.current_path, "M{} {}h{w}", round(x + r), round(y));
        if r == 0.0 {
            let _ = write!(self.current_path, "v{h}h-{w}z");
            return;
        }
        let r = round(r);
        let _ = write!(
            self.current_path,
            "a{r} {r} 0 0 1 {r} {r}v{h}a{r} {r} 0 0 1-{r} {r}h-{w}a{r} {r} 0 0 1-{r}-{r}v-{h}a{r} {r} 0 0 1 {r}-{r}z"
        );
    }

    fn fill(&mut self, colour: Colour, opacity: f64) {
        if self.current_path.is_empty() {
            return;
        }
        let shape =
            Shape::path("", std::mem::take(&mut self.current_path)).with("fill", css_variable(colour));
        self.shapes.push(if opacity < 1.0 {
            shape.with("fill-opacity", format_hundredths(opacity))
        } else {
            shape
        });
    }

    fn stroke(&mut self, StrokeStyle(colour, width, opacity, rounded): StrokeStyle) {
        let shape = Shape::path("", std::mem::take(&mut self.current_path)).with("fill", "none");
        let shape = shape.with("stroke", css_variable(colour)).with("stroke-width", format_hundredths(width));
        let shape = if rounded { shape.with("stroke-linecap", "round") } else { shape };
        self.shapes.push(if opacity < 1.0 {
            shape.with("stroke-opacity", format_hundredths(opacity))
        } else {
            shape
        });
    }

    fn width(&mut self, text: &str, size: f64) -> f64 {
        crate::view::scene::geometry::estimate_text_width(text, size)
    }

    fn write(&mut self, text: &str, (x, y): (f64, f64), letters: TextStyle) {
        let TextStyle { size, colour, centred, rimmed } = letters;
        // Shift the baseline to centre the text vertically, between the heights of lower-case letters and capitals.
        let shape = Shape::words("", (x, y + size * 0.35), text).at([("font-size", size)]);
        let shape = shape.with("font-weight", "600").with("fill", css_variable(colour));
        let shape = if centred { shape.with("text-anchor", "middle") } else { shape };
        let rim = |shape: Shape| {
            let shape = shape.with("stroke", css_variable(Colour::PANEL)).with("stroke-width", "3");
            shape.with("stroke-linejoin", "round").with("paint-order", "stroke")
        };
        self.shapes.push(if rimmed { rim(shape) } else { shape });
    }
}

/// Returns the SVG path of an arc that runs clockwise from the top. `until` is a fraction of a full turn.
fn arc_path((x, y): (f64, f64), r: f64, until: f64) -> String {
    if until > 0.995 {
        let (top, low) = (y - r, y + r);
        return format!(
            "M{x:.1} {top:.1}A{r:.1} {r:.1} 0 0 1 {x:.1} {low:.1}A{r:.1} {r:.1} 0 0 1 {x:.1} {top:.1}"
        );
    }
    let point = |turn: f64| (x + r * (turn * TAU).sin(), y - r * (turn * TAU).cos());
    let (start, end) = (point(0.0), point(until));
    let large = u8::from(until > 0.5);
    format!("M{:.1} {:.1}A{r:.1} {r:.1} 0 {large} 1 {:.1} {:.1}", start.0, start.1, end.0, end.1)
}

/// The declarations of a generated CSS class, and their overrides for the dark theme.
type ThemedStyle = (Vec<(String, String)>, Vec<(String, String)>);

/// Serialises shapes to SVG, with the styles from the playground's stylesheets.
pub(super) struct SvgWriter {
    stylesheet: Stylesheet,
    theme: Theme,
    element_stack: Vec<TagAndClasses>,
    variable_stack: Vec<Rc<StyleMap>>,
    /// The styles and variables of each element stack seen so far. Caching helps because an image has many shapes
    /// of only a few kinds.
    cascade_cache: BTreeMap<Vec<TagAndClasses>, (StyleMap, Rc<StyleMap>)>,
    styles: Vec<ThemedStyle>,
    /// Maps property values and variables to an index in `styles`.
    style_index_cache: BTreeMap<(StyleMap, Rc<StyleMap>), usize>,
    out: String,
    /// The writer that is used instead of `out` if the file needs no stylesheet.
    portable: Option<PortableWriter>,
}

impl SvgWriter {
    pub(super) fn new(theme: Theme, is_animated: bool) -> Self {
        Self {
            stylesheet: Stylesheet::new(),
            theme,
            element_stack: Vec::new(),
            variable_stack: vec![Rc::default()],
            cascade_cache: BTreeMap::new(),
            styles: Vec::new(),
            style_index_cache: BTreeMap::new(),
            out: String::new(),
            portable: (theme != Theme::Auto && !is_animated).then(PortableWriter::default),
        }
    }

    /// Writes a top-level shape, unless it is invisible.
    pub(super) fn write(&mut self, shape: &Shape) {
        if self.portable.is_none() {
            self.write_shape(shape);
        } else if let Some((styled, portable)) = self.inline_styles(shape).zip(self.portable.as_mut()) {
            portable.write_element(styled);
        }
    }

    /// Converts a shape to an element whose attributes include its computed styles. Returns `None` if it is not
    /// displayed.
    fn inline_styles(&mut self, shape: &Shape) -> Option<StyledElement> {
        self.element_stack.push((shape.tag, shape.class.split_whitespace().map(str::to_owned).collect()));
        let (mut attributes, variables) = self.cascaded_styles();
        for (name, value) in shape.attributes.iter().filter(|(name, _)| !name.starts_with("data-")) {
            attributes.entry((*name).to_owned()).or_insert_with(|| value.clone());
        }
        for value in attributes.values_mut() {
            *value = self.stylesheet.resolve(value, &variables, self.theme == Theme::Dark, REM_PX);
        }
        self.variable_stack.push(variables);
        let children = shape.inside.iter().filter_map(|inner| self.inline_styles(inner)).collect();
        self.variable_stack.pop();
        self.element_stack.pop();
        let is_displayed = attributes.remove("display").is_none_or(|display| display != "none");
        is_displayed.then(|| StyledElement { tag: shape.tag, attributes, text: shape.text.clone(), children })
    }

    fn write_shape(&mut self, shape: &Shape) {
        let classes = shape.class.split_whitespace().map(str::to_owned).collect();
        self.element_stack.push((shape.tag, classes));
        let (mut values, variables) = self.cascaded_styles();
        // A shape's own attributes apply unless a rule overrides them. Colours may be CSS variables.
        let mut plain = String::new();
        for (name, value) in &shape.attributes {
            if value.starts_with("var(") {
                values.entry((*name).to_owned()).or_insert_with(|| value.clone());
            } else if !values.contains_key(*name) {
                let _ = write!(plain, " {name}=\"{}\"", escape_xml(value));
            }
        }
        if is_visible(shape, &values) {
            values.remove("display");
            // The font is set once for the whole picture.
            values.retain(|_, value| value != DEFAULT_FONT_FAMILY);
            self.variable_stack.push(variables);
            self.write_element(shape, values, &plain);
            self.variable_stack.pop();
        }
        self.element_stack.pop();
    }

    /// Returns the styles that the rules assign to the innermost element, and the CSS variables in scope.
    fn cascaded_styles(&mut self) -> (StyleMap, Rc<StyleMap>) {
        if let Some(known) = self.cascade_cache.get(&self.element_stack) {
            return known.clone();
        }
        let mut values = self.stylesheet.styles_for(&self.element_stack);
        let mut variables =
            self.variable_stack.last().map(|outer| StyleMap::clone(outer)).unwrap_or_default();
        variables.extend(values.extract_if(.., |name, _| name.starts_with("--")));
        self.cascade_cache.entry(self.element_stack.clone()).or_insert((values, Rc::new(variables))).clone()
    }

    /// Returns the index of the style that gives the innermost element these values, adding the style if it is new.
    fn intern_style(&mut self, values: StyleMap) -> usize {
        let key = (values, self.variable_stack.last().cloned().unwrap_or_default());
        if let Some(index) = self.style_index_cache.get(&key) {
            return *index;
        }
        let (values, variables) = &key;
        let resolved = |dark: bool| -> Vec<(String, String)> {
            let one = |(name, value): (&String, &String)| {
                (name.clone(), self.stylesheet.resolve(value, variables, dark, REM_PX))
            };
            values.iter().map(one).collect()
        };
        let style = match self.theme {
            Theme::Light => (resolved(false), Vec::new()),
            Theme::Dark => (resolved(true), Vec::new()),
            Theme::Auto => {
                let (light, mut dark) = (resolved(false), resolved(true));
                dark.retain(|pair| !light.contains(pair));
                (light, dark)
            }
        };
        let index = self.styles.iter().position(|known| *known == style).unwrap_or_else(|| {
            self.styles.push(style);
            self.styles.len() - 1
        });
        self.style_index_cache.insert(key, index);
        index
    }

    fn write_element(&mut self, shape: &Shape, values: StyleMap, plain: &str) {
        if shape.tag == "g" && plain.is_empty() && values.is_empty() {
            return shape.inside.iter().for_each(|shape| self.write_shape(shape));
        }
        let begin = self.out.len();
        let _ = write!(self.out, "<{}{plain}", shape.tag);
        if !values.is_empty() {
            let index = self.intern_style(values);
            let _ = write!(self.out, " class=\"{}\"", short_class_name(index));
        }
        self.out.push('>');
        let inside = self.out.len();
        self.out.push_str(&escape_xml(&shape.text));
        shape.inside.iter().for_each(|shape| self.write_shape(shape));
        if self.out.len() > inside {
            let _ = write!(self.out, "</{}>", shape.tag);
        } else if matches!(shape.tag, "g" | "text" | "svg") {
            self.out.truncate(begin);
        } else {
            self.out.truncate(inside - 1);
            self.out.push_str("/>");
        }
    }

    /// Returns the CSS rules, restricted to the selector `scope`, and the SVG elements.
    pub(super) fn finish(self, scope: &str) -> (String, String) {
        if let Some(portable) = self.portable {
            return (String::new(), portable.out);
        }
        let letters = self.stylesheet.resolve(DEFAULT_FONT_FAMILY, &StyleMap::new(), false, REM_PX);
        let (mut rules, mut dark) = (format!("{scope}{{font-family:{letters}}}"), String::new());
        let rule = |out: &mut String, index: usize, values: &[(String, String)]| {
            if values.is_empty() {
                return;
            }
            let values: Vec<String> = values.iter().map(|(name, value)| format!("{name}:{value}")).collect();
            let _ = write!(out, "{scope} .{}{{{}}}", short_class_name(index), values.join(";"));
        };
        for (index, (light, other)) in self.styles.iter().enumerate() {
            rule(&mut rules, index, light);
            rule(&mut dark, index, other);
        }
        if !dark.is_empty() {
            let _ = write!(rules, "@media (prefers-color-scheme:dark){{{dark}}}");
        }
        (rules, self.out)
    }
}

/// A short class name: `a`, `b`, … `z`, `a1`.
fn short_class_name(index: usize) -> String {
    let letter = char::from(b'a' + (index % 26) as u8);
    if index < 26 { letter.to_string() } else { format!("{letter}{}", index / 26) }
}

/// Whether a shape is visible: it is displayed, and has a fill or a stroke.
fn is_visible(shape: &Shape, values: &StyleMap) -> bool {
    let value = |name: &str| {
        let own = shape.attributes.iter().find(|(known, _)| *known == name).map(|(_, value)| value.as_str());
        values.get(name).map(String::as_str).or(own)
    };
    let is_drawn = !matches!(shape.tag, "circle" | "path" | "rect")
        || !matches!(value("fill"), Some("none" | "transparent"))
        || !matches!(value("stroke"), Some("none" | "transparent"));
    value("display") != Some("none") && is_drawn
}

/// Escapes text for XML. Removes control characters, bidirectional marks and characters that XML does not allow.
#[must_use]
pub(crate) fn escape_xml(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\t' | '\n' | '\r' => out.push(' '),
            '\u{fffe}' | '\u{ffff}' => {}
            letter if crate::model::is_control(letter) => {}
            letter => out.push(letter),
        }
    }
    out
}
