//! Records a student's work on the open handout. The work is saved in the learning platform if there is one, and
//! otherwise in the browser.

use super::scorm::Lms;
use super::signing::sign;
use super::words;
use crate::host::student::{self, Recorded};
use crate::host::{Host, Shown, Step, storage};
use crate::platform::dom;
use crate::script::homework;
use crate::words::say;
use quorate::class::Work;
use quorate::model::Lang;
use quorate::scenario::Scenario;
use quorate::session::{Answer, Session};
use std::cell::RefCell;
use std::rc::{Rc, Weak};

/// Tracks the work on a handout that has a student's name on it.
struct Desk {
    handout: Rc<Scenario>,
    key: String,
    work: Work,
    /// The scenario of the student's most recently recorded attempt at a lesson goal.
    noted: Weak<Scenario>,
    /// Whether the learning platform rejected the last report of the student's work and score.
    is_refused: bool,
    /// Whether the latest work could be saved neither in a learning platform nor in the browser.
    is_unsaved: bool,
    /// Whether the work belongs to the current student. Other work is neither saved nor merged with saved work.
    is_own: bool,
}

/// The handout state that outlives individual components.
#[derive(Default)]
struct Handouts {
    desk: RefCell<Option<Desk>>,
    /// The handout for which the student was last asked for their name, and whether they were asked at one of its
    /// questions or goals.
    asked: RefCell<(Weak<Scenario>, bool)>,
}

/// Returns the work on the open handout, and whether it has been reported to a learning platform.
pub(super) fn work(host: &Host) -> Option<(Work, bool)> {
    let state = host.state::<Handouts>();
    let desk = state.desk.borrow();
    desk.as_ref().map(|desk| (desk.merged(), !desk.is_refused && Lms::find().is_some()))
}

/// Whether the latest work on the open handout could not be saved.
pub(super) fn is_unsaved(host: &Host) -> bool {
    host.state::<Handouts>().desk.borrow().as_ref().is_some_and(|desk| desk.is_unsaved)
}

/// Records the student's progress since the last call. If the handout has no student name, prompts for one unless
/// `is_presented` is set.
pub(crate) fn follow(host: &Host, is_presented: bool) {
    let handout = host.read(|session| Rc::clone(session.opened()));
    if handout.handout.is_none() || host.is_embedded() {
        return;
    }
    if !host.read(super::is_signed) {
        return ask_name(host, &handout, is_presented);
    }
    // For a programming exercise, the work is the code, which the editor saves.
    if host.read(homework::handout).is_some() {
        return;
    }
    let state = host.state::<Handouts>();
    let is_own = student::is_working(host);
    let known = state.desk.take().filter(|desk| {
        Rc::ptr_eq(&desk.handout, &handout) || is_own && desk.is_own && desk.handout == handout
    });
    let before = known.as_ref().filter(|desk| desk.is_own == is_own).map(|desk| desk.work.clone());
    let mut desk = Desk { is_own, ..known.unwrap_or_else(|| Desk::open(host, &handout, is_own)) };
    host.read(|session| desk.note(session));
    if !is_own && before.as_ref() != Some(&desk.work) {
        let student = student::owner(&handout).unwrap_or_default();
        host.notify(say(words::VIEWING, host.lang(), &[("student", student)]));
    } else if desk.work != before.unwrap_or_else(|| Work::new(&handout)) {
        desk.keep(host);
    }
    student::set_progress(host, &handout, (0..handout.story.len()).map(|beat| desk.recorded(beat)).collect());
    state.desk.replace(Some(Desk { handout, ..desk }));
}

