//! The reasons why a valid scenario may not run as it reads. `verify` gives such a scenario no verdict.

use super::{LocalizedText, ReaderTask, Scenario, words};
use crate::model::{Lang, Setup, Witness};
use crate::sim::FaultKind;

impl Scenario {
    /// Returns every way in which the run or its texts may differ from what the author wrote.
    #[must_use]
    pub fn warnings(&self) -> Vec<LocalizedText> {
        self.ambiguities().into_iter().map(|ambiguity| ambiguity.cause).chain(self.unused_input()).collect()
    }

    /// Describes the parts of the scenario that have only one reading, but that the run does not follow.
    #[must_use]
    pub fn unused_input(&self) -> Vec<LocalizedText> {
        // A recording is played, and not simulated.
        if self.recording.is_some() {
            return Vec::new();
        }
        let of_run = |run: &Self| {
            let ignored = run.ignored_setup().map(|why| LocalizedText::each(|lang| why.sentence(lang)));
            ignored.into_iter().chain(run.warn_inexact_stall())
        };
        let mut all: Vec<_> = of_run(self).collect();
        for why in self.swapped().iter().flat_map(of_run) {
            all.push(words!("`beside`: {why}", why));
        }
        all.extend(self.warn_unused_role_name().into_iter().chain(self.warn_unused_values()));
        all
    }

    /// Says which weights or settings the protocol cannot use.
    #[must_use]
    pub fn ignored_setup(&self) -> Option<Witness> {
        let ignored = self.entry.details()?.ignored_setup?;
        let mut rules =
            std::iter::once(self.rule()).chain(self.changes.iter().map(|change| change.rule.clone()));
        rules.find_map(|rule| ignored(&Setup::new(&rule, &self.topology(), &self.settings)))
    }

    fn warn_inexact_stall(&self) -> Option<LocalizedText> {
        let warn = self.entry.details()?.stall_warning?;
        let mut stalls = self.faults.iter().filter(|fault| matches!(fault.kind, FaultKind::DiskStall { .. }));
        let difference = LocalizedText::from(
            stalls.find_map(|stall| warn(&self.plan(), &self.settings_at(stall.from), stall))?,
        );
        Some(words!("`faults` has a disk stall that Quorate cannot model exactly. {difference}", difference))
    }

    fn warn_unused_role_name(&self) -> Option<LocalizedText> {
        let (terms, second) = (&self.vocabulary.terminology, self.swapped());
        let is_missing =
            |role: usize| second.iter().chain([self]).all(|run| run.renamable_roles()[role].is_none());
        let all = [("leader", &terms.leader), ("follower", &terms.follower), ("holder", &terms.holder)];
        let (_, (field, _)) = all
            .into_iter()
            .enumerate()
            .find(|(role, (_, word))| !word.get(Lang::En).is_empty() && is_missing(*role))?;
        Some(words!("`words.{field}` has no effect because this protocol has no such role.", field))
    }

    fn warn_unused_values(&self) -> Option<LocalizedText> {
        self.clients.iter().zip(&self.vocabulary.clients).enumerate().find_map(|(index, (plan, names))| {
            let value = names.values.get(plan.limit? as usize)?.as_str();
            Some(words!("`clients[{index}]` reaches its `limit` before it writes “{value}”.", index, value))
        })
    }

    /// Returns the author's texts, grouped by the field that contains them. The first text of a story step is its
    /// caption.
    pub(super) fn authored_texts(&self) -> Vec<(String, Vec<&LocalizedText>)> {
        let mut all = vec![("title".to_owned(), vec![&self.title]), ("text".to_owned(), vec![&self.text])];
        for (index, story_step) in self.story.iter().enumerate() {
            let mut texts = vec![&story_step.say, &story_step.more];
            match &story_step.task {
                ReaderTask::Listen => {}
                ReaderTask::Answer(question) => {
                    texts.extend(question.answers.iter().map(|(say, _)| say).chain([&question.then]))
                }
                ReaderTask::Reach(goal) => texts.extend([&goal.hint, &goal.why]),
            }
            all.push((format!("story[{index}]"), texts));
        }
        for (index, caption) in self.captions.iter().enumerate() {
            let texts = caption.say.iter().chain([&caption.label, &caption.name]);
            all.push((format!("captions[{index}]"), texts.collect()));
        }
        all
    }
}
