//! The plus and minus buttons for each node's weight. They are evenly spaced in node order so that they stay under
//! the pointer as the bar's segments change. Keyboard users adjust the segments directly. In the Details view,
//! a weight can also be typed.

use super::bar::VotesBarView;
use crate::controls::NumberBox;
use crate::controls::stepper::render_step_buttons;
use crate::host::Host;
use crate::words::{WEIGHT_OF, localize};
use quorate::model::NodeId;
use quorate::quorum::WEIGHT_MAX;
use quorate::scenario::Parameter;
use quorate::session::{Command, Edit};
use std::rc::Rc;
use yew::prelude::*;

/// The width of the pair of minus and plus buttons that change one node's weight.
const STEPPER_WIDTH_PX: f64 = 52.0;

impl VotesBarView<'_> {
    /// Renders the buttons for all nodes, or for one node if there is too little room. The Details view has more rows.
    pub(super) fn render_steppers(&self) -> Html {
        if self.host.read(|own| (own.has_fault_limit() || own.has_opponent()) && !own.may_edit("weights")) {
            return Html::default();
        }
        let is_detailed = !self.host.is_narrated();
        let has_room = is_detailed || self.nodes.len() as f64 * STEPPER_WIDTH_PX <= self.width;
        let chosen = self.focused_node.filter(|node| self.nodes.contains(*node)).or(self.nodes.iter().next());
        let stepper = |node: NodeId| {
            let (host, weight) = (self.host.clone(), self.quorum_rule.weight_of(node).0);
            let ([_, fewer, more], name) =
                (host.weight_control_labels(node, self.lang), host.node_name(node));
            let lazy = host.lazy().filter(|_| is_detailed);
            let input = lazy.map(|lazy| (lazy.render_weight_input)(&host, node, weight));
            let gestures = Rc::clone(self.gestures);
            let on_step = Callback::from(move |by: i32| {
                host.set_active_parameter(Parameter::Weight(node), false);
                // The session adds to its own value, because an earlier click may not have been rendered yet.
                let edit = Edit::Adjust(Parameter::Weight(node), by.into());
                host.perform(Command::edit(edit, Some(gestures.current_id())));
            });
            let [fewer, more] =
                render_step_buttons(weight, 0..=WEIGHT_MAX.into(), [fewer, more], false, &on_step);
            html! { <div key={node.index()}>{ fewer }{ more }<span aria-hidden={input.is_none().then_some("true")}><span>{ name }</span>{ ": " }if let Some(input) = input { { input } } else { <b>{ weight }</b> }</span></div> }
        };
        let shown = self.nodes.iter().filter(|node| has_room || Some(*node) == chosen);
        html! { <div class="votes-steps">{ for shown.map(stepper) }</div> }
    }
}

/// Renders the field in which a node's weight is typed. This function is loaded lazily.
pub(crate) fn render_weight_input(host: &Host, node: NodeId, weight: u32) -> Html {
    let (label, host) = (localize(WEIGHT_OF, host.lang(), &[("node", &host.node_name(node))]), host.clone());
    let on_change = move |weight: Option<f64>| {
        if let Some(weight) = weight {
            host.set_active_parameter(Parameter::Weight(node), false);
            host.set_parameter(Parameter::Weight(node), weight as u64, None);
        }
    };
    html! { <NumberBox {label} value={f64::from(weight)} min={0.0} max={f64::from(WEIGHT_MAX)} {on_change} /> }
}
