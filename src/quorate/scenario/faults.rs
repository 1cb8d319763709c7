//! The faults of a scenario, each with its manner.
//!
//! Manners are stored beside the faults, by node and start. Whatever moves, replaces or removes faults therefore does
//! it to [`FaultEntry`]s, which carry their manners along.

use super::{Planned, Scenario};
use crate::model::{Manner, Manners, NodeId, Time};
use crate::sim::{Fault, FaultKind};
use std::ops::Range;

/// All that a scenario says of one fault.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FaultEntry {
    pub fault: Fault,
    pub enabled: bool,
    pub manner: Manner,
}

impl FaultEntry {
    /// A fault that happens.
    pub(crate) const fn new(fault: Fault, manner: Manner) -> Self {
        Self { fault, enabled: true, manner }
    }

    /// The node that a crash or a pause hits.
    pub(super) const fn victim(&self) -> Option<NodeId> {
        let (FaultKind::Crash { node, .. } | FaultKind::Pause { node }) = self.fault.kind else {
            return None;
        };
        Some(node)
    }

    /// The same crash or pause of another node.
    pub(super) fn hitting(&self, other: NodeId) -> Self {
        let mut entry = self.clone();
        if let FaultKind::Crash { node, .. } | FaultKind::Pause { node } = &mut entry.fault.kind {
            *node = other;
        }
        entry
    }
}

/// Joins faults with their manners.
fn join(faults: &[Planned], manners: &Manners) -> Vec<FaultEntry> {
    let entry = |Planned { fault, enabled }: &Planned| FaultEntry {
        fault: fault.clone(),
        enabled: *enabled,
        manner: manners.of(fault),
    };
    faults.iter().map(entry).collect()
}

/// Splits entries into faults and their manners.
fn split(entries: Vec<FaultEntry>) -> (Vec<Planned>, Manners) {
    let (mut faults, mut manners) = (Vec::new(), Manners::default());
    for FaultEntry { fault, enabled, manner } in entries {
        manners.insert(&fault, manner);
        faults.push(Planned { fault, enabled });
    }
    (faults, manners)
}

impl Scenario {
    /// The manner of one of the scenario's faults.
    #[must_use]
    pub fn manner(&self, fault: &Fault) -> Manner {
        self.manners()[0].of(fault)
    }

    /// Whether a fault is a clean stop.
    #[must_use]
    pub fn is_stop(&self, fault: &Fault) -> bool {
        self.manner(fault) == Manner::Clean
    }

    /// Whether the protocol would still promise a property if a node lost power as well.
    #[doc(hidden)]
    #[must_use]
    pub fn promises_with_power_cut(&self, property: &str) -> bool {
        let kind = FaultKind::Crash { node: NodeId(0), amnesia: false };
        let cut = FaultEntry::new(Fault { kind, from: Time(u64::MAX), until: None }, Manner::PowerCut);
        let mut worse = self.clone();
        worse.edit_faults(|faults| faults.push(cut));
        worse.promises(property)
    }

    /// The faults with their manners.
    pub(crate) fn fault_entries(&self) -> Vec<FaultEntry> {
        join(&self.faults, &self.manners()[0])
    }

    /// Replaces the faults and their manners.
    pub(crate) fn set_faults(&mut self, entries: Vec<FaultEntry>) {
        let mut manners = self.manners();
        (self.faults, manners[0]) = split(entries);
        self.set_manners(manners);
    }

    /// Changes the faults. Each keeps its manner, wherever it moves.
    pub(crate) fn edit_faults(&mut self, change: impl FnOnce(&mut Vec<FaultEntry>)) {
        let mut entries = self.fault_entries();
        change(&mut entries);
        self.set_faults(entries);
    }

    /// The faults of the fork with their manners; empty if there is no fork.
    pub(super) fn fork_entries(&self) -> Vec<FaultEntry> {
        let fork = self.beside.as_ref().and_then(|beside| beside.fork.as_ref());
        join(fork.map_or(&[], |fork| &fork.faults), &self.manners()[1])
    }

    /// Replaces the faults of the fork, if there is one, and their manners.
    pub(crate) fn set_fork_faults(&mut self, entries: Vec<FaultEntry>) {
        let [own, _] = self.manners();
        let mut of_fork = Manners::default();
        if let Some(fork) = self.beside.as_mut().and_then(|beside| beside.fork.as_mut()) {
            (fork.faults, of_fork) = split(entries);
        }
        self.set_manners([own, of_fork]);
    }

    /// Drops the manners of faults that are gone.
    pub(super) fn fit_manners(&mut self) {
        self.set_faults(self.fault_entries());
        self.set_fork_faults(self.fork_entries());
    }

    /// The number of faults at the head of a list that are one fault of a whole site: they follow its nodes in order,
    /// and differ in nothing else. It is 1 if there is no such site.
    pub(super) fn of_one_site(&self, faults: &[FaultEntry]) -> usize {
        let Some(first) = faults.first() else { return 1 };
        let site = first.victim().and_then(|node| self.sites.iter().find(|site| site.nodes.contains(node)));
        let is_same = |(node, entry): (NodeId, &FaultEntry)| first.hitting(node) == *entry;
        site.filter(|site| site.nodes.len() <= faults.len() && site.nodes.iter().zip(faults).all(is_same))
            .map_or(1, |site| site.nodes.len())
    }

    /// The indices of the faults that a document gives as one with the fault at `place`.
    #[must_use]
    pub fn together(&self, place: usize) -> Range<usize> {
        let (entries, mut start) = (self.fault_entries(), 0);
        loop {
            let end = start + self.of_one_site(entries.get(start..).unwrap_or_default());
            if place < end {
                return start..end;
            }
            start = end;
        }
    }

    /// Replaces a fault. If only its window changes, the other faults of its site follow.
    pub(crate) fn set_fault(&mut self, place: usize, fault: Fault) {
        let Some(old) = self.faults.get(place) else { return };
        let followers = if old.fault.kind == fault.kind { self.together(place) } else { place..place + 1 };
        self.edit_faults(|entries| {
            entries[place].fault.kind = fault.kind;
            for FaultEntry { fault: own, .. } in &mut entries[followers] {
                (own.from, own.until) = (fault.from, fault.until);
            }
        });
    }
}
