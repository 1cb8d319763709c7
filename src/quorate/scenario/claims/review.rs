//! Validates a story against its run, and grades a student's copy of a lesson against the lesson's goals.

use super::census::Census;
use super::replay::{Kept, SLICE};
use super::wording::sites;
use crate::model::Span;
use crate::scenario::format::reader::ms_text;
use crate::scenario::story::told::{cues, told_by};
use crate::scenario::story::{Cue, Goal, Task};
use crate::scenario::{Scenario, TOLD_MAX, Words, words};
use crate::sim::{Cluster, Progress};

/// A mistake in a story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// The run is too long to narrate.
    TooLong,
    /// The scenario's `next` field, which links to the next lesson, does not name a valid scenario.
    Nowhere,
    /// A story step's trigger never occurs after the previous step's trigger.
    Never,
    /// The trigger may occur at a node that the story step does not show.
    Elsewhere,
    /// A lesson's goal has no claims yet, so nothing defines when it is reached.
    Open,
    /// A lesson's goal is already reached before the student changes anything.
    Reached,
    /// A goal's solution does not reach the goal.
    Unsolved,
}

/// The result of one check of a story against its run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checked {
    /// The index of the story step that was checked, or `None` for the story as a whole.
    pub beat: Option<usize>,
    /// The problem found in the story, or `None` if this check passed.
    pub trouble: Option<Trouble>,
    /// A description of the result, which names the field in the scenario file.
    pub kept: Kept,
}

/// Checks a story against its scenario's run. Each step's trigger must occur after the previous step's trigger, and
/// each goal must be unreached initially and reached by its solution.
#[must_use]
pub fn check_story(scenario: &Scenario, run: &dyn Cluster) -> Vec<Checked> {
    let mut review = Review::new(scenario, run);
    while !review.advance(scenario, run) {}
    review.checked(scenario, run)
}

/// Checks a story incrementally. All methods must be given the same scenario and run.
pub struct Review {
    /// The index of the run's events that the story's triggers and goals count, and whether indexing has finished.
    census: (Census, bool),
    /// The indices of the story steps whose goals are reached by their solutions, among the goals checked so far.
    solved: Vec<usize>,
    tried: usize,
    /// The run of the solution being checked, and its occurrence index once the run has ended.
    attempt: Option<(Box<dyn Cluster>, Option<Census>)>,
}

impl Review {
    /// Begins to check the story of a scenario against its run.
    #[must_use]
    pub fn new(scenario: &Scenario, run: &dyn Cluster) -> Self {
        let mut claims = cues(&scenario.story);
        claims.extend(scenario.goals().flat_map(|(_, goal)| &goal.claims));
        Self { census: (Census::new(&claims, run), false), solved: Vec::new(), tried: 0, attempt: None }
    }

    /// Runs a scenario synchronously and starts checking its story. Returns `None` if there is no story or the run
    /// is too large.
    #[must_use]
    pub fn quick(scenario: &Scenario) -> Option<(Self, Box<dyn Cluster>)> {
        let run = (!scenario.story.is_empty()).then(|| judged(scenario))??;
        Some((Self::new(scenario, &*run), run))
    }

    /// Does a bounded amount of work on checking the story, and returns whether the check is complete.
    pub fn advance(&mut self, scenario: &Scenario, run: &dyn Cluster) -> bool {
        if let (census, is_complete @ false) = &mut self.census {
            *is_complete = census.advance(run);
            return false;
        }
        let Some((beat, goal)) = scenario.goals().nth(self.tried) else { return true };
        if let Some(is_solved) = self.try_solution(scenario, goal) {
            self.solved.extend(is_solved.then_some(beat));
            (self.tried, self.attempt) = (self.tried + 1, None);
        }
        false
    }

    /// Advances the check of a goal's solution. Returns whether the solution reaches the goal, or `None` if that is
    /// not known yet.
    fn try_solution(&mut self, scenario: &Scenario, goal: &Goal) -> Option<bool> {
        match &mut self.attempt {
            None => {
                self.attempt = scenario.solved(goal).map(|solved| (solved.run(), None));
                self.attempt.is_none().then_some(false)
            }
            Some((run, census @ None)) => {
                let progress = run.advance(SLICE);
                if progress == Progress::Done {
                    *census = Some(Census::new(&goal.recoded(scenario, &**run).claims, &**run));
                }
                (progress == Progress::TooLong || !is_short(&**run)).then_some(false)
            }
            Some((run, Some(census))) => {
                census.advance(&**run).then(|| goal.recoded(scenario, &**run).is_reached_by(census, &**run))
            }
        }
    }

