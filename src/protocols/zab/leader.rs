//! The leader role, which collects promises for a new epoch, synchronises its followers and then broadcasts
//! transactions.

use super::channel::Channel;
use super::{
    Body, COMMIT, DISCOVER, Durable, Epoch, FollowerInfo, HistoryPosition, Packet, Role, SYNC, Server,
    StepContext, Sync, Timer, Why, Write, Zab, Zxid,
};
use crate::machines::{LogClock, Sessions};
use crate::model::{Command, Entry, Index, NodeId, NodeSet, Op};
use crate::quorum::{Tally, VoteResult};
use std::collections::BTreeMap;
use std::ops::ControlFlow::{self, Break, Continue};

/// The protocol phase that a leader is in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LeaderPhase {
    /// The leader is learning which epochs the servers have promised.
    Discovery,
    /// The leader has chosen an epoch and is collecting promises.
    Promises,
    /// The leader is sending its history to the followers.
    Synchronisation,
    /// The leader is established and broadcasts transactions.
    Broadcast,
}

/// How far the leader has progressed in synchronising one follower or observer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum LearnerStage {
    Connected,
    /// The learner has acknowledged the new epoch.
    AckedEpoch,
    /// The learner was sent the history.
    HistorySent,
    /// The learner has acknowledged the history.
    Synced,
    /// The learner is serving clients.
    Active,
}

/// A connection to a follower or observer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Learner {
    channel: Channel,
    stage: LearnerStage,
    /// The zxid of the last transaction in the history that the learner reported.
    last_zxid: Zxid,
    /// The last index of the history that was sent to the learner.
    sync_end_index: Index,
}

impl Learner {
    /// Creates the state for a follower or observer that has just replied on the connection numbered `session`.
    fn new(session: u32) -> Self {
        let channel = Channel::leader_end(session);
        Self { channel, stage: LearnerStage::Connected, last_zxid: Zxid::default(), sync_end_index: Index(0) }
    }
}

/// The state of a leader. Its methods return `Break` if it gives up and looks for a leader again.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leader {
    /// The leader's epoch, or 0 until it is chosen.
    pub epoch: Epoch,
    /// The leader's current phase.
    pub phase: LeaderPhase,
    /// The highest epoch that a server has promised.
    highest_promised_epoch: Epoch,
    /// The epoch and last zxid of this server's history when it became the leader.
    initial_position: HistoryPosition,
    /// The servers that have reported their last promised epoch.
    epoch_reports: Tally,
    /// The servers that have promised the new epoch.
    promises: Tally,
    /// The servers that have acknowledged the history.
    sync_acks: Tally,
    /// The connection number offered to each server that requested one. It replaces an existing connection only
    /// when the server replies on it, so a late or duplicate request cannot break a connection.
    offered_sessions: BTreeMap<NodeId, u32>,
    learners: BTreeMap<NodeId, Learner>,
    /// The last index up to which each server is known to have the history on disk, in this epoch.
    acked_index: Vec<Index>,
    /// The last log index of the history that the leader had when its epoch began, and the log's hash up to that index.
    initial_history_end: (Index, u64),
    /// The number of connections that the leader has opened.
    session_count: u32,
    /// The servers that the leader has heard from since the last check.
    recently_active: NodeSet,
    /// The IDs of the requests in the leader's history, used to detect retries.
    logged_requests: Sessions,
    /// The clock that generates timestamp transactions for the state machine.
    clock: LogClock,
    last_logged_time: u32,
}

