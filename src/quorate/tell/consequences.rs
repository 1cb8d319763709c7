//! Narrates the findings in a finished run's summary: outages, lost writes, leader changes and the final state.
//!
//! A consequence belongs to an event, and is added to the caption of that event's main record.

use super::{NARRATIONS_PER_EVENT_KIND, NarrationStep, NarrationSubject};
use crate::cause::{RunExplainer, outage_reason};
use crate::check::ServiceStatus;
use crate::model::{Lang, NoticeLevel, OutageCause, Time, said};
use crate::scenario::Scenario;
use crate::sim::{FaultKind, Record, RecordDetail, RecordFilter, RecordKind, SimulatedRun};
use crate::verdict::{Connectivity, Finding, Outage, OutagePhase, RequestSummary, RunSummary};
use crate::view::{self, Caption, CaptionKind, names};
use crate::wording::{self, outage, sentence, verdict, votes};
use std::collections::BTreeSet;

/// The maximum number of outages that are narrated in one run. The same limit applies to leader changes.
const NARRATED_EVENTS_MAX: usize = 12;
/// The maximum number of successive causes that are narrated for one outage. The same limit applies to a run's lost
/// writes.
const NARRATED_DETAILS_MAX: usize = 4;
/// The maximum number of lost writes that the final caption lists.
const LISTED_LOST_WRITES_MAX: usize = 20;
/// The number of later repetitions of a protocol rule from which a caption says "many more times" instead of giving
/// the count.
const COUNTED_REPEATS_MAX: usize = 100;

/// Returns the narration steps for a run's outages, lost writes, leader changes and ending. `existing` contains the
/// narration steps that have already been chosen.
pub(super) fn narration_steps(
    scenario: &Scenario,
    run: &dyn SimulatedRun,
    existing: &[NarrationStep],
) -> Vec<NarrationStep> {
    let Some(summary) = RunSummary::if_finished(run) else { return Vec::new() };
    let mut events: Vec<u32> = Vec::new();
    for outage in narrated_outages(&summary) {
        events
            .extend(narrated_outage_phases(outage).iter().map(|phase| phase.from.1).chain(outage.end_event));
    }
    events.extend(narrated_lost_writes(&summary).filter_map(|write| acknowledgement_event(write, run)));
    events.extend(
        summary
            .leaders
            .iter()
            .take(NARRATED_EVENTS_MAX)
            .filter(|tenure| tenure.from.0 > Time(0))
            .map(|tenure| tenure.from.1),
    );
    events.extend(RunExplainer::new(scenario, run).value_selection_event());
    // Narrate lock releases too, because otherwise the next holder would appear to share the lock.
    let holders =
        summary.lock_holders.iter().filter(|tenure| existing.iter().any(|stop| stop.event == tenure.from.1));
    let ends = holders.filter_map(|tenure| Some((tenure.node, tenure.until?.1)));
    // A lease that expires unnoticed has no event of its own.
    events.extend(
        ends.filter(|(node, event)| {
            most_notable_record_of_event(*event, run)
                .is_some_and(|(_, own)| own.node == *node && is_narrated(own, run))
        })
        .map(|(_, event)| event),
    );
    let steps = run.violations().iter().map(|violation| violation.event);
    events.extend(steps.filter(|event| {
        most_notable_record_of_event(*event, run).is_some_and(|(_, record)| is_narrated(record, run))
    }));
    let stop = |event: u32| {
        let (index, _) = most_notable_record_of_event(event, run)?;
        Some(NarrationStep::at_record(run.trace(), index, NarrationSubject::Record))
    };
    let end = NarrationStep { at: summary.end, event: run.trace().events(), said: NarrationSubject::End };
    events.into_iter().filter_map(stop).chain([end]).collect()
}

/// Returns plain-language narration steps for the starts and ends of outages that `existing` does not cover.
pub(super) fn plain_outage_steps(run: &dyn SimulatedRun, existing: &[NarrationStep]) -> Vec<NarrationStep> {
    let (Some(summary), trace) = (RunSummary::if_finished(run), run.trace()) else { return Vec::new() };
    let events = narrated_outages(&summary)
        .into_iter()
        .flat_map(|outage| [Some(outage.phases[0].from.1), outage.end_event]);
    let is_new =
        |event: &u32| !existing.iter().any(|stop| stop.event == *event && stop.said != NarrationSubject::End);
    let stop = |event: u32| {
        Some(NarrationStep {
            at: trace.event(event).first()?.at(),
            event,
            said: NarrationSubject::Plain(trace.records_until(event - 1)),
        })
    };
    BTreeSet::from_iter(events.flatten()).into_iter().filter(is_new).filter_map(stop).collect()
}