    /// Returns a pass or fail result for each of the story's triggers, goals and solutions. Call this after
    /// `advance` has returned `true`.
    #[must_use]
    pub fn checked(&self, scenario: &Scenario, run: &dyn Cluster) -> Vec<Checked> {
        checked(scenario, run, &self.census.0, &self.solved)
    }

    /// Describes the first error that a completed check found, with its path in the scenario file. Errors include a
    /// trigger that never occurs and a solution that does not reach its goal.
    #[must_use]
    pub fn untrue(&self, scenario: &Scenario, run: &dyn Cluster) -> Option<Words> {
        self.checked(scenario, run).into_iter().find_map(Checked::untrue)
    }
}

impl Scenario {
    /// Explains why the story cannot be narrated to the end in `run`, which must be finished or no longer
    /// [short](is_short). Unlike a [`StoryChecker`], this does not run the solutions of goals.
    #[doc(hidden)]
    #[must_use]
    pub fn story_warning(&self, run: &dyn Cluster) -> Option<Words> {
        self.story.first()?;
        if !is_short(run) {
            return Some(words!(
                "`story` is not shown, because the run has more than {TOLD_MAX} trace records.",
                TOLD_MAX
            ));
        }
        let mut review = Review { tried: self.goals().count(), ..Review::new(self, run) };
        while !review.advance(self, run) {}
        let mut checked = review.checked(self, run).into_iter();
        let why = checked.find(|line| line.trouble == Some(Trouble::Never))?.untrue()?;
        Some(Words::each(|lang| self.names(lang).apply(why.get(lang))))
    }

    /// Computes the run until it ends or is no longer [short](is_short), so that the cost is bounded.
    pub(crate) fn short_run(&self) -> (Box<dyn Cluster>, Progress) {
        let (mut run, mut progress) = (self.run(), Progress::Running);
        while progress == Progress::Running && is_short(&*run) {
            progress = run.advance(SLICE);
        }
        (run, progress)
    }
}

/// Returns the results of all checks of a story. `solved` lists the story steps whose goals are reached by their
/// solutions.
fn checked(scenario: &Scenario, run: &dyn Cluster, census: &Census, solved: &[usize]) -> Vec<Checked> {
    let line =
        |beat: Option<usize>, field: &str, trouble: Option<Trouble>, expected: Words, reason: Words| {
            let place = beat.map_or_else(|| format!("`{field}`"), |beat| format!("`story[{beat}].{field}`"));
            let text = words!("{place}: {expected}", place, expected);
            Checked { beat, trouble, kept: Kept { ok: trouble.is_none(), text, reason } }
        };
    let unless = |is_so: bool, trouble: Trouble| (!is_so).then_some(trouble);
    let mut checked = Vec::new();
    if !scenario.story.is_empty() && !is_short(run) {
        checked.push(line(
            None,
            "story",
            Some(Trouble::TooLong),
            words!("The run is short enough to narrate."),
            words!("it has more than {TOLD_MAX} trace records", TOLD_MAX),
        ));
    }
    if !scenario.next.is_empty() {
        checked.push(line(
            None,
            "next",
            unless(scenario.leads_to().is_some(), Trouble::Nowhere),
            words!("The scenario exists."),
            words!("it is neither the name of a gallery scenario nor a link to a scenario"),
        ));
    }
    let places = told_by(census, &scenario.story, scenario.start, run);
    let first_missing = places.iter().position(Option::is_none).unwrap_or(places.len());
    let last = places.iter().flatten().next_back().map_or(scenario.start, |told| told.at);
    for ((beat, told), number) in scenario.story.iter().zip(places).zip(0..) {
        let place = Some(number);
        if let Some(Cue { when, before }) = beat.cue
            && number <= first_missing
        {
            let field = if before { "before" } else { "when" };
            let reason = match told {
                Some(told) => {
                    let at = ms_text(Span(told.at.0));
                    words!("it happens at {at} ms", at)
                }
                None if beat.heard.is_empty() => {
                    let why = when.anchor().and_then(|anchor| anchor.why_missing(last, run));
                    why.unwrap_or_else(|| words!("this never happens after the previous story step"))
                }
                None => words!(
                    "no such event after the previous story step matches both the nodes in `heard` and the \
                     stated vote count"
                ),
            };
            let trouble = unless(told.is_some(), Trouble::Never);
            checked.push(line(place, field, trouble, when.text_at(run.spec(), sites(run)), reason));
            if told.is_some() && !beat.is_anchored() && !when.names_one_of(beat.show) {
                checked.push(line(
                    place,
                    field,
                    Some(Trouble::Elsewhere),
                    words!("The claim's `node` is one of the nodes shown in this story step."),
                    words!("the event may happen on another node"),
                ));
            }
        }
        if beat.is_draft() {
            checked.push(line(
                place,
                "goal",
                Some(Trouble::Open),
                words!("The goal has a condition."),
                words!("it has no condition yet"),
            ));
        } else if let Task::Reach(goal) = &beat.task {
            checked.push(line(
                place,
                "goal",
                unless(!goal.is_reached_by(census, run), Trouble::Reached),
                words!("The goal is not reached initially."),
                words!("it is already reached without any changes"),
            ));
            if scenario.handout.is_some() && !goal.solution.is_recorded() {
                continue;
            }
            checked.push(line(
                place,
                "solution",
                unless(solved.contains(&number), Trouble::Unsolved),
                words!("The goal is reached."),
                goal.solution.refusal(scenario, number).map_or_else(
                    || words!("it is not reached"),
                    |refusal| {
                        Words::each(|lang| {
                            refusal.sentence(lang).trim_end_matches(lang.marks().stop).to_owned()
                        })
                    },
                ),
            ));
        }
    }
    checked
}

