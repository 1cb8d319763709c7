//! Read-only transactions (§4.1.4, §4.2.2). The leader of a register's shard chooses a timestamp and reads both the
//! register and its paired register. There is no retry timer, because the client's retry resends any unanswered
//! reads.

use super::spec::{Found, Read, ReadAt};
use super::{DelayedOutput, MvccMessage, MvccNode, StepContext, Why};
use crate::model::mvcc::{CommittedVersion, MvccEvent};
use crate::model::{Command, Key, NodeId, Op, Outcome, RequestId};
use crate::replicated_commit::{self as base, Config};
use std::collections::BTreeMap;

/// A shard leader's state for snapshot reads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct SnapshotReadState {
    /// The unfinished read-only transactions that this leader started.
    open_transactions: BTreeMap<RequestId, ReadOnlyTransaction>,
    /// The read requests that are waiting for the safe time, with their senders.
    awaiting_safe_time: Vec<(NodeId, ReadAt)>,
    /// The last snapshot of each register, for display in the diagram.
    pub(super) last_snapshots: BTreeMap<Key, SnapshotPosition>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct ReadOnlyTransaction {
    timestamp: u32,
    /// The register that the client requested, and its neighbour (the key with the lowest bit flipped), which is
    /// read in the same snapshot.
    keys: [Key; 2],
    /// The version read for each key: `None` until the reply arrives, and `Some(None)` if the register had no
    /// version at the snapshot.
    results: [Option<Option<CommittedVersion>>; 2],
}

/// A snapshot's position in a register's list of versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct SnapshotPosition {
    pub timestamp: u32,
    /// The number of versions visible to the snapshot, or `None` while the read is waiting.
    pub visible_versions: Option<u32>,
}

impl MvccNode {
    /// Whether this node turns a read of a register into a read-only transaction.
    pub(super) fn serves_snapshot_reads(&self, config: &Config, key: Key) -> bool {
        let own = self.inner.server.shard_placement();
        config.mvcc.is_some() && self.inner.server.is_leader() && own.owner(key) == own.place
    }

    pub(super) fn begin_read(&mut self, ctx: &mut StepContext<'_>, request: RequestId, key: Key) {
        let Some(options) = ctx.config.mvcc else { return };
        let server = &mut self.inner.server;
        let is_retry = self.reads.open_transactions.contains_key(&request);
        let new = ReadOnlyTransaction {
            timestamp: options.latest_true_time_ms(ctx.now),
            keys: [key, Key(key.0 ^ 1)],
            results: [None; 2],
        };
        let ReadOnlyTransaction { timestamp: at, keys, results } =
            *self.reads.open_transactions.entry(request).or_insert(new);
        ctx.because(if is_retry { Why::ReadAgain { at } } else { Why::BeginRead { at } });
        server.versions.events.extend((!is_retry).then_some(MvccEvent::SnapshotReadStarted(request, at)));
        for (key, _) in keys.into_iter().zip(results).filter(|(_, results)| results.is_none()) {
            let ask = MvccMessage::Read(ReadAt { term: server.term(), request, key, at }.into());
            let place = server.shard_placement().owner(key);
            match server.shard_leaders.get(usize::from(place)).copied().flatten() {
                _ if place == server.shard_placement().place => ctx.send(ctx.me, ask),
                Some((_, leader)) if !is_retry => ctx.send(leader, ask),
                Some(_) | None => ctx.broadcast(ctx.config.shard_replicas(place), ask),
            }
        }
    }

    pub(super) fn on_read(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Read) {
        let (Read::ReadAt(ReadAt { term, .. }) | Read::Found(Found { term, .. })) = message;
        let server = &mut self.inner.server;
        let other = ctx.config.shard_of(from).filter(|_| !server.shard_placement().nodes.contains(from));
        if let Some(leader) = other.and_then(|place| server.shard_leaders.get_mut(place)) {
            *leader = (*leader).max(Some((term, from)));
        }
        match message {
            Read::ReadAt(ask) if self.serves_snapshot_reads(ctx.config, ask.key) => {
                self.on_read_at(ctx, from, ask)
            }
            Read::ReadAt(_) => ctx.because(base::Why::DoesNotLead { from }),
            Read::Found(found) => self.on_read_reply(ctx, from, &found),
        }
    }

