//! The sequential specification of an object: its behaviour when a single process uses it. A concurrent
//! history is checked against it.

use super::leases::LeasedLockState;
use super::map_states::{MapStateInterner, map_get, map_insert};
use super::queues::QueueInterner;
use super::stacks::StackInterner;
use super::{Datum, ObjectOperation, ObjectResponse, Texts, tree};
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
    pub const fn takes(self, operation: ObjectOperation) -> bool {
        match operation {
            ObjectOperation::Read | ObjectOperation::Write(_) => {
                matches!(self, Self::Register | Self::CasRegister | Self::Kv | Self::Once | Self::Store)
            }
            ObjectOperation::Cas { .. } => matches!(self, Self::CasRegister | Self::Kv | Self::Store),
            ObjectOperation::Append(_) => matches!(self, Self::Kv),
            ObjectOperation::Put(_) | ObjectOperation::Take => matches!(self, Self::Queue | Self::Stack),
            ObjectOperation::Add(_) | ObjectOperation::Remove(_) | ObjectOperation::Has(_) => {
                matches!(self, Self::Set)
            }
            ObjectOperation::Acquire => {
                matches!(self, Self::Lock | Self::Mutex | Self::Leased | Self::Fenced)
            }
            ObjectOperation::Release => matches!(self, Self::Lock | Self::Mutex),
            ObjectOperation::Return(_) => matches!(self, Self::Leased | Self::Fenced),
            ObjectOperation::Both { .. } => matches!(self, Self::Store),
            ObjectOperation::Tree(_) => matches!(self, Self::Tree),
        }
    }

    /// Whether the result of an operation depends on the process that calls it.
    #[must_use]
    pub(super) const fn depends_on_caller(self) -> bool {
        matches!(self, Self::Lock | Self::Leased | Self::Fenced)
    }

    /// Returns whether the object is a lock that issues increasing fencing tokens.
    #[must_use]
    pub(super) const fn has_tokens(self) -> bool {
        matches!(self, Self::Leased | Self::Fenced)
    }

    /// Returns whether an operation overwrites the whole state, regardless of the previous state.
    #[must_use]
    pub(super) const fn is_blind_write(self, operation: ObjectOperation) -> bool {
        matches!(operation, ObjectOperation::Write(_)) && !matches!(self, Self::Once | Self::Store)
    }
}

/// The shared object that a history is checked against. It consists of a model, the initial value of each key, and
/// the strings for any non-numeric values.
///
/// ```
/// use quorate_lab::check::linear::{ObjectResponse, Datum, ObjectOperation, Model, Object};
/// let mut object = Object::new(Model::CasRegister);
/// let (state, answer) = object.apply(object.initial_state(), 0, 0, ObjectOperation::Write(Datum(4)));
/// assert_eq!(answer, ObjectResponse::Done);
/// assert_eq!(object.apply(state, 0, 0, ObjectOperation::Read), (state, ObjectResponse::Value(Datum(4))));
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Object {
    model: Model,
    initial_value: Datum,
    value_strings: Texts,
    /// The strings that were produced by appends.
    appended_strings: Texts,
    /// The queue states produced so far.
    queues: QueueInterner,
    /// The stack states produced so far.
    stacks: StackInterner,
    /// The set, store, tree and lease states produced so far.
    map_states: MapStateInterner,
    /// The memory used by all states produced so far, in 8-byte words.
    memory_words: u64,
}

/// The state of an object, for one key or for several that form one object. Depending on the model,
/// the number stands for a register's value, the holder of a lock, or the contents of a queue,
/// stack, set, store or tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State(pub u32);

/// The first ID for strings produced by appends. The values in the history have lower IDs.
const FIRST_APPENDED_ID: u32 = 1 << 31;
/// The approximate memory overhead of one interned string or state, in 8-byte words.
const STATE_OVERHEAD_WORDS: u64 = 16;
/// The state of a lock or mutex that is not held.
const LOCK_FREE_STATE: State = State(u32::MAX);
/// The state of a mutex that is held by any process.
const MUTEX_HELD_STATE: State = State(0);
/// A placeholder for a store value that is not known.
const UNKNOWN_VALUE: Datum = Datum(u32::MAX - 1);
/// A special key whose value applies to all keys that a store's state does not list.
const WILDCARD_KEY: u32 = u32::MAX;

