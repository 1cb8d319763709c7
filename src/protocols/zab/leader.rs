//! The leader role, which collects promises for a new epoch, synchronises its followers and then broadcasts
//! transactions.

use super::channel::Channel;
use super::{
    Body, COMMIT, DISCOVER, Durable, Epoch, FollowerInfo, Packet, Role, SYNC, Server, Summary, Sync, Timer,
    Turn, Why, Write, Zab, Zxid,
};
use crate::machines::{LogClock, Sessions};
use crate::model::{Command, Entry, Index, NodeId, NodeSet, Op};
use crate::quorum::{Standing, Tally};
use std::collections::BTreeMap;
use std::ops::ControlFlow::{self, Break, Continue};

/// The protocol phase that a leader is in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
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
enum Step {
    /// The learner has connected.
    Connected,
    /// The learner has acknowledged the new epoch.
    Answered,
    /// The learner was sent the history.
    Handed,
    /// The learner has acknowledged the history.
    Synced,
    /// The learner is serving clients.
    Active,
}

/// A connection to a follower or observer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Learner {
    channel: Channel,
    step: Step,
    /// The zxid of the last transaction in the history that the learner reported.
    last: Zxid,
    /// The last index of the history that was sent to the learner.
    handed: Index,
}

impl Learner {
    /// Creates the state for a follower or observer that has just replied on the connection numbered `session`.
    fn new(session: u32) -> Self {
        let channel = Channel::asking(session);
        Self { channel, step: Step::Connected, last: Zxid::default(), handed: Index(0) }
    }
}

/// The state of a leader. Its methods return `Break` if it gives up and looks for a leader again.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leader {
    /// The leader's epoch, or 0 until it is chosen.
    pub epoch: Epoch,
    /// The leader's current phase.
    pub phase: Phase,
    /// The highest epoch that a server has promised.
    highest: Epoch,
    /// The epoch and last zxid of this server's history when it became the leader.
    summary: Summary,
    /// The servers that have reported their last promised epoch.
    infos: Tally,
    /// The servers that have promised the new epoch.
    promises: Tally,
    /// The servers that have acknowledged the history.
    histories: Tally,
    /// The connection number offered to each server that requested one. It replaces an existing connection only
    /// when the server replies on it, so a late or duplicate request cannot break a connection.
    offered: BTreeMap<NodeId, u32>,
    learners: BTreeMap<NodeId, Learner>,
    /// The last index up to which each server is known to have the history on disk, in this epoch.
    acked: Vec<Index>,
    /// The last log index of the history that the leader had when its epoch began, and the log's hash up to that index.
    initial: (Index, u64),
    /// The number of connections that the leader has opened.
    sessions: u32,
    /// The servers that the leader has heard from since the last check.
    heard: NodeSet,
    /// The IDs of the requests in the leader's history, used to detect retries.
    logged: Sessions,
    /// The clock that generates timestamp transactions for the state machine.
    clock: LogClock,
    stamped: u32,
}

impl Zab {
    /// Becomes a prospective leader (Phase 1).
    pub(super) fn become_leader(&mut self, turn: &mut Turn<'_>) {
        turn.cancel_timer(Timer::Notify);
        turn.cancel_timer(Timer::Settle);
        turn.set_timer(Timer::Contact, turn.config.set.timeout);
        turn.set_timer(Timer::Tick, turn.config.set.tick);
        let server = &mut self.server;
        let accepted = server.durable.accepted_epoch;
        let mut leader = Leader {
            epoch: Epoch(0),
            phase: Phase::Discovery,
            highest: accepted,
            summary: server.durable.summary(),
            infos: Tally::new(DISCOVER),
            promises: Tally::new(DISCOVER),
            histories: Tally::new(SYNC),
            offered: BTreeMap::new(),
            learners: BTreeMap::new(),
            acked: vec![Index(0); turn.config.rule.nodes()],
            initial: (Index(0), 0),
            sessions: 0,
            heard: NodeSet::EMPTY,
            logged: Sessions::default(),
            clock: LogClock::default(),
            stamped: 0,
        };
        if turn.config.flaws.stale_epoch {
            leader.choose_epoch(server, turn);
        } else {
            leader.count_info(server, turn, turn.me, accepted);
        }
        self.role = Role::Leader(Box::new(leader));
    }
}

