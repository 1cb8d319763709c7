//! Handles the `step` request, which is one press of a presenter's clicker. Every run eventually reports that it
//! has no further step, so the parent page can advance to its next slide.

use crate::host::Host;
use crate::platform::dom;
use quorate::session::{History, Lesson, Playback, Selection, Session};

/// How long the embed may simulate before it yields to the browser, in ms.
const SLICE_MS: f64 = 8.0;

/// Moves to the next caption (`by` is 1) or the previous one (-1), and returns whether there was one. Revealing a
/// question's answer is a separate step. Any active goal is abandoned, and the presenter's edits to the story's run
/// are undone.
pub(super) async fn step(host: &Host, by: i32) -> bool {
    let has_story = host.read(|session| !session.origin().story.is_empty());
    if !has_story && host.page().url_options().is_figure {
        return by > 0 && play_figure(host);
    }
    host.perform(Playback::Pause);
    // The selection belongs to the previous sentence.
    host.perform(Playback::Select(Selection::Nothing));
    compute_until_displayed(host).await;
    if by > 0 && host.read(|session| session.trial().is_some_and(|(_, trial)| trial.is_last)) {
        return false;
    }
    host.perform(Lesson::LeaveGoal);
    compute_until_displayed(host).await;
    // A changed run has lost its story.
    if has_story && host.read(Session::is_edited) {
        host.perform(History::Revert);
        compute_until_displayed(host).await;
    }
    let has_step = host.read(|session| {
        let stops = session.telling(host.lang()).map_or(0, |telling| telling.stops);
        if by > 0 {
            session.is_asked() || session.narration_step_index() + 1 < stops
        } else {
            session.narration_step_index() > 0
        }
    });
    if has_step {
        host.perform(Playback::Tell(by));
        compute_until_displayed(host).await;
    }
    has_step
}

/// Plays a figure, which has no captions to step through. Returns whether it was paused before its end.
fn play_figure(host: &Host) -> bool {
    let waits = host.read(|session| !session.playback().playing && session.frame().at < session.run().end());
    if waits {
        host.perform(Playback::Play);
    }
    waits
}

/// Computes until the requested run and time are displayed.
async fn compute_until_displayed(host: &Host) {
    compute_while(host, |session| session.computing().is_some() || session.is_seek_pending()).await;
}

/// Computes in time slices while `is_behind` holds. This is needed because a hidden iframe gets no animation frames.
pub(super) async fn compute_while(host: &Host, is_behind: fn(&Session) -> bool) {
    while host.read(is_behind) {
        dom::sleep(0).await;
        let started_ms = dom::now_ms();
        host.tick(0.0, || dom::now_ms() - started_ms < SLICE_MS);
        host.refresh();
    }
}
