//! Two-phase commit: a transaction manager, and resource managers that prepare spontaneously.
//!
//! The set of messages only grows. The recipient of a message can act as soon as it is in the set.

use super::{
    CAN_COMMIT, RESOURCE_MANAGER_COUNT, Specification, TC_CONSISTENT, format_set, format_tuple, indexed_name,
};
use crate::explore::constants::Constants;
use crate::explore::layout::{BitField, BitLayout};
use crate::explore::symmetry::canonicalize_by_sorting;
use crate::explore::system::{Action, StateProperty, SuccessorBuffer, Symmetry, System};
use crate::model::Lang;

pub(super) const MODEL: Specification = Specification {
    id: "two-phase",
    name: text!("Two-phase commit"),
    summary: text!(
        "The transaction manager commits once every resource manager has prepared. It can abort at any \
         time before it commits."
    ),
    source: "J. Gray and L. Lamport, Consensus on Transaction Commit: TwoPhase.tla",
    constants: &[RESOURCE_MANAGER_COUNT],
    quorums: &[],
    symmetry: Some(text!("resource managers")),
    build_system: |constants| Box::new(TwoPhase::new(constants)),
};

pub(super) const WORKING: u64 = 0;
pub(super) const PREPARED: u64 = 1;
pub(super) const COMMITTED: u64 = 2;
pub(super) const ABORTED: u64 = 3;
const RM_STATE_NAMES: [&str; 4] = ["working", "prepared", "committed", "aborted"];
/// The states of the transaction manager.
const TM_STATE_NAMES: [&str; 3] = ["init", "committed", "aborted"];

const ACTION_NAMES: [&str; 7] = [
    "TMCommit",
    "TMAbort",
    "TMRcvPrepared",
    "RMPrepare",
    "RMChooseToAbort",
    "RMRcvCommitMsg",
    "RMRcvAbortMsg",
];

struct TwoPhase {
    rm_count: usize,
    layout: BitLayout,
    rm_state: Vec<BitField>,
    tm_state: BitField,
    tm_prepared: Vec<BitField>,
    prepared_sent: Vec<BitField>,
    commit_sent: BitField,
    abort_sent: BitField,
}

impl TwoPhase {
    fn new(constants: &Constants) -> Self {
        let rm_count = constants.get("rms") as usize;
        let mut layout = BitLayout::default();
        Self {
            rm_count,
            rm_state: layout.add_fields(rm_count, 3),
            tm_state: layout.add_field(2),
            tm_prepared: layout.add_fields(rm_count, 1),
            prepared_sent: layout.add_fields(rm_count, 1),
            commit_sent: layout.add_field(1),
            abort_sent: layout.add_field(1),
            layout,
        }
    }
}

impl System for TwoPhase {
    fn width(&self) -> usize {
        self.layout.word_count()
    }

    fn successors(&mut self, state: &[u64], out: &mut SuccessorBuffer) {
        let init = self.tm_state.get(state) == 0;
        if init && (0..self.rm_count).all(|rm| self.tm_prepared[rm].get(state) == 1) {
            let next = out.step(0, state);
            self.tm_state.set(next, 1);
            self.commit_sent.set(next, 1);
        }
        if init {
            let next = out.step(1, state);
            self.tm_state.set(next, 2);
            self.abort_sent.set(next, 1);
        }
        for rm in 0..self.rm_count {
            let name = (rm as u64) << 8;
            if init && self.prepared_sent[rm].get(state) == 1 {
                self.tm_prepared[rm].set(out.step(2 | name, state), 1);
            }
            if self.rm_state[rm].get(state) == WORKING {
                let next = out.step(3 | name, state);
                self.rm_state[rm].set(next, PREPARED);
                self.prepared_sent[rm].set(next, 1);
                self.rm_state[rm].set(out.step(4 | name, state), ABORTED);
            }
            if self.commit_sent.get(state) == 1 {
                self.rm_state[rm].set(out.step(5 | name, state), COMMITTED);
            }
            if self.abort_sent.get(state) == 1 {
                self.rm_state[rm].set(out.step(6 | name, state), ABORTED);
            }
        }
    }

    fn properties(&self) -> &[StateProperty] {
        const { &[StateProperty::always(&TC_CONSISTENT), StateProperty::sometimes(&CAN_COMMIT)] }
    }

    fn noted(&mut self, state: &[u64]) -> u32 {
        commit_property_bits(&self.rm_state, state)
    }

    fn symmetry(&self) -> Symmetry {
        Symmetry::Sorted
    }

    fn sorted(&self, state: &[u64], out: &mut [u64]) {
        canonicalize_by_sorting([&self.rm_state, &self.tm_prepared, &self.prepared_sent], state, out);
    }

    fn action(&self, action: Action, _lang: Lang) -> String {
        let (name, rm) =
            (ACTION_NAMES[(action & 0xff) as usize % ACTION_NAMES.len()], (action >> 8) as usize);
        if action & 0xff < 2 { name.into() } else { format!("{name}({})", indexed_name('r', rm)) }
    }

    fn show(&self, state: &[u64], _lang: Lang) -> String {
        let rm_state =
            format_tuple(self.rm_count, |rm| RM_STATE_NAMES[self.rm_state[rm].get(state) as usize].into());
        let those = |fields: &[BitField]| {
            let set = (0..self.rm_count).filter(|rm| fields[*rm].get(state) == 1);
            set.map(|rm| indexed_name('r', rm)).collect::<Vec<_>>()
        };
        let mut messages: Vec<String> =
            those(&self.prepared_sent).iter().map(|rm| format!("Prepared({rm})")).collect();
        for (field, name) in [(self.commit_sent, "Commit"), (self.abort_sent, "Abort")] {
            if field.get(state) == 1 {
                messages.push(name.into());
            }
        }
        let tm_state = TM_STATE_NAMES[self.tm_state.get(state) as usize % 3];
        let tm_prepared = format_set(those(&self.tm_prepared));
        let msgs = format_set(messages);
        format!("rmState = {rm_state}, tmState = {tm_state}, tmPrepared = {tm_prepared}, msgs = {msgs}")
    }
}

/// Evaluates the two properties that all commit protocols share. Bit 0 is set if one resource manager has committed
/// and another has aborted. Bit 1 is set if all have committed.
pub(super) fn commit_property_bits(rm_state: &[BitField], state: &[u64]) -> u32 {
    let any = |value: u64| rm_state.iter().any(|field| field.get(state) == value);
    let all = rm_state.iter().all(|field| field.get(state) == COMMITTED);
    u32::from(any(COMMITTED) && any(ABORTED)) | u32::from(all) << 1
}

pub(super) const fn state_name(value: u64) -> &'static str {
    RM_STATE_NAMES[(value % 4) as usize]
}
