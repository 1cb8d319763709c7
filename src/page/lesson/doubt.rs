//! Validates a lesson before it is previewed or shared. An unfinished step is reported with a button that opens it.

use super::steps::{trouble_text, unworded};
use crate::host::sliced::{run_key, use_sliced};
use crate::host::{Host, PanelProps};
use crate::words::{lesson as texts, say};
use quorate::scenario::{Beat, Told, Trouble};
use quorate::session::Troubles;
use std::rc::Rc;
use yew::prelude::*;

/// The results so far of validating the open scenario's story.
#[derive(Clone, PartialEq)]
pub(crate) struct Findings {
    /// The position in the run at which each story step is narrated, if it ever is. The whole list is `None` while
    /// the run is being computed.
    pub(super) told: Rc<Option<Vec<Option<Told>>>>,
    /// The problems found in the story, each with the index of its story step, or `None` until the story has been
    /// checked.
    pub(super) troubles: Option<Rc<Troubles>>,
    has_steps: bool,
}

impl Findings {
    /// Returns the position in the run at which a story step is narrated, or `None` if it never is or that is not
    /// known yet.
    pub(super) fn told(&self, place: usize) -> Option<Told> {
        *(*self.told).as_ref()?.get(place)?
    }

    /// Returns the problem with a step, or with the story as a whole if the index is `None`.
    pub(super) fn trouble(&self, place: Option<usize>) -> Option<Trouble> {
        self.troubles.as_ref()?.iter().find(|(step, _)| *step == place).map(|(_, trouble)| *trouble)
    }

    /// Returns whether the run has been computed. The story is checked only after that.
    pub(super) fn is_computed(&self) -> bool {
        self.told.is_some()
    }

    /// Returns whether there is a story that is still being checked.
    pub(crate) fn is_checking(&self) -> bool {
        self.has_steps && self.troubles.is_none()
    }

    /// Returns the index of the first story step that readers will not see as intended, and its problem.
    pub(crate) fn unfinished(&self) -> Option<(usize, Trouble)> {
        self.troubles.as_ref()?.iter().find_map(|&(step, trouble)| {
            // If the run is too long, not even the first step is narrated.
            let step = step.or((trouble == Trouble::TooLong).then_some(0))?;
            // The author is free to choose which nodes a step highlights, so that does not count as unfinished.
            (trouble != Trouble::Elsewhere).then_some((step, trouble))
        })
    }
}

/// Validates the open scenario's story, and does so again whenever the story or its run changes.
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
    /// Whether validation is still in progress.
    #[prop_or_default]
    pub(crate) is_checking: bool,
    /// Called when the author clicks the button that opens the unfinished story step.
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
