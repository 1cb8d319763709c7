//! Stories, the narration that an author writes for a run.
//!
//! A story is a list of steps. A step shows a caption when an event occurs, asks a question, or sets a goal that
//! the reader reaches by editing the scenario:
//!
//! ```json
//! {"say": "Five servers keep one list. Who may write the next line?"}
//! {"when": {"rule": "Campaign", "node": "S1"}, "say": "S1 runs out of patience first.", "show": ["S1"]}
//! {"before": {"fault": "crash", "node": "S1"}, "say": "S1 is about to crash. What becomes of q?",
//!  "answers": [{"say": "It is lost"}, {"say": "It survives", "right": true}],
//!  "then": "Every server that can win next already has it."}
//! {"say": "Leave them without a leader.", "goal": [{"role": "leader", "from": 1010, "by": 1600, "at_most": 0}],
//!  "hint": "The other four have exactly 5 votes.", "solution": {"weights": [4, 1, 1, 1, 1]}}
//! ```
//!
//! A step usually has a trigger. `when` and `before` are claims that are counted from the previous step, and the
//! step is shown at the event that makes its claim true. A story therefore still works if the seed changes or a
//! crash is moved. A trigger may also be an anchor: `{"at": 900}`, `{"message": "Prepare"}` or `{"change": 1}`.
//!
//! A story never contradicts its run. It stops before a step whose event does not occur, is caused by replies from
//! nodes other than `heard`, or has vote counts that differ from the caption's (`3 + 2 = 5`, `3 of 5`). Later steps
//! depend on that step, so the generated narration takes over from there.

pub(super) mod anchor;
pub(super) mod handout;
pub(super) mod said;
pub(super) mod solution;
pub(super) mod told;

use super::claims::claim::CLAIMS;
use super::format::document::{self, EDITABLE, OF_TOPOLOGY, to_json};
use super::format::form::*;
use super::format::marks::{ALIAS, FITTED, RUN, SAID, SHOWN};
use super::{ANSWERS_MAX, BEATS_MAX, Claim, Found, GOALS_MAX, GRADE_MAX, SAY_MAX, Staging, View};
use crate::model::{Lang, NodeSet};
use crate::script;
use anchor::CueForm;
use serde_json::{Map, Value, json};

/// One step of a story: a caption, with an optional trigger and a question or goal.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Beat {
    /// The event at which the step is shown. If `None`, the step directly follows the previous step.
    pub cue: Option<Cue>,
    /// The caption.
    pub say: Words,
    /// Additional text, shown in a smaller font below the caption.
    pub more: Words,
    /// The nodes that the step is about.
    pub show: NodeSet,
    /// The nodes whose replies must cause the trigger event. Empty if any nodes may.
    pub heard: NodeSet,
    /// The reader's task.
    pub task: Task,
}

impl Beat {
    /// Returns the claims of the step's trigger and goal.
    pub(super) fn claims_mut(&mut self) -> impl Iterator<Item = &mut Claim> {
        let of_goal =
            if let Task::Reach(goal) = &mut self.task { goal.claims.as_mut_slice() } else { &mut [] };
        self.cue.iter_mut().map(|cue| &mut cue.when).chain(of_goal)
    }
}

/// The event at which a story step is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cue {
    /// The condition that triggers the story step when it becomes true. A time, message or weight change is encoded
    /// as a claim about a reserved fault number, which is valid only in a trigger.
    pub when: Claim,
    /// Whether the run stops just before the event instead of after it.
    pub before: bool,
}

/// What a story step asks the reader to do.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Task {
    /// Only read the caption.
    #[default]
    Listen,
    /// Answer a question about what will happen.
    Answer(Question),
    /// Edit the scenario until a goal is reached.
    Reach(Goal),
}

/// A multiple-choice question. Playback pauses until the reader answers.
#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    /// The possible answers, and whether each is right.
    pub answers: Vec<(Words, bool)>,
    /// The explanation that is shown after the reader answers.
    pub then: Words,
}

