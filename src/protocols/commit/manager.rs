//! The resource manager: holds a shard and its locks, begins transactions for clients, votes, and carries out
//! the decisions.

use super::config::Kind;
use super::instances::{Count, Instances};
use super::messages::{Accepted, Ack, Begin, Decision, Drop, Found, Inquire, Prepare, Propose, Seek, Vote};
use super::roles::Roles;
use super::site::Site;
use super::{Deal, Timer, Turn, Why, Write};
use crate::model::{
    Ballot, Command, Key, LocalTime, NodeId, NodeSet, Op, Outcome, RequestId, Transaction, TransactionStage,
};
use crate::sent_on::SentOn;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The state that a manager loses in a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Manager {
    /// Transactions whose vote waits for a lock, with the nodes that asked for the vote, in order. There are
    /// never many, because these transactions hold locks on other managers.
    votes: Vec<(Ballot, Deal, NodeId)>,
    /// For each locked register, the queue of client requests that wait for its lock.
    lines: BTreeMap<Key, VecDeque<Command>>,
    /// The IDs of all requests in `lock_queues`.
    queued: BTreeSet<RequestId>,
    /// The node that this manager believes to be the coordinator or leader. In 2PC, its incarnation number is also
    /// persisted.
    leader: NodeId,
    era: u32,
    /// Faster Paxos Commit: the values that acceptors have reported as accepted, by transaction.
    learning: Vec<(Ballot, Instances)>,
    /// In Paxos Commit, the client requests that were redirected to another resource manager, each with the time of
    /// the first unanswered query about whether it arrived there.
    sent_on: SentOn<Option<LocalTime>>,
    /// Transactions that the manager aborted unilaterally because the `aborts-after-yes` flaw is enabled.
    guessed: Vec<Transaction>,
}

impl Manager {
    pub(super) fn new(leader: NodeId, life: u32) -> Self {
        Self {
            votes: Vec::new(),
            lines: BTreeMap::new(),
            queued: BTreeSet::new(),
            leader,
            era: life.max(1),
            learning: Vec::new(),
            sent_on: SentOn::default(),
            guessed: Vec::new(),
        }
    }

    pub(super) fn waiting(&self) -> u32 {
        (self.votes.len() + self.queued.len()) as u32
    }

    pub(super) const fn leader(&self) -> NodeId {
        self.leader
    }

    /// Sets the current coordinator. Its incarnation never decreases, because messages from before its last restart
    /// may still arrive.
    pub(super) fn turn_to(&mut self, leader: NodeId, era: u32) {
        let before = if leader == self.leader { self.era } else { 0 };
        (self.leader, self.era) = (leader, era.max(before));
    }

    fn deal(&self, tx: Ballot) -> Option<Deal> {
        self.votes.iter().find(|(known, ..)| *known == tx).map(|(_, deal, _)| *deal)
    }

    fn forget(&mut self, tx: Ballot) {
        self.votes.retain(|(known, ..)| *known != tx);
        self.learning.retain(|(known, _)| *known != tx);
    }

    /// Defers a vote, ignoring duplicate requests from the same node.
    fn hold_vote(&mut self, tx: Ballot, deal: Deal, from: NodeId) {
        if !self.votes.contains(&(tx, deal, from)) {
            self.votes.push((tx, deal, from));
        }
    }

    /// Queues a request for a register's lock, unless it is already queued.
    fn queue(&mut self, key: Key, command: Command) {
        if self.queued.insert(command.request) {
            self.lines.entry(key).or_default().push_back(command);
        }
    }

    /// Puts a request that has already waited for another lock at the front of the queue for `key`.
    fn queue_first(&mut self, key: Key, command: Command) {
        self.queued.insert(command.request);
        self.lines.entry(key).or_default().push_front(command);
    }

    /// Removes and returns the first request that waits for a register's lock.
    fn next(&mut self, key: Key) -> Option<Command> {
        let line = self.lines.get_mut(&key)?;
        let first = line.pop_front()?;
        if line.is_empty() {
            self.lines.remove(&key);
        }
        self.queued.remove(&first.request);
        Some(first)
    }

