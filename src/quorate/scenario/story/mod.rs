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
pub(super) mod annotations;
pub(super) mod attacks;
pub(super) mod handout;
pub(super) mod permissions;
pub(super) mod placement;
pub(super) mod solution;
pub(super) mod trigger;
pub(super) mod unfit;

use super::claims::claim::CLAIMS_FORM;
use super::format::document::{self, EDITABLE_FIELDS, PER_PROTOCOL_FIELDS, to_json};
use super::format::fault::FaultKindForm;
use super::format::field_flags::{ALIAS, ANNOTATION, DISPLAY_ONLY, GOAL_EDITABLE, TOPOLOGY};
use super::format::form::*;
use super::{
    ANSWERS_MAX, CAPTION_CHARS_MAX, CHOICES_MAX, Claim, DIFFICULTY_MAX, FAULTS_MAX, FoundInput, GOALS_MAX,
    STORY_STEPS_MAX, View,
};
use crate::model::{Lang, NodeSet};
use crate::script;
use attacks::{Attacks, AttacksForm};
use permissions::{GoalChoice, has_contested_field};
use serde_json::{Map, Value};
use trigger::{StoryTrigger, Trigger, TriggerForm};
use unfit::{UNFIT_IN_STEP_FORM, UnfitPart};

/// One step of a story: a caption, with an optional trigger and a question or goal.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StoryStep {
    /// The event at which the step is shown. If `None`, the step directly follows the previous step.
    pub trigger: Option<StoryTrigger>,
    /// The caption.
    pub say: LocalizedText,
    /// Additional text, shown in a smaller font below the caption.
    pub more: LocalizedText,
    /// The nodes that the step is about.
    pub show: NodeSet,
    /// The kind of diagram that is shown during the step.
    pub view: View,
    /// Whether this step is the story's key moment, which is used for its preview image.
    pub is_poster: bool,
    /// The nodes whose replies must cause the trigger event. Empty if any nodes may.
    pub heard: NodeSet,
    /// The reader's task.
    pub task: ReaderTask,
    /// The step's fields that an edit has made invalid. The story stops before a step that has any.
    pub unfit: Vec<UnfitPart>,
}

/// What a story step asks the reader to do.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum ReaderTask {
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
    pub answers: Vec<(LocalizedText, bool)>,
    /// The explanation that is shown after the reader answers.
    pub then: LocalizedText,
}

impl Question {
    /// Whether the answer with this index is the right one.
    #[must_use]
    pub fn is_right(&self, answer: usize) -> bool {
        self.answers.get(answer).is_some_and(|(_, right)| *right)
    }

    /// The right answer.
    #[must_use]
    pub fn right(&self) -> &LocalizedText {
        // The parser rejects questions without a correct answer.
        self.answers.iter().find(|(_, right)| *right).map_or(&self.then, |(say, _)| say)
    }
}

/// An outcome that the reader must achieve by editing the scenario.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Goal {
    /// The claims that must all hold. A goal without claims is a draft and is not shown.
    pub claims: Vec<Claim>,
    /// The opponent. If there is one, the claims must hold in each of its attacks instead of in the reader's run.
    pub attacks: Option<Attacks>,
    /// The prepared changes of which the reader may pick one.
    pub choices: Vec<GoalChoice>,
    /// The most faults that the reader may add.
    pub fault_limit: Option<u32>,
    /// The kinds of fault that the reader may add, or none to allow all.
    pub fault_kinds: Vec<&'static str>,
    /// The difficulty, from 1 to 3.
    pub grade: u8,
    /// A hint for the reader.
    pub hint: LocalizedText,
    /// Whether the solution is hidden from readers.
    pub secret: bool,
    /// The field values that reach the goal. The reader may change only these fields.
    pub solution: Solution,
    /// The explanation that is shown when the goal is reached.
    pub why: LocalizedText,
}

/// The field of a solution that holds the number of its choice, counting from 1.
pub const CHOICE_FIELD: &str = "choice";
/// The scenario fields that a choice may set, although the reader cannot edit them.
const CHOICE_ONLY_FIELDS: &[&str] = &["protocol", "sites", "latencies", "priorities", "leader"];

/// A goal's solution, given as new values for top-level scenario fields. A `null` value means that the reader may
/// change the field, but the solution does not.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct Solution(pub(crate) Map<String, Value>);

