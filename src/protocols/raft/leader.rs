//! The leader role, which orders commands, replicates its log and commits entries.

use super::members::{Wanted, changes_to};
use super::reads::Rounds;
use super::spec::BackUpBy;
use super::transfer::Transfer;
use super::{
    AppendEntries, Appended, COMMIT, Config, ELECT, Entries, InstallSnapshot, Raft, Rejected, Role, Server,
    Timer, Turn, Why, Write,
};
use crate::machines::{LogClock, Sessions};
use crate::model::{Command, Entry, EntryId, Index, NodeId, NodeSet, Op, Outcome, RequestId};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow::{self, Break, Continue};
use std::sync::Arc;

/// The maximum number of unacknowledged entries in flight to one follower.
const IN_FLIGHT_MAX: u32 = 512;

/// The maximum number of appends in flight after a rejection. When messages are reordered, most in-flight appends
/// are also rejected, and each rejection would otherwise resend all of them.
const AFTER_REFUSAL: u32 = 8;

/// The state of a leader. Each vector has one element per server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leader {
    /// The next index to send to each server (nextIndex).
    next: Vec<Index>,
    /// The last index up to which each log is known to be equal to the leader's (matchIndex). For the leader
    /// itself, the last index on disk.
    matched: Vec<Index>,
    /// The last index sent to each server before the previous heartbeat. The server should acknowledge it by the
    /// next heartbeat.
    due: Vec<Index>,
    /// The servers whose `next_index` is a guess. They receive one append at a time until an append succeeds, while
    /// other servers receive new entries immediately.
    probing: NodeSet,
    /// The number of entries that may be in flight to each server. It doubles with each new acknowledgement.
    room: Vec<u32>,
    /// The servers that have answered since the last check (CheckQuorum).
    heard: NodeSet,
    /// The IDs of the requests in the leader's log, used to detect retries.
    logged: Sessions,
    /// The requests from earlier terms that clients have retried in this term.
    asked: BTreeSet<RequestId>,
    /// The clock from which the leader appends timestamp entries, so that all state machines measure leases by the
    /// same time.
    clock: LogClock,
    /// The heartbeat rounds that confirm leadership, and the reads waiting for them.
    pub(super) rounds: Box<Rounds>,
    /// The configuration change that a client is waiting for.
    pub(super) wanted: Option<Wanted>,
    /// The waiting configuration changes that a newer change request displaced, by request ID. They are kept
    /// because their clients may retry.
    pub(super) gave_way: BTreeMap<RequestId, Wanted>,
    /// The learner that failed to catch up for each rejected change request, so that a retry gets the same reply.
    pub(super) given_up: BTreeMap<RequestId, NodeId>,
    /// The leadership transfer in progress, if any.
    pub(super) transfer: Option<Transfer>,
}

impl Raft {
    /// Becomes the leader, appends a no-op and starts probing the followers' logs.
    pub(super) fn become_leader(&mut self, turn: &mut Turn<'_>) {
        let server = &mut self.server;
        let mut leader = Leader::new(server, turn.config);
        start_timers(turn);
        leader.append_noop(server, turn);
        for to in leader.probing.iter() {
            leader.probe(server, turn, to);
        }
        for to in turn.config.arbiters.iter() {
            leader.beat_one(server, turn, to);
        }
        self.role = Role::Leader(leader);
    }

    /// Becomes the leader of a term that was won before the run began. The first heartbeats probe the followers' logs.
    pub(super) fn resume_leading(&mut self, turn: &mut Turn<'_>) {
        let mut leader = Leader::new(&self.server, turn.config);
        leader.matched[turn.me.index()] = self.server.durable.log.last_index();
        start_timers(turn);
        self.role = Role::Leader(leader);
    }
}

fn start_timers(turn: &mut Turn<'_>) {
    turn.cancel_timer(Timer::Election);
    turn.set_timer(Timer::Heartbeat, turn.config.set.heartbeat);
    if turn.config.set.checkquorum {
        turn.set_timer(Timer::Quorum, turn.config.election_least());
    }
}

