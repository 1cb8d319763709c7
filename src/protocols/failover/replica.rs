//! A server's roles, role transitions and handling of client requests.

use super::FailoverSystem;
use super::config::{Config, DivergencePolicy};
use super::disk::{Disk, ReplicationLink, SystemRecord, Write};
use super::follower::Follower;
use super::primary::Primary;
use super::shipping::{Message, Reset, Shared, Timer};
use crate::model::{
    Ballot, Command, Entry, Index, Inspection, NodeId, NodeSet, Op, OutageCause, Outcome, StepContext,
    WritePath,
};

/// A node that keeps a log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Replica<R> {
    pub disk: Disk<R>,
    pub role: Role,
    /// Identifies the server's current start. It separates the IDs of replication connections opened before the
    /// restart (lower) from those opened since (higher). It is derived from the clock, so that IDs are not reused
    /// after a disk is lost.
    pub incarnation: u64,
}

/// The role of a server, with the state that only this role has.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Role {
    /// The server neither accepts writes nor replicates.
    Detached,
    Follower(Follower),
    Primary(Primary),
}

/// Sends a log shipping message.
pub(super) fn send<P: FailoverSystem>(ctx: &mut StepContext<'_, P>, to: NodeId, message: impl Into<Message>) {
    ctx.send(to, message.into());
}

/// Redirects or rejects a client's request at a node that does not accept writes.
pub(super) fn redirect_or_reject<P: FailoverSystem>(
    ctx: &mut StepContext<'_, P>,
    command: Command,
    primary: Option<NodeId>,
) {
    if ctx.config.redirects_clients {
        let to = primary.filter(|primary| *primary != ctx.me);
        ctx.because(Shared::Redirect { to });
        ctx.reply(command.request, Outcome::Redirect(to));
    } else {
        ctx.because(Shared::ReadOnly {});
        ctx.reply(command.request, Outcome::Refused);
    }
}

impl<R: SystemRecord> Replica<R> {
    /// A server that has just started, and has no role yet.
    pub(crate) fn boot<P: FailoverSystem<Record = R>>(disk: Disk<R>, ctx: &mut StepContext<'_, P>) -> Self {
        ctx.because(Shared::Start { last: disk.log.last_index() });
        let incarnation = disk.link.connection.max(ctx.now.0) + 1;
        Self { disk, role: Role::Detached, incarnation }
    }

    /// Resumes the role that the server had before its restart, or takes its initial role on the first start.
    pub(crate) fn resume_role<P: FailoverSystem<Record = R>>(&mut self, ctx: &mut StepContext<'_, P>) {
        let first = ctx.config.initial_primary;
        let epoch = self.epoch().max(Ballot::new(1, first));
        match self.disk.link.primary.unwrap_or(first) {
            primary if primary == ctx.me => self.become_primary(ctx, epoch),
            primary => self.become_follower(ctx, primary, epoch),
        }
    }

    pub(crate) const fn epoch(&self) -> Ballot {
        self.disk.link.epoch
    }

    pub(crate) fn last_index(&self) -> Index {
        self.disk.log.last_index()
    }

    pub(crate) const fn primary(&self) -> Option<&Primary> {
        if let Role::Primary(primary) = &self.role { Some(primary) } else { None }
    }

    /// Returns the primary from which this server replicates, if it is a follower.
    pub(crate) const fn upstream(&self) -> Option<NodeId> {
        if let Role::Follower(_) = self.role { self.disk.link.primary } else { None }
    }

    /// Returns a new epoch for this server that is higher than any it has seen, and whose round is at least `round`.
    pub(crate) fn next_epoch(&self, me: NodeId, round: u32) -> Ballot {
        Ballot::new(round.max(self.epoch().round() + 1), me)
    }

