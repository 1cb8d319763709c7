//! The state of an embedded figure: its control's value and its target time, at which playback stops.

use super::quorums::{TAPS, Taps};
use crate::host::asked::{View, excerpt, query};
use crate::host::mode::field;
use crate::host::{Host, Page};
use crate::platform::dom::{self, Timeout};
use crate::stage::FigurePainter;
use quorate::draw::SequenceFigure;
use quorate::figure::{Figure, Statement};
use quorate::model::Time;
use quorate::scenario::{Scenario, Words};
use quorate::session::{Action, Session, Speed};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// The wall-clock duration of a figure's playback if its scenario has no story, in ms.
const PLAY_MS: f64 = 7_000.0;
/// How long the control must be idle before its value is written to the URL, in ms. Browsers reject frequent URL
/// changes.
const KEEP_MS: i32 = 300;
/// The URL fragment key that stores the index of the selected value, so that a reload restores it.
const VALUE: &str = "value";

pub(super) struct State {
    pub(super) figure: Figure,
    pub(super) view: View,
    /// Whether the author set `autoplay`.
    pub(super) is_autoplay: bool,
    /// Whether the figure will start playing when it scrolls into view.
    pub(super) awaits_reader: Cell<bool>,
    index: Cell<usize>,
    pub(super) taps: Cell<Taps>,
    /// The sentence that describes the run's outcome, once it is computed. Playback stops at the time that it
    /// describes.
    statement: RefCell<Option<Statement>>,
    /// The diagram of the run in the Sequence view.
    sequence: RefCell<Option<Rc<RefCell<SequenceFigure>>>>,
    was_playing: Cell<bool>,
    keep: Cell<Option<Timeout>>,
}

/// The most recently opened figure.
#[derive(Default)]
struct Latest(RefCell<Option<Rc<State>>>);

/// Opens the figure that the URL specifies, and returns its initial scenario.
pub(crate) fn open(page: &Page, scenario: &Scenario, at: Option<Time>) -> Result<Scenario, Words> {
    let (vary, view) =
        (query().and_then(|query| query.get("vary")), page.asked().view.unwrap_or(View::Stage));
    let figure =
        Figure::new(scenario, &vary.unwrap_or_default(), view.staged().unwrap_or_default())?.with_moment(at);
    let kept = field(&dom::fragment(), VALUE).and_then(|index| index.parse().ok());
    let is_autoplay =
        query().and_then(|query| query.get("autoplay")).is_some_and(|value| value != "0" && value != "false");
    // A value in the URL means that the figure already played or was used before its iframe was suspended.
    let awaits_reader = Cell::new(is_autoplay && kept.is_none() && view != View::Quorums);
    let kept = kept.filter(|index| figure.control().is_some_and(|control| *index < control.count()));
    let index = kept.unwrap_or_else(|| figure.initial());
    let (first, (statement, was_playing, keep)) = (figure.scenario(index), Default::default());
    let state = State {
        figure,
        view,
        is_autoplay,
        awaits_reader,
        index: Cell::new(index),
        sequence: RefCell::default(),
        taps: Cell::new(Taps::from_address()),
        statement,
        was_playing,
        keep,
    };
    page.state::<FigurePainter>().0.take();
    page.state::<Latest>().0.replace(Some(Rc::new(state)));
    Ok(first)
}

/// Returns the URL fragment without the figure's selected control value and tapped nodes.
pub(crate) fn without_value() -> String {
    let fragment = dom::fragment();
    let others = fragment.split('&').filter(|field| !matches!(field.split('=').next(), Some(VALUE | TAPS)));
    others.collect::<Vec<_>>().join("&")
}

/// Plays the figure's run up to the moment that the figure illustrates. If the run is already there, it is replayed
/// from the start.
pub(crate) fn play(host: &Host) {
    let state = State::of(host);
    if state.awaits_reader.get() {
        state.keep_value();
    }
    if host.read(|session| state.reached(session)).is_some() {
        let start = state.sequence.borrow().as_ref().map_or(Time(0), |sequence| sequence.borrow().start());
        host.act(Action::Seek(start));
        let has_caption = host.read(|session| {
            session.playback().speed == Speed::Auto
                && session
                    .telling(host.lang())
                    .is_some_and(|telling| state.is_autoplay || telling.stop.at <= start)
        });
        // Restart the narration, because seeking alone would not pause for the caption to be read.
        if has_caption {
            host.act(Action::Tell(0));
        }
    }
    host.act(Action::Play);
}

