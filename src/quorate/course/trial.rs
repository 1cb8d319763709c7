//! Runs a student's script in one test scenario and decides whether it passes.

use super::suite::{EndCondition, TestRequirement};
use super::{TestFailure, failure_text, wrong_refusal, wrong_reply};
use crate::diagnosis::RuleCheck;
use crate::model::{Op, Outcome, Time};
use crate::scenario::{Claim, ClaimResult, EventPattern, OccurrenceIndex, Scenario, words};
use crate::script::replay::Recording;
use crate::search::FailingSchedule;
use crate::sim::{Progress, RecordKind, SimulatedRun};
use crate::verdict::ServiceStatus;

/// The amount of simulation work to do before yielding to the caller, in the unit of [`SimulatedRun::advance`].
pub(super) const WORK_PER_SLICE: u32 = 1_024;
/// The maximum number of events in one run of an exercise.
const EVENTS_MAX: u32 = 20_000;
/// The number of piled-up client writes that a student's solution must handle without exceeding the resource limits.
const REQUIRED_WRITE_BACKLOG: u32 = 36;
/// The maximum number of bytes that nodes may send in a run whose backlog exceeds `REQUIRED_WRITE_BACKLOG`.
const BACKLOG_BYTES_MAX: u64 = 32 << 20;
/// The maximum number of interpreter steps that a script may execute over all runs of a test.
pub(super) const STEPS_MAX: u64 = 1_000_000_000;

pub(super) enum TrialVerdict {
    Passed,
    Violated(Box<FailingSchedule>),
    /// No property is violated, but another requirement is not met.
    RequirementUnmet(TestFailure),
    /// An exercise's deadline was missed. The run might pass with another seed.
    MissedDeadline(TestFailure),
    /// The run has too many events. That is often a symptom of a mistake that another run shows better.
    TooManyEvents(TestFailure),
    /// The run ended without a failure, but one of its checks gave up.
    Inconclusive(TestFailure),
    /// The run was stopped before it could pass or fail.
    Abandoned,
    /// A node's script was stopped. This ends the test, because each further run could take as long as the limits
    /// allow.
    Fatal(TestFailure),
}

pub(super) struct Trial {
    requirement: TestRequirement,
    run: Box<dyn SimulatedRun>,
    recording: Recording,
    is_exercise: bool,
}

impl Trial {
    pub(crate) fn new(requirement: TestRequirement, is_exercise: bool) -> Self {
        let run = requirement.scenario.run();
        Self { run, recording: Recording::of_latest_run(), requirement, is_exercise }
    }

    pub(crate) const fn scenario(&self) -> &Scenario {
        &self.requirement.scenario
    }

    /// Checks the steps so far against Raft's rules.
    pub(crate) fn check_rules(&self) -> RuleCheck {
        RuleCheck::of(self.scenario(), &*self.run, &self.recording)
    }

    pub(crate) fn event_count(&self) -> u32 {
        self.run.trace().events()
    }

    /// Returns the simulated time so far.
    pub(crate) fn simulated_ms(&self) -> u64 {
        self.run.computed().0 / 1_000
    }

    /// Returns the total size of the messages sent so far.
    pub(crate) fn bytes_sent(&self) -> u64 {
        self.run.trace().bulk()
    }

