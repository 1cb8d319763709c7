//! A student's work on a handout, and its encoding in the link that the student submits.

use crate::scenario::{
    CHOICE_FIELD, EDITABLE_FIELDS, Goal, LEVEL_STEPS, Scenario, Solution, decode_payload, encode_payload,
    fingerprint, link_param, to_key_json, to_link,
};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use std::collections::{BTreeMap, BTreeSet};

/// The URL fragment field that holds the student's work.
pub(super) const WORK_LINK_FIELD: &str = "work";

/// A student's answers and goal attempts for their copy of a handout, keyed by story step index.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct StudentWork {
    pub(super) student: String,
    /// The first answer to each question, or `None` if the student revealed the answer instead.
    pub(super) answers: BTreeMap<usize, Option<usize>>,
    /// For each goal, the fields changed by the last successful attempt, or by the last attempt if none succeeded.
    pub(super) attempts: BTreeMap<usize, Map<String, Value>>,
    /// The story step indices of the goals that the student's browser reported as reached. Grading ignores this field.
    reached: BTreeSet<usize>,
}

impl StudentWork {
    /// Creates an empty record of work for the student named in `handout`.
    #[must_use]
    pub fn new(handout: &Scenario) -> Self {
        let student = handout.handout.as_ref().map(|handout| handout.student.clone());
        Self { student: student.unwrap_or_default(), ..Self::default() }
    }

    /// Returns the storage key for the work on this copy of a handout.
    #[must_use]
    pub fn key(handout: &Scenario) -> String {
        let text = match handout.handout.as_ref().filter(|_| handout.is_levels_handout()) {
            // The other levels are not in the student's link, so their wording may change.
            Some(own) => format!("{} {}", own.id, own.student),
            None => to_key_json(handout),
        };
        format!("{:016x}", fingerprint(&text))
    }

    /// Records the answer to a question, unless one is already recorded. `None` means that the student revealed the
    /// answer.
    pub fn answer(&mut self, story_step: usize, answer: Option<usize>) {
        self.answers.entry(story_step).or_insert(answer);
    }

    /// Records an attempt at a goal. A failed attempt does not replace a successful attempt.
    pub fn attempt(&mut self, handout: &Scenario, story_step: usize, copy: &Scenario, is_reached: bool) {
        let goal = handout.goals().find(|(own, _)| *own == story_step);
        let is_allowed = goal.is_some_and(|(_, goal)| handout.first_forbidden_change(goal, copy).is_none());
        // Different node names indicate that the attempt comes from another student's copy.
        if !is_allowed
            || !has_same_node_names(copy, handout)
            || !is_reached && self.reached.contains(&story_step)
        {
            return;
        }
        if let Some(Solution(fields)) = goal.and_then(|(_, goal)| handout.edits_for_goal(goal, copy)) {
            self.attempts.insert(story_step, fields);
            self.reached.extend(is_reached.then_some(story_step));
        }
    }

    /// Merges in work that was done later or elsewhere, keeping first answers and reached goals.
    pub fn merge(&mut self, later: &Self) {
        later.answers.iter().for_each(|(story_step, answer)| self.answer(*story_step, *answer));
        for (story_step, fields) in &later.attempts {
            if later.reached.contains(story_step) || !self.reached.contains(story_step) {
                self.attempts.insert(*story_step, fields.clone());
            }
        }
        self.reached.extend(&later.reached);
    }

    /// Adds the work on the level at `index` to this work on [all levels](crate::scenario::levels_lesson).
    pub fn merge_level(&mut self, index: usize, level: &Self) {
        let moved = |story_step: &usize| story_step + index * LEVEL_STEPS;
        self.merge(&Self {
            attempts: level.attempts.iter().map(|(step, fields)| (moved(step), fields.clone())).collect(),
            reached: level.reached.iter().map(moved).collect(),
            ..Self::default()
        });
    }

    /// Returns whether this story step's question was answered or skipped, or its goal was reached.
    #[must_use]
    pub fn is_done(&self, story_step: usize) -> bool {
        self.answers.contains_key(&story_step) || self.reached.contains(&story_step)
    }

    /// Returns whether the student revealed the answer to this story step's question instead of answering it.
    #[must_use]
    pub fn is_skipped(&self, story_step: usize) -> bool {
        self.answers.get(&story_step) == Some(&None)
    }

