//! Zab's names for properties that other protocols have too.

use crate::model::PropertySpec;

/// The ID, name and statement of [`Agreement`](crate::check::Agreement) for protocols that deliver a history
/// (Agreement in Zab, §III-A, and PrefixConsistency in `Zab.tla`).
pub(crate) static PREFIX_CONSISTENCY: PropertySpec = PropertySpec {
    id: "prefix-consistency",
    name: text!("Agreement"),
    statement: text!(
        "for any two servers, the transactions delivered by one are a prefix of those delivered by the \
         other"
    ),
};

/// The ID, name and statement of [`ElectionSafety`](crate::check::ElectionSafety) for Zab (Leadership1 in `Zab.tla`).
pub(crate) static LEADERSHIP: PropertySpec = PropertySpec {
    id: "leadership",
    name: text!("Leadership"),
    statement: text!("each epoch has at most one leader"),
};
