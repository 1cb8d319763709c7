//! The replicated state machine of a run, which can be one of several kinds.

use super::{FileSystemItem, Kv, Locks, Namespace, Sessions, Shard, ShardPlacement};
use crate::model::declare::{Settable, choices, settings};
use crate::model::late::{FunctionTable, LazyTable};
use crate::model::{
    Arg, ArgKind, CellState, Command, LocalTime, Op, Outcome, Packed, RequestId, Settings, Span, StateCell,
    Value,
};

settings! {
    /// The state machine that applies the log: a key-value store, locks with leases, or a small file system.
    /// Clients must use operations that it supports.
    pub const MACHINE = ("machine", "State machine", Switch, MachineChoice::KIND);
}

choices! {
    /// The state machines that a run can have.
    pub enum MachineChoice {
        Kv = "kv" "key-value store",
        Register = "register" "register",
        Locks = "lock" "locks",
        Tree = "tree" "file system",
    }
}

/// The default length of a lease.
const DEFAULT_LEASE: Span = Span::ms(1_000);

/// The kinds of state machines.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub enum MachineKind {
    /// Named registers and their versions.
    #[default]
    Kv,
    /// A single register.
    Register,
    /// Locks with leases and fencing tokens.
    Locks,
    /// A small file system.
    Tree,
    /// A shard of a store whose transactions can span several shards.
    Shard,
}

/// The configuration of a state machine, which must be the same on all replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct MachineSetup {
    /// The kind of machine.
    pub kind: MachineKind,
    /// The length of a lease.
    pub lease: Span,
    /// The first fencing token of each lock.
    pub first_token: u32,
    /// A deliberate bug: any client can release a lock, with any token.
    pub careless: bool,
    /// A deliberate bug: a holder that acquires its lock again gets the same token.
    pub same_token: bool,
    /// For a shard: its number, and the number of shards.
    pub partition: ShardPlacement,
}

impl Default for MachineSetup {
    fn default() -> Self {
        Self {
            kind: MachineKind::Kv,
            lease: DEFAULT_LEASE,
            first_token: 1,
            careless: false,
            same_token: false,
            partition: ShardPlacement::default(),
        }
    }
}

impl MachineSetup {
    /// Returns the configuration that the [`MACHINE`] setting selects.
    #[must_use]
    pub fn of(settings: &Settings) -> Self {
        Self { kind: MachineKind::of(settings), ..Self::default() }
    }
}

impl MachineKind {
    /// Returns the kind that the [`MACHINE`] setting selects, or the key-value store if the protocol has no such
    /// setting.
    #[must_use]
    pub fn of(settings: &Settings) -> Self {
        match settings.get(MACHINE.id).and_then(MachineChoice::of) {
            Some(MachineChoice::Kv) | None => Self::Kv,
            Some(MachineChoice::Register) => Self::Register,
            Some(MachineChoice::Locks) => Self::Locks,
            Some(MachineChoice::Tree) => Self::Tree,
        }
    }
}

/// A replicated state machine. The same commands in the same order give the same state and the same answers.
/// A clone is a snapshot.
///
/// ```
/// use quorate_lab::machines::{Machine, MachineKind, MachineSetup};
/// use quorate_lab::model::{ClientId, Command, Key, Op, Outcome, RequestId};
/// let locks = MachineSetup { kind: MachineKind::Locks, ..MachineSetup::default() };
/// let mut machine = Machine::new(locks);
/// let request = RequestId { client: ClientId(0), seq: 1 };
/// let acquire = Command { request, op: Op::Acquire { key: Key(0) } };
/// assert_eq!(machine.apply(&acquire), Outcome::Granted(1));
/// assert_eq!(machine.answer(request, acquire.op), Some(Outcome::Granted(1)), "a retry is told the same");
/// assert_eq!(Machine::default().apply(&acquire), Outcome::Refused);
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Machine {
    /// Named registers.
    Kv(Kv),
    /// A single register, `x`.
    Register(Kv),
    /// A lock service with leases and fencing tokens.
    Locks(Locks),
    /// A small file system.
    Tree(Namespace),
    /// A shard of a store.
    Shard(Shard),
}

impl Default for Machine {
    fn default() -> Self {
        Self::Kv(Kv::default())
    }
}

