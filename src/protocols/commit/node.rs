//! Dispatches a node's inputs to its roles, and handles the steps that involve several roles.

use super::config::Kind;
use super::coordinator::Decided;
use super::instances::Count;
use super::manager::Manager;
use super::messages::{Accepted, Back};
use super::roles::Roles;
use super::site::Site;
use super::termination::Verdict;
use super::{Config, Deal, Durable, Message, Role, Timer, Turn, TwoPhase, Why, Write};
use crate::model::declare::fields;
use crate::model::{
    Arg, ArgKind, Ballot, Cell, CellState, Command, Field, Gathering, Input, Inspection, Key, NodeId,
    NodeSet, Packed, TransactionStage, WritePath,
};

/// A node of a commit protocol, which can have several roles at once.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Node {
    pub(super) site: Site,
    manager: Manager,
    pub(super) roles: Roles,
}

impl Node {
    pub(super) fn boot(turn: &mut Turn<'_>, disk: Durable) -> Self {
        let first = turn.config.first();
        let manager = Manager::new(first, disk.life);
        let mut roles = Roles::boot(&disk, turn.now);
        let mut site = Site { me: turn.me, disk, last: None, suspected: Vec::new() };
        let era = site.disk.era + 1;
        if era == 1 {
            turn.because(Why::Start {});
        } else {
            let open = site.disk.prepared.len() as u32;
            turn.because(Why::Restart { open, log: site.disk.commits.len() as u32 });
        }
        turn.persist(&mut site.disk, Write::Era(era));
        if !site.disk.prepared.is_empty() {
            turn.set_timer(Timer::Doubt, turn.config.doubt);
        }
        if era > 1 && turn.config.kind == Kind::TwoPhase && first == turn.me {
            let others = turn.config.managers.minus(NodeSet::only(turn.me));
            turn.tell(others, Back { era });
        }
        roles.coordinator.reopen_log(&site, turn);
        roles.watch(turn);
        Self { site, manager, roles }
    }

    pub(super) fn step(&mut self, turn: &mut Turn<'_>, input: Input<TwoPhase>) {
        let Self { site, manager, roles } = self;
        site.suspected.clear();
        match input {
            Input::Message { from, message } => self.on_message(turn, from, message),
            Input::Timer(Timer::Retry) if turn.config.kind == Kind::Paxos => {
                roles.leader.take_over(site, turn, &mut roles.acceptor);
            }
            Input::Timer(Timer::Retry) => {
                let decided = roles.coordinator.on_retry(site, turn);
                self.maybe_conclude(turn, decided);
            }
            Input::Timer(Timer::Doubt) => self.on_doubt(turn),
            Input::Request { id, op } => manager.on_request(site, roles, turn, Command { request: id, op }),
        }
    }

    fn on_message(&mut self, turn: &mut Turn<'_>, from: NodeId, message: Message) {
        let Self { site, manager, roles } = self;
        let Roles { coordinator, termination, acceptor, leader } = roles;
        let mut decided = None;
        match message {
            Message::Begin(ask) => decided = coordinator.on_begin(site, turn, from, &ask),
            Message::Prepare(ask) => manager.on_prepare(site, roles, turn, from, &ask),
            Message::Vote(vote) => decided = coordinator.on_vote(site, turn, from, vote.tx, vote.yes),
            Message::PreCommit(ask) => termination.on_precommit(site, turn, from, ask.tx),
            Message::PreAck(answer) => decided = coordinator.on_preack(site, turn, from, answer.tx),
            Message::Decision(decision) => manager.on_decision(site, roles, turn, from, &decision),
            Message::Ack(answer) => coordinator.on_ack(site, turn, from, answer.tx),
            Message::Inquire(ask) => self.on_inquire(turn, from, ask.tx, ask.deal),
            Message::Poll(ask) => self.on_poll(turn, from, ask.tx),
            Message::State(answer) => termination.on_state(turn, from, answer.tx, answer.stage),
            Message::Propose(proposal) => acceptor.on_propose(site, turn, leader, from, proposal),
            Message::Accepted(answer) => self.on_accepted(turn, from, &answer),
            Message::Lead(ask) => acceptor.on_lead(site, turn, leader, from, &ask),
            Message::Promise(promise) => leader.on_promise(site, turn, from, &promise),
            Message::Nack(nack) => leader.on_nack(turn, from, &nack),
            Message::Back(back) => manager.on_back(site, turn, from, back.era),
            Message::Seek(ask) => manager.on_seek(site, turn, from, ask.request),
            Message::Found(answer) => manager.on_found(turn, from, answer.request),
            Message::Drop(word) => Manager::on_drop(site, turn, from, word.request),
        }
        self.maybe_conclude(turn, decided);
    }

