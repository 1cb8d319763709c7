//! The dialog for background searches, with a tab for each kind, and the elements that they
//! share.

use super::compare::CompareTab;
use super::explore::ExploreTab;
use super::find::FindTab;
use super::history_check::HistoryCheckTab;
use super::sweep::SweepTab;
use crate::class::words::SAVE_CSV;
use crate::controls::icons::{Icon, icon};
use crate::controls::{Dialog, ImageButtons, ImageSource, SegmentedControl};
use crate::host::searches::{BackgroundSearch, SearchKind, SearchStatus, Searches, use_searches};
use crate::host::{ByAddress, Host, PanelProps};
use crate::platform::dom;
use crate::words::{self, format_count, localize, search as texts};
use quorate::ask::csv::format_table;
use quorate::model::{Lang, Text};
use quorate::scenario::{LocalizedText, Scenario};
use quorate::task::{ExploreReport, FindReport, TaskReport, TaskRequest};
use quorate::verdict::Judgement;
use std::any::Any;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct SearchProps {
    pub(crate) panel: PanelProps,
    pub(crate) searches: Searches,
    pub(crate) kind: SearchKind,
    pub(crate) on_kind: Callback<SearchKind>,
    pub(crate) on_close: Callback<()>,
}

impl SearchKind {
    /// Returns the name shown in the interface.
    pub(crate) const fn display_name(self) -> Text {
        match self {
            Self::FindCounterexample => texts::FIND,
            Self::ExploreStates => texts::EXPLORE,
            Self::CheckHistory => texts::CHECKUP,
            Self::CompareProtocols => words::compare::COMPARE,
            Self::Sweep => words::sweep::SWEEP,
        }
    }
}

/// The search dialog, showing the tab for the selected kind of search.
#[component]
pub(crate) fn SearchDialog(props: &SearchProps) -> Html {
    use_searches(&props.searches);
    let lang = props.panel.lang;
    let names = SearchKind::ALL.map(|kind| AttrValue::from(kind.display_name().get(lang))).to_vec();
    let pick = props.on_kind.reform(|index: usize| SearchKind::ALL[index]);
    {
        // Marks the result as seen, after rendering and not during it.
        let (searches, kind) = (props.searches.clone(), props.kind);
        let status = searches.get(kind).map(|search| search.status);
        use_effect_with((kind, status), move |_| searches.mark_seen(kind));
    }
    let title = props.kind.display_name().get(lang);
    html! {
        <Dialog {title} {lang} wide=true on_close={props.on_close.clone()}>
            <div class="search">
                <SegmentedControl label={texts::SEARCH_KINDS.get(lang)} options={names} chosen={Some(props.kind as usize)} on_pick={pick} />
                { match props.kind {
                    SearchKind::FindCounterexample => html! { <FindTab key="find" ..props.clone() /> },
                    SearchKind::ExploreStates => html! { <ExploreTab key="explore" ..props.clone() /> },
                    SearchKind::CheckHistory => html! { <HistoryCheckTab key="check" ..props.clone() /> },
                    SearchKind::CompareProtocols => html! { <CompareTab key="compare" ..props.clone() /> },
                    SearchKind::Sweep => html! { <SweepTab key="sweep" ..props.clone() /> },
                } }
            </div>
        </Dialog>
    }
}

/// A statistic's label and formatted value.
pub(crate) struct SearchStat(pub(crate) Text, pub(crate) String);

/// Renders a row of statistics.
pub(crate) fn render_stats(lang: Lang, list: Vec<SearchStat>) -> Html {
    let figure = |SearchStat(name, value): &SearchStat| {
        html! { <div key={name.en} class="figure"><dt>{ words::capitalize(name.get(lang)) }</dt><dd>{ value.clone() }</dd></div> }
    };
    html! { <dl class="figures">{ for list.iter().map(figure) }</dl> }
}

/// Formats a rate per second, or returns a dash if too little time has elapsed.
pub(crate) fn format_rate(n: u64, elapsed_ms: f64) -> String {
    if elapsed_ms < 1.0 { "–".to_owned() } else { format_count((n as f64 * 1e3 / elapsed_ms) as u64) }
}

pub(crate) fn elapsed_time_stat(search: &BackgroundSearch) -> SearchStat {
    SearchStat(texts::ELAPSED, format_seconds(search.elapsed_ms))
}

fn format_seconds(ms: f64) -> String {
    format!("{} s", words::format_number(ms / 1e3, 1))
}

