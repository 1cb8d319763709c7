//! The settings, flaws, messages, timer and rules that MVCC adds. Their codes follow the codes of two-phase commit.

use crate::inside::{joined, with_code_offset};
use crate::model::declare::{flaws, messages, number, reasons, settings, switch, variants};
use crate::model::mvcc::CommittedVersion;
use crate::model::picture::MessageLabelTemplate;
use crate::model::{
    self, Fact, Forgery, Key, LocalTime, NodeId, RequestId, RuleSpec, Settings, Span, Spec, Term, TimerKind,
    TimerSpec, Value,
};
use crate::replicated_commit::{self as base, SPEC as BASE};

pub(super) const SPEC: Spec = Spec {
    messages: &joined::<_, { BASE.messages.len() + Read::WORDS.len() }>(BASE.messages, Read::WORDS),
    rules: &joined::<_, { BASE.rules.len() + Why::WORDS.len() }>(BASE.rules, Why::WORDS),
    timers: &joined::<_, { BASE.timers.len() + 1 }>(BASE.timers, &[COMMIT_WAIT_TIMER]),
    settings: &joined::<_, { BASE.settings.len() + MvccSettings::SETTINGS.len() }>(
        BASE.settings,
        MvccSettings::SETTINGS,
    ),
    flaws: &joined::<_, { BASE.flaws.len() + Flaws::FLAWS.len() }>(BASE.flaws, Flaws::FLAWS),
    ..BASE
};

settings! {
    /// What can be set.
    struct MvccSettings {
        /// Commits get timestamps, and shards keep every version. Each read becomes a lock-free, read-only
        /// transaction that reads x and y at the same timestamp and returns the requested register.
        versions: bool = ("versions", "Snapshot reads (MVCC)", Switch, switch(false)),
        /// The maximum difference between any clock and true time that snapshot reads allow for. A commit
        /// becomes visible about twice this long after its timestamp is assigned.
        clock_error: u32 = ("clock-error", "Clock error bound (ms)", Timing, number(0..=500, 7)),
    }
}

flaws! {
    /// Classic mistakes. Each switches versions on.
    pub struct Flaws {
        reads_latest = "reads-latest"
            "Reads each shard's latest value instead of a snapshot" breaks "consistent-snapshot",
        no_commit_wait = "no-commit-wait"
            "Reveals a commit before its timestamp has passed" breaks "external-consistency",
    }
}

/// The options for a run with MVCC enabled.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MvccOptions {
    /// The bound on the error of every clock: ε in the paper.
    pub clock_error_bound: Span,
    pub flaws: Flaws,
}

impl MvccOptions {
    /// Reads the options from the settings, or returns `None` if MVCC is disabled.
    pub(crate) fn from_settings(settings: &Settings) -> Option<Self> {
        let (set, flaws) = (MvccSettings::of(settings), Flaws::of(settings));
        (set.versions || flaws != Flaws::default())
            .then_some(Self { clock_error_bound: Span::ms(set.clock_error.into()), flaws })
    }

    /// Returns `TT.now().latest`, an upper bound on true time, in ms.
    pub(crate) fn latest_true_time_ms(self, now: LocalTime) -> u32 {
        u32::try_from((now + self.clock_error_bound).0.div_ceil(1_000)).unwrap_or(u32::MAX)
    }

    /// Returns the earliest local time at which the timestamp `at` (in ms) has certainly passed, which is
    /// TrueTime's `TT.after(at)`.
    pub(crate) fn commit_wait_end(self, at: u32) -> LocalTime {
        LocalTime(0) + Span::ms(u64::from(at) + 1) + self.clock_error_bound
    }
}

/// The messages between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum MvccMessage {
    /// A two-phase commit or Raft message, with its transaction's prepare or commit timestamp (0 if there is
    /// none).
    Commit(base::Message, u32),
    /// A message of a read-only transaction.
    Read(Read),
}

variants! {
    /// The messages of a read-only transaction.
    pub enum Read {
        /// Asks a shard for a register's value at a given timestamp.
        ReadAt {
            /// The sender's term in its group.
            term: Term,
            /// The client's request.
            request: RequestId,
            /// The register.
            key: Key,
            /// The timestamp of the snapshot.
            at: u32,
        },
        /// The shard's answer.
        Found {
            /// The sender's term in its group.
            term: Term,
            /// The question.
            ask: ReadAt,
            /// The version, if the register had one by then.
            version: Option<CommittedVersion>,
        },
    }
}

messages! {
    impl Read {
        Self::ReadAt(ReadAt { term, key, at, .. }) => ReadAt "read at?" Plain { term, key, at },
        Self::Found(Found { term, ask, version }) =>
            Found "version" Yes { term, key: ask.key, value: version.map(|version| version.value) },
    }
}

