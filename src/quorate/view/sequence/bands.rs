//! Adds the bands that show when a node is the leader, down or paused.

use super::steps::SequenceBuilder;
use super::{ColouredText, LaneMark, MarkKind, NodeStateBand, SequenceColour, StepOrdering};
use crate::model::{NodeId, said};
use crate::sim::{Fault, FaultKind, Record, RecordDetail, RecordKind};
use crate::view::names;

impl SequenceBuilder<'_> {
    /// Starts bands for the nodes that are already leaders, down or paused at the start of the diagram.
    pub(super) fn add_initial_bands(&mut self) {
        let start = self.scope.records.start;
        for node in NodeId::all(self.roles.len()).filter(|_| start > 0) {
            let last = |kinds| self.trace.last_before(start, node, kinds);
            let [role, health] = [
                last(&[RecordKind::Role]),
                last(&[RecordKind::Crash, RecordKind::Pause, RecordKind::Boot, RecordKind::Resume]),
            ];
            let (Some(lane), Some(role)) = (self.lanes.node_lane(node), role) else { continue };
            let health = health.map(|place| &self.trace.records()[place]);
            let health = health.filter(|record| matches!(record.kind, RecordKind::Crash | RecordKind::Pause));
            if let RecordDetail::Role { role, epoch, leads } = self.trace.records()[role].detail() {
                self.roles[node.index()] = Some((role, leads));
                let is_down = health.is_some_and(|record| record.kind == RecordKind::Crash);
                let is_office = self
                    .formatter
                    .spec
                    .roles
                    .get(usize::from(role))
                    .is_some_and(|word| word.is_stable_leader());
                if leads && is_office && !is_down && !self.lanes.has_multiple_nodes(lane) {
                    self.diagram.bands.push(NodeStateBand {
                        lane,
                        from: None,
                        until: None,
                        hue: Some(self.hues.request_hue(node, epoch)),
                    });
                }
            }
            if let Some(health) = health {
                self.stopped_nodes.insert(node);
                if self.lanes.all[lane].nodes.minus(self.stopped_nodes).is_empty() {
                    self.diagram.bands.push(NodeStateBand { lane, from: None, until: None, hue: None });
                    let step = self.push_step(
                        lane,
                        start.min(self.trace.records().len() - 1),
                        StepOrdering::WithinLane,
                    );
                    self.diagram.steps[step].mark = Some(self.fault_mark(health, None));
                    self.diagram.steps[step].event = 0;
                }
            }
        }
    }

    fn fault_mark(&self, record: &Record, fault: Option<usize>) -> LaneMark {
        let lang = self.formatter.lang;
        let is_power_cut = fault
            .and_then(|fault| self.formatter.run.faults().get(fault))
            .is_some_and(|own| own.kind.cuts_power_of(record.node));
        let text = if is_power_cut {
            said!(lang, "no power")
        } else if let RecordDetail::Crash { amnesia } = record.detail() {
            if amnesia { said!(lang, "crashed, disk lost") } else { names::CRASHED.get(lang).to_owned() }
        } else {
            names::PAUSED.get(lang).to_owned()
        };
        LaneMark {
            kind: MarkKind::Fault(fault),
            note: ColouredText { text, colour: SequenceColour::Bad },
            event: 0,
        }
    }

    /// Ends a lane's open leader band if `is_leader` is set, and its open crash or pause band otherwise.
    fn end_band(&mut self, lane: usize, is_leader: bool, step: usize) {
        let is_open = |band: &&mut NodeStateBand| {
            band.lane == lane && band.hue.is_some() == is_leader && band.until.is_none()
        };
        if let Some(band) = self.diagram.bands.iter_mut().rfind(is_open) {
            band.until = Some(step);
        }
    }

    /// Drops the bands that begin after the last step, and ends there those that end after it.
    pub(super) fn clip_bands(&mut self) {
        let (last, bands) = (self.diagram.steps.len().checked_sub(1), &mut self.diagram.bands);
        bands.retain(|band| band.from <= last && (last.is_some() || band.until.is_none()));
        bands.iter_mut().for_each(|band| band.until = band.until.min(last));
    }

    pub(super) fn on_health_change(&mut self, place: usize, record: &Record) {
        let is_active_pause = |fault: &Fault| {
            fault.lasts_at(record.at()) && fault.kind == FaultKind::Pause { node: record.node }
        };
        // A node that restarts during a pause does nothing until that ends.
        if record.kind == RecordKind::Boot
            && self.stopped_nodes.contains(record.node)
            && self.formatter.run.faults().iter().any(is_active_pause)
        {
            return;
        }
        let Some(lane) = self.lanes.node_lane(record.node) else { return };
        let is_stopped =
            |builder: &Self| builder.lanes.all[lane].nodes.minus(builder.stopped_nodes).is_empty();
        let (was_stopped, stops) =
            (is_stopped(self), matches!(record.kind, RecordKind::Crash | RecordKind::Pause));
        let has_changed = if stops {
            self.stopped_nodes.insert(record.node)
        } else {
            self.stopped_nodes.remove(record.node)
        };
        if stops && is_stopped(self) && (has_changed || !self.lanes.has_multiple_nodes(lane)) {
            let step = self.push_step(lane, place, StepOrdering::Global);
            let cause = self.trace.event(self.trace.event_of(place))[0].detail();
            let fault = if let RecordDetail::Fault { which, .. } = cause { Some(which) } else { None };
            self.diagram.steps[step].mark =
                Some(self.fault_mark(record, fault.filter(|_| !self.lanes.has_multiple_nodes(lane))));
            if record.kind == RecordKind::Crash {
                self.end_band(lane, true, step);
            }
            self.diagram.bands.extend((!was_stopped).then_some(NodeStateBand {
                lane,
                from: Some(step),
                until: None,
                hue: None,
            }));
        } else if was_stopped && !stops {
            let step = self.push_step(lane, place, StepOrdering::Global);
            self.end_band(lane, false, step);
            let lang = self.formatter.lang;
            let text = if record.kind == RecordKind::Boot {
                said!(lang, "restarts")
            } else {
                said!(lang, "resumes")
            };
            self.append_note(step, text, SequenceColour::Hue(0));
        }
    }

    /// Returns the first step of the current event in a lane. A new role is recorded last, but holds from there.
    fn first_step_of_event(&self, lane: usize) -> Option<usize> {
        let steps =
            self.diagram.steps.iter().enumerate().rev().take_while(|(_, step)| step.event == self.now.0);
        let first = steps.filter(|(_, step)| step.lane == lane && step.divider.is_none()).last();
        first.map(|(index, _)| index).or(self.find_step(lane, self.now.0))
    }

    pub(super) fn on_role_change(
        &mut self,
        place: usize,
        node: NodeId,
        (role, epoch, leads): (u8, u32, bool),
    ) {
        let before = self.roles[node.index()].replace((role, leads));
        let Some(lane) = self.lanes.node_lane(node).filter(|lane| !self.lanes.has_multiple_nodes(*lane))
        else {
            return;
        };
        let Some(word) = self.formatter.spec.roles.get(usize::from(role)) else { return };
        // Without declared rounds, roles are all that is known about what a node does.
        let is_notable = match self.formatter.spec.rounds.is_empty() {
            true => word.rank > 0 && before != Some((role, leads)),
            false => leads && word.is_stable_leader() && before.is_none_or(|(_, led)| !led),
        };
        let hue = self.hues.request_hue(node, epoch);
        if is_notable && !self.is_folded(place) {
            let step = self.first_step_of_event(lane).unwrap_or_else(|| self.find_or_push_step(lane, place));
            let (role, own) =
                (self.formatter.names.apply(word.name.get(self.formatter.lang)), &self.diagram.steps[step]);
            // The name of the role alone reads as an event only at the end of the round that wins it.
            let is_sudden = leads && (own.incoming_arrows.is_empty() || own.note.is_some());
            let text = if is_sudden { said!(self.formatter.lang, "becomes {role}", role) } else { role };
            self.append_note(step, text, SequenceColour::Hue(hue));
        }
        let is_leading = self
            .diagram
            .bands
            .iter()
            .any(|band| band.lane == lane && band.hue == Some(hue) && band.until.is_none());
        if !leads || !is_leading {
            // A change that has no step of its own takes effect at the next step.
            let step = self.first_step_of_event(lane).unwrap_or(self.diagram.steps.len());
            self.end_band(lane, true, step);
            self.diagram.bands.extend((leads && word.is_stable_leader()).then_some(NodeStateBand {
                lane,
                from: Some(step),
                until: None,
                hue: Some(hue),
            }));
        }
    }
}
