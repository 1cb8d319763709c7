//! The resource manager: holds a shard and its locks, begins transactions for clients, votes, and carries out
//! the decisions.

use super::config::CommitProtocolKind;
use super::instances::{AcceptanceResult, VoteAcceptanceTallies};
use super::messages::{Accepted, Ack, Begin, Decision, Drop, Found, Inquire, Prepare, Propose, Seek, Vote};
use super::roles::Roles;
use super::shared::SharedNodeState;
use super::{StepContext, Timer, TransactionInfo, Why, Write};
use crate::model::{
    Ballot, Command, Key, LocalTime, NodeId, NodeSet, Op, Outcome, RequestId, Transaction, TransactionStage,
};
use crate::redirects::RedirectTracker;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The state that a manager loses in a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct ResourceManager {
    /// Transactions whose vote waits for a lock, with the nodes that asked for the vote, in order. There are
    /// never many, because these transactions hold locks on other managers.
    deferred_votes: Vec<(Ballot, TransactionInfo, NodeId)>,
    /// For each locked register, the queue of client requests that wait for its lock.
    lock_queues: BTreeMap<Key, VecDeque<Command>>,
    /// The IDs of all requests in `lock_queues`.
    queued_requests: BTreeSet<RequestId>,
    /// The node that this manager believes to be the coordinator or leader. In 2PC, its incarnation number is also
    /// persisted.
    leader: NodeId,
    leader_incarnation: u32,
    /// Faster Paxos Commit: the values that acceptors have reported as accepted, by transaction.
    acceptance_tallies: Vec<(Ballot, VoteAcceptanceTallies)>,
    /// In Paxos Commit, the client requests that were redirected to another resource manager, each with the time of
    /// the first unanswered query about whether it arrived there.
    redirects: RedirectTracker<Option<LocalTime>>,
    /// Transactions that the manager aborted unilaterally because the `aborts-after-yes` flaw is enabled.
    unilaterally_aborted: Vec<Transaction>,
}

impl ResourceManager {
    pub(super) fn new(leader: NodeId, incarnation: u32) -> Self {
        Self {
            deferred_votes: Vec::new(),
            lock_queues: BTreeMap::new(),
            queued_requests: BTreeSet::new(),
            leader,
            leader_incarnation: incarnation.max(1),
            acceptance_tallies: Vec::new(),
            redirects: RedirectTracker::default(),
            unilaterally_aborted: Vec::new(),
        }
    }

    pub(super) fn lock_waiter_count(&self) -> u32 {
        (self.deferred_votes.len() + self.queued_requests.len()) as u32
    }

    pub(super) const fn leader(&self) -> NodeId {
        self.leader
    }

    /// Sets the current coordinator. Its incarnation never decreases, because messages from before its last restart
    /// may still arrive.
    pub(super) fn set_leader(&mut self, leader: NodeId, era: u32) {
        let before = if leader == self.leader { self.leader_incarnation } else { 0 };
        (self.leader, self.leader_incarnation) = (leader, era.max(before));
    }

    fn transaction_info(&self, tx: Ballot) -> Option<TransactionInfo> {
        self.deferred_votes.iter().find(|(known, ..)| *known == tx).map(|(_, deal, _)| *deal)
    }

    fn forget_transaction(&mut self, tx: Ballot) {
        self.deferred_votes.retain(|(known, ..)| *known != tx);
        self.acceptance_tallies.retain(|(known, _)| *known != tx);
    }

    /// Defers a vote, ignoring duplicate requests from the same node.
    fn defer_vote(&mut self, tx: Ballot, deal: TransactionInfo, from: NodeId) {
        if !self.deferred_votes.contains(&(tx, deal, from)) {
            self.deferred_votes.push((tx, deal, from));
        }
    }

    /// Queues a request for a register's lock, unless it is already queued.
    fn enqueue_for_lock(&mut self, key: Key, command: Command) {
        if self.queued_requests.insert(command.request) {
            self.lock_queues.entry(key).or_default().push_back(command);
        }
    }

    /// Puts a request that has already waited for another lock at the front of the queue for `key`.
    fn enqueue_at_front(&mut self, key: Key, command: Command) {
        self.queued_requests.insert(command.request);
        self.lock_queues.entry(key).or_default().push_front(command);
    }

    /// Removes and returns the first request that waits for a register's lock.
    fn pop_lock_waiter(&mut self, key: Key) -> Option<Command> {
        let queue = self.lock_queues.get_mut(&key)?;
        let first = queue.pop_front()?;
        if queue.is_empty() {
            self.lock_queues.remove(&key);
        }
        self.queued_requests.remove(&first.request);
        Some(first)
    }

