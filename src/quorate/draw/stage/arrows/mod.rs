//! Draws the messages of a scene. In an annotated scene, each message is an arrow with a dot moving along it, identical
//! messages share one stationary label, and the message that caused the current event is highlighted. Otherwise, each
//! message carries its own label. Heartbeats are drawn only as dots, as are other messages when there are too many.

mod labels;
mod moving;
mod routes;

use super::primitives::{arrowhead, rect};
use super::room::{COVER_LINE_COST, LabelPlacement, LabelPlacer};
use super::{DiagramInput, InteractiveItem, TapTarget};
use crate::draw::{Colour, Pen, Shape, StrokeStyle, TextStyle};
use crate::model::{Fact, MessageTone, NodeId, Span, Time, said};
use crate::sim::{Frame, Health, InFlightMessage, LossReason, MessageName, Record, RecordDetail, RecordKind};
use crate::view::scene::clients::SceneClientMessage;
use crate::view::scene::geometry::{FONT_SIZE_MIN, Point, Rect, direction, distance, estimate_text_width};
use crate::view::scene::positions::ScenePositions;
use crate::view::scene::wording::{EMPTY_SYMBOL, SceneFormatter};
use crate::view::scene::{Scene, aside::SceneSidePanel};
use crate::view::{Curve, MessageColour, flight_progress, message_colour};
use labels::place_labels;
use routes::{route_around_nodes, route_between_nodes, straight_route};

/// The maximum number of messages that are drawn as arrows.
const ARROWS_MAX: usize = 24;
/// The maximum number of arrows in a story while two quorums are disjoint, so that the quorums stay prominent.
const DISJOINT_QUORUM_ARROWS_MAX: usize = 4;
/// The approximate maximum number of in-flight messages drawn as dots. Any more would only cover each other.
const DOTS_MAX: usize = 3_000;
/// The fraction of an arrow that should remain visible between labels.
const VISIBLE_FRACTION_MIN: f64 = 0.55;
/// The width from which a moving label is replaced by the message's short label.
const MOVING_LABEL_WIDTH_MAX_EM: f64 = 7.5;
/// The fraction of its path after which a lost message's arrow ends.
const LOST_ARROW_FRACTION: f64 = 2.0 / 3.0;
/// Client messages usually have no delay, so a request is animated for this long before it is made, and a reply for
/// this long after it arrives. The reply stays visible for a few times as long.
const CLIENT_MESSAGE_DURATION: Span = Span::ms(6);
const REPLY_LINGER_FACTOR: u64 = 4;
/// The number of recent trace records to search for messages that have just arrived or been dropped.
const LOOKBACK_RECORDS: usize = 64;

/// A message's arrow and label in the cluster diagram.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::draw) struct MessageArrow {
    pub curve: Curve,
    pub colour: MessageColour,
    text: String,
    label: Option<LabelPlacement>,
    /// The parts of the arrow that cross no text, as (start, end) fractions of its curve.
    visible_ranges: Vec<(f64, f64)>,
    font_size: f64,
    is_reply: bool,
    is_lost: bool,
    /// Whether the message is a client's request to a node that is not running.
    is_unanswerable: bool,
    /// Whether the arrow is dimmed because the caption refers to neither of its nodes.
    is_faint: bool,
    /// Whether the label is attached to another message's label on the same line, instead of to the line itself.
    is_stacked: bool,
    /// Whether the caption refers to this message, because it has just arrived or comes from a highlighted node.
    is_in_caption: bool,
    /// The time range during which the arrow is visible.
    pub visible_during: (Time, Time),
    motion: MessageMotion,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum MessageMotion {
    InFlight(InFlightMessage),
    /// A message to or from a client, whose animation starts at this time.
    ClientMessage(Time),
    /// The message has just arrived.
    Arrived,
    /// The message was recently dropped by a manual action.
    Dropped,
}

/// The message arrows at one point in time.
#[derive(Default)]
pub(super) struct MessageLayer {
    pub arrows: Vec<MessageArrow>,
    pub is_annotated: bool,
    /// Whether messages sent at exactly the current time are hidden, so that the viewer first sees the quorum that
    /// caused them.
    hides_just_sent: bool,
    /// Whether there are too many messages to draw as arrows.
    is_crowded: bool,
    /// Whether the scene explains elections, for which heartbeats and timers matter.
    explains_elections: bool,
}

