//! The diagram state that persists between renders. It paints each animation frame and detects when Yew must render
//! again.

use super::caption::CaptionState;
use super::{ClusterDiagramProps, FigureInteraction};
use crate::canvas::brush::CanvasPen;
use crate::canvas::palette::Palette;
use crate::canvas::surface::CanvasSurface;
use crate::host::Host;
use crate::host::sliced::run_cache_key;
use crate::platform::dom;
use quorate::draw::{Clocks, ClusterDiagram, DiagramInput, SequenceExcerpt, TapTarget};
use quorate::model::{Lang, NodeSet};
use quorate::scenario::{Scenario, View};
use quorate::session::{DisplayedRun, Selection, Session, Side};
use quorate::tell::NarrationSubject;
use quorate::view::CurrentRound;
use std::rc::Rc;
use yew::NodeRef;

/// The minimum interval between renders of the nodes during playback.
const RENDER_INTERVAL_MS: f64 = 60.0;

/// What the current narration step highlights in the diagram.
#[derive(Clone, Copy, Default)]
struct NarrationHighlights {
    /// The index of the event at which the highlights apply.
    event: u32,
    nodes: NodeSet,
    /// Whether the nodes are highlighted because they caused a failure. Without a story, the narration highlights
    /// nodes for no other reason.
    highlights_faulty_nodes: bool,
    message: Option<quorate::sim::MessageName>,
    violation: Option<usize>,
    view: View,
}

/// The inputs of a scene whose change must show at once, even during playback.
#[derive(Default, PartialEq)]
struct SceneKey {
    run: (usize, u64, bool),
    event: u32,
    /// Whether the playhead is exactly at the event, in which case the scene highlights its message.
    is_at_event: bool,
    size: (f64, f64),
    view: View,
    highlighted_nodes: NodeSet,
    counted: Option<(NodeSet, u8)>,
}

/// The diagram state that persists between animation frames.
#[derive(Default)]
pub(super) struct DiagramState {
    /// Which of the two compared runs the diagram shows.
    pub(super) side: Side,
    /// Whether the diagram is in the narrated view, which shows the caption elsewhere.
    pub(super) is_narrated: bool,
    /// Whether the votes bar is shown next to the diagram.
    pub(super) has_votes_bar: bool,
    pub(super) inspector_shows_logs: bool,
    is_figure: bool,
    shows_quorum_overlap: bool,
    pub(super) figure_interaction: Option<FigureInteraction>,
    is_presented: bool,
    /// Whether the opened story discusses votes. If so, the diagram keeps showing which nodes voted, even after an
    /// edit removes the story.
    narrates_votes: bool,
    pub(super) canvas: NodeRef,
    pub(super) colour_probe: NodeRef,
    pub(super) diagram: ClusterDiagram,
    pub(super) caption: CaptionState,
    pub(super) view: View,
    pub(super) clocks: Clocks,
    excerpt: SequenceExcerpt<'static>,
    /// The nodes that the user has taken down in the Quorums view.
    pub(super) down_nodes: NodeSet,
    /// Whether a partition has been shown at the current size. If so, node movements are animated.
    pub(super) has_shown_partition: bool,
    /// The scenario that was open at the last render.
    opened_scenario: std::rc::Weak<Scenario>,
    highlights: NarrationHighlights,
    annotated_event: Option<u32>,
    /// The round that the caption line tells.
    pub(super) round: Option<Rc<CurrentRound>>,
    size: (f64, f64),
    /// The page's font size relative to that of a desktop screen.
    font_scale: f64,
    lang: Lang,
    /// Whether reduced motion is preferred.
    prefers_reduced_motion: bool,
    palette: Palette,
    surface: Option<CanvasSurface>,
    /// Whether the drawing has changed since the last render, and the time of that render in ms.
    dirty_and_render_time: (bool, f64),
    /// What the scene was last built for, and the time of that in ms.
    last_scene_build: (SceneKey, f64),
}

