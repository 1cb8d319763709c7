//! The primary: executes commands, answers clients, and ships its log.

use super::{
    ACKNOWLEDGE, Config, PrimaryBackup, ReplicaStore, Role, Ship, Shipped, StepContext, Timer, Why, Write,
};
use crate::model::{
    Ballot, Command, Entry, EntryId, Index, LocalTime, NodeId, NodeSet, Op, Outcome, QuorumProgress,
};
use std::collections::VecDeque;

/// The maximum number of entries in one message.
const BATCH_ENTRIES_MAX: u32 = 64;

/// The state of a primary.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Primary {
    /// The highest log index that each node has acknowledged.
    match_index: Vec<Index>,
    /// The writes that are waiting for acknowledgements from backups, in log order.
    pending_writes: VecDeque<PendingWrite>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct PendingWrite {
    index: Index,
    command: Command,
    outcome: Outcome,
    received_at: LocalTime,
}

impl PrimaryBackup {
    /// Becomes the primary of `epoch` without an election.
    pub(super) fn become_primary(&mut self, ctx: &mut StepContext<'_>, epoch: Ballot) {
        let last = self.store.disk.log.last_index();
        ctx.because(Why::TakeOver { epoch, last });
        ctx.persist(&mut self.store.disk, Write::Epoch(epoch));
        let match_index = vec![Index(0); ctx.config.rule.nodes()];
        self.role = Role::Primary(Primary { match_index, pending_writes: VecDeque::new() });
        ctx.cancel_timer(Timer::Failover);
        ctx.set_timer(Timer::Heartbeat, ctx.config.settings.heartbeat);
        for to in ctx.config.others(ctx.me) {
            self.store.send_entries(ctx, to, last);
        }
    }
}

impl Config {
    fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        NodeId::all(self.rule.nodes()).filter(move |node| *node != me)
    }
}

impl ReplicaStore {
    /// Sends a backup the entries that follow index `after`.
    fn send_entries(&self, ctx: &mut StepContext<'_>, to: NodeId, after: Index) {
        let Self { disk, .. } = self;
        let last = disk.log.last_index();
        let until = last.min(after + BATCH_ENTRIES_MAX);
        let entries = (after + 1).through(until).filter_map(|index| disk.log.get(index).copied()).collect();
        let prev = EntryId { term: disk.log.term(after).unwrap_or_default(), index: after };
        ctx.send(to, Ship { epoch: disk.epoch, prev, last, entries });
    }
}

impl Primary {
    /// Returns the index up to which all commands have been acknowledged to clients.
    pub(super) fn acknowledged_index(&self, last: Index) -> Index {
        self.pending_writes.front().map_or(last, |first| first.index.before())
    }

    /// Returns the highest index that is replicated on every backup.
    pub(super) fn min_match_index(&self, me: NodeId) -> Index {
        let others = self.match_index.iter().enumerate().filter(|(place, _)| *place != me.index());
        others.map(|(_, upto)| *upto).min().unwrap_or(Index(0))
    }

    /// Returns the nodes that have replicated the log up to `index`.
    fn nodes_with_entry(&self, me: NodeId, index: Index) -> NodeSet {
        let has = |node: &NodeId| *node == me || self.match_index[node.index()] >= index;
        NodeId::all(self.match_index.len()).filter(has).collect()
    }

    pub(super) fn ack_quorum_progress(&self, me: NodeId, epoch: Ballot) -> Option<QuorumProgress> {
        let first = self.pending_writes.front()?;
        let (yes, no) = (self.nodes_with_entry(me, first.index), NodeSet::EMPTY);
        Some(QuorumProgress { phase: ACKNOWLEDGE as u8, epoch: epoch.bits(), yes, no })
    }

