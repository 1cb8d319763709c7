//! The Raft node, which receives all inputs, checks their terms and dispatches messages to the roles.

use super::members::Members;
use super::transfer::Transfer;
use super::{
    COMMIT, Candidate, Config, Durable, Follower, Leader, Message, Office, PreCandidate, PreVoted, Rejected,
    RequestVote, SPEC, Server, Timer, Turn, Voted, Why,
};
use crate::machines::Machine;
use crate::model::declare::fields;
use crate::model::{
    Cell, Command, EntryId, Field, Gathering, InForce, Index, Input, Inspection, LocalTime, NodeId, NodeSet,
    Numbering, Op, Outcome, Protocol, RequestId, Setup, Spec, Term,
};
use crate::quorum::{Rule, Standing, Tally};
use std::cmp::Ordering;
use std::ops::ControlFlow;

/// The role of a server, with the state that only this role has.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[allow(clippy::large_enum_variant, reason = "each server has one, and a leader's is read all the time")]
pub enum Role {
    /// The server follows the leader of its term, or waits for one.
    Follower(Follower),
    /// The server asks whether it could win an election.
    PreCandidate(PreCandidate),
    /// The server asks for votes.
    Candidate(Candidate),
    /// The server orders the commands.
    Leader(Leader),
}

/// A Raft server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Raft {
    pub(super) server: Server,
    pub(super) role: Role,
}

impl Protocol for Raft {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;
    const BY_QUORUM: bool = true;

    const RECONFIGURES: bool = true;

    fn configure(setup: &Setup<'_>) -> Config {
        Config::new(setup)
    }

    /// Decides whether a message gets a sequence number. Saved scenarios refer to messages by these numbers. To
    /// keep them valid, a leader's acknowledgement to itself stays unnumbered unless the leader might commit alone.
    fn numbering(config: &Config, from: NodeId, to: NodeId, message: &Message) -> Numbering {
        let is_new = from == to
            && matches!(message, Message::Appended(_))
            && config.changes == 0
            && !config.rule.is_quorum(super::COMMIT, NodeSet::only(from));
        if is_new { Numbering::Without } else { Numbering::Next }
    }

    fn plan(config: &mut Config, changes: &[Rule]) {
        config.plan(changes);
    }

    fn in_force(&self) -> InForce {
        self.server.members.latest().in_force
    }

    fn boot(mut durable: Durable, turn: &mut Turn<'_>) -> Self {
        let config = turn.config;
        turn.because(Why::Start { term: durable.term, last_index: durable.log.last_index() });
        if config.flaws.forgets_vote && durable.term > Term(0) {
            turn.because(Why::ForgetVote { term: durable.term });
            durable.voted_for = None;
        }
        turn.set_timer(Timer::Election, config.set.election);
        let snapshot = durable.snapshot.as_ref();
        let machine =
            snapshot.map_or_else(|| Machine::new(config.machine), |snapshot| snapshot.machine.clone());
        let (commit, members) = (durable.log.base().index, Members::read(&durable, config));
        let mut server = Server { me: turn.me, durable, commit, machine, members, bound: LocalTime(0) };
        if config.leases() && server.term() > Term(0) {
            // A leader may have relied on this server before it went down.
            turn.because(Why::HoldStill { term: server.term() });
            server.bind(config, turn.now);
        }
        Self { server, role: Role::Follower(Follower::default()) }
    }

    fn step(&mut self, input: Input<Self>, turn: &mut Turn<'_>) {
        match input {
            Input::Message { from, ref message } => {
                if self.passes_gate(turn, from, message) {
                    self.on_message(turn, from, message);
                }
            }
            Input::Timer(timer) => self.on_timer(turn, timer),
            Input::Request { id, op } => self.on_request(turn, id, op),
        }
    }

    fn set_initial(&mut self, nodes: &[crate::model::InitialNode], turn: &mut Turn<'_>) {
        self.enter_initial(nodes, turn);
    }

