//! Edits to a scenario's text, story and claims, which leave its run unchanged.

use super::set_and_report_change;
use crate::scenario::{
    CLAIMS_MAX, Claim, GOALS_MAX, LINK_MAX, LocalizedText, ReaderTask, STORY_STEPS_MAX, Scenario, StoryStep,
    TEXT_MAX, TITLE_MAX, UnfitPart,
};
use crate::session::changes::EditScope;
use crate::session::reconcile::apply_and_reconcile;
use crate::session::{Applied, GestureId, Rejected, Session, bounds};

/// An edit to a scenario's annotations.
#[derive(Clone, Debug)]
pub enum TextEdit {
    /// Sets the title.
    Title(LocalizedText),
    /// Sets the description, which tells the reader what to look for.
    Text(LocalizedText),
    /// Replaces the claims about the run.
    Claims(Vec<Claim>),
    /// Replaces the story, which then counts as written for the present run.
    Story(Vec<StoryStep>),
    /// Sets the scenario with which the lesson continues.
    Next(String),
    /// Replaces the annotations that an edit has made invalid.
    Unfit(Vec<UnfitPart>),
}

impl TextEdit {
    /// Applies the edit, and returns whether it changed anything.
    fn apply(&self, scenario: &mut Scenario) -> bool {
        match self {
            Self::Title(words) => {
                set_and_report_change(&mut scenario.title, bounds::truncate_text(words, TITLE_MAX))
            }
            Self::Text(words) => {
                set_and_report_change(&mut scenario.text, bounds::truncate_text(words, TEXT_MAX))
            }
            Self::Story(story) => {
                let mut goals = 0;
                let fits = |story_step: &&StoryStep| {
                    goals += usize::from(matches!(story_step.task, ReaderTask::Reach(_)));
                    goals <= GOALS_MAX
                };
                let story: Vec<StoryStep> =
                    story.iter().take(STORY_STEPS_MAX).filter(fits).cloned().collect();
                let differs = std::mem::take(&mut scenario.is_outdated) || scenario.story != story;
                scenario.story = story;
                differs
            }
            Self::Next(next) => {
                next.len() <= LINK_MAX && set_and_report_change(&mut scenario.next, next.clone())
            }
            Self::Claims(claims) => {
                set_and_report_change(&mut scenario.claims, claims.iter().take(CLAIMS_MAX).copied().collect())
            }
            Self::Unfit(parts) => set_and_report_change(&mut scenario.unfit, parts.clone()),
        }
    }
}

impl Session {
    pub(in crate::session) fn edit_text(
        &mut self,
        edit: &TextEdit,
        gesture: Option<GestureId>,
    ) -> Result<Applied, Rejected> {
        // Each of two side-by-side runs has its own claims, but they share the other annotations.
        let side = matches!(edit, TextEdit::Claims(_)).then_some(self.focused_side);
        self.try_edit_with(EditScope::TextOnly, gesture, |before, _| {
            apply_and_reconcile(before, side, true, |scenario| edit.apply(scenario))
        })
    }
}
