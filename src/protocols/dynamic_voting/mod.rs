//! Dynamic voting: a quorum is a majority of the last primary component, not of the whole cluster.
//!
//! # Problem
//!
//! With fixed majorities, five nodes stop at the third crash, even if the crashes are days apart and the
//! survivors have long known of the first two.
//!
//! # Idea
//!
//! Nodes that are in touch agree on a *component*. It is *primary*, and serves clients, if it has more than
//! half of the votes of the last primary component. It then takes that one's place, so the quorum shrinks and
//! grows with the cluster. A node that stops cleanly gives up its votes first, which is Galera's rule: 2 ×
//! votes present + votes that left > votes of the last primary component.
//!
//! A change can be interrupted, so that some members count by the new component and others by the old one.
//! All members therefore record an *attempt* before any of them forms the component. Whoever finds an attempt
//! that may have been formed needs a majority of it too.
//!
//! The *leader* of a component is its best connected node with data. The other members need a link only to
//! it. It puts all requests into a log, and answers when every member with data has stored them.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Beat(e, hears, backs)` | all → all | I hear these nodes, and want this leader |
//! | `Gather(e, members)` | leader → members | leave your component, and report |
//! | `Report(e, history, log)` | member → leader | my last primary component, later attempts, and log |
//! | `Refuse(e, lack)` | leader → members | we are not primary |
//! | `Attempt(e, log)` | leader → members | we may be primary: record that, and take this log |
//! | `Attempted(e)` | member → leader | both are on my disk |
//! | `Form(e)` | leader → members | all have attempted: we are the primary component |
//! | `Replicate(e, entries, commit)` | leader → members | store these entries, and apply up to here |
//! | `Stored(e, upto)` | member → leader | I have formed the component, and have the log up to here |
//! | `Leave(e)` | a node that stops → all | count this component without me |
//!
//! # Invariants
//!
//! - The primary components are in one order, that of their epochs, and each shares a member with the one
//!   before.
//! - A committed entry is in the log of every later primary component.
//!
//! # What keeps its promises
//!
//! - *An epoch* has its leader in its name, and is on disk before `Gather` leaves. No role survives a
//!   restart, and a node joins only epochs above the one on its disk. So it reports, attempts and stores for
//!   an epoch in one life, and messages of other epochs are ignored.
//! - *A report* leaves when its epoch is on disk. From then on the node stores nothing for older components,
//!   which need all their members, and so commit nothing that the report lacks.
//! - *An attempt* is one write with its log, and on disk before `Attempted` leaves. Two majorities of one
//!   component share a node, so the later of them learns of the earlier one's attempt.
//! - *An answer*, also to a read, waits until all members have formed the component on disk, and those with
//!   data have stored the entry. A repeated `Replicate` adds nothing, and a late `Stored` lowers nothing.
//! - *Leaving* is on disk before `Leave` is sent, and names only the node's latest component or attempt: its
//!   votes in earlier ones may have been used. After a restart the node itself reports that it has left that
//!   component.
//! - *Heartbeats* only decide who tries to form what. Safety does not depend on them, or on any clock.
//!
//! # What is left out
//!
//! Snapshots, writes at several nodes, relaying of messages, and an operator's command to declare a component
//! primary. A smaller component is the base of the next quorum at once: there is no window as in corosync.
//! The weights are those of the configuration, and the protocol does not change them.
//!
//! # References
//!
//! - S. Jajodia, D. Mutchler, *Dynamic Voting Algorithms for Maintaining the Consistency of a Replicated
//!   Database*, TODS 1990: dynamic and dynamic-linear voting.
//! - E. Yeger Lotem, I. Keidar, D. Dolev, *Dynamic Voting for Consistent Primary Components*, PODC 1997:
//!   attempts.

crate::model::translations!(crate::dynamic_voting);

mod component;
mod detector;
pub(crate) mod entry;
#[cfg(test)]
mod invariants;
mod leader;
mod member;
mod messages;
mod picture;
mod properties;
mod rounds;
mod spec;
mod store;
#[cfg(test)]
mod tests;
mod why;

