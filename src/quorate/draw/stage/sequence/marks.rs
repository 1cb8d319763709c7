//! Draws the markers on the lanes and the vote tallies in the headings.

use super::super::parts::{cross, rect, text, way};
use super::frame::{LINE, RADIUS, SMALL, plain_width};
use crate::draw::Shape;
use crate::rounds::RoundResult;
use crate::view::scene::geometry::{Point, Rect, width};
use crate::view::sequence::{Colour, HeadingTally, Mark, MarkKind};

pub(super) const BAR: f64 = 42.0;
/// The maximum number of voters that get separate segments in a votes bar.
const PARTS_MAX: usize = 11;

/// Returns the CSS class for a colour.
pub(super) fn class(colour: Colour) -> String {
    match colour {
        Colour::Hue(hue) => format!("hue-{hue}"),
        Colour::Good => "served".to_owned(),
        Colour::Bad => "failed".to_owned(),
    }
}

/// Returns the width and height of a marker on a lane, such as a vote or a lost message, including its text.
pub(super) fn size(mark: &Mark) -> Point {
    let (words, high) = (width(&mark.note.text, SMALL) * 0.97, 2.0 * RADIUS);
    match mark.kind {
        MarkKind::Plain if mark.note.text.is_empty() => (7.0, 7.0),
        MarkKind::Plain | MarkKind::Fault(_) => ((words + 10.0).max(high), high),
        MarkKind::Stopped(_) => (plain_width(&mark.note.text, SMALL) + 13.0, LINE),
        MarkKind::Down if mark.note.text.is_empty() => (11.0, 11.0),
        _ if mark.note.text.is_empty() => (high, high),
        MarkKind::Counted | MarkKind::Uncounted | MarkKind::Refusal | MarkKind::Down => {
            (high + words + 6.0, high)
        }
    }
}

/// Draws a marker in `area`. If `is_stacked` is set, a lost message's text goes below its cross.
pub(super) fn shape(mark: &Mark, area: &Rect, is_stacked: bool) -> Shape {
    let (words, (x, y)) = (&mark.note.text, (area.left() + RADIUS.min(area.w / 2.0), area.y));
    let label =
        |left: f64| (!words.is_empty()).then(|| text("", ((left + area.right()) / 2.0, y), SMALL, words));
    let pill = || rect("", area, RADIUS);
    let tick = || Shape::path("", way([(x - 4.0, y + 0.2), (x - 1.2, y + 3.2), (x + 4.0, y - 3.2)]));
    let after_sign = area.left() + 2.0 * RADIUS - 6.0;
    let (kind, shapes) = match mark.kind {
        MarkKind::Counted => ("counted", [Some(pill()), Some(tick()), label(after_sign)]),
        MarkKind::Uncounted => ("uncounted", [Some(pill()), Some(tick()), label(after_sign)]),
        MarkKind::Refusal => {
            ("refusal", [Some(pill()), Some(Shape::path("", cross((x, y), 3.2))), label(after_sign)])
        }
        MarkKind::Plain if words.is_empty() => ("dot", [Some(pill()), None, None]),
        MarkKind::Plain => ("plain", [Some(pill()), None, label(area.left())]),
        MarkKind::Fault(_) => ("fault", [Some(pill()), None, label(area.left())]),
        MarkKind::Down => ("lost", [None, Some(Shape::path("", cross((x, y), 4.2))), label(after_sign)]),
        MarkKind::Stopped(_) => {
            let (at, class, words_at) = match is_stacked {
                true => ((area.x, area.top() + 5.5), "rimmed", (area.x, area.bottom() - LINE / 2.0)),
                false => ((area.left() + 5.0, y), "rimmed start", (area.left() + 13.0, y)),
            };
            (
                "lost",
                [
                    None,
                    Some(Shape::path("", cross(at, 4.2))),
                    (!words.is_empty()).then(|| text(class, words_at, SMALL, words)),
                ],
            )
        }
    };
    Shape::group(
        format!("sq-mark {kind} {}", class(mark.note.colour)),
        shapes.into_iter().flatten().collect(),
    )
}

/// Draws a votes bar with its quorum threshold. The given point is the middle of the bar's left edge.
pub(super) fn bar(tally: &HeadingTally, (left, y): Point) -> Vec<Shape> {
    let total = f64::from(tally.shares.iter().sum::<u32>().max(tally.needed).max(1));
    let x = |votes: u32| left + BAR * (f64::from(votes) / total).min(1.0);
    let part = |class, from: u32, to: u32| {
        rect(class, &Rect::between((x(from), y - 4.0), (x(to) - 1.0, y + 4.0)), 2.0)
    };
    let mut shapes = Vec::new();
    if tally.shares.len() > PARTS_MAX {
        shapes.extend([part("sq-vote", 0, total as u32), part("sq-vote on", 0, tally.votes)]);
    } else {
        let mut before = 0;
        for share in &tally.shares {
            shapes.push(part(
                if before < tally.votes { "sq-vote on" } else { "sq-vote" },
                before,
                before + share,
            ));
            before += share;
        }
    }
    let threshold = x(tally.needed) - 0.5;
    shapes.push(Shape::path("sq-needed", way([(threshold, y - 6.5), (threshold, y + 6.5)])));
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
