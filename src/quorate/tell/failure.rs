//! Narrates the step that went wrong in a script's run, and the claim that the run did not meet.

use super::{Said, Stop};
use crate::diagnosis::replies::forbidden_reply;
use crate::diagnosis::{Diagnosis, unmet_claim};
use crate::model::late::{Functions, Late};
use crate::model::{Lang, NodeSet, said};
use crate::scenario::{Claim, Kept, Scenario, Words};
use crate::sim::Cluster;
use crate::view::{Caption, Mood};

/// The functions that are loaded with script support.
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

/// Lets the narrator explain failed scripts in a page that is split into parts.
#[doc(hidden)]
pub fn fill_failures() {
    FAILURES.fill();
}

/// The event and the line of the step that went wrong in a finished run of a script.
#[doc(hidden)]
#[must_use]
pub fn wrong_line(scenario: &Scenario, run: &dyn Cluster) -> Option<(u32, u32)> {
    diagnosis(scenario, run).and_then(|found| Some((found.event, found.line?)))
}

/// The event of that step, even if no line can be blamed for it.
#[doc(hidden)]
#[must_use]
pub fn wrong_event(scenario: &Scenario, run: &dyn Cluster) -> Option<u32> {
    diagnosis(scenario, run).map(|found| found.event)
}

/// Whether this is a finished run of a script. A story is left to its author, who may want the reader to find the bug.
fn applies(scenario: &Scenario, run: &dyn Cluster) -> bool {
    scenario.script().is_some() && scenario.story.is_empty() && run.memo().is_some()
}

/// The claims that a run was first judged by, and the one that it does not meet.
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

/// The stop for the wrong step. A step may leave no record, so the stop names the last record up to its event.
fn stop_for(found: &Diagnosis, scenario: &Scenario, run: &dyn Cluster) -> Stop {
    let said = Said::Plain(run.trace().records_until(found.event).saturating_sub(1));
    Stop { at: found.at, event: found.event.max(run.trace().events_until(scenario.start)), said }
}

fn diagnosis_at(stop: &Stop, scenario: &Scenario, run: &dyn Cluster) -> Option<Diagnosis> {
    diagnosis(scenario, run).filter(|found| stop_for(found, scenario, run) == *stop)
}

fn add_stops(stops: &mut Vec<Stop>, scenario: &Scenario, run: &dyn Cluster) {
    if let Some(wrong) = diagnosis(scenario, run).map(|found| stop_for(&found, scenario, run)) {
        // It replaces the neutral sentences about the step's messages, and precedes the violation.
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
