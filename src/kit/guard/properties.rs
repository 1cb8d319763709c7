//! Wraps the properties of a third-party protocol to catch defects in them, and adds a property that reports
//! defects in its nodes.

use super::{CallSite, run_guarded};
use quorate::catalogue::Listed;
use quorate::check::{Property, PropertyState, WellBehaved};
use quorate::model::{PropertySpec, Witness};
use quorate::sim::{Nodes, ObservedStep};
use std::hash::Hasher;
use std::rc::Rc;

pub(super) fn guarded_properties<P: Listed>() -> Vec<Box<dyn Property>> {
    let mut all: Vec<Box<dyn Property>> = vec![Box::new(WellBehaved)];
    for property in (P::DETAILS.properties)() {
        all.push(Box::new(GuardedProperty { description: property.word(), property: Some(property) }));
    }
    all
}

/// A wrapper for one of the protocol's own properties. Checking stops at the first defect in the property or in a node.
struct GuardedProperty {
    description: &'static PropertySpec,
    property: Option<Box<dyn Property>>,
}

impl Property for GuardedProperty {
    fn word(&self) -> &'static PropertySpec {
        self.description
    }

    fn is_of_honest_nodes(&self) -> bool {
        self.property.as_ref().is_none_or(|property| property.is_of_honest_nodes())
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        // A stopped node reports no state, which the property would mistake for data loss.
        let mut property = self.property.take().filter(|_| nodes.inspect(step.node).defect.is_none())?;
        match run_guarded(CallSite::Function(self.description.id), move || {
            (property.observe(nodes, step), property)
        }) {
            Ok((witness, property)) => {
                self.property = Some(property);
                witness
            }
            Err(defect) => Some(Rc::unwrap_or_clone(defect)),
        }
    }
}

impl PropertyState for GuardedProperty {
    fn boxed(&self) -> Box<dyn Property> {
        Box::new(Self {
            description: self.description,
            property: self.property.as_ref().map(|property| property.boxed()),
        })
    }

    fn remember(&self, into: &mut dyn Hasher) {
        self.property.iter().for_each(|property| property.remember(into));
    }
}
