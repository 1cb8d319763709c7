//! Checks session guarantees and measures read staleness. A history can satisfy these guarantees even if it is not
//! linearizable (Terry et al. 1994, *Session Guarantees for Weakly Consistent Replicated Data*).
//!
//! Each value is written to a key only once, so a read identifies the write that it saw. A successful
//! compare-and-set counts as a write. A write is *before* another write to the same key if it had been
//! acknowledged, or its value had been read, by the time the other write was invoked. The initial state is before
//! every write. A client *has read* or *written* a value if it received the reply before its next request.
//!
//! - *Read your writes*: a read does not return a write that is before one of its client's own writes.
//! - *Monotonic reads*: a read does not return a write that is before one that its client has read.
//! - *Writes follow reads*: if a client has read a value whose writer had already read a write w, its
//!   reads do not return a write that is before w. If the value is of the same key, they do not
//!   return w itself either.
//! - *Monotonic writes*: the same, for a write w that the writer had already made.
//!
//! The last two guarantees apply across keys. They are evaluated from the values that clients read, because a
//! history contains no other evidence. A read's staleness in versions is the number of newer writes to its key that
//! had definitely taken effect when the read was invoked. Its staleness in time is measured from when the first of
//! those writes took effect. A read that returns siblings has seen all of them, and its staleness is that of the
//! freshest sibling.

use crate::check::linear::events;
use crate::check::linear::moments::Event;
use crate::model::{
    Arg, ClientId, ClientOperation, Key, NodeSet, Op, Outcome, PropertySpec, Span, Time, Value, Witness,
};
use crate::sim::Operation;
use std::collections::BTreeMap;

/// The name and description of the *read your writes* guarantee.
pub static READ_YOUR_WRITES: PropertySpec = PropertySpec {
    id: "read-your-writes",
    name: text!("Read your writes"),
    statement: text!("a client never reads a value that is older than its own last write"),
};

/// The name and description of the *monotonic reads* guarantee.
pub static MONOTONIC_READS: PropertySpec = PropertySpec {
    id: "monotonic-reads",
    name: text!("Monotonic reads"),
    statement: text!("a client never reads a value that is older than one it has already read"),
};

/// The name and description of the *monotonic writes* guarantee.
pub static MONOTONIC_WRITES: PropertySpec = PropertySpec {
    id: "monotonic-writes",
    name: text!("Monotonic writes"),
    statement: text!("after seeing a client's later write, a reader never sees that client's earlier write"),
};

/// The name and description of the *writes follow reads* guarantee.
pub static WRITES_FOLLOW_READS: PropertySpec = PropertySpec {
    id: "writes-follow-reads",
    name: text!("Writes follow reads"),
    statement: text!(
        "after seeing a write, a reader never sees an older value that its writer had previously read"
    ),
};

/// The four session guarantees, in the order used by Terry et al. (1994).
pub static GUARANTEES: [&PropertySpec; 4] =
    [&READ_YOUR_WRITES, &MONOTONIC_READS, &WRITES_FOLLOW_READS, &MONOTONIC_WRITES];

/// A violation of a session guarantee.
#[derive(Clone, Debug, PartialEq)]
pub struct GuaranteeViolation {
    /// The guarantee that was violated.
    pub guarantee: &'static PropertySpec,
    /// The index in the history of the read that violates the guarantee.
    pub read: u32,
    /// The indices in the history of the operations that the read contradicts.
    pub others: Vec<u32>,
    /// The explanation of the violation.
    pub witness: Witness,
}

/// The age of the value that a read returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Staleness {
    /// The index of the read in the history.
    pub read: u32,
    /// The number of newer writes that had definitely taken effect when the read was invoked.
    pub versions: u32,
    /// The time from when the first newer write took effect until the read was invoked.
    pub behind: Span,
}

/// The session guarantee violations and read staleness found in a history.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SessionGuaranteeReport {
    /// All violations, in the order in which the reads returned. A read has at most one violation per guarantee.
    pub lapses: Vec<GuaranteeViolation>,
    /// The staleness of each completed read, in the order in which the reads returned.
    pub reads: Vec<Staleness>,
}

