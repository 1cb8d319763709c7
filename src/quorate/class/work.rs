//! What a student has done with a handout, and the link in which it is handed in.

use crate::scenario::{
    EDITABLE, Goal, Scenario, Solution, fingerprint, link_field, packed, to_json, to_link, unpacked,
};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use std::collections::{BTreeMap, BTreeSet};

/// The field of a link that holds the work.
pub(super) const FIELD: &str = "work";

/// A student's answers to the questions and goals of a signed handout, each by the index of its beat.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Work {
    pub(super) student: String,
    /// The first answer to each question; `None` if the student had it shown.
    pub(super) answers: BTreeMap<usize, Option<usize>>,
    /// The changed fields of the last attempt that reached each goal, or else of the last one.
    pub(super) attempts: BTreeMap<usize, Map<String, Value>>,
    /// The goals that the student's page has found reached. Grading ignores it.
    reached: BTreeSet<usize>,
}

impl Work {
    /// No work yet.
    #[must_use]
    pub fn new(handout: &Scenario) -> Self {
        let student = handout.handout.as_ref().map(|handout| handout.student.clone());
        Self { student: student.unwrap_or_default(), ..Self::default() }
    }

    /// A name under which the work on this copy of a handout can be stored.
    #[must_use]
    pub fn key(handout: &Scenario) -> String {
        format!("{:016x}", fingerprint(&to_json(handout)))
    }

    /// Notes the answer to a question, unless there is one already. `None`: the student had the answer shown.
    pub fn answer(&mut self, beat: usize, answer: Option<usize>) {
        self.answers.entry(beat).or_insert(answer);
    }

    /// Notes an attempt at a goal. One that misses it does not replace one that has reached it.
    pub fn attempt(&mut self, handout: &Scenario, beat: usize, copy: &Scenario, is_reached: bool) {
        let goal = handout.goals().find(|(own, _)| *own == beat);
        let is_allowed = goal.is_some_and(|(_, goal)| handout.fixed(goal, copy).is_none());
        // Other names come with an attempt from another student's copy.
        if !is_allowed || !has_names_of(copy, handout) || !is_reached && self.reached.contains(&beat) {
            return;
        }
        // With ids in place of names, equal attempts of two students look equal.
        let [before, after] =
            [handout, copy].map(|scenario| Scenario { names: Vec::new(), ..scenario.unsaid() });
        if let Some(Solution(fields)) = Solution::between(&before, &after) {
            self.attempts.insert(beat, fields);
            self.reached.extend(is_reached.then_some(beat));
        }
    }

    /// Adds work that was done later or elsewhere. First answers and reached goals stay.
    pub fn merge(&mut self, later: &Self) {
        later.answers.iter().for_each(|(beat, answer)| self.answer(*beat, *answer));
        for (beat, fields) in &later.attempts {
            if later.reached.contains(beat) || !self.reached.contains(beat) {
                self.attempts.insert(*beat, fields.clone());
            }
        }
        self.reached.extend(&later.reached);
    }

    /// Whether the question of this beat is answered or skipped, or its goal is reached.
    #[must_use]
    pub fn is_done(&self, beat: usize) -> bool {
        self.answers.contains_key(&beat) || self.reached.contains(&beat)
    }

    /// Whether the student had the answer to the question of this beat shown, without giving one.
    #[must_use]
    pub fn is_skipped(&self, beat: usize) -> bool {
        self.answers.get(&beat) == Some(&None)
    }

    /// The index of the answer that counts for the question of this beat.
    #[doc(hidden)]
    #[must_use]
    pub fn first_answer(&self, beat: usize) -> Option<usize> {
        *self.answers.get(&beat)?
    }

    /// The lesson as the attempt at the goal of this beat has changed it; `None` without a valid attempt.
    #[doc(hidden)]
    #[must_use]
    pub fn attempted(&self, lesson: &Scenario, beat: usize) -> Option<Scenario> {
        let fields = self.attempts.get(&beat)?;
        let (_, goal) = lesson.goals().find(|(own, _)| *own == beat)?;
        let is_of_run = fields.keys().all(|field| EDITABLE.contains(&field.as_str()));
        let goal = is_of_run.then(|| Goal { solution: Solution(fields.clone()), ..goal.clone() })?;
        lesson.solved(&goal)
    }

    /// The right answers and the goals reached, in percent of all.
    #[must_use]
    pub fn score(&self, handout: &Scenario) -> f64 {
        let questions = handout
            .questions()
            .map(|(beat, question)| self.first_answer(beat).is_some_and(|own| question.is_right(own)));
        let marks: Vec<bool> =
            questions.chain(handout.goals().map(|(beat, _)| self.reached.contains(&beat))).collect();
        100.0 * marks.iter().filter(|mark| **mark).count() as f64 / marks.len().max(1) as f64
    }

    /// The link that the student hands in. It opens their copy, with their work.
    #[must_use]
    pub fn link(&self, handout: &Scenario) -> String {
        format!("{}&{FIELD}={}", to_link(handout, None), self.packed())
    }

    /// The work in a link's fragment, if it was done on this copy of a handout.
    #[must_use]
    pub fn from_link(fragment: &str, handout: &Scenario) -> Option<Self> {
        Self::unpacked(&link_field(fragment, FIELD)?)
            .filter(|work| work.student == Self::new(handout).student)
    }

    /// The work as a text of letters, digits and `.-_`.
    #[must_use]
    pub fn packed(&self) -> String {
        // Maps with numbers as keys are always valid JSON.
        packed(&serde_json::to_string(self).unwrap_or_default())
    }

    /// The same in at most `most` bytes. If necessary it leaves out the attempts, on which the score does not depend.
    #[must_use]
    pub fn packed_within(&self, most: usize) -> String {
        let whole = self.packed();
        if whole.len() <= most { whole } else { Self { attempts: BTreeMap::new(), ..self.clone() }.packed() }
    }

    /// Reads what [`Work::packed`] wrote; `None` if it is damaged.
    #[must_use]
    pub fn unpacked(text: &str) -> Option<Self> {
        serde_json::from_str(&unpacked(text).ok()?).ok()
    }

    /// The lesson as each attempt has changed it, with the beat of its goal; `None` if one of them is not valid.
    pub(super) fn copies(&self, lesson: &Scenario) -> Option<Vec<(Option<usize>, Scenario)>> {
        self.attempts.keys().map(|beat| Some((Some(*beat), self.attempted(lesson, *beat)?))).collect()
    }
}

/// Whether the nodes of a copy, which may be fewer, have the names of the lesson's.
pub(super) fn has_names_of(copy: &Scenario, lesson: &Scenario) -> bool {
    let name = |of: &Scenario, place: usize| of.names.get(place).cloned().unwrap_or_default();
    (0..copy.weights.len()).all(|place| name(copy, place) == name(lesson, place))
}
