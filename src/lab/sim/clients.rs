//! The clients: closed and open loops, retries and redirects, and the history of their requests.

use super::random::{Force, Stream};
use super::suspicion::{Suspicion, is_read};
use crate::model::{
    ClientId, Command, Context, Key, NAMES, NodeId, NodeSet, Op, Outcome, Path, RequestId, Span, SpanRange,
    Time, TreeOp, Value,
};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// The kind of operations that a client requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub enum Asks {
    /// Reads, writes, and compare-and-sets of registers.
    #[default]
    Registers,
    /// Operations on registers in which a read names a version of the whole store: the number of changes that
    /// the client knows to be done.
    Versions,
    /// Locks: acquires one, and releases it with the next request for it.
    Locks,
    /// Files and directories: creates, writes, moves, removes and lists them.
    Tree,
    /// Transactions that set two registers at once.
    Pairs,
}

impl Asks {
    /// All kinds.
    pub const ALL: [Self; 5] = [Self::Registers, Self::Versions, Self::Locks, Self::Tree, Self::Pairs];
}

/// The behaviour of a client.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientPlan {
    /// The time of its first request.
    pub start: Time,
    /// The total number of its requests; `None` if there is no limit.
    pub limit: Option<u32>,
    /// The times of its further requests.
    pub pace: Pace,
    /// Whether it makes a request each time one of the client before it in the list is over, instead of one
    /// of its
    /// own; its rest comes in between. The first client comes after the last, and makes its first request at
    /// its
    /// start. Open-loop clients ignore this.
    pub in_turn: bool,
    /// The node it asks first. `None`: a random one first, then the one that answered last.
    pub target: Option<NodeId>,
    /// Whether it is located at its `target`. It then reaches the other nodes over that node's links, so that
    /// it is slowed down and cut off like that node. Otherwise it is near to every node.
    pub local: bool,
    /// The kind of operations that it requests.
    pub asks: Asks,
    /// The percentage of requests that read.
    pub reads: u8,
    /// The percentage of requests that compare and set.
    pub cas: u8,
    /// The first of the keys that it uses.
    pub key: Key,
    /// The number of keys that it uses; at least 1.
    pub keys: u8,
    /// The time it waits for an answer before it asks the next node, not counting the time
    /// on links between nodes.
    pub retry: Span,
}

impl ClientPlan {
    /// Whether it waits for its turn before each request.
    pub(super) const fn takes_turns(&self) -> bool {
        self.in_turn && matches!(self.pace, Pace::Closed { .. })
    }

    /// The node that it is located at; `None` if it is near to every node, whatever is cut.
    pub(crate) fn stands(&self) -> Option<NodeId> {
        self.target.filter(|_| self.local)
    }
}

/// The times at which a client makes its requests.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Pace {
    /// A request follows an answer: a fixed number of requests is under way, with a rest after each answer.
    Closed {
        /// The number of requests under way at once.
        window: u16,
        /// The length of the rest after an answer.
        think: SpanRange,
    },
    /// Requests are made regardless of answers.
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
            asks: Asks::Registers,
            reads: 0,
            cas: 0,
            key: Key(0),
            keys: 1,
            retry: Span::ms(200),
        }
    }
}

/// A request of a client that is under way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pending {
    /// Its number among the client's requests.
    pub seq: u32,
    /// The operation requested.
    pub op: Op,
    /// The node that was asked last.
    pub node: NodeId,
    /// The number of attempts so far, from 1.
    pub tries: u32,
    /// The time at which the client stops waiting for an answer.
    pub deadline: Time,
    /// Whether the client has gone on without the answer. It is still recorded if it comes.
    pub given_up: bool,
}

/// The state of a client.
#[derive(Clone, Debug)]
pub struct Client {
    id: ClientId,
    plan: ClientPlan,
    /// Whether it may repeat a change at another node.
    retries: bool,
    issued: u32,
    /// The requests under way, by number.
    pending: BTreeMap<u32, Pending>,
    /// The deadlines of the attempts under way, the next one first. Outdated ones, of requests that were
    /// answered or repeated, are removed when they come to the front.
    deadlines: VecDeque<(Time, u32)>,
    /// The time of its entry in the queue. There is one entry for all deadlines, as for a timer.
    pub(super) queued: Option<Time>,
    /// The node that it asks next.
    node: NodeId,
    nodes: u8,
    suspicion: Suspicion,
    /// The number of clients that write values. Each client skips the values of the others, so that no
    /// value is written twice.
    writers: u32,
    /// The value that it last saw or wrote, and expects in a compare-and-set.
    last: Value,
    /// The number of the client's changes known to be done, and so the least number of versions in the store.
    made: u32,
    /// The locks that it holds, with their tokens.
    locks: BTreeMap<Key, u32>,
    /// The contexts it got with its answers, by key.
    given: BTreeMap<Key, Arc<Context>>,
    /// The context that each request under way carries, by number: the one the client had when it
    /// first made the request.
    handed: BTreeMap<u32, Arc<Context>>,
    /// The answers so far to the requests under way, by number, each with the nodes that gave it. Empty unless the
    /// protocol makes clients wait for several.
    vouchers: BTreeMap<u32, Vec<(Outcome, NodeSet)>>,
}

