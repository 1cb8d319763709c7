//! The primary role, which appends writes, ships them to replicas and acknowledges them once they have enough copies.

use super::FailoverSystem;
use super::config::DivergencePolicy;
use super::disk::SystemRecord;
use super::replica::{Replica, Role, send};
use super::shipping::{Diverged, Fetch, Shared, Ship, Timer};
use crate::model::{Command, Entry, EntryId, Index, LocalTime, NodeId, NodeSet, Outcome, Span, StepContext};
use std::collections::BTreeMap;

/// The maximum number of entries in one message.
const BATCH_ENTRIES_MAX: usize = 64;

/// The state that only a primary has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Primary {
    /// The replication progress of each connected replica.
    pub progress: BTreeMap<NodeId, Progress>,
    /// The writes that have not been answered yet, in log order.
    pending_writes: Vec<PendingWrite>,
}

/// A replica's replication progress, as tracked by the primary.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Progress {
    pub connection: u64,
    /// The last index that the replica is known to store.
    pub match_index: Index,
    /// The last index sent to the replica.
    sent_index: Index,
    /// When the replica's last fetch arrived.
    pub last_fetch_at: LocalTime,
    /// When the primary last sent a message on this connection.
    last_sent_at: Option<LocalTime>,
}

/// The conditions for acknowledging a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct WriteConcern {
    /// The number of replicas that must store the write. If it is 0, the write is acknowledged immediately.
    pub required_copies: usize,
    /// Whether the write is invisible to readers until it is acknowledged.
    pub is_hidden_until_acked: bool,
    /// The maximum time to wait for replicas, or 0 for no limit.
    pub timeout: Span,
}

/// A write whose client is waiting for a reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct PendingWrite {
    pub index: Index,
    pub concern: WriteConcern,
    deadline: Option<LocalTime>,
}

impl Primary {
    /// The replicas that hold the log up to an index.
    pub(crate) fn replicas_with_entry(&self, index: Index) -> NodeSet {
        self.progress.iter().filter(|(_, own)| own.match_index >= index).map(|(node, _)| *node).collect()
    }

    /// Returns whether enough of the replicas in `among` store a write.
    pub(crate) fn has_enough_copies(&self, write: &PendingWrite, among: NodeSet) -> bool {
        self.replicas_with_entry(write.index).and(among).len() >= write.concern.required_copies
    }

    /// Returns the replicas whose last fetch arrived at most `span` before `now`.
    pub(crate) fn replicas_heard_within(&self, span: Span, now: LocalTime) -> NodeSet {
        self.progress
            .iter()
            .filter(|(_, own)| now - own.last_fetch_at <= span)
            .map(|(node, _)| *node)
            .collect()
    }

    /// Returns whether the entry at `index` is still invisible to readers.
    pub(crate) fn is_hidden_from_reads(&self, index: Index) -> bool {
        let place = self.pending_writes.binary_search_by_key(&index, |write| write.index);
        place.is_ok_and(|place| self.pending_writes[place].concern.is_hidden_until_acked)
    }

    /// Returns the index of the oldest unanswered write.
    pub(crate) fn first_pending_index(&self) -> Option<Index> {
        self.pending_writes.first().map(|write| write.index)
    }

    /// Disconnects a replica unless it has a newer connection, and returns whether it did so.
    pub(crate) fn close_connection(&mut self, replica: NodeId, connection: u64) -> bool {
        self.progress.get(&replica).is_some_and(|own| own.connection <= connection)
            && self.progress.remove(&replica).is_some()
    }

    /// Panics if this state contradicts the set of replicas or the end of the log.
    pub(crate) fn assert_invariants(&self, replicas: NodeSet, last: Index) {
        for (replica, progress) in &self.progress {
            assert!(replicas.contains(*replica), "counts a node that is not a replica");
            assert!(progress.match_index <= progress.sent_index, "ships entries that are already confirmed");
            assert!(progress.sent_index <= last, "has shipped entries that are not in its log");
        }
        assert!(
            self.pending_writes.is_sorted_by(|a, b| a.index < b.index),
            "the waiting writes are out of order"
        );
        assert!(
            self.pending_writes.last().is_none_or(|write| write.index <= last),
            "a waiting write is not in the log"
        );
    }

    fn earliest_deadline(&self) -> Option<LocalTime> {
        self.pending_writes.iter().filter_map(|write| write.deadline).min()
    }
}

impl<R: SystemRecord> Replica<R> {
    /// Appends a client's write and ships it to the replicas. The client waits for a [reply](Self::reply_to_writes).
    pub(crate) fn append<P: FailoverSystem<Record = R>>(
        &mut self,
        ctx: &mut StepContext<'_, P>,
        command: Command,
        concern: WriteConcern,
    ) {
        let index = self.last_index() + 1;
        ctx.because(Shared::Append { index, value: command.op.value() });
        self.persist_entries(ctx, vec![Entry { term: self.epoch().into(), command }]);
        let Role::Primary(primary) = &mut self.role else { return };
        let deadline =
            (concern.required_copies > 0 && concern.timeout > Span(0)).then(|| ctx.now + concern.timeout);
        if deadline.is_some() && primary.earliest_deadline().is_none_or(|first| deadline < Some(first)) {
            ctx.set_timer(Timer::Expire.into(), concern.timeout);
        }
        primary.pending_writes.push(PendingWrite { index, concern, deadline });
        let in_step = primary.progress.iter().filter(|(_, own)| own.sent_index + 1 == index);
        in_step.map(|(node, _)| *node).collect::<NodeSet>().iter().for_each(|to| self.send_entries(ctx, to));
    }