impl Object {
    /// Creates an initially empty object with numeric values.
    #[must_use]
    pub fn new(model: Model) -> Self {
        Self::with(model, Datum::NIL, Texts::default())
    }

    /// Creates an object whose registers start with `initial_value`, and whose values are IDs of strings in
    /// `value_strings`.
    #[must_use]
    pub fn with(model: Model, initial_value: Datum, value_strings: Texts) -> Self {
        let (appended_strings, queues, stacks) =
            (Texts::default(), QueueInterner::default(), StackInterner::default());
        Self {
            model,
            initial_value,
            value_strings,
            appended_strings,
            queues,
            stacks,
            map_states: MapStateInterner::default(),
            memory_words: 0,
        }
    }

    /// Frees all interned object states. Their IDs must not be used afterwards.
    pub(super) fn clear_states(&mut self) {
        self.appended_strings = Texts::default();
        self.queues = QueueInterner::default();
        self.stacks = StackInterner::default();
        self.map_states = MapStateInterner::default();
        self.memory_words = 0;
    }

    /// Returns the memory used by the states produced so far, in 8-byte words.
    pub(super) const fn memory_words(&self) -> u64 {
        self.memory_words
    }

    /// Returns the kind of the object, such as a register or a queue.
    #[must_use]
    pub const fn model(&self) -> Model {
        self.model
    }

    /// Returns the strings that the object's values refer to.
    #[must_use]
    pub const fn texts(&self) -> &Texts {
        &self.value_strings
    }

    /// The initial value of a register.
    #[must_use]
    pub const fn initial(&self) -> Datum {
        self.initial_value
    }

    /// The state of a key before any operation.
    #[must_use]
    pub const fn initial_state(&self) -> State {
        match self.model {
            Model::Register | Model::CasRegister | Model::Kv | Model::Once => State(self.initial_value.0),
            Model::Queue | Model::Stack | Model::Set | Model::Store => State(0),
            Model::Tree | Model::Leased | Model::Fenced => State(0),
            Model::Lock | Model::Mutex => LOCK_FREE_STATE,
        }
    }

    /// Applies an operation by `process` to `key`, and returns the new state and the response. An unsupported
    /// operation changes nothing and returns [`ObjectResponse::Differs`]. Any lease that could have expired is assumed to
    /// have expired.
    pub fn apply(
        &mut self,
        state: State,
        process: u32,
        key: u32,
        operation: ObjectOperation,
    ) -> (State, ObjectResponse) {
        let current = Datum(state.0);
        match operation {
            _ if !self.model.takes(operation) => (state, ObjectResponse::Differs),
            _ if self.model == Model::Store => self.apply_to_store(state, key, operation),
            ObjectOperation::Read => (state, ObjectResponse::Value(current)),
            ObjectOperation::Write(_) if self.model == Model::Once && current != self.initial_value => {
                (state, ObjectResponse::Value(current))
            }
            ObjectOperation::Write(value) => (State(value.0), ObjectResponse::Done),
            ObjectOperation::Cas { expect, value } if current == expect => {
                (State(value.0), ObjectResponse::Done)
            }
            ObjectOperation::Append(value) => (self.apply_append(current, value), ObjectResponse::Done),
            ObjectOperation::Put(value) => (self.apply_put(state, value), ObjectResponse::Done),
            ObjectOperation::Take => self.apply_take(state),
            ObjectOperation::Add(value) | ObjectOperation::Remove(value) | ObjectOperation::Has(value) => {
                self.apply_to_set(state, operation, value)
            }
            ObjectOperation::Tree(op) => {
                let (after, answer) = tree::apply(self.map_states.get(state.0), op);
                (after.map_or(state, |after| self.intern_map_state(&after)), answer)
            }
            ObjectOperation::Acquire | ObjectOperation::Return(_) if self.model.has_tokens() => {
                let lease = LeasedLockState::decode(self.map_states.get(state.0));
                let (after, answer) = lease.apply(process, operation, self.model == Model::Leased);
                (if after == lease { state } else { self.intern_map_state(&after.encode()) }, answer)
            }
            ObjectOperation::Acquire if state == LOCK_FREE_STATE => (
                if self.model == Model::Lock { State(process) } else { MUTEX_HELD_STATE },
                ObjectResponse::Done,
            ),
            ObjectOperation::Release
                if state != LOCK_FREE_STATE && (self.model == Model::Mutex || state.0 == process) =>
            {
                (LOCK_FREE_STATE, ObjectResponse::Done)
            }
            ObjectOperation::Cas { .. } | ObjectOperation::Acquire | ObjectOperation::Release => {
                (state, ObjectResponse::Differs)
            }
            // The models with these operations are handled above.
            ObjectOperation::Return(_) | ObjectOperation::Both { .. } => (state, ObjectResponse::Differs),
        }
    }