impl Leader {
    fn new(server: &Server, config: &Config) -> Self {
        let (nodes, log) = (config.rule.nodes(), &server.durable.log);
        let first = |node| if config.arbiters.contains(node) { Index(1) } else { log.last_index() + 1 };
        Self {
            next: NodeId::all(nodes).map(first).collect(),
            matched: vec![Index(0); nodes],
            due: vec![Index(0); nodes],
            room: vec![IN_FLIGHT_MAX; nodes],
            probing: config.others(server.me).collect::<NodeSet>().minus(config.arbiters),
            heard: NodeSet::EMPTY,
            logged: server.machine.sessions().and_logged(log, server.commit + 1),
            asked: BTreeSet::new(),
            clock: LogClock::default(),
            rounds: Box::new(Rounds::new(config, nodes)),
            wanted: None,
            gave_way: BTreeMap::new(),
            given_up: BTreeMap::new(),
            transfer: None,
        }
    }

    /// Returns a server's ID, nextIndex and matchIndex.
    pub(super) fn progress(&self, node: NodeId) -> (NodeId, Index, Index) {
        (node, self.next[node.index()], self.matched[node.index()])
    }

    /// Appends a no-op at the start of a term, because a leader can only commit entries from its own term by
    /// counting replicas (§8).
    fn append_noop(&mut self, server: &mut Server, turn: &mut Turn<'_>) {
        turn.because(Why::StartTerm { term: server.term(), index: server.durable.log.last_index() + 1 });
        self.append(server, turn, Command::NOOP);
    }

    /// Appends a client's command, unless it is a read or a retry.
    pub(super) fn on_client_request(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        id: RequestId,
        op: Op,
    ) {
        if let Some(Transfer { to, .. }) = self.transfer {
            // The successor needs the whole log before it stands for election (dissertation §3.10).
            turn.because(Why::RefuseWhileHanding { to });
            turn.reply(id, Outcome::Redirect(None));
            return;
        }
        if let Some(to) = changes_to(op) {
            self.on_reweigh(server, turn, id, to);
            return;
        }
        if self.on_read(server, turn, id, op) {
            return;
        }
        let (client, seq) = (u32::from(id.client.0) + 1, id.seq);
        if !self.logged.insert(id) {
            // A retry is answered if the request has been applied, and waits otherwise. It is never appended
            // twice (§8).
            if let Some(outcome) = server.machine.answer(id, op) {
                turn.because(Why::AnswerRetry { client, seq });
                turn.reply(id, outcome);
            } else {
                turn.because(Why::AwaitRetry { client, seq });
                self.asked.insert(id);
            }
            return;
        }
        // Servers measure leases by the time in the log. This time is sent together with the next entry.
        if let Some(command) = self.clock.stamp(&server.machine, op, turn.now) {
            let entry = Entry { term: server.term(), command };
            turn.persist(&mut server.durable, Write::Append(Entries::One(entry)));
        }
        let (index, term) = (server.durable.log.last_index() + 1, server.term());
        turn.because(Why::AppendRequest { client, seq, index, term });
        self.append(server, turn, Command { request: id, op });
    }

    /// Appends a command to the leader's log and replicates it in parallel with the disk write. A leader never
    /// changes or deletes entries (§5.3).
    pub(super) fn append(&mut self, server: &mut Server, turn: &mut Turn<'_>, command: Command) {
        let entry = Entry { term: server.term(), command };
        turn.persist(&mut server.durable, Write::Append(Entries::One(entry)));
        let EntryId { term, index } = server.durable.log.last();
        server.members.note(turn.config, index, &entry);
        // The entry counts for the leader only when it is on the leader's disk, like for any other server
        // (dissertation §10.2.1).
        turn.send(turn.me, Appended { term, matched: index, beat: false, round: 0 });
        let probing = self.probing;
        for to in turn.config.others(turn.me).filter(|to| !probing.contains(*to)) {
            self.send_new(server, turn, to);
        }
    }

    /// Handles a successful append reply by updating the server's match index and sending further entries.
    pub(super) fn on_appended(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        from: NodeId,
        answer: &Appended,
    ) -> ControlFlow<()> {
        self.count_appended(server, turn, from, answer)?;
        if self.rounds.are_counted() {
            self.on_round(server, turn, from, answer.round);
            self.maybe_begin_round(server, turn);
        }
        Continue(())
    }

