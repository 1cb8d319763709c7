//! The primary role, which appends writes, ships them to replicas and acknowledges them once they have enough copies.

use super::System;
use super::config::Divergence;
use super::disk::Record;
use super::replica::{Replica, Role, send};
use super::shipping::{Diverged, Fetch, Shared, Ship, Timer};
use crate::model::{Command, Entry, EntryId, Index, LocalTime, NodeId, NodeSet, Outcome, Span, Turn};
use std::collections::BTreeMap;

/// The maximum number of entries in one message.
const BATCH: usize = 64;

/// The state that only a primary has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Primary {
    /// The replication progress of each connected replica.
    pub progress: BTreeMap<NodeId, Progress>,
    /// The writes that have not been answered yet, in log order.
    waiting: Vec<Waiting>,
}

/// A replica's replication progress, as tracked by the primary.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Progress {
    pub connection: u64,
    /// The last index that the replica is known to store.
    pub matched: Index,
    /// The last index sent to the replica.
    sent: Index,
    /// When the replica's last fetch arrived.
    pub heard: LocalTime,
    /// When the primary last sent a message on this connection.
    pinged: Option<LocalTime>,
}

/// The conditions for acknowledging a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Concern {
    /// The number of replicas that must store the write. If it is 0, the write is acknowledged immediately.
    pub copies: usize,
    /// Whether the write is invisible to readers until it is acknowledged.
    pub is_hidden: bool,
    /// The maximum time to wait for replicas, or 0 for no limit.
    pub patience: Span,
}

/// A write whose client is waiting for a reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Waiting {
    pub index: Index,
    pub concern: Concern,
    deadline: Option<LocalTime>,
}

impl Primary {
    /// The replicas that hold the log up to an index.
    pub fn holders(&self, index: Index) -> NodeSet {
        self.progress.iter().filter(|(_, own)| own.matched >= index).map(|(node, _)| *node).collect()
    }

    /// Returns whether enough of the replicas in `among` store a write.
    pub fn is_held(&self, write: &Waiting, among: NodeSet) -> bool {
        self.holders(write.index).and(among).len() >= write.concern.copies
    }

    /// Returns the replicas whose last fetch arrived at most `span` before `now`.
    pub fn heard_within(&self, span: Span, now: LocalTime) -> NodeSet {
        self.progress.iter().filter(|(_, own)| now - own.heard <= span).map(|(node, _)| *node).collect()
    }

    /// Returns whether the entry at `index` is still invisible to readers.
    pub fn hides(&self, index: Index) -> bool {
        let place = self.waiting.binary_search_by_key(&index, |write| write.index);
        place.is_ok_and(|place| self.waiting[place].concern.is_hidden)
    }

    /// Returns the index of the oldest unanswered write.
    pub fn waits_from(&self) -> Option<Index> {
        self.waiting.first().map(|write| write.index)
    }

    /// Disconnects a replica unless it has a newer connection, and returns whether it did so.
    pub fn close(&mut self, replica: NodeId, connection: u64) -> bool {
        self.progress.get(&replica).is_some_and(|own| own.connection <= connection)
            && self.progress.remove(&replica).is_some()
    }

    /// Panics if this state contradicts the set of replicas or the end of the log.
    pub fn invariants(&self, replicas: NodeSet, last: Index) {
        for (replica, progress) in &self.progress {
            assert!(replicas.contains(*replica), "counts a node that is not a replica");
            assert!(progress.matched <= progress.sent, "ships entries that are already confirmed");
            assert!(progress.sent <= last, "has shipped entries that are not in its log");
        }
        assert!(self.waiting.is_sorted_by(|a, b| a.index < b.index), "the waiting writes are out of order");
        assert!(
            self.waiting.last().is_none_or(|write| write.index <= last),
            "a waiting write is not in the log"
        );
    }

    fn deadline(&self) -> Option<LocalTime> {
        self.waiting.iter().filter_map(|write| write.deadline).min()
    }
}

impl<R: Record> Replica<R> {
    /// Appends a client's write and ships it to the replicas. The client waits for a [reply](Self::reply_to_writes).
    pub fn append<P: System<Record = R>>(
        &mut self,
        turn: &mut Turn<'_, P>,
        command: Command,
        concern: Concern,
    ) {
        let index = self.last() + 1;
        turn.because(Shared::Append { index, value: command.op.value() });
        self.store(turn, vec![Entry { term: self.epoch().into(), command }]);
        let Role::Primary(primary) = &mut self.role else { return };
        let deadline =
            (concern.copies > 0 && concern.patience > Span(0)).then(|| turn.now + concern.patience);
        if deadline.is_some() && primary.deadline().is_none_or(|first| deadline < Some(first)) {
            turn.set_timer(Timer::Expire.into(), concern.patience);
        }
        primary.waiting.push(Waiting { index, concern, deadline });
        let in_step = primary.progress.iter().filter(|(_, own)| own.sent + 1 == index);
        in_step.map(|(node, _)| *node).collect::<NodeSet>().iter().for_each(|to| self.ship(turn, to));
    }

