//! Linearizability: can every operation of a history have taken effect at a single moment between its call
//! and its return (Herlihy and Wing 1990)?
//!
//! Problem: overlapping operations may have happened in many orders. A check must find an order that explains
//! every answer, or prove that there is none. This problem is NP-complete.
//!
//! Idea: [`check`] processes a complete history key by key. It tries orders depth first, using Wing and Gong's
//! search and Lowe's cache of configurations (the set of linearized operations and the resulting state). If all
//! values are distinct, registers (`zones`), queues (`queue_order`) and stacks (`stack_order`) are checked in
//! log-linear time without a search. Sets (`elements`) never need a search. For a queue with duplicate values, only
//! the order of put and take pairs is searched (`pairs`). If a search exhausts its budget, the later operations are
//! still checked (`segments`), so that only part of the history is inconclusive. [`Lineariser`] receives
//! invocations and returns one by one and tracks all possible configurations, so it has a verdict at every point of
//! a run.
//!
//! Invariants: an order in a verdict explains all responses, and a negative verdict means that no such order
//! exists. If neither can be established within the budget, the verdict is [`LinearizabilityVerdict::Undecided`].
//!
//! References: Herlihy, Wing, *Linearizability* (1990); Wing, Gong, *Testing and Verifying Concurrent
//! Objects* (1993); Lowe, *Testing for Linearizability* (2017); Horn, Kroening, *Faster
//! Linearizability Checking via P-Compositionality* (2015); and those of the modules named above.

mod append_pruning;
mod appends;
mod clients;
mod configurations;
mod describe;
mod elements;
mod explain;
mod items;
mod key_search;
mod leases;
mod map_states;
pub mod moments;
mod object;
mod online;
mod pairs;
mod paths;
mod precheck;
mod queue_order;
mod queues;
mod segment_trees;
mod segments;
mod stack_order;
mod stacks;
mod texts;
mod tree;
mod verdict;
mod violation_hint;
mod whole;
mod zones;

pub(crate) use clients::ConsistencyChecker;
pub use clients::{ClientHistoryChecker, IncrementalHistoryCheck, calls_from_history, events};
pub use describe::{HistoryNames, describe_call};
pub use object::{Model, Object, State};
pub use online::{Lineariser, OnlineVerdict};
pub use precheck::register_collection_checkers;
pub use segments::InconclusiveRange;
pub use texts::Texts;
pub use verdict::{Budget, Limit, LinearizabilityVerdict, LinearizabilityViolation};
pub use whole::{LinearizabilityCheck, LinearizabilityReport, check};

use crate::model::TreeOp;

// The initial capacities of the vectors that grow with every operation. They differ so that the vectors of a long
// run are not all reallocated in the same event, which would freeze the page.
const INITIAL_OPERATIONS_CAPACITY: usize = 5;
const INITIAL_CALLS_CAPACITY: usize = 6;
const INITIAL_CLUSTERS_CAPACITY: usize = 7;

/// A value in a history. It is either a plain number or the ID of a string in an object's [`Texts`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Datum(pub u32);

impl Datum {
    /// No value: the register was never written, or there was nothing to take.
    pub const NIL: Self = Self(u32::MAX);
}

/// The kind of an operation, with its arguments.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ObjectOperation {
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
    /// Appends a string to the register's contents.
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
        /// The value that is written to both registers.
        value: Datum,
    },
    /// Reads or changes a file system tree.
    Tree(TreeOp),
}

/// The response to an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ObjectResponse {
    /// The operation succeeded. For [`ObjectOperation::Has`], the set has the value; for a read or a
    /// take, the value is unknown.
    Done,
    /// The value that was read, taken or decided.
    Value(Datum),
    /// The operation failed and changed nothing. For example, a compare-and-set found another value, a lock was
    /// unavailable or not held by this process, a set already contained or did not contain the value, or the tree
    /// rejected the change.
    Differs,
    /// A lock operation was rejected, possibly because a later request from the same process was handled first.
    Late,
    /// The names in a directory as a bit mask, in which bit 0 is the first name.
    Names(u16),
}

/// An operation of a history. Operations that are known not to have happened are left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Call {
    /// The process that made the call.
    pub process: u32,
    /// The key that the operation accesses, or the first key if it accesses two registers.
    pub key: u32,
    /// The kind of operation that was invoked, with its arguments.
    pub doing: ObjectOperation,
    /// The time of the call, in any unit.
    pub called: u64,
    /// The return time and the response, or `None` if the operation never returned, in which case it may take
    /// effect at any time after its invocation or not at all. An operation precedes another if it returned before
    /// the other was invoked. If the two times are equal, the operations overlap, unless both belong to the same
    /// process and that process has no other pending operation.
    pub returned: Option<(u64, ObjectResponse)>,
}
