//! The backup: copies the primary's log, and may take over the primary's role later.

use super::{Missing, PrimaryBackup, Role, Ship, Shipped, Store, Timer, Turn, Why, Write};
use crate::model::{Ballot, Index, NodeId};

impl PrimaryBackup {
    /// Becomes a backup of the node that leads the newer `epoch`.
    pub(super) fn become_backup(&mut self, turn: &mut Turn<'_>, epoch: Ballot) {
        let leader = epoch.node();
        turn.because(match self.role {
            Role::Primary(_) => Why::StepDown { leader, epoch },
            Role::Backup => Why::Follow { leader, epoch },
        });
        self.role = Role::Backup;
        turn.cancel_timer(Timer::Heartbeat);
        turn.set_timer(Timer::Failover, turn.config.set.failover);
    }

    /// Takes over as the primary after the failover timeout, without consulting any other node.
    pub(super) fn on_failover(&mut self, turn: &mut Turn<'_>) {
        match self.role {
            Role::Primary(_) => turn.because(Why::IgnoredTimer {}),
            Role::Backup => {
                let epoch = Ballot::new(self.store.disk.epoch.round() + 1, turn.me);
                self.become_primary(turn, epoch);
            }
        }
    }
}

impl Store {
    /// Updates the log to match the entries that the primary has sent.
    pub(super) fn on_ship(&mut self, turn: &mut Turn<'_>, from: NodeId, ship: &Ship) {
        turn.set_timer(Timer::Failover, turn.config.set.failover);
        let Ship { epoch, prev, last, ref entries } = *ship;
        let (log, own) = (&self.disk.log, self.disk.log.last_index());
        if log.term(prev.index) != Some(prev.term) {
            let next = self.needs_from(prev.index);
            turn.because(Why::LacksBefore { prev: prev.index, own, next });
            turn.send(from, Missing { epoch, next });
            return;
        }
        let held = log.overlap(prev.index, entries);
        let (end, upto) = (prev.index + held as u32, prev.index + entries.len() as u32);
        let new = &entries[held..];
        // Removes entries that differ, and also entries after the end of the primary's log. Entries of the
        // primary's own epoch are kept: if they are not in this message, the message is older than they are.
        let is_old = log.term(end + 1).is_some_and(|term| term < epoch.into());
        if end < own && (!new.is_empty() || upto == last && is_old) {
            turn.because(Why::Discard { from: end + 1, until: own, leader: from });
            turn.persist(&mut self.disk, Write::Truncate(end));
            self.rebuild();
        }
        if new.is_empty() {
            turn.because(Why::HasAll { from, upto });
        } else {
            turn.because(Why::Append { first: end + 1, count: new.len() as u32, leader: from });
            turn.persist(&mut self.disk, Write::Append(new.to_vec()));
            for (index, entry) in (end + 1).onward().zip(new) {
                self.kv.apply(&entry.command);
                turn.decide(index, *entry);
            }
        }
        turn.send(from, Shipped { epoch, upto });
    }

    /// Returns the first index that the primary must resend if this backup's entry at `prev` is missing or conflicts.
    fn needs_from(&self, prev: Index) -> Index {
        let log = &self.disk.log;
        match log.term(prev) {
            // All entries of that epoch may be wrong.
            Some(term) => log.last_not_above(term.before(), prev).unwrap_or(Index(0)) + 1,
            None => log.last_index() + 1,
        }
    }
}