    /// Carries out the coordinator's decision, if any. 3PC has no coordinator log, so the local manager persists
    /// the outcome before it is announced.
    fn maybe_conclude(&mut self, turn: &mut Turn<'_>, decided: Option<Decided>) {
        let Self { site, manager, roles } = self;
        let Some(decided @ Decided { tx, commit, .. }) = decided else { return };
        if turn.config.kind != Kind::TwoPhase && (commit || site.disk.outcomes.get(tx).is_none()) {
            manager.settle(site, roles, turn, tx, commit);
        }
        roles.coordinator.announce(site, turn, decided);
    }

    /// Handles the in-doubt timeout. In 3PC, this node may take over transactions from their coordinator.
    fn on_doubt(&mut self, turn: &mut Turn<'_>) {
        let Self { site, manager, roles } = self;
        let doubts = manager.on_doubt(site, roles, turn);
        for known in &doubts {
            let (tx, deal) = (known.id, Deal::from(*known));
            if roles.coordinator.deal(tx).is_some() {
                turn.because(Why::NotYet { tx });
                continue;
            }
            let open = doubts.len() as u32;
            let Some(verdict) = roles.termination.on_doubt(site, turn, manager, known, open) else {
                continue;
            };
            manager.turn_to(site.me, site.disk.era);
            match verdict {
                Verdict::Over(commit) => {
                    manager.settle(site, roles, turn, tx, commit);
                    site.tell(turn, site.others(deal), tx, commit);
                }
                Verdict::LeadOn => roles.coordinator.lead_on(turn, tx, deal),
            }
        }
    }

    /// Handles a state query from a node that is taking over in 3PC. Any local coordinator yields before the node
    /// reports its state.
    fn on_poll(&mut self, turn: &mut Turn<'_>, from: NodeId, tx: Ballot) {
        let decided = self.roles.coordinator.give_way(&mut self.site, turn, tx);
        self.maybe_conclude(turn, decided);
        self.roles.termination.on_poll(&self.site, turn, &self.roles.coordinator, from, tx);
    }

    /// Passes a Paxos Commit acceptance to the leader role, and then to the manager unless the leader has
    /// determined the outcome.
    fn on_accepted(&mut self, turn: &mut Turn<'_>, from: NodeId, answer: &Accepted) {
        let Self { site, manager, roles } = self;
        let Accepted { tx, ballot, .. } = *answer;
        let led = roles.leader.on_accepted(site, turn, from, answer);
        if let Count::Chosen(commit) = led {
            manager.turn_to(site.me, site.disk.era);
            manager.settle(site, roles, turn, tx, commit);
            roles.watch(turn);
            return;
        }
        match manager.on_accepted(site, roles, turn, from, answer) {
            Count::Chosen(_) => roles.watch(turn),
            Count::Ignored if led == Count::Ignored => {
                turn.because(Why::IgnoredAccepted { from, tx, ballot })
            }
            Count::Ignored | Count::Pending => turn.because(Why::CountAccepted { from, tx, ballot }),
        }
    }

    /// Answers with the outcome of a transaction, if this node knows it.
    fn on_inquire(&mut self, turn: &mut Turn<'_>, from: NodeId, tx: Ballot, deal: Deal) {
        let Self { site, roles, .. } = self;
        let logged = site.disk.commits.iter().any(|(known, _)| *known == tx);
        let known = if logged { Some(true) } else { site.disk.outcomes.get(tx) };
        let is_coordinator = turn.config.kind == Kind::TwoPhase && turn.config.first() == site.me;
        if let Some(commit) = known {
            turn.because(Why::AnswerOutcome { to: from, tx, commit });
            site.tell(turn, NodeSet::only(from), tx, commit);
        } else if is_coordinator && roles.coordinator.deal(tx).is_none() {
            roles.coordinator.presume(site, turn, from, tx);
        } else {
            turn.because(Why::CannotTell { to: from, tx });
            if turn.config.kind == Kind::Paxos && turn.config.acceptors.contains(site.me) {
                roles.acceptor.notice(tx, deal);
                roles.watch(turn);
            }
        }
    }

    /// Returns whether this node is taking over, or has taken over, from the initial 3PC coordinator.
    pub(super) fn stands_in(&self, config: &Config) -> bool {
        let Self { site, manager, roles } = self;
        let is_asking = site.disk.prepared.iter().any(|known| roles.termination.ends(known.id));
        site.me != config.first() && (is_asking || manager.leader() == site.me)
    }

