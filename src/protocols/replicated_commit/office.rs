//! The leader of a shard: its locks, and the requests that wait for them. It acts as
//! [coordinator](super::coordinator) of some transactions, and as [participant](super::participant) in others.

use super::{Server, Timer, Turn, Why};
use crate::machines::Partition;
use crate::model::{Ballot, Command, Key, NodeId, Op, RequestId, Term};
use std::collections::BTreeSet;

/// The state that only a leader has.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Office {
    pub(super) term: Term,
    /// Transactions that this leader coordinates and has not decided, the oldest first. They hold locks here.
    pub(super) open: Vec<Open>,
    /// The transactions coordinated by other shards that hold locks as of the end of the log, each with its locked
    /// local registers.
    held: Vec<(Ballot, [Option<Key>; 2])>,
    /// The transactions whose commit or abort record is logged but not yet applied.
    pub(super) ending: BTreeSet<Ballot>,
    /// The requests and transactions waiting for a lock, in arrival order.
    pub(super) waiting: Vec<Want>,
    queued: BTreeSet<RequestId>,
    /// Whether a lock has become free since the waiting requests were last checked.
    stirred: bool,
    /// The nodes that inquired about a transaction. They receive its outcome once it is replicated on a quorum.
    pub(super) askers: Vec<(Ballot, NodeId)>,
    pub(super) retrying: bool,
    pub(super) doubting: bool,
}

/// A transaction whose coordinator is waiting for the participant's vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Open {
    pub(super) tx: Ballot,
    pub(super) command: Command,
    /// The number of times that the prepare request has been resent.
    pub(super) tries: u8,
}

/// A request or a transaction that waits for a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Want {
    /// A client's request.
    Ask(Command),
    /// A transaction that another shard has asked this shard to prepare.
    Prepare(Ballot, Command),
}

impl Office {
    /// Creates a new leader's state, recovering locks and in-doubt transactions from its log.
    pub(super) fn new(server: &Server, turn: &mut Turn<'_>) -> Self {
        let doubts = server.in_doubt().len() as u32;
        if doubts > 0 {
            turn.because(Why::TakeUp { doubts });
        }
        let held = server.in_doubt().iter().map(|known| (known.id, known.keys));
        let mut office = Self {
            term: server.term(),
            open: Vec::new(),
            held: held.collect(),
            ending: BTreeSet::new(),
            waiting: Vec::new(),
            queued: BTreeSet::new(),
            stirred: false,
            askers: Vec::new(),
            retrying: false,
            doubting: false,
        };
        server.raft.tail().for_each(|command| office.note(server.partition(), &command));
        office
    }

    /// Ends the leadership. Its open transactions and waiting requests are forgotten.
    pub(super) fn leave(self, turn: &mut Turn<'_>) {
        let (open, waiting) = (self.open.len() as u32, self.waiting.len() as u32);
        if open + waiting > 0 {
            turn.because(Why::LeaveOpen { open, waiting });
        }
        turn.cancel_timer(Timer::Retry);
        turn.cancel_timer(Timer::Doubt);
    }

    /// Appends a record to the log of the shard.
    pub(super) fn record(&mut self, server: &mut Server, turn: &mut Turn<'_>, command: Command) {
        self.note(server.partition(), &command);
        server.propose(turn, command, self);
    }

    /// Appends the abort of a transaction to the log.
    pub(super) fn abort(&mut self, server: &mut Server, turn: &mut Turn<'_>, tx: Ballot, suspects: bool) {
        server.suspected.extend(suspects.then_some(tx));
        self.record(server, turn, Command { op: Op::End { tx, commit: false, suspects }, ..Command::NOOP });
    }

    /// Updates the locks that a new log record acquires or releases.
    fn note(&mut self, own: &Partition, command: &Command) {
        if let Op::End { tx, .. } = command.op {
            self.free(tx);
            self.ending.insert(tx);
        } else if let Some(tx) = own.number(command).filter(|tx| !own.coordinates(*tx)) {
            self.held.push((tx, own.local(command.op)));
        }
    }

