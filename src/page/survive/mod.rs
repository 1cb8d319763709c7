//! The "Will my cluster survive?" panel. It shows a real cluster's fault-tolerance table next to a simulation of
//! the selected row.

quorate::model::translations!(crate::survive);

mod editor;
mod source;
mod table;
mod words;

use crate::controls::render_inline_code;
use crate::host::{ByAddress, Host, PanelProps};
use crate::words::localize;
use editor::ClusterEditor;
use quorate::model::Lang;
use quorate::scenario::{InputError, LocalizedText};
use quorate::session::{Open, Session};
use quorate::survive::{
    Advice, Answer, Assumption, CLUSTER_PRESETS, Cluster, FaultToleranceReport, System, compare_settings,
    initial_playhead_time,
};
use source::ClusterImportForm;
pub(crate) use source::{import, import_files, show_multiple_files_error};
use std::rc::Rc;
use table::FailureTable;
use yew::prelude::*;

/// A real cluster and its fault-tolerance table.
#[derive(Clone)]
struct AnalysedCluster {
    cluster: Cluster,
    tolerance_table: FaultToleranceReport,
    /// A description of how the cluster is simulated, or the reason why it cannot be.
    simulation_note: Result<LocalizedText, LocalizedText>,
    /// How the last edit affected the durability of acknowledged writes, if that edit changed settings.
    durability_changes: Option<Vec<LocalizedText>>,
}

/// A shared analysis that is compared by pointer, to avoid comparing large tables.
type SharedAnalysis = ByAddress<AnalysedCluster>;

/// Opens the first ready-made cluster, unless a cluster is open.
pub(crate) fn open_default_cluster(host: &Host) {
    let first = CLUSTER_PRESETS.first().and_then(|ready| Cluster::from_json(ready.document).ok());
    if let Some(cluster) = first.filter(|_| host.read(|session| session.scenario().cluster.is_none())) {
        open_cluster(host, &cluster, false);
    }
}

fn open_cluster(host: &Host, cluster: &Cluster, is_imported: bool) {
    // Do not prompt for sites for these systems. A blockchain has too many validators, and a failover can lose
    // writes regardless of sites.
    let skips_site_prompt = matches!(
        cluster.system,
        System::CometBft | System::Redis | System::MySql | System::Patroni | System::Kafka
    );
    host.is_cluster_imported().set(is_imported && !skips_site_prompt);
    host.import_notes().take();
    host.imported_node_names().take();
    source::remember_private_names(host, cluster);
    let run = cluster.initial_scenario(None);
    let at = initial_playhead_time(&run);
    host.perform(Open::Scenario(Box::new(run), Some(at)));
}

/// Replaces the open cluster with an edited one, or shows an error if the edit is invalid.
fn replace_cluster(host: &Host, cluster: &Cluster) {
    // The import notes describe the unedited cluster. Those that affect a result remain as assumptions.
    host.import_notes().take();
    source::remember_private_names(host, cluster);
    host.perform(Open::Cluster(Box::new(cluster.clone())));
}

fn analyse_open_cluster(
    session: &Session,
    last: &mut Option<SharedAnalysis>,
) -> Option<Result<SharedAnalysis, InputError>> {
    Some(session.cluster()?.map(|cluster| {
        let simulation_note = cluster.run(&[], None).map(|run| run.text);
        let tolerance_table = cluster.survey();
        let durability_changes = last.take().and_then(|old| {
            compare_settings([(&old.0.cluster, &old.0.tolerance_table), (&cluster, &tolerance_table)])
        });
        let analysis = AnalysedCluster { cluster, tolerance_table, simulation_note, durability_changes };
        last.insert(ByAddress(Rc::new(analysis))).clone()
    }))
}

#[component]
pub(crate) fn FaultTolerancePanel(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let (host, lang) = (host.clone(), *lang);
    let (scenario, may_edit) = host.read(|session| (Rc::clone(session.scenario()), session.may_rename()));
    let last = use_mut_ref(|| None::<SharedAnalysis>);
    let known = use_memo(scenario.cluster.clone(), |_| {
        host.read(|session| analyse_open_cluster(session, &mut last.borrow_mut()))
    });
    let is_computed = host.read(|session| session.computing().is_none());
    let figures = use_memo((ByAddress(Rc::clone(&scenario)), is_computed), |_| {
        host.read(|session| {
            is_computed.then(|| quorate::survive::describe_client_impact(session.run())).flatten()
        })
    });
    let (has_run, answer) = match &*known {
        Some(Ok(known)) => (
            known.0.simulation_note.is_ok(),
            render_analysis(&host, known, (*figures).as_ref(), may_edit, lang),
        ),
        Some(Err(error)) => (false, html! { <p role="alert">{ error.sentence(lang) }</p> }),
        None => (false, html! { <p /> }),
    };
    html! {
        <aside class={classes!("survive", (!has_run).then_some("alone"))} aria-label={crate::words::SURVIVE.get(lang)}>
            <div class="survive-all">
                <div>if may_edit { <ClusterImportForm host={host.clone()} {lang} /> }</div>
                { answer }
            </div>
        </aside>
    }
}

/// Renders a collapsed `<details>` section. Toggling it refreshes the page, so that an embedding iframe can be resized.
fn render_collapsible(host: &Host, summary: &str, content: Html) -> Html {
    html! { <details ontoggle={host.callback(|host, _: Event| host.refresh())}><summary>{ summary.to_owned() }</summary>{ content }</details> }
}

