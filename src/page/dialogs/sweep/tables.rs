//! The results of a sweep as a table, or as a grid of two varied fields.

use super::bars::metric_label_and_unit;
use super::curves::CURVES_MAX;
use crate::words::{self, format_count, localize, sweep as texts};
use quorate::model::Lang;
use quorate::sweep::{RunOutcome, SweepMetric};
use quorate::task::{MetricStatistics, ReproducedResult, SweepRow};
use yew::prelude::*;

/// The maximum number of characters that the sweep table shows for a varied field's value.
const VALUE_CHARS_MAX: usize = 120;

/// Summarises the outcomes of a row's runs, as in `198 fine, 2 stuck`.
fn describe_outcomes(row: &SweepRow, lang: Lang) -> String {
    let each =
        row.outcomes.iter().rev().map(|(outcome, runs, _)| format_outcome_count(*outcome, *runs, lang));
    each.collect::<Vec<_>>().join(lang.marks().comma)
}

/// Formats the number of runs with an outcome, as in `2 stuck`.
pub(super) fn format_outcome_count(outcome: RunOutcome, runs: u64, lang: Lang) -> String {
    format!("{} {}", format_count(runs), outcome_name(outcome).get(lang))
}

/// Returns the number of a row's runs whose outcome is `Fine`.
fn successful_run_count(row: &SweepRow) -> u64 {
    row.outcomes.iter().find(|(outcome, ..)| *outcome == RunOutcome::Fine).map_or(0, |(_, runs, _)| *runs)
}

/// Returns the CSS class that colours a row by its worst outcome.
fn row_css_class(row: &SweepRow) -> &'static str {
    match row.worst().0 {
        RunOutcome::Fine => "",
        RunOutcome::Stuck | RunOutcome::Undecided => "later",
        RunOutcome::Lost | RunOutcome::Unsafe => "bad",
    }
}

/// Renders the measured value, the published value and the confidence interval of the measurement.
fn render_published_comparison(
    ReproducedResult { measure, ours, interval, theirs }: &ReproducedResult,
    lang: Lang,
) -> Html {
    let number = |value: f64| words::format_number(value, if value < 100.0 { 3 } else { 1 });
    let ours = ours.map_or_else(|| "–".to_owned(), number);
    let interval = interval.map(|(from, to)| {
        localize(
            texts::INTERVAL,
            lang,
            &[("from", &number(from)), ("to", &to.map_or_else(|| "∞".to_owned(), number))],
        )
    });
    html! { <span key={measure.clone()}>{ format!("{measure} {ours} ({}) ", number(*theirs)) }<small>{ interval }</small></span> }
}

/// Returns the given percentile of a row's durations in ms, and the run that produced it. Returns `None` if too few
/// runs have a duration.
fn quantile(row: &SweepRow, percent: u64) -> Option<(f64, u64)> {
    let index = ((row.runs - row.without_election) * percent).div_ceil(100).max(1) - 1;
    (index < row.timed)
        .then(|| row.times.get((index as usize * row.times.len()) / row.timed.max(1) as usize).copied())?
}

/// Returns the paths of all varied fields. Different rows may vary different fields.
fn varied_field_paths(rows: &[SweepRow]) -> Vec<&str> {
    let mut fields: Vec<&str> =
        rows.iter().flat_map(|row| &row.vary).map(|(path, _)| path.as_str()).collect();
    fields.sort_unstable();
    fields.dedup();
    fields
}

