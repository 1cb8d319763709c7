//! The tab for finding a counterexample. It tries random schedules based on the open scenario, and shrinks the
//! first one that violates a property.

use super::search::{
    CopyButton, SearchProps, SearchStat, cancel_button, elapsed_time_stat, format_rate, render_icon_button,
    render_search_outcome, render_search_title, render_skipped_checks, render_stats, screen_reader_status,
    search_open_scenario, use_form_state,
};
use crate::controls::SegmentedControl;
use crate::controls::icons::{Icon, icon};
use crate::controls::progress::render_progress_bar;
use crate::host::Host;
use crate::host::searches::{BackgroundSearch, SearchKind, SearchStatus, Searches, use_searches};
use crate::platform::dom;
use crate::words::{self, format_count, localize, search as texts};
use quorate::model::{Lang, Text, Time};
use quorate::scenario::{Scenario, from_json, to_json, to_json_pretty, to_link};

use quorate::search::as_test;
use quorate::session::{Open, Playback};
use quorate::task::{
    CounterexampleSize, FindPhase, FindReport, FindRequest, FoundCounterexample, TaskReport, TaskRequest,
};
use yew::prelude::*;

/// The options for the maximum number of schedules to try.
const SCHEDULE_LIMITS: [u64; 3] = [2_000, 20_000, 100_000];
const DEFAULT_SCHEDULE_LIMIT_INDEX: usize = 1;

#[component]
pub(crate) fn FindTab(props: &SearchProps) -> Html {
    use_searches(&props.searches);
    let lang = props.panel.lang;
    let limit = use_form_state(&props.panel.host, "limit", || {
        if has_scripted_nodes(props) { 0 } else { DEFAULT_SCHEDULE_LIMIT_INDEX }
    });
    let search = props.searches.get(SearchKind::FindCounterexample);
    let start = {
        let (searches, host, limit) = (props.searches.clone(), props.panel.host.clone(), *limit);
        Callback::from(move |_: MouseEvent| {
            start_search(&host, &searches, SCHEDULE_LIMITS[limit], Scenario::untold)
        })
    };
    use_auto_open_counterexample(props, search.as_ref());
    let is_running = search.as_ref().is_some_and(|search| search.status == SearchStatus::Running);
    let options = SCHEDULE_LIMITS.map(|n| AttrValue::from(format_count(n))).to_vec();
    let name = if search.is_none() { texts::FIND_START } else { texts::FIND_AGAIN };
    let primary = search.as_ref().is_none_or(|one| counterexample_of(one).is_none());
    html! {
        <div class="search-body">
            <p class="lead">{ texts::FIND_LEAD.get(lang) }</p>
            <div>{ search.is_none().then(|| render_search_scope(props)) }</div>
            <p class="hint" hidden={!(is_running && props.searches.auto_opens_counterexample())}>{ texts::FIND_OPENS.get(lang) }</p>
            <div class="search-form">
                <div class="row wrap">
                    <span class="row-label">{ texts::FIND_LIMIT.get(lang) }</span>
                    <SegmentedControl label={texts::FIND_LIMIT.get(lang)} {options} chosen={Some(*limit)} on_pick={limit.setter()} />
                    // The button stays the same element, so that it keeps the focus when its meaning changes.
                    { if is_running { cancel_button(props, SearchKind::FindCounterexample) } else { render_icon_button(lang, name, Icon::Search, primary, start) } }
                </div>
            </div>
            <div>{ search.map(|search| render_search_outcome(props, &search, render_status)) }</div>
        </div>
    }
}

/// Returns whether the nodes are scripts, which are slow to search and have no flaws to enable.
fn has_scripted_nodes(props: &SearchProps) -> bool {
    props.panel.host.read(|session| session.focused().scenario().script().is_some())
}

