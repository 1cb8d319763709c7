//! Keeps the versions (editions) of gallery lessons from earlier releases, so that submissions for them can still
//! be graded.
//!
//! `editions.jsonl` lists, newest first, each released lesson whose run or tasks have since changed.
//! `tests/released/lessons.rs` generates the file.

use super::submission::{Submission, has_same_tasks, normalise_attempt};
use crate::scenario::{Scenario, from_json, grade_untrusted_copy, lesson_of, link_param, read, to_link};
use std::collections::{BTreeMap, BTreeSet};

const EARLIER_EDITIONS_JSONL: &str = include_str!("editions.jsonl");

/// Returns the lesson on which the run in `link` is based. For an attempt at a goal, this is the edition that sets
/// that goal. `stored` is the lesson that the browser saved with the link. It is preferred if it allows the
/// attempt, which may be unfinished.
#[must_use]
pub fn original_lesson(link: &str, stored: Option<Scenario>) -> Option<Scenario> {
    let is_stored = stored.is_some();
    let lesson = stored.or_else(|| lesson_of(link))?;
    let edition = || {
        let submission = link_param(link, "goal").and_then(|_| Submission::parse(link).ok())?;
        let allows = |lesson: &Scenario| count_allowed_attempts(lesson, &[&submission]) > 0;
        if is_stored && allows(&lesson) {
            return None;
        }
        let mut poll =
            LessonEditionDetector::for_lesson(&lesson, false).filter(|poll| poll.can_switch_edition)?;
        poll.add_vote(&[&submission]);
        poll.into_winner_if_changed().filter(allows)
    };
    Some(edition().unwrap_or(lesson))
}

/// Returns the newest edition of a gallery lesson that has the goal which `link` opens, if today's edition lacks it.
#[must_use]
pub fn edition_with_goal(link: &str, lesson: &Scenario) -> Option<Scenario> {
    let wanted: usize = link_param(link, "scenario").and(link_param(link, "goal"))?.parse().ok()?;
    let has_goal = |edition: &Scenario| edition.goals().any(|(story_step, _)| story_step == wanted);
    (!has_goal(lesson)).then(|| editions_of(lesson))??.1.into_iter().find(has_goal)
}

/// Infers which edition of a lesson a class worked on, by treating each student's submissions as a vote. This is
/// needed because a link names a gallery lesson, but not its release.
pub(super) struct LessonEditionDetector {
    /// The current edition, followed by the earlier editions.
    candidates: Vec<EditionCandidate>,
    /// The index in `candidates` of the lesson supplied by the caller. It stands in for the released version that
    /// has the same goals and questions.
    given_lesson_index: usize,
    /// Whether grading may use another released version of the lesson than the supplied one. If not, the votes only
    /// identify students who would score higher with another version.
    can_switch_edition: bool,
}

struct EditionCandidate {
    lesson: Scenario,
    votes: usize,
    /// Votes from students whose links do not clearly indicate an edition. A wrong attempt may match an edition by
    /// chance, so these votes count only if there are no others.
    weak_votes: usize,
    /// The number of goals that each student reaches in this edition, in voting order.
    goals_reached_by_student: Vec<usize>,
    /// A cache of the goals that each attempt reaches, keyed by its link, because many students submit the same
    /// attempt.
    goal_results_cache: BTreeMap<String, Vec<bool>>,
}

impl LessonEditionDetector {
    /// Starts detecting which released version (edition) of `lesson` the students used. Returns `None` unless it
    /// has the same tasks as a gallery lesson with several editions. A teacher's own copy is always kept, whereas
    /// the gallery's lesson, or one taken from the submissions (`is_from_links`), may be replaced.
    pub(super) fn for_lesson(lesson: &Scenario, is_from_links: bool) -> Option<Self> {
        let (given_lesson_index, mut all) = editions_of(lesson)?;
        let can_switch_edition = is_from_links || all[0] == *lesson;
        all[given_lesson_index] = lesson.clone();
        let candidates = all
            .into_iter()
            .map(|lesson| EditionCandidate {
                lesson,
                votes: 0,
                weak_votes: 0,
                goals_reached_by_student: Vec::new(),
                goal_results_cache: BTreeMap::new(),
            })
            .collect();
        Some(Self { candidates, given_lesson_index, can_switch_edition })
    }

    /// Adds a student's vote to each edition that best matches their submissions. Editions that differ only in
    /// their goals' claims are distinguished by running the submissions.
    pub(super) fn add_vote(&mut self, links: &[&Submission]) {
        let informative: Vec<&Submission> =
            links.iter().copied().filter(|link| self.indicates_edition(link)).collect();
        let is_guess = informative.is_empty();
        let counted = if is_guess { links } else { &informative };
        // Uninformative links can count against an earlier edition, but not in its favour.
        let today = match_score(&self.candidates[0].lesson, links);
        let score = |one: &mut EditionCandidate| {
            let reached = one.goals_reached(counted);
            one.goals_reached_by_student.push(reached);
            (match_score(&one.lesson, counted), reached, match_score(&one.lesson, links).min(today))
        };
        let scores: Vec<_> = self.candidates.iter_mut().map(score).collect();
        let Some(&best @ (1.., ..)) = scores.iter().max() else { return };
        for (candidate, _) in self.candidates.iter_mut().zip(scores).filter(|(_, own)| *own == best) {
            *if is_guess { &mut candidate.weak_votes } else { &mut candidate.votes } += 1;
        }
    }

