//! The dialog that generates the code for embedding the open scenario as a player or a figure.

mod poster;
mod snippet;

use super::share::ShareProps;
use crate::controls::{CopyBox, Dialog, Segments, input_value, with_code};
use crate::host::asked::{Controls, View};
use crate::host::mode::Mode;
use crate::host::{ByAddress, Host, links, storage};
use crate::timeline::strip;
use crate::{canvas, words};
use poster::use_poster;
use quorate::draw::Show;
use quorate::figure::{Figure, vary_of};
use quorate::model::{Lang, Text};
use quorate::scenario::{self, Deviation, Scenario, to_json};
use quorate::session::Session;
use snippet::Snippet;
use std::rc::Rc;
use yew::prelude::*;

/// A view that an embed can open in.
#[derive(Clone, Copy, PartialEq)]
struct Opening {
    /// The view's name in the `open` attribute of the embed's HTML element.
    name: &'static str,
    text: Text,
    /// The player's height in px if its iframe cannot resize itself.
    height: u32,
    /// The parts of the run that the poster image shows.
    show: Show,
    view: Option<scenario::View>,
}

const STORY: Opening =
    Opening { name: Mode::Watch.name(), text: words::VIEW_STORY, height: 680, show: Show::Watch, view: None };
const DIAGRAM: Opening =
    Opening { name: View::Stage.name(), text: words::VIEW_STAGE, height: 520, show: Show::Stage, view: None };
const SEQUENCE: Opening = Opening {
    name: View::Sequence.name(),
    text: canvas::words::VIEW_SEQUENCE,
    view: Some(scenario::View::Sequence),
    ..DIAGRAM
};
const QUORUMS: Opening = Opening {
    name: View::Quorums.name(),
    text: canvas::words::VIEW_QUORUMS,
    view: Some(scenario::View::Quorums),
    ..DIAGRAM
};
const PLAYER_VIEWS: &[Opening] = &[
    STORY,
    Opening { name: View::Split.name(), text: words::VIEW_SPLIT, show: Show::Both, ..STORY },
    DIAGRAM,
    Opening { name: View::Lanes.name(), text: words::VIEW_LANES, height: 320, show: Show::Lanes, view: None },
    SEQUENCE,
    QUORUMS,
];
const FIGURE_VIEWS: &[Opening] = &[Opening { text: words::VIEW_STAGE, ..STORY }, SEQUENCE, QUORUMS];

/// Returns the default `vary` attribute, which names the parameter that readers of an embedded figure can change.
/// It prefers the most recently edited parameter to the outcome bar's, because the latter changes with the focus
/// and the selection.
fn last_used(host: &Host, session: &Session) -> String {
    let scenario = session.scenario();
    let of_edit = |(before, after): (&Scenario, &Scenario)| {
        let nodes = scenario.weights.len();
        if before.weights.len() != after.weights.len() {
            // Try several ranges, because faults may refer to nodes that a smaller cluster does not have.
            let starts = nodes.saturating_sub(4).max(1)..=nodes;
            let mut ranges =
                starts.flat_map(|least| [nodes + 2, nodes].map(|most| format!("nodes={least}..{most}")));
            return ranges.find(|vary| Figure::new(scenario, vary, scenario::View::Scene).is_ok());
        }
        let parameters =
            Deviation::all(before, after).into_iter().filter_map(|edit| edit.parameter(before, after));
        // After a later edit, the index may refer to a different fault.
        parameters
            .filter(|parameter| {
                parameter.fault().is_none_or(|index| scenario.faults.get(index) == after.faults.get(index))
            })
            .find_map(|parameter| vary_of(scenario, parameter))
    };
    let mut edits = session.recent_edits().take_while(|(before, _)| before.entry.id == scenario.entry.id);
    let of_bar = || vary_of(scenario, strip::parameter(host, session)?);
    edits.find_map(of_edit).or_else(of_bar).unwrap_or_else(|| "none".to_owned())
}

/// Renders a labelled segmented control that stores the selected index in `state`.
fn choice(label: Text, options: &[Text], state: &UseStateHandle<usize>, lang: Lang) -> Html {
    let options: Vec<AttrValue> = options.iter().map(|text| text.get(lang).into()).collect();
    let setter = state.setter();
    html! {
        <div class="row wrap">
            <span class="row-label">{ label.get(lang) }</span>
            <Segments label={label.get(lang)} {options} chosen={Some(**state)} on_pick={move |index| setter.set(index)} />
        </div>
    }
}

