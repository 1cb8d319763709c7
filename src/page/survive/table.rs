//! The table of losses. A row plays its run.

use super::{Known, folded, words};
use crate::controls::with_code;
use crate::host::Host;
use crate::platform::dom;
use crate::words::say;
use quorate::model::Lang;
use quorate::scenario::Words;
use quorate::session::Action;
use quorate::survive::{Answer, Row};
use yew::prelude::*;

/// The number of rows that an embed shows before the fold.
const EMBEDDED_ROWS: usize = 4;

#[derive(PartialEq, Properties)]
pub(super) struct TableProps {
    pub(super) host: Host,
    pub(super) known: Known,
    /// The row whose run is open.
    pub(super) shown: Option<usize>,
    pub(super) lang: Lang,
}

#[component]
pub(super) fn Table(props: &TableProps) -> Html {
    let TableProps { host, known, lang, .. } = props;
    let lang = *lang;
    // Several rows may have the same run, and some clusters have none.
    let picked = use_state(|| None::<(Known, usize)>);
    // The row that was pressed last, if it has no run, and why.
    let refused = use_state(|| None::<(Known, usize, Words)>);
    let (cluster, rows) = (&known.0.cluster, &known.0.survey.rows);
    let is_open = |place: &usize| {
        known.0.model.is_err() || host.read(|session| cluster.shows(session.scenario(), &rows[*place]))
    };
    let own = picked.as_ref().filter(|(of, _)| of == known).map(|(_, place)| *place);
    let shown = own.filter(is_open).or(props.shown);
    // The rows keep their order when the reader picks another one.
    let opening = *use_memo(known.clone(), |_| props.shown);
    let mut order: Vec<usize> = (0..rows.len()).collect();
    let is_folded = host.is_embedded() && rows.len() > EMBEDDED_ROWS + 1;
    if is_folded {
        order.sort_by_cached_key(|place| if opening == Some(*place) { 0 } else { rank(&rows[*place]) });
    }
    let (first, rest) = order.split_at(if is_folded { EMBEDDED_ROWS } else { rows.len() });
    let line = |&place: &usize| {
        let row = &rows[place];
        let lacks = refused.as_ref().filter(|(of, own, _)| of == known && *own == place);
        let (host, known, picked, refused) = (host.clone(), known.clone(), picked.clone(), refused.clone());
        let onclick = Callback::from(move |_| {
            picked.set(Some((known.clone(), place)));
            let why = play(&host, &known, place).err().filter(|_| known.0.model.is_ok());
            refused.set(why.map(|why| (known.clone(), place, why)));
        });
        let loses = row.loses_writes == Answer::Yes;
        let (class, mark) = match row.outcome.writes {
            Answer::Yes if row.is_split_brain || loses => ("open", "!"),
            Answer::Yes => ("good", "✓"),
            Answer::No => ("bad", "✕"),
            Answer::Depends | _ => ("open", "?"),
        };
        let begins = !is_folded && place > 0 && rows[place - 1].group != row.group;
        html! {
            <li key={place} class={classes!(begins.then_some("begins"))}>
                <button type="button" aria-pressed={(shown == Some(place)).to_string()} {onclick}>
                    <span>{ row.lost.get(lang) }</span>
                    <b {class}><span aria-hidden="true">{ mark }{ "\u{a0}" }</span>{ row.verdict.get(lang) }</b>
                    if !row.data.get(lang).is_empty() {
                        <small class={classes!("survive-data", loses.then_some("bad"))}>{ row.data.get(lang) }</small>
                    }
                    if shown == Some(place) || lacks.is_some() {
                        <small>{ row.why.get(lang) }{ lang.marks().space }{ with_code(row.data_why.get(lang)) }</small>
                    }
                </button>
                if let Some((.., why)) = lacks { <p class="survive-no-run" role="alert">{ why.get(lang) }</p> }
            </li>
        }
    };
    let more = say(words::MORE_ROWS, lang, &[("n", &rest.len().to_string())]);
    html! {
        <div class="survive-table">
            <p aria-hidden="true"><span>{ words::IF_LOST.get(lang) }</span><span>{ words::THEN.get(lang) }</span></p>
            <ul aria-label={words::ROWS.get(lang)}>{ for first.iter().map(line) }</ul>
            if is_folded {
                { folded(host, &more, html! { <ul>{ for rest.iter().map(line) }</ul> }) }
            }
        </div>
    }
}

/// Ranks failures that endanger data first, then those that may stop writes, then harmless ones.
fn rank(row: &Row) -> u64 {
    if row.is_split_brain || row.loses_writes == Answer::Yes {
        1
    } else if row.outcome.writes == Answer::Yes {
        3
    } else {
        2
    }
}

/// Plays the run of a row, or says why it has none.
fn play(host: &Host, known: &Known, place: usize) -> Result<(), Words> {
    let row = &known.0.survey.rows[place];
    let run = known.0.cluster.run(&row.steps, row.leader)?;
    host.act(Action::Open(Box::new(run), None));
    host.act(Action::Play);
    // On a phone the picture is above the table.
    let page = dom::document().and_then(|document| document.query_selector(".page").ok().flatten());
    page.inspect(|page| page.set_scroll_top(0));
    Ok(())
}
