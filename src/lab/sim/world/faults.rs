//! Applies faults and reconfigurations during a run: crashes, pauses, clock jumps and changes of the quorum rule.

use super::{Replica, World};
use crate::model::{Durable, NodeId, Protocol, TimerKind};
use crate::sim::change::Way;
use crate::sim::core::Event;
use crate::sim::host::Health;
use crate::sim::observe::Nodes;
use crate::sim::record::{Detail, Loss, Record};
use crate::sim::recorder::Recorder;
use crate::sim::writes::Writes;
use crate::sim::{FaultType, Shutdown};
use std::sync::Arc;

impl<P: Protocol> World<P> {
    pub(super) fn turn(&mut self, which: u16, opens: bool, mut recorder: Option<&mut Recorder>) {
        self.core.weather.set_active(&self.core.faults, which, opens);
        if let Some(recorder) = recorder.as_deref_mut() {
            let fault = Detail::Fault { which: which.into(), opens };
            recorder.push(Record::new(self.core.now, NodeId(0), fault));
        }
        match self.core.faults[usize::from(which)].kind {
            FaultType::AgentPause { node } => {
                let host = &mut self.core.hosts[node.index()];
                host.agent_pauses = if opens { host.agent_pauses + 1 } else { host.agent_pauses - 1 };
                if host.agent_pauses == 0 && host.health == Health::Up {
                    self.replay_backlog(node);
                }
            }
            FaultType::Crash { node, amnesia, shutdown } if opens => {
                self.crash(node, amnesia, shutdown, recorder)
            }
            FaultType::Crash { node, .. } => {
                if !self.core.weather.is_crashed(node) {
                    self.restart(node, recorder);
                }
            }
            FaultType::Pause { node } if opens => {
                if self.health(node) == Health::Up {
                    self.core.hosts[node.index()].health = Health::Paused;
                    self.note(node, Detail::Pause, recorder);
                }
            }
            FaultType::Pause { node } => self.resume(node, recorder),
            FaultType::DiskStall { node } => self.maybe_resume_disk(node),
            FaultType::Partition { .. }
            | FaultType::Cut { .. }
            | FaultType::Slow { .. }
            | FaultType::Loss { .. } => {}
            FaultType::Jump { nodes, by_ms } => {
                self.core.jump(nodes, if opens { by_ms.into() } else { -i64::from(by_ms) });
            }
        }
    }

    /// Applies a planned change of the quorum rule. A manual change takes effect on all nodes at once. Otherwise, a
    /// client sends the change to the leader, or to the first running node if there is no leader.
    pub(super) fn change(&mut self, which: u8, recorder: Option<&mut Recorder>) {
        let Some(change) = self.core.plan.changes.get(usize::from(which)) else { return };
        match change.by {
            Way::Hand => {
                self.core.file = which + 1;
                if let Some(config) = self.later.get(usize::from(which)) {
                    self.config = Arc::clone(config);
                }
                self.heed_file();
                if let Some(recorder) = recorder {
                    let by_log = self.replicas.iter().any(|replica| replica.state.in_force().now > 0);
                    let change = Detail::Change { which: which.into(), by_log };
                    recorder.push(Record::new(self.core.now, NodeId(0), change));
                    NodeId::all(self.count())
                        .for_each(|node| self.note_path(node, &self.inspect(node), recorder));
                }
            }
            Way::Log => {
                let up = NodeId::all(self.count()).filter(|node| self.health(*node) == Health::Up);
                let best = up.max_by_key(|node| {
                    let seen = self.inspect(*node);
                    (seen.leads, if seen.leads { seen.epoch } else { 0 }, std::cmp::Reverse(*node))
                });
                self.core.ask_for_change(which, best.unwrap_or(NodeId(0)), recorder);
            }
        }
    }

    /// Records the quorum rule from the configuration files if any node uses it. A node may use a newer rule from
    /// its log instead.
    fn heed_file(&mut self) {
        let file = self.core.file;
        let heeds = |replica: &Replica<P>| replica.state.in_force().now == 0;
        if file > 0 && !self.core.files.contains(&file) && self.replicas.iter().any(heeds) {
            self.core.files.push(file);
        }
    }

