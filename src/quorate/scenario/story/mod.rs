//! Stories: how a run is told.
//!
//! A story is a list of beats. A beat says a sentence when something happens, asks a question, or sets a goal
//! that a reader reaches by changing the scenario:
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
//! A beat is usually tied to an event: `when` and `before` are claims, counted from the beat before,
//! and the beat is told at the event that makes its claim true. So a story still works with another seed, or
//! if a crash is moved. They may also be anchors: `{"at": 900}`, `{"message": "Prepare"}` or `{"change": 1}`.
//!
//! A story never says what is not true of the run. It stops before a beat whose event does not happen, or is
//! brought about by other answers than those of `heard`, or whose voters have other weights than the sentence
//! counts (`3 + 2 = 5`, `3 of 5`). The later beats depend on it, so from there on the narrator continues
//! alone.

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

/// A story step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Beat {
    /// The event at which the beat is told; `None`: directly after the beat before.
    pub cue: Option<Cue>,
    /// The sentence.
    pub say: Words,
    /// Additional text, shown smaller below the sentence.
    pub more: Words,
    /// The nodes that the beat is about.
    pub show: NodeSet,
    /// The nodes whose answers must bring the event about; empty if it does not matter.
    pub heard: NodeSet,
    /// The reader's task.
    pub task: Task,
}

impl Beat {
    /// The claims of its cue and of its goal.
    pub(super) fn claims_mut(&mut self) -> impl Iterator<Item = &mut Claim> {
        let of_goal =
            if let Task::Reach(goal) = &mut self.task { goal.claims.as_mut_slice() } else { &mut [] };
        self.cue.iter_mut().map(|cue| &mut cue.when).chain(of_goal)
    }
}

/// The event at which a beat is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cue {
    /// The claim that the event makes true. A time, a message or a change of weights is stored as a claim about a fault
    /// with a reserved number, which is valid only in a cue.
    pub when: Claim,
    /// Whether the run stops just before the event instead of after it.
    pub before: bool,
}

/// The task that a beat sets the reader.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Task {
    /// Nothing but to read on.
    #[default]
    Listen,
    /// To predict what will happen.
    Answer(Question),
    /// To change the scenario until a goal is reached.
    Reach(Goal),
}

/// A question: the run waits for the answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    /// The possible answers, and whether each is right.
    pub answers: Vec<(Words, bool)>,
    /// The explanation after the answer.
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
        // The reader refuses questions without a right answer.
        self.answers.iter().find(|(_, right)| *right).map_or(&self.then, |(say, _)| say)
    }
}

/// Something that the reader is to bring about by changing the scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct Goal {
    /// Claims that must all be true of the run. Empty while the author has not chosen any; the goal is not
    /// told until then.
    pub claims: Vec<Claim>,
    /// The difficulty, from 1 to 3.
    pub grade: u8,
    /// A hint for the reader.
    pub hint: Words,
    /// Whether the solution is hidden from readers.
    pub secret: bool,
    /// A way to reach the goal: new values for fields of the document. The reader may change these fields and no
    /// others.
    pub solution: Solution,
}

/// Fields of a document with new values. A field that is `null` may be changed by a reader, but the solution
/// leaves it as it is.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct Solution(pub(crate) Map<String, Value>);

impl Solution {
    /// The fields that a reader may change.
    pub fn fields(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }

    /// Why it cannot be applied to `scenario`, at whose `beat` it stands; `None` if it can.
    pub(super) fn refusal(&self, scenario: &Scenario, beat: usize) -> Option<Refusal> {
        let refusal = self.applied(scenario).err()?;
        Some(Place::named(&format!("story[{beat}].solution"), &Value::Null).within(refusal))
    }

    /// `scenario` with the solution applied, without its story and everything else that is said about it.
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

    /// Why the first solution that cannot be applied to this scenario is not valid, with its place in the document;
    /// `None` if all are. Such a document opens all the same, so that its author can mend it.
    #[must_use]
    pub fn invalid_solution(&self) -> Option<Refusal> {
        self.goals().find_map(|(beat, goal)| goal.solution.refusal(self, beat))
    }