    pub(super) fn on_request(
        &mut self,
        site: &mut Site,
        roles: &mut Roles,
        turn: &mut Turn<'_>,
        command: Command,
    ) {
        let Command { request, op } = command;
        if site.disk.done.contains(request) || site.disk.refused.contains(request) {
            let commit = site.disk.done.contains(request);
            turn.because(Why::AnswerDecided { commit });
            turn.reply(request, if commit { Outcome::Done } else { Outcome::Refused });
            return;
        }
        let first = if let Op::Read { key } = op { Some(key) } else { op.writes()[0] };
        let Some(key) = first else {
            turn.because(Why::IgnoredRequest {});
            turn.reply(request, Outcome::Refused);
            return;
        };
        match turn.config.owner(key) {
            None => {
                turn.because(Why::NoManagers {});
                turn.reply(request, Outcome::Refused);
            }
            Some(owner) if owner != site.me => self.send_on(site, turn, command, owner),
            Some(_) if matches!(op, Op::Read { .. }) => self.read(site, turn, command, key),
            Some(_) => self.request(site, roles, turn, command),
        }
    }

    /// Redirects a request to the manager that owns its register. In Paxos Commit, a client's retry also makes this
    /// manager ask whether the owner has the request. If the owner stays silent for too long, a participant that
    /// has not voted yes rejects the request.
    fn send_on(&mut self, site: &mut Site, turn: &mut Turn<'_>, command: Command, owner: NodeId) {
        let Command { request, op } = command;
        let voted = site.disk.prepared.iter().any(|known| known.command.request == request);
        let sought = if turn.config.kind == Kind::Paxos && !voted {
            let since = self.sent_on.again(request, turn.now);
            since.map(|since| *since.get_or_insert(turn.now))
        } else {
            None
        };
        let silent = sought.is_some_and(|since| turn.now - since >= turn.config.patience());
        let others = turn.config.deal(command, owner).parties.minus(NodeSet::only(owner));
        if silent && matches!(op, Op::Read { .. }) {
            turn.because(Why::RefuseRead { owner });
            turn.reply(request, Outcome::Refused);
        } else if silent && others.contains(site.me) {
            turn.because(Why::RefuseForGood { owner });
            turn.persist(&mut site.disk, Write::Refused(request));
            turn.reply(request, Outcome::Refused);
            turn.send(owner, Drop { request });
        } else {
            let to = others.iter().next().filter(|_| silent).unwrap_or(owner);
            turn.because(Why::Redirect { to });
            turn.reply(request, Outcome::Redirect(Some(to)));
            if sought.is_some() && !silent {
                turn.send(owner, Seek { request });
            }
        }
    }

    /// Handles another manager's query about a redirected request, and replies `Found` if the request is pending here.
    pub(super) fn on_seek(&self, site: &Site, turn: &mut Turn<'_>, from: NodeId, request: RequestId) {
        let mut begun = site.disk.prepared.iter().filter(|known| known.mine);
        if self.queued.contains(&request) || begun.any(|known| known.command.request == request) {
            turn.because(Why::HaveRequest { from });
            turn.send(from, Found { request });
        } else {
            turn.because(Why::LackRequest { from });
        }
    }

    /// Handles the confirmation that a redirected request has reached its owner, which will reply to the client.
    pub(super) fn on_found(&mut self, turn: &mut Turn<'_>, from: NodeId, request: RequestId) {
        turn.because(Why::LeaveTo { from });
        self.sent_on.forget(request);
    }

    /// Handles the notice that another manager will never vote yes on a request. If the request is queued here, it
    /// is never started.
    pub(super) fn on_drop(site: &mut Site, turn: &mut Turn<'_>, from: NodeId, request: RequestId) {
        turn.because(Why::DropRequest { from });
        if !site.disk.refused.contains(request) {
            turn.persist(&mut site.disk, Write::Refused(request));
        }
    }

