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
    self, Ballot, Command, Field, Input, Inspection, Key, LocalTime, NodeId, NodeSet, OutageCause, Outcome,
    Protocol, Setup, Spec, Weight, WritePath,
};
use component::{Count, Electorate, Lack};
use detector::Detector;
use leader::Leader;
use messages::{Beat, Leave, Message, Progress};
use spec::{Flaws, Office, SPEC, Set, Timer};
use store::{Durable, Store, Write};
use why::Why;

type Turn<'a> = model::Turn<'a, DynamicVoting>;

/// The configuration of a run.
#[derive(Clone, Debug)]
pub struct Config {
    electorate: Electorate,
    set: Set,
    flaws: Flaws,
}

/// A node that runs dynamic voting.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DynamicVoting {
    store: Store,
    detector: Detector,
    /// The node's membership in the component that it last joined, or `None` if it is in no component.
    seat: Option<Seat>,
    /// The leader's additional state, if this node leads its component.
    leader: Option<Leader>,
}

/// The members of the node's current component, and how far its formation has progressed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Seat {
    members: NodeSet,
    stage: Stage,
}

/// How far the formation of a component has progressed, from one member's point of view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Stage {
    Reported,
    Refused(Lack),
    Attempted(Count),
    Formed(Count),
}

impl Protocol for DynamicVoting {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;

    fn configure(setup: &Setup<'_>) -> Config {
        let (set, flaws) = (Set::of(setup.settings), Flaws::of(setup.settings));
        Config { electorate: Electorate::of(setup), set, flaws }
    }

    fn boot(disk: Durable, turn: &mut Turn<'_>) -> Self {
        let is_new = disk == Durable::default();
        let store = Store::open(disk, turn);
        let detector = Detector::new(turn.me, turn.config, store.disk.history.last, is_new);
        let mut node = Self { store, detector, seat: None, leader: None };
        turn.set_timer(Timer::Heartbeat, turn.config.set.heartbeat);
        if is_new {
            node.reconsider(turn);
        } else {
            node.send_beats(turn);
        }
        #[cfg(test)]
        node.invariants();
        node
    }

    fn step(&mut self, input: Input<Self>, turn: &mut Turn<'_>) {
        match input {
            Input::Message { from, message } => self.on_message(turn, from, message),
            Input::Timer(Timer::Heartbeat) => self.on_heartbeat(turn),
            Input::Request { id, op } => self.on_request(turn, Command { request: id, op }),
        }
        #[cfg(test)]
        self.invariants();
    }

    fn leave(&mut self, turn: &mut Turn<'_>) {
        let epoch = self.store.disk.history.latest().epoch;
        turn.because(Why::Leave {});
        turn.persist(&mut self.store.disk, Write::Left { epoch, node: turn.me });
        turn.tell(turn.config.others(turn.me), Leave { epoch });
        self.become_outsider();
        #[cfg(test)]
        self.invariants();
    }

    fn write_path(&self, _config: &Config, _me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        let participants = self.seat.filter(|_| self.leader.is_some()).map(|seat| seat.members);
        let obstacle = self.seat.and_then(|seat| match seat.stage {
            Stage::Refused(Lack::Votes(count) | Lack::VotesOfAttempt(count)) => {
                Some(OutageCause::NoQuorum(Some((count.votes, Weight(count.total.0 / 2 + 1)))))
            }
            Stage::Refused(Lack::Data) => Some(OutageCause::Other),
            Stage::Reported | Stage::Attempted(_) | Stage::Formed(_) => None,
        });
        WritePath { participants: participants.unwrap_or_default(), obstacle, ..WritePath::ALONE }
    }

    fn inspect(&self) -> Inspection<'_> {
        let (last, role) = (self.store.disk.history.last, self.office());
        Inspection {
            role: role as u8,
            epoch: last.epoch.bits(),
            leads: role == Office::Leader,
            log: self.store.holds_data.then_some(&self.store.disk.log),
            commit: self.store.commit,
            component: last.staying(),
            ..Inspection::default()
        }
    }

    fn layout(config: &Config) -> Layout {
        picture::layout(config)
    }

    fn card(&self, config: &Config, _now: LocalTime, card: &mut Card) {
        picture::card(self, config, card);
    }

    fn fields(&self, _config: &Config, out: &mut Vec<Field>) {
        let Durable { joined, history, log, .. } = &self.store.disk;
        fields! { out;
            Disk "epoch joined" = *joined,
            Disk "last primary component" = history.last.members,
            Disk "left cleanly" = history.last.left,
            Disk "unfinished attempts" = history.attempts.len() as u32,
            Disk "log ends at" = log.last_index(),
            Memory "applied up to" = self.store.commit,
            Memory "reachable nodes" = self.detector.reach(),
            Memory "supported leader" = self.detector.backs(),
        }
    }
}

