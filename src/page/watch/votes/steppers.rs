//! The plus and minus buttons for each node's weight. They are evenly spaced in node order so that they stay under
//! the pointer as the bar's segments change. Keyboard users adjust the segments directly.

use super::bar::VotesBarView;
use crate::controls::stepper::render_step_buttons;
use quorate::model::NodeId;
use quorate::quorum::WEIGHT_MAX;
use quorate::scenario::Parameter;
use quorate::session::{Command, Edit};
use std::rc::Rc;
use yew::prelude::*;

/// The width of the pair of minus and plus buttons that change one node's weight.
const STEPPER_WIDTH_PX: f64 = 52.0;

impl VotesBarView<'_> {
    /// Renders the buttons for all nodes, or for one node if there is too little room.
    pub(super) fn render_steppers(&self) -> Html {
        let has_room = self.nodes.len() as f64 * STEPPER_WIDTH_PX <= self.width;
        let chosen = self.focused_node.filter(|node| self.nodes.contains(*node)).or(self.nodes.iter().next());
        let stepper = |node: NodeId| {
            let (host, weight) = (self.host.clone(), self.quorum_rule.weight_of(node).0);
            let ([_, fewer, more], name) =
                (host.weight_control_labels(node, self.lang), host.node_name(node));
            let gestures = Rc::clone(self.gestures);
            let on_step = Callback::from(move |by: i32| {
                host.set_active_parameter(Parameter::Weight(node), false);
                // The session adds to its own value, because an earlier click may not have been rendered yet.
                let edit = Edit::Adjust(Parameter::Weight(node), by.into());
                host.perform(Command::edit(edit, Some(gestures.current_id())));
            });
            let [fewer, more] =
                render_step_buttons(weight, 0..=WEIGHT_MAX.into(), [fewer, more], false, &on_step);
            html! { <div key={node.index()}>{ fewer }{ more }<span aria-hidden="true"><span>{ name }</span>{ ": " }<b>{ weight }</b></span></div> }
        };
        let shown = self.nodes.iter().filter(|node| has_room || Some(*node) == chosen);
        html! { <div class="votes-steps">{ for shown.map(stepper) }</div> }
    }
}