/// Returns the run shown on `side`, or the focused run if that side is empty.
pub(super) fn run_on_side(session: &Session, side: Side) -> &DisplayedRun {
    session.lab(side).unwrap_or_else(|| session.focused())
}

/// Returns whether the nodes' weights affect the run, either as voting weights or as initial values.
pub(crate) fn uses_weights(lab: &DisplayedRun) -> bool {
    quorate::view::weights_matter(lab.run().spec(), lab.layout()) || lab.layout().has_numbers
}

/// Returns the event at which the scene has annotations: a step of a story or of a presentation, or the event at which
/// a goal, a violation, a replay or an embedded run stands still.
fn annotated_event(host: &Host, session: &Session, is_narrated: bool, lang: Lang) -> Option<u32> {
    let is_annotated_when_paused = matches!(session.selection(), Selection::Violation(_))
        || (host.is_embedded() || is_narrated && session.goal().is_some()) && !session.is_live();
    if is_annotated_when_paused && !session.playback().playing
        || session.live_step().is_some()
        || session.is_at_deciding_vote()
    {
        return Some(session.frame().event);
    }
    (is_narrated && !session.is_live()).then(|| Some(session.telling(lang)?.stop.event))?
}

/// Returns the nodes that have a halo in the focused run's scene, and its hue, or `None` if that scene is annotated.
pub(crate) fn counted_nodes(host: &Host, session: &Session, lang: Lang) -> Option<(NodeSet, u8)> {
    (annotated_event(host, session, host.is_narrated(), lang) != Some(session.frame().event))
        .then(|| session.focused().current_round(lang).map(|round| round.counted).unwrap_or_default())
}

impl DiagramState {
    pub(super) fn new(
        &ClusterDiagramProps { side, told, is_figure, shows_overlap, is_presented, .. }: &ClusterDiagramProps,
    ) -> Self {
        let excerpt = crate::host::url_options::sequence_excerpt();
        Self {
            side,
            is_narrated: told,
            is_figure,
            shows_quorum_overlap: shows_overlap,
            is_presented,
            excerpt,
            ..Self::default()
        }
    }

    /// Returns whether the [Sequence view](super::sequence) replaces the cluster diagram.
    pub(super) fn shows_sequence_view(&self) -> bool {
        self.view == View::Sequence
    }

    /// Returns the selection if it applies to this diagram. Selected messages and violations apply only to the
    /// focused run.
    pub(super) fn selection(&self, session: &Session) -> Selection {
        let selection = session.selection();
        let of_both = matches!(selection, Selection::Node(_) | Selection::Fault(_));
        if of_both || session.focus() == self.side { selection } else { Selection::Nothing }
    }

    /// Rereads the colours and the reduced-motion preference.
    pub(super) fn reload_appearance(&mut self) {
        self.prefers_reduced_motion = dom::prefers_reduced_motion();
        self.palette.invalidate();
    }

