//! The viewport of the Sequence view: which part of the run is laid out, and the scroll position.

use crate::host::{ByAddress, SequenceProps};
use crate::platform::dom;
use crate::stage::WantedRound;
use crate::stage::live::lab;
use quorate::draw::{Clocks, Drawing, Sequence, Sight, Target};
use quorate::model::{Lang, NodeSet, Time};
use quorate::session::Session;
use quorate::sim::MessageName;
use std::rc::Rc;
use web_sys::Element;
use yew::{MouseEvent, NodeRef};

/// The minimum interval between layouts during playback, as (milliseconds, multiple of the last layout's duration).
/// The longer interval applies.
const PAUSE: (f64, f64) = (80.0, 4.0);
/// A scroll position within this distance of an end counts as being at that end.
const NEAR: f64 = 2.0;
/// The space left for the heading of a round of messages when the view scrolls to that round.
const LEAD: f64 = 60.0;

/// The inputs of the sequence diagram's layout, which is recomputed when any of them changes.
#[derive(PartialEq)]
struct Inputs {
    scenario: ByAddress,
    /// The event at the playhead, or `None` if the laid-out range ends before it.
    event: Option<u32>,
    start: Option<usize>,
    size: (f64, f64),
    zoom: f64,
    lang: Lang,
    clocks: Clocks,
    shown: NodeSet,
    chosen: Option<Target>,
}

#[derive(Default)]
pub(super) struct Strip {
    pub(super) view: NodeRef,
    pub(super) scroller: NodeRef,
    pub(super) sheet: NodeRef,
    /// The round of messages, reply or event that is selected in the sequence diagram.
    pub(super) chosen: Option<Target>,
    /// The shapes in and near the viewport.
    pub(super) drawing: Drawing,
    /// The height that the whole sequence diagram needed when it was first laid out at the viewport's current width.
    pub(super) first_height: i32,
    laid_out: Option<(Inputs, Sequence)>,
    /// The scroll position (in viewport lengths) and the selected message for which `drawing` was made.
    drawn: Option<(i32, Option<MessageName>)>,
    /// The first trace record to lay out, or `None` while the view follows the playhead.
    start: Option<usize>,
    /// The desired scroll offset along the time axis, in px. It is written to the DOM after each render.
    position: f64,
    known: f64,
    /// The index of a trace record and its offset in px from the viewport's edge. The offset is preserved when more
    /// records are laid out, so that the view does not jump.
    anchor: Option<(usize, f64)>,
    has_earlier: bool,
    at: Time,
    /// The earliest wall-clock time of the next layout during playback.
    rests_until: f64,
}

impl Strip {
    pub(super) fn sequence(&self) -> Option<&Sequence> {
        self.laid_out.as_ref().map(|(_, sequence)| sequence)
    }

    pub(super) fn is_vertical(&self) -> bool {
        self.sequence().is_some_and(|sequence| sequence.is_upright() || sequence.wraps())
    }

    pub(super) const fn is_following(&self) -> bool {
        self.start.is_none()
    }

    pub(super) fn is_at_start(&self) -> bool {
        self.position < NEAR && !self.has_earlier
    }

    /// The length of the viewport, and the greatest scroll position.
    fn extent(&self) -> (f64, f64) {
        let Some((Inputs { size, .. }, sequence)) = &self.laid_out else { return (1.0, 0.0) };
        let (viewport, length) = match self.is_vertical() {
            true => (size.1 - sequence.key_height(), sequence.size().1),
            false => (size.0, sequence.size().0),
        };
        (viewport.max(1.0), (length - viewport).max(0.0))
    }

    fn inputs(&self, session: &Session, props: &SequenceProps) -> Inputs {
        let Sight { frame, size, zoom, lang, clocks, shown, .. } = props.sight(session);
        let ends_earlier = self.sequence().is_some_and(Sequence::has_later) && self.start.is_some();
        let (scenario, event) = (ByAddress(Rc::clone(lab(session, props.side).scenario())), frame.event);
        let (start, chosen) = (self.start, self.chosen);
        Inputs {
            scenario,
            event: (!ends_earlier).then_some(event),
            start,
            size,
            zoom,
            lang,
            clocks,
            shown,
            chosen,
        }
    }

    /// Returns whether the layout is out of date and should be recomputed now.
    pub(super) fn is_due(&mut self, session: &Session, props: &SequenceProps) -> bool {
        let is_stale = self.laid_out.as_ref().is_none_or(|(known, _)| *known != self.inputs(session, props));
        let waits = is_stale && self.is_resting(session);
        if waits {
            // Request another frame so that the change is still rendered if playback stops now.
            props.host.repaint();
        }
        is_stale && !waits
    }

