//! Classroom dialogs, in which a teacher hands out a lesson, students hand in their work, and the teacher sees the
//! grades.

quorate::model::translations!(crate::class);

mod grades;
mod hand_in;
mod hand_out;
mod scorm;
mod sign_in;
pub(crate) mod words;
mod work_tracker;

use crate::controls::Dialog;
use crate::host::{ClassroomDialog, PanelDialogProps, student};
use grades::GradesDialogBody;
pub(crate) use grades::open_class_list;
use hand_in::HandInDialogBody;
use hand_out::HandOutDialogBody;
use quorate::scenario::Scenario;
use quorate::session::Session;
pub(crate) use sign_in::handle_owner_change;
use std::rc::Rc;
pub(crate) use work_tracker::{track_progress, work_on_levels};
use yew::prelude::*;

/// Returns the open lesson. During an attempt at a goal, this is the original lesson that defines the goal.
pub(crate) fn current_lesson(session: &Session) -> Rc<Scenario> {
    Rc::clone(if session.goal().is_some() { session.origin() } else { session.scenario() })
}

/// Returns whether the open scenario is a handout with a student's name on it.
pub(crate) fn has_student_name(session: &Session) -> bool {
    student::handout_owner(session.opened()).is_some()
}

/// Renders the dialog for handing out, handing in or grading.
pub(crate) fn render_dialog(step: ClassroomDialog, props: PanelDialogProps) -> Html {
    let (lang, on_close) = (props.panel.lang, props.on_close.clone());
    let (title, body) = match step {
        ClassroomDialog::HandOut => (words::HAND_OUT, html! { <HandOutDialogBody ..props /> }),
        ClassroomDialog::HandIn if student::is_own_handout_open(&props.panel.host) => {
            (words::HAND_IN, html! { <HandInDialogBody ..props /> })
        }
        ClassroomDialog::HandIn => (words::WHO, html! { <HandInDialogBody ..props /> }),
        ClassroomDialog::Grades => (words::GRADES, html! { <GradesDialogBody ..props /> }),
    };
    html! {
        <Dialog key={title.en} title={title.get(lang)} {lang} wide={step == ClassroomDialog::Grades} {on_close}>{ body }</Dialog>
    }
}