    fn note(&self, node: NodeId, detail: Detail, recorder: Option<&mut Recorder>) {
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
        let is_clean = shutdown == Shutdown::Clean && self.health(node) == Health::Up;
        if is_clean {
            self.prompt(node, P::leave, recorder.as_deref_mut());
            while self.replicas[node.index()].writes.sync() {
                self.written(node, recorder.as_deref_mut());
            }
        }
        let was_running = self.health(node) != Health::Crashed;
        let replica = &mut self.replicas[node.index()];
        replica.writes = Writes::default();
        self.core.overdue_writes.remove(node);
        if shutdown == Shutdown::PowerLoss {
            replica.disk.cut_power();
        }
        if amnesia {
            replica.disk = P::Durable::default();
            if let Some(recorder) = recorder.as_deref_mut() {
                replica.state.cells(&self.config, &mut recorder.erased_cells);
            }
        }
        // Input that was queued for a paused node is lost in the crash.
        let backlog = std::mem::take(&mut self.core.hosts[node.index()].backlog);
        for event in backlog {
            if let Event::Arrive { slot } = event {
                self.vanish(slot, Loss::Down, recorder.as_deref_mut());
            }
        }
        // A connection that is closed gracefully still delivers the messages already sent on it.
        if !(is_clean && P::DRAINS) {
            self.core.network.break_all(node);
        }
        if let Some(resets) = P::RESETS.filter(|_| was_running && shutdown != Shutdown::PowerLoss) {
            self.prompt(node, resets, recorder.as_deref_mut());
        }
        self.core.hosts[node.index()].lives += 1;
        self.core.hosts[node.index()].crash();
        self.note(node, Detail::Crash { amnesia }, recorder);
    }

    pub(super) fn restart(&mut self, node: NodeId, mut recorder: Option<&mut Recorder>) {
        if self.health(node) != Health::Crashed {
            return;
        }
        let paused = self.core.weather.is_paused(node);
        let host = &mut self.core.hosts[node.index()];
        host.health = if paused { Health::Paused } else { Health::Up };
        host.lives += 1;
        self.core.network.break_all(node);
        self.note(node, Detail::Boot, recorder.as_deref_mut());
        let (replica, mut turn) = self.turn_of(node);
        replica.state = P::boot(replica.disk.clone(), &mut turn);
        self.heed_file();
        self.carry_out(node, recorder.as_deref_mut());
        self.stepped(node, true, recorder.as_deref_mut());
        self.tell_twin(node, recorder);
    }

    /// Completes the writes that a stall has held back, unless the disk is still stalled.
    fn maybe_resume_disk(&mut self, node: NodeId) {
        let (core, writes) = (&mut self.core, &mut self.replicas[node.index()].writes);
        if core.weather.stalled_disks().contains(node) {
            return;
        }
        // A disk without latency also writes the data that no message is waiting for.
        let starts_write = core.plan.disk.is_none() && !writes.is_writing() && writes.sync();
        if core.overdue_writes.remove(node) || starts_write {
            core.queue.push(core.now, Event::Written { node, life: core.hosts[node.index()].lives });
        }
    }

    fn resume(&mut self, node: NodeId, recorder: Option<&mut Recorder>) {
        if self.health(node) != Health::Paused || self.core.weather.is_paused(node) {
            return;
        }
        self.note(node, Detail::Resume, recorder);
        self.core.hosts[node.index()].health = Health::Up;
        self.replay_backlog(node);
    }

    /// Returns whether an event must wait because it is for a node's failover agent, which is paused while the rest
    /// of the node runs.
    pub(super) fn waits_for_agent(&self, node: NodeId, event: Event) -> bool {
        let Some(agent) = P::AGENT else { return false };
        if self.core.hosts[node.index()].agent_pauses == 0 || self.health(node) != Health::Up {
            false
        } else if let Event::Arrive { slot } = event {
            self.messages[slot as usize].as_ref().is_some_and(agent.receives)
        } else {
            matches!(event, Event::Timer { code, .. } if P::Timer::from_code(code).is_some_and(agent.times))
        }
    }

    /// Requeues the events that were deferred during a pause.
    fn replay_backlog(&mut self, node: NodeId) {
        let now = self.core.now;
        for event in std::mem::take(&mut self.core.hosts[node.index()].backlog) {
            // A timer that was restarted before the pause must not fire twice.
            if let Event::Timer { code, .. } = event {
                let timer = &mut self.core.hosts[node.index()].timers[usize::from(code)];
                timer.fires_at = now;
                timer.queued = Some(now);
            }
            // This event has waited longer than the events that are due right now, so it goes first.
            self.core.queue.push_ahead(now, event);
        }
    }
}
