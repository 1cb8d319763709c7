//! Fits the words of a node into the room beside it, or below it in a small picture.

use super::{Ring, Seat};

/// The position of a node's words.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Place {
    /// Horizontal anchor of all lines.
    pub x: f64,
    /// Baseline of the first line.
    pub y: f64,
    /// Alignment as in SVG: `start`, `middle` or `end`.
    pub anchor: &'static str,
    /// Distance from one line to the next.
    pub line: f64,
}

impl Place {
    /// The place for the words of a node at `seat`. A node that gathers a quorum has a ring around it, which
    /// needs more room.
    pub(super) fn at(ring: &Ring, seat: &Seat, gathers: bool) -> Self {
        let line = 16.0 * ring.scale;
        let out = if gathers { 24.0 } else { 18.0 };
        let off = seat.x - ring.middle.0;
        let is_first = off.abs() <= 10.0 && seat.y < ring.middle.1;
        if ring.compact && !is_first {
            return Self::below(ring, seat, gathers);
        }
        if off.abs() <= 10.0 {
            // Beside a node at the top or bottom no message arrives, so the words stand there.
            let y = if seat.y < ring.middle.1 { seat.y - 0.5 * seat.r } else { seat.y + 10.0 };
            return Self { x: seat.x + seat.r + out, y, anchor: "start", line };
        }
        let (side, anchor) = if off > 0.0 { (1.0, "start") } else { (-1.0, "end") };
        Self { x: seat.x + side * (seat.r + out), y: seat.y + 2.0, anchor, line }
    }

    fn below(ring: &Ring, seat: &Seat, gathers: bool) -> Self {
        let line = 16.0 * ring.scale;
        let below = seat.y + seat.r + if gathers { 15.0 + line } else { 5.0 + line };
        Self { x: seat.x, y: below, anchor: "middle", line }
    }

    /// Other places for the words of a node, the best first: above or below it, and beside it on the outer side, where
    /// they cannot be taken for those of another node.
    pub(super) fn others(ring: &Ring, seat: &Seat, gathers: bool) -> impl Iterator<Item = Self> {
        let below = Self::below(ring, seat, gathers);
        let y = seat.y - seat.r - if gathers { 15.0 } else { 5.0 } - 0.25 * below.line;
        let above = Self { y, ..below };
        let is_high = seat.y < ring.middle.1;
        let out = seat.r + if gathers { 24.0 } else { 18.0 };
        let off = seat.x - ring.middle.0;
        let sides = [(1.0, "start"), (-1.0, "end")].into_iter().filter(move |(side, _)| off * side >= -10.0);
        let heights = if is_high { [-0.8, 0.0, 0.9] } else { [0.9, 0.0, -0.8] };
        let (x, y, r, line) = (seat.x, seat.y + 2.0, seat.r, below.line);
        let beside = sides.flat_map(move |(side, anchor)| {
            heights.into_iter().map(move |high| Self { x: x + side * out, y: y + high * r, anchor, line })
        });
        if is_high { [above, below] } else { [below, above] }.into_iter().chain(beside)
    }

    /// The available width of a line: up to the edge of the picture, or to the next node on the way there.
    fn room(&self, ring: &Ring, line: usize) -> f64 {
        if self.anchor == "middle" {
            let half = |anchor| Self { anchor, ..*self }.room(ring, line);
            return 2.0 * half("start").min(half("end"));
        }
        let side = if self.anchor == "end" { -1.0 } else { 1.0 };
        let edge = if side < 0.0 { self.x } else { ring.width - self.x };
        let middle = self.y + self.line * (line as f64 - 0.25);
        let gap = |seat: &Seat| {
            // The half-width of the circle at the height of the line, with a small margin.
            let (reach, off) = (seat.r + 3.0, seat.y - middle);
            let chord = (reach * reach - off * off).max(0.0).sqrt();
            (chord > 0.0).then_some((seat.x - self.x) * side - chord - 2.0)
        };
        let gaps = ring.seats.iter().filter_map(gap).filter(|gap| *gap > 0.0);
        gaps.fold(edge - 6.0, f64::min)
    }

    /// Breaks a text into as few lines as fit. The first is line `below` under the role. Breaks are only made
    /// between parts (` · `); a part that is too long for a line is cut short. `scale` is the size of the letters.
    pub(super) fn fitted(
        &self,
        text: &str,
        letters: Letters,
        ring: &Ring,
        below: usize,
        scale: f64,
    ) -> Vec<String> {
        let mut lines: Vec<String> = Vec::new();
        for part in text.split(BETWEEN).filter(|part| !part.is_empty()) {
            let room = |line: usize| self.room(ring, below + line);
            if let Some(last) = lines.last() {
                let both = format!("{last}{BETWEEN}{part}");
                if letters.width(&both, scale) <= room(lines.len() - 1) {
                    lines.pop();
                    lines.push(both);
                    continue;
                }
            }
            lines.push(letters.cut(part, room(lines.len()), scale));
        }
        lines
    }

