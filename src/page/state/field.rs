//! An editable cell in the starting state editor.

use super::StateEditorContext;
use quorate::model::{ArgKind, NodeId};
use quorate::scenario::LocalizedText;
use quorate::scenario::state::StartingStateCell;
use quorate::session::StateEdit;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct FieldProps {
    pub editor: StateEditorContext,
    pub node: NodeId,
    pub cell: StartingStateCell,
    pub label: String,
    pub value: String,
    /// Parses the typed text into an edit, or returns the reason why it is invalid.
    pub read: Callback<String, Result<StateEdit, LocalizedText>>,
    /// The value that applies while the cell is empty.
    #[prop_or_default]
    pub default: String,
    /// The term or ballot that determines the cell's colour, or 0 for no colour.
    #[prop_or_default]
    pub term: u32,
    #[prop_or_default]
    pub id: Option<AttrValue>,
    #[prop_or(true)]
    pub is_tab_stop: bool,
}

/// A text cell that applies valid input immediately. Invalid input stays visible, with an error message, until the
/// cell loses the focus.
#[component]
pub(super) fn Field(props: &FieldProps) -> Html {
    let FieldProps { editor, node, cell, .. } = props;
    let (element, typed) = (use_node_ref(), use_state_eq(|| None::<String>));
    {
        let typed = typed.clone();
        use_effect_with(props.value.clone(), move |_| typed.set(None));
    }
    let oninput = {
        let (props, typed) = (props.clone(), typed.clone());
        move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            let result = props.read.emit(text.trim().to_owned()).map(|edit| props.editor.perform(edit));
            typed.set(Some(text));
            let lang = props.editor.lang;
            props
                .editor
                .on_error
                .emit(result.err().map(|why| [&props.label, lang.marks().colon, why.get(lang)].concat()));
        }
    };
    let onblur = {
        let (on_error, typed) = (editor.on_error.clone(), typed.clone());
        move |_| {
            typed.set(None);
            on_error.emit(None);
        }
    };
    // As in a spreadsheet, typing replaces the contents.
    let select = {
        let element = element.clone();
        Callback::from(move |()| element.cast::<HtmlInputElement>().iter().for_each(HtmlInputElement::select))
    };
    let answers = editor.revealed_valid_analysis();
    let class = classes!(
        "state-cell",
        (props.term > 0).then(|| format!("filled hue-{}", quorate::view::hue(ArgKind::Number, props.term))),
        answers.filter(|answers| answers.safe_cells.contains(&(*node, *cell))).map(|_| "settled"),
        answers.filter(|answers| answers.overwritable_entries.contains(&(*node, *cell))).map(|_| "at-risk"),
    );
    let field = if matches!(cell, StartingStateCell::Entry(_)) { "logs" } else { "state" };
    html! {
        <input
            ref={element} id={props.id.clone()} {class} type="text" size="1" autocomplete="off" spellcheck="false"
            inputmode={(*cell != StartingStateCell::Value).then_some("numeric")}
            tabindex={(!props.is_tab_stop).then_some("-1")}
            readonly={!editor.may_edit(field)}
            aria-label={props.label.clone()}
            aria-invalid={editor.violates_invariant(*node, *cell).then_some("true")}
            placeholder={props.default.clone()}
            value={(*typed).clone().unwrap_or_else(|| props.value.clone())}
            {oninput} {onblur} onfocus={select.reform(drop)} onclick={select.reform(drop)}
        />
    }
}