impl Zab {
    /// Becomes a prospective leader (Phase 1).
    pub(super) fn become_leader(&mut self, ctx: &mut StepContext<'_>) {
        ctx.cancel_timer(Timer::Notify);
        ctx.cancel_timer(Timer::Settle);
        ctx.set_timer(Timer::Contact, ctx.config.set.timeout);
        ctx.set_timer(Timer::Tick, ctx.config.set.tick);
        let server = &mut self.server;
        let accepted = server.durable.accepted_epoch;
        let mut leader = Leader {
            epoch: Epoch(0),
            phase: LeaderPhase::Discovery,
            highest_promised_epoch: accepted,
            initial_position: server.durable.summary(),
            epoch_reports: Tally::new(DISCOVER),
            promises: Tally::new(DISCOVER),
            sync_acks: Tally::new(SYNC),
            offered_sessions: BTreeMap::new(),
            learners: BTreeMap::new(),
            acked_index: vec![Index(0); ctx.config.rule.nodes()],
            initial_history_end: (Index(0), 0),
            session_count: 0,
            recently_active: NodeSet::EMPTY,
            logged_requests: Sessions::default(),
            clock: LogClock::default(),
            last_logged_time: 0,
        };
        if ctx.config.flaws.stale_epoch {
            leader.choose_epoch(server, ctx);
        } else {
            leader.count_epoch_report(server, ctx, ctx.me, accepted);
        }
        self.role = Role::Leader(Box::new(leader));
    }
}

impl Leader {
    /// Counts a server's report of its last promised epoch.
    fn count_epoch_report(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        accepted: Epoch,
    ) {
        self.highest_promised_epoch = self.highest_promised_epoch.max(accepted);
        let status = self.epoch_reports.record(&ctx.config.rule, from, true);
        let (weight, threshold) = ctx.config.rule.count(DISCOVER, self.epoch_reports.yes());
        ctx.because(Why::CountInfo { from, accepted, weight, threshold });
        if status == VoteResult::Won {
            self.choose_epoch(server, ctx);
        }
    }

    /// Chooses an epoch higher than all that a quorum has promised.
    fn choose_epoch(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) {
        let epoch = self.highest_promised_epoch.next();
        ctx.because(if ctx.config.flaws.stale_epoch {
            Why::ChooseStale { epoch }
        } else {
            Why::ChooseEpoch { epoch, highest: self.highest_promised_epoch }
        });
        (self.epoch, self.phase) = (epoch, LeaderPhase::Promises);
        ctx.set_timer(Timer::Contact, ctx.config.set.timeout);
        // The epoch is on disk before any other server hears of it, so that it is not proposed again after a
        // crash.
        ctx.persist(&mut server.durable, Write::Promise(epoch));
        for (to, session) in &self.offered_sessions {
            self.send_new_epoch(ctx, *to, *session);
        }
        // The leader's own promise counts once it is on disk: this message waits for the write, like any
        // other.
        self.send_to_self(ctx, Body::AckEpoch { summary: self.initial_position, counts: true });
    }

    /// Sends a message to the leader itself, which is delivered once its earlier writes are on disk.
    fn send_to_self(&self, ctx: &mut StepContext<'_>, body: Body) {
        ctx.send(ctx.me, Packet { epoch: self.epoch, session: 0, number: 0, body });
    }

    /// Offers a connection by sending `NewEpoch`, which requests the follower's promise.
    fn send_new_epoch(&self, ctx: &mut StepContext<'_>, to: NodeId, session: u32) {
        ctx.send(to, Packet { epoch: self.epoch, session, number: 0, body: Body::NewEpoch });
    }

    /// Sends a message to a learner, if the learner is connected.
    fn send_to_learner(&mut self, ctx: &mut StepContext<'_>, to: NodeId, body: Body) {
        if let Some(learner) = self.learners.get_mut(&to) {
            ctx.send(to, learner.channel.next_packet(self.epoch, body));
        }
    }

