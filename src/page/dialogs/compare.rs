//! Runs one scenario with several protocols, and fills in a comparison table as the results arrive.

use super::search::{
    SearchProps, cancel_button, render_icon_button, render_result_buttons, render_search_outcome,
    render_search_title, screen_reader_status, search_open_scenario, use_form_state,
};
use crate::controls::icons::Icon;
use crate::controls::progress::render_progress_bar;
use crate::controls::{Toggle, edit_state};
use crate::host::searches::{BackgroundSearch, SearchKind, SearchStatus, use_searches};
use crate::words::{self, compare as texts, format_count, localize};
use quorate::catalogue::{self, Entry, PROTOCOLS, Problem};
use quorate::compare::{Downtime, RunMetrics};
use quorate::model::{Lang, PropertySpec, Text};
use quorate::scenario::{Scenario, to_json};
use quorate::session::SetupEdit;
use quorate::task::{CompareReport, CompareRequest, TaskReport, TaskRequest};
use yew::prelude::*;

#[component]
pub(crate) fn CompareTab(props: &SearchProps) -> Html {
    use_searches(&props.searches);
    let lang = props.panel.lang;
    let same = props.panel.host.read(|session| comparable_protocol_flags(session.scenario()));
    let chosen = use_form_state(&props.panel.host, "protocols", || same.clone());
    let search = props.searches.get(SearchKind::CompareProtocols);
    let is_running = search.as_ref().is_some_and(|search| search.status == SearchStatus::Running);
    let start = {
        let (searches, host, chosen) = (props.searches.clone(), props.panel.host.clone(), chosen.clone());
        Callback::from(move |_: MouseEvent| {
            let document = host.read(|session| to_json(session.scenario()));
            let picked = PROTOCOLS.iter().zip(chosen.iter()).filter(|(_, on)| **on);
            // A script is not in the catalogue, so it is always included.
            let own = host.read(|session| session.scenario().script().map(|_| quorate::script::ID));
            let protocols =
                own.into_iter().chain(picked.map(|(entry, _)| entry.spec.id)).map(str::to_owned).collect();
            let request = TaskRequest::Compare(CompareRequest { document, protocols });
            search_open_scenario(&host, &searches, SearchKind::CompareProtocols, request);
        })
    };
    let toggle = |(index, entry): (usize, &'static Entry)| {
        let on_switch = edit_state(&chosen, move |chosen, on: bool| chosen[index] = on);
        html! { <li key={entry.spec.id}><Toggle label={entry.spec.name.get(lang)} on={chosen[index]} {on_switch} /></li> }
    };
    let preset = |name: Text, list: Vec<bool>| {
        let chosen = chosen.clone();
        let click = Callback::from(move |_: MouseEvent| chosen.set(list.clone()));
        html! { <button class="text-button" type="button" onclick={click}>{ name.get(lang) }</button> }
    };
    let name = if search.is_none() { texts::COMPARE_START } else { texts::COMPARE_AGAIN };
    html! {
        <div class="search-body">
            <p class="lead">{ texts::COMPARE_LEAD.get(lang) }{ " " }{ texts::COMPARE_HANDS.get(lang) }</p>
            <div class="part-head">
                <h3>{ texts::COMPARE_WHICH.get(lang) }</h3>
                <span>
                    { preset(texts::COMPARE_ALIKE, same) }
                    { preset(texts::COMPARE_ALL, vec![true; PROTOCOLS.len()]) }
                    { preset(texts::COMPARE_NONE, vec![false; PROTOCOLS.len()]) }
                </span>
            </div>
            <ul class="compare-pick">{ for PROTOCOLS.iter().enumerate().map(toggle) }</ul>
            <div class="search-line">
                // The button stays the same element, so that it keeps the focus when its meaning changes.
                { if is_running { cancel_button(props, SearchKind::CompareProtocols) } else { render_icon_button(lang, name, Icon::Play, search.is_none(), start) } }
            </div>
            <div>{ search.map(|search| render_search_outcome(props, &search, render_status)) }</div>
        </div>
    }
}

/// Returns a flag for each protocol, which is set if the scenario runs that protocol or the protocol solves the
/// same problem. The problem is the first one that the scenario's protocol shares with any other protocol.
fn comparable_protocol_flags(scenario: &Scenario) -> Vec<bool> {
    let is_shared = |problem: &&Problem| {
        PROTOCOLS.iter().any(|other| other != scenario.entry && other.about.solves.contains(problem))
    };
    let problem = scenario.entry.about.solves.iter().find(is_shared);
    let beside = scenario.beside.as_ref().map(|beside| beside.entry);
    let is_same = |entry: &'static Entry| {
        entry == scenario.entry
            || Some(entry) == beside
            || problem.is_some_and(|problem| entry.about.solves.contains(problem))
    };
    PROTOCOLS.iter().map(is_same).collect()
}

