//! The operations that clients request, and the answers they get.

use super::{Ballot, Path, Time, TreeOp};
use serde::{Deserialize, Serialize};
use std::fmt;

/// The name of a register or lock: `Key(0)` is shown as `x`, then `y`, `z`, `k3`, `k4`…
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug, Serialize, Deserialize)]
pub struct Key(pub u8);

/// A value, displayed as letters: `a` to `z`, then `aa`, `ab` and so on. A value that a node invented is displayed
/// as a capital letter, except with `{:#}`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug, Serialize, Deserialize)]
pub struct Value(pub u32);

impl Value {
    /// The capital letters that display values that no client wrote: 16 for nodes' empty blocks, 7 for those of
    /// Byzantine twins, and `X` for a forged value.
    const INVENTED_VALUE_LETTERS: &[u8; 24] = b"ABCDEFGHIJKLMNOPZYWVUTSX";
    /// The start of the range that is reserved for values that nodes invent. Clients never reach it.
    const FIRST_INVENTED_VALUE: u32 = u32::MAX - 27;

    /// The value that a Byzantine node puts in a forged message or reply. It is displayed as `X`.
    pub const LIE: Self = Self(Self::FIRST_INVENTED_VALUE + 23);

    /// A placeholder in a manual write. The simulator has the first client send its next write instead.
    #[doc(hidden)]
    pub const NEXT: Self = Self(u32::MAX);

    /// Returns the value that labels a node's own empty blocks: `A` for `S1`, `B` for `S2` and so on, and `Z`, `Y`
    /// and so on for their twins.
    #[must_use]
    pub const fn of_proposer(node: super::NodeId, is_twin: bool) -> Self {
        Self(Self::FIRST_INVENTED_VALUE + if is_twin { 16 + node.0 % 7 } else { node.0 % 16 } as u32)
    }

    /// Returns the epoch whose colour is used for this value in diagrams that colour by value.
    #[must_use]
    pub const fn colour(self) -> u32 {
        self.0.wrapping_add(1)
    }

    fn invented_value_letter(self) -> Option<char> {
        Self::INVENTED_VALUE_LETTERS
            .get(self.0.checked_sub(Self::FIRST_INVENTED_VALUE)? as usize)
            .copied()
            .map(char::from)
    }

    /// Parses a value from lower-case letters, such as `a` or `aa`.
    #[must_use]
    pub fn parse(letters: &str) -> Option<Self> {
        let digit = |letter: u8| letter.is_ascii_lowercase().then(|| u64::from(letter - b'a') + 1);
        let letters = Some(letters).filter(|letters| (1..=7).contains(&letters.len()))?;
        let number = letters.bytes().try_fold(0u64, |sum, letter| Some(sum * 26 + digit(letter)?))?;
        u32::try_from(number - 1).ok().map(Self)
    }
}

impl Key {
    /// Parses a key's display form, such as `x`, `y`, `z` or `k3`.
    #[must_use]
    pub fn parse(name: &str) -> Option<Self> {
        let place = ["x", "y", "z"].iter().position(|letter| *letter == name);
        let numbered =
            || name.strip_prefix('k')?.parse().ok().map(Self).filter(|key| key.to_string() == name);
        place.map(|place| Self(place as u8)).or_else(numbered)
    }
}

/// A client of the cluster.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug, Serialize, Deserialize)]
pub struct ClientId(pub u16);

/// The id of a request. A retry has the id of the first attempt, so that it is applied at most once.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct RequestId {
    /// The client that made it.
    pub client: ClientId,
    /// The client's sequence number for the request, starting at 1. It is 0 only in [`Command::NOOP`].
    pub seq: u32,
}

impl RequestId {
    /// The number of client IDs that fit in a transaction number.
    pub(crate) const TRANSACTION_CLIENTS_MAX: u32 = 64;
    /// The largest sequence number that fits in a transaction number.
    pub(crate) const SEQ_MAX: u32 = (1 << 19) - 1;

    /// Encodes the request ID as a cross-shard transaction number, starting at 1. Returns `None` if the client or
    /// sequence number is out of range.
    #[must_use]
    pub fn transaction(self) -> Option<u32> {
        let client = u32::from(self.client.0);
        (client < Self::TRANSACTION_CLIENTS_MAX && (1..=Self::SEQ_MAX).contains(&self.seq))
            .then(|| (self.seq - 1) * Self::TRANSACTION_CLIENTS_MAX + client + 1)
    }
}

