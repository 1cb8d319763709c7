//! The editor for a scenario's starting state. It replaces the diagram, and its analysis replaces the status panel.

quorate::model::translations!(crate::state);

mod answers;
mod field;
mod logs;
mod nodes;
mod typed;

use crate::host::{ByAddress, Host, PanelProps};
use crate::watch::Votes;
use quorate::model::{InitialNode, Lang, NodeId, Text};
use quorate::scenario::Scenario;
use quorate::scenario::state::{Answers, Cell, State, Violation};
use quorate::session::{Intent, Session, StateIntent};
use std::rc::Rc;
use yew::prelude::*;

pub(crate) const NEEDS_RUN: Text =
    text!("This tool needs a run, but the starting state violates an invariant.");
pub(crate) const NO_POSTER: Text = text!("A state that cannot be run has no poster image.");

/// The analysis of the starting state, computed once per revision of the scenario.
#[derive(Clone)]
struct Analysis {
    scenario: Rc<Scenario>,
    rows: Vec<NodeId>,
    /// The state of each node, with defaults filled in.
    nodes: Vec<InitialNode>,
    answers: Result<Answers, Box<Violation>>,
}

/// The context shared by the state editor's components.
#[derive(Clone, PartialEq, Properties)]
struct Editor {
    host: Host,
    lang: Lang,
    analysis: ByAddress<Analysis>,
    hides_answers: bool,
    /// Shows a cell's validation error, or clears it when given `None`.
    on_error: Callback<Option<String>>,
}

impl Editor {
    fn scenario(&self) -> &Scenario {
        &self.analysis.0.scenario
    }

    fn perform(&self, intent: StateIntent) {
        self.host.perform(Intent::State(intent));
    }

    fn performs(&self, intent: StateIntent) -> Callback<MouseEvent> {
        let editor = self.clone();
        Callback::from(move |_| editor.perform(intent.clone()))
    }

    fn may_edit(&self, field: &str) -> bool {
        self.host.read(|session| session.may_edit(field))
    }

    /// Returns the analysis of the starting state or the invariant that it violates, or `None` while the answers
    /// are hidden from the audience.
    fn answers(&self) -> Option<&Result<Answers, Box<Violation>>> {
        (!self.hides_answers).then_some(&self.analysis.0.answers)
    }

    fn is_offending(&self, node: NodeId, cell: Cell) -> bool {
        matches!(self.answers(), Some(Err(violation)) if violation.cells.contains(&(node, cell)))
    }

    /// Returns the analysis of the starting state, or `None` if the analysis is hidden or the state violates an
    /// invariant.
    fn valid_answers(&self) -> Option<&Answers> {
        self.answers()?.as_ref().ok()
    }
}

#[component]
pub(crate) fn StateEditor(props: &PanelProps) -> Html {
    let (host, lang) = (&props.host, props.lang);
    let analysis =
        use_memo(ByAddress(host.read(|session| Rc::clone(session.revision()))), |ByAddress(scenario)| {
            let state = State::of(scenario);
            Analysis {
                scenario: Rc::clone(scenario),
                rows: scenario.stateful_nodes(),
                answers: state.answers(),
                nodes: state.nodes,
            }
        });
    let error = use_state_eq(|| None::<String>);
    let editor = Editor {
        host: host.clone(),
        lang,
        analysis: ByAddress(analysis),
        hides_answers: host.read(Session::hides_answers),
        on_error: use_callback(error.setter(), |message, error| error.set(message)),
    };
    let title = text!("Starting state").get(lang);
    html! {
        <main class="state-main">
            <section class="state-sheet" aria-label={title}>
                <typed::TypedForm ..editor.clone() />
                <div class="state-tables">
                    if editor.scenario().entry.takes_logs { <logs::Logs ..editor.clone() /> }
                    { nodes::table(&editor) }
                </div>
                <p class="state-error" role="alert">{ (*error).clone() }</p>
            </section>
            { answers::panel(&editor) }
            if editor.may_edit("weights") { <Votes ..props.clone() /> }
        </main>
    }
}