    pub(super) fn on_request(
        &mut self,
        shared: &mut SharedNodeState,
        roles: &mut Roles,
        ctx: &mut StepContext<'_>,
        command: Command,
    ) {
        let Command { request, op } = command;
        if shared.disk.done.contains(request) || shared.disk.refused.contains(request) {
            let commit = shared.disk.done.contains(request);
            ctx.because(Why::AnswerDecided { commit });
            ctx.reply(request, if commit { Outcome::Done } else { Outcome::Refused });
            return;
        }
        let first = if let Op::Read { key } = op { Some(key) } else { op.writes()[0] };
        let Some(key) = first else {
            ctx.because(Why::IgnoredRequest {});
            ctx.reply(request, Outcome::Refused);
            return;
        };
        match ctx.config.owner(key) {
            None => {
                ctx.because(Why::NoManagers {});
                ctx.reply(request, Outcome::Refused);
            }
            Some(owner) if owner != shared.me => self.redirect_to_owner(shared, ctx, command, owner),
            Some(_) if matches!(op, Op::Read { .. }) => self.read(shared, ctx, command, key),
            Some(_) => self.on_write_request(shared, roles, ctx, command),
        }
    }

    /// Redirects a request to the manager that owns its register. In Paxos Commit, a client's retry also makes this
    /// manager ask whether the owner has the request. If the owner stays silent for too long, a participant that
    /// has not voted yes rejects the request.
    fn redirect_to_owner(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        command: Command,
        owner: NodeId,
    ) {
        let Command { request, op } = command;
        let voted = shared.disk.prepared.iter().any(|known| known.command.request == request);
        let sought = if ctx.config.kind == CommitProtocolKind::Paxos && !voted {
            let since = self.redirects.record_attempt(request, ctx.now);
            since.map(|since| *since.get_or_insert(ctx.now))
        } else {
            None
        };
        let silent = sought.is_some_and(|since| ctx.now - since >= ctx.config.completion_deadline());
        let others = ctx.config.transaction_info(command, owner).parties.minus(NodeSet::only(owner));
        if silent && matches!(op, Op::Read { .. }) {
            ctx.because(Why::RefuseRead { owner });
            ctx.reply(request, Outcome::Refused);
        } else if silent && others.contains(shared.me) {
            ctx.because(Why::RefuseForGood { owner });
            ctx.persist(&mut shared.disk, Write::Refused(request));
            ctx.reply(request, Outcome::Refused);
            ctx.send(owner, Drop { request });
        } else {
            let to = others.iter().next().filter(|_| silent).unwrap_or(owner);
            ctx.because(Why::Redirect { to });
            ctx.reply(request, Outcome::Redirect(Some(to)));
            if sought.is_some() && !silent {
                ctx.send(owner, Seek { request });
            }
        }
    }

    /// Handles another manager's query about a redirected request, and replies `Found` if the request is pending here.
    pub(super) fn on_request_query(
        &self,
        shared: &SharedNodeState,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        request: RequestId,
    ) {
        let mut begun = shared.disk.prepared.iter().filter(|known| known.mine);
        if self.queued_requests.contains(&request) || begun.any(|known| known.command.request == request) {
            ctx.because(Why::HaveRequest { from });
            ctx.send(from, Found { request });
        } else {
            ctx.because(Why::LackRequest { from });
        }
    }

    /// Handles the confirmation that a redirected request has reached its owner, which will reply to the client.
    pub(super) fn on_request_found(&mut self, ctx: &mut StepContext<'_>, from: NodeId, request: RequestId) {
        ctx.because(Why::LeaveTo { from });
        self.redirects.forget(request);
    }

    /// Handles the notice that another manager will never vote yes on a request. If the request is queued here, it
    /// is never started.
    pub(super) fn on_drop_request(
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        request: RequestId,
    ) {
        ctx.because(Why::DropRequest { from });
        if !shared.disk.refused.contains(request) {
            ctx.persist(&mut shared.disk, Write::Refused(request));
        }
    }

    fn read(&mut self, shared: &SharedNodeState, ctx: &mut StepContext<'_>, command: Command, key: Key) {
        if let Some(holder) = shared.disk.holder(key) {
            ctx.because(Why::ReadWaits { tx: holder.id });
            self.enqueue_for_lock(key, command);
            return;
        }
        let found = shared.disk.stored.iter().find(|stored| stored.key == key);
        let value = found.map(|stored| stored.value);
        ctx.because(Why::AnswerRead { value });
        ctx.reply(command.request, Outcome::Value(value));
    }

