//! A replica as a pure state machine: inputs go in through one function, and an ordered list of effects comes
//! out.

use super::picture::{Card, Layout};
use super::{
    Ballot, Cell, Command, Context, Entry, Fact, Field, Forgery, Gathering, Held, Index, Inspection, Key,
    LocalTime, Log, NodeId, NodeSet, Op, Outcome, RequestId, Rule, Settings, SignedVote, SpanRange, Spec,
    Term, Value, Weight, WritePath,
};
use std::fmt::Debug;
use std::hash::Hash;
use std::sync::Arc;

/// An algorithm as it runs on a single node. It does no I/O and uses no randomness: the same state and the
/// same input give the same new state and the same effects.
///
/// A node changes only in [`Protocol::step`]. It draws no random number (a timer carries a range, and the
/// simulator draws from it) and reads no clock but [`Turn::now`], which may drift.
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

    /// The description in one run, for a protocol whose messages, timers or roles depend on its configuration.
    fn spec_in(_config: &Self::Config) -> &'static Spec {
        Self::SPEC
    }

    /// The time that a step takes, as a multiple of an ordinary one. Above 1, a run is computed in smaller slices, and the
    /// picture asks [`Protocol::awaits`] before it tries an answer on a copy of the node.
    const STEP_COST: u32 = 1;

    /// Whether a client may repeat a request that changes state at another node when no answer comes: the
    /// protocol applies it at most once. If false, the client gives up and takes the outcome for unknown,
    /// because a second attempt might take effect after other clients have overwritten the first.
    const RETRIES: bool = true;

    /// Whether a node's decisions and answers rest on replies of a quorum, each of which is sent after a
    /// write to disk. If false, they rest on the node's own disk, and wait for it.
    const BY_QUORUM: bool = false;

    /// The configuration that a validated set-up describes.
    fn configure(setup: &Setup<'_>) -> Self::Config;

    /// Whether answers must be linearizable with these settings, in a protocol that is linearizable with the
    /// default ones.
    fn linearizable(_setup: &Setup<'_>) -> bool {
        true
    }

    /// Whether the protocol changes the voting weights through its own messages ([`Op::Reweigh`]).
    const RECONFIGURES: bool = false;

    /// Tells the protocol, before a run, all configurations that may follow; [`Op::Reweigh`] refers to them
    /// by their index in this list. Changes made by hand need no support from the protocol: its nodes are
    /// given another configuration.
    fn plan(_config: &mut Self::Config, _changes: &[Rule]) {}

    /// The configuration that this node uses. The default is the one it was given; a protocol that
    /// reconfigures itself may know a later one.
    fn in_force(&self) -> InForce {
        InForce::default()
    }

    /// The rule by which this node counts quorums, if the protocol derives its own from the set-up, for example
    /// one per group of nodes. `None`: that of the run's configuration.
    fn counts_by(_config: &Self::Config, _node: NodeId) -> Option<&Rule> {
        None
    }

    /// Starts a node, for the first time (with the default `durable`) or after a crash.
    fn boot(durable: Self::Durable, turn: &mut Turn<'_, Self>) -> Self;

    /// Handles one input. Unexpected input never panics and is never dropped silently: the node gives a
    /// reason.
    fn step(&mut self, input: Input<Self>, turn: &mut Turn<'_, Self>);

    /// Handles a client's request together with the context that the client got with earlier answers for this
    /// key ([`Turn::reply_with`]). Protocols that return no context need not implement this.
    fn asked(&mut self, id: RequestId, op: Op, _context: Option<&Context>, turn: &mut Turn<'_, Self>) {
        self.step(Input::Request { id, op }, turn);
    }

    /// Takes on a given starting state, which is already on disk. It is called after the node's first start only, with the
    /// states of all nodes.
    #[doc(hidden)]
    fn set_initial(&mut self, _nodes: &[super::InitialNode], _turn: &mut Turn<'_, Self>) {}

    /// Makes the node try to lead at once. It is called after the first start of the [node that leads
    /// first](super::Topology::leader).
    fn lead(&mut self, _turn: &mut Turn<'_, Self>) {}

    /// Prepares for a clean stop. All writes then reach the disk, the messages that waited for them leave, and the node
    /// goes down.
    fn leave(&mut self, _turn: &mut Turn<'_, Self>) {}

    /// Whether a clean shutdown waits until the messages in flight are delivered.
    #[doc(hidden)]
    const DRAINS: bool = true;

    /// What the operating system sends when the node's process is killed: the resets of its connections.
    #[doc(hidden)]
    const RESETS: Option<fn(&mut Self, &mut Turn<'_, Self>)> = None;

    /// The part of a node that is a process of its own beside the database, if there is one.
    #[doc(hidden)]
    const AGENT: Option<Agent<Self>> = None;

    /// Tells a twin, after each start, that it is one. It goes on following the protocol, but where it has a free
    /// choice, it can choose differently from its node.
    fn become_twin(&mut self, _turn: &mut Turn<'_, Self>) {}

    /// The weight of the nodes whose equal answers a client waits for. With 0, it believes the first answer.
    fn vouchers(_config: &Self::Config) -> Weight {
        Weight(0)
    }

    /// What the node `me` needs now to acknowledge a write of `key`. Outages are derived from it.
    #[doc(hidden)]
    fn write_path(&self, _config: &Self::Config, _me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        WritePath::QUORUM
    }

    /// The node's state for checkers and the picture. It only borrows, so that it is cheap to call.
    fn inspect(&self) -> Inspection<'_>;

    /// The votes for the quorum that this node is gathering; `None` if it gathers none.
    fn gathering(&self, _config: &Self::Config) -> Option<Gathering> {
        None
    }

    /// Whether an answer is one to the question of [`Protocol::gathering`]. The answer is of the same epoch, and its
    /// sender is not counted yet. With `None`, the picture tries the answer on a copy of the node, so implement this
    /// if many questions are open at once.
    fn awaits(&self, _message: &Self::Message) -> Option<bool> {
        None
    }

    /// Whether the state has grown so large that further steps would take too long. The run then stops as too long.
    fn is_overgrown(&self) -> bool {
        false
    }

    /// Appends the whole state to `out`, line by line, for the inspector.
    fn fields(&self, _config: &Self::Config, _out: &mut Vec<Field>) {}

    /// The state that has no fixed [fields](Protocol::fields): each name, its value as text, and whether it is on disk.
    fn variables(&self, _config: &Self::Config) -> Vec<(String, String, bool)> {
        Vec::new()
    }

    /// The operation that a client requests when all states of a small system are explored: it writes `a` for
    /// `count` 0, then `b`, and so on.
    fn asks(count: u8) -> Op {
        Op::Write { key: Key(0), value: Value(count.into()) }
    }

    /// The nodes that this node has links to; `all` are the other nodes.
    fn neighbours(_config: &Self::Config, _node: NodeId, all: NodeSet) -> NodeSet {
        all
    }

    /// Appends the state that the node holds besides a log to `out`, in the order of the table.
    fn cells(&self, _config: &Self::Config, _out: &mut Vec<Cell>) {}

    /// The places of the nodes in the picture, and the words on messages and quorums.
    fn layout(_config: &Self::Config) -> Layout {
        Layout::default()
    }

    /// Adds the rows that the picture shows at this node; `now` is the time on its clock. A node without rows shows
    /// its log, or else its first [cells](Protocol::cells).
    fn card(&self, _config: &Self::Config, _now: LocalTime, _card: &mut Card) {}

    /// How a message counts for documents that give messages by number. Only protocols of release 788d53ce need it.
    #[doc(hidden)]
    fn numbering(_config: &Self::Config, _from: NodeId, _to: NodeId, _message: &Self::Message) -> Numbering {
        Numbering::Next
    }
}

/// The input that goes to a node's agent, and waits while only the agent pauses.
#[doc(hidden)]
#[derive(Debug)]
pub struct Agent<P: Protocol> {
    /// Whether a message is for the agent.
    pub receives: fn(&P::Message) -> bool,
    /// Whether a timer is the agent's.
    pub times: fn(P::Timer) -> bool,
}

/// How release 788d53ce numbered a message.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Numbering {
    /// It got the next number.
    Next,
    /// It was not sent.
    Without,
    /// The first message of a round on each link is part of a broadcast that included the sender.
    AlsoToItself {
        /// From 1; a sender's rounds only grow.
        round: u32,
    },
}

/// The configuration a node uses, by its place in the run's list of configurations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub struct InForce {
    /// 0 for the configuration that the node was given, otherwise the number of the planned change, from 1.
    pub now: u8,
    /// The number of the planned change, from 1, that is under way: its quorums are needed as well.
    pub next: Option<u8>,
}

/// The set-up of a run. All of it has been validated.
#[derive(Clone, Copy, Debug)]
pub struct Setup<'a> {
    /// The weight of each node, and the threshold of each phase of the protocol.
    pub rule: &'a Rule,
    /// The protocol's settings and flaws.
    pub settings: &'a Settings,
    /// The weights that the run began with, if an operator has edited the files of a running cluster since.
    pub began: Option<&'a [u8]>,
}

impl<'a> Setup<'a> {
    /// The set-up that a run begins with.
    #[must_use]
    pub const fn new(rule: &'a Rule, settings: &'a Settings) -> Self {
        Self { rule, settings, began: None }
    }

    /// The weights by which data was distributed among the nodes. Voting weights may be changed by hand
    /// later, but the data stays where it is.
    #[must_use]
    pub fn dealt(&self) -> &'a [u8] {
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
    /// A timer ran out.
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
/// Disk writes take time. Only effects that promise durability wait for them ([`Effect::waits`]): until
/// everything the node wrote before, in earlier steps too, is on disk. All others happen at once, so that a
/// crash may lose a write although a later effect has already happened.
#[derive(Clone, Debug)]
// With a tag of a whole word, the fields are copied at the offsets at which they were just written. Otherwise each copy
// waits for these writes.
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
        /// The timer.
        timer: P::Timer,
        /// The range that its length is drawn from, measured by the node's own clock.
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
        context: Option<Arc<Context>>,
    },
    /// Reports that a slot is decided, as far as this node knows. The command is applied.
    Decide {
        /// The slot; a single-decree protocol has only slot 0.
        slot: Index,
        /// The command, with the term, ballot or epoch in which it was proposed (0 if the node does not
        /// report it).
        entry: Entry,
    },
    /// Names the rule that fired, with the facts it used.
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
}

impl<P: Protocol> Default for Effects<P> {
    fn default() -> Self {
        Self { list: Vec::new() }
    }
}

impl<P: Protocol> Effects<P> {
    /// Adds an effect.
    ///
    /// # Panics
    /// After two million effects of one step, so that an endless loop does not fill the memory.
    #[inline]
    pub fn push(&mut self, effect: Effect<P>) {
        // After a loop, the compiler knows that there is room, and builds the effect in place.
        while self.list.len() == self.list.capacity() {
            self.grow();
        }
        self.list.push(effect);
    }

    #[cold]
    #[inline(never)]
    fn grow(&mut self) {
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
        self.list.drain(..)
    }
}

/// The surroundings of one step: the node's id, configuration and clock, and the list for its effects.
///
/// A node acts on the world only through the methods of its turn. Each adds an [`Effect`] to the list.
#[derive(Debug)]
pub struct Turn<'a, P: Protocol> {
    /// The id of the node.
    pub me: NodeId,
    /// Everything fixed for the run.
    pub config: &'a P::Config,
    /// The time on the node's own clock.
    pub now: LocalTime,
    /// The effects of the step, in order.
    pub out: &'a mut Effects<P>,
}

impl<P: Protocol> Turn<'_, P> {
    /// Gives the reason for what the node does.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn because(&mut self, rule: impl Into<Fact>) {
        self.out.push(Effect::Because(rule.into()));
    }

    /// Sends a message to one node.
    #[inline]
    pub fn send(&mut self, to: NodeId, message: impl Into<P::Message>) {
        self.out.push(Effect::Send { to, message: message.into() });
    }

    /// Sends a message to each of these nodes, in their order.
    pub fn tell(&mut self, nodes: NodeSet, message: impl Into<P::Message>) {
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
        // Applied from its place in the list, which saves a copy.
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
    pub fn reply_with(&mut self, request: RequestId, outcome: Outcome, context: Context) {
        self.out.push(Effect::Reply { request, outcome, context: Some(Arc::new(context)) });
    }

    /// Reports that a slot is decided.
    #[inline]
    pub fn decide(&mut self, slot: Index, entry: impl Into<Entry>) {
        self.out.push(Effect::Decide { slot, entry: entry.into() });
    }

    /// A turn of the same node at the same time, for another protocol that runs inside this one.
    pub fn inner<'b, I: Protocol>(&self, config: &'b I::Config, out: &'b mut Effects<I>) -> Turn<'b, I> {
        Turn { me: self.me, config, now: self.now, out }
    }
}

/// A protocol's messages.
pub trait Message: Clone + Debug + Eq + Hash + 'static {
    /// The message as a fact: its index in [`Spec::messages`] and its values. The first value is the epoch
    /// (term or ballot), which gives the message its colour.
    fn brief(&self) -> Fact;
    /// Whether the receiver may rely on state that the sender has written, as with a vote, an acknowledgement
    /// or a number that must be used only once. Such a message is sent when all earlier writes are on disk;
    /// others are sent at once.
    fn promises(&self) -> bool;
    /// The approximate size in bytes of the commands, log entries, versions or snapshot that it carries
    /// besides its facts.
    fn bulk(&self) -> u32 {
        0
    }
    /// Changes the message as a liar would, and returns whether that is possible. For a message that `variants!`
    /// declares, this is [`Forge::forge`](super::Forge::forge).
    fn lie(&mut self, _how: Forgery) -> bool {
        false
    }
    /// The vote that the sender signs with it, if any.
    fn vote(&self) -> Option<SignedVote> {
        None
    }
}