    fn count_appended(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        from: NodeId,
        answer: &Appended,
    ) -> ControlFlow<()> {
        let place = from.index();
        if place >= self.matched.len() {
            turn.because(Why::IgnoreAnswer { from, term: server.term() });
            return Continue(());
        }
        let matched = answer.matched.min(server.durable.log.last_index());
        self.heard.insert(from);
        let news = matched > self.matched[place];
        if news {
            turn.because(Why::CountAppended { follower: from, matched });
            self.matched[place] = matched;
            self.room[place] = IN_FLIGHT_MAX.min(self.room[place] * 2);
        } else {
            turn.because(Why::KnewAppended { follower: from, matched });
        }
        if from == turn.me {
            return self.maybe_commit(server, turn);
        }
        if turn.config.has_priorities {
            self.maybe_yield(server, turn, from);
        }
        self.maybe_tell(server, turn);
        if matched + 1 >= self.next[place] {
            self.next[place] = matched + 1;
            self.probing.remove(from);
        }
        if news && matched > server.commit {
            self.maybe_commit(server, turn)?;
        } else if news {
            self.maybe_begin_change(server, turn);
        }
        // A heartbeat reply may not advance the match index if replies for later entries arrived first.
        if !self.probing.contains(from) && (news || answer.beat) {
            self.send_new(server, turn, from);
        }
        Continue(())
    }

    /// Commits the entries that a quorum has, if the last of them is of the leader's own term (§5.3, §5.4.2).
    /// Returns `Break` if the leader steps down after that.
    fn maybe_commit(&mut self, server: &mut Server, turn: &mut Turn<'_>) -> ControlFlow<()> {
        let (term, log, rule) = (server.term(), &server.durable.log, server.rule(turn.config));
        let Some(index) = rule.quorum_value_above(COMMIT, &self.matched, server.commit) else {
            return Continue(());
        };
        let entry_term = log.term(index).unwrap_or_default();
        let threshold = rule.behind(COMMIT, &self.matched, index);
        if entry_term == term {
            turn.because(if log.term(server.commit + 1).is_some_and(|first| first != term) {
                let earlier = log.last_not_above(term.before(), index).unwrap_or(Index(0));
                Why::CommitBefore { index, earlier, term }
            } else if index == log.last_index() {
                Why::Commit { index, term, threshold }
            } else {
                Why::CommitSome { index, term, threshold }
            });
        } else if turn.config.flaws.counts_old_term {
            turn.because(Why::CommitOldTerm { index, entry_term, term });
        } else {
            turn.because(Why::HoldBack { index, entry_term, term });
            return Continue(());
        }
        server.apply_up_to(turn, index, Some(self));
        self.on_committed(server, turn)
    }

    /// Sends one append starting at the follower's `next_index`, which stays unchanged until the reply. Sends a
    /// snapshot instead if those entries are compacted.
    fn probe(&mut self, server: &Server, turn: &mut Turn<'_>, to: NodeId) {
        let (next, durable) = (self.next[to.index()], &server.durable);
        if let Some(snapshot) = durable.snapshot.as_ref().filter(|_| next < durable.log.first_index()) {
            // Entries that the follower lacks are compacted away (§7).
            let index = snapshot.base.index;
            turn.because(Why::SendSnapshot { follower: to, next, index });
            self.next[to.index()] = index + 1;
            turn.send(to, InstallSnapshot { term: durable.term, snapshot: Arc::clone(snapshot) });
        } else {
            self.send_append(server, turn, to, next, turn.config.set.batch);
        }
    }

    /// Sends new entries to a follower without waiting for replies (pipelining).
    fn send_new(&mut self, server: &Server, turn: &mut Turn<'_>, to: NodeId) {
        if turn.config.arbiters.contains(to) {
            return;
        }
        let (place, log) = (to.index(), &server.durable.log);
        if self.next[place] < log.first_index() {
            self.probing.insert(to);
            self.probe(server, turn, to);
            return;
        }
        let last = log.last_index().min(self.matched[place] + self.room[place]);
        while self.next[place] <= last {
            let sent = self.send_append(server, turn, to, self.next[place], turn.config.set.batch);
            self.next[place] += sent;
        }
    }