/// A time and an event number, which breaks ties between simultaneous events.
type EventTimestamp = (Time, usize);

/// A write that took effect or may have done so.
#[derive(Clone, Debug)]
struct Version {
    op_index: u32,
    client: ClientId,
    invoked_at: EventTimestamp,
    /// The earliest time by which the write is known to have taken effect.
    confirmed_at: Option<EventTimestamp>,
    /// The length of the writer's [`ClientSession::observations`] when the write was invoked.
    prior_observation_count: usize,
}

/// A version number of a key, and the index of the operation through which a client learned of that version.
type KnownVersion = Option<(u32, u32)>;

/// Whether a client wrote or read a version.
#[derive(Clone, Copy, Debug)]
enum VersionAccess {
    Wrote,
    Read,
}

/// For each key, the latest version that a client has written, and the latest that it has read.
#[derive(Clone, Debug, Default)]
struct LatestVersions(Vec<[KnownVersion; 2]>);

impl LatestVersions {
    fn get(&self, access: VersionAccess, key: Key) -> KnownVersion {
        self.0.get(usize::from(key.0))?[access as usize]
    }

    /// Records a version learned through operation `by`, unless the same or a later version is already recorded.
    fn update_if_newer(&mut self, (access, key, version): VersionObservation, by: u32) {
        let key = usize::from(key.0);
        if self.0.len() <= key {
            self.0.resize(key + 1, [None; 2]);
        }
        keep_newer_version(&mut self.0[key][access as usize], version, by);
    }
}

/// Replaces `known` if `version` is later. Versions are numbered in invocation order.
fn keep_newer_version(known: &mut KnownVersion, version: u32, by: u32) {
    if known.is_none_or(|(known, _)| known < version) {
        *known = Some((version, by));
    }
}

/// Whether a client wrote or read a version, the version's key, and its index among that key's versions.
type VersionObservation = (VersionAccess, Key, u32);

/// A client's context: its own reads and writes, and the contexts of the writers whose values it has read.
#[derive(Clone, Debug, Default)]
struct ClientSession {
    own_versions: LatestVersions,
    /// Every version added to `own_versions`, in order. A prefix of this list gives the client's context at an
    /// earlier time.
    observations: Vec<VersionObservation>,
    inherited_versions: LatestVersions,
    /// For each writing client, how many of its observed versions this client has inherited by reading that
    /// writer's values.
    inherited_count_by_writer: BTreeMap<ClientId, usize>,
    /// For each key and writer, the last of the writer's versions that the client has read.
    last_read_per_writer: BTreeMap<(Key, ClientId), KnownVersion>,
}

impl ClientSession {
    fn record_observation(&mut self, observed: VersionObservation, by: u32) {
        self.own_versions.update_if_newer(observed, by);
        self.observations.push(observed);
    }

    /// Returns the oldest versions that a read of `key` may return if the client invokes it now.
    fn lower_bounds(&self, key: Key) -> ReadLowerBounds {
        let of_writer = self.last_read_per_writer.range((key, ClientId(0))..=(key, ClientId(u16::MAX)));
        ReadLowerBounds {
            last_own_write: self.own_versions.get(VersionAccess::Wrote, key),
            last_own_read: self.own_versions.get(VersionAccess::Read, key),
            inherited_write: self.inherited_versions.get(VersionAccess::Wrote, key),
            inherited_read: self.inherited_versions.get(VersionAccess::Read, key),
            last_read_per_writer: of_writer.map(|((_, writer), known)| (*writer, *known)).collect(),
        }
    }
}

/// The oldest versions that a read may return, captured when the read is invoked.
#[derive(Clone, Debug, Default)]
struct ReadLowerBounds {
    last_own_write: KnownVersion,
    last_own_read: KnownVersion,
    inherited_write: KnownVersion,
    inherited_read: KnownVersion,
    last_read_per_writer: Vec<(ClientId, KnownVersion)>,
}

