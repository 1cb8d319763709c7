//! Injects faults into the running cluster: crashes, clean shutdowns, restarts, pauses and partitions.
//!
//! A clean shutdown takes time. Meanwhile, the node still exchanges messages with its peers, but receives no new
//! client requests, and its restart is postponed.

use super::{Router, RouterEvent};
use crate::cli::CliError;
use crate::cli::exec::node::RunningNode;
use crate::model::NodeId;
use crate::sim::{FaultKind, Shutdown};

impl Router<'_> {
    pub(super) fn schedule_faults(&mut self) {
        for (index, fault) in (0..).zip(self.config.plan.faults.clone()) {
            for (at, is_start) in [(Some(fault.from), true), (fault.until, false)] {
                if let Some(at) = at.filter(|at| *at < self.config.end) {
                    self.pending_fault_events += 1;
                    self.schedule(at, RouterEvent::Fault { index, is_start });
                }
            }
        }
    }

    pub(super) fn launch(&mut self, id: NodeId) -> Result<(), CliError> {
        self.nodes.insert(id, RunningNode::new(self.launcher.launch(id)?, id, self.config.roster));
        Ok(())
    }

    pub(super) fn on_fault(&mut self, index: u16, is_start: bool) -> Result<(), CliError> {
        self.pending_fault_events -= 1;
        self.faults_begun += usize::from(is_start);
        let before = self.network.partition_groups();
        self.network.set_fault_active(index, is_start);
        let sides = self.network.partition_groups();
        if sides != before {
            self.recorder.record_partition(self.now(), &sides);
        }
        let fault = &self.network.faults[usize::from(index)];
        if is_start && let FaultKind::Crash { node: id, amnesia, shutdown } = fault.kind {
            // As in the simulator, a paused node cannot shut down.
            match self.nodes.get_mut(&id).filter(|node| shutdown == Shutdown::Clean && !node.is_paused) {
                Some(node) => node.shut_down(amnesia),
                None => self.kill(id, amnesia)?,
            }
        }
        self.apply_active_faults()
    }

    /// Removes the nodes whose clean shutdown has completed, and kills those that have exceeded the grace period.
    pub(super) fn finish_shutdowns(&mut self) -> Result<(), CliError> {
        for id in self.config.roster.ids() {
            let Some(node) = self.nodes.get_mut(&id) else { continue };
            let has_stopped = node.has_stopped();
            if has_stopped || node.is_shutdown_overdue() {
                self.force_killed_nodes.extend((!has_stopped).then_some(id));
                self.kill(id, false)?;
                self.apply_active_faults()?;
            }
        }
        Ok(())
    }

    /// Returns whether no fault is active and no node is still shutting down.
    pub(super) fn is_fault_free(&self) -> bool {
        self.network.is_fault_free() && !self.nodes.values().any(RunningNode::is_stopping)
    }

    fn kill(&mut self, id: NodeId, mut amnesia: bool) -> Result<(), CliError> {
        if let Some(node) = self.nodes.remove(&id) {
            amnesia |= node.shutdown.is_some_and(|shutdown| shutdown.wipes_disk);
            drop(node.process);
            self.recorder.record_node_status(self.now(), "crash", id);
        }
        if amnesia { self.launcher.data_dirs.wipe(&self.config.roster.name(id)) } else { Ok(()) }
    }

    /// Restarts, pauses and resumes nodes to match the active faults.
    fn apply_active_faults(&mut self) -> Result<(), CliError> {
        for id in self.config.roster.ids() {
            self.maybe_restart(id)?;
            self.maybe_pause_or_resume(id);
        }
        self.nodes.values_mut().for_each(RunningNode::reset_silence_timer);
        Ok(())
    }

    fn maybe_restart(&mut self, id: NodeId) -> Result<(), CliError> {
        let is_down = self.network.active_faults.is_crashed(id);
        if !is_down && !self.nodes.contains_key(&id) {
            self.recorder.record_node_status(self.now(), "restart", id);
            self.launch(id)?;
        }
        Ok(())
    }

    fn maybe_pause_or_resume(&mut self, id: NodeId) {
        let is_paused = self.network.active_faults.is_paused(id);
        if let Some(node) =
            self.nodes.get_mut(&id).filter(|node| node.is_paused != is_paused && !node.is_stopping())
        {
            node.is_paused = is_paused;
            node.process.group.set_paused(is_paused);
            self.recorder.record_node_status(self.now(), if is_paused { "pause" } else { "resume" }, id);
        }
    }
}