/// Appends a plain-language note to `sentence` if an outage starts or ends in the event of the record at `index`.
pub(super) fn append_plain_outage_notes(
    sentence: String,
    index: usize,
    run: &dyn SimulatedRun,
    lang: Lang,
) -> String {
    let (Some(summary), event) = (RunSummary::if_finished(run), run.trace().event_of(index)) else {
        return sentence;
    };
    let consequences = narrated_outages(&summary).into_iter().filter_map(|outage| {
        let (writes, first) = (describe_affected_writes(outage, run, lang), outage.phases[0]);
        if first.from.1 != event {
            (outage.end_event == Some(event)).then(|| describe_recovery(outage, run, lang))
        } else if let OutageCause::NoQuorum(Some((votes, needed))) = first.cause {
            // The reader may not know the word “quorum” yet, nor the terms in the other causes.
            Some(said!(
                lang,
                "{writes} are unavailable (votes reachable: {votes}, needed: {needed}).",
                writes,
                votes,
                needed
            ))
        } else if first.cause.electing_as_no_leader() == OutageCause::NoLeader {
            Some(said!(
                lang,
                "{writes} are unavailable because {cause}.",
                writes,
                cause = outage::cause(OutageCause::NoLeader, lang)
            ))
        } else {
            Some(said!(lang, "{writes} are unavailable.", writes))
        }
    });
    let sentences = [sentence].into_iter().chain(consequences).filter(|text| !text.is_empty());
    sentences.collect::<Vec<_>>().join(lang.marks().space)
}

/// Names the writes that an outage affects, as the subject of a sentence.
fn describe_affected_writes(outage: &Outage, run: &dyn SimulatedRun, lang: Lang) -> String {
    match outage.shard.len() < run.rule().nodes() {
        true => {
            said!(
                lang,
                "Writes to {nodes}",
                nodes = names::nodes_or_count(&Vec::from_iter(outage.shard.iter()), lang)
            )
        }
        false => said!(lang, "Writes"),
    }
}

fn outage_duration_ms(outage: &Outage) -> f64 {
    outage.length().as_ms().round().max(1.0)
}

/// Returns the sentence that announces the end of an outage.
fn describe_recovery(outage: &Outage, run: &dyn SimulatedRun, lang: Lang) -> String {
    let (writes, ms) = (describe_affected_writes(outage, run, lang), outage_duration_ms(outage));
    said!(lang, "{writes} are available again after {ms} ms.", writes, ms)
}

/// Returns the longest outages, and any outages that last until the end of the run.
pub(crate) fn narrated_outages(summary: &RunSummary) -> Vec<&Outage> {
    let mut outages = summary.longest_outages(NARRATED_EVENTS_MAX);
    outages.retain(|outage| outage.end_event.is_some());
    outages.extend(
        summary.outages.iter().filter(|outage| outage.end_event.is_none() && !outage.is_placeholder()),
    );
    outages
}

/// Returns the phases of an outage at which the kind of cause changes.
fn narrated_outage_phases(outage: &Outage) -> Vec<OutagePhase> {
    let mut phases = outage.phases.clone();
    let kind = |phase: &mut OutagePhase| phase.cause.electing_as_no_leader().id();
    phases.dedup_by_key(kind);
    phases.drain(phases.len().min(NARRATED_DETAILS_MAX - 1).min(phases.len() - 1)..phases.len() - 1);
    phases.dedup_by_key(kind);
    phases
}

fn narrated_lost_writes(summary: &RunSummary) -> impl Iterator<Item = &RequestSummary> {
    summary.requests.iter().filter(|request| request.is_lost).take(NARRATED_DETAILS_MAX)
}

/// The event in which a client gets the reply to a write.
fn acknowledgement_event(write: &RequestSummary, run: &dyn SimulatedRun) -> Option<u32> {
    let (trace, at, id) = (run.trace(), write.ended_at()?, write.operation.command.request);
    let is_own = &mut |_, record: &Record| matches!(record.detail(), RecordDetail::Return { request, .. } if request == id);
    Some(trace.event_of(trace.last(0..trace.after(at), &RecordFilter::of(&[RecordKind::Return]), is_own)?))
}

fn is_narrated(record: &Record, run: &dyn SimulatedRun) -> bool {
    view::has_caption(record, run) && run.trace().notice(record, run.spec()) > NoticeLevel::Routine
}

