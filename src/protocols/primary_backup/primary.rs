//! The primary: executes commands, answers clients, and ships its log.

use super::{ACKNOWLEDGE, Config, PrimaryBackup, Role, Ship, Shipped, Store, Timer, Turn, Why, Write};
use crate::model::{
    Ballot, Command, Entry, EntryId, Gathering, Index, LocalTime, NodeId, NodeSet, Op, Outcome,
};
use std::collections::VecDeque;

/// The maximum number of entries in one message.
const ENTRIES_MAX: u32 = 64;

/// The state of a primary.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Primary {
    /// The highest log index that each node has acknowledged.
    upto: Vec<Index>,
    /// The writes that are waiting for acknowledgements from backups, in log order.
    waiting: VecDeque<Waiting>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Waiting {
    index: Index,
    command: Command,
    outcome: Outcome,
    since: LocalTime,
}

impl PrimaryBackup {
    /// Becomes the primary of `epoch` without an election.
    pub(super) fn become_primary(&mut self, turn: &mut Turn<'_>, epoch: Ballot) {
        let last = self.store.disk.log.last_index();
        turn.because(Why::TakeOver { epoch, last });
        turn.persist(&mut self.store.disk, Write::Epoch(epoch));
        let upto = vec![Index(0); turn.config.rule.nodes()];
        self.role = Role::Primary(Primary { upto, waiting: VecDeque::new() });
        turn.cancel_timer(Timer::Failover);
        turn.set_timer(Timer::Heartbeat, turn.config.set.heartbeat);
        for to in turn.config.others(turn.me) {
            self.store.ship(turn, to, last);
        }
    }
}

impl Config {
    fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        NodeId::all(self.rule.nodes()).filter(move |node| *node != me)
    }
}

impl Store {
    /// Sends a backup the entries that follow index `after`.
    fn ship(&self, turn: &mut Turn<'_>, to: NodeId, after: Index) {
        let Self { disk, .. } = self;
        let last = disk.log.last_index();
        let until = last.min(after + ENTRIES_MAX);
        let entries = (after + 1).through(until).filter_map(|index| disk.log.get(index).copied()).collect();
        let prev = EntryId { term: disk.log.term(after).unwrap_or_default(), index: after };
        turn.send(to, Ship { epoch: disk.epoch, prev, last, entries });
    }
}

impl Primary {
    /// Returns the index up to which all commands have been acknowledged to clients.
    pub(super) fn answered(&self, last: Index) -> Index {
        self.waiting.front().map_or(last, |first| first.index.before())
    }

    /// Returns the highest index that is replicated on every backup.
    pub(super) fn everywhere(&self, me: NodeId) -> Index {
        let others = self.upto.iter().enumerate().filter(|(place, _)| *place != me.index());
        others.map(|(_, upto)| *upto).min().unwrap_or(Index(0))
    }

    /// Returns the nodes that have replicated the log up to `index`.
    fn holders(&self, me: NodeId, index: Index) -> NodeSet {
        let has = |node: &NodeId| *node == me || self.upto[node.index()] >= index;
        NodeId::all(self.upto.len()).filter(has).collect()
    }

    pub(super) fn gathering(&self, me: NodeId, epoch: Ballot) -> Option<Gathering> {
        let first = self.waiting.front()?;
        let (yes, no) = (self.holders(me, first.index), NodeSet::EMPTY);
        Some(Gathering { phase: ACKNOWLEDGE as u8, epoch: epoch.bits(), yes, no })
    }