    /// Replies with `outcome` to the pending writes that match `is_due`. [`Outcome::Done`] acknowledges them.
    pub(crate) fn reply_to_writes<P: FailoverSystem<Record = R>>(
        &mut self,
        ctx: &mut StepContext<'_, P>,
        outcome: Outcome,
        is_due: impl Fn(&Primary, &PendingWrite) -> bool,
    ) {
        let Role::Primary(primary) = &mut self.role else { return };
        if !primary.pending_writes.iter().any(|write| is_due(primary, write)) {
            return;
        }
        let (due, rest): (Vec<_>, _) =
            primary.pending_writes.iter().partition(|write| is_due(primary, write));
        primary.pending_writes = rest;
        for PendingWrite { index, .. } in due.iter().copied() {
            let entry = *self.disk.log.get(index).expect("a primary keeps its entries");
            let (value, copies) = (entry.command.op.value(), primary.replicas_with_entry(index).len() as u32);
            ctx.because(match copies {
                _ if outcome != Outcome::Done => Shared::GiveUp { index, value },
                0 => Shared::AcknowledgeAlone { index, value },
                _ => Shared::Acknowledge { index, value, copies },
            });
            if outcome == Outcome::Done {
                ctx.decide(index, entry);
            }
            ctx.reply(entry.command.request, outcome);
        }
        if due.iter().any(|write: &PendingWrite| write.deadline.is_some()) {
            match primary.earliest_deadline() {
                Some(next) => ctx.set_timer(Timer::Expire.into(), next - ctx.now),
                None => ctx.cancel_timer(Timer::Expire.into()),
            }
        }
    }

    /// Replies with `outcome` to the writes with the earliest deadline, and returns whether there were any.
    pub(crate) fn on_write_timeout<P: FailoverSystem<Record = R>>(
        &mut self,
        ctx: &mut StepContext<'_, P>,
        outcome: Outcome,
    ) -> bool {
        let Some(first) = self.primary().and_then(Primary::earliest_deadline) else {
            ctx.because(Shared::IgnoredTimer {});
            return false;
        };
        self.reply_to_writes(ctx, outcome, |_, write| write.deadline == Some(first));
        true
    }

    pub(crate) fn on_fetch<P: FailoverSystem<Record = R>>(
        &mut self,
        ctx: &mut StepContext<'_, P>,
        from: NodeId,
        fetch: &Fetch,
    ) {
        let (epoch, log, shipping) = (self.epoch(), &self.disk.log, ctx.config.shipping);
        let Fetch { connection, last, chain, is_idle, .. } = *fetch;
        let Role::Primary(primary) = &mut self.role else { return ctx.because(Shared::Late { from }) };
        if shipping.checks_epoch && fetch.epoch != epoch {
            return ctx.because(Shared::Late { from });
        }
        let known = primary.progress.get(&from).copied();
        // A replica's connection numbers can decrease if it loses its disk and its clock is set back, so a silent
        // connection must expire.
        if known.is_some_and(|known| {
            connection < known.connection && (ctx.now - known.last_fetch_at).0 < 4 * shipping.fetch_interval.0
        }) {
            return ctx.because(Shared::Late { from });
        }
        let is_blind = shipping.divergence == DivergencePolicy::Undetected;
        if if is_blind { last.index > log.last_index() } else { log.lacks(last.index, chain) } {
            let index =
                log.last_not_above(last.term, last.index).filter(|_| !is_blind).unwrap_or(log.last_index());
            let end = EntryId { term: log.term(index).unwrap_or_default(), index };
            primary.progress.remove(&from);
            ctx.because(Shared::TellDiverged { from });
            return send(ctx, from, Diverged { epoch, connection, end });
        }
        let known = known.filter(|known| known.connection == connection).unwrap_or_default();
        let match_index = known.match_index.max(last.index);
        let sent_index = if is_idle { match_index } else { known.sent_index.max(match_index) };
        primary
            .progress
            .insert(from, Progress { connection, match_index, sent_index, last_fetch_at: ctx.now, ..known });
        ctx.because(Shared::CountCopy { from, upto: match_index });
        let is_ping_due =
            known.last_sent_at.is_none_or(|pinged| is_idle && ctx.now - pinged >= shipping.ping_interval);
        if sent_index < log.last_index() || is_ping_due {
            self.send_entries(ctx, from);
        }
    }

    /// Ships the next entries to a replica.
    fn send_entries<P: FailoverSystem<Record = R>>(&mut self, ctx: &mut StepContext<'_, P>, to: NodeId) {
        let (epoch, disk) = (self.epoch(), &self.disk);
        let Role::Primary(primary) = &mut self.role else { return };
        let Some(progress) = primary.progress.get_mut(&to) else { return };
        let Progress { connection, sent_index: prev, .. } = *progress;
        let entries: Vec<Entry> = disk.log.iter_from(prev + 1).take(BATCH_ENTRIES_MAX).copied().collect();
        (progress.sent_index, progress.last_sent_at) = (prev + entries.len() as u32, Some(ctx.now));
        let chain = disk.log.chain(prev).expect("only entries of the log are shipped");
        send(ctx, to, Ship { epoch, connection, prev, chain, entries, watermark: disk.high_watermark });
    }
}
