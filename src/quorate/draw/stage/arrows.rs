//! Draws the messages of a scene. Each message is an arrow with a dot moving along it, and identical messages share
//! one stationary label. The message that caused the current event is highlighted. Heartbeats are drawn only as
//! dots, as are other messages when there are too many.

use super::parts::{chip_size, head, rect};
use super::room::{LINE, Placement, Request, Room};
use super::{Sight, Target, Thing};
use crate::draw::{Colour, Letters, Line, Pen, Shape};
use crate::model::{Fact, NodeId, Span, Time, Tone, said};
use crate::sim::{Detail, Flight, Health, Kind, Loss, MessageName, Record};
use crate::view::scene::clients::Errand;
use crate::view::scene::geometry::{LEGIBLE, Point, Rect, along, beside, direction, distance};
use crate::view::scene::places::Places;
use crate::view::scene::wording::{NOTHING, Wording};
use crate::view::scene::{Scene, aside::Aside};
use crate::view::{Curve, Ink, ink, share};

/// The maximum number of messages that are drawn as arrows.
const ARROWS_MAX: usize = 24;
const LABELS_MAX: usize = 9;
/// Only the first this many message labels may be placed far from their arrows, and only if the caption refers to
/// their messages.
const NAMED_MAX: usize = 3;
/// The maximum number of arrows in a story while two quorums are disjoint, so that the quorums stay prominent.
const BESIDE_GAP_MAX: usize = 4;
/// The approximate maximum number of in-flight messages drawn as dots. Any more would only cover each other.
const DOTS_MAX: usize = 3_000;
/// The sideways offset of an arrow from the line between its nodes, which separates the two directions of a link.
const OFFSET: f64 = 7.0;
/// The fraction of an arrow that should remain visible between labels.
const SEEN_MIN: f64 = 0.55;
/// The fraction of its path after which a lost message's arrow ends.
const LOST_AT: f64 = 2.0 / 3.0;
/// Client messages usually have no delay, so a request is animated for this long before it is made, and a reply for
/// this long after it arrives. The reply stays visible for a few times as long.
const ERRAND: Span = Span::ms(6);
const ANSWER_STAYS: u64 = 4;
/// The number of recent trace records to search for messages that have just arrived or been dropped.
const RECORDS_BACK: usize = 64;

/// A message's arrow and label in the cluster diagram.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::draw) struct Arrow {
    pub curve: Curve,
    pub ink: Ink,
    text: String,
    label: Option<Placement>,
    /// The parts of the arrow that cross no text, as (start, end) fractions of its curve.
    pieces: Vec<(f64, f64)>,
    font: f64,
    is_answer: bool,
    is_lost: bool,
    /// Whether the arrow is dimmed because the caption refers to neither of its nodes.
    is_faint: bool,
    /// Whether the label is attached to another message's label on the same line, instead of to the line itself.
    is_stacked: bool,
    /// Whether the caption refers to this message, because it has just arrived or comes from a highlighted node.
    is_named: bool,
    /// The time range during which the arrow is visible.
    pub seen: (Time, Time),
    motion: Motion,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Motion {
    Flies(Flight),
    /// A message to or from a client, whose animation starts at this time.
    Errand(Time),
    /// The message has just arrived.
    Arrived,
    /// The message was recently dropped by a manual action.
    Dropped,
}

/// The message arrows at one point in time.
#[derive(Default)]
pub(super) struct Arrows {
    pub all: Vec<Arrow>,
    /// Whether messages sent at exactly the current time are hidden, so that the viewer first sees the quorum that
    /// caused them.
    holds_back: bool,
    /// Whether there are too many messages to draw as arrows.
    is_crowded: bool,
    /// Whether the scene explains elections, for which heartbeats and timers matter.
    has_voters: bool,
}

