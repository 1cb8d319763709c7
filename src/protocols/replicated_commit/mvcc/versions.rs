//! A shard's register versions and safe time, derived from its applied log entries.
//!
//! An [`Op::Clock`] entry is the timestamp of the record after it. Without a record, it only advances the safe time.

use super::Why;
use crate::machines::{Partition, Shard};
use crate::model::mvcc::{Event, Version};
use crate::model::{Ballot, Command, Key, Op, Outcome, RequestId};
use crate::replicated_commit::{Server, Turn};
use std::collections::BTreeMap;

/// A shard's multi-version store. Timestamps are in ms, and 0 means no timestamp.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Versions {
    /// The versions of each register, the oldest first.
    pub chains: BTreeMap<Key, Vec<Version>>,
    /// The transactions in doubt, with their prepare timestamps.
    prepared: BTreeMap<RequestId, (Command, u32)>,
    /// The most recently applied timestamp. It can be below the highest timestamp after committing a transaction
    /// that another shard coordinates.
    last: u32,
    highest: u32,
    /// The timestamp of the last commit that this shard decided. Other shards' commits arrive only after their
    /// commit wait.
    pub(super) decided: u32,
    /// The timestamp in the message that is being handled.
    pub(super) received: u32,
    /// The MVCC events that occurred while handling the current input, which property checks inspect.
    pub(super) events: Vec<Event>,
}

impl Versions {
    /// Updates the versions and timestamps for a committed command, after the state machine `shard` has applied it.
    pub fn apply(&mut self, shard: &Shard, command: &Command) {
        let own = shard.partition();
        if let Op::Clock { at } = command.op {
            (self.last, self.highest) = (at, self.highest.max(at));
        } else if let Op::End { tx, commit, .. } = command.op {
            if let (Some((command, _)), true) = (self.prepared.remove(&Partition::request(tx)), commit) {
                self.write(own, command);
            }
        } else if shard.answer(command.request, command.op) == Some(Outcome::Done) {
            if own.number(command).is_some_and(|tx| !own.coordinates(tx)) {
                self.prepared.insert(command.request, (*command, self.last));
            } else {
                self.decided = self.last;
                self.write(own, *command);
            }
        }
    }

    fn write(&mut self, own: &Partition, by: Command) {
        let Some(value) = by.op.value() else { return };
        for key in own.local(by.op).into_iter().flatten() {
            let chain = self.chains.entry(key).or_default();
            let version = Version { number: chain.len() as u32 + 1, at: self.last, value, by };
            chain.push(version);
            self.events.push(Event::Written(key, version));
        }
    }

    /// Returns the highest timestamp at which `key` can be read (§4.1.3, per register as in §4.2.4). It is below
    /// the highest timestamp in the log, because the record for that timestamp may not have been applied yet.
    pub(super) fn safe_time(&self, key: Key) -> u32 {
        let in_doubt = self.prepared.values().filter(|(command, _)| command.op.writes().contains(&Some(key)));
        in_doubt.fold(self.highest, |least, (_, at)| least.min(*at)).saturating_sub(1)
    }

    /// The last version of a register at or before a timestamp.
    pub fn read(&self, key: Key, at: u32) -> Option<Version> {
        self.chains.get(&key)?.iter().rfind(|version| version.at <= at).copied()
    }

    pub(super) fn prepared_at(&self, tx: Ballot) -> u32 {
        self.prepared.get(&Partition::request(tx)).map_or(0, |(_, at)| *at)
    }

    pub(super) fn committed_at(&self, request: RequestId) -> u32 {
        // All chains are searched from their ends at once, because the commit is usually recent.
        let longest = self.chains.values().map(Vec::len).max().unwrap_or(0);
        let mut recent = (0..longest)
            .flat_map(|back| self.chains.values().filter_map(move |chain| chain.iter().nth_back(back)));
        recent.find(|version| version.by.request == request).map_or(0, |version| version.at)
    }
}

impl Server {
    /// The highest timestamp in the whole log.
    pub(super) fn highest_timestamp(&self) -> u32 {
        let at = |command: Command| if let Op::Clock { at } = command.op { at } else { 0 };
        self.raft.tail().map(at).fold(self.versions.highest, u32::max)
    }

    /// Returns the timestamp entry that the leader must append before `op`, or `None` if no timestamp is needed
    /// (§4.2.1).
    pub(in crate::replicated_commit) fn timestamp(&self, turn: &mut Turn<'_>, op: Op) -> Option<Command> {
        let (options, received) = (turn.config.mvcc?, self.versions.received);
        let at = if let Op::End { commit, .. } = op {
            // All shards apply a transaction at the coordinator's timestamp.
            commit.then_some(received)?
        } else {
            op.value()?;
            let at = options.latest(turn.now).max(self.highest_timestamp().saturating_add(1)).max(received);
            turn.because(Why::Timestamp { at });
            at
        };
        Some(Command { op: Op::Clock { at }, ..Command::NOOP })
    }
}