    /// Connects a follower.
    pub(super) fn on_follower_info(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        info: &FollowerInfo,
    ) -> ControlFlow<()> {
        let (accepted, epoch) = (info.accepted, self.epoch);
        if from.index() >= ctx.config.rule.nodes() || from == ctx.me {
            ctx.because(Why::IgnoreStray { from });
            return Continue(());
        }
        if self.phase > LeaderPhase::Discovery && accepted > epoch {
            // The follower can no longer promise this epoch: only a higher epoch is possible for all.
            ctx.because(Why::Outranked { from, accepted, epoch });
            return Break(());
        }
        self.recently_active.insert(from);
        // The follower may ask again before the answer has reached it.
        let again = self.offered_sessions.contains_key(&from);
        if !again {
            self.session_count += 1;
        }
        let session = *self.offered_sessions.entry(from).or_insert(self.session_count);
        if self.phase == LeaderPhase::Discovery {
            self.count_epoch_report(server, ctx, from, accepted);
        } else {
            ctx.because(if again { Why::AskAgain { from, epoch } } else { Why::Connect { from, epoch } });
            self.send_new_epoch(ctx, from, session);
        }
        Continue(())
    }

    /// Handles a packet from the leader itself or from a learner, followed by any buffered packets that are now in
    /// order.
    pub(super) fn on_packet(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        packet: Packet,
    ) {
        let Packet { epoch, session, number, body } = packet;
        if epoch == self.epoch && from == ctx.me {
            self.on_learner_message(server, ctx, from, body);
            return;
        }
        if epoch == self.epoch && self.offered_sessions.get(&from) == Some(&session) {
            self.offered_sessions.remove(&from);
            self.learners.insert(from, Learner::new(session));
        }
        let learner = self.learners.get_mut(&from);
        let Some(learner) = learner.filter(|it| epoch == self.epoch && it.channel.session == session) else {
            ctx.because(Why::IgnoreConnection { from, epoch, session });
            return;
        };
        let Continue(mut next) = learner.channel.receive(ctx, from, number, body) else {
            self.learners.remove(&from);
            return;
        };
        if next.is_some() {
            // Only in-order messages count as contact, because buffered messages suggest a broken connection.
            self.recently_active.insert(from);
        }
        while let Some(body) = next {
            self.on_learner_message(server, ctx, from, body);
            next = self.learners.get_mut(&from).and_then(|learner| learner.channel.next_buffered());
        }
    }

    fn on_learner_message(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        body: Body,
    ) {
        match body {
            Body::AckEpoch { summary, counts } => self.on_ack_epoch(server, ctx, from, summary, counts),
            Body::AckNewLeader => self.on_ack_new_leader(server, ctx, from),
            Body::Ack { counter } => self.on_ack(server, ctx, from, counter),
            Body::Request(command) => self.propose_request(server, ctx, Some(from), command),
            Body::Pong => ctx.because(Why::HearPong { from }),
            Body::NewEpoch
            | Body::Sync(_)
            | Body::NewLeader
            | Body::UpToDate { .. }
            | Body::Propose { .. }
            | Body::Commit { .. }
            | Body::Inform { .. }
            | Body::Ping => ctx.because(Why::IgnoreStray { from }),
        }
    }

    /// Counts a promise (phase 1). A server that had already promised this epoch may join, but does not count
    /// towards the quorum.
    fn on_ack_epoch(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        summary: HistoryPosition,
        counts: bool,
    ) {
        let (epoch, HistoryPosition { epoch: current, last }) = (self.epoch, summary);
        let gathering = self.phase == LeaderPhase::Promises;
        if gathering && summary > self.initial_position {
            // The epoch should begin with the other, better history. The next election will elect a server
            // that has it.
            ctx.because(Why::Ahead { from, current, epoch: last.epoch, counter: last.counter });
            self.learners.remove(&from);
            return;
        }
        if let Some(learner) = self.learners.get_mut(&from) {
            (learner.stage, learner.last_zxid) = (LearnerStage::AckedEpoch, last);
        }
        if gathering && (counts || ctx.config.flaws.stale_epoch) {
            let status = self.promises.record(&ctx.config.rule, from, true);
            let (weight, threshold) = ctx.config.rule.count(DISCOVER, self.promises.yes());
            ctx.because(Why::CountPromise { from, epoch, weight, threshold });
            if status == VoteResult::Won {
                self.begin_sync(server, ctx);
            }
            return;
        }
        ctx.because(if gathering {
            Why::NotAPromise { from, epoch }
        } else {
            Why::LateLearner { from, epoch }
        });
        self.sync_learner(server, ctx, from);
    }

