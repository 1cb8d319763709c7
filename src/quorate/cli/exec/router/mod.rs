//! The event loop of `quorate exec`. Its clock stays at 0 until all nodes have replied to `init`.

mod faults;
mod messages;
mod requests;

use super::clients::{ClientPool, MaelstromRequest};
use super::config::ExecConfig;
use super::defect::NodeMisbehaviour;
use super::network::EmulatedNetwork;
use super::node::{RunningNode, SHUTDOWN_GRACE_PERIOD};
use super::process::{Launcher, NodeOutputLine, OUTPUT_QUEUE_CAPACITY};
use super::recorder::{OPERATIONS_MAX, Recorder};
use super::report::{ExecResult, OperationCounts};
use super::services::MaelstromServices;
use super::wire::Completion;
use super::workload::WorkloadDetector;
use crate::cli::CliError;
use crate::cli::interrupt::SignalGuard;
use crate::cli::progress::ProgressTicker;
use crate::model::{Lang, NodeId, Span, Time, said};
use messages::Packet;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::mpsc::Receiver;
use std::time::{Duration, Instant};

/// How often to check for signals and to check the health of the nodes.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// The report warns about a node if at least this many of its most recent requests timed out.
const TIMEOUT_WARNING_THRESHOLD: u32 = 2;

enum RouterEvent {
    Fault {
        index: u16,
        is_start: bool,
    },
    Message(Packet),
    Request(MaelstromRequest),
    /// A reply from the given node reaches the client.
    Reply(MaelstromRequest, NodeId, Completion),
    Timeout(MaelstromRequest),
}

/// Why a run ends early.
enum AbortReason {
    NodeMisbehaved(NodeId, NodeMisbehaviour),
    CommandFailed(CliError),
}

pub(super) struct Router<'a> {
    config: &'a ExecConfig,
    launcher: &'a Launcher<'a>,
    lang: Lang,
    started_at: Option<Instant>,
    /// The pending events, ordered by time and then by scheduling order.
    events: BTreeMap<(Time, u64), RouterEvent>,
    last_event_seq: u64,
    /// The number of fault start and end events that have not yet occurred.
    pending_fault_events: usize,
    faults_begun: usize,
    /// The nodes that are not down.
    nodes: BTreeMap<NodeId, RunningNode>,
    /// The nodes that were killed because their clean shutdown took too long.
    force_killed_nodes: BTreeSet<NodeId>,
    /// The total size of each node's in-flight messages.
    in_flight_bytes: Vec<usize>,
    network: EmulatedNetwork<'a>,
    clients: ClientPool,
    services: MaelstromServices,
    recorder: Recorder,
    operation_counts: OperationCounts,
    workload: WorkloadDetector,
    /// The first node that sent a Maelstrom `error` reply without an integer `code`. The final report warns about it.
    node_missing_error_code: Option<NodeId>,
}

impl<'a> Router<'a> {
    /// Starts the nodes.
    pub(crate) fn start(
        config: &'a ExecConfig,
        launcher: &'a Launcher<'a>,
        lang: Lang,
    ) -> Result<Self, CliError> {
        let (plan, nodes) = (&config.plan, config.roster.size);
        let mut router = Self {
            config,
            launcher,
            lang,
            started_at: None,
            events: BTreeMap::new(),
            last_event_seq: 0,
            pending_fault_events: 0,
            faults_begun: 0,
            nodes: BTreeMap::new(),
            force_killed_nodes: BTreeSet::new(),
            in_flight_bytes: vec![0; nodes],
            network: EmulatedNetwork::new(plan, nodes),
            clients: ClientPool::new(plan, nodes, config.mean_request_interval),
            services: MaelstromServices::new(plan.seed),
            recorder: Recorder::new(&launcher.display_name(), config.roster),
            operation_counts: OperationCounts::default(),
            workload: WorkloadDetector::default(),
            node_missing_error_code: None,
        };
        router.schedule_faults();
        NodeId::all(nodes).try_for_each(|id| router.launch(id))?;
        Ok(router)
    }

