//! The state of an embedded figure: its control's value and its target time, at which playback stops.

use crate::host::mode::fragment_field;
use crate::host::url_options::{EmbedView, query_params, sequence_excerpt};
use crate::host::{Host, Page};
use crate::platform::dom::{self, Timeout};
use crate::stage::{CurrentStill, FigureInteraction, Still};
use quorate::draw::figure::{TappedNodes, TappedPicture};
use quorate::draw::{FigureSamples, StillSequence};
use quorate::figure::{Figure, OutcomeStatement, QuorumPicture};
use quorate::model::{Lang, Time};
use quorate::scenario::{LocalizedText, Scenario};
use quorate::session::{Open, Playback, Session, Speed};
use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;
use yew::Callback;

/// The wall-clock duration of a figure's playback if its scenario has no story, in ms.
const PLAYBACK_DURATION_MS: f64 = 7_000.0;
/// How long the control must be idle before its value is written to the URL, in ms. Browsers reject frequent URL
/// changes.
const URL_DEBOUNCE_MS: i32 = 300;
/// The URL fragment key that stores the index of the selected value, so that a reload restores it.
const VALUE_FRAGMENT_KEY: &str = "value";
/// The URL fragment key that stores which nodes the reader has tapped.
const TAPPED_NODES_URL_KEY: &str = "taps";

pub(super) struct FigureState {
    pub(super) figure: Figure,
    pub(super) view: EmbedView,
    /// Whether the author set `autoplay`.
    pub(super) is_autoplay: bool,
    /// Whether the figure will start playing when it scrolls into view.
    pub(super) is_autoplay_pending: Cell<bool>,
    selected_value_index: Cell<usize>,
    pub(super) tapped_nodes: Cell<TappedNodes>,
    /// The sentence that describes the run's outcome, once it is computed. Playback stops at the time that it
    /// describes.
    outcome_statement: RefCell<Option<OutcomeStatement>>,
    /// The sequence diagrams of the control's values, which determine the figure's orientation and height.
    sequence_samples: OnceCell<Option<Rc<FigureSamples>>>,
    /// Whether the sentence covers events after the end of the sequence diagram.
    pub(super) ends_before_outcome: Cell<bool>,
    was_playing: Cell<bool>,
    url_update_timer: Cell<Option<Timeout>>,
}

/// The most recently opened figure.
#[derive(Default)]
struct CurrentFigure(RefCell<Option<Rc<FigureState>>>);

/// Opens the figure that the URL specifies, and returns its initial scenario.
pub(crate) fn open_figure(
    page: &Page,
    scenario: &Scenario,
    at: Option<Time>,
) -> Result<Scenario, LocalizedText> {
    let (vary, view) = (
        query_params().and_then(|query| query.get("vary")),
        page.url_options().view.unwrap_or(EmbedView::Diagram),
    );
    let figure =
        Figure::new(scenario, &vary.unwrap_or_default(), view.initial_diagram_view().unwrap_or_default())?
            .with_time(at);
    let saved_index =
        fragment_field(&dom::url_fragment(), VALUE_FRAGMENT_KEY).and_then(|index| index.parse().ok());
    let is_autoplay = query_params()
        .and_then(|query| query.get("autoplay"))
        .is_some_and(|value| value != "0" && value != "false");
    // A value in the URL means that the figure already played or was used before its iframe was suspended.
    let is_autoplay_pending = Cell::new(
        is_autoplay && saved_index.is_none() && !matches!(view, EmbedView::Quorums | EmbedView::Time),
    );
    let saved_index =
        saved_index.filter(|index| figure.control().is_some_and(|control| *index < control.value_count()));
    let index = saved_index.unwrap_or_else(|| figure.initial_index());
    let (first, (outcome_statement, was_playing, url_update_timer)) =
        (figure.scenario(index), Default::default());
    let state = FigureState {
        figure,
        view,
        is_autoplay,
        is_autoplay_pending,
        selected_value_index: Cell::new(index),
        sequence_samples: OnceCell::new(),
        ends_before_outcome: Cell::new(false),
        tapped_nodes: Cell::new(TappedNodes::parse(
            fragment_field(&dom::url_fragment(), TAPPED_NODES_URL_KEY).unwrap_or_default(),
        )),
        outcome_statement,
        was_playing,
        url_update_timer,
    };

    page.state::<CurrentFigure>().0.replace(Some(Rc::new(state)));
    Ok(first)
}