impl Arrows {
    pub(super) fn set(&mut self, words: &Wording, sight: &Sight, scene: &Scene, places: &Places) {
        let (frame, spec) = (sight.frame, words.spec);
        if places.bodies.len() != frame.nodes.len() {
            return;
        }
        self.has_voters = scene.has_voters;
        self.holds_back = sight.is_told
            && scene.quorums.is_fresh
            && matches!(scene.aside, Aside::Logs(_) | Aside::Chosen(_));
        let font = (places.sizes.font - 1.0).max(LEGIBLE);
        let message = |from: NodeId, to: NodeId, fact: &Fact, seen: (Time, Time), motion| {
            let tone = spec.messages.get(usize::from(fact.code)).map(|word| word.tone);
            let (curve, ink, text) = (route(places, from, to), ink(spec, fact), words.message(from, fact));
            // A figure leaves the empty entries out of its logs.
            let hides_empty = matches!(&scene.aside, Aside::Logs(table) if !table.has_indices);
            let text = if hides_empty { text.trim_end_matches(NOTHING).trim_end().to_owned() } else { text };
            let is_lost = matches!(motion, Motion::Dropped | Motion::Flies(Flight { lost: Some(_), .. }));
            let asker = &scene.actors[if tone == Some(Tone::Yes) { to } else { from }.index()];
            let is_of_rival =
                asker.is_rival && ink == Ink::Hue(words.hue(frame.nodes[asker.id.index()].epoch));
            let is_shown = |node| sight.shown.is_empty() || sight.shown.contains(node);
            // Of several equal votes or refusals, the one that was just sent gets the label.
            let is_news = !scene.has_voters || seen.0 == frame.at;
            Arrow {
                curve,
                ink: if is_of_rival { Ink::Hue(asker.hue) } else { ink },
                is_named: motion == Motion::Arrived || sight.shown.contains(from) && is_news,
                is_faint: !is_shown(from) && !is_shown(to) && !is_lost && motion != Motion::Arrived,
                text,
                label: None,
                is_stacked: false,
                pieces: Vec::new(),
                font,
                is_answer: matches!(tone, Some(Tone::Yes | Tone::No)),
                is_lost,
                seen,
                motion,
            }
        };
        let noted = || frame.flights.iter().filter(|flight| ink(spec, &flight.brief) != Ink::Grey);
        let most = match (sight.is_told && scene.quorums.gap.is_some(), places.is_plain) {
            (true, _) => BESIDE_GAP_MAX,
            (false, true) => ARROWS_MAX / 2,
            (false, false) => ARROWS_MAX,
        };
        self.is_crowded = noted().count() > most;
        let (trace, mut all) = (sight.run.trace(), Vec::new());
        if let Some((record, fact)) = Self::triggering_message(sight) {
            let arrow =
                message(record.peer, record.node, &fact, (frame.at, frame.at + Span(1)), Motion::Arrived);
            let is_narrated = (scene.has_voters || sight.is_blamed) && sight.shown.contains(record.node);
            all.extend(Some(arrow).filter(|arrow| arrow.ink != Ink::Grey || is_narrated));
        }
        // A dropped message disappears immediately, so keep its cross visible for a while.
        let (stays, now) = (Span(ERRAND.0 * ANSWER_STAYS), trace.records_until(frame.event));
        let lately = trace.records()[..now].iter().rev().take(RECORDS_BACK);
        for record in lately.take_while(|record| frame.at < record.at() + stays) {
            if let Detail::Vanish { sent, why: Loss::Hand } = record.detail()
                && let Some((sent, fact)) =
                    trace.records().get(sent).and_then(|sent| Some((sent, sent.sends()?)))
            {
                all.push(message(
                    sent.node,
                    sent.peer,
                    &fact,
                    (record.at(), record.at() + stays),
                    Motion::Dropped,
                ));
            }
        }
        for (client, area) in scene.clients.iter().zip(&places.clients) {
            let figure = Rect { w: area.w * 0.6, ..*area };
            let errands = [(&client.last, false), (&client.next, true)].into_iter();
            all.extend(errands.filter_map(|(errand, is_next)| {
                Some(self::errand(places, &figure, errand.as_ref()?, is_next, font))
            }));
        }
        let is_drawn = |flight: &&Flight| {
            !self.is_crowded && !self.is_held_back(flight, frame.at) || sight.message == Some(flight.name())
        };
        let chosen = frame
            .flights
            .iter()
            .filter(|flight| sight.message == Some(flight.name()) && ink(spec, &flight.brief) == Ink::Grey);
        for flight in noted().filter(is_drawn).chain(chosen) {
            let seen = (flight.sent, flight.arrives + Span(1));
            let mut arrow = message(flight.from, flight.to, &flight.brief, seen, Motion::Flies(*flight));
            arrow.is_named |= sight.message == Some(flight.name());
            if trace.is_lie(flight.name(), spec) {
                arrow.text = crate::model::said!(words.lang, "lie: {message}", message = arrow.text);
            }
            all.push(arrow);
        }
        self.all = all;
    }