/// An operation on the replicated state.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub enum Op {
    /// Does nothing: appended by a new leader, or used to fill a gap.
    #[default]
    Noop,
    /// Returns the register's value.
    Read {
        /// The register to read.
        key: Key,
    },
    /// Sets the register. For a single-decree protocol: proposes the value.
    Write {
        /// The register to write.
        key: Key,
        /// The new value.
        value: Value,
    },
    /// Sets the register if it holds the expected value.
    Cas {
        /// The register to compare and set.
        key: Key,
        /// The value that the register must hold for the write to happen.
        expect: Value,
        /// The new value.
        value: Value,
    },
    /// Returns the value that a register had in an earlier version of the whole store.
    ReadAt {
        /// The register to read.
        key: Key,
        /// The version: the number of commands that had changed the store.
        version: u32,
    },
    /// Acquires a lock for the length of a lease.
    Acquire {
        /// The lock to acquire.
        key: Key,
    },
    /// Renews a lease for its full length. Clients of the simulator never request it.
    Prolong {
        /// The lock whose lease is renewed.
        key: Key,
        /// The fencing token of the grant.
        token: u32,
    },
    /// Releases a lock.
    Release {
        /// The lock to release.
        key: Key,
        /// The fencing token of the grant.
        token: u32,
    },
    /// Sets two registers in one transaction: both or neither.
    Pair {
        /// The first register.
        a: Key,
        /// The second register.
        b: Key,
        /// The value that is written to both registers.
        value: Value,
    },
    /// Changes the voting weights to those of a planned configuration.
    Reweigh {
        /// The index of the target voting configuration in the run's list of planned reconfigurations.
        to: u8,
    },
    /// Announces the time on a leader's clock, by which replicas measure leases. Clients never request it.
    Clock {
        /// The time on the leader's clock, in ms.
        at: u32,
    },
    /// Records the end of a transaction over several shards in the log of one shard. Clients never request
    /// it.
    End {
        /// The number of the transaction.
        tx: Ballot,
        /// Whether it is committed rather than aborted.
        commit: bool,
        /// Whether it is aborted because a node is suspected of having failed.
        suspects: bool,
    },
    /// Reads or changes the file system.
    Tree(TreeOp),
}

/// An operation, with the id of the request for it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct Command {
    /// The id of the request.
    pub request: RequestId,
    /// The operation.
    pub op: Op,
}

/// The answer to a client's request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Outcome {
    /// The write is done, or the proposal is chosen.
    Done,
    /// The value read, or the value that a single-decree protocol decided; `None` if the register was never
    /// written.
    Value(Option<Value>),
    /// A compare-and-set found a value other than the expected one.
    Differs,
    /// This node cannot answer. The client should ask the named node, if there is one.
    Redirect(Option<super::NodeId>),
    /// The request was rejected. It has not taken effect and never will.
    Refused,
    /// The client holds the lock, with this fencing token.
    Granted(u32),
    /// Another client holds the lock.
    Held,
    /// The values read, if concurrent writes have left several.
    Siblings {
        /// The first of the concurrently written values.
        first: Value,
        /// The second of the concurrently written values.
        second: Value,
        /// The number of concurrent values beyond the first two.
        more: u8,
    },
    /// The names in a directory, one bit each; bit 0 is `a`.
    Names(u16),
    /// The node's current numeric value in an averaging protocol, in thousandths.
    Level(i32),
    /// The outcome is unknown: the request may have taken effect, may still do so, or never will. The client
    /// does not repeat it.
    Unknown,
}

/// A client's request and its outcome, as an outside observer sees them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientOperation {
    /// The request and its operation.
    pub command: Command,
    /// The time at which the client sent the request.
    pub called: Time,
    /// The time and content of the response, or `None` if there has been no response.
    pub returned: Option<(Time, Outcome)>,
}

impl Command {
    /// The approximate size of a command in a message, in bytes: client, sequence number and operation.
    pub const BYTES: u32 = 12;

    /// A command that does nothing and belongs to no client.
    pub const NOOP: Self = Self { request: RequestId { client: ClientId(0), seq: 0 }, op: Op::Noop };

    /// Creates a block that carries no client request and has no effect. `name` distinguishes it from other empty
    /// blocks.
    #[must_use]
    pub const fn empty_block(name: Value) -> Self {
        Self { op: Op::Write { key: Key(u8::MAX), value: name }, ..Self::NOOP }
    }
}

impl Outcome {
    /// The result of reading a register: up to two values, and the number of further ones. `None` if this
    /// outcome is not the answer to such a read.
    #[must_use]
    pub const fn found(self) -> Option<([Option<Value>; 2], u8)> {
        if let Self::Value(value) = self {
            Some(([value, None], 0))
        } else if let Self::Siblings { first, second, more } = self {
            Some(([Some(first), Some(second)], more))
        } else {
            None
        }
    }