use crate::model::declare::fields;
use crate::model::picture::{Card, Layout};
use crate::model::{
    self, Ballot, Command, Input, Inspection, InspectorField, Key, LocalTime, NodeId, NodeSet, OutageCause,
    Outcome, Protocol, Setup, Spec, Weight, WritePath,
};
use component::{ComponentVotes, Electorate, NotPrimaryReason};
use detector::FailureDetector;
use leader::Leader;
use messages::{Beat, JoinStatus, Leave, Message};
use spec::{Flaws, Office, SPEC, Set, Timer};
use store::{Durable, ReplicaStore, Write};
use why::Why;

type StepContext<'a> = model::StepContext<'a, DynamicVoting>;

/// The configuration of a run.
#[derive(Clone, Debug)]
pub struct Config {
    electorate: Electorate,
    settings: Set,
    flaws: Flaws,
}

/// A node that runs dynamic voting.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct DynamicVoting {
    store: ReplicaStore,
    detector: FailureDetector,
    /// The node's membership in the component that it last joined, or `None` if it is in no component.
    membership: Option<ComponentMembership>,
    /// The leader's additional state, if this node leads its component.
    leader: Option<Leader>,
}

/// The members of the node's current component, and how far its formation has progressed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct ComponentMembership {
    members: NodeSet,
    stage: FormationStage,
}

/// How far the formation of a component has progressed, from one member's point of view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum FormationStage {
    Reported,
    Refused(NotPrimaryReason),
    Attempted(ComponentVotes),
    Formed(ComponentVotes),
}

impl Protocol for DynamicVoting {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;

    fn configure(setup: &Setup<'_>) -> Config {
        let (settings, flaws) = (Set::of(setup.settings), Flaws::of(setup.settings));
        Config { electorate: Electorate::from_setup(setup), settings, flaws }
    }

    fn boot(disk: Durable, ctx: &mut StepContext<'_>) -> Self {
        let is_new = disk == Durable::default();
        let store = ReplicaStore::open(disk, ctx);
        let detector = FailureDetector::new(ctx.me, ctx.config, store.disk.history.last_primary, is_new);
        let mut node = Self { store, detector, membership: None, leader: None };
        ctx.set_timer(Timer::Heartbeat, ctx.config.settings.heartbeat);
        if is_new {
            node.reevaluate_membership(ctx);
        } else {
            node.broadcast_heartbeat(ctx);
        }
        #[cfg(test)]
        node.assert_invariants();
        node
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match input {
            Input::Message { from, message } => self.on_message(ctx, from, message),
            Input::Timer(Timer::Heartbeat) => self.on_heartbeat_timer(ctx),
            Input::Request { id, op } => self.on_request(ctx, Command { request: id, op }),
        }
        #[cfg(test)]
        self.assert_invariants();
    }

    fn leave(&mut self, ctx: &mut StepContext<'_>) {
        let epoch = self.store.disk.history.latest().epoch;
        ctx.because(Why::Leave {});
        ctx.persist(&mut self.store.disk, Write::Left { epoch, node: ctx.me });
        ctx.broadcast(ctx.config.others(ctx.me), Leave { epoch });
        self.become_outsider();
        #[cfg(test)]
        self.assert_invariants();
    }

    fn write_path(&self, _config: &Config, _me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        let participants =
            self.membership.filter(|_| self.leader.is_some()).map(|membership| membership.members);
        let blocked_by = self.membership.and_then(|membership| match membership.stage {
            FormationStage::Refused(
                NotPrimaryReason::NoMajority(count) | NotPrimaryReason::NoMajorityOfAttempt(count),
            ) => Some(OutageCause::NoQuorum(Some((count.votes, Weight(count.total.0 / 2 + 1))))),
            FormationStage::Refused(NotPrimaryReason::StaleData) => Some(OutageCause::Other),
            FormationStage::Reported | FormationStage::Attempted(_) | FormationStage::Formed(_) => None,
        });
        WritePath { participants: participants.unwrap_or_default(), blocked_by, ..WritePath::STANDALONE }
    }

