//! The simulator's input. Together with the protocol's configuration, it fully determines a run.

use super::change::{PlannedReconfiguration, SettingsChange};
use super::clients::ClientPlan;
use super::clock::Clock;
use super::delay::Delay;
use super::fault::{Fault, FaultKind, Shutdown};
use super::manual_action::ManualAction;
use crate::model::{InitialNode, Lie, NodeId, NodeSet, Settings, Setup, Span, Term, Time, Topology};
use crate::quorum::Rule;

/// The number of sequential messages between nodes that answering a request, or meeting another liveness goal, may
/// take.
const MESSAGE_HOPS_MAX: u64 = 12;

/// The simulator's input. The same plan and protocol configuration always produce exactly the same events.
#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    /// The quorum rule at the start; it also gives the number of nodes.
    pub rule: Rule,
    /// The sites, and the node configuration that the protocol supports.
    pub topology: Topology,
    /// The seed of all random numbers.
    pub seed: u64,
    /// The links between nodes.
    pub network: Network,
    /// The time that a write to disk takes.
    pub disk: Delay,
    /// Each node's clock. Nodes beyond the end of the list have perfect clocks.
    pub clocks: Vec<Clock>,
    /// The terms of each node's initial log entries, if the protocol has a log. Nodes beyond the end of the list
    /// start with an empty log.
    pub logs: Vec<Vec<Term>>,
    /// The starting state of every node. It is empty if the scenario specifies nothing beyond the logs.
    pub initial_states: Vec<InitialNode>,
    /// The false messages and replies of Byzantine nodes and their twins.
    pub lies: Vec<Lie>,
    /// The faults, all of which are enabled. See also [`Self::effective_faults`].
    pub faults: Vec<Fault>,
    /// The manual actions.
    pub manual_actions: Vec<ManualAction>,
    /// The planned changes of the quorum rule.
    pub changes: Vec<PlannedReconfiguration>,
    /// The planned changes of timing and priorities, sorted by time.
    pub settings_changes: Vec<SettingsChange>,
    /// The clients and their requests.
    pub clients: Vec<ClientPlan>,
    /// Whether clients write the values `a`, `b`, `c` and so on without skipping the values that are reserved for
    /// manual requests.
    pub consecutive_values: bool,
    /// Whether timers only fire manually. If so, clients also never retry or follow redirects.
    pub timers_by_hand: bool,
}

/// The links between nodes, and between clients and nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Network {
    /// The delay of a message from one node to another.
    pub delay: Delay,
    /// Delay overrides for specific kinds of message, by name. Names that the protocol does not use are ignored.
    pub own: Vec<(&'static str, Delay)>,
    /// The delay of a request or response between a client and a node that it reaches directly.
    pub clients: Delay,
    /// The share of messages that are lost, in parts per million.
    pub loss_ppm: u32,
    /// The share of messages that arrive twice, in parts per million.
    pub duplicate_ppm: u32,
    /// Whether links behave like TCP. Messages then arrive in order and without duplicates, and a random loss only
    /// causes a retransmission. A crash at either end, a cut or a manual drop breaks the connection, which loses
    /// the messages in flight. Later messages use a new connection. While a link is cut, all messages on it are
    /// lost.
    pub fifo: bool,
}

impl Default for Network {
    fn default() -> Self {
        Self {
            delay: Delay::Uniform { least: 8_000, most: 14_000 },
            own: Vec::new(),
            clients: Delay::Constant(1_000),
            loss_ppm: 0,
            duplicate_ppm: 0,
            fifo: false,
        }
    }
}

impl Network {
    /// The delays of all kinds of messages.
    fn delays(&self) -> impl Iterator<Item = &Delay> {
        std::iter::once(&self.delay).chain(self.own.iter().map(|(_, delay)| delay))
    }

    /// The shortest and the longest delay that a message between nodes can have.
    #[must_use]
    pub(crate) fn bounds(&self) -> (Span, Span) {
        let bounds = self.delays().map(Delay::bounds);
        bounds.reduce(|one, other| (one.0.min(other.0), one.1.max(other.1))).unwrap_or_default()
    }

    /// Returns a rarely exceeded delay for the slowest kind of message. See [`Delay::seldom_exceeded`].
    #[must_use]
    pub(crate) fn seldom_exceeded(&self, hardly: bool) -> Span {
        self.delays().map(|delay| delay.seldom_exceeded(hardly)).max().unwrap_or_default()
    }
}

impl Plan {
    /// Returns the faults as they take effect in a protocol, in the same order. The `diskless` nodes use no disk.
    ///
    /// Without an agent, an agent pause suspends the whole node. A clean shutdown during a pause or a disk stall
    /// becomes an ordinary crash, because the node cannot finish its writes.
    #[must_use]
    pub fn effective_faults(&self, diskless: NodeSet, has_agent: bool) -> Vec<Fault> {
        let mut faults = self.faults.clone();
        if !has_agent {
            faults.iter_mut().for_each(|fault| fault.kind.widen_agent_pause());
        }
        for index in 0..faults.len() {
            let FaultKind::Crash { node, shutdown: Shutdown::Clean, .. } = faults[index].kind else {
                continue;
            };
            let at = faults[index].from;
            let prevents_writes = |(place, other): (usize, &Fault)| {
                // Faults that start or end at the same time do so in the order of the list.
                let is_paused = other.kind == FaultKind::Pause { node }
                    && other.until.is_none_or(|until| (at, index) < (until, place))
                    && (other.from, place) < (at, index);
                is_paused || other.stalls_disk(node, at) && !diskless.contains(node)
            };
            if faults.iter().enumerate().any(prevents_writes) {
                faults[index].kind.simplify();
            }
        }
        faults
    }

