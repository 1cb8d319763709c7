//! The model checker's tab in the search dialog, with its form, progress and result.

use super::search::{
    SearchProps, SearchStat, cancel_button, elapsed_time_stat, format_rate, open_revision,
    render_icon_button, render_search_outcome, render_search_title, render_stats, screen_reader_status,
    use_form_state,
};
use super::steps::CounterexampleSteps;
use crate::controls::icons::{Icon, icon};
use crate::controls::progress::render_progress_bar;
use crate::controls::{NumberBox, Picker, SegmentedControl, Toggle, edit_state, input_value};
use crate::host::Host;
use crate::host::searches::{BackgroundSearch, SearchKind, SearchStatus, use_searches};
use crate::words::{self, format_count, localize, search as texts};
use quorate::explore::{ACCEPTORS, MODELS, Specification};
use quorate::model::{Lang, Text};
use quorate::scenario::{LocalizedText, from_json, to_json};
use quorate::session::Open;
use quorate::task::{
    BOUNDS, ExploreReport, ExploreRequest, ExploreStatus, ExploreTarget, ExploredProperty, TaskReport,
    TaskRequest, default_bounds,
};
use quorate::verdict::Judgement;
use yew::prelude::*;

/// The model checker's memory limits that the user can choose from, in MB.
const MEMORY_LIMITS_MB: [u32; 4] = [128, 512, 1_024, 2_048];

/// The values entered in the model checker's form.
#[derive(Clone, PartialEq)]
struct ExploreForm {
    /// The system to explore: 0 for the open scenario's protocol, or the 1-based index of a built-in specification.
    model_index: usize,
    /// The values of the built-in specification's constants, or of the search bounds for the open scenario, in form
    /// order.
    constant_values: Vec<u32>,
    /// For a specification, the text entered for the weights and for each quorum system. An empty string selects
    /// the default.
    quorum_inputs: Vec<String>,
    uses_symmetry: bool,
    continues_after_violation: bool,
    memory_limit_index: usize,
}

fn model_at(what: usize) -> Option<&'static Specification> {
    what.checked_sub(1).and_then(|index| MODELS.get(index))
}

/// Returns the description, minimum and maximum of each numeric input in the model checker's form. `what` is the
/// index of the selected model.
fn numeric_fields(what: usize) -> Vec<(Text, u32, u32)> {
    match model_at(what) {
        Some(model) => model.constants.iter().map(|one| (one.help, one.least, one.most)).collect(),
        None => BOUNDS.iter().map(|(name, most)| (*name, 0, u32::from(*most))).collect(),
    }
}

impl ExploreForm {
    fn for_model(model_index: usize) -> Self {
        let model = model_at(model_index);
        let constant_values = match model {
            Some(model) => model.constants.iter().map(|constant| constant.default).collect(),
            None => default_bounds().map(u32::from).to_vec(),
        };
        let quorum_inputs =
            model.filter(|model| !model.quorums.is_empty()).map_or(0, |model| 1 + model.quorums.len());
        let quorum_inputs = vec![String::new(); quorum_inputs];
        Self {
            model_index,
            constant_values,
            quorum_inputs,
            uses_symmetry: false,
            continues_after_violation: false,
            memory_limit_index: 1,
        }
    }

    /// Builds the search request. Constants and quorum systems use the command-line syntax.
    fn to_request(&self, document: impl FnOnce() -> String) -> ExploreRequest {
        let what = match model_at(self.model_index) {
            Some(model) => self.to_specification(model),
            None => {
                let bound =
                    |index: usize| self.constant_values.get(index).and_then(|n| u8::try_from(*n).ok());
                let bounds = std::array::from_fn(|index| bound(index).unwrap_or_default());
                ExploreTarget::Scenario { document: document(), bounds }
            }
        };
        let (symmetry, go_on) = (self.uses_symmetry, self.continues_after_violation);
        ExploreRequest { what, symmetry, go_on, memory_mb: MEMORY_LIMITS_MB[self.memory_limit_index] }
    }

