//! The viewport of the Sequence view: which part of the run is laid out, and the scroll position.

use crate::host::{ByAddress, SequenceProps};
use crate::platform::dom;

use crate::stage::diagram_state::run_on_side;
use crate::stage::{CurrentStill, RoundToSelect, Still};
use quorate::draw::{Clocks, DiagramInput, Drawing, SequenceDrawing, TapTarget};
use quorate::model::{Lang, NodeSet, Time};
use quorate::session::Session;
use quorate::sim::MessageName;
use std::ops::Range;
use std::rc::Rc;
use web_sys::Element;
use yew::{MouseEvent, NodeRef};

/// The minimum interval between layouts during playback, as (milliseconds, multiple of the last layout's duration).
/// The longer interval applies.
const RELAYOUT_INTERVAL_MIN: (f64, f64) = (80.0, 4.0);
/// The minimum interval in milliseconds between two drawings of a still diagram that is being uncovered.
const UNCOVER_INTERVAL_MS: f64 = 30.0;
/// During playback, the start of the layout moves only in jumps, so that finished rounds keep their shapes. These are
/// the lengths of the layout before and after a jump, in viewports.
const WINDOW_LENGTHS: (f64, f64) = (3.0, 1.2);
/// A scroll position within this distance of an end counts as being at that end.
const SCROLL_TOLERANCE_PX: f64 = 2.0;
/// How far the drawing extends beyond the earlier edge of the viewport during playback.
const HIDDEN_MARGIN_PX: f64 = 50.0;
/// The space left for the heading of a round of messages when the view scrolls to that round.
const ROUND_HEADING_PX: f64 = 60.0;

/// The inputs of the sequence diagram's layout, which is recomputed when any of them changes.
#[derive(PartialEq)]
struct LayoutInputs {
    scenario: ByAddress,
    /// The scenario as of the last edit. It stays the same while a live run grows or pauses.
    edit: ByAddress,
    /// Whether the layout is that of the run's still diagram.
    is_still: bool,
    /// The event at the playhead, or `None` if the layout does not depend on it.
    playhead_event: Option<u32>,
    first_record: Option<usize>,
    size: (f64, f64),
    zoom: f64,
    lang: Lang,
    clocks: Clocks,
    highlighted_nodes: NodeSet,
    selected: Option<TapTarget>,
}

/// What a drawing depends on besides its layout.
#[derive(PartialEq)]
struct DrawingInputs {
    /// The range of the time axis, in px.
    range: Range<f64>,
    message: Option<MessageName>,
    playback_time: Option<Time>,
    is_playing: bool,
}

/// Returns the still diagram to show. An embed leaves it when it plays beyond its end or shows logical clocks.
fn shown_still(session: &Session, props: &SequenceProps) -> Option<Rc<Still>> {
    let sight = props.draw_context(session);
    let is_within =
        |still: &Rc<Still>| sight.frame.at <= still.sequence.end_time() && sight.clocks == Clocks::None;
    CurrentStill::get(&props.host, session).filter(|still| sight.is_figure || is_within(still))
}

/// Returns whether a figure's run is still being computed. It keeps its previous drawing meanwhile.
fn is_waiting_for_still(session: &Session, props: &SequenceProps) -> bool {
    props.draw_context(session).is_figure && shown_still(session, props).is_none()
}

/// Returns the time up to which the still diagram is uncovered, or `None` if it is complete or not shown.
fn playback_time(session: &Session, props: &SequenceProps) -> Option<Time> {
    shown_still(session, props)
        .and_then(|still| Some(session.frame().at).filter(|now| *now < still.sequence.end_time()))
}

#[derive(Default)]
pub(super) struct SequenceViewport {
    pub(super) container: NodeRef,
    pub(super) scroller: NodeRef,
    pub(super) svg: NodeRef,
    /// The round of messages, reply or event that is selected in the sequence diagram.
    pub(super) selected: Option<TapTarget>,
    /// The shapes in and near the viewport.
    pub(super) drawing: Rc<Drawing>,
    /// The viewport's width, and the height in px that the first still diagram needed at that width, if any.
    pub(super) preferred_height: (f64, i32),
    /// Whether time runs downwards in the still diagram. It keeps doing so when playback goes beyond that.
    is_still_vertical: bool,
    cached_layout: Option<(LayoutInputs, SequenceDrawing)>,
    drawing_cache_key: Option<DrawingInputs>,
    /// The first trace record to lay out, or `None` while the view follows the playhead.
    first_record: Option<usize>,
    /// The desired scroll offset along the time axis, in px. It is written to the DOM after each render.
    scroll_position: f64,
    last_dom_scroll: f64,
    /// The size of the diagram's element in whole px.
    last_dom_size: [f64; 2],
    is_following_playback: bool,
    /// Whether the layout has changed since the view was last sized and scrolled.
    has_new_layout: bool,
    /// The index of a trace record and its offset in px from the viewport's edge. The offset is preserved when more
    /// records are laid out, so that the view does not jump.
    scroll_anchor: Option<(usize, f64)>,
    has_earlier_messages: bool,
    playhead: Time,
    /// The earliest wall-clock time of the next layout during playback.
    throttled_until_ms: f64,
}

