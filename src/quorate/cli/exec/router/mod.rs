//! The event loop of `quorate exec`. Its clock stays at 0 until all nodes have replied to `init`.

mod faults;
mod messages;
mod requests;

use super::clients::{Clients, Request};
use super::conditions::Conditions;
use super::defect::Defect;
use super::network::Network;
use super::node::{GRACE, Node};
use super::process::{LINES_WAITING_MAX, Launcher, Printed};
use super::recorder::{OPERATIONS_MAX, Recorder};
use super::report::{Run, Tally};
use super::services::Services;
use super::wire::Completion;
use super::workload::Workload;
use crate::cli::Failure;
use crate::cli::interrupt::Interrupt;
use crate::cli::progress::Ticker;
use crate::model::{Lang, NodeId, Span, Time, said};
use messages::Packet;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::mpsc::Receiver;
use std::time::{Duration, Instant};

/// How often to check for signals and to check the health of the nodes.
const POLL: Duration = Duration::from_millis(20);
/// The report warns about a node if at least this many of its most recent requests timed out.
const UNANSWERED_LEAST: u32 = 2;

enum Event {
    Fault {
        index: u16,
        opens: bool,
    },
    Message(Packet),
    Request(Request),
    /// A reply from the given node reaches the client.
    Reply(Request, NodeId, Completion),
    Timeout(Request),
}

/// Why a run ends early.
enum Abort {
    Node(NodeId, Defect),
    Command(Failure),
}

pub(super) struct Router<'a> {
    conditions: &'a Conditions,
    launcher: &'a Launcher<'a>,
    lang: Lang,
    began: Option<Instant>,
    /// The pending events, ordered by time and then by scheduling order.
    events: BTreeMap<(Time, u64), Event>,
    scheduled: u64,
    /// The number of fault start and end events that have not yet occurred.
    faults_ahead: usize,
    faults_begun: usize,
    /// The nodes that are not down.
    nodes: BTreeMap<NodeId, Node>,
    /// The nodes that were killed because their clean shutdown took too long.
    overdue: BTreeSet<NodeId>,
    /// The total size of each node's in-flight messages.
    under_way: Vec<usize>,
    network: Network<'a>,
    clients: Clients,
    services: Services,
    recorder: Recorder,
    tally: Tally,
    workload: Workload,
    /// The first node that sent a Maelstrom `error` reply without an integer `code`. The final report warns about it.
    codeless: Option<NodeId>,
}

impl<'a> Router<'a> {
    /// Starts the nodes.
    pub fn start(
        conditions: &'a Conditions,
        launcher: &'a Launcher<'a>,
        lang: Lang,
    ) -> Result<Self, Failure> {
        let (plan, nodes) = (&conditions.plan, conditions.roster.size);
        let mut router = Self {
            conditions,
            launcher,
            lang,
            began: None,
            events: BTreeMap::new(),
            scheduled: 0,
            faults_ahead: 0,
            faults_begun: 0,
            nodes: BTreeMap::new(),
            overdue: BTreeSet::new(),
            under_way: vec![0; nodes],
            network: Network::new(plan, nodes),
            clients: Clients::new(plan, nodes, conditions.gap),
            services: Services::new(plan.seed),
            recorder: Recorder::new(&launcher.name(), conditions.roster),
            tally: Tally::default(),
            workload: Workload::default(),
            codeless: None,
        };
        router.schedule_faults();
        NodeId::all(nodes).try_for_each(|id| router.launch(id))?;
        Ok(router)
    }

    /// Runs to the end, and kills the nodes.
    pub fn run(mut self, lines: &Receiver<Printed>, interrupt: &Interrupt) -> Result<Run, Failure> {
        let defect = match self.route(lines, interrupt) {
            Ok(()) => None,
            Err(Abort::Node(id, defect)) => {
                if let (Defect::Nonsense(..) | Defect::Died(_), Some(node)) = (&defect, self.nodes.get(&id)) {
                    node.process.await_traceback();
                }
                let sentence = defect.sentence(&self.conditions.roster.name(id), self.lang);
                Some((id, sentence, self.last_lines(id)))
            }
            Err(Abort::Command(failure)) => return Err(failure),
        };
        for request in Vec::from_iter(self.clients.pending()) {
            self.on_timeout(request);
        }
        let mut warnings = self.warnings();
        if defect.is_none() && self.workload.mismatch(self.lang).is_none() {
            warnings.extend(self.conditions.roster.ids().filter_map(|id| self.suspicion(id)));
        }
        Ok(Run {
            recording: self.began.map(|_| self.recorder.finish()),
            tally: self.tally,
            workload: self.workload,
            faults: self.faults_begun,
            defect,
            warnings,
        })
    }

    fn route(&mut self, lines: &Receiver<Printed>, interrupt: &Interrupt) -> Result<(), Abort> {
        let (mut ticker, mut polled) = (Ticker::start(), Instant::now());
        while !interrupt.is_caught() && !self.is_over() && !self.workload.has_read_set {
            let first = lines.recv_timeout(self.idle_time());
            for printed in first.into_iter().chain(lines.try_iter().take(LINES_WAITING_MAX)) {
                let id = printed.node;
                self.on_printed(printed).map_err(|defect| Abort::Node(id, defect))?;
            }
            if self.began.is_some() {
                self.advance().map_err(Abort::Command)?;
            } else if self.nodes.values().all(Node::is_ready) {
                self.began = Some(Instant::now());
            }
            if polled.elapsed() >= POLL {
                polled = Instant::now();
                self.finish_shutdowns().map_err(Abort::Command)?;
                self.check_nodes()?;
                ticker.tick(|| self.progress());
            }
        }
        self.check_nodes()
    }