/// The versions of one key, in invocation order.
#[derive(Clone, Debug, Default)]
struct Register {
    versions: Vec<Version>,
    version_by_value: BTreeMap<Value, u32>,
    /// The versions that are not yet known to have taken effect, in ascending order.
    unconfirmed_versions: Vec<u32>,
    /// The versions that are known to have taken effect, in the order in which they were confirmed.
    confirmed_versions: Vec<u32>,
}

impl Register {
    fn confirm_version(&mut self, version: u32, at: EventTimestamp) {
        if let Ok(index) = self.unconfirmed_versions.binary_search(&version) {
            self.confirmed_versions.push(self.unconfirmed_versions.remove(index));
            self.versions[version as usize].confirmed_at = Some(at);
        }
    }

    /// Returns whether version `seen` took effect before version `other` was invoked. `None` stands for the initial
    /// state.
    fn is_before(&self, seen: Option<u32>, other: u32) -> bool {
        let Some(seen) = seen else { return true };
        let called = self.versions[other as usize].invoked_at;
        self.versions[seen as usize].confirmed_at.is_some_and(|done| done < called)
    }

    /// Computes the staleness of a read that was invoked at `called` and returned version `seen`.
    fn staleness(&self, read: u32, called: EventTimestamp, seen: Option<u32>) -> Staleness {
        // A write does not count as newer if it was invoked before the returned version was confirmed.
        let from = match seen.map(|seen| self.versions[seen as usize].confirmed_at) {
            None => 0,
            Some(None) => self.versions.len(),
            Some(Some(limit)) => self.versions.partition_point(|version| version.invoked_at <= limit),
        };
        // Also exclude writes that were unconfirmed when the read was invoked.
        let open = self.unconfirmed_versions.len()
            - self.unconfirmed_versions.partition_point(|open| (*open as usize) < from);
        let since = self
            .confirmed_versions
            .iter()
            .rev()
            .take_while(|done| self.versions[**done as usize].confirmed_at > Some(called));
        let versions =
            self.versions.len() - from - open - since.filter(|done| **done as usize >= from).count();
        let mut first = called;
        for version in &self.versions[from..] {
            if versions == 0 || version.invoked_at > first {
                break;
            }
            first = version.confirmed_at.map_or(first, |done| first.min(done));
        }
        Staleness { read, versions: versions as u32, behind: Span(called.0.0 - first.0.0) }
    }
}

/// The state of a single pass over a history. Without `SESSIONS`, it computes only staleness and does not track what
/// each client has seen. This is a constant so that embeds, which need only staleness, do not download the rest.
#[derive(Default)]
struct HistoryScan<const SESSIONS: bool> {
    registers: BTreeMap<Key, Register>,
    clients: BTreeMap<ClientId, ClientSession>,
    /// The invocation time and lower bounds of each pending read.
    pending_reads: BTreeMap<u32, (EventTimestamp, ReadLowerBounds)>,
    pending_writes: BTreeMap<u32, (Key, u32)>,
}

impl<const SESSIONS: bool> HistoryScan<SESSIONS> {
    /// Processes an event. Returns the staleness and the violations of the read that it completes, if any.
    fn on_event(
        &mut self,
        (number, Event { at, place, is_return }): (usize, Event),
        operations: &[Operation],
    ) -> Option<(Staleness, Vec<RawViolation>)> {
        let (now, operation) = ((Time(at), number), &operations[place as usize]);
        if let Some((_, _, outcome)) = operation.returned.filter(|_| is_return) {
            return self.on_return(place, operation, now, outcome);
        }
        self.on_invoke(place, operation, now);
        None
    }

