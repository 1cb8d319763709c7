//! The editions of gallery lessons that earlier releases had, so that answers to them can still be graded.
//!
//! `editions.jsonl` has each released lesson whose run or tasks have changed since, the newest first.
//! `tests/released/lessons.rs` generates it.

use super::handed::{Handed, as_graded, has_same_tasks};
use crate::scenario::{Scenario, from_json, graded_if_decided, lesson_of, link_field, read, to_link};
use std::collections::{BTreeMap, BTreeSet};

const EDITIONS: &str = include_str!("editions.jsonl");

/// The lesson from which the run in a link was made: for an attempt at a goal, the edition that sets this goal.
/// `kept` is the one that the browser has stored with the link. It stays if it allows the attempt, which may be unfinished.
#[doc(hidden)]
#[must_use]
pub fn original_of(link: &str, kept: Option<Scenario>) -> Option<Scenario> {
    let is_kept = kept.is_some();
    let lesson = kept.or_else(|| lesson_of(link))?;
    let edition = || {
        let handed = link_field(link, "goal").and_then(|_| Handed::read(link).ok())?;
        let allows = |lesson: &Scenario| allowed(lesson, &[&handed]) > 0;
        if is_kept && allows(&lesson) {
            return None;
        }
        let mut poll = Poll::of(&lesson, false).filter(|poll| poll.is_open)?;
        poll.count(&[&handed]);
        poll.other_winner().filter(allows)
    };
    Some(edition().unwrap_or(lesson))
}

/// A vote on the edition that a class has answered. A link names a gallery lesson, but not its release.
pub(super) struct Poll {
    /// Today's lesson, and then its earlier editions.
    candidates: Vec<Candidate>,
    /// The place of the given lesson, which stands for the edition with its tasks.
    given: usize,
    /// Whether another edition can win. Otherwise the vote only finds the outvoted.
    is_open: bool,
}

struct Candidate {
    lesson: Scenario,
    votes: usize,
    /// The votes of people without a telling link. A mistake may fit another edition by chance, so these count
    /// only if nobody else votes.
    guesses: usize,
    /// The number of goals that each person reaches, in the order of their votes.
    reached: Vec<usize>,
    /// The goals that each copy reaches, by its link: many students make the same one.
    known: BTreeMap<String, Vec<bool>>,
}

impl Poll {
    /// `None` unless the lesson has the tasks of a gallery lesson with several editions. A teacher's own copy names its
    /// edition and always wins, unlike the gallery's lesson and one that `is_from_links`.
    pub(super) fn of(lesson: &Scenario, is_from_links: bool) -> Option<Self> {
        let (given, mut all) = editions_of(lesson)?;
        let is_open = is_from_links || all[0] == *lesson;
        all[given] = lesson.clone();
        let candidates = all
            .into_iter()
            .map(|lesson| Candidate {
                lesson,
                votes: 0,
                guesses: 0,
                reached: Vec::new(),
                known: BTreeMap::new(),
            })
            .collect();
        Some(Self { candidates, given, is_open })
    }

    /// Counts a person's vote for each edition that their links fit best. Editions that differ only in what their goals
    /// claim are told apart by running the links.
    pub(super) fn count(&mut self, links: &[&Handed]) {
        let telling: Vec<&Handed> = links.iter().copied().filter(|link| self.is_telling(link)).collect();
        let is_guess = telling.is_empty();
        let counted = if is_guess { links } else { &telling };
        // The other links can speak against an earlier edition, but not for it.
        let today = fit(&self.candidates[0].lesson, links);
        let score = |one: &mut Candidate| {
            let reached = one.goals_reached(counted);
            one.reached.push(reached);
            (fit(&one.lesson, counted), reached, fit(&one.lesson, links).min(today))
        };
        let scores: Vec<_> = self.candidates.iter_mut().map(score).collect();
        let Some(&best @ (1.., ..)) = scores.iter().max() else { return };
        for (candidate, _) in self.candidates.iter_mut().zip(scores).filter(|(_, own)| *own == best) {
            *if is_guess { &mut candidate.guesses } else { &mut candidate.votes } += 1;
        }
    }

