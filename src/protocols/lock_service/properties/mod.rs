//! Checks that fencing tokens always increase.

use crate::check::Property;
use crate::model::{Arg, Key, Lease, NodeId, NodeSet, Packed, PropertySpec, Witness};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

mod overtaken;

pub(super) use overtaken::StaleTokenHolder;

/// The ID, name and statement of the [`TokensRise`] property.
static TOKENS_RISE: PropertySpec = PropertySpec {
    id: "tokens-rise",
    name: text!("Tokens always increase"),
    statement: text!("each time a lock is granted, its token is higher than all previous tokens"),
};

/// Each grant of a lock has a higher token than all grants before it.
///
/// A node may hear late of its grant, after another node has heard of a later one. So grants to different
/// nodes count as out of order only if they have the same token.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct TokensRise {
    /// The lock and token that each node holds.
    held_locks: BTreeMap<NodeId, (Key, u32)>,
    /// The node that was granted each lock with each token.
    grant_recipients: BTreeMap<(Key, u32), NodeId>,
}

impl Property for TokensRise {
    fn word(&self) -> &'static PropertySpec {
        &TOKENS_RISE
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        let Some(Lease { key, token, .. }) = nodes.inspect(step.node).lease else {
            // If the node holds a lock again, this is a new grant.
            self.held_locks.remove(&step.node);
            return None;
        };
        if self.held_locks.insert(step.node, (key, token)) == Some((key, token)) {
            return None;
        }
        let from_here = self.grant_recipients.range((key, token)..=(key, u32::MAX));
        let mut out_of_order =
            from_here.filter(|((_, other), holder)| *other == token || **holder == step.node);
        let before = out_of_order.next().map(|((_, highest), holder)| (*highest, *holder));
        self.grant_recipients.entry((key, token)).or_insert(step.node);
        before.map(|(highest, holder)| Witness {
            args: vec![
                ("node", Arg::Packed(NodeId::KIND, step.node.pack())),
                ("lock", Arg::Key(key)),
                ("token", Arg::from(token)),
                ("highest", Arg::from(highest)),
                ("other", Arg::Packed(NodeId::KIND, holder.pack())),
            ],
            nodes: [step.node, holder].into_iter().collect::<NodeSet>(),
            ..Witness::plain(text!(
                "{node} was granted lock {lock} with token {token}, although {other} had already received \
                 token {highest} for that lock."
            ))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, lease};

    #[test]
    fn a_token_that_is_given_twice_is_found_whoever_gets_it() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = TokensRise::default();
        for (node, held, fine) in
            [(0, lease(1), true), (0, None, true), (0, lease(2), true), (0, None, true), (0, lease(2), false)]
        {
            stage.lease(node, held);
            assert_eq!(property.observe(&stage, &stage.step(node, &[])).is_none(), fine, "{held:?}");
        }
    }

    #[test]
    fn a_token_that_goes_back_is_found() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = TokensRise::default();
        for (node, token, fine) in
            [(0, 33, true), (1, 34, true), (0, 33, true), (1, 34, true), (2, 33, false), (2, 34, false)]
        {
            stage.lease(node, lease(token));
            let witness = property.observe(&stage, &stage.step(node, &[]));
            assert_eq!(witness.is_none(), fine, "{node} with {token}");
        }
    }
}
