//! The editions of gallery lessons that earlier releases had, so that answers to them can still be graded.
//!
//! `editions.jsonl` has each released lesson whose run or tasks have changed since, the newest first.
//! `tests/released/lessons.rs` generates it.

use super::handed::Handed;
use crate::scenario::{Scenario, find, from_json, graded};
use std::collections::BTreeSet;

const EDITIONS: &str = include_str!("editions.jsonl");

/// A vote on the edition that a class has answered. A link names a gallery lesson, but not its release.
pub(super) struct Poll {
    /// Today's lesson and then its earlier editions, each with its votes.
    candidates: Vec<(Scenario, usize)>,
}

impl Poll {
    /// `None` unless the lesson is one of the gallery, unchanged, and has earlier editions.
    pub(super) fn of(lesson: &Scenario) -> Option<Self> {
        if find(&lesson.id) != Some(lesson) {
            return None;
        }
        let earlier = EDITIONS.lines().filter_map(|line| from_json(line).ok());
        let all = std::iter::once(lesson.clone()).chain(earlier.filter(|edition| edition.id == lesson.id));
        let candidates: Vec<_> = all.map(|edition| (edition, 0)).collect();
        (candidates.len() > 1).then_some(Self { candidates })
    }

    /// Counts a person's vote for each edition that their links fit best. Editions that differ only in what their goals
    /// claim are told apart by running the links.
    pub(super) fn count(&mut self, links: &[&Handed]) {
        let mut best: Vec<_> = self.candidates.iter_mut().collect();
        for measure in [fit, goals_reached] {
            if best.len() > 1 {
                let scores: Vec<usize> = best.iter().map(|(edition, _)| measure(edition, links)).collect();
                let most = scores.iter().max();
                let mut scores = scores.iter();
                best.retain(|_| scores.next() == most);
            }
        }
        best.into_iter().for_each(|(_, votes)| *votes += 1);
    }

    /// The newest edition with the most votes; `None` if that is today's.
    pub(super) fn earlier_winner(self) -> Option<Scenario> {
        let all = self.candidates.into_iter().enumerate();
        let (place, (edition, _)) = all.rev().max_by_key(|(_, (_, votes))| *votes)?;
        (place > 0).then_some(edition)
    }
}

/// The attempts in some links that answer a lesson, each with the beat of the goal that it names.
fn attempts(lesson: &Scenario, links: &[&Handed]) -> Vec<(Option<usize>, Scenario)> {
    links.iter().filter_map(|link| link.copies(lesson).ok()).flatten().collect()
}

/// A point for each link that answers a lesson, and one for each attempt whose goal allows its changes.
fn fit(lesson: &Scenario, links: &[&Handed]) -> usize {
    let is_allowed = |(meant, copy): &&(Option<usize>, Scenario)| {
        lesson.goals().any(|(beat, goal)| *meant == Some(beat) && lesson.fixed(goal, copy).is_none())
    };
    links.iter().filter(|link| link.check(lesson).is_ok()).count()
        + attempts(lesson, links).iter().filter(is_allowed).count()
}

/// The number of goals that are reached by an attempt that names them, or names none.
fn goals_reached(lesson: &Scenario, links: &[&Handed]) -> usize {
    let mut reached = BTreeSet::new();
    for (meant, copy) in attempts(lesson, links) {
        for ((beat, _), is_reached) in lesson.goals().zip(graded(lesson, &copy)) {
            if is_reached && meant.is_none_or(|meant| meant == beat) {
                reached.insert(beat);
            }
        }
    }
    reached.len()
}