#[component]
pub(crate) fn EmbedDialog(props: &ShareProps) -> Html {
    let (host, lang) = (&props.panel.host, props.panel.lang);
    let (kind, format, controls) =
        (use_state(usize::default), use_state(usize::default), use_state(|| 1usize));
    let (player_view, figure_view) = (use_state(usize::default), use_state(usize::default));
    let typed = use_state(|| host.read(|session| last_used(host, session)));
    let (vary, is_markdown) = ((*kind == 1).then(|| (*typed).clone()), *format == 1);
    let (views, view) =
        if vary.is_some() { (FIGURE_VIEWS, figure_view) } else { (PLAYER_VIEWS, player_view) };
    let opening = views[*view];

    let (scenario, is_large) = host.read(|session| (Rc::clone(session.scenario()), session.is_large()));
    let document = use_memo(ByAddress(Rc::clone(&scenario)), |ByAddress(scenario)| to_json(scenario));
    let figure = use_memo((ByAddress(Rc::clone(&scenario)), vary.clone(), opening), |_| {
        vary.as_ref().map(|vary| Figure::new(&scenario, vary, opening.view.unwrap_or_default()))
    });
    let live_at = host.read(|session| (session.is_live() && vary.is_none()).then(|| session.frame().at));
    let poster = use_poster(&scenario, &figure, opening, live_at, lang, is_large);
    let snippet = Snippet {
        link: &links::link_to(host, &scenario, &scenario),
        document: &document,
        opening,
        controls: Controls::ALL[*controls].name(),
        vary: vary.as_deref(),
        live_at,
        lang,
    };
    let preview = snippet.address(&format!("&theme={}", storage::theme_name(host.theme())));
    let refusal = Option::as_ref(&figure).and_then(|figure| figure.as_ref().err());
    let (code, hint) = match poster.as_deref() {
        _ if is_markdown => (snippet.markdown(), words::EMBED_MARKDOWN_HELP),
        Some(Some(poster)) => (snippet.html(Some(poster)), words::EMBED_POSTER),
        Some(None) if !scenario.is_runnable() => (snippet.html(None), crate::state::NO_POSTER),
        Some(None) => (snippet.html(None), words::EMBED_NO_POSTER),
        None => (snippet.html(None), words::EMBED_POSTER_PENDING),
    };
    let oninput = Callback::from(move |event: InputEvent| typed.set(input_value(&event)));
    html! {
        <Dialog title={words::EMBED_TITLE.get(lang)} {lang} wide=true on_close={props.on_close.clone()}>
            <div class="share embedding">
                <div>
                    <p class="lead">{ words::EMBED_LEAD.get(lang) }</p>
                    { choice(words::EMBED_KIND, &[words::EMBED_PLAYER, words::EMBED_FIGURE], &kind, lang) }
                    { choice(words::VIEW, &views.iter().map(|view| view.text).collect::<Vec<_>>(), &view, lang) }
                    if let Some(vary) = &vary {
                        <label class="row">
                            <span class="row-label">{ words::EMBED_VARY.get(lang) }</span>
                            <input class="text-field" value={vary.clone()} {oninput} spellcheck="false" autocapitalize="off" />
                        </label>
                    } else {
                        { choice(words::CONTROLS, &[words::CONTROLS_FULL, words::CONTROLS_PLAY, words::CONTROLS_NONE], &controls, lang) }
                    }
                    { choice(words::EMBED_FORMAT, &[words::EMBED_HTML, words::EMBED_MARKDOWN], &format, lang) }
                    if let Some(why) = refusal {
                        <p role="alert">{ with_code(why.get(lang)) }</p>
                    } else {
                        <CopyBox label={words::ELEMENT} text={code} {lang} lines=5 />
                        <p class="hint">{ hint.get(lang) }</p>
                        if !is_markdown {
                            <CopyBox label={words::IFRAME} text={snippet.iframe()} {lang} lines=2 />
                        }
                    }
                </div>
                <div class="preview">
                    // Create a new iframe for each URL, because navigating an iframe would add to the browser history.
                    if refusal.is_none() {
                        <iframe key={preview.clone()} src={preview.clone()} title={words::PREVIEW.get(lang)} height={snippet.height().to_string()} />
                    }
                </div>
            </div>
        </Dialog>
    }
}
