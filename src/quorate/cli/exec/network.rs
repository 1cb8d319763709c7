//! Decides whether and when each message arrives, based on the scenario's delays and the active faults.

use crate::model::{NodeId, NodeSet, Span, Time};
use crate::sim::{FaultSpec, FaultType, Force, Plan, Stream, Transit, Weather};
use std::collections::{BTreeMap, BTreeSet};

/// A directed network link, as a (sender, recipient) pair.
pub(super) type Link = (NodeId, NodeId);

#[derive(Clone, Copy)]
pub(super) struct Fate {
    /// The time at which the message arrives or is lost.
    pub at: Time,
    pub is_lost: bool,
}

pub(super) struct Network<'a> {
    plan: &'a Plan,
    nodes: usize,
    pub faults: Vec<FaultSpec>,
    pub weather: Weather,
    open: BTreeSet<u16>,
    stream: Stream,
    last_arrivals: BTreeMap<Link, Time>,
}

impl<'a> Network<'a> {
    pub fn new(plan: &'a Plan, nodes: usize) -> Self {
        let (weather, stream) = (Weather::new(nodes), Stream::of(plan.seed, Force::Link, 0, 0));
        Self {
            plan,
            nodes,
            faults: plan.fault_specs(),
            weather,
            open: BTreeSet::new(),
            stream,
            last_arrivals: BTreeMap::new(),
        }
    }

    /// Opens or closes a fault.
    pub fn turn(&mut self, fault: u16, opens: bool) {
        self.weather.set_active(&self.faults, fault, opens);
        if opens {
            self.open.insert(fault);
        } else {
            self.open.remove(&fault);
        }
    }

    pub fn is_calm(&self) -> bool {
        self.open.is_empty()
    }

    /// Returns the groups into which the active partitions, combined, split the nodes.
    pub fn sides(&self) -> Vec<NodeSet> {
        let mut sides = vec![NodeSet::full(self.nodes)];
        for fault in &self.open {
            let FaultType::Partition { groups } = &self.faults[usize::from(*fault)].kind else {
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
    pub fn client_delay(&mut self) -> Span {
        self.plan.network.clients.draw(&mut self.stream)
    }

    /// Returns the delivery outcome of a message, and of its duplicate if the network duplicates it.
    pub fn send(&mut self, link @ (from, to): Link, now: Time) -> Vec<Fate> {
        if from == to {
            return vec![Fate { at: now, is_lost: false }];
        }
        let law = self.plan.link_delay(from, to);
        let transit = Transit::draw(self.plan, &self.weather, link, &law, &mut self.stream);
        let mut fate = Fate { at: now + transit.delay, is_lost: transit.lost.is_some() };
        if self.plan.network.fifo {
            let last = self.last_arrivals.entry(link).or_default();
            *last = fate.at.max(*last);
            fate.at = *last;
        }
        let duplicate = transit.duplicate.filter(|_| !fate.is_lost);
        [fate].into_iter().chain(duplicate.map(|later| Fate { at: fate.at + later, ..fate })).collect()
    }
}
