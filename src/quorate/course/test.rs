//! The test of a script, in slices: its scenarios, a search, and the shrinking of a failure.

use super::suite::{Suite, TestRequirement, with_clock_jumps};
use super::trial::{STEPS_MAX, Trial, TrialVerdict, WORK_PER_SLICE};
use super::{TestCheck, TestFailure, TestReport};
use crate::diagnosis::{RULES_CHECK, RuleCheck};
use crate::model::{Span, Time, Violation};
use crate::scenario::{LocalizedText, MANUAL_ACTIONS_MAX, Scenario, words};
use crate::script::sandbox;
use crate::search::{FailingSchedule, Schedules, Shrinker, with_events_delayed};
use crate::sim::{ManualAction, MessageSelector, Progress};
use std::sync::{Arc, OnceLock};

/// The number of random schedules that are still tried after a failure, as they may show a shorter one.
const SCHEDULES_AFTER: u32 = 48;
/// The most simplifications that are tried.
const TRIES_MAX: u32 = 150;
/// The most bytes that nodes send in all of these tries together. Only a run with a large backlog reaches this limit.
const TRIED_BYTES_MAX: u64 = 12 << 20;
/// The most events in a run once another run has been flooded: a fixed number, and a rate that allows for polling.
const EVENTS_AFTER_FLOOD: u64 = 1_000;
const EVENTS_PER_MS: u64 = 2;
/// A missed deadline may be bad luck, such as several split votes in a row. Its check is then run with other seeds, until
/// it has passed or failed this many times.
const RUNS_TO_DECIDE: u64 = 3;

/// A test in progress. The same scenario always gives the same result.
#[derive(Default)]
pub struct Test {
    pub(super) suite: Suite,
    report: TestReport,
    stage: Stage,
    /// The schedules around each scenario of the search, made when they are first needed.
    schedules: Vec<Schedules>,
    /// The number of schedules after which the search ends.
    limit: u32,
    /// The violation with the fewest events so far.
    shortest: Option<Box<FailingSchedule>>,
    /// The number of simplifications of that run that are tried.
    tries: u32,
    /// The first failure that is no violation. A violation is shown rather than this.
    unmet: Option<TestFailure>,
    /// The first run that breaks one of Raft's rules without a violation. It is shown if no other failure can be
    /// explained.
    broken_rule: Option<TestFailure>,
    /// Whether any scenario has shown enough to be checked against Raft's rules. Schedules do not count, because other
    /// threads may run them.
    has_checked_rules: bool,
    /// Whether any run could have broken a rule unseen.
    has_hidden_step: bool,
    /// The first run with too many events. Any other failure is shown rather than this.
    flood: Option<TestFailure>,
    /// The first run in which a check gave up. Any failure is shown rather than this.
    inconclusive: Option<TestFailure>,
    /// The runs of the present check, once it has missed a deadline.
    retrial: Option<Retrial>,
    /// What is added to every seed.
    seed: u64,
    /// The steps that the script has taken.
    steps: u64,
    /// The steps of each schedule that has passed on another thread.
    pub(super) passed_ahead: Arc<[OnceLock<u64>]>,
}

struct Retrial {
    first: TestFailure,
    missed: u64,
    met: u64,
}

#[derive(Default)]
enum Stage {
    /// A run for the check with this index; the last check is the search.
    Running(usize, Box<Trial>),
    Shrinking(Box<Shrinker>),
    #[default]
    Done,
}

fn search_name() -> LocalizedText {
    words!("Search with random faults and timings")
}

impl Test {
    /// Begins to test a scenario's script: as a solution of [its exercise](super::exercise_of), or else in this scenario
    /// and around it.
    #[must_use]
    pub fn new(scenario: &Scenario) -> Self {
        Self::sample(scenario, 0, u32::MAX)
    }

