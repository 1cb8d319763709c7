//! The live actions of the controls beside the diagram: changes of weights, network conditions and writes.

use crate::model::{Key, NodeId, Rule, Span, Value};
use crate::scenario::{CHANGES_MAX, FAULTS_MAX, NetworkCondition, Parameter, Scenario};
use crate::session::changes::EditScope;
use crate::session::reconcile::apply_and_reconcile;
use crate::session::{Edit, Session, Speed};
use crate::sim::{FaultSpec, PlannedReconfiguration, RecordFilter, RecordKind};
use crate::status::changes::{ChangeProgress, latest_change, progress, rule_in_force};
use crate::view::weights_matter;
use std::rc::Rc;

/// Actions that are this close together count as simultaneous. That includes all actions during a pause.
const SIMULTANEOUS: Span = Span::ms(1);
/// How far back one gesture may amend its change of weights. At normal speed, this plays for three seconds.
const AMENDED_CHANGE_AGE_MAX: Span = Span::ms(200);
/// A slider's value is dropped from the run if it lasted for less than this, because the pointer was only passing.
const SLIDER_VALUE_DURATION_MIN: Span = Span::ms(50);

impl Session {
    /// Returns whether the votes bar changes weights and thresholds from the playhead on. Written quorum rules, initial
    /// values and the weights that two runs share can only be changed from the start.
    #[doc(hidden)]
    #[must_use]
    pub fn are_votes_live(&self) -> bool {
        self.are_actions_live()
            && self.scenario.quorums.is_none()
            && self.second_run.is_none()
            && weights_matter(self.scenario.spec(), self.first_run.layout())
    }

    /// Returns the focused scenario with the weights and thresholds that the votes bar shows. If they are
    /// [live](Self::are_votes_live), these are the ones in force or requested at the playhead.
    #[doc(hidden)]
    #[must_use]
    pub fn scenario_for_votes(&self) -> Rc<Scenario> {
        match self.changed_votes().filter(|_| self.are_votes_live()) {
            Some(votes) => Rc::new(self.scenario.starting_with(&votes)),
            None if self.are_votes_live() => Rc::clone(&self.scenario),
            None => Rc::clone(self.focused().scenario()),
        }
    }

    /// Returns the weights and thresholds at the playhead, or `None` if they have not been changed yet.
    fn changed_votes(&self) -> Option<Rule> {
        let (index, change) = latest_change(&self.scenario, self.playback.target_time)?;
        // The cluster may have refused the change, or have carried out an earlier one after it.
        let is_answered = self.change_progress(index) == Some(ChangeProgress::Answered);
        Some(if is_answered { rule_in_force(self.run(), self.frame()) } else { &change.rule }.clone())
    }

    fn change_progress(&self, index: usize) -> Option<ChangeProgress> {
        self.computing().is_none().then(|| progress(self.run(), self.frame(), index))?
    }

    /// Sets weights and thresholds from the playhead on. Without any `values`, the thresholds return to their defaults.
    pub(super) fn change_votes(&mut self, values: &[(Parameter, u64)], gesture: Option<u32>) {
        let field = values.first().map_or("thresholds", |(parameter, _)| parameter.json_field());
        if !self.may_edit(field) {
            self.rejected_field = Some(field);
            return;
        }
        let shown = self.scenario_for_votes();
        let set = |mut scenario: Scenario| {
            if values.is_empty() {
                scenario.reset_thresholds();
            }
            for (parameter, value) in values {
                let value = parameter.clamp(&scenario, *value);
                match (*parameter, self.thresholds_follow_weights()) {
                    (Parameter::Weight(node), false) => _ = scenario.set_weight(node, value as u8),
                    _ => scenario = parameter.with(&scenario, value).unwrap_or(scenario),
                }
            }
            scenario
        };
        let wanted = set(Scenario::clone(&shown));
        if wanted.votes() == shown.votes() {
            return;
        }
        let amended = self.change_to_amend(gesture);
        let (trace, sends) = (self.run().trace(), RecordFilter::of(&[RecordKind::Send]));
        let is_starting = self.changed_votes().is_none()
            && trace.first(0..trace.after(self.frame().at), &sends, &mut |_, _| true).is_none();
        let is_made = self.try_edit_with(EditScope::FromPlayhead, gesture, |before, now| {
            apply_and_reconcile(before, None, false, |scenario| {
                if is_starting {
                    *scenario = Scenario { duration: scenario.duration, ..wanted };
                    return true;
                }
                scenario.changes.retain(|change| change.at <= now.at);
                let at = amended.map_or(now.at, |index| scenario.changes.remove(index).at);
                let earlier = latest_change(scenario, at).map(|(_, change)| change.rule.clone());
                if amended.is_none() || earlier.unwrap_or_else(|| scenario.votes()) != wanted.votes() {
                    let by = scenario.reconfiguration_method();
                    scenario.changes.push(PlannedReconfiguration { at, by, rule: wanted.votes() });
                }
                scenario.changes.len() <= CHANGES_MAX
            })
        });
        if is_made && amended.is_some() {
            self.when_computed(Self::seek_to_skipped_violation);
        }
    }