    /// Returns the responses that an operation could receive in `state` without changing that state.
    pub fn read_only_responses(
        &mut self,
        state: State,
        process: u32,
        key: u32,
        operation: ObjectOperation,
    ) -> [Option<ObjectResponse>; 2] {
        if self.model.has_tokens() && self.model.takes(operation) {
            return LeasedLockState::decode(self.map_states.get(state.0))
                .read_only_responses(process, operation);
        }
        if let (Model::Store, ObjectOperation::Cas { expect, value }) = (self.model, operation)
            && self.store_value(state, key) == UNKNOWN_VALUE
        {
            return [Some(ObjectResponse::Differs), (expect == value).then_some(ObjectResponse::Done)];
        }
        let (after, answer) = self.apply(state, process, key, operation);
        [(after == state).then_some(answer), None]
    }

    /// Returns the state after an operation that received the given response, or `None` if that response is
    /// impossible in `state`.
    pub fn state_after_response(
        &mut self,
        state: State,
        process: u32,
        key: u32,
        operation: ObjectOperation,
        response: ObjectResponse,
    ) -> Option<State> {
        if self.model.has_tokens() {
            let seen = self.read_only_responses(state, process, key, operation);
            if seen.into_iter().flatten().any(|answer| self.agrees(operation, response, answer)) {
                return Some(state);
            }
        }
        let (after, answer) = self.apply(state, process, key, operation);
        self.agrees(operation, response, answer).then_some(after)
    }

    /// Returns whether there is any state in which the operation could receive this response.
    pub(super) const fn is_possible_response(
        &self,
        operation: ObjectOperation,
        response: ObjectResponse,
    ) -> bool {
        match operation {
            _ if !self.model.takes(operation) => matches!(response, ObjectResponse::Differs),
            ObjectOperation::Read | ObjectOperation::Take => {
                matches!(response, ObjectResponse::Value(_) | ObjectResponse::Done)
            }
            ObjectOperation::Write(_) if matches!(self.model, Model::Once) => {
                matches!(response, ObjectResponse::Value(_) | ObjectResponse::Done)
            }
            ObjectOperation::Write(_)
            | ObjectOperation::Append(_)
            | ObjectOperation::Put(_)
            | ObjectOperation::Both { .. } => {
                matches!(response, ObjectResponse::Done)
            }
            ObjectOperation::Cas { .. }
            | ObjectOperation::Release
            | ObjectOperation::Add(_)
            | ObjectOperation::Remove(_)
            | ObjectOperation::Has(_) => {
                matches!(response, ObjectResponse::Done | ObjectResponse::Differs)
            }
            ObjectOperation::Acquire if self.model.has_tokens() => {
                matches!(response, ObjectResponse::Value(_) | ObjectResponse::Differs | ObjectResponse::Late)
            }
            ObjectOperation::Acquire => matches!(response, ObjectResponse::Done | ObjectResponse::Differs),
            ObjectOperation::Return(_) => {
                matches!(response, ObjectResponse::Done | ObjectResponse::Differs | ObjectResponse::Late)
            }
            ObjectOperation::Tree(_) => true,
        }
    }

