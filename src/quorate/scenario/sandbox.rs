//! The initial scenario of each protocol's sandbox, and the scenario edits that live runs need.

use super::{DURATION_MAX, Scenario};
use crate::catalogue::{self, Entry, Problem};
use crate::model::{Lang, Latency, NodeId, NodeSet, Setting, Site, Span, SpanRange, Text, Time, Topology};
use crate::sim::{
    ClientPlan, Delay, Fault, FaultKind, ManualAction, Pace, PlannedReconfiguration, SettingsChange,
    SimulatedRun, WorkloadKind,
};

/// The suffix that turns a protocol's ID into the name of its sandbox.
const SANDBOX_ID_SUFFIX: &str = "/sandbox";
/// With this seed, Raft's first election is early and has a single candidate.
const SEED: u64 = 6;
/// Links are slow enough to watch, and a round trip still fits into every protocol's default timeouts.
const LINK_DELAY: Delay = Delay::Uniform { least: 18_000, most: 24_000 };
const CLIENT_DELAY: Delay = Delay::Constant(10_000);

/// The length of a pause that ends by itself, like one for garbage collection.
pub const BRIEF_PAUSE: Span = Span::ms(300);

const REGIONS: [Text; 3] = [text!("East"), text!("West"), text!("Europe")];
/// Two regions, by index, and the one-way delay between them in ms.
const REGION_LATENCIES: [([usize; 2], u64); 3] = [([0, 1], 32), ([0, 2], 40), ([1, 2], 70)];
const PPM_PER_PERCENT: u64 = 10_000;
/// The number of timeouts for which a live run is simulated ahead before it is judged.
pub(crate) const LOOK_AHEAD_TIMEOUTS: u64 = 5;
const LOOK_AHEAD_MIN: Span = Span::ms(2_000);

/// A fault on all links between nodes, which the sandbox sets with a slider.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NetworkCondition {
    /// The extra delay of every message, in ms.
    Delay,
    /// The share of messages that are lost, in percent.
    Loss,
}

impl NetworkCondition {
    /// Returns the largest value. That of the delay exceeds every default election timeout.
    #[must_use]
    pub const fn max(self) -> u64 {
        match self {
            Self::Delay => 500,
            Self::Loss => 100,
        }
    }

    pub(crate) fn fault(self, value: u64, nodes: usize) -> FaultKind {
        let all = NodeSet::full(nodes);
        match self {
            Self::Delay => FaultKind::Slow { from: all, to: all, extra: Delay::Constant(Span::ms(value).0) },
            Self::Loss => FaultKind::loss((value * PPM_PER_PERCENT) as u32),
        }
    }

    /// Returns the value that a fault sets in a cluster of this many nodes, or `None` for any other kind of fault.
    #[must_use]
    pub fn value_of(self, fault: &FaultKind, nodes: usize) -> Option<u64> {
        match (self, fault) {
            (Self::Delay, FaultKind::Slow { from, to, extra: Delay::Constant(us) }) => {
                (from.and(*to) == NodeSet::full(nodes)).then(|| us.div_ceil(1_000))
            }
            (Self::Loss, FaultKind::Loss { links: None, ppm }) => {
                Some(u64::from(*ppm).div_ceil(PPM_PER_PERCENT))
            }
            _ => None,
        }
    }

    /// Returns the sum of the faults that are in effect at a time.
    #[must_use]
    pub fn value_at(self, scenario: &Scenario, at: Time) -> u64 {
        let is_active = |fault: &&Fault| fault.enabled && fault.lasts_at(at);
        let active = scenario.faults.iter().filter(is_active);
        active.filter_map(|fault| self.value_of(&fault.kind, scenario.instances())).sum()
    }
}

/// The sandbox with this name, if its protocol is loaded.
pub(super) fn find_by_name(id: &str) -> Option<Scenario> {
    let entry =
        catalogue::find(id.strip_suffix(SANDBOX_ID_SUFFIX)?).filter(|entry| entry.is_fully_loaded())?;
    Some(Scenario::sandbox(entry))
}

/// Returns the clients of a sandbox. They connect to non-voting nodes, which act as proposers, transaction
/// participants or lock contenders.
fn default_clients(scenario: &Scenario) -> Vec<ClientPlan> {
    let mut non_voters = scenario.nodes().filter(|node| scenario.weights[node.index()] == 0);
    let has_leader = scenario.spec().roles.iter().any(|role| role.is_stable_leader());
    let rests = |ms| Pace::Closed { window: 1, think: SpanRange::exactly(Span::ms(ms)) };
    let client = ClientPlan {
        start: Time::ms(if has_leader { 230 } else { 40 }),
        pace: rests(100),
        target: non_voters.next(),
        ..ClientPlan::default()
    };
    match scenario.entry.about.solves {
        [Problem::Average] => Vec::new(),
        [Problem::Value] => vec![ClientPlan { limit: Some(1), ..client }],
        [Problem::Commit, ..] => {
            let target = client.target.or(scenario.nodes().nth(1));
            vec![ClientPlan { asks: WorkloadKind::Pairs, target, retry: Span::ms(500), ..client }]
        }
        [Problem::Lock, ..] => {
            // Use a long timeout, so that a client does not switch nodes while it waits for the lock.
            let first = ClientPlan { pace: rests(250), retry: Span::ms(1_000), ..client };
            let second =
                ClientPlan { start: first.start + Span::ms(150), target: non_voters.next(), ..first };
            vec![first, second]
        }
        _ => vec![client],
    }
}

