//! The gallery dialog. It shows the sandbox, the levels, and sections that group the protocols by
//! problem. Its search covers all scenarios, and links to the same search in the book.

mod about;
mod sandbox;
mod sections;
mod thumbnail;

use crate::controls::book::{base_url, render_essay_link, render_search_link};
use crate::controls::{Dialog, input_value};
use crate::host::url_options::search_query;
use crate::host::{DialogKind, PanelDialogProps, storage};
use crate::platform::dom;
use crate::words::{self, localize};
use quorate::lookup::{self, SearchItem, SearchItemKind};
use quorate::model::Lang;
use quorate::scenario::{LEVEL_COUNT, LEVELS_TOUR_ID, Scenario, gallery, gallery_summary, level_id, read};
use quorate::session::Open;
use quorate::survive::System;
use sections::{render_protocol_sections, render_section};
use thumbnail::Thumbnail;
use yew::prelude::*;

#[component]
pub(crate) fn Gallery(props: &PanelDialogProps) -> Html {
    let lang = props.panel.lang;
    let search = use_state_eq(|| search_query().unwrap_or_default());
    // The query applies once, and not after a reload or when the gallery is opened again.
    use_effect_with((), |()| _ = dom::remove_query_param("search"));
    let oninput = Callback::from(search.setter()).reform(|event: InputEvent| input_value(&event));
    // Escape empties the field before it closes the dialog.
    let onkeydown = {
        let search = search.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" && !event.is_composing() && !search.is_empty() {
                event.prevent_default();
                search.set(String::new());
            }
        })
    };
    let found =
        use_memo(((*search).clone(), lang, gallery().len()), |(query, lang, _)| lookup::search(query, *lang));
    let shown = if search.trim().is_empty() {
        let course = crate::script::render_gallery_cards(&props.panel.host, &props.on_close, lang);
        html! { <div key="shelves">{ sandbox::render_section(props, "") }{ render_starter_sections(props) }{ render_protocol_sections(props) }{ course }{ render_real_cluster_section(props) }</div> }
    } else {
        render_search_results(props, &search, &found)
    };
    html! {
        <Dialog title={words::GALLERY_TITLE.get(lang)} {lang} wide=true on_close={props.on_close.clone()}>
            <div class="gallery-search">
                <input
                    type="search"
                    // Do not autofocus on a touch screen, where the keyboard would cover the gallery.
                    data-autofocus={dom::matches_media_query("(pointer: fine)").then_some("")}
                    class="text-field"
                    aria-label={words::GALLERY_SEARCH.get(lang)}
                    placeholder={words::GALLERY_SEARCH.get(lang)}
                    value={(*search).clone()}
                    {oninput}
                    {onkeydown}
                />
            </div>
            { shown }
        </Dialog>
    }
}

/// Renders the search results. Exercises and real clusters appear as whole sections, which come first if they are
/// the best match.
fn render_search_results(props: &PanelDialogProps, query: &str, found: &[SearchItem]) -> Html {
    let in_book = render_search_link(query.trim(), props.panel.lang);
    let (lang, query) = (props.panel.lang, query.trim().to_lowercase());
    let scenario =
        |item: &SearchItem| if let SearchItemKind::Scenario(it) = item.kind { Some(it) } else { None };
    let scenarios: Vec<&Scenario> = found.iter().filter_map(scenario).collect();
    let is_meant = |word: &str| query.contains(word) || query.len() > 4 && word.starts_with(&query);
    let cluster_rank = if System::ALL.iter().any(|system| system.id().split('-').any(is_meant)) {
        // A longer question about a system is more likely answered by a scenario.
        Some(usize::from(
            !scenarios.is_empty()
                && query
                    .split_whitespace()
                    .any(|word| !System::ALL.iter().any(|system| system.id().contains(word))),
        ))
    } else {
        found.iter().position(|item| matches!(item.kind, SearchItemKind::Cluster(_)))
    };
    let course_rank = found.iter().position(|item| matches!(item.kind, SearchItemKind::Exercise));
    let shelves = |is_first: bool| {
        let is_here = |rank: &usize| (*rank == 0) == is_first;
        let course = course_rank
            .filter(is_here)
            .map(|_| crate::script::render_gallery_cards(&props.panel.host, &props.on_close, lang));
        cluster_rank
            .filter(is_here)
            .map(|_| render_real_cluster_section(props))
            .into_iter()
            .chain(course)
            .collect::<Html>()
    };
    let count = match scenarios.len() {
        0 => words::GALLERY_NONE.get(lang).to_owned(),
        n => localize(words::GALLERY_FOUND_N, lang, &[("n", &n.to_string())]),
    };
    let sandbox = sandbox::render_section(props, &query);
    let has_shelf = sandbox.is_some() || cluster_rank.or(course_rank).is_some();
    let nearest = scenarios.first().and_then(|story| {
        Some(render_closest_match_hint(lookup::system_named_in_query(&query, story)?, story, lang))
    });
    html! {
        <section key="found" class="gallery-group" aria-label={words::GALLERY_FOUND.get(lang)}>
            <div class="gallery-notes" aria-live="polite">{ for lookup::search_notes(&query, lang).into_iter().map(|note| html! { <p>{ note }</p> }) }</div>
            <div class="hint">{ in_book }</div>
            <div>{ sandbox }</div>
            <div>{ shelves(true) }</div>
            <p role="status" hidden={has_shelf && scenarios.is_empty()}>{ count }</p>
            <div>{ nearest }</div>
            <ul class="gallery-cards">{ for scenarios.iter().map(|it| render_scenario_card(props, it)) }</ul>
            <div>{ shelves(false) }</div>
        </section>
    }
}

