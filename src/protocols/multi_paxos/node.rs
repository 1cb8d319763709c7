//! The Multi-Paxos node, which receives all inputs, checks their ballots and dispatches messages to the roles.

use super::{
    ACCEPT, Candidate, ChosenSlotsReport, Config, Durable, Leader, Message, Nack, Office, SPEC, StepContext,
    Timer, Why, Write,
};
use crate::machines::Machine;
use crate::model::declare::fields;
use crate::model::{
    Ballot, Index, Input, Inspection, InspectorField, LocalTime, NodeId, Op, Outcome, Protocol,
    QuorumProgress, RequestId, Setup, Spec, StateCell,
};
use std::collections::BTreeSet;

/// The role of a node as a proposer, with the state that only this role has. Every node is an acceptor and a
/// learner as well.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// The node proposes nothing, and waits for a leader.
    Follower {
        /// The current leader, if the node knows it.
        leader: Option<NodeId>,
    },
    /// Phase 1: the node asks for promises.
    Candidate(Candidate),
    /// The node orders commands by running phase 2 for each of them.
    Leader(Leader),
}

/// The state of a node as an acceptor and a learner, whatever its role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    pub(super) durable: Durable,
    /// The slots that a leader has reported as chosen.
    pub(super) reported_chosen: ChosenSlotsReport,
    /// The highest slot up to which all commands are known to be chosen and have been executed.
    pub(super) chosen_through: Index,
    pub(super) machine: Machine,
    /// The slots after a gap that the node has executed. Empty unless the `skips-gaps` flaw is enabled.
    pub(super) executed_after_gap: BTreeSet<Index>,
    /// The expiry time and holder of the lease that this node granted. Until it expires, the node makes promises
    /// only to the holder.
    pub(super) granted_lease: (LocalTime, Option<NodeId>),
}

/// A node of Multi-Paxos.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct MultiPaxos {
    pub(super) me: NodeId,
    pub(super) node: Node,
    pub(super) role: Role,
}

impl Protocol for MultiPaxos {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;
    const BY_QUORUM: bool = true;

    fn configure(setup: &Setup<'_>) -> Config {
        Config::new(setup)
    }

    fn boot(durable: Durable, ctx: &mut StepContext<'_>) -> Self {
        let config = ctx.config;
        let machine = match &durable.snapshot {
            Some(machine) => Machine::clone(machine),
            None => Machine::new(config.machine),
        };
        let (chosen_through, known) = (durable.log.base().index, durable.chosen);
        let is_restart = durable != Durable::default();
        let (reported_chosen, executed_after_gap, granted_lease) =
            (ChosenSlotsReport::default(), BTreeSet::new(), (LocalTime(0), None));
        let mut node =
            Node { durable, reported_chosen, chosen_through, machine, executed_after_gap, granted_lease };
        let promised = node.promised();
        if is_restart {
            ctx.because(Why::Restart { promised, chosen: known, last: node.last_filled_slot() });
            // After a restart the node does not know whether it has granted a lease.
            node.grant_lease(config, ctx.now, None);
        } else {
            ctx.because(Why::Start {});
        }
        ctx.set_timer(Timer::Election, config.set.election);
        for slot in (chosen_through + 1).through(known) {
            let Some(entry) = node.durable.log.get(slot).copied() else { break };
            node.execute_slot(ctx, slot, entry.command, None);
        }
        Self { me: ctx.me, node, role: Role::Follower { leader: None } }
    }

    fn lead(&mut self, ctx: &mut StepContext<'_>) {
        ctx.set_timer(Timer::Election, crate::model::Span(0));
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match input {
            Input::Message { from, message } => {
                if self.admit_message(ctx, from, &message) {
                    self.on_message(ctx, from, message);
                }
            }
            Input::Timer(timer) => self.on_timer(ctx, timer),
            Input::Request { id, op } => self.on_request(ctx, id, op),
        }
    }