    fn on_invoke(&mut self, op_index: u32, operation: &Operation, invoked_at: EventTimestamp) {
        let id = operation.command.request.client;
        let client = SESSIONS.then(|| &*self.clients.entry(id).or_default());
        match operation.command.op {
            Op::Noop
            | Op::ReadAt { .. }
            | Op::Acquire { .. }
            | Op::Prolong { .. }
            | Op::Release { .. }
            | Op::Pair { .. }
            | Op::Reweigh { .. }
            | Op::Clock { .. }
            | Op::End { .. }
            | Op::Tree(_) => {}
            Op::Read { key } => {
                self.registers.entry(key).or_default();
                let bounds = client.map(|client| client.lower_bounds(key)).unwrap_or_default();
                self.pending_reads.insert(op_index, (invoked_at, bounds));
            }
            Op::Write { key, value } | Op::Cas { key, value, .. } => {
                let register = self.registers.entry(key).or_default();
                let number = register.versions.len() as u32;
                register.version_by_value.entry(value).or_insert(number);
                register.unconfirmed_versions.push(number);
                let prior_observation_count = client.map_or(0, |client| client.observations.len());
                register.versions.push(Version {
                    op_index,
                    client: id,
                    invoked_at,
                    confirmed_at: None,
                    prior_observation_count,
                });
                self.pending_writes.insert(op_index, (key, number));
            }
        }
    }

    fn on_return(
        &mut self,
        index: u32,
        operation: &Operation,
        at: EventTimestamp,
        outcome: Outcome,
    ) -> Option<(Staleness, Vec<RawViolation>)> {
        let id = operation.command.request.client;
        match (operation.command.op, outcome) {
            (Op::Write { .. } | Op::Cas { .. }, Outcome::Done) => {
                let (key, number) = self.pending_writes.remove(&index)?;
                let register = self.registers.get_mut(&key)?;
                register.confirm_version(number, at);
                if SESSIONS {
                    self.clients
                        .entry(id)
                        .or_default()
                        .record_observation((VersionAccess::Wrote, key, number), index);
                }
                None
            }
            (Op::Write { .. } | Op::Cas { .. }, Outcome::Differs | Outcome::Refused | Outcome::Value(_)) => {
                // The write did not take effect.
                self.pending_writes.remove(&index);
                None
            }
            (Op::Read { key }, Outcome::Value(_) | Outcome::Siblings { .. }) => {
                let (called, lower_bounds) = self.pending_reads.remove(&index)?;
                let register = self.registers.get_mut(&key)?;
                let (values, more) = outcome.found()?;
                // A value that was never written is a violation of another kind.
                let known = |value: Value| register.version_by_value.get(&value).copied();
                let seen: Vec<u32> = values.into_iter().flatten().map(known).collect::<Option<_>>()?;
                let each = seen.iter().map(|seen| register.staleness(index, called, Some(*seen)));
                // The freshest of the siblings counts.
                let freshest = each.min_by_key(|staleness| (staleness.versions, staleness.behind));
                let staleness = freshest.unwrap_or_else(|| register.staleness(index, called, None));
                let read = CompletedRead { returned_versions: &seen, lower_bounds };
                let violations = if SESSIONS { read.find_violations(register) } else { Vec::new() };
                for seen in &seen {
                    register.confirm_version(*seen, at);
                }
                for seen in seen {
                    self.record_read(id, key, seen, index);
                }
                // Siblings omitted from the reply may be newer than the listed ones.
                (more == 0).then_some((staleness, violations))
            }
            (
                Op::Noop
                | Op::Read { .. }
                | Op::Write { .. }
                | Op::Cas { .. }
                | Op::ReadAt { .. }
                | Op::Acquire { .. }
                | Op::Prolong { .. }
                | Op::Release { .. }
                | Op::Pair { .. }
                | Op::Reweigh { .. }
                | Op::Clock { .. }
                | Op::End { .. }
                | Op::Tree(_),
                _,
            ) => None,
        }
    }

    /// Records that a client has read a version.
    fn record_read(&mut self, id: ClientId, key: Key, seen: u32, index: u32) {
        let Some(register) = self.registers.get(&key).filter(|_| SESSIONS) else { return };
        let Version { client: writer, prior_observation_count, .. } = register.versions[seen as usize];
        let client = self.clients.entry(id).or_default();
        client.record_observation((VersionAccess::Read, key, seen), index);
        keep_newer_version(client.last_read_per_writer.entry((key, writer)).or_default(), seen, index);
        let taken = client.inherited_count_by_writer.entry(writer).or_default();
        let new = *taken..prior_observation_count.max(*taken);
        *taken = new.end;
        let observed =
            self.clients.get(&writer).map(|writer| writer.observations[new].to_vec()).unwrap_or_default();
        let others = &mut self.clients.entry(id).or_default().inherited_versions;
        observed.into_iter().for_each(|observed| others.update_if_newer(observed, index));
    }
}

