//! The reasons why the operations on an object were not put in order.

use super::zones::Clash;

/// The outcome of an examination that tries no orders, if it finds none.
pub(super) enum NoOrder {
    /// There is no order.
    Never(Why),
    /// Only a search can tell.
    Unknown,
}

/// The known reasons why there is no order.
#[derive(Clone, Debug, Default)]
pub(super) struct Why {
    /// The operation whose return makes an order impossible.
    pub(super) stuck: Option<u32>,
    /// Some operations that contradict each other, this one included.
    pub(super) clash: Option<Clash>,
    /// The number of first returns for which an order was found during the search.
    pub(super) deepest: u32,
}

impl Why {
    /// An answer that contradicts another operation, or can never be given.
    pub(super) fn clash(stuck: u32, other: Option<u32>) -> Self {
        Self { stuck: Some(stuck), clash: Some(other.into_iter().chain([stuck]).collect()), deepest: 0 }
    }
}