impl SequenceViewport {
    pub(super) fn sequence(&self) -> Option<&SequenceDrawing> {
        self.cached_layout.as_ref().map(|(_, sequence)| sequence)
    }

    pub(super) fn is_vertical(&self) -> bool {
        self.sequence().is_some_and(SequenceDrawing::is_vertical)
    }

    /// Returns whether the view has buttons for scrolling. A still diagram has them only if it does not fit.
    pub(super) fn scrolls(&self) -> bool {
        self.cached_layout.as_ref().is_some_and(|(inputs, sequence)| !inputs.is_still || sequence.overflows())
    }

    /// Returns the range of the time axis that the reader sees, in px.
    pub(super) fn visible_range(&self) -> Range<f64> {
        let names = self.sequence().map_or(0.0, SequenceDrawing::lane_name_margin);
        self.scroll_position + names..self.scroll_position + self.scroll_extent().0
    }

    pub(super) const fn follows_playhead(&self) -> bool {
        self.first_record.is_none()
    }

    pub(super) fn is_at_start(&self) -> bool {
        self.scroll_position < SCROLL_TOLERANCE_PX && !self.has_earlier_messages
    }

    /// The length of the viewport, and the greatest scroll position.
    fn scroll_extent(&self) -> (f64, f64) {
        let Some((LayoutInputs { size, .. }, sequence)) = &self.cached_layout else { return (1.0, 0.0) };
        let (viewport, length) = match self.is_vertical() {
            true => (size.1 - sequence.legend_height(), sequence.size().1),
            false => (size.0, sequence.size().0),
        };
        (viewport.max(1.0), (length - viewport).max(0.0))
    }

    fn layout_inputs(&self, session: &Session, props: &SequenceProps) -> LayoutInputs {
        let DiagramInput { frame, size, zoom, lang, clocks, shown, .. } = props.draw_context(session);
        let ends_earlier =
            self.sequence().is_some_and(SequenceDrawing::has_later_records) && self.first_record.is_some();
        let scenario = run_on_side(session, props.side).scenario();
        let edit = if session.is_live() { session.scenario_at_last_edit() } else { scenario };
        let ([scenario, edit], event) = ([scenario, edit].map(|own| ByAddress(Rc::clone(own))), frame.event);
        let is_still = shown_still(session, props).is_some();
        let (first_record, selected) = (self.first_record.filter(|_| !is_still), self.selected);
        LayoutInputs {
            scenario,
            edit,
            is_still,
            playhead_event: (!ends_earlier && !is_still).then_some(event),
            first_record,
            size,
            zoom,
            lang,
            clocks,
            highlighted_nodes: shown,
            selected,
        }
    }

    /// Returns whether the layout is out of date and should be recomputed now.
    pub(super) fn needs_layout(&mut self, session: &Session, props: &SequenceProps) -> bool {
        let is_stale = self.is_stale(session, props);
        let waits = is_stale && self.is_throttled(session);
        if waits {
            // Request another frame so that the change is still rendered if playback stops now.
            props.host.repaint();
        }
        is_stale && !waits
    }

    fn is_stale(&self, session: &Session, props: &SequenceProps) -> bool {
        !is_waiting_for_still(session, props)
            && self.cached_layout.as_ref().is_none_or(|(known, sequence)| {
                *known != self.layout_inputs(session, props)
                    || sequence.playback_time != playback_time(session, props)
            })
    }

    fn is_throttled(&self, session: &Session) -> bool {
        session.playback().playing && dom::now_ms() < self.throttled_until_ms
    }

