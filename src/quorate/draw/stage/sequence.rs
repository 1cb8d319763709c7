//! Draws a sequence diagram: the last steps up to the moment on show, each in a column of its own; where all vote
//! to all, a round of messages takes one column. Time runs to the right, or downwards in a narrow picture.

use super::parts::{chip, chip_size, cross, fitted, has_room, head, rect, squeezed, text, tie, way};
use super::room::Room;
use super::{Clocks, Drawing, Sight, Target, Thing};
use crate::draw::Shape;
use crate::model::{NodeId, Tone, said};
use crate::view::scene::geometry::{LEGIBLE, Point, Rect, along, distance, width};
use crate::view::scene::sequence::{Arrow, Carried, Sequence, Step};
use crate::view::scene::wording::{Fill, Tag, Wording};
use crate::view::scene::{DETAILED_MAX, Scene};
use std::collections::BTreeSet;

const FONT: f64 = 14.0;
/// The least distance between two lanes, and the room for the key at the lower edge.
const LANE: f64 = 46.0;
const KEY: f64 = 24.0;

/// The positions in a diagram.
struct Grid {
    is_upright: bool,
    /// The column of each step, the number of columns, and the first one on show.
    columns: Vec<usize>,
    count: usize,
    first: usize,
    /// Along time: the start of the lanes, the distance between two steps, and the present moment.
    start: f64,
    pitch: f64,
    now: f64,
    /// Across time: the first lane, and the distance between two.
    lane: f64,
    gap: f64,
}

impl Grid {
    /// The point at a place along time, on a lane.
    fn point(&self, time: f64, lane: usize) -> Point {
        let across = self.lane + self.gap * lane as f64;
        if self.is_upright { (across, time) } else { (time, across) }
    }

    /// The column of a step, which may be the next one to come.
    fn column(&self, step: usize) -> usize {
        self.columns.get(step).copied().unwrap_or(self.count)
    }

    fn is_shown(&self, step: usize) -> bool {
        self.column(step) >= self.first
    }

    /// The place of a step along time.
    fn time(&self, step: usize) -> f64 {
        self.place(self.column(step))
    }

    /// The place of a column; earlier ones than those on show are at the start.
    fn place(&self, column: usize) -> f64 {
        column
            .checked_sub(self.first)
            .map_or(self.start, |place| self.start + self.pitch * (place as f64 + 0.6))
    }
}

/// A diagram that is being drawn.
struct Diagram<'a> {
    words: &'a Wording<'a>,
    sequence: Sequence,
    grid: Grid,
    /// Whether a column is a round of messages.
    is_in_rounds: bool,
    /// For each step, whether it is in the past of the chosen one; empty if none is chosen.
    past: Vec<bool>,
    room: Room,
    drawing: Drawing,
}

