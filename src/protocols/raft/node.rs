//! The Raft node, which receives all inputs, checks their terms and dispatches messages to the roles.

use super::members::ConfigHistory;
use super::spec::StalledLeader;
use super::transfer::Transfer;
use super::{
    COMMIT, Candidate, Config, Durable, Follower, Leader, Message, Office, PreCandidate, PreVoted, Rejected,
    RequestVote, SPEC, Server, StepContext, Timer, Voted, Why,
};
use crate::machines::Machine;
use crate::model::declare::fields;
use crate::model::{
    ActiveConfiguration, Command, EntryId, Index, Input, Inspection, InspectorField, Key,
    LegacyMessageNumbering, LocalTime, NodeId, NodeSet, OnDemandRecovery, Op, Outcome, Protocol,
    QuorumProgress, RequestId, Setup, Spec, StateCell, Term, WritePath,
};
use crate::quorum::{Rule, Tally, VoteResult};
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
    fn numbering(config: &Config, from: NodeId, to: NodeId, message: &Message) -> LegacyMessageNumbering {
        let is_new = from == to
            && matches!(message, Message::Appended(_))
            && config.changes == 0
            && !config.rule.is_quorum(super::COMMIT, NodeSet::only(from));
        if is_new { LegacyMessageNumbering::Unnumbered } else { LegacyMessageNumbering::NextNumber }
    }

    fn sends_after_writes(config: &Config, message: &Message) -> bool {
        match config.set.stalled_leader {
            StalledLeader::Continues => false,
            // hashicorp/raft stores entries before it replicates them, and sends heartbeats from other threads.
            StalledLeader::Hangs => {
                matches!(message, Message::AppendEntries(append) if !append.entries.is_empty())
            }
            // In etcd, one loop writes to the disk and sends all messages.
            StalledLeader::Replaced => true,
        }
    }

    fn write_path(&self, config: &Config, _me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        WritePath {
            needs_own_disk: config.set.stalled_leader != StalledLeader::Continues,
            // Heartbeats only stop once they queue behind a write.
            on_demand: (config.set.stalled_leader == StalledLeader::Replaced)
                .then_some(OnDemandRecovery::StallFailover(config.set.election.most)),
            ..WritePath::QUORUM
        }
    }

    fn plan(config: &mut Config, changes: &[Rule]) {
        config.plan_config_changes(changes);
    }

    fn in_force(&self) -> ActiveConfiguration {
        self.server.config_history.latest().in_force
    }

    fn boot(mut durable: Durable, ctx: &mut StepContext<'_>) -> Self {
        let config = ctx.config;
        ctx.because(Why::Start { term: durable.term, last_index: durable.log.last_index() });
        if config.flaws.forgets_vote && durable.term > Term(0) {
            ctx.because(Why::ForgetVote { term: durable.term });
            durable.voted_for = None;
        }
        ctx.set_timer(Timer::Election, config.set.election);
        let snapshot = durable.snapshot.as_ref();
        let machine =
            snapshot.map_or_else(|| Machine::new(config.machine), |snapshot| snapshot.machine.clone());
        let (commit_index, config_history) =
            (durable.log.base().index, ConfigHistory::from_durable(&durable, config));
        let mut server = Server {
            me: ctx.me,
            durable,
            commit_index,
            machine,
            config_history,
            lease_granted_until: LocalTime(0),
        };
        if config.uses_leases() && server.term() > Term(0) {
            // A leader may have relied on this server before it went down.
            ctx.because(Why::HoldStill { term: server.term() });
            server.grant_lease(config, ctx.now);
        }
        Self { server, role: Role::Follower(Follower::default()) }
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match input {
            Input::Message { from, ref message } => {
                if self.check_message_term(ctx, from, message) {
                    self.on_message(ctx, from, message);
                }
            }
            Input::Timer(timer) => self.on_timer(ctx, timer),
            Input::Request { id, op } => self.on_request(ctx, id, op),
        }
    }

    fn set_initial(&mut self, nodes: &[crate::model::InitialNode], ctx: &mut StepContext<'_>) {
        self.apply_initial_state(nodes, ctx);
    }

    fn lead(&mut self, ctx: &mut StepContext<'_>) {
        self.campaign_as_initial_leader(ctx);
    }

    fn leave(&mut self, ctx: &mut StepContext<'_>) {
        self.transfer_before_shutdown(ctx);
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
            commit: self.server.commit_index,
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
            card.follower_progress =
                config.others(self.server.me).map(|node| leader.progress(node)).collect();
        }
    }

    fn gathering(&self, config: &Config) -> Option<QuorumProgress> {
        let Server { durable: Durable { term, log, .. }, commit_index, .. } = &self.server;
        let votes = |tally: &Tally, Term(epoch)| {
            Some(QuorumProgress { phase: tally.phase() as u8, epoch, yes: tally.yes(), no: tally.no() })
        };
        match &self.role {
            Role::Follower(_) => None,
            Role::PreCandidate(role) => votes(&role.votes, term.next()),
            Role::Candidate(role) => votes(&role.votes, *term),
            Role::Leader(role) => {
                (*commit_index < log.last_index() && log.last_term() == *term).then(|| QuorumProgress {
                    phase: COMMIT as u8,
                    epoch: term.0,
                    yes: role.servers_with_entry(config, *commit_index + 1),
                    no: NodeSet::EMPTY,
                })
            }
        }
    }

    fn awaits(&self, message: &Message) -> Option<bool> {
        Some(match (&self.role, message) {
            (Role::Leader(_), Message::Appended(answer)) => answer.matched > self.server.commit_index,
            other => matches!(
                other,
                (Role::PreCandidate(_), Message::PreVoted(_)) | (Role::Candidate(_), Message::Voted(_))
            ),
        })
    }

    fn fields(&self, config: &Config, out: &mut Vec<InspectorField>) {
        let Server { durable: Durable { term, voted_for, log, .. }, commit_index, config_history, .. } =
            &self.server;
        fields! { out;
            Disk "term" = *term,
            Disk "voted for" = *voted_for,
            Disk "last index" = log.last_index(),
            Disk "last term" = log.last_term(),
            Memory "commit index" = *commit_index,
        }
        match &self.role {
            Role::Follower(role) => {
                fields! { out; Memory "leader" = role.leader }
                if config.tracks_leader_contact() {
                    fields! { out; Memory "leader reachable" = role.in_touch }
                }
            }
            Role::PreCandidate(PreCandidate { votes }) | Role::Candidate(Candidate { votes }) => {
                fields! { out; Memory "votes" = votes.yes(), Memory "rejections" = votes.no() }
            }
            Role::Leader(role) => {
                fields! { out;
                    Memory "lowest match index" = role.min_match_index(config),
                    Memory "probing" = role.probing(),
                }
                if config.set.checkquorum {
                    fields! { out; Memory "heard from" = role.recently_active() }
                }
                if role.read_rounds.pending_read_count() > 0 {
                    fields! { out; Memory "pending reads" = role.read_rounds.pending_read_count() }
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
            let ActiveConfiguration { now, next } = config_history.latest().in_force;
            fields! { out; Disk "configuration" = u32::from(now) }
            if let Some(next) = next {
                fields! { out; Disk "next configuration" = u32::from(next) }
            }
        }
    }

    fn cells(&self, _config: &Config, out: &mut Vec<StateCell>) {
        self.server.machine.cells(out);
    }
}

impl Raft {
    /// Compares the message's term with the current term (§5.1), and returns whether to handle the message. The
    /// server adopts a newer term and rejects an older term.
    fn check_message_term(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: &Message) -> bool {
        // A pre-vote refers to a future term, which must not be adopted (dissertation §9.6).
        if let Message::PreVote(_) | Message::PreVoted(PreVoted { granted: true, .. }) = message {
            return true;
        }
        match message.term().cmp(&self.server.term()) {
            Ordering::Less => {
                self.reject_stale_message(ctx, from, message);
                false
            }
            Ordering::Equal => true,
            Ordering::Greater => self.on_higher_term(ctx, from, message),
        }
    }

    /// Rejects a request from an older term by replying with the current term. Other stale messages are ignored.
    fn reject_stale_message(&self, ctx: &mut StepContext<'_>, from: NodeId, message: &Message) {
        let (term, mine) = (message.term(), self.server.term());
        match message {
            Message::RequestVote(RequestVote { last, .. }) => {
                ctx.because(Why::RefuseVoteStale { candidate: from, term, mine });
                ctx.send(from, Voted { term: mine, granted: false, last: *last });
            }
            Message::AppendEntries(_) | Message::InstallSnapshot(_) => {
                ctx.because(Why::RefuseStaleLeader { leader: from, term, mine });
                let (prev_index, acknowledged, hint, round) = (Index(0), false, EntryId::default(), 0);
                ctx.send(from, Rejected { term: mine, prev_index, acknowledged, hint, round });
            }
            Message::PreVote(_)
            | Message::PreVoted(_)
            | Message::Voted(_)
            | Message::Appended(_)
            | Message::Rejected(_)
            | Message::TimeoutNow(_) => ctx.because(Why::IgnoreStale { from, term, mine }),
        }
    }

    /// Adopts a message's newer term, unless it is a vote request that the server ignores because it has a leader.
    /// Returns whether to handle the message. Replies are dropped because the server has sent no requests in the
    /// new term, and `TimeoutNow` is dropped because it is valid only from the server's current leader.
    fn on_higher_term(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: &Message) -> bool {
        let term = message.term();
        if let Message::RequestVote(RequestVote { told: false, .. }) = message
            && self.ignores_candidates(ctx)
        {
            ctx.because(match self.leader() {
                Some(leader) if leader == ctx.me => Why::KeepOffice { candidate: from, term },
                Some(leader) => Why::IgnoreDisruptive { candidate: from, term, leader },
                None => Why::StayBound { candidate: from, term },
            });
            return false;
        }
        self.enter_term(ctx, term, from);
        matches!(message, Message::RequestVote(_) | Message::AppendEntries(_) | Message::InstallSnapshot(_))
    }

    /// Handles a message of the server's own term, or a pre-vote.
    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: &Message) {
        let term = message.term();
        let Self { server, role } = self;
        match (role, message) {
            (_, Message::PreVote(request)) => self.on_pre_vote(ctx, from, request),
            (_, Message::RequestVote(request)) => self.on_request_vote(ctx, from, request),
            (_, Message::TimeoutNow(_)) => self.on_timeout_now(ctx, from),

            (Role::PreCandidate(candidate), Message::PreVoted(answer)) => {
                match candidate.on_pre_voted(server, ctx, from, answer) {
                    VoteResult::Pending => {}
                    VoteResult::Won => self.become_candidate(ctx, false),
                    VoteResult::Lost => self.become_follower(ctx, None),
                }
            }
            (Role::Candidate(candidate), Message::Voted(answer)) => {
                if candidate.on_voted(server, ctx, from, answer) {
                    let voters = candidate.votes.yes();
                    self.become_leader(ctx, voters);
                }
            }
            (_, Message::PreVoted(_) | Message::Voted(_)) => {
                ctx.because(Why::IgnoreLateVote { voter: from, term });
            }

            (Role::Follower(follower), Message::AppendEntries(append)) if follower.leader == Some(from) => {
                follower.on_append_entries(server, ctx, from, append);
            }
            (Role::Follower(follower), Message::InstallSnapshot(install))
                if follower.leader == Some(from) =>
            {
                follower.on_install_snapshot(server, ctx, from, install.clone());
            }
            (Role::Leader(_), Message::AppendEntries(_) | Message::InstallSnapshot(_)) => {
                ctx.because(Why::RefuseRival { rival: from, term });
            }
            (_, Message::AppendEntries(_) | Message::InstallSnapshot(_)) => {
                // The first message from the leader of this term: followers learn who leads, candidates give
                // up (§5.2).
                ctx.because(Why::FollowLeader { leader: from, term });
                self.become_follower(ctx, Some(from));
                self.on_message(ctx, from, message);
            }

            (Role::Leader(leader), Message::Appended(answer)) => {
                let leads = leader.on_appended(server, ctx, from, answer);
                self.maybe_step_down(ctx, leads);
            }
            (Role::Leader(leader), Message::Rejected(rejection)) => {
                leader.on_rejected(server, ctx, from, rejection);
            }
            (_, Message::Appended(_) | Message::Rejected(_)) => ctx.because(Why::IgnoreAnswer { from, term }),
        }
    }

    fn on_timer(&mut self, ctx: &mut StepContext<'_>, timer: Timer) {
        let Self { server, role } = self;
        match (role, timer) {
            (Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_), Timer::Election) => {
                self.on_election_timeout(ctx);
            }
            (Role::Follower(Follower { leader: Some(leader), in_touch, .. }), Timer::Contact)
                if ctx.config.tracks_leader_contact() =>
            {
                ctx.because(Why::LoseTouch { leader: *leader });
                *in_touch = false;
            }
            (Role::Leader(leader), Timer::Heartbeat) => {
                let leads = leader.on_heartbeat_timer(server, ctx);
                self.maybe_step_down(ctx, leads);
            }
            (Role::Leader(leader), Timer::Quorum) if ctx.config.set.checkquorum => {
                let leads = leader.on_quorum_timer(server, ctx);
                self.maybe_step_down(ctx, leads);
            }
            (Role::Leader(leader), Timer::Transfer) => leader.on_transfer_timer(server, ctx),
            // A user can fire any timer, even one that was never set.
            (Role::Leader(_), Timer::Election | Timer::Contact | Timer::Quorum)
            | (
                Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_),
                Timer::Heartbeat | Timer::Contact | Timer::Quorum | Timer::Transfer,
            ) => ctx.because(Why::IgnoreTimer {}),
        }
    }

    fn on_request(&mut self, ctx: &mut StepContext<'_>, id: RequestId, op: Op) {
        if let Role::Leader(leader) = &mut self.role {
            leader.on_client_request(&mut self.server, ctx, id, op);
            return;
        }
        let leader = self.leader();
        ctx.because(leader.map_or(Why::NoLeader {}, |leader| Why::Redirect { leader }));
        ctx.reply(id, Outcome::Redirect(leader));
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
    pub(super) const fn has_recent_leader_contact(&self) -> bool {
        match &self.role {
            Role::Follower(follower) => follower.in_touch,
            Role::PreCandidate(_) | Role::Candidate(_) => false,
            Role::Leader(_) => true,
        }
    }

    /// Returns whether the server ignores vote requests to protect an active leader from disruption (dissertation
    /// §4.2.3).
    fn ignores_candidates(&self, ctx: &StepContext<'_>) -> bool {
        self.server.is_bound_by_lease(ctx.now)
            || ctx.config.has_sticky_leader() && self.has_recent_leader_contact()
    }

    /// Enters a later term, in which the server knows no leader yet.
    fn enter_term(&mut self, ctx: &mut StepContext<'_>, term: Term, from: NodeId) {
        let before = self.server.term();
        ctx.because(match self.role {
            Role::Leader(_) => Why::StepDown { term, from, before },
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => {
                Why::AdoptTerm { term, from, before }
            }
        });
        self.become_follower(ctx, None);
        if ctx.config.flaws.forgets_promise && self.server.is_bound_by_lease(ctx.now) {
            ctx.because(Why::ForgetPromise { term });
            self.server.lease_granted_until = LocalTime(0);
        }
        self.server.write_vote(ctx, term, None);
    }

    /// Becomes a follower if `leads` is `Break`, which is how the leader's message and timer handlers ask to step down.
    fn maybe_step_down(&mut self, ctx: &mut StepContext<'_>, leads: ControlFlow<()>) {
        if leads.is_break() {
            self.become_follower(ctx, None);
        }
    }

    /// Appends a command to the log if this server is the leader. Returns whether it was appended.
    pub(crate) fn propose(&mut self, ctx: &mut StepContext<'_>, command: Command) -> bool {
        match &mut self.role {
            Role::Leader(leader) => {
                leader.append(&mut self.server, ctx, command);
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
    pub(crate) fn unapplied_commands(&self) -> impl Iterator<Item = Command> + '_ {
        let Server { durable, commit_index, .. } = &self.server;
        durable.log.iter_from(*commit_index + 1).map(|entry| entry.command)
    }

    /// Asserts the single-server invariants, which must hold after every step.
    ///
    /// # Panics
    /// Panics if an invariant is violated, which indicates a bug in this module.
    #[cfg(test)]
    pub(crate) fn assert_invariants(&self, config: &Config) {
        let server @ Server { me, durable, commit_index, lease_granted_until, .. } = &self.server;
        assert!(*commit_index <= durable.log.last_index(), "commits entries that it does not have");
        assert!(*commit_index >= durable.log.base().index, "has compacted what is not committed");
        assert!(durable.log.last_term() <= durable.term, "holds an entry of a term it has not reached");
        assert!(
            *lease_granted_until == LocalTime(0) || config.uses_leases(),
            "is bound although nobody relies on it"
        );
        match &self.role {
            Role::Follower(role) => {
                assert!(!role.in_touch || role.leader.is_some(), "is in touch with nobody");
                assert!(!role.in_touch || config.tracks_leader_contact(), "keeps touch needlessly");
            }
            Role::PreCandidate(_) => assert!(config.set.prevote, "asks first although PreVote is off"),
            Role::Candidate(role) => {
                assert_eq!(durable.voted_for, Some(*me), "stands without voting for itself");
                let own = role.votes.yes().contains(*me);
                assert!(!own || !role.votes.has_won(server.quorum_rule(config)), "has won and does not lead");
            }
            Role::Leader(leader) => {
                assert_eq!(durable.voted_for, Some(*me), "leads without its own vote");
                leader.assert_invariants(server, config);
            }
        }
    }
}
