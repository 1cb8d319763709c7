//! Saves the student's code for each exercise and for their own protocol.
//!
//! The draft is the most recently edited code. An edit overwrites only the code that it was based on. If the stored
//! draft is different code, for example after opening a link or using a second tab, that draft moves to the list of
//! earlier drafts. The code that passed the test is also saved, and only that exact code is marked as passing.
//! Homework has separate drafts for each student and handout.

use super::{homework, source_code, words};
use crate::host::{Host, storage, student};
use quorate::course::{Exercise, exercise_of};
use quorate::scenario::Handout;
use quorate::session::Edit;
use serde::{Deserialize, Serialize};
use std::cell::Cell;
use std::collections::BTreeSet;

/// Saved code that is no longer the current draft.
#[derive(Serialize, Deserialize)]
pub(super) struct EarlierDraft {
    pub(super) code: String,
    /// When the draft was replaced, in ms since the Unix epoch. It is `None` for code that is kept only because it
    /// passed the test.
    pub(super) replaced_ms: Option<f64>,
}

/// Whether the browser failed to store the latest draft.
#[derive(Default)]
struct DraftSaveFailed(Cell<bool>);

/// The storage key of a student's homework.
pub(super) fn homework_storage_key(exercise: Option<&Exercise>, handout: &Handout) -> String {
    format!("{}/{}/{}", practice_storage_key(exercise), handout.id, handout.student.to_lowercase())
}

fn practice_storage_key(exercise: Option<&Exercise>) -> &'static str {
    exercise.map_or("own", |exercise| exercise.id)
}

/// Returns an exercise's storage key, or `None` while it is open as homework that does not belong to the current
/// student.
fn storage_key(host: &Host, exercise: Option<&Exercise>) -> Option<String> {
    match host.read(homework::current_handout).filter(|_| exercise == host.read(homework::current_exercise)) {
        Some(handout) => student::is_own_handout_open(host).then(|| homework_storage_key(exercise, &handout)),
        None => Some(practice_storage_key(exercise).to_owned()),
    }
}

/// Returns the storage key of the open code, or `None` if it is not saved as a draft, as in an assigned lesson.
fn open_code_storage_key(host: &Host) -> Option<String> {
    let is_lesson = host.read(|session| session.opened().handout.is_some() && session.opened().has_tasks());
    // The code still belongs to its exercise while its `// exercise:` line is being retyped.
    let exercise = host.read(|session| {
        homework::current_exercise(session).or_else(|| exercise_of(session.opened().script()?))
    });
    storage_key(host, exercise).filter(|_| !is_lesson && !host.is_embedded())
}

fn load_non_empty_draft(key: &str) -> Option<String> {
    storage::load_draft(key).filter(|draft| !draft.trim().is_empty())
}

/// Returns the draft for an exercise, or for the student's own protocol if `exercise` is `None`.
pub(super) fn current_draft(host: &Host, exercise: Option<&Exercise>) -> Option<String> {
    load_non_empty_draft(&storage_key(host, exercise)?)
}

/// Returns a student's draft for a handout. Earlier releases, whose handouts have no ID, saved homework as the
/// practice draft. That draft is copied for the last student who entered their name.
pub(super) fn load_homework_draft(exercise: Option<&Exercise>, handout: &Handout) -> Option<String> {
    let (key, practice) = (homework_storage_key(exercise, handout), practice_storage_key(exercise));
    load_non_empty_draft(&key).or_else(|| {
        storage::snapshot_shared_draft(practice);
        let draft = legacy_shared_draft(exercise, handout)?;
        storage::save_draft(&key, &draft);
        if storage::load_passing_code(practice).as_ref() == Some(&draft) {
            storage::save_passing_code(&key, &draft);
        }
        Some(draft)
    })
}

/// Returns the draft that an earlier release shared between students, if this student inherits it. Its author is
/// unknown.
pub(super) fn legacy_shared_draft(exercise: Option<&Exercise>, handout: &Handout) -> Option<String> {
    storage::legacy_student().filter(|name| handout.id.is_empty() && *name == handout.student)?;
    storage::load_shared_draft(practice_storage_key(exercise)).filter(|draft| !draft.trim().is_empty())
}

/// Extracts the exercise and the student from a [`homework_storage_key`]. Returns `None` for a practice key.
fn parse_homework_key(key: &str) -> Option<(&str, &str)> {
    let (exercise, rest) = key.split_once('/')?;
    Some((exercise, rest.split_once('/')?.1))
}

/// Returns the current student's drafts for the same exercise in other handouts.
pub(super) fn drafts_in_other_handouts(host: &Host, exercise: Option<&Exercise>) -> Vec<String> {
    let key = storage_key(host, exercise).unwrap_or_default();
    let Some(own) = parse_homework_key(&key) else { return Vec::new() };
    let keys = storage::draft_keys().into_iter().filter(|other| parse_homework_key(other) == Some(own));
    let (all, draft): (BTreeSet<String>, _) =
        (keys.filter_map(|other| load_non_empty_draft(&other)).collect(), load_non_empty_draft(&key));
    all.into_iter().filter(|code| Some(code) != draft.as_ref()).collect()
}

/// Returns whether this exact code has passed an exercise's test.
pub(super) fn has_passed(host: &Host, exercise: Option<&Exercise>, code: &str) -> bool {
    storage_key(host, exercise)
        .and_then(|key| storage::load_passing_code(&key))
        .is_some_and(|passed| passed == code)
}

