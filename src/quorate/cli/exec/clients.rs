//! The clients of `quorate exec`. They use the simulator's client logic to choose operations and think times, but
//! never retry a request.
//!
//! In Maelstrom and in recordings, a client name such as `c1` can have at most one outstanding request. Such a name
//! is called a *lane* here. Each client owns one lane, and borrows spare lanes for concurrent requests.

use super::wire::{Call, Completion};
use crate::model::{ClientId, NodeId, Op, Outcome, Span, SpanRange, Time, Value};
use crate::scenario::{CLIENTS_MAX, KEYS_MAX};
use crate::sim::{Client, ClientPlan, Force, Pace, Plan, Stream};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// One in this many updates writes 0, as in Maelstrom, because some programs mistake 0 for a missing value. All
/// other values are unique.
const ZERO_EVERY: u64 = 5;
/// Clients stop writing 0 after this many such writes have an unknown outcome, because each multiplies the
/// orderings that the linearizability check must try.
const UNKNOWN_ZEROS_MAX: u32 = 6;
/// How far clients may fall behind the target request rate and still catch up by sending faster.
const CATCH_UP: Span = Span::ms(50);

#[derive(Clone, Copy)]
pub(super) struct Request {
    pub lane: usize,
    pub msg_id: u64,
    pub node: NodeId,
    pub key: u8,
    pub call: Call,
    pub deadline: Time,
    client: usize,
    seq: u32,
}

pub(super) struct Clients {
    clients: Vec<Client>,
    /// The node to which each client sends its next request, or `None` for a random node.
    targets: Vec<Option<NodeId>>,
    lanes: [Option<Request>; CLIENTS_MAX],
    /// The times of the upcoming requests, each with its client's index.
    turns: BinaryHeap<Reverse<(Time, usize)>>,
    nodes: usize,
    seed: u64,
    stream: Stream,
    /// The latest `msg_id` sent under each Maelstrom client name, such as `c1`.
    msg_ids: [u64; CLIENTS_MAX],
    /// The mean time between requests, across all clients.
    gap: Span,
    next_slot: Time,
    /// The number of writes and compare-and-sets so far.
    changes: u64,
    unknown_zeros: u32,
    /// The number of requests so far.
    pub issued: u64,
}

impl Clients {
    pub fn new(plan: &Plan, nodes: usize, gap: Span) -> Self {
        let (mut clients, mut turns, seed) = (Vec::new(), BinaryHeap::new(), plan.seed);
        for (index, own) in plan.clients.iter().enumerate() {
            let at_once = match own.pace {
                Pace::Closed { .. } if own.in_turn && index > 0 => 0,
                Pace::Closed { window, .. } => window,
                Pace::Open { .. } => 1,
            };
            turns.extend((0..at_once).map(|_| Reverse((own.start, index))));
            let id = ClientId(index as u16 + 1);
            clients.push(Client::new(id, own.clone(), false, seed, nodes, plan.clients.len() as u32));
        }
        let targets = plan.clients.iter().map(|client| client.target).collect();
        let stream = Stream::of(seed, Force::Client, u32::MAX, 0);
        Self {
            clients,
            targets,
            lanes: [None; CLIENTS_MAX],
            turns,
            nodes,
            seed,
            stream,
            msg_ids: [0; CLIENTS_MAX],
            gap,
            next_slot: Time(0),
            changes: 0,
            unknown_zeros: 0,
            issued: 0,
        }
    }

    pub fn next_turn(&self) -> Option<Time> {
        self.turns.peek().map(|Reverse((at, _))| self.next_slot.max(*at))
    }

    /// Returns whether the Maelstrom client with index `lane` has ever sent a request with this `msg_id`.
    pub fn has_sent(&self, lane: usize, msg_id: u64) -> bool {
        self.msg_ids.get(lane).is_some_and(|latest| (1..=*latest).contains(&msg_id))
    }

