//! The follower and observer roles, which promise an epoch, adopt the leader's history and then accept its
//! transactions.

use super::channel::Channel;
use super::{
    Body, Epoch, FollowerInfo, Packet, Role, Server, StepContext, Sync, Timer, Why, Write, Zab, Zxid,
};
use crate::model::{Command, Durable as _, Entry, Index, NodeId};
use std::ops::ControlFlow::{self, Break, Continue};

/// How far a follower has progressed in joining its leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FollowerStage {
    /// The follower has requested a connection.
    Connecting,
    /// The follower has promised the leader's epoch, now or earlier.
    Promised,
    /// The follower has received the leader's history.
    ReceivedHistory,
    /// The follower has entered the leader's epoch.
    EnteredEpoch,
    /// The leader is established, and this server answers clients.
    Active,
}

/// The state of a follower or an observer. Its methods return `Break` if it has to look for a leader again.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Follower {
    /// The leader that this server follows.
    pub leader: NodeId,
    /// The leader's epoch, or 0 until the leader announces it.
    pub epoch: Epoch,
    /// How far this server has progressed in joining the leader.
    pub stage: FollowerStage,
    /// The connection, once the leader has opened it.
    pub(super) channel: Option<Channel>,
    /// The writes that were acknowledged but not yet persisted. Empty unless the `acks-before-durable` flaw is enabled.
    deferred_writes: Vec<Write>,
}

impl Zab {
    pub(super) fn become_follower(&mut self, ctx: &mut StepContext<'_>, leader: NodeId) {
        ctx.cancel_timer(Timer::Notify);
        ctx.cancel_timer(Timer::Settle);
        ctx.set_timer(Timer::Contact, ctx.config.set.timeout);
        let (epoch, stage, deferred_writes) = (Epoch(0), FollowerStage::Connecting, Vec::new());
        let follower = Follower { leader, epoch, stage, channel: None, deferred_writes };
        follower.connect(&self.server, ctx);
        self.role = Role::Follower(follower);
    }
}

impl Follower {
    /// Asks for a connection. This is repeated until the leader answers, as it may not have begun to lead
    /// yet.
    fn connect(&self, server: &Server, ctx: &mut StepContext<'_>) {
        ctx.set_timer(Timer::Tick, ctx.config.set.tick);
        ctx.send(self.leader, FollowerInfo { accepted: server.durable.accepted_epoch });
    }

    pub(super) fn on_tick(&self, server: &Server, ctx: &mut StepContext<'_>) {
        if self.stage == FollowerStage::Connecting {
            ctx.because(Why::ConnectAgain { leader: self.leader });
            self.connect(server, ctx);
        } else {
            ctx.because(Why::IgnoreTimer {});
        }
    }

    /// Handles a packet from the leader, followed by any buffered packets that are now in order.
    pub(super) fn on_packet(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        packet: Packet,
    ) -> ControlFlow<()> {
        let Packet { epoch, session, number, body } = packet;
        if from != self.leader {
            ctx.because(Why::IgnoreStray { from });
            return Continue(());
        }
        let mut next = match &mut self.channel {
            None if matches!(body, Body::NewEpoch) => {
                (self.channel, self.epoch) = (Some(Channel::follower_end(session)), epoch);
                ctx.cancel_timer(Timer::Tick);
                Some(body)
            }
            Some(channel) if (channel.session, self.epoch) == (session, epoch) => {
                channel.receive(ctx, from, number, body)?
            }
            None | Some(_) => {
                ctx.because(Why::IgnoreConnection { from, epoch, session });
                None
            }
        };
        if next.is_some() {
            ctx.set_timer(Timer::Contact, ctx.config.set.timeout);
            server.maybe_compact(ctx);
        }
        while let Some(body) = next {
            self.on_leader_message(server, ctx, body)?;
            next = self.channel.as_mut().and_then(Channel::next_buffered);
        }
        Continue(())
    }

    fn on_leader_message(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        body: Body,
    ) -> ControlFlow<()> {
        let leader = self.leader;
        match body {
            Body::NewEpoch => return self.on_new_epoch(server, ctx),
            Body::Sync(sync) => return self.on_sync(server, ctx, &sync),
            Body::NewLeader => self.on_new_leader(server, ctx),
            Body::UpToDate { commit } => self.on_up_to_date(server, ctx, commit),
            Body::Propose { counter, command } => return self.on_propose(server, ctx, counter, command),
            Body::Commit { counter } => return self.on_commit(server, ctx, counter),
            Body::Inform { counter, command } => return self.on_inform(server, ctx, counter, command),
            Body::Ping => {
                ctx.because(Why::HearPing { leader });
                self.send_to_leader(ctx, Body::Pong);
            }
            Body::AckEpoch { .. } | Body::AckNewLeader | Body::Ack { .. } | Body::Request(_) | Body::Pong => {
                ctx.because(Why::IgnoreStray { from: leader });
            }
        }
        Continue(())
    }