/// Starts a search based on the open scenario, after transforming it with `prepare`.
fn start_search(host: &Host, searches: &Searches, schedules: u64, prepare: fn(&Scenario) -> Scenario) {
    let document = host.read(|session| to_json(&prepare(session.focused().scenario())));
    let last = searches.get(SearchKind::FindCounterexample);
    let seed = next_seed(last.as_ref().map(|last| &*last.request), &document);
    let request = TaskRequest::Find(FindRequest { document, seed, schedules });
    search_open_scenario(host, searches, SearchKind::FindCounterexample, request);
}

/// Starts a search whose counterexample opens automatically if the dialog is still open. In a Byzantine
/// fault-tolerant protocol, nodes with enough votes to fork the log are first made Byzantine.
pub(crate) fn find_and_open_counterexample(host: &Host, searches: &Searches) {
    searches.set_auto_open_counterexample(true);
    start_search(host, searches, SCHEDULE_LIMITS[DEFAULT_SCHEDULE_LIMIT_INDEX], |scenario| {
        let byzantine_nodes = scenario
            .spec()
            .byzantine
            .and_then(|_| scenario.forkers(&scenario.halting_and_forking_nodes()))
            .filter(|byzantine_nodes| scenario.has_room_for(*byzantine_nodes));
        byzantine_nodes
            .map_or_else(|| scenario.untold(), |byzantine_nodes| scenario.with_liars(byzantine_nodes))
    });
}

/// Opens the counterexample found by [`find_and_open_counterexample`], paused at the violation. It is played from the start
/// instead in a narrated view, or if it is a Byzantine fork, which takes few steps. Nothing opens after the dialog
/// is closed, because that would interrupt the user.
#[hook]
fn use_auto_open_counterexample(props: &SearchProps, search: Option<&BackgroundSearch>) {
    let searches = props.searches.clone();
    use_effect_with((), move |()| move || searches.set_auto_open_counterexample(false));
    let done = search
        .filter(|search| search.status == SearchStatus::Done && props.searches.auto_opens_counterexample());
    let failure = done.and_then(counterexample_of).map(|found| (found.document.clone(), Time(found.at_us)));
    let host = props.panel.host.clone();
    use_effect_with(failure, move |failure| {
        if let Some((document, at)) = failure
            && let Ok(scenario) = from_json(document)
        {
            let (at, action, text) = match host.is_narrated() || scenario.spec().byzantine.is_some() {
                true => (Time(0), Playback::Play, texts::FIND_PLAYS),
                false => (*at, Playback::Pause, texts::FIND_OPENED),
            };
            host.perform(Open::Scenario(Box::new(scenario), Some(at)));
            host.perform(action);
            if host.is_narrated() {
                host.show_watch_view()
            } else {
                host.show_diagram()
            }
            host.notify(text.get(host.lang()));
        }
    });
}

/// Returns the seed for the next search, so that repeating a search on the same scenario tries different schedules.
fn next_seed(last: Option<&TaskRequest>, document: &str) -> u64 {
    if let Some(TaskRequest::Find(order)) = last
        && order.document == document
    {
        return order.seed + 1;
    }
    0
}

fn counterexample_of(search: &BackgroundSearch) -> Option<&FoundCounterexample> {
    let Some(TaskReport::Find(report)) = search.report.as_deref() else { return None };
    report.found.as_ref()
}

/// Renders a list of what the counterexample search varies between its random schedules, and what it keeps fixed.
fn render_search_scope(props: &SearchProps) -> Html {
    let lang = props.panel.lang;
    let flaws = props.panel.host.read(|session| {
        let scenario = session.focused().scenario();
        let on = scenario.spec().flaws.iter().filter(|flaw| scenario.settings.flaw(flaw.id));
        on.map(|flaw| flaw.name.get(lang)).collect::<Vec<_>>()
    });
    let flaws = if flaws.is_empty() {
        texts::FIND_NO_FLAW.get(lang).to_owned()
    } else {
        let names = flaws.join(lang.marks().list);
        localize(texts::FIND_FLAWS, lang, &[("names", &names)])
    };
    html! {
        <ul class="plain-list">
            <li>{ texts::FIND_VARIES.get(lang) }</li>
            <li>{ texts::FIND_KEEPS.get(lang) }</li>
            <li hidden={has_scripted_nodes(props)}>{ flaws }</li>
        </ul>
    }
}