    /// Returns the state that must follow an operation with this response, regardless of the previous state, or
    /// `None` if the response does not determine it. For a store, `key` must be the object's only key.
    pub(super) fn implied_state(
        &mut self,
        process: u32,
        key: u32,
        operation: ObjectOperation,
        response: ObjectResponse,
    ) -> Option<State> {
        let is_register =
            matches!(self.model, Model::Register | Model::CasRegister | Model::Kv | Model::Once);
        let current = match (operation, response) {
            _ if !self.is_possible_response(operation, response) => return None,
            (ObjectOperation::Read, ObjectResponse::Value(value)) => value,
            (ObjectOperation::Write(_), ObjectResponse::Value(value)) if self.model == Model::Once => value,
            (ObjectOperation::Write(value) | ObjectOperation::Cas { value, .. }, ObjectResponse::Done) => {
                value
            }
            (ObjectOperation::Acquire, ObjectResponse::Value(Datum(token))) if self.model.has_tokens() => {
                return Some(self.intern_map_state(&LeasedLockState::granted(token, process).encode()));
            }
            (ObjectOperation::Acquire, ObjectResponse::Done) => {
                return Some(if self.model == Model::Lock { State(process) } else { MUTEX_HELD_STATE });
            }
            (ObjectOperation::Release, ObjectResponse::Done) => return Some(LOCK_FREE_STATE),
            (ObjectOperation::Take, ObjectResponse::Value(Datum::NIL)) => return Some(self.initial_state()),
            _ => return None,
        };
        if self.model == Model::Store {
            return Some(self.intern_map_state(&[(key, current.0.into())]));
        }
        is_register.then_some(State(current.0))
    }

    /// Returns a store state in which every key's value is unknown, or `None` for other models, whose state is
    /// always fully known.
    pub(super) fn unknown_state(&mut self) -> Option<State> {
        (self.model == Model::Store).then(|| self.intern_map_state(&[(WILDCARD_KEY, UNKNOWN_VALUE.0.into())]))
    }

    /// Returns the value that a response reveals, if the key's value was unknown when the operation read it.
    pub(super) fn revealed_value(seen: ObjectResponse, response: ObjectResponse) -> Option<Datum> {
        if let (ObjectResponse::Value(UNKNOWN_VALUE), ObjectResponse::Value(value)) = (seen, response) {
            Some(value)
        } else {
            None
        }
    }

    /// Returns `state` with `key` set to `value`, unless that key's value is already known.
    pub(super) fn resolve_unknown_key(&mut self, state: State, key: u32, value: Datum) -> State {
        if self.store_value(state, key) != UNKNOWN_VALUE {
            return state;
        }
        let mut store = self.map_states.get(state.0).to_vec();
        map_insert(&mut store, key, value.0.into());
        self.intern_map_state(&store)
    }

    /// Returns the work that the search is charged for applying an operation to `state`. The cost is 1, except for
    /// appended strings, where it grows with the length.
    pub(super) fn transition_cost(&self, state: State) -> u64 {
        let appended = state.0.checked_sub(FIRST_APPENDED_ID).filter(|_| self.model == Model::Kv);
        appended
            .and_then(|appended| self.appended_strings.get(appended))
            .map_or(1, |text| 4 + text.len() as u64 / 4)
    }

    /// The value of a register, if the state contains it.
    pub(super) fn register_value(&self, key: u32, state: State) -> Option<Datum> {
        match self.model {
            Model::Register | Model::CasRegister | Model::Kv | Model::Once => Some(Datum(state.0)),
            Model::Store => map_get(self.map_states.get(state.0), key).map(|value| Datum(value as u32)),
            Model::Queue | Model::Stack | Model::Set | Model::Tree => None,
            Model::Lock | Model::Mutex | Model::Leased | Model::Fenced => None,
        }
    }