impl Solution {
    /// Returns the names of the scenario fields that a reader may change to reach the goal.
    pub fn fields(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }

    /// Returns `scenario` with the solution applied, and without its story and other annotations.
    pub(super) fn apply_to(&self, scenario: &Scenario) -> Result<Scenario, InputError> {
        self.apply(scenario, false)
    }

    fn apply(&self, scenario: &Scenario, recomputes_thresholds: bool) -> Result<Scenario, InputError> {
        let source = self.0.get(script::ID).filter(|source| !source.is_null());
        let rewritten = source.and_then(|source| {
            scenario.with_script_of(&super::script::minimal_script_scenario(source).ok()?)
        });
        let scenario = rewritten.as_ref().unwrap_or(scenario);
        // Reading cannot fail: the text was written a moment ago.
        let mut document =
            serde_json::from_str(&to_json(&scenario.without_annotations())).unwrap_or_default();
        if let Value::Object(fields) = &mut document {
            if self.0.get("protocol").is_some_and(|id| id != scenario.entry.id) {
                fields.retain(|name, _| !PER_PROTOCOL_FIELDS.contains(&name.as_str()));
            }
            let changed = self.0.iter().filter(|(name, value)| !value.is_null() && *name != CHOICE_FIELD);
            for (name, value) in changed {
                // The solution may have another number of nodes.
                if name == "weights" {
                    fields.remove("nodes");
                }
                fields.insert(name.clone(), value.clone());
            }
        }
        let mut solved = document::read(&document)?.with_site_order(&scenario.site_names());
        if self.0.get("thresholds").is_none_or(Value::is_null)
            && !recomputes_thresholds
            && solved.entry == scenario.entry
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
        self.try_solve(goal).ok()
    }

    fn try_solve(&self, goal: &Goal) -> Result<Self, InputError> {
        let number = goal.solution.0.get(CHOICE_FIELD).filter(|number| !number.is_null());
        let index =
            number.map(|own| JsonCursor::with_path(CHOICE_FIELD, own).read_u32(1, goal.choices.len() as u32));
        let chosen =
            index.transpose()?.map(|number| self.with_choice(goal, number as usize - 1)).transpose()?;
        let base = chosen.as_ref().unwrap_or(self);
        goal.solution.apply(base, goal.recomputes_thresholds(base))
    }

    /// Returns the error if a choice, an attack or the solution of a story step's goal is not valid for this scenario.
    pub(super) fn goal_error(&self, goal: &Goal, step: usize) -> Option<InputError> {
        let within = |field: &str, error| {
            JsonCursor::with_path(&format!("story[{step}]{field}"), &Value::Null).prefix_error_path(error)
        };
        let attack_error =
            |repair: &Self| Some(within("", goal.attacks.as_ref()?.against(self, repair).err()?));
        let choice_error = |index| match self.with_choice(goal, index) {
            Ok(chosen) => attack_error(&chosen),
            Err(error) => Some(within(&format!(".choices[{index}].set"), error)),
        };
        attack_error(self)
            .or_else(|| (0..goal.choices.len()).find_map(choice_error))
            .or_else(|| Some(within(".solution", self.try_solve(goal).err()?)))
    }

    /// Returns the error for the first goal that cannot be applied to this scenario, or `None` if all are
    /// valid. Such a file still opens, so that its author can fix it.
    #[must_use]
    pub fn invalid_solution(&self) -> Option<InputError> {
        self.goals().find_map(|(story_step, goal)| self.goal_error(goal, story_step))
    }

    /// Returns a copy without the story and the link to the next lesson, for analyses that only need the run.
    #[must_use]
    pub fn untold(&self) -> Self {
        Self {
            story: Vec::new(),
            next: String::new(),
            handout: None,
            is_outdated: false,
            live_playhead: None,
            unfit: Vec::new(),
            ..self.clone()
        }
    }

    /// Returns the story's goals with their step indices, in order, skipping drafts.
    pub fn goals(&self) -> impl Iterator<Item = (usize, &Goal)> {
        self.story.iter().enumerate().filter_map(|(place, story_step)| match &story_step.task {
            ReaderTask::Reach(goal) if !goal.claims.is_empty() => Some((place, goal)),
            ReaderTask::Reach(_) | ReaderTask::Listen | ReaderTask::Answer(_) => None,
        })
    }

