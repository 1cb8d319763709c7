//! The participant role, in which a shard prepares a transaction, votes and waits for the outcome.

use super::shard_leader::LockWaiter;
use super::{Ended, Inquire, Prepare, Server, ShardLeader, StepContext, Vote, Why};
use crate::machines::ShardPlacement;
use crate::model::{Ballot, Command, Index, NodeId, Op, Protocol};

impl ShardLeader {
    pub(super) fn on_prepare(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        ask: &Prepare,
    ) {
        let Prepare { tx, command, .. } = *ask;
        let own = server.shard_placement();
        let fits = own.number(&command) == Some(tx)
            && own.spans(command.op).map(|(_, other)| other) == Some(own.place);
        if !fits {
            ctx.because(Why::IgnoredStranger { from });
            return;
        }
        if let Some(commit) = server.shard().outcome(tx) {
            ctx.because(Why::EndedBefore { from, tx });
            ctx.send(from, Vote { term: server.term(), tx, yes: commit });
        } else if server.is_in_doubt(tx) {
            ctx.because(Why::RepeatVote { tx });
            ctx.send(from, Vote { term: server.term(), tx, yes: true });
        } else if self.is_in_flight(server, tx) || self.is_waiting_for_lock(command.request) {
            ctx.because(Why::VoteLater { tx });
        } else {
            self.prepare(server, ctx, tx, command);
        }
    }

    /// Prepares a transaction, resolving lock conflicts with wait-die. An older transaction waits for a younger
    /// one, but never the reverse, so there are no deadlocks.
    pub(super) fn prepare(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        tx: Ballot,
        command: Command,
    ) {
        match self.blocked_by(server, command.op) {
            Some(holder) if tx < holder => {
                ctx.because(Why::LockWaits { tx, holder });
                self.wait_for_lock(LockWaiter::Prepare(tx, command));
            }
            Some(holder) => {
                ctx.because(Why::LockDies { tx, holder });
                self.abort(server, ctx, tx, false);
            }
            None => {
                ctx.because(Why::Prepare { tx, value: command.op.value() });
                self.append_record(server, ctx, command);
                if ctx.config.flaws.votes_unreplicated {
                    ctx.because(Why::VoteUnlogged { tx });
                    server.send_vote(ctx, tx, true);
                }
            }
        }
    }

    pub(super) fn on_transaction_outcome(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        news: &Ended,
    ) {
        let Ended { tx, commit, .. } = *news;
        let prepared = server.is_in_doubt(tx) || self.is_in_flight(server, tx);
        if !prepared || self.unapplied_outcomes.contains(&tx) {
            ctx.because(Why::KnownAlready { from, tx });
            return;
        }
        ctx.because(if commit { Why::LearnCommit { from, tx } } else { Why::LearnAbort { from, tx } });
        self.append_record(
            server,
            ctx,
            Command { op: Op::End { tx, commit, suspects: false }, ..Command::NOOP },
        );
    }

    /// Asks every replica of the coordinator shard about each in-doubt transaction, because that shard's leader may
    /// have failed.
    pub(super) fn on_doubt_timer(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) {
        self.is_in_doubt_timer_running = false;
        let doubts: Vec<Ballot> = server.in_doubt().iter().map(|known| known.id).collect();
        let Some(first) = doubts.first() else {
            ctx.because(Why::IgnoredTimer {});
            return;
        };
        server.failure_suspected_txs.extend(&doubts);
        ctx.because(Why::InDoubt { tx: *first, open: doubts.len() as u32 });
        for tx in doubts {
            let coordinator = server.shard_placement().coordinator(tx);
            let group = coordinator.map(|place| ctx.config.shard_replicas(place)).unwrap_or_default();
            ctx.broadcast(group, Inquire { term: server.term(), tx });
        }
    }
}

impl Server {
    /// Handles a committed prepare record. From now on, the shard is in doubt regardless of which node leads it.
    pub(super) fn on_prepared(
        &mut self,
        ctx: &mut StepContext<'_>,
        tx: Ballot,
        command: &Command,
        shard_leader: Option<&mut ShardLeader>,
    ) {
        self.applied_prepares.insert(command.request);
        if !self.is_in_doubt(tx) {
            // The transaction has ended. Its lock was taken when an earlier leader appended the record.
            if let Some(shard_leader) = shard_leader {
                shard_leader.release_locks(tx);
            }
        } else if self.is_leader() {
            ctx.because(Why::VoteYes { tx });
            self.send_vote(ctx, tx, true);
        }
    }

    fn send_vote(&self, ctx: &mut StepContext<'_>, tx: Ballot, yes: bool) {
        if let Some(coordinator) = self.shard_placement().coordinator(tx) {
            self.send_to_shard(ctx, coordinator, Vote { term: self.term(), tx, yes });
        }
    }

    /// Handles a commit or abort record once it is replicated on a quorum.
    pub(super) fn on_outcome_applied(&mut self, ctx: &mut StepContext<'_>, index: Index, tx: Ballot) {
        match self.shard().outcome(tx) {
            Some(false) => {
                self.decide(ctx, tx, Command::NOOP);
                if self.is_leader() && self.find_prepared_command(index, tx).is_none() {
                    ctx.because(Why::VoteNo { tx });
                    self.send_vote(ctx, tx, false);
                }
            }
            Some(true) | None => {
                if let Some(command) = self.find_prepared_command(index, tx) {
                    self.decide(ctx, tx, command);
                }
            }
        }
    }

    /// The command of a transaction, if the log has it before the given index.
    fn find_prepared_command(&self, index: Index, tx: Ballot) -> Option<Command> {
        let log = self
            .raft
            .inspect()
            .log
            .filter(|_| self.applied_prepares.contains(ShardPlacement::request(tx)))?;
        let entries = Index(1).through(index.before()).rev().map_while(|index| log.get(index));
        entries.map(|entry| entry.command).find(|command| self.shard_placement().number(command) == Some(tx))
    }
}
