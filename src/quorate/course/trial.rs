//! Runs a student's script in one test scenario and decides whether it passes.

use super::suite::{Ending, Requirement};
use super::{Failure, account, wrong_refusal, wrong_reply};
use crate::model::Time;
use crate::scenario::{Census, Kept, What, words};
use crate::search::Found;
use crate::sim::{Cluster, Kind, Progress};

/// The amount of simulation work to do before yielding to the caller, in the unit of [`Cluster::advance`].
pub(super) const SLICE: u32 = 1_024;
/// The maximum number of events in one run of an exercise.
const EVENTS_MAX: u32 = 20_000;
/// The number of piled-up client writes that a student's solution must handle without exceeding the resource limits.
const BACKLOG_REQUIRED: u32 = 36;
/// The maximum number of bytes that nodes may send in a run whose backlog exceeds `BACKLOG_REQUIRED`.
const BACKLOG_BYTES_MAX: u64 = 32 << 20;
/// The maximum number of interpreter steps that a script may execute over all runs of a test.
pub(super) const STEPS_MAX: u64 = 1_000_000_000;

pub(super) enum Verdict {
    Passed,
    Violated(Box<Found>),
    /// No property is violated, but another requirement is not met.
    Unmet(Failure),
    /// An exercise's deadline was missed. The run might pass with another seed.
    Late(Failure),
    /// The run has too many events. That is often a symptom of a mistake that another run shows better.
    Flooded(Failure),
    /// The run was stopped before it could pass or fail.
    Abandoned,
    /// A node's script was stopped. This ends the test, because each further run could take as long as the limits
    /// allow.
    Fatal(Failure),
}

pub(super) struct Trial {
    required: Requirement,
    run: Box<dyn Cluster>,
    is_exercise: bool,
}

impl Trial {
    pub fn new(required: Requirement, is_exercise: bool) -> Self {
        Self { run: required.scenario.run(), required, is_exercise }
    }

    pub fn events(&self) -> u32 {
        self.run.trace().events()
    }

    /// Returns the simulated time so far.
    pub fn ms(&self) -> u64 {
        self.run.computed().0 / 1_000
    }

    /// Returns the total size of the messages sent so far.
    pub fn bytes(&self) -> u64 {
        self.run.trace().bulk()
    }

    /// Simulates the next part of the test run. Returns the verdict, or `None` if more work is needed.
    pub fn advance(&mut self) -> Option<Verdict> {
        let seen = self.run.trace().records().len();
        let progress = self.run.advance(SLICE);
        let may_exceed_limits = self.required.backlog > Some(BACKLOG_REQUIRED);
        if let Some(violation) = self.run.violations().first().cloned() {
            if crate::script::defect(&*self.run).is_some_and(|(_, defect)| *defect == violation) {
                if may_exceed_limits && crate::script::exceeds_limit(&violation.witness) {
                    return Some(Verdict::Abandoned);
                }
                return Some(Verdict::Fatal(Failure::of_violation(&self.required.scenario, &violation)));
            }
            return Some(Verdict::Violated(Box::new(Found {
                schedule: 0,
                scenario: self.required.scenario.clone(),
                violation,
            })));
        }
        if let Some(phases) = self.required.phases.as_mut().filter(|phases| phases.is_waiting()) {
            let event = phases.event(&*self.run, seen);
            if event.is_some() || progress == Progress::Done && phases.has_claims() {
                phases.end(event);
                self.required.rebuild();
                self.run = self.required.scenario.run();
                return None;
            }
        }
        if progress == Progress::Done {
            return Some(self.judge());
        }
        let is_flooded = progress == Progress::TooLong || self.is_exercise && self.events() > EVENTS_MAX;
        if may_exceed_limits && (is_flooded || self.bytes() > BACKLOG_BYTES_MAX) {
            return Some(Verdict::Abandoned);
        }
        is_flooded.then(|| Verdict::Flooded(self.flood()))
    }

    /// Simulates the whole run and returns its violation, if any.
    pub fn violation(mut self) -> Option<Box<Found>> {
        let verdict = std::iter::repeat_with(|| self.advance()).flatten().next()?;
        if let Verdict::Violated(found) = verdict { Some(found) } else { None }
    }

    /// Simulates the whole test run. Returns the number of interpreter steps that the script executed, or `None` if
    /// the run does not pass.
    #[cfg(feature = "cli")]
    pub fn steps_to_pass(mut self) -> Option<u64> {
        let before = crate::script::sandbox::steps();
        let verdict = std::iter::repeat_with(|| self.advance()).flatten().next()?;
        matches!(verdict, Verdict::Passed).then(|| crate::script::sandbox::steps() - before)
    }

    /// Returns the verdict for a run that finished without a violation.
    fn judge(&mut self) -> Verdict {
        match self.required.ends_with {
            Some(Ending::OneLeader) => {
                if let late @ Verdict::Late(_) = self.count_leaders() {
                    return late;
                }
                // The other claims, and the text, are about the election.
                let scenario = &mut self.required.scenario;
                scenario.claims.retain(|claim| matches!(claim.what, What::Answered { .. }));
                scenario.text = words!("A connected quorum that has a leader must serve clients.");
                return self.false_claim().unwrap_or(Verdict::Passed);
            }
            Some(Ending::AllCommitted) => self.claim_all_commits(),
            None => {}
        }
        if let Some((why, at)) = wrong_reply(&self.required.scenario, &*self.run) {
            return Verdict::Unmet(Failure::of_check(&self.required.scenario, why, at));
        }
        self.refusal().or_else(|| self.false_claim()).unwrap_or(Verdict::Passed)
    }

