//! Tracks which student is working in this tab. Only that student's copy of a handout is saved and can be submitted.
//! This prevents accidents on a shared computer, but it is not authentication.

use super::{Host, storage};
use quorate::scenario::Scenario;
use std::cell::RefCell;

/// The names that were entered since the page was loaded, the current one last. They stand in for blocked storage.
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

/// The student who has signed a scenario, if it is a signed handout.
pub(crate) fn owner(scenario: &Scenario) -> Option<&str> {
    Some(scenario.handout.as_ref()?.student.as_str()).filter(|name| !name.is_empty())
}

/// Whether the current student's copy of a handout is open.
pub(crate) fn is_working(host: &Host) -> bool {
    host.read(|session| host.state::<Students>().owns(session.opened()))
}
