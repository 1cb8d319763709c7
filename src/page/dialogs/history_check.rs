//! Checks a history from a file or a sample for linearizability. Shows the verdict, and draws the operations as bars.

use super::search::{
    SearchProps, SearchStat, cancel_button, elapsed_time_stat, render_search_outcome, render_search_title,
    render_stats, screen_reader_status,
};
use crate::controls::Picker;
use crate::controls::icons::{Icon, icon};
use crate::controls::progress::render_progress_bar;
use crate::host::searches::{BackgroundSearch, SearchKind, SearchStatus, use_searches};
use crate::platform::files;
use crate::words::{self, format_count, localize, search as texts};
use quorate::check::linear::Model;
use quorate::history::{Format, NilReads};
use quorate::model::{Lang, Text};
use quorate::scenario::LocalizedText;
use quorate::task::{CheckReport, CheckRequest, HistoryOperationBar, TaskReport, TaskRequest};
use quorate::verdict::Judgement;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The minimum width of one unit on the history chart's time axis, in px.
const TIME_UNIT_WIDTH_PX_MIN: u32 = 28;
/// The width over which a short history is spread, so that its bars have room for their labels.
const CHART_WIDTH_PX_MIN: u32 = 840;
const ROW_HEIGHT_PX: u32 = 26;
const BAR_HEIGHT_PX: u32 = 20;
/// The width of the column of process names, in px.
const NAME_COLUMN_WIDTH_PX: u32 = 58;

/// Two histories that differ only in the order in which the old and the new value are read.
const SAMPLE_HISTORIES: [(Text, &str); 2] = [
    (texts::SAMPLE_GOOD, include_str!("samples/linearizable.jsonl")),
    (texts::SAMPLE_BAD, include_str!("samples/stale-read.jsonl")),
];

/// The initial register values that the user can choose for a linearizability check.
const INITIAL_VALUE_OPTIONS: [&str; 2] = ["nil", "0"];

#[component]
pub(crate) fn HistoryCheckTab(props: &SearchProps) -> Html {
    use_searches(&props.searches);
    let lang = props.panel.lang;
    let format = use_state(|| 0usize);
    let model = use_state(|| 0usize);
    let initial = use_state(|| 0usize);
    let nil_reads = use_state(|| 0usize);
    let unreadable = use_state(|| None::<String>);
    let search = props.searches.get(SearchKind::CheckHistory);
    let open = {
        let (searches, unreadable) = (props.searches.clone(), unreadable.clone());
        // The first choice means "detect automatically".
        let format = format.checked_sub(1).and_then(|index| Format::ALL.get(index)).map(|one| one.name());
        let model = model.checked_sub(1).and_then(|index| Model::ALL.get(index)).map(|one| one.name());
        let initial = initial.checked_sub(1).and_then(|index| INITIAL_VALUE_OPTIONS.get(index)).copied();
        let [format, model, initial] = [format, model, initial].map(|name| name.map(str::to_owned));
        let request = CheckRequest {
            text: String::new(),
            format,
            model,
            initial,
            nil_reads: NilReads::ALL[*nil_reads],
        };
        Callback::from(move |event: Event| {
            let Some(input) = event.target_dyn_into::<web_sys::HtmlInputElement>() else { return };
            let Some(file) = input.files().and_then(|files| files.get(0)) else { return };
            let (searches, unreadable, request) = (searches.clone(), unreadable.clone(), request.clone());
            spawn_local(async move {
                let read = files::read_text(&file, lang).await;
                if let Ok(read) = &read {
                    let file = files::utf8_file(&file.name(), &read.text);
                    searches.start_history_check(&file, request);
                }
                unreadable.set(read.err());
            });
            // Clear the input, so that the same file can be chosen again with another model.
            input.set_value("");
        })
    };
    let options = |names: &mut dyn Iterator<Item = &'static str>| {
        let auto = AttrValue::from(texts::AUTO_DETECT.get(lang));
        std::iter::once(auto).chain(names.map(AttrValue::from)).collect::<Vec<_>>()
    };
    let formats = options(&mut Format::ALL.into_iter().map(Format::name));
    let models = options(&mut Model::ALL.into_iter().map(|model| model.text().get(lang)));
    let initials = options(&mut INITIAL_VALUE_OPTIONS.into_iter());
    let meanings = [texts::NIL_IS_NO_VALUE, texts::NIL_IS_ANY_VALUE]
        .map(|text| AttrValue::from(text.get(lang)))
        .to_vec();
    let sample = |(name, text): (Text, &'static str)| {
        let (searches, unreadable) = (props.searches.clone(), unreadable.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            unreadable.set(None);
            let order = TaskRequest::Check(CheckRequest { text: text.to_owned(), ..CheckRequest::default() });
            searches.start(
                SearchKind::CheckHistory,
                order,
                LocalizedText::each(|lang| name.get(lang).to_owned()),
                None,
            );
        });
        html! { <button key={name.en} class="btn small" type="button" {onclick}>{ name.get(lang) }</button> }
    };
    html! {
        <div class="search-body">
            <p class="lead">{ texts::CHECKUP_LEAD.get(lang) }</p>
            <div class="search-form">
                <div class="row wrap">
                    <span class="row">
                        <span class="row-label">{ texts::FORMAT.get(lang) }</span>
                        <Picker label={texts::FORMAT.get(lang)} options={formats} chosen={*format} on_pick={format.setter()} />
                    </span>
                    <span class="row">
                        <span class="row-label">{ texts::OBJECT.get(lang) }</span>
                        <Picker label={texts::OBJECT.get(lang)} options={models} chosen={*model} on_pick={model.setter()} />
                    </span>
                    <span class="row">
                        <span class="row-label">{ texts::INITIAL_VALUE.get(lang) }</span>
                        <Picker label={texts::INITIAL_VALUE.get(lang)} options={initials} chosen={*initial} on_pick={initial.setter()} />
                    </span>
                    <span class="row">
                        <span class="row-label">{ texts::NIL_READS.get(lang) }</span>
                        <Picker label={texts::NIL_READS.get(lang)} options={meanings} chosen={*nil_reads} on_pick={nil_reads.setter()} />
                    </span>
                    <label class="btn file primary">
                        { icon(Icon::Upload) }
                        <span>{ texts::OPEN_HISTORY.get(lang) }</span>
                        <input type="file" aria-label={texts::OPEN_HISTORY.get(lang)} onchange={open} />
                    </label>
                </div>
            </div>
            <div class="samples">
                <span class="hint">{ texts::SAMPLES.get(lang) }</span>
                <div class="buttons">{ for SAMPLE_HISTORIES.map(sample) }</div>
            </div>
            <div>{ unreadable.as_ref().map(|why| html! { <p class="trouble" role="alert">{ why }</p> }) }</div>
            <div>{ search.map(|search| render_search_outcome(props, &search, render_status)) }</div>
        </div>
    }
}

