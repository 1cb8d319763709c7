//! The entry points of the wasm parts for figures, which an embedded story never loads.

use super::{EmbeddedFigure, EmbeddedFigureProps, state};
use crate::host::{Host, OutcomesProps, Page, PanelProps};
use crate::timeline::compact::CompactTimeline;
use quorate::model::Time;
use quorate::model::late::{FunctionTable, LazyTable};
use quorate::scenario::{LocalizedText, Scenario};
use yew::{Html, html};

/// The entry points that every figure needs.
pub(crate) struct FigureFunctions {
    pub(crate) open: fn(&Page, &Scenario, Option<Time>) -> Result<Scenario, LocalizedText>,
    pub(crate) play: fn(&Host),
    pub(crate) view: fn(EmbeddedFigureProps) -> Html,
}

impl FunctionTable for FigureFunctions {
    const TABLE: &'static Self = &Self {
        open: state::open_figure,
        play: state::play,
        view: |props| html! { <EmbeddedFigure ..props /> },
    };
}

pub(crate) static FIGURE_FUNCTIONS: LazyTable<FigureFunctions> = LazyTable::empty();

pub(crate) fn functions() -> &'static FigureFunctions {
    FIGURE_FUNCTIONS.get().expect("the part is fetched before a figure is opened")
}

/// The entry point that only a figure of the Sequence view needs.
pub(crate) struct SequenceFunctions {
    pub(super) prepare: fn(&state::FigureState, &Host, Time) -> Time,
}

impl FunctionTable for SequenceFunctions {
    const TABLE: &'static Self = &Self { prepare: state::FigureState::prepare_sequence };
}

pub(crate) static SEQUENCE_FUNCTIONS: LazyTable<SequenceFunctions> = LazyTable::empty();

/// The entry points that only a figure with a timeline needs.
pub(crate) struct TimelineFunctions {
    pub(super) view: fn(PanelProps) -> Html,
    pub(crate) render_outcome_rows: fn(OutcomesProps) -> Html,
}

impl FunctionTable for TimelineFunctions {
    const TABLE: &'static Self = &Self {
        view: |panel| html! { <CompactTimeline {panel} movable=false has_strip=false /> },
        render_outcome_rows: crate::timeline::outcomes::render_outcome_rows,
    };
}

pub(crate) static TIMELINE_FUNCTIONS: LazyTable<TimelineFunctions> = LazyTable::empty();

pub(crate) fn timeline_functions() -> &'static TimelineFunctions {
    TIMELINE_FUNCTIONS.get().expect("the part is fetched with its figure")
}
