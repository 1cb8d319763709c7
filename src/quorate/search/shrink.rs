//! Simplifies a schedule that violates a property until it can be read.
//!
//! Idea: delta debugging on the scenario. A *step* proposes something simpler (see `simpler.rs`). If the same
//! property still breaks, with no more notable events before it, the proposal replaces the scenario. When no
//! step has a proposal left, everything that remains is necessary. Settings and flaws are never changed.

use super::find::{Found, without_flaws};
use super::simpler::{self, Cursor};
use crate::model::{Notice, Span, Time, Violation};
use crate::quorum::meeting;
use crate::scenario::{Claim, DURATION_LEAST, Scenario, TEXT_MAX, TITLE_MAX, What, Words, words};
use crate::sim::{Cluster, Detail, Intervention, Progress};

/// The most proposals that are tried.
const TRIES_MAX: u32 = 6_000;
/// The work that is done between two checks for violations.
const SLICE: u32 = 256;
/// The work after which a run without a violation is given up.
const WORK_MAX: u32 = 400_000;

/// A simplified failure.
#[derive(Clone, Debug, PartialEq)]
pub struct Shrunk {
    /// The scenario, with a title, a text and a claim that describe the violation.
    pub scenario: Scenario,
    /// The violation in it.
    pub violation: Violation,
    /// The number of notable events up to the violation: see [`interesting`].
    pub interesting: u32,
    /// The number of proposals that were tried.
    pub tries: u32,
}

/// The number of notable events up to and including this one: those at which *next* stops.
#[must_use]
pub fn interesting(run: &dyn Cluster, event: u32) -> u32 {
    let (trace, spec) = (run.trace(), run.spec());
    let notable =
        |event: &u32| trace.event(*event).iter().any(|record| trace.notice(record, spec) == Notice::Notable);
    (1..=event.min(trace.events())).filter(notable).count() as u32
}

/// A simplification in progress.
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
    /// For each pair of phases, whether their quorums meet in the found scenario. Proposals must keep this.
    meets: Vec<bool>,
    /// Whether the protocol promises the violated property. Proposals must then keep the conditions of the
    /// promise.
    promised: bool,
    /// Whether the property is not promised and only breaks because of a flaw. Proposals must then keep that
    /// as well.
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
    /// The violation and the number of notable events. If set, `run` is the same scenario without flaws.
    broken: Option<(Violation, u32)>,
}

/// For each pair of phases whose quorums must meet: whether they do.
fn meets(scenario: &Scenario) -> Vec<bool> {
    let rule = scenario.rule();
    scenario.spec().must_meet.iter().map(|pair| meeting(&rule, pair.a, pair.b).meets).collect()
}

/// Removes everything after a time.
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
    // A message that is to be delivered or dropped later does not arrive before, so these act at once.
    let withholds =
        |hand: &Intervention| matches!(hand, Intervention::Deliver { .. } | Intervention::Drop { .. });
    scenario.interventions.retain(|hand| withholds(hand) || hand.at().is_none_or(|moment| moment <= at));
}

impl Shrinker {
    /// Begins with a failure that a search has found.
    #[must_use]
    pub fn new(found: &Found) -> Self {
        // Only one protocol is simplified; a second one beside it is dropped.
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

    /// Continues for about this much work, in the unit of [`Cluster::advance`]. Returns whether it is done.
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

    /// Starts the run of the next proposal.
    fn propose(&mut self) {
        if self.tries >= TRIES_MAX {
            self.done = true;
            return;
        }
        // The first proposal is the found scenario itself.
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

    /// Whether a proposal keeps the conditions of the found failure, so that the property is no easier to
    /// break.
    fn is_alike(&self, proposal: &Scenario) -> bool {
        meets(proposal) == self.meets
            && (proposal.objection().is_none() || self.best.objection().is_some())
            && (!self.promised || proposal.promises(self.violation.property.id))
    }

    /// Evaluates a proposal after its run. It is accepted if it still shows the failure in as few notable
    /// events, and if a flaw is still to blame where one was before.
    fn judge(&mut self, broken: Option<Violation>) {
        let Some(Attempt { mut scenario, run, broken: before, .. }) = self.attempt.take() else { return };
        if let Some((violation, cost)) = before {
            if broken.is_none() {
                self.take(scenario, violation, cost);
            } else if self.cost == u32::MAX {
                // Even the found scenario breaks the property without flaws, so none is to blame.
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

    /// The number of proposals that were tried.
    #[must_use]
    pub const fn tries(&self) -> u32 {
        self.tries
    }

    /// The simplest scenario so far; `None` if the given one does not violate the property.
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

/// The scenario of a failure, with a title, a text and a claim.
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

/// The number of requests that each client made up to a time. The last entry counts those made by hand.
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
