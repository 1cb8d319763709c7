//! The value of a figure's control, and the moment that the figure shows.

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

/// The wall time in which a run without a story plays up to its moment, in ms.
const PLAY_MS: f64 = 7_000.0;
/// The time that the control rests before its value goes into the address, in ms. Browsers refuse frequent changes.
const KEEP_MS: i32 = 300;
/// The field of the fragment that keeps the index of the value, so that a reload restores it.
const VALUE: &str = "value";

pub(super) struct State {
    pub(super) figure: Figure,
    pub(super) view: View,
    /// Whether the writer has asked for `autoplay`.
    pub(super) is_autoplay: bool,
    /// Whether the figure is still to play by itself.
    pub(super) awaits_reader: Cell<bool>,
    index: Cell<usize>,
    pub(super) taps: Cell<Taps>,
    /// The statement about the run, once that is computed. Its time is the moment to show.
    statement: RefCell<Option<Statement>>,
    /// The diagram of the run in the Sequence view.
    sequence: RefCell<Option<Rc<RefCell<SequenceFigure>>>>,
    was_playing: Cell<bool>,
    keep: Cell<Option<Timeout>>,
}

/// The figure that was opened last.
#[derive(Default)]
struct Latest(RefCell<Option<Rc<State>>>);

/// Opens the figure that the address asks for, and returns the scenario to begin with.
pub(crate) fn open(page: &Page, scenario: &Scenario, at: Option<Time>) -> Result<Scenario, Words> {
    let (vary, view) =
        (query().and_then(|query| query.get("vary")), page.asked().view.unwrap_or(View::Stage));
    let figure =
        Figure::new(scenario, &vary.unwrap_or_default(), view.staged().unwrap_or_default())?.with_moment(at);
    let kept = field(&dom::fragment(), VALUE).and_then(|index| index.parse().ok());
    let is_autoplay =
        query().and_then(|query| query.get("autoplay")).is_some_and(|value| value != "0" && value != "false");
    // A value in the address shows that the figure has played, or has been used, before it slept.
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

/// The fragment of the address without the reader's value and taps.
pub(crate) fn without_value() -> String {
    let fragment = dom::fragment();
    let others = fragment.split('&').filter(|field| !matches!(field.split('=').next(), Some(VALUE | TAPS)));
    others.collect::<Vec<_>>().join("&")
}

/// Plays the run up to the figure's moment. If it is there already, it plays from its start.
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
        // Seeking alone gives a caption no reading time.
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

    /// Shows the run of another value.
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

    /// The statement about the run; `None` while that is being computed. A new one moves the run to its moment.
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

    /// Prepares the Sequence view for a sentence about a time, and returns the moment at which it is complete.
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

    /// The figure's moment, if the run has come to it.
    fn reached(&self, session: &Session) -> Option<Time> {
        self.statement.borrow().as_ref().map(|statement| statement.at).filter(|at| session.frame().at >= *at)
    }

    pub(super) fn stop_at_moment(&self, host: &Host, session: &Session) {
        // A caption at that very moment gets its reading time first. At its end, a run pauses by itself.
        if let Some(at) = self.reached(session).filter(|at| {
            session.frame().at > *at
                && (session.playback().playing
                    || self.was_playing.get() && session.frame().at >= session.run().end())
        }) {
            host.act(Action::Pause);
            host.act(Action::SeekPast(at));
        }
        self.was_playing.set(session.playback().playing);
        // Without captions to wait for, a sequence diagram sets its own pace.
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