    /// Returns the index of the change that a new one replaces instead of following it. Besides merging quick steps, this
    /// keeps two requests from waiting for a leader together, because they could then be carried out in either order.
    fn change_to_amend(&self, gesture: Option<u32>) -> Option<usize> {
        let now = self.playback.target_time;
        let (index, change) = latest_change(&self.scenario, now)?;
        let is_same_gesture = gesture.is_some() && gesture == self.last_gesture_id;
        let age_max =
            if is_same_gesture { self.at_playback_speed(AMENDED_CHANGE_AGE_MAX) } else { SIMULTANEOUS };
        let is_unheard = self.change_progress(index) == Some(ChangeProgress::Requested);
        // An earlier change that is no longer planned must not shift the index.
        let is_in_order = self.scenario.changes[..index].iter().all(|earlier| earlier.at <= now);
        (is_in_order && (now - change.at <= age_max || is_unheard)).then_some(index)
    }

    /// Lengthens a span, so that fast playback takes as long to play it as normal playback would.
    fn at_playback_speed(&self, span: Span) -> Span {
        let factor = if self.playback.playing { self.playback.ratio / Speed::LIVE_RATIO } else { 1.0 };
        Span((span.0 as f64 * factor.max(1.0)) as u64)
    }

    /// Goes back to the first violation if an amended change has caused it just before the playhead, so that the run
    /// pauses there.
    fn seek_to_skipped_violation(&mut self) {
        let now = self.frame().at;
        let first = self.run().violations().first().map(|violation| violation.at);
        if let Some(at) =
            first.filter(|at| *at <= now && now - *at <= self.at_playback_speed(AMENDED_CHANGE_AGE_MAX))
            && self.status().is_some_and(|status| status.facts.violation.is_none())
        {
            self.seek(at);
        }
    }

    /// Starts a what-if in which the votes at the playhead apply from the start. It is compared with the run in which they
    /// were never changed.
    pub(super) fn apply_votes_from_start(&mut self) {
        let (Some(votes), now) = (self.changed_votes(), self.playback.target_time) else { return };
        let Some(live) = self.live.as_mut() else { return };
        let unchanged = Scenario { changes: Vec::new(), ..Scenario::clone(&self.scenario) };
        live.played_until = now;
        live.scenario_before_edit = Some(live.scenario_for_comparison(&unchanged));
        self.try_edit_with(EditScope::Parameter, None, |before, _| Some(before.starting_with(&votes)));
    }

    /// Sets the extra delay or the message loss on all links, from the playhead on.
    pub(super) fn set_network_condition(
        &mut self,
        condition: NetworkCondition,
        value: u64,
        gesture: Option<u32>,
    ) {
        let (value, side) = (value.min(condition.max()), self.focused_side);
        let duration_min = self.at_playback_speed(SLIDER_VALUE_DURATION_MIN);
        self.try_edit_with(EditScope::FromPlayhead, gesture, |before, now| {
            apply_and_reconcile(before, Some(side), false, |scenario| {
                let (nodes, is_new) = (scenario.instances(), condition.value_at(scenario, now.at) != value);
                scenario.edit_faults(|faults| {
                    let mut from = now.at;
                    faults.retain_mut(|fault| {
                        if !fault.enabled
                            || !fault.lasts_at(now.at)
                            || condition.value_of(&fault.kind, nodes).is_none()
                        {
                            return true;
                        }
                        let is_passing = now.at - fault.from < duration_min;
                        // The new value takes the place of a passing one, so that the network has no gap without either.
                        from = if is_passing { from.min(fault.from) } else { from };
                        fault.until = Some(now.at);
                        !is_passing
                    });
                    faults.extend(
                        (value > 0).then(|| FaultSpec::new(condition.fault(value, nodes), from, None)),
                    );
                });
                is_new && scenario.faults.len() <= FAULTS_MAX
            })
        });
    }

    /// Returns the edit that sends a write to `node` at the playhead. In a live run, it is the first client's next write,
    /// unless that client would have to reach `node` through another node's links.
    #[doc(hidden)]
    #[must_use]
    pub fn edit_to_write(&self, node: NodeId, key: Key) -> Edit {
        let client = self.scenario.clients.first().filter(|client| client.key == key);
        let is_next = self.are_actions_live()
            && client.is_some_and(|client| !client.local || client.target == Some(node));
        Edit::Write(node, key, is_next.then_some(Value::NEXT))
    }
}
