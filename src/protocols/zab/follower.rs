//! The follower and observer roles, which promise an epoch, adopt the leader's history and then accept its
//! transactions.

use super::channel::Channel;
use super::{Body, Epoch, FollowerInfo, Packet, Role, Server, Sync, Timer, Turn, Why, Write, Zab, Zxid};
use crate::model::{Command, Durable as _, Entry, Index, NodeId};
use std::ops::ControlFlow::{self, Break, Continue};

/// How far a follower has progressed in joining its leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stage {
    /// The follower has requested a connection.
    Connecting,
    /// The follower has promised the leader's epoch, now or earlier.
    Promised,
    /// The follower has received the leader's history.
    Handed,
    /// The follower has entered the leader's epoch.
    Entered,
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
    pub stage: Stage,
    /// The connection, once the leader has opened it.
    pub(super) channel: Option<Channel>,
    /// The writes that were acknowledged but not yet persisted. Empty unless the `acks-before-durable` flaw is enabled.
    late: Vec<Write>,
}

impl Zab {
    pub(super) fn become_follower(&mut self, turn: &mut Turn<'_>, leader: NodeId) {
        turn.cancel_timer(Timer::Notify);
        turn.cancel_timer(Timer::Settle);
        turn.set_timer(Timer::Contact, turn.config.set.timeout);
        let (epoch, stage, late) = (Epoch(0), Stage::Connecting, Vec::new());
        let follower = Follower { leader, epoch, stage, channel: None, late };
        follower.connect(&self.server, turn);
        self.role = Role::Follower(follower);
    }
}

impl Follower {
    /// Asks for a connection. This is repeated until the leader answers, as it may not have begun to lead
    /// yet.
    fn connect(&self, server: &Server, turn: &mut Turn<'_>) {
        turn.set_timer(Timer::Tick, turn.config.set.tick);
        turn.send(self.leader, FollowerInfo { accepted: server.durable.accepted_epoch });
    }

    pub(super) fn on_tick(&self, server: &Server, turn: &mut Turn<'_>) {
        if self.stage == Stage::Connecting {
            turn.because(Why::ConnectAgain { leader: self.leader });
            self.connect(server, turn);
        } else {
            turn.because(Why::IgnoreTimer {});
        }
    }

    /// Handles a packet from the leader, followed by any buffered packets that are now in order.
    pub(super) fn on_packet(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        from: NodeId,
        packet: Packet,
    ) -> ControlFlow<()> {
        let Packet { epoch, session, number, body } = packet;
        if from != self.leader {
            turn.because(Why::IgnoreStray { from });
            return Continue(());
        }
        let mut next = match &mut self.channel {
            None if matches!(body, Body::NewEpoch) => {
                (self.channel, self.epoch) = (Some(Channel::answering(session)), epoch);
                turn.cancel_timer(Timer::Tick);
                Some(body)
            }
            Some(channel) if (channel.session, self.epoch) == (session, epoch) => {
                channel.take(turn, from, number, body)?
            }
            None | Some(_) => {
                turn.because(Why::IgnoreConnection { from, epoch, session });
                None
            }
        };
        if next.is_some() {
            turn.set_timer(Timer::Contact, turn.config.set.timeout);
            server.maybe_compact(turn);
        }
        while let Some(body) = next {
            self.on_body(server, turn, body)?;
            next = self.channel.as_mut().and_then(Channel::next);
        }
        Continue(())
    }

    fn on_body(&mut self, server: &mut Server, turn: &mut Turn<'_>, body: Body) -> ControlFlow<()> {
        let leader = self.leader;
        match body {
            Body::NewEpoch => return self.on_new_epoch(server, turn),
            Body::Sync(sync) => return self.on_sync(server, turn, &sync),
            Body::NewLeader => self.on_new_leader(server, turn),
            Body::UpToDate { commit } => self.on_up_to_date(server, turn, commit),
            Body::Propose { counter, command } => return self.on_propose(server, turn, counter, command),
            Body::Commit { counter } => return self.on_commit(server, turn, counter),
            Body::Inform { counter, command } => return self.on_inform(server, turn, counter, command),
            Body::Ping => {
                turn.because(Why::HearPing { leader });
                self.say(turn, Body::Pong);
            }
            Body::AckEpoch { .. } | Body::AckNewLeader | Body::Ack { .. } | Body::Request(_) | Body::Pong => {
                turn.because(Why::IgnoreStray { from: leader });
            }
        }
        Continue(())
    }

