//! The live actions of the controls beside the diagram: changes of weights, network conditions and writes.

use crate::model::{Key, NodeId, NodeSet, Rule, Span, Time, Value};
use crate::scenario::{CHANGES_MAX, FAULTS_MAX, NetworkCondition, Parameter, Scenario};
use crate::session::changes::EditScope;
use crate::session::{Applied, GestureId, ManualEdit, Rejected, Session, SetupEdit, Speed};
use crate::sim::{Fault, PlannedReconfiguration, RecordFilter, RecordKind};
use crate::status::changes::current_change;
use crate::view::weights_matter;
use std::rc::Rc;

/// Actions that are this close together count as simultaneous. That includes all actions during a pause.
const SIMULTANEOUS: Span = Span::ms(1);
/// How far back one gesture may amend its change. At normal speed, this plays for three seconds.
pub(super) const AMENDED_CHANGE_AGE_MAX: Span = Span::ms(200);
/// A slider's value is dropped from the run if it lasted for less than this, because the pointer was only passing.
const SLIDER_VALUE_DURATION_MIN: Span = Span::ms(50);

impl Session {
    /// Returns whether the votes bar changes weights and thresholds from the playhead on. Written quorum rules, initial
    /// values, the weights of a starting state and those that two runs share can only be changed from the start.
    #[must_use]
    pub fn are_votes_live(&self) -> bool {
        self.are_actions_live()
            && !self.is_state_editor_shown()
            && self.scenario.quorums.is_none()
            && self.second_run.is_none()
            && weights_matter(self.scenario.spec(), self.first_run.layout())
    }

    /// Returns the focused scenario with the weights and thresholds that the votes bar shows. If they are
    /// [live](Self::are_votes_live), these are the ones in force or requested at the playhead.
    #[must_use]
    pub fn scenario_for_votes(&self) -> Rc<Scenario> {
        match self.changed_votes().filter(|_| self.are_votes_live()) {
            Some(votes) => Rc::new(self.scenario.starting_with(votes)),
            None if self.are_votes_live() => Rc::clone(&self.scenario),
            None => Rc::clone(self.focused().scenario()),
        }
    }

    /// Returns the weights and thresholds at the playhead, or `None` if they have not been changed yet.
    fn changed_votes(&self) -> Option<&Rule> {
        Some(&current_change(&self.scenario, self.run(), self.playback.target_time)?.change.rule)
    }

    /// Returns whether a change of weights belongs to the author of an embed that restricts edits.
    #[must_use]
    pub fn is_locked_change(&self, change: &PlannedReconfiguration) -> bool {
        self.editable_fields.is_some() && self.opened_scenario.changes.contains(change)
    }

    /// Sets weights and thresholds from the playhead on. Without any `values`, the thresholds return to their defaults.
    pub(in crate::session) fn change_votes(
        &mut self,
        values: &[(Parameter, u64)],
        gesture: Option<GestureId>,
    ) -> Result<Applied, Rejected> {
        let field = values.first().map_or("thresholds", |(parameter, _)| parameter.json_field());
        if !self.may_edit(field) {
            return Err(Rejected::Locked(field));
        }
        let shown = self.scenario_for_votes();
        let mut wanted = Scenario::clone(&shown);
        if values.is_empty() {
            wanted.reset_thresholds();
        }
        for (parameter, value) in values {
            wanted = parameter.with(&wanted, parameter.clamp(&wanted, *value)).unwrap_or(wanted);
        }
        let (rule, now) = (wanted.votes(), self.playback.target_time);
        if rule == shown.votes() {
            return Ok(Applied::Unchanged);
        }
        let (trace, sends) = (self.run().trace(), RecordFilter::of(&[RecordKind::Send]));
        // A majority follows the weights even if an embed locks the starting thresholds, but only in a change.
        if self.changed_votes().is_none()
            && self.may_edit("thresholds")
            && trace.first(0..trace.after(now), &sends, &mut |_, _| true).is_none()
        {
            return self.try_edit_with(EditScope::FromPlayhead, gesture, |before, _| {
                Some(Scenario { duration: before.duration, ..wanted })
            });
        }
        let amended = self.change_to_amend(gesture);
        let mut changes = self.scenario.changes.clone();
        let amended_at = amended.map(|index| changes.remove(index).at);
        // The changes that this action discards do not count towards the limit.
        changes.retain(|change| change.at <= now || self.is_locked_change(change));
        let earlier = changes.iter().filter(|change| change.at <= now).max_by_key(|change| change.at);
        let is_cancelled =
            amended.is_some() && earlier.map_or(self.scenario.votes(), |change| change.rule.clone()) == rule;
        let applied = self.try_edit_with(EditScope::FromPlayhead, gesture, |before, playhead| {
            let (at, by) = (amended_at.unwrap_or(playhead.at), before.reconfiguration_method());
            changes.extend((!is_cancelled).then_some(PlannedReconfiguration { at, by, rule }));
            (changes.len() <= CHANGES_MAX).then(|| Scenario { changes, ..before.clone() })
        })?;
        if applied != Applied::Unchanged && amended.is_some() {
            self.when_computed(move |session| session.seek_after_amendment(now));
        }
        Ok(applied)
    }

