//! Shows a sweep's results as bars, with either the share of each outcome or the mean of a metric. Clicking a bar
//! opens a run.

use super::tables::{counted, rounded};
use crate::controls::{Filled, Picker};
use crate::words::{self, compare, say, sweep as texts};
use quorate::model::{Lang, Text};
use quorate::sweep::Figure;
use quorate::task::SweepRow;
use quorate::verdict::Outcome;
use yew::prelude::*;

const fn name(figure: Figure) -> (Text, &'static str) {
    match figure {
        Figure::Answered => (compare::COL_ANSWERED, ""),
        Figure::Refused => (compare::COL_REFUSED, ""),
        Figure::Stale => (compare::COL_STALE, ""),
        Figure::Lost => (compare::COL_LOST, ""),
        Figure::Latency => (compare::COL_LATENCY, " ms"),
        Figure::Messages => (compare::COL_MESSAGES, ""),
        Figure::Bytes => (compare::COL_BYTES, ""),
        Figure::Unavailable => (compare::COL_AWAY, " ms"),
    }
}

/// Returns the CSS class that colours an outcome.
const fn outcome_class(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Fine => "fine",
        Outcome::Stuck => "stuck",
        Outcome::Undecided => "undecided",
        Outcome::Lost => "lost",
        Outcome::Unsafe => "unsafe",
    }
}

/// One segment of a stacked bar, or a whole unstacked bar.
struct Piece {
    /// The segment's share of the full width, from 0 to 1.
    share: f64,
    class: &'static str,
    text: String,
    run: u64,
}

/// Returns the segments of a row's bar. Without a `metric`, there is one segment per outcome. Otherwise, a single
/// segment shows the metric's mean relative to `largest_mean`.
fn pieces(row: &SweepRow, figure: Option<Figure>, most: f64, lang: Lang) -> Vec<Piece> {
    let Some(figure) = figure else {
        let pieces = row.outcomes.iter().rev().map(|(outcome, runs, run)| Piece {
            share: *runs as f64 / row.runs as f64,
            class: outcome_class(*outcome),
            text: counted(*outcome, *runs, lang),
            run: *run,
        });
        return pieces.collect();
    };
    let piece = |(mean, run)| Piece {
        share: mean / most,
        class: "",
        text: words::number(mean, 2) + name(figure).1,
        run,
    };
    row.figures[figure as usize].map(piece).into_iter().collect()
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct BarsProps {
    pub(super) rows: Vec<SweepRow>,
    /// Opens one run of the sweep, given the index of its result row and its run number.
    pub(super) open: Callback<(usize, u64)>,
    pub(super) lang: Lang,
}

#[component]
pub(super) fn Bars(props: &BarsProps) -> Html {
    let (rows, lang) = (&props.rows, props.lang);
    let chosen = use_state_eq(|| 0_usize);
    let figure = chosen.checked_sub(1).and_then(|place| Figure::ALL.get(place).copied());
    let most =
        rows.iter().filter_map(|row| Some(row.figures[figure? as usize]?.0)).fold(f64::EPSILON, f64::max);
    let bar = |(place, row): (usize, &SweepRow)| {
        let pieces = pieces(row, figure, most, lang);
        let values = row.vary.iter().map(|(_, value)| rounded(value)).collect::<Vec<_>>().join(" · ");
        let said =
            pieces.iter().map(|piece| piece.text.as_str()).collect::<Vec<_>>().join(lang.marks().comma);
        let button = |Piece { share, class, text, run }| {
            let label = say(texts::OPEN_RUN, lang, &[("what", &text)]);
            let onclick = props.open.reform(move |_: MouseEvent| (place, run));
            html! { <Filled key={class} class="sweep-piece" {share}><button type="button" {class} title={label.clone()} aria-label={label} {onclick} /></Filled> }
        };
        html! {
            <li key={place}>
                <span>{ values }</span>
                <span class="sweep-bar">{ for pieces.into_iter().map(button) }</span>
                <span aria-hidden="true">{ if said.is_empty() { "–".to_owned() } else { said } }</span>
            </li>
        }
    };
    let means =
        Figure::ALL.map(|figure| say(texts::MEAN_OF, lang, &[("what", name(figure).0.get(lang))]).into());
    let options: Vec<AttrValue> = std::iter::once(texts::COL_OUTCOME.get(lang).into()).chain(means).collect();
    let on_pick = {
        let chosen = chosen.setter();
        Callback::from(move |place| chosen.set(place))
    };
    html! {
        <>
            <div class="row sweep-row">
                <span class="row-label">{ texts::BARS.get(lang) }</span>
                <Picker label={texts::BARS.get(lang)} {options} chosen={*chosen} {on_pick} />
            </div>
            <ul class="sweep-bars" aria-label={texts::BARS.get(lang)}>{ for rows.iter().enumerate().map(bar) }</ul>
        </>
    }
}
