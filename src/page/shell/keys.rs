//! Page-wide keyboard shortcuts. Keys that an input element uses are not intercepted.

use crate::controls::Dialog;
use crate::host::Host;
use crate::host::mode::Mode;
use crate::platform::dom;
use crate::watch::{Veil, answer};
use crate::words;
use quorate::model::{Lang, Text, Time};
use quorate::scenario::Scenario;
use quorate::session::{Action, Edit, Intent, LiveIntent, Selection, Session, Speed, StateIntent};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

/// What the root component should do after a key press.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Asked {
    /// Show the list of keyboard shortcuts.
    Help,
    /// Change the mode.
    Mode(Mode),
    /// Open the lesson editor.
    Lesson,
    /// Cover the diagram while presenting.
    Veil(Veil),
    /// The key was handled completely.
    Done,
    /// The key has no meaning here.
    Nothing,
}

/// Whether an element is a list or table that this key scrolls.
fn scrolls(element: &web_sys::Element, key: &str) -> bool {
    element.matches(".virtual, .log-scroll, .memory") == Ok(true)
        && match key {
            "ArrowLeft" | "ArrowRight" => element.scroll_width() > element.client_width(),
            "Home" | "End" | "PageUp" | "PageDown" => element.scroll_height() > element.client_height(),
            _ => false,
        }
}

/// Handles a key press. `veil` is the presenter's current overlay.
pub(crate) fn pressed(host: &Host, mode: Mode, veil: Veil, event: &KeyboardEvent) -> Asked {
    if event.default_prevented() || event.is_composing() || event.alt_key() {
        return Asked::Nothing;
    }
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let within = |selector: &str| {
        target.as_ref().is_some_and(|target| target.closest(selector).ok().flatten().is_some())
    };
    let key = event.key();
    // The focused element may be gone, so open dialogs are checked as well.
    if dom::has_dialog() || dom::has(".menu:popover-open") || within("dialog") {
        return Asked::Nothing;
    }
    if event.ctrl_key() || event.meta_key() {
        // Text fields have an undo of their own.
        if within("input[type=number], input[type=text], input[type=search], textarea") {
            return Asked::Nothing;
        }
        return match (key.to_ascii_lowercase().as_str(), event.shift_key()) {
            ("z", false) => act(host, Action::Undo),
            ("z", true) | ("y", false) => act(host, Action::Redo),
            _ => Asked::Nothing,
        };
    }
    // A clicker still works after the teacher has typed a state.
    let is_clicker = mode == Mode::Present && key.starts_with("Page") && within(".state-main");
    if within("input:not([type=checkbox]), textarea, select, [contenteditable]") && !is_clicker {
        return Asked::Nothing;
    }
    if target.as_ref().is_some_and(|target| scrolls(target, &key)) {
        return Asked::Nothing;
    }
    // A clicker still works after the presenter has unfolded a part of a menu.
    let steers = within("[role=tab], [role=slider]") || mode != Mode::Present && within("summary");
    let clicks = within("button, a, summary, input, [role=button], [role=switch]");
    let tells = mode != Mode::Workbench && !host.read(Session::is_live);
    let is_detour = mode != Mode::Workbench && host.read(|session| session.interrupted().is_some());
    match key.as_str() {
        // An embedded page stays in the mode that the surrounding page has chosen.
        "1" | "2" | "3" if host.is_embedded() => Asked::Nothing,
        "1" | "2" | "3" | "4" if tells && host.read(Session::is_asked) => {
            answer(host, mode, usize::from(key.as_bytes()[0] - b'1'));
            Asked::Done
        }
        "1" => Asked::Mode(Mode::Watch),
        "2" => Asked::Mode(Mode::Workbench),
        "3" => Asked::Mode(Mode::Present),
        // These keys come from a presenter's clicker. While the diagram is covered, they only uncover it.
        "PageDown" | "PageUp" | "ArrowRight" | "ArrowLeft" if veil != Veil::None => Asked::Veil(Veil::None),
        "PageDown" | "ArrowRight" if mode == Mode::Present && !steers => go_on(host),
        "PageUp" | "ArrowLeft" if mode == Mode::Present && !steers => go_back(host),
        "PageDown" if tells => act(host, Action::Tell(1)),
        "PageUp" if tells => act(host, Action::Tell(-1)),
        "." | "b" if mode == Mode::Present => Asked::Veil(Veil::Black),
        "q" if mode == Mode::Present => Asked::Veil(Veil::Code),
        "f" if mode == Mode::Present => {
            dom::toggle_full_screen();
            Asked::Done
        }
        "ArrowRight" if tells && !steers => act(host, Action::Tell(1)),
        "ArrowLeft" if tells && !steers => act(host, Action::Tell(-1)),
        "+" | "=" if tells => read_faster(host, 0.8),
        "-" | "_" if tells => read_faster(host, 1.25),
        " " if !clicks => act(host, Action::Toggle),
        "ArrowRight" if !steers => act(host, Action::Step(1)),
        "ArrowLeft" if !steers => act(host, Action::Step(-1)),
        "n" => act(host, Action::Jump(1)),
        "p" => act(host, Action::Jump(-1)),
        "Home" if !steers => act(host, Action::Seek(Time(0))),
        "End" if !steers => {
            let end = host.read(Session::end);
            act(host, Action::Seek(end))
        }
        "l" if mode == Mode::Workbench => Asked::Lesson,
        // In full screen, the browser does not pass Escape to the page.
        "l" | "L" if is_detour => act(host, Action::Revert),
        "Escape" if is_detour && veil == Veil::None && !dom::has(".pic-popover, dfn:is(:hover, :focus)") => {
            act(host, Action::Revert)
        }
        "c" => on_node(host, Edit::Crash),
        "r" => on_node(host, Edit::Recover),
        "+" | "=" => faster(host, 1.6),
        "-" | "_" => faster(host, 1.0 / 1.6),
        "Escape" if mode == Mode::Present => {
            host.act(Action::Select(Selection::Nothing));
            Asked::Veil(Veil::None)
        }
        "Escape" => act(host, Action::Select(Selection::Nothing)),
        "?" => Asked::Help,
        _ => Asked::Nothing,
    }
}

