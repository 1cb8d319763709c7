//! The clients: closed and open loops, retries and redirects, and the history of their requests.

use super::random::{RandomSource, RandomStream};
use super::suspicion::{NodeFailureTracker, is_read};
use crate::model::{
    CausalContext, ClientId, Command, FILE_NAME_COUNT, Key, NodeId, NodeSet, Op, Outcome, Path, RequestId,
    Span, SpanRange, Time, TreeOp, Value,
};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// The kind of operations that a client requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub enum WorkloadKind {
    /// Reads, writes, and compare-and-sets of registers.
    #[default]
    Registers,
    /// Register operations with snapshot reads. Each read uses the store version that equals the number of the
    /// client's acknowledged writes.
    Versions,
    /// Lock operations. The client alternately acquires and releases each lock.
    Locks,
    /// Files and directories: creates, writes, moves, removes and lists them.
    Tree,
    /// Transactions that set two registers at once.
    Pairs,
}

impl WorkloadKind {
    /// All workload kinds.
    pub const ALL: [Self; 5] = [Self::Registers, Self::Versions, Self::Locks, Self::Tree, Self::Pairs];
}

/// The behaviour of a client.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientPlan {
    /// The time of the client's first request.
    pub start: Time,
    /// The total number of requests, or `None` for no limit.
    pub limit: Option<u32>,
    /// The timing of the client's requests after its first one.
    pub pace: Pace,
    /// Whether the client takes turns with the others. If so, it sends a request, after its think time, whenever
    /// the previous client in the list completes one. The first client follows the last, and sends its first
    /// request at its start time. Open-loop clients ignore this.
    pub in_turn: bool,
    /// The node that the client contacts first. If it is `None`, the client starts with a random node and then uses
    /// whichever node replied last.
    pub target: Option<NodeId>,
    /// Whether the client is co-located with its `target`. If so, it reaches other nodes over that node's links,
    /// and shares their delays and partitions. Otherwise, it can reach every node directly.
    pub local: bool,
    /// The kind of operations that the client requests.
    pub asks: WorkloadKind,
    /// The percentage of requests that read.
    pub reads: u8,
    /// The percentage of requests that compare and set.
    pub cas: u8,
    /// The first key that the client uses.
    pub key: Key,
    /// The number of keys that the client uses, at least 1.
    pub keys: u8,
    /// How long the client waits for a reply before it tries the next node, excluding time spent on links between
    /// nodes.
    pub retry: Span,
}

impl ClientPlan {
    /// Whether the client waits for its turn before each request.
    pub(super) const fn takes_turns(&self) -> bool {
        self.in_turn && matches!(self.pace, Pace::Closed { .. })
    }

    /// Returns the node that the client is co-located with, or `None` if it can reach every node regardless of
    /// partitions.
    pub(crate) fn colocated_node(&self) -> Option<NodeId> {
        self.target.filter(|_| self.local)
    }
}

/// The times at which a client makes its requests.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Pace {
    /// A closed loop, which keeps a fixed number of requests outstanding and pauses after each reply.
    Closed {
        /// The number of concurrent requests.
        window: u16,
        /// The think time between a reply and the next request.
        think: SpanRange,
    },
    /// An open loop, which sends requests without waiting for replies.
    Open {
        /// The time between two requests.
        every: SpanRange,
    },
}

impl Default for ClientPlan {
    fn default() -> Self {
        Self {
            start: Time(0),
            limit: None,
            pace: Pace::Closed { window: 1, think: SpanRange::exactly(Span::ms(50)) },
            in_turn: false,
            target: None,
            local: false,
            asks: WorkloadKind::Registers,
            reads: 0,
            cas: 0,
            key: Key(0),
            keys: 1,
            retry: Span::ms(200),
        }
    }
}

/// A client request that is waiting for a reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OutstandingRequest {
    /// The client's sequence number for the request.
    pub seq: u32,
    /// The operation requested.
    pub op: Op,
    /// The node that received the latest attempt.
    pub node: NodeId,
    /// The number of attempts so far, from 1.
    pub attempt_count: u32,
    /// The time at which the client stops waiting for an answer.
    pub deadline: Time,
    /// Whether the client has given up waiting. A late reply is still recorded.
    pub given_up: bool,
}

