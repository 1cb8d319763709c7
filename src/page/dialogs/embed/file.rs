//! Saves a figure as one HTML file, which is drawn in the background.

use crate::controls::CopyBox;
use crate::host::ByAddress;
use crate::host::sliced::run_time_sliced;
use crate::platform::dom;
use crate::platform::parts::{self, later};
use crate::words;
use quorate::draw::Theme;
use quorate::draw::figure::{FigureFile, FigureFileOptions};
use quorate::figure::Figure;
use quorate::model::Lang;
use quorate::scenario::LocalizedText;
use std::cell::OnceCell;
use std::pin::Pin;
use std::rc::{Rc, Weak};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

const FILE_NAME: &str = "figure.html";

/// The file's text and the element that shows it, or `None` if the drawing code cannot be fetched.
type Drawn = OnceCell<Option<(String, String)>>;
type DrawFn = fn(Figure, Lang, Weak<Drawn>) -> Pin<Box<dyn Future<Output = Option<(String, String)>>>>;

later! {
    picture: fn load_file_renderer() -> DrawFn {
        |figure, lang, wanted| Box::pin(draw(figure, lang, wanted))
    }
}

/// Draws the file, unless `wanted` is dropped first.
async fn draw(figure: Figure, lang: Lang, wanted: Weak<Drawn>) -> Option<(String, String)> {
    let options = FigureFileOptions {
        label: "",
        edits: "",
        excerpt: Default::default(),
        shows_time: false,
        theme: Theme::Auto,
        lang,
    };
    let mut file = FigureFile::new(&figure, options);
    let text =
        run_time_sliced(|| if wanted.strong_count() > 0 { file.advance().map(Some) } else { Some(None) })
            .await?;
    Some((text, file.iframe(FILE_NAME)))
}

#[derive(PartialEq, Properties)]
pub(super) struct SaveFigureProps {
    pub(super) figure: ByAddress<Option<Result<Figure, LocalizedText>>>,
    pub(super) lang: Lang,
}

#[component]
pub(super) fn SaveFigure(SaveFigureProps { figure, lang }: &SaveFigureProps) -> Html {
    let (lang, update) = (*lang, use_force_update());
    let drawn = use_memo((ByAddress(Rc::clone(&figure.0)), lang), |(figure, _)| {
        let (drawn, figure) = (Rc::new(Drawn::new()), Option::clone(&figure.0).and_then(Result::ok));
        let wanted = Rc::downgrade(&drawn);
        spawn_local(async move {
            let file = match (parts::load_with_retries(load_file_renderer).await, figure) {
                (Ok(draw), Some(figure)) => draw(figure, lang, Weak::clone(&wanted)).await,
                _ => None,
            };
            if wanted.upgrade().is_some_and(|drawn| drawn.set(file).is_ok()) {
                update.force_update();
            }
        });
        drawn
    });
    let Some(Some((text, element))) = drawn.get().cloned() else {
        let status = if drawn.get().is_some() { words::NOT_FETCHED } else { words::EMBED_FILE_PENDING };
        return html! { <p class="hint" role="status">{ status.get(lang) }</p> };
    };
    let onclick = move |_| _ = dom::save_file(FILE_NAME, "text/html", &text);
    html! {
        <>
            <p class="save-figure"><button class="btn primary" type="button" {onclick}>{ words::EMBED_SAVE_FILE.get(lang) }</button></p>
            <p class="hint">{ words::EMBED_FILE_HELP.get(lang) }</p>
            <CopyBox label={words::ELEMENT} text={element} {lang} lines=2 />
        </>
    }
}