fn render_status(props: &SearchProps, search: &BackgroundSearch) -> Html {
    let lang = props.panel.lang;
    let Some(TaskReport::Find(report)) = search.report.as_deref() else {
        let words = if search.status == SearchStatus::Running { texts::STARTING } else { texts::CANCELLED };
        return html! {
            <div>
                { screen_reader_status(words.get(lang)) }
                <p class="hint">{ words.get(lang) }</p>
            </div>
        };
    };
    let is_running = search.status == SearchStatus::Running;
    let (status, part) = match (is_running, report.stage, &report.found) {
        (true, FindPhase::Searching, _) => {
            (texts::FIND_GOING, Some(report.tried as f64 / report.limit.max(1) as f64))
        }
        (true, FindPhase::Shrinking | FindPhase::Over, _) => (texts::FIND_SHRINKING, None),
        (false, _, Some(_)) => (texts::FIND_FOUND, None),
        (false, FindPhase::Over, None) => (texts::FIND_NOTHING, None),
        (false, FindPhase::Searching | FindPhase::Shrinking, None) => (texts::FIND_CANCELLED, None),
    };
    let status = localize(status, lang, &[("n", &format_count(report.tried))]);
    html! {
        <div class="search-state">
            { screen_reader_status(&status) }
            { render_search_title(search, lang) }
            <p class="search-said" aria-hidden="true">{ status.clone() }</p>
            <div class="search-line">{ is_running.then(|| render_progress_bar(lang, texts::FIND, part)) }</div>
            { render_search_stats(search, report, lang) }
            <div>{ render_skipped_checks(props) }</div>
            <div>{ report.found.as_ref().map(|found| render_counterexample(props, search, report, found)) }</div>
            <div>{ (report.found.is_none()).then(|| render_untested_rules(search, report, lang)) }</div>
        </div>
    }
}

fn render_search_stats(search: &BackgroundSearch, report: &FindReport, lang: Lang) -> Html {
    let fired = report.rules.saturating_sub(report.never.len() as u32);
    let rules = localize(texts::N_OF_M, lang, &[("n", &fired.to_string()), ("m", &report.rules.to_string())]);
    let mut list = vec![
        SearchStat(texts::TRIED, format_count(report.tried)),
        SearchStat(texts::PER_SECOND, format_rate(report.tried, search.last_progress_ms)),
        SearchStat(texts::RULES_FIRED, rules),
        elapsed_time_stat(search),
    ];
    if report.undecided > 0 {
        list.push(SearchStat(texts::FIND_UNDECIDED, format_count(report.undecided)));
    }
    if report.stage != FindPhase::Searching {
        list.push(SearchStat(texts::SHRINK_TRIES, format_count(report.tries)));
    }
    render_stats(lang, list)
}

/// Renders the protocol rules that did not fire in any schedule and were therefore not tested.
fn render_untested_rules(search: &BackgroundSearch, report: &FindReport, lang: Lang) -> Html {
    if search.status == SearchStatus::Running || report.never.is_empty() {
        return html! { <span /> };
    }
    let rule = |[name, cite]: &[String; 2]| {
        html! { <li key={name.clone()}><code>{ name.clone() }</code>{ " · " }{ cite.clone() }</li> }
    };
    html! {
        <details class="fold">
            <summary><h3>{ localize(texts::NEVER_FIRED, lang, &[("n", &report.never.len().to_string())]) }</h3></summary>
            <ul class="plain-list">{ for report.never.iter().map(rule) }</ul>
        </details>
    }
}