    /// Brings the drawing up to date for a render.
    pub(super) fn prepare_render(
        &mut self,
        host: &Host,
        session: &Session,
        size: (f64, f64),
        font_scale: f64,
        lang: Lang,
    ) {
        self.has_shown_partition &= size == self.size;
        let last = std::mem::replace(&mut self.opened_scenario, Rc::downgrade(session.opened()));
        if !last.ptr_eq(&self.opened_scenario) {
            self.narrates_votes = session.opened().layout().narrates_votes;
        }
        if !last.ptr_eq(&self.opened_scenario) && !last.ptr_eq(&std::rc::Weak::new()) {
            self.down_nodes = NodeSet::EMPTY;
            if !host.is_embedded() {
                host.set_view(None);
            }
        }
        (self.size, self.font_scale, self.lang) = (size, font_scale, lang);
        let mut story = self.is_narrated.then(|| session.telling(lang)).flatten().map_or_else(
            NarrationHighlights::default,
            |telling| {
                let step = telling
                    .stop
                    .said
                    .story_step_index()
                    .and_then(|story_step| session.focused().scenario().story.get(story_step));
                NarrationHighlights {
                    event: telling.stop.event,
                    nodes: telling.show,
                    highlights_faulty_nodes: telling.stop.blames_highlighted_nodes(telling.show),
                    message: telling.stop.anchor_message(session.focused().scenario(), session.frame()),
                    violation: if let NarrationSubject::Broken(place) = telling.stop.said {
                        Some(place)
                    } else {
                        None
                    },
                    view: step.map(|step| step.view).unwrap_or_default(),
                }
            },
        );
        if let Some(step) = session.live_step() {
            (story.event, story.nodes) = (session.frame().event, step.nodes);
        }
        // A node's menu is only available in the Scene view.
        let is_node_selected = matches!(session.selection(), Selection::Node(_));
        if let Some(changed) =
            session.what_changed_for_headline().filter(|_| self.is_narrated && !is_node_selected)
        {
            // A change that is made in the Sequence view is shown there.
            // A live run keeps its view too, as the next action is made in it.
            story.view =
                if self.view == View::Sequence || session.is_live() { self.view } else { changed.view };
        }
        if crate::host::mode::is_failed_test_run(session.opened()) {
            story.view = View::Sequence;
        }
        if self.is_figure {
            // A figure keeps its view, and does not highlight nodes because it shows no caption.
            story = NarrationHighlights {
                violation: story.violation,
                event: story.event,
                ..NarrationHighlights::default()
            };
        }
        if story.view != self.highlights.view {
            host.set_view(None);
        }
        let view = host.selected_view().unwrap_or(story.view);
        if (view, story.nodes, story.violation)
            != (self.view, self.highlights.nodes, self.highlights.violation)
        {
            host.repaint();
        }
        if view == View::Sequence && self.view != view {
            host.load_editing_code();
        }
        (self.highlights, self.view) = (story, view);
        self.annotated_event = annotated_event(host, session, self.is_narrated, lang);
        self.update_drawing(host, session);
        self.has_shown_partition |= !self.diagram.sides().is_empty();
        self.dirty_and_render_time = (false, dom::now_ms());
    }

    pub(super) fn is_annotated(&self, session: &Session) -> bool {
        let is_focused = session.lab(self.side).is_none() || session.focus() == self.side;
        self.is_figure
            || self.view != View::Scene
            || is_focused && self.annotated_event == Some(session.frame().event)
    }

