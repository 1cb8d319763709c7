//! The sequential specification of an object: its behaviour when a single process uses it. A concurrent
//! history is checked against it.

use super::leases::Lease;
use super::queues::Queues;
use super::shapes::{Shapes, held, hold};
use super::stacks::Stacks;
use super::{Answer, Datum, Doing, Texts, tree};
use crate::model::{Text, TreeOp};

/// The kinds of objects. If a model has several keys, each key is an object of its own, and is checked
/// separately: a history is linearizable if and only if its part for each key is (locality, Herlihy and Wing
/// 1990, §3.2). There are two exceptions: in a [`Model::Store`], keys that are written together are one
/// object, and a [`Model::Tree`] is one object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Model {
    /// A register with read and write.
    Register,
    /// A register with read, write and compare-and-set.
    CasRegister,
    /// A map of registers with read, write, compare-and-set and append.
    Kv,
    /// A first-in, first-out queue. A take from an empty queue answers that it is empty.
    Queue,
    /// A last-in, first-out stack. A take from an empty stack answers that it is empty.
    Stack,
    /// A set. Every operation on a value shows whether the set contained it.
    Set,
    /// A lock that only its holder can release, and that is not granted twice.
    Lock,
    /// A lock that any process can release.
    Mutex,
    /// A register that keeps the first value written, like single-decree consensus for its clients. Later
    /// writes are answered with the first value.
    Once,
    /// A map of registers in which two can be written at once.
    Store,
    /// A small file system.
    Tree,
    /// A lock with fencing tokens and leases; every lease may be over at any time.
    Leased,
    /// A lock with fencing tokens, whose leases do not end.
    Fenced,
}

impl Model {
    /// The models for histories in files. The others are only for runs of the simulator.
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

    /// Its name on the command line and in files.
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

    /// The model with this name, out of [`Self::ALL`].
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|model| model.name() == name)
    }

    /// The name of the object in sentences.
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

    /// Whether each grant has a higher token.
    #[must_use]
    pub(super) const fn has_tokens(self) -> bool {
        matches!(self, Self::Leased | Self::Fenced)
    }

    /// Whether an operation sets the state regardless of what it was.
    #[must_use]
    pub(super) const fn is_blind(self, doing: Doing) -> bool {
        matches!(doing, Doing::Write(_)) && !matches!(self, Self::Once | Self::Store)
    }
}

/// An object: its model, the initial value of each key, and the texts of its values, if they have any.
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
    /// Texts that were produced by appending.
    longer: Texts,
    /// The contents of queues in all states so far.
    queues: Queues,
    /// The contents of stacks in all states so far.
    stacks: Stacks,
    /// The sets, stores, trees and leases of all states so far.
    shapes: Shapes,
    /// The memory that all these take, in words of 8 bytes.
    words: u64,
}

/// The state of an object, for one key or for several that form one object. Depending on the model,
/// the number stands for a register's value, the holder of a lock, or the contents of a queue,
/// stack, set, store or tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State(pub u32);

/// The first number for texts produced by appending; the values of the history have lower ones.
const LONGER: u32 = 1 << 31;
/// The approximate memory for a text besides its characters, or for the contents of a queue or a
/// stack, in words of 8 bytes.
const WORDS: u64 = 16;
/// The lock is free.
const FREE: State = State(u32::MAX);
/// The mutex is held; the holder does not matter.
const HELD: State = State(0);
/// The value of a store's key about which nothing is known.
const UNKNOWN: Datum = Datum(u32::MAX - 1);
/// Stands for all keys that a store does not list.
const OTHERS: u32 = u32::MAX;

impl Object {
    /// An object that is empty at first, and whose values are numbers.
    #[must_use]
    pub fn new(model: Model) -> Self {
        Self::with(model, Datum::NIL, Texts::default())
    }

    /// An object with an initial value for each register, and texts for the values.
    #[must_use]
    pub fn with(model: Model, initial: Datum, texts: Texts) -> Self {
        let (longer, queues, stacks) = (Texts::default(), Queues::default(), Stacks::default());
        Self { model, initial, texts, longer, queues, stacks, shapes: Shapes::default(), words: 0 }
    }

