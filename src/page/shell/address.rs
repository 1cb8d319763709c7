//! Keeps the URL in sync with the open scenario, so that a reload restores each tab and *Back* returns to the
//! previous scenario. Opening another scenario adds an entry to the browser history, but editing a scenario does
//! not.

use crate::host::links::{self, link_to};
use crate::host::mode::Mode;
use crate::host::student::{Students, owner};
use crate::host::{Host, storage};
use crate::platform::dom;
use quorate::model::Time;
use quorate::scenario::{Scenario, of_moment};
use quorate::session::Session;
use std::rc::Rc;

/// Tracks the current page state and the state last written to the URL.
pub(super) struct Address {
    open: Open,
    /// The fragment that was written last, and the state that it describes.
    written: Option<(String, Open)>,
    /// The time of the last write, in ms since the page was opened.
    at_ms: f64,
    /// The fragment that the browser showed after the last write.
    seen: String,
    /// The scenario that was opened from a link. It may be an edited copy, but the edits are not this user's.
    received: Option<Rc<Scenario>>,
    /// The scenario shown as a fallback when the one named in the URL or in storage could not be downloaded.
    stand_in: Option<Rc<Scenario>>,
}

/// The page state that a reload should restore.
#[derive(Clone)]
struct Open {
    scenario: Rc<Scenario>,
    /// The original from which the scenario was made.
    original: Rc<Scenario>,
    /// The scenario as it was opened. Opening another one adds an entry to the history.
    opened: Rc<Scenario>,
    at: Time,
    /// Whether the link includes the original scenario.
    has_original: bool,
    is_live: bool,
    /// The view mode, if it differs from the default.
    mode: Option<Mode>,
    /// The story step of the goal that the user is attempting.
    goal: Option<usize>,
    /// The story step of the goal whose solution is being recorded.
    recorded: Option<usize>,
    /// Whether the student named on this handout has worked on it in this tab. This stays true after they sign out.
    was_owned: bool,
}

impl Open {
    fn of(session: &Session, mode: Mode) -> Self {
        // A presenter must not lose their place in the lesson on a reload.
        let session = session.interrupted().filter(|_| mode == Mode::Present).unwrap_or(session);
        let (scenario, original) = (Rc::clone(session.revision()), Rc::clone(session.origin()));
        // In another browser, the link opens in the default mode of the edited scenario, which may have lost its story.
        let there = if session.is_live() { Mode::Watch } else { Mode::of_link(&scenario) };
        let mode = Some(mode).filter(|mode| (*mode, *mode) != (Mode::usual(session), there));
        let opened = Rc::clone(session.opened());
        let (goal, recorded) = (session.goal(), session.recorded());
        Self {
            scenario,
            original,
            opened,
            at: session.moment_to_restore(),
            is_live: session.is_live(),
            has_original: links::has_original(session),
            mode,
            goal,
            recorded,
            was_owned: false,
        }
    }

    /// Returns the session's current state, carrying over `is_student_work` if the same scenario is still open.
    fn next(&self, host: &Host, session: &Session, mode: Mode) -> Self {
        let next = Self::of(session, mode);
        Self { was_owned: next.is_draft(host) || self.was_owned && next.is_made_from_that_of(self), ..next }
    }

    /// Whether this is a student's work in progress, as opposed to a submission that is being viewed.
    fn is_draft(&self, host: &Host) -> bool {
        self.was_owned || host.state::<Students>().owns(&self.opened)
    }

    fn is(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.scenario, &other.scenario)
            && self.is_made_from_that_of(other)
            && (self.at, self.mode) == (other.at, other.mode)
            && (self.goal, self.recorded, self.was_owned) == (other.goal, other.recorded, other.was_owned)
    }

    fn is_made_from_that_of(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.opened, &other.opened)
    }

    /// The link to this state, and the link to the original if the scenario was changed.
    fn links(&self, host: &Host) -> (String, Option<String>) {
        let Self { scenario, original, at, mode, goal, recorded, .. } = self;
        let write = if self.has_original { links::link_with_original } else { link_to };
        let mut link = write(host, scenario, original) + &of_moment((*at != scenario.start).then_some(*at));
        link.push_str(links::live_field(self.is_live));
        if let Some(mode) = mode {
            link.push_str(&format!("&open={}", mode.name()));
        }
        let is_copy = !Rc::ptr_eq(scenario, original);
        link.extend(goal.map(|beat| links::goal(host, scenario, original, beat)));
        if let Some(recorded) = recorded {
            link.push_str(&format!("&record={recorded}"));
        }
        if self.is_draft(host) {
            // Unlike a submission, this address stays in the browser's history. See `opening::withheld`.
            link.push_str("&draft=1");
        }
        (link, is_copy.then(|| link_to(host, original, original)))
    }
}