    /// Sends a message to the leader, if the connection is open.
    pub(super) fn say(&mut self, turn: &mut Turn<'_>, body: Body) {
        if let Some(channel) = &mut self.channel {
            turn.send(self.leader, channel.packet(self.epoch, body));
        }
    }

    /// Phase 1: promises the epoch. If this server had promised the epoch before, the new answer does not
    /// count as a promise: the first promise may have gone to another leader, and must not count for two.
    fn on_new_epoch(&mut self, server: &mut Server, turn: &mut Turn<'_>) -> ControlFlow<()> {
        let Self { leader, epoch, .. } = *self;
        let accepted = server.durable.accepted_epoch;
        if epoch < accepted {
            turn.because(Why::RefuseOldEpoch { leader, epoch, accepted });
            return Break(());
        }
        let (summary, counts) = (server.durable.summary(), epoch > accepted);
        if counts {
            turn.because(Why::Promise { leader, epoch, before: accepted });
            turn.persist(&mut server.durable, Write::Promise(epoch));
        } else {
            turn.because(Why::HavePromised { leader, epoch });
        }
        self.stage = Stage::Promised;
        self.say(turn, Body::AckEpoch { summary, counts });
        Continue(())
    }

    /// Updates the local history to match the leader's (phase 2).
    fn on_sync(&mut self, server: &mut Server, turn: &mut Turn<'_>, sync: &Sync) -> ControlFlow<()> {
        let (leader, Sync { from, snapshot, keep, entries }) = (self.leader, sync);
        let last = server.durable.last();
        if self.stage != Stage::Promised || last != *from {
            turn.because(Why::RefuseSync { leader, epoch: last.epoch, counter: last.counter });
            return Break(());
        }
        if let Some(snapshot) = snapshot {
            let (epoch, counter) = (snapshot.base.term, snapshot.counter);
            turn.because(Why::TakeSnapshot { leader, epoch, counter });
            self.keep(server, turn, Write::Restore(snapshot.clone()));
            server.commit = snapshot.base.index;
            server.machine = (*snapshot.machine).clone();
        } else if keep < from {
            let Zxid { epoch, counter } = *keep;
            let Some(index) = server.durable.index_of(*keep) else {
                turn.because(Why::CannotTruncate { leader, epoch, counter });
                // The leader has none of the later transactions. Without them, the next attempt goes further back.
                let shorter = server.durable.last_not_above(epoch);
                if (server.commit..server.durable.log.last_index()).contains(&shorter) {
                    turn.persist(&mut server.durable, Write::Truncate(shorter));
                }
                return Break(());
            };
            let gone = server.durable.log.last_index() - index;
            turn.because(Why::Truncate { leader, epoch, counter, gone });
            if index < server.commit {
                turn.because(Why::LoseDelivered { leader, index: index + 1, commit: server.commit });
                server.commit = index;
            }
            self.keep(server, turn, Write::Truncate(index));
        }
        let count = entries.len() as u32;
        if count > 0 {
            self.keep(server, turn, Write::Extend(entries.clone()));
        }
        let Zxid { epoch, counter } = server.durable.last();
        turn.because(Why::TakeHistory { leader, count, epoch, counter });
        self.stage = Stage::Handed;
        Continue(())
    }

    /// Persists part of the leader's history. The `acks-before-durable` flaw defers the write until the next
    /// transaction arrives.
    fn keep(&mut self, server: &mut Server, turn: &mut Turn<'_>, write: Write) {
        if turn.config.flaws.acks_before_durable {
            server.durable.apply(&write);
            self.late.push(write);
        } else {
            turn.persist(&mut server.durable, write);
        }
    }

    /// Persists the writes that the `acks-before-durable` flaw deferred.
    pub(super) fn write_late(&mut self, server: &Server, turn: &mut Turn<'_>) {
        if !self.late.is_empty() {
            // The node's own copy already contains these writes.
            let mut copy = server.durable.clone();
            self.late.drain(..).for_each(|write| turn.persist(&mut copy, write));
        }
    }

