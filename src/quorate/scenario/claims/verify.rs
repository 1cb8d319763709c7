//! Judges a scenario for `verify`, in the CLI and the npm package.
//!
//! Beyond its claims and its story, a scenario with claims must keep every guarantee whose violation it does not
//! claim. A guarantee is any safety property that is checked, even if this protocol does not promise it, and the
//! survival of acknowledged writes. Progress is none, because enough faults stop any protocol.

use super::claim::{Claim, EventPattern};
use super::replay::{ClaimResult, replay_one};
use super::wording::describe_inconclusive_check;
use crate::model::{Span, Time, Violation};
use crate::scenario::format::reader::format_ms;
use crate::scenario::{LocalizedText, Scenario, words};
use crate::sim::SimulatedRun;
use crate::verdict::{Finding, Judgement, RunSummary, describe_skipped_checks};
use crate::wording::verdict::{failure, sentence};

/// The field whose claims only a figure can check.
pub(crate) const CAPTIONS_FIELD: &str = "captions";

/// The results of verifying a scenario.
#[derive(Clone, Debug, Default)]
pub struct Verification {
    /// A result for each claim and each check of the story, and one for everything else that prevents a pass. Each
    /// has the JSON field that it refers to, if known.
    pub results: Vec<(Option<String>, ClaimResult)>,
    /// If the scenario has no claims and a run fails, the most serious failure as a clause.
    pub unclaimed_failure: Option<LocalizedText>,
}

impl Verification {
    /// Returns the judgement of all results together.
    #[must_use]
    pub fn judgement(&self) -> Judgement {
        self.results.iter().map(|(_, result)| result.judgement()).fold(Judgement::Passed, Judgement::max)
    }
}

impl Scenario {
    /// Runs the scenario, and checks its claims, its story and its guarantees.
    #[must_use]
    pub fn verify(&self) -> Verification {
        let mut verification = self.verify_runs(&[]);
        verification.results.extend(self.doubts());
        if self.captions.iter().any(|caption| !caption.claims.is_empty()) {
            let why =
                words!("The claims in `captions` are only checked together with a page that sets `vary`.");
            verification.results.push((Some(CAPTIONS_FIELD.to_owned()), ClaimResult::doubt(why)));
        }
        verification
    }

    /// Returns the reasons why the run may differ from what its author wrote.
    pub(crate) fn doubts(&self) -> impl Iterator<Item = (Option<String>, ClaimResult)> {
        // The first backticked word in a warning is the field name.
        let doubt =
            |why: LocalizedText| (why.en.split('`').nth(1).map(str::to_owned), ClaimResult::doubt(why));
        self.warnings().into_iter().chain(self.describe_event_after_end()).map(doubt)
    }

    /// Names a fault or a change that never happens, or a claim about a time that is never simulated.
    fn describe_event_after_end(&self) -> Option<LocalizedText> {
        let end = Time(self.duration.0);
        let fault = self.faults.iter().position(|fault| fault.enabled && fault.from > end);
        let change = self.plan().change_times().enumerate().find(|(_, at)| *at > end);
        let claim = self.claims.iter().position(|claim| claim.from > end);
        let [fault, claim] = [fault, claim].map(|index| Some(index?.to_string()));
        let late = [
            ("faults", fault),
            ("changes", change.map(|(index, at)| self.locate_change(index, at))),
            ("claims", claim),
        ];
        let (field, index) = late.into_iter().find_map(|(field, index)| Some((field, index?)))?;
        let end = format_ms(self.duration);
        Some(words!(
            "`{field}[{index}]` begins after the run ends at {end} ms. Move it, or raise `duration`.",
            field,
            index,
            end
        ))
    }

    /// Checks the scenario's run and the run beside it. The claims in `checked_elsewhere` may expect violations too.
    pub(crate) fn verify_runs(&self, checked_elsewhere: &[Claim]) -> Verification {
        let mut verification = self.verify_run(checked_elsewhere);
        if let Some(other) = self.second_run_without_story() {
            let Verification { results, unclaimed_failure } = other.verify_run(&[]);
            verification.unclaimed_failure = verification.unclaimed_failure.or(unclaimed_failure);
            verification.results.extend(results.into_iter().map(|(_, result)| {
                let reason = words!("in `beside`: {reason}", reason = result.reason);
                (Some("beside".to_owned()), ClaimResult { reason, ..result })
            }));
        }
        verification
    }

