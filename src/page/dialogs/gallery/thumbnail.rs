//! A thumbnail of a run's key moment. It is computed when its card becomes visible.

use crate::canvas::shapes::render_shape;
use crate::host::sliced::run_time_sliced;
use crate::platform::visibility::on_first_visible;
use quorate::draw::{self, ClusterDiagram, Shape};
use quorate::model::Lang;
use quorate::scenario::Scenario;
use quorate::sim::{Frame, Progress, RunPosition};
use quorate::tell::poster;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

/// The thumbnail's width and height, in SVG user units.
const VIEW_BOX_SIZE: (f64, f64) = (800.0, 420.0);
/// The maximum number of event batches that are simulated for a thumbnail.
const EVENT_BATCHES_MAX: u32 = 40;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ThumbnailProps {
    pub(super) scenario: Scenario,
    pub(super) lang: Lang,
}

#[component]
pub(super) fn Thumbnail(props: &ThumbnailProps) -> Html {
    let node = use_node_ref();
    let shape = use_state(|| None::<Shape>);
    {
        let (node, shape, scenario) = (node.clone(), shape.setter(), props.scenario.clone());
        use_effect_with(props.lang, move |&lang| {
            let draw =
                move || spawn_local(async move { shape.set(Some(draw_thumbnail(&scenario, lang).await)) });
            let watch = node.cast::<Element>().and_then(|element| on_first_visible(&element, draw));
            move || drop(watch)
        });
    }
    let view_box = format!("0 0 {} {}", VIEW_BOX_SIZE.0, VIEW_BOX_SIZE.1);
    html! { <svg class="thumb" ref={node} viewBox={view_box} aria-hidden="true">{ (*shape).clone().map(render_shape) }</svg> }
}

/// Simulates the scenario, and draws the cluster at the run's key moment for a gallery card.
async fn draw_thumbnail(scenario: &Scenario, lang: Lang) -> Shape {
    let (mut run, mut slices) = (scenario.run(), 0..EVENT_BATCHES_MAX);
    run_time_sliced(|| (slices.next().is_none() || run.advance(512) != Progress::Running).then_some(()))
        .await;
    run.seek(poster(scenario, &*run).map_or(RunPosition::Time(scenario.start), |stop| stop.moment(&*run)));
    let (layout, mut frame, mut stage) = (scenario.layout(), Frame::default(), ClusterDiagram::default());
    run.frame(&mut frame);
    let mut sight = draw::DiagramInput::new(&layout, &*run, &frame, lang, VIEW_BOX_SIZE);
    sight.is_told = true;
    stage.set(&sight);
    stage.still_image(&sight)
}
