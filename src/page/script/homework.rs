//! An exercise that a teacher has handed out. It stays homework while its failures and its drafts are opened.

use super::{drafts, source, ways};
use crate::host::Host;
use quorate::course::{exercise_of, scenario_of};
use quorate::scenario::{Handout, Scenario};
use quorate::session::{Action, Session};

/// Whose homework is open, if any is.
pub(crate) fn handout(session: &Session) -> Option<Handout> {
    let opened = session.opened();
    opened.handout.clone().filter(|_| opened.script().is_some() && !opened.has_tasks())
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

/// The title of the exercise that the open code names, and whether that code has passed its test in this browser.
pub(crate) fn progress(host: &Host) -> Option<(String, bool)> {
    let code = host.read(source);
    let exercise = Some(exercise_of(&code)?);
    Some((ways::title(exercise, host.lang()), drafts::has_passed(exercise, &code)))
}
