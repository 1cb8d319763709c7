//! Every protocol: the only way in. Menus and tests iterate over this list, and nothing
//! else in the page or the tests names a protocol.

crate::model::translations!(crate::catalogue);

mod assumptions;
mod entry;
mod problems;
mod sandbox;
mod state;
mod systems;

pub use assumptions::{Assumption, Wait};
#[doc(hidden)]
pub use entry::fill_checks;
pub use entry::{Entry, PROTOCOLS, Protocols, fill, register};
pub use problems::{PROBLEMS, Problem};
#[doc(hidden)]
pub use sandbox::Sandbox;
#[doc(hidden)]
pub use state::{StateKind, Voters};
pub use systems::NEAREST;

use crate::check::linear::Model;
use crate::check::{Calm, Goals, Hasty, LINEARIZABLE, Monitor, Property};
use crate::explore::{Bounded, Bounds};
use crate::locking;
use crate::machines::{MachineKind, MachineSetup};
use crate::model::{
    Durable, Figure, Heeds, NodeId, PropertyKind, PropertyWord, Protocol, SettingValue, Settings, Setup,
    Span, Spec, Text, Time, Witness,
};
use crate::quorum::Rule;
use crate::sim::{Asks, Cluster, FaultType, Observer, Plan, Timeline};
use std::sync::Arc;

/// A protocol that can stand in the catalogue.
#[diagnostic::on_unimplemented(
    message = "`{Self}` does not declare its guarantees",
    note = "begin with `impl Listed for {Self} {{ const DETAILS: Details = Details::of::<Self>(); }}`"
)]
pub trait Listed: Protocol {
    /// Its properties and scenarios.
    const DETAILS: Details;
}

/// The description of a protocol: its tables, properties and scenarios.
#[derive(Debug)]
pub struct Details {
    /// Its description.
    pub spec: &'static Spec,
    /// Its uses and costs.
    pub about: About,
    /// Makes the safety properties for a run.
    pub properties: fn() -> Vec<Box<dyn Property>>,
    /// Makes the liveness properties for a run, and the points that it may reach.
    pub goals: fn(&Setup<'_>) -> Goals,
    /// Figures that theory predicts for a run, with those that the run has reached; `None` if there is
    /// nothing to compare.
    pub figures: Option<Figures>,
    /// The object that the cluster appears to be to its clients, if answers must be linearizable.
    pub model: Option<Model>,
    /// The properties that are checked but not promised. A violation is a lesson, not a defect.
    pub unpromised: &'static [Unpromised],
    /// Why a run does not promise a property, if that depends on its settings or on its kinds of fault.
    pub conditions: Option<Conditions>,
    /// Why a set-up cannot work as it is written, and what is made of it.
    #[doc(hidden)]
    pub objection: Option<fn(&Setup<'_>) -> Option<Witness>>,
    /// The ids of the settings that a single write can have for itself.
    #[doc(hidden)]
    pub per_write: &'static [&'static str],
    /// The time in which it notices a failure and gets over it, if it promotes replicas. A search makes faults that long.
    #[doc(hidden)]
    pub failover: Option<fn(&Settings) -> Span>,
    /// Extends the deadlines of a run up to some time by what its nodes may wait for their clocks.
    #[doc(hidden)]
    pub clock_waits: Option<fn(&mut Goals, &Plan, &Settings, Time)>,
    /// Whether its nodes have an agent, which can pause alone.
    #[doc(hidden)]
    pub has_agent: bool,
    /// Whether it is made for links that keep the order, and break when a node crashes.
    pub fifo: bool,
    /// Whether its nodes can start with a log: see [`Durable::WITH_LOG`].
    pub takes_logs: bool,
    /// What its starting state consists of, if it can have more than logs.
    #[doc(hidden)]
    pub state: Option<StateKind>,
    /// Whether its nodes can be arbiters, have priorities, or lead first.
    pub heeds: Heeds,
    /// The words under which people look for it besides its name, in any language: systems that use it, and its topics.
    pub keywords: &'static str,
    /// The id of the setting that decides its runs, if votes alone do not.
    pub deciding: Option<&'static str>,
    /// The ids of further settings that stand beside that one.
    #[doc(hidden)]
    pub also_deciding: &'static [&'static str],
    /// The cluster with which its sandbox begins.
    #[doc(hidden)]
    pub sandbox: Sandbox,
    /// Its scenarios: name and document. The first is the default.
    pub scenarios: &'static [(&'static str, &'static str)],
}

