//! Runs a protocol's nodes and identifies their states by numeric IDs. This is the only part of the bounded
//! environment that is compiled separately for each protocol.
//!
//! A node with its disk and timers is stored once, however many states contain it, and its reaction to an
//! input is computed once.

use super::pool::{Book, Pool};
use crate::model::{
    Ballot, Command, Context, Durable, Effects, Entry, Fact, Held, Index, Input, Inspection, LocalTime,
    Message, NodeId, Outcome as Answer, Protocol, RequestId, SpanRange, Spec, TimerKind, Turn,
};
use crate::sim::{Executor, carry_out};
use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

/// An event at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stimulus {
    /// The node starts or restarts.
    Boot,
    /// The node crashes.
    Crash,
    /// The message with this pool ID arrives.
    Message(u32),
    /// The timer with this code fires.
    Timer(u8),
    /// A client request arrives. Each command must have a unique sequence number.
    Request(Command),
}

impl Stimulus {
    fn packed(self) -> u64 {
        let (kind, which): (u64, u64) = match self {
            Self::Boot => (0, 0),
            Self::Crash => (1, 0),
            Self::Message(message) => (2, message.into()),
            Self::Timer(code) => (3, code.into()),
            Self::Request(command) => (4, command.request.seq.into()),
        };
        kind << 32 | which
    }
}

/// The entries decided, with their slots.
type Decided = Vec<(Index, Entry)>;
/// The replies sent to clients, with their request IDs.
type Told = Vec<(RequestId, Answer)>;

/// The result of a node handling one input. A stimulus can cause several steps, because the node's messages to
/// itself are handled immediately.
#[derive(Debug)]
pub(super) struct Step {
    /// A unique ID for this node step, used as a cache key for property checks.
    pub(super) id: u32,
    /// The ID of the node's new state.
    pub(super) machine: u32,
    /// Whether the node has just started.
    pub(super) booted: bool,
    /// The slots that the step decided.
    pub(super) decided: Decided,
    /// The replies that the step sent to clients.
    pub(super) told: Told,
}

/// The steps that a node takes and the messages that it sends in response to a stimulus.
#[derive(Debug)]
pub(super) struct Outcome {
    /// A unique ID for this response of a node to an event, used as a cache key.
    pub(super) id: u32,
    /// The node's result for each input that it handled, in order. The last one has the final state of the node.
    pub(super) steps: Vec<Step>,
    /// The pool IDs of the messages sent to other nodes, in order. The node's messages to itself are handled in
    /// `steps`.
    pub(super) sent: Vec<u32>,
}

/// A type-erased protocol, whose node states and messages are identified by numeric IDs.
pub(super) trait Replicas {
    /// The description of the protocol.
    fn spec(&self) -> &'static Spec;
    /// Returns the ID of a node's state before its first boot.
    fn blank(&mut self, node: NodeId) -> u32;
    /// Applies an event to the node state with ID `machine`, and returns the resulting states and sent messages.
    fn react(&mut self, machine: u32, stimulus: Stimulus) -> Rc<Outcome>;
    /// Returns a protocol-independent view of the node state with ID `machine`.
    fn inspect(&self, machine: u32) -> Inspection<'_>;
    /// The command that a node accepted last, as stored on its disk.
    fn accepted(&self, machine: u32) -> Option<(Ballot, Command)>;
    /// The register that was written last to the node's disk.
    fn held(&self, machine: u32) -> Option<Held>;
    /// Returns a bit mask of the node's armed timers.
    fn armed(&self, machine: u32) -> u32;
    /// Whether a node is up.
    fn is_up(&self, machine: u32) -> bool;
    /// The sender, the recipient and the content of a message.
    fn envelope(&self, message: u32) -> (NodeId, NodeId, Fact);
    /// Returns the approximate memory usage in bytes.
    fn bytes(&self) -> usize;
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Machine<P: Protocol> {
    me: NodeId,
    /// The protocol's state; `None` before the first start. For a node that is down, it is the
    /// state before the crash.
    state: Option<P>,
    disk: P::Durable,
    armed: u32,
    up: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Envelope<M> {
    from: NodeId,
    to: NodeId,
    message: M,
}

/// Executes a node's effects during a step. Timers have no duration, writes reach the disk immediately, and clients
/// do not react to replies.
struct Around<'a, P: Protocol> {
    machine: &'a mut Machine<P>,
    nodes: usize,
    messages: &'a mut Pool<Envelope<P::Message>>,
    sent: &'a mut Vec<u32>,
    /// The messages that the node sent to itself.
    own: &'a mut VecDeque<P::Message>,
    decided: Decided,
    told: Told,
}

impl<P: Protocol> Executor<P> for Around<'_, P> {
    fn send(&mut self, to: NodeId, message: P::Message) {
        let from = self.machine.me;
        if to == from {
            self.own.push_back(message);
        } else if to.index() < self.nodes {
            self.sent.push(self.messages.put(Envelope { from, to, message }));
        }
    }