impl Leader {
    /// Counts a server's report of its last promised epoch.
    fn count_info(&mut self, server: &mut Server, turn: &mut Turn<'_>, from: NodeId, accepted: Epoch) {
        self.highest = self.highest.max(accepted);
        let standing = self.infos.record(&turn.config.rule, from, true);
        let (weight, threshold) = turn.config.rule.count(DISCOVER, self.infos.yes());
        turn.because(Why::CountInfo { from, accepted, weight, threshold });
        if standing == Standing::Won {
            self.choose_epoch(server, turn);
        }
    }

    /// Chooses an epoch higher than all that a quorum has promised.
    fn choose_epoch(&mut self, server: &mut Server, turn: &mut Turn<'_>) {
        let epoch = self.highest.next();
        turn.because(if turn.config.flaws.stale_epoch {
            Why::ChooseStale { epoch }
        } else {
            Why::ChooseEpoch { epoch, highest: self.highest }
        });
        (self.epoch, self.phase) = (epoch, Phase::Promises);
        turn.set_timer(Timer::Contact, turn.config.set.timeout);
        // The epoch is on disk before any other server hears of it, so that it is not proposed again after a
        // crash.
        turn.persist(&mut server.durable, Write::Promise(epoch));
        for (to, session) in &self.offered {
            self.ask(turn, *to, *session);
        }
        // The leader's own promise counts once it is on disk: this message waits for the write, like any
        // other.
        self.tell_self(turn, Body::AckEpoch { summary: self.summary, counts: true });
    }

    /// Sends a message to the leader itself, which is delivered once its earlier writes are on disk.
    fn tell_self(&self, turn: &mut Turn<'_>, body: Body) {
        turn.send(turn.me, Packet { epoch: self.epoch, session: 0, number: 0, body });
    }

    /// Offers a connection by sending `NewEpoch`, which requests the follower's promise.
    fn ask(&self, turn: &mut Turn<'_>, to: NodeId, session: u32) {
        turn.send(to, Packet { epoch: self.epoch, session, number: 0, body: Body::NewEpoch });
    }

    /// Sends a message to a learner, if the learner is connected.
    fn say(&mut self, turn: &mut Turn<'_>, to: NodeId, body: Body) {
        if let Some(learner) = self.learners.get_mut(&to) {
            turn.send(to, learner.channel.packet(self.epoch, body));
        }
    }

    /// Connects a follower.
    pub(super) fn on_follower_info(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        from: NodeId,
        info: &FollowerInfo,
    ) -> ControlFlow<()> {
        let (accepted, epoch) = (info.accepted, self.epoch);
        if from.index() >= turn.config.rule.nodes() || from == turn.me {
            turn.because(Why::IgnoreStray { from });
            return Continue(());
        }
        if self.phase > Phase::Discovery && accepted > epoch {
            // The follower can no longer promise this epoch: only a higher epoch is possible for all.
            turn.because(Why::Outranked { from, accepted, epoch });
            return Break(());
        }
        self.heard.insert(from);
        // The follower may ask again before the answer has reached it.
        let again = self.offered.contains_key(&from);
        if !again {
            self.sessions += 1;
        }
        let session = *self.offered.entry(from).or_insert(self.sessions);
        if self.phase == Phase::Discovery {
            self.count_info(server, turn, from, accepted);
        } else {
            turn.because(if again { Why::AskAgain { from, epoch } } else { Why::Connect { from, epoch } });
            self.ask(turn, from, session);
        }
        Continue(())
    }

