//! The state of a stage between two renders. It paints each frame, and notices when nodes or sentence have
//! changed, so that Yew has to render again.

use crate::canvas::brush::Brush;
use crate::canvas::palette::Palette;
use crate::canvas::sprites::Sprites;
use crate::canvas::surface::Surface;
use crate::platform::dom;
use quorate::draw::{Flights, Look};
use quorate::model::{Fingerprint, Lang, Tone};
use quorate::scenario::Scenario;
use quorate::session::{Lab, Selection, Session, Side, Speed};
use quorate::tell::reading_ms;
use quorate::view::{self, Caption, Inset, LABELLED_MAX, Mood, NARROW, Ring, Told};
use std::hash::{Hash as _, Hasher as _};
use std::rc::Rc;
use yew::NodeRef;

/// While votes are counted, a sentence may be replaced after this time, in ms.
const COUNT_MS: f64 = 350.0;

/// Below this height, in px, there is no legend, and the sentence has at most two lines.
const SHORT: f64 = 340.0;
/// The height of a goal at the lower edge, in px.
const GOAL: f64 = 44.0;

/// The state that is kept from frame to frame.
#[derive(Default)]
pub(super) struct Live {
    /// The lab that it shows.
    pub(super) side: Side,
    /// Whether a story is told, so that the sentence is shown elsewhere.
    pub(super) told: bool,
    pub(super) canvas: NodeRef,
    pub(super) probe: NodeRef,
    pub(super) size: (f64, f64),
    /// The size of the page's letters, relative to a desktop screen.
    pub(super) scale: f64,
    pub(super) lang: Lang,
    /// Whether reduced motion is preferred.
    pub(super) still: bool,
    pub(super) ring: Ring,
    placed: (f64, f64, Inset, Vec<u8>),
    pub(super) palette: Palette,
    surface: Option<Surface>,
    pub(super) flights: Flights,
    sprites: Option<Sprites>,
    /// The fingerprint of the nodes when they were rendered last.
    seen: u64,
    /// The event after which the labels last made room for the words beside the nodes; `None` if these have moved.
    spared: Option<u32>,
    caption: Caption,
    /// Wall time and event of the present sentence.
    said: (f64, u32),
    /// The scenario that was opened, and whether anybody has moved on in it.
    opened: Option<Rc<Scenario>>,
    started: bool,
}

