//! Read-only transactions (§4.1.4, §4.2.2). The leader of a register's shard chooses a timestamp and reads both the
//! register and its paired register. There is no retry timer, because the client's retry resends any unanswered
//! reads.

use super::spec::{Found, Read, ReadAt};
use super::{Envelope, Output, Turn, Versioned, Why};
use crate::model::mvcc::{Event, Version};
use crate::model::{Command, Key, NodeId, Op, Outcome, RequestId};
use crate::replicated_commit::{self as base, Config};
use std::collections::BTreeMap;

/// A shard leader's state for snapshot reads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Reads {
    /// The unfinished read-only transactions that this leader started.
    open: BTreeMap<RequestId, ReadOnly>,
    /// The read requests that are waiting for the safe time, with their senders.
    waiting: Vec<(NodeId, ReadAt)>,
    /// The last snapshot of each register, for display in the diagram.
    pub(super) cuts: BTreeMap<Key, Cut>,
}

/// A read-only transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct ReadOnly {
    at: u32,
    /// The register that the client requested, and its neighbour (the key with the lowest bit flipped), which is
    /// read in the same snapshot.
    keys: [Key; 2],
    /// The version read for each key: `None` until the reply arrives, and `Some(None)` if the register had no
    /// version at the snapshot.
    found: [Option<Option<Version>>; 2],
}

/// A snapshot's position in a register's list of versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Cut {
    pub at: u32,
    /// The number of versions visible to the snapshot, or `None` while the read is waiting.
    pub after: Option<u32>,
}

impl Versioned {
    /// Whether this node turns a read of a register into a read-only transaction.
    pub(super) fn begins_reads(&self, config: &Config, key: Key) -> bool {
        let own = self.inner.server.partition();
        config.mvcc.is_some() && self.inner.server.leads() && own.owner(key) == own.place
    }

    pub(super) fn begin_read(&mut self, turn: &mut Turn<'_>, request: RequestId, key: Key) {
        let Some(options) = turn.config.mvcc else { return };
        let server = &mut self.inner.server;
        let is_retry = self.reads.open.contains_key(&request);
        let new = ReadOnly { at: options.latest(turn.now), keys: [key, Key(key.0 ^ 1)], found: [None; 2] };
        let ReadOnly { at, keys, found } = *self.reads.open.entry(request).or_insert(new);
        turn.because(if is_retry { Why::ReadAgain { at } } else { Why::BeginRead { at } });
        server.versions.events.extend((!is_retry).then_some(Event::Began(request, at)));
        for (key, _) in keys.into_iter().zip(found).filter(|(_, found)| found.is_none()) {
            let ask = Envelope::Read(ReadAt { term: server.term(), request, key, at }.into());
            let place = server.partition().owner(key);
            match server.leaders.get(usize::from(place)).copied().flatten() {
                _ if place == server.partition().place => turn.send(turn.me, ask),
                Some((_, leader)) if !is_retry => turn.send(leader, ask),
                Some(_) | None => turn.tell(turn.config.group(place), ask),
            }
        }
    }

    pub(super) fn on_read(&mut self, turn: &mut Turn<'_>, from: NodeId, message: Read) {
        let (Read::ReadAt(ReadAt { term, .. }) | Read::Found(Found { term, .. })) = message;
        let server = &mut self.inner.server;
        let other = turn.config.shard_of(from).filter(|_| !server.partition().nodes.contains(from));
        if let Some(leader) = other.and_then(|place| server.leaders.get_mut(place)) {
            *leader = (*leader).max(Some((term, from)));
        }
        match message {
            Read::ReadAt(ask) if self.begins_reads(turn.config, ask.key) => self.on_read_at(turn, from, ask),
            Read::ReadAt(_) => turn.because(base::Why::DoesNotLead { from }),
            Read::Found(found) => self.on_found(turn, from, &found),
        }
    }

    fn on_read_at(&mut self, turn: &mut Turn<'_>, from: NodeId, ask: ReadAt) {
        let ReadAt { key, at, .. } = ask;
        let versions = &self.inner.server.versions;
        let safe = versions.safe_time(key);
        if turn.config.mvcc.is_some_and(|options| options.flaws.reads_latest) {
            let version = versions.read(key, u32::MAX);
            turn.because(Why::ReadLatest { key, value: version.map(|version| version.value) });
            self.answer(turn, from, ask, version);
            return;
        }
        if safe < at {
            turn.because(Why::AwaitSafeTime { key, at, safe });
            self.reads.cuts.insert(key, Cut { at, after: None });
        }
        if !self.reads.waiting.contains(&(from, ask.clone())) {
            self.reads.waiting.push((from, ask));
        }
        if self.inner.server.highest_timestamp() <= at {
            // An idle shard advances its safe time on demand (§4.2.4).
            let command = Command { op: Op::Clock { at: at.saturating_add(1) }, ..Command::NOOP };
            self.run(turn, |inner, turn| {
                if let Some(office) = &mut inner.office {
                    inner.server.propose(turn, command, office);
                }
            });
        }
    }

    /// Serves the reads whose timestamp is at or below the safe time. A node that is no longer the leader discards
    /// its reads.
    pub(super) fn serve_reads(&mut self, turn: &mut Turn<'_>) {
        if self.inner.office.is_none() {
            self.reads = Reads::default();
        }
        let versions = &self.inner.server.versions;
        let safe = self.reads.waiting.extract_if(.., |(_, ask)| ask.at <= versions.safe_time(ask.key));
        let served: Vec<_> = safe.map(|(to, ask)| (to, versions.read(ask.key, ask.at), ask)).collect();
        for (to, version, ask) in served {
            turn.because(Why::ReadVersion {
                key: ask.key,
                at: ask.at,
                value: version.map(|version| version.value),
            });
            self.answer(turn, to, ask, version);
        }
    }

    fn answer(&mut self, turn: &mut Turn<'_>, to: NodeId, ask: ReadAt, version: Option<Version>) {
        let server = &self.inner.server;
        let (number, at) = version.map_or((0, 0), |version| (version.number, version.at));
        self.reads.cuts.insert(ask.key, Cut { at: ask.at, after: Some(number) });
        let found = Envelope::Read(Found { term: server.term(), ask, version }.into());
        // A reader with a fast clock must not see a commit that a later one with a slow clock would miss.
        self.reveal(turn, at.min(server.versions.decided), Output::Send(to, found));
    }

    fn on_found(&mut self, turn: &mut Turn<'_>, from: NodeId, Found { ask, version, .. }: &Found) {
        let ReadAt { request, key, at, .. } = *ask;
        let Some(read) = self.reads.open.get_mut(&request).filter(|read| read.at == at) else {
            turn.because(Why::IgnoredVersion { from });
            return;
        };
        read.found[usize::from(key != read.keys[0])] = Some(*version);
        let ReadOnly { keys: [key, other], found: [Some(first), Some(second)], .. } = *read else {
            turn.because(Why::HalfRead { from, key });
            return;
        };
        self.reads.open.remove(&request);
        self.inner.server.versions.events.push(Event::Read(request, at, [(key, first), (other, second)]));
        let [value, second] = [first, second].map(|version| version.map(|version| version.value));
        turn.because(Why::Snapshot { key, value, other, second });
        turn.reply(request, Outcome::Value(value));
    }
}