    /// Whether the request succeeded.
    #[must_use]
    pub const fn is_yes(self) -> bool {
        match self {
            Self::Done
            | Self::Value(_)
            | Self::Granted(_)
            | Self::Siblings { .. }
            | Self::Names(_)
            | Self::Level(_) => true,
            Self::Differs | Self::Refused | Self::Held | Self::Redirect(_) | Self::Unknown => false,
        }
    }
}

impl Op {
    /// Whether this is the operation of a [`Command::empty_block`] that a node created.
    #[must_use]
    pub fn is_empty_block(self) -> bool {
        matches!(self, Self::Write { key: Key(u8::MAX), value } if value.invented_value_letter().is_some())
    }

    /// The register or lock that the operation concerns, if any; for [`Op::Pair`], the first one.
    #[must_use]
    pub const fn key(self) -> Option<Key> {
        match self {
            Self::Noop | Self::Reweigh { .. } | Self::Clock { .. } | Self::End { .. } | Self::Tree(_) => None,
            Self::Read { key }
            | Self::Write { key, .. }
            | Self::Cas { key, .. }
            | Self::ReadAt { key, .. }
            | Self::Acquire { key }
            | Self::Prolong { key, .. }
            | Self::Release { key, .. }
            | Self::Pair { a: key, .. } => Some(key),
        }
    }

    /// The value that the operation writes, if any.
    #[must_use]
    pub const fn value(self) -> Option<Value> {
        match self {
            Self::Write { value, .. }
            | Self::Cas { value, .. }
            | Self::Pair { value, .. }
            | Self::Tree(TreeOp::Put(_, value)) => Some(value),
            Self::Noop
            | Self::Read { .. }
            | Self::ReadAt { .. }
            | Self::Acquire { .. }
            | Self::Prolong { .. }
            | Self::Release { .. }
            | Self::Reweigh { .. }
            | Self::Clock { .. }
            | Self::End { .. }
            | Self::Tree(
                TreeOp::Make(_) | TreeOp::MakeDir(_) | TreeOp::Move(..) | TreeOp::Remove(_) | TreeOp::List(_),
            ) => None,
        }
    }

    /// The registers that the operation writes as a transaction.
    #[must_use]
    pub fn writes(self) -> [Option<Key>; 2] {
        match self {
            Self::Write { key, .. } => [Some(key), None],
            Self::Pair { a, b, .. } => [Some(a), (a != b).then_some(b)],
            Self::Noop
            | Self::Read { .. }
            | Self::Cas { .. }
            | Self::ReadAt { .. }
            | Self::Acquire { .. }
            | Self::Prolong { .. }
            | Self::Release { .. }
            | Self::Reweigh { .. }
            | Self::Clock { .. }
            | Self::End { .. }
            | Self::Tree(_) => [None, None],
        }
    }

    /// Encodes the operation for traces and hashes as (variant tag, key, first operand, second operand). Operands
    /// are values, tokens, paths and the like. An operation without a key uses that byte for flags or an index, and
    /// unused fields are 0.
    #[must_use]
    #[inline]
    pub const fn pack(self) -> (u8, u8, u32, u32) {
        match self {
            Self::Noop => (0, 0, 0, 0),
            Self::Read { key } => (1, key.0, 0, 0),
            Self::Write { key, value } => (2, key.0, value.0, 0),
            Self::Cas { key, expect, value } => (3, key.0, value.0, expect.0),
            Self::ReadAt { key, version } => (4, key.0, version, 0),
            Self::Acquire { key } => (5, key.0, 0, 0),
            Self::Release { key, token } => (6, key.0, token, 0),
            Self::Pair { a, b, value } => (7, a.0, value.0, b.0 as u32),
            Self::Reweigh { to } => (8, to, 0, 0),
            Self::Tree(TreeOp::Make(path)) => (9, 0, path.0 as u32, 0),
            Self::Tree(TreeOp::MakeDir(path)) => (10, 0, path.0 as u32, 0),
            Self::Tree(TreeOp::Put(path, value)) => (11, 0, path.0 as u32, value.0),
            Self::Tree(TreeOp::Move(from, to)) => (12, 0, from.0 as u32, to.0 as u32),
            Self::Tree(TreeOp::Remove(path)) => (13, 0, path.0 as u32, 0),
            Self::Tree(TreeOp::List(path)) => (14, 0, path.0 as u32, 0),
            Self::Clock { at } => (15, 0, at, 0),
            Self::Prolong { key, token } => (17, key.0, token, 0),
            Self::End { tx, commit, suspects } => (16, commit as u8 | (suspects as u8) << 1, tx.bits(), 0),
        }
    }