    /// Drops all states produced so far; they must not be used any more.
    pub(super) fn forget(&mut self) {
        self.longer = Texts::default();
        self.queues = Queues::default();
        self.stacks = Stacks::default();
        self.shapes = Shapes::default();
        self.words = 0;
    }

    /// The memory that the states produced so far take, in words of 8 bytes.
    pub(super) const fn words(&self) -> u64 {
        self.words
    }

    /// The model of the object.
    #[must_use]
    pub const fn model(&self) -> Model {
        self.model
    }

    /// The texts of its values.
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

    /// Executes an operation on a key for a process. Returns the new state and the answer. An operation that
    /// the model does not support changes nothing, and answers [`Answer::Differs`]. If a lease may be over,
    /// it is taken to be over.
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

    /// The answers that an operation may get in a state while leaving it unchanged.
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

    /// The state after an operation with this answer; `None` if the operation cannot get
    /// the answer in this state.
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

    /// Whether an operation can get this answer in any state.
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

    /// The state that an operation with this answer leaves, whatever the state was before; `None` if
    /// the answer does not reveal it. If the object consists of several registers, it must have no
    /// other key than this one.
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

    /// The state of several keys about which nothing is known; `None` for models whose state is
    /// always known completely.
    pub(super) fn unknown(&mut self) -> Option<State> {
        (self.model == Model::Store).then(|| self.shaped(&[(OTHERS, UNKNOWN.0.into())]))
    }

    /// The value that an answer reveals, if nothing was known about the key when the operation read it.
    pub(super) fn tells(seen: Answer, told: Answer) -> Option<Datum> {
        if let (Answer::Value(UNKNOWN), Answer::Value(value)) = (seen, told) { Some(value) } else { None }
    }

    /// The state after the value of a key has become known.
    pub(super) fn learned(&mut self, state: State, key: u32, value: Datum) -> State {
        if self.in_store(state, key) != UNKNOWN {
            return state;
        }
        let mut store = self.shapes.get(state.0).to_vec();
        hold(&mut store, key, value.0.into());
        self.shaped(&store)
    }

    /// The cost of producing another state from this one, relative to copying a number.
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

    /// Whether an operation with this answer changes nothing, whenever it happens.
    #[must_use]
    pub fn observes(&self, doing: Doing, told: Answer) -> bool {
        match (doing, told) {
            (Doing::Read | Doing::Has(_), _) | (_, Answer::Differs | Answer::Late | Answer::Names(_)) => true,
            (Doing::Tree(TreeOp::List(_)), _) => true,
            (Doing::Take, Answer::Value(value)) => value == Datum::NIL,
            (Doing::Cas { expect, value }, _) => expect == value,
            // A proposal that lost.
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

    /// Whether the answer that a process got is consistent with the object's answer.
    #[must_use]
    pub fn agrees(&self, doing: Doing, told: Answer, answer: Answer) -> bool {
        told == answer
            || match (doing, told, answer) {
                // The operation succeeded, but its value is not known.
                (Doing::Read, Answer::Done, Answer::Value(_)) => true,
                (Doing::Read, Answer::Value(_), Answer::Value(UNKNOWN)) => true,
                (Doing::Take, Answer::Done, Answer::Value(value)) => value != Datum::NIL,
                // A process that proposed the decided value may get either answer.
                (Doing::Write(own), Answer::Done, Answer::Value(value)) => own == value,
                (Doing::Write(own), Answer::Value(value), Answer::Done) => {
                    self.model == Model::Once && own == value
                }
                // A process that has asked again since is refused without a reason.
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

    /// The text of a value; its number if it has none, and `nil` if there is no value.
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

    /// The state of a queue or a stack after a value is taken, and this value.
    fn taken(&mut self, state: State) -> (State, Answer) {
        let before = self.contents();
        let taken =
            if self.model == Model::Stack { self.stacks.taken(state.0) } else { self.queues.taken(state.0) };
        self.words += WORDS * (self.contents() - before) as u64;
        taken.map_or((state, Answer::Value(Datum::NIL)), |(value, rest)| (State(rest), Answer::Value(value)))
    }

    /// The number of different contents of queues and stacks so far.
    fn contents(&self) -> usize {
        self.queues.len() + self.stacks.len()
    }

    /// Executes an operation on a set. The answer says whether it succeeded.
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