    /// Whether a link comes from a handout, or in some edition reaches a goal, or names one that allows its changes.
    fn is_telling(&mut self, link: &Handed) -> bool {
        let tells = |one: &mut Candidate| allowed(&one.lesson, &[link]) > 0 || one.goals_reached(&[link]) > 0;
        !link.is_single_run() || self.candidates.iter_mut().any(tells)
    }

    /// The place of the newest edition with the most votes.
    fn winner(&self) -> usize {
        if !self.is_open {
            return self.given;
        }
        let has_votes = self.candidates.iter().any(|one| one.votes > 0);
        let all = self.candidates.iter().enumerate().rev();
        all.max_by_key(|(_, one)| if has_votes { one.votes } else { one.guesses })
            .map_or(0, |(place, _)| place)
    }

    /// The voters who reach more goals in another edition than in the winner.
    pub(super) fn outvoted(&self) -> Vec<usize> {
        let own = &self.candidates[self.winner()].reached;
        (0..own.len())
            .filter(|&voter| self.candidates.iter().any(|one| one.reached[voter] > own[voter]))
            .collect()
    }

    /// Today's edition.
    pub(super) fn newest(&self) -> &Scenario {
        &self.candidates[0].lesson
    }

    /// Whether an edition before today's wins.
    pub(super) fn is_for_earlier(&self) -> bool {
        self.is_open && self.winner() > 0
    }

    /// The winner; `None` if that is the given lesson.
    pub(super) fn other_winner(mut self) -> Option<Scenario> {
        let place = self.winner();
        (place != self.given).then(|| self.candidates.swap_remove(place).lesson)
    }
}

/// The editions of the gallery lesson of which one has the tasks of `lesson`, today's first, and the place of that one.
/// A handout has no id.
fn editions_of(lesson: &Scenario) -> Option<(usize, Vec<Scenario>)> {
    let lines = EDITIONS.lines().filter(|line| line.contains(lesson.spec().id));
    let earlier: Vec<Scenario> = lines.filter_map(|line| from_json(line).ok()).collect();
    let ids: BTreeSet<&str> = earlier.iter().map(|edition| edition.id.as_str()).collect();
    ids.into_iter().find_map(|id| {
        let own = earlier.iter().filter(|edition| edition.id == id).cloned();
        let all: Vec<Scenario> = std::iter::once(read(id)?).chain(own).collect();
        Some((all.iter().position(|edition| has_same_tasks(edition, lesson))?, all))
    })
}

impl Candidate {
    /// The number of goals that are reached by an attempt that names them, or names none.
    fn goals_reached(&mut self, links: &[&Handed]) -> usize {
        let (lesson, mut reached) = (&self.lesson, BTreeSet::new());
        for (meant, copy) in attempts(lesson, links) {
            let copy = as_graded(lesson, &copy);
            let marks = self
                .known
                .entry(to_link(&copy, None))
                .or_insert_with(|| graded_if_decided(lesson, &copy).unwrap_or_default());
            for ((beat, _), is_reached) in lesson.goals().zip(&*marks) {
                if *is_reached && meant.is_none_or(|meant| meant == beat) {
                    reached.insert(beat);
                }
            }
        }
        reached.len()
    }
}

/// The attempts in some links that answer a lesson, each with the beat of the goal that it names.
fn attempts(lesson: &Scenario, links: &[&Handed]) -> Vec<(Option<usize>, Scenario)> {
    links.iter().filter_map(|link| link.copies(lesson).ok()).flatten().collect()
}

/// A point for each link that answers a lesson, and one for each attempt whose goal allows its changes.
fn fit(lesson: &Scenario, links: &[&Handed]) -> usize {
    links.iter().filter(|link| link.check(lesson).is_ok()).count() + allowed(lesson, links)
}

/// The number of attempts that name a goal which allows their changes.
fn allowed(lesson: &Scenario, links: &[&Handed]) -> usize {
    let is_allowed = |(meant, copy): &&(Option<usize>, Scenario)| {
        lesson.goals().any(|(beat, goal)| *meant == Some(beat) && lesson.fixed(goal, copy).is_none())
    };
    attempts(lesson, links).iter().filter(is_allowed).count()
}
