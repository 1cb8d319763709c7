//! The time bar that a figure shows instead of a diagram.

use super::state::FigureState;
use crate::canvas::shapes::render_shape;
use crate::canvas::surface::use_size;
use crate::host::PanelProps;
use quorate::draw::TimeDrawing;
use yew::prelude::*;

#[component]
pub(super) fn FigureTimeBar(PanelProps { host, lang, .. }: &PanelProps) -> Html {
    let (field, state) = (use_node_ref(), FigureState::from_host(host));
    let size = use_size(&field);
    // The previous bar stays until the next run is computed.
    let last = use_mut_ref(|| None::<TimeDrawing>);
    host.read(|session| {
        if session.computing().is_none() && size.width > 0.0 {
            let (at, size) = (state.figure.moment(), (size.width, size.height));
            last.replace(Some(TimeDrawing::new(session.scenario(), session.run(), at, size, *lang)));
        }
    });
    let drawing = last.borrow();
    html! {
        <div class="pic-stage" ref={field}>
            <svg width="100%" height="100%" role="img" aria-label={drawing.as_ref().map(|own| own.description.clone())}>
                { for drawing.as_ref().map(|own| render_shape(own.shape.clone())) }
            </svg>
        </div>
    }
}
