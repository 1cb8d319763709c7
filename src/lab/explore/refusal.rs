//! The reasons why an exploration cannot begin.

/// The reason why a model cannot be explored with the given constants.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// There is no model with this name.
    Model {
        /// The name given.
        name: String,
    },
    /// The model has no such constant.
    Unknown {
        /// The name given.
        name: String,
        /// The constants of the model.
        known: String,
    },
    /// A value is given more than once.
    Twice {
        /// The name of the value.
        name: String,
    },
    /// A constant is missing its number, or the number is not allowed.
    Number {
        /// The name of the constant.
        name: String,
        /// The smallest allowed.
        least: u32,
        /// The largest allowed.
        most: u32,
        /// The text given.
        found: String,
    },
    /// The weights cannot be read, or do not match the number of acceptors.
    Weights {
        /// The text given.
        found: String,
        /// The largest number of weights.
        most: u32,
    },
    /// The quorum system cannot be read.
    Quorums {
        /// The text given.
        text: String,
        /// The number of acceptors.
        acceptors: usize,
    },
    /// The constants belong to another model.
    Other {
        /// The model they belong to.
        theirs: &'static str,
        /// The model they were used for.
        own: &'static str,
    },
    /// The threshold exceeds the total weight.
    NoQuorum,
    /// There are more renamings than can be tried.
    Renamings {
        /// The number of renamings.
        many: u64,
        /// The largest number that is tried.
        most: u64,
    },
    /// Symmetry was requested, but nothing in the system is interchangeable.
    NoSymmetry,
    /// The quorum system has too many sets.
    ManyQuorums {
        /// The number of sets.
        many: usize,
    },
}
