//! Narrates the findings in a finished run's summary: outages, lost writes, leader changes and the final state.
//!
//! A consequence belongs to an event, and is added to the caption of that event's main record.

use super::{Said, Stop, TELLINGS};
use crate::cause::Cause;
use crate::check::Service;
use crate::explain;
use crate::model::{Lang, Notice, OutageCause, Time, said};
use crate::scenario::Scenario;
use crate::sim::{Cluster, Detail, FaultType, Kind, Record, Sieve};
use crate::verdict::{Connectivity, Finding, Outage, OutagePhase, Request, RunSummary};
use crate::view::{self, Caption, Mood, names};
use std::collections::BTreeSet;

/// The maximum number of outages that are narrated in one run. The same limit applies to leader changes.
const EVENTS_MAX: usize = 12;
/// The maximum number of successive causes that are narrated for one outage. The same limit applies to a run's lost
/// writes.
const DETAILS_MAX: usize = 4;
/// The maximum number of lost writes that the final caption lists.
const LOSSES_MAX: usize = 20;
/// The number of later repetitions of a protocol rule from which a caption says "many more times" instead of giving
/// the count.
const REPEATS_MAX: usize = 100;

/// Returns the narration steps for a run's outages, lost writes, leader changes and ending. `existing` contains the
/// narration steps that have already been chosen.
pub(super) fn stops(scenario: &Scenario, run: &dyn Cluster, existing: &[Stop]) -> Vec<Stop> {
    let Some(summary) = RunSummary::finished(run) else { return Vec::new() };
    let mut events: Vec<u32> = Vec::new();
    for outage in outages(&summary) {
        events.extend(phases(outage).iter().map(|phase| phase.from.1).chain(outage.end_event));
    }
    events.extend(losses(&summary).filter_map(|write| acknowledgement(write, run)));
    events.extend(
        summary
            .leaders
            .iter()
            .take(EVENTS_MAX)
            .filter(|tenure| tenure.from.0 > Time(0))
            .map(|tenure| tenure.from.1),
    );
    events.extend(Cause::fixing_event(scenario, run));
    // Narrate lock releases too, because otherwise the next holder would appear to share the lock.
    let holders =
        summary.lock_holders.iter().filter(|tenure| existing.iter().any(|stop| stop.event == tenure.from.1));
    let ends = holders.filter_map(|tenure| Some((tenure.node, tenure.until?.1)));
    // A lease that expires unnoticed has no event of its own.
    events.extend(
        ends.filter(|(node, event)| {
            main_record(*event, run).is_some_and(|(_, own)| own.node == *node && is_narrated(own, run))
        })
        .map(|(_, event)| event),
    );
    let steps = run.violations().iter().map(|violation| violation.event);
    events.extend(
        steps.filter(|event| main_record(*event, run).is_some_and(|(_, record)| is_narrated(record, run))),
    );
    let stop = |event: u32| {
        main_record(event, run).map(|(index, record)| Stop {
            at: record.at(),
            event,
            said: Said::Record(index),
        })
    };
    let end = Stop { at: summary.end, event: run.trace().events(), said: Said::End };
    events.into_iter().filter_map(stop).chain([end]).collect()
}

/// Returns plain-language narration steps for the starts and ends of outages that `existing` does not cover.
pub(super) fn plain_stops(run: &dyn Cluster, existing: &[Stop]) -> Vec<Stop> {
    let (Some(summary), trace) = (RunSummary::finished(run), run.trace()) else { return Vec::new() };
    let events =
        outages(&summary).into_iter().flat_map(|outage| [Some(outage.phases[0].from.1), outage.end_event]);
    let is_new = |event: &u32| !existing.iter().any(|stop| stop.event == *event && stop.said != Said::End);
    let stop = |event: u32| {
        Some(Stop {
            at: trace.event(event).first()?.at(),
            event,
            said: Said::Plain(trace.records_until(event - 1)),
        })
    };
    BTreeSet::from_iter(events.flatten()).into_iter().filter(is_new).filter_map(stop).collect()
}

