//! The dialog that generates the code for embedding the open scenario as a player or a figure.

mod file;
mod poster;
mod snippet;

use crate::controls::{CopyBox, Dialog, SegmentedControl, input_value, render_inline_code};
use crate::host::mode::PageMode;
use crate::host::url_options::{EmbedControls, EmbedView};
use crate::host::{ByAddress, Host, PanelDialogProps, links, storage};
use crate::platform::dom;
use crate::timeline::outcome_bar;
use crate::{canvas, words};
use file::{render_save_controls, use_figure_file};
use poster::use_poster;
use quorate::draw::PictureContent;
use quorate::figure::{Figure, suggest_vary_attribute};
use quorate::model::{Lang, Text};
use quorate::scenario::{self, Scenario, ScenarioDifference, to_json};
use quorate::session::{Session, without_borrowed_annotations};
use snippet::{EmbedSnippet, is_local_address};
use std::rc::Rc;
use yew::prelude::*;

/// A view that an embed can open in.
#[derive(Clone, Copy, PartialEq)]
struct EmbedViewOption {
    /// The view's name in the `open` attribute of the embed's HTML element.
    name: &'static str,
    label: Text,
    /// The player's height in px if its iframe cannot resize itself.
    height_px: u32,
    /// The parts of the run that the poster image shows.
    poster_content: PictureContent,
    view: Option<scenario::View>,
}

const STORY_VIEW: EmbedViewOption = EmbedViewOption {
    name: PageMode::Watch.name(),
    label: words::VIEW_STORY,
    height_px: 820,
    poster_content: PictureContent::Watch,
    view: None,
};
const DIAGRAM_VIEW: EmbedViewOption = EmbedViewOption {
    name: EmbedView::Diagram.name(),
    label: words::VIEW_STAGE,
    height_px: 520,
    poster_content: PictureContent::Stage,
    view: None,
};
const SEQUENCE_VIEW: EmbedViewOption = EmbedViewOption {
    name: EmbedView::Sequence.name(),
    label: canvas::words::VIEW_SEQUENCE,
    view: Some(scenario::View::Sequence),
    ..DIAGRAM_VIEW
};
const QUORUMS_VIEW: EmbedViewOption = EmbedViewOption {
    name: EmbedView::Quorums.name(),
    label: canvas::words::VIEW_QUORUMS,
    view: Some(scenario::View::Quorums),
    ..DIAGRAM_VIEW
};
const PLAYER_VIEWS: &[EmbedViewOption] = &[
    STORY_VIEW,
    EmbedViewOption {
        name: EmbedView::DiagramAndTimeline.name(),
        label: words::VIEW_SPLIT,
        height_px: 680,
        poster_content: PictureContent::Both,
        view: None,
    },
    DIAGRAM_VIEW,
    EmbedViewOption {
        name: EmbedView::Timeline.name(),
        label: words::VIEW_LANES,
        height_px: 320,
        poster_content: PictureContent::Lanes,
        view: None,
    },
    SEQUENCE_VIEW,
    QUORUMS_VIEW,
];
const FIGURE_VIEWS: &[EmbedViewOption] =
    &[EmbedViewOption { label: words::VIEW_STAGE, ..STORY_VIEW }, SEQUENCE_VIEW, QUORUMS_VIEW];

/// Returns the default `vary` attribute, which names the parameter that readers of an embedded figure can change.
/// It prefers the most recently edited parameter to the outcome bar's, because the latter changes with the focus
/// and the selection.
fn default_vary_attribute(host: &Host, session: &Session) -> String {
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
        let parameters = ScenarioDifference::find_all(before, after)
            .into_iter()
            .filter_map(|edit| edit.parameter(before, after));
        // After a later edit, the index may refer to a different fault.
        parameters
            .filter(|parameter| {
                parameter.fault().is_none_or(|index| scenario.faults.get(index) == after.faults.get(index))
            })
            .find_map(|parameter| suggest_vary_attribute(scenario, parameter))
    };
    let mut edits = session.recent_edits().take_while(|(before, _)| before.entry.id == scenario.entry.id);
    let of_bar = || suggest_vary_attribute(scenario, outcome_bar::parameter_to_show(host, session)?);
    edits.find_map(of_edit).or_else(of_bar).unwrap_or_else(|| "none".to_owned())
}

/// Renders a labelled segmented control that stores the selected index in `state`.
fn render_option_row(label: Text, options: &[Text], state: &UseStateHandle<usize>, lang: Lang) -> Html {
    let options: Vec<AttrValue> = options.iter().map(|text| text.get(lang).into()).collect();
    let (setter, chosen) = (state.setter(), if **state < options.len() { **state } else { 0 });
    html! {
        <div class="row wrap">
            <span class="row-label">{ label.get(lang) }</span>
            <SegmentedControl label={label.get(lang)} {options} chosen={Some(chosen)} on_pick={move |index| setter.set(index)} />
        </div>
    }
}

