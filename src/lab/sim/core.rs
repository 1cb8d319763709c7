//! The part of the world that does not depend on the protocol, so that it is compiled only once: the event
//! queue, the links, the hosts with their timers and disks, and the clients.

use super::active_faults::ActiveFaults;
use super::cause::{InputKind, Link};
use super::clients::{Client, ClientPlan, OutstandingRequest, Pace, ReplyHandling};
use super::host::SimulatedHost;
use super::network::{ManualMessageActions, SimulatedNetwork};
use super::plan::Plan;
use super::queue::Queue;
use super::random::{RandomSource, RandomStream};
use super::record::{Record, RecordDetail};
use super::recorder::Recorder;
use crate::model::{
    ActiveConfiguration, CausalContext, ClientId, Command, Lie, LocalTime, NodeId, NodeSet, Op, Outcome,
    RequestId, Span, SpanRange, Spec, Time, Value, Weight,
};
use crate::quorum::Rule;
use crate::sim::Fault;
use std::collections::BTreeMap;
use std::sync::Arc;

/// An event in the simulator's queue of future events.
#[derive(Clone, Copy, Debug)]
pub(super) enum SimEvent {
    /// A message arrives at its recipient.
    MessageArrives {
        slot: u32,
    },
    MessageLost {
        slot: u32,
    },
    /// A timer fires, unless it has been postponed in the meantime.
    Timer {
        node: NodeId,
        code: u8,
    },
    /// A disk write completes. It is ignored if the node has crashed since the given incarnation started it.
    DiskWriteDone {
        node: NodeId,
        incarnation: u32,
        /// The index of the disk stall that delayed the write.
        held_by: Option<u16>,
    },
    /// A fault begins or ends.
    Fault {
        index: u16,
        is_start: bool,
    },
    /// A client makes its next request.
    IssueRequest {
        client: u16,
    },
    /// A client's earliest deadline expires, unless the request has been answered in the meantime.
    ClientTimeout {
        client: u16,
    },
    /// A request arrives at a node.
    Request {
        id: RequestId,
        op: Op,
        node: NodeId,
        hop: ClientLinkHop,
        sent_by: u32,
    },
    /// A response arrives at a client.
    Response {
        id: RequestId,
        outcome: Outcome,
        node: NodeId,
        message_number: u32,
        hop: ClientLinkHop,
        sent_by: u32,
    },
    /// A manual action fires or postpones a timer, or sends a request.
    ManualAction {
        index: u16,
    },
    /// A planned change is made. The changes of settings are numbered after those of the quorum rule.
    Reconfigure {
        index: u8,
    },
}

/// The inter-node link that a message crosses when its client is co-located with another node. It is packed,
/// because every queued event has the size of the largest one.
#[derive(Clone, Copy, Debug, Default)]
#[repr(Rust, packed)]
pub(super) struct ClientLinkHop {
    pub(super) delay_us: u32,
    /// Whether the link was cut when the message was sent.
    pub(super) was_cut: bool,
}

/// The state of a simulated cluster, excluding the nodes' protocol state.
#[derive(Clone, Debug)]
pub(super) struct SimCore {
    pub(super) plan: Arc<Plan>,
    /// The plan's [effective faults](Plan::effective_faults).
    pub(super) faults: Arc<[Fault]>,
    pub(super) message_actions: Arc<ManualMessageActions>,
    pub(super) now: Time,
    pub(super) event_count: u32,
    pub(super) queue: Queue<SimEvent>,
    pub(super) network: SimulatedNetwork,
    pub(super) active_faults: ActiveFaults,
    /// The index of the fault that most recently began or ended.
    pub(super) latest_fault: u16,
    /// The nodes with a write that would have finished by now if their disk were not stalled.
    pub(super) overdue_writes: NodeSet,
    pub(super) hosts: Vec<SimulatedHost<SimEvent>>,
    pub(super) clients: Vec<Client>,
    /// The number of messages sent between clients and nodes so far.
    pub(super) client_message_count: u32,
    /// The causal contexts carried by in-flight responses, keyed by the response's position among all messages
    /// between clients and nodes.
    pub(super) in_flight_contexts: BTreeMap<u32, Arc<CausalContext>>,
    /// The plan's index of the quorum rule in the nodes' configuration files. Manual reconfigurations change it.
    pub(super) configured_rule_index: u8,
    /// The index of the last planned change that has replaced the configuration files.
    pub(super) last_file_change: Option<u8>,
    /// The plan's indices of all quorum rules that any node has taken from its configuration file so far. A quorum
    /// rule is omitted while all nodes use a newer one from their logs.
    pub(super) used_rule_indices: Vec<u8>,
}

