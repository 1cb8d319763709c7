//! No node is stopped by a defect in its own code.

use super::Property;
use crate::model::{PropertyWord, Witness};
use crate::sim::{Nodes, Step};

/// Reports the [defect](crate::model::Inspection::defect) of a node whose code runs under guard.
#[derive(Clone, Debug, Default, Hash)]
#[non_exhaustive]
pub struct WellBehaved;

impl Property for WellBehaved {
    fn word(&self) -> &'static PropertyWord {
        &PropertyWord {
            id: "well-behaved",
            name: text!("Well-behaved code"),
            statement: text!(
                "no node fails with an error, loops forever or uses its own source of randomness"
            ),
        }
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>) -> Option<Witness> {
        nodes.inspect(step.node).defect.cloned()
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }
}
