//! Remembers how a document has put its quorums, so that it means the same when another field is varied.

/// The phases whose threshold a document has written although it is the usual one, and those whose rule is `dual`.
/// This does not change the run, so all values are equal.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct AsWritten {
    /// A bit for each phase, by its index.
    pub(super) thresholds: u8,
    pub(super) duals: u8,
}

impl PartialEq for AsWritten {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