    fn inspect(&self) -> Inspection<'_> {
        let (last, role) = (self.store.disk.history.last_primary, self.current_role());
        Inspection {
            role: role as u8,
            epoch: last.epoch.bits(),
            leads: role == Office::Leader,
            log: self.store.holds_data.then_some(&self.store.disk.log),
            commit: self.store.commit_index,
            component: last.remaining_members(),
            ..Inspection::default()
        }
    }

    fn layout(config: &Config) -> Layout {
        picture::layout(config)
    }

    fn card(&self, config: &Config, _now: LocalTime, card: &mut Card) {
        picture::fill_card(self, config, card);
    }

    fn fields(&self, _config: &Config, out: &mut Vec<InspectorField>) {
        let Durable { joined_epoch, history, log, .. } = &self.store.disk;
        fields! { out;
            Disk "epoch joined" = *joined_epoch,
            Disk "last primary component" = history.last_primary.members,
            Disk "left cleanly" = history.last_primary.departed,
            Disk "unfinished attempts" = history.attempts.len() as u32,
            Disk "log ends at" = log.last_index(),
            Memory "applied up to" = self.store.commit_index,
            Memory "reachable nodes" = self.detector.reachable_nodes(),
            Memory "supported leader" = self.detector.supported_leader(),
        }
    }
}

