//! A replica as a pure state machine: inputs go in through one function, and an ordered list of effects comes
//! out.

use super::picture::{Card, Layout};
use super::{
    Ballot, CausalContext, Command, Entry, Fact, Forgery, Index, Inspection, InspectorField, Key, LocalTime,
    Log, NodeId, NodeSet, Op, Outcome, QuorumProgress, RegisterVersion, RequestId, Rule, Settings,
    SignedVote, SpanRange, Spec, StateCell, Term, Topology, Value, Weight, WritePath,
};
use std::fmt::Debug;
use std::hash::Hash;
use std::sync::Arc;

/// An algorithm as it runs on a single node. It does no I/O and uses no randomness: the same state and the
/// same input give the same new state and the same effects.
///
/// A node changes only in [`Protocol::step`]. It generates no random numbers, because the simulator picks each
/// timer's duration from a range. Its only clock is [`StepContext::now`], which may drift.
pub trait Protocol: Clone + Debug + Eq + Hash + 'static {
    /// The messages that nodes send each other.
    type Message: Message;
    /// The timers of a node.
    type Timer: TimerKind;
    /// The part of a node's state that survives a crash.
    type Durable: Durable;
    /// Everything fixed for a run: quorum rule, timings, switches and flaws.
    type Config: Clone + Debug + 'static;

    /// The protocol's names, phases, settings and texts.
    const SPEC: &'static Spec;

    /// Returns the spec for one run. Override this if the messages, timers or roles depend on the configuration.
    fn spec_in(_config: &Self::Config) -> &'static Spec {
        Self::SPEC
    }

    /// The CPU cost of a step, relative to a typical protocol. If it is above 1, runs are computed in smaller
    /// slices, and the diagram calls [`Protocol::awaits`] before it tests a reply on a copy of the node.
    const STEP_COST: u32 = 1;

    /// Whether a client may retry an unanswered write at another node, because the protocol applies it at most
    /// once. If false, the client gives up and treats the outcome as unknown, because a retry might take effect
    /// after other clients have overwritten the first attempt.
    const RETRIES: bool = true;

    /// Whether decisions and client replies are backed by a quorum whose members each wrote to disk before
    /// responding. If false, they rely on the node's own disk, and are held until its writes complete.
    const BY_QUORUM: bool = false;

    /// Builds the configuration from a validated setup.
    fn configure(setup: &Setup<'_>) -> Self::Config;

    /// Whether answers must be linearizable with these settings, in a protocol that is linearizable with the
    /// default ones.
    fn linearizable(_setup: &Setup<'_>) -> bool {
        true
    }

    /// Whether the protocol changes the voting weights through its own messages ([`Op::Reweigh`]).
    const RECONFIGURES: bool = false;

    /// Passes all planned configurations to the protocol before a run. [`Op::Reweigh`] refers to them by their
    /// index in this list. Manual changes need no protocol support, because the nodes are simply given a new
    /// configuration.
    fn plan(_config: &mut Self::Config, _changes: &[Rule]) {}

    /// Returns the voting configuration that this node currently uses. By default, it is the initial one, but a
    /// protocol that reconfigures itself may know a later one.
    fn in_force(&self) -> ActiveConfiguration {
        ActiveConfiguration::default()
    }

    /// Returns the node's quorum rule if the protocol derives its own, for example one per group of nodes. `None`
    /// means that the node uses the run's rule.
    fn counts_by(_config: &Self::Config, _node: NodeId) -> Option<&Rule> {
        None
    }

    /// Starts a node, for the first time (with the default `durable`) or after a crash.
    fn boot(durable: Self::Durable, ctx: &mut StepContext<'_, Self>) -> Self;

    /// Handles one input. Unexpected input never panics and is never dropped silently: the node gives a
    /// reason.
    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_, Self>);

    /// Handles a client request together with the context from earlier replies for the same key
    /// ([`StepContext::reply_with`]). Protocols that return no context need not implement this.
    fn asked(
        &mut self,
        id: RequestId,
        op: Op,
        _context: Option<&CausalContext>,
        ctx: &mut StepContext<'_, Self>,
    ) {
        self.step(Input::Request { id, op }, ctx);
    }

    /// Adopts the scenario's starting state, which is already on disk. This is called only after the node's first
    /// start, with the states of all nodes.
    #[doc(hidden)]
    fn set_initial(&mut self, _nodes: &[super::InitialNode], _ctx: &mut StepContext<'_, Self>) {}

    /// Makes the node try to become leader immediately. This is called after the first start of the [initial
    /// leader](Topology::leader).
    fn lead(&mut self, _ctx: &mut StepContext<'_, Self>) {}

    /// Prepares for a clean shutdown. Afterwards, all writes are flushed, the messages that were waiting for them
    /// are sent, and the node stops.
    fn leave(&mut self, _ctx: &mut StepContext<'_, Self>) {}

    /// Whether a clean shutdown waits until the messages in flight are delivered.
    #[doc(hidden)]
    const DRAINS: bool = true;

    /// Sends the connection resets that the operating system would send when the node's process is killed.
    #[doc(hidden)]
    const RESETS: Option<fn(&mut Self, &mut StepContext<'_, Self>)> = None;

    /// Selects the inputs for the node's failover agent, if it has one. The agent is a separate process next to the
    /// database, such as Patroni.
    #[doc(hidden)]
    const AGENT: Option<FailoverAgentInputFilter<Self>> = None;

    /// Selects the inputs that a node cannot handle while its disk is stalled, even if it is
    /// [diskless](Protocol::diskless_nodes) otherwise.
    #[doc(hidden)]
    const DISK_INPUTS: Option<DiskInputFilter<Self>> = None;

    /// Informs an instance, after each start, that it is the twin of a Byzantine node. It still follows the
    /// protocol, but may choose differently from the original wherever the protocol allows a choice.
    fn become_twin(&mut self, _ctx: &mut StepContext<'_, Self>) {}

    /// Returns the total weight of matching replies that a client waits for. If it is 0, the client accepts the
    /// first reply.
    fn vouchers(_config: &Self::Config) -> Weight {
        Weight(0)
    }

    /// Returns what node `me` currently needs in order to acknowledge a write to `key`. This is used to detect outages.
    #[doc(hidden)]
    fn write_path(&self, _config: &Self::Config, _me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        WritePath::QUORUM
    }

    /// Whether the settings make a message wait for the node's earlier writes, although it
    /// [promises](Message::promises) nothing.
    #[doc(hidden)]
    fn sends_after_writes(_config: &Self::Config, _message: &Self::Message) -> bool {
        false
    }

    /// Returns the nodes that keep their data in memory in a real system, so that a disk stall does not delay their writes.
    #[doc(hidden)]
    fn diskless_nodes(_config: &Self::Config) -> NodeSet {
        NodeSet::EMPTY
    }

    /// Returns a cheap, borrowed view of the node's state for the checkers and the diagram.
    fn inspect(&self) -> Inspection<'_>;

    /// Returns the votes collected so far, or `None` if the node is not waiting for a quorum.
    fn gathering(&self, _config: &Self::Config) -> Option<QuorumProgress> {
        None
    }

    /// Whether a reply counts towards the quorum of [`Protocol::gathering`]. The reply is from the same epoch, and
    /// its sender has not been counted yet. If this returns `None`, the diagram tests the reply on a copy of the
    /// node, so implement it if many requests can be outstanding at once.
    fn awaits(&self, _message: &Self::Message) -> Option<bool> {
        None
    }

    /// Whether the state has grown so large that further steps would be too slow. If so, the run is stopped early.
    fn is_overgrown(&self) -> bool {
        false
    }

    /// Appends the whole state to `out`, line by line, for the inspector.
    fn fields(&self, _config: &Self::Config, _out: &mut Vec<InspectorField>) {}

    /// Returns the state that has no fixed [fields](Protocol::fields), as tuples of a name, a formatted value and
    /// whether it is on disk.
    fn variables(&self, _config: &Self::Config) -> Vec<(String, String, bool)> {
        Vec::new()
    }

    /// Returns the client operation that the model checker submits. By default, it writes `a` for `count` 0, then
    /// `b`, and so on.
    fn asks(count: u8) -> Op {
        Op::Write { key: Key(0), value: Value(count.into()) }
    }

    /// The nodes that this node has links to; `all` are the other nodes.
    fn neighbours(_config: &Self::Config, _node: NodeId, all: NodeSet) -> NodeSet {
        all
    }

    /// Appends the node's cells of the state table to `out`, in display order. The log is not included.
    fn cells(&self, _config: &Self::Config, _out: &mut Vec<StateCell>) {}

    /// Returns the arrangement of the nodes in the diagram, and the labels for messages and quorums.
    fn layout(_config: &Self::Config) -> Layout {
        Layout::default()
    }

    /// Adds the rows that the diagram shows for this node. `now` is the node's local time. A node without rows
    /// shows its log, or else its first [cells](Protocol::cells).
    fn card(&self, _config: &Self::Config, _now: LocalTime, _card: &mut Card) {}

    /// Returns how release 788d53ce numbered this message, for scenario files that refer to messages by number.
    /// Only protocols from that release need this.
    #[doc(hidden)]
    fn numbering(
        _config: &Self::Config,
        _from: NodeId,
        _to: NodeId,
        _message: &Self::Message,
    ) -> LegacyMessageNumbering {
        LegacyMessageNumbering::NextNumber
    }
}

/// Selects the inputs that go to a node's failover agent, a separate process such as Patroni. They are delayed
/// while only the agent is paused.
#[derive(Debug)]
pub struct FailoverAgentInputFilter<P: Protocol> {
    /// Returns whether a message is handled by the node's failover agent instead of its database process.
    pub handles_message: fn(&P::Message) -> bool,
    /// Returns whether a timer belongs to the node's failover agent instead of its database process.
    pub handles_timer: fn(P::Timer) -> bool,
}

/// Selects the inputs that are delayed until a node's disk stall ends.
#[derive(Debug)]
pub struct DiskInputFilter<P: Protocol> {
    /// Returns whether the node's only thread syncs a file for a message, so that all later inputs wait as well.
    pub blocks_node: fn(&P::Message) -> bool,
    /// Returns whether a timer writes a file in the background, so that only the timer waits.
    pub writes_in_background: fn(&P::Config, P::Timer) -> bool,
    /// Returns whether a clean shutdown writes a file, so that a stall turns it into an ordinary crash.
    pub writes_on_shutdown: fn(&P::Config) -> bool,
}

/// How a message counts in the numbering of release 788d53ce, which old scenario files use to refer to messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LegacyMessageNumbering {
    /// The message takes the next sequence number in the numbering that old scenario files use.
    NextNumber,
    /// The message has no number in old scenario files, because release 788d53ce did not send it.
    Unnumbered,
    /// For the numbering in old scenario files, the first message of a round on each link counts as part of a
    /// broadcast that also went to the sender.
    BroadcastIncludingSender {
        /// The sender's round, which starts at 1 and never decreases.
        round: u32,
    },
}

/// The voting configuration that a node currently uses, as an index into the run's list of planned reconfigurations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub struct ActiveConfiguration {
    /// The voting configuration in force: 0 for the initial one, otherwise the 1-based number of a planned
    /// reconfiguration.
    pub now: u8,
    /// The 1-based number of the reconfiguration that is in progress (joint consensus), if any. Its quorums are
    /// required as well.
    pub next: Option<u8>,
}

/// The validated quorum rule, topology and settings from which a protocol builds its configuration.
#[derive(Clone, Copy, Debug)]
pub struct Setup<'a> {
    /// The weight of each node, and the threshold of each phase of the protocol.
    pub rule: &'a Rule,
    /// The sites, and the node configuration that the protocol supports.
    #[doc(hidden)]
    pub topology: &'a Topology,
    /// The protocol's settings and flaws.
    pub settings: &'a Settings,
    /// The run's original weights, if an operator has since edited the running cluster's configuration.
    pub began: Option<&'a [u8]>,
}

impl<'a> Setup<'a> {
    /// The set-up that a run begins with.
    #[must_use]
    pub const fn new(rule: &'a Rule, topology: &'a Topology, settings: &'a Settings) -> Self {
        Self { rule, topology, settings, began: None }
    }

    /// Returns the weights that determine data placement. These are the initial weights, because changing the
    /// voting weights manually does not move data.
    #[must_use]
    pub fn placement_weights(&self) -> &'a [u8] {
        self.began.unwrap_or(self.rule.weights())
    }
}

/// An event that a node reacts to.
#[derive(Clone, Debug)]
pub enum Input<P: Protocol> {
    /// A message arrived.
    Message {
        /// The sender.
        from: NodeId,
        /// The message.
        message: P::Message,
    },
    /// A timer fired.
    Timer(P::Timer),
    /// A client made a request.
    Request {
        /// The id of the request; a retry has the same one.
        id: RequestId,
        /// The operation requested.
        op: Op,
    },
}

/// An action that a node asks for; actions are carried out in order.
///
/// Disk writes take time. Effects that imply durability ([`Effect::waits`]) are held until all of the node's
/// earlier writes, including those of previous steps, are on disk. All other effects happen immediately, so a crash
/// can lose a write even though a later effect has already happened.
#[derive(Clone, Debug)]
// With a word-sized tag, fields are copied at the same offsets at which they were just written. Otherwise, each
// copy stalls until those writes complete.
#[repr(usize)]
pub enum Effect<P: Protocol> {
    /// Sends a message. A message to the node itself is delivered next, and never lost.
    Send {
        /// The recipient.
        to: NodeId,
        /// The message.
        message: P::Message,
    },
    /// Starts a timer, or restarts it.
    SetTimer {
        /// The timer to start.
        timer: P::Timer,
        /// The range from which the timer's duration is chosen at random, measured by the node's own clock.
        range: SpanRange,
    },
    /// Stops a timer.
    CancelTimer(P::Timer),
    /// Writes to disk.
    Persist(<P::Durable as Durable>::Write),
    /// Answers a client.
    Reply {
        /// The client's request.
        request: RequestId,
        /// The answer.
        outcome: Outcome,
        /// The context that the client must send with its later requests for this key, so that nodes need not
        /// remember it.
        context: Option<Arc<CausalContext>>,
    },
    /// Reports that a slot is decided, as far as this node knows. The command is applied.
    Decide {
        /// The slot; a single-decree protocol has only slot 0.
        slot: Index,
        /// The command, with the term, ballot or epoch in which it was proposed (0 if the node does not
        /// report it).
        entry: Entry,
    },
    /// Records in the trace which protocol rule explains the node's action, with the rule's arguments.
    Because(Fact),
}

impl<P: Protocol> Effect<P> {
    /// Whether the effect waits until everything that its node wrote before it is on disk.
    #[must_use]
    pub fn waits(&self) -> bool {
        match self {
            Self::Send { message, .. } => message.promises(),
            Self::Reply { outcome, .. } => !P::BY_QUORUM && !matches!(outcome, Outcome::Redirect(_)),
            Self::Decide { .. } => !P::BY_QUORUM,
            Self::Persist(_) | Self::SetTimer { .. } | Self::CancelTimer(_) | Self::Because(_) => false,
        }
    }
}

/// The ordered list of effects of a step.
#[derive(Clone, Debug)]
pub struct Effects<P: Protocol> {
    list: Vec<Effect<P>>,
    /// The arguments of the step's calls to [`StepContext::report_signatures`].
    pub(crate) signatures: Vec<(SignedVote, NodeSet)>,
}

impl<P: Protocol> Default for Effects<P> {
    fn default() -> Self {
        Self { list: Vec::new(), signatures: Vec::new() }
    }
}

impl<P: Protocol> Effects<P> {
    /// Adds an effect.
    ///
    /// # Panics
    /// Panics after two million effects in one step, so that an infinite loop cannot exhaust memory.
    #[inline]
    pub fn push(&mut self, effect: Effect<P>) {
        // With `while` instead of `if`, the compiler knows that there is spare capacity and builds the effect in place.
        while self.list.len() == self.list.capacity() {
            self.grow_capacity();
        }
        self.list.push(effect);
    }

    #[cold]
    #[inline(never)]
    fn grow_capacity(&mut self) {
        assert!(
            self.list.len() < 1 << 21,
            "two million effects in one step, which suggests an infinite loop"
        );
        self.list.reserve_exact(self.list.len().max(16));
    }

    /// The effects added so far.
    #[must_use]
    pub fn as_slice(&self) -> &[Effect<P>] {
        &self.list
    }

    /// Removes all effects, in order, and keeps the allocated memory.
    pub fn drain(&mut self) -> impl Iterator<Item = Effect<P>> + '_ {
        self.signatures.clear();
        self.list.drain(..)
    }
}

