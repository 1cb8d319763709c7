//! The sequential specification of an object: its behaviour when a single process uses it. A concurrent
//! history is checked against it.

use super::leases::Lease;
use super::queues::Queues;
use super::shapes::{Shapes, held, hold};
use super::stacks::Stacks;
use super::{Answer, Datum, Doing, Texts, tree};
use crate::model::{Text, TreeOp};

/// The kind of shared object that a history is checked against. If a model has several keys, each key is a separate
/// object, because a history is linearizable if and only if the history of each key is (locality, Herlihy and Wing
/// 1990, §3.2). There are two exceptions. In a [`Model::Store`], keys that are written together are one object, and
/// a [`Model::Tree`] is one object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Model {
    /// A register with read and write.
    Register,
    /// A register with read, write and compare-and-set.
    CasRegister,
    /// A map of registers with read, write, compare-and-set and append.
    Kv,
    /// A first-in, first-out queue. Taking from an empty queue reports that it is empty.
    Queue,
    /// A last-in, first-out stack. Taking from an empty stack reports that it is empty.
    Stack,
    /// A set. Every operation on a value shows whether the set contained it.
    Set,
    /// A non-reentrant lock that only its holder can release.
    Lock,
    /// A lock that any process can release.
    Mutex,
    /// A write-once register, which is how single-decree consensus appears to clients. Later writes return the
    /// first value.
    Once,
    /// A map of registers that supports writing two registers atomically.
    Store,
    /// A small file system.
    Tree,
    /// A lock with fencing tokens, whose leases may expire at any time.
    Leased,
    /// A lock with fencing tokens, whose leases never expire.
    Fenced,
}

impl Model {
    /// The models that history files can use. The other models are only for simulated runs.
    pub const ALL: [Self; 9] = [
        Self::Register,
        Self::CasRegister,
        Self::Kv,
        Self::Queue,
        Self::Stack,
        Self::Set,
        Self::Lock,
        Self::Mutex,
        Self::Once,
    ];

    /// Returns the model's name, as used on the command line and in files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Register => "register",
            Self::CasRegister => "cas-register",
            Self::Kv => "kv",
            Self::Queue => "queue",
            Self::Stack => "stack",
            Self::Set => "set",
            Self::Lock => "lock",
            Self::Mutex => "mutex",
            Self::Once => "once",
            Self::Store => "store",
            Self::Tree => "tree",
            Self::Leased => "leased-lock",
            Self::Fenced => "fenced-lock",
        }
    }

    /// Looks up a model in [`Self::ALL`] by name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|model| model.name() == name)
    }

    /// Returns the object's name for use in messages, such as "key-value store".
    #[must_use]
    pub const fn text(self) -> Text {
        match self {
            Self::Register => text!("register"),
            Self::CasRegister => text!("register with compare-and-set"),
            Self::Kv => text!("key-value store"),
            Self::Queue => text!("queue"),
            Self::Stack => text!("stack"),
            Self::Set => text!("set"),
            Self::Lock => text!("lock"),
            Self::Mutex => text!("mutex"),
            Self::Once => text!("write-once register"),
            Self::Store => text!("store with transactions"),
            Self::Tree => text!("file system"),
            Self::Leased => text!("lock with leases"),
            Self::Fenced => text!("lock with fencing tokens"),
        }
    }

    /// Whether the object supports an operation.
    #[must_use]
    pub const fn takes(self, doing: Doing) -> bool {
        match doing {
            Doing::Read | Doing::Write(_) => {
                matches!(self, Self::Register | Self::CasRegister | Self::Kv | Self::Once | Self::Store)
            }
            Doing::Cas { .. } => matches!(self, Self::CasRegister | Self::Kv | Self::Store),
            Doing::Append(_) => matches!(self, Self::Kv),
            Doing::Put(_) | Doing::Take => matches!(self, Self::Queue | Self::Stack),
            Doing::Add(_) | Doing::Remove(_) | Doing::Has(_) => matches!(self, Self::Set),
            Doing::Acquire => matches!(self, Self::Lock | Self::Mutex | Self::Leased | Self::Fenced),
            Doing::Release => matches!(self, Self::Lock | Self::Mutex),
            Doing::Return(_) => matches!(self, Self::Leased | Self::Fenced),
            Doing::Both { .. } => matches!(self, Self::Store),
            Doing::Tree(_) => matches!(self, Self::Tree),
        }
    }

    /// Whether the result of an operation depends on the process that calls it.
    #[must_use]
    pub(super) const fn is_owned(self) -> bool {
        matches!(self, Self::Lock | Self::Leased | Self::Fenced)
    }

    /// Returns whether the object is a lock that issues increasing fencing tokens.
    #[must_use]
    pub(super) const fn has_tokens(self) -> bool {
        matches!(self, Self::Leased | Self::Fenced)
    }

    /// Returns whether an operation overwrites the whole state, regardless of the previous state.
    #[must_use]
    pub(super) const fn is_blind(self, doing: Doing) -> bool {
        matches!(doing, Doing::Write(_)) && !matches!(self, Self::Once | Self::Store)
    }
}

