//! The leader role, which orders commands, replicates its log and commits entries.

use super::members::{PendingConfigChange, target_config};
use super::reads::HeartbeatRounds;
use super::spec::{LogBacktracking, StalledLeader};
use super::transfer::Transfer;
use super::{
    AppendEntries, Appended, COMMIT, Config, ELECT, Entries, InstallSnapshot, Raft, Rejected, Role, Server,
    StepContext, Timer, Why, Write,
};
use crate::machines::{LogClock, Sessions};
use crate::model::{Command, Entry, EntryId, Index, LocalTime, NodeId, NodeSet, Op, Outcome, RequestId};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow::{self, Break, Continue};
use std::sync::Arc;

/// The maximum number of unacknowledged entries in flight to one follower.
const IN_FLIGHT_ENTRIES_MAX: u32 = 512;

/// The maximum number of appends in flight after a rejection. When messages are reordered, most in-flight appends
/// are also rejected, and each rejection would otherwise resend all of them.
const APPENDS_AFTER_REJECTION_MAX: u32 = 8;

/// The state of a leader. Each vector has one element per server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leader {
    /// The next index to send to each server (nextIndex).
    next_index: Vec<Index>,
    /// The last index up to which each log is known to be equal to the leader's (matchIndex). For the leader
    /// itself, the last index on disk.
    match_index: Vec<Index>,
    /// The last index sent to each server before the previous heartbeat. The server should acknowledge it by the
    /// next heartbeat.
    expected_ack_index: Vec<Index>,
    /// The servers whose `next_index` is a guess. They receive one append at a time until an append succeeds, while
    /// other servers receive new entries immediately.
    probing: NodeSet,
    /// The number of entries that may be in flight to each server. It doubles with each new acknowledgement.
    in_flight_limit: Vec<u32>,
    /// The servers that have answered since the last check (CheckQuorum).
    recently_active: NodeSet,
    /// With `stalled-leader: hangs`, the servers that may not have this term on disk, because they have neither voted
    /// for the leader nor acknowledged an append. Empty otherwise.
    may_lack_term: NodeSet,
    /// When each server last acknowledged an append or a heartbeat. Empty unless the configuration can change.
    pub(super) last_ack_at: Vec<Option<LocalTime>>,
    /// The IDs of the requests in the leader's log, used to detect retries.
    logged_requests: Sessions,
    /// The requests from earlier terms that clients have retried in this term.
    retried_requests: BTreeSet<RequestId>,
    /// The clock from which the leader appends timestamp entries, so that all state machines measure leases by the
    /// same time.
    clock: LogClock,
    /// The heartbeat rounds that confirm leadership, and the reads waiting for them.
    pub(super) read_rounds: Box<HeartbeatRounds>,
    /// The configuration change that a client is waiting for.
    pub(super) pending_change: Option<PendingConfigChange>,
    /// The waiting configuration changes that a newer change request displaced, by request ID. They are kept
    /// because their clients may retry.
    pub(super) displaced_changes: BTreeMap<RequestId, PendingConfigChange>,
    /// The learner that failed to catch up for each rejected change request, so that a retry gets the same reply.
    pub(super) rejected_changes: BTreeMap<RequestId, NodeId>,
    /// The leadership transfer in progress, if any.
    pub(super) transfer: Option<Transfer>,
}

impl Raft {
    /// Becomes the leader with the votes of `voters`, appends a no-op and starts probing the followers' logs.
    pub(super) fn become_leader(&mut self, ctx: &mut StepContext<'_>, voters: NodeSet) {
        let server = &mut self.server;
        let mut leader = Leader::new(server, ctx.config, voters);
        start_leader_timers(ctx);
        leader.append_noop(server, ctx);
        for to in leader.probing.iter() {
            leader.probe(server, ctx, to);
        }
        for to in ctx.config.topology.arbiters.iter() {
            leader.send_heartbeat(server, ctx, to);
        }
        self.role = Role::Leader(leader);
    }