    /// Returns the arrival record and the content of the message from another node that caused the displayed event.
    fn triggering_message<'a>(sight: &'a Sight) -> Option<(&'a Record, Fact)> {
        let (trace, frame) = (sight.run.trace(), sight.frame);
        let last = trace.event(frame.event).first().filter(|last| last.at() == frame.at)?;
        let now = trace.records_until(frame.event);
        let records = trace.records()[now.saturating_sub(RECORDS_BACK)..now]
            .iter()
            .rev()
            .take_while(|record| record.at() == frame.at);
        let mut arrivals = records.filter(|record| record.kind == Kind::Arrive && record.node == last.node);
        let arrival = arrivals.find(|record| record.peer != record.node)?;
        Some((arrival, trace.sending(arrival)?.sends()?))
    }

    /// Adds the arrows to the lines that labels avoid.
    pub(super) fn add_lines(&self, room: &mut Room, now: Time) {
        for arrow in self.all.iter().filter(|arrow| arrow.is_seen(now)) {
            let lane = arrow.lane(&self.all);
            let at = |step: u8| arrow.curve.at(arrow.end() * f64::from(step) / 4.0);
            (0..4).for_each(|step| room.add_line([at(step), at(step + 1)], LINE * arrow.opacity(), lane));
        }
    }

    /// Cuts gaps in the arrows where they cross text, and places their labels.
    pub(super) fn place(&mut self, old: &Self, mut room: Room, now: Time) {
        for arrow in &mut self.all {
            arrow.avoid_labels(&room);
            let length = distance(arrow.curve.start, arrow.curve.end);
            // No label should hide the arrowhead, not even the arrow's own.
            if let Some((_, tip)) = arrow.pieces.last().filter(|_| arrow.is_seen(now)) {
                let head = [tip - 12.0 / length.max(12.0), *tip].map(|share| arrow.curve.at(share));
                room.add_line(head, 2.0 * LINE, None);
            }
        }
        self.add_lines(&mut room, now);
        label(&mut self.all, &old.all, room, now);
    }

    fn is_held_back(&self, flight: &Flight, at: Time) -> bool {
        self.holds_back && flight.sent == at
    }

    /// Returns the messages that are drawn only as dots, with their colours and positions.
    fn dots<'a>(
        &'a self,
        sight: &'a Sight,
        places: &'a Places,
        is_still: bool,
    ) -> impl Iterator<Item = (MessageName, Ink, Point)> {
        let (frame, spec) = (sight.frame, sight.run.spec());
        let every = frame.flights.len().div_ceil(DOTS_MAX).next_power_of_two();
        frame.flights.iter().filter_map(move |flight| {
            let ink = ink(spec, &flight.brief);
            let is_dot = if ink == Ink::Grey {
                !sight.is_told || sight.shows_heartbeats || self.has_voters
            } else {
                self.is_crowded
            };
            // The same messages are left out in every frame.
            let number = flight.from.index() + flight.to.index() + flight.nth as usize;
            (is_dot && number.is_multiple_of(every) && !self.is_held_back(flight, frame.at)).then(|| {
                let ends = [flight.from, flight.to].map(|node| (places.body(node), places.is_round(node)));
                (flight.name(), ink, straight(ends).at(share(flight, frame.at, is_still)))
            })
        })
    }

    pub(super) fn paint(&self, pen: &mut impl Pen, sight: &Sight, places: &Places, is_still: bool) {
        if !sight.is_figure {
            timers(pen, sight, places, self.has_voters && !places.is_plain);
        }
        let dots: Vec<_> = self.dots(sight, places, is_still).collect();
        for index in 0..Ink::COUNT {
            let mut own = dots.iter().filter(|(_, ink, _)| ink.index() == index).peekable();
            let Some((_, ink, _)) = own.peek().copied() else { continue };
            let radius = if *ink == Ink::Grey { 3.2 } else { 4.5 };
            pen.begin();
            for (.., (x, y)) in own {
                if dots.len() > DOTS_MAX / 8 {
                    pen.tile((x - radius / 2.0, y - radius / 2.0), (radius, radius), 0.0);
                } else {
                    pen.arc((*x, *y), radius, 1.0);
                }
            }
            pen.fill((*ink).into(), if *ink == Ink::Grey { 0.6 } else { 1.0 });
        }
        let now = sight.frame.at;
        let seen = || self.all.iter().filter(|arrow| arrow.is_seen(now));
        for arrow in seen() {
            arrow.line(pen);
            arrow.share(now, is_still).into_iter().for_each(|share| arrow.dot(pen, arrow.curve.at(share)));
        }
        seen()
            .for_each(|arrow| arrow.label(pen, arrow.name().is_some_and(|name| sight.message == Some(name))));
    }

    /// Returns the message whose label or dot is at `point`.
    pub(super) fn at(
        &self,
        sight: &Sight,
        places: &Places,
        is_still: bool,
        point: Point,
        reach: f64,
    ) -> Option<MessageName> {
        let labelled = self
            .all
            .iter()
            .find(|arrow| arrow.label.is_some_and(|label| label.area.grown(2.0).contains(point)));
        let heads = self.all.iter().filter_map(|arrow| {
            Some((arrow.name()?, arrow.curve.at(arrow.share(sight.frame.at, is_still)?)))
        });
        let dots = heads.chain(self.dots(sight, places, is_still).map(|(name, _, at)| (name, at)));
        let near = dots.map(|(name, at)| (distance(at, point), name)).filter(|(far, _)| *far <= reach);
        labelled
            .and_then(Arrow::name)
            .or_else(|| near.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, name)| name))
    }

    /// Returns the bounds of a message's label, or of its dot if it has no label.
    pub(super) fn area(&self, sight: &Sight, places: &Places, name: MessageName) -> Option<Rect> {
        let arrow = self.all.iter().find(|arrow| arrow.name() == Some(name));
        let dot = || {
            self.dots(sight, places, false)
                .find(|(own, ..)| *own == name)
                .map(|(.., at)| Rect::at(at, (16.0, 16.0)))
        };
        arrow.map(Arrow::area).or_else(dot)
    }

    /// Returns a keyboard-focusable item for each arrow of a message in flight.
    pub(super) fn things(&self, words: &Wording) -> impl Iterator<Item = Thing> {
        self.all.iter().filter_map(|arrow| {
            let message = arrow.name()?;
            let [from, to] = [message.from, message.to].map(|node| words.names.of(node));
            let name = said!(words.lang, "Message from {from} to {to}: {text}", from, to, text = arrow.text);
            let shape = Shape::group("sc-message", vec![rect("node-focus", &arrow.area().grown(2.0), 8.0)]);
            Some(Thing { target: Target::Message(message), name, shape })
        })
    }
}

