//! Embedding in another page: opens the run that the URL names, and adopts the parent page's colours.

mod around;
mod step;

use crate::host::Page;
use crate::host::asked::{Controls, View, excerpt, query};
use crate::host::mode::{Mode, field};
use crate::platform::dom::{self, Listener};
use crate::shell::app::{App, Begun, first_lang, loading, stop};
use crate::shell::opening::{self, OpenError, Opened};
use crate::words::{self, say};
use around::Refused;
pub(crate) use around::{Around, open_whole};
use quorate::model::Lang;
use quorate::scenario::EDITABLE;
use quorate::view::sequence::unknown_kind;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Parses the scenario fields that may be edited from a query such as `edits=weights,faults`. `None` means all fields.
///
/// # Errors
/// Returns the first name that is not an editable field.
fn edits() -> Result<Option<Vec<&'static str>>, String> {
    let names = query().and_then(|query| query.get("edits")).unwrap_or_else(|| "all".to_owned());
    let known =
        |name: &str| EDITABLE.iter().copied().find(|known| *known == name).ok_or_else(|| name.to_owned());
    match names.as_str() {
        "all" => Ok(None),
        "none" => Ok(Some(Vec::new())),
        names => names.split(',').map(known).collect::<Result<_, _>>().map(Some),
    }
}

/// The ranges of RGB channel values, for dark and light backgrounds, on which all of this page's text is readable.
const GROUNDS: [std::ops::RangeInclusive<u8>; 2] = [0..=45, 240..=255];

/// Adopts the parent page's background colour, such as `rgb(20, 22, 30)`, if all text is readable on it.
fn stand_on(ground: &str) {
    let channels = ground.strip_prefix("rgb(").and_then(|rest| rest.strip_suffix(')'));
    let channels = channels.map(|list| list.split(',').map(|channel| channel.trim().parse().ok()).collect());
    let fits = |channels: Vec<u8>| {
        GROUNDS
            .iter()
            .any(|range| channels.len() == 3 && channels.iter().all(|channel| range.contains(channel)))
    };
    if channels.flatten().is_some_and(fits) {
        dom::set_root_property("--paper", ground);
        dom::set_root_property("--panel", &format!("color-mix(in srgb, {ground} 96%, white)"));
    } else {
        dom::set_root_property("--paper", "");
        dom::set_root_property("--panel", "");
    }
}

/// Adopts the parent page's accent colour, limiting its lightness so that it is readable on all
/// [`READABLE_BACKGROUNDS`]. A value that is not a CSS colour, such as `auto`, restores the default.
fn take_accent(accent: &str) {
    let root = dom::document().and_then(|document| document.document_element());
    let Some(root) = root.and_then(|root| root.dyn_into::<HtmlElement>().ok()) else { return };
    let readable =
        format!("light-dark(lch(from {accent} min(l, 44) c h / 1), lch(from {accent} max(l, 66) c h / 1))");
    // A custom property accepts any text, so use a standard property to make the browser validate the colour.
    dom::set_root_property("accent-color", "");
    dom::set_root_property("accent-color", &readable);
    dom::set_root_property("--accent", &root.style().get_property_value("accent-color").unwrap_or_default());
}

