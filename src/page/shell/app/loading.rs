//! Fetches the parts that an embed needs besides the player: its protocols and the Sequence view, or
//! else the whole rest of the page.

use super::rest::{self, full_page_functions};
use super::sequence;
use crate::host::mode::{PageMode, fragment_field};
use crate::host::url_options::{EmbedView, UrlOptions};
use crate::platform::dom;
use crate::platform::parts::{self, Missing, later};
use crate::shell::opening::{self, InitialSession, OpenError, ScenarioAtTime};
use crate::words::NOT_FETCHED;
use quorate::catalogue::{PROTOCOLS, separate, with_protocol_names};
use quorate::model::Lang;
use quorate::scenario::{Scenario, View, from_link, protocols_in_link};
use std::pin::Pin;

/// The pending download of a wasm part.
type PartDownload = Pin<Box<dyn Future<Output = Result<(), Missing>>>>;

/// Declares a separate wasm part for each built-in protocol.
macro_rules! protocol_parts {
    ($($name:ident)*) => {
        /// The functions that fetch the protocols, in the order of the catalogue.
        const PARTS: &[fn() -> PartDownload] = &[$(|| {
            later! {
                $name: fn open() -> () {
                    // This tells the wasm splitter that the player is always loaded, so it emits no separate files
                    // for code that both parts share.
                    super::player::register_functions();
                    separate::$name.fill();
                }
            }
            Box::pin(open())
        }),*];
    };
}
with_protocol_names!(protocol_parts);

/// Opens the run that the URL names, or returns the reason why it cannot be shown.
pub(crate) async fn open_from_url(url_options: UrlOptions, lang: Lang) -> Result<InitialSession, OpenError> {
    let opened = open_session(url_options, lang).await?;
    // The parent page may have chosen another view during the download.
    if url_options.is_figure && UrlOptions::from_current_url().view == Some(EmbedView::Sequence) {
        sequence::fetch().await.map_err(|_| OpenError::Download(NOT_FETCHED))?;
    }
    Ok(opened)
}

async fn open_session(url_options: UrlOptions, lang: Lang) -> Result<InitialSession, OpenError> {
    let not_fetched = || OpenError::Download(NOT_FETCHED);
    if full_page_functions().is_none() {
        if let Some(found) = load_url_scenario(url_options).await.map_err(|_| not_fetched())? {
            let mut opened = opening::open_without_original(found);
            if let Some(task) = opening::resume_goal_action(&dom::url_fragment()) {
                _ = opened.session.perform(task.into());
            }
            return Ok(opened);
        }
        rest::fetch().await.map_err(|_| not_fetched())?;
    }
    (full_page_functions().ok_or_else(not_fetched)?.open_from_url)(lang).await
}

/// Fetches the wasm parts for the scenario in the URL and parses the scenario. Returns `None` if the rest of the
/// page is needed, as it is for the Details view and for links that include an original.
async fn load_url_scenario(url_options: UrlOptions) -> Result<Option<ScenarioAtTime>, Missing> {
    if opening::url_has_original_scenario()
        || (url_options.mode == PageMode::Details && !url_options.is_figure)
    {
        return Ok(None);
    }
    if url_options.is_figure {
        return load_fragment(&dom::url_fragment()).await;
    }
    let found = load_fragment(&dom::url_fragment()).await?;
    fetch_story_views(found.as_ref().map(|(scenario, _)| scenario)).await?;
    // These scenarios may open the state editor, which is in the `rest` part, so they are not opened here.
    let is_live = quorate::scenario::is_live_link(&dom::url_fragment());
    Ok(found.filter(|(scenario, _)| scenario.state.is_empty() && !(is_live && scenario.has_starting_state())))
}

/// Fetches the Sequence view if a story step uses it, so that playback does not wait for it.
pub(super) async fn fetch_story_views(scenario: Option<&Scenario>) -> Result<(), Missing> {
    if scenario.is_some_and(|scenario| scenario.story.iter().any(|step| step.view == View::Sequence)) {
        sequence::fetch().await?;
    }
    Ok(())
}

/// Fetches the wasm parts needed to read the scenario that follows this lesson.
pub(crate) async fn fetch_next_lesson(lesson: &Scenario) -> Result<(), Missing> {
    if full_page_functions().is_some() || lesson.next.is_empty() {
        return Ok(());
    }
    let named = format!("scenario={}", lesson.next);
    let fragment = lesson.next.split_once('#').map_or(named.as_str(), |(_, fragment)| fragment);
    if load_fragment(fragment).await?.is_none() {
        rest::fetch().await?;
    }
    Ok(())
}

/// Downloads the protocols that a URL fragment names and parses its scenario. Returns `None` if the full page's
/// wasm is needed. That applies to real clusters, scripts, goals of earlier editions and invalid links, whose error
/// message may suggest any gallery name.
async fn load_fragment(fragment: &str) -> Result<Option<ScenarioAtTime>, Missing> {
    while let Some(part) = missing_protocol_loader(fragment) {
        parts::load_with_retries(part).await?;
    }
    let goal = fragment_field(fragment, "goal").and_then(|step| step.parse::<usize>().ok());
    let has_goal = |scenario: &Scenario| goal.is_none_or(|goal| scenario.goals().any(|(own, _)| own == goal));
    Ok(from_link(fragment)
        .ok()
        .flatten()
        .filter(|(scenario, _)| scenario.cluster.is_none() && has_goal(scenario)))
}

fn missing_protocol_loader(fragment: &str) -> Option<fn() -> PartDownload> {
    let ids = protocols_in_link(fragment);
    let mut parts = PROTOCOLS.iter().zip(PARTS);
    parts
        .find(|(entry, _)| !entry.is_fully_loaded() && ids.iter().any(|id| id == entry.id))
        .map(|(_, part)| *part)
}
