//! An editable table of each node's state other than its log.

use super::Editor;
use super::field::Field;
use crate::controls::Picker;
use quorate::catalogue::StateKind;
use quorate::model::{NodeId, Text, said};
use quorate::scenario::state::{Cell, NodeState, parse_number, parse_value};
use quorate::scenario::{LOG_MAX, TERM_MAX, Words};
use quorate::session::StateIntent;
use yew::prelude::*;

/// The default ballot and value of an accepted Paxos proposal. When the user types only one of the two, the other
/// is taken from here.
const FIRST_PROPOSAL: (u32, &str) = (1, "X");

/// A column heading, and a function that renders the column's control for one node.
type Column = (Text, fn(Row<'_>) -> Html);

const SERVER: &[Column] = &[
    (text!("term"), term),
    (text!("voted for"), vote),
    (text!("leader"), leader),
    (text!("commit"), commit),
];
const ACCEPTOR: &[Column] =
    &[(text!("accepted value"), value), (text!("in ballot"), ballot), (text!("promised"), promise)];

/// The data needed to render one node's cell in a column.
struct Row<'a> {
    editor: &'a Editor,
    node: NodeId,
    given: NodeState,
    label: String,
}

pub(super) fn table(editor: &Editor) -> Html {
    let (columns, class) = match editor.scenario().entry.state {
        Some(StateKind::Raft(_)) => (SERVER, "state-nodes"),
        Some(StateKind::Paxos) => (ACCEPTOR, "state-nodes acceptors"),
        Some(StateKind::MultiPaxos) | None => return Html::default(),
    };
    let (host, lang) = (&editor.host, editor.lang);
    let control = |node, (heading, draw): &Column| {
        let label = said!(lang, "{node}, {heading}", node = host.name(node), heading = *heading);
        draw(Row { editor, node, given: editor.scenario().state_of(node), label })
    };
    html! {
        <fieldset {class} disabled={!editor.may_edit("state")}>
            <p class="state-caption">{ text!("Values in brackets are defaults.").get(lang) }</p>
            <table aria-label={text!("State of each node").get(lang)}>
                <thead><tr><td></td>for (heading, _) in columns { <th scope="col">{ heading.get(lang) }</th> }</tr></thead>
                <tbody>
                    for node in &editor.analysis.0.rows {
                        <tr><th scope="row">{ host.name(*node) }</th>for column in columns { <td>{ control(*node, column) }</td> }</tr>
                    }
                </tbody>
            </table>
        </fieldset>
    }
}

impl Row<'_> {
    /// Returns a callback that turns an input into an edit, based on the node's state at the time of the call.
    fn edits<T: 'static>(
        &self,
        apply: fn(&mut NodeState, T) -> Result<(), Words>,
    ) -> Callback<T, Result<StateIntent, Words>> {
        let (host, node) = (self.editor.host.clone(), self.node);
        Callback::from(move |input| {
            let mut state = host.read(|session| session.revision().state_of(node));
            apply(&mut state, input).map(|()| StateIntent::Node(node, state))
        })
    }

    fn performs<T: 'static>(&self, apply: fn(&mut NodeState, T) -> Result<(), Words>) -> Callback<T> {
        let (editor, edit) = (self.editor.clone(), self.edits(apply));
        Callback::from(move |input| edit.emit(input).into_iter().for_each(|intent| editor.perform(intent)))
    }

    fn field(
        &self,
        cell: Cell,
        value: Option<impl ToString>,
        apply: fn(&mut NodeState, String) -> Result<(), Words>,
    ) -> Html {
        let complete = self.editor.analysis.0.nodes[self.node.index()];
        let (default, term) = match cell {
            Cell::Term => (format!("({})", complete.term), 0),
            Cell::Commit => ("(0)".to_owned(), 0),
            Cell::Ballot | Cell::Value => (String::new(), complete.accepted.unwrap_or_default().0.0),
            Cell::Entry(_) | Cell::Vote | Cell::Leader => Default::default(),
        };
        let value = value.map(|value| value.to_string()).unwrap_or_default();
        html! { <Field editor={self.editor.clone()} node={self.node} {cell} label={self.label.clone()} {value} {default} {term} read={self.edits(apply)} /> }
    }
}

fn number(text: &str, least: u32, most: u32) -> Result<Option<u32>, Words> {
    (!text.is_empty()).then(|| parse_number(text, least, most)).transpose()
}

fn term(row: Row<'_>) -> Html {
    row.field(Cell::Term, row.given.term, |state, text| {
        number(&text, 0, TERM_MAX).map(|term| state.term = term)
    })
}

fn promise(row: Row<'_>) -> Html {
    row.field(Cell::Term, row.given.promised, |state, text| {
        number(&text, 0, TERM_MAX).map(|ballot| state.promised = ballot)
    })
}

fn commit(row: Row<'_>) -> Html {
    row.field(Cell::Commit, Some(row.given.commit).filter(|index| *index > 0), |state, text| {
        number(&text, 0, LOG_MAX as u32).map(|index| state.commit = index.unwrap_or(0))
    })
}

fn ballot(row: Row<'_>) -> Html {
    row.field(Cell::Ballot, row.given.accepted.as_ref().map(|(ballot, _)| ballot), |state, text| {
        // The value would be lost if deleting a digit removed the proposal.
        let ballot = parse_number(&text, 1, TERM_MAX)?;
        state.accepted.get_or_insert_with(|| (ballot, FIRST_PROPOSAL.1.to_owned())).0 = ballot;
        Ok(())
    })
}

fn value(row: Row<'_>) -> Html {
    row.field(Cell::Value, row.given.accepted.as_ref().map(|(_, value)| value), |state, text| {
        let ballot = state.accepted.as_ref().map_or(FIRST_PROPOSAL.0, |(ballot, _)| *ballot);
        state.accepted = if text.is_empty() { None } else { Some((ballot, parse_value(&text)?)) };
        Ok(())
    })
}

fn vote(row: Row<'_>) -> Html {
    let Row { editor, node, .. } = row;
    // The votes that a leader must have had are part of the answer.
    let implied = editor.analysis.0.nodes[node.index()]
        .voted_for
        .filter(|_| row.given.voted_for.is_none() && !editor.hides_answers);
    let default = implied.map_or("–".to_owned(), |candidate| format!("({})", editor.host.name(candidate)));
    let names = editor.scenario().nodes().map(|node| editor.host.name(node));
    let options = Vec::from_iter([default].into_iter().chain(names).map(AttrValue::from));
    let on_pick = row.performs(|state, option: usize| {
        state.voted_for = option.checked_sub(1).map(NodeId::at);
        Ok(())
    });
    let chosen = row.given.voted_for.map_or(0, |candidate| candidate.index() + 1);
    let class = classes!(
        editor.is_offending(node, Cell::Vote).then_some("offending"),
        (chosen == 0).then_some("default")
    );
    html! { <Picker label={row.label} {class} {options} {chosen} {on_pick} /> }
}

fn leader(row: Row<'_>) -> Html {
    let onchange = row.performs(|state, _: Event| {
        state.leader = !state.leader;
        Ok(())
    });
    let is_offending = row.editor.is_offending(row.node, Cell::Leader);
    html! { <input type="checkbox" aria-label={row.label} aria-invalid={is_offending.then_some("true")} checked={row.given.leader} {onchange} /> }
}