    /// Handles a client's request for a transaction. A request becomes one transaction, however often it is
    /// sent.
    fn on_write_request(
        &mut self,
        shared: &mut SharedNodeState,
        roles: &mut Roles,
        ctx: &mut StepContext<'_>,
        command: Command,
    ) {
        let request = command.request;
        if shared.disk.prepared.iter().any(|known| known.mine && known.command.request == request) {
            ctx.because(Why::UnderWay {});
        } else if ctx.config.managers_voting_no.contains(shared.me) {
            ctx.because(Why::RefuseClient {});
            ctx.persist(&mut shared.disk, Write::Refused(request));
            ctx.reply(request, Outcome::Refused);
        } else {
            self.begin_transaction(shared, roles, ctx, command);
        }
    }

    /// Starts a transaction. The initiating manager prepares before it requests the commit (Gray and Lamport §3.1).
    /// It holds no locks while it waits for a lock.
    fn begin_transaction(
        &mut self,
        shared: &mut SharedNodeState,
        roles: &mut Roles,
        ctx: &mut StepContext<'_>,
        command: Command,
    ) {
        if let Some((key, tx)) = Self::conflicting_lock(shared, ctx, command) {
            ctx.because(Why::BeginWaits { tx });
            self.enqueue_for_lock(key, command);
            return;
        }
        // The number is higher than all that this manager has seen (Lamport's clock). So every transaction
        // that it could know of has a lower number, and counts as older.
        let waiting = self.deferred_votes.iter().map(|(tx, ..)| tx.round());
        let tx = Ballot::new(waiting.fold(shared.disk.round, u32::max) + 1, shared.me);
        let coordinator = self.leader;
        let deal = ctx.config.transaction_info(command, coordinator);
        Self::prepare(shared, roles, ctx, tx, deal);
        ctx.because(Why::Begin { tx, value: command.op.value(), parties: deal.parties.len() as u32 });
        if ctx.config.kind == CommitProtocolKind::Paxos {
            Self::propose(shared, ctx, tx, deal, true, coordinator);
        } else {
            self.ask_for_commit(shared, ctx, coordinator, tx, deal);
        }
    }

    /// Returns the first locked local register that `command` writes, and the transaction that holds the lock.
    fn conflicting_lock(
        shared: &SharedNodeState,
        ctx: &StepContext<'_>,
        command: Command,
    ) -> Option<(Key, Ballot)> {
        let mut keys = ctx.config.local_write_keys(shared.me, command).into_iter().flatten();
        keys.find_map(|key| shared.disk.holder(key).map(|holder| (key, holder.id)))
    }

    /// Asks a coordinator to collect the other managers' votes.
    pub(super) fn ask_for_commit(
        &self,
        shared: &SharedNodeState,
        ctx: &mut StepContext<'_>,
        coordinator: NodeId,
        tx: Ballot,
        deal: TransactionInfo,
    ) {
        let era = match coordinator {
            me if me == shared.me => shared.disk.era,
            leader if leader == self.leader => self.leader_incarnation,
            _ => 0,
        };
        ctx.send(coordinator, Begin { tx, deal, era });
    }

    /// Persists the prepared state. From then on, the transaction is in doubt at this manager.
    fn prepare(
        shared: &mut SharedNodeState,
        roles: &mut Roles,
        ctx: &mut StepContext<'_>,
        id: Ballot,
        deal: TransactionInfo,
    ) {
        if shared.disk.prepared.is_empty() {
            ctx.set_timer(Timer::Doubt, ctx.config.in_doubt_timeout);
        }
        let TransactionInfo { command, parties, coordinator } = deal;
        let (keys, mine) = (ctx.config.local_write_keys(shared.me, command), id.node() == shared.me);
        let stage = TransactionStage::Prepared;
        let known = Transaction { id, command, parties, coordinator, stage, keys, mine };
        ctx.persist(&mut shared.disk, Write::Prepared(known));
        roles.termination.record_activity(id, ctx.now);
    }