    /// Becomes the leader of a term that was won before the run began. The first heartbeats probe the followers' logs.
    pub(super) fn resume_leading(&mut self, ctx: &mut StepContext<'_>) {
        let mut leader = Leader::new(&self.server, ctx.config, NodeSet::only(ctx.me));
        leader.match_index[ctx.me.index()] = self.server.durable.log.last_index();
        start_leader_timers(ctx);
        self.role = Role::Leader(leader);
    }
}

fn start_leader_timers(ctx: &mut StepContext<'_>) {
    ctx.cancel_timer(Timer::Election);
    ctx.set_timer(Timer::Heartbeat, ctx.config.set.heartbeat);
    if ctx.config.set.checkquorum {
        ctx.set_timer(Timer::Quorum, ctx.config.min_election_timeout());
    }
}

impl Leader {
    fn new(server: &Server, config: &Config, voters: NodeSet) -> Self {
        let (nodes, log) = (config.rule.nodes(), &server.durable.log);
        let first =
            |node| if config.topology.arbiters.contains(node) { Index(1) } else { log.last_index() + 1 };
        Self {
            next_index: NodeId::all(nodes).map(first).collect(),
            match_index: vec![Index(0); nodes],
            expected_ack_index: vec![Index(0); nodes],
            in_flight_limit: vec![IN_FLIGHT_ENTRIES_MAX; nodes],
            probing: config.others(server.me).collect::<NodeSet>().minus(config.topology.arbiters),
            recently_active: NodeSet::EMPTY,
            may_lack_term: match config.set.stalled_leader {
                StalledLeader::Hangs => config.servers.minus(voters),
                StalledLeader::Continues | StalledLeader::Replaced => NodeSet::EMPTY,
            },
            last_ack_at: vec![None; if config.changes > 0 { nodes } else { 0 }],
            logged_requests: server.machine.sessions().and_logged(log, server.commit_index + 1),
            retried_requests: BTreeSet::new(),
            clock: LogClock::default(),
            read_rounds: Box::new(HeartbeatRounds::new(config, nodes)),
            pending_change: None,
            displaced_changes: BTreeMap::new(),
            rejected_changes: BTreeMap::new(),
            transfer: None,
        }
    }

    /// Returns a server's ID, nextIndex and matchIndex.
    pub(super) fn progress(&self, node: NodeId) -> (NodeId, Index, Index) {
        (node, self.next_index[node.index()], self.match_index[node.index()])
    }

    /// Appends a no-op at the start of a term, because a leader can only commit entries from its own term by
    /// counting replicas (§8).
    fn append_noop(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) {
        ctx.because(Why::StartTerm { term: server.term(), index: server.durable.log.last_index() + 1 });
        self.append(server, ctx, Command::NOOP);
    }

    /// Appends a client's command, unless it is a read or a retry.
    pub(super) fn on_client_request(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        id: RequestId,
        op: Op,
    ) {
        if let Some(Transfer { to, .. }) = self.transfer {
            // The successor needs the whole log before it stands for election (dissertation §3.10).
            ctx.because(Why::RefuseWhileHanding { to });
            ctx.reply(id, Outcome::Redirect(None));
            return;
        }
        if let Some(to) = target_config(op) {
            self.on_config_change_request(server, ctx, id, to);
            return;
        }
        if self.on_read(server, ctx, id, op) {
            return;
        }
        let (client, seq) = (u32::from(id.client.0) + 1, id.seq);
        if !self.logged_requests.insert(id) {
            // A retry is answered if the request has been applied, and waits otherwise. It is never appended
            // twice (§8).
            if let Some(outcome) = server.machine.answer(id, op) {
                ctx.because(Why::AnswerRetry { client, seq });
                ctx.reply(id, outcome);
            } else {
                ctx.because(Why::AwaitRetry { client, seq });
                self.retried_requests.insert(id);
            }
            return;
        }
        // Servers measure leases by the time in the log. This time is sent together with the next entry.
        if let Some(command) = self.clock.stamp(&server.machine, op, ctx.now) {
            let entry = Entry { term: server.term(), command };
            ctx.persist(&mut server.durable, Write::Append(Entries::One(entry)));
        }
        let (index, term) = (server.durable.log.last_index() + 1, server.term());
        ctx.because(Why::AppendRequest { client, seq, index, term });
        self.append(server, ctx, Command { request: id, op });
    }

