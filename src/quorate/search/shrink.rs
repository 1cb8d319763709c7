//! Shrinks a counterexample until it is short enough to read.
//!
//! This is delta debugging on the scenario. Each strategy in `shrink_candidates.rs` proposes simpler candidates. A
//! candidate replaces the scenario if it violates the same property after no more notable events. When no strategy
//! has a candidate left, everything that remains is necessary. Settings and flaws are never changed.

use super::find::{FailingSchedule, without_flaws};
use super::shrink_candidates::{self, CandidateCursor};
use crate::model::{NoticeLevel, Span, Time, Violation};
use crate::quorum::check_intersection;
use crate::scenario::{
    Claim, DURATION_MIN, EventPattern, LocalizedText, Scenario, TEXT_MAX, TITLE_MAX, words,
};
use crate::sim::{ManualAction, Progress, RecordDetail, SimulatedRun};

/// The maximum number of candidates to try.
const TRIES_MAX: u32 = 6_000;
/// The amount of simulation work between two checks for violations.
const WORK_PER_SLICE: u32 = 256;
/// A candidate's run is abandoned after this much work without a violation.
const WORK_PER_CANDIDATE_MAX: u32 = 400_000;

/// A minimised counterexample.
#[derive(Clone, Debug, PartialEq)]
pub struct ShrinkResult {
    /// The scenario, with a title, a text and a claim that describe the violation.
    pub scenario: Scenario,
    /// The violation that the scenario produces.
    pub violation: Violation,
    /// The number of notable events up to the violation. See `count_notable_events`.
    pub interesting: u32,
    /// The number of candidates that were tried.
    pub tries: u32,
}

/// Counts the notable events up to and including `event`. These are the events at which the playground's *next*
/// button stops.
#[must_use]
pub(crate) fn count_notable_events(run: &dyn SimulatedRun, event: u32) -> u32 {
    let (trace, spec) = (run.trace(), run.spec());
    let notable = |event: &u32| {
        trace.event(*event).iter().any(|record| trace.notice(record, spec) == NoticeLevel::Notable)
    };
    (1..=event.min(trace.events())).filter(notable).count() as u32
}

/// Minimises a counterexample incrementally.
///
/// ```
/// use quorate::{scenario, search::{Finder, Options, FinderStatus, Shrinker}};
/// let mut around = scenario::find("vote/weights-decide").expect("a scenario").clone();
/// around.settings.set_flaw("counts-heads", true);
/// let mut finder = Finder::new(&around, Options::default());
/// while finder.advance(10_000) == FinderStatus::Running {}
/// let mut shrinker = Shrinker::new(finder.found().expect("a failure"));
/// while !shrinker.advance(10_000) {}
/// let small = shrinker.shrunk().expect("the failure, small");
/// assert!(small.interesting <= 25);
/// assert!(quorate::scenario::replay(&small.scenario).iter().all(|kept| kept.ok));
/// ```
pub struct Shrinker {
    best: Scenario,
    violation: Violation,
    /// The number of notable events in `best`.
    best_event_count: u32,
    schedule_number: u64,
    /// Whether the quorums of each pair of phases overlap in the original counterexample. Candidates must preserve
    /// this.
    quorum_overlaps: Vec<bool>,
    /// Whether the protocol guarantees the violated property. If so, candidates must satisfy the guarantee's
    /// preconditions.
    is_guaranteed: bool,
    /// Whether the property is not guaranteed but is violated only because of a flaw. Candidates must preserve this.
    is_caused_by_flaw: bool,
    cursor: CandidateCursor,
    tries: u32,
    current_run: Option<CandidateRun>,
    done: bool,
}

struct CandidateRun {
    scenario: Scenario,
    run: Box<dyn SimulatedRun>,
    work_done: u32,
    /// The candidate's violation and number of notable events. While this is set, `run` reruns the candidate
    /// without flaws.
    unconfirmed_violation: Option<(Violation, u32)>,
}

