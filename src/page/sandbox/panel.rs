//! The panel of a live run, which shows the current status and suggests one thing to try. After a what-if edit,
//! such as a new weight, it shows the comparison instead.

use crate::host::{Host, PanelProps};
use crate::stage::caption_links::render_linked_caption;
use crate::words::{RUN_FULL, START_AGAIN, with_non_breaking_spaces};
use quorate::model::{Key, Lang, Text};
use quorate::scenario::Parameter;
use quorate::session::{Action, Edit, Intent, LiveIntent, Session};
use quorate::status::{Suggestion, introduction};
use yew::prelude::*;

/// The action of the panel's button.
#[derive(Clone, Copy)]
enum PanelButtonAction {
    ApplySuggestion(Suggestion),
    StartTour,
    ResumePlayback,
}

impl PanelButtonAction {
    /// Builds the session command for this button action. Call it when the button is pressed, because the edits
    /// depend on the playhead.
    fn to_intent(self, session: &Session) -> Option<Intent> {
        let act = |edits| Intent::Live(LiveIntent::ApplyEdits(edits));
        Some(match self {
            Self::StartTour => Intent::Live(LiveIntent::PlayIntroStory),
            Self::ResumePlayback => Intent::Act(Action::Play),
            Self::ApplySuggestion(Suggestion::Crash(node)) => act(vec![Edit::Crash(node?)]),
            Self::ApplySuggestion(Suggestion::Restart(node) | Suggestion::Resume(node)) => {
                act(vec![Edit::Recover(node)])
            }
            Self::ApplySuggestion(Suggestion::Split(side)) => act(session.edits_to_partition(side)),
            Self::ApplySuggestion(Suggestion::Promote(node, timer) | Suggestion::Follow(node, timer)) => {
                act(vec![Edit::Timeout(node, timer)])
            }
            Self::ApplySuggestion(Suggestion::Heal) => act(session.edits_to_repair_network()),
            Self::ApplySuggestion(Suggestion::RepairDisk(node)) => act(session.repairing_disk(node)),
            Self::ApplySuggestion(Suggestion::Propose(node)) => act(vec![Edit::Write(node, Key(0), None)]),
            Self::ApplySuggestion(Suggestion::AddVote(node)) => Intent::Set {
                parameter: Parameter::Weight(node),
                value: Suggestion::SUGGESTED_WEIGHT,
                gesture: None,
            },
            Self::ApplySuggestion(Suggestion::StartAgain) => Intent::Live(LiveIntent::StartAgain),
        })
    }
}

/// Returns a suggestion's hint and button label. Both are empty if the session does not allow the edit.
fn hint_and_button_label(suggestion: Suggestion, session: &Session, lang: Lang) -> [String; 2] {
    const EMPTY_TEXT: Text = Text::same("");
    let (field, node, texts) = match suggestion {
        Suggestion::Crash(None) => ("faults", None, [text!("Tap a node and crash it."), EMPTY_TEXT]),
        Suggestion::Crash(node) => {
            ("faults", node, [text!("Tap {node} and crash it."), text!("Crash {node}")])
        }
        Suggestion::Restart(node) => ("faults", Some(node), [EMPTY_TEXT, text!("Restart {node}")]),
        Suggestion::Resume(node) => ("faults", Some(node), [EMPTY_TEXT, text!("Resume {node}")]),
        Suggestion::RepairDisk(node) => {
            ("faults", Some(node), [EMPTY_TEXT, text!("Repair the disk on {node}")])
        }
        Suggestion::Split(_) => (
            "faults",
            None,
            [text!("Swipe between the nodes to split the network."), text!("Split the network")],
        ),
        Suggestion::Promote(node, _) => {
            ("by_hand", Some(node), [text!("There is no automatic failover."), text!("Promote {node}")])
        }
        Suggestion::Follow(node, _) => (
            "by_hand",
            Some(node),
            [text!("{node} does not replicate from the new leader."), text!("Repoint {node}")],
        ),
        Suggestion::Heal => ("faults", None, [EMPTY_TEXT, text!("Heal the network")]),
        Suggestion::Propose(_) => ("by_hand", None, [EMPTY_TEXT, text!("Propose another value")]),
        Suggestion::AddVote(node) => (
            "weights",
            Some(node),
            [text!("What if {node} had had more votes all along?"), text!("Give {node} more votes")],
        ),
        Suggestion::StartAgain => return [String::new(), START_AGAIN.get(lang).to_owned()],
    };
    let texts = if session.may_edit(field) { texts } else { [EMPTY_TEXT; 2] };
    texts.map(|text| text.with(lang, &[("node", &node.map(|node| node.to_string()).unwrap_or_default())]))
}

