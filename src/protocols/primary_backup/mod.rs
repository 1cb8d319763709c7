//! Primary and backups with asynchronous replication: the baseline for comparison, without consensus.
//!
//! # Problem
//!
//! A store has to survive the crash of its machine, but each write should be as fast as on a single machine.
//!
//! # Idea
//!
//! Many systems work in this way: one node, the primary, executes all commands and answers at once. It ships
//! its log to the others whenever it can. A backup that has not heard from the primary for a while takes
//! over. No node needs a quorum for anything, so no client is ever refused. This protocol chooses
//! availability, and shows the price of that choice.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Ship(e, prev, last, entries)` | primary → backups | these entries follow `prev`; my log ends at `last` |
//! | `Shipped(e, upto)` | backup → primary | my log is equal to yours up to here |
//! | `Missing(e, next)` | backup → primary | I need your log from here on |
//! | `Deposed(e)` | any node → an old primary | there is a later epoch |
//!
//! An epoch is a number and the node that leads it. So two nodes that take over at the same time have
//! different epochs, and the node with the lower one gives way when they hear of each other. That node takes
//! over the other's log, and discards additional entries of its own, although clients were told that these
//! are done.
//!
//! With the switch *wait for backups* the primary answers only when backups of enough weight have an entry
//! (semi-synchronous replication). That loses fewer writes, but a backup that takes over still does not ask
//! whether its log is complete. The primary stops waiting for a silent backup after the time for which a
//! backup itself would wait for a primary. Then it answers alone, as it does without the switch.
//!
//! # Invariants
//!
//! - If two logs have an entry of the same epoch at the same index, they are equal up to there.
//! - Once no link fails any more, one primary is left, and all logs become equal to its log.
//! - *Not* that acknowledged writes are kept, that there is only one primary at a time, or that the clients'
//!   history is linearizable. These properties are checked, and their violations are the lesson.
//!
//! # What keeps its promises
//!
//! - *An epoch* has its node in its name, and is on disk before any entry is shipped in it. After a restart a
//!   node leads only in a later epoch, so an index in an epoch always has the same entry.
//! - *An acknowledgement* leaves when the entries are on disk, and counts only for its epoch. A late one
//!   states a lower index than is already known, and changes nothing.
//! - *An answer to a client* is not protected at all: that is the lesson.
//!
//! # What is left out
//!
//! Synchronous fail-over by a third party that fences the old primary. If this third party is replicated, the
//! result is one of the other protocols here.
//!
//! # References
//!
//! - P. Alsberg, J. Day, *A Principle for Resilient Sharing of Distributed Resources*, ICSE 1976: primary
//!   and backups.
//! - J. Gray, P. Helland, P. O'Neil, D. Shasha, *The Dangers of Replication and a Solution*, SIGMOD 1996:
//!   lazy replication.
//! - S. Gilbert, N. Lynch, *Brewer's Conjecture and the Feasibility of Consistent, Available,
//!   Partition-Tolerant Web Services*, SIGACT News 2002.

crate::model::translations!(crate::primary_backup);

mod backup;
pub(crate) mod entry;
mod messages;
mod picture;
mod primary;
pub mod properties;
mod rounds;
mod spec;
#[cfg(test)]
mod tests;
mod why;

pub use messages::{Deposed, Message, Missing, Ship, Shipped};
pub(crate) use spec::SPEC;
pub use spec::{ACKNOWLEDGE, Office, Set, Timer};
pub use why::Why;

use crate::machines::Kv;
use crate::model::declare::fields;
use crate::model::{
    self, Ballot, Command, Entry, Index, Input, Inspection, InspectorField, Key, LocalTime, Log, NodeId,
    Outcome, Protocol, QuorumProgress, Setup, Spec, WritePath,
};
use crate::quorum::Rule;
use primary::Primary;

type StepContext<'a> = model::StepContext<'a, PrimaryBackup>;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The latest epoch that the node has heard of.
    pub epoch: Ballot,
    /// The log.
    pub log: Log,
    /// The number of epochs that precede the run, if the scenario specifies initial logs.
    pub earlier: u32,
}

/// One write to the disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Write {
    /// The node hears of a later epoch.
    Epoch(Ballot),
    /// Entries are added to the end of the log.
    Append(Vec<Entry>),
    /// The log is truncated after this index.
    Truncate(Index),
}

/// The configuration, which is constant during a run.
#[derive(Clone, Debug)]
pub struct Config {
    rule: Rule,
    settings: Set,
}

/// A node that acts as either the primary or a backup.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PrimaryBackup {
    me: NodeId,
    store: ReplicaStore,
    role: Role,
}

/// A node's log and the key-value state that results from applying it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct ReplicaStore {
    disk: Durable,
    kv: Kv,
}

/// The role of a node, with the state that only this role has.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Role {
    Backup,
    Primary(Primary),
}

impl Protocol for PrimaryBackup {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;

    fn configure(setup: &Setup<'_>) -> Config {
        Config { rule: setup.rule.clone(), settings: Set::of(setup.settings) }
    }