    fn read(&mut self, site: &Site, turn: &mut Turn<'_>, command: Command, key: Key) {
        if let Some(holder) = site.disk.holder(key) {
            turn.because(Why::ReadWaits { tx: holder.id });
            self.queue(key, command);
            return;
        }
        let found = site.disk.stored.iter().find(|stored| stored.key == key);
        let value = found.map(|stored| stored.value);
        turn.because(Why::AnswerRead { value });
        turn.reply(command.request, Outcome::Value(value));
    }

    /// Handles a client's request for a transaction. A request becomes one transaction, however often it is
    /// sent.
    fn request(&mut self, site: &mut Site, roles: &mut Roles, turn: &mut Turn<'_>, command: Command) {
        let request = command.request;
        if site.disk.prepared.iter().any(|known| known.mine && known.command.request == request) {
            turn.because(Why::UnderWay {});
        } else if turn.config.objectors.contains(site.me) {
            turn.because(Why::RefuseClient {});
            turn.persist(&mut site.disk, Write::Refused(request));
            turn.reply(request, Outcome::Refused);
        } else {
            self.begin(site, roles, turn, command);
        }
    }

    /// Starts a transaction. The initiating manager prepares before it requests the commit (Gray and Lamport §3.1).
    /// It holds no locks while it waits for a lock.
    fn begin(&mut self, site: &mut Site, roles: &mut Roles, turn: &mut Turn<'_>, command: Command) {
        if let Some((key, tx)) = Self::taken(site, turn, command) {
            turn.because(Why::BeginWaits { tx });
            self.queue(key, command);
            return;
        }
        // The number is higher than all that this manager has seen (Lamport's clock). So every transaction
        // that it could know of has a lower number, and counts as older.
        let waiting = self.votes.iter().map(|(tx, ..)| tx.round());
        let tx = Ballot::new(waiting.fold(site.disk.round, u32::max) + 1, site.me);
        let coordinator = self.leader;
        let deal = turn.config.deal(command, coordinator);
        Self::prepare(site, roles, turn, tx, deal);
        turn.because(Why::Begin { tx, value: command.op.value(), parties: deal.parties.len() as u32 });
        if turn.config.kind == Kind::Paxos {
            Self::propose(site, turn, tx, deal, true, coordinator);
        } else {
            self.ask_for_commit(site, turn, coordinator, tx, deal);
        }
    }

    /// Returns the first locked local register that `command` writes, and the transaction that holds the lock.
    fn taken(site: &Site, turn: &Turn<'_>, command: Command) -> Option<(Key, Ballot)> {
        let mut keys = turn.config.local(site.me, command).into_iter().flatten();
        keys.find_map(|key| site.disk.holder(key).map(|holder| (key, holder.id)))
    }

    /// Asks a coordinator to collect the other managers' votes.
    pub(super) fn ask_for_commit(
        &self,
        site: &Site,
        turn: &mut Turn<'_>,
        coordinator: NodeId,
        tx: Ballot,
        deal: Deal,
    ) {
        let era = match coordinator {
            me if me == site.me => site.disk.era,
            leader if leader == self.leader => self.era,
            _ => 0,
        };
        turn.send(coordinator, Begin { tx, deal, era });
    }

    /// Persists the prepared state. From then on, the transaction is in doubt at this manager.
    fn prepare(site: &mut Site, roles: &mut Roles, turn: &mut Turn<'_>, id: Ballot, deal: Deal) {
        if site.disk.prepared.is_empty() {
            turn.set_timer(Timer::Doubt, turn.config.doubt);
        }
        let Deal { command, parties, coordinator } = deal;
        let (keys, mine) = (turn.config.local(site.me, command), id.node() == site.me);
        let stage = TransactionStage::Prepared;
        let known = Transaction { id, command, parties, coordinator, stage, keys, mine };
        turn.persist(&mut site.disk, Write::Prepared(known));
        roles.termination.news(id, turn.now);
    }

