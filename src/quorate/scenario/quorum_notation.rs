//! Records how a scenario file specified its quorums, so that they keep their meaning when another field is varied.

use super::ambiguity::Omissions;

/// Records which phases have an explicitly set (pinned) threshold, even one that equals the default, and which have
/// the quorum rule `dual`. This does not affect the run, so all values compare equal.
#[derive(Clone, Copy, Debug, Default)]
pub struct QuorumNotation {
    /// A bit mask of the phases whose quorum thresholds are pinned, so that weight changes do not recompute them.
    pub(super) pinned_phases: u8,
    pub(super) dual_rule_phases: u8,
    /// The bit mask of phases with pinned thresholds in the second run of a comparison, or `None` if it equals the
    /// first run's.
    pub(super) second_run_pinned_phases: Option<u8>,
    pub(super) omissions: Omissions,
    /// Whether the scenario is being written as the [key](super::to_key_json) of a student's work.
    pub(super) is_key: bool,
}

impl QuorumNotation {
    /// Returns a copy with the pinned phases of the two compared runs swapped.
    pub(super) fn swapped(self) -> Self {
        Self {
            pinned_phases: self.second_run_pinned_phases.unwrap_or(self.pinned_phases),
            second_run_pinned_phases: Some(self.pinned_phases),
            omissions: self.omissions.swapped(),
            ..self
        }
    }

    /// Returns the first run's bit mask of phases with pinned thresholds for editing, without affecting the run
    /// that it is compared with.
    pub(super) fn pinned_phases_mut(&mut self) -> &mut u8 {
        self.second_run_pinned_phases.get_or_insert(self.pinned_phases);
        &mut self.pinned_phases
    }
}

impl PartialEq for QuorumNotation {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