    /// Raises the claimed number of commits to the highest commit index at the time of the last reply.
    fn claim_all_commits(&mut self) {
        let replied = self.run.history().operations().iter().filter_map(|it| Some(it.returned?.0)).max();
        let commits = self.run.trace().of_kind(Kind::Decide).filter(|(_, it)| Some(it.at()) <= replied);
        let highest = commits.filter_map(|(_, it)| it.decides()).map(|(slot, _)| slot.0).max().unwrap_or(0);
        for claim in &mut self.required.scenario.claims {
            if matches!(claim.what, What::Decided { .. }) {
                claim.at_least = claim.at_least.max(highest);
            }
        }
    }

    /// Returns the verdict for a script that used up the whole test's step budget during this run.
    pub fn exhausted(&self) -> Verdict {
        let why = words!(
            "The test was stopped after {millions} million steps because the code does too much work. Look \
             for a long loop that runs often.",
            millions = STEPS_MAX / 1_000_000
        );
        Verdict::Fatal(Failure::of_check(&self.required.scenario, why, self.run.computed()))
    }

    fn flood(&self) -> Failure {
        let (events, at) = (self.run.trace().events(), self.run.computed());
        let ms = at.0 / 1_000;
        let why = words!(
            "The nodes send too many messages or set too many timers: {events} events in {ms} ms.",
            events,
            ms
        );
        Failure::of_check(&self.required.scenario, why, at)
    }

    fn count_leaders(&self) -> Verdict {
        let run = &*self.run;
        // A script may give its leader any role name, so this asks the nodes.
        if self
            .required
            .scenario
            .nodes()
            .filter_map(|node| run.inspect_last(node))
            .filter(|seen| seen.leads)
            .count()
            == 1
        {
            return Verdict::Passed;
        }
        let why = account::joined(&[self.required.scenario.text.clone(), account::roles(run)]);
        Verdict::Late(Failure::of_check(&self.required.scenario, why, run.end()))
    }

    fn refusal(&self) -> Option<Verdict> {
        let (why, at) = wrong_refusal(&self.required.scenario, &*self.run).filter(|_| self.is_exercise)?;
        // The failing scenario is truncated here, but must still claim that replies are required.
        let mut scenario = self.required.scenario.clone();
        let claim = scenario.claims.iter_mut().find(|claim| matches!(claim.what, What::Answered { .. }))?;
        claim.from = claim.from.min(at);
        Some(Verdict::Unmet(Failure::of_check(&scenario, why, at)))
    }

    /// Returns the verdict for the first claim that fails. The failing scenario ends as soon as the claim is
    /// certain to be false.
    fn false_claim(&self) -> Option<Verdict> {
        let (run, claims) = (&*self.run, &self.required.scenario.claims);
        let census = Census::of(claims, run);
        let claim = claims.iter().find(|claim| !claim.is_true(&census, run))?;
        let Kept { text, reason, .. } = claim.check_by(&census, run);
        let exceeded = claim.exceeded(&census, run).and_then(|event| run.trace().event(event).last());
        let at = exceeded.map(|record| record.at()).or(claim.by).unwrap_or(run.end());
        let failure = |why| Failure::of_check(&self.required.scenario, why, at);
        if !self.is_exercise {
            return Some(Verdict::Unmet(failure(words!(
                "This claim failed: {text} In this run, {reason}.",
                text,
                reason
            ))));
        }
        let seen = exceeded
            .map_or_else(|| account::shortfall(claim, run), |record| account::excess(record.node, at));
        let failure = failure(account::joined(&[self.required.scenario.text.clone(), seen]));
        // A forbidden event is a failure regardless of the seed.
        let is_deadline = exceeded.is_none() || claim.from > Time(0);
        Some(if is_deadline { Verdict::Late(failure) } else { Verdict::Unmet(failure) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::from_json;
    use serde_json::json;

    #[test]
    fn the_run_of_a_refusal_fails_alike_although_it_ends_before_answers_are_due() {
        let refusal = |document: &str| {
            let mut trial = Trial::new(from_json(document).expect("a scenario").into(), true);
            let verdict = std::iter::repeat_with(|| trial.advance()).flatten().next();
            let Some(Verdict::Unmet(failure)) = verdict else { panic!("no refusal in {document}") };
            failure
        };
        let document = json!({
            "version": 1, "protocol": "script", "nodes": 1, "duration": 900, "clients": [],
            "script": "export function request(node, id) { node.reply(id, { refused: true }); }",
            "by_hand": [{"propose": "S1", "write": {"value": "a"}, "at": 10}],
            "claims": [{"answered": "anyone", "from": 500, "by": 800}],
        });
        let first = refusal(&document.to_string());
        assert!(first.sentence.en.starts_with("S1 rejected a request to write"), "{first:?}");
        assert_eq!(refusal(&first.document).sentence, first.sentence);
    }
}