/// The shared object that a history is checked against. It consists of a model, the initial value of each key, and
/// the strings for any non-numeric values.
///
/// ```
/// use quorate_lab::check::linear::{Answer, Datum, Doing, Model, Object};
/// let mut object = Object::new(Model::CasRegister);
/// let (state, answer) = object.apply(object.first(), 0, 0, Doing::Write(Datum(4)));
/// assert_eq!(answer, Answer::Done);
/// assert_eq!(object.apply(state, 0, 0, Doing::Read), (state, Answer::Value(Datum(4))));
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Object {
    model: Model,
    initial: Datum,
    texts: Texts,
    /// The strings that were produced by appends.
    longer: Texts,
    /// The queue states produced so far.
    queues: Queues,
    /// The stack states produced so far.
    stacks: Stacks,
    /// The set, store, tree and lease states produced so far.
    shapes: Shapes,
    /// The memory used by all states produced so far, in 8-byte words.
    words: u64,
}

/// The state of an object, for one key or for several that form one object. Depending on the model,
/// the number stands for a register's value, the holder of a lock, or the contents of a queue,
/// stack, set, store or tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State(pub u32);

/// The first ID for strings produced by appends. The values in the history have lower IDs.
const LONGER: u32 = 1 << 31;
/// The approximate memory overhead of one interned string or state, in 8-byte words.
const WORDS: u64 = 16;
/// The state of a lock or mutex that is not held.
const FREE: State = State(u32::MAX);
/// The state of a mutex that is held by any process.
const HELD: State = State(0);
/// A placeholder for a store value that is not known.
const UNKNOWN: Datum = Datum(u32::MAX - 1);
/// A special key whose value applies to all keys that a store's state does not list.
const OTHERS: u32 = u32::MAX;

impl Object {
    /// Creates an initially empty object with numeric values.
    #[must_use]
    pub fn new(model: Model) -> Self {
        Self::with(model, Datum::NIL, Texts::default())
    }

    /// Creates an object whose registers start with `initial_value`, and whose values are IDs of strings in
    /// `value_strings`.
    #[must_use]
    pub fn with(model: Model, initial: Datum, texts: Texts) -> Self {
        let (longer, queues, stacks) = (Texts::default(), Queues::default(), Stacks::default());
        Self { model, initial, texts, longer, queues, stacks, shapes: Shapes::default(), words: 0 }
    }

    /// Frees all interned object states. Their IDs must not be used afterwards.
    pub(super) fn forget(&mut self) {
        self.longer = Texts::default();
        self.queues = Queues::default();
        self.stacks = Stacks::default();
        self.shapes = Shapes::default();
        self.words = 0;
    }

    /// Returns the memory used by the states produced so far, in 8-byte words.
    pub(super) const fn words(&self) -> u64 {
        self.words
    }

