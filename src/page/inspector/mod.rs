//! The inspector, the tabbed panel on the right that shows and explains the state at the playhead.

mod checks;
mod clients;
mod faults;
mod figures;
mod held;
mod known;
mod levels;
mod log_tools;
mod logs;
mod memory;
mod messages;
mod node;
mod promises;
mod states;
mod trace;
mod why;

pub(crate) use checks::ChecksPill;

use crate::host::searches::Kind;
use crate::host::{Host, PanelProps, Shown, Tab};
use crate::platform::dom;
use crate::words::{self, search as texts};
use quorate::model::Lang;
use quorate::session::{Selection, Session};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct InspectorProps {
    pub(crate) host: Host,
    pub(crate) version: u32,
    pub(crate) lang: Lang,
    pub(crate) tab: Tab,
    pub(crate) on_tab: Callback<Tab>,
}

#[component]
pub(crate) fn Inspector(props: &InspectorProps) -> Html {
    let InspectorProps { host, version, lang, tab, on_tab } = props;
    let (version, lang, tab) = (*version, *lang, *tab);
    let panel = PanelProps { host: host.clone(), version, lang };
    let (selected, has_logs) = host.read(|session| (session.selection(), keeps_logs(session)));
    let title = |which: Tab| match (which, selected) {
        (Tab::Node, Selection::Node(node)) => host.name(node),
        (Tab::Logs, _) if !has_logs => words::TAB_STATE.get(lang).to_owned(),
        _ => which.name().get(lang).to_owned(),
    };
    let onkeydown = {
        let on_tab = on_tab.clone();
        Callback::from(move |event: KeyboardEvent| {
            let place = Tab::ALL.iter().position(|known| *known == tab).unwrap_or(0);
            let last = Tab::ALL.len() - 1;
            let next = match event.key().as_str() {
                "ArrowRight" if place == last => 0,
                "ArrowRight" => place + 1,
                "ArrowLeft" if place == 0 => last,
                "ArrowLeft" => place - 1,
                "Home" => 0,
                "End" => last,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            on_tab.emit(Tab::ALL[next]);
            dom::focus_soon(format!("tab-{}", Tab::ALL[next].id()));
        })
    };
    use_effect_with(tab, |tab| dom::reveal(&format!("tab-{}", tab.id())));
    let button = |which: Tab| {
        let on_tab = on_tab.clone();
        let chosen = which == tab;
        html! {
            <button
                key={which.id()}
                id={format!("tab-{}", which.id())}
                class="tab"
                type="button"
                role="tab"
                aria-selected={chosen.to_string()}
                aria-controls="inspector-panel"
                tabindex={if chosen { "0" } else { "-1" }}
                onclick={Callback::from(move |_: MouseEvent| on_tab.emit(which))}
            >{ title(which) }</button>
        }
    };
    let tables = figures::use_tables(host, tab == Tab::Logs, lang);
    let body = tab_content(tab, panel, has_logs, &tables);
    html! {
        <div class="inspector">
            <div class="tabs" role="tablist" aria-label={words::INSPECTOR.get(lang)} {onkeydown}>
                { for Tab::ALL.into_iter().map(button) }
            </div>
            <div
                class="tab-panel"
                id="inspector-panel"
                role="tabpanel"
                aria-labelledby={format!("tab-{}", tab.id())}
                tabindex="0"
            >
                { body }
            </div>
        </div>
    }
}

/// Renders the panel of the selected tab. `tables` holds the predicted and the measured figures.
fn tab_content(tab: Tab, panel: PanelProps, has_logs: bool, tables: &(Html, Html)) -> Html {
    match tab {
        Tab::Logs => {
            let (foretold, measured) = tables.clone();
            html! {
                <div key="logs" class="stack">
                    if has_logs {
                        <logs::Logs ..panel.clone() />
                        <held::HeldTable ..panel.clone() />
                        { foretold }
                        <memory::Memory ..panel.clone() />
                        { measured }
                    } else {
                        <states::States ..panel.clone() />
                        <levels::LevelPlot ..panel.clone() />
                        { foretold }
                        <memory::Memory ..panel.clone() />
                        <held::HeldTable ..panel.clone() />
                        { measured }
                    }
                </div>
            }
        }
        Tab::Node => html! { <div key="node"><node::Node ..panel /></div> },
        Tab::Messages => html! { <div key="messages" class="fill"><messages::Messages ..panel /></div> },
        Tab::Checks => {
            html! { <div key="checks"><checks::Checks ..panel.clone() /><TryToBreak ..panel /></div> }
        }
        Tab::Clients => html! { <div key="clients"><clients::Clients ..panel /></div> },
        Tab::Faults if panel.host.read(Session::plays_recording) => {
            html! { <div key="recorded"><crate::setup::recording::Faults ..panel /></div> }
        }
        Tab::Faults => html! { <div key="faults"><faults::Faults ..panel /></div> },
        Tab::Trace => html! { <div key="trace" class="fill"><trace::Lines ..panel /></div> },
        Tab::Why => {
            html! { <div key="why" class="stack"><why::Why ..panel.clone() /><checks::Brief ..panel /></div> }
        }
    }
}

pub(crate) fn keeps_logs(session: &Session) -> bool {
    session.scenario().nodes().next().is_some_and(|node| session.run().log(node).is_some())
}

/// Returns the CSS class for the colour of a term or ballot.
pub(crate) fn hue_class(kind: quorate::model::ArgKind, epoch: u32) -> String {
    format!("hue-{}", quorate::view::hue(kind, epoch))
}

/// A button that opens the counterexample search. It is shown only if the run has no failure.
#[component]
fn TryToBreak(props: &PanelProps) -> Html {
    let (host, lang) = (&props.host, props.lang);
    if host.is_embedded() || host.read(|session| session.focused().verdict().failure().is_some()) {
        return html! { <p class="hint" /> };
    }
    let click = host.shows(Shown::Search(Kind::Find));
    html! {
        <p class="hint try-to-break">
            { texts::NOTHING_BROKEN.get(lang) }{ " " }
            <button class="text-button" type="button" onclick={click}>{ texts::TRY_TO_BREAK.get(lang) }</button>
        </p>
    }
}