impl Arrow {
    const fn name(&self) -> Option<MessageName> {
        if let Motion::Flies(flight) = &self.motion { Some(flight.name()) } else { None }
    }

    const fn opacity(&self) -> f64 {
        if self.is_faint { 0.4 } else { 1.0 }
    }

    fn area(&self) -> Rect {
        self.label.map_or_else(|| Rect::at(self.curve.at(0.5), (16.0, 16.0)), |label| label.area)
    }

    /// Cuts gaps in the curve where it crosses labels. If that would hide too much, bends the curve so that more of
    /// it is visible.
    fn avoid_labels(&mut self, room: &Room) {
        let (usual, end, mut best) = (self.curve, self.end(), 0.0);
        let (x, y) = direction(usual.start, usual.end);
        // A message that crosses a text is better than one that cannot be seen.
        self.pieces = vec![(0.0, end)];
        for bend in [0.0, 35.0, -35.0, 70.0, -70.0, 110.0, -110.0] {
            let curve = Curve { control: (usual.control.0 + y * bend, usual.control.1 - x * bend), ..usual };
            let length =
                distance(curve.start, curve.at(end / 2.0)) + distance(curve.at(end / 2.0), curve.at(end));
            let mut pieces = room.pieces(length, &|share| curve.at(share * end));
            let seen: f64 = pieces.iter().map(|(from, until)| until - from).sum();
            let seen = if bend == 0.0 || room.shows(curve.at(0.5)) { seen } else { seen / 4.0 };
            if seen > best * 1.3 {
                pieces.iter_mut().for_each(|piece| *piece = (piece.0 * end, piece.1 * end));
                (self.curve, self.pieces, best) = (curve, pieces, seen);
            }
            if best > SEEN_MIN {
                break;
            }
        }
    }