    fn on_read_at(&mut self, ctx: &mut StepContext<'_>, from: NodeId, ask: ReadAt) {
        let ReadAt { key, at, .. } = ask;
        let versions = &self.inner.server.versions;
        let safe = versions.safe_time(key);
        if ctx.config.mvcc.is_some_and(|options| options.flaws.reads_latest) {
            let version = versions.read(key, u32::MAX);
            ctx.because(Why::ReadLatest { key, value: version.map(|version| version.value) });
            self.send_version(ctx, from, ask, version);
            return;
        }
        if safe < at {
            ctx.because(Why::AwaitSafeTime { key, at, safe });
            self.reads.last_snapshots.insert(key, SnapshotPosition { timestamp: at, visible_versions: None });
        }
        if !self.reads.awaiting_safe_time.contains(&(from, ask.clone())) {
            self.reads.awaiting_safe_time.push((from, ask));
        }
        if self.inner.server.highest_timestamp() <= at {
            // An idle shard advances its safe time on demand (§4.2.4).
            let command = Command { op: Op::Clock { at: at.saturating_add(1) }, ..Command::NOOP };
            self.run_inner(ctx, |inner, ctx| {
                if let Some(office) = &mut inner.shard_leader {
                    inner.server.propose(ctx, command, office);
                }
            });
        }
    }

    /// Serves the reads whose timestamp is at or below the safe time. A node that is no longer the leader discards
    /// its reads.
    pub(super) fn serve_reads(&mut self, ctx: &mut StepContext<'_>) {
        if self.inner.shard_leader.is_none() {
            self.reads = SnapshotReadState::default();
        }
        let versions = &self.inner.server.versions;
        let safe =
            self.reads.awaiting_safe_time.extract_if(.., |(_, ask)| ask.at <= versions.safe_time(ask.key));
        let served: Vec<_> = safe.map(|(to, ask)| (to, versions.read(ask.key, ask.at), ask)).collect();
        for (to, version, ask) in served {
            ctx.because(Why::ReadVersion {
                key: ask.key,
                at: ask.at,
                value: version.map(|version| version.value),
            });
            self.send_version(ctx, to, ask, version);
        }
    }

    fn send_version(
        &mut self,
        ctx: &mut StepContext<'_>,
        to: NodeId,
        ask: ReadAt,
        version: Option<CommittedVersion>,
    ) {
        let server = &self.inner.server;
        let (number, at) = version.map_or((0, 0), |version| (version.number, version.commit_timestamp_ms));
        self.reads
            .last_snapshots
            .insert(ask.key, SnapshotPosition { timestamp: ask.at, visible_versions: Some(number) });
        let found = MvccMessage::Read(Found { term: server.term(), ask, version }.into());
        // A reader with a fast clock must not see a commit that a later one with a slow clock would miss.
        self.send_after_commit_wait(
            ctx,
            at.min(server.versions.last_decided_timestamp),
            DelayedOutput::Send(to, found),
        );
    }

    fn on_read_reply(&mut self, ctx: &mut StepContext<'_>, from: NodeId, Found { ask, version, .. }: &Found) {
        let ReadAt { request, key, at, .. } = *ask;
        let Some(read) = self.reads.open_transactions.get_mut(&request).filter(|read| read.timestamp == at)
        else {
            ctx.because(Why::IgnoredVersion { from });
            return;
        };
        read.results[usize::from(key != read.keys[0])] = Some(*version);
        let ReadOnlyTransaction { keys: [key, other], results: [Some(first), Some(second)], .. } = *read
        else {
            ctx.because(Why::HalfRead { from, key });
            return;
        };
        self.reads.open_transactions.remove(&request);
        self.inner.server.versions.events.push(MvccEvent::SnapshotReadFinished(
            request,
            at,
            [(key, first), (other, second)],
        ));
        let [value, second] = [first, second].map(|version| version.map(|version| version.value));
        ctx.because(Why::Snapshot { key, value, other, second });
        ctx.reply(request, Outcome::Value(value));
    }
}