impl Client {
    /// A client that has made no request yet.
    #[must_use]
    pub fn new(id: ClientId, plan: ClientPlan, retries: bool, seed: u64, nodes: usize, writers: u32) -> Self {
        let anyone = Stream::of(seed, Force::Client, u32::from(id.0), 0).below(nodes as u64);
        let node = plan.target.unwrap_or(NodeId::at(anyone as usize));
        Self {
            id,
            plan,
            retries,
            issued: 0,
            pending: BTreeMap::new(),
            deadlines: VecDeque::new(),
            queued: None,
            node,
            nodes: nodes as u8,
            suspicion: Suspicion::default(),
            writers,
            last: Value(0),
            made: 0,
            locks: BTreeMap::new(),
            given: BTreeMap::new(),
            handed: BTreeMap::new(),
            vouchers: BTreeMap::new(),
        }
    }

    /// Its planned behaviour.
    #[must_use]
    pub const fn plan(&self) -> &ClientPlan {
        &self.plan
    }

    /// The node that it is located at, if any.
    pub(super) fn stands(&self) -> Option<NodeId> {
        self.plan.stands()
    }

    /// The node that it asks next.
    pub(super) const fn next_node(&self) -> NodeId {
        self.node
    }

    /// The number of requests, or of attempts if there are more, that wait for an answer.
    pub(super) fn waiting(&self) -> usize {
        self.pending.len().max(self.deadlines.len())
    }