    /// Runs to the end, and kills the nodes.
    pub(crate) fn run(
        mut self,
        lines: &Receiver<NodeOutputLine>,
        interrupt: &SignalGuard,
    ) -> Result<ExecResult, CliError> {
        let misbehaviour = match self.run_event_loop(lines, interrupt) {
            Ok(()) => None,
            Err(AbortReason::NodeMisbehaved(id, misbehaviour)) => {
                if let (NodeMisbehaviour::InvalidLine(..) | NodeMisbehaviour::Exited(_), Some(node)) =
                    (&misbehaviour, self.nodes.get(&id))
                {
                    node.process.await_traceback();
                }
                let sentence = misbehaviour.describe(&self.config.roster.name(id), self.lang);
                Some((id, sentence, self.kill_and_collect_output(id)))
            }
            Err(AbortReason::CommandFailed(failure)) => return Err(failure),
        };
        for request in Vec::from_iter(self.clients.pending()) {
            self.on_timeout(request);
        }
        let has_unsent_requests = self.clients.has_requests_before(self.config.end);
        let is_cut_short = self.clients.requests_issued == OPERATIONS_MAX
            && (has_unsent_requests || self.pending_fault_events > 0);
        let mut warnings = self.warnings();
        if misbehaviour.is_none() && self.workload.mismatch_message(self.lang).is_none() {
            warnings.extend(self.config.roster.ids().filter_map(|id| self.unavailable_node_warning(id)));
        }
        Ok(ExecResult {
            recording: self.started_at.map(|_| self.recorder.finish()),
            operation_counts: self.operation_counts,
            workload: self.workload,
            faults_started: self.faults_begun,
            is_cut_short,
            misbehaviour,
            warnings,
        })
    }

    fn run_event_loop(
        &mut self,
        lines: &Receiver<NodeOutputLine>,
        interrupt: &SignalGuard,
    ) -> Result<(), AbortReason> {
        let (mut ticker, mut polled) = (ProgressTicker::start(), Instant::now());
        while !interrupt.is_caught() && !self.is_over() && !self.workload.read_returned_set {
            let first = lines.recv_timeout(self.poll_timeout());
            for printed in first.into_iter().chain(lines.try_iter().take(OUTPUT_QUEUE_CAPACITY)) {
                let id = printed.node;
                self.on_node_output(printed).map_err(|defect| AbortReason::NodeMisbehaved(id, defect))?;
            }
            if self.started_at.is_some() {
                self.process_due_events().map_err(AbortReason::CommandFailed)?;
            } else if self.nodes.values().all(RunningNode::is_ready) {
                self.started_at = Some(Instant::now());
            }
            if polled.elapsed() >= POLL_INTERVAL {
                polled = Instant::now();
                self.finish_shutdowns().map_err(AbortReason::CommandFailed)?;
                self.check_nodes()?;
                ticker.tick(|| self.progress_message());
            }
        }
        self.check_nodes()
    }

    fn now(&self) -> Time {
        Time(self.started_at.map_or(0, |began| began.elapsed().as_micros() as u64))
    }

    fn schedule(&mut self, at: Time, event: RouterEvent) {
        self.last_event_seq += 1;
        self.events.insert((at, self.last_event_seq), event);
    }

    fn poll_timeout(&self) -> Duration {
        let next =
            self.events.keys().next().map(|(at, _)| *at).into_iter().chain(self.next_request_time()).min();
        let until = |at: Time| Duration::from_micros(at.0.saturating_sub(self.now().0));
        self.started_at.and(next).map_or(POLL_INTERVAL, until).min(POLL_INTERVAL)
    }

    /// Processes the events and issues the requests that are due.
    fn process_due_events(&mut self) -> Result<(), CliError> {
        let now = self.now();
        while let Some(due) = self.events.first_entry().filter(|first| first.key().0 <= now) {
            match due.remove() {
                RouterEvent::Fault { index, is_start } => self.on_fault(index, is_start)?,
                RouterEvent::Message(packet) => self.on_arrival(&packet),
                RouterEvent::Request(request) => self.on_request(request),
                RouterEvent::Reply(request, node, completion) => _ = self.complete(request, node, completion),
                RouterEvent::Timeout(request) => self.on_timeout(request),
            }
        }
        while self.next_request_time().is_some_and(|at| at <= now) {
            self.issue_request();
        }
        Ok(())
    }

