//! Checks that a value is decided in time after a client requests a write.

use super::goals::{Eventually, Wait};
use super::lack::{Ground, highest};
use crate::model::{Arg, Command, Op, PropertyWord, Time, Witness};
use crate::sim::{Heard, Nodes, Step};

/// Once a client has requested a write, some node decides a value. A read does not count, because it needs no
/// decision if no value was written.
#[derive(Clone, Debug)]
pub struct Decides {
    ground: Ground,
    /// The first write that was requested, and its time.
    asked: Option<(Time, Command)>,
    /// The highest epoch of any node when the wait for a decision began, that is, once a write was requested and
    /// faults had stopped.
    since: Option<u32>,
    decided: bool,
}

static WORD: PropertyWord = PropertyWord {
    id: "decided-in-time",
    name: text!("Timely decision"),
    statement: text!(
        "once faults stop and a client has requested a write, a value is decided within a time limit"
    ),
};

impl Decides {
    /// Creates the property in its initial state, before any write is requested.
    #[must_use]
    pub const fn new(ground: Ground) -> Self {
        Self { ground, asked: None, since: None, decided: false }
    }
}

impl Eventually for Decides {
    fn word(&self) -> &'static PropertyWord {
        &WORD
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>, calm: bool) -> bool {
        self.decided |= !step.decided.is_empty();
        if calm && self.asked.is_some() && self.since.is_none() {
            self.since = Some(highest(nodes));
        }
        self.decided
    }

    fn heard(&mut self, heard: &Heard<'_>, _calm: Time) {
        let command = heard.operation.command;
        if matches!(command.op, Op::Write { .. }) {
            self.asked.get_or_insert((heard.at, command));
        }
    }

    fn wait(&self) -> Wait {
        match self.asked {
            _ if self.decided => Wait::Over,
            Some((since, _)) => Wait::Since(since),
            None => Wait::Nothing,
        }
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let (at, command) = self.asked?;
        let what = text!("No value has been decided, although a client proposed “{value}” at {at} ms:");
        let args = vec![("value", Arg::Op(command.op)), ("at", Arg::Wide(at.0 / 1_000))];
        Some(self.ground.stuck(nodes, what, args, None, self.since))
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}
