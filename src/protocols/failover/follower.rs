//! The follower role, which fetches entries from the primary and appends to or truncates its own log.

use super::FailoverSystem;
use super::config::DivergencePolicy;
use super::disk::{ReplicationLink, SystemRecord, Write};
use super::replica::{Replica, Role, send};
use super::shipping::{Diverged, Fetch, Shared, Ship, Timer};
use crate::model::{Ballot, Index, LocalTime, NodeId, Span, StepContext};

/// The state that only a replica has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Follower {
    /// The time of the primary's last message.
    pub last_heard_at: Option<LocalTime>,
    /// When the connection was reset, if no message has arrived since.
    closed_at: Option<LocalTime>,
}

impl Follower {
    /// Records a connection reset, and returns whether the connection was still open.
    pub(crate) fn mark_connection_closed(&mut self, now: LocalTime) -> bool {
        let is_first = self.closed_at.is_none();
        self.closed_at.get_or_insert(now);
        is_first
    }

    /// Returns how long the link has been known to be down, either through a reset or because the primary was
    /// silent for `timeout`.
    pub(crate) fn link_down_duration(&self, timeout: Span, now: LocalTime) -> Span {
        let since = self.last_heard_at.map(|heard| heard + timeout).into_iter().chain(self.closed_at).min();
        since.map_or(Span(0), |since| now - since)
    }
}

impl<R: SystemRecord> Replica<R> {
    /// Opens a new replication connection to `primary` and sends the first fetch. Replies on earlier connections
    /// are ignored from then on.
    pub(crate) fn connect<P: FailoverSystem<Record = R>>(
        &mut self,
        ctx: &mut StepContext<'_, P>,
        primary: NodeId,
        epoch: Ballot,
    ) {
        let connection = self.disk.link.connection.max(self.incarnation) + 1;
        let link = ReplicationLink { epoch: epoch.max(self.epoch()), primary: Some(primary), connection };
        ctx.persist(&mut self.disk, Write::Link(link));
        self.send_fetch(ctx, primary, true);
    }

    pub(crate) fn on_fetch_timer<P: FailoverSystem<Record = R>>(&mut self, ctx: &mut StepContext<'_, P>) {
        let Some(primary) = self.upstream() else { return ctx.because(Shared::IgnoredTimer {}) };
        ctx.because(Shared::AskForMore { primary, last: self.last_index() });
        self.send_fetch(ctx, primary, true);
    }

    pub(crate) fn on_ship<P: FailoverSystem<Record = R>>(
        &mut self,
        ctx: &mut StepContext<'_, P>,
        primary: NodeId,
        ship: &Ship,
    ) {
        self.role = Role::Follower(Follower { last_heard_at: Some(ctx.now), closed_at: None });
        if ship.epoch > self.epoch() {
            let link = ReplicationLink { epoch: ship.epoch, ..self.disk.link };
            ctx.persist(&mut self.disk, Write::Link(link));
        }
        let (log, last) = (&self.disk.log, self.last_index());
        let (known, new) = ship.entries.split_at(ship.entries.len().min(last.since(ship.prev) as usize));
        let is_same =
            || !log.lacks(ship.prev, ship.chain) && log.iter_from(ship.prev + 1).take(known.len()).eq(known);
        let fits = ship.prev <= last
            && (ctx.config.shipping.divergence == DivergencePolicy::Undetected || is_same());
        if fits && !new.is_empty() {
            ctx.because(Shared::Copy { first: last + 1, count: new.len() as u32, primary });
            self.persist_entries(ctx, new.to_vec());
            self.send_fetch(ctx, primary, false);
        } else {
            ctx.because(Shared::NothingNew { primary });
        }
        let watermark = ship.watermark.min(ship.prev + ship.entries.len() as u32);
        if fits && watermark > self.disk.high_watermark {
            ctx.persist(&mut self.disk, Write::Watermark(watermark));
        }
    }

    pub(crate) fn on_diverged<P: FailoverSystem<Record = R>>(
        &mut self,
        ctx: &mut StepContext<'_, P>,
        primary: NodeId,
        answer: &Diverged,
    ) {
        let (end, last, divergence) = (answer.end, self.last_index(), ctx.config.shipping.divergence);
        let common = match divergence {
            DivergencePolicy::Undetected => Some(end.index),
            DivergencePolicy::Truncate | DivergencePolicy::KeepAsErrant => {
                self.disk.log.last_not_above(end.term, end.index)
            }
        };
        // If the epochs agree and the entries do not, the primary has lost data, and all is copied again.
        let common = common.filter(|common| *common < last).unwrap_or(Index(0));
        if divergence == DivergencePolicy::KeepAsErrant {
            ctx.because(Shared::KeepErrant { from: common + 1, primary });
            ctx.persist(&mut self.disk, Write::SetAside(common));
        } else {
            self.truncate(ctx, common);
        }
        self.connect(ctx, primary, answer.epoch);
    }

    fn send_fetch<P: FailoverSystem<Record = R>>(
        &self,
        ctx: &mut StepContext<'_, P>,
        primary: NodeId,
        is_idle: bool,
    ) {
        let (ReplicationLink { epoch, connection, .. }, last) = (self.disk.link, self.disk.log.last());
        let chain = self.disk.log.chain(last.index).unwrap_or_default();
        send(ctx, primary, Fetch { epoch, connection, last, chain, is_idle });
        ctx.set_timer(Timer::Fetch.into(), ctx.config.shipping.fetch_interval);
    }
}
