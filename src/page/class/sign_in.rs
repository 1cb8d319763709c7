//! Switches between the students who share a browser.

use super::scorm::Lms;
use crate::host::student::{self, Students, handout_owner};
use crate::host::{Host, storage};
use crate::platform::dom::{self, Listener};
use crate::script::homework;
use quorate::scenario::Handout;
use quorate::session::Open;
use std::cell::RefCell;
use std::rc::Rc;

/// The handout that was open in the previous frame.
#[derive(Default)]
struct PreviousHandout {
    handout: RefCell<Option<Handout>>,
    pageshow_listener: RefCell<Option<Listener>>,
}

/// Opens the named student's own copy of the current handout. The open work is kept only if it belongs to that student.
pub(super) fn sign_in_as(host: &Host, name: &str) {
    let (opened, lang) = (host.read(|session| Rc::clone(session.opened())), host.lang());
    let typed = opened.signed(name);
    let Some(name) = handout_owner(&typed) else { return };
    let students = host.shared_state::<Students>();
    let handout = match handout_owner(&opened) {
        Some(owner) if owner.to_lowercase() == name.to_lowercase() => {
            students.sign_in(owner);
            homework::save_first_draft(host);
            return host.refresh();
        }
        Some(_) => homework::blank_handout(&opened, lang),
        None => homework::submission(host).unwrap_or_else(|| (*opened).clone()),
    };
    let name = storage::find_known_student(name).unwrap_or_else(|| name.to_owned());
    students.sign_in(&name);
    let copy = handout.signed(&name);
    homework::save_starter_code(&copy);
    host.perform(Open::Scenario(Box::new(homework::with_saved_draft(copy, lang)), None));
}

/// Replaces the open work with a blank handout that has no student name.
pub(super) fn sign_out(host: &Host) {
    let blank = host.read(|session| homework::blank_handout(session.opened(), host.lang()));
    host.perform(Open::Scenario(Box::new(blank), None));
}

/// Returns whether the owner of the open scenario has changed since the last call. If so, discards the previous
/// owner's undo history.
pub(crate) fn handle_owner_change(host: &Host) -> bool {
    let (state, handout) =
        (host.shared_state::<PreviousHandout>(), host.read(|session| session.opened().handout.clone()));
    let previous = state.handout.replace(handout.clone());
    if previous == handout || host.is_embedded() {
        return false;
    }
    if previous.is_some() {
        host.clear_undo_history();
    }
    homework::clear_previous_owner_data(host);
    match (handout, Lms::find()) {
        // Forget the current student, because anybody may have opened the teacher's link.
        (Some(handout), _) if handout.student.is_empty() => host.shared_state::<Students>().sign_in(""),
        (Some(_), Some(lms)) => sign_in_as(host, &lms.student()),
        _ => {}
    }
    // The Back button can restore this page from the browser's cache after another student has used the tab.
    let (window, host) = (dom::window().filter(|_| student::is_own_handout_open(host)), host.clone());
    state.pageshow_listener.replace(window.map(|window| {
        Listener::new(&window, "pageshow", move |_| {
            if !student::is_own_handout_open(&host) {
                sign_out(&host);
            }
        })
    }));
    true
}
