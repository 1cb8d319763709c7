//! Named registers with read, write and compare-and-set, and their recent versions.

use super::Sessions;
use crate::model::{Command, Key, Op, Outcome, RequestId, Value};
use std::collections::{BTreeMap, VecDeque};

/// The number of old versions of the store that can still be read. The oldest of them is the watermark;
/// earlier ones are dropped.
pub(crate) const VERSIONS_KEPT: u32 = 16;

/// A map of registers that applies each request at most once.
///
/// Every command that changes the store creates a new *version* of the whole store, numbered from 1. A snapshot
/// read specifies a version and ignores all later changes.
///
/// ```
/// use quorate_lab::machines::Kv;
/// use quorate_lab::model::{Command, ClientId, Key, Op, Outcome, RequestId, Value};
/// let (key, request) = (Key(0), |seq| RequestId { client: ClientId(0), seq });
/// let mut kv = Kv::default();
/// let write = |seq, value| Command { request: request(seq), op: Op::Write { key, value: Value(value) } };
/// assert_eq!(kv.apply(&write(1, 3)), Outcome::Done);
/// assert_eq!(kv.apply(&write(2, 4)), Outcome::Done);
/// let read = |seq, version| Command { request: request(seq), op: Op::ReadAt { key, version } };
/// assert_eq!(kv.apply(&read(3, 1)), Outcome::Value(Some(Value(3))));
/// assert_eq!(kv.apply(&read(4, 2)), Outcome::Value(Some(Value(4))));
/// assert_eq!(kv.apply(&read(5, 3)), Outcome::Refused, "not made yet");
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Kv {
    registers: BTreeMap<Key, Value>,
    /// The number of commands that have changed the store.
    version: u32,
    /// The register values that recent versions of the store overwrote, oldest first. They are kept for snapshot reads.
    overwritten: VecDeque<OverwrittenValue>,
    applied_requests: Sessions,
    /// The compare-and-set requests that failed because the register did not hold the expected value.
    failed_cas_requests: Sessions,
}

/// A previous value of a register, kept for snapshot reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct OverwrittenValue {
    key: Key,
    value: Option<Value>,
    overwritten_in_version: u32,
}

impl Kv {
    /// The approximate size of the registers in a message, in bytes.
    pub(super) fn approx_bytes(&self) -> u32 {
        8 * self.registers.len() as u32
            + 12 * self.overwritten.len() as u32
            + self.failed_cas_requests.bytes()
    }

    /// Applies a command and returns its outcome. A request that was applied before changes nothing.
    #[inline]
    pub fn apply(&mut self, command: &Command) -> Outcome {
        let Command { request, op } = *command;
        match op {
            Op::Read { .. } | Op::ReadAt { .. } => {
                // Reading again is harmless, and necessary to answer a retry.
                self.applied_requests.insert(request);
                self.read(op).unwrap_or(Outcome::Refused)
            }
            Op::Write { .. } | Op::Cas { .. } if !self.applied_requests.insert(request) => {
                self.previous_outcome(request)
            }
            Op::Write { key, value } => self.write_register(key, value),
            Op::Cas { key, expect, value } if self.get(key) == Some(expect) => {
                self.write_register(key, value)
            }
            Op::Cas { .. } => {
                self.failed_cas_requests.insert(request);
                Outcome::Differs
            }
            Op::Noop | Op::Clock { .. } => Outcome::Done,
            Op::Acquire { .. }
            | Op::Prolong { .. }
            | Op::Release { .. }
            | Op::Pair { .. }
            | Op::Reweigh { .. }
            | Op::End { .. }
            | Op::Tree(_) => Outcome::Refused,
        }
    }

    /// Executes a read, or returns `None` if `op` is not a read.
    #[must_use]
    pub fn read(&self, op: Op) -> Option<Outcome> {
        match op {
            Op::Read { key } => Some(Outcome::Value(self.get(key))),
            Op::ReadAt { key, version } => {
                Some(self.get_at(key, version).map_or(Outcome::Refused, Outcome::Value))
            }
            Op::Noop
            | Op::Clock { .. }
            | Op::End { .. }
            | Op::Write { .. }
            | Op::Cas { .. }
            | Op::Acquire { .. }
            | Op::Prolong { .. }
            | Op::Release { .. }
            | Op::Pair { .. }
            | Op::Reweigh { .. }
            | Op::Tree(_) => None,
        }
    }

    /// Marks a request as applied without executing it, so that a retry has no effect.
    pub fn mark_applied(&mut self, request: RequestId) {
        self.applied_requests.insert(request);
    }

    /// Sets a register, which creates a new version.
    #[inline]
    fn write_register(&mut self, key: Key, value: Value) -> Outcome {
        self.version = self.version.saturating_add(1);
        let before = match self.registers.get_mut(&key) {
            Some(register) => Some(std::mem::replace(register, value)),
            None => self.registers.insert(key, value),
        };
        // Each version overwrites exactly one value, so the oldest value has just fallen below the watermark.
        if self.overwritten.len() == VERSIONS_KEPT as usize {
            self.overwritten.pop_front();
        }
        self.overwritten.push_back(OverwrittenValue {
            key,
            value: before,
            overwritten_in_version: self.version,
        });
        Outcome::Done
    }

    /// The value of a register.
    #[must_use]
    pub fn get(&self, key: Key) -> Option<Value> {
        self.registers.get(&key).copied()
    }

    /// Returns a register's value as of `version`, or `None` if that version has been dropped or does not exist yet.
    #[must_use]
    pub fn get_at(&self, key: Key, version: u32) -> Option<Option<Value>> {
        if version < self.watermark() || version > self.version {
            return None;
        }
        // The register's value in this version is the first value that was overwritten afterwards.
        let old = self.overwritten.iter().find(|old| old.key == key && old.overwritten_in_version > version);
        Some(old.map_or_else(|| self.get(key), |old| old.value))
    }