/// Appends a plain-language note to `sentence` if an outage starts or ends in the event of the record at `index`.
pub(super) fn with_plain_outages(sentence: String, index: usize, run: &dyn Cluster, lang: Lang) -> String {
    let (Some(summary), event) = (RunSummary::finished(run), run.trace().event_of(index)) else {
        return sentence;
    };
    let consequences = outages(&summary).into_iter().filter_map(|outage| {
        let (writes, first) = (writes(outage, run, lang), outage.phases[0]);
        if first.from.1 != event {
            (outage.end_event == Some(event)).then(|| recovery(outage, run, lang))
        } else if let OutageCause::NoQuorum(Some((votes, needed))) = first.cause {
            Some(said!(
                lang,
                "{writes} are unavailable (votes reachable: {votes}, needed: {needed}).",
                writes,
                votes,
                needed
            ))
        } else if first.cause.without_elections() == OutageCause::NoLeader {
            let cause = explain::cause(OutageCause::NoLeader, lang);
            Some(said!(lang, "{writes} are unavailable because {cause}.", writes, cause))
        } else {
            Some(said!(lang, "{writes} are unavailable.", writes))
        }
    });
    let sentences = [sentence].into_iter().chain(consequences).filter(|text| !text.is_empty());
    sentences.collect::<Vec<_>>().join(lang.marks().space)
}

/// Names the writes that an outage affects, as the subject of a sentence.
fn writes(outage: &Outage, run: &dyn Cluster, lang: Lang) -> String {
    match outage.shard.len() < run.rule().nodes() {
        true => {
            said!(lang, "Writes to {nodes}", nodes = names::few(&Vec::from_iter(outage.shard.iter()), lang))
        }
        false => said!(lang, "Writes"),
    }
}

fn length_ms(outage: &Outage) -> f64 {
    outage.length().as_ms().round().max(1.0)
}

/// Returns the sentence that announces the end of an outage.
fn recovery(outage: &Outage, run: &dyn Cluster, lang: Lang) -> String {
    let (writes, ms) = (writes(outage, run, lang), length_ms(outage));
    said!(lang, "{writes} are available again after {ms} ms.", writes, ms)
}

/// Returns the longest outages, and any outages that last until the end of the run.
fn outages(summary: &RunSummary) -> Vec<&Outage> {
    let mut outages = summary.longest_outages(EVENTS_MAX);
    outages.retain(|outage| outage.end_event.is_some());
    outages
        .extend(summary.outages.iter().filter(|outage| outage.end_event.is_none() && !outage.is_imminent()));
    outages
}

/// Returns the phases of an outage at which the kind of cause changes.
fn phases(outage: &Outage) -> Vec<OutagePhase> {
    let mut phases = outage.phases.clone();
    let kind = |phase: &mut OutagePhase| phase.cause.without_elections().id();
    phases.dedup_by_key(kind);
    phases.drain(phases.len().min(DETAILS_MAX - 1).min(phases.len() - 1)..phases.len() - 1);
    phases.dedup_by_key(kind);
    phases
}

fn losses(summary: &RunSummary) -> impl Iterator<Item = &Request> {
    summary.requests.iter().filter(|request| request.is_lost).take(DETAILS_MAX)
}

/// The event in which a client gets the reply to a write.
fn acknowledgement(write: &Request, run: &dyn Cluster) -> Option<u32> {
    let (trace, at, id) = (run.trace(), write.ended()?, write.operation.command.request);
    let is_own =
        &mut |_, record: &Record| matches!(record.detail(), Detail::Return { request, .. } if request == id);
    Some(trace.event_of(trace.last(0..trace.after(at), &Sieve::of(&[Kind::Return]), is_own)?))
}

fn is_narrated(record: &Record, run: &dyn Cluster) -> bool {
    view::has_sentence(record, run) && run.trace().notice(record, run.spec()) > Notice::Routine
}

/// Returns the event's most notable narrated record, or otherwise its last record, together with the record's index.
fn main_record(event: u32, run: &dyn Cluster) -> Option<(usize, &Record)> {
    let trace = run.trace();
    let records = (trace.records_until(event.checked_sub(1)?)..).zip(trace.event(event));
    records.max_by_key(|(_, record)| is_narrated(record, run).then(|| trace.notice(record, run.spec())))
}

