//! The test of a script, in slices: its scenarios, a search, and the shrinking of a failure.

use super::suite::Suite;
use super::trial::{SLICE, Trial, Verdict};
use super::{Check, Failure, TestReport};
use crate::model::{Span, Time, Violation};
use crate::scenario::{INTERVENTIONS_MAX, Scenario, Words, words};
use crate::search::{Found, Schedules, Shrinker, postponed};
use crate::sim::{Intervention, Progress, Which};

/// The number of schedules that are still tried after a failure, as they may show a shorter one.
const SCHEDULES_AFTER: u32 = 48;
/// The most simplifications that are tried.
const TRIES_MAX: u32 = 150;

/// A test in progress. The same scenario always gives the same result.
pub struct Test {
    suite: Suite,
    report: TestReport,
    stage: Stage,
    /// The schedules around each scenario of the search, made when they are first needed.
    schedules: Vec<Schedules>,
    /// The number of schedules after which the search ends.
    limit: u32,
    /// The violation with the fewest events so far.
    shortest: Option<Box<Found>>,
    /// The first failure that is no violation. A violation is shown rather than this.
    unmet: Option<Failure>,
}

enum Stage {
    /// A run for the check with this index; the last check is the search.
    Running(usize, Box<Trial>),
    Shrinking(Box<Shrinker>),
    Done,
}

fn search_name() -> Words {
    words!("Search with other faults and timings")
}

impl Test {
    /// Begins to test a scenario's script: as a solution of [its exercise](super::exercise_of), or else in this scenario
    /// and around it.
    #[must_use]
    pub fn new(scenario: &Scenario) -> Self {
        let mut report = TestReport::default();
        let suite = Suite::of(scenario).unwrap_or_else(|why| {
            let named = Scenario { title: words!("The exercise is known"), ..scenario.clone() };
            report.failure = Some(Failure::of_check(&named, why, Time(scenario.duration.0)));
            Suite { checks: Vec::new(), around: Vec::new(), schedules: 0, is_exercise: false }
        });
        let names = suite.checks.iter().map(|check| check.title.clone()).chain([search_name()]);
        report.checks = names.map(|name| Check { name, passed: None }).collect();
        report.total = suite.schedules;
        let stage = check(&suite, 0).unwrap_or(Stage::Done);
        Self {
            limit: suite.schedules,
            suite,
            report,
            stage,
            schedules: Vec::new(),
            shortest: None,
            unmet: None,
        }
    }

    /// Does a slice of the work. Returns whether there is more.
    pub fn advance(&mut self) -> bool {
        match &mut self.stage {
            Stage::Running(place, trial) => {
                if let (place, Some(verdict)) = (*place, trial.advance()) {
                    self.note(place, verdict);
                    self.stage = self.stage_after(place);
                }
            }
            Stage::Shrinking(shrinker) => {
                if shrinker.advance(SLICE) || shrinker.tries() > TRIES_MAX {
                    let shrunk = shrinker.shrunk().map(|small| (small.scenario, small.violation));
                    let failed =
                        shrunk.or(self.shortest.take().map(|found| (found.scenario, found.violation)));
                    self.report.failure = failed.map(|(run, violation)| with_lead_in(&run, &violation));
                    self.stage = Stage::Done;
                }
            }
            Stage::Done => {}
        }
        !matches!(self.stage, Stage::Done)
    }

    /// The progress so far, or the result.
    #[must_use]
    pub fn report(&self) -> TestReport {
        TestReport { is_shrinking: matches!(self.stage, Stage::Shrinking(_)), ..self.report.clone() }
    }

    fn note(&mut self, place: usize, verdict: Verdict) {
        let is_search = place == self.suite.checks.len();
        self.report.tried += u32::from(is_search);
        let TestReport { checks, tried, total, failure: shown, .. } = &mut self.report;
        match verdict {
            Verdict::Passed => {
                if !is_search || tried == total {
                    checks[place].passed.get_or_insert(true);
                }
                return;
            }
            Verdict::Violated(found) => {
                self.shortest =
                    self.shortest.take().into_iter().chain([found]).min_by_key(|it| it.violation.event);
            }
            Verdict::Unmet(failure) => _ = self.unmet.get_or_insert(failure),
            Verdict::Fatal(failure) => *shown = Some(failure),
        }
        checks[place].passed = Some(false);
        self.limit = self.limit.min(*tried + SCHEDULES_AFTER);
    }

    fn stage_after(&mut self, place: usize) -> Stage {
        if self.report.failure.is_some() {
            return Stage::Done;
        }
        if let Some(stage) = check(&self.suite, place + 1) {
            return stage;
        }
        if self.report.tried < self.limit {
            let trial = Trial::new(self.next_schedule(), self.suite.is_exercise);
            return Stage::Running(self.suite.checks.len(), Box::new(trial));
        }
        if let Some(found) = &self.shortest {
            return Stage::Shrinking(Box::new(Shrinker::new(found)));
        }
        self.report.failure = self.unmet.take();
        Stage::Done
    }

    fn next_schedule(&mut self) -> Scenario {
        let (tried, around) = (self.report.tried as usize, &self.suite.around);
        self.schedules.extend(around.get(tried).map(|scenario| Schedules::new(scenario, tried as u64)));
        let schedule = self.schedules[tried % around.len()].brief((tried / around.len()) as u64);
        Scenario { title: search_name(), ..schedule }
    }
}

/// The failure of a shrunk run. Its first picture would already show what was moved to 0 ms, so all begins a little
/// later, if the violation stays.
fn with_lead_in(run: &Scenario, violation: &Violation) -> Failure {
    let fails = |run| {
        Trial::new(run, false).violation().filter(|found| found.violation.property == violation.property)
    };
    match fails(postponed(run, Span::ms(10))).map(|later| fails(undisturbed(&later)).unwrap_or(later)) {
        Some(found) => Failure::of_violation(&found.scenario, &found.violation),
        None => Failure::of_violation(run, violation),
    }
}

/// Delays the messages that change a culprit's role within a ms of the violation, so that the last picture still shows it.
fn undisturbed(Found { scenario, violation, .. }: &Found) -> Scenario {
    let (mut run, mut scenario, by) = (scenario.run(), scenario.clone(), Span::ms(1));
    while run.advance(SLICE) == Progress::Running && run.computed() <= violation.at + by {}
    let trace = run.trace();
    for event in (violation.event + 1..=trace.events_until(violation.at + by)).map(|event| trace.event(event))
    {
        if event.iter().any(|record| record.role().is_some() && violation.witness.nodes.contains(record.node))
            && let Some(name) = trace.message(&event[0], run.spec())
        {
            scenario
                .interventions
                .push(Intervention::Delay { message: Which::Named(name), by: Span(2 * by.0) });
        }
    }
    scenario.interventions.truncate(INTERVENTIONS_MAX);
    scenario
}

/// The stage that runs a scenario of a suite; `None` after the last.
fn check(suite: &Suite, place: usize) -> Option<Stage> {
    let trial = Trial::new(suite.checks.get(place)?.clone(), suite.is_exercise);
    Some(Stage::Running(place, Box::new(trial)))
}