    fn inspect(&self) -> Inspection<'_> {
        let (role, leads) = match self.role {
            Role::Follower { .. } => (Office::Follower, false),
            Role::Candidate(_) => (Office::Candidate, false),
            Role::Leader(_) => (Office::Leader, true),
        };
        Inspection {
            role: role as u8,
            epoch: self.node.promised().bits(),
            leads,
            log: Some(&self.node.durable.log),
            beyond: Some(&self.node.durable.beyond),
            commit: self.node.chosen_through,
            ..Inspection::default()
        }
    }

    fn layout(config: &Config) -> crate::model::picture::Layout {
        super::picture::layout(config)
    }

    fn card(&self, _config: &Config, _now: LocalTime, card: &mut crate::model::picture::Card) {
        if let Machine::Tree(tree) = &self.node.machine {
            super::picture::add_directory_rows(tree, card);
        }
    }

    fn gathering(&self, _config: &Config) -> Option<QuorumProgress> {
        let (phase, tally) = match &self.role {
            Role::Follower { .. } => return None,
            Role::Candidate(role) => (role.promises.phase(), &role.promises),
            Role::Leader(role) => (ACCEPT, &role.open.values().find(|proposal| !proposal.chosen)?.accepts),
        };
        Some(QuorumProgress {
            phase: phase as u8,
            epoch: self.node.promised().bits(),
            yes: tally.yes(),
            no: tally.no(),
        })
    }

    fn awaits(&self, message: &Message) -> Option<bool> {
        Some(match (&self.role, message) {
            (Role::Leader(role), Message::Accepted(answer)) => {
                *role.open.iter().find(|(_, proposal)| !proposal.chosen)?.0 == answer.slot
            }
            (Role::Leader(_), Message::Nack(answer)) => answer.promised > answer.ballot,
            other => matches!(other, (Role::Candidate(_), Message::Promise(_) | Message::Nack(_))),
        })
    }

    fn fields(&self, _config: &Config, out: &mut Vec<InspectorField>) {
        fields! { out;
            Disk "promised" = self.node.promised(),
            Disk "last slot" = self.node.last_filled_slot(),
            Disk "chosen, on disk" = self.node.durable.chosen,
            Memory "chosen up to" = self.node.chosen_through,
        }
        match &self.role {
            Role::Follower { leader } => fields! { out; Memory "leader" = *leader },
            Role::Candidate(role) => fields! { out;
                Memory "promises" = role.promises.yes(),
                Memory "rejections" = role.promises.no(),
            },
            Role::Leader(role) => fields! { out;
                Memory "next slot" = role.next,
                Memory "pending proposals" = role.open.len() as u32,
                Memory "commands waiting" = role.queue.len() as u32,
            },
        }
    }

    fn cells(&self, _config: &Config, out: &mut Vec<StateCell>) {
        self.node.machine.cells(out);
    }
}

