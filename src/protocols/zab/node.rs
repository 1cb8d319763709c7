//! The Zab node, which receives all inputs and dispatches them to the roles.

use super::follower::FollowerStage;
use super::leader::LeaderPhase;
use super::{
    Body, Config, Durable, Follower, Leader, Looking, Message, Office, Packet, SPEC, Server, StepContext,
    Timer, Vote, Why, Zxid,
};
use crate::machines::Machine;
use crate::model::declare::fields;
use crate::model::{
    Command, Input, Inspection, InspectorField, NodeId, NodeSet, Op, Outcome, Protocol, QuorumProgress,
    RequestId, Setup, Spec, StateCell,
};
use std::collections::BTreeSet;
use std::ops::ControlFlow;

/// The role of a server, with the state that only this role has.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// The server looks for a leader.
    Looking(Looking),
    /// The server follows a leader, or observes.
    Follower(Follower),
    /// The server leads, or prepares to lead.
    Leader(Box<Leader>),
}

/// A Zab server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Zab {
    pub(super) server: Server,
    pub(super) role: Role,
}

impl Protocol for Zab {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;
    const BY_QUORUM: bool = true;

    fn configure(setup: &Setup<'_>) -> Config {
        Config::new(setup)
    }

    fn linearizable(setup: &Setup<'_>) -> bool {
        !Config::new(setup).local_reads()
    }

    fn boot(durable: Durable, ctx: &mut StepContext<'_>) -> Self {
        let StepContext { me, config, .. } = *ctx;
        let last = durable.last();
        ctx.because(Why::Start { epoch: durable.current_epoch, of: last.epoch, counter: last.counter });
        let commit_index = durable.log.base().index;
        let machine = durable.snapshot.as_ref();
        let machine = machine.map_or_else(|| Machine::new(config.machine), |held| (*held.machine).clone());
        let vote = Vote { epoch: durable.current_epoch, zxid: last, leader: me };
        let (is_observer, pending_requests) = (config.is_observer(me), BTreeSet::new());
        let server = Server {
            me,
            is_observer,
            durable,
            election_round: 0,
            vote,
            commit_index,
            machine,
            pending_requests,
        };
        let mut node = Self { server, role: Role::Looking(Looking::default()) };
        node.become_looking(ctx);
        node
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        self.apply_weight_changes(ctx);
        match input {
            Input::Message { from, message } => self.on_message(ctx, from, message),
            Input::Timer(timer) => self.on_timer(ctx, timer),
            Input::Request { id, op } => self.on_request(ctx, id, op),
        }
    }