/// The context of one step: the node's ID, configuration and clock, and the list that collects its effects.
///
/// A node affects the outside world only through this context's methods, each of which adds an [`Effect`] to the list.
#[derive(Debug)]
pub struct StepContext<'a, P: Protocol> {
    /// The id of the node.
    pub me: NodeId,
    /// The protocol's configuration for the run, such as its quorum rule and timeouts.
    pub config: &'a P::Config,
    /// The time on the node's own clock.
    pub now: LocalTime,
    /// The effects of the step, in order.
    pub out: &'a mut Effects<P>,
}

impl<P: Protocol> StepContext<'_, P> {
    /// Records in the trace which protocol rule explains the node's action.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn because(&mut self, rule: impl Into<Fact>) {
        self.out.push(Effect::Because(rule.into()));
    }

    /// Reports that the node now holds these signatures of a vote. The trace cannot show this, because nodes relay
    /// signatures in bulk.
    #[doc(hidden)]
    pub fn report_signatures(&mut self, vote: SignedVote, signers: NodeSet) {
        self.out.signatures.push((vote, signers));
    }

    /// Sends a message to one node.
    #[inline]
    pub fn send(&mut self, to: NodeId, message: impl Into<P::Message>) {
        self.out.push(Effect::Send { to, message: message.into() });
    }

    /// Sends a message to each of these nodes, in their order.
    pub fn broadcast(&mut self, nodes: NodeSet, message: impl Into<P::Message>) {
        let message = message.into();
        nodes.iter().for_each(|to| self.send(to, message.clone()));
    }

    /// Starts a timer with a length drawn from the range, or with exactly the given length.
    #[inline]
    pub fn set_timer(&mut self, timer: P::Timer, range: impl Into<SpanRange>) {
        self.out.push(Effect::SetTimer { timer, range: range.into() });
    }

    /// Stops a timer.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.out.push(Effect::CancelTimer(timer));
    }

    /// Applies a write to the node's own copy and asks for it to be made durable.
    #[inline]
    pub fn persist(&mut self, durable: &mut P::Durable, write: <P::Durable as Durable>::Write) {
        // Apply the write by reference from the list to avoid a copy.
        self.out.push(Effect::Persist(write));
        if let Some(Effect::Persist(write)) = self.out.list.last() {
            durable.apply(write);
        }
    }

    /// Answers a client.
    #[inline]
    pub fn reply(&mut self, request: RequestId, outcome: Outcome) {
        self.out.push(Effect::Reply { request, outcome, context: None });
    }

    /// Answers a client, with a context that it must send with its later requests for the same key.
    pub fn reply_with(&mut self, request: RequestId, outcome: Outcome, context: CausalContext) {
        self.out.push(Effect::Reply { request, outcome, context: Some(Arc::new(context)) });
    }

    /// Reports that a slot is decided.
    #[inline]
    pub fn decide(&mut self, slot: Index, entry: impl Into<Entry>) {
        self.out.push(Effect::Decide { slot, entry: entry.into() });
    }

    /// Creates a context with the same node and time for a protocol that is embedded in this one.
    pub fn inner<'b, I: Protocol>(
        &self,
        config: &'b I::Config,
        out: &'b mut Effects<I>,
    ) -> StepContext<'b, I> {
        StepContext { me: self.me, config, now: self.now, out }
    }
}

