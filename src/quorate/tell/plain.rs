//! Narrates a run in non-technical language, covering faults, leader changes and replies to clients. This narration
//! is for readers who edited the run to reach a goal.

use super::{FAULT_RECORD_KINDS, NarrationStep, NarrationSubject, role_before, role_rank};
use crate::model::{Lang, NodeId, Outcome, Spec, said};
use crate::scenario::TOLD_MAX;
use crate::sim::{LossReason, Record, RecordDetail, RecordFilter, RecordKind, SimulatedRun};
use crate::view::{self, names};

/// The minimum rank of a prominent role, such as leader or lock holder.
const PROMINENT_RANK_MIN: u8 = 2;
/// The maximum number of changes to a prominent role that are narrated.
pub(super) const ROLE_CHANGES_MAX: usize = 100;

/// Returns the non-technical narration steps after the event `first`, followed by the end of the run. The steps
/// include only the first client reply after each change, the first randomly lost message, the first manually
/// dropped message, and the first [`ROLE_CHANGES_MAX`] role changes.
pub(super) fn plain_language_steps(run: &dyn SimulatedRun, first: u32) -> Vec<NarrationStep> {
    let trace = run.trace();
    let (mut roles, mut is_reply_narrated) = (0, false);
    let mut unnarrated_losses = vec![LossReason::Chance, LossReason::Hand];
    let mut stops: Vec<NarrationStep> = Vec::new();
    // Much older records do not affect which events are worth narrating.
    let mut from = trace.records_until(first).saturating_sub(TOLD_MAX);
    let faults = RecordFilter::of(&FAULT_RECORD_KINDS);
    let changes = with_prominent_roles(faults, run.spec());
    loop {
        let filter = if roles < ROLE_CHANGES_MAX { changes } else { faults };
        let filter = if is_reply_narrated { filter } else { filter.and(RecordKind::Return, 0) };
        let filter =
            unnarrated_losses.iter().fold(filter, |filter, loss| filter.and(RecordKind::Vanish, *loss as u8));
        let is_notable = &mut |place, record: &Record| match record.detail() {
            RecordDetail::Role { .. } => {
                role_rank(run.spec(), record) >= PROMINENT_RANK_MIN
                    && prominent_role_before(run, record.node, place).is_none()
            }
            RecordDetail::Boot => record.at().0 > 0,
            RecordDetail::Crash { .. } | RecordDetail::Pause | RecordDetail::Resume => true,
            RecordDetail::Fault { .. } | RecordDetail::Change { .. } => view::has_caption(record, run),
            RecordDetail::Return { outcome, .. } => !is_reply_narrated && is_narrated_reply(outcome),
            // Skip messages lost to a cut link or a crash, because that fault has already been narrated.
            RecordDetail::Vanish { why, .. } => {
                let place = unnarrated_losses.iter().position(|loss| *loss == why);
                place.map(|place| unnarrated_losses.remove(place)).is_some()
            }
            RecordDetail::Send { .. }
            | RecordDetail::Arrive { .. }
            | RecordDetail::Timer { .. }
            | RecordDetail::Because { .. }
            | RecordDetail::Decide { .. }
            | RecordDetail::Written
            | RecordDetail::Call { .. }
            | RecordDetail::LostRequest { .. }
            | RecordDetail::LostAnswer { .. }
            | RecordDetail::Hand { .. }
            | RecordDetail::Level { .. } => false,
        };
        let Some(place) = trace.first(from..usize::MAX, &filter, is_notable) else { break };
        let record = &trace.records()[place];
        from = place + 1;
        is_reply_narrated = record.kind == RecordKind::Return;
        let event = trace.event_of(place);
        if event > first && stops.last().is_none_or(|stop| stop.event != event) {
            stops.push(NarrationStep { at: record.at(), event, said: NarrationSubject::Plain(place) });
            roles += usize::from(record.kind == RecordKind::Role);
        }
    }
    let at = run.end();
    stops.push(NarrationStep { at, event: trace.events_until(at), said: NarrationSubject::End });
    stops
}