/// The state of a client.
#[derive(Clone, Debug)]
pub struct Client {
    id: ClientId,
    plan: ClientPlan,
    /// Whether the client may retry a write at another node.
    retries_writes: bool,
    issued_count: u32,
    /// The sequence numbers of the unfinished writes that the user asked for, outside the client's own pace.
    extra_writes: Vec<u32>,
    /// The outstanding requests, by sequence number.
    pending: BTreeMap<u32, OutstandingRequest>,
    /// The deadline and sequence number of each outstanding attempt, earliest first. Entries for answered or
    /// retried requests are removed when they reach the front.
    deadlines: VecDeque<(Time, u32)>,
    /// The time of this client's timeout event in the event queue. One event covers all its deadlines.
    pub(super) queued_timeout_at: Option<Time>,
    /// The node that receives the client's next request.
    next_node: NodeId,
    node_count: u8,
    failure_tracker: NodeFailureTracker,
    /// The number of clients that write values. Each client skips the values of the others, so that no
    /// value is written twice.
    writer_count: u32,
    /// The value that the client last read or wrote, which it expects in a compare-and-set.
    last_seen_value: Value,
    /// The number of the client's acknowledged writes, which is a lower bound on the store's version.
    acknowledged_writes: u32,
    /// The fencing token of each lock that the client holds.
    held_lock_tokens: BTreeMap<Key, u32>,
    /// The causal contexts that the client has received in replies, for each key of the store.
    contexts_by_key: BTreeMap<Key, Arc<CausalContext>>,
    /// The causal context of each outstanding request, by sequence number. It is fixed at the first attempt.
    contexts_by_request: BTreeMap<u32, Arc<CausalContext>>,
    /// The replies received for each outstanding request, with the nodes that sent each outcome. This is used only
    /// if the protocol makes clients wait for several matching replies.
    reply_senders_by_request: BTreeMap<u32, Vec<(Outcome, NodeSet)>>,
}

impl Client {
    /// A client that has made no request yet.
    #[must_use]
    pub fn new(
        id: ClientId,
        plan: ClientPlan,
        retries_writes: bool,
        seed: u64,
        nodes: usize,
        writer_count: u32,
    ) -> Self {
        let anyone = RandomStream::of(seed, RandomSource::Client, u32::from(id.0), 0).below(nodes as u64);
        let next_node = plan.target.unwrap_or(NodeId::at(anyone as usize));
        Self {
            id,
            plan,
            retries_writes,
            issued_count: 0,
            extra_writes: Vec::new(),
            pending: BTreeMap::new(),
            deadlines: VecDeque::new(),
            queued_timeout_at: None,
            next_node,
            node_count: nodes as u8,
            failure_tracker: NodeFailureTracker::default(),
            writer_count,
            last_seen_value: Value(0),
            acknowledged_writes: 0,
            held_lock_tokens: BTreeMap::new(),
            contexts_by_key: BTreeMap::new(),
            contexts_by_request: BTreeMap::new(),
            reply_senders_by_request: BTreeMap::new(),
        }
    }

    /// Returns the client's configured behaviour.
    #[must_use]
    pub const fn plan(&self) -> &ClientPlan {
        &self.plan
    }

    /// Returns the node that receives the client's next request.
    pub(super) const fn next_node(&self) -> NodeId {
        self.next_node
    }

    /// Returns the number of the client's unanswered requests, or the length of its deadline queue if that is larger.
    pub(super) fn outstanding_count(&self) -> usize {
        self.pending.len().max(self.deadlines.len())
    }