/// Renders the tour and the levels, followed by the stories in which the user has reached a goal.
fn render_starter_sections(props: &PanelDialogProps) -> Html {
    let lang = props.panel.lang;
    let cards = |scenarios: &[&Scenario]| {
        html! { <ul class="gallery-cards">{ for scenarios.iter().map(|own| render_scenario_card(props, own)) }</ul> }
    };
    let ids = std::iter::once(LEVELS_TOUR_ID.to_owned()).chain((0..LEVEL_COUNT).map(level_id));
    let path = Vec::from_iter(ids.filter_map(|id| read(&id)));
    let is_begun = |it: &&Scenario| storage::reached_goal_count(&it.id) > 0 && it.goals().next().is_some();
    let begun: Vec<&Scenario> = gallery().iter().map(|(_, scenario)| scenario).filter(is_begun).collect();
    let begun = (!begun.is_empty()).then(|| render_section(words::PATH_BEGUN.get(lang), cards(&begun)));
    let essay = render_essay_link("", lang)
        .map(|link| html! { <p class="hint">{ words::ESSAY_LEAD.get(lang) }{ " " }{ link }</p> });
    std::iter::once(render_section(
        words::LEVELS_PATH.get(lang),
        html! { <>{ essay }{ cards(&Vec::from_iter(&path)) }</> },
    ))
    .chain(begun)
    .collect()
}

/// Renders a hint that a story is the closest match for a real system, with a link to the differences.
fn render_closest_match_hint(system: &str, story: &Scenario, lang: Lang) -> Html {
    let text =
        localize(words::GALLERY_NEAREST, lang, &[("system", system), ("title", story.title.get(lang))]);
    let link = base_url(lang).map(|book| {
        html! { <a href={format!("{book}systems.html")} target="_blank">{ words::GALLERY_DIFFERS.get(lang) }</a> }
    });
    html! { <p class="hint">{ text }{ " " }{ for link }</p> }
}

/// Renders the section that opens the fault-tolerance table of a real cluster.
fn render_real_cluster_section(props: &PanelDialogProps) -> Html {
    let (lang, onclick) =
        (props.panel.lang, props.panel.host.show_dialog_on_click(DialogKind::FaultTolerance));
    let systems: Vec<&str> = System::ALL.iter().map(|system| system.name()).collect();
    let card = html! {
        <button class="gallery-card" type="button" {onclick}>
            <span class="gallery-title"><b>{ words::SURVIVE.get(lang) }</b></span>
            <span class="gallery-text">{ systems.join(lang.marks().list) }</span>
        </button>
    };
    render_section(words::SHELF_CLUSTER.get(lang), card)
}

/// Returns a click handler that opens a scenario and closes the gallery.
fn open_scenario_on_click(props: &PanelDialogProps, scenario: &Scenario) -> Callback<MouseEvent> {
    let (host, on_close, scenario) = (props.panel.host.clone(), props.on_close.clone(), scenario.clone());
    Callback::from(move |_| {
        host.perform(Open::Scenario(Box::new(scenario.clone()), None));
        on_close.emit(());
    })
}

/// Renders the card of a gallery scenario, which says what it teaches.
fn render_scenario_card(props: &PanelDialogProps, scenario: &Scenario) -> Html {
    let lang = props.panel.lang;
    render_card(
        props,
        scenario.title.get(lang),
        gallery_summary(&scenario.id, lang).unwrap_or_default(),
        scenario,
    )
}

fn render_card(props: &PanelDialogProps, title: &str, line: &str, shown: &Scenario) -> Html {
    let lang = props.panel.lang;
    let current = props.panel.host.read(|session| !shown.id.is_empty() && session.scenario().id == shown.id);
    let name = shown.spec().name.get(lang);
    let (all, reached) = (shown.goals().count(), storage::reached_goal_count(&shown.id));
    let goals = (reached > 0 && all > 0).then(|| {
        let (n, all) = (reached.min(all).to_string(), all.to_string());
        html! { <b class="goals-reached">{ localize(words::GOALS_REACHED, lang, &[("n", &n), ("all", &all)]) }</b> }
    });
    let badge = current.then(|| html! { <span class="pill">{ words::OPEN_NOW.get(lang) }</span> });
    html! {
        <li key={format!("{}{title}", shown.id)}>
            <button type="button" class={classes!("gallery-card", current.then_some("current"))} onclick={open_scenario_on_click(props, shown)}>
                <Thumbnail scenario={shown.clone()} {lang} />
                <span class="gallery-title"><b>{ title.to_owned() }</b><span>{ badge }</span></span>
                <span class="gallery-text">{ line.to_owned() }</span>
                <small>if !shown.story.is_empty() { <span class="story-mark">{ words::VIEW_STORY.get(lang) }</span>{ " " } }{ name }{ for goals }</small>
            </button>
        </li>
    }
}
