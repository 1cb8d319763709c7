//! Shows the trace with one line per event. The list follows the playhead, and can be searched or saved as a file.

use crate::controls::{ScrollAxis, Toggle, input_value, use_virtual_list};
use crate::host::sliced::{
    IncrementalTask, next_time_claim_holds, run_cache_key, run_time_sliced, use_time_sliced,
};
use crate::host::{Host, PanelProps};
use crate::platform::dom;
use crate::words::{self, localize};
use quorate::ask::{Export, TraceFormat};
use quorate::model::{Lang, NoticeLevel, Time};
use quorate::quorum::Rule;
use quorate::scenario::{Claim, TOLD_MAX};
use quorate::session::{Playback, Session};
use quorate::sim::{Record, RecordKind};
use quorate::view::TraceQuery;
use std::ops::Range;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The number of trace records searched between checks of the time budget.
const SEARCH_BATCH_SIZE: usize = 500;

/// Returns the range of records to list. This is the whole trace for an ordinary run, and a window around the
/// record `now` for a large run, because browsers cannot scroll through much longer lists.
fn listed_range(records: usize, now: usize) -> Range<usize> {
    const WINDOW_STEP_RECORDS: usize = TOLD_MAX / 2;
    let first = (now / WINDOW_STEP_RECORDS * WINDOW_STEP_RECORDS)
        .saturating_sub(WINDOW_STEP_RECORDS / 2)
        .min(records.saturating_sub(TOLD_MAX));
    first..records.min(first + TOLD_MAX)
}

/// Returns the indices of the listed records, omitting routine records if `hides_routine` is set.
fn visible_record_indices(session: &Session, listed: Range<usize>, hides_routine: bool) -> Vec<usize> {
    let (trace, spec) = (session.run().trace(), session.run().spec());
    let is_news = |record: &Record| {
        trace.notice(record, spec) > NoticeLevel::Routine && record.kind != RecordKind::Written
    };
    listed.filter(|index| !hides_routine || is_news(&trace.records()[*index])).collect()
}

/// Returns a task that finds the listed records that match a text query.
fn start_search_task(mut listed: Range<usize>, query: TraceQuery) -> IncrementalTask<Vec<usize>> {
    let mut found = Vec::new();
    Box::new(move |session| {
        let (trace, spec) = (session.run().trace(), session.run().spec());
        found.extend(
            listed
                .by_ref()
                .take(SEARCH_BATCH_SIZE)
                .filter(|index| query.matches_record(trace, &trace.records()[*index], spec)),
        );
        listed.is_empty().then(|| std::mem::take(&mut found))
    })
}

#[component]
pub(crate) fn TraceTab(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (hides_routine, typed) = (use_state(|| true), use_state(String::new));
    let query = if is_json_condition(&typed) { None } else { TraceQuery::read(&typed) };
    // `now` is the index of the first record after the playhead.
    let (run, now, records) = host.read(|session| {
        let trace = session.run().trace();
        (
            run_cache_key(session, session.run()),
            trace.records_until(session.frame().event),
            trace.records().len(),
        )
    });
    let (listed, is_searched) = (listed_range(records, now), query.is_some());
    let all = use_memo((run, listed.clone(), *hides_routine), |(_, listed, hides_routine)| {
        host.read(|session| visible_record_indices(session, listed.clone(), *hides_routine))
    });
    let key = (listed.clone(), (*typed).clone());
    let found = use_time_sliced(host, key, move |_| query.map(|query| start_search_task(listed, query)));
    let places = if is_searched { found } else { Some(all) };
    let note = match &places {
        None => words::TRACE_SEARCHING,
        Some(_) if is_searched => words::TRACE_NONE,
        Some(_) => words::TRACE_EMPTY,
    };
    let places = places.unwrap_or_default();
    let past = places.partition_point(|index| *index < now);
    let list = use_virtual_list(ScrollAxis::Vertical, places.len(), 1, Some(past.saturating_sub(1)));
    let line = |row: usize| {
        let record = places[row];
        let (text, is_notable) = host.read(|session| {
            let (trace, spec) = (session.run().trace(), session.run().spec());
            let record = &trace.records()[record];
            (
                with_twin_names(&trace.line(record, spec), session.run().rule()),
                trace.notice(record, spec) == NoticeLevel::Notable,
            )
        });
        let (host, is_now) = (host.clone(), row + 1 == past);
        let onclick = Callback::from(move |_: MouseEvent| host.perform(Playback::SeekRecord(record)));
        let class = classes!(
            "trace-line",
            (row >= past).then_some("future"),
            is_now.then_some("now"),
            is_notable.then_some("notable"),
        );
        html! {
            <li key={record} aria-posinset={(row + 1).to_string()} aria-setsize={places.len().to_string()}>
                <button type="button" {class} aria-current={is_now.then_some("true")} {onclick}><span>{ text }</span></button>
            </li>
        }
    };
    let follow = {
        let list = list.clone();
        Callback::from(move |()| list.resume_following())
    };
    let switch = {
        let (hides_routine, follow) = (hides_routine.setter(), follow.clone());
        Callback::from(move |on| {
            hides_routine.set(on);
            follow.emit(());
        })
    };
    let title = words::TRACE_TITLE.get(lang);
    html! {
        <section class="part listing trace" aria-label={title}>
            <TraceSearchBox host={host.clone()} {lang} typed={typed.clone()} on_found={&follow} />
            <div class="part-head">
                <button class="btn small" type="button" onclick={follow.reform(|_: MouseEvent| ())}>{ words::BACK_TO_NOW.get(lang) }</button>
                <Toggle label={words::FOLD_ROUTINE.get(lang)} on={*hides_routine} on_switch={switch} />
            </div>
            if places.is_empty() {
                <p class="hint">{ note.get(lang) }</p>
            } else {
                { list.view("trace-lines", title, html! { <ol>{ for list.rendered_range.clone().map(line) }</ol> }) }
            }
            <SaveTraceButtons ..props.clone() />
        </section>
    }
}