    fn to_specification(&self, model: &Specification) -> ExploreTarget {
        let weights = self.quorum_inputs.first().map(|text| text.trim()).filter(|text| !text.is_empty());
        let numbers = model.constants.iter().zip(&self.constant_values);
        let mut parts: Vec<String> = numbers
            .filter(|(constant, _)| weights.is_none() || constant.id != ACCEPTORS)
            .map(|(constant, n)| format!("{}={n}", constant.id))
            .collect();
        parts.extend(weights.map(|weights| format!("weights={weights}")));
        let mut quorums = Vec::new();
        for (phase, text) in model.quorums.iter().zip(self.quorum_inputs.iter().skip(1)) {
            match text.trim() {
                "" => {}
                sets if sets.starts_with('{') => quorums.push(format!("{phase}={sets}")),
                votes => parts.push(format!("{phase}={votes}")),
            }
        }
        ExploreTarget::Model { model: model.id.to_owned(), constants: parts.join(","), quorums }
    }
}

#[component]
pub(crate) fn ExploreTab(props: &SearchProps) -> Html {
    use_searches(&props.searches);
    let lang = props.panel.lang;
    let form = use_form_state(&props.panel.host, "explore", || ExploreForm::for_model(0));
    let search = props.searches.get(SearchKind::ExploreStates);
    let select_model = edit_state(&form, |form, index| *form = ExploreForm::for_model(index));
    let set_go_on = edit_state(&form, |form, on: bool| form.continues_after_violation = on);
    let select_memory_limit = edit_state(&form, |form, index: usize| form.memory_limit_index = index);
    let start = {
        let (searches, host, form) = (props.searches.clone(), props.panel.host.clone(), form.clone());
        Callback::from(move |_: MouseEvent| {
            let order =
                form.to_request(|| host.read(|session| to_json(&session.focused().scenario().untold())));
            let subject = LocalizedText::each(|lang| describe_request(&host, &order, lang));
            let scenario =
                open_revision(&host).filter(|_| !matches!(order.what, ExploreTarget::Model { .. }));
            searches.start(SearchKind::ExploreStates, TaskRequest::Explore(order), subject, scenario);
        })
    };
    let is_running = search.as_ref().is_some_and(|search| search.status == SearchStatus::Running);
    let own = describe_open_scenario(&props.panel.host, lang);
    let models = MODELS.iter().map(|model| AttrValue::from(model.name.get(lang)));
    let names = std::iter::once(AttrValue::from(own)).chain(models).collect::<Vec<_>>();
    let (summary, source) = model_at(form.model_index)
        .map_or((texts::EXPLORE_OWN_ABOUT, ""), |model| (model.summary, model.source));
    let symmetry = model_at(form.model_index).and_then(|model| model.symmetry).map(|what| {
        let switch = edit_state(&form, |form, on: bool| form.uses_symmetry = on);
        html! { <Toggle label={texts::SYMMETRY.get(lang)} help={words::capitalize(what.get(lang))} on={form.uses_symmetry} on_switch={switch} /> }
    });
    let sizes = MEMORY_LIMITS_MB.map(|mb| AttrValue::from(format!("{mb} MB"))).to_vec();
    html! {
        <div class="search-body">
            <p class="lead">{ texts::EXPLORE_LEAD.get(lang) }</p>
            <div class="search-form">
                <div class="row wrap">
                    <span class="row-label">{ texts::EXPLORE_WHAT.get(lang) }</span>
                    <Picker label={texts::EXPLORE_WHAT.get(lang)} options={names} chosen={form.model_index} on_pick={select_model} />
                </div>
                <p class="hint">{ summary.get(lang) }{ " " }<cite>{ source }</cite></p>
                { render_fields(&form, lang) }
                <div>{ symmetry }</div>
                <Toggle label={texts::GO_ON.get(lang)} on={form.continues_after_violation} on_switch={set_go_on} />
                <div class="row wrap">
                    <span class="row-label">{ texts::MEMORY_LIMIT.get(lang) }</span>
                    <SegmentedControl label={texts::MEMORY_LIMIT.get(lang)} options={sizes} chosen={Some(form.memory_limit_index)} on_pick={select_memory_limit} />
                    // The button stays the same element, so that it keeps the focus when its meaning changes.
                    { if is_running { cancel_button(props, SearchKind::ExploreStates) } else { render_icon_button(lang, texts::FIND_START, Icon::Search, true, start) } }
                </div>
            </div>
            <div>{ search.map(|search| render_search_outcome(props, &search, render_status)) }</div>
        </div>
    }
}