    fn is_resting(&self, session: &Session) -> bool {
        session.playback().playing && dom::now_ms() < self.rests_until
    }

    /// Brings the layout and the drawing up to date for a render.
    pub(super) fn follow(&mut self, session: &Session, props: &SequenceProps) {
        // The reader may have scrolled, although the browser has not reported it yet.
        self.on_scroll(session, props);
        let (mut sight, is_playing) = (props.sight(session), session.playback().playing);
        let before = std::mem::replace(&mut self.at, sight.frame.at);
        if before != self.at {
            self.chosen = None;
            self.start = self.start.filter(|_| is_playing && before < self.at);
        }
        let known = self.laid_out.as_ref().map(|(known, _)| known);
        let inputs = self.inputs(session, props);
        let is_other_run = known.is_none_or(|known| known.scenario != inputs.scenario);
        self.chosen = self.chosen.filter(|_| !is_other_run);
        let wanted_round =
            (props.side == session.focus()).then(|| props.host.state::<WantedRound>().0.take()).flatten();
        if let Some(start) = wanted_round {
            (self.chosen, self.start) = (Some(Target::Round(start)), None);
        }
        let inputs = Inputs { chosen: self.chosen, start: self.start, ..inputs };
        sight.chosen = self.chosen;
        if is_other_run
            || known.is_some_and(|known| {
                *known != inputs && (!self.is_resting(session) || known.start != self.start)
            })
        {
            let (began, is_resized) =
                (dom::now_ms(), known.is_none_or(|known| known.size.0 != inputs.size.0));
            let height = |whole: &Sequence| whole.size().1 + whole.key_height();
            let whole = props.wraps.then(|| Sequence::growing(&sight));
            if let Some(whole) = whole.as_ref().filter(|_| is_resized || is_other_run) {
                self.first_height = height(whole).ceil() as i32;
            }
            // If the iframe is too short for the whole exchange, use the scrolling layout, as the full page does.
            let whole = whole.filter(|whole| height(whole) <= sight.size.1);
            let sequence = whole.unwrap_or_else(|| Sequence::scrolling(&sight, self.start));
            if let Some((record, offset)) = self.anchor.take() {
                self.position = sequence.position_of(record).map_or(0.0, |position| position - offset);
            }
            self.has_earlier = sequence.earlier(&sight).is_some();
            (self.laid_out, self.drawn) = (Some((inputs, sequence)), None);
            // The layout determines whether the laid-out range ends before the playhead.
            let inputs = self.inputs(session, props);
            if let Some((known, _)) = &mut self.laid_out {
                *known = inputs;
            }
            self.rests_until = dom::now_ms() + PAUSE.0.max(PAUSE.1 * (dom::now_ms() - began));
        }
        let (viewport, end) = self.extent();
        self.position = if self.is_following() { end } else { self.position.clamp(0.0, end) };
        // A round that is longer than the viewport is shown from its start.
        let from_start = self.sequence().zip(wanted_round).and_then(|(sequence, start)| {
            let position = (sequence.position_of(start)? - sequence.margin() - LEAD).max(0.0);
            (position < self.position).then(|| (Some(sequence.first_record()), position))
        });
        (self.start, self.position) = from_start.unwrap_or((self.start, self.position));
        let wanted = (self.page(), sight.message);
        if let Some(sequence) = self.sequence().filter(|_| self.drawn != Some(wanted)) {
            let page = f64::from(wanted.0);
            self.drawing = sequence.draw(&sight, (page - 1.0) * viewport..(page + 2.5) * viewport);
            self.drawn = Some(wanted);
        }
    }

    fn page(&self) -> i32 {
        (self.position / self.extent().0) as i32
    }

    fn scrolled(&self) -> Option<f64> {
        let scroller = self.scroller.cast::<Element>()?;
        Some(if self.is_vertical() { scroller.scroll_top() } else { scroller.scroll_left() }.into())
    }

    fn scroll_to(&self, position: f64) {
        let (x, y) = if self.is_vertical() { (0.0, position) } else { (position, 0.0) };
        self.scroller
            .cast::<Element>()
            .into_iter()
            .for_each(|scroller| scroller.scroll_to_with_x_and_y(x, y));
    }

    pub(super) fn scroll_by(&self, distance: f64) {
        self.scroll_to(self.scrolled().unwrap_or_default() + distance);
    }

