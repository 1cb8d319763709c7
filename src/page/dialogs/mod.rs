//! The dialogs for the gallery, sharing, comparisons and searches.

pub(crate) mod compare;
pub(crate) mod embed;
pub(crate) mod explore;
pub(crate) mod find;
pub(crate) mod gallery;
pub(crate) mod history_check;
pub(crate) mod levels;
pub(crate) mod search;
pub(crate) mod share;
pub(crate) mod steps;
pub(crate) mod sweep;