/// Returns whether a run has at most [`TOLD_MAX`] trace records, so that it can be narrated, or checked against
/// goals during an edit.
#[must_use]
pub fn is_short(run: &dyn Cluster) -> bool {
    run.trace().records().len() <= TOLD_MAX
}

/// Runs a scenario so that its goals can be checked. Returns `None` if the run does not finish or is too large.
fn judged(scenario: &Scenario) -> Option<Box<dyn Cluster>> {
    let (run, progress) = scenario.short_run();
    (progress == Progress::Done && is_short(&*run)).then_some(run)
}

impl Checked {
    /// Returns the path of the scenario field that has the problem, or `None` if the check passed.
    pub(super) fn field(&self, scenario: &Scenario) -> Option<String> {
        let field = match self.trouble? {
            Trouble::TooLong => "story",
            Trouble::Nowhere => "next",
            Trouble::Never | Trouble::Elsewhere if scenario.story[self.beat?].cue?.before => "before",
            Trouble::Never | Trouble::Elsewhere => "when",
            Trouble::Open | Trouble::Reached => "goal",
            Trouble::Unsolved => "solution",
        };
        Some(self.beat.map_or_else(|| field.to_owned(), |beat| format!("story[{beat}].{field}")))
    }

    /// Describes the problem in a sentence, if it means that the story contradicts the run.
    fn untrue(self) -> Option<Words> {
        let Self { beat, trouble, kept: Kept { text, reason, .. } } = self;
        let beat = beat.unwrap_or_default();
        Some(match trouble? {
            Trouble::Unsolved => words!("`story[{beat}].solution` does not reach the goal.", beat),
            Trouble::Reached => words!("`story[{beat}].goal` is already reached without any changes.", beat),
            Trouble::Never => {
                let text = Words::each(|lang| text.get(lang).trim_end_matches(lang.marks().stop).to_owned());
                words!("{text}, but {reason}. The story stops before this step.", text, reason)
            }
            Trouble::TooLong | Trouble::Nowhere | Trouble::Elsewhere | Trouble::Open => return None,
        })
    }
}

/// Returns, for each goal of the lesson's story in order, whether the student's `copy` reaches the goal and changes
/// only what the goal allows.
#[must_use]
pub fn graded(lesson: &Scenario, copy: &Scenario) -> Vec<bool> {
    let run = judged(copy);
    let is_reached = |(_, goal): (usize, &Goal)| {
        lesson.fixed(goal, copy).is_none()
            && run.as_ref().is_some_and(|run| goal.recoded(lesson, &**run).is_reached(&**run))
    };
    lesson.goals().map(is_reached).collect()
}

/// Like [`graded`], but for an untrusted copy. Returns `None` if the copy's script could only be stopped by a
/// wall-clock timeout.
pub(crate) fn graded_if_decided(lesson: &Scenario, copy: &Scenario) -> Option<Vec<bool>> {
    if !copy.has_script() {
        return Some(graded(lesson, copy));
    }
    let (lesson, copy) = (lesson.clone(), copy.clone());
    crate::script::sandbox::decided(move || graded(&lesson, &copy))
}
