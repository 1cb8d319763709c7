//! The diagram state that persists between renders. It paints each animation frame and detects when Yew must render
//! again.

use super::sentence::Sentence;
use super::{StageProps, Tapping};
use crate::canvas::brush::Brush;
use crate::canvas::palette::Palette;
use crate::canvas::surface::Surface;
use crate::host::Host;
use crate::platform::dom;
use quorate::draw::{Clocks, Excerpt, Sight, Stage, Target};
use quorate::model::{Lang, NodeSet};
use quorate::scenario::{Scenario, View};
use quorate::session::{Lab, Selection, Session, Side};
use quorate::tell::Said;
use yew::NodeRef;

/// The minimum interval between renders of the nodes during playback.
const RENDER_MS: f64 = 60.0;

/// What the current narration step highlights in the diagram.
#[derive(Clone, Copy, Default)]
struct Told {
    /// The index of the event at which the highlights apply.
    event: u32,
    shown: NodeSet,
    /// Whether the nodes are highlighted because they caused a failure. Without a story, the narration highlights
    /// nodes for no other reason.
    is_blamed: bool,
    message: Option<quorate::sim::MessageName>,
    violation: Option<usize>,
    view: View,
}

/// The diagram state that persists between animation frames.
#[derive(Default)]
pub(super) struct Live {
    /// Which of the two compared runs the diagram shows.
    pub(super) side: Side,
    /// Whether the diagram is in the narrated view, which shows the caption elsewhere.
    pub(super) told: bool,
    /// Whether the votes bar is shown next to the diagram.
    pub(super) has_votes: bool,
    pub(super) has_logs_beside: bool,
    is_figure: bool,
    shows_overlap: bool,
    pub(super) tapping: Option<Tapping>,
    is_presented: bool,
    /// Whether the opened story discusses votes. If so, the diagram keeps showing which nodes voted, even after an
    /// edit removes the story.
    narrates_votes: bool,
    pub(super) canvas: NodeRef,
    pub(super) probe: NodeRef,
    pub(super) stage: Stage,
    pub(super) sentence: Sentence,
    pub(super) view: View,
    pub(super) clocks: Clocks,
    excerpt: Excerpt<'static>,
    /// The nodes that the user has taken down in the Quorums view.
    pub(super) down: NodeSet,
    /// Whether a partition has been shown at the current size. If so, node movements are animated.
    pub(super) has_parted: bool,
    /// The scenario that was open at the last render.
    opened: std::rc::Weak<Scenario>,
    story: Told,
    size: (f64, f64),
    /// The page's font size relative to that of a desktop screen.
    letters: f64,
    lang: Lang,
    /// Whether reduced motion is preferred.
    is_still: bool,
    palette: Palette,
    surface: Option<Surface>,
    /// Whether the drawing has changed since the last render, and the time of that render in ms.
    rendered: (bool, f64),
}

/// Returns the run shown on `side`, or the focused run if that side is empty.
pub(super) fn lab(session: &Session, side: Side) -> &Lab {
    session.lab(side).unwrap_or_else(|| session.focused())
}

/// Returns whether the nodes' weights affect the run, either as voting weights or as initial values.
pub(crate) fn has_weights(lab: &Lab) -> bool {
    quorate::view::weights_matter(lab.run().spec(), lab.layout()) || lab.layout().has_numbers
}

impl Live {
    pub(super) fn new(
        &StageProps { side, told, is_figure, shows_overlap, is_presented, .. }: &StageProps,
    ) -> Self {
        let excerpt = crate::host::asked::excerpt();
        Self { side, told, is_figure, shows_overlap, is_presented, excerpt, ..Self::default() }
    }

    /// Returns whether the [Sequence view](super::sequence) replaces the cluster diagram.
    pub(super) fn has_strip(&self) -> bool {
        self.view == View::Sequence && !self.is_figure
    }

    /// Returns the selection if it applies to this diagram. Selected messages and violations apply only to the
    /// focused run.
    pub(super) fn selection(&self, session: &Session) -> Selection {
        let selection = session.selection();
        let of_both = matches!(selection, Selection::Node(_) | Selection::Fault(_));
        if of_both || session.focus() == self.side { selection } else { Selection::Nothing }
    }

    /// Rereads the colours and the reduced-motion preference.
    pub(super) fn look_again(&mut self) {
        self.is_still = dom::reduced_motion();
        self.palette.expire();
    }

