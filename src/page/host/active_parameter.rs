//! Tracks the parameter that the user is editing. The outcome bar shows the results for its other values.

use super::Host;
use quorate::scenario::Parameter;
use quorate::scenario::Scenario;
use quorate::session::{Command, Edit, GestureId};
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
        self.is_live_parameter(Parameter::Threshold(None))
    }

    /// Returns whether setting a parameter is a live action rather than a what-if.
    pub(crate) fn is_live_parameter(&self, parameter: Parameter) -> bool {
        self.read(|session| session.is_live_parameter(parameter))
    }

    /// Returns the scenario in which a control finds its parameter.
    pub(crate) fn scenario_for(&self, parameter: Parameter) -> Rc<Scenario> {
        self.read(|session| session.scenario_for(parameter))
    }

    /// Returns a parameter's value in the focused run, including edits that are waiting for the editing code to load.
    pub(crate) fn parameter_value(&self, parameter: Parameter) -> Option<u64> {
        let shown = parameter.value(&self.scenario_for(parameter));
        self.inner.deferred_edits.borrow().iter().fold(shown, |value, command| match *command {
            Command::Edit { edit: Edit::Set(own, value), .. } if own == parameter => Some(value),
            Command::Edit { edit: Edit::Adjust(own, by), .. } if own == parameter => {
                value.map(|value| value.saturating_add_signed(by))
            }
            Command::Playback(_)
            | Command::Explain(_)
            | Command::TimeBar(_)
            | Command::Lesson(_)
            | Command::History(_)
            | Command::Open(_)
            | Command::Sandbox(_)
            | Command::Edit { .. } => value,
        })
    }

    /// Sets a parameter. Changes with the same gesture ID are undone together.
    pub(crate) fn set_parameter(&self, parameter: Parameter, value: u64, gesture: Option<GestureId>) {
        self.perform(Command::edit(Edit::Set(parameter, value), gesture));
    }
}
