//! Paints the timeline's lanes in each animation frame, outside Yew.

use crate::canvas::brush::CanvasPen;
use crate::canvas::palette::Palette;
use crate::canvas::surface::CanvasSurface;
use crate::host::Host;
use crate::platform::dom;
use quorate::draw::{LaneRenderer, decision_marker_position};
use quorate::model::{Lang, NodeId, Time};
use quorate::session::Session;
use quorate::sim::SimulatedRun;
use quorate::view::{Arrow, LaneHistory, LaneState, Lanes, names};
use yew::NodeRef;

/// During playback, the view scrolls once the playhead passes this fraction of the visible range.
const AUTO_SCROLL_TRIGGER_FRACTION: f64 = 0.9;
/// The playhead's position after scrolling, as a fraction of the visible range.
const AUTO_SCROLL_TARGET_FRACTION: f64 = 0.12;

/// The timeline's painting state, which persists between frames.
#[derive(Default)]
pub(super) struct LanePainter {
    pub(super) canvas: NodeRef,
    pub(super) theme_colour_probe: NodeRef,
    pub(super) future_overlay: NodeRef,
    lang: Lang,
    lanes: Option<Lanes>,
    /// The start and end of the visible time range in µs, or `None` if the whole run is visible.
    visible_range: Option<(f64, f64)>,
    palette: Palette,
    surface: Option<CanvasSurface>,
    history: LaneHistory,
    /// Whether more frames are needed to finish reading a long run's trace.
    pub(super) needs_more_frames: bool,
    arrows: Vec<Arrow>,
    last_paint_inputs: Option<PaintInputs>,
    auto_scroll: AutoScrollState,
}

/// The playhead and the visible range at the last auto-scroll check.
#[derive(Clone, Copy, Default)]
struct AutoScrollState {
    playhead: Time,
    playing: bool,
    visible_range: Option<(f64, f64)>,
    /// Whether the user has scrolled away from the playhead.
    has_scrolled_away: bool,
}

/// The inputs from which the node lanes are painted. The canvas is repainted when any of them changes.
#[derive(Clone, Copy, PartialEq)]
struct PaintInputs {
    lanes: Lanes,
    trace_digest: u64,
    computed_until: Time,
    lang: Lang,
}

impl LanePainter {
    /// Sets the layout and the language, and rereads the colours.
    pub(super) fn reset(&mut self, lanes: Lanes, is_zoomed: bool, lang: Lang) {
        (self.lanes, self.lang) = (Some(lanes), lang);
        self.visible_range = is_zoomed.then_some((lanes.from, lanes.until));
        self.palette.invalidate();
    }

    /// Repaints the node lanes if they have changed, and dims the future. Returns a new visible time range
    /// (start and end in µs) if the view must scroll to follow the playhead.
    pub(super) fn paint(&mut self, session: &Session) -> Option<(f64, f64)> {
        let lanes = self.lanes?;
        let run = session.run();
        if self.palette.refresh(&self.theme_colour_probe, session.playback().playing) {
            self.last_paint_inputs = None;
        }
        if !self.surface.as_ref().is_some_and(|surface| surface.is_same_element(&self.canvas)) {
            self.surface = CanvasSurface::from_node_ref(&self.canvas);
            self.last_paint_inputs = None;
        }
        let inputs = PaintInputs {
            lanes,
            trace_digest: run.trace().digest(),
            computed_until: run.computed(),
            lang: self.lang,
        };
        self.needs_more_frames = self.last_paint_inputs != Some(inputs)
            && !self.history.read_new_records_up_to(run, LaneHistory::SLICE);
        if self.last_paint_inputs != Some(inputs)
            && !self.needs_more_frames
            && let Some(surface) = &mut self.surface
        {
            let bars = LaneRenderer {
                lanes: &lanes,
                band: 0.0..lanes.height(),
                history: &self.history,
                trace: run.trace(),
                spec: run.spec(),
                lang: self.lang,
            };
            surface.resize_and_clear(lanes.width, lanes.height());
            let canvas = &surface.context;
            // Clips the lanes, so that nothing covers the names.
            canvas.save();
            canvas.begin_path();
            canvas.rect(lanes.left - 1.0, 0.0, lanes.width - lanes.left + 1.0, lanes.height());
            canvas.clip();
            let names = session.focused().layout().names(self.lang);
            bars.draw(&mut CanvasPen::new(canvas, &self.palette), &mut self.arrows, &names);
            canvas.restore();
            self.last_paint_inputs = Some(inputs);
        }
        let x = lanes.x(session.frame().at).clamp(lanes.left, lanes.width);
        dom::set_css_property(&self.future_overlay, "transform", &format!("translateX({x:.1}px)"));
        self.follow_playhead(session, &lanes)
    }

