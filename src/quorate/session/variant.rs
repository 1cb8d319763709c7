//! Titles for edited scenarios in share links. An edited scenario has no title of its own, so it is named after its
//! original.

use super::Session;
use crate::model::said;
use crate::scenario::{Scenario, TITLE_MAX, Words};
use std::rc::Rc;

/// Returns the original's title with the suffix “(variant)”.
fn title(original: &Scenario) -> Words {
    Words::each(|lang| {
        let (title, end) = (original.title.own(lang), said!(lang, "{title} (variant)", title = ""));
        if title.is_empty() || title.ends_with(&end) {
            return title.clone();
        }
        title.chars().take(TITLE_MAX - end.chars().count()).chain(end.chars()).collect()
    })
}

/// Whether a scenario runs the protocol of its original under other conditions.
fn is_variant(scenario: &Scenario, original: &Scenario) -> bool {
    scenario.entry == original.entry && scenario.unsaid() != original.unsaid()
}

/// Prepares a scenario for a share link. An edited scenario without a title is named after its original.
#[must_use]
pub fn titled(scenario: &Scenario, original: &Scenario) -> Scenario {
    let mut titled = scenario.clone();
    if scenario.title == Words::default() && is_variant(scenario, original) {
        titled.title = title(original);
    }
    titled
}

impl Session {
    /// Sets the original of the open scenario, and removes the title that was generated for its link.
    pub(super) fn made_from(&mut self, original: Scenario) {
        if self.scenario.title == title(&original) && is_variant(&self.scenario, &original) {
            Rc::make_mut(&mut self.scenario).title = Words::default();
        }
        self.opened = Rc::new(original);
        self.expect_edit(false);
        self.compare(&mut super::compute::at_once(self.clock));
    }
}