    pub(in crate::session) fn raise_weights(
        &mut self,
        nodes: NodeSet,
        least: u8,
    ) -> Result<Applied, Rejected> {
        let shown = self.scenario_for_votes();
        let raised = |node: NodeId| {
            Some((Parameter::Weight(node), least.max(*shown.weights.get(node.index())?).into()))
        };
        let values = Vec::from_iter(nodes.iter().filter_map(raised));
        if values.is_empty() { Ok(Applied::Unchanged) } else { self.change_votes(&values, None) }
    }

    pub(in crate::session) fn withdraw_change(&mut self, index: usize) -> Result<Applied, Rejected> {
        let focus = self.focused_side;
        self.try_edit_with(EditScope::FromPlayhead, None, |before, _| {
            SetupEdit::RemoveChange(index).applied_to(before, focus)
        })
    }

    /// Returns the index of the change that a new one replaces instead of following it. Besides merging quick steps, this
    /// keeps two requests from being pending together, because Raft could then carry them out in either order.
    fn change_to_amend(&self, gesture: Option<GestureId>) -> Option<usize> {
        let now = self.playback.target_time;
        let current = current_change(&self.scenario, self.run(), now)?;
        let is_recent = now - current.change.at <= self.merging_time(gesture, AMENDED_CHANGE_AGE_MAX);
        ((is_recent || current.is_pending) && !self.is_locked_change(current.change)).then_some(current.index)
    }

    /// Returns how old the result of an edit can be if the next edit replaces it. Within one gesture that is `span`,
    /// lengthened for fast playback.
    pub(super) fn merging_time(&self, gesture: Option<GestureId>, span: Span) -> Span {
        if gesture.is_none() || gesture != self.last_gesture_id || !self.playback.playing {
            return SIMULTANEOUS;
        }
        Span((span.0 as f64 * (self.playback.ratio / Speed::LIVE_RATIO).max(1.0)) as u64)
    }

    /// Puts the playhead back to `now`, because the action lies at the time of the amended change. If the run now has
    /// a violation before then, the playhead goes to that instead, so that it pauses.
    pub(super) fn seek_after_amendment(&mut self, now: Time) {
        let is_new = self.status().is_some_and(|status| status.facts.violation.is_none());
        let violated = self.run().violations().first().filter(|_| is_new).map(|violation| violation.at);
        self.seek(violated.map_or(now, |at| at.min(now)));
    }

    /// Returns whether the votes at the playhead differ from those at the start, and may be moved there.
    #[must_use]
    pub fn can_apply_votes_from_start(&self) -> bool {
        self.is_live()
            && self.are_votes_live()
            && self.changed_votes().is_some_and(|votes| *votes != self.scenario.votes())
            && !self.scenario.changes.iter().any(|change| self.is_locked_change(change))
    }

    /// Starts a what-if in which the votes at the playhead apply from the start. It is compared with the run in which they
    /// were never changed.
    pub(in crate::session) fn apply_votes_from_start(&mut self) -> Result<Applied, Rejected> {
        let (votes, now) = (
            self.changed_votes().filter(|_| self.can_apply_votes_from_start()).cloned(),
            self.playback.target_time,
        );
        let (Some(votes), Some(live)) = (votes, self.live.as_mut()) else { return Ok(Applied::Unchanged) };
        let unchanged = Scenario { changes: Vec::new(), ..Scenario::clone(&self.scenario) };
        live.played_until = now;
        live.scenario_before_edit = Some(Rc::new(live.with_look_ahead(&unchanged)));
        let result =
            self.try_edit_with(EditScope::Parameter, None, |before, _| Some(before.starting_with(&votes)));
        if result.is_err() {
            self.live.iter_mut().for_each(|live| live.scenario_before_edit = None);
        }
        result
    }

    /// Sets the extra delay or the message loss on all links, from the playhead on.
    pub(in crate::session) fn set_network_condition(
        &mut self,
        condition: NetworkCondition,
        value: u64,
        gesture: Option<GestureId>,
    ) -> Result<Applied, Rejected> {
        let value = value.min(condition.max());
        let duration_min = self.merging_time(gesture, SLIDER_VALUE_DURATION_MIN);
        self.edit_focused_side(EditScope::FromPlayhead, gesture, &|scenario, now| {
            let (nodes, is_new) = (scenario.instances(), condition.value_at(scenario, now.at) != value);
            let mut from = now.at;
            scenario.faults.retain_mut(|fault| {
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
            scenario
                .faults
                .extend((value > 0).then(|| Fault::new(condition.fault(value, nodes), from, None)));
            is_new && scenario.faults.len() <= FAULTS_MAX
        })
    }

    /// Returns the edit that sends a write to `node` at the playhead. In a live run, it is the first client's next write,
    /// unless that client would have to reach `node` through another node's links.
    #[must_use]
    pub fn edit_to_write(&self, node: NodeId, key: Key) -> ManualEdit {
        let client = self.scenario.clients.first();
        let is_next = self.are_actions_live()
            && client.is_some_and(|client| !client.local || client.target == Some(node));
        ManualEdit::Write(node, key, is_next.then_some(Value::NEXT))
    }
}