pub(crate) fn render_icon_button(
    lang: Lang,
    name: Text,
    mark: Icon,
    primary: bool,
    click: Callback<MouseEvent>,
) -> Html {
    let class = classes!("btn", primary.then_some("primary"));
    html! { <button {class} type="button" onclick={click}>{ icon(mark) }{ name.get(lang) }</button> }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CopyButtonProps {
    pub(crate) name: Text,
    /// Creates the text to copy when the button is pressed.
    pub(crate) text: Callback<(), String>,
    pub(crate) lang: Lang,
}

/// A button that copies a text and shows whether that succeeded.
#[component]
pub(crate) fn CopyButton(props: &CopyButtonProps) -> Html {
    let lang = props.lang;
    let outcome = use_state(|| None::<bool>);
    let click = {
        let (outcome, text) = (outcome.clone(), props.text.clone());
        Callback::from(move |_: MouseEvent| {
            let outcome = outcome.clone();
            dom::copy_to_clipboard(&text.emit(()), move |done| outcome.set(Some(done)));
        })
    };
    let (mark, name) = match *outcome {
        Some(true) => (Icon::Check, words::COPIED),
        Some(false) => (Icon::Cross, texts::COPY_REFUSED),
        None => (Icon::Copy, props.name),
    };
    html! {
        <span class="copy-button">
            { render_icon_button(lang, name, mark, false, click) }
            { screen_reader_status(if outcome.is_some() { name.get(lang) } else { "" }) }
        </span>
    }
}

/// Renders the name of the scenario, model or file that is being searched.
pub(crate) fn render_search_title(search: &BackgroundSearch, lang: Lang) -> Html {
    html! { <p class="search-subject">{ search.title.get(lang).to_owned() }</p> }
}

/// Renders the buttons that take a search's results away, as an image or as the CSV of `table`. The files are named after
/// the search's title and `kind`.
pub(crate) fn render_result_buttons(
    search: &BackgroundSearch,
    kind: Text,
    table: impl Fn(&TaskReport) -> Vec<Vec<String>> + 'static,
    lang: Lang,
) -> Html {
    let (title, report) = (format!("{} {}", kind.get(lang), search.title.get(lang)), search.report.clone());
    let name = dom::file_name(&title, "csv");
    let onclick = move |_| {
        _ = dom::save_file(
            &name,
            "text/csv",
            &format_table(&report.as_deref().map(&table).unwrap_or_default()),
        );
    };
    html! {
        <ImageButtons source={ImageSource::Element(".search-state")} {title} {lang}>
            <button class="btn" type="button" {onclick}>{ icon(Icon::Download) }{ SAVE_CSV.get(lang) }</button>
        </ImageButtons>
    }
}

/// Returns the revision of the open scenario, by which a search knows what it is about.
pub(crate) fn open_revision(host: &Host) -> Option<Rc<Scenario>> {
    Some(host.read(|session| Rc::clone(session.scenario_at_last_edit())))
}

/// Starts a search that is about the open scenario, and is named after it.
pub(crate) fn search_open_scenario(host: &Host, searches: &Searches, kind: SearchKind, request: TaskRequest) {
    let title = host.read(|session| LocalizedText::each(|lang| words::scenario_title(session, lang)));
    searches.start(kind, request, title, open_revision(host));
}

/// Renders a search's error, or else its results. Those of another scenario are folded away, so that they are not
/// taken for the open one's.
pub(crate) fn render_search_outcome(
    props: &SearchProps,
    search: &BackgroundSearch,
    render: impl FnOnce(&SearchProps, &BackgroundSearch) -> Html,
) -> Html {
    let lang = props.panel.lang;
    let results = match error_message(search, lang) {
        Some(why) => html! { <p class="trouble" role="alert">{ why }</p> },
        None => render(props, search),
    };
    if search.scenario.is_none() || search.scenario == open_revision(&props.panel.host) {
        return results;
    }
    let summary = localize(texts::EARLIER_RESULTS, lang, &[("title", search.title.get(lang))]);
    html! { <details class="earlier-results"><summary>{ summary }</summary>{ results }</details> }
}

/// The values of the forms, by name, each with the opened scenario that it was filled in for.
#[derive(Default)]
struct KeptForms(RefCell<BTreeMap<&'static str, KeptForm>>);
type KeptForm = (ByAddress, Rc<dyn Any>);

/// Like `use_state`, but the value outlives its tab and the dialog, until another scenario is opened.
#[hook]
pub(crate) fn use_form_state<T, F>(host: &Host, name: &'static str, initial: F) -> UseStateHandle<T>
where
    T: Clone + 'static,
    F: FnOnce() -> T,
{
    let (kept, opened) =
        (host.shared_state::<KeptForms>(), host.read(|session| ByAddress(Rc::clone(session.opened()))));
    let state = use_state(|| {
        let known = kept.0.borrow_mut().remove(name).filter(|(scenario, _)| *scenario == opened);
        known.and_then(|(_, value)| value.downcast_ref().cloned()).unwrap_or_else(initial)
    });
    kept.0.borrow_mut().insert(name, (opened, Rc::new(T::clone(&state))));
    state
}

/// Renders a hint that lists the checks that the search skips, if there are any.
pub(crate) fn render_skipped_checks(props: &SearchProps) -> Option<Html> {
    let text =
        props.panel.host.read(|session| words::findings::skipped_checks_note(session, props.panel.lang))?;
    Some(html! { <p class="hint">{ text }</p> })
}

/// Renders a button that cancels a search.
pub(crate) fn cancel_button(props: &SearchProps, kind: SearchKind) -> Html {
    let searches = props.searches.clone();
    let cancel = Callback::from(move |_: MouseEvent| searches.cancel(kind));
    render_icon_button(props.panel.lang, texts::CANCEL, Icon::Close, false, cancel)
}

/// Returns an error message if the search's worker failed or its request was rejected.
fn error_message(search: &BackgroundSearch, lang: Lang) -> Option<String> {
    match (&search.status, search.report.as_deref()) {
        (SearchStatus::Failed, None) => Some(texts::WORKER_NO_START.get(lang).to_owned()),
        (SearchStatus::Failed, Some(_)) => Some(texts::WORKER_BROKE.get(lang).to_owned()),
        (_, Some(TaskReport::Refused(why))) => Some(why.get(lang).to_owned()),
        (SearchStatus::Running | SearchStatus::Done | SearchStatus::Cancelled, _) => None,
    }
}

/// Renders a status message for screen readers only. The text should change rarely.
pub(crate) fn screen_reader_status(text: &str) -> Html {
    html! { <p class="unseen" role="status">{ text.to_owned() }</p> }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct SearchChipProps {
    pub(crate) lang: Lang,
    pub(crate) searches: Searches,
    pub(crate) on_show: Callback<SearchKind>,
}

/// A header button that indicates a running search or an unseen result, and opens the search dialog.
#[component]
pub(crate) fn SearchChip(props: &SearchChipProps) -> Html {
    use_searches(&props.searches);
    let lang = props.lang;
    let Some((kind, search)) = props.searches.first_running_or_unseen() else { return html! { <span /> } };
    let click = props.on_show.reform(move |_: MouseEvent| kind);
    let (class, mark, text) = match search.status {
        SearchStatus::Running => ("computing", None, describe_progress(&search, lang)),
        SearchStatus::Done | SearchStatus::Cancelled | SearchStatus::Failed => {
            let (class, text) = outcome_class_and_label(&search, lang);
            // A search result says nothing about the open run, so it does not get the success colour.
            let (class, mark) = if class == "good" { ("", Icon::Search) } else { (class, Icon::Cross) };
            (class, Some(mark), text.to_owned())
        }
    };
    let name = localize(texts::SEARCH_OPEN, lang, &[("name", kind.display_name().get(lang))]);
    html! {
        <button class={classes!("pill", "search-chip", class)} type="button" title={name} onclick={click}>
            <span class="search-mark">{ mark.map(icon) }</span><span class="search-text">{ text }</span>
        </button>
    }
}

fn describe_progress(search: &BackgroundSearch, lang: Lang) -> String {
    match search.report.as_deref() {
        Some(TaskReport::Find(find)) => {
            localize(texts::CHIP_TRIED, lang, &[("n", &format_count(find.tried))])
        }
        Some(TaskReport::Explore(explore)) => {
            localize(texts::CHIP_STATES, lang, &[("n", &format_count(explore.distinct))])
        }
        Some(TaskReport::Compare(_)) => words::compare::COMPARE_GOING.get(lang).to_owned(),
        Some(
            TaskReport::Check(_)
            | TaskReport::Sweep(_)
            | TaskReport::Systems(_)
            | TaskReport::Strategy(_)
            | TaskReport::Refused(_),
        )
        | None => texts::CHIP_SEARCHING.get(lang).to_owned(),
    }
}

fn outcome_class_and_label(search: &BackgroundSearch, lang: Lang) -> (&'static str, &'static str) {
    let (class, text) = match search.report.as_deref() {
        _ if search.status == SearchStatus::Failed => ("bad", texts::CHIP_FAILED),
        Some(
            TaskReport::Find(FindReport { judgement, .. })
            | TaskReport::Explore(ExploreReport { judgement, .. }),
        ) => match judgement {
            Judgement::Passed => ("good", texts::CHIP_NOT_FOUND),
            Judgement::Failed => ("bad", texts::CHIP_FOUND),
            Judgement::NoVerdict => ("bad", texts::NOT_DECIDED),
        },
        Some(TaskReport::Compare(_)) => ("good", words::compare::COMPARED),
        Some(TaskReport::Check(check)) => match check.judgement {
            Some(Judgement::Passed) => ("good", texts::CHIP_ORDER),
            Some(Judgement::Failed) => ("bad", texts::CHIP_NO_ORDER),
            Some(Judgement::NoVerdict) | None => ("bad", texts::NOT_DECIDED),
        },
        Some(TaskReport::Sweep(_)) => ("good", words::sweep::RAN),
        Some(TaskReport::Systems(_) | TaskReport::Strategy(_) | TaskReport::Refused(_)) | None => {
            ("bad", texts::CHIP_FAILED)
        }
    };
    (class, text.get(lang))
}
