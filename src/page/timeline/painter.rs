//! Paints the timeline's lanes and playhead in each animation frame, outside Yew.

use crate::canvas::brush::Brush;
use crate::canvas::palette::Palette;
use crate::canvas::surface::Surface;
use crate::host::Host;
use crate::platform::dom;
use quorate::draw::{Bars, mark_at};
use quorate::model::{Lang, NodeId, Time};
use quorate::session::Session;
use quorate::sim::Cluster;
use quorate::view::{Arrow, Doing, History, Lanes, names};
use yew::NodeRef;

/// During playback, the view scrolls once the playhead passes this fraction of the visible range.
const PAGE_AT: f64 = 0.9;
/// The playhead's position after scrolling, as a fraction of the visible range.
const PAGE_TO: f64 = 0.12;
/// A position at which the playhead is invisible, in px.
const OUT_OF_SIGHT: f64 = -40.0;

/// The timeline's painting state, which persists between frames.
#[derive(Default)]
pub(super) struct LanePainter {
    pub(super) canvas: NodeRef,
    pub(super) probe: NodeRef,
    pub(super) head: NodeRef,
    pub(super) future: NodeRef,
    pub(super) lang: Lang,
    pub(super) lanes: Option<Lanes>,
    /// The start and end of the visible time range in µs, or `None` if the whole run is visible.
    pub(super) window: Option<(f64, f64)>,
    pub(super) palette: Palette,
    surface: Option<Surface>,
    history: History,
    /// Whether more frames are needed to finish reading a long run's trace.
    pub(super) is_behind: bool,
    arrows: Vec<Arrow>,
    drawn: Option<Drawn>,
    head_x: f64,
    followed: Followed,
}

/// The playhead and the visible range at the last auto-scroll check.
#[derive(Clone, Copy, Default)]
struct Followed {
    at: Time,
    playing: bool,
    window: Option<(f64, f64)>,
    /// Whether the user has scrolled away from the playhead.
    away: bool,
}

/// The inputs from which the node lanes are painted. The canvas is repainted when any of them changes.
#[derive(Clone, Copy, PartialEq)]
struct Drawn {
    lanes: Lanes,
    digest: u64,
    computed: Time,
    lang: Lang,
}

impl LanePainter {
    /// Repaints the node lanes if they have changed, and moves the playhead. Returns a new visible time range
    /// (start and end in µs) if the view must scroll to follow the playhead.
    pub(super) fn paint(&mut self, session: &Session) -> Option<(f64, f64)> {
        let lanes = self.lanes?;
        let run = session.run();
        if self.palette.refresh(&self.probe, session.playback().playing) {
            self.drawn = None;
        }
        if !self.surface.as_ref().is_some_and(|surface| surface.is(&self.canvas)) {
            self.surface = Surface::of(&self.canvas);
            self.drawn = None;
        }
        let drawn = Drawn { lanes, digest: run.trace().digest(), computed: run.computed(), lang: self.lang };
        self.is_behind = self.drawn != Some(drawn) && !self.history.follow_some(run, History::SLICE);
        if self.drawn != Some(drawn)
            && !self.is_behind
            && let Some(surface) = &mut self.surface
        {
            let bars = Bars {
                lanes: &lanes,
                band: 0.0..lanes.height(),
                history: &self.history,
                trace: run.trace(),
                spec: run.spec(),
                lang: self.lang,
            };
            surface.clear(lanes.width, lanes.height());
            let canvas = &surface.pen;
            // Clips the lanes, so that nothing covers the names.
            canvas.save();
            canvas.begin_path();
            canvas.rect(lanes.left - 1.0, 0.0, lanes.width - lanes.left + 1.0, lanes.height());
            canvas.clip();
            let names = session.focused().layout().names(self.lang);
            bars.draw_named(&mut Brush { canvas, palette: &self.palette }, &mut self.arrows, &names);
            canvas.restore();
            self.drawn = Some(drawn);
        }
        self.move_head(&lanes, session.frame().at);
        self.turn_page(session, &lanes)
    }