fn render_status(props: &SearchProps, search: &BackgroundSearch) -> Html {
    let lang = props.panel.lang;
    let Some(TaskReport::Compare(report)) = search.report.as_deref() else { return html! { <div /> } };
    let is_running = search.status == SearchStatus::Running;
    let done = report.rows.iter().filter(|(_, figures)| figures.is_some()).count();
    let status = if is_running {
        texts::COMPARE_GOING.get(lang).to_owned()
    } else if done == report.rows.len() {
        localize(texts::COMPARE_DONE, lang, &[("n", &done.to_string())])
    } else {
        texts::COMPARE_ENDED.get(lang).to_owned()
    };
    let table = |report: &TaskReport| {
        if let TaskReport::Compare(report) = report { report.table.clone() } else { Vec::new() }
    };
    html! {
        <div class="search-state">
            { screen_reader_status(&status) }
            { render_search_title(search, lang) }
            <p class="search-said" aria-hidden="true">{ status.clone() }</p>
            <div class="search-line">{ is_running.then(|| render_progress_bar(lang, texts::COMPARE, Some(f64::from(report.part) / 1e3))) }</div>
            { render_table(props, report) }
            if !is_running { { render_result_buttons(search, texts::COMPARE, table, lang) } }
        </div>
    }
}

/// The heading and optional help text of each column.
const COLUMNS: [(Text, Option<Text>); 10] = [
    (texts::COL_ANSWERED, Some(texts::HELP_ANSWERED)),
    (texts::COL_REFUSED, Some(texts::HELP_REFUSED)),
    (texts::COL_STALE, Some(texts::HELP_STALE)),
    (texts::COL_LOST, Some(texts::HELP_LOST)),
    (texts::COL_OUTAGES, Some(texts::HELP_OUTAGES)),
    (texts::COL_LATENCY, Some(texts::HELP_LATENCY)),
    (texts::COL_ROUNDS, Some(texts::HELP_ROUNDS)),
    (texts::COL_MESSAGES, Some(texts::HELP_MESSAGES)),
    (texts::COL_BYTES, Some(texts::HELP_BYTES)),
    (texts::COL_BROKEN, None),
];

fn render_table(props: &SearchProps, CompareReport { rows, downtimes, .. }: &CompareReport) -> Html {
    let lang = props.panel.lang;
    let open = props.panel.host.read(|session| session.scenario().entry);
    let find = |id: &str| if id == open.spec.id { Some(open) } else { catalogue::find(id) };
    let known = rows.iter().enumerate();
    let known = known
        .filter_map(|(index, (id, figures))| Some((find(id)?, figures.as_ref().zip(downtimes.get(index)))));
    let head = COLUMNS.iter().map(
        |(name, help)| html! { <th key={name.en} scope="col" title={help.map(|help| help.get(lang))}>{ name.get(lang) }</th> },
    );
    let corner =
        std::iter::once(html! { <th key="corner" scope="col">{ texts::COL_PROTOCOL.get(lang) }</th> });
    let helps = COLUMNS.iter().filter_map(|(name, help)| {
        let help = (*help)?.get(lang);
        Some(html! { <div key={name.en}><dt>{ name.get(lang) }</dt><dd>{ help }</dd></div> })
    });
    html! {
        <>
            <div class="compare-scroll" tabindex="0" role="group" aria-label={texts::COMPARE.get(lang)}>
                <table class="compare">
                    <thead><tr>{ for corner.chain(head) }</tr></thead>
                    <tbody>{ for known.map(|(entry, figures)| render_protocol_row(props, entry, figures)) }</tbody>
                </table>
            </div>
            if props.panel.host.read(|session| session.scenario().has_starting_state()) {
                <p class="hint">{ quorate::scenario::state::PARTIAL_SUPPORT_NOTE.get(lang) }</p>
            }
            <details class="fold"><summary><h3>{ texts::COMPARE_NOTE.get(lang) }</h3></summary><dl class="compare-notes">{ for helps }</dl></details>
        </>
    }
}