    pub(super) fn on_prepare(
        &mut self,
        shared: &mut SharedNodeState,
        roles: &mut Roles,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        ask: &Prepare,
    ) {
        let Prepare { tx, deal } = *ask;
        if let Some(commit) = shared.disk.outcomes.get(tx) {
            ctx.because(Why::KnownAlready { from, tx });
            if ctx.config.kind == CommitProtocolKind::Paxos {
                shared.send_decision(ctx, NodeSet::only(from), tx, commit);
            } else {
                ctx.send(from, Vote { tx, yes: commit });
            }
        } else if shared.disk.in_doubt(tx).is_some() {
            ctx.because(Why::RepeatVote { tx });
            Self::send_vote(shared, ctx, tx, deal, true, from);
        } else if ctx.config.managers_voting_no.contains(shared.me)
            || shared.disk.refused.contains(deal.command.request)
        {
            ctx.because(Why::VoteNo { tx });
            self.vote_no(shared, roles, ctx, from, ask);
        } else {
            self.lock_and_vote(shared, roles, ctx, from, ask);
        }
    }

    /// Acquires the locks and votes yes, or resolves a conflict by wait-die. An older transaction may wait for a
    /// younger one, but never the reverse, which prevents deadlock.
    fn lock_and_vote(
        &mut self,
        shared: &mut SharedNodeState,
        roles: &mut Roles,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        ask: &Prepare,
    ) {
        let Prepare { tx, deal } = *ask;
        if let Some((_, holder)) = Self::conflicting_lock(shared, ctx, deal.command) {
            if tx < holder && !ctx.config.aborts_on_lock_conflict {
                ctx.because(Why::LockWaits { tx, holder });
                self.defer_vote(tx, deal, from);
            } else {
                ctx.because(Why::LockDies { tx, holder });
                self.vote_no(shared, roles, ctx, from, ask);
            }
            return;
        }
        Self::prepare(shared, roles, ctx, tx, deal);
        ctx.because(Why::VoteYes { tx, value: deal.command.op.value() });
        Self::send_vote(shared, ctx, tx, deal, true, from);
    }

    /// Votes no. A manager that has not voted yes may abort on its own: no commit is possible without its
    /// vote.
    fn vote_no(
        &mut self,
        shared: &mut SharedNodeState,
        roles: &mut Roles,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        ask: &Prepare,
    ) {
        let Prepare { tx, deal } = *ask;
        self.defer_vote(tx, deal, from);
        let led = roles.leader.participants(tx);
        // The abort is written first. Otherwise the manager would vote again after a crash, and might say
        // yes.
        self.apply_outcome(shared, roles, ctx, tx, false);
        Self::send_vote(shared, ctx, tx, deal, false, from);
        if let Some(parties) = led {
            // This node no longer leads the transaction, so no other node would tell the managers in doubt.
            shared.broadcast_decision(ctx, parties, tx, false);
        }
    }

    fn send_vote(
        shared: &SharedNodeState,
        ctx: &mut StepContext<'_>,
        tx: Ballot,
        deal: TransactionInfo,
        yes: bool,
        to: NodeId,
    ) {
        if ctx.config.kind == CommitProtocolKind::Paxos {
            Self::propose(shared, ctx, tx, deal, yes, to);
        } else {
            ctx.send(to, Vote { tx, yes });
        }
    }

    /// Proposes this manager's vote in ballot 0 of Paxos Commit.
    fn propose(
        shared: &SharedNodeState,
        ctx: &mut StepContext<'_>,
        tx: Ballot,
        deal: TransactionInfo,
        prepared: bool,
        leader: NodeId,
    ) {
        let me = NodeSet::only(shared.me);
        let (yes, no) = if prepared { (me, NodeSet::EMPTY) } else { (NodeSet::EMPTY, me) };
        let propose = Propose { tx, deal, ballot: Ballot::ZERO, leader, yes, no };
        ctx.broadcast(ctx.config.active_acceptors(leader), propose);
    }

    /// Persists the newly learned outcome of a transaction, releases its locks and replies to its client.
    pub(super) fn apply_outcome(
        &mut self,
        shared: &mut SharedNodeState,
        roles: &mut Roles,
        ctx: &mut StepContext<'_>,
        tx: Ballot,
        commit: bool,
    ) {
        let command = self.command_of(shared, roles, tx);
        let known = shared.disk.in_doubt(tx).copied();
        let request = command.map(|command| command.request);
        ctx.persist(&mut shared.disk, Write::Settled { tx, commit, request });
        shared.last_outcome = Some((tx, commit));
        self.forget_transaction(tx);
        roles.forget_transaction(tx);
        if let Some(command) = command {
            let effect = if commit { command } else { Command::NOOP };
            ctx.decide(tx.slot(ctx.config.rule.nodes()), effect);
        }
        let Some(known) = known else { return };
        if known.mine {
            ctx.reply(known.command.request, if commit { Outcome::Done } else { Outcome::Refused });
        }
        // The timer keeps running for transactions that are still in doubt: this outcome does not affect
        // them.
        if shared.disk.prepared.is_empty() {
            ctx.cancel_timer(Timer::Doubt);
        }
        self.resume_lock_waiters(shared, roles, ctx, known.keys);
    }