impl SimCore {
    /// Creates the initial state of a run. `retries` says whether clients may retry a write at another node.
    pub(super) fn new(
        plan: Arc<Plan>,
        spec: &Spec,
        retries: bool,
        has_agent: bool,
        diskless: NodeSet,
    ) -> Self {
        let nodes = plan.rule.nodes();
        let clock = |node: usize| plan.clocks.get(node).copied().unwrap_or_default();
        let writers = plan.clients.len() as u32 + u32::from(!plan.consecutive_values);
        // Add an extra client for manual requests.
        let manual_client = ClientPlan { limit: Some(0), ..ClientPlan::default() };
        let plans = plan.clients.iter().cloned().chain([manual_client]).enumerate();
        let client = |(place, mut client): (usize, ClientPlan)| {
            client.retry = plan.client_timeout(&client, retries);
            Client::new(ClientId(place as u16), client, retries, plan.seed, nodes, writers)
        };
        let clients = plans.map(client).collect();
        let mut core = Self {
            faults: plan.effective_faults(diskless, has_agent).into(),
            message_actions: Arc::new(ManualMessageActions::new(&plan.manual_actions)),
            now: Time(0),
            event_count: 0,
            queue: Queue::new(),
            network: SimulatedNetwork::new(spec, &plan),
            active_faults: ActiveFaults::new(nodes).with_diskless_nodes(diskless),
            latest_fault: 0,
            overdue_writes: NodeSet::EMPTY,
            hosts: (0..nodes).map(|node| SimulatedHost::new(clock(node), spec.timers.len())).collect(),
            clients,
            client_message_count: 0,
            in_flight_contexts: BTreeMap::new(),
            configured_rule_index: 0,
            last_file_change: None,
            used_rule_indices: Vec::new(),
            plan: Arc::clone(&plan),
        };
        for index in 0..core.faults.len() as u16 {
            core.schedule_fault(index);
        }
        for (index, action) in plan.manual_actions.iter().enumerate() {
            // Manual actions on messages are applied when the messages are sent.
            if let Some(at) = action.at().filter(|_| action.message().is_none()) {
                core.queue.push(at, SimEvent::ManualAction { index: index as u16 });
            }
        }
        for (index, at) in plan.change_times().enumerate() {
            core.queue.push(at, SimEvent::Reconfigure { index: index as u8 });
        }
        for (client, client_plan) in plan.clients.iter().enumerate() {
            let first = match client_plan.pace {
                // If clients take turns, the first client starts.
                _ if client_plan.takes_turns() => u16::from(client == 0),
                Pace::Closed { window, .. } => window,
                Pace::Open { .. } => 1,
            };
            for _ in 0..first {
                core.queue.push(client_plan.start, SimEvent::IssueRequest { client: client as u16 });
            }
        }
        core
    }

    /// Schedules the start and the end of a fault of the plan.
    pub(super) fn schedule_fault(&mut self, index: u16) {
        let (from, rank) = (self.faults[usize::from(index)].from, 2 * u32::from(index));
        self.queue.push_ranked(from, rank, SimEvent::Fault { index, is_start: true });
        self.schedule_fault_end(index);
    }