    /// Phase 2: enters the epoch, because a quorum has promised it and no server of the quorum has a better
    /// history.
    fn begin_sync(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) {
        let (epoch, Zxid { epoch: of, counter }) = (self.epoch, server.durable.last());
        ctx.because(Why::BeginSync { epoch, of, counter });
        self.phase = LeaderPhase::Synchronisation;
        let end = server.durable.log.last_index();
        self.initial_history_end = (end, server.durable.log.chain(end).unwrap_or(0));
        ctx.set_timer(Timer::Contact, ctx.config.set.timeout);
        ctx.persist(&mut server.durable, Write::Enter(epoch));
        self.send_to_self(ctx, Body::AckNewLeader);
        for to in self.learners_at_or_past(LearnerStage::Connected) {
            self.sync_learner(server, ctx, to);
        }
    }

    /// Returns the followers and observers that have reached at least the synchronisation stage `step`, in ID order.
    fn learners_at_or_past(&self, step: LearnerStage) -> impl Iterator<Item = NodeId> + use<> {
        let learners = self.learners.iter().filter(|(_, learner)| learner.stage >= step);
        learners.map(|(node, _)| *node).collect::<NodeSet>().iter()
    }

    /// Synchronises a learner's history with the leader's, if the learner has acknowledged the epoch. An observer
    /// receives only committed transactions.
    fn sync_learner(&mut self, server: &Server, ctx: &mut StepContext<'_>, to: NodeId) {
        let (durable, observes) = (&server.durable, ctx.config.is_observer(to));
        let earliest_phase = if observes { LeaderPhase::Broadcast } else { LeaderPhase::Synchronisation };
        let learner = self.learners.get_mut(&to).filter(|learner| learner.stage == LearnerStage::AckedEpoch);
        let Some(learner) = learner.filter(|_| self.phase >= earliest_phase) else { return };
        let end = if observes { server.commit_index } else { durable.log.last_index() };
        (learner.stage, learner.sync_end_index) = (LearnerStage::HistorySent, end);
        let from = learner.last_zxid;
        if ctx.config.flaws.skips_sync {
            ctx.because(Why::SkipSync { to, epoch: self.epoch });
        } else {
            let sync = build_sync_message(durable, from, end);
            let Zxid { epoch: of, counter } = from;
            ctx.because(if sync.snapshot.is_some() {
                Why::SendSnapshot { to, of, counter }
            } else if sync.keep < from {
                Why::SendTruncate { to, of, counter, keep: sync.keep.counter }
            } else {
                Why::SendDifference { to, of, counter, count: sync.entries.len() as u32 }
            });
            self.send_to_learner(ctx, to, Body::Sync(sync.into()));
        }
        self.send_to_learner(ctx, to, Body::NewLeader);
    }

    /// Phase 2: counts a server that has the history on disk.
    fn on_ack_new_leader(&mut self, server: &mut Server, ctx: &mut StepContext<'_>, from: NodeId) {
        let synced_index = if from == ctx.me {
            self.initial_history_end.0
        } else {
            let learner =
                self.learners.get_mut(&from).filter(|learner| learner.stage == LearnerStage::HistorySent);
            let Some(learner) = learner else {
                ctx.because(Why::IgnoreStray { from });
                return;
            };
            learner.stage = LearnerStage::Synced;
            learner.sync_end_index
        };
        self.record_ack(from, synced_index);
        let status = self.sync_acks.record(&ctx.config.rule, from, true);
        let (weight, threshold) = ctx.config.rule.count(SYNC, self.sync_acks.yes());
        ctx.because(Why::CountHistory { from, epoch: self.epoch, weight, threshold });
        if self.phase == LeaderPhase::Broadcast {
            self.activate_learner(server, ctx, from);
            self.maybe_commit(server, ctx);
        } else if status == VoteResult::Won {
            self.begin_broadcast(server, ctx);
        }
    }

