//! The follower role, which fetches entries from the primary and appends to or truncates its own log.

use super::System;
use super::config::Divergence;
use super::disk::{Link, Record, Write};
use super::replica::{Replica, Role, send};
use super::shipping::{Diverged, Fetch, Shared, Ship, Timer};
use crate::model::{Ballot, Index, LocalTime, NodeId, Span, Turn};

/// The state that only a replica has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Follower {
    /// The time of the primary's last message.
    pub heard: Option<LocalTime>,
    /// When the connection was reset, if no message has arrived since.
    closed: Option<LocalTime>,
}

impl Follower {
    /// Records a connection reset, and returns whether the connection was still open.
    pub fn close(&mut self, now: LocalTime) -> bool {
        let is_first = self.closed.is_none();
        self.closed.get_or_insert(now);
        is_first
    }

    /// Returns how long the link has been known to be down, either through a reset or because the primary was
    /// silent for `timeout`.
    pub fn down_for(&self, timeout: Span, now: LocalTime) -> Span {
        let since = self.heard.map(|heard| heard + timeout).into_iter().chain(self.closed).min();
        since.map_or(Span(0), |since| now - since)
    }
}

impl<R: Record> Replica<R> {
    /// Opens a new replication connection to `primary` and sends the first fetch. Replies on earlier connections
    /// are ignored from then on.
    pub fn connect<P: System<Record = R>>(&mut self, turn: &mut Turn<'_, P>, primary: NodeId, epoch: Ballot) {
        let connection = self.disk.link.connection.max(self.incarnation) + 1;
        let link = Link { epoch: epoch.max(self.epoch()), primary: Some(primary), connection };
        turn.persist(&mut self.disk, Write::Link(link));
        self.fetch(turn, primary, true);
    }

    pub fn on_fetch_timer<P: System<Record = R>>(&mut self, turn: &mut Turn<'_, P>) {
        let Some(primary) = self.upstream() else { return turn.because(Shared::IgnoredTimer {}) };
        turn.because(Shared::AskForMore { primary, last: self.last() });
        self.fetch(turn, primary, true);
    }

    pub fn on_ship<P: System<Record = R>>(&mut self, turn: &mut Turn<'_, P>, primary: NodeId, ship: &Ship) {
        self.role = Role::Follower(Follower { heard: Some(turn.now), closed: None });
        if ship.epoch > self.epoch() {
            let link = Link { epoch: ship.epoch, ..self.disk.link };
            turn.persist(&mut self.disk, Write::Link(link));
        }
        let (log, last) = (&self.disk.log, self.last());
        let (known, new) = ship.entries.split_at(ship.entries.len().min(last.since(ship.prev) as usize));
        let is_same =
            || !log.lacks(ship.prev, ship.chain) && log.iter_from(ship.prev + 1).take(known.len()).eq(known);
        let fits =
            ship.prev <= last && (turn.config.shipping.divergence == Divergence::Overlook || is_same());
        if fits && !new.is_empty() {
            turn.because(Shared::Copy { first: last + 1, count: new.len() as u32, primary });
            self.store(turn, new.to_vec());
            self.fetch(turn, primary, false);
        } else {
            turn.because(Shared::NothingNew { primary });
        }
        let watermark = ship.watermark.min(ship.prev + ship.entries.len() as u32);
        if fits && watermark > self.disk.watermark {
            turn.persist(&mut self.disk, Write::Watermark(watermark));
        }
    }

    pub fn on_diverged<P: System<Record = R>>(
        &mut self,
        turn: &mut Turn<'_, P>,
        primary: NodeId,
        answer: &Diverged,
    ) {
        let (end, last, divergence) = (answer.end, self.last(), turn.config.shipping.divergence);
        let common = match divergence {
            Divergence::Overlook => Some(end.index),
            Divergence::Truncate | Divergence::Keep => self.disk.log.last_not_above(end.term, end.index),
        };
        // If the epochs agree and the entries do not, the primary has lost data, and all is copied again.
        let common = common.filter(|common| *common < last).unwrap_or(Index(0));
        if divergence == Divergence::Keep {
            turn.because(Shared::KeepErrant { from: common + 1, primary });
            turn.persist(&mut self.disk, Write::SetAside(common));
        } else {
            self.truncate(turn, common);
        }
        self.connect(turn, primary, answer.epoch);
    }

    fn fetch<P: System<Record = R>>(&self, turn: &mut Turn<'_, P>, primary: NodeId, is_idle: bool) {
        let (Link { epoch, connection, .. }, last) = (self.disk.link, self.disk.log.last());
        let chain = self.disk.log.chain(last.index).unwrap_or_default();
        send(turn, primary, Fetch { epoch, connection, last, chain, is_idle });
        turn.set_timer(Timer::Fetch.into(), turn.config.shipping.fetch);
    }
}