/// A violated guarantee, the oldest version that the read was allowed to return, and the index of the operation
/// through which the client learned of that version.
type RawViolation = (&'static PropertySpec, u32, u32);

/// A read that received a reply.
struct CompletedRead<'a> {
    /// The versions that the read returned. There are several if they are siblings, and none if the key had no value.
    returned_versions: &'a [u32],
    lower_bounds: ReadLowerBounds,
}

impl CompletedRead<'_> {
    /// Returns whether all versions that the read returned are before version `other`.
    fn is_before(&self, register: &Register, other: u32) -> bool {
        self.returned_versions.iter().all(|seen| register.is_before(Some(*seen), other))
    }

    fn find_violations(&self, register: &Register) -> Vec<RawViolation> {
        let ReadLowerBounds {
            last_own_write,
            last_own_read,
            inherited_write,
            inherited_read,
            last_read_per_writer,
            ..
        } = &self.lower_bounds;
        let older = |known: &KnownVersion| known.filter(|(version, _)| self.is_before(register, *version));
        let mut found = Vec::new();
        let mut add =
            |word, known: KnownVersion| found.extend(known.map(|(version, by)| (word, version, by)));
        add(&READ_YOUR_WRITES, older(last_own_write));
        add(&MONOTONIC_READS, older(last_own_read));
        let itself = |known: &KnownVersion| {
            older(known).or_else(|| {
                let known = known.filter(|(version, _)| *self.returned_versions == [*version]);
                // The read returned the version again, although its client has read a later one.
                known.filter(|_| last_own_read.is_some_and(|(version, _)| self.is_before(register, version)))
            })
        };
        add(&WRITES_FOLLOW_READS, itself(inherited_read));
        let again = self.returned_versions.iter().find_map(|seen| {
            let client = register.versions[*seen as usize].client;
            older(&last_read_per_writer.iter().find(|(writer, _)| *writer == client)?.1)
        });
        add(&MONOTONIC_WRITES, older(inherited_write).or(again));
        found
    }
}

fn has_read(read: &ClientOperation, value: Value) -> bool {
    read.returned.is_some_and(|(_, outcome)| {
        outcome == Outcome::Value(Some(value))
            || matches!(outcome, Outcome::Siblings { first, second, .. } if first == value || second == value)
    })
}

fn violation_witness(
    word: &'static PropertySpec,
    read: ClientOperation,
    should: ClientOperation,
    by: ClientOperation,
) -> Witness {
    let text = if *word == READ_YOUR_WRITES {
        text!("{should}. {read}. This result is older than the client's own write.")
    } else if *word == MONOTONIC_READS {
        text!("{should}. {by}. {read}. This result is older than the earlier read.")
    } else if *word == WRITES_FOLLOW_READS {
        text!("{should}. {by}, a value whose writer had seen the first write. However, {read}.")
    } else if should.command.op.value().is_some_and(|value| has_read(&by, value)) {
        text!("{should}. {by}. However, {read}, a value that the first client had written earlier.")
    } else {
        text!("{should}. {by}, a value that the first client wrote later. However, {read}.")
    };
    let args = vec![("read", Arg::Deed(read)), ("should", Arg::Deed(should)), ("by", Arg::Deed(by))];
    Witness { text, args, nodes: NodeSet::EMPTY, cells: Vec::new(), quorums: None }
}