impl Live {
    /// The lab that is shown.
    pub(super) fn lab<'a>(&self, session: &'a Session) -> &'a Lab {
        session.lab(self.side).unwrap_or_else(|| session.focused())
    }

    /// The selection as far as it concerns this stage. Messages and violations belong to the lab with the
    /// focus.
    pub(super) fn selection(&self, session: &Session) -> Selection {
        let selection = session.selection();
        let of_both = matches!(selection, Selection::Node(_) | Selection::Fault(_));
        if of_both || session.focus() == self.side { selection } else { Selection::Nothing }
    }

    /// Computes the positions of the nodes again if size or weights have changed.
    pub(super) fn place(&mut self, session: &Session) {
        let frame = self.lab(session).frame();
        let (width, height) = self.size;
        let top = self.room_above(session);
        let scale = if width < NARROW { 1.0 } else { self.scale };
        // The lower edge is covered by the legend and, above it, the effect of the last change. Neither
        // exists in a low picture, or while a story is told.
        let is_bare = self.told || height < SHORT;
        let goal = if session.goal().is_some() { GOAL } else { 0.0 };
        let (side, bottom) = match (width < NARROW, is_bare) {
            (true, true) => (4.0, 4.0),
            (true, false) => (4.0, 52.0 + goal * 1.5),
            (false, true) => (8.0, 8.0),
            (false, false) => (8.0, 66.0 + goal),
        };
        let inset = Inset { top, side, bottom: bottom * scale, scale };
        let is_same = (self.placed.0, self.placed.1, self.placed.2) == (width, height, inset)
            && self.placed.3.iter().eq(frame.nodes.iter().map(|node| &node.weight));
        if is_same {
            return;
        }
        let weights: Vec<u8> = frame.nodes.iter().map(|node| node.weight).collect();
        self.ring = Ring::new(width, height, &weights, inset);
        self.placed = (width, height, inset, weights);
        self.spared = None;
    }

    /// The room for the sentence at the upper edge. It is computed from the scenario's own text, which is the
    /// longest, so that the nodes do not move when other sentences are shown.
    fn room_above(&self, session: &Session) -> f64 {
        let (width, height) = self.size;
        if self.told {
            // Leaves room for the crown of a leader.
            return 40.0 * self.scale;
        }
        if width < NARROW {
            return 8.0;
        }
        let text = session.opened().text.get(self.lang);
        // Latin letters are about half as wide as Chinese characters, which take three bytes.
        let wide = text.len() as f64 * if self.lang == Lang::Zh { 13.0 / 3.0 } else { 6.7 };
        let scale = self.scale;
        let lines = (wide * scale / (width - 60.0).min(650.0 * scale)).ceil().clamp(2.0, 5.0);
        ((62.0 + lines * 19.0) * scale).clamp(70.0, (height * 0.29).max(70.0))
    }

    /// Paints a frame. Returns whether nodes or sentence have changed, so that Yew has to render again.
    pub(super) fn paint(&mut self, session: &Session) -> bool {
        let lab = self.lab(session);
        let frame = lab.frame();
        self.place(session);
        if self.palette.refresh(&self.probe, session.playback().playing) {
            // The stored labels have the old colours.
            self.sprites = None;
        }
        let canvas = self.canvas.clone();
        if !self.surface.as_ref().is_some_and(|surface| surface.is(&canvas)) {
            self.surface = Surface::of(&canvas);
        }
        let seen = fingerprint(lab, session.playback().playing);
        let nodes = seen != self.seen;
        self.seen = seen;
        // While a story is told, the values beside the nodes may change with every event.
        let moment = if self.told { frame.event } else { 0 };
        if frame.nodes.len() <= LABELLED_MAX && (nodes || self.spared != Some(moment)) {
            let marks = view::node_marks(frame, lab.run(), &self.ring, self.lang, self.told);
            self.flights.spare(&marks, &self.ring, self.told);
            self.spared = Some(moment);
        }
        let look = Look {
            lang: self.lang,
            still: self.still,
            scale: self.ring.scale,
            told: self.told,
            holds_back: self.told && session.holds_back(),
            chosen: match self.selection(session) {
                Selection::Message(message) => Some(message),
                Selection::Nothing
                | Selection::Node(_)
                | Selection::Fault(_)
                | Selection::Violation(_)
                | Selection::Stuck(_) => None,
            },
        };
        if let Some(surface) = &mut self.surface
            && self.size.0 > 0.0
        {
            let (ring, spec) = (&self.ring, lab.run().spec());
            if !self.sprites.as_ref().is_some_and(|sprites| sprites.serve(spec, self.lang, ring.scale)) {
                self.sprites = Sprites::new(spec, self.lang, ring.scale);
            }
            surface.clear(ring.width, ring.height);
            let mut brush =
                Brush { canvas: &surface.pen, palette: &self.palette, sprites: self.sprites.as_mut() };
            self.flights.draw(&mut brush, ring, frame, spec, look);
        }
        nodes || self.sentence(session)
    }

    /// Whether the scenario is at its start and nobody has moved on yet.
    pub(super) fn is_fresh(&mut self, session: &Session) -> bool {
        if !self.opened.as_ref().is_some_and(|opened| Rc::ptr_eq(opened, session.opened())) {
            self.opened = Some(Rc::clone(session.opened()));
            self.started = false;
        }
        let at_start = self.lab(session).frame().at == session.scenario().start;
        self.started |= session.playback().playing || !at_start;
        !self.started
    }

    /// The sentence for the moment on show. While the run plays, it changes only after there was time to read
    /// it.
    pub(super) fn caption(&mut self, session: &Session) -> Caption {
        self.sentence(session);
        self.caption.clone()
    }

    /// Discards the sentence, because the language or the scenario has changed.
    pub(super) fn retell(&mut self) {
        self.spared = None;
        self.said = (0.0, u32::MAX);
    }

    fn sentence(&mut self, session: &Session) -> bool {
        let lab = self.lab(session);
        let (frame, playing) = (lab.frame(), session.playback().playing);
        let now = dom::now_ms();
        let fresh = self.is_fresh(session);
        let narrated = playing && session.playback().speed == Speed::Auto && self.side == session.focus();
        if playing && !narrated {
            // A sentence stays at least as long as it takes to read.
            let held =
                if self.caption.mood == Mood::Gathering { COUNT_MS } else { reading_ms(&self.caption.text) };
            if self.said.1 == frame.event || now - self.said.0 < held {
                return false;
            }
        }
        let scenario = session.scenario();
        // The second stage describes its protocol, so that the scenario's text is not repeated.
        let beside = self.side == Side::Second && session.lab(Side::Second).is_some();
        let text =
            if beside { lab.run().spec().summary.get(self.lang) } else { scenario.text.get(self.lang) };
        let next = if fresh && !text.is_empty() {
            let small = if beside { "" } else { scenario.title.get(self.lang) };
            Caption { text: text.to_owned(), small: small.to_owned(), ..Caption::default() }
        } else if let Some(telling) = session.telling(self.lang).filter(|_| narrated) {
            telling.caption
        } else {
            let told = if playing { Told::Watching } else { Told::Stepping };
            view::caption(frame, lab.run(), told, self.lang)
        };
        self.said.1 = frame.event;
        // While the run plays, an empty sentence does not replace the last one.
        if next == self.caption || (playing && next.text.is_empty()) {
            return false;
        }
        self.said.0 = now;
        self.caption = next;
        true
    }
}

/// A fingerprint of everything that Yew renders at the nodes.
fn fingerprint(lab: &Lab, playing: bool) -> u64 {
    let frame = lab.frame();
    let spec = lab.run().spec();
    let mut state = Fingerprint::after(u64::from(playing));
    let mut gathers = false;
    for node in &frame.nodes {
        (node.health as u8, node.role, node.epoch, node.leads, node.weight).hash(&mut state);
        state.write_u128(node.unreachable.bits());
        if let Some(gathering) = node.gathering {
            gathers = true;
            (gathering.phase, gathering.epoch).hash(&mut state);
            state.write_u128(gathering.yes.bits());
            state.write_u128(gathering.no.bits());
        }
    }
    if gathers {
        for flight in &frame.flights {
            let tone = spec.messages.get(usize::from(flight.brief.code)).map(|word| word.tone);
            if let Some(Tone::Yes | Tone::No) = tone {
                flight.name().hash(&mut state);
            }
        }
    }
    // The legend also names the epochs of messages in flight.
    let mut hues = 0_u16;
    for flight in &frame.flights {
        hues |= 1 << view::ink(spec, &flight.brief).index();
    }
    hues.hash(&mut state);
    state.finish()
}
