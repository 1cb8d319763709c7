//! The sweep tab, which runs the open scenario many times with different field values and can measure a metric or a duration.
//! Clicking a result opens its run.

mod bars;
mod curves;
mod tables;

use self::bars::{SweepBars, metric_label_and_unit};
use self::curves::render_cdf_chart;
use self::tables::{grid_axes, render_grid, render_table};
use super::search::{
    SearchProps, cancel_button, render_icon_button, render_result_buttons, render_search_outcome,
    render_search_title, render_skipped_checks, screen_reader_status, search_open_scenario, use_form_state,
};
use crate::canvas::words::LEADS_FIRST;
use crate::controls::icons::Icon;
use crate::controls::progress::render_progress_bar;
use crate::controls::{NumberBox, Picker, edit_state, input_value};
use crate::host::Host;
use crate::host::searches::{BackgroundSearch, SearchKind, SearchStatus, use_searches};
use crate::platform::dom;
use crate::words::{self, format_count, localize, sweep as texts};
use quorate::model::{Lang, NodeId, SettingKind, SettingValue, Text};
use quorate::scenario::{Claim, LocalizedText, PUBLISHED_EXPERIMENTS, Scenario, from_json, to_json};
use quorate::session::Open;
use quorate::sim::RecordKind;
use quorate::sweep::SweepMetric;
use quorate::task::{SweepReport, SweepRequest, SweepRow, TaskReport, TaskRequest, scenario_for_run};

use quorate::wording;
use serde_json::{Map, Value, json};
use std::rc::Rc;
use yew::prelude::*;

/// The values entered in the sweep form.
#[derive(Clone, Debug, Default, PartialEq)]
struct SweepForm {
    /// Up to two scenario fields to vary, each with its values, in command-line syntax such as `faults[0]=0..2000/41`.
    varied_fields: [String; 2],
    seed_count: u32,
    /// The condition on the run, as JSON, at which the measured duration starts. `end_claim` ends it.
    start_claim: String,
    end_claim: String,
}

/// The metric that the results show. Every run has all metrics, so it can change without running the sweep again.
type ChosenMetric = UseStateHandle<Option<SweepMetric>>;

/// Returns the path part of a `path=values` string.
fn field_path(text: &str) -> &str {
    text.split('=').next().unwrap_or_default().trim()
}

impl SweepForm {
    /// Returns whether the form names the same scenario field twice, which a scenario file cannot express.
    fn has_duplicate_field(&self) -> bool {
        let [one, other] = self.varied_fields.each_ref().map(|text| field_path(text));
        !one.is_empty() && one == other
    }

    /// Returns the scenario as JSON, with the sweep that the form describes.
    fn to_scenario_json(&self, scenario: &Scenario) -> String {
        let mut document: Value =
            serde_json::from_str(&to_json(&scenario.without_second_run().without_annotations()))
                .unwrap_or_default();
        let claim = |text: &String| serde_json::from_str(text).unwrap_or_else(|_| json!(text.trim()));
        let mut sweep = Map::new();
        let vary = self.varied_fields.iter().filter(|text| !text.trim().is_empty());
        let field = |text: &String| {
            let (path, values) = text.split_once('=').unwrap_or((text, ""));
            (path.trim().to_owned(), json!(values.trim()))
        };
        sweep.insert("vary".to_owned(), Value::Object(vary.map(field).collect()));
        sweep.insert("seeds".to_owned(), json!(self.seed_count));
        for (name, text) in [("from", &self.start_claim), ("to", &self.end_claim)] {
            if !text.trim().is_empty() {
                sweep.insert(name.to_owned(), claim(text));
            }
        }
        document["sweep"] = Value::Object(sweep);
        document.to_string()
    }
}

/// A suggested form value: its label, and the value that it fills in.
type FormPreset<T> = (String, T);

