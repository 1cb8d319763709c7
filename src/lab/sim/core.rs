//! The part of the world that does not depend on the protocol, so that it is compiled only once: the event
//! queue, the links, the hosts with their timers and disks, and the clients.

use super::clients::{Answered, Client, ClientPlan, Overdue, Pace, Pending};
use super::faults::Weather;
use super::host::Host;
use super::network::{Hands, Network};
use super::plan::Plan;
use super::queue::Queue;
use super::random::{Force, Stream};
use super::record::{Detail, Record};
use super::recorder::Recorder;
use crate::model::{
    ClientId, Command, Context, InForce, Lie, LocalTime, NodeId, NodeSet, Op, Outcome, RequestId, Span,
    SpanRange, Spec, Time, Weight,
};
use crate::quorum::Rule;
use crate::sim::FaultSpec;
use std::collections::BTreeMap;
use std::sync::Arc;

/// An event in the simulator's queue of future events.
#[derive(Clone, Copy, Debug)]
pub(super) enum Event {
    /// A message arrives at its recipient.
    Arrive { slot: u32 },
    /// A message is lost.
    Vanish { slot: u32 },
    /// A timer fires, unless it has been postponed in the meantime.
    Timer { node: NodeId, code: u8 },
    /// A disk write completes. It is ignored if the node has crashed since the given incarnation started it.
    Written { node: NodeId, life: u32 },
    /// A fault begins or ends.
    Fault { which: u16, opens: bool },
    /// A client makes its next request.
    Issue { client: u16 },
    /// A client's earliest deadline expires, unless the request has been answered in the meantime.
    Retry { client: u16 },
    /// A request arrives at a node.
    Request { id: RequestId, op: Op, node: NodeId, leg: Leg },
    /// A response arrives at a client.
    Response { id: RequestId, outcome: Outcome, node: NodeId, number: u32, leg: Leg },
    /// A manual action fires or postpones a timer, or sends a request.
    Hand { which: u16 },
    /// A planned change of the quorum rule is made.
    Change { which: u8 },
}

/// The inter-node link that a message crosses when its client is co-located with another node.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Leg {
    pub(super) takes: u32,
    /// Whether the link was cut when the message was sent.
    pub(super) cut: bool,
}

/// The state of a simulated cluster, excluding the nodes' protocol state.
#[derive(Clone, Debug)]
pub(super) struct Core {
    pub(super) plan: Arc<Plan>,
    /// The plan's faults, converted once at the start of the run.
    pub(super) faults: Arc<[FaultSpec]>,
    pub(super) hands: Arc<Hands>,
    pub(super) now: Time,
    pub(super) events: u32,
    pub(super) queue: Queue<Event>,
    pub(super) network: Network,
    pub(super) weather: Weather,
    /// The nodes with a write that would have finished by now if their disk were not stalled.
    pub(super) overdue_writes: NodeSet,
    pub(super) hosts: Vec<Host<Event>>,
    pub(super) clients: Vec<Client>,
    /// The number of messages sent between clients and nodes so far.
    pub(super) client_messages: u32,
    /// The causal contexts carried by in-flight responses, keyed by the response's position among all messages
    /// between clients and nodes.
    pub(super) contexts: BTreeMap<u32, Arc<Context>>,
    /// The plan's index of the quorum rule in the nodes' configuration files. Manual reconfigurations change it.
    pub(super) file: u8,
    /// The plan's indices of all quorum rules that any node has taken from its configuration file so far. A quorum
    /// rule is omitted while all nodes use a newer one from their logs.
    pub(super) files: Vec<u8>,
}