pub(super) fn draw(words: &Wording, sight: &Sight) -> Drawing {
    let mut scene = Scene::of(words, sight.frame, true, None);
    if sight.is_figure {
        scene.simplify(words, sight.frame);
    }
    let clients: Vec<_> = scene.clients.into_iter().map(|client| (client.id, client.name)).collect();
    let mut sequence = Sequence::of(words, sight.frame, &clients, sight.clocks != Clocks::None);
    // The messages of a proposer tell its phases.
    sequence.bands.retain(|band| !(sight.is_figure && words.layout.chosen.is_some() && band.hue.is_some()));
    let lanes = sequence.lanes.len() as f64;
    let is_upright = sight.size.0 < 560.0 && sight.size.1 > 0.7 * sight.size.0 && lanes <= 8.0;
    let across = if is_upright {
        sight.size.0 / (lanes * LANE * 1.25)
    } else {
        sight.size.1 / (lanes * LANE + 2.0 * KEY)
    };
    let zoom = sight.zoom.min(across).max(1.0);
    let size = (sight.size.0 / zoom, sight.size.1 / zoom);
    let names = sequence.lanes.iter().map(|name| width(name, FONT + 2.0)).fold(0.0, f64::max).min(130.0);
    let (start, end, room) = if sight.is_figure {
        if is_upright { (26.0, size.1 - 4.0, size.0) } else { (names + 20.0, size.0 - 8.0, size.1 - 8.0) }
    } else if is_upright {
        (34.0, size.1 - KEY - 20.0, size.0)
    } else {
        (names + 28.0, size.0 - 30.0, size.1 - 2.0 * KEY)
    };
    let is_in_rounds = words.spec.byzantine.is_some() && sight.clocks == Clocks::None;
    let columns = if is_in_rounds {
        sequence.rounds()
    } else if sight.is_figure {
        sequence.packed()
    } else {
        (0..sequence.steps.len()).collect()
    };
    let count = columns.iter().max().map_or(0, |last| last + 1);
    let least = match (is_upright, sight.clocks) {
        (true, _) if is_in_rounds => 44.0,
        (false, _) if is_in_rounds => 90.0,
        (true, _) if sight.is_figure => 23.0,
        (true, _) => 27.0,
        (false, Clocks::Vector) => 62.0,
        (false, Clocks::None | Clocks::Lamport) => 48.0,
    };
    // The last columns are for the messages in flight.
    let spare = if is_in_rounds || sight.is_figure { 1 } else { 2 };
    // A figure begins with the first request.
    let request =
        sequence.steps.iter().position(|step| step.lane < clients.len()).filter(|_| sight.is_figure);
    let wanted = count - request.map_or(0, |step| columns[step]);
    let shown = (((end - start) / least) as usize).saturating_sub(spare).clamp(1, wanted.max(1));
    let (first, pitch) = (
        count.saturating_sub(shown),
        ((end - start) / (shown + spare) as f64).min(least * if sight.is_figure { 3.0 } else { 2.0 }),
    );
    let gap = (room / lanes).min(130.0);
    let lane = (if is_upright { size.0 } else { size.1 } - gap * (lanes - 1.0)) / 2.0;
    let grid = Grid {
        is_upright,
        columns,
        count,
        first,
        start,
        pitch,
        now: start + pitch * (shown + spare) as f64,
        lane,
        gap,
    };
    let chosen =
        sight.step.and_then(|chosen| sequence.steps.iter().rposition(|step| (step.lane, step.at) == chosen));
    let past = chosen.map(|chosen| sequence.past(chosen)).unwrap_or_default();
    let room = Room::new(Rect::between((0.0, 0.0), size));
    let mut diagram = Diagram {
        words,
        sequence,
        grid,
        is_in_rounds: is_in_rounds || sight.is_figure,
        past,
        room,
        drawing: Drawing { zoom, ..Drawing::default() },
    };
    let lanes = diagram.lanes(sight, end, names);
    let clocks = diagram.steps(sight.clocks);
    let (bands, roles) = diagram.bands();
    let (arrows, labels) = diagram.arrows();
    let key = if sight.is_figure { String::new() } else { diagram.key(sight.clocks) };
    let key = squeezed("dim", (size.0 / 2.0, size.1 - KEY / 2.0), FONT - 1.5, size.0 * 1.1, &key);
    Drawing { under: vec![lanes, bands, arrows], over: vec![roles, labels, clocks, key], ..diagram.drawing }
}