    /// Brings the drawing up to date for a render.
    pub(super) fn follow(
        &mut self,
        host: &Host,
        session: &Session,
        size: (f64, f64),
        letters: f64,
        lang: Lang,
    ) {
        self.has_parted &= size == self.size;
        let last = std::mem::replace(&mut self.opened, std::rc::Rc::downgrade(session.opened()));
        if !last.ptr_eq(&self.opened) {
            self.narrates_votes = session.opened().layout().narrates_votes;
        }
        if !last.ptr_eq(&self.opened) && !last.ptr_eq(&std::rc::Weak::new()) {
            self.down = NodeSet::EMPTY;
            if !host.is_embedded() {
                host.set_view(None);
            }
        }
        (self.size, self.letters, self.lang) = (size, letters, lang);
        let mut story =
            self.told.then(|| session.telling(lang)).flatten().map_or_else(Told::default, |telling| {
                let staging =
                    telling.stop.said.beat().and_then(|beat| session.focused().scenario().staging(beat));
                Told {
                    event: telling.stop.event,
                    shown: telling.show,
                    is_blamed: telling.stop.blames(telling.show),
                    message: telling.stop.message(session.focused().scenario(), session.frame()),
                    violation: if let Said::Broken(place) = telling.stop.said { Some(place) } else { None },
                    view: staging.map(|staging| staging.view).unwrap_or_default(),
                }
            });
        if let Some(step) = session.live_step() {
            (story.event, story.shown) = (session.frame().event, step.nodes);
        }
        // A node's menu is only available in the Scene view.
        let is_asked = matches!(session.selection(), Selection::Node(_));
        if let Some(changed) = session.headlined().filter(|_| self.told && !is_asked) {
            // A change that is made in the Sequence view is shown there.
            // A live run keeps its view too, as the next action is made in it.
            story.view =
                if self.view == View::Sequence || session.is_live() { self.view } else { changed.view };
        }
        if crate::host::mode::is_failure(session.opened()) {
            story.view = View::Sequence;
        }
        if self.is_figure {
            // A figure keeps its view, and does not highlight nodes because it shows no caption.
            story = Told { violation: story.violation, event: story.event, ..Told::default() };
        }
        if story.view != self.story.view {
            host.set_view(None);
        }
        let view = host.view().unwrap_or(story.view);
        if (view, story.shown, story.violation) != (self.view, self.story.shown, self.story.violation) {
            host.repaint();
        }
        if view == View::Sequence && self.view != view {
            host.fetch_rest();
        }
        (self.story, self.view) = (story, view);
        self.set(host, session);
        self.has_parted |= !self.stage.sides().is_empty();
        self.rendered = (false, dom::now_ms());
    }

    pub(super) fn sight<'a>(&self, session: &'a Session) -> Sight<'a> {
        let lab = lab(session, self.side);
        let mut sight = Sight::new(lab.layout(), lab.run(), lab.frame(), self.lang, self.size);
        (sight.zoom, sight.view, sight.is_told) = (self.letters, self.view, self.told);
        (sight.down, sight.clocks, sight.excerpt) = (self.down, self.clocks, self.excerpt);
        (sight.is_figure, sight.shows_overlap) = (self.is_figure, self.shows_overlap);
        if let Some(tapping) = &self.tapping {
            (sight.down, sight.picks) = (tapping.toggled, tapping.picks);
        }
        sight.shows_heartbeats = session.is_live();
        sight.shows_voters |= self.is_presented || self.narrates_votes;
        sight.has_steppers =
            !self.is_figure && !self.has_votes && session.may_edit("weights") && has_weights(lab);
        (sight.has_votes_beside, sight.has_logs_beside) = (self.has_votes, self.has_logs_beside);
        if self.story.event == lab.frame().event {
            (sight.shown, sight.violation) = (self.story.shown, self.story.violation);
            (sight.message, sight.is_blamed) = (self.story.message, self.story.is_blamed);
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
    fn set(&mut self, host: &Host, session: &Session) -> bool {
        if self.has_strip() {
            self.stage = Stage::default();
        }
        let is_drawn = self.size.0 > 0.0 && self.size.1 > 0.0 && !self.has_strip();
        if is_drawn && self.view == View::Sequence {
            let drawing = host
                .state::<super::FigurePainter>()
                .0
                .borrow()
                .as_ref()
                .map(|draw| draw(&self.sight(session)));
            return drawing.is_some_and(|drawing| self.stage.show(drawing));
        }
        let is_new = is_drawn && self.stage.set(&self.sight(session));
        is_new | (!self.told && self.sentence.follow(host, session, self.side, self.lang))
    }

    /// Paints a frame. Returns whether Yew has to render again.
    pub(super) fn paint(&mut self, host: &Host, session: &Session) -> bool {
        let is_playing = session.playback().playing;
        self.rendered.0 |= self.set(host, session);
        self.palette.refresh(&self.probe, is_playing);
        if !self.surface.as_ref().is_some_and(|surface| surface.is(&self.canvas)) {
            self.surface = Surface::of(&self.canvas);
        }
        let (sight, zoom) = (self.sight(session), self.stage.drawing().zoom);
        if let Some(surface) = self.surface.as_mut().filter(|_| zoom > 0.0) {
            surface.clear(self.size.0, self.size.1);
            let _ = surface.pen.scale(zoom, zoom);
            self.stage.paint(
                &mut Brush { canvas: &surface.pen, palette: &self.palette },
                &sight,
                self.is_still,
            );
        }
        let (is_new, since) = (self.rendered.0, dom::now_ms() - self.rendered.1);
        if is_new && is_playing && since < RENDER_MS {
            // Request another frame so that the change is still rendered if playback stops now.
            host.repaint();
            return false;
        }
        is_new
    }

    /// Returns the message, partition or link at a point.
    pub(super) fn at(&self, session: &Session, point: (f64, f64)) -> Option<Target> {
        self.stage.at(&self.sight(session), self.is_still, point)
    }

    /// Returns the left, top, width and height of a tappable element in the diagram.
    pub(super) fn area(&self, session: &Session, target: Target) -> Option<[f64; 4]> {
        self.stage.area(&self.sight(session), target)
    }
}