impl Question {
    /// Whether the answer with this index is the right one.
    #[must_use]
    pub fn is_right(&self, answer: usize) -> bool {
        self.answers.get(answer).is_some_and(|(_, right)| *right)
    }

    /// The right answer.
    #[must_use]
    pub fn right(&self) -> &Words {
        // The parser rejects questions without a correct answer.
        self.answers.iter().find(|(_, right)| *right).map_or(&self.then, |(say, _)| say)
    }
}

/// An outcome that the reader must achieve by editing the scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct Goal {
    /// The claims that must all hold. A goal without claims is a draft and is not shown.
    pub claims: Vec<Claim>,
    /// The difficulty, from 1 to 3.
    pub grade: u8,
    /// A hint for the reader.
    pub hint: Words,
    /// Whether the solution is hidden from readers.
    pub secret: bool,
    /// The field values that reach the goal. The reader may change only these fields.
    pub solution: Solution,
}

/// A goal's solution, given as new values for top-level scenario fields. A `null` value means that the reader may
/// change the field, but the solution does not.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct Solution(pub(crate) Map<String, Value>);

impl Solution {
    /// Returns the names of the scenario fields that a reader may change to reach the goal.
    pub fn fields(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }

    /// Returns the error if the solution cannot be applied to `scenario`. The error's path names the given story step.
    pub(super) fn refusal(&self, scenario: &Scenario, beat: usize) -> Option<Refusal> {
        let refusal = self.applied(scenario).err()?;
        Some(Place::named(&format!("story[{beat}].solution"), &Value::Null).within(refusal))
    }

    /// Returns `scenario` with the solution applied, and without its story and other annotations.
    pub(super) fn applied(&self, scenario: &Scenario) -> Result<Scenario, Refusal> {
        let source = self.0.get(script::ID).filter(|source| !source.is_null());
        let rewritten = source.and_then(|source| scenario.with_script_of(&super::script::bare(source).ok()?));
        let scenario = rewritten.as_ref().unwrap_or(scenario);
        // Reading cannot fail: the text was written a moment ago.
        let mut document = serde_json::from_str(&to_json(&scenario.unsaid())).unwrap_or_default();
        if let Value::Object(fields) = &mut document {
            let changed = self.0.iter().filter(|(_, value)| !value.is_null());
            for (name, value) in changed {
                // A document may not have both `weights` and `nodes`.
                if name == "weights" {
                    fields.remove("nodes");
                }
                fields.insert(name.clone(), value.clone());
            }
        }
        let mut solved = document::read(&document)?.with_site_order(&scenario.site_names());
        if self.0.get("thresholds").is_none_or(Value::is_null)
            && solved.thresholds.len() == scenario.thresholds.len()
        {
            // Changing a weight leaves the thresholds as they are; otherwise they would be recomputed from
            // the new weights.
            solved.thresholds.clone_from(&scenario.thresholds);
        }
        Ok(solved)
    }
}

impl Scenario {
    /// This scenario with a goal's solution applied; `None` if the solution is no longer valid for it.
    #[must_use]
    pub fn solved(&self, goal: &Goal) -> Option<Self> {
        goal.solution.applied(self).ok()
    }

    /// Returns the error for the first solution that cannot be applied to this scenario, or `None` if all are
    /// valid. Such a file still opens, so that its author can fix it.
    #[must_use]
    pub fn invalid_solution(&self) -> Option<Refusal> {
        self.goals().find_map(|(beat, goal)| goal.solution.refusal(self, beat))
    }

    /// Returns a copy without the story and the link to the next lesson, for analyses that only need the run.
    #[must_use]
    pub fn untold(&self) -> Self {
        Self { story: Vec::new(), stagings: Vec::new(), next: String::new(), handout: None, ..self.clone() }
    }