    /// Starts the broadcast phase once a quorum has the history. The whole history is committed and delivered
    /// before any new proposal (Primary Integrity).
    fn begin_broadcast(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) {
        let (weight, threshold) = ctx.config.rule.count(SYNC, self.sync_acks.yes());
        ctx.because(Why::Establish { epoch: self.epoch, weight, threshold });
        self.phase = LeaderPhase::Broadcast;
        self.recently_active = self.recently_active.or(self.sync_acks.yes());
        self.logged_requests =
            server.machine.sessions().and_logged(&server.durable.log, server.commit_index + 1);
        ctx.set_timer(Timer::Contact, ctx.config.set.timeout);
        server.deliver_up_to(ctx, self.initial_history_end.0);
        for learner in self.learners_at_or_past(LearnerStage::Connected) {
            self.activate_learner(server, ctx, learner);
            self.sync_learner(server, ctx, learner);
        }
    }

    /// Tells a learner to start serving clients, if it has acknowledged the history.
    fn activate_learner(&mut self, server: &Server, ctx: &mut StepContext<'_>, to: NodeId) {
        if let Some(learner) =
            self.learners.get_mut(&to).filter(|learner| learner.stage == LearnerStage::Synced)
        {
            learner.stage = LearnerStage::Active;
            ctx.because(Why::Activate { to, epoch: self.epoch });
            let commit = server.durable.zxid(server.commit_index).unwrap_or_default();
            self.send_to_learner(ctx, to, Body::UpToDate { commit });
        }
    }

    /// Proposes a client request as the next transaction. A follower may have forwarded the request.
    pub(super) fn propose_request(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        of: Option<NodeId>,
        command: Command,
    ) {
        let request = command.request;
        let (client, seq) = (u32::from(request.client.0) + 1, request.seq);
        if self.phase != LeaderPhase::Broadcast {
            ctx.because(Why::NotEstablished { client, seq });
            return;
        }
        if !self.logged_requests.insert(request) {
            // The server that the client has asked answers when it delivers the transaction.
            ctx.because(Why::AwaitRetry { client, seq });
            return;
        }
        // Log the time before a command that depends on it, so that all servers apply both in the same order.
        if let Some(stamp) = self.clock.stamp(&server.machine, command.op, ctx.now)
            && let Op::Clock { at } = stamp.op
            && at > self.last_logged_time
        {
            self.last_logged_time = at;
            self.propose(server, ctx, stamp);
        }
        let counter = self.propose(server, ctx, command);
        ctx.because(match of {
            Some(from) => Why::ProposeFor { from, client, seq, counter },
            None => Why::Propose { client, seq, epoch: self.epoch, counter },
        });
    }

    /// Sends a transaction to all followers that have been sent the history (phase 3). Returns its zxid counter.
    fn propose(&mut self, server: &mut Server, ctx: &mut StepContext<'_>, command: Command) -> u32 {
        let (start, _) = self.initial_history_end;
        let counter = server.durable.log.last_index() + 1 - start;
        for to in
            self.learners_at_or_past(LearnerStage::HistorySent).filter(|to| !ctx.config.is_observer(*to))
        {
            self.send_to_learner(ctx, to, Body::Propose { counter, command });
        }
        // The leader writes to its own disk at the same time as the followers.
        ctx.persist(&mut server.durable, Write::Append(Entry { term: self.epoch, command }));
        self.send_to_self(ctx, Body::Ack { counter });
        counter
    }

