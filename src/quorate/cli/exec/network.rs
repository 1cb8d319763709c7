//! Decides whether and when each message arrives, based on the scenario's delays and the active faults.

use crate::model::{NodeId, NodeSet, Span, Time};
use crate::sim::{ActiveFaults, Fault, FaultKind, Plan, RandomSource, RandomStream, TransitOutcome};
use std::collections::{BTreeMap, BTreeSet};

/// A directed network link, as a (sender, recipient) pair.
pub(super) type Link = (NodeId, NodeId);

#[derive(Clone, Copy)]
pub(super) struct DeliveryOutcome {
    /// The time at which the message arrives or is lost.
    pub at: Time,
    pub is_lost: bool,
}

pub(super) struct EmulatedNetwork<'a> {
    plan: &'a Plan,
    node_count: usize,
    pub faults: Vec<Fault>,
    pub active_faults: ActiveFaults,
    active_fault_indices: BTreeSet<u16>,
    rng: RandomStream,
    last_arrivals: BTreeMap<Link, Time>,
}

impl<'a> EmulatedNetwork<'a> {
    pub(crate) fn new(plan: &'a Plan, node_count: usize) -> Self {
        let (active_faults, rng) =
            (ActiveFaults::new(node_count), RandomStream::of(plan.seed, RandomSource::Link, 0, 0));
        Self {
            plan,
            node_count,
            faults: plan.faults.clone(),
            active_faults,
            active_fault_indices: BTreeSet::new(),
            rng,
            last_arrivals: BTreeMap::new(),
        }
    }

    /// Opens or closes a fault.
    pub(crate) fn set_fault_active(&mut self, fault: u16, is_active: bool) {
        self.active_faults.set_active(&self.faults, fault, is_active);
        if is_active {
            self.active_fault_indices.insert(fault);
        } else {
            self.active_fault_indices.remove(&fault);
        }
    }

    pub(crate) fn is_fault_free(&self) -> bool {
        self.active_fault_indices.is_empty()
    }

    /// Returns the groups into which the active partitions, combined, split the nodes.
    pub(crate) fn partition_groups(&self) -> Vec<NodeSet> {
        let mut sides = vec![NodeSet::full(self.node_count)];
        for fault in &self.active_fault_indices {
            let FaultKind::Partition { groups } = &self.faults[usize::from(*fault)].kind else {
                continue;
            };
            for group in groups {
                sides = sides.iter().flat_map(|side| [side.and(*group), side.minus(*group)]).collect();
                sides.retain(|side| !side.is_empty());
            }
        }
        sides
    }

    /// Samples the one-way delay between a client and a node.
    pub(crate) fn client_delay(&mut self) -> Span {
        self.plan.network.clients.draw(&mut self.rng)
    }

    /// Returns the delivery outcome of a message, and of its duplicate if the network duplicates it.
    pub(crate) fn send(&mut self, link @ (from, to): Link, now: Time) -> Vec<DeliveryOutcome> {
        if from == to {
            return vec![DeliveryOutcome { at: now, is_lost: false }];
        }
        let delay_distribution = self.plan.link_delay(from, to);
        let transit =
            TransitOutcome::sample(self.plan, &self.active_faults, link, &delay_distribution, &mut self.rng);
        let mut outcome = DeliveryOutcome { at: now + transit.delay, is_lost: transit.loss_reason.is_some() };
        if self.plan.network.fifo {
            let last = self.last_arrivals.entry(link).or_default();
            *last = outcome.at.max(*last);
            outcome.at = *last;
        }
        let duplicate = transit.duplicate_delay.filter(|_| !outcome.is_lost);
        [outcome]
            .into_iter()
            .chain(duplicate.map(|later| DeliveryOutcome { at: outcome.at + later, ..outcome }))
            .collect()
    }
}