    /// Simulates the next part of the test run. Returns the verdict, or `None` if more work is needed.
    pub(crate) fn advance(&mut self) -> Option<TrialVerdict> {
        let seen = self.run.trace().records().len();
        let progress = self.run.advance(WORK_PER_SLICE);
        let may_exceed_limits = self.requirement.write_backlog > Some(REQUIRED_WRITE_BACKLOG);
        if let Some(violation) = self.run.violations().first().cloned() {
            if crate::script::defect(&*self.run).is_some_and(|(_, defect)| *defect == violation) {
                if may_exceed_limits && crate::script::exceeds_limit(&violation.witness) {
                    return Some(TrialVerdict::Abandoned);
                }
                return Some(TrialVerdict::Fatal(TestFailure::from_violation(self.scenario(), &violation)));
            }
            return Some(TrialVerdict::Violated(Box::new(FailingSchedule {
                schedule: 0,
                scenario: self.scenario().clone(),
                violation,
            })));
        }
        if let Some(phases) = self.requirement.phases.as_mut().filter(|phases| phases.has_pending_phases()) {
            let event = phases.find_end_event(&*self.run, seen);
            if event.is_some() {
                phases.end_phase(event);
                self.requirement.rebuild_scenario();
                self.run = self.requirement.scenario.run();
                self.recording = Recording::of_latest_run();
                return None;
            }
            if let Some(from) = phases.required_since().filter(|_| progress == Progress::Done) {
                return Some(self.unsettled_verdict(from));
            }
        }
        if progress == Progress::Done {
            let verdict = self.final_verdict();
            let is_required = matches!(verdict, TrialVerdict::Passed) && !may_exceed_limits;
            return self.check_conclusive().filter(|_| is_required).or(Some(verdict));
        }
        let is_flooded = progress == Progress::TooLong || self.is_exercise && self.event_count() > EVENTS_MAX;
        if may_exceed_limits && (is_flooded || self.bytes_sent() > BACKLOG_BYTES_MAX) {
            return Some(TrialVerdict::Abandoned);
        }
        is_flooded.then(|| TrialVerdict::TooManyEvents(self.too_many_events_failure()))
    }

    /// Simulates the whole run and returns its violation, if any.
    pub(crate) fn run_to_violation(mut self) -> Option<Box<FailingSchedule>> {
        let verdict = std::iter::repeat_with(|| self.advance()).flatten().next()?;
        if let TrialVerdict::Violated(found) = verdict { Some(found) } else { None }
    }

    /// Simulates the whole test run. Returns the number of interpreter steps that the script executed, or `None` if
    /// the run does not pass.
    #[cfg(feature = "cli")]
    pub(crate) fn interpreter_steps_if_passed(mut self, is_raft: bool) -> Option<u64> {
        let before = crate::script::sandbox::interpreter_step_count();
        let verdict = std::iter::repeat_with(|| self.advance()).flatten().next()?;
        let is_clean =
            || !is_raft || matches!(self.check_rules(), RuleCheck::Followed | RuleCheck::Unchecked);
        (matches!(verdict, TrialVerdict::Passed) && is_clean())
            .then(|| crate::script::sandbox::interpreter_step_count() - before)
    }

    /// Returns the verdict for a run that finished without a violation.
    fn final_verdict(&mut self) -> TrialVerdict {
        // A cluster that never has a leader trivially keeps it.
        let needs_leader = |claim: &Claim| {
            matches!(claim.what, EventPattern::Role { .. }) && claim.at_most.is_some() && claim.from > Time(0)
        };
        let has_led = || self.run.trace().of_kind(RecordKind::Role).any(|(_, record)| record.leads());
        if self.is_exercise && self.scenario().claims.iter().any(needs_leader) && !has_led() {
            return self.unsettled_verdict(Time(0));
        }
        match self.requirement.end_condition {
            Some(EndCondition::OneLeader) => {
                if let late @ TrialVerdict::MissedDeadline(_) = self.check_single_leader() {
                    return late;
                }
                // The other claims, and the text, are about the election.
                let scenario = &mut self.requirement.scenario;
                scenario.claims.retain(|claim| matches!(claim.what, EventPattern::Answered { .. }));
                scenario.text = words!("A connected quorum that has a leader must serve clients.");
                return self.check_claims().unwrap_or(TrialVerdict::Passed);
            }
            Some(EndCondition::AllCommitted) => self.require_all_entries_committed(),
            Some(EndCondition::Serving) => return self.check_service(),
            None => {}
        }
        if let Some((why, at)) = wrong_reply(self.scenario(), &*self.run) {
            return TrialVerdict::RequirementUnmet(TestFailure::from_check(self.scenario(), why, at));
        }
        self.check_rejections().or_else(|| self.check_claims()).unwrap_or(TrialVerdict::Passed)
    }