    /// The command of a transaction, if any role on this node knows it.
    fn command_of(&self, shared: &SharedNodeState, roles: &Roles, tx: Ballot) -> Option<Command> {
        let doubt = shared.disk.in_doubt(tx).map(|known| known.command);
        let poll = || shared.disk.acceptor_record(tx).map(|poll| poll.deal.command);
        let others = || {
            let coordinated = roles.coordinator.transaction_info(tx);
            coordinated.or_else(|| roles.acceptor.transaction_info(tx)).or_else(|| self.transaction_info(tx))
        };
        doubt.or_else(poll).or_else(|| others().map(|deal| deal.command))
    }

    /// Resumes the work that waited for the freed locks. Deferred votes go first, because their transactions hold
    /// locks at other managers. Client requests follow until one takes the lock.
    fn resume_lock_waiters(
        &mut self,
        shared: &mut SharedNodeState,
        roles: &mut Roles,
        ctx: &mut StepContext<'_>,
        freed: [Option<Key>; 2],
    ) {
        for (tx, deal, from) in self.deferred_votes.clone() {
            let needed = ctx.config.local_write_keys(shared.me, deal.command);
            let is_unblocked = needed.iter().any(|key| key.is_some() && freed.contains(key));
            if is_unblocked && shared.disk.outcomes.get(tx).is_none() {
                // Several nodes may have requested the vote. If the manager has voted by now, it repeats that vote.
                self.on_prepare(shared, roles, ctx, from, &Prepare { tx, deal });
                if shared.disk.in_doubt(tx).is_some() {
                    self.deferred_votes.retain(|vote| *vote != (tx, deal, from));
                }
            }
        }
        for key in freed.into_iter().flatten() {
            while shared.disk.holder(key).is_none()
                && let Some(command) = self.pop_lock_waiter(key)
            {
                match Self::conflicting_lock(shared, ctx, command) {
                    Some((other, _)) => self.enqueue_at_front(other, command),
                    None => self.on_request(shared, roles, ctx, command),
                }
            }
        }
    }

    pub(super) fn on_decision(
        &mut self,
        shared: &mut SharedNodeState,
        roles: &mut Roles,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        decision: &Decision,
    ) {
        let Decision { tx, commit, era, aside } = *decision;
        // A node that knows outcomes is alive, so the next transaction is sent to it.
        let ends = ctx.config.kind != CommitProtocolKind::TwoPhase && !aside || from == self.leader;
        if ends && Self::may_lead(ctx, from) {
            self.record_leader(shared, ctx, from, era);
        }
        match shared.disk.outcomes.get(tx) {
            Some(known) if known == commit => ctx.because(Why::KnownAlready { from, tx }),
            Some(known) => {
                let guessed = self.unilaterally_aborted.iter().find(|guessed| guessed.id == tx).copied();
                let Some(guessed) = guessed.filter(|_| commit) else {
                    ctx.because(Why::IgnoredContrary { from, tx, known });
                    return;
                };
                ctx.because(Why::ChangeMind { from, tx });
                self.unilaterally_aborted.retain(|other| other.id != tx);
                ctx.persist(&mut shared.disk, Write::Prepared(guessed));
                self.apply_outcome(shared, roles, ctx, tx, true);
            }
            None => {
                ctx.because(if commit {
                    Why::LearnCommit { from, tx }
                } else {
                    Why::LearnAbort { from, tx }
                });
                if !commit && let Some(parties) = roles.leader.participants(tx) {
                    // A manager that votes no aborts on its own, and tells only the leader.
                    shared.broadcast_decision(ctx, parties, tx, commit);
                }
                self.apply_outcome(shared, roles, ctx, tx, commit);
                if ctx.config.kind == CommitProtocolKind::ThreePhase {
                    // The node that took over from this coordinator has already notified everyone.
                    roles.coordinator.forget_transaction(tx);
                    roles.coordinator.update_retry_timer(ctx);
                }
            }
        }
        if commit
            && ctx.config.kind == CommitProtocolKind::TwoPhase
            && ctx.config.managers.contains(shared.me)
        {
            ctx.send(from, Ack { tx });
        }
    }