    /// Decodes the result of [`Op::pack`]. `tag` selects the variant, `small` is usually the key, and `one` and
    /// `other` are the operands.
    #[must_use]
    pub const fn unpack(tag: u8, small: u8, one: u32, other: u32) -> Self {
        let (key, path) = (Key(small), Path(one as u16));
        match tag {
            0 => Self::Noop,
            1 => Self::Read { key },
            2 => Self::Write { key, value: Value(one) },
            3 => Self::Cas { key, expect: Value(other), value: Value(one) },
            4 => Self::ReadAt { key, version: one },
            5 => Self::Acquire { key },
            6 => Self::Release { key, token: one },
            7 => Self::Pair { a: key, b: Key(other as u8), value: Value(one) },
            8 => Self::Reweigh { to: small },
            9 => Self::Tree(TreeOp::Make(path)),
            10 => Self::Tree(TreeOp::MakeDir(path)),
            11 => Self::Tree(TreeOp::Put(path, Value(other))),
            12 => Self::Tree(TreeOp::Move(path, Path(other as u16))),
            13 => Self::Tree(TreeOp::Remove(path)),
            15 => Self::Clock { at: one },
            16 => Self::End { tx: Ballot::from_bits(one), commit: small & 1 != 0, suspects: small & 2 != 0 },
            17 => Self::Prolong { key, token: one },
            _ => Self::Tree(TreeOp::List(path)),
        }
    }
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            0 => f.write_str("x"),
            1 => f.write_str("y"),
            2 => f.write_str("z"),
            n => write!(f, "k{n}"),
        }
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(capital) = self.invented_value_letter().filter(|_| !f.alternate()) {
            return write!(f, "{capital}");
        }
        if self.0 >= 26 {
            Self(self.0 / 26 - 1).fmt(f)?;
        }
        write!(f, "{}", char::from(b'a' + (self.0 % 26) as u8))
    }
}

impl fmt::Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{}.{}", self.client.0 + 1, self.seq)
    }
}

/// Formats a write as `x=a`, a read as `x?`, a compare-and-set as `x:a→b` and a no-op as `∅`.
impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Noop => f.write_str("∅"),
            Self::Read { key } => write!(f, "{key}?"),
            Self::Write { value, .. } if self.is_empty_block() => write!(f, "block {value}"),
            Self::Write { key, value } => write!(f, "{key}={value}"),
            Self::Cas { key, expect, value } => write!(f, "{key}:{expect}→{value}"),
            Self::ReadAt { key, version } => write!(f, "{key}?@{version}"),
            Self::Acquire { key } => write!(f, "lock {key}"),
            Self::Prolong { key, token } => write!(f, "keep {key} #{token}"),
            Self::Release { key, token } => write!(f, "unlock {key} #{token}"),
            Self::Pair { a, b, value } => write!(f, "{a},{b}={value}"),
            Self::Reweigh { to } => write!(f, "weights {}", u16::from(*to) + 1),
            Self::Clock { at } => write!(f, "time {at} ms"),
            Self::End { tx, commit: true, .. } => write!(f, "commit {tx}"),
            Self::End { tx, commit: false, .. } => write!(f, "abort {tx}"),
            Self::Tree(op) => op.fmt(f),
        }
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Done => f.write_str("ok"),
            Self::Value(Some(value)) => write!(f, "{value}"),
            Self::Value(None) => f.write_str("nil"),
            Self::Differs => f.write_str("differs"),
            Self::Redirect(Some(node)) => write!(f, "ask {node}"),
            Self::Redirect(None) => f.write_str("no leader known"),
            Self::Refused => f.write_str("refused"),
            Self::Granted(token) => write!(f, "#{token}"),
            Self::Held => f.write_str("held"),
            Self::Siblings { first, second, more: 0 } => write!(f, "{first} | {second}"),
            Self::Siblings { first, second, more } => write!(f, "{first} | {second} +{more}"),
            Self::Level(milli) => {
                let sign = if *milli < 0 { "−" } else { "" };
                write!(f, "{sign}{}.{:03}", milli.unsigned_abs() / 1_000, milli.unsigned_abs() % 1_000)
            }
            Self::Names(names) => {
                f.write_str("[")?;
                let named = (0..16u8).filter(|name| names >> name & 1 == 1);
                for name in named {
                    write!(f, "{}", char::from(b'a' + name))?;
                }
                f.write_str("]")
            }
            Self::Unknown => f.write_str("unknown"),
        }
    }
}

/// Formats as `c2 x? → b (640–655.5 ms)`, or as `c2 x=b (640– ms)` if there is no response.
impl fmt::Display for ClientOperation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { command: Command { request, op }, called, returned } = self;
        write!(f, "c{} {op}", request.client.0 + 1)?;
        match returned {
            Some((at, outcome)) => write!(f, " → {outcome} ({}–{} ms)", called.as_ms(), at.as_ms()),
            None => write!(f, " ({}– ms)", called.as_ms()),
        }
    }
}