/// Returns whether the quorums overlap, for each pair of phases that requires it.
fn quorum_overlaps(scenario: &Scenario) -> Vec<bool> {
    let rule = scenario.rule();
    scenario.spec().must_meet.iter().map(|pair| check_intersection(&rule, pair.a, pair.b).meets).collect()
}

/// Removes all events after `at` and shortens the run to match.
pub(crate) fn truncate_scenario(scenario: &mut Scenario, at: Time) {
    // A little longer, so that the last event can be seen.
    let end = Span((at.0 / 10_000 + 2) * 10_000);
    scenario.duration = scenario.duration.min(end.max(DURATION_MIN));
    scenario.faults.retain(|entry| entry.enabled && entry.from <= at);
    for entry in &mut scenario.faults {
        entry.until = entry.until.filter(|until| *until <= at);
    }
    scenario.changes.retain(|change| change.at <= at);
    scenario.settings_changes.retain(|change| change.at <= at);
    // Keep later `Deliver` and `Drop` actions, because they already stop the message from arriving earlier.
    let withholds =
        |action: &ManualAction| matches!(action, ManualAction::Deliver { .. } | ManualAction::Drop { .. });
    scenario
        .manual_actions
        .retain(|action| withholds(action) || action.at().is_none_or(|moment| moment <= at));
}

impl Shrinker {
    /// Starts shrinking a counterexample found by a search.
    #[must_use]
    pub fn new(found: &FailingSchedule) -> Self {
        // If the scenario compares two protocols, drop the second.
        let mut best = found.scenario.without_second_run();
        truncate_scenario(&mut best, found.violation.at);
        let is_guaranteed = best.promises(found.violation.property.id);
        Self {
            quorum_overlaps: quorum_overlaps(&best),
            is_guaranteed,
            is_caused_by_flaw: !is_guaranteed && best.settings.flaws().next().is_some(),
            best,
            violation: found.violation.clone(),
            best_event_count: u32::MAX,
            schedule_number: found.schedule,
            cursor: CandidateCursor::default(),
            tries: 0,
            current_run: None,
            done: false,
        }
    }

    /// Continues for about `work` units, as defined by [`SimulatedRun::advance`]. Returns whether shrinking has finished.
    pub fn advance(&mut self, work: u32) -> bool {
        let mut left = work;
        while !self.done && left > 0 {
            left = left.saturating_sub(WORK_PER_SLICE);
            let Some(attempt) = &mut self.current_run else {
                self.start_next_candidate();
                continue;
            };
            let progress = attempt.run.advance(WORK_PER_SLICE);
            attempt.work_done = attempt.work_done.saturating_add(WORK_PER_SLICE);
            let broken = attempt.run.violations().iter();
            let broken = broken.clone().find(|v| v.property.id == self.violation.property.id).cloned();
            if broken.is_some() || progress != Progress::Running || attempt.work_done > WORK_PER_CANDIDATE_MAX
            {
                self.evaluate_candidate(broken);
            }
        }
        self.done
    }

    fn start_next_candidate(&mut self) {
        // The first candidate is the original counterexample.
        let is_original = self.best_event_count == u32::MAX;
        let next = match is_original {
            true => (self.tries == 0).then(|| self.best.clone()),
            false if self.tries >= TRIES_MAX => None,
            false => self.cursor.next(&self.best),
        };
        let Some(candidate) = next else {
            self.done = true;
            return;
        };
        if !is_original && (candidate == self.best || !self.preserves_conditions(&candidate)) {
            return;
        }
        self.tries += 1;
        self.current_run = Some(CandidateRun {
            run: candidate.run(),
            scenario: candidate,
            work_done: 0,
            unconfirmed_violation: None,
        });
    }

    /// Returns whether a candidate preserves the conditions of the original counterexample, so that the property is
    /// no easier to violate.
    fn preserves_conditions(&self, candidate: &Scenario) -> bool {
        quorum_overlaps(candidate) == self.quorum_overlaps
            && (candidate.ignored_setup().is_none() || self.best.ignored_setup().is_some())
            && (candidate.settings_warning().is_none() || self.best.settings_warning().is_some())
            && (!self.is_guaranteed || candidate.promises(self.violation.property.id))
    }

