//! An editable grid of log entries, with buttons that change the selected entry.

use super::StateEditorContext;
use super::field::Field;
use crate::platform::dom;
use quorate::catalogue::StartingStateKind;
use quorate::model::{NodeId, Term, said};
use quorate::scenario::state::{EDITABLE_CELLS_MAX, LOG_HOLE, StartingStateCell, parse_entry};
use quorate::scenario::{LOG_MAX, Scenario, TERM_MAX};
use quorate::session::StateEdit;
use yew::prelude::*;

const COLUMNS_MIN: usize = 6;

fn entry_term(scenario: &Scenario, node: NodeId, position: usize) -> Term {
    scenario.logs.get(node.index()).and_then(|log| log.get(position)).copied().unwrap_or(LOG_HOLE)
}

fn cell_id(row: usize, position: usize) -> String {
    format!("entry-{row}-{position}")
}

fn cell_label(editor: &StateEditorContext, node: NodeId, position: usize) -> String {
    said!(editor.lang, "{node}, index {index}", node = editor.host.node_name(node), index = position + 1)
}

/// Moves the focus to a neighbouring cell. Space and Enter allow typing a table row by row.
fn navigate(event: &KeyboardEvent, row: usize, position: usize) {
    let (row, position) = match event.key().as_str() {
        _ if event.alt_key() || event.is_composing() => return,
        "ArrowLeft" => (row, position.saturating_sub(1)),
        "ArrowRight" | " " => (row, position + 1),
        "ArrowUp" => (row.saturating_sub(1), position),
        "ArrowDown" => (row + 1, position),
        "Enter" | "/" => (row + 1, 0),
        _ => return,
    };
    event.prevent_default();
    dom::focus(&format!("#{}", cell_id(row, position)));
}

#[component]
pub(super) fn LogGrid(editor: &StateEditorContext) -> Html {
    let (scenario, lang) = (editor.scenario(), editor.lang);
    let focused = use_state_eq(|| (NodeId(0), 0));
    let selected =
        Some(*focused).filter(|(node, _)| node.index() < scenario.weights.len()).unwrap_or((NodeId(0), 0));
    let columns_max = LOG_MAX.min(EDITABLE_CELLS_MAX / scenario.weights.len());
    // There is always an empty column to move on to.
    let columns = (scenario.logs.iter().map(Vec::len).fold(selected.1 + 1, usize::max) + 1)
        .clamp(COLUMNS_MIN, columns_max);
    let cell = |node: NodeId, position: usize| {
        let (term, focused, is_selected) =
            (entry_term(scenario, node, position), focused.clone(), selected == (node, position));
        let read = Callback::from(move |text: String| {
            Ok(StateEdit::SetLogEntry(node, position, parse_entry(&text)?))
        });
        html! {
            <td class={is_selected.then_some("selected")} onfocusin={move |_| focused.set((node, position))}
                onkeydown={move |event| navigate(&event, node.index(), position)}>
                <Field editor={editor.clone()} {node} cell={StartingStateCell::Entry(position)} id={cell_id(node.index(), position)}
                    label={cell_label(editor, node, position)} value={if term == LOG_HOLE { String::new() } else { term.to_string() }}
                    term={term.0} is_tab_stop={is_selected} {read} />
            </td>
        }
    };
    let (caption, settled) = match scenario.entry.starting_state_kind {
        Some(StartingStateKind::MultiPaxos) => {
            (text!("Logs: the ballot accepted in each slot"), text!("chosen"))
        }
        Some(StartingStateKind::Raft(_) | StartingStateKind::Paxos) | None => {
            (text!("Logs: the term of each entry"), text!("safe"))
        }
    };
    let answers = editor.revealed_valid_analysis().cloned().unwrap_or_default();
    let can_win = |node| answers.elections.iter().any(|own| own.candidate == node && own.is_won);
    html! {
        <div class="state-logs">
            <p class="state-caption" id="state-logs">{ caption.get(lang) }</p>
            <div class="state-scroll">
                <table role="grid" aria-labelledby="state-logs">
                    <thead><tr><td></td>for index in 1..=columns { <th scope="col">{ index }</th> }</tr></thead>
                    <tbody>
                        for node in scenario.nodes() {
                            <tr><th scope="row" class={can_win(node).then_some("can-win")}>{ editor.host.node_name(node) }</th>for position in 0..columns { { cell(node, position) } }</tr>
                        }
                    </tbody>
                </table>
            </div>
            if editor.may_edit("logs") { { render_entry_buttons(editor, selected) } }
            <p class="state-keys">
                if scenario.nodes().any(can_win) { <span class="state-key can-win">{ text!("can win").get(lang) }</span> }
                if !answers.safe_cells.is_empty() { <span class="state-key settled">{ settled.get(lang) }</span> }
                if !answers.overwritable_entries.is_empty() { <span class="state-key at-risk">{ text!("on a quorum, but not safe").get(lang) }</span> }
            </p>
        </div>
    }
}

fn render_entry_buttons(editor: &StateEditorContext, (node, position): (NodeId, usize)) -> Html {
    let (lang, name) = (editor.lang, cell_label(editor, node, position));
    let sets = |change: fn(Term, Term) -> Term| {
        let editor = editor.clone();
        Callback::from(move |_: MouseEvent| {
            // Read the term again, because two quick clicks can occur before the next render.
            let term = |position| {
                editor.host.read(|session| entry_term(session.scenario_at_last_edit(), node, position))
            };
            editor.perform(StateEdit::SetLogEntry(
                node,
                position,
                change(term(position), term(position.saturating_sub(1))),
            ));
        })
    };
    let raise = sets(
        |own, before| if own == LOG_HOLE { before.max(Term(1)) } else { own.next().min(Term(TERM_MAX)) },
    );
    html! {
        <div class="state-buttons" role="group" aria-label={text!("Selected entry").get(lang)}>
            <button class="btn" type="button" aria-label={text!("Decrease").get(lang)} onclick={sets(|own, _| Term(own.0.saturating_sub(1)))}>{ "−" }</button>
            <button class="btn" type="button" aria-label={text!("Increase").get(lang)} onclick={raise}>{ "+" }</button>
            <button class="btn" type="button" onclick={sets(|_, _| LOG_HOLE)}>{ text!("Remove").get(lang) }</button>
            <span>{ name }</span>
        </div>
    }
}
