//! The "Will my cluster survive?" panel. It shows a real cluster's fault-tolerance table next to a simulation of
//! the selected row.

quorate::model::translations!(crate::survive);

mod editor;
mod source;
mod table;
mod words;

use crate::controls::with_code;
use crate::host::{ByAddress, Host, PanelProps};
use crate::words::say;
use editor::Editor;
use quorate::model::Lang;
use quorate::scenario::{Refusal, Words};
use quorate::session::{Action, Intent, Session};
use quorate::survive::{
    Advice, Answer, Assumption, Cluster, READY, Survey, System, best_moment, compare_settings,
};
use source::Source;
pub(crate) use source::{import, import_files, refuse_several};
use std::rc::Rc;
use table::Table;
use yew::prelude::*;

/// A real cluster and its fault-tolerance table.
struct Answered {
    cluster: Cluster,
    survey: Survey,
    /// A description of how the cluster is simulated, or the reason why it cannot be.
    model: Result<Words, Words>,
    /// How the last edit affected the durability of acknowledged writes, if that edit changed settings.
    compared: Option<Vec<Words>>,
}

/// A shared analysis that is compared by pointer, to avoid comparing large tables.
#[derive(Clone)]
struct Known(Rc<Answered>);

impl PartialEq for Known {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Opens the first ready-made cluster, unless a cluster is open.
pub(crate) fn begin(host: &Host) {
    let first = READY.first().and_then(|ready| Cluster::from_json(ready.document).ok());
    if let Some(cluster) = first.filter(|_| host.read(|session| session.scenario().cluster.is_none())) {
        open(host, &cluster, false);
    }
}

fn open(host: &Host, cluster: &Cluster, is_imported: bool) {
    // Do not prompt for sites for these systems. A blockchain has too many validators, and a failover can lose
    // writes regardless of sites.
    let is_answered = matches!(
        cluster.system,
        System::CometBft | System::Redis | System::MySql | System::Patroni | System::Kafka
    );
    host.is_imported().set(is_imported && !is_answered);
    host.import_notes().take();
    host.import_names().take();
    let run = cluster.opening(None);
    let at = best_moment(&run);
    host.act(Action::Open(Box::new(run), Some(at)));
}

/// Replaces the open cluster with an edited one, or shows an error if the edit is invalid.
fn change(host: &Host, cluster: &Cluster) {
    // The import notes describe the unedited cluster. Those that affect a result remain as assumptions.
    host.import_notes().take();
    host.perform(Intent::SetCluster(Box::new(cluster.clone())));
}

fn answered(session: &Session, last: &mut Option<Known>) -> Option<Result<Known, Refusal>> {
    Some(session.cluster()?.map(|cluster| {
        let model = cluster.run(&[], None).map(|run| run.text);
        let survey = cluster.survey();
        let compared = last
            .take()
            .and_then(|old| compare_settings([(&old.0.cluster, &old.0.survey), (&cluster, &survey)]));
        last.insert(Known(Rc::new(Answered { cluster, survey, model, compared }))).clone()
    }))
}

#[component]
pub(crate) fn Survive(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let (host, lang) = (host.clone(), *lang);
    let (scenario, may) = host.read(|session| (Rc::clone(session.scenario()), session.may_rename()));
    let last = use_mut_ref(|| None::<Known>);
    let known = use_memo(scenario.cluster.clone(), |_| {
        host.read(|session| answered(session, &mut last.borrow_mut()))
    });
    let is_computed = host.read(|session| session.computing().is_none());
    let figures = use_memo((ByAddress(Rc::clone(&scenario)), is_computed), |_| {
        host.read(|session| is_computed.then(|| quorate::survive::figures(session.run())).flatten())
    });
    let (has_run, answer) = match &*known {
        Some(Ok(known)) => (known.0.model.is_ok(), answer(&host, known, (*figures).as_ref(), may, lang)),
        Some(Err(refusal)) => (false, html! { <p role="alert">{ refusal.sentence(lang) }</p> }),
        None => (false, html! { <p /> }),
    };
    html! {
        <aside class={classes!("survive", (!has_run).then_some("alone"))} aria-label={crate::words::SURVIVE.get(lang)}>
            <div class="survive-all">
                <div>if may { <Source host={host.clone()} {lang} /> }</div>
                { answer }
            </div>
        </aside>
    }
}

/// Renders a collapsed `<details>` section. Toggling it refreshes the page, so that an embedding iframe can be resized.
fn folded(host: &Host, summary: &str, content: Html) -> Html {
    let host = host.clone();
    html! { <details ontoggle={move |_| host.refresh()}><summary>{ summary.to_owned() }</summary>{ content }</details> }
}

/// Renders the assumptions that the fault-tolerance analysis made about the cluster. Confirming an assumption
/// removes it.
fn assumptions(host: &Host, known: &Known, may: bool, lang: Lang) -> Html {
    let Answered { cluster, survey, .. } = &*known.0;
    let item = |(place, own): (usize, &Assumption)| {
        let label = format!("survive-assumption-{place}");
        let confirm = own.id.as_ref().filter(|_| may).map(|id| {
let (host, mut confirmed) = (host.clone(), cluster.clone());
confirmed.assumptions.retain(|other| other != id);
let onclick = move |_| {
                // This button is about to disappear.
                crate::platform::dom::focus(".survive-table");
                change(&host, &confirmed);
            };
html! { <button class="btn" type="button" aria-describedby={label.clone()} {onclick}>{ words::CONFIRM.get(lang) }</button> }
});
        html! { <li><span id={label}>{ with_code(own.text.get(lang)) }</span>{ confirm }</li> }
    };
    let summary = say(words::ASSUMPTIONS, lang, &[("n", &survey.assumptions.len().to_string())]);
    let list =
        html! { <ul class="survive-assumed">{ for survey.assumptions.iter().enumerate().map(item) }</ul> };
    let is_incomplete = may && survey.rows.iter().any(|row| !row.depends_on.is_empty());
    let hint = is_incomplete.then(|| html! { <p class="hint">{ words::TOGETHER.get(lang) }</p> });
    html! { <div>if !survey.assumptions.is_empty() { { folded(host, &summary, html! { <>{ hint }{ list }</> }) } }</div> }
}

fn answer(host: &Host, known: &Known, figures: Option<&Words>, may: bool, lang: Lang) -> Html {
    let Answered { cluster, survey, model, compared } = &*known.0;
    let shown = host.read(|session| cluster.shown(session.scenario(), &survey.rows));
    let advice = |advice: &Advice| {
        let (host, better) = (host.clone(), advice.cluster.clone());
        let onclick = Callback::from(move |_| change(&host, &better));
        html! {
            <p class="survive-advice">
                <span>{ with_code(advice.text.get(lang)) }</span>
                if may { <button class="btn primary" type="button" {onclick}>{ words::APPLY.get(lang) }</button> }
            </p>
        }
    };
    // If no row loses data, the statement about data is one of the notes.
    let loses = survey.rows.iter().any(|row| row.loses_writes == Answer::Yes);
    let (Ok(about) | Err(about)) = model;
    let about =
        [Some(about), figures.filter(|_| model.is_ok())].into_iter().flatten().map(|words| words.get(lang));
    let about = about.collect::<Vec<_>>().join(lang.marks().space);
    let note = |note: &Words| html! { <li>{ with_code(note.get(lang)) }</li> };
    let notes = (!loses)
        .then_some(&survey.data)
        .into_iter()
        .chain(&survey.notes[survey.assumptions.len()..])
        .chain(&survey.availability);
    // Import notes may change the answer, so they are shown above the table.
    let of_import: Html = host.import_notes().borrow().iter().map(note).collect();
    // Prompt for sites, because most users want to know whether the cluster survives losing one.
    let asks = may && host.is_imported().get() && cluster.nodes.iter().any(|node| node.site.is_none());
    let editor = may.then(|| html! { <Editor host={host.clone()} known={known.clone()} {asks} {lang} /> });
    let title = say(
        words::TITLE,
        lang,
        &[("system", cluster.system.name()), ("n", &cluster.nodes.len().to_string())],
    );
    let weakness = html! {
        <div class="survive-weak" role="status">
            <p>{ with_code(survey.weakness.get(lang)) }</p>
            { survey.advice.as_ref().map(advice) }
        </div>
    };
    let data = html! {
        <div class="survive-weak survive-loss" role="status" hidden={compared.is_none() && !loses}>
            if let Some(compared) = compared {
                <div class="survive-compared">{ for compared.iter().map(|words| html! { <p>{ with_code(words.get(lang)) }</p> }) }</div>
            } else if loses {
                <p>{ with_code(survey.data.get(lang)) }</p>
            }
            { survey.data_advice.as_ref().map(advice) }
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
        <p class="hint">{ with_code(survey.rule.get(lang)) }</p>
        <p class="hint">{ with_code(survey.premise.get(lang)) }</p>
        <ul class="survive-notes survive-read hint">{ for survey.warnings.iter().map(note) }</ul>
        <Table host={host.clone()} known={known.clone()} {shown} {lang} />
        { weakness }
            { data }
            { source::addresses(host, cluster, lang) }
        <div>{ editor }</div>
        { assumptions(host, known, may, lang) }
        <p class="hint survive-model">{ about }</p>
        { folded(host, words::NOTES.get(lang), notes) }
    </div>}
}