    /// Returns whether an operation with this response is read-only, wherever it is linearized.
    #[must_use]
    pub(crate) fn is_read_only(&self, operation: ObjectOperation, response: ObjectResponse) -> bool {
        match (operation, response) {
            (ObjectOperation::Read | ObjectOperation::Has(_), _)
            | (_, ObjectResponse::Differs | ObjectResponse::Late | ObjectResponse::Names(_)) => true,
            (ObjectOperation::Tree(TreeOp::List(_)), _) => true,
            (ObjectOperation::Take, ObjectResponse::Value(value)) => value == Datum::NIL,
            (ObjectOperation::Cas { expect, value }, _) => expect == value,
            // Another proposal was chosen instead.
            (ObjectOperation::Write(own), ObjectResponse::Value(value)) => own != value,
            (
                ObjectOperation::Write(_)
                | ObjectOperation::Append(_)
                | ObjectOperation::Put(_)
                | ObjectOperation::Take
                | ObjectOperation::Add(_)
                | ObjectOperation::Remove(_)
                | ObjectOperation::Acquire
                | ObjectOperation::Release
                | ObjectOperation::Return(_)
                | ObjectOperation::Both { .. }
                | ObjectOperation::Tree(_),
                ObjectResponse::Done | ObjectResponse::Value(_),
            ) => false,
        }
    }

    /// Returns whether the response that a process received is consistent with `answer`, the response that the
    /// model gives.
    #[must_use]
    pub(crate) fn agrees(
        &self,
        operation: ObjectOperation,
        response: ObjectResponse,
        answer: ObjectResponse,
    ) -> bool {
        response == answer
            || match (operation, response, answer) {
                // The operation succeeded, but its value is not known.
                (ObjectOperation::Read, ObjectResponse::Done, ObjectResponse::Value(_)) => true,
                (ObjectOperation::Read, ObjectResponse::Value(_), ObjectResponse::Value(UNKNOWN_VALUE)) => {
                    true
                }
                (ObjectOperation::Take, ObjectResponse::Done, ObjectResponse::Value(value)) => {
                    value != Datum::NIL
                }
                // A process that proposed the decided value may receive either response.
                (ObjectOperation::Write(own), ObjectResponse::Done, ObjectResponse::Value(value)) => {
                    own == value
                }
                (ObjectOperation::Write(own), ObjectResponse::Value(value), ObjectResponse::Done) => {
                    self.model == Model::Once && own == value
                }
                // A rejection that is marked as late also matches an ordinary rejection.
                (
                    ObjectOperation::Acquire | ObjectOperation::Return(_),
                    ObjectResponse::Late,
                    ObjectResponse::Differs,
                ) => true,
                (
                    ObjectOperation::Read
                    | ObjectOperation::Write(_)
                    | ObjectOperation::Cas { .. }
                    | ObjectOperation::Append(_)
                    | ObjectOperation::Put(_)
                    | ObjectOperation::Take
                    | ObjectOperation::Add(_)
                    | ObjectOperation::Remove(_)
                    | ObjectOperation::Has(_)
                    | ObjectOperation::Acquire
                    | ObjectOperation::Release
                    | ObjectOperation::Return(_)
                    | ObjectOperation::Both { .. }
                    | ObjectOperation::Tree(_),
                    ObjectResponse::Done
                    | ObjectResponse::Value(_)
                    | ObjectResponse::Differs
                    | ObjectResponse::Late
                    | ObjectResponse::Names(_),
                    ObjectResponse::Done
                    | ObjectResponse::Value(_)
                    | ObjectResponse::Differs
                    | ObjectResponse::Late
                    | ObjectResponse::Names(_),
                ) => false,
            }
    }

    /// Formats a value as its string, as a number if it has no string, or as `nil` if it is absent.
    #[must_use]
    pub fn text(&self, value: Datum) -> String {
        let known = self
            .value_strings
            .get(value.0)
            .or_else(|| self.appended_strings.get(value.0.checked_sub(FIRST_APPENDED_ID)?));
        match known {
            _ if value == Datum::NIL => "nil".to_owned(),
            Some(text) => text.to_owned(),
            None => value.0.to_string(),
        }
    }

    /// The value of a key in a store.
    fn store_value(&self, state: State, key: u32) -> Datum {
        let store = self.map_states.get(state.0);
        let current = map_get(store, key).or_else(|| map_get(store, WILDCARD_KEY));
        current.map_or(self.initial_value, |value| Datum(value as u32))
    }