    /// The latest version: the number of commands that have changed the store.
    #[must_use]
    pub const fn version(&self) -> u32 {
        self.version
    }

    /// The oldest version that can still be read.
    #[must_use]
    pub const fn watermark(&self) -> u32 {
        self.version.saturating_sub(VERSIONS_KEPT)
    }

    /// Returns the key and value of each written register, and the version that wrote it if that is still known.
    pub fn registers(&self) -> impl Iterator<Item = (Key, Value, Option<u32>)> + '_ {
        self.registers.iter().map(|(key, value)| {
            let written =
                self.overwritten.iter().rfind(|old| old.key == *key).map(|old| old.overwritten_in_version);
            (*key, *value, written)
        })
    }

    /// Whether a request has been applied.
    #[must_use]
    pub fn has_applied(&self, request: RequestId) -> bool {
        self.applied_requests.contains(request)
    }

    /// The outcome of a write or compare-and-set that was applied before.
    fn previous_outcome(&self, request: RequestId) -> Outcome {
        if self.failed_cas_requests.contains(request) { Outcome::Differs } else { Outcome::Done }
    }

    /// Returns the response to a retried request that was already applied. Returns `None` for a read, which is
    /// executed again instead.
    #[must_use]
    pub fn answer(&self, request: RequestId, op: Op) -> Option<Outcome> {
        match op {
            Op::Write { .. } | Op::Cas { .. } => {
                self.has_applied(request).then(|| self.previous_outcome(request))
            }
            Op::Noop
            | Op::Clock { .. }
            | Op::End { .. }
            | Op::Read { .. }
            | Op::ReadAt { .. }
            | Op::Acquire { .. }
            | Op::Prolong { .. }
            | Op::Release { .. }
            | Op::Pair { .. }
            | Op::Reweigh { .. }
            | Op::Tree(_) => None,
        }
    }

    /// The requests that were applied.
    #[must_use]
    pub fn sessions(&self) -> &Sessions {
        &self.applied_requests
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::ClientId;

    fn command(seq: u32, op: Op) -> Command {
        Command { request: RequestId { client: ClientId(0), seq }, op }
    }

    #[test]
    fn a_retry_changes_nothing_and_ends_the_same() {
        let key = Key(0);
        let cas =
            |seq, expect, value| command(seq, Op::Cas { key, expect: Value(expect), value: Value(value) });
        let mut kv = Kv::default();
        assert_eq!(kv.apply(&cas(1, 0, 1)), Outcome::Differs, "never written is no value");
        assert_eq!(kv.apply(&command(2, Op::Write { key, value: Value(0) })), Outcome::Done);
        assert_eq!(kv.apply(&cas(3, 0, 1)), Outcome::Done);
        assert_eq!(kv.apply(&command(2, Op::Write { key, value: Value(0) })), Outcome::Done);
        assert_eq!(kv.apply(&cas(1, 1, 7)), Outcome::Differs);
        assert_eq!(kv.apply(&cas(3, 1, 7)), Outcome::Done);
        assert_eq!(kv.get(key), Some(Value(1)));
        assert_eq!(kv.version(), 2, "only what changes the store makes a version");
        assert_eq!(kv.answer(cas(1, 1, 7).request, Op::Read { key }), None);
        assert_eq!(kv.answer(cas(1, 1, 7).request, cas(1, 1, 7).op), Some(Outcome::Differs));
    }

    #[test]
    fn a_retry_ends_the_same_however_late_it_comes() {
        let cas = Op::Cas { key: Key(0), expect: Value(1), value: Value(2) };
        let write = Op::Write { key: Key(0), value: Value(0) };
        let mut kv = Kv::default();
        // Two requests find another value and one succeeds, in turns, so that they do
        // not form a single range.
        let op = |seq| if seq % 3 == 0 { write } else { cas };
        let first: Vec<Outcome> = (1..=2_000).map(|seq| kv.apply(&command(seq, op(seq)))).collect();
        let again: Vec<Outcome> = (1..=2_000).map(|seq| kv.apply(&command(seq, op(seq)))).collect();
        assert!(first == again, "all of them");
        assert_eq!(kv.answer(command(1, cas).request, cas), Some(Outcome::Differs));
    }

    #[test]
    fn a_snapshot_is_the_whole_store_as_it_was_until_it_is_collected() {
        // Compares the store with a list of complete versions.
        let (mut kv, mut all, mut state) = (Kv::default(), vec![BTreeMap::new()], 7u32);
        for seq in 1..=400 {
            state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            let (key, value) = (Key((state >> 30) as u8), Value(state >> 24 & 3));
            let op = match state >> 20 & 1 {
                0 => Op::Cas { key, expect: Value(1), value },
                _ => Op::Write { key, value },
            };
            let mut now: BTreeMap<Key, Value> = all[all.len() - 1].clone();
            if kv.apply(&command(seq, op)) == Outcome::Done {
                now.insert(key, value);
                all.push(now);
            }
            assert_eq!(kv.version() as usize, all.len() - 1);
            for version in 0..=kv.version() + 1 {
                let kept = (kv.watermark()..=kv.version()).contains(&version);
                for key in (0..4).map(Key) {
                    let plain = kept.then(|| all[version as usize].get(&key).copied());
                    assert_eq!(kv.get_at(key, version), plain, "{key} in version {version}");
                }
            }
        }
        assert!(kv.watermark() > 100, "most are collected");
        assert!(kv.overwritten.len() <= VERSIONS_KEPT as usize);
    }
}
