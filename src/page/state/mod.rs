//! The editor for a scenario's starting state. It replaces the diagram, and its analysis replaces the status panel.

quorate::model::translations!(crate::state);

mod answers;
mod field;
mod logs;
mod nodes;
mod text_input;

use crate::host::{ByAddress, Host, PanelProps};
use crate::watch::VotesPanel;
use quorate::model::{InitialNode, Lang, NodeId, Text, said};
use quorate::scenario::Scenario;
use quorate::scenario::state::{
    EDITABLE_CELLS_MAX, EDITABLE_NODES_MAX, InvariantViolation, StartingState, StartingStateCell,
    StateAnalysis,
};
use quorate::session::{Session, StateEdit};
use std::rc::Rc;
use yew::prelude::*;

pub(crate) const NEEDS_RUN_MESSAGE: Text =
    text!("This tool needs a run, but the starting state violates an invariant.");
pub(crate) const NO_POSTER_MESSAGE: Text = text!("A state that cannot be run has no poster image.");

/// The analysis of the starting state, computed once per revision of the scenario.
#[derive(Clone)]
struct CachedStateAnalysis {
    scenario: Rc<Scenario>,
    stateful_nodes: Vec<NodeId>,
    /// The state of each node, with defaults filled in.
    nodes: Vec<InitialNode>,
    analysis_result: Result<StateAnalysis, Box<InvariantViolation>>,
}

/// The context shared by the state editor's components.
#[derive(Clone, PartialEq, Properties)]
struct StateEditorContext {
    host: Host,
    lang: Lang,
    analysis: ByAddress<CachedStateAnalysis>,
    hides_answers: bool,
    /// Shows a cell's validation error, or clears it when given `None`.
    on_error: Callback<Option<String>>,
}

impl StateEditorContext {
    fn scenario(&self) -> &Scenario {
        &self.analysis.0.scenario
    }

    fn perform(&self, edit: StateEdit) {
        self.host.perform(edit);
    }

    fn may_edit(&self, field: &str) -> bool {
        self.host.read(|session| session.may_edit(field))
    }

    /// Returns the analysis of the starting state or the invariant that it violates, or `None` while the answers
    /// are hidden from the audience.
    fn revealed_analysis(&self) -> Option<&Result<StateAnalysis, Box<InvariantViolation>>> {
        (!self.hides_answers).then_some(&self.analysis.0.analysis_result)
    }

    fn violates_invariant(&self, node: NodeId, cell: StartingStateCell) -> bool {
        matches!(self.revealed_analysis(), Some(Err(violation)) if violation.cells.contains(&(node, cell)))
    }

    /// Returns the analysis of the starting state, or `None` if the analysis is hidden or the state violates an
    /// invariant.
    fn revealed_valid_analysis(&self) -> Option<&StateAnalysis> {
        self.revealed_analysis()?.as_ref().ok()
    }
}

#[component]
pub(crate) fn StateEditor(props: &PanelProps) -> Html {
    let (host, lang) = (&props.host, props.lang);
    let analysis = use_memo(
        ByAddress(host.read(|session| Rc::clone(session.scenario_at_last_edit()))),
        |ByAddress(scenario)| {
            let state = StartingState::from_scenario(scenario);
            CachedStateAnalysis {
                scenario: Rc::clone(scenario),
                stateful_nodes: scenario.stateful_nodes(),
                analysis_result: state.analyse(),
                nodes: state.nodes,
            }
        },
    );
    let error = use_state_eq(|| None::<String>);
    let editor = StateEditorContext {
        host: host.clone(),
        lang,
        analysis: ByAddress(analysis),
        hides_answers: host.read(Session::hides_state_analysis),
        on_error: use_callback(error.setter(), |message, error| error.set(message)),
    };
    let title = text!("Starting state").get(lang);
    let (nodes, longest) =
        (editor.analysis.0.stateful_nodes.len(), editor.scenario().logs.iter().map(Vec::len).max());
    let is_editable = nodes <= EDITABLE_NODES_MAX && nodes * longest.unwrap_or(0) <= EDITABLE_CELLS_MAX;
    html! {
        <main class="state-main">
            <section class="state-sheet" aria-label={title}>
                { crate::sandbox::render_cluster_pickers(&props.host, props.lang) }
                <text_input::StateTextForm ..editor.clone() />
                <div class="state-tables">
                    if is_editable {
                        if editor.scenario().entry.takes_logs { <logs::LogGrid ..editor.clone() /> }
                        { nodes::render_table(&editor) }
                    } else {
                        <p class="state-caption">{ said!(lang, "This state is too large to edit cell by cell. The editor shows at most {EDITABLE_NODES_MAX} servers, with {EDITABLE_CELLS_MAX} log cells in all.", EDITABLE_NODES_MAX, EDITABLE_CELLS_MAX) }</p>
                    }
                </div>
                <p class="state-error" role="alert">{ (*error).clone() }</p>
            </section>
            { answers::render_panel(&editor) }
            if editor.may_edit("weights") { <VotesPanel panel={props.clone()} column={props.clone()} /> }
        </main>
    }
}