impl MessageLayer {
    pub(super) fn update(
        &mut self,
        words: &SceneFormatter,
        sight: &DiagramInput,
        scene: &Scene,
        places: &ScenePositions,
    ) {
        let (frame, spec) = (sight.frame, words.spec);
        if places.node_shapes.len() != frame.nodes.len() {
            return;
        }
        (self.is_annotated, self.explains_elections) =
            (sight.counted.is_none(), scene.shows_epochs_and_votes);
        self.hides_just_sent = sight.is_told
            && scene.quorums.is_just_completed
            && matches!(scene.side_panel, SceneSidePanel::Logs(_) | SceneSidePanel::ChosenValue(_));
        let font_size = (places.sizes.font - if self.is_annotated { 1.0 } else { 3.0 }).max(FONT_SIZE_MIN);
        let message = Self::arrow_builder(words, sight, scene, places, font_size);
        let notable_flights = || {
            frame.flights.iter().filter(|flight| message_colour(spec, &flight.brief) != MessageColour::Grey)
        };
        let most = match (sight.is_told && scene.quorums.disjoint_pair.is_some(), places.uses_plain_circles) {
            (true, _) => DISJOINT_QUORUM_ARROWS_MAX,
            (false, true) => ARROWS_MAX / 2,
            (false, false) => ARROWS_MAX,
        };
        self.is_crowded = notable_flights().count() > most;
        let (trace, mut all) = (sight.run.trace(), Vec::new());
        if let Some((record, fact)) = Self::triggering_message(sight) {
            let arrow = message(
                record.peer,
                record.node,
                &fact,
                (frame.at, frame.at + Span(1)),
                MessageMotion::Arrived,
            );
            let is_narrated = (scene.shows_epochs_and_votes || sight.blames_shown_nodes)
                && sight.shown.contains(record.node);
            all.extend(Some(arrow).filter(|arrow| arrow.colour != MessageColour::Grey || is_narrated));
        }
        // A dropped message disappears immediately, so keep its cross visible for a while.
        let (stays, now) =
            (Span(CLIENT_MESSAGE_DURATION.0 * REPLY_LINGER_FACTOR), trace.records_until(frame.event));
        let lately = trace.records()[..now].iter().rev().take(LOOKBACK_RECORDS);
        for record in lately.take_while(|record| frame.at < record.at() + stays) {
            if let RecordDetail::Vanish { sent, why: LossReason::Hand } = record.detail()
                && let Some((sent, fact)) =
                    trace.records().get(sent).and_then(|sent| Some((sent, sent.sends()?)))
            {
                all.push(message(
                    sent.node,
                    sent.peer,
                    &fact,
                    (record.at(), record.at() + stays),
                    MessageMotion::Dropped,
                ));
            }
        }
        for (client, area) in scene.clients.iter().zip(&places.clients) {
            let figure = Rect { w: area.w * 0.6, ..*area };
            let errands = [(&client.last_message, false), (&client.next_request, true)].into_iter();
            all.extend(errands.filter_map(|(client_message, is_next)| {
                Some(self::client_arrow(frame, places, &figure, client_message.as_ref()?, is_next, font_size))
            }));
        }
        let is_drawn = |flight: &&InFlightMessage| {
            !self.is_crowded && !self.is_hidden_as_just_sent(flight, frame.at)
                || sight.message == Some(flight.name())
        };
        let chosen = frame.flights.iter().filter(|flight| {
            sight.message == Some(flight.name()) && message_colour(spec, &flight.brief) == MessageColour::Grey
        });
        for flight in notable_flights().filter(is_drawn).chain(chosen) {
            let visible_during = (flight.sent, flight.arrives + Span(1));
            let mut arrow = message(
                flight.from,
                flight.to,
                &flight.brief,
                visible_during,
                MessageMotion::InFlight(*flight),
            );
            arrow.is_in_caption |= sight.message == Some(flight.name());
            if trace.is_lie(flight.name(), spec) {
                arrow.text = crate::model::said!(words.lang, "lie: {message}", message = arrow.text);
            }
            all.push(arrow);
        }
        self.arrows = all;
    }

