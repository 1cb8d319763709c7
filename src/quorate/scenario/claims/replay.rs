//! Runs a scenario and checks its claims and story.

use super::occurrences::OccurrenceIndex;
use super::review::check_story;
use crate::model::Span;
use crate::scenario::format::reader::format_ms;
use crate::scenario::{LocalizedText, Scenario, words};
use crate::sim::{EVENTS_MAX, PENDING_WORK_ITEMS_MAX, Progress, RECORDS_MAX, SimulatedRun};
use crate::verdict::Judgement;

/// The result of checking a claim.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClaimResult {
    /// Whether the claim holds. An inconclusive result counts as false.
    pub ok: bool,
    /// Whether the claim could be neither confirmed nor refuted.
    pub is_inconclusive: bool,
    /// The claim, in one line. It is empty if the result is a doubt about the scenario as a whole.
    pub text: LocalizedText,
    /// A line that says what happened in the run.
    pub reason: LocalizedText,
}

impl ClaimResult {
    pub(super) const fn decided(ok: bool, text: LocalizedText, reason: LocalizedText) -> Self {
        Self { ok, is_inconclusive: false, text, reason }
    }

    /// Creates the result that denies a scenario its verdict.
    pub(crate) fn doubt(reason: LocalizedText) -> Self {
        Self { ok: false, is_inconclusive: true, text: LocalizedText::default(), reason }
    }

    /// Returns whether the claim passed, failed or has no verdict.
    #[must_use]
    pub const fn judgement(&self) -> Judgement {
        match self {
            Self { ok: true, .. } => Judgement::Passed,
            Self { is_inconclusive: true, .. } => Judgement::NoVerdict,
            Self { .. } => Judgement::Failed,
        }
    }
}

/// The number of events to simulate per call of `advance` when running a scenario to its end.
pub(super) const EVENTS_PER_SLICE: u32 = 1_000;

/// Runs a scenario to the end and checks all its claims, including the claims about its second run. Adds a result
/// that does not hold if a run stops early, or if a script has an error that no claim expects.
/// [`Scenario::verify`] also checks what no claim mentions.
#[must_use]
pub fn replay(scenario: &Scenario) -> Vec<ClaimResult> {
    let beside = scenario.second_run_without_story();
    std::iter::once(scenario).chain(&beside).flat_map(|run| replay_one(run).1).map(|(_, kept)| kept).collect()
}

impl Scenario {
    /// Returns the second run as a scenario. The story is about the first run.
    pub(super) fn second_run_without_story(&self) -> Option<Self> {
        self.swapped().map(|other| Self { story: Vec::new(), unfit: Vec::new(), ..other })
    }
}

/// A claim's result, with the JSON field that it refers to, if known.
type FieldResult = (Option<String>, ClaimResult);

pub(super) fn replay_one(scenario: &Scenario) -> (Box<dyn SimulatedRun>, Vec<FieldResult>) {
    let (mut run, mut progress) = (scenario.run(), Progress::Running);
    while progress == Progress::Running {
        progress = run.advance(EVENTS_PER_SLICE);
    }
    let occurrences = OccurrenceIndex::of(&scenario.claims, &*run);
    let claims = scenario.claims.iter().map(|claim| claim.check_by(&occurrences, &*run));
    let mut kept: Vec<_> = (0..).map(|index| Some(format!("claims[{index}]"))).zip(claims).collect();
    kept.extend(
        check_story(scenario, &*run)
            .into_iter()
            .map(|checked| (checked.problem_field_path(scenario), checked.kept)),
    );
    if let Some((_, defect)) = crate::script::defect(&*run) {
        let is_inconclusive = crate::script::is_wall_clock_timeout(&defect.witness);
        if is_inconclusive || !scenario.claims.iter().any(|claim| claim.covers_violation(defect)) {
            let reason = LocalizedText::each(|lang| defect.witness.sentence(lang));
            let text = words!("`script`: The script runs without errors.");
            kept.push((Some("script".to_owned()), ClaimResult { ok: false, is_inconclusive, text, reason }));
        }
    }
    if progress == Progress::TooLong {
        kept.push((None, ClaimResult::doubt(describe_size_limit(&*run))));
    }
    (run, kept)
}

/// Says when a run that grew too large stopped, and which limit it reached.
pub(crate) fn describe_size_limit(run: &dyn SimulatedRun) -> LocalizedText {
    let why = if run.trace().events() >= EVENTS_MAX {
        words!("it reached the limit of {EVENTS_MAX} events", EVENTS_MAX)
    } else if run.trace().records().len() >= RECORDS_MAX {
        words!("it reached the limit of {RECORDS_MAX} trace records", RECORDS_MAX)
    } else if run.is_overgrown() {
        words!("a node's state or a script's history of steps grew too large")
    } else {
        let most = PENDING_WORK_ITEMS_MAX;
        words!("more than {most} events, messages and requests were pending at once", most)
    };
    words!("The run stopped at {at} ms because {why}.", at = format_ms(Span(run.computed().0)), why)
}
