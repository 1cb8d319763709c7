//! The requests that wait for a place in the log, and the registers that the log leads to.

use crate::machines::Kv;
use crate::model::{Command, Entry, Index, Log, Outcome, Protocol, Turn};
use std::collections::VecDeque;

/// The most requests that wait at a node before its run stops as too long.
const WAITING_MAX: usize = 4_096;

/// A node's service to clients. Every node answers every request that it executes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Service {
    /// The requests that are not executed yet, in the order of their arrival.
    pub waiting: VecDeque<Command>,
    pub kv: Kv,
}

/// What a request is to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Heard {
    /// It waits from now on.
    New,
    /// It was waiting already.
    Known,
    /// It was executed, and the client is answered again.
    Done,
}

impl Service {
    /// The service after a start: the log is applied again, and no client is answered.
    pub fn replay<P: Protocol>(log: &Log, turn: &mut Turn<'_, P>) -> Self {
        let mut service = Self::default();
        for (slot, entry) in Index(1).onward().zip(log.iter_from(Index(1))) {
            turn.decide(slot, *entry);
            service.apply(&entry.command);
        }
        service
    }

    /// Takes a request, from its client or from another node.
    pub fn hear<P: Protocol>(&mut self, command: Command, turn: &mut Turn<'_, P>) -> Heard {
        if self.kv.has_applied(command.request) {
            // A write changes nothing the second time. A read sees a later state, which its client may still be told.
            turn.reply(command.request, self.kv.apply(&command));
            Heard::Done
        } else if self.waiting.contains(&command) {
            Heard::Known
        } else {
            self.waiting.push_back(command);
            Heard::New
        }
    }

    /// Executes an entry that was just written to the log, and answers its client. Returns whether it has one.
    pub fn execute<P: Protocol>(&mut self, slot: Index, entry: Entry, turn: &mut Turn<'_, P>) -> bool {
        turn.decide(slot, entry);
        let Some(outcome) = self.apply(&entry.command) else { return false };
        self.waiting.retain(|waiting| *waiting != entry.command);
        turn.reply(entry.command.request, outcome);
        true
    }

    fn apply(&mut self, command: &Command) -> Option<Outcome> {
        (command.request != Command::NOOP.request).then(|| {
            let outcome = self.kv.apply(command);
            self.kv.note(command.request);
            outcome
        })
    }

    /// Whether it holds too much to go on with.
    pub fn is_overgrown(&self) -> bool {
        self.waiting.len() > WAITING_MAX
    }
}
