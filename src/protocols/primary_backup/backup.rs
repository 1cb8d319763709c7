//! The backup: copies the primary's log, and may take over the primary's role later.

use super::{Missing, PrimaryBackup, ReplicaStore, Role, Ship, Shipped, StepContext, Timer, Why, Write};
use crate::model::{Ballot, Index, NodeId};

impl PrimaryBackup {
    /// Becomes a backup of the node that leads the newer `epoch`.
    pub(super) fn become_backup(&mut self, ctx: &mut StepContext<'_>, epoch: Ballot) {
        let leader = epoch.node();
        ctx.because(match self.role {
            Role::Primary(_) => Why::StepDown { leader, epoch },
            Role::Backup => Why::Follow { leader, epoch },
        });
        self.role = Role::Backup;
        ctx.cancel_timer(Timer::Heartbeat);
        ctx.set_timer(Timer::Failover, ctx.config.settings.failover);
    }

    /// Takes over as the primary after the failover timeout, without consulting any other node.
    pub(super) fn on_failover_timeout(&mut self, ctx: &mut StepContext<'_>) {
        match self.role {
            Role::Primary(_) => ctx.because(Why::IgnoredTimer {}),
            Role::Backup => {
                let epoch = Ballot::new(self.store.disk.epoch.round() + 1, ctx.me);
                self.become_primary(ctx, epoch);
            }
        }
    }
}

impl ReplicaStore {
    /// Updates the log to match the entries that the primary has sent.
    pub(super) fn on_shipped_entries(&mut self, ctx: &mut StepContext<'_>, from: NodeId, ship: &Ship) {
        ctx.set_timer(Timer::Failover, ctx.config.settings.failover);
        let Ship { epoch, prev, last, ref entries } = *ship;
        let (log, own) = (&self.disk.log, self.disk.log.last_index());
        if log.term(prev.index) != Some(prev.term) {
            let next = self.first_needed_index(prev.index);
            ctx.because(Why::LacksBefore { prev: prev.index, own, next });
            ctx.send(from, Missing { epoch, next });
            return;
        }
        let matching = log.overlap(prev.index, entries);
        let (end, upto) = (prev.index + matching as u32, prev.index + entries.len() as u32);
        let new = &entries[matching..];
        // Removes entries that differ, and also entries after the end of the primary's log. Entries of the
        // primary's own epoch are kept: if they are not in this message, the message is older than they are.
        let is_old = log.term(end + 1).is_some_and(|term| term < epoch.into());
        if end < own && (!new.is_empty() || upto == last && is_old) {
            ctx.because(Why::Discard { from: end + 1, until: own, leader: from });
            ctx.persist(&mut self.disk, Write::Truncate(end));
            self.rebuild_from_log();
        }
        if new.is_empty() {
            ctx.because(Why::HasAll { from, upto });
        } else {
            ctx.because(Why::Append { first: end + 1, count: new.len() as u32, leader: from });
            ctx.persist(&mut self.disk, Write::Append(new.to_vec()));
            for (index, entry) in (end + 1).onward().zip(new) {
                self.kv.apply(&entry.command);
                ctx.decide(index, *entry);
            }
        }
        ctx.send(from, Shipped { epoch, upto });
    }

    /// Returns the first index that the primary must resend if this backup's entry at `prev` is missing or conflicts.
    fn first_needed_index(&self, prev: Index) -> Index {
        let log = &self.disk.log;
        match log.term(prev) {
            // All entries of that epoch may be wrong.
            Some(term) => log.last_not_above(term.before(), prev).unwrap_or(Index(0)) + 1,
            None => log.last_index() + 1,
        }
    }
}