    pub(super) fn schedule_fault_end(&mut self, index: u16) {
        if let Some(until) = self.faults[usize::from(index)].until {
            self.queue.push_ranked(
                until,
                2 * u32::from(index) + 1,
                SimEvent::Fault { index, is_start: false },
            );
        }
    }

    /// Returns the total number of queued events, inputs waiting at paused nodes, and unanswered requests.
    pub(super) fn pending_count(&self) -> usize {
        let backlogs: usize = self.hosts.iter().map(|host| host.paused_inputs.len()).sum();
        let requests: usize = self.clients.iter().map(Client::outstanding_count).sum();
        self.queue.len() + backlogs + requests
    }

    /// Returns the approximate memory that a clone of the simulator core takes, in bytes.
    pub(super) fn approx_bytes(&self) -> usize {
        // Each request has one entry in a map and one in the list of deadlines. Backlog events are smaller.
        let waits = size_of::<OutstandingRequest>() * 2;
        let hosts = self.hosts.len() * size_of::<SimulatedHost<SimEvent>>();
        self.queue.approx_bytes()
            + self.network.approx_bytes()
            + hosts
            + (self.pending_count() - self.queue.len()) * waits
    }

    #[inline]
    pub(super) fn local_now(&self, node: NodeId) -> LocalTime {
        self.hosts[node.index()].read_clock(self.now)
    }

    /// Makes the clocks of some nodes jump by `by_ms` ms.
    pub(super) fn jump_clocks(&mut self, nodes: NodeSet, by_ms: i64) {
        for node in nodes.and(NodeSet::full(self.hosts.len())).iter() {
            let host = &mut self.hosts[node.index()];
            host.jump_clock(by_ms.saturating_mul(1_000), self.now);
            if self.plan.timers_by_hand {
                continue;
            }
            for (code, timer) in (0..).zip(&mut host.timers) {
                if timer.armed && timer.queued_event_at.is_none_or(|queued| queued > timer.fires_at) {
                    timer.queued_event_at = Some(timer.fires_at);
                    self.queue.push(timer.fires_at, SimEvent::Timer { node, code });
                }
            }
        }
    }

    /// Schedules the arrival or loss of the message in the network's envelope slot `slot`, and records that it was
    /// sent with `bulk` payload bytes.
    pub(super) fn schedule_delivery(&mut self, slot: u32, bulk: u32, recorder: Option<&mut Recorder>) {
        let Some(envelope) = self.network.get_mut(slot) else { return };
        let event = if envelope.lost.is_some() {
            SimEvent::MessageLost { slot }
        } else {
            SimEvent::MessageArrives { slot }
        };
        self.queue.push(envelope.arrives, event);
        if let Some(recorder) = recorder {
            envelope.send_record_index = recorder.record_send(envelope, bulk);
        }
    }

    pub(super) fn set_timer(&mut self, node: NodeId, code: u8, range: SpanRange) {
        let host = &mut self.hosts[node.index()];
        let clock = host.clock;
        let timer = &mut host.timers[usize::from(code)];
        timer.times_set += 1;
        let place = u32::from(node.0) << 8 | u32::from(code);
        let span = if range.least == range.most {
            range.least
        } else {
            RandomStream::of(self.plan.seed, RandomSource::Timer, place, timer.times_set).span(range)
        };
        timer.armed = true;
        (timer.set_at, timer.set_by) = (self.now, self.event_count);
        timer.fires_at = self.now + clock.true_span(span);
        if self.plan.timers_by_hand {
            return;
        }
        if timer.queued_event_at.is_none_or(|queued| queued > timer.fires_at) {
            timer.queued_event_at = Some(timer.fires_at);
            self.queue.push(timer.fires_at, SimEvent::Timer { node, code });
        }
    }