    /// Brings the layout and the drawing up to date for a render.
    pub(super) fn prepare_render(&mut self, session: &Session, props: &SequenceProps) {
        if is_waiting_for_still(session, props) {
            return;
        }
        // The reader may have scrolled, although the browser has not reported it yet. Playback need not ask, which
        // would force a layout, because it renders in animation frames and these follow the scroll events.
        let is_throttled = self.is_throttled(session);
        if !session.playback().playing {
            self.on_scroll(session, props);
        }
        let (mut sight, is_playing) = (props.draw_context(session), session.playback().playing);
        let before = std::mem::replace(&mut self.playhead, sight.frame.at);
        let (still, playback_time) = (shown_still(session, props), playback_time(session, props));
        let was_playing = self.drawing_cache_key.as_ref().is_some_and(|drawn| drawn.is_playing);
        let is_at_rest = still.is_some() && playback_time.is_none();
        if before != self.playhead {
            // Playback has usually moved on a little when a tap pauses it, which must not undo the tap.
            let has_played = (is_playing || was_playing) && before < self.playhead;
            self.selected = self.selected.filter(|_| has_played && !is_playing);
            self.first_record = self.first_record.filter(|_| is_at_rest || has_played);
        }
        // A complete still diagram is read from its start, and keeps its position when a figure's value changes.
        if self.cached_layout.as_ref().is_some_and(|(known, _)| known.is_still) != still.is_some() {
            (self.first_record, self.scroll_position) = ((is_at_rest && !is_playing).then_some(0), 0.0);
        }
        let known = self.cached_layout.as_ref().map(|(known, _)| known);
        let inputs = self.layout_inputs(session, props);
        let is_other_run = known.is_none_or(|known| known.edit != inputs.edit);
        self.selected = self.selected.filter(|_| !is_other_run);
        let wanted_round = (props.side == session.focus())
            .then(|| props.host.shared_state::<RoundToSelect>().0.take())
            .flatten();
        if let Some(start) = wanted_round {
            (self.selected, self.first_record) = (Some(TapTarget::Round(start)), None);
        }
        let inputs = self.layout_inputs(session, props);
        (sight.selected, sight.is_sequence_vertical) = (self.selected, self.is_still_vertical);
        let is_due = |known: &LayoutInputs| {
            !is_throttled
                || (&known.scenario, known.first_record, known.is_still)
                    != (&inputs.scenario, inputs.first_record, inputs.is_still)
        };
        if is_other_run || known.is_some_and(|known| *known != inputs && is_due(known)) {
            let began = dom::now_ms();
            let sequence = match still {
                Some(still) => {
                    let sequence = still.sequence.lay_out(&sight);
                    // An edit does not change the height, because the text below would jump.
                    if self.preferred_height.0 != sight.size.0 {
                        self.preferred_height =
                            (sight.size.0, still.sequence.preferred_height(&sight) as i32);
                    }
                    self.is_still_vertical = sequence.is_vertical();
                    sequence
                }
                None if self.follows_playhead() && !is_other_run && before <= self.playhead => {
                    self.extend_window(&sight)
                }
                None => SequenceDrawing::new_scrolling(&sight, self.first_record),
            };
            if let Some((record, offset)) = self.scroll_anchor.take() {
                self.scroll_position =
                    sequence.position_of_record(record).map_or(0.0, |position| position - offset);
            }
            self.has_earlier_messages = sequence.previous_window_start(&sight).is_some();
            (self.cached_layout, self.drawing_cache_key) = (Some((inputs, sequence)), None);
            self.has_new_layout = true;
            // The layout determines whether the laid-out range ends before the playhead.
            let inputs = self.layout_inputs(session, props);
            if let Some((known, _)) = &mut self.cached_layout {
                *known = inputs;
            }
            self.throttled_until_ms = dom::now_ms()
                + RELAYOUT_INTERVAL_MIN.0.max(RELAYOUT_INTERVAL_MIN.1 * (dom::now_ms() - began));
        }
        let ((viewport, end), mut present) = (self.scroll_extent(), f64::MAX);
        if let Some((_, sequence)) = self.cached_layout.as_mut().filter(|(known, _)| known.is_still) {
            sequence.playback_time = playback_time;
            (present, self.throttled_until_ms) =
                (sequence.present_position(), dom::now_ms() + UNCOVER_INTERVAL_MS);
        }
        self.scroll_position =
            if self.follows_playhead() { present - viewport } else { self.scroll_position }.clamp(0.0, end);
        // A round that is longer than the viewport is shown from its start.
        let from_start = self.sequence().zip(wanted_round).and_then(|(sequence, start)| {
            let position =
                (sequence.position_of_record(start)? - sequence.lane_name_margin() - ROUND_HEADING_PX)
                    .max(0.0);
            (position < self.scroll_position).then(|| (Some(sequence.first_record()), position))
        });
        (self.first_record, self.scroll_position) =
            from_start.unwrap_or((self.first_record, self.scroll_position));
        self.is_following_playback = is_playing && self.follows_playhead();
        let wanted =
            DrawingInputs { range: self.range_to_draw(), message: sight.message, playback_time, is_playing };
        if let Some(sequence) = self.sequence().filter(|_| self.drawing_cache_key.as_ref() != Some(&wanted)) {
            self.drawing = Rc::new(sequence.draw(&sight, wanted.range.clone()));
            self.drawing_cache_key = Some(wanted);
        }
    }