fn render_status(props: &SearchProps, search: &BackgroundSearch) -> Html {
    let lang = props.panel.lang;
    match search.report.as_deref() {
        Some(TaskReport::Check(report)) if report.judgement.is_some() => render_result(search, report, lang),
        Some(_) | None if search.status == SearchStatus::Running => html! {
            <div class="search-state">
                { screen_reader_status(texts::CHECKING.get(lang)) }
                <p class="search-said" aria-hidden="true">{ texts::CHECKING.get(lang) }</p>
                <div class="search-line">{ render_progress_bar(lang, texts::CHECKUP, None) }{ cancel_button(props, SearchKind::CheckHistory) }</div>
            </div>
        },
        Some(_) | None => html! { <p class="hint" role="status">{ texts::CANCELLED.get(lang) }</p> },
    }
}

fn render_result(search: &BackgroundSearch, report: &CheckReport, lang: Lang) -> Html {
    let (class, mark, verdict) = match report.judgement {
        Some(Judgement::Passed) => ("good", Icon::Check, words::LINEARIZABLE),
        Some(Judgement::Failed) => ("bad", Icon::Cross, texts::NOT_LINEARIZABLE),
        Some(Judgement::NoVerdict) | None => ("later", Icon::Help, texts::NOT_DECIDED),
    };
    let sentence = report.sentence.get(lang).to_owned();
    let list = vec![
        SearchStat(texts::OPERATION_COUNT, format_count(report.operations.into())),
        SearchStat(texts::KEY_COUNT, format_count(report.keys.into())),
        SearchStat(texts::FORMAT, report.format.clone()),
        SearchStat(texts::OBJECT, report.model.get(lang).to_owned()),
        elapsed_time_stat(search),
    ];
    html! {
        <div class="search-state">
            { screen_reader_status(&format!("{} {sentence}", verdict.get(lang))) }
            { render_search_title(search, lang) }
            <div class={classes!("card", "property", class)}>
                <div class="check">{ icon(mark) }<b>{ verdict.get(lang) }</b></div>
                <p>{ sentence }</p>
            </div>
            { render_stats(lang, list) }
            <HistoryChart report={search.report.clone()} {lang} />
            { render_unorderable_operations(report, lang) }
        </div>
    }
}

