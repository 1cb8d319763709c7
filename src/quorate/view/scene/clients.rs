//! The clients in a scene, with their requests and the replies that they receive.

use super::Scene;
use super::wording::SceneFormatter;
use crate::model::{ClientId, NodeId, NodeSet, Op, Outcome, Time, said};
use crate::sim::{Frame, Record, RecordDetail, RecordFilter, RecordKind};
use crate::verdict::is_violating_reply;

/// The maximum number of clients to show.
const CLIENTS_MAX: usize = 4;
/// The maximum number of requests or trace records to scan before and after the playhead when looking for a
/// client's messages.
const SCANNED_RECORDS_MAX: usize = 10_000;

/// Everything that the diagram displays for one client.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SceneClient {
    pub id: ClientId,
    pub name: String,
    /// A description of the client's last request, including the reply if there is one.
    pub status_text: String,
    /// Whether the last request succeeded without violating a property. `None` before the first request, while
    /// waiting, or if the result is routine.
    pub has_succeeded: Option<bool>,
    /// The key used to highlight other occurrences of the value that the client writes.
    pub highlight_keys: String,
    /// The last message that the client sent or received.
    pub last_message: Option<SceneClientMessage>,
    pub next_request: Option<SceneClientMessage>,
    /// The nodes on the client's side of a partition. Empty if the client is not on any side.
    pub partition_side: NodeSet,
    /// The node at whose site the client is drawn.
    pub home_node: Option<NodeId>,
}

/// A message between a client and a node.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SceneClientMessage {
    pub at: Time,
    pub node: NodeId,
    pub text: String,
    pub is_reply: bool,
    pub is_lost: bool,
    /// Whether the message is a reply that violates a property.
    pub is_violation: bool,
}

/// Builds the display state of the clients. If there are too many, keeps those with the most recent requests.
pub(crate) fn build_clients(words: &SceneFormatter, frame: &Frame) -> Vec<SceneClient> {
    let (operations, trace) = (words.run.history().operations(), words.run.trace());
    let asked = operations.partition_point(|operation| operation.called <= frame.at);
    let (past, future) = operations.split_at(asked);
    let near = past.iter().rev().take(SCANNED_RECORDS_MAX).chain(future.iter().take(SCANNED_RECORDS_MAX));
    let planned = (0..words.run.plan().clients.len() as u16).map(ClientId);
    let mut ids: Vec<ClientId> = Vec::new();
    // A change of weights is requested by a client of its own, which would only be in the way once it is done.
    let near = near.filter(|operation| !matches!(operation.command.op, Op::Reweigh { .. }));
    for id in near.map(|operation| operation.command.request.client).chain(planned) {
        if ids.len() < CLIENTS_MAX && !ids.contains(&id) {
            ids.push(id);
        }
    }
    ids.sort_by_cached_key(|id| u64::from(id.0));
    let now = trace.records_until(frame.event);
    let filter = RecordFilter::of(&[RecordKind::Call, RecordKind::Return, RecordKind::Unheard]);
    let client = |id: &ClientId| {
        let is_own = &mut |_, record: &Record| client_message(words, record, *id).is_some();
        let [mut last_message, next_request] = [
            trace.last(now.saturating_sub(SCANNED_RECORDS_MAX)..now, &filter, is_own),
            trace.first(now..now + SCANNED_RECORDS_MAX, &RecordFilter::of(&[RecordKind::Call]), is_own),
        ]
        .map(|place| client_message(words, &trace.records()[place?], *id));
        let operation = past
            .iter()
            .rev()
            .take(SCANNED_RECORDS_MAX)
            .find(|operation| operation.command.request.client == *id);
        // The frame may include only some of the events that share its timestamp.
        let was_just_sent = last_message
            .as_ref()
            .is_some_and(|last_message| !last_message.is_reply && last_message.at == frame.at);
        let answered = |(at, _, outcome): (Time, NodeId, Outcome)| {
            let is_received = at < frame.at
                || at == frame.at && last_message.as_ref().is_some_and(|last_message| last_message.is_reply);
            (is_received && !was_just_sent).then_some(outcome)
        };
        let outcome = operation.and_then(|operation| answered(operation.returned?));
        let is_wrong = outcome.and(operation).is_some_and(|operation| {
            words.run.violations().iter().any(|violation| is_violating_reply(operation, violation))
        });
        // Real workloads have many failed compare-and-sets, so only highlight one that violates a property.
        let is_routine =
            outcome == Some(Outcome::Differs) && !is_wrong && !words.run.literals().keys.is_empty();
        last_message
            .iter_mut()
            .for_each(|last_message| last_message.is_violation = is_wrong && last_message.is_reply);
        SceneClient {
            id: *id,
            name: words.client_name(id.0, ids.len().max(usize::from(id.0) + 1)),
            status_text: operation
                .map(|operation| format_client_status(words, operation.command.op, outcome))
                .unwrap_or_default(),
            has_succeeded: outcome.filter(|_| !is_routine).map(|outcome| outcome.is_yes() && !is_wrong),
            highlight_keys: operation
                .and_then(|one| one.command.op.value())
                .map(|value| value.to_string())
                .unwrap_or_default(),
            last_message,
            next_request,
            partition_side: NodeSet::EMPTY,
            home_node: None,
        }
    };
    ids.iter().map(client).collect()
}

