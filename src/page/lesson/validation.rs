//! Validates a lesson before it is previewed or shared. An unfinished step is reported with a button that opens it.

use super::steps::{describe_problem, without_unchecked_text};
use crate::host::sliced::{run_cache_key, use_time_sliced};
use crate::host::{Host, PanelProps};
use crate::words::{lesson as texts, localize};
use quorate::scenario::{StoryPosition, StoryProblem, StoryStep};
use quorate::session::StoryProblems;
use std::rc::Rc;
use yew::prelude::*;

/// The results so far of validating the open scenario's story.
#[derive(Clone, PartialEq)]
pub(crate) struct StoryValidation {
    /// The position in the run at which each story step is narrated, if it ever is. The whole list is `None` while
    /// the run is being computed.
    pub(super) step_positions: Rc<Option<Vec<Option<StoryPosition>>>>,
    /// The problems found in the story, each with the index of its story step, or `None` until the story has been
    /// checked.
    pub(super) problems: Option<Rc<StoryProblems>>,
    has_steps: bool,
}

impl StoryValidation {
    /// Returns the position in the run at which a story step is narrated, or `None` if it never is or that is not
    /// known yet.
    pub(super) fn step_position(&self, step_index: usize) -> Option<StoryPosition> {
        *(*self.step_positions).as_ref()?.get(step_index)?
    }

    /// Returns the problem with a step, or with the story as a whole if the index is `None`.
    pub(super) fn problem_at(&self, step_index: Option<usize>) -> Option<StoryProblem> {
        self.problems.as_ref()?.iter().find(|(step, _)| *step == step_index).map(|(_, problem)| *problem)
    }

    /// Returns whether the run has been computed. The story is checked only after that.
    pub(super) fn is_run_computed(&self) -> bool {
        self.step_positions.is_some()
    }

    /// Returns whether there is a story that is still being checked.
    pub(crate) fn is_checking(&self) -> bool {
        self.has_steps && self.problems.is_none()
    }

    /// Returns the index of the first story step that readers will not see as intended, and its problem.
    pub(crate) fn first_unfinished_step(&self) -> Option<(usize, StoryProblem)> {
        self.problems.as_ref()?.iter().find_map(|&(step, problem)| {
            // If the run is too long, not even the first step is narrated.
            let step = step.or((problem == StoryProblem::TooLong).then_some(0))?;
            // The author is free to choose which nodes a step highlights, so that does not count as unfinished.
            (problem != StoryProblem::Elsewhere).then_some((step, problem))
        })
    }
}

/// Validates the open scenario's story, and does so again whenever the story or its run changes.
#[hook]
pub(crate) fn use_story_validation(host: &Host) -> StoryValidation {
    let key = Rc::new(host.read(|session| {
        let scenario = session.scenario();
        let story: Vec<StoryStep> = scenario.story.iter().map(without_unchecked_text).collect();
        (story, scenario.start, scenario.next.clone(), run_cache_key(session, session.first().run()))
    }));
    let step_positions = use_memo(Rc::clone(&key), |_| {
        host.read(|session| {
            session.computing().is_none().then(|| session.moments_of(&session.scenario().story))
        })
    });
    let problems: Option<Rc<StoryProblems>> =
        use_time_sliced(host, key, |session| Some(Box::new(session.review()?)));
    let has_steps = host.read(|session| !session.scenario().story.is_empty());
    StoryValidation { step_positions, problems, has_steps }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct UnfinishedLessonWarningProps {
    pub(crate) panel: PanelProps,
    pub(crate) found: Option<(usize, StoryProblem)>,
    /// Whether validation is still in progress.
    #[prop_or_default]
    pub(crate) is_checking: bool,
    /// Called when the author clicks the button that opens the unfinished story step.
    pub(crate) on_go: Callback<()>,
}

#[component]
pub(crate) fn UnfinishedLessonWarning(props: &UnfinishedLessonWarningProps) -> Html {
    let UnfinishedLessonWarningProps { panel: PanelProps { host, lang, .. }, found, is_checking, on_go } =
        props;
    let lang = *lang;
    let warning = found.map(|(step, problem)| {
        let (host, on_go) = (host.clone(), on_go.clone());
        let go = Callback::from(move |_: MouseEvent| {
            on_go.emit(());
            host.show_lesson_editor(Some(step));
        });
        let n = (step + 1).to_string();
        html! {
            <p class="doubt">
                { localize(texts::DOUBT, lang, &[("n", &n), ("why", describe_problem(problem).get(lang))]) }{ " " }
                <button class="text-button" type="button" onclick={go}>{ texts::DOUBT_GO.get(lang) }</button>
            </p>
        }
    });
    let pending = is_checking.then(|| html! { <p class="hint">{ texts::DOUBT_CHECKING.get(lang) }</p> });
    html! { <div role="status">{ for warning.or(pending) }</div> }
}