/// Prompts for the student's name when the handout is opened, and once more at its first task.
fn ask_name(host: &Host, handout: &Rc<Scenario>, is_presented: bool) {
    let is_at_task = host.read(|session| session.is_asked() || session.goal().is_some());
    let state = host.state::<Handouts>();
    let (asked, was_at_task) = state.asked.borrow().clone();
    let is_asked = asked.ptr_eq(&Rc::downgrade(handout)) && (was_at_task || !is_at_task);
    // An edited copy means that somebody is viewing an attempt, so no name is needed.
    if host.read(Session::is_edited) || is_presented {
        state.asked.replace((Rc::downgrade(handout), !is_presented));
    } else if let Some(lms) = Lms::find() {
        sign(host, &lms.student());
    } else if !is_asked {
        state.asked.replace((Rc::downgrade(handout), is_at_task));
        host.show(Shown::Class(Step::HandIn));
    }
}

impl Desk {
    fn open(host: &Host, handout: &Rc<Scenario>, is_own: bool) -> Self {
        if Lms::is_missing() {
            host.complain(words::NO_LMS.get(host.lang()));
        }
        let work = Work::from_link(&dom::fragment(), handout).unwrap_or_else(|| Work::new(handout));
        // The key includes the learning platform's attempt ID, so that work stored for one attempt does not count
        // in another.
        let key =
            Work::key(handout) + &Lms::find().map(|lms| format!(".{}", lms.attempt())).unwrap_or_default();
        let handout = Rc::clone(handout);
        let desk =
            Self { handout, key, work, noted: Weak::new(), is_refused: false, is_unsaved: false, is_own };
        Self { work: desk.merged(), ..desk }
    }

    /// Returns the current work merged with the stored work, which may come from another tab.
    fn merged(&self) -> Work {
        if !self.is_own {
            return self.work.clone();
        }
        let stored = [Lms::find().map(|lms| lms.work()), storage::work(&self.key)];
        let mut work = Work::new(&self.handout);
        stored
            .iter()
            .flatten()
            .filter_map(|text| Work::unpacked(text))
            .for_each(|stored| work.merge(&stored));
        work.merge(&self.work);
        work
    }

    fn recorded(&self, beat: usize) -> Option<Recorded> {
        match self.work.first_answer(beat) {
            Some(first) => Some(Recorded::Answer(Answer::Given(first))),
            None if self.work.is_skipped(beat) => Some(Recorded::Answer(Answer::Shown)),
            None => self.work.is_done(beat).then_some(Recorded::Reached),
        }
    }

    fn note(&mut self, session: &Session) {
        // Work does not count if the student has rewritten the lesson. `by_hand` is ignored because a goal may have
        // replaced message numbers with names.
        let lesson = super::lesson(session);
        let is_given = lesson.story == self.handout.story
            && self.handout.changed_beside(&["by_hand"], &lesson).is_none();
        if !is_given || session.computing().is_some() {
            return;
        }
        if let Some(telling) = session.telling(Lang::En)
            && let (Some(beat), Some(answer)) = (telling.stop.said.beat(), telling.answer)
        {
            self.work.answer(beat, if let Answer::Given(place) = answer { Some(place) } else { None });
        }
        let copy = session.scenario();
        if let Some((_, trial)) = session.trial().filter(|_| !self.noted.ptr_eq(&Rc::downgrade(copy))) {
            self.noted = Rc::downgrade(copy);
            self.work.attempt(&lesson, trial.beat, copy, trial.is_reached());
        }
    }

    /// Reports the work to the learning platform, and falls back to browser storage if that is not possible.
    fn keep(&mut self, host: &Host) {
        self.work = self.merged();
        let is_reported = Lms::find().map(|lms| lms.report(&self.work, &self.handout));
        self.is_unsaved = is_reported != Some(true) && !storage::keep_work(&self.key, &self.work.packed());
        if self.is_unsaved {
            host.complain(words::NOT_SAVED.get(host.lang()));
        }
        let was_refused = std::mem::replace(&mut self.is_refused, is_reported == Some(false));
        if self.is_refused && !was_refused {
            host.complain(words::NO_LMS.get(host.lang()));
        }
    }
}
