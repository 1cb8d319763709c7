//! The title of a changed copy in its link. The copy has none of its own, so the link names it after its original.

use super::Session;
use crate::model::said;
use crate::scenario::{Scenario, TITLE_MAX, Words};
use std::rc::Rc;

/// The title for changed copies of a scenario.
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

/// A scenario as it goes into a link: a changed copy without a title is named after its original.
#[must_use]
pub fn titled(scenario: &Scenario, original: &Scenario) -> Scenario {
    let mut titled = scenario.clone();
    if scenario.title == Words::default() && is_variant(scenario, original) {
        titled.title = title(original);
    }
    titled
}

impl Session {
    /// Makes the open scenario a copy of this original, without the title that its link gave it.
    pub(super) fn made_from(&mut self, original: Scenario) {
        if self.scenario.title == title(&original) && is_variant(&self.scenario, &original) {
            Rc::make_mut(&mut self.scenario).title = Words::default();
        }
        self.opened = Rc::new(original);
        self.expect_edit(false);
        self.compare(&mut super::compute::at_once(self.clock));
    }
}