#[component]
pub(crate) fn EmbedDialog(props: &PanelDialogProps) -> Html {
    let (host, lang) = (&props.panel.host, props.panel.lang);
    // All other embeds refer to this page's address.
    let is_file_only = !dom::has_shareable_url();
    let first = usize::from(is_file_only);
    let (kind, format, controls) = (use_state(|| first), use_state(|| 2 * first), use_state(|| 1usize));
    let (player_view, figure_view) = (use_state(usize::default), use_state(usize::default));
    let typed = use_state(|| host.read(|session| default_vary_attribute(host, session)));
    let vary = (*kind == 1).then(|| (*typed).clone());
    let (is_markdown, is_file) = (*format == 1, *format == 2 && vary.is_some());
    let formats = &[words::EMBED_HTML, words::EMBED_MARKDOWN, words::FILE][..2 + *kind];
    let (views, view) =
        if vary.is_some() { (FIGURE_VIEWS, figure_view) } else { (PLAYER_VIEWS, player_view) };
    let initial_view = views[*view];

    let (open, is_large) =
        host.read(|session| (ByAddress(Rc::clone(session.scenario())), session.is_large()));
    let scenario =
        use_memo(open, |open| host.read(|session| without_borrowed_annotations(&open.0, session.origin())));
    let document = use_memo(ByAddress(Rc::clone(&scenario)), |ByAddress(scenario)| to_json(scenario));
    let figure = use_memo((ByAddress(Rc::clone(&scenario)), vary.clone(), initial_view), |_| {
        vary.as_ref().map(|vary| Figure::new(&scenario, vary, initial_view.view.unwrap_or_default()))
    });
    let drawn = use_figure_file(&figure, is_file, lang);
    let live_start_time =
        host.read(|session| (session.is_live() && vary.is_none()).then(|| session.frame().at));
    let poster = use_poster(&scenario, &figure, initial_view, live_start_time, lang, is_large);
    let snippet = EmbedSnippet {
        link: &links::link_to(host, &scenario, &scenario),
        scenario_json: &document,
        initial_view,
        controls: EmbedControls::ALL[*controls].name(),
        vary_attribute: vary.as_deref(),
        live_start_time,
        lang,
    };
    let preview = snippet.iframe_url(&format!("&theme={}", storage::theme_name(host.theme())));
    let error = Option::as_ref(&figure).and_then(|figure| figure.as_ref().err());
    let (code, hint) = match poster.as_deref() {
        _ if is_markdown => (snippet.to_markdown(), words::EMBED_MARKDOWN_HELP),
        Some(Some(poster)) => (snippet.to_html(Some(poster)), words::EMBED_POSTER),
        Some(None) if !scenario.is_runnable() => (snippet.to_html(None), crate::state::NO_POSTER_MESSAGE),
        Some(None) => (snippet.to_html(None), words::EMBED_NO_POSTER),
        None => (snippet.to_html(None), words::EMBED_POSTER_PENDING),
    };
    let oninput = Callback::from(move |event: InputEvent| typed.set(input_value(&event)));
    html! {
        <Dialog title={words::EMBED_TITLE.get(lang)} {lang} wide=true on_close={props.on_close.clone()}>
            <div class="share embedding">
                <div>
                    <p class="lead">{ (if is_file_only { words::EMBED_ON_DISK } else { words::EMBED_LEAD }).get(lang) }</p>
                    if !is_file_only {
                        { render_option_row(words::EMBED_KIND, &[words::EMBED_PLAYER, words::EMBED_FIGURE], &kind, lang) }
                    }
                    { render_option_row(words::VIEW, &views.iter().map(|view| view.label).collect::<Vec<_>>(), &view, lang) }
                    if let Some(vary) = &vary {
                        <label class="row">
                            <span class="row-label">{ words::EMBED_VARY.get(lang) }</span>
                            <input class="text-field" value={vary.clone()} {oninput} spellcheck="false" autocapitalize="off" />
                        </label>
                    } else {
                        { render_option_row(words::CONTROLS, &[words::CONTROLS_FULL, words::CONTROLS_PLAY, words::CONTROLS_NONE], &controls, lang) }
                    }
                    if !is_file_only {
                        { render_option_row(words::EMBED_FORMAT, formats, &format, lang) }
                    }
                    if let Some(why) = error {
                        <p role="alert">{ render_inline_code(why.get(lang)) }</p>
                    } else if is_file {
                        { render_save_controls(&drawn, lang) }
                    } else {
                        if !is_markdown && is_local_address(&dom::base_url()) {
                            <p role="note" class="later">{ words::EMBED_LOCAL.get(lang) }</p>
                        }
                        <CopyBox label={words::ELEMENT} text={code} {lang} lines=5 />
                        <p class="hint">{ hint.get(lang) }</p>
                        if !is_markdown {
                            <CopyBox label={words::IFRAME} text={snippet.to_iframe()} {lang} lines=2 />
                        }
                    }
                </div>
                <div class="preview">
                    // Create a new iframe for each URL or file, because navigating one would add to the browser history.
                    if let Some(Some(file)) = drawn.get() {
                        <iframe key="file" srcdoc={file.text.clone()} title={words::PREVIEW.get(lang)} height={file.height_px.to_string()} />
                    } else if error.is_none() && !is_file {
                        <iframe key={preview.clone()} src={preview.clone()} title={words::PREVIEW.get(lang)} height={snippet.height().to_string()} />
                    }
                </div>
            </div>
        </Dialog>
    }
}
