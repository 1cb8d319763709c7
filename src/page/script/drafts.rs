//! The student's own code: one draft for each exercise, and one for free play.
//!
//! Only an edit of a draft replaces it. Code from a link, a file or a solution can be changed freely, and becomes the
//! draft when the student says so.

use super::source;
use crate::host::{Host, storage};
use quorate::course::{Exercise, exercise_of};
use quorate::scenario::Scenario;
use quorate::session::Intent;
use std::cell::RefCell;
use std::rc::{Rc, Weak};

/// The opened scenario in which a draft was stored last, and the draft's name. What *Undo* brings back there is the
/// student's too.
#[derive(Default)]
struct Edited(RefCell<(Weak<Scenario>, &'static str)>);

fn name(exercise: Option<&Exercise>) -> &'static str {
    exercise.map_or("own", |exercise| exercise.id)
}

/// The draft of an exercise, or that of free play.
pub(super) fn of(exercise: Option<&Exercise>) -> Option<String> {
    storage::draft(name(exercise)).filter(|draft| !draft.trim().is_empty())
}

/// Whether the open code may replace this draft.
pub(super) fn is_open(host: &Host, exercise: Option<&Exercise>) -> bool {
    let opened = host.read(|session| Rc::downgrade(session.opened()));
    let (edited, draft) = host.state::<Edited>().0.borrow().clone();
    edited.ptr_eq(&opened) && draft == name(exercise)
        || of(exercise).is_none_or(|draft| draft == host.read(source))
}

/// Makes the open code the draft.
pub(super) fn keep(host: &Host) {
    let (source, opened) = host.read(|session| (source(session), Rc::downgrade(session.opened())));
    let name = name(exercise_of(&source));
    storage::keep_draft(name, &source);
    host.state::<Edited>().0.replace((opened, name));
}

/// Runs the open scenario with other code, or says why not. Returns whether it does.
pub(super) fn edit(host: &Host, code: &str) -> bool {
    let is_draft = host.read(|session| session.goal().is_none()) && is_open(host, exercise_of(code));
    host.perform(Intent::SetScript(code.to_owned()));
    let is_taken = host.read(source) == code;
    if is_taken && is_draft {
        keep(host);
    }
    is_taken
}