    /// Returns the kind of the object, such as a register or a queue.
    #[must_use]
    pub const fn model(&self) -> Model {
        self.model
    }

    /// Returns the strings that the object's values refer to.
    #[must_use]
    pub const fn texts(&self) -> &Texts {
        &self.texts
    }

    /// The initial value of a register.
    #[must_use]
    pub const fn initial(&self) -> Datum {
        self.initial
    }

    /// The state of a key before any operation.
    #[must_use]
    pub const fn first(&self) -> State {
        match self.model {
            Model::Register | Model::CasRegister | Model::Kv | Model::Once => State(self.initial.0),
            Model::Queue | Model::Stack | Model::Set | Model::Store => State(0),
            Model::Tree | Model::Leased | Model::Fenced => State(0),
            Model::Lock | Model::Mutex => FREE,
        }
    }

    /// Applies an operation by `process` to `key`, and returns the new state and the response. An unsupported
    /// operation changes nothing and returns [`Answer::Differs`]. Any lease that could have expired is assumed to
    /// have expired.
    pub fn apply(&mut self, state: State, process: u32, key: u32, doing: Doing) -> (State, Answer) {
        let holds = Datum(state.0);
        match doing {
            _ if !self.model.takes(doing) => (state, Answer::Differs),
            _ if self.model == Model::Store => self.stored(state, key, doing),
            Doing::Read => (state, Answer::Value(holds)),
            Doing::Write(_) if self.model == Model::Once && holds != self.initial => {
                (state, Answer::Value(holds))
            }
            Doing::Write(value) => (State(value.0), Answer::Done),
            Doing::Cas { expect, value } if holds == expect => (State(value.0), Answer::Done),
            Doing::Append(value) => (self.appended(holds, value), Answer::Done),
            Doing::Put(value) => (self.put(state, value), Answer::Done),
            Doing::Take => self.taken(state),
            Doing::Add(value) | Doing::Remove(value) | Doing::Has(value) => {
                self.searched(state, doing, value)
            }
            Doing::Tree(op) => {
                let (after, answer) = tree::apply(self.shapes.get(state.0), op);
                (after.map_or(state, |after| self.shaped(&after)), answer)
            }
            Doing::Acquire | Doing::Return(_) if self.model.has_tokens() => {
                let lease = Lease::of(self.shapes.get(state.0));
                let (after, answer) = lease.apply(process, doing, self.model == Model::Leased);
                (if after == lease { state } else { self.shaped(&after.shape()) }, answer)
            }
            Doing::Acquire if state == FREE => {
                (if self.model == Model::Lock { State(process) } else { HELD }, Answer::Done)
            }
            Doing::Release if state != FREE && (self.model == Model::Mutex || state.0 == process) => {
                (FREE, Answer::Done)
            }
            Doing::Cas { .. } | Doing::Acquire | Doing::Release => (state, Answer::Differs),
            // The models with these operations are handled above.
            Doing::Return(_) | Doing::Both { .. } => (state, Answer::Differs),
        }
    }

    /// Returns the responses that an operation could receive in `state` without changing that state.
    pub fn seen(&mut self, state: State, process: u32, key: u32, doing: Doing) -> [Option<Answer>; 2] {
        if self.model.has_tokens() && self.model.takes(doing) {
            return Lease::of(self.shapes.get(state.0)).seen(process, doing);
        }
        if let (Model::Store, Doing::Cas { expect, value }) = (self.model, doing)
            && self.in_store(state, key) == UNKNOWN
        {
            return [Some(Answer::Differs), (expect == value).then_some(Answer::Done)];
        }
        let (after, answer) = self.apply(state, process, key, doing);
        [(after == state).then_some(answer), None]
    }

