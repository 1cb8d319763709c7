//! The buttons below a live run's status, which carry out its suggestions or send a write. This module is loaded lazily.

use crate::canvas::words::WRITE;
use crate::host::Host;
use crate::words::START_AGAIN;
use quorate::catalogue::Problem;
use quorate::model::{Key, Lang, NodeSet};
use quorate::session::{Command, Edit, FaultEdit, ManualEdit, Sandbox, Session, TimingEdit, VotesEdit};
use quorate::sim::Health;
use quorate::status::Suggestion;
use yew::prelude::*;

/// Returns the command that carries out a suggestion. Call it when the button is pressed, because the edits depend on the
/// playhead.
fn to_command(suggestion: Suggestion, host: &Host, session: &Session) -> Command {
    match suggestion {
        Suggestion::Crash(nodes) => Edit::Faults(nodes.iter().map(FaultEdit::crash).collect()).into(),
        Suggestion::Restart(nodes) => Edit::Faults(nodes.iter().map(FaultEdit::Recover).collect()).into(),
        Suggestion::Resume(node) => FaultEdit::Recover(node).into(),
        Suggestion::Split(side) => Edit::Faults(session.edits_to_partition(side)).into(),
        Suggestion::Promote(node, timer) | Suggestion::Follow(node, timer) => {
            ManualEdit::Timeout(node, timer).into()
        }
        Suggestion::Heal => Edit::Faults(session.edits_to_repair_network()).into(),
        Suggestion::RepairDisk(node) => Edit::Faults(session.repairing_disk(node)).into(),
        Suggestion::Propose(node) => ManualEdit::Write(node, Key(0), None).into(),
        Suggestion::UndoChange(index) => VotesEdit::Withdraw(index).into(),
        Suggestion::AddVotes(nodes, weight) => VotesEdit::Raise(nodes, weight).into(),
        Suggestion::ResetTiming => Edit::Timing(TimingEdit::Reset).into(),
        Suggestion::Prefer(nodes) => Edit::Timing(TimingEdit::Prefer(nodes, true)).into(),
        Suggestion::StartAgain if host.is_embedded() => Sandbox::RemoveActions.into(),
        Suggestion::StartAgain => Sandbox::StartAgain.into(),
    }
}

/// Returns the label of a suggestion's button, or `None` if the session does not allow it.
fn label(suggestion: Suggestion, session: &Session, lang: Lang) -> Option<String> {
    let (one, none) = (NodeSet::only, NodeSet::EMPTY);
    let (field, nodes, text) = match suggestion {
        Suggestion::Crash(nodes) => ("faults", nodes, text!("Crash {node}")),
        Suggestion::Restart(nodes) => ("faults", nodes, text!("Restart {node}")),
        Suggestion::Resume(node) => ("faults", one(node), text!("Resume {node}")),
        Suggestion::RepairDisk(node) => ("faults", one(node), text!("Repair the disk on {node}")),
        Suggestion::Split(_) => ("faults", none, text!("Split the network")),
        Suggestion::Heal => ("faults", none, text!("Heal the network")),
        Suggestion::Promote(node, _) => ("by_hand", one(node), text!("Promote {node}")),
        Suggestion::Follow(node, _) => ("by_hand", one(node), text!("Repoint {node}")),
        Suggestion::Propose(_) => ("by_hand", none, text!("Propose another value")),
        Suggestion::ResetTiming => ("settings", none, text!("Reset the timing")),
        Suggestion::Prefer(nodes) => ("priorities", nodes, text!("Prefer {node} as leader")),
        Suggestion::AddVotes(..) if !session.are_votes_live() => return None,
        Suggestion::AddVotes(nodes, _) => ("weights", nodes, text!("Give {node} more votes")),
        Suggestion::UndoChange(index)
            if session
                .scenario()
                .changes
                .get(index)
                .is_none_or(|change| session.is_locked_change(change)) =>
        {
            return None;
        }
        Suggestion::UndoChange(_) => ("changes", none, text!("Rewind and undo")),
        Suggestion::StartAgain => return Some(START_AGAIN.get(lang).to_owned()),
    };
    let site =
        session.scenario().sites.iter().find(|site| nodes.len() > 1 && nodes.minus(site.nodes).is_empty());
    let name = site.map_or_else(|| quorate::wording::listed_with_and(nodes, lang), |site| site.name.clone());
    session.may_edit(field).then(|| text.with(lang, &[("node", &name)]))
}

/// Renders the button that sends a write, if the clients of this protocol write values.
pub(super) fn render_write_button(host: &Host, lang: Lang) -> Option<Html> {
    let is_offered = host.read(|session| {
        let has_own_requests = matches!(
            session.scenario().entry.about.solves,
            [Problem::Average | Problem::Lock | Problem::Value | Problem::Vote, ..]
        );
        !has_own_requests && session.may_edit("by_hand")
    });
    let host = host.clone();
    let onclick = move |_| {
        let edit = host.read(|session| {
            let (client, nodes) = (session.scenario().clients.first(), session.frame().nodes.iter());
            let target = client.and_then(|client| client.target);
            let best = nodes.rev().max_by_key(|node| {
                (node.health == Health::Up, node.leads.then_some(node.epoch), Some(node.id) == target)
            });
            // The client of a transaction always asks its own participant.
            let fixed = target.filter(|_| {
                !session.scenario().entry.sandbox.is_symmetric
                    && !session.first().layout().has_external_promotion
            });
            Some(session.edit_to_write(
                fixed.or(best.map(|node| node.id))?,
                client.map(|client| client.key).unwrap_or_default(),
            ))
        });
        edit.into_iter().for_each(|edit| host.perform(edit));
    };
    is_offered.then(|| html! { <button key="write" class="btn write" type="button" {onclick}>{ WRITE.get(lang) }</button> })
}

pub(super) fn render_suggestions(host: &Host, lang: Lang) -> Html {
    let offered: Vec<(Suggestion, String)> = host.read(|session| {
        let suggestions = match session.status() {
            _ if session.has_reached_live_limit() => &[Suggestion::StartAgain][..],
            status => status.map_or(&[][..], |status| &status.suggestions),
        };
        suggestions.iter().filter_map(|own| Some((*own, label(*own, session, lang)?))).collect()
    });
    // Each button stays the same element whatever its text, so that it keeps the focus.
    let buttons = offered.into_iter().enumerate().map(|(place, (suggestion, label))| {
        let (text, host) = (host.apply_names(&label), host.clone());
        let onclick = move |event: MouseEvent| {
            // By the second click of a double click, the button has another meaning.
            if event.detail() < 2 {
                host.perform(host.read(|session| to_command(suggestion, &host, session)));
            }
        };
        let is_first = place == 0;
        html! { <button key={place} id={is_first.then_some("go-on")} class={if is_first { "go" } else { "btn" }} type="button" {onclick}>{ text }</button> }
    });
    html! { <div class="going suggestion">{ for buttons.chain(render_write_button(host, lang)) }</div> }
}
