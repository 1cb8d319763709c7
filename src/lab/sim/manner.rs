//! The manners of faults. A [`Fault`] has no place for one, so it is found by the fault's node and start.

use super::faults::{Fault, FaultKind};
use super::plan::Plan;
use crate::model::{Manner, Manners};

impl Manners {
    /// The manner of a fault.
    #[must_use]
    pub fn of(&self, fault: &Fault) -> Manner {
        match fault.kind {
            FaultKind::Crash { node, .. } if self.clean.contains(&(node, fault.from)) => Manner::Clean,
            FaultKind::Crash { .. }
            | FaultKind::Pause { .. }
            | FaultKind::Partition { .. }
            | FaultKind::Cut { .. }
            | FaultKind::Slow { .. }
            | FaultKind::Loss { .. }
            | FaultKind::Jump { .. } => Manner::Plain,
        }
    }

    /// Gives a manner to a fault, and to all of its kind with the same node and start. A plain one needs no entry,
    /// and one that does not suit the kind gets none.
    pub fn insert(&mut self, fault: &Fault, manner: Manner) {
        match manner {
            Manner::Plain => {}
            Manner::Clean => {
                if let FaultKind::Crash { node, .. } = fault.kind
                    && let Err(place) = self.clean.binary_search(&(node, fault.from))
                {
                    self.clean.insert(place, (node, fault.from));
                }
            }
        }
    }
}

impl Plan {
    /// The manner of one of the plan's faults.
    #[must_use]
    pub fn manner(&self, fault: &Fault) -> Manner {
        self.rule.topology().manners().of(fault)
    }
}
