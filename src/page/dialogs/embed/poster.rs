//! Draws an embed's poster, the still image that is shown until the embed loads. It uses a separate run in the
//! background.

use super::Opening;
use crate::host::ByAddress;
use crate::host::sliced::in_slices;
use crate::platform::parts::{self, later};
use quorate::draw::{Picture, Theme};
use quorate::figure::Figure;
use quorate::model::{Lang, Time};
use quorate::scenario::{Scenario, Words};
use quorate::sim::{Cluster, Progress};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

pub(super) const WIDTH: f64 = 700.0;
/// The number of events to simulate between checks of the time budget.
const EVENTS: u32 = 100;

/// An image as a data URL, with its alternative text.
pub(super) struct Poster {
    pub(super) alt: String,
    pub(super) url: String,
}

type Draw = fn(&Scenario, Option<&Figure>, &mut dyn Cluster, Opening, Option<Time>, Lang) -> Poster;

later! {
    picture: fn poster_drawer() -> Draw {
        draw
    }
}

fn draw(
    scenario: &Scenario,
    figure: Option<&Figure>,
    run: &mut dyn Cluster,
    opening: Opening,
    at: Option<Time>,
    lang: Lang,
) -> Poster {
    // The poster has its own background, so that it is legible on any page.
    let picture = Picture { show: opening.show, theme: Theme::Auto, lang, width: WIDTH, has_ground: true };
    let statement = figure.map(|figure| figure.captioned(figure.initial(), figure.statement(scenario, run)));
    let sentence = statement.as_ref().map_or(&scenario.title, |statement| &statement.sentence).get(lang);
    let svg = match figure.zip(statement.as_ref()) {
        Some((figure, statement)) => {
            picture.figure(scenario, run, (statement.at, None, Default::default()), figure, sentence)
        }
        None => picture.poster(scenario, run, at, opening.view, Default::default()),
    };
    let alt = if sentence.is_empty() { scenario.spec().name.get(lang) } else { sentence };
    Poster { alt: alt.to_owned(), url: format!("data:image/svg+xml,{}", js_sys::encode_uri_component(&svg)) }
}

/// Returns the still image that an embedded figure or player shows until it loads, drawn at time `at` if given.
/// Returns `None` while drawing is in progress. The inner value is `None` if the drawing code cannot be fetched, or
/// if `is_large` is set, because a large run should not be held in memory twice.
#[hook]
pub(super) fn use_poster(
    scenario: &Rc<Scenario>,
    figure: &Rc<Option<Result<Figure, Words>>>,
    opening: Opening,
    at: Option<Time>,
    lang: Lang,
    is_large: bool,
) -> Option<Rc<Option<Poster>>> {
    let update = use_force_update();
    let key = (ByAddress(Rc::clone(scenario)), Rc::as_ptr(figure), opening, at, lang, is_large);
    // Each key has its own result cell. Dropping the cell cancels the work.
    let cell = use_memo(key, |_| {
        let cell = Rc::new(std::cell::OnceCell::new());
        let (wanted, scenario, figure) = (Rc::downgrade(&cell), Rc::clone(scenario), Option::clone(figure));
        spawn_local(async move {
            let poster = async {
                let figure = figure.transpose().ok().filter(|_| !is_large && scenario.is_runnable())?;
                let draw = parts::fetch(poster_drawer).await.ok()?;
                let scenario =
                    figure.as_ref().map_or(scenario, |figure| Rc::new(figure.scenario(figure.initial())));
                let mut run = scenario.run();
                in_slices(|| {
                    (wanted.strong_count() == 0 || run.advance(EVENTS) != Progress::Running).then_some(())
                })
                .await;
                wanted.upgrade().map(|_| draw(&scenario, figure.as_ref(), &mut *run, opening, at, lang))
            };
            let poster = Rc::new(poster.await);
            if wanted.upgrade().is_some_and(|cell| cell.set(poster).is_ok()) {
                update.force_update();
            }
        });
        cell
    });
    cell.get().cloned()
}
