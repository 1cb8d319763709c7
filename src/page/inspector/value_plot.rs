//! Plots each node's numeric value over time.

use super::format_arg;
use crate::host::sliced::{IncrementalTask, use_time_sliced};
use crate::host::{ByAddress, PanelProps};
use crate::platform::dom;
use crate::words::{self, localize};
use quorate::model::{Arg, NodeId, Time};
use quorate::session::{Playback, Session};
use quorate::view::{HUES, LevelChart, LevelLine};
use std::rc::Rc;
use yew::prelude::*;

/// Returns the colour index of a node's line. Colours repeat in large clusters.
fn line_colour_index(node: NodeId) -> usize {
    node.index() % usize::from(HUES) + 1
}

/// The plot's width and height, in SVG user units.
const PLOT_SIZE: (f64, f64) = (320.0, 150.0);
/// The number of trace records that the plotting task reads between checks of its time budget.
const RECORDS_PER_BATCH: usize = 20_000;

/// The nodes' numeric values over time, and the SVG path that plots each node's line.
type PlotData = (LevelChart, Vec<AttrValue>);

/// Returns a task that plots the first `records` trace records of the displayed run. Each step reads one batch of
/// records or builds one path.
fn start_plot_task(session: &Session, records: usize) -> IncrementalTask<PlotData> {
    let (mut levels, mut paths, mut read) = (LevelChart::new(session.run().rule().nodes()), Vec::new(), 0);
    Box::new(move |session| {
        let run = session.run();
        if read <= records {
            levels.read(run.trace(), read..records.min(read + RECORDS_PER_BATCH));
            read += RECORDS_PER_BATCH;
            if read > records {
                levels.finish();
            }
        } else if let Some(line) = levels.lines.get(paths.len()) {
            paths.push(levels.path(line, run.end(), PLOT_SIZE.0, PLOT_SIZE.1).into());
        } else {
            return Some((std::mem::take(&mut levels), std::mem::take(&mut paths)));
        }
        None
    })
}

/// Plots a line for each node that has a numeric value, and lists the values at the playhead. Nothing is shown if
/// no node has a value.
#[component]
pub(crate) fn NodeValuePlot(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (end, now) = host.read(|session| (session.run().end(), session.frame().at));
    // The start of the run is plotted immediately, and the rest when the run is complete.
    let run = host
        .read(|session| (ByAddress(Rc::clone(session.focused().scenario())), session.computing().is_none()));
    let (width, height) = PLOT_SIZE;
    let beginning = use_memo(run, |_| {
        host.read(|session| {
            let mut work = start_plot_task(session, RECORDS_PER_BATCH);
            std::iter::repeat_with(|| work(session)).flatten().next().unwrap_or_default()
        })
    });
    let whole = use_time_sliced(host, end, |session| {
        let records = session.run().trace().records().len();
        (records > RECORDS_PER_BATCH).then(|| start_plot_task(session, records))
    });
    let (levels, paths) = &*whole.unwrap_or(beginning);
    if levels.lines.is_empty() {
        return html! { <div hidden=true /> };
    }
    // Truncate to six decimals for readability.
    let number = |level: i64| format_arg(Arg::Nano(level / 1_000 * 1_000), lang);
    let line = |(line, path): (&LevelLine, &AttrValue)| {
        let class = format!("level-line hue-{}", line_colour_index(line.node));
        html! { <path key={line.node.index()} {class} d={path.clone()} /> }
    };
    let x = format!("{:.1}", width * now.0 as f64 / end.0.max(1) as f64);
    let value = |line: &LevelLine| {
        let level = host.read(|session| session.run().inspect(line.node).level);
        let class = format!("tag hue-{}", line_colour_index(line.node));
        html! {
            <li key={line.node.index()}><span {class}>{ host.node_name(line.node) }</span>{ " " }<b>{ level.map(number) }</b></li>
        }
    };
    let seek = host.callback(move |host, event: MouseEvent| {
        let area = dom::closest_to_target(&event, "svg").map(|svg| svg.get_bounding_client_rect());
        let Some(area) = area.filter(|area| area.width() > 0.0) else { return };
        let share = ((f64::from(event.client_x()) - area.left()) / area.width()).clamp(0.0, 1.0);
        host.perform(Playback::Seek(Time((share * end.0 as f64) as u64)));
    });
    let name = localize(
        words::LEVELS_NAME,
        lang,
        &[("least", &number(levels.least)), ("most", &number(levels.most))],
    );
    html! {
        <section class="levels part" aria-label={words::LEVELS.get(lang)}>
            <h2>{ words::LEVELS.get(lang) }</h2>
            <div class="level-plot">
                <svg viewBox={format!("-2 -4 {} {}", width + 4.0, height + 8.0)} preserveAspectRatio="none" role="img" aria-label={name} onclick={seek}>
                    { for levels.lines.iter().zip(paths).map(line) }
                    <path key="now" class="level-now" d={format!("M{x} -4V{}", height + 4.0)} />
                </svg>
                <span class="level-most">{ number(levels.most) }</span>
                <span class="level-least">{ number(levels.least) }</span>
                <span class="level-from">{ words::format_time(Time(0)) }</span>
                <span class="level-until">{ words::format_time(end) }</span>
            </div>
            <ul class="level-values">{ for levels.lines.iter().map(value) }</ul>
        </section>
    }
}