/// Returns the URL fragment without the figure's selected control value and tapped nodes.
pub(crate) fn fragment_without_state() -> String {
    let fragment = dom::url_fragment();
    let others = fragment
        .split('&')
        .filter(|field| !matches!(field.split('=').next(), Some(VALUE_FRAGMENT_KEY | TAPPED_NODES_URL_KEY)));
    others.collect::<Vec<_>>().join("&")
}

/// Plays the figure's run up to the moment that the figure illustrates. If the run is already there, it is replayed
/// from the start.
pub(crate) fn play(host: &Host) {
    let state = FigureState::from_host(host);
    if state.is_autoplay_pending.get() {
        state.schedule_url_update();
    }
    if host.read(|session| state.target_time_if_reached(session)).is_some() {
        let start = host
            .read(|session| CurrentStill::get(host, session))
            .map_or(Time(0), |still| still.sequence.start_time());
        host.perform(Playback::Seek(start));
        let has_caption = host.read(|session| {
            session.playback().speed == Speed::Auto
                && session
                    .telling(host.lang())
                    .is_some_and(|telling| state.is_autoplay || telling.stop.at <= start)
        });
        // Restart the narration, because seeking alone would not pause for the caption to be read.
        if has_caption {
            host.perform(Playback::Tell(0));
        }
    }
    host.perform(Playback::Play);
}

fn quorum_picture(session: &Session) -> QuorumPicture<'_> {
    QuorumPicture::new(session.scenario(), session.run(), session.frame())
}

/// Prepares the Sequence view to illustrate the time `about`, and returns the time at which the diagram is complete.
pub(crate) fn prepare_sequence(host: &Host, session: &Session, about: Time) -> Time {
    let (state, scenario) = (FigureState::from_host(host), Rc::clone(session.scenario()));
    let mut sequence = StillSequence::new(&state.figure, &scenario, session.run(), about, sequence_excerpt());
    let samples = || FigureSamples::new(&state.figure, sequence_excerpt()).map(Rc::new);
    sequence.samples.clone_from(state.sequence_samples.get_or_init(samples));
    let end = sequence.end_time();
    host.shared_state::<CurrentStill>().0.replace(Some(Rc::new(Still {
        sequence,
        scenario,
        closing_sentence: None,
    })));
    end
}

impl FigureState {
    pub(super) fn from_host(host: &Host) -> Rc<Self> {
        host.shared_state::<CurrentFigure>()
            .0
            .borrow()
            .clone()
            .expect("a figure is opened before it is drawn")
    }

    pub(super) fn selected_value_index(&self) -> usize {
        self.selected_value_index.get()
    }

    /// Selects a value of the control and shows its run.
    pub(super) fn select_value(&self, host: &Host, index: usize) {
        self.selected_value_index.set(index);

        let at = self.outcome_statement.take().map(|before| before.at);
        host.perform(Playback::Pause);
        let scenario = self.figure.scenario(index);
        self.tapped_nodes.set(
            host.read(|session| self.tapped_nodes.get().after_scenario_change(session.scenario(), &scenario)),
        );
        host.perform(Open::Scenario(Box::new(scenario), at));
        self.ensure_outcome_statement(host);
        self.schedule_url_update();
    }

    /// Plays the figure, unless the reader has already used it or prefers reduced motion.
    pub(super) fn maybe_autoplay(&self, host: &Host) {
        if self.is_autoplay_pending.get() && !dom::prefers_reduced_motion() {
            play(host);
        }
    }

