//! Injects faults into the running cluster: crashes, clean shutdowns, restarts, pauses and partitions.
//!
//! A clean shutdown takes time. Meanwhile, the node still exchanges messages with its peers, but receives no new
//! client requests, and its restart is postponed.

use super::{Event, Router};
use crate::cli::Failure;
use crate::cli::exec::node::Node;
use crate::model::NodeId;
use crate::sim::{FaultType, Shutdown};

impl Router<'_> {
    pub(super) fn schedule_faults(&mut self) {
        for (index, fault) in (0..).zip(self.conditions.plan.fault_specs()) {
            for (at, opens) in [(Some(fault.from), true), (fault.until, false)] {
                if let Some(at) = at.filter(|at| *at < self.conditions.end) {
                    self.faults_ahead += 1;
                    self.schedule(at, Event::Fault { index, opens });
                }
            }
        }
    }

    pub(super) fn launch(&mut self, id: NodeId) -> Result<(), Failure> {
        self.nodes.insert(id, Node::new(self.launcher.launch(id)?, id, self.conditions.roster));
        Ok(())
    }

    pub(super) fn on_fault(&mut self, index: u16, opens: bool) -> Result<(), Failure> {
        self.faults_ahead -= 1;
        self.faults_begun += usize::from(opens);
        let before = self.network.sides();
        self.network.turn(index, opens);
        let sides = self.network.sides();
        if sides != before {
            self.recorder.partition(self.now(), &sides);
        }
        let fault = &self.network.faults[usize::from(index)];
        if opens && let FaultType::Crash { node: id, amnesia, shutdown } = fault.kind {
            // As in the simulator, a paused node cannot shut down.
            match self.nodes.get_mut(&id).filter(|node| shutdown == Shutdown::Clean && !node.is_paused) {
                Some(node) => node.shut_down(amnesia),
                None => self.kill(id, amnesia)?,
            }
        }
        self.follow_faults()
    }

    /// Removes the nodes whose clean shutdown has completed, and kills those that have exceeded the grace period.
    pub(super) fn finish_shutdowns(&mut self) -> Result<(), Failure> {
        for id in self.conditions.roster.ids() {
            let Some(node) = self.nodes.get_mut(&id) else { continue };
            let has_stopped = node.has_stopped();
            if has_stopped || node.is_overdue() {
                self.overdue.extend((!has_stopped).then_some(id));
                self.kill(id, false)?;
                self.follow_faults()?;
            }
        }
        Ok(())
    }

    /// Returns whether no fault is active and no node is still shutting down.
    pub(super) fn is_calm(&self) -> bool {
        self.network.is_calm() && !self.nodes.values().any(Node::is_stopping)
    }

    fn kill(&mut self, id: NodeId, mut amnesia: bool) -> Result<(), Failure> {
        if let Some(node) = self.nodes.remove(&id) {
            amnesia |= node.shutdown.is_some_and(|shutdown| shutdown.amnesia);
            drop(node.process);
            self.recorder.health(self.now(), "crash", id);
        }
        if amnesia { self.launcher.disks.wipe(&self.conditions.roster.name(id)) } else { Ok(()) }
    }

    /// Restarts, pauses and resumes nodes to match the active faults.
    fn follow_faults(&mut self) -> Result<(), Failure> {
        for id in self.conditions.roster.ids() {
            self.maybe_restart(id)?;
            self.maybe_pause_or_resume(id);
        }
        self.nodes.values_mut().for_each(Node::excuse);
        Ok(())
    }

    fn maybe_restart(&mut self, id: NodeId) -> Result<(), Failure> {
        let is_down = self.network.weather.is_crashed(id);
        if !is_down && !self.nodes.contains_key(&id) {
            self.recorder.health(self.now(), "restart", id);
            self.launch(id)?;
        }
        Ok(())
    }

    fn maybe_pause_or_resume(&mut self, id: NodeId) {
        let is_paused = self.network.weather.is_paused(id);
        if let Some(node) =
            self.nodes.get_mut(&id).filter(|node| node.is_paused != is_paused && !node.is_stopping())
        {
            node.is_paused = is_paused;
            node.process.group.set_paused(is_paused);
            self.recorder.health(self.now(), if is_paused { "pause" } else { "resume" }, id);
        }
    }
}
