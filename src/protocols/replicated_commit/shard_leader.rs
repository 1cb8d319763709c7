//! The leader of a shard: its locks, and the requests that wait for them. It acts as
//! [coordinator](super::coordinator) of some transactions, and as [participant](super::participant) in others.

use super::{Server, StepContext, Timer, Why};
use crate::machines::ShardPlacement;
use crate::model::{Ballot, Command, Key, NodeId, Op, RequestId, Term};
use std::collections::BTreeSet;

/// The state that only a leader has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct ShardLeader {
    pub(super) term: Term,
    /// Transactions that this leader coordinates and has not decided, the oldest first. They hold locks here.
    pub(super) open_transactions: Vec<OpenTransaction>,
    /// The transactions coordinated by other shards that hold locks as of the end of the log, each with its locked
    /// local registers.
    participant_locks: Vec<(Ballot, [Option<Key>; 2])>,
    /// The transactions whose commit or abort record is logged but not yet applied.
    pub(super) unapplied_outcomes: BTreeSet<Ballot>,
    /// The requests and transactions waiting for a lock, in arrival order.
    pub(super) lock_waiters: Vec<LockWaiter>,
    waiting_request_ids: BTreeSet<RequestId>,
    /// Whether a lock has become free since the waiting requests were last checked.
    has_released_lock: bool,
    /// The nodes that inquired about a transaction. They receive its outcome once it is replicated on a quorum.
    pub(super) outcome_requesters: Vec<(Ballot, NodeId)>,
    pub(super) is_retry_timer_running: bool,
    pub(super) is_in_doubt_timer_running: bool,
}

/// A transaction whose coordinator is waiting for the participant's vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct OpenTransaction {
    pub(super) tx: Ballot,
    pub(super) command: Command,
    /// The number of times that the prepare request has been resent.
    pub(super) retries: u8,
}

/// A request or a transaction that waits for a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum LockWaiter {
    ClientRequest(Command),
    /// A transaction that another shard has asked this shard to prepare.
    Prepare(Ballot, Command),
}

impl ShardLeader {
    /// Creates a new leader's state, recovering locks and in-doubt transactions from its log.
    pub(super) fn new(server: &Server, ctx: &mut StepContext<'_>) -> Self {
        let doubts = server.in_doubt().len() as u32;
        if doubts > 0 {
            ctx.because(Why::TakeUp { doubts });
        }
        let held = server.in_doubt().iter().map(|known| (known.id, known.keys));
        let mut leader = Self { term: server.term(), participant_locks: held.collect(), ..Self::default() };
        server
            .raft
            .unapplied_commands()
            .for_each(|command| leader.update_locks(server.shard_placement(), &command));
        leader
    }

    /// Ends the leadership. Its open transactions and waiting requests are forgotten.
    pub(super) fn step_down(self, ctx: &mut StepContext<'_>) {
        let (open, waiting) = (self.open_transactions.len() as u32, self.lock_waiters.len() as u32);
        if open + waiting > 0 {
            ctx.because(Why::LeaveOpen { open, waiting });
        }
        ctx.cancel_timer(Timer::Retry);
        ctx.cancel_timer(Timer::Doubt);
    }

    /// Appends a record to the log of the shard.
    pub(super) fn append_record(&mut self, server: &mut Server, ctx: &mut StepContext<'_>, command: Command) {
        self.update_locks(server.shard_placement(), &command);
        server.propose(ctx, command, self);
    }

    /// Appends the abort of a transaction to the log.
    pub(super) fn abort(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        tx: Ballot,
        suspects: bool,
    ) {
        server.failure_suspected_txs.extend(suspects.then_some(tx));
        self.append_record(
            server,
            ctx,
            Command { op: Op::End { tx, commit: false, suspects }, ..Command::NOOP },
        );
    }

    /// Updates the locks that a new log record acquires or releases.
    fn update_locks(&mut self, partition: &ShardPlacement, command: &Command) {
        if let Op::End { tx, .. } = command.op {
            self.release_locks(tx);
            self.unapplied_outcomes.insert(tx);
        } else if let Some(tx) = partition.number(command).filter(|tx| !partition.coordinates(*tx)) {
            self.participant_locks.push((tx, partition.local(command.op)));
        }
    }