    /// Moves a line of this width, if it stands below its node, so that it lies within the picture.
    pub(super) fn within(self, ring: &Ring, width: f64) -> Self {
        if self.anchor != "middle" {
            return self;
        }
        let half = width / 2.0 + 2.0;
        Self { x: self.x.clamp(half, (ring.width - half).max(half)), ..self }
    }

    /// The box around a first line of this width: left, right, top, bottom.
    pub(super) fn span(&self, width: f64) -> [f64; 4] {
        let left = match self.anchor {
            "start" => self.x,
            "end" => self.x - width,
            _ => self.x - width / 2.0,
        };
        [left, left + width, self.y - 0.75 * self.line, self.y + 0.2 * self.line]
    }
}

/// Separates the parts of a line.
const BETWEEN: &str = " · ";

/// Fonts, for estimating the width of a text.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Letters {
    /// Roles.
    Bold,
    /// The text below a role.
    Plain,
    /// The font for the values that a node holds.
    Mono,
}

impl Letters {
    pub(super) fn width(self, text: &str, scale: f64) -> f64 {
        let latin = match self {
            Self::Bold => 7.4,
            Self::Plain => 6.0,
            Self::Mono => 6.7,
        };
        text.chars().map(|letter| if letter < '\u{2e80}' { latin } else { 11.7 }).sum::<f64>() * scale
    }

    /// Cuts a text to the given width; an ellipsis shows that there is more.
    fn cut(self, text: &str, room: f64, scale: f64) -> String {
        // A last letter that just touches the next node can still be read.
        if self.width(text, scale) <= room + 6.0 {
            return text.to_owned();
        }
        let mut out = String::new();
        for letter in text.chars() {
            out.push(letter);
            if self.width(&out, scale) + self.width("…", scale) > room {
                out.pop();
                break;
            }
        }
        out.truncate(out.trim_end().len());
        out.push('…');
        out
    }
}

/// Whether two boxes overlap.
pub(super) fn covers(one: &[f64; 4], other: &[f64; 4]) -> bool {
    one[0] < other[1] && other[0] < one[1] && one[2] < other[3] && other[2] < one[3]
}

/// Whether a box overlaps a node.
pub(super) fn covers_seat(one: &[f64; 4], seat: &Seat) -> bool {
    let (x, y) = (seat.x.clamp(one[0], one[1]), seat.y.clamp(one[2], one[3]));
    (seat.x - x).hypot(seat.y - y) < seat.r
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::view::Inset;

    #[test]
    fn labels_stand_outside_on_their_side() {
        let ring = Ring::new(792.0, 580.0, &[1; 5], Inset { top: 84.0, bottom: 44.0, ..Inset::default() });
        let anchors: Vec<_> = ring.seats.iter().map(|seat| Place::at(&ring, seat, false).anchor).collect();
        assert_eq!(anchors, ["start", "start", "start", "end", "end"]);
        let ring = Ring::new(390.0, 440.0, &[1; 5], Inset::default());
        let anchors: Vec<_> = ring.seats.iter().map(|seat| Place::at(&ring, seat, true).anchor).collect();
        assert_eq!(
            anchors,
            ["start", "middle", "middle", "middle", "middle"],
            "messages leave the first downwards"
        );
    }

    #[test]
    fn a_line_ends_at_the_edge_and_at_the_next_node() {
        let seat = |x, y| Seat { x, y, r: 30.0 };
        let ring = Ring {
            width: 400.0,
            height: 300.0,
            scale: 1.0,
            seats: vec![seat(100.0, 50.0), seat(250.0, 84.0), seat(100.0, 220.0)],
            ..Ring::default()
        };
        let place = |y| Place { x: 150.0, y, anchor: "start", line: 16.0 };
        let fitted = |y, text| place(y).fitted(text, Letters::Plain, &ring, 1, 1.0);
        assert_eq!(fitted(210.0, "term 3 · voted for S1"), ["term 3 · voted for S1"]);
        // 62 px up to the node at the right.
        assert_eq!(fitted(60.0, "term 3 · voted for S1"), ["term 3", "voted for…"]);
        assert_eq!(fitted(60.0, ""), [""; 0]);
        let left = Place { x: 70.0, y: 210.0, anchor: "end", line: 16.0 };
        assert_eq!(left.fitted("事务 2.S2 已提交", Letters::Plain, &ring, 1, 1.0), ["事务 2.S2…"]);
    }

    #[test]
    fn boxes_meet_nodes_and_each_other() {
        let seat = Seat { x: 50.0, y: 50.0, r: 20.0 };
        assert!(covers_seat(&[60.0, 90.0, 45.0, 55.0], &seat));
        assert!(!covers_seat(&[66.0, 90.0, 66.0, 80.0], &seat), "beside the circle's corner");
        assert!(covers(&[0.0, 10.0, 0.0, 10.0], &[9.0, 20.0, 5.0, 6.0]));
        assert!(!covers(&[0.0, 10.0, 0.0, 10.0], &[11.0, 20.0, 5.0, 6.0]));
    }
}