    /// Returns the story steps whose nodes and clients all exist in this scenario.
    #[must_use]
    pub fn fitting(&self, story: &[Beat]) -> Vec<Beat> {
        let (nodes, clients) = (self.instances(), self.clients.len());
        let fits = |beat: &&Beat| {
            let claims = if let Task::Reach(goal) = &beat.task { &goal.claims[..] } else { &[] };
            claims.iter().all(|claim| claim.fits(nodes, clients))
                && beat.cue.is_none_or(|cue| cue.when.fits(nodes, clients))
                && beat.cue.and_then(|cue| cue.when.anchor()).is_none_or(|anchor| anchor.fits(nodes))
                && beat.show.or(beat.heard).minus(NodeSet::full(nodes)).is_empty()
        };
        story.iter().filter(fits).cloned().collect()
    }

    /// Returns the story's goals with their step indices, in order, skipping drafts.
    pub fn goals(&self) -> impl Iterator<Item = (usize, &Goal)> {
        self.story.iter().enumerate().filter_map(|(place, beat)| match &beat.task {
            Task::Reach(goal) if !goal.claims.is_empty() => Some((place, goal)),
            Task::Reach(_) | Task::Listen | Task::Answer(_) => None,
        })
    }

    /// Returns the story's questions with their step indices, in order.
    pub fn questions(&self) -> impl Iterator<Item = (usize, &Question)> {
        self.story.iter().enumerate().filter_map(|(place, beat)| match &beat.task {
            Task::Answer(question) => Some((place, question)),
            Task::Reach(_) | Task::Listen => None,
        })
    }

    /// Returns the first scenario field that the reader's edited `copy` changes although the goal does not allow it.
    #[must_use]
    pub fn fixed(&self, goal: &Goal, copy: &Self) -> Option<&'static str> {
        let may: Vec<_> = goal.solution.fields().collect();
        self.changed_beside(&may, copy).or_else(|| self.changed_topology(copy))
    }

    /// Returns the first topology field that `copy` changes, ignoring adjustments to a different set of nodes. No
    /// goal allows such a change, but a link can contain one.
    pub(crate) fn changed_topology(&self, copy: &Self) -> Option<&'static str> {
        let is_changed = |field: &&str| {
            document::differs(field, self, copy) && {
                let mut fitted = Self { weights: copy.weights.clone(), ..self.unsaid() };
                fitted.fit_topology();
                document::differs(field, &fitted, copy)
            }
        };
        OF_TOPOLOGY.into_iter().find(is_changed)
    }

    /// Returns the first field that `copy` changes and that is not listed in `may`.
    #[must_use]
    pub fn changed_beside(&self, may: &[&str], copy: &Self) -> Option<&'static str> {
        self.changed_fields(copy).into_iter().find(|field| !may.contains(field))
    }

    /// Returns the fields that differ between two scenarios and affect the run.
    pub(super) fn changed_fields(&self, other: &Self) -> Vec<&'static str> {
        if let Some(rewritten) = self.with_script_of(other).filter(|own| own.script() == other.script()) {
            return [rewritten.changed_fields(&other.unsaid()), vec![script::ID]].concat();
        }
        let mut fields = Vec::new();
        for name in EDITABLE.iter().copied().chain(document::unmarked(RUN | FITTED | SAID | SHOWN | ALIAS)) {
            if document::differs(name, self, other) {
                // The interface presents the second run as a choice of protocol.
                fields.push(if name == "beside" { "protocol" } else { name });
            }
        }
        fields
    }
}

impl Beat {
    /// Returns whether the step is an unfinished goal, which has no claims and is not shown.
    #[must_use]
    pub fn is_draft(&self) -> bool {
        matches!(&self.task, Task::Reach(goal) if goal.claims.is_empty())
    }

    /// Parses a story step for the scenario `about` from JSON.
    ///
    /// # Errors
    /// Fails if the text is not a story step, or mentions something that the scenario does not have.
    pub fn from_json(text: &str, about: &Scenario) -> Result<Self, Refusal> {
        // Text that is not a JSON object becomes the caption of a new step.
        let is_document = text.trim_start().starts_with('{');
        let value = if is_document { super::parse(text)? } else { json!({ "say": text.trim() }) };
        BeatForm.read(&Place::named("story", &value), about).map(|(beat, ..)| beat)
    }

