//! The three modes of the page: watching a story, working on a run, presenting.

use quorate::course::exercise_of;
use quorate::model::late::{Functions, Late};
use quorate::scenario::Scenario;
use quorate::session::Session;

/// How the page shows the open scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mode {
    /// The stage, a sentence, and a single button.
    Watch,
    /// The same with the details open: everything that can be inspected and changed.
    Workbench,
    /// Like `Watch`, but large enough for a lecture hall.
    Present,
}

impl Mode {
    /// All modes, in the order of their keys: 1, 2, 3.
    pub(crate) const ALL: [Self; 3] = [Self::Watch, Self::Workbench, Self::Present];

    /// The name in the address.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Watch => "watch",
            Self::Workbench => "workbench",
            Self::Present => "present",
        }
    }

    /// The mode with this name.
    pub(crate) fn find(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|mode| mode.name() == name)
    }

    /// The mode if the address does not name one: a story, a table, an exercise and a live run are told.
    pub(crate) fn usual(session: &Session) -> Self {
        let is_untold = session.origin().story.is_empty() && !has_table(session) && !session.is_live();
        if is_untold && !is_exercise(session.scenario()) { Self::Workbench } else { Self::Watch }
    }

    /// The mode in which a link to this scenario opens, unless it names one.
    pub(crate) fn of_link(scenario: &Scenario) -> Self {
        let is_told = !scenario.story.is_empty() || scenario.cluster.is_some() || is_exercise(scenario);
        if is_told { Self::Watch } else { Self::Workbench }
    }

    /// The mode that an address names: `#scenario=raft/leader-crash&open=present`.
    pub(crate) fn asked(fragment: &str) -> Option<Self> {
        Self::find(field(fragment, "open")?)
    }
}

/// What is known of the course once a script can be run.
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

/// Filled with the first script.
pub(crate) static COURSE: Late<Course> = Late::empty();

/// Whether a scenario has code for an exercise of the course, and tells no story.
pub(crate) fn is_exercise(scenario: &Scenario) -> bool {
    COURSE.filled().is_some_and(|course| (course.is_exercise)(scenario))
}

/// Whether a scenario is the run in which a script has failed its test.
pub(crate) fn is_failure(scenario: &Scenario) -> bool {
    COURSE.filled().is_some_and(|course| (course.is_failure)(scenario))
}

/// Whether the open run is a model of a real cluster, whose table stands beside it.
pub(crate) fn has_table(session: &Session) -> bool {
    session.scenario().cluster.is_some()
}

/// The value of a field in the fragment of an address, without the punctuation of a sentence around the link.
pub(crate) fn field<'a>(fragment: &'a str, name: &str) -> Option<&'a str> {
    let mut fields = fragment.trim_start_matches('#').split('&').filter_map(|field| field.split_once('='));
    let (_, value) = fields.find(|(known, _)| *known == name)?;
    value.split(['.', ',', ';', ')', '!', '?', '%']).next().filter(|word| !word.is_empty()).or(Some(value))
}
