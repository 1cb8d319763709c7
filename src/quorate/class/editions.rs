//! The editions of gallery lessons that earlier releases had, so that answers to them can still be graded.
//!
//! `editions.jsonl` has the run and the goals of each. Add a line when the run of a released lesson changes.

use crate::scenario::{Scenario, find, from_json};

const EDITIONS: &str = include_str!("editions.jsonl");

/// The earlier editions of a lesson; none unless it is one of the gallery, unchanged.
pub(super) fn earlier(lesson: &Scenario) -> Vec<Scenario> {
    if find(&lesson.id) != Some(lesson) {
        return Vec::new();
    }
    EDITIONS
        .lines()
        .filter_map(|line| from_json(line).ok())
        .filter(|edition| edition.id == lesson.id)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::graded;

    #[test]
    fn each_goal_of_an_edition_can_still_be_reached() {
        for line in EDITIONS.lines() {
            let edition = from_json(line).expect("a scenario");
            assert!(earlier(find(&edition.id).expect("a lesson of the gallery")).contains(&edition));
            for (place, (_, goal)) in edition.goals().enumerate() {
                let answer = edition.solved(goal).expect("a scenario");
                assert!(graded(&edition, &answer)[place], "{}: goal {place}", edition.id);
            }
        }
    }
}
