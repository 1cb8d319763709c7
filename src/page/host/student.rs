//! Tracks which student is working in this tab. Only that student's copy of a handout is saved and can be submitted.
//! This prevents accidents on a shared computer, but it is not authentication.

use super::{Host, storage};
use quorate::scenario::Scenario;
use quorate::session::Answer;
use std::cell::RefCell;
use std::rc::{Rc, Weak};

/// The student names entered since the page was loaded, with the current one last. This is the fallback if browser
/// storage is blocked.
#[derive(Default)]
pub(crate) struct Students(RefCell<Vec<String>>);

impl Students {
    /// Makes this student the current one. An empty name signs the current student out.
    pub(crate) fn enter(&self, name: &str) {
        storage::keep_tab_student(name);
        self.0.borrow_mut().push(name.to_owned());
    }

    fn is_current(&self, name: &str) -> bool {
        storage::tab_student()
            .or_else(|| self.0.borrow().last().cloned())
            .is_some_and(|current| current == name)
    }

    /// Whether this student has worked in this browser, but is not the current one.
    pub(crate) fn has_left(&self, name: &str) -> bool {
        let is_known =
            storage::known_student(name).is_some() || self.0.borrow().iter().any(|known| known == name);
        is_known && !self.is_current(name)
    }

    /// Whether a scenario is the current student's copy of a handout.
    pub(crate) fn owns(&self, scenario: &Scenario) -> bool {
        owner(scenario).is_some_and(|name| self.is_current(name))
    }
}

/// Returns the student's name on a handout, or `None` if the scenario is not a student's copy.
pub(crate) fn owner(scenario: &Scenario) -> Option<&str> {
    Some(scenario.handout.as_ref()?.student.as_str()).filter(|name| !name.is_empty())
}

/// Whether the current student's copy of a handout is open.
pub(crate) fn is_working(host: &Host) -> bool {
    host.read(|session| host.state::<Students>().owns(session.opened()))
}

/// The recorded result of a question or a goal in a handout.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Recorded {
    Answer(Answer),
    Reached,
}

/// A handout and the recorded result of each story step, for code that cannot depend on the `class` module.
#[derive(Default)]
struct Progress(RefCell<(Weak<Scenario>, Vec<Option<Recorded>>)>);

/// Stores the results of a handout's story steps, and refreshes the page if they changed.
pub(crate) fn set_progress(host: &Host, handout: &Rc<Scenario>, steps: Vec<Option<Recorded>>) {
    let (known, before) = host.state::<Progress>().0.replace((Rc::downgrade(handout), steps.clone()));
    if before != steps || known.as_ptr() != Rc::as_ptr(handout) {
        host.refresh();
    }
}

/// Returns the current student's result for a story step of the open handout.
pub(crate) fn recorded(host: &Host, beat: usize) -> Option<Recorded> {
    let progress = host.state::<Progress>();
    let (handout, steps) = &*progress.0.borrow();
    let is_open = host.read(|session| handout.as_ptr() == Rc::as_ptr(session.opened()));
    steps.get(beat)?.filter(|_| is_open && is_working(host))
}
