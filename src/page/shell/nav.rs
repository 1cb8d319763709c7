//! Navigation on a phone, which shows a single panel at a time.

use crate::controls::SegmentedControl;
use crate::controls::icons::{Icon, icon};
use crate::host::InspectorTab;
use crate::platform::dom;
use crate::script::words::{CODE, PANELS};
use crate::words;
use quorate::model::{Lang, Text};
use yew::prelude::*;

/// The panel that is visible on a phone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub(crate) enum ActivePanel {
    /// The diagram and the timeline.
    #[default]
    Diagram,
    Setup,
    /// The inspector, showing its current tab.
    Inspector,
    /// The lesson editor, which replaces the inspector.
    Lesson,
}

impl ActivePanel {
    /// The CSS class of the page.
    pub(crate) const fn css_class(self) -> &'static str {
        match self {
            Self::Diagram => "sheet-stage",
            Self::Setup => "sheet-setup",
            Self::Inspector => "sheet-inspector",
            Self::Lesson => "sheet-inspector sheet-lesson",
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PhoneNavProps {
    pub(crate) lang: Lang,
    pub(crate) sheet: ActivePanel,
    pub(crate) tab: InspectorTab,
    /// Whether the protocol keeps logs.
    pub(crate) has_logs: bool,
    /// Whether a recording is open, which has no weights to set.
    pub(crate) is_recording: bool,
    pub(crate) on_go: Callback<(ActivePanel, Option<InspectorTab>)>,
}

#[component]
pub(crate) fn PhoneNav(props: &PhoneNavProps) -> Html {
    let other = !matches!(props.tab, InspectorTab::Faults | InspectorTab::Why);
    let in_inspector = |tab: InspectorTab| props.sheet == ActivePanel::Inspector && props.tab == tab;
    let setup = if props.is_recording { words::recording::THE_RECORDING } else { words::NAV_WEIGHTS };
    let places: [(Text, Icon, bool, ActivePanel, Option<InspectorTab>); 5] = [
        (words::NAV_STAGE, Icon::Diagram, props.sheet == ActivePanel::Diagram, ActivePanel::Diagram, None),
        (setup, Icon::BalanceScale, props.sheet == ActivePanel::Setup, ActivePanel::Setup, None),
        (
            words::NAV_FAULTS,
            Icon::Bolt,
            in_inspector(InspectorTab::Faults),
            ActivePanel::Inspector,
            Some(InspectorTab::Faults),
        ),
        (
            if props.has_logs { words::NAV_LOGS } else { words::TAB_STATE },
            Icon::Rows,
            props.sheet == ActivePanel::Inspector && other,
            ActivePanel::Inspector,
            Some(InspectorTab::Logs),
        ),
        (
            words::NAV_WHY,
            Icon::Help,
            in_inspector(InspectorTab::Why),
            ActivePanel::Inspector,
            Some(InspectorTab::Why),
        ),
    ];
    let place = |(name, which, chosen, sheet, tab): (Text, Icon, bool, ActivePanel, Option<InspectorTab>)| {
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
pub(crate) fn render_code_column_switch(
    sheet: ActivePanel,
    on_go: &Callback<(ActivePanel, Option<InspectorTab>)>,
    lang: Lang,
) -> Html {
    const PANEL_OPTIONS: [(Text, ActivePanel); 3] = [
        (CODE, ActivePanel::Diagram),
        (words::SETUP, ActivePanel::Setup),
        (words::INSPECTOR, ActivePanel::Inspector),
    ];
    let sheets =
        if dom::matches_media_query("(max-width: 1199px)") { &PANEL_OPTIONS } else { &PANEL_OPTIONS[..2] };
    let sheet = if sheet == ActivePanel::Lesson { ActivePanel::Inspector } else { sheet };
    let chosen = sheets.iter().position(|(_, known)| *known == sheet).or(Some(0));
    let options: Vec<AttrValue> = sheets.iter().map(|(name, _)| name.get(lang).into()).collect();
    let on_pick = on_go.reform(|place: usize| (PANEL_OPTIONS[place].1, None));
    html! { <div class="code-switch"><SegmentedControl label={PANELS.get(lang)} {options} {chosen} {on_pick} /></div> }
}
