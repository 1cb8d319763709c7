//! Tracks which student is working in this tab. Only that student's copy of a handout is saved and can be submitted.
//! This prevents accidents on a shared computer, but it is not authentication.

use super::{Host, storage};
use quorate::scenario::Scenario;
use quorate::session::QuestionResponse;
use std::cell::RefCell;
use std::rc::{Rc, Weak};

/// The student names entered since the page was loaded, with the current one last. This is the fallback if browser
/// storage is blocked.
#[derive(Default)]
pub(crate) struct Students(RefCell<Vec<String>>);

impl Students {
    /// Makes this student the current one. An empty name signs the current student out.
    pub(crate) fn sign_in(&self, name: &str) {
        storage::save_current_student(name);
        self.0.borrow_mut().push(name.to_owned());
    }

    fn is_current(&self, name: &str) -> bool {
        storage::load_current_student()
            .or_else(|| self.0.borrow().last().cloned())
            .is_some_and(|current| current == name)
    }

    /// Whether this student has worked in this browser, but is not the current one.
    pub(crate) fn is_signed_out(&self, name: &str) -> bool {
        let is_known =
            storage::find_known_student(name).is_some() || self.0.borrow().iter().any(|known| known == name);
        is_known && !self.is_current(name)
    }

    /// Whether a scenario is the current student's copy of a handout.
    pub(crate) fn current_student_owns(&self, scenario: &Scenario) -> bool {
        handout_owner(scenario).is_some_and(|name| self.is_current(name))
    }
}

/// Returns the student's name on a handout, or `None` if the scenario is not a student's copy.
pub(crate) fn handout_owner(scenario: &Scenario) -> Option<&str> {
    Some(scenario.handout.as_ref()?.student.as_str()).filter(|name| !name.is_empty())
}

/// Whether the current student's copy of a handout is open.
pub(crate) fn is_own_handout_open(host: &Host) -> bool {
    host.read(|session| host.shared_state::<Students>().current_student_owns(session.opened()))
}

/// The recorded result of a question or a goal in a handout.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum RecordedResult {
    Answer(QuestionResponse),
    GoalReached,
}

/// A handout and the recorded result of each story step, for code that cannot depend on the `class` module.
#[derive(Default)]
struct HandoutProgress(RefCell<(Weak<Scenario>, Vec<Option<RecordedResult>>)>);

/// Stores the results of a handout's story steps, and refreshes the page if they changed.
pub(crate) fn set_progress(host: &Host, handout: &Rc<Scenario>, steps: Vec<Option<RecordedResult>>) {
    let (known, before) =
        host.shared_state::<HandoutProgress>().0.replace((Rc::downgrade(handout), steps.clone()));
    if before != steps || known.as_ptr() != Rc::as_ptr(handout) {
        host.refresh();
    }
}

/// Returns the current student's result for a story step of the open handout.
pub(crate) fn recorded_result(host: &Host, story_step: usize) -> Option<RecordedResult> {
    let progress = host.shared_state::<HandoutProgress>();
    let (handout, steps) = &*progress.0.borrow();
    let is_open = host.read(|session| handout.as_ptr() == Rc::as_ptr(session.opened()));
    steps.get(story_step)?.filter(|_| is_open && is_own_handout_open(host))
}
