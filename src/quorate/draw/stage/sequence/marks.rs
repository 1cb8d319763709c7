//! Draws the markers on the lanes and the vote tallies in the headings.

use super::super::primitives::{cross_path, polyline_path, rect, text};
use super::frame::{LINE_HEIGHT, MARKER_RADIUS, SMALL_FONT_SIZE, regular_text_width};
use crate::draw::Shape;
use crate::rounds::RoundResult;
use crate::view::scene::geometry::{Point, Rect, estimate_text_width};
use crate::view::sequence::{HeadingTally, LaneMark, MarkKind, SequenceColour};

pub(super) const VOTES_BAR_WIDTH: f64 = 42.0;
/// The maximum number of voters that get separate segments in a votes bar.
const BAR_SEGMENTS_MAX: usize = 11;

/// Returns the CSS class for a colour.
pub(super) fn colour_class(colour: SequenceColour) -> String {
    match colour {
        SequenceColour::Hue(hue) => format!("hue-{hue}"),
        SequenceColour::Good => "served".to_owned(),
        SequenceColour::Bad => "failed".to_owned(),
    }
}

/// Returns the width and height of a marker on a lane, such as a vote or a lost message, including its text.
pub(super) fn size(mark: &LaneMark) -> Point {
    let (words, high) = (estimate_text_width(&mark.note.text, SMALL_FONT_SIZE) * 0.97, 2.0 * MARKER_RADIUS);
    match mark.kind {
        MarkKind::OtherResponse if mark.note.text.is_empty() => (7.0, 7.0),
        MarkKind::OtherResponse | MarkKind::Fault(_) => ((words + 10.0).max(high), high),
        MarkKind::MessageLost(_) => {
            (regular_text_width(&mark.note.text, SMALL_FONT_SIZE) + 13.0, LINE_HEIGHT)
        }
        MarkKind::ReceiverDown if mark.note.text.is_empty() => (11.0, 11.0),
        _ if mark.note.text.is_empty() => (high, high),
        MarkKind::CountedVote | MarkKind::UncountedVote | MarkKind::Refusal | MarkKind::ReceiverDown => {
            (high + words + 6.0, high)
        }
    }
}

/// Draws a marker in `area`. If `is_stacked` is set, a lost message's text goes below its cross.
pub(super) fn draw_marker(mark: &LaneMark, area: &Rect, is_stacked: bool) -> Shape {
    let (words, (x, y)) = (&mark.note.text, (area.left() + MARKER_RADIUS.min(area.w / 2.0), area.y));
    let label = |left: f64| {
        (!words.is_empty()).then(|| text("", ((left + area.right()) / 2.0, y), SMALL_FONT_SIZE, words))
    };
    let pill = || rect("", area, MARKER_RADIUS);
    let tick =
        || Shape::path("", polyline_path([(x - 4.0, y + 0.2), (x - 1.2, y + 3.2), (x + 4.0, y - 3.2)]));
    let after_sign = area.left() + 2.0 * MARKER_RADIUS - 6.0;
    let (kind, shapes) = match mark.kind {
        MarkKind::CountedVote => ("counted", [Some(pill()), Some(tick()), label(after_sign)]),
        MarkKind::UncountedVote => ("uncounted", [Some(pill()), Some(tick()), label(after_sign)]),
        MarkKind::Refusal => {
            ("refusal", [Some(pill()), Some(Shape::path("", cross_path((x, y), 3.2))), label(after_sign)])
        }
        MarkKind::OtherResponse if words.is_empty() => ("dot", [Some(pill()), None, None]),
        MarkKind::OtherResponse => ("plain", [Some(pill()), None, label(area.left())]),
        MarkKind::Fault(_) => ("fault", [Some(pill()), None, label(area.left())]),
        MarkKind::ReceiverDown => {
            ("lost", [None, Some(Shape::path("", cross_path((x, y), 4.2))), label(after_sign)])
        }
        MarkKind::MessageLost(_) => {
            let (at, class, words_at) = match is_stacked {
                true => ((area.x, area.top() + 5.5), "rimmed", (area.x, area.bottom() - LINE_HEIGHT / 2.0)),
                false => ((area.left() + 5.0, y), "rimmed start", (area.left() + 13.0, y)),
            };
            (
                "lost",
                [
                    None,
                    Some(Shape::path("", cross_path(at, 4.2))),
                    (!words.is_empty()).then(|| text(class, words_at, SMALL_FONT_SIZE, words)),
                ],
            )
        }
    };
    Shape::group(
        format!("sq-mark {kind} {}", colour_class(mark.note.colour)),
        shapes.into_iter().flatten().collect(),
    )
}

/// Draws a votes bar with its quorum threshold. The given point is the middle of the bar's left edge.
pub(super) fn draw_votes_bar(tally: &HeadingTally, (left, y): Point) -> Vec<Shape> {
    let total = f64::from(tally.voter_weights.iter().sum::<u32>().max(tally.needed).max(1));
    let x = |votes: u32| left + VOTES_BAR_WIDTH * (f64::from(votes) / total).min(1.0);
    let part = |class, from: u32, to: u32| {
        rect(class, &Rect::from_corners((x(from), y - 4.0), (x(to) - 1.0, y + 4.0)), 2.0)
    };
    let mut shapes = Vec::new();
    if tally.voter_weights.len() > BAR_SEGMENTS_MAX {
        shapes.extend([part("sq-vote", 0, total as u32), part("sq-vote on", 0, tally.votes)]);
    } else {
        let mut before = 0;
        for share in &tally.voter_weights {
            shapes.push(part(
                if before < tally.votes { "sq-vote on" } else { "sq-vote" },
                before,
                before + share,
            ));
            before += share;
        }
    }
    let threshold = x(tally.needed) - 0.5;
    shapes.push(Shape::path("sq-needed", polyline_path([(threshold, y - 6.5), (threshold, y + 6.5)])));
    shapes
}

/// Returns the CSS classes for a tally's text.
pub(super) fn tally_class(tally: Option<&HeadingTally>) -> &'static str {
    match tally.map(|tally| tally.result) {
        Some(RoundResult::Won) => "start bold hued served",
        Some(RoundResult::Refused | RoundResult::Abandoned) => "start bold bad",
        Some(RoundResult::Open) => "start bold dim",
        None => "start dim",
    }
}