impl Diagram<'_> {
    fn lanes(&mut self, sight: &Sight, end: f64, names: f64) -> Shape {
        let Self { sequence, grid, .. } = &*self;
        let (clients, mut shapes) = (sequence.lanes.len() - sight.frame.nodes.len(), Vec::new());
        for (lane, name) in sequence.lanes.iter().enumerate() {
            shapes.push(Shape::path("sc-lane", way([grid.point(grid.start, lane), grid.point(end, lane)])));
            let (class, time, room) = if grid.is_upright {
                ("bold", 16.0, grid.gap - 9.0)
            } else {
                ("bold end", grid.start - 12.0, names)
            };
            // Lanes may be closer than their names are high.
            if !grid.is_upright && !lane.is_multiple_of((LEGIBLE / grid.gap).ceil() as usize) {
                continue;
            }
            // Names that are wider than their lanes alternate between two lines.
            let is_staggered = grid.is_upright && sequence.lanes.iter().any(|name| !has_room(name, room));
            let (at, font, room) = match is_staggered {
                true => {
                    let (room, whole) =
                        (1.5 * grid.gap, 2.0 * grid.lane + grid.gap * (sequence.lanes.len() - 1) as f64);
                    let area = Rect::at(
                        grid.point([7.0, 20.0][lane % 2], lane),
                        (width(name, LEGIBLE).min(room), 0.0),
                    );
                    (area.within(&Rect::between((0.0, 0.0), (whole, end))).centre(), LEGIBLE, room)
                }
                false => (grid.point(time, lane), grid.gap.min(FONT + 2.0), room),
            };
            let key = lane.checked_sub(clients).map(|node| NodeId::at(node).to_string()).unwrap_or_default();
            shapes.push(tie(squeezed(class, at, font, room, name), &key));
        }
        if sight.is_figure {
            return Shape::group("", shapes);
        }
        let ([one, other], now) = (
            [0, sequence.lanes.len() - 1].map(|lane| grid.point(grid.now, lane)),
            said!(self.words.lang, "now"),
        );
        let (x, y) = if grid.is_upright { (16.0, 0.0) } else { (0.0, 16.0) };
        shapes.push(Shape::path("sc-now", way([(one.0 - x, one.1 - y), (other.0 + x, other.1 + y)])));
        shapes.push(text("bold rimmed", (one.0, one.1 - 1.7 * y + 0.7 * x), FONT, now));
        Shape::group("", shapes)
    }

    /// The bands, and their labels.
    fn bands(&mut self) -> (Shape, Shape) {
        let (grid, mut shapes, mut labels) = (&self.grid, Vec::new(), Vec::new());
        for band in self
            .sequence
            .bands
            .iter()
            .filter(|band| band.until.is_none_or(|until| grid.column(until) > grid.first))
        {
            // A node goes down between two steps.
            let edge = |step: usize| {
                (grid.time(step) - if band.hue.is_none() { grid.pitch / 2.0 } else { 0.0 }).max(grid.start)
            };
            let (from, until) = (
                edge(band.from),
                band.until.map_or(grid.now, |until| grid.time(until).max(edge(band.from) + grid.pitch / 2.0)),
            );
            let area = Rect::between(grid.point(from, band.lane), grid.point(until, band.lane));
            let area = if grid.is_upright {
                Rect { w: 14.0, ..area }
            } else {
                Rect { h: grid.gap.min(27.0) - 3.0_f64.min(grid.gap / 2.0), ..area }
            };
            let class =
                band.hue.map_or_else(|| "sc-band failed".to_owned(), |hue| format!("sc-band hue-{hue}"));
            let font = if grid.is_upright { fitted(&band.text, FONT - 2.0, grid.gap) } else { FONT - 1.0 };
            let size = (width(&band.text, font), font + 2.0);
            // As late in the band as the steps leave room.
            let half = if grid.is_upright { size.1 } else { size.0 + 8.0 } / 2.0;
            let times = (1..40).map(|back| until - half - 4.0 * f64::from(back));
            let spots = times.take_while(|time| time - half >= from).map(|time| grid.point(time, band.lane));
            let label = self
                .room
                .first(size, spots)
                .map(|area| text("hued bold rimmed", area.centre(), font, &band.text));
            labels.push(Shape::group(class.clone(), label.into_iter().collect()));
            shapes.push(Shape::group(class, vec![rect("", &area, 6.0)]));
        }
        (Shape::group("", shapes), Shape::group("", labels))
    }

    /// The class that dims a step outside the past of the chosen one.
    fn dimmed(&self, step: Option<usize>) -> &'static str {
        if self.past.is_empty() || step.is_some_and(|step| self.past[step]) { "" } else { " outside" }
    }

    /// Adds the steps, and returns their clocks.
    fn steps(&mut self, clocks: Clocks) -> Shape {
        let (sequence, lang) = (&self.sequence, self.words.lang);
        let stamps: Vec<String> = match clocks {
            Clocks::Lamport if sequence.is_whole => {
                sequence.lamport().iter().skip(self.grid.first).map(u32::to_string).collect()
            }
            Clocks::Vector if self.has_vectors() => {
                let written = |clock: &Vec<u32>| {
                    format!("[{}]", clock.iter().map(u32::to_string).collect::<Vec<_>>().join(","))
                };
                sequence.vectors().iter().skip(self.grid.first).map(written).collect()
            }
            Clocks::None | Clocks::Lamport | Clocks::Vector => Vec::new(),
        };
        let mut shapes = Vec::new();
        // Of the steps of a lane in one column, the last stands for all.
        let is_hidden = |step: &Step, place| {
            step.after[0].filter(|before| self.grid.column(*before) == self.grid.column(place))
        };
        let hidden: BTreeSet<usize> =
            sequence.steps.iter().zip(0..).filter_map(|(step, place)| is_hidden(step, place)).collect();
        for (place, step) in sequence.steps.iter().enumerate() {
            if !self.grid.is_shown(place) || hidden.contains(&place) {
                continue;
            }
            let (at, stamp) = (
                self.grid.point(self.grid.time(place), step.lane),
                stamps.get(self.grid.column(place) - self.grid.first),
            );
            let (lane, time) = (&sequence.lanes[step.lane], step.at.as_ms().round());
            let mut name = said!(lang, "Event on {lane} at {time} ms", lane, time);
            if let Some(stamp) = stamp {
                let (size, (x, y)) = ((width(stamp, FONT - 2.0), FONT), at);
                let spots = [
                    (x, y + 19.0),
                    (x, y - 19.0),
                    (x + size.0 / 2.0 + 9.0, y),
                    (x - size.0 / 2.0 - 9.0, y),
                    (x, y + 33.0),
                ];
                let free = self.room.first(
                    size,
                    spots.into_iter().cycle().skip(if self.grid.is_upright { 2 } else { 0 }).take(5),
                );
                shapes.extend(free.map(|area| {
                    text(
                        &format!("bold rimmed{}", self.dimmed(Some(place))),
                        area.centre(),
                        FONT - 2.0,
                        stamp,
                    )
                }));
                name = format!("{name}{}{stamp}", lang.marks().comma);
            }
            let inside = vec![Shape::circle("node-focus", at, 12.0), Shape::circle("sc-event", at, 4.5)];
            let shape = Shape::group(format!("sc-moment{}", self.dimmed(Some(place))), inside);
            self.room.take(Rect::at(at, (10.0, 10.0)));
            self.drawing.things.push(Thing { target: Target::Step((step.lane, step.at)), name, shape });
        }
        Shape::group("", shapes)
    }

    fn has_vectors(&self) -> bool {
        self.sequence.is_whole && self.sequence.lanes.len() <= DETAILED_MAX
    }

    /// The arrows, and their labels.
    fn arrows(&mut self) -> (Shape, Shape) {
        let Self { sequence, grid, .. } = &*self;
        let is_seen = |arrow: &&Arrow| {
            arrow.to.map_or(!arrow.is_lost || grid.is_shown(arrow.from), |to| grid.is_shown(to))
        };
        let (mut lines, mut labels, mut room) = (Vec::new(), Vec::new(), self.room.clone());
        let (mut spoken, mut labelled) = (Vec::new(), BTreeSet::new());
        for arrow in sequence.arrows.iter().filter(is_seen).rev().take(200) {
            let sender = sequence.steps[arrow.from].lane;
            let from = grid.point(grid.time(arrow.from), sender);
            let to = match arrow.to {
                Some(to) => grid.point(grid.time(to), arrow.lane),
                None if arrow.is_lost => along(
                    from,
                    grid.point(
                        grid.place(grid.column(arrow.from) + if self.is_in_rounds { 1 } else { 2 }),
                        arrow.lane,
                    ),
                    0.72,
                ),
                None => {
                    let (end, lane) = (grid.point(grid.now, arrow.lane), grid.point(grid.now, sender));
                    along(lane, end, 0.8)
                }
            };
            let tip = along(from, to, 1.0 - 5.0 / distance(from, to).max(5.0));
            let tag = self.tag(&arrow.carries);
            let end = if arrow.is_lost {
                Shape::path("sc-cross", cross(to, 5.5))
            } else {
                Shape::path("sc-head", way(head(from, tip)) + "z")
            };
            if arrow.is_lost {
                room.take(Rect::at(to, (12.0, 12.0)));
            }
            let flies = if arrow.to.is_none() && !arrow.is_lost { " flying" } else { "" };
            let hue =
                if tag.fill == Fill::Refused { "failed".to_owned() } else { format!("hue-{}", tag.hue) };
            let dimmed = self.dimmed(arrow.to);
            lines.push(Shape::group(
                format!("{hue}{dimmed}"),
                vec![Shape::path(format!("sc-arrow{flies}"), way([from, tip])), end],
            ));
            let font = FONT - if grid.is_upright { 2.5 } else { 1.0 };
            let spots = [0.5, 0.62, 0.38, 0.74, 0.26, 0.84].map(|share| along(from, to, share));
            // In a round, equal messages share a label.
            let label = (grid.column(arrow.from), tag.text.clone());
            let free =
                if labelled.contains(&label) { None } else { room.first(chip_size(&tag.text, font), spots) };
            labelled.extend(free.filter(|_| self.is_in_rounds).map(|_| label));
            labels.extend(free.map(|area| Shape::group(dimmed, vec![chip(&tag, area.centre(), font)])));
            spoken.push(format!(
                "{} → {}{}{}",
                sequence.lanes[sender],
                sequence.lanes[arrow.lane],
                self.words.lang.marks().colon,
                tag.text
            ));
        }
        self.drawing.spoken.extend(spoken.into_iter().rev());
        (Shape::group("", lines), Shape::group("", labels))
    }

    fn tag(&self, carries: &Carried) -> Tag {
        match carries {
            Carried::Errand(text, is_answer) => {
                Tag::new(text.clone(), 0, if *is_answer { Fill::Hollow } else { Fill::Solid })
            }
            Carried::Message(from, fact, is_lie) => {
                let fill = match self.words.spec.messages.get(usize::from(fact.code)).map(|word| word.tone) {
                    Some(Tone::Yes) => Fill::Hollow,
                    Some(Tone::No) => Fill::Refused,
                    Some(Tone::Plain | Tone::Routine) | None => Fill::Solid,
                };
                let message = self.words.message(*from, fact);
                Tag::new(
                    if *is_lie { said!(self.words.lang, "lie: {message}", message) } else { message },
                    crate::view::message_hue(self.words.spec, fact),
                    fill,
                )
            }
        }
    }

    /// The sentence at the lower edge.
    fn key(&self, clocks: Clocks) -> String {
        let lang = self.words.lang;
        match clocks {
            _ if !self.past.is_empty() => {
                said!(lang, "Highlighted events happened before this one (ignoring heartbeats).")
            }
            Clocks::None => said!(lang, "Heartbeats are hidden. Time is not to scale."),
            Clocks::Lamport if self.sequence.is_whole => {
                said!(lang, "Lamport clocks (heartbeats not counted).")
            }
            Clocks::Vector if self.has_vectors() => {
                said!(lang, "Vector clocks, in lane order (heartbeats not counted).")
            }
            Clocks::Lamport | Clocks::Vector => said!(lang, "The run is too large to show logical clocks."),
        }
    }
}