/// Renders the list of operations that cannot be linearized.
fn render_unorderable_operations(report: &CheckReport, lang: Lang) -> Html {
    let list: Vec<&HistoryOperationBar> = report.bars.iter().filter(|bar| bar.stuck).collect();
    if list.is_empty() {
        return html! { <span /> };
    }
    let line = |(place, bar): (usize, &&HistoryOperationBar)| {
        html! { <li key={place}><b>{ bar.process.clone() }</b>{ " " }{ bar.label.get(lang).to_owned() }</li> }
    };
    html! {
        <section aria-label={texts::UNORDERED.get(lang)}>
            <h3>{ texts::UNORDERED.get(lang) }</h3>
            <ul class="plain-list">{ for list.iter().enumerate().map(line) }</ul>
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct HistoryChartProps {
    report: Option<Rc<TaskReport>>,
    lang: Lang,
}

/// A chart with a lane for each process and a bar for each operation, scrolled to the point where linearization fails.
#[component]
fn HistoryChart(props: &HistoryChartProps) -> Html {
    let lang = props.lang;
    let scroll = use_node_ref();
    let report =
        if let Some(TaskReport::Check(report)) = props.report.as_deref() { Some(report) } else { None };
    let bars = report.map_or(&[][..], |report| &report.bars);
    let rows = chart_rows(bars);
    let end = 2 + bars.iter().map(|bar| bar.until.unwrap_or(bar.from)).max().unwrap_or(0);
    let step = TIME_UNIT_WIDTH_PX_MIN.max(CHART_WIDTH_PX_MIN / end);
    let row_of =
        |bar: &HistoryOperationBar| rows.iter().position(|row| *row == (&*bar.process, bar.row)).unwrap_or(0);
    {
        let scroll = scroll.clone();
        let last = bars.iter().filter(|bar| bar.stuck).max_by_key(|bar| bar.until.unwrap_or(bar.from));
        let last = last.map(|bar| (bar.until.unwrap_or(bar.from) * step, row_of(bar) as u32 * ROW_HEIGHT_PX));
        use_effect_with((props.report.clone(), last), move |(_, last)| {
            if let (Some((x, y)), Some(scroll)) = (last, scroll.cast::<web_sys::Element>()) {
                scroll.set_scroll_left((x + NAME_COLUMN_WIDTH_PX) as i32 - scroll.client_width() * 3 / 4);
                scroll.set_scroll_top((y + ROW_HEIGHT_PX) as i32 - scroll.client_height() / 2);
            }
        });
    }
    let Some(report) = report.filter(|report| !report.bars.is_empty()) else { return html! { <span /> } };
    let (width, height) = ((end * step).to_string(), (rows.len() as u32 * ROW_HEIGHT_PX + 6).to_string());
    let top = |row: usize| row as u32 * ROW_HEIGHT_PX + 3;
    let names = rows.iter().enumerate().filter(|(_, (_, row))| *row == 0).map(|(place, (name, _))| {
        html! { <text key={place} x="6" y={(top(place) + 14).to_string()}>{ (*name).to_owned() }</text> }
    });
    let shape = |(place, bar): (usize, &HistoryOperationBar)| {
        let (x, y) = (bar.from * step, top(row_of(bar)));
        let until = bar.until.unwrap_or(end) * step;
        let wide = until.saturating_sub(x).max(step / 2);
        let point = bar.point.map(|point| {
            let at = point * step / 1_000;
            html! { <path class="lane-point" d={format!("M{at} {y}v{BAR_HEIGHT_PX}")} /> }
        });
        let label = bar.label.get(lang);
        html! {
            <g key={place} class={classes!("lane-op", bar.stuck.then_some("stuck"), bar.until.is_none().then_some("open"))}>
                <title>{ format!("{}: {label}", bar.process) }</title>
                <rect x={x.to_string()} y={y.to_string()} width={wide.to_string()} height={BAR_HEIGHT_PX.to_string()} rx="4" />
                <g>{ point }</g>
                <svg x={x.to_string()} y={y.to_string()} width={wide.to_string()} height={BAR_HEIGHT_PX.to_string()} aria-hidden="true">
                    <text x="5" y="14">{ if bar.stuck { "✕ " } else { "" } }{ label.to_owned() }</text>
                </svg>
            </g>
        }
    };
    let hidden = (report.hidden > 0)
        .then(|| localize(texts::BARS_HIDDEN, lang, &[("n", &format_count(report.hidden.into()))]));
    let name = localize(texts::LANES, lang, &[("n", &bars.len().to_string())]);
    html! {
        <figure class="lanes">
            <div ref={scroll} class="lanes-scroll" tabindex="0" role="group" aria-label={name.clone()}>
                <div class="lanes-in">
                    <svg class="lane-names" width={NAME_COLUMN_WIDTH_PX.to_string()} height={height.clone()} aria-hidden="true"><g>{ for names }</g></svg>
                    <svg {width} {height} role="img" aria-label={name}><g>{ for bars.iter().enumerate().map(shape) }</g></svg>
                </div>
            </div>
            <figcaption class="hint">{ texts::LANES_KEY.get(lang) }{ " " }{ hidden }</figcaption>
        </figure>
    }
}

/// Returns the chart's rows, each as a process name and a row index within that process. Processes are ordered by
/// their first operation.
fn chart_rows(bars: &[HistoryOperationBar]) -> Vec<(&str, u16)> {
    let mut processes: Vec<(&str, u16)> = Vec::new();
    for bar in bars {
        match processes.iter_mut().find(|(known, _)| *known == bar.process) {
            Some((_, rows)) => *rows = (*rows).max(bar.row + 1),
            None => processes.push((&bar.process, bar.row + 1)),
        }
    }
    processes.into_iter().flat_map(|(process, rows)| (0..rows).map(move |row| (process, row))).collect()
}