    /// Handles a packet from the leader itself or from a learner, followed by any buffered packets that are now in
    /// order.
    pub(super) fn on_packet(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        from: NodeId,
        packet: Packet,
    ) {
        let Packet { epoch, session, number, body } = packet;
        if epoch == self.epoch && from == turn.me {
            self.on_body(server, turn, from, body);
            return;
        }
        if epoch == self.epoch && self.offered.get(&from) == Some(&session) {
            self.offered.remove(&from);
            self.learners.insert(from, Learner::new(session));
        }
        let learner = self.learners.get_mut(&from);
        let Some(learner) = learner.filter(|it| epoch == self.epoch && it.channel.session == session) else {
            turn.because(Why::IgnoreConnection { from, epoch, session });
            return;
        };
        let Continue(mut next) = learner.channel.take(turn, from, number, body) else {
            self.learners.remove(&from);
            return;
        };
        if next.is_some() {
            // Only in-order messages count as contact, because buffered messages suggest a broken connection.
            self.heard.insert(from);
        }
        while let Some(body) = next {
            self.on_body(server, turn, from, body);
            next = self.learners.get_mut(&from).and_then(|learner| learner.channel.next());
        }
    }

    fn on_body(&mut self, server: &mut Server, turn: &mut Turn<'_>, from: NodeId, body: Body) {
        match body {
            Body::AckEpoch { summary, counts } => self.on_ack_epoch(server, turn, from, summary, counts),
            Body::AckNewLeader => self.on_ack_new_leader(server, turn, from),
            Body::Ack { counter } => self.on_ack(server, turn, from, counter),
            Body::Request(command) => self.order(server, turn, Some(from), command),
            Body::Pong => turn.because(Why::HearPong { from }),
            Body::NewEpoch
            | Body::Sync(_)
            | Body::NewLeader
            | Body::UpToDate { .. }
            | Body::Propose { .. }
            | Body::Commit { .. }
            | Body::Inform { .. }
            | Body::Ping => turn.because(Why::IgnoreStray { from }),
        }
    }

    /// Counts a promise (phase 1). A server that had already promised this epoch may join, but does not count
    /// towards the quorum.
    fn on_ack_epoch(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        from: NodeId,
        summary: Summary,
        counts: bool,
    ) {
        let (epoch, Summary { epoch: current, last }) = (self.epoch, summary);
        let gathering = self.phase == Phase::Promises;
        if gathering && summary > self.summary {
            // The epoch should begin with the other, better history. The next election will elect a server
            // that has it.
            turn.because(Why::Ahead { from, current, epoch: last.epoch, counter: last.counter });
            self.learners.remove(&from);
            return;
        }
        if let Some(learner) = self.learners.get_mut(&from) {
            (learner.step, learner.last) = (Step::Answered, last);
        }
        if gathering && (counts || turn.config.flaws.stale_epoch) {
            let standing = self.promises.record(&turn.config.rule, from, true);
            let (weight, threshold) = turn.config.rule.count(DISCOVER, self.promises.yes());
            turn.because(Why::CountPromise { from, epoch, weight, threshold });
            if standing == Standing::Won {
                self.begin_sync(server, turn);
            }
            return;
        }
        turn.because(if gathering {
            Why::NotAPromise { from, epoch }
        } else {
            Why::LateLearner { from, epoch }
        });
        self.hand_over(server, turn, from);
    }

    /// Phase 2: enters the epoch, because a quorum has promised it and no server of the quorum has a better
    /// history.
    fn begin_sync(&mut self, server: &mut Server, turn: &mut Turn<'_>) {
        let (epoch, Zxid { epoch: of, counter }) = (self.epoch, server.durable.last());
        turn.because(Why::BeginSync { epoch, of, counter });
        self.phase = Phase::Synchronisation;
        let end = server.durable.log.last_index();
        self.initial = (end, server.durable.log.chain(end).unwrap_or(0));
        turn.set_timer(Timer::Contact, turn.config.set.timeout);
        turn.persist(&mut server.durable, Write::Enter(epoch));
        self.tell_self(turn, Body::AckNewLeader);
        for to in self.learners_from(Step::Connected) {
            self.hand_over(server, turn, to);
        }
    }

    /// Returns the followers and observers that have reached at least the synchronisation stage `step`, in ID order.
    fn learners_from(&self, step: Step) -> impl Iterator<Item = NodeId> + use<> {
        let learners = self.learners.iter().filter(|(_, learner)| learner.step >= step);
        learners.map(|(node, _)| *node).collect::<NodeSet>().iter()
    }