    fn set_timer(&mut self, timer: P::Timer, _range: SpanRange) {
        self.machine.armed |= 1 << (timer.code() & 31);
    }

    fn cancel_timer(&mut self, timer: P::Timer) {
        self.machine.armed &= !(1 << (timer.code() & 31));
    }

    fn disk(&mut self) -> &mut P::Durable {
        &mut self.machine.disk
    }

    fn reply(&mut self, request: RequestId, outcome: Answer, _context: Option<Arc<Context>>) {
        self.told.push((request, outcome));
    }

    fn decide(&mut self, slot: Index, entry: Entry) {
        self.decided.push((slot, entry));
    }
}

/// The interned node states and messages of protocol `P`, with a cache of the nodes' reactions.
pub(super) struct Of<P: Protocol> {
    config: P::Config,
    nodes: usize,
    machines: Pool<Machine<P>>,
    messages: Pool<Envelope<P::Message>>,
    known: Book<Rc<Outcome>>,
    steps: u32,
    outcomes: u32,
    /// The heap memory owned by the node states and reactions, in bytes.
    weight: usize,
    out: Effects<P>,
}

/// The maximum number of inputs that a node handles in response to one event. After that, its messages to itself
/// are dropped, to prevent an infinite loop.
const OWN_MAX: usize = 1_000;

/// The time on every node's clock. It must not advance, or no state would ever repeat.
const NOW: LocalTime = LocalTime(0);

impl<P: Protocol> Of<P> {
    pub(super) fn new(config: P::Config, nodes: usize) -> Self {
        let (machines, messages) = (Pool::new(), Pool::new());
        let (known, out) = (Book::new(2), Effects::default());
        Self { config, nodes, machines, messages, known, steps: 0, outcomes: 0, weight: 0, out }
    }

    fn keep(&mut self, machine: Machine<P>) -> u32 {
        let (before, weight) = (self.machines.len(), machine.disk.weight());
        let number = self.machines.put(machine);
        if self.machines.len() > before {
            // The node's own state is about as large as its copy on disk.
            self.weight += 2 * weight;
        }
        number
    }

    /// Handles one input and applies its effects. The node's messages to itself are added to `self_messages`.
    fn step(
        &mut self,
        machine: &mut Machine<P>,
        input: Option<Input<P>>,
        outcome: &mut Outcome,
        own: &mut VecDeque<P::Message>,
    ) {
        let booted = input.is_none();
        let turn = &mut Turn { me: machine.me, config: &self.config, now: NOW, out: &mut self.out };
        match (input, &mut machine.state) {
            (Some(input), Some(state)) => state.step(input, turn),
            (_, state) => *state = Some(P::boot(machine.disk.clone(), turn)),
        }
        let results = self.carry_out(machine, outcome, own);
        self.stepped(machine, booted, results, outcome);
    }

    /// Applies the effects of a node's step, and returns its decisions and replies.
    fn carry_out(
        &mut self,
        machine: &mut Machine<P>,
        outcome: &mut Outcome,
        own: &mut VecDeque<P::Message>,
    ) -> (Decided, Told) {
        let mut around = Around {
            machine,
            nodes: self.nodes,
            messages: &mut self.messages,
            sent: &mut outcome.sent,
            own,
            decided: Vec::new(),
            told: Vec::new(),
        };
        carry_out(&mut around, &mut self.out);
        (around.decided, around.told)
    }