impl SessionGuaranteeReport {
    /// Evaluates a history up to time `until`, in a single pass over its requests and replies.
    ///
    /// ```
    /// use quorate_lab::check::guarantees::{READ_YOUR_WRITES, SessionGuaranteeReport, Staleness};
    /// use quorate_lab::model::{ClientId, Command, Key, NodeId, Op, Outcome, RequestId, Span, Time, Value};
    /// use quorate_lab::sim::Operation;
    /// let operation = |seq, op, called, returned, outcome| Operation {
    ///     command: Command { request: RequestId { client: ClientId(0), seq }, op },
    ///     called: Time::ms(called),
    ///     node: NodeId(0),
    ///     returned: Some((Time::ms(returned), NodeId(0), outcome)),
    ///     tries: 1,
    /// };
    /// let write = operation(1, Op::Write { key: Key(0), value: Value(0) }, 0, 4, Outcome::Done);
    /// let read = operation(2, Op::Read { key: Key(0) }, 7, 9, Outcome::Value(None));
    /// let sessions = SessionGuaranteeReport::of(&[write, read], Time::ms(100));
    /// assert_eq!(sessions.reads, [Staleness { read: 1, versions: 1, behind: Span::ms(3) }]);
    /// assert_eq!(*sessions.lapses[0].guarantee, READ_YOUR_WRITES);
    /// ```
    #[must_use]
    pub fn of(operations: &[Operation], until: Time) -> Self {
        SessionGuaranteeChecker::new(operations, until).advance(operations, usize::MAX).unwrap_or_default()
    }

    /// The number of violations of each guarantee, in the order of [`GUARANTEES`].
    #[must_use]
    pub fn counts(&self) -> [usize; 4] {
        GUARANTEES.map(|word| self.lapses.iter().filter(|violation| *violation.guarantee == *word).count())
    }
}

impl Staleness {
    /// Computes the staleness of each read. The result equals the `reads` field from [`SessionGuaranteeReport::of`], but this is
    /// faster.
    #[must_use]
    pub fn of(operations: &[Operation], until: Time) -> Vec<Self> {
        let mut scan = HistoryScan::<false>::default();
        events_until(operations, until)
            .filter_map(|event| Some(scan.on_event(event, operations)?.0))
            .collect()
    }
}

/// Invocations and returns, with their event numbers.
type NumberedEvents = std::iter::Enumerate<std::vec::IntoIter<Event>>;

fn events_until(operations: &[Operation], until: Time) -> NumberedEvents {
    let mut events = events(operations);
    events.truncate(events.partition_point(|event| event.at <= until.0));
    events.into_iter().enumerate()
}

/// An incremental version of [`SessionGuaranteeReport::of`], for computing the result in time slices.
pub struct SessionGuaranteeChecker {
    /// The events that remain to be processed.
    events: NumberedEvents,
    scan: HistoryScan<true>,
    report: SessionGuaranteeReport,
}

impl SessionGuaranteeChecker {
    /// Creates a checker for the history up to time `until`.
    #[must_use]
    pub fn new(operations: &[Operation], until: Time) -> Self {
        Self {
            events: events_until(operations, until),
            scan: HistoryScan::default(),
            report: SessionGuaranteeReport::default(),
        }
    }

    /// Processes up to `most` more events, and returns the result once all are processed. `operations` must be the
    /// same history in every call.
    pub fn advance(&mut self, operations: &[Operation], most: usize) -> Option<SessionGuaranteeReport> {
        let Self { events, scan, report } = self;
        let operation_at = |place: u32| {
            let Operation { command, called, returned, .. } = operations[place as usize];
            ClientOperation { command, called, returned: returned.map(|(at, _, outcome)| (at, outcome)) }
        };
        for event in events.by_ref().take(most) {
            let Some((staleness, found)) = scan.on_event(event, operations) else { continue };
            let (place, operation) = (staleness.read, &operations[staleness.read as usize]);
            report.reads.push(staleness);
            for (guarantee, version, by) in found {
                let key = operation.command.op.key();
                let register = key.and_then(|key| scan.registers.get(&key));
                let Some(expected_write) =
                    register.map(|register| register.versions[version as usize].op_index)
                else {
                    continue;
                };
                let witness = violation_witness(
                    guarantee,
                    operation_at(place),
                    operation_at(expected_write),
                    operation_at(by),
                );
                let mut others = vec![expected_write, by];
                others.sort_unstable();
                others.dedup();
                report.lapses.push(GuaranteeViolation { guarantee, read: place, others, witness });
            }
        }
        (events.len() == 0).then(|| std::mem::take(report))
    }
}
