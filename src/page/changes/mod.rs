//! Shows the effect of the user's edits: the round that decided the outcome, a table that compares the edited run
//! with the original, and the list of edits.

quorate::model::translations!(crate::changes);

mod edits;
mod round;

use crate::host::{Host, PanelProps};
use crate::timeline::outcome_bar::suggest_different_outcome;
use quorate::cause::Cause;
use quorate::explain::{ChangeEffect, ChangeRow};
use quorate::model::{Lang, Text};
use yew::prelude::*;

const TITLE: Text = text!("What changed");

/// Explains why the edited run differs from the original. If the runs do not differ, the text also suggests a value
/// that would change the outcome.
pub(crate) fn describe_cause(host: &Host, lang: Lang) -> String {
    let Some(changed) = host.read(|session| session.what_changed().cloned()) else { return String::new() };
    let hint = changed.comparison.is_same().then(|| suggest_different_outcome(host, lang)).flatten();
    let cause = Some(changed.cause.text(lang)).filter(|cause| !cause.is_empty());
    Vec::from_iter(cause.into_iter().chain(hint)).join(lang.marks().space)
}

pub(crate) fn render_table(panel: &PanelProps) -> Html {
    html! { <ChangesTable ..panel.clone() /> }
}

/// Renders the table of changes with its headline, for the Details view.
pub(crate) fn render_panel(panel: &PanelProps) -> Html {
    let (host, lang) = (&panel.host, panel.lang);
    let Some(changed) = host.read(|session| session.what_changed().cloned()) else {
        return html! { <div hidden=true /> };
    };
    html! {
        <div class={classes!("changes-panel", changed.is_failing_or_unsafe.then_some("broken"))}>
            <div role="status" aria-atomic="true" aria-busy={changed.is_cause_pending.to_string()}>
                <b>{ crate::words::with_non_breaking_spaces(&host.apply_names(changed.headline.get(lang))) }</b>
                <p>{ host.apply_names(&describe_cause(host, lang)) }</p>
            </div>
            { render_table(panel) }
        </div>
    }
}

/// The table that compares the edited run with the original. When space is limited, CSS shows only the main rows
/// until the table is expanded.
#[component]
fn ChangesTable(PanelProps { host, lang, .. }: &PanelProps) -> Html {
    let (lang, is_unfolded) = (*lang, use_state(|| false));
    let Some(changed) = host.read(|session| session.what_changed().cloned()) else {
        return html! { <div hidden=true /> };
    };
    let row = |row: ChangeRow| {
        let [original, edited] = row.cells.map(|cell| host.apply_names(&cell));
        let (class, effect) = match row.effect {
            ChangeEffect::Better => ("better", text!("better").get(lang)),
            ChangeEffect::Worse => ("worse", text!("worse").get(lang)),
            ChangeEffect::Neither if row.is_luck => ("other", text!("luck").get(lang)),
            ChangeEffect::Neither => ("other", ""),
        };
        // Each value is keyed, so that a change creates a new element and replays the highlight animation.
        html! {
            <tr key={row.label} class={classes!(class, row.is_main.then_some("main"))}>
                <th scope="row">{ row.label }</th>
                <td>{ original }</td>
                <td><b key={edited.clone()}>{ &edited }</b></td>
                <td title={row.is_luck.then(|| text!("The difference disappears with other seeds.").get(lang))}>{ effect }</td>
            </tr>
        }
    };
    let toggle = {
        let is_unfolded = is_unfolded.clone();
        move |_| is_unfolded.set(!*is_unfolded)
    };
    let rows = changed.comparison.rows(lang);
    // Space is reserved only for the first result. After that, the previous result stays in place, so that the
    // table does not move twice.
    let is_first = changed.is_cause_pending && *changed.cause == Cause::default();
    html! {
        <div class={classes!("changes-table", is_unfolded.then_some("unfolded"), rows.is_empty().then_some("no-rows"))}>
            <div class={classes!("deciding-room", is_first.then_some("reserved"))} aria-busy={changed.is_cause_pending.to_string()}>{ for round::render_deciding_round(host, &changed, lang) }</div>
            <table aria-label={TITLE.get(lang)} onclick={toggle}>
                <thead>
                    <tr>
                        <th scope="col">
                            <span>{ TITLE.get(lang) }</span>
                            <button class="plain" type="button" aria-expanded={is_unfolded.to_string()}>{ TITLE.get(lang) }</button>
                        </th>
                        <th scope="col">{ text!("Original").get(lang) }</th>
                        <th scope="col">{ text!("Yours").get(lang) }</th>
                        <td></td>
                    </tr>
                </thead>
                <tbody>{ for rows.into_iter().map(row) }</tbody>
            </table>
            <p class="unchanged">{ host.apply_names(&changed.comparison.unchanged(lang).unwrap_or_default()) }</p>
            { edits::render_edit_list(host, &changed, lang) }
        </div>
    }
}
