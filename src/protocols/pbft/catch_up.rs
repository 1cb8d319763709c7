//! Checkpoints (§4.3) and recovery from lost messages.

use super::messages::{Checkpoint, Status, Transfer};
use super::store::Write;
use super::{COMMIT, Config, Pbft, StepContext, Timer, Why};
use crate::byzantine::entries_after;
use crate::model::{Command, Fingerprint, Index, Log, NodeId, NodeSet};
use std::collections::BTreeMap;
use std::hash::{Hash as _, Hasher as _};

/// A checkpoint's sequence number and the digest of all requests up to that number.
pub(super) type CheckpointId = (Index, u64);

/// The checkpoints that are not stable yet.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Checkpoints {
    /// The digest of all executed requests.
    digest: u64,
    /// The latest checkpoint that this replica took.
    latest_own: CheckpointId,
    signers: BTreeMap<CheckpointId, NodeSet>,
}

impl Checkpoints {
    pub(super) fn replay(log: &Log, config: &Config) -> Self {
        let mut checkpoints = Self::default();
        for (n, entry) in Index(1).onward().zip(log.iter_from(Index(1))) {
            checkpoints.record_executed(n, entry.command, config);
        }
        checkpoints
    }

    /// Adds an executed request. Returns whether a checkpoint is due.
    fn record_executed(&mut self, n: Index, command: Command, config: &Config) -> bool {
        let mut digest = Fingerprint::after(self.digest);
        command.hash(&mut digest);
        self.digest = digest.finish();
        let is_due = n.0.is_multiple_of(config.settings.checkpoint);
        if is_due {
            self.latest_own = (n, self.digest);
        }
        is_due
    }
}

impl Pbft {
    /// Records the request that was just executed, and broadcasts a checkpoint if one is due.
    pub(super) fn maybe_checkpoint(&mut self, ctx: &mut StepContext<'_>, command: Command) {
        let n = self.last_executed();
        if self.checkpoints.record_executed(n, command, ctx.config) && n > self.disk.stable_checkpoint {
            ctx.because(Why::Checkpoint { n });
            ctx.broadcast(
                ctx.config.others(ctx.me),
                Checkpoint { view: self.disk.view, mark: self.checkpoints.latest_own },
            );
            self.count_checkpoint(ctx, ctx.me, self.checkpoints.latest_own);
        }
    }

    pub(super) fn on_checkpoint(&mut self, ctx: &mut StepContext<'_>, from: NodeId, checkpoint: &Checkpoint) {
        ctx.because(Why::CountCheckpoint { from, n: checkpoint.mark.0 });
        self.count_checkpoint(ctx, from, checkpoint.mark);
    }

    fn count_checkpoint(&mut self, ctx: &mut StepContext<'_>, from: NodeId, mark: CheckpointId) {
        if mark.0 <= self.disk.stable_checkpoint {
            return;
        }
        let signers = self.checkpoints.signers.entry(mark).or_default();
        signers.insert(from);
        if ctx.config.rule.is_quorum(COMMIT, *signers) {
            self.set_stable_checkpoint(ctx, mark.0);
            self.advance_all_slots(ctx);
        }
    }

    /// Drops all votes and certificates up to a checkpoint that a quorum has signed.
    pub(super) fn set_stable_checkpoint(&mut self, ctx: &mut StepContext<'_>, n: Index) {
        if n > self.disk.stable_checkpoint {
            ctx.because(Why::Stable { n });
            ctx.persist(&mut self.disk, Write::Stable(n));
            self.votes.drop_through(n);
            self.checkpoints.signers.retain(|(later, _), _| *later > n);
        }
    }

    pub(super) fn send_status(&mut self, ctx: &mut StepContext<'_>) {
        let (view, executed, others) = (self.disk.view, self.last_executed(), ctx.config.others(ctx.me));
        ctx.because(Why::Status { executed });
        ctx.set_timer(Timer::Status, ctx.config.settings.status);
        // After a restart, the replica has not counted its own checkpoint yet.
        self.count_checkpoint(ctx, ctx.me, self.checkpoints.latest_own);
        let status = Status {
            view,
            change: self.disk.is_changing_view.then(|| self.view_change_message()),
            executed,
            stable: self.disk.stable_checkpoint,
            mark: self.checkpoints.latest_own,
            votes: self
                .votes
                .votes_after(executed)
                .iter()
                .filter(|(vote, _)| vote.round == view)
                .copied()
                .collect(),
            request: self.service.pending_requests.front().copied(),
        };
        ctx.broadcast(others, status);
    }

    pub(super) fn on_status(&mut self, ctx: &mut StepContext<'_>, from: NodeId, status: &Status) {
        let Status { view, change, executed, stable, mark, votes, request } = status;
        self.set_stable_checkpoint(ctx, *stable);
        self.count_checkpoint(ctx, from, *mark);
        let count = self.votes.merge(
            ctx,
            &votes[votes.partition_point(|(vote, _)| vote.slot <= self.disk.stable_checkpoint)..],
        );
        ctx.because(if count > 0 { Why::LearnVotes { from, count } } else { Why::HearStatus { from } });
        if *executed < self.last_executed() {
            ctx.because(Why::SendTransfer { to: from, first: *executed + 1 });
            let entries = entries_after(&self.disk.log, *executed);
            ctx.send(from, Transfer { view: self.disk.view, first: *executed + 1, entries });
        }
        let lacks = |own: u32| own > *view || own == *view && change.is_some();
        if let Some(start) = self.disk.new_view.as_ref().filter(|start| lacks(start.view)) {
            ctx.because(Why::PassNewView { to: from, view: start.view });
            ctx.send(from, start.clone());
        }
        if let Some(change) = change {
            self.on_view_change(ctx, from, change.clone());
        }
        if let Some(request) = *request {
            self.service.receive_request(request, ctx);
        }
        self.advance_all_slots(ctx);
    }

    pub(super) fn on_state_transfer(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        Transfer { first, entries, .. }: &Transfer,
    ) {
        let next = self.last_executed() + 1;
        let known = next.since(*first) as usize;
        if *first > next || known >= entries.len() {
            return ctx.because(Why::NothingNew { from });
        }
        ctx.because(Why::CatchUp { from, last: *first + entries.len() as u32 - 1 });
        entries[known..].iter().for_each(|entry| self.execute(ctx, *entry));
    }
}