    /// Starts accepting writes in `epoch`. If the server was also primary in the previous epoch, its pending writes
    /// keep waiting, but their copies are counted again.
    pub(crate) fn become_primary<P: FailoverSystem<Record = R>>(
        &mut self,
        ctx: &mut StepContext<'_, P>,
        epoch: Ballot,
    ) {
        if epoch.round() > self.epoch().round() + 1 {
            self.detach(ctx);
        }
        let link = ReplicationLink { epoch, primary: Some(ctx.me), ..self.disk.link };
        ctx.persist(&mut self.disk, Write::Link(link));
        if !self.disk.errant_entries.is_empty() {
            ctx.persist(&mut self.disk, Write::Readmit);
            ctx.persist(&mut self.disk, Write::Flush);
        }
        ctx.because(Shared::Lead { last: self.last_index() });
        ctx.cancel_timer(Timer::Fetch.into());
        match &mut self.role {
            Role::Primary(primary) => primary.progress.clear(),
            Role::Detached | Role::Follower(_) => self.role = Role::Primary(Primary::default()),
        }
    }

    /// Starts replicating from `primary` over a new connection.
    pub(crate) fn become_follower<P: FailoverSystem<Record = R>>(
        &mut self,
        ctx: &mut StepContext<'_, P>,
        primary: NodeId,
        epoch: Ballot,
    ) {
        self.detach(ctx);
        ctx.because(Shared::Follow { primary });
        self.role = Role::Follower(Follower::default());
        self.connect(ctx, primary, epoch);
    }

    /// Stops accepting writes and stops replicating.
    pub(crate) fn detach<P: FailoverSystem<Record = R>>(&mut self, ctx: &mut StepContext<'_, P>) {
        if self.primary().is_some() {
            ctx.because(Shared::Demote {});
            self.reply_to_writes(ctx, Outcome::Unknown, |_, _| true);
        }
        ctx.cancel_timer(Timer::Fetch.into());
        self.role = Role::Detached;
    }

    pub(crate) fn on_message<P: FailoverSystem<Record = R>>(
        &mut self,
        ctx: &mut StepContext<'_, P>,
        from: NodeId,
        message: Message,
    ) {
        let own = self.disk.link.connection;
        let is_current = |connection: u64| self.upstream() == Some(from) && connection == own;
        match message {
            Message::Fetch(fetch) => self.on_fetch(ctx, from, &fetch),
            Message::Ship(ship) if is_current(ship.connection) => self.on_ship(ctx, from, &ship),
            Message::Diverged(answer) if is_current(answer.connection) => {
                self.on_diverged(ctx, from, &answer)
            }
            Message::Ship(_) | Message::Diverged(_) => ctx.because(Shared::Late { from }),
            Message::Reset(Reset { connection, .. }) => {
                let is_current = is_current(connection);
                let is_closed = match &mut self.role {
                    Role::Follower(follower) if is_current => follower.mark_connection_closed(ctx.now),
                    Role::Primary(primary) => primary.close_connection(from, connection),
                    Role::Follower(_) | Role::Detached => false,
                };
                ctx.because(if is_closed { Shared::Closed { from } } else { Shared::Late { from } });
            }
        }
    }

    /// Resets the connections of a process that is killed.
    pub(crate) fn reset_connections<P: FailoverSystem<Record = R>>(&self, ctx: &mut StepContext<'_, P>) {
        ctx.because(Shared::Killed {});
        let replicas = self.primary().into_iter().flat_map(|primary| &primary.progress);
        let replicas = replicas.map(|(node, progress)| (*node, progress.connection));
        for (to, connection) in replicas.chain(self.upstream().map(|node| (node, self.disk.link.connection)))
        {
            send(ctx, to, Reset { epoch: self.epoch(), connection });
        }
    }

    /// Returns `true` if the request is a write and this server is the primary. Otherwise, replies to the request
    /// and returns `false`. Reads see the log up to `visible`, and are not served if that is `None`.
    pub(crate) fn admit_write_or_reply<P: FailoverSystem<Record = R>>(
        &self,
        ctx: &mut StepContext<'_, P>,
        command: Command,
        visible: Option<Index>,
    ) -> bool {
        let leads = self.primary().is_some();
        if let (Op::Read { key }, Some(visible)) =
            (command.op, visible.filter(|_| leads || !ctx.config.redirects_clients))
        {
            let is_hidden =
                |index: &Index| self.primary().is_some_and(|primary| primary.is_hidden_from_reads(*index));
            let shown = Index(1).through(visible).rev().filter(|index| !is_hidden(index));
            let mut entries = shown
                .filter_map(|index| self.disk.log.get(index))
                .chain(self.disk.errant_entries.iter().rev());
            let value = entries.find(|entry| entry.command.op.key() == Some(key));
            let value = value.and_then(|entry| entry.command.op.value());
            ctx.because(Shared::Read { value });
            ctx.reply(command.request, Outcome::Value(value));
        } else if !matches!(command.op, Op::Read { .. } | Op::Write { .. }) {
            ctx.because(Shared::IgnoredRequest {});
            ctx.reply(command.request, Outcome::Refused);
        } else if leads {
            return true;
        } else {
            redirect_or_reject(ctx, command, self.upstream());
        }
        false
    }