    /// Returns the time after which conditions are stable until `end`. By then, every temporary fault has ended,
    /// every permanent fault has started, and no more manual actions affect messages or timers.
    ///
    /// ```
    /// use quorate_lab::{model::{NodeId, Time}, quorum::Rule, sim::{Fault, FaultKind, Plan}};
    /// let crash = |from, until| Fault::new(FaultKind::crash(NodeId(0)), Time::ms(from), until);
    /// let mut plan = Plan::calm(Rule::majority(3, 1), 1);
    /// assert_eq!(plan.calm_from(Time::ms(900)), Time(0));
    /// plan.faults = vec![crash(100, Some(Time::ms(400))), crash(500, None)];
    /// assert_eq!(plan.calm_from(Time::ms(900)), Time::ms(500));
    /// assert_eq!(plan.calm_from(Time::ms(450)), Time::ms(400));
    /// ```
    #[must_use]
    pub fn calm_from(&self, end: Time) -> Time {
        let windows = self.faults.iter().flat_map(|fault| [Some(fault.from), fault.until]).flatten();
        let action_times = self.manual_actions.iter().filter_map(|action| match action {
            ManualAction::Drop { at, .. }
            | ManualAction::Deliver { at, .. }
            | ManualAction::Timeout { at, .. }
            | ManualAction::PutOff { at, .. } => Some(*at),
            // A message that is never released is as good as lost.
            ManualAction::Hold { at, until, .. } => Some(until.unwrap_or(*at)),
            // A delayed or duplicated message is just ordinary latency, and a request is not a fault.
            ManualAction::Delay { .. } | ManualAction::Duplicate { .. } | ManualAction::Propose { .. } => {
                None
            }
        });
        windows.chain(action_times).chain(self.change_times()).filter(|at| *at < end).max().unwrap_or(Time(0))
    }

    /// Returns the times of the changes of the quorum rule, and then those of the changes of settings.
    pub fn change_times(&self) -> impl Iterator<Item = Time> {
        self.changes
            .iter()
            .map(|change| change.at)
            .chain(self.settings_changes.iter().map(|change| change.at))
    }

    /// Returns whether the setting with this ID changes during the run.
    #[must_use]
    pub fn changes_setting(&self, id: &str) -> bool {
        self.settings_changes.iter().flat_map(|change| &change.values).any(|(own, _)| *own == id)
    }

    /// Returns whether any timing setting changes during the run.
    #[must_use]
    pub fn changes_timing(&self) -> bool {
        self.settings_changes.iter().any(|change| !change.values.is_empty())
    }

    /// Returns a node's election priority at a time.
    #[must_use]
    pub fn priority_at(&self, node: NodeId, at: Time) -> u16 {
        let changed = SettingsChange::priorities_at(&self.settings_changes, at);
        self.topology.priority_among(changed.unwrap_or(&self.topology.priorities), node)
    }

    /// Returns the time allowed for the chain of messages that answers a request or meets another liveness goal. It
    /// includes all permanent sources of delay, and any backward clock jumps.
    #[must_use]
    pub(crate) fn message_chain_time(&self) -> Span {
        let manual_delays = self.manual_actions.iter().map(|action| match action {
            ManualAction::Delay { by, .. } | ManualAction::Duplicate { by, .. } => by.0,
            ManualAction::Drop { .. }
            | ManualAction::Deliver { .. }
            | ManualAction::Hold { .. }
            | ManualAction::Timeout { .. }
            | ManualAction::PutOff { .. }
            | ManualAction::Propose { .. } => 0,
        });
        let slow = self.faults.iter().map(|fault| match &fault.kind {
            FaultKind::Slow { extra, .. } if fault.until.is_none() => extra.seldom_exceeded(true).0,
            FaultKind::Crash { .. }
            | FaultKind::Pause { .. }
            | FaultKind::AgentPause { .. }
            | FaultKind::DiskStall { .. }
            | FaultKind::Partition { .. }
            | FaultKind::Cut { .. }
            | FaultKind::Loss { .. }
            | FaultKind::Slow { .. }
            | FaultKind::Jump { .. } => 0,
        });
        let added = manual_delays.max().unwrap_or(0) + slow.max().unwrap_or(0);
        // Allow one message an extreme delay, because on a FIFO link all later messages wait for it.
        let all = (self.deliver_and_persist_us(false) + added)
            .saturating_mul(MESSAGE_HOPS_MAX)
            .saturating_add(self.deliver_and_persist_us(true));
        Span(all.saturating_add(self.clock_rewind_delay_us()))
    }

