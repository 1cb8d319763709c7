//! Pending client requests, and the key-value state that results from applying the log.

use crate::machines::Kv;
use crate::model::{Command, Entry, Index, Log, Outcome, Protocol, StepContext};
use std::collections::VecDeque;

/// The maximum number of pending requests at a node before the run is stopped as too long.
const PENDING_REQUESTS_MAX: usize = 4_096;

/// Queues and executes client requests. Every node replies to every request that it executes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct ClientService {
    /// The requests that are not executed yet, in the order of their arrival.
    pub pending_requests: VecDeque<Command>,
    pub kv: Kv,
}

/// Whether a node has seen an incoming request before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RequestAdmission {
    /// The request is new and has been queued.
    New,
    /// The request was already queued.
    AlreadyQueued,
    /// The request was already executed, and the client gets another reply.
    AlreadyExecuted,
}

impl ClientService {
    /// Rebuilds the state at start-up by reapplying the log, without replying to clients.
    pub(crate) fn replay<P: Protocol>(log: &Log, ctx: &mut StepContext<'_, P>) -> Self {
        let mut service = Self::default();
        for (slot, entry) in Index(1).onward().zip(log.iter_from(Index(1))) {
            ctx.decide(slot, *entry);
            service.apply(&entry.command);
        }
        service
    }

    /// Handles a request from a client or forwarded by another node.
    pub(crate) fn receive_request<P: Protocol>(
        &mut self,
        command: Command,
        ctx: &mut StepContext<'_, P>,
    ) -> RequestAdmission {
        if self.kv.has_applied(command.request) {
            // Reapplying a write has no effect. A repeated read sees a later state, which is still a valid result.
            ctx.reply(command.request, self.kv.apply(&command));
            RequestAdmission::AlreadyExecuted
        } else if self.pending_requests.contains(&command) {
            RequestAdmission::AlreadyQueued
        } else {
            self.pending_requests.push_back(command);
            RequestAdmission::New
        }
    }

    /// Executes an entry that was just written to the log and replies to its client. Returns whether the entry has
    /// a client.
    pub(crate) fn execute<P: Protocol>(
        &mut self,
        slot: Index,
        entry: Entry,
        ctx: &mut StepContext<'_, P>,
    ) -> bool {
        ctx.decide(slot, entry);
        let Some(outcome) = self.apply(&entry.command) else { return false };
        self.pending_requests.retain(|waiting| *waiting != entry.command);
        ctx.reply(entry.command.request, outcome);
        true
    }

    fn apply(&mut self, command: &Command) -> Option<Outcome> {
        (command.request != Command::NOOP.request).then(|| {
            let outcome = self.kv.apply(command);
            self.kv.mark_applied(command.request);
            outcome
        })
    }

    /// Returns whether the number of pending requests exceeds the limit at which the run is stopped.
    pub(crate) fn exceeds_size_limit(&self) -> bool {
        self.pending_requests.len() > PENDING_REQUESTS_MAX
    }
}
