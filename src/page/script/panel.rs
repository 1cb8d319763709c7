//! The code panel, with the task description above the editor, and errors and test results below it.

use super::editor::{self, CodeEditor};
use super::{course, drafts, help, homework, source_code, testing, words};
use crate::controls::icons::{Icon, icon};
use crate::host::{DialogKind, Host, PanelProps};
use crate::platform::dom;
use crate::words::{SHARE, localize};
use quorate::course::Exercise;
use quorate::model::Lang;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[component]
pub(super) fn CodePanel(props: &PanelProps) -> Html {
    let (host, lang) = (&props.host, props.lang);
    let exercise = host.read(homework::current_exercise);
    let can_test = host.read(testing::can_test);
    let has_course = can_test && !host.is_embedded();
    let has_task = has_course || can_test && exercise.is_some();
    let result = testing::render_result(host, lang).filter(|_| can_test);
    let keys = if host.read(|session| session.may_edit("script")) { words::KEYS } else { words::READ_ONLY };
    html! {
        <section class="code-panel" id="code" tabindex="-1" aria-label={words::CODE.get(lang)}>
            <div class="code-bar">
                if has_course { { course::render_exercise_picker(host, exercise, lang) } } else { <span>{ words::CODE.get(lang) }</span> }
                if !host.is_embedded() { { render_file_buttons(host, exercise, lang) } }
                if can_test { { testing::render_test_button(host, lang) } }
            </div>
            <div>if has_task { { course::render_task_description(host, exercise, result.is_some(), lang) } }</div>
            <div>if has_course { { help::render_api_reference(lang) } }</div>
            <div>if has_course { { course::render_draft_notice(host, exercise, lang) } }</div>
            <div>if has_course { { course::render_earlier_drafts_picker(host, exercise, lang) } }</div>
            <CodeEditor ..props.clone() />
            <div class="code-defect" role="status">{ render_script_error(host, lang) }</div>
            <div>{ result }</div>
            if has_course && drafts::current_draft(host, exercise) == Some(host.read(source_code)) {
                <p class="code-backup">
                    { words::MAY_BE_DELETED.get(lang) }{ " " }
                    <button class="text-button" type="button" onclick={download_on_click(host, exercise)}>{ words::KEEP_COPY.get(lang) }</button>
                </p>
            }
            <p class="code-keys">{ keys.get(lang) }</p>
        </section>
    }
}

/// Returns a click handler that downloads the code.
fn download_on_click(host: &Host, exercise: Option<&'static Exercise>) -> Callback<MouseEvent> {
    host.callback(move |host, _| {
        let name = format!("{}.js", exercise.map_or("node", |exercise| exercise.id));
        _ = dom::save_file(&name, "text/javascript", &host.read(source_code));
    })
}

/// Renders the buttons that open, save and share code.
fn render_file_buttons(host: &Host, exercise: Option<&'static Exercise>, lang: Lang) -> Html {
    let save = download_on_click(host, exercise);
    let (share, host) = (host.show_dialog_on_click(DialogKind::Share), host.clone());
    let onchange = Callback::from(move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        if let Some(files) = input.files() {
            host.open_files(&files);
        }
        // Clear the input, so that the same file can be reopened after it is changed in another editor.
        input.set_value("");
    });
    let button = |name: &'static str, mark, onclick: Callback<MouseEvent>| {
        html! { <button class="btn icon-only" type="button" aria-label={name} title={name} {onclick}>{ icon(mark) }</button> }
    };
    html! {
        <>
            <label class="btn icon-only file" title={words::OPEN.get(lang)}>
                { icon(Icon::Upload) }
                <input type="file" accept=".js,.mjs,.json" aria-label={words::OPEN.get(lang)} {onchange} />
            </label>
            { button(words::SAVE.get(lang), Icon::Download, save) }
            { button(SHARE.get(lang), Icon::Link, share) }
        </>
    }
}

/// Renders the error that stopped a node, with a button that jumps to its line.
fn render_script_error(host: &Host, lang: Lang) -> Option<Html> {
    let (line, why) = host.read(|session| {
        quorate::script::defect(session.run())
            .map(|(line, violation)| (line, violation.witness.sentence(lang)))
    })?;
    let onclick =
        host.callback(move |host, _| _ = editor::loaded_editor(host).inspect(|editor| editor.go_to(line)));
    Some(html! {
        <p>
            if line > 0 {
                <button class="btn small" type="button" {onclick}>{ localize(words::LINE, lang, &[("n", &line.to_string())]) }</button>
            }
            { host.apply_names(&why.replace('`', "")) }
        </p>
    })
}
