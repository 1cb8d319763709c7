//! The code panel, with the task description above the editor, and errors and test results below it.

use super::editor::{self, Editor};
use super::{click, course, drafts, help, homework, source, testing, words};
use crate::controls::icons::{Icon, icon};
use crate::host::{Host, PanelProps, Shown};
use crate::platform::dom;
use crate::words::{SHARE, say};
use quorate::course::Exercise;
use quorate::model::Lang;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[component]
pub(super) fn Panel(props: &PanelProps) -> Html {
    let (host, lang) = (&props.host, props.lang);
    let exercise = host.read(homework::exercise);
    let is_free = host.read(testing::is_offered);
    let has_course = is_free && !host.is_embedded();
    let has_task = has_course || is_free && exercise.is_some();
    let result = testing::result(host, lang).filter(|_| is_free);
    let keys = if host.read(|session| session.may_edit("script")) { words::KEYS } else { words::READ_ONLY };
    html! {
        <section class="code-panel" id="code" tabindex="-1" aria-label={words::CODE.get(lang)}>
            <div class="code-bar">
                if has_course { { course::picker(host, exercise, lang) } } else { <span>{ words::CODE.get(lang) }</span> }
                if !host.is_embedded() { { files(host, exercise, lang) } }
                if is_free { { testing::button(host, lang) } }
            </div>
            <div>if has_task { { course::task(host, exercise, result.is_some(), lang) } }</div>
            <div>if has_course { { help::view(lang) } }</div>
            <div>if has_course { { course::note(host, exercise, lang) } }</div>
            <div>if has_course { { course::earlier(host, exercise, lang) } }</div>
            <Editor ..props.clone() />
            <div class="code-defect" role="status">{ defect(host, lang) }</div>
            <div>{ result }</div>
            if has_course && drafts::of(host, exercise) == Some(host.read(source)) {
                <p class="code-backup">
                    { words::MAY_BE_DELETED.get(lang) }{ " " }
                    <button class="text-button" type="button" onclick={save(host, exercise)}>{ words::KEEP_COPY.get(lang) }</button>
                </p>
            }
            <p class="code-keys">{ keys.get(lang) }</p>
        </section>
    }
}

/// Returns a click handler that downloads the code.
fn save(host: &Host, exercise: Option<&'static Exercise>) -> Callback<MouseEvent> {
    click(host, move |host| {
        let name = format!("{}.js", exercise.map_or("node", |exercise| exercise.id));
        _ = dom::save_file(&name, "text/javascript", &host.read(source));
    })
}

/// Renders the buttons that open, save and share code.
fn files(host: &Host, exercise: Option<&'static Exercise>, lang: Lang) -> Html {
    let save = save(host, exercise);
    let (share, host) = (host.shows(Shown::Share), host.clone());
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
fn defect(host: &Host, lang: Lang) -> Option<Html> {
    let (line, why) = host.read(|session| {
        quorate::script::defect(session.run())
            .map(|(line, violation)| (line, violation.witness.sentence(lang)))
    })?;
    let onclick = click(host, move |host| _ = editor::handle(host).inspect(|editor| editor.go_to(line)));
    Some(html! {
        <p>
            if line > 0 {
                <button class="btn small" type="button" {onclick}>{ say(words::LINE, lang, &[("n", &line.to_string())]) }</button>
            }
            { host.named(&why) }
        </p>
    })
}
