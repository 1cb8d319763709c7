//! The parameter that a person has taken hold of. The strip shows what its other values would do.

use super::Host;
use quorate::scenario::Parameter;
use quorate::session::Intent;
use quorate::sweep::OutcomeRange;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

#[derive(Default)]
pub(crate) struct Handled {
    pub(crate) parameter: Cell<Option<Parameter>>,
    /// Whether a pointer holds it.
    pub(crate) is_dragged: Cell<bool>,
    /// The parameter of the strip and its ranges, once they are known.
    pub(crate) ranges: RefCell<Option<(Parameter, Rc<[OutcomeRange]>)>>,
}

impl Host {
    pub(crate) fn handled(&self) -> &Handled {
        &self.inner.handled
    }

    /// The ranges of a parameter, if the strip has them.
    pub(crate) fn ranges(&self, parameter: Parameter) -> Option<Rc<[OutcomeRange]>> {
        self.handled()
            .ranges
            .borrow()
            .as_ref()
            .filter(|(own, _)| *own == parameter)
            .map(|(_, ranges)| Rc::clone(ranges))
    }

    /// Notes that a parameter has the focus, or is dragged.
    pub(crate) fn handle(&self, parameter: Parameter, is_dragged: bool) {
        self.handled().parameter.set(Some(parameter));
        self.handled().is_dragged.set(is_dragged);
        self.fetch_rest();
        self.refresh();
    }

    /// The value of a parameter in the lab with the focus, after the changes that wait for the rest of the page.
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

    /// Sets a parameter. Changes with the same gesture number are undone together.
    pub(crate) fn set(&self, parameter: Parameter, value: u64, gesture: Option<u32>) {
        self.perform(Intent::Set { parameter, value, gesture });
    }
}
