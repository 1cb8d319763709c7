//! Judges a copy of a lesson by a goal's claims: in each of the goal's attacks, or else in the copy's own run. The
//! playground, `verify` and `grade` all judge attacks here.

use super::claim::{Claim, EventPattern};
use super::occurrences::{OccurrenceIndex, long_outages, slow_writes};
use super::replay::EVENTS_PER_SLICE;
use super::review::is_short;
use crate::model::{Span, Time};
use crate::scenario::story::Goal;
use crate::scenario::{InputError, LocalizedText, Scenario, words};
use crate::sim::{Progress, SimulatedRun};
use crate::verdict::{Impairment, RunSummary};
use crate::wording::{fault, outage};

/// How a run broke a goal's claims.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Defeat {
    /// The time at which it can be seen.
    pub at: Time,
    /// A sentence that names the run's faults.
    pub headline: LocalizedText,
    /// A sentence that says what went wrong.
    pub reason: LocalizedText,
}

/// The runs by which a copy of a lesson is judged, computed in slices.
pub struct GoalTrial {
    lesson: Scenario,
    goal: Goal,
    scenarios: Vec<Scenario>,
    /// The result of each finished run, which is `None` if all claims hold.
    defeats: Vec<Option<Defeat>>,
    current_run: Option<Box<dyn SimulatedRun>>,
}

impl GoalTrial {
    /// Prepares the runs. It does not check that the goal allows the copy's changes.
    ///
    /// # Errors
    /// Fails if an attack is not valid for the copy.
    pub fn new(lesson: &Scenario, goal: &Goal, copy: &Scenario) -> Result<Self, InputError> {
        let scenarios =
            goal.attacks.as_ref().map_or_else(|| Ok(vec![copy.clone()]), |own| own.against(lesson, copy))?;
        Ok(Self {
            lesson: lesson.untold(),
            goal: goal.clone(),
            scenarios,
            defeats: Vec::new(),
            current_run: None,
        })
    }

    /// Does a bounded amount of work, and returns whether all runs are judged.
    pub fn advance(&mut self) -> bool {
        if let Some(scenario) = self.scenarios.get(self.defeats.len()) {
            let run = self.current_run.get_or_insert_with(|| scenario.run());
            let (progress, run) = (run.advance(EVENTS_PER_SLICE), &**run);
            let is_too_large = progress == Progress::TooLong || !is_short(run);
            if is_too_large || progress == Progress::Done {
                let failure = match is_too_large {
                    true => Some((run.computed(), words!("The run is too large to be judged."))),
                    false => first_failure(&self.goal.remap_codes(&self.lesson, run).claims, run),
                };
                self.defeats.push(failure.map(|(at, reason)| Defeat {
                    at,
                    headline: name_attack(run, at),
                    reason,
                }));
                self.current_run = None;
            }
        }
        self.is_finished()
    }

    /// Judges all remaining runs.
    #[must_use]
    pub fn finish(mut self) -> Self {
        while !self.advance() {}
        self
    }

    /// Whether all runs are judged.
    #[must_use]
    pub const fn is_finished(&self) -> bool {
        self.defeats.len() == self.scenarios.len()
    }

    /// For each run, whether all claims hold in it, or `None` until that is known.
    pub fn marks(&self) -> impl Iterator<Item = Option<bool>> {
        (0..self.scenarios.len()).map(|index| self.defeats.get(index).map(Option::is_none))
    }

    /// Whether all claims hold in every run.
    #[must_use]
    pub fn is_passed(&self) -> bool {
        self.marks().all(|mark| mark == Some(true))
    }

    /// Returns the first of the lost runs that has the fewest faults.
    #[must_use]
    pub fn simplest_defeat(&self) -> Option<(&Scenario, &Defeat)> {
        let lost =
            self.scenarios.iter().zip(&self.defeats).filter_map(|(run, own)| Some((run, own.as_ref()?)));
        lost.min_by_key(|(run, _)| run.fault_groups(&run.faults).count())
    }
}

/// Names the faults that have begun by `at`. Later ones cannot be to blame.
fn name_attack(run: &dyn SimulatedRun, at: Time) -> LocalizedText {
    let begun = Impairment::all_in_run(run).into_iter().filter(|own| own.from <= at);
    let kinds = Vec::from_iter(begun.map(|own| own.kind));
    if kinds.is_empty() {
        return words!("Beaten without any fault.");
    }
    let faults = LocalizedText::each(|lang| fault::states(&kinds, lang).join(lang.marks().semicolon));
    words!("Beaten: {faults}.", faults)
}

/// Returns the time at which the first false claim can be seen to fail, and the reason.
fn first_failure(claims: &[Claim], run: &dyn SimulatedRun) -> Option<(Time, LocalizedText)> {
    let index = OccurrenceIndex::of(claims, run);
    let claim = claims.iter().find(|claim| !claim.is_true(&index, run))?;
    let excess = claim.at_most.and_then(|most| index.occurrences_in_window(claim, run).get(most as usize));
    let excess = excess.map(|(at, ..)| *at);
    excess.and_then(|at| describe_excess(claim.what, at, run)).or_else(|| {
        let reason = claim.explain_failure(&index, run).unwrap_or_else(|| {
            let result = claim.check_by(&index, run);
            words!("{claim} This is not so: {reason}.", claim = result.text, reason = result.reason)
        });
        Some((excess.or(claim.by).unwrap_or(run.end()), reason))
    })
}

/// Describes the outage, write or violation that occurs at `at`, with the time by which all of it has happened.
fn describe_excess(what: EventPattern, at: Time, run: &dyn SimulatedRun) -> Option<(Time, LocalizedText)> {
    // The time bar beside the sentence rounds in the same way.
    let ms = |length: Span| (length.0 + 500) / 1_000;
    if let EventPattern::Outage(limit) = what {
        let summary = RunSummary::of(run);
        let (_, own) = long_outages(&summary, limit).find(|(own, _)| *own == at)?;
        let cause = LocalizedText::each(|lang| outage::cause(own.cause(), lang));
        return Some(match own.end_event {
            Some(_) => {
                (own.until, words!("Writes stop for {ms} ms, because {cause}.", ms = ms(own.length()), cause))
            }
            None => (at, words!("Writes stop for the rest of the run, because {cause}.", cause)),
        });
    }
    if let EventPattern::SlowWrite(limit) = what {
        let summary = RunSummary::of(run);
        let (_, write) = slow_writes(&summary, limit).find(|(own, _)| *own == at)?;
        return Some(match write.succeeded_at() {
            Some(end) => (end, words!("A write takes {ms} ms.", ms = ms(end - write.operation.called))),
            None => (at, words!("A write is never acknowledged.")),
        });
    }
    let (.., witness) = what.witnesses(run).into_iter().find(|(own, ..)| *own == at)?;
    Some((at, LocalizedText::each(|lang| witness.sentence(lang))))
}
