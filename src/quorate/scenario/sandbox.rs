//! The initial scenario of each protocol's sandbox, and the scenario edits that live runs need.

use super::{DURATION_MAX, Scenario};
use crate::catalogue::{self, Entry, Problem};
use crate::model::{Span, SpanRange, Time};
use crate::sim::{ClientPlan, Delay, ManualAction, Pace, SimulatedRun, WorkloadKind};

/// The suffix that turns a protocol's ID into the name of its sandbox.
const SANDBOX_ID_SUFFIX: &str = "/sandbox";
/// With this seed, Raft's first election is early and has a single candidate.
const SEED: u64 = 6;
/// Links are slow enough to watch, and a round trip still fits into every protocol's default timeouts.
const LINK_DELAY: Delay = Delay::Uniform { least: 18_000, most: 24_000 };
const CLIENT_DELAY: Delay = Delay::Constant(10_000);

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
    #[doc(hidden)]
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
        for (id, value) in entry.sandbox.settings {
            sandbox.settings.set(id, *value);
        }
        sandbox.clients = default_clients(&sandbox);
        sandbox
    }

    /// Returns another protocol's sandbox with the same nodes, votes and faults. Returns `None` if there are twins,
    /// or if either protocol's nodes are not interchangeable, because the faults would then mean something else.
    pub(crate) fn switch_sandbox_protocol(&self, entry: &'static Entry) -> Option<Self> {
        if !self.entry.sandbox.is_symmetric || !entry.sandbox.is_symmetric || !self.twins.is_empty() {
            return None;
        }
        let mut other = Self::sandbox_with_nodes(entry, self.weights.len());
        self.nodes()
            .for_each(|node| other.set_weight_and_update_thresholds(node, self.weights[node.index()]));
        // Phases are matched by their order, such as electing and then committing.
        if self.thresholds.len() == other.thresholds.len() {
            for phase in (0..self.thresholds.len()).filter(|phase| self.is_threshold_pinned(*phase)) {
                other.pin_threshold(Some(phase), self.thresholds[phase]);
            }
        }
        other.names.clone_from(&self.names);
        if entry.takes_logs && entry.starting_state_kind.is_some() {
            other.logs.clone_from(&self.logs);
        }
        other.set_faults(self.fault_specs());
        Some(other)
    }

    /// Prepares the scenario for a live run by removing the story and claims, which assume that the run ends.
    pub(crate) fn into_live(self) -> Self {
        let mut live = Self {
            title: self.title.clone(),
            start: self.start,
            cluster: None,
            ..self.without_annotations()
        }
        .named_after(&self);
        // A link extends the duration to its playhead time. Undo that, so that it neither counts as an edit nor
        // prevents a short link.
        if live.id.is_empty() || live.id.ends_with(SANDBOX_ID_SUFFIX) {
            live.duration = Self::plain(self.entry, 0).duration;
        }
        live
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
            self.set_faults(Vec::new());
            self.set_fork_faults(Vec::new());
        }
        if manual {
            self.interventions.clear();
            self.beside.iter_mut().for_each(|beside| beside.interventions.clear());
        }
    }

    /// Removes the faults, repairs and manual actions after a time.
    pub(crate) fn remove_actions_after(&mut self, now: Time) {
        self.edit_faults(|faults| {
            faults.retain(|fault| fault.from <= now);
            faults.iter_mut().for_each(|fault| _ = fault.until.take_if(|until| *until > now));
        });
        self.interventions.retain_mut(|action| {
            if let ManualAction::Hold { until, .. } = action {
                until.take_if(|until| *until > now);
            }
            action.at().is_none_or(|at| at <= now)
        });
    }
}