    /// Evaluates a candidate after its run. It is accepted if it reproduces the violation without more notable
    /// events. If a flaw caused the original violation, a flaw must also cause this one.
    fn evaluate_candidate(&mut self, unconfirmed_violation: Option<Violation>) {
        let Some(CandidateRun { mut scenario, run, unconfirmed_violation: before, .. }) =
            self.current_run.take()
        else {
            return;
        };
        if let Some((violation, cost)) = before {
            if unconfirmed_violation.is_none() {
                self.accept_candidate(scenario, violation, cost);
            } else if self.best_event_count == u32::MAX {
                // The original counterexample also fails without flaws, so no flaw is the cause.
                self.is_caused_by_flaw = false;
                self.accept_candidate(scenario, violation, cost);
            }
            return;
        }
        let Some(violation) = unconfirmed_violation else { return };
        let cost = count_notable_events(&*run, violation.event);
        if cost > self.best_event_count && !self.cursor.allows_more_events()
            || cost == self.best_event_count && self.cursor.requires_fewer_events()
        {
            return;
        }
        shrink_candidates::limit_clients(&mut scenario, &*run, violation.at);
        truncate_scenario(&mut scenario, violation.at);
        if self.is_caused_by_flaw {
            let (run, unconfirmed_violation) = (without_flaws(&scenario).run(), Some((violation, cost)));
            self.current_run = Some(CandidateRun { scenario, run, work_done: 0, unconfirmed_violation });
        } else {
            self.accept_candidate(scenario, violation, cost);
        }
    }

    fn accept_candidate(&mut self, scenario: Scenario, violation: Violation, cost: u32) {
        self.cursor.on_accepted(&scenario);
        (self.best, self.violation, self.best_event_count) = (scenario, violation, cost);
    }

    /// Returns the number of candidates tried so far.
    #[must_use]
    pub(crate) const fn tries(&self) -> u32 {
        self.tries
    }

    /// Returns the simplest counterexample so far, or `None` if the violation has not been reproduced.
    #[must_use]
    pub fn shrunk(&self) -> Option<ShrinkResult> {
        let Self { violation, tries, best_event_count, .. } = self;
        (*best_event_count < u32::MAX).then(|| ShrinkResult {
            scenario: describe_counterexample(&self.best, violation, self.schedule_number),
            violation: violation.clone(),
            interesting: *best_event_count,
            tries: *tries,
        })
    }
}

/// Returns the scenario with a title, a description and claims about its violations.
pub(super) fn describe_counterexample(scenario: &Scenario, violation: &Violation, schedule: u64) -> Scenario {
    let word = violation.property;
    let short = |words: LocalizedText, most: usize| {
        LocalizedText::each(|lang| words.get(lang).chars().take(most).collect())
    };
    let title = words!("Found by search: “{name}” is violated", name = word.name);
    let why = LocalizedText::each(|lang| violation.witness.sentence(lang));
    let text = words!(
        "{why} The search found this counterexample in run {schedule} and then minimised it.",
        why,
        schedule
    );
    let (title, text) = (short(title, TITLE_MAX), short(text, TEXT_MAX));
    Scenario {
        title,
        text,
        claims: vec![Claim::once(EventPattern::Violated(Some(word)))],
        ..scenario.without_annotations()
    }
    .with_all_violations_claimed()
}

/// Counts each client's requests up to `until`. The last entry counts manual requests.
pub(super) fn request_counts(run: &dyn SimulatedRun, until: Time) -> Vec<u32> {
    let mut counts = vec![0; run.plan().clients.len() + 1];
    for record in run.trace().records().iter().take_while(|record| record.at() <= until) {
        if let RecordDetail::Call { command, attempt: 1 } = record.detail()
            && let Some(count) = counts.get_mut(usize::from(command.request.client.0))
        {
            *count += 1;
        }
    }
    counts
}