    pub(super) fn on_prepare(
        &mut self,
        site: &mut Site,
        roles: &mut Roles,
        turn: &mut Turn<'_>,
        from: NodeId,
        ask: &Prepare,
    ) {
        let Prepare { tx, deal } = *ask;
        if let Some(commit) = site.disk.outcomes.get(tx) {
            turn.because(Why::KnownAlready { from, tx });
            if turn.config.kind == Kind::Paxos {
                site.tell(turn, NodeSet::only(from), tx, commit);
            } else {
                turn.send(from, Vote { tx, yes: commit });
            }
        } else if site.disk.in_doubt(tx).is_some() {
            turn.because(Why::RepeatVote { tx });
            Self::vote(site, turn, tx, deal, true, from);
        } else if turn.config.objectors.contains(site.me) || site.disk.refused.contains(deal.command.request)
        {
            turn.because(Why::VoteNo { tx });
            self.vote_no(site, roles, turn, from, ask);
        } else {
            self.lock(site, roles, turn, from, ask);
        }
    }

    /// Acquires the locks and votes yes, or resolves a conflict by wait-die. An older transaction may wait for a
    /// younger one, but never the reverse, which prevents deadlock.
    fn lock(&mut self, site: &mut Site, roles: &mut Roles, turn: &mut Turn<'_>, from: NodeId, ask: &Prepare) {
        let Prepare { tx, deal } = *ask;
        if let Some((_, holder)) = Self::taken(site, turn, deal.command) {
            if tx < holder && !turn.config.never_waits {
                turn.because(Why::LockWaits { tx, holder });
                self.hold_vote(tx, deal, from);
            } else {
                turn.because(Why::LockDies { tx, holder });
                self.vote_no(site, roles, turn, from, ask);
            }
            return;
        }
        Self::prepare(site, roles, turn, tx, deal);
        turn.because(Why::VoteYes { tx, value: deal.command.op.value() });
        Self::vote(site, turn, tx, deal, true, from);
    }

    /// Votes no. A manager that has not voted yes may abort on its own: no commit is possible without its
    /// vote.
    fn vote_no(
        &mut self,
        site: &mut Site,
        roles: &mut Roles,
        turn: &mut Turn<'_>,
        from: NodeId,
        ask: &Prepare,
    ) {
        let Prepare { tx, deal } = *ask;
        self.hold_vote(tx, deal, from);
        let led = roles.leader.parties(tx);
        // The abort is written first. Otherwise the manager would vote again after a crash, and might say
        // yes.
        self.settle(site, roles, turn, tx, false);
        Self::vote(site, turn, tx, deal, false, from);
        if let Some(parties) = led {
            // This node no longer leads the transaction, so no other node would tell the managers in doubt.
            site.tell_all(turn, parties, tx, false);
        }
    }

    fn vote(site: &Site, turn: &mut Turn<'_>, tx: Ballot, deal: Deal, yes: bool, to: NodeId) {
        if turn.config.kind == Kind::Paxos {
            Self::propose(site, turn, tx, deal, yes, to);
        } else {
            turn.send(to, Vote { tx, yes });
        }
    }

    /// Proposes this manager's vote in ballot 0 of Paxos Commit.
    fn propose(site: &Site, turn: &mut Turn<'_>, tx: Ballot, deal: Deal, prepared: bool, leader: NodeId) {
        let me = NodeSet::only(site.me);
        let (yes, no) = if prepared { (me, NodeSet::EMPTY) } else { (NodeSet::EMPTY, me) };
        let propose = Propose { tx, deal, ballot: Ballot::ZERO, leader, yes, no };
        turn.tell(turn.config.active(leader), propose);
    }

    /// Persists the newly learned outcome of a transaction, releases its locks and replies to its client.
    pub(super) fn settle(
        &mut self,
        site: &mut Site,
        roles: &mut Roles,
        turn: &mut Turn<'_>,
        tx: Ballot,
        commit: bool,
    ) {
        let command = self.command_of(site, roles, tx);
        let known = site.disk.in_doubt(tx).copied();
        let request = command.map(|command| command.request);
        turn.persist(&mut site.disk, Write::Settled { tx, commit, request });
        site.last = Some((tx, commit));
        self.forget(tx);
        roles.forget(tx);
        if let Some(command) = command {
            let effect = if commit { command } else { Command::NOOP };
            turn.decide(tx.slot(turn.config.rule.nodes()), effect);
        }
        let Some(known) = known else { return };
        if known.mine {
            turn.reply(known.command.request, if commit { Outcome::Done } else { Outcome::Refused });
        }
        // The timer keeps running for transactions that are still in doubt: this outcome does not affect
        // them.
        if site.disk.prepared.is_empty() {
            turn.cancel_timer(Timer::Doubt);
        }
        self.go_on(site, roles, turn, known.keys);
    }

