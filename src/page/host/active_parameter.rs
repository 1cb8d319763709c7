//! Tracks the parameter that the user is editing. The outcome bar shows the results for its other values.

use super::Host;
use quorate::scenario::Parameter;
use quorate::session::Intent;
use quorate::sweep::OutcomeRange;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

#[derive(Default)]
pub(crate) struct ActiveParameter {
    pub(crate) parameter: Cell<Option<Parameter>>,
    /// Whether the parameter is being dragged.
    pub(crate) is_dragged: Cell<bool>,
    /// The parameter that the outcome bar shows, and the ranges of its values that share an outcome, once they are
    /// computed.
    pub(crate) outcome_ranges: RefCell<Option<(Parameter, Rc<[OutcomeRange]>)>>,
}

impl Host {
    pub(crate) fn active_parameter(&self) -> &ActiveParameter {
        &self.inner.active_parameter
    }

    /// Returns the ranges of a parameter's values that lead to the same outcome, if the outcome bar has computed them.
    pub(crate) fn outcome_ranges(&self, parameter: Parameter) -> Option<Rc<[OutcomeRange]>> {
        self.active_parameter()
            .outcome_ranges
            .borrow()
            .as_ref()
            .filter(|(own, _)| *own == parameter)
            .map(|(_, ranges)| Rc::clone(ranges))
    }

    /// Records that a parameter has the focus or is being dragged.
    pub(crate) fn set_active_parameter(&self, parameter: Parameter, is_dragged: bool) {
        self.active_parameter().parameter.set(Some(parameter));
        self.active_parameter().is_dragged.set(is_dragged);
        self.load_editing_code();
        self.refresh();
    }

    /// Returns a parameter's value in the focused run, including edits that are waiting for the editing code to load.
    pub(crate) fn parameter_value(&self, parameter: Parameter) -> Option<u64> {
        let waiting = self.inner.deferred_edits.borrow().iter().rev().find_map(|intent| {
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
    pub(crate) fn set_parameter(&self, parameter: Parameter, value: u64, gesture: Option<u32>) {
        self.perform(Intent::Set { parameter, value, gesture });
    }
}