impl Scenario {
    /// Creates the initial scenario of a protocol's sandbox.
    #[must_use]
    pub fn sandbox(entry: &'static Entry) -> Self {
        Self {
            id: [entry.id, SANDBOX_ID_SUFFIX].concat(),
            ..Self::sandbox_with_nodes(entry, entry.sandbox.weights.len())
        }
    }

    /// Creates a protocol's sandbox with `nodes` nodes, by adding or removing voters.
    pub(crate) fn sandbox_with_nodes(entry: &'static Entry, nodes: usize) -> Self {
        let mut weights = entry.sandbox.weights.to_vec();
        let nodes = nodes.max(entry.sandbox.min_nodes);
        while let Some(last) =
            weights.iter().rposition(|weight| *weight > 0).filter(|_| weights.len() != nodes)
        {
            if weights.len() < nodes { weights.insert(last + 1, 1) } else { _ = weights.remove(last) }
        }
        let thresholds = entry.spec.default_thresholds(&weights);
        let mut sandbox =
            Self { thresholds, weights, seed: SEED, consecutive_values: true, ..Self::plain(entry, nodes) };
        (sandbox.network.delay, sandbox.network.clients) = (LINK_DELAY, CLIENT_DELAY);
        sandbox.settings = entry.sandbox_settings();
        sandbox.clients = default_clients(&sandbox);
        sandbox
    }

    /// Creates a protocol's sandbox with `nodes` nodes. If the names of the regions have a language, and the sandbox
    /// [can have regions](Self::can_have_regions), its nodes are spread over three of them.
    pub(crate) fn sandbox_with(entry: &'static Entry, nodes: usize, regions: Option<Lang>) -> Self {
        let is_default = nodes == entry.sandbox.weights.len();
        let sandbox = if is_default { Self::sandbox(entry) } else { Self::sandbox_with_nodes(entry, nodes) };
        let Some(lang) = regions.filter(|_| sandbox.can_have_regions()) else { return sandbox };
        let (names, count) = (REGIONS.map(|name| name.get(lang).to_owned()), sandbox.weights.len());
        let ends = [0, count.div_ceil(3), count - count / 3, count].map(NodeSet::full);
        let site = |index: usize| Site::new(names[index].clone(), ends[index + 1].minus(ends[index]));
        let latency = |(between, ms): ([usize; 2], u64)| {
            Latency::new(between.map(|index| names[index].clone()), SpanRange::exactly(Span::ms(ms)))
        };
        let first = NodeId(0);
        Self {
            id: String::new(),
            sites: (0..names.len()).map(site).collect(),
            latencies: REGION_LATENCIES.map(latency).into(),
            leader: entry.heeds.leader.then_some(first),
            // The sandbox's own delays would hide the short links within a region.
            network: Self::plain(entry, count).network,
            clients: sandbox
                .clients
                .iter()
                .map(|plan| ClientPlan { target: Some(first), ..plan.clone() })
                .collect(),
            ..sandbox
        }
    }

    /// Returns whether all nodes have the same job, and there is one for each region.
    #[must_use]
    pub fn can_have_regions(&self) -> bool {
        self.entry.sandbox.is_symmetric && self.weights.len() >= REGIONS.len()
    }

    /// Returns the language in which the sites are named, if they are the sandbox's three regions.
    #[must_use]
    pub fn regions_lang(&self) -> Option<Lang> {
        let has_regions = |lang: &Lang| REGIONS.iter().all(|name| self.site(name.get(*lang)).is_some());
        Lang::ALL.iter().copied().find(has_regions).filter(|_| self.sites.len() == REGIONS.len())
    }

    /// Returns another protocol's sandbox with the same nodes, regions, votes and faults. Returns `None` if there are twins,
    /// or if either protocol's nodes are not interchangeable, because the faults would then mean something else.
    pub(crate) fn switch_sandbox_protocol(&self, entry: &'static Entry) -> Option<Self> {
        if !self.entry.sandbox.is_symmetric || !entry.sandbox.is_symmetric || !self.twins.is_empty() {
            return None;
        }
        let blank =
            Self { id: String::new(), ..Self::sandbox_with(entry, self.weights.len(), self.regions_lang()) };
        let carry = |change: &PlannedReconfiguration| PlannedReconfiguration {
            at: change.at,
            by: blank.reconfiguration_method(),
            rule: blank.with_votes_of(&self.starting_with(&change.rule)).votes(),
        };
        let mut other =
            Self { changes: self.changes.iter().map(carry).collect(), ..blank.with_votes_of(self) };
        other.names.clone_from(&self.names);
        if entry.takes_logs && entry.starting_state_kind.is_some() {
            other.logs.clone_from(&self.logs);
        }
        other.faults.clone_from(&self.faults);
        Some(other)
    }