    /// Appends a command to the leader's log and replicates it in parallel with the disk write. A leader never
    /// changes or deletes entries (§5.3).
    pub(super) fn append(&mut self, server: &mut Server, ctx: &mut StepContext<'_>, command: Command) {
        let entry = Entry { term: server.term(), command };
        ctx.persist(&mut server.durable, Write::Append(Entries::One(entry)));
        let EntryId { term, index } = server.durable.log.last();
        server.config_history.record_entry(ctx.config, index, &entry);
        // The entry counts for the leader only when it is on the leader's disk, like for any other server
        // (dissertation §10.2.1).
        ctx.send(ctx.me, Appended { term, matched: index, beat: false, repeats: false, round: 0 });
        let probing = self.probing;
        for to in ctx.config.others(ctx.me).filter(|to| !probing.contains(*to)) {
            self.send_new_entries(server, ctx, to);
        }
    }

    /// Handles a successful append reply by updating the server's match index and sending further entries.
    pub(super) fn on_appended(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        answer: &Appended,
    ) -> ControlFlow<()> {
        self.may_lack_term.remove(from);
        let has_returned = ctx.config.changes > 0 && self.record_ack_time(ctx, from);
        self.update_match_index(server, ctx, from, answer)?;
        if has_returned {
            self.maybe_begin_change(server, ctx);
        }
        if self.read_rounds.tracks_acks() {
            self.on_round_ack(server, ctx, from, answer.round);
            // Reads get their turn after each of the leader's own writes, so a stream of writes cannot starve them.
            if from == ctx.me || !self.hangs_on_disk(server, ctx.config) {
                self.maybe_begin_round(server, ctx);
            }
        }
        Continue(())
    }

    fn update_match_index(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        answer: &Appended,
    ) -> ControlFlow<()> {
        let peer = from.index();
        if peer >= self.match_index.len() {
            ctx.because(Why::IgnoreAnswer { from, term: server.term() });
            return Continue(());
        }
        let matched = answer.matched.min(server.durable.log.last_index());
        self.recently_active.insert(from);
        let has_advanced = matched > self.match_index[peer];
        if has_advanced {
            ctx.because(Why::CountAppended { follower: from, matched });
            self.match_index[peer] = matched;
            self.in_flight_limit[peer] = IN_FLIGHT_ENTRIES_MAX.min(self.in_flight_limit[peer] * 2);
        } else {
            ctx.because(Why::KnewAppended { follower: from, matched });
        }
        if from == ctx.me {
            return self.maybe_commit(server, ctx);
        }
        if !ctx.config.topology.priorities.is_empty() {
            self.maybe_transfer_by_priority(server, ctx, from);
        }
        self.maybe_send_timeout_now(server, ctx);
        if matched + 1 >= self.next_index[peer] {
            self.next_index[peer] = matched + 1;
            self.probing.remove(from);
        }
        if has_advanced && matched > server.commit_index {
            self.maybe_commit(server, ctx)?;
        } else if has_advanced {
            self.maybe_begin_change(server, ctx);
        }
        // A heartbeat reply may not advance the match index if replies for later entries arrived first.
        if !self.probing.contains(from) && (has_advanced || answer.beat) {
            self.send_new_entries(server, ctx, from);
        }
        Continue(())
    }