    pub(super) fn inspect(&self) -> Inspection<'_> {
        let doubt = self.site.disk.prepared.first();
        let leads = self.roles.coordinator.first().or_else(|| self.roles.leader.first());
        let (role, tx) = match (leads, doubt, self.site.last) {
            (Some((tx, true)), _, _) => (Role::TakingOver, tx),
            (Some((tx, false)), _, _) => (Role::Coordinating, tx),
            (None, Some(known), _) if self.roles.termination.ends(known.id) => (Role::TakingOver, known.id),
            (None, Some(known), _) if known.stage == TransactionStage::PreCommitted => {
                (Role::PreCommitted, known.id)
            }
            (None, Some(known), _) => (Role::InDoubt, known.id),
            (None, None, Some((tx, true))) => (Role::Committed, tx),
            (None, None, Some((tx, false))) => (Role::Aborted, tx),
            (None, None, None) => (Role::Working, Ballot::ZERO),
        };
        Inspection {
            role: role as u8,
            epoch: tx.bits(),
            leads: leads.is_some(),
            transactions: &self.site.disk.prepared,
            stored: &self.site.disk.stored,
            suspected: &self.site.suspected,
            ..Inspection::default()
        }
    }

    pub(super) fn write_path(&self, config: &Config, key: Key) -> WritePath {
        let owner = config.owner(key).filter(|_| config.touched_only);
        WritePath {
            is_server: config.managers.contains(self.site.me),
            coordinator: Some(self.manager.leader()),
            participants: owner.map_or(config.managers, NodeSet::only),
            may_vote_no: !config.objectors.is_empty(),
            ..if config.kind == Kind::Paxos { WritePath::QUORUM } else { WritePath::ALONE }
        }
    }

    pub(super) fn gathering(&self, _config: &Config) -> Option<Gathering> {
        let (tx, tally) = self.roles.coordinator.gathering().or_else(|| self.roles.leader.gathering())?;
        let phase = tally.phase() as u8;
        Some(Gathering { phase, epoch: tx.bits(), yes: tally.yes(), no: tally.no() })
    }

    pub(super) fn fields(&self, config: &Config, out: &mut Vec<Field>) {
        if config.managers.contains(self.site.me) {
            let votes = if config.objectors.contains(self.site.me) {
                text!("opinion.against", "no")
            } else {
                text!("opinion.for", "yes")
            };
            fields! { out;
                Disk "votes" = votes,
                Disk "transactions in doubt" = self.site.disk.prepared.len() as u32,
                Memory "waiting for locks" = self.manager.waiting(),
                Memory "coordinator" = self.manager.leader(),
            }
        }
        fields! { out;
            Disk "known outcomes" = self.site.disk.outcomes.count(),
            Disk "unacknowledged commits" = self.site.disk.commits.len() as u32,
            Memory "transactions coordinated" = self.roles.coordinator.open(),
        }
        if config.acceptors.contains(self.site.me) {
            fields! { out; Disk "stored instances" = self.site.disk.polls.len() as u32 }
        }
        fields! { out; Disk "incarnation" = self.site.disk.era }
    }

    pub(super) fn cells(&self, out: &mut Vec<Cell>) {
        let ballot = |tx: Ballot| Arg::Packed(ArgKind::Ballot, tx.bits());
        for stored in &self.site.disk.stored {
            out.push(Cell {
                group: text!("cell.registers", "Registers"),
                name: Arg::Packed(ArgKind::Key, stored.key.pack()),
                value: Arg::Packed(ArgKind::Value, stored.value.pack()),
                version: Some(Arg::Packed(ArgKind::Number, stored.version)),
                state: CellState::Settled,
            });
        }
        for known in &self.site.disk.prepared {
            let stage = match known.stage {
                TransactionStage::Prepared => text!("stage.prepared", "prepared"),
                TransactionStage::PreCommitted => text!("stage.pre-committed", "pre-committed"),
            };
            out.push(Cell {
                group: text!("cell.transactions", "Transactions"),
                name: ballot(known.id),
                value: Arg::Word(stage),
                version: None,
                state: CellState::Pending,
            });
            for key in known.keys.into_iter().flatten() {
                out.push(Cell {
                    group: text!("cell.locks", "Locks"),
                    name: Arg::Packed(ArgKind::Key, key.pack()),
                    value: ballot(known.id),
                    version: None,
                    state: CellState::Pending,
                });
            }
        }
        for poll in &self.site.disk.polls {
            for (manager, accepted, prepared) in &poll.accepted {
                out.push(Cell {
                    group: text!("cell.votes", "Votes accepted"),
                    name: Arg::Packed(ArgKind::Node, manager.pack()),
                    value: Arg::Word(if *prepared {
                        text!("stage.prepared", "prepared")
                    } else {
                        text!("stage.aborted", "aborted")
                    }),
                    version: Some(ballot(*accepted)),
                    state: CellState::Pending,
                });
            }
        }
        if let Some((tx, commit)) = self.site.last {
            let value = if commit {
                text!("stage.committed", "committed")
            } else {
                text!("stage.aborted", "aborted")
            };
            let state = if commit { CellState::Settled } else { CellState::Refused };
            out.push(Cell {
                group: text!("cell.transactions", "Transactions"),
                name: ballot(tx),
                value: Arg::Word(value),
                version: None,
                state,
            });
        }
    }
}
