//! Applies faults and reconfigurations during a run: crashes, pauses, clock jumps and planned changes.

use super::{Replica, World};
use crate::model::{Durable, NodeId, Op, Protocol, TimerKind};
use crate::sim::change::{ChangeKind, ReconfigurationMethod};
use crate::sim::core::SimEvent;
use crate::sim::host::Health;
use crate::sim::observe::Nodes;
use crate::sim::record::{LossReason, Record, RecordDetail};
use crate::sim::recorder::Recorder;
use crate::sim::writes::Writes;
use crate::sim::{FaultKind, Shutdown};
use std::sync::Arc;

impl<P: Protocol> World<P> {
    pub(super) fn start_or_end_fault(
        &mut self,
        which: u16,
        opens: bool,
        mut recorder: Option<&mut Recorder>,
    ) {
        self.core.active_faults.set_active(&self.core.faults, which, opens);
        self.core.latest_fault = which;
        let fault = RecordDetail::Fault { which: which.into(), opens };
        self.record_event(NodeId(0), fault, recorder.as_deref_mut());
        match self.core.faults[usize::from(which)].kind {
            FaultKind::AgentPause { node } => {
                let host = &mut self.core.hosts[node.index()];
                host.active_agent_pauses =
                    if opens { host.active_agent_pauses + 1 } else { host.active_agent_pauses - 1 };
                if host.active_agent_pauses == 0 && host.health == Health::Up {
                    self.replay_backlog(node);
                }
            }
            FaultKind::Crash { node, amnesia, shutdown } if opens => {
                let shutdown =
                    Shutdown::most_abrupt(&self.core.faults, node, self.core.now).unwrap_or(shutdown);
                self.crash(node, amnesia, shutdown, recorder);
            }
            FaultKind::Crash { node, .. } => {
                if !self.core.active_faults.is_crashed(node) {
                    self.restart(node, recorder);
                }
            }
            FaultKind::Pause { node } if opens => {
                if self.health(node) == Health::Up {
                    self.core.hosts[node.index()].health = Health::Paused;
                    self.record_event(node, RecordDetail::Pause, recorder);
                }
            }
            FaultKind::Pause { node } => self.resume(node, recorder),
            FaultKind::DiskStall { node } => {
                self.maybe_resume_disk(node);
                if P::DISK_INPUTS.is_some() && !opens && self.health(node) == Health::Up {
                    self.replay_backlog(node);
                }
            }
            FaultKind::Partition { .. }
            | FaultKind::Cut { .. }
            | FaultKind::Slow { .. }
            | FaultKind::Loss { .. } => {}
            FaultKind::Jump { nodes, by_ms } => {
                self.core.jump_clocks(nodes, if opens { by_ms.into() } else { -i64::from(by_ms) });
            }
        }
    }

    /// Applies a planned change. One through the log is sent by a client to the leader, or to the first running node if
    /// there is no leader. Any other takes effect on all nodes at once.
    pub(super) fn apply_change(&mut self, which: u8, recorder: Option<&mut Recorder>) {
        let (index, rule_changes) = (usize::from(which), &self.core.plan.changes);
        let Some(change) = rule_changes.get(index) else {
            let detail =
                RecordDetail::Change { which: index - rule_changes.len(), kind: ChangeKind::Settings };
            return self.replace_config_files(which, detail, recorder);
        };
        match change.by {
            ReconfigurationMethod::Hand => {
                self.core.configured_rule_index = which + 1;
                self.record_config_file_rule();
                let is_ignored = self.replicas.iter().any(|replica| replica.state.in_force().now > 0);
                let kind = if is_ignored { ChangeKind::IgnoredRule } else { ChangeKind::Rule };
                self.replace_config_files(which, RecordDetail::Change { which: index, kind }, recorder);
            }
            ReconfigurationMethod::Log => {
                let up = NodeId::all(self.count()).filter(|node| self.health(*node) == Health::Up);
                let best = up.max_by_key(|node| {
                    let inspection = self.inspect(*node);
                    (
                        inspection.leads,
                        if inspection.leads { inspection.epoch } else { 0 },
                        std::cmp::Reverse(*node),
                    )
                });
                self.core.send_manual_request(Op::Reweigh { to: which }, best.unwrap_or(NodeId(0)), recorder);
            }
        }
    }