    /// Frees the locks of a transaction of another shard.
    pub(super) fn release_locks(&mut self, tx: Ballot) {
        let before = self.participant_locks.len();
        self.participant_locks.retain(|(held, _)| *held != tx);
        self.has_released_lock |= self.participant_locks.len() < before;
    }

    /// Removes and returns a transaction that was waiting for a vote.
    pub(super) fn take_open_transaction(&mut self, tx: Ballot) -> Option<OpenTransaction> {
        let place = self.open_transactions.iter().position(|open| open.tx == tx)?;
        self.has_released_lock = true;
        Some(self.open_transactions.remove(place))
    }

    /// Queues a request or transaction until its lock is available.
    pub(super) fn wait_for_lock(&mut self, waiter: LockWaiter) {
        self.waiting_request_ids.insert(waiter.command().request);
        self.lock_waiters.push(waiter);
    }

    /// Whether a request, or the transaction that it has become, waits for a lock.
    pub(super) fn is_waiting_for_lock(&self, request: RequestId) -> bool {
        self.waiting_request_ids.contains(&request)
    }

    /// Rechecks the waiters after a lock is released. A waiter resumes if its lock is free, or if it is a
    /// transaction whose lock is now held by an older transaction.
    pub(super) fn resume_lock_waiters(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) {
        while std::mem::take(&mut self.has_released_lock) {
            for waiter in std::mem::take(&mut self.lock_waiters) {
                let is_ready = match (waiter, self.blocked_by(server, waiter.command().op)) {
                    (_, None) => true,
                    (LockWaiter::Prepare(tx, _), Some(holder)) => holder < tx,
                    (LockWaiter::ClientRequest(_), Some(_)) => false,
                };
                if !is_ready {
                    self.lock_waiters.push(waiter);
                    continue;
                }
                self.waiting_request_ids.remove(&waiter.command().request);
                match waiter {
                    LockWaiter::ClientRequest(command) => self.handle_request(server, ctx, command),
                    LockWaiter::Prepare(tx, command) => self.prepare(server, ctx, tx, command),
                }
            }
        }
    }

    /// Keeps the retry timer running while any transaction is open, and the doubt timer while any transaction is in
    /// doubt.
    pub(super) fn update_timers(&mut self, server: &Server, ctx: &mut StepContext<'_>) {
        let set = ctx.config.settings;
        let retry =
            (&mut self.is_retry_timer_running, !self.open_transactions.is_empty(), Timer::Retry, set.retry);
        let doubt =
            (&mut self.is_in_doubt_timer_running, !server.in_doubt().is_empty(), Timer::Doubt, set.doubt);
        for (runs, is_needed, timer, range) in [retry, doubt] {
            match (std::mem::replace(runs, is_needed), is_needed) {
                (false, true) => ctx.set_timer(timer, range),
                (true, false) => ctx.cancel_timer(timer),
                (true, true) | (false, false) => {}
            }
        }
    }

    /// Returns whether a transaction holds participant locks or has a log record that is not yet applied.
    pub(super) fn is_in_flight(&self, server: &Server, tx: Ballot) -> bool {
        let request = ShardPlacement::request(tx);
        let is_held = self.participant_locks.iter().any(|(held, _)| *held == tx);
        let is_logged = server.raft.has_logged(request) && !server.raft.machine().has_applied(request);
        self.unapplied_outcomes.contains(&tx) || is_held || is_logged
    }

    /// Returns the transaction holding a lock that `op` needs, if any. Locks are evaluated as of the end of the
    /// log, because a new record takes effect after all earlier records.
    pub(super) fn blocked_by(&self, server: &Server, op: Op) -> Option<Ballot> {
        let partition = server.shard_placement();
        let keys = partition.local(op);
        let open = self.open_transactions.iter().map(|open| (open.tx, partition.local(open.command.op)));
        let mut held = self.participant_locks.iter().copied().chain(open);
        let blocks = |held: &[Option<Key>; 2]| held.iter().any(|key| key.is_some() && keys.contains(key));
        held.find(|(_, held)| blocks(held)).map(|(tx, _)| tx)
    }
}

impl LockWaiter {
    const fn command(&self) -> &Command {
        match self {
            Self::ClientRequest(command) | Self::Prepare(_, command) => command,
        }
    }
}
