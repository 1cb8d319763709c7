//! A tree of SVG elements, which is rendered to the DOM in the playground and to text in files.

/// An SVG element. The stylesheet styles it by its classes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Shape {
    /// The name of the element: `circle`, `path`, `text`, `g`…
    pub tag: &'static str,
    /// CSS classes, separated by spaces.
    pub class: String,
    /// The element's attributes other than `class`, as (name, value) pairs.
    pub attributes: Vec<(&'static str, String)>,
    /// The element's text content.
    pub text: String,
    /// The child elements.
    pub inside: Vec<Self>,
}

impl Shape {
    /// Creates an element with the given CSS classes.
    #[must_use]
    pub fn new(tag: &'static str, class: impl Into<String>) -> Self {
        Self { tag, class: class.into(), ..Self::default() }
    }

    /// Creates a `g` element with the given children.
    #[must_use]
    pub fn group(class: impl Into<String>, inside: Vec<Self>) -> Self {
        Self { inside, ..Self::new("g", class) }
    }

    /// Creates a `path` element whose `d` attribute is `data`.
    #[must_use]
    pub fn path(class: impl Into<String>, data: String) -> Self {
        Self::new("path", class).with("d", data)
    }

    /// Creates a rectangle from its top left corner, its size and the radius of its corners.
    pub(super) fn rect(class: impl Into<String>, (x, y): (f64, f64), size: (f64, f64), radius: f64) -> Self {
        Self::new("rect", class).at([
            ("x", x),
            ("y", y),
            ("width", size.0),
            ("height", size.1),
            ("rx", radius),
        ])
    }

    /// Creates a `circle` element.
    #[must_use]
    pub fn circle(class: impl Into<String>, (x, y): (f64, f64), r: f64) -> Self {
        Self::new("circle", class).at([("cx", x), ("cy", y), ("r", r)])
    }

    /// Creates a `text` element with its baseline at the given point. `text-anchor` determines whether the text
    /// starts, ends or is centred there.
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

    /// Adds numeric attributes, such as coordinates and lengths.
    #[must_use]
    pub fn at<const N: usize>(mut self, numbers: [(&'static str, f64); N]) -> Self {
        self.attributes.extend(numbers.map(|(name, value)| (name, round(value))));
        self
    }
}

/// Formats a coordinate, rounded to a tenth of a pixel.
#[must_use]
pub fn round(value: f64) -> String {
    let mut text = String::with_capacity(8);
    push_rounded(&mut text, value);
    text
}

/// Appends a coordinate as [`round`] formats it. It avoids `format!`, because a drawing has thousands of coordinates.
pub(super) fn push_rounded(text: &mut String, value: f64) {
    let tenths = (value * 10.0).round() as i64;
    let (whole, tenth) = (tenths.unsigned_abs() / 10, tenths.unsigned_abs() % 10);
    if tenths < 0 {
        text.push('-');
    }
    push_digits(text, whole);
    if tenth > 0 {
        text.push('.');
        push_digits(text, tenth);
    }
}

fn push_digits(text: &mut String, number: u64) {
    if number >= 10 {
        push_digits(text, number / 10);
    }
    text.push(char::from(b'0' + (number % 10) as u8));
}

#[cfg(test)]
mod tests {
    use super::round;

    #[test]
    fn a_coordinate_has_at_most_one_decimal() {
        let values = [0.0, -0.04, -0.05, 7.0, 9.96, 100.25, -1020.5];
        assert_eq!(values.map(round), ["0", "0", "-0.1", "7", "10", "100.3", "-1020.5"]);
    }
}