    /// Returns the verdict for a run in which the check of a property gave up.
    fn check_conclusive(&self) -> Option<TrialVerdict> {
        let period = self.run.undecided().first()?;
        let (name, why) = (period.property.name, period.why);
        let why =
            words!("The test is inconclusive: “{name}” could not be checked, because {why}.", name, why);
        Some(TrialVerdict::Inconclusive(TestFailure::inconclusive(self.scenario(), why)))
    }

    fn check_service(&self) -> TrialVerdict {
        ServiceStatus::register_recovery_check();
        let operations = self.run.history().operations().iter();
        let mut reads = operations.filter(|it| matches!(it.command.op, Op::Read { .. })).peekable();
        let is_unobserved =
            reads.peek().is_some() && !reads.any(|it| matches!(it.returned, Some((.., Outcome::Value(_)))));
        match ServiceStatus::of(&*self.run) {
            ServiceStatus::Serving if is_unobserved => {
                let why = words!(
                    "The test is inconclusive: no read succeeded, so nothing shows what the nodes store."
                );
                TrialVerdict::Inconclusive(TestFailure::inconclusive(self.scenario(), why))
            }
            ServiceStatus::Serving => TrialVerdict::Passed,
            ServiceStatus::Stuck => {
                let why = words!(
                    "The cluster is stuck: its clients get no successful replies, even if the run continues. If the \
                     protocol serves no requests, set the scenario's `clients` to []."
                );
                TrialVerdict::RequirementUnmet(TestFailure::from_check(self.scenario(), why, self.run.end()))
            }
            ServiceStatus::Undecided | ServiceStatus::Untested => {
                let why =
                    words!("The test is inconclusive: it is not known whether the clients get replies.");
                TrialVerdict::Inconclusive(TestFailure::inconclusive(self.scenario(), why))
            }
        }
    }

    /// Returns the verdict for a run that has waited in vain for an election since a given time.
    fn unsettled_verdict(&self, from: Time) -> TrialVerdict {
        let (run, mut scenario) = (&*self.run, self.scenario().clone());
        let leader = run.spec().roles.iter().position(|role| role.id == "leader");
        let elected = leader.map(|role| Claim::once(EventPattern::Role { role: role as u8, node: None }));
        scenario.claims = Vec::from_iter(elected.map(|claim| Claim { from, ..claim }));
        let why = words!(
            "A quorum is connected from {ms} ms, but its nodes do not settle on a leader.",
            ms = from.0 / 1_000
        );
        let why = failure_text::join_sentences(&[why, failure_text::describe_roles(run)]);
        TrialVerdict::MissedDeadline(TestFailure::from_check(&scenario, why, run.end()))
    }

    /// Raises the claimed number of commits to the highest commit index at the time of the last reply.
    fn require_all_entries_committed(&mut self) {
        let replied = self.run.history().operations().iter().filter_map(|it| Some(it.returned?.0)).max();
        let commits = self.run.trace().of_kind(RecordKind::Decide).filter(|(_, it)| Some(it.at()) <= replied);
        let highest = commits.filter_map(|(_, it)| it.decides()).map(|(slot, _)| slot.0).max().unwrap_or(0);
        for claim in &mut self.requirement.scenario.claims {
            if matches!(claim.what, EventPattern::Decided { .. }) {
                claim.at_least = claim.at_least.max(highest);
            }
        }
    }

    /// Returns the verdict for a script that used up the whole test's step budget during this run.
    pub(crate) fn step_limit_verdict(&self) -> TrialVerdict {
        let why = words!(
            "The test was stopped after {millions} million steps because the code does too much work. Look \
             for a long loop that runs often.",
            millions = STEPS_MAX / 1_000_000
        );
        TrialVerdict::Fatal(TestFailure::from_check(self.scenario(), why, self.run.computed()))
    }

    fn too_many_events_failure(&self) -> TestFailure {
        let (events, at) = (self.run.trace().events(), self.run.computed());
        let ms = at.0 / 1_000;
        let why = words!(
            "The nodes send too many messages or set too many timers: {events} events in {ms} ms.",
            events,
            ms
        );
        TestFailure::from_check(self.scenario(), why, at)
    }