    /// Postpones a timer. Returns false if it is not running.
    pub(super) fn postpone_timer(&mut self, node: NodeId, code: u8, by: Span) -> bool {
        // The existing queue entry will be popped early, and is rescheduled at that point.
        let timer = self.hosts[node.index()].timers.get_mut(usize::from(code)).filter(|timer| timer.armed);
        let runs = timer.is_some();
        if let Some(timer) = timer {
            timer.fires_at = timer.fires_at + by;
        }
        runs
    }

    /// Returns whether a timer really fires now that its queue entry has been popped. A postponed timer is
    /// rescheduled instead.
    pub(super) fn poll_timer(&mut self, node: NodeId, code: u8) -> bool {
        let now = self.now;
        let timer = &mut self.hosts[node.index()].timers[usize::from(code)];
        if timer.queued_event_at != Some(now) {
            return false;
        }
        timer.queued_event_at = None;
        if timer.armed && timer.fires_at > now {
            timer.queued_event_at = Some(timer.fires_at);
            self.queue.push(timer.fires_at, SimEvent::Timer { node, code });
            return false;
        }
        timer.armed
    }

    /// Whether a popped event still applies. A timer may have been postponed, and a crash cancels a disk write.
    #[inline]
    pub(super) fn is_due(&mut self, event: &SimEvent) -> bool {
        match *event {
            SimEvent::Timer { node, code } => self.poll_timer(node, code),
            SimEvent::ClientTimeout { client } => self.poll_client_timeout(client),
            SimEvent::DiskWriteDone { node, incarnation, .. } => {
                self.hosts[node.index()].incarnation == incarnation && !self.defer_if_stalled(node)
            }
            SimEvent::MessageArrives { .. }
            | SimEvent::MessageLost { .. }
            | SimEvent::Fault { .. }
            | SimEvent::IssueRequest { .. }
            | SimEvent::Request { .. }
            | SimEvent::Response { .. }
            | SimEvent::ManualAction { .. }
            | SimEvent::Reconfigure { .. } => true,
        }
    }

    /// Records the cause of the current event. A client's timeout is linked once its request is known.
    #[inline]
    pub(super) fn record_cause(&self, event: &SimEvent, recorder: &mut Recorder) {
        let link = match *event {
            SimEvent::MessageArrives { slot } if self.queue.was_ahead => {
                let Some((envelope, trace)) = self.network.get(slot).zip(recorder.trace.as_ref()) else {
                    return;
                };
                self.link(
                    InputKind::Message,
                    envelope.to,
                    trace.event_of(envelope.send_record_index as usize),
                )
            }
            SimEvent::Timer { node, code } => {
                let timer = &self.hosts[node.index()].timers[usize::from(code)];
                self.link(InputKind::Timer(code), node, timer.set_by)
            }
            SimEvent::DiskWriteDone { node, held_by, .. } => {
                let link =
                    self.link(InputKind::DiskWrite, node, self.hosts[node.index()].disk_write_started_by);
                Link { held_by: link.held_by.or(held_by), ..link }
            }
            SimEvent::Request { node, sent_by, .. } => self.link(InputKind::Request, node, sent_by),
            SimEvent::Response { node, sent_by, .. } => self.link(InputKind::Reply, node, sent_by),
            SimEvent::MessageArrives { .. }
            | SimEvent::MessageLost { .. }
            | SimEvent::Fault { .. }
            | SimEvent::IssueRequest { .. }
            | SimEvent::ClientTimeout { .. }
            | SimEvent::ManualAction { .. }
            | SimEvent::Reconfigure { .. } => return,
        };
        recorder.record_link(link);
    }

    #[inline]
    fn link(&self, input: InputKind, node: NodeId, cause: u32) -> Link {
        // Only inputs that a fault held are scheduled with `push_ahead`, and they directly follow that fault's end.
        let held_by = self.queue.was_ahead.then_some(self.latest_fault);
        Link { event: self.event_count, cause, at_us: self.now.0 as u32, input, node, held_by }
    }

