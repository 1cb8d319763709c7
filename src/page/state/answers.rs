//! The panel next to the state editor. It shows the consequences of the state or the invariant that it violates,
//! and buttons that return to the run.

use super::StateEditorContext;
use crate::platform::dom;
use quorate::catalogue::StartingStateKind;
use quorate::model::said;
use quorate::scenario::LocalizedText;
use quorate::scenario::state::Election;
use quorate::session::{Playback, Session, StateEdit};
use yew::prelude::*;

pub(super) fn render_panel(editor: &StateEditorContext) -> Html {
    let (host, lang) = (&editor.host, editor.lang);
    let named = |words: &LocalizedText| host.apply_names(words.get(lang));
    let (headline, details, note) = match editor.revealed_analysis() {
        None => (question_heading(editor), Vec::new(), ""),
        Some(Ok(answers)) => (
            named(&answers.headline),
            answers.details.iter().map(named).collect(),
            text!("The state passes the invariant checks. This does not prove that a run can reach it.")
                .get(lang),
        ),
        Some(Err(violation)) => (
            text!("This state violates an invariant.").get(lang).to_owned(),
            vec![violation.invariant.get(lang).to_owned(), named(&violation.detail)],
            text!("It cannot be run. Change a marked cell to continue.").get(lang),
        ),
    };
    let elections =
        editor.revealed_valid_analysis().map(|answers| &answers.elections[..]).filter(|all| !all.is_empty());
    let is_violated = matches!(editor.revealed_analysis(), Some(Err(_)));
    html! {
        <section class={classes!("state-answers", is_violated.then_some("broken"))} aria-label={text!("Answers").get(lang)}>
            <div role="status" aria-atomic="true">
                <h2>{ headline }</h2>
                for detail in details { <p>{ detail }</p> }
            </div>
            if let Some(elections) = elections { { render_election_table(editor, elections) } }
            <p class="state-note">{ note }</p>
            { render_buttons(editor, is_violated) }
        </section>
    }
}

/// Returns the question that is shown as a heading while the analysis of the starting state is hidden. It must not
/// reveal the answer, nor ask whether a run can reach the state, which only Multi-Paxos can answer.
fn question_heading(editor: &StateEditorContext) -> String {
    match editor.scenario().entry.starting_state_kind {
        Some(StartingStateKind::Raft(_)) => {
            said!(
                editor.lang,
                "Does this state violate an invariant? Who can win, and which entries are safe?"
            )
        }
        Some(StartingStateKind::Paxos) => {
            said!(
                editor.lang,
                "Does this state violate an invariant? What is chosen, and what can a new ballot propose?"
            )
        }
        Some(StartingStateKind::MultiPaxos) | None => said!(editor.lang, "Are these logs possible?"),
    }
}

/// Renders one row per candidate, listing the servers that would vote for it.
fn render_election_table(editor: &StateEditorContext, elections: &[Election]) -> Html {
    let (host, lang) = (&editor.host, editor.lang);
    let row = |election: &Election| {
        let (votes, needed) = election.votes_received_and_needed;
        let result = match election.is_won {
            true => said!(lang, "{votes}, wins", votes),
            false => said!(lang, "{votes}, needs {needed}", votes, needed),
        };
        html! {
            <tr class={election.is_won.then_some("won")}>
                <th scope="row">{ host.node_name(election.candidate) }</th>
                <td>{ host.format_node_list(election.voters, lang) }</td>
                <td>{ result }</td>
            </tr>
        }
    };
    let headings = [text!("Candidate"), text!("Voters in a new term"), text!("Votes")];
    html! {
        <div class="state-elections">
            <table>
                <thead><tr>for heading in headings { <th scope="col">{ heading.get(lang) }</th> }</tr></thead>
                <tbody>for election in elections { { row(election) } }</tbody>
            </table>
            <p class="state-note">{ text!("A server refuses if its own log ends in a later term, or in the same term and is longer.").get(lang) }</p>
        </div>
    }
}

fn render_buttons(editor: &StateEditorContext, is_violated: bool) -> Html {
    let (lang, is_hidden) = (editor.lang, editor.hides_answers);
    let leaves = |plays: bool| {
        let editor = editor.clone();
        move |_| {
            if plays {
                editor.host.perform(Playback::Play)
            } else {
                editor.perform(StateEdit::Close)
            }
            dom::focus_soon("live-toggle".to_owned());
        }
    };
    let reveal = if is_hidden { text!("Reveal the answers") } else { text!("Hide the answers") };
    html! {
        <div class="state-going">
            if editor.host.read(Session::is_presented) {
                <button class={classes!("btn", is_hidden.then_some("primary"))} type="button" onclick={editor.host.perform_on_click(StateEdit::RevealAnswers(is_hidden).into())}>{ reveal.get(lang) }</button>
            }
            // A disabled button would give the answer away.
            if !is_hidden {
                <button class="btn" type="button" disabled={is_violated} onclick={leaves(false)}>{ text!("Show the cluster").get(lang) }</button>
                <button class="btn primary" type="button" disabled={is_violated} onclick={leaves(true)}>{ text!("Run from this state").get(lang) }</button>
            }
        </div>
    }
}