    fn inspect(&self) -> Inspection<'_> {
        let (role, leads) = match &self.role {
            Role::Looking(_) => (Office::Looking, false),
            Role::Follower(_) => {
                (if self.server.is_observer { Office::Observer } else { Office::Follower }, false)
            }
            Role::Leader(leader) => (
                if leader.is_established() { Office::Leader } else { Office::Prospective },
                leader.phase >= LeaderPhase::Synchronisation,
            ),
        };
        Inspection {
            role: role as u8,
            epoch: self.server.durable.accepted_epoch.0,
            leads,
            log: Some(&self.server.durable.log),
            commit: self.server.commit_index,
            ..Inspection::default()
        }
    }

    fn layout(_config: &Config) -> crate::model::picture::Layout {
        super::picture::layout()
    }

    fn gathering(&self, config: &Config) -> Option<QuorumProgress> {
        let Server { durable, commit_index, vote, .. } = &self.server;
        let (phase, epoch, yes) = match &self.role {
            Role::Looking(looking) => (super::DISCOVER, durable.accepted_epoch, looking.supporters_of(*vote)),
            Role::Follower(_) => return None,
            Role::Leader(leader) => {
                let (phase, yes) = leader.quorum_progress(durable, *commit_index)?;
                (phase, leader.epoch.max(durable.accepted_epoch), yes)
            }
        };
        let yes = yes.and(NodeSet::full(config.rule.nodes()));
        Some(QuorumProgress { phase: phase as u8, epoch: epoch.0, yes, no: NodeSet::EMPTY })
    }

    fn awaits(&self, message: &Message) -> Option<bool> {
        let (Role::Leader(leader), Message::Packet(Packet { body: Body::Ack { counter }, .. })) =
            (&self.role, message)
        else {
            return None;
        };
        Some(leader.awaits_quorum(*counter, self.server.commit_index))
    }

    fn fields(&self, _config: &Config, out: &mut Vec<InspectorField>) {
        let Server { durable, commit_index, vote, election_round, .. } = &self.server;
        let last = durable.last();
        let delivered = durable.zxid(*commit_index).unwrap_or_default();
        fields! { out;
            Disk "promised epoch" = durable.accepted_epoch,
            Disk "current epoch" = durable.current_epoch,
            Disk "last zxid: epoch" = last.epoch,
            Disk "last zxid: counter" = last.counter,
            Memory "delivered: epoch" = delivered.epoch,
            Memory "delivered: counter" = delivered.counter,
            Memory "election round" = *election_round,
        }
        let connecting = text!("stage.connecting", "connecting");
        let discovery = text!("stage.discovery", "discovery");
        let synchronisation = text!("stage.synchronisation", "synchronisation");
        let broadcast = text!("stage.broadcast", "broadcast");
        match &self.role {
            Role::Looking(looking) => fields! { out;
                Memory "vote for" = vote.leader,
                Memory "votes received" = looking.received_votes.keys().copied().collect::<NodeSet>(),
            },
            Role::Follower(role) => {
                let stage = match role.stage {
                    FollowerStage::Connecting => connecting,
                    FollowerStage::Promised => discovery,
                    FollowerStage::ReceivedHistory | FollowerStage::EnteredEpoch => synchronisation,
                    FollowerStage::Active => broadcast,
                };
                fields! { out; Memory "leader" = role.leader, Memory "phase" = stage }
            }
            Role::Leader(leader) => {
                let phase = match leader.phase {
                    LeaderPhase::Discovery | LeaderPhase::Promises => discovery,
                    LeaderPhase::Synchronisation => synchronisation,
                    LeaderPhase::Broadcast => broadcast,
                };
                let (connected, active) = leader.connected_and_active();
                fields! { out;
                    Memory "phase" = phase,
                    Memory "connected" = connected,
                    Memory "serving" = active,
                }
            }
        }
    }

    fn cells(&self, _config: &Config, out: &mut Vec<StateCell>) {
        self.server.machine.cells(out);
    }
}

