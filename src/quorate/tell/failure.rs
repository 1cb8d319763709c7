//! Narrates the faulty step in a run of a user's script, and the claim (assertion) that the run failed.

use super::{NarrationStep, NarrationSubject};
use crate::diagnosis::replies::forbidden_reply;
use crate::diagnosis::{Diagnosis, RULES_CHECK, unmet_claim};
use crate::model::late::{FunctionTable, LazyTable};
use crate::model::{Lang, NodeSet, said};
use crate::scenario::{Claim, ClaimResult, LocalizedText, Scenario};
use crate::sim::SimulatedRun;
use crate::view::{Caption, CaptionKind};

/// The functions that narrate script failures. They are loaded lazily together with script support.
pub(super) struct ScriptFailureNarrator {
    pub add_failure_steps: fn(&mut Vec<NarrationStep>, &Scenario, &dyn SimulatedRun),
    pub caption: fn(&NarrationStep, &Scenario, &dyn SimulatedRun, Lang) -> Option<Caption>,
    pub blamed_nodes: fn(&NarrationStep, &Scenario, &dyn SimulatedRun) -> Option<NodeSet>,
}

impl FunctionTable for ScriptFailureNarrator {
    const TABLE: &'static Self = &Self {
        add_failure_steps,
        caption,
        blamed_nodes: |stop, scenario, run| Some(NodeSet::only(diagnosis_at(stop, scenario, run)?.node)),
    };
}

pub(super) static SCRIPT_FAILURE_NARRATOR: LazyTable<ScriptFailureNarrator> = LazyTable::empty();

/// Registers the functions that narrate script failures. This is needed when the wasm is split into lazily loaded
/// parts.
pub fn register_script_failure_narrator() {
    SCRIPT_FAILURE_NARRATOR.register();
}

/// Returns the event index and source line of the faulty step in a script's finished run.
#[must_use]
pub fn faulty_event_and_line(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<(u32, u32)> {
    cached_diagnosis(scenario, run).and_then(|found| Some((found.event, found.line?)))
}

/// Returns the event index of the faulty step in a script's finished run, even if its source line is unknown.
#[must_use]
pub fn faulty_event(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<u32> {
    cached_diagnosis(scenario, run).map(|found| found.event)
}

/// Returns whether this is a finished run of a script without a story. Stories are excluded because the author may
/// want the reader to find the bug.
fn should_diagnose(scenario: &Scenario, run: &dyn SimulatedRun) -> bool {
    scenario.script().is_some() && scenario.story.is_empty() && run.memo().is_some()
}

/// The claims against which a run was first checked, and the claim that failed, if any.
struct CachedClaimCheck(Vec<Claim>, Option<Claim>);

fn cached_unmet_claim(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<Claim> {
    let memo = run.memo().filter(|_| should_diagnose(scenario, run))?;
    let judged =
        memo.get_or_insert_with(|| CachedClaimCheck(scenario.claims.clone(), unmet_claim(scenario, run)));
    if judged.0 == scenario.claims { judged.1 } else { unmet_claim(scenario, run) }
}

fn explain_forbidden_reply(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<LocalizedText> {
    (should_diagnose(scenario, run) && run.violations().is_empty()).then(|| forbidden_reply(scenario, run))?
}

fn cached_diagnosis(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<Diagnosis> {
    let memo = run.memo().filter(|_| should_diagnose(scenario, run))?;
    let has_failed = !run.violations().is_empty() || cached_unmet_claim(scenario, run).is_some();
    // No claim can express a rule, so only the title shows that the test saved this run for breaking one.
    if !has_failed && !scenario.title.en.contains(RULES_CHECK.en) {
        return None;
    }
    let diagnose = || match has_failed {
        true => Diagnosis::of(scenario, run),
        false => Diagnosis::of_broken_rule(scenario, run),
    };
    Option::clone(&memo.get_or_insert_with(diagnose)).filter(|it| it.at >= scenario.start)
}

/// Returns the narration step for the script's faulty step. That step may leave no record, so the result refers to
/// the last record up to its event.
fn narration_step_for(found: &Diagnosis, scenario: &Scenario, run: &dyn SimulatedRun) -> NarrationStep {
    let said = NarrationSubject::Plain(run.trace().records_until(found.event).saturating_sub(1));
    NarrationStep { at: found.at, event: found.event.max(run.trace().events_until(scenario.start)), said }
}

fn diagnosis_at(step: &NarrationStep, scenario: &Scenario, run: &dyn SimulatedRun) -> Option<Diagnosis> {
    cached_diagnosis(scenario, run).filter(|found| narration_step_for(found, scenario, run) == *step)
}

fn add_failure_steps(steps: &mut Vec<NarrationStep>, scenario: &Scenario, run: &dyn SimulatedRun) {
    if let Some(wrong) =
        cached_diagnosis(scenario, run).map(|found| narration_step_for(&found, scenario, run))
    {
        // The diagnosis replaces the neutral captions about the step's messages, and comes before the violation.
        steps.retain(|step| step.event != wrong.event || !matches!(step.said, NarrationSubject::Plain(_)));
        let result = steps
            .iter()
            .position(|step| matches!(step.said, NarrationSubject::Broken(_) | NarrationSubject::End));
        steps.insert(result.unwrap_or(steps.len()), wrong);
    }
    let has_failed =
        cached_unmet_claim(scenario, run).is_some() || explain_forbidden_reply(scenario, run).is_some();
    if has_failed && steps.iter().all(|step| step.said != NarrationSubject::End) {
        steps.push(NarrationStep {
            at: run.computed(),
            event: run.trace().events(),
            said: NarrationSubject::End,
        });
    }
}

fn caption(step: &NarrationStep, scenario: &Scenario, run: &dyn SimulatedRun, lang: Lang) -> Option<Caption> {
    let (text, small) = if step.said == NarrationSubject::End
        && let Some(why) = explain_forbidden_reply(scenario, run)
    {
        let (why, first) = (why.get(lang), super::first_sentence(why.get(lang)));
        (first.to_owned(), why.strip_prefix(first).unwrap_or_default().trim().to_owned())
    } else if step.said == NarrationSubject::End {
        let ClaimResult { text, reason, .. } = cached_unmet_claim(scenario, run)?.check(run);
        (said!(lang, "Expected: {text}", text), said!(lang, "In this run, {reason}.", reason))
    } else {
        let found = diagnosis_at(step, scenario, run)?;
        let line = found.line.map(|line| said!(lang, "See line {line}.", line)).unwrap_or_default();
        let small = [found.explanation(lang), line].join(lang.marks().space);
        (found.fact.get(lang).to_owned(), small.trim().to_owned())
    };
    Some(Caption { text, small, mood: CaptionKind::Broken, alert: None })
}