    /// Returns a function that routes, colours and labels the arrow of a message between two nodes.
    fn arrow_builder(
        words: &SceneFormatter,
        sight: &DiagramInput,
        scene: &Scene,
        places: &ScenePositions,
        font_size: f64,
    ) -> impl Fn(NodeId, NodeId, &Fact, (Time, Time), MessageMotion) -> MessageArrow {
        let (frame, spec) = (sight.frame, words.spec);
        move |from: NodeId, to: NodeId, fact: &Fact, visible_during: (Time, Time), motion| {
            let tone = spec.messages.get(usize::from(fact.code)).map(|word| word.tone);
            let (curve, ink, text) = (
                route_between_nodes(places, from, to),
                message_colour(spec, fact),
                words.message_label(from, fact),
            );
            // A figure leaves the empty entries out of its logs.
            let hides_empty =
                matches!(&scene.side_panel, SceneSidePanel::Logs(table) if !table.is_aligned_by_index);
            let text =
                if hides_empty { text.trim_end_matches(EMPTY_SYMBOL).trim_end().to_owned() } else { text };
            // A label that moves must leave room to see it move.
            let is_long =
                sight.counted.is_some() && estimate_text_width(&text, 1.0) > MOVING_LABEL_WIDTH_MAX_EM;
            let short = spec
                .messages
                .get(usize::from(fact.code))
                .filter(|_| is_long)
                .map(|word| words.names.apply(word.label.get(words.lang)));
            let text = short.filter(|short| short.len() < text.len()).unwrap_or(text);
            let is_lost = matches!(
                motion,
                MessageMotion::Dropped | MessageMotion::InFlight(InFlightMessage { lost: Some(_), .. })
            );
            let requester = &scene.nodes[if tone == Some(MessageTone::Yes) { to } else { from }.index()];
            let is_of_rival = requester.is_rival_candidate
                && ink == MessageColour::Hue(words.epoch_hue(frame.nodes[requester.id.index()].epoch));
            let is_shown = |node| sight.shown.is_empty() || sight.shown.contains(node);
            // Of several equal votes or refusals, the one that was just sent gets the label.
            let is_news = !scene.shows_epochs_and_votes || visible_during.0 == frame.at;
            MessageArrow {
                curve,
                colour: if is_of_rival { MessageColour::Hue(requester.hue) } else { ink },
                is_in_caption: motion == MessageMotion::Arrived || sight.shown.contains(from) && is_news,
                is_faint: !is_shown(from) && !is_shown(to) && !is_lost && motion != MessageMotion::Arrived,
                text,
                label: None,
                is_stacked: false,
                visible_ranges: Vec::new(),
                font_size,
                is_reply: matches!(tone, Some(MessageTone::Yes | MessageTone::No)),
                is_lost,
                is_unanswerable: false,
                visible_during,
                motion,
            }
        }
    }

