//! The path of levels: the map above the diagram, and the last screen with the conclusions.

use crate::controls::Dialog;
use crate::host::{DialogKind, Host, PanelProps, storage};
use crate::words::{self, localize};
use crate::{class, sandbox};
use quorate::model::Lang;
use quorate::scenario::{LEVEL_COUNT, LEVEL_STEPS, Scenario, gallery_summary, level_id, read};
use quorate::session::{Lesson, Open};
use yew::prelude::*;

/// The story to which the last screen leads.
const PAXOS_STORY_ID: &str = "paxos/adopts";

/// Whether the repair of a level has survived its attacks in this browser.
fn is_finished(index: usize) -> bool {
    storage::is_goal_reached(&level_id(index), LEVEL_STEPS - 1)
}

/// Returns the level with which a returning reader continues, or `None` if the path begins with the tour.
pub(crate) fn level_to_resume() -> Option<Scenario> {
    let last_begun = (0..LEVEL_COUNT).rfind(|index| storage::reached_goal_count(&level_id(*index)) > 0)?;
    let open = (last_begun..LEVEL_COUNT).chain(0..last_begun).find(|index| !is_finished(*index))?;
    read(&level_id(open))
}

fn open_on_click(host: &Host, id: String) -> Callback<MouseEvent> {
    host.callback(move |host, _| {
        if let Some(level) = read(&id) {
            let level = host.read(|session| session.origin().level_for_same_reader(level));
            let is_half_done = level.level_index().is_some_and(|index| !is_finished(index))
                && storage::is_goal_reached(&level.id, 0);
            host.perform(Open::Scenario(Box::new(level), None));
            if is_half_done {
                host.perform(Lesson::Try(1));
            }
            host.show_watch_view();
        }
    })
}

/// Renders the map of the levels, if one is open.
pub(crate) fn render_map(panel: &PanelProps) -> Option<Html> {
    let is_level = panel.host.read(|session| session.origin().level_index().is_some());
    (is_level && !panel.host.is_embedded()).then(|| html! { <LevelMap ..panel.clone() /> })
}

#[component]
fn LevelMap(PanelProps { host, lang, .. }: &PanelProps) -> Html {
    let (current, is_handout) =
        host.read(|own| (own.origin().level_index(), own.origin().is_levels_handout()));
    // The goal's card stores its result only after this render.
    let is_just_finished = host.read(|own| {
        own.trial().is_some_and(|(_, trial)| trial.is_last && trial.is_reached() && !trial.is_shown)
    });
    let work = is_handout.then(|| class::work_on_levels(host));
    let is_done = |index: usize| {
        let is_stored = match &work {
            Some(work) => work.is_done((index + 1) * LEVEL_STEPS - 1),
            None => is_finished(index),
        };
        is_stored || is_just_finished && current == Some(index)
    };
    let dot = |index: usize| {
        let (n, is_done) = ((index + 1).to_string(), is_done(index));
        let name = localize(if is_done { words::LEVEL_DONE } else { words::LEVEL }, *lang, &[("n", &n)]);
        let here = (current == Some(index)).then_some("step");
        html! { <button type="button" class={is_done.then_some("done")} aria-label={name} aria-current={here} onclick={open_on_click(host, level_id(index))}>{ n }</button> }
    };
    let recap = (0..LEVEL_COUNT).all(is_done).then(|| {
        html! { <button type="button" class="done" aria-label={words::LEVELS_RECAP.get(*lang)} onclick={host.show_dialog_on_click(DialogKind::LevelsRecap)}>{ "★" }</button> }
    });
    html! { <nav class="level-map" aria-label={words::LEVELS_PATH.get(*lang)}>{ for (0..LEVEL_COUNT).map(dot).chain(recap.filter(|_| !is_handout)) }</nav> }
}

/// Renders the last screen of the path.
pub(crate) fn render_recap(host: &Host, lang: Lang, on_close: Callback<()>) -> Html {
    let finished = (0..LEVEL_COUNT).filter(|index| is_finished(*index)).count();
    let title = if finished == LEVEL_COUNT { words::LEVELS_ALL } else { words::LEVELS_SOME };
    let conclusion = |index: usize| {
        let (id, n) = (level_id(index), (index + 1).to_string());
        let line = gallery_summary(&id, lang);
        let open = localize(words::LEVEL_OPEN, lang, &[("n", &n)]);
        html! { <li>{ line }if !is_finished(index) { { " " }<button class="text-button" type="button" onclick={open_on_click(host, id)}>{ open }</button> }</li> }
    };
    let to_sandbox =
        host.callback(|host, _| sandbox::open(host, host.read(|session| session.origin().entry)));
    html! {
        <Dialog key="levels" title={localize(title, lang, &[("n", &finished.to_string())])} {lang} {on_close}>
            <div class="share level-recap">
                <ol>{ for (0..LEVEL_COUNT).map(conclusion) }</ol>
                <p>{ words::LEVELS_NO_WEIGHTS.get(lang) }</p>
                <div class="buttons">
                    <button class="btn primary" type="button" onclick={to_sandbox}>{ words::LEVELS_SANDBOX.get(lang) }</button>
                    <button class="btn" type="button" onclick={open_on_click(host, PAXOS_STORY_ID.to_owned())}>{ words::LEVELS_PAXOS.get(lang) }</button>
                </div>
            </div>
        </Dialog>
    }
}
