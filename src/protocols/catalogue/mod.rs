//! The catalogue, through which other code looks up protocols. Menus and tests iterate over it instead of naming
//! individual protocols.

crate::model::translations!(crate::catalogue);

mod assumptions;
mod entry;
mod problems;
mod sandbox;
mod state;
mod systems;
mod timing;

pub use assumptions::{Assumption, TimeoutBudget};
pub use entry::{Entry, PROTOCOLS, Protocols, fill, register};
pub use entry::{fill_checks, register_first_protocol};
pub use problems::Problem;
pub use sandbox::SandboxDefaults;
pub use state::{CandidateVotersFn, StartingStateKind};
pub use systems::CLOSEST_SCENARIOS;
pub use timing::{Timing, TimingPreset};

use crate::check::linear::Model;
use crate::check::{Goals, LINEARIZABLE, Monitor, Property, RecoveryPhase, TooShortTimeout};
use crate::explore::{BoundedSystem, Bounds};
use crate::locking;
use crate::machines::{MachineKind, MachineSetup};
use crate::model::{
    Durable, NodeId, PredictedMetric, PropertyKind, PropertySpec, Protocol, SettingValue, Settings, Setup,
    Span, Spec, Text, Time, Topology, TopologySupport, Witness,
};
use crate::quorum::Rule;
use crate::sim::{
    Fault, FaultKind, Observer, Plan, ReconfigurationMethod, SettingsChange, SimulatedRun, Timeline,
    WorkloadKind,
};
use std::sync::Arc;

/// A protocol that can be listed in the catalogue.
#[diagnostic::on_unimplemented(
    message = "`{Self}` does not declare its guarantees",
    note = "begin with `impl Listed for {Self} {{ const DETAILS: Details = Details::of::<Self>(); }}`"
)]
pub trait Listed: Protocol {
    /// The protocol's properties and scenarios.
    const DETAILS: Details;
}

type StallWarningFn = fn(&Plan, &Settings, &Fault) -> Option<Text>;

/// A protocol's specification, properties and scenarios.
#[derive(Debug)]
pub struct Details {
    /// The protocol's static description, such as its phases, roles and settings.
    pub spec: &'static Spec,
    /// A summary of the protocol's uses and costs.
    pub about: ProtocolSummary,
    /// Creates the safety properties for a run.
    pub properties: fn() -> Vec<Box<dyn Property>>,
    /// Creates the liveness and reachability properties for a run.
    pub goals: fn(&Setup<'_>) -> Goals,
    /// Computes a run's predicted and measured metrics. `None` if theory makes no predictions.
    #[doc(hidden)]
    pub figures: Option<PredictedMetricsFn>,
    /// The sequential model against which client replies are checked, if they must be linearizable.
    pub model: Option<Model>,
    /// The properties that are checked but not guaranteed. A violation shows a known limitation rather than a bug.
    pub unpromised: &'static [UnguaranteedProperty],
    /// Explains why a property is not guaranteed in a run, if that depends on the run's settings or faults.
    #[doc(hidden)]
    pub conditions: Option<UnmetConditionFn>,
    /// Says what the real system does with settings that cannot work as intended. The run does the same.
    #[doc(hidden)]
    pub setup_warning: Option<fn(&Setup<'_>) -> Option<Witness>>,
    /// Says which of the given weights and settings the run cannot use.
    #[doc(hidden)]
    pub ignored_setup: Option<fn(&Setup<'_>) -> Option<Witness>>,
    /// The IDs of the settings for which the real system reads a number without a unit as seconds.
    #[doc(hidden)]
    pub settings_in_seconds: &'static [&'static str],
    /// Returns how the real system would differ from the run during a disk stall, if it would.
    #[doc(hidden)]
    pub stall_warning: Option<StallWarningFn>,
    /// The IDs of the settings that an individual write can override.
    #[doc(hidden)]
    pub per_write_settings: &'static [&'static str],
    /// The time needed to detect a failure and recover, for protocols that promote replicas. The counterexample
    /// search uses it to choose fault durations.
    #[doc(hidden)]
    pub failover_duration: Option<fn(&Settings) -> Span>,
    /// Extends the liveness deadlines by the time that nodes may spend waiting for their clocks, in a run with the
    /// given end time.
    #[doc(hidden)]
    pub extend_deadlines_for_clocks: Option<fn(&mut Goals, &Plan, &Settings, Time)>,
    /// Whether each node runs a failover agent, such as Patroni, that can be paused independently of its database.
    #[doc(hidden)]
    pub has_agent: bool,
    /// Whether the protocol can change weights through its log.
    #[doc(hidden)]
    pub reconfigures: bool,
    /// Whether the protocol assumes FIFO connections that break when a node crashes.
    pub fifo: bool,
    /// Whether nodes can start with an initial log. See [`Durable::WITH_LOG`].
    pub takes_logs: bool,
    /// The kind of starting state, if the protocol supports more than initial logs.
    #[doc(hidden)]
    pub starting_state_kind: Option<StartingStateKind>,
    /// Whether the protocol supports arbiters, election priorities and an initial leader.
    #[doc(hidden)]
    pub heeds: TopologySupport,
    /// Extra search keywords in any language, such as related topics and systems that use the protocol.
    pub keywords: &'static str,
    /// The ID of the setting that most affects the outcome of a run, if votes alone do not determine it.
    pub deciding: Option<&'static str>,
    /// The IDs of other settings that are shown next to the `deciding` setting.
    #[doc(hidden)]
    pub other_key_settings: &'static [&'static str],
    /// The default node weights and settings of the protocol's sandbox, a live cluster for free experiments.
    #[doc(hidden)]
    pub sandbox: SandboxDefaults,
    /// The protocol's heartbeat, and the timing of real systems.
    pub timing: Timing,
    /// The built-in scenarios, as pairs of a name and a JSON document. The first is the default.
    pub scenarios: &'static [(&'static str, &'static str)],
}

