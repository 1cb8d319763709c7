//! No node is stopped by a defect in its own code.

use super::Property;
use crate::model::{PropertySpec, Witness};
use crate::sim::{Nodes, ObservedStep};

/// Reports a [defect](crate::model::Inspection::defect), such as a panic or an infinite loop, that was caught in a
/// node's code.
#[derive(Clone, Debug, Default, Hash)]
pub struct WellBehaved;

impl Property for WellBehaved {
    fn word(&self) -> &'static PropertySpec {
        &PropertySpec {
            id: "well-behaved",
            name: text!("Well-behaved code"),
            statement: text!(
                "no node fails with an error, loops forever or uses its own source of randomness"
            ),
        }
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        nodes.inspect(step.node).defect.cloned()
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }
}