pub(super) const MESSAGE_LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("ReadAt", text!("read {key} @{at}")),
    MessageLabelTemplate::new("Found", text!("{key} = {value}")),
];

impl model::Message for MvccMessage {
    fn brief(&self) -> Fact {
        match self {
            Self::Commit(message, _) => message.brief(),
            Self::Read(read) => with_code_offset(read.fact(), BASE.messages.len() as u8),
        }
    }

    fn lie(&mut self, how: Forgery) -> bool {
        if let Self::Commit(message, _) = self { message.lie(how) } else { false }
    }

    fn promises(&self) -> bool {
        matches!(self, Self::Commit(message, _) if message.promises())
    }

    fn bulk(&self) -> u32 {
        if let Self::Commit(message, _) = self { message.bulk() } else { 0 }
    }
}

/// A node's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A two-phase commit or Raft timer.
    Commit(base::Timer),
    /// Fires when the earliest commit timestamp that the node is waiting for has certainly passed.
    CommitWait,
}

const COMMIT_WAIT_TIMER: TimerSpec = TimerSpec {
    name: "CommitWait",
    label: text!("timer.CommitWait", "commit wait"),
    shown: true,
    settings: &["clock-error"],
    polls: &[],
};

impl TimerKind for Timer {
    fn code(self) -> u8 {
        if let Self::Commit(timer) = self { timer.code() } else { BASE.timers.len() as u8 }
    }

    fn from_code(code: u8) -> Option<Self> {
        let own = (code == Self::CommitWait.code()).then_some(Self::CommitWait);
        own.or_else(|| base::Timer::from_code(code).map(Self::Commit))
    }
}

/// Stands for the protocol rules of two-phase commit and Raft, so that the numeric codes of the MVCC rules start
/// after theirs.
struct BaseRules;

impl BaseRules {
    const WORDS: &[RuleSpec] = BASE.rules;
}

reasons! {
    /// Why a node that keeps versions acts.
    pub enum Why after BaseRules {
        /// {me} assigns timestamp {at}, later than any in its log. It must be at least the clock's upper
        /// bound and, for a commit, the prepare timestamp.
        Timestamp { at: u32 } Step "Corbett et al. §4.2.1",
        /// {me} does not reveal the commit until its clock guarantees that timestamp {at} is in the past
        /// (commit wait).
        CommitWait { at: u32 } Step "Corbett et al. §4.1.2",
        /// {me} is now certain that timestamp {at} has passed, so it sends the messages that it held back.
        WaitOver { at: u32 } Step "Corbett et al. §4.1.2",
        /// {me} checks its clock and finds that no commit wait has finished yet.
        WaitGoesOn {} Routine "Corbett et al. §4.1.2",
        /// Because the flaw is enabled, {me} reveals the commit even though its timestamp, {at}, may still be
        /// in the future.
        SkipWait { at: u32 } Notable "Corbett et al. §4.1.2",
        /// {me} begins a read-only transaction at timestamp {at} (its clock time plus the error bound). It
        /// takes no locks.
        BeginRead { at: u32 } Step "Corbett et al. §4.1.4",
        /// {me} receives a retry of the snapshot read at timestamp {at}. It queries every node in the shards
        /// that have not replied.
        ReadAgain { at: u32 } Step "Corbett et al. §4.2.2",
        /// {me} cannot read {key} at timestamp {at} yet. Its safe time is only {safe}, so a transaction could
        /// still commit between those timestamps.
        AwaitSafeTime { key: Key, at: u32, safe: u32 } Step "Corbett et al. §4.1.3",
        /// {me} reads {key} = {value} at timestamp {at}. No later commit can change this result.
        ReadVersion { key: Key, at: u32, value: Option<Value> } Step "Corbett et al. §4.1.3",
        /// Because the flaw is enabled, {me} ignores the snapshot timestamp and reads the latest value of
        /// {key} ({value}).
        ReadLatest { key: Key, value: Option<Value> } Step "Corbett et al. §4.1.3",
        /// {me} receives the value of {key} from {from} and waits for the value of the other register.
        HalfRead { from: NodeId, key: Key } Routine "Corbett et al. §4.2.2",
        /// {me} completes the read-only transaction with {key} = {value} and {other} = {second}.
        Snapshot { key: Key, value: Option<Value>, other: Key, second: Option<Value> } Notable "Corbett et al. §4.2.2",
        /// {me} ignores {from}'s reply because it is not waiting for that value.
        IgnoredVersion { from: NodeId } Routine "Corbett et al. §4.2.2",
    }
}
