//! Plots each node's numeric value over time.

use crate::host::sliced::{Work, use_sliced};
use crate::host::{ByAddress, PanelProps};
use crate::words::{self, say};
use quorate::model::{Arg, NodeId, Time, shown};
use quorate::session::{Action, Session};
use quorate::view::{HUES, LevelLine, Levels};
use std::rc::Rc;
use yew::prelude::*;

/// Returns the colour index of a node's line. Colours repeat in large clusters.
fn hue(node: NodeId) -> usize {
    node.index() % usize::from(HUES) + 1
}

/// The plot's width and height, in SVG user units.
const SIZE: (f64, f64) = (320.0, 150.0);
/// The number of trace records that the plotting task reads between checks of its time budget.
const SLICE: usize = 20_000;

/// The nodes' numeric values over time, and the SVG path that plots each node's line.
type Plot = (Levels, Vec<AttrValue>);

/// Returns a task that plots the first `records` trace records of the displayed run. Each step reads one batch of
/// records or builds one path.
fn plot(session: &Session, records: usize) -> Work<Plot> {
    let (mut levels, mut paths, mut read) = (Levels::new(session.run().rule().nodes()), Vec::new(), 0);
    Box::new(move |session| {
        let run = session.run();
        if read <= records {
            levels.read(run.trace(), read..records.min(read + SLICE));
            read += SLICE;
            if read > records {
                levels.finish();
            }
        } else if let Some(line) = levels.lines.get(paths.len()) {
            paths.push(levels.path(line, run.end(), SIZE.0, SIZE.1).into());
        } else {
            return Some((std::mem::take(&mut levels), std::mem::take(&mut paths)));
        }
        None
    })
}

/// Plots a line for each node that has a numeric value, and lists the values at the playhead. Nothing is shown if
/// no node has a value.
#[component]
pub(crate) fn LevelPlot(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (end, now) = host.read(|session| (session.run().end(), session.frame().at));
    // The start of the run is plotted immediately, and the rest when the run is complete.
    let run = host
        .read(|session| (ByAddress(Rc::clone(session.focused().scenario())), session.computing().is_none()));
    let (wide, high) = SIZE;
    let beginning = use_memo(run, |_| {
        host.read(|session| {
            let mut work = plot(session, SLICE);
            std::iter::repeat_with(|| work(session)).flatten().next().unwrap_or_default()
        })
    });
    let whole = use_sliced(host, end, |session| {
        let records = session.run().trace().records().len();
        (records > SLICE).then(|| plot(session, records))
    });
    let (levels, paths) = &*whole.unwrap_or(beginning);
    if levels.lines.is_empty() {
        return html! { <div hidden=true /> };
    }
    let number = |level: i64| {
        let mut text = String::new();
        // Truncate to six decimals for readability.
        shown(&mut text, Arg::Nano(level / 1_000 * 1_000), lang);
        text
    };
    let line = |(line, path): (&LevelLine, &AttrValue)| {
        let class = format!("level-line hue-{}", hue(line.node));
        html! { <path key={line.node.index()} {class} d={path.clone()} /> }
    };
    let x = format!("{:.1}", wide * now.0 as f64 / end.0.max(1) as f64);
    let value = |line: &LevelLine| {
        let level = host.read(|session| session.run().inspect(line.node).level);
        let class = format!("tag hue-{}", hue(line.node));
        html! {
            <li key={line.node.index()}><span {class}>{ host.name(line.node) }</span>{ " " }<b>{ level.map(number) }</b></li>
        }
    };
    let seek = {
        let host = host.clone();
        Callback::from(move |event: MouseEvent| {
            let Some(svg) = event.target_dyn_into::<web_sys::Element>() else { return };
            let area = svg.closest("svg").ok().flatten().map(|svg| svg.get_bounding_client_rect());
            let Some(area) = area.filter(|area| area.width() > 0.0) else { return };
            let share = ((f64::from(event.client_x()) - area.left()) / area.width()).clamp(0.0, 1.0);
            host.act(Action::Seek(Time((share * end.0 as f64) as u64)));
        })
    };
    let name =
        say(words::LEVELS_NAME, lang, &[("least", &number(levels.least)), ("most", &number(levels.most))]);
    html! {
        <section class="levels part" aria-label={words::LEVELS.get(lang)}>
            <h2>{ words::LEVELS.get(lang) }</h2>
            <div class="level-plot">
                <svg viewBox={format!("-2 -4 {} {}", wide + 4.0, high + 8.0)} preserveAspectRatio="none" role="img" aria-label={name} onclick={seek}>
                    { for levels.lines.iter().zip(paths).map(line) }
                    <path key="now" class="level-now" d={format!("M{x} -4V{}", high + 4.0)} />
                </svg>
                <span class="level-most">{ number(levels.most) }</span>
                <span class="level-least">{ number(levels.least) }</span>
                <span class="level-from">{ words::moment(Time(0)) }</span>
                <span class="level-until">{ words::moment(end) }</span>
            </div>
            <ul class="level-values">{ for levels.lines.iter().map(value) }</ul>
        </section>
    }
}
