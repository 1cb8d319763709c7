//! An exercise that a teacher has handed out. It stays homework while its failures and its drafts are opened.

use super::{drafts, source, ways, words};
use crate::host::Host;
use crate::words::say;
use quorate::course::{Exercise, exercise_of, scenario_of};
use quorate::scenario::{Handout, Scenario};
use quorate::session::{Action, Session};

/// Whose homework is open, if any is.
pub(crate) fn handout(session: &Session) -> Option<Handout> {
    let opened = session.opened();
    opened.handout.clone().filter(|_| opened.script().is_some() && !opened.has_tasks())
}

/// The exercise that is being worked on: the one that was set as homework, or else the one that the open code names.
pub(super) fn exercise(session: &Session) -> Option<&'static Exercise> {
    let set = handout(session).and(session.opened().script()).and_then(exercise_of);
    set.or_else(|| exercise_of(&source(session)))
}

/// Opens a scenario in place of the open one, as the same student's homework.
pub(super) fn open(host: &Host, scenario: Scenario) {
    host.act(Action::Open(Box::new(Scenario { handout: host.read(handout), ..scenario }), None));
}

/// The open code in the scenario of its exercise, as a student hands it in; `None` if no homework is open.
pub(crate) fn work(host: &Host) -> Option<Scenario> {
    let handout = Some(host.read(handout)?);
    Some(Scenario { id: String::new(), handout, ..scenario_of(&host.read(source), host.lang()).ok()? })
}

/// Why the open code cannot be tested as homework, if that is so.
pub(super) fn objection(host: &Host) -> Option<String> {
    host.read(handout).and_then(|_| progress(host).err())
}

/// The title of the exercise and whether the open code has passed its test in this browser, or why that code does not count.
pub(crate) fn progress(host: &Host) -> Result<(String, bool), String> {
    let (code, lang) = (host.read(source), host.lang());
    let exercise = host.read(exercise).ok_or(words::NO_EXERCISE.get(lang))?;
    if exercise_of(&code) != Some(exercise) {
        return Err(say(words::LINE_MISSING, lang, &[("id", exercise.id)]));
    }
    Ok((ways::title(Some(exercise), lang), drafts::has_passed(Some(exercise), &code)))
}
