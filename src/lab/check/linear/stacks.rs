//! Interns the states of a stack, so that equal contents have the same ID.
//!
//! A state is stored as its top value and the ID of the stack below it, so the cost of a step does not depend on
//! the stack's height.

use super::Datum;
use std::collections::BTreeMap;

/// All stack states seen so far. ID 0 is the empty stack. ID n + 1 refers to entry n, which holds the ID of the
/// stack below and the top value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct StackInterner {
    states: Vec<(u32, Datum)>,
    id_by_state: BTreeMap<(u32, Datum), u32>,
}

impl StackInterner {
    /// Returns the number of distinct non-empty stacks.
    pub(super) fn len(&self) -> usize {
        self.states.len()
    }

    /// Returns the ID of the state after pushing `value` onto `stack`.
    pub(super) fn push(&mut self, stack: u32, value: Datum) -> u32 {
        let next = self.states.len() as u32 + 1;
        let number = *self.id_by_state.entry((stack, value)).or_insert(next);
        if number == next {
            self.states.push((stack, value));
        }
        number
    }

    /// Returns the top value and the ID of the stack below it, or `None` if the stack is empty.
    pub(super) fn pop(&self, stack: u32) -> Option<(Datum, u32)> {
        let (below, value) = *self.states.get((stack as usize).checked_sub(1)?)?;
        Some((value, below))
    }
}