    /// Returns the story's questions with their step indices, in order.
    pub fn questions(&self) -> impl Iterator<Item = (usize, &Question)> {
        self.story.iter().enumerate().filter_map(|(place, story_step)| match &story_step.task {
            ReaderTask::Answer(question) => Some((place, question)),
            ReaderTask::Reach(_) | ReaderTask::Listen => None,
        })
    }

    /// Returns the first field that `copy` changes and that is not listed in `may`.
    #[must_use]
    pub fn changed_beside(&self, may: &[&str], copy: &Self) -> Option<&'static str> {
        self.changed_fields(copy).into_iter().find(|field| !may.contains(field))
    }

    /// Returns the fields that differ between two scenarios and affect the run.
    pub(super) fn changed_fields(&self, other: &Self) -> Vec<&'static str> {
        if let Some(rewritten) = self.with_script_of(other).filter(|own| own.script() == other.script()) {
            return [rewritten.changed_fields(&other.without_annotations()), vec![script::ID]].concat();
        }
        let mut fields = Vec::new();
        for name in EDITABLE_FIELDS.iter().copied().chain(document::fields_without_flags(
            GOAL_EDITABLE | TOPOLOGY | ANNOTATION | DISPLAY_ONLY | ALIAS,
        )) {
            if document::differs(name, self, other) {
                // The interface presents the second run as a choice of protocol.
                fields.push(if name == "beside" { "protocol" } else { name });
            }
        }
        fields
    }
}

impl StoryStep {
    /// Returns whether the step is an unfinished goal, which has no claims and is not shown.
    #[must_use]
    pub fn is_draft(&self) -> bool {
        matches!(&self.task, ReaderTask::Reach(goal) if goal.claims.is_empty())
    }

    /// Returns the claim that the step waits for, or `None` if it has an anchor or no trigger.
    pub(super) fn trigger_claim(&self) -> Option<&Claim> {
        self.trigger.as_ref()?.when.claim()
    }
}

const STEPS_FORM: ListForm<StoryStepForm> = ListForm(StoryStepForm, 0, STORY_STEPS_MAX);
const ANSWERS_FORM: ListForm<AnswerChoiceForm> = ListForm(AnswerChoiceForm, 2, ANSWERS_MAX);
const CAPTION_FORM: LocalizedTextForm = LocalizedTextForm(CAPTION_CHARS_MAX);
const SOLUTION_FORM: SolutionForm = SolutionForm(&[CHOICE_FIELD]);
const VIEW_FORM: ChoiceForm<View, 3> = ChoiceForm(View::NAMED);