    /// Executes an operation on a store.
    fn apply_to_store(
        &mut self,
        state: State,
        key: u32,
        operation: ObjectOperation,
    ) -> (State, ObjectResponse) {
        let current = self.store_value(state, key);
        let (keys, value) = match operation {
            ObjectOperation::Read => return (state, ObjectResponse::Value(current)),
            ObjectOperation::Cas { expect, .. } if ![expect, UNKNOWN_VALUE].contains(&current) => {
                return (state, ObjectResponse::Differs);
            }
            ObjectOperation::Write(value) | ObjectOperation::Cas { value, .. } => ([key, key], value),
            ObjectOperation::Both { other, value } => ([key, other], value),
            ObjectOperation::Append(_)
            | ObjectOperation::Put(_)
            | ObjectOperation::Take
            | ObjectOperation::Add(_)
            | ObjectOperation::Remove(_)
            | ObjectOperation::Has(_)
            | ObjectOperation::Acquire
            | ObjectOperation::Release
            | ObjectOperation::Return(_)
            | ObjectOperation::Tree(_) => return (state, ObjectResponse::Differs),
        };
        let mut after = self.map_states.get(state.0).to_vec();
        keys.into_iter().for_each(|key| map_insert(&mut after, key, value.0.into()));
        (self.intern_map_state(&after), ObjectResponse::Done)
    }

    fn intern_map_state(&mut self, shape: &[(u32, u64)]) -> State {
        let before = self.map_states.len();
        let number = self.map_states.intern(shape);
        self.memory_words +=
            (self.map_states.len() - before) as u64 * (STATE_OVERHEAD_WORDS + 4 * shape.len() as u64);
        State(number)
    }

    fn apply_append(&mut self, current: Datum, value: Datum) -> State {
        let mut text = if current == Datum::NIL { String::new() } else { self.text(current) };
        text.push_str(&self.text(value));
        if let Some(number) = self.value_strings.find(&text) {
            return State(number);
        }
        let before = self.appended_strings.len();
        let number = self.appended_strings.number(&text);
        if self.appended_strings.len() > before {
            self.memory_words += STATE_OVERHEAD_WORDS + text.len() as u64 / 4;
        }
        State(FIRST_APPENDED_ID + number)
    }

    /// The state of a queue or a stack after a value is added.
    fn apply_put(&mut self, state: State, value: Datum) -> State {
        let before = self.collection_state_count();
        let after = if self.model == Model::Stack {
            self.stacks.push(state.0, value)
        } else {
            self.queues.enqueue(state.0, value)
        };
        self.memory_words += STATE_OVERHEAD_WORDS * (self.collection_state_count() - before) as u64;
        State(after)
    }

    /// Takes a value from a queue or stack, and returns the new state and the response.
    fn apply_take(&mut self, state: State) -> (State, ObjectResponse) {
        let before = self.collection_state_count();
        let taken =
            if self.model == Model::Stack { self.stacks.pop(state.0) } else { self.queues.dequeue(state.0) };
        self.memory_words += STATE_OVERHEAD_WORDS * (self.collection_state_count() - before) as u64;
        taken.map_or((state, ObjectResponse::Value(Datum::NIL)), |(value, rest)| {
            (State(rest), ObjectResponse::Value(value))
        })
    }

    /// Returns the number of distinct queue and stack states produced so far.
    fn collection_state_count(&self) -> usize {
        self.queues.len() + self.stacks.len()
    }

    /// Applies an operation to a set. The response says whether it succeeded.
    fn apply_to_set(
        &mut self,
        state: State,
        operation: ObjectOperation,
        value: Datum,
    ) -> (State, ObjectResponse) {
        let set = self.map_states.get(state.0);
        let is_present = map_get(set, value.0).is_some();
        let adds = matches!(operation, ObjectOperation::Add(_));
        if is_present == adds {
            return (state, ObjectResponse::Differs);
        }
        if matches!(operation, ObjectOperation::Has(_)) {
            return (state, ObjectResponse::Done);
        }
        let mut after = set.to_vec();
        if adds {
            map_insert(&mut after, value.0, 0);
        } else {
            after.retain(|(other, _)| *other != value.0);
        }
        (self.intern_map_state(&after), ObjectResponse::Done)
    }
}