/// The entry points of all state machines except the key-value store. They are loaded lazily to keep the
/// playground's initial download small.
struct LazyMachineFunctions {
    apply_to_locks: fn(&mut Locks, &Command) -> Outcome,
    apply_to_tree: fn(&mut Namespace, &Command) -> Outcome,
    apply_to_shard: fn(&mut Shard, &Command) -> Outcome,
    shard_cells: fn(&Shard, &mut Vec<StateCell>),
}

impl FunctionTable for LazyMachineFunctions {
    const TABLE: &'static Self = &Self {
        apply_to_locks: Locks::apply,
        apply_to_tree: Namespace::apply,
        apply_to_shard: Shard::apply,
        shard_cells: Shard::append_state_cells,
    };
}

static LAZY_MACHINES: LazyTable<LazyMachineFunctions> = LazyTable::empty();

#[inline]
fn lazy_machines() -> &'static LazyMachineFunctions {
    LAZY_MACHINES.get().unwrap_or_else(|| {
        unreachable!("these machines are loaded with the settings and protocols that use them")
    })
}

impl Machine {
    /// Registers the lazily loaded state machines. This is needed when the playground's wasm is split into parts.
    #[doc(hidden)]
    pub fn register_lazy_functions() {
        LAZY_MACHINES.register();
    }

    /// Creates a state machine in its initial state.
    #[must_use]
    pub fn new(setup: MachineSetup) -> Self {
        match setup.kind {
            MachineKind::Kv => Self::Kv(Kv::default()),
            MachineKind::Register => Self::Register(Kv::default()),
            MachineKind::Locks => Self::Locks(
                Locks::new(setup.lease, setup.first_token).with_flaws(setup.careless, setup.same_token),
            ),
            MachineKind::Tree => Self::Tree(Namespace::default()),
            MachineKind::Shard => Self::Shard(Shard::new(setup.partition)),
        }
    }

    /// Applies a command and returns its outcome. A request that was applied before changes nothing
    /// and has the same outcome. An operation that the machine does not support is refused, which
    /// counts as its outcome.
    #[inline]
    pub fn apply(&mut self, command: &Command) -> Outcome {
        let outcome = match self {
            Self::Register(_) if !is_register_op(command.op) => Outcome::Refused,
            Self::Kv(kv) | Self::Register(kv) => kv.apply(command),
            Self::Locks(locks) => (lazy_machines().apply_to_locks)(locks, command),
            Self::Tree(tree) => (lazy_machines().apply_to_tree)(tree, command),
            Self::Shard(shard) => (lazy_machines().apply_to_shard)(shard, command),
        };
        // A leader's own no-op belongs to no client.
        let asked_noop = matches!(command.op, Op::Noop) && *command != Command::NOOP;
        if matches!(outcome, Outcome::Refused) || asked_noop {
            self.mark_applied(command.request);
        }
        outcome
    }

    /// Returns the response to a retried request, or `None` if the request has not been applied.
    ///
    /// A read is executed again on the current state, even if the leader has changed. This is safe because every
    /// operation that completed before the client's first attempt precedes the request in the log, and has
    /// therefore been applied.
    #[must_use]
    pub fn answer(&self, request: RequestId, op: Op) -> Option<Outcome> {
        let changed = match self {
            Self::Register(_) if !is_register_op(op) => None,
            Self::Kv(kv) | Self::Register(kv) => kv.answer(request, op),
            Self::Locks(locks) => locks.answer(request, op),
            Self::Tree(tree) => tree.answer(request, op),
            Self::Shard(shard) => shard.answer(request, op),
        };
        let unchanged = if op == Op::Noop { Outcome::Done } else { Outcome::Refused };
        changed.or_else(|| self.has_applied(request).then(|| self.read(op).unwrap_or(unchanged)))
    }

    /// Executes a read on the current state. Returns `None` for all other operations, which must go through the log.
    #[must_use]
    pub fn read(&self, op: Op) -> Option<Outcome> {
        match self {
            Self::Register(_) if !is_register_op(op) => None,
            Self::Kv(kv) | Self::Register(kv) => kv.read(op),
            Self::Locks(_) => None,
            Self::Tree(tree) => tree.read(op),
            Self::Shard(shard) => shard.read(op),
        }
    }

