//! Records how a scenario file specified its quorums, so that they keep their meaning when another field is varied.

/// Records which phases have an explicitly set (pinned) threshold, even one that equals the default, and which have
/// the quorum rule `dual`. This does not affect the run, so all values compare equal.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct AsWritten {
    /// A bit mask of the phases whose quorum thresholds are pinned, so that weight changes do not recompute them.
    pub(super) thresholds: u8,
    pub(super) duals: u8,
    /// The bit mask of phases with pinned thresholds in the second run of a comparison, or `None` if it equals the
    /// first run's.
    pub(super) second: Option<u8>,
}

impl AsWritten {
    /// Returns a copy with the pinned phases of the two compared runs swapped.
    pub(super) fn swapped(self) -> Self {
        Self { thresholds: self.second.unwrap_or(self.thresholds), second: Some(self.thresholds), ..self }
    }

    /// Returns the first run's bit mask of phases with pinned thresholds for editing, without affecting the run
    /// that it is compared with.
    pub(super) fn pins_mut(&mut self) -> &mut u8 {
        self.second.get_or_insert(self.thresholds);
        &mut self.thresholds
    }
}

impl PartialEq for AsWritten {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
