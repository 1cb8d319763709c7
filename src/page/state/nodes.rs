//! An editable table of each node's state other than its log.

use super::StateEditorContext;
use super::field::Field;
use crate::controls::Picker;
use quorate::catalogue::StartingStateKind;
use quorate::model::{NodeId, Text, said};
use quorate::scenario::state::{NodeState, StartingStateCell, parse_number, parse_value};
use quorate::scenario::{LOG_MAX, LocalizedText, TERM_MAX};
use quorate::session::StateEdit;
use yew::prelude::*;

/// The default ballot and value of an accepted Paxos proposal. When the user types only one of the two, the other
/// is taken from here.
const DEFAULT_PROPOSAL: (u32, &str) = (1, "X");

/// A column heading, and a function that renders the column's control for one node.
type Column = (Text, fn(CellContext<'_>) -> Html);

const RAFT_COLUMNS: &[Column] = &[
    (text!("term"), render_term),
    (text!("voted for"), render_voted_for),
    (text!("leader"), render_leader_checkbox),
    (text!("commit"), render_commit_index),
    (text!("down"), render_down_checkbox),
];
const ACCEPTOR_COLUMNS: &[Column] = &[
    (text!("accepted value"), render_accepted_value),
    (text!("in ballot"), render_accepted_ballot),
    (text!("promised"), render_promised_ballot),
];

/// The data needed to render one node's cell in a column.
struct CellContext<'a> {
    editor: &'a StateEditorContext,
    node: NodeId,
    entered_state: NodeState,
    label: String,
}

pub(super) fn render_table(editor: &StateEditorContext) -> Html {
    let (columns, class) = match editor.scenario().entry.starting_state_kind {
        Some(StartingStateKind::Raft(_)) => (RAFT_COLUMNS, "state-nodes"),
        Some(StartingStateKind::Paxos) => (ACCEPTOR_COLUMNS, "state-nodes acceptors"),
        Some(StartingStateKind::MultiPaxos) | None => return Html::default(),
    };
    let (host, lang) = (&editor.host, editor.lang);
    let control = |node, (heading, draw): &Column| {
        let label = said!(lang, "{node}, {heading}", node = host.node_name(node), heading = *heading);
        draw(CellContext { editor, node, entered_state: editor.scenario().state_of(node), label })
    };
    html! {
        <fieldset {class} disabled={!editor.may_edit("state")}>
            <p class="state-caption">{ text!("Values in brackets are defaults.").get(lang) }</p>
            <table aria-label={text!("State of each node").get(lang)}>
                <thead><tr><td></td>for (heading, _) in columns { <th scope="col">{ heading.get(lang) }</th> }</tr></thead>
                <tbody>
                    for node in &editor.analysis.0.stateful_nodes {
                        <tr><th scope="row">{ host.node_name(*node) }</th>for column in columns { <td>{ control(*node, column) }</td> }</tr>
                    }
                </tbody>
            </table>
        </fieldset>
    }
}

impl CellContext<'_> {
    /// Returns a callback that turns an input into an edit, based on the node's state at the time of the call.
    fn input_to_edit_callback<T: 'static>(
        &self,
        apply: fn(&mut NodeState, T) -> Result<(), LocalizedText>,
    ) -> Callback<T, Result<StateEdit, LocalizedText>> {
        let (host, node) = (self.editor.host.clone(), self.node);
        Callback::from(move |input| {
            let mut state = host.read(|session| session.scenario_at_last_edit().state_of(node));
            apply(&mut state, input).map(|()| StateEdit::SetNodeState(node, state))
        })
    }

    fn apply_edit_callback<T: 'static>(
        &self,
        apply: fn(&mut NodeState, T) -> Result<(), LocalizedText>,
    ) -> Callback<T> {
        let (editor, edit) = (self.editor.clone(), self.input_to_edit_callback(apply));
        Callback::from(move |input| edit.emit(input).into_iter().for_each(|edit| editor.perform(edit)))
    }

    fn render_field(
        &self,
        cell: StartingStateCell,
        value: Option<impl ToString>,
        apply: fn(&mut NodeState, String) -> Result<(), LocalizedText>,
    ) -> Html {
        let complete = self.editor.analysis.0.nodes[self.node.index()];
        let (default, term) = match cell {
            StartingStateCell::Term => (format!("({})", complete.term), 0),
            StartingStateCell::Commit => ("(0)".to_owned(), 0),
            StartingStateCell::Ballot | StartingStateCell::Value => {
                (String::new(), complete.accepted.unwrap_or_default().0.0)
            }
            StartingStateCell::Entry(_) | StartingStateCell::Vote | StartingStateCell::Leader => {
                Default::default()
            }
        };
        let value = value.map(|value| value.to_string()).unwrap_or_default();
        html! { <Field editor={self.editor.clone()} node={self.node} {cell} label={self.label.clone()} {value} {default} {term} read={self.input_to_edit_callback(apply)} /> }
    }
}

