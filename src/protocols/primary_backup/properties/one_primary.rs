//! At most one primary at a time.

use crate::check::Property;
use crate::model::{Arg, NodeId, NodeSet, PropertySpec, Witness};
use crate::sim::{Nodes, ObservedStep};

/// Checks that no two running nodes act as leader at the same time, even in different epochs. Few protocols
/// guarantee this. Quorum elections only ensure that the older leader cannot commit anything.
#[derive(Clone, Copy, Debug, Hash, Default)]
pub(crate) struct OnePrimary;

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "one-primary",
    name: text!("One primary at a time"),
    statement: text!("at most one running node acts as the primary at any time"),
};

impl Property for OnePrimary {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        if !nodes.inspect(step.node).leads {
            return None;
        }
        let leads = |node: &NodeId| *node != step.node && nodes.inspect(*node).leads;
        let other = nodes.up().iter().find(leads)?;
        Some(Witness {
            args: vec![("one", Arg::from(other)), ("two", Arg::from(step.node))],
            nodes: NodeSet::only(step.node).or(NodeSet::only(other)),
            ..Witness::plain(text!("{one} and {two} are both acting as the primary and serving clients."))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::FakeCluster;

    #[test]
    fn two_at_once_are_one_too_many_in_whatever_epochs() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        stage.leads(0, 1);
        assert_eq!(OnePrimary.observe(&stage, &stage.step(0, &[])), None);
        stage.role(0, 1, false);
        stage.leads(1, 2);
        assert_eq!(OnePrimary.observe(&stage, &stage.step(1, &[])), None);
        stage.leads(2, 5);
        assert!(OnePrimary.observe(&stage, &stage.step(2, &[])).is_some());
    }
}
