//! Fetches the parts that an embed needs besides the player: its own protocols, or else the whole rest of the page.

use super::editing;
use super::rest::{self, rest};
use crate::host::asked::Asked;
use crate::host::mode::Mode;
use crate::platform::dom;
use crate::platform::parts::{self, Missing, later};
use crate::shell::opening::{self, Found, OpenError, Opened};
use crate::words::NOT_FETCHED;
use quorate::catalogue::{PROTOCOLS, separate, with_protocol_names};
use quorate::model::Lang;
use quorate::scenario::{Scenario, from_link, protocols_in};
use std::pin::Pin;
use wasm_bindgen_futures::spawn_local;

/// The pending download of a wasm part.
type Fetching = Pin<Box<dyn Future<Output = Result<(), Missing>>>>;

/// Declares a separate wasm part for each built-in protocol.
macro_rules! protocol_parts {
    ($($name:ident)*) => {
        /// The functions that fetch the protocols, in the order of the catalogue.
        const PARTS: &[fn() -> Fetching] = &[$(|| {
            later! {
                $name: fn open() -> () {
                    // This tells the wasm splitter that the player is always loaded, so it emits no separate files
                    // for code that both parts share.
                    super::player::fill();
                    separate::$name.fill();
                }
            }
            Box::pin(open())
        }),*];
    };
}
with_protocol_names!(protocol_parts);

/// Opens the run that the URL names, or returns the reason why it cannot be shown.
pub(crate) async fn open(asked: Asked, lang: Lang) -> Result<Opened, OpenError> {
    let not_fetched = || OpenError::Download(NOT_FETCHED);
    if rest().is_none() {
        if let Some(found) = read_address(asked).await.map_err(|_| not_fetched())? {
            let mut opened = opening::without_original(found);
            if let Some(task) = opening::task(&dom::fragment()) {
                let apply = editing::fetch().await.map_err(|_| not_fetched())?;
                apply(&mut opened.session, task);
            }
            return Ok(opened);
        }
        rest::fetch().await.map_err(|_| not_fetched())?;
    }
    (rest().ok_or_else(not_fetched)?.named)(lang).await
}

/// Fetches the wasm parts for the scenario in the URL and parses the scenario. Returns `None` if the rest of the
/// page is needed, as it is for the Details view and for links that include an original.
async fn read_address(asked: Asked) -> Result<Option<Found>, Missing> {
    if opening::has_original() || (asked.mode == Mode::Workbench && !asked.is_figure) {
        return Ok(None);
    }
    if asked.is_figure {
        return read(&dom::fragment()).await;
    }
    // Starts at once, so that it is fetched together with the protocol.
    spawn_local(async { _ = editing::fetch().await });
    let found = read(&dom::fragment()).await?;
    editing::fetch().await?;
    // These scenarios may open the state editor, which is in the `rest` part, so they are not opened here.
    let is_live = quorate::scenario::is_live_link(&dom::fragment());
    Ok(found.filter(|(scenario, _)| scenario.state.is_empty() && !(is_live && scenario.has_state())))
}

/// Fetches the wasm parts needed by the scenario that follows this lesson.
pub(crate) async fn fetch_next(lesson: &Scenario) -> Result<(), Missing> {
    if rest().is_some() || lesson.next.is_empty() {
        return Ok(());
    }
    let named = format!("scenario={}", lesson.next);
    let fragment = lesson.next.split_once('#').map_or(named.as_str(), |(_, fragment)| fragment);
    if read(fragment).await?.is_none() {
        rest::fetch().await?;
    }
    Ok(())
}

/// Downloads the protocols that a URL fragment names and parses its scenario. Returns `None` if the full page's
/// wasm is needed. That applies to real clusters, scripts and invalid links, whose error message may suggest any
/// gallery name.
async fn read(fragment: &str) -> Result<Option<Found>, Missing> {
    while let Some(part) = missing_part(fragment) {
        parts::fetch(part).await?;
    }
    Ok(from_link(fragment).ok().flatten().filter(|(scenario, _)| scenario.cluster.is_none()))
}

fn missing_part(fragment: &str) -> Option<fn() -> Fetching> {
    let ids = protocols_in(fragment);
    let mut parts = PROTOCOLS.iter().zip(PARTS);
    parts
        .find(|(entry, _)| !entry.is_complete() && ids.iter().any(|id| id == entry.id))
        .map(|(_, part)| *part)
}
