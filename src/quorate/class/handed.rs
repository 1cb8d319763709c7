//! Parses and validates a link that a student submits. It holds work on a handout, a single attempt at a goal, or
//! code for an exercise.

use super::homework::exercise_set_by;
use super::work::{self, Work};
use crate::model::Lang;
use crate::scenario::{
    Beat, Handout, Scenario, Task, Words, fragment_of, from_link, lesson_of, link_field, words,
};

/// The contents of a link that a student submitted.
pub(super) struct Handed {
    /// The lesson embedded in the link, if any.
    pub(super) lesson: Option<Scenario>,
    content: Content,
}

enum Content {
    Work(Work),
    /// The story step index of the intended goal, and the student's modified copy of the lesson.
    Attempt(Option<usize>, Box<Scenario>),
}

impl Handed {
    /// Parses a submitted link. The error explains why it is not a valid submission.
    pub(super) fn read(link: &str) -> Result<Self, Words> {
        let fragment = fragment_of(link).unwrap_or_else(|| link.to_owned());
        let found = from_link(&fragment).map_err(|refusal| Words::each(|lang| refusal.sentence(lang)))?;
        let (scenario, _) = found.ok_or_else(|| words!("“{link}” is not a link to a scenario.", link))?;
        match link_field(&fragment, work::FIELD) {
            Some(work) => {
                let work = Work::unpacked(&work).ok_or_else(damaged)?;
                Ok(Self { lesson: Some(scenario), content: Content::Work(work) })
            }
            None if is_signed_code(&scenario) => {
                let exercise = exercise_set_by(&scenario).ok_or_else(no_exercise)?;
                let lesson = Scenario { handout: scenario.handout.clone(), ..exercise.skeleton(Lang::En) };
                Ok(Self { lesson: Some(lesson), content: Content::Attempt(None, Box::new(scenario)) })
            }
            None if scenario.handout.is_some() => Err(words!(
                "this link contains the lesson but no answers. Use the link shown under “Submit”."
            )),
            None => {
                let beat = link_field(&fragment, "goal").and_then(|beat| beat.parse().ok());
                Ok(Self { lesson: lesson_of(&fragment), content: Content::Attempt(beat, Box::new(scenario)) })
            }
        }
    }

    /// Returns the handout from which the submission was made, if any.
    pub(super) fn handout(&self) -> Option<&Handout> {
        self.lesson.as_ref()?.handout.as_ref()
    }

    /// Returns whether the submission is a single run that was not made from a handout.
    pub(super) fn is_single_run(&self) -> bool {
        matches!(self.content, Content::Attempt(..)) && self.handout().is_none()
    }

    /// Returns the student's answer to the question of a story step, or `Some(None)` if they revealed the answer
    /// instead.
    pub(super) fn answer(&self, beat: usize) -> Option<Option<usize>> {
        match &self.content {
            Content::Work(work) => work.answers.get(&beat).copied(),
            Content::Attempt(..) => None,
        }
    }

    /// Returns the submitted code, or an error unless it is for the exercise that `lesson` assigns.
    pub(super) fn code_for(&self, lesson: &Scenario) -> Result<&str, Words> {
        let Content::Attempt(_, copy) = &self.content else { return self.check(lesson).and(Err(damaged())) };
        let exercise = exercise_set_by(copy);
        if let Some(other) = exercise.filter(|own| Some(*own) != exercise_set_by(lesson)) {
            return Err(words!("this code is for a different exercise, “{title}”.", title = other.title));
        }
        self.check(lesson)?;
        exercise.and(copy.script()).ok_or_else(no_exercise)
    }

    /// Returns whether the embedded lesson, if any, has the same tasks as `lesson`.
    pub(super) fn has_tasks_of(&self, lesson: &Scenario) -> bool {
        self.lesson.as_ref().is_none_or(|own| has_same_tasks(own, lesson))
    }