object! {
    /// A story step.
    struct StoryStepForm: StoryStep as "beat", |fields, run|
    [StoryStep { trigger, say, more, show, view, is_poster: poster, heard, task, unfit }] => {
        /// The event or time that triggers this step. Events are counted from the previous step.
        when: TriggerForm.optional(), in trigger: [Some(StoryTrigger { when, before: false })],
            wrong if when.is_some_and(Trigger::is_invalid) => describe_valid_trigger();
        /// Like `when`, but the run stops before that event.
        before: TriggerForm.optional(), in trigger: [Some(StoryTrigger { when: before, before: true })],
            absent if when.is_some() => words!("omitted, because `when` is set"),
            wrong if before.is_some_and(Trigger::is_invalid) => describe_valid_trigger();
        /// The caption.
        say: CAPTION_FORM, wrong if is_blank(&say) => words!("a sentence");
        /// Additional text, shown in smaller type below the caption.
        more: CAPTION_FORM.or(LocalizedText::default());
        /// The nodes that the caption refers to.
        show: NodeSetForm.or(NodeSet::EMPTY);
        /// The view in which the step is shown.
        view: VIEW_FORM.or(View::Scene);
        /// Whether to use this step for the preview image. By default, the first question is used.
        poster: BoolForm.or(false);
        /// The nodes whose replies trigger the event. The story ends before this step if other nodes trigger
        /// it, or if these nodes' votes do not match the numbers in the caption (such as 3 + 2 = 5, or 3 of
        /// 5).
        heard: NodeSetForm.or(NodeSet::EMPTY),
            absent if when.or(before).is_some_and(|trigger| trigger.anchor().is_some()) =>
                words!("omitted unless the step waits for a claim");
        /// The possible answers to a question, exactly one of which is correct. Playback waits for the reader
        /// to answer.
        answers: AnswerChoicesForm.optional(), in task: [ReaderTask::Answer(Question { answers, .. })];
        /// The explanation shown after the reader answers.
        then: CAPTION_FORM.or(LocalizedText::default()), in task: [ReaderTask::Answer(Question { then, .. })],
            absent if answers.is_none() => describe_field_dependency("answers");
        /// The claims that the reader must satisfy by changing the scenario. If the list is empty, the step
        /// is skipped.
        goal: CLAIMS_FORM.optional(), in task: [ReaderTask::Reach(Goal { claims: goal, .. })],
            absent if answers.is_some() => words!("omitted, because `answers` is set");
        /// A sweep of faults with which the reader's run is attacked. The claims in `goal` must hold in every attack.
        attacks: AttacksForm.optional(), in task: [ReaderTask::Reach(Goal { attacks: Some(attacks), .. })],
            absent if goal.is_none() => describe_field_dependency("goal");
        /// Prepared changes, of which the reader may pick one.
        choices: ListForm(GoalChoiceForm, 2, CHOICES_MAX).or_dynamic_default(Vec::new()),
            in task: [ReaderTask::Reach(Goal { choices, .. })],
            absent if goal.is_none() => describe_field_dependency("goal");
        /// The most faults that the reader may add. A fault of a whole site counts once.
        fault_limit: IntegerForm(1, FAULTS_MAX as u32).optional(),
            in task: [ReaderTask::Reach(Goal { fault_limit: Some(fault_limit), .. })],
            absent if goal.is_none() => describe_field_dependency("goal"),
            wrong if fault_limit.is_some() && attacks.is_some() => describe_conflict_with_attacks();
        /// The kinds of fault that the reader may add. Defaults to all kinds.
        fault_kinds: ListForm(FaultKindNameForm, 1, FaultKindForm::TAGS.len()).or_dynamic_default(Vec::new()),
            in task: [ReaderTask::Reach(Goal { fault_kinds, .. })],
            absent if goal.is_none() => describe_field_dependency("goal"),
            wrong if !fault_kinds.is_empty() && attacks.is_some() => describe_conflict_with_attacks();
        /// The difficulty of the goal.
        grade: IntegerForm(1, DIFFICULTY_MAX).or(1), in task: [ReaderTask::Reach(Goal { grade, .. })],
            absent if goal.is_none() => describe_field_dependency("goal");
        /// A hint.
        hint: CAPTION_FORM.or(LocalizedText::default()), in task: [ReaderTask::Reach(Goal { hint, .. })],
            absent if goal.is_none() => describe_field_dependency("goal");
        /// Whether the solution is hidden from readers who try to reach the goal.
        secret: BoolForm.or(false), in task: [ReaderTask::Reach(Goal { secret, .. })],
            absent if goal.is_none() => describe_field_dependency("goal");
        /// Scenario fields, set to values that reach the goal. The reader may change only these fields. Use
        /// `null` for a field that is editable but that the solution does not change. `choice` is the number of one
        /// of the `choices`, counting from 1.
        solution: SOLUTION_FORM.optional(), in task: [ReaderTask::Reach(Goal { solution, .. })],
            absent if goal.is_none() => describe_field_dependency("goal"),
            wrong if solution.as_ref().is_some_and(|own| has_contested_field(own, &choices, attacks.is_some())) =>
                words!("without the fields that `choices` or `attacks` set (`attacks` alone sets `faults` and `seed`)");
        /// An explanation of why the solution works, shown once the goal is reached.
        why: CAPTION_FORM.or(LocalizedText::default()), in task: [ReaderTask::Reach(Goal { why, .. })],
            absent if goal.is_none() => describe_field_dependency("goal");
        /// The fields of this step that an edit has made invalid, as they were written. The story ends before this step.
        unfit: UNFIT_IN_STEP_FORM.or(Vec::new());

        let trigger = when.or(before).map(|when| StoryTrigger { when, before: before.is_some() });
        let task = match (answers, goal) {
            (Some(answers), _) => ReaderTask::Answer(Question { answers, then }),
            (None, Some(claims)) => {
                // A goal requires its solution.
                let solution = solution.map_or_else(|| SOLUTION_FORM.read_field(&fields, "solution", run), Ok)?;
                ReaderTask::Reach(Goal { claims, attacks, choices, fault_limit, fault_kinds, grade, hint, secret, solution, why })
            }
            (None, None) => ReaderTask::Listen,
        };
    }
}

