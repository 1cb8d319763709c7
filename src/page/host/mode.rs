//! The three modes of the page: watching a story, working on a run, presenting.

use quorate::course::exercise_of;
use quorate::model::late::{FunctionTable, LazyTable};
use quorate::scenario::Scenario;
use quorate::session::Session;

/// How the page shows the open scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PageMode {
    /// The diagram, a caption and a single button.
    Watch,
    /// The Details view, which adds everything that can be inspected and changed.
    Details,
    /// Like `Watch`, but large enough for a lecture hall.
    Present,
}

impl PageMode {
    /// All modes, in the order of their keyboard shortcuts 1, 2 and 3.
    pub(crate) const ALL: [Self; 3] = [Self::Watch, Self::Details, Self::Present];

    /// Returns the name used in URLs.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Watch => "watch",
            Self::Details => "workbench",
            Self::Present => "present",
        }
    }

    pub(crate) fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|mode| mode.name() == name)
    }

    /// Returns the mode to use if the URL does not specify one. Stories, real clusters, exercises and live runs
    /// open in `Watch`.
    pub(crate) fn default_for_session(session: &Session) -> Self {
        let lacks_narration =
            session.origin().story.is_empty() && !models_real_cluster(session) && !session.is_live();
        if lacks_narration && !is_exercise(session.scenario()) { Self::Details } else { Self::Watch }
    }

    /// Returns the mode in which a link to this scenario opens, unless the link specifies one.
    pub(crate) fn default_for_link(scenario: &Scenario) -> Self {
        let is_narrated = !scenario.story.is_empty() || scenario.cluster.is_some() || is_exercise(scenario);
        if is_narrated { Self::Watch } else { Self::Details }
    }

    /// Parses the mode from a URL fragment such as `#scenario=raft/leader-crash&open=present`.
    pub(crate) fn from_url_fragment(fragment: &str) -> Option<Self> {
        Self::from_name(fragment_field(fragment, "open")?)
    }
}

/// Functions of the programming course, which are loaded together with script support.
pub(crate) struct CourseFunctions {
    is_exercise: fn(&Scenario) -> bool,
    is_failed_test_run: fn(&Scenario) -> bool,
}

impl FunctionTable for CourseFunctions {
    const TABLE: &'static Self = &Self {
        is_failed_test_run: quorate::course::is_failure,
        is_exercise: |scenario| {
            scenario.story.is_empty() && scenario.script().and_then(exercise_of).is_some()
        },
    };
}

/// The programming course's functions, which are registered when the first script is loaded.
pub(crate) static COURSE_FUNCTIONS: LazyTable<CourseFunctions> = LazyTable::empty();

/// Returns whether a scenario contains code for a programming exercise and has no story.
pub(crate) fn is_exercise(scenario: &Scenario) -> bool {
    COURSE_FUNCTIONS.get_if_registered().is_some_and(|course| (course.is_exercise)(scenario))
}

/// Returns whether a scenario is the run in which a script failed its test.
pub(crate) fn is_failed_test_run(scenario: &Scenario) -> bool {
    COURSE_FUNCTIONS.get_if_registered().is_some_and(|course| (course.is_failed_test_run)(scenario))
}

/// Returns whether the open run models a real cluster, whose fault-tolerance table is shown beside it.
pub(crate) fn models_real_cluster(session: &Session) -> bool {
    session.scenario().cluster.is_some()
}

/// Returns the value of a field in a URL fragment. Trailing punctuation is removed, because links are often pasted
/// into sentences.
pub(crate) fn fragment_field<'a>(fragment: &'a str, name: &str) -> Option<&'a str> {
    let mut fields = fragment.trim_start_matches('#').split('&').filter_map(|field| field.split_once('='));
    let (_, value) = fields.find(|(known, _)| *known == name)?;
    value.split(['.', ',', ';', ')', '!', '?', '%']).next().filter(|word| !word.is_empty()).or(Some(value))
}