impl Core {
    /// Creates the initial state of a run. `retries` says whether clients may retry a write at another node.
    pub(super) fn new(plan: Arc<Plan>, spec: &Spec, retries: bool, has_agent: bool) -> Self {
        let mut faults = plan.fault_specs();
        if !has_agent {
            faults.iter_mut().for_each(|fault| fault.kind.widen_agent_pause());
        }
        let nodes = plan.rule.nodes();
        let clock = |node: usize| plan.clocks.get(node).copied().unwrap_or_default();
        let writers = plan.clients.len() as u32 + u32::from(!plan.rule.topology().consecutive_values);
        // Add an extra client for manual requests.
        let visitor = ClientPlan { limit: Some(0), ..ClientPlan::default() };
        let plans = plan.clients.iter().cloned().chain([visitor]).enumerate();
        let client = |(place, mut client): (usize, ClientPlan)| {
            client.retry = plan.patience(&client, retries);
            Client::new(ClientId(place as u16), client, retries, plan.seed, nodes, writers)
        };
        let clients = plans.map(client).collect();
        let mut core = Self {
            faults: faults.into(),
            hands: Arc::new(Hands::new(&plan.interventions)),
            now: Time(0),
            events: 0,
            queue: Queue::new(),
            network: Network::new(spec, &plan),
            weather: Weather::new(nodes),
            overdue_writes: NodeSet::EMPTY,
            hosts: (0..nodes).map(|node| Host::new(clock(node), spec.timers.len())).collect(),
            clients,
            client_messages: 0,
            contexts: BTreeMap::new(),
            file: 0,
            files: Vec::new(),
            plan: Arc::clone(&plan),
        };
        for which in 0..core.faults.len() as u16 {
            core.schedule_fault(which);
        }
        for (which, hand) in plan.interventions.iter().enumerate() {
            // Manual actions on messages are applied when the messages are sent.
            if let Some(at) = hand.at().filter(|_| hand.message().is_none()) {
                core.queue.push(at, Event::Hand { which: which as u16 });
            }
        }
        for (which, change) in plan.changes.iter().enumerate() {
            core.queue.push(change.at, Event::Change { which: which as u8 });
        }
        for (client, client_plan) in plan.clients.iter().enumerate() {
            let first = match client_plan.pace {
                // If clients take turns, the first client starts.
                _ if client_plan.takes_turns() => u16::from(client == 0),
                Pace::Closed { window, .. } => window,
                Pace::Open { .. } => 1,
            };
            for _ in 0..first {
                core.queue.push(client_plan.start, Event::Issue { client: client as u16 });
            }
        }
        core
    }

    /// Schedules the start and the end of a fault of the plan.
    pub(super) fn schedule_fault(&mut self, which: u16) {
        let (fault, rank) = (&self.faults[usize::from(which)], 2 * u32::from(which));
        self.queue.push_ranked(fault.from, rank, Event::Fault { which, opens: true });
        if let Some(until) = fault.until {
            self.queue.push_ranked(until, rank + 1, Event::Fault { which, opens: false });
        }
    }

    /// Returns the total number of queued events, inputs waiting at paused nodes, and unanswered requests.
    pub(super) fn pending(&self) -> usize {
        let backlogs: usize = self.hosts.iter().map(|host| host.backlog.len()).sum();
        let requests: usize = self.clients.iter().map(Client::waiting).sum();
        self.queue.len() + backlogs + requests
    }

    /// Returns the approximate memory that a clone of the simulator core takes, in bytes.
    pub(super) fn weight(&self) -> usize {
        // Each request has one entry in a map and one in the list of deadlines. Backlog events are smaller.
        let waits = size_of::<Pending>() * 2;
        let hosts = self.hosts.len() * size_of::<Host<Event>>();
        self.queue.weight() + self.network.weight() + hosts + (self.pending() - self.queue.len()) * waits
    }

    #[inline]
    pub(super) fn local_now(&self, node: NodeId) -> LocalTime {
        self.hosts[node.index()].read(self.now)
    }

    /// Makes the clocks of some nodes jump by `by_ms` ms.
    pub(super) fn jump(&mut self, nodes: NodeSet, by_ms: i64) {
        for node in nodes.and(NodeSet::full(self.hosts.len())).iter() {
            let host = &mut self.hosts[node.index()];
            host.jump(by_ms.saturating_mul(1_000), self.now);
            if self.plan.timers_by_hand {
                continue;
            }
            for (code, timer) in (0..).zip(&mut host.timers) {
                if timer.armed && timer.queued.is_none_or(|queued| queued > timer.fires_at) {
                    timer.queued = Some(timer.fires_at);
                    self.queue.push(timer.fires_at, Event::Timer { node, code });
                }
            }
        }
    }

