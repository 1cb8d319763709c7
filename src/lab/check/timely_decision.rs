//! Checks that a value is decided in time after a client requests a write.

use super::goals::{Eventually, WaitState};
use super::stall_cause::{ProgressRequirements, highest_epoch};
use crate::model::{Arg, Command, Op, PropertySpec, Time, Witness};
use crate::sim::{Nodes, ObservedClientEvent, ObservedStep};

/// Once a client has requested a write, some node decides a value. A read does not count, because it needs no
/// decision if no value was written.
#[derive(Clone, Debug)]
pub struct TimelyDecision {
    requirements: ProgressRequirements,
    /// The first write that was requested, and its time.
    first_write: Option<(Time, Command)>,
    /// The highest epoch of any node when the wait for a decision began, that is, once a write was requested and
    /// faults had stopped.
    start_epoch: Option<u32>,
    has_decided: bool,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "decided-in-time",
    name: text!("Timely decision"),
    statement: text!(
        "once faults stop and a client has requested a write, a value is decided within a time limit"
    ),
};

impl TimelyDecision {
    /// Creates the property in its initial state, before any write is requested.
    #[must_use]
    pub const fn new(requirements: ProgressRequirements) -> Self {
        Self { requirements, first_write: None, start_epoch: None, has_decided: false }
    }
}

impl Eventually for TimelyDecision {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>, is_recovery_phase: bool) -> bool {
        self.has_decided |= !step.decided.is_empty();
        if is_recovery_phase && self.first_write.is_some() && self.start_epoch.is_none() {
            self.start_epoch = Some(highest_epoch(nodes));
        }
        self.has_decided
    }

    fn heard(&mut self, heard: &ObservedClientEvent<'_>, _calm: Time) {
        let command = heard.operation.command;
        if matches!(command.op, Op::Write { .. }) {
            self.first_write.get_or_insert((heard.at, command));
        }
    }

    fn wait(&self) -> WaitState {
        match self.first_write {
            _ if self.has_decided => WaitState::Over,
            Some((since, _)) => WaitState::Since(since),
            None => WaitState::Nothing,
        }
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let (at, command) = self.first_write?;
        let what = text!("No value has been decided, although a client proposed “{value}” at {at} ms:");
        let args = vec![("value", Arg::Op(command.op)), ("at", Arg::Wide(at.0 / 1_000))];
        Some(self.requirements.stuck(nodes, what, args, None, self.start_epoch))
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}
