//! A node's disk queue: the write in progress and the effects that are waiting for it.

use crate::model::{Effect, Protocol, RequestId};
use std::collections::VecDeque;

/// A node's pending effects, in order. Only one disk write is in progress at a time. Data persisted in the meantime
/// is batched into the next write (group commit). Data that no effect waits for does not start a write, but is
/// included in the next one, like file contents before a sync. A crash loses everything in the queue.
#[derive(Clone, Debug)]
pub struct Writes<P: Protocol> {
    pending_effects: VecDeque<Effect<P>>,
    /// The number of pending effects that belong to the write in progress, or 0 if the disk is idle.
    current_batch_len: usize,
}

impl<P: Protocol> Default for Writes<P> {
    fn default() -> Self {
        Self { pending_effects: VecDeque::new(), current_batch_len: 0 }
    }
}

impl<P: Protocol> Writes<P> {
    /// Returns the number of pending effects.
    #[must_use]
    pub(crate) fn waiting(&self) -> usize {
        self.pending_effects.len()
    }

    /// Returns whether a write is in progress.
    #[must_use]
    pub fn is_writing(&self) -> bool {
        self.current_batch_len > 0
    }

    /// Returns whether a reply to the request `id` is queued.
    pub(super) fn holds_reply(&self, id: RequestId) -> bool {
        self.pending_effects
            .iter()
            .any(|effect| matches!(effect, Effect::Reply { request, .. } if *request == id))
    }

    /// Queues an effect.
    pub(super) fn push(&mut self, effect: Effect<P>) {
        self.pending_effects.push_back(effect);
    }

    /// Starts writing all pending data if an effect is waiting for it and the disk is idle. Returns whether a write
    /// was started.
    #[must_use]
    pub(super) fn maybe_start_write(&mut self) -> bool {
        let waits = |effect: &Effect<P>| !matches!(effect, Effect::Persist(_));
        let begins = !self.is_writing() && self.pending_effects.iter().rev().any(waits);
        if begins {
            self.current_batch_len = self.pending_effects.len();
        }
        begins
    }

    /// Adds all pending data to the write in progress. Returns whether there is anything to write.
    pub(super) fn sync(&mut self) -> bool {
        self.current_batch_len = self.pending_effects.len();
        self.is_writing()
    }

    /// Completes the write in progress. Returns its contents and the effects that were waiting for it, in order.
    /// The result is empty if the disk is idle.
    pub(super) fn complete_write(&mut self) -> impl Iterator<Item = Effect<P>> + use<P> {
        if !self.is_writing() {
            return VecDeque::new().into_iter();
        }
        let next = self
            .pending_effects
            .iter()
            .skip(self.current_batch_len)
            .position(|effect| matches!(effect, Effect::Persist(_)));
        let done = next.map_or(self.pending_effects.len(), |next| self.current_batch_len + next);
        self.current_batch_len = 0;
        let rest = self.pending_effects.split_off(done);
        std::mem::replace(&mut self.pending_effects, rest).into_iter()
    }
}