fn render_protocol_row(
    props: &SearchProps,
    entry: &'static Entry,
    figures: Option<(&RunMetrics, &Downtime)>,
) -> Html {
    let lang = props.panel.lang;
    let name = entry.spec.name.get(lang);
    let open = {
        let (host, on_close) = (props.panel.host.clone(), props.on_close.clone());
        Callback::from(move |_: MouseEvent| {
            // The open protocol cannot be shown side by side with itself.
            let own = host.read(|session| session.scenario().entry == entry);
            host.perform(SetupEdit::Beside((!own).then_some(entry)));
            on_close.emit(());
            // The Watch view shows only one of the two runs.
            if !own && host.is_narrated() {
                host.show_diagram();
            }
        })
    };
    let label = localize(texts::SIDE_BY_SIDE_NAME, lang, &[("protocol", name)]);
    let head = html! {
        <th key="name" scope="row"><button class="plain" type="button" title={label.clone()} aria-label={label} onclick={open}>{ name }</button></th>
    };
    let cells: Vec<Html> = match figures {
        None => vec![html! { <td key="none" class="faint" colspan="10">{ "…" }</td> }],
        Some((figures, downtime)) => {
            let scenario = props.panel.host.read(|session| session.scenario().with_protocol(entry));
            let cells = format_metric_cells(figures, *downtime, &scenario, lang).into_iter().zip(COLUMNS);
            cells
                .map(|((text, class), (column, _))| html! { <td key={column.en} class={class}>{ text }</td> })
                .collect()
        }
    };
    html! { <tr key={entry.spec.id}>{ for std::iter::once(head).chain(cells) }</tr> }
}

fn format_metric_cells(
    figures: &RunMetrics,
    downtime: Downtime,
    scenario: &Scenario,
    lang: Lang,
) -> Vec<(String, &'static str)> {
    let (entry, plan) = (scenario.entry, scenario.plan());
    let number = |n: u32| format_count(n.into());
    let bad = |n: u32| (number(n), if n > 0 { "bad" } else { "" });
    let latencies = figures.format_latencies(words::format_span);
    let latency = latencies.map_or_else(|| "–".to_owned(), |[median, p95]| format!("{median} ({p95})"));
    let rounds =
        figures.in_a_row.map_or_else(|| "–".to_owned(), |row| words::format_number(f64::from(row) / 2.0, 1));
    let broken: Vec<&PropertySpec> = entry
        .property_specs()
        .into_iter()
        .filter(|(_, word)| figures.violations.iter().any(|id| id == word.id))
        .map(|(_, word)| word)
        .collect();
    // A violation counts as a defect only if the protocol guarantees the property.
    let is_guaranteed = entry.tolerates(&plan)
        && broken.iter().any(|word| {
            entry.unpromised(word.id).is_none()
                && entry.unmet_condition(word.id, &plan, &scenario.settings).is_none()
        });
    let broken: Vec<&str> = broken.into_iter().map(|word| word.name.get(lang)).collect();
    let broken = if figures.cut_short {
        (texts::CUT_SHORT_ROW.get(lang).to_owned(), "bad")
    } else if broken.is_empty() {
        (texts::NOTHING_BROKE.get(lang).to_owned(), "")
    } else {
        let names = broken.join(lang.marks().semicolon);
        (names, if is_guaranteed { "bad" } else { "later" })
    };
    // The run does not have to be simulated to know which checks do not apply.
    let skipped = if plan.rule.liars().is_empty() { 0 } else { scenario.run().undecided().len() };
    let broken = (words::findings::append_count(words::AND_UNCHECKED, broken.0, skipped, lang), broken.1);
    let [own, least, most] =
        [downtime.own, downtime.range.0, downtime.range.1].map(|us| (us + 500) / 1_000 * 1_000);
    let range =
        if least == most { String::new() } else { format!(" ({})", words::format_span_range(least, most)) };
    let downtime_text = words::format_span(own) + &range;
    let downtime_text = if downtime.spares_leader && own == 0 {
        localize(texts::LEADER_SPARED, lang, &[("time", &downtime_text)])
    } else {
        downtime_text
    };
    vec![
        (format!("{} / {}", number(figures.answered), number(figures.asked)), ""),
        (number(figures.refused), if figures.refused > 0 { "later" } else { "" }),
        bad(figures.stale),
        figures.lost.map_or_else(|| ("–".to_owned(), "faint"), bad),
        (downtime_text, if downtime.own > 0 { "later" } else { "" }),
        (latency, ""),
        (rounds, ""),
        (format!("{} + {}", number(figures.messages), number(figures.with_clients)), ""),
        (format_count(figures.bytes), ""),
        broken,
    ]
}