/// Renders the assumptions that the fault-tolerance analysis made about the cluster. Confirming an assumption
/// removes it.
fn render_assumptions(host: &Host, known: &SharedAnalysis, may_edit: bool, lang: Lang) -> Html {
    let AnalysedCluster { cluster, tolerance_table, .. } = &*known.0;
    let item = |(place, own): (usize, &Assumption)| {
        let label = format!("survive-assumption-{place}");
        let confirm = own.id.as_ref().filter(|_| may_edit).map(|id| {
let (host, mut confirmed) = (host.clone(), cluster.clone());
confirmed.assumptions.retain(|other| other != id);
let onclick = move |_| {
                // This button is about to disappear.
                crate::platform::dom::focus(".survive-table");
                replace_cluster(&host, &confirmed);
            };
html! { <button class="btn" type="button" aria-describedby={label.clone()} {onclick}>{ words::CONFIRM.get(lang) }</button> }
});
        html! { <li><span id={label}>{ render_inline_code(own.text.get(lang)) }</span>{ confirm }</li> }
    };
    let summary =
        localize(words::ASSUMPTIONS, lang, &[("n", &tolerance_table.assumptions.len().to_string())]);
    let list = html! { <ul class="survive-assumed">{ for tolerance_table.assumptions.iter().enumerate().map(item) }</ul> };
    let is_incomplete = may_edit && tolerance_table.rows.iter().any(|row| !row.depends_on.is_empty());
    let hint = is_incomplete.then(|| html! { <p class="hint">{ words::TOGETHER.get(lang) }</p> });
    html! { <div>if !tolerance_table.assumptions.is_empty() { { render_collapsible(host, &summary, html! { <>{ hint }{ list }</> }) } }</div> }
}

fn render_analysis(
    host: &Host,
    known: &SharedAnalysis,
    figures: Option<&LocalizedText>,
    may_edit: bool,
    lang: Lang,
) -> Html {
    let AnalysedCluster { cluster, tolerance_table, simulation_note, durability_changes: compared } =
        &*known.0;
    let shown = host.read(|session| cluster.simulated_row_index(session.scenario(), &tolerance_table.rows));
    let advice = |advice: &Advice| {
        let (host, better) = (host.clone(), advice.cluster.clone());
        let onclick = Callback::from(move |_| replace_cluster(&host, &better));
        html! {
            <p class="survive-advice">
                <span>{ render_inline_code(advice.text.get(lang)) }</span>
                if may_edit { <button class="btn primary" type="button" {onclick}>{ words::APPLY.get(lang) }</button> }
            </p>
        }
    };
    // If no row loses data, the statement about data is one of the notes.
    let loses = tolerance_table.rows.iter().any(|row| row.loses_writes == Answer::Yes);
    let (Ok(about) | Err(about)) = simulation_note;
    let about = [Some(about), figures.filter(|_| simulation_note.is_ok())]
        .into_iter()
        .flatten()
        .map(|words| words.get(lang));
    let about = about.collect::<Vec<_>>().join(lang.marks().space);
    let note = |note: &LocalizedText| html! { <li>{ render_inline_code(note.get(lang)) }</li> };
    let notes = (!loses)
        .then_some(&tolerance_table.data)
        .into_iter()
        .chain(&tolerance_table.notes[tolerance_table.assumptions.len()..])
        .chain(&tolerance_table.availability);
    // Import notes may change the answer, so they are shown above the table.
    let of_import: Html = host.import_notes().borrow().iter().map(note).collect();
    // Prompt for sites, because most users want to know whether the cluster survives losing one.
    let asks =
        may_edit && host.is_cluster_imported().get() && cluster.nodes.iter().any(|node| node.site.is_none());
    let editor =
        may_edit.then(|| html! { <ClusterEditor host={host.clone()} known={known.clone()} {asks} {lang} /> });
    let title = localize(
        words::TITLE,
        lang,
        &[("system", cluster.system.name()), ("n", &cluster.nodes.len().to_string())],
    );
    let weakness = html! {
        <div class="survive-weak" role="status">
            <p>{ render_inline_code(tolerance_table.weakness.get(lang)) }</p>
            { tolerance_table.advice.as_ref().map(advice) }
        </div>
    };
    let data = html! {
        <div class="survive-weak survive-loss" role="status" hidden={compared.is_none() && !loses}>
            if let Some(compared) = compared {
                <div class="survive-compared">{ for compared.iter().map(|words| html! { <p>{ render_inline_code(words.get(lang)) }</p> }) }</div>
            } else if loses {
                <p>{ render_inline_code(tolerance_table.data.get(lang)) }</p>
            }
            { tolerance_table.data_advice.as_ref().map(advice) }
        </div>
    };
    let notes = html! { <ul class="survive-notes hint">{ for notes.map(note) }</ul> };
    html! {
    <div class="survive-answer">
        <ul class="survive-notes survive-read hint">{ of_import }</ul>
        if cluster.title.is_empty() {
            <h2>{ title }</h2>
        } else {
            <h2>{ cluster.title.clone() }</h2>
            <p class="hint">{ title }</p>
        }
        <p class="hint">{ render_inline_code(tolerance_table.rule.get(lang)) }</p>
        <p class="hint">{ render_inline_code(tolerance_table.health_assumption.get(lang)) }</p>
        <ul class="survive-notes survive-read hint">{ for tolerance_table.warnings.iter().map(note) }</ul>
        <FailureTable host={host.clone()} known={known.clone()} {shown} {lang} />
        { weakness }
            { data }
            { source::render_address_names(host, cluster, lang) }
        <div>{ editor }</div>
        { render_assumptions(host, known, may_edit, lang) }
        <p class="hint survive-model">{ about }</p>
        { render_collapsible(host, words::NOTES.get(lang), notes) }
    </div>}
}
