//! The transactions that primaries have broadcast and nodes have delivered, for the
//! properties of primary order.

use crate::model::{Command, Fingerprint, Index, NodeId};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

/// The fingerprint of a transaction: a command and the epoch in which it was broadcast. No request is
/// broadcast twice in an epoch.
pub(super) fn transaction_fingerprint(epoch: u32, command: &Command) -> u64 {
    let mut state = Fingerprint::after(u64::from(epoch));
    command.hash(&mut state);
    state.finish()
}

/// The fingerprint of a sequence of transactions after one more is appended.
pub(super) fn extend_fingerprint(chain: u64, transaction: u64) -> u64 {
    let mut state = Fingerprint::after(chain);
    transaction.hash(&mut state);
    state.finish()
}

/// Returns the slot, epoch and command of each transaction delivered in a step. The no-ops of an initial log are
/// skipped, because they were broadcast before the run.
pub(super) fn delivered_transactions(step: &ObservedStep<'_>) -> impl Iterator<Item = (Index, u32, Command)> {
    let of_run = step.decided.iter().filter(|(_, entry)| entry.command != Command::NOOP);
    of_run.map(|(slot, entry)| (*slot, entry.term.0, entry.command))
}

/// The transactions that each primary has broadcast in each epoch: those that it appended
/// to its log while it led.
#[derive(Clone, Debug, Hash, Default)]
pub(super) struct Broadcasts {
    fingerprints_by_primary: BTreeMap<(u32, NodeId), Vec<u64>>,
    /// For each node, the last epoch that it led and the last log index scanned in that epoch.
    scan_positions: Vec<(u32, Index)>,
}

impl Broadcasts {
    /// Records the transactions that a primary appended to its log in one simulation step.
    pub(super) fn record_step(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) {
        self.scan_positions.resize(nodes.count(), (0, Index(0)));
        let now = nodes.inspect(step.node);
        let (Some(log), Some(read)) = (now.log, self.scan_positions.get_mut(step.node.index())) else {
            return;
        };
        if !now.leads {
            return;
        }
        let from = if read.0 == now.epoch { read.1 } else { Index(0) };
        let last = log.last_index();
        *read = (now.epoch, last);
        let own = (from + 1).through(last).rev().map_while(|index| log.get(index));
        let own = own.take_while(|entry| entry.term.0 == now.epoch);
        let mut new: Vec<u64> = own.map(|entry| transaction_fingerprint(now.epoch, &entry.command)).collect();
        if !new.is_empty() {
            new.reverse();
            self.fingerprints_by_primary.entry((now.epoch, step.node)).or_default().append(&mut new);
        }
    }

    /// Returns each primary of `epoch` with the fingerprints of the transactions that it has broadcast, in order.
    pub(super) fn in_epoch(&self, epoch: u32) -> impl Iterator<Item = (NodeId, &[u64])> {
        let all = self.fingerprints_by_primary.range((epoch, NodeId(0))..=(epoch, NodeId(u8::MAX)));
        all.map(|((_, node), sent)| (*node, sent.as_slice()))
    }
}
