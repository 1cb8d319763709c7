//! The state that a node has whether or not it leads: its copy of the shard's log.

use super::mvcc::Versions;
use super::{Durable, Message, Office, ReplicatedCommit, Timer, Turn, Why};
use crate::inside::{Shell, Told};
use crate::machines::{Partition, SHARDS_MAX, Sessions, Shard};
use crate::model::{Ballot, Command, Effects, Entry, Index, Input, NodeId, Op, Protocol, Term, Transaction};
use crate::raft::Raft;
use crate::sent_on::SentOn;

const SHELL: Shell<Raft, ReplicatedCommit> = Shell {
    say: Message::Raft,
    time: Timer::Raft,
    note: std::convert::identity,
    rules: Why::WORDS.len() as u8,
};

/// A replica of one shard, built on a Raft server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Server {
    pub(super) me: NodeId,
    pub(super) raft: Raft,
    /// The leader of each shard in the latest term that this node has heard of.
    pub(super) leaders: [Option<(Term, NodeId)>; SHARDS_MAX],
    /// The requests that were redirected to other shards, with their retry counts.
    pub(super) sent_on: SentOn<u32>,
    /// The transactions in which the node suspected a failure while handling its last input. Property checks use
    /// this to tell justified aborts from needless ones.
    pub(super) suspected: Vec<Ballot>,
    /// Transactions of other shards that are in the applied part of this node's log.
    pub(super) begun: Sessions,
    /// The versions of the shard's registers. Empty unless MVCC is enabled.
    pub(super) versions: Versions,
}

impl Server {
    pub(super) fn boot(durable: Durable, turn: &mut Turn<'_>) -> Self {
        let (me, mut inner) = (turn.me, Effects::default());
        let mut server = Self {
            me,
            raft: Raft::boot(durable, &mut turn.inner(turn.config.log_of(me), &mut inner)),
            leaders: [None; SHARDS_MAX],
            sent_on: SentOn::default(),
            suspected: Vec::new(),
            begun: Sessions::default(),
            versions: Versions::default(),
        };
        server.hear(turn, &mut inner, None);
        server
    }

    /// Passes an input to Raft and handles the resulting effects.
    pub(super) fn step(&mut self, turn: &mut Turn<'_>, input: Input<Raft>, office: Option<&mut Office>) {
        let mut inner = Effects::default();
        if let Input::Request { id, op } = input
            && office.is_some()
            && !self.raft.has_logged(id)
        {
            self.stamp(turn, op, &mut inner);
        }
        self.raft.step(input, &mut turn.inner(turn.config.log_of(self.me), &mut inner));
        self.hear(turn, &mut inner, office);
    }

    /// Proposes a command that originates at the leader rather than at a client.
    pub(super) fn propose(&mut self, turn: &mut Turn<'_>, command: Command, office: &mut Office) {
        let mut inner = Effects::default();
        self.stamp(turn, command.op, &mut inner);
        let led = self.raft.propose(&mut turn.inner(turn.config.log_of(self.me), &mut inner), command);
        debug_assert!(led, "only a leader has anything to record");
        self.hear(turn, &mut inner, Some(office));
    }

    /// Appends the timestamp of the record that follows, if it needs one.
    fn stamp(&mut self, turn: &mut Turn<'_>, op: Op, inner: &mut Effects<Raft>) {
        if let Some(command) = self.timestamp(turn, op) {
            self.raft.propose(&mut turn.inner(turn.config.log_of(self.me), inner), command);
        }
    }

    fn hear(&mut self, turn: &mut Turn<'_>, inner: &mut Effects<Raft>, mut office: Option<&mut Office>) {
        let mut last = None;
        SHELL.pass(inner, turn, |turn, told| match told {
            Told::Decide(index, Entry { command, .. }) => {
                last = Some(command);
                if let Some(shard) = self.raft.machine().shard().filter(|_| turn.config.mvcc.is_some()) {
                    self.versions.apply(shard, &command);
                }
                self.on_applied(turn, index, &command, office.as_deref_mut());
            }
            // The client of a transaction that another shard coordinates gets its answer from that shard.
            Told::Reply(request, outcome)
                if last.is_none_or(|last| last.request != request || !self.is_foreign(&last)) =>
            {
                turn.reply(request, outcome);
            }
            Told::Reply(..) => {}
        });
    }

    /// Whether a command is a transaction that another shard coordinates.
    fn is_foreign(&self, command: &Command) -> bool {
        let own = self.partition();
        own.number(command).is_some_and(|tx| !own.coordinates(tx))
    }

    /// Applies an entry that is in the logs of a quorum of the shard. The leader tells other nodes.
    fn on_applied(
        &mut self,
        turn: &mut Turn<'_>,
        index: Index,
        command: &Command,
        mut office: Option<&mut Office>,
    ) {
        if let Op::End { tx, suspects, .. } = command.op {
            // The leader that appended this abort suspected a failure. All nodes that apply it rely on this
            // suspicion.
            self.suspected.extend(suspects.then_some(tx));
            if let Some(office) = &mut office {
                office.ending.remove(&tx);
            }
            if !self.partition().coordinates(tx) {
                self.on_end(turn, index, tx);
            } else if self.shard().outcome(tx) == Some(false) {
                // Otherwise the transaction itself came first in the log, and this abort does not count.
                self.on_aborted(turn, tx, office);
            }
        } else if let Some(tx) = self.partition().number(command) {
            if self.partition().coordinates(tx) {
                self.on_committed(turn, tx, command);
            } else {
                self.on_prepared(turn, tx, command, office);
            }
        }
    }

    /// Returns whether this node currently leads its shard. Its [`ShardLeader`] state is updated only at the end of
    /// the step.
    pub(super) fn leads(&self) -> bool {
        self.raft.inspect().leads
    }

    /// Returns the current Raft term.
    pub(super) fn term(&self) -> Term {
        Term(self.raft.inspect().epoch)
    }

    /// Returns the shard's state machine, which reflects the applied log entries.
    pub(super) fn shard(&self) -> &Shard {
        self.raft.machine().shard().expect("the configuration gives every log a shard as its machine")
    }

    pub(super) fn partition(&self) -> &Partition {
        self.shard().partition()
    }

    /// Transactions of other shards for which a quorum of this shard is prepared.
    pub(super) fn in_doubt(&self) -> &[Transaction] {
        self.shard().prepared()
    }

    pub(super) fn is_in_doubt(&self, tx: Ballot) -> bool {
        self.in_doubt().iter().any(|known| known.id == tx)
    }

    /// Sends a message to the leader of a shard, or to the whole shard if no leader is known.
    pub(super) fn send_to(&self, turn: &mut Turn<'_>, place: u8, message: impl Into<Message>) {
        match self.leaders.get(usize::from(place)).copied().flatten() {
            Some((_, leader)) => turn.send(leader, message),
            None => turn.tell(turn.config.group(place), message),
        }
    }

    /// Reports a transaction's outcome to the property checks, as a decision in a slot derived from `tx`. A no-op
    /// command means abort.
    pub(super) fn decide(&self, turn: &mut Turn<'_>, tx: Ballot, command: Command) {
        turn.decide(tx.slot(turn.config.nodes), command);
    }
}
