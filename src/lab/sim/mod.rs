//! The simulator, which has one file for each part of the environment, such as the network, clocks and faults, and
//! the timeline that records a run.

mod active_faults;
mod change;
mod clients;
mod clock;
mod core;
mod costs;
mod delay;
mod executor;
mod fault;
mod frame;
mod host;
mod legacy_numbers;
mod link_delays;
mod manual_action;
mod memo;
mod message_name;
mod message_search;
mod network;
mod observe;
mod plan;
mod queue;
mod random;
mod random_faults;
mod reach;
mod record;
mod record_filter;
mod recorder;
mod suspicion;
mod timeline;
mod trace;
mod transit;
mod world;
mod writes;

pub use active_faults::ActiveFaults;
pub use change::{PlannedReconfiguration, ReconfigurationMethod};
#[doc(hidden)]
pub use clients::TimedOutAttempt;
pub use clients::{Client, ClientPlan, History, Operation, Pace, WorkloadKind};
pub use clock::Clock;
pub use costs::{EpochCost, epoch_cost};
pub use delay::{DELAY_MAX, Delay};
pub use executor::{Executor, carry_out, finish_write};
pub use fault::{Fault, FaultKind, Shutdown};
pub use frame::{Frame, InFlightMessage, NodeFrame};
pub use host::{Health, Timer};
pub use manual_action::ManualAction;
#[doc(hidden)]
pub use memo::RunResultCache;
pub use message_name::{MessageName, MessageSelector, NTH_MAX};
pub use message_search::{MessageRecordSearch, MessageRecords};
pub(crate) use network::Envelope;
pub use observe::{CompletedQuorum, Nodes, ObservedClientEvent, ObservedStep, Observer};
pub use plan::{Network, Plan};
pub(crate) use queue::Queue;
pub use random::{RandomSource, RandomStream};
pub use random_faults::random_faults;
#[doc(hidden)]
pub use reach::Reachability;
pub use record::{LossReason, Record, RecordDetail, RecordKind, TimerNoEffectReason};
pub use record_filter::RecordFilter;
pub use recorder::Recorder;
#[doc(hidden)]
pub use recorder::{HeldSignature, WritePathChange};
pub(crate) use suspicion::FAILURES_MAX;
pub use timeline::{
    EVENTS_MAX, PENDING_WORK_ITEMS_MAX, Progress, RECORDS_MAX, RunPosition, SimulatedRun, Timeline,
};
pub use trace::Trace;
#[doc(hidden)]
pub use transit::TransitOutcome;
pub use world::World;
#[doc(hidden)]
pub use world::{LatestRunState, RunContinuation};
pub use writes::Writes;