    /// Returns the lock service, or `None` for other kinds of state machine.
    #[must_use]
    pub const fn locks(&self) -> Option<&Locks> {
        if let Self::Locks(locks) = self { Some(locks) } else { None }
    }

    /// Returns the shard, or `None` for other kinds of state machine.
    #[must_use]
    pub const fn shard(&self) -> Option<&Shard> {
        if let Self::Shard(shard) = self { Some(shard) } else { None }
    }

    /// The requests that were applied.
    #[must_use]
    pub fn sessions(&self) -> &Sessions {
        match self {
            Self::Kv(kv) | Self::Register(kv) => kv.sessions(),
            Self::Locks(locks) => &locks.applied_requests,
            Self::Tree(tree) => &tree.applied_requests,
            Self::Shard(shard) => &shard.applied_requests,
        }
    }

    /// The approximate size of a snapshot in a message, in bytes.
    #[must_use]
    pub fn bytes(&self) -> u32 {
        let content_bytes = match self {
            Self::Kv(kv) | Self::Register(kv) => kv.approx_bytes(),
            Self::Locks(locks) => locks.approx_bytes(),
            Self::Tree(tree) => tree.approx_bytes(),
            Self::Shard(shard) => shard.approx_bytes(),
        };
        content_bytes + self.sessions().bytes()
    }

    /// Records a request that the protocol has carried out itself, so that it is not applied again.
    pub fn mark_applied(&mut self, request: RequestId) {
        match self {
            Self::Kv(kv) | Self::Register(kv) => kv.mark_applied(request),
            Self::Locks(locks) => _ = locks.applied_requests.insert(request),
            Self::Tree(tree) => _ = tree.applied_requests.insert(request),
            Self::Shard(shard) => _ = shard.applied_requests.insert(request),
        }
    }

    /// Whether a request has been applied.
    #[must_use]
    pub fn has_applied(&self, request: RequestId) -> bool {
        self.sessions().contains(request)
    }

    /// Appends the contents of the machine to `out`, for the table of all nodes' states.
    pub fn cells(&self, out: &mut Vec<StateCell>) {
        match self {
            Self::Kv(kv) | Self::Register(kv) => {
                let group = text!("cell.registers", "Registers");
                out.extend(kv.registers().map(|(key, value, version)| StateCell {
                    group,
                    name: Arg::Key(key),
                    value: value_arg(Some(value)),
                    version: version.map(|version| Arg::Wide(version.into())),
                    state: CellState::Settled,
                }));
            }
            Self::Locks(locks) => out.extend(locks.locks().map(|(key, lock)| StateCell {
                group: text!("cell.locks", "Locks"),
                name: Arg::Key(key),
                value: match lock.holder {
                    Some(client) => Arg::Client(client),
                    None => Arg::Word(text!("cell.free", "free")),
                },
                version: Some(Arg::Wide(lock.token.into())),
                // An expired lease cannot be renewed, because another client may get the lock.
                state: match lock.holder {
                    Some(_) if !locks.is_held(&lock) => CellState::Refused,
                    Some(_) | None => CellState::Settled,
                },
            })),
            Self::Tree(tree) => out.extend(tree.items().map(|(path, item)| StateCell {
                group: text!("cell.files", "Files"),
                name: Arg::Path(path),
                value: match item {
                    FileSystemItem::Dir => Arg::Word(text!("cell.directory", "directory")),
                    FileSystemItem::File(value) => value_arg(value),
                },
                version: None,
                state: CellState::Settled,
            })),
            Self::Shard(shard) => (lazy_machines().shard_cells)(shard, out),
        }
    }
}

/// Generates the timestamps that a leader appends to the log. Each new leader starts with a new clock.
///
/// Different leaders' clocks need not agree, so their absolute times are not used. Instead, the leader adds the
/// time that has elapsed on its own clock to the log's latest timestamp. Log time stands still until the leader
/// receives a lock request, which can lengthen leases but never shortens them (Burrows 2006, §2.9). A restarted
/// leader may learn the latest timestamp late, because it has to reapply its log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct LogClock {
    /// The log's timestamp in ms when this leader took over, and the leader's local time at that moment.
    time_at_takeover: Option<(u32, LocalTime)>,
    /// The latest timestamp that this leader has appended to the log.
    last_timestamp_ms: u32,
}