    /// Returns the index in `all` of the first arrow that follows the same curve as this arrow.
    fn lane(&self, all: &[Self]) -> Option<usize> {
        all.iter().position(|other| other.curve == self.curve)
    }

    pub(in crate::draw) fn is_seen(&self, now: Time) -> bool {
        (self.seen.0..self.seen.1).contains(&now)
    }

    /// Returns the fraction of the curve at which the arrow ends.
    const fn end(&self) -> f64 {
        if self.is_lost { LOST_AT } else { 1.0 }
    }

    pub(in crate::draw) fn is(&self, other: &Self) -> bool {
        (self.curve.start, self.curve.end, &self.text, self.seen.0)
            == (other.curve.start, other.curve.end, &other.text, other.seen.0)
    }

    /// Returns the fraction of its path that the dot has covered at time `at`, or `None` if no dot is shown then.
    pub(in crate::draw) fn share(&self, at: Time, is_still: bool) -> Option<f64> {
        let share = match &self.motion {
            Motion::Flies(flight) => Some(share(flight, at, is_still)),
            Motion::Errand(sent) => {
                let share = at.0.checked_sub(sent.0)? as f64 / ERRAND.0 as f64;
                (share < 1.0 && !self.is_lost).then_some(if is_still { 0.5 } else { share })
            }
            Motion::Arrived | Motion::Dropped => None,
        }?;
        Some(share.max(self.pieces.first()?.0).min(self.pieces.last()?.1))
    }

    /// Draws the line, with a head, or with a cross if the message is lost.
    pub(in crate::draw) fn line(&self, pen: &mut impl Pen) {
        let ways = || self.pieces.iter().map(|(from, until)| self.curve.part(*from, *until));
        let Some(way) = ways().next_back() else { return };
        pen.begin();
        for way in ways() {
            pen.move_to(way.start);
            pen.bend_to(way.control, way.end);
        }
        let (wide, opacity) = match self.motion {
            Motion::Arrived => (3.2, 1.0),
            Motion::Flies(_) | Motion::Errand(_) | Motion::Dropped => (1.8, 0.42 * self.opacity()),
        };
        pen.stroke(Line(self.ink.into(), wide, opacity, true));
        pen.begin();
        if self.is_lost {
            let (x, y) = way.end;
            for side in [-5.5, 5.5] {
                pen.move_to((x - 5.5, y - side));
                pen.line_to((x + 5.5, y + side));
            }
            pen.stroke(Line(Colour::BAD, 2.4, 1.0, true));
        } else {
            let [tip, one, other] = head(way.control, way.end);
            pen.move_to(tip);
            pen.line_to(one);
            pen.line_to(other);
            pen.fill(self.ink.into(), self.opacity());
        }
    }

