//! Plots the times measured in a sweep as cumulative distribution curves.

use crate::platform::dom;
use crate::words::{self, sweep as texts};
use quorate::draw::round;
use quorate::model::Lang;
use quorate::task::{ReproducedResult, SweepRow};
use yew::prelude::*;

/// The chart's width and height, in SVG user units.
const CHART_SIZE: (f64, f64) = (900.0, 250.0);
const LEFT_AND_BOTTOM_MARGINS: (f64, f64) = (44.0, 22.0);
/// The maximum number of curves in the sweep chart, because a reader cannot tell more apart.
pub(super) const CURVES_MAX: usize = 6;

/// Draws a curve for each row, showing the fraction of runs that took at most a given time. Clicking the chart
/// opens the nearest run.
pub(super) fn render_cdf_chart(
    rows: &[SweepRow],
    measured: Option<&str>,
    open: &Callback<(usize, u64)>,
    lang: Lang,
) -> Html {
    let step = rows.len().div_ceil(CURVES_MAX).max(1);
    let shown: Vec<(usize, &SweepRow)> =
        rows.iter().enumerate().step_by(step).filter(|(_, row)| row.timed > 0).collect();
    // Scale to the 98th percentile, because a few very slow runs would squeeze all the others against the axis.
    let p98_ms = |row: &SweepRow| row.times.get(row.times.len() * 98 / 100).map_or(0.0, |(ms, _)| *ms);
    let axis_max_ms = shown.iter().map(|(_, row)| p98_ms(row)).fold(1.0, f64::max) * 1.05;
    let (wide, high) = (CHART_SIZE.0 - LEFT_AND_BOTTOM_MARGINS.0, CHART_SIZE.1 - LEFT_AND_BOTTOM_MARGINS.1);
    let x = move |ms: f64| LEFT_AND_BOTTOM_MARGINS.0 + (ms / axis_max_ms).min(1.0) * wide;
    let y = move |share: f64| 4.0 + (1.0 - share) * (high - 4.0);
    let share = |row: &SweepRow, place: usize| {
        (place + 1) as f64 / row.times.len() as f64 * row.timed as f64
            / (row.runs - row.without_election).max(1) as f64
    };
    let curve = |(place, row): &(usize, &SweepRow)| {
        let point = |(at, (ms, _)): (usize, &(f64, u64))| {
            format!(
                "{}{} {}",
                if at == 0 { "M" } else { "H" },
                round(x(*ms)),
                if at == 0 {
                    format!("{}V{}", round(y(0.0)), round(y(share(row, at))))
                } else {
                    format!("V{}", round(y(share(row, at))))
                }
            )
        };
        let path: String = row.times.iter().enumerate().map(point).collect();
        let theirs = row.published.iter().filter_map(|ReproducedResult { measure, theirs, .. }| {
            let percent: f64 = measure.strip_prefix('q')?.parse().ok()?;
            Some(format!("M{} {}l4 4 -4 4 -4 -4z", round(x(*theirs)), round(y(percent / 100.0) - 4.0)))
        });
        html! {
            <g key={*place} class={format!("hue-{}", 1 + place / step % CURVES_MAX)}>
                <path class="curve" d={path} />
                <path class="theirs" d={theirs.collect::<String>()} />
            </g>
        }
    };
    let onclick = {
        let points: Vec<(f64, f64, usize, u64)> = shown
            .iter()
            .flat_map(|(place, row)| {
                row.times
                    .iter()
                    .enumerate()
                    .map(move |(at, (ms, run))| (x(*ms), y(share(row, at)), *place, *run))
            })
            .collect();
        let open = open.clone();
        Callback::from(move |event: MouseEvent| {
            let Some(chart) = dom::closest_to_target(&event, "svg") else { return };
            let field = chart.get_bounding_client_rect();
            let at_x = (f64::from(event.client_x()) - field.left()) / field.width() * CHART_SIZE.0;
            let at_y = (f64::from(event.client_y()) - field.top()) / field.height() * CHART_SIZE.1;
            let distance = |(x, y, ..): &&(f64, f64, usize, u64)| (x - at_x).hypot(y - at_y);
            if let Some((.., row, run)) =
                points.iter().min_by(|one, other| distance(one).total_cmp(&distance(other)))
            {
                open.emit((*row, *run));
            }
        })
    };
    let lines = [0.0, 0.5, 0.9, 1.0].map(|share| {
        html! { <g key={round(share)}><path class="axis" d={format!("M{} {}H{}", LEFT_AND_BOTTOM_MARGINS.0, round(y(share)), CHART_SIZE.0)} /><text x={round(LEFT_AND_BOTTOM_MARGINS.0 - 6.0)} y={round(y(share) + 4.0)} text-anchor="end">{ format!("{:.0} %", share * 100.0) }</text></g> }
    });
    let ticks = (0..=4).map(|part| {
        let ms = axis_max_ms * f64::from(part) / 4.0;
        let end = if part == 4 { "end" } else { "middle" };
        html! { <text key={part} x={round(x(ms))} y={round(CHART_SIZE.1 - 5.0)} text-anchor={end}>{ format!("{} ms", words::format_number(ms, 0)) }</text> }
    });
    html! {
        <figure class="sweep-chart">
            <figcaption>{ words::localize(texts::CHART, lang, &[("time", measured.unwrap_or(texts::MEASURED_TIME.get(lang)))]) }{ rows.iter().any(|row| !row.published.is_empty()).then(|| format!(" {}", texts::THEIRS.get(lang))) }</figcaption>
            <svg viewBox={format!("0 0 {} {}", CHART_SIZE.0, CHART_SIZE.1)} aria-hidden="true" {onclick}>
                <rect class="pic-reach" width={CHART_SIZE.0.to_string()} height={CHART_SIZE.1.to_string()} />
                { for lines }
                { for ticks }
                { for shown.iter().map(curve) }
            </svg>
        </figure>
    }
}
