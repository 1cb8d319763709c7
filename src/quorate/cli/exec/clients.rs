//! The clients. The simulator's own choose the operations and the rests; no request is ever repeated.
//!
//! In Maelstrom and in a recording, a name such as `c1` has one request under way at most. That is a *lane* here. Each
//! client has one, and borrows spare ones for further requests.

use super::wire::{Call, Completion};
use crate::model::{ClientId, NodeId, Op, Outcome, Time, Value};
use crate::scenario::{CLIENTS_MAX, KEYS_MAX};
use crate::sim::{Client, ClientPlan, Force, Pace, Plan, Stream};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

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
    /// The node that each client asks next; `None`: any.
    targets: Vec<Option<NodeId>>,
    lanes: [Option<Request>; CLIENTS_MAX],
    /// The times of the next requests, with their clients.
    turns: BinaryHeap<Reverse<(Time, usize)>>,
    nodes: usize,
    seed: u64,
    stream: Stream,
    /// The number of requests so far, which is also the latest `msg_id`.
    pub issued: u64,
}

impl Clients {
    pub fn new(plan: &Plan, nodes: usize) -> Self {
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
        Self { clients, targets, lanes: [None; CLIENTS_MAX], turns, nodes, seed, stream, issued: 0 }
    }

    pub fn next_turn(&self) -> Option<Time> {
        self.turns.peek().map(|Reverse((at, _))| *at)
    }

    pub fn pending(&self) -> impl Iterator<Item = Request> {
        self.lanes.iter().flatten().copied()
    }

    /// Takes the next turn. There is no request if the client has finished, or finds no lane.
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
        self.lanes[lane] = Some(Request {
            lane,
            msg_id: self.issued,
            node: self.targets[index].unwrap_or_else(|| NodeId(self.stream.below(self.nodes as u64) as u8)),
            key: chosen.op.key().map_or(0, |key| key.0 % KEYS_MAX),
            call: call(chosen.op),
            deadline: chosen.deadline,
            client: index,
            seq: chosen.seq,
        });
        self.lanes[lane]
    }

    /// Ends a request, and plans the next. Returns false if it has ended before.
    pub fn complete(&mut self, request: Request, completion: &Completion, now: Time) -> bool {
        if self.lanes[request.lane].take_if(|open| open.msg_id == request.msg_id).is_none() {
            return false;
        }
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

fn call(op: Op) -> Call {
    if let Op::Write { value, .. } = op {
        Call::Write(value.0)
    } else if let Op::Cas { expect, value, .. } = op {
        Call::Cas(expect.0, value.0)
    } else {
        Call::Read
    }
}

/// What the simulator's client learns, to choose its next compare-and-set.
fn outcome(call: Call, completion: &Completion) -> Outcome {
    match completion {
        Completion::Ok(found) if call == Call::Read => {
            Outcome::Value(found.as_u64().map(|value| Value(value as u32)))
        }
        Completion::Ok(_) => Outcome::Done,
        Completion::Differs => Outcome::Differs,
        Completion::Fail | Completion::Info => Outcome::Unknown,
    }
}