fn parse_optional_number(text: &str, least: u32, most: u32) -> Result<Option<u32>, LocalizedText> {
    (!text.is_empty()).then(|| parse_number(text, least, most)).transpose()
}

fn render_term(row: CellContext<'_>) -> Html {
    row.render_field(StartingStateCell::Term, row.entered_state.term, |state, text| {
        parse_optional_number(&text, 0, TERM_MAX).map(|term| state.term = term)
    })
}

fn render_promised_ballot(row: CellContext<'_>) -> Html {
    row.render_field(StartingStateCell::Term, row.entered_state.promised, |state, text| {
        parse_optional_number(&text, 0, TERM_MAX).map(|ballot| state.promised = ballot)
    })
}

fn render_commit_index(row: CellContext<'_>) -> Html {
    row.render_field(
        StartingStateCell::Commit,
        Some(row.entered_state.commit).filter(|index| *index > 0),
        |state, text| {
            parse_optional_number(&text, 0, LOG_MAX as u32).map(|index| state.commit = index.unwrap_or(0))
        },
    )
}

fn render_accepted_ballot(row: CellContext<'_>) -> Html {
    row.render_field(
        StartingStateCell::Ballot,
        row.entered_state.accepted.as_ref().map(|(ballot, _)| ballot),
        |state, text| {
            // The value would be lost if deleting a digit removed the proposal.
            let ballot = parse_number(&text, 1, TERM_MAX)?;
            state.accepted.get_or_insert_with(|| (ballot, DEFAULT_PROPOSAL.1.to_owned())).0 = ballot;
            Ok(())
        },
    )
}

fn render_accepted_value(row: CellContext<'_>) -> Html {
    row.render_field(
        StartingStateCell::Value,
        row.entered_state.accepted.as_ref().map(|(_, value)| value),
        |state, text| {
            let ballot = state.accepted.as_ref().map_or(DEFAULT_PROPOSAL.0, |(ballot, _)| *ballot);
            state.accepted = if text.is_empty() { None } else { Some((ballot, parse_value(&text)?)) };
            Ok(())
        },
    )
}

fn render_voted_for(row: CellContext<'_>) -> Html {
    let CellContext { editor, node, .. } = row;
    // The votes that a leader must have had are part of the answer.
    let implied = editor.analysis.0.nodes[node.index()]
        .voted_for
        .filter(|_| row.entered_state.voted_for.is_none() && !editor.hides_answers);
    let default =
        implied.map_or("–".to_owned(), |candidate| format!("({})", editor.host.node_name(candidate)));
    let names = editor.scenario().nodes().map(|node| editor.host.node_name(node));
    let options = Vec::from_iter([default].into_iter().chain(names).map(AttrValue::from));
    let on_pick = row.apply_edit_callback(|state, option: usize| {
        state.voted_for = option.checked_sub(1).map(NodeId::at);
        Ok(())
    });
    let chosen = row.entered_state.voted_for.map_or(0, |candidate| candidate.index() + 1);
    let class = classes!(
        editor.violates_invariant(node, StartingStateCell::Vote).then_some("offending"),
        (chosen == 0).then_some("default")
    );
    html! { <Picker label={row.label} {class} {options} {chosen} {on_pick} /> }
}

fn render_leader_checkbox(row: CellContext<'_>) -> Html {
    let onchange = row.apply_edit_callback(|state, _: Event| {
        state.leader = !state.leader;
        Ok(())
    });
    let is_offending = row.editor.violates_invariant(row.node, StartingStateCell::Leader);
    html! { <input type="checkbox" aria-label={row.label} aria-invalid={is_offending.then_some("true")} checked={row.entered_state.leader} {onchange} /> }
}

fn render_down_checkbox(row: CellContext<'_>) -> Html {
    let (editor, node) = (row.editor.clone(), row.node);
    let (checked, disabled) = (editor.scenario().initially_down().contains(node), !editor.may_edit("faults"));
    let onchange = move |_| editor.perform(StateEdit::SetDown(node, !checked));
    html! { <input type="checkbox" aria-label={row.label} {checked} {disabled} {onchange} /> }
}
