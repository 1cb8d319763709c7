//! The table of failures and their effects on the cluster. Clicking a row plays its simulation.

use super::{SharedAnalysis, render_collapsible, words};
use crate::controls::render_inline_code;
use crate::host::Host;
use crate::platform::dom;
use crate::words::localize;
use quorate::model::Lang;
use quorate::scenario::LocalizedText;
use quorate::session::{Open, Playback};
use quorate::survive::Answer;
use yew::prelude::*;

/// The number of rows shown above the collapsed section.
const ALWAYS_VISIBLE_ROWS: usize = 4;

#[derive(PartialEq, Properties)]
pub(super) struct FailureTableProps {
    pub(super) host: Host,
    pub(super) known: SharedAnalysis,
    /// The index of the failure row whose simulation is displayed.
    pub(super) shown: Option<usize>,
    pub(super) lang: Lang,
}

#[component]
pub(super) fn FailureTable(props: &FailureTableProps) -> Html {
    let FailureTableProps { host, known, lang, .. } = props;
    let lang = *lang;
    // Several rows may have the same run, and some clusters have none.
    let picked = use_state(|| None::<(SharedAnalysis, usize)>);
    // The last clicked row if it cannot be simulated, with the reason.
    let refused = use_state(|| None::<(SharedAnalysis, usize, LocalizedText)>);
    let (cluster, rows) = (&known.0.cluster, &known.0.tolerance_table.rows);
    let is_open = |place: &usize| {
        known.0.simulation_note.is_err()
            || host.read(|session| cluster.shows(session.scenario(), &rows[*place]))
    };
    let own = picked.as_ref().filter(|(of, _)| of == known).map(|(_, place)| *place);
    let shown = own.filter(is_open).or(props.shown);
    // The initial row is never folded, and the rows keep their order when the reader picks another one.
    let opening = *use_memo(known.clone(), |_| props.shown);
    let mut order = known.0.tolerance_table.weakest_first();
    let is_folded = rows.len() > ALWAYS_VISIBLE_ROWS + 1;
    if let Some(at) = order
        .iter()
        .position(|place| opening == Some(*place))
        .filter(|at| is_folded && *at >= ALWAYS_VISIBLE_ROWS)
    {
        order[ALWAYS_VISIBLE_ROWS - 1..=at].rotate_right(1);
    }
    let (first, rest) = order.split_at(if is_folded { ALWAYS_VISIBLE_ROWS } else { rows.len() });
    // Without a run, the weakest row is explained.
    let shown = shown.or(first.first().copied().filter(|_| known.0.simulation_note.is_err()));
    let line = |&place: &usize| {
        let row = &rows[place];
        let lacks = refused.as_ref().filter(|(of, own, _)| of == known && *own == place);
        let (loses, is_explained) =
            (row.loses_writes == Answer::Yes, shown == Some(place) || lacks.is_some());
        let recovery = Some(row.data_why.get(lang)).filter(|text| is_explained && !loses && !text.is_empty());
        let recovery = recovery.map(|text| {
            render_collapsible(host, words::RECOVERY.get(lang), html! { <p>{ render_with_links(text) }</p> })
        });
        let (host, known, picked, refused) = (host.clone(), known.clone(), picked.clone(), refused.clone());
        let onclick = Callback::from(move |_| {
            picked.set(Some((known.clone(), place)));
            let why =
                simulate_failure_row(&host, &known, place).err().filter(|_| known.0.simulation_note.is_ok());
            refused.set(why.map(|why| (known.clone(), place, why)));
        });
        let mark = row.severity_symbol();
        let class = match mark {
            '✓' => "good",
            '✕' => "bad",
            _ => "open",
        };
        html! {
            <li key={place}>
                <button type="button" aria-pressed={(shown == Some(place)).to_string()} {onclick}>
                    <span>{ row.lost.get(lang) }</span>
                    <b {class}><span aria-hidden="true">{ mark }{ "\u{a0}" }</span>{ render_inline_code(row.assumed_verdict.get(lang)) }</b>
                    if !row.data.get(lang).is_empty() {
                        <small class={classes!("survive-data", loses.then_some("bad"))}>{ render_inline_code(row.assumed_data_verdict.get(lang)) }</small>
                    }
                    if is_explained {
                        <small>{ render_inline_code(row.why.get(lang)) }if loses { { lang.marks().space }{ render_inline_code(row.data_why.get(lang)) } }</small>
                    }
                </button>
                { recovery }
                if let Some((.., why)) = lacks { <p class="survive-no-run" role="alert">{ why.get(lang) }</p> }
            </li>
        }
    };
    let unless = known.0.tolerance_table.assumptions_footnote.as_ref();
    let unless =
        unless.map(|text| html! { <p class="survive-unless">{ render_inline_code(text.get(lang)) }</p> });
    let is_cited = first.iter().any(|place| !rows[*place].depends_on.is_empty());
    let (above_fold, in_fold) = if is_cited { (unless, None) } else { (None, unless) };
    let more = localize(words::MORE_ROWS, lang, &[("n", &rest.len().to_string())]);
    html! {
        <div class="survive-table" tabindex="-1">
            <p aria-hidden="true"><span>{ words::IF_LOST.get(lang) }</span><span>{ words::THEN.get(lang) }</span></p>
            <ul aria-label={words::ROWS.get(lang)}>{ for first.iter().map(line) }</ul>
            <div>{ above_fold }</div>
            if is_folded {
                { render_collapsible(host, &more, html! { <><ul>{ for rest.iter().map(line) }</ul>{ in_fold }</> }) }
            }
        </div>
    }
}

/// Plays the simulation of the failure in table row `index`, or returns the reason why it cannot be simulated.
fn simulate_failure_row(host: &Host, known: &SharedAnalysis, index: usize) -> Result<(), LocalizedText> {
    let row = &known.0.tolerance_table.rows[index];
    let run = known.0.cluster.run(&row.steps, row.leader)?;
    host.perform(Open::Scenario(Box::new(run), None));
    host.perform(Playback::Play);
    // On a phone, the diagram is above the table.
    dom::query_selector(".page").inspect(|page| page.set_scroll_top(0));
    Ok(())
}

/// Renders text with each HTTPS URL as a link. Never pass text that contains user-supplied names.
fn render_with_links(text: &str) -> Html {
    let Some((before, after)) = text.find("https://").map(|at| text.split_at(at)) else {
        return render_inline_code(text);
    };
    let end = after.find(|c: char| !c.is_ascii_graphic()).unwrap_or(after.len());
    let address = after[..end].trim_end_matches(['.', ',']);
    html! {
        <>
            { render_inline_code(before) }
            <a href={address.to_owned()} target="_blank" rel="noreferrer">{ address }</a>
            { render_with_links(&after[address.len()..]) }
        </>
    }
}
