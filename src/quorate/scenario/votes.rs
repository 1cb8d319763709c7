//! Changes weights and thresholds, and says what they mean for every run.
//!
//! A threshold is *pinned* if a document has written it, a person has set it, or it is not the usual one. The others
//! follow the weights.

use super::Scenario;
use crate::model::{NodeId, Spec};
use crate::verdict::{Configuration, Gap};

/// The bit of a phase in [`AsWritten`](super::AsWritten); none for a phase beyond the eighth.
fn bit(phase: usize) -> u8 {
    1_u8.checked_shl(phase as u32).unwrap_or(0)
}

impl Scenario {
    /// Whether the threshold of a phase stays when a weight changes.
    #[doc(hidden)]
    #[must_use]
    pub fn is_pinned(&self, phase: usize) -> bool {
        self.as_written.thresholds & bit(phase) != 0
            || self.thresholds.get(phase) != self.spec().usual(&self.weights).get(phase)
    }

    /// Whether every threshold that another scenario has written is pinned here too.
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

    /// Pins every threshold where it is.
    pub(crate) fn pin_all(&mut self) {
        self.as_written.thresholds = (0..self.thresholds.len()).map(bit).sum();
    }

    /// Gives each phase its usual threshold, which then follows the weights.
    pub(crate) fn unpin(&mut self) {
        self.thresholds = self.spec().usual(&self.weights);
        *self.as_written.pins_mut() = 0;
    }

    /// Sets the weight of a node. Thresholds follow unless they are pinned.
    pub(super) fn weigh(&mut self, node: NodeId, weight: u8) {
        // A pinned threshold may become the usual one by chance, and stays pinned then.
        let pinned: u8 = (0..self.thresholds.len()).filter(|phase| self.is_pinned(*phase)).map(bit).sum();
        let written = std::mem::replace(self.as_written.pins_mut(), pinned);
        self.reweigh(node, weight, |_, phase| written & bit(phase) == 0);
    }

    /// Sets the weight of a node, and returns whether it differs. Where liars are tolerated, a threshold that was the
    /// usual one stays so: two thirds is a share of the stake, not a number.
    pub(crate) fn set_weight(&mut self, node: NodeId, weight: u8) -> bool {
        self.reweigh(node, weight, |spec, _| spec.byzantine.is_some())
    }

    /// Sets a weight. In both protocols, a usual threshold stays usual if its phase `follows`.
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

    /// Whether each key has replicas of its own, among which its quorums are counted.
    #[cfg(feature = "cli")]
    pub(crate) fn has_copies(&self) -> bool {
        self.spec().settings.iter().any(|setting| setting.id == crate::model::COPIES)
    }

    /// The node with the most votes; of several, the first.
    pub(crate) fn heaviest(&self) -> Option<NodeId> {
        self.nodes().rev().max_by_key(|node| self.weights[node.index()])
    }

    /// The heaviest node, if the protocol is meant to tolerate liars and that node alone can fork the log.
    #[doc(hidden)]
    #[must_use]
    pub fn lone_forker(&self) -> Option<NodeId> {
        Configuration::new(self.spec(), vec![self.votes()]).lone_forker()
    }

    /// The first two quorums that must meet and do not, in any group that decides separately.
    #[doc(hidden)]
    #[must_use]
    pub fn gap(&self) -> Option<Gap> {
        Configuration::new(self.spec(), self.rules()).gap()
    }
}
