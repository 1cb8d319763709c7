//! Saves the student's code for each exercise and for their own protocol.
//!
//! The draft is the most recently edited code. An edit overwrites only the code that it was based on. If the stored
//! draft is different code, for example after opening a link or using a second tab, that draft moves to the list of
//! earlier drafts. The code that passed the test is also saved, and only that exact code is marked as passing.
//! Homework has separate drafts for each student and handout.

use super::{homework, source, words};
use crate::host::{Host, storage, student};
use quorate::course::{Exercise, exercise_of};
use quorate::scenario::Handout;
use quorate::session::Intent;
use serde::{Deserialize, Serialize};
use std::cell::Cell;
use std::collections::BTreeSet;

/// Saved code that is no longer the current draft.
#[derive(Serialize, Deserialize)]
pub(super) struct Earlier {
    pub(super) code: String,
    /// When the draft was replaced, in ms since the Unix epoch. It is `None` for code that is kept only because it
    /// passed the test.
    pub(super) replaced_ms: Option<f64>,
}

/// Whether the browser failed to store the latest draft.
#[derive(Default)]
struct Refused(Cell<bool>);

/// The storage key of a student's homework.
pub(super) fn homework_key(exercise: Option<&Exercise>, handout: &Handout) -> String {
    format!("{}/{}/{}", practice_key(exercise), handout.id, handout.student.to_lowercase())
}

fn practice_key(exercise: Option<&Exercise>) -> &'static str {
    exercise.map_or("own", |exercise| exercise.id)
}

/// Returns an exercise's storage key, or `None` while it is open as homework that does not belong to the current
/// student.
fn key(host: &Host, exercise: Option<&Exercise>) -> Option<String> {
    match host.read(homework::handout).filter(|_| exercise == host.read(homework::exercise)) {
        Some(handout) => student::is_working(host).then(|| homework_key(exercise, &handout)),
        None => Some(practice_key(exercise).to_owned()),
    }
}

/// Returns the storage key of the open code, or `None` if it is not saved as a draft, as in an assigned lesson.
fn open_key(host: &Host) -> Option<String> {
    let is_lesson = host.read(|session| session.opened().handout.is_some() && session.opened().has_tasks());
    // The code still belongs to its exercise while its `// exercise:` line is being retyped.
    let exercise =
        host.read(|session| homework::exercise(session).or_else(|| exercise_of(session.opened().script()?)));
    key(host, exercise).filter(|_| !is_lesson && !host.is_embedded())
}

fn stored(key: &str) -> Option<String> {
    storage::draft(key).filter(|draft| !draft.trim().is_empty())
}

/// Returns the draft for an exercise, or for the student's own protocol if `exercise` is `None`.
pub(super) fn of(host: &Host, exercise: Option<&Exercise>) -> Option<String> {
    stored(&key(host, exercise)?)
}

/// Returns a student's draft for a handout. Earlier releases, whose handouts have no ID, saved homework as the
/// practice draft. That draft is copied for the last student who entered their name.
pub(super) fn resume(exercise: Option<&Exercise>, handout: &Handout) -> Option<String> {
    let (key, practice) = (homework_key(exercise, handout), practice_key(exercise));
    stored(&key).or_else(|| {
        storage::freeze_shared_draft(practice);
        let draft = shared(exercise, handout)?;
        storage::keep_draft(&key, &draft);
        if storage::passed(practice).as_ref() == Some(&draft) {
            storage::keep_passed(&key, &draft);
        }
        Some(draft)
    })
}

/// Returns the draft that an earlier release shared between students, if this student inherits it. Its author is
/// unknown.
pub(super) fn shared(exercise: Option<&Exercise>, handout: &Handout) -> Option<String> {
    storage::legacy_student().filter(|name| handout.id.is_empty() && *name == handout.student)?;
    storage::shared_draft(practice_key(exercise)).filter(|draft| !draft.trim().is_empty())
}

/// Extracts the exercise and the student from a [`homework_storage_key`]. Returns `None` for a practice key.
fn exercise_and_student(key: &str) -> Option<(&str, &str)> {
    let (exercise, rest) = key.split_once('/')?;
    Some((exercise, rest.split_once('/')?.1))
}

/// Returns the current student's drafts for the same exercise in other handouts.
pub(super) fn of_other_handouts(host: &Host, exercise: Option<&Exercise>) -> Vec<String> {
    let key = key(host, exercise).unwrap_or_default();
    let Some(own) = exercise_and_student(&key) else { return Vec::new() };
    let keys = storage::draft_keys().into_iter().filter(|other| exercise_and_student(other) == Some(own));
    let (all, draft): (BTreeSet<String>, _) =
        (keys.filter_map(|other| stored(&other)).collect(), stored(&key));
    all.into_iter().filter(|code| Some(code) != draft.as_ref()).collect()
}

