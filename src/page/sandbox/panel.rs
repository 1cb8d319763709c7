//! The panel of a live run, which shows the current status and suggests one thing to try. After a what-if edit,
//! such as a new weight, it shows the comparison instead.

use crate::host::{Host, PanelProps};
use crate::stage::ties::tied;
use crate::words::{RUN_FULL, START_AGAIN, unbroken};
use quorate::model::{Key, Lang, Text};
use quorate::scenario::Parameter;
use quorate::session::{Action, Edit, Intent, LiveIntent, Session};
use quorate::status::{Suggestion, introduction};
use yew::prelude::*;

/// The action of the panel's button.
#[derive(Clone, Copy)]
enum Next {
    Try(Suggestion),
    Tour,
    Continue,
}

impl Next {
    /// Builds the session command for this button action. Call it when the button is pressed, because the edits
    /// depend on the playhead.
    fn intent(self, session: &Session) -> Option<Intent> {
        let act = |edits| Intent::Live(LiveIntent::Act(edits));
        Some(match self {
            Self::Tour => Intent::Live(LiveIntent::Tour),
            Self::Continue => Intent::Act(Action::Play),
            Self::Try(Suggestion::Crash(node)) => act(vec![Edit::Crash(node?)]),
            Self::Try(Suggestion::Restart(node) | Suggestion::Resume(node)) => act(vec![Edit::Recover(node)]),
            Self::Try(Suggestion::Split(side)) => act(session.splitting(side)),
            Self::Try(Suggestion::Promote(node, timer) | Suggestion::Follow(node, timer)) => {
                act(vec![Edit::Timeout(node, timer)])
            }
            Self::Try(Suggestion::Heal) => act(session.repairing_network()),
            Self::Try(Suggestion::RepairDisk(node)) => act(session.repairing_disk(node)),
            Self::Try(Suggestion::Propose(node)) => act(vec![Edit::Write(node, Key(0), None)]),
            Self::Try(Suggestion::AddVote(node)) => {
                Intent::Set { parameter: Parameter::Weight(node), value: Suggestion::VOTES, gesture: None }
            }
            Self::Try(Suggestion::StartAgain) => Intent::Live(LiveIntent::StartAgain),
        })
    }
}

/// Returns a suggestion's hint and button label. Both are empty if the session does not allow the edit.
fn offer(suggestion: Suggestion, session: &Session, lang: Lang) -> [String; 2] {
    const NONE: Text = Text::same("");
    let (field, node, texts) = match suggestion {
        Suggestion::Crash(None) => ("faults", None, [text!("Tap a node and crash it."), NONE]),
        Suggestion::Crash(node) => {
            ("faults", node, [text!("Tap {node} and crash it."), text!("Crash {node}")])
        }
        Suggestion::Restart(node) => ("faults", Some(node), [NONE, text!("Restart {node}")]),
        Suggestion::Resume(node) => ("faults", Some(node), [NONE, text!("Resume {node}")]),
        Suggestion::RepairDisk(node) => ("faults", Some(node), [NONE, text!("Repair the disk on {node}")]),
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
        Suggestion::Heal => ("faults", None, [NONE, text!("Heal the network")]),
        Suggestion::Propose(_) => ("by_hand", None, [NONE, text!("Propose another value")]),
        Suggestion::AddVote(node) => (
            "weights",
            Some(node),
            [text!("What if {node} had had more votes all along?"), text!("Give {node} more votes")],
        ),
        Suggestion::StartAgain => return [String::new(), START_AGAIN.get(lang).to_owned()],
    };
    let texts = if session.may_edit(field) { texts } else { [NONE; 2] };
    texts.map(|text| text.with(lang, &[("node", &node.map(|node| node.to_string()).unwrap_or_default())]))
}

struct Contents {
    headline: String,
    detail: String,
    hint: String,
    button: (String, Next),
    is_alarming: bool,
}

impl Contents {
    fn of(host: &Host, session: &Session, lang: Lang) -> Self {
        if let Some(changed) = session.what_changed() {
            return Self {
                headline: changed.headline.get(lang).to_owned(),
                detail: host.reason(lang),
                hint: String::new(),
                button: (text!("Continue").get(lang).to_owned(), Next::Continue),
                is_alarming: changed.is_alarming,
            };
        }
        let (status, scenario) = (session.status(), session.scenario());
        let suggestion = if session.is_full() {
            Suggestion::StartAgain
        } else {
            status.map_or(Suggestion::Crash(None), |status| status.suggestion)
        };
        let [hint, button] = offer(suggestion, session, lang);
        let offers_tour = matches!(suggestion, Suggestion::Crash(_))
            && scenario.faults.is_empty()
            && !scenario.has_state()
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
            hint: if session.is_full() {
                RUN_FULL.get(lang).to_owned()
            } else if is_replaying(session) {
                text!("Replaying. A new action replaces the later ones.").get(lang).to_owned()
            } else {
                hint
            },
            button: if offers_tour {
                (text!("Take the tour").get(lang).to_owned(), Next::Tour)
            } else {
                (button, Next::Try(suggestion))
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
        .any(|at| session.wanted() < at && at <= session.end())
}

/// Returns whether the protocol has a story. It is assumed to have one until its scenarios are loaded.
fn has_tour(session: &Session) -> bool {
    let entry = session.scenario().entry;
    !entry.is_complete() || !entry.scenarios.is_empty()
}

pub(crate) fn panel(props: &PanelProps) -> Html {
    let (host, lang) = (&props.host, props.lang);
    let Contents { headline, detail, hint, button: (name, next), is_alarming } =
        host.read(|session| Contents::of(host, session, lang));
    let is_pending = host.read(|session| session.what_changed().map(|changed| changed.is_pending));
    let tied = |text: &str| host.read(|session| tied(text, session.focused(), lang));
    let onclick = {
        let host = host.clone();
        move |_| host.read(|session| next.intent(session)).into_iter().for_each(|intent| host.perform(intent))
    };
    html! {
        <>
            <div class={classes!("say-words", is_alarming.then_some("broken"), is_pending.map_or("status", |_| "answer"))}>
                <div role="status" aria-live="polite" aria-atomic="true" aria-busy={is_pending.unwrap_or(false).to_string()}>
                    <h2>{ tied(&unbroken(&headline)) }</h2>
                    if is_pending.is_none() { <p>{ tied(&detail) }</p> }
                </div>
            </div>
            if is_pending.is_some() {
                // The cause comes last, because after several faults it is long enough to push the table out of sight.
                { host.changes(props) }
                <p class="cause" aria-live="polite">{ tied(&detail) }</p>
            }
            if host.read(super::is_open) {
                <div class="say-do suggestion">
                    <p>{ host.named(&hint) }</p>
                    <span class="going"><button id="go-on" class="go" type="button" hidden={name.is_empty()} {onclick}>{ host.named(&name) }</button></span>
                </div>
            }
            { host.presenter(props) }
        </>
    }
}