    /// Returns the arrival record and the content of the message from another node that caused the displayed event.
    fn triggering_message<'a>(sight: &'a DiagramInput) -> Option<(&'a Record, Fact)> {
        let (trace, frame) = (sight.run.trace(), sight.frame);
        let last = trace.event(frame.event).first().filter(|last| last.at() == frame.at)?;
        let now = trace.records_until(frame.event);
        let records = trace.records()[now.saturating_sub(LOOKBACK_RECORDS)..now]
            .iter()
            .rev()
            .take_while(|record| record.at() == frame.at);
        let mut arrivals =
            records.filter(|record| record.kind == RecordKind::Arrive && record.node == last.node);
        let arrival = arrivals.find(|record| record.peer != record.node)?;
        Some((arrival, trace.sending(arrival)?.sends()?))
    }

    /// Adds the arrows to the lines that labels avoid.
    pub(super) fn register_obstacles(&self, room: &mut LabelPlacer, now: Time) {
        for arrow in self.arrows.iter().filter(|arrow| arrow.is_visible(now)) {
            let lane = arrow.shared_curve_index(&self.arrows);
            let at = |step: u8| arrow.curve.at(arrow.end_fraction() * f64::from(step) / 4.0);
            (0..4).for_each(|step| {
                room.add_line([at(step), at(step + 1)], COVER_LINE_COST * arrow.opacity(), lane)
            });
        }
    }

    /// Cuts gaps in the arrows where they cross text, and places their labels. An arrow keeps its `old` route
    /// until the scene is redrawn.
    pub(super) fn lay_out(&mut self, old: &Self, is_redrawn: bool, mut room: LabelPlacer, now: Time) {
        for arrow in &mut self.arrows {
            let is_same = |known: &&MessageArrow| {
                known.motion == arrow.motion && known.is_lost == arrow.is_lost && known.is_same_message(arrow)
            };
            match old.arrows.iter().find(is_same).filter(|_| !is_redrawn) {
                Some(known) => {
                    (arrow.curve, arrow.visible_ranges) = (known.curve, known.visible_ranges.clone())
                }
                None => arrow.avoid_labels(&room),
            }
            let length = distance(arrow.curve.start, arrow.curve.end);
            // No label should hide the arrowhead, not even the arrow's own.
            if let Some((_, tip)) = arrow.visible_ranges.last().filter(|_| arrow.is_visible(now)) {
                let head = [tip - 12.0 / length.max(12.0), *tip].map(|share| arrow.curve.at(share));
                room.add_line(head, 2.0 * COVER_LINE_COST, None);
            }
        }
        self.register_obstacles(&mut room, now);
        place_labels(&mut self.arrows, &old.arrows, room, now);
    }

    fn is_hidden_as_just_sent(&self, flight: &InFlightMessage, at: Time) -> bool {
        self.hides_just_sent && flight.sent == at
    }

    /// Returns the messages that are drawn only as dots, with their colours and positions.
    fn dots<'a>(
        &'a self,
        sight: &'a DiagramInput,
        places: &'a ScenePositions,
        is_still: bool,
    ) -> impl Iterator<Item = (MessageName, MessageColour, Point)> {
        let (frame, spec) = (sight.frame, sight.run.spec());
        let every = frame.flights.len().div_ceil(DOTS_MAX).next_power_of_two();
        frame.flights.iter().filter_map(move |flight| {
            let ink = message_colour(spec, &flight.brief);
            let is_dot = if ink == MessageColour::Grey {
                !sight.is_told || sight.is_live || self.explains_elections
            } else {
                self.is_crowded
            };
            // The same messages are left out in every frame.
            let number = flight.from.index() + flight.to.index() + flight.nth as usize;
            (is_dot && number.is_multiple_of(every) && !self.is_hidden_as_just_sent(flight, frame.at)).then(
                || {
                    let ends = [flight.from, flight.to]
                        .map(|node| (places.node_bounds(node), places.is_round(node)));
                    (flight.name(), ink, straight_route(ends).at(flight_progress(flight, frame.at, is_still)))
                },
            )
        })
    }

    pub(super) fn paint(
        &self,
        pen: &mut impl Pen,
        sight: &DiagramInput,
        places: &ScenePositions,
        room: &LabelPlacer,
        is_still: bool,
    ) {
        if !sight.is_figure {
            draw_timers(
                pen,
                sight,
                places,
                (self.explains_elections || sight.is_live) && !places.uses_plain_circles,
            );
        }
        // Without annotations, messages are in front of the nodes, whose text a passing dot must not cover.
        let bodies =
            if self.is_annotated || places.uses_plain_circles { &[][..] } else { &places.node_shapes };
        let is_clear = |at: Point| bodies.iter().all(|(body, _)| !body.expanded(-6.0).contains(at));
        let dots: Vec<_> = self.dots(sight, places, is_still).filter(|(.., at)| is_clear(*at)).collect();
        for index in 0..MessageColour::COUNT {
            let mut own = dots.iter().filter(|(_, ink, _)| ink.index() == index).peekable();
            let Some((_, ink, _)) = own.peek().copied() else { continue };
            let radius = if *ink == MessageColour::Grey { 3.2 } else { 4.5 };
            pen.begin();
            for (.., (x, y)) in own {
                if dots.len() > DOTS_MAX / 8 {
                    pen.tile((x - radius / 2.0, y - radius / 2.0), (radius, radius), 0.0);
                } else {
                    pen.arc((*x, *y), radius, 1.0);
                }
            }
            pen.fill((*ink).into(), if *ink == MessageColour::Grey { 0.6 } else { 1.0 });
        }
        let now = sight.frame.at;
        if !self.is_annotated {
            return self.paint_moving(pen, sight, room, is_still);
        }
        let seen = || self.arrows.iter().filter(|arrow| arrow.is_visible(now));
        for arrow in seen() {
            arrow.draw_line(pen);
            arrow
                .dot_progress(now, is_still)
                .into_iter()
                .for_each(|share| arrow.draw_dot(pen, arrow.curve.at(share)));
        }
        seen().for_each(|arrow| arrow.draw_label(pen, arrow.is_selected(sight)));
    }

    /// Returns the message whose label or dot is at `point`.
    pub(super) fn hit_test(
        &self,
        sight: &DiagramInput,
        places: &ScenePositions,
        is_still: bool,
        point: Point,
        reach: f64,
    ) -> Option<MessageName> {
        let is_hit = |arrow: &&MessageArrow| {
            self.label_area(arrow, sight.frame.at, is_still)
                .is_some_and(|area| area.expanded(2.0).contains(point))
        };
        let labelled = self.arrows.iter().find(is_hit);
        let heads = self.arrows.iter().filter_map(|arrow| {
            Some((arrow.message_name()?, arrow.curve.at(arrow.dot_progress(sight.frame.at, is_still)?)))
        });
        let dots = heads.chain(self.dots(sight, places, is_still).map(|(name, _, at)| (name, at)));
        let near = dots.map(|(name, at)| (distance(at, point), name)).filter(|(far, _)| *far <= reach);
        labelled
            .and_then(MessageArrow::message_name)
            .or_else(|| near.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, name)| name))
    }

    /// Returns the bounds of a message's label, or of its dot if it has no label.
    pub(super) fn message_bounds(
        &self,
        sight: &DiagramInput,
        places: &ScenePositions,
        name: MessageName,
    ) -> Option<Rect> {
        let arrow = self.arrows.iter().find(|arrow| arrow.message_name() == Some(name));
        let dot = || {
            self.dots(sight, places, false)
                .find(|(own, ..)| *own == name)
                .map(|(.., at)| Rect::from_centre(at, (16.0, 16.0)))
        };
        arrow.map(|arrow| self.label_bounds(arrow, sight)).or_else(dot)
    }

    fn label_area(&self, arrow: &MessageArrow, now: Time, is_still: bool) -> Option<Rect> {
        match self.is_annotated {
            true => arrow.label.map(|label| label.area),
            false => arrow.moving_label(now, is_still).map(|(_, area)| area),
        }
    }

    fn label_bounds(&self, arrow: &MessageArrow, sight: &DiagramInput) -> Rect {
        self.label_area(arrow, sight.frame.at, sight.prefers_reduced_motion)
            .unwrap_or_else(|| Rect::from_centre(arrow.curve.at(0.5), (16.0, 16.0)))
    }

    /// Returns a keyboard-focusable item for each arrow of a message in flight.
    pub(super) fn focusable_items(
        &self,
        words: &SceneFormatter,
        sight: &DiagramInput,
    ) -> Vec<InteractiveItem> {
        let items = self.arrows.iter().filter_map(|arrow| {
            let message = arrow.message_name()?;
            let [from, to] = [message.from, message.to].map(|node| words.names.of(node));
            let name = said!(words.lang, "Message from {from} to {to}: {text}", from, to, text = arrow.text);
            let shape = Shape::group(
                "sc-message",
                vec![rect("node-focus", &self.label_bounds(arrow, sight).expanded(2.0), 8.0)],
            );
            Some(InteractiveItem { target: TapTarget::Message(message), name, shape })
        });
        items.collect()
    }
}