impl Details {
    /// Returns default details with no properties or scenarios. Set the fields that you need, and end with
    /// `..Details::of::<Self>()`.
    #[must_use]
    pub const fn of<P: Protocol>() -> Self {
        Self {
            takes_logs: P::Durable::WITH_LOG.is_some(),
            has_agent: P::AGENT.is_some(),
            reconfigures: P::RECONFIGURES,
            ..Self::from_spec(P::SPEC)
        }
    }

    const fn from_spec(spec: &'static Spec) -> Self {
        let none = Text::same("");
        Self {
            spec,
            about: ProtocolSummary {
                problem: none,
                solves: &[],
                guarantees: none,
                cost: none,
                tolerates: none,
                misreadings: &[],
            },
            properties: Vec::new,
            goals: |_| Goals::default(),
            figures: None,
            model: None,
            unpromised: &[],
            conditions: None,
            setup_warning: None,
            ignored_setup: None,
            settings_in_seconds: &[],
            stall_warning: None,
            per_write_settings: &[],
            failover_duration: None,
            extend_deadlines_for_clocks: None,
            has_agent: false,
            reconfigures: false,
            fifo: false,
            takes_logs: false,
            starting_state_kind: None,
            heeds: TopologySupport::NONE,
            keywords: "",
            deciding: None,
            other_key_settings: &[],
            sandbox: SandboxDefaults::symmetric(&[1; 5]),
            timing: Timing::NONE,
            scenarios: &[],
        }
    }
}

/// A summary of a protocol for comparisons, one sentence per field.
#[derive(Clone, Copy, Debug)]
pub struct ProtocolSummary {
    /// The problem that the protocol solves.
    pub problem: Text,
    /// The problems that the protocol solves, which are columns in the comparison table.
    pub solves: &'static [Problem],
    /// The protocol's guarantees.
    pub guarantees: Text,
    /// The number of message delays and messages when nothing fails.
    pub cost: Text,
    /// The failures that the protocol tolerates.
    pub tolerates: Text,
    /// Corrections of common misconceptions about the protocol.
    pub misreadings: &'static [Text],
}

/// A property that users may expect but that the protocol does not guarantee.
#[derive(Clone, Copy, Debug)]
pub struct UnguaranteedProperty {
    /// The ID of the property that is not guaranteed: one of [`Details::properties`], or linearizability.
    pub property: &'static str,
    /// A sentence that explains why the property is not guaranteed.
    pub why: Text,
    /// The assumptions under which the property would hold; empty if it can fail even then.
    pub assumes: &'static [Assumption],
}

/// Given a property ID, describes the setting or fault that voids its guarantee in a run, if there is one.
pub type UnmetConditionFn = fn(&str, &Plan, &Settings) -> Option<Text>;

