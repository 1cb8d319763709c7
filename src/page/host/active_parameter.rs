//! Tracks the parameter that the user is editing. The outcome bar shows the results for its other values.

use super::Host;
use quorate::scenario::Parameter;
use quorate::scenario::Scenario;
use quorate::session::{Intent, LiveIntent, Session};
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

    /// Returns whether weights and thresholds change from the playhead on. In the Details view, they never do.
    pub(crate) fn are_votes_live(&self) -> bool {
        self.is_narrated() && self.read(Session::are_votes_live)
    }

    /// Returns whether setting a parameter is a live action rather than a what-if.
    pub(crate) fn is_live_parameter(&self, parameter: Parameter) -> bool {
        matches!(parameter, Parameter::Weight(_) | Parameter::Threshold(_)) && self.are_votes_live()
    }

    /// Returns the scenario in which a control finds its parameter.
    pub(crate) fn scenario_for(&self, parameter: Parameter) -> Rc<Scenario> {
        match self.is_live_parameter(parameter) {
            true => self.read(Session::scenario_for_votes),
            false => self.read(|session| Rc::clone(session.focused().scenario())),
        }
    }

    /// Returns a parameter's value in the focused run, including edits that are waiting for the editing code to load.
    pub(crate) fn parameter_value(&self, parameter: Parameter) -> Option<u64> {
        let waiting = self.inner.deferred_edits.borrow().iter().rev().find_map(|intent| {
            let (own, value) = if let Intent::Set { parameter, value, .. } = intent {
                (*parameter, *value)
            } else if let Intent::Live(LiveIntent::ChangeVotes(values, _)) = intent {
                *values.first()?
            } else {
                return None;
            };
            (own == parameter).then_some(value)
        });
        waiting.or_else(|| parameter.value(&self.scenario_for(parameter)))
    }

    /// Sets a parameter. Changes with the same gesture ID are undone together.
    pub(crate) fn set_parameter(&self, parameter: Parameter, value: u64, gesture: Option<u32>) {
        self.perform(match self.is_live_parameter(parameter) {
            true => Intent::Live(LiveIntent::ChangeVotes(vec![(parameter, value)], gesture)),
            false => Intent::Set { parameter, value, gesture },
        });
    }
}