/// Returns the field that starts every run with the node that leads at the first fault of the displayed run. Otherwise
/// another seed or timeout elects another leader, which the fault then misses.
fn same_leader(host: &Host, scenario: &Scenario) -> Option<String> {
    let first_fault = scenario.faults.iter().map(|fault| fault.from).min();
    let leader = host.read(|session| {
        let roles = session.run().trace().of_kind(RecordKind::Role).map(|(_, record)| record);
        let earlier = roles.take_while(|record| Some(record.at()) <= first_fault);
        earlier.filter(|record| record.leads()).last().map(|record| record.node)
    });
    scenario.entry.heeds.leader.then(|| format!("leader={}", leader.or(scenario.leader).unwrap_or(NodeId(0))))
}

/// Returns the fields that are worth varying, each with default values.
fn suggested_fields(host: &Host, scenario: &Scenario, lang: Lang) -> Vec<FormPreset<String>> {
    let (spec, nodes) = (scenario.spec(), scenario.weights.len());
    let end = scenario.duration.as_ms();
    let mut list = vec![(texts::ONLY_SEEDS.get(lang).to_owned(), String::new())];
    // Paths index the faults as they appear in the JSON, where a site failure is a single fault.
    let written =
        scenario.faults.iter().enumerate().filter(|(own, _)| scenario.fault_group_range(*own).start == *own);
    for (place, (_, fault)) in written.enumerate() {
        let name = wording::fault::label(&fault.kind, nodes, lang);
        list.push((localize(texts::WHEN, lang, &[("what", &name)]), format!("faults[{place}]=0..{end}/41")));
    }
    let settings = host.read(quorate::session::Session::settings_at_playhead);
    for setting in spec.settings {
        let value = match (setting.kind, settings.get(setting.id)) {
            (SettingKind::Span { .. }, Some(SettingValue::Span(span))) => {
                [0.5, 1.0, 2.0, 4.0].map(|times| (span.as_ms().max(1.0) * times).to_string()).join(",")
            }
            (SettingKind::Range { .. }, Some(SettingValue::Range(range))) => {
                let (least, most) = (range.least.as_ms(), range.most.as_ms());
                [0.5, 1.0, 2.0, 4.0]
                    .map(|times| format!("{}-{}", least * times, most.max(1.0) * times))
                    .join(", ")
            }
            _ => continue,
        };
        list.push((setting.name.get(lang).to_owned(), format!("settings.{}={value}", setting.id)));
    }
    for (phase, threshold) in spec.phases.iter().zip(&scenario.thresholds) {
        let most = (*threshold + 1).max(scenario.weights.iter().map(|weight| u32::from(*weight)).sum());
        let name = localize(words::NEEDS, lang, &[("phase", phase.name.get(lang))]);
        list.push((words::capitalize(&name), format!("thresholds.{}=1..{most}/{most}", phase.id)));
    }
    for node in scenario.nodes().take(9) {
        let name = localize(words::WEIGHT_OF, lang, &[("node", &host.node_name(node))]);
        list.push((name, format!("weights[{}]=0..5/6", node.index())));
    }
    list.extend(same_leader(host, scenario).map(|field| (LEADS_FIRST.get(lang).to_owned(), field)));
    list.push((words::DELAY.get(lang).to_owned(), "network.delay=1,5,10,20,50".to_owned()));
    list.push((words::LOSS.get(lang).to_owned(), "network.loss=0,0.01,0.05,0.1,0.2".to_owned()));
    list
}