    /// Phase 3: counts a server that has a transaction, and all earlier ones, on disk.
    fn on_ack(&mut self, server: &mut Server, ctx: &mut StepContext<'_>, from: NodeId, counter: u32) {
        let (start, _) = self.initial_history_end;
        match start.checked_add(counter) {
            Some(index) if self.is_established() && index <= server.durable.log.last_index() => {
                ctx.because(Why::CountAck { from, epoch: self.epoch, counter });
                self.record_ack(from, index);
                self.maybe_commit(server, ctx);
            }
            Some(_) | None => ctx.because(Why::IgnoreStray { from }),
        }
    }

    /// Commits the transactions that a quorum has on disk.
    fn maybe_commit(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) {
        let (before, last) = (server.commit_index, server.durable.log.last_index());
        let index = ctx.config.rule.quorum_value(COMMIT, &self.acked_index).min(last);
        if !self.is_established() || index <= before {
            return;
        }
        let (epoch, counter) = (self.epoch, index.since(self.initial_history_end.0));
        let threshold = ctx.config.rule.supporting_weight(COMMIT, &self.acked_index, index);
        ctx.because(if index == last {
            Why::Commit { epoch, counter, threshold }
        } else {
            Why::CommitSome { epoch, counter, threshold }
        });
        for to in self.learners_at_or_past(LearnerStage::HistorySent) {
            if ctx.config.is_observer(to) {
                // An observer gets them as soon as the history was sent to it, because they may be compacted
                // away later.
                self.inform_observer(server, ctx, to, before, index);
            } else if self.learners[&to].stage == LearnerStage::Active {
                self.send_to_learner(ctx, to, Body::Commit { counter });
            }
        }
        server.deliver_up_to(ctx, index);
    }

    /// Sends an observer the committed transactions after index `after`, up to and including `last`.
    fn inform_observer(
        &mut self,
        server: &Server,
        ctx: &mut StepContext<'_>,
        to: NodeId,
        after: Index,
        last: Index,
    ) {
        for index in (after + 1).through(last) {
            let Some(Entry { command, .. }) = server.durable.log.get(index).copied() else { break };
            let counter = index.since(self.initial_history_end.0);
            self.send_to_learner(ctx, to, Body::Inform { counter, command });
        }
    }

    pub(super) fn on_tick(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) {
        ctx.because(Why::SendPings { epoch: self.epoch });
        ctx.set_timer(Timer::Tick, ctx.config.set.tick);
        for to in self.learners_at_or_past(LearnerStage::AckedEpoch) {
            self.send_to_learner(ctx, to, Body::Ping);
        }
        // If the weights were changed manually, the acknowledgements may now be sufficient.
        self.maybe_commit(server, ctx);
        server.maybe_compact(ctx);
    }

    /// Continues to lead if the leader still hears from a quorum.
    pub(super) fn on_contact_timer(&mut self, ctx: &mut StepContext<'_>) -> ControlFlow<()> {
        if self.phase != LeaderPhase::Broadcast {
            ctx.because(Why::GiveUpEarly {});
            return Break(());
        }
        let heard = std::mem::take(&mut self.recently_active).or(NodeSet::only(ctx.me));
        let (epoch, (weight, threshold)) = (self.epoch, ctx.config.rule.count(COMMIT, heard));
        if !ctx.config.rule.is_quorum(COMMIT, heard) {
            ctx.because(Why::GiveUp { epoch, weight, threshold });
            return Break(());
        }
        ctx.because(Why::KeepLeading { epoch, weight, threshold });
        ctx.set_timer(Timer::Contact, ctx.config.set.timeout);
        self.learners.retain(|node, _| heard.contains(*node));
        Continue(())
    }

    fn record_ack(&mut self, node: NodeId, index: Index) {
        if let Some(acked) = self.acked_index.get_mut(node.index()) {
            *acked = index.max(*acked);
        }
    }

