//! Page-wide keyboard shortcuts. Keys that an input element uses are not intercepted.

use crate::controls::Dialog;
use crate::host::Host;
use crate::host::mode::PageMode;
use crate::platform::dom;
use crate::watch::{PresenterOverlay, submit_answer};
use crate::words;
use quorate::model::{Lang, Text, Time};
use quorate::scenario::Scenario;
use quorate::session::{
    Command, FaultEdit, History, Lesson, Open, Playback, Selection, Session, Speed, StateEdit,
};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::KeyboardEvent;
use yew::prelude::*;

/// What the root component should do after a key press.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KeyOutcome {
    /// Show the list of keyboard shortcuts.
    ShowHelp,
    /// Change the mode.
    SetMode(PageMode),
    OpenLessonEditor,
    /// Cover the diagram while presenting.
    ToggleOverlay(PresenterOverlay),
    /// The key was handled completely.
    Handled,
    /// The key has no meaning here.
    Ignored,
}

/// Whether an element is a list or table that this key scrolls.
fn is_scrolled_by(element: &web_sys::Element, key: &str) -> bool {
    element.matches(".virtual, .log-scroll, .memory") == Ok(true)
        && match key {
            "ArrowLeft" | "ArrowRight" => element.scroll_width() > element.client_width(),
            "Home" | "End" | "PageUp" | "PageDown" => element.scroll_height() > element.client_height(),
            _ => false,
        }
}

/// Whether a key is one that a presenter's clicker sends, in Present mode. It steps wherever the focus is, except that
/// a text field keeps its arrow keys. Sliders and nodes still have the up and down arrows.
pub(crate) fn is_from_clicker(event: &KeyboardEvent) -> bool {
    let is_step = match event.key().as_str() {
        "PageDown" | "PageUp" => true,
        "ArrowRight" | "ArrowLeft" => {
            !dom::has_element(":is(input:not([type=checkbox], [type=range]), textarea):focus")
        }
        _ => false,
    };
    is_step && dom::has_element(".page.present") && !dom::has_element("dialog[open], .menu:popover-open")
}

/// Handles a key press. `veil` is the presenter's current overlay.
pub(crate) fn on_key_down(
    host: &Host,
    mode: PageMode,
    veil: PresenterOverlay,
    event: &KeyboardEvent,
) -> KeyOutcome {
    if event.default_prevented() || event.is_composing() || event.alt_key() {
        return KeyOutcome::Ignored;
    }
    let within = |selector: &str| dom::closest_to_target(event, selector).is_some();
    let key = event.key();
    // The focused element may be gone, so open dialogs are checked as well.
    if dom::has_open_dialog() || dom::has_element(".menu:popover-open") || within("dialog") {
        return KeyOutcome::Ignored;
    }
    if event.ctrl_key() || event.meta_key() {
        // Text fields have an undo of their own.
        if within("input[type=number], input[type=text], input[type=search], textarea") {
            return KeyOutcome::Ignored;
        }
        return handle_undo_shortcut(host, &key, event);
    }
    if is_from_clicker(event) {
        return match (veil, key.as_str()) {
            // While the diagram is covered, the clicker only uncovers it.
            (PresenterOverlay::BlackScreen | PresenterOverlay::QrCode, _) => {
                KeyOutcome::ToggleOverlay(PresenterOverlay::None)
            }
            (PresenterOverlay::None, "PageDown" | "ArrowRight") => advance_presentation(host),
            (PresenterOverlay::None, _) => rewind_presentation(host),
        };
    }
    if within("input:not([type=checkbox]), textarea, select, [contenteditable]") {
        return KeyOutcome::Ignored;
    }
    if event.target_dyn_into::<web_sys::Element>().is_some_and(|target| is_scrolled_by(&target, &key)) {
        return KeyOutcome::Ignored;
    }
    let target_uses_arrows = within("[role=tab], [role=slider], summary");
    let target_uses_space = within("button, a, summary, input, [role=button], [role=switch]");
    let is_narrated = mode != PageMode::Details && !host.read(Session::is_live);
    let is_detour = mode != PageMode::Details && host.read(|session| session.interrupted_lesson().is_some());
    match key.as_str() {
        // An embedded page stays in the mode that the surrounding page has chosen.
        "1" | "2" | "3" if host.is_embedded() => KeyOutcome::Ignored,
        "1" | "2" | "3" | "4" if is_narrated && host.read(Session::is_asked) => {
            submit_answer(host, mode, usize::from(key.as_bytes()[0] - b'1'));
            KeyOutcome::Handled
        }
        "1" => KeyOutcome::SetMode(PageMode::Watch),
        "2" => KeyOutcome::SetMode(PageMode::Details),
        "3" => KeyOutcome::SetMode(PageMode::Present),
        "PageDown" if is_narrated => perform(host, Playback::Tell(1)),
        "PageUp" if is_narrated => perform(host, Playback::Tell(-1)),
        "." | "b" if mode == PageMode::Present => KeyOutcome::ToggleOverlay(PresenterOverlay::BlackScreen),
        "q" if mode == PageMode::Present => KeyOutcome::ToggleOverlay(PresenterOverlay::QrCode),
        "f" if mode == PageMode::Present => {
            dom::toggle_full_screen();
            KeyOutcome::Handled
        }
        "ArrowRight" if is_narrated && !target_uses_arrows => perform(host, Playback::Tell(1)),
        "ArrowLeft" if is_narrated && !target_uses_arrows => perform(host, Playback::Tell(-1)),
        "+" | "=" if is_narrated => scale_reading_time(host, 0.8),
        "-" | "_" if is_narrated => scale_reading_time(host, 1.25),
        " " if !target_uses_space => perform(host, Playback::Toggle),
        "ArrowRight" if !target_uses_arrows => perform(host, Playback::Step(1)),
        "ArrowLeft" if !target_uses_arrows => perform(host, Playback::Step(-1)),
        "n" => perform(host, Playback::Jump(1)),
        "p" => perform(host, Playback::Jump(-1)),
        "Home" if !target_uses_arrows => perform(host, Playback::Seek(Time(0))),
        "End" if !target_uses_arrows => {
            let end = host.read(Session::seekable_end);
            perform(host, Playback::Seek(end))
        }
        "l" if mode == PageMode::Details => KeyOutcome::OpenLessonEditor,
        // In full screen, the browser does not pass Escape to the page.
        "l" | "L" if is_detour => perform(host, History::Revert),
        "Escape"
            if is_detour
                && veil == PresenterOverlay::None
                && !dom::has_element(".pic-popover, dfn:is(:hover, :focus)") =>
        {
            perform(host, History::Revert)
        }
        "c" => edit_selected_node(host, FaultEdit::crash),
        "r" => edit_selected_node(host, FaultEdit::Recover),
        "+" | "=" => scale_playback_speed(host, 1.6),
        "-" | "_" => scale_playback_speed(host, 1.0 / 1.6),
        "Escape" if mode == PageMode::Present => {
            host.perform(Playback::Select(Selection::Nothing));
            KeyOutcome::ToggleOverlay(PresenterOverlay::None)
        }
        "Escape" => perform(host, Playback::Select(Selection::Nothing)),
        "?" => KeyOutcome::ShowHelp,
        _ => KeyOutcome::Ignored,
    }
}

