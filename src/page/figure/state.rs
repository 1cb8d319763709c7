//! The value of a figure's control, and the moment that the figure shows.

use crate::host::asked::{View, query};
use crate::host::mode::field;
use crate::host::{Host, Page};
use crate::platform::dom::{self, Timeout};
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
    /// The moment that the writer has asked for.
    at: Option<Time>,
    index: Cell<usize>,
    /// The statement about the run, once that is computed. Its time is the moment to show.
    statement: RefCell<Option<Statement>>,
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
    let figure = Figure::new(scenario, &vary.unwrap_or_default(), view.staged().unwrap_or_default())?;
    let kept = field(&dom::fragment(), VALUE).and_then(|index| index.parse().ok());
    let kept = kept.filter(|index| figure.control().is_some_and(|control| *index < control.count()));
    let index = kept.unwrap_or_else(|| figure.initial());
    let (first, (statement, was_playing, keep)) = (figure.scenario(index), Default::default());
    let state = State { figure, view, at, index: Cell::new(index), statement, was_playing, keep };
    page.state::<Latest>().0.replace(Some(Rc::new(state)));
    Ok(first)
}

/// The fragment of the address without the reader's value.
pub(crate) fn without_value() -> String {
    let fragment = dom::fragment();
    let others = fragment.split('&').filter(|field| field.split('=').next() != Some(VALUE));
    others.collect::<Vec<_>>().join("&")
}

/// Plays the run up to the figure's moment. If it is there already, it plays from its start.
pub(crate) fn play(host: &Host) {
    if host.read(|session| State::of(host).reached(session)).is_some() {
        host.act(Action::Seek(Time(0)));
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
        let at = self.statement.take().map(|before| before.at);
        host.act(Action::Pause);
        host.act(Action::Open(Box::new(self.figure.scenario(index)), at));
        self.statement(host);
        let keep = move || dom::set_fragment(&format!("{}&{VALUE}={index}", without_value()), None, false);
        self.keep.set(Some(Timeout::new(KEEP_MS, keep)));
    }

    /// The statement about the run; `None` while that is being computed. A new one moves the run to its moment.
    pub(super) fn statement(&self, host: &Host) -> Option<Statement> {
        if self.statement.borrow().is_none() && host.read(Session::computing).is_none() {
            let (mut statement, end) = host.read(|session| {
                (self.figure.statement(session.scenario(), session.run()), session.run().computed())
            });
            statement.at = self.at.unwrap_or(statement.at).min(end);
            let has_story = host.read(|session| !session.scenario().story.is_empty());
            host.act(Action::SetSpeed(if has_story {
                Speed::Auto
            } else {
                Speed::Ratio(statement.at.as_ms() / PLAY_MS)
            }));
            host.act(Action::SeekPast(statement.at));
            self.statement.replace(Some(statement));
        }
        self.statement.borrow().clone()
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
    }
}