struct StatusPanelContents {
    headline: String,
    detail: String,
    hint: String,
    button: (String, PanelButtonAction),
    is_alarming: bool,
}

impl StatusPanelContents {
    fn from_session(host: &Host, session: &Session, lang: Lang) -> Self {
        if let Some(changed) = session.what_changed() {
            return Self {
                headline: changed.headline.get(lang).to_owned(),
                detail: host.describe_change_cause(lang),
                hint: String::new(),
                button: (text!("Continue").get(lang).to_owned(), PanelButtonAction::ResumePlayback),
                is_alarming: changed.is_failing_or_unsafe,
            };
        }
        let (status, scenario) = (session.status(), session.scenario());
        let suggestion = if session.has_reached_live_limit() {
            Suggestion::StartAgain
        } else {
            status.map_or(Suggestion::Crash(None), |status| status.suggestion)
        };
        let [hint, button] = hint_and_button_label(suggestion, session, lang);
        let offers_tour = matches!(suggestion, Suggestion::Crash(_))
            && scenario.faults.is_empty()
            && !scenario.has_starting_state()
            && !host.is_embedded()
            && has_tour(session);
        let step = session.live_step().map(|step| (&step.headline, &step.detail));
        let caption = step.or(status.map(|status| (&status.headline, &status.detail)));
        Self {
            headline: caption
                .map(|(headline, _)| headline.get(lang).to_owned())
                .or_else(|| introduction(scenario, lang))
                .unwrap_or_default(),
            detail: caption.map(|(_, detail)| detail.get(lang).to_owned()).unwrap_or_default(),
            hint: if session.has_reached_live_limit() {
                RUN_FULL.get(lang).to_owned()
            } else if is_replaying(session) {
                text!("Replaying. A new action replaces the later ones.").get(lang).to_owned()
            } else {
                hint
            },
            button: if offers_tour {
                (text!("Take the tour").get(lang).to_owned(), PanelButtonAction::StartTour)
            } else {
                (button, PanelButtonAction::ApplySuggestion(suggestion))
            },
            is_alarming: step.is_none() && status.is_some_and(|status| status.facts.violation.is_some()),
        }
    }
}

/// Whether the user has rewound to before a fault, a repair or a manual action.
fn is_replaying(session: &Session) -> bool {
    let plan = session.run().plan();
    let faults = session.run().faults().iter().flat_map(|fault| [Some(fault.from), fault.until]);
    faults
        .chain(plan.interventions.iter().map(|action| action.at()))
        .flatten()
        .any(|at| session.playhead_target() < at && at <= session.seekable_end())
}

/// Returns whether the protocol has a story. It is assumed to have one until its scenarios are loaded.
fn has_tour(session: &Session) -> bool {
    let entry = session.scenario().entry;
    !entry.is_fully_loaded() || !entry.scenarios.is_empty()
}

pub(crate) fn render_panel(props: &PanelProps) -> Html {
    let (host, lang) = (&props.host, props.lang);
    let StatusPanelContents { headline, detail, hint, button: (name, next), is_alarming } =
        host.read(|session| StatusPanelContents::from_session(host, session, lang));
    let is_pending = host.read(|session| session.what_changed().map(|changed| changed.is_cause_pending));
    let tied = |text: &str| host.read(|session| render_linked_caption(text, session.focused(), lang));
    let onclick = {
        let host = host.clone();
        move |_| {
            host.read(|session| next.to_intent(session)).into_iter().for_each(|intent| host.perform(intent))
        }
    };
    html! {
        <>
            <div class={classes!("say-words", is_alarming.then_some("broken"), is_pending.map_or("status", |_| "answer"))}>
                <div role="status" aria-live="polite" aria-atomic="true" aria-busy={is_pending.unwrap_or(false).to_string()}>
                    <h2>{ tied(&with_non_breaking_spaces(&headline)) }</h2>
                    if is_pending.is_none() { <p>{ tied(&detail) }</p> }
                </div>
            </div>
            if is_pending.is_some() {
                // The cause comes last, because after several faults it is long enough to push the table out of sight.
                { host.render_changes_table(props) }
                <p class="cause" aria-live="polite">{ tied(&detail) }</p>
            }
            if host.read(super::is_sandbox_open) {
                <div class="say-do suggestion">
                    <p>{ host.apply_names(&hint) }</p>
                    <span class="going"><button id="go-on" class="go" type="button" hidden={name.is_empty()} {onclick}>{ host.apply_names(&name) }</button></span>
                </div>
            }
            { host.render_presenter_controls(props) }
        </>
    }
}
