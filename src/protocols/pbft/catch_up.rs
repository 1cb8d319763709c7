//! Checkpoints (§4.3) and recovery from lost messages.

use super::messages::{Checkpoint, Status, Transfer};
use super::store::Write;
use super::{COMMIT, Config, Pbft, Timer, Turn, Why};
use crate::byzantine::entries_after;
use crate::model::{Command, Fingerprint, Index, Log, NodeId, NodeSet};
use std::collections::BTreeMap;
use std::hash::{Hash as _, Hasher as _};

/// A checkpoint's sequence number and the digest of all requests up to that number.
pub(super) type Mark = (Index, u64);

/// The checkpoints that are not stable yet.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Checkpoints {
    /// The digest of all executed requests.
    digest: u64,
    /// The latest checkpoint that this replica took.
    own: Mark,
    signers: BTreeMap<Mark, NodeSet>,
}

impl Checkpoints {
    pub(super) fn replay(log: &Log, config: &Config) -> Self {
        let mut checkpoints = Self::default();
        for (n, entry) in Index(1).onward().zip(log.iter_from(Index(1))) {
            checkpoints.note(n, entry.command, config);
        }
        checkpoints
    }

    /// Adds an executed request. Returns whether a checkpoint is due.
    fn note(&mut self, n: Index, command: Command, config: &Config) -> bool {
        let mut digest = Fingerprint::after(self.digest);
        command.hash(&mut digest);
        self.digest = digest.finish();
        let is_due = n.0.is_multiple_of(config.set.checkpoint);
        if is_due {
            self.own = (n, self.digest);
        }
        is_due
    }
}

impl Pbft {
    /// Records the request that was just executed, and broadcasts a checkpoint if one is due.
    pub(super) fn checkpoint(&mut self, turn: &mut Turn<'_>, command: Command) {
        let n = self.executed();
        if self.checkpoints.note(n, command, turn.config) && n > self.disk.stable {
            turn.because(Why::Checkpoint { n });
            turn.tell(
                turn.config.others(turn.me),
                Checkpoint { view: self.disk.view, mark: self.checkpoints.own },
            );
            self.count_checkpoint(turn, turn.me, self.checkpoints.own);
        }
    }

    pub(super) fn on_checkpoint(&mut self, turn: &mut Turn<'_>, from: NodeId, checkpoint: &Checkpoint) {
        turn.because(Why::CountCheckpoint { from, n: checkpoint.mark.0 });
        self.count_checkpoint(turn, from, checkpoint.mark);
    }

    fn count_checkpoint(&mut self, turn: &mut Turn<'_>, from: NodeId, mark: Mark) {
        if mark.0 <= self.disk.stable {
            return;
        }
        let signers = self.checkpoints.signers.entry(mark).or_default();
        signers.insert(from);
        if turn.config.rule.is_quorum(COMMIT, *signers) {
            self.set_stable(turn, mark.0);
            self.consider_all(turn);
        }
    }

    /// Drops all votes and certificates up to a checkpoint that a quorum has signed.
    pub(super) fn set_stable(&mut self, turn: &mut Turn<'_>, n: Index) {
        if n > self.disk.stable {
            turn.because(Why::Stable { n });
            turn.persist(&mut self.disk, Write::Stable(n));
            self.book.drop_through(n);
            self.checkpoints.signers.retain(|(later, _), _| *later > n);
        }
    }

    pub(super) fn send_status(&mut self, turn: &mut Turn<'_>) {
        let (view, executed, others) = (self.disk.view, self.executed(), turn.config.others(turn.me));
        turn.because(Why::Status { executed });
        turn.set_timer(Timer::Status, turn.config.set.status);
        // After a restart, the replica has not counted its own checkpoint yet.
        self.count_checkpoint(turn, turn.me, self.checkpoints.own);
        let status = Status {
            view,
            change: self.disk.is_changing.then(|| self.view_change()),
            executed,
            stable: self.disk.stable,
            mark: self.checkpoints.own,
            votes: self.book.after(executed).iter().filter(|(vote, _)| vote.round == view).copied().collect(),
            request: self.service.waiting.front().copied(),
        };
        turn.tell(others, status);
    }

    pub(super) fn on_status(&mut self, turn: &mut Turn<'_>, from: NodeId, status: &Status) {
        let Status { view, change, executed, stable, mark, votes, request } = status;
        self.set_stable(turn, *stable);
        self.count_checkpoint(turn, from, *mark);
        let count =
            self.book.merge(&votes[votes.partition_point(|(vote, _)| vote.slot <= self.disk.stable)..]);
        turn.because(if count > 0 { Why::LearnVotes { from, count } } else { Why::HearStatus { from } });
        if *executed < self.executed() {
            turn.because(Why::SendTransfer { to: from, first: *executed + 1 });
            let entries = entries_after(&self.disk.log, *executed);
            turn.send(from, Transfer { view: self.disk.view, first: *executed + 1, entries });
        }
        let lacks = |own: u32| own > *view || own == *view && change.is_some();
        if let Some(start) = self.disk.start.as_ref().filter(|start| lacks(start.view)) {
            turn.because(Why::PassNewView { to: from, view: start.view });
            turn.send(from, start.clone());
        }
        if let Some(change) = change {
            self.on_view_change(turn, from, change.clone());
        }
        if let Some(request) = *request {
            self.service.hear(request, turn);
        }
        self.consider_all(turn);
    }

    pub(super) fn on_transfer(
        &mut self,
        turn: &mut Turn<'_>,
        from: NodeId,
        Transfer { first, entries, .. }: &Transfer,
    ) {
        let next = self.executed() + 1;
        let known = next.since(*first) as usize;
        if *first > next || known >= entries.len() {
            return turn.because(Why::NothingNew { from });
        }
        turn.because(Why::CatchUp { from, last: *first + entries.len() as u32 - 1 });
        entries[known..].iter().for_each(|entry| self.execute(turn, *entry));
    }
}
