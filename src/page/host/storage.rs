//! Stores settings and the open scenario in the browser. If access to storage is denied, nothing is stored.

use super::mode::Mode;
use super::{Theme, asked};
use crate::platform::dom;
use js_sys::{Function, Promise, Reflect};
use quorate::model::{Lang, Time};
use quorate::scenario::{Refusal, Scenario, from_link_with_any_state};
use std::sync::atomic::{AtomicBool, Ordering};
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::{JsFuture, spawn_local};

const SESSION: &str = "quorate.session";
const ORIGINAL: &str = "quorate.original";
const LANG: &str = "quorate.lang";
const THEME: &str = "quorate.theme";
const MODE: &str = "quorate.open";
const PACE: &str = "quorate.pace";
const GOALS: &str = "quorate.goals";
const ANSWER: &str = "quorate.answer.";
const STUDENT: &str = "quorate.student";
const SIGNED: &str = "quorate.signed.";
const PROBE: &str = "quorate.probe";
const WORK: &str = "quorate.work.";
const DRAFT: &str = "quorate.draft.";
const SHARED: &str = "quorate.shared.";
const STARTER: &str = "quorate.starter.";
const EARLIER: &str = "quorate.earlier.";
const PASSED: &str = "quorate.passed.";

/// Returns `localStorage`, or `None` if it is unavailable or the page is embedded.
fn store() -> Option<web_sys::Storage> {
    if asked::is_embedded() {
        return None;
    }
    dom::window()?.local_storage().ok().flatten()
}

fn get(key: &str) -> Option<String> {
    store()?.get_item(key).ok().flatten()
}

fn set(key: &str, value: &str) {
    if let Some(store) = store() {
        // Ignore errors, because the storage may be full or disabled.
        let _ = store.set_item(key, value);
    }
}

/// A scenario from an earlier visit.
pub(crate) struct Kept {
    /// The scenario and the playhead time, or an error if the stored link can no longer be parsed.
    pub(crate) found: Result<(Scenario, Option<Time>), Refusal>,
    /// The link to the original scenario, or an empty string if the scenario was not edited.
    pub(crate) made_from: String,
    /// The link to the scenario, including the goal that the user was attempting.
    pub(crate) link: String,
}

/// Loads the most recently edited scenario from any tab, or else the most recently opened one. It is used only if
/// the URL specifies no scenario.
pub(crate) fn session() -> Option<Kept> {
    let link = get(SESSION)?;
    let found = from_link_with_any_state(&link).transpose()?;
    Some(Kept { found, made_from: get(ORIGINAL).unwrap_or_default(), link })
}

/// Whether a scenario from an earlier visit is stored.
pub(crate) fn has_session() -> bool {
    get(SESSION).is_some()
}

/// Whether the stored scenario runs live.
pub(crate) fn has_live_session() -> bool {
    get(SESSION).is_some_and(|link| quorate::scenario::is_live_link(&link))
}

/// Stores the links of the open scenario and its original.
pub(crate) fn keep_session(link: &str, original: &str) {
    set(SESSION, link);
    set(ORIGINAL, original);
}

/// Returns whether the stored scenario was edited.
pub(crate) fn has_changes() -> bool {
    get(ORIGINAL).is_some_and(|original| !original.is_empty())
}

/// Removes the stored scenario.
pub(crate) fn forget_session() {
    if let Some(store) = store() {
        let _ = store.remove_item(SESSION);
        let _ = store.remove_item(ORIGINAL);
    }
}

/// Returns the most recently selected language, or else the browser's language.
pub(crate) fn lang() -> Lang {
    let chosen = get(LANG);
    let browser = || dom::window().and_then(|window| window.navigator().language());
    Lang::of(&chosen.or_else(browser).unwrap_or_default()).unwrap_or_default()
}

pub(crate) fn keep_lang(lang: Lang) {
    set(LANG, lang.tag());
}