    pub(in crate::draw) fn dot(&self, pen: &mut impl Pen, at: Point) {
        pen.begin();
        pen.arc(at, 5.0, 1.0);
        pen.fill(self.ink.into(), self.opacity());
    }

    /// Draws the label, which is filled for a request and outlined for a reply.
    pub(in crate::draw) fn label(&self, pen: &mut impl Pen, is_chosen: bool) {
        let Some(Placement { area, callout }) = self.label else { return };
        if let Some([from, to]) = callout {
            pen.begin();
            pen.move_to(from);
            pen.line_to(to);
            pen.stroke(Line(self.ink.into(), 1.0, 1.0, true));
        }
        let mut tile = |area: Rect, colour: Colour| {
            pen.begin();
            pen.tile((area.left(), area.top()), (area.w, area.h), 7.0 + (area.h - self.font * 1.75) / 2.0);
            pen.fill(colour, 1.0);
        };
        if is_chosen {
            tile(area.grown(4.5), Colour::ACCENT);
            tile(area.grown(2.0), Colour::PANEL);
        }
        tile(area, self.ink.into());
        if self.is_answer {
            tile(area.grown(-1.6), Colour::PANEL);
        }
        let colour = if self.is_answer { self.ink.into() } else { Colour::PANEL };
        pen.write(
            &self.text,
            (area.x, area.y + 0.5),
            Letters { size: self.font, colour, centred: true, rimmed: false },
        );
    }
}

/// Creates the arrow for a client's last message or its next request.
fn errand(places: &Places, client: &Rect, errand: &Errand, is_next: bool, font: f64) -> Arrow {
    let Errand { at, node, is_answer, is_lost, .. } = *errand;
    let ends = [(*client, false), (places.body(node), places.is_round(node))];
    let curve = around(places, if is_answer { [ends[1], ends[0]] } else { ends });
    let sent = if is_answer { at } else { Time(at.0.saturating_sub(ERRAND.0)) };
    let until = match (is_answer || is_lost, is_next) {
        (true, _) => at + Span(ERRAND.0 * ANSWER_STAYS),
        (false, true) => at,
        (false, false) => Time(u64::MAX),
    };
    let (text, motion) = (errand.text.clone(), Motion::Errand(sent));
    Arrow {
        curve,
        ink: if errand.is_wrong { Ink::Red } else { Ink::Hue(0) },
        text,
        label: None,
        is_stacked: false,
        pieces: Vec::new(),
        font,
        is_answer,
        is_lost,
        is_faint: false,
        is_named: false,
        seen: (sent, until),
        motion,
    }
}

/// Returns the straight path between two shapes. Each flag is whether that shape is round.
fn straight([(from, from_is_round), (to, to_is_round)]: [(Rect, bool); 2]) -> Curve {
    let (x, y) = direction(from.centre(), to.centre());
    let aside = |(a, b): Point| (a + y * OFFSET, b - x * OFFSET);
    let (start, end) = (
        aside(from.grown(2.0).edge((x, y), from_is_round)),
        aside(to.grown(4.0).edge((-x, -y), to_is_round)),
    );
    Curve { start, control: along(start, end, 0.5), end }
}

