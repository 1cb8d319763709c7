//! Kills, restarts, pauses and partitions.

use super::{Event, Router};
use crate::cli::Failure;
use crate::cli::exec::node::Node;
use crate::model::NodeId;
use crate::sim::FaultKind;

impl Router<'_> {
    pub(super) fn schedule_faults(&mut self) {
        for (index, fault) in (0..).zip(&self.conditions.plan.faults) {
            for (at, opens) in [(Some(fault.from), true), (fault.until, false)] {
                if let Some(at) = at.filter(|at| *at < self.conditions.end) {
                    self.faults_ahead += 1;
                    self.schedule(at, Event::Fault { index, opens });
                }
            }
        }
    }

    pub(super) fn launch(&mut self, id: NodeId) -> Result<(), Failure> {
        self.nodes.insert(id, Node::new(self.launcher.launch(id)?, id, self.conditions.nodes));
        Ok(())
    }

    pub(super) fn on_fault(&mut self, index: u16, opens: bool) -> Result<(), Failure> {
        self.faults_ahead -= 1;
        let before = self.network.sides();
        self.network.turn(index, opens);
        let sides = self.network.sides();
        if sides != before {
            self.recorder.partition(self.now(), &sides);
        }
        for id in NodeId::all(self.conditions.nodes) {
            self.maybe_crash_or_restart(id)?;
            self.maybe_pause_or_resume(id);
        }
        self.nodes.values_mut().for_each(Node::excuse);
        if let FaultKind::Crash { node, amnesia: true } = self.conditions.plan.faults[usize::from(index)].kind
            && opens
        {
            self.launcher.disks.wipe(node)?;
        }
        Ok(())
    }

    fn maybe_crash_or_restart(&mut self, id: NodeId) -> Result<(), Failure> {
        let is_down = self.network.weather.holds(&self.conditions.plan.faults, id, true);
        if is_down && self.nodes.remove(&id).is_some() {
            self.recorder.health(self.now(), "crash", id);
        } else if !is_down && !self.nodes.contains_key(&id) {
            self.recorder.health(self.now(), "restart", id);
            self.launch(id)?;
        }
        Ok(())
    }

    fn maybe_pause_or_resume(&mut self, id: NodeId) {
        let is_paused = self.network.weather.holds(&self.conditions.plan.faults, id, false);
        if let Some(node) = self.nodes.get_mut(&id).filter(|node| node.is_paused != is_paused) {
            node.is_paused = is_paused;
            node.process.group.set_paused(is_paused);
            self.recorder.health(self.now(), if is_paused { "pause" } else { "resume" }, id);
        }
    }
}