impl Address {
    /// Starts tracking a session. `opened_from` is the fragment from which the session was opened, if any.
    pub(super) fn of(session: &Session, mode: Mode, holds: Option<String>) -> Self {
        let open = Open::of(session, mode);
        let received = holds
            .as_ref()
            .filter(|_| open.has_original || open.goal.is_some())
            .map(|_| Rc::clone(&open.scenario));
        let written = holds.map(|fragment| (fragment, open.clone()));
        Self { written, open, at_ms: f64::MIN, seen: dom::fragment(), received, stand_in: None }
    }

    /// Marks the open scenario as a substitute for one that failed to download. The URL is left unchanged until the
    /// scenario changes, and then remains in the browser history.
    pub(super) fn stand_in(&mut self) {
        self.stand_in = Some(Rc::clone(&self.open.scenario));
    }

    /// Returns whether `fragment` is the URL fragment that this page wrote most recently.
    pub(super) fn holds(&self, fragment: &str) -> bool {
        self.written.as_ref().is_some_and(|(written, _)| written == fragment)
    }

    /// Records the current state. A newly opened scenario is written immediately, as a new history entry. Returns
    /// whether a change still needs to be written.
    pub(super) fn follow(&mut self, host: &Host, session: &Session, mode: Mode) -> bool {
        if session.plays_recording() {
            // A recording has no link. The address keeps what was open before, so that a reload restores it.
            self.write(host);
            return false;
        }
        let open = self.open.next(host, session, mode);
        if !open.is_made_from_that_of(&self.open) {
            // Save the final state of the previous history entry before leaving it.
            self.write(host);
            self.open = open;
            self.put(host, true);
            return false;
        }
        self.open = open;
        // A URL without a fragment already opens the initial sandbox.
        let is_bare = self.written.is_none()
            && self.seen.is_empty()
            && session.is_live()
            && !session.is_edited()
            && mode == Mode::Watch;
        self.is_behind() && !is_bare
    }

    fn is_behind(&self) -> bool {
        !self.stand_in.as_ref().is_some_and(|shown| Rc::ptr_eq(shown, &self.open.scenario))
            && !self.written.as_ref().is_some_and(|(_, written)| written.is(&self.open))
    }

    /// The time to wait, in ms, before the address may be written again, with at least `gap_ms` between two
    /// writes.
    pub(super) fn wait(&self, gap_ms: f64) -> i32 {
        (self.at_ms + gap_ms - dom::now_ms()).clamp(0.0, gap_ms) as i32
    }

    /// Writes the current state to the URL, unless it is up to date or the user has followed a link that the page
    /// has not handled yet.
    pub(super) fn write(&mut self, host: &Host) {
        if self.is_behind() && dom::fragment() == self.seen {
            self.put(host, false);
        }
    }

    /// Writes the current state even if the URL was changed externally.
    pub(super) fn insist(&mut self, host: &Host) {
        self.put(host, false);
    }

    /// Saves any unwritten change to browser storage. The URL is left alone because it already names another scenario.
    pub(super) fn leave(&mut self, host: &Host, session: &Session, mode: Mode) {
        if !session.plays_recording() {
            self.open = self.open.next(host, session, mode);
        }
        if self.is_behind() {
            let (link, made_from) = self.open.links(host);
            self.store(host, &link, made_from.as_deref());
        }
    }

    fn put(&mut self, host: &Host, is_another: bool) {
        let (link, made_from) = self.open.links(host);
        // In an iframe, new history entries would interfere with the parent page's Back button.
        let is_another =
            (self.stand_in.take().is_some() || is_another) && !self.holds(&link) && !dom::is_framed();
        dom::set_fragment(&link, made_from.as_deref(), is_another);
        self.store(host, &link, made_from.as_deref());
        self.written = Some((link, self.open.clone()));
        (self.at_ms, self.seen) = (dom::now_ms(), dom::fragment());
    }

    /// Stores the link for the next visit, together with the original's link if the scenario was edited.
    fn store(&self, host: &Host, link: &str, made_from: Option<&str>) {
        if owner(&self.open.opened).is_some() && !host.state::<Students>().owns(&self.open.opened) {
            return;
        }
        let is_received =
            self.received.as_ref().is_some_and(|received| Rc::ptr_eq(received, &self.open.scenario));
        // Merely viewing a scenario must not overwrite stored edits, which may be somebody's work. Likewise, using
        // the sandbox must not overwrite edits to another scenario.
        if made_from.is_some() && !is_received && (!self.open.is_live || storage::has_live_session())
            || !storage::has_changes()
        {
            storage::keep_session(link, made_from.unwrap_or_default());
        }
    }
}