    /// Whether it has made all its requests.
    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.plan.limit.is_some_and(|limit| self.issued >= limit)
    }

    /// Makes its next request, which it chooses itself.
    pub fn issue(&mut self, seed: u64, now: Time) -> Pending {
        let count = self.issued + 1;
        let mut stream = Stream::of(seed, Force::Client, u32::from(self.id.0), count);
        let dice = stream.below(100) as u8;
        let place = stream.below(u64::from(self.plan.keys.max(1))) as u8;
        let value = Value(self.issued.wrapping_mul(self.writers).wrapping_add(u32::from(self.id.0)));
        let op = self.chosen(dice, place, value, &mut stream);
        let node = self.node;
        self.ask(op, node, now)
    }

    /// The operation for a request, chosen by the numbers drawn for it. `place` is that of the key among those
    /// that the client uses.
    fn chosen(&mut self, dice: u8, place: u8, value: Value, stream: &mut Stream) -> Op {
        let at = |place: u8| Key(self.plan.key.0.wrapping_add(place));
        let key = at(place);
        let reads = dice < self.plan.reads;
        let compares = dice < self.plan.reads.saturating_add(self.plan.cas);
        match self.plan.asks {
            Asks::Locks => match self.locks.remove(&key) {
                Some(token) => Op::Release { key, token },
                None => Op::Acquire { key },
            },
            Asks::Tree => {
                // There are only a few names, so that requests often concern the same ones.
                let mut path = || {
                    let names = u64::from(self.plan.keys.clamp(2, NAMES));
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
            Asks::Versions if reads => Op::ReadAt { key, version: self.made },
            Asks::Registers | Asks::Versions | Asks::Pairs if reads => Op::Read { key },
            Asks::Registers | Asks::Versions | Asks::Pairs if compares => {
                Op::Cas { key, expect: self.last, value }
            }
            Asks::Registers | Asks::Versions => Op::Write { key, value },
            // The second key is the next one, cyclically, and always a different one.
            Asks::Pairs => Op::Pair { a: key, b: at((place + 1) % self.plan.keys.max(2)), value },
        }
    }

    /// Makes a request for a given operation.
    pub fn ask(&mut self, op: Op, node: NodeId, now: Time) -> Pending {
        self.issued += 1;
        if let Some(context) = op.key().and_then(|key| self.given.get(&key)) {
            self.handed.insert(self.issued, Arc::clone(context));
        }
        let deadline = now + self.plan.retry;
        self.wait(Pending { seq: self.issued, op, node, tries: 1, deadline, given_up: false })
    }

    /// The context that all attempts of a request carry. `None` if the request has been answered, so that an
    /// attempt that arrives later carries nothing.
    pub(super) fn hands_in(&self, seq: u32) -> Option<Arc<Context>> {
        self.handed.get(&seq).cloned()
    }

    fn wait(&mut self, pending: Pending) -> Pending {
        self.pending.insert(pending.seq, pending);
        self.deadlines.push_back((pending.deadline, pending.seq));
        pending
    }

    /// The rest before the next request, drawn for the request after `seq`.
    #[must_use]
    pub fn rest(&self, seed: u64, seq: u32) -> Span {
        let range = match self.plan.pace {
            Pace::Closed { think, .. } => think,
            Pace::Open { every } => every,
        };
        if range.least == range.most {
            return range.least;
        }
        let mut stream = Stream::of(seed, Force::Client, u32::from(self.id.0) | 1 << 16, seq);
        stream.span(range)
    }

    /// The earliest deadline of its requests.
    pub fn next_deadline(&mut self) -> Option<Time> {
        while let Some((deadline, seq)) = self.deadlines.front() {
            if self.pending.get(seq).is_some_and(|pending| pending.deadline == *deadline) {
                return Some(*deadline);
            }
            self.deadlines.pop_front();
        }
        None
    }

    /// Handles a request that has reached its deadline: asks the next node, or goes on without the answer.
    pub fn overdue(&mut self, now: Time) -> Option<Overdue> {
        self.next_deadline().filter(|deadline| *deadline <= now)?;
        let (_, seq) = self.deadlines.pop_front()?;
        let pending = self.pending.get_mut(&seq)?;
        let node = NodeId((pending.node.0 + 1) % self.nodes);
        self.node = node;
        self.suspicion.note_failure(pending.op, pending.node, self.nodes);
        pending.given_up = !is_read(pending.op) && !self.retries;
        let pending = *pending;
        Some(if pending.given_up {
            Overdue::GivenUp(pending)
        } else {
            Overdue::Again(self.again(pending, node, now))
        })
    }

    fn again(&mut self, pending: Pending, node: NodeId, now: Time) -> Pending {
        self.wait(Pending { node, tries: pending.tries + 1, deadline: now + self.plan.retry, ..pending })
    }

    /// Notes an answer, and returns all nodes that have given it; none if the request is over.
    pub(super) fn vouch(&mut self, seq: u32, node: NodeId, outcome: Outcome) -> NodeSet {
        if !self.pending.contains_key(&seq) {
            return NodeSet::EMPTY;
        }
        let answers = self.vouchers.entry(seq).or_default();
        let place = answers.iter().position(|(known, _)| *known == outcome).unwrap_or(answers.len());
        answers.resize(answers.len().max(place + 1), (outcome, NodeSet::EMPTY));
        answers[place].1.insert(node);
        answers[place].1
    }

    /// Handles an answer. A redirect sends the request again.
    pub fn answered(
        &mut self,
        seq: u32,
        node: NodeId,
        outcome: Outcome,
        context: Option<Arc<Context>>,
        now: Time,
    ) -> Answered {
        let Some(pending) = self.pending.get(&seq).copied() else { return Answered::Late };
        if pending.given_up {
            // The client has made other requests since, and this answer would tell it nothing.
            if matches!(outcome, Outcome::Redirect(_) | Outcome::Unknown) {
                return Answered::Late;
            }
            self.pending.remove(&seq);
            return Answered::Belated;
        }
        match outcome {
            Outcome::Redirect(Some(leader)) if leader.0 < self.nodes => {
                if pending.node != node {
                    return Answered::Late;
                }
                self.node = self.suspicion.after_redirect(node, leader);
                Answered::Again(self.again(pending, self.node, now))
            }
            // The redirect names no node; at the deadline, the next node is asked.
            Outcome::Redirect(_) => Answered::Late,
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
                self.handed.remove(&seq);
                if let (Some(context), Some(key)) = (context, pending.op.key()) {
                    Arc::make_mut(self.given.entry(key).or_default()).join(&context);
                }
                // A node that does not know the outcome is not asked next.
                let next = NodeId((pending.node.0 + 1) % self.nodes);
                // If several nodes answer, the one that was asked is asked again.
                let same = self.vouchers.remove(&seq).map_or(node, |_| pending.node);
                self.node = if outcome == Outcome::Unknown { next } else { same };
                if outcome == Outcome::Unknown {
                    self.suspicion.note_failure(pending.op, node, self.nodes);
                } else if outcome != Outcome::Refused {
                    self.suspicion.note_success(pending.op);
                }
                match (pending.op, outcome) {
                    (
                        Op::Write { value, .. } | Op::Cas { value, .. } | Op::Pair { value, .. },
                        Outcome::Done,
                    ) => {
                        self.last = value;
                        self.made = self.made.saturating_add(1);
                    }
                    (Op::Acquire { key }, Outcome::Granted(token)) => {
                        self.locks.insert(key, token);
                    }
                    (_, Outcome::Value(Some(value))) => self.last = value,
                    _ => {}
                }
                Answered::Finished
            }
        }
    }

    /// The id of the request with this number.
    #[must_use]
    pub const fn request(&self, seq: u32) -> RequestId {
        RequestId { client: self.id, seq }
    }
}