    /// The same test with other seeds, and with at most so many random schedules.
    #[must_use]
    pub fn sample(scenario: &Scenario, seed: u32, schedules: u32) -> Self {
        let mut report = TestReport::default();
        let suite = Suite::for_scenario(scenario).unwrap_or_else(|why| {
            let named = Scenario { title: words!("The exercise name is valid"), ..scenario.clone() };
            report.failure = Some(TestFailure::from_check(&named, why, Time(scenario.duration.0)));
            Suite::default()
        });
        let names = suite.checks.iter().map(|check| check.scenario.title.clone());
        let names = names.chain(suite.is_raft.then(|| RULES_CHECK.into())).chain([search_name()]);
        report.checks = names.map(|name| TestCheck { name, passed: None }).collect();
        report.total = suite.directed_schedules.len() as u32 + suite.random_schedule_count.min(schedules);
        let mut test = Self {
            limit: report.total,
            suite,
            report,
            tries: TRIES_MAX,
            seed: u64::from(seed) << 32,
            ..Self::default()
        };
        test.stage = test.check(0).unwrap_or(Stage::Done);
        test
    }

    /// Does a slice of the work. Returns whether there is more.
    pub fn advance(&mut self) -> bool {
        if matches!(self.stage, Stage::Done) {
            return false;
        }
        let (before, is_exhausted) = (sandbox::interpreter_step_count(), self.steps > STEPS_MAX);
        if is_exhausted && let Some(found) = self.shortest.take() {
            self.report.failure = Some(TestFailure::from_violation(&found.scenario, &found.violation));
            self.stage = Stage::Done;
        }
        match &mut self.stage {
            Stage::Running(place, trial) => {
                let verdict = if is_exhausted { Some(trial.step_limit_verdict()) } else { trial.advance() };
                if let Some(TrialVerdict::Violated(found)) = &verdict
                    && self.shortest.as_ref().is_none_or(|it| found.violation.event < it.violation.event)
                {
                    self.tries = TRIES_MAX.min((TRIED_BYTES_MAX / trial.bytes_sent().max(1)) as u32);
                }
                // The search has no use for a run that is longer than its shortest violation.
                let shortest = self.shortest.as_ref().filter(|_| *place == self.suite.checks.len());
                let is_useless = shortest.is_some_and(|found| trial.event_count() > found.violation.event)
                    || self.flood.is_some()
                        && u64::from(trial.event_count())
                            > EVENTS_AFTER_FLOOD + EVENTS_PER_MS * trial.simulated_ms();
                let verdict = verdict.or(is_useless.then_some(TrialVerdict::Abandoned));
                if let (place, Some(verdict)) = (*place, verdict) {
                    let is_final = matches!(verdict, TrialVerdict::Violated(_) | TrialVerdict::Fatal(_));
                    if self.suite.is_raft && !is_final && self.broken_rule.is_none() {
                        let result = trial.check_rules();
                        self.has_checked_rules |=
                            place < self.suite.checks.len() && !matches!(result, RuleCheck::Unchecked);
                        self.has_hidden_step |= matches!(result, RuleCheck::Hidden);
                        self.broken_rule = result
                            .broken()
                            .map(|(at, found)| TestFailure::from_broken_rule(trial.scenario(), &found, at));
                    }
                    self.stage = match self.over_seeds(place, verdict) {
                        Some(verdict) => {
                            self.note(place, verdict);
                            self.stage_after(place)
                        }
                        None => self.check(place).unwrap_or(Stage::Done),
                    };
                }
            }
            Stage::Shrinking(shrinker) => {
                if shrinker.advance(WORK_PER_SLICE) || shrinker.tries() > self.tries {
                    let found = self.shortest.take();
                    self.report.failure = match shrinker.shrunk() {
                        Some(small) => Some(with_lead_in(&small.scenario, &small.violation)),
                        None => {
                            found.map(|found| TestFailure::from_violation(&found.scenario, &found.violation))
                        }
                    };
                    self.stage = Stage::Done;
                }
            }
            Stage::Done => {}
        }
        self.steps += sandbox::interpreter_step_count() - before;
        let is_done = matches!(self.stage, Stage::Done);
        if is_done {
            self.conclude(is_exhausted);
        }
        !is_done
    }

    /// Explains the failure, if there is one, and decides the check for Raft's rules.
    fn conclude(&mut self, is_exhausted: bool) {
        let TestReport { checks, failure, .. } = &mut self.report;
        let is_explained =
            failure.as_mut().filter(|_| !is_exhausted).and_then(TestFailure::diagnose).is_some();
        let rules = self.suite.checks.len();
        if let Some(broken) = self.broken_rule.take() {
            checks[rules].passed = Some(false);
            if failure.as_ref().is_none_or(|it| it.is_undecided || it.property.is_none() && !is_explained) {
                *failure = Some(broken);
            }
        } else if self.suite.is_raft && failure.is_none() {
            if self.has_checked_rules && !self.has_hidden_step {
                checks[rules].passed = Some(true);
            } else {
                checks.remove(rules);
            }
        }
    }