/// Continues a presentation. Unreached goals are skipped, and after the last step the next lesson is opened.
fn go_on(host: &Host) -> Asked {
    if host.read(Session::is_setting_state) {
        let is_hidden = host.read(Session::hides_answers);
        host.perform(Intent::State(if is_hidden { StateIntent::Reveal(true) } else { StateIntent::Close }));
        return Asked::Done;
    }
    if host.read(|session| session.is_live() && session.is_presented()) {
        host.perform(Intent::Live(LiveIntent::NextStep));
        return Asked::Done;
    }
    // The selection belongs to the previous sentence.
    host.act(Action::Select(Selection::Nothing));
    let goal = host.read(|session| session.trial().map(|(_, trial)| trial.is_last));
    let waits = !host.read(|session| session.playback().playing);
    match goal.filter(|_| waits) {
        Some(true) => {
            if let Some(next) = host.read(|session| session.origin().leads_to()) {
                open_next(host, next);
            }
        }
        Some(false) => {
            host.act(Action::LeaveGoal);
            host.act(Action::Tell(1));
        }
        None => {
            let next = host.read(|session| {
                let telling = session.telling(host.lang())?;
                let is_over = waits && session.stop() + 1 >= telling.stops && !session.is_asked();
                (is_over && !session.is_edited() && session.computing().is_none())
                    .then(|| session.scenario().leads_to())?
            });
            match next {
                Some(next) => open_next(host, next),
                None => host.act(Action::Tell(1)),
            }
        }
    }
    Asked::Done
}

/// The lessons that the presenter has clicked past, oldest first.
#[derive(Default)]
struct Presented(RefCell<Vec<Rc<Scenario>>>);

fn open_next(host: &Host, next: Scenario) {
    let lesson = host.read(|session| Rc::clone(session.origin()));
    host.state::<Presented>().0.borrow_mut().push(lesson);
    host.act(Action::Open(Box::new(next), None));
}

