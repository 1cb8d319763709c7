//! Edits weights and thresholds, and analyses the quorums that they define.
//!
//! A threshold is *pinned* if it was set in the file or by the user, or differs from the default. Unpinned
//! thresholds are recomputed when the weights change.

use super::Scenario;
use crate::model::{NodeId, Spec};
use crate::verdict::{Configuration, Gap};

/// Returns the bit mask of a phase in [`QuorumNotation`](super::QuorumNotation), or 0 after the eighth phase.
fn bit(phase: usize) -> u8 {
    1_u8.checked_shl(phase as u32).unwrap_or(0)
}

impl Scenario {
    /// Returns whether a phase's threshold stays fixed when a weight changes.
    #[doc(hidden)]
    #[must_use]
    pub fn is_pinned(&self, phase: usize) -> bool {
        self.as_written.thresholds & bit(phase) != 0
            || self.thresholds.get(phase) != self.spec().usual(&self.weights).get(phase)
    }

    /// Returns whether every threshold that `other` sets explicitly is also pinned in this scenario.
    pub(crate) const fn has_pins_of(&self, other: &Self) -> bool {
        other.as_written.thresholds & !self.as_written.thresholds == 0
    }

    /// Sets and pins the threshold of a phase, or of all phases.
    pub(super) fn pin(&mut self, phase: Option<usize>, votes: u32) {
        for place in (0..self.thresholds.len()).filter(|place| phase.is_none_or(|phase| phase == *place)) {
            self.thresholds[place] = votes;
            *self.as_written.pins_mut() |= bit(place);
        }
    }

    /// Pins every quorum threshold at its current value, so that weight changes no longer recompute it.
    pub(crate) fn pin_all(&mut self) {
        self.as_written.thresholds = (0..self.thresholds.len()).map(bit).sum();
    }

    /// Resets each threshold to its default, which then follows the weights.
    pub(crate) fn unpin(&mut self) {
        self.thresholds = self.spec().usual(&self.weights);
        *self.as_written.pins_mut() = 0;
    }

    /// Sets a node's weight and recomputes the unpinned thresholds.
    pub(super) fn weigh(&mut self, node: NodeId, weight: u8) {
        // A pinned threshold stays pinned even if it happens to equal the new default.
        let pinned: u8 = (0..self.thresholds.len()).filter(|phase| self.is_pinned(*phase)).map(bit).sum();
        let written = std::mem::replace(self.as_written.pins_mut(), pinned);
        self.reweigh(node, weight, |_, phase| written & bit(phase) == 0);
    }

    /// Sets a node's weight and returns whether it changed. Byzantine protocols recompute their default thresholds,
    /// because those are fractions of the total stake.
    pub(crate) fn set_weight(&mut self, node: NodeId, weight: u8) -> bool {
        self.reweigh(node, weight, |spec, _| spec.byzantine.is_some())
    }

    /// Sets a node's weight and returns whether it changed. A default quorum threshold of the main or the compared
    /// protocol is recomputed if `follows` returns true for its phase.
    fn reweigh(&mut self, node: NodeId, weight: u8, follows: impl Fn(&Spec, usize) -> bool) -> bool {
        let before = self.weights.clone();
        let Some(own) = self.weights.get_mut(node.index()) else { return false };
        *own = weight;
        let second = self.beside.as_deref_mut().filter(|beside| beside.fork.is_none());
        let second = second.map(|beside| (beside.entry, &mut beside.thresholds));
        for (entry, thresholds) in second.into_iter().chain([(self.entry, &mut self.thresholds)]) {
            let usual = entry.spec.usual(&before).into_iter().zip(entry.spec.usual(&self.weights));
            for (phase, (threshold, (was, is))) in thresholds.iter_mut().zip(usual).enumerate() {
                if follows(entry.spec, phase) && *threshold == was {
                    *threshold = is;
                }
            }
        }
        self.weights != before
    }

    /// Returns whether each key has its own replica set, within which quorums are counted.
    #[cfg(feature = "cli")]
    pub(crate) fn has_copies(&self) -> bool {
        self.spec().settings.iter().any(|setting| setting.id == crate::model::COPIES)
    }

    /// Returns the first node with the highest weight.
    pub(crate) fn heaviest(&self) -> Option<NodeId> {
        self.nodes().rev().max_by_key(|node| self.weights[node.index()])
    }

    /// Returns the heaviest node if the protocol is Byzantine fault tolerant and that node alone can fork the log.
    #[doc(hidden)]
    #[must_use]
    pub fn lone_forker(&self) -> Option<NodeId> {
        Configuration::new(self.spec(), vec![self.votes()]).lone_forker()
    }

    /// Returns the first pair of quorums that must overlap but are disjoint, in any voting group.
    #[doc(hidden)]
    #[must_use]
    pub fn gap(&self) -> Option<Gap> {
        Configuration::new(self.spec(), self.rules()).gap()
    }
}
