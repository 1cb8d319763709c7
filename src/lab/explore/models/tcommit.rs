//! Transaction commit, an abstract specification that all commit protocols implement. It has no messages.

use super::two_phase::{ABORTED, COMMITTED, PREPARED, WORKING, commit_property_bits, state_name};
use super::{CAN_COMMIT, RESOURCE_MANAGER_COUNT, Specification, TC_CONSISTENT, format_tuple, indexed_name};
use crate::explore::constants::Constants;
use crate::explore::layout::{BitField, BitLayout};
use crate::explore::symmetry::canonicalize_by_sorting;
use crate::explore::system::{Action, StateProperty, SuccessorBuffer, Symmetry, System};
use crate::model::Lang;

pub(super) const MODEL: Specification = Specification {
    id: "tcommit",
    name: text!("Transaction commit"),
    summary: text!("Resource managers prepare, and then all commit or all abort."),
    source: "J. Gray and L. Lamport, Consensus on Transaction Commit: TCommit.tla",
    constants: &[RESOURCE_MANAGER_COUNT],
    quorums: &[],
    symmetry: Some(text!("resource managers")),
    build_system: |constants| Box::new(TCommit::new(constants)),
};

struct TCommit {
    rm_count: usize,
    layout: BitLayout,
    rm_state: Vec<BitField>,
}

impl TCommit {
    fn new(constants: &Constants) -> Self {
        let rm_count = constants.get("rms") as usize;
        let mut layout = BitLayout::default();
        let rm_state = layout.add_fields(rm_count, 3);
        Self { rm_count, rm_state, layout }
    }
}

impl System for TCommit {
    fn width(&self) -> usize {
        self.layout.word_count()
    }

    fn successors(&mut self, state: &[u64], out: &mut SuccessorBuffer) {
        let state_of = |rm: usize| self.rm_state[rm].get(state);
        let can_commit = (0..self.rm_count).all(|rm| state_of(rm) == PREPARED || state_of(rm) == COMMITTED);
        let not_committed = (0..self.rm_count).all(|rm| state_of(rm) != COMMITTED);
        for (rm, rm_state) in self.rm_state[..self.rm_count].iter().enumerate() {
            let mut transition_to = |to: u64| rm_state.set(out.step(to | (rm as u64) << 8, state), to);
            if state_of(rm) == WORKING {
                transition_to(PREPARED);
            }
            if state_of(rm) == PREPARED && can_commit {
                transition_to(COMMITTED);
            }
            if (state_of(rm) == WORKING || state_of(rm) == PREPARED) && not_committed {
                transition_to(ABORTED);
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
        canonicalize_by_sorting([&self.rm_state], state, out);
    }

    fn action(&self, action: Action, _lang: Lang) -> String {
        let rm = indexed_name('r', (action >> 8) as usize);
        match action & 0xff {
            PREPARED => format!("Prepare({rm})"),
            to => format!("Decide({rm}): {}", state_name(to)),
        }
    }

    fn show(&self, state: &[u64], _lang: Lang) -> String {
        let rm_state = format_tuple(self.rm_count, |rm| state_name(self.rm_state[rm].get(state)).into());
        format!("rmState = {rm_state}")
    }
}