    /// Whether the client has issued all its requests.
    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.plan.limit.is_some_and(|limit| self.issued_count >= limit)
    }

    /// Generates and issues the client's next request.
    pub fn issue(&mut self, seed: u64, now: Time) -> OutstandingRequest {
        let op = self.next_op(seed, false);
        self.start_request(op, self.next_node, now)
    }

    /// Issues the client's next write now, whatever its pace and limit. A plain write sets `key`.
    pub(super) fn issue_extra_write(
        &mut self,
        seed: u64,
        key: Key,
        node: NodeId,
        now: Time,
    ) -> OutstandingRequest {
        let mut op = self.next_op(seed, true);
        if let Op::Write { key: own, .. } = &mut op {
            *own = key;
        }
        self.extra_writes.push(self.issued_count + 1);
        self.start_request(op, node, now)
    }

    /// Returns whether a finished request was an extra write, which must not start another closed loop.
    pub(super) fn finish_extra_write(&mut self, seq: u32) -> bool {
        let index = self.extra_writes.iter().position(|extra| *extra == seq);
        index.map(|index| self.extra_writes.swap_remove(index)).is_some()
    }

    fn next_op(&mut self, seed: u64, must_write: bool) -> Op {
        let count = self.issued_count + 1;
        let mut stream = RandomStream::of(seed, RandomSource::Client, u32::from(self.id.0), count);
        let dice = stream.below(100) as u8;
        let place = stream.below(u64::from(self.plan.keys.max(1))) as u8;
        let value =
            Value(self.issued_count.wrapping_mul(self.writer_count).wrapping_add(u32::from(self.id.0)));
        self.choose_op(if must_write { u8::MAX } else { dice }, place, value, &mut stream)
    }

    /// Chooses a request's operation. `dice` is a random number below 100 that selects its kind, and `place` is the
    /// index of the key among the client's keys.
    fn choose_op(&mut self, dice: u8, place: u8, value: Value, stream: &mut RandomStream) -> Op {
        let at = |place: u8| Key(self.plan.key.0.wrapping_add(place));
        let key = at(place);
        let reads = dice < self.plan.reads;
        let compares = dice < self.plan.reads.saturating_add(self.plan.cas);
        match self.plan.asks {
            WorkloadKind::Locks => match self.held_lock_tokens.remove(&key) {
                Some(token) => Op::Release { key, token },
                None => Op::Acquire { key },
            },
            WorkloadKind::Tree => {
                // There are only a few names, so that requests often concern the same ones.
                let mut path = || {
                    let names = u64::from(self.plan.keys.clamp(2, FILE_NAME_COUNT));
                    let path = Path::ROOT.child(stream.below(names) as u8)?;
                    if stream.below(2) == 0 { Some(path) } else { path.child(stream.below(names) as u8) }
                };
                let (path, other) = (path().unwrap_or_default(), path().unwrap_or_default());
                Op::Tree(match stream.below(6) {
                    _ if reads => TreeOp::List(path.parent().unwrap_or_default()),
                    0 => TreeOp::MakeDir(path),
                    1 | 2 => TreeOp::Make(path),
                    3 => TreeOp::Put(path, value),
                    4 => TreeOp::Move(path, other),
                    _ => TreeOp::Remove(path),
                })
            }
            WorkloadKind::Versions if reads => Op::ReadAt { key, version: self.acknowledged_writes },
            WorkloadKind::Registers | WorkloadKind::Versions | WorkloadKind::Pairs if reads => {
                Op::Read { key }
            }
            WorkloadKind::Registers | WorkloadKind::Versions | WorkloadKind::Pairs if compares => {
                Op::Cas { key, expect: self.last_seen_value, value }
            }
            WorkloadKind::Registers | WorkloadKind::Versions => Op::Write { key, value },
            // The second key is the next one, cyclically, and always a different one.
            WorkloadKind::Pairs => Op::Pair { a: key, b: at((place + 1) % self.plan.keys.max(2)), value },
        }
    }

    /// Starts a request for `op` at `node`, and tracks the request as outstanding.
    pub(crate) fn start_request(&mut self, op: Op, node: NodeId, now: Time) -> OutstandingRequest {
        self.issued_count += 1;
        if let Some(context) = op.key().and_then(|key| self.contexts_by_key.get(&key)) {
            self.contexts_by_request.insert(self.issued_count, Arc::clone(context));
        }
        let deadline = now + self.plan.retry;
        self.track_attempt(OutstandingRequest {
            seq: self.issued_count,
            op,
            node,
            attempt_count: 1,
            deadline,
            given_up: false,
        })
    }

    /// Returns the causal context that every attempt of a request carries. Once the request has been answered, this
    /// returns `None`, so late attempts carry no context.
    pub(super) fn request_context(&self, seq: u32) -> Option<Arc<CausalContext>> {
        self.contexts_by_request.get(&seq).cloned()
    }

    fn track_attempt(&mut self, pending: OutstandingRequest) -> OutstandingRequest {
        self.pending.insert(pending.seq, pending);
        self.deadlines.push_back((pending.deadline, pending.seq));
        pending
    }

    /// Returns the random pause between request `seq` and the next one.
    #[must_use]
    pub(crate) fn pause_after_request(&self, seed: u64, seq: u32) -> Span {
        let range = match self.plan.pace {
            Pace::Closed { think, .. } => think,
            Pace::Open { every } => every,
        };
        if range.least == range.most {
            return range.least;
        }
        let mut stream = RandomStream::of(seed, RandomSource::Client, u32::from(self.id.0) | 1 << 16, seq);
        stream.span(range)
    }

    /// Returns the earliest deadline of the outstanding requests.
    pub(crate) fn next_deadline(&mut self) -> Option<Time> {
        while let Some((deadline, seq)) = self.deadlines.front() {
            if self.pending.get(seq).is_some_and(|pending| pending.deadline == *deadline) {
                return Some(*deadline);
            }
            self.deadlines.pop_front();
        }
        None
    }

    /// Handles a request that has timed out, either by retrying at the next node or by giving up.
    /// Returns the request, whose `given_up` tells which.
    pub(crate) fn handle_timeout(&mut self, now: Time) -> Option<OutstandingRequest> {
        self.next_deadline().filter(|deadline| *deadline <= now)?;
        let (_, seq) = self.deadlines.pop_front()?;
        let pending = self.pending.get_mut(&seq)?;
        let node = NodeId((pending.node.0 + 1) % self.node_count);
        self.next_node = node;
        self.failure_tracker.record_failure(pending.op, pending.node, self.node_count);
        pending.given_up = !is_read(pending.op) && !self.retries_writes;
        let pending = *pending;
        Some(if pending.given_up { pending } else { self.retry_at_node(pending, node, now) })
    }

    fn retry_at_node(&mut self, pending: OutstandingRequest, node: NodeId, now: Time) -> OutstandingRequest {
        self.track_attempt(OutstandingRequest {
            node,
            attempt_count: pending.attempt_count + 1,
            deadline: now + self.plan.retry,
            ..pending
        })
    }

    /// Records a reply, and returns all nodes that have sent the same outcome. The set is empty if the request has
    /// already completed.
    pub(super) fn record_matching_reply(&mut self, seq: u32, node: NodeId, outcome: Outcome) -> NodeSet {
        if !self.pending.contains_key(&seq) {
            return NodeSet::EMPTY;
        }
        let answers = self.reply_senders_by_request.entry(seq).or_default();
        let place = answers.iter().position(|(known, _)| *known == outcome).unwrap_or(answers.len());
        answers.resize(answers.len().max(place + 1), (outcome, NodeSet::EMPTY));
        answers[place].1.insert(node);
        answers[place].1
    }

    /// Handles a reply. A redirect causes the request to be sent again.
    pub fn handle_reply(
        &mut self,
        seq: u32,
        node: NodeId,
        outcome: Outcome,
        context: Option<Arc<CausalContext>>,
        now: Time,
    ) -> ReplyHandling {
        let Some(pending) = self.pending.get(&seq).copied() else { return ReplyHandling::Ignored };
        if pending.given_up {
            // The client has already moved on, so only a definite outcome is worth recording.
            if matches!(outcome, Outcome::Redirect(_) | Outcome::Unknown) {
                return ReplyHandling::Ignored;
            }
            self.pending.remove(&seq);
            return ReplyHandling::FinishedAfterGivingUp;
        }
        match outcome {
            Outcome::Redirect(Some(leader)) if leader.0 < self.node_count => {
                if pending.node != node {
                    return ReplyHandling::Ignored;
                }
                self.next_node = self.failure_tracker.next_node_after_redirect(node, leader);
                ReplyHandling::Redirected(self.retry_at_node(pending, self.next_node, now))
            }
            // The redirect names no node; at the deadline, the next node is asked.
            Outcome::Redirect(_) => ReplyHandling::Ignored,
            Outcome::Done
            | Outcome::Value(_)
            | Outcome::Differs
            | Outcome::Refused
            | Outcome::Granted(_)
            | Outcome::Held
            | Outcome::Siblings { .. }
            | Outcome::Names(_)
            | Outcome::Level(_)
            | Outcome::Unknown => {
                self.pending.remove(&seq);
                self.contexts_by_request.remove(&seq);
                if let (Some(context), Some(key)) = (context, pending.op.key()) {
                    Arc::make_mut(self.contexts_by_key.entry(key).or_default()).join(&context);
                }
                // Avoid a node that could not determine the outcome.
                let next = NodeId((pending.node.0 + 1) % self.node_count);
                // If several nodes reply, stay with the node that received the request.
                let same = self.reply_senders_by_request.remove(&seq).map_or(node, |_| pending.node);
                self.next_node = if outcome == Outcome::Unknown { next } else { same };
                if outcome == Outcome::Unknown {
                    self.failure_tracker.record_failure(pending.op, node, self.node_count);
                } else if outcome != Outcome::Refused {
                    self.failure_tracker.record_success(pending.op);
                }
                match (pending.op, outcome) {
                    (
                        Op::Write { value, .. } | Op::Cas { value, .. } | Op::Pair { value, .. },
                        Outcome::Done,
                    ) => {
                        self.last_seen_value = value;
                        self.acknowledged_writes = self.acknowledged_writes.saturating_add(1);
                    }
                    (Op::Acquire { key }, Outcome::Granted(token)) => {
                        self.held_lock_tokens.insert(key, token);
                    }
                    (_, Outcome::Value(Some(value))) => self.last_seen_value = value,
                    _ => {}
                }
                ReplyHandling::Finished
            }
        }
    }

    /// Returns the ID of this client's request with sequence number `seq`.
    #[must_use]
    pub(crate) const fn request(&self, seq: u32) -> RequestId {
        RequestId { client: self.id, seq }
    }
}