    /// Moves the playhead and the overlay that dims the future. If the playhead is outside the visible range, it is
    /// hidden and the overlay starts at the nearer edge.
    fn move_head(&mut self, lanes: &Lanes, at: Time) {
        let x = lanes.x(at);
        if (self.head_x - x).abs() < 0.02 {
            return;
        }
        self.head_x = x;
        let shift = |x: f64| format!("translateX({x:.2}px)");
        let head = if lanes.shows(at.0 as f64) { x } else { OUT_OF_SIGHT };
        dom::set_property(&self.head, "transform", &shift(head));
        dom::set_property(&self.future, "transform", &shift(x.clamp(lanes.left, lanes.width)));
    }

    /// Invalidates the cached playhead position after its element has been recreated.
    pub(super) fn lose_head(&mut self) {
        self.head_x = f64::MIN;
    }

    /// Returns a new visible range if the view must scroll to follow the playhead. If the user has scrolled away,
    /// the view stays there until they seek or start playback.
    fn turn_page(&mut self, session: &Session, lanes: &Lanes) -> Option<(f64, f64)> {
        let (at, playing) = (session.frame().at, session.playback().playing);
        let before = self.followed;
        self.followed = Followed { at, playing, window: self.window, ..before };
        let (from, until) = self.window?;
        let (now, whole) = (at.0 as f64, session.run().end().0 as f64);
        let is_out = !lanes.shows(now);
        let is_led = if playing { !before.playing } else { at != before.at };
        if is_led || !is_out {
            self.followed.away = false;
        } else if before.window != self.window {
            self.followed.away = true;
        }
        let length = until - from;
        let is_late = playing && now > from + length * PAGE_AT;
        // At the end of the run there is no later window.
        if self.followed.away || !(is_out || is_late) || (now >= from && until >= whole) {
            return None;
        }
        let next = lanes.begun(now - length * PAGE_TO, whole);
        (next != (lanes.from, lanes.until)).then_some(next)
    }

    /// Returns the time to seek to for a click, snapping to a nearby decision marker.
    pub(super) fn time_at(&self, x: f64, y: f64, end: Time) -> Time {
        let Some(lanes) = &self.lanes else { return Time(0) };
        let near = |mark: &&quorate::view::Mark| {
            let (at_x, at_y) = mark_at(lanes, mark);
            (at_x - x).abs() <= 5.0 && y <= at_y + 1.0 && y >= at_y - 9.0
        };
        match self.history.decided(lanes.begin(), lanes.end()).iter().find(near) {
            Some(mark) => mark.at,
            None => lanes.time(x).min(end),
        }
    }

    /// Describes what is at a point: `412.3 ms · S1 · leader · term 2`.
    pub(super) fn tell(&self, host: &Host, x: f64, y: f64, run: &dyn Cluster, lang: Lang) -> Option<String> {
        let lanes = self.lanes.as_ref()?;
        if x < lanes.left {
            return None;
        }
        let at = lanes.time(x).min(run.end());
        let mut out = format!("{:.1} ms", at.as_ms());
        if let Some(node) = lanes.node(y) {
            out.push_str(&format!(" · {}", host.name(node)));
            if let Some(doing) = self.doing(node, at) {
                let spec = run.spec();
                match doing {
                    Doing::Role { role, epoch, .. } => {
                        let word = spec.roles.get(usize::from(role)).map_or("", |word| word.name.get(lang));
                        out.push_str(&format!(" · {}", host.named(word)));
                        if epoch > 0 {
                            out.push_str(&format!(" · {}", host.named(&names::epoch(spec, epoch, lang))));
                        }
                    }
                    Doing::Paused => out.push_str(&format!(" · {}", names::PAUSED.get(lang))),
                    Doing::Crashed => out.push_str(&format!(" · {}", names::CRASHED.get(lang))),
                }
            }
        }
        Some(out)
    }

    fn doing(&self, node: NodeId, at: Time) -> Option<Doing> {
        self.history.lane(node, at, at).last().map(|stretch| stretch.doing)
    }
}
