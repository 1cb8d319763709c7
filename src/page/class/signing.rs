//! Switches between the students who share a browser.

use super::scorm::Lms;
use crate::host::student::{self, Students, owner};
use crate::host::{Host, storage};
use crate::platform::dom::{self, Listener};
use crate::script::homework;
use quorate::scenario::Handout;
use quorate::session::Action;
use std::cell::RefCell;
use std::rc::Rc;

/// The handout that was open in the previous frame.
#[derive(Default)]
struct Previous {
    handout: RefCell<Option<Handout>>,
    on_restore: RefCell<Option<Listener>>,
}

/// Opens the named student's own copy of the current handout. The open work is kept only if it belongs to that student.
pub(super) fn sign(host: &Host, name: &str) {
    let (opened, lang) = (host.read(|session| Rc::clone(session.opened())), host.lang());
    let typed = opened.signed(name);
    let Some(name) = owner(&typed) else { return };
    let students = host.state::<Students>();
    let handout = match owner(&opened) {
        Some(owner) if owner.to_lowercase() == name.to_lowercase() => {
            students.enter(owner);
            homework::keep_first_draft(host);
            return host.refresh();
        }
        Some(_) => homework::blank(&opened, lang),
        None => homework::work(host).unwrap_or_else(|| (*opened).clone()),
    };
    let name = storage::known_student(name).unwrap_or_else(|| name.to_owned());
    students.enter(&name);
    let copy = handout.signed(&name);
    homework::keep_starter(&copy);
    host.act(Action::Open(Box::new(homework::resumed(copy, lang)), None));
}

/// Replaces the open work with a blank handout that has no student name.
pub(super) fn sign_out(host: &Host) {
    let blank = host.read(|session| homework::blank(session.opened(), host.lang()));
    host.act(Action::Open(Box::new(blank), None));
}

/// Returns whether the owner of the open scenario has changed since the last call. If so, discards the previous
/// owner's undo history.
pub(crate) fn follow_owner(host: &Host) -> bool {
    let (state, handout) = (host.state::<Previous>(), host.read(|session| session.opened().handout.clone()));
    let previous = state.handout.replace(handout.clone());
    if previous == handout || host.is_embedded() {
        return false;
    }
    if previous.is_some() {
        host.clear_history();
    }
    homework::clear_traces(host);
    match (handout, Lms::find()) {
        // Forget the current student, because anybody may have opened the teacher's link.
        (Some(handout), _) if handout.student.is_empty() => host.state::<Students>().enter(""),
        (Some(_), Some(lms)) => sign(host, &lms.student()),
        _ => {}
    }
    // The Back button can restore this page from the browser's cache after another student has used the tab.
    let (window, host) = (dom::window().filter(|_| student::is_working(host)), host.clone());
    state.on_restore.replace(window.map(|window| {
        Listener::new(&window, "pageshow", move |_| {
            if !student::is_working(&host) {
                sign_out(&host);
            }
        })
    }));
    true
}