/// How a client handled a reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplyHandling {
    /// The reply completed the request.
    Finished,
    /// The reply completed a request that the client had already given up on.
    FinishedAfterGivingUp,
    /// The request is resent to the node that the reply named, unless that node keeps failing.
    Redirected(OutstandingRequest),
    /// The reply was ignored, because the request had already completed or the reply gave nothing to act on.
    Ignored,
}

/// A request in the client history, from invocation to response, including all its attempts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The request and its operation.
    pub command: Command,
    /// The time at which the client first sent the request.
    pub called: Time,
    /// The node that was asked first.
    pub node: NodeId,
    /// The time, sender and outcome of the response, or `None` if there is none yet.
    pub returned: Option<(Time, NodeId, Outcome)>,
    /// The number of times that the client has sent the request.
    pub tries: u32,
}

/// The events of a request. They are unknown in a recording of a real system, which keeps the default values.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RequestEvents {
    /// The event in which the client first sent the request.
    pub call: u32,
    /// The event in which the client sent the latest attempt.
    pub last_attempt: u32,
    /// The event in which the client got its reply or gave up.
    pub reply: Option<u32>,
}

/// An attempt that got no answer before its client's timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimedOutAttempt {
    /// The time at which the client stopped waiting.
    pub at: Time,
    /// The index of the operation in the history.
    pub operation_index: u32,
    /// Whether the client repeated the request. Otherwise it gave up.
    pub is_retried: bool,
}