    /// Sends a message to the leader, if the connection is open.
    pub(super) fn send_to_leader(&mut self, ctx: &mut StepContext<'_>, body: Body) {
        if let Some(channel) = &mut self.channel {
            ctx.send(self.leader, channel.next_packet(self.epoch, body));
        }
    }

    /// Phase 1: promises the epoch. If this server had promised the epoch before, the new answer does not
    /// count as a promise: the first promise may have gone to another leader, and must not count for two.
    fn on_new_epoch(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) -> ControlFlow<()> {
        let Self { leader, epoch, .. } = *self;
        let accepted = server.durable.accepted_epoch;
        if epoch < accepted {
            ctx.because(Why::RefuseOldEpoch { leader, epoch, accepted });
            return Break(());
        }
        let (summary, counts) = (server.durable.summary(), epoch > accepted);
        if counts {
            ctx.because(Why::Promise { leader, epoch, before: accepted });
            ctx.persist(&mut server.durable, Write::Promise(epoch));
        } else {
            ctx.because(Why::HavePromised { leader, epoch });
        }
        self.stage = FollowerStage::Promised;
        self.send_to_leader(ctx, Body::AckEpoch { summary, counts });
        Continue(())
    }

    /// Updates the local history to match the leader's (phase 2).
    fn on_sync(&mut self, server: &mut Server, ctx: &mut StepContext<'_>, sync: &Sync) -> ControlFlow<()> {
        let (leader, Sync { from, snapshot, keep, entries }) = (self.leader, sync);
        let last = server.durable.last();
        if self.stage != FollowerStage::Promised || last != *from {
            ctx.because(Why::RefuseSync { leader, epoch: last.epoch, counter: last.counter });
            return Break(());
        }
        if let Some(snapshot) = snapshot {
            let (epoch, counter) = (snapshot.base.term, snapshot.counter);
            ctx.because(Why::TakeSnapshot { leader, epoch, counter });
            self.persist_synced_history(server, ctx, Write::Restore(snapshot.clone()));
            server.commit_index = snapshot.base.index;
            server.machine = (*snapshot.machine).clone();
        } else if keep < from {
            let Zxid { epoch, counter } = *keep;
            let Some(index) = server.durable.index_of(*keep) else {
                ctx.because(Why::CannotTruncate { leader, epoch, counter });
                // The leader has none of the later transactions. Without them, the next attempt goes further back.
                let shorter = server.durable.last_index_up_to_epoch(epoch);
                if (server.commit_index..server.durable.log.last_index()).contains(&shorter) {
                    ctx.persist(&mut server.durable, Write::Truncate(shorter));
                }
                return Break(());
            };
            let gone = server.durable.log.last_index() - index;
            ctx.because(Why::Truncate { leader, epoch, counter, gone });
            if index < server.commit_index {
                ctx.because(Why::LoseDelivered { leader, index: index + 1, commit: server.commit_index });
                server.commit_index = index;
            }
            self.persist_synced_history(server, ctx, Write::Truncate(index));
        }
        let count = entries.len() as u32;
        if count > 0 {
            self.persist_synced_history(server, ctx, Write::Extend(entries.clone()));
        }
        let Zxid { epoch, counter } = server.durable.last();
        ctx.because(Why::TakeHistory { leader, count, epoch, counter });
        self.stage = FollowerStage::ReceivedHistory;
        Continue(())
    }

    /// Persists part of the leader's history. The `acks-before-durable` flaw defers the write until the next
    /// transaction arrives.
    fn persist_synced_history(&mut self, server: &mut Server, ctx: &mut StepContext<'_>, write: Write) {
        if ctx.config.flaws.acks_before_durable {
            server.durable.apply(&write);
            self.deferred_writes.push(write);
        } else {
            ctx.persist(&mut server.durable, write);
        }
    }

    /// Persists the writes that the `acks-before-durable` flaw deferred.
    pub(super) fn flush_deferred_writes(&mut self, server: &Server, ctx: &mut StepContext<'_>) {
        if !self.deferred_writes.is_empty() {
            // The node's own copy already contains these writes.
            let mut copy = server.durable.clone();
            self.deferred_writes.drain(..).for_each(|write| ctx.persist(&mut copy, write));
        }
    }