    /// Sends periodic heartbeats. Their replies can also confirm leadership for pending reads.
    pub(super) fn on_heartbeat_timer(&mut self, server: &mut Server, turn: &mut Turn<'_>) -> ControlFlow<()> {
        if server.durable.log.last_term() < server.term() {
            // Only the leader of a starting state can still lack an entry of its term.
            self.append_noop(server, turn);
        }
        self.begin_round_with_heartbeat(server, turn);
        turn.because(Why::SendHeartbeats { term: server.term(), commit: server.commit });
        turn.set_timer(Timer::Heartbeat, turn.config.set.heartbeat);
        for to in turn.config.others(turn.me) {
            let (place, matched) = (to.index(), self.matched[to.index()]);
            if !self.probing.contains(to) && matched < self.due[place] {
                // Entries that were sent before the last heartbeat have not been acknowledged, so they are
                // sent again (§5.3).
                turn.because(Why::Suspect { follower: to, next: matched + 1 });
                self.probing.insert(to);
                self.next[place] = matched + 1;
            }
            self.due[place] = self.next[place] - 1;
            self.beat_one(server, turn, to);
        }
        // No reply is needed if the leader's own weight is enough, or if the weights were changed manually.
        self.on_round(server, turn, turn.me, 0);
        self.maybe_commit(server, turn)
    }

    /// Sends heartbeats at once, without waiting for the timer.
    pub(super) fn beat(&mut self, server: &Server, turn: &mut Turn<'_>) {
        for to in turn.config.others(turn.me) {
            self.beat_one(server, turn, to);
        }
    }

    /// Sends a heartbeat whose previous index is the follower's match index, or the guessed index while probing.
    fn beat_one(&mut self, server: &Server, turn: &mut Turn<'_>, to: NodeId) {
        if turn.config.arbiters.contains(to) {
            // The empty log matches every other.
            self.send_append(server, turn, to, Index(1), 0);
            return;
        }
        let (place, first) = (to.index(), server.durable.log.first_index());
        let probing = self.probing.contains(to);
        if probing && self.next[place] < first {
            self.probe(server, turn, to);
            return;
        }
        let next = if probing { self.next[place] } else { self.matched[place] + 1 };
        self.send_append(server, turn, to, next.max(first), 0);
    }

    /// Sends up to `max_entries` entries starting at `first`, and returns how many were sent.
    #[inline]
    fn send_append(&self, server: &Server, turn: &mut Turn<'_>, to: NodeId, first: Index, most: u32) -> u32 {
        let Server { durable, commit, .. } = server;
        let (log, index) = (&durable.log, first - 1);
        let count = (log.last_index() - index).min(most);
        let entries = match count {
            0 => Entries::None,
            1 => log.get(first).map_or(Entries::None, |entry| Entries::One(*entry)),
            _ => Entries::Many(
                first.through(index + count).filter_map(|index| log.get(index).copied()).collect(),
            ),
        };
        let prev = EntryId { term: log.term(index).unwrap_or_default(), index };
        let (term, acknowledged, round) = (durable.term, index <= self.matched(to), self.rounds.begun());
        turn.send(to, AppendEntries { term, prev, acknowledged, commit: *commit, entries, round });
        count
    }

    /// Handles a rejected append by moving `next_index` back, either by one entry or directly to the last point
    /// where the logs may match (§5.3).
    pub(super) fn on_rejected(
        &mut self,
        server: &Server,
        turn: &mut Turn<'_>,
        follower: NodeId,
        refusal: &Rejected,
    ) {
        self.back_up(server, turn, follower, refusal);
        self.on_round(server, turn, follower, refusal.round);
    }