/// Describes the open scenario by its protocol and number of nodes.
fn describe_open_scenario(host: &Host, lang: Lang) -> String {
    host.read(|session| {
        let scenario = session.focused().scenario();
        let nodes = scenario.weights.len().to_string();
        localize(texts::EXPLORE_OWN, lang, &[("protocol", scenario.spec().name.get(lang)), ("n", &nodes)])
    })
}

/// Describes a search request by its system and its constants or bounds.
fn describe_request(host: &Host, order: &ExploreRequest, lang: Lang) -> String {
    match &order.what {
        ExploreTarget::Model { model: id, constants, quorums } => {
            let name = quorate::explore::model(id).map_or("", |model| model.name.get(lang));
            format!("{name}: {constants} {}", quorums.join(" "))
        }
        ExploreTarget::Scenario { bounds, .. } => {
            let bound = |((name, _), n): (&(Text, u8), &u8)| format!("{} {n}", name.get(lang));
            let bounds: Vec<String> = BOUNDS.iter().zip(bounds).map(bound).collect();
            format!("{}; {}", describe_open_scenario(host, lang), bounds.join(", "))
        }
    }
}

/// Renders an input for each constant, for the weights and for each quorum system.
fn render_fields(form: &UseStateHandle<ExploreForm>, lang: Lang) -> Html {
    let number = |(place, (name, least, most)): (usize, (Text, u32, u32))| {
        let on_change = edit_state(form, move |form, value: Option<f64>| {
            if let (Some(value), Some(own)) = (value, form.constant_values.get_mut(place)) {
                *own = value as u32;
            }
        });
        let value = form.constant_values.get(place).map(|n| f64::from(*n));
        let label = words::capitalize(name.get(lang));
        let (min, max) = (f64::from(least), f64::from(most));
        html! {
            <div key={place} class="constant"><span>{ label.clone() }</span><NumberBox {label} {value} {min} {max} {on_change} /></div>
        }
    };
    let text = |place: usize, label: String, example: &'static str| {
        let oninput =
            edit_state(form, move |form, event: InputEvent| form.quorum_inputs[place] = input_value(&event));
        html! {
            <label key={place}>
                <span>{ label }</span>
                <input class="text-box" type="text" spellcheck="false" autocomplete="off" placeholder={example} value={form.quorum_inputs[place].clone()} {oninput} />
            </label>
        }
    };
    let mut lines = Vec::new();
    let phases = model_at(form.model_index).map_or(&[][..], |model| model.quorums);
    if !phases.is_empty() {
        lines.push(text(0, texts::WEIGHTS_OF_ACCEPTORS.get(lang).to_owned(), "1:1:1"));
    }
    for (place, phase) in phases.iter().enumerate() {
        let label = words::capitalize(&localize(texts::QUORUMS_OF, lang, &[("phase", phase)]));
        lines.push(text(place + 1, label, "{{a1,a2},{a2,a3}}"));
    }
    html! {
        <div class="constants" key={form.model_index}>
            <div class="constants-part">{ for numeric_fields(form.model_index).into_iter().enumerate().map(number) }</div>
            <div class="constants-part wide">{ for lines }</div>
        </div>
    }
}

/// Renders the progress or the result of the search.
fn render_status(props: &SearchProps, search: &BackgroundSearch) -> Html {
    let lang = props.panel.lang;
    let is_running = search.status == SearchStatus::Running;
    let Some(TaskReport::Explore(report)) = search.report.as_deref() else {
        let words = if is_running { texts::STARTING } else { texts::CANCELLED };
        return html! { <p class="hint" role="status">{ words.get(lang) }</p> };
    };
    let status = match (search.status, report.reached) {
        (SearchStatus::Cancelled, ExploreStatus::Going) => texts::EXPLORE_CANCELLED.get(lang),
        (SearchStatus::Running | SearchStatus::Done | SearchStatus::Failed | SearchStatus::Cancelled, _) => {
            report.sentence.get(lang)
        }
    };
    let class = match report.judgement {
        Judgement::Passed => "good",
        Judgement::Failed => "bad",
        Judgement::NoVerdict => "later",
    };
    html! {
        <div class="search-state">
            { screen_reader_status(status) }
            { render_search_title(search, lang) }
            <p class={classes!("search-said", (!is_running).then_some(class))} aria-hidden="true">{ status.to_owned() }</p>
            <div class="search-line">{ is_running.then(|| render_progress_bar(lang, texts::EXPLORE, None)) }</div>
            { render_search_stats(search, report, lang) }
            { render_property_list(report, lang) }
            <div>{ (!report.path.is_empty()).then(|| render_counterexample(props, search, report)) }</div>
        </div>
    }
}

