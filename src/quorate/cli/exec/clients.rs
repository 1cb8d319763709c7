//! The clients of `quorate exec`. They use the simulator's client logic to choose operations and think times, but
//! never retry a request.
//!
//! In Maelstrom and in recordings, a client name such as `c1` can have at most one outstanding request. Such a name
//! is called a *lane* here. Each client owns one lane, and borrows spare lanes for concurrent requests.

use super::wire::{Completion, RegisterOperation};
use crate::model::{ClientId, NodeId, Op, Outcome, Span, SpanRange, Time, Value};
use crate::scenario::{CLIENTS_MAX, KEYS_MAX};
use crate::sim::{Client, ClientPlan, Pace, Plan, RandomSource, RandomStream};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// One in this many updates writes 0, as in Maelstrom, because some programs mistake 0 for a missing value. All
/// other values are unique.
const ZERO_WRITE_INTERVAL: u64 = 5;
/// Clients stop writing 0 after this many such writes have an unknown outcome, because each multiplies the
/// orderings that the linearizability check must try.
const INDETERMINATE_ZERO_WRITES_MAX: u32 = 6;
/// How far clients may fall behind the target request rate and still catch up by sending faster.
const RATE_CATCH_UP_MAX: Span = Span::ms(50);

#[derive(Clone, Copy)]
pub(super) struct MaelstromRequest {
    pub maelstrom_client_index: usize,
    pub msg_id: u64,
    pub node: NodeId,
    pub key: u8,
    pub operation: RegisterOperation,
    pub deadline: Time,
    client: usize,
    seq: u32,
}

pub(super) struct ClientPool {
    clients: Vec<Client>,
    /// The node to which each client sends its next request, or `None` for a random node.
    targets: Vec<Option<NodeId>>,
    pending_by_maelstrom_client: [Option<MaelstromRequest>; CLIENTS_MAX],
    /// The times of the upcoming requests, each with its client's index.
    request_schedule: BinaryHeap<Reverse<(Time, usize)>>,
    node_count: usize,
    seed: u64,
    rng: RandomStream,
    /// The latest `msg_id` sent under each Maelstrom client name, such as `c1`.
    msg_ids: [u64; CLIENTS_MAX],
    /// The mean time between requests, across all clients.
    mean_request_interval: Span,
    next_request_allowed_at: Time,
    /// The number of writes and compare-and-sets so far.
    update_count: u64,
    indeterminate_zero_writes: u32,
    /// The number of requests so far.
    pub requests_issued: u64,
}

impl ClientPool {
    pub(crate) fn new(plan: &Plan, node_count: usize, mean_request_interval: Span) -> Self {
        let (mut clients, mut request_schedule, seed) = (Vec::new(), BinaryHeap::new(), plan.seed);
        for (index, own) in plan.clients.iter().enumerate() {
            let at_once = match own.pace {
                Pace::Closed { .. } if own.in_turn && index > 0 => 0,
                Pace::Closed { window, .. } => window,
                Pace::Open { .. } => 1,
            };
            request_schedule.extend((0..at_once).map(|_| Reverse((own.start, index))));
            let id = ClientId(index as u16 + 1);
            clients.push(Client::new(id, own.clone(), false, seed, node_count, plan.clients.len() as u32));
        }
        let targets = plan.clients.iter().map(|client| client.target).collect();
        let rng = RandomStream::of(seed, RandomSource::Client, u32::MAX, 0);
        Self {
            clients,
            targets,
            pending_by_maelstrom_client: [None; CLIENTS_MAX],
            request_schedule,
            node_count,
            seed,
            rng,
            msg_ids: [0; CLIENTS_MAX],
            mean_request_interval,
            next_request_allowed_at: Time(0),
            update_count: 0,
            indeterminate_zero_writes: 0,
            requests_issued: 0,
        }
    }

    pub(crate) fn next_request_time(&self) -> Option<Time> {
        self.request_schedule.peek().map(|Reverse((at, _))| self.next_request_allowed_at.max(*at))
    }

    /// Returns whether a client would send another request before the given time.
    pub(crate) fn has_requests_before(&self, end: Time) -> bool {
        self.next_request_time().is_some_and(|at| at < end) && !self.clients.iter().all(Client::is_finished)
    }

    /// Returns whether the Maelstrom client with index `lane` has ever sent a request with this `msg_id`.
    pub(crate) fn has_sent(&self, lane: usize, msg_id: u64) -> bool {
        self.msg_ids.get(lane).is_some_and(|latest| (1..=*latest).contains(&msg_id))
    }

    pub(crate) fn pending(&self) -> impl Iterator<Item = MaelstromRequest> {
        self.pending_by_maelstrom_client.iter().flatten().copied()
    }