/// Undoes or redoes an edit if `key`, pressed with Ctrl or Command, is a shortcut for that.
fn handle_undo_shortcut(host: &Host, key: &str, event: &KeyboardEvent) -> KeyOutcome {
    match (key.to_ascii_lowercase().as_str(), event.shift_key()) {
        ("z", false) => perform(host, History::Undo),
        ("z", true) | ("y", false) => perform(host, History::Redo),
        _ => KeyOutcome::Ignored,
    }
}

/// Continues a presentation. Unreached goals are skipped, and after the last step the next lesson is opened.
fn advance_presentation(host: &Host) -> KeyOutcome {
    if host.read(Session::is_state_editor_shown) {
        let is_hidden = host.read(Session::hides_state_analysis);
        host.perform(if is_hidden { StateEdit::RevealAnswers(true) } else { StateEdit::Close });
        return KeyOutcome::Handled;
    }
    if host.read(|session| session.is_live() && session.is_presented()) {
        host.perform(Lesson::NextStep);
        // Enter then returns to the interrupted lesson.
        dom::focus("#to-lesson");
        return KeyOutcome::Handled;
    }
    // The selection belongs to the previous sentence.
    host.perform(Playback::Select(Selection::Nothing));
    let goal = host.read(|session| session.trial().map(|(_, trial)| trial.is_last));
    let is_paused = !host.read(|session| session.playback().playing);
    match goal.filter(|_| is_paused) {
        Some(true) => {
            if let Some(next) = host.read(|session| session.origin().leads_to()) {
                open_next_lesson(host, next);
            }
        }
        Some(false) => {
            host.perform(Lesson::LeaveGoal);
            host.perform(Playback::Tell(1));
        }
        None => {
            let next = host.read(|session| {
                let telling = session.telling(host.lang())?;
                let is_over =
                    is_paused && session.narration_step_index() + 1 >= telling.stops && !session.is_asked();
                (is_over && !session.is_edited() && session.computing().is_none())
                    .then(|| session.scenario().leads_to())?
            });
            match next {
                Some(next) => open_next_lesson(host, next),
                None => host.perform(Playback::Tell(1)),
            }
        }
    }
    KeyOutcome::Handled
}

/// The lessons that the presenter has clicked past, oldest first.
#[derive(Default)]
struct PresentedLessons(RefCell<Vec<Rc<Scenario>>>);

fn open_next_lesson(host: &Host, next: Scenario) {
    let lesson = host.read(|session| Rc::clone(session.origin()));
    host.shared_state::<PresentedLessons>().0.borrow_mut().push(lesson);
    host.perform(Open::Scenario(Box::new(next), None));
}