/// Computes a run's predicted and measured metrics at the displayed time.
pub type PredictedMetricsFn = fn(&Setup<'_>, &dyn SimulatedRun) -> Vec<PredictedMetric>;

/// Builds the system that the model checker explores from a quorum rule, settings, properties, a linearizability
/// model and bounds.
type BoundedSystemBuilder = fn(&Setup<'_>, Vec<Box<dyn Property>>, Option<Model>, Bounds) -> BoundedSystem;

/// Embeds a protocol's scenario files, given a name prefix, a folder relative to the source file and the scenario
/// names.
#[macro_export]
macro_rules! scenarios {
    ($family:literal in $folder:literal: $($name:literal),* $(,)?) => {
        &[$((concat!($family, $name), include_str!(concat!($folder, $name, ".json")))),*]
    };
}
pub use scenarios;

// The built-in protocols, in the order of the menus. A first visit to the page opens the first one.
entry::entries! {
    // One log for all.
    raft::Raft,
    multi_paxos::MultiPaxos,
    zab::Zab,
    dynamic_voting::DynamicVoting,
    // One log, although some lie.
    tendermint::Tendermint,
    pbft::Pbft,
    // One value, or one register.
    paxos::Paxos,
    caspaxos::CasPaxos,
    abd::Abd,
    // Available whatever happens.
    versions::VersionStore,
    primary_backup::PrimaryBackup,
    // A primary and its replicas, under a controller.
    failover::Redis,
    failover::MySql,
    failover::Patroni,
    failover::Kafka,
    // Yes or no.
    vote::Vote,
    commit::TwoPhase,
    commit::ThreePhase,
    commit::PaxosCommit,
    replicated_commit::MvccNode,
    // Locks.
    lock_service::LockService,
    majority_lock::MajorityLock,
    // A number.
    average::Average,
}

impl Entry {
    /// Returns the linearizability model for a run that ends at `end`. A history does not show when a lease
    /// expires, so locks get the stricter model only if no lease can expire by then.
    #[must_use]
    pub fn model_in(&self, settings: &Settings, plan: &Plan, end: Time) -> Option<Model> {
        // The history lacks the writes of values that were accepted before the run.
        if plan.initial_states.iter().any(|node| node.accepted.is_some()) {
            return None;
        }
        self.model_for_leases(settings, lease_outlasts_run(MachineSetup::of(settings).lease, plan, end))
    }

    /// Returns the linearizability model, given whether all leases outlast the run.
    fn model_for_leases(&self, settings: &Settings, leases_last: bool) -> Option<Model> {
        let model = self.model?;
        Some(match MachineKind::of(settings) {
            MachineKind::Kv | MachineKind::Register | MachineKind::Shard => model,
            MachineKind::Tree => Model::Tree,
            MachineKind::Locks if leases_last => Model::Fenced,
            MachineKind::Locks => Model::Leased,
        })
    }

    /// Returns why a property is not guaranteed, or `None` if it is guaranteed.
    #[must_use]
    pub fn unpromised(&self, property: &str) -> Option<&'static UnguaranteedProperty> {
        self.unpromised.iter().find(|known| known.property == property)
    }

    /// The setting or fault of this run that breaks the [conditions](Details::conditions) of a property, if any.
    #[must_use]
    pub fn unmet_condition(&self, property: &str, plan: &Plan, settings: &Settings) -> Option<Text> {
        let mut relied_on = (self.timing.relies_on)(settings).iter();
        let is_changed = relied_on.any(|(own, setting)| *own == property && plan.changes_setting(setting));
        let changed =
            is_changed.then_some(text!("it relies on a lease or a timeout that changes during the run"));
        changed.or_else(|| {
            let unmet = self.conditions?;
            SettingsChange::successive_settings(&plan.settings_changes, settings)
                .find_map(|own| unmet(property, plan, &own))
        })
    }

    /// Returns whether the protocol guarantees a property in this run, either unconditionally or because its
    /// assumptions hold. Nothing is guaranteed with more Byzantine nodes than the protocol
    /// [tolerates](Self::tolerates).
    #[must_use]
    pub fn promises(&self, property: &str, plan: &Plan, settings: &Settings) -> bool {
        self.tolerates(plan)
            && self.unmet_condition(property, plan, settings).is_none()
            && self.unpromised(property).is_none_or(|known| {
                let holds = |one: &Assumption| one.broken_by(plan, settings).is_none();
                !known.assumes.is_empty() && known.assumes.iter().all(holds)
            })
    }

    /// Returns whether the run's Byzantine nodes are within the protocol's fault bound under every quorum rule of
    /// the run.
    #[must_use]
    pub fn tolerates(&self, plan: &Plan) -> bool {
        plan.changes
            .iter()
            .map(|change| &change.rule)
            .chain([&plan.rule])
            .all(|rule| self.spec.tolerates(rule))
    }

    /// Returns the kind and description of each of the protocol's properties, in the order in which a run reports them.
    #[must_use]
    pub fn property_specs(&self) -> Vec<(PropertyKind, &'static PropertySpec)> {
        let settings = Settings::defaults(self.spec.settings);
        let goals = (self.goals)(&Setup::new(
            &Rule::majority(1, self.spec.phases.len()),
            &Topology::default(),
            &settings,
        ));
        let always = (self.properties)();
        let always = always.iter().map(|property| (PropertyKind::Always, property.word()));
        let always = always.chain(self.model.map(|_| (PropertyKind::Always, &LINEARIZABLE)));
        let eventually = goals.eventually.iter().map(|(goal, _)| (PropertyKind::Eventually, goal.word()));
        let sometimes = goals.sometimes.iter().map(|point| (PropertyKind::Sometimes, point.word()));
        always.chain(eventually).chain(sometimes).collect()
    }
}

/// Returns whether a lease outlasts the whole run on every node's clock.
fn lease_outlasts_run(lease: Span, plan: &Plan, end: Time) -> bool {
    if plan.faults.iter().any(|fault| matches!(fault.kind, FaultKind::Jump { .. })) {
        return false;
    }
    let fastest = plan.clocks.iter().map(|clock| clock.drift_ppm.max(0)).max().unwrap_or_default();
    u128::from(end.0) * (1_000_000 + u128::from(fastest.unsigned_abs())) < u128::from(lease.0) * 1_000_000
}

/// Looks up a protocol by the ID used in scenario files.
#[must_use]
pub fn find(id: &str) -> Option<&'static Entry> {
    PROTOCOLS.iter().find(|entry| entry.id == id)
}