impl Details {
    /// The details of a protocol without properties and scenarios. A protocol names the fields that it needs, and
    /// ends with `..Details::of::<Self>()`.
    #[must_use]
    pub const fn of<P: Protocol>() -> Self {
        Self {
            takes_logs: P::Durable::WITH_LOG.is_some(),
            has_agent: P::AGENT.is_some(),
            ..Self::bare(P::SPEC)
        }
    }

    const fn bare(spec: &'static Spec) -> Self {
        let none = Text::same("");
        Self {
            spec,
            about: About {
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
            objection: None,
            per_write: &[],
            failover: None,
            clock_waits: None,
            has_agent: false,
            fifo: false,
            takes_logs: false,
            state: None,
            heeds: Heeds::NONE,
            keywords: "",
            deciding: None,
            also_deciding: &[],
            sandbox: Sandbox::symmetric(&[1; 5]),
            scenarios: &[],
        }
    }
}

/// A summary of a protocol for comparisons, one sentence per field.
#[derive(Clone, Copy, Debug)]
pub struct About {
    /// The problem that it solves.
    pub problem: Text,
    /// Its columns in the table of all problems.
    pub solves: &'static [Problem],
    /// Its guarantees.
    pub guarantees: Text,
    /// Its cost if nothing fails: delays and messages.
    pub cost: Text,
    /// The failures that it tolerates.
    pub tolerates: Text,
    /// Common mistakes about it, corrected.
    pub misreadings: &'static [Text],
}

/// A property that people expect and that a protocol does not promise.
#[derive(Clone, Copy, Debug)]
pub struct Unpromised {
    /// The name of one of [`Details::properties`], or of linearizability.
    pub property: &'static str,
    /// Why it does not, in a sentence.
    pub why: Text,
    /// The assumptions under which the property would hold; empty if it can fail even then.
    pub assumes: &'static [Assumption],
}

/// Names the setting or fault by which a run does not promise the property with an id, if there is one.
pub type Conditions = fn(&str, &Plan, &Settings) -> Option<Text>;

/// Computes the figures of a run at the moment on show.
pub type Figures = fn(&Setup<'_>, &dyn Cluster) -> Vec<Figure>;

/// Makes a protocol a system to explore: its rule, settings, properties, what clients take it for, and
/// budgets.
type Explore = fn(&Rule, &Settings, Vec<Box<dyn Property>>, Option<Model>, Bounds) -> Bounded;

/// The scenarios of a protocol: the first part of their names, the folder beside the source, and a name each.
#[macro_export]
macro_rules! scenarios {
    ($family:literal in $folder:literal: $($name:literal),* $(,)?) => {
        &[$((concat!($family, $name), include_str!(concat!($folder, $name, ".json")))),*]
    };
}
pub use scenarios;

// The built-in protocols, in the order of the menus. The first one is part of the page's first download.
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
    replicated_commit::Versioned,
    // Locks.
    lock_service::LockService,
    majority_lock::MajorityLock,
    // A number.
    average::Average,
}

impl Entry {
    /// The object that clients see in a run up to `end`. A history does not show when a lease ends, so locks get
    /// the stricter model only if no lease can end by then.
    #[must_use]
    pub fn model_in(&self, settings: &Settings, plan: &Plan, end: Time) -> Option<Model> {
        // The history lacks the writes of values that were accepted before the run.
        if plan.rule.topology().initial.iter().any(|node| node.accepted.is_some()) {
            return None;
        }
        self.model_where(settings, lasts(MachineSetup::of(settings).lease, plan, end))
    }

