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
use super::refusal::Refusal;
use super::system::System;
use crate::model::{PropertyWord, Text};

/// A specification with its constants.
#[derive(Debug)]
pub struct Model {
    /// Its name: `two-phase`.
    pub id: &'static str,
    /// Its name for people.
    pub name: Text,
    /// A summary in a sentence.
    pub summary: Text,
    /// The source that it was transcribed from.
    pub source: &'static str,
    /// The constants that must be given.
    pub constants: &'static [Constant],
    /// The names of the quorum systems that must be given.
    pub quorums: &'static [&'static str],
    /// The things that are interchangeable, if any.
    pub symmetry: Option<Text>,
    start: fn(&Constants) -> Box<dyn System>,
}

impl Model {
    /// The system for these constants.
    ///
    /// # Errors
    /// If the constants belong to another model.
    pub fn build(&self, constants: &Constants) -> Result<Box<dyn System>, Refusal> {
        if constants.model() != self.id {
            return Err(Refusal::Other { theirs: constants.model(), own: self.id });
        }
        Ok((self.start)(constants))
    }
}

/// All specifications, in the order of the menus.
pub static MODELS: &[Model] = &[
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

/// The specification with this id, in any letter case.
#[must_use]
pub fn model(id: &str) -> Option<&'static Model> {
    MODELS.iter().find(|model| model.id.eq_ignore_ascii_case(id))
}

/// Transaction commit: no resource manager commits if another one aborts.
static TC_CONSISTENT: PropertyWord = PropertyWord {
    id: "tc-consistent",
    name: text!("Consistency"),
    statement: text!("no resource manager commits if another one aborts"),
};

/// Transaction commit: some run commits.
static CAN_COMMIT: PropertyWord = PropertyWord {
    id: "can-commit",
    name: text!("Can commit"),
    statement: text!("all resource managers commit in some run"),
};

/// Consensus: at most one value is chosen.
static ONE_VALUE: PropertyWord = PropertyWord {
    id: "one-value",
    name: text!("At most one value is chosen"),
    statement: text!("two different values are never both chosen"),
};

/// Consensus: some run chooses a value.
static SOME_VALUE: PropertyWord = PropertyWord {
    id: "some-value",
    name: text!("A value can be chosen"),
    statement: text!("a value is chosen in some run"),
};

const RMS: Constant = Constant {
    id: "rms",
    help: text!("count.resource-managers", "resource managers"),
    least: 1,
    most: 12,
    default: 3,
};

const ACCEPTOR: Constant =
    Constant { id: ACCEPTORS, help: text!("acceptors"), least: 1, most: 7, default: 3 };

const VALUE: Constant =
    Constant { id: "values", help: text!("values that may be chosen"), least: 1, most: 6, default: 2 };

const BALLOT: Constant =
    Constant { id: "ballots", help: text!("ballots, numbered from 0"), least: 1, most: 6, default: 2 };

/// A name as in the specifications: `a1`, `r3`.
fn named(letter: char, place: usize) -> String {
    format!("{letter}{}", place + 1)
}

/// The values for the places 0 to `count` − 1, in angle brackets.
fn row(count: usize, show: impl Fn(usize) -> String) -> String {
    let list: Vec<String> = (0..count).map(show).collect();
    format!("<{}>", list.join(", "))
}

/// A set of messages in braces.
fn sent(messages: Vec<String>) -> String {
    format!("{{{}}}", messages.join(", "))
}