/// Returns whether the search input is a JSON condition on the run, such as `{"role": "leader"}`, rather than a
/// text query.
fn is_json_condition(typed: &str) -> bool {
    typed.trim_start().starts_with('{')
}

#[derive(Clone, PartialEq, Properties)]
struct TraceSearchBoxProps {
    host: Host,
    lang: Lang,
    typed: UseStateHandle<String>,
    /// Called when the query changes, and when the playhead has moved to a match.
    on_found: Callback<()>,
}

/// A search box that jumps to the next trace event matching a text query, or to the time when a JSON condition on
/// the run becomes true.
#[component]
fn TraceSearchBox(props: &TraceSearchBoxProps) -> Html {
    let TraceSearchBoxProps { host, lang, typed, on_found } = props.clone();
    let said = use_state(String::new);
    let oninput = {
        let (typed, said, on_found) = (typed.setter(), said.setter(), on_found.clone());
        Callback::from(move |event: InputEvent| {
            typed.set(input_value(&event));
            on_found.emit(());
            said.set(String::new());
        })
    };
    let go = |on: bool| {
        let (host, typed, said, on_found) = (host.clone(), (*typed).clone(), said.setter(), on_found.clone());
        Callback::from(move |()| {
            let (host, typed, said, on_found) = (host.clone(), typed.clone(), said.clone(), on_found.clone());
            spawn_local(async move {
                let found = if is_json_condition(&typed) {
                    find_claim_match(&host, &typed, lang).await
                } else {
                    find_text_match(&host, &typed, on, lang).await
                };
                match found {
                    Ok(action) => {
                        said.set(String::new());
                        host.perform(Playback::Pause);
                        host.perform(action);
                        on_found.emit(());
                    }
                    Err(why) => said.set(why),
                }
            });
        })
    };
    let onsubmit = go(true).reform(|event: SubmitEvent| event.prevent_default());
    let back = go(false).reform(|_: MouseEvent| ());
    let nothing = typed.trim().is_empty();
    let examples = host.read(|session| {
        let scenario = session.focused().scenario();
        let claims = Claim::examples(scenario.entry, Time(scenario.duration.0))
            .into_iter()
            .filter(|claim| claim.at_most.is_none());
        let claims = claims.map(|claim| claim.to_json(scenario));
        let spec = scenario.spec();
        let nodes = quorate::model::NodeId::all(scenario.instances())
            .take(SUGGESTED_NODES_MAX)
            .map(|node| node.to_string());
        let messages = spec.messages.iter().map(|message| message.name.to_owned());
        let rules = spec.rules.iter().map(|rule| rule.name.to_owned());
        claims.chain(nodes).chain(messages).chain(rules).collect::<Vec<_>>()
    });
    html! {
        <>
            <form class="claim-form" {onsubmit}>
                <input
                    type="search"
                    class="text-box"
                    list="trace-examples"
                    aria-label={words::TRACE_FIND.get(lang)}
                    placeholder={words::TRACE_FIND.get(lang)}
                    title={words::TRACE_FIND_HELP.get(lang)}
                    spellcheck="false"
                    autocomplete="off"
                    autocapitalize="off"
                    value={(*typed).clone()}
                    {oninput}
                />
                <button class="btn small" type="submit" disabled={nothing}>{ words::TRACE_NEXT.get(lang) }</button>
                <button class="btn small" type="button" disabled={nothing || is_json_condition(&typed)} onclick={back}>{ words::TRACE_LAST.get(lang) }</button>
                <datalist id="trace-examples">{ for examples.into_iter().map(|example| html! { <option key={example.clone()} value={example.clone()} /> }) }</datalist>
            </form>
            <p class="trouble" role="status">{ (*said).clone() }</p>
        </>
    }
}

