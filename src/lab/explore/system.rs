//! The interface of systems that can be explored.

use super::choice::Choice;
use super::store::append;
use crate::model::{Lang, PropertyWord};

/// An action of a system, packed in a way that only the system knows.
pub type Action = u64;

/// The requirement of a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expect {
    /// All reachable states must satisfy it.
    Always,
    /// Some reachable state satisfies it, which shows that the search gets there.
    Sometimes,
}

/// A property of states, with its requirement.
#[derive(Clone, Copy, Debug)]
pub struct Property {
    /// The requirement.
    pub expect: Expect,
    /// The names of the property.
    pub word: &'static PropertyWord,
}

impl Property {
    /// A property that must hold in all states.
    #[must_use]
    pub const fn always(word: &'static PropertyWord) -> Self {
        Self { expect: Expect::Always, word }
    }

    /// A property that should hold in some state.
    #[must_use]
    pub const fn sometimes(word: &'static PropertyWord) -> Self {
        Self { expect: Expect::Sometimes, word }
    }
}

/// The largest number of properties of a system, because each one has a bit.
pub const PROPERTIES_MAX: usize = 32;

/// The method by which states count as equal if they differ only by names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symmetry {
    /// Nothing is interchangeable.
    Nothing,
    /// This number of renamings is tried, and the smallest state stands for all: see [`System::renamed`].
    Tried(usize),
    /// Interchangeable things are sorted: see [`System::sorted`].
    Sorted,
    /// There are more renamings than can be tried.
    TooMany {
        /// The number of renamings.
        many: u64,
        /// The largest number that is tried.
        most: u64,
    },
}

/// A transition system whose states consist of [`width`](System::width) words.
///
/// Two states are equal if their words are. Successors are visited in the order in which they are given. This
/// order decides which of several shortest violations is found, so it must depend only on the state.
pub trait System {
    /// The number of words in a state; at least 1.
    fn width(&self) -> usize;

    /// Lists the initial states.
    fn initial(&mut self, out: &mut Next);

    /// Lists the successors of a state, each with its action.
    fn successors(&mut self, state: &[u64], out: &mut Next);

    /// The properties to check; at most [`PROPERTIES_MAX`].
    fn properties(&self) -> &[Property];

    /// The results of the properties in a state, a bit for each index. A bit is set if the state breaks an
    /// [`Expect::Always`], or satisfies an [`Expect::Sometimes`].
    fn noted(&mut self, state: &[u64]) -> u32;

    /// The method to use if symmetry is requested.
    fn symmetry(&self) -> Symmetry {
        Symmetry::Nothing
    }

    /// Writes the state after a renaming to `out`. Renaming 0 changes nothing.
    fn renamed(&self, _which: usize, state: &[u64], out: &mut [u64]) {
        out.copy_from_slice(state);
    }

    /// Writes the state with its interchangeable things sorted to `out`. The result is equal for all states
    /// that differ only by their names.
    fn sorted(&self, state: &[u64], out: &mut [u64]) {
        out.copy_from_slice(state);
    }

    /// A description of an action.
    fn action(&self, action: Action, lang: Lang) -> String;

    /// A description of a state.
    fn show(&self, state: &[u64], lang: Lang) -> String;

    /// The events along a path from an initial state, if the system runs a protocol; `None` otherwise, or if
    /// the path is impossible.
    fn walk(&mut self, _actions: &[Action]) -> Option<Vec<Choice>> {
        None
    }

    /// The memory that the system uses besides the states, in bytes.
    fn bytes(&self) -> usize {
        0
    }
}

/// The successors of a state while they are being listed.
#[derive(Debug, Default)]
pub struct Next {
    width: usize,
    words: Vec<u64>,
    actions: Vec<Action>,
    generated: u64,
    outside: u64,
}

impl Next {
    /// An empty list for states of `width` words.
    #[must_use]
    pub const fn new(width: usize) -> Self {
        Self { width, words: Vec::new(), actions: Vec::new(), generated: 0, outside: 0 }
    }

    /// Adds a successor that begins as a copy of `from`. The caller changes it in place.
    pub fn step(&mut self, action: Action, from: &[u64]) -> &mut [u64] {
        self.steps(action, from, 1)
    }

    /// Adds a successor that counts as computed `times` times, once for each way in which
    /// the action is enabled.
    pub fn steps(&mut self, action: Action, from: &[u64], times: u64) -> &mut [u64] {
        self.generated += times;
        self.actions.push(action);
        let start = self.words.len();
        append(&mut self.words, from);
        &mut self.words[start..]
    }

    /// Counts a successor that is not stored because it lies beyond the bounds.
    pub const fn outside(&mut self) {
        self.generated += 1;
        self.outside += 1;
    }

    /// The number of successors that were computed but not stored.
    pub(super) const fn left_out(&self) -> u64 {
        self.outside
    }

    /// The number of successors computed.
    pub(super) const fn generated(&self) -> u64 {
        self.generated
    }

    /// The number of successors stored, including repeated ones.
    pub(super) const fn len(&self) -> usize {
        self.actions.len()
    }

    pub(super) fn get(&self, place: usize) -> (Action, &[u64]) {
        (self.actions[place], &self.words[place * self.width..][..self.width])
    }

    pub(super) fn clear(&mut self) {
        self.words.clear();
        self.actions.clear();
        self.generated = 0;
        self.outside = 0;
    }

    pub(super) const fn bytes(&self) -> usize {
        (self.words.capacity() + self.actions.capacity()) * size_of::<u64>()
    }
}