object! {
    /// A possible answer to a question.
    struct AnswerChoiceForm: (LocalizedText, bool), |fields, run|
    [(say, right)] => {
        /// The answer.
        say: CAPTION_FORM, wrong if is_blank(&say) => words!("a sentence");
        /// Whether this is the correct answer.
        right: BoolForm.or(false);
    }
}

object! {
    /// A prepared change that a goal offers.
    struct GoalChoiceForm: GoalChoice, |fields, run|
    [GoalChoice { say, set }] => {
        /// The label.
        say: CAPTION_FORM, wrong if is_blank(&say) => words!("a sentence");
        /// The new values of scenario fields. Omit it for the choice that changes nothing.
        set: SolutionForm(CHOICE_ONLY_FIELDS).or_dynamic_default(Solution::default());
    }
}

forms! {
    /// The name of a kind of fault.
    struct FaultKindNameForm: &'static str {
        read(place, _) => Ok(FaultKindForm::TAGS[place.read_choice(FaultKindForm::TAGS)?]);
        write(name, _) => (*name).into();
        schema(_) => schema::string_enum(FaultKindForm::TAGS);
    }

    /// The story of a scenario whose other fields have been read.
    pub(super) struct StoryForm: Vec<StoryStep> {
        read(place, run) => {
            let is_goal = |step: &&JsonCursor<'_>| step.satisfies(|step| step.get("goal").is_some());
            let steps = place.read_list(0, STORY_STEPS_MAX)?;
            match steps.iter().filter(is_goal).nth(GOALS_MAX) {
                Some(extra) => Err(extra.limit_error(
                    words!("within the limit of {GOALS_MAX} goals per story", GOALS_MAX),
                    words!("{count} goals", count = steps.iter().filter(is_goal).count()),
                )),
                None => STEPS_FORM.read(place, run),
            }
        };
        write(story, run) => STEPS_FORM.write(story, run);
        schema(run) => STEPS_FORM.schema(run);
    }

    /// Answers of which exactly one is right.
    struct AnswerChoicesForm: Vec<(LocalizedText, bool)> {
        read(place, run) => {
            let answers = ANSWERS_FORM.read(place, run)?;
            match answers.iter().filter(|(_, right)| *right).count() {
                1 => Ok(answers),
                right => Err(InputError {
                    found: FoundInput::Value(words!("{right} such answers", right)),
                    ..place.error(words!("a list with exactly one answer marked `right`"))
                }),
            }
        };
        write(answers, run) => ANSWERS_FORM.write(answers, run);
        schema(run) => schema::merged(ANSWERS_FORM.schema(run), json!({
            "contains": { "required": ["right"], "properties": { "right": { "const": true } } }, "maxContains": 1,
        }));
    }

    /// New values for the editable fields of the document, and for these others. They are checked when they are used.
    struct SolutionForm(others: &'static [&'static str]): Solution {
        read(place, _) => {
            place.read_fields(&[others, EDITABLE_FIELDS].concat())?;
            let solution = Solution(place.value().and_then(Value::as_object).cloned().unwrap_or_default());
            if solution.0.is_empty() {
                return Err(place.error(words!("an object that changes at least one field")));
            }
            Ok(solution)
        };
        write(solution, _) => {
            let mut out = OrderedJsonObject::default();
            let fields = others.iter().chain(EDITABLE_FIELDS).filter_map(|name| Some((*name, solution.0.get(*name)?)));
            fields.for_each(|(name, value)| out.put(name, Json::from(value.clone())));
            out.into()
        };
        schema(_) => schema::object(others.iter().chain(EDITABLE_FIELDS).map(|&name| (name, format!("The new `{name}`, or `null`."), json!({}))), false);
    }
}

fn describe_valid_trigger() -> LocalizedText {
    words!("a claim that an event occurs, with no `at_most` limit")
}

fn describe_conflict_with_attacks() -> LocalizedText {
    words!("omitted, because `attacks` is set")
}

fn is_blank(sentence: &LocalizedText) -> bool {
    sentence.get(Lang::En).trim().is_empty()
}

fn describe_field_dependency(owner: &str) -> LocalizedText {
    words!("omitted unless `{owner}` is set", owner)
}
