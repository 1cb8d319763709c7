//! Draws the weight behind each signed vote as a bar, and the evidence after a fork.

use super::DrawingBuilder;
use super::primitives::{
    chip_size, draw_chip, fitted_text, fitting_font_size, polyline_path, rect, text, text_fits,
    with_highlight_keys,
};
use crate::draw::Shape;
use crate::view::scene::geometry::{FONT_SIZE_MIN, Rect, estimate_text_width};
use crate::view::scene::stakes::{BARS_MAX, ConflictingVotes, StakeBar, StakePanel};

impl DrawingBuilder<'_> {
    pub(super) fn draw_stakes(&mut self, stakes: &StakePanel, area: &Rect) -> Vec<Shape> {
        let font = self.positions.sizes.font;
        let head = font * 1.7;
        let class = if stakes.evidence.is_some() { "failed hued bold start" } else { "dim bold start" };
        let mut shapes = vec![text(class, (area.left(), area.top() + head / 2.0), font, &stakes.title)];
        self.drawing.spoken.push(stakes.title.clone());
        let high = (area.h - head) / BARS_MAX as f64;
        let rows = |first: f64, count: f64| {
            let top = area.top() + head + first * high;
            Rect::from_corners((area.left(), top), (area.right(), top + count * high))
        };
        for (bar, place) in stakes.bars.iter().zip(0_u8..) {
            shapes.push(self.draw_stake_bar(bar, &rows(place.into(), 1.0)));
        }
        shapes
            .extend(stakes.evidence.as_ref().map(|proof| self.draw_fork_evidence(proof, &rows(2.08, 1.92))));
        shapes
    }

    fn draw_stake_bar(&mut self, bar: &StakeBar, row: &Rect) -> Shape {
        let font = (self.positions.sizes.font - 1.0).max(FONT_SIZE_MIN);
        // If there is room, show the quorum threshold's value below its tick.
        let foot = if row.h > 62.0 { font * 1.7 } else { 5.0 };
        let (line, top) = (row.top() + font * 0.7, row.top() + font * 1.55);
        let track =
            Rect::from_corners((row.left(), top), (row.right(), (row.bottom() - foot).min(top + 34.0)));
        let count =
            if bar.is_quorum { format!("{} ✓", bar.weight_label) } else { bar.weight_label.clone() };
        let room = row.w - estimate_text_width(&count, font) - 8.0;
        let mut inside = vec![
            with_highlight_keys(
                fitted_text("hued bold start", (row.left(), line), font, room, &bar.title),
                &bar.highlight_keys,
            ),
            text(if bar.is_quorum { "bold end" } else { "dim end" }, (row.right(), line), font, count),
            rect("sc-track", &track, 5.0),
        ];
        let (mut x, mut names) = (track.left(), Vec::new());
        for (node, share, lies) in &bar.signers {
            let (wide, name) = (share * track.w, self.node_name(*node));
            let part =
                Rect::from_corners((x, track.top()), (x + wide - (wide / 8.0).min(1.5), track.bottom()));
            let size = fitting_font_size(name, font - 1.0, wide - 6.0);
            let label = text_fits(name, wide - 4.0).then(|| text("", part.centre(), size, name));
            let class = if *lies { "sc-stake lies" } else { "sc-stake" };
            inside.push(Shape::group(class, std::iter::once(rect("", &part, 4.0)).chain(label).collect()));
            names.push(name);
            x += wide;
        }
        let threshold_x = track.left() + bar.threshold.0 * track.w;
        // The threshold tick has a gap in the middle, because a name may be there.
        let ends = [(track.top() - 3.0, track.top() + 4.0), (track.bottom() - 4.0, track.bottom() + 4.0)];
        inside.push(Shape::path(
            "sc-needed",
            ends.map(|(from, to)| polyline_path([(threshold_x, from), (threshold_x, to)])).concat(),
        ));
        if row.h > 62.0 {
            let middle =
                threshold_x.min(row.right() - estimate_text_width(&bar.threshold.1, font - 2.0) / 2.0);
            inside.push(text("dim", (middle, track.bottom() + font * 0.85), font - 2.0, &bar.threshold.1));
        }
        let marks = self.formatter.lang.marks();
        let said =
            [names.join(marks.list), bar.weight_label.clone(), bar.threshold.1.clone()].join(marks.semicolon);
        self.drawing.spoken.push(format!("{}{}{said}", bar.title, marks.colon));
        Shape::group(format!("hue-{}", bar.hue), inside)
    }

    fn draw_fork_evidence(&mut self, proof: &ConflictingVotes, area: &Rect) -> Shape {
        let (font, marks) = (self.positions.sizes.font - 0.5, self.formatter.lang.marks());
        let lines = if proof.other_culprits.is_empty() { 3.0 } else { 4.0 };
        let high = ((area.h - 6.0) / lines).min(36.0);
        let card =
            Rect::from_corners((area.left(), area.top()), (area.right(), area.top() + lines * high + 6.0));
        let (left, room) = (card.left() + 10.0, card.w - 20.0);
        let y = |line: f64| card.top() + 3.0 + (line + 0.5) * high;
        let title = fitted_text("failed hued bold start", (left, y(0.0)), font, room, &proof.title);
        let (mut inside, mut spoken) =
            (vec![rect("sc-proof", &card, 10.0), title], vec![proof.title.clone()]);
        for ((label, tag), line) in proof.votes.iter().zip([1.0, 2.0]) {
            let size = font.min(high / 1.9);
            inside.push(text("start", (left, y(line)), font, label));
            inside.push(draw_chip(tag, (left + room - chip_size(&tag.text, size).0 / 2.0, y(line)), size));
            spoken.push(format!("{label}{}{}", marks.colon, tag.text));
        }
        if !proof.other_culprits.is_empty() {
            inside.push(fitted_text("dim start", (left, y(3.0)), font - 1.0, room, &proof.other_culprits));
            spoken.push(proof.other_culprits.clone());
        }
        self.drawing.spoken.push(spoken.join(marks.semicolon));
        Shape::group("", inside)
    }
}
