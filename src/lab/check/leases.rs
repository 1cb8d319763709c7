//! Safety properties of lock leases, which apply while their holders are not paused.

use super::Property;
use super::stall_cause::{actual_disjoint_quorums, last_quorum_of};
use crate::model::{Arg, Lease, NodeId, NodeSet, PropertySpec, Witness};
use crate::quorum::{Phase, check_intersection};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// The name and description of [`LeaseExclusion`].
pub(crate) static LEASE_EXCLUSION: PropertySpec = PropertySpec {
    id: "lease-exclusion",
    name: text!("One lease at a time"),
    statement: text!(
        "no two running nodes hold a valid lease on the same lock at the same time, according to their own \
         clocks"
    ),
};

/// The name and description of [`NoLateWrites`].
pub(crate) static NO_LATE_WRITES: PropertySpec = PropertySpec {
    id: "no-late-writes",
    name: text!("No writes after lease expiry"),
    statement: text!("a node that knows its lease has expired sends no more writes under that lease"),
};

/// No two running nodes hold a lease on the same lock at the same time.
///
/// A paused node cannot observe time passing, so it does not violate this property by resuming with an expired
/// lease. The storage service must handle any writes that the node then sends.
#[derive(Clone, Debug, Default, Hash)]
pub struct LeaseExclusion {
    /// The phase whose quorum grants a lease, or `None` if a leader grants leases.
    acquire_phase: Option<u8>,
}

impl LeaseExclusion {
    /// Creates the property for leases that are granted by any quorum of `phase`.
    #[must_use]
    pub fn by_quorum(phase: Phase) -> Self {
        Self { acquire_phase: u8::try_from(phase).ok() }
    }
}

impl Property for LeaseExclusion {
    fn word(&self) -> &'static PropertySpec {
        &LEASE_EXCLUSION
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        // Compare the lease with the node's current clock, because a node that has just resumed or completed a disk
        // write has not read its clock yet.
        let held = |node: NodeId| nodes.inspect(node).lease.filter(|lease| lease.lasts(nodes.clock(node)));
        let lease = held(step.node)?;
        let (other, theirs) = nodes
            .up()
            .iter()
            .filter(|node| *node != step.node)
            .filter_map(|node| Some((node, held(node)?)))
            .find(|(_, other)| other.key == lease.key)?;
        let quorums = self.acquire_phase.and_then(|phase| {
            let phase = Phase::from(phase);
            actual_disjoint_quorums(
                nodes,
                check_intersection(&nodes.rule_of(step.node), phase, phase).disjoint,
                |all| {
                    last_quorum_of(all, phase, step.node, lease.token).zip(last_quorum_of(
                        all,
                        phase,
                        other,
                        theirs.token,
                    ))
                },
            )
        });
        let mut args = vec![
            ("node", Arg::from(step.node)),
            ("token", Arg::from(lease.token)),
            ("lock", Arg::Key(lease.key)),
            ("other", Arg::from(other)),
            ("theirs", Arg::from(theirs.token)),
        ];
        let text = if let Some((a, b)) = quorums {
            args.extend([("one", Arg::Nodes(a)), ("two", Arg::Nodes(b))]);
            text!(
                "{node} (lease {token}) and {other} (lease {theirs}) both hold lock {lock}. The quorums \
                 ({one}) and ({two}) do not overlap, so no server had to grant the lock twice."
            )
        } else {
            text!(
                "{node} (lease {token}) and {other} (lease {theirs}) both hold lock {lock}. Neither node \
                 is paused, and each lease is still valid according to its holder's clock."
            )
        };
        let nodes = [step.node, other].into_iter().collect::<NodeSet>();
        Some(Witness { text, args, nodes, cells: Vec::new(), quorums })
    }
}

/// A node that knows that its lease has expired sends no more writes under that lease.
///
/// A write does not count if it is sent in the step in which the node first notices the expiry. In that case, the
/// node checked its clock earlier and was then delayed.
#[derive(Clone, Debug, Default, Hash)]
pub struct NoLateWrites {
    /// For each node, the lease that it knows has expired, including the number of writes sent by then.
    expired_leases: BTreeMap<NodeId, Lease>,
}

impl Property for NoLateWrites {
    fn word(&self) -> &'static PropertySpec {
        &NO_LATE_WRITES
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        let Some(lease) = nodes.inspect(step.node).lease.filter(|lease| lease.over) else {
            self.expired_leases.remove(&step.node);
            return None;
        };
        let known = self.expired_leases.insert(step.node, lease)?;
        let is_late = (known.key, known.token) == (lease.key, lease.token) && known.writes < lease.writes;
        is_late.then(|| Witness {
            args: vec![
                ("node", Arg::from(step.node)),
                ("token", Arg::from(lease.token)),
                ("lock", Arg::Key(lease.key)),
            ],
            nodes: NodeSet::only(step.node),
            ..Witness::plain(text!(
                "{node} sent a write although it knew that lease {token} on lock {lock} had expired. \
                 Another client may hold the lock by now."
            ))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, lease};
    use crate::model::{Key, Lang, LocalTime};

    #[test]
    fn two_leases_at_once_are_found_when_the_second_begins() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = LeaseExclusion::default();
        stage.lease(0, lease(1));
        assert_eq!(property.observe(&stage, &stage.step(0, &[])), None);
        stage.lease(0, None);
        stage.lease(1, lease(2));
        assert_eq!(property.observe(&stage, &stage.step(1, &[])), None, "the first has given it back");
        stage.lease(1, Some(Lease { over: true, ..lease(2).unwrap() }));
        stage.lease(2, lease(3));
        assert_eq!(property.observe(&stage, &stage.step(2, &[])), None, "the second knows that it is over");
        stage.lease(1, Some(Lease { until: LocalTime(0), ..lease(2).unwrap() }));
        for node in [1, 2] {
            assert_eq!(
                property.observe(&stage, &stage.step(node, &[])),
                None,
                "it is, and nobody has looked"
            );
        }
        stage.lease(0, lease(4));
        let witness = property.observe(&stage, &stage.step(0, &[])).expect("two at once");
        let said = witness.sentence(Lang::En);
        assert!(said.starts_with("S1 (lease 4) and S3 (lease 3) both hold lock x"), "{said}");
        assert!(!witness.sentence(Lang::Zh).contains('{'));
    }

    #[test]
    fn where_quorums_do_not_meet_two_are_named() {
        let mut stage = FakeCluster::new(&[1; 4], &[2, 2]);
        let mut property = LeaseExclusion::by_quorum(0);
        for node in [0, 3] {
            stage.lease(node, lease(1));
            let witness = property.observe(&stage, &stage.step(node, &[]));
            assert_eq!(witness.is_some_and(|witness| witness.quorums.is_some()), node == 3);
        }
    }

    #[test]
    fn a_write_after_the_end_is_found_and_one_that_was_held_up_is_not() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = NoLateWrites::default();
        for (token, over, writes, fine) in [
            (1, false, 1, true),
            (1, true, 2, true),
            (1, true, 2, true),
            (1, true, 3, false),
            (2, false, 1, true),
            (2, false, 2, true),
            (2, true, 2, true),
            (3, true, 3, true),
        ] {
            let until = LocalTime(9);
            stage.lease(0, Some(Lease { key: Key(0), token, until, over, writes }));
            let witness = property.observe(&stage, &stage.step(0, &[]));
            assert_eq!(witness.is_none(), fine, "{writes} writes under {token}");
        }
    }
}
