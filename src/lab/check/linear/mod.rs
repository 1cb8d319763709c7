//! Linearizability: can every operation of a history have taken effect at a single moment between its call
//! and its return (Herlihy and Wing 1990)?
//!
//! Problem: overlapping operations may have happened in many orders. A check must find an order that explains
//! every answer, or prove that there is none. This problem is NP-complete.
//!
//! Idea: [`check`] takes a complete history, key by key, and tries orders depth first, with Wing and Gong's
//! search and Lowe's memory of configurations (the operations that have happened, and the state they left).
//! If all values are distinct, nothing has to be tried: registers (`zones`), queues (`lines`) and stacks
//! (`nested`) are then decided in log-linear time. Sets (`elements`) always are. For a queue with equal
//! values, only the order of pairs is searched (`pairs`). Where a search runs out, the later operations are
//! still checked (`stretches`), so that only some of them are undecided. [`Lineariser`] receives calls and
//! returns one by one and keeps all possible configurations, so that it has a verdict at each moment of a run.
//!
//! Invariants: an order in a verdict explains all answers. If the verdict is negative, there is no order. If
//! neither was established within the budget, the verdict is [`Verdict::Undecided`].
//!
//! References: Herlihy, Wing, *Linearizability* (1990); Wing, Gong, *Testing and Verifying Concurrent
//! Objects* (1993); Lowe, *Testing for Linearizability* (2017); Horn, Kroening, *Faster
//! Linearizability Checking via P-Compositionality* (2015); and those of the modules named above.

mod appends;
mod clients;
mod configurations;
mod elements;
mod explained;
mod growth;
mod guide;
mod items;
mod leases;
mod lines;
pub mod moments;
mod nested;
mod object;
mod pairs;
mod part;
mod paths;
mod queues;
mod rows;
mod running;
mod shapes;
mod stacks;
mod stretches;
mod texts;
mod tree;
mod verdict;
mod whole;
mod why;
mod words;
mod zones;

pub use clients::{Clients, Fits, Following, events, of_history};
#[doc(hidden)]
pub use guide::fill;
pub use object::{Model, Object, State};
pub use running::{EFFORT_MAX, Lineariser, SoFar};
pub use stretches::Doubt;
pub use texts::Texts;
pub use verdict::{Budget, Failure, Limit, Verdict};
pub use whole::{Checked, Checking, check};
pub use words::{Names, deed};

use crate::model::TreeOp;

// The first capacities of the lists that grow with every operation. They differ, so that the lists of a long run are not
// all copied in the same event, which would stop a page.
const DEEDS: usize = 5;
const CALLS: usize = 6;
const CLUSTERS: usize = 7;

/// A value as a number: the number of a text in an object's [`Texts`], or just a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Datum(pub u32);

impl Datum {
    /// No value: the register was never written, or there was nothing to take.
    pub const NIL: Self = Self(u32::MAX);
}

/// The kind of an operation, with its arguments.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Doing {
    /// Reads a register.
    Read,
    /// Writes a register. For [`Model::Once`]: proposes the value.
    Write(Datum),
    /// Writes a register if it holds the expected value.
    Cas {
        /// The expected value.
        expect: Datum,
        /// The new value.
        value: Datum,
    },
    /// Appends a text to the one that a register holds.
    Append(Datum),
    /// Puts a value at the end of a queue, or on top of a stack.
    Put(Datum),
    /// Takes the first value from a queue, or the top one from a stack.
    Take,
    /// Adds a value to a set; it fails if the set has the value.
    Add(Datum),
    /// Removes a value from a set; it fails if the set does not have the value.
    Remove(Datum),
    /// Asks whether a set has a value.
    Has(Datum),
    /// Acquires a lock.
    Acquire,
    /// Releases a lock.
    Release,
    /// Releases a lock, given the token of its grant.
    Return(u32),
    /// Writes two registers of a store at once.
    Both {
        /// The second register; the first one is the key of the call.
        other: u32,
        /// The new value of both.
        value: Datum,
    },
    /// Reads or changes a tree of names.
    Tree(TreeOp),
}

/// The answer to an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Answer {
    /// The operation succeeded. For [`Doing::Has`], the set has the value; for a read or a
    /// take, the value is unknown.
    Done,
    /// The value that was read, taken or decided.
    Value(Datum),
    /// The operation changed nothing: a compare-and-set found another value; the lock was held, or
    /// not held by this process; the set already had the value, or did not have it; or the tree
    /// did not allow the change.
    Differs,
    /// A refusal by a lock, for which the reason may also be that a later request of the same process was
    /// handled first.
    Late,
    /// The names in a directory, one bit each; bit 0 is the first name.
    Names(u16),
}

/// An operation of a history. Operations that are known not to have happened are left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Call {
    /// The process that made the call.
    pub process: u32,
    /// The key; for an operation on two registers, the first one.
    pub key: u32,
    /// The operation.
    pub doing: Doing,
    /// The time of the call, in any unit.
    pub called: u64,
    /// The time of the return, and the answer. `None` if the operation never returned: it may take effect at
    /// any time after the call, or not at all. An operation comes before another one if it returned before
    /// the other was called. If the return and the call are at the same time, the two overlap, unless both
    /// are of the same process and it has nothing else under way.
    pub returned: Option<(u64, Answer)>,
}
