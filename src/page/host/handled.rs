//! Tracks the parameter that the user is editing. The outcome bar shows the results for its other values.

use super::Host;
use quorate::scenario::Parameter;
use quorate::session::Intent;
use quorate::sweep::OutcomeRange;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

#[derive(Default)]
pub(crate) struct Handled {
    pub(crate) parameter: Cell<Option<Parameter>>,
    /// Whether the parameter is being dragged.
    pub(crate) is_dragged: Cell<bool>,
    /// The parameter that the outcome bar shows, and the ranges of its values that share an outcome, once they are
    /// computed.
    pub(crate) ranges: RefCell<Option<(Parameter, Rc<[OutcomeRange]>)>>,
}

impl Host {
    pub(crate) fn handled(&self) -> &Handled {
        &self.inner.handled
    }

    /// Returns the ranges of a parameter's values that lead to the same outcome, if the outcome bar has computed them.
    pub(crate) fn ranges(&self, parameter: Parameter) -> Option<Rc<[OutcomeRange]>> {
        self.handled()
            .ranges
            .borrow()
            .as_ref()
            .filter(|(own, _)| *own == parameter)
            .map(|(_, ranges)| Rc::clone(ranges))
    }

    /// Records that a parameter has the focus or is being dragged.
    pub(crate) fn handle(&self, parameter: Parameter, is_dragged: bool) {
        self.handled().parameter.set(Some(parameter));
        self.handled().is_dragged.set(is_dragged);
        self.fetch_rest();
        self.refresh();
    }

    /// Returns a parameter's value in the focused run, including edits that are waiting for the editing code to load.
    pub(crate) fn value(&self, parameter: Parameter) -> Option<u64> {
        let waiting = self.inner.later.borrow().iter().rev().find_map(|intent| {
            if let Intent::Set { parameter: own, value, .. } = intent
                && *own == parameter
            {
                Some(*value)
            } else {
                None
            }
        });
        waiting.or_else(|| self.read(|session| parameter.value(session.focused().scenario())))
    }

    /// Sets a parameter. Changes with the same gesture ID are undone together.
    pub(crate) fn set(&self, parameter: Parameter, value: u64, gesture: Option<u32>) {
        self.perform(Intent::Set { parameter, value, gesture });
    }
}