/// Returns an error message if an option in the query is invalid. Unknown parameters are ignored because other
/// sites add their own to URLs.
fn mistyped(lang: Lang) -> Option<String> {
    let query = query()?;
    if dom::fragment().trim_start_matches('#').is_empty()
        && ["scenario", "s", "json"].iter().any(|name| query.has(name))
    {
        return Some(words::EMBED_AFTER_HASH.get(lang).to_owned());
    }
    if query.has("vary") && quorate::scenario::is_live_link(&dom::fragment()) {
        return Some(words::EMBED_LIVE_FIGURE.get(lang).to_owned());
    }
    let odd = |name: &str, values: &[&str], asked: &str| {
        say(words::EMBED_ODD, lang, &[("name", name), ("values", &values.join(", ")), ("asked", asked)])
    };
    if let Err(name) = edits() {
        return Some(odd("edits", &[["all", "none"].as_slice(), EDITABLE].concat(), &name));
    }
    if let Some(asked) = query.get("since").filter(|_| excerpt().since.is_none()) {
        return Some(say(words::EMBED_SINCE, lang, &[("asked", &asked)]));
    }
    let views = View::ALL.map(View::name);
    let known: [(&str, Option<String>, &[&str]); 6] = [
        (
            "open",
            field(&dom::fragment(), "open").map(str::to_owned),
            &[&Mode::ALL.map(Mode::name), views.as_slice()].concat(),
        ),
        ("view", query.get("view"), &views),
        (
            "controls",
            query.get("controls").filter(|_| !query.has("vary")),
            &Controls::ALL.map(Controls::name),
        ),
        ("theme", query.get("theme"), &["auto", "light", "dark"]),
        ("keys", query.get("keys"), &["run", "host"]),
        ("lang", query.get("lang"), Lang::CODES),
    ];
    known.into_iter().find_map(|(name, asked, values)| {
        let asked = asked?;
        let fits = values.iter().any(|value| asked == *value || (name == "lang" && asked.starts_with(value)));
        (!fits).then(|| odd(name, values, &asked))
    })
}

/// Starts an embedded view in an element.
pub(crate) async fn begin(root: Element, page: Page) {
    let get = |name: &str| query().and_then(|query| query.get(name)).unwrap_or_default();
    stand_on(&get("ground"));
    take_accent(&get("accent"));
    let first = match named(&page).await {
        Ok(begun) => Ok(begun),
        Err(OpenError::Invalid(why)) => Err(why),
        Err(OpenError::Download(why)) => return stop(&root, why),
    };
    root.set_inner_html("");
    yew::Renderer::<Embedded>::with_root_and_props(root, EmbeddedProps { page, first }).render();
}

/// Opens the run that the URL names, or returns the reason why it cannot be shown. It never falls back to another run.
async fn named(page: &Page) -> Result<Begun, OpenError> {
    let lang = first_lang(page.asked());
    mistyped(lang).map_or(Ok(()), Err)?;
    let opened = loading::open(page.asked(), lang).await?;
    unknown_kind(opened.session.scenario().spec(), excerpt().hide, lang).map_or(Ok(()), Err)?;
    if !page.asked().is_figure {
        return Ok(restricted(page, opened));
    }
    let at = field(&dom::fragment(), "t").map(|_| opened.session.wanted());
    let first =
        crate::figure::open(page, opened.session.scenario(), at).map_err(|why| why.get(lang).to_owned())?;
    let mut opened = opening::without_original((first, at));
    opened.session.allow(Vec::new());
    Ok(Begun::new(page.clone(), opened))
}

/// Restricts a session to the fields that may be edited.
fn restricted(page: &Page, mut opened: Opened) -> Begun {
    if let Ok(Some(fields)) = edits() {
        opened.session.allow(fields);
    }
    Begun::new(page.clone(), opened)
}

#[derive(PartialEq, Properties)]
struct EmbeddedProps {
    page: Page,
    first: Result<Begun, String>,
}

/// The root component of an embed, which shows the run or an error. The parent page may change the URL or restart
/// the run.
#[component]
fn Embedded(props: &EmbeddedProps) -> Html {
    let shown = use_state(|| (0_u32, props.first.clone()));
    let (set, page) = (shown.setter(), props.page.clone());
    // This is not an effect, because the URL could change before the effect runs.
    let _heard = use_memo((), move |()| {
        let latest = Rc::new(Cell::new(0));
        dom::window().map(|window| {
            Listener::new(&window, "hashchange", move |_| {
                latest.set(latest.get() + 1);
                let (key, latest, set, page) = (latest.get(), Rc::clone(&latest), set.clone(), page.clone());
                spawn_local(async move {
                    let begun = named(&page).await.map_err(|why| why.sentence(first_lang(page.asked())));
                    // The address may have changed again while a part of the page was fetched.
                    if latest.get() == key {
                        set.set((key, begun));
                    }
                });
            })
        })
    });
    match (*shown).clone() {
        (key, Err(why)) => html! { <Refused {key} page={props.page.clone()} {why} /> },
        (key, Ok(begun)) => html! { <App {key} ..begun /> },
    }
}