    fn lead(&mut self, turn: &mut Turn<'_>) {
        self.stand_first(turn);
    }

    fn leave(&mut self, turn: &mut Turn<'_>) {
        self.leave_office(turn);
    }

    #[inline]
    fn inspect(&self) -> Inspection<'_> {
        let (role, leads) = match self.role {
            Role::Follower(_) => (Office::Follower, false),
            Role::PreCandidate(_) => (Office::PreCandidate, false),
            Role::Candidate(_) => (Office::Candidate, false),
            Role::Leader(_) => (Office::Leader, true),
        };
        Inspection {
            role: role as u8,
            epoch: self.server.term().0,
            leads,
            is_polling: matches!(self.role, Role::PreCandidate(_)),
            log: Some(&self.server.durable.log),
            commit: self.server.commit,
            ..Inspection::default()
        }
    }

    fn layout(_config: &Config) -> crate::model::picture::Layout {
        let mut layout = super::picture::layout();
        layout.vote_rule = Some("GrantVote");
        layout
    }

    fn card(&self, config: &Config, _now: LocalTime, card: &mut crate::model::picture::Card) {
        card.voted_for = self.server.durable.voted_for;
        if let Role::Leader(leader) = &self.role {
            card.progress = config.others(self.server.me).map(|node| leader.progress(node)).collect();
        }
    }

    fn gathering(&self, config: &Config) -> Option<Gathering> {
        let Server { durable: Durable { term, log, .. }, commit, .. } = &self.server;
        let votes = |tally: &Tally, Term(epoch)| {
            Some(Gathering { phase: tally.phase() as u8, epoch, yes: tally.yes(), no: tally.no() })
        };
        match &self.role {
            Role::Follower(_) => None,
            Role::PreCandidate(role) => votes(&role.votes, term.next()),
            Role::Candidate(role) => votes(&role.votes, *term),
            Role::Leader(role) => {
                (*commit < log.last_index() && log.last_term() == *term).then(|| Gathering {
                    phase: COMMIT as u8,
                    epoch: term.0,
                    yes: role.holders(config, *commit + 1),
                    no: NodeSet::EMPTY,
                })
            }
        }
    }

    fn awaits(&self, message: &Message) -> Option<bool> {
        Some(match (&self.role, message) {
            (Role::Leader(_), Message::Appended(answer)) => answer.matched > self.server.commit,
            other => matches!(
                other,
                (Role::PreCandidate(_), Message::PreVoted(_)) | (Role::Candidate(_), Message::Voted(_))
            ),
        })
    }

    fn fields(&self, config: &Config, out: &mut Vec<Field>) {
        let Server { durable: Durable { term, voted_for, log, .. }, commit, members, .. } = &self.server;
        fields! { out;
            Disk "term" = *term,
            Disk "voted for" = *voted_for,
            Disk "last index" = log.last_index(),
            Disk "last term" = log.last_term(),
            Memory "commit index" = *commit,
        }
        match &self.role {
            Role::Follower(role) => {
                fields! { out; Memory "leader" = role.leader }
                if config.minds_contact() {
                    fields! { out; Memory "leader reachable" = role.in_touch }
                }
            }
            Role::PreCandidate(PreCandidate { votes }) | Role::Candidate(Candidate { votes }) => {
                fields! { out; Memory "votes" = votes.yes(), Memory "rejections" = votes.no() }
            }
            Role::Leader(role) => {
                fields! { out;
                    Memory "lowest match index" = role.held_by_all(config),
                    Memory "probing" = role.probing(),
                }
                if config.set.checkquorum {
                    fields! { out; Memory "heard from" = role.heard() }
                }
                if role.rounds.waiting() > 0 {
                    fields! { out; Memory "pending reads" = role.rounds.waiting() }
                }
                if let Some(Transfer { to, .. }) = role.transfer {
                    fields! { out; Memory "transferring to" = to }
                }
            }
        }
        if config.set.snapshot_every > 0 {
            fields! { out; Disk "snapshot up to" = log.base().index }
        }
        if config.changes > 0 {
            let InForce { now, next } = members.latest().in_force;
            fields! { out; Disk "configuration" = u32::from(now) }
            if let Some(next) = next {
                fields! { out; Disk "next configuration" = u32::from(next) }
            }
        }
    }

    fn cells(&self, _config: &Config, out: &mut Vec<Cell>) {
        self.server.machine.cells(out);
    }
}