    /// Sizes the parts of the view and scrolls it, after a render.
    pub(super) fn place(&mut self) {
        let Some(sequence) = self.sequence() else { return };
        dom::set_property(&self.view, "--names", &format!("{:.0}px", sequence.margin()));
        dom::set_property(&self.view, "--key", &format!("{:.0}px", sequence.key_height()));
        // Setting the same position again would stop a swipe.
        if self.scrolled().is_some_and(|position| (position - self.position).abs() >= NEAR) {
            self.scroll_to(self.position.ceil());
        }
        self.known = self.scrolled().unwrap_or_default();
    }

    /// Follows the reader's scrolling. Returns whether the view has to be rendered again.
    pub(super) fn on_scroll(&mut self, session: &Session, props: &SequenceProps) -> bool {
        let Some(position) = self.scrolled().filter(|position| *position != self.known) else { return false };
        let Some((first, has_later)) = self.sequence().map(|own| (own.first_record(), own.has_later()))
        else {
            return false;
        };
        let (before, is_later) =
            ((self.is_following(), self.is_at_start(), self.page()), position > self.known);
        (self.position, self.known) = (position, position);
        self.start = (has_later || !self.is_at_end()).then_some(self.start.unwrap_or(first));
        self.load_beyond(is_later, session, props)
            || before != (self.is_following(), self.is_at_start(), self.page())
            || dom::has(".pic-popover")
    }

    fn is_at_end(&self) -> bool {
        let end = self.scroller.cast::<Element>().map_or(0, |scroller| match self.is_vertical() {
            true => scroller.scroll_height() - scroller.client_height(),
            false => scroller.scroll_width() - scroller.client_width(),
        });
        self.position > f64::from(end) - NEAR
    }

    /// Extends the layout past one end if the view is scrolled to that end. Returns whether there are more messages.
    pub(super) fn load_beyond(&mut self, is_later: bool, session: &Session, props: &SequenceProps) -> bool {
        let is_there =
            self.anchor.is_none() && if is_later { self.is_at_end() } else { self.position < NEAR };
        let (Some(sequence), sight) = (self.sequence().filter(|_| is_there), props.sight(session)) else {
            return false;
        };
        let Some(start) = (if is_later { sequence.later(&sight) } else { sequence.earlier(&sight) }) else {
            return false;
        };
        let anchor = sequence.record_at(self.position + sequence.margin());
        (self.start, self.anchor) = (Some(start), anchor.map(|(record, at)| (record, at - self.position)));
        true
    }

    /// Scrolls to the playhead if `to_end` is set, and otherwise to the start of the run. Always returns `true`, to
    /// request a render.
    pub(super) fn jump(&mut self, to_end: bool, session: &Session, props: &SequenceProps) -> bool {
        self.on_scroll(session, props);
        if to_end || !self.is_at_start() {
            (self.start, self.position, self.anchor) = ((!to_end).then_some(0), 0.0, None);
        }
        true
    }

    /// Returns the viewport's left edge in diagram coordinates.
    pub(super) fn left_edge(&self) -> f64 {
        if self.is_vertical() { 0.0 } else { self.position }
    }

    /// Returns the pointer's position in diagram coordinates.
    pub(super) fn point(&self, event: &MouseEvent) -> Option<(f64, f64)> {
        let frame = self.sheet.cast::<Element>()?.get_bounding_client_rect();
        Some((f64::from(event.client_x()) - frame.left(), f64::from(event.client_y()) - frame.top()))
    }

    /// Returns the left, top, width and height of a message or reply, relative to the viewport.
    pub(super) fn area(&self, sight: &Sight, target: Target) -> Option<[f64; 4]> {
        let mut area = self.sequence()?.area(sight, target)?;
        area[usize::from(self.is_vertical())] -= self.position;
        Some(area)
    }

    /// Returns the nodes whose votes were counted in the selected round of messages, and that round's colour index.
    pub(super) fn votes(&self) -> Option<(NodeSet, u8)> {
        let Target::Round(round) = self.chosen? else { return None };
        self.sequence()?.votes(round)
    }

    /// Returns the element that the Tab key focuses, which is the first round of messages in the viewport.
    pub(super) fn tab_stop(&self) -> Option<Target> {
        let sequence = self.sequence()?;
        let (first, _) = sequence.record_at(self.position + sequence.margin())?;
        let targets = self.drawing.things.iter().map(|thing| thing.target);
        let mut rounds = targets.filter(|target| matches!(target, Target::Round(_)));
        rounds
            .clone()
            .find(|round| matches!(round, Target::Round(start) if *start >= first))
            .or_else(|| rounds.next_back())
    }
}