pub(super) fn render_table(
    rows: &[SweepRow],
    metric: Option<SweepMetric>,
    open: &Callback<(usize, u64)>,
    field_label: &dyn Fn(&str) -> String,
    lang: Lang,
) -> Html {
    let fields = varied_field_paths(rows);
    let is_timed = rows.iter().any(|row| row.timed > 0);
    let has_uncounted = rows.iter().any(|row| row.without_election > 0);
    let is_published = rows.iter().any(|row| !row.published.is_empty());
    let opens = |place: usize, run: u64, text: String, class: &'static str| {
        let label = localize(texts::OPEN_RUN, lang, &[("what", &text)]);
        html! { <button class={classes!("text-button", class)} type="button" title={label.clone()} aria-label={label} onclick={open.reform(move |_: MouseEvent| (place, run))}>{ text }</button> }
    };
    let row = |(place, row): (usize, &SweepRow)| {
        let step = rows.len().div_ceil(CURVES_MAX).max(1);
        let hue = (is_timed && place % step == 0)
            .then(|| format!("sweep-key hue-{}", 1 + place / step % CURVES_MAX));
        let time = |percent: u64| match quantile(row, percent) {
            Some((ms, run)) => opens(place, run, format!("{} ms", words::format_number(ms, 1)), ""),
            None if row.without_election == row.runs => "–".into(),
            // Too few runs have a measured duration for this percentile.
            None => {
                html! { { localize(texts::ONLY, lang, &[("n", &format_count(row.timed)), ("m", &format_count(row.runs - row.without_election))]) } }
            }
        };
        let statistics = metric.map(|metric| match row.figures[metric as usize] {
            Some(MetricStatistics { least, median, mean, most }) => html! {
                for (value, run) in [least, median, mean, most] { <td>{ opens(place, run, format_metric(metric, value), "") }</td> }
            },
            None => html! { <td colspan="4">{ "–" }</td> },
        });
        let published = row.published.iter().map(|figure| render_published_comparison(figure, lang));
        html! {
            <tr key={place}>
                { for fields.iter().map(|field| html! { <th key={(*field).to_owned()} scope="row"><i class={hue.clone()} />{ format_field_value(row, field) }</th> }) }
                <td>{ opens(place, row.worst().1, describe_outcomes(row, lang), row_css_class(row)) }</td>
                if has_uncounted { <td>{ format_count(row.without_election) }</td> }
                if is_timed { <td>{ time(50) }</td><td>{ time(90) }</td> }
                { statistics }
                if is_published { <td class="sweep-theirs">{ for published }</td> }
            </tr>
        }
    };
    html! {
        <div class="compare-scroll" tabindex="0" role="group" aria-label={texts::SWEEP.get(lang)}>
            <table class="compare sweep-table">
                <thead><tr>
                    { for fields.iter().map(|field| html! { <th key={(*field).to_owned()} scope="col">{ field_label(field) }</th> }) }
                    <th scope="col">{ texts::COL_OUTCOME.get(lang) }</th>
                    if has_uncounted { <th scope="col">{ texts::COL_NO_ELECTION.get(lang) }</th> }
                    if is_timed { <th scope="col">{ texts::COL_MEDIAN.get(lang) }</th><th scope="col">{ texts::COL_NINETY.get(lang) }</th> }
                    if let Some(metric) = metric {
                        for name in [texts::COL_LEAST, texts::COL_MEDIAN, texts::COL_MEAN, texts::COL_MOST] {
                            <th scope="col"><small>{ metric_label_and_unit(metric).0.get(lang) }</small><br />{ name.get(lang) }</th>
                        }
                    }
                    if is_published { <th scope="col">{ texts::COL_THEIRS.get(lang) }</th> }
                </tr></thead>
                <tbody>{ for rows.iter().enumerate().map(row) }</tbody>
            </table>
        </div>
    }
}

fn format_metric(metric: SweepMetric, value: f64) -> String {
    let (_, unit) = metric_label_and_unit(metric);
    words::format_number(value, if value < 100.0 { 2 } else { 0 }) + unit
}

/// Formats a field's value in a row, or returns an empty string if the row does not vary that field.
fn format_field_value(row: &SweepRow, field: &str) -> String {
    let known = row.vary.iter().find(|(path, _)| path == field);
    known.map(|(_, value)| format_value_label(field, value)).unwrap_or_default()
}

/// Formats a varied value as a label. A fraction keeps three decimals, or three significant digits if it is small.
pub(super) fn format_value_label(path: &str, value: &str) -> String {
    if path.starts_with("settings.")
        && let Some(range) = value.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'))
    {
        return range.replace(',', "–");
    }
    match value.parse::<f64>() {
        Ok(number) if number.fract() != 0.0 => {
            words::format_number(number, (2.0 - number.abs().log10().floor()).max(3.0) as usize)
        }
        Ok(_) | Err(_) => {
            let value = value.trim_matches('"');
            words::truncate_with_ellipsis(value, VALUE_CHARS_MAX).unwrap_or_else(|| value.to_owned())
        }
    }
}

