//! The text box for typing or pasting a whole starting state.

use super::StateEditorContext;
use crate::platform::dom;
use quorate::scenario::LocalizedText;
use quorate::scenario::state::StateShorthand;
use quorate::session::{History, StateEdit};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// A text box that is applied on Enter, paste or blur. Applying half-typed text would remove nodes and their weights.
#[component]
pub(super) fn StateTextForm(editor: &StateEditorContext) -> Html {
    let (lang, written) = (editor.lang, StateShorthand::write(editor.scenario()));
    let (element, typed, error) =
        (use_node_ref(), use_state_eq(|| None::<String>), use_state_eq(|| None::<LocalizedText>));
    let reset = {
        let (typed, error) = (typed.clone(), error.clone());
        Callback::from(move |()| {
            typed.set(None);
            error.set(None);
        })
    };
    {
        let reset = reset.clone();
        use_effect_with(written.clone(), move |_| reset.emit(()));
    }
    let apply = {
        let (editor, element, error) = (editor.clone(), element.clone(), error.clone());
        Callback::from(move |()| {
            let Some(text) = element.cast::<HtmlTextAreaElement>().map(|area| area.value()) else { return };
            let rows = StateShorthand::parse(&text, editor.scenario());
            error.set(rows.map(|rows| editor.perform(StateEdit::ReplaceRows(rows))).err());
        })
    };
    let oninput = {
        let (typed, apply) = (typed.clone(), apply.clone());
        move |event: InputEvent| {
            typed.set(Some(event.target_unchecked_into::<HtmlTextAreaElement>().value()));
            if event.input_type() == "insertFromPaste" {
                apply.emit(());
            }
        }
    };
    let onkeydown = {
        let apply = apply.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Enter" && !event.shift_key() && !event.is_composing() {
                event.prevent_default();
                apply.emit(());
            }
        }
    };
    let onblur = typed.is_some().then(|| apply.reform(|_: FocusEvent| ()));
    {
        // On a touch screen, the keyboard would cover the cells.
        let takes_focus = !editor.host.is_embedded()
            && !editor.hides_answers
            && dom::matches_media_query("(pointer: fine)");
        use_effect_with((), move |()| {
            if takes_focus {
                dom::select_text_soon("state-text".to_owned());
            }
        });
    }
    let (field, hint) = match editor.scenario().entry.takes_logs {
        true => ("logs", text!("Type or paste the logs, such as 5 6 7 / 5 8 / 5 8, and press Enter.")),
        false => {
            ("state", text!("Type each acceptor's value and ballot, such as X@1 / Y@2 / -, and press Enter."))
        }
    };
    let undo = editor.host.callback(|host, _| host.perform(History::Undo));
    let clear = editor.host.perform_on_click(StateEdit::Clear.into()).reform(move |event| {
        reset.emit(());
        event
    });
    let shown = (*typed).clone().unwrap_or(written);
    // Not every browser has `field-sizing`.
    let rows = shown.split('\n').count();
    html! {
        <div class="state-typed" hidden={!editor.may_edit(field)}>
            <label for="state-text">{ hint.get(lang) }</label>
            <textarea ref={element} id="state-text" class="mono" rows={rows.to_string()} spellcheck="false" autocapitalize="off" enterkeyhint="done"
                aria-invalid={error.is_some().then_some("true")} value={shown}
                {oninput} {onkeydown} {onblur} />
            <button class="btn" type="button" disabled={!editor.host.read(|session| session.can_undo_redo().0)} onclick={undo}>{ crate::words::UNDO.get(lang) }</button>
            <button class="btn" type="button" onclick={clear}>{ text!("Clear").get(lang) }</button>
            <p class="state-error" role="alert">{ error.as_ref().map(|why| why.get(lang).to_owned()) }</p>
        </div>
    }
}
