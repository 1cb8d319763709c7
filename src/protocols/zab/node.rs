//! The Zab node, which receives all inputs and dispatches them to the roles.

use super::follower::Stage;
use super::leader::Phase;
use super::{
    Body, Config, Durable, Follower, Leader, Looking, Message, Office, Packet, SPEC, Server, Timer, Turn,
    Vote, Why, Zxid,
};
use crate::machines::Machine;
use crate::model::declare::fields;
use crate::model::{
    Cell, Command, Field, Gathering, Input, Inspection, NodeId, NodeSet, Op, Outcome, Protocol, RequestId,
    Setup, Spec,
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
pub struct Zab {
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

    fn boot(durable: Durable, turn: &mut Turn<'_>) -> Self {
        let Turn { me, config, .. } = *turn;
        let last = durable.last();
        turn.because(Why::Start { epoch: durable.current_epoch, of: last.epoch, counter: last.counter });
        let commit = durable.log.base().index;
        let machine = durable.snapshot.as_ref();
        let machine = machine.map_or_else(|| Machine::new(config.machine), |held| (*held.machine).clone());
        let vote = Vote { epoch: durable.current_epoch, zxid: last, leader: me };
        let (observer, asked) = (config.observes(me), BTreeSet::new());
        let server = Server { me, observer, durable, clock: 0, vote, commit, machine, asked };
        let mut node = Self { server, role: Role::Looking(Looking::default()) };
        node.become_looking(turn);
        node
    }

    fn step(&mut self, input: Input<Self>, turn: &mut Turn<'_>) {
        self.take_up_weights(turn);
        match input {
            Input::Message { from, message } => self.on_message(turn, from, message),
            Input::Timer(timer) => self.on_timer(turn, timer),
            Input::Request { id, op } => self.on_request(turn, id, op),
        }
    }

    fn inspect(&self) -> Inspection<'_> {
        let (role, leads) = match &self.role {
            Role::Looking(_) => (Office::Looking, false),
            Role::Follower(_) => {
                (if self.server.observer { Office::Observer } else { Office::Follower }, false)
            }
            Role::Leader(leader) => (
                if leader.is_established() { Office::Leader } else { Office::Prospective },
                leader.phase >= Phase::Synchronisation,
            ),
        };
        Inspection {
            role: role as u8,
            epoch: self.server.durable.accepted_epoch.0,
            leads,
            log: Some(&self.server.durable.log),
            commit: self.server.commit,
            ..Inspection::default()
        }
    }

    fn layout(_config: &Config) -> crate::model::picture::Layout {
        super::picture::layout()
    }

    fn gathering(&self, config: &Config) -> Option<Gathering> {
        let Server { durable, commit, vote, .. } = &self.server;
        let (phase, epoch, yes) = match &self.role {
            Role::Looking(looking) => (super::DISCOVER, durable.accepted_epoch, looking.agreeing(*vote)),
            Role::Follower(_) => return None,
            Role::Leader(leader) => {
                let (phase, yes) = leader.gathered(durable, *commit)?;
                (phase, leader.epoch.max(durable.accepted_epoch), yes)
            }
        };
        let yes = yes.and(NodeSet::full(config.rule.nodes()));
        Some(Gathering { phase: phase as u8, epoch: epoch.0, yes, no: NodeSet::EMPTY })
    }

    fn awaits(&self, message: &Message) -> Option<bool> {
        let (Role::Leader(leader), Message::Packet(Packet { body: Body::Ack { counter }, .. })) =
            (&self.role, message)
        else {
            return None;
        };
        Some(leader.awaits(*counter, self.server.commit))
    }

    fn fields(&self, _config: &Config, out: &mut Vec<Field>) {
        let Server { durable, commit, vote, clock, .. } = &self.server;
        let last = durable.last();
        let delivered = durable.zxid(*commit).unwrap_or_default();
        fields! { out;
            Disk "promised epoch" = durable.accepted_epoch,
            Disk "current epoch" = durable.current_epoch,
            Disk "last zxid: epoch" = last.epoch,
            Disk "last zxid: counter" = last.counter,
            Memory "delivered: epoch" = delivered.epoch,
            Memory "delivered: counter" = delivered.counter,
            Memory "election round" = *clock,
        }
        let connecting = text!("stage.connecting", "connecting");
        let discovery = text!("stage.discovery", "discovery");
        let synchronisation = text!("stage.synchronisation", "synchronisation");
        let broadcast = text!("stage.broadcast", "broadcast");
        match &self.role {
            Role::Looking(looking) => fields! { out;
                Memory "vote for" = vote.leader,
                Memory "votes received" = looking.received.keys().copied().collect::<NodeSet>(),
            },
            Role::Follower(role) => {
                let stage = match role.stage {
                    Stage::Connecting => connecting,
                    Stage::Promised => discovery,
                    Stage::Handed | Stage::Entered => synchronisation,
                    Stage::Active => broadcast,
                };
                fields! { out; Memory "leader" = role.leader, Memory "phase" = stage }
            }
            Role::Leader(leader) => {
                let phase = match leader.phase {
                    Phase::Discovery | Phase::Promises => discovery,
                    Phase::Synchronisation => synchronisation,
                    Phase::Broadcast => broadcast,
                };
                let (connected, active) = leader.connected();
                fields! { out;
                    Memory "phase" = phase,
                    Memory "connected" = connected,
                    Memory "serving" = active,
                }
            }
        }
    }

    fn cells(&self, _config: &Config, out: &mut Vec<Cell>) {
        self.server.machine.cells(out);
    }
}