    /// Returns the state after an operation that received the given response, or `None` if that response is
    /// impossible in `state`.
    pub fn explain(
        &mut self,
        state: State,
        process: u32,
        key: u32,
        doing: Doing,
        told: Answer,
    ) -> Option<State> {
        if self.model.has_tokens() {
            let seen = self.seen(state, process, key, doing);
            if seen.into_iter().flatten().any(|answer| self.agrees(doing, told, answer)) {
                return Some(state);
            }
        }
        let (after, answer) = self.apply(state, process, key, doing);
        self.agrees(doing, told, answer).then_some(after)
    }

    /// Returns whether there is any state in which the operation could receive this response.
    pub(super) const fn says(&self, doing: Doing, told: Answer) -> bool {
        match doing {
            _ if !self.model.takes(doing) => matches!(told, Answer::Differs),
            Doing::Read | Doing::Take => matches!(told, Answer::Value(_) | Answer::Done),
            Doing::Write(_) if matches!(self.model, Model::Once) => {
                matches!(told, Answer::Value(_) | Answer::Done)
            }
            Doing::Write(_) | Doing::Append(_) | Doing::Put(_) | Doing::Both { .. } => {
                matches!(told, Answer::Done)
            }
            Doing::Cas { .. } | Doing::Release | Doing::Add(_) | Doing::Remove(_) | Doing::Has(_) => {
                matches!(told, Answer::Done | Answer::Differs)
            }
            Doing::Acquire if self.model.has_tokens() => {
                matches!(told, Answer::Value(_) | Answer::Differs | Answer::Late)
            }
            Doing::Acquire => matches!(told, Answer::Done | Answer::Differs),
            Doing::Return(_) => matches!(told, Answer::Done | Answer::Differs | Answer::Late),
            Doing::Tree(_) => true,
        }
    }

    /// Returns the state that must follow an operation with this response, regardless of the previous state, or
    /// `None` if the response does not determine it. For a store, `key` must be the object's only key.
    pub(super) fn reveals(&mut self, process: u32, key: u32, doing: Doing, told: Answer) -> Option<State> {
        let is_register =
            matches!(self.model, Model::Register | Model::CasRegister | Model::Kv | Model::Once);
        let holds = match (doing, told) {
            _ if !self.says(doing, told) => return None,
            (Doing::Read, Answer::Value(value)) => value,
            (Doing::Write(_), Answer::Value(value)) if self.model == Model::Once => value,
            (Doing::Write(value) | Doing::Cas { value, .. }, Answer::Done) => value,
            (Doing::Acquire, Answer::Value(Datum(token))) if self.model.has_tokens() => {
                return Some(self.shaped(&Lease::granted(token, process).shape()));
            }
            (Doing::Acquire, Answer::Done) => {
                return Some(if self.model == Model::Lock { State(process) } else { HELD });
            }
            (Doing::Release, Answer::Done) => return Some(FREE),
            (Doing::Take, Answer::Value(Datum::NIL)) => return Some(self.first()),
            _ => return None,
        };
        if self.model == Model::Store {
            return Some(self.shaped(&[(key, holds.0.into())]));
        }
        is_register.then_some(State(holds.0))
    }

    /// Returns a store state in which every key's value is unknown, or `None` for other models, whose state is
    /// always fully known.
    pub(super) fn unknown(&mut self) -> Option<State> {
        (self.model == Model::Store).then(|| self.shaped(&[(OTHERS, UNKNOWN.0.into())]))
    }

    /// Returns the value that a response reveals, if the key's value was unknown when the operation read it.
    pub(super) fn tells(seen: Answer, told: Answer) -> Option<Datum> {
        if let (Answer::Value(UNKNOWN), Answer::Value(value)) = (seen, told) { Some(value) } else { None }
    }

    /// Returns `state` with `key` set to `value`, unless that key's value is already known.
    pub(super) fn learned(&mut self, state: State, key: u32, value: Datum) -> State {
        if self.in_store(state, key) != UNKNOWN {
            return state;
        }
        let mut store = self.shapes.get(state.0).to_vec();
        hold(&mut store, key, value.0.into());
        self.shaped(&store)
    }