/// The reaction of a client to a request that has reached its deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Overdue {
    /// It asks another node.
    Again(Pending),
    /// It goes on without knowing the outcome of the request.
    GivenUp(Pending),
}

/// The consequence of an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answered {
    /// The request is over.
    Finished,
    /// The request is over, but the client had already gone on without the answer.
    Belated,
    /// The request is sent again, to the node that the answer named unless that one keeps failing.
    Again(Pending),
    /// Nothing: the request was over already, or the answer is no help yet.
    Late,
}

/// A request from its call to its answer, with all its attempts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The request and its operation.
    pub command: Command,
    /// The time of the call.
    pub called: Time,
    /// The node that was asked first.
    pub node: NodeId,
    /// The answer: its time, its node and its content; `None` if there is none yet.
    pub returned: Option<(Time, NodeId, Outcome)>,
    /// The number of attempts.
    pub tries: u32,
}

/// An attempt that got no answer before its client's timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timeout {
    /// The time at which the client stopped waiting.
    pub at: Time,
    /// The index of the operation in the history.
    pub operation: u32,
    /// Whether the client repeated the request. Otherwise it gave up.
    pub is_retried: bool,
}

/// The requests of clients and their answers, which a linearizability checker reads.
#[derive(Clone, Debug, Default)]
pub struct History {
    operations: Vec<Operation>,
    /// All commands that were requested, in order.
    requested: Vec<Command>,
    /// For each client, the indices of its operations in the list, by request number.
    places: Vec<Vec<u32>>,
    timeouts: Vec<Timeout>,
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
        &self.requested
    }

    /// Records a call. Returns the index of the operation.
    pub fn called(&mut self, at: Time, command: Command, node: NodeId) -> u32 {
        let client = usize::from(command.request.client.0);
        if self.places.len() <= client {
            self.places.resize(client + 1, Vec::new());
        }
        // A client numbers its requests from 1 without gaps.
        let place = self.operations.len() as u32;
        self.places[client].push(place);
        self.operations.push(Operation { command, called: at, node, returned: None, tries: 1 });
        self.requested.push(command);
        place
    }

    /// All attempts that have timed out, in the order of time.
    #[doc(hidden)]
    #[must_use]
    pub fn timeouts(&self) -> &[Timeout] {
        &self.timeouts
    }

    pub(super) fn timed_out(&mut self, at: Time, request: RequestId, is_retried: bool) {
        self.timeouts.extend(self.place(request).map(|operation| Timeout { at, operation, is_retried }));
    }

    pub(super) fn tried(&mut self, request: RequestId) {
        let place = self.place(request);
        if let Some(operation) = place.and_then(|place| self.operations.get_mut(place as usize)) {
            operation.tries += 1;
        }
    }

    /// Records an answer. Returns the index of the operation.
    pub fn returned(&mut self, at: Time, request: RequestId, node: NodeId, outcome: Outcome) -> Option<u32> {
        let place = self.place(request)?;
        self.operations.get_mut(place as usize)?.returned = Some((at, node, outcome));
        Some(place)
    }

    /// The index of a request's operation in the list.
    #[doc(hidden)]
    #[must_use]
    pub fn place(&self, request: RequestId) -> Option<u32> {
        let own = self.places.get(usize::from(request.client.0))?;
        own.get(request.seq.checked_sub(1)? as usize).copied()
    }
}