    /// Returns the index of the student's first answer to this story step's question. Only that answer is graded.
    #[must_use]
    pub fn first_answer(&self, story_step: usize) -> Option<usize> {
        *self.answers.get(&story_step)?
    }

    /// Returns the lesson as modified by the attempt at this story step's goal, or `None` if there is no valid attempt.
    #[must_use]
    pub fn attempt_scenario(&self, lesson: &Scenario, story_step: usize) -> Option<Scenario> {
        let fields = self.attempts.get(&story_step)?;
        let (_, goal) = lesson.goals().find(|(own, _)| *own == story_step)?;
        let is_of_run =
            fields.keys().all(|field| field == CHOICE_FIELD || EDITABLE_FIELDS.contains(&field.as_str()));
        let solution = is_of_run.then(|| Solution(fields.clone()).allowing_all_of(&goal.solution))?;
        let level = lesson.level_at_step(story_step);
        level.as_ref().map_or(lesson, |(level, _)| level).solved(&Goal { solution, ..goal.clone() })
    }

    /// Returns the correct answers and reached goals as a percentage of all questions and goals.
    #[must_use]
    pub fn score(&self, handout: &Scenario) -> f64 {
        let questions = handout.questions().map(|(story_step, question)| {
            self.first_answer(story_step).is_some_and(|own| question.is_right(own))
        });
        let marks: Vec<bool> = questions
            .chain(handout.goals().map(|(story_step, _)| self.reached.contains(&story_step)))
            .collect();
        100.0 * marks.iter().filter(|mark| **mark).count() as f64 / marks.len().max(1) as f64
    }

    /// Returns the link for the student to submit, which opens their copy of the handout with their work.
    #[must_use]
    pub fn link(&self, handout: &Scenario) -> String {
        format!("{}&{WORK_LINK_FIELD}={}", to_link(handout, None), self.packed())
    }

    /// Decodes the work in a URL fragment. Returns `None` unless it was done on this student's copy of the handout.
    #[must_use]
    pub fn from_link(fragment: &str, handout: &Scenario) -> Option<Self> {
        // The work on all levels belongs to the link of the first, whose story steps have the same indices.
        let is_later_level = handout.level_index().is_some_and(|index| index > 0);
        Self::unpacked(&link_param(fragment, WORK_LINK_FIELD).filter(|_| !is_later_level)?)
            .filter(|work| work.student == Self::new(handout).student)
    }

    /// Encodes the work as a string of letters, digits and `.-_`.
    #[must_use]
    pub fn packed(&self) -> String {
        // Maps with numbers as keys are always valid JSON.
        encode_payload(&serde_json::to_string(self).unwrap_or_default())
    }

    /// Like `packed`, but omits the attempts if the result would exceed `bytes_max`. The score does not depend on them.
    #[must_use]
    pub fn packed_within(&self, bytes_max: usize) -> String {
        let whole = self.packed();
        if whole.len() <= bytes_max {
            whole
        } else {
            Self { attempts: BTreeMap::new(), ..self.clone() }.packed()
        }
    }

    /// Decodes the output of [`StudentWork::packed`], or returns `None` if it is corrupted.
    #[must_use]
    pub fn unpacked(text: &str) -> Option<Self> {
        serde_json::from_str(&decode_payload(text).ok()?).ok()
    }

    /// Returns the lesson as modified by each attempt, with the story step index of its goal, or `None` if any
    /// attempt is invalid.
    pub(super) fn attempt_scenarios(&self, lesson: &Scenario) -> Option<Vec<(Option<usize>, Scenario)>> {
        self.attempts
            .keys()
            .map(|story_step| Some((Some(*story_step), self.attempt_scenario(lesson, *story_step)?)))
            .collect()
    }
}

/// Returns whether each node of `copy` has the same name as in `lesson`. The copy may have fewer nodes.
pub(super) fn has_same_node_names(copy: &Scenario, lesson: &Scenario) -> bool {
    let name = |of: &Scenario, place: usize| of.names.get(place).cloned().unwrap_or_default();
    (0..copy.weights.len()).all(|place| name(copy, place) == name(lesson, place))
}
