//! Runs a protocol's nodes and identifies their states by numeric IDs. This is the only part of the bounded
//! environment that is compiled separately for each protocol.
//!
//! A node with its disk and timers is stored once, however many states contain it, and its reaction to an
//! input is computed once.

use super::pool::{InternPool, ResultCache};
use crate::model::{
    Ballot, CausalContext, Command, Durable, Effects, Entry, Fact, Index, Input, Inspection, LocalTime,
    Message, NodeId, Outcome as Answer, Protocol, RegisterVersion, RequestId, SpanRange, Spec, StepContext,
    TimerKind,
};
use crate::sim::{Executor, carry_out};
use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

/// An event at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NodeStimulus {
    /// The node starts or restarts.
    Boot,
    Crash,
    /// The message with this pool ID arrives.
    Message(u32),
    /// The timer with this code fires.
    Timer(u8),
    /// A client request arrives. Each command must have a unique sequence number.
    Request(Command),
}

impl NodeStimulus {
    fn cache_key(self) -> u64 {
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
type DecidedEntries = Vec<(Index, Entry)>;
/// The replies sent to clients, with their request IDs.
type ClientReplies = Vec<(RequestId, Answer)>;

/// The result of a node handling one input. A stimulus can cause several steps, because the node's messages to
/// itself are handled immediately.
#[derive(Debug)]
pub(super) struct ReactionStep {
    /// A unique ID for this node step, used as a cache key for property checks.
    pub(super) id: u32,
    pub(super) node_state_id: u32,
    /// Whether the node has just started.
    pub(super) booted: bool,
    /// The slots that the step decided.
    pub(super) decided: DecidedEntries,
    /// The replies that the step sent to clients.
    pub(super) replies: ClientReplies,
}

/// The steps that a node takes and the messages that it sends in response to a stimulus.
#[derive(Debug, Default)]
pub(super) struct NodeReaction {
    /// A unique ID for this response of a node to an event, used as a cache key.
    pub(super) id: u32,
    /// The node's result for each input that it handled, in order. The last one has the final state of the node.
    pub(super) steps: Vec<ReactionStep>,
    /// The pool IDs of the messages sent to other nodes, in order. The node's messages to itself are handled in
    /// `steps`.
    pub(super) sent_message_ids: Vec<u32>,
}

/// A type-erased protocol, whose node states and messages are identified by numeric IDs.
pub(super) trait ErasedProtocol {
    /// The description of the protocol.
    fn spec(&self) -> &'static Spec;
    /// Returns the ID of a node's state before its first boot.
    fn blank(&mut self, node: NodeId) -> u32;
    /// Applies an event to the node state with ID `machine`, and returns the resulting states and sent messages.
    fn react(&mut self, machine: u32, stimulus: NodeStimulus) -> Rc<NodeReaction>;
    /// Returns a protocol-independent view of the node state with ID `machine`.
    fn inspect(&self, machine: u32) -> Inspection<'_>;
    /// The command that a node accepted last, as stored on its disk.
    fn accepted(&self, machine: u32) -> Option<(Ballot, Command)>;
    /// The register that was written last to the node's disk.
    fn held(&self, machine: u32) -> Option<RegisterVersion>;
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
struct ExploredNode<P: Protocol> {
    me: NodeId,
    /// The protocol's state; `None` before the first start. For a node that is down, it is the
    /// state before the crash.
    state: Option<P>,
    disk: P::Durable,
    armed_timer_mask: u32,
    is_up: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Envelope<M> {
    from: NodeId,
    to: NodeId,
    message: M,
}

/// Executes a node's effects during a step. Timers have no duration, writes reach the disk immediately, and clients
/// do not react to replies.
struct InstantExecutor<'a, P: Protocol> {
    node: &'a mut ExploredNode<P>,
    node_count: usize,
    messages: &'a mut InternPool<Envelope<P::Message>>,
    sent_message_ids: &'a mut Vec<u32>,
    /// The messages that the node sent to itself.
    self_messages: &'a mut VecDeque<P::Message>,
    decided: DecidedEntries,
    replies: ClientReplies,
}

impl<P: Protocol> Executor<P> for InstantExecutor<'_, P> {
    fn send(&mut self, to: NodeId, message: P::Message) {
        let from = self.node.me;
        if to == from {
            self.self_messages.push_back(message);
        } else if to.index() < self.node_count {
            self.sent_message_ids.push(self.messages.intern(Envelope { from, to, message }));
        }
    }

    fn set_timer(&mut self, timer: P::Timer, _range: SpanRange) {
        self.node.armed_timer_mask |= 1 << (timer.code() & 31);
    }

    fn cancel_timer(&mut self, timer: P::Timer) {
        self.node.armed_timer_mask &= !(1 << (timer.code() & 31));
    }

    fn disk(&mut self) -> &mut P::Durable {
        &mut self.node.disk
    }

    fn reply(&mut self, request: RequestId, outcome: Answer, _context: Option<Arc<CausalContext>>) {
        self.replies.push((request, outcome));
    }

    fn decide(&mut self, slot: Index, entry: Entry) {
        self.decided.push((slot, entry));
    }
}

/// The interned node states and messages of protocol `P`, with a cache of the nodes' reactions.
pub(super) struct InternedProtocol<P: Protocol> {
    config: P::Config,
    node_count: usize,
    node_states: InternPool<ExploredNode<P>>,
    messages: InternPool<Envelope<P::Message>>,
    reaction_cache: ResultCache<Rc<NodeReaction>>,
    step_count: u32,
    reaction_count: u32,
    /// The heap memory owned by the node states and reactions, in bytes.
    heap_bytes: usize,
    effect_buffer: Effects<P>,
}

/// The maximum number of inputs that a node handles in response to one event. After that, its messages to itself
/// are dropped, to prevent an infinite loop.
const STEPS_PER_STIMULUS_MAX: usize = 1_000;

/// The time on every node's clock. It must not advance, or no state would ever repeat.
const FROZEN_TIME: LocalTime = LocalTime(0);

impl<P: Protocol> InternedProtocol<P> {
    pub(super) fn new(config: P::Config, node_count: usize) -> Self {
        let (node_states, messages) = (InternPool::new(), InternPool::new());
        let (reaction_cache, effect_buffer) = (ResultCache::new(2), Effects::default());
        Self {
            config,
            node_count,
            node_states,
            messages,
            reaction_cache,
            step_count: 0,
            reaction_count: 0,
            heap_bytes: 0,
            effect_buffer,
        }
    }

    fn intern_node(&mut self, machine: ExploredNode<P>) -> u32 {
        // The node's own state is about as large as its copy on disk.
        let bytes = 2 * machine.disk.weight();
        self.node_states.intern_with_heap(machine, bytes)
    }

    /// Handles one input and applies its effects. The node's messages to itself are added to `self_messages`.
    fn step(
        &mut self,
        machine: &mut ExploredNode<P>,
        input: Option<Input<P>>,
        outcome: &mut NodeReaction,
        self_messages: &mut VecDeque<P::Message>,
    ) {
        let booted = input.is_none();
        let ctx = &mut StepContext {
            me: machine.me,
            config: &self.config,
            now: FROZEN_TIME,
            out: &mut self.effect_buffer,
        };
        match (input, &mut machine.state) {
            (Some(input), Some(state)) => state.step(input, ctx),
            (_, state) => *state = Some(P::boot(machine.disk.clone(), ctx)),
        }
        let results = self.apply_effects(machine, outcome, self_messages);
        self.record_step(machine, booted, results, outcome);
    }

    /// Applies the effects of a node's step, and returns its decisions and replies.
    fn apply_effects(
        &mut self,
        node: &mut ExploredNode<P>,
        outcome: &mut NodeReaction,
        self_messages: &mut VecDeque<P::Message>,
    ) -> (DecidedEntries, ClientReplies) {
        let mut executor = InstantExecutor {
            node,
            node_count: self.node_count,
            messages: &mut self.messages,
            sent_message_ids: &mut outcome.sent_message_ids,
            self_messages,
            decided: Vec::new(),
            replies: Vec::new(),
        };
        carry_out(&mut executor, &mut self.effect_buffer);
        (executor.decided, executor.replies)
    }

    fn record_step(
        &mut self,
        node_state_id: &ExploredNode<P>,
        booted: bool,
        (decided, replies): (DecidedEntries, ClientReplies),
        outcome: &mut NodeReaction,
    ) {
        let node_state_id = self.intern_node(node_state_id.clone());
        outcome.steps.push(ReactionStep { id: self.step_count, node_state_id, booted, decided, replies });
        self.step_count += 1;
    }
}

impl<P: Protocol> ErasedProtocol for InternedProtocol<P> {
    fn spec(&self) -> &'static Spec {
        P::spec_in(&self.config)
    }

    fn blank(&mut self, node: NodeId) -> u32 {
        self.intern_node(ExploredNode {
            me: node,
            state: None,
            disk: P::Durable::default(),
            armed_timer_mask: 0,
            is_up: false,
        })
    }

    fn react(&mut self, machine: u32, stimulus: NodeStimulus) -> Rc<NodeReaction> {
        let key = [machine.into(), stimulus.cache_key()];
        if let Some(known) = self.reaction_cache.get(&key) {
            return known;
        }
        let mut now = self.node_states.get(machine).clone();
        // Use a separate counter for IDs, because `reaction_cache` may be full and not store this reaction.
        self.reaction_count += 1;
        let mut outcome = NodeReaction { id: self.reaction_count, ..NodeReaction::default() };
        let mut self_messages = VecDeque::new();
        let input = match stimulus {
            NodeStimulus::Crash => {
                if let Some((resets, state)) = P::RESETS.zip(now.state.as_mut()) {
                    resets(
                        state,
                        &mut StepContext {
                            me: now.me,
                            config: &self.config,
                            now: FROZEN_TIME,
                            out: &mut self.effect_buffer,
                        },
                    );
                    self.apply_effects(&mut now, &mut outcome, &mut VecDeque::new());
                }
                (now.is_up, now.armed_timer_mask) = (false, 0);
                self.record_step(&now, false, Default::default(), &mut outcome);
                None
            }
            NodeStimulus::Boot => {
                (now.is_up, now.state) = (true, None);
                self.step(&mut now, None, &mut outcome, &mut self_messages);
                None
            }
            NodeStimulus::Message(message) => {
                let Envelope { from, message, .. } = self.messages.get(message).clone();
                Some(Input::Message { from, message })
            }
            NodeStimulus::Timer(code) => {
                now.armed_timer_mask &= !(1 << (code & 31));
                P::Timer::from_code(code).map(Input::Timer)
            }
            NodeStimulus::Request(Command { request: id, op }) => Some(Input::Request { id, op }),
        };
        if let Some(input) = input {
            self.step(&mut now, Some(input), &mut outcome, &mut self_messages);
        }
        // Deliver the node's messages to itself immediately.
        while let Some(message) =
            self_messages.pop_front().filter(|_| outcome.steps.len() < STEPS_PER_STIMULUS_MAX)
        {
            let input = Input::Message { from: now.me, message };
            self.step(&mut now, Some(input), &mut outcome, &mut self_messages);
        }
        let outcome = Rc::new(outcome);
        self.heap_bytes +=
            128 + outcome.steps.len() * size_of::<ReactionStep>() + outcome.sent_message_ids.len() * 4;
        self.reaction_cache.insert(&key, Rc::clone(&outcome));
        outcome
    }

    fn inspect(&self, machine: u32) -> Inspection<'_> {
        self.node_states.get(machine).state.as_ref().map_or_else(Inspection::default, Protocol::inspect)
    }

    fn accepted(&self, machine: u32) -> Option<(Ballot, Command)> {
        self.node_states.get(machine).disk.accepted()
    }

    fn held(&self, machine: u32) -> Option<RegisterVersion> {
        self.node_states.get(machine).disk.held()
    }

    fn armed(&self, machine: u32) -> u32 {
        self.node_states.get(machine).armed_timer_mask
    }

    fn is_up(&self, machine: u32) -> bool {
        self.node_states.get(machine).is_up
    }

    fn envelope(&self, message: u32) -> (NodeId, NodeId, Fact) {
        let Envelope { from, to, message } = self.messages.get(message);
        (*from, *to, message.brief())
    }

    fn bytes(&self) -> usize {
        self.node_states.approx_bytes()
            + self.messages.approx_bytes()
            + self.reaction_cache.approx_bytes()
            + self.heap_bytes
    }
}