    /// Handles NEWLEADER (phase 2) by persisting the leader's epoch as the current epoch and acknowledging the
    /// synchronised history.
    fn on_new_leader(&mut self, server: &mut Server, turn: &mut Turn<'_>) {
        let Self { leader, epoch, stage, .. } = *self;
        let unhanded = turn.config.flaws.skips_sync && stage == Stage::Promised;
        if stage != Stage::Handed && !unhanded {
            turn.because(Why::IgnoreStage { from: leader, epoch });
            return;
        }
        let Zxid { epoch: of, counter } = server.durable.last();
        turn.because(if !self.late.is_empty() {
            Why::EnterEarly { leader, epoch, of, counter }
        } else if unhanded {
            Why::EnterUnsynced { leader, epoch, of, counter }
        } else {
            Why::EnterEpoch { leader, epoch, of, counter }
        });
        turn.persist(&mut server.durable, Write::Enter(epoch));
        self.stage = Stage::Entered;
        self.say(turn, Body::AckNewLeader);
    }

    fn on_up_to_date(&mut self, server: &mut Server, turn: &mut Turn<'_>, commit: Zxid) {
        let Self { leader, epoch, .. } = *self;
        if self.stage != Stage::Entered {
            turn.because(Why::IgnoreStage { from: leader, epoch });
            return;
        }
        turn.because(Why::ServeEpoch { leader, epoch, of: commit.epoch, counter: commit.counter });
        self.stage = Stage::Active;
        // With these flaws the follower may lack the named transaction. Then it uses its own history.
        let unsynced = turn.config.flaws.skips_sync || turn.config.flaws.unordered_channels;
        let index = match server.durable.index_of(commit) {
            None if unsynced => server.durable.last_not_above(commit.epoch),
            known => known.unwrap_or(Index(0)),
        };
        server.deliver_up_to(turn, index);
    }

    /// Returns the log index of the transaction with the zxid counter `counter` in the leader's epoch.
    fn index_of(&self, server: &Server, counter: u32) -> Option<Index> {
        server.durable.before(self.epoch)?.checked_add(counter)
    }

    /// Appends and acknowledges the next transaction of the current epoch (phase 3, invariants 1 and 2 of §VI-B).
    fn on_propose(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        counter: u32,
        command: Command,
    ) -> ControlFlow<()> {
        if self.stage < Stage::Entered || server.durable.current_epoch != self.epoch {
            turn.because(Why::IgnoreStage { from: self.leader, epoch: self.epoch });
            return Continue(());
        }
        self.append(server, turn, counter, command)?;
        self.say(turn, Body::Ack { counter });
        Continue(())
    }

    /// Adds a transaction to the history, unless it is already there. Returns `Break` if earlier ones are
    /// missing.
    fn append(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        counter: u32,
        command: Command,
    ) -> ControlFlow<()> {
        let Self { leader, epoch, .. } = *self;
        let next = server.durable.log.last_index() + 1;
        match self.index_of(server, counter) {
            Some(index) if index == next => turn.because(if server.observer {
                Why::TakeInformed { leader, epoch, counter }
            } else {
                Why::Accept { leader, epoch, counter }
            }),
            Some(index) if index < next => {
                turn.because(Why::HaveAlready { leader, epoch, counter });
                return Continue(());
            }
            Some(_) if turn.config.flaws.unordered_channels => {
                turn.because(Why::AcceptHole { leader, epoch, counter });
            }
            Some(_) | None => {
                turn.because(Why::RefuseHole { leader, epoch, counter });
                return Break(());
            }
        }
        self.write_late(server, turn);
        turn.persist(&mut server.durable, Write::Append(Entry { term: epoch, command }));
        Continue(())
    }

    fn on_commit(&mut self, server: &mut Server, turn: &mut Turn<'_>, counter: u32) -> ControlFlow<()> {
        let Self { leader, epoch, .. } = *self;
        if self.stage != Stage::Active {
            turn.because(Why::IgnoreStage { from: leader, epoch });
            return Continue(());
        }
        let index = self.index_of(server, counter).unwrap_or(Index(0));
        if index > server.durable.log.last_index() && !turn.config.flaws.unordered_channels {
            // The transaction was proposed while this server had no weight.
            turn.because(Why::RefuseHole { leader, epoch, counter });
            return Break(());
        }
        turn.because(Why::LearnCommit { leader, epoch, counter });
        server.deliver_up_to(turn, index);
        Continue(())
    }

    fn on_inform(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        counter: u32,
        command: Command,
    ) -> ControlFlow<()> {
        if self.stage < Stage::Entered {
            turn.because(Why::IgnoreStage { from: self.leader, epoch: self.epoch });
            return Continue(());
        }
        self.append(server, turn, counter, command)?;
        // An observer that does not serve yet learns from `UpToDate` how much it may deliver.
        if self.stage == Stage::Active {
            server.deliver_up_to(turn, self.index_of(server, counter).unwrap_or(Index(0)));
        }
        Continue(())
    }
}
