//! Keeps the URL in sync with the open scenario, so that a reload restores each tab and *Back* returns to the
//! previous scenario. Opening another scenario adds an entry to the browser history, but editing a scenario does
//! not.

use crate::host::links::{self, link_to};
use crate::host::mode::PageMode;
use crate::host::student::{Students, handout_owner};
use crate::host::{Host, storage};
use crate::platform::dom;
use quorate::model::Time;
use quorate::scenario::{Scenario, time_link_param};
use quorate::session::Session;
use std::rc::Rc;

/// Tracks the current page state and the state last written to the URL.
pub(super) struct UrlSync {
    current: RestorableState,
    /// The fragment that was written last, and the state that it describes.
    last_written: Option<(String, RestorableState)>,
    /// The time of the last write, in ms since the page was opened.
    written_at_ms: f64,
    /// The fragment that the browser showed after the last write.
    last_seen_fragment: String,
    /// The scenario as it was opened or last offered to the storage. Any other scenario has been edited in this tab.
    seen_scenario: Rc<Scenario>,
    /// The scenario shown as a fallback when the one named in the URL or in storage could not be downloaded.
    fallback_scenario: Option<Rc<Scenario>>,
}

/// The page state that a reload should restore.
#[derive(Clone)]
struct RestorableState {
    scenario: Rc<Scenario>,
    /// The original from which the scenario was made.
    original: Rc<Scenario>,
    /// The scenario as it was opened. Opening another one adds an entry to the history.
    as_opened: Rc<Scenario>,
    playhead: Time,
    /// Whether the link includes the original scenario.
    has_original: bool,
    is_live: bool,
    /// The view mode, if it differs from the default.
    mode: Option<PageMode>,
    /// The story step of the goal that the user is attempting.
    goal_step: Option<usize>,
    /// The story step of the goal whose solution is being recorded.
    recorded_goal_step: Option<usize>,
    /// Whether the student named on this handout has worked on it in this tab. This stays true after they sign out.
    is_student_work: bool,
}

impl RestorableState {
    fn from_session(session: &Session, mode: PageMode) -> Self {
        // A presenter must not lose their place in the lesson on a reload.
        let session = session.interrupted_lesson().filter(|_| mode == PageMode::Present).unwrap_or(session);
        let (scenario, original) = (Rc::clone(session.scenario_at_last_edit()), Rc::clone(session.origin()));
        // In another browser, the link opens in the default mode of the edited scenario, whose story may be hidden.
        let link_mode = if session.is_live() {
            PageMode::Watch
        } else {
            PageMode::default_for_link(session.first().scenario())
        };
        let mode =
            Some(mode).filter(|mode| (*mode, *mode) != (PageMode::default_for_session(session), link_mode));
        let as_opened = Rc::clone(session.opened());
        let (goal_step, recorded_goal_step) = (session.goal(), session.recording_goal_index());
        Self {
            scenario,
            original,
            as_opened,
            playhead: session.moment_to_restore(),
            is_live: session.is_live(),
            has_original: links::should_include_original(session),
            mode,
            goal_step,
            recorded_goal_step,
            is_student_work: false,
        }
    }

    /// Returns the session's current state, carrying over `is_student_work` if the same scenario is still open.
    fn updated(&self, host: &Host, session: &Session, mode: PageMode) -> Self {
        let next = Self::from_session(session, mode);
        Self {
            is_student_work: next.is_draft(host)
                || self.is_student_work && next.has_same_opened_scenario(self),
            ..next
        }
    }

    /// Whether this is a student's work in progress, as opposed to a submission that is being viewed.
    fn is_draft(&self, host: &Host) -> bool {
        self.is_student_work || host.shared_state::<Students>().current_student_owns(&self.as_opened)
    }

    fn is_same_state(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.scenario, &other.scenario)
            && self.has_same_opened_scenario(other)
            && (self.playhead, self.mode) == (other.playhead, other.mode)
            && (self.goal_step, self.recorded_goal_step, self.is_student_work)
                == (other.goal_step, other.recorded_goal_step, other.is_student_work)
    }

    fn has_same_opened_scenario(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.as_opened, &other.as_opened)
    }

    /// The link to this state, and the link to the original if the scenario was changed.
    fn links(&self, host: &Host) -> (String, Option<String>) {
        let Self { scenario, original, playhead, mode, goal_step, recorded_goal_step: recorded, .. } = self;
        let write = if self.has_original { links::link_with_original } else { link_to };
        let mut link = write(host, scenario, original)
            + &time_link_param((*playhead != scenario.start).then_some(*playhead));
        link.push_str(links::live_mode_url_param(self.is_live));
        if let Some(mode) = mode {
            link.push_str(&format!("&open={}", mode.name()));
        }
        let is_copy = !Rc::ptr_eq(scenario, original);
        link.extend(
            goal_step.map(|story_step| links::goal_link_suffix(host, scenario, original, story_step)),
        );
        if let Some(recorded) = recorded {
            link.push_str(&format!("&record={recorded}"));
        }
        if self.is_draft(host) {
            // Unlike a submission, this address stays in the browser's history. See `opening::blank_handout_if_signed_out`.
            link.push_str("&draft=1");
        }
        (link, is_copy.then(|| link_to(host, original, original)))
    }
}