    pub(crate) fn persist_entries<P: FailoverSystem<Record = R>>(
        &mut self,
        ctx: &mut StepContext<'_, P>,
        entries: Vec<Entry>,
    ) {
        ctx.persist(&mut self.disk, Write::Append(entries));
        if ctx.config.shipping.flushes_every_entry {
            ctx.persist(&mut self.disk, Write::Flush);
        }
    }

    pub(crate) fn flush<P: FailoverSystem<Record = R>>(&mut self, ctx: &mut StepContext<'_, P>) {
        ctx.because(Shared::Flush { last: self.last_index() });
        ctx.persist(&mut self.disk, Write::Flush);
    }

    /// Discards the entries after an index, if there are any.
    pub(crate) fn truncate<P: FailoverSystem<Record = R>>(
        &mut self,
        ctx: &mut StepContext<'_, P>,
        last: Index,
    ) {
        if last < self.last_index() {
            ctx.because(Shared::Discard { from: last + 1 });
            ctx.persist(&mut self.disk, Write::Truncate(last));
        }
    }

    /// Describes what a write depends on if `copies` of the replicas in `among` must confirm it. Only connected
    /// replicas count.
    pub(crate) fn write_path(&self, among: NodeSet, copies: usize) -> WritePath {
        let Some(primary) = self.primary() else { return WritePath::STANDALONE };
        let connected = primary.replicas_with_entry(Index(0)).and(among);
        let blocked_by =
            (connected.len() < copies).then_some(OutageCause::WaitingForReplica(among.minus(connected)));
        WritePath { required_replicas: (connected, copies as u8), blocked_by, ..WritePath::STANDALONE }
    }

    /// Returns the server's observable state. Its role code is `as_primary` if it is the primary, and `otherwise`
    /// if not.
    pub(crate) fn inspect(&self, as_primary: u8, otherwise: u8) -> Inspection<'_> {
        let waits_from = self.primary().and_then(Primary::first_pending_index);
        Inspection {
            role: if self.primary().is_some() { as_primary } else { otherwise },
            epoch: self.epoch().bits(),
            leads: self.primary().is_some(),
            log: Some(&self.disk.log),
            commit: waits_from.map_or(self.last_index(), Index::before),
            errant_entry_count: self.disk.errant_entries.len() as u32,
            upstream: self.upstream(),
            ..Inspection::default()
        }
    }

    /// Panics if the server's durable state or role is inconsistent.
    pub(crate) fn assert_invariants<S>(&self, me: NodeId, config: &Config<S>) {
        let (Disk { link, errant_entries, flushed_index, high_watermark, .. }, last) =
            (&self.disk, self.last_index());
        assert!(*flushed_index <= last, "has flushed beyond the end of its log");
        assert!(*flushed_index == last || !config.shipping.flushes_every_entry, "has not flushed an entry");
        assert!(*high_watermark <= last, "the high watermark is beyond the end of the log");
        assert!(
            errant_entries.is_empty() || config.shipping.divergence == DivergencePolicy::KeepAsErrant,
            "keeps errant entries"
        );
        match &self.role {
            Role::Detached => {}
            Role::Follower(_) => {
                assert!(
                    link.primary.is_some_and(|node| config.other_servers(me).contains(node)),
                    "follows no other server"
                );
                assert!(link.connection > self.incarnation, "uses a connection of an earlier incarnation");
            }
            Role::Primary(primary) => {
                assert!(
                    link.primary == Some(me) && link.epoch.node() == me,
                    "leads in another server's epoch"
                );
                assert!(errant_entries.is_empty(), "leads with errant entries");
                primary.assert_invariants(config.other_servers(me), last);
            }
        }
    }
}