/// Returns the least curved path between two shapes that avoids all other nodes, or a straight path if there is none.
fn around(places: &Places, ends: [(Rect, bool); 2]) -> Curve {
    let direct = straight(ends);
    let (x, y) = direction(direct.start, direct.end);
    let bent = |by: f64| {
        let control = (direct.control.0 + y * by, direct.control.1 - x * by);
        let [start, end] =
            ends.map(|(body, is_round)| body.grown(4.0).edge(direction(body.centre(), control), is_round));
        Curve { start, control, end }
    };
    let is_clear = |curve: &Curve| {
        (1..16).map(|step| curve.at(f64::from(step) / 16.0)).all(|point| {
            let is_hit = |(body, _): &(Rect, _)| {
                ends.iter().all(|(end, _)| end != body) && body.grown(5.0).contains(point)
            };
            places.whole().contains(point) && !places.bodies.iter().any(is_hit)
        })
    };
    let bends =
        [70.0, -70.0, 140.0, -140.0, 230.0, -230.0, 320.0, -320.0].into_iter().filter(|_| !places.is_plain);
    std::iter::once(direct).chain(bends.map(bent)).find(is_clear).unwrap_or(direct)
}

/// Returns the path between two nodes. If they share a row or column with no room for a straight arrow, the path
/// curves around the side.
fn route(places: &Places, from: NodeId, to: NodeId) -> Curve {
    let (one, other) = (places.body(from), places.body(to));
    let ends = [(one, places.is_round(from)), (other, places.is_round(to))];
    let curve = straight(ends);
    let is_in_line = (one.x - other.x).abs() < 1.0 || (one.y - other.y).abs() < 1.0;
    let is_between = |(body, _): &(Rect, _)| {
        ![one, other].contains(body) && beside(body.centre(), curve.start, curve.end) < 20.0
    };
    // In a column, the upper server's text covers part of the path.
    let least = match places.is_round(from) {
        true if places.is_plain || (one.x - other.x).abs() >= 1.0 => 0.0,
        true => 5.5 * places.sizes.font,
        false => 56.0 * places.sizes.scale,
    };
    let is_short = distance(curve.start, curve.end) < least;
    let is_in_line = is_in_line && (is_short || places.is_round(from));
    if !is_in_line || !is_short && !places.bodies.iter().any(is_between) {
        // A line can be followed behind a circle, but not behind a card.
        return if places.is_round(from) && places.is_round(to) { curve } else { around(places, ends) };
    }
    let (x, y) = direction(one.centre(), other.centre());
    let side = |body: Rect, ahead: f64| {
        let (a, b) = body.grown(3.0).edge((y, -x), false);
        (a + x * ahead, b + y * ahead)
    };
    let (start, end) = (side(one, 12.0), side(other, -12.0));
    let (bulge, (a, b)) = (50.0 + distance(start, end) * 0.2, along(start, end, 0.5));
    let control = Rect::at((a + y * bulge, b - x * bulge), (0.0, 0.0)).within(&places.whole());
    Curve { start, control: control.centre(), end }
}