/// Returns the row and column values for a grid. Returns `None` unless exactly two fields vary, every combination
/// has a result, and there are no published values to show.
pub(super) fn grid_axes(rows: &[SweepRow]) -> Option<[Vec<&str>; 2]> {
    if rows.len() <= 2 || rows.iter().any(|row| row.vary.len() != 2 || !row.published.is_empty()) {
        return None;
    }
    let side = |field: usize| {
        let mut values: Vec<&str> = Vec::new();
        for row in rows {
            let value = row.vary[field].1.as_str();
            if !values.contains(&value) {
                values.push(value);
            }
        }
        values
    };
    Some([side(0), side(1)])
        .filter(|[down, across]| rows.len() == down.len() * across.len() && down.len().min(across.len()) > 1)
}

/// Renders two varied fields as a grid. Each cell is one combination of values, and opens its worst run.
pub(super) fn render_grid(
    rows: &[SweepRow],
    metric: Option<SweepMetric>,
    [down, across]: [&[&str]; 2],
    open: &Callback<(usize, u64)>,
    named: &dyn Fn(&str) -> String,
    lang: Lang,
) -> Html {
    let is_timed = rows.iter().any(|row| row.timed > 0);
    let cell = |one: &str, other: &str| {
        let Some((place, row)) =
            rows.iter().enumerate().find(|(_, row)| row.vary[0].1 == one && row.vary[1].1 == other)
        else {
            return html! { <td key={other.to_owned()} /> };
        };
        let text = match (metric, quantile(row, 50)) {
            (Some(metric), _) => row.figures[metric as usize].map_or_else(
                || "–".to_owned(),
                |own| [own.least.0, own.most.0].map(|value| format_metric(metric, value)).join(" – "),
            ),
            (None, Some((ms, _))) => format!("{} ms", words::format_number(ms, 0)),
            (None, None) if is_timed => "–".to_owned(),
            (None, None) => format!("{} %", successful_run_count(row) * 100 / row.runs.max(1)),
        };
        let (run, title) = (row.worst().1, describe_outcomes(row, lang));
        html! {
            <td key={other.to_owned()} class={row_css_class(row)}>
                <button class={classes!("text-button", row_css_class(row))} type="button" title={title.clone()} aria-label={format!("{text}: {title}")} onclick={open.reform(move |_: MouseEvent| (place, run))}>{ text }</button>
            </td>
        }
    };
    let [first, second] = [0, 1].map(|field| rows[0].vary[field].0.as_str());
    let (caption, what) = match metric {
        Some(metric) => (texts::GRID_METRIC, metric_label_and_unit(metric).0.get(lang)),
        None => (if is_timed { texts::GRID_TIME } else { texts::GRID }, ""),
    };
    html! {
        <div class="compare-scroll" tabindex="0" role="group" aria-label={texts::SWEEP.get(lang)}>
            <table class="compare sweep-grid">
                <caption>{ localize(caption, lang, &[("down", &named(first)), ("across", &named(second)), ("what", what)]) }</caption>
                <thead><tr><td />{ for across.iter().map(|value| html! { <th key={(*value).to_owned()} scope="col">{ format_value_label(second, value) }</th> }) }</tr></thead>
                <tbody>{ for down.iter().map(|one| html! { <tr key={(*one).to_owned()}><th scope="row">{ format_value_label(first, one) }</th>{ for across.iter().map(|other| cell(one, other)) }</tr> }) }</tbody>
            </table>
        </div>
    }
}

/// Returns an outcome's name in the form that follows a count, as in `2 stuck`.
const fn outcome_name(outcome: RunOutcome) -> quorate::model::Text {
    match outcome {
        RunOutcome::Fine => words::OUTCOME_FINE,
        RunOutcome::Stuck => words::OUTCOME_STUCK,
        RunOutcome::Undecided => words::OUTCOME_UNDECIDED,
        RunOutcome::Lost => words::OUTCOME_LOST,
        RunOutcome::Unsafe => words::OUTCOME_UNSAFE,
    }
}