/// Adds the consequences of an event to the caption of the record at an index, if that is the event's main record.
pub(super) fn add_to(
    caption: &mut Caption,
    index: usize,
    scenario: &Scenario,
    run: &dyn Cluster,
    lang: Lang,
) {
    let (Some(summary), event) = (RunSummary::finished(run), run.trace().event_of(index)) else { return };
    let Some((_, record)) = main_record(event, run).filter(|(main, _)| *main == index) else { return };
    let (mut text, mut small) = (Vec::new(), Vec::new());
    for outage in outages(&summary) {
        if let Some(phase) = phases(outage).iter().find(|phase| phase.from.1 == event) {
            let (writes, cause) = (writes(outage, run, lang), explain::cause(phase.cause, lang));
            text.push(match phase.from.0 == outage.from() {
                true => said!(lang, "{writes} are unavailable because {cause}.", writes, cause),
                false => {
                    said!(lang, "{writes} are still unavailable, this time because {cause}.", writes, cause)
                }
            });
            small.push(match outage.end_event {
                Some(_) => said!(lang, "The outage lasts {ms} ms.", ms = length_ms(outage)),
                None => said!(lang, "The outage lasts until the end of the run."),
            });
            // An outage that never ends is explained in the final caption instead.
            let cause = outage.end_event.and_then(|_| Cause::of_outage(scenario, run, phase.from.0));
            small.extend(cause.and_then(|cause| cause.failing_round(lang)));
        } else if outage.end_event == Some(event) {
            text.push(recovery(outage, run, lang));
        }
    }
    let lost = losses(&summary)
        .filter(|write| write.ended() == Some(record.at()) && acknowledgement(write, run) == Some(event));
    for value in lost.filter_map(|write| write.operation.command.op.value()) {
        text.push(said!(
            lang,
            "The write of “{value}” is acknowledged to the client, but it will be lost later.",
            value
        ));
    }
    if text.is_empty() {
        small.extend(margin(&summary, event, run, lang));
    }
    if is_narrated(record, run) || text.is_empty() {
        text.insert(0, std::mem::take(&mut caption.text));
        small.extend(repeats(index, record, run, lang));
    } else {
        caption.small.clear();
    }
    caption.text = text.join(lang.marks().space);
    let parts = [small.join(lang.marks().space), std::mem::take(&mut caption.small)];
    caption.small = parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" · ");
}

/// Explains why writes continue if the event starts a fault that causes no outage.
fn margin(summary: &RunSummary, event: u32, run: &dyn Cluster, lang: Lang) -> Option<String> {
    let Detail::Fault { which, opens: true } = run.trace().event(event).first()?.detail() else {
        return None;
    };
    let fault = &run.faults()[which];
    if summary.outages.iter().any(|outage| outage.covers(fault.from)) {
        return None;
    }
    if matches!(fault.kind, FaultType::Slow { .. } | FaultType::Loss { .. }) {
        let mut affected = summary.requests.iter().filter(|one| {
            one.ended().is_none_or(|at| at > fault.from)
                && fault.until.is_none_or(|until| one.operation.called < until)
        });
        let longest =
            affected.clone().map(|one| one.ended().unwrap_or(summary.end) - one.operation.called).max()?;
        let is_harmless = summary.verdict.findings.is_empty() && !affected.any(Request::is_disturbed);
        return is_harmless.then(|| {
            said!(
                lang,
                "No request waits longer than {ms} ms, so none times out.",
                ms = longest.as_ms().ceil()
            )
        });
    }
    let now = Connectivity::at(run, !summary.leaders.is_empty(), fault.from);
    let before = now.clone().without(which);
    if let Some(((votes, needed, total), (earlier, ..))) = now.margin().zip(before.margin()) {
        return (votes < earlier).then(|| {
            said!(lang, "{votes} of {total} votes remain, and a write needs {needed}.", votes, total, needed)
        });
    }
    let missing = before.served(&summary.shards).minus(now.served(&summary.shards));
    let [(node, _)] = now.writers()[..] else { return None };
    let nodes = explain::listed_with_and(missing, lang);
    (!missing.is_empty()).then(|| said!(lang, "{node} can acknowledge writes without {nodes}.", node, nodes))
}