    /// Commits the entries that a quorum has, if the last of them is of the leader's own term (§5.3, §5.4.2).
    /// Returns `Break` if the leader steps down after that.
    fn maybe_commit(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) -> ControlFlow<()> {
        let (term, log, rule) = (server.term(), &server.durable.log, server.quorum_rule(ctx.config));
        let Some(index) = rule.quorum_value_above(COMMIT, &self.match_index, server.commit_index) else {
            return Continue(());
        };
        let entry_term = log.term(index).unwrap_or_default();
        let threshold = rule.supporting_weight(COMMIT, &self.match_index, index);
        if entry_term == term {
            ctx.because(if log.term(server.commit_index + 1).is_some_and(|first| first != term) {
                let earlier = log.last_not_above(term.before(), index).unwrap_or(Index(0));
                Why::CommitBefore { index, earlier, term }
            } else if index == log.last_index() {
                Why::Commit { index, term, threshold }
            } else {
                Why::CommitSome { index, term, threshold }
            });
        } else if ctx.config.flaws.counts_old_term {
            ctx.because(Why::CommitOldTerm { index, entry_term, term });
        } else {
            ctx.because(Why::HoldBack { index, entry_term, term });
            return Continue(());
        }
        server.apply_up_to(ctx, index, Some(self));
        self.on_committed(server, ctx)
    }

    /// Sends one append starting at the follower's `next_index`, which stays unchanged until the reply. Sends a
    /// snapshot instead if those entries are compacted.
    fn probe(&mut self, server: &Server, ctx: &mut StepContext<'_>, to: NodeId) {
        let (next, durable) = (self.next_index[to.index()], &server.durable);
        if let Some(snapshot) = durable.snapshot.as_ref().filter(|_| next < durable.log.first_index()) {
            // Entries that the follower lacks are compacted away (§7).
            let index = snapshot.base.index;
            ctx.because(Why::SendSnapshot { follower: to, next, index });
            self.next_index[to.index()] = index + 1;
            ctx.send(to, InstallSnapshot { term: durable.term, snapshot: Arc::clone(snapshot) });
        } else {
            self.send_append(server, ctx, to, next, ctx.config.set.batch);
        }
    }

    /// Sends new entries to a follower without waiting for replies (pipelining).
    fn send_new_entries(&mut self, server: &Server, ctx: &mut StepContext<'_>, to: NodeId) {
        if ctx.config.topology.arbiters.contains(to) {
            return;
        }
        let (peer, log) = (to.index(), &server.durable.log);
        if self.next_index[peer] < log.first_index() {
            self.probing.insert(to);
            self.probe(server, ctx, to);
            return;
        }
        let last = log.last_index().min(self.match_index[peer] + self.in_flight_limit[peer]);
        while self.next_index[peer] <= last {
            let sent = self.send_append(server, ctx, to, self.next_index[peer], ctx.config.set.batch);
            self.next_index[peer] += sent;
        }
    }

    /// Sends periodic heartbeats. Their replies can also confirm leadership for pending reads.
    pub(super) fn on_heartbeat_timer(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
    ) -> ControlFlow<()> {
        if server.durable.log.last_term() < server.term() {
            // Only the leader of a starting state can still lack an entry of its term.
            self.append_noop(server, ctx);
        }
        self.begin_round_with_heartbeat(server, ctx);
        ctx.because(Why::SendHeartbeats { term: server.term(), commit: server.commit_index });
        ctx.set_timer(Timer::Heartbeat, ctx.config.set.heartbeat);
        for to in ctx.config.others(ctx.me) {
            let (peer, matched) = (to.index(), self.match_index[to.index()]);
            if !self.probing.contains(to) && matched < self.expected_ack_index[peer] {
                // Entries that were sent before the last heartbeat have not been acknowledged, so they are
                // sent again (§5.3).
                ctx.because(Why::Suspect { follower: to, next: matched + 1 });
                self.probing.insert(to);
                self.next_index[peer] = matched + 1;
            }
            self.expected_ack_index[peer] = self.next_index[peer] - 1;
            self.send_heartbeat(server, ctx, to);
        }
        // No reply is needed if the leader's own weight is enough, or if the weights were changed manually.
        self.on_round_ack(server, ctx, ctx.me, 0);
        self.maybe_commit(server, ctx)
    }

