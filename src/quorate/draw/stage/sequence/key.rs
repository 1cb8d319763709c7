//! The legend below a sequence diagram, which explains its markers and says what is omitted.

use super::super::parts::text;
use super::super::{Clocks, Sight, Target};
use super::frame::plain_width;
use super::marks;
use crate::draw::Shape;
use crate::model::{Tone, said};
use crate::view::scene::geometry::{LEGIBLE, Point, Rect, shortened};
use crate::view::sequence::{Colour, Diagram, Mark, MarkKind, Note};

/// The height of a line, and the width reserved for a marker before its text.
const LINE: f64 = 17.0;
const MARK: f64 = 17.0;
/// The minimum height of the legend, which matches the buttons that the playground shows next to it.
const HEIGHT_MIN: f64 = 26.0;

pub(super) struct Key {
    /// Each item's position (the middle of its left edge), optional marker and text.
    items: Vec<(Point, Option<MarkKind>, String)>,
}

impl Key {
    /// Lays out a diagram's legend. `omitted` is a sentence about the part of the run that is not shown.
    pub(super) fn new(
        diagram: &Diagram,
        sight: &Sight,
        omitted: Option<String>,
        has_clocks: bool,
        width: f64,
    ) -> Self {
        let (lang, mut items) = (sight.lang, Vec::new());
        let marks = || diagram.steps.iter().flat_map(|step| step.mark.iter().chain(&step.own_vote));
        for (kind, words) in [
            (MarkKind::Counted, text!("vote counted")),
            (MarkKind::Uncounted, text!("yes, not counted")),
            (MarkKind::Refusal, text!("refusal")),
            (MarkKind::Down, text!("never received")),
        ] {
            let is_used = marks().any(|mark| {
                mark.kind == kind || kind == MarkKind::Down && matches!(mark.kind, MarkKind::Stopped(_))
            });
            items.extend(is_used.then(|| (Some(kind), words.get(lang).to_owned())));
        }
        let mut say = |sentence: String| items.push((None, sentence));
        // Only static diagrams get these items, because the playground's layout would jump if the legend changed
        // during playback.
        if sight.grows && diagram.arrows.iter().any(|arrow| arrow.to.is_none()) {
            say(said!(lang, "Dashed: in flight."));
        }
        if sight.grows && diagram.bands.iter().any(|band| band.hue.is_some()) {
            say(said!(lang, "Thick lane: leader."));
        }
        omitted.into_iter().for_each(&mut say);
        if !sight.excerpt.hide.trim().is_empty() {
            let names: Vec<&str> =
                sight.excerpt.hide.split(',').map(str::trim).filter(|name| !name.is_empty()).collect();
            say(said!(lang, "Hidden: {names}.", names = names.join(lang.marks().list)));
        }
        let omits_heartbeats = !crate::view::sequence::window::shows_heartbeats(sight.run)
            && sight.run.spec().messages.iter().any(|word| word.tone == Tone::Routine);
        match sight.clocks {
            _ if diagram.steps.is_empty() => say(said!(lang, "No messages so far.")),
            _ if matches!(sight.chosen, Some(Target::Step(_) | Target::Answer(_)))
                || sight.step.is_some() =>
            {
                say(said!(lang, "Highlighted: what led to this event."));
            }
            Clocks::None if sight.is_figure && diagram.omits_retries => {
                say(said!(lang, "Repeated messages omitted."))
            }
            Clocks::None if sight.is_figure => {}
            Clocks::None if diagram.omits_retries && !omits_heartbeats => {
                say(said!(lang, "Not to scale; some retries omitted."))
            }
            Clocks::None if diagram.omits_retries => {
                say(said!(lang, "Not to scale; heartbeats and some retries omitted."))
            }
            Clocks::None if omits_heartbeats => say(said!(lang, "Not to scale; heartbeats omitted.")),
            Clocks::None => say(said!(lang, "Not to scale.")),
            Clocks::Lamport if has_clocks => say(said!(lang, "Lamport clocks (heartbeats not counted).")),
            Clocks::Vector if has_clocks => {
                say(said!(lang, "Vector clocks, in lane order (heartbeats not counted)."))
            }
            Clocks::Lamport | Clocks::Vector => {
                say(said!(lang, "Logical clocks need a short run, shown from its start."))
            }
        }
        let (mut x, mut y) = (8.0, HEIGHT_MIN / 2.0);
        let place = |(kind, words): (Option<MarkKind>, String)| {
            let words = shortened(&words, LEGIBLE * 0.88, width - 10.0);
            let wide = plain_width(&words, LEGIBLE) * 0.96 + if kind.is_some() { MARK } else { 0.0 };
            if x > 8.0 && x + wide > width - 2.0 {
                (x, y) = (8.0, y + LINE);
            }
            x += wide + 12.0;
            ((x - wide - 12.0, y), kind, words)
        };
        Self { items: items.into_iter().map(place).collect() }
    }

    pub(super) fn height(&self) -> f64 {
        self.items.last().map_or(0.0, |((_, y), ..)| (y + LINE / 2.0 + 1.0).max(HEIGHT_MIN))
    }

    pub(super) fn shape(&self) -> Shape {
        let mut shapes = Vec::new();
        for ((x, y), kind, words) in &self.items {
            if let Some(kind) = *kind {
                let colour = if matches!(kind, MarkKind::Counted | MarkKind::Uncounted) {
                    Colour::Hue(0)
                } else {
                    Colour::Bad
                };
                let mark = Mark { kind, note: Note { text: String::new(), colour }, event: 0 };
                let shape = marks::shape(&mark, &Rect::at((0.0, 0.0), marks::size(&mark)), false);
                shapes.push(
                    Shape::group("", vec![shape])
                        .with("transform", format!("translate({:.1} {y}) scale(.72)", x + 6.0)),
                );
            }
            shapes.push(text("start dim", (x + if kind.is_some() { MARK } else { 0.0 }, *y), LEGIBLE, words));
        }
        Shape::group("sq-key", shapes)
    }
}