    /// Synchronises a learner's history with the leader's, if the learner has acknowledged the epoch. An observer
    /// receives only committed transactions.
    fn hand_over(&mut self, server: &Server, turn: &mut Turn<'_>, to: NodeId) {
        let (durable, observes) = (&server.durable, turn.config.observes(to));
        let soon = if observes { Phase::Broadcast } else { Phase::Synchronisation };
        let learner = self.learners.get_mut(&to).filter(|learner| learner.step == Step::Answered);
        let Some(learner) = learner.filter(|_| self.phase >= soon) else { return };
        let end = if observes { server.commit } else { durable.log.last_index() };
        (learner.step, learner.handed) = (Step::Handed, end);
        let from = learner.last;
        if turn.config.flaws.skips_sync {
            turn.because(Why::SkipSync { to, epoch: self.epoch });
        } else {
            let sync = plan(durable, from, end);
            let Zxid { epoch: of, counter } = from;
            turn.because(if sync.snapshot.is_some() {
                Why::SendSnapshot { to, of, counter }
            } else if sync.keep < from {
                Why::SendTruncate { to, of, counter, keep: sync.keep.counter }
            } else {
                Why::SendDifference { to, of, counter, count: sync.entries.len() as u32 }
            });
            self.say(turn, to, Body::Sync(sync.into()));
        }
        self.say(turn, to, Body::NewLeader);
    }

    /// Phase 2: counts a server that has the history on disk.
    fn on_ack_new_leader(&mut self, server: &mut Server, turn: &mut Turn<'_>, from: NodeId) {
        let handed = if from == turn.me {
            self.initial.0
        } else {
            let learner = self.learners.get_mut(&from).filter(|learner| learner.step == Step::Handed);
            let Some(learner) = learner else {
                turn.because(Why::IgnoreStray { from });
                return;
            };
            learner.step = Step::Synced;
            learner.handed
        };
        self.note_acked(from, handed);
        let standing = self.histories.record(&turn.config.rule, from, true);
        let (weight, threshold) = turn.config.rule.count(SYNC, self.histories.yes());
        turn.because(Why::CountHistory { from, epoch: self.epoch, weight, threshold });
        if self.phase == Phase::Broadcast {
            self.activate(server, turn, from);
            self.maybe_commit(server, turn);
        } else if standing == Standing::Won {
            self.establish(server, turn);
        }
    }

    /// Starts the broadcast phase once a quorum has the history. The whole history is committed and delivered
    /// before any new proposal (Primary Integrity).
    fn establish(&mut self, server: &mut Server, turn: &mut Turn<'_>) {
        let (weight, threshold) = turn.config.rule.count(SYNC, self.histories.yes());
        turn.because(Why::Establish { epoch: self.epoch, weight, threshold });
        self.phase = Phase::Broadcast;
        self.heard = self.heard.or(self.histories.yes());
        self.logged = server.machine.sessions().and_logged(&server.durable.log, server.commit + 1);
        turn.set_timer(Timer::Contact, turn.config.set.timeout);
        server.deliver_up_to(turn, self.initial.0);
        for learner in self.learners_from(Step::Connected) {
            self.activate(server, turn, learner);
            self.hand_over(server, turn, learner);
        }
    }

    /// Tells a learner to start serving clients, if it has acknowledged the history.
    fn activate(&mut self, server: &Server, turn: &mut Turn<'_>, to: NodeId) {
        if let Some(learner) = self.learners.get_mut(&to).filter(|learner| learner.step == Step::Synced) {
            learner.step = Step::Active;
            turn.because(Why::Activate { to, epoch: self.epoch });
            let commit = server.durable.zxid(server.commit).unwrap_or_default();
            self.say(turn, to, Body::UpToDate { commit });
        }
    }