    /// Sends heartbeats at once, without waiting for the timer.
    pub(super) fn broadcast_heartbeat(&mut self, server: &Server, ctx: &mut StepContext<'_>) {
        for to in ctx.config.others(ctx.me) {
            self.send_heartbeat(server, ctx, to);
        }
    }

    /// Sends a heartbeat whose previous index is the follower's match index, or the guessed index while probing.
    fn send_heartbeat(&mut self, server: &Server, ctx: &mut StepContext<'_>, to: NodeId) {
        if ctx.config.topology.arbiters.contains(to) {
            // The empty log matches every other.
            self.send_append(server, ctx, to, Index(1), 0);
            return;
        }
        let (peer, first) = (to.index(), server.durable.log.first_index());
        let probing = self.probing.contains(to);
        let next = if probing { self.next_index[peer] } else { self.match_index[peer] + 1 };
        let is_probe = next.max(first) > self.match_index[peer] + 1;
        if is_probe
            && ctx.config.set.stalled_leader == StalledLeader::Hangs
            && !self.may_lack_term.contains(to)
        {
            // The reply to a probe waits for the disk. A heartbeat of hashicorp/raft names no entry, and does not wait.
            self.send_append(server, ctx, to, Index(1), 0);
        }
        if probing && next < first {
            self.probe(server, ctx, to);
        } else {
            self.send_append(server, ctx, to, next.max(first), 0);
        }
    }

    /// Sends up to `max_entries` entries starting at `first`, and returns how many were sent.
    #[inline]
    fn send_append(
        &self,
        server: &Server,
        ctx: &mut StepContext<'_>,
        to: NodeId,
        first: Index,
        max_entries: u32,
    ) -> u32 {
        let Server { durable, commit_index, .. } = server;
        let (log, index) = (&durable.log, first - 1);
        let count = (log.last_index() - index).min(max_entries);
        let entries = match count {
            0 => Entries::None,
            1 => log.get(first).map_or(Entries::None, |entry| Entries::One(*entry)),
            _ => Entries::Many(
                first.through(index + count).filter_map(|index| log.get(index).copied()).collect(),
            ),
        };
        let prev = EntryId { term: log.term(index).unwrap_or_default(), index };
        let acknowledged = index <= self.match_index(to) && !self.may_lack_term.contains(to);
        let (term, round) = (durable.term, self.read_rounds.current_round());
        ctx.send(to, AppendEntries { term, prev, acknowledged, commit: *commit_index, entries, round });
        count
    }

    /// Handles a rejected append by moving `next_index` back, either by one entry or directly to the last point
    /// where the logs may match (§5.3).
    pub(super) fn on_rejected(
        &mut self,
        server: &Server,
        ctx: &mut StepContext<'_>,
        follower: NodeId,
        rejection: &Rejected,
    ) {
        self.decrease_next_index(server, ctx, follower, rejection);
        self.on_round_ack(server, ctx, follower, rejection.round);
    }

    fn decrease_next_index(
        &mut self,
        server: &Server,
        ctx: &mut StepContext<'_>,
        follower: NodeId,
        rejection: &Rejected,
    ) {
        let Rejected { prev_index, acknowledged, hint, .. } = *rejection;
        let peer = follower.index();
        if peer >= self.match_index.len() {
            ctx.because(Why::IgnoreAnswer { from: follower, term: server.term() });
            return;
        }
        self.recently_active.insert(follower);
        let (matched, next) = (&mut self.match_index[peer], &mut self.next_index[peer]);
        let probing = self.probing.contains(follower);
        let current = if probing { prev_index + 1 == *next } else { prev_index >= *matched };
        // A refusal that was sent before the acknowledgement may arrive late or twice.
        let overtaken = prev_index < *matched || prev_index == *matched && !acknowledged;
        if !current || overtaken {
            ctx.because(Why::IgnoreRefusal { follower, prev_index });
            return;
        }
        // The last index at which both logs may have the same entry.
        let agree = server.durable.log.last_not_above(hint.term, hint.index).unwrap_or(Index(0));
        let agree = agree.min(prev_index.before());
        if prev_index == *matched && prev_index != Index(0) {
            // The follower refuses an entry that it had acknowledged before this append was sent, so it must
            // have lost its disk.
            ctx.because(Why::FollowerLost { follower, matched: prev_index });
            *matched = agree;
        }
        let prev = match ctx.config.set.back_up {
            LogBacktracking::Term => agree,
            LogBacktracking::Entry => prev_index.before(),
        };
        *next = prev.max(*matched) + 1;
        ctx.because(Why::BackUp { follower, prev_index, next: *next });
        self.in_flight_limit[peer] =
            IN_FLIGHT_ENTRIES_MAX.min(APPENDS_AFTER_REJECTION_MAX * ctx.config.set.batch);
        self.probing.insert(follower);
        self.probe(server, ctx, follower);
    }