impl State {
    pub(super) fn of(host: &Host) -> Rc<Self> {
        host.state::<Latest>().0.borrow().clone().expect("a figure is opened before it is drawn")
    }

    pub(super) fn index(&self) -> usize {
        self.index.get()
    }

    /// Selects a value of the control and shows its run.
    pub(super) fn set(&self, host: &Host, index: usize) {
        self.index.set(index);
        host.state::<FigurePainter>().0.take();
        let at = self.statement.take().map(|before| before.at);
        host.act(Action::Pause);
        let scenario = self.figure.scenario(index);
        self.taps.set(host.read(|session| self.taps.get().carried_over(session.scenario(), &scenario)));
        host.act(Action::Open(Box::new(scenario), at));
        self.statement(host);
        self.keep_value();
    }

    /// Plays the figure, unless the reader has already used it or prefers reduced motion.
    pub(super) fn autoplay(&self, host: &Host) {
        if self.awaits_reader.get() && !dom::reduced_motion() {
            play(host);
        }
    }

    pub(super) fn keep_value(&self) {
        let (index, taps) = (self.index(), self.taps.get().to_address());
        self.awaits_reader.set(false);
        let keep =
            move || dom::set_fragment(&format!("{}&{VALUE}={index}{taps}", without_value()), None, false);
        self.keep.set(Some(Timeout::new(KEEP_MS, keep)));
    }

    /// Returns the statement about the run's outcome, or `None` while the run is being computed. When a new
    /// statement is created, the playhead moves to its time.
    pub(super) fn statement(&self, host: &Host) -> Option<Statement> {
        if self.statement.borrow().is_none() && host.read(Session::computing).is_none() {
            let (mut statement, end) = host.read(|session| {
                (self.figure.statement(session.scenario(), session.run()), session.run().computed())
            });
            statement = self.figure.captioned(self.index(), statement);
            if self.view == View::Sequence {
                statement.at = self.prepare_sequence(host, statement.at);
            }
            statement.at = self.figure.moment().unwrap_or(statement.at).min(end);
            let has_story = host.read(|session| !session.scenario().story.is_empty());
            host.act(Action::SetSpeed(if has_story || self.is_autoplay {
                Speed::Auto
            } else {
                Speed::Ratio(statement.at.as_ms() / PLAY_MS)
            }));
            host.act(Action::SeekPast(statement.at));
            self.statement.replace(Some(statement));
        }
        self.statement.borrow().clone()
    }

    /// Prepares the Sequence view to illustrate the time `about`, and returns the time at which the diagram is
    /// complete.
    fn prepare_sequence(&self, host: &Host, about: Time) -> Time {
        let sequence = host.read(|session| {
            let at = self.figure.moment().map(|at| at.min(session.run().computed()));
            SequenceFigure::new(&self.figure, session.scenario(), session.run(), (about, at), excerpt())
        });
        let (moment, sequence) = (sequence.moment(), Rc::new(RefCell::new(sequence)));
        self.sequence.replace(Some(Rc::clone(&sequence)));
        host.state::<FigurePainter>()
            .0
            .replace(Some(Box::new(move |sight| sequence.borrow_mut().draw(sight))));
        host.repaint();
        moment
    }

    /// Returns the time at which the figure's playback stops, or `None` if the playhead has not reached it.
    fn reached(&self, session: &Session) -> Option<Time> {
        self.statement.borrow().as_ref().map(|statement| statement.at).filter(|at| session.frame().at >= *at)
    }

    pub(super) fn stop_at_moment(&self, host: &Host, session: &Session) {
        // Wait until the playhead is past the target time, so that a caption at that time can be read first. At the
        // end of the run, playback has already paused by itself.
        if let Some(at) = self.reached(session).filter(|at| {
            session.frame().at > *at
                && (session.playback().playing
                    || self.was_playing.get() && session.frame().at >= session.run().end())
        }) {
            host.act(Action::Pause);
            host.act(Action::SeekPast(at));
        }
        self.was_playing.set(session.playback().playing);
        // If there are no captions to wait for, the sequence diagram chooses the playback speed.
        if let (true, Speed::Ratio(ratio)) = (session.playback().playing, session.playback().speed)
            && let Some(sequence) = &*self.sequence.borrow()
        {
            let wanted = sequence.borrow().speed(session.frame().at);
            if wanted != ratio {
                host.act(Action::SetSpeed(Speed::Ratio(wanted)));
            }
        }
    }
}