    /// The quorum rule that a node with this configuration uses.
    pub(super) fn effective_rule(&self, in_force: ActiveConfiguration) -> Rule {
        let at = |place: u8| self.plan.rule_at(if place == 0 { self.configured_rule_index } else { place });
        in_force.next.map_or_else(|| at(in_force.now).clone(), |next| Rule::joint(at(in_force.now), at(next)))
    }

    /// Sends a request that the user made. The last client exists only for these requests.
    pub(super) fn send_manual_request(&mut self, op: Op, node: NodeId, recorder: Option<&mut Recorder>) {
        let (manual_client, seed, now) = (self.clients.len() - 1, self.plan.seed, self.now);
        let (client, pending) = if let Op::Write { key, value: Value::NEXT } = op {
            (0, self.clients[0].issue_extra_write(seed, key, node, now))
        } else {
            (manual_client, self.clients[manual_client].start_request(op, node, now))
        };
        self.send_request(client as u16, pending, recorder);
    }

    /// Defers the completion of a write until the node's disk recovers. Returns false if the disk is not stalled.
    fn defer_if_stalled(&mut self, node: NodeId) -> bool {
        let is_stalled = self.active_faults.stalled_disks().contains(node);
        if is_stalled {
            self.overdue_writes.insert(node);
        }
        is_stalled
    }

    pub(super) fn begin_disk_write(&mut self, node: NodeId) {
        let host = &mut self.hosts[node.index()];
        host.disk_writes_started += 1;
        host.disk_write_started_by = self.event_count;
        let mut stream =
            RandomStream::of(self.plan.seed, RandomSource::Disk, u32::from(node.0), host.disk_writes_started);
        let done = self.now + self.plan.disk.draw(&mut stream);
        self.queue.push(done, SimEvent::DiskWriteDone { node, incarnation: host.incarnation, held_by: None });
    }

    /// Samples the arrival time of a message sent now between a client and a node, and its inter-node hop. A client
    /// that is co-located with another node uses that node's links.
    fn sample_client_arrival(
        &mut self,
        client: ClientId,
        node: NodeId,
        is_request: bool,
    ) -> (Time, ClientLinkHop) {
        self.client_message_count += 1;
        let link = self.client_link(client, node, is_request);
        if link.is_none() && self.plan.network.clients.is_none() {
            return (self.now, ClientLinkHop::default());
        }
        let mut stream =
            RandomStream::of(self.plan.seed, RandomSource::Client, 1 << 17, self.client_message_count);
        let near = self.now + self.plan.network.clients.draw(&mut stream);
        let Some((from, to)) = link else { return (near, ClientLinkHop::default()) };
        let distribution = self.network.link_delays.get(from, to).unwrap_or(&self.plan.network.delay);
        let mut takes = distribution.draw(&mut stream);
        for distribution in self.active_faults.added_delays(from, to) {
            takes.0 += distribution.draw(&mut stream).0;
        }
        let was_cut = self.active_faults.cuts(from, to);
        (near + takes, ClientLinkHop { delay_us: u32::try_from(takes.0).unwrap_or(u32::MAX), was_cut })
    }

    /// Sends a response to a client.
    pub(super) fn send_response(
        &mut self,
        node: NodeId,
        id: RequestId,
        outcome: Outcome,
        context: Option<Arc<CausalContext>>,
    ) {
        let (at, hop) = self.sample_client_arrival(id.client, node, false);
        let message_number = self.client_message_count;
        if let Some(context) = context {
            self.in_flight_contexts.insert(message_number, context);
        }
        self.queue.push(
            at,
            SimEvent::Response { id, outcome, node, message_number, hop, sent_by: self.event_count },
        );
    }

    /// Returns the causal context that a client sends with request `id`.
    pub(super) fn request_context(&self, id: RequestId) -> Option<Arc<CausalContext>> {
        self.clients.get(usize::from(id.client.0))?.request_context(id.seq)
    }

