//! Errors that prevent an exploration from starting.

/// The reason why a model cannot be explored with the given constants.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExploreError {
    /// There is no model with this name.
    Model {
        /// The unknown model name.
        name: String,
    },
    /// The model has no such constant.
    Unknown {
        /// The unknown constant's name.
        name: String,
        /// A comma-separated list of the constants that the model accepts.
        known: String,
    },
    /// A quorum system is specified more than once.
    Twice {
        /// The name of the repeated quorum system.
        name: String,
    },
    /// A constant's value is missing, malformed or out of range.
    Number {
        /// The name of the constant.
        name: String,
        /// The minimum value allowed.
        least: u32,
        /// The maximum value allowed.
        most: u32,
        /// The invalid value, as the user wrote it.
        found: String,
    },
    /// The weights cannot be parsed, or do not match the number of acceptors.
    Weights {
        /// The invalid list of weights.
        found: String,
        /// The maximum number of weights.
        most: u32,
    },
    /// The quorum system cannot be parsed.
    Quorums {
        /// The text that could not be parsed as a quorum system.
        text: String,
        /// The number of acceptors.
        acceptors: usize,
    },
    /// The constants belong to another model.
    Other {
        /// The model that the constants belong to.
        theirs: &'static str,
        /// The model that the constants were passed to.
        own: &'static str,
    },
    /// The threshold exceeds the total weight.
    NoQuorum,
    /// Symmetry reduction would need too many permutations per state.
    Renamings {
        /// The number of permutations needed.
        many: u64,
        /// The maximum number of permutations supported.
        most: u64,
    },
    /// Symmetry was requested, but nothing in the system is interchangeable.
    NoSymmetry,
    /// The quorum system has too many sets.
    ManyQuorums {
        /// The number of quorums in the rejected system.
        many: usize,
    },
}
