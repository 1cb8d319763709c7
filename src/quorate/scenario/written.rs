//! Remembers how a document has put its quorums, so that it means the same when another field is varied.

/// The phases whose threshold is pinned even while it is the usual one, and those whose rule is `dual`.
/// This does not change the run, so all values are equal.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct AsWritten {
    /// A bit for each phase, by its index.
    pub(super) thresholds: u8,
    pub(super) duals: u8,
    /// The pinned phases of a second run; `None`: as in the first.
    pub(super) second: Option<u8>,
}

impl AsWritten {
    /// The same, with the two runs exchanged.
    pub(super) fn swapped(self) -> Self {
        Self { thresholds: self.second.unwrap_or(self.thresholds), second: Some(self.thresholds), ..self }
    }

    /// The pinned phases of the first run, to be changed without those of a second.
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