/// Places each client on the same side of a partition as the node at which it is located or, failing that, the node
/// that it contacts. A client that may pick any node has no side. If there are sites, only clients located at a
/// site have a side.
pub(super) fn assign_partition_sides(words: &SceneFormatter, scene: &mut Scene) {
    for client in &mut scene.clients {
        let plan = words.run.plan().clients.get(usize::from(client.id.0));
        let mut node = match plan {
            Some(plan) if plan.local || plan.target.is_none() => plan.target,
            Some(_) | None => {
                client.last_message.as_ref().or(client.next_request.as_ref()).map(|message| message.node)
            }
        };
        if !scene.sites.is_empty() {
            node = node.filter(|_| plan.map_or(!scene.partition_sides.is_empty(), |plan| plan.local));
            client.home_node = node;
        }
        let side = node.and_then(|node| scene.partition_sides.iter().find(|side| side.nodes.contains(node)));
        client.partition_side = side.map(|side| side.nodes).unwrap_or_default();
    }
}

fn format_client_status(words: &SceneFormatter, op: Op, outcome: Option<Outcome>) -> String {
    let (lang, request) = (words.lang, words.request_label(op));
    match (outcome, op.value().map(|value| words.format_value(value))) {
        (None, _) => format!("{request} …"),
        (Some(Outcome::Done), Some(value)) => said!(lang, "wrote {value} ✓", value),
        (Some(outcome), Some(value)) if outcome.found().is_some() => {
            said!(lang, "sent {value}, got {answer}", value, answer = words.reply_label(outcome))
        }
        (Some(outcome), _) if outcome.found().is_some() => {
            said!(lang, "got {value}", value = words.reply_label(outcome))
        }
        (Some(outcome), _) => format!("{request}{}{}", lang.marks().colon, words.reply_label(outcome)),
    }
}

/// The client whose message a record is about.
pub(crate) fn client_of(record: &Record) -> Option<ClientId> {
    let detail = record.detail();
    if let RecordDetail::Call { command, .. } | RecordDetail::LostRequest { command, .. } = detail {
        Some(command.request.client)
    } else if let RecordDetail::Return { request, .. } | RecordDetail::LostAnswer { request, .. } = detail {
        Some(request.client)
    } else {
        None
    }
}

/// Returns the message in a record if it belongs to the client `id`.
fn client_message(words: &SceneFormatter, record: &Record, id: ClientId) -> Option<SceneClientMessage> {
    client_of(record).filter(|client| *client == id)?;
    let (at, node, detail) = (record.at(), record.node, record.detail());
    let is_unheard = record.kind == RecordKind::Unheard;
    let is_violation = false;
    if let RecordDetail::Call { command, .. } | RecordDetail::LostRequest { command, .. } = detail {
        let text = words.request_label(command.op);
        Some(SceneClientMessage { at, node, text, is_reply: false, is_lost: is_unheard, is_violation })
    } else if let RecordDetail::Return { outcome, .. } | RecordDetail::LostAnswer { outcome, .. } = detail {
        // A client that times out has not received a message.
        let (text, is_lost) = (words.reply_label(outcome), is_unheard || outcome == Outcome::Unknown);
        Some(SceneClientMessage { at, node, text, is_reply: true, is_lost, is_violation })
    } else {
        None
    }
}
