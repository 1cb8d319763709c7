//! Homework is a programming exercise that a teacher has handed out. The handout stays attached when the student
//! opens a failing run or another draft.

use super::{drafts, editor, exercises, source_code, testing, words};
use crate::host::{Host, storage};
use crate::words::localize;
use quorate::course::{Exercise, exercise_of, scenario_of};
use quorate::model::Lang;
use quorate::scenario::{Handout, Scenario};
use quorate::session::{Open, Session};

/// Returns the handout details of the open homework, or `None` if no homework is open.
pub(crate) fn current_handout(session: &Session) -> Option<Handout> {
    session.opened().handout.clone().filter(|_| is_coding_assignment(session.opened()))
}

fn is_coding_assignment(handout: &Scenario) -> bool {
    handout.script().is_some() && !handout.has_tasks()
}

/// Returns whether the open homework has no student name yet. It is then read-only, because its code would belong
/// to nobody.
pub(super) fn needs_student_name(host: &Host) -> bool {
    !host.is_embedded() && host.read(current_handout).is_some_and(|handout| handout.student.is_empty())
}

/// Returns a copy of any handout without the student's name and code.
pub(crate) fn blank_handout(copy: &Scenario, lang: Lang) -> Scenario {
    let unsigned = copy.signed("");
    if !is_coding_assignment(copy) {
        return unsigned;
    }
    let starter = storage_key(copy).and_then(|key| storage::load_starter_code(&key));
    let skeleton = exercises::scenario_with_code(copy.script().and_then(exercise_of), starter, lang);
    Scenario { id: String::new(), handout: unsigned.handout, ..skeleton }
}

fn storage_key(copy: &Scenario) -> Option<String> {
    let handout = copy.handout.as_ref().filter(|_| is_coding_assignment(copy))?;
    Some(drafts::homework_storage_key(copy.script().and_then(exercise_of), handout))
}

/// Saves the teacher's starter code when a student enters their name, so that [`blank_handout`] can restore it.
pub(crate) fn save_starter_code(copy: &Scenario) {
    if let Some((key, code)) = storage_key(copy).zip(copy.script()) {
        storage::save_starter_code(&key, code);
    }
}

/// Replaces the code in a student's new copy of a handout with their saved draft, if they have one.
pub(crate) fn with_saved_draft(copy: Scenario, lang: Lang) -> Scenario {
    let exercise = copy.script().and_then(exercise_of);
    let handout = copy.handout.as_ref().filter(|_| is_coding_assignment(&copy));
    let Some(draft) = handout.and_then(|handout| drafts::load_homework_draft(exercise, handout)) else {
        return copy;
    };
    Scenario {
        id: String::new(),
        handout: copy.handout,
        ..exercises::scenario_with_code(exercise, Some(draft), lang)
    }
}

/// Saves the open homework as the student's draft, unless they already have a draft.
pub(crate) fn save_first_draft(host: &Host) {
    if host
        .read(current_handout)
        .is_some_and(|handout| drafts::load_homework_draft(host.read(current_exercise), &handout).is_none())
    {
        drafts::save_open_code(host);
    }
}

/// Discards the last test and the editor's undo history, which contain the previous owner's code.
pub(crate) fn clear_previous_owner_data(host: &Host) {
    testing::clear(host);
    editor::clear_history(host);
}

/// Attaches the open homework's handout, with the student's name, to a scenario that a counterexample search
/// derived from their code.
pub(super) fn inherit_handout(session: &Session, scenario: &mut Scenario) {
    let is_derived = scenario.id.is_empty()
        && is_coding_assignment(scenario)
        && scenario.script() == session.scenario().script();
    if is_derived && scenario.handout.is_none() {
        scenario.handout = current_handout(session);
    }
}

/// Returns the exercise assigned as homework, or else the exercise that the open code declares.
pub(super) fn current_exercise(session: &Session) -> Option<&'static Exercise> {
    let set = current_handout(session).and(session.opened().script()).and_then(exercise_of);
    set.or_else(|| exercise_of(&source_code(session)))
}

/// Opens a scenario as part of the same student's homework.
pub(super) fn open_with_same_handout(host: &Host, scenario: Scenario) {
    host.perform(Open::Scenario(
        Box::new(Scenario { handout: host.read(current_handout), ..scenario }),
        None,
    ));
}

/// Returns the scenario that the student hands in, which is the exercise with the open code. Returns `None` if no
/// homework is open.
pub(crate) fn submission(host: &Host) -> Option<Scenario> {
    let handout = Some(host.read(current_handout)?);
    Some(Scenario { id: String::new(), handout, ..scenario_of(&host.read(source_code), host.lang()).ok()? })
}

/// Returns the reason why the open code cannot be tested as homework, if there is one.
pub(super) fn validation_error(host: &Host) -> Option<String> {
    host.read(current_handout).and_then(|_| test_status(host).err())
}

/// Returns the exercise's title and whether the open code has passed its test in this browser. Returns an error
/// message if the code does not declare that exercise.
pub(crate) fn test_status(host: &Host) -> Result<(String, bool), String> {
    let (code, lang) = (host.read(source_code), host.lang());
    let exercise = host.read(current_exercise).ok_or(words::NO_EXERCISE.get(lang))?;
    if exercise_of(&code) != Some(exercise) {
        return Err(localize(words::LINE_MISSING, lang, &[("id", exercise.id)]));
    }
    Ok((exercises::title(Some(exercise), lang), drafts::has_passed(host, Some(exercise), &code)))
}