    pub(super) fn schedule_url_update(&self) {
        let (index, taps) = (self.selected_value_index(), self.tapped_nodes.get());
        let taps = if taps == TappedNodes::default() {
            String::new()
        } else {
            format!("&{TAPPED_NODES_URL_KEY}={taps}")
        };
        self.is_autoplay_pending.set(false);
        let keep = move || {
            dom::set_fragment(
                &format!("{}&{VALUE_FRAGMENT_KEY}={index}{taps}", fragment_without_state()),
                None,
                false,
            )
        };
        self.url_update_timer.set(Some(Timeout::new(URL_DEBOUNCE_MS, keep)));
    }

    /// Returns the statement about the run's outcome, or `None` while the run is being computed. When a new
    /// statement is created, the playhead moves to its time.
    pub(super) fn ensure_outcome_statement(&self, host: &Host) -> Option<OutcomeStatement> {
        if self.outcome_statement.borrow().is_none() && host.read(Session::computing).is_none() {
            let (statement, ends_before) = host.read(|session| {
                let diagram_end = |about| {
                    (host.lazy().expect("the player is loaded").prepare_sequence_figure)(host, session, about)
                };
                self.figure.statement_at_rest(
                    self.selected_value_index(),
                    session.scenario(),
                    session.run(),
                    diagram_end,
                )
            });
            self.ends_before_outcome.set(ends_before);
            host.refresh();
            let has_story = host.read(|session| !session.first().scenario().story.is_empty());
            host.perform(Playback::SetSpeed(if has_story || self.is_autoplay {
                Speed::Auto
            } else {
                Speed::Ratio(statement.at.as_ms() / PLAYBACK_DURATION_MS)
            }));
            host.perform(Playback::SeekPast(statement.at));
            self.outcome_statement.replace(Some(statement));
        }
        self.outcome_statement.borrow().clone()
    }

    /// Returns the tap state and handler, and a statement that describes the current diagram. Returns `None` if
    /// nothing can be tapped.
    pub(super) fn tap_interaction(
        self: &Rc<Self>,
        host: &Host,
        lang: Lang,
    ) -> Option<(FigureInteraction, OutcomeStatement)> {
        let edits =
            query_params().filter(|_| self.view == EmbedView::Quorums)?.get("edits").unwrap_or_default();
        let taps = self.tapped_nodes.get();
        let TappedPicture { groups, statement, hint } =
            host.read(|session| taps.describe(&quorum_picture(session), &edits, lang))?;
        let (state, host) = (Rc::clone(self), host.clone());
        let on_tap = Callback::from(move |target| {
            let taps =
                host.read(|session| state.tapped_nodes.get().with_tap(target, &quorum_picture(session)));
            state.tapped_nodes.set(taps);
            state.schedule_url_update();
            host.refresh();
        });
        Some((
            FigureInteraction { toggled_nodes: taps.nodes, picked_groups: groups, hint, on_tap },
            statement,
        ))
    }

    /// Returns the time at which the figure's playback stops, or `None` if the playhead has not reached it.
    fn target_time_if_reached(&self, session: &Session) -> Option<Time> {
        self.outcome_statement
            .borrow()
            .as_ref()
            .map(|statement| statement.at)
            .filter(|at| session.frame().at >= *at)
    }

    pub(super) fn pause_at_target_time(&self, host: &Host, session: &Session) {
        // Wait until the playhead is past the target time, so that a caption at that time can be read first. At the
        // end of the run, playback has already paused by itself.
        if let Some(at) = self.target_time_if_reached(session).filter(|at| {
            session.frame().at > *at
                && (session.playback().playing
                    || self.was_playing.get() && session.frame().at >= session.run().end())
        }) {
            host.perform(Playback::Pause);
            host.perform(Playback::SeekPast(at));
        }
        self.was_playing.set(session.playback().playing);
        // If there are no captions to wait for, the sequence diagram chooses the playback speed.
        if let (true, Speed::Ratio(ratio)) = (session.playback().playing, session.playback().speed)
            && let Some(still) = CurrentStill::get(host, session)
        {
            let wanted = still.sequence.playback_speed(session.frame().at);
            if wanted != ratio {
                host.perform(Playback::SetSpeed(Speed::Ratio(wanted)));
            }
        }
    }
}
