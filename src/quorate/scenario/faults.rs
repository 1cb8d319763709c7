//! Operations on the faults of a scenario, such as those that treat a site-wide fault as one.

use super::Scenario;
use crate::model::{NodeId, Time};
use crate::sim::{Fault, FaultKind, Shutdown};
use std::ops::Range;

/// Turns a clean shutdown into a plain crash if the same node also crashes at that time.
pub(crate) fn preempt_clean_shutdowns(faults: &mut [Fault]) {
    let crash = |entry: &Fault| {
        matches!(entry.kind, FaultKind::Crash { .. }).then(|| (entry.kind.node(), entry.from))
    };
    for place in 0..faults.len() {
        let preempts = |other: &Fault| {
            other.enabled
                && other.kind.shutdown() != Some(Shutdown::Clean)
                && crash(other) == crash(&faults[place])
        };
        if faults[place].kind.shutdown() == Some(Shutdown::Clean) && faults.iter().any(preempts) {
            faults[place].kind.simplify();
        }
    }
}

impl Scenario {
    /// Returns whether the protocol would still guarantee a property if a node also lost power.
    #[must_use]
    pub fn guarantees_with_power_cut(&self, property: &str) -> bool {
        let kind = FaultKind::Crash { node: NodeId(0), amnesia: false, shutdown: Shutdown::PowerLoss };
        let cut = Fault::new(kind, Time(u64::MAX), None);
        let mut worse = self.clone();
        worse.faults.push(cut);
        worse.promises(property)
    }

    /// Returns the scenario's faults, and then those of its fork if it has one.
    pub(crate) fn fault_lists_mut(&mut self) -> impl Iterator<Item = &mut Vec<Fault>> {
        let fork = self.beside.as_mut().and_then(|beside| beside.fork.as_mut());
        std::iter::once(&mut self.faults).chain(fork.map(|fork| &mut fork.faults))
    }

    /// Returns how many faults at the start of the list form one site-wide fault, or 1 if they do not. Such faults
    /// cover the site's nodes in order and are otherwise identical.
    pub(crate) fn site_fault_len(&self, faults: &[Fault]) -> usize {
        let Some(first) = faults.first() else { return 1 };
        let site =
            first.kind.node().and_then(|node| self.sites.iter().find(|site| site.nodes.contains(node)));
        let is_same = |(node, entry): (NodeId, &Fault)| first.with_kind(first.kind.with_node(node)) == *entry;
        site.filter(|site| site.nodes.len() <= faults.len() && site.nodes.iter().zip(faults).all(is_same))
            .map_or(1, |site| site.nodes.len())
    }

    /// Groups faults as a file lists them, so that a fault of a whole site is one group.
    pub(super) fn fault_groups<'a>(&self, mut faults: &'a [Fault]) -> impl Iterator<Item = &'a [Fault]> {
        std::iter::from_fn(move || {
            faults.first()?;
            faults.split_off(..self.site_fault_len(faults))
        })
    }

    /// Returns the index range of the site-wide fault that includes the fault at `place`, or just that index for
    /// other faults.
    #[must_use]
    pub fn fault_group_range(&self, place: usize) -> Range<usize> {
        let mut start = 0;
        loop {
            let end = start + self.site_fault_len(self.faults.get(start..).unwrap_or_default());
            if place < end {
                return start..end;
            }
            start = end;
        }
    }

    /// Replaces a fault. If only its time window changes, the change applies to the whole site-wide fault.
    pub(crate) fn set_fault(&mut self, place: usize, fault: Fault) {
        let Some(old) = self.faults.get(place) else { return };
        let followers = if old.kind == fault.kind { self.fault_group_range(place) } else { place..place + 1 };
        self.faults[place].kind = fault.kind;
        for own in &mut self.faults[followers] {
            (own.from, own.until) = (fault.from, fault.until);
        }
    }
}
