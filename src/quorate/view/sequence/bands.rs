//! Adds the bands that show when a node is the leader, down or paused.

use super::steps::Builder;
use super::{Band, Colour, Mark, MarkKind, Note, Order};
use crate::model::{NodeId, said};
use crate::sim::{Detail, FaultSpec, FaultType, Kind, Record, Sieve};
use crate::view::names;

impl Builder<'_> {
    /// Starts bands for the nodes that are already leaders, down or paused at the start of the diagram.
    pub(super) fn begin_bands(&mut self) {
        let start = self.scope.records.start;
        for node in NodeId::all(self.roles.len()).filter(|_| start > 0) {
            let last = |kinds| self.trace.last(0..start, &Sieve::of(kinds).at(node), &mut |_, _| true);
            let [role, health] =
                [last(&[Kind::Role]), last(&[Kind::Crash, Kind::Pause, Kind::Boot, Kind::Resume])];
            let (Some(lane), Some(role)) = (self.lanes.of_node(node), role) else { continue };
            let health =
                health.filter(|place| matches!(self.trace.records()[*place].kind, Kind::Crash | Kind::Pause));
            if let Detail::Role { role, epoch, leads } = self.trace.records()[role].detail() {
                self.roles[node.index()] = Some((role, leads));
                let is_down = health.is_some_and(|place| self.trace.records()[place].kind == Kind::Crash);
                let is_office =
                    self.words.spec.roles.get(usize::from(role)).is_some_and(|word| word.is_office());
                if leads && is_office && !is_down && !self.lanes.is_merged(lane) {
                    self.out.bands.push(Band {
                        lane,
                        from: None,
                        until: None,
                        hue: Some(self.hues.of(node, epoch)),
                    });
                }
            }
            if let Some(health) = health {
                self.stopped.insert(node);
                if self.lanes.all[lane].nodes.minus(self.stopped).is_empty() {
                    self.out.bands.push(Band { lane, from: None, until: None, hue: None });
                    let step = self.push(lane, start.min(self.trace.records().len() - 1), Order::Lane);
                    self.out.steps[step].mark = Some(self.fault_mark(&self.trace.records()[health], None));
                    self.out.steps[step].event = 0;
                }
            }
        }
    }

    fn fault_mark(&self, record: &Record, fault: Option<usize>) -> Mark {
        let lang = self.words.lang;
        let is_power_cut = fault
            .and_then(|fault| self.words.run.faults().get(fault))
            .is_some_and(|own| own.kind.cuts_power_of(record.node));
        let text = if is_power_cut {
            said!(lang, "no power")
        } else if let Detail::Crash { amnesia } = record.detail() {
            if amnesia { said!(lang, "crashed, disk lost") } else { names::CRASHED.get(lang).to_owned() }
        } else {
            names::PAUSED.get(lang).to_owned()
        };
        Mark { kind: MarkKind::Fault(fault), note: Note { text, colour: Colour::Bad }, event: 0 }
    }

    /// Ends a lane's open leader band if `is_leader` is set, and its open crash or pause band otherwise.
    fn end_band(&mut self, lane: usize, is_leader: bool, step: Option<usize>) {
        let is_open =
            |band: &&mut Band| band.lane == lane && band.hue.is_some() == is_leader && band.until.is_none();
        let Some(place) = self.out.bands.iter_mut().rposition(|band| is_open(&band)) else { return };
        match step {
            Some(_) => self.out.bands[place].until = step,
            None => _ = self.out.bands.remove(place),
        }
    }

    pub(super) fn on_health(&mut self, place: usize, record: &Record) {
        let holds = |fault: &FaultSpec| {
            let is_now = fault.from <= record.at() && fault.until.is_none_or(|until| record.at() < until);
            is_now && fault.kind == FaultType::Pause { node: record.node }
        };
        // A node that restarts during a pause does nothing until that ends.
        if record.kind == Kind::Boot
            && self.stopped.contains(record.node)
            && self.words.run.faults().iter().any(holds)
        {
            return;
        }
        let Some(lane) = self.lanes.of_node(record.node) else { return };
        let is_stopped = |builder: &Self| builder.lanes.all[lane].nodes.minus(builder.stopped).is_empty();
        let (was_stopped, stops) = (is_stopped(self), matches!(record.kind, Kind::Crash | Kind::Pause));
        let has_changed =
            if stops { self.stopped.insert(record.node) } else { self.stopped.remove(record.node) };
        if stops && is_stopped(self) && (has_changed || !self.lanes.is_merged(lane)) {
            let step = self.push(lane, place, Order::All);
            let cause = self.trace.event(self.trace.event_of(place))[0].detail();
            let fault = if let Detail::Fault { which, .. } = cause { Some(which) } else { None };
            self.out.steps[step].mark =
                Some(self.fault_mark(record, fault.filter(|_| !self.lanes.is_merged(lane))));
            if record.kind == Kind::Crash {
                self.end_band(lane, true, Some(step));
            }
            self.out.bands.extend((!was_stopped).then_some(Band {
                lane,
                from: Some(step),
                until: None,
                hue: None,
            }));
        } else if was_stopped && !stops {
            let step = self.push(lane, place, Order::All);
            self.end_band(lane, false, Some(step));
            let lang = self.words.lang;
            let text =
                if record.kind == Kind::Boot { said!(lang, "restarts") } else { said!(lang, "resumes") };
            self.note(step, text, Colour::Hue(0));
        }
    }

    pub(super) fn on_role(&mut self, place: usize, node: NodeId, (role, epoch, leads): (u8, u32, bool)) {
        let before = self.roles[node.index()].replace((role, leads));
        let Some(lane) = self.lanes.of_node(node).filter(|lane| !self.lanes.is_merged(*lane)) else { return };
        let Some(word) = self.words.spec.roles.get(usize::from(role)) else { return };
        // Without declared rounds, roles are all that is known about what a node does.
        let is_news = match self.words.spec.rounds.is_empty() {
            true => word.rank > 0 && before != Some((role, leads)),
            false => leads && word.is_office() && before.is_none_or(|(_, led)| !led),
        };
        let hue = self.hues.of(node, epoch);
        if is_news && !self.is_folded(place) {
            let step = self.step(lane, place);
            self.note(step, self.words.names.apply(word.name.get(self.words.lang)), Colour::Hue(hue));
        }
        let is_leading = self
            .out
            .bands
            .iter()
            .any(|band| band.lane == lane && band.hue == Some(hue) && band.until.is_none());
        if !leads || !is_leading {
            let step = self.step_of(lane, self.trace.event_of(place)).or(self.out.steps.len().checked_sub(1));
            self.end_band(lane, true, step);
            self.out.bands.extend((leads && word.is_office()).then_some(Band {
                lane,
                from: step,
                until: None,
                hue: Some(hue),
            }));
        }
    }
}
