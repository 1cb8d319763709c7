//! Classroom dialogs, in which a teacher hands out a lesson, students hand in their work, and the teacher sees the
//! grades.

quorate::model::translations!(crate::class);

mod desk;
mod grades;
mod hand_in;
mod hand_out;
mod scorm;
mod signing;
pub(crate) mod words;

use crate::controls::Dialog;
use crate::host::{PanelProps, Step, student};
pub(crate) use desk::follow;
use grades::GradesBody;
pub(crate) use grades::open_list;
use hand_in::HandIn;
use hand_out::HandOut;
use quorate::scenario::Scenario;
use quorate::session::Session;
pub(crate) use signing::follow_owner;
use std::rc::Rc;
use yew::prelude::*;

/// Returns the open lesson. During an attempt at a goal, this is the original lesson that defines the goal.
pub(crate) fn lesson(session: &Session) -> Rc<Scenario> {
    Rc::clone(if session.goal().is_some() { session.origin() } else { session.scenario() })
}

/// Returns whether the open scenario is a handout with a student's name on it.
pub(crate) fn is_signed(session: &Session) -> bool {
    student::owner(session.opened()).is_some()
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct BodyProps {
    pub(crate) panel: PanelProps,
    pub(crate) on_close: Callback<()>,
}

/// Renders the dialog for handing out, handing in or grading.
pub(crate) fn dialog(step: Step, props: BodyProps) -> Html {
    let (lang, on_close) = (props.panel.lang, props.on_close.clone());
    let (title, body) = match step {
        Step::HandOut => (words::HAND_OUT, html! { <HandOut ..props /> }),
        Step::HandIn if student::is_working(&props.panel.host) => {
            (words::HAND_IN, html! { <HandIn ..props /> })
        }
        Step::HandIn => (words::WHO, html! { <HandIn ..props /> }),
        Step::Grades => (words::GRADES, html! { <GradesBody ..props /> }),
    };
    html! {
        <Dialog key={title.en} title={title.get(lang)} {lang} wide={step == Step::Grades} {on_close}>{ body }</Dialog>
    }
}
