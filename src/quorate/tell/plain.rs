//! Narrates a run in non-technical language, covering faults, leader changes and replies to clients. This narration
//! is for readers who edited the run to reach a goal.

use super::{Said, Stop, rank, role_before};
use crate::model::{Lang, NodeId, Outcome, Spec, said};
use crate::scenario::TOLD_MAX;
use crate::sim::{Cluster, Detail, Kind, Loss, Record, Sieve};
use crate::view::{self, names};

/// The minimum rank of a prominent role, such as leader or lock holder.
const FIRST_RANK: u8 = 2;
/// The maximum number of changes to a prominent role that are narrated.
pub(super) const ROLES_MAX: usize = 100;

/// Returns the non-technical narration steps after the event `first`, followed by the end of the run. The steps
/// include only the first client reply after each change, the first randomly lost message, the first manually
/// dropped message, and the first [`ROLE_CHANGES_MAX`] role changes.
pub(super) fn plain(run: &dyn Cluster, first: u32) -> Vec<Stop> {
    let trace = run.trace();
    let (mut roles, mut is_heard) = (0, false);
    let mut untold = vec![Loss::Chance, Loss::Hand];
    let mut stops: Vec<Stop> = Vec::new();
    // Much older records do not affect which events are worth narrating.
    let mut from = trace.records_until(first).saturating_sub(TOLD_MAX);
    let faults = Sieve::of(&[Kind::Crash, Kind::Boot, Kind::Pause, Kind::Resume, Kind::Fault, Kind::Change]);
    let changes = and_first_ranks(faults, run.spec());
    loop {
        let sieve = if roles < ROLES_MAX { changes } else { faults };
        let sieve = if is_heard { sieve } else { sieve.and(Kind::Return, 0) };
        let sieve = untold.iter().fold(sieve, |sieve, loss| sieve.and(Kind::Vanish, *loss as u8));
        let is_news = &mut |place, record: &Record| match record.detail() {
            Detail::Role { .. } => {
                rank(run.spec(), record) >= FIRST_RANK && held(run, record.node, place).is_none()
            }
            Detail::Boot => record.at().0 > 0,
            Detail::Crash { .. } | Detail::Pause | Detail::Resume => true,
            Detail::Fault { .. } | Detail::Change { .. } => view::has_sentence(record, run),
            Detail::Return { outcome, .. } => !is_heard && is_plain(outcome),
            // Skip messages lost to a cut link or a crash, because that fault has already been narrated.
            Detail::Vanish { why, .. } => {
                let place = untold.iter().position(|loss| *loss == why);
                place.map(|place| untold.remove(place)).is_some()
            }
            Detail::Send { .. }
            | Detail::Arrive { .. }
            | Detail::Timer { .. }
            | Detail::Because { .. }
            | Detail::Decide { .. }
            | Detail::Written
            | Detail::Call { .. }
            | Detail::LostRequest { .. }
            | Detail::LostAnswer { .. }
            | Detail::Hand { .. }
            | Detail::Level { .. } => false,
        };
        let Some(place) = trace.first(from..usize::MAX, &sieve, is_news) else { break };
        let record = &trace.records()[place];
        from = place + 1;
        is_heard = record.kind == Kind::Return;
        let event = trace.event_of(place);
        if event > first && stops.last().is_none_or(|stop| stop.event != event) {
            stops.push(Stop { at: record.at(), event, said: Said::Plain(place) });
            roles += usize::from(record.kind == Kind::Role);
        }
    }
    let at = run.end();
    stops.push(Stop { at, event: trace.events_until(at), said: Said::End });
    stops
}

/// Extends a filter to also match records in which a node takes a prominent role.
fn and_first_ranks(sieve: Sieve, spec: &Spec) -> Sieve {
    let roles = spec.roles.iter().zip(0..=u8::MAX).filter(|(role, _)| role.rank >= FIRST_RANK);
    roles.fold(sieve, |sieve, (_, code)| sieve.and(Kind::Role, code))
}

/// Returns the prominent role, if any, that a node has just before the given trace index.
fn held(run: &dyn Cluster, node: NodeId, place: usize) -> Option<u8> {
    role_before(run.trace(), node, place).filter(|record| rank(run.spec(), record) >= FIRST_RANK)?.role()
}

/// Returns whether a client reply is worth narrating, which is true of successes and rejections.
pub(super) fn is_plain(outcome: Outcome) -> bool {
    outcome.is_yes() || outcome == Outcome::Refused
}

/// Describes a client request or reply, or returns `None` if the client has no name.
pub(super) fn of_named_client(
    record: &Record,
    scenario: &crate::scenario::Scenario,
    run: &dyn Cluster,
    lang: Lang,
) -> Option<String> {
    let (me, detail) = (record.node, record.detail());
    let id = |client| scenario.client_name(client).map(|_| format!("c{}", client.0 + 1));
    if let Detail::Call { command, .. } = detail {
        let (client, task) = (id(command.request.client)?, command.op.task(run.literals(), lang));
        return Some(said!(lang, "{client} asks {me} to {task}.", client, me, task));
    }
    let Detail::Return { request, outcome, .. } = detail else { return None };
    let (client, told) = (id(request.client)?, view::answer(outcome, lang));
    Some(said!(lang, "{me} replies “{told}” to {client}.", me, told, client))
}

/// Describes a trace record in one non-technical sentence.
pub(super) fn sentence(record: &Record, run: &dyn Cluster, lang: Lang) -> String {
    let me = record.node;
    match record.detail() {
        Detail::Role { role, .. } => {
            let role = run.spec().roles.get(usize::from(role)).map_or("?", |role| role.name.get(lang));
            said!(lang, "{me} changes its state to “{role}”.", me, role = names::within(role))
        }
        Detail::Return { outcome: Outcome::Value(None), .. } => {
            said!(lang, "{me} tells a client that there is no value.", me)
        }
        Detail::Return { outcome: Outcome::Differs, .. } => {
            said!(lang, "{me} rejects a client’s compare-and-set.", me)
        }
        Detail::Return { outcome, .. } => {
            let told = run.literals().found(outcome).unwrap_or_else(|| view::answer(outcome, lang));
            said!(lang, "{me} replies “{told}” to a client.", me, told)
        }
        Detail::Crash { .. } => said!(lang, "{me} is down.", me),
        Detail::Vanish { .. } => {
            said!(lang, "A message from {peer} to {me} is lost.", peer = record.peer, me)
        }
        Detail::Boot => said!(lang, "{me} is back up.", me),
        Detail::Call { command, .. } => {
            said!(lang, "A client asks {me} to {task}.", me, task = command.op.task(run.literals(), lang))
        }
        Detail::Send { .. }
        | Detail::Arrive { .. }
        | Detail::Timer { .. }
        | Detail::Because { .. }
        | Detail::Decide { .. }
        | Detail::Written
        | Detail::Pause
        | Detail::Resume
        | Detail::Fault { .. }
        | Detail::LostRequest { .. }
        | Detail::LostAnswer { .. }
        | Detail::Hand { .. }
        | Detail::Level { .. }
        | Detail::Change { .. } => view::of_record(record, run, lang).text,
    }
}
