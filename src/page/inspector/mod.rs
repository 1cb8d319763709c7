//! The inspector, the tabbed panel on the right that shows and explains the state at the playhead.

mod checks;
mod clients;
mod faults;
mod linearization;
mod log_tools;
mod logs;
mod memory;
mod messages;
mod node;
mod predictions;
mod session_guarantees;
mod states;
mod stored_items;
mod trace;
mod value_plot;
mod why;

pub(crate) use checks::VerdictButton;

use crate::host::searches::SearchKind;
use crate::host::{DialogKind, InspectorTab, PanelProps};
use crate::platform::dom;
use crate::words::{self, search as texts};
use quorate::model::{Arg, Lang, write_arg};
use quorate::session::{Selection, Session};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct InspectorProps {
    pub(crate) panel: PanelProps,
    pub(crate) tab: InspectorTab,
    pub(crate) on_tab: Callback<InspectorTab>,
}

#[component]
pub(crate) fn Inspector(props: &InspectorProps) -> Html {
    let InspectorProps { panel, tab, on_tab } = props;
    let (host, lang, tab) = (&panel.host, panel.lang, *tab);
    let (selected, has_logs) = host.read(|session| (session.selection(), protocol_has_logs(session)));
    let title = |which: InspectorTab| match (which, selected) {
        (InspectorTab::Node, Selection::Node(node)) => host.node_name(node),
        (InspectorTab::Logs, _) if !has_logs => words::TAB_STATE.get(lang).to_owned(),
        _ => which.name().get(lang).to_owned(),
    };
    let onkeydown = {
        let on_tab = on_tab.clone();
        Callback::from(move |event: KeyboardEvent| {
            let place = InspectorTab::ALL.iter().position(|known| *known == tab).unwrap_or(0);
            let last = InspectorTab::ALL.len() - 1;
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
            on_tab.emit(InspectorTab::ALL[next]);
            dom::focus_soon(format!("tab-{}", InspectorTab::ALL[next].id()));
        })
    };
    use_effect_with(tab, |tab| dom::scroll_into_view_if_needed(&format!("tab-{}", tab.id())));
    let button = |which: InspectorTab| {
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
                onclick={on_tab.reform(move |_: MouseEvent| which)}
            >{ title(which) }</button>
        }
    };
    let tables = predictions::use_prediction_tables(host, tab == InspectorTab::Logs, lang);
    let body = tab_content(tab, panel.clone(), has_logs, &tables);
    html! {
        <div class="inspector">
            <div class="tabs" role="tablist" aria-label={words::INSPECTOR.get(lang)} {onkeydown}>
                { for InspectorTab::ALL.into_iter().map(button) }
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
fn tab_content(tab: InspectorTab, panel: PanelProps, has_logs: bool, tables: &(Html, Html)) -> Html {
    match tab {
        InspectorTab::Logs => {
            let (predicted, measured) = tables.clone();
            html! {
                <div key="logs" class="stack">
                    if has_logs {
                        <logs::LogsPanel ..panel.clone() />
                        <stored_items::StoredItemTables ..panel.clone() />
                        { predicted }
                        <memory::SharedMemoryPanel ..panel.clone() />
                        { measured }
                    } else {
                        <states::NodeStateTable ..panel.clone() />
                        <value_plot::NodeValuePlot ..panel.clone() />
                        { predicted }
                        <memory::SharedMemoryPanel ..panel.clone() />
                        <stored_items::StoredItemTables ..panel.clone() />
                        { measured }
                    }
                </div>
            }
        }
        InspectorTab::Node => html! { <div key="node"><node::NodeTab ..panel /></div> },
        InspectorTab::Messages => {
            html! { <div key="messages" class="fill"><messages::MessagesTab ..panel /></div> }
        }
        InspectorTab::Checks => {
            html! { <div key="checks"><checks::ChecksTab ..panel.clone() /><FindCounterexampleButton ..panel /></div> }
        }
        InspectorTab::Clients => html! { <div key="clients"><clients::ClientsTab ..panel /></div> },
        InspectorTab::Faults if panel.host.read(Session::plays_recording) => {
            html! { <div key="recorded"><crate::setup::recording::RecordedFaultList ..panel /></div> }
        }
        InspectorTab::Faults => html! { <div key="faults"><faults::FaultsTab ..panel /></div> },
        InspectorTab::Trace => html! { <div key="trace" class="fill"><trace::TraceTab ..panel /></div> },
        InspectorTab::Why => {
            html! { <div key="why" class="stack"><why::WhyTab ..panel.clone() /><checks::ChecksSummary ..panel /></div> }
        }
    }
}

pub(crate) fn protocol_has_logs(session: &Session) -> bool {
    session.scenario().nodes().next().is_some_and(|node| session.run().log(node).is_some())
}

/// Returns the CSS class for the colour of a term or ballot.
pub(crate) fn epoch_colour_class(kind: quorate::model::ArgKind, epoch: u32) -> String {
    format!("hue-{}", quorate::view::hue(kind, epoch))
}

/// A button that opens the counterexample search. It is shown only if the run has no failure.
#[component]
fn FindCounterexampleButton(props: &PanelProps) -> Html {
    let (host, lang) = (&props.host, props.lang);
    if host.is_embedded() || host.read(|session| session.focused().verdict().failure().is_some()) {
        return html! { <p class="hint" /> };
    }
    let click = host.show_dialog_on_click(DialogKind::Search(SearchKind::FindCounterexample));
    html! {
        <p class="hint try-to-break">
            { texts::NOTHING_BROKEN.get(lang) }{ " " }
            <button class="text-button" type="button" onclick={click}>{ texts::TRY_TO_BREAK.get(lang) }</button>
        </p>
    }
}

fn format_arg(arg: Arg, lang: Lang) -> String {
    let mut text = String::new();
    write_arg(&mut text, arg, lang);
    text
}