/// Returns a note such as "Similar steps occur 5 more times" if `record` is the last firing of its protocol rule
/// that gets a caption.
fn repeats(index: usize, record: &Record, run: &dyn Cluster, lang: Lang) -> Option<String> {
    let sieve = Sieve::of(&[]).and(Kind::Because, record.rule()?.code);
    let count = |range, most: usize| {
        let mut count = 0;
        run.trace().first(range, &sieve, &mut |_, _| {
            count += 1;
            count >= most
        });
        count
    };
    match (count(0..index + 1, TELLINGS as usize + 1) == TELLINGS as usize)
        .then(|| count(index + 1..usize::MAX, REPEATS_MAX))?
    {
        0 => None,
        1 => Some(said!(lang, "A similar step occurs once more.")),
        REPEATS_MAX => Some(said!(lang, "Similar steps occur many more times.")),
        count => Some(said!(lang, "Similar steps occur {count} more times.", count)),
    }
}

/// Extends the final caption with lost writes, violated properties and whether the cluster is stuck.
pub(super) fn add_ending(caption: &mut Caption, scenario: &Scenario, run: &dyn Cluster, lang: Lang) {
    let Some(summary) = RunSummary::finished(run) else { return };
    let (lost, mut sentences) = (summary.lost_values(), vec![std::mem::take(&mut caption.text)]);
    let (count, values) = (lost.len(), explain::values(&lost, LOSSES_MAX, lang));
    sentences.extend(match count {
        0 => None,
        1 => Some(said!(lang, "The acknowledged write {values} is lost.", values)),
        _ => Some(said!(lang, "{count} acknowledged writes are lost: {values}.", count, values)),
    });
    let (findings, faults) = (&summary.verdict.findings, run.faults());
    let is_unsafe = findings.iter().any(|finding| matches!(finding, Finding::Broken(..)));
    sentences.extend(is_unsafe.then(|| said!(lang, "A safety property has been violated.")));
    if !summary.detects_loss
        && faults.iter().any(|fault| matches!(fault.kind, FaultType::Crash { amnesia: true, .. }))
    {
        sentences.push(said!(
            lang,
            "For this protocol, Quorate does not check whether losing a disk caused a write to be lost."
        ));
    }
    // A slow cluster can make requests time out without having an outage.
    let count = summary.requests.iter().filter(|request| request.timed_out.is_some()).count();
    if count > 1 && summary.outages.is_empty() {
        sentences.push(said!(lang, "{count} requests did not get a reply in time.", count));
    }
    let is_out = summary.ends_in_outage();
    sentences.extend(match summary.service {
        Service::Stuck => Some(said!(
            lang,
            "The cluster is stuck. Even if the run continued, it would not recover before the deadline."
        )),
        _ if summary.is_stuck() => Some(said!(
            lang,
            "The cluster did not make the required progress in time, so the run is reported as stuck."
        )),
        _ if findings.iter().any(|finding| matches!(finding, Finding::CutShort(_))) => {
            Some(said!(lang, "The simulation stopped early because the run became too large."))
        }
        Service::Undecided => Some(said!(lang, "It is not known whether the cluster recovers.")),
        Service::Serving if is_out => Some(match summary.recovery_time {
            Some(time) => said!(
                lang,
                "The cluster is not stuck. If the run continued, a write would succeed again within {time}.",
                time = explain::duration(time, lang)
            ),
            None => {
                said!(lang, "The cluster is not stuck. If the run continued, a write would succeed again.")
            }
        }),
        Service::Serving if summary.verdict.failure().is_none() && !faults.is_empty() => {
            Some(said!(lang, "The cluster is not stuck."))
        }
        Service::Serving | Service::Untested => None,
    });
    caption.text = sentences.join(lang.marks().space);
    let cause = Cause::of_outage(scenario, run, summary.end).map(|cause| cause.text(lang));
    // Averaging protocols, and protocols that have already decided, accept no writes and therefore have no outages.
    let missed = || Some(run.stuck().last().filter(|_| summary.is_stuck())?.witness.sentence(lang));
    // Omit the cause if the scenario has goals, because their results are narrated without technical terms.
    caption.small = cause.or_else(missed).filter(|_| scenario.goals().next().is_none()).unwrap_or_default();
    if summary.verdict.failure().is_some() {
        caption.mood = Mood::Broken;
    }
}