/// Returns the user's multiplier for the time that a caption is shown.
pub(crate) fn pace() -> f64 {
    get(PACE).map(|pace| js_sys::parse_float(&pace)).filter(|pace| (0.25..=4.0).contains(pace)).unwrap_or(1.0)
}

pub(crate) fn keep_pace(pace: f64) {
    set(PACE, &pace.to_string());
}

/// Returns the goals reached in this browser, one per line. For example, `raft/leader-crash 1` is that scenario's
/// second goal.
fn goals() -> String {
    get(GOALS).unwrap_or_default()
}

/// Returns how many of a scenario's goals have been reached.
pub(crate) fn goals_reached(id: &str) -> usize {
    goals().lines().filter(|line| line.split_once(' ').is_some_and(|(known, _)| known == id)).count()
}

pub(crate) fn has_goal(id: &str, goal: usize) -> bool {
    let line = format!("{id} {goal}");
    goals().lines().any(|known| known == line)
}

pub(crate) fn keep_goal(id: &str, goal: usize) {
    if !has_goal(id, goal) {
        set(GOALS, &format!("{}{id} {goal}\n", goals()));
    }
}

/// Returns the index of the user's last answer to the question with this key. Answers in handouts are stored
/// separately.
pub(crate) fn answer(question: u64) -> Option<usize> {
    get(&format!("{ANSWER}{question}"))?.parse().ok()
}

/// Stores the index of the answer to the question with this key.
pub(crate) fn keep_answer(question: u64, answer: usize) {
    set(&format!("{ANSWER}{question}"), &answer.to_string());
}

/// Asks the browser not to evict the storage, at most once per page load. Firefox shows a prompt, so call this only after
/// storing a student's work. Other browsers may refuse silently, so students are advised to keep a copy in any case.
pub(crate) fn request_persistence() {
    static IS_REQUESTED: AtomicBool = AtomicBool::new(false);
    // The API is missing on pages that are served without HTTPS.
    let request = || {
        let manager = Reflect::get(&dom::window()?.navigator(), &"storage".into()).ok()?;
        let persist: Function = Reflect::get(&manager, &"persist".into()).ok()?.dyn_into().ok()?;
        persist.call0(&manager).ok()?.dyn_into::<Promise>().ok()
    };
    if !IS_REQUESTED.swap(true, Ordering::Relaxed)
        && let Some(promise) = request()
    {
        // Awaiting the promise keeps a rejection out of the console.
        spawn_local(async { _ = JsFuture::from(promise).await });
    }
}

/// Returns whether the storage has room for a short code draft.
pub(crate) fn has_room() -> bool {
    store().is_some_and(|store| {
        store.set_item(PROBE, &" ".repeat(4_096)).and_then(|()| store.remove_item(PROBE)).is_ok()
    })
}

fn tab_store() -> Option<web_sys::Storage> {
    dom::window().filter(|_| !asked::is_embedded())?.session_storage().ok().flatten()
}

/// Returns the name of the student who is working in this tab.
pub(super) fn tab_student() -> Option<String> {
    tab_store()?.get_item(STUDENT).ok().flatten()
}

/// Stores the name of the student who is working in this tab. An empty name means that nobody is.
pub(super) fn keep_tab_student(name: &str) {
    if let Some(store) = tab_store() {
        // A failed write must not leave the previous name.
        let _ = store.remove_item(STUDENT);
        let _ = store.set_item(STUDENT, name);
    }
    if !name.is_empty() {
        set(&format!("{SIGNED}{}", name.to_lowercase()), name);
    }
}

/// Returns the last student name stored by an earlier release, in which all students shared the same drafts.
pub(crate) fn legacy_student() -> Option<String> {
    Some(get(STUDENT)?.split_whitespace().collect::<Vec<_>>().join(" "))
}

/// Looks up a student's name, ignoring case, and returns it as it was previously entered in this browser.
pub(crate) fn known_student(name: &str) -> Option<String> {
    let name = name.to_lowercase();
    get(&format!("{SIGNED}{name}")).or_else(|| legacy_student().filter(|known| known.to_lowercase() == name))
}