    pub fn pending(&self) -> impl Iterator<Item = Request> {
        self.lanes.iter().flatten().copied()
    }

    /// Issues the next scheduled request. Returns `None` if its client has finished, or if every Maelstrom client
    /// name that it may use already has a request outstanding.
    pub fn issue(&mut self, now: Time) -> Option<Request> {
        let Reverse((_, index)) = self.turns.pop()?;
        let spare = self.clients.len()..CLIENTS_MAX;
        let client = Some(&mut self.clients[index]).filter(|client| !client.is_finished())?;
        if let Pace::Open { every } = client.plan().pace {
            self.turns.push(Reverse((now + self.stream.span(every), index)));
        }
        let lane = [index].into_iter().chain(spare).find(|lane| self.lanes[*lane].is_none())?;
        let chosen = client.issue(self.seed, now);
        self.issued += 1;
        self.msg_ids[lane] += 1;
        if self.gap.0 > 0 {
            let slot = self.next_slot.max(Time(now.0.saturating_sub(CATCH_UP.0)));
            self.next_slot =
                slot + self.stream.span(SpanRange { least: Span(0), most: Span(2 * self.gap.0) });
        }
        let call = self.call(chosen.op);
        self.lanes[lane] = Some(Request {
            lane,
            msg_id: self.msg_ids[lane],
            node: self.targets[index].unwrap_or_else(|| NodeId(self.stream.below(self.nodes as u64) as u8)),
            key: chosen.op.key().map_or(0, |key| key.0 % KEYS_MAX),
            call,
            deadline: chosen.deadline,
            client: index,
            seq: chosen.seq,
        });
        self.lanes[lane]
    }

    fn call(&mut self, op: Op) -> Call {
        let Some(Value(unique)) = op.value() else { return Call::Read };
        let is_zero = self.changes.is_multiple_of(ZERO_EVERY) && self.unknown_zeros < UNKNOWN_ZEROS_MAX;
        let value = if is_zero { 0 } else { unique };
        self.changes += 1;
        if let Op::Cas { expect, .. } = op { Call::Cas(expect.0, value) } else { Call::Write(value) }
    }

    /// Completes a request and schedules the next. Returns `false` if the request had already completed.
    pub fn complete(&mut self, request: Request, completion: &Completion, now: Time) -> bool {
        if self.lanes[request.lane].take_if(|open| open.msg_id == request.msg_id).is_none() {
            return false;
        }
        let is_zero = matches!(request.call, Call::Write(0) | Call::Cas(_, 0));
        self.unknown_zeros += u32::from(is_zero && matches!(completion, Completion::Info));
        let (client, outcome) = (&mut self.clients[request.client], outcome(request.call, completion));
        client.answered(request.seq, request.node, outcome, None, now);
        let moves_on = outcome == Outcome::Unknown && !client.plan().local;
        let neighbour = NodeId::at((request.node.index() + 1) % self.nodes);
        self.targets[request.client] =
            client.plan().target.map(|home| if moves_on { neighbour } else { home });
        let follower = (request.client + 1) % self.clients.len();
        for (index, follows) in [(request.client, false), (follower, true)] {
            if let ClientPlan { pace: Pace::Closed { think, .. }, in_turn, .. } = *self.clients[index].plan()
                && in_turn == follows
            {
                self.turns.push(Reverse((now + self.stream.span(think), index)));
            }
        }
        true
    }
}

/// Converts a completion to the outcome that the simulator's client uses to choose its next compare-and-set.
fn outcome(call: Call, completion: &Completion) -> Outcome {
    match (completion, call) {
        (Completion::Ok(found), Call::Read) => {
            Outcome::Value(found.as_u64().map(|value| Value(value as u32)))
        }
        (Completion::Ok(_), Call::Write(value) | Call::Cas(_, value)) => Outcome::Value(Some(Value(value))),
        (Completion::Differs, _) => Outcome::Differs,
        (Completion::Fail | Completion::Info, _) => Outcome::Unknown,
    }
}
