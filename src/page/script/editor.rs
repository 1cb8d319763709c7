//! Keeps the code editor in `www/script/editor.js` in sync with the session. A single editor moves between the
//! Details and Watch views, keeping its cursor and undo history.

use super::{drafts, help, homework, lines, source_code, testing, words};
use crate::host::{Host, PanelProps};
use crate::platform::interpreter;
use quorate::model::Lang;
use quorate::scenario::Scenario;
use quorate::session::Speed;
use serde::Serialize;
use std::cell::{OnceCell, RefCell};
use std::rc::{Rc, Weak};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    type Bundle;
    #[wasm_bindgen(method)]
    fn mount(this: &Bundle, on_change: JsValue, on_test: JsValue) -> Handle;

    #[derive(Clone)]
    pub(super) type Handle;
    #[wasm_bindgen(method)]
    fn attach(this: &Handle, parent: &Element);
    #[wasm_bindgen(method)]
    fn configure(this: &Handle, options: JsValue);
    #[wasm_bindgen(method, js_name = setSource)]
    fn set_source(this: &Handle, source: &str, is_another: bool);
    #[wasm_bindgen(method)]
    fn mark(this: &Handle, defect: u32, cause: u32, follows: bool);
    #[wasm_bindgen(method)]
    fn reveal(this: &Handle, line: u32);
    #[wasm_bindgen(method)]
    pub(super) fn flush(this: &Handle);
    #[wasm_bindgen(method, js_name = goTo)]
    pub(super) fn go_to(this: &Handle, line: u32);
}

#[derive(Serialize)]
struct CodeEditorOptions {
    label: &'static str,
    completions: &'static str,
    fixed: bool,
    help: Vec<(&'static str, &'static str)>,
}

/// The page's single code editor, and the host and scenario whose code it shows.
#[derive(Default)]
struct MountedEditor {
    editor: OnceCell<Handle>,
    /// The host whose code is in the editor. An embed creates a new host for each run.
    host: RefCell<Option<Host>>,
    /// The scenario that the editor's code belongs to.
    opened_scenario: RefCell<Weak<Scenario>>,
}

impl MountedEditor {
    /// Returns the host, or `None` if it has since opened a scenario that the editor does not show.
    fn host_if_current(&self) -> Option<Host> {
        let host = self.host.borrow().clone()?;
        host.read(|session| self.opened_scenario.borrow().ptr_eq(&Rc::downgrade(session.opened())))
            .then_some(host)
    }
}

/// Returns the editor, or `None` until it has been downloaded.
pub(super) fn loaded_editor(host: &Host) -> Option<Handle> {
    host.shared_state::<MountedEditor>().editor.get().cloned()
}

/// Clears the undo history, which otherwise survives opening another scenario with the same code.
pub(super) fn clear_history(host: &Host) {
    if let Some(editor) = loaded_editor(host) {
        editor.set_source("", true);
        editor.set_source(&host.read(source_code), true);
    }
}

async fn load_editor(mounted: Rc<MountedEditor>) -> Result<(), ()> {
    let bundle: Bundle = interpreter::import("editor").await?.unchecked_into();
    mounted.editor.get_or_init(|| {
        let (changed, tested) = (Rc::clone(&mounted), Rc::clone(&mounted));
        let change = move |code: String| {
            changed.host_if_current().is_some_and(|host| drafts::apply_edit(&host, &code))
        };
        let on_change = Closure::<dyn Fn(String) -> bool>::new(change);
        let on_test =
            Closure::<dyn Fn()>::new(move || tested.host_if_current().iter().for_each(testing::start));
        bundle.mount(on_change.into_js_value(), on_test.into_js_value())
    });
    Ok(())
}

fn editor_options(lang: Lang, fixed: bool) -> JsValue {
    let (label, completions) = (words::EDITOR.get(lang), words::COMPLETIONS.get(lang));
    let help = help::NODE_API_DOCS.iter().map(|(signature, help)| (*signature, help.get(lang))).collect();
    serde_wasm_bindgen::to_value(&CodeEditorOptions { label, completions, fixed, help }).unwrap_or_default()
}

/// Shows the session's code in the editor. Once the run is computed, also highlights the faulty line and the line
/// that caused the current step.
fn sync_with_session(editor: &Handle, host: &Host) {
    let mounted = host.shared_state::<MountedEditor>();
    mounted.host.replace(Some(host.clone()));
    let opened = host.read(|session| Rc::downgrade(session.opened()));
    editor.set_source(
        &host.read(source_code),
        !mounted.opened_scenario.replace(opened.clone()).ptr_eq(&opened),
    );
    let marks = host.read(|session| {
        let cause = lines::line_to_highlight(session, host.last_seek_record());
        // Scroll to the line only while paused or narrating, because continuous playback would make the code jump
        // around.
        let follows = !session.playback().playing || session.playback().speed == Speed::Auto;
        session
            .computing()
            .is_none()
            .then(|| (lines::faulty_line(session).unwrap_or(0), cause.unwrap_or(0), follows))
    });
    if let Some((defect, cause, follows)) = marks {
        editor.mark(defect, cause, follows);
    }
}

#[component]
pub(super) fn CodeEditor(props: &PanelProps) -> Html {
    let (host, lang) = (props.host.clone(), props.lang);
    let room = use_node_ref();
    let fetched = use_state_eq(|| loaded_editor(&host).map(|_| Ok(())));
    let (setter, mounted) = (fetched.setter(), host.shared_state::<MountedEditor>());
    let load = Callback::from(move |()| {
        let (setter, mounted) = (setter.clone(), Rc::clone(&mounted));
        spawn_local(async move { setter.set(Some(load_editor(mounted).await)) });
    });
    let retry = load.reform(|_: MouseEvent| ());
    use_effect_with((), move |()| load.emit(()));
    use_effect_with((host.clone(), *fetched, room.clone()), |(host, _, room)| {
        loaded_editor(host).zip(room.cast::<Element>()).inspect(|(editor, room)| editor.attach(room));
    });
    use_effect_with(
        (
            host.clone(),
            *fetched,
            lang,
            host.read(|session| !session.may_edit("script")) || homework::needs_student_name(&host),
        ),
        |(host, _, lang, fixed)| {
            loaded_editor(host).inspect(|editor| editor.configure(editor_options(*lang, *fixed)));
        },
    );
    use_effect_with((host.clone(), host.read(lines::selected_message_line)), |(host, line)| {
        loaded_editor(host).zip(*line).inspect(|(editor, line)| editor.reveal(*line));
    });
    use_effect(move || _ = loaded_editor(&host).inspect(|editor| sync_with_session(editor, &host)));
    html! {
        <div class="code-room">
            <div ref={room} />
            if fetched.is_none() { <p class="hint">{ words::FETCHING_EDITOR.get(lang) }</p> }
            if *fetched == Some(Err(())) {
                <p role="alert">
                    { words::NO_EDITOR.get(lang) }{ " " }
                    <button class="btn" type="button" onclick={retry}>{ crate::words::FETCH_AGAIN.get(lang) }</button>
                </p>
            }
        </div>
    }
}