    /// Sends a client's request to a node, for the first time or again.
    pub(super) fn send_request(
        &mut self,
        client: u16,
        pending: OutstandingRequest,
        recorder: Option<&mut Recorder>,
    ) {
        let id = self.clients[usize::from(client)].request(pending.seq);
        let command = Command { request: id, op: pending.op };
        if let Some(recorder) = recorder {
            if pending.attempt_count == 1 {
                recorder.record_invocation(self.now, command, pending.node);
            } else {
                recorder.history.record_retry(id, self.event_count);
            }
            let call = RecordDetail::Call { command, attempt: pending.attempt_count };
            recorder.push(Record::new(self.now, pending.node, call));
        }
        let (at, hop) = self.sample_client_arrival(id.client, pending.node, true);
        let sent_by = self.event_count;
        self.queue.push(at, SimEvent::Request { id, op: pending.op, node: pending.node, hop, sent_by });
        self.schedule_client_timeout(client);
    }

    /// Schedules a client's next timeout, unless an earlier one is already queued.
    pub(super) fn schedule_client_timeout(&mut self, client: u16) {
        if self.plan.timers_by_hand {
            return;
        }
        let requester = &mut self.clients[usize::from(client)];
        let Some(deadline) = requester.next_deadline() else { return };
        if requester.queued_timeout_at.is_none_or(|queued| queued > deadline) {
            requester.queued_timeout_at = Some(deadline);
            self.queue.push(deadline, SimEvent::ClientTimeout { client });
        }
    }

    /// Returns whether a request has really timed out now that the client's queue entry has been popped. If not,
    /// schedules the next timeout.
    pub(super) fn poll_client_timeout(&mut self, client: u16) -> bool {
        let now = self.now;
        let requester = &mut self.clients[usize::from(client)];
        if requester.queued_timeout_at != Some(now) {
            return false;
        }
        requester.queued_timeout_at = None;
        let overdue = requester.next_deadline().is_some_and(|deadline| deadline <= now);
        if !overdue {
            self.schedule_client_timeout(client);
        }
        overdue
    }

    /// Retries or abandons a request that has timed out.
    pub(super) fn on_client_timeout(&mut self, client: u16, mut recorder: Option<&mut Recorder>) {
        let Some(pending) = self.clients[usize::from(client)].handle_timeout(self.now) else { return };
        let id = self.clients[usize::from(client)].request(pending.seq);
        if let Some(recorder) = recorder.as_deref_mut() {
            recorder.history.record_timeout(self.now, id, !pending.given_up);
            if let Some(attempt) = recorder.history.events(id).map(|events| events.last_attempt) {
                recorder.record_link(self.link(InputKind::ClientTimeout, pending.node, attempt));
            }
        }
        if pending.given_up {
            self.record_outcome(id, Outcome::Unknown, (pending.node, ClientLinkHop::default()), recorder);
            self.schedule_next_requests(id);
            self.schedule_client_timeout(client);
        } else {
            self.send_request(client, pending, recorder);
        }
    }

    /// Records the outcome of a request, or that the client has given it up.
    fn record_outcome(
        &self,
        id: RequestId,
        outcome: Outcome,
        (node, hop): (NodeId, ClientLinkHop),
        recorder: Option<&mut Recorder>,
    ) {
        if let Some(recorder) = recorder {
            recorder.record_response(self.now, id, node, outcome);
            let answer = RecordDetail::Return { request: id, outcome, takes: Span(hop.delay_us.into()) };
            recorder.push(Record::new(self.now, node, answer));
        }
    }

