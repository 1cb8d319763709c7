//! The user's selection, and how it is preserved across edits.

use super::Side;
use super::fork::faults_on_side;
use crate::model::NodeId;
use crate::scenario::Scenario;
use crate::sim::MessageName;

/// The item that the user has selected for inspection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Selection {
    /// No selection.
    #[default]
    Nothing,
    /// A node.
    Node(NodeId),
    /// A message.
    Message(MessageName),
    /// A fault, by its index in the scenario's list.
    Fault(usize),
    /// A violated property, by its index in the run's list.
    Violation(usize),
    /// A liveness property that missed its deadline, by its index in the run's list.
    Stuck(usize),
}

impl Selection {
    /// The index of the selected fault.
    #[must_use]
    pub const fn fault(self) -> Option<usize> {
        if let Self::Fault(index) = self { Some(index) } else { None }
    }

    /// Maps the selection to an edited scenario. Removed items are deselected, and so are messages and violations,
    /// because they belong to one run.
    pub(super) fn after_edit(self, from: &Scenario, to: &Scenario, side: Side) -> Self {
        match self {
            Self::Node(node) if node.index() < to.instances() => self,
            Self::Fault(index) => {
                index_after_edit(index, faults_on_side(from, side), faults_on_side(to, side))
                    .map_or(Self::Nothing, Self::Fault)
            }
            Self::Nothing | Self::Node(_) | Self::Message(_) | Self::Violation(_) | Self::Stuck(_) => {
                Self::Nothing
            }
        }
    }

    /// Returns the selection to use in another run of the same scenario. Only nodes and faults stay selected.
    pub(super) const fn for_new_run(self) -> Self {
        match self {
            Self::Node(_) | Self::Fault(_) => self,
            Self::Nothing | Self::Message(_) | Self::Violation(_) | Self::Stuck(_) => Self::Nothing,
        }
    }
}

/// Returns the index in `to` of `from[index]`, or `None` if that item was removed. The lists must differ only in
/// one contiguous range.
fn index_after_edit<T: PartialEq>(index: usize, from: &[T], to: &[T]) -> Option<usize> {
    let shorter = from.len().min(to.len());
    let before = from.iter().zip(to).take_while(|(a, b)| a == b).count();
    let after = from.iter().rev().zip(to.iter().rev()).take_while(|(a, b)| a == b).count();
    let after = after.min(shorter - before);
    if index < before {
        Some(index)
    } else if index >= from.len() - after {
        Some(index + to.len() - from.len())
    } else {
        // The item itself was changed, or removed.
        (from.len() == to.len()).then_some(index)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_place_follows_its_thing() {
        let (all, some) = ([1, 2, 3, 4], [1, 3, 4]);
        let there: Vec<_> = (0..4).map(|index| index_after_edit(index, &all, &some)).collect();
        assert_eq!(there, [Some(0), None, Some(1), Some(2)]);
        let back: Vec<_> = (0..3).map(|index| index_after_edit(index, &some, &all)).collect();
        assert_eq!(back, [Some(0), Some(2), Some(3)]);
        assert_eq!(index_after_edit(1, &[1, 2, 3], &[1, 9, 3]), Some(1), "changed in its place");
        assert_eq!(index_after_edit(1, &[7, 7, 7], &[7, 7]), Some(1), "twins are as good as each other");
        assert_eq!(index_after_edit(0, &[1], &[]), None);
    }
}