    /// Handles NEWLEADER (phase 2) by persisting the leader's epoch as the current epoch and acknowledging the
    /// synchronised history.
    fn on_new_leader(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) {
        let Self { leader, epoch, stage, .. } = *self;
        let skipped_sync = ctx.config.flaws.skips_sync && stage == FollowerStage::Promised;
        if stage != FollowerStage::ReceivedHistory && !skipped_sync {
            ctx.because(Why::IgnoreStage { from: leader, epoch });
            return;
        }
        let Zxid { epoch: of, counter } = server.durable.last();
        ctx.because(if !self.deferred_writes.is_empty() {
            Why::EnterEarly { leader, epoch, of, counter }
        } else if skipped_sync {
            Why::EnterUnsynced { leader, epoch, of, counter }
        } else {
            Why::EnterEpoch { leader, epoch, of, counter }
        });
        ctx.persist(&mut server.durable, Write::Enter(epoch));
        self.stage = FollowerStage::EnteredEpoch;
        self.send_to_leader(ctx, Body::AckNewLeader);
    }

    fn on_up_to_date(&mut self, server: &mut Server, ctx: &mut StepContext<'_>, commit: Zxid) {
        let Self { leader, epoch, .. } = *self;
        if self.stage != FollowerStage::EnteredEpoch {
            ctx.because(Why::IgnoreStage { from: leader, epoch });
            return;
        }
        ctx.because(Why::ServeEpoch { leader, epoch, of: commit.epoch, counter: commit.counter });
        self.stage = FollowerStage::Active;
        // With these flaws the follower may lack the named transaction. Then it uses its own history.
        let unsynced = ctx.config.flaws.skips_sync || ctx.config.flaws.unordered_channels;
        let index = match server.durable.index_of(commit) {
            None if unsynced => server.durable.last_index_up_to_epoch(commit.epoch),
            known => known.unwrap_or(Index(0)),
        };
        server.deliver_up_to(ctx, index);
    }

    /// Returns the log index of the transaction with the zxid counter `counter` in the leader's epoch.
    fn index_of(&self, server: &Server, counter: u32) -> Option<Index> {
        server.durable.index_before_epoch(self.epoch)?.checked_add(counter)
    }

    /// Appends and acknowledges the next transaction of the current epoch (phase 3, invariants 1 and 2 of §VI-B).
    fn on_propose(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        counter: u32,
        command: Command,
    ) -> ControlFlow<()> {
        if self.stage < FollowerStage::EnteredEpoch || server.durable.current_epoch != self.epoch {
            ctx.because(Why::IgnoreStage { from: self.leader, epoch: self.epoch });
            return Continue(());
        }
        self.append(server, ctx, counter, command)?;
        self.send_to_leader(ctx, Body::Ack { counter });
        Continue(())
    }

    /// Adds a transaction to the history, unless it is already there. Returns `Break` if earlier ones are
    /// missing.
    fn append(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        counter: u32,
        command: Command,
    ) -> ControlFlow<()> {
        let Self { leader, epoch, .. } = *self;
        let next = server.durable.log.last_index() + 1;
        match self.index_of(server, counter) {
            Some(index) if index == next => ctx.because(if server.is_observer {
                Why::TakeInformed { leader, epoch, counter }
            } else {
                Why::Accept { leader, epoch, counter }
            }),
            Some(index) if index < next => {
                ctx.because(Why::HaveAlready { leader, epoch, counter });
                return Continue(());
            }
            Some(_) if ctx.config.flaws.unordered_channels => {
                ctx.because(Why::AcceptHole { leader, epoch, counter });
            }
            Some(_) | None => {
                ctx.because(Why::RefuseHole { leader, epoch, counter });
                return Break(());
            }
        }
        self.flush_deferred_writes(server, ctx);
        ctx.persist(&mut server.durable, Write::Append(Entry { term: epoch, command }));
        Continue(())
    }

    fn on_commit(&mut self, server: &mut Server, ctx: &mut StepContext<'_>, counter: u32) -> ControlFlow<()> {
        let Self { leader, epoch, .. } = *self;
        if self.stage != FollowerStage::Active {
            ctx.because(Why::IgnoreStage { from: leader, epoch });
            return Continue(());
        }
        let index = self.index_of(server, counter).unwrap_or(Index(0));
        if index > server.durable.log.last_index() && !ctx.config.flaws.unordered_channels {
            // The transaction was proposed while this server had no weight.
            ctx.because(Why::RefuseHole { leader, epoch, counter });
            return Break(());
        }
        ctx.because(Why::LearnCommit { leader, epoch, counter });
        server.deliver_up_to(ctx, index);
        Continue(())
    }

    fn on_inform(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        counter: u32,
        command: Command,
    ) -> ControlFlow<()> {
        if self.stage < FollowerStage::EnteredEpoch {
            ctx.because(Why::IgnoreStage { from: self.leader, epoch: self.epoch });
            return Continue(());
        }
        self.append(server, ctx, counter, command)?;
        // An observer that does not serve yet learns from `UpToDate` how much it may deliver.
        if self.stage == FollowerStage::Active {
            server.deliver_up_to(ctx, self.index_of(server, counter).unwrap_or(Index(0)));
        }
        Continue(())
    }
}