    fn back_up(&mut self, server: &Server, turn: &mut Turn<'_>, follower: NodeId, refusal: &Rejected) {
        let Rejected { prev_index, acknowledged, hint, .. } = *refusal;
        let place = follower.index();
        if place >= self.matched.len() {
            turn.because(Why::IgnoreAnswer { from: follower, term: server.term() });
            return;
        }
        self.heard.insert(follower);
        let (matched, next) = (&mut self.matched[place], &mut self.next[place]);
        let probing = self.probing.contains(follower);
        let current = if probing { prev_index + 1 == *next } else { prev_index >= *matched };
        // A refusal that was sent before the acknowledgement may arrive late or twice.
        let overtaken = prev_index < *matched || prev_index == *matched && !acknowledged;
        if !current || overtaken {
            turn.because(Why::IgnoreRefusal { follower, prev_index });
            return;
        }
        // The last index at which both logs may have the same entry.
        let agree = server.durable.log.last_not_above(hint.term, hint.index).unwrap_or(Index(0));
        let agree = agree.min(prev_index.before());
        if prev_index == *matched && prev_index != Index(0) {
            // The follower refuses an entry that it had acknowledged before this append was sent, so it must
            // have lost its disk.
            turn.because(Why::FollowerLost { follower, matched: prev_index });
            *matched = agree;
        }
        let prev = match turn.config.set.back_up {
            BackUpBy::Term => agree,
            BackUpBy::Entry => prev_index.before(),
        };
        *next = prev.max(*matched) + 1;
        turn.because(Why::BackUp { follower, prev_index, next: *next });
        self.room[place] = IN_FLIGHT_MAX.min(AFTER_REFUSAL * turn.config.set.batch);
        self.probing.insert(follower);
        self.probe(server, turn, follower);
    }

    /// Steps down if the leader hears from no quorum, because it could not commit anyway (CheckQuorum,
    /// dissertation §6.2).
    pub(super) fn on_quorum_timer(&mut self, server: &Server, turn: &mut Turn<'_>) -> ControlFlow<()> {
        let (term, rule) = (server.term(), server.rule(turn.config));
        let heard = std::mem::take(&mut self.heard).or(NodeSet::only(turn.me));
        // With arbiters, a leader stays as long as it could be elected, as in MongoDB.
        let phase = if turn.config.arbiters.is_empty() { COMMIT } else { ELECT };
        let (weight, threshold) = rule.count(phase, heard);
        if rule.is_quorum(phase, heard) {
            turn.because(Why::KeepLeading { term, weight, threshold });
            turn.set_timer(Timer::Quorum, turn.config.election_least());
            Continue(())
        } else {
            turn.because(Why::StepDownAlone { term, weight, threshold });
            Break(())
        }
    }

    /// Whether a client's request is in the leader's log.
    pub(super) fn has_logged(&self, request: RequestId) -> bool {
        self.logged.contains(request)
    }

    /// Returns whether a client is waiting for this leader's reply, because it sent or retried the request in this
    /// term.
    pub(super) fn owes_answer(&mut self, request: RequestId, own_term: bool) -> bool {
        own_term || self.asked.remove(&request)
    }

    /// Returns the servers that have replicated the entry at `index`.
    pub(super) fn holders(&self, config: &Config, index: Index) -> NodeSet {
        NodeId::all(config.rule.nodes()).filter(|node| self.matched[node.index()] >= index).collect()
    }

    /// Returns the highest index known to be replicated on `node`.
    pub(super) fn matched(&self, node: NodeId) -> Index {
        self.matched.get(node.index()).copied().unwrap_or(Index(0))
    }

    /// Returns the highest index known to be replicated on all servers except arbiters.
    pub(super) fn held_by_all(&self, config: &Config) -> Index {
        config.servers.minus(config.arbiters).iter().map(|node| self.matched(node)).min().unwrap_or(Index(0))
    }

    pub(super) const fn probing(&self) -> NodeSet {
        self.probing
    }

    pub(super) const fn heard(&self) -> NodeSet {
        self.heard
    }

    /// The next index to send to a follower.
    #[cfg(test)]
    pub(super) fn next_of(&self, node: NodeId) -> Index {
        self.next[node.index()]
    }

    pub(super) fn invariants(&self, server: &Server, config: &Config) {
        let last = server.durable.log.last_index();
        assert_eq!(self.matched.len(), config.rule.nodes());
        assert!(!self.probing.contains(server.me), "probes itself");
        for (next, matched) in self.next.iter().zip(&self.matched) {
            assert!(
                *matched <= last && *next >= Index(1) && *next <= last + 1,
                "sends what it does not have"
            );
        }
        for to in config.others(server.me) {
            assert!(self.next[to.index()] > self.matched[to.index()], "sends what is there");
        }
    }
}
