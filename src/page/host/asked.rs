//! Reads how the page is to be shown: on its own, or embedded in another page.

use super::mode::{Mode, field};
use super::{Theme, storage};
use crate::platform::dom;
use quorate::draw::Excerpt;
use quorate::model::{Lang, Time};
use quorate::scenario;
use std::sync::OnceLock;
use wasm_bindgen::JsValue;

/// A part of the workbench that an embedded page shows on its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum View {
    /// Stage and timeline.
    Split,
    /// The stage alone.
    Stage,
    /// The timeline alone.
    Lanes,
    /// The stage alone, as a sequence diagram.
    Sequence,
    /// The stage alone, with nothing but the quorums.
    Quorums,
}

/// The controls of an embedded page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub(crate) enum Controls {
    /// The complete transport.
    Full,
    /// Play, steps and time.
    #[default]
    Play,
    /// No controls.
    None,
}

/// The options in the address:
/// `?embed&controls=play&theme=dark&lang=zh#scenario=raft/leader-crash&open=stage`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Asked {
    /// Whether the page is embedded in another one.
    pub(crate) embed: bool,
    /// The part of the workbench to show; `None`: the run in its `mode`.
    pub(crate) view: Option<View>,
    /// The mode in which the run is shown.
    pub(crate) mode: Mode,
    /// The controls.
    pub(crate) controls: Controls,
    /// Whether it is on a slide, and shows only its picture and its sentence.
    pub(crate) is_slide: bool,
    /// Whether it is a figure, which has a view but no mode, and only its own control.
    pub(crate) is_figure: bool,
    /// The colours, if the address names them.
    pub(crate) theme: Option<Theme>,
    /// The language, if the address names one.
    pub(crate) lang: Option<Lang>,
}

impl Asked {
    /// The options in the address.
    pub(super) fn read() -> Self {
        let query = query();
        let get = |name: &str| query.as_ref().and_then(|query| query.get(name)).unwrap_or_default();
        let fragment = dom::fragment();
        let is_figure = is_embedded() && query.as_ref().is_some_and(|query| query.has("vary"));
        let mode = Mode::asked(&fragment).filter(|_| !is_figure);
        let usual = if is_figure { View::Stage } else { View::Split };
        let view = field(&fragment, "open").and_then(View::find).or_else(|| View::find(&get("view")));
        Self {
            embed: is_embedded(),
            view: if mode.is_some() { None } else { view.or(Some(usual)) },
            mode: mode.unwrap_or(Mode::Workbench),
            controls: Controls::ALL
                .into_iter()
                .find(|kind| kind.name() == get("controls"))
                .unwrap_or_default(),
            is_slide: !get("slide").is_empty() && get("controls") != Controls::Full.name(),
            is_figure,
            theme: storage::theme_of(&get("theme")),
            lang: Lang::of(&get("lang")),
        }
    }
}

impl View {
    /// All parts, in the order in which they are offered.
    pub(crate) const ALL: [Self; 5] = [Self::Split, Self::Stage, Self::Lanes, Self::Sequence, Self::Quorums];

    /// The view with which the stage starts, if it is not the scene.
    pub(crate) const fn staged(self) -> Option<scenario::View> {
        match self {
            Self::Sequence => Some(scenario::View::Sequence),
            Self::Quorums => Some(scenario::View::Quorums),
            Self::Split | Self::Stage | Self::Lanes => None,
        }
    }

    fn find(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|view| view.name() == name)
    }

    /// The name in the address.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Split => "split",
            Self::Stage => "stage",
            Self::Lanes => "lanes",
            Self::Sequence => "sequence",
            Self::Quorums => "quorums",
        }
    }
}

impl Controls {
    /// All choices, in the order in which they are offered.
    pub(crate) const ALL: [Self; 3] = [Self::Full, Self::Play, Self::None];

    /// The name in the address.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Full => "full",
            Self::Play => "play",
            Self::None => "none",
        }
    }
}

/// The part of the run that the Sequence view of an embed shows. A `since` that is not a time counts as absent.
pub(crate) fn excerpt() -> Excerpt<'static> {
    static HIDE: OnceLock<String> = OnceLock::new();
    let get = |name| query().filter(|query| query.has("embed")).and_then(|query| query.get(name));
    let ms = get("since")
        .map(|ms| JsValue::from(ms).unchecked_into_f64())
        .filter(|ms| ms.is_finite() && *ms >= 0.0);
    let since = ms.map(|ms| Time((ms * 1_000.0).round() as u64));
    Excerpt { since, hide: HIDE.get_or_init(|| get("hide").unwrap_or_default()) }
}

/// The query of the address.
pub(crate) fn query() -> Option<web_sys::UrlSearchParams> {
    web_sys::UrlSearchParams::new_with_str(&dom::window()?.location().search().ok()?).ok()
}

/// Whether the page is embedded in another one.
pub(crate) fn is_embedded() -> bool {
    query().is_some_and(|query| query.has("embed"))
}