    /// Returns the work that the search is charged for applying an operation to `state`. The cost is 1, except for
    /// appended strings, where it grows with the length.
    pub(super) fn weight(&self, state: State) -> u64 {
        let longer = state.0.checked_sub(LONGER).filter(|_| self.model == Model::Kv);
        longer.and_then(|longer| self.longer.get(longer)).map_or(1, |text| 4 + text.len() as u64 / 4)
    }

    /// The value of a register, if the state contains it.
    pub(super) fn holds(&self, key: u32, state: State) -> Option<Datum> {
        match self.model {
            Model::Register | Model::CasRegister | Model::Kv | Model::Once => Some(Datum(state.0)),
            Model::Store => held(self.shapes.get(state.0), key).map(|value| Datum(value as u32)),
            Model::Queue | Model::Stack | Model::Set | Model::Tree => None,
            Model::Lock | Model::Mutex | Model::Leased | Model::Fenced => None,
        }
    }

    /// Returns whether an operation with this response is read-only, wherever it is linearized.
    #[must_use]
    pub fn observes(&self, doing: Doing, told: Answer) -> bool {
        match (doing, told) {
            (Doing::Read | Doing::Has(_), _) | (_, Answer::Differs | Answer::Late | Answer::Names(_)) => true,
            (Doing::Tree(TreeOp::List(_)), _) => true,
            (Doing::Take, Answer::Value(value)) => value == Datum::NIL,
            (Doing::Cas { expect, value }, _) => expect == value,
            // Another proposal was chosen instead.
            (Doing::Write(own), Answer::Value(value)) => own != value,
            (
                Doing::Write(_)
                | Doing::Append(_)
                | Doing::Put(_)
                | Doing::Take
                | Doing::Add(_)
                | Doing::Remove(_)
                | Doing::Acquire
                | Doing::Release
                | Doing::Return(_)
                | Doing::Both { .. }
                | Doing::Tree(_),
                Answer::Done | Answer::Value(_),
            ) => false,
        }
    }

    /// Returns whether the response that a process received is consistent with `answer`, the response that the
    /// model gives.
    #[must_use]
    pub fn agrees(&self, doing: Doing, told: Answer, answer: Answer) -> bool {
        told == answer
            || match (doing, told, answer) {
                // The operation succeeded, but its value is not known.
                (Doing::Read, Answer::Done, Answer::Value(_)) => true,
                (Doing::Read, Answer::Value(_), Answer::Value(UNKNOWN)) => true,
                (Doing::Take, Answer::Done, Answer::Value(value)) => value != Datum::NIL,
                // A process that proposed the decided value may receive either response.
                (Doing::Write(own), Answer::Done, Answer::Value(value)) => own == value,
                (Doing::Write(own), Answer::Value(value), Answer::Done) => {
                    self.model == Model::Once && own == value
                }
                // A rejection that is marked as late also matches an ordinary rejection.
                (Doing::Acquire | Doing::Return(_), Answer::Late, Answer::Differs) => true,
                (
                    Doing::Read
                    | Doing::Write(_)
                    | Doing::Cas { .. }
                    | Doing::Append(_)
                    | Doing::Put(_)
                    | Doing::Take
                    | Doing::Add(_)
                    | Doing::Remove(_)
                    | Doing::Has(_)
                    | Doing::Acquire
                    | Doing::Release
                    | Doing::Return(_)
                    | Doing::Both { .. }
                    | Doing::Tree(_),
                    Answer::Done | Answer::Value(_) | Answer::Differs | Answer::Late | Answer::Names(_),
                    Answer::Done | Answer::Value(_) | Answer::Differs | Answer::Late | Answer::Names(_),
                ) => false,
            }
    }

    /// Formats a value as its string, as a number if it has no string, or as `nil` if it is absent.
    #[must_use]
    pub fn text(&self, value: Datum) -> String {
        let known = self.texts.get(value.0).or_else(|| self.longer.get(value.0.checked_sub(LONGER)?));
        match known {
            _ if value == Datum::NIL => "nil".to_owned(),
            Some(text) => text.to_owned(),
            None => value.0.to_string(),
        }
    }