impl Zab {
    /// Restarts the election if a manual change of weights gave this server a vote or removed it. This is necessary
    /// because leaders send different messages to observers and followers, and only voters take part in elections.
    fn apply_weight_changes(&mut self, ctx: &mut StepContext<'_>) {
        let Self { server, role } = self;
        let observed = std::mem::replace(&mut server.is_observer, ctx.config.is_observer(ctx.me));
        let (looks, leader) = (matches!(role, Role::Looking(_)), server.vote.leader);
        ctx.because(match (observed, server.is_observer) {
            (false, true) => Why::LoseVote {},
            (true, false) => Why::GainVote {},
            (false, false) if looks && ctx.config.is_observer(leader) => Why::VoteInVain { leader },
            (false, false) | (true, true) => return,
        });
        self.become_looking(ctx);
    }

    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        let Self { server, role } = self;
        let flow = match (role, message) {
            (_, Message::Notification(notice)) => return self.on_notification(ctx, from, &notice),
            (Role::Leader(leader), Message::FollowerInfo(info)) => {
                leader.on_follower_info(server, ctx, from, &info)
            }
            (Role::Looking(_) | Role::Follower(_), Message::FollowerInfo(_)) => {
                return ctx.because(Why::RefuseConnection { from });
            }
            (Role::Looking(_), Message::Packet(Packet { epoch, session, .. })) => {
                return ctx.because(Why::IgnoreConnection { from, epoch, session });
            }
            (Role::Follower(follower), Message::Packet(packet)) => {
                follower.on_packet(server, ctx, from, packet)
            }
            (Role::Leader(leader), Message::Packet(packet)) => {
                return leader.on_packet(server, ctx, from, packet);
            }
        };
        self.maybe_restart_election(ctx, flow);
    }

    fn on_timer(&mut self, ctx: &mut StepContext<'_>, timer: Timer) {
        let Self { server, role } = self;
        match (role, timer) {
            (Role::Looking(looking), Timer::Notify) => {
                let found = looking.on_notify_timer(server, ctx);
                self.maybe_finish_election(ctx, found);
            }
            (Role::Looking(looking), Timer::Settle) => {
                let found = looking.on_settle_timer(server, ctx);
                self.maybe_finish_election(ctx, found);
            }
            (Role::Follower(follower), Timer::Contact) => {
                ctx.because(Why::LoseLeader { leader: follower.leader, epoch: follower.epoch });
                self.become_looking(ctx);
            }
            (Role::Follower(follower), Timer::Tick) => follower.on_tick(server, ctx),
            (Role::Leader(leader), Timer::Contact) => {
                let flow = leader.on_contact_timer(ctx);
                self.maybe_restart_election(ctx, flow);
            }
            (Role::Leader(leader), Timer::Tick) => leader.on_tick(server, ctx),
            // A user can fire any timer, even one that was never set.
            (Role::Looking(_), Timer::Contact | Timer::Tick)
            | (Role::Follower(_) | Role::Leader(_), Timer::Notify | Timer::Settle) => {
                ctx.because(Why::IgnoreTimer {});
            }
        }
    }

    /// Starts a new election if the follower's or leader's handler returned `Break`.
    fn maybe_restart_election(&mut self, ctx: &mut StepContext<'_>, flow: ControlFlow<()>) {
        if flow.is_break() {
            self.become_looking(ctx);
        }
    }

    /// Accepts a client request if the server is serving clients. The reply is sent when this server delivers the
    /// transaction.
    fn on_request(&mut self, ctx: &mut StepContext<'_>, id: RequestId, op: Op) {
        let Self { server, role } = self;
        let (client, seq) = (u32::from(id.client.0) + 1, id.seq);
        let serves = match role {
            Role::Looking(_) => false,
            Role::Follower(follower) => follower.stage == FollowerStage::Active,
            Role::Leader(leader) => leader.is_established(),
        };
        if !serves {
            ctx.because(Why::NotServing { client, seq });
            ctx.reply(id, Outcome::Redirect(None));
            return;
        }
        if let Some(outcome) = server.machine.read(op).filter(|_| ctx.config.local_reads()) {
            let Zxid { epoch, counter } = server.durable.zxid(server.commit_index).unwrap_or_default();
            ctx.because(Why::ReadLocally { client, seq, epoch, counter });
            ctx.reply(id, outcome);
            return;
        }
        if let Some(outcome) = server.machine.answer(id, op) {
            ctx.because(Why::AnswerRetry { client, seq });
            ctx.reply(id, outcome);
            return;
        }
        server.pending_requests.insert(id);
        let command = Command { request: id, op };
        match role {
            Role::Looking(_) => {}
            Role::Follower(follower) => {
                ctx.because(Why::Forward { leader: follower.leader, client, seq });
                follower.send_to_leader(ctx, Body::Request(command));
            }
            Role::Leader(leader) => leader.propose_request(server, ctx, None, command),
        }
    }

    /// Asserts the single-server invariants of §VI-B, which must hold after every step.
    ///
    /// # Panics
    /// Panics if an invariant is violated, which indicates a bug in this module.
    #[cfg(test)]
    pub(crate) fn assert_invariants(&self, config: &Config) {
        let Server { durable, is_observer, commit_index, .. } = &self.server;
        self.server.assert_invariants(config);
        match &self.role {
            Role::Looking(looking) => {
                assert!(!looking.is_awaiting_better_vote || !is_observer, "an observer waits for votes")
            }
            Role::Follower(role) => {
                if role.stage >= FollowerStage::Promised {
                    assert_eq!(durable.accepted_epoch, role.epoch, "follows in another epoch");
                }
                if role.stage >= FollowerStage::EnteredEpoch {
                    // Invariant 3: the server has left all older epochs and accepts no transactions from them.
                    assert_eq!(durable.current_epoch, role.epoch, "serves in an epoch it is not in");
                } else {
                    assert!(durable.current_epoch <= role.epoch || role.stage == FollowerStage::Connecting);
                }
            }
            Role::Leader(leader) => {
                assert!(!is_observer, "an observer leads");
                leader.assert_invariants(durable, *commit_index);
            }
        }
    }
}