impl DynamicVoting {
    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        let epoch = message.epoch();
        // Epochs are compared here. Only `Gather` begins an epoch, and heartbeats and `Leave` are handled in any epoch.
        let membership = self.membership.filter(|_| epoch == self.store.disk.joined_epoch);
        let leader = self.leader.as_mut().filter(|_| membership.is_some());
        match (message, membership, leader) {
            (Message::Beat(heartbeat), ..) => self.on_peer_heartbeat(ctx, from, heartbeat),
            (Message::Leave(_), ..) => self.on_leave(ctx, from, epoch),
            (Message::Gather(gather), ..) => self.on_gather(ctx, from, &gather),
            (Message::Refuse(refuse), Some(membership), _) => self.on_refuse(ctx, membership, refuse.lack),
            (Message::Attempt(attempt), Some(membership), _) => self.on_attempt(ctx, membership, &attempt),
            (Message::Form(_), Some(membership), _) => self.on_form(ctx, membership),
            (Message::Replicate(replicate), Some(membership), _) => {
                self.on_replicate(ctx, membership, &replicate)
            }
            (Message::Report(report), _, Some(own)) => own.on_report(&self.store, ctx, from, report),
            (Message::Attempted(_), _, Some(own)) => own.on_attempted(&self.store, ctx, from),
            (Message::Stored(stored), _, Some(own)) => own.on_stored(&mut self.store, ctx, from, &stored),
            (
                Message::Refuse(_) | Message::Attempt(_) | Message::Form(_) | Message::Replicate(_),
                None,
                _,
            )
            | (Message::Report(_) | Message::Attempted(_) | Message::Stored(_), _, None) => {
                ctx.because(Why::IgnoredLate { from, epoch });
            }
        }
    }

    fn on_request(&mut self, ctx: &mut StepContext<'_>, command: Command) {
        let to = match (self.current_role(), &mut self.leader) {
            (Office::Leader, Some(own)) => return own.on_request(&mut self.store, ctx, command),
            (Office::Member, _) => Some(self.store.disk.joined_epoch.node()),
            (Office::Leader, None)
            | (Office::Outsider | Office::Joining | Office::Minority | Office::InDoubt | Office::Stale, _) => {
                None
            }
        };
        ctx.because(to.map_or(Why::NotPrimary {}, |to| Why::Redirect { to }));
        ctx.reply(command.request, Outcome::Redirect(to));
    }

    fn on_heartbeat_timer(&mut self, ctx: &mut StepContext<'_>) {
        ctx.because(Why::Heartbeat {});
        ctx.set_timer(Timer::Heartbeat, ctx.config.settings.heartbeat);
        self.detector.observe_primary(self.store.disk.history.last_primary);
        for node in self.detector.tick(ctx.config).iter() {
            ctx.because(Why::Suspect { node });
        }
        if let Some(leader) = &mut self.leader {
            leader.resend(&self.store, &self.detector, ctx);
        }
        self.reevaluate_membership(ctx);
        self.broadcast_heartbeat(ctx);
    }

    fn on_peer_heartbeat(&mut self, ctx: &mut StepContext<'_>, from: NodeId, heartbeat: Beat) {
        ctx.because(Why::Hear { from });
        if self.detector.record_heartbeat(ctx.config, from, heartbeat) {
            self.reevaluate_membership(ctx);
        }
    }

    fn on_leave(&mut self, ctx: &mut StepContext<'_>, node: NodeId, epoch: Ballot) {
        let known = self.store.disk.history.iter().find(|known| known.epoch == epoch);
        if !known.is_some_and(|known| known.remaining_members().contains(node)) {
            return ctx.because(Why::IgnoredLate { from: node, epoch });
        }
        ctx.because(Why::NoteLeft { node });
        ctx.persist(&mut self.store.disk, Write::Left { epoch, node });
        self.detector.mark_unreachable(ctx.config, node);
        // A component dissolves when a member leaves, and a refused component may now have enough votes.
        self.membership.take_if(|membership| {
            membership.members.contains(node) || matches!(membership.stage, FormationStage::Refused(_))
        });
        self.leader.take_if(|_| self.membership.is_none());
        self.reevaluate_membership(ctx);
    }

    /// Leaves the component if the node no longer supports its leader, and proposes a new component if this node
    /// should lead one.
    fn reevaluate_membership(&mut self, ctx: &mut StepContext<'_>) {
        let joined = self.store.disk.joined_epoch;
        if self.membership.is_some() && self.detector.supported_leader() != Some(joined.node()) {
            ctx.because(Why::Withdraw { from: joined.node() });
            self.become_outsider();
        }
        let Some(members) = self.detector.proposed_members() else { return };
        let is_intact = self.membership.is_some_and(|membership| membership.members == members)
            && self.leader.as_ref().is_some_and(|own| !own.is_refusal_outdated(ctx.config));
        if !is_intact || self.detector.has_member_dropped_out(members, joined) {
            self.become_leader(ctx, members);
        }
    }

    fn become_outsider(&mut self) {
        (self.membership, self.leader) = (None, None);
    }

    fn broadcast_heartbeat(&self, ctx: &mut StepContext<'_>) {
        let progress = self.membership.map_or(JoinStatus::Outside, |membership| match membership.stage {
            FormationStage::Reported | FormationStage::Attempted(_) => JoinStatus::Waiting,
            FormationStage::Refused(_) | FormationStage::Formed(_) => JoinStatus::Settled,
        });
        let heartbeat = self.detector.build_heartbeat(ctx.config, self.store.disk.joined_epoch, progress);
        ctx.broadcast(ctx.config.others(ctx.me), heartbeat);
    }

    fn current_role(&self) -> Office {
        match self.membership.map(|membership| membership.stage) {
            None => Office::Outsider,
            Some(FormationStage::Reported | FormationStage::Attempted(_)) => Office::Joining,
            Some(FormationStage::Refused(NotPrimaryReason::NoMajority(_))) => Office::Minority,
            Some(FormationStage::Refused(NotPrimaryReason::NoMajorityOfAttempt(_))) => Office::InDoubt,
            Some(FormationStage::Refused(NotPrimaryReason::StaleData)) => Office::Stale,
            Some(FormationStage::Formed(_)) if self.leader.is_some() => Office::Leader,
            Some(FormationStage::Formed(_)) => Office::Member,
        }
    }
}

impl Config {
    fn others(&self, me: NodeId) -> NodeSet {
        self.electorate.all_nodes().minus(NodeSet::only(me))
    }
}