    fn verify_run(&self, checked_elsewhere: &[Claim]) -> Verification {
        let (run, mut results) = replay_one(self);
        let (run, summary) = (&*run, RunSummary::of(&*run));
        let failure = failure(&summary, Default::default())
            .map(|_| LocalizedText::each(|lang| failure(&summary, lang).unwrap_or_default()));
        let of_claims = |result| (Some("claims".to_owned()), result);
        let unexpected = self.unexpected_violations(run, checked_elsewhere);
        results.extend(unexpected.into_iter().map(|(_, result)| of_claims(result)));
        // A loss that comes with a violation is expected if the violation is.
        let is_loss_unseen =
            summary.verdict.failure() == Some(Finding::LostWrite) && run.violations().is_empty();
        if let Some(reason) = failure.clone().filter(|_| is_loss_unseen && self.has_claims()) {
            results.push(of_claims(ClaimResult::decided(
                false,
                words!("No acknowledged write is lost."),
                reason,
            )));
        }
        results.extend(self.incomplete_checks(run, &summary).map(|why| (None, ClaimResult::doubt(why))));
        Verification { results, unclaimed_failure: failure.filter(|_| !self.has_claims()) }
    }

    fn has_claims(&self) -> bool {
        !self.claims.is_empty() || self.beside.as_ref().is_some_and(|other| !other.claims.is_empty())
    }

    /// Returns a failed result for each violation in `run` that no claim expects, with the claim that would expect it.
    /// The claims in `checked_elsewhere` count too. A scenario without claims expects nothing, and gets no results.
    #[must_use]
    pub fn unexpected_violations(
        &self,
        run: &dyn SimulatedRun,
        checked_elsewhere: &[Claim],
    ) -> Vec<(Claim, ClaimResult)> {
        let triggers = self.story.iter().filter_map(crate::scenario::StoryStep::trigger_claim);
        let claims = Vec::from_iter(self.claims.iter().chain(checked_elsewhere).chain(triggers));
        // A script's error has its own result.
        let is_unexpected = |violation: &&Violation| {
            self.has_claims()
                && crate::script::defect_line(&violation.witness).is_none()
                && !claims.iter().any(|claim| claim.covers_violation(violation))
        };
        let result = |Violation { property, at, witness, .. }: &Violation| {
            let claim = Claim::once(EventPattern::Violated(Some(property)));
            let (name, json, at) = (property.name, claim.to_json(self), format_ms(Span(at.0)));
            let text = words!("“{name}” holds, unless a claim such as {json} expects otherwise.", name, json);
            let why = LocalizedText::each(|lang| witness.sentence(lang));
            (claim, ClaimResult::decided(false, text, words!("it is violated at {at} ms: {why}", at, why)))
        };
        run.violations().iter().filter(is_unexpected).map(result).collect()
    }

    /// Runs a counterexample that claims one violation, and adds claims for the violations that come with it.
    #[must_use]
    pub(crate) fn with_all_violations_claimed(mut self) -> Self {
        let unexpected = self.unexpected_violations(&*self.run_with_size_limit().0, &[]);
        self.claims.extend(unexpected.into_iter().map(|(claim, _)| claim));
        self
    }

    /// Describes each check of a run that was skipped or gave up.
    fn incomplete_checks(
        &self,
        run: &dyn SimulatedRun,
        RunSummary { verdict, .. }: &RunSummary,
    ) -> impl Iterator<Item = LocalizedText> {
        // Manual timers skip a missed deadline, but a claim can count it.
        let is_counted = |property| {
            run.stuck().iter().any(|missed| missed.property == property)
                && self.claims.iter().any(
                    |claim| matches!(claim.what, EventPattern::Stuck(own) if own.is_none_or(|own| own == property)),
                )
        };
        let skipped =
            Vec::from_iter(verdict.skipped_checks.iter().filter(|check| !is_counted(check.property)));
        let describe_skipped = |lang| {
            let checks = skipped.iter().map(|check| (check.property.name.get(lang), check.why.en));
            describe_skipped_checks(checks, lang).unwrap_or_default()
        };
        let skipped = (!skipped.is_empty()).then(|| LocalizedText::each(describe_skipped));
        let given_up = run
            .undecided()
            .iter()
            .filter(|period| verdict.findings.contains(&Finding::Undecided(period.property, period.from.0)));
        let recovery = verdict.findings.iter().find(|finding| **finding == Finding::ServiceUndecided);
        let recovery = recovery.map(|finding| sentence(*finding).into());
        skipped.into_iter().chain(given_up.map(describe_inconclusive_check)).chain(recovery)
    }
}
