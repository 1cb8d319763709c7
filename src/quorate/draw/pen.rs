//! The interface for drawing numerous or moving things, implemented by the page's canvas and by the SVG
//! writer.

use crate::view::Ink;

/// A colour of the page's stylesheet, as an index in [`Self::NAMES`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Colour(usize);

impl Colour {
    /// The CSS variables of all colours, beginning with those of [`Ink`].
    pub const NAMES: [&'static str; 14] = [
        "--ink-2", "--t1", "--t2", "--t3", "--t4", "--t5", "--t6", "--ink-3", "--bad", "--line-2", "--panel",
        "--down", "--good", "--accent",
    ];
    /// Roles in the bars.
    pub const INK_2: Self = Self(0);
    /// Timers.
    pub const INK_3: Self = Self(7);
    /// Lost messages.
    pub const BAD: Self = Self(8);
    /// Grid lines, and nodes in a role of the lowest rank.
    pub const LINE_2: Self = Self(9);
    /// The text on coloured labels, in the colour of the background.
    pub const PANEL: Self = Self(10);
    /// Paused and crashed nodes.
    pub const DOWN: Self = Self(11);
    /// Decisions.
    pub const GOOD: Self = Self(12);
    /// The selection.
    pub const ACCENT: Self = Self(13);

    /// Its index in [`Self::NAMES`].
    #[must_use]
    pub const fn index(self) -> usize {
        self.0
    }
}

impl From<Ink> for Colour {
    fn from(ink: Ink) -> Self {
        Self(ink.index())
    }
}

/// The style of a line: colour, width in pixels, opacity from 0 to 1, and whether its ends are round.
#[derive(Clone, Copy, Debug)]
pub struct Line(pub Colour, pub f64, pub f64, pub bool);

/// The style of a text.
#[derive(Clone, Copy, Debug)]
pub struct Letters {
    /// Font size in pixels.
    pub size: f64,
    /// Colour.
    pub colour: Colour,
    /// Whether the given point is the middle of the text, not its start.
    pub centred: bool,
    /// Whether it has an outline in the background's colour, which separates it from what lies below.
    pub rimmed: bool,
}

/// Draws paths and texts. A path is begun, extended, and then filled or stroked.
pub trait Pen {
    /// Begins a new path.
    fn begin(&mut self);
    /// Moves to a point without drawing.
    fn move_to(&mut self, to: (f64, f64));
    /// Adds a straight line.
    fn line_to(&mut self, to: (f64, f64));
    /// Adds a quadratic curve.
    fn bend_to(&mut self, control: (f64, f64), to: (f64, f64));
    /// Adds a part of a circle, clockwise from its top; `turn` is 1 for the whole circle.
    fn arc(&mut self, middle: (f64, f64), radius: f64, turn: f64);
    /// Adds a rectangle with rounded corners; `corner` is its upper left one.
    fn tile(&mut self, corner: (f64, f64), size: (f64, f64), round: f64);
    /// Fills the path; `seen` is the opacity, from 0 to 1.
    fn fill(&mut self, colour: Colour, seen: f64);
    /// Strokes the path.
    fn stroke(&mut self, line: Line);
    /// The width of a text in pixels.
    fn width(&mut self, text: &str, size: f64) -> f64;
    /// Writes a text; `at` is at half its height.
    fn write(&mut self, text: &str, at: (f64, f64), letters: Letters);
    /// Sets the opacity of everything that follows, from 0 to 1.
    fn fade(&mut self, seen: f64);

    /// The width and height of a message's label.
    fn label_size(&mut self, label: &Label) -> (f64, f64)
    where
        Self: Sized,
    {
        label.size(self)
    }

    /// Draws a message's label centred on a point, and returns its width and height.
    fn label(&mut self, label: &Label, at: (f64, f64)) -> (f64, f64)
    where
        Self: Sized,
    {
        label.draw(self, at)
    }
}

/// The label of a message.
#[derive(Clone, Copy, Debug)]
pub struct Label {
    /// The message's word, as an index in [`crate::model::Spec::messages`].
    pub code: u8,
    /// The text of that word.
    pub text: &'static str,
    /// Its colour.
    pub ink: Ink,
    /// The scale of the letters.
    pub scale: f64,
}

impl Label {
    /// Font size, height, and horizontal padding.
    fn measures(&self) -> [f64; 3] {
        let plain = if self.ink == Ink::Grey { [9.5, 16.0, 10.0] } else { [11.5, 20.0, 15.0] };
        plain.map(|length| length * self.scale)
    }

    /// The width and height of the label.
    pub fn size(&self, pen: &mut impl Pen) -> (f64, f64) {
        let [size, height, pad] = self.measures();
        ((pen.width(self.text, size) + pad).ceil(), height)
    }

    /// Draws the label centred on a point, and returns its width and height.
    pub fn draw(&self, pen: &mut impl Pen, (x, y): (f64, f64)) -> (f64, f64) {
        let [size, ..] = self.measures();
        let (width, height) = self.size(pen);
        pen.begin();
        pen.tile((x - width / 2.0, y - height / 2.0), (width, height), height / 2.0);
        pen.fill(self.ink.into(), 1.0);
        let letters = Letters { size, colour: Colour::PANEL, centred: true, rimmed: false };
        pen.write(self.text, (x, y + 0.5), letters);
        (width, height)
    }
}
