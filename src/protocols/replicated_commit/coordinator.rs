//! The coordinator role. The shard that owns a transaction's first register starts the transaction, waits for the
//! other shard's vote and decides.

use super::shard_leader::{LockWaiter, OpenTransaction};
use super::{Ended, Inquire, Prepare, Server, ShardLeader, StepContext, Why};
use crate::machines::ShardPlacement;
use crate::model::{Ballot, Command, Input, NodeId, Op, Outcome};

/// The maximum number of times that a prepare request is resent before the transaction is aborted.
const PREPARE_RETRIES_MAX: u8 = 8;

impl ShardLeader {
    pub(super) fn handle_request(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        command: Command,
    ) {
        let Command { request, op } = command;
        let partition = *server.shard_placement();
        let tx = partition.number(&command);
        let is_open = self.open_transactions.iter().any(|open| open.command.request == request);
        let is_ending = tx.is_some_and(|tx| self.unapplied_outcomes.contains(&tx));
        if is_open || is_ending || self.is_waiting_for_lock(request) {
            ctx.because(Why::UnderWay {});
            return;
        }
        if server.raft.machine().has_applied(request) || server.raft.has_logged(request) {
            // A retry: it is answered if the request has been applied, and waits otherwise.
            server.step(ctx, Input::Request { id: request, op }, Some(self));
            return;
        }
        if let Some(holder) = self.blocked_by(server, op) {
            ctx.because(Why::AskWaits { holder });
            self.wait_for_lock(LockWaiter::ClientRequest(command));
            return;
        }
        match (tx, partition.spans(op)) {
            (Some(tx), Some((_, other))) => {
                ctx.because(Why::Begin { tx, value: op.value() });
                self.open_transactions.push(OpenTransaction { tx, command, retries: 0 });
                server.send_to_shard(ctx, other, Prepare { term: server.term(), tx, command });
            }
            _ => server.step(ctx, Input::Request { id: request, op }, Some(self)),
        }
    }

    pub(super) fn on_vote(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        tx: Ballot,
        yes: bool,
    ) {
        let known = server.shard_placement().coordinates(tx);
        let Some(OpenTransaction { command, .. }) = self.take_open_transaction(tx).filter(|_| known) else {
            match server.shard().outcome(tx) {
                Some(commit) if known && yes => {
                    // A no vote is final, so it did not come before this yes. The transaction was aborted
                    // because the vote was missing.
                    if !commit {
                        server.failure_suspected_txs.push(tx);
                    }
                    server.send_outcome(ctx, from, tx, commit);
                }
                Some(_) | None => ctx.because(Why::IgnoredVote { from, tx }),
            }
            return;
        };
        if !yes {
            ctx.because(Why::DecideAbort { from, tx });
            self.abort(server, ctx, tx, false);
            return;
        }
        if ctx.config.flaws.decides_unreplicated {
            ctx.because(Why::DecideUnlogged { from, tx });
            ctx.send(from, Ended { term: server.term(), tx, commit: true });
            server.decide(ctx, tx, command);
        } else {
            ctx.because(Why::DecideCommit { from, tx });
        }
        let Command { request: id, op } = command;
        server.step(ctx, Input::Request { id, op }, Some(self));
    }

    pub(super) fn on_prepare_retry_timer(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) {
        self.is_retry_timer_running = false;
        if self.open_transactions.is_empty() {
            ctx.because(Why::IgnoredTimer {});
        }
        for OpenTransaction { tx, command, retries } in self.open_transactions.clone() {
            if retries >= PREPARE_RETRIES_MAX {
                ctx.because(Why::GiveUp { tx });
                self.take_open_transaction(tx);
                self.abort(server, ctx, tx, true);
                continue;
            }
            let Some((_, other)) = server.shard_placement().spans(command.op) else { continue };
            ctx.because(Why::AskAgain { tx });
            // The other shard may have a new leader by now.
            ctx.broadcast(ctx.config.shard_replicas(other), Prepare { term: server.term(), tx, command });
            self.open_transactions.iter_mut().filter(|open| open.tx == tx).for_each(|open| open.retries += 1);
        }
    }