impl MessageArrow {
    const fn message_name(&self) -> Option<MessageName> {
        if let MessageMotion::InFlight(flight) = &self.motion { Some(flight.name()) } else { None }
    }

    const fn opacity(&self) -> f64 {
        if self.is_faint { 0.4 } else { 1.0 }
    }

    fn is_selected(&self, sight: &DiagramInput) -> bool {
        self.message_name().is_some_and(|name| sight.message == Some(name))
    }

    /// Cuts gaps in the curve where it crosses labels. If that would hide too much, bends the curve so that more of
    /// it is visible.
    fn avoid_labels(&mut self, room: &LabelPlacer) {
        let (usual, end, mut best) = (self.curve, self.end_fraction(), 0.0);
        let (x, y) = direction(usual.start, usual.end);
        // A message that crosses a text is better than one that cannot be seen.
        self.visible_ranges = vec![(0.0, end)];
        for bend in [0.0, 35.0, -35.0, 70.0, -70.0, 110.0, -110.0] {
            let curve = Curve { control: (usual.control.0 + y * bend, usual.control.1 - x * bend), ..usual };
            let length =
                distance(curve.start, curve.at(end / 2.0)) + distance(curve.at(end / 2.0), curve.at(end));
            let mut pieces = room.visible_ranges(length, &|share| curve.at(share * end));
            let seen: f64 = pieces.iter().map(|(from, until)| until - from).sum();
            let seen = if bend == 0.0 || room.is_visible(curve.at(0.5)) { seen } else { seen / 4.0 };
            if seen > best * 1.3 {
                pieces.iter_mut().for_each(|piece| *piece = (piece.0 * end, piece.1 * end));
                (self.curve, self.visible_ranges, best) = (curve, pieces, seen);
            }
            if best > VISIBLE_FRACTION_MIN {
                break;
            }
        }
    }

