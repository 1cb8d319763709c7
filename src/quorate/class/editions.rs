//! Keeps the versions (editions) of gallery lessons from earlier releases, so that submissions for them can still
//! be graded.
//!
//! `editions.jsonl` lists, newest first, each released lesson whose run or tasks have since changed.
//! `tests/released/lessons.rs` generates the file.

use super::handed::{Handed, as_graded, has_same_tasks};
use crate::scenario::{Scenario, from_json, graded_if_decided, lesson_of, link_field, read, to_link};
use std::collections::{BTreeMap, BTreeSet};

const EDITIONS: &str = include_str!("editions.jsonl");

/// Returns the lesson on which the run in `link` is based. For an attempt at a goal, this is the edition that sets
/// that goal. `stored` is the lesson that the browser saved with the link. It is preferred if it allows the
/// attempt, which may be unfinished.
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

/// Infers which edition of a lesson a class worked on, by treating each student's submissions as a vote. This is
/// needed because a link names a gallery lesson, but not its release.
pub(super) struct Poll {
    /// The current edition, followed by the earlier editions.
    candidates: Vec<Candidate>,
    /// The index in `candidates` of the lesson supplied by the caller. It stands in for the released version that
    /// has the same goals and questions.
    given: usize,
    /// Whether grading may use another released version of the lesson than the supplied one. If not, the votes only
    /// identify students who would score higher with another version.
    is_open: bool,
}

struct Candidate {
    lesson: Scenario,
    votes: usize,
    /// Votes from students whose links do not clearly indicate an edition. A wrong attempt may match an edition by
    /// chance, so these votes count only if there are no others.
    guesses: usize,
    /// The number of goals that each student reaches in this edition, in voting order.
    reached: Vec<usize>,
    /// A cache of the goals that each attempt reaches, keyed by its link, because many students submit the same
    /// attempt.
    known: BTreeMap<String, Vec<bool>>,
}

impl Poll {
    /// Starts detecting which released version (edition) of `lesson` the students used. Returns `None` unless it
    /// has the same tasks as a gallery lesson with several editions. A teacher's own copy is always kept, whereas
    /// the gallery's lesson, or one taken from the submissions (`is_from_links`), may be replaced.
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

    /// Adds a student's vote to each edition that best matches their submissions. Editions that differ only in
    /// their goals' claims are distinguished by running the submissions.
    pub(super) fn count(&mut self, links: &[&Handed]) {
        let telling: Vec<&Handed> = links.iter().copied().filter(|link| self.is_telling(link)).collect();
        let is_guess = telling.is_empty();
        let counted = if is_guess { links } else { &telling };
        // Uninformative links can count against an earlier edition, but not in its favour.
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

    /// Returns whether a submission shows which released version (edition) of the lesson the student used. It must
    /// come from a handout or, in some edition, reach a goal or name a goal that allows its changes.
    fn is_telling(&mut self, link: &Handed) -> bool {
        let tells = |one: &mut Candidate| allowed(&one.lesson, &[link]) > 0 || one.goals_reached(&[link]) > 0;
        !link.is_single_run() || self.candidates.iter_mut().any(tells)
    }

    /// Returns the index of the lesson version to grade against: the one that matches the most students (the newest
    /// in a tie), unless the supplied lesson must be kept.
    fn winner(&self) -> usize {
        if !self.is_open {
            return self.given;
        }
        let has_votes = self.candidates.iter().any(|one| one.votes > 0);
        let all = self.candidates.iter().enumerate().rev();
        all.max_by_key(|(_, one)| if has_votes { one.votes } else { one.guesses })
            .map_or(0, |(place, _)| place)
    }

    /// Returns the indices of the students who reach more goals in another edition than in the winning edition.
    pub(super) fn outvoted(&self) -> Vec<usize> {
        let own = &self.candidates[self.winner()].reached;
        (0..own.len())
            .filter(|&voter| self.candidates.iter().any(|one| one.reached[voter] > own[voter]))
            .collect()
    }

    pub(super) fn newest(&self) -> &Scenario {
        &self.candidates[0].lesson
    }

    pub(super) fn is_for_earlier(&self) -> bool {
        self.is_open && self.winner() > 0
    }

    /// Returns the version of the lesson that matches the most students, or `None` if the supplied lesson should be
    /// kept.
    pub(super) fn other_winner(mut self) -> Option<Scenario> {
        let place = self.winner();
        (place != self.given).then(|| self.candidates.swap_remove(place).lesson)
    }
}

/// Finds the gallery lesson that has an edition with the same tasks as `lesson`. Returns that edition's index and
/// all editions, newest first. Tasks are compared because a handout has no ID.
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
    /// Counts the goals that the submissions reach. An attempt that names a goal counts only for that goal.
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

/// Returns the attempts in the submissions that are valid for `lesson`, each with the story step index of its
/// intended goal.
fn attempts(lesson: &Scenario, links: &[&Handed]) -> Vec<(Option<usize>, Scenario)> {
    links.iter().filter_map(|link| link.copies(lesson).ok()).flatten().collect()
}

/// Scores how well submissions match a lesson: one point for each valid submission, and one for each attempt whose
/// goal allows its changes.
fn fit(lesson: &Scenario, links: &[&Handed]) -> usize {
    links.iter().filter(|link| link.check(lesson).is_ok()).count() + allowed(lesson, links)
}

/// Counts the attempts whose changes are allowed by their intended goal.
fn allowed(lesson: &Scenario, links: &[&Handed]) -> usize {
    let is_allowed = |(meant, copy): &&(Option<usize>, Scenario)| {
        lesson.goals().any(|(beat, goal)| *meant == Some(beat) && lesson.fixed(goal, copy).is_none())
    };
    attempts(lesson, links).iter().filter(is_allowed).count()
}