impl DynamicVoting {
    fn on_message(&mut self, turn: &mut Turn<'_>, from: NodeId, message: Message) {
        let epoch = message.epoch();
        // Epochs are compared here. Only `Gather` begins an epoch, and heartbeats and `Leave` are handled in any epoch.
        let seat = self.seat.filter(|_| epoch == self.store.disk.joined);
        let leader = self.leader.as_mut().filter(|_| seat.is_some());
        match (message, seat, leader) {
            (Message::Beat(beat), ..) => self.on_beat(turn, from, beat),
            (Message::Leave(_), ..) => self.on_leave(turn, from, epoch),
            (Message::Gather(gather), ..) => self.on_gather(turn, from, &gather),
            (Message::Refuse(refuse), Some(seat), _) => self.on_refuse(turn, seat, refuse.lack),
            (Message::Attempt(attempt), Some(seat), _) => self.on_attempt(turn, seat, &attempt),
            (Message::Form(_), Some(seat), _) => self.on_form(turn, seat),
            (Message::Replicate(replicate), Some(seat), _) => self.on_replicate(turn, seat, &replicate),
            (Message::Report(report), _, Some(own)) => own.on_report(&self.store, turn, from, report),
            (Message::Attempted(_), _, Some(own)) => own.on_attempted(&self.store, turn, from),
            (Message::Stored(stored), _, Some(own)) => own.on_stored(&mut self.store, turn, from, &stored),
            (
                Message::Refuse(_) | Message::Attempt(_) | Message::Form(_) | Message::Replicate(_),
                None,
                _,
            )
            | (Message::Report(_) | Message::Attempted(_) | Message::Stored(_), _, None) => {
                turn.because(Why::IgnoredLate { from, epoch });
            }
        }
    }

    fn on_request(&mut self, turn: &mut Turn<'_>, command: Command) {
        let to = match (self.office(), &mut self.leader) {
            (Office::Leader, Some(own)) => return own.on_request(&mut self.store, turn, command),
            (Office::Member, _) => Some(self.store.disk.joined.node()),
            (Office::Leader, None)
            | (Office::Outsider | Office::Joining | Office::Minority | Office::InDoubt | Office::Stale, _) => {
                None
            }
        };
        turn.because(to.map_or(Why::NotPrimary {}, |to| Why::Redirect { to }));
        turn.reply(command.request, Outcome::Redirect(to));
    }

    fn on_heartbeat(&mut self, turn: &mut Turn<'_>) {
        turn.because(Why::Heartbeat {});
        turn.set_timer(Timer::Heartbeat, turn.config.set.heartbeat);
        self.detector.learn(self.store.disk.history.last);
        for node in self.detector.tick(turn.config).iter() {
            turn.because(Why::Suspect { node });
        }
        if let Some(leader) = &mut self.leader {
            leader.resend(&self.store, &self.detector, turn);
        }
        self.reconsider(turn);
        self.send_beats(turn);
    }

    fn on_beat(&mut self, turn: &mut Turn<'_>, from: NodeId, beat: Beat) {
        turn.because(Why::Hear { from });
        if self.detector.hear(turn.config, from, beat) {
            self.reconsider(turn);
        }
    }

    fn on_leave(&mut self, turn: &mut Turn<'_>, node: NodeId, epoch: Ballot) {
        let known = self.store.disk.history.iter().find(|known| known.epoch == epoch);
        if !known.is_some_and(|known| known.staying().contains(node)) {
            return turn.because(Why::IgnoredLate { from: node, epoch });
        }
        turn.because(Why::NoteLeft { node });
        turn.persist(&mut self.store.disk, Write::Left { epoch, node });
        self.detector.forget(turn.config, node);
        // A component dissolves when a member leaves, and a refused component may now have enough votes.
        self.seat.take_if(|seat| seat.members.contains(node) || matches!(seat.stage, Stage::Refused(_)));
        self.leader.take_if(|_| self.seat.is_none());
        self.reconsider(turn);
    }

    /// Leaves the component if the node no longer supports its leader, and proposes a new component if this node
    /// should lead one.
    fn reconsider(&mut self, turn: &mut Turn<'_>) {
        let joined = self.store.disk.joined;
        if self.seat.is_some() && self.detector.backs() != Some(joined.node()) {
            turn.because(Why::Withdraw { from: joined.node() });
            self.become_outsider();
        }
        let Some(members) = self.detector.proposal() else { return };
        let is_intact = self.seat.is_some_and(|seat| seat.members == members)
            && self.leader.as_ref().is_some_and(|own| !own.is_outdated(turn.config));
        if !is_intact || self.detector.has_dropout(members, joined) {
            self.become_leader(turn, members);
        }
    }

    fn become_outsider(&mut self) {
        (self.seat, self.leader) = (None, None);
    }

    fn send_beats(&self, turn: &mut Turn<'_>) {
        let progress = self.seat.map_or(Progress::Outside, |seat| match seat.stage {
            Stage::Reported | Stage::Attempted(_) => Progress::Waiting,
            Stage::Refused(_) | Stage::Formed(_) => Progress::Settled,
        });
        let beat = self.detector.beat(turn.config, self.store.disk.joined, progress);
        turn.tell(turn.config.others(turn.me), beat);
    }

    fn office(&self) -> Office {
        match self.seat.map(|seat| seat.stage) {
            None => Office::Outsider,
            Some(Stage::Reported | Stage::Attempted(_)) => Office::Joining,
            Some(Stage::Refused(Lack::Votes(_))) => Office::Minority,
            Some(Stage::Refused(Lack::VotesOfAttempt(_))) => Office::InDoubt,
            Some(Stage::Refused(Lack::Data)) => Office::Stale,
            Some(Stage::Formed(_)) if self.leader.is_some() => Office::Leader,
            Some(Stage::Formed(_)) => Office::Member,
        }
    }
}

impl Config {
    fn others(&self, me: NodeId) -> NodeSet {
        self.electorate.all().minus(NodeSet::only(me))
    }
}