    fn now(&self) -> Time {
        Time(self.began.map_or(0, |began| began.elapsed().as_micros() as u64))
    }

    fn schedule(&mut self, at: Time, event: Event) {
        self.scheduled += 1;
        self.events.insert((at, self.scheduled), event);
    }

    fn idle_time(&self) -> Duration {
        let next = self.events.keys().next().map(|(at, _)| *at).into_iter().chain(self.next_turn()).min();
        let until = |at: Time| Duration::from_micros(at.0.saturating_sub(self.now().0));
        self.began.and(next).map_or(POLL, until).min(POLL)
    }

    /// Processes the events and issues the requests that are due.
    fn advance(&mut self) -> Result<(), Failure> {
        let now = self.now();
        while let Some(due) = self.events.first_entry().filter(|first| first.key().0 <= now) {
            match due.remove() {
                Event::Fault { index, opens } => self.on_fault(index, opens)?,
                Event::Message(packet) => self.on_arrival(&packet),
                Event::Request(request) => self.on_request(request),
                Event::Reply(request, node, completion) => _ = self.complete(request, node, completion),
                Event::Timeout(request) => self.on_timeout(request),
            }
        }
        while self.next_turn().is_some_and(|at| at <= now) {
            self.issue();
        }
        Ok(())
    }

    /// Returns whether the run is finished. After the last request, it waits for replies, for clean shutdowns, and
    /// until any silent node responds or times out.
    fn is_over(&self) -> bool {
        let deadline = self.conditions.end + Span(self.conditions.timeout.as_micros() as u64);
        self.began.is_some()
            && self.next_turn().is_none()
            && (self.faults_ahead == 0 || self.clients.issued == OPERATIONS_MAX)
            && (self.clients.pending().next().is_none() || self.now() > deadline)
            && self.nodes.values().all(|node| !node.is_stopping() && node.silence(self.is_calm()).is_none())
    }

    fn check_nodes(&mut self) -> Result<(), Abort> {
        let is_calm = self.is_calm();
        for (id, node) in &mut self.nodes {
            node.check(self.conditions.timeout, is_calm).map_err(|defect| Abort::Node(*id, defect))?;
        }
        Ok(())
    }

    fn progress(&self) -> String {
        if let Some((id, _)) = self.nodes.iter().find(|(_, node)| self.began.is_none() && !node.is_ready()) {
            return said!(
                self.lang,
                "waiting for `init_ok` from {node}",
                node = self.conditions.roster.name(*id)
            );
        }
        let (seconds, succeeded, count) =
            (self.now().0 / 1_000_000, self.tally.succeeded, self.clients.issued);
        said!(
            self.lang,
            "{seconds} s: {succeeded} of {count} operations have succeeded",
            seconds,
            succeeded,
            count
        )
    }

    fn last_lines(&mut self, id: NodeId) -> String {
        self.nodes.remove(&id).map(|node| node.process.into_last_lines(self.lang)).unwrap_or_default()
    }

    /// Returns a warning if a node was not serving clients at the end of the run. The cause may be another node or
    /// a fault.
    fn suspicion(&mut self, id: NodeId) -> Option<String> {
        let (count, node) =
            (self.nodes.get(&id).filter(|node| !node.is_paused)?.unanswered, self.conditions.roster.name(id));
        let sentence = if count >= UNANSWERED_LEAST {
            said!(self.lang, "warning: the last {count} requests to {node} timed out.", count, node)
        } else if self.tally.succeeded == 0 && id.index() == 0 {
            said!(self.lang, "warning: no request to {node} succeeded.", node)
        } else {
            return None;
        };
        Some(sentence + &self.last_lines(id))
    }

    fn warnings(&self) -> Vec<String> {
        let (lang, count) = (self.lang, self.recorder.left_out);
        let warnings = [
            (self.clients.issued == OPERATIONS_MAX).then(|| {
                said!(
                    lang,
                    "warning: the run ended early because it reached the limit of {OPERATIONS_MAX} \
                     operations.",
                    OPERATIONS_MAX
                )
            }),
            (count > 0).then(|| {
                said!(
                    lang,
                    "warning: the recording is full, so {count} messages or faults were omitted. All client \
                 operations were recorded.",
                    count
                )
            }),
            self.services.weak_store().map(|service| {
                said!(lang, "warning: the nodes use {service}, which may return stale values.", service)
            }),
            self.codeless.map(|id| {
                said!(
                    lang,
                    "warning: {node} sent an error without an integer `code`, so the request's outcome is \
                 treated as unknown.",
                    node = self.conditions.roster.name(id)
                )
            }),
        ];
        let overdue = self.overdue.iter().map(|id| {
            let (node, seconds) = (self.conditions.roster.name(*id), GRACE.as_secs());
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
