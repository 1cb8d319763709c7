//! Checks a lesson, and reports what is unfinished in it before it is tried or shared, with a button that leads
//! there.

use super::steps::{trouble_text, unworded};
use crate::host::sliced::{run_key, use_sliced};
use crate::host::{Host, PanelProps};
use crate::words::{lesson as texts, say};
use quorate::scenario::{Beat, Told, Trouble};
use quorate::session::Troubles;
use std::rc::Rc;
use yew::prelude::*;

/// What is known so far about the story of the open scenario.
#[derive(Clone, PartialEq)]
pub(crate) struct Findings {
    /// The moment at which each step is told, if it is; `None` while the run is being computed.
    pub(super) told: Rc<Option<Vec<Option<Told>>>>,
    /// The mistakes, each with the index of its step; `None` until the story is checked.
    pub(super) troubles: Option<Rc<Troubles>>,
    has_steps: bool,
}

impl Findings {
    /// The point of the run at which a step is told.
    pub(super) fn told(&self, place: usize) -> Option<Told> {
        *(*self.told).as_ref()?.get(place)?
    }

    /// The problem of a step, or with `None` of the story as a whole.
    pub(super) fn trouble(&self, place: Option<usize>) -> Option<Trouble> {
        self.troubles.as_ref()?.iter().find(|(step, _)| *step == place).map(|(_, trouble)| *trouble)
    }

    /// Whether the run is computed. The check of the story begins only then.
    pub(super) fn is_computed(&self) -> bool {
        self.told.is_some()
    }

    /// Whether there is a story, and its check is not finished.
    pub(crate) fn is_checking(&self) -> bool {
        self.has_steps && self.troubles.is_none()
    }

    /// The first step that viewers will not see as intended, and why.
    pub(crate) fn unfinished(&self) -> Option<(usize, Trouble)> {
        self.troubles.as_ref()?.iter().find_map(|&(step, trouble)| {
            // If the run is too long, not even the first step is told.
            let step = step.or((trouble == Trouble::TooLong).then_some(0))?;
            // The choice of nodes that a step shows is left to the author.
            (trouble != Trouble::Elsewhere).then_some((step, trouble))
        })
    }
}

/// Checks the story of the open scenario, again whenever it or its run has changed.
#[hook]
pub(crate) fn use_findings(host: &Host) -> Findings {
    let key = Rc::new(host.read(|session| {
        let scenario = session.scenario();
        let story: Vec<Beat> = scenario.story.iter().map(unworded).collect();
        (story, scenario.start, scenario.next.clone(), run_key(session, session.first().run()))
    }));
    let told = use_memo(Rc::clone(&key), |_| {
        host.read(|session| {
            session.computing().is_none().then(|| session.moments_of(&session.scenario().story))
        })
    });
    let troubles: Option<Rc<Troubles>> = use_sliced(host, key, |session| Some(Box::new(session.review()?)));
    let has_steps = host.read(|session| !session.scenario().story.is_empty());
    Findings { told, troubles, has_steps }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct DoubtProps {
    pub(crate) panel: PanelProps,
    pub(crate) found: Option<(usize, Trouble)>,
    /// Whether the check is still under way.
    #[prop_or_default]
    pub(crate) is_checking: bool,
    /// Called when the author goes to the step.
    pub(crate) on_go: Callback<()>,
}

#[component]
pub(crate) fn Doubt(props: &DoubtProps) -> Html {
    let DoubtProps { panel: PanelProps { host, lang, .. }, found, is_checking, on_go } = props;
    let lang = *lang;
    let said = found.map(|(step, trouble)| {
        let (host, on_go) = (host.clone(), on_go.clone());
        let go = Callback::from(move |_: MouseEvent| {
            on_go.emit(());
            host.write_lesson(Some(step));
        });
        let n = (step + 1).to_string();
        html! {
            <p class="doubt">
                { say(texts::DOUBT, lang, &[("n", &n), ("why", trouble_text(trouble).get(lang))]) }{ " " }
                <button class="text-button" type="button" onclick={go}>{ texts::DOUBT_GO.get(lang) }</button>
            </p>
        }
    });
    let pending = is_checking.then(|| html! { <p class="hint">{ texts::DOUBT_CHECKING.get(lang) }</p> });
    html! { <div role="status">{ for said.or(pending) }</div> }
}