    pub(super) fn draw_inputs<'a>(&self, session: &'a Session) -> DiagramInput<'a> {
        let lab = run_on_side(session, self.side);
        let mut sight = DiagramInput::new(lab.layout(), lab.run(), lab.frame(), self.lang, self.size);
        (sight.zoom, sight.view, sight.is_told) = (self.font_scale, self.view, self.is_narrated);
        (sight.down, sight.clocks, sight.excerpt) = (self.down_nodes, self.clocks, self.excerpt);
        (sight.is_figure, sight.shows_quorum_overlap) = (self.is_figure, self.shows_quorum_overlap);
        if let Some(tapping) = &self.figure_interaction {
            (sight.down, sight.toggled_quorum_members) = (tapping.toggled_nodes, tapping.picked_groups);
        }
        (sight.is_live, sight.is_playing) = (session.is_live(), session.playback().playing);
        sight.prefers_reduced_motion = self.prefers_reduced_motion;
        sight.counted = (!self.is_annotated(session))
            .then(|| self.round.as_ref().map(|round| round.counted).unwrap_or_default());
        sight.shows_voters |= self.is_presented || self.narrates_votes;
        sight.has_steppers =
            !self.is_figure && !self.has_votes_bar && session.may_edit("weights") && uses_weights(lab);
        (sight.has_votes_beside, sight.has_logs_beside) = (self.has_votes_bar, self.inspector_shows_logs);
        if self.highlights.event == lab.frame().event {
            (sight.shown, sight.violation) = (self.highlights.nodes, self.highlights.violation);
            (sight.message, sight.blames_shown_nodes) =
                (self.highlights.message, self.highlights.highlights_faulty_nodes);
        }
        match self.selection(session) {
            Selection::Message(message) => sight.message = Some(message),
            Selection::Violation(place) => sight.violation = Some(place),
            Selection::Stuck(place) => {
                sight.shown =
                    lab.run().stuck().get(place).map(|stuck| stuck.witness.nodes).unwrap_or_default();
            }
            Selection::Nothing | Selection::Node(_) | Selection::Fault(_) => {}
        }
        sight
    }

    /// Updates the drawing and the caption for the playhead. Returns whether either has changed.
    fn update_drawing(&mut self, host: &Host, session: &Session) -> bool {
        if self.shows_sequence_view() {
            (self.diagram, self.last_scene_build) = Default::default();
        }
        let is_drawn = self.size.0 > 0.0 && self.size.1 > 0.0 && !self.shows_sequence_view();
        let round = (!self.is_figure && self.view == View::Scene)
            .then(|| run_on_side(session, self.side).current_round(self.lang))
            .flatten();
        let has_new_round = std::mem::replace(&mut self.round, round) != self.round;
        let is_new = has_new_round | (is_drawn && self.update_scene(host, session));
        is_new | (!self.is_narrated && self.caption.update(host, session, self.side, self.lang))
    }

    /// Builds the scene, and returns whether its drawing has changed. Between two events, playback builds it no more
    /// often than it can be rendered. The messages and timers on the canvas move without it.
    fn update_scene(&mut self, host: &Host, session: &Session) -> bool {
        let (input, now) = (self.draw_inputs(session), dom::now_ms());
        let DiagramInput { run, frame, size, view, shown, counted, .. } = input;
        let key = SceneKey {
            run: run_cache_key(session, run),
            event: frame.event,
            is_at_event: run.trace().event(frame.event).first().is_some_and(|record| record.at() == frame.at),
            size,
            view,
            highlighted_nodes: shown,
            counted,
        };
        let (known, built_at) = &self.last_scene_build;
        if session.playback().playing && key == *known && now - built_at < RENDER_INTERVAL_MS {
            // The narrator may hold the playhead here, so that no further frame would be painted.
            host.repaint();
            return false;
        }
        self.last_scene_build = (key, now);
        self.diagram.set(&input)
    }

    /// Paints a frame. Returns whether Yew has to render again.
    pub(super) fn paint(&mut self, host: &Host, session: &Session) -> bool {
        let is_playing = session.playback().playing;
        self.dirty_and_render_time.0 |= self.update_drawing(host, session);
        self.palette.refresh(&self.colour_probe, is_playing);
        if !self.surface.as_ref().is_some_and(|surface| surface.is_same_element(&self.canvas)) {
            self.surface = CanvasSurface::from_node_ref(&self.canvas);
        }
        let (sight, zoom) = (self.draw_inputs(session), self.diagram.drawing().zoom);
        if let Some(surface) = self.surface.as_mut().filter(|_| zoom > 0.0) {
            surface.resize_and_clear(self.size.0, self.size.1);
            let _ = surface.context.scale(zoom, zoom);
            self.diagram.paint(
                &mut CanvasPen::new(&surface.context, &self.palette),
                &sight,
                self.prefers_reduced_motion,
            );
        }
        let (is_new, since) = (self.dirty_and_render_time.0, dom::now_ms() - self.dirty_and_render_time.1);
        if is_new && is_playing && since < RENDER_INTERVAL_MS {
            // Request another frame so that the change is still rendered if playback stops now.
            host.repaint();
            return false;
        }
        is_new
    }

    /// Returns the message, partition or link at a point.
    pub(super) fn hit_test(&self, session: &Session, point: (f64, f64)) -> Option<TapTarget> {
        self.diagram.hit_test(&self.draw_inputs(session), self.prefers_reduced_motion, point)
    }

    /// Returns the left, top, width and height of a tappable element in the diagram.
    pub(super) fn bounding_box(&self, session: &Session, target: TapTarget) -> Option<[f64; 4]> {
        self.diagram.area(&self.draw_inputs(session), target)
    }
}