/// Returns the event's most notable narrated record, or otherwise its last record, together with the record's index.
fn most_notable_record_of_event(event: u32, run: &dyn SimulatedRun) -> Option<(usize, &Record)> {
    let trace = run.trace();
    let records = (trace.records_until(event.checked_sub(1)?)..).zip(trace.event(event));
    records.max_by_key(|(_, record)| is_narrated(record, run).then(|| trace.notice(record, run.spec())))
}

/// Adds the consequences of an event to the caption of the record at an index, if that is the event's main record.
pub(super) fn extend_caption(
    caption: &mut Caption,
    index: usize,
    scenario: &Scenario,
    run: &dyn SimulatedRun,
    lang: Lang,
) {
    let (Some(summary), event) = (RunSummary::if_finished(run), run.trace().event_of(index)) else { return };
    let Some((_, record)) = most_notable_record_of_event(event, run).filter(|(main, _)| *main == index)
    else {
        return;
    };
    let (mut text, mut details) = (Vec::new(), Vec::new());
    for outage in narrated_outages(&summary) {
        if let Some(phase) = narrated_outage_phases(outage).iter().find(|phase| phase.from.1 == event) {
            let (writes, cause) =
                (describe_affected_writes(outage, run, lang), outage::cause(phase.cause, lang));
            text.push(match phase.from.0 == outage.start_time() {
                true if phase.cause == OutageCause::Other => said!(lang, "{writes} are unavailable.", writes),
                true => said!(lang, "{writes} are unavailable because {cause}.", writes, cause),
                false => {
                    said!(lang, "{writes} are still unavailable, this time because {cause}.", writes, cause)
                }
            });
            details.push(match outage.end_event {
                Some(_) => said!(lang, "The outage lasts {ms} ms.", ms = outage_duration_ms(outage)),
                None => said!(lang, "The outage lasts until the end of the run."),
            });
            // An outage that never ends is explained in the final caption instead.
            let reason = outage.end_event.and_then(|_| outage_reason(scenario, run, phase.from.0));
            details.extend(reason.filter(|own| own.adds_to_cause).map(|reason| reason.sentence(lang)));
        } else if outage.end_event == Some(event) {
            text.push(describe_recovery(outage, run, lang));
        }
    }
    let lost = narrated_lost_writes(&summary).filter(|write| {
        write.ended_at() == Some(record.at()) && acknowledgement_event(write, run) == Some(event)
    });
    for value in lost.filter_map(|write| write.operation.command.op.value()) {
        text.push(said!(lang, "The write of “{value}” is acknowledged to the client.", value));
    }
    if text.is_empty() {
        details.extend(explain_tolerated_fault(&summary, event, run, lang));
    }
    if is_narrated(record, run) || text.is_empty() {
        text.insert(0, std::mem::take(&mut caption.text));
        details.extend(describe_later_repeats(index, record, run, lang));
    } else {
        caption.small.clear();
    }
    caption.text = text.join(lang.marks().space);
    let parts = [details.join(lang.marks().space), std::mem::take(&mut caption.small)];
    caption.small = parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" · ");
}

/// Explains why writes continue if the event starts a fault that causes no outage.
fn explain_tolerated_fault(
    summary: &RunSummary,
    event: u32,
    run: &dyn SimulatedRun,
    lang: Lang,
) -> Option<String> {
    let RecordDetail::Fault { which, opens: true } = run.trace().event(event).first()?.detail() else {
        return None;
    };
    let fault = &run.faults()[which];
    if summary.outages.iter().any(|outage| outage.covers(fault.from)) {
        return None;
    }
    if fault.kind.degrades_links() {
        let mut affected = summary.requests.iter().filter(|one| {
            one.ended_at().is_none_or(|at| at > fault.from)
                && fault.until.is_none_or(|until| one.operation.called < until)
        });
        let longest =
            affected.clone().map(|one| one.ended_at().unwrap_or(summary.end) - one.operation.called).max()?;
        let is_harmless =
            summary.verdict.findings.is_empty() && !affected.any(RequestSummary::is_rejected_or_timed_out);
        return is_harmless.then(|| {
            said!(
                lang,
                "No request waits longer than {ms} ms, so none times out.",
                ms = longest.as_ms().ceil()
            )
        });
    }
    let now = Connectivity::at_time(run, !summary.leaders.is_empty(), fault.from);
    let before = now.clone().without_fault(which);
    if let Some(((votes, needed, total), (earlier, ..))) = now.vote_margin().zip(before.vote_margin()) {
        return (votes < earlier).then(|| sentence(votes::margin(votes, needed, total, lang), lang));
    }
    let missing = before.available_servers(&summary.shards).minus(now.available_servers(&summary.shards));
    let [(node, _)] = now.writable_nodes()[..] else { return None };
    let nodes = wording::listed_with_and(missing, lang);
    (!missing.is_empty()).then(|| said!(lang, "{node} can acknowledge writes without {nodes}.", node, nodes))
}

