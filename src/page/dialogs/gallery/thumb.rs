//! A thumbnail of a run's key moment. It is computed when its card becomes visible.

use crate::canvas::shapes::element;
use crate::host::sliced::in_slices;
use crate::platform::visibility::in_sight;
use quorate::draw::{self, Shape, Stage};
use quorate::model::Lang;
use quorate::scenario::Scenario;
use quorate::sim::{Frame, Moment, Progress};
use quorate::tell::poster;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

/// The thumbnail's width and height, in SVG user units.
const SIZE: (f64, f64) = (800.0, 420.0);
/// The maximum number of event batches that are simulated for a thumbnail.
const SLICES: u32 = 40;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ThumbProps {
    pub(super) scenario: Scenario,
    pub(super) lang: Lang,
}

#[component]
pub(super) fn Thumb(props: &ThumbProps) -> Html {
    let node = use_node_ref();
    let shape = use_state(|| None::<Shape>);
    {
        let (node, shape, scenario) = (node.clone(), shape.setter(), props.scenario.clone());
        use_effect_with(props.lang, move |&lang| {
            let draw = move || spawn_local(async move { shape.set(Some(drawn(&scenario, lang).await)) });
            let watch = node.cast::<Element>().and_then(|element| in_sight(&element, draw));
            move || drop(watch)
        });
    }
    let view_box = format!("0 0 {} {}", SIZE.0, SIZE.1);
    html! { <svg class="thumb" ref={node} viewBox={view_box} aria-hidden="true">{ (*shape).clone().map(element) }</svg> }
}

/// Simulates the scenario, and draws the cluster at the run's key moment for a gallery card.
async fn drawn(scenario: &Scenario, lang: Lang) -> Shape {
    let (mut run, mut slices) = (scenario.run(), 0..SLICES);
    in_slices(|| (slices.next().is_none() || run.advance(512) != Progress::Running).then_some(())).await;
    run.seek(poster(scenario, &*run).map_or(Moment::Time(scenario.start), |stop| stop.moment(&*run)));
    let (layout, mut frame, mut stage) = (scenario.layout(), Frame::default(), Stage::default());
    run.frame(&mut frame);
    let mut sight = draw::Sight::new(&layout, &*run, &frame, lang, SIZE);
    sight.is_told = true;
    stage.set(&sight);
    stage.still(&sight)
}
