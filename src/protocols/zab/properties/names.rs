//! Zab's names for properties that other protocols have too.

use crate::model::PropertyWord;

/// The names of [`Agreement`](crate::check::Agreement) in protocols that deliver a history (Zab, §III-A: Agreement;
/// `Zab.tla`: PrefixConsistency).
pub static PREFIX_CONSISTENCY: PropertyWord = PropertyWord {
    id: "prefix-consistency",
    name: text!("Agreement"),
    statement: text!(
        "for any two servers, the transactions delivered by one are a prefix of those delivered by the \
         other"
    ),
};

/// The names of [`ElectionSafety`](crate::check::ElectionSafety) in `Zab.tla` (Leadership1).
pub static LEADERSHIP: PropertyWord = PropertyWord {
    id: "leadership",
    name: text!("Leadership"),
    statement: text!("each epoch has at most one leader"),
};