impl Raft {
    /// Compares the message's term with the current term (§5.1), and returns whether to handle the message. The
    /// server adopts a newer term and rejects an older term.
    fn passes_gate(&mut self, turn: &mut Turn<'_>, from: NodeId, message: &Message) -> bool {
        // A pre-vote refers to a future term, which must not be adopted (dissertation §9.6).
        if let Message::PreVote(_) | Message::PreVoted(PreVoted { granted: true, .. }) = message {
            return true;
        }
        match message.term().cmp(&self.server.term()) {
            Ordering::Less => {
                self.tell_term(turn, from, message);
                false
            }
            Ordering::Equal => true,
            Ordering::Greater => self.enters_term_of(turn, from, message),
        }
    }

    /// Rejects a request from an older term by replying with the current term. Other stale messages are ignored.
    fn tell_term(&self, turn: &mut Turn<'_>, from: NodeId, message: &Message) {
        let (term, mine) = (message.term(), self.server.term());
        match message {
            Message::RequestVote(RequestVote { last, .. }) => {
                turn.because(Why::RefuseVoteStale { candidate: from, term, mine });
                turn.send(from, Voted { term: mine, granted: false, last: *last });
            }
            Message::AppendEntries(_) | Message::InstallSnapshot(_) => {
                turn.because(Why::RefuseStaleLeader { leader: from, term, mine });
                let (prev_index, acknowledged, hint, round) = (Index(0), false, EntryId::default(), 0);
                turn.send(from, Rejected { term: mine, prev_index, acknowledged, hint, round });
            }
            Message::PreVote(_)
            | Message::PreVoted(_)
            | Message::Voted(_)
            | Message::Appended(_)
            | Message::Rejected(_)
            | Message::TimeoutNow(_) => turn.because(Why::IgnoreStale { from, term, mine }),
        }
    }

    /// Adopts a message's newer term, unless it is a vote request that the server ignores because it has a leader.
    /// Returns whether to handle the message. Replies are dropped because the server has sent no requests in the
    /// new term, and `TimeoutNow` is dropped because it is valid only from the server's current leader.
    fn enters_term_of(&mut self, turn: &mut Turn<'_>, from: NodeId, message: &Message) -> bool {
        let term = message.term();
        if let Message::RequestVote(RequestVote { told: false, .. }) = message
            && self.holds_to_leader(turn)
        {
            turn.because(match self.leader() {
                Some(leader) if leader == turn.me => Why::KeepOffice { candidate: from, term },
                Some(leader) => Why::IgnoreDisruptive { candidate: from, term, leader },
                None => Why::StayBound { candidate: from, term },
            });
            return false;
        }
        self.enter_term(turn, term, from);
        matches!(message, Message::RequestVote(_) | Message::AppendEntries(_) | Message::InstallSnapshot(_))
    }