/// The maximum number of node names among the search suggestions.
const SUGGESTED_NODES_MAX: usize = 9;

/// Returns an action that seeks to the next time at which the JSON condition in `typed` becomes true, or an error
/// message.
async fn find_claim_match(host: &Host, typed: &str, lang: Lang) -> Result<Playback, String> {
    let claim = host.read(|session| Claim::from_json(typed, session.focused().scenario()));
    let next =
        next_time_claim_holds(host, claim.map_err(|error| error.sentence(lang))?, Session::focused).await;
    // Show no message if another scenario has been opened meanwhile.
    next.ok_or_else(String::new)?.map(Playback::Seek).ok_or_else(|| words::TRACE_NEVER.get(lang).to_owned())
}

/// Returns an action that seeks to the next or previous event matching a text query, or an error message.
async fn find_text_match(host: &Host, typed: &str, on: bool, lang: Lang) -> Result<Playback, String> {
    let nothing = || {
        localize(
            if on { words::TRACE_NONE_LATER } else { words::TRACE_NONE_EARLIER },
            lang,
            &[("words", typed)],
        )
    };
    let query = TraceQuery::read(typed).ok_or_else(nothing)?;
    // Skip the records of the current event.
    let mut from = host.read(|session| {
        let (trace, event) = (session.run().trace(), session.frame().event);
        if on {
            Some(trace.records_until(event))
        } else {
            trace.records_until(event.saturating_sub(1)).checked_sub(1)
        }
    });
    let mut step = |session: &Session| {
        let Some(here) = from else { return Some(None) };
        let found = query.find(session.run().trace(), session.run().spec(), here, on, SEARCH_BATCH_SIZE);
        found.map_err(|next| from = next).ok().map(Some)
    };
    run_time_sliced(|| host.read(&mut step)).await.map(Playback::SeekRecord).ok_or_else(nothing)
}

/// Buttons that save the whole trace as a file.
#[component]
fn SaveTraceButtons(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props.clone();
    let is_busy = use_state(|| false);
    let button = |(format, _, ending): (TraceFormat, &'static str, &'static str)| {
        let name = match format {
            TraceFormat::Text => words::SAVE_TEXT.get(lang),
            TraceFormat::Json => "JSON",
            TraceFormat::Csv => "CSV",
            TraceFormat::ShiViz => "ShiViz",
        };
        let (host, is_busy) = (host.clone(), is_busy.clone());
        let disabled = *is_busy;
        let onclick = Callback::from(move |_: MouseEvent| {
            let (host, is_busy) = (host.clone(), is_busy.setter());
            is_busy.set(true);
            spawn_local(async move {
                export_trace(&host, format, ending, lang).await;
                is_busy.set(false);
            });
        });
        html! { <button key={ending} class="text-button" type="button" {disabled} {onclick}>{ name }</button> }
    };
    html! { <p class="hint save-trace">{ words::SAVE_TRACE.get(lang) }{ for TraceFormat::ALL.map(button) }</p> }
}

/// The number of trace records exported between checks of the time budget.
const EXPORT_BATCH_SIZE: usize = 500;

/// Exports the trace in time slices and downloads it. The export restarts if the run changes meanwhile.
async fn export_trace(host: &Host, format: TraceFormat, ending: &str, lang: Lang) {
    let mut digest = None;
    let (mut export, pieces) = (Export::new(format, lang), js_sys::Array::new());
    let mut step = |session: &Session| {
        let run = session.run();
        let now = run.trace().digest();
        if digest.replace(now).is_some_and(|before| before != now) {
            export = Export::new(format, lang);
            pieces.set_length(0);
        }
        let mut piece = String::new();
        let has_more = session.computing().is_some()
            || export.write(run.trace(), run.spec(), EXPORT_BATCH_SIZE, &mut piece);
        if !piece.is_empty() {
            pieces.push(&piece.into());
        }
        (!has_more).then_some(())
    };
    run_time_sliced(|| host.read(&mut step)).await;
    let title = host.read(|session| words::scenario_title(session, lang));
    let _ = dom::save_file_chunks(
        &dom::file_name(&format!("{} {title}", words::TAB_TRACE.get(lang)), ending),
        "text/plain",
        &pieces,
    );
}

/// Rewrites a trace line so that each twin (a Byzantine node's second instance) is named after its original, as in
/// `S1′`, instead of by its own ID.
fn with_twin_names(line: &str, rule: &Rule) -> String {
    let named = |word: &str| {
        let node = rule.twins().find(|(_, twin)| twin.to_string() == word);
        node.map_or_else(|| word.to_owned(), |(node, _)| format!("{node}′"))
    };
    line.split(' ').map(named).collect::<Vec<_>>().join(" ")
}
