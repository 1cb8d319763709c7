//! The specification of consensus: at first no value is chosen, then one is.
//!
//! The search begins in every state that satisfies the invariant. So it checks that the
//! invariant is inductive.

use super::{AT_MOST_ONE_CHOSEN, CAN_CHOOSE_VALUE, Specification, VALUE_COUNT, format_set, indexed_name};
use crate::explore::constants::Constants;
use crate::explore::symmetry::SymmetryPermutations;
use crate::explore::system::{Action, StateProperty, SuccessorBuffer, Symmetry, System};
use crate::model::Lang;

pub(super) const MODEL: Specification = Specification {
    id: "consensus",
    name: text!("Consensus"),
    summary: text!(
        "At most one value is ever chosen. The search starts from every state that satisfies the invariant."
    ),
    source: "L. Lamport: Consensus.tla with MCConsensus.tla",
    constants: &[VALUE_COUNT],
    quorums: &[],
    symmetry: Some(text!("values")),
    build_system: |constants| Box::new(Consensus::new(constants)),
};

struct Consensus {
    value_count: usize,
    permutations: SymmetryPermutations,
}

impl Consensus {
    fn new(constants: &Constants) -> Self {
        let value_count = constants.get("values") as usize;
        Self { value_count, permutations: SymmetryPermutations::new(value_count, 0, |_| true) }
    }
}

impl System for Consensus {
    fn width(&self) -> usize {
        1
    }

    fn initial(&mut self, out: &mut SuccessorBuffer) {
        out.step(0, &[0]);
        for value in 0..self.value_count {
            out.step(0, &[1 << value]);
        }
    }

    fn successors(&mut self, state: &[u64], out: &mut SuccessorBuffer) {
        if state[0] == 0 {
            for value in 0..self.value_count {
                out.step(value as u64, &[1 << value]);
            }
        }
    }

    fn properties(&self) -> &[StateProperty] {
        const { &[StateProperty::always(&AT_MOST_ONE_CHOSEN), StateProperty::sometimes(&CAN_CHOOSE_VALUE)] }
    }

    fn noted(&mut self, state: &[u64]) -> u32 {
        let chosen = state[0].count_ones();
        u32::from(chosen > 1) | u32::from(chosen > 0) << 1
    }

    fn symmetry(&self) -> Symmetry {
        self.permutations.symmetry()
    }

    fn renamed(&self, which: usize, state: &[u64], out: &mut [u64]) {
        let moved = self.permutations.get(which).0.iter().enumerate();
        out[0] = moved.fold(0, |image, (value, to)| image | (state[0] >> value & 1) << to);
    }

    fn action(&self, action: Action, _lang: Lang) -> String {
        format!("Next: {}", indexed_name('v', action as usize))
    }

    fn show(&self, state: &[u64], _lang: Lang) -> String {
        let chosen = (0..self.value_count).filter(|value| state[0] >> value & 1 == 1);
        format!("chosen = {}", format_set(chosen.map(|value| indexed_name('v', value)).collect()))
    }
}