    /// Handles a message of the server's own term, or a pre-vote.
    fn on_message(&mut self, turn: &mut Turn<'_>, from: NodeId, message: &Message) {
        let term = message.term();
        let Self { server, role } = self;
        match (role, message) {
            (_, Message::PreVote(ask)) => self.on_pre_vote(turn, from, ask),
            (_, Message::RequestVote(ask)) => self.on_request_vote(turn, from, ask),
            (_, Message::TimeoutNow(_)) => self.on_timeout_now(turn, from),

            (Role::PreCandidate(candidate), Message::PreVoted(answer)) => {
                match candidate.on_pre_voted(server, turn, from, answer) {
                    Standing::Pending => {}
                    Standing::Won => self.become_candidate(turn, false),
                    Standing::Lost => self.become_follower(turn, None),
                }
            }
            (Role::Candidate(candidate), Message::Voted(answer)) => {
                if candidate.on_voted(server, turn, from, answer) {
                    self.become_leader(turn);
                }
            }
            (_, Message::PreVoted(_) | Message::Voted(_)) => {
                turn.because(Why::IgnoreLateVote { voter: from, term });
            }

            (Role::Follower(follower), Message::AppendEntries(append)) if follower.leader == Some(from) => {
                follower.on_append_entries(server, turn, from, append);
            }
            (Role::Follower(follower), Message::InstallSnapshot(install))
                if follower.leader == Some(from) =>
            {
                follower.on_install_snapshot(server, turn, from, install.clone());
            }
            (Role::Leader(_), Message::AppendEntries(_) | Message::InstallSnapshot(_)) => {
                turn.because(Why::RefuseRival { rival: from, term });
            }
            (_, Message::AppendEntries(_) | Message::InstallSnapshot(_)) => {
                // The first message from the leader of this term: followers learn who leads, candidates give
                // up (§5.2).
                turn.because(Why::FollowLeader { leader: from, term });
                self.become_follower(turn, Some(from));
                self.on_message(turn, from, message);
            }

            (Role::Leader(leader), Message::Appended(answer)) => {
                let leads = leader.on_appended(server, turn, from, answer);
                self.maybe_step_down(turn, leads);
            }
            (Role::Leader(leader), Message::Rejected(refusal)) => {
                leader.on_rejected(server, turn, from, refusal);
            }
            (_, Message::Appended(_) | Message::Rejected(_)) => {
                turn.because(Why::IgnoreAnswer { from, term })
            }
        }
    }

