//! Narrates manual actions, such as dropping a message, firing a timer or sending a client request.

use super::{Said, Stop};
use crate::model::{Lang, Span, Time, said};
use crate::scenario::TOLD_MAX;
use crate::sim::{Cluster, Detail, Intervention, Kind, Loss, MessageName, Record, Sieve, Vain, Which};
use crate::view::names;

/// The maximum number of manual actions that are narrated.
const ACTS_MAX: usize = 100;

/// Returns narration steps for the given manual actions, skipping those that leave no record in the run.
pub(super) fn stops(acts: &[Intervention], run: &dyn Cluster) -> Vec<Stop> {
    let trace = run.trace();
    let mut records: Vec<usize> = Vec::new();
    for record in acts.iter().take(ACTS_MAX).filter_map(|act| record_of(act, run)) {
        records.extend(Some(record).filter(|record| !records.contains(record)));
    }
    let stop = |index: usize| Stop {
        at: trace.records()[index].at(),
        event: trace.event_of(index),
        said: Said::Plain(index),
    };
    records.into_iter().map(stop).collect()
}

fn message_of(act: &Intervention, run: &dyn Cluster) -> Option<MessageName> {
    match act.message()? {
        Which::Named(name) => Some(name),
        Which::Numbered(number) => run.trace().numbered(number, run.spec()),
    }
}

/// Returns the index of the trace record at which an action is narrated. This is the loss of a dropped message, the
/// sending of any other message, the timer action or the client request.
fn record_of(act: &Intervention, run: &dyn Cluster) -> Option<usize> {
    let (trace, name) = (run.trace(), message_of(act, run));
    let from = |at: Time| trace.records().partition_point(|record| record.at() < at);
    let (sieve, from) = match *act {
        Intervention::Drop { .. } => (Sieve::of(&[]).and(Kind::Vanish, Loss::Hand as u8).at(name?.to), 0),
        Intervention::Deliver { .. }
        | Intervention::Hold { .. }
        | Intervention::Delay { .. }
        | Intervention::Duplicate { .. } => (Sieve::of(&[Kind::Send]).at(name?.from), 0),
        Intervention::Timeout { node, at, .. } | Intervention::PutOff { node, at, .. } => {
            (Sieve::of(&[Kind::Hand]).at(node), from(at))
        }
        Intervention::Propose { node, at, .. } => (Sieve::of(&[Kind::Call]).at(node), from(at)),
    };
    let is_it = &mut |_, record: &Record| match (*act, record.detail()) {
        (Intervention::Propose { op, .. }, Detail::Call { command, .. }) => command.op == op,
        _ => trace.message(record, run.spec()) == name,
    };
    trace.first(from..if name.is_some() { usize::MAX } else { from + TOLD_MAX }, &sieve, is_it)
}

/// Describes the manual action on a message or timer that the record shows, if any.
pub(super) fn sentence(record: &Record, run: &dyn Cluster, lang: Lang) -> Option<String> {
    let (trace, spec, me) = (run.trace(), run.spec(), record.node);
    let ms = |span: Span| span.as_ms();
    if let Detail::Hand { timer, put_off, in_vain } = record.detail() {
        let timer = spec.timers.get(usize::from(timer))?.label;
        return Some(match in_vain {
            Some(Vain::Paused | Vain::Down) => said!(
                lang,
                "A manual action on {me}’s timer “{timer}” has no effect, because {me} is not running.",
                me,
                timer
            ),
            Some(Vain::Idle) => said!(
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
    let kind = names::message_word(spec, &trace.sending(record).unwrap_or(record).sends()?);
    let message = said!(lang, "The {kind} message from {from} to {to}", kind, from = name.from, to = name.to);
    if matches!(record.detail(), Detail::Vanish { why: Loss::Hand, .. }) {
        return Some(said!(lang, "{message} is dropped.", message));
    }
    let acts = run
        .plan()
        .interventions
        .iter()
        .filter(|act| record.kind == Kind::Send && message_of(act, run) == Some(name));
    let is_own = &mut |_, other: &Record| trace.message(other, spec) == Some(name);
    let ends = Sieve::of(&[Kind::Arrive, Kind::Vanish]).at(name.to);
    let from = trace.records().partition_point(|other| other.at() < record.at());
    let end = acts.clone().next().and_then(|_| trace.first(from..usize::MAX, &ends, is_own));
    let end = end.map(|end| trace.records()[end].at());
    let sentences = acts.filter_map(|act| {
        let message = &*message;
        Some(match *act {
            Intervention::Deliver { at, .. } | Intervention::Hold { at, .. }
                if end.is_some_and(|end| end < at) =>
            {
                said!(
                    lang,
                    "{message} is no longer in flight at {ms} ms, so a manual action on it has no effect.",
                    message,
                    ms = at.as_ms()
                )
            }
            Intervention::Deliver { .. } => {
                said!(lang, "{message} is delivered manually at {ms} ms.", message, ms = end?.as_ms())
            }
            Intervention::Hold { until: Some(until), .. } if end.is_none_or(|end| end >= until) => {
                said!(lang, "{message} is held back until {ms} ms.", message, ms = until.as_ms())
            }
            Intervention::Hold { .. } => {
                said!(lang, "{message} is held back.", message)
            }
            Intervention::Delay { by, .. } => {
                said!(lang, "{message} is delayed by {ms} ms.", message, ms = ms(by))
            }
            Intervention::Duplicate { by, .. } => {
                said!(
                    lang,
                    "{message} is duplicated, and the copy takes {ms} ms longer.",
                    message,
                    ms = ms(by)
                )
            }
            Intervention::Drop { .. }
            | Intervention::Timeout { .. }
            | Intervention::PutOff { .. }
            | Intervention::Propose { .. } => return None,
        })
    });
    sentences.reduce(|one, other| one + lang.marks().space + &other)
}