/// Extends a filter to also match records in which a node takes a prominent role.
fn with_prominent_roles(filter: RecordFilter, spec: &Spec) -> RecordFilter {
    let roles = spec.roles.iter().zip(0..=u8::MAX).filter(|(role, _)| role.rank >= PROMINENT_RANK_MIN);
    roles.fold(filter, |filter, (_, code)| filter.and(RecordKind::Role, code))
}

/// Returns the prominent role, if any, that a node has just before the given trace index.
fn prominent_role_before(run: &dyn SimulatedRun, node: NodeId, place: usize) -> Option<u8> {
    role_before(run.trace(), node, place)
        .filter(|record| role_rank(run.spec(), record) >= PROMINENT_RANK_MIN)?
        .role()
}

/// Returns whether a client reply is worth narrating, which is true of successes and rejections.
pub(super) fn is_narrated_reply(outcome: Outcome) -> bool {
    outcome.is_yes() || outcome == Outcome::Refused
}

/// Describes a client request or reply, or returns `None` if the client has no name.
pub(super) fn describe_named_client_record(
    record: &Record,
    scenario: &crate::scenario::Scenario,
    run: &dyn SimulatedRun,
    lang: Lang,
) -> Option<String> {
    let (me, detail) = (record.node, record.detail());
    let id = |client| scenario.client_name(client).map(|_| format!("c{}", client.0 + 1));
    if let RecordDetail::Call { command, .. } = detail {
        let (client, task) = (id(command.request.client)?, command.op.verb_phrase(run.literals(), lang));
        return Some(said!(lang, "{client} asks {me} to {task}.", client, me, task));
    }
    let RecordDetail::Return { request, outcome, .. } = detail else { return None };
    let (client, told) = (id(request.client)?, view::reply_label(outcome, lang));
    Some(said!(lang, "{me} replies “{told}” to {client}.", me, told, client))
}

/// Describes a trace record in one non-technical sentence.
pub(super) fn describe_record(record: &Record, run: &dyn SimulatedRun, lang: Lang) -> String {
    let me = record.node;
    match record.detail() {
        RecordDetail::Role { role, .. } => {
            let role = run.spec().roles.get(usize::from(role)).map_or("?", |role| role.name.get(lang));
            said!(lang, "{me} changes its state to “{role}”.", me, role = names::mid_sentence_case(role))
        }
        RecordDetail::Return { outcome: Outcome::Value(None), .. } => {
            said!(lang, "{me} tells a client that there is no value.", me)
        }
        RecordDetail::Return { outcome: Outcome::Differs, .. } => {
            said!(lang, "{me} rejects a client’s compare-and-set.", me)
        }
        RecordDetail::Return { outcome, .. } => {
            let told =
                run.literals().format_read_value(outcome).unwrap_or_else(|| view::reply_label(outcome, lang));
            said!(lang, "{me} replies “{told}” to a client.", me, told)
        }
        RecordDetail::Crash { .. } => said!(lang, "{me} is down.", me),
        RecordDetail::Vanish { .. } => {
            said!(lang, "A message from {peer} to {me} is lost.", peer = record.peer, me)
        }
        RecordDetail::Boot => said!(lang, "{me} is back up.", me),
        RecordDetail::Call { command, .. } => {
            said!(
                lang,
                "A client asks {me} to {task}.",
                me,
                task = command.op.verb_phrase(run.literals(), lang)
            )
        }
        RecordDetail::Send { .. }
        | RecordDetail::Arrive { .. }
        | RecordDetail::Timer { .. }
        | RecordDetail::Because { .. }
        | RecordDetail::Decide { .. }
        | RecordDetail::Written
        | RecordDetail::Pause
        | RecordDetail::Resume
        | RecordDetail::Fault { .. }
        | RecordDetail::LostRequest { .. }
        | RecordDetail::LostAnswer { .. }
        | RecordDetail::Hand { .. }
        | RecordDetail::Level { .. }
        | RecordDetail::Change { .. } => view::record_caption(record, run, lang).text,
    }
}
