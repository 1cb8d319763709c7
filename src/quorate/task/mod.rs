//! Long-running background computations. A request can be sent to a web worker, where a task executes it in time
//! slices and reports its progress.
//!
//! A search can take minutes, but the playground must stay responsive. Requests and reports are therefore plain
//! values that can be passed between the page and a worker. A [`Task`] does a small amount of work per call, so the
//! caller decides when to yield. The web worker, the tests and the tools all use this code.
//!
//! ```
//! use quorate::task::{CheckRequest, TaskRequest, TaskReport, Task};
//! let text = r#"{"process":0,"type":"invoke","f":"write","value":1}"#;
//! let order = TaskRequest::Check(CheckRequest { text: text.into(), ..CheckRequest::default() });
//! let mut task = Task::new(&order);
//! while task.advance() {}
//! assert!(matches!(task.report(), TaskReport::Check(_) | TaskReport::Refused(_)));
//! ```

crate::model::translations!(crate::task);

mod check;
mod compare;
mod explore;
mod find;
mod strategy;
mod sweep;
mod systems;

pub use check::{CheckReport, CheckRequest, HistoryOperationBar, is_history};
pub use compare::{CompareReport, CompareRequest};
pub use explore::{
    BOUNDS, CounterexampleStep, ExploreReport, ExploreRequest, ExploreStatus, ExploreTarget,
    ExploredProperty, default_bounds,
};
pub use find::{CounterexampleSize, FindPhase, FindReport, FindRequest, FoundCounterexample};
pub use strategy::{OptimalStrategy, OptimalStrategyRequest, QuorumUsage, workload_phases};
pub use sweep::{MetricStatistics, ReproducedResult, SweepReport, SweepRequest, SweepRow, scenario_for_run};
pub use systems::{QuorumSystemCost, QuorumSystemsRequest, SystemsReport, comparable_quorum_systems};

use crate::scenario::LocalizedText;
use serde::{Deserialize, Serialize};

/// A request for a long-running computation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum TaskRequest {
    /// Search variations of a scenario for a counterexample, and shrink it.
    Find(FindRequest),
    /// Explore all reachable states.
    Explore(ExploreRequest),
    /// Check a history that was recorded elsewhere.
    Check(CheckRequest),
    /// Compare several protocols.
    Compare(CompareRequest),
    /// Run the parameter sweep that a scenario file defines.
    Sweep(SweepRequest),
    /// Compare quorum systems.
    Systems(QuorumSystemsRequest),
    /// Find the load-optimal strategy for choosing among a scenario's quorums.
    Strategy(OptimalStrategyRequest),
}

/// The progress or result of a task. Each report is self-contained, so it is safe to skip reports.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum TaskReport {
    /// The report of a counterexample search.
    Find(FindReport),
    /// The report of a state space exploration.
    Explore(ExploreReport),
    /// The report of a linearizability check.
    Check(CheckReport),
    /// The report of a protocol comparison.
    Compare(CompareReport),
    /// The report of a parameter sweep.
    Sweep(SweepReport),
    /// The costs of quorum systems.
    Systems(SystemsReport),
    /// The load-optimal quorum strategy.
    Strategy(OptimalStrategy),
    /// The request cannot be executed, for the given reason.
    Refused(LocalizedText),
}

/// A progress update from a task, which contains a report and says whether more updates will follow.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TaskUpdate {
    /// The progress or the result.
    pub report: TaskReport,
    /// Whether the task continues.
    pub goes_on: bool,
    /// Wall time since the start of the task, in ms.
    pub ms: u32,
}

/// A computation that runs in short time slices.
trait TimeSlicedComputation {
    /// Works for at most a few milliseconds, and returns whether any work remains.
    fn advance(&mut self) -> bool;
    /// The progress or the result so far.
    fn report(&self) -> TaskReport;
}

/// A computation in progress, which executes a request in short time slices.
pub struct Task(Box<dyn TimeSlicedComputation>);

impl Task {
    /// Starts a task. If the request is invalid, the task only reports the error.
    #[must_use]
    pub fn new(request: &TaskRequest) -> Self {
        let work = match request {
            TaskRequest::Find(request) => find::start_task(request),
            TaskRequest::Explore(request) => explore::start_task(request),
            TaskRequest::Check(request) => Ok(check::start_task(request)),
            TaskRequest::Compare(request) => compare::start_task(request),
            TaskRequest::Sweep(request) => sweep::start_task(request),
            TaskRequest::Systems(request) => systems::start_task(request),
            TaskRequest::Strategy(request) => strategy::start_task(request),
        };
        Self(work.unwrap_or_else(|why| Box::new(TaskReport::Refused(why))))
    }

    /// Works for at most a few milliseconds, and returns whether any work remains.
    pub fn advance(&mut self) -> bool {
        self.0.advance()
    }

    /// The progress or the result so far.
    #[must_use]
    pub fn report(&self) -> TaskReport {
        self.0.report()
    }
}

/// A report is a task that has no work left.
impl TimeSlicedComputation for TaskReport {
    fn advance(&mut self) -> bool {
        false
    }

    fn report(&self) -> TaskReport {
        self.clone()
    }
}

/// Serialises and deserialises a value, as happens when it passes between the page and a worker.
#[cfg(test)]
fn crossed<T: Serialize + serde::de::DeserializeOwned>(value: &T) -> T {
    serde_json::from_value(serde_json::to_value(value).expect("a value")).expect("what was written")
}