    /// Returns the index in `all` of the first arrow that follows the same curve as this arrow.
    fn shared_curve_index(&self, all: &[Self]) -> Option<usize> {
        all.iter().position(|other| other.curve == self.curve)
    }

    pub(in crate::draw) fn is_visible(&self, now: Time) -> bool {
        (self.visible_during.0..self.visible_during.1).contains(&now)
    }

    /// Returns the fraction of the curve at which the arrow ends.
    const fn end_fraction(&self) -> f64 {
        if self.is_lost { LOST_ARROW_FRACTION } else { 1.0 }
    }

    pub(in crate::draw) fn is_same_message(&self, other: &Self) -> bool {
        (self.curve.start, self.curve.end, &self.text, self.visible_during.0)
            == (other.curve.start, other.curve.end, &other.text, other.visible_during.0)
    }

    /// Returns the fraction of its path that the dot has covered at time `at`, or `None` if no dot is shown then.
    pub(in crate::draw) fn dot_progress(&self, at: Time, is_still: bool) -> Option<f64> {
        let share = match &self.motion {
            MessageMotion::InFlight(flight) => Some(flight_progress(flight, at, is_still)),
            MessageMotion::ClientMessage(sent) => {
                let share = at.0.checked_sub(sent.0)? as f64 / CLIENT_MESSAGE_DURATION.0 as f64;
                (share < 1.0 && !self.is_lost).then_some(if is_still { 0.5 } else { share })
            }
            MessageMotion::Arrived | MessageMotion::Dropped => None,
        }?;
        let ends = self.visible_ranges.first().zip(self.visible_ranges.last());
        let (from, until) = ends.map_or((0.0, self.end_fraction()), |(first, last)| (first.0, last.1));
        Some(share.max(from).min(until))
    }

    /// Draws the line, with a head, or with a cross if the message is lost.
    pub(in crate::draw) fn draw_line(&self, pen: &mut impl Pen) {
        let paths = || self.visible_ranges.iter().map(|(from, until)| self.curve.part(*from, *until));
        let Some(path) = paths().next_back() else { return };
        pen.begin();
        for path in paths() {
            pen.move_to(path.start);
            pen.bend_to(path.control, path.end);
        }
        let (wide, opacity) = match self.motion {
            MessageMotion::Arrived => (3.2, 1.0),
            MessageMotion::InFlight(_) | MessageMotion::ClientMessage(_) | MessageMotion::Dropped => {
                (1.8, 0.42 * self.opacity())
            }
        };
        pen.stroke(StrokeStyle(self.colour.into(), wide, opacity, true));
        if self.is_lost {
            draw_cross(pen, path.end);
        } else {
            pen.begin();
            let [tip, one, other] = arrowhead(path.control, path.end);
            pen.move_to(tip);
            pen.line_to(one);
            pen.line_to(other);
            pen.fill(self.colour.into(), self.opacity());
        }
    }

    pub(in crate::draw) fn draw_dot(&self, pen: &mut impl Pen, at: Point) {
        pen.begin();
        pen.arc(at, 5.0, 1.0);
        pen.fill(self.colour.into(), self.opacity());
    }

    pub(in crate::draw) fn draw_label(&self, pen: &mut impl Pen, is_chosen: bool) {
        let Some(LabelPlacement { area, callout }) = self.label else { return };
        if let Some([from, to]) = callout {
            pen.begin();
            pen.move_to(from);
            pen.line_to(to);
            pen.stroke(StrokeStyle(self.colour.into(), 1.0, 1.0, true));
        }
        self.draw_chip(pen, area, is_chosen);
    }

