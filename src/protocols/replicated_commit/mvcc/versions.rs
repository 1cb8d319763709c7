//! A shard's register versions and safe time, derived from its applied log entries.
//!
//! An [`Op::Clock`] entry is the timestamp of the record after it. Without a record, it only advances the safe time.

use super::Why;
use crate::machines::{Shard, ShardPlacement};
use crate::model::mvcc::{CommittedVersion, MvccEvent};
use crate::model::{Ballot, Command, Key, Op, Outcome, RequestId};
use crate::replicated_commit::{Server, StepContext};
use std::collections::BTreeMap;

/// A shard's multi-version store. Timestamps are in ms, and 0 means no timestamp.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct VersionStore {
    /// The versions of each register, the oldest first.
    pub version_chains: BTreeMap<Key, Vec<CommittedVersion>>,
    /// The transactions in doubt, with their prepare timestamps.
    prepared: BTreeMap<RequestId, (Command, u32)>,
    /// The most recently applied timestamp. It can be below the highest timestamp after committing a transaction
    /// that another shard coordinates.
    last_timestamp: u32,
    highest_timestamp: u32,
    /// The timestamp of the last commit that this shard decided. Other shards' commits arrive only after their
    /// commit wait.
    pub(super) last_decided_timestamp: u32,
    /// The timestamp in the message that is being handled.
    pub(super) received_timestamp: u32,
    /// The MVCC events that occurred while handling the current input, which property checks inspect.
    pub(super) events: Vec<MvccEvent>,
}

impl VersionStore {
    /// Updates the versions and timestamps for a committed command, after the state machine `shard` has applied it.
    pub(crate) fn apply(&mut self, shard: &Shard, command: &Command) {
        let partition = shard.partition();
        if let Op::Clock { at } = command.op {
            (self.last_timestamp, self.highest_timestamp) = (at, self.highest_timestamp.max(at));
        } else if let Op::End { tx, commit, .. } = command.op {
            if let (Some((command, _)), true) = (self.prepared.remove(&ShardPlacement::request(tx)), commit) {
                self.write(partition, command);
            }
        } else if shard.answer(command.request, command.op) == Some(Outcome::Done) {
            if partition.number(command).is_some_and(|tx| !partition.coordinates(tx)) {
                self.prepared.insert(command.request, (*command, self.last_timestamp));
            } else {
                self.last_decided_timestamp = self.last_timestamp;
                self.write(partition, *command);
            }
        }
    }

    fn write(&mut self, partition: &ShardPlacement, written_by: Command) {
        let Some(value) = written_by.op.value() else { return };
        for key in partition.local(written_by.op).into_iter().flatten() {
            let chain = self.version_chains.entry(key).or_default();
            let version = CommittedVersion {
                number: chain.len() as u32 + 1,
                commit_timestamp_ms: self.last_timestamp,
                value,
                written_by,
            };
            chain.push(version);
            self.events.push(MvccEvent::Written(key, version));
        }
    }

    /// Returns the highest timestamp at which `key` can be read (§4.1.3, per register as in §4.2.4). It is below
    /// the highest timestamp in the log, because the record for that timestamp may not have been applied yet.
    pub(super) fn safe_time(&self, key: Key) -> u32 {
        let in_doubt = self.prepared.values().filter(|(command, _)| command.op.writes().contains(&Some(key)));
        in_doubt.fold(self.highest_timestamp, |least, (_, at)| least.min(*at)).saturating_sub(1)
    }

    /// The last version of a register at or before a timestamp.
    pub(crate) fn read(&self, key: Key, at: u32) -> Option<CommittedVersion> {
        self.version_chains.get(&key)?.iter().rfind(|version| version.commit_timestamp_ms <= at).copied()
    }

    pub(super) fn prepared_at(&self, tx: Ballot) -> u32 {
        self.prepared.get(&ShardPlacement::request(tx)).map_or(0, |(_, at)| *at)
    }

    pub(super) fn committed_at(&self, request: RequestId) -> u32 {
        // All chains are searched from their ends at once, because the commit is usually recent.
        let longest = self.version_chains.values().map(Vec::len).max().unwrap_or(0);
        let mut recent = (0..longest).flat_map(|back| {
            self.version_chains.values().filter_map(move |chain| chain.iter().nth_back(back))
        });
        recent
            .find(|version| version.written_by.request == request)
            .map_or(0, |version| version.commit_timestamp_ms)
    }
}

impl Server {
    /// The highest timestamp in the whole log.
    pub(super) fn highest_timestamp(&self) -> u32 {
        let at = |command: Command| if let Op::Clock { at } = command.op { at } else { 0 };
        self.raft.unapplied_commands().map(at).fold(self.versions.highest_timestamp, u32::max)
    }

    /// Returns the timestamp entry that the leader must append before `op`, or `None` if no timestamp is needed
    /// (§4.2.1).
    pub(in crate::replicated_commit) fn timestamp_entry(
        &self,
        ctx: &mut StepContext<'_>,
        op: Op,
    ) -> Option<Command> {
        let (options, received) = (ctx.config.mvcc?, self.versions.received_timestamp);
        let at = if let Op::End { commit, .. } = op {
            // All shards apply a transaction at the coordinator's timestamp.
            commit.then_some(received)?
        } else {
            op.value()?;
            let at = options
                .latest_true_time_ms(ctx.now)
                .max(self.highest_timestamp().saturating_add(1))
                .max(received);
            ctx.because(Why::Timestamp { at });
            at
        };
        Some(Command { op: Op::Clock { at }, ..Command::NOOP })
    }
}
