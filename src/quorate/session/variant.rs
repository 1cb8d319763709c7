//! Titles for edited scenarios in share links. An edited scenario has no title of its own, so it is named after its
//! original.

use super::Session;
use crate::model::said;
use crate::scenario::{LocalizedText, Scenario, TITLE_MAX};
use std::rc::Rc;

/// Returns the original's title with the suffix “(variant)”.
fn variant_title(original: &Scenario) -> LocalizedText {
    LocalizedText::each(|lang| {
        let (title, end) = (original.title.own(lang), said!(lang, "{title} (variant)", title = ""));
        if title.is_empty() || title.ends_with(&end) {
            return title.clone();
        }
        title.chars().take(TITLE_MAX - end.chars().count()).chain(end.chars()).collect()
    })
}

/// Whether a scenario runs the protocol of its original under other conditions.
fn is_variant(scenario: &Scenario, original: &Scenario) -> bool {
    scenario.entry == original.entry && scenario.without_annotations() != original.without_annotations()
}

/// Prepares a scenario for a share link. An edited scenario without a title is named after its original.
#[must_use]
pub fn with_variant_title(scenario: &Scenario, original: &Scenario) -> Scenario {
    let mut titled = scenario.clone();
    if scenario.title == LocalizedText::default() && is_variant(scenario, original) {
        titled.title = variant_title(original);
    }
    titled
}

impl Session {
    /// Sets the original of the open scenario, and removes the title that was generated for its link.
    pub(super) fn set_original(&mut self, original: Scenario) {
        if self.scenario.title == variant_title(&original) && is_variant(&self.scenario, &original) {
            Rc::make_mut(&mut self.scenario).title = LocalizedText::default();
        }
        self.opened_scenario = Rc::new(original);
        self.prepare_comparison(false);
        self.refresh_comparisons(&mut super::compute::start_time_budget(self.clock));
    }
}