/// Returns a student's saved work on the handout with this key.
pub(crate) fn work(key: &str) -> Option<String> {
    get(&format!("{WORK}{key}"))
}

/// Stores a student's work on a handout, and returns whether that succeeded.
pub(crate) fn keep_work(key: &str, work: &str) -> bool {
    let is_stored = store().is_some_and(|store| store.set_item(&format!("{WORK}{key}"), work).is_ok());
    if is_stored {
        request_persistence();
    }
    is_stored
}

/// Returns the student's saved code for an exercise.
pub(crate) fn draft(exercise: &str) -> Option<String> {
    get(&format!("{DRAFT}{exercise}"))
}

/// Stores the student's code for an exercise.
pub(crate) fn keep_draft(exercise: &str, source: &str) {
    set(&format!("{DRAFT}{exercise}"), source);
}

/// Returns the exercise keys of all saved code drafts, in no particular order.
pub(crate) fn draft_keys() -> Vec<String> {
    let Some(store) = store() else { return Vec::new() };
    let key = |index| Some(store.key(index).ok()??.strip_prefix(DRAFT)?.to_owned());
    (0..store.length().unwrap_or(0)).filter_map(key).collect()
}

/// Takes a one-time snapshot of the draft that an earlier release shared between students. Later edits do not
/// change the snapshot.
pub(crate) fn freeze_shared_draft(exercise: &str) {
    if legacy_student().is_some() && shared_draft(exercise).is_none() {
        set(&format!("{SHARED}{exercise}"), &draft(exercise).unwrap_or_default());
    }
}

/// Returns the snapshot of the exercise code that an earlier release shared between students. It is empty if there
/// was no such draft.
pub(crate) fn shared_draft(exercise: &str) -> Option<String> {
    get(&format!("{SHARED}{exercise}"))
}

/// The teacher's starter code for the homework with this key.
pub(crate) fn starter(key: &str) -> Option<String> {
    get(&format!("{STARTER}{key}"))
}

pub(crate) fn keep_starter(key: &str, source: &str) {
    set(&format!("{STARTER}{key}"), source);
}

/// Returns an exercise's overwritten drafts, as JSON.
pub(crate) fn earlier_drafts(exercise: &str) -> Option<String> {
    get(&format!("{EARLIER}{exercise}"))
}

pub(crate) fn keep_earlier_drafts(exercise: &str, json: &str) {
    set(&format!("{EARLIER}{exercise}"), json);
}

/// Returns the student's most recent code that passed an exercise's test. Earlier releases stored `true` to mean
/// that the draft passed.
pub(crate) fn passed(exercise: &str) -> Option<String> {
    let code = get(&format!("{PASSED}{exercise}"))?;
    if code == "true" { draft(exercise) } else { Some(code) }
}

pub(crate) fn keep_passed(exercise: &str, source: &str) {
    set(&format!("{PASSED}{exercise}"), source);
}

/// Returns the most recently used page mode.
pub(crate) fn mode() -> Option<Mode> {
    Mode::find(&get(MODE)?)
}

pub(crate) fn keep_mode(name: &str) {
    set(MODE, name);
}

pub(crate) fn theme() -> Theme {
    get(THEME).as_deref().and_then(theme_of).unwrap_or_default()
}

pub(crate) fn theme_of(name: &str) -> Option<Theme> {
    match name {
        "auto" => Some(Theme::Auto),
        "light" => Some(Theme::Light),
        "dark" => Some(Theme::Dark),
        _ => None,
    }
}

/// Returns the theme's name as used in storage and URLs.
pub(crate) const fn theme_name(theme: Theme) -> &'static str {
    match theme {
        Theme::Auto => "auto",
        Theme::Light => "light",
        Theme::Dark => "dark",
    }
}

pub(crate) fn keep_theme(theme: Theme) {
    set(THEME, theme_name(theme));
}
