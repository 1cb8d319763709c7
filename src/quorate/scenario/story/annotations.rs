//! The annotations of a scenario (ID, title, text, claims and story), which describe the run but do not affect it.
//!
//! Annotations are only true of the run that they were written for. An edited copy therefore drops the original's
//! annotations, and keeps those that were written for the copy.

use crate::model::Time;
use crate::scenario::format::document::reset;
use crate::scenario::format::field_flags::ANNOTATION;
use crate::scenario::{Claim, LocalizedText, Scenario};

impl Scenario {
    /// Returns a copy without the title, text, claims, story and other annotations.
    #[must_use]
    pub fn without_annotations(&self) -> Self {
        let mut unsaid = Self { stagings: Vec::new(), ..self.clone() };
        reset::<ANNOTATION>(&mut unsaid, &Self::plain(self.entry, 0));
        if let Some(beside) = &mut unsaid.beside {
            beside.claims.clear();
            beside.fork.iter_mut().for_each(|fork| fork.name.clear());
        }
        unsaid
    }

    /// Updates the annotations after an edit turned `before` into this scenario. The original's annotations are
    /// removed when the run first differs from `original`, and restored when it matches again.
    #[must_use]
    pub fn with_updated_annotations(mut self, before: &Self, original: &Self) -> Self {
        // Node names do not affect the run.
        let run = |scenario: &Self| Self { names: Vec::new(), ..scenario.without_annotations() };
        let conditions = run(original);
        let (differed_before, differs_now) = (run(before) != conditions, run(&self) != conditions);
        if differed_before
            && (Self { start: Time(0), handout: None, ..self.clone() }) == original.without_annotations()
        {
            return Self { as_written: self.as_written, ..original.clone() };
        }
        if differs_now && !differed_before {
            let drop = |words: &mut LocalizedText, known: &LocalizedText| {
                if words == known {
                    *words = LocalizedText::default();
                }
            };
            drop(&mut self.title, &original.title);
            drop(&mut self.text, &original.text);
            let claims = std::iter::once(&mut self.claims);
            for claims in claims.chain(self.beside.iter_mut().map(|beside| &mut beside.claims)) {
                claims.retain(|claim| !original.claims().any(|known| known == claim));
            }
            self.story.retain(|story_step| !original.story.contains(story_step));
            self.captions.retain(|caption| !original.captions.contains(caption));
            if self.sweep == original.sweep {
                self.sweep = None;
            }
            if self.next == original.next {
                self.next.clear();
            }
            // A programming exercise keeps its handout, because students are expected to edit the code.
            if self.script().is_none() || original.has_tasks() {
                self.handout = None;
            }
        }
        self.named_after(original)
    }

    /// Keeps the original's ID if the two scenarios are otherwise equal, and clears the ID if not.
    #[must_use]
    pub fn named_after(mut self, original: &Self) -> Self {
        self.normalize_presentations();
        self.id.clone_from(&original.id);
        if self != *original {
            self.id.clear();
        }
        self
    }

    /// Returns the claims (expected outcomes) about the main run and about the run that it is compared with.
    fn claims(&self) -> impl Iterator<Item = &Claim> {
        self.claims.iter().chain(self.beside.iter().flat_map(|beside| &beside.claims))
    }
}

/// Method names from earlier releases.
mod compat {
    use super::*;

    impl Scenario {
        #[doc(hidden)]
        #[deprecated = "renamed to `without_annotations`"]
        pub fn unsaid(&self) -> Self {
            self.without_annotations()
        }

        #[doc(hidden)]
        #[deprecated = "renamed to `with_updated_annotations`"]
        pub fn said_anew(self, before: &Self, original: &Self) -> Self {
            self.with_updated_annotations(before, original)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Lang;
    use crate::scenario::{EventPattern, find};

    fn original() -> &'static Scenario {
        find("raft/leader-crash").expect("a scenario of the gallery")
    }

    #[test]
    fn a_changed_copy_bears_nothing_of_its_original() {
        let changed =
            Scenario { seed: 77, ..original().clone() }.with_updated_annotations(original(), original());
        assert_eq!(
            (changed.id.as_str(), changed.title.get(Lang::En), changed.text.get(Lang::Zh)),
            ("", "", "")
        );
        assert!(changed.claims.is_empty() && !original().claims.is_empty());
        let back = Scenario { seed: original().seed, ..changed.clone() }
            .with_updated_annotations(&changed, original());
        assert_eq!(&back, original(), "changed back, it is the original");
    }

    #[test]
    fn what_was_said_of_the_copy_stays() {
        let own = Claim::once(EventPattern::Stuck(None));
        let mut named = Scenario { title: LocalizedText::new("Mine", ""), ..original().clone() };
        named.claims.push(own);
        let named = named.with_updated_annotations(original(), original());
        assert_eq!((named.id.as_str(), &named.text), ("", &original().text), "it is the same run still");
        let copy = Scenario { seed: 77, ..named.clone() }.with_updated_annotations(&named, original());
        assert_eq!((copy.title.get(Lang::En), copy.claims.as_slice()), ("Mine", [own].as_slice()));
        let told = Scenario { text: original().text.clone(), ..copy.clone() }
            .with_updated_annotations(&copy, original());
        assert_eq!(told.text, original().text, "who wants the original's words may have them");
        let back =
            Scenario { seed: original().seed, ..copy.clone() }.with_updated_annotations(&copy, original());
        assert_eq!(back.title, copy.title);
    }

    #[test]
    fn words_that_are_taken_out_do_not_come_back() {
        let mute = Scenario { start: original().start, ..original().without_annotations() };
        assert_eq!(mute.clone().with_updated_annotations(original(), original()), mute);
    }
}