    fn stepped(
        &mut self,
        machine: &Machine<P>,
        booted: bool,
        (decided, told): (Decided, Told),
        outcome: &mut Outcome,
    ) {
        let machine = self.keep(machine.clone());
        outcome.steps.push(Step { id: self.steps, machine, booted, decided, told });
        self.steps += 1;
    }
}

impl<P: Protocol> Replicas for Of<P> {
    fn spec(&self) -> &'static Spec {
        P::spec_in(&self.config)
    }

    fn blank(&mut self, node: NodeId) -> u32 {
        self.keep(Machine { me: node, state: None, disk: P::Durable::default(), armed: 0, up: false })
    }

    fn react(&mut self, machine: u32, stimulus: Stimulus) -> Rc<Outcome> {
        let key = [machine.into(), stimulus.packed()];
        if let Some(known) = self.known.get(&key) {
            return known;
        }
        let mut now = self.machines.get(machine).clone();
        // Use a separate counter for IDs, because `reaction_cache` may be full and not store this reaction.
        self.outcomes += 1;
        let mut outcome = Outcome { id: self.outcomes, steps: Vec::new(), sent: Vec::new() };
        let mut own = VecDeque::new();
        let input = match stimulus {
            Stimulus::Crash => {
                if let Some((resets, state)) = P::RESETS.zip(now.state.as_mut()) {
                    resets(
                        state,
                        &mut Turn { me: now.me, config: &self.config, now: NOW, out: &mut self.out },
                    );
                    self.carry_out(&mut now, &mut outcome, &mut VecDeque::new());
                }
                (now.up, now.armed) = (false, 0);
                self.stepped(&now, false, Default::default(), &mut outcome);
                None
            }
            Stimulus::Boot => {
                (now.up, now.state) = (true, None);
                self.step(&mut now, None, &mut outcome, &mut own);
                None
            }
            Stimulus::Message(message) => {
                let Envelope { from, message, .. } = self.messages.get(message).clone();
                Some(Input::Message { from, message })
            }
            Stimulus::Timer(code) => {
                now.armed &= !(1 << (code & 31));
                P::Timer::from_code(code).map(Input::Timer)
            }
            Stimulus::Request(Command { request: id, op }) => Some(Input::Request { id, op }),
        };
        if let Some(input) = input {
            self.step(&mut now, Some(input), &mut outcome, &mut own);
        }
        // Deliver the node's messages to itself immediately.
        while let Some(message) = own.pop_front().filter(|_| outcome.steps.len() < OWN_MAX) {
            let input = Input::Message { from: now.me, message };
            self.step(&mut now, Some(input), &mut outcome, &mut own);
        }
        let outcome = Rc::new(outcome);
        self.weight += 128 + outcome.steps.len() * size_of::<Step>() + outcome.sent.len() * 4;
        self.known.note(&key, Rc::clone(&outcome));
        outcome
    }

    fn inspect(&self, machine: u32) -> Inspection<'_> {
        self.machines.get(machine).state.as_ref().map_or_else(Inspection::default, Protocol::inspect)
    }

    fn accepted(&self, machine: u32) -> Option<(Ballot, Command)> {
        self.machines.get(machine).disk.accepted()
    }

    fn held(&self, machine: u32) -> Option<Held> {
        self.machines.get(machine).disk.held()
    }

    fn armed(&self, machine: u32) -> u32 {
        self.machines.get(machine).armed
    }

    fn is_up(&self, machine: u32) -> bool {
        self.machines.get(machine).up
    }

    fn envelope(&self, message: u32) -> (NodeId, NodeId, Fact) {
        let Envelope { from, to, message } = self.messages.get(message);
        (*from, *to, message.brief())
    }

    fn bytes(&self) -> usize {
        self.machines.bytes() + self.messages.bytes() + self.known.bytes() + self.weight
    }
}
