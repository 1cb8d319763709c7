//! Shrinks a counterexample until it is short enough to read.
//!
//! This is delta debugging on the scenario. Each strategy in `shrink_candidates.rs` proposes simpler candidates. A
//! candidate replaces the scenario if it violates the same property after no more notable events. When no strategy
//! has a candidate left, everything that remains is necessary. Settings and flaws are never changed.

use super::find::{Found, without_flaws};
use super::simpler::{self, Cursor};
use crate::model::{Notice, Span, Time, Violation};
use crate::quorum::meeting;
use crate::scenario::{Claim, DURATION_LEAST, Scenario, TEXT_MAX, TITLE_MAX, What, Words, words};
use crate::sim::{Cluster, Detail, Intervention, Progress};

/// The maximum number of candidates to try.
const TRIES_MAX: u32 = 6_000;
/// The amount of simulation work between two checks for violations.
const SLICE: u32 = 256;
/// A candidate's run is abandoned after this much work without a violation.
const WORK_MAX: u32 = 400_000;

/// A minimised counterexample.
#[derive(Clone, Debug, PartialEq)]
pub struct Shrunk {
    /// The scenario, with a title, a text and a claim that describe the violation.
    pub scenario: Scenario,
    /// The violation that the scenario produces.
    pub violation: Violation,
    /// The number of notable events up to the violation. See [`count_notable_events`].
    pub interesting: u32,
    /// The number of candidates that were tried.
    pub tries: u32,
}

/// Counts the notable events up to and including `event`. These are the events at which the playground's *next*
/// button stops.
#[must_use]
pub fn interesting(run: &dyn Cluster, event: u32) -> u32 {
    let (trace, spec) = (run.trace(), run.spec());
    let notable =
        |event: &u32| trace.event(*event).iter().any(|record| trace.notice(record, spec) == Notice::Notable);
    (1..=event.min(trace.events())).filter(notable).count() as u32
}

/// Minimises a counterexample incrementally.
///
/// ```
/// use quorate::{scenario, search::{Finder, Options, Search, Shrinker}};
/// let mut around = scenario::find("vote/weights-decide").expect("a scenario").clone();
/// around.settings.set_flaw("counts-heads", true);
/// let mut finder = Finder::new(&around, Options::default());
/// while finder.advance(10_000) == Search::Running {}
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
    cost: u32,
    schedule: u64,
    /// Whether the quorums of each pair of phases overlap in the original counterexample. Candidates must preserve
    /// this.
    meets: Vec<bool>,
    /// Whether the protocol guarantees the violated property. If so, candidates must satisfy the guarantee's
    /// preconditions.
    promised: bool,
    /// Whether the property is not guaranteed but is violated only because of a flaw. Candidates must preserve this.
    blames: bool,
    cursor: Cursor,
    tries: u32,
    attempt: Option<Attempt>,
    done: bool,
}

struct Attempt {
    scenario: Scenario,
    run: Box<dyn Cluster>,
    work: u32,
    /// The candidate's violation and number of notable events. While this is set, `run` reruns the candidate
    /// without flaws.
    broken: Option<(Violation, u32)>,
}

/// Returns whether the quorums overlap, for each pair of phases that requires it.
fn meets(scenario: &Scenario) -> Vec<bool> {
    let rule = scenario.rule();
    scenario.spec().must_meet.iter().map(|pair| meeting(&rule, pair.a, pair.b).meets).collect()
}

/// Removes all events after `at` and shortens the run to match.
pub(crate) fn end_at(scenario: &mut Scenario, at: Time) {
    // A little longer, so that the last event can be seen.
    let end = Span((at.0 / 10_000 + 2) * 10_000);
    scenario.duration = scenario.duration.min(end.max(DURATION_LEAST));
    scenario.edit_faults(|faults| {
        faults.retain(|entry| entry.enabled && entry.from <= at);
        for entry in faults {
            entry.until = entry.until.filter(|until| *until <= at);
        }
    });
    scenario.changes.retain(|change| change.at <= at);
    // Keep later `Deliver` and `Drop` actions, because they already stop the message from arriving earlier.
    let withholds =
        |hand: &Intervention| matches!(hand, Intervention::Deliver { .. } | Intervention::Drop { .. });
    scenario.interventions.retain(|hand| withholds(hand) || hand.at().is_none_or(|moment| moment <= at));
}

impl Shrinker {
    /// Starts shrinking a counterexample found by a search.
    #[must_use]
    pub fn new(found: &Found) -> Self {
        // If the scenario compares two protocols, drop the second.
        let mut best = found.scenario.alone();
        end_at(&mut best, found.violation.at);
        let promised = best.promises(found.violation.property.id);
        Self {
            meets: meets(&best),
            promised,
            blames: !promised && best.settings.flaws().next().is_some(),
            best,
            violation: found.violation.clone(),
            cost: u32::MAX,
            schedule: found.schedule,
            cursor: Cursor::default(),
            tries: 0,
            attempt: None,
            done: false,
        }
    }