/// A protocol's timers.
pub trait TimerKind: Copy + Debug + Eq + Hash + 'static {
    /// Its index in [`Spec::timers`].
    fn code(self) -> u8;
    /// The timer at an index of [`Spec::timers`]; `None` if there is none.
    fn from_code(code: u8) -> Option<Self>;
}

/// The state that survives a crash. Like a disk, it is changed only by writes.
pub trait Durable: Clone + Debug + Default + Eq + Hash + 'static {
    /// A single write, which holds only the change.
    type Write: Clone + Debug + 'static;
    /// Makes the disk of a node that starts a run with a log; `None` if the protocol cannot start so.
    const WITH_LOG: Option<WithLog<Self>> = None;
    /// Stores a node's starting state, given those of all nodes. The disk already has its log.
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
    fn held(&self) -> Option<Held> {
        None
    }
    /// The number of accesses so far to the resource that a lock protects.
    fn accesses(&self) -> u32 {
        0
    }
}

/// Makes a disk from the terms of a node's entries ([`Log::of_terms`]), and the highest term of all nodes' entries. The
/// node must know of that term, so that no leader uses it again unless disks are lost.
pub type WithLog<D> = fn(&[Term], Term) -> D;

/// The disk of a node that forgets everything in a crash.
impl Durable for () {
    type Write = ();
    fn apply(&mut self, (): &()) {}
}
