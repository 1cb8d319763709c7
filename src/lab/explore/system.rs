//! The interface of systems that can be explored.

use super::choice::ExploredEvent;
use super::store::append_state;
use crate::model::{Lang, PropertySpec};

/// An action of a system, in a system-specific encoding.
pub type Action = u64;

/// Whether a property must hold in all reachable states or in at least one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expect {
    /// Every reachable state must satisfy the property.
    Always,
    /// At least one reachable state should satisfy the property, which shows that the search covers that case.
    Sometimes,
}

/// A property that the explorer evaluates in each state.
#[derive(Clone, Copy, Debug)]
pub struct StateProperty {
    /// Whether the property must hold in all states or in at least one.
    pub expect: Expect,
    /// The property's name and description.
    pub word: &'static PropertySpec,
}

impl StateProperty {
    /// A property that must hold in all states.
    #[must_use]
    pub(crate) const fn always(word: &'static PropertySpec) -> Self {
        Self { expect: Expect::Always, word }
    }

    /// A property that should hold in some state.
    #[must_use]
    pub(crate) const fn sometimes(word: &'static PropertySpec) -> Self {
        Self { expect: Expect::Sometimes, word }
    }
}

/// The maximum number of properties in a system, because their results are stored in a bit mask.
pub(crate) const PROPERTIES_MAX: usize = 32;

/// How a system canonicalises its states for symmetry reduction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symmetry {
    /// Nothing is interchangeable.
    Nothing,
    /// The explorer tries this many permutations, and the smallest resulting state represents them all. See
    /// [`System::renamed`].
    Tried(usize),
    /// The system sorts its interchangeable processes. See [`System::sorted`].
    Sorted,
    /// There are too many permutations to try.
    TooMany {
        /// The number of permutations needed.
        many: u64,
        /// The maximum number of permutations supported.
        most: u64,
    },
}

/// A transition system whose states consist of [`width`](System::width) words.
///
/// Two states are equal if their words are. Successors are visited in the order in which they are given. This
/// order decides which of several shortest violations is found, so it must depend only on the state.
pub trait System {
    /// Returns the number of 64-bit words in a packed state, which is at least 1.
    fn width(&self) -> usize;

    /// Lists the initial states. By default, there is one, in which all words are 0.
    fn initial(&mut self, out: &mut SuccessorBuffer) {
        out.step(0, &vec![0; self.width()]);
    }

    /// Lists the successors of a state, each with its action.
    fn successors(&mut self, state: &[u64], out: &mut SuccessorBuffer);

    /// The properties to check; at most `PROPERTIES_MAX`.
    fn properties(&self) -> &[StateProperty];

    /// Evaluates the properties in a state and returns a mask with one bit per property. A bit is set if the state
    /// violates an [`Expect::Always`] property or satisfies an [`Expect::Sometimes`] property.
    fn noted(&mut self, state: &[u64]) -> u32;

    /// Returns the method to use if symmetry reduction is requested.
    fn symmetry(&self) -> Symmetry {
        Symmetry::Nothing
    }

    /// Applies the permutation with the given index to `state`, and writes the result to `out`. Permutation 0 is
    /// the identity.
    fn renamed(&self, _which: usize, state: &[u64], out: &mut [u64]) {
        out.copy_from_slice(state);
    }

    /// Sorts the interchangeable processes in `state`, and writes the result to `out`. States that differ only by a
    /// permutation of these processes give the same result.
    fn sorted(&self, state: &[u64], out: &mut [u64]) {
        out.copy_from_slice(state);
    }

    /// A description of an action.
    fn action(&self, action: Action, lang: Lang) -> String;

    /// A description of a state.
    fn show(&self, state: &[u64], lang: Lang) -> String;

    /// The events along a path from an initial state, if the system runs a protocol; `None` otherwise, or if
    /// the path is impossible.
    fn walk(&mut self, _actions: &[Action]) -> Option<Vec<ExploredEvent>> {
        None
    }

    /// The memory that the system uses besides the states, in bytes.
    fn bytes(&self) -> usize {
        0
    }
}

/// A buffer to which a system adds the successors of a state.
#[derive(Debug, Default)]
pub struct SuccessorBuffer {
    words_per_state: usize,
    packed_states: Vec<u64>,
    actions: Vec<Action>,
    generated_count: u64,
    out_of_bounds_count: u64,
}

impl SuccessorBuffer {
    /// An empty list for states of `words_per_state` words.
    #[must_use]
    pub(crate) fn new(words_per_state: usize) -> Self {
        Self { words_per_state, ..Self::default() }
    }

    /// Adds a successor that begins as a copy of `from`. The caller changes it in place.
    pub(crate) fn step(&mut self, action: Action, from: &[u64]) -> &mut [u64] {
        self.steps(action, from, 1)
    }

    /// Adds a successor and counts it as generated `times` times, once for each way in which the action is enabled.
    pub(crate) fn steps(&mut self, action: Action, from: &[u64], times: u64) -> &mut [u64] {
        self.generated_count += times;
        self.actions.push(action);
        let start = self.packed_states.len();
        append_state(&mut self.packed_states, from);
        &mut self.packed_states[start..]
    }

    /// Counts a successor that is not stored because it lies beyond the bounds.
    pub(crate) const fn outside(&mut self) {
        self.generated_count += 1;
        self.out_of_bounds_count += 1;
    }

    /// Returns the number of successors that were skipped because they are outside the bounds.
    pub(super) const fn out_of_bounds_count(&self) -> u64 {
        self.out_of_bounds_count
    }

    /// The number of successors computed.
    pub(super) const fn generated_count(&self) -> u64 {
        self.generated_count
    }

    /// The number of successors stored, including repeated ones.
    pub(super) const fn len(&self) -> usize {
        self.actions.len()
    }

    pub(super) fn get(&self, place: usize) -> (Action, &[u64]) {
        (self.actions[place], &self.packed_states[place * self.words_per_state..][..self.words_per_state])
    }

    pub(super) fn clear(&mut self) {
        self.packed_states.clear();
        self.actions.clear();
        self.generated_count = 0;
        self.out_of_bounds_count = 0;
    }

    pub(super) const fn allocated_bytes(&self) -> usize {
        (self.packed_states.capacity() + self.actions.capacity()) * size_of::<u64>()
    }
}