/// A protocol's messages.
pub trait Message: Clone + Debug + Eq + Hash + 'static {
    /// Encodes the message for the trace, as its index in [`Spec::messages`] and its arguments. The first argument
    /// is the epoch (term or ballot), which determines the message's colour.
    fn brief(&self) -> Fact;
    /// Whether the receiver may rely on state that the sender has written, as with a vote, an acknowledgement
    /// or a number that must be used only once. Such a message is sent when all earlier writes are on disk;
    /// others are sent at once.
    fn promises(&self) -> bool;
    /// Returns the approximate size in bytes of the payload, such as commands, log entries, versions or a snapshot.
    /// The trace arguments are not included.
    fn bulk(&self) -> u32 {
        0
    }
    /// Alters the message as a Byzantine node would, and returns whether that was possible. For messages declared
    /// with `variants!`, this is [`Forge::forge`](super::Forge::forge).
    fn lie(&mut self, _how: Forgery) -> bool {
        false
    }
    /// Returns the signed vote that the message carries, if any.
    fn vote(&self) -> Option<SignedVote> {
        None
    }
}

/// A protocol's timers.
pub trait TimerKind: Copy + Debug + Eq + Hash + 'static {
    /// Returns the timer's index in [`Spec::timers`].
    fn code(self) -> u8;
    /// The timer at an index of [`Spec::timers`]; `None` if there is none.
    fn from_code(code: u8) -> Option<Self>;
}