/// Places the labels, with one label for each set of identical messages. Messages that the caption refers to have
/// priority, then labels that can keep their previous position, then the newest messages.
fn label(all: &mut [Arrow], old: &[Arrow], mut room: Room, now: Time) {
    let kept = |arrow: &Arrow| {
        old.iter()
            .find(|known| known.is(arrow) && known.curve == arrow.curve && known.pieces == arrow.pieces)
            .filter(|known| !known.is_stacked)
            .and_then(|known| Some((known.label?, known.font)))
    };
    let mut order: Vec<usize> = (0..all.len()).collect();
    order.sort_by_cached_key(|place| match all[*place].motion {
        Motion::Arrived | Motion::Dropped => 0,
        _ if all[*place].is_named => 1 + u64::from(kept(&all[*place]).is_none()),
        _ if kept(&all[*place]).is_some() => 3,
        Motion::Flies(flight) => 4 + now.0.saturating_sub(flight.sent.0),
        Motion::Errand(_) => u64::MAX,
    });
    let mut left = LABELS_MAX;
    for place in order {
        let is_equal = |other: &Arrow| (&other.text, other.ink) == (&all[place].text, all[place].ink);
        let is_said = all.iter().any(|other| other.label.is_some() && is_equal(other));
        let lane = all[place].lane(all);
        let is_beside = |other: &&Arrow| {
            (other.curve, other.ink) == (all[place].curve, all[place].ink)
                && !other.is_stacked
                && other.is_seen(now)
        };
        let neighbour = all.iter().filter(is_beside).find_map(|other| other.label);
        let arrow = &mut all[place];
        // The request that a client will make next has no label yet.
        let is_seen = now < arrow.seen.1
            && !matches!(arrow.motion, Motion::Errand(_) if !arrow.is_answer && !arrow.is_lost && arrow.seen.1.0 != u64::MAX);
        if is_said || left == 0 || !is_seen || arrow.is_faint {
            continue;
        }
        let found = kept(arrow).filter(|(label, _)| room.keep(label)).or_else(|| {
            let longest = arrow.pieces.iter().max_by_key(|(from, until)| ((until - from) * 100.0) as u32)?;
            let way = arrow.curve.part(longest.0, longest.1);
            let reach = match arrow.motion {
                // The client's status text already shows the same information.
                Motion::Errand(_) if distance(way.start, way.end) < 5.0 * arrow.font => return None,
                Motion::Errand(_) => 0.0,
                _ if arrow.is_named && left + NAMED_MAX > LABELS_MAX => 110.0,
                Motion::Flies(_) | Motion::Arrived | Motion::Dropped => 32.0,
            };
            let (anchors, fonts) =
                (room.anchors(&|share| way.at(share)), [arrow.font, (arrow.font * 0.82).max(LEGIBLE)]);
            let request = Request { reach, arrow: lane, ..Request::near(&anchors) };
            let (form, label) = room.place(&fonts.map(|font| chip_size(&arrow.text, font)), &request)?;
            Some((label, fonts[form]))
        });
        arrow.is_stacked = found.is_none();
        let found = found.or_else(|| {
            let (base, font) = (neighbour?.area, (arrow.font * 0.82).max(LEGIBLE));
            let size = chip_size(&arrow.text, font);
            let mut areas = [1.0, -1.0]
                .into_iter()
                .map(|side| Rect::at((base.x, base.y + side * ((base.h + size.1) / 2.0 + 1.5)), size));
            let area = areas.find(|area| {
                room.shows((area.left(), area.top()))
                    && room.shows((area.right(), area.bottom()))
                    && room.is_clear(area)
            })?;
            room.take_label(area);
            Some((Placement { area, callout: None }, font))
        });
        if let Some((area, font)) = found {
            (arrow.label, arrow.font, left) = (Some(area), font, left - 1);
        }
    }
}

/// Draws the remaining time of each server's timer as an arc around the server. If `stand_out` is set, the arcs are
/// bolder and candidates get one too.
fn timers(pen: &mut impl Pen, sight: &Sight, places: &Places, stand_out: bool) {
    let mut any = false;
    for node in sight.frame.nodes.iter().filter(|node| {
        node.health == Health::Up && if stand_out { !node.leads } else { node.gathering.is_none() }
    }) {
        let body = places.body(node.id);
        let Some((_, timer)) = node.timer.filter(|_| places.is_round(node.id) && body.w == body.h) else {
            continue;
        };
        if !std::mem::replace(&mut any, true) {
            pen.begin();
        }
        let left =
            (timer.fires_at - sight.frame.at).0 as f64 / (timer.fires_at - timer.set_at).0.max(1) as f64;
        pen.arc(
            body.centre(),
            body.w / 2.0 + if places.is_plain { 2.5 } else { 4.0 } * places.sizes.scale,
            left.clamp(0.0, 1.0),
        );
    }
    if any {
        let (wide, opacity) = if stand_out { (3.5, 0.65) } else { (2.5, 0.35) };
        pen.stroke(Line(Colour::INK_3, if places.is_plain { 1.5 } else { wide }, opacity, true));
    }
}