    /// Proposes a client request as the next transaction. A follower may have forwarded the request.
    pub(super) fn order(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        of: Option<NodeId>,
        command: Command,
    ) {
        let request = command.request;
        let (client, seq) = (u32::from(request.client.0) + 1, request.seq);
        if self.phase != Phase::Broadcast {
            turn.because(Why::NotEstablished { client, seq });
            return;
        }
        if !self.logged.insert(request) {
            // The server that the client has asked answers when it delivers the transaction.
            turn.because(Why::AwaitRetry { client, seq });
            return;
        }
        // Log the time before a command that depends on it, so that all servers apply both in the same order.
        if let Some(stamp) = self.clock.stamp(&server.machine, command.op, turn.now)
            && let Op::Clock { at } = stamp.op
            && at > self.stamped
        {
            self.stamped = at;
            self.propose(server, turn, stamp);
        }
        let counter = self.propose(server, turn, command);
        turn.because(match of {
            Some(from) => Why::ProposeFor { from, client, seq, counter },
            None => Why::Propose { client, seq, epoch: self.epoch, counter },
        });
    }

    /// Sends a transaction to all followers that have been sent the history (phase 3). Returns its zxid counter.
    fn propose(&mut self, server: &mut Server, turn: &mut Turn<'_>, command: Command) -> u32 {
        let (start, _) = self.initial;
        let counter = server.durable.log.last_index() + 1 - start;
        for to in self.learners_from(Step::Handed).filter(|to| !turn.config.observes(*to)) {
            self.say(turn, to, Body::Propose { counter, command });
        }
        // The leader writes to its own disk at the same time as the followers.
        turn.persist(&mut server.durable, Write::Append(Entry { term: self.epoch, command }));
        self.tell_self(turn, Body::Ack { counter });
        counter
    }

    /// Phase 3: counts a server that has a transaction, and all earlier ones, on disk.
    fn on_ack(&mut self, server: &mut Server, turn: &mut Turn<'_>, from: NodeId, counter: u32) {
        let (start, _) = self.initial;
        match start.checked_add(counter) {
            Some(index) if self.is_established() && index <= server.durable.log.last_index() => {
                turn.because(Why::CountAck { from, epoch: self.epoch, counter });
                self.note_acked(from, index);
                self.maybe_commit(server, turn);
            }
            Some(_) | None => turn.because(Why::IgnoreStray { from }),
        }
    }

    /// Commits the transactions that a quorum has on disk.
    fn maybe_commit(&mut self, server: &mut Server, turn: &mut Turn<'_>) {
        let (before, last) = (server.commit, server.durable.log.last_index());
        let index = turn.config.rule.quorum_value(COMMIT, &self.acked).min(last);
        if !self.is_established() || index <= before {
            return;
        }
        let (epoch, counter) = (self.epoch, index.since(self.initial.0));
        let threshold = turn.config.rule.behind(COMMIT, &self.acked, index);
        turn.because(if index == last {
            Why::Commit { epoch, counter, threshold }
        } else {
            Why::CommitSome { epoch, counter, threshold }
        });
        for to in self.learners_from(Step::Handed) {
            if turn.config.observes(to) {
                // An observer gets them as soon as the history was sent to it, because they may be compacted
                // away later.
                self.inform(server, turn, to, before, index);
            } else if self.learners[&to].step == Step::Active {
                self.say(turn, to, Body::Commit { counter });
            }
        }
        server.deliver_up_to(turn, index);
    }

    /// Sends an observer the committed transactions after index `after`, up to and including `last`.
    fn inform(&mut self, server: &Server, turn: &mut Turn<'_>, to: NodeId, after: Index, last: Index) {
        for index in (after + 1).through(last) {
            let Some(Entry { command, .. }) = server.durable.log.get(index).copied() else { break };
            let counter = index.since(self.initial.0);
            self.say(turn, to, Body::Inform { counter, command });
        }
    }

    pub(super) fn on_tick(&mut self, server: &mut Server, turn: &mut Turn<'_>) {
        turn.because(Why::SendPings { epoch: self.epoch });
        turn.set_timer(Timer::Tick, turn.config.set.tick);
        for to in self.learners_from(Step::Answered) {
            self.say(turn, to, Body::Ping);
        }
        // If the weights were changed manually, the acknowledgements may now be sufficient.
        self.maybe_commit(server, turn);
        server.maybe_compact(turn);
    }