/// Returns whether this exact code has passed an exercise's test.
pub(super) fn has_passed(host: &Host, exercise: Option<&Exercise>, code: &str) -> bool {
    key(host, exercise).and_then(|key| storage::passed(&key)).is_some_and(|passed| passed == code)
}

/// Returns whether the browser failed to store the latest draft.
pub(super) fn is_refused(host: &Host) -> bool {
    host.state::<Refused>().0.get()
}

/// Returns the replaced drafts, newest first.
fn replaced(name: &str) -> Vec<Earlier> {
    storage::earlier_drafts(name).and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_default()
}

/// Returns the replaced drafts and the last passing code, excluding the current draft.
pub(super) fn earlier(host: &Host, exercise: Option<&Exercise>) -> Vec<Earlier> {
    let Some(key) = key(host, exercise) else { return Vec::new() };
    let (mut all, draft) = (replaced(&key), stored(&key));
    let passed = storage::passed(&key).filter(|code| all.iter().all(|known| known.code != *code));
    all.extend(passed.map(|code| Earlier { code, replaced_ms: None }));
    all.retain(|earlier| Some(&earlier.code) != draft.as_ref());
    all
}

/// Stores `code` as the draft, replacing the code that it was based on, `made_from`. Returns whether the browser
/// stored it.
fn store(name: &str, code: &str, made_from: Option<&str>) -> bool {
    if exercise_and_student(name).is_none() {
        storage::freeze_shared_draft(name);
    }
    // Earlier releases stored only a flag for passing. Replace it with the code, so that it does not apply to the
    // new draft.
    storage::passed(name).inspect(|passed| storage::keep_passed(name, passed));
    let mut all = replaced(name);
    let known = all.len();
    let draft = stored(name).filter(|draft| draft != code && Some(&**draft) != made_from);
    let is_displaced = draft.is_some();
    all.retain(|earlier| ![Some(code), made_from, draft.as_deref()].contains(&Some(&earlier.code)));
    all.splice(..0, draft.map(|code| Earlier { code, replaced_ms: Some(js_sys::Date::now()) }));
    let json = serde_json::to_string(&all).unwrap_or_default();
    if is_displaced || all.len() != known {
        storage::keep_earlier_drafts(name, &json);
        if storage::earlier_drafts(name) != Some(json) {
            return false;
        }
    }
    storage::keep_draft(name, code);
    storage::draft(name).is_some_and(|draft| draft == code)
}

/// Saves the code in the editor as the student's draft. `made_from` is the code before the edit, which is
/// overwritten without a backup. If saving fails repeatedly, the error is shown only once.
fn keep_in_place_of(host: &Host, made_from: Option<&str>) {
    let is_stored = open_key(host).map(|key| store(&key, &host.read(source), made_from));
    // Unedited code is starter code, or has a copy in the file or link that it came from.
    if is_stored == Some(true) && made_from.is_some() {
        storage::request_persistence();
    }
    let is_refused = is_stored == Some(false);
    if !host.state::<Refused>().0.replace(is_refused) && is_refused {
        host.complain(words::NOT_STORED.get(host.lang()));
    }
}

/// Saves the open code as the draft.
pub(super) fn keep(host: &Host) {
    keep_in_place_of(host, None);
}

/// Records that `code` passed its exercise's test. If that code is still open, it also becomes the draft.
pub(super) fn keep_passed(host: &Host, exercise: &Exercise, code: &str) {
    if host.read(source) == code {
        keep(host);
    }
    let Some(key) = open_key(host).and_then(|_| key(host, Some(exercise))) else { return };
    let mut all = replaced(&key);
    let is_kept = |former: &String| former == code || all.iter().any(|earlier| earlier.code == *former);
    if let Some(code) = storage::passed(&key).filter(|former| !is_kept(former)) {
        all.insert(0, Earlier { code, replaced_ms: Some(js_sys::Date::now()) });
        storage::keep_earlier_drafts(&key, &serde_json::to_string(&all).unwrap_or_default());
    }
    storage::keep_passed(&key, code);
}

/// Sets the open scenario's script, or shows why that is not allowed. Returns whether the script was accepted.
fn run(host: &Host, code: &str) -> bool {
    host.perform(Intent::SetScript(code.to_owned()));
    host.read(source) == code
}

/// Runs and saves an edit of the open code. Returns whether the edit was accepted.
pub(super) fn edit(host: &Host, code: &str) -> bool {
    let before = host.read(source);
    let is_taken = run(host, code);
    // An attempt at a lesson's goal is saved with the lesson, not as a draft.
    if is_taken && host.read(|session| session.goal().is_none()) {
        keep_in_place_of(host, Some(&before));
    }
    is_taken
}

/// Replaces the code in the editor with unrelated code, such as the starter code, then runs it and saves it as the
/// draft. Returns whether the code was accepted.
pub(super) fn replace(host: &Host, code: &str) -> bool {
    let is_taken = run(host, code);
    if is_taken {
        keep(host);
    }
    is_taken
}