    /// Schedules the requests that follow a finished one: the same closed-loop client's next request, and a request
    /// from the client whose turn is next.
    fn schedule_next_requests(&mut self, id: RequestId) {
        let client = id.client.0;
        if self.clients[usize::from(client)].finish_extra_write(id.seq) {
            return;
        }
        // The last client only sends manual requests, so it never takes a turn.
        let next = (client + 1) % (self.clients.len() as u16 - 1).max(1);
        let takes_turn = |client: u16| self.clients[usize::from(client)].plan().takes_turns();
        let goes_on = (!takes_turn(client)).then_some(client);
        let is_planned = usize::from(client) + 1 < self.clients.len();
        let follows = Some(next).filter(|next| is_planned && takes_turn(*next));
        for client in goes_on.into_iter().chain(follows) {
            let requester = &self.clients[usize::from(client)];
            if let Pace::Closed { .. } = requester.plan().pace {
                let next = self.now + requester.pause_after_request(self.plan.seed, id.seq);
                self.queue.push(next, SimEvent::IssueRequest { client });
            }
        }
    }

    pub(super) fn issue_request(&mut self, client: u16, recorder: Option<&mut Recorder>) {
        let (seed, now) = (self.plan.seed, self.now);
        let requester = &mut self.clients[usize::from(client)];
        if requester.is_finished() {
            return;
        }
        let pending = requester.issue(seed, now);
        if let Pace::Open { .. } = requester.plan().pace {
            let next = now + requester.pause_after_request(seed, pending.seq);
            self.queue.push(next, SimEvent::IssueRequest { client });
        }
        self.send_request(client, pending, recorder);
    }

    /// Returns the inter-node link that a client's request or response crosses, or `None` if the client reaches the
    /// node directly.
    fn client_link(&self, client: ClientId, node: NodeId, is_request: bool) -> Option<(NodeId, NodeId)> {
        let at = self.clients.get(usize::from(client.0))?.plan().colocated_node()?;
        (at != node).then_some(if is_request { (at, node) } else { (node, at) })
    }

    /// Whether a message between a client and a node, which would arrive now, is lost
    /// on a link between nodes.
    pub(super) fn is_client_link_cut(
        &self,
        id: RequestId,
        node: NodeId,
        is_request: bool,
        hop: ClientLinkHop,
    ) -> bool {
        hop.was_cut
            || self
                .client_link(id.client, node, is_request)
                .is_some_and(|(from, to)| self.active_faults.cuts(from, to))
    }

    /// Records in the trace that a Byzantine node has just lied.
    pub(super) fn record_lie(&self, lie: Lie, recorder: Option<&mut Recorder>) {
        if let Some(trace) = recorder.and_then(|recorder| recorder.trace.as_mut()) {
            trace.record_lie(lie, self.now);
        }
    }

    /// Records a reply for a client that waits for several matching replies. Returns the total weight of the nodes
    /// that have sent this outcome.
    pub(super) fn record_matching_reply(&mut self, id: RequestId, outcome: Outcome, node: NodeId) -> Weight {
        let requester = self.clients.get_mut(usize::from(id.client.0));
        let nodes = requester
            .map(|requester| requester.record_matching_reply(id.seq, node, outcome))
            .unwrap_or_default();
        self.plan.rule_at(self.configured_rule_index).weight(nodes)
    }

    pub(super) fn on_response(
        &mut self,
        id: RequestId,
        outcome: Outcome,
        (node, hop): (NodeId, ClientLinkHop),
        context: Option<Arc<CausalContext>>,
        recorder: Option<&mut Recorder>,
    ) {
        let client = id.client.0;
        let Some(requester) = self.clients.get_mut(usize::from(client)) else { return };
        if self.plan.timers_by_hand && matches!(outcome, Outcome::Redirect(_)) {
            return;
        }
        match requester.handle_reply(id.seq, node, outcome, context, self.now) {
            ReplyHandling::Finished => {
                self.record_outcome(id, outcome, (node, hop), recorder);
                self.schedule_next_requests(id);
            }
            ReplyHandling::FinishedAfterGivingUp => self.record_outcome(id, outcome, (node, hop), recorder),
            ReplyHandling::Redirected(pending) => self.send_request(client, pending, recorder),
            ReplyHandling::Ignored => {}
        }
    }
}