/// Goes back one step. From the first step, returns to the last step of the lesson that led to this one.
fn rewind_presentation(host: &Host) -> KeyOutcome {
    if host.read(Session::is_state_editor_shown) {
        host.perform(StateEdit::RevealAnswers(false));
        return KeyOutcome::Handled;
    }
    if host.read(|session| session.is_live() && session.is_presented()) {
        host.perform(Lesson::PreviousStep);
        return KeyOutcome::Handled;
    }
    host.perform(Playback::Select(Selection::Nothing));
    let previous = host.read(|session| {
        let is_at_start =
            session.goal().unwrap_or(session.narration_step_index()) == 0 && !session.is_edited();
        host.shared_state::<PresentedLessons>().0.borrow_mut().pop_if(|lesson| {
            is_at_start && lesson.leads_to().is_some_and(|next| next.title == session.opened().title)
        })
    });
    let Some(previous) = previous else { return perform(host, Playback::Tell(-1)) };
    host.perform(Open::Scenario(Box::new(Scenario::clone(&previous)), None));
    host.perform(Lesson::SeekToLastStoryStep);
    KeyOutcome::Handled
}

fn perform(host: &Host, command: impl Into<Command>) -> KeyOutcome {
    host.perform(command);
    KeyOutcome::Handled
}

fn edit_selected_node(host: &Host, edit: fn(quorate::model::NodeId) -> FaultEdit) -> KeyOutcome {
    match host.read(|session| session.selection()) {
        Selection::Node(node) => perform(host, edit(node)),
        Selection::Nothing
        | Selection::Message(_)
        | Selection::Fault(_)
        | Selection::Violation(_)
        | Selection::Stuck(_) => {
            host.notify(words::SELECT_NODE_FIRST.get(host.lang()));
            KeyOutcome::Handled
        }
    }
}

fn scale_reading_time(host: &Host, factor: f64) -> KeyOutcome {
    host.scale_reading_time(factor);
    KeyOutcome::Handled
}

fn scale_playback_speed(host: &Host, factor: f64) -> KeyOutcome {
    let ratio = host.read(|session| session.playback().ratio) * factor;
    perform(host, Playback::SetSpeed(Speed::Ratio(ratio.clamp(Speed::LEAST, Speed::MOST))))
}

/// Key names and a description of their action.
type Shortcut = (&'static [&'static str], Text);

/// The shortcuts that are available in every mode.
const COMMON_SHORTCUTS: [Shortcut; 8] = [
    (&["Space"], words::KEY_PLAY),
    (&["n", "p"], words::KEY_JUMP),
    (&["Home", "End"], words::KEY_ENDS),
    (&["+", "−"], words::KEY_SPEED),
    (&["Ctrl Z", "Ctrl ⇧ Z"], words::KEY_UNDO),
    (&["Esc"], words::KEY_CLEAR),
    (&["1", "2", "3"], words::KEY_MODES),
    (&["?"], words::KEY_HELP),
];
const WORKBENCH_SHORTCUTS: [Shortcut; 4] = [
    (&["→", "←"], words::KEY_STEP),
    (&["c"], words::KEY_CRASH),
    (&["r"], words::KEY_RECOVER),
    (&["l"], words::lesson::KEY_LESSON),
];
const WATCH_MODE_SHORTCUTS: [Shortcut; 1] = [(&["→", "←"], words::KEY_TELL)];
const PRESENTATION_SHORTCUTS: [Shortcut; 3] =
    [WATCH_MODE_SHORTCUTS[0], (&["l"], words::KEY_RETURN), (&[".", "q", "f"], words::KEY_PRESENT)];

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct KeysHelpProps {
    pub(crate) lang: Lang,
    pub(crate) mode: PageMode,
    pub(crate) on_close: Callback<()>,
}

#[component]
pub(crate) fn KeysHelp(props: &KeysHelpProps) -> Html {
    let lang = props.lang;
    let own: &[Shortcut] = match props.mode {
        PageMode::Watch => &WATCH_MODE_SHORTCUTS,
        PageMode::Details => &WORKBENCH_SHORTCUTS,
        PageMode::Present => &PRESENTATION_SHORTCUTS,
    };
    let line = |(keys, text): &Shortcut| {
        let keys = keys.iter().map(|key| html! { <kbd key={*key}>{ dom::with_platform_keys(key) }</kbd> });
        html! { <div key={text.en}><dt>{ for keys }</dt><dd>{ text.get(lang) }</dd></div> }
    };
    html! {
        <Dialog title={words::KEYS_HELP.get(lang)} {lang} on_close={props.on_close.clone()}>
            <dl class="keys">{ for own.iter().chain(&COMMON_SHORTCUTS).map(line) }</dl>
            <p class="hint">{ words::KEYS_NOTE.get(lang) }</p>
            if let Some(href) = dom::licences_url() {
                <p class="hint"><a {href} target="_blank">{ words::LICENCES.get(lang) }</a></p>
            }
        </Dialog>
    }
}