    /// Frees the locks of a transaction of another shard.
    pub(super) fn free(&mut self, tx: Ballot) {
        let before = self.held.len();
        self.held.retain(|(held, _)| *held != tx);
        self.stirred |= self.held.len() < before;
    }

    /// Removes and returns a transaction that was waiting for a vote.
    pub(super) fn close(&mut self, tx: Ballot) -> Option<Open> {
        let place = self.open.iter().position(|open| open.tx == tx)?;
        self.stirred = true;
        Some(self.open.remove(place))
    }

    /// Queues a request or transaction until its lock is available.
    pub(super) fn wait(&mut self, want: Want) {
        self.queued.insert(want.command().request);
        self.waiting.push(want);
    }

    /// Whether a request, or the transaction that it has become, waits for a lock.
    pub(super) fn waits(&self, request: RequestId) -> bool {
        self.queued.contains(&request)
    }

    /// Rechecks the waiters after a lock is released. A waiter resumes if its lock is free, or if it is a
    /// transaction whose lock is now held by an older transaction.
    pub(super) fn go_on(&mut self, server: &mut Server, turn: &mut Turn<'_>) {
        while std::mem::take(&mut self.stirred) {
            for want in std::mem::take(&mut self.waiting) {
                let is_ready = match (want, self.blocked_by(server, want.command().op)) {
                    (_, None) => true,
                    (Want::Prepare(tx, _), Some(holder)) => holder < tx,
                    (Want::Ask(_), Some(_)) => false,
                };
                if !is_ready {
                    self.waiting.push(want);
                    continue;
                }
                self.queued.remove(&want.command().request);
                match want {
                    Want::Ask(command) => self.take_up(server, turn, command),
                    Want::Prepare(tx, command) => self.prepare(server, turn, tx, command),
                }
            }
        }
    }

    /// Keeps the retry timer running while any transaction is open, and the doubt timer while any transaction is in
    /// doubt.
    pub(super) fn keep_timers(&mut self, server: &Server, turn: &mut Turn<'_>) {
        let set = turn.config.set;
        let retry = (&mut self.retrying, !self.open.is_empty(), Timer::Retry, set.retry);
        let doubt = (&mut self.doubting, !server.in_doubt().is_empty(), Timer::Doubt, set.doubt);
        for (runs, is_needed, timer, range) in [retry, doubt] {
            match (std::mem::replace(runs, is_needed), is_needed) {
                (false, true) => turn.set_timer(timer, range),
                (true, false) => turn.cancel_timer(timer),
                (true, true) | (false, false) => {}
            }
        }
    }

    /// Returns whether a transaction holds participant locks or has a log record that is not yet applied.
    pub(super) fn is_on_its_way(&self, server: &Server, tx: Ballot) -> bool {
        let request = Partition::request(tx);
        let is_held = self.held.iter().any(|(held, _)| *held == tx);
        let is_logged = server.raft.has_logged(request) && !server.raft.machine().has_applied(request);
        self.ending.contains(&tx) || is_held || is_logged
    }

    /// Returns the transaction holding a lock that `op` needs, if any. Locks are evaluated as of the end of the
    /// log, because a new record takes effect after all earlier records.
    pub(super) fn blocked_by(&self, server: &Server, op: Op) -> Option<Ballot> {
        let own = server.partition();
        let keys = own.local(op);
        let open = self.open.iter().map(|open| (open.tx, own.local(open.command.op)));
        let mut held = self.held.iter().copied().chain(open);
        let blocks = |held: &[Option<Key>; 2]| held.iter().any(|key| key.is_some() && keys.contains(key));
        held.find(|(_, held)| blocks(held)).map(|(tx, _)| tx)
    }
}

impl Want {
    const fn command(&self) -> &Command {
        match self {
            Self::Ask(command) | Self::Prepare(_, command) => command,
        }
    }
}