    /// Returns whether a submission shows which released version (edition) of the lesson the student used. It must
    /// come from a handout or, in some edition, reach a goal or name a goal that allows its changes.
    fn indicates_edition(&mut self, link: &Submission) -> bool {
        let tells = |one: &mut EditionCandidate| {
            count_allowed_attempts(&one.lesson, &[link]) > 0 || one.goals_reached(&[link]) > 0
        };
        !link.is_single_run() || self.candidates.iter_mut().any(tells)
    }

    /// Returns the index of the lesson version to grade against: the one that matches the most students (the newest
    /// in a tie), unless the supplied lesson must be kept.
    fn winner(&self) -> usize {
        if !self.can_switch_edition {
            return self.given_lesson_index;
        }
        let has_votes = self.candidates.iter().any(|one| one.votes > 0);
        let all = self.candidates.iter().enumerate().rev();
        all.max_by_key(|(_, one)| if has_votes { one.votes } else { one.weak_votes })
            .map_or(0, |(index, _)| index)
    }

    /// Returns the indices of the students who reach more goals in another edition than in the winning edition.
    pub(super) fn students_better_in_other_edition(&self) -> Vec<usize> {
        let own = &self.candidates[self.winner()].goals_reached_by_student;
        (0..own.len())
            .filter(|&voter| {
                self.candidates.iter().any(|one| one.goals_reached_by_student[voter] > own[voter])
            })
            .collect()
    }

    pub(super) fn current_edition(&self) -> &Scenario {
        &self.candidates[0].lesson
    }

    pub(super) fn earlier_edition_wins(&self) -> bool {
        self.can_switch_edition && self.winner() > 0
    }

    /// Returns the version of the lesson that matches the most students, or `None` if the supplied lesson should be
    /// kept.
    pub(super) fn into_winner_if_changed(mut self) -> Option<Scenario> {
        let index = self.winner();
        (index != self.given_lesson_index).then(|| self.candidates.swap_remove(index).lesson)
    }
}

/// Finds the gallery lesson that has an edition with the same tasks as `lesson`. Returns that edition's index and
/// all editions, newest first. Tasks are compared because a handout has no ID.
fn editions_of(lesson: &Scenario) -> Option<(usize, Vec<Scenario>)> {
    let lines = EARLIER_EDITIONS_JSONL.lines().filter(|line| line.contains(lesson.spec().id));
    let earlier: Vec<Scenario> = lines.filter_map(|line| from_json(line).ok()).collect();
    let ids: BTreeSet<&str> = earlier.iter().map(|edition| edition.id.as_str()).collect();
    ids.into_iter().find_map(|id| {
        let own = earlier.iter().filter(|edition| edition.id == id).cloned();
        let all: Vec<Scenario> = std::iter::once(read(id)?).chain(own).collect();
        Some((all.iter().position(|edition| has_same_tasks(edition, lesson))?, all))
    })
}

impl EditionCandidate {
    /// Counts the goals that the submissions reach. An attempt that names a goal counts only for that goal.
    fn goals_reached(&mut self, links: &[&Submission]) -> usize {
        let (lesson, mut reached) = (&self.lesson, BTreeSet::new());
        for (intended_goal, copy) in attempts(lesson, links) {
            let copy = normalise_attempt(lesson, &copy);
            let marks = self
                .goal_results_cache
                .entry(to_link(&copy, None))
                .or_insert_with(|| grade_untrusted_copy(lesson, &copy).unwrap_or_default());
            for ((story_step, _), is_reached) in lesson.goals().zip(&*marks) {
                if *is_reached && intended_goal.is_none_or(|intended_goal| intended_goal == story_step) {
                    reached.insert(story_step);
                }
            }
        }
        reached.len()
    }
}

/// Returns the attempts in the submissions that are valid for `lesson`, each with the story step index of its
/// intended goal.
fn attempts(lesson: &Scenario, links: &[&Submission]) -> Vec<(Option<usize>, Scenario)> {
    links.iter().filter_map(|link| link.attempt_scenarios(lesson).ok()).flatten().collect()
}

/// Scores how well submissions match a lesson: one point for each valid submission, and one for each attempt whose
/// goal allows its changes.
fn match_score(lesson: &Scenario, links: &[&Submission]) -> usize {
    links.iter().filter(|link| link.validate(lesson).is_ok()).count() + count_allowed_attempts(lesson, links)
}

/// Counts the attempts whose changes are allowed by their intended goal.
fn count_allowed_attempts(lesson: &Scenario, links: &[&Submission]) -> usize {
    let is_allowed = |(intended_goal, copy): &&(Option<usize>, Scenario)| {
        lesson.goals().any(|(story_step, goal)| {
            *intended_goal == Some(story_step) && lesson.first_forbidden_change(goal, copy).is_none()
        })
    };
    attempts(lesson, links).iter().filter(is_allowed).count()
}