/// Returns a note such as "Similar steps occur 5 more times" if `record` is the last firing of its protocol rule
/// that gets a caption.
fn describe_later_repeats(
    index: usize,
    record: &Record,
    run: &dyn SimulatedRun,
    lang: Lang,
) -> Option<String> {
    let filter = RecordFilter::of(&[]).and(RecordKind::Because, record.rule()?.code);
    let count = |range, most: usize| {
        let mut count = 0;
        run.trace().first(range, &filter, &mut |_, _| {
            count += 1;
            count >= most
        });
        count
    };
    match (count(0..index + 1, NARRATIONS_PER_EVENT_KIND as usize + 1) == NARRATIONS_PER_EVENT_KIND as usize)
        .then(|| count(index + 1..usize::MAX, COUNTED_REPEATS_MAX))?
    {
        0 => None,
        1 => Some(said!(lang, "A similar step occurs once more.")),
        COUNTED_REPEATS_MAX => Some(said!(lang, "Similar steps occur many more times.")),
        count => Some(said!(lang, "Similar steps occur {count} more times.", count)),
    }
}

/// Extends the final caption with lost writes, violated properties and whether the cluster is stuck.
pub(super) fn extend_final_caption(
    caption: &mut Caption,
    scenario: &Scenario,
    run: &dyn SimulatedRun,
    lang: Lang,
) {
    let Some(summary) = RunSummary::if_finished(run) else { return };
    let (lost, mut sentences) = (summary.lost_values(), vec![std::mem::take(&mut caption.text)]);
    sentences.extend(
        (!lost.is_empty()).then(|| sentence(wording::lost_writes(&lost, LISTED_LOST_WRITES_MAX, lang), lang)),
    );
    let (findings, faults) = (&summary.verdict.findings, run.faults());
    let is_unsafe = findings.iter().any(|finding| matches!(finding, Finding::Violated(..)));
    sentences.extend(is_unsafe.then(|| said!(lang, "A safety property has been violated.")));
    if !summary.can_detect_lost_writes
        && faults.iter().any(|fault| matches!(fault.kind, FaultKind::Crash { amnesia: true, .. }))
    {
        sentences.push(said!(
            lang,
            "For this protocol, Quorate does not check whether losing a disk caused a write to be lost."
        ));
    }
    // A slow cluster can make requests time out without having an outage.
    let count = summary.requests.iter().filter(|request| request.first_timeout_at.is_some()).count();
    if count > 1 && summary.outages.is_empty() {
        sentences.push(said!(lang, "{count} requests did not get a reply in time.", count));
    }
    let ends_in_outage = summary.ends_in_outage();
    sentences.extend(match summary.service {
        ServiceStatus::Stuck => Some(verdict::sentence(Finding::NoService).get(lang).to_owned()),
        _ if summary.is_stuck() => Some(said!(
            lang,
            "The cluster did not make the required progress in time, so the run is reported as stuck."
        )),
        _ if findings.iter().any(|finding| matches!(finding, Finding::CutShort(_))) => {
            Some(said!(lang, "The simulation stopped early because the run became too large."))
        }
        ServiceStatus::Undecided => Some(verdict::sentence(Finding::ServiceUndecided).get(lang).to_owned()),
        ServiceStatus::Serving if ends_in_outage => Some(match summary.recovery_time {
            Some(time) => said!(
                lang,
                "The cluster is not stuck. If the run continued, a write would succeed again within {time}.",
                time = wording::duration(time, lang)
            ),
            None => {
                said!(lang, "The cluster is not stuck. If the run continued, a write would succeed again.")
            }
        }),
        ServiceStatus::Serving if summary.verdict.failure().is_none() && !faults.is_empty() => {
            Some(said!(lang, "The cluster is not stuck."))
        }
        ServiceStatus::Serving | ServiceStatus::Untested => None,
    });
    caption.text = sentences.join(lang.marks().space);
    let cause = outage_reason(scenario, run, summary.end).map(|reason| reason.sentence(lang));
    // Averaging protocols, and protocols that have already decided, accept no writes and therefore have no outages.
    let missed = || Some(run.stuck().last().filter(|_| summary.is_stuck())?.witness.sentence(lang));
    // Omit the cause if the scenario has goals, because their results are narrated without technical terms.
    caption.small = cause.or_else(missed).filter(|_| scenario.goals().next().is_none()).unwrap_or_default();
    if summary.verdict.failure().is_some() {
        caption.mood = CaptionKind::Broken;
    }
}