    /// Returns whether a quorum has acknowledged the leader's history, so that it may broadcast transactions.
    pub(super) fn is_established(&self) -> bool {
        self.phase == LeaderPhase::Broadcast
    }

    /// The phase for which the leader needs a quorum now, and the servers that have answered.
    pub(super) fn quorum_progress(&self, durable: &Durable, commit: Index) -> Option<(usize, NodeSet)> {
        match self.phase {
            LeaderPhase::Discovery => Some((DISCOVER, self.epoch_reports.yes())),
            LeaderPhase::Promises => Some((DISCOVER, self.promises.yes())),
            LeaderPhase::Synchronisation => Some((SYNC, self.sync_acks.yes())),
            LeaderPhase::Broadcast => (commit < durable.log.last_index()).then(|| {
                let holds = |(place, acked): (usize, &Index)| (*acked > commit).then(|| NodeId::at(place));
                (COMMIT, self.acked_index.iter().enumerate().filter_map(holds).collect())
            }),
        }
    }

    /// Returns whether the transaction with this zxid counter still needs a quorum.
    pub(super) fn awaits_quorum(&self, counter: u32, commit: Index) -> bool {
        self.is_established()
            && self.initial_history_end.0.checked_add(counter).is_some_and(|index| index > commit)
    }

    /// Returns the connected servers, and the subset that is serving clients.
    pub(super) fn connected_and_active(&self) -> (NodeSet, NodeSet) {
        let active = self.learners.iter().filter(|(_, learner)| learner.stage == LearnerStage::Active);
        let connected = self.learners.keys().chain(self.offered_sessions.keys());
        (connected.copied().collect(), active.map(|(node, _)| *node).collect())
    }

    #[cfg(test)]
    pub(super) fn assert_invariants(&self, durable: &Durable, commit: Index) {
        if self.phase == LeaderPhase::Discovery {
            return;
        }
        assert_eq!(durable.accepted_epoch, self.epoch, "leads an epoch that it has not promised");
        assert!(self.acked_index.iter().all(|acked| *acked <= durable.log.last_index()));
        if self.phase < LeaderPhase::Synchronisation {
            return;
        }
        assert_eq!(durable.current_epoch, self.epoch, "leads an epoch that it has not entered");
        let (end, chain) = self.initial_history_end;
        assert!(!durable.log.lacks(end, chain), "its epoch does not begin with the history it had");
        if self.phase == LeaderPhase::Broadcast {
            assert!(commit >= end, "proposes before the history is delivered");
        } else {
            assert_eq!(end, durable.log.last_index(), "adds to the history before it is established");
        }
    }
}

/// Builds the DIFF, TRUNC or SNAP message that makes a history ending at `last` match the leader's history up to `end`.
fn build_sync_message(durable: &Durable, last: Zxid, end: Index) -> Sync {
    let base = durable.log.base();
    if let Some(index) = durable.index_of(last).filter(|index| *index <= end) {
        let entries = durable.log.iter_from(index + 1).take((end - index) as usize).copied().collect();
        return Sync { from: last, snapshot: None, keep: last, entries };
    }
    // The last place up to which both may be equal: the other history has no transaction of a later epoch.
    let shared = durable.last_index_up_to_epoch(last.epoch).min(end);
    let seen = shared > base.index || base.index == Index(0) || base.term <= last.epoch;
    match durable.zxid(shared).filter(|keep| seen && *keep < last) {
        Some(keep) => {
            let entries = durable.log.iter_from(shared + 1).take((end - shared) as usize).copied().collect();
            Sync { from: last, snapshot: None, keep, entries }
        }
        None => {
            let count = end.since(base.index) as usize;
            let entries = durable.log.iter_from(base.index + 1).take(count).copied().collect();
            let keep = durable.zxid(base.index).unwrap_or_default();
            Sync { from: last, snapshot: durable.snapshot.clone(), keep, entries }
        }
    }
}