    /// Continues to lead if the leader still hears from a quorum.
    pub(super) fn on_contact_timer(&mut self, turn: &mut Turn<'_>) -> ControlFlow<()> {
        if self.phase != Phase::Broadcast {
            turn.because(Why::GiveUpEarly {});
            return Break(());
        }
        let heard = std::mem::take(&mut self.heard).or(NodeSet::only(turn.me));
        let (epoch, (weight, threshold)) = (self.epoch, turn.config.rule.count(COMMIT, heard));
        if !turn.config.rule.is_quorum(COMMIT, heard) {
            turn.because(Why::GiveUp { epoch, weight, threshold });
            return Break(());
        }
        turn.because(Why::KeepLeading { epoch, weight, threshold });
        turn.set_timer(Timer::Contact, turn.config.set.timeout);
        self.learners.retain(|node, _| heard.contains(*node));
        Continue(())
    }

    fn note_acked(&mut self, node: NodeId, index: Index) {
        if let Some(acked) = self.acked.get_mut(node.index()) {
            *acked = index.max(*acked);
        }
    }

    /// Returns whether a quorum has acknowledged the leader's history, so that it may broadcast transactions.
    pub(super) fn is_established(&self) -> bool {
        self.phase == Phase::Broadcast
    }

    /// The phase for which the leader needs a quorum now, and the servers that have answered.
    pub(super) fn gathered(&self, durable: &Durable, commit: Index) -> Option<(usize, NodeSet)> {
        match self.phase {
            Phase::Discovery => Some((DISCOVER, self.infos.yes())),
            Phase::Promises => Some((DISCOVER, self.promises.yes())),
            Phase::Synchronisation => Some((SYNC, self.histories.yes())),
            Phase::Broadcast => (commit < durable.log.last_index()).then(|| {
                let holds = |(place, acked): (usize, &Index)| (*acked > commit).then(|| NodeId::at(place));
                (COMMIT, self.acked.iter().enumerate().filter_map(holds).collect())
            }),
        }
    }

    /// Returns whether the transaction with this zxid counter still needs a quorum.
    pub(super) fn awaits(&self, counter: u32, commit: Index) -> bool {
        self.is_established() && self.initial.0.checked_add(counter).is_some_and(|index| index > commit)
    }

    /// Returns the connected servers, and the subset that is serving clients.
    pub(super) fn connected(&self) -> (NodeSet, NodeSet) {
        let active = self.learners.iter().filter(|(_, learner)| learner.step == Step::Active);
        let connected = self.learners.keys().chain(self.offered.keys());
        (connected.copied().collect(), active.map(|(node, _)| *node).collect())
    }

    pub(super) fn invariants(&self, durable: &Durable, commit: Index) {
        if self.phase == Phase::Discovery {
            return;
        }
        assert_eq!(durable.accepted_epoch, self.epoch, "leads an epoch that it has not promised");
        assert!(self.acked.iter().all(|acked| *acked <= durable.log.last_index()));
        if self.phase < Phase::Synchronisation {
            return;
        }
        assert_eq!(durable.current_epoch, self.epoch, "leads an epoch that it has not entered");
        let (end, chain) = self.initial;
        assert!(!durable.log.lacks(end, chain), "its epoch does not begin with the history it had");
        if self.phase == Phase::Broadcast {
            assert!(commit >= end, "proposes before the history is delivered");
        } else {
            assert_eq!(end, durable.log.last_index(), "adds to the history before it is established");
        }
    }
}

/// Builds the DIFF, TRUNC or SNAP message that makes a history ending at `last` match the leader's history up to `end`.
fn plan(durable: &Durable, last: Zxid, end: Index) -> Sync {
    let base = durable.log.base();
    if let Some(index) = durable.index_of(last).filter(|index| *index <= end) {
        let entries = durable.log.iter_from(index + 1).take((end - index) as usize).copied().collect();
        return Sync { from: last, snapshot: None, keep: last, entries };
    }
    // The last place up to which both may be equal: the other history has no transaction of a later epoch.
    let shared = durable.last_not_above(last.epoch).min(end);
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
