//! Narrates a short test run of a script step by step. Scripts do not report which rules they apply, so the
//! narration describes their replies instead.

use super::{NarrationStep, NarrationSubject, violation_steps};
use crate::model::{Lang, MessageTone, NoticeLevel, Outcome, Time, said};
use crate::scenario::Scenario;
use crate::sim::{Record, RecordDetail, RecordKind, SimulatedRun};
use crate::view::{self, Caption};

/// The maximum number of events in a script's test run that is still narrated event by event. `NARRATION_STEPS_MAX`
/// limits the number of captions before the violation.
const EVENTS_MAX: u32 = 300;
const NARRATION_STEPS_MAX: usize = 40;

/// Returns the narration steps from the event `first` up to the first violation. Returns `None` unless this is a
/// short run of a script that has a violation or claims.
pub(super) fn script_test_steps(
    scenario: &Scenario,
    run: &dyn SimulatedRun,
    first: u32,
) -> Option<Vec<NarrationStep>> {
    let trace = run.trace();
    let violated = run.violations().first().map(|violation| violation.event);
    let is_test = scenario.script().is_some() && (violated.is_some() || !scenario.claims.is_empty());
    if !is_test || scenario.start > Time(0) || trace.events() > EVENTS_MAX {
        return None;
    }
    let collect_steps =
        |skipped_tones: &[MessageTone]| {
            let mut stops = Vec::new();
            for event in 1..=violated.unwrap_or(trace.events()) {
                let records = trace.event(event);
                for (record, place) in records.iter().zip(trace.records_until(event - 1)..) {
                    stops.extend(narration_kind(run, records, record, skipped_tones).map(|said| {
                        NarrationStep { at: record.at(), event: event.max(first), said: said(place) }
                    }));
                }
            }
            Some(stops).filter(|stops| stops.len() <= NARRATION_STEPS_MAX)
        };
    // A rejection cannot cause a violation, but it may explain a lack of progress.
    let with_refusals = violated.is_none().then(|| collect_steps(&[MessageTone::Routine])).flatten();
    let mut stops = with_refusals.or_else(|| collect_steps(&[MessageTone::Routine, MessageTone::No]))?;
    stops.extend(violation_steps(run).map(|stop| NarrationStep { event: stop.event.max(first), ..stop }));
    stops.extend(violated.is_none().then(|| NarrationStep {
        at: run.end(),
        event: trace.events(),
        said: NarrationSubject::End,
    }));
    Some(stops)
}

/// Returns the constructor for a record's narration step, or `None` if the record is not narrated.
fn narration_kind(
    run: &dyn SimulatedRun,
    event: &[Record],
    record: &Record,
    skipped_tones: &[MessageTone],
) -> Option<fn(usize) -> NarrationSubject> {
    let (trace, spec) = (run.trace(), run.spec());
    let tone = |record| Some(spec.messages.get(usize::from(trace.sending(record)?.sends()?.code))?.tone);
    let is_plain = if record.kind == RecordKind::Send {
        // Only narrate replies. Skip broadcasts, routine messages and duplicates.
        let is_original = |record| trace.message(record, spec).is_some_and(|name| !name.copy);
        let mut sent = event.iter().filter(|other| other.kind == RecordKind::Send);
        is_original(record)
            && sent.all(|other| other.peer == record.peer)
            && event.iter().all(|other| tone(other).is_none_or(|tone| !skipped_tones.contains(&tone)))
    } else if record.kind == RecordKind::Arrive {
        event.iter().any(Record::leads)
    } else if let RecordDetail::Return { outcome, .. } = record.detail() {
        outcome == Outcome::Differs || super::plain::is_narrated_reply(outcome)
    } else {
        record.kind == RecordKind::Call
            || record.decides().is_some_and(|(_, command)| command.op.value().is_some())
    };
    if is_plain {
        return Some(NarrationSubject::Plain);
    }
    (view::has_caption(record, run) && trace.notice(record, spec) == NoticeLevel::Notable)
        .then_some(NarrationSubject::Record)
}

/// Returns the caption for a decision, or for sending or receiving a message. The message body appears below the text.
pub(super) fn script_step_caption(record: &Record, run: &dyn SimulatedRun, lang: Lang) -> Option<Caption> {
    let (trace, me, peer) = (run.trace(), record.node, record.peer);
    if let Some((_, command)) = record.decides() {
        return Some(Caption {
            text: said!(lang, "{me} marks “{op}” as decided.", me, op = command.op),
            ..Caption::default()
        });
    }
    let body = trace.sending(record).filter(|_| record.kind != RecordKind::Vanish)?.sends()?;
    let message = run.spec().messages.get(usize::from(body.code))?.label;
    let text = if record.kind == RecordKind::Send {
        said!(lang, "{me} sends “{message}” to {peer}.", me, message, peer)
    } else if trace.message(record, run.spec())?.copy {
        said!(
            lang,
            "{me} receives “{message}” from {peer}. The network duplicated this message.",
            me,
            message,
            peer
        )
    } else {
        said!(lang, "{me} receives “{message}” from {peer}.", me, message, peer)
    };
    Some(Caption {
        text,
        small: body.quote().as_deref().unwrap_or_default().to_owned(),
        ..Caption::default()
    })
}
