//! Parses the URL options that determine how the page is displayed, standalone or embedded.

use super::mode::{PageMode, fragment_field};
use super::{Theme, storage};
use crate::platform::dom;
use quorate::draw::SequenceExcerpt;
use quorate::model::{Lang, Time};
use quorate::scenario;
use std::sync::OnceLock;
use wasm_bindgen::JsValue;

/// The part of the Details view that an embed shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EmbedView {
    DiagramAndTimeline,
    /// Only the cluster diagram.
    Diagram,
    /// Only the timeline.
    Timeline,
    /// Only the sequence diagram.
    Sequence,
    /// Only the diagram of the quorums.
    Quorums,
    /// Only the time bar. Only a figure has this view.
    Time,
}

/// The playback controls that an embed shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub(crate) enum EmbedControls {
    /// All playback controls.
    Full,
    /// The play button, the step buttons and the time.
    #[default]
    Play,
    /// No controls.
    None,
}

/// The display options in a URL such as
/// `?embed&controls=play&theme=dark&lang=zh#scenario=raft/leader-crash&open=stage`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct UrlOptions {
    /// Whether the page is embedded in another one.
    pub(crate) is_embedded: bool,
    /// The part of the Details view to show, or `None` to use the layout of `mode`.
    pub(crate) view: Option<EmbedView>,
    /// The mode in which the run is shown.
    pub(crate) mode: PageMode,
    /// The playback controls to show.
    pub(crate) controls: EmbedControls,
    /// Whether the embed is on a slide, where it shows only the diagram and the caption.
    pub(crate) is_slide: bool,
    /// Whether the embed is an interactive figure, which shows one diagram and one parameter control instead of the
    /// full player.
    pub(crate) is_figure: bool,
    /// The colour theme, if the URL specifies one.
    pub(crate) theme: Option<Theme>,
    /// The language, if the URL specifies one.
    pub(crate) lang: Option<Lang>,
}

impl UrlOptions {
    pub(crate) fn from_current_url() -> Self {
        let query = query_params();
        let get = |name: &str| query.as_ref().and_then(|query| query.get(name)).unwrap_or_default();
        let fragment = dom::url_fragment();
        let is_figure = is_embedded() && query.as_ref().is_some_and(|query| query.has("vary"));
        let mode = PageMode::from_url_fragment(&fragment).filter(|_| !is_figure);
        let usual = if is_figure { EmbedView::Diagram } else { EmbedView::DiagramAndTimeline };
        let view = fragment_field(&fragment, "open")
            .and_then(EmbedView::from_name)
            .or_else(|| EmbedView::from_name(&get("view")))
            .filter(|view| is_figure || *view != EmbedView::Time);
        Self {
            is_embedded: is_embedded(),
            view: if mode.is_some() { None } else { view.or(Some(usual)) },
            mode: mode.unwrap_or(PageMode::Details),
            controls: EmbedControls::ALL
                .into_iter()
                .find(|kind| kind.name() == get("controls"))
                .unwrap_or_default(),
            is_slide: !get("slide").is_empty() && get("controls") != EmbedControls::Full.name(),
            is_figure,
            theme: storage::parse_theme(&get("theme")),
            lang: Lang::of(&get("lang")),
        }
    }
}

impl EmbedView {
    /// All views, in display order.
    pub(crate) const ALL: [Self; 6] =
        [Self::DiagramAndTimeline, Self::Diagram, Self::Timeline, Self::Sequence, Self::Quorums, Self::Time];

    /// Returns the diagram's initial view, or `None` for the default Scene view.
    pub(crate) const fn initial_diagram_view(self) -> Option<scenario::View> {
        match self {
            Self::Sequence => Some(scenario::View::Sequence),
            Self::Quorums => Some(scenario::View::Quorums),
            Self::DiagramAndTimeline | Self::Diagram | Self::Timeline | Self::Time => None,
        }
    }

    fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|view| view.name() == name)
    }

    /// Returns the name used in URLs.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::DiagramAndTimeline => "split",
            Self::Diagram => "stage",
            Self::Timeline => "lanes",
            Self::Sequence => "sequence",
            Self::Quorums => "quorums",
            Self::Time => "time",
        }
    }
}

impl EmbedControls {
    /// All options, in display order.
    pub(crate) const ALL: [Self; 3] = [Self::Full, Self::Play, Self::None];

    /// Returns the name used in URLs.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Full => "full",
            Self::Play => "play",
            Self::None => "none",
        }
    }
}

/// Returns the part of the run that an embed's Sequence view shows. A `since` parameter that is not a valid time is
/// ignored.
pub(crate) fn sequence_excerpt() -> SequenceExcerpt<'static> {
    static HIDDEN_MESSAGES_PARAM: OnceLock<String> = OnceLock::new();
    let get = |name| query_params().filter(|query| query.has("embed")).and_then(|query| query.get(name));
    let ms = get("since")
        .map(|ms| JsValue::from(ms).unchecked_into_f64())
        .filter(|ms| ms.is_finite() && *ms >= 0.0);
    let since = ms.map(|ms| Time((ms * 1_000.0).round() as u64));
    SequenceExcerpt {
        since,
        hidden_messages: HIDDEN_MESSAGES_PARAM.get_or_init(|| get("hide").unwrap_or_default()),
    }
}

/// Returns the query parameters of the page's URL.
pub(crate) fn query_params() -> Option<web_sys::UrlSearchParams> {
    web_sys::UrlSearchParams::new_with_str(&dom::window()?.location().search().ok()?).ok()
}

/// Returns the words that the URL asks the gallery to search for. The book's search field uses this.
pub(crate) fn search_query() -> Option<String> {
    query_params()?.get("search")
}

/// Whether the page is embedded in another one.
pub(crate) fn is_embedded() -> bool {
    query_params().is_some_and(|query| query.has("embed"))
}