    /// Schedules the arrival or loss of the message in the network's envelope slot `slot`, and records that it was
    /// sent with `bulk` payload bytes.
    pub(super) fn launch(&mut self, slot: u32, bulk: u32, recorder: Option<&mut Recorder>) {
        let Some(envelope) = self.network.get_mut(slot) else { return };
        let event = if envelope.lost.is_some() { Event::Vanish { slot } } else { Event::Arrive { slot } };
        self.queue.push(envelope.arrives, event);
        if let Some(recorder) = recorder {
            envelope.record = recorder.sent(envelope, bulk);
        }
    }

    pub(super) fn set_timer(&mut self, node: NodeId, code: u8, range: SpanRange) {
        let host = &mut self.hosts[node.index()];
        let clock = host.clock;
        let timer = &mut host.timers[usize::from(code)];
        timer.draws += 1;
        let place = u32::from(node.0) << 8 | u32::from(code);
        let span = if range.least == range.most {
            range.least
        } else {
            Stream::of(self.plan.seed, Force::Timer, place, timer.draws).span(range)
        };
        timer.armed = true;
        timer.set_at = self.now;
        timer.fires_at = self.now + clock.true_span(span);
        if self.plan.timers_by_hand {
            return;
        }
        if timer.queued.is_none_or(|queued| queued > timer.fires_at) {
            timer.queued = Some(timer.fires_at);
            self.queue.push(timer.fires_at, Event::Timer { node, code });
        }
    }