    /// The scenario without its story and the next lesson, for work that is about its run only.
    #[must_use]
    pub fn untold(&self) -> Self {
        Self { story: Vec::new(), stagings: Vec::new(), next: String::new(), handout: None, ..self.clone() }
    }

    /// The beats that fit this scenario: their nodes and clients exist.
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

    /// The goals of the story that have claims, in order, each with the index of its beat.
    pub fn goals(&self) -> impl Iterator<Item = (usize, &Goal)> {
        self.story.iter().enumerate().filter_map(|(place, beat)| match &beat.task {
            Task::Reach(goal) if !goal.claims.is_empty() => Some((place, goal)),
            Task::Reach(_) | Task::Listen | Task::Answer(_) => None,
        })
    }

    /// The questions of the story, in order, each with the index of its beat.
    pub fn questions(&self) -> impl Iterator<Item = (usize, &Question)> {
        self.story.iter().enumerate().filter_map(|(place, beat)| match &beat.task {
            Task::Answer(question) => Some((place, question)),
            Task::Reach(_) | Task::Listen => None,
        })
    }

    /// The first field that differs in `copy` and that the goal does not allow to be changed; `None` if there
    /// is none.
    #[must_use]
    pub fn fixed(&self, goal: &Goal, copy: &Self) -> Option<&'static str> {
        let may: Vec<_> = goal.solution.fields().collect();
        self.changed_beside(&may, copy).or_else(|| self.changed_topology(copy))
    }

    /// The first field about sites and duties that differs in `copy`, and not just because that has other nodes. No
    /// goal allows these, but a link may change them.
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

    /// The first field that differs in `copy` and is not in `may`.
    #[must_use]
    pub fn changed_beside(&self, may: &[&str], copy: &Self) -> Option<&'static str> {
        self.changed_fields(copy).into_iter().find(|field| !may.contains(field))
    }

    /// The fields in which two scenarios make different runs.
    pub(super) fn changed_fields(&self, other: &Self) -> Vec<&'static str> {
        if let Some(rewritten) = self.with_script_of(other).filter(|own| own.script() == other.script()) {
            return [rewritten.changed_fields(&other.unsaid()), vec![script::ID]].concat();
        }
        let mut fields = Vec::new();
        for name in EDITABLE.iter().copied().chain(document::unmarked(RUN | FITTED | SAID | SHOWN | ALIAS)) {
            if document::differs(name, self, other) {
                // Readers know the second run as a protocol.
                fields.push(if name == "beside" { "protocol" } else { name });
            }
        }
        fields
    }
}

impl Beat {
    /// Whether the beat is a goal without claims: its author is still writing it, so it is not told.
    #[must_use]
    pub fn is_draft(&self) -> bool {
        matches!(&self.task, Task::Reach(goal) if goal.claims.is_empty())
    }

    /// Reads a beat for the story of `about`, as documents write it.
    ///
    /// # Errors
    /// If the text is not a beat, or mentions something that the scenario does not have.
    pub fn from_json(text: &str, about: &Scenario) -> Result<Self, Refusal> {
        // Text without braces is taken as the sentence of a new beat.
        let is_document = text.trim_start().starts_with('{');
        let value = if is_document { super::parse(text)? } else { json!({ "say": text.trim() }) };
        BeatForm.read(&Place::named("story", &value), about).map(|(beat, ..)| beat)
    }

    /// The beat as documents write it.
    #[must_use]
    pub fn to_json(&self, about: &Scenario) -> String {
        BeatForm.write(&(self.clone(), View::Scene, false, Words::default()), about).compact()
    }
}

const BEATS: List<BeatForm> = List(BeatForm, 0, BEATS_MAX);
const ANSWERS: List<Answer> = List(Answer, 2, ANSWERS_MAX);
const SAY: Translated = Translated(SAY_MAX);
const VIEWS: Choice<View, 3> = Choice(View::NAMED);

/// Reads how the steps of the story at a place are shown. `run` has that story.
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