    /// Counts an acceptance at an in-doubt manager in the faster variant of Paxos Commit, and applies the outcome
    /// once it is chosen.
    pub(super) fn on_accepted(
        &mut self,
        shared: &mut SharedNodeState,
        roles: &mut Roles,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        answer: &Accepted,
    ) -> AcceptanceResult {
        let Accepted { tx, ballot, yes, no } = *answer;
        let Some(known) = shared.disk.in_doubt(tx).filter(|_| ctx.config.acceptors_notify_managers).copied()
        else {
            return AcceptanceResult::Ignored;
        };
        let learning = &mut self.acceptance_tallies;
        let place = learning.iter().position(|(of, known)| *of == tx && known.ballot == ballot);
        let place = place.unwrap_or_else(|| {
            learning.push((tx, VoteAcceptanceTallies::new(ballot, known.parties)));
            learning.len() - 1
        });
        let Some(commit) = learning[place].1.record(&ctx.config.rule, from, yes, no) else {
            return AcceptanceResult::Pending;
        };
        ctx.because(if commit { Why::LearnCommit { from, tx } } else { Why::LearnAbort { from, tx } });
        self.apply_outcome(shared, roles, ctx, tx, commit);
        if known.mine {
            shared.send_decision_to_acceptors(ctx, known.parties, tx, commit);
        }
        AcceptanceResult::Chosen(commit)
    }

    /// Handles the notice that the 2PC coordinator has restarted. New transactions carry its new incarnation number.
    pub(super) fn on_coordinator_restarted(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        era: u32,
    ) {
        ctx.because(Why::NoteLife { from, era });
        if from == self.leader {
            self.record_leader(shared, ctx, from, era);
        }
    }

    /// Sets the current coordinator and, in 2PC, persists its incarnation number if that is new.
    fn record_leader(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        leader: NodeId,
        era: u32,
    ) {
        if ctx.config.kind == CommitProtocolKind::TwoPhase && era > self.leader_incarnation {
            ctx.persist(&mut shared.disk, Write::Life(era));
        }
        self.set_leader(leader, era);
    }

    fn may_lead(ctx: &StepContext<'_>, node: NodeId) -> bool {
        match ctx.config.kind {
            CommitProtocolKind::TwoPhase | CommitProtocolKind::ThreePhase => true,
            CommitProtocolKind::Paxos => ctx.config.acceptors.contains(node),
        }
    }

    /// Handles the in-doubt timeout by asking other nodes for the outcomes. In 3PC, returns the in-doubt
    /// transactions for the termination protocol instead.
    pub(super) fn on_doubt_timer(
        &mut self,
        shared: &mut SharedNodeState,
        roles: &mut Roles,
        ctx: &mut StepContext<'_>,
    ) -> Vec<Transaction> {
        let doubts = shared.disk.prepared.clone();
        let Some(first) = doubts.first() else {
            ctx.because(Why::IgnoredDoubt {});
            return Vec::new();
        };
        if ctx.config.aborts_after_yes_flaw {
            shared.txs_with_suspected_failure.push(first.id);
            ctx.because(Why::AbortAlone { tx: first.id });
            self.unilaterally_aborted.push(*first);
            self.apply_outcome(shared, roles, ctx, first.id, false);
            return Vec::new();
        }
        ctx.set_timer(Timer::Doubt, ctx.config.in_doubt_timeout);
        if ctx.config.kind == CommitProtocolKind::ThreePhase {
            return doubts;
        }
        shared.txs_with_suspected_failure.extend(doubts.iter().map(|known| known.id));
        ctx.because(Why::InDoubt { tx: first.id, open: doubts.len() as u32 });
        for known in doubts {
            let (tx, deal) = (known.id, TransactionInfo::from(known));
            let ask = match ctx.config.kind {
                CommitProtocolKind::Paxos => ctx.config.acceptors,
                CommitProtocolKind::TwoPhase | CommitProtocolKind::ThreePhase => {
                    deal.parties.or(NodeSet::only(deal.coordinator))
                }
            };
            // A coordinator on this node may know the outcome too. The node's other roles would already have
            // reported it.
            let to = if ask.contains(shared.me) && ctx.config.initial_coordinator() != shared.me {
                ask.minus(NodeSet::only(shared.me))
            } else {
                ask
            };
            ctx.broadcast(to, Inquire { tx, deal });
        }
        Vec::new()
    }
}
