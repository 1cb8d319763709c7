//! The interface for user-written JavaScript nodes: the code editor, the exercises and their tests.
//!
//! The panel, the editor and the interpreter are downloaded when the first script is opened. If
//! [`awaits_interpreter`] is true for a scenario, it must not be run until [`load_script_support`] has succeeded.

quorate::model::translations!(crate::script);

mod course;
mod drafts;
mod editor;
mod exercises;
mod help;
pub(crate) mod homework;
mod lines;
mod panel;
mod rerun;
mod testing;
pub(crate) mod words;

use crate::host::{ByAddress, Host, PanelProps, mode};
use crate::platform::interpreter;
use crate::platform::parts::{self, later};
use crate::words::NO_INTERPRETER;
pub(crate) use exercises::{open_code, render_gallery_cards, switch_to_user_code};
use quorate::model::late::{FunctionTable, LazyTable};
use quorate::model::{Fact, Lang, Text, Time};
use quorate::scenario::Scenario;
use quorate::session::{Applied, Open, Rejected, Session};
use std::cell::Cell;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The functions that are loaded when the first script is opened.
struct ScriptUiFunctions {
    render_panel: fn(PanelProps) -> Html,
}

impl FunctionTable for ScriptUiFunctions {
    const TABLE: &'static Self = &Self { render_panel: |props| html! { <panel::CodePanel ..props /> } };
}

/// The code panel's entry points, which are registered once both its wasm file and the JavaScript interpreter have
/// loaded.
static SCRIPT_UI_FUNCTIONS: LazyTable<ScriptUiFunctions> = LazyTable::empty();

later! {
    script: fn load_script_part() -> () {
        mode::COURSE_FUNCTIONS.register();
        quorate::tell::register_script_failure_narrator();
        SCRIPT_UI_FUNCTIONS.register();
    }
}

/// Returns whether a scenario has a script and script support is not loaded yet.
pub(crate) fn awaits_interpreter(scenario: &Scenario) -> bool {
    scenario.has_script() && SCRIPT_UI_FUNCTIONS.get_if_registered().is_none()
}

/// Downloads the interpreter and the wasm part for scripts. Returns an error message on failure.
pub(crate) async fn load_script_support() -> Result<(), Text> {
    interpreter::load().await.map_err(|()| NO_INTERPRETER)?;
    parts::load_with_retries(load_script_part).await.map_err(|_| NO_INTERPRETER)
}

/// Loads script support and calls `then`, unless another scenario has been opened meanwhile.
pub(crate) fn when_interpreter_ready(host: &Host, then: impl FnOnce(&Host) + 'static) {
    load_script_support_then(host, NO_INTERPRETER, Box::new(then));
}

/// Shows the error `why`, with a button that retries the download and calls `then` on success.
pub(crate) fn offer_retry(host: &Host, why: Text, then: Box<dyn FnOnce(&Host)>) {
    let (retrying, then) = (host.clone(), Cell::new(Some(then)));
    let retry =
        move |()| then.take().into_iter().for_each(|then| load_script_support_then(&retrying, why, then));
    host.offer(why.get(host.lang()), crate::words::FETCH_AGAIN.get(host.lang()), retry.into());
}

fn load_script_support_then(host: &Host, failure: Text, then: Box<dyn FnOnce(&Host)>) {
    let host = host.clone();
    spawn_local(async move {
        let opened = || host.read(|session| ByAddress(session.opened().clone()));
        let before = opened();
        match host.await_download(load_script_support()).await {
            Ok(()) if before == opened() => then(&host),
            Ok(()) => {}
            Err(_) => offer_retry(&host, failure, then),
        }
    });
}

/// Opens a scenario. The first one that has a script is deferred until the JavaScript interpreter has loaded.
pub(crate) fn open_scenario(
    host: &Host,
    session: &mut Session,
    mut scenario: Box<Scenario>,
    at: Option<Time>,
) -> Result<Applied, Rejected> {
    if awaits_interpreter(&scenario) {
        when_interpreter_ready(host, move |host| host.perform(Open::Scenario(scenario, at)));
        return Ok(Applied::Unchanged);
    }
    homework::inherit_handout(session, &mut scenario);
    session.perform(Open::Scenario(scenario, at).into())
}

/// Renders the code panel if the focused run uses a script.
pub(crate) fn render_code_panel(props: PanelProps) -> Option<Html> {
    let has_code = props.host.read(|session| session.focused().scenario().script().is_some());
    SCRIPT_UI_FUNCTIONS
        .get_if_registered()
        .filter(|_| has_code)
        .map(|scripting| (scripting.render_panel)(props))
}

/// Renders the body of a message sent by a script.
pub(crate) fn render_message_body(message: &Fact, lang: Lang) -> Option<Html> {
    let body = message.quote()?;
    Some(
        html! { <pre class="quote mono" tabindex="0" role="group" aria-label={words::BODY.get(lang)}>{ body }</pre> },
    )
}

/// Returns the source code of the focused run's script.
fn source_code(session: &Session) -> String {
    session.focused().scenario().script().unwrap_or_default().to_owned()
}