    /// Handles an in-doubt shard's inquiry about an outcome. An unknown transaction is aborted, and the reply is
    /// sent once the abort is in the log.
    pub(super) fn on_inquire(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        Inquire { tx, .. }: Inquire,
    ) {
        if !server.shard_placement().coordinates(tx) {
            ctx.because(Why::IgnoredStranger { from });
            return;
        }
        if server.send_outcome_if_known(ctx, from, tx) {
            return;
        }
        if self.open_transactions.iter().any(|open| open.tx == tx) {
            // A shard in doubt has voted yes.
            self.on_vote(server, ctx, from, tx, true);
        } else {
            if !self.outcome_requesters.contains(&(tx, from)) {
                self.outcome_requesters.push((tx, from));
            }
            if self.is_in_flight(server, tx) {
                ctx.because(Why::NotYet { from, tx });
            } else {
                ctx.because(Why::AbortUnknown { from, tx });
                self.abort(server, ctx, tx, true);
            }
        }
    }
}

impl Server {
    pub(super) fn on_request(
        &mut self,
        ctx: &mut StepContext<'_>,
        command: Command,
        shard_leader: Option<&mut ShardLeader>,
    ) {
        let Command { request, op } = command;
        let offered = matches!(op, Op::Read { .. } | Op::Write { .. } | Op::Cas { .. } | Op::Pair { .. });
        let Some(key) = op.key().filter(|_| offered) else {
            ctx.because(Why::IgnoredRequest {});
            ctx.reply(request, Outcome::Refused);
            return;
        };
        let partition = *self.shard_placement();
        let owner = partition.owner(key);
        if owner != partition.place {
            let place = usize::from(owner);
            let head = partition.heads.get(place).copied();
            let leader = self.shard_leaders.get(place).copied().flatten().map(|(_, leader)| leader);
            // The leader may be gone. So a client that asks again is sent to other nodes of that shard, which
            // know its successor.
            let to = self.redirects.redirect_target(
                request,
                ctx.now,
                ctx.config.shard_replicas(owner),
                leader.or(head),
            );
            ctx.because(Why::OtherShard { to });
            ctx.reply(request, Outcome::Redirect(to));
        } else if partition.spans(op).is_some() && partition.number(&command).is_none() {
            ctx.because(Why::NoNumberLeft {});
            ctx.reply(request, Outcome::Refused);
        } else if let Some(shard_leader) = shard_leader {
            shard_leader.handle_request(self, ctx, command);
        } else {
            // Raft redirects the client to the leader.
            self.step(ctx, Input::Request { id: request, op }, None);
        }
    }

    /// Announces a commit decision once it is replicated on a quorum.
    pub(super) fn on_committed(&mut self, ctx: &mut StepContext<'_>, tx: Ballot, command: &Command) {
        if self.shard().outcome(tx) != Some(true) {
            return;
        }
        self.decide(ctx, tx, *command);
        if let (true, Some((_, other))) = (self.is_leader(), self.shard_placement().spans(command.op)) {
            ctx.because(Why::TellCommit { tx });
            self.send_to_shard(ctx, other, Ended { term: self.term(), tx, commit: true });
        }
    }

    /// Announces an abort to the client and to inquiring nodes once it is replicated on a quorum.
    pub(super) fn on_aborted(
        &mut self,
        ctx: &mut StepContext<'_>,
        tx: Ballot,
        shard_leader: Option<&mut ShardLeader>,
    ) {
        self.decide(ctx, tx, Command::NOOP);
        if !self.is_leader() {
            return;
        }
        ctx.because(Why::TellAbort { tx });
        ctx.reply(ShardPlacement::request(tx), Outcome::Refused);
        // A leader elected in this step has no leader state yet and has received no inquiries.
        if let Some(shard_leader) = shard_leader {
            for (_, to) in shard_leader.outcome_requesters.extract_if(.., |(asked, _)| *asked == tx) {
                ctx.send(to, Ended { term: self.term(), tx, commit: false });
            }
        }
    }

    /// Sends the outcome of a transaction that this shard coordinates. Returns `false` if the outcome is unknown.
    pub(super) fn send_outcome_if_known(&self, ctx: &mut StepContext<'_>, to: NodeId, tx: Ballot) -> bool {
        let known = self.shard().outcome(tx).filter(|_| self.shard_placement().coordinates(tx));
        if let Some(commit) = known {
            self.send_outcome(ctx, to, tx, commit);
        }
        known.is_some()
    }

    fn send_outcome(&self, ctx: &mut StepContext<'_>, to: NodeId, tx: Ballot, commit: bool) {
        ctx.because(Why::AnswerOutcome { to, tx, commit });
        ctx.send(to, Ended { term: self.term(), tx, commit });
    }
}
