//! Edits weights and thresholds, and analyses the quorums that they define.
//!
//! A threshold is *pinned* if it was set in the file or by the user, or differs from the default. Unpinned
//! thresholds are recomputed when the weights change.

use super::Scenario;
use crate::model::{NodeId, NodeSet, Rule, Spec};
use crate::sim::{PlannedReconfiguration, ReconfigurationMethod};
use crate::verdict::{MissingQuorumOverlap, QuorumConfiguration};

/// Returns the bit mask of a phase in [`QuorumNotation`](super::QuorumNotation), or 0 after the eighth phase.
fn phase_bit(phase: usize) -> u8 {
    1_u8.checked_shl(phase as u32).unwrap_or(0)
}

impl Scenario {
    /// Returns whether a phase's threshold stays fixed when a weight changes.
    #[must_use]
    pub fn is_threshold_pinned(&self, phase: usize) -> bool {
        self.as_written.pinned_phases & phase_bit(phase) != 0
            || self.thresholds.get(phase) != self.spec().default_thresholds(&self.weights).get(phase)
    }

    /// Returns whether every threshold that `other` sets explicitly is also pinned in this scenario.
    pub(crate) const fn keeps_pinned_thresholds_of(&self, other: &Self) -> bool {
        other.as_written.pinned_phases & !self.as_written.pinned_phases == 0
    }

    /// Sets and pins the threshold of a phase, or of all phases.
    pub(super) fn pin_threshold(&mut self, phase: Option<usize>, votes: u32) {
        for place in (0..self.thresholds.len()).filter(|place| phase.is_none_or(|phase| phase == *place)) {
            self.thresholds[place] = votes;
            *self.as_written.pinned_phases_mut() |= phase_bit(place);
        }
    }

    /// Pins every quorum threshold at its current value, so that weight changes no longer recompute it.
    pub(crate) fn pin_all_thresholds(&mut self) {
        self.as_written.pinned_phases = (0..self.thresholds.len()).map(phase_bit).sum();
    }

    /// Resets each threshold to its default, which then follows the weights.
    pub(crate) fn reset_thresholds(&mut self) {
        self.thresholds = self.spec().default_thresholds(&self.weights);
        *self.as_written.pinned_phases_mut() = 0;
    }

    /// Sets a node's weight and recomputes the unpinned thresholds.
    pub(super) fn set_weight_and_update_thresholds(&mut self, node: NodeId, weight: u8) {
        // A pinned threshold stays pinned even if it happens to equal the new default.
        let pinned: u8 =
            (0..self.thresholds.len()).filter(|phase| self.is_threshold_pinned(*phase)).map(phase_bit).sum();
        let written = std::mem::replace(self.as_written.pinned_phases_mut(), pinned);
        self.apply_weight_change(node, weight, |_, phase| written & phase_bit(phase) == 0);
    }

    /// Sets a node's weight and returns whether it changed. Byzantine protocols recompute their default thresholds,
    /// because those are fractions of the total stake.
    pub(crate) fn set_weight(&mut self, node: NodeId, weight: u8) -> bool {
        self.apply_weight_change(node, weight, |spec, _| spec.byzantine.is_some())
    }

    /// Sets a node's weight and returns whether it changed. A default quorum threshold of the main or the compared
    /// protocol is recomputed if `follows` returns true for its phase.
    fn apply_weight_change(
        &mut self,
        node: NodeId,
        weight: u8,
        follows: impl Fn(&Spec, usize) -> bool,
    ) -> bool {
        let before = self.weights.clone();
        let Some(own) = self.weights.get_mut(node.index()) else { return false };
        *own = weight;
        let second = self.beside.as_deref_mut().filter(|beside| beside.fork.is_none());
        let second = second.map(|beside| (beside.entry, &mut beside.thresholds));
        for (entry, thresholds) in second.into_iter().chain([(self.entry, &mut self.thresholds)]) {
            let usual = entry
                .spec
                .default_thresholds(&before)
                .into_iter()
                .zip(entry.spec.default_thresholds(&self.weights));
            for (phase, (threshold, (was, is))) in thresholds.iter_mut().zip(usual).enumerate() {
                if follows(entry.spec, phase) && *threshold == was {
                    *threshold = is;
                }
            }
        }
        self.weights != before
    }

    /// Returns the scenario with the weights and thresholds of `votes` from the start, and without later changes.
    pub(crate) fn starting_with(&self, votes: &Rule) -> Self {
        let (weights, thresholds) = (votes.weights()[..self.weights.len()].to_vec(), votes.thresholds());
        let mut changed = Self { weights, thresholds, changes: Vec::new(), ..self.clone() };
        *changed.as_written.pinned_phases_mut() = 0;
        changed
    }

    /// Returns an old and a new quorum that must overlap but are disjoint after a change by hand. The change is compared
    /// with every earlier rule, because a value that one of them chose must outlast them all.
    pub(crate) fn disjoint_across_change(&self, change: &PlannedReconfiguration) -> Option<[NodeSet; 2]> {
        if change.by != ReconfigurationMethod::Hand {
            return None;
        }
        let new = self.starting_with(&change.rule).rules();
        let earlier = self.changes.iter().rev().filter(|other| other.at < change.at);
        let earlier = earlier.map(|other| self.starting_with(&other.rule).rules());
        earlier
            .chain(std::iter::once_with(|| self.rules()))
            .find_map(|old| {
                old.iter()
                    .zip(&new)
                    .find_map(|(old, new)| crate::verdict::find_missing_overlap(self.spec(), old, new))
            })
            .map(|missing| missing.quorums)
    }

    /// Returns how the protocol changes weights while it runs: through its log if it can, and otherwise by hand.
    pub(crate) fn reconfiguration_method(&self) -> ReconfigurationMethod {
        if self.entry.reconfigures { ReconfigurationMethod::Log } else { ReconfigurationMethod::Hand }
    }

    /// Returns `method` if the protocol has it. Any protocol's weights can be changed by hand.
    pub(super) fn supported_method(&self, method: ReconfigurationMethod) -> ReconfigurationMethod {
        if method == ReconfigurationMethod::Log { self.reconfiguration_method() } else { method }
    }

    /// Returns whether each key has its own replica set, within which quorums are counted.
    #[cfg(feature = "cli")]
    pub(crate) fn has_per_key_replicas(&self) -> bool {
        self.spec().settings.iter().any(|setting| setting.id == crate::model::COPIES)
    }

    /// Returns the first node with the highest weight.
    pub(crate) fn heaviest_node(&self) -> Option<NodeId> {
        self.nodes().rev().max_by_key(|node| self.weights[node.index()])
    }

    /// Returns the heaviest node if the protocol is Byzantine fault tolerant and that node alone can fork the log.
    #[must_use]
    pub fn node_that_can_fork_alone(&self) -> Option<NodeId> {
        QuorumConfiguration::new(self.spec(), vec![self.votes()]).node_able_to_fork_alone()
    }

    /// Returns the first pair of quorums that must overlap but are disjoint, in any voting group.
    #[must_use]
    pub fn find_disjoint_quorums(&self) -> Option<MissingQuorumOverlap> {
        QuorumConfiguration::new(self.spec(), self.rules()).disjoint_quorums()
    }
}
