//! The buttons for the votes of each node, below its part of the bar. The keyboard has the part instead.

use super::bar::Bar;
use crate::controls::stepper::steps;
use quorate::draw::round;
use quorate::model::NodeId;
use quorate::quorum::WEIGHT_MAX;
use quorate::scenario::Parameter;
use yew::prelude::*;

/// The width of a node's buttons in px, without and with its name between them.
const WIDTHS: [f64; 2] = [50.0, 68.0];

/// A node, and the start and the width of its part, in per cent of the bar.
type Part = (NodeId, f64, f64);

/// The centres of the parts, moved apart by at least `gap`.
fn spread(parts: &[Part], gap: f64) -> Vec<f64> {
    let mut least = gap / 2.0;
    let centre = |(index, (_, start, width)): (usize, &Part)| {
        let centre = (start + width / 2.0).min(100.0 - gap * ((parts.len() - index) as f64 - 0.5)).max(least);
        least = centre + gap;
        centre
    };
    parts.iter().enumerate().map(centre).collect()
}

impl Bar<'_> {
    /// Buttons that do not fit below their parts are named. Where there is no room for all, those of one node are shown.
    pub(super) fn steppers(&self, mut parts: Vec<Part>) -> Html {
        parts.sort_by_cached_key(|(_, start, _)| (start * 100.0) as u64);
        // The bar's width is 0 until it has been measured. The buttons must stay inside it even then.
        let [plain, named] = WIDTHS.map(|width| 100.0 * width / self.width.max(width));
        let is_below =
            |(centre, (_, start, width)): (f64, &Part)| (centre - start - width / 2.0).abs() <= width / 4.0;
        let has_names = !spread(&parts, plain).into_iter().zip(&parts).all(is_below);
        if has_names && parts.len() as f64 * named > 100.0 {
            let chosen = parts.iter().find(|(node, ..)| Some(*node) == self.handled).or(parts.first());
            parts = Vec::from_iter(chosen.copied());
        }
        let centres = spread(&parts, if has_names { named } else { plain });
        let stepper = |(&(node, ..), centre): (&Part, f64)| {
            let (host, weight) = (self.host.clone(), self.rule.weight_of(node).0);
            let ([_, fewer, more], name) =
                (host.weight_names(node, self.lang), has_names.then(|| host.name(node)));
            let on_step = Callback::from(move |to: u32| {
                host.handle(Parameter::Weight(node), false);
                // An earlier press may not be shown yet.
                let now = host.value(Parameter::Weight(node)).unwrap_or(0);
                host.set(Parameter::Weight(node), (now + u64::from(to)).saturating_sub(weight.into()), None);
            });
            let [fewer, more] = steps(weight, 0..=WEIGHT_MAX.into(), [fewer, more], false, &on_step);
            html! { <Placed key={node.index()} centre={round(centre) + "%"}>{ fewer }<span aria-hidden="true">{ name }</span>{ more }</Placed> }
        };
        // An element that is moved in the document would jump away from the pointer at once.
        let placed =
            (0..self.rule.nodes()).filter_map(|node| parts.iter().position(|part| part.0.index() == node));
        html! { <div class="votes-steps">{ for placed.map(|index| stepper((&parts[index], centres[index]))) }</div> }
    }
}

#[derive(PartialEq, Properties)]
struct PlacedProps {
    centre: String,
    children: Html,
}

#[component]
fn Placed(PlacedProps { centre, children }: &PlacedProps) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), centre.clone()), |(node, centre)| {
        crate::platform::dom::set_property(node, "left", centre)
    });
    html! { <div ref={node}>{ children.clone() }</div> }
}
