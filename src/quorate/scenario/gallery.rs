//! The gallery of built-in scenarios. Levels, exercises and sandboxes are not listed in it, but can also be loaded by name.

use super::format::document::SCRIPT_READERS;
use super::{Scenario, exercises, from_json, to_json};
use crate::catalogue::{Entry, PROTOCOLS};
use crate::model::Lang;
use std::sync::OnceLock;

type NamedScenario = (&'static str, Scenario);

static GALLERY: OnceLock<Vec<NamedScenario>> = OnceLock::new();

/// Returns every built-in scenario with its name, in menu order. The files are parsed only once.
///
/// Invalid files are skipped. A test ensures that there are none.
#[must_use]
pub fn gallery() -> &'static [(&'static str, Scenario)] {
    // In a code-split page, the gallery is empty until all protocols are loaded.
    if !PROTOCOLS.iter().all(Entry::is_fully_loaded) {
        return &[];
    }
    GALLERY.get_or_init(|| documents().filter_map(|(id, text)| Some((id, from_json(text).ok()?))).collect())
}

/// Returns the one line that says what a gallery scenario teaches. The lines are not part of the scenarios, because
/// students' work is keyed by a scenario's text.
#[must_use]
pub fn gallery_summary(id: &str, lang: Lang) -> Option<&'static str> {
    let mut lines = include_str!("summaries.list").lines();
    let (en, zh) = lines.find_map(|line| line.strip_prefix(id)?.strip_prefix(" | ")?.split_once(" | "))?;
    Some(if lang == Lang::Zh { zh } else { en })
}

/// Returns the name and JSON text of every gallery scenario.
pub(super) fn documents() -> impl Iterator<Item = (&'static str, &'static str)> {
    PROTOCOLS.iter().filter_map(Entry::details).flat_map(|details| details.scenarios).copied()
}

/// Returns the JSON text of a gallery scenario or a level.
pub(super) fn document(id: &str) -> Option<&'static str> {
    documents().chain(super::levels::documents()).find(|(known, _)| *known == id).map(|(_, text)| text)
}

/// Parses only the scenario with this name, which is faster than building the whole gallery.
#[must_use]
pub fn read(id: &str) -> Option<Scenario> {
    let Some(text) = document(id) else {
        return super::sandbox::find_by_name(id).or_else(|| (SCRIPT_READERS.get()?.read_exercise)(id));
    };
    from_json(text).ok().map(|scenario| Scenario { id: id.to_owned(), ..scenario })
}

/// Looks up a scenario by name in the cached gallery.
#[must_use]
pub fn find(id: &str) -> Option<&'static Scenario> {
    gallery()
        .iter()
        .find(|(known, _)| *known == id)
        .map(|(_, scenario)| scenario)
        .or_else(|| exercises::find(id))
}

impl Scenario {
    /// Returns whether this is exactly the built-in scenario that its ID names.
    pub(crate) fn is_built_in(&self) -> bool {
        read(&self.id).is_some_and(|original| to_json(&original) == to_json(self))
    }
}
