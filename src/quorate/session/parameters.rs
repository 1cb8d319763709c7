//! Sets a scenario parameter: a weight, a threshold, a setting or a fault time.

use super::changes::EditScope;
use super::reconcile::apply_and_reconcile;
use super::{Edit, Session};
use crate::model::NodeId;
use crate::scenario::{Parameter, Scenario};

impl Session {
    pub(super) fn set_parameter(&mut self, parameter: Parameter, value: u64, gesture: Option<u32>) {
        self.update_duration();
        let value = parameter.clamp(&self.focused().scenario, value);
        let (focus, follows) = (self.focused_side, self.thresholds_follow_weights());
        // Pause a narrated run, so that the comparison's headline can replace the caption.
        self.playback.playing &=
            !self.narrator.reader.answers || self.active_goal.is_some() || self.is_live();
        self.try_edit_with(EditScope::Parameter, gesture, |before, now| {
            if let (Parameter::Weight(node), false) = (parameter, follows) {
                return Edit::Weight(node, value as u8).applied_to(before, focus, now);
            }
            apply_and_reconcile(before, Some(focus), false, |scenario| {
                let other = parameter.with(scenario, value).filter(|other| other != scenario);
                other.map(|other| *scenario = other).is_some()
            })
        });
    }

    pub(super) fn unpin_thresholds(&mut self) {
        let focus = self.focused_side;
        self.try_edit_with(EditScope::Parameter, None, |before, _| {
            apply_and_reconcile(before, Some(focus), false, |scenario| {
                let is_pinned =
                    (0..scenario.thresholds.len()).any(|phase| scenario.is_threshold_pinned(phase));
                scenario.reset_thresholds();
                is_pinned
            })
        });
    }

    /// Returns whether unpinned thresholds are recomputed when weights change. During a goal all thresholds are
    /// pinned, as they are in its solution.
    #[doc(hidden)]
    #[must_use]
    pub fn thresholds_follow_weights(&self) -> bool {
        self.active_goal.is_none() && self.may_edit("thresholds")
    }

    /// Returns the focused scenario, prepared so that [`Parameter::with`] produces the same runs as setting the
    /// parameter in this session.
    #[doc(hidden)]
    #[must_use]
    pub fn scenario_for_sweep(&self) -> Scenario {
        self.with_pinned_thresholds(&self.focused().scenario)
    }

    /// Returns the value nearest to `value` that does not change any node's name, role or shard. This limit does
    /// not apply if the current goal's solution makes such a change.
    #[doc(hidden)]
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