    fn replace_config_files(&mut self, change: u8, detail: RecordDetail, recorder: Option<&mut Recorder>) {
        self.core.last_file_change = Some(change);
        if let Some(config) = self.planned_configs.get(usize::from(change)) {
            self.config = Arc::clone(config);
        }
        if let Some(recorder) = recorder {
            recorder.push(Record::new(self.core.now, NodeId(0), detail));
            NodeId::all(self.count())
                .for_each(|node| self.maybe_record_write_path(node, &self.inspect(node), recorder));
        }
    }

    /// Records the quorum rule from the configuration files if any node uses it. A node may use a newer rule from
    /// its log instead.
    fn record_config_file_rule(&mut self) {
        let file = self.core.configured_rule_index;
        let uses_file_rule = |replica: &Replica<P>| replica.state.in_force().now == 0;
        if file > 0
            && !self.core.used_rule_indices.contains(&file)
            && self.replicas.iter().any(uses_file_rule)
        {
            self.core.used_rule_indices.push(file);
        }
    }

    pub(super) fn record_event(&self, node: NodeId, detail: RecordDetail, recorder: Option<&mut Recorder>) {
        if let Some(recorder) = recorder {
            recorder.push(Record::new(self.core.now, node, detail));
        }
    }

    fn crash(
        &mut self,
        node: NodeId,
        amnesia: bool,
        shutdown: Shutdown,
        mut recorder: Option<&mut Recorder>,
    ) {
        let is_stalled = self.core.active_faults.all_stalled_disks().contains(node);
        let hangs =
            is_stalled && P::DISK_INPUTS.is_some_and(|inputs| (inputs.writes_on_shutdown)(&self.config));
        let is_clean = shutdown == Shutdown::Clean && self.health(node) == Health::Up && !hangs;
        if is_clean {
            self.step_without_input(node, P::leave, recorder.as_deref_mut());
            while self.replicas[node.index()].pending_writes.sync() {
                self.complete_disk_write(node, recorder.as_deref_mut());
            }
        }
        let was_running = self.health(node) != Health::Crashed;
        let replica = &mut self.replicas[node.index()];
        replica.pending_writes = Writes::default();
        self.core.overdue_writes.remove(node);
        if shutdown == Shutdown::PowerLoss {
            replica.disk.cut_power();
        }
        if amnesia {
            replica.disk = P::Durable::default();
            if let Some(recorder) = recorder.as_deref_mut() {
                replica.state.cells(&self.config, &mut recorder.state_lost_with_disks);
            }
        }
        // Input that was queued for a paused node is lost in the crash.
        let backlog = std::mem::take(&mut self.core.hosts[node.index()].paused_inputs);
        for event in backlog {
            if let SimEvent::MessageArrives { slot } = event {
                self.drop_message(slot, LossReason::Down, recorder.as_deref_mut());
            }
        }
        // A connection that is closed gracefully still delivers the messages already sent on it.
        if !(is_clean && P::DRAINS) {
            self.core.network.reset_node_connections(node);
        }
        if let Some(resets) = P::RESETS.filter(|_| was_running && shutdown != Shutdown::PowerLoss) {
            self.step_without_input(node, resets, recorder.as_deref_mut());
        }
        self.core.hosts[node.index()].incarnation += 1;
        self.core.hosts[node.index()].crash();
        self.record_event(node, RecordDetail::Crash { amnesia }, recorder);
    }