    /// Fails if the embedded lesson has different tasks from `lesson`.
    pub(super) fn check_tasks(&self, lesson: &Scenario) -> Result<(), Words> {
        match self.has_tasks_of(lesson) {
            true => Ok(()),
            false => Err(words!(
                "this submission is for a different lesson, or a different version of this lesson."
            )),
        }
    }

    /// Checks that the submission can be graded against `lesson`.
    pub(super) fn check(&self, lesson: &Scenario) -> Result<(), Words> {
        let is_work = matches!(self.content, Content::Work(_));
        if is_work || self.handout().is_some() {
            self.check_tasks(lesson)?;
        }
        if let (Some(own), Some(Handout { varies, student, .. })) = (&self.lesson, self.handout()) {
            let is_own = match &self.content {
                Content::Work(work) => work.student == *student,
                Content::Attempt(_, copy) => !varies || work::has_names_of(copy, own),
            };
            if !is_own || own.signed(student).names != own.names {
                return Err(words!("this submission was made from another student’s copy."));
            }
        }
        let Content::Attempt(_, copy) = &self.content else { return Ok(()) };
        if copy.entry != lesson.entry {
            let (one, other) = (lesson.spec().name, copy.spec().name);
            return Err(words!("this submission uses {other}, but the lesson uses {one}.", other, one));
        }
        let fixed: Option<Vec<&str>> = lesson.goals().map(|(_, goal)| lesson.fixed(goal, copy)).collect();
        match fixed.and_then(|fields| fields.first().copied()) {
            None => Ok(()),
            Some(field) => Err(words!(
                "this submission does not count for any goal in the lesson, because `{field}` was \
                     changed.",
                field
            )),
        }
    }

    /// Returns the attempts as modified copies of `lesson`, each with the story step index of its intended goal.
    pub(super) fn copies(&self, lesson: &Scenario) -> Result<Vec<(Option<usize>, Scenario)>, Words> {
        self.check(lesson)?;
        match &self.content {
            Content::Work(work) => work.copies(lesson).ok_or_else(damaged),
            Content::Attempt(beat, copy) => Ok(vec![(*beat, (**copy).clone())]),
        }
    }
}

/// Returns a normalised copy of the lesson, so that submissions with the same changes compare equal.
pub(super) fn as_graded(lesson: &Scenario, copy: &Scenario) -> Scenario {
    Scenario { names: lesson.names.clone(), start: lesson.start, ..copy.unsaid() }
}

/// Returns whether a scenario is a student's submission for a programming exercise.
fn is_signed_code(scenario: &Scenario) -> bool {
    let is_signed = scenario.handout.as_ref().is_some_and(|handout| !handout.student.is_empty());
    is_signed && scenario.script().is_some() && !scenario.has_tasks()
}

fn no_exercise() -> Words {
    words!("this code does not specify an exercise. Its “// exercise:” line is missing or was changed.")
}

fn damaged() -> Words {
    words!("the answers in this link are corrupted. The link may have been truncated.")
}

/// Returns whether two lessons have the same run, questions and goals, ignoring their wording. Programming
/// exercises are compared by name only.
pub(super) fn has_same_tasks(one: &Scenario, other: &Scenario) -> bool {
    if let Some(exercise) = exercise_set_by(one) {
        return exercise_set_by(other) == Some(exercise);
    }
    let is_same = |(one, other): (&Beat, &Beat)| match (&one.task, &other.task) {
        (Task::Listen, Task::Listen) => true,
        (Task::Answer(one), Task::Answer(other)) => {
            one.answers.iter().map(|(_, right)| right).eq(other.answers.iter().map(|(_, right)| right))
        }
        (Task::Reach(one), Task::Reach(other)) => {
            one.claims == other.claims && one.solution.fields().eq(other.solution.fields())
        }
        (Task::Listen | Task::Answer(_) | Task::Reach(_), _) => false,
    };
    one.story.len() == other.story.len()
        && one.story.iter().zip(&other.story).all(is_same)
        && one.changed_beside(&[], other).or_else(|| one.changed_topology(other)).is_none()
}