/// Returns the durations that a sweep could usefully measure, each as the JSON conditions that start and end it.
fn suggested_measurements(scenario: &Scenario, lang: Lang) -> Vec<FormPreset<[String; 2]>> {
    let from = if scenario.faults.is_empty() { String::new() } else { r#"{"fault": 1}"#.to_owned() };
    let mut list = vec![(texts::ONLY_OUTCOME.get(lang).to_owned(), [String::new(), String::new()])];
    if let Some(role) = scenario.spec().roles.iter().find(|role| role.is_stable_leader()) {
        let name = localize(texts::UNTIL_ROLE, lang, &[("role", role.name.get(lang))]);
        list.push((name, [from.clone(), format!(r#"{{"role": "{}"}}"#, role.id)]));
    }
    list.push((
        texts::UNTIL_ANSWER.get(lang).to_owned(),
        [from.clone(), r#"{"answered": "anyone"}"#.to_owned()],
    ));
    list.push((texts::UNTIL_DECIDED.get(lang).to_owned(), [from, r#"{"decided": "everywhere"}"#.to_owned()]));
    list
}

/// Returns the name of the duration that a sweep measures, if it is one of the suggested ones.
fn name_measured_time(document: &str, lang: Lang) -> Option<String> {
    let scenario = from_json(document).ok()?;
    let sweep = scenario.sweep.as_deref()?;
    let parse = |claim: &String| Claim::from_json(claim, &scenario).ok();
    let mut suggested = suggested_measurements(&scenario, lang).into_iter();
    suggested.find(|(_, claims)| claims.each_ref().map(parse) == [sweep.from, sweep.to]).map(|(name, _)| name)
}

#[component]
pub(crate) fn SweepTab(props: &SearchProps) -> Html {
    use_searches(&props.searches);
    let (host, lang) = (&props.panel.host, props.panel.lang);
    let scenario = host.read(|session| Rc::clone(session.focused().scenario()));
    let form = use_form_state(host, "sweep", || SweepForm { seed_count: 200, ..SweepForm::default() });
    let metric = use_form_state(host, "metric", || None);
    let is_own = use_form_state(host, "own sweep", || scenario.sweep.is_some());
    let search = props.searches.get(SearchKind::Sweep);
    let is_running = search.as_ref().is_some_and(|search| search.status == SearchStatus::Running);
    let start = {
        let (searches, host, form, is_own) = (props.searches.clone(), host.clone(), (*form).clone(), *is_own);
        Callback::from(move |_: MouseEvent| {
            let document = host.read(|session| {
                let scenario = session.focused().scenario();
                let document = if is_own {
                    to_json(&with_capped_seeds(scenario))
                } else {
                    form.to_scenario_json(scenario)
                };
                session.extend_sweep(&document).unwrap_or(document)
            });
            let request = TaskRequest::Sweep(SweepRequest { document });
            search_open_scenario(&host, &searches, SearchKind::Sweep, request);
        })
    };
    let other = Callback::from(is_own.setter()).reform(|_: MouseEvent| false);
    let name = if search.is_none() { texts::START } else { texts::AGAIN };
    html! {
        <div class="search-body">
            <p class="lead">{ texts::LEAD.get(lang) }</p>
            if *is_own && scenario.sweep.is_some() {
                <p>{ scenario.text.get(lang).to_owned() }</p>
                <p class="hint">{ texts::OWN.get(lang) }{ " " }<button class="text-button" type="button" onclick={other}>{ texts::OTHER.get(lang) }</button></p>
            } else {
                { render_form(&props.panel.host, &form, &metric, &scenario, lang) }
            }
            <div class="search-line">
                // The button stays the same element, so that it keeps the focus when its meaning changes.
                { if is_running { cancel_button(props, SearchKind::Sweep) } else if !*is_own && form.has_duplicate_field() { html! { <p class="trouble" role="alert">{ texts::SAME_FIELD.get(lang) }</p> } } else { render_icon_button(lang, name, Icon::Play, search.is_none(), start) } }
            </div>
            <div>{ search.map(|search| render_search_outcome(props, &search, |props, search| render_status(props, search, &metric))) }</div>
            <PublishedExperiments host={host.clone()} {lang} on_open={is_own.setter()} />
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PublishedExperimentsProps {
    host: Host,
    lang: Lang,
    /// Set to `true` when an experiment is opened, because its scenario defines its own sweep.
    on_open: UseStateSetter<bool>,
}

/// A list of published experiments. Clicking one opens its scenario, whose sweep can then be started.
#[component]
fn PublishedExperiments(props: &PublishedExperimentsProps) -> Html {
    let PublishedExperimentsProps { host, lang, on_open } = props.clone();
    // The scenarios are parsed only when the list is expanded.
    let is_open = use_state_eq(|| false);
    let list = use_memo(*is_open, |is_open| {
        let read = PUBLISHED_EXPERIMENTS.iter().filter(|_| *is_open).filter_map(|text| from_json(text).ok());
        read.map(Rc::new).collect::<Vec<_>>()
    });
    let show = Callback::from(is_open.setter()).reform(|_: MouseEvent| true);
    let entry = |scenario: &Rc<Scenario>| {
        let (host, on_open, scenario) = (host.clone(), on_open.clone(), Rc::clone(scenario));
        let title = scenario.title.get(lang).to_owned();
        let click = Callback::from(move |_: MouseEvent| {
            host.perform(Open::Scenario(Box::new((*scenario).clone()), None));
            on_open.set(true);
        });
        html! { <li key={title.clone()}><button class="text-button" type="button" onclick={click}>{ title }</button></li> }
    };
    html! {
        <details class="fold">
            <summary onclick={show}><h3>{ texts::PUBLISHED.get(lang) }</h3></summary>
            <p class="hint">{ texts::PUBLISHED_LEAD.get(lang) }</p>
            <ul class="plain-list">{ for list.iter().map(entry) }</ul>
        </details>
    }
}

/// The maximum number of runs per combination of values when a scenario defines its own sweep.
const PREDEFINED_SWEEP_SEEDS_MAX: u64 = 1_000;

/// Returns a copy of the scenario whose sweep is limited to `PREDEFINED_SWEEP_SEEDS_MAX` seeds.
fn with_capped_seeds(scenario: &Scenario) -> Scenario {
    let mut capped = scenario.untold();
    if let Some(series) = &mut capped.sweep {
        series.seeds = series.seeds.min(PREDEFINED_SWEEP_SEEDS_MAX);
    }
    capped
}

fn render_form(
    host: &Host,
    form: &UseStateHandle<SweepForm>,
    metric: &ChosenMetric,
    scenario: &Scenario,
    lang: Lang,
) -> Html {
    let leader =
        same_leader(host, scenario).filter(|_| !scenario.faults.is_empty() && scenario.leader.is_none());
    let set = |change: fn(&mut SweepForm, String)| {
        let (form, leader) = (form.clone(), leader.clone());
        Callback::from(move |text: String| {
            let mut next = (*form).clone();
            change(&mut next, text);
            let [first, second] = &mut next.varied_fields;
            let is_new_setting =
                first.starts_with("settings.") && field_path(first) != field_path(&form.varied_fields[0]);
            if let Some(leader) = leader.as_ref().filter(|_| is_new_setting && second.is_empty()) {
                second.clone_from(leader);
            }
            form.set(next);
        })
    };
    let fields = suggested_fields(host, scenario, lang);
    let names = |offers: &[FormPreset<String>]| {
        offers.iter().map(|(name, _)| name.clone().into()).collect::<Vec<AttrValue>>()
    };
    let row = |label: Text, value: &String, on_input: Callback<String>| {
        let is_chosen = |offer: &String| value.contains('=') && field_path(offer) == field_path(value);
        let chosen = fields.iter().position(|(_, offer)| is_chosen(offer)).unwrap_or(0);
        // The picker names a suggested field, so the box has only its values.
        let (path, values) =
            value.split_at(value.find('=').filter(|_| chosen > 0).map_or(0, |index| index + 1));
        let path = path.to_owned();
        let oninput = on_input.reform(move |event: InputEvent| {
            let text = input_value(&event);
            if text.contains('=') { text } else { format!("{path}{text}") }
        });
        let offers = fields.clone();
        let pick = on_input.reform(move |place: usize| {
            offers.get(place).map(|(_, offer)| offer.clone()).unwrap_or_default()
        });
        html! {
            <div class="row sweep-row">
                <span class="row-label">{ label.get(lang) }</span>
                <Picker label={label.get(lang)} options={names(&fields)} {chosen} on_pick={pick} />
                <input type="text" class="text-box" aria-label={texts::VALUES.get(lang)} spellcheck="false" autocomplete="off" autocapitalize="off" value={values.to_owned()} {oninput} />
            </div>
        }
    };
    let measures = suggested_measurements(scenario, lang);
    let metrics = SweepMetric::ALL.map(|metric| metric_label_and_unit(metric).0.get(lang).into());
    let options: Vec<AttrValue> =
        measures.iter().map(|(name, _)| name.clone().into()).chain(metrics).collect();
    let timed = measures.iter().position(|(_, [_, to])| *to == form.end_claim).filter(|place| *place > 0);
    let chosen = timed.or(metric.map(|metric| measures.len() + metric as usize)).unwrap_or(0);
    let pick = {
        let (form, metric) = (form.clone(), metric.setter());
        Callback::from(move |place: usize| {
            let [start_claim, end_claim] =
                measures.get(place).map(|(_, claims)| claims.clone()).unwrap_or_default();
            form.set(SweepForm { start_claim, end_claim, ..(*form).clone() });
            metric.set(place.checked_sub(measures.len()).map(|place| SweepMetric::ALL[place]));
        })
    };
    let seeds = edit_state(form, |form, seeds: Option<f64>| form.seed_count = seeds.map_or(1, |n| n as u32));
    html! {
        <div class="sweep-form">
            { row(texts::VARY, &form.varied_fields[0], set(|form, text| form.varied_fields[0] = text)) }
            if form.varied_fields.iter().any(|text| !text.is_empty()) {
                { row(texts::AND, &form.varied_fields[1], set(|form, text| form.varied_fields[1] = text)) }
            }
            <div class="row sweep-row">
                <span class="row-label">{ texts::SEEDS.get(lang) }</span>
                <NumberBox label={texts::SEEDS.get(lang)} value={Some(f64::from(form.seed_count))} min={1.0} max={20_000.0} on_change={seeds} />
            </div>
            <div class="row sweep-row">
                <span class="row-label">{ texts::MEASURE.get(lang) }</span>
                <Picker label={texts::MEASURE.get(lang)} {options} {chosen} on_pick={pick} />
            </div>
        </div>
    }
}

fn render_status(props: &SearchProps, search: &BackgroundSearch, metric: &ChosenMetric) -> Html {
    let lang = props.panel.lang;
    let Some(TaskReport::Sweep(report)) = search.report.as_deref() else { return html! { <div /> } };
    let is_running = search.status == SearchStatus::Running;
    let SweepReport { done, of, rows, .. } = report;
    let left = search.elapsed_ms / 1e3 / (*done).max(1) as f64 * (of - done) as f64;
    let status = if is_running {
        localize(texts::GOING, lang, &[("n", &words::format_number(left, 0))])
    } else {
        localize(texts::DONE, lang, &[("n", &format_count(*done))])
    };
    let open = {
        let (host, on_close, order) =
            (props.panel.host.clone(), props.on_close.clone(), Rc::clone(&search.request));
        let (rows, subject) = (rows.clone(), Rc::clone(&search.title));
        Callback::from(move |(row, run): (usize, u64)| {
            let TaskRequest::Sweep(order) = &*order else { return };
            if let Some(mut scenario) = rows.get(row).and_then(|row| scenario_for_run(order, row, run)) {
                let named = |title: &str| {
                    if title.is_empty() { String::new() } else { format!("{title} · {}", scenario.seed) }
                };
                scenario.title = LocalizedText::new(named(&subject.en), named(&subject.zh));
                host.perform(Open::Scenario(Box::new(scenario), None));
                on_close.emit(());
            }
        })
    };
    let save = {
        let order = Rc::clone(&search.request);
        let name = dom::file_name(&format!("{} {}", texts::SWEEP.get(lang), search.title.get(lang)), "json");
        Callback::from(move |_: MouseEvent| {
            if let TaskRequest::Sweep(order) = &*order {
                let _ = dom::save_file(&name, "application/json", &order.document);
            }
        })
    };
    let document =
        if let TaskRequest::Sweep(order) = &*search.request { order.document.as_str() } else { "" };
    let (document, chosen) = (AttrValue::from(document.to_owned()), **metric);
    let table = move |report: &TaskReport| {
        if let TaskReport::Sweep(report) = report { report.table_with(chosen) } else { Vec::new() }
    };
    html! {
        <div class="search-state">
            { screen_reader_status(if is_running { texts::RUNNING.get(lang) } else { &status }) }
            { render_search_title(search, lang) }
            <p class="search-said" aria-hidden="true">{ status.clone() }</p>
            <div class="search-line">{ is_running.then(|| render_progress_bar(lang, texts::SWEEP, Some(*done as f64 / (*of).max(1) as f64))) }</div>
            <p class="hint">{ describe_uncounted_runs(rows, lang) }</p>
            <SweepResults host={props.panel.host.clone()} rows={rows.clone()} {document} {open} metric={metric.clone()} {lang} />
            <div>{ render_skipped_checks(props) }</div>
            if !is_running { { render_result_buttons(search, texts::SWEEP, table, lang) } }
            <p class="hint not-in-image">{ texts::ELSEWHERE.get(lang) }{ " " }<button class="text-button" type="button" onclick={save}>{ texts::SAVE.get(lang) }</button></p>
        </div>
    }
}

/// Says how many runs have no time until a new leader, because they needed no election.
fn describe_uncounted_runs(rows: &[SweepRow], lang: Lang) -> Option<String> {
    let (count, all) =
        rows.iter().fold((0, 0), |(count, all), row| (count + row.without_election, all + row.runs));
    (count > 0).then(|| {
        localize(texts::NO_ELECTION, lang, &[("n", &format_count(count)), ("m", &format_count(all))])
    })
}

#[derive(PartialEq, Properties)]
struct SweepResultsProps {
    host: Host,
    rows: Vec<SweepRow>,
    /// The scenario and its sweep, as JSON.
    document: AttrValue,
    /// Opens one run of the sweep, given the index of its result row and its run number.
    open: Callback<(usize, u64)>,
    metric: ChosenMetric,
    lang: Lang,
}

/// Shows a sweep's results so far, either as a grid or as curves, bars and a table.
#[component]
fn SweepResults(props: &SweepResultsProps) -> Html {
    let &SweepResultsProps { ref host, ref rows, ref document, ref open, ref metric, lang } = props;
    let known = use_memo((document.clone(), lang), |(document, lang)| {
        from_json(document).map_or_else(|_| Vec::new(), |of| suggested_fields(host, &of, *lang))
    });
    let measured = use_memo((document.clone(), lang), |(document, lang)| name_measured_time(document, *lang));
    // Suggested fields use their label from the form. Other fields are shown by their path.
    let named = |path: &str| {
        let offer = known.iter().find(|(_, offer)| offer.split('=').next() == Some(path));
        offer.map_or_else(|| path.to_owned(), |(name, _)| name.clone())
    };
    if let Some([down, across]) = &grid_axes(rows) {
        return render_grid(rows, **metric, [down, across], open, &named, lang);
    }
    html! {
        <>
            if rows.iter().any(|row| row.timed > 0) { { render_cdf_chart(rows, measured.as_deref(), open, lang) } }
            if rows.iter().all(|row| row.published.is_empty()) {
                <SweepBars rows={rows.clone()} metric={metric.clone()} {open} {lang} />
            }
            { render_table(rows, **metric, open, &named, lang) }
        </>
    }
}
