//! The clients in a scene, with their requests and the replies that they receive.

use super::Scene;
use super::wording::Wording;
use crate::model::{ClientId, NodeId, NodeSet, Op, Outcome, Time, said};
use crate::sim::{Detail, Frame, Kind, Record, Sieve};
use crate::verdict::is_wrong_answer;

/// The maximum number of clients to show.
const CLIENTS_MAX: usize = 4;
/// The maximum number of requests or trace records to scan before and after the playhead when looking for a
/// client's messages.
const LOOK_BACK: usize = 10_000;

/// Everything that the diagram displays for one client.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Client {
    pub id: ClientId,
    pub name: String,
    /// A description of the client's last request, including the reply if there is one.
    pub state: String,
    /// Whether the last request succeeded without violating a property. `None` before the first request, while
    /// waiting, or if the result is routine.
    pub is_done: Option<bool>,
    /// The key used to highlight other occurrences of the value that the client writes.
    pub ties: String,
    /// The last message that the client sent or received.
    pub last: Option<Errand>,
    pub next: Option<Errand>,
    /// The nodes on the client's side of a partition. Empty if the client is not on any side.
    pub side: NodeSet,
    /// The node at whose site the client is drawn.
    pub home: Option<NodeId>,
}

/// A message between a client and a node.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Errand {
    pub at: Time,
    pub node: NodeId,
    pub text: String,
    pub is_answer: bool,
    pub is_lost: bool,
    /// Whether the message is a reply that violates a property.
    pub is_wrong: bool,
}

/// Builds the display state of the clients. If there are too many, keeps those with the most recent requests.
pub(super) fn of(words: &Wording, frame: &Frame) -> Vec<Client> {
    let (operations, trace) = (words.run.history().operations(), words.run.trace());
    let asked = operations.partition_point(|operation| operation.called <= frame.at);
    let (past, future) = operations.split_at(asked);
    let near = past.iter().rev().take(LOOK_BACK).chain(future.iter().take(LOOK_BACK));
    let planned = (0..words.run.plan().clients.len() as u16).map(ClientId);
    let mut ids: Vec<ClientId> = Vec::new();
    for id in near.map(|operation| operation.command.request.client).chain(planned) {
        if ids.len() < CLIENTS_MAX && !ids.contains(&id) {
            ids.push(id);
        }
    }
    ids.sort_by_cached_key(|id| u64::from(id.0));
    let now = trace.records_until(frame.event);
    let sieve = Sieve::of(&[Kind::Call, Kind::Return, Kind::Unheard]);
    let client = |id: &ClientId| {
        let is_own = &mut |_, record: &Record| errand(words, record, *id).is_some();
        let [mut last, next] = [
            trace.last(now.saturating_sub(LOOK_BACK)..now, &sieve, is_own),
            trace.first(now..now + LOOK_BACK, &Sieve::of(&[Kind::Call]), is_own),
        ]
        .map(|place| errand(words, &trace.records()[place?], *id));
        let operation =
            past.iter().rev().take(LOOK_BACK).find(|operation| operation.command.request.client == *id);
        // The frame may include only some of the events that share its timestamp.
        let is_out = last.as_ref().is_some_and(|last| !last.is_answer && last.at == frame.at);
        let answered = |(at, _, outcome): (Time, NodeId, Outcome)| {
            let is_heard =
                at < frame.at || at == frame.at && last.as_ref().is_some_and(|last| last.is_answer);
            (is_heard && !is_out).then_some(outcome)
        };
        let outcome = operation.and_then(|operation| answered(operation.returned?));
        let is_wrong = outcome.and(operation).is_some_and(|operation| {
            words.run.violations().iter().any(|violation| is_wrong_answer(operation, violation))
        });
        // Real workloads have many failed compare-and-sets, so only highlight one that violates a property.
        let is_routine =
            outcome == Some(Outcome::Differs) && !is_wrong && !words.run.literals().keys.is_empty();
        last.iter_mut().for_each(|last| last.is_wrong = is_wrong && last.is_answer);
        Client {
            id: *id,
            name: words.client(id.0, ids.len().max(usize::from(id.0) + 1)),
            state: operation.map(|operation| state(words, operation.command.op, outcome)).unwrap_or_default(),
            is_done: outcome.filter(|_| !is_routine).map(|outcome| outcome.is_yes() && !is_wrong),
            ties: operation
                .and_then(|one| one.command.op.value())
                .map(|value| value.to_string())
                .unwrap_or_default(),
            last,
            next,
            side: NodeSet::EMPTY,
            home: None,
        }
    };
    ids.iter().map(client).collect()
}

/// Places each client on the same side of a partition as the node at which it is located or, failing that, the node
/// that it contacts. A client that may pick any node has no side. If there are sites, only clients located at a
/// site have a side.
pub(super) fn locate(words: &Wording, scene: &mut Scene) {
    for client in &mut scene.clients {
        let plan = words.run.plan().clients.get(usize::from(client.id.0));
        let mut node = match plan {
            Some(plan) if plan.local || plan.target.is_none() => plan.target,
            Some(_) | None => client.last.as_ref().or(client.next.as_ref()).map(|errand| errand.node),
        };
        if !scene.sites.is_empty() {
            node = node.filter(|_| plan.map_or(!scene.sides.is_empty(), |plan| plan.local));
            client.home = node;
        }
        let side = node.and_then(|node| scene.sides.iter().find(|side| side.nodes.contains(node)));
        client.side = side.map(|side| side.nodes).unwrap_or_default();
    }
}

fn state(words: &Wording, op: Op, outcome: Option<Outcome>) -> String {
    let (lang, request) = (words.lang, words.request(op));
    match (outcome, op.value().map(|value| words.value(value))) {
        (None, _) => format!("{request} …"),
        (Some(Outcome::Done), Some(value)) => said!(lang, "wrote {value} ✓", value),
        (Some(outcome), Some(value)) if outcome.found().is_some() => {
            said!(lang, "sent {value}, got {answer}", value, answer = words.answer(outcome))
        }
        (Some(outcome), _) if outcome.found().is_some() => {
            said!(lang, "got {value}", value = words.answer(outcome))
        }
        (Some(outcome), _) => format!("{request}{}{}", lang.marks().colon, words.answer(outcome)),
    }
}

/// The client whose message a record is about.
pub(crate) fn client_of(record: &Record) -> Option<ClientId> {
    let detail = record.detail();
    if let Detail::Call { command, .. } | Detail::LostRequest { command, .. } = detail {
        Some(command.request.client)
    } else if let Detail::Return { request, .. } | Detail::LostAnswer { request, .. } = detail {
        Some(request.client)
    } else {
        None
    }
}

/// Returns the message in a record if it belongs to the client `id`.
fn errand(words: &Wording, record: &Record, id: ClientId) -> Option<Errand> {
    client_of(record).filter(|client| *client == id)?;
    let (at, node, detail) = (record.at(), record.node, record.detail());
    if let Detail::Call { command, .. } | Detail::LostRequest { command, .. } = detail {
        let is_lost = record.kind == Kind::Unheard;
        Some(Errand { at, node, text: words.request(command.op), is_answer: false, is_lost, is_wrong: false })
    } else if let Detail::Return { outcome, .. } | Detail::LostAnswer { outcome, .. } = detail {
        // A client that times out has not received a message.
        let is_lost = record.kind == Kind::Unheard || outcome == Outcome::Unknown;
        Some(Errand { at, node, text: words.answer(outcome), is_answer: true, is_lost, is_wrong: false })
    } else {
        None
    }
}
