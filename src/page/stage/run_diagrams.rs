//! Shows one run's diagram, or two diagrams side by side with the request chart below them.

use super::ClusterDiagram;
use super::request_chart::RequestChart;
use crate::controls::icons::{Icon, icon};
use crate::controls::{Picker, TextBox};
use crate::host::{Host, PanelProps};
use crate::words::{compare as texts, format_time, localize};
use quorate::catalogue::PROTOCOLS;
use quorate::model::{Lang, Time};
use quorate::scenario::TITLE_MAX;
use quorate::session::{Playback, Session, SetupEdit, Side};
use quorate::sim::Trace;
use quorate::view::ComparableSummary;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct RunDiagramsProps {
    pub(crate) panel: PanelProps,
    /// Whether the inspector shows the logs, or `None` outside the Details view.
    #[prop_or_default]
    pub(crate) has_logs_beside: Option<bool>,
    /// The menus above a single diagram. An embedded diagram has none.
    #[prop_or_default]
    pub(crate) menus: Option<Html>,
}

#[component]
pub(crate) fn RunDiagrams(
    RunDiagramsProps { panel: props, has_logs_beside, menus }: &RunDiagramsProps,
) -> Html {
    let PanelProps { host, version, lang } = props;
    let (version, lang) = (*version, *lang);
    let two = host.read(|session| session.lab(Side::Second).is_some());
    if !two {
        let (has_votes, has_logs_beside) = (menus.is_some(), has_logs_beside.unwrap_or_default());
        return html! { <div class="labs"><ClusterDiagram key="first" host={host.clone()} {version} {lang} {has_votes} {has_logs_beside} menus={menus.clone()} /></div> };
    }
    let lab = |side: Side, key: &'static str| {
        let (name, looked_at) = host.read(|session| (run_name(session, side, lang), session.focus() == side));
        let label = localize(texts::BESIDE_STAGE, lang, &[("protocol", &name)]);
        html! {
            <section {key} class={classes!("lab", looked_at.then_some("looked-at"))} aria-label={label}>
                { render_heading(props, side, &name, looked_at) }
                <ClusterDiagram host={host.clone()} {version} {lang} {side} has_votes={has_logs_beside.is_some()} />
            </section>
        }
    };
    html! {
        <div class="labs two">
            { lab(Side::First, "first") }
            { lab(Side::Second, "second") }
            <section class="deeds" key="deeds" aria-label={texts::STRIP.get(lang)}>
                <ForkDivergence ..props.clone() />
                <RequestChart ..props.clone() />
            </section>
        </div>
    }
}

/// Returns the name of a displayed run, which is the name of its protocol or of the fork.
pub(crate) fn run_name(session: &Session, side: Side, lang: Lang) -> String {
    match session.scenario().fork().filter(|_| side == Side::Second) {
        Some(fork) if fork.name.is_empty() => texts::FORK.get(lang).to_owned(),
        Some(fork) => fork.name.clone(),
        None => session.lab(side).map_or("", |lab| lab.run().spec().name.get(lang)).to_owned(),
    }
}

/// Returns the traces of the first run and of its fork (an edited copy shown beside it), once both are computed.
fn fork_traces(session: &Session) -> Option<(&Trace, &Trace)> {
    session.scenario().fork()?;
    let both = (session.first().run().trace(), session.lab(Side::Second)?.run().trace());
    session.computing().is_none().then_some(both)
}

/// Returns the time at which a fork diverges from the first run, or `Some(None)` if the runs are identical. Returns
/// `None` if there is no fork or it is still being computed.
#[hook]
pub(crate) fn use_divergence_time(host: &Host) -> Option<Option<Time>> {
    let runs = host.read(|session| fork_traces(session).map(|(first, fork)| (first.digest(), fork.digest())));
    *use_memo(runs, |_| {
        host.read(|session| fork_traces(session).map(|(first, fork)| first.first_difference_time(fork)))
    })
}

/// Shows when a fork (an edited copy of the run) diverges from the first run, and how their outcomes differ.
#[component]
fn ForkDivergence(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let diverged_at = use_divergence_time(host);
    let runs = host.read(|session| fork_traces(session).map(|(first, fork)| (first.digest(), fork.digest())));
    let named = host.read(|session| run_name(session, Side::Second, lang));
    let summary = use_memo((diverged_at, runs, named, lang), |_| {
        diverged_at.flatten()?;
        host.read(|session| {
            let (first, fork) = (session.first().run(), session.lab(Side::Second)?.run());
            let names = [Side::First, Side::Second].map(|side| run_name(session, side, lang));
            Some(ComparableSummary::of(fork)?.describe_change(
                &ComparableSummary::of(first)?,
                names.each_ref().map(String::as_str),
                lang,
            ))
        })
    });
    let Some(diverged_at) = diverged_at else { return html! { <p class="parting" /> } };
    let Some(at) = diverged_at else {
        return html! { <p class="parting">{ texts::FORK_SAME.get(lang) }</p> };
    };
    let go = host.callback(move |host, _| host.pause_at(at));
    html! {
        <p class="parting">
            <span>{ texts::FORK_UNTIL.get(lang) }</span>
            <button class="text-button" type="button" onclick={go}>{ format_time(at) }</button>
            <span>{ texts::FORK_PARTS.get(lang) }</span>
            <span>{ (*summary).clone() }</span>
        </p>
    }
}

/// Renders the heading of a run, with a button that focuses the run. The second run also gets a close button, and a
/// protocol picker or a field for the fork's name.
fn render_heading(props: &PanelProps, side: Side, name: &str, looked_at: bool) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let look = host.callback(move |host, _: MouseEvent| host.perform(Playback::Look(side)));
    let label = localize(texts::BESIDE_LOOK, lang, &[("protocol", name)]);
    let second = (side == Side::Second && !host.is_embedded()).then(|| {
        let (chosen, fork) = host.read(|session| {
            let beside = session.scenario().beside.as_ref();
            let chosen = PROTOCOLS.iter().position(|entry| beside.is_some_and(|beside| beside.entry == entry));
            let fork = session.scenario().fork().map(|fork| fork.name.clone());
            (chosen, fork)
        });
        let options: Vec<AttrValue> = PROTOCOLS.iter().map(|entry| entry.spec.name.get(lang).into()).collect();
        let on_pick =
            host.callback(|host, place: usize| host.perform(SetupEdit::Beside(PROTOCOLS.get(place))));
        let close = host.callback(|host, _: MouseEvent| host.perform(SetupEdit::Beside(None)));
        let rename = host.callback(|host, name| host.perform(SetupEdit::ForkName(name)));
        let end = localize(texts::BESIDE_CLOSE, lang, &[("protocol", name)]);
        html! {
            <>
                if let Some(value) = fork {
                    <TextBox class="text-box fork-name" label={texts::FORK_NAME.get(lang)} placeholder={texts::FORK_NAME.get(lang)} maxlength={TITLE_MAX.to_string()} {value} on_change={rename} />
                } else if let Some(chosen) = chosen {
                    <Picker label={texts::BESIDE.get(lang)} {options} {chosen} {on_pick} class={classes!("lab-picker")} />
                }
                <button class="btn icon-only" type="button" aria-label={end.clone()} title={end} onclick={close}>{ icon(Icon::Close) }</button>
            </>
        }
    });
    html! {
        <div class="lab-head">
            <button class="lab-name" type="button" aria-pressed={looked_at.to_string()} title={label} onclick={look}>{ name.to_owned() }</button>
            { for second }
        </div>
    }
}