    /// Lays out the records up to the playhead, from the same start as before unless that is far out of sight.
    fn extend_window(&self, sight: &DiagramInput) -> SequenceDrawing {
        let (viewport, end) = self.scroll_extent();
        // Logical clocks are counted from the start of the run.
        let previous =
            self.cached_layout.as_ref().filter(|(known, _)| !known.is_still && sight.clocks == Clocks::None);
        let start = previous.map(|(_, previous)| {
            let is_long = sight.is_playing && end + viewport > WINDOW_LENGTHS.0 * viewport;
            let later = previous.exchange_before(sight, end + viewport - WINDOW_LENGTHS.1 * viewport);
            later.filter(|_| is_long).unwrap_or(previous.first_record())
        });
        let extended = SequenceDrawing::new_scrolling(sight, start);
        if extended.has_later_records() { SequenceDrawing::new_scrolling(sight, None) } else { extended }
    }

    /// Returns the range of the time axis to draw, in px. It extends beyond the viewport so that scrolling shows no
    /// gap, except while the view follows the playback, which replaces the drawing several times a second.
    fn range_to_draw(&self) -> Range<f64> {
        let (viewport, page) = (self.scroll_extent().0, f64::from(self.scroll_page_index()));
        match self.is_following_playback {
            // A still diagram is drawn whole, so that it can be printed.
            _ if self.cached_layout.as_ref().is_some_and(|(known, _)| known.is_still) => f64::MIN..f64::MAX,
            true => self.scroll_position - HIDDEN_MARGIN_PX..f64::MAX,
            false => (page - 1.0) * viewport..(page + 2.5) * viewport,
        }
    }

    fn scroll_page_index(&self) -> i32 {
        (self.scroll_position / self.scroll_extent().0) as i32
    }

    fn dom_scroll_position(&self) -> Option<f64> {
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
        self.scroll_to(self.dom_scroll_position().unwrap_or_default() + distance);
    }

    /// Sizes the parts of the view and scrolls it, after a render.
    pub(super) fn sync_to_dom(&mut self) {
        let has_moved = (self.scroll_position - self.last_dom_scroll).abs() >= SCROLL_TOLERANCE_PX;
        let is_due = std::mem::take(&mut self.has_new_layout) || has_moved;
        let Some(sequence) = self.sequence().filter(|_| is_due) else { return };
        dom::set_css_property(&self.container, "--names", &format!("{:.0}px", sequence.lane_name_margin()));
        dom::set_css_property(&self.container, "--key", &format!("{:.0}px", sequence.legend_height()));
        // Scrolling now would force a layout of the whole page in each step of playback. The diagram has grown, so
        // its size observer scrolls it after the browser's own layout.
        let size = <[f64; 2]>::from(sequence.size()).map(f64::round);
        if !self.is_following_playback || self.last_dom_size == size && has_moved {
            self.apply_scroll_position();
        }
        self.last_dom_size = size;
    }

    pub(super) fn apply_scroll_position(&mut self) {
        // Setting the same position again would stop a swipe.
        if self
            .dom_scroll_position()
            .is_some_and(|position| (position - self.scroll_position).abs() >= SCROLL_TOLERANCE_PX)
        {
            self.scroll_to(self.scroll_position.ceil());
        }
        self.last_dom_scroll = self.dom_scroll_position().unwrap_or_default();
    }

