//! Sets a weight, a threshold, a setting or a time of a fault.

use super::changes::Scope;
use super::fitting::changed;
use super::{Edit, Session};
use crate::model::NodeId;
use crate::scenario::{Parameter, Scenario};

impl Session {
    pub(super) fn set(&mut self, parameter: Parameter, value: u64, gesture: Option<u32>) {
        self.update_duration();
        let value = parameter.clamp(&self.focused().scenario, value);
        let (focus, follows) = (self.focus, self.follows_weights());
        // Where the run is told, the answer takes the narrator's place.
        self.playback.playing &= !self.narrator.reader.answers || self.task.is_some() || self.is_live();
        self.edit_by(Scope::Parameter, gesture, |before, now| {
            if let (Parameter::Weight(node), false) = (parameter, follows) {
                return Edit::Weight(node, value as u8).made(before, focus, now);
            }
            changed(before, Some(focus), false, |scenario| {
                let other = parameter.with(scenario, value).filter(|other| other != scenario);
                other.map(|other| *scenario = other).is_some()
            })
        });
    }

    pub(super) fn unpin(&mut self) {
        let focus = self.focus;
        self.edit_by(Scope::Parameter, None, |before, _| {
            changed(before, Some(focus), false, |scenario| {
                let is_pinned = (0..scenario.thresholds.len()).any(|phase| scenario.is_pinned(phase));
                scenario.unpin();
                is_pinned
            })
        });
    }

    /// Whether thresholds that are not pinned follow the weights. A goal pins them all, as its solution does.
    #[doc(hidden)]
    #[must_use]
    pub fn follows_weights(&self) -> bool {
        self.task.is_none() && self.may_edit("thresholds")
    }

    /// The scenario of the lab with the focus, in which [`Parameter::with`] gives the runs that setting a parameter would.
    #[doc(hidden)]
    #[must_use]
    pub fn to_vary(&self) -> Scenario {
        self.with_pins(&self.focused().scenario)
    }

    /// The nearest value that gives no node another name, role or shard. The controls stop there, unless the solution of the
    /// current goal goes further.
    #[doc(hidden)]
    #[must_use]
    pub fn keeping_roles(&self, parameter: Parameter, value: u64) -> u64 {
        let is_refused =
            matches!(parameter, Parameter::Weight(node) if self.would_recast(node, (value > 0).into()));
        if is_refused { (value == 0).into() } else { value }
    }

    fn would_recast(&self, node: NodeId, weight: u8) -> bool {
        let mut weights = self.focused().scenario.weights.clone();
        weights.get_mut(node.index()).into_iter().for_each(|own| *own = weight);
        let mut affected =
            self.labs().filter(|lab| self.scenario.fork().is_none() || std::ptr::eq(*lab, self.focused()));
        let is_goal = || {
            let solved = self.task.as_ref().and_then(|task| task.scenario.solved(task.goal()?));
            solved.is_some_and(|solved| self.origin().is_recast_by(&solved.weights))
        };
        affected.any(|lab| lab.scenario.is_recast_by(&weights)) && !is_goal()
    }

    /// The conditions of a scenario, with every threshold pinned that does not follow the weights in this session.
    pub(super) fn with_pins(&self, scenario: &Scenario) -> Scenario {
        let mut scenario = scenario.unsaid();
        if !self.follows_weights() && scenario.spec().byzantine.is_none() {
            scenario.pin_all();
        }
        scenario
    }
}
