//! The simulator, which has one file for each part of the environment, such as the network, clocks and faults, and
//! the timeline that records a run.

mod change;
mod clients;
mod clock;
mod core;
mod costs;
mod delay;
mod distances;
mod executor;
mod fault_spec;
mod faults;
mod frame;
mod host;
mod journeys;
mod memo;
mod name;
mod network;
mod numbers;
mod observe;
mod plan;
mod queue;
mod random;
mod reach;
mod record;
mod recorder;
mod released_faults;
mod sieve;
mod storm;
mod suspicion;
mod timeline;
mod trace;
mod transit;
mod world;
mod writes;

pub use change::{Change, Way};
#[doc(hidden)]
pub use clients::Timeout;
pub use clients::{Asks, Client, ClientPlan, History, Operation, Pace};
pub use clock::Clock;
pub use costs::{Spent, spent};
pub use delay::{DELAY_MAX, Delay};
pub use executor::{Executor, carry_out, finish_write};
#[doc(hidden)]
pub use fault_spec::{FaultSpec, FaultType, Shutdown};
pub use faults::{Intervention, Weather};
pub use frame::{Flight, Frame, NodeFrame};
pub use host::{Health, Timer};
pub use journeys::{Journey, Journeys};
#[doc(hidden)]
pub use memo::Memo;
pub use name::{MessageName, NTH_MAX, Which};
pub use network::Envelope;
pub use observe::{Gathered, Heard, Nodes, Observer, Step};
pub use plan::{Network, Plan};
pub use queue::Queue;
pub use random::{Force, Stream};
#[doc(hidden)]
pub use reach::Reach;
pub use record::{Detail, Kind, Loss, Record, Vain};
#[doc(hidden)]
pub use recorder::PathChange;
pub use recorder::Recorder;
pub use released_faults::{Fault, FaultKind};
pub use sieve::Sieve;
pub use storm::storm;
pub(crate) use suspicion::FAILURES_MAX;
pub use timeline::{Cluster, EVENTS_MAX, Moment, Progress, Timeline};
pub use trace::Trace;
#[doc(hidden)]
pub use transit::Transit;
pub use world::World;
#[doc(hidden)]
pub use world::{Continuation, Head};
pub use writes::Writes;