    fn boot(disk: Durable, ctx: &mut StepContext<'_>) -> Self {
        let me = ctx.me;
        let (is_new, first) = (disk.epoch.round() == disk.earlier, Ballot::new(disk.earlier + 1, me));
        let mut node = Self { me, store: ReplicaStore { disk, kv: Kv::default() }, role: Role::Backup };
        node.store.rebuild_from_log();
        if is_new && me == NodeId(0) {
            // The first primary is preconfigured.
            node.become_primary(ctx, first);
            return node;
        }
        let Durable { epoch, log, .. } = &node.store.disk;
        ctx.because(Why::Start { last: log.last_index(), epoch: *epoch });
        ctx.set_timer(Timer::Failover, ctx.config.settings.failover);
        node
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match input {
            Input::Message { from, message } => self.on_message(ctx, from, message),
            Input::Timer(Timer::Failover) => self.on_failover_timeout(ctx),
            Input::Timer(Timer::Heartbeat) => match &mut self.role {
                Role::Primary(primary) => primary.on_heartbeat(&self.store, ctx),
                Role::Backup => ctx.because(Why::IgnoredTimer {}),
            },
            Input::Request { id, op } => self.on_request(ctx, Command { request: id, op }),
        }
    }

    fn write_path(&self, config: &Config, _me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        if config.settings.wait { WritePath::QUORUM } else { WritePath::STANDALONE }
    }

    fn inspect(&self) -> Inspection<'_> {
        let last = self.store.disk.log.last_index();
        let (role, commit) = match &self.role {
            Role::Backup => (Office::Backup, last),
            Role::Primary(primary) => (Office::Primary, primary.acknowledged_index(last)),
        };
        Inspection {
            role: role as u8,
            epoch: self.store.disk.epoch.bits(),
            leads: role == Office::Primary,
            log: Some(&self.store.disk.log),
            commit,
            ..Inspection::default()
        }
    }

    fn layout(config: &Config) -> crate::model::picture::Layout {
        let mut layout = picture::layout();
        // A primary that gets no quorum stops waiting for one.
        (layout.ignores_votes, layout.has_plain_sides) = (!config.settings.wait, true);
        layout
    }

    fn gathering(&self, _config: &Config) -> Option<QuorumProgress> {
        match &self.role {
            Role::Backup => None,
            Role::Primary(primary) => primary.ack_quorum_progress(self.me, self.store.disk.epoch),
        }
    }

    fn awaits(&self, message: &Message) -> Option<bool> {
        let (Role::Primary(primary), Message::Shipped(answer)) = (&self.role, message) else {
            return Some(false);
        };
        Some(answer.upto > primary.acknowledged_index(self.store.disk.log.last_index()))
    }

    fn fields(&self, _config: &Config, out: &mut Vec<InspectorField>) {
        let last = self.store.disk.log.last_index();
        fields! { out;
            Disk "epoch" = self.store.disk.epoch,
            Disk "log ends at" = last,
        }
        if let Role::Primary(primary) = &self.role {
            fields! { out;
                Memory "acknowledged up to" = primary.acknowledged_index(last),
                Memory "on all backups up to" = primary.min_match_index(self.me),
            }
        }
    }
}

impl PrimaryBackup {
    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        // Epochs are compared only here.
        let (epoch, own) = (message.epoch(), self.store.disk.epoch);
        if epoch > own {
            ctx.persist(&mut self.store.disk, Write::Epoch(epoch));
            self.become_backup(ctx, epoch);
        } else if epoch < own {
            ctx.because(Why::TellDeposed { to: from, epoch, own });
            // The sender of `Deposed` knew of a later epoch than the receiver, so it needs no answer.
            if !matches!(message, Message::Deposed(_)) {
                ctx.send(from, Deposed { epoch: own });
            }
            return;
        }
        let Self { store, role, .. } = self;
        match (role, message) {
            (Role::Backup, Message::Ship(ship)) => store.on_shipped_entries(ctx, from, &ship),
            (Role::Primary(primary), Message::Shipped(answer)) => {
                primary.on_shipped(store, ctx, from, &answer);
            }
            (Role::Primary(_), Message::Missing(answer)) => store.on_missing(ctx, from, answer.next),
            (_, Message::Deposed(_)) => ctx.because(Why::KnowsEpoch { from, epoch }),
            (Role::Backup, Message::Shipped(_) | Message::Missing(_))
            | (Role::Primary(_), Message::Ship(_)) => {
                ctx.because(Why::Late { from, epoch });
            }
        }
    }

    fn on_request(&mut self, ctx: &mut StepContext<'_>, command: Command) {
        if let Role::Primary(primary) = &mut self.role {
            return primary.serve_request(&mut self.store, ctx, command);
        }
        let epoch = self.store.disk.epoch;
        let primary = Some(epoch.node()).filter(|node| epoch != Ballot::ZERO && *node != ctx.me);
        ctx.because(Why::Redirect { to: primary });
        ctx.reply(command.request, Outcome::Redirect(primary));
    }
}

impl ReplicaStore {
    /// Computes the state from the whole log, because entries cannot be undone.
    fn rebuild_from_log(&mut self) {
        self.kv = Kv::default();
        for entry in self.disk.log.iter_from(Index(1)) {
            self.kv.apply(&entry.command);
        }
    }
}

impl model::Durable for Durable {
    type Write = Write;

    const WITH_LOG: Option<model::WithLog<Self>> = Some(|terms, latest| Self {
        epoch: Ballot::of_term(latest),
        earlier: latest.0,
        log: Log::of_terms(terms.iter().map(|term| Ballot::of_term(*term).into())),
    });

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Epoch(epoch) => self.epoch = *epoch,
            Write::Append(entries) => entries.iter().for_each(|entry| self.log.push(*entry)),
            Write::Truncate(last) => self.log.truncate(*last),
        }
    }

    fn share(&mut self, log: &Log) {
        self.log.share(log);
    }

    fn weight(&self) -> usize {
        size_of::<Self>() + self.log.approx_bytes()
    }
}
