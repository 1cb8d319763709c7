//! Copies a state machine that cannot be cloned, by replaying its inputs on a new instance.

use crate::guard::progress;
use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

/// A state machine that reaches the same state whenever it gets the same inputs.
pub trait Replay {
    /// The data that the machine starts from, such as its configuration and durable state.
    type Start: Hash;
    /// An input to the state machine, which is recorded for replay.
    type Input: Hash;
    /// The value that the state machine returns for an input.
    type Output;

    /// Starts the machine.
    fn start(start: &Self::Start) -> Self;
    /// Handles an input.
    fn step(&mut self, input: &Self::Input) -> Self::Output;
}

/// Wraps a state machine to provide the `Clone`, `Eq`, `Hash` and `Debug` implementations that a node needs. A
/// clone copies the list of inputs and replays them before its first step. Machines are compared by a 64-bit hash
/// of their inputs.
///
/// ```
/// use quorate_kit::{Replay, Replayed};
/// struct Sum(u32);
/// impl Replay for Sum {
///     type Start = u32;
///     type Input = u32;
///     type Output = u32;
///     fn start(first: &u32) -> Self { Self(*first) }
///     fn step(&mut self, more: &u32) -> u32 { self.0 += more; self.0 }
/// }
/// let mut sum = Replayed::<Sum>::new(1);
/// sum.step(2);
/// let mut copy = sum.clone();
/// assert_eq!(sum, copy);
/// assert_eq!((sum.step(10), copy.step(20)), (13, 23));
/// assert_ne!(sum, copy);
/// ```
pub struct Replayed<M: Replay> {
    start: Rc<M::Start>,
    inputs: Vec<Rc<M::Input>>,
    /// A hash of the starting data and all inputs, which makes comparisons take constant time.
    history_hash: u64,
    machine: Option<Box<M>>,
}

impl<M: Replay> Replayed<M> {
    /// Creates a machine that has received no inputs.
    pub fn new(start: M::Start) -> Self {
        Self { history_hash: hash(&start), start: Rc::new(start), inputs: Vec::new(), machine: None }
    }

    /// Handles an input and records it for replay.
    pub fn step(&mut self, input: M::Input) -> M::Output {
        let machine = self.machine.get_or_insert_with(|| {
            let mut machine = Box::new(M::start(&self.start));
            for earlier in &self.inputs {
                machine.step(earlier);
                progress();
            }
            machine
        });
        let output = machine.step(&input);
        self.history_hash = hash(&(self.history_hash, &input));
        self.inputs.push(Rc::new(input));
        output
    }
}

fn hash(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

impl<M: Replay> Clone for Replayed<M> {
    fn clone(&self) -> Self {
        Self {
            start: Rc::clone(&self.start),
            inputs: self.inputs.clone(),
            history_hash: self.history_hash,
            machine: None,
        }
    }
}

impl<M: Replay> PartialEq for Replayed<M> {
    fn eq(&self, other: &Self) -> bool {
        self.history_hash == other.history_hash
    }
}

impl<M: Replay> Eq for Replayed<M> {}

impl<M: Replay> Hash for Replayed<M> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.history_hash.hash(state);
    }
}

impl<M: Replay> fmt::Debug for Replayed<M> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Replayed({} inputs)", self.inputs.len())
    }
}