impl Zab {
    /// Restarts the election if a manual change of weights gave this server a vote or removed it. This is necessary
    /// because leaders send different messages to observers and followers, and only voters take part in elections.
    fn take_up_weights(&mut self, turn: &mut Turn<'_>) {
        let Self { server, role } = self;
        let observed = std::mem::replace(&mut server.observer, turn.config.observes(turn.me));
        let (looks, leader) = (matches!(role, Role::Looking(_)), server.vote.leader);
        turn.because(match (observed, server.observer) {
            (false, true) => Why::LoseVote {},
            (true, false) => Why::GainVote {},
            (false, false) if looks && turn.config.observes(leader) => Why::VoteInVain { leader },
            (false, false) | (true, true) => return,
        });
        self.become_looking(turn);
    }

    fn on_message(&mut self, turn: &mut Turn<'_>, from: NodeId, message: Message) {
        let Self { server, role } = self;
        let goes_on = match (role, message) {
            (_, Message::Notification(notice)) => return self.on_notification(turn, from, &notice),
            (Role::Leader(leader), Message::FollowerInfo(info)) => {
                leader.on_follower_info(server, turn, from, &info)
            }
            (Role::Looking(_) | Role::Follower(_), Message::FollowerInfo(_)) => {
                return turn.because(Why::RefuseConnection { from });
            }
            (Role::Looking(_), Message::Packet(Packet { epoch, session, .. })) => {
                return turn.because(Why::IgnoreConnection { from, epoch, session });
            }
            (Role::Follower(follower), Message::Packet(packet)) => {
                follower.on_packet(server, turn, from, packet)
            }
            (Role::Leader(leader), Message::Packet(packet)) => {
                return leader.on_packet(server, turn, from, packet);
            }
        };
        self.maybe_look(turn, goes_on);
    }

    fn on_timer(&mut self, turn: &mut Turn<'_>, timer: Timer) {
        let Self { server, role } = self;
        match (role, timer) {
            (Role::Looking(looking), Timer::Notify) => {
                let found = looking.on_notify_timer(server, turn);
                self.maybe_settle(turn, found);
            }
            (Role::Looking(looking), Timer::Settle) => {
                let found = looking.on_settle_timer(server, turn);
                self.maybe_settle(turn, found);
            }
            (Role::Follower(follower), Timer::Contact) => {
                turn.because(Why::LoseLeader { leader: follower.leader, epoch: follower.epoch });
                self.become_looking(turn);
            }
            (Role::Follower(follower), Timer::Tick) => follower.on_tick(server, turn),
            (Role::Leader(leader), Timer::Contact) => {
                let goes_on = leader.on_contact_timer(turn);
                self.maybe_look(turn, goes_on);
            }
            (Role::Leader(leader), Timer::Tick) => leader.on_tick(server, turn),
            // A user can fire any timer, even one that was never set.
            (Role::Looking(_), Timer::Contact | Timer::Tick)
            | (Role::Follower(_) | Role::Leader(_), Timer::Notify | Timer::Settle) => {
                turn.because(Why::IgnoreTimer {});
            }
        }
    }

    /// Starts a new election if the follower's or leader's handler returned `Break`.
    fn maybe_look(&mut self, turn: &mut Turn<'_>, goes_on: ControlFlow<()>) {
        if goes_on.is_break() {
            self.become_looking(turn);
        }
    }

    /// Accepts a client request if the server is serving clients. The reply is sent when this server delivers the
    /// transaction.
    fn on_request(&mut self, turn: &mut Turn<'_>, id: RequestId, op: Op) {
        let Self { server, role } = self;
        let (client, seq) = (u32::from(id.client.0) + 1, id.seq);
        let serves = match role {
            Role::Looking(_) => false,
            Role::Follower(follower) => follower.stage == Stage::Active,
            Role::Leader(leader) => leader.is_established(),
        };
        if !serves {
            turn.because(Why::NotServing { client, seq });
            turn.reply(id, Outcome::Redirect(None));
            return;
        }
        if let Some(outcome) = server.machine.read(op).filter(|_| turn.config.local_reads()) {
            let Zxid { epoch, counter } = server.durable.zxid(server.commit).unwrap_or_default();
            turn.because(Why::ReadLocally { client, seq, epoch, counter });
            turn.reply(id, outcome);
            return;
        }
        if let Some(outcome) = server.machine.answer(id, op) {
            turn.because(Why::AnswerRetry { client, seq });
            turn.reply(id, outcome);
            return;
        }
        server.asked.insert(id);
        let command = Command { request: id, op };
        match role {
            Role::Looking(_) => {}
            Role::Follower(follower) => {
                turn.because(Why::Forward { leader: follower.leader, client, seq });
                follower.say(turn, Body::Request(command));
            }
            Role::Leader(leader) => leader.order(server, turn, None, command),
        }
    }

    /// Asserts the single-server invariants of §VI-B, which must hold after every step.
    ///
    /// # Panics
    /// Panics if an invariant is violated, which indicates a bug in this module.
    pub fn invariants(&self, config: &Config) {
        let Server { durable, observer, commit, .. } = &self.server;
        self.server.invariants(config);
        match &self.role {
            Role::Looking(looking) => assert!(!looking.settling || !observer, "an observer waits for votes"),
            Role::Follower(role) => {
                if role.stage >= Stage::Promised {
                    assert_eq!(durable.accepted_epoch, role.epoch, "follows in another epoch");
                }
                if role.stage >= Stage::Entered {
                    // Invariant 3: the server has left all older epochs and accepts no transactions from them.
                    assert_eq!(durable.current_epoch, role.epoch, "serves in an epoch it is not in");
                } else {
                    assert!(durable.current_epoch <= role.epoch || role.stage == Stage::Connecting);
                }
            }
            Role::Leader(leader) => {
                assert!(!observer, "an observer leads");
                leader.invariants(durable, *commit);
            }
        }
    }
}