    fn on_timer(&mut self, turn: &mut Turn<'_>, timer: Timer) {
        let Self { server, role } = self;
        match (role, timer) {
            (Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_), Timer::Election) => {
                self.on_election_timeout(turn);
            }
            (Role::Follower(Follower { leader: Some(leader), in_touch, .. }), Timer::Contact)
                if turn.config.minds_contact() =>
            {
                turn.because(Why::LoseTouch { leader: *leader });
                *in_touch = false;
            }
            (Role::Leader(leader), Timer::Heartbeat) => {
                let leads = leader.on_heartbeat_timer(server, turn);
                self.maybe_step_down(turn, leads);
            }
            (Role::Leader(leader), Timer::Quorum) if turn.config.set.checkquorum => {
                let leads = leader.on_quorum_timer(server, turn);
                self.maybe_step_down(turn, leads);
            }
            (Role::Leader(leader), Timer::Transfer) => leader.on_transfer_timer(server, turn),
            // A user can fire any timer, even one that was never set.
            (Role::Leader(_), Timer::Election | Timer::Contact | Timer::Quorum)
            | (
                Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_),
                Timer::Heartbeat | Timer::Contact | Timer::Quorum | Timer::Transfer,
            ) => turn.because(Why::IgnoreTimer {}),
        }
    }

    fn on_request(&mut self, turn: &mut Turn<'_>, id: RequestId, op: Op) {
        if let Role::Leader(leader) = &mut self.role {
            leader.on_client_request(&mut self.server, turn, id, op);
            return;
        }
        let leader = self.leader();
        turn.because(leader.map_or(Why::NoLeader {}, |leader| Why::Redirect { leader }));
        turn.reply(id, Outcome::Redirect(leader));
    }

    /// Returns the leader of the current term, if known.
    pub(super) fn leader(&self) -> Option<NodeId> {
        match &self.role {
            Role::Follower(follower) => follower.leader,
            Role::PreCandidate(_) | Role::Candidate(_) => None,
            Role::Leader(_) => Some(self.server.me),
        }
    }

    /// Returns whether the server has heard from the leader within the minimum election timeout. This is tracked
    /// only if PreVote or CheckQuorum is enabled. Safety must not depend on it, because a user can fire the timer
    /// at any time.
    pub(super) const fn is_in_touch(&self) -> bool {
        match &self.role {
            Role::Follower(follower) => follower.in_touch,
            Role::PreCandidate(_) | Role::Candidate(_) => false,
            Role::Leader(_) => true,
        }
    }

    /// Returns whether the server ignores vote requests to protect an active leader from disruption (dissertation
    /// §4.2.3).
    fn holds_to_leader(&self, turn: &Turn<'_>) -> bool {
        self.server.is_bound(turn.now) || turn.config.holds_to_leader() && self.is_in_touch()
    }

    /// Enters a later term, in which the server knows no leader yet.
    fn enter_term(&mut self, turn: &mut Turn<'_>, term: Term, from: NodeId) {
        let before = self.server.term();
        turn.because(match self.role {
            Role::Leader(_) => Why::StepDown { term, from, before },
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => {
                Why::AdoptTerm { term, from, before }
            }
        });
        self.become_follower(turn, None);
        if turn.config.flaws.forgets_promise && self.server.is_bound(turn.now) {
            turn.because(Why::ForgetPromise { term });
            self.server.bound = LocalTime(0);
        }
        self.server.write_vote(turn, term, None);
    }

    /// Becomes a follower if `leads` is `Break`, which is how the leader's message and timer handlers ask to step down.
    fn maybe_step_down(&mut self, turn: &mut Turn<'_>, leads: ControlFlow<()>) {
        if leads.is_break() {
            self.become_follower(turn, None);
        }
    }

    /// Appends a command to the log if this server is the leader. Returns whether it was appended.
    pub(crate) fn propose(&mut self, turn: &mut Turn<'_>, command: Command) -> bool {
        match &mut self.role {
            Role::Leader(leader) => {
                leader.append(&mut self.server, turn, command);
                true
            }
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => false,
        }
    }

    /// The state machine, to which the committed part of the log is applied.
    pub(crate) const fn machine(&self) -> &Machine {
        &self.server.machine
    }

    /// Whether the server leads and has a request in its log.
    pub(crate) fn has_logged(&self, request: RequestId) -> bool {
        matches!(&self.role, Role::Leader(leader) if leader.has_logged(request))
    }

    /// The commands in the log that are not applied yet, in order.
    pub(crate) fn tail(&self) -> impl Iterator<Item = Command> + '_ {
        let Server { durable, commit, .. } = &self.server;
        durable.log.iter_from(*commit + 1).map(|entry| entry.command)
    }

    /// Asserts the single-server invariants, which must hold after every step.
    ///
    /// # Panics
    /// Panics if an invariant is violated, which indicates a bug in this module.
    pub fn invariants(&self, config: &Config) {
        let server @ Server { me, durable, commit, bound, .. } = &self.server;
        assert!(*commit <= durable.log.last_index(), "commits entries that it does not have");
        assert!(*commit >= durable.log.base().index, "has compacted what is not committed");
        assert!(durable.log.last_term() <= durable.term, "holds an entry of a term it has not reached");
        assert!(*bound == LocalTime(0) || config.leases(), "is bound although nobody relies on it");
        match &self.role {
            Role::Follower(role) => {
                assert!(!role.in_touch || role.leader.is_some(), "is in touch with nobody");
                assert!(!role.in_touch || config.minds_contact(), "keeps touch needlessly");
            }
            Role::PreCandidate(_) => assert!(config.set.prevote, "asks first although PreVote is off"),
            Role::Candidate(role) => {
                assert_eq!(durable.voted_for, Some(*me), "stands without voting for itself");
                let own = role.votes.yes().contains(*me);
                assert!(!own || !role.votes.has_won(server.rule(config)), "has won and does not lead");
            }
            Role::Leader(leader) => {
                assert_eq!(durable.voted_for, Some(*me), "leads without its own vote");
                leader.invariants(server, config);
            }
        }
    }
}