fn render_search_stats(search: &BackgroundSearch, report: &ExploreReport, lang: Lang) -> Html {
    let memory = localize(
        texts::N_OF_M,
        lang,
        &[
            ("n", &format_count(report.bytes >> 20)),
            ("m", &format!("{} MB", format_count(report.bytes_max >> 20))),
        ],
    );
    let mut list = vec![
        SearchStat(texts::DISTINCT, format_count(report.distinct)),
        SearchStat(texts::GENERATED, format_count(report.generated)),
        SearchStat(texts::DEPTH, report.depth.to_string()),
        SearchStat(texts::STATES_WAITING, format_count(report.waiting)),
        SearchStat(texts::STATES_PER_SECOND, format_rate(report.distinct, search.last_progress_ms)),
        SearchStat(texts::MEMORY, memory),
        elapsed_time_stat(search),
    ];
    if report.outside > 0 {
        list.insert(4, SearchStat(texts::BEYOND, format_count(report.outside)));
    }
    render_stats(lang, list)
}

/// Renders each property with its status.
fn render_property_list(report: &ExploreReport, lang: Lang) -> Html {
    let line = |(place, property): (usize, &ExploredProperty)| {
        let (class, mark, state) = match (property.sometimes, property.seen, report.reached) {
            (false, true, _) => ("bad", Icon::Cross, texts::IS_BROKEN),
            (true, true, _) => ("good", Icon::Check, texts::IS_REACHED),
            (false, false, ExploreStatus::Complete) => ("good", Icon::Check, texts::HOLDS_EVERYWHERE),
            (true, false, ExploreStatus::Complete) => ("later", Icon::Cross, texts::NEVER_REACHED),
            (false, false, ExploreStatus::Bounded) => ("later", Icon::Help, texts::HOLDS_IN_VISITED),
            (true, false, ExploreStatus::Bounded) => ("later", Icon::Help, texts::NOT_IN_VISITED),
            (false, false, ExploreStatus::Going | ExploreStatus::Violated | ExploreStatus::OutOfMemory) => {
                ("later", Icon::Help, texts::HOLDS_TILL_NOW)
            }
            (true, false, ExploreStatus::Going | ExploreStatus::Violated | ExploreStatus::OutOfMemory) => {
                ("later", Icon::Help, texts::NOT_REACHED_YET)
            }
        };
        let name = words::capitalize(property.name.get(lang));
        html! {
            <li key={place} class={classes!("check", class)}>
                { icon(mark) }<span><b>{ name }</b>{ lang.marks().colon }{ words::capitalize(property.statement.get(lang)) }</span>
                <small>{ state.get(lang) }</small>
            </li>
        }
    };
    html! { <ul class="checks">{ for report.properties.iter().enumerate().map(line) }</ul> }
}

/// Renders the shortest counterexample as a list of steps, with a button that opens it in the player if possible.
fn render_counterexample(props: &SearchProps, search: &BackgroundSearch, report: &ExploreReport) -> Html {
    let lang = props.panel.lang;
    let open = report.document.as_ref().filter(|_| search.status != SearchStatus::Running).map(|document| {
        let (host, on_close, document) = (props.panel.host.clone(), props.on_close.clone(), document.clone());
        let open = Callback::from(move |_: MouseEvent| {
            match from_json(&document) {
                Ok(scenario) => host.perform(Open::Scenario(Box::new(scenario), None)),
                Err(why) => host.show_error(why.sentence(host.lang())),
            }
            on_close.emit(());
        });
        render_icon_button(lang, texts::OPEN_FOUND, Icon::Play, true, open)
    });
    let note = report.note.as_ref().map(|note| html! { <p class="hint">{ note.get(lang).to_owned() }</p> });
    let steps = report.path.len().saturating_sub(1).to_string();
    html! {
        <section aria-label={texts::SHORTEST_VIOLATION.get(lang)}>
            <div class="part-head"><h3>{ localize(texts::SHORTEST_N, lang, &[("n", &steps)]) }</h3>{ open }</div>
            <div>{ note }</div>
            <CounterexampleSteps report={search.report.clone()} {lang} />
        </section>
    }
}
