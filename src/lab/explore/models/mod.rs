//! Specifications to explore, one per file. They are transcribed from published modules, and keep their names
//! of variables and actions.

mod alternating_bit;
mod consensus;
mod fast_paxos;
mod paxos;
mod paxos_commit;
mod single_copy;
mod synod;
mod tcommit;
mod two_phase;
mod voting;

use super::constants::{ACCEPTORS, Constant, Constants};
use super::error::ExploreError;
use super::system::System;
use crate::model::{PropertySpec, Text};

/// A formal model that the model checker can explore, such as a transcribed TLA+ specification, with its parameters.
#[derive(Debug)]
pub struct Specification {
    /// The specification's ID, such as `two-phase`.
    pub id: &'static str,
    /// The display name.
    pub name: Text,
    /// A one-sentence summary.
    pub summary: Text,
    /// The source that it was transcribed from.
    pub source: &'static str,
    /// The specification's numeric parameters, such as the number of acceptors.
    pub constants: &'static [Constant],
    /// The names of the quorum systems that must be given.
    pub quorums: &'static [&'static str],
    /// Describes what is interchangeable under symmetry reduction, such as "acceptors and values", if anything is.
    pub symmetry: Option<Text>,
    build_system: fn(&Constants) -> Box<dyn System>,
}

impl Specification {
    /// Builds the transition system for the given constants.
    ///
    /// # Errors
    /// If the constants belong to another model.
    pub fn build(&self, constants: &Constants) -> Result<Box<dyn System>, ExploreError> {
        if constants.model_id != self.id {
            return Err(ExploreError::Other { theirs: constants.model_id, own: self.id });
        }
        Ok((self.build_system)(constants))
    }
}

/// All specifications, in the order in which menus list them.
pub static MODELS: &[Specification] = &[
    two_phase::MODEL,
    tcommit::MODEL,
    paxos_commit::MODEL,
    consensus::MODEL,
    voting::MODEL,
    paxos::PAXOS,
    paxos::FPAXOS,
    fast_paxos::MODEL,
    synod::MODEL,
    alternating_bit::MODEL,
    single_copy::MODEL,
];

/// Looks up a specification by its ID, ignoring case.
#[must_use]
pub fn model(id: &str) -> Option<&'static Specification> {
    MODELS.iter().find(|model| model.id.eq_ignore_ascii_case(id))
}

/// Transaction commit: no resource manager commits if another one aborts.
static TC_CONSISTENT: PropertySpec = PropertySpec {
    id: "tc-consistent",
    name: text!("Consistency"),
    statement: text!("no resource manager commits if another one aborts"),
};

/// Transaction commit: some run commits.
static CAN_COMMIT: PropertySpec = PropertySpec {
    id: "can-commit",
    name: text!("Can commit"),
    statement: text!("all resource managers commit in some run"),
};

/// Consensus: at most one value is chosen.
static AT_MOST_ONE_CHOSEN: PropertySpec = PropertySpec {
    id: "one-value",
    name: text!("At most one value is chosen"),
    statement: text!("two different values are never both chosen"),
};

/// Consensus: some run chooses a value.
static CAN_CHOOSE_VALUE: PropertySpec = PropertySpec {
    id: "some-value",
    name: text!("A value can be chosen"),
    statement: text!("a value is chosen in some run"),
};

const RESOURCE_MANAGER_COUNT: Constant = Constant {
    id: "rms",
    help: text!("count.resource-managers", "resource managers"),
    least: 1,
    most: 12,
    default: 3,
};

const ACCEPTOR_COUNT: Constant =
    Constant { id: ACCEPTORS, help: text!("acceptors"), least: 1, most: 7, default: 3 };

const VALUE_COUNT: Constant =
    Constant { id: "values", help: text!("values that may be chosen"), least: 1, most: 6, default: 2 };

const BALLOT_COUNT: Constant =
    Constant { id: "ballots", help: text!("ballots, numbered from 0"), least: 1, most: 6, default: 2 };

/// Renames the value in a vote, which is 0 for none and otherwise numbers the pairs of ballot and value from 1.
fn permute_vote(vote: u64, values: &[u8]) -> u64 {
    let count = values.len() as u64;
    match vote {
        0 => 0,
        vote => 1 + (vote - 1) / count * count + u64::from(values[((vote - 1) % count) as usize]),
    }
}

/// Formats a zero-based index as a name in the style of the specifications, such as `a1` or `r3`.
fn indexed_name(letter: char, index: usize) -> String {
    format!("{letter}{}", index + 1)
}

/// Formats the values for the indices 0 to `count` − 1 as a tuple in angle brackets.
fn format_tuple(count: usize, show: impl Fn(usize) -> String) -> String {
    let list: Vec<String> = (0..count).map(show).collect();
    format!("<{}>", list.join(", "))
}

/// Formats items as a set in braces.
fn format_set(items: Vec<String>) -> String {
    format!("{{{}}}", items.join(", "))
}
