//! The animation frame loop. Each frame computes a slice of the run and paints it. The panels are rendered after an
//! action, and a few times per second during playback or computation.
//!
//! In each frame, the loop runs the simulation for up to 8 ms and then draws the result. For JavaScript nodes, the
//! budget rises to 30 ms while playback is paused. The timeline is rendered eight times per second, or twice if only
//! the progress of a script's run changes, and the other panels only if their values have changed. The playground
//! requests no frames while it is idle. Animations are drawn outside the virtual DOM.

use crate::host::{ByAddress, Host};
use crate::platform::dom;
use gloo_render::{AnimationFrame, request_animation_frame};
use quorate::model::Lang;
use quorate::session::{Session, WhatChanged};
use quorate::status::LiveStatus;
use yew::Callback;

/// The wall-clock budget for computing in one frame.
const COMPUTE_BUDGET_MS: f64 = 8.0;
/// The budget per frame for a script while playback is paused. It is larger because the author is waiting for the
/// run, but typing stays responsive.
const SCRIPT_BUDGET_MS: f64 = 30.0;
/// The interval between renders of the panels while the session is busy.
const PANEL_RENDER_INTERVAL_MS: f64 = 125.0;
/// The interval in ms between panel renders while only the computation progress of a scripted run changes. It is
/// longer than usual because each render delays the result.
const SCRIPT_PROGRESS_RENDER_INTERVAL_MS: f64 = 500.0;

/// The state of the animation frame loop, which stops while the session has nothing to do.
pub(super) struct FrameLoop {
    /// Called with the timestamp of each frame.
    on_frame: Callback<f64>,
    pending_frame: Option<AnimationFrame>,
    /// The time of the last frame; `None` if the loop stopped after it.
    last_frame: Option<f64>,
    panels_rendered_at: f64,
    /// Whether the panels are out of date.
    panels_dirty: bool,
    /// Whether anything but the progress of a script's run has changed since the last rendering.
    needs_normal_render_rate: bool,
}

impl FrameLoop {
    pub(super) const fn new(on_frame: Callback<f64>) -> Self {
        Self {
            on_frame,
            pending_frame: None,
            last_frame: None,
            panels_rendered_at: 0.0,
            panels_dirty: false,
            needs_normal_render_rate: false,
        }
    }

    /// Requests an animation frame unless one is pending.
    pub(super) fn request(&mut self) {
        if self.pending_frame.is_none() {
            let on_frame = self.on_frame.clone();
            self.pending_frame = Some(request_animation_frame(move |now| on_frame.emit(now)));
        }
    }

    /// Runs one frame and returns whether the panels should be rendered, which is always the case after an action.
    pub(super) fn run(&mut self, host: &Host, now: f64, has_acted: bool) -> bool {
        self.pending_frame = None;
        let (elapsed, start) = (self.last_frame.map_or(0.0, |last| now - last), dom::now_ms());
        let is_awaited = host.read(|session| session.scenario().has_script() && !session.playback().playing);
        let budget = if is_awaited { SCRIPT_BUDGET_MS } else { COMPUTE_BUDGET_MS };
        let changed = host.tick(elapsed, || dom::now_ms() - start < budget);
        self.panels_dirty |= changed.any();
        host.paint();
        let is_busy = host.read(Session::is_busy);
        self.last_frame = is_busy.then_some(now);
        if is_busy {
            self.request();
        }
        self.needs_normal_render_rate |= !is_awaited || changed.moment || changed.run;
        let interval = if self.needs_normal_render_rate {
            PANEL_RENDER_INTERVAL_MS
        } else {
            SCRIPT_PROGRESS_RENDER_INTERVAL_MS
        };
        let is_throttled = is_busy && now - self.panels_rendered_at < interval;
        let renders = has_acted || self.panels_dirty && !is_throttled;
        if renders {
            (self.panels_rendered_at, self.panels_dirty, self.needs_normal_render_rate) = (now, false, false);
        }
        renders
    }
}

/// Everything in the column and the header that playback can change. They are not rendered again while it stays the same.
#[derive(PartialEq)]
pub(super) struct ColumnInputs {
    status: Option<LiveStatus>,
    /// The narration's step, and whether the playhead has left it.
    narration: (usize, bool),
    /// How many faults, repairs, changes and manual actions lie behind the playhead.
    actions: usize,
    comparison: Option<ByAddress<WhatChanged>>,
    is_computed: bool,
    is_playing_to_goal: bool,
}

impl ColumnInputs {
    /// Returns `None` unless the run is playing. A paused run has few renders, and any of them may change anything.
    pub(super) fn during_playback(session: &Session, lang: Lang) -> Option<Self> {
        let at = session.frame().at;
        let is_past = || !session.is_live() && session.telling(lang).is_some_and(|own| own.stop.at < at);
        session.playback().playing.then(|| Self {
            status: session.status().cloned(),
            narration: (session.narration_step_index(), is_past()),
            actions: crate::sandbox::action_times(session).filter(|own| *own <= at).count(),
            comparison: session.what_changed().cloned().map(ByAddress),
            is_computed: session.is_live() || session.computing().is_none(),
            is_playing_to_goal: session.is_playing_to_goal(),
        })
    }
}
