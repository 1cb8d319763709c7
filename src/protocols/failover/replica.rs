//! A server's roles, role transitions and handling of client requests.

use super::System;
use super::config::{Config, Divergence};
use super::disk::{Disk, Link, Record, Write};
use super::follower::Follower;
use super::primary::Primary;
use super::shipping::{Message, Reset, Shared, Timer};
use crate::model::{
    Ballot, Command, Entry, Index, Inspection, NodeId, NodeSet, Op, OutageCause, Outcome, Turn, WritePath,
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
pub(super) fn send<P: System>(turn: &mut Turn<'_, P>, to: NodeId, message: impl Into<Message>) {
    turn.send(to, message.into());
}

/// Redirects or rejects a client's request at a node that does not accept writes.
pub(super) fn turn_away<P: System>(turn: &mut Turn<'_, P>, command: Command, primary: Option<NodeId>) {
    if turn.config.redirects {
        let to = primary.filter(|primary| *primary != turn.me);
        turn.because(Shared::Redirect { to });
        turn.reply(command.request, Outcome::Redirect(to));
    } else {
        turn.because(Shared::ReadOnly {});
        turn.reply(command.request, Outcome::Refused);
    }
}

impl<R: Record> Replica<R> {
    /// A server that has just started, and has no role yet.
    pub fn boot<P: System<Record = R>>(disk: Disk<R>, turn: &mut Turn<'_, P>) -> Self {
        turn.because(Shared::Start { last: disk.log.last_index() });
        let incarnation = disk.link.connection.max(turn.now.0) + 1;
        Self { disk, role: Role::Detached, incarnation }
    }

    /// Resumes the role that the server had before its restart, or takes its initial role on the first start.
    pub fn resume<P: System<Record = R>>(&mut self, turn: &mut Turn<'_, P>) {
        let first = turn.config.first;
        let epoch = self.epoch().max(Ballot::new(1, first));
        match self.disk.link.primary.unwrap_or(first) {
            primary if primary == turn.me => self.become_primary(turn, epoch),
            primary => self.become_follower(turn, primary, epoch),
        }
    }

    pub const fn epoch(&self) -> Ballot {
        self.disk.link.epoch
    }

    pub fn last(&self) -> Index {
        self.disk.log.last_index()
    }

    pub const fn primary(&self) -> Option<&Primary> {
        if let Role::Primary(primary) = &self.role { Some(primary) } else { None }
    }

    /// Returns the primary from which this server replicates, if it is a follower.
    pub const fn upstream(&self) -> Option<NodeId> {
        if let Role::Follower(_) = self.role { self.disk.link.primary } else { None }
    }

    /// Returns a new epoch for this server that is higher than any it has seen, and whose round is at least `round`.
    pub fn next_epoch(&self, me: NodeId, round: u32) -> Ballot {
        Ballot::new(round.max(self.epoch().round() + 1), me)
    }

    /// Starts accepting writes in `epoch`. If the server was also primary in the previous epoch, its pending writes
    /// keep waiting, but their copies are counted again.
    pub fn become_primary<P: System<Record = R>>(&mut self, turn: &mut Turn<'_, P>, epoch: Ballot) {
        if epoch.round() > self.epoch().round() + 1 {
            self.detach(turn);
        }
        let link = Link { epoch, primary: Some(turn.me), ..self.disk.link };
        turn.persist(&mut self.disk, Write::Link(link));
        if !self.disk.errant.is_empty() {
            turn.persist(&mut self.disk, Write::Readmit);
            turn.persist(&mut self.disk, Write::Flush);
        }
        turn.because(Shared::Lead { last: self.last() });
        turn.cancel_timer(Timer::Fetch.into());
        match &mut self.role {
            Role::Primary(primary) => primary.progress.clear(),
            Role::Detached | Role::Follower(_) => self.role = Role::Primary(Primary::default()),
        }
    }

    /// Starts replicating from `primary` over a new connection.
    pub fn become_follower<P: System<Record = R>>(
        &mut self,
        turn: &mut Turn<'_, P>,
        primary: NodeId,
        epoch: Ballot,
    ) {
        self.detach(turn);
        turn.because(Shared::Follow { primary });
        self.role = Role::Follower(Follower::default());
        self.connect(turn, primary, epoch);
    }

    /// Stops accepting writes and stops replicating.
    pub fn detach<P: System<Record = R>>(&mut self, turn: &mut Turn<'_, P>) {
        if self.primary().is_some() {
            turn.because(Shared::Demote {});
            self.answer(turn, Outcome::Unknown, |_, _| true);
        }
        turn.cancel_timer(Timer::Fetch.into());
        self.role = Role::Detached;
    }

    pub fn on_message<P: System<Record = R>>(
        &mut self,
        turn: &mut Turn<'_, P>,
        from: NodeId,
        message: Message,
    ) {
        let own = self.disk.link.connection;
        let is_current = |connection: u64| self.upstream() == Some(from) && connection == own;
        match message {
            Message::Fetch(fetch) => self.on_fetch(turn, from, &fetch),
            Message::Ship(ship) if is_current(ship.connection) => self.on_ship(turn, from, &ship),
            Message::Diverged(answer) if is_current(answer.connection) => {
                self.on_diverged(turn, from, &answer)
            }
            Message::Ship(_) | Message::Diverged(_) => turn.because(Shared::Late { from }),
            Message::Reset(Reset { connection, .. }) => {
                let is_current = is_current(connection);
                let is_closed = match &mut self.role {
                    Role::Follower(follower) if is_current => follower.close(turn.now),
                    Role::Primary(primary) => primary.close(from, connection),
                    Role::Follower(_) | Role::Detached => false,
                };
                turn.because(if is_closed { Shared::Closed { from } } else { Shared::Late { from } });
            }
        }
    }

    /// Resets the connections of a process that is killed.
    pub fn reset<P: System<Record = R>>(&self, turn: &mut Turn<'_, P>) {
        turn.because(Shared::Killed {});
        let replicas = self.primary().into_iter().flat_map(|primary| &primary.progress);
        let replicas = replicas.map(|(node, progress)| (*node, progress.connection));
        for (to, connection) in replicas.chain(self.upstream().map(|node| (node, self.disk.link.connection)))
        {
            send(turn, to, Reset { epoch: self.epoch(), connection });
        }
    }

    /// Returns `true` if the request is a write and this server is the primary. Otherwise, replies to the request
    /// and returns `false`. Reads see the log up to `visible`, and are not served if that is `None`.
    pub fn admits<P: System<Record = R>>(
        &self,
        turn: &mut Turn<'_, P>,
        command: Command,
        visible: Option<Index>,
    ) -> bool {
        let leads = self.primary().is_some();
        if let (Op::Read { key }, Some(visible)) =
            (command.op, visible.filter(|_| leads || !turn.config.redirects))
        {
            let is_hidden = |index: &Index| self.primary().is_some_and(|primary| primary.hides(*index));
            let shown = Index(1).through(visible).rev().filter(|index| !is_hidden(index));
            let mut entries =
                shown.filter_map(|index| self.disk.log.get(index)).chain(self.disk.errant.iter().rev());
            let value = entries.find(|entry| entry.command.op.key() == Some(key));
            let value = value.and_then(|entry| entry.command.op.value());
            turn.because(Shared::Read { value });
            turn.reply(command.request, Outcome::Value(value));
        } else if !matches!(command.op, Op::Read { .. } | Op::Write { .. }) {
            turn.because(Shared::IgnoredRequest {});
            turn.reply(command.request, Outcome::Refused);
        } else if leads {
            return true;
        } else {
            turn_away(turn, command, self.upstream());
        }
        false
    }

    pub fn store<P: System<Record = R>>(&mut self, turn: &mut Turn<'_, P>, entries: Vec<Entry>) {
        turn.persist(&mut self.disk, Write::Append(entries));
        if turn.config.shipping.flushes {
            turn.persist(&mut self.disk, Write::Flush);
        }
    }

    pub fn flush<P: System<Record = R>>(&mut self, turn: &mut Turn<'_, P>) {
        turn.because(Shared::Flush { last: self.last() });
        turn.persist(&mut self.disk, Write::Flush);
    }

    /// Discards the entries after an index, if there are any.
    pub fn truncate<P: System<Record = R>>(&mut self, turn: &mut Turn<'_, P>, last: Index) {
        if last < self.last() {
            turn.because(Shared::Discard { from: last + 1 });
            turn.persist(&mut self.disk, Write::Truncate(last));
        }
    }

    /// Describes what a write depends on if `copies` of the replicas in `among` must confirm it. Only connected
    /// replicas count.
    pub fn write_path(&self, among: NodeSet, copies: usize) -> WritePath {
        let Some(primary) = self.primary() else { return WritePath::ALONE };
        let connected = primary.holders(Index(0)).and(among);
        let obstacle =
            (connected.len() < copies).then_some(OutageCause::WaitingForReplica(among.minus(connected)));
        WritePath { replicas: (connected, copies as u8), obstacle, ..WritePath::ALONE }
    }

    /// Returns the server's observable state. Its role code is `as_primary` if it is the primary, and `otherwise`
    /// if not.
    pub fn inspect(&self, as_primary: u8, otherwise: u8) -> Inspection<'_> {
        let waits_from = self.primary().and_then(Primary::waits_from);
        Inspection {
            role: if self.primary().is_some() { as_primary } else { otherwise },
            epoch: self.epoch().bits(),
            leads: self.primary().is_some(),
            log: Some(&self.disk.log),
            commit: waits_from.map_or(self.last(), Index::before),
            errant: self.disk.errant.len() as u32,
            upstream: self.upstream(),
            ..Inspection::default()
        }
    }

    /// Panics if the server's durable state or role is inconsistent.
    pub fn invariants<S>(&self, me: NodeId, config: &Config<S>) {
        let (Disk { link, errant, flushed, watermark, .. }, last) = (&self.disk, self.last());
        assert!(*flushed <= last, "has flushed beyond the end of its log");
        assert!(*flushed == last || !config.shipping.flushes, "has not flushed an entry");
        assert!(*watermark <= last, "the high watermark is beyond the end of the log");
        assert!(errant.is_empty() || config.shipping.divergence == Divergence::Keep, "keeps errant entries");
        match &self.role {
            Role::Detached => {}
            Role::Follower(_) => {
                assert!(
                    link.primary.is_some_and(|node| config.others(me).contains(node)),
                    "follows no other server"
                );
                assert!(link.connection > self.incarnation, "uses a connection of an earlier incarnation");
            }
            Role::Primary(primary) => {
                assert!(
                    link.primary == Some(me) && link.epoch.node() == me,
                    "leads in another server's epoch"
                );
                assert!(errant.is_empty(), "leads with errant entries");
                primary.invariants(config.others(me), last);
            }
        }
    }
}