impl UrlSync {
    /// Starts tracking a session. `opened_from` is the fragment from which the session was opened, if any.
    pub(super) fn from_session(session: &Session, mode: PageMode, opened_from: Option<String>) -> Self {
        let current = RestorableState::from_session(session, mode);
        let seen_scenario = Rc::clone(&current.scenario);
        let last_written = opened_from.map(|fragment| (fragment, current.clone()));
        Self {
            last_written,
            current,
            written_at_ms: f64::MIN,
            last_seen_fragment: dom::url_fragment(),
            seen_scenario,
            fallback_scenario: None,
        }
    }

    /// Marks the open scenario as a substitute for one that failed to download. The URL is left unchanged until the
    /// scenario changes, and then remains in the browser history.
    pub(super) fn mark_as_fallback(&mut self) {
        self.fallback_scenario = Some(Rc::clone(&self.current.scenario));
    }

    /// Returns whether `fragment` is the URL fragment that this page wrote most recently.
    pub(super) fn is_last_written(&self, fragment: &str) -> bool {
        self.last_written.as_ref().is_some_and(|(written, _)| written == fragment)
    }

    /// Records the current state. A newly opened scenario is written immediately, as a new history entry. Returns
    /// whether a change still needs to be written.
    pub(super) fn track_session(&mut self, host: &Host, session: &Session, mode: PageMode) -> bool {
        if session.plays_recording() {
            // A recording has no link. The address keeps what was open before, so that a reload restores it.
            self.write_if_changed(host);
            return false;
        }
        let open = self.current.updated(host, session, mode);
        if !open.has_same_opened_scenario(&self.current) {
            // Save the final state of the previous history entry before leaving it.
            self.write_if_changed(host);
            self.current = open;
            self.write_fragment(host, true);
            return false;
        }
        self.current = open;
        // A URL without a fragment already opens the initial sandbox.
        let is_bare = self.last_written.is_none()
            && self.last_seen_fragment.is_empty()
            && session.is_live()
            && !session.is_edited()
            && mode == PageMode::Watch;
        self.has_unwritten_changes() && !is_bare
    }

    fn has_unwritten_changes(&self) -> bool {
        !self.fallback_scenario.as_ref().is_some_and(|shown| Rc::ptr_eq(shown, &self.current.scenario))
            && !self.last_written.as_ref().is_some_and(|(_, written)| written.is_same_state(&self.current))
    }

    /// The time to wait, in ms, before the address may be written again, with at least `gap_ms` between two
    /// writes.
    pub(super) fn write_delay_ms(&self, gap_ms: f64) -> i32 {
        (self.written_at_ms + gap_ms - dom::now_ms()).clamp(0.0, gap_ms) as i32
    }

    /// Writes the current state to the URL, unless it is up to date or the user has followed a link that the page
    /// has not handled yet.
    pub(super) fn write_if_changed(&mut self, host: &Host) {
        if self.has_unwritten_changes() && dom::url_fragment() == self.last_seen_fragment {
            self.write_fragment(host, false);
        }
    }

    /// Writes the current state even if the URL was changed externally.
    pub(super) fn force_write(&mut self, host: &Host) {
        self.write_fragment(host, false);
    }

    /// Saves any unwritten change to browser storage. The URL is left alone because it already names another scenario.
    pub(super) fn store_before_leaving(&mut self, host: &Host, session: &Session, mode: PageMode) {
        if !session.plays_recording() {
            self.current = self.current.updated(host, session, mode);
        }
        if self.has_unwritten_changes() {
            let (link, made_from) = self.current.links(host);
            self.store_for_next_visit(host, &link, made_from.as_deref());
        }
    }

    fn write_fragment(&mut self, host: &Host, is_new_entry: bool) {
        let (link, made_from) = self.current.links(host);
        // In an iframe, new history entries would interfere with the parent page's Back button.
        let is_new_entry = (self.fallback_scenario.take().is_some() || is_new_entry)
            && !self.is_last_written(&link)
            && !dom::is_in_iframe();
        dom::set_fragment(&link, made_from.as_deref(), is_new_entry);
        self.store_for_next_visit(host, &link, made_from.as_deref());
        self.last_written = Some((link, self.current.clone()));
        (self.written_at_ms, self.last_seen_fragment) = (dom::now_ms(), dom::url_fragment());
    }

    /// Stores the link for the next visit, together with the original's link if the scenario was edited.
    fn store_for_next_visit(&mut self, host: &Host, link: &str, made_from: Option<&str>) {
        if handout_owner(&self.current.as_opened).is_some()
            && !host.shared_state::<Students>().current_student_owns(&self.current.as_opened)
        {
            return;
        }
        let seen = std::mem::replace(&mut self.seen_scenario, Rc::clone(&self.current.scenario));
        let is_edit = made_from.is_some() && !Rc::ptr_eq(&seen, &self.current.scenario);
        // The last edit in any tab wins. Viewing or playing a scenario must not overwrite it.
        if is_edit || !storage::has_other_edits(link) {
            storage::save_session(link, made_from.unwrap_or_default());
        }
    }
}