    /// The value of a key in a store.
    fn in_store(&self, state: State, key: u32) -> Datum {
        let store = self.shapes.get(state.0);
        let holds = held(store, key).or_else(|| held(store, OTHERS));
        holds.map_or(self.initial, |value| Datum(value as u32))
    }

    /// Executes an operation on a store.
    fn stored(&mut self, state: State, key: u32, doing: Doing) -> (State, Answer) {
        let holds = self.in_store(state, key);
        let (keys, value) = match doing {
            Doing::Read => return (state, Answer::Value(holds)),
            Doing::Cas { expect, .. } if ![expect, UNKNOWN].contains(&holds) => {
                return (state, Answer::Differs);
            }
            Doing::Write(value) | Doing::Cas { value, .. } => ([key, key], value),
            Doing::Both { other, value } => ([key, other], value),
            Doing::Append(_)
            | Doing::Put(_)
            | Doing::Take
            | Doing::Add(_)
            | Doing::Remove(_)
            | Doing::Has(_)
            | Doing::Acquire
            | Doing::Release
            | Doing::Return(_)
            | Doing::Tree(_) => return (state, Answer::Differs),
        };
        let mut after = self.shapes.get(state.0).to_vec();
        keys.into_iter().for_each(|key| hold(&mut after, key, value.0.into()));
        (self.shaped(&after), Answer::Done)
    }

    fn shaped(&mut self, shape: &[(u32, u64)]) -> State {
        let before = self.shapes.len();
        let number = self.shapes.number(shape);
        self.words += (self.shapes.len() - before) as u64 * (WORDS + 4 * shape.len() as u64);
        State(number)
    }

    fn appended(&mut self, holds: Datum, value: Datum) -> State {
        let mut text = if holds == Datum::NIL { String::new() } else { self.text(holds) };
        text.push_str(&self.text(value));
        if let Some(number) = self.texts.find(&text) {
            return State(number);
        }
        let before = self.longer.len();
        let number = self.longer.number(&text);
        if self.longer.len() > before {
            self.words += WORDS + text.len() as u64 / 4;
        }
        State(LONGER + number)
    }

    /// The state of a queue or a stack after a value is added.
    fn put(&mut self, state: State, value: Datum) -> State {
        let before = self.contents();
        let after = if self.model == Model::Stack {
            self.stacks.with(state.0, value)
        } else {
            self.queues.with(state.0, value)
        };
        self.words += WORDS * (self.contents() - before) as u64;
        State(after)
    }

    /// Takes a value from a queue or stack, and returns the new state and the response.
    fn taken(&mut self, state: State) -> (State, Answer) {
        let before = self.contents();
        let taken =
            if self.model == Model::Stack { self.stacks.taken(state.0) } else { self.queues.taken(state.0) };
        self.words += WORDS * (self.contents() - before) as u64;
        taken.map_or((state, Answer::Value(Datum::NIL)), |(value, rest)| (State(rest), Answer::Value(value)))
    }

    /// Returns the number of distinct queue and stack states produced so far.
    fn contents(&self) -> usize {
        self.queues.len() + self.stacks.len()
    }

    /// Applies an operation to a set. The response says whether it succeeded.
    fn searched(&mut self, state: State, doing: Doing, value: Datum) -> (State, Answer) {
        let set = self.shapes.get(state.0);
        let is_there = held(set, value.0).is_some();
        let adds = matches!(doing, Doing::Add(_));
        if is_there == adds {
            return (state, Answer::Differs);
        }
        if matches!(doing, Doing::Has(_)) {
            return (state, Answer::Done);
        }
        let mut after = set.to_vec();
        if adds {
            hold(&mut after, value.0, 0);
        } else {
            after.retain(|(other, _)| *other != value.0);
        }
        (self.shaped(&after), Answer::Done)
    }
}