    pub(super) fn restart(&mut self, node: NodeId, mut recorder: Option<&mut Recorder>) {
        if self.health(node) != Health::Crashed {
            return;
        }
        let paused = self.core.active_faults.is_paused(node);
        let host = &mut self.core.hosts[node.index()];
        host.health = if paused { Health::Paused } else { Health::Up };
        host.incarnation += 1;
        self.core.network.reset_node_connections(node);
        self.record_event(node, RecordDetail::Boot, recorder.as_deref_mut());
        let (replica, mut turn) = self.replica_and_context(node);
        replica.state = P::boot(replica.disk.clone(), &mut turn);
        self.record_config_file_rule();
        self.apply_effects(node, recorder.as_deref_mut());
        self.after_step(node, true, recorder.as_deref_mut());
        self.notify_if_twin(node, recorder);
    }

    /// Completes the writes that a stall has held back, unless the disk is still stalled.
    fn maybe_resume_disk(&mut self, node: NodeId) {
        let (core, writes) = (&mut self.core, &mut self.replicas[node.index()].pending_writes);
        if core.active_faults.stalled_disks().contains(node) {
            return;
        }
        // A disk without latency also writes the data that no message is waiting for.
        let starts_write = core.plan.disk.is_none() && !writes.is_writing() && writes.sync();
        let host = &mut core.hosts[node.index()];
        if starts_write {
            host.disk_write_started_by = core.event_count;
        }
        if core.overdue_writes.remove(node) || starts_write {
            let (incarnation, held_by) = (host.incarnation, Some(core.latest_fault));
            core.queue.push(core.now, SimEvent::DiskWriteDone { node, incarnation, held_by });
        }
    }

    fn resume(&mut self, node: NodeId, recorder: Option<&mut Recorder>) {
        if self.health(node) != Health::Paused || self.core.active_faults.is_paused(node) {
            return;
        }
        self.record_event(node, RecordDetail::Resume, recorder);
        self.core.hosts[node.index()].health = Health::Up;
        self.replay_backlog(node);
    }

    /// Returns whether an event must wait because it is for a node's failover agent, which is paused while the rest
    /// of the node runs.
    pub(super) fn is_for_paused_failover_agent(&self, node: NodeId, event: SimEvent) -> bool {
        let Some(agent) = P::AGENT else { return false };
        if self.core.hosts[node.index()].active_agent_pauses == 0 || self.health(node) != Health::Up {
            false
        } else if let SimEvent::MessageArrives { slot } = event {
            self.in_flight_messages[slot as usize].as_ref().is_some_and(agent.handles_message)
        } else {
            matches!(event, SimEvent::Timer { code, .. } if P::Timer::from_code(code).is_some_and(agent.handles_timer))
        }
    }

    /// Returns whether an event must wait because it needs the node's stalled disk, or because an earlier message has
    /// blocked the node on that disk.
    pub(super) fn waits_for_stalled_disk(&self, node: NodeId, event: SimEvent) -> bool {
        let Some(inputs) = P::DISK_INPUTS else { return false };
        if !self.core.active_faults.all_stalled_disks().contains(node) || self.health(node) != Health::Up {
            return false;
        }
        let blocks_node = |event: &SimEvent| {
            matches!(event, SimEvent::MessageArrives { slot }
                if self.in_flight_messages[*slot as usize].as_ref().is_some_and(inputs.blocks_node))
        };
        let is_background_write = |timer| (inputs.writes_in_background)(&self.config, timer);
        self.core.hosts[node.index()].paused_inputs.iter().chain([&event]).any(blocks_node)
            || matches!(event, SimEvent::Timer { code, .. } if P::Timer::from_code(code).is_some_and(is_background_write))
    }

    /// Requeues the events that were deferred during a pause or a disk stall.
    fn replay_backlog(&mut self, node: NodeId) {
        let now = self.core.now;
        for event in std::mem::take(&mut self.core.hosts[node.index()].paused_inputs) {
            // A timer that was restarted before the pause must not fire twice.
            if let SimEvent::Timer { code, .. } = event {
                let timer = &mut self.core.hosts[node.index()].timers[usize::from(code)];
                timer.fires_at = now;
                timer.queued_event_at = Some(now);
            }
            // This event has waited longer than the events that are due right now, so it goes first.
            self.core.queue.push_ahead(now, event);
        }
    }
}