    fn check_single_leader(&self) -> TrialVerdict {
        let run = &*self.run;
        // A script may give its leader any role name, so this asks the nodes.
        let states = || self.scenario().nodes().filter_map(|node| run.inspect_last(node));
        let terms = Vec::from_iter(states().filter(|seen| seen.leads).map(|seen| seen.epoch));
        if matches!(terms[..], [term] if states().all(|seen| seen.epoch <= term)) {
            return TrialVerdict::Passed;
        }
        let why =
            failure_text::join_sentences(&[self.scenario().text.clone(), failure_text::describe_roles(run)]);
        TrialVerdict::MissedDeadline(TestFailure::from_check(self.scenario(), why, run.end()))
    }

    fn check_rejections(&self) -> Option<TrialVerdict> {
        let (why, at) = wrong_refusal(self.scenario(), &*self.run).filter(|_| self.is_exercise)?;
        // The failing scenario is truncated here, but must still claim that replies are required.
        let mut scenario = self.scenario().clone();
        let claim =
            scenario.claims.iter_mut().find(|claim| matches!(claim.what, EventPattern::Answered { .. }))?;
        claim.from = claim.from.min(at);
        Some(TrialVerdict::RequirementUnmet(TestFailure::from_check(&scenario, why, at)))
    }

    /// Returns the verdict for the first claim that fails. The failing scenario ends as soon as the claim is
    /// certain to be false.
    fn check_claims(&self) -> Option<TrialVerdict> {
        let (run, claims) = (&*self.run, &self.requirement.scenario.claims);
        let census = OccurrenceIndex::of(claims, run);
        let claim = claims.iter().find(|claim| !claim.is_true(&census, run))?;
        let ClaimResult { text, reason, .. } = claim.check_by(&census, run);
        let exceeded = claim.exceeded(&census, run).and_then(|event| run.trace().event(event).last());
        let at = exceeded.map(|record| record.at()).or(claim.by).unwrap_or(run.end());
        let failure = |why| TestFailure::from_check(self.scenario(), why, at);
        if !self.is_exercise {
            return Some(TrialVerdict::RequirementUnmet(failure(words!(
                "This claim failed: {text} In this run, {reason}.",
                text,
                reason
            ))));
        }
        let seen = exceeded.map_or_else(
            || failure_text::describe_unmet_claim(claim, run),
            |record| failure_text::describe_forbidden_event(record.node, at),
        );
        let failure = failure(failure_text::join_sentences(&[self.scenario().text.clone(), seen]));
        // A forbidden event is a failure regardless of the seed.
        let is_deadline = exceeded.is_none() || claim.from > Time(0);
        Some(if is_deadline {
            TrialVerdict::MissedDeadline(failure)
        } else {
            TrialVerdict::RequirementUnmet(failure)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::from_json;
    use serde_json::json;

    #[test]
    fn the_run_of_a_refusal_fails_alike_although_it_ends_before_answers_are_due() {
        let error = |document: &str| {
            let mut trial = Trial::new(from_json(document).expect("a scenario").into(), true);
            let verdict = std::iter::repeat_with(|| trial.advance()).flatten().next();
            let Some(TrialVerdict::RequirementUnmet(failure)) = verdict else {
                panic!("no refusal in {document}")
            };
            failure
        };
        let document = json!({
            "version": 1, "protocol": "script", "nodes": 1, "duration": 900, "clients": [],
            "script": "export function request(node, id) { node.reply(id, { refused: true }); }",
            "by_hand": [{"propose": "S1", "write": {"value": "a"}, "at": 10}],
            "claims": [{"answered": "anyone", "from": 500, "by": 800}],
        });
        let first = error(&document.to_string());
        assert!(first.sentence.en.starts_with("S1 rejected a request to write"), "{first:?}");
        assert_eq!(error(&first.document).sentence, first.sentence);
    }
}
