//! The gallery: the scenarios that come with each protocol. Exercises and sandboxes are not in it, but are read by name too.

use super::format::document::SCRIPT_READERS;
use super::{Scenario, exercises, from_json};
use crate::catalogue::{Entry, PROTOCOLS};
use std::sync::OnceLock;

/// A name and the scenario of that name.
type Known = (&'static str, Scenario);

static GALLERY: OnceLock<Vec<Known>> = OnceLock::new();

/// Every scenario of every protocol with its name, in the order of the menus. The documents are read once.
///
/// A document that cannot be read is left out; a test makes sure that all can.
#[must_use]
pub fn gallery() -> &'static [(&'static str, Scenario)] {
    // In a page with parts, the list is empty until it can be complete.
    if !PROTOCOLS.iter().all(Entry::is_complete) {
        return &[];
    }
    GALLERY.get_or_init(|| documents().filter_map(|(id, text)| Some((id, from_json(text).ok()?))).collect())
}

/// The name and text of every document in the gallery.
pub(super) fn documents() -> impl Iterator<Item = (&'static str, &'static str)> {
    PROTOCOLS.iter().filter_map(Entry::details).flat_map(|details| details.scenarios).copied()
}

/// Reads the scenario with this name and no other, which is faster than building the whole gallery.
#[must_use]
pub fn read(id: &str) -> Option<Scenario> {
    let Some((_, text)) = documents().find(|(known, _)| *known == id) else {
        return super::sandbox::named(id).or_else(|| (SCRIPT_READERS.get()?.exercise)(id));
    };
    from_json(text).ok()
}

/// The scenario of this name, from the gallery that is kept in memory.
#[must_use]
pub fn find(id: &str) -> Option<&'static Scenario> {
    gallery()
        .iter()
        .find(|(known, _)| *known == id)
        .map(|(_, scenario)| scenario)
        .or_else(|| exercises::find(id))
}