/// The requests of clients and their answers, which a linearizability checker reads.
#[derive(Clone, Debug, Default)]
pub struct History {
    operations: Vec<Operation>,
    /// The events of each operation.
    pub(super) events: Vec<RequestEvents>,
    /// All commands that were requested, in order.
    requested_commands: Vec<Command>,
    /// For each client, the indices of its requests in `operations`, in order of sequence number.
    indices_by_client: Vec<Vec<u32>>,
    timeouts: Vec<TimedOutAttempt>,
}

impl History {
    /// All requests, in the order of their calls.
    #[must_use]
    pub fn operations(&self) -> &[Operation] {
        &self.operations
    }

    /// All commands that were requested, in order.
    #[must_use]
    pub fn requested(&self) -> &[Command] {
        &self.requested_commands
    }

    /// Records that a client has sent a new request. Returns the operation's index in the history.
    pub fn called(&mut self, at: Time, command: Command, node: NodeId) -> u32 {
        let client = usize::from(command.request.client.0);
        if self.indices_by_client.len() <= client {
            self.indices_by_client.resize(client + 1, Vec::new());
        }
        // A client numbers its requests from 1 without gaps.
        let place = self.operations.len() as u32;
        self.indices_by_client[client].push(place);
        self.operations.push(Operation { command, called: at, node, returned: None, tries: 1 });
        self.events.push(RequestEvents::default());
        self.requested_commands.push(command);
        place
    }

    /// Returns all attempts that have timed out, in chronological order.
    #[must_use]
    pub fn timeouts(&self) -> &[TimedOutAttempt] {
        &self.timeouts
    }

    pub(super) fn record_timeout(&mut self, at: Time, request: RequestId, is_retried: bool) {
        self.timeouts.extend(self.operation_index(request).map(|operation_index| TimedOutAttempt {
            at,
            operation_index,
            is_retried,
        }));
    }

    pub(super) fn record_retry(&mut self, request: RequestId, event: u32) {
        if let Some(place) = self.operation_index(request) {
            self.operations[place as usize].tries += 1;
            self.events[place as usize].last_attempt = event;
        }
    }

    /// Returns the events of a request, or `None` if the request is unknown.
    #[must_use]
    pub fn events(&self, request: RequestId) -> Option<RequestEvents> {
        Some(self.events[self.operation_index(request)? as usize])
    }

    /// Records the response to a request. Returns the operation's index in the history, or `None` if the request is
    /// unknown.
    pub fn returned(&mut self, at: Time, request: RequestId, node: NodeId, outcome: Outcome) -> Option<u32> {
        let place = self.operation_index(request)?;
        self.operations.get_mut(place as usize)?.returned = Some((at, node, outcome));
        Some(place)
    }

    /// Returns the index of a request's operation in the history.
    #[must_use]
    pub fn operation_index(&self, request: RequestId) -> Option<u32> {
        let own = self.indices_by_client.get(usize::from(request.client.0))?;
        own.get(request.seq.checked_sub(1)? as usize).copied()
    }
}
