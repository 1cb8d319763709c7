//! Wraps the properties of a third-party protocol to catch defects in them, and adds a property that reports
//! defects in its nodes.

use super::{Place, attempt};
use quorate::catalogue::Listed;
use quorate::check::{Memory, Property, WellBehaved};
use quorate::model::{PropertyWord, Witness};
use quorate::sim::{Nodes, Step};
use std::hash::Hasher;
use std::rc::Rc;

pub(super) fn of<P: Listed>() -> Vec<Box<dyn Property>> {
    let mut all: Vec<Box<dyn Property>> = vec![Box::new(WellBehaved::default())];
    for property in (P::DETAILS.properties)() {
        all.push(Box::new(Own { word: property.word(), property: Some(property) }));
    }
    all
}

/// A wrapper for one of the protocol's own properties. Checking stops at the first defect in the property or in a node.
struct Own {
    word: &'static PropertyWord,
    property: Option<Box<dyn Property>>,
}

impl Property for Own {
    fn word(&self) -> &'static PropertyWord {
        self.word
    }

    fn is_of_honest_nodes(&self) -> bool {
        self.property.as_ref().is_none_or(|property| property.is_of_honest_nodes())
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>) -> Option<Witness> {
        // A stopped node reports no state, which the property would mistake for data loss.
        let mut property = self.property.take().filter(|_| nodes.inspect(step.node).defect.is_none())?;
        match attempt(Place::Code(self.word.id), move || (property.observe(nodes, step), property)) {
            Ok((witness, property)) => {
                self.property = Some(property);
                witness
            }
            Err(defect) => Some(Rc::unwrap_or_clone(defect)),
        }
    }
}

impl Memory for Own {
    fn boxed(&self) -> Box<dyn Property> {
        Box::new(Self { word: self.word, property: self.property.as_ref().map(|property| property.boxed()) })
    }

    fn remember(&self, into: &mut dyn Hasher) {
        self.property.iter().for_each(|property| property.remember(into));
    }
}