impl LogClock {
    /// Returns the timestamp command that the leader must append before `op`, or `None` if `op` does not depend on
    /// the time or no time has passed.
    ///
    /// ```
    /// use quorate_lab::machines::{LogClock, Machine, MachineKind, MachineSetup};
    /// use quorate_lab::model::{Key, LocalTime, Op};
    /// let setup = MachineSetup { kind: MachineKind::Locks, ..MachineSetup::default() };
    /// let (machine, mut clock) = (Machine::new(setup), LogClock::default());
    /// let acquire = Op::Acquire { key: Key(0) };
    /// assert_eq!(clock.stamp(&machine, acquire, LocalTime(7_000_000)), None, "where it stands");
    /// let stamp = clock.stamp(&machine, acquire, LocalTime(7_030_000)).unwrap();
    /// assert_eq!(stamp.op, Op::Clock { at: 30 });
    /// ```
    pub fn stamp(&mut self, machine: &Machine, op: Op, now: LocalTime) -> Option<Command> {
        let locks = machine
            .locks()
            .filter(|_| matches!(op, Op::Acquire { .. } | Op::Prolong { .. } | Op::Release { .. }))?;
        let log_time_ms = locks.clock_ms();
        let (from, since) = *self.time_at_takeover.get_or_insert((log_time_ms, now));
        let passed = u32::try_from((now - since).0 / 1_000).unwrap_or(u32::MAX);
        let at = from.saturating_add(passed);
        if at > log_time_ms {
            self.last_timestamp_ms = at;
            return Some(Command { op: Op::Clock { at }, ..Command::NOOP });
        }
        if at < log_time_ms && self.last_timestamp_ms < log_time_ms {
            // A previous leader's timestamp has been applied in the meantime. (If this leader's own clock was set
            // back instead, log time pauses until the clock catches up.)
            self.time_at_takeover = Some((log_time_ms, now));
        }
        None
    }
}

fn value_arg(value: Option<Value>) -> Arg {
    Arg::Packed(ArgKind::Value, value.pack())
}