    /// Draws the label's text on a chip, which is filled for a request and outlined for a reply.
    fn draw_chip(&self, pen: &mut impl Pen, area: Rect, is_chosen: bool) {
        let mut tile = |area: Rect, colour: Colour| {
            pen.begin();
            pen.tile(
                (area.left(), area.top()),
                (area.w, area.h),
                7.0 + (area.h - self.font_size * 1.75) / 2.0,
            );
            pen.fill(colour, 1.0);
        };
        if is_chosen {
            tile(area.expanded(4.5), Colour::ACCENT);
            tile(area.expanded(2.0), Colour::PANEL);
        }
        tile(area, self.colour.into());
        if self.is_reply {
            tile(area.expanded(-1.6), Colour::PANEL);
        }
        let colour = if self.is_reply { self.colour.into() } else { Colour::PANEL };
        pen.write(
            &self.text,
            (area.x, area.y + 0.5),
            TextStyle { size: self.font_size, colour, centred: true, rimmed: false },
        );
    }
}

/// Marks the point at which a message is lost.
fn draw_cross(pen: &mut impl Pen, (x, y): Point) {
    pen.begin();
    for side in [-5.5, 5.5] {
        pen.move_to((x - 5.5, y - side));
        pen.line_to((x + 5.5, y + side));
    }
    pen.stroke(StrokeStyle(Colour::BAD, 2.4, 1.0, true));
}

/// Creates the arrow for a client's last message or its next request.
fn client_arrow(
    frame: &Frame,
    places: &ScenePositions,
    client: &Rect,
    client_message: &SceneClientMessage,
    is_next: bool,
    font_size: f64,
) -> MessageArrow {
    let SceneClientMessage { at, node, is_reply, is_lost, .. } = *client_message;
    let ends = [(*client, false), (places.node_bounds(node), places.is_round(node))];
    let curve = route_around_nodes(places, if is_reply { [ends[1], ends[0]] } else { ends });
    let sent = if is_reply { at } else { Time(at.0.saturating_sub(CLIENT_MESSAGE_DURATION.0)) };
    let until = match (is_reply || is_lost, is_next) {
        (true, _) => at + Span(CLIENT_MESSAGE_DURATION.0 * REPLY_LINGER_FACTOR),
        (false, true) => at,
        (false, false) => Time(u64::MAX),
    };
    let (text, motion) = (client_message.text.clone(), MessageMotion::ClientMessage(sent));
    MessageArrow {
        curve,
        colour: if client_message.is_violation { MessageColour::Red } else { MessageColour::Hue(0) },
        text,
        label: None,
        is_stacked: false,
        visible_ranges: Vec::new(),
        font_size,
        is_reply,
        is_lost,
        is_unanswerable: !is_reply
            && !is_lost
            && frame.nodes.get(node.index()).is_some_and(|node| node.health != Health::Up),
        is_faint: false,
        is_in_caption: false,
        visible_during: (sent, until),
        motion,
    }
}

/// Draws the remaining time of each server's timer as an arc around the server. In a live run, a failover
/// controller has a line below it. If `stand_out` is set, the arcs are bolder and candidates get one too.
fn draw_timers(pen: &mut impl Pen, sight: &DiagramInput, places: &ScenePositions, stand_out: bool) {
    let mut any = false;
    for node in sight.frame.nodes.iter().filter(|node| {
        node.health == Health::Up && if stand_out { !node.leads } else { node.gathering.is_none() }
    }) {
        let body = places.node_bounds(node.id);
        let is_circle = places.is_round(node.id) && body.w == body.h;
        let is_controller = sight.is_live && sight.layout.has_external_promotion;
        let Some((_, timer)) = node.timer.filter(|_| is_circle || is_controller) else { continue };
        if !std::mem::replace(&mut any, true) {
            pen.begin();
        }
        let left =
            (timer.fires_at - sight.frame.at).0 as f64 / (timer.fires_at - timer.set_at).0.max(1) as f64;
        let (left, gap) =
            (left.clamp(0.0, 1.0), if places.uses_plain_circles { 2.5 } else { 4.0 } * places.sizes.scale);
        if is_circle {
            pen.arc(body.centre(), body.w / 2.0 + gap, left);
        } else {
            let start = (body.left() + body.w * 0.1, body.bottom() + gap);
            pen.move_to(start);
            pen.line_to((start.0 + body.w * 0.8 * left, start.1));
        }
    }
    if any {
        let (wide, opacity) = if stand_out { (3.5, 0.65) } else { (2.5, 0.35) };
        pen.stroke(StrokeStyle(
            Colour::INK_3,
            if places.uses_plain_circles { 1.5 } else { wide },
            opacity,
            true,
        ));
    }
}