    /// The same, given whether all leases last until the end.
    fn model_where(&self, settings: &Settings, leases_last: bool) -> Option<Model> {
        let model = self.model?;
        Some(match MachineKind::of(settings) {
            MachineKind::Kv | MachineKind::Register | MachineKind::Shard => model,
            MachineKind::Tree => Model::Tree,
            MachineKind::Locks if leases_last => Model::Fenced,
            MachineKind::Locks => Model::Leased,
        })
    }

    /// The reason why a property is not promised; `None` if it is promised.
    #[must_use]
    pub fn unpromised(&self, property: &str) -> Option<&'static Unpromised> {
        self.unpromised.iter().find(|known| known.property == property)
    }

    /// The setting or fault of this run that breaks the [conditions](Details::conditions) of a property, if any.
    #[must_use]
    pub fn unmet(&self, property: &str, plan: &Plan, settings: &Settings) -> Option<Text> {
        self.conditions?(property, plan, settings)
    }

    /// Whether the protocol promises a property in this run: always, or because its assumptions hold here. Nothing is
    /// promised with more liars than it [tolerates](Self::tolerates).
    #[must_use]
    pub fn promises(&self, property: &str, plan: &Plan, settings: &Settings) -> bool {
        self.tolerates(plan)
            && self.unmet(property, plan, settings).is_none()
            && self.unpromised(property).is_none_or(|known| {
                let holds = |one: &Assumption| one.broken_by(plan, settings).is_none();
                !known.assumes.is_empty() && known.assumes.iter().all(holds)
            })
    }

    /// Whether the liars of a run are within the protocol's bound, under all its rules.
    #[must_use]
    pub fn tolerates(&self, plan: &Plan) -> bool {
        plan.changes
            .iter()
            .map(|change| &change.rule)
            .chain([&plan.rule])
            .all(|rule| self.spec.tolerates(rule))
    }

    /// Every property of the protocol, of every kind, in the order in which a run's standings list them.
    #[must_use]
    pub fn words(&self) -> Vec<(PropertyKind, &'static PropertyWord)> {
        let settings = Settings::defaults(self.spec.settings);
        let goals = (self.goals)(&Setup::new(&Rule::majority(1, self.spec.phases.len()), &settings));
        let always = (self.properties)();
        let always = always.iter().map(|property| (PropertyKind::Always, property.word()));
        let always = always.chain(self.model.map(|_| (PropertyKind::Always, &LINEARIZABLE)));
        let eventually = goals.eventually.iter().map(|(goal, _)| (PropertyKind::Eventually, goal.word()));
        let sometimes = goals.sometimes.iter().map(|point| (PropertyKind::Sometimes, point.word()));
        always.chain(eventually).chain(sometimes).collect()
    }
}

/// Whether no clock of a run gets as far as a lease lasts.
fn lasts(lease: Span, plan: &Plan, end: Time) -> bool {
    if plan.fault_specs().iter().any(|fault| matches!(fault.kind, FaultType::Jump { .. })) {
        return false;
    }
    let fastest = plan.clocks.iter().map(|clock| clock.drift_ppm.max(0)).max().unwrap_or_default();
    u128::from(end.0) * (1_000_000 + u128::from(fastest.unsigned_abs())) < u128::from(lease.0) * 1_000_000
}

/// The protocol of a name in scenario files.
#[must_use]
pub fn find(id: &str) -> Option<&'static Entry> {
    PROTOCOLS.iter().find(|entry| entry.id == id)
}

/// Starts a run of a protocol, watched by its properties.
#[must_use]
pub fn open(entry: &'static Entry, plan: Plan, settings: &Settings, end: Time) -> Box<dyn Cluster> {
    (entry.runnable().start)(entry, plan, settings, end)
}

/// A protocol under a bounded environment, watched by its properties: what an
/// [`Explorer`](crate::explore::Explorer) takes.
#[must_use]
pub fn bounded(entry: &'static Entry, rule: &Rule, settings: &Settings, bounds: Bounds) -> Bounded {
    let place = ENTRIES.iter().position(|known| known == entry).unwrap_or_default();
    let explore = entry.guest.map_or(EXPLORE[place], |guest| guest.explore);
    explore(rule, settings, (entry.properties)(), entry.model_where(settings, false), bounds)
}

