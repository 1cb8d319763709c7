//! The scenario with which a protocol's sandbox begins, and the operations on scenarios that a live run needs.

use super::{DURATION_MAX, Scenario};
use crate::catalogue::{self, Entry, Problem};
use crate::model::{Span, SpanRange, Time};
use crate::sim::{Asks, ClientPlan, Cluster, Delay, Intervention, Pace};

/// The end of a sandbox's name, after the ID of its protocol.
const SUFFIX: &str = "/sandbox";
/// With this seed, Raft's first election is early and has a single candidate.
const SEED: u64 = 6;
/// Links are slow enough to watch, and a round trip still fits into every protocol's default timeouts.
const LINK_DELAY: Delay = Delay::Uniform { least: 18_000, most: 24_000 };
const CLIENT_DELAY: Delay = Delay::Constant(10_000);

/// The sandbox with this name, if its protocol is loaded.
pub(super) fn named(id: &str) -> Option<Scenario> {
    let entry = catalogue::find(id.strip_suffix(SUFFIX)?).filter(|entry| entry.is_complete())?;
    Some(Scenario::sandbox(entry))
}

/// The clients of a sandbox. Nodes without votes are the ones that propose, take part in transactions or want the lock.
fn clients(scenario: &Scenario) -> Vec<ClientPlan> {
    let mut askers = scenario.nodes().filter(|node| scenario.weights[node.index()] == 0);
    let has_leader = scenario.spec().roles.iter().any(|role| role.is_office());
    let rests = |ms| Pace::Closed { window: 1, think: SpanRange::exactly(Span::ms(ms)) };
    let client = ClientPlan {
        start: Time::ms(if has_leader { 230 } else { 40 }),
        pace: rests(100),
        target: askers.next(),
        ..ClientPlan::default()
    };
    match scenario.entry.about.solves {
        [Problem::Average] => Vec::new(),
        [Problem::Value] => vec![ClientPlan { limit: Some(1), ..client }],
        [Problem::Commit, ..] => {
            let target = client.target.or(scenario.nodes().nth(1));
            vec![ClientPlan { asks: Asks::Pairs, target, retry: Span::ms(500), ..client }]
        }
        [Problem::Lock, ..] => {
            // Waiting for the other holder is no reason to ask another node.
            let first = ClientPlan { pace: rests(250), retry: Span::ms(1_000), ..client };
            let second = ClientPlan { start: first.start + Span::ms(150), target: askers.next(), ..first };
            vec![first, second]
        }
        _ => vec![client],
    }
}

impl Scenario {
    /// The sandbox of a protocol.
    #[doc(hidden)]
    #[must_use]
    pub fn sandbox(entry: &'static Entry) -> Self {
        Self { id: [entry.id, SUFFIX].concat(), ..Self::sandbox_of(entry, entry.sandbox.weights.len()) }
    }

    /// The same with another number of nodes. Only voters are added or removed.
    pub(crate) fn sandbox_of(entry: &'static Entry, nodes: usize) -> Self {
        let mut weights = entry.sandbox.weights.to_vec();
        let nodes = nodes.max(entry.sandbox.least_nodes);
        while let Some(last) =
            weights.iter().rposition(|weight| *weight > 0).filter(|_| weights.len() != nodes)
        {
            if weights.len() < nodes { weights.insert(last + 1, 1) } else { _ = weights.remove(last) }
        }
        let thresholds = entry.spec.usual(&weights);
        let mut sandbox =
            Self { thresholds, weights, seed: SEED, consecutive_values: true, ..Self::plain(entry, nodes) };
        (sandbox.network.delay, sandbox.network.clients) = (LINK_DELAY, CLIENT_DELAY);
        for (id, value) in entry.sandbox.settings {
            sandbox.settings.set(id, *value);
        }
        sandbox.clients = clients(&sandbox);
        sandbox
    }

    /// Another protocol's sandbox with these nodes, votes and faults; `None` if the nodes of either protocol have
    /// different jobs, so that a fault would mean something else there.
    pub(crate) fn carried_to(&self, entry: &'static Entry) -> Option<Self> {
        if !self.entry.sandbox.is_symmetric || !entry.sandbox.is_symmetric || !self.twins.is_empty() {
            return None;
        }
        let mut other = Self::sandbox_of(entry, self.weights.len());
        self.nodes().for_each(|node| other.weigh(node, self.weights[node.index()]));
        // Phases are matched by their order, such as electing and then committing.
        if self.thresholds.len() == other.thresholds.len() {
            for phase in (0..self.thresholds.len()).filter(|phase| self.is_pinned(*phase)) {
                other.pin(Some(phase), self.thresholds[phase]);
            }
        }
        other.names.clone_from(&self.names);
        if entry.takes_logs && entry.state.is_some() {
            other.logs.clone_from(&self.logs);
        }
        other.set_faults(self.fault_specs());
        Some(other)
    }

    /// The scenario without the story and the claims, which are about a run that ends.
    pub(crate) fn into_live(self) -> Self {
        let mut live = Self { title: self.title.clone(), start: self.start, cluster: None, ..self.unsaid() }
            .named_after(&self);
        // A link extends the duration to its moment, which must not count as an edit or cost a sandbox its short name.
        if live.id.is_empty() || live.id.ends_with(SUFFIX) {
            live.duration = Self::plain(self.entry, 0).duration;
        }
        live
    }

    /// A run that is computed up to a time, and can be [extended](Cluster::extend).
    pub(crate) fn growing_run(&self, until: Time) -> Box<dyn Cluster> {
        // The checks must not rely on an early end, such as one before any lease can expire.
        let mut run = catalogue::open(self.entry, self.plan(), &self.settings, Time(DURATION_MAX.0));
        run.extend(until);
        run
    }

    /// Removes the faults, the manual actions or both, from both runs.
    pub(crate) fn remove_actions(&mut self, faults: bool, manual: bool) {
        if faults {
            self.set_faults(Vec::new());
            self.set_fork_faults(Vec::new());
        }
        if manual {
            self.interventions.clear();
            self.beside.iter_mut().for_each(|beside| beside.interventions.clear());
        }
    }

    /// Removes the faults, repairs and manual actions after a time.
    pub(crate) fn forget_after(&mut self, now: Time) {
        self.edit_faults(|faults| {
            faults.retain(|fault| fault.from <= now);
            faults.iter_mut().for_each(|fault| _ = fault.until.take_if(|until| *until > now));
        });
        self.interventions.retain_mut(|action| {
            if let Intervention::Hold { until, .. } = action {
                until.take_if(|until| *until > now);
            }
            action.at().is_none_or(|at| at <= now)
        });
    }
}
