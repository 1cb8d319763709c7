//! Items that Quorate no longer uses, kept for programs that do.

use super::{LocalizedText, Scenario};
use crate::model::Lang;

/// The size of a document above which its solutions were not checked on reading.
#[deprecated = "no solution is checked on reading: see `Scenario::invalid_solution`"]
pub const SOLVED_MAX: usize = 12 * 1024;

/// Reads the gallery, and returns `false`: no document is left.
#[deprecated = "`gallery` reads all documents on its first use"]
pub fn read_ahead() -> bool {
    _ = super::gallery();
    false
}

/// The fields of a document that determine the run, without `script`.
#[deprecated = "use `EDITABLE_FIELDS`, which can grow"]
pub const OF_RUN: [&str; 15] = *super::EDITABLE_FIELDS.first_chunk().expect("the list only grows");

impl Scenario {
    /// Whether every word of `search` occurs in the scenario's texts, in the name or keywords of its protocol, or in
    /// the name of a property that its claims mention.
    #[deprecated = "the gallery and `quorate list` use a ranked search instead"]
    #[must_use]
    pub fn is_about(&self, search: &str) -> bool {
        let properties = self.claims.iter().filter_map(|claim| claim.what.property());
        let words =
            [&self.title, &self.text].into_iter().chain(self.story.iter().map(|story_step| &story_step.say));
        let mut said = vec![self.id.to_lowercase(), self.entry.keywords.to_lowercase()];
        said.extend(properties.clone().map(|word| word.id.to_lowercase()));
        let names = properties.map(|word| word.name).chain([self.spec().name]).map(LocalizedText::from);
        let words = words.cloned().chain(names);
        said.extend(
            words.flat_map(|words| Lang::ALL.iter().map(move |lang| words.own(*lang).to_lowercase())),
        );
        search
            .to_lowercase()
            .replace('-', " ")
            .split_whitespace()
            .all(|word| said.iter().any(|text| text.contains(word)))
    }
}
