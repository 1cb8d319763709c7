//! Draws the weight behind each signed vote as a bar, and the evidence after a fork.

use super::Sheet;
use super::parts::{chip, chip_size, fitted, has_room, rect, squeezed, text, tie, way};
use crate::draw::Shape;
use crate::view::scene::geometry::{LEGIBLE, Rect, width};
use crate::view::scene::stakes::{BARS_MAX, Bar, Proof, Stakes};

impl Sheet<'_> {
    pub(super) fn stakes(&mut self, stakes: &Stakes, area: &Rect) -> Vec<Shape> {
        let font = self.places.sizes.font;
        let head = font * 1.7;
        let class = if stakes.proof.is_some() { "failed hued bold start" } else { "dim bold start" };
        let mut shapes = vec![text(class, (area.left(), area.top() + head / 2.0), font, &stakes.title)];
        self.drawing.spoken.push(stakes.title.clone());
        let high = (area.h - head) / BARS_MAX as f64;
        let rows = |first: f64, count: f64| {
            let top = area.top() + head + first * high;
            Rect::between((area.left(), top), (area.right(), top + count * high))
        };
        for (bar, place) in stakes.bars.iter().zip(0_u8..) {
            shapes.push(self.stake_bar(bar, &rows(place.into(), 1.0)));
        }
        shapes.extend(stakes.proof.as_ref().map(|proof| self.proof(proof, &rows(2.08, 1.92))));
        shapes
    }

    fn stake_bar(&mut self, bar: &Bar, row: &Rect) -> Shape {
        let font = (self.places.sizes.font - 1.0).max(LEGIBLE);
        // If there is room, show the quorum threshold's value below its tick.
        let foot = if row.h > 62.0 { font * 1.7 } else { 5.0 };
        let (line, top) = (row.top() + font * 0.7, row.top() + font * 1.55);
        let track = Rect::between((row.left(), top), (row.right(), (row.bottom() - foot).min(top + 34.0)));
        let count = if bar.is_quorum { format!("{} ✓", bar.count) } else { bar.count.clone() };
        let room = row.w - width(&count, font) - 8.0;
        let mut inside = vec![
            tie(squeezed("hued bold start", (row.left(), line), font, room, &bar.title), &bar.ties),
            text(if bar.is_quorum { "bold end" } else { "dim end" }, (row.right(), line), font, count),
            rect("sc-track", &track, 5.0),
        ];
        let (mut x, mut names) = (track.left(), Vec::new());
        for (node, share, lies) in &bar.signers {
            let (wide, name) = (share * track.w, self.name(*node));
            let part = Rect::between((x, track.top()), (x + wide - (wide / 8.0).min(1.5), track.bottom()));
            let size = fitted(name, font - 1.0, wide - 6.0);
            let label = has_room(name, wide - 4.0).then(|| text("", part.centre(), size, name));
            let class = if *lies { "sc-stake lies" } else { "sc-stake" };
            inside.push(Shape::group(class, std::iter::once(rect("", &part, 4.0)).chain(label).collect()));
            names.push(name);
            x += wide;
        }
        let mark = track.left() + bar.needed.0 * track.w;
        // The threshold tick has a gap in the middle, because a name may be there.
        let ends = [(track.top() - 3.0, track.top() + 4.0), (track.bottom() - 4.0, track.bottom() + 4.0)];
        inside
            .push(Shape::path("sc-needed", ends.map(|(from, to)| way([(mark, from), (mark, to)])).concat()));
        if row.h > 62.0 {
            let middle = mark.min(row.right() - width(&bar.needed.1, font - 2.0) / 2.0);
            inside.push(text("dim", (middle, track.bottom() + font * 0.85), font - 2.0, &bar.needed.1));
        }
        let marks = self.words.lang.marks();
        let said = [names.join(marks.list), bar.count.clone(), bar.needed.1.clone()].join(marks.semicolon);
        self.drawing.spoken.push(format!("{}{}{said}", bar.title, marks.colon));
        Shape::group(format!("hue-{}", bar.hue), inside)
    }

    fn proof(&mut self, proof: &Proof, area: &Rect) -> Shape {
        let (font, marks) = (self.places.sizes.font - 0.5, self.words.lang.marks());
        let lines = if proof.others.is_empty() { 3.0 } else { 4.0 };
        let high = ((area.h - 6.0) / lines).min(36.0);
        let card = Rect::between((area.left(), area.top()), (area.right(), area.top() + lines * high + 6.0));
        let (left, room) = (card.left() + 10.0, card.w - 20.0);
        let y = |line: f64| card.top() + 3.0 + (line + 0.5) * high;
        let title = squeezed("failed hued bold start", (left, y(0.0)), font, room, &proof.title);
        let (mut inside, mut said) = (vec![rect("sc-proof", &card, 10.0), title], vec![proof.title.clone()]);
        for ((label, tag), line) in proof.votes.iter().zip([1.0, 2.0]) {
            let size = font.min(high / 1.9);
            inside.push(text("start", (left, y(line)), font, label));
            inside.push(chip(tag, (left + room - chip_size(&tag.text, size).0 / 2.0, y(line)), size));
            said.push(format!("{label}{}{}", marks.colon, tag.text));
        }
        if !proof.others.is_empty() {
            inside.push(squeezed("dim start", (left, y(3.0)), font - 1.0, room, &proof.others));
            said.push(proof.others.clone());
        }
        self.drawing.spoken.push(said.join(marks.semicolon));
        Shape::group("", inside)
    }
}
