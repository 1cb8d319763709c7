//! The legend below a sequence diagram, which explains its markers and says what is omitted.

use super::super::primitives::text;
use super::super::{Clocks, DiagramInput, TapTarget};
use super::frame::regular_text_width;
use super::marks;
use crate::draw::Shape;
use crate::model::{MessageTone, said};
use crate::view::scene::geometry::{FONT_SIZE_MIN, Point, Rect, ellipsize};
use crate::view::sequence::{ColouredText, Diagram, LaneMark, MarkKind, SequenceColour};

/// The height of a line, and the width reserved for a marker before its text.
const LINE_HEIGHT: f64 = 17.0;
const MARKER_WIDTH: f64 = 17.0;
/// The minimum height of the legend, which matches the buttons that the playground shows next to it.
const HEIGHT_MIN: f64 = 26.0;

pub(super) struct SequenceLegend {
    /// Each item's position (the middle of its left edge), optional marker and text.
    items: Vec<(Point, Option<MarkKind>, String)>,
}

impl SequenceLegend {
    /// Lays out a diagram's legend. `omitted` is a sentence about the part of the run that is not shown.
    pub(super) fn new(
        diagram: &Diagram,
        sight: &DiagramInput,
        omitted: Option<String>,
        has_clocks: bool,
        width: f64,
    ) -> Self {
        let (lang, mut items) = (sight.lang, Vec::new());
        let marks = || diagram.steps.iter().flat_map(|step| step.mark.iter().chain(&step.own_vote));
        for (kind, words) in [
            (MarkKind::CountedVote, text!("vote counted")),
            (MarkKind::UncountedVote, text!("yes, not counted")),
            (MarkKind::Refusal, text!("refusal")),
            (MarkKind::ReceiverDown, text!("never received")),
        ] {
            let is_used = marks().any(|mark| {
                mark.kind == kind
                    || kind == MarkKind::ReceiverDown && matches!(mark.kind, MarkKind::MessageLost(_))
            });
            items.extend(is_used.then(|| (Some(kind), words.get(lang).to_owned())));
        }
        let mut add_sentence = |sentence: String| items.push((None, sentence));
        // Only static diagrams get these items, because the playground's layout would jump if the legend changed
        // during playback.
        if sight.has_auto_height && diagram.arrows.iter().any(|arrow| arrow.to_step.is_none()) {
            add_sentence(said!(lang, "Dashed: in flight."));
        }
        if sight.has_auto_height && diagram.bands.iter().any(|band| band.hue.is_some()) {
            add_sentence(said!(lang, "Thick lane: leader."));
        }
        omitted.into_iter().for_each(&mut add_sentence);
        if !sight.excerpt.hidden_messages.trim().is_empty() {
            let names: Vec<&str> = sight
                .excerpt
                .hidden_messages
                .split(',')
                .map(str::trim)
                .filter(|name| !name.is_empty())
                .collect();
            add_sentence(said!(lang, "Hidden: {names}.", names = names.join(lang.marks().list)));
        }
        let omits_heartbeats = !crate::view::sequence::window::shows_heartbeats(sight.run)
            && sight.run.spec().messages.iter().any(|word| word.tone == MessageTone::Routine);
        match sight.clocks {
            _ if diagram.steps.is_empty() => add_sentence(said!(lang, "No messages so far.")),
            _ if matches!(sight.selected, Some(TapTarget::Step(_) | TapTarget::Reply(_)))
                || sight.step.is_some() =>
            {
                add_sentence(said!(lang, "Highlighted: what led to this event."));
            }
            Clocks::None if sight.is_figure && diagram.omits_retries => {
                add_sentence(said!(lang, "Repeated messages omitted."))
            }
            Clocks::None if sight.is_figure => {}
            Clocks::None if diagram.omits_retries && !omits_heartbeats => {
                add_sentence(said!(lang, "Not to scale; some retries omitted."))
            }
            Clocks::None if diagram.omits_retries => {
                add_sentence(said!(lang, "Not to scale; heartbeats and some retries omitted."))
            }
            Clocks::None if omits_heartbeats => {
                add_sentence(said!(lang, "Not to scale; heartbeats omitted."))
            }
            Clocks::None => add_sentence(said!(lang, "Not to scale.")),
            Clocks::Lamport if has_clocks => {
                add_sentence(said!(lang, "Lamport clocks (heartbeats not counted)."))
            }
            Clocks::Vector if has_clocks => {
                add_sentence(said!(lang, "Vector clocks, in lane order (heartbeats not counted)."))
            }
            Clocks::Lamport | Clocks::Vector => {
                add_sentence(said!(lang, "Logical clocks need a short run, shown from its start."))
            }
        }
        let (mut x, mut y) = (8.0, HEIGHT_MIN / 2.0);
        let place = |(kind, words): (Option<MarkKind>, String)| {
            let words = ellipsize(&words, FONT_SIZE_MIN * 0.88, width - 10.0);
            let wide = regular_text_width(&words, FONT_SIZE_MIN) * 0.96
                + if kind.is_some() { MARKER_WIDTH } else { 0.0 };
            if x > 8.0 && x + wide > width - 2.0 {
                (x, y) = (8.0, y + LINE_HEIGHT);
            }
            x += wide + 12.0;
            ((x - wide - 12.0, y), kind, words)
        };
        Self { items: items.into_iter().map(place).collect() }
    }

    pub(super) fn height(&self) -> f64 {
        self.items.last().map_or(0.0, |((_, y), ..)| (y + LINE_HEIGHT / 2.0 + 1.0).max(HEIGHT_MIN))
    }

    pub(super) fn draw(&self) -> Shape {
        let mut shapes = Vec::new();
        for ((x, y), kind, words) in &self.items {
            if let Some(kind) = *kind {
                let colour = if matches!(kind, MarkKind::CountedVote | MarkKind::UncountedVote) {
                    SequenceColour::Hue(0)
                } else {
                    SequenceColour::Bad
                };
                let mark = LaneMark { kind, note: ColouredText { text: String::new(), colour }, event: 0 };
                let shape =
                    marks::draw_marker(&mark, &Rect::from_centre((0.0, 0.0), marks::size(&mark)), false);
                shapes.push(
                    Shape::group("", vec![shape])
                        .with("transform", format!("translate({:.1} {y}) scale(.72)", x + 6.0)),
                );
            }
            shapes.push(text(
                "start dim",
                (x + if kind.is_some() { MARKER_WIDTH } else { 0.0 }, *y),
                FONT_SIZE_MIN,
                words,
            ));
        }
        Shape::group("sq-key", shapes)
    }
}
