//! Navigation on a phone, which shows a single panel at a time.

use crate::controls::Segments;
use crate::controls::icons::{Icon, icon};
use crate::host::Tab;
use crate::platform::dom;
use crate::script::words::{CODE, PANELS};
use crate::words;
use quorate::model::{Lang, Text};
use yew::prelude::*;

/// The panel that is visible on a phone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub(crate) enum Sheet {
    /// The diagram and the timeline.
    #[default]
    Stage,
    /// The setup panel.
    Setup,
    /// The inspector, showing its current tab.
    Inspector,
    /// The lesson editor, which replaces the inspector.
    Lesson,
}

impl Sheet {
    /// The CSS class of the page.
    pub(crate) const fn class(self) -> &'static str {
        match self {
            Self::Stage => "sheet-stage",
            Self::Setup => "sheet-setup",
            Self::Inspector => "sheet-inspector",
            Self::Lesson => "sheet-inspector sheet-lesson",
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct NavProps {
    pub(crate) lang: Lang,
    pub(crate) sheet: Sheet,
    pub(crate) tab: Tab,
    /// Whether the protocol keeps logs.
    pub(crate) has_logs: bool,
    /// Whether a recording is open, which has no weights to set.
    pub(crate) is_recording: bool,
    pub(crate) on_go: Callback<(Sheet, Option<Tab>)>,
}

#[component]
pub(crate) fn Nav(props: &NavProps) -> Html {
    let other = !matches!(props.tab, Tab::Faults | Tab::Why);
    let in_inspector = |tab: Tab| props.sheet == Sheet::Inspector && props.tab == tab;
    let setup = if props.is_recording { words::recording::THE_RECORDING } else { words::NAV_WEIGHTS };
    let places: [(Text, Icon, bool, Sheet, Option<Tab>); 5] = [
        (words::NAV_STAGE, Icon::Stage, props.sheet == Sheet::Stage, Sheet::Stage, None),
        (setup, Icon::Scale, props.sheet == Sheet::Setup, Sheet::Setup, None),
        (words::NAV_FAULTS, Icon::Bolt, in_inspector(Tab::Faults), Sheet::Inspector, Some(Tab::Faults)),
        (
            if props.has_logs { words::NAV_LOGS } else { words::TAB_STATE },
            Icon::Rows,
            props.sheet == Sheet::Inspector && other,
            Sheet::Inspector,
            Some(Tab::Logs),
        ),
        (words::NAV_WHY, Icon::Help, in_inspector(Tab::Why), Sheet::Inspector, Some(Tab::Why)),
    ];
    let place = |(name, which, chosen, sheet, tab): (Text, Icon, bool, Sheet, Option<Tab>)| {
        let on_go = props.on_go.clone();
        html! {
            <button
                key={name.en}
                type="button"
                aria-current={chosen.then_some("page")}
                onclick={Callback::from(move |_: MouseEvent| on_go.emit((sheet, tab)))}
            >{ icon(which) }<span>{ name.get(props.lang) }</span></button>
        }
    };
    html! { <nav class="nav" aria-label={words::PLACES.get(props.lang)}>{ for places.into_iter().map(place) }</nav> }
}

/// Renders the switch that selects the panel shown in the code column. As in `script.css`, the inspector has its
/// own column on wide screens.
pub(crate) fn code_switch(sheet: Sheet, on_go: &Callback<(Sheet, Option<Tab>)>, lang: Lang) -> Html {
    const SHEETS: [(Text, Sheet); 3] =
        [(CODE, Sheet::Stage), (words::SETUP, Sheet::Setup), (words::INSPECTOR, Sheet::Inspector)];
    let sheets = if dom::media("(max-width: 1199px)") { &SHEETS } else { &SHEETS[..2] };
    let sheet = if sheet == Sheet::Lesson { Sheet::Inspector } else { sheet };
    let chosen = sheets.iter().position(|(_, known)| *known == sheet).or(Some(0));
    let options: Vec<AttrValue> = sheets.iter().map(|(name, _)| name.get(lang).into()).collect();
    let on_pick = on_go.reform(|place: usize| (SHEETS[place].1, None));
    html! { <div class="code-switch"><Segments label={PANELS.get(lang)} {options} {chosen} {on_pick} /></div> }
}