    /// Returns a rarely exceeded bound on the time to deliver a message and write it to disk. If `hardly` is set,
    /// the bound is almost never exceeded.
    fn deliver_and_persist_us(&self, hardly: bool) -> u64 {
        self.tail_delay(hardly).0 + self.disk.seldom_exceeded(hardly).0
    }

    /// Returns a rarely exceeded bound on a round trip to another node, including one disk write.
    #[must_use]
    pub fn round_trip(&self) -> Span {
        Span(2 * self.tail_delay(false).0 + self.disk.seldom_exceeded(false).0)
    }

    /// The extra time, in µs, that timers and leases take because clocks jump back while they run.
    fn clock_rewind_delay_us(&self) -> u64 {
        let jumps = self.faults.iter().map(|fault| match &fault.kind {
            // A clock that jumped ahead jumps back when the fault ends.
            FaultKind::Jump { by_ms, .. } if *by_ms < 0 || fault.until.is_some() => {
                by_ms.unsigned_abs().into()
            }
            FaultKind::Crash { .. }
            | FaultKind::Pause { .. }
            | FaultKind::AgentPause { .. }
            | FaultKind::DiskStall { .. }
            | FaultKind::Partition { .. }
            | FaultKind::Cut { .. }
            | FaultKind::Loss { .. }
            | FaultKind::Slow { .. }
            | FaultKind::Jump { .. } => 0u64,
        });
        let back = Span::ms(jumps.sum());
        self.clocks.iter().map(|clock| clock.true_span(back)).fold(back, Span::max).0
    }

    /// Returns the longest time that a client needs to find a working node after its first attempt fails. The
    /// client tries the nodes in turn, including those that never recover. `retries` says whether it may retry a
    /// write at another node.
    #[must_use]
    pub(crate) fn client_failover_time(&self, retries: bool) -> Span {
        let permanent = self.faults.iter().filter(|fault| fault.until.is_none());
        let gone: NodeSet = permanent.filter_map(|fault| fault.kind.node()).collect();
        let retry =
            self.clients.iter().map(|client| self.client_timeout(client, retries).0).max().unwrap_or(0);
        let one_way_us = self.network.clients.seldom_exceeded(true).0;
        Span(2 * one_way_us + retry * (2 + gone.len() as u64))
    }

    /// Returns how long a client waits for a reply before it tries another node. A co-located client also allows
    /// for the round trip to other nodes. A client that cannot retry writes waits at least as long as the messages
    /// between nodes may take, because it would otherwise move on and its next read would interfere with the
    /// unfinished write.
    pub(super) fn client_timeout(&self, client: &ClientPlan, retries: bool) -> Span {
        let least =
            if retries { 0 } else { self.deliver_and_persist_us(false).saturating_mul(MESSAGE_HOPS_MAX) };
        let wait = client.retry.max(Span(least));
        let Some(at) = client.colocated_node() else { return wait };
        let slow = |is_request: bool| {
            let extra = self.faults.iter().filter_map(|fault| {
                let FaultKind::Slow { from, to, extra } = &fault.kind else { return None };
                let ends = if is_request { from } else { to };
                ends.contains(at).then(|| extra.seldom_exceeded(false).0)
            });
            extra.max().unwrap_or(0)
        };
        let links = 2 * self.tail_delay(false).0 + slow(true) + slow(false);
        Span(wait.0.saturating_add(links))
    }

    /// Returns the set-up at the start of the run. Its rule includes any twins.
    #[must_use]
    pub const fn setup<'a>(&'a self, settings: &'a Settings) -> Setup<'a> {
        Setup::new(&self.rule, &self.topology, settings)
    }

    /// Returns whether two plans start with the same nodes, which are configured alike and tell the same lies.
    pub(super) fn has_same_cluster(&self, other: &Self) -> bool {
        self.rule == other.rule
            && self.topology == other.topology
            && self.initial_states == other.initial_states
            && self.lies == other.lies
            && self.consecutive_values == other.consecutive_values
    }

    /// Returns the quorum rule at an index, where 0 is the initial rule and the planned changes start at 1.
    #[must_use]
    pub(crate) fn rule_at(&self, place: u8) -> &Rule {
        let change = usize::from(place).checked_sub(1).and_then(|place| self.changes.get(place));
        change.map_or(&self.rule, |change| &change.rule)
    }

    /// Creates a plan with ideal conditions: default links, instant disks, perfect clocks, no faults and no clients.
    #[must_use]
    pub fn calm(rule: Rule, seed: u64) -> Self {
        Self {
            rule,
            topology: Topology::default(),
            seed,
            network: Network::default(),
            disk: Delay::NONE,
            clocks: Vec::new(),
            logs: Vec::new(),
            initial_states: Vec::new(),
            lies: Vec::new(),
            faults: Vec::new(),
            manual_actions: Vec::new(),
            changes: Vec::new(),
            settings_changes: Vec::new(),
            clients: Vec::new(),
            consecutive_values: false,
            timers_by_hand: false,
        }
    }
}