    /// Replies with `outcome` to the pending writes that match `is_due`. [`Outcome::Done`] acknowledges them.
    pub fn answer<P: System<Record = R>>(
        &mut self,
        turn: &mut Turn<'_, P>,
        outcome: Outcome,
        is_due: impl Fn(&Primary, &Waiting) -> bool,
    ) {
        let Role::Primary(primary) = &mut self.role else { return };
        if !primary.waiting.iter().any(|write| is_due(primary, write)) {
            return;
        }
        let (due, rest): (Vec<_>, _) = primary.waiting.iter().partition(|write| is_due(primary, write));
        primary.waiting = rest;
        for Waiting { index, .. } in due.iter().copied() {
            let entry = *self.disk.log.get(index).expect("a primary keeps its entries");
            let (value, copies) = (entry.command.op.value(), primary.holders(index).len() as u32);
            turn.because(match copies {
                _ if outcome != Outcome::Done => Shared::GiveUp { index, value },
                0 => Shared::AcknowledgeAlone { index, value },
                _ => Shared::Acknowledge { index, value, copies },
            });
            if outcome == Outcome::Done {
                turn.decide(index, entry);
            }
            turn.reply(entry.command.request, outcome);
        }
        if due.iter().any(|write: &Waiting| write.deadline.is_some()) {
            match primary.deadline() {
                Some(next) => turn.set_timer(Timer::Expire.into(), next - turn.now),
                None => turn.cancel_timer(Timer::Expire.into()),
            }
        }
    }

    /// Replies with `outcome` to the writes with the earliest deadline, and returns whether there were any.
    pub fn on_expire<P: System<Record = R>>(&mut self, turn: &mut Turn<'_, P>, outcome: Outcome) -> bool {
        let Some(first) = self.primary().and_then(Primary::deadline) else {
            turn.because(Shared::IgnoredTimer {});
            return false;
        };
        self.answer(turn, outcome, |_, write| write.deadline == Some(first));
        true
    }

    pub fn on_fetch<P: System<Record = R>>(&mut self, turn: &mut Turn<'_, P>, from: NodeId, fetch: &Fetch) {
        let (epoch, log, shipping) = (self.epoch(), &self.disk.log, turn.config.shipping);
        let Fetch { connection, last, chain, is_idle, .. } = *fetch;
        let Role::Primary(primary) = &mut self.role else { return turn.because(Shared::Late { from }) };
        if shipping.checks_epoch && fetch.epoch != epoch {
            return turn.because(Shared::Late { from });
        }
        let known = primary.progress.get(&from).copied();
        // A replica's connection numbers can decrease if it loses its disk and its clock is set back, so a silent
        // connection must expire.
        if known.is_some_and(|known| {
            connection < known.connection && (turn.now - known.heard).0 < 4 * shipping.fetch.0
        }) {
            return turn.because(Shared::Late { from });
        }
        let is_blind = shipping.divergence == Divergence::Overlook;
        if if is_blind { last.index > log.last_index() } else { log.lacks(last.index, chain) } {
            let index =
                log.last_not_above(last.term, last.index).filter(|_| !is_blind).unwrap_or(log.last_index());
            let end = EntryId { term: log.term(index).unwrap_or_default(), index };
            primary.progress.remove(&from);
            turn.because(Shared::TellDiverged { from });
            return send(turn, from, Diverged { epoch, connection, end });
        }
        let known = known.filter(|known| known.connection == connection).unwrap_or_default();
        let matched = known.matched.max(last.index);
        let sent = if is_idle { matched } else { known.sent.max(matched) };
        primary.progress.insert(from, Progress { connection, matched, sent, heard: turn.now, ..known });
        turn.because(Shared::CountCopy { from, upto: matched });
        let is_ping_due = known.pinged.is_none_or(|pinged| is_idle && turn.now - pinged >= shipping.ping);
        if sent < log.last_index() || is_ping_due {
            self.ship(turn, from);
        }
    }

    /// Ships the next entries to a replica.
    fn ship<P: System<Record = R>>(&mut self, turn: &mut Turn<'_, P>, to: NodeId) {
        let (epoch, disk) = (self.epoch(), &self.disk);
        let Role::Primary(primary) = &mut self.role else { return };
        let Some(progress) = primary.progress.get_mut(&to) else { return };
        let Progress { connection, sent: prev, .. } = *progress;
        let entries: Vec<Entry> = disk.log.iter_from(prev + 1).take(BATCH).copied().collect();
        (progress.sent, progress.pinged) = (prev + entries.len() as u32, Some(turn.now));
        let chain = disk.log.chain(prev).expect("only entries of the log are shipped");
        send(turn, to, Ship { epoch, connection, prev, chain, entries, watermark: disk.watermark });
    }
}
