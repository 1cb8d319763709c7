//! SVG elements, which the page turns into its own elements and a file contains as text.

/// An SVG element. The stylesheet styles it by its classes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Shape {
    /// The name of the element: `circle`, `path`, `text`, `g`…
    pub tag: &'static str,
    /// CSS classes, separated by spaces.
    pub class: String,
    /// All other attributes.
    pub attributes: Vec<(&'static str, String)>,
    /// The text that it contains.
    pub text: String,
    /// The elements that it contains.
    pub inside: Vec<Self>,
}

impl Shape {
    /// An element with these classes.
    #[must_use]
    pub fn new(tag: &'static str, class: impl Into<String>) -> Self {
        Self { tag, class: class.into(), ..Self::default() }
    }

    /// A group of elements.
    #[must_use]
    pub fn group(class: impl Into<String>, inside: Vec<Self>) -> Self {
        Self { inside, ..Self::new("g", class) }
    }

    /// A path; `way` is its `d` attribute.
    #[must_use]
    pub fn path(class: impl Into<String>, way: String) -> Self {
        Self::new("path", class).with("d", way)
    }

    /// A circle.
    #[must_use]
    pub fn circle(class: impl Into<String>, (x, y): (f64, f64), r: f64) -> Self {
        Self::new("circle", class).at([("cx", x), ("cy", y), ("r", r)])
    }

    /// A text; the point is on its baseline. `text-anchor` says whether it starts, ends or is centred there.
    #[must_use]
    pub fn words(class: impl Into<String>, (x, y): (f64, f64), text: impl Into<String>) -> Self {
        Self { text: text.into(), ..Self::new("text", class).at([("x", x), ("y", y)]) }
    }

    /// Adds an attribute.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl Into<String>) -> Self {
        self.attributes.push((name, value.into()));
        self
    }

    /// Adds attributes with numbers, such as coordinates and lengths.
    #[must_use]
    pub fn at<const N: usize>(mut self, numbers: [(&'static str, f64); N]) -> Self {
        self.attributes.extend(numbers.map(|(name, value)| (name, round(value))));
        self
    }
}

/// A coordinate, rounded to tenths of a pixel.
#[must_use]
pub fn round(value: f64) -> String {
    // Whole numbers are written many times faster than fractions.
    let tenths = (value * 10.0).round() as i64;
    let (sign, size) = (if tenths < 0 { "-" } else { "" }, tenths.unsigned_abs());
    match size % 10 {
        0 => (tenths / 10).to_string(),
        tenth => format!("{sign}{}.{tenth}", size / 10),
    }
}