fn render_counterexample(
    props: &SearchProps,
    search: &BackgroundSearch,
    report: &FindReport,
    found: &FoundCounterexample,
) -> Html {
    let lang = props.panel.lang;
    let quorums = found.quorums.as_ref().map(|[one, other]| {
        html! {
            <p class="two-quorums">{ words::TWO_QUORUMS.get(lang) }{ lang.marks().colon }<b>{ props.panel.host.apply_names(one) }</b>{ " · " }<b>{ props.panel.host.apply_names(other) }</b></p>
        }
    });
    let schedule = localize(texts::SCHEDULE_NO, lang, &[("n", &format_count(found.schedule))]);
    let name = words::capitalize(found.name.get(lang));
    html! {
        <section class="found" aria-label={texts::FIND_FOUND_NAME.get(lang)}>
            <div class="card property bad">
                <div class="check">{ icon(Icon::Cross) }<b>{ name }</b><span class="state">{ schedule }</span></div>
                <p>{ props.panel.host.apply_names(found.sentence.get(lang)) }</p>
                <div>{ quorums }</div>
            </div>
            { render_shrink_table(report, found, lang) }
            <div>{ (search.status != SearchStatus::Running).then(|| render_export_buttons(props, found)) }</div>
        </section>
    }
}

/// Renders the size of the counterexample before and after shrinking.
fn render_shrink_table(report: &FindReport, found: &FoundCounterexample, lang: Lang) -> Html {
    let (first, now) = (&found.first, &found.size);
    let row = |name: Text, of: fn(&CounterexampleSize) -> String| {
        html! {
            <tr key={name.en}><th scope="row">{ name.get(lang) }</th><td>{ of(first) }</td><td>{ of(now) }</td></tr>
        }
    };
    let rows = [
        row(texts::SIZE_EVENTS, |size| format_count(size.events.into())),
        row(texts::SIZE_NODES, |size| size.nodes.to_string()),
        row(texts::SIZE_FAULTS, |size| size.faults.to_string()),
        row(texts::SIZE_COMMANDS, |size| size.commands.to_string()),
        row(texts::SIZE_LENGTH, |size| words::format_span(size.length_us)),
    ];
    let after = if report.stage == FindPhase::Shrinking { texts::SIZE_NOW } else { texts::SIZE_AFTER };
    html! {
        <table class="sizes">
            <thead><tr><td /><th scope="col">{ texts::SIZE_BEFORE.get(lang) }</th><th scope="col">{ after.get(lang) }</th></tr></thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// Renders the buttons that open, save and copy the counterexample.
fn render_export_buttons(props: &SearchProps, found: &FoundCounterexample) -> Html {
    let lang = props.panel.lang;
    let at = Time(found.at_us);
    // Parse the JSON only when a button is pressed, because that is slow for a large scenario.
    let document = found.document.clone();
    let scenario = Callback::from(move |()| from_json(&document).ok());
    let open = {
        let (host, on_close, scenario) = (props.panel.host.clone(), props.on_close.clone(), scenario.clone());
        Callback::from(move |_: MouseEvent| {
            let Some(scenario) = scenario.emit(()) else { return };
            host.perform(Open::Scenario(Box::new(scenario), Some(at)));
            on_close.emit(());
        })
    };
    let save = {
        let scenario = scenario.clone();
        Callback::from(move |_: MouseEvent| {
            let Some(scenario) = scenario.emit(()) else { return };
            let name = dom::file_name(scenario.title.get(lang), "json");
            let _ = dom::save_file(&name, "application/json", &to_json_pretty(&scenario));
        })
    };
    let link = {
        let (scenario, link) = (scenario.clone(), move |it| dom::base_url() + &to_link(&it, Some(at)));
        Callback::from(move |()| scenario.emit(()).map(link).unwrap_or_default())
    };
    let test = Callback::from(move |()| scenario.emit(()).map(|it| as_test(&it)).unwrap_or_default());
    html! {
        <div class="buttons take-away">
            { render_icon_button(lang, texts::OPEN_FOUND, Icon::Play, true, open) }
            if dom::has_shareable_url() {
                <CopyButton name={texts::COPY_LINK} text={link} {lang} />
            }
            { render_icon_button(lang, texts::SAVE_FOUND, Icon::Download, false, save) }
            <CopyButton name={texts::COPY_TEST} text={test} {lang} />
        </div>
    }
}
