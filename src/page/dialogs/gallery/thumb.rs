//! A small picture of a run: leaders and faults over time. It is computed when the card becomes visible.

use crate::platform::sliced::in_slices;
use quorate::scenario::Scenario;
use quorate::sim::{FaultKind, Progress};
use quorate::view::{History, reigns};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

/// Width and height of the picture, in its own units.
const SIZE: (f64, f64) = (240.0, 34.0);
/// The height of a line.
const LINE: f64 = 11.0;
/// The most slices of a run that are computed for a picture.
const SLICES: u32 = 40;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ThumbProps {
    pub(super) scenario: Scenario,
}

/// A bar: left edge, width, line and CSS class.
type Bar = (f64, f64, f64, String);

#[component]
pub(super) fn Thumb(props: &ThumbProps) -> Html {
    let node = use_node_ref();
    let bars = use_state_eq(Vec::<Bar>::new);
    {
        let (node, bars, scenario) = (node.clone(), bars.setter(), props.scenario.clone());
        use_effect_with((), move |()| {
            let watch = node.cast::<Element>().and_then(|element| {
                in_sight(&element, move || spawn_local(async move { bars.set(drawn(&scenario).await) }))
            });
            move || drop(watch)
        });
    }
    let view_box = format!("0 0 {} {}", SIZE.0, SIZE.1);
    html! {
        <svg class="thumb" ref={node} viewBox={view_box} preserveAspectRatio="none" aria-hidden="true">
            { for bars.iter().enumerate().map(|(place, (x, width, y, class))| html! {
                <rect key={place} class={class.clone()} x={format!("{x:.1}")} y={format!("{y:.1}")} width={format!("{width:.1}")} height="9" rx="2" />
            }) }
        </svg>
    }
}

/// Calls a function once when an element becomes visible, unless it is dropped before.
struct Sight(
    web_sys::IntersectionObserver,
    #[allow(dead_code, reason = "it is called while it is kept")] Closure<dyn FnMut(js_sys::Array)>,
);

impl Drop for Sight {
    fn drop(&mut self) {
        self.0.disconnect();
    }
}

fn in_sight(element: &Element, seen: impl FnOnce() + 'static) -> Option<Sight> {
    let mut seen = Some(seen);
    let closure: Closure<dyn FnMut(js_sys::Array)> = Closure::new(move |entries: js_sys::Array| {
        let shown = entries.iter().any(|entry| {
            entry.dyn_into::<web_sys::IntersectionObserverEntry>().is_ok_and(|entry| entry.is_intersecting())
        });
        if let Some(seen) = seen.take_if(|_| shown) {
            seen();
        }
    });
    let observer = web_sys::IntersectionObserver::new(closure.as_ref().unchecked_ref()).ok()?;
    observer.observe(element);
    Some(Sight(observer, closure))
}

/// The bars of a picture: leaders on the upper lines, faults on the last one.
async fn drawn(scenario: &Scenario) -> Vec<Bar> {
    let (mut run, mut slices) = (scenario.run(), 0..SLICES);
    in_slices(|| (slices.next().is_none() || run.advance(512) != Progress::Running).then_some(())).await;
    let mut history = History::default();
    history.follow(&*run);
    let end = scenario.duration.0.max(1) as f64;
    let x = |at: quorate::model::Time| at.0 as f64 / end * SIZE.0;
    let bar =
        |from, until, line: f64, class| (x(from), (x(until) - x(from)).max(1.5), line * LINE + 1.0, class);
    let leads = reigns(&history, scenario.spec()).into_iter();
    let leads = leads.map(|reign| {
        bar(reign.from, reign.until, f64::from(reign.line.min(1)), format!("hue-{}", reign.hue))
    });
    let faults = scenario.faults.iter().filter(|planned| planned.enabled).map(|planned| {
        let class = match planned.fault.kind {
            FaultKind::Crash { .. } => "crash",
            FaultKind::Pause { .. }
            | FaultKind::Partition { .. }
            | FaultKind::Cut { .. }
            | FaultKind::Slow { .. }
            | FaultKind::Loss { .. }
            | FaultKind::Jump { .. } => "fault",
        };
        let until = planned.fault.until.unwrap_or(run.end()).min(run.end());
        bar(planned.fault.from, until, 2.0, class.to_owned())
    });
    let broken = run.violations().iter().map(|broken| (x(broken.at), 2.5, 0.0, "broken".to_owned()));
    leads.chain(faults).chain(broken).collect()
}