    /// The progress so far, or the result.
    #[must_use]
    pub fn report(&self) -> TestReport {
        TestReport { is_shrinking: matches!(self.stage, Stage::Shrinking(_)), ..self.report.clone() }
    }

    /// The stage that runs a check, with a seed that it has not had yet; `None` after the last check.
    fn check(&self, place: usize) -> Option<Stage> {
        let mut check: TestRequirement = self.suite.checks.get(place)?.clone();
        let runs = self.retrial.as_ref().map_or(0, |retrial| retrial.missed + retrial.met);
        check.scenario.seed = check.scenario.seed.wrapping_add(self.seed + runs);
        Some(Stage::Running(place, Box::new(Trial::new(check, self.suite.is_exercise))))
    }

    /// The verdict of a check after one more of its runs; `None` if it needs another.
    fn over_seeds(&mut self, place: usize, verdict: TrialVerdict) -> Option<TrialVerdict> {
        let retrial = match (self.retrial.take(), verdict) {
            (None, TrialVerdict::MissedDeadline(first)) if place < self.suite.checks.len() => {
                Retrial { first, missed: 1, met: 0 }
            }
            (Some(retrial), TrialVerdict::MissedDeadline(_)) => {
                Retrial { missed: retrial.missed + 1, ..retrial }
            }
            (Some(retrial), TrialVerdict::Passed) => Retrial { met: retrial.met + 1, ..retrial },
            (_, verdict) => return Some(verdict),
        };
        if retrial.missed == RUNS_TO_DECIDE {
            return Some(TrialVerdict::MissedDeadline(retrial.first));
        }
        self.retrial = Some(retrial).filter(|retrial| retrial.met < RUNS_TO_DECIDE);
        self.retrial.is_none().then_some(TrialVerdict::Passed)
    }

    fn note(&mut self, place: usize, verdict: TrialVerdict) {
        let is_search = place == self.suite.checks.len();
        self.report.tried += u32::from(is_search);
        let TestReport { checks, tried, total, failure: shown, .. } = &mut self.report;
        let place = if is_search { checks.len() - 1 } else { place };
        match verdict {
            TrialVerdict::Abandoned if !is_search => return,
            TrialVerdict::Passed | TrialVerdict::Abandoned => {
                if !is_search || tried == total && self.inconclusive.is_none() {
                    checks[place].passed.get_or_insert(true);
                }
                return;
            }
            TrialVerdict::Inconclusive(why) => {
                self.inconclusive.get_or_insert(why);
                return;
            }
            TrialVerdict::Violated(found) => {
                self.shortest =
                    self.shortest.take().into_iter().chain([found]).min_by_key(|it| it.violation.event);
            }
            TrialVerdict::RequirementUnmet(failure) | TrialVerdict::MissedDeadline(failure) => {
                _ = self.unmet.get_or_insert(failure)
            }
            TrialVerdict::TooManyEvents(failure) => _ = self.flood.get_or_insert(failure),
            TrialVerdict::Fatal(failure) if failure.is_undecided => {
                // What has failed before the clock's stop is decided.
                let violated =
                    self.shortest.take().map(|it| TestFailure::from_violation(&it.scenario, &it.violation));
                *shown = violated.or(self.unmet.take()).or(self.flood.take()).or(Some(failure));
                return;
            }
            TrialVerdict::Fatal(failure) => *shown = Some(failure),
        }
        checks[place].passed = Some(false);
        self.passed_ahead = Arc::default();
        self.limit =
            self.limit.min((*tried).max(self.suite.directed_schedules.len() as u32) + SCHEDULES_AFTER);
    }

