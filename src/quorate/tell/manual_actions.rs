//! Narrates manual actions, such as dropping a message, firing a timer or sending a client request.

use super::{NarrationStep, NarrationSubject};
use crate::model::{Lang, Span, Time, Value, said};
use crate::scenario::TOLD_MAX;
use crate::sim::{
    LossReason, ManualAction, MessageName, MessageSelector, Record, RecordDetail, RecordFilter, RecordKind,
    SimulatedRun, TimerNoEffectReason,
};
use crate::view::names;

/// The maximum number of manual actions that are narrated.
const NARRATED_ACTIONS_MAX: usize = 100;

/// Returns narration steps for the given manual actions, skipping those that leave no record in the run.
pub(super) fn narration_steps(actions: &[ManualAction], run: &dyn SimulatedRun) -> Vec<NarrationStep> {
    let trace = run.trace();
    let mut records: Vec<usize> = Vec::new();
    for record in
        actions.iter().take(NARRATED_ACTIONS_MAX).filter_map(|action| record_index_for_action(action, run))
    {
        records.extend(Some(record).filter(|record| !records.contains(record)));
    }
    records.into_iter().map(|index| NarrationStep::at_record(trace, index, NarrationSubject::Plain)).collect()
}

fn targeted_message(action: &ManualAction, run: &dyn SimulatedRun) -> Option<MessageName> {
    match action.message()? {
        MessageSelector::Named(name) => Some(name),
        MessageSelector::Numbered(number) => run.trace().numbered(number, run.spec()),
    }
}

/// Returns the index of the trace record at which an action is narrated. This is the loss of a dropped message, the
/// sending of any other message, the timer action or the client request.
fn record_index_for_action(action: &ManualAction, run: &dyn SimulatedRun) -> Option<usize> {
    let (trace, name) = (run.trace(), targeted_message(action, run));
    let from = |at: Time| trace.records().partition_point(|record| record.at() < at);
    let (filter, from) = match *action {
        ManualAction::Drop { .. } => {
            (RecordFilter::of(&[]).and(RecordKind::Vanish, LossReason::Hand as u8).at(name?.to), 0)
        }
        ManualAction::Deliver { .. }
        | ManualAction::Hold { .. }
        | ManualAction::Delay { .. }
        | ManualAction::Duplicate { .. } => (RecordFilter::of(&[RecordKind::Send]).at(name?.from), 0),
        ManualAction::Timeout { node, at, .. } | ManualAction::PutOff { node, at, .. } => {
            (RecordFilter::of(&[RecordKind::Hand]).at(node), from(at))
        }
        ManualAction::Propose { node, at, .. } => (RecordFilter::of(&[RecordKind::Call]).at(node), from(at)),
    };
    let is_match = &mut |_, record: &Record| match (*action, record.detail()) {
        (ManualAction::Propose { op, .. }, RecordDetail::Call { command, .. }) => {
            command.op == op || op.value() == Some(Value::NEXT)
        }
        _ => trace.message(record, run.spec()) == name,
    };
    trace.first(from..if name.is_some() { usize::MAX } else { from + TOLD_MAX }, &filter, is_match)
}

/// Describes the manual action on a message or timer that the record shows, if any.
pub(super) fn describe_action(record: &Record, run: &dyn SimulatedRun, lang: Lang) -> Option<String> {
    let (trace, spec, me) = (run.trace(), run.spec(), record.node);
    let ms = |span: Span| span.as_ms();
    if let RecordDetail::Hand { timer, put_off, in_vain } = record.detail() {
        let timer = spec.timers.get(usize::from(timer))?.label;
        return Some(match in_vain {
            Some(TimerNoEffectReason::Paused | TimerNoEffectReason::Down) => said!(
                lang,
                "A manual action on {me}’s timer “{timer}” has no effect, because {me} is not running.",
                me,
                timer
            ),
            Some(TimerNoEffectReason::Idle) => said!(
                lang,
                "A manual action on {me}’s timer “{timer}” has no effect, because the timer is not running.",
                me,
                timer
            ),
            None if put_off == Span(0) => said!(lang, "{me}’s timer “{timer}” is fired manually.", me, timer),
            None => {
                said!(lang, "{me}’s timer “{timer}” is postponed by {ms} ms.", me, timer, ms = ms(put_off))
            }
        });
    }
    let name = trace.message(record, spec)?;
    let kind = names::message_type_name(spec, &trace.sending(record).unwrap_or(record).sends()?);
    let message = said!(lang, "The {kind} message from {from} to {to}", kind, from = name.from, to = name.to);
    if matches!(record.detail(), RecordDetail::Vanish { why: LossReason::Hand, .. }) {
        return Some(said!(lang, "{message} is dropped.", message));
    }
    let actions = run
        .plan()
        .manual_actions
        .iter()
        .filter(|action| record.kind == RecordKind::Send && targeted_message(action, run) == Some(name));
    let is_own = &mut |_, other: &Record| trace.message(other, spec) == Some(name);
    let ends = RecordFilter::of(&[RecordKind::Arrive, RecordKind::Vanish]).at(name.to);
    let from = trace.records().partition_point(|other| other.at() < record.at());
    let end = actions.clone().next().and_then(|_| trace.first(from..usize::MAX, &ends, is_own));
    let end = end.map(|end| trace.records()[end].at());
    let sentences = actions.filter_map(|action| {
        let message = &*message;
        Some(match *action {
            ManualAction::Deliver { at, .. } | ManualAction::Hold { at, .. }
                if end.is_some_and(|end| end < at) =>
            {
                said!(
                    lang,
                    "{message} is no longer in flight at {ms} ms, so a manual action on it has no effect.",
                    message,
                    ms = at.as_ms()
                )
            }
            ManualAction::Deliver { .. } => {
                said!(lang, "{message} is delivered manually at {ms} ms.", message, ms = end?.as_ms())
            }
            ManualAction::Hold { until: Some(until), .. } if end.is_none_or(|end| end >= until) => {
                said!(lang, "{message} is held back until {ms} ms.", message, ms = until.as_ms())
            }
            ManualAction::Hold { .. } => {
                said!(lang, "{message} is held back.", message)
            }
            ManualAction::Delay { by, .. } => {
                said!(lang, "{message} is delayed by {ms} ms.", message, ms = ms(by))
            }
            ManualAction::Duplicate { by, .. } => {
                said!(
                    lang,
                    "{message} is duplicated, and the copy takes {ms} ms longer.",
                    message,
                    ms = ms(by)
                )
            }
            ManualAction::Drop { .. }
            | ManualAction::Timeout { .. }
            | ManualAction::PutOff { .. }
            | ManualAction::Propose { .. } => return None,
        })
    });
    sentences.reduce(|one, other| one + lang.marks().space + &other)
}
