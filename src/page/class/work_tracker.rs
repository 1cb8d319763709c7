//! Records a student's work on the open handout. The work is saved in the learning platform if there is one, and
//! otherwise in the browser.

use super::scorm::Lms;
use super::sign_in::sign_in_as;
use super::words;
use crate::host::student::{self, RecordedResult};
use crate::host::{ClassroomDialog, DialogKind, Host, storage};
use crate::platform::dom;
use crate::script::homework;
use crate::words::localize;
use quorate::class::StudentWork;
use quorate::model::Lang;
use quorate::scenario::{LEVEL_COUNT, Scenario, level_id};
use quorate::session::{QuestionResponse, Session};
use std::cell::RefCell;
use std::rc::{Rc, Weak};

/// Tracks the work on a handout that has a student's name on it.
struct WorkTracker {
    handout: Rc<Scenario>,
    storage_key: String,
    work: StudentWork,
    /// The scenario of the student's most recently recorded attempt at a lesson goal, and whether it was a success.
    /// Attacks make it one without changing the scenario.
    last_attempt: (Weak<Scenario>, bool),
    /// Whether the learning platform rejected the last report of the student's work and score.
    is_report_rejected: bool,
    /// Whether the latest work could be saved neither in a learning platform nor in the browser.
    is_unsaved: bool,
    /// Whether the work belongs to the current student. Other work is neither saved nor merged with saved work.
    is_own_work: bool,
}

/// The handout state that outlives individual components.
#[derive(Default)]
struct HandoutState {
    work_tracker: RefCell<Option<WorkTracker>>,
    /// The handout for which the student was last asked for their name, and whether they were asked at one of its
    /// questions or goals.
    last_name_prompt: RefCell<(Weak<Scenario>, bool)>,
}

/// Returns the work on the open handout, and whether it has been reported to a learning platform.
pub(super) fn current_work(host: &Host) -> Option<(StudentWork, bool)> {
    let state = host.shared_state::<HandoutState>();
    let tracker = state.work_tracker.borrow();
    tracker
        .as_ref()
        .filter(|tracker| host.read(|session| tracker.handout.handout == session.opened().handout))
        .map(|tracker| (tracker.merged_with_stored(), !tracker.is_report_rejected && Lms::find().is_some()))
}

/// Returns the work on all levels of the student whose handout of a level is open.
pub(crate) fn work_on_levels(host: &Host) -> StudentWork {
    let open = host.read(|session| Rc::clone(session.opened()));
    let (mut all, mut level) = (StudentWork::new(&open), Scenario::clone(&open));
    for index in (0..LEVEL_COUNT).filter(|_| student::is_own_handout_open(host)) {
        // The key depends only on the level's name and the student's.
        level.handout.get_or_insert_default().id = level_id(index);
        let stored = storage::load_student_work(&StudentWork::key(&level));
        stored.and_then(|text| StudentWork::unpacked(&text)).inspect(|work| all.merge_level(index, work));
    }
    if let Some(((work, _), index)) = current_work(host).zip(open.level_index()) {
        all.merge_level(index, &work);
    }
    all
}

/// Whether the latest work on the open handout could not be saved.
pub(super) fn is_unsaved(host: &Host) -> bool {
    host.shared_state::<HandoutState>()
        .work_tracker
        .borrow()
        .as_ref()
        .is_some_and(|tracker| tracker.is_unsaved)
}

/// Records the student's progress since the last call. If the handout has no student name, prompts for one unless
/// `is_presented` is set.
pub(crate) fn track_progress(host: &Host, is_presented: bool) {
    let handout = host.read(|session| Rc::clone(session.opened()));
    if handout.handout.is_none() || host.is_embedded() {
        return;
    }
    if !host.read(super::has_student_name) {
        return prompt_for_name(host, &handout, is_presented);
    }
    // For a programming exercise, the work is the code, which the editor saves.
    if host.read(homework::current_handout).is_some() {
        return;
    }
    let state = host.shared_state::<HandoutState>();
    let is_own_work = student::is_own_handout_open(host);
    let known = state.work_tracker.take().filter(|tracker| {
        Rc::ptr_eq(&tracker.handout, &handout)
            || is_own_work && tracker.is_own_work && tracker.handout == handout
    });
    let before = known
        .as_ref()
        .filter(|tracker| tracker.is_own_work == is_own_work)
        .map(|tracker| tracker.work.clone());
    let mut tracker = WorkTracker {
        is_own_work,
        ..known.unwrap_or_else(|| WorkTracker::open(host, &handout, is_own_work))
    };
    host.read(|session| tracker.record_progress(session));
    if !is_own_work && before.as_ref() != Some(&tracker.work) {
        let student = student::handout_owner(&handout).unwrap_or_default();
        host.notify(localize(words::VIEWING, host.lang(), &[("student", student)]));
    } else if tracker.work != before.unwrap_or_else(|| StudentWork::new(&handout)) {
        tracker.save(host);
    }
    student::set_progress(
        host,
        &handout,
        (0..handout.story.len()).map(|story_step| tracker.result_at_story_step(story_step)).collect(),
    );
    state.work_tracker.replace(Some(WorkTracker { handout, ..tracker }));
}