/// Starts a simulation of a protocol and monitors its properties.
#[must_use]
pub fn open(entry: &'static Entry, plan: Plan, settings: &Settings, end: Time) -> Box<dyn SimulatedRun> {
    (entry.implementation().start_run)(entry, plan, settings, end)
}

/// Builds a bounded system from a protocol and its properties, as input for an [`Explorer`](crate::explore::Explorer).
#[must_use]
pub fn bounded(entry: &'static Entry, setup: &Setup<'_>, bounds: Bounds) -> BoundedSystem {
    let place = ENTRIES.iter().position(|known| known == entry).unwrap_or_default();
    let explore = entry.third_party.map_or(EXPLORE[place], |guest| guest.build_bounded_system);
    explore(setup, (entry.properties)(), entry.model_for_leases(setup.settings, false), bounds)
}

fn start_run<P: Protocol>(
    entry: &'static Entry,
    plan: Plan,
    settings: &Settings,
    end: Time,
) -> Box<dyn SimulatedRun> {
    // A protocol knows nothing of twins.
    let rule = plan.rule.with_twins(&[]);
    let setup = Setup::new(&rule, &plan.topology, settings);
    let (config, later) = build_configs::<P>(&setup, &plan);
    // A timer that was set before a change keeps its deadline.
    let longest = SettingsChange::longest_settings(&plan.settings_changes, settings);
    let mut goals = (entry.goals)(&Setup { settings: &longest, ..setup });
    if let Some(extend) = entry.extend_deadlines_for_clocks {
        extend(&mut goals, &plan, settings, end);
    }
    let mut recovery = RecoveryPhase {
        hasty: find_too_short_timeout(
            entry.spec,
            &SettingsChange::settings_at(&plan.settings_changes, settings, end),
            &plan,
        ),
        ..RecoveryPhase::of(&plan, end, P::RETRIES)
    };
    // A starting log may be repaired term by term, and a deadline has room for about four such rounds.
    let terms = plan.logs.iter().map(|log| log.chunk_by(PartialEq::eq).count()).max().unwrap_or(0);
    for span in goals.eventually.iter_mut().map(|(_, patience)| patience).chain([&mut recovery.ways]) {
        span.0 *= 1 + terms as u64 / 4;
    }
    let mut monitor = Monitor::new((entry.properties)());
    let model = entry.model_in(settings, &plan, end).filter(|_| P::linearizable(&setup));
    if let (Some(model), Some(add_check)) = (model, entry::LINEARIZABILITY_CHECK.get()) {
        monitor = add_check.0(monitor, model);
    }
    let unpromised = |id: &str| {
        entry.unpromised(id).is_some()
            || entry.unmet_condition(id, &plan, settings).is_some()
            || !entry.tolerates(&plan)
    };
    monitor = monitor.with_goals(goals, recovery).without_promise(unpromised);
    if let Some(late) = entry::LAZY_CHECKS.get() {
        monitor = (late.with_byzantine_checks)(monitor, plan.rule.liars());
    }
    let (plan, observer) = (Arc::new(plan), Some(Box::new(monitor) as Box<dyn Observer>));
    let asks = match MachineKind::of(settings) {
        MachineKind::Kv | MachineKind::Register | MachineKind::Shard => WorkloadKind::Registers,
        MachineKind::Tree => WorkloadKind::Tree,
        MachineKind::Locks => WorkloadKind::Locks,
    };
    Box::new(Timeline::<P>::new(plan, Arc::new(config), later, end, observer).with_workload_kind(asks))
}

