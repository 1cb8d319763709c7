//! Checks that there is at most one primary component at a time.

use crate::check::Property;
use crate::model::{Arg, Ballot, Inspection, NodeSet, PropertySpec, Witness};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// Checks that each primary component shares a member with its predecessor in epoch order. The predecessor needs
/// all its members to serve clients, so it stops once that member has moved on.
#[derive(Clone, Debug, Hash, Default)]
pub(crate) struct PrimaryChain {
    /// The members of every component that was formed.
    members_by_epoch: BTreeMap<u32, NodeSet>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "primary-chain",
    name: text!("One primary component at a time"),
    statement: text!(
        "primary components form a single sequence in which each component shares a member with the \
         previous one"
    ),
};

impl Property for PrimaryChain {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        let Inspection { epoch, component: own, leads, .. } = nodes.inspect(step.node);
        // The leader is the first to form a component.
        if !leads || self.members_by_epoch.contains_key(&epoch) {
            return None;
        }
        let neighbours =
            [self.members_by_epoch.range(..epoch).next_back(), self.members_by_epoch.range(epoch..).next()];
        let rival = neighbours.into_iter().flatten().find(|(_, members)| members.and(own).is_empty());
        let witness = rival.map(|(other, members)| Witness {
            args: vec![
                ("first", Arg::from(Ballot::from_bits(*other))),
                ("one", Arg::Nodes(*members)),
                ("second", Arg::from(Ballot::from_bits(epoch))),
                ("two", Arg::Nodes(own)),
            ],
            nodes: members.or(own),
            ..Witness::plain(text!(
                "The consecutive primary components of epoch {first} ({one}) and epoch {second} ({two}) \
                 have no member in common, so they can serve clients independently."
            ))
        });
        self.members_by_epoch.insert(epoch, own);
        witness
    }
}