    /// The command of a transaction, if any role on this node knows it.
    fn command_of(&self, site: &Site, roles: &Roles, tx: Ballot) -> Option<Command> {
        let doubt = site.disk.in_doubt(tx).map(|known| known.command);
        let poll = || site.disk.poll(tx).map(|poll| poll.deal.command);
        let others = || {
            let coordinated = roles.coordinator.deal(tx);
            coordinated.or_else(|| roles.acceptor.deal(tx)).or_else(|| self.deal(tx))
        };
        doubt.or_else(poll).or_else(|| others().map(|deal| deal.command))
    }

    /// Resumes the work that waited for the freed locks. Deferred votes go first, because their transactions hold
    /// locks at other managers. Client requests follow until one takes the lock.
    fn go_on(&mut self, site: &mut Site, roles: &mut Roles, turn: &mut Turn<'_>, freed: [Option<Key>; 2]) {
        for (tx, deal, from) in self.votes.clone() {
            let needed = turn.config.local(site.me, deal.command);
            let gets_on = needed.iter().any(|key| key.is_some() && freed.contains(key));
            if gets_on && site.disk.outcomes.get(tx).is_none() {
                // Several nodes may have requested the vote. If the manager has voted by now, it repeats that vote.
                self.on_prepare(site, roles, turn, from, &Prepare { tx, deal });
                if site.disk.in_doubt(tx).is_some() {
                    self.votes.retain(|vote| *vote != (tx, deal, from));
                }
            }
        }
        for key in freed.into_iter().flatten() {
            while site.disk.holder(key).is_none()
                && let Some(command) = self.next(key)
            {
                match Self::taken(site, turn, command) {
                    Some((other, _)) => self.queue_first(other, command),
                    None => self.on_request(site, roles, turn, command),
                }
            }
        }
    }

    pub(super) fn on_decision(
        &mut self,
        site: &mut Site,
        roles: &mut Roles,
        turn: &mut Turn<'_>,
        from: NodeId,
        decision: &Decision,
    ) {
        let Decision { tx, commit, era, aside } = *decision;
        // A node that knows outcomes is alive, so the next transaction is sent to it.
        let ends = turn.config.kind != Kind::TwoPhase && !aside || from == self.leader;
        if ends && Self::may_lead(turn, from) {
            self.note_leader(site, turn, from, era);
        }
        match site.disk.outcomes.get(tx) {
            Some(known) if known == commit => turn.because(Why::KnownAlready { from, tx }),
            Some(known) => {
                let guessed = self.guessed.iter().find(|guessed| guessed.id == tx).copied();
                let Some(guessed) = guessed.filter(|_| commit) else {
                    turn.because(Why::IgnoredContrary { from, tx, known });
                    return;
                };
                turn.because(Why::ChangeMind { from, tx });
                self.guessed.retain(|other| other.id != tx);
                turn.persist(&mut site.disk, Write::Prepared(guessed));
                self.settle(site, roles, turn, tx, true);
            }
            None => {
                turn.because(if commit {
                    Why::LearnCommit { from, tx }
                } else {
                    Why::LearnAbort { from, tx }
                });
                if !commit && let Some(parties) = roles.leader.parties(tx) {
                    // A manager that votes no aborts on its own, and tells only the leader.
                    site.tell_all(turn, parties, tx, commit);
                }
                self.settle(site, roles, turn, tx, commit);
                if turn.config.kind == Kind::ThreePhase {
                    // The node that took over from this coordinator has already notified everyone.
                    roles.coordinator.forget(tx);
                    roles.coordinator.wait_on(turn);
                }
            }
        }
        if commit && turn.config.kind == Kind::TwoPhase && turn.config.managers.contains(site.me) {
            turn.send(from, Ack { tx });
        }
    }