/// The state that survives a crash. Like a disk, it is changed only by writes.
pub trait Durable: Clone + Debug + Default + Eq + Hash + 'static {
    /// A single write, which holds only the change.
    type Write: Clone + Debug + 'static;
    /// Builds the durable state of a node that starts with a non-empty log. It is `None` if the protocol does not
    /// support initial logs.
    const WITH_LOG: Option<WithLog<Self>> = None;
    /// Stores this node's starting state, given the starting states of all nodes. The log has already been stored.
    #[doc(hidden)]
    fn set_initial(&mut self, _nodes: &[super::InitialNode], _me: NodeId) {}
    /// Applies a write.
    fn apply(&mut self, write: &Self::Write);
    /// Drops what was written but not flushed. Most protocols flush every write.
    #[doc(hidden)]
    fn cut_power(&mut self) {}
    /// Lets the copy on disk share memory with the node's own log. It must not change any visible state.
    fn share(&mut self, _log: &Log) {}
    /// The approximate size of a copy in bytes. Implement it if the state grows with the run.
    fn weight(&self) -> usize {
        size_of::<Self>()
    }
    /// The command that an acceptor accepted last, with its ballot.
    fn accepted(&self) -> Option<(Ballot, Command)> {
        None
    }
    /// The register that was written last.
    fn held(&self) -> Option<RegisterVersion> {
        None
    }
    /// The number of accesses so far to the resource that a lock protects.
    fn accesses(&self) -> u32 {
        0
    }
}

/// A function that builds durable state from the terms of a node's entries ([`Log::of_terms`]) and the highest term
/// in any node's log. The node must record that term, so that no leader reuses it unless disks are lost.
pub type WithLog<D> = fn(&[Term], Term) -> D;

/// The disk of a node that forgets everything in a crash.
impl Durable for () {
    type Write = ();
    fn apply(&mut self, (): &()) {}
}