    /// Follows the reader's scrolling. Returns whether the view has moved, so that its headings must move too.
    pub(super) fn on_scroll(&mut self, session: &Session, props: &SequenceProps) -> bool {
        let Some(position) = self.dom_scroll_position().filter(|position| *position != self.last_dom_scroll)
        else {
            return false;
        };
        let Some((first, has_later)) =
            self.sequence().map(|own| (own.first_record(), own.has_later_records()))
        else {
            return false;
        };
        // When the view is resized, it is the browser that scrolls.
        if self.cached_layout.as_ref().is_some_and(|(known, _)| known.size != props.size) {
            return false;
        }
        let is_later = position > self.last_dom_scroll;
        (self.scroll_position, self.last_dom_scroll) = (position, position);
        self.first_record = (has_later || !self.is_at_end()).then_some(self.first_record.unwrap_or(first));
        self.load_more_at_edge(is_later, session, props);
        true
    }

    fn is_at_end(&self) -> bool {
        let end = self.scroller.cast::<Element>().map_or(0, |scroller| match self.is_vertical() {
            true => scroller.scroll_height() - scroller.client_height(),
            false => scroller.scroll_width() - scroller.client_width(),
        });
        self.scroll_position > f64::from(end) - SCROLL_TOLERANCE_PX
    }

    /// Extends the layout past one end if the view is scrolled to that end. Returns whether there are more messages.
    pub(super) fn load_more_at_edge(
        &mut self,
        is_later: bool,
        session: &Session,
        props: &SequenceProps,
    ) -> bool {
        let is_there = self.scroll_anchor.is_none()
            && if is_later { self.is_at_end() } else { self.scroll_position < SCROLL_TOLERANCE_PX };
        let (Some(sequence), sight) = (self.sequence().filter(|_| is_there), props.draw_context(session))
        else {
            return false;
        };
        let Some(start) = (if is_later {
            sequence.next_window_start(&sight)
        } else {
            sequence.previous_window_start(&sight)
        }) else {
            return false;
        };
        let anchor = sequence.record_at(self.scroll_position + sequence.lane_name_margin());
        (self.first_record, self.scroll_anchor) =
            (Some(start), anchor.map(|(record, at)| (record, at - self.scroll_position)));
        true
    }

    /// Scrolls to the playhead if `to_end` is set, and otherwise to the start of the run. Always returns `true`, to
    /// request a render.
    pub(super) fn jump_to_start_or_end(
        &mut self,
        to_end: bool,
        session: &Session,
        props: &SequenceProps,
    ) -> bool {
        self.on_scroll(session, props);
        if to_end || !self.is_at_start() {
            (self.first_record, self.scroll_position, self.scroll_anchor) =
                ((!to_end).then_some(0), 0.0, None);
        }
        true
    }

    /// Returns the viewport's left edge in diagram coordinates.
    pub(super) fn left_edge(&self) -> f64 {
        if self.is_vertical() { 0.0 } else { self.scroll_position }
    }

    /// Returns the pointer's position in diagram coordinates.
    pub(super) fn pointer_position(&self, event: &MouseEvent) -> Option<(f64, f64)> {
        let frame = self.svg.cast::<Element>()?.get_bounding_client_rect();
        Some((f64::from(event.client_x()) - frame.left(), f64::from(event.client_y()) - frame.top()))
    }

    /// Returns the left, top, width and height of a message or reply, relative to the viewport.
    pub(super) fn bounding_box(&self, sight: &DiagramInput, target: TapTarget) -> Option<[f64; 4]> {
        let mut area = self.sequence()?.target_bounds(sight, target)?;
        area[usize::from(self.is_vertical())] -= self.scroll_position;
        Some(area)
    }

    /// Returns the nodes whose votes were counted in the selected round of messages, and that round's colour index.
    pub(super) fn selected_round_voters(&self) -> Option<(NodeSet, u8)> {
        let TapTarget::Round(round) = self.selected? else { return None };
        self.sequence()?.round_voters(round)
    }

    /// Returns the element that the Tab key focuses, which is the first round of messages in the viewport.
    pub(super) fn tab_stop(&self) -> Option<TapTarget> {
        let sequence = self.sequence()?;
        let (first, _) = sequence.record_at(self.scroll_position + sequence.lane_name_margin())?;
        let targets = self.drawing.things.iter().map(|thing| thing.target);
        let mut rounds = targets.filter(|target| matches!(target, TapTarget::Round(_)));
        rounds
            .clone()
            .find(|round| matches!(round, TapTarget::Round(start) if *start >= first))
            .or_else(|| rounds.next_back())
    }
}