/// Prompts for the student's name when the handout is opened, and once more at its first task.
fn prompt_for_name(host: &Host, handout: &Rc<Scenario>, is_presented: bool) {
    let is_at_task = host.read(|session| session.is_asked() || session.goal().is_some());
    let state = host.shared_state::<HandoutState>();
    let (asked, was_at_task) = state.last_name_prompt.borrow().clone();
    let is_asked = asked.ptr_eq(&Rc::downgrade(handout)) && (was_at_task || !is_at_task);
    // An edited copy means that somebody is viewing an attempt, so no name is needed.
    if host.read(Session::is_edited) || is_presented {
        state.last_name_prompt.replace((Rc::downgrade(handout), !is_presented));
    } else if let Some(lms) = Lms::find() {
        sign_in_as(host, &lms.student());
    } else if !is_asked {
        state.last_name_prompt.replace((Rc::downgrade(handout), is_at_task));
        host.show_dialog(DialogKind::Classroom(ClassroomDialog::HandIn));
    }
}

impl WorkTracker {
    fn open(host: &Host, handout: &Rc<Scenario>, is_own_work: bool) -> Self {
        if Lms::is_missing() {
            host.show_error(words::NO_LMS.get(host.lang()));
        }
        let work = StudentWork::from_link(&dom::url_fragment(), handout)
            .unwrap_or_else(|| StudentWork::new(handout));
        // The key includes the learning platform's attempt ID, so that work stored for one attempt does not count
        // in another.
        let storage_key = StudentWork::key(handout)
            + &Lms::find().map(|lms| format!(".{}", lms.attempt())).unwrap_or_default();
        let handout = Rc::clone(handout);
        let tracker = Self {
            handout,
            storage_key,
            work,
            last_attempt: Default::default(),
            is_report_rejected: false,
            is_unsaved: false,
            is_own_work,
        };
        Self { work: tracker.merged_with_stored(), ..tracker }
    }

    /// Returns the current work merged with the stored work, which may come from another tab.
    fn merged_with_stored(&self) -> StudentWork {
        if !self.is_own_work {
            return self.work.clone();
        }
        let stored = [Lms::find().map(|lms| lms.work()), storage::load_student_work(&self.storage_key)];
        let mut work = StudentWork::new(&self.handout);
        stored
            .iter()
            .flatten()
            .filter_map(|text| StudentWork::unpacked(text))
            .for_each(|stored| work.merge(&stored));
        work.merge(&self.work);
        work
    }

    fn result_at_story_step(&self, story_step: usize) -> Option<RecordedResult> {
        match self.work.first_answer(story_step) {
            Some(first) => Some(RecordedResult::Answer(QuestionResponse::Given(first))),
            None if self.work.is_skipped(story_step) => Some(RecordedResult::Answer(QuestionResponse::Shown)),
            None => self.work.is_done(story_step).then_some(RecordedResult::GoalReached),
        }
    }

    fn record_progress(&mut self, session: &Session) {
        // Work does not count if the student has rewritten the lesson. `by_hand` is ignored because a goal may have
        // replaced message numbers with names.
        let lesson = super::current_lesson(session);
        let is_unmodified = lesson.story == self.handout.story
            && self.handout.changed_beside(&["by_hand"], &lesson).is_none();
        if !is_unmodified || session.computing().is_some() {
            return;
        }
        if let Some(telling) = session.telling(Lang::En)
            && let (Some(story_step), Some(answer)) = (telling.stop.said.story_step_index(), telling.answer)
        {
            self.work.answer(
                story_step,
                if let QuestionResponse::Given(place) = answer { Some(place) } else { None },
            );
        }
        let copy = session.scenario();
        if let Some((_, trial)) = session.trial()
            && (self.last_attempt.0.as_ptr(), self.last_attempt.1) != (Rc::as_ptr(copy), trial.is_reached())
        {
            self.last_attempt = (Rc::downgrade(copy), trial.is_reached());
            self.work.attempt(&lesson, trial.step, copy, trial.is_reached());
        }
    }

    /// Reports the work to the learning platform, and falls back to browser storage if that is not possible.
    fn save(&mut self, host: &Host) {
        self.work = self.merged_with_stored();
        let is_reported = Lms::find().map(|lms| lms.report_work(&self.work, &self.handout));
        self.is_unsaved =
            is_reported != Some(true) && !storage::save_student_work(&self.storage_key, &self.work.packed());
        if self.is_unsaved {
            host.show_error(words::NOT_SAVED.get(host.lang()));
        }
        let was_refused = std::mem::replace(&mut self.is_report_rejected, is_reported == Some(false));
        if self.is_report_rejected && !was_refused {
            host.show_error(words::NO_LMS.get(host.lang()));
        }
    }
}