    /// Executes a client's command.
    pub(super) fn serve(&mut self, store: &mut Store, turn: &mut Turn<'_>, command: Command) {
        let Command { request, op } = command;
        if let Op::Read { key } = op {
            let value = store.kv.get(key);
            turn.because(Why::Read { value });
            turn.reply(request, Outcome::Value(value));
            return;
        }
        let (Op::Write { .. } | Op::Cas { .. }) = op else {
            turn.because(Why::IgnoredRequest {});
            turn.reply(request, Outcome::Refused);
            return;
        };
        if self.waiting.iter().any(|waiting| waiting.command == command) {
            turn.because(Why::WaitsAlready {});
            return;
        }
        if let Some(outcome) = store.kv.answer(request, op) {
            turn.because(Why::AnswerAgain {});
            turn.reply(request, outcome);
            return;
        }
        let entry = Entry { term: store.disk.epoch.into(), command };
        turn.persist(&mut store.disk, Write::Append(vec![entry]));
        let (index, outcome) = (store.disk.log.last_index(), store.kv.apply(&command));
        if turn.config.set.wait {
            turn.because(Why::WaitForBackups { index, value: op.value() });
            self.waiting.push_back(Waiting { index, command, outcome, since: turn.now });
            turn.decide(index, entry);
        } else {
            turn.because(Why::AnswerAtOnce { index, value: op.value() });
            turn.decide(index, entry);
            turn.reply(request, outcome);
        }
        for to in turn.config.others(turn.me) {
            store.ship(turn, to, index - 1);
        }
        // The primary's own weight may be enough.
        self.release(turn);
    }

    /// Records a backup's acknowledgement of log entries.
    pub(super) fn on_shipped(&mut self, store: &Store, turn: &mut Turn<'_>, from: NodeId, answer: &Shipped) {
        let last = store.disk.log.last_index();
        let Some(known) = self.upto.get_mut(from.index()) else {
            turn.because(Why::Late { from, epoch: answer.epoch });
            return;
        };
        let before = std::mem::replace(known, answer.upto.min(last).max(*known));
        let upto = *known;
        turn.because(Why::CountShipped { from, upto });
        self.release(turn);
        // A backup that acknowledges a full batch is catching up, so send the next batch immediately. A backup that
        // is only slightly behind already receives each entry separately, and resending on every acknowledgement
        // would multiply the messages.
        if upto - before >= ENTRIES_MAX && upto < last {
            store.ship(turn, from, upto);
        }
    }

    /// Answers the clients whose entries have reached enough backups.
    fn release(&mut self, turn: &mut Turn<'_>) {
        while let Some(Waiting { index, command, outcome, .. }) = self.waiting.front().copied() {
            let holders = self.holders(turn.me, index);
            if !turn.config.rule.is_quorum(ACKNOWLEDGE, holders) {
                return;
            }
            self.waiting.pop_front();
            turn.because(Why::AnswerHeld {
                index,
                weight: turn.config.rule.own_count(ACKNOWLEDGE, holders).0,
            });
            turn.reply(command.request, outcome);
        }
    }

    /// Sends heartbeats, and stops waiting for backups that are silent.
    pub(super) fn on_heartbeat(&mut self, store: &Store, turn: &mut Turn<'_>) {
        let patience = turn.config.set.failover.most;
        while let Some(Waiting { index, command, outcome, since }) = self.waiting.front().copied()
            && turn.now >= since + patience
        {
            self.waiting.pop_front();
            turn.because(Why::AnswerAlone { index });
            turn.reply(command.request, outcome);
        }
        turn.because(Why::Heartbeat { everywhere: self.everywhere(turn.me) });
        turn.set_timer(Timer::Heartbeat, turn.config.set.heartbeat);
        for to in turn.config.others(turn.me) {
            // If a backup has not answered yet, the heartbeat contains the end of the log, to find out
            // whether the backup has all of it.
            let known = self.upto[to.index()];
            store.ship(turn, to, if known == Index(0) { store.disk.log.last_index() } else { known });
        }
    }
}

impl Store {
    /// Resends log entries to a backup that has reported a gap, starting at index `next`.
    pub(super) fn on_missing(&self, turn: &mut Turn<'_>, from: NodeId, next: Index) {
        let after = next.before().min(self.disk.log.last_index());
        turn.because(Why::ShipFrom { to: from, next: after + 1 });
        self.ship(turn, from, after);
    }
}