/// Whether a single register supports an operation.
const fn is_register_op(op: Op) -> bool {
    match op {
        Op::Noop | Op::Clock { .. } => true,
        Op::Read { key } | Op::Write { key, .. } | Op::Cas { key, .. } => key.0 == 0,
        Op::ReadAt { .. }
        | Op::Acquire { .. }
        | Op::Prolong { .. }
        | Op::Release { .. }
        | Op::Pair { .. }
        | Op::Reweigh { .. }
        | Op::End { .. }
        | Op::Tree(_) => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{ClientId, Key, Path, TreeOp};

    fn command(seq: u32, op: Op) -> Command {
        Command { request: RequestId { client: ClientId(0), seq }, op }
    }

    #[test]
    fn each_offers_its_own_and_refuses_the_rest() {
        let key = Key(0);
        let ops = [
            Op::Write { key, value: Value(1) },
            Op::Write { key: Key(1), value: Value(1) },
            Op::Acquire { key },
            Op::Tree(TreeOp::MakeDir(Path(1))),
        ];
        let kinds = [MachineKind::Kv, MachineKind::Register, MachineKind::Locks, MachineKind::Tree];
        let done = kinds.map(|kind| {
            let mut machine = Machine::new(MachineSetup { kind, ..MachineSetup::default() });
            let outcomes = (1..).zip(ops).map(|(seq, op)| machine.apply(&command(seq, op)).is_yes());
            outcomes.collect::<Vec<_>>()
        });
        assert_eq!(done[0], [true, true, false, false]);
        assert_eq!(done[1], [true, false, false, false]);
        assert_eq!(done[2], [false, false, true, false]);
        assert_eq!(done[3], [false, false, false, true]);
    }

    #[test]
    fn whatever_has_been_applied_a_retry_is_told_how_it_ended() {
        let key = Key(0);
        let ops = [
            Op::Write { key, value: Value(1) },
            Op::Read { key },
            Op::Write { key: Key(1), value: Value(1) },
            Op::ReadAt { key, version: 9 },
            Op::Acquire { key },
            Op::Release { key, token: 7 },
            Op::Pair { a: key, b: Key(1), value: Value(2) },
            Op::Tree(TreeOp::MakeDir(Path(1))),
            Op::Tree(TreeOp::List(Path::ROOT)),
        ];
        for kind in [
            MachineKind::Kv,
            MachineKind::Register,
            MachineKind::Locks,
            MachineKind::Tree,
            MachineKind::Shard,
        ] {
            let mut machine = Machine::new(MachineSetup { kind, ..MachineSetup::default() });
            for (seq, op) in (1..).zip(ops) {
                let command = command(seq, op);
                assert_eq!(machine.answer(command.request, op), None);
                let outcome = machine.apply(&command);
                assert_eq!(machine.answer(command.request, op), Some(outcome), "{kind:?}: {op}");
                assert_eq!(machine.apply(&command), outcome, "{kind:?}: {op}");
            }
        }
    }

    #[test]
    fn only_locks_need_the_time_and_a_new_leader_goes_on_from_where_it_stands() {
        let acquire = Op::Acquire { key: Key(0) };
        let at = |at| Some(Command { op: Op::Clock { at }, ..Command::NOOP });
        let mut locks = Machine::new(MachineSetup { kind: MachineKind::Locks, ..MachineSetup::default() });
        let mut first = LogClock::default();
        assert_eq!(first.stamp(&locks, acquire, LocalTime(500_000)), None);
        assert_eq!(first.stamp(&locks, Op::Noop, LocalTime(600_000)), None);
        let stamp = first.stamp(&locks, acquire, LocalTime(507_500));
        assert_eq!(stamp, at(7));
        stamp.iter().for_each(|stamp| assert_eq!(locks.apply(stamp), Outcome::Done));
        assert_eq!(first.stamp(&locks, acquire, LocalTime(507_900)), None, "no ms has passed");
        // The next leader's clock is far ahead, but this difference is not time that has passed.
        let mut second = LogClock::default();
        assert_eq!(second.stamp(&locks, acquire, LocalTime(90_000_000)), None);
        assert_eq!(second.stamp(&locks, acquire, LocalTime(90_003_000)), at(10));
        assert_eq!(LogClock::default().stamp(&Machine::default(), acquire, LocalTime(7_500)), None);
    }

    #[test]
    fn a_leader_that_has_applied_nothing_yet_goes_on_from_where_the_log_stands() {
        let acquire = Op::Acquire { key: Key(0) };
        let at = |at| Command { op: Op::Clock { at }, ..Command::NOOP };
        let mut locks = Machine::new(MachineSetup { kind: MachineKind::Locks, ..MachineSetup::default() });
        let mut clock = LogClock::default();
        assert_eq!(clock.stamp(&locks, acquire, LocalTime(1_000)), None);
        assert_eq!(clock.stamp(&locks, acquire, LocalTime(3_000)), Some(at(2)));
        locks.apply(&at(15_000));
        locks.apply(&at(2));
        assert_eq!(
            clock.stamp(&locks, acquire, LocalTime(9_000)),
            None,
            "what has passed before is not counted"
        );
        assert_eq!(clock.stamp(&locks, acquire, LocalTime(14_000)), Some(at(15_005)));
        locks.apply(&at(15_005));
        // A clock that is set back and later corrected adds no time.
        assert_eq!(clock.stamp(&locks, acquire, LocalTime(10_000)), None);
        assert_eq!(clock.stamp(&locks, acquire, LocalTime(15_000)), Some(at(15_006)));
    }

    #[test]
    fn a_clone_is_a_snapshot() {
        let mut machine = Machine::default();
        machine.apply(&command(1, Op::Write { key: Key(0), value: Value(1) }));
        let (snapshot, mut cells) = (machine.clone(), Vec::new());
        machine.apply(&command(2, Op::Write { key: Key(0), value: Value(2) }));
        assert_eq!(snapshot.read(Op::Read { key: Key(0) }), Some(Outcome::Value(Some(Value(1)))));
        snapshot.cells(&mut cells);
        assert_eq!((cells.len(), cells[0].version), (1, Some(Arg::Wide(1))));
    }
}