    /// Returns whether the run is finished. After the last request, it waits for replies, for clean shutdowns, and
    /// until any silent node responds or times out.
    fn is_over(&self) -> bool {
        let deadline = self.config.end + Span(self.config.unresponsive_timeout.as_micros() as u64);
        self.started_at.is_some()
            && self.next_request_time().is_none()
            && (self.pending_fault_events == 0 || self.clients.requests_issued == OPERATIONS_MAX)
            && (self.clients.pending().next().is_none() || self.now() > deadline)
            && self
                .nodes
                .values()
                .all(|node| !node.is_stopping() && node.silence_duration(self.is_fault_free()).is_none())
    }

    fn check_nodes(&mut self) -> Result<(), AbortReason> {
        let is_fault_free = self.is_fault_free();
        for (id, node) in &mut self.nodes {
            node.check_health(self.config.unresponsive_timeout, is_fault_free)
                .map_err(|defect| AbortReason::NodeMisbehaved(*id, defect))?;
        }
        Ok(())
    }

    fn progress_message(&self) -> String {
        if let Some((id, _)) =
            self.nodes.iter().find(|(_, node)| self.started_at.is_none() && !node.is_ready())
        {
            return said!(
                self.lang,
                "waiting for `init_ok` from {node}",
                node = self.config.roster.name(*id)
            );
        }
        let (seconds, succeeded, count) =
            (self.now().0 / 1_000_000, self.operation_counts.succeeded, self.clients.requests_issued);
        said!(
            self.lang,
            "{seconds} s: {succeeded} of {count} operations have succeeded",
            seconds,
            succeeded,
            count
        )
    }

    fn kill_and_collect_output(&mut self, id: NodeId) -> String {
        self.nodes.remove(&id).map(|node| node.process.into_last_lines(self.lang)).unwrap_or_default()
    }

    /// Returns a warning if a node was not serving clients at the end of the run. The cause may be another node or
    /// a fault.
    fn unavailable_node_warning(&mut self, id: NodeId) -> Option<String> {
        let (count, node) = (
            self.nodes.get(&id).filter(|node| !node.is_paused)?.consecutive_timeouts,
            self.config.roster.name(id),
        );
        let sentence = if count >= TIMEOUT_WARNING_THRESHOLD {
            said!(self.lang, "warning: the last {count} requests to {node} timed out.", count, node)
        } else if self.operation_counts.succeeded == 0 && id.index() == 0 {
            said!(self.lang, "warning: no request to {node} succeeded.", node)
        } else {
            return None;
        };
        Some(sentence + &self.kill_and_collect_output(id))
    }

    fn warnings(&self) -> Vec<String> {
        let (lang, count) = (self.lang, self.recorder.omitted_events);
        let warnings = [
            (count > 0).then(|| {
                said!(
                    lang,
                    "warning: the recording is full, so {count} messages or faults were omitted. All client \
                 operations were recorded.",
                    count
                )
            }),
            self.services.non_linearizable_store_in_use().map(|service| {
                said!(lang, "warning: the nodes use {service}, which may return stale values.", service)
            }),
            self.node_missing_error_code.map(|id| {
                said!(
                    lang,
                    "warning: {node} sent an error without an integer `code`, so the request's outcome is \
                 treated as unknown.",
                    node = self.config.roster.name(id)
                )
            }),
        ];
        let overdue = self.force_killed_nodes.iter().map(|id| {
            let (node, seconds) = (self.config.roster.name(*id), SHUTDOWN_GRACE_PERIOD.as_secs());
            said!(
                lang,
                "warning: {node} was killed because it did not exit within {seconds} s of SIGTERM.",
                node,
                seconds
            )
        });
        warnings.into_iter().flatten().chain(overdue).collect()
    }
}
