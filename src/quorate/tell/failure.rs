//! Narrates the faulty step in a run of a user's script, and the claim (assertion) that the run failed.

use super::{Said, Stop};
use crate::diagnosis::replies::forbidden_reply;
use crate::diagnosis::{Diagnosis, unmet_claim};
use crate::model::late::{Functions, Late};
use crate::model::{Lang, NodeSet, said};
use crate::scenario::{Claim, Kept, Scenario, Words};
use crate::sim::Cluster;
use crate::view::{Caption, Mood};

/// The functions that narrate script failures. They are loaded lazily together with script support.
pub(super) struct Failures {
    pub add_stops: fn(&mut Vec<Stop>, &Scenario, &dyn Cluster),
    pub caption: fn(&Stop, &Scenario, &dyn Cluster, Lang) -> Option<Caption>,
    pub nodes: fn(&Stop, &Scenario, &dyn Cluster) -> Option<NodeSet>,
}

impl Functions for Failures {
    const TABLE: &'static Self = &Self {
        add_stops,
        caption,
        nodes: |stop, scenario, run| Some(NodeSet::only(diagnosis_at(stop, scenario, run)?.node)),
    };
}

pub(super) static FAILURES: Late<Failures> = Late::empty();

/// Registers the functions that narrate script failures. This is needed when the wasm is split into lazily loaded
/// parts.
#[doc(hidden)]
pub fn fill_failures() {
    FAILURES.fill();
}

/// Returns the event index and source line of the faulty step in a script's finished run.
#[doc(hidden)]
#[must_use]
pub fn wrong_line(scenario: &Scenario, run: &dyn Cluster) -> Option<(u32, u32)> {
    diagnosis(scenario, run).and_then(|found| Some((found.event, found.line?)))
}

/// Returns the event index of the faulty step in a script's finished run, even if its source line is unknown.
#[doc(hidden)]
#[must_use]
pub fn wrong_event(scenario: &Scenario, run: &dyn Cluster) -> Option<u32> {
    diagnosis(scenario, run).map(|found| found.event)
}

/// Returns whether this is a finished run of a script without a story. Stories are excluded because the author may
/// want the reader to find the bug.
fn applies(scenario: &Scenario, run: &dyn Cluster) -> bool {
    scenario.script().is_some() && scenario.story.is_empty() && run.memo().is_some()
}

/// The claims against which a run was first checked, and the claim that failed, if any.
struct Judged(Vec<Claim>, Option<Claim>);

fn unmet(scenario: &Scenario, run: &dyn Cluster) -> Option<Claim> {
    let memo = run.memo().filter(|_| applies(scenario, run))?;
    let judged = memo.get_or(|| Judged(scenario.claims.clone(), unmet_claim(scenario, run)));
    if judged.0 == scenario.claims { judged.1 } else { unmet_claim(scenario, run) }
}

fn reply(scenario: &Scenario, run: &dyn Cluster) -> Option<Words> {
    (applies(scenario, run) && run.violations().is_empty()).then(|| forbidden_reply(scenario, run))?
}

fn diagnosis(scenario: &Scenario, run: &dyn Cluster) -> Option<Diagnosis> {
    if !applies(scenario, run) || run.violations().is_empty() && unmet(scenario, run).is_none() {
        return None;
    }
    Option::clone(&run.memo()?.get_or(|| Diagnosis::of(scenario, run))).filter(|it| it.at >= scenario.start)
}

/// Returns the narration step for the script's faulty step. That step may leave no record, so the result refers to
/// the last record up to its event.
fn stop_for(found: &Diagnosis, scenario: &Scenario, run: &dyn Cluster) -> Stop {
    let said = Said::Plain(run.trace().records_until(found.event).saturating_sub(1));
    Stop { at: found.at, event: found.event.max(run.trace().events_until(scenario.start)), said }
}

fn diagnosis_at(stop: &Stop, scenario: &Scenario, run: &dyn Cluster) -> Option<Diagnosis> {
    diagnosis(scenario, run).filter(|found| stop_for(found, scenario, run) == *stop)
}

fn add_stops(stops: &mut Vec<Stop>, scenario: &Scenario, run: &dyn Cluster) {
    if let Some(wrong) = diagnosis(scenario, run).map(|found| stop_for(&found, scenario, run)) {
        // The diagnosis replaces the neutral captions about the step's messages, and comes before the violation.
        stops.retain(|stop| stop.event != wrong.event || !matches!(stop.said, Said::Plain(_)));
        let result = stops.iter().position(|stop| matches!(stop.said, Said::Broken(_) | Said::End));
        stops.insert(result.unwrap_or(stops.len()), wrong);
    }
    let has_failed = unmet(scenario, run).is_some() || reply(scenario, run).is_some();
    if has_failed && stops.iter().all(|stop| stop.said != Said::End) {
        stops.push(Stop { at: run.computed(), event: run.trace().events(), said: Said::End });
    }
}

fn caption(stop: &Stop, scenario: &Scenario, run: &dyn Cluster, lang: Lang) -> Option<Caption> {
    let (text, small) = if stop.said == Said::End
        && let Some(why) = reply(scenario, run)
    {
        let (why, first) = (why.get(lang), super::first_sentence(why.get(lang)));
        (first.to_owned(), why.strip_prefix(first).unwrap_or_default().trim().to_owned())
    } else if stop.said == Said::End {
        let Kept { text, reason, .. } = unmet(scenario, run)?.check(run);
        (said!(lang, "Expected: {text}", text), said!(lang, "In this run, {reason}.", reason))
    } else {
        let found = diagnosis_at(stop, scenario, run)?;
        let line = found.line.map(|line| said!(lang, "See line {line}.", line)).unwrap_or_default();
        let small = [found.explanation(lang), line].join(lang.marks().space);
        (found.fact.get(lang).to_owned(), small.trim().to_owned())
    };
    Some(Caption { text, small, mood: Mood::Broken, alert: None })
}
