//! Shows the effect of the user's edits below the headline: the round that decided it, and its cost. On request, it also
//! shows a table that compares the edited run with the original, and the list of edits.

quorate::model::translations!(crate::changes);

mod edits;
mod round;

use crate::host::{Host, PanelProps};
use crate::platform::dom;
use crate::timeline::outcome_bar::suggest_different_outcome;
use quorate::explain::ChangeEffect;
use quorate::model::{Lang, Text, said};
use quorate::session::Session;
use quorate::wording::ChangeRow;
use yew::prelude::*;

const TITLE: Text = text!("What changed");
const TABLE_ID: &str = "all-changes";

/// Explains why the edited run differs from the original. If the runs do not differ and the reason is unknown, suggests
/// a value that would change the outcome.
pub(crate) fn describe_cause(host: &Host, lang: Lang) -> String {
    let Some(changed) = host.read(|session| session.what_changed().cloned()) else { return String::new() };
    let cause = match changed.cause.sentence.get(lang) {
        "" if changed.comparison.is_same() => suggest_different_outcome(host, lang).unwrap_or_default(),
        sentence => sentence.to_owned(),
    };
    match changed.edited.describe_final_slow_heartbeat(Some(&changed.original)) {
        Some(heartbeat) => [heartbeat.get(lang), &cause].join(lang.marks().space).trim_end().to_owned(),
        None => cause,
    }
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

/// The deciding round, the cost, and the folded table.
#[component]
fn ChangesTable(PanelProps { host, lang, .. }: &PanelProps) -> Html {
    let lang = *lang;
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
        html! {
            <tr key={row.label} {class}>
                <th scope="row">{ row.label }</th>
                <td>{ original }</td>
                <td><b>{ edited }</b></td>
                <td title={row.is_luck.then(|| text!("The difference disappears with other seeds.").get(lang))}>{ effect }</td>
            </tr>
        }
    };
    let rows = changed.comparison.rows(lang);
    let cost = changed.comparison.trade_off(lang).map(|cost| {
        let class = match cost.effect {
            ChangeEffect::Better => "better",
            ChangeEffect::Worse => "worse",
            ChangeEffect::Neither => "other",
        };
        html! { <p class={classes!("cost", class)}><b>{ cost.label }</b>{ host.apply_names(&cost.text) }</p> }
    });
    let period = host.read(Session::look_ahead).map(|ahead| {
        let [end, length] = [ahead.end.0, (ahead.end - ahead.start).0].map(crate::words::format_span);
        html! { <p>{ said!(lang, "Compared up to {end}, including {length} not yet played.", end, length) }</p> }
    });
    html! {
        <div class="changes-table">
            <div class="deciding-room" aria-busy={changed.is_cause_pending.to_string()}>
                { for round::render_deciding_round(host, &changed, lang) }
            </div>
            <div>
                { for changed.cause.scope.iter().map(|scope| html! { <p>{ host.apply_names(scope.get(lang)) }</p> }).chain(cost).chain(period) }
            </div>
            <details id={TABLE_ID} ontoggle={|_| dom::scroll_into_view(TABLE_ID)}>
                <summary>{ text!("All changes").get(lang) }</summary>
                <table aria-label={TITLE.get(lang)} hidden={rows.is_empty()}>
                    <thead>
                        <tr>
                            <th scope="col">{ TITLE.get(lang) }</th>
                            <th scope="col">{ text!("Original").get(lang) }</th>
                            <th scope="col">{ text!("Yours").get(lang) }</th>
                            <td></td>
                        </tr>
                    </thead>
                    <tbody>{ for rows.into_iter().map(row) }</tbody>
                </table>
                <p class="unchanged">{ host.apply_names(&changed.comparison.unchanged(lang).unwrap_or_default()) }</p>
                { edits::render_edit_list(host, &changed, lang) }
            </details>
        </div>
    }
}