    fn stage_after(&mut self, place: usize) -> Stage {
        if self.report.failure.is_some() {
            return Stage::Done;
        }
        if let Some(stage) = self.check(place + 1) {
            return stage;
        }
        // Well before the limit on steps, skipping ends, so that the limit is always reached in the same run.
        while let Some(&steps) = self.passed_ahead.get(self.report.tried as usize).and_then(OnceLock::get)
            && self.steps + steps < STEPS_MAX / 2
        {
            self.steps += steps;
            self.note(self.suite.checks.len(), TrialVerdict::Passed);
        }
        if self.report.tried < self.limit {
            let trial = self.search_trial(self.report.tried as usize);
            return Stage::Running(self.suite.checks.len(), Box::new(trial));
        }
        if let Some(found) = &self.shortest {
            return Stage::Shrinking(Box::new(Shrinker::new(found)));
        }
        self.report.failure = self.unmet.take().or(self.flood.take()).or(self.inconclusive.take());
        Stage::Done
    }

    pub(super) fn search_trial(&mut self, index: usize) -> Trial {
        Trial::new(self.schedule(index), self.suite.is_exercise)
    }

    fn schedule(&mut self, index: usize) -> TestRequirement {
        let Suite { directed_schedules, base_scenarios, .. } = &self.suite;
        let Some(tried) = index.checked_sub(directed_schedules.len()) else {
            let mut next = directed_schedules[index].clone();
            next.scenario.title = search_name();
            next.scenario.seed += self.seed;
            return next;
        };
        let missing = base_scenarios.iter().zip(self.seed..).take(tried + 1).skip(self.schedules.len());
        self.schedules.extend(missing.map(|(scenario, seed)| Schedules::new(scenario, seed)));
        let schedule = self.schedules[tried % base_scenarios.len()]
            .nth_short_schedule((tried / base_scenarios.len()) as u64);
        let has_jumps = self.suite.reads_clock && !tried.is_multiple_of(3);
        let schedule = if has_jumps { with_clock_jumps(schedule) } else { schedule };
        Scenario { title: search_name(), ..schedule }.into()
    }
}

/// The failure of a shrunk run. Its first picture would already show what was moved to 0 ms, so all begins a little
/// later, if the violation stays.
fn with_lead_in(run: &Scenario, violation: &Violation) -> TestFailure {
    let fails = |run: Scenario| {
        Trial::new(run.into(), false)
            .run_to_violation()
            .filter(|found| found.violation.property == violation.property)
    };
    match fails(with_events_delayed(run, Span::ms(10)))
        .map(|later| fails(undisturbed(&later)).unwrap_or(later))
    {
        Some(found) => TestFailure::from_violation(&found.scenario, &found.violation),
        None => TestFailure::from_violation(run, violation),
    }
}

/// Delays the messages that change a culprit's role within a ms of the violation, so that the last picture still shows it.
fn undisturbed(FailingSchedule { scenario, violation, .. }: &FailingSchedule) -> Scenario {
    let (mut run, mut scenario, by) = (scenario.run(), scenario.clone(), Span::ms(1));
    while run.advance(WORK_PER_SLICE) == Progress::Running && run.computed() <= violation.at + by {}
    let trace = run.trace();
    for event in (violation.event + 1..=trace.events_until(violation.at + by)).map(|event| trace.event(event))
    {
        if event.iter().any(|record| record.role().is_some() && violation.witness.nodes.contains(record.node))
            && let Some(name) = trace.message(&event[0], run.spec())
        {
            scenario
                .manual_actions
                .push(ManualAction::Delay { message: MessageSelector::Named(name), by: Span(2 * by.0) });
        }
    }
    scenario.manual_actions.truncate(MANUAL_ACTIONS_MAX);
    scenario
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::course::scenario_of;
    use crate::model::Lang;

    #[test]
    fn a_failure_outlasts_a_later_stop_by_the_clock() {
        for (body, is_violation) in [("", false), ("node.reply(id, { value: null });", true)] {
            let source = format!("// exercise: register\nexport function request(node, id) {{ {body} }}");
            let scenario = scenario_of(&source, Lang::En).expect("a script");
            let mut test = Test::new(&scenario);
            while test.report.checks[0].passed.is_none() {
                assert!(test.advance(), "{:?}", test.report);
            }
            let stop = TestFailure::from_check(&scenario, LocalizedText::default(), Time(0));
            test.note(1, TrialVerdict::Fatal(TestFailure { is_undecided: true, ..stop }));
            let TestReport { checks, failure, .. } = test.report();
            assert_eq!((checks[0].passed, checks[1].passed), (Some(false), None));
            let failure = failure.expect("a failure");
            assert_eq!((failure.is_undecided, failure.property.is_some()), (false, is_violation));
        }
    }
}