/// Returns whether the browser failed to store the latest draft.
pub(super) fn has_save_failed(host: &Host) -> bool {
    host.shared_state::<DraftSaveFailed>().0.get()
}

/// Returns the replaced drafts, newest first.
fn load_replaced_drafts(name: &str) -> Vec<EarlierDraft> {
    storage::load_earlier_drafts(name).and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_default()
}

/// Returns the replaced drafts and the last passing code, excluding the current draft.
pub(super) fn earlier_drafts(host: &Host, exercise: Option<&Exercise>) -> Vec<EarlierDraft> {
    let Some(key) = storage_key(host, exercise) else { return Vec::new() };
    let (mut all, draft) = (load_replaced_drafts(&key), load_non_empty_draft(&key));
    let passed = storage::load_passing_code(&key).filter(|code| all.iter().all(|known| known.code != *code));
    all.extend(passed.map(|code| EarlierDraft { code, replaced_ms: None }));
    all.retain(|earlier| Some(&earlier.code) != draft.as_ref());
    all
}

/// Stores `code` as the draft, replacing the code that it was based on, `made_from`. Returns whether the browser
/// stored it.
fn store_draft(name: &str, code: &str, made_from: Option<&str>) -> bool {
    if parse_homework_key(name).is_none() {
        storage::snapshot_shared_draft(name);
    }
    // Earlier releases stored only a flag for passing. Replace it with the code, so that it does not apply to the
    // new draft.
    storage::load_passing_code(name).inspect(|passed| storage::save_passing_code(name, passed));
    let mut all = load_replaced_drafts(name);
    let known = all.len();
    let draft = load_non_empty_draft(name).filter(|draft| draft != code && Some(&**draft) != made_from);
    let is_displaced = draft.is_some();
    all.retain(|earlier| ![Some(code), made_from, draft.as_deref()].contains(&Some(&earlier.code)));
    all.splice(..0, draft.map(|code| EarlierDraft { code, replaced_ms: Some(js_sys::Date::now()) }));
    let json = serde_json::to_string(&all).unwrap_or_default();
    if is_displaced || all.len() != known {
        storage::save_earlier_drafts(name, &json);
        if storage::load_earlier_drafts(name) != Some(json) {
            return false;
        }
    }
    storage::save_draft(name, code);
    storage::load_draft(name).is_some_and(|draft| draft == code)
}

/// Saves the code in the editor as the student's draft. `made_from` is the code before the edit, which is
/// overwritten without a backup. If saving fails repeatedly, the error is shown only once.
fn save_open_code_replacing(host: &Host, made_from: Option<&str>) {
    let is_stored =
        open_code_storage_key(host).map(|key| store_draft(&key, &host.read(source_code), made_from));
    // Unedited code is starter code, or has a copy in the file or link that it came from.
    if is_stored == Some(true) && made_from.is_some() {
        storage::request_persistence();
    }
    let is_refused = is_stored == Some(false);
    if !host.shared_state::<DraftSaveFailed>().0.replace(is_refused) && is_refused {
        host.show_error(words::NOT_STORED.get(host.lang()));
    }
}

/// Saves the open code as the draft.
pub(super) fn save_open_code(host: &Host) {
    save_open_code_replacing(host, None);
}

/// Records that `code` passed its exercise's test. If that code is still open and there is no draft, it becomes
/// the draft. Only an edit replaces one, which may come from another tab.
pub(super) fn record_passing_code(host: &Host, exercise: &Exercise, code: &str) {
    if host.read(source_code) == code && current_draft(host, Some(exercise)).is_none() {
        save_open_code(host);
    }
    let Some(key) = open_code_storage_key(host).and_then(|_| storage_key(host, Some(exercise))) else {
        return;
    };
    let mut all = load_replaced_drafts(&key);
    let is_kept = |former: &String| former == code || all.iter().any(|earlier| earlier.code == *former);
    if let Some(code) = storage::load_passing_code(&key).filter(|former| !is_kept(former)) {
        all.insert(0, EarlierDraft { code, replaced_ms: Some(js_sys::Date::now()) });
        storage::save_earlier_drafts(&key, &serde_json::to_string(&all).unwrap_or_default());
    }
    storage::save_passing_code(&key, code);
}

/// Sets the open scenario's script, or shows why that is not allowed. Returns whether the script was accepted.
fn try_set_script(host: &Host, code: &str) -> bool {
    host.perform(Edit::Script(code.to_owned()));
    host.read(source_code) == code
}

/// Runs and saves an edit of the open code. Returns whether the edit was accepted.
pub(super) fn apply_edit(host: &Host, code: &str) -> bool {
    let before = host.read(source_code);
    let is_accepted = try_set_script(host, code);
    // An attempt at a lesson's goal is saved with the lesson, not as a draft.
    if is_accepted && host.read(|session| session.goal().is_none()) {
        save_open_code_replacing(host, Some(&before));
    }
    is_accepted
}

/// Replaces the code in the editor with unrelated code, such as the starter code, then runs it and saves it as the
/// draft. Returns whether the code was accepted.
pub(super) fn replace_open_code(host: &Host, code: &str) -> bool {
    let is_accepted = try_set_script(host, code);
    if is_accepted {
        save_open_code(host);
    }
    is_accepted
}
