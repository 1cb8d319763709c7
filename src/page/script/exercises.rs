//! Opens exercises and the user's own code, from the gallery, the protocol menu or a file.

use super::{drafts, homework, when_interpreter_ready, words};
use crate::controls::icons::{Icon, icon};
use crate::host::mode::is_exercise;
use crate::host::{Host, student};
use crate::platform::dom;
use quorate::course::{EXERCISES, Exercise, example, exercise_of, scenario_of};
use quorate::model::Lang;
use quorate::scenario::{InputError, Scenario};
use quorate::session::{Edit, Open};
use yew::prelude::*;

/// Returns the exercises in order, followed by `None` for the user's own protocol.
pub(super) fn all() -> impl Iterator<Item = Option<&'static Exercise>> {
    EXERCISES.iter().map(Some).chain([None])
}

/// The index of an exercise in [`all`].
pub(super) fn index_of(exercise: Option<&Exercise>) -> usize {
    all().position(|known| known.map(|it| it.id) == exercise.map(|it| it.id)).unwrap_or_default()
}

/// The title of an exercise with its number.
pub(super) fn title(exercise: Option<&Exercise>, lang: Lang) -> String {
    match exercise {
        Some(known) => format!("{}. {}", index_of(exercise) + 1, known.title.get(lang)),
        None => words::OWN_PROTOCOL.get(lang).to_owned(),
    }
}

/// Whether the student's saved draft for an exercise has passed that exercise's test.
pub(super) fn is_passed(host: &Host, exercise: Option<&Exercise>) -> bool {
    drafts::current_draft(host, exercise).is_some_and(|draft| drafts::has_passed(host, exercise, &draft))
}

/// Returns the initial scenario of an exercise.
pub(super) fn starter_scenario(exercise: Option<&Exercise>, lang: Lang) -> Scenario {
    exercise.map_or_else(|| example(lang), |exercise| exercise.skeleton(lang))
}

/// Opens an exercise with the student's draft.
pub(super) fn open(host: &Host, exercise: Option<&Exercise>) {
    open_with_code(host, exercise, drafts::current_draft(host, exercise));
}

/// Opens an exercise's scenario, using `code` if it is given.
pub(super) fn open_with_code(host: &Host, exercise: Option<&Exercise>, code: Option<String>) {
    open_scenario(host, exercise, scenario_with_code(exercise, code, host.lang()));
}

/// Returns an exercise's scenario, using `code` if it is given.
pub(super) fn scenario_with_code(exercise: Option<&Exercise>, code: Option<String>, lang: Lang) -> Scenario {
    let skeleton = starter_scenario(exercise, lang);
    let code = code.map(|code| match exercise.filter(|_| exercise_of(&code).is_none()) {
        Some(exercise) => format!("// exercise: {}\n{code}", exercise.id),
        None => code,
    });
    let own = code.and_then(|code| skeleton.with_script(&code).ok());
    own.unwrap_or(skeleton)
}

/// Opens a scenario that contains code for an exercise. The current homework stays active if it is for the same
/// exercise.
fn open_scenario(host: &Host, exercise: Option<&Exercise>, scenario: Scenario) {
    if exercise.is_some() && exercise == host.read(homework::current_exercise) {
        homework::open_with_same_handout(host, scenario);
    } else {
        host.perform(Open::Scenario(Box::new(scenario), None));
    }
}

/// Shows and focuses the code editor. An exercise is shown with just its diagram, and other code in the Details view.
fn show_code(host: &Host) {
    if host.read(|session| is_exercise(session.scenario())) {
        host.show_watch_view();
    } else {
        host.show_diagram();
    }
    dom::focus_soon("code".to_owned());
}

/// Opens an exercise, and shows its code.
pub(super) fn open_in_editor(host: &Host, exercise: Option<&'static Exercise>) {
    when_interpreter_ready(host, move |host| {
        open(host, exercise);
        show_code(host);
    });
}

/// Opens the code of a file, in the scenario of its exercise if it names one.
pub(crate) fn open_code(host: &Host, code: &str) -> Result<(), InputError> {
    let scenario = scenario_of(code, host.lang())?;
    when_interpreter_ready(host, |host| {
        if homework::needs_student_name(host) {
            host.show_error(words::FILE_NEEDS_NAME.get(host.lang()));
            return;
        }
        open_scenario(host, scenario.script().and_then(exercise_of), scenario);
        if student::is_own_handout_open(host) {
            drafts::save_open_code(host);
        }
        show_code(host);
    });
    Ok(())
}

/// Replaces the protocol of the open scenario by the user's own code.
pub(crate) fn switch_to_user_code(host: &Host) {
    when_interpreter_ready(host, |host| {
        let code =
            drafts::current_draft(host, None).or_else(|| example(host.lang()).script().map(str::to_owned));
        host.perform(Edit::Script(code.unwrap_or_default()));
        if host.read(|session| session.focused().scenario().script().is_some()) {
            show_code(host);
        }
    });
}

/// Renders the gallery cards of the exercises.
pub(crate) fn render_gallery_cards(host: &Host, on_close: &Callback<()>, lang: Lang) -> Html {
    let card = |exercise| {
        let on_close = on_close.clone();
        let onclick = host.callback(move |host, _| {
            on_close.emit(());
            open_in_editor(host, exercise);
        });
        html! {
            <li>
                <button type="button" class="gallery-card" {onclick}>
                    <span class="gallery-title">
                        <b>{ title(exercise, lang) }</b>
                        if is_passed(host, exercise) {
                            <span class="pill good">{ icon(Icon::Check) }{ words::PASSED.get(lang) }</span>
                        }
                    </span>
                </button>
            </li>
        }
    };
    html! {
        <section class="gallery-group" aria-label={words::WRITE.get(lang)}>
            <h3>{ words::WRITE.get(lang) }</h3>
            <p class="hint">{ words::WRITE_HELP.get(lang) }</p>
            <ul class="gallery-cards">{ for all().map(card) }</ul>
        </section>
    }
}