    /// Executes a client's command.
    pub(super) fn serve_request(
        &mut self,
        store: &mut ReplicaStore,
        ctx: &mut StepContext<'_>,
        command: Command,
    ) {
        let Command { request, op } = command;
        if let Op::Read { key } = op {
            let value = store.kv.get(key);
            ctx.because(Why::Read { value });
            ctx.reply(request, Outcome::Value(value));
            return;
        }
        let (Op::Write { .. } | Op::Cas { .. }) = op else {
            ctx.because(Why::IgnoredRequest {});
            ctx.reply(request, Outcome::Refused);
            return;
        };
        if self.pending_writes.iter().any(|waiting| waiting.command == command) {
            ctx.because(Why::WaitsAlready {});
            return;
        }
        if let Some(outcome) = store.kv.answer(request, op) {
            ctx.because(Why::AnswerAgain {});
            ctx.reply(request, outcome);
            return;
        }
        let entry = Entry { term: store.disk.epoch.into(), command };
        ctx.persist(&mut store.disk, Write::Append(vec![entry]));
        let (index, outcome) = (store.disk.log.last_index(), store.kv.apply(&command));
        if ctx.config.settings.wait {
            ctx.because(Why::WaitForBackups { index, value: op.value() });
            self.pending_writes.push_back(PendingWrite { index, command, outcome, received_at: ctx.now });
            ctx.decide(index, entry);
        } else {
            ctx.because(Why::AnswerAtOnce { index, value: op.value() });
            ctx.decide(index, entry);
            ctx.reply(request, outcome);
        }
        for to in ctx.config.others(ctx.me) {
            store.send_entries(ctx, to, index - 1);
        }
        // The primary's own weight may be enough.
        self.acknowledge_replicated(ctx);
    }

    /// Records a backup's acknowledgement of log entries.
    pub(super) fn on_shipped(
        &mut self,
        store: &ReplicaStore,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        answer: &Shipped,
    ) {
        let last = store.disk.log.last_index();
        let Some(known) = self.match_index.get_mut(from.index()) else {
            ctx.because(Why::Late { from, epoch: answer.epoch });
            return;
        };
        let before = std::mem::replace(known, answer.upto.min(last).max(*known));
        let upto = *known;
        ctx.because(Why::CountShipped { from, upto });
        self.acknowledge_replicated(ctx);
        // A backup that acknowledges a full batch is catching up, so send the next batch immediately. A backup that
        // is only slightly behind already receives each entry separately, and resending on every acknowledgement
        // would multiply the messages.
        if upto - before >= BATCH_ENTRIES_MAX && upto < last {
            store.send_entries(ctx, from, upto);
        }
    }

    /// Answers the clients whose entries have reached enough backups.
    fn acknowledge_replicated(&mut self, ctx: &mut StepContext<'_>) {
        while let Some(PendingWrite { index, command, outcome, .. }) = self.pending_writes.front().copied() {
            let holders = self.nodes_with_entry(ctx.me, index);
            if !ctx.config.rule.is_quorum(ACKNOWLEDGE, holders) {
                return;
            }
            self.pending_writes.pop_front();
            ctx.because(Why::AnswerHeld { index, weight: ctx.config.rule.own_count(ACKNOWLEDGE, holders).0 });
            ctx.reply(command.request, outcome);
        }
    }

    /// Sends heartbeats, and stops waiting for backups that are silent.
    pub(super) fn on_heartbeat(&mut self, store: &ReplicaStore, ctx: &mut StepContext<'_>) {
        let timeout = ctx.config.settings.failover.most;
        while let Some(PendingWrite { index, command, outcome, received_at }) =
            self.pending_writes.front().copied()
            && ctx.now >= received_at + timeout
        {
            self.pending_writes.pop_front();
            ctx.because(Why::AnswerAlone { index });
            ctx.reply(command.request, outcome);
        }
        ctx.because(Why::Heartbeat { everywhere: self.min_match_index(ctx.me) });
        ctx.set_timer(Timer::Heartbeat, ctx.config.settings.heartbeat);
        for to in ctx.config.others(ctx.me) {
            // If a backup has not answered yet, the heartbeat contains the end of the log, to find out
            // whether the backup has all of it.
            let known = self.match_index[to.index()];
            store.send_entries(ctx, to, if known == Index(0) { store.disk.log.last_index() } else { known });
        }
    }
}

impl ReplicaStore {
    /// Resends log entries to a backup that has reported a gap, starting at index `next`.
    pub(super) fn on_missing(&self, ctx: &mut StepContext<'_>, from: NodeId, next: Index) {
        let after = next.before().min(self.disk.log.last_index());
        ctx.because(Why::ShipFrom { to: from, next: after + 1 });
        self.send_entries(ctx, from, after);
    }
}