    /// Postpones a timer. Returns false if it is not running.
    pub(super) fn put_off(&mut self, node: NodeId, code: u8, by: Span) -> bool {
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
    pub(super) fn timer_fires(&mut self, node: NodeId, code: u8) -> bool {
        let now = self.now;
        let timer = &mut self.hosts[node.index()].timers[usize::from(code)];
        if timer.queued != Some(now) {
            return false;
        }
        timer.queued = None;
        if timer.armed && timer.fires_at > now {
            timer.queued = Some(timer.fires_at);
            self.queue.push(timer.fires_at, Event::Timer { node, code });
            return false;
        }
        timer.armed
    }

    /// Whether a popped event still applies. A timer may have been postponed, and a crash cancels a disk write.
    #[inline]
    pub(super) fn is_due(&mut self, event: &Event) -> bool {
        match *event {
            Event::Timer { node, code } => self.timer_fires(node, code),
            Event::Retry { client } => self.is_overdue(client),
            Event::Written { node, life } => {
                self.hosts[node.index()].lives == life && !self.defer_if_stalled(node)
            }
            Event::Arrive { .. }
            | Event::Vanish { .. }
            | Event::Fault { .. }
            | Event::Issue { .. }
            | Event::Request { .. }
            | Event::Response { .. }
            | Event::Hand { .. }
            | Event::Change { .. } => true,
        }
    }

    /// The quorum rule that a node with this configuration uses.
    pub(super) fn rule_of(&self, in_force: InForce) -> Rule {
        let at = |place: u8| self.plan.rule_at(if place == 0 { self.file } else { place });
        in_force.next.map_or_else(|| at(in_force.now).clone(), |next| Rule::joint(at(in_force.now), at(next)))
    }

    /// Sends a client request for a planned reconfiguration to `node`.
    pub(super) fn ask_for_change(&mut self, which: u8, node: NodeId, recorder: Option<&mut Recorder>) {
        let visitor = self.clients.len() - 1;
        let pending = self.clients[visitor].ask(Op::Reweigh { to: which }, node, self.now);
        self.ask(visitor as u16, pending, recorder);
    }

    /// Defers the completion of a write until the node's disk recovers. Returns false if the disk is not stalled.
    fn defer_if_stalled(&mut self, node: NodeId) -> bool {
        let is_stalled = self.weather.stalled_disks().contains(node);
        if is_stalled {
            self.overdue_writes.insert(node);
        }
        is_stalled
    }

    pub(super) fn begin_write(&mut self, node: NodeId) {
        let host = &mut self.hosts[node.index()];
        host.writes += 1;
        let mut stream = Stream::of(self.plan.seed, Force::Disk, u32::from(node.0), host.writes);
        let done = self.now + self.plan.disk.draw(&mut stream);
        self.queue.push(done, Event::Written { node, life: host.lives });
    }

    /// Samples the arrival time of a message sent now between a client and a node, and its inter-node hop. A client
    /// that is co-located with another node uses that node's links.
    fn client_arrival(&mut self, client: ClientId, node: NodeId, asking: bool) -> (Time, Leg) {
        self.client_messages += 1;
        let link = self.link_of(client, node, asking);
        if link.is_none() && self.plan.network.clients.is_none() {
            return (self.now, Leg::default());
        }
        let mut stream = Stream::of(self.plan.seed, Force::Client, 1 << 17, self.client_messages);
        let near = self.now + self.plan.network.clients.draw(&mut stream);
        let Some((from, to)) = link else { return (near, Leg::default()) };
        let law = self.network.distances.of(from, to).unwrap_or(&self.plan.network.delay);
        let mut takes = law.draw(&mut stream);
        for law in self.weather.added_delays(from, to) {
            takes.0 += law.draw(&mut stream).0;
        }
        let cut = self.weather.cuts(from, to);
        (near + takes, Leg { takes: u32::try_from(takes.0).unwrap_or(u32::MAX), cut })
    }

    /// Sends a response to a client.
    pub(super) fn reply(
        &mut self,
        node: NodeId,
        id: RequestId,
        outcome: Outcome,
        context: Option<Arc<Context>>,
    ) {
        let (at, leg) = self.client_arrival(id.client, node, false);
        let number = self.client_messages;
        if let Some(context) = context {
            self.contexts.insert(number, context);
        }
        self.queue.push(at, Event::Response { id, outcome, node, number, leg });
    }

    /// Returns the causal context that a client sends with request `id`.
    pub(super) fn hands_in(&self, id: RequestId) -> Option<Arc<Context>> {
        self.clients.get(usize::from(id.client.0))?.hands_in(id.seq)
    }

    /// Sends a client's request to a node, for the first time or again.
    pub(super) fn ask(&mut self, client: u16, pending: Pending, recorder: Option<&mut Recorder>) {
        let id = self.clients[usize::from(client)].request(pending.seq);
        let command = Command { request: id, op: pending.op };
        if let Some(recorder) = recorder {
            if pending.tries == 1 {
                recorder.called(self.now, command, pending.node);
            } else {
                recorder.history.tried(id);
            }
            let call = Detail::Call { command, attempt: pending.tries };
            recorder.push(Record::new(self.now, pending.node, call));
        }
        let (at, leg) = self.client_arrival(id.client, pending.node, true);
        self.queue.push(at, Event::Request { id, op: pending.op, node: pending.node, leg });
        self.watch(client);
    }

    /// Schedules a client's next timeout, unless an earlier one is already queued.
    pub(super) fn watch(&mut self, client: u16) {
        if self.plan.timers_by_hand {
            return;
        }
        let asker = &mut self.clients[usize::from(client)];
        let Some(deadline) = asker.next_deadline() else { return };
        if asker.queued.is_none_or(|queued| queued > deadline) {
            asker.queued = Some(deadline);
            self.queue.push(deadline, Event::Retry { client });
        }
    }

    /// Returns whether a request has really timed out now that the client's queue entry has been popped. If not,
    /// schedules the next timeout.
    pub(super) fn is_overdue(&mut self, client: u16) -> bool {
        let now = self.now;
        let asker = &mut self.clients[usize::from(client)];
        if asker.queued != Some(now) {
            return false;
        }
        asker.queued = None;
        let overdue = asker.next_deadline().is_some_and(|deadline| deadline <= now);
        if !overdue {
            self.watch(client);
        }
        overdue
    }

    /// Retries or abandons a request that has timed out.
    pub(super) fn overdue(&mut self, client: u16, mut recorder: Option<&mut Recorder>) {
        let Some(overdue) = self.clients[usize::from(client)].overdue(self.now) else { return };
        let (Overdue::Again(pending) | Overdue::GivenUp(pending)) = overdue;
        let id = self.clients[usize::from(client)].request(pending.seq);
        if let Some(recorder) = recorder.as_deref_mut() {
            recorder.history.timed_out(self.now, id, !pending.given_up);
        }
        if pending.given_up {
            self.told(id, Outcome::Unknown, (pending.node, Leg::default()), recorder);
            self.go_on(id);
            self.watch(client);
        } else {
            self.ask(client, pending, recorder);
        }
    }

    /// Records the outcome of a request, or that the client has given it up.
    fn told(
        &self,
        id: RequestId,
        outcome: Outcome,
        (node, leg): (NodeId, Leg),
        recorder: Option<&mut Recorder>,
    ) {
        if let Some(recorder) = recorder {
            recorder.returned(self.now, id, node, outcome);
            let answer = Detail::Return { request: id, outcome, takes: Span(leg.takes.into()) };
            recorder.push(Record::new(self.now, node, answer));
        }
    }

    /// Schedules the requests that follow a finished one: the same closed-loop client's next request, and a request
    /// from the client whose turn is next.
    fn go_on(&mut self, id: RequestId) {
        let client = id.client.0;
        // The last client only sends manual requests, so it never takes a turn.
        let next = (client + 1) % (self.clients.len() as u16 - 1).max(1);
        let takes_turn = |client: u16| self.clients[usize::from(client)].plan().takes_turns();
        let goes_on = (!takes_turn(client)).then_some(client);
        let is_planned = usize::from(client) + 1 < self.clients.len();
        let follows = Some(next).filter(|next| is_planned && takes_turn(*next));
        for client in goes_on.into_iter().chain(follows) {
            let asker = &self.clients[usize::from(client)];
            if let Pace::Closed { .. } = asker.plan().pace {
                let next = self.now + asker.rest(self.plan.seed, id.seq);
                self.queue.push(next, Event::Issue { client });
            }
        }
    }

    pub(super) fn issue(&mut self, client: u16, recorder: Option<&mut Recorder>) {
        let (seed, now) = (self.plan.seed, self.now);
        let asker = &mut self.clients[usize::from(client)];
        if asker.is_finished() {
            return;
        }
        let pending = asker.issue(seed, now);
        if let Pace::Open { .. } = asker.plan().pace {
            let next = now + asker.rest(seed, pending.seq);
            self.queue.push(next, Event::Issue { client });
        }
        self.ask(client, pending, recorder);
    }

    /// Returns the inter-node link that a client's request or response crosses, or `None` if the client reaches the
    /// node directly.
    fn link_of(&self, client: ClientId, node: NodeId, asking: bool) -> Option<(NodeId, NodeId)> {
        let at = self.clients.get(usize::from(client.0))?.stands()?;
        (at != node).then_some(if asking { (at, node) } else { (node, at) })
    }

    /// Whether a message between a client and a node, which would arrive now, is lost
    /// on a link between nodes.
    pub(super) fn is_cut_off(&self, id: RequestId, node: NodeId, asking: bool, leg: Leg) -> bool {
        leg.cut || self.link_of(id.client, node, asking).is_some_and(|(from, to)| self.weather.cuts(from, to))
    }

    /// Records in the trace that a Byzantine node has just lied.
    pub(super) fn told_lie(&self, lie: Lie, recorder: Option<&mut Recorder>) {
        if let Some(trace) = recorder.and_then(|recorder| recorder.trace.as_mut()) {
            trace.note_lie(lie, self.now);
        }
    }

    /// Records a reply for a client that waits for several matching replies. Returns the total weight of the nodes
    /// that have sent this outcome.
    pub(super) fn vouch(&mut self, id: RequestId, outcome: Outcome, node: NodeId) -> Weight {
        let asker = self.clients.get_mut(usize::from(id.client.0));
        let nodes = asker.map(|asker| asker.vouch(id.seq, node, outcome)).unwrap_or_default();
        self.plan.rule_at(self.file).weight(nodes)
    }

    pub(super) fn answer(
        &mut self,
        id: RequestId,
        outcome: Outcome,
        (node, leg): (NodeId, Leg),
        context: Option<Arc<Context>>,
        recorder: Option<&mut Recorder>,
    ) {
        let client = id.client.0;
        let Some(asker) = self.clients.get_mut(usize::from(client)) else { return };
        if self.plan.timers_by_hand && matches!(outcome, Outcome::Redirect(_)) {
            return;
        }
        match asker.answered(id.seq, node, outcome, context, self.now) {
            Answered::Finished => {
                self.told(id, outcome, (node, leg), recorder);
                self.go_on(id);
            }
            Answered::Belated => self.told(id, outcome, (node, leg), recorder),
            Answered::Again(pending) => self.ask(client, pending, recorder),
            Answered::Late => {}
        }
    }
}
