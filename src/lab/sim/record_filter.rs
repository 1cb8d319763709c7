//! Speeds up searches in a long trace. Each block of records has a summary, which lets a search skip blocks that
//! cannot contain a match.

use super::record::{Record, RecordKind};
use crate::model::{Index, MessageTone, NodeId, NoticeLevel, Spec};

pub(super) const RECORDS_PER_BLOCK: usize = 512;
const RECORD_KIND_COUNT: usize = RecordKind::Change as usize + 1;
/// The number of 64-bit masks in a record filter. There is one per kind of record, plus three more so that each of
/// the 256 protocol rule codes has its own bit.
const MASK_COUNT: usize = RECORD_KIND_COUNT + 3;

const fn mask_index(kind: RecordKind, code: u8) -> usize {
    if matches!(kind, RecordKind::Because) && code >= 64 {
        RECORD_KIND_COUNT - 1 + code as usize / 64
    } else {
        kind as usize
    }
}

/// Returns the mask bit for a code or node ID. Numbers that are equal modulo 64 share a bit.
const fn mask_bit(number: u8) -> u64 {
    1 << (number % 64)
}

#[derive(Clone, Debug)]
pub(super) struct RecordBlockSummary {
    /// For each kind of record (see `mask_index`), bit masks of the record codes and of the node IDs that occur in
    /// the block.
    code_and_node_masks: [(u64, u64); MASK_COUNT],
    /// The lowest and highest slot decided in the block.
    decided_slot_range: (u32, u32),
    /// The number of messages that are sent in this block and before it.
    pub(super) cumulative_sent_count: u32,
}

impl RecordBlockSummary {
    /// The summary of an empty block that follows `cumulative_sent_count` messages.
    pub(super) const fn new(cumulative_sent_count: u32) -> Self {
        Self {
            code_and_node_masks: [(0, 0); MASK_COUNT],
            decided_slot_range: (u32::MAX, 0),
            cumulative_sent_count,
        }
    }

    #[inline(always)]
    pub(super) fn add(&mut self, record: &Record, code: u8) {
        let (codes, nodes) = &mut self.code_and_node_masks[mask_index(record.kind, code)];
        *codes |= mask_bit(code);
        *nodes |= mask_bit(record.node.0);
        self.cumulative_sent_count += u32::from(record.kind == RecordKind::Send);
        if let Some(Index(slot)) = record.decided_slot() {
            self.decided_slot_range =
                (self.decided_slot_range.0.min(slot), self.decided_slot_range.1.max(slot));
        }
    }
}

/// A filter for searching a trace. Kinds, rules and the node are matched exactly, but other codes and slots can
/// have false positives.
#[derive(Clone, Copy, Debug)]
pub struct RecordFilter {
    /// For each kind of record (see `mask_index`), a bit mask of the record codes that the filter matches.
    code_masks: [u64; MASK_COUNT],
    node: Option<NodeId>,
    slot_range: Option<(u32, u32)>,
}

impl RecordFilter {
    /// Creates a filter that matches all records of these kinds.
    #[must_use]
    pub fn of(kinds: &[RecordKind]) -> Self {
        let mut code_masks = [0; MASK_COUNT];
        for kind in kinds {
            for code in [0, 64, 128, 192] {
                code_masks[mask_index(*kind, code)] = u64::MAX;
            }
        }
        Self { code_masks, node: None, slot_range: None }
    }

    /// Creates a filter that matches decisions of the slots from `least` to `most`.
    #[must_use]
    pub fn of_slots(least: u32, most: u32) -> Self {
        Self { slot_range: Some((least, most)), ..Self::of(&[RecordKind::Decide]) }
    }

    /// Creates a filter that matches records of at least this importance. See [`Trace::notice`](super::Trace::notice).
    #[must_use]
    pub fn of_notice(spec: &Spec, least: NoticeLevel) -> Self {
        let mut filter = match least {
            NoticeLevel::Routine => return Self { code_masks: [u64::MAX; MASK_COUNT], ..Self::of(&[]) },
            NoticeLevel::Step => {
                use RecordKind::{Call, Decide, Hand, Return, Role, Unheard, Vanish};
                let mut filter = Self::of(&[Vanish, Call, Return, Unheard, Hand, Role, Decide]);
                for (word, code) in spec.messages.iter().zip(0..=u8::MAX) {
                    if word.tone != MessageTone::Routine {
                        filter = filter.and(RecordKind::Send, code).and(RecordKind::Arrive, code);
                    }
                }
                filter
            }
            NoticeLevel::Notable => Self::of(&[]),
        };
        for kind in [
            RecordKind::Boot,
            RecordKind::Crash,
            RecordKind::Pause,
            RecordKind::Resume,
            RecordKind::Fault,
            RecordKind::Change,
        ] {
            filter.code_masks[kind as usize] = u64::MAX;
        }
        filter.and_rules(spec, least)
    }

    /// Also matches records with this kind and code. An arrival uses its message's code, and a lost message uses
    /// the code of its [`LossReason`](super::LossReason).
    #[must_use]
    pub const fn and(mut self, kind: RecordKind, code: u8) -> Self {
        self.code_masks[mask_index(kind, code)] |= mask_bit(code);
        self
    }

    /// Extends the filter to match records of protocol rules whose importance is at least `least`.
    #[must_use]
    pub fn and_rules(self, spec: &Spec, least: NoticeLevel) -> Self {
        let rules = spec.rules.iter().zip(0..=u8::MAX).filter(|(rule, _)| rule.notice >= least);
        rules.fold(self, |filter, (_, code)| filter.and(RecordKind::Because, code))
    }

    /// Restricts the filter to one node's records.
    #[must_use]
    pub const fn at(self, node: NodeId) -> Self {
        Self { node: Some(node), ..self }
    }

    /// Whether the block may contain a matching record.
    pub(super) fn may_match_block(&self, block: &RecordBlockSummary) -> bool {
        let node = self.node.map_or(u64::MAX, |node| mask_bit(node.0));
        let mut kinds = self.code_masks.iter().zip(&block.code_and_node_masks);
        self.slot_range.is_none_or(|(least, most)| {
            least <= block.decided_slot_range.1 && block.decided_slot_range.0 <= most
        }) && kinds.any(|(wanted, (codes, nodes))| wanted & codes != 0 && node & nodes != 0)
    }

    /// Whether a record matches. `code` is called only if it is needed.
    pub(super) fn matches(&self, record: &Record, code: impl FnOnce() -> u8) -> bool {
        let codes = self.code_masks[mask_index(record.kind, record.sort().1)];
        codes != 0 && self.node.is_none_or(|node| node == record.node) && codes & mask_bit(code()) != 0
    }
}