    /// Steps down if the leader hears from no quorum, because it could not commit anyway (CheckQuorum,
    /// dissertation §6.2).
    pub(super) fn on_quorum_timer(&mut self, server: &Server, ctx: &mut StepContext<'_>) -> ControlFlow<()> {
        let (term, rule) = (server.term(), server.quorum_rule(ctx.config));
        let heard = std::mem::take(&mut self.recently_active).or(NodeSet::only(ctx.me));
        // With arbiters, a leader stays as long as it could be elected, as in MongoDB.
        let phase = if ctx.config.topology.arbiters.is_empty() { COMMIT } else { ELECT };
        let (weight, threshold) = rule.count(phase, heard);
        if rule.is_quorum(phase, heard) {
            ctx.because(Why::KeepLeading { term, weight, threshold });
            ctx.set_timer(Timer::Quorum, ctx.config.min_election_timeout());
            Continue(())
        } else {
            ctx.because(Why::StepDownAlone { term, weight, threshold });
            Break(())
        }
    }

    /// Whether a client's request is in the leader's log.
    pub(super) fn has_logged(&self, request: RequestId) -> bool {
        self.logged_requests.contains(request)
    }

    /// Returns whether a client is waiting for this leader's reply, because it sent or retried the request in this
    /// term.
    pub(super) fn owes_reply(&mut self, request: RequestId, own_term: bool) -> bool {
        own_term || self.retried_requests.remove(&request)
    }

    /// Returns the servers that have replicated the entry at `index`.
    pub(super) fn servers_with_entry(&self, config: &Config, index: Index) -> NodeSet {
        NodeId::all(config.rule.nodes()).filter(|node| self.match_index[node.index()] >= index).collect()
    }

    /// Returns the highest index known to be replicated on `node`.
    pub(super) fn match_index(&self, node: NodeId) -> Index {
        self.match_index.get(node.index()).copied().unwrap_or(Index(0))
    }

    /// Returns the highest index known to be replicated on all servers except arbiters.
    pub(super) fn min_match_index(&self, config: &Config) -> Index {
        config
            .servers
            .minus(config.topology.arbiters)
            .iter()
            .map(|node| self.match_index(node))
            .min()
            .unwrap_or(Index(0))
    }

    pub(super) const fn probing(&self) -> NodeSet {
        self.probing
    }

    pub(super) const fn recently_active(&self) -> NodeSet {
        self.recently_active
    }

    /// The next index to send to a follower.
    #[cfg(test)]
    pub(super) fn next_of(&self, node: NodeId) -> Index {
        self.next_index[node.index()]
    }

    #[cfg(test)]
    pub(super) fn assert_invariants(&self, server: &Server, config: &Config) {
        let last = server.durable.log.last_index();
        assert_eq!(self.match_index.len(), config.rule.nodes());
        assert!(!self.probing.contains(server.me), "probes itself");
        for (next, matched) in self.next_index.iter().zip(&self.match_index) {
            assert!(
                *matched <= last && *next >= Index(1) && *next <= last + 1,
                "sends what it does not have"
            );
        }
        for to in config.others(server.me) {
            assert!(self.next_index[to.index()] > self.match_index[to.index()], "sends what is there");
        }
    }
}