    /// Returns this scenario with the weights and the pinned thresholds of another protocol's scenario.
    fn with_votes_of(&self, source: &Self) -> Self {
        let mut own = self.clone();
        source
            .nodes()
            .for_each(|node| own.set_weight_and_update_thresholds(node, source.weights[node.index()]));
        // Phases are matched by their order, such as electing and then committing.
        if source.thresholds.len() == own.thresholds.len() {
            for phase in (0..source.thresholds.len()).filter(|phase| source.is_threshold_pinned(*phase)) {
                own.pin_threshold(Some(phase), source.thresholds[phase]);
            }
        }
        own
    }

    /// Prepares the scenario for a live run. A built-in scenario loses its story and claims, which assume that the run
    /// ends. The user's own are kept.
    pub(crate) fn into_live(self) -> Self {
        let mut live = self.clone();
        if super::read(&self.id).is_some_and(|known| Self { duration: self.duration, ..known } == self) {
            live = Self { title: live.title, start: live.start, ..self.without_annotations() };
        }
        live.set_cluster_aside();
        let mut live = live.named_after(&self);
        // A link extends the duration to its playhead time. Undo that, so that it neither counts as an edit nor
        // prevents a short link.
        if live.id.is_empty() || live.id.ends_with(SANDBOX_ID_SUFFIX) {
            live.duration = Self::plain(self.entry, 0).duration;
        }
        live
    }

    /// Returns how far past the playhead a live run must be simulated before it is judged: several times its longest timeout.
    pub(crate) fn look_ahead(&self) -> Span {
        let settings = SettingsChange::longest_settings(&self.settings_changes, &self.settings);
        let failover = self.entry.failover_duration.map(|duration| duration(&settings));
        let timeout = |setting: &Setting| {
            // A real system also has defaults of minutes that play no part in a failover.
            let is_relevant = |value: &_| failover.is_none() || *value != setting.kind.default_value();
            Some(settings.get(setting.id).filter(is_relevant)?.durations()?.most)
        };
        let longest = self.spec().settings.iter().filter_map(timeout).chain(failover).max();
        Span(LOOK_AHEAD_TIMEOUTS * longest.unwrap_or_default().0).max(LOOK_AHEAD_MIN)
    }

    /// Returns whether the simulator gets the same input for both scenarios, apart from the names of sites.
    pub(crate) fn has_same_input(&self, other: &Self) -> bool {
        let input = |scenario: &Self| {
            let mut plan = scenario.plan();
            let Topology { sites, latencies, .. } = &mut plan.topology;
            let ends = latencies.iter_mut().flat_map(|latency| &mut latency.between);
            for name in sites.iter_mut().map(|site| &mut site.name).chain(ends) {
                *name = scenario.sites.iter().take_while(|site| site.name != *name).count().to_string();
            }
            (scenario.entry, plan, scenario.settings.clone())
        };
        input(self) == input(other)
            && self.swapped().as_ref().map(input) == other.swapped().as_ref().map(input)
    }

    /// Starts a run that ends at `until` but can be [extended](SimulatedRun::extend).
    pub(crate) fn extendable_run(&self, until: Time) -> Box<dyn SimulatedRun> {
        // The checks must not rely on an early end, such as one before any lease can expire.
        let mut run = catalogue::open(self.entry, self.plan(), &self.settings, Time(DURATION_MAX.0));
        run.extend(until);
        run
    }

    /// Removes the faults, the manual actions or both from the main run and from the run that it is compared with.
    pub(crate) fn remove_actions(&mut self, faults: bool, manual: bool) {
        if faults {
            // Servers that are down from the start are part of a starting state.
            let down = if self.has_starting_state() { self.initially_down() } else { NodeSet::EMPTY };
            self.fault_lists_mut().for_each(Vec::clear);
            self.set_initially_down(down);
        }
        if manual {
            self.manual_actions.clear();
            self.beside.iter_mut().for_each(|beside| beside.manual_actions.clear());
        }
    }

    /// Removes the faults, repairs and manual actions after a time.
    pub(crate) fn remove_actions_after(&mut self, now: Time) {
        self.faults.retain(|fault| fault.from <= now);
        for fault in &mut self.faults {
            let is_one_action = fault.kind.is_pause() && fault.until == Some(fault.from + BRIEF_PAUSE);
            fault.until.take_if(|until| *until > now && !is_one_action);
        }
        self.manual_actions.retain_mut(|action| {
            if let ManualAction::Hold { until, .. } = action {
                until.take_if(|until| *until > now);
            }
            action.at().is_none_or(|at| at <= now)
        });
    }
}