    /// Continues for about `work` units, as defined by [`Cluster::advance`]. Returns whether shrinking has finished.
    pub fn advance(&mut self, work: u32) -> bool {
        let mut left = work;
        while !self.done && left > 0 {
            left = left.saturating_sub(SLICE);
            let Some(attempt) = &mut self.attempt else {
                self.propose();
                continue;
            };
            let progress = attempt.run.advance(SLICE);
            attempt.work = attempt.work.saturating_add(SLICE);
            let broken = attempt.run.violations().iter();
            let broken = broken.clone().find(|v| v.property.id == self.violation.property.id).cloned();
            if broken.is_some() || progress != Progress::Running || attempt.work > WORK_MAX {
                self.judge(broken);
            }
        }
        self.done
    }

    fn propose(&mut self) {
        if self.tries >= TRIES_MAX {
            self.done = true;
            return;
        }
        // The first candidate is the original counterexample.
        let proposal = if self.cost == u32::MAX {
            if self.tries > 0 {
                self.done = true;
                return;
            }
            self.best.clone()
        } else {
            match self.cursor.next(&self.best) {
                None => {
                    self.done = true;
                    return;
                }
                Some(proposal) if proposal == self.best || !self.is_alike(&proposal) => return,
                Some(proposal) => proposal,
            }
        };
        self.tries += 1;
        self.attempt = Some(Attempt { run: proposal.run(), scenario: proposal, work: 0, broken: None });
    }

    /// Returns whether a candidate preserves the conditions of the original counterexample, so that the property is
    /// no easier to violate.
    fn is_alike(&self, proposal: &Scenario) -> bool {
        meets(proposal) == self.meets
            && (proposal.objection().is_none() || self.best.objection().is_some())
            && (!self.promised || proposal.promises(self.violation.property.id))
    }

    /// Evaluates a candidate after its run. It is accepted if it reproduces the violation without more notable
    /// events. If a flaw caused the original violation, a flaw must also cause this one.
    fn judge(&mut self, broken: Option<Violation>) {
        let Some(Attempt { mut scenario, run, broken: before, .. }) = self.attempt.take() else { return };
        if let Some((violation, cost)) = before {
            if broken.is_none() {
                self.take(scenario, violation, cost);
            } else if self.cost == u32::MAX {
                // The original counterexample also fails without flaws, so no flaw is the cause.
                self.blames = false;
                self.take(scenario, violation, cost);
            }
            return;
        }
        let Some(violation) = broken else { return };
        let cost = interesting(&*run, violation.event);
        if cost > self.cost && !self.cursor.is_worth_events()
            || cost == self.cost && self.cursor.is_sideways()
        {
            return;
        }
        simpler::limit_clients(&mut scenario, &*run, violation.at);
        end_at(&mut scenario, violation.at);
        if self.blames {
            let (run, broken) = (without_flaws(&scenario).run(), Some((violation, cost)));
            self.attempt = Some(Attempt { scenario, run, work: 0, broken });
        } else {
            self.take(scenario, violation, cost);
        }
    }

    fn take(&mut self, scenario: Scenario, violation: Violation, cost: u32) {
        self.cursor.taken(&scenario);
        (self.best, self.violation, self.cost) = (scenario, violation, cost);
    }

    /// Returns the number of candidates tried so far.
    #[must_use]
    pub const fn tries(&self) -> u32 {
        self.tries
    }

    /// Returns the simplest counterexample so far, or `None` if the violation has not been reproduced.
    #[must_use]
    pub fn shrunk(&self) -> Option<Shrunk> {
        let Self { violation, tries, cost, .. } = self;
        (*cost < u32::MAX).then(|| Shrunk {
            scenario: told(&self.best, violation, self.schedule),
            violation: violation.clone(),
            interesting: *cost,
            tries: *tries,
        })
    }
}

/// Returns the scenario with a title, a description and a claim about the violation.
pub(super) fn told(scenario: &Scenario, violation: &Violation, schedule: u64) -> Scenario {
    let word = violation.property;
    let short = |words: Words, most: usize| Words::each(|lang| words.get(lang).chars().take(most).collect());
    let title = words!("Found by search: “{name}” is violated", name = word.name);
    let why = Words::each(|lang| violation.witness.sentence(lang));
    let text = words!(
        "{why} The search found this counterexample in run {schedule} and then minimised it.",
        why,
        schedule
    );
    let (title, text) = (short(title, TITLE_MAX), short(text, TEXT_MAX));
    Scenario { title, text, claims: vec![Claim::once(What::Violated(Some(word)))], ..scenario.unsaid() }
}

/// Counts each client's requests up to `until`. The last entry counts manual requests.
pub(super) fn calls(run: &dyn Cluster, until: Time) -> Vec<u32> {
    let mut counts = vec![0; run.plan().clients.len() + 1];
    for record in run.trace().records().iter().take_while(|record| record.at() <= until) {
        if let Detail::Call { command, attempt: 1 } = record.detail()
            && let Some(count) = counts.get_mut(usize::from(command.request.client.0))
        {
            *count += 1;
        }
    }
    counts
}