    /// Counts an acceptance at an in-doubt manager in the faster variant of Paxos Commit, and applies the outcome
    /// once it is chosen.
    pub(super) fn on_accepted(
        &mut self,
        site: &mut Site,
        roles: &mut Roles,
        turn: &mut Turn<'_>,
        from: NodeId,
        answer: &Accepted,
    ) -> Count {
        let Accepted { tx, ballot, yes, no } = *answer;
        let Some(known) = site.disk.in_doubt(tx).filter(|_| turn.config.faster).copied() else {
            return Count::Ignored;
        };
        let learning = &mut self.learning;
        let place = learning.iter().position(|(of, known)| *of == tx && known.ballot == ballot);
        let place = place.unwrap_or_else(|| {
            learning.push((tx, Instances::new(ballot, known.parties)));
            learning.len() - 1
        });
        let Some(commit) = learning[place].1.record(&turn.config.rule, from, yes, no) else {
            return Count::Pending;
        };
        turn.because(if commit { Why::LearnCommit { from, tx } } else { Why::LearnAbort { from, tx } });
        self.settle(site, roles, turn, tx, commit);
        if known.mine {
            site.tell_aside(turn, known.parties, tx, commit);
        }
        Count::Chosen(commit)
    }

    /// Handles the notice that the 2PC coordinator has restarted. New transactions carry its new incarnation number.
    pub(super) fn on_back(&mut self, site: &mut Site, turn: &mut Turn<'_>, from: NodeId, era: u32) {
        turn.because(Why::NoteLife { from, era });
        if from == self.leader {
            self.note_leader(site, turn, from, era);
        }
    }

    /// Sets the current coordinator and, in 2PC, persists its incarnation number if that is new.
    fn note_leader(&mut self, site: &mut Site, turn: &mut Turn<'_>, leader: NodeId, era: u32) {
        if turn.config.kind == Kind::TwoPhase && era > self.era {
            turn.persist(&mut site.disk, Write::Life(era));
        }
        self.turn_to(leader, era);
    }

    fn may_lead(turn: &Turn<'_>, node: NodeId) -> bool {
        match turn.config.kind {
            Kind::TwoPhase | Kind::ThreePhase => true,
            Kind::Paxos => turn.config.acceptors.contains(node),
        }
    }

    /// Handles the in-doubt timeout by asking other nodes for the outcomes. In 3PC, returns the in-doubt
    /// transactions for the termination protocol instead.
    pub(super) fn on_doubt(
        &mut self,
        site: &mut Site,
        roles: &mut Roles,
        turn: &mut Turn<'_>,
    ) -> Vec<Transaction> {
        let doubts = site.disk.prepared.clone();
        let Some(first) = doubts.first() else {
            turn.because(Why::IgnoredDoubt {});
            return Vec::new();
        };
        if turn.config.aborts_after_yes {
            site.suspected.push(first.id);
            turn.because(Why::AbortAlone { tx: first.id });
            self.guessed.push(*first);
            self.settle(site, roles, turn, first.id, false);
            return Vec::new();
        }
        turn.set_timer(Timer::Doubt, turn.config.doubt);
        if turn.config.kind == Kind::ThreePhase {
            return doubts;
        }
        site.suspected.extend(doubts.iter().map(|known| known.id));
        turn.because(Why::InDoubt { tx: first.id, open: doubts.len() as u32 });
        for known in doubts {
            let (tx, deal) = (known.id, Deal::from(known));
            let ask = match turn.config.kind {
                Kind::Paxos => turn.config.acceptors,
                Kind::TwoPhase | Kind::ThreePhase => deal.parties.or(NodeSet::only(deal.coordinator)),
            };
            // A coordinator on this node may know the outcome too. The node's other roles would already have
            // reported it.
            let to = if ask.contains(site.me) && turn.config.first() != site.me {
                ask.minus(NodeSet::only(site.me))
            } else {
                ask
            };
            turn.tell(to, Inquire { tx, deal });
        }
        Vec::new()
    }
}