impl MultiPaxos {
    /// Returns whether the message's ballot allows it to be handled. Ballots below the promised ballot are rejected
    /// (P1a). Only a ballot's owner may use it, and a reply counts only for its own ballot.
    fn admit_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: &Message) -> bool {
        let (ballot, promised) = (message.ballot(), self.node.promised());
        match message {
            Message::Prepare(_) | Message::Accept(_) | Message::Heartbeat(_) => {
                if ballot.node() != from || from == ctx.me {
                    ctx.because(Why::IgnoreStranger { from, ballot });
                    return false;
                }
                if ballot < promised {
                    ctx.because(Why::Refuse { from, ballot, promised });
                } else if matches!(message, Message::Prepare(_)) && self.is_bound_by_lease(ctx, from) {
                    ctx.because(Why::RefuseBound { from, ballot, promised });
                } else {
                    return true;
                }
                ctx.send(from, Nack { ballot, promised });
                false
            }
            Message::Nack(Nack { promised: higher, .. }) if *higher > promised => {
                // Other nodes may have promised the higher ballot, so only a ballot above it can succeed.
                ctx.because(Why::HearHigher { from, ballot: *higher, mine: promised });
                self.yield_to_higher_ballot(ctx, *higher, from);
                ctx.persist(&mut self.node.durable, Write::Promised(*higher));
                false
            }
            Message::Nack(_) | Message::Promise(_) | Message::Accepted(_) | Message::Heard(_) => {
                let current = ballot == promised && ballot.node() == ctx.me;
                if !current {
                    ctx.because(Why::IgnoreLate { from, ballot });
                }
                current
            }
            Message::Learn(_) | Message::Chosen(_) | Message::Snapshot(_) => true,
        }
    }

    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        let ballot = message.ballot();
        let Self { node, role, .. } = self;
        match (role, message) {
            // The acceptor and learner, independent of the role as a proposer.
            (_, Message::Prepare(request)) => self.on_prepare(ctx, from, &request),
            (_, Message::Accept(request)) => self.on_accept(ctx, &request),
            (_, Message::Heartbeat(heartbeat)) => self.on_heartbeat(ctx, &heartbeat),
            (_, Message::Learn(request)) => node.on_learn(ctx, from, request.first),

            // The proposer.
            (Role::Candidate(candidate), Message::Promise(promise)) => {
                if candidate.on_promise(node, ctx, from, &promise) {
                    let (promises, reports) =
                        (candidate.promises.yes(), std::mem::take(&mut candidate.reports));
                    self.become_leader(ctx, promises, &reports);
                }
            }
            (Role::Candidate(candidate), Message::Nack(_)) => {
                if candidate.on_lease_rejection(ctx, from, ballot) {
                    self.become_follower(ctx, None);
                }
            }
            (Role::Leader(leader), Message::Accepted(answer)) => leader.on_accepted(node, ctx, from, answer),
            (Role::Leader(leader), Message::Heard(answer)) => leader.on_heartbeat_ack(ctx, from, answer),

            // The learner. A leader already knows all chosen slots from phase 1.
            (Role::Follower { .. } | Role::Candidate(_), Message::Chosen(chosen)) => {
                self.on_chosen(ctx, from, &chosen.slots);
            }
            (Role::Follower { .. } | Role::Candidate(_), Message::Snapshot(snapshot)) => {
                self.on_snapshot(ctx, from, &snapshot);
            }
            (Role::Leader(_), Message::Chosen(_) | Message::Snapshot(_))
            | (_, Message::Promise(_) | Message::Nack(_) | Message::Accepted(_) | Message::Heard(_)) => {
                ctx.because(Why::IgnoreLate { from, ballot });
            }
        }
    }

    fn on_timer(&mut self, ctx: &mut StepContext<'_>, timer: Timer) {
        match (&mut self.role, timer) {
            (Role::Follower { .. } | Role::Candidate(_), Timer::Election) => {
                self.on_election_timeout(ctx);
            }
            (Role::Leader(leader), Timer::Heartbeat) => {
                if leader.on_heartbeat_timer(&mut self.node, ctx).is_break() {
                    self.step_down(ctx);
                }
            }
            // A user can fire any timer, even one that was never set.
            (Role::Leader(_), Timer::Election)
            | (Role::Follower { .. } | Role::Candidate(_), Timer::Heartbeat) => {
                ctx.because(Why::IgnoreTimer {});
            }
        }
    }

    fn on_request(&mut self, ctx: &mut StepContext<'_>, id: RequestId, op: Op) {
        let leader = match &mut self.role {
            Role::Leader(leader) => return leader.on_client_request(&mut self.node, ctx, id, op),
            Role::Follower { leader } => *leader,
            Role::Candidate(_) => None,
        };
        ctx.because(leader.map_or(Why::NoLeader {}, |leader| Why::Redirect { leader }));
        ctx.reply(id, Outcome::Redirect(leader));
    }

    /// Stops proposing, because there is a higher ballot.
    pub(super) fn yield_to_higher_ballot(&mut self, ctx: &mut StepContext<'_>, ballot: Ballot, to: NodeId) {
        let mine = self.node.promised();
        match self.role {
            Role::Follower { .. } => {}
            Role::Candidate(_) => ctx.because(Why::GiveUp { to, ballot, mine }),
            Role::Leader(_) => ctx.because(Why::StepDown { to, ballot, mine }),
        }
        self.become_follower(ctx, None);
    }

    pub(super) fn become_follower(&mut self, ctx: &mut StepContext<'_>, leader: Option<NodeId>) {
        if let Role::Leader(_) = self.role {
            ctx.cancel_timer(Timer::Heartbeat);
            ctx.set_timer(Timer::Election, ctx.config.set.election);
        }
        self.role = Role::Follower { leader };
    }

    /// Asserts the single-node invariants, which must hold after every step.
    ///
    /// # Panics
    /// Panics if an invariant is violated, which indicates a bug in this module.
    #[cfg(test)]
    pub(crate) fn invariants(&self, config: &Config) {
        let Self { me, node, role } = self;
        node.assert_invariants(config);
        match role {
            Role::Follower { leader } => assert_ne!(*leader, Some(*me), "follows itself"),
            Role::Candidate(candidate) => {
                assert_eq!(node.promised().node(), *me, "prepares another's ballot");
                assert!(!candidate.promises.has_won(&config.rule), "has won and does not lead");
            }
            Role::Leader(leader) => {
                assert_eq!(node.promised().node(), *me, "leads another's ballot");
                leader.assert_invariants(node, config);
            }
        }
    }
}

impl Node {
    /// The highest ballot that the node has promised. For a candidate or leader, it is the node's own ballot.
    pub(super) const fn promised(&self) -> Ballot {
        self.durable.promised
    }

    /// The last slot in which the node has a command.
    pub(super) fn last_filled_slot(&self) -> Index {
        let beyond = self.durable.beyond.last_key_value().map(|(slot, _)| *slot);
        beyond.unwrap_or(self.durable.log.last_index())
    }

    #[cfg(test)]
    fn assert_invariants(&self, config: &Config) {
        let Self { durable, chosen_through, reported_chosen, .. } = self;
        assert!(*chosen_through <= durable.log.last_index(), "has executed what it does not have");
        assert!(durable.chosen <= *chosen_through, "knew more than it does");
        assert!(durable.log.base().index <= *chosen_through, "has compacted what it has not executed");
        let compacted = durable.log.base().index > Index(0);
        assert_eq!(compacted, durable.snapshot.is_some(), "slots are gone without a trace");
        let gap = durable.log.last_index() + 1;
        assert!(durable.beyond.keys().all(|slot| *slot > gap), "a gap that is none");
        let highest = durable.held_from(Index(1)).map(|(_, entry)| entry.term).max().unwrap_or_default();
        assert!(highest <= self.promised().into(), "has accepted above its promise");
        assert!(reported_chosen.ballot <= self.promised(), "was told by a leader that it does not know");
        assert!(self.executed_after_gap.is_empty() || config.flaws.skips_gaps, "has skipped a gap");
    }
}
