//! The annotations of a scenario (ID, title, text, claims and story), which describe the run but do not affect it.
//!
//! Annotations are only true of the run that they were written for. An edited copy therefore drops the original's
//! annotations, and keeps those that were written for the copy.

use crate::model::Time;
use crate::scenario::format::document::reset;
use crate::scenario::format::marks::SAID;
use crate::scenario::{Claim, Scenario, Words};

impl Scenario {
    /// Returns a copy without the title, text, claims, story and other annotations.
    #[must_use]
    pub fn unsaid(&self) -> Self {
        let mut unsaid = Self { stagings: Vec::new(), ..self.clone() };
        reset::<SAID>(&mut unsaid, &Self::plain(self.entry, 0));
        if let Some(beside) = &mut unsaid.beside {
            beside.claims.clear();
            beside.fork.iter_mut().for_each(|fork| fork.name.clear());
        }
        unsaid
    }

    /// Updates the annotations after an edit turned `before` into this scenario. The original's annotations are
    /// removed when the run first differs from `original`, and restored when it matches again.
    #[must_use]
    pub fn said_anew(mut self, before: &Self, original: &Self) -> Self {
        // Node names do not affect the run.
        let run = |scenario: &Self| Self { names: Vec::new(), ..scenario.unsaid() };
        let conditions = run(original);
        let (was_apart, is_apart) = (run(before) != conditions, run(&self) != conditions);
        if was_apart && (Self { start: Time(0), handout: None, ..self.clone() }) == original.unsaid() {
            return Self { as_written: self.as_written, ..original.clone() };
        }
        if is_apart && !was_apart {
            let drop = |words: &mut Words, known: &Words| {
                if words == known {
                    *words = Words::default();
                }
            };
            drop(&mut self.title, &original.title);
            drop(&mut self.text, &original.text);
            let claims = std::iter::once(&mut self.claims);
            for claims in claims.chain(self.beside.iter_mut().map(|beside| &mut beside.claims)) {
                claims.retain(|claim| !original.claims().any(|known| known == claim));
            }
            self.story.retain(|beat| !original.story.contains(beat));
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
        self.fit_stagings();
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Lang;
    use crate::scenario::{What, find};

    fn original() -> &'static Scenario {
        find("raft/leader-crash").expect("a scenario of the gallery")
    }

    #[test]
    fn a_changed_copy_bears_nothing_of_its_original() {
        let changed = Scenario { seed: 77, ..original().clone() }.said_anew(original(), original());
        assert_eq!(
            (changed.id.as_str(), changed.title.get(Lang::En), changed.text.get(Lang::Zh)),
            ("", "", "")
        );
        assert!(changed.claims.is_empty() && !original().claims.is_empty());
        let back = Scenario { seed: original().seed, ..changed.clone() }.said_anew(&changed, original());
        assert_eq!(&back, original(), "changed back, it is the original");
    }

    #[test]
    fn what_was_said_of_the_copy_stays() {
        let own = Claim::once(What::Stuck(None));
        let mut named = Scenario { title: Words::new("Mine", ""), ..original().clone() };
        named.claims.push(own);
        let named = named.said_anew(original(), original());
        assert_eq!((named.id.as_str(), &named.text), ("", &original().text), "it is the same run still");
        let copy = Scenario { seed: 77, ..named.clone() }.said_anew(&named, original());
        assert_eq!((copy.title.get(Lang::En), copy.claims.as_slice()), ("Mine", [own].as_slice()));
        let told = Scenario { text: original().text.clone(), ..copy.clone() }.said_anew(&copy, original());
        assert_eq!(told.text, original().text, "who wants the original's words may have them");
        let back = Scenario { seed: original().seed, ..copy.clone() }.said_anew(&copy, original());
        assert_eq!(back.title, copy.title);
    }

    #[test]
    fn words_that_are_taken_out_do_not_come_back() {
        let mute = Scenario { start: original().start, ..original().unsaid() };
        assert_eq!(mute.clone().said_anew(original(), original()), mute);
    }
}
