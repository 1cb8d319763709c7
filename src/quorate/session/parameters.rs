//! Sets a scenario parameter: a weight, a threshold, a setting or a fault time.

use super::changes::EditScope;
use super::{Applied, GestureId, Rejected, Session};
use crate::model::NodeId;
use crate::scenario::{Parameter, Scenario};
use std::rc::Rc;

impl Session {
    /// Returns whether setting a parameter is a live action rather than a what-if. In the Details view, where the reader
    /// cannot answer, it never is.
    #[must_use]
    pub fn is_live_parameter(&self, parameter: Parameter) -> bool {
        matches!(parameter, Parameter::Weight(_) | Parameter::Threshold(_))
            && self.narrator.reader.answers
            && self.are_votes_live()
    }

    /// Returns the scenario that has the displayed value of a parameter.
    #[must_use]
    pub fn scenario_for(&self, parameter: Parameter) -> Rc<Scenario> {
        match self.is_live_parameter(parameter) {
            true => self.scenario_for_votes(),
            false => Rc::clone(self.focused().scenario()),
        }
    }

    pub(super) fn adjust_parameter(
        &mut self,
        parameter: Parameter,
        by: i64,
        gesture: Option<GestureId>,
    ) -> Result<Applied, Rejected> {
        let Some(value) = parameter.value(&self.scenario_for(parameter)) else {
            return Ok(Applied::Unchanged);
        };
        // Quick presses make one live change. In a what-if, each press has an answer of its own.
        let gesture = gesture.filter(|_| self.is_live_parameter(parameter));
        self.set_parameter(parameter, value.saturating_add_signed(by), gesture)
    }

    pub(super) fn set_parameter(
        &mut self,
        parameter: Parameter,
        requested: u64,
        gesture: Option<GestureId>,
    ) -> Result<Applied, Rejected> {
        let value = self.clamp_to_preserve_roles(parameter, requested);
        let applied = match self.is_live_parameter(parameter) {
            true => self.change_votes(&[(parameter, value)], gesture)?,
            false => self.set_for_whole_run(parameter, value, gesture)?,
        };
        if let (Parameter::Weight(node), true) = (parameter, value != requested) {
            return Ok(Applied::KeptRole { node, is_voter: value > 0 });
        }
        Ok(applied)
    }

    /// Sets a parameter as a what-if.
    pub(super) fn set_for_whole_run(
        &mut self,
        parameter: Parameter,
        value: u64,
        gesture: Option<GestureId>,
    ) -> Result<Applied, Rejected> {
        self.update_duration();
        let value = parameter.clamp(&self.focused().scenario, value);
        let follows = self.thresholds_follow_weights();
        // Pause a narrated run, so that the comparison's headline can replace the caption.
        self.playback.playing &=
            !self.narrator.reader.answers || self.active_goal.is_some() || self.is_live();
        self.edit_focused_side(EditScope::Parameter, gesture, &|scenario, _| {
            if let (Parameter::Weight(node), false) = (parameter, follows) {
                return scenario.set_weight(node, value as u8);
            }
            let other = parameter.with(scenario, value).filter(|other| other != scenario);
            other.map(|other| *scenario = other).is_some()
        })
    }

    pub(super) fn reset_thresholds(&mut self) -> Result<Applied, Rejected> {
        if self.is_live_parameter(Parameter::Threshold(None)) {
            return self.change_votes(&[], None);
        }
        self.edit_focused_side(EditScope::Parameter, None, &|scenario, _| {
            let is_pinned = (0..scenario.thresholds.len()).any(|phase| scenario.is_threshold_pinned(phase));
            scenario.reset_thresholds();
            is_pinned
        })
    }

    /// Returns whether unpinned thresholds are recomputed when weights change. During a goal they behave as they do
    /// in its solution.
    #[must_use]
    pub fn thresholds_follow_weights(&self) -> bool {
        match &self.active_goal {
            Some(task) => task.goal().is_some_and(|goal| goal.recomputes_thresholds(&self.scenario)),
            None => self.may_edit("thresholds"),
        }
    }

    /// Returns the focused scenario, prepared so that [`Parameter::with`] produces the same runs as setting the
    /// parameter in this session.
    #[must_use]
    pub fn scenario_for_sweep(&self) -> Scenario {
        self.with_pinned_thresholds(&self.focused().scenario)
    }

    /// Returns the value nearest to `value` that does not change any node's name, role or shard. This limit does
    /// not apply if the current goal's solution makes such a change.
    #[must_use]
    pub fn clamp_to_preserve_roles(&self, parameter: Parameter, value: u64) -> u64 {
        let is_refused =
            matches!(parameter, Parameter::Weight(node) if self.would_change_roles(node, (value > 0).into()));
        if is_refused { (value == 0).into() } else { value }
    }

    fn would_change_roles(&self, node: NodeId, weight: u8) -> bool {
        let mut weights = self.focused().scenario.weights.clone();
        weights.get_mut(node.index()).into_iter().for_each(|own| *own = weight);
        let mut affected = self
            .displayed_runs()
            .filter(|lab| self.scenario.fork().is_none() || std::ptr::eq(*lab, self.focused()));
        let is_goal = || {
            let solved = self.active_goal.as_ref().and_then(|task| task.scenario.solved(task.goal()?));
            solved.is_some_and(|solved| self.origin().weights_change_roles(&solved.weights))
        };
        affected.any(|lab| lab.scenario.weights_change_roles(&weights)) && !is_goal()
    }

    /// Returns the scenario without its text. Thresholds that do not follow the weights in this session are pinned.
    pub(super) fn with_pinned_thresholds(&self, scenario: &Scenario) -> Scenario {
        let mut scenario = scenario.without_annotations();
        if !self.thresholds_follow_weights() && scenario.spec().byzantine.is_none() {
            scenario.pin_all_thresholds();
        }
        scenario
    }
}