/// Returns the longest of a protocol's timeouts that can expire before a round trip completes.
fn find_too_short_timeout(spec: &Spec, settings: &Settings, plan: &Plan) -> Option<TooShortTimeout> {
    let answer = plan.round_trip();
    let timeouts = spec.settings.iter().filter_map(|setting| match settings.get(setting.id)? {
        // The work duration is not a timeout for a reply.
        SettingValue::Range(_) if setting.id == locking::WORK.id => None,
        SettingValue::Range(range) => {
            Some(TooShortTimeout { name: setting.name, after: range.least, answer })
        }
        SettingValue::Span(_)
        | SettingValue::Switch(_)
        | SettingValue::Number(_)
        | SettingValue::Choice(_)
        | SettingValue::Links(_) => None,
    });
    timeouts.filter(|timeout| timeout.after < answer).max_by_key(|timeout| timeout.after)
}

fn group_quorum_rules<P: Protocol>(setup: &Setup<'_>) -> Vec<Rule> {
    let config = P::configure(setup);
    let rules = NodeId::all(setup.rule.nodes()).filter_map(|node| P::counts_by(&config, node));
    let mut rules: Vec<Rule> = rules.cloned().collect();
    rules.dedup();
    rules
}

/// The protocol's configuration after each planned change, in the order of [`Plan::change_times`].
type ConfigsAfterChanges<P> = Arc<[Arc<<P as Protocol>::Config>]>;

/// Returns the protocol's initial configuration, and its configuration after each planned change, as if an operator had
/// applied the change to all nodes at once.
fn build_configs<P: Protocol>(setup: &Setup<'_>, plan: &Plan) -> (P::Config, ConfigsAfterChanges<P>) {
    let rules: Vec<Rule> = plan.changes.iter().map(|change| change.rule.with_twins(&[])).collect();
    let config = |setup: &Setup<'_>| {
        let mut config = P::configure(setup);
        P::plan(&mut config, &rules);
        config
    };
    // A change through the log needs no configuration of its own, and building one takes quadratic time.
    let unused = std::cell::LazyCell::new(|| Arc::new(config(setup)));
    let after_change = |(index, at)| {
        if plan.changes.get::<usize>(index).is_some_and(|change| change.by == ReconfigurationMethod::Log) {
            return Arc::clone(&unused);
        }
        let (rule, topology, settings) = config_files_after(setup, plan, index, at);
        let began = rule.map(|_| setup.rule.weights());
        let rule = rule.map_or(setup.rule, |index| &rules[index]);
        Arc::new(config(&Setup { rule, began, topology: &topology, settings: &settings }))
    };
    (config(setup), plan.change_times().enumerate().map(after_change).collect())
}

/// Returns what the configuration files hold after the change with this index, which happens at `at`: the index of the
/// change that set their quorum rule, if any, the topology and the settings. Simultaneous changes are made in the order
/// of their indices.
fn config_files_after(
    setup: &Setup<'_>,
    plan: &Plan,
    index: usize,
    at: Time,
) -> (Option<usize>, Topology, Settings) {
    let by_hand = plan.changes.iter().zip(0..).filter(|(change, _)| change.by == ReconfigurationMethod::Hand);
    let rule = by_hand.map(|(change, own)| (change.at, own)).filter(|own| *own <= (at, index)).max();
    let made = plan.settings_changes.iter().zip(plan.changes.len()..);
    let made =
        &plan.settings_changes[..made.take_while(|(change, own)| (change.at, *own) <= (at, index)).count()];
    let priorities = SettingsChange::priorities_at(made, at).unwrap_or(&setup.topology.priorities).to_vec();
    let topology = Topology { priorities, ..setup.topology.clone() };
    (rule.map(|(_, own)| own), topology, SettingsChange::settings_at(made, setup.settings, at))
}
