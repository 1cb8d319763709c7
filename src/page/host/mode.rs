//! The three modes of the page: watching a story, working on a run, presenting.

use quorate::course::exercise_of;
use quorate::model::late::{Functions, Late};
use quorate::scenario::Scenario;
use quorate::session::Session;

/// How the page shows the open scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mode {
    /// The diagram, a caption and a single button.
    Watch,
    /// The Details view, which adds everything that can be inspected and changed.
    Workbench,
    /// Like `Watch`, but large enough for a lecture hall.
    Present,
}

impl Mode {
    /// All modes, in the order of their keyboard shortcuts 1, 2 and 3.
    pub(crate) const ALL: [Self; 3] = [Self::Watch, Self::Workbench, Self::Present];

    /// Returns the name used in URLs.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Watch => "watch",
            Self::Workbench => "workbench",
            Self::Present => "present",
        }
    }

    pub(crate) fn find(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|mode| mode.name() == name)
    }

    /// Returns the mode to use if the URL does not specify one. Stories, real clusters, exercises and live runs
    /// open in `Watch`.
    pub(crate) fn usual(session: &Session) -> Self {
        let is_untold = session.origin().story.is_empty() && !has_table(session) && !session.is_live();
        if is_untold && !is_exercise(session.scenario()) { Self::Workbench } else { Self::Watch }
    }

    /// Returns the mode in which a link to this scenario opens, unless the link specifies one.
    pub(crate) fn of_link(scenario: &Scenario) -> Self {
        let is_told = !scenario.story.is_empty() || scenario.cluster.is_some() || is_exercise(scenario);
        if is_told { Self::Watch } else { Self::Workbench }
    }

    /// Parses the mode from a URL fragment such as `#scenario=raft/leader-crash&open=present`.
    pub(crate) fn asked(fragment: &str) -> Option<Self> {
        Self::find(field(fragment, "open")?)
    }
}

/// Functions of the programming course, which are loaded together with script support.
pub(crate) struct Course {
    is_exercise: fn(&Scenario) -> bool,
    is_failure: fn(&Scenario) -> bool,
}

impl Functions for Course {
    const TABLE: &'static Self = &Self {
        is_failure: quorate::course::is_failure,
        is_exercise: |scenario| {
            scenario.story.is_empty() && scenario.script().and_then(exercise_of).is_some()
        },
    };
}

/// The programming course's functions, which are registered when the first script is loaded.
pub(crate) static COURSE: Late<Course> = Late::empty();

/// Returns whether a scenario contains code for a programming exercise and has no story.
pub(crate) fn is_exercise(scenario: &Scenario) -> bool {
    COURSE.filled().is_some_and(|course| (course.is_exercise)(scenario))
}

/// Returns whether a scenario is the run in which a script failed its test.
pub(crate) fn is_failure(scenario: &Scenario) -> bool {
    COURSE.filled().is_some_and(|course| (course.is_failure)(scenario))
}

/// Returns whether the open run models a real cluster, whose fault-tolerance table is shown beside it.
pub(crate) fn has_table(session: &Session) -> bool {
    session.scenario().cluster.is_some()
}

/// Returns the value of a field in a URL fragment. Trailing punctuation is removed, because links are often pasted
/// into sentences.
pub(crate) fn field<'a>(fragment: &'a str, name: &str) -> Option<&'a str> {
    let mut fields = fragment.trim_start_matches('#').split('&').filter_map(|field| field.split_once('='));
    let (_, value) = fields.find(|(known, _)| *known == name)?;
    value.split(['.', ',', ';', ')', '!', '?', '%']).next().filter(|word| !word.is_empty()).or(Some(value))
}