/// Goes back one step. From the first step, returns to the last step of the lesson that led to this one.
fn go_back(host: &Host) -> Asked {
    if host.read(Session::is_setting_state) {
        host.perform(Intent::State(StateIntent::Reveal(false)));
        return Asked::Done;
    }
    if host.read(|session| session.is_live() && session.is_presented()) {
        host.perform(Intent::Live(LiveIntent::PreviousStep));
        return Asked::Done;
    }
    host.act(Action::Select(Selection::Nothing));
    let previous = host.read(|session| {
        let is_at_start = session.goal().unwrap_or(session.stop()) == 0 && !session.is_edited();
        host.state::<Presented>().0.borrow_mut().pop_if(|lesson| {
            is_at_start && lesson.leads_to().is_some_and(|next| next.title == session.opened().title)
        })
    });
    let Some(previous) = previous else { return act(host, Action::Tell(-1)) };
    host.act(Action::Open(Box::new(Scenario::clone(&previous)), None));
    host.perform(Intent::TellLast);
    Asked::Done
}

fn act(host: &Host, action: Action) -> Asked {
    host.act(action);
    Asked::Done
}

fn on_node(host: &Host, edit: fn(quorate::model::NodeId) -> Edit) -> Asked {
    match host.read(|session| session.selection()) {
        Selection::Node(node) => act(host, Action::Edit(edit(node), None)),
        Selection::Nothing
        | Selection::Message(_)
        | Selection::Fault(_)
        | Selection::Violation(_)
        | Selection::Stuck(_) => {
            host.notify(words::SELECT_NODE_FIRST.get(host.lang()));
            Asked::Done
        }
    }
}

fn read_faster(host: &Host, factor: f64) -> Asked {
    host.set_pace(factor);
    Asked::Done
}

fn faster(host: &Host, factor: f64) -> Asked {
    let ratio = host.read(|session| session.playback().ratio) * factor;
    act(host, Action::SetSpeed(Speed::Ratio(ratio.clamp(Speed::LEAST, Speed::MOST))))
}

/// Key names and a description of their action.
type Keys = (&'static [&'static str], Text);

/// The shortcuts that are available in every mode.
const KEYS: [Keys; 8] = [
    (&["Space"], words::KEY_PLAY),
    (&["n", "p"], words::KEY_JUMP),
    (&["Home", "End"], words::KEY_ENDS),
    (&["+", "−"], words::KEY_SPEED),
    (&["Ctrl Z", "Ctrl ⇧ Z"], words::KEY_UNDO),
    (&["Esc"], words::KEY_CLEAR),
    (&["1", "2", "3"], words::KEY_MODES),
    (&["?"], words::KEY_HELP),
];
const IN_WORKBENCH: [Keys; 4] = [
    (&["→", "←"], words::KEY_STEP),
    (&["c"], words::KEY_CRASH),
    (&["r"], words::KEY_RECOVER),
    (&["l"], words::lesson::KEY_LESSON),
];
const IN_WATCH: [Keys; 1] = [(&["→", "←"], words::KEY_TELL)];
const IN_PRESENT: [Keys; 3] =
    [IN_WATCH[0], (&["l"], words::KEY_RETURN), (&[".", "q", "f"], words::KEY_PRESENT)];

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct KeysHelpProps {
    pub(crate) lang: Lang,
    pub(crate) mode: Mode,
    pub(crate) on_close: Callback<()>,
}

#[component]
pub(crate) fn KeysHelp(props: &KeysHelpProps) -> Html {
    let lang = props.lang;
    let own: &[Keys] = match props.mode {
        Mode::Watch => &IN_WATCH,
        Mode::Workbench => &IN_WORKBENCH,
        Mode::Present => &IN_PRESENT,
    };
    let line = |(keys, text): &Keys| {
        let keys = keys.iter().map(|key| html! { <kbd key={*key}>{ *key }</kbd> });
        html! { <div key={text.en}><dt>{ for keys }</dt><dd>{ text.get(lang) }</dd></div> }
    };
    html! {
        <Dialog title={words::KEYS_HELP.get(lang)} {lang} on_close={props.on_close.clone()}>
            <dl class="keys">{ for own.iter().chain(&KEYS).map(line) }</dl>
            <p class="hint">{ words::KEYS_NOTE.get(lang) }</p>
            if let Some(href) = dom::licences() {
                <p class="hint"><a {href} target="_blank">{ words::LICENCES.get(lang) }</a></p>
            }
        </Dialog>
    }
}