    /// Serialises the step in the format of scenario files.
    #[must_use]
    pub fn to_json(&self, about: &Scenario) -> String {
        BeatForm.write(&(self.clone(), View::Scene, false, Words::default()), about).compact()
    }
}

const BEATS: List<BeatForm> = List(BeatForm, 0, BEATS_MAX);
const ANSWERS: List<Answer> = List(Answer, 2, ANSWERS_MAX);
const SAY: Translated = Translated(SAY_MAX);
const VIEWS: Choice<View, 3> = Choice(View::NAMED);

/// Reads the display options of each story step. `run` must already contain the parsed story.
pub(super) fn stagings(place: &Place<'_>, run: &Scenario) -> Result<Vec<Staging>, Refusal> {
    let beats = BEATS.read(place, run)?;
    Ok(super::picture::stagings_of(&run.story, |beat| {
        let (_, view, is_poster, why) = beats.get(beat)?.clone();
        Some(Staging { view, is_poster, why, ..Staging::default() }).filter(|own| *own != Staging::default())
    }))
}

object! {
    /// A story step.
    struct BeatForm: (Beat, View, bool, Words) as "beat", |fields, run|
    [(Beat { cue, say, more, show, heard, task }, view, poster, why)] => {
        /// The event or time that triggers this step. Events are counted from the previous step.
        when: CueForm.optional(), in cue: [Some(Cue { when, before: false })],
            wrong if when.is_some_and(has_no_event) => an_event();
        /// Like `when`, but the run stops before that event.
        before: CueForm.optional(), in cue: [Some(Cue { when: before, before: true })],
            absent if when.is_some() => words!("omitted, because `when` is set"),
            wrong if before.is_some_and(has_no_event) => an_event();
        /// The caption.
        say: SAY, wrong if is_blank(&say) => words!("a sentence");
        /// Additional text, shown in smaller type below the caption.
        more: SAY.or(Words::default());
        /// The nodes that the caption refers to.
        show: Nodes.or(NodeSet::EMPTY);
        /// The view in which the step is shown.
        view: VIEWS.or(View::Scene);
        /// Whether to use this step for the preview image. By default, the first question is used.
        poster: Flag.or(false);
        /// The nodes whose replies trigger the event. The story ends before this step if other nodes trigger
        /// it, or if these nodes' votes do not match the numbers in the caption (such as 3 + 2 = 5, or 3 of
        /// 5).
        heard: Nodes.or(NodeSet::EMPTY),
            absent if when.or(before).is_some_and(|cue| cue.anchor().is_some()) =>
                words!("omitted unless the step waits for a claim");
        /// The possible answers to a question, exactly one of which is correct. Playback waits for the reader
        /// to answer.
        answers: Answers.optional(), in task: [Task::Answer(Question { answers, .. })];
        /// The explanation shown after the reader answers.
        then: SAY.or(Words::default()), in task: [Task::Answer(Question { then, .. })],
            absent if answers.is_none() => only_with("answers");
        /// The claims that the reader must satisfy by changing the scenario. If the list is empty, the step
        /// is skipped.
        goal: CLAIMS.optional(), in task: [Task::Reach(Goal { claims: goal, .. })],
            absent if answers.is_some() => words!("omitted, because `answers` is set");
        /// The difficulty of the goal.
        grade: Whole(1, GRADE_MAX).or(1), in task: [Task::Reach(Goal { grade, .. })],
            absent if goal.is_none() => only_with("goal");
        /// A hint.
        hint: SAY.or(Words::default()), in task: [Task::Reach(Goal { hint, .. })],
            absent if goal.is_none() => only_with("goal");
        /// Whether the solution is hidden from readers who try to reach the goal.
        secret: Flag.or(false), in task: [Task::Reach(Goal { secret, .. })],
            absent if goal.is_none() => only_with("goal");
        /// Scenario fields, set to values that reach the goal. The reader may change only these fields. Use
        /// `null` for a field that is editable but that the solution does not change.
        solution: SolutionForm.optional(), in task: [Task::Reach(Goal { solution, .. })],
            absent if goal.is_none() => only_with("goal");
        /// An explanation of why the solution works, shown once the goal is reached.
        why: SAY.or(Words::default()), absent if goal.is_none() => only_with("goal");

        let cue = when.or(before).map(|when| Cue { when, before: before.is_some() });
        let task = match (answers, goal) {
            (Some(answers), _) => Task::Answer(Question { answers, then }),
            (None, Some(claims)) => {
                // A goal requires its solution.
                let solution = solution.map_or_else(|| SolutionForm.take(&fields, "solution", run), Ok)?;
                Task::Reach(Goal { claims, grade, hint, secret, solution })
            }
            (None, None) => Task::Listen,
        };
    }
}

