//! Speeds up searches in a long trace. Each block of records has a summary, which lets a search skip blocks that
//! cannot contain a match.

use super::record::{Kind, Record};
use crate::model::{Index, NodeId, Notice, Spec, Tone};

pub(super) const BLOCK: usize = 512;
const KINDS: usize = Kind::Change as usize + 1;
/// The number of 64-bit masks in a record filter. There is one per kind of record, plus three more so that each of
/// the 256 protocol rule codes has its own bit.
const ROWS: usize = KINDS + 3;

const fn row(kind: Kind, code: u8) -> usize {
    if matches!(kind, Kind::Because) && code >= 64 { KINDS - 1 + code as usize / 64 } else { kind as usize }
}

/// Returns the mask bit for a code or node ID. Numbers that are equal modulo 64 share a bit.
const fn bit(number: u8) -> u64 {
    1 << (number % 64)
}

/// The summary of a block of records.
#[derive(Clone, Debug)]
pub(super) struct Summary {
    /// For each kind of record (see `mask_index`), bit masks of the record codes and of the node IDs that occur in
    /// the block.
    kinds: [(u64, u64); ROWS],
    /// The lowest and highest slot decided in the block.
    slots: (u32, u32),
    /// The number of messages that are sent in this block and before it.
    pub(super) sent: u32,
}

impl Summary {
    /// The summary of an empty block that follows `sent` messages.
    pub(super) const fn new(sent: u32) -> Self {
        Self { kinds: [(0, 0); ROWS], slots: (u32::MAX, 0), sent }
    }

    #[inline(always)]
    pub(super) fn add(&mut self, record: &Record, code: u8) {
        let (codes, nodes) = &mut self.kinds[row(record.kind, code)];
        *codes |= bit(code);
        *nodes |= bit(record.node.0);
        self.sent += u32::from(record.kind == Kind::Send);
        if let Some(Index(slot)) = record.slot() {
            self.slots = (self.slots.0.min(slot), self.slots.1.max(slot));
        }
    }
}

/// A filter for searching a trace. Kinds, rules and the node are matched exactly, but other codes and slots can
/// have false positives.
#[derive(Clone, Copy, Debug)]
pub struct Sieve {
    /// For each kind of record (see `mask_index`), a bit mask of the record codes that the filter matches.
    codes: [u64; ROWS],
    node: Option<NodeId>,
    slots: Option<(u32, u32)>,
}

impl Sieve {
    /// Creates a filter that matches all records of these kinds.
    #[must_use]
    pub fn of(kinds: &[Kind]) -> Self {
        let mut codes = [0; ROWS];
        for kind in kinds {
            for code in [0, 64, 128, 192] {
                codes[row(*kind, code)] = u64::MAX;
            }
        }
        Self { codes, node: None, slots: None }
    }

    /// Creates a filter that matches decisions of the slots from `least` to `most`.
    #[must_use]
    pub fn of_slots(least: u32, most: u32) -> Self {
        Self { slots: Some((least, most)), ..Self::of(&[Kind::Decide]) }
    }

    /// Creates a filter that matches records of at least this importance. See [`Trace::notice`](super::Trace::notice).
    #[must_use]
    pub fn of_notice(spec: &Spec, least: Notice) -> Self {
        let mut sieve = match least {
            Notice::Routine => return Self { codes: [u64::MAX; ROWS], ..Self::of(&[]) },
            Notice::Step => {
                use Kind::{Call, Decide, Hand, Return, Role, Unheard, Vanish};
                let mut sieve = Self::of(&[Vanish, Call, Return, Unheard, Hand, Role, Decide]);
                for (word, code) in spec.messages.iter().zip(0..=u8::MAX) {
                    if word.tone != Tone::Routine {
                        sieve = sieve.and(Kind::Send, code).and(Kind::Arrive, code);
                    }
                }
                sieve
            }
            Notice::Notable => Self::of(&[]),
        };
        for kind in [Kind::Boot, Kind::Crash, Kind::Pause, Kind::Resume, Kind::Fault, Kind::Change] {
            sieve.codes[kind as usize] = u64::MAX;
        }
        sieve.and_rules(spec, least)
    }

    /// Also matches records with this kind and code. An arrival uses its message's code, and a lost message uses
    /// the code of its [`LossReason`](super::LossReason).
    #[must_use]
    pub const fn and(mut self, kind: Kind, code: u8) -> Self {
        self.codes[row(kind, code)] |= bit(code);
        self
    }

    /// Extends the filter to match records of protocol rules whose importance is at least `least`.
    #[must_use]
    pub fn and_rules(self, spec: &Spec, least: Notice) -> Self {
        let rules = spec.rules.iter().zip(0..=u8::MAX).filter(|(rule, _)| rule.notice >= least);
        rules.fold(self, |sieve, (_, code)| sieve.and(Kind::Because, code))
    }

    /// Restricts the filter to one node's records.
    #[must_use]
    pub const fn at(self, node: NodeId) -> Self {
        Self { node: Some(node), ..self }
    }

    /// Whether the block may contain a matching record.
    pub(super) fn may_pass(&self, block: &Summary) -> bool {
        let node = self.node.map_or(u64::MAX, |node| bit(node.0));
        let mut kinds = self.codes.iter().zip(&block.kinds);
        self.slots.is_none_or(|(least, most)| least <= block.slots.1 && block.slots.0 <= most)
            && kinds.any(|(wanted, (codes, nodes))| wanted & codes != 0 && node & nodes != 0)
    }

    /// Whether a record matches. `code` is called only if it is needed.
    pub(super) fn passes(&self, record: &Record, code: impl FnOnce() -> u8) -> bool {
        let codes = self.codes[row(record.kind, record.sort().1)];
        codes != 0 && self.node.is_none_or(|node| node == record.node) && codes & bit(code()) != 0
    }
}