fn start<P: Protocol>(entry: &'static Entry, plan: Plan, settings: &Settings, end: Time) -> Box<dyn Cluster> {
    // A protocol knows nothing of twins.
    let rule = plan.rule.with_twins(&[]);
    let setup = Setup::new(&rule, settings);
    let (config, later) = configs::<P>(&setup, &plan);
    let mut goals = (entry.goals)(&setup);
    if let Some(extend) = entry.clock_waits {
        extend(&mut goals, &plan, settings, end);
    }
    let mut calm = Calm { hasty: hasty(entry.spec, settings, &plan), ..Calm::of(&plan, end, P::RETRIES) };
    // A starting log may be repaired term by term, and a deadline has room for about four such rounds.
    let terms = plan.logs.iter().map(|log| log.chunk_by(PartialEq::eq).count()).max().unwrap_or(0);
    for span in goals.eventually.iter_mut().map(|(_, patience)| patience).chain([&mut calm.ways]) {
        span.0 *= 1 + terms as u64 / 4;
    }
    let mut monitor = Monitor::new((entry.properties)());
    let model = entry.model_in(settings, &plan, end).filter(|_| P::linearizable(&setup));
    let late = entry::CHECKS.get();
    if let (Some(model), Some(late)) = (model, late) {
        monitor = (late.with_clients)(monitor, model);
    }
    let unpromised = |id: &str| {
        entry.unpromised(id).is_some()
            || entry.unmet(id, &plan, settings).is_some()
            || !entry.tolerates(&plan)
    };
    monitor = monitor.with_goals(goals, calm).without_promise(unpromised);
    if let Some(late) = late {
        monitor = (late.with_liars)(monitor, plan.rule.liars());
    }
    let (plan, observer) = (Arc::new(plan), Some(Box::new(monitor) as Box<dyn Observer>));
    let asks = match MachineKind::of(settings) {
        MachineKind::Kv | MachineKind::Register | MachineKind::Shard => Asks::Registers,
        MachineKind::Tree => Asks::Tree,
        MachineKind::Locks => Asks::Locks,
    };
    Box::new(Timeline::<P>::with_changes(plan, Arc::new(config), later, end, observer).with_asks(asks))
}

/// The longest of a protocol's time-outs that may run out before another node can have answered.
fn hasty(spec: &Spec, settings: &Settings, plan: &Plan) -> Option<Hasty> {
    let answer = plan.round_trip();
    let timeouts = spec.settings.iter().filter_map(|setting| match settings.get(setting.id)? {
        // Nobody waits for an answer while it works.
        SettingValue::Range(_) if setting.id == locking::WORK.id => None,
        SettingValue::Range(range) => Some(Hasty { name: setting.name, after: range.least, answer }),
        SettingValue::Span(_)
        | SettingValue::Switch(_)
        | SettingValue::Number(_)
        | SettingValue::Choice(_)
        | SettingValue::Links(_) => None,
    });
    timeouts.filter(|hasty| hasty.after < answer).max_by_key(|hasty| hasty.after)
}

fn groups<P: Protocol>(setup: &Setup<'_>) -> Vec<Rule> {
    let config = P::configure(setup);
    let rules = NodeId::all(setup.rule.nodes()).filter_map(|node| P::counts_by(&config, node));
    let mut rules: Vec<Rule> = rules.cloned().collect();
    rules.dedup();
    rules
}

/// The configuration after each planned change.
type Later<P> = Arc<[Arc<<P as Protocol>::Config>]>;

/// The configuration of a run, and what each planned change makes of it where it is made by hand.
fn configs<P: Protocol>(setup: &Setup<'_>, plan: &Plan) -> (P::Config, Later<P>) {
    let changes: Vec<Rule> = plan.changes.iter().map(|change| change.rule.with_twins(&[])).collect();
    let config = |setup: &Setup<'_>| {
        let mut config = P::configure(setup);
        P::plan(&mut config, &changes);
        config
    };
    let by_hand = |rule| Arc::new(config(&Setup { rule, began: Some(setup.rule.weights()), ..*setup }));
    (config(setup), changes.iter().map(by_hand).collect())
}