    /// Issues the next scheduled request. Returns `None` if its client has finished, or if every Maelstrom client
    /// name that it may use already has a request outstanding.
    pub(crate) fn issue(&mut self, now: Time) -> Option<MaelstromRequest> {
        let Reverse((_, index)) = self.request_schedule.pop()?;
        let spare = self.clients.len()..CLIENTS_MAX;
        let client = Some(&mut self.clients[index]).filter(|client| !client.is_finished())?;
        if let Pace::Open { every } = client.plan().pace {
            self.request_schedule.push(Reverse((now + self.rng.span(every), index)));
        }
        let maelstrom_client_index = [index].into_iter().chain(spare).find(|maelstrom_client_index| {
            self.pending_by_maelstrom_client[*maelstrom_client_index].is_none()
        })?;
        let chosen = client.issue(self.seed, now);
        self.requests_issued += 1;
        self.msg_ids[maelstrom_client_index] += 1;
        if self.mean_request_interval.0 > 0 {
            let slot = self.next_request_allowed_at.max(Time(now.0.saturating_sub(RATE_CATCH_UP_MAX.0)));
            self.next_request_allowed_at = slot
                + self.rng.span(SpanRange { least: Span(0), most: Span(2 * self.mean_request_interval.0) });
        }
        let operation = self.register_operation_for(chosen.op);
        self.pending_by_maelstrom_client[maelstrom_client_index] = Some(MaelstromRequest {
            maelstrom_client_index,
            msg_id: self.msg_ids[maelstrom_client_index],
            node: self.targets[index].unwrap_or_else(|| NodeId(self.rng.below(self.node_count as u64) as u8)),
            key: chosen.op.key().map_or(0, |key| key.0 % KEYS_MAX),
            operation,
            deadline: chosen.deadline,
            client: index,
            seq: chosen.seq,
        });
        self.pending_by_maelstrom_client[maelstrom_client_index]
    }

    fn register_operation_for(&mut self, op: Op) -> RegisterOperation {
        let Some(Value(unique)) = op.value() else { return RegisterOperation::Read };
        let is_zero = self.update_count.is_multiple_of(ZERO_WRITE_INTERVAL)
            && self.indeterminate_zero_writes < INDETERMINATE_ZERO_WRITES_MAX;
        let value = if is_zero { 0 } else { unique };
        self.update_count += 1;
        if let Op::Cas { expect, .. } = op {
            RegisterOperation::Cas(expect.0, value)
        } else {
            RegisterOperation::Write(value)
        }
    }

    /// Completes a request and schedules the next. Returns `false` if the request had already completed.
    pub(crate) fn complete(&mut self, request: MaelstromRequest, completion: &Completion, now: Time) -> bool {
        if self.pending_by_maelstrom_client[request.maelstrom_client_index]
            .take_if(|open| open.msg_id == request.msg_id)
            .is_none()
        {
            return false;
        }
        let is_zero = matches!(request.operation, RegisterOperation::Write(0) | RegisterOperation::Cas(_, 0));
        self.indeterminate_zero_writes += u32::from(is_zero && matches!(completion, Completion::Unknown));
        let (client, outcome) =
            (&mut self.clients[request.client], to_client_outcome(request.operation, completion));
        client.handle_reply(request.seq, request.node, outcome, None, now);
        let moves_on = outcome == Outcome::Unknown && !client.plan().local;
        let neighbour = NodeId::at((request.node.index() + 1) % self.node_count);
        self.targets[request.client] =
            client.plan().target.map(|home| if moves_on { neighbour } else { home });
        let follower = (request.client + 1) % self.clients.len();
        for (index, follows) in [(request.client, false), (follower, true)] {
            if let ClientPlan { pace: Pace::Closed { think, .. }, in_turn, .. } = *self.clients[index].plan()
                && in_turn == follows
            {
                self.request_schedule.push(Reverse((now + self.rng.span(think), index)));
            }
        }
        true
    }
}

/// Converts a completion to the outcome that the simulator's client uses to choose its next compare-and-set.
fn to_client_outcome(call: RegisterOperation, completion: &Completion) -> Outcome {
    match (completion, call) {
        (Completion::Ok(found), RegisterOperation::Read) => {
            Outcome::Value(found.as_u64().map(|value| Value(value as u32)))
        }
        (Completion::Ok(_), RegisterOperation::Write(value) | RegisterOperation::Cas(_, value)) => {
            Outcome::Value(Some(Value(value)))
        }
        (Completion::CasMismatch, _) => Outcome::Differs,
        (Completion::Fail | Completion::Unknown, _) => Outcome::Unknown,
    }
}