    /// Returns a new visible range if the view must scroll to follow the playhead. If the user has scrolled away,
    /// the view stays there until they seek or start playback.
    fn follow_playhead(&mut self, session: &Session, lanes: &Lanes) -> Option<(f64, f64)> {
        let (playhead, playing) = (session.frame().at, session.playback().playing);
        let before = self.auto_scroll;
        self.auto_scroll = AutoScrollState { playhead, playing, visible_range: self.visible_range, ..before };
        let (from, until) = self.visible_range?;
        let (now, whole) = (playhead.0 as f64, session.run().end().0 as f64);
        let is_out = !lanes.shows(now);
        let is_user_driven = if playing { !before.playing } else { playhead != before.playhead };
        if is_user_driven || !is_out {
            self.auto_scroll.has_scrolled_away = false;
        } else if before.visible_range != self.visible_range {
            self.auto_scroll.has_scrolled_away = true;
        }
        let length = until - from;
        let is_late = playing && now > from + length * AUTO_SCROLL_TRIGGER_FRACTION;
        // At the end of the run there is no later window.
        if self.auto_scroll.has_scrolled_away || !(is_out || is_late) || (now >= from && until >= whole) {
            return None;
        }
        let next = lanes.panned_to(now - length * AUTO_SCROLL_TARGET_FRACTION, whole);
        (next != (lanes.from, lanes.until)).then_some(next)
    }

    /// Returns the time of the decision marker at a point.
    pub(super) fn decision_at(&self, x: f64, y: f64) -> Option<Time> {
        let lanes = self.lanes.as_ref()?;
        let near = |mark: &&quorate::view::DecisionMarker| {
            let (at_x, at_y) = decision_marker_position(lanes, mark);
            (at_x - x).abs() <= 5.0 && y <= at_y + 1.0 && y >= at_y - 9.0
        };
        self.history.decided(lanes.begin(), lanes.end()).iter().find(near).map(|mark| mark.at)
    }

    /// Describes what is at a point: `412.3 ms · S1 · leader · term 2`.
    pub(super) fn tooltip_at(
        &self,
        host: &Host,
        x: f64,
        y: f64,
        run: &dyn SimulatedRun,
        lang: Lang,
    ) -> Option<String> {
        let lanes = self.lanes.as_ref()?;
        if x < lanes.left {
            return None;
        }
        let at = lanes.time(x).min(run.end());
        let mut parts = vec![format!("{:.1} ms", at.as_ms())];
        if let Some(node) = lanes.node(y) {
            parts.push(host.node_name(node));
            match self.node_activity_at(node, at) {
                Some(LaneState::Role { role, epoch, .. }) => {
                    let spec = run.spec();
                    let word = spec.roles.get(usize::from(role)).map_or("", |word| word.name.get(lang));
                    parts.push(host.apply_names(word));
                    if epoch > 0 {
                        parts.push(host.apply_names(&names::epoch(spec, epoch, lang)));
                    }
                }
                Some(LaneState::Paused) => parts.push(names::PAUSED.get(lang).to_owned()),
                Some(LaneState::Crashed) => parts.push(names::CRASHED.get(lang).to_owned()),
                None => {}
            }
        }
        Some(parts.join(" · "))
    }

    fn node_activity_at(&self, node: NodeId, at: Time) -> Option<LaneState> {
        self.history.lane(node, at, at).last().map(|stretch| stretch.doing)
    }
}