object! {
    /// A possible answer to a question.
    struct Answer: (Words, bool), |fields, run|
    [(say, right)] => {
        /// The answer.
        say: SAY, wrong if is_blank(&say) => words!("a sentence");
        /// Whether this is the correct answer.
        right: Flag.or(false);
    }
}

forms! {
    /// The story of a scenario whose other fields have been read.
    pub(super) struct Story: Vec<Beat> {
        read(place, run) => {
            let is_goal = |beat: &&Place<'_>| beat.is(|beat| beat.get("goal").is_some());
            let beats = place.items(0, BEATS_MAX)?;
            match beats.iter().filter(is_goal).nth(GOALS_MAX) {
                Some(extra) => Err(extra.refuse(words!("within the limit of {GOALS_MAX} goals per story", GOALS_MAX))),
                None => Ok(BEATS.read(place, run)?.into_iter().map(|(beat, ..)| beat).collect()),
            }
        };
        write(story, run) => {
            let staged = |(place, beat): (usize, &Beat)| {
                let staging = run.staged(story, place);
                let Staging { view, is_poster, why, .. } = staging.cloned().unwrap_or_default();
                (beat.clone(), view, is_poster, why)
            };
            BEATS.write(&story.iter().enumerate().map(staged).collect(), run)
        };
        schema(run) => BEATS.schema(run);
    }

    /// Answers of which exactly one is right.
    struct Answers: Vec<(Words, bool)> {
        read(place, run) => {
            let answers = ANSWERS.read(place, run)?;
            match answers.iter().filter(|(_, right)| *right).count() {
                1 => Ok(answers),
                right => Err(Refusal {
                    found: Found::Value(words!("{right} such answers", right)),
                    ..place.refuse(words!("a list with exactly one answer marked `right`"))
                }),
            }
        };
        write(answers, run) => ANSWERS.write(answers, run);
        schema(run) => schema::with(ANSWERS.schema(run), json!({
            "contains": { "required": ["right"], "properties": { "right": { "const": true } } }, "maxContains": 1,
        }));
    }

    /// New values for fields of the document. [`Story`] checks that it is still valid with them.
    struct SolutionForm: Solution {
        read(place, _) => {
            place.fields(EDITABLE)?;
            let solution = Solution(place.value().and_then(Value::as_object).cloned().unwrap_or_default());
            if solution.0.is_empty() {
                return Err(place.refuse(words!("an object that changes at least one field")));
            }
            Ok(solution)
        };
        write(solution, _) => {
            let mut out = Object::default();
            let fields = EDITABLE.iter().filter_map(|name| Some((*name, solution.0.get(*name)?)));
            fields.for_each(|(name, value)| out.put(name, Json::from(value.clone())));
            out.into()
        };
        schema(_) => schema::object(EDITABLE.iter().map(|&name| (name, format!("The new `{name}`, or `null`."), json!({}))), false);
    }
}

fn has_no_event(claim: Claim) -> bool {
    claim.at_least == 0 || claim.at_most.is_some()
}

fn an_event() -> Words {
    words!("a claim that an event occurs, with no `at_most` limit")
}

fn is_blank(sentence: &Words) -> bool {
    sentence.get(Lang::En).trim().is_empty()
}

fn only_with(owner: &str) -> Words {
    words!("omitted unless `{owner}` is set", owner)
}
