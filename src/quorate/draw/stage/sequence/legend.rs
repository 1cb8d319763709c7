//! The legend below a sequence diagram, which explains its markers and says what is omitted.

use super::super::primitives::text;
use super::super::{DiagramInput, TapTarget};
use super::frame::regular_text_width;
use super::marks;
use crate::draw::caption::wrap_lines;
use crate::draw::{Shape, TimeDrawing};
use crate::model::{Lang, Time, said};
use crate::view::scene::geometry::{FONT_SIZE_MIN, Point, Rect, ellipsize};
use crate::view::sequence::{ColouredText, Diagram, LaneMark, MarkKind, SequenceColour, split_names};

/// The height of a line, and the width reserved for a marker before its text.
const LINE_HEIGHT: f64 = 17.0;
const MARKER_WIDTH: f64 = 17.0;
/// The minimum height of the legend, which matches the buttons that the playground shows next to it.
const HEIGHT_MIN: f64 = 26.0;

pub(super) struct SequenceLegend {
    /// Each item's position (the middle of its left edge), optional marker and text.
    items: Vec<(Point, Option<MarkKind>, String)>,
    has_hint: bool,
    /// The time bar below the items, if the diagram shows a single write.
    pub time_bar: Option<TimeDrawing>,
}

/// Explains the bold and dashed arrows and the thick lanes that a diagram has.
pub(super) fn explain_lines(diagram: &Diagram, lang: Lang) -> impl Iterator<Item = String> {
    let flying =
        diagram.arrows.iter().any(|arrow| arrow.to_step.is_none()).then(|| said!(lang, "Dashed: in flight."));
    let leading =
        diagram.bands.iter().any(|band| band.hue.is_some()).then(|| said!(lang, "Thick lane: leader."));
    let critical = diagram.arrows.iter().any(|arrow| arrow.is_critical && arrow.send_record.is_some());
    critical.then(|| said!(lang, "Bold arrows: critical path.")).into_iter().chain(flying).chain(leading)
}

/// Says that the messages before `since`, or else before a diagram's first step, are not shown.
pub(super) fn earlier_messages(diagram: &Diagram, since: Option<Time>, lang: Lang) -> Option<String> {
    let ms = since.or(diagram.steps.first().map(|first| first.at))?.as_ms().floor();
    Some(said!(lang, "Earlier messages (before {ms} ms) are not shown.", ms))
}

/// Names the kinds of message that a diagram omits, if there are any.
pub(super) fn omitted_messages(diagram: &Diagram, lang: Lang) -> Option<String> {
    let names: Vec<&str> = diagram.omissions.iter().map(|name| name.get(lang)).collect();
    (!names.is_empty()).then(|| said!(lang, "Omitted: {names}.", names = names.join(lang.marks().list)))
}

impl SequenceLegend {
    /// Lays out a diagram's legend: a `hint` that stands out, the markers that it uses, its hidden messages, and then `sentences`.
    pub(super) fn new(
        diagram: &Diagram,
        sight: &DiagramInput,
        hint: Option<String>,
        mut sentences: Vec<String>,
        width: f64,
    ) -> Self {
        let (lang, has_hint) = (sight.lang, hint.is_some());
        let mut items = Vec::from_iter(hint.map(|hint| (None, hint)));
        let marks = || diagram.steps.iter().flat_map(|step| step.mark.iter().chain(&step.own_vote));
        // Where every node counts the votes itself, a tick marks the end of its count.
        let is_all_to_all = diagram.headings.iter().any(|round| round.is_all_to_all && round.tally.is_some());
        for (kind, words) in [
            (
                MarkKind::CountedVote,
                if is_all_to_all { text!("has enough votes") } else { text!("vote counted") },
            ),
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
        let hidden: Vec<&str> = split_names(sight.excerpt.hidden_messages).collect();
        items.extend(
            (!hidden.is_empty())
                .then(|| (None, said!(lang, "Hidden: {names}.", names = hidden.join(lang.marks().list)))),
        );
        if diagram.steps.is_empty() {
            sentences.insert(0, said!(lang, "No messages to show."));
        } else if matches!(sight.selected, Some(TapTarget::Step(_) | TapTarget::Reply(_)))
            || sight.step.is_some()
        {
            sentences = vec![said!(lang, "Highlighted: what led to this event.")];
        }
        let lines =
            sentences.iter().flat_map(|sentence| wrap_lines(sentence, (width - 10.0) / FONT_SIZE_MIN / 0.88));
        items.extend(lines.map(|line| (None, line)));
        let (mut x, mut y) = (8.0, HEIGHT_MIN / 2.0);
        let place = |(kind, words): (Option<MarkKind>, String)| {
            let words = ellipsize(&words, FONT_SIZE_MIN * 0.88, width - 10.0);
            let wide = regular_text_width(&words, FONT_SIZE_MIN) * 0.96
                + if kind.is_some() { MARKER_WIDTH } else { 0.0 };
            if x > 8.0 && x + wide > width - 10.0 {
                (x, y) = (8.0, y + LINE_HEIGHT);
            }
            x += wide + 12.0;
            ((x - wide - 12.0, y), kind, words)
        };
        Self { items: items.into_iter().map(place).collect(), has_hint, time_bar: None }
    }

    pub(super) fn height(&self) -> f64 {
        self.items_height() + self.time_bar.as_ref().map_or(0.0, |bar| bar.height)
    }

    fn items_height(&self) -> f64 {
        self.items.last().map_or(0.0, |((_, y), ..)| (y + LINE_HEIGHT / 2.0 + 1.0).max(HEIGHT_MIN))
    }

    pub(super) fn draw(&self, shows_time_bar: bool) -> Shape {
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
                if self.has_hint && shapes.is_empty() { "start sq-hint" } else { "start dim" },
                (x + if kind.is_some() { MARKER_WIDTH } else { 0.0 }, *y),
                FONT_SIZE_MIN,
                words,
            ));
        }
        let bar = self.time_bar.iter().filter(|_| shows_time_bar);
        shapes.extend(bar.map(|bar| super::super::translated(bar.shape.clone(), (0.0, self.items_height()))));
        Shape::group("sq-key", shapes)
    }
}
