//! Reads and edits the faults of a scenario as [`FaultSpec`]s.
//!
//! A scenario stores its faults in several released fields. Use [`Scenario::edit_faults`] to keep them consistent.

use super::{Planned, Scenario};
use crate::model::{Manner, Manners, NodeId, Time};
use crate::sim::{Fault, FaultSpec, FaultType, Shutdown};
use std::ops::Range;

fn decode(faults: &[Planned], manners: &Manners, index: usize) -> Option<FaultSpec> {
    let Planned { fault, enabled } = faults.get(index)?;
    let mut spec = manners.decode(fault, faults[..index].iter().map(|planned| &planned.fault));
    spec.enabled = *enabled;
    Some(spec)
}

fn decode_all(faults: &[Planned], manners: &Manners) -> Vec<FaultSpec> {
    (0..faults.len()).filter_map(|index| decode(faults, manners, index)).collect()
}

fn encode(specs: Vec<FaultSpec>) -> (Vec<Planned>, Manners) {
    let (faults, manners) = Manners::encode(&specs);
    let planned = faults.into_iter().zip(specs).map(|(fault, spec)| Planned { fault, enabled: spec.enabled });
    (planned.collect(), manners)
}

/// Turns a clean shutdown into a plain crash if the same node also crashes at that time.
pub(crate) fn preempt_clean_shutdowns(faults: &mut [FaultSpec]) {
    let crash = |entry: &FaultSpec| {
        matches!(entry.kind, FaultType::Crash { .. }).then(|| (entry.kind.node(), entry.from))
    };
    for place in 0..faults.len() {
        let preempts = |other: &FaultSpec| {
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
    /// Returns the variant of a fault, such as a clean shutdown or a power failure.
    #[must_use]
    pub fn manner(&self, fault: &Fault) -> Manner {
        self.manners()[0].of(fault, self.faults.iter().map(|planned| &planned.fault))
    }

    /// Whether a fault is a clean stop.
    #[must_use]
    pub fn is_stop(&self, fault: &Fault) -> bool {
        self.manner(fault) == Manner::Clean
    }

    /// Returns whether the protocol would still guarantee a property if a node also lost power.
    #[doc(hidden)]
    #[must_use]
    pub fn guarantees_with_power_cut(&self, property: &str) -> bool {
        let kind = FaultType::Crash { node: NodeId(0), amnesia: false, shutdown: Shutdown::PowerLoss };
        let cut = FaultSpec::new(kind, Time(u64::MAX), None);
        let mut worse = self.clone();
        worse.edit_faults(|faults| faults.push(cut));
        worse.promises(property)
    }

    /// Returns the manners of the faults in the run, which omits disabled faults.
    pub(super) fn manners_in_run(&self) -> Manners {
        let [stored, _] = self.manners();
        if stored.clean.is_empty() && stored.others.is_empty() {
            return Manners::default();
        }
        let mut faults = decode_all(&self.faults, &stored);
        faults.retain(|fault| fault.enabled);
        if !self.entry.has_agent {
            faults.iter_mut().for_each(|fault| fault.kind.widen_agent_pause());
        }
        Manners::encode(&faults).1
    }

    /// Returns the fault at `index`.
    #[doc(hidden)]
    #[must_use]
    pub fn fault_spec(&self, index: usize) -> Option<FaultSpec> {
        decode(&self.faults, &self.manners()[0], index)
    }

    /// Appends a fault.
    pub(crate) fn push_fault(&mut self, fault: FaultSpec) {
        // The search appends many faults, and those without a manner leave the others' encoding unchanged.
        if fault.kind.manner() == Manner::Plain {
            self.faults.push(Planned { fault: fault.to_released(), enabled: fault.enabled });
        } else {
            self.edit_faults(|faults| faults.push(fault));
        }
    }

    /// Applies the same change to the scenario's faults and to those of its fork.
    pub(crate) fn edit_faults_of_both_runs(&mut self, change: impl Fn(&mut Vec<FaultSpec>)) {
        self.edit_faults(&change);
        let mut of_fork = self.fork_fault_specs();
        change(&mut of_fork);
        self.set_fork_faults(of_fork);
    }

    /// Returns all faults, including disabled ones.
    #[doc(hidden)]
    #[must_use]
    pub fn fault_specs(&self) -> Vec<FaultSpec> {
        decode_all(&self.faults, &self.manners()[0])
    }

    /// Replaces the faults and their manners.
    pub(crate) fn set_faults(&mut self, entries: Vec<FaultSpec>) {
        let mut manners = self.manners();
        (self.faults, manners[0]) = encode(entries);
        self.set_manners(manners);
    }

    /// Changes the faults. Each keeps its manner, wherever it moves.
    pub(crate) fn edit_faults(&mut self, change: impl FnOnce(&mut Vec<FaultSpec>)) {
        let mut entries = self.fault_specs();
        change(&mut entries);
        self.set_faults(entries);
    }

    /// The faults of the fork with their manners; empty if there is no fork.
    pub(crate) fn fork_fault_specs(&self) -> Vec<FaultSpec> {
        let fork = self.beside.as_ref().and_then(|beside| beside.fork.as_ref());
        decode_all(fork.map_or(&[], |fork| &fork.faults), &self.manners()[1])
    }

    /// Replaces the faults of the fork, if there is one, and their manners.
    pub(crate) fn set_fork_faults(&mut self, entries: Vec<FaultSpec>) {
        let [own, _] = self.manners();
        let mut of_fork = Manners::default();
        if let Some(fork) = self.beside.as_mut().and_then(|beside| beside.fork.as_mut()) {
            (fork.faults, of_fork) = encode(entries);
        }
        self.set_manners([own, of_fork]);
    }

    /// Drops the manners of faults that are gone.
    pub(super) fn fit_manners(&mut self) {
        self.set_faults(self.fault_specs());
        self.set_fork_faults(self.fork_fault_specs());
    }

    /// Returns how many faults at the start of the list form one site-wide fault, or 1 if they do not. Such faults
    /// cover the site's nodes in order and are otherwise identical.
    pub(super) fn site_fault_len(&self, faults: &[FaultSpec]) -> usize {
        let Some(first) = faults.first() else { return 1 };
        let site =
            first.kind.node().and_then(|node| self.sites.iter().find(|site| site.nodes.contains(node)));
        let is_same =
            |(node, entry): (NodeId, &FaultSpec)| first.with_kind(first.kind.with_node(node)) == *entry;
        site.filter(|site| site.nodes.len() <= faults.len() && site.nodes.iter().zip(faults).all(is_same))
            .map_or(1, |site| site.nodes.len())
    }

    /// Returns the index range of the site-wide fault that includes the fault at `place`, or just that index for
    /// other faults.
    #[must_use]
    pub fn fault_group_range(&self, place: usize) -> Range<usize> {
        let (entries, mut start) = (self.fault_specs(), 0);
        loop {
            let end = start + self.site_fault_len(entries.get(start..).unwrap_or_default());
            if place < end {
                return start..end;
            }
            start = end;
        }
    }

    /// Replaces a fault. If only its time window changes, the change applies to the whole site-wide fault.
    pub(crate) fn set_fault(&mut self, place: usize, fault: FaultSpec) {
        let Some(old) = self.fault_spec(place) else { return };
        let followers = if old.kind == fault.kind { self.fault_group_range(place) } else { place..place + 1 };
        self.edit_faults(|entries| {
            entries[place].kind = fault.kind;
            for own in &mut entries[followers] {
                (own.from, own.until) = (fault.from, fault.until);
            }
        });
    }
}
